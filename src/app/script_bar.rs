//! The bar that shows a script's next line as its author wrote it, with the number that errors use.

use app_state::Program;
use app_state::RunAction;
use text::key;
use yew::prelude::*;

use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::use_shared;

/// Properties of [`ScriptBar`].
#[derive(Clone, PartialEq, Properties)]
pub struct ScriptBarProps {
    /// The script and how far it has run.
    pub program: Program,
}

/// Renders the script bar.
#[component]
pub fn ScriptBar(props: &ScriptBarProps) -> Html {
    let shared = use_shared();
    let source = props.program.source();
    let count = source.lines().count();
    let next = props.program.next_line().map(|line| line.number);
    let args = [("at", next.unwrap_or(count).into()), ("count", count.into())];
    html! {
        <section class="script-bar" aria-label={shared.text(key!("script-title"))}>
            <span class="script-place">{ shared.texts.with(key!("script-place"), &args) }</span>
            <span class="script-next">
                if let Some(line) = next.and_then(|number| Program::source_line(source, number)) {
                    { shared.text(key!("script-next")) }{ " " }
                    <code class="script-line">{ line.to_owned() }</code>
                } else {
                    { shared.text(key!("script-end")) }
                }
            </span>
            <Button name={shared.text(key!("script-leave"))} icon={Icon::Cross} compact=true
                onclick={shared.callback(RunAction::LeaveScript)} />
        </section>
    }
}
