//! Exports random runs of the simulator, with snapshots, in the form that `trace.go` gives a lab.

use cluster::{Cluster, Event, EventKind, NetworkEvent, OperatorEvent, ServerEvent};
use proptest::prelude::*;
use raft::{Effect, Message, Payload, Role, ServerId};
use serde_json::{Value, json};
use test_support::schedule::{
    RandomAction, Schedule, contested_elections, leader_churn, snapshot_transfers,
};

const HEADER: &str = r#"{"version":1,"options":["no-op","batches","snapshots"]}"#;

/// A server's state after a step.
#[derive(Clone, PartialEq, Debug)]
pub struct State {
    pub term: u64,
    pub role: &'static str,
    pub vote: Option<ServerId>,
    /// The last index in the snapshot.
    pub snapshot: u64,
    pub log: Vec<u64>,
    pub commit: u64,
}

impl State {
    pub fn last_index(&self) -> u64 {
        self.snapshot + self.log.len() as u64
    }

    pub fn term_at(&self, index: u64) -> Option<u64> {
        self.log.get(index.checked_sub(self.snapshot + 1)? as usize).copied()
    }

    fn of(cluster: &Cluster, server: ServerId) -> Option<Self> {
        let node = cluster.node(server)?;
        let (server, persistent) = (node.server()?, node.persistent());
        Some(Self {
            term: persistent.current_term,
            role: match server.role() {
                Role::Leader(_) => "leader",
                Role::Candidate(_) => "candidate",
                _ => "follower",
            },
            vote: persistent.voted_for,
            snapshot: persistent.log.start().index,
            log: persistent.log.entries().map(|entry| entry.term).collect(),
            commit: server.volatile().commit_index,
        })
    }
}

/// A line of the trace.
#[derive(Clone, Debug)]
pub struct Line {
    pub time: u64,
    pub server: ServerId,
    pub event: &'static str,
    /// The state, which `apply` and `restore` lines leave out.
    pub state: State,
    /// The sender and the message of a `receive` line.
    pub received: Option<(ServerId, Message)>,
    /// The index of an `apply` or `restore` line.
    pub index: Option<u64>,
    pub new_timeout: Option<u64>,
    pub next_index: Option<u64>,
}

impl Line {
    pub fn to_json(&self) -> Value {
        let Self { time, server, event, state, .. } = self;
        let mut line = json!({ "time": time, "server": server.to_string(), "event": event });
        let mut set = |name: &str, value: Value| line[name] = value;
        if let Some(index) = self.index {
            set("index", index.into());
            return line;
        }
        set("term", state.term.into());
        set("role", state.role.into());
        set("votedFor", state.vote.map(|it| it.to_string()).into());
        set("logFrom", (state.snapshot + 1).into());
        set("log", state.log.clone().into());
        set("commit", state.commit.into());
        set("applied", (*event == "restart").then_some(state.snapshot).into());
        set("newTimeout", self.new_timeout.into());
        set("nextIndex", self.next_index.map(|next| json!({ "peer": next })).into());
        if let Some((from, message)) = &self.received {
            set("from", from.to_string().into());
            set("message", message_json(message));
        }
        line
    }
}

fn message_json(message: &Message) -> Value {
    let mut fields = match message {
        Message::RequestVote(it) => {
            json!({ "lastLogIndex": it.last.index, "lastLogTerm": it.last.term })
        }
        Message::RequestVoteReply(it) => json!({ "voteGranted": it.granted }),
        Message::AppendEntries(it) => json!({
            "prevLogIndex": it.prev.index, "prevLogTerm": it.prev.term, "leaderCommit": it.commit,
            "entries": it.entries.iter().map(|entry| entry.term).collect::<Vec<_>>(),
        }),
        Message::AppendEntriesReply(it) => {
            json!({ "success": it.accepted, "matchIndex": it.match_index })
        }
        Message::InstallSnapshot(it) => json!({
            "lastIncludedIndex": it.last.index, "lastIncludedTerm": it.last.term,
            "offset": it.offset, "done": it.done,
        }),
        _ => json!({}),
    };
    (fields["type"], fields["term"]) = (message.kind().name().into(), message.term().into());
    fields
}

