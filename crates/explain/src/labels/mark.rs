//! Short descriptions of marks, which are the notable events shown on the timeline.

use cluster::history::MarkKind;
use text::{Texts, key};

use crate::errors::commands::property;

/// Describes the event that a mark represents, without saying when it happened.
#[must_use]
pub fn mark(texts: &Texts, kind: MarkKind) -> String {
    match kind {
        MarkKind::Term(term) => texts.with(key!("mark-term"), &[("term", term.into())]),
        MarkKind::Campaigned(server, term) => {
            texts.with(key!("mark-campaigned"), &[("server", server.into()), ("term", term.into())])
        }
        MarkKind::Elected(server, term) => {
            texts.with(key!("mark-elected"), &[("server", server.into()), ("term", term.into())])
        }
        MarkKind::SplittingVote(term) => {
            texts.with(key!("mark-splitting-vote"), &[("term", term.into())])
        }
        MarkKind::Crashed(server) => texts.with(key!("mark-crashed"), &[("server", server.into())]),
        MarkKind::Restarted(server) => {
            texts.with(key!("mark-restarted"), &[("server", server.into())])
        }
        MarkKind::Paused(server) => texts.with(key!("mark-paused"), &[("server", server.into())]),
        MarkKind::Resumed(server) => texts.with(key!("mark-resumed"), &[("server", server.into())]),
        MarkKind::Split(sides) => {
            texts.with(key!("mark-split"), &[("sides", (sides as u64).into())])
        }
        MarkKind::Cut(from, to) => {
            texts.with(key!("mark-cut"), &[("from", from.into()), ("to", to.into())])
        }
        MarkKind::Healed => texts.get(key!("mark-healed")),
        MarkKind::LinkHealed(from, to) => {
            texts.with(key!("mark-link-healed"), &[("from", from.into()), ("to", to.into())])
        }
        MarkKind::Requested(server) => {
            texts.with(key!("mark-request"), &[("server", server.into())])
        }
        MarkKind::Committed(server, index) => texts
            .with(key!("mark-committed"), &[("server", server.into()), ("index", index.into())]),
        MarkKind::Rejected(server) => {
            texts.with(key!("mark-rejected"), &[("server", server.into())])
        }
        MarkKind::Members(server) => texts.with(key!("mark-members"), &[("server", server.into())]),
        MarkKind::Transfer(from, to) => {
            texts.with(key!("mark-transfer"), &[("from", from.into()), ("to", to.into())])
        }
        MarkKind::Settings => texts.get(key!("mark-settings")),
        MarkKind::Violated(violated) => {
            texts.with(key!("mark-violated"), &[("property", property(texts, violated).0.into())])
        }
    }
}
