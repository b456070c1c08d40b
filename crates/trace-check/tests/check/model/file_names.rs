//! Writes each server's steps to a file of its own without the `server` field, under right and wrong names.

use serde_json::Value;
use test_support::cases::{cases, seeds};
use trace_check::TraceReader;

use super::lines::{Files, Form};
use super::server::SERVERS;
use super::world::{Dice, Storage, World};
use crate::check::cases::check;

/// Ways to name the file of a server. The servers are numbered from 0, so only the first three are right.
const NAMES: [fn(usize) -> String; 8] = [
    |id| format!("node{id}.log"),
    |id| format!("n_{id}/raft.log"),
    |id| format!("raft-0{id}.log"),
    |id| format!("node{}.log", id + 1),
    |id| format!("vm{}.log", id + 1),
    |id| format!("node{}.log", id + 7),
    |id| format!("node{}.log", id + 11),
    |id| format!("{}.log", ["ash", "elm", "fir", "oak", "yew"][id]),
];

/// Returns the steps of each server, without these fields.
fn steps_without(omitted: &[&str], trace: &str) -> Vec<Vec<Value>> {
    let mut files = vec![Vec::new(); SERVERS];
    for line in trace.lines() {
        let mut step: Value = serde_json::from_str(line).expect("the line is JSON");
        let server = step["server"].as_u64().expect("the line has a server");
        step.as_object_mut()
            .expect("a step is an object")
            .retain(|key, _| !omitted.contains(&&**key));
        files[server as usize].push(step);
    }
    files
}

fn verdict(files: &[(String, Vec<Value>)]) -> (usize, String) {
    let text = |steps: &[Value]| steps.iter().map(|step| format!("{step}\n")).collect::<String>();
    let texts: Vec<_> = files.iter().map(|(name, steps)| (name, text(steps))).collect();
    let files: Vec<_> = texts.iter().map(|(name, text)| (name.as_str(), text.as_bytes())).collect();
    let (outcome, findings) = check(TraceReader::default(), &files);
    (outcome.summary.violations, findings)
}

#[test]
fn no_correct_run_is_accused_whatever_its_files_are_called() {
    for seed in seeds(0..u64::from(cases(60).cases)) {
        let (mut dice, world) = (Dice::new(!seed), World::run(seed, Storage::Synchronous));
        for name in NAMES {
            let form =
                Form { files: Files::One, has_times: true, ..Form::random(&mut dice, &world) };
            let omitted = dice.pick(&[&["server"][..], &["server", "votedFor"]]);
            let mut files = steps_without(omitted, &form.write(&world, &mut dice)[0]);
            let end = dice.pick(&[20, 60, 200, u64::MAX]);
            files
                .iter_mut()
                .for_each(|steps| steps.retain(|step| step["time"].as_u64() < Some(end)));
            let mut files: Vec<_> = (0..SERVERS).map(name).zip(files).collect();
            for _ in 0..dice.pick(&[0, 0, 1, 2, SERVERS - 1]) {
                files.remove(dice.below(files.len()));
            }
            // A copy or a concatenation often lies beside the files.
            let copied = files.iter().take(dice.pick(&[0, 0, 1, SERVERS]));
            let copy: Vec<_> = copied.flat_map(|(_, steps)| steps.clone()).collect();
            files.extend((!copy.is_empty()).then(|| ("all.log".to_owned(), copy)));
            let (violations, findings) = verdict(&files);
            let names: Vec<_> = files.iter().map(|(name, _)| name).collect();
            assert_eq!(violations, 0, "seed {seed}: {names:?} {omitted:?} {form:?}\n{findings}");
        }
    }
}

#[test]
fn two_leaders_of_a_term_are_found_in_files_that_are_named_like_their_servers() {
    for seed in seeds(0..u64::from(cases(12).cases)) {
        let (mut dice, world) = (Dice::new(!seed), World::run(seed, Storage::Synchronous));
        let trace = &Form::FULL.write(&world, &mut dice)[0];
        for omitted in [&["server"][..], &["server", "votedFor"]] {
            let mut files = steps_without(omitted, trace);
            for steps in &mut files[..2] {
                steps.push(serde_json::json!({ "event": "leader", "term": 999, "time": 999_999 }));
            }
            let files: Vec<_> = (0..SERVERS).map(dice.pick(&NAMES[..2])).zip(files).collect();
            let (_, findings) = verdict(&files);
            assert!(findings.contains("leader of term 999, but"), "seed {seed}:\n{findings}");
        }
    }
}
