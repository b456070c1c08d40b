//! Localized error messages for invalid user input and invalid files.

use script::Sentence;
use share::file::FileError;
use text::{Arg, Texts, to_lowercase_char};

use super::commands::{rejection, rule_name, value_error, violation};

/// Formats an error as a clause that can follow a colon. The clause has no final period.
#[must_use]
pub fn sentence(texts: &Texts, error: &Sentence) -> String {
    match error {
        Sentence::Text(key, parts) => {
            let args: Vec<(&str, Arg)> = parts
                .iter()
                .map(|(name, part)| (*name, part.to_arg(|inner| sentence(texts, inner))))
                .collect();
            texts.with(*key, &args)
        }
        Sentence::Rejection(reason) => as_clause(&rejection(texts, reason)),
        Sentence::Violation(what) => as_clause(&violation(texts, what)),
        Sentence::Value(reason) => as_clause(&value_error(texts, *reason)),
        Sentence::Rule(rule) => rule_name(texts, *rule),
    }
}

/// Describes an error in a file, with its location.
#[must_use]
pub fn file_error(texts: &Texts, error: &FileError) -> String {
    let message = sentence(texts, &error.message);
    if error.path.is_empty() { message } else { format!("{}: {message}", error.path) }
}

/// Turns a sentence into a clause by removing the final period and lowercasing the first letter. A
/// leading server name such as `S1` keeps its capital letter.
fn as_clause(sentence: &str) -> String {
    let clause = sentence.trim_end_matches(['.', '。']);
    let mut chars = clause.chars();
    match (chars.next(), chars.next()) {
        (Some(first), Some(second)) if !second.is_ascii_digit() => {
            [to_lowercase_char(first)].into_iter().chain(clause.chars().skip(1)).collect()
        }
        _ => clause.to_owned(),
    }
}
