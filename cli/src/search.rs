//! `raft-workshop search`: looks for a schedule that breaks a property or reaches another goal.

use std::ffi::OsStr;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Context, Result, anyhow};
use clap::builder::{PossibleValue, PossibleValuesParser, RangedI64ValueParser, TypedValueParser};
use clap::value_parser;
use raft::{BreakableRule, BrokenRules};
use search::{
    Bounds, FoundSchedule, Grain, LeaseClocks, Limit, MAX_BOUND, Model, Outcome, Search,
    SearchGoal, SearchProgress, servers_for,
};
use serde_json::{Value, json};

use crate::output::{Format, MaybeUnread, complain, create, stdout};

/// How many states are made between two lines that tell how far the search is.
const STATES_PER_LINE: u64 = 250_000;

/// Look for a schedule that breaks a property, or leads where you say
///
/// Looks through the schedules of a small cluster, the shortest first, for one that breaks a
/// property or reaches another goal, and prints it as a script. How far the search is, and how it
/// ends, goes to standard error.
#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES, args_override_self = true)]
pub struct SearchArguments {
    /// What to look for instead of a property that falls: conditions as behind `expect` in a script,
    /// with `then` between what is to hold one after the other; or split-vote, two-leaders,
    /// overwritten-entry, rollback, lost-entry
    #[arg(long, value_name = "CONDITIONS")]
    until: Option<String>,
    /// These rules are broken
    #[arg(long = "break", value_name = "RULE", value_delimiter = ',', value_parser = RuleParser)]
    broken: Vec<BreakableRule>,
    /// How many servers, 2 to 5; as many as it takes, mostly 3, if it is not said
    #[arg(long, value_name = "N")]
    servers: Option<usize>,
    /// Leaders answer reads by the clock, and time passes
    #[arg(long)]
    lease: bool,
    /// By how many percent the clocks of all servers but S1 run fast, with --lease
    #[arg(long, value_name = "N", requires = "lease", allow_negative_numbers = true)]
    drift: Option<i8>,
    /// Each step is one event, not a sequence of events that belong together
    #[arg(long)]
    single_events: bool,
    /// Give up when there are more states
    #[arg(long, value_name = "N")]
    max_states: Option<usize>,
    /// Give up when they take more memory, in megabytes
    #[arg(long, value_name = "N")]
    max_mb: Option<usize>,
    /// Write the script to this file; if that fails, it is printed
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// What is printed: the script, or how the search ended as a JSON object
    #[arg(long, default_value = "text", value_name = "text|json", hide_possible_values = true)]
    format: Format,
    #[command(flatten)]
    bounds: BoundArguments,
}

/// How often each thing may happen.
#[derive(Debug, clap::Args)]
#[command(
    next_help_heading = "How often each thing may happen (what is not said suits rules and conditions)"
)]
struct BoundArguments {
    /// The highest term that somebody may stand in
    #[arg(long, value_name = "N", value_parser = bound())]
    terms: Option<u8>,
    /// Requests by clients
    #[arg(long, value_name = "N", value_parser = bound())]
    requests: Option<u8>,
    /// Crashes, each with a restart
    #[arg(long, value_name = "N", value_parser = bound())]
    crashes: Option<u8>,
    /// Old notes that arrive late
    #[arg(long, value_name = "N", value_parser = bound())]
    late: Option<u8>,
    /// Requests that a client repeats
    #[arg(long, value_name = "N", value_parser = bound())]
    repeats: Option<u8>,
    /// Changes of members
    #[arg(long, value_name = "N", value_parser = bound())]
    changes: Option<u8>,
    /// Heartbeats, in single events only
    #[arg(long, value_name = "N", value_parser = bound())]
    heartbeats: Option<u8>,
    /// Notes that are copied, in single events only
    #[arg(long, value_name = "N", value_parser = bound())]
    duplicates: Option<u8>,
    /// Elections that nobody wins, in acts only
    #[arg(long, value_name = "N", value_parser = bound())]
    lost_elections: Option<u8>,
    /// Notes of a leader whose answer is lost, in acts only
    #[arg(long, value_name = "N", value_parser = bound())]
    unanswered: Option<u8>,
    /// Servers that start anew with an empty disk
    #[arg(long, value_name = "N", value_parser = bound())]
    wipes: Option<u8>,
    /// Waits until a server may vote again, with --lease
    #[arg(long, value_name = "N", value_parser = bound(), requires = "lease")]
    waits: Option<u8>,
    /// Reads whose answers or notes --until can look at
    #[arg(long, value_name = "N", value_parser = bound())]
    reads: Option<u8>,
    /// Disks that fall behind: answers wait, and a crash loses what is not written
    #[arg(long, value_name = "N", value_parser = bound())]
    stalls: Option<u8>,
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
  raft-workshop search --wipes 1
  raft-workshop search --lease --drift 10

Exit codes: 0 if there is such a schedule, 1 if none was found, 2 if the call is wrong or something
can't be written.";

/// Reads the name of a rule, with spaces round it or without: `--break "vote-once, majority"`.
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
        let rule_named = |name: String| {
            let rule = BreakableRule::ALL.into_iter().find(|rule| rule.name() == name);
            rule.ok_or("there is no such rule")
        };
        Self::names().try_map(rule_named).parse_ref(command, argument, value)
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        Some(Box::new(Self::names().possible_values()?.collect::<Vec<_>>().into_iter()))
    }
}

