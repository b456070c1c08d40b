//! The parts of the UI that the current lesson page is about.

use std::rc::Rc;

use cluster::{Cluster, Command, Envelope, EnvelopeId};
use lesson::{Block, CardPart, Inline, Landmark, Target};
use raft::{BreakableRule, Index, ServerId};
use script::Instruction;

use super::reading::{Reading, strip_you_prefix};

impl Reading {
    /// Returns the UI elements that the page's text highlights. A control invites the user to act,
    /// so it waits while a question is open, and it leaves with its task.
    #[must_use]
    pub fn text_targets(&self) -> Vec<Target> {
        let is_due = |control: &Target| !self.has_open_question() && !self.is_done_with(control);
        let mut targets = self.current_page().targets();
        targets.retain(|target| !is_control(target) || is_due(target));
        targets
    }

    /// Returns the messages that the page is about: those that its text or task names, and the
    /// notable ones that its steps have sent. Returns `None` if no message has to recede.
    #[must_use]
    pub fn subject_messages(&self, cluster: &Cluster) -> Option<Vec<EnvelopeId>> {
        let mut targets = self.text_targets();
        targets.extend(self.requested_action().map_or_default(Target::of_command));
        let mut explains_message = false;
        if self.is_explained() {
            let explained = self.current_page().explanation_targets();
            explains_message =
                explained.iter().any(|target| matches!(target, Target::Messages(..)));
            targets.extend(explained);
        }
        let newest = self.opening_cluster()?.network().envelopes().last().map(|message| message.id);
        // Without older messages, the usual weights serve until the explanation points at one.
        if newest.is_none() && !explains_message {
            return None;
        }
        let is_subject = |it: &&Rc<Envelope>| {
            (Some(it.id) > newest && !cluster.is_routine(it))
                || targets.iter().any(|target| names(target, it))
        };
        let subject: Vec<_> =
            cluster.network().envelopes().iter().filter(is_subject).map(|it| it.id).collect();
        ((!subject.is_empty() || self.has_open_question()) && !self.is_on_detour())
            .then_some(subject)
    }

    /// Returns the cluster as it was when the page appeared.
    #[must_use]
    pub fn opening_cluster(&self) -> Option<&Cluster> {
        let opening = self.checkpoints().find(|checkpoint| checkpoint.page == self.page())?;
        Some(opening.runner.cluster())
    }

    /// Returns the servers whose election timers the page's next step lets expire.
    #[must_use]
    pub fn expiring_timers(&self) -> Vec<ServerId> {
        let is_due = self.goal().is_none() && !self.has_open_question() && !self.is_replaying();
        let next = self.next_instruction().filter(|_| is_due && !self.is_on_detour());
        let Some(Instruction::Apply { commands, .. }) = next else { return Vec::new() };
        let server = |it: &Command| if let Command::Timeout(id) = it { Some(*id) } else { None };
        commands.iter().filter_map(server).collect()
    }

    /// Returns whether the page names `matchIndex` or `nextIndex` as code. Its explanation counts from
    /// the start, so that the log table keeps its columns.
    #[must_use]
    pub fn is_about_follower_progress(&self) -> bool {
        self.names_variable("matchIndex") || self.names_variable("nextIndex")
    }

    /// Returns whether the page or its explanation points at a server's vote or names `votedFor`.
    #[must_use]
    pub fn is_about_votes(&self) -> bool {
        let page = self.current_page();
        let mut targets = page.targets().into_iter().chain(page.explanation_targets());
        targets.any(|target| matches!(target, Target::Server(_, Some(CardPart::Vote))))
            || self.names_variable("votedFor")
    }

    /// Returns whether the page still withholds its explanation, and nothing has happened on it yet.
    #[must_use]
    pub fn awaits_prediction(&self, cluster: &Cluster) -> bool {
        let is_untouched =
            self.opening_cluster().is_some_and(|opening| opening.steps() == cluster.steps());
        is_untouched && !self.is_explained() && !self.current_page().explanation().is_empty()
    }

    fn names_variable(&self, name: &str) -> bool {
        let page = self.current_page();
        page.body.iter().chain(page.explanation()).any(|block| match block {
            Block::Paragraph(line) => has_code(line, name),
            Block::Choices(choices) => choices.iter().any(|it| has_code(&it.answer, name)),
            _ => false,
        })
    }

    /// Returns how far the cluster had committed when the previous page ended, unless this page has
    /// a new cluster. The page's question may rely on that, because the reader has seen it.
    pub(crate) fn committed_on_previous_page(&self) -> Option<Index> {
        let previous = self.trail.iter().rfind(|earlier| earlier.page + 1 == self.page())?;
        let is_same_run = previous.cursor.branch == self.cursor().branch;
        let safety = previous.runner.cluster().safety().filter(|_| is_same_run)?;
        Some(safety.committed_len() as Index)
    }

    /// Returns the next rule that the page disables or restores.
    #[must_use]
    pub fn next_rule(&self) -> Option<BreakableRule> {
        let pending = self.current_page().lines.iter().skip(self.current.progress.next());
        pending.map(|line| strip_you_prefix(&line.command)).find_map(|it| match it {
            Instruction::Apply { commands, .. } => match commands.first()? {
                Command::Break(rule) | Command::Restore(rule) => Some(*rule),
                _ => None,
            },
            _ => None,
        })
    }
}

fn is_control(target: &Target) -> bool {
    use CardPart::{Crash, Heartbeat, More, Pause, Request, Restart, Resume, Timeout};
    matches!(
        target,
        Target::Button(_)
            | Target::Server(
                _,
                Some(Crash | Restart | Pause | Resume | Timeout | Heartbeat | Request | More)
            )
    )
}

/// Returns whether a target highlights a message.
fn names(target: &Target, envelope: &Envelope) -> bool {
    match *target {
        Target::Messages(from, to, kind) => {
            (from, to) == (envelope.from, envelope.to)
                && kind.is_none_or(|kind| kind == envelope.message.kind())
        }
        _ => *target == Target::Landmark(Landmark::Messages),
    }
}

fn has_code(line: &[Inline], prefix: &str) -> bool {
    line.iter().any(|part| match part {
        Inline::Code(code) => code.starts_with(prefix),
        Inline::Strong(inner) | Inline::Emphasis(inner) | Inline::Link(_, inner) => {
            has_code(inner, prefix)
        }
        Inline::Text(_) | Inline::Break => false,
    })
}
