//! The card that represents a server in the drawing of the cluster. The server's name appears
//! inside a ring that shows the election timer. The card also shows the server's role, term and
//! vote.

use std::rc::Rc;

use app_state::UiAction;
use cluster::NodeState;
use layout::{Membership, Point, Rect, ServerView, TimerLabel, Votes};
use raft::{RoleKind, ServerId, Term};
use text::{Key, Texts, key};
use yew::prelude::*;

use super::timer::ring;
use crate::ui::names::{role_symbol, term_class};
use crate::ui::shared::{Shared, use_shared};

/// The largest number of voters for which a tally has room for names.
const MAX_NAMED_VOTERS: usize = 5;

/// The largest number of voters for which a tally has room for check marks and crosses.
const MAX_MARKED_VOTERS: usize = 6;

/// The contents of a server's card. The server may be simulated or may come from a recorded trace.
pub struct CardContent<'a> {
    /// The server's name.
    pub name: &'a str,
    /// Its role, or a status such as "crashed", in a word or two.
    pub status: String,
    /// Its term, if known.
    pub term: Option<Term>,
    /// Whether its term is still waiting to be written to disk.
    pub is_term_unwritten: bool,
    /// What accompanies the ring of its election timer, or `None` if that is not running.
    pub timer: Option<TimerLabel>,
    /// The card's last line of text, which usually shows the server's vote.
    pub footer: Html,
}

impl CardContent<'_> {
    /// Renders the inside of a card.
    pub(crate) fn render(self, texts: &Texts) -> Html {
        let term = self.term.map_or_else(|| "?".to_owned(), |term| term.to_string());
        let is_long = self.status.chars().count() > 10;
        let is_next = self.timer == Some(TimerLabel::Next);
        html! {
            <>
                <span class={classes!("card-timer", (self.name.len() > 3).then_some("long"), is_next.then_some("next"))}>
                    { ring(self.timer.is_some()) }
                    <b>{ self.name.to_owned() }</b>
                    if self.timer.is_some_and(|label| label != TimerLabel::Quiet) {
                        <span class="timer-ms" role="timer" aria-label={texts.get(key!("timer-label"))}></span>
                    }
                </span>
                <b class={classes!("card-role", is_long.then_some("long"))}>{ self.status }</b>
                <span class={classes!("card-term", self.is_term_unwritten.then_some("unwritten"))}>
                    { format!("{} {term}", texts.get(key!("card-term"))) }
                </span>
                { self.footer }
                if is_next {
                    <span class="timer-next">{ texts.get(key!("timer-next")) }</span>
                }
            </>
        }
    }
}

/// Returns the inline style that positions a card.
#[must_use]
pub fn position(rect: &Rect) -> String {
    let Point { x, y } = rect.top_left();
    format!("transform: translate({x:.0}px, {y:.0}px)")
}

/// Properties of [`ServerCard`].
#[derive(Clone, PartialEq, Properties)]
pub struct ServerCardProps {
    /// The server.
    pub server: Rc<ServerView>,
    /// The card's position and size.
    pub rect: Rect,
    /// The labels on the card's edge. For example, a label may name the person who plays this
    /// server, or a configuration that the server belongs to.
    #[prop_or_default]
    pub tags: Vec<AttrValue>,
    /// What accompanies the ring of the election timer.
    #[prop_or_default]
    pub timer_label: TimerLabel,
    /// Whether the server is a candidate in a contested election, or has voted for one.
    #[prop_or_default]
    pub is_in_contest: bool,
    /// Whether the user plays this server.
    #[prop_or_default]
    pub is_user_controlled: bool,
    /// Whether the card is highlighted, because the server acted in the latest step or is waiting
    /// for the user's decision.
    #[prop_or_default]
    pub is_focused: bool,
    /// Whether the run is waiting for the user to decide what this server does.
    #[prop_or_default]
    pub awaits_user: bool,
    /// Whether the server's menu is open, or `None` if the user is not allowed to control this
    /// server.
    #[prop_or_default]
    pub is_open: Option<bool>,
    /// Whether the Split panel is open.
    #[prop_or_default]
    pub is_splitting: bool,
    /// The server's side in the preview of a partition.
    #[prop_or_default]
    pub side: Option<usize>,
}

/// Renders a simulated server's card.
#[component]
pub fn ServerCard(props: &ServerCardProps) -> Html {
    let shared = use_shared();
    let (texts, server) = (&*shared.texts, &*props.server);
    let name = server.id.to_string();
    let content = CardContent {
        name: &name,
        status: status(texts, server),
        term: Some(server.term),
        is_term_unwritten: server.unwritten.term,
        timer: server.has_timer.then_some(props.timer_label),
        footer: footer(texts, server, props.is_in_contest),
    };
    let member = match server.membership {
        Membership::Member => "voter",
        Membership::Learner | Membership::CatchingUp => "learner",
        Membership::NonMember => "none",
    };
    html! {
        <section class={classes!("card", term_class(server.term), server.violated.map(|_| "violated"),
                props.is_focused.then_some("focused"), props.awaits_user.then_some("asked"), props.side.map(side_class))}
            style={position(&props.rect)}
            data-server={name.clone()} data-role={server.role.name()} data-alive={server.state.name()}
            data-term={server.term.to_string()}
            data-voted-for={server.voted_for.map_or_default(|id| id.to_string())}
            data-commit={server.commit.unwrap_or(0).to_string()}
            data-log={server.log_text()} data-member={member}
            data-seat={props.is_user_controlled.then_some("taken")}
            data-snapshot={server.snapshot.map(|last| last.to_string())}
            data-deviates={server.deviates.then_some("true")}
            data-unwritten={server.unwritten.log_from.map(|first| first.to_string())}
            aria-label={label(texts, server)}>
            { content.render(texts) }
            if !props.tags.is_empty() {
                <span class="card-tags">{ for props.tags.iter().map(|tag| html! { <span>{ tag }</span> }) }</span>
            }
            { props.is_open.map(|is_open| click_target(&shared, server.id, is_open, props.is_splitting)) }
        </section>
    }
}

