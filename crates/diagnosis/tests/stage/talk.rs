//! The usual talk with the default settings, by clicker and playing. Read every change to its
//! snapshots: they are what an audience sees.

use std::fmt::Write;
use std::ops::RangeInclusive;
use std::rc::Rc;

use app_state::{
    AppState, ClockAction, ClusterAction, FrameClock, Preset, READING_MS, ReadingTimer,
};
use cluster::{Cluster, Command, Envelope, Settings};
use diagnosis::message_of;
use expect_test::expect_file;
use explain::Narration;
use layout::{Flight, Form, LabeledMessage, Layout, Scene, Space, Traffic};
use raft::{Message, Micros, ServerSet, Term};
use test_support::cases::seeds;
use text::{Locale, Texts};

use super::presses::{caption, cards, drawn};

pub const FRAME_MS: u32 = 20;

/// The stage on a 1920×1080 screen.
const PROJECTOR: Space = Space { width: 1286.0, height: 814.0, rem: 20.0, is_touch: false };

thread_local!(static TEXTS: Texts = Texts::english());

/// The virtual time for which a playing talk lingers on each result.
const LINGER_US: Micros = 130_000;

/// The fastest reading that a caption may demand.
const MAX_WORDS_A_MINUTE: u32 = 250;

/// The speeds at which a Russian caption is timed. Names and numbers are slower to read than words.
const RUSSIAN_CHARACTERS_A_SECOND: RangeInclusive<f64> = 15.0..=19.0;

/// A part of the talk: its title, and the control that begins it.
type Part = (&'static str, fn(&Cluster) -> Option<ClusterAction>);

const IDLE: &str = "Idle";

const PARTS: [Part; 10] = [
    ("Open", |_| None),
    (IDLE, |_| None),
    ("Client request", |_| Some(ClusterAction::Request(None))),
    ("Crash leader", |_| Some(ClusterAction::CrashLeader)),
    ("Restart", |cluster| {
        let crashed = cluster.nodes().iter().find(|node| node.is_crashed())?;
        Some(ClusterAction::Execute(Command::Restart(crashed.id())))
    }),
    ("Leader in the minority", |_| Some(ClusterAction::SplitPreset(Preset::LeaderInMinority))),
    ("Write to the old leader", |cluster| {
        Some(ClusterAction::Request(Some(cluster.leaders().last()?.id())))
    }),
    ("Client request", |_| Some(ClusterAction::Request(None))),
    ("Heal network", |_| Some(ClusterAction::Execute(Command::Heal))),
    ("Force split vote", |_| Some(ClusterAction::Execute(Command::SplitVote))),
];

/// Returns whether no server card is going to change.
fn is_settled(cluster: &Cluster) -> bool {
    let mut later = cluster.clone();
    let end = cluster.now() + 400_000;
    while later.now() < end {
        later.apply(&Command::Step, &mut Vec::new()).expect("a timer is running");
    }
    cards(&later) == cards(cluster)
}

fn newest_term(cluster: &Cluster) -> Term {
    cluster.nodes().iter().map(|node| node.persistent().current_term).max().unwrap_or(0)
}

fn kind(envelope: &Envelope) -> &'static str {
    match &envelope.message {
        Message::RequestVote(_) => "ask",
        Message::RequestVoteReply(reply) if reply.granted => "vote",
        Message::RequestVoteReply(_) => "deny",
        Message::AppendEntries(request) if request.entries.is_empty() => "beat",
        Message::AppendEntries(_) => "append",
        Message::AppendEntriesReply(reply) if reply.accepted => "ack",
        _ => "reject",
    }
}

/// Returns the latest step, the cards, the marked timer and the caption.
fn describe(state: &AppState, flights: &[Flight]) -> String {
    let delivered = state.timeline().latest().and_then(|step| message_of(step));
    let step = delivered.map_or("-".to_owned(), |message| {
        format!("{} {}→{}", kind(message), message.from, message.to)
    });
    let cards = flights.iter().filter(|flight| flight.form == Form::Card);
    let mut kinds: Vec<&str> = cards.map(|flight| kind(&flight.envelope)).collect();
    kinds.sort_unstable();
    let counts = kinds.chunk_by(PartialEq::eq).map(|same| format!("{} {}", same.len(), same[0]));
    let timers = diagnosis::next_to_time_out(state.cluster());
    let shown: Vec<String> = counts.chain(timers.iter().map(|id| format!("timer {id}"))).collect();
    format!("{step:<12} | {:<16} | {}", shown.join(", "), caption(state).trim_end())
}

fn narration(texts: &Texts, state: &AppState) -> Narration {
    match state.report() {
        Some(report) => explain::narrate_step(texts, &report),
        None => explain::narrate_state(texts, state.cluster()),
    }
}

fn reading_ms(state: &AppState) -> u32 {
    TEXTS.with(|texts| narration(texts, state)).reading_ms()
}

