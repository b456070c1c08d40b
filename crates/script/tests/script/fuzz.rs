//! Fuzzes the script parser and runner with random bytes and mutated scripts.
//!
//! Nothing may panic or hang, and every parsed line must survive printing. The seed is fixed.
//! `cargo xtask fuzz` tries other seeds.

use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::Index;
use script::{Runner, parse, parse_line};
use test_support::cases::cases;

/// The number of events after which a script is cut short.
const MAX_EVENTS: usize = 3_000;

/// Parses, prints, reparses and runs each line of a script. Invalid lines are skipped.
fn play(text: &[u8]) -> Result<(), TestCaseError> {
    let mut runner = Runner::new();
    let mut events = Vec::new();
    for line in script::lines(&String::from_utf8_lossy(text)) {
        let Ok(line) = line else { continue };
        let printed = line.command.to_string();
        let again = parse_line(&printed);
        prop_assert_eq!(again, Ok(Some(line.command.clone())), "printed as {}", printed);
        // Continue after an error, since a later line may still panic.
        let _ = runner.run_line(&line, &mut events);
        if events.len() > MAX_EVENTS {
            break;
        }
    }
    Ok(())
}

/// Returns the golden scripts without their output, as the corpus for mutation.
fn scripts() -> &'static [String] {
    static SCRIPTS: OnceLock<Vec<String>> = OnceLock::new();
    SCRIPTS.get_or_init(|| {
        let dir = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/scripts");
        let texts: Vec<String> = files_under(&dir)
            .iter()
            .filter(|path| path.extension().is_some_and(|extension| extension == "raft"))
            .map(|path| std::fs::read_to_string(path).expect("a golden script can be read"))
            .map(|golden| test_support::golden::with_output(&golden, |_, _| Vec::new()))
            .collect();
        assert!(texts.len() > 20, "too few golden scripts were found");
        texts
    })
}

fn files_under(dir: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(dir).expect("the scripts directory can be read");
    let paths = entries.map(|entry| entry.expect("an entry can be read").path());
    let mut files: Vec<PathBuf> = paths
        .flat_map(|path| if path.is_dir() { files_under(&path) } else { vec![path] })
        .collect();
    files.sort();
    files
}

/// A mutation of a script.
#[derive(Clone, Debug)]
enum Mutation {
    /// Replaces a byte.
    Byte(Index, u8),
    /// Deletes some bytes.
    Cut(Index, u8),
    /// Copies a line to another position.
    Repeat(Index, Index),
    /// Inserts a line from another script.
    Borrow(Index, Index, Index),
    /// Swaps two words.
    Swap(Index, Index),
}

fn mutation() -> impl Strategy<Value = Mutation> {
    let at = any::<Index>;
    prop_oneof![
        (at(), any::<u8>()).prop_map(|(at, byte)| Mutation::Byte(at, byte)),
        (at(), 1..20_u8).prop_map(|(at, count)| Mutation::Cut(at, count)),
        (at(), at()).prop_map(|(from, to)| Mutation::Repeat(from, to)),
        (at(), at(), at()).prop_map(|(script, line, to)| Mutation::Borrow(script, line, to)),
        (at(), at()).prop_map(|(one, other)| Mutation::Swap(one, other)),
    ]
}

impl Mutation {
    fn apply(&self, text: &mut Vec<u8>) {
        match self {
            Self::Byte(at, byte) if !text.is_empty() => {
                let at = at.index(text.len());
                text[at] = *byte;
            }
            Self::Cut(at, count) if !text.is_empty() => {
                let start = at.index(text.len());
                let end = (start + usize::from(*count)).min(text.len());
                text.drain(start..end);
            }
            Self::Repeat(from, to) => {
                let line = at_random(&lines(text), from);
                insert(text, to, line);
            }
            Self::Borrow(script, line, to) => {
                let other = script.get(scripts()).as_bytes();
                let line = at_random(&lines(other), line);
                insert(text, to, line);
            }
            Self::Swap(one, other) => swap_words(text, one, other),
            Self::Byte(..) | Self::Cut(..) => {}
        }
    }
}

fn lines(text: &[u8]) -> Vec<Vec<u8>> {
    text.split(|&byte| byte == b'\n').map(<[u8]>::to_vec).collect()
}

fn at_random(lines: &[Vec<u8>], at: &Index) -> Vec<u8> {
    at.get(lines).clone()
}

fn insert(text: &mut Vec<u8>, to: &Index, line: Vec<u8>) {
    let mut all = lines(text);
    all.insert(to.index(all.len() + 1), line);
    *text = all.join(&b'\n');
}

