//! Describes the timing of a cluster and of its network.

use raft::Micros;
use text::{Arg, Texts, key};

use crate::format::ms;

/// Formats a range of durations, such as `150–300 ms`, or its only value.
pub(crate) fn range(texts: &Texts, (min, max): (Micros, Micros)) -> Arg {
    let is_fixed = if min == max { "yes" } else { "no" };
    let args = [("min", ms(texts, min)), ("max", ms(texts, max)), ("fixed", is_fixed.into())];
    texts.with(key!("narration-ms"), &args).into()
}

/// Returns the label of a server that has a latency of its own.
#[must_use]
pub fn latency_tag(texts: &Texts, latency: (Micros, Micros)) -> String {
    texts.with(key!("state-latency"), &[("value", range(texts, latency))])
}
