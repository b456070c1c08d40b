//! A server card, with the persistent state above and the volatile state below.

use std::rc::Rc;

use app_state::{Action, ClusterAction, Panel, SeatAction, UiAction};
use cluster::{Command, NodeState, Refusal};
use layout::{Cell, Membership, Point, Rect};
use raft::{Configuration, EntryId, RoleKind, ServerId, Tallies, Tally};
use text::key;
use yew::prelude::*;

use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::names::{role_sign, side_name, term_class};
use crate::ui::shared::{Shared, use_shared};

/// How many characters a cell holds beside the entry's term.
const CELL_CHARS: usize = 2;

/// Properties of [`Sheet`].
#[derive(Clone, PartialEq, Properties)]
pub struct SheetProps {
    /// The sheet's contents.
    pub sheet: Rc<layout::Sheet>,
    /// Where it lies.
    pub rect: Rect,
    /// Whether it lies right of the middle.
    #[prop_or_default]
    pub right: bool,
    /// Whether only its chip is shown.
    pub chip: bool,
    /// Whether the reader plays this server.
    #[prop_or_default]
    pub taken: bool,
    /// The other people who play this server in a room; empty if there are none.
    #[prop_or_default]
    pub player: AttrValue,
    /// Whether a note waits here for the reader's answer.
    #[prop_or_default]
    pub asked: bool,
    /// Whether it was chosen, by a finger or a key.
    #[prop_or_default]
    pub selected: bool,
    /// Whether the latest step did something to it.
    #[prop_or_default]
    pub acted: bool,
    /// The caption: what the latest step changed, and why.
    pub caption: AttrValue,
    /// Why its timer can't run out now.
    pub no_timeout: Option<AttrValue>,
    /// Why it can't be asked now.
    pub no_request: Option<AttrValue>,
}

/// The sign of what a server is: a shape, so that hue says nothing alone.
#[must_use]
pub fn sign(sheet: &layout::Sheet) -> &'static str {
    match (sheet.state, sheet.role) {
        (NodeState::Crashed, _) => "✕",
        (NodeState::Paused, _) => "☾",
        (NodeState::Up, RoleKind::Follower) if sheet.membership != Membership::Member => "◌",
        (NodeState::Up, role) => role_sign(role),
    }
}

/// A sheet.
#[component]
pub fn Sheet(props: &SheetProps) -> Html {
    let shared = use_shared();
    let sheet = &*props.sheet;
    let standing = match sheet.membership {
        Membership::Member => None,
        Membership::CatchingUp | Membership::Learner => Some("catching-up"),
        Membership::Outsider => Some("outsider"),
    };
    let changed = |yes: bool| yes.then_some("changed");
    html! {
        <section class={classes!("sheet", sheet.role.name(), sheet.state.name(), term_class(sheet.term), standing,
                sheet.violated.map(|_| "violated"), props.right.then_some("right"), props.chip.then_some("chip"),
                props.taken.then_some("taken"),
                props.asked.then_some("asked"), props.selected.then_some("selected"), props.acted.then_some("acted"))}
            style={style(props)}
            data-server={sheet.id.to_string()} data-role={sheet.role.name()} data-alive={sheet.state.name()}
            data-term={sheet.term.to_string()}
            data-voted-for={sheet.voted_for.map_or_else(String::new, |id| id.to_string())}
            data-commit={sheet.commit.unwrap_or(0).to_string()}
            data-log={sheet.log_text()}
            data-member={member(sheet.membership)}
            data-seat={props.taken.then_some("taken")}
            data-snapshot={sheet.snapshot.map(|last| last.to_string())}
            data-deviates={sheet.deviates.then_some("true")}
            data-unwritten={sheet.pencil.log_from.map(|first| first.to_string())}
            aria-label={label(&shared, props)}
            onclick={shared.callback(UiAction::SelectServer(sheet.id))}>
            <div class="sheet-top">
                <Ring sheet={props.sheet.clone()} />
                <b class={classes!("sheet-role", changed(sheet.changed.role))}>
                    <span aria-hidden="true">{ sign(sheet) }{ " " }</span>
                    { state(&shared, sheet) }
                </b>
                <span class={classes!("sheet-term", changed(sheet.changed.term), pencil(sheet.pencil.term))}
                    title={in_pencil(&shared, sheet.pencil.term)}>
                    <small>{ shared.text(key!("sheet-term")) }</small>{ " " }
                    <b>{ sheet.term }</b>
                </span>
            </div>
            <LogRow sheet={props.sheet.clone()} />
            { second_line(&shared, props) }
            <div class="sheet-head" title={shared.text(key!("sheet-head"))}>{ head(&shared, sheet) }</div>
            <p class="sheet-caption">{ &props.caption }</p>
            <SheetButtons id={sheet.id} state={sheet.state} leads={sheet.role == RoleKind::Leader} taken={props.taken}
                no_timeout={props.no_timeout.clone()} no_request={props.no_request.clone()} />
        </section>
    }
}

