//! The thread that runs the room host. The host receives actions from every connected page, puts
//! them in order and stores them.
//!
//! The thread processes all queued inputs as one batch, persists their effects in a single write,
//! and only then sends the replies. Many actions therefore share one disk sync, and no action is
//! acknowledged before it is durable.

use std::collections::HashMap;
use std::net::IpAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use room::{HostConfig, HostError, Outage, PageId, PageMessage, PageQueues, RoomHost, ToHost};
use tokio::runtime::Handle;
use tokio::sync::{mpsc, watch};
use tokio::time;

use super::clock::{now_ms, steady_ms};
use super::store::{self, Store};
use crate::output::print_diagnostic;

/// The capacity of each page's outgoing queue. A page whose queue is full catches up later.
const PAGE_QUEUE_CAPACITY: usize = 16;

/// The capacity of the host's input queue, which is also the maximum batch size.
const INPUT_CAPACITY: usize = 1_024;

const TICK_INTERVAL: Duration = Duration::from_secs(1);

/// How long we keep retrying a batch that conflicts with other hosts' writes. After that, we treat
/// the conflict as a store failure.
const CONFLICT_TIMEOUT: Duration = Duration::from_secs(20);

/// The delay before each attempt to reload the rooms after a store failure.
const RELOAD_DELAY: Duration = Duration::from_millis(500);

/// The number of times to retry the first load from a shared store. A leader election in NATS can
/// make the load fail temporarily.
const STARTUP_RETRIES: u32 = 10;

/// The handle through which connections talk to the host thread.
#[derive(Clone)]
pub struct HostHandle {
    inputs: mpsc::Sender<Input>,
    outage: watch::Receiver<Option<Outage>>,
    is_shared: bool,
}

enum Input {
    Connected(PageId, Queue),
    Received { page: PageId, from: IpAddr, message: Result<ToHost, HostError> },
    Disconnected(PageId),
}

impl HostHandle {
    /// Loads the stored rooms and starts the host thread.
    ///
    /// # Errors
    /// Fails if the store cannot be read.
    pub async fn start(mut store: Store, config: HostConfig) -> Result<Self> {
        let (inputs, receiver) = mpsc::channel(INPUT_CAPACITY);
        let (outage_sender, outage) = watch::channel(None);
        let is_shared = store.is_shared();
        let mut retries = if is_shared { STARTUP_RETRIES } else { 0 };
        let host = loop {
            match store.load(&config).await {
                Err(_) if retries > 0 => retries -= 1,
                result => break result?,
            }
            time::sleep(RELOAD_DELAY).await;
        };
        let thread = HostThread {
            logged_rooms: host.counts().0,
            host,
            store,
            config,
            inputs: receiver,
            queues: Queues::default(),
            outage: outage_sender,
        };
        let runtime = Handle::current();
        thread::Builder::new()
            .name("rooms".to_owned())
            .spawn(move || runtime.block_on(thread.run()))
            .context("failed to start the room host's thread")?;
        Ok(Self { inputs, outage, is_shared })
    }

    /// Returns whether other hosts can serve the same rooms. If so, we assume that the hosts are
    /// behind a load balancer.
    pub fn is_shared(&self) -> bool {
        self.is_shared
    }

    /// Returns the current store failure, if any.
    pub fn outage(&self) -> Option<Outage> {
        *self.outage.borrow()
    }

    /// Registers a new connection. Returns its ID and its queue of outgoing messages. The host
    /// closes the queue when it wants the connection closed.
    pub async fn connect(&self) -> (PageId, mpsc::Receiver<Arc<str>>) {
        static NEXT_PAGE: AtomicU64 = AtomicU64::new(0);
        let page = PageId(NEXT_PAGE.fetch_add(1, Ordering::Relaxed));
        let (sender, receiver) = mpsc::channel(PAGE_QUEUE_CAPACITY);
        self.send(Input::Connected(page, sender)).await;
        (page, receiver)
    }

    /// Passes a page's message to the host.
    pub async fn receive(&self, page: PageId, from: IpAddr, message: Result<ToHost, HostError>) {
        self.send(Input::Received { page, from, message }).await;
    }

    /// Reports that a connection has closed.
    pub async fn disconnect(&self, page: PageId) {
        self.send(Input::Disconnected(page)).await;
    }

    async fn send(&self, input: Input) {
        // The host thread runs for as long as the process does.
        let _ = self.inputs.send(input).await;
    }
}

struct HostThread {
    host: RoomHost,
    store: Store,
    config: HostConfig,
    inputs: mpsc::Receiver<Input>,
    queues: Queues,
    outage: watch::Sender<Option<Outage>>,
    /// The room count that we most recently logged.
    logged_rooms: usize,
}

impl HostThread {
    async fn run(mut self) {
        let mut ticks = time::interval(TICK_INTERVAL);
        ticks.set_missed_tick_behavior(time::MissedTickBehavior::Delay);
        let mut batch = Vec::new();
        loop {
            let result = tokio::select! {
                event = self.store.next_event() => self.store.handle(event, &mut self.host).await,
                _ = ticks.tick() => self.tick().await,
                count = self.inputs.recv_many(&mut batch, INPUT_CAPACITY) => match count {
                    0 => return,
                    _ => self.process(&batch).await,
                }
            };
            batch.clear();
            match result {
                Ok(()) => self.host.flush(&mut self.queues),
                Err(error) => self.recover(error).await,
            }
        }
    }

