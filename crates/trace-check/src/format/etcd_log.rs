//! Parses the ordinary text or JSON log of etcd and other programs that use etcd-io/raft. This log
//! reports elections and restarts, but not replication.

use std::collections::{BTreeMap, BTreeSet};

use super::file_name::FileName;
use super::line::{LineContent, LineOrigin, MAX_NAMES, Recovery, System, TraceFormat};
use super::raft_rs::{Panics, number_after};
use crate::input::search::split_around;
use crate::input::{time, wrappers};
use crate::model::observation::ObservedRole::{Candidate, Follower, Leader};
use crate::model::observation::{
    Observation, ObservedEntryId, ObservedEvent, ObservedLog, ObservedMessage, ObservedRpc,
    ObservedState,
};
use crate::model::options::TraceOption;
use crate::model::reason::TraceReason;

#[derive(Default)]
pub(super) struct EtcdLogFormat {
    /// The servers that each candidate has asked for a vote or received a reply from, keyed by
    /// group and candidate. Together with the candidate, these servers make up the cluster, so we
    /// know the membership even if the log file starts after the last configuration change.
    voters: BTreeMap<(Option<String>, String), BTreeSet<String>>,
    /// For each group and server, the term and the sender of the reply that last raised its term.
    /// Early versions of etcd name that sender as the leader, whether or not it is.
    newer_replies: BTreeMap<(Option<String>, String), (u64, String)>,
    /// For each container and group, the server that wrote its lines, or `None` if several did. A
    /// panic does not name its server.
    authors: BTreeMap<(String, Option<String>), Option<String>>,
    panics: Panics,
    /// The members that are being started with `--force-new-cluster`. An ID may be cut off.
    forced: BTreeSet<String>,
}

/// Returns whether this format can parse the line.
pub(super) fn is_parseable(line: &str) -> bool {
    let content = EtcdLogFormat::default().parse(line);
    let is_pre_vote = line.contains(" MsgPreVote") && line.contains(" at term ");
    is_pre_vote || !content.observations.is_empty()
}

impl TraceFormat for EtcdLogFormat {
    fn system(&self) -> Option<System> {
        Some(System::Etcd)
    }

    fn begin_file(&mut self, file: &FileName, _: &[String]) {
        self.panics.file.clone_from(&file.own);
    }

    fn step_phrases(&self) -> &'static [&'static str] {
        &["became follower at", "became candidate at", "became leader at", "newRaft ", "lastterm: "]
    }

    fn forget_steps(&mut self) {
        self.voters.clear();
    }

    fn record_recovery(&mut self, line: &str) -> bool {
        let is_forced = line.contains("forcing restart");
        if is_forced {
            let member = id_after_any(line, ["local-member-id\":\"", "restart of member "]);
            let member = member.or_else(|| id_after(line, "local-member-id\": \""));
            self.forced.insert(member.unwrap_or_default());
        }
        is_forced
    }

    fn read(&mut self, line: &str, _: &LineOrigin) -> Result<LineContent, TraceReason> {
        let mut content = self.parse(line);
        content.metadata.announces_recovery = self.record_recovery(line);
        content.metadata.peers = peers(line).unwrap_or_default();
        if let Some(Observation { server, .. }) = content.observations.first() {
            let forced = self.forced.extract_if(.., |id| server.starts_with(id)).last();
            content.metadata.recovery = forced.map(|_| Recovery::ForceNewCluster(server.clone()));
        }
        Ok(content)
    }
}

impl EtcdLogFormat {
    fn parse(&mut self, line: &str) -> LineContent {
        if !line.contains(" at term ") && !line.contains("newRaft ") {
            self.record_newer_reply(line);
            return self.panic(line).unwrap_or_default();
        }
        let group = group(line);
        let steps = self.role_change(line, &group).or_else(|| self.election(line, &group));
        let steps = steps.or_else(|| vote(line)).or_else(|| restart(line));
        let mut content = LineContent::from(steps.unwrap_or_default());
        content.time = time::find(line).map(|time| time.text.to_owned());
        if let Some(Observation { server, .. }) = content.observations.first() {
            let author = self.authors.entry(source(line)).or_insert_with(|| Some(server.clone()));
            author.take_if(|author| author != server);
        }
        let metadata = &mut content.metadata;
        metadata.starts_pre_vote = line.contains("pre-candidate");
        metadata.used_options.extend(metadata.starts_pre_vote.then_some(TraceOption::PreVote));
        let changed = || id_after(split_around(line, " changed leader ")?.1, " to ");
        let leader = id_after(line, " elected leader ").or_else(changed);
        metadata.known_leader = number_after(line, " at term").zip(leader);
        if let Some(server) = id_after(line, "raft.node: ") {
            let reply = self.newer_replies.remove(&(group.clone(), server));
            metadata.is_leader_guessed = reply.is_some() && reply == metadata.known_leader;
        }
        metadata.group = group;
        content
    }

