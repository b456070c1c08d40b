//! The messages between the stage and the presenter's window.
//!
//! The stage reports its state; the presenter sends one of a few orders. Any other message is
//! ignored: a window may be of another version of the page.

use app_state::{
    Action, ClockAction, ClusterAction, LessonAction, Preset, SeatAction, TravelAction, UiAction,
};
use raft::{Micros, Term};
use serde_json::{Value, json};
use share::View;

use super::timer::LessonTimer;

/// Something that is said.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum PresenterMessage {
    /// The stage of this name is like this.
    Report(String, Box<StageReport>),
    /// The stage of this name goes away, if only to be loaded again.
    Left(String),
    /// A presenter asks for something: the stage of this name, or whichever is there.
    Ask(Option<String>, Order),
}

/// A request from a presenter to the stage.
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "they are called as their buttons are")]
pub enum Order {
    /// A window has been opened: the stage shows what the room sees, and says what it is like.
    Hello,
    /// A window is still there.
    Here,
    /// A window has been closed.
    Bye,
    /// The next step of the lesson, or of the run.
    Forward,
    /// To before the latest step of the lesson, or of the run.
    Backward,
    /// One event on, or a step of the lesson.
    Step,
    /// One event back, or a step of the lesson.
    Back,
    PlayPause,
    Hold,
    Slower,
    Faster,
    CrashLeader,
    /// The leader alone, all others on the other side.
    Split,
    Heal,
    SplitVote,
    Request,
    ReturnToLesson,
    LeaveLesson,
    Read,
    Undo,
    Redo,
    /// Show this in the middle of the page; the table again if it is shown already.
    Look(View),
    /// Show the room nothing, or the stage again.
    Blank,
    /// Show the room the answer: what Raft does at the seat that is asked, to the question of the page, or
    /// its notes.
    Reveal,
    /// Do what these lines of a script say.
    Play(String),
    /// Open this lesson at this page, from 0.
    Open(String, usize),
    /// Stop the timer of the lesson, or let it go on.
    PauseTimer,
    ResetTimer,
}

/// The orders that are a word.
const WORDS: [(&str, Order); 28] = [
    ("hello", Order::Hello),
    ("here", Order::Here),
    ("bye", Order::Bye),
    ("forward", Order::Forward),
    ("backward", Order::Backward),
    ("step", Order::Step),
    ("back", Order::Back),
    ("play-pause", Order::PlayPause),
    ("hold", Order::Hold),
    ("slower", Order::Slower),
    ("faster", Order::Faster),
    ("crash-leader", Order::CrashLeader),
    ("split", Order::Split),
    ("heal", Order::Heal),
    ("split-vote", Order::SplitVote),
    ("request", Order::Request),
    ("return", Order::ReturnToLesson),
    ("leave", Order::LeaveLesson),
    ("read", Order::Read),
    ("undo", Order::Undo),
    ("redo", Order::Redo),
    ("table", Order::Look(View::Table)),
    ("diagram", Order::Look(View::Diagram)),
    ("logs", Order::Look(View::Logs)),
    ("blank", Order::Blank),
    ("reveal", Order::Reveal),
    ("pause-timer", Order::PauseTimer),
    ("reset-timer", Order::ResetTimer),
];

impl Order {
    fn to_text(&self) -> String {
        let word = |(word, order): &(&str, Self)| (order == self).then(|| (*word).to_owned());
        match self {
            Self::Open(slug, page) => format!("open {slug} {page}"),
            Self::Play(lines) => format!("play {lines}"),
            _ => WORDS.iter().find_map(word).expect("every other order has a word"),
        }
    }

    fn from_text(text: &str) -> Option<Self> {
        if let Some(rest) = text.strip_prefix("open ") {
            let (slug, page) = rest.split_once(' ')?;
            return Some(Self::Open(slug.to_owned(), page.parse().ok()?));
        }
        if let Some(lines) = text.strip_prefix("play ") {
            return Some(Self::Play(lines.to_owned()));
        }
        WORDS.iter().find_map(|(word, order)| (*word == text).then(|| order.clone()))
    }

