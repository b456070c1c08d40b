//! Tests the trace viewer. A *trace* is an event log from another Raft implementation. The user
//! drops it on the page, and the viewer checks it against the paper.

use serde_json::json;

use crate::accessibility;
use crate::catalog::t;
use crate::layout::{self, CUT_OFF, OVERLAPS};
use crate::page::{LAPTOP, PHONE, PROJECTOR, Page};
use crate::reload::FULL_STORAGE;
use crate::share::drop_file;

/// A trace with a violation on line 3: server 2 forgets its vote when it restarts.
pub const TRACE: &str = r#"{"server":1,"event":"candidate","term":1,"votedFor":1,"log":[],"commit":0}
{"server":2,"event":"receive","from":1,"message":{"type":"RequestVote","term":1,"lastLogIndex":0,"lastLogTerm":0},"term":1,"votedFor":1,"log":[1],"commit":0}
{"server":2,"event":"restart","term":1,"votedFor":null,"log":[1],"commit":0}
{"server":1,"event":"leader","term":1}
"#;

/// Waits until the page shows this text. Ignores case, because CSS capitalizes some sentences.
fn wait_for(page: &Page, text: &str) {
    page.until(text, |page| page.body().to_lowercase().contains(&text.to_lowercase()));
}

/// Returns the description of the second line of [`TRACE`].
fn second_line() -> &'static str {
    let rpc = t!("message-request-vote");
    let message = t!("trace-of-term", message = rpc, term = 1);
    t!("trace-event-received", server = 2, message = message, other = 1)
}

/// Returns the two texts that a card shows for having voted for server 1 and for not having voted.
fn votes() -> [&'static str; 2] {
    [t!("card-voted", server = 1), t!("card-voted-nobody")]
}

/// Returns the text of a server's card.
fn card(page: &Page, server: &str) -> String {
    let script =
        "return document.querySelector(`[data-trace-server='${arguments[0]}']`)?.innerText ?? '';";
    page.script(script, &[json!(server)])
}

/// Returns the current raw line, which is in a collapsed section.
fn line(page: &Page) -> String {
    page.script("return document.querySelector('.trace-raw code')?.textContent ?? '';", &[])
}

/// Returns `data-run` and `data-verdict` of the page's root.
fn status(page: &Page) -> String {
    page.script("const it = document.querySelector('.app').dataset; return `${it.run} ${it.verdict ?? '-'}`;", &[])
}

#[test]
fn the_first_violation_is_shown_with_its_line_and_the_servers() {
    for (screen, lang) in [(PROJECTOR, "en"), (PHONE, "ru"), (PHONE, "zh")] {
        let page = Page::open_on(screen, &format!("seed=7&speed=1000&lang={lang}"));
        let before = page.state();
        drop_file(&page, TRACE);
        wait_for(&page, t!(lang => "trace-restart-vote", server = 2, term = 1, before = 1));
        page.until("its line is shown", |page| line(page).contains("restart"));
        accessibility::check_now(&page, "with a trace");
        assert!(!card(&page, "1").contains('?'), "{}", card(&page, "1"));
        page.press(&["ArrowRight"]);
        page.until("the next line is shown", |page| line(page).contains("leader"));
        assert_eq!(page.count("[data-trace-server='1'][data-role=leader]"), 1);
        page.press(&["ArrowLeft", "ArrowLeft"]);
        page.until("the line before is shown", |page| line(page).contains("RequestVote"));
        page.press(&["Escape"]);
        page.until("the viewer is closed", |page| card(page, "1").is_empty());
        assert_eq!(page.state().mode, before.mode, "the viewer's keys must not reach the page");
        page.press(&["h"]);
        page.wait_until("the page responds to keys again", |state| state.mode == "hold");
    }
}

#[test]
fn the_verdict_says_what_was_not_read_or_checked() {
    let page = Page::open("seed=7&speed=1000");
    let properties = "return [...document.querySelectorAll('.trace-properties .property')].map((it) => it.dataset.holds);";
    drop_file(&page, "{\"server\":1,\"event\":\"state\",\"term\":2}\n{\"server\":1}\n");
    wait_for(&page, t!("trace-field-missing", field = "event"));
    page.until("nothing is checked", |page| status(page) == "trace unchecked");
    assert_eq!(page.script::<Vec<String>>(properties, &[]), ["unknown"; 5]);
    accessibility::check_now(&page, "with a warning");
    page.click(t!("button-close"));
    page.until("the page shows its own run", |page| status(page) == "own -");
    drop_file(&page, "{\"server\":1,\"event\":\"leader\",\"term\":2}\n");
    wait_for(&page, t!("trace-allowed"));
    assert_eq!(
        page.script::<Vec<String>>(properties, &[]),
        ["true", "unknown", "unknown", "unknown", "unknown"]
    );
}

