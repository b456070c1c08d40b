//! Tests of saving a run (a recorded simulation) that starts from a state captured in another run,
//! rather than from a fresh cluster.

use cluster::history::{BranchId, Run, RunError};
use cluster::{Mode, StartError};
use proptest::prelude::*;
use script::Sentence;
use share::file::{from_json, to_json};
use share::lines::{read_header, write_header};
use share::link::{LinkError, from_fragment, to_fragment};
use share::store::{Stored, StoredBranch, StoredSeats};
use share::{Saved, Shown, View, to_script};
use text::key;

use super::runs::{Recorder, continued_runs, events_of, presentation_run, shown_at_the_end};
use super::{cases, key_of};

fn saved(run: Run) -> Saved {
    let shown = Shown { position: 0, at: 0, mode: Mode::Flow, view: View::Cluster.into() };
    Saved::new(run, shown)
}

fn stored(run: Run) -> Stored {
    let Saved { run, shown, name, attachments, .. } = saved(run);
    let id = BranchId(1);
    let only = StoredBranch { id, name, fork: None, run };
    let seats = StoredSeats::default();
    Stored {
        branches: vec![only],
        current_branch: id,
        shown,
        seats,
        lesson: None,
        attachments,
        talk: Default::default(),
    }
}

/// Returns a short run that starts from the final state of a presentation.
fn continued() -> Run {
    let run = presentation_run(60, 3);
    let end = run.play(|_, _| {}).expect("a recorded run replays");
    let mut recorder = Recorder::new(run.settings);
    recorder.cluster = end.into();
    assert!(recorder.restart_from_here(), "no property is violated");
    recorder.run_for(300_000);
    recorder.run()
}

proptest! {
    #![proptest_config(cases(150))]

    #[test]
    fn starting_states_round_trip(run in continued_runs(0..80)) {
        let saved = saved(run);
        let fragment = to_fragment(&saved).expect("a short run has a link");
        prop_assert!(fragment.starts_with("#r3."));
        let linked = from_fragment(&fragment).expect("a link opens");
        prop_assert_eq!(&linked, &saved);
        let header = write_header(&saved.run).expect("the header fits in a link");
        prop_assert!(header.starts_with("#r2."), "room protocol 1 requires an r2 header");
        prop_assert_eq!(read_header(&header), Ok(saved.run.emptied()));
        let file = to_json(&saved).expect("the run can be saved");
        prop_assert_eq!(from_json(file.as_bytes()), Ok(saved.clone()));
        let stored = stored(saved.run.clone());
        let encoded = stored.to_text(None).expect("the session can be stored").text;
        prop_assert_eq!(Stored::from_text(&encoded), Ok(stored));
        prop_assert_eq!(events_of(&linked.run), events_of(&saved.run));
    }
}

#[test]
fn a_lease_keeps_its_remaining_time() {
    let mut runner = script::Runner::new();
    let text = "cluster 3\nset lease on\nuntil leader\nrequest \"a\"\nrun 1s\nread\nrun 100ms";
    for line in script::lines(text) {
        runner.run_line(&line.expect("the line parses"), &mut Vec::new()).expect("the line runs");
    }
    let (settings, start) = runner.cluster().starting_state().expect("no property is violated");
    let run = Run { settings, start: Some(start.into()), commands: Vec::new(), steps: 0 };
    let linked = from_fragment(&to_fragment(&saved(run)).expect("a short run has a link"))
        .expect("the link opens");
    let cluster = linked.run.play(|_, _| {}).expect("the starting state is valid");
    let ends_at = cluster.leaders().find_map(|leader| leader.lease_ends_at(cluster.now()));
    assert_eq!(ends_at, Some(cluster.now() + 50_000));
}

#[test]
fn a_starting_state_cannot_be_exported_as_a_script() {
    let error = to_script(&continued()).expect_err("scripts have no starting state");
    assert_eq!(key_of(&error.message), key!("error-goes-on"));
}

#[test]
fn an_invalid_starting_state_in_a_file_is_reported() {
    let text = to_json(&saved(continued())).expect("the run can be saved");
    let start =
        text.lines().find(|line| line.contains("\"start\"")).expect("the run has a starting state");
    assert!(text.contains("\"version\": 2"), "{text}");
    let error_of = |text: &str| from_json(text.as_bytes()).expect_err("the state is invalid");
    let truncated = error_of(&text.replace(start, &(start[..start.len() / 2].to_string() + "\",")));
    assert_eq!((&*truncated.path, key_of(&truncated.message)), ("start", key!("file-start")));
    let number = error_of(&text.replace(start, "\"start\": 7,"));
    assert_eq!((&*number.path, key_of(&number.message)), ("start", key!("file-text")));
    assert_eq!(error_of(&text.replace("\"servers\": 5", "\"servers\": 4")).path, "start");
}

#[test]
fn an_invalid_starting_state_has_no_link() {
    let mut run = continued();
    let mut start = run.start.as_deref().expect("the run has a starting state").clone();
    start.now = 0;
    run.start = Some(start.into());
    let rejected = LinkError::Run(RunError::Start(StartError::Time));
    assert_eq!(to_fragment(&saved(run)), Err(rejected));
    let reason = Sentence::of(key!("start-time")).to_string();
    assert!(rejected.to_string().contains(&reason), "{rejected}");
}

/// The link must be short enough for a chat message.
#[test]
fn a_starting_state_is_compact() {
    let run = continued();
    let saved = Saved { shown: shown_at_the_end(&run), ..saved(run) };
    let link = to_fragment(&saved).expect("a short run has a link");
    assert!(link.len() < 8_000, "{} characters", link.len());
}
