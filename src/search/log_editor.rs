//! A clickable grid in which the user describes a goal for the model checker by drawing the
//! servers' logs. Each click updates the text of the goal, where a log appears as a condition such
//! as `S1 terms 1 3`.

use raft::{ServerId, ServerSet, Term};
use script::{Condition, Conditions, Fact, parse_stages};
use text::key;
use yew::prelude::*;

use crate::ui::names::term_class;
use crate::ui::shared::use_shared;

/// The maximum length of a log in the editor.
const MAX_ENTRIES: usize = 4;

/// The highest term that the editor offers. Clicking an entry that has this term removes that entry
/// and all later ones.
const HIGHEST_TERM: Term = 4;

/// Properties of [`LogEditor`].
#[derive(Clone, PartialEq, Properties)]
pub struct LogEditorProps {
    /// The number of servers.
    pub servers: usize,
    /// The conditions that the editor displays.
    pub until: String,
    /// The callback that receives the edited conditions.
    pub onchange: Callback<String>,
}

/// Renders a row of cells for each server. Clicking an entry increments its term.
#[component]
pub fn LogEditor(props: &LogEditorProps) -> Html {
    let shared = use_shared();
    let cell = |server: ServerId, terms: &[Term], nth: usize| {
        let term = terms.get(nth).copied();
        let args = [
            ("server", server.to_string().into()),
            ("index", (nth + 1).into()),
            ("term", term.unwrap_or(0).into()),
        ];
        let until = props.until.clone();
        let onclick =
            props.onchange.reform(move |_: MouseEvent| conditions_after_click(&until, server, nth));
        html! {
            <td>
                <button type="button" class={classes!("button", "drawn-entry", term.map(term_class))} {onclick}
                    aria-label={shared.texts.with(key!("search-drawn-entry"), &args)}>
                    { term }
                </button>
            </td>
        }
    };
    let row = |server: ServerId| {
        let terms = required_terms(&props.until, server);
        html! {
            <tr>
                <th scope="row">{ server.to_string() }</th>
                { for (0..MAX_ENTRIES).map(|nth| cell(server, &terms, nth)) }
            </tr>
        }
    };
    html! {
        <table class="drawing">
            <caption>{ shared.text(key!("search-draw")) }</caption>
            <tbody>{ for ServerSet::first(props.servers).iter().map(row) }</tbody>
        </table>
    }
}

/// Parses `until` as conditions that must hold at the same time. The result is empty if the text is
/// invalid or contains `then`.
fn parse_conjunction(until: &str) -> Vec<Condition> {
    match parse_stages(until).as_deref() {
        Ok([Conditions(conditions)]) => conditions.clone(),
        _ => Vec::new(),
    }
}

fn terms_of(condition: &Condition, wanted: ServerId) -> Option<&[Term]> {
    match &condition.fact {
        Fact::Terms(server, terms) if *server == wanted && !condition.negated => Some(terms),
        _ => None,
    }
}

/// Returns the term of each entry that a server's log must contain according to the conditions.
fn required_terms(until: &str, server: ServerId) -> Vec<Term> {
    let conditions = parse_conjunction(until);
    conditions.iter().find_map(|it| terms_of(it, server)).unwrap_or_default().to_vec()
}

/// Returns the conditions after a click on cell `nth` of a server's row. Clicking past the end of
/// the log extends the log to that cell. If the row becomes empty, the server's log is left
/// unconstrained.
#[must_use]
pub fn conditions_after_click(until: &str, server: ServerId, nth: usize) -> String {
    let mut terms = required_terms(until, server);
    match terms.get(nth).copied() {
        None => terms.resize(nth + 1, terms.last().copied().unwrap_or(1)),
        Some(HIGHEST_TERM..) => terms.truncate(nth),
        Some(term) => {
            terms[nth] = term + 1;
            // Terms never decrease along a log.
            terms[nth..].iter_mut().for_each(|later| *later = (*later).max(term + 1));
        }
    }
    let mut conditions = parse_conjunction(until);
    conditions.retain(|it| terms_of(it, server).is_none());
    if !terms.is_empty() {
        conditions.push(Condition { negated: false, fact: Fact::Terms(server, terms) });
    }
    Conditions(conditions).to_string()
}
