//! Tests the model of the disks in both directions, on random runs of a small Raft: no correct run
//! is accused, and every loss that a trace proves is reported.

mod arrangements;
mod damage;
mod file_names;
mod lines;
mod logs;
mod server;
mod world;

use std::collections::BTreeMap;
use std::fs;

use serde_json::{Value, json};
use test_support::cases::{cases, has_fresh_seeds, seeds};
use trace_check::TraceReader;

use self::lines::{Files, Form};
use self::server::{Rpc, SERVERS};
use self::world::{Dice, Event, Step, Storage, World};
use super::cases::check;

/// Returns the number of violations in a trace, and its findings.
fn verdict(files: &[String]) -> (usize, String) {
    let files: Vec<(&str, &[u8])> = files.iter().map(|file| ("f", file.as_bytes())).collect();
    let (outcome, findings) = check(TraceReader::default(), &files);
    assert_eq!(outcome.error, None);
    (outcome.summary.violations, findings)
}

/// Saves the files of a failed case, and returns their directory.
fn save(name: &str, files: &[String]) -> String {
    let directory = format!("{}/{name}", env!("CARGO_TARGET_TMPDIR"));
    fs::create_dir_all(&directory).expect("the directory is writable");
    for (nth, file) in files.iter().enumerate() {
        fs::write(format!("{directory}/{nth}.jsonl"), file).expect("the file is writable");
    }
    directory
}

/// Seeds whose runs need a rule that few others do.
const RARE_SEEDS: [u64; 13] = [
    199_035_945,
    199_042_556,
    350_295_368,
    350_295_471,
    350_295_869,
    350_296_594,
    350_297_503,
    751_824_022,
    751_833_199,
    945_337_658,
    945_339_749,
    945_339_891,
    945_341_125,
];

#[test]
fn no_correct_run_is_accused_however_it_is_logged() {
    use Storage::{Background, CopiedBeforeKill, DiesBeforeLine, Synchronous};
    let mut accused = Vec::new();
    for seed in seeds(0..u64::from(cases(80).cases)).chain(RARE_SEEDS) {
        let mut dice = Dice::new(!seed);
        let storage =
            dice.pick(&[Synchronous, DiesBeforeLine, Background, Background, CopiedBeforeKill]);
        let world = World::run(seed, storage);
        for nth in 0..4 {
            let form = Form::random(&mut dice, &world);
            let files = form.write(&world, &mut dice);
            if let (1.., findings) = verdict(&files) {
                let (first, path) =
                    (findings.lines().next(), save(&format!("accused-{seed}-{nth}"), &files));
                accused.push(format!("{path}: {storage:?} {form:?}\n  {first:?}"));
            }
        }
    }
    assert!(accused.is_empty(), "{}", accused.join("\n"));
}

/// Gives some of a file's messages another type, or makes them unusable.
fn disguise_messages(file: &str, form: &Form, odds: usize, dice: &mut Dice) -> String {
    // That name needs the option `etcd`.
    let heartbeat = if form.is_strict { "Ping" } else { "Heartbeat" };
    let disguise = |line: &str| {
        let mut step: Value = line.parse().expect("the line is JSON");
        if step.get("message").is_some() && dice.one_in(odds) {
            match dice.pick(&["Ping", heartbeat, "MsgSnap", "message", "peer"]) {
                "message" => step["message"] = Value::Null,
                "peer" => (step["from"], step["to"]) = (Value::Null, Value::Null),
                name => step["message"] = json!({ "type": name }),
            }
        }
        format!("{step}\n")
    };
    file.lines().map(disguise).collect()
}

