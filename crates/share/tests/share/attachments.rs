//! Tests the limits of the scripts and lessons that are attached to a run. `app-state` tests that
//! they open at the right position.

use cluster::history::{BranchId, History, Run};
use cluster::{Mode, Settings};
use lesson::MAX_LESSON_BYTES;
use miniz_oxide::deflate::compress_to_vec;
use proptest::collection::vec;
use proptest::prelude::*;
use script::MAX_SCRIPT_BYTES;
use share::link::LinkError;
use share::store::{StoreText, Stored, StoredBranch, StoredSeats};
use share::{AttachedLesson, AttachedScript, Attachments, Saved, ScriptStep, file, link, store};

use super::cases;
use super::runs::{presentation_run, shown_at_the_end};
use super::untrusted::framed;

fn saved() -> Saved {
    let run = presentation_run(3, 1);
    let shown = shown_at_the_end(&run);
    Saved::new(run, shown)
}

pub fn attached(scripts: &[&str], lesson: Option<&str>) -> Attachments {
    let mut attachments = Attachments::default();
    for source in scripts {
        let mut script = AttachedScript::new((*source).into());
        script.steps.push(ScriptStep::new(Attachments::SAVED_RUN, (1, 2), 1, (5, Mode::Hold)));
        attachments.scripts.push(script);
    }
    attachments.lesson = lesson.map(|source| AttachedLesson::new(source.into()));
    attachments
}

fn saved_with(attachments: Attachments) -> Saved {
    Saved { attachments, ..saved() }
}

fn to_storage(saved: Saved) -> StoreText {
    let (Saved { run, shown, attachments, .. }, id) = (saved, BranchId(1));
    let history = History::from_stored((id, None), &run, None).expect("it replays");
    let branches = vec![StoredBranch { id, name: None, fork: None, run }];
    let seats = StoredSeats::default();
    let stored = Stored {
        branches,
        current_branch: id,
        shown,
        seats,
        lesson: None,
        attachments,
        talk: Default::default(),
    };
    stored.to_text(Some(&history)).expect("it fits")
}

/// Returns a version 4 link whose attachments decompress to `bytes`.
fn link_with(bytes: &[u8]) -> String {
    use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
    let plain = link::to_fragment(&saved()).expect("the run fits");
    let frame = BASE64_URL_SAFE_NO_PAD.decode(&plain["#r3.".len()..]).expect("it is base64");
    let length_bytes = 1 + frame.iter().take_while(|byte| **byte >= 0x80).count();
    let compressed = compress_to_vec(bytes, 1);
    let length = [compressed.len() as u8 | 0x80, (compressed.len() >> 7) as u8];
    assert!(compressed.len() < 1 << 14);
    framed("r4.", &[&frame[length_bytes..frame.len() - 4], &length, &compressed].concat())
}

#[test]
fn a_run_without_attachments_keeps_its_formats() {
    let fragment = link::to_fragment(&saved()).expect("the run fits");
    assert!(fragment.starts_with("#r3."), "{fragment}");
    let json = file::to_json(&saved()).expect("the run fits");
    assert!(!json.contains("attachments"), "{json}");
    assert!(to_storage(saved()).text.starts_with("s5."));
}

#[test]
fn every_format_keeps_the_run_and_its_attachments() {
    let saved = saved_with(attached(&["crash S1"], Some("---")));
    let fragment = link::to_fragment(&saved).expect("it fits");
    assert_eq!(link::from_fragment(&fragment).as_ref(), Ok(&saved));
    let json = file::to_json(&saved).expect("it fits");
    assert_eq!(file::from_json(json.as_bytes()).as_ref(), Ok(&saved));
    let stored = Stored::from_text(&to_storage(saved.clone()).text).expect("the session opens");
    assert_eq!((&stored.branches[0].run, &stored.attachments), (&saved.run, &saved.attachments));
}

#[test]
fn a_lesson_that_does_not_fit_in_a_link_fits_in_a_file() {
    let lesson: String =
        (0..12_000_u64).map(|n| format!("{:x} ", n.wrapping_mul(0x9e37_79b9_7f4a_7c15))).collect();
    let saved = saved_with(attached(&[], Some(&lesson)));
    assert_eq!(link::to_fragment(&saved), Err(LinkError::TooLong));
    let json = file::to_json(&saved).expect("it fits");
    assert_eq!(file::from_json(json.as_bytes()), Ok(saved));
}

#[test]
fn sizes_are_limited_after_decompression() {
    let open = |fragment: &str| link::open(fragment).map(|opened| opened.saved.attachments);
    assert_eq!(open(&link_with(&[0, 0])), Ok(Attachments::default()));
    assert_eq!(open(&link_with(&vec![0; 2 << 20])), Err(LinkError::TooLong));
    for (extra, fits) in [(0, true), (1, false)] {
        let saved = saved_with(attached(&[], Some(&"a".repeat(MAX_LESSON_BYTES + extra))));
        let fragment = link::to_fragment(&saved).expect("it fits");
        assert_eq!(open(&fragment).is_ok(), fits);
        let json = file::to_json(&saved).expect("it fits");
        let error = file::open(json.as_bytes()).err().map(|error| error.path);
        assert_eq!(error.as_deref(), (!fits).then_some("attachments.lesson.source"));
    }
}

#[test]
fn other_runs_end_before_the_first_that_is_too_long() {
    let run =
        |steps| Run { settings: Settings::default(), start: None, commands: Vec::new(), steps };
    let mut attachments = attached(&[], Some("---"));
    attachments
        .lesson
        .iter_mut()
        .for_each(|it| it.other_runs = [10, 2_000_000, 10].map(run).into());
    let fragment = link::to_fragment(&saved_with(attachments)).expect("it fits");
    let opened = link::open(&fragment).expect("the link opens").saved.attachments;
    assert_eq!(opened.lesson.map(|lesson| lesson.other_runs), Some(vec![run(10)]));
}

#[test]
fn storage_reports_the_scripts_that_it_leaves_out() {
    let [first, second] = ["#", " "].map(|text| text.repeat(MAX_SCRIPT_BYTES));
    let encoded = to_storage(saved_with(attached(&[&first, &second], Some("---"))));
    let stored = store::open(&encoded.text).expect("the session opens").stored;
    assert!(encoded.lacks_attachments && stored.attachments == attached(&[&first], Some("---")));
}

#[test]
fn a_file_may_use_the_field_for_something_else() {
    let json = file::to_json(&saved()).expect("the run fits");
    for value in [r#"["slides.pdf"]"#, r#"{"slides": "a.pdf"}"#] {
        let json = json.replacen('{', &format!("{{\"attachments\": {value},"), 1);
        let opened = file::open(json.as_bytes());
        assert_eq!(opened.map(|opened| opened.saved.attachments), Ok(Attachments::default()));
    }
}

proptest! {
    #![proptest_config(cases(200))]

    #[test]
    fn arbitrary_attachments_are_rejected_or_round_trip(bytes in vec(0..4_u8, 0..16)) {
        match link::open(&link_with(&bytes)) {
            Err(error) => prop_assert_eq!(error, LinkError::Altered),
            Ok(opened) => {
                let again = link::to_fragment(&opened.saved)?;
                prop_assert_eq!(link::open(&again)?, opened);
            }
        }
    }
}
