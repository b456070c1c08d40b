//! A tab's parsed copies of a room's custom lesson: the current version, and the earlier ones whose
//! questions are in the results.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use lesson::Lesson;
use room::Client;

use super::lesson_source::LessonSource;

/// This tab's copy of one version of the custom lesson.
#[derive(Clone, PartialEq, Default)]
pub(super) enum CustomLesson {
    /// The room has no custom lesson, or it is invalid.
    #[default]
    None,
    /// The tab has yet to parse the lesson.
    Pending,
    Parsed(Rc<Lesson>),
}

impl CustomLesson {
    pub(super) fn get(&self) -> Option<&Rc<Lesson>> {
        match self {
            Self::Parsed(lesson) => Some(lesson),
            Self::None | Self::Pending => None,
        }
    }
}

/// The source that this tab was last asked to parse for each version, and the result.
#[derive(Default)]
pub(super) struct CustomLessons(BTreeMap<usize, (Rc<str>, CustomLesson)>);

impl CustomLessons {
    /// Returns the sources that the tab needs and has not been asked to parse yet.
    pub(super) fn request_new(&mut self, sources: &LessonSource, client: &Client) -> Vec<Rc<str>> {
        let is_known = |version: &usize, source| {
            self.0.get(version).is_some_and(|(known, _)| Rc::ptr_eq(known, source))
        };
        let mut new: Vec<_> = sources.versions().iter().collect();
        new.retain(|(version, source)| !is_known(version, source));
        if new.is_empty() {
            return Vec::new();
        }
        let mut needed = versions_with_votes(client);
        needed.extend(sources.current());
        let mut requested = Vec::new();
        for (version, source) in new.into_iter().filter(|(version, _)| needed.contains(version)) {
            self.0.insert(*version, (source.clone(), CustomLesson::Pending));
            requested.push(source.clone());
        }
        requested
    }

    /// Stores the result of parsing a source. `lesson` is `None` if the source is invalid.
    pub(super) fn set_parsed(&mut self, source: &Rc<str>, lesson: Option<Rc<Lesson>>) {
        let lesson = lesson.map_or(CustomLesson::None, CustomLesson::Parsed);
        for (_, copy) in self.0.values_mut().filter(|(known, _)| known == source) {
            copy.clone_from(&lesson);
        }
    }

    pub(super) fn get(&self, version: Option<usize>) -> Option<&CustomLesson> {
        self.0.get(&version?).map(|(_, lesson)| lesson)
    }
}

fn versions_with_votes(client: &Client) -> BTreeSet<usize> {
    let unscored = client.journal().unscored(client.room());
    let scored = client.journal().scored().iter().map(|scored| scored.lesson_version);
    scored.chain(unscored.iter().map(|unscored| unscored.lesson_version)).flatten().collect()
}
