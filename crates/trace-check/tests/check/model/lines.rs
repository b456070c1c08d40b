//! Writes the steps of a run as a trace, in one of many ways.

use serde_json::{Value, json};

use super::server::{Entry, Message, Role, Rpc, SERVERS, Server};
use super::world::{Dice, Event, Step, Storage, World};

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Files {
    One,
    /// One file for each server, whose clocks differ by up to this many steps.
    PerServer(usize),
    /// The files of all servers, one after the other.
    Concatenated,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum LogForm {
    Entries,
    LastEntry,
    LastIndex,
}

/// What a trace includes.
#[derive(Clone, Copy, Debug)]
pub struct Form {
    pub files: Files,
    pub log: LogForm,
    /// One in this many lines shows the log. A restart always does.
    pub log_odds: usize,
    /// One in this many lines lacks each of the term, the commit index and the log of a restart.
    pub gap_odds: usize,
    /// Whether the lines of a single file have times. Those of several files always do.
    pub has_times: bool,
    pub has_members: bool,
    pub has_requests: bool,
    pub has_replies: bool,
    pub has_sends: bool,
    pub has_match_index: bool,
    pub has_ids: bool,
    pub has_applies: bool,
    /// Whether the options leave out `etcd`.
    pub is_strict: bool,
}

impl Form {
    pub const FULL: Self = Self {
        files: Files::One,
        log: LogForm::Entries,
        log_odds: 1,
        gap_odds: usize::MAX,
        has_times: true,
        has_members: true,
        has_requests: true,
        has_replies: true,
        has_sends: false,
        has_match_index: true,
        has_ids: false,
        has_applies: true,
        is_strict: false,
    };

    /// Returns a form that is truthful for `world`.
    pub fn random(dice: &mut Dice, world: &World) -> Self {
        let skew = dice.pick(&[3, 40, 5_000]);
        let form = Self {
            files: dice.pick(&[
                Files::One,
                Files::One,
                Files::PerServer(skew),
                Files::Concatenated,
            ]),
            log: dice.pick(&[LogForm::Entries, LogForm::LastEntry, LogForm::LastIndex]),
            log_odds: dice.pick(&[1, 1, 4, usize::MAX]),
            gap_odds: dice.pick(&[4, usize::MAX, usize::MAX]),
            has_times: true,
            has_members: world.changes_members || dice.one_in(2),
            has_requests: !dice.one_in(3),
            has_replies: !dice.one_in(3),
            has_sends: dice.one_in(3),
            has_match_index: !dice.one_in(3),
            has_ids: dice.one_in(2),
            has_applies: dice.one_in(2),
            is_strict: world.storage != Storage::Background && dice.one_in(2),
        };
        // Without times, only the terms show that files were concatenated.
        let needs_times = form.files == Files::Concatenated && form.gap_odds < usize::MAX;
        Self { has_times: needs_times || dice.one_in(2), ..form }
    }

    /// Returns the text of each file.
    pub fn write(&self, world: &World, dice: &mut Dice) -> Vec<String> {
        let skew = if let Files::PerServer(skew) = self.files { skew } else { 1 };
        let clocks = [(); SERVERS].map(|()| dice.below(skew));
        let mut files = vec![String::new(); SERVERS];
        for (time, step) in world.steps.iter().enumerate() {
            let (id, Some(mut line)) = (step.server.id, self.line(step, dice)) else { continue };
            line["server"] = id.into();
            if self.has_times || matches!(self.files, Files::PerServer(_)) {
                line["time"] = (time + clocks[id]).into();
            }
            if world.storage == Storage::CopiedBeforeKill {
                line["instance"] = format!("{id}.{}", step.instance).into();
            }
            if self.is_strict && line["event"] == "restart" {
                line["options"] = json!(["no-op", "batches", "snapshots", "single-server"]);
            }
            files[if self.files == Files::One { 0 } else { id }] += &format!("{line}\n");
        }
        files.retain(|file| !file.is_empty());
        if self.files == Files::Concatenated { vec![files.concat()] } else { files }
    }

    fn line(&self, Step { event, server, .. }: &Step, dice: &mut Dice) -> Option<Value> {
        let mut line = match event {
            Event::Named("crash") => return Some(json!({ "event": "crash" })),
            Event::Named(name) => json!({ "event": name }),
            Event::StateMachine(name, index) => {
                return self.has_applies.then(|| json!({ "event": name, "index": index }));
            }
            Event::Send(sent) => {
                let line =
                    || json!({ "event": "send", "to": sent.to, "message": self.message(sent) });
                return self.has_sends.then(line);
            }
            Event::Receive(received) if self.shows(received) => {
                json!({ "event": "receive", "from": received.from, "message": self.message(received) })
            }
            // A change of the membership has to be logged.
            Event::Receive(_) if !self.has_members && dice.one_in(2) => return None,
            Event::Receive(_) => json!({ "event": "state" }),
        };
        self.add_state(&mut line, server, dice);
        Some(line)
    }

    fn shows(&self, message: &Message) -> bool {
        match message.rpc {
            Rpc::RequestVote { .. } | Rpc::Append { .. } | Rpc::Snapshot { .. } => {
                self.has_requests
            }
            Rpc::Vote { .. } | Rpc::Appended { .. } | Rpc::Installed { .. } => self.has_replies,
        }
    }

    fn add_state(&self, line: &mut Value, server: &Server, dice: &mut Dice) {
        let (log, is_restart) = (&server.log, line["event"] == "restart");
        line["role"] = match server.role {
            Role::Follower => "follower".into(),
            Role::Candidate => "candidate".into(),
            Role::Leader => "leader".into(),
        };
        if !dice.one_in(self.gap_odds) {
            (line["term"], line["votedFor"]) = (server.term.into(), server.vote.into());
        }
        if !dice.one_in(self.gap_odds) {
            line["commit"] = server.commit.into();
        }
        if self.has_members {
            line["members"] = (0..SERVERS).filter(|id| server.members() >> id & 1 == 1).collect();
        }
        if is_restart {
            line["applied"] = server.applied.into();
        }
        let shows_log =
            if is_restart { !dice.one_in(self.gap_odds) } else { dice.one_in(self.log_odds) };
        match self.log {
            _ if !shows_log => {}
            LogForm::Entries => {
                (line["logFrom"], line["log"]) =
                    ((log.snapshot + 1).into(), terms(&log.entries[log.snapshot..]));
            }
            LogForm::LastEntry => {
                (line["lastIndex"], line["lastTerm"]) = (log.len().into(), log.last().0.into())
            }
            LogForm::LastIndex => line["lastIndex"] = log.len().into(),
        }
    }

    fn message(&self, message: &Message) -> Value {
        let mut fields = match &message.rpc {
            Rpc::RequestVote { last } => {
                json!({ "type": "RequestVote", "lastLogTerm": last.0, "lastLogIndex": last.1 })
            }
            Rpc::Vote { is_granted } => {
                json!({ "type": "RequestVoteReply", "voteGranted": is_granted })
            }
            Rpc::Append { prev, entries, commit } => json!({
                "type": "AppendEntries", "prevLogTerm": prev.0, "prevLogIndex": prev.1,
                "entries": terms(entries), "leaderCommit": commit,
            }),
            Rpc::Appended { matched } => json!({
                "type": "AppendEntriesReply", "success": matched.is_some(),
                "matchIndex": matched.filter(|_| self.has_match_index),
            }),
            Rpc::Snapshot { entries } => json!({
                "type": "InstallSnapshot", "lastIncludedIndex": entries.len(),
                "lastIncludedTerm": entries.last().map(|entry| entry.term),
            }),
            Rpc::Installed { .. } => json!({ "type": "InstallSnapshotReply" }),
        };
        (fields["term"], fields["id"]) =
            (message.term.into(), self.has_ids.then_some(message.id).into());
        fields
    }
}

fn terms(entries: &[Entry]) -> Value {
    entries.iter().map(|entry| entry.term).collect()
}
