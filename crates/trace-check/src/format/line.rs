//! The trait that every trace format implements, and the result of parsing one line. Parsing a line
//! produces observations. An observation is an event at a server, together with that server's
//! state.

use std::ops::Range;
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use super::file_name::FileName;
use crate::input::go_test::{TestId, TestResult};
use crate::model::observation::{
    Observation, ObservedEvent, ObservedMessage, ObservedRole, ObservedRpc, ObservedState,
};
use crate::model::options::{TraceOption, TraceOptions};
use crate::model::reason::TraceReason;

/// The maximum number of servers in a trace.
pub const MAX_NAMES: usize = 1_000;

/// The server of a sampled step that does not name one.
pub(crate) const UNNAMED: &str = "";

/// The location of a line in its file.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub(crate) struct LineOrigin {
    /// The index of the file among the files of the trace.
    pub(crate) file: usize,
    /// The line number, starting at 1.
    pub(crate) number: usize,
    pub(crate) bytes: Range<u64>,
    /// A copy of the start of the line. It is set only if we cannot use `bytes` to reread the line
    /// from the file, for example because the file is compressed.
    pub(crate) text: Option<String>,
}

/// The parsed content of a line.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct LineContent {
    /// The events that the line reports, all at one server. Empty if the line is unrelated output.
    pub(crate) observations: Vec<Observation>,
    /// The timestamp, exactly as it appears in the line.
    pub(crate) time: Option<String>,
    #[serde(skip)]
    pub(crate) metadata: LineMetadata,
}

/// The parts of a line that only the checker needs.
#[derive(Clone, Debug, Default)]
pub(crate) struct LineMetadata {
    /// Whether the trace reports every step from here on.
    pub(crate) is_complete: bool,
    /// Whether the format has checked that the trace starts in the initial state.
    pub(crate) has_checked_start: bool,
    /// The options enabled from here on.
    pub(crate) options: Option<TraceOptions>,
    /// Whether the user or the format has asked for the `etcd` option, which is also on by default.
    pub(crate) expects_etcd: bool,
    /// The extensions that the line's role or message type implies, such as pre-vote.
    pub(crate) used_options: Vec<TraceOption>,
    /// The reply that this step sends, if the format does not log replies on lines of their own.
    pub(crate) reply: Option<ObservedMessage>,
    /// The reason why `raft.tla` rejects the line, in a trace written for that specification.
    pub(crate) tla_error: Option<TraceReason>,
    /// Whether a crash undid the server's latest steps before any other server saw their effects.
    pub(crate) rolls_back: bool,
    /// The Raft group, if the log covers several groups.
    pub(crate) group: Option<String>,
    /// Whether the group is inferred from the program that wrote the line. Such a group gets a name
    /// only if the trace has another one.
    pub(crate) is_group_implied: bool,
    /// The system whose application log the line comes from.
    pub(crate) system: Option<System>,
    /// The number of gaps before this line, in its file and its test.
    pub(crate) omissions: usize,
    /// The number of other files that have ended in a gap before this line.
    pub(crate) final_gaps: usize,
    /// Whether the line shows the state that the server's next line, a restart, has loaded.
    pub(crate) precedes_restart: bool,
    /// The server's own report that it has lost acknowledged entries.
    pub(crate) lost_entries: Option<TraceReason>,
    /// An ID for the server process. It changes with every restart.
    pub(crate) instance: Option<String>,
    /// The test during which the line was written.
    pub(crate) test: TestId,
    /// The name of that test, if it has been printed yet.
    pub(crate) test_name: Option<Rc<str>>,
    /// Whether that test has ended, so that the line may belong to the next one.
    pub(crate) is_between_tests: bool,
    /// The entry or snapshot that the state machine applied, if the line reports one without a
    /// request ID.
    pub(crate) applied: Option<Applied>,
    /// Whether the server replaces the start of its log with a snapshot (§7).
    pub(crate) compacts_log: bool,
    /// The `InstallSnapshot` or its reply, if the line omits the other server and so has no message.
    pub(crate) unaddressed_snapshot_rpc: Option<ObservedRpc>,
    /// Whether a message of another type may be one of Figure 2 under the user's own name.
    pub(crate) may_rename_rpc: bool,
    /// Whether the line lists the log's entries, rather than only its last index and term.
    pub(crate) lists_entries: bool,
    /// Whether `nextIndex` is an array, whose positions need not all be servers.
    pub(crate) has_next_index_array: bool,
    /// Whether the server starts a round of pre-vote.
    pub(crate) starts_pre_vote: bool,
    /// Whether the line is a `send` event, even if its message cannot be used.
    pub(crate) sends_message: bool,
    /// Whether the line is an `append` event.
    pub(crate) appends_command: bool,
    /// A term and its leader, if a follower logged who the leader is.
    pub(crate) known_leader: Option<(u64, String)>,
    /// Whether the follower may have named that leader without having heard from one.
    pub(crate) is_leader_guessed: bool,
    /// The servers that the line shows to be in one cluster, besides those in its events.
    pub(crate) peers: Vec<String>,
    /// In an application log, a number that is shared by the servers that its lines connect. In a trace,
    /// it is 0.
    pub(crate) cluster: usize,
    /// The recovery that the server has gone through since its previous line.
    pub(crate) recovery: Option<Recovery>,
    /// The line's timestamp, as a number that orders it among the others.
    pub(crate) timestamp: Option<f64>,
    /// Whether the line has no timestamp with a year and a day.
    pub(crate) lacks_date: bool,
    /// Whether its timestamp is only a time of day.
    pub(crate) lacks_day: bool,
    /// Whether the line's position among the other servers' lines proves nothing.
    pub(crate) is_out_of_order: bool,
    /// Whether the line may not follow its server's previous one, because the time goes back or skips.
    pub(crate) begins_part: bool,
    /// The digest of the line's text.
    pub(crate) digest: u64,
    /// Whether the line is part of a repetition of its server's latest lines, all at one time.
    pub(crate) may_be_copy: bool,
    /// Whether the line reports a recovery, which a later step of its server carries.
    pub(crate) announces_recovery: bool,
    /// The address in the line, if its server is known by another name.
    pub(crate) address: Option<String>,
    /// Whether the line has no `server` field, so that its server is named after the file.
    pub(crate) is_named_after_file: bool,
    /// The name that another field of such a line gives its server.
    pub(crate) own_name: Option<String>,
    /// The warning that replaces a violation, if the line's server, time or run is a guess.
    pub(crate) guess: Option<TraceReason>,
    /// The byte offset in the line at which this step ends. More steps may follow on the same line.
    pub(crate) consumed: Option<usize>,
    /// Whether this line counts toward the number of lines read. Blank lines do not count, and
    /// neither do the synthetic lines that only carry notices.
    pub(crate) counts_as_line: bool,
    /// Whether the parser used the line even though it returned no event for it. For example, the
    /// parser may have saved the line for [`TraceFormat::next_buffered`].
    pub(crate) is_buffered: bool,
    pub(crate) notices: Vec<Notice>,
}

