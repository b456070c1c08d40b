//! The way that is written behind the goal of a challenge is its par: whoever needs more steps is told.

use cluster::{Cluster, Command};
use lesson::Page;
use raft::Value;
use script::{Conditions, Runner};
use search::{Model, Outcome, Search, SearchGoal};

/// The pages of a lesson.
fn pages(slug: &str) -> Vec<Page> {
    let path = format!("{}/../../static/lessons/en/{slug}.md", env!("CARGO_MANIFEST_DIR"));
    let text = std::fs::read_to_string(path).expect("there is such a lesson");
    lesson::read(slug, &text).expect("it is in order").pages
}

/// Whether so many steps are enough to get from this table to the goal, by trying them all.
fn is_within(steps: u64, table: &Cluster, goal: &Conditions) -> bool {
    if steps == 0 {
        return goal.hold(table);
    }
    let value = Value::new("x").expect("it is fit");
    let by_hand = table.nodes().iter().flat_map(|node| match node.is_leader() {
        true => [Command::Heartbeat(node.id()), Command::Request(Some(node.id()), value)],
        false => [Command::Timeout(node.id()), Command::Wipe(node.id())],
    });
    let notes = table.network().envelopes().iter().map(|note| Command::Deliver(note.id));
    notes.chain(by_hand).any(|command| {
        let mut next = table.clone();
        next.apply(&command, &mut Vec::new()).is_ok() && is_within(steps - 1, &next, goal)
    })
}

/// How many steps it takes to get to the goal of this page, and how many a search needs.
fn par(page: &Page, runner: &mut Runner) -> Option<(u64, u64)> {
    let (nth, goal) = page.goal()?;
    for line in &page.lines[..nth] {
        runner.run_line(line, &mut Vec::new()).expect("the lesson runs");
    }
    let cluster = runner.cluster();
    if cluster.nodes().iter().any(|node| node.persistent().current_term > 0) {
        // No `Search` for a goal begins with a table on which something has happened.
        let written = page.steps_to_goal()?;
        let fewer = (0..written).find(|&steps| is_within(steps, cluster, goal));
        return Some((written, fewer.unwrap_or(written)));
    }
    let (servers, broken) = (cluster.nodes().len(), cluster.settings().raft.broken);
    let goal = SearchGoal::read(&goal.to_string(), servers).expect("a search can look for it");
    let model = Model::for_goal(&goal, broken, servers);
    let mut search = Search::until(goal, model).expect("the model is sound");
    match search.advance(u64::MAX) {
        Some(Outcome::Found(found)) => Some((page.steps_to_goal()?, found.events.len() as u64)),
        outcome => panic!("{outcome:?}"),
    }
}

#[test]
fn no_search_knows_a_shorter_way_than_the_one_that_is_written() {
    let mut runner = Runner::new();
    let pages = ["challenges", "saboteur"].into_iter().flat_map(pages);
    let pars: Vec<_> = pages.filter_map(|page| par(&page, &mut runner)).collect();
    assert!(pars.len() >= 21, "{pars:?}");
    assert!(pars.iter().all(|(written, found)| written <= found), "{pars:?}");
}