    /// The session's action for this order; `None` if the session does not carry it out.
    #[must_use]
    pub fn action(&self) -> Option<Action> {
        use cluster::Command;
        Some(match self {
            Self::Forward => Action::Lesson(LessonAction::Forward),
            Self::Backward => Action::Lesson(LessonAction::Backward),
            Self::Step => Action::Clock(ClockAction::Step),
            Self::Back => Action::Travel(TravelAction::Back),
            Self::PlayPause => Action::Clock(ClockAction::PlayPause),
            Self::Hold => Action::Clock(ClockAction::ToggleHold),
            Self::Slower => Action::Clock(ClockAction::Slower),
            Self::Faster => Action::Clock(ClockAction::Faster),
            Self::CrashLeader => Action::Cluster(ClusterAction::CrashLeader),
            Self::Split => Action::Cluster(ClusterAction::SplitPreset(Preset::LeaderAlone)),
            Self::Heal => Action::Cluster(ClusterAction::Do(Command::Heal)),
            Self::SplitVote => Action::Cluster(ClusterAction::Do(Command::SplitVote)),
            Self::Request => Action::Cluster(ClusterAction::Request(None)),
            Self::Read => Action::Cluster(ClusterAction::Read(None)),
            Self::Undo => Action::Travel(TravelAction::Undo),
            Self::Redo => Action::Travel(TravelAction::Redo),
            Self::Look(view) => Action::Ui(UiAction::Look(*view)),
            Self::Reveal => Action::Seat(SeatAction::ShowMe),
            Self::Play(lines) => Action::play_lines(lines),
            Self::ReturnToLesson => Action::Lesson(LessonAction::Return),
            Self::LeaveLesson => Action::Lesson(LessonAction::Leave),
            Self::Hello
            | Self::Here
            | Self::Bye
            | Self::Blank
            | Self::Open(..)
            | Self::PauseTimer
            | Self::ResetTimer => return None,
        })
    }
}

/// The state of a stage, as reported to its presenters.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct StageReport {
    /// The language of its page.
    pub lang: String,
    /// The position in the lesson being read.
    pub place: Option<LessonPosition>,
    /// The lesson, packed, where it comes from a file.
    pub text: Option<String>,
    /// The task that the reader is given, as a sentence.
    pub asked: Option<String>,
    /// The forward key's current action, as its button's name; `None` at the very end.
    pub forward: Option<String>,
    /// Whether the table is not as the lesson left it.
    pub is_away: bool,
    /// Whether the clock runs.
    pub is_playing: bool,
    /// Whether the notes are held.
    pub is_holding: bool,
    /// The virtual time, in microseconds.
    pub time: Micros,
    /// How many wall seconds a virtual second takes.
    pub slowness: u32,
    /// Why the last thing asked for was not done, as a sentence.
    pub notice: Option<String>,
    /// The plan that is followed, as the text of a `lesson::Plan`.
    pub plan: String,
    /// The time that the lesson has taken.
    pub timer: LessonTimer,
    /// Whether the page shows what a room needs, without controls.
    pub is_bare: bool,
    /// Whether the room sees nothing.
    pub is_blank: bool,
    /// Whether the room sees the notes of the page.
    pub is_revealed: bool,
    /// The view in the middle of the page.
    pub view: View,
    /// The property that fell, and how, as a sentence.
    pub alarm: Option<String>,
    /// The servers.
    pub sheets: Vec<SheetReport>,
    /// The notes that lie on the table while the clock stands, each with its number: `S1→S2 AppendEntries`.
    pub notes: Vec<(u64, String)>,
}

/// A summary of one server, for the presenter.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SheetReport {
    /// Its name: `S1`.
    pub server: String,
    /// The sign of its role.
    pub sign: String,
    /// Its role or state, in a word or two.
    pub state: String,
    /// Its term.
    pub term: Term,
    /// Its log: `a@1 b@1`.
    pub log: String,
    /// Whether it has crashed.
    pub is_crashed: bool,
    /// Whether it is paused.
    pub is_paused: bool,
}

/// A place in a lesson.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct LessonPosition {
    /// The lesson.
    pub slug: String,
    /// The page, from 0.
    pub page: usize,
    /// How many steps of the page have been taken.
    pub done: usize,
    /// How many steps it has.
    pub count: usize,
    /// Whether the lesson is laid aside.
    pub is_shut: bool,
}

impl PresenterMessage {
    /// As a text that [`PresenterMessage::from_text`] reads.
    #[must_use]
    pub fn to_text(&self) -> String {
        let json = match self {
            Self::Report(stage, report) => json!({ "stage": stage, "report": report.to_json() }),
            Self::Left(stage) => json!({ "left": stage }),
            Self::Ask(stage, order) => json!({ "to": stage, "order": order.to_text() }),
        };
        json.to_string()
    }

