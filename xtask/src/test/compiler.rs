//! Compiles the integration tests without optimization. The libraries that they test stay optimized.
//!
//! Optimizing a test takes longer than it saves, but a Cargo profile has only one level for a package's
//! library and its tests. So xtask acts as Cargo's wrapper around rustc.

use std::{
    env,
    ffi::OsString,
    path::Path,
    process::{Command, ExitCode},
};

const WRAPPER_VARIABLE: &str = "RUSTC_WRAPPER";

/// Makes a Cargo command compile through xtask, unless the user has chosen a compiler or a wrapper.
pub fn wrap(cargo: &mut Command) {
    if [WRAPPER_VARIABLE, "RUSTC"].iter().all(|name| env::var_os(name).is_none()) {
        cargo.envs(env::current_exe().ok().map(|xtask| (WRAPPER_VARIABLE, xtask)));
    }
}

/// Runs rustc and returns its result, if Cargo has started xtask as the wrapper.
pub fn run_if_wrapping() -> Option<ExitCode> {
    // Cargo sets this variable only for integration tests and benchmarks.
    let is_integration_test = env::var_os("CARGO_TARGET_TMPDIR").is_some();
    let mut rustc = command(env::args_os().skip(1), is_integration_test)?;
    let status =
        rustc.status().inspect_err(|error| eprintln!("error: cannot start rustc: {error}"));
    Some(if status.is_ok_and(|status| status.success()) {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    })
}

fn command(
    mut arguments: impl Iterator<Item = OsString>,
    is_integration_test: bool,
) -> Option<Command> {
    let rustc =
        arguments.next().filter(|path| Path::new(path).file_stem() == Some("rustc".as_ref()))?;
    let mut command = Command::new(rustc);
    command.args(arguments).args(is_integration_test.then_some("-Copt-level=0"));
    Some(command)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_integration_test_loses_its_optimization() {
        let last_argument = |line: &str, is_integration_test| {
            let command = command(line.split(' ').map(OsString::from), is_integration_test)?;
            command.get_args().last().map(ToOwned::to_owned)
        };
        assert_eq!(last_argument("/bin/rustc -Copt-level=2", true), Some("-Copt-level=0".into()));
        assert_eq!(last_argument("rustc.exe -Copt-level=2", false), Some("-Copt-level=2".into()));
        assert_eq!(last_argument("test native", true), None);
    }
}