#[test]
fn a_failed_test_opens_at_the_failure_and_shows_nothing_green() {
    let page = Page::open("seed=7&speed=1000");
    let leads = |term: u8| format!("{{\"server\":1,\"event\":\"leader\",\"term\":{term}}}\n");
    let (first, last, later) = (leads(1), leads(2), leads(3));
    drop_file(&page, &format!("{first}{last}--- FAIL: TestOne (1s)\n=== RUN   TestTwo\n{later}"));
    wait_for(&page, t!("trace-failure"));
    page.until("the test's last step is shown", |page| line(page).trim() == last.trim());
    assert_eq!(page.count("[data-warning=test-failure]"), 1);
    assert_eq!(page.count(".trace-final-state"), 1);
    assert_eq!(page.count(".trace-allowed, .trace-properties [data-holds=true]"), 0);
    accessibility::check_now(&page, "with a failed test");
}

#[test]
fn several_dropped_files_are_one_trace() {
    let page = Page::open("seed=7&speed=1000");
    drop_file(&page, TRACE);
    page.until("the trace is open", |page| line(page).contains("restart"));
    let logs = [
        include_str!("../../crates/trace-check/tests/cases/23a-hashicorp-n1.log"),
        include_str!("../../crates/trace-check/tests/cases/23b-hashicorp-n2.log"),
    ];
    page.script::<()>(
        "const data = new DataTransfer();
         arguments[0].forEach((log, nth) => data.items.add(new File([log], `n${nth + 1}.log`)));
         document.querySelector('.trace').dispatchEvent(
             new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }));",
        &[json!(logs)],
    );
    page.until("the second winner is shown", |page| line(page).contains("05.320Z"));
    assert_eq!(status(&page), "trace 4");
    assert!(
        card(&page, "192.0.2.1:8201").contains("2.1")
            && card(&page, "192.0.2.2:8201").contains("2.2")
    );
}

#[test]
fn the_log_table_opens_at_the_violating_entry() {
    let page = Page::open("seed=7&speed=1000");
    drop_file(&page, include_str!("../../crates/trace-check/tests/cases/27-far-apart-logs.jsonl"));
    let marked = "return [...new Set([...document.querySelectorAll('td:has(.trace-at-issue)')].map((it) => it.dataset.index))];";
    page.until("the violation shows the entry", |page| {
        page.script::<Vec<String>>(marked, &[]) == ["3"]
    });
    page.press(&["l"]);
    page.until("the log view shows it too", |page| {
        page.count(".trace-stage") == 0 && page.script::<Vec<String>>(marked, &[]) == ["3"]
    });
    accessibility::check_now(&page, "with the violating entry");
}

#[test]
fn a_line_is_described_and_its_message_is_drawn() {
    let page = Page::open("seed=7&speed=1000");
    drop_file(&page, TRACE);
    page.until("the trace opens at the violation", |page| line(page).contains("restart"));
    let compared =
        "return [...document.querySelectorAll('.trace-compared .card')].map((it) => it.innerText);";
    let cards: Vec<String> = page.script(compared, &[]);
    assert!(cards[0].contains(votes()[0]) && cards[1].contains(votes()[1]), "{cards:?}");
    page.press(&["ArrowLeft"]);
    wait_for(&page, second_line());
    let message = "return document.querySelector('.trace .message[data-from=\"1\"][data-to=\"2\"]').innerText;";
    let message: String = page.script(message, &[]);
    assert!(message.contains(t!("message-vote-granted")), "{message}");
    page.press(&["l"]);
    let logs = "return [...document.querySelectorAll('.trace-logs td:nth-child(2)')].map((it) => it.title);";
    page.until("the logs are aligned", |page| page.script::<Vec<String>>(logs, &[]) == ["", "1"]);
    accessibility::check_now(&page, "with the logs of a trace");
    assert_eq!(status(&page), "trace 3");
    page.press(&["Home", "n"]);
    page.until("the next violation is shown", |page| line(page).contains("restart"));
    page.press(&["Home", " "]);
    page.until("playback stops at the violation", |page| line(page).contains("restart"));
}

#[test]
fn the_simulator_continues_from_any_line() {
    let page = Page::open("seed=7&speed=1000");
    drop_file(&page, TRACE);
    page.until("the trace opens at the violation", |page| line(page).contains("restart"));
    page.click(t!("trace-onward"));
    let state = page.wait_until("the simulator has the servers", |state| {
        state.servers.len() == 2 && state.servers.iter().all(|server| server.term == 1)
    });
    assert_eq!((state.server("S1").voted_for.as_str(), state.mode.as_str()), ("S1", "hold"));
    page.server_action("S1", t!("server-timeout")).click();
    page.wait_until("the simulator accepts commands", |state| state.server("S1").term == 2);
}

