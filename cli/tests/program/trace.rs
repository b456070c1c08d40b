//! Tests `raft-workshop trace` and `play --trace`.

use std::fs;

use expect_test::expect;
use serde_json::Value;

use super::binary::{file, program, run_cli, run_cli_with_input, temp_dir};

const SCRIPT: &[u8] = b"cluster 3\nset max-entries 1\ntimeout S1\n";

#[test]
fn a_trace_is_json_lines() {
    let output = run_cli_with_input(&["trace", "-"], SCRIPT);
    assert_eq!((output.code, output.err.as_str()), (Some(0), ""));
    let lines: Vec<Value> = output
        .out
        .lines()
        .map(|line| serde_json::from_str(line).expect("each line is JSON"))
        .collect();
    assert_eq!(
        lines.iter().map(|line| &line["e"]).collect::<Vec<_>>(),
        ["Timeout", "Send", "Send"]
    );
}

#[test]
fn play_and_trace_write_the_same_trace() {
    let (script, played, traced) =
        (file("both.raft", SCRIPT), file("played.jsonl", b""), file("traced.jsonl", b""));
    let output = run_cli(&["play", "--trace", &played, &script]);
    assert_eq!(output.code, Some(0), "{}", output.err);
    assert_eq!(output.out, run_cli(&["play", &script]).out);
    let output = run_cli(&["trace", &script, "--out", &traced]);
    assert_eq!((output.code, output.out.as_str()), (Some(0), ""), "{}", output.err);
    let read = |path: &str| fs::read_to_string(path).expect("the trace file exists");
    assert_eq!(read(&played), read(&traced));
    assert_eq!(read(&played), run_cli(&["trace", &script]).out);
}

/// Creates an empty directory.
fn empty_dir(name: &str) -> std::path::PathBuf {
    let dir = temp_dir().join(name);
    let _ = fs::remove_dir_all(&dir);
    fs::create_dir(&dir).expect("the temporary directory is writable");
    dir
}

#[test]
fn a_command_that_fails_leaves_its_output_file_as_it_was() {
    let dir = empty_dir("failed-output");
    let path = dir.join("out");
    let out = path.to_str().expect("the path is UTF-8");
    let mut commands = vec![vec!["search", "--max-states", "1", "--out", out]];
    let scripts = ["rnu 1s", "run 20s\nexpect S1 term 99", "run 20s\nread"].iter().enumerate();
    let scripts: Vec<String> = scripts
        .map(|(nth, end)| file(&format!("fails-{nth}.raft"), &[SCRIPT, end.as_bytes()].concat()))
        .collect();
    for script in &scripts {
        commands
            .extend([vec!["play", script, "--trace", out], vec!["trace", script, "--out", out]]);
    }
    for existing in [None, Some("precious")] {
        if let Some(content) = existing {
            fs::write(&path, content).expect("the directory is writable");
        }
        for arguments in &commands {
            let output = run_cli(arguments);
            assert_eq!(output.code, Some(1), "{arguments:?}: {}", output.err);
            assert_eq!(fs::read_to_string(&path).ok().as_deref(), existing, "{arguments:?}");
            let files = fs::read_dir(&dir).expect("the directory exists").count();
            assert_eq!(files, usize::from(existing.is_some()), "{arguments:?}");
        }
    }
}

#[test]
fn the_path_of_a_directory_never_becomes_a_file() {
    let (dir, script) = (empty_dir("directory-output"), file("directory.raft", SCRIPT));
    for out in ["new/", "new/."] {
        let output = program(&["trace", &script, "--out", out]).current_dir(&dir).output();
        assert_eq!(output.expect("the program starts").status.code(), Some(2), "{out}");
        assert!(!dir.join("new").exists(), "{out}");
    }
}

#[cfg(unix)]
#[test]
fn a_replaced_file_keeps_its_permissions_and_its_symbolic_link() {
    use std::os::unix::fs::{PermissionsExt, symlink};

    let (dir, script) = (empty_dir("linked-output"), file("linked.raft", SCRIPT));
    let (link, target) = (dir.join("link"), dir.join("target"));
    symlink("target", &link).expect("the directory is writable");
    let trace = || {
        let output = program(&["trace", &script, "--out", "link"]).current_dir(&dir).output();
        assert!(output.expect("the program starts").status.success());
        assert!(link.is_symlink());
        assert_eq!(fs::read_to_string(&target).ok(), Some(run_cli(&["trace", &script]).out));
    };
    trace();
    fs::write(&target, "old").expect("the file is writable");
    fs::set_permissions(&target, fs::Permissions::from_mode(0o640)).expect("the file is ours");
    trace();
    let permissions = fs::metadata(&target).expect("the file exists").permissions();
    assert_eq!(permissions.mode() & 0o777, 0o640);
}

