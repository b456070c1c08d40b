//! Damages correct traces of every format in ways that the input shows. None may be accused.

use serde_json::{Value, json};
use test_support::cases::{cases, has_fresh_seeds, seeds};
use trace_check::{PatternSet, TraceReader};

use super::lines::Form;
use super::logs::Program;
use super::save;
use super::server::SERVERS;
use super::world::{Dice, Event, Storage, World};
use crate::check::cases::check;

/// The number of damaged copies of each trace.
const COPIES: usize = 4;

/// The phrases after which a line of text is recognizable as a step.
const PHRASES: [&str; 4] = [" at ", "newRaft ", "[newRaft]", "entering "];

/// Returns the places at which a line can be cut so that the rest still looks like part of a step.
fn cuts(line: &str) -> Vec<usize> {
    if line.starts_with('{') {
        return (2..line.len()).collect();
    }
    let ends = PHRASES.iter().filter_map(|phrase| Some(line.find(phrase)? + phrase.len()));
    let start = ends.min().unwrap_or(line.len());
    // A number that has lost some digits is just another number.
    (start..line.len())
        .filter(|at| !line.as_bytes()[at - 1].is_ascii_digit() || line[*at..].starts_with(' '))
        .collect()
}

fn without_server(line: &str) -> Option<String> {
    let mut step: Value = serde_json::from_str(line).ok()?;
    let (parent, field) = [("", "server"), ("/event", "nid"), ("/msg/state", "node_id")]
        .into_iter()
        .find(|(parent, field)| step.pointer(&format!("{parent}/{field}")).is_some())?;
    step.pointer_mut(parent)?.as_object_mut()?.remove(field);
    Some(step.to_string())
}

/// Damages a few lines. The titles of tests and the recoveries stay as they are.
fn damage(file: &str, dice: &mut Dice) -> String {
    let mut lines: Vec<String> = file.lines().map(str::to_owned).collect();
    let is_step = |line: &String| {
        !["=== RUN", "forcing restart", "peers.json"].iter().any(|word| line.contains(word))
    };
    for _ in 0..dice.pick(&[1, 1, 3, 20]).min(lines.len()) {
        let nth = dice.below(lines.len());
        let (line, places) = (lines[nth].clone(), cuts(&lines[nth]));
        if !is_step(&line) || line.contains('\n') || places.is_empty() {
            continue;
        }
        let (head, tail) = line.split_at(dice.pick(&places));
        match dice.below(6) {
            // A line that is split before its phrase leaves a tail without a timestamp.
            5 => {
                lines[nth] = line.replacen("entering ", "\nentering ", 1).replacen(
                    " became ",
                    " \nbecame ",
                    1,
                )
            }
            0 => lines[nth] = format!("{head}\n{tail}"),
            1 => lines[nth] = format!("{head}\ndebug output\n{tail}"),
            2 => head.clone_into(&mut lines[nth]),
            3 => lines[nth] = without_server(&line).unwrap_or(line.clone()),
            _ => {
                let lost = lines[nth..]
                    .iter()
                    .take(dice.pick(&[1, 1, 5, 60]))
                    .take_while(|line| is_step(line));
                lines.splice(nth..nth + lost.count(), ["[...]".to_owned()]);
            }
        }
    }
    lines.join("\n") + "\n"
}

/// Checks a trace as it is and with damage. Returns the number of copies that got a warning for it.
fn assert_not_accused(case: &str, files: &[String], dice: &mut Dice) -> usize {
    let mut warned = 0;
    for copy in 0..=COPIES {
        let damaged: Vec<String> = files
            .iter()
            .map(|file| if copy == 0 { file.clone() } else { damage(file, dice) })
            .collect();
        let named: Vec<(&str, &[u8])> = damaged.iter().map(|file| ("f", file.as_bytes())).collect();
        let (outcome, findings) = check(TraceReader::default(), &named);
        assert!(
            outcome.summary.violations == 0,
            "{}\n{findings}",
            save(&format!("damaged-{case}-{copy}"), &damaged)
        );
        let is_warned = findings.contains("unreadable-line") || findings.contains("omitted-lines");
        assert!(copy > 0 || !is_warned && outcome.error.is_none(), "{case}: {findings}");
        warned += usize::from(is_warned);
    }
    warned
}

fn correct_run(dice: &mut Dice, storages: &[Storage]) -> World {
    World::run(dice.below(usize::MAX) as u64, dice.pick(storages))
}

