//! Checks, in every language, that only a leader is said to commit, and that a follower is said to
//! apply only the commands that it does apply.

use cluster::history::RecordedStep;
use cluster::{EventKind, ServerEvent};
use diagnosis::Report;
use raft::{Effect, Rule, ServerId, StepEvent};
use text::{Locale, Texts};

/// A language, with the stems of its two verbs.
pub struct Language {
    texts: Texts,
    commit: &'static str,
    apply: &'static str,
}

impl Language {
    pub fn new(locale: Locale) -> Self {
        let (commit, apply) = match locale.code() {
            "en" => ("commit", "appl"),
            "ru" => ("фиксиру", "применя"),
            "zh" => ("提交", "应用"),
            code => panic!("add the verbs for {code}"),
        };
        let texts = Texts::from_ftl(locale.code(), locale.catalog()).expect("the catalog is valid");
        Self { texts, commit, apply }
    }

    /// Checks the narration line, which may speak for several followers.
    pub fn check_narration(&self, report: &Report) {
        if report.steps.iter().any(|step| advances_commit(step)) {
            let line = explain::narrate_step(&self.texts, report);
            let text = format!("{} {}", line.headline, line.reason);
            for server in report.after.servers().iter() {
                let leads = report.after.leaders().any(|leader| leader.id() == server);
                let has_led = report.steps.iter().any(|step| commits(step, server));
                assert!(leads || has_led || !says(&text, server, self.commit), "{text}");
            }
        }
    }

    /// Checks the history's lines about one step.
    pub fn check_history(&self, step: &RecordedStep) {
        if !advances_commit(step) {
            return;
        }
        for line in explain::explain_step_with_state(&self.texts, &step.before, &step.events) {
            let (text, Some(server)) = (&line.text, line.server) else { continue };
            assert!(commits(step, server) || !says(text, server, self.commit), "{text}");
            if line.rule != Some(Rule::FollowCommitIndex) || !line.violated_rules.is_empty() {
                continue;
            }
            let (mut has_command, mut has_configuration, mut has_skipped) = (false, false, false);
            for (_, event) in server_events(step).filter(|(actor, _)| *actor == server) {
                has_skipped |= matches!(event.effect, Effect::SkippedDuplicate { .. });
                if let Effect::Applied { payload, .. } = event.effect {
                    has_command |= payload.value().is_some();
                    has_configuration |= payload.members().is_some();
                }
            }
            // A configuration takes effect when it is stored, so "applies" would mislead.
            let applies = has_command && !has_configuration;
            if says(text, server, self.apply) {
                assert!(applies, "{text}");
            } else {
                // Commands may be too scattered among duplicates to be listed.
                assert!(!applies || has_skipped, "{text}");
            }
        }
    }
}

fn says(text: &str, subject: ServerId, verb: &str) -> bool {
    text.contains(&format!("{subject} {verb}"))
}

fn server_events(step: &RecordedStep) -> impl Iterator<Item = (ServerId, &StepEvent)> {
    step.events.iter().filter_map(|event| match &event.kind {
        EventKind::Server(ServerEvent::Effect(server, effect)) => Some((*server, effect)),
        _ => None,
    })
}

fn advances_commit(step: &RecordedStep) -> bool {
    server_events(step).any(|(_, event)| matches!(event.effect, Effect::CommitAdvanced { .. }))
}

/// Returns whether a server commits as the leader in this step.
fn commits(step: &RecordedStep, server: ServerId) -> bool {
    server_events(step)
        .any(|(actor, event)| actor == server && event.rule == Rule::AdvanceCommitIndex)
}