#[test]
fn no_correct_run_is_accused_whichever_messages_are_unknown() {
    let mut accused = Vec::new();
    for seed in seeds(0..u64::from(cases(60).cases)).chain([3_188]) {
        let mut dice = Dice::new(!seed);
        let storage =
            dice.pick(&[Storage::Synchronous, Storage::DiesBeforeLine, Storage::Background]);
        let world = World::run(seed, storage);
        let (form, odds) = (Form::random(&mut dice, &world), dice.pick(&[2, 10, 50]));
        let files = form.write(&world, &mut dice);
        let files: Vec<_> =
            files.iter().map(|file| disguise_messages(file, &form, odds, &mut dice)).collect();
        if let (1.., findings) = verdict(&files) {
            accused.push(format!(
                "{}: {:?}",
                save(&format!("disguised-{seed}"), &files),
                findings.lines().next()
            ));
        }
    }
    assert!(accused.is_empty(), "{}", accused.join("\n"));
}

/// Follows some of a file's steps with a request from one of `clients` to the same server.
fn add_clients(file: &str, clients: usize, dice: &mut Dice) -> String {
    let add = |line: &str| {
        let mut step: Value = line.parse().expect("the line is JSON");
        if step["role"] != "leader" || !dice.one_in(3) {
            return format!("{line}\n");
        }
        (step["event"], step["message"]) = ("receive".into(), json!({ "type": "Put" }));
        step["from"] = format!("client-{}", dice.below(clients)).into();
        format!("{line}\n{step}\n")
    };
    file.lines().map(add).collect()
}

#[test]
fn no_correct_run_is_accused_however_many_clients_it_logs() {
    for seed in seeds(0..u64::from(cases(60).cases)) {
        let mut dice = Dice::new(!seed);
        let world = World::run(seed, dice.pick(&[Storage::Synchronous, Storage::Background]));
        let (form, clients) = (Form::random(&mut dice, &world), 1 + dice.below(8));
        let files = form.write(&world, &mut dice);
        let files: Vec<_> =
            files.iter().map(|file| add_clients(file, clients, &mut dice)).collect();
        let (violations, findings) = verdict(&files);
        assert!(violations == 0, "{}\n{findings}", save(&format!("clients-{seed}"), &files));
    }
}

/// Removes one in `odds` of a file's optional fields.
fn omit_fields(file: &str, odds: usize, dice: &mut Dice) -> String {
    let required = ["server", "event", "time", "index", "message", "from", "to", "type"];
    let settings = ["complete", "options", "members", "logFrom"];
    let mut thin_out = |object: &mut Value| {
        let Some(fields) = object.as_object_mut() else { return };
        fields.retain(|name, _| {
            required.contains(&&**name) || settings.contains(&&**name) || !dice.one_in(odds)
        });
    };
    let omit = |line: &str| {
        let mut step: Value = line.parse().expect("the line is JSON");
        thin_out(&mut step);
        step.get_mut("message").map(&mut thin_out);
        format!("{step}\n")
    };
    file.lines().map(omit).collect()
}

