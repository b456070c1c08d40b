//! Mutation tests on the simulator's traces. If one server skips a step of Figure 2 or Figure 13,
//! the checker's first finding must name that server and that step. If a correct trace is merely
//! collected badly, there must be no violation.
//!
//! A mutation applies wherever a trace offers the opportunity, so no test depends on a particular
//! schedule. `docs/trace-reference.md` lists the steps that no trace can show.

use std::collections::{BTreeMap, BTreeSet};

use expect_test::expect_file;
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use raft::{AppendEntries, InstallSnapshot, Message, RequestVote, ServerId};
use serde_json::Value;
use text::Texts;
use trace_check::{TraceFile, TraceReader, TraceViolation, check_files};

use super::lab_trace::{Line, State, export, schedules, text};

/// The number of traces in which each step is skipped, if that many offer the opportunity.
const TRACES_PER_STEP: usize = 12;

/// The maximum number of schedules to run.
const SCHEDULES: usize = 600;

/// A line that may be mutated.
struct Site<'a> {
    /// The server's previous state.
    before: &'a State,
    line: Line,
    /// The trace before the line.
    earlier: &'a [Line],
    /// The server at fault, which is the line's own unless the mutation changes it.
    culprit: ServerId,
    /// The lines to add before this one.
    preceding: Vec<Line>,
    /// A line to add after this one, because the fault shows only then.
    next: Option<Line>,
}

/// Mutates a line, or returns `None` if the line offers no opportunity.
type Mutation = fn(&mut Site) -> Option<()>;

fn require(condition: bool) -> Option<()> {
    condition.then_some(())
}

macro_rules! accessors {
    ($($name:ident: $kind:ident),*) => {$(
        fn $name(&mut self) -> Option<&mut $kind> {
            match &mut self.line.received {
                Some((_, Message::$kind(message))) => Some(message),
                _ => None,
            }
        }
    )*};
}

