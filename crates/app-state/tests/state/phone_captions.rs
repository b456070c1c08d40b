//! Tests that a phone shows no caption while the projector withholds it.

use app_state::{AppState, ClockAction, Forward, LessonAction};
use lesson::Track;

use super::class::{Class, lesson};
use super::plan::catalog;

/// Returns whether the projector has no narration line. A story's stylesheet hides it.
fn is_silent(projector: &AppState) -> bool {
    projector.withholds_caption() || projector.lessons().is_telling_story()
}

#[test]
fn a_phone_has_a_caption_exactly_when_the_projector_does() {
    let (mut faults, mut silent) = (Vec::new(), 0);
    for lesson in catalog("en").lessons() {
        let mut class = Class::new(Track::Core, 1);
        class.apply(0, LessonAction::Open(lesson.clone(), 0));
        loop {
            let (projector, phone) = (&class.tabs[0].state, &class.tabs[1].state);
            let reading = projector.lessons().reading().expect("a lesson is open");
            silent += usize::from(is_silent(projector));
            if phone.withholds_caption() != is_silent(projector) {
                faults.push(format!(
                    "{} {} {:?}",
                    lesson.slug,
                    reading.page() + 1,
                    reading.steps()
                ));
            }
            if reading.is_free_play() || projector.forward() == Some(Forward::End) {
                break;
            }
            class.apply(0, LessonAction::Forward);
        }
    }
    assert_eq!(faults, [""; 0]);
    assert!(silent > 300, "{silent}");
}

#[test]
fn a_phone_that_joins_during_a_setup_has_no_caption_until_the_lesson_is_left() {
    let mut class = Class::new(Track::Core, 0);
    class.apply(0, LessonAction::Open(lesson("game-0"), 3));
    class.add_phone();
    assert!(class.tabs[1].state.withholds_caption());
    class.apply(0, LessonAction::Leave);
    assert!(!class.tabs[1].state.withholds_caption());
}

#[test]
fn a_phone_does_not_narrate_the_setup_while_it_animates_the_first_step() {
    let mut class = Class::new(Track::Core, 1);
    class.apply(0, LessonAction::Open(lesson("replica-fails"), 2));
    class.apply(1, ClockAction::Animate(true));
    class.apply(0, LessonAction::Forward);
    let phone = &class.tabs[1].state;
    let animation = phone.playback().animation().expect("the delivery is animated");
    assert!(phone.withholds_caption());
    assert!(!phone.clone().after(ClockAction::FinishStep(animation.number)).withholds_caption());
}
