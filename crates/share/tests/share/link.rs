//! Tests of share links, which encode a recorded simulation (a *run*) in a URL fragment.

use cluster::history::{Run, RunError, TimedCommand};
use cluster::{ClockDrifts, Command, EnvelopeId, Mode, Rejection, Settings};
use expect_test::expect;
use proptest::prelude::*;
use proptest::sample::Index;
use raft::{BreakableRule, BrokenRules, Config, Micros, Persistent, Snapshot, StateMachine};
use script::Sentence;
use share::lines::write_header;
use share::link::{LinkError, MAX_LINK_CHARS, MAX_LINK_STEPS, from_fragment, open, to_fragment};
use share::{Opened, Saved, SavedBookmark, SceneView, Shown, View};
use test_support::{at, granted, persistent_state, s, servers, value};
use text::key;

use super::runs::{Recorder, events_of, presentation_run, saved, shown_at_the_end};
use super::{cases, key_of};

const DIAGRAM: SceneView = SceneView { main: View::Diagram, shows_roles: false, is_wide: false };

/// Wraps a run with no name, no bookmarks and the default display state.
fn bare(run: Run) -> Saved {
    let shown = Shown { position: 0, at: 0, mode: Mode::Flow, view: View::Cluster.into() };
    Saved::new(run, shown)
}

fn one_action(command: Command) -> Saved {
    let actions = vec![TimedCommand { after: 0, at: 0, command }];
    bare(Run { settings: Settings::default(), start: None, commands: actions, steps: 1 })
}

proptest! {
    #![proptest_config(cases(150))]

    #[test]
    fn links_round_trip(saved in saved(0..80)) {
        let fragment = to_fragment(&saved);
        let fragment = fragment.expect("a short run has a link");
        let is_plain = saved.bookmarks.is_empty() && saved.shown.view == saved.shown.view.main.into();
        let version = if is_plain { "#r3." } else { "#r6." };
        prop_assert!(fragment.starts_with(version));
        let safe = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
        prop_assert!(fragment[1..].chars().all(safe), "{}", fragment);
        let Opened { saved: opened, warning } = open(&fragment).expect("a link opens");
        prop_assert_eq!(warning, None);
        prop_assert_eq!(&opened, &saved);
        prop_assert_eq!(events_of(&opened.run), events_of(&saved.run));
    }

    #[test]
    fn a_truncated_link_is_reported(saved in saved(0..20), at in any::<Index>()) {
        let fragment = to_fragment(&saved).expect("a short run has a link");
        let prefix_len = "#r3.".len();
        let truncated = &fragment[..prefix_len + at.index(fragment.len() - prefix_len)];
        prop_assert_eq!(from_fragment(truncated), Err(LinkError::Truncated), "{}", truncated);
    }

    #[test]
    fn a_damaged_link_never_opens_as_another_run(
        saved in saved(0..20),
        position in any::<Index>(),
        letter in proptest::char::range('!', 'z'),
    ) {
        let mut fragment = to_fragment(&saved).expect("a short run has a link").into_bytes();
        let position = position.index(fragment.len());
        fragment[position] = letter as u8;
        let fragment = String::from_utf8(fragment).expect("the fragment is ASCII");
        if let Ok(opened) = from_fragment(&fragment) {
            prop_assert_eq!(opened, saved);
        }
    }
}