impl Site<'_> {
    accessors!(vote_request: RequestVote, append: AppendEntries, snapshot: InstallSnapshot);

    fn from(&self) -> Option<ServerId> {
        Some(self.line.received.as_ref()?.0)
    }

    /// Returns how the message's term compares with the server's previous term.
    fn age(&self) -> Option<std::cmp::Ordering> {
        Some(self.line.received.as_ref()?.1.term().cmp(&self.before.term))
    }

    fn on(&self, event: &str) -> Option<()> {
        require(self.line.event == event)
    }

    fn set(&mut self, change: impl FnOnce(&mut State, &State)) -> Option<()> {
        let correct = self.line.state.clone();
        change(&mut self.line.state, self.before);
        require(self.line.state != correct)
    }

    /// Attributes the fault to the message's sender, provided that it is still in the same role.
    fn blame_sender(&mut self, role: &str) -> Option<&State> {
        let (from, message) = self.line.received.as_ref()?;
        let state = &self.earlier.iter().rfind(|it| it.server == *from)?.state;
        self.culprit = *from;
        Some(state).filter(|it| (it.role, it.term) == (role, message.term()))
    }

    /// Returns the index that the state machine has reached since the server started.
    fn applied(&self) -> Option<u64> {
        let mut own = self.earlier.iter().rev().filter(|it| it.server == self.line.server);
        own.find_map(|it| it.index.or((it.event == "restart").then_some(it.state.snapshot)))
    }

    /// Returns the message if it is an `AppendEntries` that fits the log. The server must not have
    /// compacted its log in the same step.
    fn accepted_append(&mut self) -> Option<AppendEntries> {
        let (append, before) = (self.append()?.clone(), self.before);
        let fits = before.term_at(append.prev.index) == Some(append.prev.term);
        require(fits && self.age()?.is_ge() && before.snapshot == self.line.state.snapshot)?;
        Some(append)
    }

    /// Returns the position in the log of the entry that conflicts with a current prevLogTerm.
    fn conflict(&mut self) -> Option<usize> {
        let prev = self.append()?.prev;
        require(self.age()?.is_ge() && self.before.term_at(prev.index)? != prev.term)?;
        Some((prev.index - self.before.snapshot - 1) as usize)
    }

    /// Returns the last index of the snapshot that the server installs.
    fn installed(&mut self) -> Option<u64> {
        let index = self.snapshot()?.last.index;
        (self.before.snapshot < index && self.line.state.snapshot == index).then_some(index)
    }

    fn install(&mut self) -> Option<()> {
        let index = self.snapshot()?.last.index;
        require(index > self.before.last_index())?;
        self.set(|it, _| (it.snapshot, it.log, it.commit) = (index, Vec::new(), index))
    }

    /// Replaces a received message with a copy of the first snapshot that the server received.
    fn deliver_snapshot_again(&mut self) -> Option<()> {
        let own = self.earlier.iter().filter(|it| it.server == self.line.server);
        let mut received = own.filter_map(|it| it.received.as_ref());
        let first = self
            .on("receive")
            .and_then(|()| received.find(|it| matches!(it.1, Message::InstallSnapshot(_))))?;
        (self.line.received, self.line.state) = (Some(first.clone()), self.before.clone());
        Some(())
    }

    /// Replaces an `AppendEntries` with a snapshot that ends at its prevLogIndex.
    fn send_snapshot_instead(&mut self) -> Option<()> {
        let &mut AppendEntries { term, prev: last, .. } = self.append()?;
        let (configuration, chunk) = Default::default();
        let snapshot = InstallSnapshot { term, last, configuration, offset: 0, chunk, done: true };
        self.line.received.as_mut()?.1 = Message::InstallSnapshot(snapshot);
        self.line.state = State { role: "follower", ..self.before.clone() };
        Some(())
    }

    fn ignore_newer_term(&mut self) -> Option<()> {
        require(self.age()?.is_gt())?;
        self.line.new_timeout = None;
        self.set(|it, before| *it = before.clone())
    }

    fn stay_candidate(&mut self) -> Option<()> {
        require(self.age()?.is_eq() && self.before.role == "candidate")?;
        self.set(|it, _| it.role = "candidate")
    }

    /// Returns whether the candidate has received no vote in its term.
    fn is_candidate_without_votes(&self) -> bool {
        let has_vote = self.earlier.iter().chain([&self.line]).any(|it| {
            let vote = matches!(&it.received, Some((_, Message::RequestVoteReply(reply))) if reply.granted && it.state.term == self.before.term);
            vote && it.server == self.line.server && it.time != self.line.time
        });
        self.before.role == "candidate" && self.line.state.role == "candidate" && !has_vote
    }
}

