//! Builds the narration line, which is the text under the drawing of the cluster. It describes
//! either a [`Report`] about a step or the state of the whole cluster.

use cluster::Cluster;
use diagnosis::{Milestone, Outlook, Report, TurningPoint};
use raft::Rule;
use text::{Texts, key};

use super::batch::batch_text;
use super::outlook::outlook_text;
use super::turning_point::turning_point_text;
use crate::explanation::Explanation;
use crate::format::join_sentences;
use crate::protocol::step::explain_step_with_state;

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
    /// Builds a line from one or more sentences. Only the last one keeps its reason, so that the
    /// line stays short.
    fn new(texts: &Texts, mut sentences: Vec<String>, milestone: Option<Milestone>) -> Self {
        let last = sentences.pop().unwrap_or_default();
        let prepend = |rest, sentence| join_sentences(texts, headline_only(sentence), rest);
        let line = sentences.into_iter().rfold(last, prepend);
        let (headline, reason) = Explanation::new(line).headline_and_reason();
        Self { headline, reason, milestone }
    }
}

/// Cuts a sentence down to its headline, and closes it with a period.
fn headline_only(sentence: String) -> String {
    let (headline, _) = Explanation::new(sentence).headline_and_reason();
    match headline.strip_suffix(':').zip(Some('.')).or(headline.strip_suffix('：').zip(Some('。')))
    {
        Some((text, period)) => format!("{text}{period}"),
        None => headline,
    }
}

/// Narrates a step: one sentence for each turning point, or else one for the step's main event.
#[must_use]
pub fn narrate_step(texts: &Texts, report: &Report) -> Narration {
    let Report { after, turning_points, .. } = report;
    let milestone = report.milestone();
    let point_texts = || turning_points.iter().map(|it| turning_point_text(texts, after, it));
    let lines = explain_step_with_state(texts, &report.moment.before, &report.moment.events);
    let step = step_explanation(texts, report, &lines);
    let needs_disabled_rule = |line: &Explanation| !line.violated_rules.is_empty();
    let untold = lines.iter().find(|line| line.server.is_some() && needs_disabled_rule(line));
    let untold = untold.filter(|_| !step.as_ref().is_some_and(needs_disabled_rule));
    let mut sentences: Vec<String> = match step {
        _ if milestone == Some(Milestone::Violation) => return narrate_state(texts, after),
        _ if let Some(batch) = &report.batch => match turning_points[..] {
            [] | [TurningPoint::SteppedDown(..)] => {
                point_texts().chain([batch_text(texts, batch)]).collect()
            }
            _ => point_texts().collect(),
        },
        Some(step) if report.intervention.is_some() => {
            [step.text].into_iter().chain(point_texts()).collect()
        }
        Some(step) if says_it_all(&step, report) => vec![step.text],
        _ => point_texts().collect(),
    };
    // What a disabled rule allowed is the point of the run, so a turning point must not hide it.
    sentences.extend(untold.map(|line| line.text.clone()));
    sentences.extend(report.consequence.iter().map(|it| outlook_text(texts, after, it)));
    if sentences.is_empty() {
        return narrate_state(texts, after);
    }
    Narration::new(texts, sentences, milestone)
}

/// Returns whether the step's own explanation covers the report. We then prefer it to the sentences
/// about turning points, because it has the details, such as a disabled rule.
fn says_it_all(step: &Explanation, report: &Report) -> bool {
    let is_covered = match report.turning_points[..] {
        [] | [TurningPoint::TimedOut(..) | TurningPoint::Elected(..)] => true,
        [TurningPoint::Committed(..) | TurningPoint::CommitHeldBack(..)] => true,
        [TurningPoint::SteppedDown(_, None)] => true,
        _ => !step.violated_rules.is_empty(),
    };
    is_covered && !report.is_merged
}

/// Chooses the explanation that reports the step's milestone. If there is none, chooses the most
/// important explanation.
fn step_explanation(texts: &Texts, report: &Report, lines: &[Explanation]) -> Option<Explanation> {
    let rules: &[Rule] = match report.intervention.or(report.milestone()) {
        Some(Milestone::LeaderDown) => {
            let leader = [("server", report.moment.before.leader()?.into())];
            return Some(Explanation::new(texts.with(key!("narration-leader-down"), &leader)));
        }
        Some(Milestone::Elected) => &[Rule::CountVotes],
        Some(Milestone::Committed) => &[Rule::AdvanceCommitIndex],
        Some(Milestone::CommitHeldBack) => &[Rule::CurrentTermOnly],
        Some(Milestone::Overwritten) => &[Rule::TruncateConflict],
        Some(Milestone::Timeout) => &[Rule::TimeoutNow],
        Some(Milestone::Deposed) => &[Rule::LeaveCluster, Rule::NewerTerm, Rule::RecognizeLeader],
        Some(_) => return lines.first().cloned(),
        None => &[Rule::ClientRequest],
    };
    // Prefer explanations that are about a server. The others can be off topic: for example, the
    // remark that a forced split vote has ended is about the previous term.
    let server_lines = || lines.iter().filter(|line| line.server.is_some());
    (server_lines().find(|line| line.rule.is_some_and(|rule| rules.contains(&rule))))
        .or_else(|| server_lines().find(|line| !line.violated_rules.is_empty()))
        .or_else(|| server_lines().find(|line| line.is_notable && line.rule.is_some()))
        .or(lines.first())
        .cloned()
}

/// Summarizes the cluster's state. The summary is shown when there is no notable step to narrate.
#[must_use]
pub fn narrate_state(texts: &Texts, cluster: &Cluster) -> Narration {
    let (text, milestone) = if cluster.violation().is_some() {
        (turning_point_text(texts, cluster, &TurningPoint::Violation), Some(Milestone::Violation))
    } else {
        let outlook = Outlook::of(cluster);
        let milestone = matches!(outlook, Outlook::SplitVote(_)).then_some(Milestone::SplitVote);
        (outlook_text(texts, cluster, &outlook), milestone)
    };
    Narration::new(texts, vec![text], milestone)
}