/// The page with its frame loop.
pub struct Page {
    pub state: AppState,
    frames: FrameClock,
    pub clock: f64,
    real_ms: u32,
    /// The duration of the sign of waiting in the latest frame.
    pub wait_ms: Option<u32>,
}

impl Page {
    pub fn open(servers: usize, seed: u64) -> Self {
        let settings = Settings { servers, seed, ..Settings::default() };
        let state = AppState::new(settings).expect("the settings are valid");
        let state = state.after(ClockAction::Animate(true));
        Self {
            state,
            frames: FrameClock::new(ReadingTimer::new(reading_ms)),
            clock: 0.0,
            real_ms: 0,
            wait_ms: None,
        }
    }

    fn begin(&mut self, (title, control): Part) {
        if let Some(action) = control(self.state.cluster()) {
            self.state = self.state.clone().after(action);
            assert_eq!(self.state.ui().notice(), None, "{title}");
        }
    }

    /// Runs one frame, in which the clock does not pass `limit`. Returns whether an action was due.
    pub fn frame(&mut self, limit: Micros) -> bool {
        self.real_ms += FRAME_MS;
        let mut frame = self.frames.frame(&self.state, self.clock, self.real_ms.into());
        self.clock = frame.clock.min(limit as f64);
        self.wait_ms = frame.wait_ms;
        if frame.clock >= limit as f64 {
            frame.actions.retain(|action| !matches!(action, ClockAction::Tick(_)));
            frame.actions.push(ClockAction::Tick(limit));
        }
        let has_actions = !frame.actions.is_empty();
        self.state = frame.actions.into_iter().fold(self.state.clone(), AppState::after);
        has_actions
    }

    fn press(&mut self) {
        self.state = self.state.clone().after(ClockAction::Step);
        while self.state.is_moving() {
            self.frame(Micros::MAX);
        }
    }
}

fn by_clicker(servers: usize, seed: u64) -> String {
    let mut text = format!("# {servers} servers, seed {seed}: press | message | cards | caption\n");
    let mut page = Page::open(servers, seed);
    page.state = page.state.after(ClockAction::PlayPause);
    for part in PARTS {
        page.begin(part);
        let _ =
            writeln!(text, "\n## {}\n 0 | {}", part.0, describe(&page.state, &drawn(&page.state)));
        let leader = page.state.cluster().leaders().find_map(|leader| leader.role().as_leader());
        let end = match leader {
            Some(leader) if part.0 == IDLE => leader.heartbeat_at,
            _ => 0,
        };
        let mut presses = 0;
        while page.state.cluster().now() < end || !is_settled(page.state.cluster()) {
            page.press();
            presses += 1;
            let _ = writeln!(text, "{presses:2} | {}", describe(&page.state, &drawn(&page.state)));
        }
    }
    text
}

/// Carries the flying messages over into a later state, as the playing stage does.
fn flown(traffic: &Traffic, state: &AppState) -> Traffic {
    let cluster = state.cluster();
    let layout = &Layout::new(PROJECTOR, cluster.nodes().len(), &layout::sides(cluster));
    let measure = &|message: &Envelope| {
        TEXTS.with(|texts| LabeledMessage::new(texts, &Rc::new(message.clone())).sizes(layout))
    };
    traffic.updated(&Scene {
        cluster,
        undisclosed: ServerSet::default(),
        layout,
        is_readable: true,
        highlighted: [None; 2],
        subjects: &state.narrated_messages(),
        measure,
    })
}

/// A caption of a playing talk.
struct Shown {
    /// The page when the caption appeared.
    state: AppState,
    /// The messages at that time.
    traffic: Traffic,
    ms: u32,
}

/// A part of a playing talk.
struct Played {
    title: &'static str,
    captions: Vec<Shown>,
    /// The real time from the click to the last change of a server's card.
    conclusion_ms: u32,
    /// The number of terms that began.
    terms: Term,
}

/// Plays the talk.
fn play(servers: usize, seed: u64) -> Vec<Played> {
    let (mut page, mut traffic) = (Page::open(servers, seed), Traffic::default());
    let play_part = |part: Part| {
        let previous_term = newest_term(page.state.cluster());
        page.begin(part);
        let mut settled = Cluster::clone(page.state.cluster());
        while !is_settled(&settled) {
            settled.apply(&Command::Step, &mut Vec::new()).expect("a timer is running");
        }
        let end = settled.now() + LINGER_US;
        let terms = newest_term(&settled) - previous_term;
        let (mut captions, mut current) = (Vec::new(), String::new());
        let (mut conclusion_ms, mut has_changed) = (0, true);
        while page.state.cluster().now() < end {
            if has_changed {
                traffic = flown(&traffic, &page.state);
                let line = caption(&page.state);
                if line != current {
                    captions.push(Shown {
                        state: page.state.clone(),
                        traffic: traffic.clone(),
                        ms: 0,
                    });
                    current = line;
                }
            }
            captions.last_mut().expect("a caption is shown").ms += FRAME_MS;
            if page.state.cluster().now() < settled.now() {
                conclusion_ms += FRAME_MS;
            }
            has_changed = page.frame(end);
        }
        Played { title: part.0, captions, conclusion_ms, terms }
    };
    PARTS.into_iter().map(play_part).collect()
}

