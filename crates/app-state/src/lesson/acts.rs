//! The acts that a lesson asks of its reader, recognized whenever and however they are done.

use std::rc::Rc;

use cluster::{Cluster, Command, Envelope, EnvelopeId};
use lesson::Target;
use script::{Instruction, NoteAct, NoteFilter, Runner, Selector, Statement};

use super::{AppState, Checkpoint, PageProgress, Reading};
use crate::{ClockAction, ClusterAction, Notice, SeatAction};

/// The fate of something that the reader did and from which the lesson can't go on.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) enum Aside {
    /// Nothing has been done that does not fit.
    #[default]
    Nothing,
    /// The reader is asked.
    Asked,
    /// The reader plays freely.
    Free,
}

/// Recognizes what a page does in whatever order and way a reader does it. It comes with the lessons: what is
/// drawn first must not name it.
#[derive(Debug)]
pub struct ActReader(fn(&AppState, &Reading, Option<u64>) -> Option<PageProgress>);

/// The only one.
pub static ACT_READER: ActReader = ActReader(|page, reading, acted_from| {
    let at_goal = page.progress_at_goal(reading);
    at_goal.or_else(|| page.progress_behind_acts(reading, acted_from?))
});

impl PartialEq for ActReader {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for ActReader {}

/// How much of a line something was that the reader did.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Share {
    All,
    /// One of several notes or links.
    Part,
}

impl AppState {
    /// The reader may do what comes next, asked or not: the value of a request that is asked for is put
    /// ready.
    pub(super) fn await_the_reader(&mut self) {
        if let Some(value) = self.reading().and_then(Reading::asked).and_then(requested) {
            self.choices_mut().typed_value = value;
        }
        self.select_mentioned_server();
    }

    /// Where there is room for one whole sheet only, it is the one to act on, or the one of which the
    /// page shows a part.
    pub(crate) fn select_mentioned_server(&mut self) {
        let mentioned = self.reading().and_then(|reading| {
            let to_do = reading.asked().map(Target::of_command).unwrap_or_default();
            let targets = to_do.into_iter().chain(reading.lesson.pages[reading.at.page].targets());
            let seats = self.cluster.nodes().len();
            targets.filter_map(|target| target.on_sheet_of()).find(|server| server.slot() < seats)
        });
        self.selected_server = mentioned.unwrap_or(self.selected_server);
    }

    /// Whether a lesson could not go on after this note: somebody in a room hands it over before its time.
    pub(crate) fn is_too_early(&self, note: EnvelopeId) -> bool {
        let is_open = |it: &Reading| !it.is_shut() && it.goal().is_none() && !it.is_over();
        if !self.reading().is_some_and(is_open) || self.is_off_the_path() {
            return false;
        }
        let still = self.clone().after(ClockAction::Animate(false));
        let after = still.after(ClusterAction::Deliver(note));
        let is_asked = after.asked().is_some();
        let after = if is_asked { after.after(SeatAction::ShowMe) } else { after };
        after.is_off_the_path()
    }

    /// The table has changed. If that is what the lesson does next, or, done by the reader from this place
    /// on, something of the page from which the lesson still comes to its end, it counts.
    pub(crate) fn recognize(&mut self, acted_from: Option<u64>) -> Result<(), Notice> {
        let reading = self.reading().filter(|reading| !reading.shut && !reading.is_showing());
        // Of a page that is there once more only the question counts.
        let reading = reading.filter(|reading| !reading.is_repeated());
        // What is done on another page is recognized there.
        let is_open = self.is_off_the_path() && self.asked().is_none() && self.standby.is_none();
        let progress = reading.filter(|_| is_open).and_then(|reading| {
            let next = self.progress_behind_next_line(reading);
            next.or_else(|| (self.act_reader?.0)(self, reading, acted_from))
        });
        let Some(progress) = progress else {
            return Ok(());
        };
        if self.is_playing() {
            self.stop();
        }
        let (cluster, position) = (self.cluster.clone(), self.position());
        self.change_reading(|reading| {
            let mut runner = Runner::clone(&reading.at.runner);
            runner.adopt(Cluster::clone(&cluster));
            let runner = Rc::new(runner);
            let at = Checkpoint { progress, runner, position, verdict: None, ..reading.at.clone() };
            let before = std::mem::replace(&mut reading.at, at);
            Rc::make_mut(&mut reading.trail).push(before);
        });
        self.play_lines(0)
    }

