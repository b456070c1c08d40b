//! A class in a room, without browsers or sockets: a real host, and a session and an app state for
//! each tab.

use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};
use std::net::Ipv4Addr;
use std::rc::Rc;
use std::sync::Arc;

use app_state::sync::{Activity, Effect, Now, Session, SessionEvent};
use app_state::{Action, AppState, ClockAction, LessonAction, Panel, ProgressAction, UiAction};
use cluster::Settings;
use lesson::{Catalog, Curriculum, FROM_A_FILE, Lesson, Track};
use proptest::prelude::Rng;
use proptest::test_runner::{RngAlgorithm, TestRng};
use role_play::Move;
use room::{
    Client, Outbox, PageId, PageMessage, PageQueues, Poll, RoomAction, RoomEntry, RoomHost,
    RoomQuestion, RoomToken, SteadyClock, StoreOp, ToHost,
};
use saved_work::StorageArea;
use saved_work::rooms::RoomWriter;

thread_local! {
    static CATALOG: Rc<Catalog> = super::plan::catalog("en");
}

/// Returns a lesson of the course.
pub fn lesson(slug: &str) -> Rc<Lesson> {
    CATALOG.with(|catalog| catalog.get(slug).expect("the lesson exists").clone())
}

/// Parses a valid custom lesson, which keeps its source as it does in the page.
pub fn custom_lesson(source: &str) -> Rc<Lesson> {
    let lesson = lesson::read(FROM_A_FILE, source).expect("the lesson is valid");
    Rc::new(Lesson { source: Some(source.into()), ..lesson })
}

#[derive(Default)]
struct Queues(BTreeMap<PageId, Vec<Arc<str>>>);

impl PageQueues for Queues {
    fn space(&self, _: PageId) -> usize {
        usize::MAX
    }

    fn push(&mut self, page: PageId, text: Arc<str>) {
        self.0.entry(page).or_default().push(text);
    }

    fn close(&mut self, _: PageId) {}
}

/// A browser's local storage.
#[derive(Clone, Default)]
pub struct Storage(RefCell<BTreeMap<String, String>>);

impl StorageArea for Storage {
    fn get(&self, key: &str) -> Option<String> {
        self.0.borrow().get(key).cloned()
    }

    fn set(&self, key: &str, text: &str) -> bool {
        self.0.borrow_mut().insert(key.to_owned(), text.to_owned());
        true
    }

    fn remove(&self, key: &str) {
        self.0.borrow_mut().remove(key);
    }

    fn keys(&self) -> Vec<String> {
        self.0.borrow().keys().cloned().collect()
    }
}

/// What outlasts a tab.
#[derive(Clone, Default)]
pub struct Device {
    pub storage: Storage,
    /// The amount by which its owner has changed the wall clock.
    pub clock_change_ms: i64,
    /// The time for which the monotonic clock has stopped.
    pub slept_ms: u64,
}

/// One browser tab.
pub struct Tab {
    pub device: Device,
    clock: SteadyClock,
    writer: RoomWriter,
    pub session: Session,
    pub state: AppState,
    /// Whether the tab is frozen and disconnected, like that of a locked phone.
    pub is_asleep: bool,
    /// Whether the tab runs, but has no connection.
    pub is_cut: bool,
    /// Whether the tab's messages are lost, although it has a connection.
    pub is_muted: bool,
    /// Every message that the host has sent to this member.
    pub received: String,
    /// The outbox in the browser's storage.
    stored_outbox: Outbox,
    page: PageId,
    was_exam_open: bool,
    /// The actions that have been dispatched, but that `state` does not reflect yet.
    dispatched: VecDeque<Action>,
    /// The messages in flight to the host.
    outbox: VecDeque<ToHost>,
    /// The messages in flight from the host.
    inbox: VecDeque<Arc<str>>,
}

impl Tab {
    fn apply(&mut self, action: impl Into<Action>) {
        self.state = self.state.clone().after(action);
    }

    /// Asks a question if the exam has just been opened, as the exam panel does.
    fn start_exam(&mut self) -> Vec<Effect> {
        let is_open = self.state.ui().panel() == Some(Panel::Exam);
        let is_new = !std::mem::replace(&mut self.was_exam_open, is_open) && is_open;
        if !is_new || self.session.client().room().exam_number().is_some() {
            return Vec::new();
        }
        let question = RoomQuestion::Exam(1);
        self.session.conduct(RoomAction::StartPoll(Poll { question, choices: 2, several: false }))
    }

