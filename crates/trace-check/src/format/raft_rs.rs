//! Parses the INFO log of TiKV and other programs that use tikv/raft-rs. This log reports elections
//! and restarts, but not replication. Each line has a log message followed by fields, which are
//! written as `[term=5]`, as `term: 5` or in JSON.

use std::collections::BTreeSet;

use text::key;

use super::file_name::FileName;
use super::line::{LineContent, LineMetadata, LineOrigin, System, TraceFormat};
use crate::input::time;
use crate::model::observation::ObservedRole::{Candidate, Follower, Leader};
use crate::model::observation::{
    Observation, ObservedEntryId, ObservedEvent, ObservedLog, ObservedMessage, ObservedRpc,
    ObservedState,
};
use crate::model::options::TraceOption;
use crate::model::reason::TraceReason;

#[derive(Default)]
pub(super) struct RaftRsFormat {
    panics: Panics,
}

/// The names of the two indexes in the panic about lost entries.
const PANIC: [&str; 2] = ["to_commit ", "[last_index "];

/// The events that one line reports, each with the server's state after the event.
type Steps = Vec<(ObservedEvent, ObservedState)>;

/// Returns whether this format can parse the line.
pub(super) fn is_parseable(line: &str) -> bool {
    steps(line).is_some() || lost_entries(line, PANIC).is_some()
}

impl TraceFormat for RaftRsFormat {
    fn system(&self) -> Option<System> {
        Some(System::RaftRs)
    }

    fn begin_file(&mut self, file: &FileName, _: &[String]) {
        self.panics.file.clone_from(&file.own);
    }

    fn step_phrases(&self) -> &'static [&'static str] {
        &["became follower at", "became candidate at", "became leader at", "newRaft"]
    }

    fn read(&mut self, line: &str, _: &LineOrigin) -> Result<LineContent, TraceReason> {
        let Some((server, steps)) = steps(line) else {
            let server = number_after(line, "raft_id").map(|id| id.to_string());
            let group = number_after(line, "region_id").or_else(|| number_after(line, "[region"));
            let mut content = self.panics.read(line, PANIC, server);
            content.metadata.group = group.map(|id| id.to_string());
            return Ok(content);
        };
        let observed = |(event, state)| Observation { server: server.clone(), event, state };
        let mut content = LineContent::from(steps.into_iter().map(observed).collect::<Vec<_>>());
        // Each TiKV region is a separate Raft group.
        content.metadata.group = number_after(line, "region_id").map(|id| id.to_string());
        let is_time =
            |word: &&str| word.starts_with(|it: char| it.is_ascii_digit()) && word.contains(':');
        content.time = line.split([' ', '[', ']', '"']).find(is_time).map(str::to_owned);
        let metadata = &mut content.metadata;
        metadata.starts_pre_vote = line.contains("became pre-candidate");
        metadata.used_options.extend(metadata.starts_pre_vote.then_some(TraceOption::PreVote));
        Ok(content)
    }
}

/// Parses a line and returns the name of the server that logged it, along with the steps it
/// reports.
fn steps(line: &str) -> Option<(String, Steps)> {
    let server = number_after(line, "raft_id")?.to_string();
    let (term, members) = (number_after(line, " at term"), members(line));
    let mut state = ObservedState { term, members, ..ObservedState::default() };
    let mut event = ObservedEvent::Other;
    if line.contains("] cast vote for ") || line.contains("] rejected vote from ") {
        return vote(line, &server, state).map(|steps| (server, steps));
    } else if line.contains("became candidate at term") {
        (state.role, state.voted_for) = (Some(Candidate), Some(Some(server.clone())));
        event = ObservedEvent::TimedOut;
    } else if line.contains("became leader at term") {
        state.role = Some(Leader);
    } else if line.contains("became follower at term") || line.contains("became pre-candidate") {
        state.role = Some(Follower);
    } else if line.contains("newRaft") {
        // The term is already known from the previous log line.
        let log = ObservedLog::ending_at(
            number_after(line, "last index")?,
            number_after(line, "last term"),
        );
        (state.log, state.commit) = (log.map(Into::into), number_after(line, "commit"));
        event = ObservedEvent::Restarted;
    } else if !line.contains("switched to configuration") {
        return None;
    }
    Some((server, vec![(event, state)]))
}