/// The CSS class that shows a value in pencil while it is not yet on disk.
fn pencil(is_unwritten: bool) -> Option<&'static str> {
    is_unwritten.then_some("pencil")
}

fn in_pencil(shared: &Shared, is_unwritten: bool) -> Option<AttrValue> {
    is_unwritten.then(|| shared.text(key!("sheet-unwritten")))
}

/// The value of the sheet's `data-member` attribute.
fn member(membership: Membership) -> &'static str {
    match membership {
        Membership::Member => "voter",
        Membership::Learner | Membership::CatchingUp => "learner",
        Membership::Outsider => "none",
    }
}

/// Where the sheet lies.
fn style(props: &SheetProps) -> String {
    let Point { x, y } = props.rect.corner();
    format!(
        "transform: translate({x:.1}px, {y:.1}px); width: {:.1}px; height: {:.1}px",
        props.rect.width, props.rect.height
    )
}

/// The sheet's label for screen readers.
fn label(shared: &Shared, props: &SheetProps) -> String {
    let sheet = &*props.sheet;
    let parts = [
        Some(state(shared, sheet)),
        misled(shared, sheet),
        sheet.deviates.then(|| shared.text(key!("state-deviates"))),
        props.taken.then(|| shared.text(key!("seat-yours"))),
    ];
    let parts: Vec<AttrValue> = parts.into_iter().flatten().collect();
    let args = [
        ("server", sheet.id.into()),
        ("state", parts.join(", ").into()),
        ("term", sheet.term.into()),
    ];
    shared.texts.with(key!("sheet-label"), &args)
}

/// Says that a server is no member, where it doesn't know it and still campaigns or leads.
fn misled(shared: &Shared, sheet: &layout::Sheet) -> Option<AttrValue> {
    let is_misled = sheet.membership == Membership::Outsider && sheet.role != RoleKind::Follower;
    is_misled.then(|| shared.text(key!("state-outsider")))
}

/// Its vote, and beside it what matters most: on which side of a split it stands, whether the reader
/// plays it, or what its state machine holds.
fn second_line(shared: &Shared, props: &SheetProps) -> Html {
    let sheet = &*props.sheet;
    let side = || {
        let side = side_name(sheet.side?).to_string();
        Some(shared.texts.with(key!("sheet-side"), &[("side", side.into())]).into())
    };
    html! {
        <p class="sheet-line">
            <span class={classes!("sheet-vote", sheet.changed.vote.then_some("changed"), pencil(sheet.pencil.vote))}
                title={in_pencil(shared, sheet.pencil.vote)}>
                { voted(shared, sheet) }
            </span>
            if sheet.deviates {
                <span class="sheet-deviates" title={shared.text(key!("state-deviates"))}>{ "≠" }</span>
            }
            if !props.player.is_empty() {
                <span class="sheet-you sheet-player">{ &props.player }</span>
            } else if props.taken {
                <span class="sheet-you">{ shared.text(key!("seat-you")) }</span>
            }
            if let Some(side) = misled(shared, sheet).or_else(side) {
                <span class="sheet-side">{ side }</span>
            } else if !props.taken {
                <i class="sheet-word" title={shared.text(key!("sheet-applied"))}>{ &sheet.applied }</i>
            }
        </p>
    }
}

