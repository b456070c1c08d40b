//! The table of shortcuts. Each has the same effect as a visible button.

use cluster::Command;
use share::View;

use super::press::{Claim, KeyPress, Screen};
use crate::action::{Action, ClockAction, ClusterAction, LessonAction, TravelAction, UiAction};
use crate::ui::Panel;

/// The effect of a key, or of a button in the presenter's window.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Effect {
    /// Dispatches an action.
    Dispatch(Action),
    /// Closes the panel that covers the stage, and then dispatches an action.
    Uncover(Action),
    /// Restores the blanked screen, and then dispatches an action.
    Unblank(Action),
    /// Operates a control, if it is on the page.
    Press(Control),
    /// Changes the audience's screen.
    Screen(ScreenEffect),
    /// Does nothing, but keeps the key from the browser.
    Consume,
}

/// A control whose effect depends on state that only its component has.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Control {
    /// The selected message's Deliver button.
    Deliver,
    /// Its Drop button.
    Drop,
    /// Its Duplicate button.
    Duplicate,
    /// The timeline's jump to the previous event of the selected kind.
    JumpBack,
    /// The jump to the next one.
    JumpForward,
    /// The button that takes or leaves a server's seat.
    Seat,
    /// The main button of a seat's prompt.
    SeatAnswer,
    /// The button that finishes a recording.
    FinishRecording,
    /// The exam's main button.
    ExamForward,
    /// The answer with this number or, if there is none to pick, the server with this number.
    Numbered(u8),
    /// The theme switch.
    Theme,
    /// The language selector.
    Language,
}

/// A change to the audience's screen.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ScreenEffect {
    /// Blanks the screen, or restores it.
    ToggleBlank,
    /// Enters full screen.
    FullScreen,
    /// Shows or hides the answer to the lesson page's question.
    Reveal,
    /// Leaves the projector view.
    Exit,
}

impl KeyPress {
    /// Returns the key's effect while no panel is open, or `None` if the key is left to the focused
    /// element and the browser.
    #[must_use]
    pub fn shortcut(&self, screen: Screen) -> Option<Effect> {
        let key = self.key.to_ascii_lowercase();
        if self.is_clicker(screen) {
            let effect = match key.as_str() {
                "f5" => ScreenEffect::FullScreen,
                "b" | "." => ScreenEffect::ToggleBlank,
                // A key that is held down would race through the talk.
                "home" | "end" if self.is_repeat => return Some(Effect::Consume),
                "home" | "end" if screen == Screen::Blank => {
                    return action(&key).map(Effect::Unblank);
                }
                // These keys only restore the picture, so that the audience misses nothing.
                _ if screen == Screen::Blank => ScreenEffect::ToggleBlank,
                _ => return action(&key).map(Effect::Dispatch),
            };
            return Some(if self.is_repeat { Effect::Consume } else { Effect::Screen(effect) });
        }
        match self.claim {
            Claim::Optional | Claim::Required => None,
            Claim::None if self.has_control => {
                control_action(&key, self.has_shift).map(Effect::Dispatch)
            }
            Claim::None => {
                action(&key).map(Effect::Dispatch).or_else(|| control(&key).map(Effect::Press))
            }
        }
    }
}

fn action(key: &str) -> Option<Action> {
    Some(match key {
        " " => ClockAction::PlayPause.into(),
        "arrowright" | "." => ClockAction::Step.into(),
        "arrowleft" => TravelAction::Back.into(),
        "," => TravelAction::Rewind.into(),
        "home" => TravelAction::PreviousScene.into(),
        "end" => TravelAction::NextScene.into(),
        "arrowdown" => UiAction::CycleMessage(true).into(),
        "arrowup" => UiAction::CycleMessage(false).into(),
        "0" => ClockAction::Auto.into(),
        "pagedown" => LessonAction::Forward.into(),
        "pageup" => LessonAction::Backward.into(),
        "e" => UiAction::TogglePanel(Panel::Lessons).into(),
        "o" => UiAction::TogglePanel(Panel::Exam).into(),
        "h" => ClockAction::ToggleHold.into(),
        "-" | "_" => ClockAction::Slower.into(),
        "+" | "=" => ClockAction::Faster.into(),
        "c" => ClusterAction::CrashLeader.into(),
        "n" => UiAction::TogglePanel(Panel::Split).into(),
        "m" => ClusterAction::Execute(Command::Heal).into(),
        "v" => ClusterAction::Execute(Command::SplitVote).into(),
        "k" => ClusterAction::SendHeartbeat.into(),
        "r" => ClusterAction::Request(None).into(),
        "q" => ClusterAction::Read(None).into(),
        "g" => UiAction::TogglePanel(Panel::Members).into(),
        "x" => UiAction::TogglePanel(Panel::Rules).into(),
        "s" => UiAction::TogglePanel(Panel::Settings).into(),
        "f" => UiAction::TogglePanel(Panel::Branches).into(),
        "j" => UiAction::TogglePanel(Panel::Room).into(),
        "u" => UiAction::TogglePanel(Panel::Share).into(),
        "p" => UiAction::TogglePanel(Panel::Props).into(),
        "w" => UiAction::TogglePanel(Panel::NewCluster).into(),
        "d" => UiAction::ToggleView(View::Diagram).into(),
        "l" => UiAction::ToggleView(View::Logs).into(),
        "?" => UiAction::TogglePanel(Panel::Keys).into(),
        "escape" => UiAction::Close.into(),
        // If this closed the panel, the name that is typed next would act as shortcuts.
        "b" => UiAction::Open(Panel::Talk).into(),
        _ => return None,
    })
}

/// Returns the action of a key that is pressed with Control.
fn control_action(key: &str, has_shift: bool) -> Option<Action> {
    match (key, has_shift) {
        ("z", false) => Some(TravelAction::Undo.into()),
        ("z", true) | ("y", false) => Some(TravelAction::Redo.into()),
        _ => None,
    }
}

fn control(key: &str) -> Option<Control> {
    Some(match key {
        "enter" => Control::Deliver,
        "delete" | "backspace" => Control::Drop,
        "z" => Control::Duplicate,
        "[" => Control::JumpBack,
        "]" => Control::JumpForward,
        "i" => Control::Seat,
        "a" => Control::SeatAnswer,
        "t" => Control::Theme,
        "y" => Control::Language,
        _ => Control::Numbered(key.parse().ok()?),
    })
}