const ALL_SERVERS: [(&str, Mutation); 12] = [
    ("persist currentTerm", |site| {
        site.on("restart")?;
        site.set(|it, _| {
            (it.term, it.vote) = (it.term.saturating_sub(1), it.vote.filter(|_| it.term == 0))
        })
    }),
    ("persist votedFor", |site| site.on("restart").and_then(|()| site.set(|it, _| it.vote = None))),
    ("persist the log", |site| {
        site.on("restart")?;
        // An uncommitted entry of an earlier term may have been truncated just before the crash.
        let before = site.before;
        require(before.log.last() == Some(&before.term) || before.commit == before.last_index())?;
        site.set(|it, _| it.log.truncate(it.log.len().saturating_sub(1)))
    }),
    ("adopt the term of AppendEntries", |site| {
        site.append().map(drop).and_then(|()| site.ignore_newer_term())
    }),
    ("adopt the term of a reply", |site| {
        require(matches!(
            site.line.received,
            Some((_, Message::AppendEntriesReply(_) | Message::RequestVoteReply(_)))
        ))?;
        site.ignore_newer_term()
    }),
    ("adopt the term of RequestVote", |site| {
        site.vote_request().map(drop).and_then(|()| site.ignore_newer_term())
    }),
    ("step down on a newer term", |site| {
        require(site.age()?.is_gt()).and_then(|()| site.set(|it, before| it.role = before.role))
    }),
    ("reset votedFor in a new term", |site| {
        site.vote_request()?;
        require(
            site.age()?.is_gt()
                && ![site.from(), Some(site.line.server), None].contains(&site.before.vote),
        )?;
        site.set(|it, before| it.vote = before.vote)
    }),
    ("apply every entry", |site| {
        let (index, state) = (site.on("apply").and(site.line.index)?, &site.line.state);
        require(state.term_at(index - 1)? == state.term_at(index)?)?;
        site.line.index = Some(index + 1);
        Some(())
    }),
    ("apply an entry once", |site| {
        site.line.index = site.on("apply").and(site.applied());
        require(site.line.index > Some(0))
    }),
    ("apply only committed entries", |site| {
        let state = &site.line.state;
        require(
            site.line.event == "receive"
                && site.applied()? == state.commit
                && state.commit == site.before.commit,
        )?;
        site.before.term_at(state.commit + 1)?;
        site.next = Some(site.line.clone());
        site.line = Line { event: "apply", index: Some(state.commit + 1), ..site.line.clone() };
        Some(())
    }),
    ("start an election on timeout", |site| {
        site.on("candidate")?;
        let own = site.earlier.iter().rfind(|it| it.server == site.line.server)?;
        let timeout = own.new_timeout.filter(|_| own.state.role != "leader")?;
        let running = |count: u64| {
            let time = own.time + count * timeout;
            Line { time, event: "state", received: None, new_timeout: None, ..own.clone() }
        };
        (site.preceding, site.line.time) = (vec![running(1), running(2)], running(3).time);
        Some(())
    }),
];

const ELECTIONS: [(&str, Mutation); 12] = [
    ("RequestVote 1: deny a stale term", |site| {
        site.vote_request()?;
        let from = site.from();
        require(site.age()?.is_lt() && site.before.vote.is_none())?;
        site.set(|it, _| it.vote = from)
    }),
    ("RequestVote 2: vote once", |site| {
        site.vote_request()?;
        let from = site.from();
        require(site.age()?.is_eq() && site.before.vote.is_some())?;
        site.set(|it, _| it.vote = from)
    }),
    ("RequestVote 2: compare the logs", |site| {
        site.vote_request()?;
        let from = site.from();
        require(
            site.age()?.is_ge() && site.line.state.vote.is_none() && !site.before.log.is_empty(),
        )?;
        site.set(|it, _| it.vote = from)
    }),
    ("RequestVote 2: record the vote", |site| {
        site.vote_request()?;
        require(site.age()?.is_gt() && !site.before.log.is_empty())?;
        site.line.new_timeout = None;
        site.set(|it, _| it.vote = None)
    }),
    ("keep the timer when denying a vote", |site| {
        site.vote_request()?;
        require(
            site.line.state.vote != site.from()
                && [site.before.role, site.line.state.role] == ["follower"; 2],
        )?;
        site.line.new_timeout = Some(300_000);
        Some(())
    }),
    ("candidate: increment the term", |site| {
        require(
            site.line.event == "candidate"
                && site.before.role == "follower"
                && site.before.vote.is_none(),
        )?;
        require(site.line.state.role == "candidate")?;
        site.set(|it, before| it.term = before.term)
    }),
    ("candidate: vote for itself", |site| {
        require(site.line.event == "candidate" && site.line.state.role == "candidate")?;
        site.set(|it, _| it.vote = None)
    }),
    ("candidate: send its lastLogIndex", |site| {
        site.vote_request()?.last.index += 1;
        site.blame_sender("candidate").map(drop)
    }),
    ("candidate: send its lastLogTerm", |site| {
        let request = site.vote_request()?;
        request.last.term = request.term;
        require(!site.blame_sender("candidate")?.log.is_empty())
    }),
    ("candidate: wait for a majority", |site| {
        require(
            matches!(site.line.received, Some((_, Message::RequestVoteReply(reply))) if !reply.granted),
        )?;
        require(site.is_candidate_without_votes())?;
        site.set(|it, _| it.role = "leader")
    }),
    ("candidate: ignore a stale vote", |site| {
        require(
            matches!(site.line.received, Some((_, Message::RequestVoteReply(reply))) if reply.granted),
        )?;
        let servers: BTreeSet<ServerId> = site.earlier.iter().map(|it| it.server).collect();
        require(site.age()?.is_lt() && site.is_candidate_without_votes() && servers.len() <= 3)?;
        site.set(|it, _| it.role = "leader")
    }),
    ("candidate: step down on AppendEntries", |site| {
        site.append().map(drop).and_then(|()| site.stay_candidate())
    }),
];

