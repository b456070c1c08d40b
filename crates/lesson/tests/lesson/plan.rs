//! Lesson plans: parsing, ordering and progress.

use std::rc::Rc;

use lesson::{Catalog, Curriculum, Lesson, MAX_PLAN, Plan, PlanProgress, minutes, read};

fn lesson(slug: &str, order: u32) -> Lesson {
    let text = format!(
        "---\ntitle: {slug}\nsummary: S\nminutes: {order}\norder: {order}\n---\n\nOne.\n\n---\n\nTwo.\n"
    );
    read(slug, &text).expect("the lesson is valid")
}

fn curriculum(plan: &str) -> Curriculum {
    Curriculum { plan: Plan::read(plan, &catalog()).0, catalog: catalog().into() }
}

fn catalog() -> Catalog {
    Catalog::new([lesson("a", 1), lesson("b", 2), lesson("c", 3)])
}

#[test]
fn a_plan_round_trips_through_text() {
    let (plan, omitted) = Plan::read(" c , a,,c", &catalog());
    assert_eq!(plan.to_text(), "c,a");
    assert!(omitted.unknown.is_empty() && omitted.too_many == 0);
    assert_eq!(minutes(&plan.lessons(&catalog())), 4);
    assert!(Plan::read("", &catalog()).0.is_empty());
}

#[test]
fn unknown_and_excess_slugs_are_reported() {
    let (plan, omitted) = Plan::read("a,nonsense,<b>,b", &catalog());
    assert_eq!(plan.to_text(), "a,b");
    assert_eq!(omitted.unknown, ["nonsense", "<b>"]);
    let many: Vec<_> = (0..MAX_PLAN + 5).map(|nth| format!("x{nth}")).collect();
    let (plan, omitted) = Plan::read(&many.join(","), &catalog());
    assert!(plan.is_empty());
    assert_eq!((omitted.unknown.len(), omitted.too_many), (MAX_PLAN, 5));
}

#[test]
fn lessons_can_be_added_moved_and_removed() {
    let plan = Plan::default().toggled("a").toggled("b").toggled("c");
    assert_eq!(plan.clone().moved("c", true).to_text(), "a,c,b");
    assert_eq!(plan.clone().moved("a", false).to_text(), "b,a,c");
    for (slug, earlier) in [("a", true), ("c", false), ("x", true)] {
        assert_eq!(plan.clone().moved(slug, earlier), plan);
    }
    assert_eq!(plan.toggled("b").to_text(), "a,c");
    let full = (0..MAX_PLAN).fold(Plan::default(), |plan, nth| plan.toggled(&nth.to_string()));
    assert!(full.is_full());
    assert_eq!(full.clone().toggled("a"), full);
}

#[test]
fn the_next_lesson_follows_the_plan() {
    let neighbors = |plan: &str, slug| {
        let curriculum = curriculum(plan);
        let slug_of = |lesson: Option<&Rc<Lesson>>| lesson.map(|lesson| lesson.slug.clone());
        (slug_of(curriculum.before(slug)), slug_of(curriculum.after(slug)))
    };
    let some = |slug: &str| Some(slug.to_owned());
    assert_eq!(neighbors("", "b"), (some("a"), some("c")));
    assert_eq!(neighbors("c,a", "c"), (None, some("a")));
    assert_eq!(neighbors("c,a", "a"), (some("c"), None));
    // A lesson outside the plan follows the course order.
    assert_eq!(neighbors("c,a", "b"), (some("a"), some("c")));
}

#[test]
fn progress_counts_lessons_and_remaining_minutes() {
    let progress = |slug, page| curriculum("c,a,b").progress(slug, page);
    let at_lesson = |lesson, minutes_left| Some(PlanProgress { lesson, count: 3, minutes_left });
    assert_eq!(progress("c", 0), at_lesson(1, 6));
    // Half of the pages take half of the minutes, rounded up.
    assert_eq!(progress("c", 1), at_lesson(1, 5));
    assert_eq!(progress("b", 1), at_lesson(3, 1));
    assert_eq!(curriculum("c,a").progress("b", 0), None);
}
