//! The audience's view besides the stage while there is a presenter: the text, and anything that
//! must not be missed from the last row.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

use app_state::AppState;
use cluster::history::Moment;
use text::key;
use yew::prelude::*;

use super::PresenterState;
use crate::lesson::{lesson_page, role_strip};
use crate::panels::panel;
use crate::seat::seat_panel;
use crate::shell::banner::Banner;
use crate::shell::lamps::lamps;
use crate::table::paint::Painter;
use crate::tape::tape;
use crate::ui::button::Button;
use crate::ui::latest::use_followed;
use crate::ui::shared::use_shared;

/// Properties of [`AudienceView`].
#[derive(Clone, PartialEq, Properties)]
pub struct AudienceProps {
    /// The session.
    pub session: AppState,
    /// The painter that moves the tape's cursor.
    pub painter: Painter,
}

/// Above the stage, what is wrong; beside it, the text; below it, the latest reason, the lamps and the
/// tape.
#[component]
pub fn AudienceView(props: &AudienceProps) -> Html {
    let shared = use_shared();
    let presenter = use_context::<Option<PresenterState>>().flatten().unwrap_or_default();
    let AudienceProps { session, painter } = props;
    let cluster = session.cluster();
    let past = use_followed(!session.is_scrubbing, || session.past().clone());
    html! {
        <>
            <div class="above">
                <Banner cluster={cluster.clone()} />
                { role_strip(session) }
            </div>
            <aside class="side">
                { lesson_page(session) }
                { seat_panel(session) }
                { panel(session) }
            </aside>
            <div class="room-line">
                <Reason {past} />
                { lamps(cluster) }
                <Button class="presented-out" name={shared.text(key!("presenter-controls"))}
                    onclick={presenter.show_controls} />
            </div>
            { tape(session, painter) }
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

/// The latest thing worth reading, and up to where it was looked for.
#[derive(Default)]
struct LatestReason {
    text: String,
    seen: Option<Rc<Moment>>,
}

impl LatestReason {
    /// Looks through what has happened since; heartbeats take nothing away.
    fn look(&mut self, past: &VecDeque<Rc<Moment>>, tell: impl Fn(&Moment) -> Option<String>) {
        let is_seen =
            |moment: &Rc<Moment>| self.seen.as_ref().is_some_and(|seen| Rc::ptr_eq(seen, moment));
        let unseen: Vec<_> = past.iter().rev().take_while(|moment| !is_seen(moment)).collect();
        let latest = unseen.iter().find_map(|moment| tell(moment));
        // Who went elsewhere in the run has seen nothing of what is there.
        if latest.is_some() || unseen.len() == past.len() {
            self.text = latest.unwrap_or_default();
        }
        self.seen = past.back().cloned();
    }
}

/// Why the latest thing happened that is worth reading, in one large line.
#[component]
fn Reason(props: &ReasonProps) -> Html {
    let shared = use_shared();
    let latest = use_memo(shared.texts.clone(), |_| RefCell::new(LatestReason::default()));
    let text = {
        let mut latest = latest.borrow_mut();
        latest.look(&props.past, |moment| {
            let lines = explain::tell_step_after(&shared.texts, &moment.before, &moment.events);
            lines.into_iter().rfind(|line| line.key_moment).map(|line| line.text)
        });
        latest.text.clone()
    };
    html! { <p class="room-reason" role="status">{ text }</p> }
}
