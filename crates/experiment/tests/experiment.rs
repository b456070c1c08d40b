//! Compares the election experiment with the dissertation's split vote formula and the paper's
//! measurements, and checks that trials can be replayed. All runs are seeded, so the results never
//! vary.

use cluster::{Cluster, Node};
use experiment::{Error, Interval, Logs, PUBLISHED, Parameter, Published, Results, Setup, Trial};
use script::Runner;

fn run(setup: Setup) -> Results {
    (1..=setup.trials).map(|number| setup.trial(number).expect("the setup is valid")).collect()
}

fn parse(query: &str) -> Setup {
    query.parse().unwrap_or_else(|error| panic!("{query}: {error}"))
}

/// Returns the split-vote rate that chapter 9 of the dissertation derives for a cluster of
/// `servers` servers, of which `up` are running. `l` is a fixed latency, as a fraction of the
/// timeout range.
fn predicted_split_vote_rate(up: i32, servers: i32, l: f64) -> f64 {
    let choose = |k: i32| (0..k).map(|i| f64::from(up - i) / f64::from(i + 1)).product::<f64>();
    (up - servers / 2..=up).map(|k| choose(k) * l.powi(k) * (1.0 - l).powi(up - k)).sum()
}

#[test]
fn split_vote_rates_match_the_dissertations_formula() {
    assert!((predicted_split_vote_rate(4, 5, 0.1) - 0.052).abs() < 0.001);
    assert!((predicted_split_vote_rate(4, 5, 0.2) - 0.181).abs() < 0.001);
    for (servers, latency_ms) in [(5, 10), (5, 20), (5, 40), (3, 10), (4, 10), (7, 20), (9, 30)] {
        let query = format!("timeout=200-300&latency={latency_ms}&disk=0&logs=equal&trials=2000");
        let setup = Setup { servers: servers as usize, ..parse(&query) };
        let predicted =
            predicted_split_vote_rate(servers - 1, servers, f64::from(latency_ms) / 1e2);
        let standard_error = (predicted * (1.0 - predicted) / f64::from(setup.trials)).sqrt();
        let measured = run(setup).split_vote_rate();
        assert!((measured - predicted).abs() < 3.0 * standard_error, "{setup}: {measured}");
    }
}

#[test]
fn the_preset_is_within_15_percent_of_the_last_eight_medians_of_figure_16() {
    for row in &PUBLISHED[2..] {
        let setup = Setup { timeout: row.timeout, ..Setup::FIGURE_16 };
        assert_eq!(Published::of(&setup), Some(*row));
        let median = run(setup).percentile(50).and_then(|trial| trial.downtime_us);
        let ratio = median.expect("most trials finish") as f64 / 1e3 / row.median_ms as f64;
        assert!((0.85..=1.15).contains(&ratio), "{setup}: {ratio}");
    }
    assert_eq!(Published::of(&parse("latency=10")), None);
}

/// The dissertation's simulator measures from the start of the timers, not from the crash.
#[test]
fn a_wan_election_takes_as_long_as_in_the_dissertation() {
    let results = run(parse("timeout=300-600&latency=30-40&disk=0&logs=equal"));
    let total = |trial: &Trial| trial.crash_us + trial.downtime_us.expect("every trial finishes");
    let mean_ms = results.trials().iter().map(total).sum::<u64>() / 1_000 / 1_000;
    assert!((425..=525).contains(&mean_ms), "{mean_ms} ms instead of about 475 ms");
}

#[test]
fn without_randomness_every_trial_is_unfinished_and_counted() {
    let results = run(parse("timeout=150&trials=5"));
    assert_eq!((results.trials().len(), results.unfinished()), (5, 5));
    assert_eq!(results.percentile(50).map(|trial| trial.downtime_us), Some(None));
    assert!(results.trials().iter().all(|trial| trial.split_votes >= 99), "{results:?}");
}

#[test]
fn unfinished_trials_rank_last_in_percentiles() {
    let trial = |(number, downtime_us)| Trial {
        number,
        crash_us: 0,
        downtime_us,
        terms: 2,
        split_votes: number % 2,
    };
    let results: Results = (1..).zip([None, Some(30), Some(10), Some(20)]).map(trial).collect();
    let numbers = [0, 25, 50, 75, 76, 100].map(|it| results.percentile(it).map(|it| it.number));
    assert_eq!(numbers, [3, 3, 4, 2, 1, 1].map(Some));
    assert_eq!((results.unfinished(), results.split_vote_rate()), (1, 0.5));
    assert_eq!(Results::default().percentile(50), None);
    let csv = results.csv_rows(&parse("latency=0.5-2.25"));
    let rows: Vec<&str> = csv.lines().take(2).collect();
    let setup = "150,300,0.5,2.25,0,7,5,unequal,1";
    assert_eq!(rows, [format!("1,,false,2,1,0,{setup}"), format!("2,0.03,true,2,0,0,{setup}")]);
}

