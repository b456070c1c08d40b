//! Tests reading, delivering, dropping and duplicating messages.
//!
//! Most tests use *hold mode*, in which the clock is stopped and messages stay in flight until the
//! user acts on them. A message is drawn either as a readable card or as a small dot.

use std::collections::BTreeMap;

use crate::catalog::t;
use crate::page::{LAPTOP, Message, Page, State};

/// Opens a cluster with four RequestVote messages held in flight.
pub fn open_with_held_messages() -> (Page, State) {
    let page = Page::open("seed=42&speed=1000");
    page.press(&["h", "ArrowRight"]);
    let state = page.wait_until("the RequestVote messages", |state| state.messages.len() == 4);
    assert_eq!((state.mode.as_str(), state.playing), ("hold", false));
    (page, state)
}

/// Returns the IDs of all messages marked as next. The Step button delivers the marked message, so
/// there should be at most one.
pub fn next_messages(page: &Page) -> Vec<u64> {
    ids(page, "[data-next]")
}

fn ids(page: &Page, selector: &str) -> Vec<u64> {
    let script =
        "return [...document.querySelectorAll(arguments[0])].map((it) => +it.dataset.note);";
    page.script(script, &[selector.into()])
}

/// Returns the center of each message on the screen, by ID and form.
fn positions(page: &Page) -> BTreeMap<String, (i32, i32)> {
    page.script(
        "return Object.fromEntries([...document.querySelectorAll('[data-note]')].map((it) => {
           const { x, y, width, height } = it.getBoundingClientRect();
           return [`${it.dataset.note} ${it.classList[1]} ${it.dataset.next}`, [x + width / 2, y + height / 2].map(Math.round)];
         }));",
        &[],
    )
}

fn without(state: &State, id: u64) -> Vec<Message> {
    state.messages.iter().filter(|message| message.id != id).cloned().collect()
}

#[test]
fn held_messages_do_not_move() {
    let (page, before) = open_with_held_messages();
    let first = positions(&page);
    for _ in 0..5 {
        assert_eq!(page.state(), before);
        assert_eq!(positions(&page), first);
    }
    page.click(t!("button-hold"));
    page.press(&["+", "+", "+", "Space"]);
    page.wait_until("the simulation continues", |state| {
        state.mode == "flow" && state.events > before.events
    });
}

#[test]
fn the_buttons_duplicate_drop_and_deliver_a_message() {
    let (page, before) = open_with_held_messages();
    let message = before.messages[1].clone();
    page.message_action(message.id, "Duplicate").click();
    let duplicated = page.state();
    let copy = duplicated.message_ids().into_iter().max().expect("messages are in flight");
    assert_eq!(without(&duplicated, copy), before.messages);

    page.message_action(copy, "Drop").click();
    let dropped = page.state();
    assert_eq!((&dropped.messages, &dropped.servers), (&before.messages, &before.servers));

    page.message_action(message.id, "Deliver").click();
    let after = page.wait_until("the message is delivered", |state| state.events > dropped.events);
    assert_eq!((after.events, after.time_us), (before.events + 3, before.time_us));
    assert!(!after.message_ids().contains(&message.id));
    assert_eq!(after.server(&message.to).voted_for, message.from);
}

#[test]
fn step_delivers_the_message_that_was_clicked() {
    let (page, before) = open_with_held_messages();
    let chosen = before.messages[2].id;
    page.find("article", &page.message(chosen).label()).click();
    assert_eq!(next_messages(&page), [chosen]);
    assert_eq!(ids(&page, ".message.selected"), [chosen]);
    page.click("Step");
    let after = page.wait_until("the message is delivered", |state| state.events > before.events);
    assert_eq!(after.messages[..3], without(&before, chosen));
    assert_eq!(next_messages(&page), [before.messages[0].id]);
}