    /// Returns the ID of the open lesson and the index of its page.
    pub fn lesson_page(&self) -> Option<(String, usize)> {
        self.state.lessons().open_reading().map(|it| (it.lesson().slug.clone(), it.page()))
    }
}

/// A host and the tabs in its room. Tab 0 opened the room.
#[derive(Default)]
pub struct Class {
    pub tabs: Vec<Tab>,
    host: RoomHost,
    disk: Vec<StoreOp>,
    track: Option<Track>,
    now_ms: u64,
    connections: u64,
    /// The source of random delays. Without it, every queue is emptied in every step.
    delays: Option<TestRng>,
    /// Whether the latest step left a dispatched action unapplied.
    has_delayed_action: bool,
}

/// The time that a presenter takes before a deliberate action, in milliseconds.
const PAUSE_MS: u64 = 1_100;

fn token(nth: usize) -> RoomToken {
    RoomToken::new([nth as u8; 16])
}

fn wall_clock(nth: usize, device: &Device, now_ms: u64) -> u64 {
    (now_ms + (nth as u64 + 100) * 3_600_000).strict_add_signed(device.clock_change_ms)
}

fn new_state() -> AppState {
    AppState::new(Settings::default()).expect("the settings are valid")
}

impl Class {
    /// Opens a room whose presenter follows `track`. The phones are tabs 1 and up.
    pub fn new(track: Track, phones: usize) -> Self {
        let mut class = Self { track: Some(track), ..Self::default() };
        class.open_tab(0, Client::presenter(token(0)), Some(0), new_state());
        (0..phones).for_each(|_| class.add_phone());
        class
    }

    /// Returns the time on a tab's own clock. No two devices agree.
    fn clock(&mut self, nth: usize) -> u64 {
        let Tab { device, clock, .. } = &mut self.tabs[nth];
        clock.read(self.now_ms - device.slept_ms, wall_clock(nth, device, self.now_ms))
    }

    /// Adds a participant in a new tab.
    pub fn add_phone(&mut self) {
        let nth = self.tabs.len();
        self.open_tab(nth, Client::newcomer(token(nth), &self.code(), ""), None, new_state());
    }

    /// Puts a phone to sleep or wakes it up.
    pub fn set_asleep(&mut self, nth: usize, is_asleep: bool) {
        match (std::mem::replace(&mut self.tabs[nth].is_asleep, is_asleep), is_asleep) {
            (false, true) => self.disconnect(nth),
            (true, false) => self.connect(nth),
            _ => {}
        }
    }

    /// Returns the indexes of the tabs that are awake.
    pub fn awake(&self) -> Vec<usize> {
        (0..self.tabs.len()).filter(|nth| !self.tabs[*nth].is_asleep).collect()
    }

    /// Lets time pass and the room react. Returns the new time in milliseconds.
    pub fn wait(&mut self, ms: u64) -> u64 {
        self.now_ms += ms;
        self.settle();
        self.now_ms
    }

    /// Delays messages and dispatched actions at random from now on.
    pub fn delay_randomly(&mut self, seed: [u8; 32]) {
        self.delays = Some(TestRng::from_seed(RngAlgorithm::ChaCha, &seed));
    }

    /// Removes and returns the items of a tab's queue that arrive in this step.
    fn arrivals<T>(&mut self, nth: usize, queue: fn(&mut Tab) -> &mut VecDeque<T>) -> Vec<T> {
        let queue = queue(&mut self.tabs[nth]);
        let random = self.delays.as_mut().map(|delays| delays.next_u32() as usize);
        queue.drain(..random.map_or(queue.len(), |it| it % (queue.len() + 1))).collect()
    }

    /// Returns the stored entries that members have submitted, in log order.
    pub fn accepted(&self) -> Vec<RoomEntry> {
        let entry = |record: &StoreOp| {
            let StoreOp::Entry { text, .. } = record else { return None };
            let mut record: serde_json::Value = serde_json::from_str(text).ok()?;
            serde_json::from_value(record["entry"].take()).ok().filter(|_| record["id"] != 0)
        };
        self.disk.iter().filter_map(entry).collect()
    }

    fn code(&self) -> String {
        self.tabs[0].session.client().code().to_owned()
    }