impl LineMetadata {
    /// Returns the warning that replaces a violation if a line may consist of parts of two.
    pub(crate) fn splice_guess() -> TraceReason {
        TraceReason::new(text::key!("trace-line-spliced"))
    }

    /// Returns the warning that replaces a violation if the order of a server's lines is uncertain.
    pub(crate) fn order_guess() -> TraceReason {
        TraceReason::new(text::key!("trace-dates-guessed"))
    }

    /// Returns whether even the term and the vote in the line may never reach the disk.
    pub(crate) fn may_be_unwritten(&self) -> bool {
        self.system.is_some() || self.instance.is_some()
    }

    /// Returns whether the line lacks a field without which its message cannot be used.
    pub(crate) fn has_unusable_message(&self) -> bool {
        self.has_unusable(&["message", "from", "to", "type", "voteGranted", "success"])
    }

    /// Returns whether one of these fields is missing although the line needs it, or cannot be read.
    pub(crate) fn has_unusable(&self, fields: &[&str]) -> bool {
        let is_about = |notice: &Notice| matches!(notice, Notice::Unusable(field, _) if fields.contains(field));
        self.notices.iter().any(is_about)
    }

    /// Returns the leader that the line shows: its own server, or the one that it names.
    pub(crate) fn leader<'a>(&'a self, server: &'a str, state: &ObservedState) -> Option<&'a str> {
        let named = self.known_leader.as_ref().filter(|_| !self.is_leader_guessed);
        let own = (state.role == Some(ObservedRole::Leader)).then_some(server);
        own.or(named.map(|(_, name)| name.as_str()))
    }
}

/// An operator's action after which a server is no longer bound by its past. Servers with equal
/// recoveries can form one new cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Recovery {
    /// etcd's `--force-new-cluster`, which leaves only this member.
    ForceNewCluster(String),
    /// A `peers.json` that lists these servers.
    PeersJson(Vec<String>),
    /// A start from an empty data directory or from a backup.
    NewState,
}

impl Recovery {
    /// Returns the warning that replaces a violation if a server may be on either side of a recovery.
    pub(crate) fn guess() -> TraceReason {
        TraceReason::new(text::key!("trace-recovery-guessed"))
    }
}

/// A Raft library whose application log we can read. Such a log reports only some of the events,
/// and its reader is an operator who cannot change what is logged.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) enum System {
    Etcd,
    Hashicorp,
    RaftRs,
}

impl System {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Etcd => "etcd",
            Self::Hashicorp => "hashicorp/raft",
            Self::RaftRs => "tikv/raft-rs",
        }
    }
}

/// A step of the state machine.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Applied {
    /// The state machine applied the entry at this index.
    Entry(u64),
    /// The state machine was restored from a snapshot that ends at this index.
    Snapshot(u64),
}

