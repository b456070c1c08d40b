//! Untrusted text is displayed literally and never becomes markup.

use app_state::{Action, AppState, ClusterAction, UiAction};
use expect_test::expect;

use super::draw::{Drawn, name, page, plain_text};
use super::states::{apply, with_leader};

/// A valid value that looks like markup. The page itself has no such element.
const VALUE: &str = "<u>&lt;";

fn requested() -> AppState {
    let (state, _) = with_leader(3);
    apply(
        state,
        [
            Action::Ui(UiAction::Type(VALUE.to_owned())),
            Action::Cluster(ClusterAction::Request(None)),
        ],
    )
}

fn entry(drawn: &Drawn) -> Option<&str> {
    drawn.one("[data-role=leader]").attr("data-log")
}

#[test]
fn a_value_is_plain_text_wherever_it_is_shown() {
    let state = requested();
    let drawn = page(&state);
    let whole = format!("{VALUE}@1");
    assert_eq!(entry(&drawn), Some(whole.as_str()));
    let log = name(drawn.one("[data-role=leader] .log-cells"));
    assert_eq!(log, format!("Log: {whole}"));
    let title = drawn.attr(".cell:not(.gap)", "title");
    assert_eq!(title, Some(format!("1: {whole}").as_str()));
    let note = drawn.all("[data-note]")[0];
    assert!(plain_text(note).contains(VALUE) && name(note).contains(VALUE), "{}", note.html());
    assert!(drawn.plain_text(".why").contains(VALUE));
    assert!(!drawn.html().contains(VALUE), "it is nowhere written as it is");
}

#[test]
fn typed_text_stays_in_its_field() {
    let (state, _) = with_leader(3);
    let typed = "\"><script>alert(1)</script>&";
    let drawn = page(&apply(state, [UiAction::Type(typed.to_owned())]));
    assert_eq!(drawn.attr(".request-value", "value"), Some(typed));
    assert!(!drawn.has("script"));
}

#[test]
fn a_notice_quotes_the_invalid_character() {
    let (state, _) = with_leader(3);
    let state =
        apply(state, [UiAction::Type("<\"".to_owned())]).after(ClusterAction::Request(None));
    expect![[
        r#"A value can’t contain “"”: only characters that can be seen, other than ", @ and #."#
    ]]
    .assert_eq(&page(&state).plain_text("[role=status]"));
}
