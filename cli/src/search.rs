//! `raft-workshop search`: the model checker.

use std::ffi::OsStr;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Context, Result, anyhow};
use clap::builder::{PossibleValue, PossibleValuesParser, RangedI64ValueParser, TypedValueParser};
use clap::value_parser;
use cluster::CLOCK_PERCENT;
use raft::{BreakableRule, BrokenRules};
use search::{
    Bounds, FoundSchedule, Granularity, LeaseClocks, Limit, MAX_BOUND, MAX_SEARCH_SERVERS,
    MIN_SEARCH_SERVERS, Model, Omission, Outcome, Search, SearchGoal, SearchProgress, servers_for,
};
use serde_json::{Value, json};

use crate::output::{Format, IgnoreBrokenPipe, WRITE_FAILED, print_diagnostic, stdout};
use crate::output_file::OutputFile;

/// The number of states that the search generates between progress reports.
const STATES_PER_REPORT: u64 = 250_000;

/// The default number of requests when reads can be delayed. A leader serves reads only after it
/// has committed an entry, so it takes three requests to produce a stale read. The old leader and
/// the new leader each need one in order to serve reads, and the third is the write that the stale
/// read misses.
const REQUESTS_FOR_DELAYED_READS: u8 = 3;

/// Search for a schedule that violates a safety property or reaches a goal
///
/// A schedule is one possible sequence of events. The search explores the schedules of a small
/// cluster, shortest first, and prints the first match as a script. Progress and the result go to
/// standard error. If nothing is found, the result lists the kinds of behavior that the search did
/// not cover. See docs/search.md.
#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES, args_override_self = true, allow_negative_numbers = true)]
pub struct SearchArguments {
    /// Search for these conditions instead of a safety violation. Use the syntax of the script
    /// command `expect`, and put `then` between conditions that must hold one after another. You
    /// can also name a preset: split-vote, two-leaders, overwritten-entry, rollback, lost-entry
    #[arg(long, value_name = "CONDITIONS")]
    until: Option<String>,
    /// Disable these rules, separated by commas
    #[arg(long = "break", value_name = "RULE", value_delimiter = ',', value_parser = RuleParser)]
    broken: Vec<BreakableRule>,
    /// Number of servers, 2 to 5 [default: depends on the rules, usually 3]
    #[arg(long, value_name = "N", value_parser = server_count())]
    servers: Option<usize>,
    /// Let leaders serve reads from a lease
    #[arg(long)]
    lease: bool,
    /// Clock drift of every server except S1, in percent, -50 to 100 (needs --lease)
    #[arg(long, value_name = "N", requires = "lease", value_parser = drift())]
    drift: Option<i8>,
    /// Explore one event at a time. By default, related events such as a whole election are grouped
    /// into one step, which lets the search go deeper
    #[arg(long)]
    single_events: bool,
    /// Give up after this many distinct states [default: 4000000]
    #[arg(long, value_name = "N", value_parser = at_least_one())]
    max_states: Option<usize>,
    /// Give up after using this much memory, in megabytes [default: 400]
    #[arg(long = "max-memory-mb", value_name = "N", value_parser = at_least_one())]
    max_mb: Option<usize>,
    /// Write the script to this file instead of standard output. If that fails, the script is
    /// printed so that it is not lost
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// The output format: text prints the script, json prints the whole result
    #[arg(long, default_value = "text", value_name = "text|json", hide_possible_values = true)]
    format: Format,
    #[command(flatten)]
    bounds: BoundArguments,
}

