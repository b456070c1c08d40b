//! The trace viewer's timeline, with a mark at each violation.

use text::{Texts, key};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::playback::Playback;
use crate::ui::button::Button;
use crate::ui::icon::Icon;

/// Renders the slider and buttons that move through the trace.
pub(super) fn timeline(texts: &Texts, playback: &Playback) -> Html {
    let Playback { at, last, is_playing, violations, seek, play } = playback;
    let at = *at;
    let oninput = {
        let seek = seek.clone();
        Callback::from(move |event: InputEvent| {
            let slider: HtmlInputElement = event.target_unchecked_into();
            seek.emit(slider.value_as_number() as usize);
        })
    };
    let mark = |position: &usize| {
        let fraction = *position as f64 / (*last).max(1) as f64;
        html! { <i style={format!("--share: {fraction:.4}")}></i> }
    };
    let (key, icon) = if *is_playing {
        (key!("button-pause"), Icon::Pause)
    } else {
        (key!("button-play"), Icon::Play)
    };
    html! {
        <footer class="trace-timeline">
            <Button name={texts.get(key!("button-back"))} icon={Icon::Back} key_name="←"
                onclick={seek.reform(move |_| at.saturating_sub(1))} />
            <Button name={texts.get(key)} {icon} key_name="␣" onclick={play.reform(|_| ())} />
            <Button name={texts.get(key!("button-step"))} icon={Icon::Step} key_name="→"
                onclick={seek.reform(move |_| at + 1)} />
            <div class="trace-slider">
                <input type="range" min="0" max={last.to_string()} value={at.to_string()} {oninput}
                    aria-label={texts.get(key!("trace-timeline"))} />
                <div class="trace-marks" aria-hidden="true">
                    { for violations.iter().map(mark) }
                </div>
            </div>
            if let Some(next) = playback.next_violation() {
                <Button class="trace-next" name={texts.get(key!("trace-next"))} icon={Icon::Alarm} key_name="N"
                    onclick={seek.reform(move |_| next)} />
            }
        </footer>
    }
}