/// A server's role or condition, in a word or two.
pub(crate) fn state(shared: &Shared, sheet: &layout::Sheet) -> AttrValue {
    match (sheet.state, sheet.membership) {
        (NodeState::Crashed, _) => shared.text(key!("state-crashed")),
        (NodeState::Paused, _) => shared.text(key!("state-paused")),
        (_, Membership::Learner) if sheet.role == RoleKind::Follower => {
            shared.text(key!("state-learner"))
        }
        (_, Membership::CatchingUp) => shared.text(key!("state-catching-up")),
        (_, Membership::Outsider) if sheet.role == RoleKind::Follower => {
            shared.text(key!("state-outsider"))
        }
        _ => shared.text(explain::role_key(sheet.role)),
    }
}

fn voted(shared: &Shared, sheet: &layout::Sheet) -> String {
    match sheet.voted_for {
        Some(voted_for) => shared.texts.with(key!("sheet-voted"), &[("server", voted_for.into())]),
        None => shared.texts.get(key!("sheet-voted-nobody")),
    }
}

/// The server's volatile state; after a crash there is none.
fn head(shared: &Shared, sheet: &layout::Sheet) -> Html {
    let Some(commit) = sheet.commit else {
        return html! { <span class="sheet-empty">{ shared.text(key!("sheet-forgotten")) }</span> };
    };
    let changed = sheet.changed.commit.then_some("changed");
    html! {
        <>
            <span class={classes!(changed)}>
                { shared.text(key!("sheet-commit")) }{ " " }<b>{ commit }</b>
            </span>
            if let Some(tallies) = &sheet.votes {
                <span><span class={classes!((tallies.len() > 1).then_some("sheet-of"))}>{ shared.text(key!("sheet-votes")) }</span>{ " " }<b>{ votes(tallies) }</b></span>
            }
            if sheet.has_timer && sheet.votes.is_none() {
                <span><span class="sheet-of">{ shared.text(key!("sheet-timer")) }</span>{ " " }<b class="sheet-left" data-unit={shared.text(key!("sheet-unit"))}></b></span>
            }
        </>
    }
}

/// `2/3`; with two majorities to reach `2/3 · 1/2`.
fn votes(tallies: &Tallies) -> String {
    let part = |tally: &Tally| format!("{}/{}", tally.have, tally.needed);
    tallies.iter().map(part).collect::<Vec<_>>().join(" · ")
}

/// The little of a sheet that its buttons depend on: they are half of its elements.
#[derive(Clone, PartialEq, Properties)]
struct SheetButtonsProps {
    id: ServerId,
    state: NodeState,
    leads: bool,
    taken: bool,
    no_timeout: Option<AttrValue>,
    no_request: Option<AttrValue>,
}

/// The buttons that act on a server.
#[component]
fn SheetButtons(props: &SheetButtonsProps) -> Html {
    let shared = use_shared();
    let id = props.id;
    let button =
        |target: &str, name: AttrValue, sign: Icon, action: Action, reason: Option<AttrValue>| {
            html! {
                <Button class="icon-button" compact=true {sign} {reason} {name}
                    action={format!("{id}-{target}")}
                    onclick={shared.callback(action)} />
            }
        };
    let act = |command: Command, sign, reason| {
        button(
            // A lesson names these buttons after their script commands.
            script::commands::name(&command),
            shared.command_label(&command),
            sign,
            Action::Cluster(ClusterAction::Do(command)),
            reason,
        )
    };
    html! {
        <div class="sheet-actions">
            if props.state == NodeState::Crashed {
                { act(Command::Restart(id), Icon::Restart, None) }
            } else {
                { act(Command::Crash(id), Icon::Crash, None) }
            }
            if props.state == NodeState::Paused {
                { act(Command::Resume(id), Icon::Play, None) }
            } else {
                { act(Command::Pause(id), Icon::Pause,
                    (props.state == NodeState::Crashed).then(|| is_crashed(&shared, id))) }
            }
            { act(Command::Timeout(id), Icon::Timeout, props.no_timeout.clone()) }
            if props.state == NodeState::Up && props.leads {
                { act(Command::Heartbeat(id), Icon::Heartbeat, None) }
            }
            { button("request", shared.text(key!("server-request")), Icon::Request, Action::Cluster(ClusterAction::Request(Some(id))), props.no_request.clone()) }
            { seat_button(&shared, props) }
            { button("more", shared.text(key!("server-more")), Icon::More, Action::Ui(UiAction::TogglePanel(Panel::Server(id))), None) }
        </div>
    }
}

