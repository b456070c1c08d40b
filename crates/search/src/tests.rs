//! Checks that the reductions are sound, by comparing with a slow textual description of each state
//! and with searches that have a reduction disabled.

use cluster::Node;
use proptest::collection::vec;
use proptest::prelude::*;
use raft::{
    AppendEntries, BreakableRule, BrokenRules, Configuration, MAX_SERVERS, Message, Payload, Role,
    ServerId, ServerSet,
};

use crate::engine::{Outcome, Search, SearchProgress};
use crate::explore::action::{SearchAct, possible};
use crate::explore::cache::StepCache;
use crate::explore::execute::ActResult;
use crate::goal::SearchGoal;
use crate::model::{Bounds, DEFAULT_SERVERS, Grain, LeaseClocks, Model};
use crate::state::{DigestedEnvelope, SearchState};

/// A permutation of server names, indexed by slot.
type Renaming = [ServerId; MAX_SERVERS];

fn at_slot(slot: usize) -> ServerId {
    ServerId::new(slot + 1).expect("a slot is that of a server")
}

/// Returns all permutations of `count` servers.
fn renamings(count: usize) -> Vec<Renaming> {
    let mut all = Vec::new();
    let mut slots: Vec<usize> = (0..count).collect();
    permute(&mut slots, 0, &mut |slots| {
        let mut renaming = std::array::from_fn(at_slot);
        slots.iter().enumerate().for_each(|(from, &to)| renaming[from] = at_slot(to));
        all.push(renaming);
    });
    all
}

fn permute(slots: &mut [usize], from: usize, each: &mut impl FnMut(&[usize])) {
    if from == slots.len() {
        return each(slots);
    }
    for other in from..slots.len() {
        slots.swap(from, other);
        permute(slots, from + 1, each);
        slots.swap(from, other);
    }
}

fn renamed_set(set: ServerSet, to: &Renaming) -> ServerSet {
    set.iter().map(|server| to[server.slot()]).collect()
}

fn renamed_payload(payload: Payload, to: &Renaming) -> Payload {
    let Payload::Members(configuration) = payload else {
        return payload;
    };
    let old = renamed_set(configuration.old(), to);
    let voters = match configuration.new_members() {
        None => Configuration::simple(old),
        Some(new) => Configuration::joint(old, renamed_set(new, to)),
    };
    Payload::Members(voters.with_learners(renamed_set(configuration.learners(), to)))
}

fn renamed_message(message: &Message, to: &Renaming) -> Message {
    let mut message = message.clone();
    if let Message::AppendEntries(AppendEntries { entries, .. }) = &mut message {
        let renamed = |entry: &raft::Entry| raft::Entry {
            term: entry.term,
            payload: renamed_payload(entry.payload, to),
        };
        *entries = entries.iter().map(renamed).collect();
    }
    message
}

/// Describes everything that matters about a state, with the servers renamed.
fn account(state: &SearchState, model: &Model, to: &Renaming) -> String {
    let mut nodes: Vec<String> = state
        .servers
        .iter()
        .map(|server_state| account_of_node(&server_state.node, model, to))
        .collect();
    nodes.sort();
    let envelope = |envelope: &std::sync::Arc<DigestedEnvelope>| {
        let DigestedEnvelope { from, to: receiver, message, .. } = &**envelope;
        let (from, receiver) = (to[from.slot()], to[receiver.slot()]);
        format!("{from}->{receiver} {:?}", renamed_message(message, to))
    };
    let mut envelopes: Vec<String> = state.envelopes.iter().map(envelope).collect();
    envelopes.sort();
    let safety = &state.history.safety;
    let link = |link: &cluster::DigestedEntry| (link.term, renamed_payload(link.payload, to));
    let elected: Vec<_> = safety
        .elected()
        .map(|(term, leader, chain)| {
            (term, to[leader.slot()], chain.iter().map(link).collect::<Vec<_>>())
        })
        .collect();
    let committed: Vec<_> = safety.commitments().map(|(it, term)| (link(it), term)).collect();
    let applied: Vec<_> = safety.applications().map(link).collect();
    let commands: Vec<_> = safety.places_of_commands().collect();
    format!(
        "{nodes:?} {envelopes:?} {elected:?} {committed:?} {applied:?} {commands:?} {:?} {}",
        state.used, state.now
    )
}

