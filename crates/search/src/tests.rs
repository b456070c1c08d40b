//! Checks that the model checker's reductions are sound. Fingerprints are compared with a slow but
//! obviously correct text description of each state, and each reduced search is compared with the
//! same search without the reduction.

use std::collections::BTreeMap;

use cluster::Node;
use proptest::collection::vec;
use proptest::prelude::*;
use raft::{
    AppendEntries, BreakableRule, BrokenRules, Configuration, MAX_SERVERS, Message, MessageKind,
    Payload, Role, ServerId, ServerSet,
};
use test_support::cases::cases;

use crate::engine::{Outcome, Search, SearchProgress};
use crate::event::ScheduleEvent;
use crate::explore::action::{Action, enabled_actions};
use crate::explore::cache::StepCache;
use crate::explore::execute::ActionResult;
use crate::goal::SearchGoal;
use crate::model::{Bounds, DEFAULT_SERVERS, Granularity, LeaseClocks, Model};
use crate::state::{DigestedEnvelope, SearchState};

/// A permutation of server names, indexed by slot.
type Renaming = [ServerId; MAX_SERVERS];

fn at_slot(slot: usize) -> ServerId {
    ServerId::new(slot + 1).expect("the slot is in range")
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
fn description(state: &SearchState, model: &Model, to: &Renaming) -> String {
    let mut nodes: Vec<String> = state
        .servers
        .iter()
        .map(|server_state| describe_node(&server_state.node, model, to))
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
    let commands: Vec<_> = safety.command_indexes().collect();
    format!(
        "{nodes:?} {envelopes:?} {elected:?} {committed:?} {applied:?} {commands:?} {:?} {}",
        state.used, state.now
    )
}

fn describe_node(node: &Node, model: &Model, to: &Renaming) -> String {
    let persistent = node.persistent();
    let log: Vec<_> =
        persistent.log.iter().map(|(id, entry)| (id, renamed_payload(entry.payload, to))).collect();
    let voted_for = persistent.voted_for.map(|it| to[it.slot()]);
    let mut text =
        format!("{} {} {voted_for:?} {log:?}", to[node.id().slot()], persistent.current_term);
    text += &format!(" {}", renamed_set(node.initial_members(), to));
    let Some(server) = node.up() else {
        return text + " crashed";
    };
    let volatile = server.volatile();
    text += &format!(" {} {:?}", volatile.commit_index, volatile.state_machine);
    if model.bounds.membership_changes > 0 || model.leases.is_some() {
        let mut replies = BTreeMap::new();
        if let Some(leader) = server.role().as_leader() {
            let peers = server.peers().iter();
            replies.extend(peers.map(|id| (to[id.slot()], leader.replied_at[id.slot()])));
        }
        text += &format!(" {:?} {replies:?}", volatile.leader_contact_at);
    }
    text + &match &volatile.role {
        Role::Follower { leader, .. } if model.depends_on_known_leaders() => {
            format!(" follows {:?}", leader.map(|it| to[it.slot()]))
        }
        Role::Follower { .. } => " follows".to_string(),
        Role::PreCandidate(_) => unreachable!("these models do not use pre-vote"),
        Role::Candidate(it) => format!(" candidate {}", renamed_set(it.votes, to)),
        Role::Leader(leader) => {
            let others = (0..model.servers).map(at_slot).filter(|&it| it != node.id());
            let mut progress: Vec<_> = others
                .map(|it| (to[it.slot()], &leader.progress[it.slot()]))
                .map(|(name, it)| (name, it.next_index, it.match_index, it.log_lost))
                .collect();
            progress.sort();
            let catch_up = leader
                .catch_up
                .map(|it| (renamed_set(it.target, to), renamed_set(it.learners, to)));
            format!(" leads {progress:?} {catch_up:?} {:?} {}", leader.lease, leader.read_round)
        }
    }
}

/// Returns a description that two states share if and only if they differ only in server names.
fn canonical_description(state: &SearchState, model: &Model) -> String {
    let descriptions =
        renamings(model.servers).into_iter().map(|to| description(state, model, &to));
    descriptions.min().expect("there is at least one permutation")
}

/// Translates an action in `state` into the corresponding action in `other`, which is the same
/// state with the servers renamed.
fn renamed_action(
    action: Action,
    state: &SearchState,
    other: &SearchState,
    to: &Renaming,
) -> Action {
    let name = |server: ServerId| to[server.slot()];
    let envelope = |nth: u16| {
        let envelope = &state.envelopes[usize::from(nth)];
        let is_counterpart = |other: &std::sync::Arc<DigestedEnvelope>| {
            (other.from, other.to) == (name(envelope.from), name(envelope.to))
                && other.message == renamed_message(&envelope.message, to)
        };
        other
            .envelopes
            .iter()
            .position(is_counterpart)
            .expect("the other state has the same message") as u16
    };
    match action {
        Action::Elect { candidate, times, asked } => {
            Action::Elect { candidate: name(candidate), times, asked: renamed_set(asked, to) }
        }
        Action::Exchange { leader, follower } => {
            Action::Exchange { leader: name(leader), follower: name(follower) }
        }
        Action::UnansweredHeartbeat { leader, follower } => {
            Action::UnansweredHeartbeat { leader: name(leader), follower: name(follower) }
        }
        Action::Request(server, nth) => Action::Request(name(server), nth),
        Action::Repeat(server) => Action::Repeat(name(server)),
        Action::Crash(server) => Action::Crash(name(server)),
        Action::Restart(server) => Action::Restart(name(server)),
        Action::Timeout(server) => Action::Timeout(name(server)),
        Action::Heartbeat(server) => Action::Heartbeat(name(server)),
        Action::Members(target) => Action::Members(renamed_set(target, to)),
        Action::Read(server) => Action::Read(name(server)),
        Action::DeliverLate(nth) => Action::DeliverLate(envelope(nth)),
        Action::Deliver(nth) => Action::Deliver(envelope(nth)),
        Action::Duplicate(nth) => Action::Duplicate(envelope(nth)),
        Action::Wipe(server) => Action::Wipe(name(server)),
        Action::Confirm { leader, asked } => {
            Action::Confirm { leader: name(leader), asked: renamed_set(asked, to) }
        }
        Action::Wait(server) => Action::Wait(name(server)),
        _ => unreachable!("these models need no full simulation"),
    }
}

/// Generates models that together cover every action, except those that need a complete simulated
/// cluster in each state.
fn models() -> impl Strategy<Value = Model> {
    let bounds = Bounds {
        terms: 4,
        requests: 3,
        crashes: 2,
        late_messages: 2,
        client_retries: 0,
        membership_changes: 0,
        heartbeats: 2,
        duplicates: 1,
        lost_elections: 1,
        lost_replies: 1,
        wipes: 1,
        lease_waits: 2,
        ..Bounds::default()
    };
    let granularity = prop_oneof![Just(Granularity::Actions), Just(Granularity::SingleEvents)];
    let rule = prop_oneof![
        3 => Just(None),
        1 => (0..BreakableRule::ALL.len()).prop_map(|nth| Some(BreakableRule::ALL[nth])),
    ];
    let leases = proptest::option::weighted(0.3, Just(LeaseClocks::default()));
    (3..=4_usize, granularity, rule, 0..=1_u8, 0..=2_u8, leases).prop_map(
        move |(servers, granularity, rule, repeats, changes, leases)| Model {
            leases,
            granularity,
            bounds: Bounds { client_retries: repeats, membership_changes: changes, ..bounds },
            ..Model::for_rules(rule.into_iter().collect(), servers)
        },
    )
}

/// Returns the states on a random walk through a model.
fn walk(model: Model, choices: &[usize]) -> Vec<SearchState> {
    let mut cache = StepCache::new(model, &SearchGoal::default());
    let mut states = vec![SearchState::start(&mut cache)];
    for choice in choices {
        let current = states.last().expect("the walk starts with a state").clone();
        let Some((_, next)) = random_step(&current, &mut cache, *choice) else {
            return states;
        };
        states.push(next);
    }
    states
}

/// Executes one enabled action. Returns `None` if no action can be executed or if the action
/// violates a safety property.
fn random_step(
    current: &SearchState,
    cache: &mut StepCache,
    choice: usize,
) -> Option<(Action, SearchState)> {
    let mut actions = Vec::new();
    enabled_actions(current, cache, &mut actions);
    for nth in 0..actions.len() {
        let action = actions[(choice + nth) % actions.len()];
        let mut next = current.clone();
        match action.execute(&mut next, cache, None) {
            ActionResult::Continues => return Some((action, next)),
            ActionResult::Stopped | ActionResult::Reached => return None,
            ActionResult::Skipped => {}
        }
    }
    None
}

proptest! {
    #![proptest_config(cases(200))]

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
            let Some((action, next)) = random_step(&state, &mut cache, choice) else {
                break;
            };
            // Renaming preserves the result as long as no term has two leaders. If a term had two,
            // their names would decide which one receives a membership change. A term can only have
            // two leaders if a rule is disabled.
            let same = renamed_action(action, &state, &other, to);
            prop_assert_eq!(same.execute(&mut other, &mut cache, None), ActionResult::Continues);
            state = next;
            prop_assert_eq!(state.fingerprint(), other.fingerprint(), "{:?}", action);
        }
    }

    #[test]
    fn fingerprints_are_equal_only_for_symmetric_states(
        model in models(),
        one in vec(0..1_000_usize, 1..12),
        other in vec(0..1_000_usize, 1..12),
    ) {
        let states: Vec<SearchState> =
            walk(model, &one).into_iter().chain(walk(model, &other)).collect();
        let descriptions: Vec<(u64, String)> = states
            .iter()
            .map(|state| (state.fingerprint(), canonical_description(state, &model)))
            .collect();
        for (nth, (fingerprint, description)) in descriptions.iter().enumerate() {
            for (other, other_description) in &descriptions[..nth] {
                prop_assert_eq!(
                    fingerprint == other,
                    description == other_description,
                    "{}\n{}",
                    description,
                    other_description
                );
            }
        }
    }
}