/// Parses a line that grants or denies a vote, such as
/// `[logterm: 5, index: 9, vote: 0] cast vote for 3 [logterm: 5, index: 9] at term 6`. Returns two
/// steps: the first reports the voter's previous state, and in the second it receives the request.
fn vote(line: &str, server: &str, mut before: ObservedState) -> Option<Steps> {
    let (voter, request) = line[line.find("[logterm")?..].split_once("] ")?;
    if line.contains("MsgRequestPreVote") {
        return None;
    }
    let last_entry =
        |text| ObservedEntryId::of(number_after(text, "logterm"), number_after(text, "index"));
    before.log = last_entry(voter)
        .and_then(|it| ObservedLog::ending_at(it.index, Some(it.term)))
        .map(Into::into);
    before.voted_for = number_after(voter, "vote").map(|vote| (vote > 0).then(|| vote.to_string()));
    let granted_to = number_after(request, "cast vote for");
    let from = granted_to.or(number_after(request, "rejected vote from"))?.to_string();
    let mut after = before.clone();
    if granted_to.is_some() {
        after.voted_for = Some(Some(from.clone()));
    }
    let rpc = ObservedRpc::RequestVote { last: last_entry(request) };
    let message = ObservedMessage { id: None, from, to: server.to_owned(), term: before.term, rpc };
    Some(vec![(ObservedEvent::Other, before), (ObservedEvent::Received(message), after)])
}

/// Parses the panic that etcd and raft-rs raise when the leader's commit index lies beyond the
/// server's log. The two strings precede the commit index and the last log index in the message.
pub(super) fn lost_entries(line: &str, [commit, last]: [&str; 2]) -> Option<TraceReason> {
    line.contains(" is out of range [").then_some(())?;
    let reason = TraceReason::new(key!("trace-lost-entries"))
        .with("panic", commit.trim_end_matches(['(', ' ']))
        .with("commit", number_after(line, commit)?)
        .with("last", number_after(line, last)?);
    Some(reason)
}

/// Turns the panics about lost entries into events.
#[derive(Default)]
pub(super) struct Panics {
    /// The name of the file, which stands for a server that is unknown.
    pub(super) file: String,
    /// The latest panic. The logger and the runtime both print it, and do so at every new start.
    latest: Option<TraceReason>,
}

impl Panics {
    /// Reads a line that may be a panic of `server`. `names` is as in [`lost_entries`].
    pub(super) fn read(
        &mut self,
        line: &str,
        names: [&str; 2],
        server: Option<String>,
    ) -> LineContent {
        let Some(reason) = lost_entries(line, names) else { return LineContent::default() };
        if self.latest.replace(reason.clone()).as_ref() == Some(&reason) {
            return LineContent::buffered();
        }
        let metadata = LineMetadata { lost_entries: Some(reason), ..LineMetadata::default() };
        let server = server.unwrap_or_else(|| self.file.clone());
        let observations = vec![Observation { server, ..Observation::default() }];
        LineContent { observations, time: None, metadata }
    }
}

/// Returns the first number that directly follows `name`.
pub(super) fn number_after(text: &str, name: &str) -> Option<u64> {
    text.contains(name).then_some(())?;
    text.split(name).skip(1).find_map(|after| {
        let value = after.trim_start_matches(['"', '=', ':', ' ']);
        let number = value.split(|it: char| !it.is_ascii_digit()).next()?.parse().ok();
        number.filter(|_| !time::starts_with_timestamp(value))
    })
}

/// Parses the sets of voting members, each of which is written like `voters: {1, 2}`.
fn members(line: &str) -> Vec<BTreeSet<String>> {
    let sets = line.split("voters: {").skip(1).filter_map(|after| after.split('}').next());
    sets.filter(|set| !set.is_empty())
        .map(|set| set.split(", ").map(str::to_owned).collect())
        .collect()
}