fn account_of_node(node: &Node, model: &Model, to: &Renaming) -> String {
    let persistent = node.persistent();
    let log: Vec<_> =
        persistent.log.iter().map(|(id, entry)| (id, renamed_payload(entry.payload, to))).collect();
    let voted_for = persistent.voted_for.map(|it| to[it.slot()]);
    let mut text =
        format!("{} {} {voted_for:?} {log:?}", to[node.id().slot()], persistent.current_term);
    let Some(server) = node.up() else {
        return text + " crashed";
    };
    let volatile = server.volatile();
    text += &format!(" {} {:?}", volatile.commit_index, volatile.state_machine);
    if model.bounds.changes > 0 || model.leases.is_some() {
        text += &format!(" {:?}", volatile.leader_contact_at);
    }
    text + &match &volatile.role {
        Role::Follower { leader, .. } if model.minds_known_leaders() => {
            format!(" follows {:?}", leader.map(|it| to[it.slot()]))
        }
        Role::Follower { .. } => " follows".to_string(),
        Role::PreCandidate(_) => unreachable!("there is no pre-vote"),
        Role::Candidate(it) => format!(" stands {}", renamed_set(it.votes, to)),
        Role::Leader(leader) => {
            let others = (0..model.servers).map(at_slot).filter(|&it| it != node.id());
            let mut progress: Vec<_> = others
                .map(|it| (to[it.slot()], &leader.progress[it.slot()]))
                .map(|(name, it)| (name, it.next_index, it.match_index, it.doubted))
                .collect();
            progress.sort();
            let catch_up = leader
                .catch_up
                .map(|it| (renamed_set(it.target, to), renamed_set(it.learners, to)));
            format!(" leads {progress:?} {catch_up:?} {:?} {}", leader.lease, leader.read_round)
        }
    }
}

/// Returns a description that is equal exactly for states that differ only in server names.
fn canonical_account(state: &SearchState, model: &Model) -> String {
    let accounts = renamings(model.servers).into_iter().map(|to| account(state, model, &to));
    accounts.min().expect("there is a way to rename")
}

/// Returns the corresponding action in the renamed state `other`.
fn renamed_act(
    act: SearchAct,
    state: &SearchState,
    other: &SearchState,
    to: &Renaming,
) -> SearchAct {
    let name = |server: ServerId| to[server.slot()];
    let envelope = |nth: u16| {
        let envelope = &state.envelopes[usize::from(nth)];
        let is_it = |other: &std::sync::Arc<DigestedEnvelope>| {
            (other.from, other.to) == (name(envelope.from), name(envelope.to))
                && other.message == renamed_message(&envelope.message, to)
        };
        other.envelopes.iter().position(is_it).expect("the other state has the note too") as u16
    };
    match act {
        SearchAct::Elect { candidate, times, asked } => {
            SearchAct::Elect { candidate: name(candidate), times, asked: renamed_set(asked, to) }
        }
        SearchAct::Exchange { leader, follower } => {
            SearchAct::Exchange { leader: name(leader), follower: name(follower) }
        }
        SearchAct::Tell { leader, follower } => {
            SearchAct::Tell { leader: name(leader), follower: name(follower) }
        }
        SearchAct::Request(server, nth) => SearchAct::Request(name(server), nth),
        SearchAct::Repeat(server) => SearchAct::Repeat(name(server)),
        SearchAct::Crash(server) => SearchAct::Crash(name(server)),
        SearchAct::Restart(server) => SearchAct::Restart(name(server)),
        SearchAct::Timeout(server) => SearchAct::Timeout(name(server)),
        SearchAct::Heartbeat(server) => SearchAct::Heartbeat(name(server)),
        SearchAct::Members(target) => SearchAct::Members(renamed_set(target, to)),
        SearchAct::Read(server) => SearchAct::Read(name(server)),
        SearchAct::Late(nth) => SearchAct::Late(envelope(nth)),
        SearchAct::Deliver(nth) => SearchAct::Deliver(envelope(nth)),
        SearchAct::Duplicate(nth) => SearchAct::Duplicate(envelope(nth)),
        SearchAct::Wipe(server) => SearchAct::Wipe(name(server)),
        SearchAct::Confirm { leader, asked } => {
            SearchAct::Confirm { leader: name(leader), asked: renamed_set(asked, to) }
        }
        SearchAct::Wait(server) => SearchAct::Wait(name(server)),
        _ => unreachable!("these models have no whole tables"),
    }
}

