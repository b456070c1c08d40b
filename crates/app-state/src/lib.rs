//! The state of the page: the cluster, how it got there, and what the person in front of it chose.
//!
//! Pure: no browser in here. The page changes a session by [`Action`]s only, and whatever they do
//! to the cluster goes through [`Cluster::apply`].

mod action;
mod activity;
mod acts;
mod address;
mod choices;
mod clock;
mod cut_off;
mod deviated;
mod lesson;
mod line;
mod names;
mod notice;
pub mod program;
pub mod room;
mod runs;
mod seat;
mod share;
mod standby;
mod travel;
mod trouble;
mod ui;
mod undo;
mod what_if;
// Cycle of 17 files: the state of the page is one struct; its methods stand in a file a concern, and
// each concern may ask for what another one holds.

use std::collections::VecDeque;
use std::rc::Rc;

use ::lesson::Curriculum;
use ::lesson::seat::Score;
use ::share::store::StoredReading;
use cluster::history::{History, Moment};
use cluster::{Cluster, Command, EnvelopeId, Mode, Settings};
use raft::{Micros, ServerId};

pub use self::action::{
    Action, BranchAction, ClockAction, ClusterAction, LessonAction, Preset, RunAction, SeatAction,
    TravelAction, UiAction, Ways,
};
use self::activity::Activity;
pub use self::activity::{PendingStep, StepAnimation};
pub use self::address::{AddressMistake, AddressOptions, page_in_address, read_address};
pub use self::choices::Choices;
pub use self::deviated::Deviated;
pub use self::lesson::{ACT_READER, ActReader, Forward, Reading};
pub use self::names::MAX_NAME_CHARS;
pub use self::notice::{Full, KeptTrouble, Notice};
pub use self::seat::{Asked, Verdict};
pub use self::share::MAX_RESTORED_MOMENTS;
use self::standby::Standby;
pub use self::travel::{Goal, goal_from};
use self::undo::Undo;
pub use self::undo::{MAX_UNDO, UndoLabel};
pub use self::what_if::{decides, decisive_rules};
use crate::program::{Program, Programs};

/// How many of the latest moments are at hand with all that happened in them.
pub const RECENT_MOMENTS: usize = 300;

/// The steps in which time is shown slower or faster: how many times slower than it is. The first
/// and the last are the limits.
pub const SPEEDS: [u32; 10] = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000];

/// From this on, time is shown so slowly that what happens can be read while it does: at 1:10 a note
/// flies for an eighth of a second.
const READABLE_SLOWNESS: u32 = 20;

/// A hand on the tape that goes over more moments in one frame sees no note twice.
const READABLE_LEAP: u64 = 8;

/// How many times slower time is shown at first: a note flies for one to one and a half seconds.
const DEFAULT_SLOWNESS: u32 = 100;

/// A panel beside the table.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Panel {
    /// The assignment of servers to the sides of a split.
    Split,
    /// The settings of a new cluster.
    NewCluster,
    /// The keys.
    Keys,
    /// The places that have a name.
    Bookmarks,
    /// The cluster's voting members.
    Members,
    /// The switches.
    Settings,
    /// The rules that can be broken.
    Rules,
    /// The futures that there have been.
    Futures,
    /// How the run goes to others.
    Share,
    /// All lessons.
    Lessons,
    /// The plan that is followed: its lessons, and how far it has come.
    Plan,
    /// Questions about logs.
    Exam,
    /// The room: many people at this run.
    Room,
    /// The printable props for the paper game; it covers the whole page.
    Props,
    /// One server, and what else it can do.
    Server(ServerId),
}

impl Panel {
    /// Whether it lies over the table: then no key does what nobody sees.
    #[must_use]
    pub fn hides_the_table(self) -> bool {
        matches!(self, Self::Lessons | Self::Plan | Self::Exam | Self::Room | Self::Props)
    }
}

