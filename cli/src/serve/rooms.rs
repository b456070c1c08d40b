//! The thread on which the rooms' host runs.
//!
//! It hears all that has come while it was busy, keeps what follows from it with one write to the store,
//! and then tells everybody: so that many acts share one wait for the disk, and none is acknowledged
//! before it is kept.

use std::collections::HashMap;
use std::net::IpAddr;
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result};
use room::{HostFacts, HostTrouble, PageId, PageMessage, PageQueues, RoomHost, ToHost};
use tokio::runtime::Handle;
use tokio::sync::mpsc;
use tokio::time;

use super::clock::now_ms;
use super::store::RoomStore;
use crate::output::complain;

/// How many messages wait for a page to take them. What it misses then it is told later.
const QUEUE: usize = 16;

/// How many messages of all pages wait for the host.
const MAX_WAITING: usize = 1_024;

const LOOK_ROUND: Duration = Duration::from_secs(1);

/// How long a host that was overtaken waits for what the others have kept, before it tries again.
const CATCH_UP: Duration = Duration::from_millis(100);

/// After so long it begins anew.
const PATIENCE: Duration = Duration::from_secs(10);

/// How long it may take to read all rooms.
const READING: Duration = Duration::from_secs(60);

/// How long it waits where rooms can't be read, before it tries again.
const RETRY: Duration = Duration::from_secs(2);

/// The way to the host.
#[derive(Clone)]
pub struct Rooms {
    host: mpsc::Sender<HostInput>,
    /// Whether there are other hosts, and a balancer through which all pages come.
    pub are_shared: bool,
}

/// An input to the host's thread.
enum HostInput {
    /// A page is connected; what it is told goes here.
    Come(PageId, mpsc::Sender<Arc<str>>),
    Received {
        page: PageId,
        from: IpAddr,
        message: Result<ToHost, HostTrouble>,
    },
    Gone(PageId),
    LookRound,
}

impl Rooms {
    /// Starts the host with the rooms that were kept.
    ///
    /// # Errors
    /// When they can't be read.
    pub async fn start(mut store: RoomStore, facts: HostFacts) -> Result<Self> {
        let (sender, inputs) = mpsc::channel(MAX_WAITING);
        let host = restored(&mut store, &facts).await?;
        let are_shared = store.is_shared();
        let logged = host.counts();
        let thread = HostThread { host, store, facts, queues: Queues::default(), logged };
        let (builder, runtime) =
            (thread::Builder::new().name("rooms".to_owned()), Handle::current());
        builder
            .spawn(move || runtime.block_on(thread.run(inputs)))
            .context("no thread can be had")?;
        tokio::spawn(remind(sender.clone()));
        Ok(Self { host: sender, are_shared })
    }

    /// A page is connected. What the host tells it comes out of the receiver, which ends when the page
    /// is to be disconnected.
    pub async fn come(&self, page: PageId) -> mpsc::Receiver<Arc<str>> {
        let (sender, receiver) = mpsc::channel(QUEUE);
        self.send(HostInput::Come(page, sender)).await;
        receiver
    }

    /// A page says something.
    pub async fn hear(&self, page: PageId, from: IpAddr, message: Result<ToHost, HostTrouble>) {
        self.send(HostInput::Received { page, from, message }).await;
    }

    /// A page is no longer connected.
    pub async fn leave(&self, page: PageId) {
        self.send(HostInput::Gone(page)).await;
    }

    async fn send(&self, input: HostInput) {
        // Without the host's thread the program ends anyway.
        let _ = self.host.send(input).await;
    }
}

async fn remind(host: mpsc::Sender<HostInput>) {
    let mut seconds = time::interval(LOOK_ROUND);
    seconds.set_missed_tick_behavior(time::MissedTickBehavior::Delay);
    while host.send(HostInput::LookRound).await.is_ok() {
        seconds.tick().await;
    }
}

async fn restored(store: &mut RoomStore, facts: &HostFacts) -> Result<RoomHost> {
    let mut host = RoomHost::new(facts.clone());
    time::timeout(READING, store.restore(&mut host)).await??;
    Ok(host)
}