    /// Opens a tab. As in a browser, it hears from the room before its lessons have loaded.
    fn open_tab(
        &mut self,
        nth: usize,
        mut client: Client,
        conducted: Option<usize>,
        state: AppState,
    ) {
        let closed = self.tabs.get(nth).map(|tab| {
            (tab.is_cut, tab.received.clone(), tab.stored_outbox.clone(), tab.device.clone())
        });
        let (is_cut, received, stored_outbox, device) = closed.unwrap_or_default();
        client.restore(stored_outbox.clone(), wall_clock(nth, &device, self.now_ms));
        let is_presenter = client.is_presenter();
        let state = state.after(ClockAction::Animate(false));
        let state = state.after(LessonAction::SetPresented(is_presenter));
        let tab = Tab {
            device,
            clock: SteadyClock::default(),
            writer: RoomWriter::default(),
            session: Session::new(client, conducted),
            state,
            is_asleep: false,
            is_cut,
            is_muted: false,
            received,
            stored_outbox,
            page: PageId(0),
            was_exam_open: false,
            dispatched: VecDeque::new(),
            outbox: VecDeque::new(),
            inbox: VecDeque::new(),
        };
        match self.tabs.get_mut(nth) {
            Some(closed) => {
                self.host.remove_client(self.now_ms, std::mem::replace(closed, tab).page)
            }
            None => self.tabs.push(tab),
        }
        if !is_cut {
            self.connect(nth);
        }
        self.settle();
        let catalog = CATALOG.with(Rc::clone);
        let plan = self.track.map_or_default(|track| track.plan(&catalog));
        let tab = &mut self.tabs[nth];
        tab.apply(LessonAction::InstallTrack(Curriculum { catalog, plan }.into()));
        if let Some(slug) = tab.state.lessons().lesson_to_resume().cloned() {
            let custom = tab.state.lessons().source_to_resume().map(|source| custom_lesson(source));
            tab.apply(ProgressAction::Resume(Some(custom.unwrap_or_else(|| lesson(&slug)))));
        }
        self.settle();
    }

    /// Cuts a tab's connection, or restores it. A reload does not change that.
    pub fn set_cut(&mut self, nth: usize, is_cut: bool) {
        match (std::mem::replace(&mut self.tabs[nth].is_cut, is_cut), is_cut) {
            (false, true) => self.disconnect(nth),
            (true, false) => self.connect(nth),
            _ => {}
        }
    }

    fn connect(&mut self, nth: usize) {
        self.connections += 1;
        self.tabs[nth].page = PageId(self.connections);
        self.receive(nth, SessionEvent::Open);
    }

    fn receive(&mut self, nth: usize, event: SessionEvent<'_>) {
        let now_ms = self.clock(nth);
        let effects = self.tabs[nth].session.receive(event, now_ms);
        self.perform(nth, effects);
    }

    fn perform(&mut self, nth: usize, effects: Vec<Effect>) {
        let (now_ms, wall_ms) =
            (self.clock(nth), wall_clock(nth, &self.tabs[nth].device, self.now_ms));
        for effect in effects {
            let tab = &mut self.tabs[nth];
            match effect {
                Effect::Send(_) if tab.is_muted => {}
                Effect::Send(message) => tab.outbox.push_back(message),
                Effect::Dispatch(action) => tab.dispatched.push_back(action),
                Effect::ParseLesson(source) => {
                    let is_valid = lesson::read(FROM_A_FILE, &source).is_ok();
                    tab.session
                        .set_parsed_lesson(&source, is_valid.then(|| custom_lesson(&source)));
                }
                Effect::StoreOutbox(outbox) => {
                    tab.stored_outbox = outbox.for_next_page(now_ms, wall_ms)
                }
                Effect::Leave(error) => panic!("tab {nth} had to leave: {error:?}"),
                Effect::RetryLater
                | Effect::Admitted
                | Effect::Ended
                | Effect::Missing
                | Effect::Render => {}
            }
        }
    }

