//! The warning that the user sees when the replay of a saved run may differ from the original,
//! usually because the simulator's rules have changed since the run was saved.

#[cfg(feature = "english")]
use std::fmt;

use cluster::Rejection;
use script::Sentence;
use text::{Key, key};

/// The maximum number of skipped commands that a warning quotes. The warning always states how many
/// were skipped in total.
const MAX_QUOTED_COMMANDS: usize = 10;

/// A description of how and why a replay may differ from the run that was saved.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReplayWarning {
    /// The likely reason for the difference.
    pub cause: Cause,
    /// How close the replay is to the recording.
    pub fidelity: Fidelity,
    /// Whether the run was opened with `leader-stickiness off` to match its recording better.
    pub stickiness_off: bool,
    /// The commands that had to be left out, in order.
    pub skipped: Vec<SkippedCommand>,
}

/// The likely reason why a replay differs from its recording.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cause {
    /// The run was recorded under an earlier rules version.
    EarlierRules,
    /// The run was recorded under a later rules version.
    LaterRules,
    /// The run was recorded under the current rules, so a difference probably means that someone
    /// edited it afterward.
    Modified,
}

/// How close a replay is to its recording.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fidelity {
    /// The recorded event counts and times match, but that does not prove that the outcome is the
    /// same.
    MayDiffer,
    /// Every command runs as recorded, but the checksum or a recorded time does not match.
    Differs,
    /// The commands no longer fit at the simulation steps where they were recorded, so they were
    /// issued at their recorded times instead (or, in hold mode, after their recorded number of
    /// steps).
    Retimed,
}

/// A recorded command that the cluster rejected during a best-effort replay.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SkippedCommand {
    /// The command's number in the list of recorded commands, counting from 1.
    pub number: usize,
    /// The command in the script language.
    pub line: String,
    /// The reason why the cluster rejected it.
    pub rejection: Rejection,
}

impl ReplayWarning {
    /// Returns the warning as a translatable sentence.
    pub(crate) fn sentence(&self) -> Sentence {
        self.sentence_with_cause(match self.cause {
            Cause::EarlierRules => key!("replay-earlier-rules"),
            Cause::LaterRules => key!("replay-later-rules"),
            Cause::Modified => key!("replay-modified"),
        })
    }

    pub(super) fn sentence_with_cause(&self, cause: Key) -> Sentence {
        let key = match self.fidelity {
            Fidelity::MayDiffer => key!("replay-may-differ"),
            Fidelity::Differs => key!("replay-differs"),
            Fidelity::Retimed if self.skipped.is_empty() => key!("replay-retimed"),
            Fidelity::Retimed => key!("replay-skipped"),
        };
        let parts = [
            ("cause", Sentence::of(cause).into()),
            ("count", self.skipped.len().into()),
            ("commands", self.quote_skipped().into()),
        ];
        let sentence = Sentence::with(key, parts);
        if self.stickiness_off {
            return Sentence::with(key!("replay-stickiness-off"), [("warning", sentence.into())]);
        }
        sentence
    }

    fn quote_skipped(&self) -> String {
        let mut quoted = String::new();
        for (index, skipped) in self.skipped.iter().enumerate() {
            if index == MAX_QUOTED_COMMANDS {
                return quoted + ", …";
            }
            quoted += if index == 0 { "`" } else { ", `" };
            quoted += &skipped.line;
            quoted += "`";
        }
        quoted
    }
}

#[cfg(feature = "english")]
impl fmt::Display for ReplayWarning {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.sentence().fmt(f)
    }
}
