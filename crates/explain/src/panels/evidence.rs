//! The evidence for a server's decision, such as denying a vote. The evidence has two parts. One is
//! a list of the UI elements to highlight, which show the values that the server used. The other is
//! the condition from Figure 2, with those values filled in.

use cluster::history::RecordedStep;
use cluster::{Envelope, Node};
use lesson::{CardPart, Target};
use raft::{AppendEntries, EntryId, Index, Message, PreVote, Reason, RequestVote, Rule, ServerId};
use text::{Arg, Key, Texts, key};

use crate::context::narrator::Narrator;
use crate::context::reaction::{self, Cause, Reaction, StepPart};
use crate::explanation::Explanation;
use crate::format::elapsed_ms;
use crate::protocol::rejection;

/// The evidence for a server's decision.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Evidence {
    /// The UI elements that show the values behind the decision.
    pub deciding: Vec<Target>,
    /// The condition from Figure 2 that the server checked, whether it was true or false. `None` if
    /// there is no such condition to show.
    pub condition: Option<String>,
}

/// Returns the evidence for the decision that `line` describes. `line` must be one of the
/// explanations of `step`.
#[must_use]
pub fn evidence(texts: &Texts, step: &RecordedStep, line: &Explanation) -> Evidence {
    let Some(server) = line.server else {
        return Evidence::default();
    };
    let narrator = Narrator::new(texts, Some(&step.before));
    let server_reaction = reaction::parts(&step.events).into_iter().find_map(|part| match part {
        StepPart::Reaction(reaction) if reaction.server == server => Some(reaction),
        _ => None,
    });
    let found = server_reaction.zip(line.rule).and_then(|(reaction, rule)| {
        let builder = EvidenceBuilder { narrator: &narrator, reaction: &reaction };
        builder
            .for_rejection(rule)
            .or_else(|| builder.for_rule(rule, !line.violated_rules.is_empty()))
    });
    found.unwrap_or_else(|| Evidence {
        deciding: vec![Target::Server(server, None)],
        condition: None,
    })
}

/// A builder that finds the evidence for one server's reaction to an input.
struct EvidenceBuilder<'a> {
    narrator: &'a Narrator<'a>,
    reaction: &'a Reaction<'a>,
}