    /// Lets every tab apply its dispatched actions and synchronize once, and delivers messages.
    /// Returns whether anything happened or is still queued.
    pub fn step(&mut self) -> bool {
        // A delay inside a tab is short. A key that waited for a second would count as deliberate.
        self.now_ms += if std::mem::take(&mut self.has_delayed_action) { 10 } else { 100 };
        let mut is_busy = false;
        for nth in self.awake() {
            let (actions, ms) = (self.arrivals(nth, |tab| &mut tab.dispatched), self.clock(nth));
            let tab = &mut self.tabs[nth];
            self.has_delayed_action |= !tab.dispatched.is_empty();
            actions.into_iter().for_each(|action| tab.apply(action));
            let now = Now { ms, virtual_time: tab.state.cluster().now(), random: 7 };
            let mut effects = tab.start_exam();
            if tab.dispatched.is_empty() {
                tab.writer.update(&tab.device.storage, &tab.session, ms);
                effects.extend(tab.session.sync(&tab.state, now, tab.is_cut));
            }
            self.perform(nth, effects);
            is_busy |= !self.tabs[nth].dispatched.is_empty() || !self.tabs[nth].outbox.is_empty();
            for message in self.arrivals(nth, |tab| &mut tab.outbox) {
                let text = serde_json::to_string(&message).expect("the message serializes");
                let (from, message) = (Ipv4Addr::LOCALHOST.into(), ToHost::read(&text));
                let (now_ms, page) = (self.now_ms, self.tabs[nth].page);
                self.host.handle(PageMessage { now_ms, page, from, message, entropy: 1 });
            }
        }
        self.host.tick(self.now_ms);
        self.disk.extend(self.host.take_unsaved());
        let mut queues = Queues::default();
        self.host.flush(&mut queues);
        for nth in 0..self.tabs.len() {
            let tab = &mut self.tabs[nth];
            tab.inbox.extend(queues.0.remove(&tab.page).unwrap_or_default());
            is_busy |= !tab.inbox.is_empty();
            for text in self.arrivals(nth, |tab| &mut tab.inbox) {
                self.tabs[nth].received.push_str(&text);
                self.receive(nth, SessionEvent::Message(&text));
            }
        }
        is_busy
    }

    /// Runs until no tab has anything left to do.
    pub fn settle(&mut self) {
        assert!((0..500).any(|_| !self.step() && !self.step()), "the room never comes to rest");
    }

    /// Dispatches an action in a tab without waiting for the room.
    pub fn press(&mut self, nth: usize, action: impl Into<Action>) {
        self.tabs[nth].dispatched.push_back(action.into());
    }

    /// Lets the time pass that separates a deliberate action from the previous one.
    pub fn pause(&mut self) {
        self.now_ms += PAUSE_MS;
    }

    /// Applies a deliberate action in a tab and lets the room react.
    pub fn apply(&mut self, nth: usize, action: impl Into<Action>) {
        self.pause();
        self.press(nth, action);
        self.settle();
    }

    /// Calls a method of a tab's session and lets the room react.
    pub fn with_session(&mut self, nth: usize, call: impl FnOnce(&mut Session) -> Vec<Effect>) {
        let effects = call(&mut self.tabs[nth].session);
        self.perform(nth, effects);
        self.settle();
    }

    /// Reveals the answer to the exam question, which is the first choice.
    pub fn reveal_exam(&mut self, nth: usize) {
        let now_ms = self.clock(nth);
        self.with_session(nth, |session| session.reveal_exam([0].into(), now_ms));
    }

    /// Submits an action from a tab without waiting for the room.
    pub fn send(&mut self, nth: usize, action: impl Into<RoomAction>) {
        let now_ms = self.clock(nth);
        let effects = self.tabs[nth].session.ask(action.into(), now_ms);
        self.perform(nth, effects);
    }

    /// Submits an action from a tab.
    pub fn ask(&mut self, nth: usize, action: impl Into<RoomAction>) {
        self.send(nth, action);
        self.settle();
    }

    /// Adds another device of the presenter, and returns the index of its tab.
    pub fn add_device(&mut self) -> usize {
        let nth = self.tabs.len();
        self.ask(0, RoomAction::Invite(Some(token(100 + nth))));
        let client = Client::invited(token(nth), &self.code(), token(100 + nth));
        self.open_tab(nth, client, None, new_state());
        nth
    }

    fn returning(&self, nth: usize) -> Client {
        let client = self.tabs[nth].session.client();
        Client::returning(
            client.token(),
            client.code(),
            client.participant_id(),
            client.is_presenter(),
        )
    }