/// The state of the page.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct AppState {
    /// Tells one that was brought back from the one before.
    number: u32,
    cluster: Rc<Cluster>,
    history: Rc<History>,
    /// How many moments have been.
    place: u64,
    /// The last of them.
    past: Rc<VecDeque<Rc<Moment>>>,
    undone: Rc<Undo>,
    activity: Activity,
    slowness: u32,
    /// How many steps have been shown as motion.
    animations: u64,
    /// Whether steps are shown as motion.
    pub animate: bool,
    /// The server shown large where there is little room.
    pub selected_server: ServerId,
    /// Whether somebody has chosen it: where there are thumbs, its buttons are in sight from then on.
    pub has_selected_server: bool,
    /// The note that is held out to be read.
    pub selected_note: Option<EnvelopeId>,
    /// Whether a hand goes through time: what is read beside the table waits until it rests.
    pub is_scrubbing: bool,
    /// Over how many moments the latest seek went; under a hand, at least half of what it was before.
    leap: u64,
    /// The panel that is open beside the table.
    pub panel: Option<Panel>,
    choices: Rc<Choices>,
    /// The outcome of the last stop at a seat, until somebody goes on.
    verdict: Option<Rc<Verdict>>,
    /// The reader's points.
    score: Rc<Score>,
    /// The sentence about the last thing that was asked for.
    pub notice: Option<Notice>,
    programs: Programs,
    /// In which order lessons are read.
    curriculum: Rc<Curriculum>,
    /// The function that recognizes the acts of a lesson's reader; there as soon as the lessons are.
    act_reader: Option<&'static ActReader>,
    /// How far a lesson had been read that is to be taken up again as soon as it is there.
    to_take_up: Option<Rc<StoredReading>>,
    /// Whether a story that lies open goes on by itself.
    is_telling: bool,
    /// Whether a presenter leads.
    is_presented: bool,
    /// Whether somebody who is new here is offered the story, until the first act.
    pub offers_story: bool,
    /// In how many of a hundred cases a troublemaker makes a fault.
    trouble: Option<u8>,
    /// Up to when the presenter of a room has shown the run; `None` where nobody else leads.
    shown_until: Option<Micros>,
    /// Set while another page of the presenter conducts the room.
    standby: Option<Rc<Standby>>,
}

impl AppState {
    /// A fresh cluster, its clock running.
    ///
    /// # Errors
    /// If the settings are off.
    pub fn new(settings: Settings) -> Result<Self, cluster::SettingsError> {
        settings.validate()?;
        let history = History::new(settings).expect("the settings are valid");
        let mut cluster = Cluster::clone(history.branch().tip());
        clock::skip_to_first_event(&mut cluster);
        Ok(Self {
            number: 0,
            cluster: Rc::new(cluster),
            history: Rc::new(history),
            place: 0,
            past: Rc::default(),
            undone: Rc::default(),
            activity: Activity::Playing,
            slowness: DEFAULT_SLOWNESS,
            animations: 0,
            animate: true,
            selected_server: ServerId::new(1).expect("1 is a server's number"),
            has_selected_server: false,
            selected_note: None,
            is_scrubbing: false,
            leap: 0,
            panel: None,
            choices: Rc::new(Choices { sides: vec![0; settings.servers], ..Choices::default() }),
            verdict: None,
            score: Rc::default(),
            notice: None,
            programs: Programs::default(),
            curriculum: Rc::default(),
            act_reader: None,
            to_take_up: None,
            is_telling: false,
            is_presented: false,
            offers_story: false,
            trouble: None,
            shown_until: None,
            standby: None,
        })
    }

    /// The cluster.
    #[must_use]
    pub fn cluster(&self) -> &Rc<Cluster> {
        &self.cluster
    }

    /// Another one for a session that was brought back than for the one before.
    #[must_use]
    pub fn number(&self) -> u32 {
        self.number
    }

    /// Whether the notes are held.
    #[must_use]
    pub fn is_holding(&self) -> bool {
        self.cluster.mode() == Mode::Hold
    }

    /// How many wall seconds a virtual second takes.
    #[must_use]
    pub fn slowness(&self) -> u32 {
        self.slowness
    }

    /// Whether anybody could read what stands on a note before it has come: else words would only
    /// flicker.
    #[must_use]
    pub fn is_readable(&self) -> bool {
        let clock_races = self.is_playing() && self.slowness < READABLE_SLOWNESS;
        !clock_races && !self.hand_races()
    }

    fn hand_races(&self) -> bool {
        self.is_scrubbing && self.leap > READABLE_LEAP
    }

    /// This state with time shown this many times slower, within the limits of [`SPEEDS`].
    #[must_use]
    pub fn at_slowness(mut self, slowness: u32) -> Self {
        self.slowness = slowness.clamp(SPEEDS[0], SPEEDS[SPEEDS.len() - 1]);
        self
    }

    /// The next step in [`SPEEDS`] at which time is shown slower.
    fn next_slower(&self) -> Option<u32> {
        SPEEDS.into_iter().find(|speed| *speed > self.slowness)
    }

    /// The next step in [`SPEEDS`] at which time is shown faster.
    fn next_faster(&self) -> Option<u32> {
        SPEEDS.into_iter().rev().find(|speed| *speed < self.slowness)
    }

