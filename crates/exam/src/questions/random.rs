//! An unlimited supply of randomly generated questions.

use cluster::Unreachable;
use raft::{Index, ServerSet, Term};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;

use crate::judge::ImpossibleLogs;
use crate::scenario::leaders::{LeaderTerm, LeaderTerms};
use crate::scenario::replication::Copies;
use crate::task::{ExamQuestion, Justification, Task};
use crate::topic::Topic;

/// The maximum number of attempts to generate a question. About one attempt in three succeeds.
const MAX_ATTEMPTS: usize = 1_000;

/// A function that tries to generate a question.
type GenerateFn = fn(&mut Generator) -> Option<Task>;

/// The kinds of questions. Rooms and links refer to questions by number, so any edit to this file
/// must keep generating the same question for each number.
const KINDS: [(Topic, GenerateFn); 5] = [
    (Topic::Logs, Generator::possible_logs),
    (Topic::Logs, Generator::impossible_logs),
    (Topic::Elections, Generator::election_winners),
    (Topic::Safety, Generator::safe_entries),
    (Topic::Clients, Generator::partial_replication),
];

/// Generates the question with this number. Returns `None` if every attempt fails, which has never
/// been observed.
pub(crate) fn random(number: u64) -> Option<Task> {
    let mut generator = Generator::new(number);
    let (_, generate) = KINDS[generator.below(KINDS.len())];
    (0..MAX_ATTEMPTS).find_map(|_| generate(&mut generator))
}

/// Returns the topic of question `number`. This is cheaper than generating the question.
pub(crate) fn topic_of(number: u64) -> Topic {
    KINDS[Generator::new(number).below(KINDS.len())].0
}

/// A seeded source of random choices.
pub(crate) struct Generator(Pcg32);

impl Generator {
    pub(crate) fn new(seed: u64) -> Self {
        Self(Pcg32::new(seed, 0))
    }

    pub(crate) fn below(&mut self, bound: usize) -> usize {
        self.0.next_u32() as usize % bound
    }

    fn cluster_size(&mut self) -> usize {
        [3, 5, 5][self.below(3)]
    }

    fn possible_logs(&mut self) -> Option<Task> {
        self.after_leaders(ExamQuestion::CanOccur)
    }

    fn election_winners(&mut self) -> Option<Task> {
        self.after_leaders(ExamQuestion::CanWin)
    }

    fn safe_entries(&mut self) -> Option<Task> {
        self.after_leaders(ExamQuestion::IsSafe)
    }

    fn after_leaders(&mut self, question: ExamQuestion) -> Option<Task> {
        let servers = self.cluster_size();
        let leader_terms = self.leader_terms(servers);
        Task::from_leader_terms(question, servers, &leader_terms, is_worth_asking)
    }

    /// Generates impossible logs. We take the logs from a simulated run and change the term of one
    /// entry.
    fn impossible_logs(&mut self) -> Option<Task> {
        let Task { term, mut logs, .. } = self.possible_logs()?;
        let nth = self.below(logs.len());
        let log = &mut logs[nth];
        let index = self.below(log.len().max(1));
        *log.get_mut(index)? = 1 + self.below(term as usize) as Term;
        let task = Task::impossible(term, logs)
            .filter(|task| task.logs.iter().all(|log| log.is_sorted()))?;
        // Logs that imply two leaders in one term are easy to spot, so keep only one in eight of
        // them. That gives us more of the harder cases, in which some leader could not have won its
        // election.
        let is_obvious = matches!(
            task.justification,
            Justification::Forbidden(ImpossibleLogs::Cluster(Unreachable::TwoLeaders(_)))
        );
        (!is_obvious || self.below(8) == 0).then_some(task)
    }

    fn partial_replication(&mut self) -> Option<Task> {
        let servers = self.cluster_size();
        // Store the entry on a majority, so that the answer depends on the acknowledgments.
        let stored = servers / 2 + self.below(servers.div_ceil(2));
        let (confirmed, reelected) = (self.below(stored + 1), self.below(4) == 0);
        Task::from_replication(Copies { servers, stored, confirmed, reelected })
    }

    fn leader_terms(&mut self, servers: usize) -> LeaderTerms {
        let count = 3 + self.below(2);
        let mut leader_terms: Vec<LeaderTerm> =
            (0..count).map(|_| self.leader_term(servers)).collect();
        // All logs start with the same entry, as in the paper's figures.
        let first = &mut leader_terms[0];
        first.entries = first.entries.max(1);
        let others = ServerSet::first(servers).without(first.leader);
        first.reached = others.iter().map(|follower| (follower, 1)).collect();
        LeaderTerms(leader_terms)
    }

    fn leader_term(&mut self, servers: usize) -> LeaderTerm {
        let all: Vec<_> = ServerSet::first(servers).iter().collect();
        let leader = all[self.below(servers)];
        let entries = self.below(3);
        let mut reached = Vec::new();
        for follower in all.into_iter().filter(|follower| *follower != leader) {
            if self.below(2) == 0 {
                reached.push((follower, 1 + self.below(5) as Index));
            }
        }
        LeaderTerm { leader, entries, reached }
    }
}

/// Returns whether there are at least three different logs and none is too long to read.
fn is_worth_asking(logs: &[Vec<Term>]) -> bool {
    let mut distinct = logs.to_vec();
    distinct.sort_unstable();
    distinct.dedup();
    distinct.len() >= 3 && distinct.iter().all(|log| log.len() <= 8)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::judge::{next_elections, safe_up_to};
    use crate::scenario::simulation::{Election, Simulation};

    #[test]
    fn every_later_leader_has_the_safe_entries() {
        let mut generator = Generator::new(0);
        let (mut later_leaders, mut safe_entries) = (0, 0);
        for _ in 0..300 {
            let servers = generator.cluster_size();
            let leader_terms = generator.leader_terms(servers);
            let mut simulation = Simulation::new(servers).expect("the cluster size is valid");
            let past_elections = simulation.play(&leader_terms).unwrap_or_default();
            if past_elections.is_empty()
                || past_elections.iter().any(|election| !election.is_won(servers))
            {
                continue;
            }
            let elections = next_elections(&simulation).expect("any server can start an election");
            let won = |election: &&Election| election.is_won(servers);
            let winners: ServerSet =
                elections.iter().filter(won).map(|election| election.leader).collect();
            let logs = simulation.logs();
            let (safe, _) = safe_up_to(&logs, winners);
            let first = winners.iter().next().expect("some server can win");
            let safe_prefix = &logs[first.slot()][..safe as usize];
            safe_entries += safe_prefix.len();
            for _ in 0..5 {
                let leader_term = generator.leader_term(servers);
                let next = simulation
                    .clone()
                    .elect(leader_term.leader)
                    .expect("any server can start an election");
                if next.is_won(servers) {
                    simulation
                        .play(&LeaderTerms(vec![leader_term]))
                        .expect("the winner can replicate");
                    let leader_log = &simulation.logs()[next.leader.slot()];
                    assert!(
                        leader_log.starts_with(safe_prefix),
                        "{logs:?}: {} lacks {safe_prefix:?}",
                        next.leader
                    );
                    later_leaders += 1;
                }
            }
        }
        assert!(later_leaders > 300 && safe_entries > 100, "{later_leaders} {safe_entries}");
    }
}
