//! The trace of another implementation, dropped on the page.

use serde_json::json;

use crate::access;
use crate::page::{PHONE, PROJECTOR, Page};
use crate::share::drop_file;

/// A server forgets its vote in a crash.
pub const TRACE: &str = r#"{"server":1,"event":"candidate","term":1,"votedFor":1,"log":[],"commit":0}
{"server":2,"event":"receive","from":1,"message":{"type":"RequestVote","term":1,"lastLogIndex":0,"lastLogTerm":0},"term":1,"votedFor":1,"log":[1],"commit":0}
{"server":2,"event":"restart","term":1,"votedFor":null,"log":[1],"commit":0}
{"server":1,"event":"leader","term":1}
"#;

/// What a server's sheet says.
fn sheet(page: &Page, server: &str) -> String {
    let script =
        "return document.querySelector(`[data-trace-server='${arguments[0]}']`)?.innerText ?? '';";
    page.script(script, &[json!(server)])
}

/// The line that is shown, as it stands in the file: it is folded.
fn line(page: &Page) -> String {
    page.script("return document.querySelector('.trace-raw code')?.textContent ?? '';", &[])
}

/// What the page's root says of the run, and the verdict.
fn hooks(page: &Page) -> String {
    page.script("const it = document.querySelector('.app').dataset; return `${it.run} ${it.verdict ?? '-'}`;", &[])
}

#[test]
fn the_first_wrong_step_is_shown_with_its_line_and_the_servers() {
    for (screen, lang, forgets) in [
        (PROJECTOR, "en", "Server 2 forgets in term 1 that it voted for 1"),
        (PHONE, "ru", "Сервер 2 забывает в терме 1, что голосовал за 1"),
        (PHONE, "zh", "服务器 2 在任期 1 忘了自己投给过 1"),
    ] {
        let page = Page::open_on(screen, &format!("seed=7&speed=1000&lang={lang}"));
        let before = page.state();
        drop_file(&page, TRACE);
        page.until("the wrong step is named", |page| page.body().contains(forgets));
        page.until("its line is shown", |page| line(page).contains("restart"));
        access::check_now(&page, "with a trace");
        assert!(!sheet(&page, "1").contains('?'), "{}", sheet(&page, "1"));
        page.press(&["ArrowRight"]);
        page.until("the next line is shown", |page| line(page).contains("leader"));
        assert!(sheet(&page, "1").contains('★'));
        page.press(&["ArrowLeft", "ArrowLeft"]);
        page.until("the line before is shown", |page| line(page).contains("RequestVote"));
        page.press(&["Escape"]);
        page.until("the page is there again", |page| sheet(page, "1").is_empty());
        assert_eq!(page.state().mode, before.mode, "no key has reached it");
        page.press(&["h"]);
        page.wait_until("it can be used again", |state| state.mode == "hold");
    }
}

#[test]
fn what_is_not_as_it_should_be_is_told_with_its_line() {
    let page = Page::open("seed=7&speed=1000");
    drop_file(&page, "{\"server\":1,\"event\":\"state\",\"term\":2}\n{\"server\":1}\n");
    page.until("it is told", |page| {
        page.body().contains("Line 2 can’t be read: missing field `event`")
    });
    assert_eq!(hooks(&page), "trace -", "half a trace is not called right");
    page.click("Close");
    page.until("the run is its own", |page| hooks(page) == "own -");
    drop_file(&page, "{\"server\":1,\"event\":\"state\",\"term\":2}\n");
    page.until("there is nothing wrong", |page| page.body().contains("Raft allows every step"));
}

#[test]
fn a_line_is_told_in_words_and_its_note_lies_between_the_two() {
    let page = Page::open("seed=7&speed=1000");
    drop_file(&page, TRACE);
    page.until("it begins at the wrong step", |page| line(page).contains("restart"));
    let compared = "return [...document.querySelectorAll('.trace-compared .sheet')].map((it) => it.innerText);";
    let sheets: Vec<String> = page.script(compared, &[]);
    assert!(sheets[0].contains("voted 1") && sheets[1].contains("voted nobody"), "{sheets:?}");
    page.press(&["ArrowLeft"]);
    page.until("the note is there", |page| {
        page.body().contains("Server 2 receives RequestVote (term 1) from 1")
    });
    let note =
        "return document.querySelector('.trace-note[data-from=\"1\"][data-to=\"2\"]').innerText;";
    let note: String = page.script(note, &[]);
    assert!(note.contains("✓ vote granted"), "{note}");
    page.press(&["l"]);
    let logs = "return [...document.querySelectorAll('.trace-logs td:nth-child(2)')].map((it) => it.innerText);";
    page.until("the logs are aligned", |page| page.script::<Vec<String>>(logs, &[]) == ["", "1"]);
    access::check_now(&page, "with the logs of a trace");
    assert_eq!(hooks(&page), "trace 3");
    page.press(&["Home", "n"]);
    page.until("the next wrong step is shown", |page| line(page).contains("restart"));
    page.press(&["Home", " "]);
    page.until("it plays up to there", |page| line(page).contains("restart"));
}

