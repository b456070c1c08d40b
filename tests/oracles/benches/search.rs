//! Measures the model checker: states generated per second of CPU time on one core, duplicates
//! included, and the cost of finding each counterexample.
//!
//! For comparison, stateright explores the same model in the same run, with our servers as its
//! actors and the same bounds and events: any message can be delivered, any election timer can
//! expire, and a client can send a request to a leader. The properties given to stateright see only
//! the current state, while ours see the whole history. stateright does no symmetry reduction over
//! server IDs here, so it generates more states.

#[cfg(not(target_arch = "wasm32"))]
mod native {
    use std::borrow::Cow;
    use std::hash::{Hash, Hasher};
    use std::sync::{Arc, LazyLock};
    use std::time::Instant;

    use raft::{
        BreakableRule, BrokenRules, Config, Effect, Input, MAX_SERVERS, Message, Persistent, Role,
        Server, ServerId, ServerSet, Value,
    };
    use rand_pcg::Pcg32;
    use search::{Bounds, Granularity, Model, Outcome, Search, SearchGoal};
    use stateright::actor::{Actor, ActorModel, ActorModelState, Id, Network, Out, model_timeout};
    use stateright::{Checker, Expectation, Model as _};

    fn print_line(line: &str) {
        println!("{line}");
    }

    /// The number of runs. The median is reported.
    const RUNS: usize = 3;

    const SERVERS: usize = 3;

    /// The limit on stateright's states. With two terms it would otherwise run out of memory.
    const MAX_STATES: usize = 500_000;

    const REQUESTS: u8 = 1;

    pub fn main() {
        let ours = median(|| rate(|| our_states(2)));
        print_line(&format!("search, two terms, generated states/s: {:.0}", ours));
        let theirs = median(|| rate(|| stateright_states(2)));
        print_line(&format!("stateright, two terms, generated states/s: {:.0}", theirs));
        print_line(&format!("search against stateright, two terms, rate: {:.2}", ours / theirs));
        let (ours, theirs) = (our_states(1), stateright_states(1));
        print_line(&format!("search, one term, exhaustive, generated states: {ours}"));
        print_line(&format!("stateright, one term, exhaustive, generated states: {theirs}"));
        for goal in ["lost-entry", "committed \"abc\"", "read \"ab\""] {
            let ours = median(|| rate(|| states_until(goal)));
            print_line(&format!("search until {goal}, 5 servers, generated states/s: {ours:.0}"));
        }
        for rule in BreakableRule::ALL {
            for servers in [3, 5] {
                report_counterexample(rule, servers);
            }
        }
    }

    fn report_counterexample(rule: BreakableRule, servers: usize) {
        let model = Model::for_rules([rule].into_iter().collect(), servers);
        if model.is_about_liveness_only() && servers > 3 {
            return;
        }
        let start = Instant::now();
        let mut search = Search::new(model).expect("the model is valid");
        let outcome = search.advance(u64::MAX).expect("the search terminates").clone();
        let (spent_ms, progress) = (start.elapsed().as_secs_f64() * 1e3, search.progress());
        let name = format!("{}, {servers} servers", rule.name());
        if let Outcome::Found(found) = outcome {
            print_line(&format!("{name}, actions: {}", found.actions.len()));
            print_line(&format!("{name}, events: {}", found.events.len()));
        }
        print_line(&format!("{name}, states: {}", progress.states));
        print_line(&format!("{name}, MB: {:.1}", progress.bytes as f64 / f64::from(1 << 20)));
        print_line(&format!("{name}, ms: {spent_ms:.1}"));
    }

    /// Returns the median of several measurements.
    fn median(measure: impl Fn() -> f64) -> f64 {
        let mut runs: Vec<f64> = (0..RUNS).map(|_| measure()).collect();
        runs.sort_by(f64::total_cmp);
        runs[RUNS / 2]
    }

    fn rate(states: impl Fn() -> u64) -> f64 {
        let start = cpu_seconds();
        let states = states();
        states as f64 / (cpu_seconds() - start)
    }

    /// Returns the CPU time of all threads, including finished ones, because stateright uses its
    /// own thread. The resolution is 10 ms. Falls back to wall-clock time if the system does not
    /// report it.
    fn cpu_seconds() -> f64 {
        static START: LazyLock<Instant> = LazyLock::new(Instant::now);
        let in_ticks = || {
            let text = std::fs::read_to_string("/proc/self/stat").ok()?;
            let (_, fields) = text.rsplit_once(')')?;
            // User and system time are fields 14 and 15.
            let times = fields.split_whitespace().skip(11).take(2);
            Some(times.filter_map(|ticks| ticks.parse::<f64>().ok()).sum::<f64>())
        };
        in_ticks().map_or_else(|| START.elapsed().as_secs_f64(), |ticks| ticks / 100.0)
    }

    fn states_until(conditions: &str) -> u64 {
        let goal = SearchGoal::parse(conditions, 5).expect("the conditions are valid");
        let model = Model::for_goal(&goal, BrokenRules::default(), 5);
        let mut search = Search::until(goal, model).expect("the model is valid");
        search.advance(MAX_STATES as u64);
        search.progress().generated
    }

