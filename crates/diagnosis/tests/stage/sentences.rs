//! Makes the page say every sentence of the narration, by pressing random controls. A sentence that
//! nothing produces is dead. If `RAFT_WORKSHOP_SENTENCES` names a file, the test lists an occurrence of
//! each sentence there, with its action and the cluster before and after, so that it can be proofread.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

use app_state::{Action, AppState, ClockAction, ClusterAction, TravelAction, UiAction};
use cluster::{Cluster, Settings};
use explain::Narration;
use raft::EntryId;
use test_support::cases::{has_fresh_seeds, seeds};
use text::{Locale, Texts};

use super::commits::Language;
use super::presenter::{FIRST_EXPERT, Presenter};

const SEQUENCES: u32 = 400;

/// The prefixes of the texts that the narration and the history are made of.
const PREFIXES: [&str; 5] = ["narration-", "event-", "behavior-", "violation-", "entry-"];

/// Scripts for the sentences that random controls reach too seldom. S1 leads three servers when each begins,
/// unless it begins with `cluster`.
const RARE_CASES: &[&str] = &[
    "set no-op on;set client-retry 1s;request \"a\";deliver all;crash S1;timeout S2;settle;run 1100ms",
    "break session-dedup;set no-op on;set client-retry 1s;request \"a\";deliver all;crash S1;timeout S2;settle;run 1100ms",
    "set client-retry 50ms;timeout S2;settle;crash S1;request S1 \"a\";transfer S2 S1;run 60ms",
    "cluster 3;set no-op on;hold;break up-to-date-check;crash S3;timeout S1;settle;request \"a\";settle;crash S1;restart S3;timeout S3;drop all;timeout S3;deliver all;deliver all",
    "request \"a\";drop all;forge S2->S1 AppendEntriesReply term 1 accepted match 1;deliver all",
    "set disk lies S2;set disk honest S2",
    "remove S3;settle;wipe S3;crash S3;wipe S3",
    "request \"a\";drop all;timeout S2;deliver S2->*;deliver S3->S2;deliver S2->S1",
    "request \"a\";settle;read S3 follower;settle",
    "break persist-vote;set disk 5ms;timeout S2;run 20ms",
    "crash S1;request S2 \"a\"",
    "break joint-consensus;members S1;drop all;partition S1 | S2 S3",
    "remove S1;settle;set leader-stickiness off;timeout S1;deliver all;deliver all",
    "remove S1;settle;set leader-stickiness off;break majority;timeout S1;deliver all;deliver all",
    "break truncate-only-on-conflict;request \"a\";duplicate S1->S2;duplicate S1->S2;deliver S1->S2;deliver S1->S2;request \"b\";deliver newest S1->S2;deliver S1->S2",
    "cluster 3;boot! S1 term 2 log a@2;boot! S2 term 2 log b@1;hold;timeout S1;deliver S1->S2",
    "request \"a\";settle;add S4;crash S4;run 5s",
    "crash S3;remove S3;run 1s;restart S3;run 1s;add S3;run 1s",
    "forge S1->S2 InstallSnapshot term 1 last 4@1 members S1,S2,S3 offset 2 values \"a\";deliver all",
    "demote S3;settle;heartbeat S1;settle;forge S1->S3 TimeoutNow term 1;deliver all",
    "request \"a\";pause S1;run 2s",
    "cut S2->S1;cut S3->S1;run 100ms",
    "cluster 3;set check-quorum on;hold;timeout S1;settle;break majority;crash S2;crash S3;run 1s",
    "request \"a\";drop all;forge S1->S2 AppendEntries term 1 entries b@1;deliver all",
    "timeout S2;settle;request \"a\";drop all;crash S2;restart S2;forge S1->S2 AppendEntries term 2 entries b@1;deliver all",
    "cluster 3;boot! S1 term 5 log a@1 x@5;boot! S2 term 5 log a@1 y@4;boot! S3 term 5 log z@3",
    "cluster 3;cut S1->S2;cut S2->S3;cut S3->S1",
    "cluster 3;set pre-vote on;boot S2 term 1 log a@1;boot S1 term 1;boot S3 term 1;hold;break up-to-date-check;timeout S1;deliver all",
    "cluster 3;boot! S1 term 1;boot! S3 term 2 voted S2 log a@1;hold;break vote-once;break up-to-date-check;timeout S1;deliver all",
    "cluster 3;set membership single;hold;break commit-before-change;timeout S1;deliver all;deliver all;remove S3",
    "cluster 3;set membership single;hold;break commit-before-change;timeout S1;deliver all;deliver all;add S4",
    "request \"a\";settle;crash S2;restart S2;heartbeat S1;deliver all",
    "forge S1->S2 AppendEntries term 1 entries b@1 commit 1;deliver all",
    "cluster 3;boot S1 term 2 log a@2;boot S2 term 2 log a@2;boot S3 term 2 log b@1;hold;break log-matching-check;timeout S1;settle;request \"c\";settle;heartbeat S1;deliver all",
];

