//! The part of a stored session that holds the open talk.

use std::iter;
use std::rc::Rc;

use script::SceneView;

use crate::codec::bookmark::{BookmarkParts, read_bookmarks, write_bookmarks};
use crate::codec::bytes::{ByteReader, ByteWriter};
use crate::codec::run::{StartSupport, read_run, write_run};
use crate::replay::Stamp;
use crate::saved::Saved;
use crate::talk::{MAX_SCENES, Recording, Scene, SceneContent, Talk};

/// The open talk, and the scene that is being recorded for it.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct StoredTalk {
    /// The talk.
    pub talk: Talk,
    /// The recording in progress.
    pub recording: Option<Recording>,
    /// Whether the clock has run during that recording, which decides the take's pace.
    pub has_played: bool,
}

impl StoredTalk {
    /// Encodes the talk without replaying it. Returns `None` if a command cannot be encoded.
    pub(super) fn to_bytes(&self) -> Option<Vec<u8>> {
        let mut out = ByteWriter::default();
        Stamp::write(&mut out, None);
        write_talk(&mut out, &self.talk)?;
        out.byte(self.has_played.into());
        out.byte(self.recording.is_some().into());
        // A recording is written as a talk whose only scene is current if it is being recorded again.
        if let Some(Recording { name, origin, is_retake, has_closed_built_in }) =
            self.recording.clone()
        {
            let content = SceneContent::Take(origin);
            let scene = Scene { name, note: Rc::default(), view: SceneView::default(), content };
            let draft = Talk { scenes: Rc::new(vec![scene]), current: is_retake.then_some(0) };
            write_talk(&mut out, &draft)?;
            out.byte(has_closed_built_in.into());
        }
        Some(out.into_bytes())
    }

    pub(super) fn read(bytes: &mut ByteReader<'_>) -> Option<(Self, Stamp)> {
        let (stamp, talk, has_played) = (Stamp::read(bytes)?, read_talk(bytes)?, bytes.flag()?);
        let recording = bytes.optional(|bytes| {
            let draft = read_talk(bytes)?;
            let (scene, is_retake) = (draft.scenes.first()?, draft.current.is_some());
            let (name, origin) = (scene.name.clone(), scene.take()?.clone());
            Some(Recording { name, origin, is_retake, has_closed_built_in: bytes.flag()? })
        })?;
        Some((Self { talk, recording, has_played }, stamp))
    }
}

fn write_talk(out: &mut ByteWriter, talk: &Talk) -> Option<()> {
    let saved = Some(Saved::of_talk(talk)).filter(Saved::has_valid_scene_count)?;
    out.number(saved.other_branches.len() as u64);
    for branch in iter::once(&saved).chain(&saved.other_branches) {
        write_run(out, &branch.run, StartSupport::Optional).ok()?;
        write_bookmarks(out, &branch.bookmarks);
    }
    Some(())
}

fn read_talk(bytes: &mut ByteReader<'_>) -> Option<Talk> {
    let mut runs = Vec::new();
    for _ in 0..=bytes.count(MAX_SCENES)? {
        let run = read_run(bytes, StartSupport::Optional)?;
        let bookmarks = read_bookmarks(bytes, run.steps, BookmarkParts::Scene)?;
        runs.push((run, bookmarks));
    }
    Some(Talk::from_bookmarks(runs.iter().map(|(run, bookmarks)| (run, &bookmarks[..]))))
}
