//! Runs the check of [`fit`] over the main states of the page, and tests the rules of the layout.

use super::fit::{self, window};
use super::{OVERLAPS, problems};
use crate::catalog::t;
use crate::page::{LAPTOP, PROJECTOR, Page, REDUCED_MOTION, Screen};
use crate::share::drop_file;

/// The parts of the main view that never scroll.
const ESSENTIAL: &str = ".actions .button, .banner, .logs:not(.large), .flight-top";

const PROJECTORS: [Screen; 3] = [PROJECTOR, window(1280, 800), window(1024, 768)];

/// Clicks an element even if the current layout hides it.
fn activate(page: &Page, action: &str) {
    page.script::<()>(&format!("document.querySelector('[data-action={action}]').click();"), &[]);
    page.state();
}

/// Opens the page at the end of a script, so that every run reaches the same state.
fn open_after(lang: &str, script: &str) -> Page {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, &format!("seed=3&speed=1&lang={lang}"));
    page.state();
    drop_file(&page, script);
    page.until("the script is open", |page| page.count(".script-bar") == 1);
    page.press(&["Space"]);
    page.wait_until("the script ends", |state| state.events > 0 && !state.playing);
    page.click(t!(lang => "script-leave"));
    page
}

fn with_leader(lang: &str) -> Page {
    open_after(lang, "cluster 5\nseed 3\nuntil leader\nrun 40ms\n")
}

/// Collects the problems of several states, so that one run reports all of them.
struct Survey<'a> {
    page: Page,
    lang: &'a str,
    found: Vec<String>,
}

impl Survey<'_> {
    fn check(&mut self, when: &str) {
        let screens = match self.page.count(".presented") {
            0 => fit::screens_for(&format!("{when} {}", self.lang)),
            _ => PROJECTORS.to_vec(),
        };
        self.check_on(&screens, when);
    }

    fn check_on(&mut self, screens: &[Screen], when: &str) {
        let found = fit::problems_on(&self.page, screens, ESSENTIAL);
        self.found.extend(found.iter().map(|problem| format!("{when}, {problem}")));
    }

    /// Goes through a replication, a crash, a split vote and a partition. The Russian talk has a
    /// typed value.
    fn demonstrate(&mut self) {
        if self.lang == "ru" {
            self.page.find("textbox", t!("ru" => "request-value")).type_text("ШИФРОВКА");
            self.check("a typed value");
            self.page.press(&["Enter", "Escape"]);
            assert_eq!(self.page.texts(".log-table .entry b"), ["ШИФРОВКА"]);
        } else {
            self.page.press(&["r"]);
        }
        self.page.script::<()>("document.querySelector('.askable').click();", &[]);
        self.check("an entry in danger");
        for when in ["an append", "a commit"] {
            activate(&self.page, "deliver-all");
            self.check(when);
        }
        self.page.press(&["c"]);
        self.page.force_split_vote();
        activate(&self.page, "deliver-all");
        self.check("a vote");
        self.page.press(&["n"]);
        self.page.click(t!(self.lang => "split-halves"));
        self.page.press(&["ArrowDown"]);
        self.check("a selected message in a partition");
    }
}

fn survey(open: impl Fn(&str) -> Page, visit: impl Fn(&mut Survey<'_>)) {
    let found = ["en", "ru"].map(|lang| {
        let mut survey = Survey { page: open(lang), lang, found: Vec::new() };
        visit(&mut survey);
        survey.found
    });
    assert!(found.iter().all(Vec::is_empty), "{found:#?}");
}

#[test]
fn a_demonstration_fits() {
    survey(with_leader, |it| {
        activate(&it.page, "show-inspector");
        it.demonstrate();
    });
}

#[test]
fn a_presented_demonstration_fits() {
    survey(with_leader, |it| {
        it.page.click(t!(it.lang => "button-present"));
        it.page.button(t!(it.lang => "present-exit"));
        it.demonstrate();
    });
}

/// The sizes lie on both sides of the height at which the sideways layout ends. The last two are
/// stacked, and show the log table as well as the inspector.
#[test]
fn the_inspector_fits_on_a_short_touch_screen() {
    let sizes = [(1022, 409), (961, 470), (961, 471), (979, 490), (741, 749), (705, 719)];
    let screens = sizes.map(|(width, height)| Screen { width, height, touch: true });
    survey(with_leader, |survey| {
        activate(&survey.page, "show-inspector");
        survey.page.press(&["r"]);
        survey.page.script::<()>("document.querySelector('.askable').click();", &[]);
        survey.check_on(&screens, "an entry in danger");
    });
}

#[test]
fn every_panel_fits() {
    survey(with_leader, |it| {
        for (nth, key) in ["n", "w", "g", "x", "s", "b", "f", "u", "?"].into_iter().enumerate() {
            it.page.press(&[key]);
            // The panels share one frame, so they take turns with the screens.
            let screens = fit::screens_for(key).into_iter().skip(nth % 3).step_by(3);
            it.check_on(&screens.collect::<Vec<_>>(), &format!("the panel for key {key}"));
            assert_eq!(problems(&it.page, OVERLAPS), [""; 0]);
            it.page.press(&["Escape"]);
        }
    });
}

#[test]
fn long_logs_with_high_terms_fit_beside_the_state_column() {
    let boot = |server: u32| {
        let length = if server == 5 { 20 } else { 120 };
        let log: Vec<_> = (0..length).map(|nth| format!("m@{}", 100 + nth / 9)).collect();
        format!("boot! S{server} term 147 log {}\n", log.join(" "))
    };
    let script = format!(
        "cluster 5\nseed 3\n{}crash S5\nuntil leader\nrequest \"longest-value-16\"\nrun 100ms\npause S4\n",
        [1, 2, 3, 4, 5].map(boot).concat()
    );
    let visit = |it: &mut Survey<'_>| {
        assert!(it.page.state().servers.iter().any(|it| it.term > 100 && it.commit > 100));
        it.check("the log table");
        assert_eq!(it.page.count("th.log-extra"), 2, "{:#?}", it.found);
        it.page.press(&["l"]);
        it.check("the Logs view");
    };
    survey(|lang| open_after(lang, &script), visit);
}

