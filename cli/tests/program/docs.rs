//! Runs the shell examples in README.md and `docs/` with `sh`. Each page runs from top to bottom in
//! its own directory, which contains the example [`FILES`]. The README's commands must work in a
//! checkout, so they get only its `examples` directory.
//!
//! A command must exit with 0, unless its line ends with the comment `# exits with 1` or it is one
//! of the `check` examples in [`expected_code`].

use std::path::Path;
use std::process::Command;
use std::{env, fs};

use test_support::docs::{CodeBlock, blocks};
use test_support::programs::{Nats, TempDir, start_host};

/// The commands that cannot run in a test, and why. The arguments of `cargo xtask` commands are
/// checked by the `xtask` crate's own tests.
const NOT_RUN: &[(&str, &str)] = &[
    ("cargo xtask", "apart from `play` and `search`, its tasks build, test or measure everything"),
    ("cargo install", "it builds a release and installs it for the user"),
    ("cargo build", "it would replace the binary while other tests run it"),
    ("cargo test", "it would run this test"),
];

/// An example file: its name, the docs page that contains it, and a predicate that identifies its
/// code block. The first matching block is used.
type ExampleFile = (&'static str, &'static str, fn(&CodeBlock) -> bool);

const FILES: &[ExampleFile] = &[
    ("first.raft", "scripts.md", |it| it.language == "raft"),
    ("my-lesson.md", "lessons.md", |it| it.text.starts_with("---")),
    ("run.json", "run-format.md", |it| it.language == "json"),
    ("run.jsonl", "trace-format.md", |it| it.language.starts_with("json")),
    ("run.log", "trace-format.md", |it| it.language == "log"),
    ("patterns.txt", "trace-format.md", is_patterns),
];

fn is_patterns(block: &CodeBlock) -> bool {
    ["patterns", "words"].contains(&&*block.language)
}

/// A shell function that stands in for Cargo, because the real Cargo would rebuild the binary while
/// other tests run it. It compiles the lab directly with `rustc`. These tests have no access to
/// other packages' binaries, and the lab is small and has no dependencies.
const CARGO: &str = r#"cargo() {
    case "$*" in
        "xtask play "* | "xtask search "*) shift; raft-workshop "$@" ;;
        "run -p lab -- "*) shift 4; rustc --edition 2024 -o lab "$LAB" && ./lab "$@" ;;
        *) echo "add this cargo command to CARGO or NOT_RUN" >&2; return 127 ;;
    esac
}"#;

#[test]
#[ignore = "needs the NATS server, curl, OpenSSL"]
fn every_shell_example_runs() {
    let blocks = blocks();
    let examples: Vec<&CodeBlock> = blocks.iter().filter(|block| block.has_commands()).collect();
    assert!(examples.len() > 15, "too few shell examples were found");
    for page in examples.chunk_by(|one, next| one.page() == next.page()) {
        let dir = if page[0].page() == "README.md" { checkout() } else { dir_with_files(&blocks) };
        for block in page {
            block.text.lines().for_each(|line| run_example(&dir, block, line));
        }
    }
}

#[test]
fn the_example_challenge_plays_only_with_its_whole_solution() {
    let is_challenge =
        |block: &&CodeBlock| block.page() == "lessons.md" && block.text.contains("\ngoal ");
    let (blocks, dir) = (blocks(), TempDir::new("challenge"));
    let example = blocks.iter().find(is_challenge).expect("the manual has a challenge");
    let commands: Vec<&str> = example.text.lines().collect();
    for (commands, code) in [(&commands[..], 0), (&commands[..commands.len() - 1], 1)] {
        let front = "---\ntitle: T\nsummary: S\nminutes: 1\norder: 1\n---";
        let lesson = format!("{front}\n\nTry it.\n\n```raft\n{}\n```\n", commands.join("\n"));
        fs::write(dir.0.join("lesson.md"), lesson).expect("the folder is writable");
        run(&dir, &example.location, "raft-workshop play lesson.md", code);
    }
}

