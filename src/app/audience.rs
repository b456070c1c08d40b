//! The audience's view while a presenter is in control: the lesson text, and the essentials in type
//! large enough for the back row.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

use app_state::AppState;
use cluster::history::Moment;
use text::key;
use yew::prelude::*;

use crate::lesson::{lesson_page, role_strip};
use crate::panels::panel;
use crate::room::poll_slots;
use crate::seat::seat_panel;
use crate::stage::paint::Painter;
use crate::status::banner::Banner;
use crate::status::safety::indicators;
use crate::timeline::tape;
use crate::ui::button::Button;
use crate::ui::latest::use_followed;
use crate::ui::presenter::PresenterState;
use crate::ui::shared::use_shared;

/// Properties of [`AudienceView`].
#[derive(Clone, PartialEq, Properties)]
pub struct AudienceProps {
    /// The app state.
    pub state: AppState,
    /// The painter that moves the timeline's cursor.
    pub painter: Painter,
}

/// Renders warnings above the stage, the lesson next to it, and the latest explanation, the safety
/// properties and the timeline below it.
#[component]
pub fn AudienceView(props: &AudienceProps) -> Html {
    let shared = use_shared();
    let presenter = use_context::<Option<PresenterState>>().flatten().unwrap_or_default();
    let AudienceProps { state, painter } = props;
    let cluster = state.cluster();
    let past = use_followed(!state.timeline().is_scrubbing(), || state.past().clone());
    html! {
        <>
            <div class="above">
                <Banner cluster={cluster.clone()} />
                { role_strip(state) }
            </div>
            <aside class="side">
                { lesson_page(state, poll_slots()) }
                { seat_panel(state) }
                { panel(state) }
            </aside>
            <div class="room-line">
                <Reason {past} />
                { indicators(cluster) }
                <Button class="presented-out" name={shared.text(key!("presenter-controls"))}
                    onclick={presenter.show_controls} />
            </div>
            { tape(state, painter) }
            if presenter.is_blank {
                <div class="room-blank"></div>
            }
        </>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ReasonProps {
    past: Rc<VecDeque<Rc<Moment>>>,
}

/// The latest noteworthy explanation, and the last moment that was examined.
#[derive(Default)]
struct LatestReason {
    text: String,
    seen: Option<Rc<Moment>>,
}

impl LatestReason {
    /// Examines the new moments. Routine ones, such as heartbeats, leave the text unchanged.
    fn update(
        &mut self,
        past: &VecDeque<Rc<Moment>>,
        describe: impl Fn(&Moment) -> Option<String>,
    ) {
        let is_seen =
            |moment: &Rc<Moment>| self.seen.as_ref().is_some_and(|seen| Rc::ptr_eq(seen, moment));
        let unseen: Vec<_> = past.iter().rev().take_while(|moment| !is_seen(moment)).collect();
        let latest = unseen.iter().find_map(|moment| describe(moment));
        // If no moment is familiar, the run has jumped and the old text no longer applies.
        if latest.is_some() || unseen.len() == past.len() {
            self.text = latest.unwrap_or_default();
        }
        self.seen = past.back().cloned();
    }
}

/// Renders the latest noteworthy explanation as one large line.
#[component]
fn Reason(props: &ReasonProps) -> Html {
    let shared = use_shared();
    let latest = use_memo(shared.texts.clone(), |_| RefCell::new(LatestReason::default()));
    let text = {
        let mut latest = latest.borrow_mut();
        latest.update(&props.past, |moment| {
            let lines = explain::explain_step_after(&shared.texts, &moment.before, &moment.events);
            lines.into_iter().rfind(|line| line.key_moment).map(|line| line.text)
        });
        latest.text.clone()
    };
    html! { <p class="room-reason" role="status">{ text }</p> }
}
