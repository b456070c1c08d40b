//! Builds the narration line, which is the text under the drawing of the cluster. It describes
//! either a [`Report`] about a step or the state of the whole cluster.

use cluster::Cluster;
use diagnosis::{Milestone, OutcomeKind, Outlook, Report, Summary, TurningPoint};
use raft::Rule;
use text::Texts;

use super::outcome::{intervention_line, outcome_line, redirect_line};
use super::outlook::outlook_text;
use super::stall::with_advice;
use super::turning_point::{turning_point_line, violation_text};
use crate::explanation::{Explanation, headline_only};
use crate::format::join_sentences;
use crate::protocol::step::explain_step_with_state;

/// The time that it takes to read a word, in milliseconds. That is 240 words a minute.
const WORD_MS: u32 = 250;

/// The time that it takes to read a character of a Russian word, or the space after it, in milliseconds.
/// That is 18 characters a second.
const RUSSIAN_CHARACTER_MS: u32 = 56;

/// The contents of the narration line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Narration {
    /// The first part of the line, which says what happened. It includes its closing punctuation.
    pub headline: String,
    /// The rest of the line, which gives the reason or the consequence. It may be empty.
    pub reason: String,
    /// The milestone that the line reports.
    pub milestone: Option<Milestone>,
}

impl Narration {
    /// Returns the real time that it takes to read the line, in milliseconds.
    #[must_use]
    pub fn reading_ms(&self) -> u32 {
        let words = self.headline.split_whitespace().chain(self.reason.split_whitespace());
        words.map(word_ms).sum()
    }

    /// Splits a line of text at the end of its headline.
    pub(super) fn new(text: String, milestone: Option<Milestone>) -> Self {
        let (headline, reason) = Explanation::new(text).headline_and_reason();
        Self { headline, reason, milestone }
    }
}

/// Returns the time that it takes to read the text between two spaces, in milliseconds.
fn word_ms(word: &str) -> u32 {
    if word.chars().any(|character| matches!(character, 'А'..='я')) {
        return (word.chars().count() as u32 + 1) * RUSSIAN_CHARACTER_MS;
    }
    // Chinese words have about two characters, and no spaces between them.
    let chinese = word.chars().filter(|character| matches!(character, '\u{4e00}'..='\u{9fff}'));
    WORD_MS + chinese.count() as u32 * WORD_MS / 2
}

/// Narrates a step or a batch: its turning points, and then its outcomes. To keep the line short, a
/// sentence keeps its reason only if it is the last one, or if Raft says no in it.
#[must_use]
pub fn narrate_step(texts: &Texts, report: &Report) -> Narration {
    let mut sentences = sentences(texts, report);
    // An election or a commit that Raft forbids must not look like a success.
    let is_forbidden = sentences.iter().any(|(line, _)| !line.violated_rules.is_empty());
    let is_success = |kind: &Milestone| matches!(kind, Milestone::Elected | Milestone::Committed);
    let milestone = report.milestone().filter(|kind| !(is_forbidden && is_success(kind)));
    let Some((last, _)) = sentences.pop().filter(|_| milestone != Some(Milestone::Violation))
    else {
        return narrate_state(texts, &report.after);
    };
    let prepend = |rest, (line, says_no): (Explanation, bool)| {
        let is_whole = says_no || !line.violated_rules.is_empty();
        join_sentences(texts, if is_whole { line.text } else { headline_only(line.text) }, rest)
    };
    Narration::new(sentences.into_iter().rfold(last.text, prepend), milestone)
}

/// Returns a report's sentences in order, and whether Raft says no in each.
fn sentences(texts: &Texts, report: &Report) -> Vec<(Explanation, bool)> {
    let mut all: Vec<(Explanation, bool)> = Vec::new();
    // Dropping a message is an intervention, but its outcome can speak for a whole batch.
    let is_drop = report.outcomes.iter().any(|it| matches!(it.kind, OutcomeKind::Lost(_)));
    let intervention = report.intervention.filter(|_| !is_drop);
    all.extend(
        intervention.and_then(|it| intervention_line(texts, &report.step, it)).zip(Some(false)),
    );
    all.extend(redirect_line(texts, &report.step).zip(Some(report.consequence.is_none())));
    for point in &report.turning_points {
        let says_no =
            matches!(point, TurningPoint::SteppedDown(..) | TurningPoint::CommitHeldBack(..));
        all.extend(turning_point_line(texts, report, point).zip(Some(says_no)));
    }
    for outcome in report.outcomes.iter().filter(|_| intervention.is_none()) {
        let Some(mut line) = outcome_line(texts, outcome) else { continue };
        // One rule is enough for one press.
        let has_rule = all.iter().any(|(_, says_no)| *says_no);
        if line.is_surprising {
            all.iter_mut().for_each(|(_, says_no)| *says_no = false);
        } else if has_rule && !outcome.kind.is_rejection() && line.violated_rules.is_empty() {
            line.text = headline_only(line.text);
        }
        let says_no =
            outcome.kind.is_rejection() || line.is_surprising || line.rule == Some(Rule::NewerTerm);
        all.push((line, says_no));
    }
    // What a disabled rule allowed is the point of the run, so nothing else may hide it.
    if all.iter().all(|(line, _)| line.violated_rules.is_empty()) {
        let steps = report.steps.iter();
        let mut lines = steps.flat_map(|it| explain_step_with_state(texts, &it.before, &it.events));
        all.extend(
            lines.find(|it| it.server.is_some() && !it.violated_rules.is_empty()).zip(Some(true)),
        );
    }
    // It also takes the headline from the harmless events of its step.
    let forbidden = all.iter().position(|(line, _)| !line.violated_rules.is_empty());
    for _ in 0..forbidden.unwrap_or(0) {
        let (harmless, _) = all.remove(0);
        all.push((Explanation::new(headline_only(harmless.text)), false));
    }
    let consequence = report.consequence.iter().map(|it| outlook_text(texts, &report.after, it));
    all.extend(consequence.map(|text| (Explanation::new(text), true)));
    all
}

/// Summarizes the cluster's state. The summary is shown when there is no notable step to narrate.
#[must_use]
pub fn narrate_state(texts: &Texts, cluster: &Cluster) -> Narration {
    narrate_summary(texts, cluster, &Summary::of(cluster))
}

/// Works like [`narrate_state`] for a cluster that has already been diagnosed.
#[must_use]
pub fn narrate_summary(texts: &Texts, cluster: &Cluster, summary: &Summary) -> Narration {
    let (text, milestone) = if cluster.violation().is_some() {
        (violation_text(texts, cluster), Some(Milestone::Violation))
    } else {
        let Summary { outlook, remedies } = summary;
        let milestone = matches!(outlook, Outlook::SplitVote(_)).then_some(Milestone::SplitVote);
        (with_advice(texts, outlook_text(texts, cluster, outlook), remedies), milestone)
    };
    Narration::new(text, milestone)
}
