//! Tests the form for a new cluster, including its validation.

use crate::catalog::t;
use crate::page::Page;

fn fill(page: &Page, field: &str, text: &str) {
    let field = page.find("spinbutton", field);
    field.clear();
    field.type_text(text);
}

#[test]
fn a_cluster_has_three_to_nine_servers() {
    let page = Page::open("seed=42&speed=5");
    page.wait_for_leader();
    for servers in 3..=9 {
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
    let range =
        |field: &str, min: u32, max: u32| t!("new-error", field = field, min = min, max = max);
    let servers = range(t!("new-servers"), 3, 9);
    let cases: [(&[(&str, &str)], &str); 14] = [
        (&[(t!("new-servers"), "")], servers),
        (&[(t!("new-servers"), "abc")], servers),
        (&[(t!("new-servers"), "0")], servers),
        (&[(t!("new-servers"), "2")], servers),
        (&[(t!("new-servers"), "10")], servers),
        (&[(t!("new-servers"), "99")], servers),
        (&[(t!("new-servers"), "-5")], servers),
        (&[(t!("new-servers"), "3.5")], servers),
        (&[(t!("new-servers"), "99999999999999999999999")], servers),
        (&[(t!("new-seed"), "1000000")], range(t!("new-seed"), 0, 999_999)),
        (&[(t!("new-loss"), "101")], range(t!("new-loss"), 0, 100)),
        (&[(t!("new-heartbeat"), "0")], range(t!("new-heartbeat"), 1, 60_000)),
        (
            &[(t!("new-timeout-min"), "300"), (t!("new-timeout-max"), "150")],
            t!("rejection-settings-election-timeout-reversed"),
        ),
        (
            &[(t!("new-latency-min"), "15"), (t!("new-latency-max"), "10")],
            t!("rejection-settings-latency-reversed"),
        ),
    ];
    for (fields, error) in cases {
        let before: Vec<_> = fields
            .iter()
            .map(|(field, _)| page.find("spinbutton", field).property("value"))
            .collect();
        for (field, text) in fields {
            fill(&page, field, text);
        }
        page.click(t!("new-start"));
        assert_eq!(page.find("alert", "").text(), error, "for {fields:?}");
        assert_eq!(page.state().servers.len(), 5);
        for (field, text) in fields.iter().filter(|(_, text)| text.parse::<u64>().is_ok()) {
            assert_eq!(
                page.find("spinbutton", field).property("value"),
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
    let extremes = [
        [
            (t!("new-timeout-min"), "1"),
            (t!("new-timeout-max"), "1"),
            (t!("new-heartbeat"), "1"),
            (t!("new-latency-max"), "10000"),
            (t!("new-loss"), "0"),
        ],
        [
            (t!("new-timeout-min"), "1"),
            (t!("new-timeout-max"), "60000"),
            (t!("new-heartbeat"), "60000"),
            (t!("new-latency-max"), "0"),
            (t!("new-loss"), "100"),
        ],
        [
            (t!("new-timeout-min"), "60000"),
            (t!("new-timeout-max"), "60000"),
            (t!("new-heartbeat"), "60000"),
            (t!("new-latency-max"), "0"),
            (t!("new-loss"), "50"),
        ],
    ];
    for fields in extremes {
        page.click_in_menu(t!("button-new"));
        fill(&page, t!("new-servers"), "9");
        fill(&page, t!("new-latency-min"), "0");
        for (field, text) in fields {
            fill(&page, field, text);
        }
        page.click(t!("new-start"));
        page.wait_until("the new cluster", |state| state.servers.len() == 9);
        let events = page.state().events;
        page.click("Step");
        page.wait_until("a step", |state| state.events > events && !state.playing);
    }
}