/// Returns the text of a trace: the header, and then these lines.
pub fn text(lines: &[String]) -> String {
    format!("{HEADER}\n{}\n", lines.join("\n"))
}

/// Generates schedules with snapshots, diverging logs and contested elections. They use only the
/// extensions that the lab allows.
pub fn schedules() -> impl Strategy<Value = Schedule> {
    let base = prop_oneof![
        2 => snapshot_transfers(40..120),
        3 => leader_churn(40..120),
        1 => contested_elections(40..120),
    ];
    (base, 2..12_usize).prop_map(|(Schedule { mut settings, actions }, interval)| {
        (settings.raft.pre_vote, settings.raft.check_quorum) = (false, false);
        settings.raft.leader_stickiness = false;
        let actions = actions.into_iter().filter(|it| !matches!(it, RandomAction::Add(_)));
        let with_snapshot = |(nth, action): (usize, RandomAction)| {
            let snapshot = (nth % interval == 0).then_some(RandomAction::Snapshot(nth / interval));
            [action].into_iter().chain(snapshot)
        };
        Schedule { settings, actions: actions.enumerate().flat_map(with_snapshot).collect() }
    })
}

/// Runs a schedule and returns its trace.
pub fn export(schedule: &Schedule) -> Vec<Line> {
    let mut cluster = schedule.cluster();
    let starts = cluster.nodes().iter().filter_map(|node| line(&cluster, node.id(), "restart"));
    let mut lines: Vec<Line> = starts.collect();
    for action in &schedule.actions {
        action.apply(&mut cluster, &mut Vec::new(), &mut |cluster, events| {
            for node in cluster.nodes() {
                lines.extend(step(cluster, node.id(), events).into_iter().flatten());
            }
        });
    }
    // A real clock advances between any two lines.
    lines.iter_mut().zip(0..).for_each(|(line, nth)| line.time += nth);
    lines
}

fn line(cluster: &Cluster, server: ServerId, event: &'static str) -> Option<Line> {
    let (time, state) = (cluster.now(), State::of(cluster, server)?);
    Some(Line {
        time,
        server,
        event,
        state,
        received: None,
        index: None,
        new_timeout: None,
        next_index: None,
    })
}

/// Returns the lines that a server writes during one command of the simulator.
fn step(cluster: &Cluster, server: ServerId, events: &[Event]) -> Option<Vec<Line>> {
    let (mut main, mut applied) = (line(cluster, server, "")?, Vec::new());
    for event in events {
        let name = match &event.kind {
            EventKind::Network(NetworkEvent::Delivered(it)) if it.to == server => {
                main.received = Some((it.from, it.message.clone()));
                "receive"
            }
            EventKind::Operator(OperatorEvent::Restarted(it)) if *it == server => "restart",
            EventKind::Server(ServerEvent::Effect(it, step)) if *it == server => {
                match &step.effect {
                    Effect::BecameCandidate { .. } => "candidate",
                    Effect::Appended { .. } => "append",
                    Effect::SnapshotTaken { .. } => "snapshot",
                    effect => {
                        match effect {
                            Effect::TimerStarted { timeout_us } => {
                                main.new_timeout = Some(*timeout_us)
                            }
                            Effect::Applied { id, payload: Payload::Command(..) }
                            | Effect::SkippedDuplicate { id, .. } => {
                                applied.push(("apply", id.index))
                            }
                            Effect::SnapshotInstalled { last, .. } => {
                                applied.push(("restore", last.index))
                            }
                            _ => {}
                        }
                        continue;
                    }
                }
            }
            _ => continue,
        };
        if main.event.is_empty() {
            main.event = name;
        }
    }
    if main.event.is_empty() {
        main.event = main.new_timeout.map(|_| "timer")?;
    }
    let applied = applied.into_iter().map(|(event, index)| Line {
        event,
        index: Some(index),
        received: None,
        ..main.clone()
    });
    Some([main.clone()].into_iter().chain(applied).collect())
}
