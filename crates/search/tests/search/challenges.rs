//! Checks that the sample solution of each challenge in the lessons is as short as possible. Its
//! length is the *par* (as in golf) against which readers' solutions are scored.

use cluster::{Cluster, Command};
use lesson::Page;
use raft::Value;
use script::{ActionCounts, Runner};
use search::{Model, Outcome, Search, SearchGoal};

fn pages(slug: &str) -> Vec<Page> {
    let path = format!("{}/../../static/lessons/en/{slug}.md", env!("CARGO_MANIFEST_DIR"));
    let text = std::fs::read_to_string(path).expect("the lesson exists");
    lesson::read(slug, &text).expect("the lesson is valid").pages
}

/// Returns the commands that a reader can apply to this cluster's servers and messages.
fn commands(cluster: &Cluster) -> impl Iterator<Item = Command> {
    use Command::{
        Crash, Deliver, Duplicate, FollowerRead, Heartbeat, Request, Restart, Timeout, Wipe,
    };
    let value = Value::new("x").expect("the value is valid");
    let server_commands = cluster.nodes().iter().flat_map(move |node| {
        let id = node.id();
        let by_role = if node.is_leader() {
            vec![Heartbeat(id), Request(Some(id), value)]
        } else {
            vec![Timeout(id)]
        };
        by_role.into_iter().chain([Crash(id), Restart(id), Wipe(id), FollowerRead(id)])
    });
    let envelopes = cluster.network().envelopes().iter();
    envelopes
        .flat_map(|envelope| [Deliver(envelope.id), Duplicate(envelope.id)])
        .chain(server_commands)
}

/// Returns whether the goal is reachable in `steps` steps, by trying every command that the lesson
/// page allows.
fn is_reachable_in(steps: u64, cluster: &Cluster, page: &Page, counts: ActionCounts) -> bool {
    if page.limits().is_some_and(|limits| limits.exceeded_by(&counts).is_some()) {
        return false;
    }
    if steps == 0 {
        return page.goal().is_some_and(|(_, goal)| goal.hold(cluster));
    }
    commands(cluster).any(|command| {
        let (mut next, mut counts) = (cluster.clone(), counts);
        let is_applied = next.apply(&command, &mut Vec::new()).is_ok();
        counts.count(&command);
        counts.count_arrivals(cluster, &next);
        is_applied && is_reachable_in(steps - 1, &next, page, counts)
    })
}

/// Returns the lengths of the page's sample solution and of the shortest solution found, or `None`
/// if the page has no goal.
fn par(page: &Page, runner: &mut Runner) -> Option<(u64, u64)> {
    let (nth, goal) = page.goal()?;
    for line in &page.lines[..nth] {
        runner.run_line(line, &mut Vec::new()).expect("the lesson runs");
    }
    let cluster = runner.cluster();
    if cluster.nodes().iter().any(|node| node.persistent().current_term > 0) {
        // A `Search` for a goal can only start from a fresh cluster, so use brute force.
        let sample = page.steps_to_goal()?;
        let shorter = (0..sample)
            .find(|&steps| is_reachable_in(steps, cluster, page, ActionCounts::default()));
        return Some((sample, shorter.unwrap_or(sample)));
    }
    let (servers, broken) = (cluster.nodes().len(), cluster.settings().raft.broken);
    let goal = SearchGoal::parse(&goal.to_string(), servers).expect("the goal parses");
    let model = Model::for_goal(&goal, broken, servers);
    let mut search = Search::until(goal, model).expect("the model is valid");
    match search.advance(u64::MAX) {
        Some(Outcome::Found(found)) => Some((page.steps_to_goal()?, found.events.len() as u64)),
        outcome => panic!("{outcome:?}"),
    }
}

#[test]
fn every_sample_solution_is_a_shortest_one() {
    let mut runner = Runner::new();
    let pages = ["challenges", "saboteur"].into_iter().flat_map(pages);
    let pars: Vec<_> = pages.filter_map(|page| par(&page, &mut runner)).collect();
    assert!(pars.len() >= 21, "{pars:?}");
    assert!(pars.iter().all(|(sample, found)| sample <= found), "{pars:?}");
}

#[test]
fn brute_force_tries_crashes_restarts_duplicates_and_reads() {
    for (task, steps) in [
        ("goal S1 crashed\ntimeout S2\ncrash S1", 1),
        ("crash S1\nlimit wipe 0\ngoal S1 up\ntimeout S2\nrestart S1", 1),
        ("heartbeat S1\ngoal notes 3\nheartbeat S1\ndrop S1->S2", 1),
        ("goal note S1->S2 ReadIndex\ntimeout S2\nread S1", 1),
        ("limit crash 0 wipe 0\ngoal not leader\ntimeout S2\ndeliver S2->S1", 2),
    ] {
        let start = "cluster 3\nhold\ntimeout S1\nsettle\nrequest \"a\"\nsettle";
        let mut page = pages("challenges").remove(0);
        page.lines =
            script::parse(&format!("{start}\n{task}")).expect("the script parses").lines.into();
        assert_eq!(par(&page, &mut Runner::new()), Some((2, steps)), "{task}");
    }
}
