//! A simulated clock and a network that delays, reorders and loses messages.
//!
//! The threads are real, but only one runs at a time: when a thread goes to sleep, it wakes the
//! thread with the earliest wake-up time. Runs are therefore fast and deterministic.

use std::collections::BTreeMap;
use std::sync::mpsc::{Receiver, Sender, channel};
use std::sync::{Arc, Mutex, MutexGuard};
use std::thread;

pub struct World<Server> {
    inner: Mutex<Inner>,
    servers: Mutex<BTreeMap<usize, Arc<Server>>>,
}

#[derive(Default)]
struct Inner {
    /// The simulated time, in milliseconds.
    now: u64,
    random: u64,
    /// One channel per sleeping thread, used to wake it. The channels are ordered by wake-up time,
    /// and ties are broken by the order in which the wake-ups were scheduled.
    sleepers: BTreeMap<(u64, u64), Sender<()>>,
    sleep_count: u64,
    /// The server that is partitioned from the others.
    cut_off: Option<usize>,
    trace: Vec<String>,
}

impl<Server: Send + Sync + 'static> World<Server> {
    pub fn new(seed: u64) -> Arc<Self> {
        let inner = Mutex::new(Inner { random: seed, ..Inner::default() });
        Arc::new(Self { inner, servers: Mutex::default() })
    }

    fn inner(&self) -> MutexGuard<'_, Inner> {
        self.inner.lock().expect("no thread panics while holding this lock")
    }

    fn servers(&self) -> MutexGuard<'_, BTreeMap<usize, Arc<Server>>> {
        self.servers.lock().expect("no thread panics while holding this lock")
    }

    pub fn now(&self) -> u64 {
        self.inner().now
    }

    /// Returns a random number less than `bound`. The generator is SplitMix64.
    pub fn random(&self, bound: u64) -> u64 {
        let mut inner = self.inner();
        inner.random = inner.random.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (inner.random ^ inner.random >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ mixed >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
        (mixed ^ mixed >> 31) % bound
    }

    /// Sleeps for `ms` milliseconds of simulated time. Returns `None` if the run ends first.
    pub fn sleep(&self, ms: u64) -> Option<()> {
        let wakeup = self.inner().schedule_wakeup(ms);
        self.inner().wake_next();
        wakeup.recv().ok()
    }

    /// Runs `work` in a new thread.
    pub fn spawn(self: &Arc<Self>, work: impl FnOnce() -> Option<()> + Send + 'static) {
        let (world, wakeup) = (self.clone(), self.inner().schedule_wakeup(0));
        thread::spawn(move || {
            wakeup.recv().ok()?;
            let _next = WakeNext(world);
            work()
        });
    }

    /// Makes an RPC and waits for the reply. The request or the reply may be lost.
    pub fn call<Reply>(
        &self,
        from: usize,
        to: usize,
        handle: impl FnOnce(&Server) -> Option<Reply>,
    ) -> Option<Reply> {
        self.transmit([from, to])?;
        let server = self.server(to)?;
        let reply = handle(&server)?;
        self.transmit([from, to])?;
        Some(reply)
    }

    /// Delays a message. One in ten messages is lost, and two in ten are so slow that later
    /// messages can overtake them.
    fn transmit(&self, ends: [usize; 2]) -> Option<()> {
        let ms = match self.random(10) {
            0 => return None,
            1 | 2 => 50 + self.random(500),
            _ => 1 + self.random(10),
        };
        self.sleep(ms)?;
        let is_cut = self.inner().cut_off.is_some_and(|server| ends.contains(&server));
        (!is_cut).then_some(())
    }

    /// Partitions one server from the rest, replacing any earlier partition. `None` heals the
    /// network.
    pub fn cut_off(&self, server: Option<usize>) {
        self.inner().cut_off = server;
    }

    /// Registers `server` to receive the RPCs that are sent to `name`.
    pub fn register(&self, name: usize, server: Arc<Server>) {
        self.servers().insert(name, server);
    }

    pub fn server(&self, name: usize) -> Option<Arc<Server>> {
        self.servers().get(&name).cloned()
    }

    /// Adds a line to the trace.
    pub fn write(&self, line: String) {
        self.inner().trace.push(line);
    }

    pub fn lines(&self) -> usize {
        self.inner().trace.len()
    }

    /// Ends the run and returns its trace. Sleeping threads exit.
    pub fn end(&self) -> Vec<String> {
        self.servers().clear();
        let mut inner = self.inner();
        inner.sleepers.clear();
        std::mem::take(&mut inner.trace)
    }
}

impl Inner {
    fn schedule_wakeup(&mut self, ms: u64) -> Receiver<()> {
        let (wake, wakeup) = channel();
        self.sleep_count += 1;
        self.sleepers.insert((self.now + ms, self.sleep_count), wake);
        wakeup
    }

    fn wake_next(&mut self) {
        if let Some(((due, _), wake)) = self.sleepers.pop_first() {
            self.now = due;
            // The sleeper is blocked on this channel, so the send succeeds.
            let _ = wake.send(());
        }
    }
}

/// A guard that wakes the next thread when the current thread exits, even if it panics.
struct WakeNext<Server: Send + Sync + 'static>(Arc<World<Server>>);

impl<Server: Send + Sync + 'static> Drop for WakeNext<Server> {
    fn drop(&mut self) {
        self.0.inner().wake_next();
    }
}
