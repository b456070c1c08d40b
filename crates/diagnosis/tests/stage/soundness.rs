//! Checks that an entry that is said to be safe is never lost, and that one that is said to be lost
//! never returns. The verdicts are compared with what a hostile network, or the model checker, makes
//! of the cluster afterwards.

use std::collections::BTreeSet;

use cluster::{Cluster, Command, Settings, Violation};
use diagnosis::{Commitment, Durability, Prospect, committed_term};
use raft::{BreakableRule, BrokenRules, EntryId, Index, Server, ServerId, Term};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;
use search::{Model, Outcome, Search, SearchGoal};
use test_support::cases::{all_cases, has_fresh_seeds, seeds};
use test_support::{s, value};

use super::experiments::after;
use super::navigation::explore;
use super::sentences::describe;

/// A cluster with every verdict that has been given on its entries.
#[derive(Clone)]
struct Run {
    cluster: Cluster,
    context: String,
    safe: BTreeSet<(Index, Term)>,
    lost: BTreeSet<(Index, Term)>,
    /// The uncommitted entries that are on a majority, and that no log as it is now could outvote.
    seemingly_safe: Vec<Durability>,
    /// Whether the run is outside Raft's fault model, so that only the verdict "safe" promises anything.
    is_damaged: bool,
}

impl Run {
    fn new(cluster: &Cluster, context: &str) -> Self {
        let cluster = after(&after(cluster, &Command::Hold), &Command::Heal);
        let (safe, lost) = Default::default();
        let (context, is_damaged) = (context.to_owned(), !cluster.is_within_fault_model());
        let mut run = Self { cluster, context, safe, lost, seemingly_safe: Vec::new(), is_damaged };
        run.observe();
        run
    }

    /// Records the current verdicts, and compares the earlier ones with the cluster.
    fn observe(&mut self) {
        let (cluster, context) = (&self.cluster, &self.context);
        let logs = cluster.nodes().iter().flat_map(|node| node.persistent().log.iter());
        let entries: BTreeSet<_> = logs.map(|(id, _)| (id.index, id.term)).collect();
        self.seemingly_safe.clear();
        for id @ (index, term) in entries {
            let claim = Durability::of(cluster, EntryId { index, term }).expect("the entry exists");
            let is_committed = matches!(claim.commitment, Commitment::Committed(_));
            match claim.prospect {
                Prospect::Safe => _ = self.safe.insert(id),
                _ if self.is_damaged => {}
                _ if is_committed || self.safe.contains(&id) => {
                    panic!("{context}: {claim:?}\n{}", describe(cluster))
                }
                Prospect::Lost(_) => _ = self.lost.insert(id),
                _ => {}
            }
            let is_outvoted =
                matches!(claim.prospect, Prospect::Outvoted { .. } | Prospect::Lost(_));
            let is_open = claim.count.is_majority() && !is_committed && !is_outvoted;
            if is_open || (self.is_damaged && claim.prospect == Prospect::Safe) {
                self.seemingly_safe.push(claim);
            }
        }
        for &(index, term) in &self.safe {
            let is_kept = committed_term(cluster, index).is_none_or(|found| found == term);
            // A deposed leader can count a false acknowledgment from a run's damaged past. It then
            // commits a rival, but that is the entry that is lost: the newer leader has this one.
            let is_rival_lost = matches!(cluster.violation(), Some(Violation::LeaderLacks { leader, .. })
                if cluster.nodes()[leader.slot()].persistent().log.term_at(index) == Some(term));
            assert!(is_kept || is_rival_lost, "{context}: {index}@{term} was lost");
        }
        assert!(self.safe.is_disjoint(&self.lost), "{context}: a lost entry returned");
        // The checker also blames a leader that was wiped before the entry existed, which loses nothing.
        let is_excused = |violation: &&Violation| match violation {
            Violation::LeaderLacks { leader, id, .. }
                if cluster.nodes()[leader.slot()].is_leader() =>
            {
                self.is_damaged && !self.safe.contains(&(id.index, id.term))
            }
            _ => self.is_damaged,
        };
        let violation = cluster.violation().filter(|violation| !is_excused(violation));
        assert_eq!(violation, None, "{context}\n{}", describe(cluster));
    }

    fn apply(&mut self, command: &Command) {
        if self.cluster.apply(command, &mut Vec::new()).is_ok() {
            self.observe();
        }
    }

