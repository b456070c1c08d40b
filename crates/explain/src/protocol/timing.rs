//! Describes the timing of a cluster and of its network.

use cluster::{Cluster, Settings};
use raft::Micros;
use text::{Arg, Texts, key};

use crate::format::ms;

/// Formats a range of durations, such as `150–300 ms`, or its only value.
pub(crate) fn range(texts: &Texts, (min, max): (Micros, Micros)) -> Arg {
    let is_fixed = if min == max { "yes" } else { "no" };
    let args = [("min", ms(texts, min)), ("max", ms(texts, max)), ("fixed", is_fixed.into())];
    texts.with(key!("narration-ms"), &args).into()
}

/// Describes a change to only one of the election timeout, the heartbeat interval, the latency and
/// the message loss. Returns `None` for any other change.
pub(super) fn change(texts: &Texts, before: &Settings, now: &Settings) -> Option<String> {
    let is_only = |copy: fn(&mut Settings, &Settings)| {
        let mut changed = *before;
        copy(&mut changed, now);
        changed == *now && before != now
    };
    let (key, value) = if is_only(|to, from| {
        to.raft.election_timeout_min_us = from.raft.election_timeout_min_us;
        to.raft.election_timeout_max_us = from.raft.election_timeout_max_us;
    }) {
        let timeout = (now.raft.election_timeout_min_us, now.raft.election_timeout_max_us);
        (key!("timing-set-timeout"), range(texts, timeout))
    } else if is_only(|to, from| to.raft.heartbeat_us = from.raft.heartbeat_us) {
        (key!("timing-set-heartbeat"), ms(texts, now.raft.heartbeat_us))
    } else if is_only(|to, from| {
        (to.latency_min_us, to.latency_max_us) = (from.latency_min_us, from.latency_max_us);
    }) {
        (key!("timing-set-latency"), range(texts, (now.latency_min_us, now.latency_max_us)))
    } else if is_only(|to, from| to.loss_percent = from.loss_percent) {
        (key!("timing-set-loss"), u64::from(now.loss_percent).into())
    } else {
        return None;
    };
    Some(texts.with(key, &[("value", value)]))
}

/// Describes a change to only one server's latency, and what it means for commits. Returns `None`
/// for any other change.
pub(super) fn server_latency_change(
    texts: &Texts,
    before: &Cluster,
    now: &Settings,
) -> Option<String> {
    let old = before.settings();
    let server = before.servers().iter().find(|server| {
        let latency = now.server_latencies.of(*server);
        let server_latencies = old.server_latencies.with(*server, latency);
        old != now && *now == Settings { server_latencies, ..*old }
    })?;
    let Some(latency) = now.server_latencies.of(server) else {
        return Some(texts.with(key!("timing-reset-server-latency"), &[("server", server.into())]));
    };
    let needs_followers = before.leader() == Some(server) && before.members().len() > 1;
    let key = match needs_followers {
        true => key!("timing-set-leader-latency"),
        false => key!("timing-set-server-latency"),
    };
    Some(texts.with(key, &[("server", server.into()), ("value", range(texts, latency))]))
}

/// Returns the label of a server that has a latency of its own.
#[must_use]
pub fn latency_tag(texts: &Texts, latency: (Micros, Micros)) -> String {
    texts.with(key!("state-latency"), &[("value", range(texts, latency))])
}
