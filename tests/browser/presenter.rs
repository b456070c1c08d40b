//! Tests the presenter window, a second window with speaker notes and controls. It drives the main
//! window, which the audience sees on the projector.

use crate::accessibility;
use crate::catalog::{lesson, pattern, t};
use crate::page::{PROJECTOR, Page, Screen};

/// Returns whether the audience sees the answer to the page's question.
fn shows_answer(page: &Page) -> bool {
    page.count("[data-explanation]") == 1
}

/// Returns whether the window shows this many steps of the lesson page as done.
fn has_done_steps(page: &Page, done: usize) -> bool {
    let body = page.body();
    pattern!("lesson-steps", done = done).is_in(&body)
        || pattern!("lesson-steps", done = done, count = 1).is_in(&body)
}

/// Opens a lesson in the main window, and returns the page and its window handle.
fn open_lesson(query: &str) -> (Page, String) {
    let page = Page::open(query);
    page.until("the lesson is open", |page| page.lesson_position().is_some());
    let window = page.window();
    (page, window)
}

/// Opens the presenter window and switches to it.
fn open_presenter(page: &Page, title: &str) -> String {
    page.find("region", title).inside().button(t!("presenter-open")).click();
    let main_window = page.window();
    page.until("there are two windows", |page| page.windows().len() == 2);
    let presenter = page.windows().into_iter().find(|window| *window != main_window);
    let presenter = presenter.expect("there is a second window");
    page.switch_to_window(&presenter);
    page.until("the presenter window is connected", |page| {
        page.has("region", t!("presenter-notes"))
    });
    page.until("the lesson is shown", |page| page.find("heading", title).text() == title);
    presenter
}

#[test]
fn either_window_can_close_without_losing_the_position() {
    let terms = lesson("terms");
    let (page, main_window) = open_lesson("lesson=terms");
    page.click(t!("lesson-explore"));
    open_presenter(&page, &terms.title);
    page.until("a step can be taken", |page| page.has("button", t!("lesson-step")));
    page.click(t!("lesson-step"));
    page.switch_to_window(&main_window);
    let moved = page.wait_until("the main window has stepped", |state| state.events > 0);
    page.until("the audience view hides the controls", |page| !page.has("button", "Crash leader"));
    assert!(page.has("region", &terms.title));
    let share: f64 = page.script(
        "return document.querySelector('main').getBoundingClientRect().height / innerHeight;",
        &[],
    );
    assert!(share > 0.75, "the stage should have most of the height: {share}");
    assert!(page.has("slider", ""), "the timeline should be visible");

    let presenter = page.windows().into_iter().find(|window| *window != main_window);
    page.switch_to_window(&presenter.expect("the presenter window is open"));
    // Suppress the window's goodbye message, because a busy browser may close the window before
    // that message is sent.
    page.script::<()>("BroadcastChannel.prototype.postMessage = () => {}", &[]);
    page.close_window();
    page.switch_to_window(&main_window);
    page.until("the controls are back", |page| page.has("button", "Crash leader"));

    let presenter = open_presenter(&page, &terms.title);
    page.until("the first step is taken", |page| has_done_steps(page, 1));
    page.press(&["PageUp"]);
    page.until("the step is reverted", |page| has_done_steps(page, 0));
    page.press(&["PageDown"]);
    page.until("the step is taken again", |page| has_done_steps(page, 1));

    page.switch_to_window(&main_window);
    page.reload();
    page.until("the lesson is restored", |page| page.lesson_position().is_some());
    page.until("the audience view is restored", |page| !page.has("button", "Crash leader"));
    assert_eq!(page.state().servers, moved.servers);
    page.switch_to_window(&presenter);
    page.until("the presenter window is connected", |page| has_done_steps(page, 1));
    page.click(t!("lesson-leave"));
    page.switch_to_window(&main_window);
    page.until("the lesson is closed", |page| page.lesson_position().is_none());
    page.press(&["Escape"]);
    page.until("the controls are shown", |page| page.has("button", "Crash leader"));
}

#[test]
fn the_presenter_controls_the_audience_view_and_the_cluster() {
    let terms = lesson("terms");
    let (page, main_window) = open_lesson("lesson=terms");
    let presenter = open_presenter(&page, &terms.title);
    page.click(t!("view-logs"));
    page.switch_to_window(&main_window);
    page.until("the audience sees the logs", |page| {
        page.script("return !!document.querySelector('main.logs')", &[])
    });
    assert!(!shows_answer(&page));
    page.switch_to_window(&presenter);
    page.click(t!("view-cluster"));
    page.click(t!("presenter-reveal"));
    page.click(t!("presenter-blank"));
    page.switch_to_window(&main_window);
    page.until("the screen is blank", |page| {
        page.script("return !!document.querySelector('.room-blank')", &[])
    });
    page.switch_to_window(&presenter);
    page.click(t!("presenter-blank"));
    page.find("textbox", t!("presenter-command")).type_text("crash S1");
    page.press(&["Enter"]);
    let command_line = page.find("textbox", t!("presenter-command"));
    page.press(&["c", "Enter", "ArrowLeft"]);
    assert!(command_line.property("value") == "c" && command_line.has_focus());
    page.press(&["Escape"]);
    assert!(!command_line.has_focus(), "Escape leaves a refused command");
    page.until("the presenter window shows the crash", |page| {
        page.has("button", t!("server-restart"))
    });
    page.find("image", t!("presenter-image"));
    let is_down =
        "return !!frames[0].document.querySelector('[data-server=S1][data-alive=crashed]');";
    page.until("the preview shows the crash", |page| page.script(is_down, &[]));
    page.switch_to_window(&main_window);
    page.wait_until("S1 has crashed", |state| state.server("S1").alive == "crashed");
    page.until("the audience sees the answer", shows_answer);
    assert_eq!(page.browser_errors(), [""; 0]);
}