#[test]
fn the_place_of_the_press_decides_what_is_selected() {
    let (page, state) = open_with_held_messages();
    let chosen = state.messages[2].id;
    let [message, background]: [(f64, f64); 2] = page.script(
        "const [it, stage] = [`[data-note='${arguments[0]}']`, '.stage'].map((it) => document.querySelector(it).getBoundingClientRect());
         return [[it.x + it.width / 2, it.y + it.height / 2], [stage.left + 4, stage.bottom - 4]];",
        &[chosen.into()],
    );
    // The button is released over the background, as it is when the message moves away.
    page.drag(message, background);
    page.release_mouse();
    assert_eq!(ids(&page, ".message.selected"), [chosen]);
    page.click_at(background.0, background.1);
    assert_eq!(ids(&page, ".message.selected"), [0; 0]);
}

#[test]
fn delivering_a_message_does_not_move_the_others() {
    let page = Page::open_on(LAPTOP, "seed=42&speed=1000");
    page.press(&["h", "v"]);
    let mut compared = 0;
    for _ in 0..6 {
        let (events, before) = (page.state().events, positions(&page));
        page.press(&["ArrowRight"]);
        page.wait_until("the message is delivered", |state| state.events > events);
        let after = positions(&page);
        // A message may move when it changes between a card and a dot, and a dot yields to a new card.
        let stayed = before.iter().filter(|(id, at)| after.get(*id) == Some(at)).count();
        let moved = before.iter().filter(|(id, at)| after.get(*id).is_some_and(|now| now != *at));
        let moved: Vec<&String> = moved.map(|(id, _)| id).collect();
        let only_dots_yield = moved.len() <= 2 && moved.iter().all(|id| id.contains("as-dot"));
        assert!(only_dots_yield, "{before:?} became {after:?}");
        compared += stayed;
    }
    assert!(compared > 3 * 6, "only {compared} messages kept their form");
}

#[test]
fn a_dot_becomes_a_card_when_selected() {
    let page = Page::open_on(LAPTOP, "seed=42&servers=9&speed=1000");
    crowd_with_messages(&page);
    let state = page.state();
    let message = *ids(&page, ".as-dot[data-note]").first().expect("some messages are dots");
    page.select_message(message);
    assert!(page.message(message).text().contains(t!("message-request-vote")));
    page.message_action(message, "Drop").click();
    let after = page.state();
    assert_eq!(after.messages.len(), state.messages.len() - 1);
}

/// Puts 48 held messages in flight in a cluster of nine.
pub fn crowd_with_messages(page: &Page) {
    page.click(t!("button-hold"));
    page.click("Force split vote");
    let candidates =
        |state: &State| state.servers.iter().filter(|server| server.role == "candidate").count();
    assert_eq!(candidates(&page.state()), 3);
    for server in page.state().servers.iter().filter(|server| server.role != "candidate").take(3) {
        page.server_action(&server.name, t!("server-timeout")).click();
    }
    assert!(page.state().messages.len() >= 40);
}

#[test]
fn a_flying_dot_never_becomes_a_card() {
    let page = Page::open("seed=7&speed=100");
    // Look at every frame of an election, a request and the heartbeats that follow.
    let forms: Vec<Vec<String>> = page.script(
        "const [app, forms] = [document.querySelector('.app'), {}];
         while (app.dataset.events < 45) {
           skip(100);
           await new Promise((go) => setTimeout(go));
           if (document.querySelector('[data-role=leader][data-log=\"\"]')) {
             document.querySelector('[data-action=request]').click();
           }
           for (const it of document.querySelectorAll('[data-note]')) {
             (forms[it.dataset.note] ??= new Set()).add(it.classList[1]);
           }
         }
         return Object.values(forms).map((it) => [...it]);",
        &[],
    );
    // A card becomes a dot if it can no longer decide anything.
    assert!(forms.iter().all(|seen| seen.len() == 1 || seen[0] == "as-card"), "{forms:?}");
    for form in ["as-card", "as-dot"] {
        assert!(forms.iter().any(|seen| seen[0].starts_with(form)), "no {form} in {forms:?}");
    }
}