#[cfg(unix)]
#[test]
fn standard_output_is_written_directly_even_if_it_is_a_file() {
    use std::io::{Read, Seek, Write};

    let (dir, script) = (empty_dir("standard-output"), file("direct.raft", SCRIPT));
    for name in ["/dev/stdout", "/dev/fd/1"] {
        let options = fs::File::options().read(true).write(true).create_new(true).clone();
        let mut out = options.open(dir.join("out")).expect("the directory is writable");
        fs::remove_file(dir.join("out")).expect("the file exists");
        out.write_all(b"earlier\n").expect("the file is writable");
        let stdout = out.try_clone().expect("the file is open");
        let status = program(&["trace", &script, "--out", name]).stdout(stdout).status();
        assert!(status.expect("the program starts").success());
        out.write_all(b"later\n").expect("the file is writable");
        let mut written = String::new();
        out.rewind().and_then(|()| out.read_to_string(&mut written)).expect("the file is readable");
        assert_eq!(written, format!("earlier\n{}later\n", run_cli(&["trace", &script]).out));
        assert_eq!(fs::read_dir(&dir).expect("the directory exists").count(), 0);
    }
}

#[test]
fn untraceable_input_is_reported() {
    let output = run_cli_with_input(&["trace", "-"], b"set max-entries 2\n");
    assert_eq!((output.code, output.out.as_str()), (Some(1), ""));
    expect![[r#"
        -:1: cannot trace this run: raft.tla sends one entry at a time, but max-entries is 2; set it to 1 at the start of the script
          |
        1 | set max-entries 2
          | ^^^^^^^^^^^^^^^^^
    "#]].assert_eq(&output.err);
    let output = run_cli_with_input(&["trace", "-"], b"{}");
    expect![[r#"
        error: cannot trace a saved run: only scripts and lessons can be traced
    "#]]
    .assert_eq(&output.err);
    let script = file("itself.raft", SCRIPT);
    let output = run_cli(&["trace", &script, "--out", &script]);
    assert_eq!(output.code, Some(2));
    expect![[r#"
        error: cannot write the trace to SCRIPT: that would overwrite the script
    "#]]
    .assert_eq(&output.err.replace(&script, "SCRIPT"));
    assert_eq!(fs::read(&script).ok().as_deref(), Some(SCRIPT));
}

#[cfg(target_os = "linux")]
#[test]
fn a_trace_does_not_overwrite_the_script_on_standard_input() {
    let script = file("redirected.raft", SCRIPT);
    let input = fs::File::open(&script).expect("the script exists");
    let output = program(&["trace", "-", "--out", &script]).stdin(input).output();
    assert_eq!(output.expect("the program starts").status.code(), Some(2));
    assert_eq!(fs::read(&script).ok().as_deref(), Some(SCRIPT));
}

#[test]
fn a_trace_that_would_overwrite_its_script_is_named_as_it_was_typed() {
    let script = file("typed.raft", SCRIPT);
    for (command, flag) in [("trace", "--out"), ("play", "--trace")] {
        for typed in ["typed.raft", "./typed.raft", &script] {
            let output =
                program(&[command, "typed.raft", flag, typed]).current_dir(temp_dir()).output();
            let output = output.expect("the program starts");
            assert_eq!(output.status.code(), Some(2), "{command} {typed}");
            assert_eq!(
                String::from_utf8_lossy(&output.stderr),
                format!(
                    "error: cannot write the trace to {typed}: that would overwrite the script\n"
                )
            );
        }
    }
    assert_eq!(fs::read(&script).ok().as_deref(), Some(SCRIPT));
}

#[cfg(unix)]
#[test]
fn a_loop_of_symbolic_links_is_reported() {
    let (link, script) = (empty_dir("link-loop").join("out"), file("loop.raft", SCRIPT));
    std::os::unix::fs::symlink("out", &link).expect("the directory is writable");
    assert_eq!(run_cli(&["trace", &script, "--out", &link.to_string_lossy()]).code, Some(2));
}
