//! The laws of the narration's words. They read the English line, and compare it with the events.

use std::collections::BTreeSet;
use std::rc::Rc;

use app_state::{Action, AppState, ClockAction, ClusterAction, TravelAction};
use cluster::history::RecordedStep;
use cluster::{ClientEvent, Command, EventKind, NetworkEvent, ReadEvent, ServerEvent};
use raft::{Effect, Index, Reason, Rule, ServerId, StepEvent};
use test_support::cases::{has_fresh_seeds, seeds};
use text::Texts;

use super::presenter::{FIRST_EXPERT, Presenter};

const SEQUENCES: u64 = 150;

/// Sequences that reach rare states, such as a pre-candidate that learns of its leader through a read.
const RARE_SEEDS: &[u64] =
    &[1_020_313, 1_253_216, 1_091_531, 1_155_139, 1_199_715, 1_348_629, 1_818_696];

/// Presses random controls with the extensions on, and then steps or delivers everything a few times.
/// Calls `check` with the steps that each such press does not pass over, and the line that it leaves on screen.
fn narrations(mut check: impl FnMut(&[Rc<RecordedStep>], &str) -> bool) {
    let (texts, mut failures) = (Texts::english(), Vec::new());
    let usual = seeds(0..SEQUENCES).map(|it| it % FIRST_EXPERT + FIRST_EXPERT);
    for seed in usual.chain(RARE_SEEDS.iter().copied()) {
        let mut presenter = Presenter::new(seed);
        let state = presenter.open();
        let mut settings = *state.cluster().settings();
        settings.client_retry_us = (seed % 2 == 0).then_some(20_000);
        settings.raft.check_quorum |= seed % 3 == 0;
        let mut state = state
            .after(ClusterAction::Execute(Command::set(settings)))
            .after(ClockAction::Tick(400_000));
        for nth in 0..14 {
            state = presenter.presses(&state).into_iter().fold(state, AppState::after);
            state = state.after(TravelAction::Seek(u64::MAX));
            let (action, times): (Action, _) = match (seed + nth) % 3 {
                0 => (ClusterAction::DeliverAll.into(), 4),
                _ => (ClockAction::Step.into(), 8 * presenter.watches().0),
            };
            for _ in 0..times {
                let start = state.position();
                state = state.after(action.clone());
                let Some(report) = state.report() else { continue };
                // An earlier conclusion has been checked already.
                if report.step.position < start {
                    continue;
                }
                let line = explain::narrate_step(&texts, &report);
                let line = format!("{} {}", line.headline, line.reason);
                if line.contains('{') || !check(&report.steps, &line) {
                    failures.push(format!("seed {seed}, position {start}: {line}"));
                }
            }
        }
    }
    assert!(
        failures.is_empty(),
        "{} lines failed: {:#?}",
        failures.len(),
        &failures[..failures.len().min(12)]
    );
}

fn effects(step: &RecordedStep) -> impl Iterator<Item = (ServerId, &StepEvent)> {
    step.events.iter().filter_map(|event| match &event.kind {
        EventKind::Server(ServerEvent::Effect(id, event)) => Some((*id, event)),
        _ => None,
    })
}

/// Returns the alternative phrases that give a reason, separated by `|`.
fn phrases(reason: Reason) -> &'static str {
    match reason {
        Reason::StaleTerm { .. } => "stale|already begun",
        Reason::AlreadyVoted(_) => "already voted|asked first",
        Reason::LogBehind { .. } => "up to date",
        Reason::PrevEntryMissing { .. } => "no entry at",
        Reason::PrevEntryConflicts { .. } => "prevLogTerm",
        Reason::NotCandidate => "already the leader|no longer a candidate|is over",
        Reason::NotLeader => "not the leader",
        Reason::AlreadyMatched(_) => "known to match|already 1",
        Reason::AlreadyBackedUp(_) => "has changed since|earlier term",
        Reason::ReceiverIsLeader => "itself|both are leaders",
        Reason::LeaderAlive(_) => "heard from leader|the leader itself|still active",
        Reason::NotAVoter => "not a voting member",
        Reason::ChunkMissing { .. } => "chunk is missing",
        Reason::NoSuchRead(_) => "no longer waiting|already has the read index",
        Reason::OtherSnapshot(_) => "does not advance",
        Reason::LeaseMayHold => "lease",
        Reason::StaleRequest => "answers no request",
    }
}