/// The limits on each kind of event in one schedule.
#[derive(Debug, clap::Args)]
#[command(
    next_help_heading = "Bounds per schedule (N can be up to 26; the defaults depend on the rules and the goal)"
)]
struct BoundArguments {
    /// Maximum term
    #[arg(long, value_name = "N", value_parser = bound_at_least(1))]
    terms: Option<u8>,
    /// Client requests
    #[arg(long, value_name = "N", value_parser = bound())]
    requests: Option<u8>,
    /// Crashes, each of which may be followed by a restart
    #[arg(long, value_name = "N", value_parser = bound())]
    crashes: Option<u8>,
    /// Delayed messages. The search can delay AppendEntries requests, except heartbeats. With
    /// --reads, it can also delay ReadIndex requests and replies
    #[arg(long, value_name = "N", value_parser = bound())]
    late_messages: Option<u8>,
    /// Client retries
    #[arg(long, value_name = "N", value_parser = bound())]
    client_retries: Option<u8>,
    /// Membership changes
    #[arg(long, value_name = "N", value_parser = bound())]
    membership_changes: Option<u8>,
    /// Heartbeats (only with --single-events)
    #[arg(long, value_name = "N", value_parser = bound())]
    heartbeats: Option<u8>,
    /// Duplicated messages (only with --single-events)
    #[arg(long, value_name = "N", value_parser = bound())]
    duplicates: Option<u8>,
    /// Elections that the candidate loses (--single-events allows any number of them)
    #[arg(long, value_name = "N", value_parser = bound())]
    lost_elections: Option<u8>,
    /// Lost replies to heartbeats (--single-events allows any number of them)
    #[arg(long, value_name = "N", value_parser = bound())]
    lost_replies: Option<u8>,
    /// Restarts with an empty disk
    #[arg(long, value_name = "N", value_parser = bound())]
    disk_wipes: Option<u8>,
    /// Lease expirations (needs --lease)
    #[arg(long, value_name = "N", value_parser = bound(), requires = "lease")]
    lease_waits: Option<u8>,
    /// Client reads
    #[arg(long, value_name = "N", value_parser = bound())]
    reads: Option<u8>,
    /// Disk stalls. During a stall, replies are delayed and a crash loses any unwritten data
    #[arg(long, value_name = "N", value_parser = bound())]
    disk_stalls: Option<u8>,
}

const EXAMPLES: &str = "\
Examples:
  raft-workshop search --break vote-once
  raft-workshop search --break current-term-commit --servers 5 --out figure-8.raft
  raft-workshop search --break majority,up-to-date-check --terms 4 --format json
  raft-workshop search --single-events --terms 1 --requests 1
  raft-workshop search --until \"S1 log a@1 b@3 and S2 log a@1 c@2\"
  raft-workshop search --until \"S1 log a@1 then S1 log b@2\" --servers 5
  raft-workshop search --until lost-entry
  raft-workshop search --disk-wipes 1
  raft-workshop search --lease --drift 10

Exit codes: 0 if a schedule was found, 1 if none was found, 2 for a usage or I/O error.";

/// A parser for rule names that ignores surrounding spaces, as in `--break "vote-once, majority"`.
#[derive(Clone)]
struct RuleParser;

impl RuleParser {
    fn names() -> PossibleValuesParser {
        PossibleValuesParser::new(BreakableRule::ALL.map(BreakableRule::name))
    }
}

impl TypedValueParser for RuleParser {
    type Value = BreakableRule;

    fn parse_ref(
        &self,
        command: &clap::Command,
        argument: Option<&clap::Arg>,
        value: &OsStr,
    ) -> Result<BreakableRule, clap::Error> {
        let value = value.to_str().map_or(value, |value| OsStr::new(value.trim()));
        let find_rule = |name: String| {
            let rule = BreakableRule::ALL.into_iter().find(|rule| rule.name() == name);
            rule.ok_or("unknown rule")
        };
        Self::names().try_map(find_rule).parse_ref(command, argument, value)
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        Some(Box::new(Self::names().possible_values()?.collect::<Vec<_>>().into_iter()))
    }
}

fn bound() -> RangedI64ValueParser<u8> {
    bound_at_least(0)
}

fn bound_at_least(min: i64) -> RangedI64ValueParser<u8> {
    value_parser!(u8).range(min..=i64::from(MAX_BOUND))
}

fn server_count() -> RangedI64ValueParser<usize> {
    RangedI64ValueParser::new().range(MIN_SEARCH_SERVERS as i64..=MAX_SEARCH_SERVERS as i64)
}

fn drift() -> RangedI64ValueParser<i8> {
    value_parser!(i8).range(i64::from(*CLOCK_PERCENT.start())..=i64::from(*CLOCK_PERCENT.end()))
}

fn at_least_one() -> RangedI64ValueParser<usize> {
    RangedI64ValueParser::new().range(1..=i64::MAX)
}

