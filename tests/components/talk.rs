//! Tests the Talk panel, the bar above the stage, and what the projector and the presenter's window show
//! of a talk.

use app_state::{Action, AppState, LessonAction, Panel, TalkAction, UiAction};

use super::render::{en, page};
use super::states::{apply, fresh};

const TALK: &str = "cluster 3
bookmark \"leader <b>\"
note \"Ask first.\"
until agreed
bookmark \"Crash\" wide
crash leader";

fn with_talk() -> AppState {
    apply(fresh(3), [Action::play_script(TALK)])
}

#[test]
fn a_page_without_a_talk_has_no_bar() {
    assert!(!page(&fresh(3)).has(".talk-bar"));
    let rendered = page(&apply(fresh(3), [UiAction::TogglePanel(Panel::Talk)]));
    assert!(rendered.plain_text(".panel").contains(en!("talk-empty")));
}

#[test]
fn the_scenes_are_listed_and_the_current_one_is_named() {
    let rendered = page(&with_talk());
    let fields = rendered.all(".scene-row > input");
    let names: Vec<&str> = fields.iter().filter_map(|field| field.attr("value")).collect();
    assert_eq!(names, ["leader <b>", "Crash"]);
    assert_eq!(rendered.all(".scene-details").len(), 1);
    assert_eq!(rendered.plain_text(".scene-bar b"), "leader <b>");
    rendered.button(en!("talk-start"));
}

#[test]
fn a_recording_is_visible_until_it_is_finished() {
    let recording = apply(with_talk(), [TalkAction::RecordAgain(1)]);
    let rendered = page(&recording);
    assert_eq!(rendered.plain_text(".recording p"), en!("talk-recording", name = "Crash"));
    assert!(rendered.has(".app.no-side") && !rendered.has(".scene-bar"));
    assert!(!page(&apply(recording, [TalkAction::Finish])).has(".recording"));
}

#[test]
fn an_audience_sees_no_election_on_the_timeline_before_it_happens() {
    assert!(page(&with_talk()).has(".timeline-sign"), "the speaker sees the take while preparing");
    let presented = apply(with_talk(), [LessonAction::SetPresented(true)]);
    assert!(!page(&presented).has(".timeline-sign"));
}