fn bound() -> RangedI64ValueParser<u8> {
    value_parser!(u8).range(0..=i64::from(MAX_BOUND))
}

/// Searches as the arguments say.
///
/// # Errors
/// When there is nothing to search, or what is found can't be written.
pub fn run(arguments: &SearchArguments) -> Result<ExitCode> {
    let goal = arguments.goal()?;
    let model = arguments.model(&goal);
    let mut search = Search::until(goal.clone(), model)?;
    complain(format_args!("Searching {model}."));
    let outcome = loop {
        if let Some(outcome) = search.advance(STATES_PER_LINE) {
            break outcome.clone();
        }
        let progress = search.progress();
        complain(format_args!("{progress}, {} to go on from", progress.waiting));
    };
    complain(format_args!("{}", outcome.tell(&model, &goal)));
    let mut written = Ok(());
    if let Outcome::Found(found) = &outcome {
        if model.grain == Grain::Acts {
            found.acts.iter().for_each(|act| complain(format_args!("  {act}")));
        }
        written = arguments.out.as_ref().map_or(Ok(()), |file| write(file, &found.script));
        // A script that found no place in its file may have taken an hour to find.
        if arguments.format == Format::Text && (arguments.out.is_none() || written.is_err()) {
            print(&found.script)?;
        }
    }
    if arguments.format == Format::Json {
        print(&format!("{}\n", in_json(&outcome, &model, &goal)))?;
    }
    written?;
    Ok(match outcome {
        Outcome::Found(_) => ExitCode::SUCCESS,
        Outcome::Nothing(_) | Outcome::GaveUp(..) => ExitCode::FAILURE,
    })
}

impl SearchArguments {
    fn goal(&self) -> Result<SearchGoal> {
        let Some(conditions) = &self.until else { return Ok(SearchGoal::default()) };
        SearchGoal::read(conditions, self.servers()).map_err(|wrong| anyhow!("--until: {wrong}"))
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
        self.bounds.set(&mut model.bounds);
        model
    }
}

impl BoundArguments {
    fn set(&self, bounds: &mut Bounds) {
        for (bound, asked) in [
            (&mut bounds.terms, self.terms),
            (&mut bounds.requests, self.requests),
            (&mut bounds.crashes, self.crashes),
            (&mut bounds.late, self.late),
            (&mut bounds.repeats, self.repeats),
            (&mut bounds.changes, self.changes),
            (&mut bounds.heartbeats, self.heartbeats),
            (&mut bounds.duplicates, self.duplicates),
            (&mut bounds.lost_elections, self.lost_elections),
            (&mut bounds.unanswered, self.unanswered),
            (&mut bounds.wipes, self.wipes),
            (&mut bounds.waits, self.waits),
            (&mut bounds.reads, self.reads),
            (&mut bounds.stalls, self.stalls),
        ] {
            *bound = asked.unwrap_or(*bound);
        }
    }
}

fn write(file: &Path, script: &str) -> Result<()> {
    let written = create(file)?.write_all(script.as_bytes());
    written.with_context(|| format!("{} cannot be written", file.display()))
}

/// Prints what was found. It is no error if nobody reads it to its end.
fn print(text: &str) -> Result<()> {
    let mut out = MaybeUnread(stdout());
    out.write_all(text.as_bytes())
        .and_then(|()| out.flush())
        .context("what was found could not be written")
}

