//! The printed rules of the pen-and-paper role-play games, and the help card for the players.

use layout::props::{
    Cast, GAMES, PICTURE, Picture, PictureArrow, SEAT, Seat, picture, rules_font_size,
};
use layout::{Point, Rect};
use raft::RoleKind;
use text::{Arg, Key, Texts, key};
use yew::prelude::*;

use super::sign::role_shape;

/// The message catalog keys for one game's rules. If a message is shown as a list, each of its
/// lines is one item.
struct GameKeys {
    title: Key,
    goal: Key,
    materials: Key,
    steps: Key,
    end: Key,
    discussion: Key,
}

const ALL: [GameKeys; GAMES] = [
    GameKeys {
        title: key!("props-game-0-title"),
        goal: key!("props-game-0-goal"),
        materials: key!("props-game-0-needs"),
        steps: key!("props-game-0-steps"),
        end: key!("props-game-0-end"),
        discussion: key!("props-game-0-discussion"),
    },
    GameKeys {
        title: key!("props-game-1-title"),
        goal: key!("props-game-1-goal"),
        materials: key!("props-game-1-needs"),
        steps: key!("props-game-1-steps"),
        end: key!("props-game-1-end"),
        discussion: key!("props-game-1-discussion"),
    },
    GameKeys {
        title: key!("props-game-2-title"),
        goal: key!("props-game-2-goal"),
        materials: key!("props-game-2-needs"),
        steps: key!("props-game-2-steps"),
        end: key!("props-game-2-end"),
        discussion: key!("props-game-2-discussion"),
    },
    GameKeys {
        title: key!("props-game-3-title"),
        goal: key!("props-game-3-goal"),
        materials: key!("props-game-3-needs"),
        steps: key!("props-game-3-steps"),
        end: key!("props-game-3-end"),
        discussion: key!("props-game-3-discussion"),
    },
    GameKeys {
        title: key!("props-game-4-title"),
        goal: key!("props-game-4-goal"),
        materials: key!("props-game-4-needs"),
        steps: key!("props-game-4-steps"),
        end: key!("props-game-4-end"),
        discussion: key!("props-game-4-discussion"),
    },
    GameKeys {
        title: key!("props-game-5-title"),
        goal: key!("props-game-5-goal"),
        materials: key!("props-game-5-needs"),
        steps: key!("props-game-5-steps"),
        end: key!("props-game-5-end"),
        discussion: key!("props-game-5-discussion"),
    },
];

/// Renders the rules of one game.
pub(super) fn rules(texts: &Texts, number: usize, cast: Cast) -> Html {
    let game = &ALL[number];
    let args = args(texts, cast);
    let text = |key: Key| texts.with(key, &args);
    let lists = [game.materials, game.steps, game.end, game.discussion].map(text).concat();
    let omissions = (number + 1 == GAMES).then(|| text(key!("props-game-5-left-out")));
    let font_size = rules_font_size(&(lists + omissions.as_deref().unwrap_or_default()));
    let list = |title: Key, key: Key| titled_list(texts, title, &text(key));
    html! {
        <div class="props-rules" style={format!("font-size: {font_size:.1}pt")}>
            <div class="props-rules-top">
                <div>
                    <small>{ texts.with(key!("props-rules-game"), &[("number", number.into())]) }</small>
                    <h3>{ text(game.title) }</h3>
                    <p>{ text(game.goal) }</p>
                </div>
                { draw_picture(&picture(number, cast)) }
            </div>
            <div class="props-needs">{ list(key!("props-rules-needs"), game.materials) }</div>
            <div class="props-steps">
                <h4>{ texts.get(key!("props-rules-steps")) }</h4>
                <ol>{ items(&text(game.steps)) }</ol>
            </div>
            <div class="props-end">
                <h4>{ texts.get(key!("props-rules-end")) }</h4>
                <p>{ text(game.end) }</p>
            </div>
            <div class="props-talk">{ list(key!("props-rules-discussion"), game.discussion) }</div>
            if let Some(omissions) = omissions {
                <div class="props-talk">
                    { titled_list(texts, key!("props-rules-left-out"), &omissions) }
                </div>
            }
        </div>
    }
}