    /// All runs, and which of them is looked at.
    #[must_use]
    pub fn history(&self) -> &Rc<History> {
        &self.history
    }

    /// How many moments have been.
    #[must_use]
    pub fn place(&self) -> u64 {
        self.place
    }

    /// Whether there is something to go back from or to.
    #[must_use]
    pub fn can_go_back(&self) -> bool {
        self.place > 0
            || self.has_backward()
            || self.animation().is_some()
            || self.asked().is_some()
    }

    /// Whether the moment that is looked at is the last one of its branch.
    #[must_use]
    pub fn is_at_end(&self) -> bool {
        self.place >= self.history.branch().len()
    }

    /// The latest moments, at most [`RECENT_MOMENTS`], the latest last.
    #[must_use]
    pub fn past(&self) -> &Rc<VecDeque<Rc<Moment>>> {
        &self.past
    }

    /// The script that is being played.
    #[must_use]
    pub fn program(&self) -> Option<&Program> {
        self.programs.at(self.history.branch().id(), self.place).map(|program| &**program)
    }

    /// The latest moment.
    #[must_use]
    pub fn latest(&self) -> Option<&Rc<Moment>> {
        self.past.back()
    }

    /// The value of a client's next request if nothing is typed: a, b, c …
    #[must_use]
    pub fn next_letter(&self) -> String {
        char::from(b'a' + (self.choices.requests % 26) as u8).to_string()
    }

    /// Whether the slowest or the fastest speed is reached.
    #[must_use]
    pub fn at_speed_end(&self) -> (bool, bool) {
        (self.next_slower().is_none(), self.next_faster().is_none())
    }

    /// Carries out an action.
    #[must_use]
    pub fn after(mut self, action: impl Into<Action>) -> Self {
        let action = match action.into() {
            Action::Run(RunAction::Follow(led)) => return AppState::clone(&led),
            action => action,
        };
        if self.waits_to_conduct(&action) {
            return self;
        }
        let comes_by_itself = action.comes_by_itself();
        if action.leads_away() {
            self.shown_until = None;
        }
        // The way to the second leader is offered until there is one.
        let is_offer = matches!(self.notice, Some(Notice::Leaderless { .. }));
        let stays = comes_by_itself || (is_offer && action.is_an_act());
        if !stays {
            self.notice = None;
        }
        let (cluster, place) = (self.cluster.clone(), self.place);
        let before = self.before();
        // Choosing or opening another future needs no notice.
        let may_part = !matches!(action, Action::Branch(_) | Action::Run(_));
        let may_turn = action.may_turn_a_lesson();
        let plays = action.plays();
        self.offers_story &= !action.is_an_act();
        let done = match action {
            Action::Clock(action) => self.clock_action(action),
            Action::Travel(action) => self.travel_action(action),
            Action::Branch(action) => self.branch_action(action),
            Action::Cluster(action) => self.cluster_action(action),
            Action::Seat(action) => self.seat_action(action),
            Action::Lesson(action) => self.lesson_action(action),
            Action::Run(action) => self.run_action(action),
            Action::Ui(action) => self.ui_action(action),
        };
        let changed = !Rc::ptr_eq(&cluster, &self.cluster);
        let is_act = changed && plays == Some(true);
        let recognized = if changed { self.recognize(is_act.then_some(place)) } else { Ok(()) };
        if let Err(notice) = done.and(recognized) {
            self.notice = Some(notice);
        }
        if let Some(plays) = plays {
            self.make_way(plays);
        }
        if may_part && (self.notice.is_none() || stays) {
            self.notice = self.new_future(&before).or(self.notice.take());
        }
        if self.has_outdated_notice() {
            self.notice = None;
        }
        self.keep_undo(before, may_turn);
        self.keep_to_the_path(is_act);
        self.keep_to_the_table();
        self.end_sharing();
        self.keep_to_seats();
        self
    }
}

/// Whether the first election of such a cluster has a winner.
#[must_use]
pub fn elects_at_once(settings: Settings) -> bool {
    let Ok(mut cluster) = Cluster::new(settings) else {
        return false;
    };
    let in_first_term =
        |cluster: &Cluster| cluster.nodes().iter().all(|node| node.persistent().current_term <= 1);
    while cluster.leader().is_none() && in_first_term(&cluster) {
        if cluster.apply(&Command::Step, &mut Vec::new()).is_err() {
            return false;
        }
    }
    cluster.leader().is_some()
}
