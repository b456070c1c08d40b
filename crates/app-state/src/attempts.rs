//! [`Attempts`]: all of a learner's attempts at one lesson or exam.
//!
//! An attempt belongs to the device that began it. Another device continues it in a copy. Two devices
//! therefore never give different answers in one attempt, and merging their attempts is a union.

use lesson::hash_words;

/// A browser, and the time on its clock.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Device {
    /// A random number that the browser's tabs share.
    pub id: u64,
    /// The milliseconds since the Unix epoch.
    pub now_ms: u64,
}

/// The ID of an attempt. Two tabs that begin an attempt at once choose the same one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub struct AttemptId {
    /// A number that is higher than that of each attempt that the device knew.
    pub number: u32,
    /// The ID of the device.
    pub device: u64,
}

/// What an attempt keeps about one question.
pub trait StoredAnswer: Clone + PartialEq {
    /// Returns the question's ID.
    fn question(&self) -> u64;

    /// Adds another tab's copy.
    fn join(&mut self, other: &Self);

    /// Returns the stored form, which has no space and no semicolon.
    fn to_word(&self) -> String;

    /// Parses the stored form.
    fn from_word(word: &str) -> Option<Self>;
}

/// One attempt.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Attempt<A> {
    /// The ID.
    pub id: AttemptId,
    /// The time of the last change. In an attempt from release 0.2 or earlier, it gives only the order.
    pub time_ms: u64,
    /// Whether the learner has reached the end.
    pub is_finished: bool,
    /// The device and the time of the attempt that this one is a copy of.
    continued: Option<(u64, u64)>,
    /// The answers, ordered by the ID of the question.
    answers: Vec<A>,
}

impl<A: StoredAnswer> Attempt<A> {
    /// Creates an attempt that has not been saved.
    pub fn new(id: AttemptId, is_finished: bool, answers: &[A]) -> Self {
        let mut attempt =
            Self { id, time_ms: 0, is_finished, continued: None, answers: Vec::new() };
        attempt.add_answers(answers);
        attempt
    }

    /// Creates an attempt from a release that stored no IDs. Its content stands for the device, so that it
    /// is the same attempt wherever it is read.
    pub fn of_earlier_release(number: u32, is_finished: bool, answers: &[A]) -> Self {
        let mut attempt = Self::new(AttemptId { number, device: 0 }, is_finished, answers);
        attempt.id.device = hash_words(&attempt.to_line());
        attempt
    }

    /// Returns the answers.
    #[must_use]
    pub fn answers(&self) -> &[A] {
        &self.answers
    }

    /// Returns the answer to a question.
    #[must_use]
    pub fn answer(&self, question: u64) -> Option<&A> {
        self.answers.get(self.answers.binary_search_by_key(&question, A::question).ok()?)
    }

    /// Returns a key that is greater for a later attempt.
    #[must_use]
    pub fn recency(&self) -> (u64, u32, bool, usize) {
        (self.time_ms, self.id.number, self.is_finished, self.answers.len())
    }

    fn add_answers(&mut self, answers: &[A]) {
        for answer in answers {
            match self.answers.binary_search_by_key(&answer.question(), A::question) {
                Ok(index) => self.answers[index].join(answer),
                Err(index) => self.answers.insert(index, answer.clone()),
            }
        }
    }

    /// Adds another copy of this attempt.
    fn join(&mut self, other: &Self) {
        self.add_answers(&other.answers);
        self.time_ms = self.time_ms.max(other.time_ms);
        self.is_finished |= other.is_finished;
        self.continued = self.continued.or(other.continued);
    }

    /// Returns a line such as `@2 71 1799 finished 38/1650 0:1:0;1:2:1`. It has the ID, the time, the state,
    /// the attempt that was copied and the answers. `-` stands for a part that is empty.
    #[must_use]
    pub fn to_line(&self) -> String {
        let Self { id: AttemptId { number, device }, time_ms, .. } = self;
        let state = if self.is_finished { "finished" } else { "open" };
        let continued = self.continued.map(|(device, time_ms)| format!("{device}/{time_ms}"));
        let words: Vec<_> = self.answers.iter().map(A::to_word).collect();
        let answers = if words.is_empty() { "-".to_owned() } else { words.join(";") };
        format!(
            "@{number} {device} {time_ms} {state} {} {answers}",
            continued.as_deref().unwrap_or("-")
        )
    }

