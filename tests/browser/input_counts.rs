//! Tests that common demonstrations take only a few clicks and key presses.

use std::cell::Cell;

use crate::page::Page;

/// A user whose inputs are counted.
struct User {
    page: Page,
    inputs: Cell<usize>,
}

impl User {
    fn open(rest: &str) -> Self {
        Self { page: Page::open(rest), inputs: Cell::new(0) }
    }

    fn count(&self) {
        self.inputs.set(self.inputs.get() + 1);
    }

    fn click(&self, button: &str) {
        self.count();
        self.page.click(button);
    }

    fn press(&self, key: &str) {
        self.count();
        self.page.press(&[key]);
    }
}

#[test]
fn losing_a_reply_and_retrying_takes_five_inputs() {
    let user = User::open("seed=42&servers=2&speed=100");
    let leader = user.page.wait_for_leader().name;
    user.click("Client request");
    let reply = user.page.wait("the reply to the new entry", |state| {
        let is_replicated = state.servers.iter().all(|server| !server.log.is_empty());
        let is_reply = |message: &&crate::page::Message| message.kind == "AppendEntriesReply";
        state.messages.iter().filter(|_| is_replicated).rfind(is_reply).map(|message| message.id)
    });
    user.press("h");
    user.count();
    user.page.select_message(reply);
    user.click("Drop");
    assert_eq!(
        user.page.state().server(&leader).commit,
        0,
        "the entry cannot commit without the reply"
    );
    user.press("h");
    user.page.wait_until("the retry commits the entry", |state| state.server(&leader).commit == 1);
    assert!(user.inputs.get() <= 5, "it took {} inputs", user.inputs.get());
}