/// A link, and a function that builds the value that it should decode to.
type Link = (&'static str, fn() -> Saved);

/// Links written in version 1. They must always open, so never change them.
const VERSION_1_LINKS: [Link; 3] = [
    ("#r1.CwUBAAAAAAAAAAAAL-lP6Q", || {
        bare(Run { settings: Settings::default(), start: None, commands: Vec::new(), steps: 0 })
    }),
    (
        "#r1.owID0qfNCQsAoI0GwZoMAcC4AgKowAIDiCfwLgUBBgMHAQkBCgHIAQsCDAGAtRgCGRwAACdib290IFMxIHRlcm0gMiB2b3RlZCBTMyBsb2cgMS4xQDEgMi4yQDIBAeoBAwHhCgMB6goDAQkDBwAKAAwAAwESAQG_AwFKBWVhcmx5AwEvgI7OHAMBJAMBUQIDAVEEAwE2AwE_A3g9MQMBtAMBYwIDAVoDAwEbAQEALGZvcmdlIFMyLT5TMyBSZXF1ZXN0Vm90ZVJlcGx5IHRlcm0gOSBncmFudGVkAwHGDwMBgQMBigMBbQMBdgMBkAIJAgMBnAEDAaIDAdgCGWQCAgICBm1lbmRlZAkJDTxiPnN0YW5kczwvYj4LbGVkIGJ5IGhhbmTNaa2H",
        every_command,
    ),
    ("#r1.IgH___________8BAAAEBAAkAwFIAsOpAwHPAwG9AwMFAAC8t1np", || {
        let settings = Settings { servers: 1, seed: u64::MAX, ..Settings::default() };
        let actions = [
            Command::Timeout(s(1)),
            Command::Request(Some(s(1)), value("é")),
            Command::TakeSnapshot(s(1)),
            Command::Read(Some(s(1))),
        ];
        let run = in_sequence(settings, &actions);
        let shown = Shown { position: 3, at: 3, mode: Mode::Hold, view: View::Logs.into() };
        Saved { shown, ..bare(run) }
    }),
];

/// Returns a run that issues the commands one microsecond apart.
fn in_sequence(settings: Settings, commands: &[Command]) -> Run {
    let mut steps = 0;
    let action = |(at, command): (Micros, &Command)| {
        let action = TimedCommand { after: steps, at, command: command.clone() };
        steps += u64::from(action.is_step());
        action
    };
    let actions = (0..).zip(commands).map(action).collect();
    Run { settings, start: None, commands: actions, steps }
}

/// Returns a run with every setting of version 1 and nearly every kind of command.
fn every_command() -> Saved {
    let raft = Config {
        election_timeout_min_us: 100_000,
        election_timeout_max_us: 200_001,
        heartbeat_us: 40_000,
        retry_us: 41_000,
        max_entries: 3,
        back_up_by_terms: false,
        pipeline: 1,
        no_op: true,
        pre_vote: false,
        leader_stickiness: true,
        check_quorum: true,
        lease: false,
        snapshot_at: Some(200),
        snapshot_chunk: 2,
        single_server_changes: false,
        broken: BrokenRules::default().with(BreakableRule::VoteOnce),
    };
    let settings = Settings {
        servers: 3,
        seed: 20_141_010,
        raft,
        latency_min_us: 5_000,
        latency_max_us: 6_000,
        duplication_percent: 1,
        client_retry_us: Some(400_000),
        ..Settings::default()
    };
    let restored = Config { broken: BrokenRules::default(), ..raft };
    let changed = Config { no_op: false, snapshot_at: None, ..restored };
    let actions = [
        Command::Boot(s(1), persistent_state(2, Some(3), &[1, 2])),
        Command::Restore(BreakableRule::VoteOnce),
        Command::Break(BreakableRule::SessionDedup),
        Command::Restore(BreakableRule::SessionDedup),
        Command::set(Settings { raft: changed, client_retry_us: None, ..settings }),
        Command::Hold,
        Command::Read(Some(s(3))),
        Command::Request(Some(s(3)), value("early")),
        Command::SetTimer(s(3), 60_000_000),
        Command::Timeout(s(1)),
        Command::Deliver(EnvelopeId(1)),
        Command::Deliver(EnvelopeId(3)),
        Command::Heartbeat(s(1)),
        Command::Request(None, value("x=1")),
        Command::Read(None),
        Command::Duplicate(EnvelopeId(4)),
        Command::Drop(EnvelopeId(2)),
        Command::Flow,
        Command::Forge(s(2), s(3), granted(9)),
        Command::ChangeMembers(servers(&[1, 2, 3, 4])),
        Command::Pause(s(4)),
        Command::Resume(s(4)),
        Command::Crash(s(2)),
        Command::Restart(s(2)),
        Command::Split(vec![servers(&[1, 4]), servers(&[2])]),
        Command::Cut(s(4), s(1)),
        Command::Heal,
        Command::Transfer(s(1), s(2)),
    ];
    let run = in_sequence(settings, &actions);
    let shown = Shown { position: run.steps, at: 100, mode: Mode::Flow, view: DIAGRAM };
    let bookmark = |position, name: &str| SavedBookmark {
        position,
        at: position,
        name: name.into(),
        ..SavedBookmark::default()
    };
    let bookmarks = vec![bookmark(2, "mended"), bookmark(9, "<b>stands</b>")];
    Saved { bookmarks, name: Some("led by hand".into()), ..Saved::new(run, shown) }
}

#[test]
fn version_1_links_still_open() {
    for (link, saved) in VERSION_1_LINKS {
        assert_eq!(from_fragment(link), Ok(saved()));
        assert_eq!(to_fragment(&saved()).and_then(|link| from_fragment(&link)), Ok(saved()));
    }
    let (empty, saved) = VERSION_1_LINKS[0];
    assert_eq!(write_header(&saved().run).as_deref(), Ok(empty), "rooms still write version 1");
}

#[test]
fn a_version_3_link_with_bookmarks_still_opens() {
    let link = "#r3.qwID0qfNCQsAoI0GwZoMAcC4AgKowAIDiCfwLgUBBgMHAQkBCgHIAQsCDAGAtRgCABkcAAAnYm9vdCBTMSB0ZXJtIDIgdm90ZWQgUzMgbG9nIDEuMUAxIDIuMkAyAQHqAQMB4QoDAeoKAwEJAwcACgAMAAMBEgEBvwMBSgVlYXJseQMBL4COzhwDASQDAVECAwFRBAMBNgMBPwN4PTEDAbQDAWMCAwFaAwMBGwEBACxmb3JnZSBTMi0-UzMgUmVxdWVzdFZvdGVSZXBseSB0ZXJtIDkgZ3JhbnRlZAMBxg8DAYEDAYoDAW0DAXYDAZACCQIDAZwBAwGiAwHYAhlkAgICAgZtZW5kZWQJCQ08Yj5zdGFuZHM8L2I-C2xlZCBieSBoYW5kBwHc85vHCDJleB4";
    assert_eq!(from_fragment(link), Ok(VERSION_1_LINKS[1].1()));
}

#[test]
fn a_version_5_link_still_opens() {
    let link = "#r5.vgID0qfNCQsAoI0GwZoMAcC4AgKowAIDiCfwLgUBBgMHAQkBCgHIAQsCDAGAtRgCABkcAAAnYm9vdCBTMSB0ZXJtIDIgdm90ZWQgUzMgbG9nIDEuMUAxIDIuMkAyAQHqAQMB4QoDAeoKAwEJAwcACgAMAAMBEgEBvwMBSgVlYXJseQMBL4COzhwDASQDAVECAwFRBAMBNgMBPwN4PTEDAbQDAWMCAwFaAwMBGwEBACxmb3JnZSBTMi0-UzMgUmVxdWVzdFZvdGVSZXBseSB0ZXJtIDkgZ3JhbnRlZAMBxg8DAYEDAYoDAW0DAXYDAZACCQIDAZwBAwGiAwHYAhlkAgICAgZtZW5kZWQAAAAAAAkJDTxiPnN0YW5kczwvYj4AAAAAAAtsZWQgYnkgaGFuZAcB3PObxwgEY2AAAANjAADX_F3m";
    assert_eq!(from_fragment(link), Ok(VERSION_1_LINKS[1].1()));
}

/// The encoding is frozen. If you add a format version, add a new test for it: these links must
/// keep opening.
#[test]
fn links_are_encoded_as_specified() {
    let links = VERSION_1_LINKS.map(|(_, saved)| to_fragment(&saved()).expect("the run is short"));
    expect![[r#"
        #r3.EwUBAAAAAAAAAAAAAAcBgN6c3g38o163
        #r6.xAID0qfNCQsAoI0GwZoMAcC4AgKowAIDiCfwLgUBBgMHAQkBCgHIAQsCDAGAtRgCABkcAAAnYm9vdCBTMSB0ZXJtIDIgdm90ZWQgUzMgbG9nIDEuMUAxIDIuMkAyAQHqAQMB4QoDAeoKAwEJAwcACgAMAAMBEgEBvwMBSgVlYXJseQMBL4COzhwDASQDAVECAwFRBAMBNgMBPwN4PTEDAbQDAWMCAwFaAwMBGwEBACxmb3JnZSBTMi0-UzMgUmVxdWVzdFZvdGVSZXBseSB0ZXJtIDkgZ3JhbnRlZAMBxg8DAYEDAYoDAW0DAXYDAZACCQIDAZwBAwGiAwHYAhlkAgICAgZtZW5kZWQAAAAAAAAAAAkJDTxiPnN0YW5kczwvYj4AAAAAAAAAAAtsZWQgYnkgaGFuZAcB3PObxwgEY2AAAANjAABoqyQF
        #r3.KgH___________8BAAAABAQAJAMBSALDqQMBzwMBvQMDBQAABwHjjcLKCrrwoWM"#]].assert_eq(&links.join("\n"));
}

#[test]
fn leases_and_clock_drift_round_trip() {
    let raft = Config { lease: true, ..Config::default() };
    let clocks = ClockDrifts::default().with(s(2), 10).with(s(3), -20);
    let settings = Settings { raft, clocks, ..Settings::default() };
    let changed = Settings { clocks: ClockDrifts::default().with(s(3), 5), ..settings };
    let saved = bare(in_sequence(settings, &[Command::set(changed)]));
    let link = to_fragment(&saved).expect("a short run has a link");
    assert_eq!(from_fragment(&link), Ok(saved));
}

#[test]
fn single_server_membership_changes_round_trip() {
    let broken = BrokenRules::default().with(BreakableRule::CommitBeforeChange);
    let raft = Config { single_server_changes: true, broken, ..Config::default() };
    let settings = Settings { raft, ..Settings::default() };
    let actions = [Command::Restore(BreakableRule::CommitBeforeChange)];
    let saved = bare(in_sequence(settings, &actions));
    let link = to_fragment(&saved).expect("a short run has a link");
    assert_eq!(from_fragment(&link), Ok(saved));
}

/// Commands that have no byte code are encoded as script lines.
#[test]
fn a_command_without_a_byte_code_round_trips() {
    let actions = [Command::Cut(s(4), s(1)), Command::HealLink(s(4), s(1))];
    let saved = bare(in_sequence(Settings::default(), &actions));
    let link = to_fragment(&saved).expect("a short run has a link");
    assert_eq!(from_fragment(&link), Ok(saved));
}

#[test]
fn links_to_a_typical_presentation_are_short() {
    let mut lengths: Vec<usize> = (1..=20)
        .map(|seed| {
            let run = presentation_run(200, seed);
            let shown = shown_at_the_end(&run);
            let saved = Saved { shown, ..bare(run) };
            to_fragment(&saved).expect("the run fits in a link").len()
        })
        .collect();
    lengths.sort_unstable();
    let (shortest, longest) = (lengths[0], lengths[lengths.len() - 1]);
    println!(
        "200 actions: {shortest} to {longest} characters, median {}",
        lengths[lengths.len() / 2]
    );
    assert!(longest < 2_000, "{longest} characters");
}

#[test]
fn other_fragments_are_not_links() {
    for fragment in ["", "#", "#about", "r1", "r.", "r01.", "x1.AAAA", "é.", "#r-1.AAAA"] {
        assert_eq!(from_fragment(fragment), Err(LinkError::NotALink), "{fragment}");
    }
}

#[test]
fn a_newer_link_version_is_reported() {
    assert_eq!(from_fragment("#r7.anything"), Err(LinkError::UnsupportedVersion(7)));
    assert_eq!(key_of(&LinkError::UnsupportedVersion(4).sentence()), key!("link-newer-version"));
}

#[test]
fn each_kind_of_damage_has_its_own_message() {
    assert_eq!(key_of(&LinkError::Truncated.sentence()), key!("link-cut"));
    assert_eq!(key_of(&LinkError::Altered.sentence()), key!("link-altered"));
    assert_eq!(key_of(&LinkError::TooLong.sentence()), key!("link-too-long"));
}

#[test]
fn an_oversized_link_is_rejected_before_decoding() {
    let fragment = format!("#r1.{}", "A".repeat(MAX_LINK_CHARS));
    assert_eq!(from_fragment(&fragment), Err(LinkError::TooLong));
}

#[test]
fn a_run_that_is_too_long_has_no_link() {
    let mut recorder = Recorder::new(Settings { servers: 1, ..Settings::default() });
    let actions = (0..9_999).map(|nth| {
        let text = format!("{nth:0>16}");
        recorder.apply(&Command::Request(Some(s(1)), value(&text)));
    });
    actions.for_each(drop);
    assert_eq!(to_fragment(&bare(recorder.run())), Err(LinkError::TooLong));

    let run = Run {
        settings: Settings::default(),
        start: None,
        commands: Vec::new(),
        steps: MAX_LINK_STEPS + 1,
    };
    assert_eq!(to_fragment(&bare(run)), Err(LinkError::TooManySteps));
}

#[test]
fn a_run_that_is_too_expensive_has_no_link() {
    // The leader keeps resending its whole log to followers that never reply.
    let raft =
        Config { heartbeat_us: 1_000, retry_us: 1_000, max_entries: 10_000, ..Config::default() };
    let settings = Settings { servers: 3, raft, latency_max_us: 10_000, ..Settings::default() };
    let mut recorder = Recorder::new(settings);
    recorder.apply(&Command::Timeout(s(1)));
    recorder.run_for(40_000);
    recorder.apply(&Command::Crash(s(2)));
    recorder.apply(&Command::Crash(s(3)));
    for _ in 0..2_000 {
        recorder.apply(&Command::Request(Some(s(1)), value("x")));
    }
    let run = recorder.run();
    let run = Run { steps: run.steps + 20_000, ..run };
    assert_eq!(to_fragment(&bare(run)), Err(LinkError::TooMuchWork));
}

#[test]
fn a_rejected_command_is_reported_with_its_number() {
    let rejected = RunError::Command(1, Rejection::IsNotCrashed(s(2)));
    let error = to_fragment(&one_action(Command::Restart(s(2)))).expect_err("S2 is up");
    assert_eq!(error, LinkError::Run(rejected));
    let arguments = [("why", Sentence::from(rejected).into())];
    assert_eq!(error.sentence(), Sentence::with(key!("link-run"), arguments));
}

#[test]
fn an_unencodable_command_is_reported_with_its_number() {
    let snapshot = Snapshot {
        last: at(0, 0),
        configuration: raft::Configuration::simple(servers(&[1])),
        state: StateMachine::default(),
    };
    let persistent =
        Persistent { snapshot: Some(snapshot.into()), ..persistent_state(1, None, &[]) };
    let saved = one_action(Command::Boot(s(1), persistent));
    assert_eq!(to_fragment(&saved), Err(LinkError::Unencodable(1)));
}

#[test]
fn punctuation_after_a_link_is_ignored() {
    let saved = one_action(Command::Crash(s(1)));
    let fragment = to_fragment(&saved).expect("the run fits");
    for end in [".", ")", ").", ",", "?!", "\"", "%22", "%3E.", "。", "%E3%80%82"] {
        assert_eq!(from_fragment(&format!("{fragment}{end}")).as_ref(), Ok(&saved), "{end}");
    }
    for end in [".x", "%41"] {
        assert_eq!(from_fragment(&format!("{fragment}{end}")), Err(LinkError::Altered), "{end}");
    }
}