#[test]
fn a_lease_does_not_depend_on_the_name_of_the_server_with_a_newer_term() {
    let broken = BrokenRules::default().with(BreakableRule::StepDownOnNewerTerm);
    let bounds = Bounds { terms: 2, requests: 1, lost_elections: 1, ..Bounds::default() };
    let leases = Some(LeaseClocks::default());
    let model = Model { bounds, leases, ..Model::for_rules(broken, 3) };
    let fingerprints = [[0, 1, 2], [0, 2, 1]].map(|slots| {
        let mut cache = StepCache::new(model, &SearchGoal::default());
        let mut state = SearchState::start(&mut cache);
        let [leader, follower, rival] = slots.map(at_slot);
        for action in [
            Action::Elect { candidate: leader, times: 1, asked: ServerSet::from_iter([rival]) },
            Action::Elect { candidate: rival, times: 1, asked: ServerSet::default() },
            Action::Request(leader, 0),
            Action::Exchange { leader, follower },
            Action::Confirm { leader, asked: ServerSet::from_iter([follower, rival]) },
        ] {
            assert_eq!(action.execute(&mut state, &mut cache, None), ActionResult::Continues);
        }
        state.fingerprint()
    });
    assert_eq!(fingerprints[0], fingerprints[1]);
}

#[test]
fn a_wiped_server_can_campaign_only_if_it_is_still_a_voter() {
    let bounds = Bounds { terms: 2, membership_changes: 1, wipes: 1, ..Bounds::default() };
    let model = Model { bounds, ..Model::for_rules(BrokenRules::default(), 3) };
    let mut cache = StepCache::new(model, &SearchGoal::default());
    let mut state = SearchState::start(&mut cache);
    let [leader, follower, removed] = [0, 1, 2].map(at_slot);
    for action in [
        Action::Elect { candidate: leader, times: 1, asked: ServerSet::from_iter([follower]) },
        Action::Members(ServerSet::first(2)),
        Action::Exchange { leader, follower },
        Action::Wipe(removed),
        Action::Wipe(follower),
    ] {
        assert_eq!(action.execute(&mut state, &mut cache, None), ActionResult::Continues);
    }
    let may_campaign = [follower, removed].map(|id| state.up(id).map(raft::Server::may_campaign));
    assert_eq!(may_campaign, [Some(true), Some(false)]);
}

