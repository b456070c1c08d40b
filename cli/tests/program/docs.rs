//! The blocks of calls in README.md and docs/ are run by `sh`: each page from top to bottom, in a folder of
//! its own with the files that it speaks of.

use std::path::Path;
use std::process::Command;
use std::{env, fs};

use test_support::docs::{CodeBlock, blocks};
use test_support::programs::{Folder, Nats, start_host};

/// The calls that can't run in a test, and why. The tests of `xtask` read the arguments of its own.
const NOT_RUN: [(&str, &str); 5] = [
    ("cargo xtask test", "it runs this test"),
    ("cargo xtask serve", "it builds the page and opens a browser"),
    ("cargo xtask dist", "it builds a release, as the step `dist` of the tests does"),
    ("cargo xtask bench", "it takes minutes, and the machine for itself"),
    ("cargo install", "it builds a release, and puts it among the user's programs"),
];

/// The calls that are shown for what they find, so that they end with 1. All others end with 0.
const FINDING: [(&str, &str); 3] = [
    ("lab.md", "raft-workshop check run.jsonl"),
    ("trace-format.md", "raft-workshop check run.jsonl --compare earlier.jsonl"),
    ("trace-format.md", "raft-workshop check run.log --words words.txt"),
];

/// The files that are blocks themselves: the name, the page, and how the block begins.
const FILES: [(&str, &str, &str); 6] = [
    ("first.raft", "README.md", "cluster "),
    ("my-lesson.md", "lessons.md", "---"),
    ("run.json", "run-format.md", "{"),
    ("run.jsonl", "trace-format.md", "{"),
    ("run.log", "trace-format.md", "008258 "),
    ("words.txt", "trace-format.md", "# "),
];

/// Stands in for Cargo, which would build the program anew while other tests run it. Cargo gives these tests
/// no program of another package, but the lab is small and depends on nothing.
const CARGO: &str = r#"cargo() {
    case "$*" in
        "xtask play "* | "xtask search "*) shift; raft-workshop "$@" ;;
        "run -p lab -- "*) shift 4; rustc --edition 2024 -o lab "$LAB" && ./lab "$@" ;;
        *) echo "this call of cargo is neither run nor in NOT_RUN" >&2; return 127 ;;
    esac
}"#;

#[test]
fn every_block_of_calls_runs() {
    let blocks = blocks();
    let calls: Vec<&CodeBlock> = blocks.iter().filter(|block| block.has_calls()).collect();
    assert!(calls.len() > 15, "the blocks were found");
    for page in calls.chunk_by(|one, next| one.page() == next.page()) {
        let folder = folder_with_files(&blocks);
        for block in page {
            block.text.lines().for_each(|line| try_call(&folder, block, line));
        }
    }
}

fn folder_with_files(blocks: &[CodeBlock]) -> Folder {
    let folder = Folder::new("docs");
    for (name, page, start) in FILES {
        let block = blocks.iter().find(|it| it.page() == page && it.text.starts_with(start));
        let block = block.unwrap_or_else(|| panic!("{page} does not show {name}"));
        fs::write(folder.0.join(name), &block.text).expect("the folder can be written to");
    }
    let other_vote = r#"sed '2s/"votedFor":1/"votedFor":3/' run.jsonl > earlier.jsonl"#;
    run(&folder, "earlier.jsonl", other_vote, 0);
    folder
}

fn try_call(folder: &Folder, block: &CodeBlock, line: &str) {
    if line.starts_with("raft-workshop serve") {
        try_host(folder, &block.place, line);
    } else if !NOT_RUN.iter().any(|(call, _why)| line.starts_with(call)) {
        run(folder, &block.place, line, FINDING.contains(&(block.page(), line)).into());
    }
}

/// A host starts, answers, and is ended.
fn try_host(folder: &Folder, place: &str, line: &str) {
    // Seen only if the test fails: a host that does not start knows no place.
    println!("{place}: {line}");
    let is_secure = line.contains("--cert");
    if is_secure {
        folder.add_certificate();
    }
    let nats = line.contains("nats://").then(|| Nats::start("docs"));
    let call = format!("exec {}", on_the_loopback(line, nats.as_ref()));
    let (_host, address) = start_host(shell(folder, &call));
    let scheme = if is_secure { "--cacert fullchain.pem https" } else { "http" };
    run(folder, place, &format!("curl -sS --noproxy '*' --max-time 30 {scheme}://{address}/"), 0);
}

/// The call of a host with the addresses of a test: it lets no network in, takes a free port, and has this NATS.
fn on_the_loopback(line: &str, nats: Option<&Nats>) -> String {
    let mut words = line.split_whitespace().take_while(|word| *word != "#");
    let mut call = Vec::new();
    while let Some(word) = words.next() {
        match (word, nats) {
            ("--lan", _) => {}
            ("--port", _) => _ = words.next(),
            (_, Some(nats)) if word.starts_with("nats://") => call.push(nats.url.as_str()),
            _ => call.push(word),
        }
    }
    call.join(" ") + " --port 0"
}

/// Runs a line, which has to end with this code.
fn run(folder: &Folder, place: &str, line: &str, code: i32) {
    let output = shell(folder, line).output().expect("sh starts");
    let complaint = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code(), Some(code), "{place}: {line}\n{complaint}");
}

/// A shell for this line, which finds the built program by its name.
fn shell(folder: &Folder, line: &str) -> Command {
    let built = Path::new(env!("CARGO_BIN_EXE_raft-workshop")).parent().expect("it is in a folder");
    let mut command = Command::new("sh");
    command.arg("-c").arg(format!("{CARGO}\n{line}")).current_dir(&folder.0);
    command.env("PATH", format!("{}:{}", built.display(), env::var("PATH").unwrap_or_default()));
    command.env("LAB", concat!(env!("CARGO_MANIFEST_DIR"), "/../examples/lab/src/main.rs"));
    command
}