    /// Parses [`Self::to_line`], and also returns the text after it. A damaged answer is left out.
    #[must_use]
    pub fn from_line(line: &str) -> Option<(Self, &str)> {
        let mut words = line.strip_prefix('@')?.splitn(7, ' ');
        let id =
            AttemptId { number: words.next()?.parse().ok()?, device: words.next()?.parse().ok()? };
        let (time_ms, is_finished) = (words.next()?.parse().ok()?, words.next()? == "finished");
        let continued = words.next()?.split_once('/');
        let continued =
            continued.and_then(|(device, time)| device.parse().ok().zip(time.parse().ok()));
        let answers: Vec<A> = words.next()?.split(';').filter_map(A::from_word).collect();
        let attempt = Self { time_ms, continued, ..Self::new(id, is_finished, &answers) };
        Some((attempt, words.next().unwrap_or_default()))
    }
}

/// The attempts, ordered by ID.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Attempts<A>(Vec<Attempt<A>>);

impl<A: StoredAnswer> Default for Attempts<A> {
    fn default() -> Self {
        Self::new()
    }
}

impl<A: StoredAnswer> Attempts<A> {
    pub(crate) const fn new() -> Self {
        Self(Vec::new())
    }

    /// Returns the attempts.
    #[must_use]
    pub fn all(&self) -> &[Attempt<A>] {
        &self.0
    }

    /// Returns the attempts, the latest first, except for those that a copy has continued.
    #[must_use]
    pub fn distinct(&self) -> Vec<&Attempt<A>> {
        let copied: Vec<_> = self.0.iter().filter_map(|attempt| attempt.continued).collect();
        let mut distinct = Vec::<&Attempt<A>>::new();
        for attempt in
            self.0.iter().filter(|attempt| !copied.contains(&(attempt.id.device, attempt.time_ms)))
        {
            distinct.insert(
                distinct.partition_point(|later| later.recency() > attempt.recency()),
                attempt,
            );
        }
        distinct
    }

    /// Returns the attempt with this ID.
    #[must_use]
    pub fn get(&self, id: AttemptId) -> Option<&Attempt<A>> {
        self.0.get(self.0.binary_search_by_key(&id, |attempt| attempt.id).ok()?)
    }

    /// Returns the ID for a new attempt.
    #[must_use]
    pub fn next_id(&self, device: Device) -> AttemptId {
        let number = self.0.last().map_or(0, |attempt| attempt.id.number).saturating_add(1);
        AttemptId { number, device: device.id }
    }

    /// Adds an attempt that was stored.
    pub fn merge(&mut self, attempt: &Attempt<A>) {
        match self.0.binary_search_by_key(&attempt.id, |known| known.id) {
            Ok(index) => self.0[index].join(attempt),
            Err(index) => self.0.insert(index, attempt.clone()),
        }
    }

    /// Returns the attempt to [merge](Self::merge) after the learner has made a `change` on this device, or
    /// `None` if the change adds nothing. Its ID is new if the attempt was another device's.
    #[must_use]
    pub fn changed_by(&self, change: &Attempt<A>, device: Device) -> Option<Attempt<A>> {
        let known = self.get(change.id);
        let mut changed = known.unwrap_or(change).clone();
        changed.join(change);
        if known == Some(&changed) {
            return None;
        }
        if let Some(original) = known.filter(|known| known.id.device != device.id) {
            changed.continued = Some((original.id.device, original.time_ms));
            changed.id = self.next_id(device);
        }
        // Another device's clock may be ahead.
        let times = self.0.iter().map(|attempt| attempt.time_ms.saturating_add(1));
        changed.time_ms = times.fold(device.now_ms, u64::max);
        Some(changed)
    }
}