fn exhaust(search: Search) -> SearchProgress {
    let mut search = search;
    match search.advance(u64::MAX) {
        Some(Outcome::Exhausted(progress)) => *progress,
        other => panic!("{other:?}"),
    }
}

#[test]
fn partial_order_reduction_loses_no_states() {
    let small = Bounds { terms: 2, requests: 1, crashes: 1, ..Bounds::default() };
    for (granularity, bounds) in [
        (Granularity::Actions, Bounds { crashes: 2, ..small }),
        (Granularity::Actions, Bounds { membership_changes: 1, ..small }),
        (Granularity::SingleEvents, Bounds { requests: 0, terms: 1, crashes: 2, ..small }),
    ] {
        let model = Model {
            granularity,
            bounds,
            ..Model::for_rules(BrokenRules::default(), DEFAULT_SERVERS)
        };
        let search = || Search::new(model).expect("the model is valid");
        let (reduced, all) =
            (exhaust(search()), exhaust(search().without_partial_order_reduction()));
        assert_eq!((reduced.states, reduced.depth), (all.states, all.depth), "{model}");
        assert!(reduced.generated < all.generated, "{reduced} {all}");
    }
}

#[test]
fn partial_order_reduction_keeps_the_shortest_schedule() {
    for text in [
        "S1 crashed and S2 log a@1",
        "S1 term 2 and S2 leader and S3 voted S3",
        "S1 commit 1 and S2 commit 0 and S3 crashed",
        "leaders 2 and not S1 leader",
    ] {
        let goal = SearchGoal::parse(text, DEFAULT_SERVERS).expect("the goal parses");
        let model = Model::for_goal(&goal, BrokenRules::default(), DEFAULT_SERVERS);
        let search = || Search::until(goal.clone(), model).expect("the model is valid");
        let [reduced, all] =
            [search(), search().without_partial_order_reduction()].map(|mut search| {
                let Some(Outcome::Found(found)) = search.advance(u64::MAX) else {
                    panic!("{text}")
                };
                found.actions.len()
            });
        assert_eq!(reduced, all, "{text}");
    }
}