    /// Reloads a tab, which keeps what it has saved.
    pub fn reload(&mut self, nth: usize) {
        let tab = &self.tabs[nth];
        let (state, _) = AppState::restored(&tab.state.stored()).expect("the saved state is valid");
        self.open_tab(nth, self.returning(nth), tab.session.conducted(), state);
    }

    /// Replaces a tab with one that has only its membership, as **Resume room** does.
    pub fn resume(&mut self, nth: usize) {
        self.open_tab(nth, self.returning(nth), None, new_state());
    }

    /// Opens the track's link again in a tab, which keeps only its membership.
    pub fn open_link_again(&mut self, nth: usize) {
        let state = new_state().after(UiAction::Open(Panel::Plan));
        self.open_tab(nth, self.returning(nth), None, state);
    }

    /// Notifies a tab that its connection is lost.
    pub fn disconnect(&mut self, nth: usize) {
        self.host.remove_client(self.now_ms, self.tabs[nth].page);
        self.tabs[nth].outbox.clear();
        self.tabs[nth].inbox.clear();
        self.receive(nth, SessionEvent::Closed { is_outage: false });
    }

    /// Replaces the host with one that has only the stored records.
    pub fn restart_host(&mut self) {
        self.stop_host();
        self.awake().into_iter().for_each(|nth| self.connect(nth));
        self.settle();
    }

    /// Lets every tab, which must be cut off, try a host that has an empty store.
    pub fn try_empty_host(&mut self) {
        let stopped = std::mem::take(&mut self.host);
        (0..self.tabs.len()).for_each(|nth| self.connect(nth));
        self.settle();
        assert!(self.tabs.iter().all(|tab| tab.session.is_missing()));
        self.host = stopped;
    }

    /// Disconnects every tab, and leaves the host only its stored records.
    pub fn stop_host(&mut self) {
        let (mut snapshot, mut entries) = ("", Vec::new());
        for record in &self.disk {
            match record {
                StoreOp::Room { text, .. } => (snapshot, entries) = (text, Vec::new()),
                StoreOp::Entry { text, .. } => entries.push(text.as_str()),
                StoreOp::Delete { .. } => panic!("the room was deleted"),
            }
        }
        let mut host = RoomHost::default();
        host.restore(self.now_ms, &self.code(), snapshot, entries).expect("the records are valid");
        (0..self.tabs.len()).for_each(|nth| self.disconnect(nth));
        self.host = host;
        self.settle();
    }

    /// Returns the activity, which must be the same in every tab that is awake.
    #[track_caller]
    pub fn activity(&self) -> Activity {
        let all: Vec<_> =
            self.awake().iter().map(|nth| self.tabs[*nth].session.activity()).collect();
        assert!(all.iter().all(|it| *it == all[0]), "{all:?}");
        all[0]
    }

    /// Wakes the player of one pending task and lets them answer. Returns `false` if there is none.
    pub fn play_turn(&mut self) -> bool {
        let Some(round) = self.tabs[0].session.play().current().cloned() else { return false };
        let seats = round.unfinished().flat_map(|nth| round.groups[nth].seats());
        let Some(task) = seats.filter_map(|it| it.task.clone()).min_by_key(|it| it.delay_ms) else {
            return false;
        };
        let is_player = |tab: &Tab| tab.session.client().participant_id() == Some(task.player);
        let phone = self.tabs.iter().position(is_player).expect("the player has a tab");
        self.set_asleep(phone, false);
        let answers = vec![0; task.questions.len()];
        self.ask(phone, Move::Play { round: round.index, task: task.id, answers });
        true
    }

    /// Plays the current game to its end.
    pub fn finish_game(&mut self) {
        assert!((0..1_000).any(|_| !self.play_turn()), "the game never ends");
    }

    /// Sends a vote from a phone, if a poll is open, without waiting for the room.
    pub fn cast(&mut self, phone: usize, choice: u8) {
        let tab = &self.tabs[phone];
        let poll = tab.session.client().room().poll.clone().filter(|_| !tab.is_asleep);
        if let Some(Poll { question, choices, .. }) = poll {
            self.send(
                phone,
                RoomAction::Vote { question, chosen: [choice % choices].into(), tapped_ms: None },
            );
        }
    }

    /// Votes for the first choice from a phone, if a poll is open.
    pub fn vote(&mut self, phone: usize) {
        self.cast(phone, 0);
        self.settle();
    }
}