    /// Parses `tocommit(45) is out of range [lastIndex(39)]`.
    fn panic(&mut self, line: &str) -> Option<LineContent> {
        line.contains("tocommit(").then_some(())?;
        let server = self.authors.get(&source(line)).cloned().flatten();
        let mut content = self.panics.read(line, ["tocommit(", "[lastIndex("], server);
        content.metadata.group = group(line);
        Some(content)
    }

    /// Parses `ID [term: 5] received a MsgAppResp message with higher term from ID [term: 7]`.
    fn record_newer_reply(&mut self, line: &str) -> Option<()> {
        let (before, rest) = split_around(line, "Resp message with higher term")?;
        let (server, _) = id_before(before, " [term")?;
        let reply = (number_after(rest, "[term")?, id_after(rest, " from ")?);
        self.newer_replies.insert((group(line), server), reply);
        Some(())
    }

    /// Parses `ID became candidate at term 2`.
    fn role_change(&mut self, line: &str, group: &Option<String>) -> Option<Vec<Observation>> {
        let (server, rest) = id_before(line, " became ")?;
        let mut state = ObservedState {
            term: Some(number_after(rest, " at term")?),
            ..ObservedState::default()
        };
        let mut event = ObservedEvent::Other;
        let voters = self.voters.remove(&(group.clone(), server.clone()));
        match rest.split(' ').next()? {
            "follower" | "pre-candidate" => state.role = Some(Follower),
            "candidate" => {
                (state.role, state.voted_for) = (Some(Candidate), Some(Some(server.clone())));
                event = ObservedEvent::TimedOut;
            }
            "leader" => {
                state.role = Some(Leader);
                state.members =
                    vec![voters.into_iter().flatten().chain([server.clone()]).collect()];
            }
            _ => return None,
        }
        Some(vec![Observation { server, event, state }])
    }

    /// Parses a line in which a candidate requests a vote or receives a reply, or in which a server
    /// learns who the leader is.
    fn election(&mut self, line: &str, group: &Option<String>) -> Option<Vec<Observation>> {
        let term = Some(number_after(line, " at term")?);
        let state = ObservedState { term, ..ObservedState::default() };
        if let Some(peer) =
            id_after_any(line, [" sent MsgVote request to ", " sent vote request to "])
        {
            let (server, _) = id_before(line, " [logterm")?;
            self.add_voter(group, &server, peer);
            return Some(vec![Observation { server, event: ObservedEvent::Other, state }]);
        }
        let reply = [" received MsgVoteResp", " received vote"];
        if let Some((server, rest)) = reply.into_iter().find_map(|it| id_before(line, it)) {
            let rpc = ObservedRpc::RequestVoteReply { granted: !rest.contains("rejection") };
            let (from, to) = (id_after(rest, " from ")?, server.clone());
            self.add_voter(group, &server, from.clone());
            let event = match from == to {
                true => ObservedEvent::Other,
                false => ObservedEvent::Received(ObservedMessage { id: None, from, to, term, rpc }),
            };
            return Some(vec![Observation { server, event, state }]);
        }
        let server = id_after(line, "raft.node: ")?;
        Some(vec![Observation { server, event: ObservedEvent::Other, state }])
    }

    fn add_voter(&mut self, group: &Option<String>, candidate: &str, voter: String) {
        let voters = self.voters.entry((group.clone(), candidate.to_owned())).or_default();
        voters.extend((voters.len() < MAX_NAMES).then_some(voter));
    }
}