fn checkout() -> TempDir {
    let dir = TempDir::new("readme");
    let examples = concat!(env!("CARGO_MANIFEST_DIR"), "/../examples");
    std::os::unix::fs::symlink(examples, dir.0.join("examples")).expect("the folder is writable");
    dir
}

fn dir_with_files(blocks: &[CodeBlock]) -> TempDir {
    let dir = TempDir::new("docs");
    for &(name, page, is_file) in FILES {
        let block = blocks.iter().find(|it| it.page() == page && is_file(it));
        let block = block.unwrap_or_else(|| panic!("{page} has no block for {name}"));
        fs::write(dir.0.join(name), &block.text).expect("the folder is writable");
    }
    let other_vote = r#"sed '2s/"votedFor":1/"votedFor":3/' run.jsonl > earlier.jsonl"#;
    run(&dir, "earlier.jsonl", other_vote, 0);
    dir
}

fn run_example(dir: &TempDir, block: &CodeBlock, line: &str) {
    if line.starts_with("raft-workshop serve") {
        run_host_example(dir, &block.location, line);
    } else if is_runnable(line) {
        run(dir, &block.location, line, expected_code(block.page(), line));
    }
}

fn is_runnable(line: &str) -> bool {
    let is_forwarded =
        ["cargo xtask play ", "cargo xtask search "].iter().any(|it| line.starts_with(it));
    is_forwarded || !NOT_RUN.iter().any(|(prefix, _reason)| line.starts_with(prefix))
}

fn expected_code(page: &str, line: &str) -> i32 {
    // The two example logs have a bug, which these commands are meant to report.
    let expects_findings = page == "trace-format.md"
        && ["--compare", "--patterns"].iter().any(|flag| line.contains(flag));
    (expects_findings || line.ends_with("# exits with 1")).into()
}

/// Starts a host, checks that it serves a page, and stops it.
fn run_host_example(dir: &TempDir, location: &str, line: &str) {
    // Shown only if the test fails, because `start_host` does not know the example's location.
    println!("{location}: {line}");
    let is_secure = line.contains("--cert");
    if is_secure {
        dir.add_certificate();
    }
    let nats = line.contains("nats://").then(|| Nats::start("docs"));
    let command = format!("exec {}", rewrite_for_loopback(line, nats.as_ref()));
    let (_host, address) = start_host(shell(dir, &command));
    let scheme = if is_secure { "--cacert fullchain.pem https" } else { "http" };
    run(dir, location, &format!("curl -sS --noproxy '*' --max-time 30 {scheme}://{address}/"), 0);
}

/// Rewrites a `serve` command to listen on a free loopback port and to use the test's NATS server.
fn rewrite_for_loopback(line: &str, nats: Option<&Nats>) -> String {
    let mut words = line.split_whitespace().take_while(|word| *word != "#");
    let mut arguments = Vec::new();
    while let Some(word) = words.next() {
        match (word, nats) {
            ("--lan", _) => {}
            ("--port", _) => _ = words.next(),
            (_, Some(nats)) if word.starts_with("nats://") => arguments.push(nats.url.as_str()),
            _ => arguments.push(word),
        }
    }
    arguments.join(" ") + " --port 0"
}

/// Runs a line and asserts its exit code.
fn run(dir: &TempDir, location: &str, line: &str, code: i32) {
    let output = shell(dir, line).output().expect("sh starts");
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code(), Some(code), "{location}: {line}\n{stderr}");
}

/// Returns a shell for this line, with the built binary on its `PATH`.
fn shell(dir: &TempDir, line: &str) -> Command {
    let built =
        Path::new(env!("CARGO_BIN_EXE_raft-workshop")).parent().expect("the path has a parent");
    let mut command = Command::new("sh");
    command.arg("-c").arg(format!("{CARGO}\n{line}")).current_dir(&dir.0);
    command.env("PATH", format!("{}:{}", built.display(), env::var("PATH").unwrap_or_default()));
    // `serve --open` must not start a real browser.
    command.env("BROWSER", "true");
    command.env("LAB", concat!(env!("CARGO_MANIFEST_DIR"), "/../examples/lab/src/main.rs"));
    command
}
