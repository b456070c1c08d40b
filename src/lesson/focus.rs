//! Makes the screen show what a lesson's page is about, by generating CSS rules.
//!
//! Messages that the page does not name recede. A story also conceals each part of the picture
//! until the first page that links to it.

use std::rc::Rc;

use app_state::{AppState, Reading};
use cluster::{Cluster, Envelope};
use layout::Emphasis;
use lesson::{CardPart, Landmark, Lesson, Page, Target};
use raft::MessageKind;
use yew::prelude::*;

use crate::stage::message::emphasis;

/// A part of the picture that a story can introduce.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Concept {
    Role,
    Timer,
    Vote,
    Term,
    Log,
    Client,
    /// The messages of one kind, or all of them.
    Messages(Option<MessageKind>),
}

impl Concept {
    fn of(target: &Target) -> Option<Self> {
        Some(match target {
            Target::Leader | Target::Server(_, Some(CardPart::Role)) => Self::Role,
            Target::Server(_, Some(CardPart::Timer)) => Self::Timer,
            Target::Server(_, Some(CardPart::Vote)) => Self::Vote,
            Target::Server(_, Some(CardPart::Term)) => Self::Term,
            Target::Server(_, Some(CardPart::Log | CardPart::Entry(_) | CardPart::Volatile))
            | Target::Landmark(Landmark::Logs) => Self::Log,
            Target::Landmark(Landmark::Clients) => Self::Client,
            Target::Landmark(Landmark::Messages) => Self::Messages(None),
            Target::Messages(_, _, kind) => Self::Messages(*kind),
            _ => return None,
        })
    }

    /// Returns whether a link to this concept makes `other` appear.
    fn introduces(self, other: Self) -> bool {
        match (self, other) {
            (Self::Messages(None), Self::Messages(_))
            | (Self::Messages(_), Self::Messages(None)) => true,
            _ => self == other,
        }
    }

    /// Returns the rules that conceal this concept.
    fn concealment(self, cluster: &Cluster) -> String {
        let hide = |selector: &str| format!(".app :is({selector}) {{ display: none !important; }}");
        match self {
            Self::Role => {
                hide("[data-alive=up] .card-role")
                    + ".app .stage .card[data-alive=up] { grid-template-columns: 1fr 0; column-gap: 0; } \
                       .app .card[data-alive=up] .card-timer { height: min(100%, 3.5em); justify-self: center; }"
            }
            Self::Timer => hide(".card-timer svg"),
            Self::Vote => hide(".card-vote"),
            Self::Term => hide(".card-term") + ".app [class*=term-] { --term: var(--term-1); }",
            Self::Log => hide(".logs, .card-log, .card-copies, .card-remark, .card-overwritten"),
            Self::Client => hide(".client, .client-traffic"),
            Self::Messages(kind) => {
                hide(&messages(cluster, |it| kind.is_none_or(|kind| kind == it.message.kind())))
            }
        }
    }
}

/// Returns the concepts that only later pages of a story link to.
pub(super) fn upcoming_concepts(lesson: &Lesson, page: usize) -> Vec<Concept> {
    let concepts = |pages: &[Page]| -> Vec<Concept> {
        let targets = pages.iter().flat_map(|page| [page.targets(), page.explanation_targets()]);
        targets.flatten().filter_map(|it| Concept::of(&it)).collect()
    };
    let (seen, later) = lesson.pages.split_at(page + 1);
    let (seen, mut later) = (concepts(seen), concepts(later));
    later.retain(|concept| !seen.iter().any(|it| it.introduces(*concept)));
    later
}

/// Returns the selectors for some of the messages in flight, with their arrows and tags.
fn messages(cluster: &Cluster, includes: impl Fn(&Envelope) -> bool) -> String {
    let selector = |it: &Rc<Envelope>| {
        format!("[data-note='{0}'], [data-arrow='{0}'], [data-tag-of='{0}']", it.id.0)
    };
    let included = cluster.network().envelopes().iter().filter(|it| includes(it));
    included.map(selector).collect::<Vec<_>>().join(", ")
}

/// Renders the stylesheet for the page that `reading` is on.
pub(super) fn focus(state: &AppState, reading: &Reading) -> Html {
    let cluster = state.cluster();
    let mut rules = match emphasis(state) {
        Emphasis::Notable => String::new(),
        Emphasis::Only(subject) => {
            let others = messages(cluster, |it| !subject.contains(&it.id));
            format!(
                ".stage :is({others}):not(.selected, .marked, [data-next]) {{ --kind: var(--soft); border-color: var(--line); background: var(--table); }}"
            )
        }
        Emphasis::Symbols => {
            let upcoming = upcoming_concepts(reading.lesson(), reading.page());
            upcoming.into_iter().map(|concept| concept.concealment(cluster)).collect()
        }
    };
    // A scripted timeout takes no virtual time, so the ring has to run out before it.
    for server in reading.expiring_timers() {
        rules += &format!(
            "[data-server={server}] .timer-left {{ animation: run-out 0.4s linear forwards; }}"
        );
    }
    html! { <style>{ rules }</style> }
}
