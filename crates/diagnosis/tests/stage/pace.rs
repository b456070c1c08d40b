//! Plays elections that the usual talk does not have: the logs differ, so votes are denied.

use std::collections::BTreeSet;

use app_state::{Action, AppState, ClockAction, ClusterAction};
use cluster::{Cluster, Command, EventKind, NetworkEvent};
use raft::{Micros, Reason, ServerSet};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;
use test_support::cases::seeds;

use super::presses::caption;
use super::talk::{FRAME_MS, Page};

/// The real time from the first timeout to the leader in the usual talk.
const USUAL_ELECTION_MS: u32 = 3_800;

/// The virtual time that passes in a frame at an eighth of the speed of a message in flight.
const STILL_FRAME_US: f64 = 28.0;

fn execute(state: AppState, command: Command) -> AppState {
    state.after(ClusterAction::Execute(command))
}

fn run_for(state: AppState, span_us: Micros) -> AppState {
    let end = state.cluster().now() + span_us;
    state.after(ClockAction::Tick(end))
}

/// Restarts the servers that have crashed, except for those in `down`, and crashes those.
fn with_only_down(mut state: AppState, down: ServerSet) -> AppState {
    for node in state.cluster().clone().nodes() {
        match (node.is_crashed(), down.contains(node.id())) {
            (true, false) => state = execute(state, Command::Restart(node.id())),
            (false, true) => state = execute(state, Command::Crash(node.id())),
            _ => {}
        }
    }
    state
}

/// Returns a page whose last leader has just crashed. A minority was down during each term, and some
/// leaders crashed with entries that nobody else has.
fn with_unequal_logs(servers: usize, seed: u64) -> Page {
    let (mut page, mut random) = (Page::open(servers, seed), Pcg32::new(seed, 0));
    let mut below = |limit: usize| random.next_u32() as usize % limit;
    let (mut state, mut down) = (page.state.clone(), ServerSet::default());
    for _ in 0..2 {
        while down.len() < (servers - 1) / 2 {
            down = down.with(state.cluster().nodes()[below(servers)].id());
        }
        state = with_only_down(state, down);
        while state.cluster().leader().is_none() {
            state = run_for(state, 50_000);
        }
        state = run_for(state.after(ClusterAction::Request(None)), 150_000);
        for _ in 0..below(2) * 3 {
            state = state.after(ClusterAction::Request(None)).after(ClusterAction::DropAll);
        }
        down = state.cluster().leader().into_iter().collect();
        state = state.after(ClusterAction::CrashLeader);
    }
    page.state = with_only_down(state, down);
    page
}

/// Returns the candidates that are denied a vote because of their log before the next leader is elected.
fn outdated_candidates(cluster: &Cluster) -> ServerSet {
    let (mut later, mut events) = (cluster.clone(), Vec::new());
    while later.leader().is_none() {
        later.apply(&Command::Step, &mut events).expect("a timer is running");
    }
    let denied = events.iter().filter_map(|event| match &event.kind {
        EventKind::Network(NetworkEvent::Sent(reply)) => {
            matches!(reply.reason.as_deref(), Some(Reason::LogBehind { .. })).then_some(reply.to)
        }
        _ => None,
    });
    denied.collect()
}

/// Returns pages whose next election has a vote that is denied because of the candidate's log.
fn contested_elections(seeds: impl Iterator<Item = u64>) -> impl Iterator<Item = (String, Page)> {
    let runs = seeds.zip((3..=9).cycle());
    let pages = runs.map(|(seed, servers)| {
        (format!("{servers} servers, seed {seed}"), with_unequal_logs(servers, seed))
    });
    pages.filter(|(_, page)| !outdated_candidates(page.state.cluster()).is_empty())
}

