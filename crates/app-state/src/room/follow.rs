//! Following a room: a page shows the run that the presenter's page sends.

use std::rc::Rc;

use cluster::history::{MAX_ACTS, Run, RunError};
use cluster::{Command, Mode};
use raft::{MAX_SERVERS, Micros, ServerId, ServerSet};
use room::{Room, RoomTable, RunText, ShownTable};
use script::Sentence;
use share::lines::{ActLines, read_beginning};
use share::link::LinkError;

use super::write::{BY_ITSELF, checksum};
use crate::activity::Activity;
use crate::clock::{at_time, in_mode};
use crate::{AppState, Asked, MAX_RESTORED_MOMENTS};

/// How far behind the presenter's page another one may be before it leaps, in microseconds on the wall.
const MAX_DELAY_US: Micros = 1_500_000;

/// Repeats what a presenter's page shows.
#[derive(Clone, Debug, Default)]
pub struct RunFollower {
    /// The run that has been read, and its text.
    run: Option<Run>,
    text: RunText,
    /// The question that has been answered here and nobody has dealt with yet.
    answered: Option<ShownQuestion>,
    divergence: Option<Divergence>,
}

/// A question's identity: its table, its place in the run, and the call that waits at a seat.
type ShownQuestion = (u8, u64, String);

fn question_of(shown: &ShownTable) -> ShownQuestion {
    (shown.table, shown.place, shown.waits.clone())
}

/// How it went on after a page had come to another checksum than the presenter's.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Divergence {
    /// It has carried out the run anew, and agrees again.
    Mended,
    /// It still differs: it is of another version, say.
    Lasting,
}

/// Why a page can't show what a room is shown.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum UnreadableRun {
    /// The run's beginning can't be read.
    Beginning(LinkError),
    /// One of its acts can't be read.
    Act(Sentence),
    /// It can't be carried out, or is too long.
    Run(RunError),
}

impl UnreadableRun {
    /// The error as a sentence that can be translated.
    #[must_use]
    pub fn sentence(&self) -> Sentence {
        match self {
            Self::Beginning(error) => error.sentence(),
            Self::Act(sentence) => sentence.clone(),
            Self::Run(error) => (*error).into(),
        }
    }
}

impl RunFollower {
    /// This page as the presenter shows the table. Whoever sits at a server is asked what comes to it.
    ///
    /// # Errors
    /// The run can't be read or carried out.
    pub fn follow(
        &mut self,
        page: &AppState,
        table: &RoomTable,
        seat: Option<ServerId>,
    ) -> Result<AppState, UnreadableRun> {
        let shown = &table.shown;
        // What has been answered here is on its way.
        if self.answered == Some(question_of(shown)) && !shown.waits.is_empty() {
            return Ok(page.clone());
        }
        self.answered = None;
        let mut page = page.clone();
        let run = self.repeat(&mut page, table)?;
        let seats = seat.into_iter().collect();
        let asked = asked(&run, &shown.waits, seats)?;
        page.sit_at(seats, asked.as_ref());
        Ok(page)
    }

    /// Another page of the presenter than the one that conducts: it shows all of this table that the other one does.
    ///
    /// # Errors
    /// The run can't be read or carried out.
    pub fn stand_by(
        &mut self,
        page: &AppState,
        room: &Room,
        number: u8,
    ) -> Result<AppState, UnreadableRun> {
        let mut page = page.clone();
        page.standby.get_or_insert_default();
        let Some(table @ RoomTable { shown, .. }) = room.tables.get(usize::from(number)) else {
            return Ok(page);
        };
        let run = self.repeat(&mut page, table)?;
        let waiting = shown.waits.split(' ').next().unwrap_or_default();
        let mut servers = (1..=MAX_SERVERS).filter_map(ServerId::new);
        let waiting = servers.find(|server| server.to_string() == waiting);
        // A lesson asks at seats of its own.
        let seats = waiting.into_iter().fold(seats_at(room, number), ServerSet::with);
        let asked = asked(&run, &shown.waits, seats)?;
        page.resume_later(shown.resumes);
        page.read_along(shown.lesson.as_deref());
        page.sit_at(seats, asked.as_ref());
        Ok(page)
    }

    /// Returns this page as the room's conductor. It starts where the room is, however far it had
    /// come itself, then carries out the actions that were queued here meanwhile.
    ///
    /// # Errors
    /// The run can't be read or carried out: then the page can't conduct.
    pub fn take_over(
        &mut self,
        page: &AppState,
        room: &Room,
        number: u8,
    ) -> Result<AppState, UnreadableRun> {
        let page = AppState { shown_until: None, ..page.clone() };
        Ok(self.stand_by(&page, room, number)?.leading())
    }

