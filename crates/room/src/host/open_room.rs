//! A room, and the pages that are in it, here and at other hosts.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::hosted_room::{HostedRoom, Who};
use super::page_queues::{PageId, PageQueues};

pub const HOUR_MS: u64 = 3_600_000;

/// News waits until so many messages fit into a page's queue, so that answers always do.
const SPACE_FOR_NEWS: usize = 3;

/// Another host that has said nothing for so long is gone, and all pages with it.
const SILENCE_MS: u64 = 5_000;

/// A page's place in a room.
#[derive(Clone, Debug)]
pub struct RoomPage {
    pub who: Who,
    /// Since when, in milliseconds since 1970.
    pub since_ms: u64,
    /// The last entry that it was told.
    pub seen: u64,
}

/// Another host's report on a room.
#[derive(Clone, Debug)]
struct HostWord {
    at_ms: u64,
    /// The people with a page open at that host, and since when.
    pages: BTreeMap<Who, u64>,
}

/// A room, and the pages that are in it.
#[derive(Clone, Debug)]
pub struct OpenRoom {
    /// Shared with a copy of the host, where there is one.
    hosted: Arc<HostedRoom>,
    pub pages: BTreeMap<PageId, RoomPage>,
    /// The latest report of each other host.
    elsewhere: BTreeMap<u64, HostWord>,
    /// Since when there is no page, in milliseconds since 1970.
    pub left_ms: u64,
    /// Whether the presenter still has to be told who is here.
    pub here_changed: bool,
    /// Whether a page may be there that has not been told everything.
    pub has_news: bool,
}

impl OpenRoom {
    pub fn new(hosted: HostedRoom, left_ms: u64) -> Self {
        Self {
            hosted: Arc::new(hosted),
            pages: BTreeMap::new(),
            elsewhere: BTreeMap::new(),
            left_ms,
            here_changed: false,
            has_news: false,
        }
    }

    pub fn hosted(&self) -> &HostedRoom {
        &self.hosted
    }

    pub fn hosted_mut(&mut self) -> &mut HostedRoom {
        Arc::make_mut(&mut self.hosted)
    }

    /// Another host has kept all of the room, in so many bytes. The pages stay.
    pub fn catch_up(&mut self, hosted: HostedRoom, bytes: usize) {
        if hosted.room().number > self.hosted.room().number {
            self.hosted = Arc::new(hosted);
            self.has_news = true;
        } else {
            self.hosted_mut().shortened(bytes);
        }
    }

    /// Whether the room can go: nobody is in it, and it is over, or they have been gone for long. A room
    /// in which nothing has ever happened goes after an hour.
    pub fn has_ended(&self, now_ms: u64, kept_ms: u64) -> bool {
        let room = self.hosted.room();
        let kept_ms = if room.number == 0 { HOUR_MS } else { kept_ms };
        let is_left = self.pages.is_empty() && self.elsewhere.is_empty();
        is_left && (room.over || now_ms >= self.left_ms + kept_ms)
    }

    /// Everybody who has a page open, at any host.
    pub fn here(&self) -> BTreeSet<Who> {
        let here = self.pages.values().map(|page| &page.who);
        here.chain(self.elsewhere.values().flat_map(|word| word.pages.keys())).copied().collect()
    }

    /// Another host says who has a page open there. Pages here of the same people that are older have to
    /// go.
    pub fn hear_host(&mut self, now_ms: u64, host: u64, pages: BTreeMap<Who, u64>) -> Vec<PageId> {
        let is_older = |page: &RoomPage| {
            pages.get(&page.who).is_some_and(|since_ms| *since_ms > page.since_ms)
        };
        let older = self.pages.extract_if(.., |_, page| is_older(page)).map(|(id, _)| id).collect();
        if pages.is_empty() {
            self.here_changed |= self.elsewhere.remove(&host).is_some();
            return older;
        }
        self.left_ms = now_ms;
        let before = self.elsewhere.insert(host, HostWord { at_ms: now_ms, pages: pages.clone() });
        self.here_changed |= before.is_none_or(|before| before.pages != pages);
        older
    }

    /// Forgets hosts that are silent.
    pub fn forget_hosts(&mut self, now_ms: u64) {
        let count = self.elsewhere.len();
        self.elsewhere.retain(|_, word| now_ms <= word.at_ms + SILENCE_MS);
        self.here_changed |= self.elsewhere.len() < count;
    }

    pub fn tell_all(&mut self, queues: &mut impl PageQueues) {
        let pages: Vec<PageId> = self.pages.keys().copied().collect();
        pages.into_iter().for_each(|page| self.tell(page, queues, SPACE_FOR_NEWS));
        let number = self.hosted.room().number;
        self.has_news = self.pages.values().any(|page| page.seen != number);
        self.hosted_mut().forget_news();
    }

    /// Tells a page what it has not been told yet, if so many messages fit into its queue.
    pub fn tell(&mut self, page: PageId, queues: &mut impl PageQueues, space: usize) {
        let number = self.hosted.room().number;
        let place = self.pages.get_mut(&page).filter(|place| place.seen != number);
        if let Some(place) = place.filter(|_| queues.space(page) >= space) {
            queues.push(page, Arc::make_mut(&mut self.hosted).news_after(place.seen));
            place.seen = number;
        }
    }
}
