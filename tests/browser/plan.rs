//! Tests creating, sharing, following, printing and leaving a sequence of lessons.
//!
//! A *track* is a built-in sequence, and a *plan* is one that the user puts together. A *clicker*
//! is a presentation remote, which sends PageDown and PageUp.

use std::rc::Rc;

use app_state::{AppState, ClockAction, Forward, LessonAction, Panel, UiAction};
use cluster::Settings;
use lesson::{Catalog, Curriculum, Plan, Track};

use crate::accessibility;
use crate::catalog::{lesson_catalog, pattern, t};
use crate::page::{LAPTOP, PHONE, PROJECTOR, Page, REDUCED_MOTION};

/// Returns how many times the user has to press PageDown to finish a plan.
fn count_presses(catalog: Catalog, plan: &str) -> usize {
    let plan = Plan::read(plan, &catalog).0;
    let curriculum = Rc::new(Curriculum { catalog: catalog.into(), plan });
    let state = AppState::new(Settings::default()).expect("the default settings are valid");
    let state =
        state.after(ClockAction::Animate(false)).after(LessonAction::InstallCurriculum(curriculum));
    let mut state = state.after(UiAction::TogglePanel(Panel::Plan));
    let mut presses = 0;
    while state.forward() != Some(Forward::End) {
        state = state.after(LessonAction::Forward);
        presses += 1;
    }
    presses
}

fn click_through(lang: &str, plan: &str) {
    let (start, end) = (t!(lang => "plan-start"), t!(lang => "track-next"));
    let catalog = lesson_catalog(lang);
    let slugs: Vec<&str> = plan.split(',').collect();
    let last = catalog.get(slugs[slugs.len() - 1]).expect("the lesson exists");
    let last = Some((last.slug.clone(), last.pages.len()));
    let presses = count_presses(catalog, plan);
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, &format!("lang={lang}&plan={plan}"));
    page.until("the plan can be started", |page| page.has("button", start));
    page.repeat("PageDown", presses - 1);
    page.until("the last page is open", |page| page.lesson_position() == last);
    page.press(&["PageDown"]);
    page.until("the plan has ended", |page| page.body().contains(end));
    // Further presses have no effect.
    page.press(&["PageDown", "PageDown"]);
    assert!(page.body().contains(end));
    page.repeat("PageUp", presses);
    page.until("the plan can be started again", |page| page.has("button", start));
    assert_eq!(page.lesson_position(), Some((slugs[0].to_owned(), 1)));
    assert_eq!(page.browser_errors(), [""; 0]);
}

#[test]
fn a_clicker_goes_through_a_plan_and_back() {
    click_through("en", "terms,game-1");
}

#[test]
fn a_plan_is_created_and_started_from_the_list() {
    let catalog = lesson_catalog("en");
    let [terms, problem] =
        ["terms", "problem"].map(|slug| catalog.get(slug).expect("the lesson exists"));
    let page = Page::open_with(PROJECTOR, REDUCED_MOTION, "");
    page.click(t!("button-lessons"));
    page.find("searchbox", t!("lessons-search"));
    for lesson in [terms, problem] {
        page.until("the topic can be unfolded", |page| {
            let buttons = page.find("region", t!("lessons-title")).buttons();
            let topic = buttons.into_iter().find(|it| it.label().starts_with(&lesson.chapter));
            topic.inspect(|topic| topic.click()).is_some()
        });
        let title = &lesson.title;
        page.until("the lesson list is open", |page| {
            page.has("checkbox", t!("plan-tick", title = title))
        });
        page.find("checkbox", t!("plan-tick", title = title)).click();
    }
    let plan = |page: &Page| page.find("region", t!("plan-title")).text();
    let minutes = terms.minutes + problem.minutes;
    let sum = t!("lessons-sum", count = 2, minutes = minutes);
    let progress = t!("plan-progress", lesson = 1, count = 2, minutes = minutes);
    page.until("the plan has both lessons", |page| plan(page).contains(sum));
    page.click(t!("plan-earlier", title = problem.title));
    let order = |page: &Page| {
        let text = plan(page);
        text.find(&problem.title).cmp(&text.find(&terms.title))
    };
    page.until("the lessons have swapped places", |page| order(page).is_lt());

    // A plan that is saved but not started does not change the order of the course.
    let last = problem.pages.len();
    page.go_to(&format!("?lesson=problem&page={last}"));
    page.until("the lesson is open", |page| page.lesson_position().is_some());
    let next = &catalog.after("problem").expect("another lesson follows").slug;
    let title = |page: &Page| page.find("region", &problem.title).text();
    page.press_until("PageDown", "the lesson is over", |page| {
        page.has("button", t!("lesson-open-next"))
    });
    page.click(t!("lesson-open-next"));
    wait_for_lesson(&page, next);

    page.click(t!("button-lessons"));
    page.until("the plan is remembered", |page| plan(page).contains(sum));
    page.click(t!("plan-start"));
    let first = Some(("problem".to_owned(), 1));
    page.until("the first lesson is open", |page| page.lesson_position() == first);
    page.until("the plan's progress is shown", |page| title(page).contains(progress));
    page.reload();
    page.until("the plan survives a reload", |page| title(page).contains(progress));
    page.click(progress);
    page.click(t!("plan-leave"));
    page.until("the plan's progress is gone", |page| !title(page).contains(progress));
    assert_eq!(page.script::<String>("return location.search", &[]).find("plan="), None);
}

