//! Tests of searches that start from an existing cluster, typically after `deviate` has made a
//! server send a reply that Raft does not allow.

use cluster::{Cluster, Property};
use script::{Runner, lines};
use search::{FoundSchedule, Limit, Outcome, Search, SearchProgress, flush_disks};

/// Runs a script, on `before` if given, and returns the resulting cluster.
fn cluster_after(before: Option<&Cluster>, script: &str) -> Cluster {
    let mut runner = Runner::new();
    if let Some(before) = before {
        runner.adopt(before.clone());
    }
    for line in lines(script) {
        let line = line.expect("the line parses");
        runner.run_line(&line, &mut Vec::new()).unwrap_or_else(|error| panic!("{error}\n{script}"));
    }
    runner.into_cluster()
}

/// Runs the searches from this cluster until one finds a violation, and combines their outcomes.
fn outcome(cluster: &Cluster) -> Outcome {
    let searches = Search::from_cluster(cluster).expect("the cluster can be searched");
    let mut last: Option<Outcome> = None;
    for mut search in searches {
        let outcome = search.advance(u64::MAX).expect("there is an outcome").clone();
        if matches!(outcome, Outcome::Found(_)) {
            return outcome;
        }
        last = last.into_iter().chain([outcome]).reduce(Outcome::combine);
    }
    last.expect("there are two searches")
}

fn counterexample(cluster: &Cluster) -> FoundSchedule {
    match outcome(cluster) {
        Outcome::Found(found) => *found,
        other => panic!("{other:?}"),
    }
}

const TWO_CANDIDATES: &str = "cluster 5\nhold\ntimeout S1 S2\ndeliver S1->S3\n";

#[test]
fn a_second_vote_can_elect_a_second_leader() {
    let after =
        cluster_after(None, &format!("{TWO_CANDIDATES}deviate S3 granted\ndeliver S2->S3\n"));
    let found = counterexample(&after);
    assert_eq!(
        found.violation.expect("a property is violated").property(),
        Property::ElectionSafety
    );
    let end = cluster_after(Some(&after), &found.script);
    assert!(end.violation().is_some(), "the script should cause a violation:\n{}", found.script);
}

#[test]
fn a_distant_server_does_not_change_a_counterexample() {
    let script = |setting: &str| {
        let lines = format!("{setting}\n{TWO_CANDIDATES}deviate S3 granted\ndeliver S2->S3\n");
        counterexample(&cluster_after(None, &lines)).script
    };
    for server in 1..=5 {
        assert_eq!(script(&format!("set latency S{server} 2s..3s")), script(""));
    }
}

#[test]
fn a_vote_for_a_short_log_can_lose_a_committed_entry() {
    let after = cluster_after(
        None,
        "cluster 5\nflow\nrun 1ms\nhold\ntimeout S1\ndeliver S1->S2\ndeliver S1->S3\ndeliver *->S1\n\
         request S1 \"a\"\ndeliver S1->S2 AppendEntries\ndeliver S1->S3 AppendEntries\n\
         deliver S1->S2 AppendEntries\ndeliver S1->S3 AppendEntries\ndeliver *->S1\n\
         expect S1 commit 1\ntimeout S5\ntimeout S5\ndeviate S3 granted\ndeliver newest S5->S3\n",
    );
    let found = counterexample(&after);
    assert_eq!(
        found.violation.expect("a property is violated").property(),
        Property::LeaderCompleteness
    );
    assert!(cluster_after(Some(&after), &found.script).violation().is_some());
}

#[test]
fn a_wrongly_denied_vote_is_safe() {
    let after =
        cluster_after(None, &format!("{TWO_CANDIDATES}deviate S4 refused\ndeliver S2->S4\n"));
    assert!(!matches!(outcome(&after), Outcome::Found(_)));
}

/// Returns the property that can be violated after this script. Like the web page, it searches from
/// an exported copy of the cluster's state, which gets different random numbers.
fn violated_after(script: &str) -> Property {
    let after = cluster_after(None, script);
    let (written, lines) = flush_disks(&after);
    let (settings, start) = written.starting_state().expect("no property is violated");
    let found = counterexample(
        &Cluster::starting_from(settings, &start).expect("the starting state is valid"),
    );
    cluster_after(Some(&after), &(lines + &found.script))
        .violation()
        .expect("a property is violated")
        .property()
}

#[test]
fn a_second_vote_is_unsafe_while_its_write_is_pending() {
    let script = "cluster 5\nset disk 5ms..10ms\nhold\ntimeout S1 S2\nwrite S1\nwrite S2\n\
                  deliver S1->S3\ndeviate S3 granted\ndeliver S2->S3\n";
    assert_eq!(violated_after(script), Property::ElectionSafety);
}

/// S2 has granted S1 a lease. S3 has not heard from S1 for an election timeout, and starts an
/// election.
const LEASED: &str = "cluster 3\nset lease on\nhold\ntimeout S1\nsettle\nrequest \"a\"\nsettle\n\
                      cut S1->S3\ntimer S3 1s\nrun 160ms\nsettle\nread\nsettle\nheal\n\
                      timer S3 0ms\nrun 0ms\n";

#[test]
fn a_vote_during_a_lease_can_cause_a_stale_read() {
    let script = format!("{LEASED}deviate S2 granted\ndeliver S3->S2\n");
    assert_eq!(violated_after(&script), Property::Linearizability);
    let compliant = outcome(&cluster_after(None, &format!("{LEASED}deliver S3->S2\ndrop all\n")));
    assert!(matches!(compliant, Outcome::Exhausted(it) if it.unplayable == 0), "{compliant:?}");
}

#[test]
fn a_lease_can_expire_in_a_cluster_with_low_latency() {
    let drifting = LEASED.replace("hold", "set clock S1 -30%\nhold") + "drop all\n";
    assert_eq!(violated_after(&drifting), Property::Linearizability);
}

#[test]
fn elections_work_in_a_cluster_with_pre_vote() {
    let script = "cluster 3\nset pre-vote on\nhold\ntimeout S1\nsettle\nrequest \"a\"\n\
                  deliver S1->S2\ndeliver S2->S1\ndrop all\nbreak up-to-date-check\n";
    assert_eq!(violated_after(script), Property::LeaderCompleteness);
}

#[test]
fn a_cluster_with_a_violation_is_not_searched() {
    let violated = cluster_after(
        None,
        "cluster 3\nbreak vote-once\nhold\ntimeout S1 S2\ndeliver S1->S3\ndeliver S2->S3\ndeliver S3->*\n",
    );
    assert!(violated.violation().is_some() && Search::from_cluster(&violated).is_none());
}

#[test]
fn combining_outcomes_keeps_the_search_that_gave_up_earliest() {
    let at = |depth| SearchProgress {
        states: 9,
        generated: 9,
        depth,
        waiting: 0,
        bytes: 0,
        unplayable: 0,
    };
    let gave_up = |depth| Outcome::GaveUp(Limit::States(9), at(depth));
    for other in [gave_up(7), Outcome::Exhausted(at(2)), Outcome::Exhausted(at(7))] {
        assert_eq!(gave_up(4).combine(other.clone()), gave_up(4));
        assert_eq!(other.combine(gave_up(4)), gave_up(4));
    }
}
