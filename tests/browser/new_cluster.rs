//! Tests the form for a new cluster, including its validation. The form's unit tests cover every field.

use crate::catalog::t;
use crate::page::Page;

fn fill(page: &Page, field: &str, text: &str) {
    let field = page.find("textbox", field);
    field.clear();
    field.type_text(text);
}

#[test]
fn invalid_settings_are_rejected_with_a_message() {
    let page = Page::open("seed=42&speed=1000");
    page.state();
    page.click_in_menu(t!("button-new"));
    let servers = t!("new-error", field = t!("new-servers"), min = 1, max = 9);
    let reversed = t!("rejection-settings-election-timeout-reversed");
    // A field's own error takes precedence, so the first case's values can stay in the form.
    let cases: [(&[(&str, &str)], &str); 2] = [
        (&[(t!("new-timeout-min"), "300"), (t!("new-timeout-max"), "150")], reversed),
        (&[(t!("new-servers"), "abc")], servers),
    ];
    for (fields, error) in cases {
        for (field, text) in fields {
            fill(&page, field, text);
        }
        page.click(t!("new-start"));
        assert_eq!(page.find("alert", "").text(), error, "for {fields:?}");
        assert_eq!(page.state().servers.len(), 5);
        for (field, text) in fields.iter().filter(|(_, text)| text.parse::<u64>().is_ok()) {
            assert_eq!(
                page.find("textbox", field).property("value"),
                *text,
                "the field keeps its value"
            );
        }
    }
    page.press(&["Escape"]);
    assert!(!page.has("button", t!("new-start")));
}

#[test]
fn extreme_settings_do_not_hang_the_page() {
    let page = Page::open("seed=42&speed=1");
    page.state();
    page.click_in_menu(t!("button-new"));
    fill(&page, t!("new-servers"), "9");
    fill(&page, t!("new-latency-min"), "0");
    fill(&page, t!("new-latency-max"), "10000");
    for field in [t!("new-timeout-min"), t!("new-timeout-max"), t!("new-heartbeat")] {
        fill(&page, field, "1");
    }
    page.click(t!("new-start"));
    page.wait_until("the new cluster", |state| state.servers.len() == 9);
    let events = page.state().events;
    page.click("Step");
    page.wait_until("a step", |state| state.events > events && !state.playing);
}