/// Plays until there is a leader, and checks that every long standstill has the sign of waiting. Returns
/// the real time for each term from the first timeout on, and the number of such standstills. The time
/// leaves out the one caption that each outdated candidate gets.
fn play_election(mut page: Page, context: &str) -> (u32, usize) {
    let (mut terms, mut election_ms) = (BTreeSet::new(), 0);
    let (mut still_ms, mut waited_ms, mut standstills) = (0, 0, 0);
    while page.state.cluster().leader().is_none() {
        let candidates = page.state.cluster().nodes().iter().filter(|node| node.is_candidate());
        terms.extend(candidates.map(|node| node.persistent().current_term));
        let line = caption(&page.state);
        let is_denial = line.contains("its vote: ") && line.contains("up to date");
        election_ms += if terms.is_empty() || is_denial { 0 } else { FRAME_MS };
        let (clock, wait_ms) = (page.clock, page.wait_ms);
        page.frame(Micros::MAX);
        let is_unexplained = page.clock - clock < STILL_FRAME_US && page.wait_ms.is_none();
        still_ms = if is_unexplained { still_ms + FRAME_MS } else { 0 };
        assert!(still_ms <= 2_100, "{context}: no sign of waiting: {}", caption(&page.state));
        // The sign ends when the picture moves again.
        if let Some(announced_ms) = wait_ms {
            waited_ms += FRAME_MS;
            if page.wait_ms != wait_ms {
                assert!(
                    announced_ms.abs_diff(waited_ms) <= 100,
                    "{context}: {announced_ms} {waited_ms}"
                );
                (waited_ms, standstills) = (0, standstills + 1);
            }
        }
    }
    (election_ms / terms.len() as u32, standstills)
}

#[test]
fn an_election_with_unequal_logs_never_looks_frozen() {
    for (context, page) in contested_elections(seeds(100..)).take(12) {
        play_election(page, &context);
    }
}

#[test]
fn an_election_with_unequal_logs_does_not_drag() {
    let (mut times, mut standstills) = (Vec::new(), 0);
    // Fixed seeds: the times are those of a typical run.
    for (context, page) in contested_elections(1..).take(12) {
        let (term_ms, count) = play_election(page, &context);
        times.push(term_ms);
        standstills += count;
    }
    let slow = times.iter().filter(|ms| **ms > 2 * USUAL_ELECTION_MS).count();
    assert!(slow == 0 && standstills > 0, "{times:?}, {standstills}");
}

/// Plays until `is_over`, and returns each caption with the real time for which it was shown.
fn captions_until(page: &mut Page, is_over: impl Fn(&Page) -> bool) -> Vec<(String, u32)> {
    let mut lines = vec![caption(&page.state)];
    while !is_over(page) {
        page.frame(Micros::MAX);
        lines.push(caption(&page.state));
    }
    let runs = lines.chunk_by(PartialEq::eq);
    runs.map(|same| (same[0].clone(), same.len() as u32 * FRAME_MS)).collect()
}

#[test]
fn play_says_once_why_each_outdated_candidate_is_denied_and_then_names_the_winner() {
    // Fixed seeds: the counts are those of a typical run.
    for (context, mut page) in contested_elections(1..).take(28) {
        let outdated = outdated_candidates(page.state.cluster());
        let captions = captions_until(&mut page, |page| page.state.cluster().leader().is_some());
        for candidate in outdated.iter() {
            let is_denial = |(line, _): &&(String, u32)| {
                line.contains(&format!("denies {candidate} its vote"))
                    && line.contains("up to date")
            };
            let denials: Vec<_> = captions.iter().filter(is_denial).collect();
            assert!(matches!(denials[..], [(_, 2_500..)]), "{context}, {candidate}: {captions:#?}");
        }
        let end = page.clock + 30_000.0;
        let later = captions_until(&mut page, |page| page.clock > end);
        assert!(later[0].0.contains("is elected") && later[0].1 >= 2_500, "{context}: {later:#?}");
        assert!(!later.iter().any(|(line, _)| line.contains("denies")), "{context}: {later:#?}");
    }
}

#[test]
fn a_denial_does_not_replace_the_summary_of_a_stuck_cluster() {
    for (seed, servers) in seeds(1..=6).zip(4..=9) {
        let mut script =
            format!("cluster {servers}\nseed {seed}\nboot S2 term 1 log a@1\nboot S1 term 1\n");
        script.extend((3..=servers).map(|id| format!("crash S{id}\n")));
        let mut page = arranged(&(script + "timer S1 10ms"));
        page.state = page.state.after(ClockAction::SetPlaying(true));
        let captions = captions_until(&mut page, |page| page.clock > 400_000.0);
        assert!(!captions.iter().any(|(line, _)| line.contains("denies")), "{captions:#?}");
    }
}

#[test]
fn a_split_vote_blames_stopped_servers_only_if_they_could_have_decided_it() {
    for (servers, stopped) in
        (3..=9).flat_map(|all| (1..=(all - 1) / 2).map(move |down| (all, down)))
    {
        let mut script = format!("cluster {servers}\n");
        script.extend((1..=stopped).map(|id| format!("crash S{id}\n")));
        script.extend((stopped + 1..=servers).map(|id| format!("timeout S{id}\n")));
        let line = caption(&arranged(&script).state);
        assert!(line.contains("Split vote"), "{script}: {line}");
        assert_eq!(line.contains("unreachable"), 2 * (1 + stopped) > servers, "{script}: {line}");
    }
}

