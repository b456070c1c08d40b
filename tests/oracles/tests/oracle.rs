//! Differential test against TiKV's raft-rs 0.7.0 (the `raft` crate on crates.io). Both
//! implementations run the same random schedules and must be in the same state whenever no message
//! is in flight.
//!
//! There is no clock. A schedule fires election timers, sends requests to leaders, crashes servers
//! and partitions the network. Messages are lost, delayed, duplicated or reordered, and both
//! clusters deliver them in rounds in the same order. After each action the test compares:
//!
//! - each server's term, vote, known leader and log
//! - each leader's `commitIndex` and `matchIndex` values
//! - the delayed vote requests and votes
//! - which servers reset their election timers
//! - after a round of heartbeats, the entries that the followers have committed and applied
//!
//! Every schedule ends by removing the faults, electing a leader and checking that all logs are
//! equal.
//!
//! # Differences between the implementations
//!
//! The test neutralizes each difference, usually by dropping a message that a network could lose.
//!
//! | raft-rs | this project | how the test handles it |
//! | --- | --- | --- |
//! | Starts every term with a no-op | Optional (§8) | `no_op` is on |
//! | Silently drops requests from an earlier term | Rejects them with its term (§5.1, Figure 2) | These rejections are dropped |
//! | Denies a vote if it knows the term's leader, even if it has not voted | Grants the vote (Figure 2), which cannot change the outcome | Such requests are dropped |
//! | Heartbeats carry `min(matchIndex, commitIndex)` and no entries | Heartbeats are `AppendEntries` (§5.2) | Logs are compared after complete exchanges, and commit indexes after heartbeats |
//! | A rejection names the index to resume at | Backs up one entry at a time (§5.3) | An exchange is cut short only if both take the same number of rounds, and `nextIndex` is not compared |
//! | Pipelines entries, and pauses after a loss | Sends everything from `nextIndex` until it gets a reply | Heartbeats precede each request |
//! | Rejects entries that overtook earlier ones, and resumes on a heartbeat | Resends everything | Heartbeats follow reordered messages |
//! | Replicates with different kinds and numbers of messages | Follows Figure 2 | Old messages are redelivered only if they must be ignored or heartbeats follow |
//! | Acknowledges entries below `commitIndex` without checking them | Runs the consistency check first | Nothing is needed, because the logs match there |
//! | Announces a commit with an extra empty append | Announces it in the next heartbeat (§5.3) | Followers' commit indexes are compared after heartbeats |
//! | Persists `commitIndex` | Restarts at 0 (Figure 2) | It is cleared in raft-rs's storage |
//! | Vote requests and denials carry `commitIndex` | Requests carry only the last entry (Figure 2) | It is cleared in the messages |
//! | A candidate denied by a majority steps down immediately | It remains a candidate until it times out | Only leadership is compared |
//! | Resets the election timer on such a denial and on every term change | Keeps the timer running (§5.2) | Timers are compared only if neither happened |
//! | A follower forwards a request to its leader | Redirects the client | Requests go only to leaders |
//! | Counts ticks and draws timeouts from a thread-local generator | Uses microseconds and a per-server generator (§5.2) | There are no ticks, and only the schedule fires timers |
//! | Does not retry vote requests | Retries them (§5.5) | The retry timer never fires |
//! | A membership change takes effect when applied | It takes effect when appended (§6) | The membership never changes |
//! | Broadcasts in hash table order | Broadcasts in order of server ID | Each round is sorted |
//!
//! The schedules are the same in every run. Set `PROPTEST_RNG_SEED` for different ones and
//! `PROPTEST_CASES` for more.

mod oracle {
    mod compare;
    mod driver;
    mod node;
    mod ours;
    mod schedule;
    mod theirs;

    mod agreement;
    mod linear;
    mod logged;
    mod recorded;
}
