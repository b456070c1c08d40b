//! One host and its pages, with instant delivery.

use std::cell::Cell;
use std::collections::BTreeMap;
use std::net::Ipv4Addr;
use std::sync::Arc;

use room::{
    Client, PageId, PageMessage, PageQueues, Reception, RoomAction, RoomHost, RoomRejection,
    RoomToken, StoreOp, ToHost,
};

/// The messages for each page, and the number of times that the host has looked at a queue.
#[derive(Default)]
struct Queues(BTreeMap<PageId, Vec<Arc<str>>>, Cell<usize>);

impl PageQueues for Queues {
    fn space(&self, _: PageId) -> usize {
        self.1.update(|count| count + 1);
        usize::MAX
    }

    fn push(&mut self, page: PageId, text: Arc<str>) {
        self.0.entry(page).or_default().push(text);
    }

    fn close(&mut self, _: PageId) {}
}

/// A host and its pages. Page 0 is the presenter's.
#[derive(Default)]
pub struct Network {
    host: RoomHost,
    pub pages: BTreeMap<u16, Client>,
    /// The bytes that the host has sent, and the number of times that it has looked at a queue.
    pub cost: [usize; 2],
    now_ms: u64,
}

pub fn token(page: u16) -> RoomToken {
    RoomToken::new(u128::from(page).to_le_bytes())
}

impl Network {
    pub fn open() -> Self {
        let mut network = Self::default();
        network.connect(0, Client::presenter(token(0)));
        network
    }

    pub fn code(&self) -> String {
        self.pages[&0].code().to_owned()
    }

    pub fn connect(&mut self, page: u16, client: Client) {
        self.host.remove_client(self.now_ms, PageId(page.into()));
        let greeting = client.greeting();
        self.pages.insert(page, client);
        self.send(page, greeting);
    }

    pub fn close(&mut self, page: u16) {
        self.pages.remove(&page);
        self.host.remove_client(self.now_ms, PageId(page.into()));
    }

    pub fn join(&mut self, page: u16) {
        self.connect(page, Client::newcomer(token(page), &self.code(), ""));
    }

    /// Sends a message and delivers the host's output. Returns the reason if it was rejected.
    fn send(&mut self, page: u16, message: ToHost) -> Option<RoomRejection> {
        self.now_ms += 100;
        let (page, from, message) = (PageId(page.into()), Ipv4Addr::LOCALHOST.into(), Ok(message));
        self.host.handle(PageMessage { now_ms: self.now_ms, page, from, message, entropy: 1 });
        let (mut queues, mut rejection) = (Queues::default(), None);
        self.host.flush(&mut queues);
        self.cost[1] += queues.1.get();
        for (page, client) in &mut self.pages {
            for text in queues.0.remove(&PageId((*page).into())).unwrap_or_default() {
                self.cost[0] += text.len();
                let reception = client.receive(&text, self.now_ms);
                match reception {
                    Reception::Rejected(_, reason) => rejection = Some(reason),
                    other => assert_eq!(other, Reception::Updated),
                }
            }
        }
        rejection
    }

    pub fn submit(&mut self, page: u16, action: impl Into<RoomAction>) -> Option<RoomRejection> {
        let client = self.pages.get_mut(&page).expect("the page is connected");
        client.submit(action.into());
        let message = client.next_message().expect("no other action is in flight");
        self.send(page, message)
    }

    /// Replaces the host with one that has only a snapshot, and reloads the presenter's page.
    pub fn restart(&mut self) {
        let code = self.code();
        self.host.snapshot(&code);
        let Some(StoreOp::Room { text, .. }) = self.host.take_unsaved().pop() else {
            panic!("the last record is the snapshot");
        };
        *self = Self::default();
        self.host.restore(0, &code, &text, []).expect("the snapshot is valid");
        self.connect(0, Client::returning(token(0), &code, None, true));
    }
}
