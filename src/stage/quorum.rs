//! Shows progress toward each required majority. These counts appear during a membership change, or
//! when some servers are not voters.

use layout::{Quorum, QuorumKind};
use raft::{ServerId, Tally};
use text::{Texts, key};
use yew::prelude::*;

/// Renders one line for each quorum that is being counted.
pub(super) fn counts(texts: &Texts, quorums: &[Quorum]) -> Html {
    let line = |quorum: &Quorum| {
        let key = match quorum.kind {
            QuorumKind::Members => key!("ring-members"),
            QuorumKind::Old => key!("ring-old"),
            QuorumKind::New => key!("ring-new"),
            QuorumKind::Competing => return None,
        };
        let Tally { have, needed } = quorum.tally?;
        let args = [
            ("have", have.into()),
            ("all", quorum.members.len().into()),
            ("needed", needed.into()),
            ("enough", if have >= needed { "yes" } else { "no" }.into()),
        ];
        Some(html! { <li data-quorum={quorum.kind.name()}>{ texts.with(key, &args) }</li> })
    };
    let lines: Vec<Html> = quorums.iter().filter_map(line).collect();
    html! {
        if !lines.is_empty() {
            <ul class="quorums" aria-label={texts.get(key!("ring-label"))}>{ for lines }</ul>
        }
    }
}

/// Returns the label that a server gets during a membership change: the configuration that it uses.
pub(super) fn tag(quorums: &[Quorum], server: ServerId) -> Option<AttrValue> {
    let used = quorums.iter().filter(|quorum| quorum.kind != QuorumKind::Members);
    let mut used = used.filter(|quorum| quorum.users.contains(server));
    let first = used.next()?;
    Some(match first.kind {
        QuorumKind::Old if used.next().is_some() => "C-old,new".into(),
        QuorumKind::Old => "C-old".into(),
        QuorumKind::New => "C-new".into(),
        QuorumKind::Members | QuorumKind::Competing => first.voter_names().into(),
    })
}
