//! Tests shell completions, `--help` and `--version`.

use super::binary::run_cli;

#[test]
fn every_shell_completes_commands_and_options() {
    for shell in ["bash", "zsh", "fish", "elvish", "powershell"] {
        let output = run_cli(&["completions", shell]);
        assert_eq!((output.code, output.err.as_str()), (Some(0), ""), "{shell}");
        for word in ["raft-workshop", "search", "single-events"] {
            assert!(output.out.contains(word), "{shell} does not complete {word}");
        }
        // The other shells do not complete values.
        if ["bash", "zsh", "fish"].contains(&shell) {
            assert!(output.out.contains("vote-once"), "{shell} does not complete rules");
        }
    }
    assert_eq!(run_cli(&["completions", "cmd"]).code, Some(2));
}

#[cfg(unix)]
#[test]
fn bash_completes_a_subcommand_option() {
    let script = run_cli(&["completions", "bash"]).out
        + "COMP_WORDS=(raft-workshop play --f) COMP_CWORD=2
           _raft__workshop raft-workshop --f play
           echo ${COMPREPLY[*]}";
    let output = std::process::Command::new("bash").args(["-c", &script]).output();
    assert_eq!(String::from_utf8_lossy(&output.expect("bash starts").stdout), "--format\n");
}

#[test]
fn help_and_version_are_printed() {
    for arguments in [&["--help"][..], &["-h"], &["help", "play"], &["search", "--help"]] {
        let output = run_cli(arguments);
        assert_eq!((output.code, output.err.as_str()), (Some(0), ""), "{arguments:?}");
        assert!(
            output.out.contains("Exit codes:") && output.out.contains("Examples:"),
            "{}",
            output.out
        );
    }
    assert_eq!(
        run_cli(&["--version"]).out,
        concat!("raft-workshop ", env!("CARGO_PKG_VERSION"), "\n")
    );
    let output = run_cli(&[]);
    assert_eq!((output.code, output.out.as_str()), (Some(2), ""));
    assert!(output.err.contains("Usage: raft-workshop <COMMAND>"), "{}", output.err);
}