#[test]
fn an_exercise_asks_for_the_line_and_the_rule() {
    let page = Page::open("seed=7&speed=1000&trace=vote-not-persisted");
    wait_for(&page, t!("trace-ask"));
    assert!(!page.body().contains(t!("trace-forbidden")), "the answer is hidden");
    page.press(&["Enter"]);
    wait_for(&page, t!("trace-later", line = 1));
    page.press(&["End", "Enter"]);
    wait_for(&page, t!("trace-earlier", line = 60));
    page.click(t!("trace-show"));
    page.click(t!("trace-rule-majority-commits"));
    assert!(!page.body().contains(t!("trace-forbidden")), "the user can guess again");
    page.click(t!("trace-rule-vote-once"));
    wait_for(&page, t!("trace-forbidden"));
    assert!(page.body().contains(t!("trace-lab-vote-not-persisted")));
    accessibility::check_now(&page, "with a finished exercise");
    page.click(t!("button-close"));
    wait_for(&page, &format!("✓ {}", t!("trace-rule-vote-once")));
    accessibility::check_now(&page, "with the course");
}

#[test]
fn solved_exercises_stay_marked_when_storage_is_full() {
    let page = Page::open("seed=7&speed=1000&trace=vote-not-persisted");
    page.script::<()>(FULL_STORAGE, &[]);
    let solve = |rule: &str| {
        wait_for(&page, t!("trace-ask"));
        page.press(&["Enter", "End", "Enter"]);
        page.click(t!("trace-show"));
        page.click(rule);
        wait_for(&page, t!("trace-forbidden"));
        page.click(t!("button-close"));
    };
    solve(t!("trace-rule-vote-once"));
    page.click(t!("trace-exercise", number = 1));
    solve(t!("trace-rule-step-down-on-newer-term"));
    page.until("both are marked", |page| page.count(".trace-entry small") == 2);
}

#[test]
fn playback_pauses_as_soon_as_it_shows_the_last_line() {
    const RECORD: &str = "
        const footer = document.querySelector('.trace-timeline');
        new MutationObserver(() => {
            if (document.querySelector('.trace-raw code').textContent.includes('leader'))
                window.controlsAtEnd ??= footer.textContent;
        }).observe(document.body, { subtree: true, childList: true, characterData: true });";
    let page = Page::open("seed=7&speed=1000");
    drop_file(&page, TRACE);
    page.until("the trace opens at the violation", |page| line(page).contains("restart"));
    page.script::<()>(RECORD, &[]);
    page.press(&["Space"]);
    page.until("the last line is shown", |page| line(page).contains("leader"));
    let controls: String = page.script("return window.controlsAtEnd;", &[]);
    assert!(controls.contains(t!("button-play")), "{controls}");
}