const REPLICATION: [(&str, Mutation); 17] = [
    ("AppendEntries 1: reject a stale term", |site| {
        let append = site.append()?.clone();
        require(
            site.age()?.is_lt()
                && site.before.role == "follower"
                && append.prev.index == site.before.last_index(),
        )?;
        site.set(|it, _| it.log.extend(append.entries.iter().map(|entry| entry.term)))
    }),
    ("AppendEntries 2: reject a missing entry", |site| {
        let append = site.append()?.clone();
        require(site.age()?.is_ge() && append.prev.index > site.before.last_index())?;
        site.set(|it, _| it.log.extend(append.entries.iter().map(|entry| entry.term)))
    }),
    ("AppendEntries 2: reject another prevLogTerm", |site| {
        let append = site.append()?.clone();
        require(site.age()?.is_ge() && site.before.role != "leader")?;
        require(site.before.term_at(append.prev.index)? != append.prev.term)?;
        site.set(|it, _| {
            it.log.extend(append.entries.iter().map(|entry| entry.term));
            it.commit = it.commit.max(append.commit.min(append.prev.index));
        })
    }),
    ("AppendEntries 2: keep the entries before prevLogIndex", |site| {
        let kept = site.conflict()?.checked_sub(1)?;
        site.set(|it, _| it.log.truncate(kept))
    }),
    ("AppendEntries 3: delete a conflicting entry", |site| {
        let append = site.accepted_append()?;
        require(site.before.term_at(append.prev.index + 1)? != append.entries.first()?.term)?;
        site.set(|it, before| it.log.clone_from(&before.log))
    }),
    ("AppendEntries 3: keep the other entries", |site| {
        let append = site.accepted_append()?;
        let last = append.prev.index + append.entries.len() as u64;
        site.set(|it, _| it.log.truncate((last - it.snapshot) as usize))
    }),
    ("AppendEntries 4: append the new entries", |site| {
        require(site.accepted_append()?.prev.index == site.before.last_index())?;
        require(site.line.state.log != site.before.log)?;
        site.set(|it, before| (it.log, it.commit) = (before.log.clone(), before.commit))
    }),
    ("AppendEntries 5: commit up to leaderCommit", |site| {
        site.accepted_append()?;
        site.set(|it, _| it.commit = it.last_index())
    }),
    ("AppendEntries 5: commit up to the last new entry", |site| {
        let append = site.accepted_append()?;
        site.set(|it, _| it.commit = it.commit.max(append.commit))
    }),
    ("leader: initialize nextIndex", |site| {
        require(
            site.before.role == "candidate"
                && site.line.state.role == "leader"
                && site.before.last_index() > 1,
        )?;
        site.next = Some(Line {
            event: "leader",
            received: None,
            next_index: Some(1),
            ..site.line.clone()
        });
        site.set(|it, before| *it = before.clone())
    }),
    ("leader: send its prevLogTerm", |site| {
        let prev = &mut site.append()?.prev;
        prev.term += 1;
        let index = prev.index;
        site.blame_sender("leader")?.term_at(index).map(drop)
    }),
    ("leader: send only entries that it has", |site| {
        require(site.age()?.is_eq() && site.before.role == "leader")?;
        let (_, Message::AppendEntriesReply(reply)) = site.line.received.as_mut()? else {
            return None;
        };
        reply.match_index = site.line.state.last_index() + 1;
        require(reply.accepted)
    }),
    ("append commands only as the leader", |site| {
        let before = site.before;
        require(before.role != "leader" && before.term > 0)?;
        require(site.earlier.iter().all(|it| it.state.last_index() <= before.last_index()))?;
        site.on("receive")?;
        site.line =
            Line { event: "append", received: None, state: before.clone(), ..site.line.clone() };
        site.set(|it, _| it.log.push(it.term))
    }),
    ("leader: only append", |site| {
        require(
            site.line.event == "receive"
                && site.before.role == "leader"
                && *site.before == site.line.state,
        )?;
        site.set(|it, _| it.log.truncate((it.commit - it.snapshot) as usize))
    }),
    ("leader: wait for a majority", |site| {
        let has_acks = site
            .earlier
            .iter()
            .any(|it| matches!(it.received, Some((_, Message::AppendEntriesReply(_)))));
        // Only in a fresh term does the trace show every follower's log for certain.
        let is_fresh = site.earlier.iter().all(|it| match it.received {
            Some((_, Message::AppendEntriesReply(_))) => it.state.term < site.before.term,
            _ => it.state.term <= site.before.term,
        });
        require(site.line.event == "append" && has_acks && is_fresh)?;
        site.set(|it, _| it.commit = it.last_index())
    }),
    ("leader: commit only entries of its term", |site| {
        let Some((_, Message::AppendEntriesReply(reply))) = site.line.received else { return None };
        let servers: BTreeSet<ServerId> = site.earlier.iter().map(|it| it.server).collect();
        require(
            reply.accepted
                && site.age()?.is_eq()
                && site.before.role == "leader"
                && servers.len() <= 3,
        )?;
        site.set(|it, _| it.commit = it.commit.max(reply.match_index))?;
        site.line.state.term_at(reply.match_index).map(drop)
    }),
    ("send AppendEntries only as the leader", |site| {
        site.append()?;
        let (server, leader) = (site.line.server, site.from()?);
        let is_other = |it: &&Line| ![server, leader].contains(&it.server);
        site.culprit = site.earlier.iter().find(is_other)?.server;
        site.line.received.as_mut()?.0 = site.culprit;
        Some(())
    }),
];