    /// The end of the page, if the reader has reached its goal with what the task allows.
    fn progress_at_goal(&self, reading: &Reading) -> Option<PageProgress> {
        let goal = reading.goal()?;
        let is_over =
            reading.limits().is_some_and(|it| it.exceeded_by(&self.done_for_task()).is_some());
        let lines = &reading.lesson.pages[reading.at.page].lines;
        (!is_over && goal.hold(&self.cluster)).then(|| PageProgress::up_to(lines.len()))
    }

    /// How far the page has come, if the table is as the next line leaves it.
    fn progress_behind_next_line(&self, reading: &Reading) -> Option<PageProgress> {
        let next = reading.next_line().filter(|line| act_in(&line.command).has_a_button())?;
        let mut runner = Runner::clone(&reading.at.runner);
        runner.run_line(next, &mut Vec::new()).ok()?;
        (*runner.cluster() == *self.cluster).then(|| reading.at.progress.with_next())
    }

    /// How far the page has come, if all that was done from this place on is something that it does sooner
    /// or later, and the rest of the lesson can be told from here.
    fn progress_behind_acts(&self, reading: &Reading, from: u64) -> Option<PageProgress> {
        // What was still being shown has been recognized before this.
        let from = from.max(reading.at.position.place);
        let moments = self.past.iter().filter(|moment| (from..self.place).contains(&moment.place));
        let before: Vec<_> = moments.map(|moment| &moment.before).collect();
        if before.is_empty() || before.len() as u64 != self.place - from {
            return None;
        }
        let lines = &reading.lesson.pages[reading.at.page].lines;
        let mut runner = Runner::clone(&reading.at.runner);
        let mut possible = vec![reading.at.progress.clone()];
        for (before, after) in before.iter().zip(before[1..].iter().chain([&&self.cluster])) {
            runner.adopt(Cluster::clone(before));
            let shares: Vec<_> =
                lines.iter().map(|line| share_of(&line.command, &runner, after)).collect();
            possible =
                possible.iter().flat_map(|progress| behind_act(progress, lines, &shares)).collect();
            if possible.is_empty() {
                return None;
            }
        }
        possible.into_iter().find(|progress| self.leads_to_the_end(reading, progress))
    }

    /// Whether the rest of the page can be carried out from here, and all that comes after it as it is
    /// written.
    fn leads_to_the_end(&self, reading: &Reading, progress: &PageProgress) -> bool {
        let mut runner = Runner::clone(&reading.at.runner);
        runner.adopt(Cluster::clone(&self.cluster));
        let (page, later) = reading.lesson.pages[reading.at.page..].split_first().expect("a page");
        let left = (0..page.lines.len()).filter(|nth| progress.is_left(*nth, &page.lines));
        let rest = left.map(|nth| &page.lines[nth]);
        let mut lines = rest.chain(later.iter().flat_map(|page| page.lines.iter()));
        lines.all(|line| runner.run_line(line, &mut Vec::new()).is_ok())
    }

