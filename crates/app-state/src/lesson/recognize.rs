//! Detects that the user has performed the steps that a lesson page asks for. The steps may be done
//! in any order, and with any controls that have the same effect as the page's script lines.

use cluster::{Cluster, Envelope};
use script::{Instruction, MessageFilter, MessageOp, Runner, Selector, Statement};

use super::reading::{Reading, strip_you_prefix};
use crate::history::Timeline;
use crate::script_line::PageProgress;

/// The extent to which a user's command does the work of a script line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Coverage {
    /// The command does everything that the line does.
    All,
    /// The line affects several messages or links, and the command handles only some of them.
    Part,
}

impl Reading {
    /// Returns the progress that the user has made on the page, if any. `commands_start` is the
    /// position where the user's commands began.
    pub(super) fn recognize(
        &self,
        timeline: &Timeline,
        commands_start: Option<u64>,
    ) -> Option<PageProgress> {
        if self.current_page().withholds_solution() {
            return self.progress_at_goal(timeline);
        }
        self.progress_after_next_line(timeline.cluster())
            .or_else(|| self.progress_at_goal(timeline))
            .or_else(|| self.progress_after_commands(timeline, commands_start?))
    }

    /// Returns the progress after the next line, if that line would produce exactly `cluster`.
    fn progress_after_next_line(&self, cluster: &Cluster) -> Option<PageProgress> {
        let next =
            self.next_line().filter(|line| strip_you_prefix(&line.command).has_a_button())?;
        let mut runner = Runner::clone(&self.current.runner);
        runner.run_line(next, &mut Vec::new()).ok()?;
        (runner.cluster() == cluster).then(|| self.current.progress.with_next())
    }

    /// Returns a progress value that marks the whole page as done, provided that the user has
    /// reached the page's goal without using more commands than the page allows.
    fn progress_at_goal(&self, timeline: &Timeline) -> Option<PageProgress> {
        let goal = self.goal()?;
        let is_over_limit =
            self.limits().is_some_and(|it| it.exceeded_by(&self.commands_used(timeline)).is_some());
        let is_reached = !is_over_limit && goal.hold(timeline.cluster());
        is_reached.then(|| PageProgress::up_to(self.current_page().lines.len()))
    }

    /// Returns the progress that results from the simulation steps recorded since position `from`.
    /// Returns `None` unless each step matches a remaining line of the page and the lesson can
    /// still be completed.
    fn progress_after_commands(&self, timeline: &Timeline, from: u64) -> Option<PageProgress> {
        // Skip the steps that the lesson has already counted, for example a step that was still
        // being animated when the user acted.
        let (from, to) = (from.max(self.current.cursor.position), timeline.position());
        let steps = timeline.past().iter().filter(|step| (from..to).contains(&step.position));
        let before: Vec<_> = steps.map(|step| &step.before).collect();
        if before.is_empty() || before.len() as u64 != to - from {
            return None;
        }
        let (lines, cluster) = (&self.current_page().lines, timeline.cluster());
        let mut runner = Runner::clone(&self.current.runner);
        let mut candidates = vec![self.current.progress.clone()];
        for (before, after) in before.iter().zip(before[1..].iter().chain([&cluster])) {
            runner.adopt(Cluster::clone(before));
            let mut covered: Vec<_> =
                lines.iter().map(|line| coverage(&line.command, &runner, after)).collect();
            // The task on screen names the leader at the checkpoint, which may have been replaced.
            if let Some(task) = self.next_task() {
                let next = &mut covered[self.current.progress.next()];
                *next = next.or_else(|| coverage(task, &runner, after));
            }
            candidates = candidates.iter().flat_map(|it| successors(it, lines, &covered)).collect();
            if candidates.is_empty() {
                return None;
            }
        }
        candidates.into_iter().find(|progress| self.can_finish(progress, cluster))
    }

    /// Returns whether the lesson can continue from its last checkpoint. It may not if the run was
    /// saved before the lesson's script changed.
    pub(crate) fn fits(&self, timeline: &Timeline) -> bool {
        let (cursor, mut timeline) = (self.cursor(), timeline.clone());
        if !timeline.switch_to(cursor.branch) {
            return false;
        }
        timeline.clear_cache();
        timeline.seek(cursor.position);
        timeline.idle_until(cursor.at);
        timeline.set_mode(cursor.mode);
        let (saved, scripted) = (timeline.cluster(), self.current.runner.cluster());
        // A challenge may be solved with any settings, and the next one has its own cluster.
        let is_alike = self.current_page().goal().is_some()
            || self.has_adopted_cluster()
            || saved.settings() == scripted.settings();
        **saved == *scripted || (is_alike && self.can_finish(&self.current.progress, saved))
    }