#[test]
fn log_reductions_keep_the_shortest_schedule() {
    let logs = ["empty", "1", "2", "1 1", "1 2", "2 2"];
    let pairs = (0..logs.len()).flat_map(|one| (0..=one).map(move |other| (one, other)));
    let log_pairs =
        pairs.map(|(one, other)| format!("S1 terms {} and S2 terms {}", logs[one], logs[other]));
    let sequences = [
        "S1 log a@1 b@3 and S2 log a@1 c@2",
        "S1 log a@1 then S1 log b@2 then S1 log c@3",
        "S1 log a@1 and S1 match S2 1 then S1 log b@2",
        "S1 terms 1 2 and S2 terms 1 3 and S3 terms 2",
    ];
    log_pairs.for_each(|text| assert_same_length(&text, 0));
    sequences.into_iter().for_each(|text| assert_same_length(text, 0));
    // The same server leads terms 1 and 2, and no other server starts an election.
    assert_same_length("S1 terms 1 2 and S2 terms empty and S3 terms empty", 1);
}

/// Asserts that the shortest schedule has the same length with and without the reductions that
/// apply when a goal only concerns logs.
fn assert_same_length(text: &str, crashes: u8) {
    let goal = SearchGoal::parse(text, DEFAULT_SERVERS).expect("the goal parses");
    let mut model = Model::for_goal(&goal, BrokenRules::default(), DEFAULT_SERVERS);
    model.bounds.crashes = crashes;
    // Each additional term multiplies the number of states by ten.
    model.bounds.terms = if goal.stages().len() == 1 { 3 } else { 4 };
    let search = || Search::until(goal.clone(), model).expect("the model is valid");
    let [reduced, all] =
        [search(), search().without_log_reductions()].map(|mut search| {
            match search.advance(u64::MAX) {
                Some(Outcome::Found(found)) => Some(found.actions.len()),
                _ => None,
            }
        });
    assert_eq!(reduced, all, "{text}");
}