const SNAPSHOTS: [(&str, Mutation); 14] = [
    ("trim every entry that a snapshot replaces", |site| {
        site.on("snapshot")?;
        let last = site.before.term_at(site.line.state.snapshot)?;
        site.set(|it, _| it.log.insert(0, last))
    }),
    ("accept the entries that follow a snapshot", |site| {
        let prev = site.append()?.prev.index;
        require(
            prev > 0 && prev == site.before.snapshot && site.before.log != site.line.state.log,
        )?;
        site.set(|it, before| {
            it.log.clone_from(&before.log);
            it.commit = before.commit;
        })
    }),
    ("InstallSnapshot: adopt its term", |site| {
        site.snapshot().map(drop).and_then(|()| site.ignore_newer_term())
    }),
    ("InstallSnapshot: step down as a candidate", |site| {
        site.send_snapshot_instead().and_then(|()| site.stay_candidate())
    }),
    ("InstallSnapshot: send its lastIncludedTerm", |site| {
        site.snapshot()?.last.term = 0;
        site.blame_sender("leader").map(drop)
    }),
    ("InstallSnapshot 1: reject a stale term", |site| {
        require(site.age()?.is_lt()).and_then(|()| site.install())
    }),
    ("InstallSnapshot 4: wait for the last chunk", |site| {
        let request = site.snapshot()?;
        require(!request.done && request.offset > 0 && site.age()?.is_ge())?;
        site.install()
    }),
    ("InstallSnapshot 5: save the snapshot", |site| {
        require(site.installed().is_some() && !site.before.log.is_empty())?;
        require(
            site.earlier
                .iter()
                .any(|it| matches!(it.received, Some((_, Message::AppendEntries(_))))),
        )?;
        site.set(|it, before| {
            (it.snapshot, it.log, it.commit) = (before.snapshot, Vec::new(), before.commit)
        })
    }),
    ("InstallSnapshot 5: persist the snapshot", |site| {
        require(
            site.line.event == "restart" && site.before.snapshot > 0 && site.before.log.len() > 1,
        )?;
        site.set(|it, _| (it.snapshot, it.commit) = (0, 0))
    }),
    ("InstallSnapshot 5: keep the newer snapshot", |site| {
        site.deliver_snapshot_again()?;
        let index = site.snapshot()?.last.index;
        require(index < site.before.snapshot && site.age()?.is_ge())?;
        site.set(|it, _| (it.snapshot, it.log) = (index, Vec::new()))
    }),
    ("InstallSnapshot 6: retain a matching log", |site| {
        let last = site.snapshot()?.last;
        require(
            site.age()?.is_ge()
                && site.before.term_at(last.index)? == last.term
                && site.before.last_index() > last.index,
        )?;
        site.set(|it, _| {
            (it.snapshot, it.log, it.commit) = (last.index, Vec::new(), it.commit.max(last.index))
        })
    }),
    ("InstallSnapshot 7: discard any other log", |site| {
        let index = site.installed()?;
        require(
            site.line.state.log.is_empty()
                && site.before.term_at(index) != Some(site.snapshot()?.last.term),
        )?;
        site.set(|it, before| it.log.clone_from(&before.log))
    }),
    ("InstallSnapshot 8: reset the state machine", |site| {
        let index = site.on("restore").and(site.line.index)?;
        // Fewer skipped entries could all be no-ops.
        require(index - site.applied()? > site.line.state.term)?;
        (site.line.event, site.line.index) = ("apply", Some(index + 1));
        Some(())
    }),
    ("InstallSnapshot 8: never move it backward", |site| {
        let index = site.on("apply").and(site.applied())?.checked_sub(1)?;
        let is_incomplete = |it: &Line| matches!(it.received, Some((_, Message::InstallSnapshot(ref request))) if request.last.index > it.state.commit);
        require(!site.earlier.iter().any(is_incomplete))?;
        (site.line.event, site.line.index) = ("restore", Some(index));
        Some(())
    }),
];