#[test]
fn changing_an_option_checks_the_trace_again() {
    let page = Page::open("seed=7&speed=1000");
    drop_file(&page, r#"{"options":["no-op"],"server":1,"event":"state","logFrom":3,"log":[]}"#);
    page.until("the header applies", |page| status(page) == "trace 1");
    assert!(page.body().contains(t!("trace-options", count = 1, all = 8)));
    let click = "document.querySelector(`.trace-options ${arguments[0]}`).click(); return true;";
    page.script::<bool>(click, &[json!("summary")]);
    for verdict in ["trace ok", "trace 1"] {
        page.script::<bool>(click, &[json!("[name=snapshots]")]);
        page.until("the trace is checked again", |page| status(page) == verdict);
    }
    accessibility::check_now(&page, "with the trace options");
}

#[test]
fn a_lost_log_gets_a_warning_until_the_user_selects_etcd() {
    let page = Page::open("seed=7&speed=1000");
    let lines = r#"{"server":1,"event":"commit","term":1,"log":[1],"commit":1}
{"server":1,"event":"restart","term":1,"log":[],"commit":0}"#;
    drop_file(&page, lines);
    let warning = "return !!document.querySelector('[data-warning=restart-loses-entries]');";
    page.until("the warning is shown", |page| page.script(warning, &[]));
    let click = "document.querySelector(`.trace-options ${arguments[0]}`).click(); return true;";
    page.script::<bool>(click, &[json!("summary")]);
    for (option, count, verdict, warns) in [
        ("pre-vote", 7, "trace ok", true),
        ("etcd", 6, "trace 2", false),
        ("etcd", 7, "trace ok", false),
    ] {
        page.script::<bool>(click, &[json!(format!("[name={option}]"))]);
        page.until("the trace is checked again", |page| {
            page.body().contains(t!("trace-options", count = count, all = 8))
                && status(page) == verdict
                && page.script::<bool>(warning, &[]) == warns
        });
    }
}

/// Returns the labels of the diagram's rows.
fn rows(page: &Page) -> Vec<String> {
    let rows = "return [...document.querySelectorAll('.trace-diagram [role=option]')].map((it) => it.ariaLabel);";
    page.script(rows, &[])
}

#[test]
fn diagram_rows_select_and_follow_the_current_line() {
    for screen in [PROJECTOR, PHONE] {
        let page = Page::open_on(screen, "seed=7&speed=1000");
        let more_lines = (0..3_000).map(|nth| {
            format!("{{\"server\":1,\"event\":\"leader\",\"term\":1,\"commit\":{nth}}}\n")
        });
        drop_file(&page, &(TRACE.to_owned() + &more_lines.collect::<String>()));
        page.until("the trace opens at the violation", |page| line(page).contains("restart"));
        page.press(&["d"]);
        page.until("the lines are rows", |page| {
            rows(page).get(1).is_some_and(|row| row.ends_with(second_line()))
        });
        accessibility::check_now(&page, "with the diagram of a trace");
        // An arrow may cover the row, so dispatch the click by coordinates.
        page.script::<()>(
            "const row = document.querySelector('.trace-diagram [role=option]');
             const { left, top, height } = row.getBoundingClientRect();
             row.dispatchEvent(new MouseEvent('click',
                 { clientX: left + 9, clientY: top + height / 2, bubbles: true }));
             document.querySelector('.trace-diagram [role=listbox]').focus();",
            &[],
        );
        page.until("a click selects the row", |page| line(page).contains("candidate"));
        page.press(&["ArrowDown", "Enter"]);
        page.until("Enter selects the row", |page| line(page).contains("RequestVote"));
        page.press(&["n"]);
        page.until("N jumps to the violation", |page| line(page).contains("restart"));
        page.click(t!("trace-next"));
        page.press(&["Escape"]);
    }
}

#[test]
fn a_comparison_jumps_to_each_difference() {
    let page = Page::open("seed=7&speed=1000");
    drop_file(&page, TRACE);
    page.until("the trace is open", |page| line(page).contains("restart"));
    let other = TRACE
        .replace(r#""term":1,"votedFor":1,"log":[1]"#, r#""term":1,"votedFor":null,"log":[1]"#)
        + "{\"server\":1,\"event\":\"commit\",\"commit\":1}\n";
    page.script::<()>(
        "const data = new DataTransfer();
         data.items.add(new File([arguments[0]], 'other.jsonl'));
         const field = document.querySelector('.trace-side input[type=file]');
         field.files = data.files;
         field.dispatchEvent(new Event('change', { bubbles: true }));",
        &[other.into()],
    );
    page.until("the first difference is shown", |page| line(page).contains("RequestVote"));
    let script = "return [...document.querySelectorAll('.trace-comparison figure > p')].map((it) => it.innerText);";
    let descriptions: Vec<String> = page.script(script, &[]);
    assert_eq!(descriptions, votes().map(|vote| format!("{}: {vote}", second_line())));
    accessibility::check_now(&page, "with two traces");
    page.click(t!("trace-next-difference"));
    wait_for(&page, t!("trace-silent", server = 1));
    page.until("the next difference is shown", |page| line(page).contains("leader"));
    page.click(t!("trace-compare-end"));
    page.until("the comparison is closed", |page| {
        !page.body().contains(t!("trace-compared", name = "other.jsonl"))
    });
}

/// A plain-text debug log.
const LOG: &str = "Test (3A): election ...
008258 VOTE S1 grants its vote to S0 at T3
008301 VOTE S1 grants its vote to S2 at T3
008315 LEAD S2 leads T3
";

#[test]
fn a_plain_text_log_is_read_with_patterns_that_are_saved() {
    let page = Page::open_on(PHONE, "seed=7&speed=1000");
    drop_file(&page, LOG);
    wait_for(&page, t!("trace-editor"));
    accessibility::check_now(&page, "with a plain-text log");
    page.click("008258 VOTE S1 grants its vote to S0 at T3");
    let pattern = page.find("textbox", t!("trace-editor-pattern"));
    let filled = "return document.querySelector('.trace-patterns input').value;";
    let expected = r"\d+ VOTE S\d+ grants its vote to S\d+ at T\d+";
    page.until("the line has become a pattern", |page| {
        page.script::<String>(filled, &[]) == expected
    });
    pattern.clear();
    pattern.type_text("S{server} grants its vote to S{votedFor} at T{terms}");
    page.until("the error names the field", |page| page.body().contains("`terms`"));
    pattern.clear();
    pattern.type_text("S{server} grants its vote to S{votedFor} at T{term}");
    wait_for(&page, t!("trace-editor-count", count = 2, lines = 4));
    accessibility::check_now(&page, "with a pattern");
    page.click(t!("share-copy"));
    wait_for(&page, t!("share-loopback"));
    page.click(t!("trace-editor-read"));
    wait_for(&page, t!("trace-votes-twice", server = 1, after = 2, term = 3, before = 0));
    page.press(&["Escape"]);
    wait_for(&page, t!("trace-editor-read"));
    page.press(&["Escape"]);
    page.until("the viewer is closed", |page| !page.body().contains(t!("trace-editor-read")));
    drop_file(&page, LOG);
    wait_for(&page, t!("trace-editor-count", count = 2, lines = 4));
}

#[test]
fn vector_clocks_are_drawn_as_a_diagram_and_reading_can_be_canceled() {
    let page = Page::open("seed=7&speed=1000");
    drop_file(&page, "heal\nb {\"a\":1,\"b\":1}\nasks\na {\"a\":1}\n");
    page.until("causes come first", |page| {
        rows(page)
            == [("3", "a: asks"), ("1", "b: heal")]
                .map(|(line, event)| format!("{}: {event}", t!("trace-line", line = line)))
    });
    page.click(t!("trace-describe"));
    page.click(t!("trace-editor-read"));
    page.until("the default expression gives the same rows", |page| rows(page).len() == 2);
    // Drop a file of ten million lines. It repeats one small blob, so it takes little memory.
    page.script::<()>(
        "const data = new DataTransfer(), part = new Blob([arguments[0].repeat(100_000)]);
         data.items.add(new File(Array(100).fill(part), 'long.jsonl'));
         document.querySelector('.trace').dispatchEvent(
             new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }));",
        &["{\"server\":1,\"event\":\"timer\"}\n".into()],
    );
    page.until("the start of the trace is shown", |page| line(page).contains("timer"));
    page.click(t!("trace-cancel"));
    wait_for(&page, t!("trace-canceled"));
    assert!(status(&page) == "trace -");
}