/// Renders the button that covers a card. A right-click always opens the server's menu. So does a
/// click, except that it moves the server to another side while a partition is being set up.
fn click_target(shared: &Shared, server: ServerId, is_open: bool, is_splitting: bool) -> Html {
    let (key, action, is_expanded) = match is_splitting && !is_open {
        true => (key!("split-move"), UiAction::NextSide(server), None),
        false => (
            key!("server-open"),
            UiAction::SelectServer((!is_open).then_some(server)),
            Some(is_open),
        ),
    };
    let oncontextmenu = {
        let shared = shared.clone();
        move |event: MouseEvent| {
            event.prevent_default();
            shared.dispatch(UiAction::SelectServer(Some(server)));
        }
    };
    html! {
        <button type="button" class="card-open" aria-expanded={is_expanded.map(|it| it.to_string())}
            aria-label={shared.texts.with(key, &[("server", server.into())])}
            onclick={shared.callback(action)} {oncontextmenu} />
    }
}

/// Returns a server's description for screen readers.
#[must_use]
pub fn label(texts: &Texts, server: &ServerView) -> String {
    let args = [
        ("server", server.id.into()),
        ("state", status(texts, server).into()),
        ("term", server.term.into()),
    ];
    texts.with(key!("card-label"), &args)
}

/// Returns a server's role, or a status such as "crashed", in a word or two.
#[must_use]
pub fn status(texts: &Texts, server: &ServerView) -> String {
    let is_follower = server.role == RoleKind::Follower;
    texts.get(match (server.state, server.membership) {
        (NodeState::Crashed, _) => key!("state-crashed"),
        (NodeState::Paused, _) => key!("state-paused"),
        (_, Membership::Learner) if is_follower => key!("state-learner"),
        (_, Membership::CatchingUp) => key!("state-catching-up"),
        (_, Membership::NonMember) if is_follower => key!("state-outsider"),
        _ => explain::role_key(server.role),
    })
}

/// Returns a symbol for a server's role or status. Lists use it when they have no room for the full
/// word.
#[must_use]
pub fn symbol(server: &ServerView) -> &'static str {
    match (server.state, server.role) {
        (NodeState::Crashed, _) => "✕",
        (NodeState::Paused, _) => "☾",
        (NodeState::Up, RoleKind::Follower) if server.membership != Membership::Member => "◌",
        (NodeState::Up, role) => role_symbol(role),
    }
}

/// Renders the votes that a candidate has received, or the vote that any other server has cast. A
/// contested election emphasizes who voted for whom.
fn footer(texts: &Texts, server: &ServerView, is_in_contest: bool) -> Html {
    let line = |key: Key, arg: text::Arg| {
        let class = classes!(
            "card-vote",
            server.unwritten.vote.then_some("unwritten"),
            is_in_contest.then_some("contested")
        );
        html! { <span {class}>{ texts.with(key, &[("server", arg.clone()), ("count", arg)]) }</span> }
    };
    // A leader stops counting at a majority, so its count would disagree with its followers' cards.
    match (server.votes.filter(|_| server.role != RoleKind::Leader), server.voted_for) {
        (Some(votes @ Votes { needed: Some(needed), voters: ..=MAX_NAMED_VOTERS, .. }), _)
            if is_in_contest =>
        {
            let others = server.supporters.iter().filter(|voter| *voter != server.id);
            let own = server.supporters.contains(server.id).then_some(server.id);
            tally(texts, votes, needed, &own.into_iter().chain(others).collect::<Vec<_>>())
        }
        (Some(votes @ Votes { needed: Some(needed), .. }), _) => vote_tally(texts, votes, needed),
        (Some(votes), _) => line(key!("card-votes"), votes.granted.into()),
        (None, Some(candidate)) => line(key!("card-voted"), candidate.into()),
        (None, None) => line(key!("card-voted-nobody"), "".into()),
    }
}

/// Renders one circle per voter, with a bar after the circle that completes a majority.
pub(crate) fn vote_tally(texts: &Texts, votes: Votes, needed: usize) -> Html {
    tally(texts, votes, needed, &[])
}

/// Renders a [`vote_tally`] whose first circles have these names in place of check marks.
fn tally(texts: &Texts, votes: Votes, needed: usize, names: &[ServerId]) -> Html {
    let args =
        [("count", votes.granted.into()), ("all", votes.voters.into()), ("needed", needed.into())];
    let label = texts.with(key!("card-tally"), &args);
    let circle = |nth: usize| {
        let name = names.get(nth - 1).map(ToString::to_string);
        let (class, symbol) = match &name {
            Some(name) => (Some("granted named"), name.as_str()),
            _ if nth <= votes.granted => (Some("granted"), "✓"),
            _ if nth + votes.denied > votes.voters => (Some("denied"), "✕"),
            _ => (None, ""),
        };
        html! { <i class={classes!(class, (nth == needed).then_some("majority"))}>{ symbol.to_owned() }</i> }
    };
    html! {
        <span class={classes!("card-vote", "pips", (votes.voters > MAX_MARKED_VOTERS).then_some("many"))} role="img" aria-label={label}>
            { for (1..=votes.voters).map(circle) }
        </span>
    }
}

/// Returns the CSS class for the color of a side of a partition that is being set up.
pub(crate) fn side_class(side: usize) -> &'static str {
    ["side-a", "side-b", "side-c", "side-d"][side % 4]
}