#[test]
fn from_any_line_a_cluster_goes_on() {
    let page = Page::open("seed=7&speed=1000");
    drop_file(&page, TRACE);
    page.until("it begins at the wrong step", |page| line(page).contains("restart"));
    page.click("Go on from here");
    let state = page.wait_until("its servers are on the table", |state| {
        state.servers.len() == 2 && state.servers.iter().all(|server| server.term == 1)
    });
    assert_eq!((state.server("S1").voted_for.as_str(), state.mode.as_str()), ("S1", "hold"));
    page.server("S1").button("Time out").click();
    page.wait_until("it can be acted in", |state| state.server("S1").term == 2);
}

#[test]
fn a_reader_of_the_course_finds_the_line_and_names_the_rule() {
    let page = Page::open("seed=7&speed=1000&trace=vote-not-persisted");
    page.until("the line is asked for", |page| {
        page.body().contains("Where does it first go wrong?")
    });
    assert!(!page.body().contains("Raft does not allow"), "nothing is told before");
    page.press(&["Enter"]);
    page.until("it is later", |page| {
        page.body().contains("Line 1: up to here Raft allows everything.")
    });
    page.press(&["End", "Enter"]);
    page.until("it is earlier", |page| page.body().contains("it went wrong earlier."));
    page.click("Show the line");
    page.click("Only what is in the log can be committed.");
    assert!(!page.body().contains("Raft does not allow"), "another one can be tried");
    page.click("A server votes once a term, and remembers it through a crash.");
    page.until("all is told", |page| page.body().contains("Raft does not allow this"));
    assert!(page.body().contains("Write all three before answering."));
    access::check_now(&page, "with an exercise that is done");
    page.click("Close");
    page.until("it is kept", |page| page.body().contains("✓ A server votes once a term"));
    access::check_now(&page, "with the course");
}