    /// Delivers the newest message on a link and on its way back, for a number of one-way trips. Older
    /// messages stay in flight, and may arrive much later.
    fn exchange(&mut self, caller: ServerId, peer: ServerId, trips: usize) {
        for (from, to) in [(caller, peer), (peer, caller)].into_iter().cycle().take(trips) {
            self.apply(&Command::FinishWrite(from));
            let mut in_flight = self.cluster.network().envelopes().iter();
            let newest = in_flight.rfind(|envelope| (envelope.from, envelope.to) == (from, to));
            let Some(id) = newest.map(|envelope| envelope.id) else { return };
            self.apply(&Command::Deliver(id));
        }
    }

    /// Makes a server a candidate in a term that nobody has reached.
    fn campaign(&mut self, candidate: ServerId) {
        if self.cluster.nodes()[candidate.slot()].is_leader() {
            self.apply(&Command::FinishWrite(candidate));
            self.apply(&Command::Crash(candidate));
        }
        self.apply(&Command::Restart(candidate));
        let terms = || self.cluster.nodes().iter().map(|node| node.persistent().current_term);
        let own = self.cluster.nodes()[candidate.slot()].persistent().current_term;
        for _ in own..=terms().max().unwrap_or(0) {
            self.apply(&Command::Timeout(candidate));
        }
        self.apply(&Command::FinishWrite(candidate));
    }

    /// Does its best to replace an entry, and returns whether it has succeeded. Every leader without the
    /// entry writes, every message that is not from a holder arrives, and every other server campaigns.
    fn overthrow(mut self, claim: &Durability) -> bool {
        let (servers, id) = (self.cluster.servers(), (claim.entry.index, claim.entry.term));
        let rivals = servers.difference(claim.holders);
        for envelope in self.cluster.network().envelopes().to_vec() {
            if rivals.contains(envelope.from) || envelope.message.kind().is_reply() {
                self.apply(&Command::Deliver(envelope.id));
            }
        }
        for rival in rivals.iter() {
            if self.cluster.nodes()[rival.slot()].is_leader() {
                self.apply(&Command::Request(Some(rival), value("y")));
            }
            self.campaign(rival);
            servers.without(rival).iter().for_each(|peer| self.exchange(rival, peer, 2));
            if self.cluster.nodes()[rival.slot()].is_leader() {
                self.apply(&Command::Request(Some(rival), value("z")));
                servers.without(rival).iter().for_each(|peer| self.exchange(rival, peer, 40));
            }
        }
        self.lost.contains(&id)
            || committed_term(&self.cluster, id.0).is_some_and(|term| term != id.1)
    }
}

/// Crashes servers, forces elections, and reorders and delays messages.
struct Adversary {
    random: Pcg32,
    /// How often it tried to overthrow a safe entry that was not committed.
    failed: usize,
    /// How often it overthrew an entry that seemed safe from the logs alone.
    succeeded: usize,
}

impl Adversary {
    fn new(seed: u64) -> Self {
        Self { random: Pcg32::new(seed, 1), failed: 0, succeeded: 0 }
    }

    fn below(&mut self, limit: usize) -> usize {
        self.random.next_u32() as usize % limit.max(1)
    }

    fn open(&mut self) -> Cluster {
        let mut settings =
            Settings { servers: [3, 3, 3, 4, 5][self.below(5)], ..Settings::default() };
        settings.raft.max_entries = [1, 1, 8][self.below(3)];
        settings.raft.no_op = self.below(6) == 0;
        settings.raft.single_server_changes = self.below(8) == 0;
        settings.raft.snapshot_at = (self.below(6) == 0).then_some(2);
        settings.disk_us = (self.below(4) == 0).then_some((1_000, 8_000));
        Cluster::new(settings).expect("the settings are valid")
    }