/// Parses a line about a vote into the request and the voter's state before it voted. For example:
/// `ID [logterm: 5, index: 9, vote: 0] cast MsgVote for ID [logterm: 5, index: 9] at term 6`.
fn vote(line: &str) -> Option<Vec<Observation>> {
    let (server, rest) = id_before(line, " [logterm")?;
    let (voter, request) = rest.split_once(']')?;
    let granted = id_after_any(request, [" cast MsgVote for ", " voted for "]);
    let denied = || id_after_any(request, [" rejected MsgVote from ", " rejected vote from "]);
    let from = granted.clone().or_else(denied)?;
    let before = ObservedState {
        term: number_after(request, " at term"),
        log: ObservedLog::ending_at(number_after(voter, "index")?, number_after(voter, ":"))
            .map(Into::into),
        voted_for: id_after(voter, "vote: ").map(|vote| Some(vote).filter(|vote| vote != "0")),
        ..ObservedState::default()
    };
    let voted_for = granted.map(Some).or_else(|| before.voted_for.clone());
    let after = ObservedState { voted_for, ..before.clone() };
    let last =
        ObservedEntryId::of(number_after(request, "logterm"), number_after(request, "index"));
    let rpc = ObservedRpc::RequestVote { last };
    let message = ObservedMessage { id: None, from, to: server.clone(), term: before.term, rpc };
    Some(vec![
        Observation { server: server.clone(), event: ObservedEvent::Other, state: before },
        Observation { server, event: ObservedEvent::Received(message), state: after },
    ])
}

/// Parses `newRaft ID [peers: [], term: 2, commit: 8, applied: 0, lastindex: 9, lastterm: 2]`.
fn restart(line: &str) -> Option<Vec<Observation>> {
    let server =
        id_after(line, "newRaft ").filter(|_| line.rfind(']') > line.rfind("lastindex"))?;
    let log =
        ObservedLog::ending_at(number_after(line, "lastindex")?, number_after(line, "lastterm"));
    let (term, commit) = (number_after(line, " term:"), number_after(line, "commit:"));
    let state =
        ObservedState { term, commit, log: log.map(Into::into), ..ObservedState::default() };
    Some(vec![Observation { server, event: ObservedEvent::Restarted, state }])
}

/// Returns the servers in `ID switched to configuration voters=(1 2)`, whose IDs are decimal, or in
/// `newRaft ID [peers: [a,b]`.
fn peers(line: &str) -> Option<Vec<String>> {
    if let Some((server, rest)) = id_before(line, " switched to configuration voters=(") {
        let voters = rest.split_once(')')?.0.split(' ').filter_map(|id| id.parse::<u64>().ok());
        return Some(voters.map(|id| format!("{id:x}")).chain([server]).collect());
    }
    let peers = split_around(line, " [peers: [")?.1.split_once(']')?.0;
    Some(peers.split(',').filter(is_id).map(str::to_owned).collect())
}

/// Extracts the Raft group from a tag such as `[region 7]` or CockroachDB's `[n1,s1,r7/2:…]`.
fn group(line: &str) -> Option<String> {
    number_after(line, "[region").or_else(|| number_after(line, ",r")).map(|id| id.to_string())
}

/// Returns the container and the Raft group that a line comes from.
fn source(line: &str) -> (String, Option<String>) {
    (wrappers::container(line).unwrap_or_default().to_owned(), group(line))
}

fn is_id(word: &&str) -> bool {
    (1..=16).contains(&word.len()) && word.bytes().all(|it| matches!(it, b'0'..=b'9' | b'a'..=b'f'))
}

/// Returns the server ID before `marker`, and the text after `marker`.
fn id_before<'a>(line: &'a str, marker: &str) -> Option<(String, &'a str)> {
    let (before, rest) = split_around(line, marker)?;
    let id = before.rsplit([' ', '"', '\t']).next().filter(is_id)?;
    Some((id.to_owned(), rest))
}

/// Returns the server ID after a marker that has an older spelling, which early versions of etcd use.
fn id_after_any(line: &str, markers: [&str; 2]) -> Option<String> {
    markers.into_iter().find_map(|marker| id_after(line, marker))
}

fn id_after(line: &str, marker: &str) -> Option<String> {
    let id = split_around(line, marker)?.1.split(|it: char| !it.is_alphanumeric()).next();
    id.filter(is_id).map(str::to_owned)
}
