//! Presses the forward key through the whole course, and renders the page on the way.

use std::rc::Rc;

use app_state::{Forward, LessonAction};
use lesson::{Catalog, Curriculum, Lesson, Plan};

use super::super::render;
use super::super::states::fresh;
use super::tasks::lessons;

#[test]
fn the_forward_key_shows_every_page_of_every_lesson_in_order() {
    let catalog = Rc::new(Catalog::new(lessons().into_iter().map(Rc::unwrap_or_clone)));
    let curriculum = Curriculum { catalog: catalog.clone(), plan: Plan::default() };
    let mut state = fresh(3).after(LessonAction::InstallCurriculum(curriculum.into()));
    state = state.after(LessonAction::Open(catalog.lessons()[0].clone(), 0));
    let mut seen = Vec::new();
    loop {
        let reading = state.lessons().open_reading().expect("a lesson is open");
        let (done, count) = reading.steps();
        if done == count {
            let page = render::page(&state);
            let [slug, number] = ["data-lesson", "data-page"].map(|name| page.attr(".app", name));
            let place = format!("{} {}", slug.unwrap_or_default(), number.unwrap_or_default());
            assert_eq!(page.all_texts(".notice").concat(), "", "{place}");
            assert_ne!(page.all_texts(".lesson-text").concat(), "", "{place}");
            seen.push(place);
        }
        if state.forward() == Some(Forward::End) {
            break;
        }
        state = state.after(LessonAction::Forward);
        assert_eq!(state.ui().notice(), None, "after {:?}", seen.last());
    }
    seen.dedup();
    let pages = |lesson: &Rc<Lesson>| {
        let slug = lesson.slug.clone();
        (1..=lesson.pages.len()).map(move |number| format!("{slug} {number}"))
    };
    assert_eq!(seen, catalog.lessons().iter().flat_map(pages).collect::<Vec<_>>());
}