/// In 2015, Ongaro reported a bug in single-server membership changes. With five servers, a search
/// needs two million states to find it. To save time, this test only checks that the model allows a
/// schedule that triggers the bug.
#[test]
fn the_five_server_model_contains_the_single_server_change_bug() {
    let model = Model::for_rules([BreakableRule::CommitBeforeChange].into_iter().collect(), 5);
    let schedule = "elect S1, asking S2 S3; members S1 S2 S3 S4; exchange S1->S2; \
        exchange S1->S3; exchange S1->S2; members S1 S2 S3; elect S2, asking S1 S3 S4; \
        members S1 S2 S4; elect S1, asking S3; exchange S2->S4";
    let (result, _) = execute_schedule(StepCache::new(model, &SearchGoal::default()), schedule);
    assert_eq!(result, ActionResult::Reached);
}

#[test]
fn symmetric_states_are_counted_once() {
    let model = Model::for_rules(BrokenRules::default(), 5);
    let mut search = Search::new(model).expect("the model is valid");
    while search.progress().depth < 1 {
        search.advance(1);
    }
    // Either one server crashes, or one is elected with votes from two, three or four others.
    assert_eq!(search.progress().states, 1 + 1 + 3);
}

/// A ReadIndex from term 1 is delivered late and rejected, so its reply carries term 2. That reply
/// reaches the leader of term 2 after the leader has been deposed and has started another read. The
/// search must be able to try this schedule, and must agree with the simulator on whether the
/// second read is stale.
#[test]
fn a_read_round_can_be_delayed_into_a_later_term() {
    let bounds = Bounds {
        terms: 3,
        requests: 3,
        crashes: 1,
        reads: 2,
        late_messages: 2,
        ..Bounds::default()
    };
    let model = Model { bounds, ..Model::for_rules(BrokenRules::default(), 3) };
    let schedule = "elect S1, asking S2; request at S1; exchange S1->S2; \
        read at S1, messages delayed; crash S1; restart S1; elect S1, asking S2; request at S1; \
        late S1->S2 ReadIndex; exchange S1->S2; elect S2, asking S3; request at S2; \
        exchange S2->S3; read at S1, with late replies";
    let (result, events) = execute_schedule(StepCache::for_delayed_reads(model), schedule);
    let [.., ScheduleEvent::Read(leader), ScheduleEvent::Deliver(_, to, reply)] = &events[..]
    else {
        panic!("{events:?}")
    };
    assert_eq!((to, reply.kind(), reply.term()), (leader, MessageKind::ReadIndexReply, 2));
    let replayed = crate::play(&model, &SearchGoal::default(), &events);
    assert_eq!(replayed.events, events);
    assert_eq!(replayed.is_reached, result == ActionResult::Reached);

    // The full search contains the same schedule, with each read as an ordinary action.
    let schedule = schedule
        .replace("messages delayed", "among S1")
        .replace("with late replies", "among S1; late S2->S1 ReadIndexReply");
    let (result, _) = execute_schedule(StepCache::new(model, &SearchGoal::default()), &schedule);
    assert_eq!(replayed.is_reached, result == ActionResult::Reached);
}

/// Executes the actions with these descriptions. Returns the result of the last action and the
/// events from all of them.
fn execute_schedule(mut cache: StepCache, schedule: &str) -> (ActionResult, Vec<ScheduleEvent>) {
    let mut state = SearchState::start(&mut cache);
    let (mut result, mut events) = (ActionResult::Continues, Vec::new());
    for description in schedule.split("; ") {
        assert_eq!(result, ActionResult::Continues, "before {description}");
        let mut actions = Vec::new();
        enabled_actions(&state, &cache, &mut actions);
        let action = actions.into_iter().rfind(|action| action.describe(&state) == description);
        result = action.expect(description).execute(&mut state, &mut cache, Some(&mut events));
    }
    (result, events)
}