#[test]
fn the_presenter_window_reports_a_missing_main_window() {
    let page = Page::open("");
    page.navigate("?presenter");
    page.until("the message appears", |page| {
        pattern!("presenter-alone").is_in(&page.find("alert", "").text())
    });
}

#[test]
fn the_audience_sees_the_disabled_rule_and_the_violation() {
    let (page, _) = open_lesson("lesson=election-safety");
    page.click(t!("presenter-open"));
    page.button(t!("present-exit"));
    page.press_until("PageDown", "a property is violated", |page| {
        page.state().properties.iter().any(|(_, holds)| !holds)
    });
    for screen in [PROJECTOR, Screen { width: 960, height: 540, touch: false }] {
        page.resize(screen);
        let seen: [String; 4] = page.script(
            "return ['.banner-violation', '.banner-rules', '.safety-chip', '.narration']
                 .map((it) => document.querySelector(it)).map((it) => it.checkVisibility() ? it.innerText : '');",
            &[],
        );
        assert!(seen.iter().all(|text| !text.is_empty()), "{seen:?} at {screen:?}");
        let violation = t!("violation-two-leaders", first = "S2", second = "S3", term = 2);
        assert!(seen[0].contains(violation), "{seen:?}");
    }
}

#[test]
fn the_present_button_enlarges_the_cards_until_the_user_exits() {
    let page = Page::open("seed=42&speed=1000");
    page.click("Pause");
    let card_width = || -> f64 {
        page.state();
        page.script("return document.querySelector('[data-server]').offsetWidth;", &[])
    };
    let (before, normal) = (page.state(), card_width());
    page.click(t!("button-present"));
    page.button(t!("presenter-open"));
    page.button(t!("button-menu"));
    assert!(card_width() > normal * 1.05, "{} is not larger than {normal}", card_width());
    assert_eq!((page.windows().len(), page.state()), (1, before));
    accessibility::check_now(&page, "in the projector view");
    page.click(t!("present-exit"));
    assert_eq!(card_width(), normal);

    // Escape first closes whatever is open.
    page.click(t!("button-present"));
    for opener in ["Split network", t!("legend-title"), t!("server-open", server = "S1")] {
        page.click(opener);
        page.press(&["Escape"]);
        assert!(page.has("button", t!("present-exit")), "Escape after {opener} left the view");
    }
    page.press(&["Escape"]);
    page.button(t!("button-present"));
}

#[test]
fn the_projector_view_is_full_screen_with_a_larger_stage_and_fewer_buttons() {
    let page = Page::open_on(crate::page::LAPTOP, "seed=42&speed=1000");
    let stage = || -> [f64; 2] {
        page.state();
        page.script("const it = document.querySelector('.stage'); return [it.offsetWidth, it.offsetHeight];", &[])
    };
    let is_full_screen = |page: &Page| page.script("return !!document.fullscreenElement;", &[]);
    let normal = stage();
    page.click(t!("button-present"));
    page.until("the page is full screen", is_full_screen);
    let projected = stage();
    // The side column keeps its width, for the sake of the log cells.
    assert!(
        projected[0] >= normal[0] && projected[1] > normal[1] * 1.05,
        "{normal:?} → {projected:?}"
    );
    assert_eq!(page.texts(".actions :is(button, input)").len(), 11);
    page.press(&["0"]);
    assert_eq!(page.texts(".actions :is(button, input)").len(), 10, "Auto needs no button");
    page.click(t!("present-exit"));
    page.until("the page has left full screen", |page| !is_full_screen(page));
}

#[test]
fn the_clock_waits_behind_a_blank_screen() {
    let page = Page::open("seed=42&speed=1000");
    page.click(t!("button-present"));
    for (key, is_playing) in
        [("b", false), ("PageDown", true), ("Space", false), ("b", false), ("b", false)]
    {
        page.press(&[key]);
        assert_eq!(page.state().playing, is_playing, "{key}");
    }
}

#[test]
fn a_blank_screen_outlasts_a_reload_of_either_window() {
    let (page, main_window) = open_lesson("lesson=terms");
    let presenter = open_presenter(&page, &lesson("terms").title);
    page.click(t!("presenter-blank"));
    for reloaded in [&presenter, &main_window] {
        page.switch_to_window(reloaded);
        page.script::<()>("window.isOld = true; location.reload();", &[]);
        page.until("the window has reloaded", |page| page.script("return !window.isOld;", &[]));
        page.switch_to_window(&presenter);
        page.until("the window is connected", |page| {
            page.has("button", t!("presenter-blank"))
                && page.button(t!("presenter-blank")).is_enabled()
        });
        page.switch_to_window(&main_window);
        page.until("the screen is blank", |page| page.count(".room-blank") == 1);
    }
}

#[test]
fn a_command_stays_in_its_field_until_it_has_run() {
    let (page, _) = open_lesson("lesson=terms");
    open_presenter(&page, &lesson("terms").title);
    let field = page.find("textbox", t!("presenter-command"));
    field.type_text("crash S9");
    page.press(&["Enter"]);
    page.until("the refusal is shown", |page| {
        page.texts(".presenter-mistake").concat().contains("S9")
    });
    assert_eq!(field.property("value"), "crash S9");
    page.press(&["Backspace", "1", "Enter"]);
    page.until("the command has run", |_| field.property("value") == "");
    page.button(t!("server-restart"));
}
