//! Groups the messages in flight into rows. Identical messages on one link share a row.

use std::rc::Rc;

use cluster::{Cluster, Envelope, EnvelopeId, Fate, Node, Origin};
use text::{Key, key};

/// One row of the list.
pub(super) struct Row<'a> {
    /// The message that the row's buttons act on: the marked one, or else the first.
    pub(super) message: &'a Rc<Envelope>,
    /// All of the row's messages.
    pub(super) ids: Vec<EnvelopeId>,
    /// The text that marks a duplicate, or says why the messages cannot arrive now.
    pub(super) tag: Option<Key>,
}

/// Returns the rows for `messages`, in the order of their first messages.
pub(super) fn rows<'a>(
    cluster: &Cluster,
    messages: &'a [Rc<Envelope>],
    marked: Option<EnvelopeId>,
) -> Vec<Row<'a>> {
    let mut rows: Vec<Row<'a>> = Vec::new();
    for message in messages {
        let tag = tag(cluster, message);
        let is_identical = |row: &&mut Row<'a>| {
            (row.message.from, row.message.to, row.tag) == (message.from, message.to, tag)
                && row.message.message == message.message
        };
        let Some(row) = rows.iter_mut().find(is_identical) else {
            rows.push(Row { message, ids: vec![message.id], tag });
            continue;
        };
        row.ids.push(message.id);
        if marked == Some(message.id) {
            row.message = message;
        }
    }
    rows
}

fn tag(cluster: &Cluster, envelope: &Envelope) -> Option<Key> {
    let (receiver, is_blocked) = (cluster.node(envelope.to), cluster.is_blocked(envelope));
    match () {
        () if envelope.fate == Fate::LostAtWall => Some(key!("flight-lost")),
        () if receiver.is_some_and(Node::is_crashed) => Some(key!("flight-down")),
        () if is_blocked && receiver.is_some_and(Node::is_paused) => Some(key!("flight-paused")),
        () if is_blocked => Some(key!("flight-delayed")),
        () => matches!(envelope.origin, Origin::CopyOf(_)).then_some(key!("message-copy")),
    }
}