    /// Parses a message; `None` if the text is none that windows of this page send.
    #[must_use]
    pub fn from_text(text: &str) -> Option<Self> {
        let json: Value = serde_json::from_str(text).ok()?;
        let word = |name: &str| json[name].as_str().map(str::to_owned);
        if let Some(order) = json["order"].as_str() {
            return Some(Self::Ask(word("to"), Order::from_text(order)?));
        }
        if let Some(stage) = word("left") {
            return Some(Self::Left(stage));
        }
        Some(Self::Report(word("stage")?, StageReport::from_json(&json["report"])?.into()))
    }
}

impl StageReport {
    fn to_json(&self) -> Value {
        json!({
            "lang": self.lang,
            "place": self.place.as_ref().map(LessonPosition::to_json),
            "text": self.text,
            "asked": self.asked,
            "forward": self.forward,
            "away": self.is_away,
            "playing": self.is_playing,
            "holding": self.is_holding,
            "time": self.time,
            "slowness": self.slowness,
            "notice": self.notice,
            "plan": self.plan,
            "spent": self.timer.spent_ms,
            "since": self.timer.since_ms,
            "bare": self.is_bare,
            "blank": self.is_blank,
            "revealed": self.is_revealed,
            "view": View::ALL.iter().position(|view| *view == self.view),
            "alarm": self.alarm,
            "notes": self.notes,
            "sheets": self.sheets.iter().map(SheetReport::to_json).collect::<Vec<_>>(),
        })
    }

    fn from_json(json: &Value) -> Option<Self> {
        let words = |name: &str| json[name].as_str().map(str::to_owned);
        let place = match &json["place"] {
            Value::Null => None,
            place => Some(LessonPosition::from_json(place)?),
        };
        Some(Self {
            lang: words("lang")?,
            place,
            text: words("text"),
            asked: words("asked"),
            forward: words("forward"),
            is_away: json["away"].as_bool()?,
            is_playing: json["playing"].as_bool()?,
            is_holding: json["holding"].as_bool()?,
            time: json["time"].as_u64()?,
            slowness: json["slowness"].as_u64()?.try_into().ok()?,
            notice: words("notice"),
            plan: words("plan")?,
            timer: LessonTimer {
                spent_ms: json["spent"].as_u64()?,
                since_ms: json["since"].as_u64(),
            },
            is_bare: json["bare"].as_bool()?,
            is_blank: json["blank"].as_bool()?,
            is_revealed: json["revealed"].as_bool()?,
            view: *View::ALL.get(usize::try_from(json["view"].as_u64()?).ok()?)?,
            alarm: words("alarm"),
            notes: json["notes"]
                .as_array()?
                .iter()
                .map(|note| Some((note[0].as_u64()?, note[1].as_str()?.to_owned())))
                .collect::<Option<_>>()?,
            sheets: json["sheets"]
                .as_array()?
                .iter()
                .map(SheetReport::from_json)
                .collect::<Option<_>>()?,
        })
    }
}

impl SheetReport {
    fn to_json(&self) -> Value {
        json!({
            "server": self.server,
            "sign": self.sign,
            "state": self.state,
            "term": self.term,
            "log": self.log,
            "crashed": self.is_crashed,
            "paused": self.is_paused,
        })
    }

    fn from_json(json: &Value) -> Option<Self> {
        let words = |name: &str| json[name].as_str().map(str::to_owned);
        Some(Self {
            server: words("server")?,
            sign: words("sign")?,
            state: words("state")?,
            term: json["term"].as_u64()?,
            log: words("log")?,
            is_crashed: json["crashed"].as_bool()?,
            is_paused: json["paused"].as_bool()?,
        })
    }
}

impl LessonPosition {
    fn to_json(&self) -> Value {
        json!({
            "slug": self.slug,
            "page": self.page,
            "done": self.done,
            "count": self.count,
            "shut": self.is_shut,
        })
    }

    fn from_json(json: &Value) -> Option<Self> {
        let number = |name: &str| usize::try_from(json[name].as_u64()?).ok();
        Some(Self {
            slug: json["slug"].as_str()?.to_owned(),
            page: number("page")?,
            done: number("done")?,
            count: number("count")?,
            is_shut: json["shut"].as_bool()?,
        })
    }
}
