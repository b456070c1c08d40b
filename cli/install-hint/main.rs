//! Stops an installation that names the binary instead of its package.

compile_error!("run the same command with `raft-workshop-cli`, the package that has this tool");

fn main() {}
