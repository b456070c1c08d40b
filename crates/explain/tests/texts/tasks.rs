//! The tasks that lessons set their reader, in the words of the page.

use std::fs;
use std::path::Path;

use explain::task;
use script::Instruction;
use text::Texts;

/// The sentence of what stands behind `you`.
#[track_caller]
fn asked(act: &str) -> String {
    let script = script::parse(&format!("you {act}")).expect("the reader can do that");
    let Instruction::You(act) = &script.lines[0].command else { panic!("{act}") };
    task::sentence(&Texts::english(), act)
}

#[test]
fn notes_and_switches_are_called_what_the_page_calls_them() {
    for (act, sentence) in [
        ("deliver S1->S3", "Hand over the note S1 → S3."),
        ("deliver newest S1->S3", "Hand over the newest note S1 → S3."),
        ("deliver S1->S3 AppendEntries", "Hand over the note S1 → S3 (AppendEntries)."),
        ("drop S1->*", "Drop all notes from S1."),
        ("duplicate *->S2", "Duplicate all notes to S2."),
        ("drop all", "Drop all notes."),
        ("set pre-vote on", "In the settings, switch on “Ask before standing (pre-vote)”."),
        ("set snapshot-at 8", "In the settings, set “Automatic snapshots” to 8."),
    ] {
        assert_eq!(asked(act), sentence, "{act}");
    }
}

#[test]
fn no_lesson_asks_in_the_words_of_a_script() {
    let texts = Texts::english();
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../static/lessons/en");
    for file in fs::read_dir(folder).expect("the lessons can be listed") {
        let path = file.expect("the folder can be read").path();
        let text = fs::read_to_string(&path).expect("a lesson is text");
        let lesson = lesson::read("lesson", &text).expect("it can be read");
        for line in lesson.pages.iter().flat_map(|page| page.lines.iter()) {
            if let Instruction::You(act) = &line.command {
                let (sentence, script) = (task::sentence(&texts, act), act.to_string());
                // A single word, like `read`, is one of the language as well.
                let is_script = script.contains(' ') && sentence.contains(&script);
                assert!(!is_script, "{}: {sentence}", path.display());
            }
        }
    }
}

#[test]
fn a_task_names_the_servers_that_it_is_about() {
    for (act, sentence) in [
        ("deviate S3 granted", "Let S3 answer against the rules."),
        ("crash S1 S3", "Crash S1, S3."),
        ("members S1 S2", "Change the members to S1, S2."),
        ("promote S4", "Promote S4."),
        ("add learner S6", "Add S6 as a learner."),
    ] {
        assert_eq!(asked(act), sentence, "{act}");
    }
}
