//! Finds the settings that belong to a lesson, and the commands that take them back.
//!
//! A setting belongs to the lesson for as long as it has the value that the script gave it. Any other
//! value is the user's choice.

use cluster::{Cluster, Command, Node, Settings};
use raft::Micros;
use script::{Instruction, Setting};

use super::reading::{Reading, strip_you_prefix};

impl Reading {
    /// Returns the lesson's settings that differ from the defaults, as script lines.
    pub(crate) fn settings_in_effect(&self, cluster: &Cluster) -> Vec<Instruction> {
        let mut own = Setting::changes(&Settings::default(), &self.scripted_settings());
        own.retain(|setting| Setting::all_of(cluster.settings()).contains(setting));
        let disks = self.slow_disks(cluster).map(Instruction::apply);
        own.into_iter().map(Instruction::Set).chain(disks).collect()
    }

    /// Returns `current` with the defaults in place of the lesson's settings. Extensions and disabled
    /// rules stay, because the screen names them.
    pub(crate) fn settings_afterward(&self, current: &Settings) -> Settings {
        let defaults = Setting::all_of(&Settings::default());
        let (scripted, actual) =
            (Setting::all_of(&self.scripted_settings()), Setting::all_of(current));
        let (mut restored, mut with_same_timing) = (*current, *current);
        for (nth, default) in defaults.into_iter().enumerate() {
            if scripted[nth] == actual[nth] && !is_extension(default) {
                restored = default.applied_to(restored);
                if !is_timing(default) {
                    with_same_timing = default.applied_to(with_same_timing);
                }
            }
        }
        // A value that the user chose may work only with the rest of the lesson's timing.
        if keeps_leader(current) && !keeps_leader(&restored) { with_same_timing } else { restored }
    }

    /// Returns the commands that take the lesson's settings back. A running timer ignores a change
    /// of settings, so they also restart the affected timers.
    pub(crate) fn closing_commands(&self, cluster: &Cluster) -> Vec<Command> {
        let mut commands = Vec::new();
        for command in self.slow_disks(cluster) {
            if let Command::SetDisk(server, _) = command {
                commands.push(Command::SetDisk(server, None));
            }
        }
        let (before, after) = (cluster.settings(), self.settings_afterward(cluster.settings()));
        if after == *before {
            return commands;
        }
        let (min, max) = timeout_range(&after);
        if (min, max) != timeout_range(before) {
            let spacing = (max - min) / cluster.nodes().len() as Micros;
            for server in cluster.servers().iter() {
                commands.push(Command::SetTimer(server, min + spacing * server.slot() as Micros));
            }
        }
        commands.push(Command::set(after));
        let due = cluster.now() + after.raft.heartbeat_us;
        for server in cluster.nodes().iter().filter_map(Node::up) {
            if server.role().as_leader().is_some_and(|leader| leader.heartbeat_at > due) {
                commands.push(Command::Heartbeat(server.id()));
            }
        }
        commands.retain(|command| cluster.check(command).is_ok());
        commands
    }

    /// Iterates over the instructions that have led to the current checkpoint.
    fn executed(&self) -> impl Iterator<Item = &Instruction> {
        let is_at_end = self.repeats_choices() && !self.has_open_question();
        let on_page =
            if is_at_end { self.current_page().lines.len() } else { self.current.progress.next() };
        let earlier: usize =
            self.lesson.pages[..self.page()].iter().map(|page| page.lines.len()).sum();
        let lines = self.lesson.lines().take(earlier + on_page);
        lines.flat_map(|line| self.meanings(strip_you_prefix(&line.command)))
    }

    /// Returns what an executed instruction has meant. If it names the leader, which may have changed
    /// since, that is each version whose setting is in effect at the current checkpoint.
    fn meanings<'a>(&self, instruction: &'a Instruction) -> Vec<&'a Instruction> {
        let Instruction::AtLeader(line) = instruction else { return vec![instruction] };
        let cluster = self.current.runner.cluster();
        let is_in_effect = |version: &&Instruction| match version {
            Instruction::Set(setting) => {
                setting.applied_to(*cluster.settings()) == *cluster.settings()
            }
            Instruction::Apply { commands } => {
                cluster.disk_commands().any(|disk| commands.contains(&disk))
            }
            _ => false,
        };
        let versions = cluster.servers().iter().map(|server| line.for_leader(server));
        versions.filter(is_in_effect).collect()
    }

    fn scripted_settings(&self) -> Settings {
        self.executed().fold(Settings::default(), |settings, instruction| match instruction {
            Instruction::Set(setting) => setting.applied_to(settings),
            _ => settings,
        })
    }

    /// Iterates over the script's commands that still give one server's disk its own latency.
    fn slow_disks(&self, cluster: &Cluster) -> impl Iterator<Item = Command> {
        cluster.disk_commands().filter(|disk| {
            self.executed().any(|instruction| {
                matches!(instruction, Instruction::Apply { commands, .. } if commands.contains(disk))
            })
        })
    }
}

/// Returns whether the header names a setting whenever it differs from its default.
fn is_extension(setting: Setting) -> bool {
    matches!(
        setting,
        Setting::NoOp(_)
            | Setting::PreVote(_)
            | Setting::CheckQuorum(_)
            | Setting::SnapshotAt(_)
            | Setting::ClientRetry(_)
            | Setting::Disk(_)
            | Setting::Lease(_)
            | Setting::BackUpByTerms(_)
            | Setting::Pipeline(_)
            | Setting::SingleServerChanges(_)
    )
}

fn is_timing(setting: Setting) -> bool {
    use Setting::{ElectionTimeout, Heartbeat, Latency, Retry};
    matches!(setting, ElectionTimeout(..) | Heartbeat(_) | Latency(..) | Retry(_))
}

/// Returns whether a heartbeat interval and a round trip each fit into every election timeout.
fn keeps_leader(settings: &Settings) -> bool {
    let longest_wait = settings.raft.heartbeat_us.max(2 * settings.latency_max_us);
    longest_wait < settings.raft.election_timeout_min_us
}

fn timeout_range(settings: &Settings) -> (Micros, Micros) {
    (settings.raft.election_timeout_min_us, settings.raft.election_timeout_max_us)
}