#[test]
fn no_correct_run_is_accused_whichever_fields_are_omitted() {
    let (mut accused, mut complete_runs) = (Vec::new(), 0);
    for seed in seeds(0..u64::from(cases(60).cases)).chain([1_499, 1_962]) {
        let mut dice = Dice::new(!seed);
        let storage = dice.pick(&[Storage::Synchronous, Storage::Background]);
        let world = World::run(seed, storage);
        let form = Form::random(&mut dice, &world);
        let full =
            Form { files: form.files, is_strict: form.is_strict, has_sends: true, ..Form::FULL };
        let mut files = full.write(&world, &mut dice);
        files[0] = files[0].replacen('{', r#"{"complete":true,"#, 1);
        // The model has steps that a complete trace does not allow.
        if dice.one_in(2) && verdict(&files).0 == 0 {
            complete_runs += 1;
        } else {
            files = form.write(&world, &mut dice);
        }
        let odds = dice.pick(&[2, 5, 30]);
        let files: Vec<_> = files.iter().map(|file| omit_fields(file, odds, &mut dice)).collect();
        if let (1.., findings) = verdict(&files) {
            accused.push(format!(
                "{}: {:?}",
                save(&format!("omitted-{seed}"), &files),
                findings.lines().next()
            ));
        }
    }
    assert!(accused.is_empty(), "{}", accused.join("\n"));
    assert!(complete_runs > 0 || has_fresh_seeds());
}

/// The losses that the lengths of the logs at the restarts prove.
#[derive(Default)]
struct Oracle {
    /// The highest index that each server acknowledged in each term.
    acknowledged: BTreeMap<(usize, u64), usize>,
    /// The term by which each entry was committed, and the servers that have restarted without it.
    committed: Vec<(u64, [bool; SERVERS])>,
}

impl Oracle {
    /// Returns whether a step proves a loss to a reader of a trace in this form.
    fn proves_loss(
        &mut self,
        Step { event, server, .. }: &Step,
        form: &Form,
        is_fixed: bool,
    ) -> bool {
        match event {
            Event::Receive(reply) if form.has_replies && form.has_match_index => {
                if let Rpc::Appended { matched: Some(index) } = reply.rpc {
                    let known = self.acknowledged.entry((reply.from, reply.term)).or_default();
                    *known = index.max(*known);
                }
            }
            Event::Named("restart") => {
                let lost = self.committed.get_mut(server.log.len()..).unwrap_or_default();
                lost.iter_mut().for_each(|(_, lacking)| lacking[server.id] = true);
                let has_lost_majority = lost.iter().any(|(_, lacking)| {
                    2 * lacking.iter().filter(|lacks| **lacks).count()
                        >= server.members().count_ones() as usize
                });
                let committed_in = lost.first().map(|(term, _)| *term);
                let mut own = self.acknowledged.range((server.id, 0)..=(server.id, server.term));
                // In several files, only a later term puts the restart after a peer's line.
                let is_ordered = form.files == Files::One;
                let breaks_promise = own.any(|((_, term), index)| {
                    let must_keep = match *term == server.term {
                        true => is_ordered,
                        false => committed_in.is_some_and(|by| by <= *term),
                    };
                    must_keep && *index > server.log.len()
                });
                let knows_majorities = is_ordered && form.has_members && is_fixed;
                return breaks_promise || has_lost_majority && knows_majorities;
            }
            _ => {}
        }
        // Without `members`, the form may drop the line of a message that it does not show.
        let is_logged = match event {
            Event::Named(name) => *name != "crash",
            Event::Receive(_) => form.has_members || form.has_requests && form.has_replies,
            Event::Send(_) | Event::StateMachine(..) => false,
        };
        if is_logged && server.commit > self.committed.len() {
            self.committed.resize(server.commit, (server.term, [false; SERVERS]));
        }
        false
    }
}

#[test]
fn every_proven_loss_is_a_violation_with_the_default_options() {
    use Storage::{DropsLastEntry, FollowerForgets, LeaderForgets, RepliesEarly};
    for storage in [RepliesEarly, FollowerForgets, LeaderForgets, DropsLastEntry] {
        let mut proven = 0;
        for seed in seeds(0..u64::from(cases(40).cases)) {
            let (mut world, mut dice) = (World::run(seed, storage), Dice::new(!seed));
            let sparse = Form {
                files: Files::One,
                gap_odds: usize::MAX,
                is_strict: false,
                ..Form::random(&mut dice, &world)
            };
            // The trace ends with the first proof, so that no later symptom can stand in for it.
            let end = |form: &Form| {
                let mut oracle = Oracle::default();
                world
                    .steps
                    .iter()
                    .position(|step| oracle.proves_loss(step, form, !world.changes_members))
            };
            let skewed = Form { files: Files::PerServer(dice.pick(&[3, 40, 5_000])), ..sparse };
            let mut ends = [Form::FULL, sparse, skewed].map(|form| (end(&form), form));
            ends.sort_by_key(|(end, _)| std::cmp::Reverse(*end));
            for (end, form) in ends {
                let Some(end) = end else { continue };
                world.steps.truncate(end + 1);
                let files = form.write(&world, &mut dice);
                assert!(
                    verdict(&files).0 > 0,
                    "{}: {storage:?} {form:?}",
                    save(&format!("missed-{seed}"), &files)
                );
                proven += 1;
            }
        }
        assert!(proven > 0 || has_fresh_seeds(), "{storage:?}");
    }
}