#[test]
fn no_damaged_trace_in_our_format_is_accused() {
    use Storage::{Background, CopiedBeforeKill, DiesBeforeLine, Synchronous};
    let mut warned = 0;
    // With the first two, some lines of a test are taken for leftovers of another. With the third, a gap
    // hides the boundary between two servers' files.
    let rare = [425_275_542, 15_142_656, 678_751_590];
    for seed in seeds(0..u64::from(cases(40).cases)).chain(rare) {
        let mut dice = Dice::new(seed);
        let world =
            correct_run(&mut dice, &[Synchronous, DiesBeforeLine, Background, CopiedBeforeKill]);
        let form = Form::random(&mut dice, &world);
        let mut files = form.write(&world, &mut dice);
        if let [only] = &mut files[..]
            && dice.one_in(2)
        {
            // The options of the first test also apply to the second.
            let next = World::run(!seed, Synchronous);
            let second = Form { has_members: true, is_strict: false, ..form }
                .write(&next, &mut dice)
                .concat();
            *only = format!("=== RUN   TestA\n{only}=== RUN   TestB\n{second}");
        }
        warned += assert_not_accused(&format!("{seed}"), &files, &mut dice);
    }
    assert!(warned > 0 || has_fresh_seeds());
}

#[test]
fn no_log_that_is_read_with_patterns_is_accused_for_lines_behind_a_marker() {
    const PATTERNS: &str = r"state ^S{server} {event} at term {term} as {role} with commit {commit}, ending with {lastIndex}@{lastTerm}\.$";
    for seed in seeds(0..u64::from(cases(10).cases)) {
        let mut dice = Dice::new(seed);
        let world = correct_run(&mut dice, &[Storage::Synchronous, Storage::Background]);
        let mut log = String::new();
        for step in &world.steps {
            let (Event::Named(event), server) = (&step.event, &step.server) else { continue };
            let ((last_term, last), id) = (server.log.last(), server.id);
            log += &match dice.one_in(15) {
                true => "[...]\n".to_owned(),
                false => format!(
                    "S{id} {event} at term {} as {:?} with commit {}, ending with {last}@{last_term}.\n",
                    server.term, server.role, server.commit
                ),
            };
        }
        let patterns = PatternSet::of(PATTERNS).expect("the patterns are valid");
        let (outcome, findings) =
            check(TraceReader::with_patterns(patterns), &[("f", log.as_bytes())]);
        assert!(
            outcome.summary.violations == 0 && outcome.summary.lines > 0,
            "{}\n{findings}",
            save(&format!("patterns-{seed}"), &[log])
        );
    }
}

/// Returns the files of two runs of a program, of which the second follows a title or a recovery.
fn two_runs(program: Program, dice: &mut Dice) -> Vec<String> {
    let is_log = !matches!(program, Program::EtcdTrace | Program::Ccf);
    let (is_json, is_recovered) =
        (is_log && dice.one_in(2), program.recovery(0).is_some() && dice.one_in(2));
    let (mut files, mut time) = (vec![String::new(); if is_recovered { SERVERS } else { 1 }], 0);
    for run in 0..2 {
        let storages: &[Storage] = if is_log {
            &[Storage::Synchronous, Storage::Background]
        } else {
            &[Storage::Synchronous]
        };
        let mut lines = program.lines(&correct_run(dice, storages));
        if !is_recovered {
            files[0] += &format!("=== RUN   Test{run}\n");
        } else if run == 1 {
            lines.splice(
                ..0,
                (0..SERVERS).filter_map(|server| Some((server, program.recovery(server)?))),
            );
        }
        for (server, line) in lines {
            time += 1;
            let stamp =
                format!("2031-07-04T10:{:02}:{:02}.{}Z", time / 600, time / 10 % 60, time % 10);
            let line = match (is_log, is_json && program == Program::Etcd) {
                (false, _) => line,
                (true, true) => json!({ "ts": stamp, "msg": line }).to_string(),
                (true, false) => format!("{stamp} INFO {line}"),
            };
            files[if is_recovered { server } else { 0 }] += &(line + "\n");
        }
    }
    files
}

#[test]
fn no_damaged_log_of_another_program_is_accused() {
    for program in
        [Program::Etcd, Program::Consul, Program::RaftRs, Program::EtcdTrace, Program::Ccf]
    {
        let mut warned = 0;
        for seed in seeds(0..u64::from(cases(12).cases)) {
            let mut dice = Dice::new(seed);
            let files = two_runs(program, &mut dice);
            warned += assert_not_accused(&format!("{program:?}-{seed}"), &files, &mut dice);
        }
        assert!(warned > 0 || has_fresh_seeds(), "{program:?}");
    }
}