/// Runs the `search` command.
///
/// # Errors
/// Fails if the goal or the model is invalid, or the result cannot be written.
pub fn run(arguments: &SearchArguments) -> Result<ExitCode> {
    let goal = arguments.goal()?;
    let model = arguments.model(&goal);
    let mut search = Search::until(goal.clone(), model)?;
    print_diagnostic(format_args!("Searching {model}."));
    let outcome = loop {
        if let Some(outcome) = search.advance(STATES_PER_REPORT) {
            break outcome.clone();
        }
        let progress = search.progress();
        print_diagnostic(format_args!("{progress}, {} queued", progress.waiting));
    };
    print_diagnostic(format_args!("{}", outcome.describe(&model, &goal)));
    let found = if let Outcome::Found(found) = &outcome { Some(found) } else { None };
    if let Some(found) = found.filter(|_| model.granularity == Granularity::Actions) {
        found.actions.iter().for_each(|action| print_diagnostic(format_args!("  {action}")));
    }
    if arguments.format == Format::Json {
        print(&format!("{}\n", to_json(&outcome, &model, &goal)))?;
    }
    // The file comes last, so that no failure follows its replacement.
    if let Some(found) = found {
        let result = arguments.out.as_ref().map_or(Ok(()), |file| write(file, &found.script));
        // If the file cannot be written, print the script: it may have taken an hour to find.
        if arguments.format == Format::Text && (arguments.out.is_none() || result.is_err()) {
            print(&found.script)?;
        }
        result?;
    }
    Ok(match outcome {
        Outcome::Found(_) => ExitCode::SUCCESS,
        Outcome::Exhausted(_) | Outcome::GaveUp(..) => ExitCode::FAILURE,
    })
}

impl SearchArguments {
    fn goal(&self) -> Result<SearchGoal> {
        let Some(conditions) = &self.until else { return Ok(SearchGoal::default()) };
        SearchGoal::parse(conditions, self.servers())
            .map_err(|error| anyhow!("invalid value for '--until': {error}"))
    }

    fn broken(&self) -> BrokenRules {
        self.broken.iter().copied().collect()
    }

    fn servers(&self) -> usize {
        self.servers.unwrap_or_else(|| servers_for(self.broken()))
    }

    fn model(&self, goal: &SearchGoal) -> Model {
        let mut model = if self.lease {
            let clocks = LeaseClocks { first: 0, others: self.drift.unwrap_or(0) };
            Model::for_leases(goal, self.broken(), self.servers(), clocks)
        } else {
            Model::for_goal(goal, self.broken(), self.servers())
        };
        if self.single_events {
            model = model.in_single_events();
        }
        model.max_states = self.max_states.unwrap_or(model.max_states);
        let bytes = |megabytes: usize| megabytes.saturating_mul(1 << 20);
        model.max_bytes = self.max_mb.map_or(model.max_bytes, bytes);
        self.bounds.apply_to(&mut model.bounds);
        if model.delays_reads() && self.bounds.requests.is_none() {
            model.bounds.requests = model.bounds.requests.max(REQUESTS_FOR_DELAYED_READS);
        }
        model
    }
}

impl BoundArguments {
    fn apply_to(&self, bounds: &mut Bounds) {
        for (bound, value) in [
            (&mut bounds.terms, self.terms),
            (&mut bounds.requests, self.requests),
            (&mut bounds.crashes, self.crashes),
            (&mut bounds.late_messages, self.late_messages),
            (&mut bounds.client_retries, self.client_retries),
            (&mut bounds.membership_changes, self.membership_changes),
            (&mut bounds.heartbeats, self.heartbeats),
            (&mut bounds.duplicates, self.duplicates),
            (&mut bounds.lost_elections, self.lost_elections),
            (&mut bounds.lost_replies, self.lost_replies),
            (&mut bounds.wipes, self.disk_wipes),
            (&mut bounds.lease_waits, self.lease_waits),
            (&mut bounds.reads, self.reads),
            (&mut bounds.stalls, self.disk_stalls),
        ] {
            *bound = value.unwrap_or(*bound);
        }
    }
}

fn write(path: &Path, script: &str) -> Result<()> {
    let mut file = OutputFile::create(path)?;
    file.write_all(script.as_bytes())
        .with_context(|| format!("cannot write {}", path.display()))?;
    file.commit()
}

/// Prints the result. A closed pipe is not an error.
fn print(text: &str) -> Result<()> {
    let mut out = IgnoreBrokenPipe(stdout());
    out.write_all(text.as_bytes()).and_then(|()| out.flush()).context(WRITE_FAILED)
}