fn playing(servers: usize, seed: u64) -> String {
    let mut text = format!("# {servers} servers, seed {seed}: time | message | cards | caption\n");
    let seconds = |ms: u32| f64::from(ms) / 1_000.0;
    for Played { title, captions, conclusion_ms, .. } in play(servers, seed) {
        let _ = writeln!(text, "\n## {title}, concluded after {:.1} s", seconds(conclusion_ms));
        for Shown { state, traffic, ms } in captions {
            let _ =
                writeln!(text, "{:4.1} s | {}", seconds(ms), describe(&state, traffic.flights()));
        }
    }
    text
}

#[test]
fn the_usual_talk_matches_its_snapshots() {
    // Fixed seeds: the result is a snapshot.
    let runs = [(5, 71_209), (5, 52_817), (3, 9_441)];
    let talks = |give: fn(usize, u64) -> String| runs.map(|(servers, seed)| give(servers, seed));
    expect_file!["talk-by-clicker.txt"].assert_eq(&talks(by_clicker).join("\n"));
    expect_file!["talk-playing.txt"].assert_eq(&talks(playing).join("\n"));
}

#[test]
fn every_caption_of_a_playing_talk_stays_long_enough_to_be_read() {
    let russian = Locale::all().find(|locale| locale.code() == "ru").expect("Russian exists");
    let russian = Texts::from_ftl("ru", russian.catalog()).expect("the catalog is valid");
    for (seed, servers) in seeds(1..=7).zip(3..=9) {
        for Played { title, mut captions, .. } in play(servers, seed) {
            // The presenter ends the last caption of each part.
            captions.pop();
            for Shown { state, ms, .. } in captions {
                let line = caption(&state);
                let words = line.split_whitespace().count() as u32;
                assert!(
                    ms >= READING_MS && words * 60_000 <= MAX_WORDS_A_MINUTE * ms,
                    "{servers} servers, seed {seed}, {title}, {ms} ms: {line}"
                );
                let line = narration(&russian, &state);
                let characters = line.headline.chars().count() + 1 + line.reason.chars().count();
                let per_second = characters as f64 * 1_000.0 / f64::from(line.reading_ms());
                assert!(
                    RUSSIAN_CHARACTERS_A_SECOND.contains(&per_second),
                    "{per_second}: {line:?}"
                );
            }
        }
    }
}

#[test]
fn reading_does_not_make_the_talk_drag() {
    // For each of `PARTS`: the real time in the median talk and in the worst, and the terms that it begins.
    const BUDGETS: [(u32, u32, Term); 10] = [
        (7_700, 8_200, 1),
        (0, 0, 0),
        (7_200, 7_500, 0),
        (6_700, 8_400, 1),
        (3_600, 3_600, 0),
        (6_700, 8_400, 1),
        (1_800, 2_000, 0),
        (6_700, 6_700, 0),
        (5_400, 6_000, 0),
        (17_800, 21_000, 2),
    ];
    // Any election may end in a split vote by chance, and then takes another term.
    const EXTRA_TERM_MS: u32 = 11_000;
    // Fixed seeds: the times are those of a typical run.
    let talks: Vec<_> = (1..=7).zip(3..=9).map(|(seed, servers)| play(servers, seed)).collect();
    for (nth, (median_ms, worst_ms, usual_terms)) in BUDGETS.into_iter().enumerate() {
        let mut times: Vec<_> =
            talks.iter().map(|talk| (talk[nth].conclusion_ms, talk[nth].terms)).collect();
        times.sort_unstable();
        let context = format!("{}, ms and terms: {times:?}", PARTS[nth].0);
        assert!(times[times.len() / 2].0 <= median_ms, "{context}");
        for (ms, terms) in times {
            let extra_terms = terms.saturating_sub(usual_terms) as u32;
            assert!(ms <= worst_ms + extra_terms * EXTRA_TERM_MS, "{context}");
        }
    }
}

/// With `--nocapture`, this prints the talks for proofreading.
#[test]
fn every_talk_shows_its_results() {
    let results = [
        "commits “a”",
        "“a” survived",
        "Former leader",
        "still acts",
        "“b” with “c”",
        "Split vote",
    ];
    // Fixed seeds: the story is that of a typical run.
    for seed in 1..=5 {
        for talk in [by_clicker(5, seed), playing(5, seed)] {
            println!("{talk}");
            for result in results {
                assert!(talk.contains(result), "seed {seed}: {result}");
            }
        }
    }
}