fn swap_words(text: &mut Vec<u8>, one: &Index, other: &Index) {
    let mut words: Vec<Vec<u8>> = text.split(|&byte| byte == b' ').map(<[u8]>::to_vec).collect();
    let (one, other) = (one.index(words.len()), other.index(words.len()));
    words.swap(one, other);
    *text = words.join(&b' ');
}

proptest! {
    #![proptest_config(cases(500))]

    #[test]
    fn arbitrary_input_never_panics(bytes in vec(any::<u8>(), 0..400), text in "\\PC{0,60}") {
        play(&bytes)?;
        play(text.as_bytes())?;
    }

    #[test]
    fn shuffled_keywords_never_panic(
        words in vec((any::<Index>(), any::<Index>(), prop_oneof![4 => Just(" "), 1 => Just("\n")]), 0..80)
    ) {
        let text: String = words
            .iter()
            .map(|(script, word, end)| {
                let known: Vec<&str> = script.get(scripts()).split_whitespace().collect();
                format!("{}{end}", word.get(&known))
            })
            .collect();
        play(text.as_bytes())?;
    }

    #[test]
    fn mutated_scripts_never_panic(
        script in any::<Index>(),
        mutations in vec(mutation(), 1..6),
    ) {
        let mut text = script.get(scripts()).clone().into_bytes();
        mutations.iter().for_each(|mutation| mutation.apply(&mut text));
        play(&text)?;
    }
}

/// Lines that all parse, though they may fail when executed.
const LINES: &[&str] = &[
    "cluster 1",
    "cluster 3",
    "cluster 9",
    "seed 7",
    "set election-timeout 1ms..2ms",
    "set election-timeout 150ms..300ms",
    "set heartbeat 1ms",
    "set latency 0ms",
    "set latency 10ms..15ms",
    "set loss 50%",
    "set loss 0%",
    "set duplication 100%",
    "set duplication 0%",
    "set max-entries 1",
    "set no-op on",
    "set retry 1ms",
    "flow",
    "hold",
    "run 0ms",
    "run 1ms",
    "run 200ms",
    "step 1",
    "step 50",
    "until leader",
    "until S1 candidate",
    "until not leader",
    "until notes 0",
    "until time >= 1s",
    "until S2 timer <= 5ms",
    "until leaderless >= 1",
    "boot S1 term 3 voted S2 log a@1 b@3",
    "boot S2 term 2 log a@1 c@2",
    "timeout S1",
    "timeout S2 S3",
    "timeout S9",
    "timer S1 0ms",
    "timer S2 60s",
    "heartbeat S1",
    "heartbeat S2",
    "request \"x\"",
    "request S1 \"y\"",
    "request S3 \"z\"",
    "deliver all",
    "deliver S1->*",
    "deliver *->S1",
    "deliver newest *->*",
    "deliver #3",
    "drop all",
    "drop newest *->S2",
    "duplicate all",
    "duplicate *->S1",
    "forge S2->S1 AppendEntries term 9 prev 0@0 entries q@0 q@9 q@2 commit 9",
    "forge S1->S1 AppendEntriesReply term 1 accepted match 18446744073709551615",
    "forge S2->S1 AppendEntriesReply term 1 accepted match 18446744073709551615",
    "forge S2->S1 AppendEntriesReply term 2 refused",
    "forge S3->S1 RequestVoteReply term 1 granted",
    "forge S1->S2 RequestVote term 1000000 last 18446744073709551615@1000000",
    "forge S3->S2 AppendEntries term 2 prev 18446744073709551615@0 commit 18446744073709551615",
    "forge S3->S2 AppendEntries term 3 prev 1@1 entries a@1 commit 18446744073709551615",
    "settle",
    "crash S1",
    "crash S2 S3",
    "restart S1",
    "restart S2 S3",
    "pause S1",
    "pause S2",
    "resume S1",
    "resume S2",
    "split S1 | S2",
    "split S1 S2 | S3",
    "cut S1->S2",
    "cut S2->S1",
    "heal",
    "split-vote",
    "split-vote begin",
    "expect agreed",
    "expect safe",
    "expect S1 match S2 1",
    "expect committed \"x\"",
];

proptest! {
    #![proptest_config(cases(20))]

    /// Runs extreme settings and forged messages to the end, without the limit of `MAX_EVENTS`.
    #[test]
    fn random_sequences_of_lines_never_panic(
        script in vec(proptest::sample::select(LINES.to_vec()), 1..40),
    ) {
        let parsed = parse(&script.join("\n")).expect("the lines parse");
        let mut runner = Runner::new();
        let mut events = Vec::new();
        for line in &parsed.lines {
            events.clear();
            // Skip lines that fail.
            let _ = runner.run_line(line, &mut events);
        }
    }
}
