//! How one goes through a trace: by keys, by buttons, or as a film.

use gloo_timers::callback::Timeout;
use share::View;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use crate::shell::keys::latin_key;

/// How long a line is shown while the trace plays, in milliseconds.
const LINE_MS: u32 = 1_100;

/// The line that is shown, and the ways from there.
#[derive(Clone, PartialEq)]
pub(super) struct Walk {
    /// The place of the line among those that tell something, from 0.
    pub(super) at: usize,
    /// The place of the last one.
    pub(super) last: usize,
    /// Whether the trace plays.
    pub(super) plays: bool,
    /// The places at which Raft does not allow something, as far as they are told.
    pub(super) breaches: Vec<usize>,
    /// Goes to a place, and stops there.
    pub(super) go: Callback<usize>,
    /// Plays on, or stops.
    pub(super) play: Callback<()>,
}

impl Walk {
    /// The next wrong step behind this one; behind the last one the first.
    pub(super) fn next_breach(&self) -> Option<usize> {
        let next = self.breaches.iter().find(|place| **place > self.at);
        next.or_else(|| self.breaches.first()).copied()
    }

    fn previous_breach(&self) -> Option<usize> {
        let before = self.breaches.iter().rev().find(|place| **place < self.at);
        before.or_else(|| self.breaches.last()).copied()
    }

    /// The keys of the page's clock; no key reaches the page below.
    pub(super) fn keys(
        &self,
        onclose: &Callback<()>,
        onenter: Callback<()>,
        onview: Callback<View>,
    ) -> Callback<KeyboardEvent> {
        let (walk, onclose) = (self.clone(), onclose.clone());
        Callback::from(move |event: KeyboardEvent| {
            event.stop_propagation();
            let target = event.target_dyn_into::<HtmlElement>().map(|it| it.tag_name());
            let input = event.target_dyn_into::<HtmlInputElement>();
            let has_own_keys = input.is_some_and(|input| input.type_() != "checkbox");
            let is_pressed =
                matches!(target.as_deref(), Some("BUTTON" | "SUMMARY" | "A" | "INPUT"));
            match latin_key(&event).as_str() {
                "Escape" => onclose.emit(()),
                _ if has_own_keys || event.ctrl_key() || event.meta_key() || event.alt_key() => {
                    return;
                }
                " " if !is_pressed => walk.play.emit(()),
                "Enter" if !is_pressed => onenter.emit(()),
                "ArrowLeft" => walk.go.emit(walk.at.saturating_sub(1)),
                "ArrowRight" | "." => walk.go.emit(walk.at + 1),
                "Home" => walk.go.emit(0),
                "End" => walk.go.emit(walk.last),
                "d" | "D" => onview.emit(View::Diagram),
                "l" | "L" => onview.emit(View::Logs),
                "n" | "N" => walk.go_to(walk.next_breach()),
                "p" | "P" => walk.go_to(walk.previous_breach()),
                _ => return,
            }
            // What the key does here, the browser must not do as well, such as turn a page.
            event.prevent_default();
        })
    }

    fn go_to(&self, place: Option<usize>) {
        if let Some(place) = place {
            self.go.emit(place);
        }
    }
}

/// Goes through a trace of so many lines; it begins at `first`, until somebody has gone elsewhere.
#[hook]
pub(super) fn use_walk(lines: usize, first: usize, breaches: Vec<usize>) -> Walk {
    let chosen = use_state_eq(|| None::<usize>);
    let plays = use_state_eq(|| false);
    let last = lines.saturating_sub(1);
    let at = chosen.unwrap_or(first).min(last);
    {
        let (chosen, setter) = (chosen.setter(), plays.setter());
        // It stops where there is something to be seen.
        let stops = at >= last || breaches.contains(&(at + 1));
        use_effect_with((at, *plays), move |&(at, plays)| {
            let go_on = move || {
                chosen.set(Some(at + 1));
                setter.set(!stops);
            };
            let next = plays.then(|| Timeout::new(LINE_MS, go_on));
            move || drop(next)
        });
    }
    let go = {
        let (chosen, plays) = (chosen.setter(), plays.setter());
        Callback::from(move |to: usize| {
            plays.set(false);
            chosen.set(Some(to.min(last)));
        })
    };
    let play = {
        let (chosen, plays) = (chosen.setter(), plays.clone());
        Callback::from(move |()| {
            if !*plays && at == last {
                chosen.set(Some(0));
            }
            plays.set(!*plays);
        })
    };
    Walk { at, last, plays: *plays, breaches, go, play }
}