#[test]
fn a_violation_fits() {
    let script = "cluster 5\nseed 3\nbreak vote-once\ntimeout S1\ntimeout S2\nrun 100ms\n";
    let visit = |it: &mut Survey<'_>| {
        assert_eq!(it.page.count(".banner-violation"), 1);
        it.check("a violation");
    };
    survey(|lang| open_after(lang, script), visit);
}

#[test]
fn the_longest_narration_fits() {
    let page = with_leader("ru");
    // A sentence has at most about 190 characters in English, and a third more in Russian.
    page.script::<()>(
        "const line = document.querySelector('.narration');
         line.append(` ${line.textContent}`.repeat(20).slice(0, 260 - line.textContent.length));",
        &[],
    );
    fit::assert_fits(&page, "with a long narration", ESSENTIAL);
}

#[test]
fn the_toolbar_collapses_only_for_lack_of_width() {
    let page = with_leader("ru");
    // The last screen is a laptop at 200% zoom.
    for screen in fit::screens().into_iter().chain([window(683, 325)]) {
        page.resize(screen);
        assert_eq!(fit::problems(&page, ESSENTIAL), [""; 0], "{screen:?}");
        let is_whole = page.texts("[data-action=split-vote]").len() == 1;
        assert!(is_whole || screen.width < 680, "{screen:?}");
    }
}

/// Returns the edges of the visible elements that match, as fractions of the window's width.
fn edges(page: &Page, selector: &str) -> Vec<f64> {
    page.state();
    page.script(
        "return [...document.querySelectorAll(arguments[0])].filter((it) => it.checkVisibility())
           .map((it) => it.getBoundingClientRect())
           .flatMap((it) => [it.left, it.top, it.right, it.bottom].map((edge) => edge / innerWidth));",
        &[selector.into()],
    )
}

#[test]
fn present_shows_the_same_picture_at_every_resolution() {
    let page = with_leader("en");
    page.click(t!("button-present"));
    page.button(t!("present-exit"));
    page.press(&["r"]);
    activate(&page, "deliver-all");
    for (width, height) in [(1280, 720), (1280, 800), (1024, 768)] {
        let [small, medium, large] = [2, 3, 6].map(|halves| {
            page.resize(window(width * halves / 2, height * halves / 2));
            edges(&page, ".card, .logs .entry, .narration, .step-result, .flight, .actions .button")
        });
        for other in [medium, large] {
            assert_eq!(small.len(), other.len());
            let shift = small.iter().zip(other).map(|(a, b)| (a - b).abs()).fold(0.0, f64::max);
            assert!(shift < 0.01, "at {width}:{height}, an edge moves by {shift} of the width");
        }
    }
}

#[test]
fn present_keeps_the_log_cells_large_and_still() {
    let page = with_leader("en");
    let cell_sizes = || {
        [PROJECTOR, LAPTOP, window(1024, 768), window(1366, 650)].map(|screen| {
            page.resize(screen);
            let cell = edges(&page, "[data-log-row=S1] [data-index='1']");
            [cell[2] - cell[0], cell[3] - cell[1]].map(|share| share * f64::from(screen.width))
        })
    };
    let ordinary = cell_sizes();
    page.click(t!("button-present"));
    page.button(t!("present-exit"));
    let presented = cell_sizes();
    for (before, after) in ordinary.as_flattened().iter().zip(presented.as_flattened()) {
        assert!(after + 0.5 >= *before, "{ordinary:?} became {presented:?}");
    }
    page.press(&["r"]);
    for _ in 0..2 {
        activate(&page, "deliver-all");
        for (before, after) in presented.as_flattened().iter().zip(cell_sizes().as_flattened()) {
            assert!((after - before).abs() < 1.0, "{before} px became {after} px");
        }
    }
}

#[test]
fn the_list_uses_free_room_but_does_not_move_under_the_pointer() {
    let page = with_leader("en");
    let top = || edges(&page, "[data-action=deliver-all]")[1];
    page.point_at(".header h1");
    let with_few = top();
    page.press(&["r", "k", "k"]);
    let with_many = top();
    assert!(with_many < with_few);
    for _ in 0..2 {
        page.click(t!("flight-deliver-all"));
        assert!((top() - with_many).abs() < 0.001);
        assert_eq!(fit::problems(&page, ESSENTIAL), [""; 0]);
    }
}

#[test]
fn the_check_reports_each_kind_of_fault() {
    let page = with_leader("en");
    for (selector, style, expected) in [
        (".step-panel", "max-height: 2rem", "overflows div .step-panel"),
        (".step-panel", "max-height: 2rem; background: none", "scrolls without a cue"),
        ("[data-action=request]", "max-width: 1rem; min-width: 0", "overflows button"),
        (".timeline", "translate: 0 -3.5rem; pointer-events: none", "is covered by"),
        (".actions", "translate: 0 2rem", "leaves the window"),
    ] {
        let set = |style: &str| {
            let script = "document.querySelector(arguments[0]).style = arguments[1];";
            page.script::<()>(script, &[selector.into(), style.into()]);
        };
        set(style);
        let found = fit::problems(&page, "");
        assert!(found.iter().any(|it| it.contains(expected)), "{expected}: {found:#?}");
        set("");
    }
}