#[test]
fn a_plan_link_opens_the_plan_and_reports_unknown_lessons() {
    let page = Page::open("plan=terms,nonsense,problem");
    let plan = |page: &Page| page.find("region", t!("plan-title")).text();
    page.until("the plan is shown", |page| pattern!("lessons-sum", count = 2).is_in(&plan(page)));
    assert!(plan(&page).contains("nonsense"));
    let problem = lesson_catalog("en").get("problem").expect("the lesson exists").title.clone();
    let links = page.find("region", t!("plan-title")).buttons();
    links
        .into_iter()
        .find(|it| it.label().starts_with(&problem))
        .expect("the lesson is listed")
        .click();
    let position = Some(("problem".to_owned(), 1));
    page.until("the lesson is open", |page| page.lesson_position() == position);
}

#[test]
fn page_keys_scroll_the_lesson_list_while_it_is_open() {
    let page = Page::open_with(PHONE, REDUCED_MOTION, "lesson=terms");
    page.until("the lesson is open", |page| page.lesson_position().is_some());
    let before = (page.state().events, page.lesson_position());
    page.press(&["e"]);
    page.until("the lesson list is open", |page| page.has("searchbox", ""));
    let scroll_top = "return document.querySelector('.lessons-columns').scrollTop;";
    page.press(&["PageDown", "ArrowRight", "c", " "]);
    page.until("the list has scrolled", |page| page.script::<f64>(scroll_top, &[]) > 100.0);
    page.press(&["Escape"]);
    assert_eq!((page.state().events, page.lesson_position()), before);
}

fn wait_for_lesson(page: &Page, slug: &str) {
    page.until(slug, |page| page.lesson_position().is_some_and(|(open, _)| open == slug));
}

#[test]
fn a_track_decides_the_next_lesson_and_survives_a_reload() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "seed=7");
    page.click(t!("button-lessons"));
    let start = t!("track-action", action = t!("track-start"), track = t!("track-overview"));
    page.find("button", start);
    accessibility::check_now(&page, "with the tracks");
    page.click(start);
    wait_for_lesson(&page, "first-minute");
    page.click(t!("story-skip"));
    wait_for_lesson(&page, "game-2");
    page.reload();
    wait_for_lesson(&page, "game-2");
    page.press(&["PageDown"; 6]);
    let position = page.lesson_position();
    page.go_to("?track=15");
    page.click(t!("track-continue"));
    page.until("the link continues", |page| page.lesson_position() == position);
    page.press_until("PageDown", "the lesson is over", |page| {
        page.has("button", t!("lesson-open-next"))
    });
    page.click(t!("lesson-open-next"));
    wait_for_lesson(&page, "client");
    page.press(&["e"]);
    page.click(t!("track-action", action = t!("track-continue"), track = t!("track-overview")));
    page.press_until("PageDown", "the plan is over", |page| page.has("button", t!("plan-finish")));
    page.click(t!("plan-finish"));
    let score = t!("lesson-first-tries", right = 0, count = 14);
    page.until("the score is shown", |page| page.body().contains(score));
    page.click(t!("track-leave"));
    page.until("the URL has no track", |page| {
        !page.script::<String>("return location.search", &[]).contains("track=")
    });
}

#[test]
fn a_track_link_opens_its_overview_or_reports_an_unknown_track() {
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "track=workshop");
    page.find("region", t!("track-workshop"));
    page.click(t!("plan-start"));
    wait_for_lesson(&page, Track::Workshop.slugs()[0]);
    let page = Page::open("track=30");
    page.until("the value is reported", |page| page.status().contains("track=30"));
}

#[test]
fn a_handout_link_prints_the_whole_track() {
    let catalog = lesson_catalog("en");
    let lessons = Track::Overview.plan(&catalog).lessons(&catalog);
    let pages = lessons.iter().flat_map(|lesson| &lesson.pages);
    let explanations = pages.filter(|page| !page.explanation().is_empty()).count();
    let pictures: usize = lessons.iter().map(|lesson| lesson.key_moments().len()).sum();
    let page = Page::open_with(LAPTOP, REDUCED_MOTION, "handout=15");
    page.find("button", t!("handout-print"));
    assert_eq!(
        [page.count(".handout .explanation"), page.count(".moment")],
        [explanations, pictures]
    );
    assert!(page.count(".handout dt") > 0);
    accessibility::check_now(&page, "in the handout");
    let sheets = page.print().len();
    assert!((3..=10).contains(&sheets), "{sheets} sheets");
    let text = |page: &Page| -> String {
        page.script("return document.querySelector('.handout').innerText;", &[])
    };
    assert!(text(&page).contains('✓') && !text(&page).contains("(click"));
    page.find("checkbox", t!("handout-answers")).click();
    page.until("the answers are gone", |page| page.count(".handout .explanation") == 0);
    assert!(page.count(".unanswered") > 0 && !text(&page).contains('✓'));
    assert!(!text(&page).contains("has its reply") && page.count(".moment") == 2);
    page.click(t!("button-close"));
    page.find("searchbox", t!("lessons-search"));
    page.until("the URL has no handout", |page| {
        !page.script::<String>("return location.search", &[]).contains("handout=")
    });
}