#[test]
fn nothing_overflows_or_covers_the_server_cards() {
    let page = Page::open("trace=next-index-kept&lang=ru");
    page.button(t!("ru" => "trace-this"));
    check_layout(&page, "in an exercise");

    let page = Page::open("seed=7&speed=1000");
    let line = |name: &str, event: &str| {
        format!(
            r#"{{"server":"{name}","event":"{event}","term":12,"votedFor":"{name}","log":[1,12]}}"#
        )
    };
    let lines = [
        line("raft-primary.eu-west-1.example:8201", "leader"),
        line("a-standby-with-a-long-name", "candidate"),
        line("8e9e05c52164694d", "leader"),
    ];
    drop_file(&page, &lines.join("\n"));
    page.until("the violation is shown", |page| status(page) == "trace 3");
    check_layout(&page, "with long names");

    page.click(t!("button-close"));
    page.until("the viewer is closed", |page| status(page) == "own -");
    drop_file(&page, include_str!("../../crates/trace-check/tests/cases/44-seven-servers.jsonl"));
    page.until("the message is shown", |page| page.count(".trace .message") == 1);
    check_layout(&page, "with a message between neighbors");
}

fn check_layout(page: &Page, when: &str) {
    for screen in [LAPTOP, PHONE] {
        page.resize(screen);
        let problems = [CUT_OFF, OVERLAPS].map(|script| layout::problems(page, script)).concat();
        assert!(problems.is_empty(), "{when} at {screen:?}: {problems:#?}");
    }
}

#[test]
fn clicks_in_the_viewer_do_not_reach_the_page() {
    let page = Page::open("seed=7&speed=5");
    page.wait_for_leader();
    page.click("Pause");
    let before = page.state();
    drop_file(&page, TRACE);
    page.until("the trace is open", |page| line(page).contains("restart"));
    for button in [
        t!("button-back"),
        t!("button-step"),
        t!("view-logs"),
        t!("view-diagram"),
        t!("button-close"),
    ] {
        page.find("dialog", "").inside().button(button).click();
    }
    page.until("the viewer is closed", |page| page.whole().find_all("dialog", "").is_empty());
    assert_eq!(page.state(), before);
}
