//! [`Explanation`]: a sentence or two that describe a simulator event and why it happened.

use raft::{BrokenRules, Micros, Rule, ServerId};

/// A sentence or two that explain an event.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Explanation {
    /// The virtual time of the event.
    pub at: Micros,
    /// The section of the paper that states the rule, or an empty string if no rule applies.
    pub section: &'static str,
    /// The rule that fired.
    pub rule: Option<Rule>,
    /// The server that the explanation is about.
    pub server: Option<ServerId>,
    /// The text that says what happened and why.
    pub text: String,
    /// The text for the narration line, if it differs. It leaves out what the stage shows.
    pub(crate) brief: Option<String>,
    /// Whether the event is significant enough to keep in the event list. Votes, role changes, log
    /// changes, commits and faults are notable. Heartbeats and their replies are not.
    pub is_notable: bool,
    /// Whether the event looks wrong without its reason, which must therefore never be left out.
    pub is_surprising: bool,
    /// The disabled rules that would have prevented the event if they had been enabled.
    pub violated_rules: BrokenRules,
}

impl Explanation {
    pub(crate) fn new(text: String) -> Self {
        let violated_rules = BrokenRules::default();
        Self {
            at: 0,
            section: "",
            rule: None,
            server: None,
            text,
            brief: None,
            is_notable: false,
            is_surprising: false,
            violated_rules,
        }
    }

    pub(crate) fn for_rule(rule: Rule, text: String) -> Self {
        Self { rule: Some(rule), section: rule.section(), ..Self::new(text) }
    }

    /// Splits the text into a headline and a reason. The headline keeps its closing punctuation.
    pub(crate) fn headline_and_reason(&self) -> (String, String) {
        let (headline, reason) = self.text.split_at(headline_len(&self.text));
        (headline.to_owned(), reason.trim_start().to_owned())
    }

    /// Returns the explanation as the narration line words it.
    pub(crate) fn shortened(self) -> Self {
        Self { text: self.brief.unwrap_or(self.text), brief: None, ..self }
    }

    pub(crate) fn notable(self) -> Self {
        Self { is_notable: true, ..self }
    }

    pub(crate) fn section(self, section: &'static str) -> Self {
        Self { section, ..self }
    }

    pub(crate) fn about(self, server: ServerId) -> Self {
        Self { server: Some(server), ..self }
    }
}

/// Returns the length of the text up to and including its first colon or period. We skip quoted
/// client values, since they can contain colons and periods of their own.
fn headline_len(text: &str) -> usize {
    let mut is_quoted = false;
    for (at, char) in text.char_indices() {
        let end = at + char.len_utf8();
        match char {
            '“' | '«' => is_quoted = true,
            '”' | '»' => is_quoted = false,
            '：' | '。' if !is_quoted => return end,
            ':' | '.' if !is_quoted && text[end..].starts_with(' ') => return end,
            _ => {}
        }
    }
    text.len()
}

/// Cuts a sentence down to its headline, and closes it with a period.
pub(crate) fn headline_only(sentence: String) -> String {
    let (headline, _) = Explanation::new(sentence).headline_and_reason();
    match headline.strip_suffix(':').zip(Some('.')).or(headline.strip_suffix('：').zip(Some('。')))
    {
        Some((text, period)) => format!("{text}{period}"),
        None => headline,
    }
}