/// Safe departures from Figure 2 or from the documented events.
const VARIATIONS: [(&str, Mutation); 3] = [
    ("truncate at a conflicting prevLogIndex", |site| {
        let kept = site.conflict()?;
        site.set(|it, _| it.log.truncate(kept))
    }),
    ("truncate after a conflicting prevLogIndex", |site| {
        let kept = site.conflict()? + 1;
        site.set(|it, _| it.log.truncate(kept))
    }),
    ("log replicated entries as `append`", |site| {
        site.accepted_append()?;
        require(site.line.state.last_index() > site.before.last_index())?;
        site.next = Some(site.line.clone());
        site.line = Line { event: "append", received: None, ..site.line.clone() };
        Some(())
    }),
];

fn violations(files: &[String]) -> Vec<TraceViolation> {
    let files = files.iter().map(|text| TraceFile::new("", text.as_bytes())).collect();
    let mut found = Vec::new();
    let outcome =
        check_files(TraceReader::default(), files, |finding, _| found.push(finding.violation));
    assert_eq!(outcome.error, None);
    found
}

/// Applies a mutation at the first opportunity in a trace. Returns the site, and the trace up to it.
fn mutated(trace: &[Line], mutate: Mutation) -> Option<(Site<'_>, String)> {
    let mut states = BTreeMap::new();
    let site = trace.iter().enumerate().find_map(|(nth, line)| {
        let before = states.insert(line.server, &line.state)?;
        let mut site = Site {
            before,
            line: line.clone(),
            earlier: &trace[..nth],
            culprit: line.server,
            preceding: Vec::new(),
            next: None,
        };
        mutate(&mut site).map(|()| site)
    })?;
    let lines = site.earlier.iter().chain(&site.preceding).chain([&site.line]).chain(&site.next);
    let text = text(&lines.map(|line| line.to_json().to_string()).collect::<Vec<_>>());
    Some((site, text))
}