    fn disturb(&mut self, run: &mut Run, changes_members: bool) {
        let cluster = &run.cluster;
        let (count, members) = (cluster.nodes().len(), cluster.members());
        let server = s(self.below(count) + 1);
        let leaders: Vec<ServerId> = cluster.leaders().map(Server::id).collect();
        let leader = leaders.get(self.below(leaders.len())).copied();
        let in_flight = cluster.network().envelopes();
        let message = in_flight.get(self.below(in_flight.len())).map(|envelope| envelope.id);
        let mut caller = None;
        match (self.below(24), leader, message) {
            (0, _, Some(id)) => run.apply(&Command::Deliver(id)),
            (1, _, Some(id)) => run.apply(&Command::Duplicate(id)),
            (2, ..) => [Command::Crash(server), Command::Restart(server)]
                .iter()
                .for_each(|command| run.apply(command)),
            (3, ..) if changes_members => {
                let target = if members.contains(server) {
                    members.without(server)
                } else {
                    members.with(server)
                };
                run.apply(&Command::ChangeMembers(target));
            }
            (4..=7, Some(leader), _) => run.apply(&Command::Request(Some(leader), value("x"))),
            (8..=13, Some(leader), _) => {
                run.apply(&Command::Heartbeat(leader));
                caller = Some((leader, [1, 2, 3, 4, 6][self.below(5)]));
            }
            _ => {
                run.campaign(server);
                caller = Some((server, [1, 2, 2, 2][self.below(4)]));
            }
        }
        let Some((caller, trips)) = caller else { return };
        let peers: Vec<ServerId> = run.cluster.servers().without(caller).iter().collect();
        let first = self.below(peers.len());
        for peer in peers.iter().cycle().skip(first).take(count / 2) {
            run.exchange(caller, *peer, trips);
        }
    }

    /// Returns a cluster with all rules enabled, whose past has wipes or a disabled rule.
    fn damage(&mut self, context: &str) -> Cluster {
        let mut cluster = self.open();
        let rule = BreakableRule::ALL[self.below(BreakableRule::ALL.len())];
        cluster = after(&cluster, &Command::Break(rule));
        if self.below(2) == 0 {
            cluster = after(&cluster, &Command::Restore(rule));
        }
        for _ in 0..20 {
            let mut run = Run::new(&cluster, context);
            self.disturb(&mut run, true);
            cluster = run.cluster;
            let server = s(self.below(cluster.nodes().len()) + 1);
            cluster = match self.below(12) {
                0 => after(&cluster, &Command::Wipe(server)),
                1 | 2 => {
                    let is_member = |_: &ServerId| self.below(2) == 0;
                    let members = cluster.servers().iter().filter(is_member).collect();
                    after(&cluster, &Command::ChangeMembers(members))
                }
                _ => cluster,
            };
        }
        after(&cluster, &Command::Restore(rule))
    }

    /// Disturbs a run, and tries to overthrow each entry whenever it seems safe under a new verdict.
    fn attack(&mut self, mut run: Run, disturbances: usize) {
        let (changes_members, mut tried) = (self.below(4) == 0, Vec::new());
        for _ in 0..disturbances {
            for claim in &run.seemingly_safe {
                if !tried.contains(&(claim.entry, claim.prospect)) {
                    tried.push((claim.entry, claim.prospect));
                    self.succeeded += usize::from(run.clone().overthrow(claim));
                    self.failed += usize::from(claim.prospect == Prospect::Safe);
                }
            }
            self.disturb(&mut run, changes_members);
        }
    }
}

#[test]
fn no_hostile_run_refutes_a_verdict() {
    let mut adversary = Adversary::new(seeds(0..1).sum());
    for nth in 0..all_cases(1_500).cases {
        let run = Run::new(&adversary.open(), &format!("run {nth}"));
        adversary.attack(run, 25);
    }
    // The second count shows that the adversary would refute a verdict that looks only at the logs.
    let Adversary { failed, succeeded, .. } = adversary;
    println!("{failed} safe entries withstood, {succeeded} others did not");
    assert!((failed > 300 && succeeded > 5) || has_fresh_seeds());
}

#[test]
fn a_vote_that_a_wiped_server_has_forgotten_makes_no_entry_safe() {
    let cluster = Cluster::new(Settings { servers: 3, ..Settings::default() });
    let mut run = Run::new(&cluster.expect("the settings are valid"), "a forgotten vote");
    run.campaign(s(2));
    run.exchange(s(2), s(3), 2);
    // S3 votes for S1 in term 2, and both forget that.
    run.campaign(s(1));
    run.exchange(s(1), s(3), 1);
    let vote = run.cluster.network().envelopes().last().expect("S3 has replied").id;
    run.is_damaged = true;
    [1, 3].iter().for_each(|server| run.apply(&Command::Wipe(s(*server))));
    run.apply(&Command::Request(Some(s(2)), value("x")));
    run.exchange(s(2), s(3), 8);
    let entry = EntryId { index: 1, term: 1 };
    let prospect = |run: &Run| Durability::of(&run.cluster, entry).map(|claim| claim.prospect);
    assert_ne!(prospect(&run), Some(Prospect::Safe));
    run.apply(&Command::Drop(vote));
    assert_eq!(prospect(&run), Some(Prospect::Safe));
}