    /// Notes whether the reader has left the lesson's path. After an act that leaves it they are
    /// asked whether to play freely; letting time pass or viewing another moment starts free play
    /// at once.
    pub(crate) fn keep_to_the_path(&mut self, is_act: bool) {
        let Some(aside) = self.reading().map(|reading| reading.aside) else {
            return;
        };
        let now = match aside {
            _ if !self.is_off_the_path() => Aside::Nothing,
            Aside::Nothing if self.asked().is_some() => Aside::Nothing,
            // Every way to a goal is open.
            Aside::Nothing if self.reading().is_some_and(|it| it.goal().is_some()) => Aside::Free,
            Aside::Nothing if is_act => Aside::Asked,
            Aside::Nothing => Aside::Free,
            aside => aside,
        };
        if now != aside {
            self.change_reading(|reading| reading.aside = now);
        }
    }
}

/// How far a page may have come with an act that was so much of each of its lines.
fn behind_act(
    progress: &PageProgress,
    lines: &[Statement],
    shares: &[Option<Share>],
) -> Vec<PageProgress> {
    let left = (0..lines.len()).filter(|nth| progress.is_left(*nth, lines));
    let mut behind: Vec<PageProgress> = left
        .filter_map(|nth| {
            Some(match shares[nth]? {
                Share::All => progress.with(nth),
                Share::Part => progress.on_own_way(),
            })
        })
        .collect();
    behind.dedup();
    behind
}

/// How much of what a line does has made this table of the one before; `None` if it was something else. Any
/// of the notes that a line may mean is as good as the one that it takes.
fn share_of(command: &Instruction, before: &Runner, after: &Cluster) -> Option<Share> {
    let command = act_in(command);
    if command.has_a_button() {
        let goal = table_behind(command, before)?;
        if goal == *after {
            return Some(Share::All);
        }
        if let Some(share) = share_of_cuts(before.cluster(), after, &goal) {
            return Some(share);
        }
    }
    let (act, notes, share) = match command {
        Instruction::Notes(act, Selector::Newest(notes)) => (*act, *notes, Share::All),
        Instruction::Notes(act, Selector::Matching(notes)) => {
            (*act, *notes, if notes.names_one_link() { Share::All } else { Share::Part })
        }
        Instruction::Settle => (NoteAct::Deliver, NoteFilter::default(), Share::Part),
        _ => return None,
    };
    let by_hand = |note: &Envelope| Instruction::Notes(act, Selector::Number(note.id));
    let mut fitting = before.cluster().network().envelopes().iter().filter(|it| notes.fits(it));
    fitting.any(|it| table_behind(&by_hand(it), before).as_ref() == Some(after)).then_some(share)
}

/// The act in a line, whoever is to do it.
pub(super) fn act_in(command: &Instruction) -> &Instruction {
    match command {
        Instruction::You(act) => act,
        command => command,
    }
}

/// The table on which this has been carried out, if it can be.
fn table_behind(command: &Instruction, before: &Runner) -> Option<Cluster> {
    let mut runner = before.clone();
    runner.run(command, &mut Vec::new()).ok()?;
    Some(runner.into_cluster())
}

/// How much of what is to be cut and healed has been: link by link or at once, the network is the same.
fn share_of_cuts(before: &Cluster, after: &Cluster, goal: &Cluster) -> Option<Share> {
    let servers = || after.servers().iter();
    let links: Vec<_> = servers().flat_map(|from| servers().map(move |to| (from, to))).collect();
    let differ = |one: &Cluster, other: &Cluster, (from, to)| {
        one.network().is_cut(from, to) != other.network().is_cut(from, to)
    };
    let mut changed = links.iter().filter(|link| differ(before, after, **link)).peekable();
    changed.peek()?;
    let is_part = changed.all(|link| !differ(after, goal, *link));
    let is_all = !links.iter().any(|link| differ(after, goal, *link));
    is_part.then_some(if is_all { Share::All } else { Share::Part })
}

/// The value of a request.
fn requested(command: &Instruction) -> Option<String> {
    let Instruction::Apply { commands: acts, .. } = command else { return None };
    match &acts[..] {
        [Command::Request(_, value)] => Some(value.to_string()),
        _ => None,
    }
}
