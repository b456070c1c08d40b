//! How many acts it takes a hand, presses and clicks, to show what a room asks for.

use std::cell::Cell;

use crate::page::{Page, State};

/// Somebody at the page, whose acts are counted.
struct Hand {
    page: Page,
    acts: Cell<usize>,
}

impl Hand {
    fn at(rest: &str) -> Self {
        Self { page: Page::open(rest), acts: Cell::new(0) }
    }

    fn count(&self) {
        self.acts.set(self.acts.get() + 1);
    }

    fn clicks(&self, button: &str) {
        self.count();
        self.page.click(button);
    }

    fn presses(&self, key: &str) {
        self.count();
        self.page.press(&[key]);
    }
}

/// The leader's log, if somebody leads.
fn log_of(state: &State, name: &str) -> String {
    state.server(name).log.clone()
}

#[test]
fn a_lost_answer_and_its_retry_take_four_acts() {
    let hand = Hand::at("seed=42&servers=2&speed=100");
    let leader = hand.page.wait_for_leader().name;
    hand.clicks("Client request");
    let answer = hand.page.wait("the answer to the entry", |state| {
        let has_it = state.servers.iter().all(|server| !server.log.is_empty());
        let is_answer = |note: &&crate::page::Note| note.kind == "AppendEntriesReply";
        state.notes.iter().filter(|_| has_it).rfind(is_answer).map(|note| note.id)
    });
    hand.presses("h");
    hand.count();
    hand.page.note(answer).button("Drop").click();
    assert_eq!(hand.page.state().server(&leader).commit, 0, "without it nothing is committed");
    hand.presses("h");
    hand.page.wait_until("the entry is sent again", |state| state.server(&leader).commit == 1);
    assert!(hand.acts.get() <= 4, "{} acts", hand.acts.get());
}

#[test]
fn adding_a_server_takes_two_acts() {
    let hand = Hand::at("seed=42&servers=3&speed=5");
    hand.page.wait_for_leader();
    hand.presses("g");
    hand.clicks("Add S4");
    hand.page.wait_until("S4 is there", |state| state.servers.len() == 4);
    assert_eq!(hand.acts.get(), 2);
}

#[test]
fn another_future_and_back_take_at_most_six_acts() {
    let hand = Hand::at("seed=42&speed=5");
    hand.page.wait_for_leader();
    hand.clicks("Crash leader");
    hand.count();
    hand.page.press_together(&["Control", "z"]);
    hand.clicks("Client request");
    let asked = hand.page.state();
    hand.presses("f");
    hand.clicks("Run 1");
    hand.page.wait_until("the other future", |state| {
        state.servers.iter().any(|server| server.alive == "crashed")
    });
    hand.clicks("Future 2");
    hand.page.wait_until("and back", |state| state.servers == asked.servers);
    assert!(hand.acts.get() <= 6, "{} acts", hand.acts.get());
}

#[test]
fn a_leader_in_the_minority_loses_its_entry_in_five_acts() {
    let hand = Hand::at("seed=42");
    hand.presses("n");
    hand.clicks("Leader in the minority");
    let old = hand.page.state().leader().expect("the election is not waited for").name.clone();
    hand.clicks("Client request");
    let lost = log_of(&hand.page.state(), &old);
    hand.clicks("Go there and send it a request");
    let new = hand.page.wait("a second leader", |state| {
        state.servers.iter().find(|it| it.leads() && it.name != old).map(|it| it.name.clone())
    });
    hand.presses("m");
    hand.page.wait_until("the entry of the old leader is gone", |state| {
        let log = log_of(state, &old);
        log != lost && log == log_of(state, &new)
    });
    assert_eq!(hand.acts.get(), 5);
}
