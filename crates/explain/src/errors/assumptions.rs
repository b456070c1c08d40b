//! Words what a run did that Raft's safety guarantee excludes.

use diagnosis::BrokenAssumptions;
use raft::ServerSet;
use text::{Key, Texts, key};

use super::commands::rule_name;
use crate::explanation::headline_only;
use crate::format::{join_sentences, servers};

/// Says what happened and what Raft assumes instead, or returns `None` if no assumption is broken.
#[must_use]
pub fn broken_assumptions(texts: &Texts, broken: &BrokenAssumptions) -> Option<String> {
    let about = |key: Key, subjects: ServerSet| {
        let args = [("servers", servers(texts, subjects).into()), ("count", subjects.len().into())];
        (!subjects.is_empty()).then(|| texts.with(key, &args))
    };
    let names: Vec<String> = broken.rules.iter().map(|rule| rule_name(texts, rule)).collect();
    let rules = [("rules", names.join("; ").into()), ("count", names.len().into())];
    let sentences = [
        broken.is_continued.then(|| texts.get(key!("assumption-continued"))),
        broken.is_booted.then(|| texts.get(key!("assumption-preset-state"))),
        about(key!("assumption-erased"), broken.erased),
        about(key!("assumption-lost-writes"), broken.lost_writes),
        about(key!("assumption-overridden"), broken.overridden),
        broken.has_injected_message.then(|| texts.get(key!("assumption-injected"))),
        broken.has_drifting_leases.then(|| texts.get(key!("assumption-drift"))),
        broken.has_unsafe_leases.then(|| texts.get(key!("assumption-stickiness"))),
        (!names.is_empty()).then(|| texts.with(key!("assumption-rules"), &rules)),
    ];
    let mut sentences: Vec<String> = sentences.into_iter().flatten().collect();
    if sentences.len() < 2 {
        return sentences.pop();
    }
    let prepend = |rest, sentence| join_sentences(texts, headline_only(sentence), rest);
    Some(sentences.into_iter().rfold(texts.get(key!("assumption-several")), prepend))
}