/// Takes the seat, or leaves it.
fn seat_button(shared: &Shared, props: &SheetButtonsProps) -> Html {
    let id = props.id;
    let action = if props.taken {
        Action::Seat(SeatAction::Leave(id))
    } else {
        Action::Seat(SeatAction::Take(id))
    };
    html! {
        <Button class="icon-button seat-toggle" compact=true sign={Icon::Person} pressed={props.taken}
            name={shared.texts.with(key!("seat-take"), &[("server", id.into())])}
            onclick={shared.callback(action)} />
    }
}

fn is_crashed(shared: &Shared, id: ServerId) -> AttrValue {
    explain::refusal(&shared.texts, &Refusal::IsCrashed(id)).into()
}

#[derive(Clone, PartialEq, Properties)]
struct PartProps {
    sheet: Rc<layout::Sheet>,
}

/// The name, with the election timer as an arc round it that empties.
#[component]
fn Ring(props: &PartProps) -> Html {
    html! {
        <span class="ring">
            <svg viewBox="0 0 44 44" aria-hidden="true">
                <circle class="ring-track" cx="22" cy="22" r="19" />
                if props.sheet.has_timer {
                    <circle class="ring-left" cx="22" cy="22" r="19" pathLength="100"
                        stroke-dasharray="100 100" transform="rotate(-90 22 22)" />
                }
            </svg>
            <b>{ props.sheet.id.to_string() }</b>
        </span>
    }
}

/// The log, with the leader's marks under it.
#[component]
fn LogRow(props: &PartProps) -> Html {
    let shared = use_shared();
    let sheet = &*props.sheet;
    let empty = sheet.free_places().saturating_sub(sheet.torn.len());
    let label: AttrValue = match (sheet.snapshot, sheet.cells.is_empty()) {
        (None, true) => shared.text(key!("sheet-log-empty")),
        (None, false) => {
            shared.texts.with(key!("sheet-log"), &[("log", sheet.log_text().into())]).into()
        }
        (Some(last), _) => {
            let args = [("last", last.into()), ("log", sheet.log_text().into())];
            shared.texts.with(key!("sheet-log-snapshot"), &args).into()
        }
    };
    let label = match sheet.pencil.log_from {
        None => label,
        Some(first) => {
            let unwritten =
                shared.texts.with(key!("sheet-unwritten-from"), &[("first", first.into())]);
            format!("{label} · {unwritten}").into()
        }
    };
    let hanging = (sheet.free_places() == 0).then_some("hanging");
    let has_long = sheet.cells.iter().any(is_long);
    html! {
        <div class="log">
            <div class="log-cells" role="img" aria-label={label} tabindex={has_long.then_some("0")}>
                if let Some(last) = sheet.snapshot {
                    { snapshot(&shared, sheet, last) }
                } else if is_shifted(sheet) {
                    <span class="log-hidden">
                        { (sheet.hidden > 0).then(|| format!("+{}", sheet.hidden)) }
                    </span>
                }
                { for sheet.cells.iter().map(|cell| log_cell(sheet, cell)) }
                { for sheet.torn.iter().map(|cell| cell_with(cell, classes!("torn", hanging))) }
                { for (0..empty).map(|_| html! { <span class="cell gap"></span> }) }
            </div>
            if has_long {
                <ul class="log-whole" aria-hidden="true">{ for sheet.cells.iter().map(whole) }</ul>
            }
            { marks(&shared, sheet) }
        </div>
    }
}

/// Whether a cell has no room for the value of its entry.
fn is_long(cell: &Cell) -> bool {
    cell.payload.value().is_some_and(|value| value.as_str().chars().count() > CELL_CHARS)
}

/// An entry as it is, for who points at the log or goes to it.
fn whole(cell: &Cell) -> Html {
    html! {
        <li class={term_class(cell.term)}><small>{ cell.index }</small>{ " " }<b>{ carried(cell) }</b></li>
    }
}