/// Returns the phrases for each way in which Raft says no in a step.
fn rejections(step: &RecordedStep) -> Vec<&'static str> {
    // These are the real news of a step that also ignores a reply, or ends a candidacy.
    let has = |is_it: fn(&Effect) -> bool| effects(step).any(|(_, it)| is_it(&it.effect));
    let adopts_term = has(|it| matches!(it, Effect::TermAdvanced { .. }));
    let campaigns = has(|effect| matches!(effect, Effect::BecameCandidate { .. }));
    let accepts = has(|it| {
        matches!(it, Effect::Voted { .. } | Effect::Appended { .. } | Effect::CommitAdvanced { .. })
    });
    // A commit that was already held back is no news.
    let was_on_majority = |id: ServerId, index| {
        let node = &step.before.nodes()[id.slot()];
        let leader = node.server().and_then(|it| it.role().as_leader());
        let stores = |it: &ServerId| {
            *it == id
                || leader.is_some_and(|leader| leader.progress[it.slot()].match_index >= index)
        };
        node.configuration()
            .has_quorum(step.before.servers().iter().filter(stores).collect(), Default::default())
    };
    let has_own_entry = |id: ServerId| {
        let state = step.before.nodes()[id.slot()].persistent();
        state.log.last().term == state.current_term
    };
    let of_event = |(id, event): (ServerId, &StepEvent)| match (&event.effect, &step.events[0].kind)
    {
        (Effect::Ignored { .. }, _) if adopts_term => None,
        (Effect::Rejected { reason, .. } | Effect::Ignored { reason, .. }, _) => {
            Some(phrases(*reason))
        }
        (Effect::RejectionCounted { .. }, EventKind::Network(NetworkEvent::Delivered(reply))) => {
            reply.reason.as_deref().copied().map(phrases)
        }
        (Effect::SkippedDuplicate { .. }, _) => Some("applied only once"),
        (Effect::AnsweredFromSession { .. }, _) => Some("already applied"),
        (Effect::CommitHeldBack { id: entry, .. }, _) if was_on_majority(id, entry.index) => None,
        // Nor is one that the leader's own entry is about to make.
        (Effect::CommitHeldBack { .. }, _) if has_own_entry(id) => None,
        (Effect::CommitHeldBack { .. }, _) => {
            Some("an earlier term’s entry|an entry of its own term|its own next entry")
        }
        (Effect::ReadAccepted { index: None, .. }, _) => Some("must first commit"),
        (Effect::Progressed { .. }, _) if event.rule == Rule::BackUp => {
            Some("log did not match|log ends|log is empty|conflicting term|lacked earlier")
        }
        (Effect::SteppedDown { .. }, _) if campaigns => None,
        (Effect::SteppedDown { .. }, _) => Some(match event.rule {
            Rule::CheckQuorum => "not heard from a majority",
            Rule::LeaveCluster => "not a voter in it|does not include it|no longer a voter",
            _ if accepts && !step.before.node(id)?.is_leader() => return None,
            _ => "higher term|the leader of term",
        }),
        _ => None,
    };
    effects(step).filter_map(of_event).collect()
}

/// Returns whether a step lost a message, or delivered a heartbeat or its reply to no effect. The
/// first heartbeat of a new leader is news.
fn is_idle(step: &RecordedStep) -> bool {
    match &step.events[0].kind {
        EventKind::Network(NetworkEvent::Delivered(message)) => {
            step.before.is_routine(message)
                && diagnosis::is_uneventful(&step.events)
                && !effects(step).any(|(_, it)| matches!(it.effect, Effect::FoundLeader { .. }))
        }
        other => matches!(other, EventKind::Network(NetworkEvent::Lost(..))),
    }
}

#[test]
fn a_rejection_that_is_the_only_news_is_narrated_with_its_reason() {
    let mut seen = BTreeSet::new();
    narrations(|steps, line| {
        let all: Vec<_> = steps.iter().flat_map(|it| rejections(it)).collect();
        if all.is_empty() || !steps.iter().all(|it| is_idle(it) || !rejections(it).is_empty()) {
            return true;
        }
        seen.extend(all.iter().copied());
        // A rejection that decides a split vote is not the only news. Nor is stepping down to vote
        // for a log with a later term, and a press gives only one rule.
        let phrases = all.iter().flat_map(|it| it.split('|'));
        phrases
            .chain(["nobody can reach", "the later last term wins"])
            .any(|phrase| line.contains(phrase))
    });
    assert!(has_fresh_seeds() || seen.len() >= 15, "the sequences reached only {seen:#?}");
}

