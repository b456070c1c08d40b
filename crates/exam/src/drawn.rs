//! Questions without end, drawn by chance.

use cluster::Unreachable;
use raft::{Index, ServerSet, Term};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;

use super::copies::Copies;
use super::judge::Forbidden;
use super::reigns::{Reign, Reigns};
use super::task::{ExamQuestion, Task, Why};

/// How often something is drawn until it makes a question. One in some three does.
const TRIES: usize = 1_000;

/// The question that is drawn with this number. `None` doesn't happen for any number that was tried.
pub(super) fn drawn(number: u64) -> Option<Task> {
    let mut chance = Chance(Pcg32::new(number, 0));
    let draw = [Chance::arising, Chance::impossible, Chance::winning, Chance::safe, Chance::copies]
        [chance.below(5)];
    (0..TRIES).find_map(|_| draw(&mut chance))
}

struct Chance(Pcg32);

impl Chance {
    fn below(&mut self, bound: usize) -> usize {
        self.0.next_u32() as usize % bound
    }

    fn servers(&mut self) -> usize {
        [3, 5, 5][self.below(3)]
    }

    fn arising(&mut self) -> Option<Task> {
        self.led(ExamQuestion::CanArise)
    }

    fn winning(&mut self) -> Option<Task> {
        self.led(ExamQuestion::CanWin)
    }

    fn safe(&mut self) -> Option<Task> {
        self.led(ExamQuestion::IsSafe)
    }

    fn led(&mut self, question: ExamQuestion) -> Option<Task> {
        let servers = self.servers();
        let reigns = self.reigns(servers);
        Task::about(question, servers, &reigns).filter(|task| is_worth_asking(&task.logs))
    }

    /// Logs that came about, but for one entry.
    fn impossible(&mut self) -> Option<Task> {
        let Task { term, mut logs, .. } = self.arising()?;
        let nth = self.below(logs.len());
        let log = &mut logs[nth];
        let place = self.below(log.len().max(1));
        *log.get_mut(place)? = 1 + self.below(term as usize) as Term;
        let task = Task::impossible(term, logs)
            .filter(|task| task.logs.iter().all(|log| log.is_sorted()))?;
        // Two leaders in one term are seen at once: more often it is the votes that forbid a table.
        let is_plain =
            matches!(task.why, Why::Forbidden(Forbidden::Table(Unreachable::TwoLeaders(_))));
        (!is_plain || self.below(8) == 0).then_some(task)
    }

    fn copies(&mut self) -> Option<Task> {
        let servers = self.servers();
        // So many that it is close.
        let stored = servers / 2 + self.below(servers.div_ceil(2));
        let (confirmed, led_again) = (self.below(stored + 1), self.below(4) == 0);
        Task::about_copies(Copies { servers, stored, confirmed, led_again })
    }

    fn reigns(&mut self, servers: usize) -> Reigns {
        let reigns = 3 + self.below(2);
        let mut reigns: Vec<Reign> = (0..reigns).map(|_| self.reign(servers)).collect();
        // All logs begin alike, as in the paper's figures.
        let first = &mut reigns[0];
        first.entries = first.entries.max(1);
        let others = ServerSet::first(servers).without(first.leader);
        first.reached = others.iter().map(|follower| (follower, 1)).collect();
        Reigns(reigns)
    }

    fn reign(&mut self, servers: usize) -> Reign {
        let all: Vec<_> = ServerSet::first(servers).iter().collect();
        let leader = all[self.below(servers)];
        let entries = self.below(3);
        let mut reached = Vec::new();
        for follower in all.into_iter().filter(|follower| *follower != leader) {
            if self.below(2) == 0 {
                reached.push((follower, 1 + self.below(5) as Index));
            }
        }
        Reign { leader, entries, reached }
    }
}

/// Whether there is something to think about: at least three different logs, none too long to read.
fn is_worth_asking(logs: &[Vec<Term>]) -> bool {
    let mut kinds = logs.to_vec();
    kinds.sort_unstable();
    kinds.dedup();
    kinds.len() >= 3 && kinds.iter().all(|log| log.len() <= 8)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::judge::{next_elections, safe_up_to};
    use crate::stage::{Election, Stage};

    #[test]
    fn what_is_called_safe_is_held_by_whoever_leads_afterward() {
        let mut chance = Chance(Pcg32::new(0, 0));
        let (mut led, mut safe_entries) = (0, 0);
        for _ in 0..300 {
            let servers = chance.servers();
            let reigns = chance.reigns(servers);
            let mut stage = Stage::new(servers).expect("so many servers can be");
            let past = stage.play(&reigns).unwrap_or_default();
            if past.is_empty() || past.iter().any(|election| !election.is_won(servers)) {
                continue;
            }
            let elections = next_elections(&stage).expect("everybody can stand");
            let won = |election: &&Election| election.is_won(servers);
            let winners: ServerSet =
                elections.iter().filter(won).map(|election| election.leader).collect();
            let logs = stage.logs();
            let (safe, _) = safe_up_to(&logs, winners);
            let first = winners.iter().next().expect("somebody can win");
            let kept = &logs[first.slot()][..safe as usize];
            safe_entries += kept.len();
            for _ in 0..5 {
                let reign = chance.reign(servers);
                let next = stage.clone().elect(reign.leader).expect("everybody can stand");
                if next.is_won(servers) {
                    stage.play(&Reigns(vec![reign])).expect("it leads");
                    let leaders = &stage.logs()[next.leader.slot()];
                    assert!(leaders.starts_with(kept), "{logs:?}: {} lacks {kept:?}", next.leader);
                    led += 1;
                }
            }
        }
        assert!(led > 300 && safe_entries > 100, "{led} {safe_entries}");
    }
}