#[test]
fn an_option_is_switched_and_the_trace_is_judged_anew() {
    let page = Page::open("seed=7&speed=1000");
    drop_file(&page, r#"{"options":["no-op"],"server":1,"event":"state","logFrom":3,"log":[]}"#);
    page.until("the header counts", |page| hooks(page) == "trace 1");
    assert!(page.body().contains("Options: 1 of 8 allowed"));
    let click = "document.querySelector(`.trace-options ${arguments[0]}`).click(); return true;";
    page.script::<bool>(click, &[json!("summary")]);
    for verdict in ["trace ok", "trace 1"] {
        page.script::<bool>(click, &[json!("[name=snapshots]")]);
        page.until("it is judged anew", |page| hooks(page) == verdict);
    }
    access::check_now(&page, "with the options of a trace");
}

/// The rows of the diagram in words.
fn rows(page: &Page) -> Vec<String> {
    let rows = "return [...document.querySelectorAll('.trace-diagram [role=option]')].map((it) => it.ariaLabel);";
    page.script(rows, &[])
}

#[test]
fn the_lines_are_rows_of_a_diagram_that_lead_there_and_follow() {
    for screen in [PROJECTOR, PHONE] {
        let page = Page::open_on(screen, "seed=7&speed=1000");
        let further = (0..3_000).map(|nth| {
            format!("{{\"server\":1,\"event\":\"leader\",\"term\":1,\"commit\":{nth}}}\n")
        });
        drop_file(&page, &(TRACE.to_owned() + &further.collect::<String>()));
        page.until("it begins at the wrong step", |page| line(page).contains("restart"));
        page.press(&["d"]);
        page.until("the lines are rows", |page| {
            rows(page)
                .get(1)
                .is_some_and(|row| row == "Line 2: Server 2 receives RequestVote (term 1) from 1")
        });
        access::check_now(&page, "with the diagram of a trace");
        // An arrow can lie over a row: the click is taken where it is.
        page.script::<()>(
            "const row = document.querySelector('.trace-diagram [role=option]');
             const { left, top, height } = row.getBoundingClientRect();
             row.dispatchEvent(new MouseEvent('click',
                 { clientX: left + 9, clientY: top + height / 2, bubbles: true }));
             document.querySelector('.trace-diagram [role=listbox]').focus();",
            &[],
        );
        page.until("a click leads there", |page| line(page).contains("candidate"));
        page.press(&["ArrowDown", "Enter"]);
        page.until("and Enter as well", |page| line(page).contains("RequestVote"));
        page.press(&["n"]);
        page.until("the wrong step can be reached", |page| line(page).contains("restart"));
        page.click("Next wrong step");
        page.press(&["Escape"]);
    }
}

#[test]
fn another_trace_is_compared_and_each_difference_led_to() {
    let page = Page::open("seed=7&speed=1000");
    drop_file(&page, TRACE);
    page.until("it is open", |page| line(page).contains("restart"));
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
    let says: Vec<String> = page.script(script, &[]);
    let receives = "Server 2 receives RequestVote (term 1) from 1";
    assert_eq!(says, [format!("{receives}: voted 1"), format!("{receives}: voted nobody")]);
    access::check_now(&page, "with two traces");
    page.click("Next difference");
    page.until("the other one goes on", |page| {
        page.body().contains("Server 1 does nothing more") && line(page).contains("leader")
    });
    page.click("End the comparison");
    page.until("it is over", |page| !page.body().contains("2 differences"));
}

/// What somebody's servers print.
const LOG: &str = "Test (3A): election ...
008258 VOTE S1 grants its vote to S0 at T3
008301 VOTE S1 grants its vote to S2 at T3
008315 LEAD S2 leads T3
";

#[test]
fn a_log_in_words_is_read_by_patterns_which_are_kept() {
    let page = Page::open_on(PHONE, "seed=7&speed=1000");
    drop_file(&page, LOG);
    page.until("patterns are asked for", |page| {
        page.body().contains("Which lines tell something?")
    });
    access::check_now(&page, "with a log in words");
    page.click("008258 VOTE S1 grants its vote to S0 at T3");
    let pattern = page.find("textbox", "Pattern");
    let filled = "return document.querySelector('.trace-patterns input').value;";
    let made = r"\d+ VOTE S\d+ grants its vote to S\d+ at T\d+";
    page.until("the line has become a pattern", |page| page.script::<String>(filled, &[]) == made);
    pattern.clear();
    pattern.type_in("S{server} grants its vote to S{votedFor} at T{terms}");
    page.until("a mistake is told beside it", |page| page.body().contains("`terms` is no field"));
    pattern.clear();
    pattern.type_in("S{server} grants its vote to S{votedFor} at T{term}");
    page.until("what is recognized is marked", |page| {
        page.body().contains("2 of the first 4 lines are recognized.")
    });
    access::check_now(&page, "with a pattern");
    page.click("Show the servers");
    page.until("the second vote is wrong", |page| {
        page.body().contains("Server 1 votes for 2 in term 3, in which it voted for 0")
    });
    page.press(&["Escape"]);
    page.until("the patterns are there again", |page| page.body().contains("Show the servers"));
    page.press(&["Escape"]);
    page.until("the page is there again", |page| !page.body().contains("Show the servers"));
    drop_file(&page, LOG);
    page.until("the pattern is kept", |page| {
        page.body().contains("2 of the first 4 lines are recognized.")
    });
}

#[test]
fn vector_clocks_are_a_diagram_and_a_long_reading_can_be_canceled() {
    let page = Page::open("seed=7&speed=1000");
    drop_file(&page, "heal\nb {\"a\":1,\"b\":1}\nasks\na {\"a\":1}\n");
    page.until("causes come first", |page| rows(page) == ["Line 3: a: asks", "Line 1: b: heal"]);
    page.click("Parser expression");
    page.click("Show the servers");
    page.until("the usual one reads the same", |page| rows(page).len() == 2);
    // Ten million lines, all of the same piece of memory.
    page.script::<()>(
        "const data = new DataTransfer(), part = new Blob([arguments[0].repeat(100_000)]);
         data.items.add(new File(Array(100).fill(part), 'long.jsonl'));
         document.querySelector('.trace').dispatchEvent(
             new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }));",
        &["{\"server\":1,\"event\":\"timer\"}\n".into()],
    );
    page.until("its beginning is shown", |page| line(page).contains("timer"));
    page.click("Cancel");
    page.until("it is said", |page| page.body().contains("Reading was canceled"));
    assert!(page.body().contains("MB in memory") && hooks(&page) == "trace -");
}

#[test]
fn nothing_sticks_out_of_the_sheets_of_a_trace() {
    let page = Page::open("trace=next-index-kept&lang=ru");
    page.button("Вот эта строка");
    let too_wide: Vec<bool> = page.script(
        "return [...document.querySelectorAll('.trace-table .sheet')].map((it) => it.scrollWidth > it.clientWidth + 1);",
        &[],
    );
    assert_eq!(too_wide, [false; 3]);
}

#[test]
fn what_is_clicked_in_a_trace_does_nothing_to_the_page_below() {
    let page = Page::open("seed=7&speed=5");
    page.wait_for_leader();
    page.click("Pause");
    let before = page.state();
    drop_file(&page, TRACE);
    page.until("it is open", |page| line(page).contains("restart"));
    for button in ["Back", "Step", "Logs", "Diagram", "Close"] {
        page.find("dialog", "").inside().button(button).click();
    }
    page.until("it is closed", |page| page.whole().find_all("dialog", "").is_empty());
    assert_eq!(page.state(), before);
}