    /// Returns whether the lesson still uses the cluster that was on screen when it began, as one that starts
    /// without commands does.
    fn has_adopted_cluster(&self) -> bool {
        let pages = &self.lesson.pages[..=self.current.page];
        let mut lines = pages.iter().flat_map(|page| page.lines.iter());
        pages[0].lines.is_empty()
            && !lines.any(|line| matches!(line.command, Instruction::Cluster(_)))
    }

    /// Returns whether the rest of this page and all later pages run without error on `cluster`.
    fn can_finish(&self, progress: &PageProgress, cluster: &Cluster) -> bool {
        let mut runner = self.runner_on(cluster);
        let (page, later_pages) =
            (self.current_page(), &self.lesson.pages[self.current.page + 1..]);
        let pending = (0..page.lines.len()).filter(|nth| progress.is_pending(*nth, &page.lines));
        let rest = pending.map(|nth| &page.lines[nth]);
        let mut lines = rest.chain(later_pages.iter().flat_map(|page| page.lines.iter()));
        lines.all(|line| runner.run_line(line, &mut Vec::new()).is_ok())
    }
}

/// Returns every state that `progress` could be in after one command. `covered` says how much of
/// each line the command accomplishes.
fn successors(
    progress: &PageProgress,
    lines: &[Statement],
    covered: &[Option<Coverage>],
) -> Vec<PageProgress> {
    let pending = (0..lines.len()).filter(|nth| progress.is_pending(*nth, lines));
    let mut successors: Vec<PageProgress> = pending
        .filter_map(|nth| {
            Some(match covered[nth]? {
                Coverage::All => progress.with(nth),
                Coverage::Part => progress.out_of_order(),
            })
        })
        .collect();
    successors.dedup();
    successors
}

/// Returns how much of `instruction` is accomplished by the change from `before` to `after`. Any
/// message that matches the instruction's filter counts, not only the one that the lesson would
/// pick.
fn coverage(instruction: &Instruction, before: &Runner, after: &Cluster) -> Option<Coverage> {
    let instruction = strip_you_prefix(instruction).resolved(before.cluster());
    if instruction.has_a_button() {
        let goal = cluster_after(instruction, before)?;
        if goal == *after {
            return Some(Coverage::All);
        }
        if let Some(coverage) = link_coverage(before.cluster(), after, &goal) {
            return Some(coverage);
        }
    }
    let (verb, filter, coverage) = match instruction {
        Instruction::Messages(verb, Selector::Newest(filter)) => (*verb, *filter, Coverage::All),
        Instruction::Messages(verb, Selector::Matching(filter)) => {
            (*verb, *filter, if filter.names_one_link() { Coverage::All } else { Coverage::Part })
        }
        Instruction::Settle => (MessageOp::Deliver, MessageFilter::default(), Coverage::Part),
        _ => return None,
    };
    let single = |message: &Envelope| Instruction::Messages(verb, Selector::Number(message.id));
    let mut matching =
        before.cluster().network().envelopes().iter().filter(|it| filter.matches(it));
    matching
        .any(|it| cluster_after(&single(it), before).as_ref() == Some(after))
        .then_some(coverage)
}

fn cluster_after(instruction: &Instruction, before: &Runner) -> Option<Cluster> {
    let mut runner = before.clone();
    runner.run(instruction, &mut Vec::new()).ok()?;
    Some(runner.into_cluster())
}

/// Compares the links that changed from `before` to `after` with the changes needed to reach
/// `goal`. Returns `None` if no link changed or a wrong one did. This lets the user create a
/// partition by cutting its links one at a time.
fn link_coverage(before: &Cluster, after: &Cluster, goal: &Cluster) -> Option<Coverage> {
    let servers = || after.servers().iter();
    let links: Vec<_> = servers().flat_map(|from| servers().map(move |to| (from, to))).collect();
    let link_differs = |one: &Cluster, other: &Cluster, (from, to)| {
        one.network().is_cut(from, to) != other.network().is_cut(from, to)
    };
    let mut changed = links.iter().filter(|link| link_differs(before, after, **link)).peekable();
    changed.peek()?;
    let is_subset = changed.all(|link| !link_differs(after, goal, *link));
    let is_complete = !links.iter().any(|link| link_differs(after, goal, *link));
    is_subset.then_some(if is_complete { Coverage::All } else { Coverage::Part })
}
