//! `raft-workshop check --compare`: the differences between two traces.

use std::io::{Read, Write};
use std::path::Path;
use std::process::ExitCode;

use anyhow::{Context, Result, bail};
use serde_json::json;
use text::Texts;
use trace_check::{ObservedRun, ObservedStep};

use super::arguments::{CheckArguments, error_in_file};
use crate::input::{open, read_error, reject_saved_run};
use crate::output::{Format, IgnoreBrokenPipe, WRITE_FAILED, print_diagnostic, stdout};

/// Prints the points at which a server behaves differently in the two traces.
pub(super) fn compare(arguments: &CheckArguments, other: &Path) -> Result<ExitCode> {
    let read = |path: &Path| {
        let mut trace = Vec::new();
        open(path)?.read_to_end(&mut trace).map_err(|error| read_error(path, error))?;
        reject_saved_run(path, &mut &trace[..])?;
        let run = ObservedRun::read_with(arguments.reader()?, &trace);
        if let Some(error) = &run.progress().error {
            return Err(error_in_file(path, error));
        }
        if run.is_empty() {
            bail!("{} contains no events", path.display());
        }
        Ok((run, trace))
    };
    let [file] = &arguments.files[..] else {
        bail!("--compare takes one trace on each side");
    };
    let paths = [file, other];
    let runs = [read(paths[0])?, read(paths[1])?];
    let (mut out, english) = (IgnoreBrokenPipe(stdout()), Texts::english());
    let differences = runs[0].0.differences_from(&runs[1].0);
    for difference in differences.iter().take(arguments.limit) {
        let descriptions = runs[0].0.describe_difference(&runs[1].0, difference, &english);
        let descriptions = describe_sides(descriptions, [&runs[0].1, &runs[1].1]);
        match arguments.format {
            Format::Text => {
                for (path, (line, description)) in paths.iter().zip(descriptions) {
                    let line = line.map_or_default(|line| format!(":{line}"));
                    writeln!(out, "{}{line}: {description}", path.display())
                        .context(WRITE_FAILED)?;
                }
            }
            Format::Json => {
                let sides = descriptions
                    .map(|(line, description)| json!({ "line": line, "says": description }));
                writeln!(out, "{}", json!({ "server": difference.server, "sides": sides }))
                    .context(WRITE_FAILED)?;
            }
        }
    }
    out.flush().context(WRITE_FAILED)?;
    match differences.len() {
        0 => print_diagnostic(format_args!("every server behaves the same in both traces")),
        found if found > arguments.limit => {
            print_diagnostic(format_args!(
                "{} more; use --limit {found} to see all",
                found - arguments.limit
            ));
        }
        _ => {}
    }
    Ok(ExitCode::from(u8::from(!differences.is_empty())))
}

/// Returns the line number and description of a difference in each of the two traces. Two identical
/// descriptions would hide the difference, so in that case we return the raw lines from the traces
/// instead.
fn describe_sides(
    descriptions: [(Option<ObservedStep>, String); 2],
    traces: [&[u8]; 2],
) -> [(Option<usize>, String); 2] {
    [0, 1].map(|nth| match &descriptions[nth] {
        (Some(step), description) if *description == descriptions[1 - nth].1 => {
            let line = step.text.clone().unwrap_or_else(|| {
                let bytes = step.bytes.start as usize..step.bytes.end as usize;
                String::from_utf8_lossy(&traces[nth][bytes]).into_owned()
            });
            (Some(step.number), line.trim().to_owned())
        }
        (step, description) => (step.as_ref().map(|step| step.number), description.clone()),
    })
}