    fn our_states(terms: u8) -> u64 {
        let bounds = Bounds { terms, requests: REQUESTS, ..Bounds::default() };
        let model = Model {
            granularity: Granularity::SingleEvents,
            bounds,
            ..Model::for_rules(BrokenRules::default(), SERVERS)
        };
        let mut search = Search::new(model).expect("the model is valid");
        assert!(matches!(search.advance(u64::MAX), Some(Outcome::Exhausted(_))));
        search.progress().generated
    }

    /// One of our servers as a stateright actor.
    struct Peer;

    #[derive(Clone, PartialEq, Debug)]
    struct Node {
        server: Server,
        /// The number of requests that the server has accepted.
        requests: u8,
    }

    #[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
    enum PeerTimer {
        Election,
        Request,
    }

    impl Hash for Node {
        fn hash<H: Hasher>(&self, state: &mut H) {
            let volatile = self.server.volatile();
            self.server.persistent().hash(state);
            self.requests.hash(state);
            (volatile.commit_index, volatile.last_applied).hash(state);
            volatile.state_machine.hash(state);
            match self.server.role() {
                Role::Follower { .. } => 0_u8.hash(state),
                Role::PreCandidate(_) => 1_u8.hash(state),
                Role::Candidate(candidate) => candidate.votes.hash(state),
                Role::Leader(leader) => {
                    for progress in &leader.progress {
                        (progress.next_index, progress.match_index).hash(state);
                    }
                }
            }
        }
    }

    impl Node {
        fn step(&mut self, input: Input<'_>, out: &mut Out<Peer>) {
            let mut events = Vec::new();
            self.server.step(0, input, &mut events);
            for event in events {
                if let Effect::Sent { to, message, .. } = event.effect {
                    out.send(Id::from(to.slot()), message);
                }
            }
        }
    }

    fn server_id(id: Id) -> ServerId {
        ServerId::new(usize::from(id) + 1).expect("there are at most 9 actors")
    }

    impl Actor for Peer {
        type Msg = Message;
        type State = Node;
        type Timer = PeerTimer;
        type Random = ();
        type Storage = ();

        fn on_start(&self, id: Id, _: &Option<()>, out: &mut Out<Self>) -> Node {
            out.set_timer(PeerTimer::Election, model_timeout());
            out.set_timer(PeerTimer::Request, model_timeout());
            let members = ServerSet::first(SERVERS);
            let (persistent, random) = (Persistent::default(), Pcg32::new(0, 0));
            let config = Config::default();
            let server = Server::start(server_id(id), members, config, persistent, random, 0);
            Node { server, requests: 0 }
        }

        fn on_msg(
            &self,
            _: Id,
            state: &mut Cow<'_, Node>,
            from: Id,
            message: Message,
            out: &mut Out<Self>,
        ) {
            let input = Input::Receive { from: server_id(from), message: &message };
            state.to_mut().step(input, out);
        }

        fn on_timeout(
            &self,
            _: Id,
            state: &mut Cow<'_, Node>,
            timer: &PeerTimer,
            out: &mut Out<Self>,
        ) {
            out.set_timer(timer.clone(), model_timeout());
            match timer {
                PeerTimer::Election if state.server.is_leader() => {}
                PeerTimer::Election => state.to_mut().step(Input::ForceElection, out),
                PeerTimer::Request if state.server.is_leader() => {
                    let node = state.to_mut();
                    node.requests += 1;
                    node.step(Input::Request(Value::new("a").expect("the value is valid")), out);
                }
                PeerTimer::Request => {}
            }
        }
    }

    fn stateright_states(terms: u8) -> u64 {
        type State = ActorModelState<Peer, ()>;
        fn is_within_bounds(terms: &u8, state: &State) -> bool {
            let nodes = &state.actor_states;
            let in_terms = |it: &Arc<Node>| it.server.current_term() <= u64::from(*terms);
            nodes.iter().all(in_terms) && nodes.iter().map(|it| it.requests).sum::<u8>() <= REQUESTS
        }
        fn has_one_leader_per_term(state: &State) -> bool {
            let mut terms = [0; MAX_SERVERS];
            let leaders = state.actor_states.iter().filter(|it| it.server.is_leader());
            leaders.into_iter().all(|leader| {
                let count = &mut terms[leader.server.current_term() as usize];
                *count += 1;
                *count == 1
            })
        }
        fn applied_entries_agree(state: &State) -> bool {
            let applied = |nth: usize| state.actor_states[nth].server.applied();
            (0..SERVERS).all(|one| {
                (0..one).all(|other| applied(one).zip(applied(other)).all(|(a, b)| a == b))
            })
        }
        let checker = ActorModel::<Peer, u8, ()>::new(terms, ())
            .actors((0..SERVERS).map(|_| Peer))
            .init_network(Network::new_unordered_nonduplicating([]))
            .within_boundary(is_within_bounds)
            .property(Expectation::Always, "election-safety", |_, it| has_one_leader_per_term(it))
            .property(Expectation::Always, "state-machine-safety", |_, it| {
                applied_entries_agree(it)
            })
            .checker()
            .threads(1)
            .target_state_count(MAX_STATES)
            .spawn_bfs()
            .join();
        checker.assert_properties();
        checker.state_count() as u64
    }
}

fn main() {
    // stateright needs threads, so this only runs natively.
    #[cfg(not(target_arch = "wasm32"))]
    native::main();
}
