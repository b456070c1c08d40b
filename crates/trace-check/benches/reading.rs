//! Benchmarks the trace checker: lines per second, memory per line, and the number of possible
//! states that it has to track for one server.
//!
//! `cargo xtask bench trace` runs it on two generated traces, of 10 MB and of 500 MB (a million
//! lines), which `tests/browser/benches/trace.rs` then opens in Chromium. `cargo bench -p trace-check --bench
//! reading -- FILE…` measures other files. Each figure is printed as `name: value`. Times are CPU
//! time.

use std::env;
use std::fs::File;
use std::io::{self, BufReader, BufWriter, Write};
use std::path::{Path, PathBuf};

use test_support::host;
use trace_check::{ObservedRun, TraceFile, TraceReader, TraceReading, check};

/// The number of log entries per line, which makes a line about 500 bytes long.
const ENTRIES: u64 = 138;

fn main() -> io::Result<()> {
    let paths = env::args().skip(1).filter(|argument| !argument.starts_with('-'));
    let mut files: Vec<PathBuf> = paths.map(PathBuf::from).collect();
    if files.is_empty() {
        files = vec![write("10MB.jsonl", 21_000)?, write("500MB.jsonl", 1_000_000)?];
    }
    files.iter().try_for_each(|file| measure(file))
}

fn measure(file: &Path) -> io::Result<()> {
    let name = file.file_name().unwrap_or_default().display();
    let open = || File::open(file).map(BufReader::new);
    let start = host::cpu_seconds();
    let summary = check(&mut open()?, |_, _| ()).expect("the file is a valid trace");
    let checked = host::cpu_seconds();
    let mut run = ObservedRun::default();
    let files = vec![TraceFile::new("", open()?)];
    let chunk = TraceReading::new(TraceReader::default(), files).next_chunk(&|| false);
    run.add(chunk.expect("there is a first chunk"));
    let (lines, stored) = (summary.lines as f64, host::cpu_seconds());
    println!("{name}: lines: {lines}");
    println!("{name}: violations: {}", summary.violations);
    println!("{name}: read and checked, lines/s: {:.0}", lines / (checked - start));
    println!("{name}: and stored for the viewer, lines/s: {:.0}", lines / (stored - checked));
    println!("{name}: a line in the file, bytes: {:.0}", run.progress().bytes as f64 / lines);
    println!("{name}: a line in memory, bytes: {:.0}", run.progress().memory as f64 / lines);
    println!("{name}: most states of a server: {}", summary.max_states);
    Ok(())
}

/// Writes a trace with this many lines.
fn write(name: &str, lines: usize) -> io::Result<PathBuf> {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let mut file = BufWriter::new(File::create(&path)?);
    (ENTRIES + 1..).flat_map(round).take(lines).try_for_each(|line| writeln!(file, "{line}"))?;
    file.flush().map(|()| path)
}

/// Returns the lines in which server 1 replicates this entry to four followers.
fn round(index: u64) -> Vec<String> {
    let (prev, first, log) = (index - 1, index + 1 - ENTRIES, ["1"; ENTRIES as usize].join(","));
    let line = |server: u8, event: &str, more: &str| {
        let role = if server == 1 { "leader" } else { "follower" };
        format!(
            r#"{{"time":{index}000,"server":{server},"event":"{event}",{more}"term":1,"role":"{role}","votedFor":1,"commit":{prev},"logFrom":{first},"log":[{log}]}}"#
        )
    };
    let request = format!(
        r#""message":{{"type":"AppendEntries","term":1,"prevLogIndex":{prev},"prevLogTerm":1,"entries":[1],"leaderCommit":{prev}}},"#
    );
    let reply = format!(
        r#""message":{{"type":"AppendEntriesReply","term":1,"success":true,"matchIndex":{index}}},"#
    );
    let exchange = |other: u8| {
        [
            line(1, "send", &format!(r#""to":{other},{request}"#)),
            line(other, "receive", &format!(r#""from":1,{request}"#)),
            line(other, "send", &format!(r#""to":1,{reply}"#)),
            line(1, "receive", &format!(r#""from":{other},{reply}"#)),
        ]
    };
    [line(1, "append", "")].into_iter().chain((2..=5).flat_map(exchange)).collect()
}
