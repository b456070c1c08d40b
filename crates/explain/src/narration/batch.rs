//! Words the summary of several messages that were delivered or dropped in one action.

use diagnosis::Batch;
use raft::ServerSet;
use text::{Key, Texts, key};

use crate::format::servers;

/// The number of effects that fit in the narration line.
const MAX_CLAUSES: usize = 3;

/// Returns a sentence whose headline counts the messages, and whose reason gives their effects.
pub(super) fn batch_text(texts: &Texts, batch: &Batch) -> String {
    let clause = |key: Key, subject: ServerSet, candidate: String| {
        let args = [
            ("servers", servers(texts, subject).into()),
            ("count", subject.len().into()),
            ("server", candidate.into()),
        ];
        (!subject.is_empty()).then(|| texts.with(key, &args))
    };
    let plain = |(key, subject)| clause(key, subject, String::new());
    let votes = (batch.votes.iter()).filter_map(|(candidate, voters)| {
        clause(key!("batch-votes"), *voters, candidate.to_string())
    });
    // A server that votes for one candidate denies the others, which goes without saying.
    let rejected = if batch.votes.len() > 1 { ServerSet::default() } else { batch.rejected };
    let changes = [
        (key!("batch-appends"), batch.appended),
        (key!("batch-rejects"), rejected),
        (key!("batch-commits"), batch.committed.difference(batch.appended)),
    ];
    let receivers =
        [(key!("batch-receives"), batch.reached), (key!("batch-misses"), batch.unreached)];
    let join = |list: String, next: String| {
        texts.with(key!("batch-more"), &[("list", list.into()), ("next", next.into())])
    };
    let effects = votes.chain(changes.into_iter().filter_map(plain)).take(MAX_CLAUSES).reduce(join);
    let effects = effects.or_else(|| receivers.into_iter().find_map(plain)).unwrap_or_default();
    let key = match (batch.delivered, batch.lost) {
        (_, 0) => key!("batch-delivered"),
        (0, _) => key!("batch-lost"),
        _ => key!("batch-partly-delivered"),
    };
    let all = batch.delivered + batch.lost;
    texts.with(
        key,
        &[("count", batch.delivered.into()), ("all", all.into()), ("list", effects.into())],
    )
}
