//! A test client for rooms that reconnects and retries as the web app does.

use std::collections::BTreeMap;
use std::thread;
use std::time::{Duration, Instant};

use room::{Client, FromHost, GroupView, Reception, RoomAction, RoomEntry, RoomRejection, RunEdit};

use crate::program::host::{Host, Page, TIMEOUT, token};

pub struct Member {
    pub client: Client,
    /// The entries that arrived as updates rather than in a snapshot, by number.
    pub log: BTreeMap<u64, RoomEntry>,
    address: String,
    page: Option<Page>,
}

impl Member {
    /// Opens a room as the presenter with token 1.
    pub fn presenter(host: &Host) -> Self {
        Self::connect(host, Client::presenter(token(1)))
    }

    pub fn participant(host: &Host, code: &str, number: u8) -> Self {
        Self::connect(host, Client::newcomer(token(number), code, ""))
    }

    fn connect(host: &Host, client: Client) -> Self {
        let address = host.address.clone();
        let mut member = Self { client, log: BTreeMap::new(), address, page: None };
        while !member.client.is_caught_up() {
            member.receive();
        }
        member
    }

    /// Submits an action and returns its entry number once it is acknowledged.
    pub fn submit(&mut self, action: &RoomAction) -> u64 {
        self.client.submit(action.clone());
        loop {
            match self.receive() {
                FromHost::Accepted { number, .. } => return number,
                FromHost::Rejected { reason: RoomRejection::TooFast, .. } => {
                    thread::sleep(Duration::from_millis(50));
                    self.client.submit(action.clone());
                }
                FromHost::Rejected { reason, .. } => panic!("{reason:?}"),
                _ => {}
            }
        }
    }

    /// Reads until the room reaches this entry.
    pub fn read_until(&mut self, number: u64) {
        while self.client.room().number < number {
            self.receive();
        }
    }

    /// Sends any queued action and returns the next message, reconnecting as often as necessary.
    fn receive(&mut self) -> FromHost {
        let start = Instant::now();
        loop {
            let page = self.page.get_or_insert_with(|| {
                let mut page = Page::connect(&self.address);
                page.send(&self.client.greeting());
                page
            });
            if let Some(message) = self.client.next_message() {
                page.send(&message);
            }
            if let Some(message) = page.receive() {
                if let FromHost::Entries(entries) = &message {
                    self.log.extend(entries.iter().map(|entry| (entry.number, entry.clone())));
                }
                let reception = self.client.handle(message.clone());
                assert!(
                    matches!(reception, Reception::Updated | Reception::Rejected(..)),
                    "{reception:?}"
                );
                return message;
            }
            assert!(start.elapsed() < TIMEOUT, "the host did not recover");
            self.page = None;
            self.client.mark_disconnected();
            thread::sleep(Duration::from_millis(300));
        }
    }
}

/// Returns an action that keeps `keep` commands of the first cluster's run and appends a 50 KB
/// command. The text is not ASCII, so that a fragment boundary can fall inside a character.
pub fn large_edit(keep: usize) -> RoomAction {
    let commands = vec!["任期a".repeat(50_000 / 7)];
    let edit = Some(RunEdit { header: None, keep, commands, steps: 0 });
    RoomAction::Show(GroupView { edit, ..GroupView::default() })
}