/// An entry's payload, in full.
fn carried(cell: &Cell) -> String {
    match cell.payload.members() {
        Some(members) => members.to_string(),
        None => cell.payload.value().map_or_else(|| "∅".to_owned(), ToString::to_string),
    }
}

/// Whether the first entries are hidden, here or on other sheets.
fn is_shifted(sheet: &layout::Sheet) -> bool {
    sheet.shown_from > 1
}

/// The snapshot, a small stack of sheets, in the place of the entries that it stands for.
fn snapshot(shared: &Shared, sheet: &layout::Sheet, last: EntryId) -> Html {
    let places = sheet.in_snapshot.min(sheet.places()) + usize::from(is_shifted(sheet));
    let hidden = last.index < sheet.shown_from && sheet.hidden > last.index;
    let more = if hidden { format!("+{}", sheet.hidden - last.index) } else { String::new() };
    let title = shared.texts.with(key!("sheet-snapshot"), &[("last", last.into())]);
    html! {
        <span class={classes!("snapshot", sheet.changed.snapshot.then_some("changed"))}
            style={format!("--sheet--places: {}", places.max(1))} {title}>
            { if places > 1 { format!("1–{}", last.index) } else { last.index.to_string() } }
            <small>{ more }</small>
        </span>
    }
}

fn log_cell(sheet: &layout::Sheet, cell: &Cell) -> Html {
    let changed = sheet.changed.log_from.is_some_and(|from| cell.index >= from);
    let violated = sheet.violated.flatten() == Some(cell.index);
    let uncommitted = (!cell.committed).then_some("uncommitted");
    let unwritten = pencil(sheet.pencil.log_from.is_some_and(|from| cell.index >= from));
    let marks =
        [uncommitted, unwritten, changed.then_some("changed"), violated.then_some("violated")];
    cell_with(cell, marks.into_iter().flatten().collect())
}

/// An entry: what it carries, and the number of its term.
fn cell_with(cell: &Cell, marks: Classes) -> Html {
    let (members, text) = (cell.payload.members(), carried(cell));
    let shown = members.map_or_else(|| short(&text, CELL_CHARS), short_members);
    let long = (shown.chars().count() > 1).then_some("long");
    html! {
        <span class={classes!("cell", term_class(cell.term), members.map(|_| "members"), marks)}
            title={format!("{}: {text}@{}", cell.index, cell.term)}>
            <b class={classes!(long)}>{ shown }</b><small>{ cell.term }</small>
        </span>
    }
}

/// As much of a value as there is room for.
pub(crate) fn short(text: &str, most_chars: usize) -> String {
    if text.chars().count() <= most_chars {
        return text.to_owned();
    }
    text.chars().take(most_chars - 1).chain(['…']).collect()
}

/// From how many members to how many, `3›4`; without the first once the change is made.
pub(crate) fn short_members(members: Configuration) -> String {
    match members.new_members() {
        Some(new) => format!("{}›{}", members.old().len(), new.len()),
        None => format!("›{}", members.old().len()),
    }
}

/// The leader's markers for this log: `matchIndex` and `nextIndex`.
fn marks(shared: &Shared, sheet: &layout::Sheet) -> Html {
    let Some((next_index, match_index, term)) = sheet.marks else {
        return html! { <div class="log-marks"></div> };
    };
    let label = shared
        .texts
        .with(key!("sheet-marks"), &[("next", next_index.into()), ("match", match_index.into())]);
    // Places are counted from the first cell that is shown; the one before it is 0.
    let place =
        |index: u64| (index + 1).saturating_sub(sheet.shown_from).min(sheet.places() as u64 + 1);
    let mark = |class: &'static str, sign: &'static str, index: u64| {
        html! {
            <span class={classes!("mark", class)}
                style={format!("--sheet--place: {}", place(index))}>{ sign }</span>
        }
    };
    html! {
        <div class={classes!("log-marks", term_class(term), is_shifted(sheet).then_some("shifted"))}
            role="img" aria-label={label.clone()} title={label}>
            { mark("mark-match", "▲", match_index) }
            { mark("mark-next", "△", next_index) }
        </div>
    }
}