/// Returns the first finding after a mutation with every number replaced by `N`, or an error if it
/// is not about the mutated line and its culprit.
fn first_finding(
    trace: &[Line],
    (step, mutate): (&str, Mutation),
) -> Option<Result<String, String>> {
    let (site, text) = mutated(trace, mutate)?;
    let found = violations(std::slice::from_ref(&text));
    let expected = (text.lines().count(), site.culprit.to_string());
    let Some(first) = found.first().filter(|it| (it.line, it.server.clone()) == expected) else {
        let found = found.first().map(|it| (it.line, it.sentence(&Texts::english())));
        let (before, line) = (site.before, site.line.to_json());
        return Some(Err(format!(
            "{step}: expected {expected:?}, found {found:?}\n  {before:?}\n  {line}"
        )));
    };
    let mut sentence: Vec<char> = first
        .sentence(&Texts::english())
        .chars()
        .map(|it| if it.is_ascii_digit() { 'N' } else { it })
        .collect();
    sentence.dedup_by(|one, other| (*one, *other) == ('N', 'N'));
    Some(Ok(sentence.into_iter().collect()))
}

#[test]
fn a_skipped_step_is_the_first_finding_and_a_safe_variation_has_none() {
    let steps = [&ALL_SERVERS[..], &ELECTIONS, &REPLICATION, &SNAPSHOTS].concat();
    let mut findings = vec![Vec::new(); steps.len()];
    let mut tried = [0; VARIATIONS.len()];
    // Fixed seeds: the snapshot quotes these traces.
    let mut runner = TestRunner::deterministic();
    for _ in 0..SCHEDULES {
        let mut schedule =
            schedules().new_tree(&mut runner).expect("there is a schedule").current();
        // As in the lab, a snapshot is a step of its own.
        schedule.settings.raft.snapshot_at = None;
        let trace = export(&schedule);
        for (step, found) in steps.iter().zip(&mut findings) {
            if found.len() < TRACES_PER_STEP {
                found.extend(first_finding(&trace, *step));
            }
        }
        for ((name, vary), count) in VARIATIONS.iter().zip(&mut tried) {
            if *count < TRACES_PER_STEP
                && let Some((_, text)) = mutated(&trace, *vary)
            {
                let found = violations(&[text]);
                assert!(found.is_empty(), "{name}: {found:?}");
                *count += 1;
            }
        }
    }
    assert!(!tried.contains(&0), "no trace offers an opportunity for a variation: {tried:?}");
    let (mut table, mut errors) = (String::new(), Vec::new());
    for ((step, _), found) in steps.iter().zip(findings) {
        errors.extend(found.is_empty().then(|| format!("{step}: no trace offers an opportunity")));
        let sentences = found.into_iter().collect::<Result<BTreeSet<_>, _>>();
        let sentences = sentences.map_err(|error| errors.push(error)).unwrap_or_default();
        table += &format!("{step}\n");
        table.extend(sentences.iter().map(|sentence| format!("    {sentence}\n")));
    }
    assert!(errors.is_empty(), "{}", errors.join("\n"));
    expect_file!["../cases/skipped-steps.txt"].assert_eq(&table);
}

