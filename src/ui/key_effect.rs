//! Performs the effect of a key, or of a button in the presenter's window.

use app_state::keys::{Control, Effect, ScreenEffect};
use app_state::{Action, ClockAction, LessonAction, UiAction};
use yew::Callback;

use super::shared::Shared;
use super::{browser, focus};

/// Performs an effect in the main window. `onscreen` changes the audience's screen.
pub(crate) fn perform(effect: Effect, shared: &Shared, onscreen: &Callback<ScreenEffect>) {
    match effect {
        Effect::Dispatch(
            Action::Lesson(LessonAction::Forward) | Action::Clock(ClockAction::Step),
        ) if verdict_hides_explanation() => press(Control::SeatAnswer),
        Effect::Dispatch(action) => {
            if matches!(action, Action::Ui(_)) {
                focus::close_popover();
            }
            shared.dispatch(action);
        }
        Effect::Uncover(action) => {
            shared.dispatch(UiAction::Close);
            shared.dispatch(action);
        }
        Effect::Unblank(action) => {
            onscreen.emit(ScreenEffect::ToggleBlank);
            shared.dispatch(action);
        }
        Effect::Press(control) => press(control),
        Effect::Screen(effect) => {
            // A pop-up menu would stay on top of a blank screen.
            focus::close_popover();
            onscreen.emit(effect);
        }
        Effect::Consume => {}
    }
}

/// Returns whether a page's explanation waits for a verdict's Continue button, as in a compact layout.
fn verdict_hides_explanation() -> bool {
    let button = focus::find(".lesson:has(.explained) ~ .seat:has(.seat-answers) .seat-main");
    button.is_some_and(|button| button.offset_width() > 0)
}

fn press(control: Control) {
    focus::click(match control {
        Control::Deliver => "[data-action=deliver]",
        Control::Drop => "[data-action=drop]",
        Control::Duplicate => "[data-action=duplicate]",
        Control::JumpBack => ".jump-previous",
        Control::JumpForward => ".jump-next",
        Control::Seat => ".seat-toggle, .seat-take",
        Control::SeatAnswer => ".seat-main",
        Control::FinishRecording => ".finish-recording",
        Control::ExamForward => ".exam .main",
        Control::Numbered(number) => return press_numbered(number),
        Control::Theme => return browser::toggle_theme(),
        Control::Language => {
            focus::open_popover(".menu:has(.language):not(:popover-open)");
            return focus::first(".language select");
        }
    });
}

fn press_numbered(number: u8) {
    if !focus::click(&format!(".choice[aria-keyshortcuts='{number}']:not([aria-disabled])")) {
        let card = format!("[data-server=S{number}] .card-open");
        focus::first(&card);
        focus::click(&card);
    }
}