    /// The question that is shown has been answered here: it is not asked again while nobody has dealt
    /// with the answer.
    pub fn answered(&mut self, shown: &ShownTable) {
        self.answered = Some(question_of(shown));
    }

    /// Forgets the answer given here: if the question is still open, it is asked again.
    pub fn ask_again(&mut self) {
        self.answered = None;
    }

    /// Whether the page has differed from the presenter's, and whether it still does.
    #[must_use]
    pub fn divergence(&self) -> Option<Divergence> {
        self.divergence
    }

    /// Has the page show the table's run. One that differs forgets what it has made of the run, and carries out all of
    /// it anew; once, where that does not help.
    fn repeat(&mut self, page: &mut AppState, table: &RoomTable) -> Result<Run, UnreadableRun> {
        let run = self.read(&table.run)?;
        page.turn_to(&run, &table.shown).map_err(UnreadableRun::Run)?;
        if page.agrees_with(&table.shown) {
            self.divergence = self.divergence.map(|_| Divergence::Mended);
        } else if self.divergence != Some(Divergence::Lasting) {
            (self.run, self.divergence) = (None, Some(Divergence::Lasting));
            page.forget_run().map_err(UnreadableRun::Run)?;
            return self.repeat(page, table);
        }
        Ok(run)
    }

    /// The run in this text. What was read before is not read again.
    fn read(&mut self, text: &RunText) -> Result<Run, UnreadableRun> {
        let is_known = self.text.beginning == text.beginning;
        let mut run = match self.run.take().filter(|_| is_known) {
            Some(run) => run,
            None => read_beginning(&text.beginning).map_err(UnreadableRun::Beginning)?,
        };
        if text.acts.len() > MAX_ACTS || text.moments > MAX_RESTORED_MOMENTS {
            return Err(UnreadableRun::Run(RunError::TooLong));
        }
        let same =
            self.text.acts.iter().zip(&text.acts).take_while(|(ours, theirs)| ours == theirs);
        run.acts.truncate(same.count());
        let mut words = ActLines::behind(run.settings, &run.acts);
        for line in &text.acts[run.acts.len()..] {
            run.acts.push(words.read(line).map_err(UnreadableRun::Act)?);
        }
        run.moments = text.moments;
        self.text.clone_from(text);
        self.run = Some(run.clone());
        Ok(run)
    }
}

/// The servers of a table that people play.
pub(super) fn seats_at(room: &Room, table: u8) -> ServerSet {
    room.seats_at(table).filter_map(|seat| ServerId::new(seat.server.into())).collect()
}

/// The command that waits for an answer, if it waits at one of `seats`.
fn asked(run: &Run, waits: &str, seats: ServerSet) -> Result<Option<Command>, UnreadableRun> {
    let Some((server, call)) = waits.split_once(' ') else {
        return Ok(None);
    };
    if !seats.iter().any(|seat| seat.to_string() == server) {
        return Ok(None);
    }
    if call == BY_ITSELF {
        return Ok(Some(Command::Step));
    }
    let words = ActLines::behind(run.settings, &run.acts);
    words.read_command(call).map(Some).map_err(UnreadableRun::Act)
}

impl AppState {
    /// Up to when the presenter of a room has shown the run; `None` where nobody else leads the page.
    #[must_use]
    pub fn shown_until(&self) -> Option<Micros> {
        self.shown_until
    }

    /// Whether the run here leads to the state that the presenter shows, though the page may not be there yet.
    fn agrees_with(&self, shown: &ShownTable) -> bool {
        let ours = || checksum(&self.history.branch().seek(shown.place));
        shown.checksum.is_empty() || shown.checksum == ours()
    }

    /// Nothing of the run has happened any more.
    fn forget_run(&mut self) -> Result<(), RunError> {
        let unplayed = self.history.branch().unplayed();
        self.clear_the_table(unplayed.settings).map_err(|_| RunError::TooLong)?;
        Rc::make_mut(&mut self.history).follow(&unplayed).map(drop)
    }

    /// The table as the presenter shows it.
    fn turn_to(&mut self, run: &Run, shown: &ShownTable) -> Result<(), RunError> {
        if self.animation().is_some() {
            self.settle_animation();
        }
        let is_other = self.history.branch().unplayed() != run.unplayed();
        let history = Rc::make_mut(&mut self.history);
        // A lesson leads back to runs of before.
        let stayed = match self.standby {
            Some(_) => history.follow_beside(run)?,
            None => history.follow(run)?,
        };
        if is_other {
            self.clear_the_table(run.settings).map_err(|_| RunError::TooLong)?;
            // All sit down anew, before their own sheets.
            self.ask_seats(ServerSet::default());
        }
        let was_led = self.shown_until.replace(shown.at_us).is_some();
        let is_on_the_way = was_led && !is_other && self.place <= stayed;
        if shown.slowness > 0 {
            self.play_along_with(shown, is_on_the_way);
        } else {
            self.stand_with(shown, is_on_the_way);
        }
        Ok(())
    }

