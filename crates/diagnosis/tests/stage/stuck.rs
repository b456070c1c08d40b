//! The law that whatever makes no progress is explained, and that the advice frees it.

use std::collections::BTreeSet;

use cluster::{Cluster, Command, Settings};
use diagnosis::{Outlook, Remedy, Summary};
use raft::{BreakableRule, Micros, Value};
use test_support::harness::TestCluster;
use test_support::{request, s};
use text::{Texts, display_width};

use super::experiments::{IMPOSSIBLE_US, POSSIBLE_US, after};
use super::verdict::{Checked, Wrong};

/// The virtual time between two looks at the summary.
const GLANCE_US: Micros = 70_000;

/// The most pieces of advice that one cluster may need. The summary gives one at a time.
const MAX_ADVICE: usize = 10;

/// The number of characters that fit on the narration's two lines, in its smaller font.
const MAX_WIDTH: usize = 170;

/// Runs a copy of the cluster on, following every lasting piece of advice, until nothing is
/// unfinished. Adds the names of the stalls on the way to `seen`. A safety violation is never tolerated.
pub fn is_explained_and_freed(
    texts: &Texts,
    cluster: &Cluster,
    seen: &mut BTreeSet<String>,
) -> Checked {
    let mut copy = after(cluster, &Command::Flow);
    let result = follow_advice(texts, &mut copy, seen);
    match copy.violation() {
        Some(violation) => Err(Wrong::Fact(format!("following the advice ends in {violation:?}"))),
        None => result,
    }
}

fn follow_advice(texts: &Texts, copy: &mut Cluster, seen: &mut BTreeSet<String>) -> Checked {
    let mut followed = Vec::new();
    while let Some(summary) = lasting_advice(copy).map_err(Wrong::Forecast)? {
        let line = explain::narrate_summary(texts, copy, &summary);
        if display_width(&line.headline) + display_width(&line.reason) > MAX_WIDTH {
            return Err(Wrong::Fact(format!("{line:?} is too long")));
        }
        if let Outlook::Leads { stall: Some(stall), .. } = summary.outlook {
            seen.insert(format!("{stall:?}").split('(').take(1).collect());
        }
        for remedy in &summary.remedies {
            for command in commands(copy, *remedy) {
                copy.apply(&command, &mut Vec::new())
                    .map_err(|rejection| Wrong::Forecast(format!("{summary:?}: {rejection}")))?;
            }
        }
        followed.push(summary);
        if followed.len() > MAX_ADVICE {
            return Err(Wrong::Forecast(format!(
                "the advice does not help: {:?}",
                followed.last()
            )));
        }
    }
    Ok(())
}

/// Runs the cluster until nothing is unfinished, or the summary has kept giving the same advice.
fn lasting_advice(cluster: &mut Cluster) -> Result<Option<Summary>, String> {
    let end = cluster.now() + POSSIBLE_US;
    let mut advice = Vec::new();
    let mut since = cluster.now();
    while let Some(what) = unfinished(cluster) {
        let summary = Summary::of(cluster);
        if summary.remedies != advice {
            advice.clone_from(&summary.remedies);
            since = cluster.now();
        } else if !advice.is_empty() && cluster.now() >= since + IMPOSSIBLE_US / 2 {
            return Ok(Some(summary));
        }
        if cluster.now() > end {
            return Err(format!("{what} is stuck, unexplained by {summary:?}"));
        }
        let run = Command::Run(cluster.now() + GLANCE_US);
        cluster.apply(&run, &mut Vec::new()).map_err(|it| it.to_string())?;
    }
    Ok(None)
}

/// Names something that the audience is waiting for.
fn unfinished(cluster: &Cluster) -> Option<&'static str> {
    let Some(leader) = cluster.leaders().next() else { return Some("the election") };
    let commit_index = leader.volatile().commit_index;
    let network = cluster.network();
    let running = || cluster.nodes().iter().filter(|it| it.is_up());
    let mut connected = running().filter(|it| {
        leader.configuration().contains(it.id())
            && !network.is_cut(leader.id(), it.id())
            && !network.is_cut(it.id(), leader.id())
    });
    let has_joined = |id| {
        let committed = cluster.safety().expect("the checks are on").committed();
        committed.filter_map(|it| it.members()).any(|it| it.everyone().contains(id))
    };
    if cluster.clients().waiting() > 0 {
        Some("a request")
    } else if connected.any(|it| it.persistent().log.last_index() > commit_index) {
        Some("an entry")
    } else if leader.configuration().is_joint() || leader.catch_up().is_some() {
        Some("a membership change")
    } else {
        // A second leader is the more important news.
        let is_left_out = running()
            .any(|it| it.id().number() > cluster.settings().servers && !has_joined(it.id()));
        (is_left_out && cluster.leaders().count() == 1).then_some("a new server")
    }
}

fn commands(cluster: &Cluster, remedy: Remedy) -> Vec<Command> {
    match remedy {
        Remedy::Heal => vec![Command::Heal],
        Remedy::Restart(servers) => servers.iter().map(Command::Restart).collect(),
        Remedy::Resume(servers) => servers.iter().map(Command::Resume).collect(),
        Remedy::Request => vec![Command::Request(None, Value::new("z").expect("it is valid"))],
        Remedy::Wipe(server) => vec![Command::Wipe(server)],
        Remedy::Add(server) => vec![Command::ChangeMembers(cluster.members().with(server))],
        Remedy::LowerLoss => {
            vec![Command::set(Settings { loss_percent: 0, ..*cluster.settings() })]
        }
    }
}

/// The servers that the page advises to restart have lost a committed entry.
#[test]
fn a_violation_after_following_the_advice_is_a_false_fact() {
    let mut sim = TestCluster::new(3);
    sim.apply(Command::Break(BreakableRule::PersistLog));
    sim.elect_manually(1);
    sim.apply(request("a"));
    sim.run(100_000);
    for number in 1..=3 {
        sim.apply(Command::Crash(s(number)));
    }
    assert_eq!(sim.cluster.violation(), None);
    let result = is_explained_and_freed(&Texts::english(), &sim.cluster, &mut BTreeSet::new());
    assert!(matches!(result, Err(Wrong::Fact(_))), "{result:?}");
}