/// Generates models that together cover every action that needs no full simulation.
fn models() -> impl Strategy<Value = Model> {
    let bounds = Bounds {
        terms: 4,
        requests: 3,
        crashes: 2,
        late: 2,
        repeats: 0,
        changes: 0,
        heartbeats: 2,
        duplicates: 1,
        lost_elections: 1,
        unanswered: 1,
        wipes: 1,
        waits: 2,
        ..Bounds::default()
    };
    let grain = prop_oneof![Just(Grain::Acts), Just(Grain::SingleEvents)];
    let rule = prop_oneof![
        3 => Just(None),
        1 => (0..BreakableRule::ALL.len()).prop_map(|nth| Some(BreakableRule::ALL[nth])),
    ];
    let leases = proptest::option::weighted(0.3, Just(LeaseClocks::default()));
    (3..=4_usize, grain, rule, 0..=1_u8, 0..=2_u8, leases).prop_map(
        move |(servers, grain, rule, repeats, changes, leases)| Model {
            leases,
            grain,
            bounds: Bounds { repeats, changes, ..bounds },
            ..Model::for_rules(rule.into_iter().collect(), servers)
        },
    )
}

/// Returns the states on a random walk through a model.
fn walk(model: Model, choices: &[usize]) -> Vec<SearchState> {
    let mut cache = StepCache::new(model, &SearchGoal::default());
    let mut states = vec![SearchState::start(&mut cache)];
    for choice in choices {
        let now = states.last().expect("there is the start").clone();
        let Some((_, next)) = go_on(&now, &mut cache, *choice) else {
            return states;
        };
        states.push(next);
    }
    states
}

/// Executes one enabled action. Returns `None` if there is none or a property is violated.
fn go_on(
    now: &SearchState,
    cache: &mut StepCache,
    choice: usize,
) -> Option<(SearchAct, SearchState)> {
    let mut acts = Vec::new();
    possible(now, cache, &mut acts);
    for nth in 0..acts.len() {
        let act = acts[(choice + nth) % acts.len()];
        let mut next = now.clone();
        match act.carry_out(&mut next, cache, None) {
            ActResult::Continues => return Some((act, next)),
            ActResult::Stopped | ActResult::Reached => return None,
            ActResult::Skipped => {}
        }
    }
    None
}

fn config(cases: u32) -> ProptestConfig {
    ProptestConfig {
        cases,
        rng_seed: proptest::test_runner::RngSeed::Fixed(20_141_010),
        failure_persistence: None,
        ..ProptestConfig::default()
    }
}

proptest! {
    #![proptest_config(config(200))]

    #[test]
    fn renamed_states_have_the_same_fingerprint(
        model in models(),
        choices in vec(0..1_000_usize, 1..25),
        renaming in 0..24_usize,
    ) {
        let renamings = renamings(model.servers);
        let to = &renamings[renaming % renamings.len()];
        let mut cache = StepCache::new(model, &SearchGoal::default());
        let mut state = SearchState::start(&mut cache);
        let mut other = state.clone();
        for choice in choices {
            let Some((act, next)) = go_on(&state, &mut cache, choice) else {
                break;
            };
            // If one term had two leaders, their names would decide which one receives a membership
            // change. That requires a disabled rule.
            let same = renamed_act(act, &state, &other, to);
            prop_assert_eq!(same.carry_out(&mut other, &mut cache, None), ActResult::Continues);
            state = next;
            prop_assert_eq!(state.fingerprint(), other.fingerprint(), "{:?}", act);
        }
    }

    #[test]
    fn fingerprints_are_equal_only_for_states_that_are(
        model in models(),
        one in vec(0..1_000_usize, 1..12),
        other in vec(0..1_000_usize, 1..12),
    ) {
        let states: Vec<SearchState> = walk(model, &one).into_iter().chain(walk(model, &other)).collect();
        let accounts: Vec<(u64, String)> = states
            .iter()
            .map(|state| (state.fingerprint(), canonical_account(state, &model)))
            .collect();
        for (nth, (fingerprint, account)) in accounts.iter().enumerate() {
            for (other, other_account) in &accounts[..nth] {
                prop_assert_eq!(fingerprint == other, account == other_account, "{}\n{}", account, other_account);
            }
        }
    }
}

fn searched_through(search: Search) -> SearchProgress {
    let mut search = search;
    match search.advance(u64::MAX) {
        Some(Outcome::Nothing(progress)) => *progress,
        other => panic!("{other:?}"),
    }
}

#[test]
fn leaving_out_orders_leaves_out_no_states() {
    let small = Bounds { terms: 2, requests: 1, crashes: 1, ..Bounds::default() };
    for (grain, bounds) in [
        (Grain::Acts, Bounds { crashes: 2, ..small }),
        (Grain::Acts, Bounds { changes: 1, ..small }),
        (Grain::SingleEvents, Bounds { requests: 0, terms: 1, crashes: 2, ..small }),
    ] {
        let model =
            Model { grain, bounds, ..Model::for_rules(BrokenRules::default(), DEFAULT_SERVERS) };
        let search = || Search::new(model).expect("the model is sound");
        let (some, all) = (searched_through(search()), searched_through(search().in_all_orders()));
        assert_eq!((some.states, some.depth), (all.states, all.depth), "{model}");
        assert!(some.generated < all.generated, "{some} {all}");
    }
}

