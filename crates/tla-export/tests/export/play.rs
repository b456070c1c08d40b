//! Runs scripts and collects their traces.

use std::ops::ControlFlow;

use script::Runner;
use serde_json::Value;
use tla_export::{Record, Tracer};

/// Returns a script's trace as lines of text.
pub fn traced(script: &str) -> Result<Vec<String>, String> {
    let lines = traced_by_line(script)?;
    Ok(lines.into_iter().map(|(_, line)| line).collect())
}

/// Returns a script's trace lines, each with the number of the script line that caused it.
pub fn traced_by_line(script: &str) -> Result<Vec<(usize, String)>, String> {
    let mut runner = Runner::new();
    let mut tracer = Tracer::new(runner.cluster().nodes().len());
    let (mut events, mut trace) = (Vec::new(), Vec::new());
    for line in script::lines(script) {
        let line = line.map_err(|error| error.to_string())?;
        events.clear();
        runner.run_line(&line, &mut events).map_err(|error| error.to_string())?;
        let mut emit = |record: Record| trace.push((line.number, record.to_string()));
        tracer
            .begin_command(&line.command)
            .and_then(|()| tracer.follow(&events, &mut emit))
            .and_then(|()| tracer.end_command(runner.cluster()))
            .map_err(|error| format!("{}: {error}", line.number))?;
    }
    Ok(trace)
}

/// Returns a script's trace as JSON values.
pub fn lines(script: &str) -> Vec<Value> {
    let lines = traced(script).unwrap_or_else(|error| panic!("{error}\n{script}"));
    lines.iter().map(|line| serde_json::from_str(line).expect("a line is JSON")).collect()
}

#[test]
fn a_long_command_can_be_traced_in_batches() {
    let script = "cluster 3\nset max-entries 1\nrun 2s\nrequest \"x\"\nrun 60s\n";
    let mut runner = Runner::new();
    let mut tracer = Tracer::new(runner.cluster().nodes().len());
    let (mut trace, mut batches) = (Vec::new(), 0);
    for line in script::lines(script) {
        let line = line.expect("the script parses");
        tracer.begin_command(&line.command).expect("the run is traceable");
        let done = runner.run_line_to(&line, &mut |_, events| {
            batches += 1;
            let mut emit = |record: Record| trace.push(record.to_string());
            tracer.follow(events, &mut emit).expect("the run is traceable");
            ControlFlow::Continue(())
        });
        assert!(done.is_ok());
        tracer.end_command(runner.cluster()).expect("the settings are traceable");
    }
    assert!(batches > 5, "{batches}");
    assert_eq!(Ok(trace), traced(script));
}