struct HostThread {
    host: RoomHost,
    store: RoomStore,
    facts: HostFacts,
    queues: Queues,
    /// How many rooms and pages there were when that was last told.
    logged: (usize, usize),
}

impl HostThread {
    async fn run(mut self, mut inputs: mpsc::Receiver<HostInput>) {
        let mut batch = Vec::new();
        loop {
            let done = tokio::select! {
                followed = self.store.follow(&mut self.host) => followed,
                count = inputs.recv_many(&mut batch, MAX_WAITING) => match count {
                    0 => return,
                    _ => time::timeout(PATIENCE, self.accept(&batch)).await.unwrap_or_else(|late| Err(late.into())),
                }
            };
            batch.clear();
            match done {
                Ok(()) => self.host.tell(&mut self.queues),
                Err(error) => self.begin_anew(&error).await,
            }
        }
    }

    /// Hears all this, and keeps what follows from it. Where another host has kept something first, this one
    /// goes on by that, and hears it all again.
    async fn accept(&mut self, inputs: &[HostInput]) -> Result<()> {
        if inputs.iter().any(|input| self.seeks_unknown_room(input)) {
            self.store.catch_up(&mut self.host).await?;
        }
        loop {
            let before = self.store.is_shared().then(|| self.host.clone());
            inputs.iter().for_each(|input| self.take(input));
            if self.store.keep(&self.host.take_unkept()).await? {
                break;
            }
            self.host = before.context("nobody else keeps anything here")?;
            let followed = time::timeout(CATCH_UP, self.store.follow(&mut self.host)).await;
            followed.unwrap_or(Ok(()))?;
        }
        if inputs.iter().any(|input| matches!(input, HostInput::LookRound)) {
            self.store.tell_pages(&self.host).await;
            self.tell_of_rooms();
        }
        Ok(())
    }

    /// Whether a page wants into a room that this host does not know: another one may have opened it just now.
    fn seeks_unknown_room(&self, input: &HostInput) -> bool {
        match input {
            HostInput::Received { message: Ok(ToHost::Enter { room, .. }), .. } => {
                self.host.room(room).is_none()
            }
            _ => false,
        }
    }

    fn take(&mut self, input: &HostInput) {
        match input {
            HostInput::Come(page, queue) => drop(self.queues.0.insert(*page, queue.clone())),
            HostInput::Received { page, from, message } => {
                let (page, from, message) = (*page, *from, message.clone());
                let chance = getrandom::u64().unwrap_or_default();
                self.host.hear(PageMessage { now_ms: now_ms(), page, from, message, chance });
            }
            HostInput::Gone(page) => {
                self.queues.0.remove(page);
                self.host.forget(now_ms(), *page);
            }
            HostInput::LookRound => self.host.look_round(now_ms()),
        }
    }

    /// Drops the changes that were not stored: all pages are disconnected, and come back to the
    /// stored state.
    async fn begin_anew(&mut self, error: &anyhow::Error) {
        complain(format_args!(
            "The rooms can't be kept ({error:#}); all pages have to come again."
        ));
        self.queues.0.clear();
        loop {
            match restored(&mut self.store, &self.facts).await {
                Ok(host) => break self.host = host,
                Err(error) => complain(format_args!("The rooms can't be read: {error:#}")),
            }
            time::sleep(RETRY).await;
        }
    }

    /// Says how much is going on, without names or codes.
    fn tell_of_rooms(&mut self) {
        let (rooms, pages) = self.host.counts();
        if rooms != self.logged.0 {
            complain(format_args!("rooms: {rooms}, pages in them: {pages}"));
            self.logged = (rooms, pages);
        }
    }
}

/// The queues of all pages that are connected.
#[derive(Default)]
struct Queues(HashMap<PageId, mpsc::Sender<Arc<str>>>);

impl PageQueues for Queues {
    fn space(&self, page: PageId) -> usize {
        self.0.get(&page).filter(|queue| !queue.is_closed()).map_or(0, mpsc::Sender::capacity)
    }

    fn push(&mut self, page: PageId, text: Arc<str>) {
        if let Some(queue) = self.0.get(&page) {
            // There was space, and a page that has gone since misses nothing.
            let _ = queue.try_send(text);
        }
    }

    fn close(&mut self, page: PageId) {
        self.0.remove(&page);
    }
}
