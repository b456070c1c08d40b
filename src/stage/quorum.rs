//! Shows progress toward each required majority. These counts appear during a membership change, or
//! when some servers are not voters.

use layout::{Quorum, QuorumKind};
use raft::ServerId;
use text::{Texts, key};
use yew::prelude::*;

/// Renders one line per quorum.
pub(super) fn counts(texts: &Texts, quorums: &[Quorum]) -> Html {
    let line = |quorum: &Quorum| {
        let key = match quorum.kind {
            QuorumKind::Members => key!("ring-members"),
            QuorumKind::Old => key!("ring-old"),
            QuorumKind::New => key!("ring-new"),
        };
        let args = [
            ("have", quorum.have.into()),
            ("all", quorum.members.len().into()),
            ("needed", quorum.needed.into()),
            ("enough", if quorum.have >= quorum.needed { "yes" } else { "no" }.into()),
        ];
        html! { <li data-quorum={quorum.kind.name()}>{ texts.with(key, &args) }</li> }
    };
    html! {
        if !quorums.is_empty() {
            <ul class="quorums" aria-label={texts.get(key!("ring-label"))}>{ for quorums.iter().map(line) }</ul>
        }
    }
}

/// Returns the label that a server gets during a membership change. It names the old
/// configuration, the new one, or both.
pub(super) fn tag(quorums: &[Quorum], server: ServerId) -> Option<AttrValue> {
    let is_in = |kind| quorums.iter().any(|it| it.kind == kind && it.labeled.contains(server));
    match (is_in(QuorumKind::Old), is_in(QuorumKind::New)) {
        (true, true) => Some("C-old + C-new".into()),
        (true, false) => Some("C-old".into()),
        (false, true) => Some("C-new".into()),
        (false, false) => None,
    }
}