/// Returns the result in the JSON format described in `docs/transcript-json.md`.
fn to_json(outcome: &Outcome, model: &Model, goal: &SearchGoal) -> Value {
    let mut object = match outcome {
        Outcome::Found(found) => schedule_json(found),
        Outcome::Exhausted(progress) => {
            json!({ "outcome": "nothing", "searched": progress_json(progress) })
        }
        Outcome::GaveUp(limit, progress) => json!({
            "outcome": "gave-up",
            "limit": match limit {
                Limit::States(_) => "states",
                Limit::Bytes(_) => "memory",
            },
            "searched": progress_json(progress),
        }),
    };
    if !goal.is_any_violation() {
        object["until"] = goal.to_string().into();
    }
    if !matches!(outcome, Outcome::Found(_)) {
        let describe = |it: Omission| json!({ "name": it.name(), "text": it.to_string() });
        object["not_searched"] = model.omissions().into_iter().map(describe).collect();
    }
    object["model"] = model_json(model);
    object["text"] = outcome.describe(model, goal).into();
    object
}

fn schedule_json(found: &FoundSchedule) -> Value {
    let mut object = json!({
        "outcome": "found",
        "acts": found.actions,
        "events": found.events.len(),
        "script": found.script,
        "searched": progress_json(&found.progress),
    });
    if let Some(violation) = found.violation {
        object["property"] = violation.property().name().into();
        object["violation"] = violation.to_string().into();
    }
    object
}

fn progress_json(progress: &SearchProgress) -> Value {
    json!({
        "states": progress.states,
        "generated": progress.generated,
        "depth": progress.depth,
        "bytes": progress.bytes,
    })
}

fn model_json(model: &Model) -> Value {
    let bounds = model.bounds;
    json!({
        "servers": model.servers,
        "broken": model.broken.iter().map(BreakableRule::name).collect::<Vec<_>>(),
        "steps": match model.granularity {
            Granularity::Actions => "acts",
            Granularity::SingleEvents => "single-events",
        },
        "terms": bounds.terms,
        "requests": bounds.requests,
        "crashes": bounds.crashes,
        "late": bounds.late_messages,
        "repeats": bounds.client_retries,
        "changes": bounds.membership_changes,
        "heartbeats": bounds.heartbeats,
        "duplicates": bounds.duplicates,
        "lost_elections": bounds.lost_elections,
        "unanswered": bounds.lost_replies,
        "wipes": bounds.wipes,
        "waits": bounds.lease_waits,
        "reads": bounds.reads,
        "stalls": bounds.stalls,
        "lease": model.leases.is_some(),
        "drift": model.leases.map_or(0, |clocks| clocks.others),
        "max_states": model.max_states,
        "max_bytes": model.max_bytes,
    })
}

#[cfg(test)]
mod tests {
    use clap::Parser;

    use super::*;

    #[derive(Debug, Parser)]
    struct TestCommand {
        #[command(flatten)]
        arguments: SearchArguments,
    }

    fn model(arguments: &[&str]) -> Result<Model, clap::Error> {
        let arguments = ["search"].iter().chain(arguments);
        TestCommand::try_parse_from(arguments)
            .map(|parsed| parsed.arguments.model(&SearchGoal::default()))
    }

    #[test]
    fn flags_override_the_default_bounds_of_the_disabled_rules() {
        let model = model(&["--terms", "7", "--break", "vote-once,majority", "--servers", "4"])
            .expect("the arguments are valid");
        assert_eq!((model.bounds.terms, model.servers), (7, 4));
        assert_eq!(model.broken.iter().count(), 2);
        assert_eq!(model.bounds.requests, Model::for_rules(model.broken, 4).bounds.requests);
    }

    #[test]
    fn the_break_flag_can_be_repeated() {
        let model = model(&["--break", "vote-once", "--break", "majority"])
            .expect("both rule names are valid");
        assert_eq!(model.broken.iter().count(), 2);
        let in_quotes = super::tests::model(&["--break", "vote-once, majority"]);
        assert_eq!(in_quotes.expect("both rule names are valid").broken, model.broken);
    }

    #[test]
    fn a_heartbeat_bound_of_zero_applies_to_a_single_event_search() {
        for arguments in
            [["--heartbeats", "0", "--single-events"], ["--single-events", "--heartbeats", "0"]]
        {
            assert_eq!(model(&arguments).expect("the arguments are valid").bounds.heartbeats, 0);
        }
    }

    #[test]
    fn delayed_reads_raise_only_the_default_number_of_requests() {
        let requests =
            |arguments: &[&str]| model(arguments).expect("the arguments are valid").bounds.requests;
        assert_eq!(requests(&["--reads", "2", "--late-messages", "2"]), 3);
        assert_eq!(requests(&["--reads", "2", "--late-messages", "2", "--requests", "1"]), 1);
    }
}
