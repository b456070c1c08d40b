//! A workshop led by two keys: its plan is made, shared, followed and left.

use std::fs;
use std::path::Path;
use std::rc::Rc;

use app_state::{ACT_READER, AppState, ClockAction, Forward, LessonAction, Panel, UiAction};
use cluster::Settings;
use lesson::{Catalog, Curriculum, Plan, read};

use crate::page::{LAPTOP, PROJECTOR, Page};

/// Steps are taken at once.
const STILL: &[(&str, &str)] = &[("prefers-reduced-motion", "reduce")];

/// The role-play on paper, as README.md has it: 45 minutes.
const ROLE_PLAY: &str = "game-0,your-sheet,game-1,game-2,game-3,game-4,game-5";

fn catalog(lang: &str) -> Catalog {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("static/lessons").join(lang);
    let files = fs::read_dir(folder).expect("the lessons can be listed");
    let lesson = |path: &Path| {
        let slug = path.file_stem().expect("a file has a name").to_string_lossy().into_owned();
        read(&slug, &fs::read_to_string(path).expect("a lesson is text")).expect("it can be read")
    };
    Catalog::new(files.map(|file| lesson(&file.expect("the folder can be read").path())))
}

/// How often the key is pressed that leads through a plan.
fn presses(catalog: Catalog, plan: &str) -> usize {
    let plan = Plan::read(plan, &catalog).0;
    let curriculum = Rc::new(Curriculum { catalog: catalog.into(), plan });
    let session = AppState::new(Settings::default()).expect("the settings are in order");
    let session = session
        .after(ClockAction::Animate(false))
        .after(LessonAction::Follow(curriculum, &ACT_READER));
    let mut session = session.after(UiAction::TogglePanel(Panel::Plan));
    let mut presses = 0;
    while session.forward() != Some(Forward::End) {
        session = session.after(LessonAction::Forward);
        presses += 1;
    }
    presses
}

fn has(page: &Page, role: &str, name: &str) -> bool {
    !page.whole().find_all(role, name).is_empty()
}

/// Which lesson is read, and which of its pages, from 1.
fn place(page: &Page) -> Option<(String, String)> {
    page.script(
        "const it = document.querySelector('[data-lesson]')?.dataset;
         return it ? [it.lesson, it.page] : null;",
        &[],
    )
}

fn leads(lang: &str, start: &str, end: &str, plan: &str) {
    let catalog = catalog(lang);
    let slugs: Vec<&str> = plan.split(',').collect();
    let last = catalog.get(slugs[slugs.len() - 1]).expect("there is such a lesson");
    let last = Some((last.slug.clone(), last.pages.len().to_string()));
    let presses = presses(catalog, plan);
    let page = Page::open_with(LAPTOP, STILL, &format!("lang={lang}&plan={plan}"));
    page.until("the plan can be started", |page| has(page, "button", start));
    page.repeat("PageDown", presses - 1);
    page.until("the last page is read", |page| place(page) == last);
    page.press(&["PageDown"]);
    page.until("the plan has come to its end", |page| page.body().contains(end));
    // More presses do no harm.
    page.press(&["PageDown", "PageDown"]);
    assert!(page.body().contains(end));
    page.repeat("PageUp", presses);
    page.until("the plan can be started again", |page| has(page, "button", start));
    assert_eq!(place(&page), Some((slugs[0].to_owned(), "1".to_owned())));
    assert_eq!(page.complaints(), [""; 0]);
}

const PLANS: [&str; 4] =
    [ROLE_PLAY, "terms,game-1", "election-safety,log-matching,leader-completeness", "old-term"];

#[test]
fn two_keys_lead_through_plans_in_english() {
    let (start, end) = ("Start the plan", "This was the last lesson.");
    for plan in PLANS {
        leads("en", start, end, plan);
    }
}

#[test]
fn two_keys_lead_through_plans_in_russian() {
    let (start, end) = ("Начать по плану", "Это был последний урок.");
    for plan in PLANS {
        leads("ru", start, end, plan);
    }
}

