//! The printed signs that each role-play participant puts in front of them. The signs show the name
//! and current role of the participant's server.

use raft::{RoleKind, ServerId};
use text::{Texts, key};
use yew::prelude::*;

/// Returns the SVG path of a role's shape, sized for a 24-by-24 box. Roles differ in shape as well
/// as in color.
fn shape(role: RoleKind) -> &'static str {
    match role {
        RoleKind::Leader => "M12 2.5l2.9 6.2 6.8.8-5 4.6 1.3 6.7-6-3.3-6 3.3 1.3-6.7-5-4.6 6.8-.8z",
        RoleKind::Candidate => "M12 2l9 10-9 10-9-10z",
        RoleKind::Follower | RoleKind::PreCandidate => {
            "M12 4a8 8 0 1 0 0 16 8 8 0 0 0 0-16M12 8a4 4 0 1 1 0 8 4 4 0 0 1 0-8"
        }
    }
}

/// Draws the shape of a role.
pub(super) fn role_shape(role: RoleKind) -> Html {
    html! {
        <svg class="props-shape" viewBox="0 0 24 24" aria-hidden="true">
            <path fill-rule="evenodd" d={shape(role)} />
        </svg>
    }
}

/// Renders a card with a server's ID, called a *lot*. Each player draws one at random to find out
/// which server they play. The card folds into a name tent with the ID on both sides.
pub(super) fn lot(texts: &Texts, server: ServerId) -> Html {
    let side = html! {
        <div class="props-side">
            <small>{ texts.get(key!("props-lot-name")) }</small>
            <b class="props-ring">{ server.to_string() }</b>
        </div>
    };
    html! {
        <div class="props-lot">
            { side.clone() }
            <p class="props-fold">{ texts.get(key!("props-fold")) }</p>
            { side }
        </div>
    }
}

/// Renders a sign that folds into a triangular prism with one role on each face. The player turns
/// it to show their current role.
pub(super) fn sign(texts: &Texts) -> Html {
    let face = |role: RoleKind| {
        html! {
            <div class={classes!("props-face", role.name())}>
                { role_shape(role) }<b>{ texts.get(explain::role_key(role)) }</b>
            </div>
        }
    };
    html! {
        <div class="props-sign">
            { for [RoleKind::Follower, RoleKind::Candidate, RoleKind::Leader].map(face) }
            <p class="props-flap">{ texts.get(key!("props-sign-flap")) }</p>
        </div>
    }
}
