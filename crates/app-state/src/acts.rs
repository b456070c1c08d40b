//! The acts of a person on the cluster.

use std::rc::Rc;

use cluster::history::{History, Moment, RunError};
use cluster::{Cluster, Command, EnvelopeId, Event, Refusal};
use raft::{BreakableRule, ServerId, ServerSet, Value};
use script::{Played, Runner, Script};

use super::line::{LineReplay, Then};
use super::undo::UndoLabel;
use super::{AppState, ClusterAction, Full, Notice, Preset, RECENT_MOMENTS};

impl AppState {
    pub(super) fn cluster_action(&mut self, action: ClusterAction) -> Result<(), Notice> {
        match action {
            ClusterAction::Do(command) => self.intervene(&command),
            ClusterAction::Deliver(note) => self.deliver(note),
            ClusterAction::CrashLeader => self.crash_leader(),
            ClusterAction::SendHeartbeat => self.send_heartbeat(),
            ClusterAction::Request(server) => self.request(server),
            ClusterAction::Read(server) => self.intervene(&Command::Read(server)),
            ClusterAction::ChangeMembers => self.change_members(),
            ClusterAction::Switch(switch, value) => {
                let settings = switch.set(self.cluster.settings(), value);
                self.intervene(&Command::Set(settings))
            }
            ClusterAction::ToggleRule(rule) => self.toggle_rule(rule),
            ClusterAction::MendAll => self.mend_all(),
            ClusterAction::SplitAsPrepared => self.split(self.prepared_sides()),
            ClusterAction::SplitPreset(preset) => self.split_preset(preset),
            ClusterAction::ToggleLink(from, to, ways) => self.toggle_link((from, to), ways),
            ClusterAction::GoToSecondLeader => self.go_to_second_leader(),
            ClusterAction::AskSecondLeader => self.ask_second_leader(),
            ClusterAction::PlayLines(script) => self.play_lines_here(&script),
        }
    }

    /// Carries out a command that a person gave: it can be taken back.
    pub(super) fn apply(&mut self, command: &Command) -> Result<(), Notice> {
        let position = self.position();
        self.carry_out(command)?;
        self.can_go_back_to(position, UndoLabel::Command(command.clone().into()));
        Ok(())
    }

    /// Carries out a command, and keeps what was before if anything happened. Where a property
    /// falls the run stops.
    pub(super) fn carry_out(&mut self, command: &Command) -> Result<(), Notice> {
        let mut cluster = Cluster::clone(&self.cluster);
        let mut events = Vec::new();
        cluster.apply(command, &mut events).map_err(Notice::Refused)?;
        self.go_on_with(command, Rc::new(cluster), events)
    }

    /// Puts this on the table, from now on.
    fn go_on_with(
        &mut self,
        command: &Command,
        after: Rc<Cluster>,
        events: Vec<Event>,
    ) -> Result<(), Notice> {
        if after.steps() > self.cluster.steps() || !events.is_empty() {
            self.record(command, &after, events)?;
        }
        if after.violation().is_some() {
            self.stop();
            self.trouble = None;
        }
        self.cluster = after;
        let gone = |note: EnvelopeId| self.cluster.network().envelope(note).is_none();
        if self.selected_note.is_some_and(gone) {
            self.selected_note = None;
        }
        Ok(())
    }

    fn record(
        &mut self,
        command: &Command,
        after: &Rc<Cluster>,
        events: Vec<Event>,
    ) -> Result<(), Notice> {
        let before = self.cluster.clone();
        let recorded = self.change_history(|history, place| {
            history.record(place, &before, command, after, &events)
        });
        let place = recorded.map_err(full)?;
        if place > self.place {
            let past = Rc::make_mut(&mut self.past);
            if past.len() == RECENT_MOMENTS {
                past.pop_front();
            }
            past.push_back(Rc::new(Moment { place: self.place, before, events: events.into() }));
        }
        self.place = place;
        Ok(())
    }

    /// Whether the run has room for this, done to this cluster now.
    ///
    /// # Errors
    /// The limit that is met.
    pub(super) fn check_room(&self, before: &Cluster, command: &Command) -> Result<(), Notice> {
        self.history.check_room(self.place, before, command).map_err(full)
    }

    /// Changes the history at the present place. If that makes another branch of it, the script
    /// comes along.
    pub(super) fn change_history<T>(&mut self, change: impl FnOnce(&mut History, u64) -> T) -> T {
        let from = self.history.branch().id();
        let changed = change(Rc::make_mut(&mut self.history), self.place);
        self.programs.fork(from, self.history.branch().id(), self.place);
        changed
    }

    /// Carries out an act of a person: first the step that is being shown, if there is one.
    pub(super) fn intervene(&mut self, command: &Command) -> Result<(), Notice> {
        self.settle_animation();
        if self.stops_at_seat(command, false) {
            return Ok(());
        }
        self.apply(command)
    }