    /// The clock runs as the presenter's does, and a little behind it.
    fn play_along_with(&mut self, shown: &ShownTable, is_on_the_way: bool) {
        let most = MAX_DELAY_US / Micros::from(shown.slowness);
        let can_catch_up = match shown.at_us.checked_sub(self.cluster.now()) {
            // Nothing more happens at this time by itself.
            Some(0) => self.place == shown.place,
            delay => delay.is_some_and(|delay| delay <= most),
        };
        if !is_on_the_way || !can_catch_up {
            self.go_to(shown);
        }
        self.cluster = in_mode(&self.cluster, Mode::Flow);
        *self = self.clone().at_slowness(shown.slowness);
        self.activity = Activity::Playing;
    }

    /// The clock stands where the presenter's does. A single step is shown as motion.
    fn stand_with(&mut self, shown: &ShownTable, is_on_the_way: bool) {
        let stood = !self.is_playing();
        self.stop();
        let is_next = self.place + 1 == shown.place;
        if is_on_the_way && is_next && stood && self.animate && self.show_what_followed().is_ok() {
            return;
        }
        let mode = if shown.holds { Mode::Hold } else { Mode::Flow };
        let here = (self.place, self.cluster.now(), self.cluster.mode());
        if !is_on_the_way || here != (shown.place, shown.at_us, mode) {
            self.go_to(shown);
            self.cluster = in_mode(&self.cluster, mode);
        }
    }

    fn go_to(&mut self, shown: &ShownTable) {
        // A place can always be gone to.
        let _ = self.seek(shown.place);
        self.cluster = at_time(&self.cluster, shown.at_us);
    }

    /// Plays these servers and no others, and answers what has come to one.
    fn sit_at(&mut self, seats: ServerSet, asked: Option<&Command>) {
        let seats = seats.intersection(self.cluster.servers());
        if self.choices.seats != seats {
            self.ask_seats(seats);
            self.selected_server = seats.iter().next().unwrap_or(self.selected_server);
        }
        // A question is about the table that is there, not about one that was like it.
        let is_about = |open: &Asked, command: &Command| {
            open.turn.command() == command && Rc::ptr_eq(open.turn.before(), &self.cluster)
        };
        let is_as_shown = match (self.asked(), asked) {
            (Some(open), Some(command)) => is_about(open, command),
            (open, command) => open.is_none() && command.is_none(),
        };
        if is_as_shown {
            return;
        }
        self.leave_question();
        if let Some(command) = asked {
            self.settle_animation();
            self.stops_at_seat(command, false);
        }
    }
}

#[cfg(test)]
mod tests {
    use cluster::Settings;
    use room::{RoomAct, RoomEntry};
    use test_support::s;

    use super::super::write::RunWriter;
    use super::*;
    use crate::ClusterAction;

    fn fresh() -> AppState {
        AppState::new(Settings::default()).expect("the settings are in order")
    }

    /// A table at which this server has crashed.
    fn table_without(server: usize) -> RoomTable {
        let page = fresh().after(ClusterAction::Do(Command::Crash(s(server))));
        let shown = RunWriter::default().tell(&page, 0, (0, &RoomTable::default()), 0);
        let act = RoomAct::Show(shown.ok().flatten().expect("there is something to tell"));
        let mut room = Room::default();
        room.apply(&RoomEntry { number: 1, at_ms: 0, by: None, act });
        room.tables.remove(0)
    }

    #[test]
    fn a_page_that_has_gone_wrong_carries_out_the_run_anew() {
        let (mut follower, table) = (RunFollower::default(), table_without(1));
        let page = follower.follow(&fresh(), &table_without(2), None).expect("it can be read");
        assert_eq!(follower.divergence(), None);
        // It believes that it has read this.
        follower.text = table.run.clone();
        let page = follower.follow(&page, &table, None).expect("it can be read");
        assert_eq!(checksum(page.cluster()), table.shown.checksum);
        assert_eq!(follower.divergence(), Some(Divergence::Mended));
    }

    #[test]
    fn a_page_that_always_comes_to_something_else_knows_it() {
        let mut follower = RunFollower::default();
        let table = RoomTable { run: table_without(2).run, ..table_without(1) };
        follower.follow(&fresh(), &table, None).expect("it can be read");
        assert_eq!(follower.divergence(), Some(Divergence::Lasting));
    }
}
