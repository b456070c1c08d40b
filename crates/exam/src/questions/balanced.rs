//! Selects generated questions so that guessing the most common answer does not pay off.
//!
//! Each topic's answers fall into a few classes, such as "yes" and "no". To select a question, this
//! module first picks a class at random, and then scans the question numbers until it finds a
//! question whose answer is in that class.

use super::curated::CURATED_COUNT;
use super::random::{Generator, random, topic_of};
use crate::task::{ExamAnswer, ExamQuestion, Task};
use crate::topic::Topic;

/// The maximum number of questions that one scan looks at. A scan usually ends after fewer than a
/// hundred.
const MAX_SCAN: usize = 100_000;

/// Returns the number of answer classes of a topic.
fn class_count(topic: Topic) -> usize {
    match topic {
        Topic::Logs | Topic::Clients => 2,
        Topic::Elections | Topic::Safety => 3,
    }
}

/// Returns the class of a question's answer, or `None` if the question is never selected.
fn class_of(task: &Task) -> Option<usize> {
    match (task.question, task.answer) {
        // If the leader has restarted, the client never gets a reply, however many followers store
        // the entry. That makes the question too easy.
        (ExamQuestion::IsAnswered(copies), _) if copies.reelected => None,
        (_, ExamAnswer::Is(yes)) => Some(usize::from(yes)),
        (_, ExamAnswer::UpTo(index)) => Some(index.checked_sub(1)?.min(2) as usize),
        // Two possible winners are class 0, three are class 1, and so on. We skip questions in
        // which every server can win, because that answer is too easy to guess.
        (_, ExamAnswer::Servers(winners)) if winners.len() == task.logs.len() => None,
        (_, ExamAnswer::Servers(winners)) => winners.len().checked_sub(2),
    }
}

/// Scans upward from question number `from`, and returns the first question that has the given
/// topic and answer class and is not in `taken`.
fn find_question(
    from: u64,
    topic: Topic,
    class: usize,
    taken: &[(u64, Task)],
) -> Option<(u64, Task)> {
    let is_new = |task: &Task| {
        taken.iter().all(|(_, other)| (other.question, &other.logs) != (task.question, &task.logs))
    };
    let numbers = (from..=u64::MAX).take(MAX_SCAN).filter(|number| topic_of(*number) == topic);
    let mut tasks = numbers.filter_map(|number| Some((number, random(number)?)));
    tasks.find(|(_, task)| class_of(task) == Some(class) && is_new(task))
}

/// Returns the number of the practice question that follows question `number`. The curated
/// questions come first, in order. After them we skip ahead through the generated questions, so
/// that topics and answers are balanced over many calls.
#[must_use]
pub fn next_number(number: u64) -> u64 {
    let next = number.wrapping_add(1);
    if next < CURATED_COUNT {
        return next;
    }
    // Question `number` was itself generated from the seed `number`. Flip the bits, so that we get
    // unrelated random choices here.
    let mut generator = Generator::new(!number);
    let topic = Topic::ALL[generator.below(Topic::ALL.len())];
    let class = generator.below(class_count(topic));
    find_question(next, topic, class, &[]).map_or(next, |(number, _)| number)
}

/// Returns `count` different questions, each with its number. They are spread evenly over the
/// topics and over the answer classes of each topic.
pub(crate) fn select(topics: &[Topic], count: usize, seed: u64) -> Vec<(u64, Task)> {
    let mut generator = Generator::new(seed);
    let mut topic_deck = Vec::new();
    let mut class_decks = vec![Vec::new(); topics.len()];
    let mut selected = Vec::new();
    for _ in 0..count {
        let topic_index = deal(&mut topic_deck, topics.len(), &mut generator);
        let (topic, class_count) = (topics[topic_index], class_count(topics[topic_index]));
        // Each class is in the deck twice, so that a learner cannot deduce the next answer from the
        // previous one.
        let class =
            deal(&mut class_decks[topic_index], 2 * class_count, &mut generator) % class_count;
        let from = CURATED_COUNT + generator.below(1_000_000_000) as u64;
        selected.extend(find_question(from, topic, class, &selected));
    }
    selected
}

/// Removes a random number from the deck and returns it. An empty deck is first refilled with
/// `0..size`.
fn deal(deck: &mut Vec<usize>, size: usize, generator: &mut Generator) -> usize {
    if deck.is_empty() {
        deck.extend(0..size);
    }
    deck.swap_remove(generator.below(deck.len()))
}