    /// Plays the next line of the script, up to a note that stops at a seat. What it did up to where
    /// it failed has been done.
    pub(super) fn play_line(&mut self) -> Result<(), Notice> {
        let Some(mut program) = self.program().cloned() else {
            return Ok(());
        };
        let (played, result) = program.play(&self.cluster);
        self.play_on(LineReplay::new(
            played,
            self.position(),
            Then::Script(Box::new(program), result),
        ))
    }

    /// Does what lines of a script say, to the cluster as it is; up to a line that can't be carried out.
    pub(super) fn play_lines_here(&mut self, script: &Script) -> Result<(), Notice> {
        self.settle_animation();
        let position = self.position();
        let mut runner = Runner::new();
        runner.adopt(Cluster::clone(&self.cluster));
        runner.record();
        let mut lines = script.lines.iter();
        let done = lines.try_for_each(|line| runner.run_line(line, &mut Vec::new()));
        let played = runner.take_record();
        if !played.is_empty() {
            self.play_along(played)?;
            self.can_go_back_to(position, UndoLabel::Line);
        }
        done.map_err(Notice::Script)
    }

    /// Does what a script did.
    pub(super) fn play_along(&mut self, played: Vec<Played>) -> Result<(), Notice> {
        let last_fresh = played.iter().rposition(|played| matches!(played, Played::Fresh(..)));
        for played in played.into_iter().skip(last_fresh.unwrap_or(0)) {
            match played {
                Played::Fresh(settings, stage) => {
                    self.begin(settings)?;
                    // A script's clock starts at 0.
                    self.cluster = self.history.branch().tip().clone();
                    stage.iter().try_for_each(|command| self.carry_out(command))?;
                }
                Played::Command(command) => self.carry_out(&command)?,
            }
        }
        Ok(())
    }

    /// Splits the network by a preset. Outside a lesson, a split with the leader in the minority
    /// first skips ahead to an election if there is no leader yet.
    fn split_preset(&mut self, preset: Preset) -> Result<(), Notice> {
        let can_split = self.cluster.check(&Command::Split(self.preset_sides(preset))).is_ok();
        if preset == Preset::LeaderInMinority && can_split && !self.has_open_lesson() {
            self.go_to_first_leader()?;
        }
        self.split(self.preset_sides(preset))
    }

    fn ask_second_leader(&mut self) -> Result<(), Notice> {
        self.go_to_second_leader()?;
        self.request(self.cluster.leader())
    }

    fn crash_leader(&mut self) -> Result<(), Notice> {
        self.settle_animation();
        let leader = self.cluster.leader().ok_or(Notice::Refused(Refusal::NoLeader))?;
        self.apply(&Command::Crash(leader))
    }

    fn send_heartbeat(&mut self) -> Result<(), Notice> {
        self.settle_animation();
        let leader = self.cluster.leader().ok_or(Notice::Refused(Refusal::NoLeader))?;
        self.intervene(&Command::Heartbeat(leader))
    }

    fn request(&mut self, server: Option<ServerId>) -> Result<(), Notice> {
        // `x = 3` is `x=3`: a value has no spaces.
        let typed =
            self.choices.typed_value.split('=').map(str::trim).collect::<Vec<_>>().join("=");
        let text = if typed.is_empty() { self.next_letter() } else { typed };
        let value = Value::new(&text).map_err(Notice::Value)?;
        self.intervene(&Command::Request(server, value))?;
        if self.choices.typed_value.trim().is_empty() {
            self.choices_mut().requests += 1;
        }
        self.choices_mut().typed_value.clear();
        Ok(())
    }

    fn change_members(&mut self) -> Result<(), Notice> {
        self.intervene(&Command::ChangeMembers(self.target()))?;
        self.choices_mut().target = None;
        Ok(())
    }

    fn toggle_rule(&mut self, rule: BreakableRule) -> Result<(), Notice> {
        let is_broken = self.cluster.settings().raft.broken.contains(rule);
        self.intervene(&if is_broken { Command::Mend(rule) } else { Command::Break(rule) })
    }

    fn mend_all(&mut self) -> Result<(), Notice> {
        let broken = self.cluster.settings().raft.broken;
        broken.iter().try_for_each(|rule| self.intervene(&Command::Mend(rule)))?;
        self.relabel(UndoLabel::MendedAll);
        Ok(())
    }

    fn split(&mut self, sides: Vec<ServerSet>) -> Result<(), Notice> {
        self.intervene(&Command::Split(sides))?;
        self.panel = None;
        self.tell_of_second_leader();
        Ok(())
    }
}

/// The notice of a limit of the run that is met.
fn full(error: RunError) -> Notice {
    match error {
        RunError::TooLong => Notice::Full(Full::Events),
        RunError::TooManyActs => Notice::Full(Full::Acts),
        error => Notice::Run(error),
    }
}
