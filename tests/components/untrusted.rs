//! Tests that untrusted text is displayed literally and never becomes markup.

use app_state::{Action, AppState, ClockAction, ClusterAction, UiAction};

use super::render::{Rendered, en, name, page};
use super::states::{apply, settled, with_leader};

/// A valid value that looks like markup. The page never uses `<u>` itself, so any such element must
/// have come from this value.
const VALUE: &str = "<u>&lt;";

fn requested() -> AppState {
    let (state, _) = with_leader(3);
    apply(
        state,
        [
            Action::Ui(UiAction::SetRequestValue(VALUE.to_owned())),
            Action::Cluster(ClusterAction::Request(None)),
        ],
    )
}

fn entry(rendered: &Rendered) -> Option<&str> {
    rendered.one("[data-role=leader]").attr("data-log")
}

#[test]
fn a_value_is_plain_text_wherever_it_is_shown() {
    let state = requested();
    let rendered = page(&state);
    let expected_log = format!("{VALUE}@1");
    assert_eq!(entry(&rendered), Some(expected_log.as_str()));
    let described = en!("logs-entry", value = VALUE, term = 1_u64, known = "uncommitted");
    assert_eq!(rendered.attr("td[title]", "title"), Some(described));
    assert_eq!(rendered.all_texts("[data-note] .entry b"), [VALUE; 2]);
    assert!(name(rendered.all("[data-note]")[0]).contains(VALUE));
    for selector in [".client-pending", ".client-traffic", "[data-narration]", ".why"] {
        assert!(rendered.plain_text(selector).contains(VALUE), "{selector}");
    }
    assert!(!rendered.html().contains(VALUE), "the value is escaped everywhere");
}

#[test]
fn an_applied_value_is_plain_text_in_the_table_and_the_menu() {
    let state = settled(apply(requested(), [ClockAction::ToggleHold]));
    let leader = state.cluster().leader();
    let rendered = page(&apply(state, [UiAction::SelectServer(leader)]));
    for selector in [".server-menu dl", ".log-table", ".client-reply"] {
        assert!(rendered.plain_text(selector).contains(VALUE), "{selector}");
    }
    assert!(!rendered.has("u"));
}

#[test]
fn typed_text_stays_in_its_field() {
    let (state, _) = with_leader(3);
    let typed = "\"><script>alert(1)</script>&";
    let rendered = page(&apply(state, [UiAction::SetRequestValue(typed.to_owned())]));
    assert_eq!(rendered.attr(".request-value", "value"), Some(typed));
    assert!(!rendered.has("script"));
}

#[test]
fn a_notice_quotes_the_invalid_character() {
    let (state, _) = with_leader(3);
    let state = apply(state, [UiAction::SetRequestValue("<\"".to_owned())])
        .after(ClusterAction::Request(None));
    assert_eq!(page(&state).plain_text("#notice"), en!("value-forbidden", character = "\""));
}

#[test]
fn a_notice_ends_with_one_mark() {
    for (script, end) in [("partiton S1", "”?"), ("crash", "line.")] {
        let state = with_leader(3).0.after(Action::play_script(script));
        let notice = page(&state).plain_text("#notice");
        assert!(notice.contains(end) && !notice.contains("?."), "{notice}");
    }
}
