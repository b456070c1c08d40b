//! Checks that a prepared talk replays as it did in earlier releases.
//!
//! A failure means that saved runs would change. See "Changing the rules" in
//! `docs/contributing.md`. Set `PINNED_TRANSCRIPTS` to a directory to write every transcript
//! there, so that two versions of the simulator can be compared.

mod sabotage;
mod talk;

use std::path::Path;

use cluster::{Cluster, Event};
use script::transcript;
use share::{RULES_VERSION, outcome_checksum};

use sabotage::Sabotage;
use talk::Talk;

/// The outcome checksums of the talks under rules version 4, in the order of their seeds.
const TALKS: &str = include_str!("../../fixtures/rules-4/pinned.txt");

/// The outcome checksums of the sabotaged runs under rules version 5. Their seeds follow the talks'.
const SABOTAGES: &str = include_str!("../../fixtures/rules-5/pinned.txt");

/// The runs that later versions corrected: a version, a seed, a checksum and a reason on each line.
const CORRECTIONS: &str = include_str!("corrections.txt");

fn expected_checksums() -> Vec<&'static str> {
    let mut checksums: Vec<&str> =
        [TALKS, SABOTAGES].into_iter().flat_map(str::split_whitespace).collect();
    for line in CORRECTIONS.lines().filter(|line| !line.starts_with('#')) {
        let [version, seed, checksum, _reason] = line.splitn(4, ' ').collect::<Vec<_>>()[..] else {
            panic!("a correction needs four fields: {line}");
        };
        let version: u64 = version.parse().expect("the version is a number");
        assert!(version <= RULES_VERSION, "raise the rules version for: {line}");
        checksums[seed.parse::<usize>().expect("the seed is a number")] = checksum;
    }
    checksums
}

fn play(seed: u64) -> (Cluster, Vec<Event>) {
    if seed < 1_000 {
        let talk = Talk::play(seed);
        (talk.cluster, talk.events)
    } else {
        let run = Sabotage::play(seed);
        (run.cluster, run.events)
    }
}

fn write_transcript(dir: &Path, seed: u64, events: &[Event]) {
    let lines: String = events.iter().map(|event| transcript::line(event) + "\n").collect();
    std::fs::write(dir.join(format!("{seed}.txt")), lines).expect("the directory is writable");
}

#[test]
fn every_run_ends_with_its_golden_checksum() {
    let checksums = expected_checksums();
    assert_eq!(checksums.len(), 1_300);
    let mut changed = Vec::new();
    // Fixed seeds: the checksums belong to them.
    for (seed, expected) in (0..).zip(checksums) {
        let (cluster, events) = play(seed);
        if let Some(dir) = std::env::var_os("PINNED_TRANSCRIPTS") {
            write_transcript(Path::new(&dir), seed, &events);
        }
        let actual = format!("{:08x}", outcome_checksum(&cluster));
        if actual != expected {
            changed.push(format!("{seed} {actual}"));
        }
    }
    assert!(changed.is_empty(), "{} runs changed:\n{}", changed.len(), changed.join("\n"));
}