/// Returns the English texts with `⟦name⟧` in front of each sentence and of each of its variants, and
/// the names of the sentences.
fn marked_texts() -> (Texts, BTreeSet<String>) {
    let (mut catalog, mut names, mut current) = (String::new(), BTreeSet::new(), None);
    let source = text::Locale::English.catalog().replace(" =\n    ", " = ");
    for line in source.lines() {
        let mut line = line.to_owned();
        if !line.starts_with(' ') {
            let name = line.split_once(" = ").map(|(name, _)| name.to_owned());
            current = name.filter(|name| PREFIXES.iter().any(|prefix| name.starts_with(prefix)));
            if let Some(name) = &current {
                line = line.replacen(" = ", &format!(" = ⟦{name}⟧"), 1);
                names.insert(name.clone());
            }
        } else if let Some((name, (head, _))) = current.as_ref().zip(line.split_once("] ")) {
            let variant = head.trim_start_matches([' ', '*', '[']);
            line = line.replacen("] ", &format!("] ⟦{name}/{variant}⟧"), 1);
        }
        catalog += &(line + "\n");
    }
    (Texts::from_ftl("en", &catalog).expect("the catalog is valid"), names)
}

/// Separates a marked text into its marks and its words.
fn unmark(text: &str) -> (Vec<&str>, String) {
    let mut parts = text.split('⟦');
    let mut words = parts.next().unwrap_or_default().to_owned();
    let marked = parts.filter_map(|part| part.split_once('⟧'));
    let marks = marked.inspect(|(_, rest)| words += rest).map(|(mark, _)| mark).collect();
    (marks, words)
}

pub fn describe(cluster: &Cluster) -> String {
    let mut text = String::new();
    for node in cluster.nodes() {
        let view = layout::ServerView::new(cluster, node);
        let vote = view.voted_for.map_or("-".to_owned(), |id| id.to_string());
        let commit = view.commit.map_or("-".to_owned(), |index| index.to_string());
        let (id, role, state) = (view.id, view.role.name(), view.state.name());
        let _ = write!(
            text,
            "{id} {state} {role} t{} v{vote} c{commit} [{}]; ",
            view.term,
            view.log_text()
        );
    }
    let disabled: Vec<&str> =
        cluster.settings().raft.broken.iter().map(|rule| rule.name()).collect();
    let sides: Vec<String> = cluster.network().sides().iter().map(ToString::to_string).collect();
    format!("{text}members {}; sides {sides:?}; disabled {disabled:?}", cluster.configuration())
}