/// Half of the servers get a new leader's entry. They block every election only until the deposed
/// leader, S1, removes one of them, for which it may need acknowledgments that are still in flight.
#[test]
fn a_deposed_leader_that_can_change_the_members_leaves_an_entry_on_half_of_them_unsafe() {
    let cases = [4, 6, 8].into_iter().flat_map(|size| [(size, true), (size, false)]);
    for (servers, is_single) in cases {
        let mut settings = Settings { servers, ..Settings::default() };
        (settings.raft.no_op, settings.raft.single_server_changes) = (true, is_single);
        let cluster = Cluster::new(settings).expect("the settings are valid");
        let mut run = Run::new(&cluster, &format!("{servers} servers, single: {is_single}"));
        let (all, old, new) = (cluster.servers(), s(1), s(servers));
        let removal = Command::ChangeMembers(all.without(new));
        run.campaign(old);
        for _round in ["votes", "no-op"] {
            all.without(old).iter().for_each(|peer| run.exchange(old, peer, 2));
        }
        if !is_single {
            run.apply(&removal);
            all.without(old).iter().for_each(|peer| run.exchange(old, peer, 1));
        }
        run.campaign(new);
        all.without(old).without(new).iter().for_each(|peer| run.exchange(new, peer, 2));
        (servers / 2 + 1..servers).for_each(|peer| run.exchange(new, s(peer), 1));
        let entry = run.cluster.nodes()[new.slot()].persistent().log.last();
        let claim = |run: &Run| Durability::of(&run.cluster, entry).expect("the entry exists");
        assert_eq!(claim(&run).holders.len(), servers / 2, "{}", run.context);

        let mut without_old = run.clone();
        without_old.apply(&Command::Crash(old));
        assert_eq!(claim(&without_old).prospect, Prospect::Safe, "{}", run.context);

        run.apply(&Command::Crash(new));
        if is_single {
            run.apply(&removal);
        }
        let claim = claim(&run);
        assert!(run.overthrow(&claim), "{claim:?}");
    }
}

#[test]
fn no_hostile_run_refutes_a_verdict_after_a_wipe_or_a_disabled_rule() {
    let mut adversary = Adversary::new(seeds(0..1).sum());
    for nth in 0..all_cases(600).cases {
        let context = format!("run {nth}");
        let cluster = adversary.damage(&context);
        adversary.attack(Run::new(&cluster, &context), 4);
    }
    assert!(adversary.failed > 100 || has_fresh_seeds(), "{}", adversary.failed);
}

#[test]
fn no_hostile_continuation_of_a_talk_refutes_a_verdict() {
    let mut adversary = Adversary::new(seeds(0..1).sum());
    explore(|state, context| {
        let cluster = state.cluster();
        let committed = cluster.safety().map_or(0, cluster::Safety::committed_len) as Index;
        if cluster.nodes().iter().any(|node| node.persistent().log.last_index() > committed) {
            adversary.attack(Run::new(cluster, context), 6);
        }
    });
    assert!(adversary.failed > 20 || has_fresh_seeds(), "{}", adversary.failed);
}

#[test]
fn no_entry_that_the_search_overwrites_was_called_safe() {
    // In the second and third goals, the entry is on a majority before it is lost.
    let goals = ["overwritten-entry", "lost-entry", "S1 log a@1 and S2 log a@1 then S2 log b@2"];
    for text in goals {
        let goal = SearchGoal::parse(text, 3).expect("the goal parses");
        let model = Model::for_goal(&goal, BrokenRules::default(), 3);
        let mut search = Search::until(goal, model).expect("the model is valid");
        let outcome = search.advance(u64::MAX);
        let Some(Outcome::Found(found)) = outcome else { panic!("{text}: {outcome:?}") };
        let mut runner = script::Runner::new();
        let mut run = Run::new(runner.cluster(), text);
        for line in script::lines(&found.script) {
            runner
                .run_line(&line.expect("the line parses"), &mut Vec::new())
                .expect("the line runs");
            run.cluster = runner.cluster().clone();
            run.observe();
        }
        assert!(!run.safe.contains(&(1, 1)), "{text}");
    }
}