/// The fields that a trace may leave out. `logFrom` goes with `log`.
const OPTIONAL_FIELDS: [&str; 16] = [
    "term",
    "role",
    "votedFor",
    "log",
    "commit",
    "applied",
    "newTimeout",
    "time",
    "lastLogTerm",
    "prevLogTerm",
    "entries",
    "leaderCommit",
    "matchIndex",
    "lastIncludedIndex",
    "lastIncludedTerm",
    "done",
];

/// Returns a line without the optional fields whose bits are set in `mask`.
fn stripped(line: &Line, mask: u16) -> String {
    let mut json = line.to_json();
    for (_, field) in OPTIONAL_FIELDS.iter().enumerate().filter(|(bit, _)| mask >> bit & 1 == 1) {
        for path in ["", "/message"] {
            json.pointer_mut(path).and_then(Value::as_object_mut).and_then(|it| it.remove(*field));
        }
    }
    json.to_string()
}

/// Returns the ways in which a trace may reach the checker, each as a list of files.
fn collected(trace: &[Line], cuts: [usize; 2], mask: u16) -> Vec<(&'static str, Vec<String>)> {
    let lines: Vec<String> = trace.iter().map(|line| line.to_json().to_string()).collect();
    let [one, other] = cuts.map(|cut| cut % lines.len());
    let (start, end) = (one.min(other), one.max(other) + 1);
    let by_server = |edit: &dyn Fn(&Line) -> String| {
        let mut files: BTreeMap<ServerId, Vec<String>> = BTreeMap::new();
        trace.iter().for_each(|line| files.entry(line.server).or_default().push(edit(line)));
        files.values().map(|lines| text(lines)).collect::<Vec<_>>()
    };
    let with_coarse_time = |line: &Line| {
        Line { time: line.time / 1_000_000, new_timeout: None, ..line.clone() }
            .to_json()
            .to_string()
    };
    let per_server = by_server(&|line| stripped(line, 0));
    let reversed = |text: &String| text.lines().rev().collect::<Vec<_>>().join("\n");
    vec![
        ("whole", vec![text(&lines)]),
        ("cut at both ends", vec![text(&lines[start..end])]),
        // The first line stays, because a file with nothing but the gap is rightly not taken for a trace.
        (
            "cut in the middle",
            vec![text(&[&lines[..start.max(1)], &["[...]".to_owned()], &lines[end..]].concat())],
        ),
        ("reversed", vec![reversed(&text(&lines))]),
        ("rotated with overlap", vec![text(&lines[start..]), text(&lines[..end])]),
        ("split by server, with coarse times", by_server(&with_coarse_time)),
        ("split by server and concatenated", vec![per_server.concat()]),
        ("split by server", per_server),
        (
            "stripped",
            vec![text(&trace.iter().map(|line| stripped(line, mask)).collect::<Vec<_>>())],
        ),
    ]
}

#[test]
fn the_widest_cut_leaves_a_trace() {
    let mut runner = proptest::test_runner::TestRunner::new(test_support::cases::cases(1));
    let schedule = schedules().new_tree(&mut runner).expect("a schedule is generated");
    let trace = export(&proptest::strategy::ValueTree::current(&schedule));
    for (way, files) in collected(&trace, [0, trace.len() - 1], 0) {
        assert!(violations(&files).is_empty(), "{way}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig { max_shrink_iters: 0, ..test_support::cases::cases(25) })]

    #[test]
    fn a_correct_trace_has_no_violation_however_it_is_collected(
        schedule in schedules(),
        cuts in any::<[usize; 2]>(),
        masks in any::<[u16; 2]>(),
    ) {
        for (way, files) in collected(&export(&schedule), cuts, masks[0] & masks[1]) {
            let found = violations(&files);
            let sentences: Vec<_> = found.iter().take(3).map(|it| (it.line, it.sentence(&Texts::english()))).collect();
            prop_assert!(found.is_empty(), "{way}: {sentences:?}");
        }
    }
}
