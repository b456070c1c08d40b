//! Checks that script errors are translated into the page's language, including their nested parts.

use script::{Runner, Sentence, lines};
use text::Texts;

/// Returns the first error from parsing or running a script.
fn first_error(script: &str) -> Sentence {
    let mut runner = Runner::new();
    let mut play = |line| runner.run_line(&line?, &mut Vec::new());
    lines(script).find_map(|line| play(line).err()).expect("the script has an error").message
}

const SCRIPTS: [&str; 6] = [
    "flwo",
    "set",
    "expect agreed",
    "cluster 3\nuntil leader\nexpect S1 log \"x\"",
    "boot S1 term 1 term 1",
    "expect note S1->S2",
];

#[test]
fn the_english_message_matches_display() {
    for script in SCRIPTS {
        let error = first_error(script);
        assert_eq!(explain::sentence(&Texts::english(), &error), error.to_string());
    }
}

#[test]
fn every_part_is_translated() {
    let source = "\
error-unknown = { $word } — не { $what }; { $guess }
error-what-command = команда
error-did-you-mean = может быть, `{ $near }`?
rejection-no-such-server = Узла { $server } нет.
rejection-is-crashed = { $server } упал.
";
    let texts = Texts::from_ftl("ru", source).expect("valid Fluent");
    let message_of = |script: &str| explain::sentence(&texts, &first_error(script));
    assert_eq!(message_of("flwo"), "`flwo` — не команда; может быть, `flow`?");
    // The message follows a colon, so it starts in lowercase unless it starts with a name.
    assert_eq!(message_of("crash S9"), "узла S9 нет");
    assert_eq!(message_of("crash S1\ncrash S1"), "S1 упал");
    // An untranslated message falls back to English.
    assert_eq!(message_of("expect leader"), first_error("expect leader").to_string());
}