/// Returns the values of the placeholders in the rules: the servers involved and the majority
/// sizes.
fn args(texts: &Texts, cast: Cast) -> [(&'static str, Arg); 8] {
    let servers = |set| explain::servers(texts, set).into();
    let (all, old, new) = (cast.all(), cast.old_members(), cast.new_members());
    [
        ("players", cast.players.into()),
        ("last", format!("S{}", cast.players).into()),
        ("majority", all.majority().into()),
        ("candidates", servers(cast.candidates())),
        ("old", servers(old)),
        ("new", servers(new)),
        ("count", old.len().into()),
        ("half", old.majority().into()),
    ]
}

fn titled_list(texts: &Texts, title: Key, lines: &str) -> Html {
    html! { <><h4>{ texts.get(title) }</h4><ul>{ items(lines) }</ul></> }
}

fn items(lines: &str) -> Html {
    lines.lines().map(|line| html! { <li>{ line }</li> }).collect()
}

/// Renders the help card that explains how to handle each kind of message.
pub(super) fn help(texts: &Texts) -> Html {
    let column = |role: RoleKind, title: &str, steps: Key| {
        html! {
            <div class={classes!("props-help-note", role.name())}>
                <h4>{ role_shape(role) }{ title }</h4>
                <ol>{ items(&texts.get(steps)) }</ol>
            </div>
        }
    };
    html! {
        <div class="props-card props-help">
            <h3>{ texts.get(key!("props-help-title")) }</h3>
            <div class="props-help-notes">
                { column(RoleKind::Candidate, "RequestVote", key!("props-help-request-vote")) }
                { column(RoleKind::Leader, "AppendEntries", key!("props-help-append-entries")) }
            </div>
            <p>{ texts.get(key!("props-help-reply")) }</p>
        </div>
    }
}

fn draw_picture(picture: &Picture) -> Html {
    let (width, height) = PICTURE;
    let ring = |(nth, ring): (usize, &Rect)| {
        let Point { x, y } = ring.top_left();
        html! {
            <rect class={["props-old", "props-new"][nth % 2]} x={x.to_string()} y={y.to_string()}
                width={ring.width.to_string()} height={ring.height.to_string()} rx="8" />
        }
    };
    let partition = picture.partition_x.map(|x| {
        html! { <path class="props-wall" d={format!("M{x} 0V{height}")} /> }
    });
    html! {
        <svg class="props-picture" viewBox={format!("0 0 {width} {height}")} aria-hidden="true">
            { for picture.rings.iter().enumerate().map(ring) }
            { partition }
            { for picture.arrows.iter().map(draw_arrow) }
            { for picture.seats.iter().map(draw_seat) }
        </svg>
    }
}

fn draw_arrow(PictureArrow { from, to }: &PictureArrow) -> Html {
    const HEAD: f64 = 2.4;
    let angle = (to.y - from.y).atan2(to.x - from.x);
    let barb = |turn: f64| {
        let (sin, cos) = (angle + turn).sin_cos();
        format!("M{:.2} {:.2}L{:.2} {:.2}", to.x, to.y, to.x - HEAD * cos, to.y - HEAD * sin)
    };
    let line = format!("M{:.2} {:.2}L{:.2} {:.2}", from.x, from.y, to.x, to.y);
    html! { <path class="props-arrow" d={line + &barb(0.5) + &barb(-0.5)} /> }
}

/// Renders a server, styled by its role.
fn draw_seat(seat: &Seat) -> Html {
    let transform = format!("translate({:.2} {:.2})", seat.center.x, seat.center.y);
    html! {
        <g class={classes!("props-seat", seat.role.name())} {transform}>
            <circle r={SEAT.to_string()} />
            <text y="1.6">{ seat.server.to_string() }</text>
        </g>
    }
}
