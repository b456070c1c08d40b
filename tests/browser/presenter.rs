//! The presenter's window beside the stage.

use lesson::{Lesson, read};

use crate::page::{PROJECTOR, Page, Screen};

const TERMS: &str = include_str!("../../static/lessons/en/terms.md");

fn lesson(slug: &str, text: &str) -> Lesson {
    read(slug, text).expect("the lessons are in order")
}

/// Where the lesson is: its name, and the page from 1.
fn place(page: &Page) -> Option<(String, String)> {
    page.script(
        "const it = document.querySelector('[data-lesson]')?.dataset;
         return it ? [it.lesson, it.page] : null;",
        &[],
    )
}

fn has(page: &Page, role: &str, name: &str) -> bool {
    !page.whole().find_all(role, name).is_empty()
}

/// The stage, with a lesson open at its first page; and its window.
fn stage(query: &str) -> (Page, String) {
    let page = Page::open(query);
    page.until("the lesson is open", |page| place(page).is_some());
    let window = page.window();
    (page, window)
}

/// Opens the presenter's window and turns to it.
fn open_presenter(page: &Page, title: &str) -> String {
    page.find("region", title).inside().button("Presenter").click();
    let stage = page.window();
    page.until("there are two windows", |page| page.windows().len() == 2);
    let presenter = page.windows().into_iter().find(|window| *window != stage);
    let presenter = presenter.expect("one of two is another one");
    page.turn_to(&presenter);
    page.until("the presenter has heard of the stage", |page| has(page, "region", "Speaker notes"));
    page.until("the lesson is shown", |page| page.find("heading", title).text() == title);
    presenter
}

#[test]
fn the_notes_are_there_for_who_reads_alone_and_not_for_a_room() {
    let (more, said) = ("Answers and background", TERMS.split("???").nth(1).expect("it has notes"));
    let said = said.split('.').next().expect("notes have a sentence").trim();
    let terms = lesson("terms", TERMS);
    let (page, stage) = stage("lesson=terms");
    assert!(!page.body().contains(said), "nobody reads the answer before the question");
    page.find("summary", more).click();
    page.until("the notes are open", |page| page.body().contains(said));

    open_presenter(&page, &terms.title);
    page.turn_to(&stage);
    page.until("the room sees none", |page| !has(page, "summary", more));
    assert!(!page.body().contains(said));
}

#[test]
fn the_presenter_leads_and_no_window_is_needed_to_keep_the_place() {
    let terms = lesson("terms", TERMS);
    let (page, stage) = stage("lesson=terms");
    open_presenter(&page, &terms.title);
    let notes = page.find("region", "Speaker notes").text();
    let last = notes.lines().last().expect("there are notes").replace('’', "'");
    assert!(TERMS.contains(&last), "{notes}");

    page.until("a step can be taken", |page| has(page, "button", "Next step"));
    page.click("Next step");
    page.turn_to(&stage);
    let moved = page.wait_until("the stage has moved", |state| state.events > 0);
    page.until("the room sees the stage and the text", |page| !has(page, "button", "Crash leader"));
    assert!(has(&page, "region", &terms.title));
    let share: f64 = page.script(
        "return document.querySelector('main').getBoundingClientRect().height / innerHeight;",
        &[],
    );
    assert!(share > 0.75, "the stage has most of the height: {share}");
    assert!(has(&page, "slider", ""), "the tape is there");

    let presenter = page.windows().into_iter().find(|window| *window != stage);
    page.turn_to(&presenter.expect("it is open"));
    // A browser that has much to do lets it say no good-bye.
    page.script::<()>("BroadcastChannel.prototype.postMessage = () => {}", &[]);
    page.close_window();
    page.turn_to(&stage);
    page.until("the controls are back", |page| has(page, "button", "Crash leader"));

    let presenter = open_presenter(&page, &terms.title);
    page.until("the first step is taken", |page| page.body().contains("1 of "));
    page.press(&["PageUp"]);
    page.until("it is taken back", |page| page.body().contains("0 of "));
    page.press(&["PageDown"]);
    page.until("it is taken again", |page| page.body().contains("1 of "));

    page.turn_to(&stage);
    page.reload();
    page.until("the lesson is there again", |page| place(page).is_some());
    page.until("the presenter as well", |page| !has(page, "button", "Crash leader"));
    assert_eq!(page.state().servers, moved.servers);
    page.turn_to(&presenter);
    page.until("it hears the stage", |page| page.body().contains("1 of "));
    page.click("Leave the lesson");
    page.turn_to(&stage);
    page.until("the lesson is laid aside", |page| place(page).is_none());
    page.press(&["Escape"]);
    page.until("the controls are shown", |page| has(page, "button", "Crash leader"));
}

#[test]
fn the_presenter_rules_the_room_s_screen_and_acts_on_the_table() {
    let terms = lesson("terms", TERMS);
    let (page, stage) = stage("lesson=terms");
    let presenter = open_presenter(&page, &terms.title);
    page.click("Logs");
    page.turn_to(&stage);
    page.until("the room sees the logs", |page| {
        page.script("return !!document.querySelector('main.logs')", &[])
    });
    page.turn_to(&presenter);
    page.click("Table");
    page.click("Reveal answer");
    page.click("Blank screen");
    page.turn_to(&stage);
    page.until("the room sees nothing", |page| {
        page.script("return !!document.querySelector('.room-blank')", &[])
    });
    page.turn_to(&presenter);
    page.click("Blank screen");
    page.find("textbox", "Any command of the script language; Enter does it").type_in("crash S1");
    page.press(&["Enter"]);
    page.until("S1 is seen to be down", |page| has(page, "button", "Restart"));
    page.find("image", "What the room sees");
    let is_down =
        "return !!frames[0].document.querySelector('[data-server=S1][data-alive=crashed]');";
    page.until("the picture shows it", |page| page.script(is_down, &[]));
    page.turn_to(&stage);
    page.wait_until("S1 is down", |state| state.server("S1").alive == "crashed");
    let said = TERMS.split("???").nth(1).expect("it has notes");
    let said = said.split('.').next().expect("notes have a sentence").trim();
    page.until("the room sees the answer", |page| page.body().contains(said));
    assert_eq!(page.complaints(), [""; 0]);
}

#[test]
fn without_a_stage_the_presenter_says_so() {
    let page = Page::open("");
    page.open_beside("?presenter");
    page.until("it says so", |page| {
        page.find("alert", "").text().starts_with("The stage is not there.")
    });
}

#[test]
fn the_room_sees_the_broken_rule_the_alarm_the_lamps_and_the_reason() {
    let (page, _) = stage("lesson=election-safety");
    page.wish(&[("prefers-reduced-motion", "reduce")]);
    page.click("Presenter");
    page.button("Show controls");
    page.until("a property has fallen", |page| {
        page.press(&["PageDown"]);
        page.state().properties.iter().any(|(_, holds)| !holds)
    });
    for screen in [PROJECTOR, Screen { width: 960, height: 540, touch: false }] {
        page.resize(screen);
        let seen: [String; 4] = page.script(
            "return ['.banner-violation', '.banner-rules', '.lamps', '.room-reason']
                 .map((it) => document.querySelector(it)).map((it) => it.checkVisibility() ? it.innerText : '');",
            &[],
        );
        assert!(seen.iter().all(|text| !text.is_empty()), "{seen:?} at {screen:?}");
        assert!(seen[0].contains("S2 and S3 were both elected in term 2"), "{seen:?}");
    }
}