/// The first occurrence of each sentence, in the narration line and in the history.
struct Occurrences {
    texts: Texts,
    languages: Vec<Language>,
    found: BTreeMap<(String, &'static str), String>,
}

impl Occurrences {
    fn add(&mut self, position: &'static str, text: &str, context: impl Fn() -> String) {
        let (marks, words) = unmark(text);
        assert!(!words.contains(['{', '}']), "{words}");
        let is_shown = |mark: &str| self.found.contains_key(&(mark.to_owned(), "narration"));
        let new: Vec<&str> = marks.into_iter().filter(|mark| !is_shown(mark)).collect();
        let mut listing = None;
        for mark in new {
            let listing = || {
                listing.get_or_insert_with(|| format!("{position}: {words}\n{}", context())).clone()
            };
            self.found.entry((mark.to_owned(), position)).or_insert_with(listing);
        }
    }

    /// Presses a control, and records what the page says about it.
    fn press(&mut self, state: AppState, action: Action) -> AppState {
        let (start, before) = (state.position(), state.cluster().clone());
        let state = state.after(action.clone());
        let (report, entry) = (state.report(), state.durability());
        let Narration { headline, reason, .. } = match (&entry, &report) {
            (Some(entry), _) => explain::narrate_entry(&self.texts, entry),
            (None, Some(report)) => explain::narrate_step(&self.texts, report),
            (None, None) => explain::narrate_state(&self.texts, state.cluster()),
        };
        let context = || {
            let english = Texts::english();
            let step = report.as_ref().filter(|_| entry.is_none());
            let inspection = step.map(|report| explain::inspect_report(&english, report));
            let checks = inspection.iter().flat_map(|inspection| &inspection.checks);
            let deciding = checks.filter(|check| check.is_deciding);
            let deciding: String =
                deciding.map(|check| format!("{} ({})", check.finding, check.values)).collect();
            let title = inspection.as_ref().map_or("", |inspection| &inspection.title);
            let before = step.map_or(&before, |report| &report.steps[0].before);
            let action = format!("{action:?}").chars().take(90).collect::<String>();
            let (before, after) = (describe(before), describe(state.cluster()));
            format!(
                "  action: {action}\n  inspector: {title} | {deciding}\n  before: {before}\n  after: {after}"
            )
        };
        self.add("narration", &format!("{headline} {reason}"), context);
        // An event that Raft forbids is always the headline.
        let is_forbidden = |text: &str| text.contains("⟦event-though⟧");
        assert!(is_forbidden(&headline) || !is_forbidden(&reason), "{headline} {reason}");
        if let Some(entry) = &entry {
            let inspection = explain::inspect_entry(&self.texts, entry);
            let findings = inspection.checks.into_iter().map(|check| check.finding);
            let lines: Vec<String> =
                findings.chain([inspection.title, inspection.result]).collect();
            self.add("inspector", &lines.join(" | "), context);
        }
        let is_recent = state.past().front().is_none_or(|oldest| oldest.position <= start);
        let steps = match is_recent {
            true => state.past().iter().filter(|step| step.position >= start).cloned().collect(),
            false => state.history().branch().steps(start..state.position()),
        };
        // Only a leader commits. A follower learns of the commit, and applies the entry.
        for language in &self.languages {
            report.iter().for_each(|report| language.check_narration(report));
            steps.iter().for_each(|step| language.check_history(step));
        }
        for step in steps {
            let lines = explain::explain_step_with_state(&self.texts, &step.before, &step.events);
            let lines: Vec<String> = lines.into_iter().map(|line| line.text).collect();
            self.add("history", &lines.join(" "), || {
                format!("  before: {}", describe(&step.before))
            });
        }
        state
    }