/// A problem with the input that limits what can be checked. It is reported to the user.
#[derive(Clone, Debug)]
pub(crate) enum Notice {
    UnknownField(String),
    /// An event name or message type that the checker does not recognize.
    UnknownEvent(String),
    /// A field whose value is missing or unusable.
    Unusable(&'static str, TraceReason),
    /// The names of fields that the tracing code could not find.
    FieldsNotFound(String, TraceReason),
    /// A line that looks like a step but cannot be parsed.
    Unreadable(TraceReason),
    /// A file's last line, if it cannot be parsed and does not end in a line break.
    CutOff,
    /// A problem with one of the files in a multi-file trace.
    File(TraceReason),
    /// A pattern that matched nothing. The value is its line number in the pattern file.
    UnusedPattern(usize),
    /// A line in which the test runner reports a result.
    Test(TestResult),
    /// A marker such as `[...]`, which says that lines were left out.
    Omission,
    /// A line in which an application, rather than a test, reports that it is dying.
    Panic(String),
    /// A remark on how the input was read, such as in reverse.
    Remark(TraceReason),
}

impl Notice {
    /// Returns whether steps may be missing from the trace here.
    pub(crate) fn is_gap(&self) -> bool {
        matches!(self, Self::Unreadable(_) | Self::CutOff | Self::Omission)
    }
}

impl LineContent {
    /// Returns the names in the line: those of its group, its servers and its requests.
    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        let mut names: Vec<&String> =
            self.metadata.group.iter().chain(&self.metadata.instance).collect();
        for Observation { server, event, state } in &self.observations {
            names.push(server);
            names.extend(
                event.message().into_iter().flat_map(|message| [&message.from, &message.to]),
            );
            names.extend(state.voted_for.iter().flatten().chain(state.members.iter().flatten()));
            if let ObservedEvent::Applied(request, _)
            | ObservedEvent::ReadReceived(request)
            | ObservedEvent::Answered(request, _) = event
            {
                names.push(request);
            }
        }
        names.into_iter().map(String::as_str)
    }

    /// Returns a placeholder for a line whose event is buffered until the end of the file.
    pub(super) fn buffered() -> Self {
        LineMetadata { is_buffered: true, ..LineMetadata::default() }.into()
    }

    /// Returns the content of a line that looks like a step but cannot be read.
    pub(crate) fn unreadable(reason: TraceReason) -> Self {
        LineMetadata { notices: vec![Notice::Unreadable(reason)], ..LineMetadata::default() }.into()
    }
}

impl From<LineMetadata> for LineContent {
    fn from(metadata: LineMetadata) -> Self {
        Self { metadata, ..Self::default() }
    }
}

impl From<Vec<Observation>> for LineContent {
    fn from(observations: Vec<Observation>) -> Self {
        Self { observations, ..Self::default() }
    }
}

/// A parsed line and its location.
pub(crate) type ParsedLine = (LineOrigin, LineContent);

/// A stateful parser for one trace format.
pub(crate) trait TraceFormat {
    /// Returns the system that writes this format, if the format is an application log.
    fn system(&self) -> Option<System> {
        None
    }

    /// Returns whether the parser orders the events by their vector clocks.
    fn has_vector_clocks(&self) -> bool {
        false
    }

    /// Gives the parser the file's name and its first lines. If a line does not say which server
    /// wrote it, the parser can derive the server's name from the file name.
    fn begin_file(&mut self, _file: &FileName, _sample: &[String]) {}

    /// Parses one of the file's first lines, if the format allows a step to omit its server.
    /// That server is then [`UNNAMED`].
    fn read_sample(&self, _line: &str) -> Option<LineContent> {
        None
    }

    /// Sets the server of the steps that omit theirs.
    fn set_default_server(&mut self, _server: Option<&str>) {}

    /// Returns phrases that, in an application log, occur only in the lines that report a step.
    fn step_phrases(&self) -> &'static [&'static str] {
        &[]
    }

    /// Returns whether a line may report a step, without parsing it.
    fn may_be_step(&self, line: &str) -> bool {
        line.contains('{')
    }

    /// Records the recovery that a line announces, and returns whether it does. The line may be damaged.
    fn record_recovery(&mut self, _line: &str) -> bool {
        false
    }

    /// Forgets what the earlier steps have shown, because lines are missing or another test begins.
    fn forget_steps(&mut self) {}

    /// Parses the next line, which is passed in two forms. `raw` is the line as it appears in the
    /// file. `line` is the same line without color codes and without any JSON wrapper that a log
    /// collector added.
    fn read_wrapped(
        &mut self,
        _raw: &str,
        line: &str,
        origin: &LineOrigin,
    ) -> Result<LineContent, TraceReason> {
        self.read(line, origin)
    }

    /// Parses the next line of the file.
    fn read(&mut self, line: &str, origin: &LineOrigin) -> Result<LineContent, TraceReason>;

    /// Returns the next line that was buffered until the end of the file.
    fn next_buffered(&mut self) -> Option<ParsedLine> {
        None
    }
}