#[test]
fn two_close_timeouts_share_a_caption_whatever_their_terms() {
    let runs = seeds(1..=7).zip(3..=9);
    for ((seed, servers), lead) in runs.flat_map(|run| [(run, 0), (run, 1)]) {
        let gap_us = 1 + seed % 9_000 * 7_919 % 9_000;
        // With three servers and equal terms, the second timeout already splits the vote.
        let script = format!(
            "cluster {servers}\nseed {seed}\nboot S1 term {lead}\ncrash S{servers}\ntimer S1 10ms\ntimer S2 {}us",
            10_000 + gap_us
        );
        let mut page = arranged(&script);
        page.state = page.state.after(ClockAction::SetPlaying(true));
        while page.clock < 20_000.0 {
            let (clock, is_candidate) =
                (page.clock, page.state.cluster().nodes()[0].is_candidate());
            page.frame(Micros::MAX);
            let line = caption(&page.state);
            let is_moving = page.wait_ms.is_none() && page.clock > clock;
            assert!(
                !is_candidate || (is_moving && line.starts_with("S1 times out")),
                "{script}: {line}"
            );
        }
        if (servers, lead) == (3, 0) {
            while !caption(&page.state).contains("Split vote") {
                assert!(page.clock < 160_000.0, "{script}: {}", caption(&page.state));
                page.frame(Micros::MAX);
            }
        }
    }
}

#[test]
fn the_caption_gives_the_result_of_a_read_as_soon_as_the_client_has_it() {
    for (seed, servers) in seeds(1..=7).zip(3..=9) {
        let mut page = Page::open(servers, seed);
        while page.state.cluster().leader().is_none() {
            page.state = run_for(page.state, 50_000);
        }
        let request = Command::Request(None, test_support::typed_value(seed as usize));
        page.state = run_for(execute(page.state, request), 100_000 + seed % 50 * 1_000);
        page.state = page.state.after(ClusterAction::Read(None));
        page.clock = page.state.cluster().now() as f64;
        while page.state.cluster().clients().last_read().is_none() {
            page.frame(Micros::MAX);
        }
        assert!(
            caption(&page.state).contains(" returns “"),
            "seed {seed}: {}",
            caption(&page.state)
        );
    }
}

/// Returns a paused page at the end of a script.
fn arranged(script: &str) -> Page {
    let mut page = Page::open(3, 1);
    page.state = page.state.after(ClockAction::Animate(false)).after(Action::play_script(script));
    page.state = page.state.after(ClockAction::SetPlaying(false));
    while page.state.timeline().program().is_some_and(|program| program.next_line().is_some()) {
        page.state = page.state.after(ClockAction::Step);
    }
    assert_eq!(page.state.ui().notice(), None, "{script}");
    page
}

#[test]
fn a_longer_log_that_loses_is_explained_by_the_rule_that_the_last_term_counts_first() {
    // Fixed seeds: the story is that of a typical run.
    for (seed, servers) in (1..=14).zip((3..=9).cycle()) {
        let pre_vote = if seed % 3 == 0 { "on" } else { "off" };
        let mut script = format!("cluster {servers}\nseed {seed}\nset pre-vote {pre_vote}\n");
        script += "boot S1 term 2 log a@1 b@1 c@1\n";
        for id in 2..=servers {
            // One voter has a log that is both newer and longer.
            let more = if id == servers && id > 3 { "y@2 z@2" } else { "" };
            script += &format!("boot S{id} term 2 log a@1 x@2 {more}\n");
        }
        script += "timeout S1";
        let gives_rule = |state: &AppState| caption(state).contains("counts before the length");
        let mut page = arranged(&script);
        let denied = page.state.clone().after(ClusterAction::DeliverAll);
        let defeated = denied.clone().after(ClusterAction::DeliverAll);
        assert!(gives_rule(&denied), "{script}: {}", caption(&denied));
        assert!(gives_rule(&defeated), "{script}: {}", caption(&defeated));
        page.state = page.state.after(ClockAction::SetPlaying(true));
        while !gives_rule(&page.state) {
            assert!(page.clock < 40_000.0, "{script}: {}", caption(&page.state));
            page.frame(Micros::MAX);
        }
    }
}
