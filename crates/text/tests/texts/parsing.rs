//! Parsing valid and invalid catalogs.

use text::{Arg, Key, TextError, Texts, key};

#[test]
fn missing_texts_fall_back_to_english() {
    let texts = Texts::from_ftl("ru", "button-play = Пуск\n").expect("valid Fluent");
    assert_eq!(texts.lang(), "ru");
    assert_eq!(texts.get(key!("button-play")), "Пуск");
    assert_eq!(texts.get(key!("button-pause")), Texts::english().get(key!("button-pause")));
    let args = [("most", Arg::from(1_u64))];
    let key = key!("rejection-too-many-messages");
    assert_eq!(texts.with(key, &args), Texts::english().with(key, &args));
}

#[test]
fn a_text_can_contain_references_and_literals() {
    let source = "\
button-play = { \"\\u0041\" }{ \"{\" } { 7 }
rejection-is-crashed = { button-play }: { button-play }, { $server }
";
    let texts = Texts::from_ftl("en", source).expect("valid Fluent");
    let sentence = texts.with(key!("rejection-is-crashed"), &[("server", "S1".into())]);
    assert_eq!(sentence, "A{ 7: A{ 7, S1");
}

#[test]
fn catalog_errors_name_the_key_or_line() {
    let error = |lang, source| Texts::from_ftl(lang, source).expect_err("the catalog is invalid");
    let play = || "button-play".to_owned();
    assert_eq!(error("xx", "button-play = b"), TextError::UnknownLanguage("xx".into()));
    assert_eq!(error("", "button-play = b"), TextError::UnknownLanguage(String::new()));
    assert_eq!(error("ru", "button-play = a\nbutton-play = b\n"), TextError::Duplicate(play()));
    assert_eq!(error("ru", "button-plya = b\n"), TextError::Unused("button-plya".into()));
    let named = "no-such-text".to_owned();
    let expected = TextError::NoSuchText { key: play(), named };
    assert_eq!(error("ru", "button-play = { no-such-text }"), expected);
    match error("ru", "button-play = b\nbutton-pause = d\ne g h\n") {
        TextError::Syntax { line, message } => {
            assert_eq!((line, message.is_empty()), (3, false))
        }
        other => panic!("{other}"),
    }
    let unsupported = [
        "button-play = { NUMBER($n) }",
        "button-play = b\n    .title = c",
        "button-play = { button-pause.title }",
        "button-play = { -b }",
        "-button-play = b",
        "button-play =\n    { NUMBER($n) ->\n       *[other] b\n    }",
        "button-play =\n    { $n ->\n        [1.5] c\n       *[other] b\n    }",
    ];
    for source in unsupported {
        match error("ru", source) {
            TextError::Unsupported { key, .. } => assert_eq!(key.trim_start_matches('-'), play()),
            other => panic!("{source}: {other}"),
        }
    }
}

#[test]
fn a_translation_cannot_use_variables_that_english_lacks() {
    let sources = [
        "rejection-is-crashed = { $servant } упал.",
        "rejection-is-crashed =\n    { $servant ->\n       *[other] { $server }\n    }",
        "rejection-is-crashed =\n    { $server ->\n       *[other] { $servant }\n    }",
        // Through a reference to another text.
        "rejection-is-crashed = { rejection-no-such-message }",
    ];
    for source in sources {
        match Texts::from_ftl("ru", source).err() {
            Some(TextError::NoSuchArg { key, named }) => {
                assert_eq!(key, "rejection-is-crashed");
                assert!(["servant", "message"].contains(&&*named), "{named}");
            }
            other => panic!("{source}: {other:?}"),
        }
    }
}

#[test]
fn reference_cycles_are_rejected() {
    let sources = [
        "button-play = { button-play }\n",
        "button-play = x { button-pause }\nbutton-pause = { button-play }\n",
    ];
    for source in sources {
        match Texts::from_ftl("zh", source).err() {
            Some(TextError::Cycle(key)) => assert!(key.starts_with("button-"), "{key}"),
            other => panic!("{source}: {other:?}"),
        }
    }
}

#[test]
fn texts_are_equal_if_their_languages_are() {
    let chinese = Texts::from_ftl("zh", "").expect("an empty catalog is valid");
    assert_eq!(Texts::english(), Texts::english());
    assert_ne!(Texts::english(), chinese);
    assert_eq!(Key::all().count(), Key::all().filter(|key| !chinese.get(*key).is_empty()).count());
}