#[test]
fn leaving_out_orders_leaves_out_no_way_to_a_goal() {
    for text in [
        "S1 crashed and S2 log a@1",
        "S1 term 2 and S2 leader and S3 voted S3",
        "S1 commit 1 and S2 commit 0 and S3 crashed",
        "leaders 2 and not S1 leader",
    ] {
        let goal = SearchGoal::read(text, DEFAULT_SERVERS).expect("this can be searched");
        let model = Model::for_goal(&goal, BrokenRules::default(), DEFAULT_SERVERS);
        let search = || Search::until(goal.clone(), model).expect("the model is sound");
        let [some, all] = [search(), search().in_all_orders()].map(|mut search| {
            let Some(Outcome::Found(found)) = search.advance(u64::MAX) else { panic!("{text}") };
            found.acts.len()
        });
        assert_eq!(some, all, "{text}");
    }
}

#[test]
fn what_makes_no_difference_to_logs_is_left_out_with_right() {
    let logs = ["empty", "1", "2", "1 1", "1 2", "2 2"];
    let pairs = (0..logs.len()).flat_map(|one| (0..=one).map(move |other| (one, other)));
    let tables =
        pairs.map(|(one, other)| format!("S1 terms {} and S2 terms {}", logs[one], logs[other]));
    let courses = [
        "S1 log a@1 b@3 and S2 log a@1 c@2",
        "S1 log a@1 then S1 log b@2 then S1 log c@3",
        "S1 log a@1 and S1 match S2 1 then S1 log b@2",
        "S1 terms 1 2 and S2 terms 1 3 and S3 terms 2",
    ];
    tables.for_each(|text| assert_found_as_soon(&text, 0));
    courses.into_iter().for_each(|text| assert_found_as_soon(text, 0));
    // The same server leads terms 1 and 2, and no other server starts an election.
    assert_found_as_soon("S1 terms 1 2 and S2 terms empty and S3 terms empty", 1);
}

/// Asserts that the reductions for log goals do not lengthen the shortest schedule.
fn assert_found_as_soon(text: &str, crashes: u8) {
    let goal = SearchGoal::read(text, DEFAULT_SERVERS).expect("this can be searched");
    let mut model = Model::for_goal(&goal, BrokenRules::default(), DEFAULT_SERVERS);
    model.bounds.crashes = crashes;
    // Each additional term multiplies the number of states by ten.
    model.bounds.terms = if goal.course().len() == 1 { 3 } else { 4 };
    let search = || Search::until(goal.clone(), model).expect("the model is sound");
    let [some, all] = [search(), search().with_all_elections()].map(|mut search| {
        match search.advance(u64::MAX) {
            Some(Outcome::Found(found)) => Some(found.acts.len()),
            _ => None,
        }
    });
    assert_eq!(some, all, "{text}");
}

/// With five servers, finding the single-server change bug of 2015 takes two million states. This
/// test only checks that the model contains the schedule.
#[test]
fn the_bounds_for_five_servers_have_room_for_two_changes_that_do_not_know_of_each_other() {
    let model = Model::for_rules([BreakableRule::CommitBeforeChange].into_iter().collect(), 5);
    let mut cache = StepCache::new(model, &SearchGoal::default());
    let mut state = SearchState::start(&mut cache);
    let way = "elect S1, asking S2 S3; members S1 S2 S3 S4; exchange S1->S2; exchange S1->S3; \
               exchange S1->S2; members S1 S2 S3; elect S2, asking S1 S3 S4; members S1 S2 S4; \
               elect S1, asking S3; exchange S2->S4";
    let mut came = ActResult::Continues;
    for words in way.split("; ") {
        assert_eq!(came, ActResult::Continues, "before {words}");
        let mut acts = Vec::new();
        possible(&state, &cache, &mut acts);
        let act = acts.into_iter().rfind(|act| act.in_words(&state) == words).expect(words);
        came = act.carry_out(&mut state, &mut cache, None);
    }
    assert_eq!(came, ActResult::Reached);
}

#[test]
fn equal_servers_are_searched_once() {
    let model = Model::for_rules(BrokenRules::default(), 5);
    let mut search = Search::new(model).expect("the model is sound");
    while search.progress().depth < 1 {
        search.advance(1);
    }
    // Either one server crashes, or one is elected by two, three or four others.
    assert_eq!(search.progress().states, 1 + 1 + 3);
}
