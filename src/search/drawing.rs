//! Logs that are drawn by clicks, and the conditions that stand for them.

use raft::{ServerId, ServerSet, Term};
use script::{Condition, Conditions, Fact, parse_course};
use text::key;
use yew::prelude::*;

use crate::ui::names::term_class;
use crate::ui::shared::use_shared;

/// The longest log that can be drawn.
const MOST_ENTRIES: usize = 4;

/// The highest term that can be drawn: one click more takes the entry away.
const HIGHEST_TERM: Term = 4;

/// The conditions as they are typed, and who hears of others.
#[derive(Clone, PartialEq, Properties)]
pub struct LogDrawingProps {
    /// How many servers there are.
    pub servers: usize,
    /// The conditions that the drawing stands for.
    pub until: String,
    /// Hears of other conditions.
    pub onuntil: Callback<String>,
}

/// A row of cells a server: a click changes the term of an entry.
#[component]
pub fn LogDrawing(props: &LogDrawingProps) -> Html {
    let shared = use_shared();
    let cell = |server: ServerId, terms: &[Term], nth: usize| {
        let term = terms.get(nth).copied();
        let parts = [
            ("server", server.to_string().into()),
            ("index", (nth + 1).into()),
            ("term", term.unwrap_or(0).into()),
        ];
        let until = props.until.clone();
        let onclick = props.onuntil.reform(move |_: MouseEvent| clicked(&until, server, nth));
        html! {
            <td>
                <button type="button" class={classes!("button", "drawn-entry", term.map(term_class))} {onclick}
                    aria-label={shared.texts.with(key!("search-drawn-entry"), &parts)}>
                    { term }
                </button>
            </td>
        }
    };
    let row = |server: ServerId| {
        let terms = drawn_terms(&props.until, server);
        html! {
            <tr>
                <th scope="row">{ server.to_string() }</th>
                { for (0..MOST_ENTRIES).map(|nth| cell(server, &terms, nth)) }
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

/// The conditions that must hold at the same time; empty if `until` can't be parsed or is a
/// sequence of several.
fn only_conditions(until: &str) -> Vec<Condition> {
    match parse_course(until).as_deref() {
        Ok([Conditions(conditions)]) => conditions.clone(),
        _ => Vec::new(),
    }
}

fn terms_of(condition: &Condition, of: ServerId) -> Option<&[Term]> {
    match &condition.fact {
        Fact::Terms(server, terms) if *server == of && !condition.negated => Some(terms),
        _ => None,
    }
}

/// The terms of this server's log, as far as the conditions tell.
fn drawn_terms(until: &str, server: ServerId) -> Vec<Term> {
    let conditions = only_conditions(until);
    conditions.iter().find_map(|it| terms_of(it, server)).unwrap_or_default().to_vec()
}

/// The conditions after a click on an entry, or on a place behind the last one, up to which the log
/// then reaches. A log that has no entry drawn may be any.
#[must_use]
pub fn clicked(until: &str, server: ServerId, nth: usize) -> String {
    let mut terms = drawn_terms(until, server);
    match terms.get(nth).copied() {
        None => terms.resize(nth + 1, terms.last().copied().unwrap_or(1)),
        Some(HIGHEST_TERM..) => terms.truncate(nth),
        Some(term) => {
            terms[nth] = term + 1;
            // The terms of a log never go down.
            terms[nth..].iter_mut().for_each(|later| *later = (*later).max(term + 1));
        }
    }
    let mut conditions = only_conditions(until);
    conditions.retain(|it| terms_of(it, server).is_none());
    if !terms.is_empty() {
        conditions.push(Condition { negated: false, fact: Fact::Terms(server, terms) });
    }
    Conditions(conditions).to_string()
}