#[test]
fn two_keys_lead_through_plans_in_chinese() {
    let (start, end) = ("开始课程安排", "这是最后一课。");
    for plan in PLANS {
        leads("zh", start, end, plan);
    }
}

#[test]
fn a_plan_is_made_and_started_from_the_list() {
    let catalog = catalog("en");
    let [terms, problem] = ["terms", "problem"].map(|slug| catalog.get(slug).expect("it exists"));
    let page = Page::open_with(PROJECTOR, STILL, "");
    page.click("Lessons");
    for title in [&terms.title, &problem.title] {
        page.until("the list is there", |page| has(page, "checkbox", &format!("Plan: {title}")));
        page.find("checkbox", &format!("Plan: {title}")).click();
    }
    let plan = |page: &Page| page.find("region", "Plan").text();
    let sum = format!("2 lessons, {} min", terms.minutes + problem.minutes);
    page.until("the plan has both", |page| plan(page).contains(&sum));
    page.click(&format!("Earlier: {}", problem.title));
    let order = |page: &Page| {
        let text = plan(page);
        text.find(&problem.title).cmp(&text.find(&terms.title))
    };
    page.until("they have changed places", |page| order(page).is_lt());

    // What is only kept is not followed: the course goes on.
    let last = problem.pages.len();
    page.go_to(&format!("?lesson=problem&page={last}"));
    page.until("the lesson is open", |page| place(page).is_some());
    let next = &catalog.after("problem").expect("others follow").title;
    let title = |page: &Page| page.find("region", &problem.title).text();
    page.until("the lesson is over", |page| {
        has(page, "button", "Next lesson") || {
            page.press(&["PageDown"]);
            false
        }
    });
    assert!(title(&page).contains(next), "{}", title(&page));

    page.click("Lessons");
    page.until("the plan is kept", |page| plan(page).contains(&sum));
    page.click("Start the plan");
    let first = Some(("problem".to_owned(), "1".to_owned()));
    page.until("its first lesson is open", |page| place(page) == first);
    page.until("it is named", |page| title(page).contains("lesson 1 of 2"));
    page.reload();
    page.until("it is followed after a reload", |page| title(page).contains("lesson 1 of 2"));
    page.click(&format!("Plan: lesson 1 of 2, {} min left", terms.minutes + problem.minutes));
    page.click("Leave the plan");
    page.until("it is left", |page| !title(page).contains("lesson 1 of 2"));
    assert_eq!(page.script::<String>("return location.search", &[]).find("plan="), None);
}

#[test]
fn the_link_of_a_plan_opens_with_it_and_tells_what_is_unknown() {
    let page = Page::open("plan=terms,nonsense,problem");
    let plan = |page: &Page| page.find("region", "Plan").text();
    page.until("the plan is there", |page| plan(page).contains("2 lessons"));
    assert!(plan(&page).contains("nonsense"));
    let problem = catalog("en").get("problem").expect("it exists").title.clone();
    let links = page.find("region", "Plan").buttons();
    links.into_iter().find(|it| it.label().starts_with(&problem)).expect("it is a link").click();
    let there = Some(("problem".to_owned(), "1".to_owned()));
    page.until("the lesson is open", |page| place(page) == there);
}

#[test]
fn the_keys_that_lead_on_belong_to_the_list_of_lessons_while_it_is_open() {
    let page = Page::open_with(LAPTOP, STILL, "lesson=terms");
    page.until("the lesson is open", |page| place(page).is_some());
    let before = (page.state().events, place(&page));
    page.press(&["e"]);
    page.until("the list is there", |page| has(page, "searchbox", ""));
    let turned = "return document.querySelector('.lessons-columns').scrollTop;";
    page.press(&["PageDown", "ArrowRight", "c", " "]);
    page.until("the list is turned", |page| page.script::<f64>(turned, &[]) > 100.0);
    page.press(&["Escape"]);
    assert_eq!((page.state().events, place(&page)), before);
}
