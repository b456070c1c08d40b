//! Formats the results of an experiment as a table or as JSON.

use experiment::{Interval, Published, Results, Setup};
use raft::Micros;
use serde_json::{Value, json};

/// Returns a table with one row per timeout range. A line above the table lists the settings that
/// all rows share.
pub(super) fn table(shared: &Setup, rows: &[(Setup, Results)]) -> String {
    let Setup { trials, servers, logs, latency, disk, seed, .. } = shared;
    let header = ["timeout", "median", "p95", "max", "split votes", "unfinished"];
    let mut cells = vec![header.map(str::to_owned)];
    cells.extend(rows.iter().map(|(setup, results)| row(setup, results)));
    let width = |column: usize| cells.iter().map(|row| row[column].len()).max().unwrap_or(0);
    let mut text = format!(
        "Trials: {trials}, servers: {servers}, logs: {}, latency: {latency}, disk: {disk}, \
         seed: {seed}\n\n",
        logs.name()
    );
    for row in &cells {
        text += &format!("{:<1$}", row[0], width(0));
        text.extend((1..row.len()).map(|column| format!("   {:>1$}", row[column], width(column))));
        text += "\n";
    }
    text += "\nDowntime is in milliseconds.";
    if rows.iter().any(|(setup, _)| Published::of(setup).is_some()) {
        text += " The paper's measurements are in parentheses.\nThe preset's latencies were fitted \
                 to those measurements, so agreement is not independent evidence.";
    }
    if rows.iter().any(|(_, results)| results.unfinished() > 0) {
        text += "\nAn unfinished trial had no leader at the time limit, which is shown as >limit.";
    }
    text + "\n"
}

fn row(setup: &Setup, results: &Results) -> [String; 6] {
    let paper = Published::of(setup);
    let downtime = |percent, published: Option<u64>| {
        let ours = match downtime_ms(results, percent) {
            Some(ms) if ms < 10.0 => format!("{ms:.1}"),
            Some(ms) => format!("{ms:.0}"),
            None => format!(">{}", ms(setup.limit_us())),
        };
        ours + &published.map_or_default(|ms| format!(" ({ms})"))
    };
    [
        setup.timeout.to_string(),
        downtime(50, paper.map(|it| it.median_ms)),
        downtime(95, paper.map(|it| it.p95_ms)),
        downtime(100, paper.map(|it| it.max_ms)),
        format!("{:.1}%", results.split_vote_rate() * 100.0),
        results.unfinished().to_string(),
    ]
}

/// Returns the results as JSON, in the format described in `docs/experiment.md`.
pub(super) fn json(setup: &Setup, results: &Results) -> Value {
    let range = |range: Interval| [ms(range.min_us), ms(range.max_us)];
    let number = |percent| results.percentile(percent).map(|trial| trial.number);
    let paper = Published::of(setup)
        .map(|it| json!({ "median_ms": it.median_ms, "p95_ms": it.p95_ms, "max_ms": it.max_ms }));
    json!({
        "trials": results.trials().len(),
        "median_ms": downtime_ms(results, 50),
        "p95_ms": downtime_ms(results, 95),
        "max_ms": downtime_ms(results, 100),
        "split_vote_rate": results.split_vote_rate(),
        "unfinished": results.unfinished(),
        "limit_ms": ms(setup.limit_us()),
        "median_trial": number(50),
        "worst_trial": number(100),
        "election_timeout_ms": range(setup.timeout),
        "latency_ms": range(setup.latency),
        "disk_ms": range(setup.disk),
        "servers": setup.servers,
        "logs": setup.logs.name(),
        "seed": setup.seed,
        "paper": paper,
    })
}

/// Returns the downtime at a percentile, or `None` if the trial at that percentile did not finish.
fn downtime_ms(results: &Results, percent: usize) -> Option<f64> {
    results.percentile(percent)?.downtime_us.map(ms)
}

fn ms(us: Micros) -> f64 {
    us as f64 / 1_000.0
}