fn play(script: &str) -> Cluster {
    let mut runner = Runner::new();
    for line in &script::parse(script).expect("the script parses").lines {
        runner.run_line(line, &mut Vec::new()).unwrap_or_else(|error| panic!("{script}{error}"));
    }
    runner.into_cluster()
}

#[test]
fn the_script_and_the_recording_reproduce_the_trial() {
    let queries = [
        "timeout=150-155",
        "timeout=150",
        "timeout=12-24&servers=9&disk=1-9",
        "servers=3&logs=equal&disk=0",
        "timeout=2-3&latency=0&disk=0&servers=4",
        "timeout=30s&servers=3",
    ];
    for (setup, number) in queries.map(parse).into_iter().flat_map(|it| [(it, 1), (it, 2)]) {
        let replay = setup.replay(number).expect("the setup is valid");
        assert_eq!(Ok(replay.trial), setup.trial(number));
        let recorded = replay.run.play(|_, _| ()).expect("the recording is valid");
        let scripted = play(&setup.script(number).expect("the setup is valid"));
        assert_eq!(recorded.checksum(), scripted.checksum(), "{setup}");
        let downtime = replay.trial.downtime_us.unwrap_or(setup.limit_us());
        assert_eq!(scripted.now(), replay.trial.crash_us + downtime, "{setup}");
    }
}

#[test]
fn at_the_crash_the_logs_differ_and_only_the_two_longest_can_win() {
    let mut winners = std::collections::BTreeSet::new();
    for number in 1..=50 {
        let mut replay = Setup::FIGURE_16.replay(number).expect("the preset is valid");
        winners.extend(replay.run.play(|_, _| ()).expect("the recording is valid").leader());
        replay.run.steps = replay.crash_position;
        let crashed = replay.run.play(|_, _| ()).expect("the recording is valid");
        assert!(crashed.nodes()[0].is_crashed() && crashed.now() < 75_000);
        let length = |node: &Node| node.persistent().log.last_index();
        assert_eq!(crashed.nodes().iter().map(length).collect::<Vec<_>>(), [4, 4, 3, 2, 1]);
    }
    assert_eq!(winners.iter().map(|server| server.number()).collect::<Vec<_>>(), [2, 3]);
}

#[test]
fn a_failed_election_by_an_ineligible_candidate_is_not_a_split_vote() {
    let results = run(parse("latency=0&disk=0&trials=100"));
    assert!(results.trials().iter().any(|trial| trial.terms > 1));
    assert_eq!(results.split_vote_rate(), 0.0);
}

#[test]
fn a_setup_round_trips_through_its_query_string() {
    let query = "timeout=12.5-24&latency=0.25&servers=7&disk=0&logs=equal&trials=10&seed=99";
    let setup = parse(query);
    assert_eq!(setup.timeout, Interval { min_us: 12_500, max_us: 24_000 });
    assert_eq!((setup.logs, setup.to_string()), (Logs::Equal, query.to_owned()));
    assert_eq!(parse(""), Setup::FIGURE_16);
    for text in ["150ms..300ms", "150–300", " 150 - 300 ", "0.15s..300000us", "150.000-300"] {
        assert_eq!(Interval::parse(text), Some(Interval::ms(150, 300)), "{text}");
    }
}

#[test]
fn invalid_and_excessive_settings_are_rejected() {
    let cases: [(Parameter, &[&str]); 7] = [
        (Parameter::Timeout, &["", "1", "300-150", "31s", "ms", "1e3", "-5", "2.0001", "1-2-3"]),
        (Parameter::Latency, &["11s", "99999999999999999999", "."]),
        (Parameter::Servers, &["2", "10", "five"]),
        (Parameter::Disk, &["5-4", "1h"]),
        (Parameter::Logs, &["long"]),
        (Parameter::Trials, &["0", "100001"]),
        (Parameter::Seed, &["-1"]),
    ];
    for (parameter, values) in cases {
        for value in values {
            let result = Setup::FIGURE_16.with(parameter, value);
            assert_eq!(result, Err(Error::Invalid(parameter)), "{value}");
        }
    }
    assert_eq!("speed=1".parse::<Setup>(), Err(Error::UnknownParameter("speed".to_owned())));
    let unchecked = Setup { servers: 1, ..Setup::FIGURE_16 };
    assert_eq!(unchecked.trial(1), Err(Error::Invalid(Parameter::Servers)));
    assert_eq!(parse("timeout=2-3&latency=1s&disk=0").trial(1), Err(Error::NetworkFull));
}