/// How the search ended; described in `docs/transcript-json.md`.
fn in_json(outcome: &Outcome, model: &Model, goal: &SearchGoal) -> Value {
    let mut object = match outcome {
        Outcome::Found(found) => of_schedule(found),
        Outcome::Nothing(progress) => {
            json!({ "outcome": "nothing", "searched": searched(progress) })
        }
        Outcome::GaveUp(limit, progress) => json!({
            "outcome": "gave-up",
            "limit": match limit {
                Limit::States(_) => "states",
                Limit::Bytes(_) => "memory",
            },
            "searched": searched(progress),
        }),
    };
    if !goal.is_any_fall() {
        object["until"] = goal.to_string().into();
    }
    object["model"] = of_model(model);
    object["text"] = outcome.tell(model, goal).into();
    object
}

fn of_schedule(found: &FoundSchedule) -> Value {
    let mut object = json!({
        "outcome": "found",
        "acts": found.acts,
        "events": found.events.len(),
        "script": found.script,
        "searched": searched(&found.progress),
    });
    if let Some(violation) = found.violation {
        object["property"] = violation.property().name().into();
        object["violation"] = violation.to_string().into();
    }
    object
}

fn searched(progress: &SearchProgress) -> Value {
    json!({
        "states": progress.states,
        "generated": progress.generated,
        "depth": progress.depth,
        "bytes": progress.bytes,
    })
}

fn of_model(model: &Model) -> Value {
    let bounds = model.bounds;
    json!({
        "servers": model.servers,
        "broken": model.broken.iter().map(BreakableRule::name).collect::<Vec<_>>(),
        "steps": match model.grain {
            Grain::Acts => "acts",
            Grain::SingleEvents => "single-events",
        },
        "terms": bounds.terms,
        "requests": bounds.requests,
        "crashes": bounds.crashes,
        "late": bounds.late,
        "repeats": bounds.repeats,
        "changes": bounds.changes,
        "heartbeats": bounds.heartbeats,
        "duplicates": bounds.duplicates,
        "lost_elections": bounds.lost_elections,
        "unanswered": bounds.unanswered,
        "wipes": bounds.wipes,
        "waits": bounds.waits,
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
    struct TestCall {
        #[command(flatten)]
        arguments: SearchArguments,
    }

    fn model(words: &[&str]) -> Result<Model, clap::Error> {
        let words = ["search"].iter().chain(words);
        TestCall::try_parse_from(words).map(|call| call.arguments.model(&SearchGoal::default()))
    }

    #[test]
    fn what_is_said_goes_before_what_suits_the_rules() {
        let model = model(&["--terms", "7", "--break", "vote-once,majority", "--servers", "4"])
            .expect("the words are right");
        assert_eq!((model.bounds.terms, model.servers), (7, 4));
        assert_eq!(model.broken.iter().count(), 2);
        assert_eq!(model.bounds.requests, Model::for_rules(model.broken, 4).bounds.requests);
    }

    #[test]
    fn rules_can_be_named_one_after_the_other() {
        let model =
            model(&["--break", "vote-once", "--break", "majority"]).expect("both are rules");
        assert_eq!(model.broken.iter().count(), 2);
        let in_quotes = super::tests::model(&["--break", "vote-once, majority"]);
        assert_eq!(in_quotes.expect("both are rules").broken, model.broken);
    }

    #[test]
    fn heartbeats_can_be_ruled_out_in_single_events() {
        for words in
            [["--heartbeats", "0", "--single-events"], ["--single-events", "--heartbeats", "0"]]
        {
            assert_eq!(model(&words).expect("the words are right").bounds.heartbeats, 0);
        }
    }

    #[test]
    fn what_is_wrong_with_a_number_or_a_name_is_said() {
        for (words, sentence) in [
            (&["--break", "gravity"][..], "error: invalid value 'gravity' for '--break <RULE>'"),
            (&["--servers", "three"], "error: invalid value 'three' for '--servers <N>'"),
            (&["--terms", "300"], "error: invalid value '300' for '--terms <N>': 300 is not in"),
            (
                &["--terms", "27"],
                "error: invalid value '27' for '--terms <N>': 27 is not in 0..=26",
            ),
            (&["--fast"], "error: unexpected argument '--fast' found"),
        ] {
            let error = model(words).expect_err("the words are wrong").to_string();
            assert!(error.starts_with(sentence), "{error}");
        }
    }

    #[test]
    fn what_cannot_be_searched_is_said() {
        for (words, sentence) in [
            (["--servers", "9"], "a search has 2 to 5 servers"),
            (["--terms", "0"], "without a term to stand in nothing can happen"),
        ] {
            let model = model(&words).expect("they are numbers");
            let error = Search::new(model).expect_err("the model is off").to_string();
            assert!(error.starts_with(sentence), "{error}");
        }
    }
}