    async fn process(&mut self, batch: &[Input]) -> Result<()> {
        // A page that is connecting may have come from another host, where it saw entries that we
        // do not have yet. We therefore read the other hosts' writes first.
        if batch.iter().any(is_greeting) {
            self.store.catch_up(&mut self.host).await?;
        }
        let clock = self.clock();
        self.commit(|host, queues| {
            batch.iter().for_each(|input| apply(input, clock(), host, queues))
        })
        .await
    }

    /// Returns the clock of the rooms. Hosts that share rooms must agree on the time, so they follow every
    /// correction of the system's clock.
    fn clock(&self) -> fn() -> u64 {
        if self.store.is_shared() { now_ms } else { steady_ms }
    }

    async fn tick(&mut self) -> Result<()> {
        self.store.catch_up(&mut self.host).await?;
        let (snapshots_due, clock) = (self.store.take_snapshots_due(), self.clock());
        self.commit(|host, _| {
            host.tick(clock());
            snapshots_due.iter().for_each(|code| host.snapshot(code));
        })
        .await?;
        self.store.maintain(&self.host).await;
        self.log_counts();
        Ok(())
    }

    /// Runs `change` and persists its effects. If another host wrote to one of the same rooms
    /// first, we roll back, apply that host's writes and run `change` again.
    async fn commit(&mut self, change: impl Fn(&mut RoomHost, &mut Queues)) -> Result<()> {
        let start = Instant::now();
        loop {
            let checkpoint = self.store.is_shared().then(|| self.host.clone());
            change(&mut self.host, &mut self.queues);
            let is_saved = self.store.save(&self.host.take_unsaved()).await?;
            if !is_saved {
                self.host = checkpoint.context("write conflict in a store that is not shared")?;
            }
            self.store.apply_pending(&mut self.host);
            if is_saved {
                return Ok(());
            }
            ensure!(
                start.elapsed() < CONFLICT_TIMEOUT,
                "too many write conflicts with other hosts"
            );
        }
    }

    /// Handles a store failure. The rooms in memory may no longer match the store, so we disconnect
    /// every page and reject new connections until the rooms have been reloaded. Pages then
    /// reconnect and retry their unacknowledged actions.
    async fn recover(&mut self, mut error: anyhow::Error) {
        let mut last_logged = String::new();
        self.host = loop {
            let message = describe(&error);
            if message != last_logged {
                print_diagnostic(format_args!("rooms are unavailable, retrying: {message}"));
                last_logged = message;
            }
            self.outage.send_replace(Some(store::classify(&error)));
            self.queues.0.clear();
            let reload = async {
                time::sleep(RELOAD_DELAY).await;
                self.store.load(&self.config).await
            };
            // Dropping a `Connected` input closes that connection.
            let reject_inputs = async { while self.inputs.recv().await.is_some() {} };
            tokio::select! {
                result = reload => match result {
                    Ok(host) => break host,
                    Err(next) => error = next,
                },
                () = reject_inputs => return,
            }
        };
        self.outage.send_replace(None);
        print_diagnostic(format_args!("rooms are available again"));
    }

    /// Logs the number of rooms when it changes. Participants' names and the codes of live rooms
    /// are never logged.
    fn log_counts(&mut self) {
        let (rooms, pages) = self.host.counts();
        if rooms != self.logged_rooms {
            print_diagnostic(format_args!("rooms: {rooms}, connected pages: {pages}"));
            self.logged_rooms = rooms;
        }
    }
}

/// Formats an error and its causes. An `async-nats` error already quotes its cause, so we skip any
/// cause that appears earlier in the text.
fn describe(error: &anyhow::Error) -> String {
    error.chain().skip(1).fold(error.to_string(), |text, cause| {
        let cause = cause.to_string();
        if text.contains(&cause) { text } else { format!("{text}: {cause}") }
    })
}

fn is_greeting(input: &Input) -> bool {
    matches!(input, Input::Received { message: Ok(ToHost::Open { .. } | ToHost::Enter { .. }), .. })
}

fn apply(input: &Input, now_ms: u64, host: &mut RoomHost, queues: &mut Queues) {
    match input {
        Input::Connected(page, queue) => drop(queues.0.insert(*page, queue.clone())),
        Input::Received { page, from, message } => {
            let (page, from, message) = (*page, *from, message.clone());
            let random = getrandom::u64().unwrap_or_default();
            host.handle(PageMessage { now_ms, page, from, message, entropy: random });
        }
        Input::Disconnected(page) => {
            queues.0.remove(page);
            host.remove_client(now_ms, *page);
        }
    }
}

/// The outgoing queues of all connected pages.
#[derive(Default)]
struct Queues(HashMap<PageId, Queue>);

/// The outgoing queue of one page.
type Queue = mpsc::Sender<Arc<str>>;

impl PageQueues for Queues {
    fn space(&self, page: PageId) -> usize {
        self.0.get(&page).filter(|sender| !sender.is_closed()).map_or(0, mpsc::Sender::capacity)
    }

    fn push(&mut self, page: PageId, text: Arc<str>) {
        if let Some(queue) = self.0.get(&page) {
            // The host has checked for space, so this fails only if the page has disconnected.
            let _ = queue.try_send(text);
        }
    }

    fn close(&mut self, page: PageId) {
        self.0.remove(&page);
    }
}
