//! A run that goes on from a moment of another one takes along what it begins with.

use cluster::history::{BranchId, Run, RunError};
use cluster::{Mode, StartError};
use proptest::prelude::*;
use share::file::{from_json, to_json};
use share::link::{LinkError, from_fragment, to_fragment};
use share::store::{Stored, StoredBranch, StoredSeats};
use share::{Saved, Shown, View, to_script};

use super::cases;
use super::runs::{Recorder, events_of, presented, runs_going_on, shown_at_the_end};

fn saved(run: Run) -> Saved {
    let shown = Shown { place: 0, at: 0, mode: Mode::Flow, view: View::Table };
    Saved { run, shown, bookmarks: Vec::new(), name: None }
}

fn stored(run: Run) -> Stored {
    let Saved { run, shown, bookmarks, name } = saved(run);
    let id = BranchId(1);
    let only = StoredBranch { id, name, fork: None, run, bookmarks };
    let seats = StoredSeats::default();
    Stored { branches: vec![only], here: id, shown, seats, reading: None }
}

/// A presenter's cluster, and a run that has just gone on from it.
fn gone_on() -> Run {
    let run = presented(60, 3);
    let end = run.play(|_, _| {}).expect("a recorded run can be carried out");
    let mut recorder = Recorder::new(run.settings);
    recorder.cluster = end.into();
    assert!(recorder.goes_on(), "nothing has fallen");
    recorder.runs(300_000);
    recorder.run()
}

proptest! {
    #![proptest_config(cases(150))]

    #[test]
    fn what_it_begins_with_comes_back(run in runs_going_on(0..80)) {
        let saved = saved(run);
        let fragment = to_fragment(&saved).expect("a short run has a link");
        prop_assert!(fragment.starts_with("#r2."));
        let linked = from_fragment(&fragment).expect("a link opens");
        prop_assert_eq!(&linked, &saved);
        let file = to_json(&saved).expect("it can be saved");
        prop_assert_eq!(from_json(file.as_bytes()), Ok(saved.clone()));
        let stored = stored(saved.run.clone());
        let kept = stored.to_text().expect("it can be kept").text;
        prop_assert_eq!(Stored::from_text(&kept), Ok(stored));
        prop_assert_eq!(events_of(&linked.run), events_of(&saved.run));
    }
}

#[test]
fn a_lease_goes_over_with_what_is_left_of_it() {
    let mut runner = script::Runner::new();
    let text = "cluster 3\nset lease on\nuntil leader\nrequest \"a\"\nrun 1s\nread\nrun 100ms";
    for line in script::lines(text) {
        runner.run_line(&line.expect("it is a line"), &mut Vec::new()).expect("it runs");
    }
    let (settings, start) = runner.cluster().starting_state().expect("nothing has fallen");
    let run = Run { settings, start: Some(start.into()), acts: Vec::new(), moments: 0 };
    let linked = from_fragment(&to_fragment(&saved(run)).expect("it is short")).expect("it opens");
    let table = linked.run.play(|_, _| {}).expect("it can begin");
    let ends_at = table.leaders().find_map(|leader| leader.lease_ends_at(table.now()));
    assert_eq!(ends_at, Some(table.now() + 50_000));
}

#[test]
fn a_script_has_no_words_for_it() {
    let error = to_script(&gone_on()).expect_err("the language has no words for it");
    assert!(error.to_string().contains("save it as a file"), "{error}");
}

#[test]
fn a_file_says_what_is_wrong_with_the_beginning() {
    let text = to_json(&saved(gone_on())).expect("it can be saved");
    let start = text.lines().find(|line| line.contains("\"start\"")).expect("it has a beginning");
    assert!(text.contains("\"version\": 2"), "{text}");
    let refused = |text: &str| from_json(text.as_bytes()).expect_err("it can't be").to_string();
    let cut = refused(&text.replace(start, &(start[..start.len() / 2].to_string() + "\",")));
    assert!(cut.starts_with("start: this has to be the letters"), "{cut}");
    let number = refused(&text.replace(start, "\"start\": 7,"));
    assert_eq!(number, "start: this has to be a text, in quotes");
    let more = refused(&text.replace("\"servers\": 5", "\"servers\": 4"));
    assert!(more.starts_with("start: "), "{more}");
}

#[test]
fn a_link_says_what_is_wrong_with_the_beginning() {
    let mut run = gone_on();
    let mut start = run.start.as_deref().expect("it has a beginning").clone();
    start.now = 0;
    run.start = Some(start.into());
    let refused = LinkError::Run(RunError::Start(StartError::Time));
    assert_eq!(to_fragment(&saved(run)), Err(refused));
    assert!(refused.to_string().contains("a time is out of range"), "{refused}");
}

/// It stands in a link that a messenger takes.
#[test]
fn a_beginning_is_short() {
    let run = gone_on();
    let saved = Saved { shown: shown_at_the_end(&run), ..saved(run) };
    let link = to_fragment(&saved).expect("a short run has a link");
    assert!(link.len() < 8_000, "{} letters", link.len());
}
