//! Error messages for input that was typed, loaded or clicked, in the language of the page.

use script::Sentence;
use share::file::FileError;
use text::{Arg, Texts, small};

use super::{refusal, rule_name, value_error, violation};

/// A sentence without its full stop, to stand behind a colon.
#[must_use]
pub fn sentence(texts: &Texts, said: &Sentence) -> String {
    match said {
        Sentence::Text(key, parts) => {
            let args: Vec<(&str, Arg)> = parts
                .iter()
                .map(|(name, part)| (*name, part.to_arg(|inner| sentence(texts, inner))))
                .collect();
            texts.with(*key, &args)
        }
        Sentence::Refusal(why) => behind_a_colon(&refusal(texts, why)),
        Sentence::Violation(what) => behind_a_colon(&violation(texts, what)),
        Sentence::Value(why) => behind_a_colon(&value_error(texts, *why)),
        Sentence::Rule(rule) => rule_name(texts, *rule),
    }
}

/// Describes an error in a file, with its location.
#[must_use]
pub fn file_error(texts: &Texts, error: &FileError) -> String {
    let message = sentence(texts, &error.sentence);
    if error.place.is_empty() { message } else { format!("{}: {message}", error.place) }
}

/// Without the full stop, and with a small letter in front unless that is a name, such as `S1`.
fn behind_a_colon(sentence: &str) -> String {
    let clause = sentence.trim_end_matches(['.', '。']);
    let mut letters = clause.chars();
    match (letters.next(), letters.next()) {
        (Some(first), Some(second)) if !second.is_ascii_digit() => {
            [small(first)].into_iter().chain(clause.chars().skip(1)).collect()
        }
        _ => clause.to_owned(),
    }
}
