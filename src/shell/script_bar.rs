//! The script that is being played: how far it is, and what the next step does.

use app_state::RunAction;
use app_state::program::Program;
use text::key;
use yew::prelude::*;

use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::use_shared;

/// The script.
#[derive(Clone, PartialEq, Properties)]
pub struct ScriptBarProps {
    /// The script, as far as it has been played.
    pub program: Program,
}

/// A line above the buttons.
#[component]
pub fn ScriptBar(props: &ScriptBarProps) -> Html {
    let shared = use_shared();
    let (at, count) = props.program.place();
    let args = [("at", at.into()), ("count", count.into())];
    html! {
        <section class="script-bar" aria-label={shared.text(key!("script-title"))}>
            <span class="script-place">{ shared.texts.with(key!("script-place"), &args) }</span>
            <span class="script-next">
                if let Some(line) = props.program.next_line() {
                    { shared.text(key!("script-next")) }{ " " }
                    <code class="script-line">{ line.command.to_string() }</code>
                } else {
                    { shared.text(key!("script-end")) }
                }
            </span>
            <Button name={shared.text(key!("script-leave"))} sign={Icon::Cross} compact=true
                onclick={shared.acting(RunAction::LeaveScript)} />
        </section>
    }
}
