//! Tests the form for a new cluster, including its validation. The form's unit tests cover every field.

use crate::catalog::t;
use crate::page::Page;

fn fill(page: &Page, field: &str, text: &str) {
    let field = page.find("textbox", field);
    field.clear();
    field.type_text(text);
}

#[test]
fn a_cluster_has_three_to_nine_servers() {
    let page = Page::open("seed=42&speed=5");
    page.wait_for_leader();
    for servers in [3, 9] {
        page.click_in_menu(t!("button-new"));
        fill(&page, t!("new-servers"), &servers.to_string());
        page.click(t!("new-start"));
        let state = page.wait_until("the new cluster", |state| state.servers.len() == servers);
        assert!(state.servers.iter().all(|server| server.term <= 1), "{state:?}");
        assert!(!page.has("button", t!("new-start")), "the panel should have closed");
    }
    page.wait_for_leader();
}

#[test]
fn invalid_settings_are_rejected_with_a_message() {
    let page = Page::open("seed=42&speed=1000");
    page.state();
    page.click_in_menu(t!("button-new"));
    let servers = t!("new-error", field = t!("new-servers"), min = 3, max = 9);
    let cases: [(&[(&str, &str)], &str); 2] = [
        (&[(t!("new-servers"), "abc")], servers),
        (
            &[(t!("new-timeout-min"), "300"), (t!("new-timeout-max"), "150")],
            t!("rejection-settings-election-timeout-reversed"),
        ),
    ];
    for (fields, error) in cases {
        let before: Vec<_> =
            fields.iter().map(|(field, _)| page.find("textbox", field).property("value")).collect();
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
        for ((field, _), value) in fields.iter().zip(before) {
            fill(&page, field, value.as_str().unwrap_or_default());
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