#[test]
fn a_retry_that_reaches_the_leader_through_a_follower_is_said_to_be_redirected() {
    let mut retries = 0;
    narrations(|steps, line| {
        let EventKind::Client(ClientEvent::Retried(_, asked, ..)) = steps[0].events[0].kind else {
            return true;
        };
        let is_redirected = effects(&steps[0])
            .any(|(id, event)| id != asked && matches!(event.effect, Effect::Appended { .. }));
        retries += usize::from(is_redirected);
        !is_redirected || line.starts_with(&format!("{asked} redirects"))
    });
    assert!(retries > 0 || has_fresh_seeds());
}

/// A client also retries after a rejection, which is a reply.
#[test]
fn a_client_is_said_to_get_no_reply_only_if_its_request_goes_unanswered() {
    let mut appended_retries = 0;
    narrations(|steps, line| {
        appended_retries += usize::from(line.contains("retried its command"));
        let is_unanswered = steps.iter().flat_map(|step| step.events.iter()).any(|event| {
            matches!(
                event.kind,
                EventKind::Client(
                    ClientEvent::Unanswered(..) | ClientEvent::Read(_, _, ReadEvent::Unanswered)
                )
            )
        });
        is_unanswered
            || !["client gets no reply", "client got no reply"]
                .iter()
                .any(|claim| line.contains(claim))
    });
    assert!(appended_retries > 0 || has_fresh_seeds());
}

fn between<'a>(text: &'a str, start: &str, end: &[char]) -> Option<&'a str> {
    text.split_once(start)?.1.split(end).next()
}

/// Parses a list such as `1, 3–4 and 6`.
fn indexes(list: &str) -> Vec<Index> {
    let range = |word: &str| {
        let (first, last) = word.split_once('–').unwrap_or((word, word));
        Some(first.parse().ok()?..=last.parse().ok()?)
    };
    list.split([' ', ',']).filter_map(range).flatten().collect()
}

#[test]
fn a_commit_names_the_terms_indexes_and_values_of_the_log() {
    let (mut commits, mut with_terms, mut with_duplicates) = (0, 0, 0);
    narrations(|steps, line| {
        let verbs = [" commits “", " applies “", " apply “", " marks “", " mark “"];
        let Some((subject, rest)) = verbs.iter().find_map(|it| line.split_once(it)) else {
            return true;
        };
        let own = || {
            steps
                .iter()
                .flat_map(|it| effects(it))
                .filter(|(id, _)| subject.ends_with(&id.to_string()))
        };
        let entry_at = |index| {
            own().find_map(|(_, event)| match event.effect {
                Effect::Applied { id, payload } if id.index == index => {
                    Some((id.term, Some(payload)))
                }
                Effect::SkippedDuplicate { id, .. } if id.index == index => Some((id.term, None)),
                _ => None,
            })
        };
        let label = |index| {
            let payload = entry_at(index)?.1?;
            let members =
                payload.members().map(|it| if it.is_joint() { "C-old,new" } else { "C-new" });
            Some(members.map_or(payload.to_string(), str::to_owned))
        };
        let Some((values, _)) = rest.split_once(" at index") else { return true };
        // The index belongs to a later sentence, so this one names no entry.
        if values.contains(". ") {
            return true;
        }
        let Some(position) = between(rest, " at index", &[':', '.']) else { return true };
        let labels: Option<Vec<_>> = indexes(position).into_iter().map(label).collect();
        // Words have their own quotation marks, and letters share one pair.
        let values = values.replace("”, “", " ").replace("” and “", " ").replace("” and ", " +");
        let values = values.trim_end_matches(" more").trim_end_matches('”');
        let (listed, omitted) =
            values.split_once(" +").map_or((values, 0), |it| (it.0, indexes(it.1)[0] as usize));
        let newest =
            between(rest, "stores index ", &[' ']).zip(between(rest, "current term ", &[',']));
        commits += 1;
        with_terms += usize::from(newest.is_some());
        with_duplicates +=
            own().filter(|(_, it)| matches!(it.effect, Effect::SkippedDuplicate { .. })).count();
        labels.is_some_and(|it| it[..it.len() - omitted].join(" ") == listed)
            && newest.is_none_or(|(index, term)| {
                entry_at(indexes(index)[0]).map(|it| it.0) == term.parse().ok()
            })
    });
    assert!(
        commits > 300 && ((with_terms > 3 && with_duplicates > 3) || has_fresh_seeds()),
        "{commits} {with_terms} {with_duplicates}"
    );
}
