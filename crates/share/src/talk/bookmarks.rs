//! Converts between a talk and its saved form. Scenes that lie on one run share that run, and each is
//! saved as a *bookmark* on it.

use std::iter;
use std::rc::Rc;

use cluster::history::Run;
use cluster::{Mode, Settings};
use script::SceneView;

use super::{MAX_SCENES, Scene, SceneContent, Take, Talk};
use crate::saved::{Moment, Saved, SavedBookmark, Shown, sort_bookmarks};

/// The maximum number of bookmarks on all branches together. It is above [`MAX_SCENES`], because release
/// 0.2 merged the talks that it opened, and then saved them as one.
pub(crate) const MAX_SAVED_SCENES: usize = 1_000;

/// A bookmark, and the run that it lies on.
type Placed<'a> = (&'a Run, &'a SavedBookmark);

impl Saved {
    /// Returns a saved form that holds nothing but a talk.
    #[must_use]
    pub fn of_talk(talk: &Talk) -> Self {
        let longest = takes(talk).map(|take| &*take.run).max_by_key(|run| run.steps).cloned();
        let settings = Settings::default();
        let empty = Run { settings, start: None, commands: Vec::new(), steps: 0 };
        Self::at_start(longest.unwrap_or(empty)).with_talk(talk)
    }

    pub(crate) fn at_start(run: Run) -> Self {
        Self::new(run, Shown { position: 0, at: 0, mode: Mode::Flow, view: SceneView::default() })
    }

    /// Adds a talk to a run that has no bookmarks or other branches.
    #[must_use]
    pub fn with_talk(self, talk: &Talk) -> Self {
        // A lesson or a walkthrough needs no run of its own.
        let no_run = self.run.truncated(0);
        let mut branches = vec![self];
        for (index, scene) in talk.scenes.iter().enumerate() {
            let nth = branch_for(scene.take().map_or(&no_run, |take| &take.run), &mut branches);
            branches[nth].bookmarks.push(bookmark(scene, index, talk.current == Some(index)));
        }
        for branch in &mut branches {
            branch.bookmarks = sort_bookmarks(std::mem::take(&mut branch.bookmarks));
        }
        let main = branches.remove(0);
        Self { other_branches: branches, ..main }
    }

    /// Returns the talk, which has no scenes if there are no bookmarks.
    #[must_use]
    pub fn talk(&self) -> Talk {
        let branches = iter::once(self).chain(&self.other_branches);
        Talk::from_bookmarks(branches.map(|branch| (&branch.run, &branch.bookmarks[..])))
    }

    /// Returns whether the formats can hold this many branches and bookmarks.
    pub(crate) fn has_valid_scene_count(&self) -> bool {
        let counts = iter::once(self).chain(&self.other_branches).map(|run| run.bookmarks.len());
        self.other_branches.len() <= MAX_SCENES
            && counts.clone().all(|count| count <= MAX_SCENES)
            && counts.sum::<usize>() <= MAX_SAVED_SCENES
    }
}

fn takes(talk: &Talk) -> impl Iterator<Item = &Take> {
    talk.scenes.iter().filter_map(Scene::take)
}

/// Returns the index of a branch that begins with `run` and has room for a bookmark. If necessary,
/// extends a branch other than the first, or adds one.
fn branch_for(run: &Run, branches: &mut Vec<Saved>) -> usize {
    for (nth, branch) in branches.iter_mut().enumerate() {
        if branch.bookmarks.len() >= MAX_SCENES {
            continue;
        }
        if nth > 0 && branch.run.is_prefix_of(run) {
            branch.run = run.clone();
        }
        if run.is_prefix_of(&branch.run) {
            return nth;
        }
    }
    branches.push(Saved::at_start(run.clone()));
    branches.len() - 1
}

fn bookmark(scene: &Scene, index: usize, is_current: bool) -> SavedBookmark {
    let Scene { name, note, view, content } = scene.clone();
    let order = index as u32;
    let common = SavedBookmark { name, note, view, order, is_current, ..SavedBookmark::default() };
    match content {
        SceneContent::BuiltIn(built_in) => SavedBookmark { built_in: Some(built_in), ..common },
        SceneContent::Take(Take { start: Moment { position, at, mode }, end, pace, .. }) => {
            SavedBookmark { position, at, mode: Some(mode), end: Some(end), pace, ..common }
        }
    }
}

impl Talk {
    /// Returns the talk that the bookmarks of these runs describe.
    pub(crate) fn from_bookmarks<'a>(
        runs: impl Iterator<Item = (&'a Run, &'a [SavedBookmark])>,
    ) -> Self {
        let mut placed: Vec<Placed<'_>> = Vec::new();
        for (run, bookmarks) in runs {
            for bookmark in bookmarks {
                let slot = placed.partition_point(|(_, other)| other.order <= bookmark.order);
                placed.insert(slot, (run, bookmark));
            }
        }
        let scenes = (0..placed.len()).map(|index| scene(&placed, index)).collect();
        let current = placed.iter().position(|(_, bookmark)| bookmark.is_current);
        Self { scenes: Rc::new(scenes), current }
    }
}

fn scene(placed: &[Placed<'_>], index: usize) -> Scene {
    let (run, bookmark) = placed[index];
    let SavedBookmark { name, note, view, end, pace, built_in, .. } = bookmark.clone();
    let take = || {
        let start = start_of(placed[index]);
        let end = end.unwrap_or_else(|| default_end(placed, index));
        let end = if end.point() < start.point() { start } else { end };
        SceneContent::Take(Take { run: Rc::new(run.truncated(end.position)), start, end, pace })
    };
    Scene { name, note, view, content: built_in.map_or_else(take, SceneContent::BuiltIn) }
}

fn start_of((run, bookmark): Placed<'_>) -> Moment {
    let SavedBookmark { position, at, mode, .. } = *bookmark;
    Moment { position, at, mode: mode.unwrap_or_else(|| run.mode_at(position)) }
}

/// Returns the end of a scene whose bookmark states none: the next bookmark that its run passes, or else
/// the end of that run.
fn default_end(placed: &[Placed<'_>], index: usize) -> Moment {
    let (run, start) = (placed[index].0, start_of(placed[index]));
    let is_on_the_way = |(other_run, other): Placed<'_>| {
        let is_shared = || run.shared_steps(other_run).is_some_and(|steps| other.position < steps);
        other.built_in.is_none() && (std::ptr::eq(run, other_run) || is_shared())
    };
    let candidates = placed.iter().enumerate().filter(|(_, other)| is_on_the_way(**other));
    let starts = candidates.map(|(nth, other)| (nth, start_of(*other)));
    let later = starts.filter(|(nth, other)| (other.point(), *nth) > (start.point(), index));
    let next = later.map(|(_, other)| other).min_by_key(|other| other.point());
    next.unwrap_or(Moment { position: run.steps, at: 0, mode: run.mode_at(run.steps) })
}
