//! Navigation through a trace: keys, buttons and automatic playback.

use gloo_timers::callback::Timeout;
use share::View;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use crate::ui::keyboard::shortcut_key;

/// How long each line is shown during playback, in milliseconds.
const LINE_MS: u32 = 1_100;

/// The current line and the callbacks that change it.
#[derive(Clone, PartialEq)]
pub(crate) struct Playback {
    /// The position of the current line, starting at 0.
    pub(crate) at: usize,
    /// The position of the last line.
    pub(crate) last: usize,
    /// Whether playback is running.
    pub(crate) is_playing: bool,
    /// The positions of the lines with violations. The list is empty during an unsolved exercise,
    /// so that it does not give away the answer.
    pub(crate) violations: Vec<usize>,
    /// Jumps to a position and pauses.
    pub(crate) seek: Callback<usize>,
    /// Toggles playback.
    pub(crate) play: Callback<()>,
}

impl Playback {
    /// Returns the position of the next violation, wrapping around at the end.
    pub(crate) fn next_violation(&self) -> Option<usize> {
        let next = self.violations.iter().find(|position| **position > self.at);
        next.or_else(|| self.violations.first()).copied()
    }

    fn previous_violation(&self) -> Option<usize> {
        let before = self.violations.iter().rev().find(|position| **position < self.at);
        before.or_else(|| self.violations.last()).copied()
    }

    /// Returns the key handler. It uses the same playback shortcuts as the main page, and stops all
    /// key presses from reaching that page.
    pub(crate) fn keys(
        &self,
        onclose: &Callback<()>,
        onenter: Callback<()>,
        onview: Callback<View>,
    ) -> Callback<KeyboardEvent> {
        let (playback, onclose) = (self.clone(), onclose.clone());
        Callback::from(move |event: KeyboardEvent| {
            event.stop_propagation();
            let target = event.target_dyn_into::<HtmlElement>().map(|it| it.tag_name());
            let input = event.target_dyn_into::<HtmlInputElement>();
            let is_in_input = input.is_some_and(|input| input.type_() != "checkbox");
            let activates_control =
                matches!(target.as_deref(), Some("BUTTON" | "SUMMARY" | "A" | "INPUT"));
            match shortcut_key(&event).as_str() {
                "Escape" => onclose.emit(()),
                _ if is_in_input || event.ctrl_key() || event.meta_key() || event.alt_key() => {
                    return;
                }
                " " if !activates_control => playback.play.emit(()),
                "Enter" if !activates_control => onenter.emit(()),
                "ArrowLeft" => playback.seek.emit(playback.at.saturating_sub(1)),
                "ArrowRight" | "." => playback.seek.emit(playback.at + 1),
                "Home" => playback.seek.emit(0),
                "End" => playback.seek.emit(playback.last),
                "d" | "D" => onview.emit(View::Diagram),
                "l" | "L" => onview.emit(View::Logs),
                "n" | "N" => playback.go_to(playback.next_violation()),
                "p" | "P" => playback.go_to(playback.previous_violation()),
                _ => return,
            }
            // Suppress the browser's own action, such as scrolling.
            event.prevent_default();
        })
    }

    fn go_to(&self, position: Option<usize>) {
        if let Some(position) = position {
            self.seek.emit(position);
        }
    }
}

/// Tracks the current position in a trace. `lines` is the length of the trace, and `first` is the
/// position to show until the user moves to another line.
#[hook]
pub(crate) fn use_playback(lines: usize, first: usize, violations: Vec<usize>) -> Playback {
    let chosen = use_state_eq(|| None::<usize>);
    let is_playing = use_state_eq(|| false);
    let last = lines.saturating_sub(1);
    let at = chosen.unwrap_or(first).min(last);
    {
        let (chosen, setter) = (chosen.setter(), is_playing.setter());
        // Pause at the end and at each violation.
        let stops = at + 1 >= last || violations.contains(&(at + 1));
        use_effect_with((at, *is_playing), move |&(at, is_playing)| {
            let advance = move || {
                chosen.set(Some(at + 1));
                setter.set(!stops);
            };
            let next = is_playing.then(|| Timeout::new(LINE_MS, advance));
            move || drop(next)
        });
    }
    let seek = {
        let (chosen, is_playing) = (chosen.setter(), is_playing.setter());
        Callback::from(move |to: usize| {
            is_playing.set(false);
            chosen.set(Some(to.min(last)));
        })
    };
    let play = {
        let (chosen, is_playing) = (chosen.setter(), is_playing.clone());
        Callback::from(move |()| {
            if !*is_playing && at == last {
                chosen.set(Some(0));
            }
            is_playing.set(!*is_playing);
        })
    };
    Playback { at, last, is_playing: *is_playing, violations, seek, play }
}
