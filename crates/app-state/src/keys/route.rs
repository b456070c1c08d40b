//! Adapts a shortcut to the open panel, so that nothing happens where nobody can see it.

use super::press::{KeyPress, Screen, Window};
use super::table::{Control, Effect, ScreenEffect};
use crate::action::{Action, ClockAction, LessonAction, SeatAction, TravelAction, UiAction};
use crate::lesson::Forward;
use crate::state::AppState;
use crate::ui::Panel;

impl AppState {
    /// Returns the effect of a key in either window, or `None` if the key is left to the focused
    /// element and the browser.
    #[must_use]
    pub fn route_key(&self, press: &KeyPress, screen: Screen) -> Option<Effect> {
        let may_exit = screen == Screen::Projected && press.window == Window::Main;
        let is_remote = press.is_clicker(screen) || press.window == Window::Presenter;
        let has_audience = screen == Screen::Projected || self.lessons.has_audience();
        // No clicker sends Shift, so with it the right arrow still steps through a detour.
        let may_be_clicker =
            !press.has_shift && (press.is_clicker(screen) || self.lessons.has_audience());
        let has_talk = !self.talk().scenes.is_empty() || self.recording().is_some();
        match press.shortcut(screen)? {
            // Without a talk, these keys scroll.
            _ if matches!(&*press.key, "Home" | "End") && !has_talk => None,
            Effect::Dispatch(Action::Ui(UiAction::TogglePanel(_) | UiAction::Open(_)))
                if screen == Screen::Embedded =>
            {
                None
            }
            Effect::Dispatch(Action::Ui(UiAction::Close))
                if may_exit && self.has_nothing_open() =>
            {
                Some(Effect::Screen(ScreenEffect::Exit))
            }
            Effect::Dispatch(_)
                if press.key == "ArrowRight" && self.arrow_is_forward_key_if(may_be_clicker) =>
            {
                self.route(Effect::Dispatch(LessonAction::Forward.into()), is_remote)
            }
            Effect::Dispatch(_)
                if press.key == "ArrowLeft" && may_be_clicker && self.scene_step().is_some() =>
            {
                self.route(Effect::Dispatch(LessonAction::Backward.into()), is_remote)
            }
            // The key that leads to a recording also ends it.
            Effect::Dispatch(Action::Ui(UiAction::Open(Panel::Talk))) if press.is_repeat => {
                Some(Effect::Consume)
            }
            Effect::Dispatch(Action::Ui(UiAction::Open(Panel::Talk)))
                if self.recording().is_some() =>
            {
                self.route(Effect::Press(Control::FinishRecording), is_remote)
            }
            Effect::Screen(ScreenEffect::ToggleBlank)
                if self.recording().is_some()
                    && screen == Screen::Projected
                    && press.key.eq_ignore_ascii_case("b") =>
            {
                self.route(Effect::Press(Control::FinishRecording), is_remote)
            }
            // In front of an audience, the key that submits an answer also reveals one.
            Effect::Press(Control::SeatAnswer) if has_audience && !self.has_seat_answer() => {
                self.route(Effect::Screen(ScreenEffect::Reveal), is_remote)
            }
            effect => self.route(effect, is_remote),
        }
    }

    /// Returns the effect of a button in the presenter's window, which is that of its key.
    #[must_use]
    pub fn route_remote(&self, effect: Effect) -> Option<Effect> {
        self.route(effect, true)
    }

    /// Adapts an effect to the open panel. If it `is_remote`, the user is not at this window's
    /// keyboard, and so cannot close the panel first.
    fn route(&self, effect: Effect, is_remote: bool) -> Option<Effect> {
        let awaits_answer =
            || self.playback.prompt().is_some() || self.forward() == Some(Forward::Reveal);
        match (effect, self.ui.panel().filter(|panel| panel.covers_stage())) {
            (Effect::Screen(ScreenEffect::Reveal), _) if awaits_answer() => {
                self.route(Effect::Dispatch(SeatAction::Reveal.into()), is_remote)
            }
            (Effect::Dispatch(action), Some(cover)) => self.route_covered(action, cover, is_remote),
            (effect @ Effect::Press(Control::Theme | Control::Language), _) => Some(effect),
            (Effect::Press(_) | Effect::Screen(ScreenEffect::Reveal), Some(_)) => None,
            (effect, _) => Some(effect),
        }
    }

    fn route_covered(&self, action: Action, cover: Panel, is_remote: bool) -> Option<Effect> {
        let is_forward = matches!(
            action,
            Action::Lesson(LessonAction::Forward) | Action::Clock(ClockAction::Step)
        );
        let navigates = is_forward
            || matches!(
                action,
                Action::Lesson(LessonAction::Backward) | Action::Travel(TravelAction::Back)
            );
        let is_visible = match &action {
            Action::Ui(UiAction::Close | UiAction::TogglePanel(Panel::Props)) => true,
            // The up and down arrows scroll the panel.
            Action::Ui(UiAction::CycleMessage(_)) => return None,
            Action::Ui(
                UiAction::ToggleView(_) | UiAction::ToggleRoles | UiAction::ToggleSideColumn,
            ) if is_remote => false,
            Action::Ui(_) => cover != Panel::Props,
            Action::Clock(ClockAction::PlayPause) => cover == Panel::Plan,
            _ => navigates && matches!(cover, Panel::Plan | Panel::Room),
        };
        if is_visible {
            Some(Effect::Dispatch(action))
        } else if is_forward && cover == Panel::Exam {
            Some(Effect::Press(Control::ExamForward))
        } else if !is_remote || self.is_stage_replaced() {
            // A stray key must not end an activity that a whole room takes part in.
            None
        } else if navigates {
            Some(Effect::Dispatch(UiAction::Close.into()))
        } else {
            Some(Effect::Uncover(action))
        }
    }

    /// Returns whether the user of a seat has an answer to submit, or a verdict to dismiss.
    fn has_seat_answer(&self) -> bool {
        self.playback.prompt().map_or(self.seats.verdict().is_some(), |prompt| prompt.is_answered())
    }

    fn has_nothing_open(&self) -> bool {
        let mut closed = self.ui.clone();
        closed.close_all();
        closed == self.ui && self.shown_deviation().is_none()
    }
}