impl EvidenceBuilder<'_> {
    fn format(&self, key: Key, args: &[(&str, Arg)]) -> Option<String> {
        Some(self.narrator.texts.with(key, args))
    }

    /// Returns the highlight target for one part of this server's card.
    fn card_part(&self, part: CardPart) -> Target {
        Target::Server(self.reaction.server, Some(part))
    }

    /// Returns the message that caused the reaction.
    fn envelope(&self) -> Option<&Envelope> {
        match self.reaction.cause {
            Cause::Envelope(envelope) => Some(envelope),
            _ => None,
        }
    }

    fn before(&self) -> Option<&Node> {
        self.narrator.node(self.reaction.server)
    }

    fn for_rejection(&self, rule: Rule) -> Option<Evidence> {
        let reason = self.reaction.effects.rejected.or(self.reaction.effects.ignored)?;
        (rejection::rule(reason) == rule).then(|| self.for_reason(reason))?
    }

    fn for_reason(&self, reason: Reason) -> Option<Evidence> {
        let from = self.envelope()?.from;
        let sender_part = |part| Target::Server(from, Some(part));
        let (deciding, condition) = match reason {
            Reason::StaleTerm { theirs, ours } => {
                let args = [("theirs", theirs.into()), ("ours", ours.into())];
                let key = if theirs == ours { key!("figure-begun") } else { key!("figure-stale") };
                (vec![self.card_part(CardPart::Term)], self.format(key, &args))
            }
            Reason::AlreadyVoted(other) => {
                let args = [("other", other.into()), ("from", from.into())];
                (vec![self.card_part(CardPart::Vote)], self.format(key!("figure-voted"), &args))
            }
            Reason::LogBehind { theirs, ours } => {
                let (key, theirs, ours) = match theirs.term == ours.term {
                    true => (key!("figure-log-index"), theirs.index, ours.index),
                    false => (key!("figure-log-term"), theirs.term, ours.term),
                };
                let args = [("theirs", theirs.into()), ("ours", ours.into())];
                (
                    vec![self.card_part(CardPart::Log), sender_part(CardPart::Log)],
                    self.format(key, &args),
                )
            }
            Reason::PrevEntryMissing { prev, .. } => {
                let condition = self.format(key!("figure-gap"), &[("index", prev.index.into())]);
                (
                    vec![self.card_part(CardPart::Log), sender_part(CardPart::Entry(prev.index))],
                    condition,
                )
            }
            Reason::PrevEntryConflicts { prev, ours } => {
                let args = [
                    ("index", prev.index.into()),
                    ("theirs", prev.term.into()),
                    ("ours", ours.term.into()),
                ];
                let entry = CardPart::Entry(prev.index);
                (
                    vec![self.card_part(entry), sender_part(entry)],
                    self.format(key!("figure-conflict"), &args),
                )
            }
            Reason::LeaderAlive(leader) => (vec![Target::Server(leader, None)], None),
            _ => (vec![self.card_part(CardPart::Role)], None),
        };
        Some(Evidence { deciding, condition })
    }

    /// Returns the evidence for a decision made under `rule`. If `is_disabled` is set, the server
    /// skipped a check, and the evidence shows what that check would have found.
    fn for_rule(&self, rule: Rule, is_disabled: bool) -> Option<Evidence> {
        match rule {
            Rule::ElectionTimeout | Rule::PreVote => Some(self.timeout()),
            Rule::GrantVote | Rule::GrantPreVote => self.vote(is_disabled),
            Rule::CountVotes | Rule::CountPreVotes => self.votes(),
            Rule::NewerTerm => self.newer_term(),
            Rule::AppendEntries => self.appended(),
            Rule::TruncateConflict => self.truncated(),
            Rule::AdvanceCommitIndex => self.committed(is_disabled),
            Rule::CurrentTermOnly => {
                let (id, _) = self.reaction.effects.deferred_commit?;
                Some(self.not_committed(id))
            }
            Rule::FollowCommitIndex => self.learned_commit(),
            Rule::BackUp => {
                let progress = self.reaction.effects.progress?;
                let follower = Target::Server(self.envelope()?.from, Some(CardPart::Log));
                let args = [("index", progress.next_index.into())];
                let condition = self.format(key!("figure-back-up"), &args);
                Some(Evidence {
                    deciding: vec![self.card_part(CardPart::Log), follower],
                    condition,
                })
            }
            Rule::ClientRequest => {
                let (id, _) = self.reaction.effects.appended.first()?;
                let deciding = vec![self.card_part(CardPart::Entry(id.index))];
                Some(Evidence { deciding, condition: None })
            }
            _ => None,
        }
    }

    fn timeout(&self) -> Evidence {
        let deciding = vec![self.card_part(CardPart::Role), self.card_part(CardPart::Timer)];
        let timer = self.before().and_then(Node::server).and_then(|it| it.role().election_timer());
        // A forced timeout fires before the timer has expired.
        let expired = timer.filter(|timer| timer.ends_at <= self.reaction.at);
        let condition = expired.and_then(|timer| {
            let waited_us = timer.ends_at - timer.started_at;
            self.format(
                key!("figure-timeout"),
                &[("ms", elapsed_ms(self.narrator.texts, waited_us))],
            )
        });
        Evidence { deciding, condition }
    }

    fn vote(&self, is_disabled: bool) -> Option<Evidence> {
        let envelope = self.envelope()?;
        let (Message::RequestVote(RequestVote { last, .. })
        | Message::PreVote(PreVote { last, .. })) = envelope.message
        else {
            return None;
        };
        let persistent = self.before()?.persistent();
        let ours = persistent.log.last();
        if is_disabled {
            let reason = if !raft::is_up_to_date(last, ours) {
                Reason::LogBehind { theirs: last, ours }
            } else if let Some(other) = persistent.voted_for.filter(|&it| it != envelope.from) {
                Reason::AlreadyVoted(other)
            } else {
                // A crash erased the server's earlier vote, so all of its checks really passed.
                let deciding = vec![self.card_part(CardPart::Vote)];
                return Some(Evidence { deciding, condition: None });
            };
            return self.for_reason(reason).map(|evidence| self.with_rule_disabled(evidence));
        }
        let args = [
            ("from", envelope.from.into()),
            ("theirs", self.narrator.entry(last)),
            ("ours", self.narrator.entry(ours)),
        ];
        let logs =
            [self.card_part(CardPart::Log), Target::Server(envelope.from, Some(CardPart::Log))];
        let deciding = [self.card_part(CardPart::Vote)].into_iter().chain(logs).collect();
        Some(Evidence { deciding, condition: self.format(key!("figure-grant"), &args) })
    }

    fn with_rule_disabled(&self, evidence: Evidence) -> Evidence {
        let condition = evidence.condition.and_then(|condition| {
            self.format(key!("figure-disabled"), &[("condition", condition.into())])
        });
        Evidence { condition, ..evidence }
    }

    fn votes(&self) -> Option<Evidence> {
        let role = self.before()?.server()?.role();
        let earlier = role.as_campaigning().map_or_default(|candidate| candidate.votes);
        let voters = earlier
            .with(self.reaction.server)
            .iter()
            .chain(self.envelope().map(|envelope| envelope.from));
        let deciding = voters.map(|it| Target::Server(it, Some(CardPart::Vote))).collect();
        // Joint consensus has two vote counts. The explanation already gives both, so we show no
        // condition in that case.
        let condition =
            match self.reaction.effects.vote_count.as_ref().map(|count| &count.tallies[..]) {
                Some([tally]) => {
                    let has_majority = tally.have >= tally.needed;
                    let key =
                        if has_majority { key!("figure-votes") } else { key!("figure-votes-few") };
                    self.format(
                        key,
                        &[("have", tally.have.into()), ("needed", tally.needed.into())],
                    )
                }
                _ => None,
            };
        Some(Evidence { deciding, condition })
    }

    fn newer_term(&self) -> Option<Evidence> {
        let theirs = self.reaction.effects.newer_term?;
        let ours = self.before()?.persistent().current_term;
        let args = [("theirs", theirs.into()), ("ours", ours.into())];
        let deciding = vec![self.card_part(CardPart::Term), self.card_part(CardPart::Role)];
        Some(Evidence { deciding, condition: self.format(key!("figure-newer-term"), &args) })
    }

    fn appended(&self) -> Option<Evidence> {
        let envelope = self.envelope()?;
        let Message::AppendEntries(AppendEntries { prev, .. }) = envelope.message else {
            return None;
        };
        let appended = self.reaction.effects.appended.iter();
        let appended = appended.map(|(id, _)| self.card_part(CardPart::Entry(id.index)));
        let before =
            [envelope.from, self.reaction.server].map(|server| entry_target(server, prev.index));
        let args = [("index", prev.index.into()), ("theirs", prev.term.into())];
        let deciding = appended.chain(before.into_iter().flatten()).collect();
        Some(Evidence { deciding, condition: self.format(key!("figure-append"), &args) })
    }

    fn truncated(&self) -> Option<Evidence> {
        let envelope = self.envelope()?;
        let Message::AppendEntries(AppendEntries { prev, ref entries, .. }) = envelope.message
        else {
            return None;
        };
        let (first, _) = self.reaction.effects.truncated?;
        let theirs =
            (prev.index + 1..).zip(entries.iter()).find(|(index, _)| *index == first.index);
        let condition =
            theirs.filter(|(_, entry)| entry.term != first.term).and_then(|(_, entry)| {
                let args = [
                    ("index", first.index.into()),
                    ("ours", first.term.into()),
                    ("theirs", entry.term.into()),
                ];
                self.format(key!("figure-delete"), &args)
            });
        let entry = CardPart::Entry(first.index);
        let deciding = vec![self.card_part(entry), Target::Server(envelope.from, Some(entry))];
        Some(Evidence { deciding, condition })
    }

    fn committed(&self, is_disabled: bool) -> Option<Evidence> {
        let (_, to) = self.reaction.effects.commit?;
        let log = &self.before()?.persistent().log;
        let appended = self.reaction.effects.appended.iter().find(|(id, _)| id.index == to);
        let term = appended.map(|(id, _)| id.term).or_else(|| log.term_at(to))?;
        if is_disabled && term != self.before()?.persistent().current_term {
            return Some(self.with_rule_disabled(self.not_committed(EntryId { index: to, term })));
        }
        let replicas = self.narrator.acknowledged(self.reaction, to);
        let deciding = replicas.iter().filter_map(|server| entry_target(server, to)).collect();
        let voters = self.before()?.configuration().voters();
        let args = [
            ("index", to.into()),
            ("have", replicas.intersection(voters).len().into()),
            ("all", voters.len().into()),
            ("theirs", term.into()),
        ];
        let condition = self.format(key!("figure-commit"), &args).filter(|_| !is_disabled);
        Some(Evidence { deciding, condition })
    }

    fn not_committed(&self, id: EntryId) -> Evidence {
        let ours = self.before().map_or(0, |node| node.persistent().current_term);
        let args = [("theirs", id.term.into()), ("ours", ours.into())];
        let deciding =
            vec![self.card_part(CardPart::Entry(id.index)), self.card_part(CardPart::Term)];
        Evidence { deciding, condition: self.format(key!("figure-no-commit"), &args) }
    }

    fn learned_commit(&self) -> Option<Evidence> {
        let (from, to) = self.reaction.effects.commit?;
        let commit = match self.envelope()?.message {
            Message::AppendEntries(AppendEntries { commit, .. }) => commit,
            _ => return None,
        };
        let args = [("theirs", commit.into()), ("ours", from.into()), ("index", to.into())];
        let deciding =
            (from + 1..=to).map(|index| self.card_part(CardPart::Entry(index))).collect();
        Some(Evidence { deciding, condition: self.format(key!("figure-follow-commit"), &args) })
    }
}

/// Returns the highlight target for a log entry on a server card, or `None` for index 0.
fn entry_target(server: ServerId, index: Index) -> Option<Target> {
    (index > 0).then_some(Target::Server(server, Some(CardPart::Entry(index))))
}