    /// Steps through a script, and then records the summary and the answer for the first entry.
    fn play(&mut self, case: &str) {
        let opening =
            if case.starts_with("cluster") { "" } else { "cluster 3;hold;timeout S1;settle;" };
        let script = format!("{opening}{case}").replace(';', "\n");
        let state = AppState::new(Settings::default()).expect("the settings are valid");
        let mut state =
            state.after(ClockAction::Animate(false)).after(Action::play_script(&script));
        for _ in script.lines() {
            if state.timeline().program().is_some_and(|program| program.next_line().is_some()) {
                state = self.press(state, ClockAction::Step.into());
            }
        }
        let Narration { headline, reason, .. } =
            explain::narrate_state(&self.texts, state.cluster());
        self.add("narration", &format!("{headline} {reason}"), || format!("  script: {case}"));
        self.press(state, UiAction::SelectEntry(Some(EntryId { index: 1, term: 1 })).into());
    }

    /// Lets all servers start a pre-vote at the same instant, while the clock runs.
    fn time_out_together(&mut self) {
        let mut settings = Settings::default();
        settings.raft.pre_vote = true;
        settings.raft.election_timeout_max_us = settings.raft.election_timeout_min_us;
        let state = AppState::new(settings).expect("the settings are valid");
        self.press(state, ClockAction::Tick(settings.raft.election_timeout_min_us).into());
    }

    fn listing(&self) -> String {
        let unique: BTreeSet<&String> = self.found.values().collect();
        unique.iter().enumerate().map(|(nth, text)| format!("{}. {text}\n\n", nth + 1)).collect()
    }
}

/// Returns the presses that let the consequences of a control unfold.
fn follow_up(presenter: &mut Presenter, state: &AppState, nth: u64) -> Vec<Action> {
    let count = presenter.watches().0;
    let entries =
        state.cluster().nodes().iter().filter_map(|node| node.persistent().log.iter().last());
    let clicks =
        entries.map(|(id, _)| Some(id)).chain([None]).map(|id| UiAction::SelectEntry(id).into());
    let frame = |nth| {
        [
            ClockAction::FinishReading.into(),
            ClockAction::Tick(state.cluster().now() + nth * 25_000).into(),
        ]
    };
    match nth % 4 {
        0 => vec![ClusterAction::DeliverAll.into(); count / 2],
        1 => vec![ClockAction::Step.into(); 2 * count],
        2 => clicks.collect(),
        _ => [ClockAction::SetPlaying(true).into()]
            .into_iter()
            .chain((1..3 * count as u64).flat_map(frame))
            .collect(),
    }
}

#[test]
fn every_sentence_can_be_said() {
    let (texts, names) = marked_texts();
    let languages = Locale::all().map(Language::new).collect();
    let mut occurrences = Occurrences { texts, languages, found: BTreeMap::new() };
    let count = test_support::cases::all_cases(SEQUENCES).cases.into();
    for seed in seeds(0..count) {
        let mut presenter = Presenter::new(seed % FIRST_EXPERT + FIRST_EXPERT);
        let mut state = presenter.open().after(ClockAction::SkipRoutine(seed % 2 == 0));
        state = state.after(ClockAction::Tick(400_000));
        for nth in 0..16 {
            let mut presses = presenter.presses_anything(&state, seed);
            presses.push(TravelAction::Seek(u64::MAX).into());
            state =
                presses.into_iter().fold(state, |state, action| occurrences.press(state, action));
            let presses = follow_up(&mut presenter, &state, seed / 2 + nth);
            state =
                presses.into_iter().fold(state, |state, action| occurrences.press(state, action));
        }
    }
    RARE_CASES.iter().for_each(|case| occurrences.play(case));
    occurrences.time_out_together();
    if let Ok(path) = std::env::var("RAFT_WORKSHOP_SENTENCES") {
        std::fs::write(path, occurrences.listing()).expect("the file is writable");
    }
    let said: BTreeSet<&String> = occurrences.found.keys().map(|(mark, _)| mark).collect();
    let missing: Vec<&String> = names.iter().filter(|name| !said.contains(name)).collect();
    println!("{} sentences, {} with their variants", names.len(), said.len());
    assert!(missing.is_empty() || has_fresh_seeds(), "nothing says {missing:#?}");
}
