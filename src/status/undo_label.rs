//! Labels for changes that are undone or redone.

use app_state::{TalkEdit, UndoLabel};
use text::{Texts, key};

use explain::{branch_name, sentence};

/// Describes a change as a short phrase for the undo or redo notice. The phrase follows a colon, as
/// in "Undone: …".
#[must_use]
pub fn undo_label(texts: &Texts, label: &UndoLabel) -> String {
    let with_name = |key, name: &str| texts.with(key, &[("name", name.to_owned().into())]);
    match label {
        UndoLabel::Command(command) => sentence(texts, &script::commands::undo_label(command)),
        UndoLabel::DeliveredAll(count) => {
            texts.with(key!("undo-deliver-all"), &[("count", (*count).into())])
        }
        UndoLabel::DroppedAll(count) => {
            texts.with(key!("undo-drop-all"), &[("count", (*count).into())])
        }
        UndoLabel::RestoredAllRules => texts.get(key!("undo-restore-all")),
        UndoLabel::Line => texts.get(key!("undo-line")),
        UndoLabel::Step => texts.get(key!("undo-step")),
        UndoLabel::NewCluster => texts.get(key!("undo-new-cluster")),
        UndoLabel::FromHere => texts.get(key!("undo-from-here")),
        UndoLabel::Script => texts.get(key!("undo-script")),
        UndoLabel::LeftScript => texts.get(key!("undo-left-script")),
        UndoLabel::OpenedRun => texts.get(key!("undo-run")),
        UndoLabel::Restored => texts.get(key!("undo-session")),
        UndoLabel::Lesson(title) => with_name(key!("undo-lesson"), title),
        UndoLabel::LeftLesson => texts.get(key!("undo-left-lesson")),
        UndoLabel::ResumedLesson => texts.get(key!("undo-return")),
        UndoLabel::SwitchedBranch => texts.get(key!("undo-looked-at")),
        UndoLabel::DeletedBranch(branch) => {
            with_name(key!("undo-deleted"), &branch_name(texts, branch))
        }
        UndoLabel::RenamedBranch(name) if name.is_empty() => texts.get(key!("undo-unnamed")),
        UndoLabel::RenamedBranch(name) => with_name(key!("undo-named"), name),
        UndoLabel::Talk(edit, name) => match edit {
            TalkEdit::Begin => with_name(key!("undo-scene-begun"), name),
            TalkEdit::Cancel => with_name(key!("undo-scene-cancelled"), name),
            TalkEdit::Record => with_name(key!("undo-scene-added"), name),
            TalkEdit::Rename(_) => texts.get(key!("undo-scene-renamed")),
            TalkEdit::Note(_) => with_name(key!("undo-scene-note"), name),
            TalkEdit::Pace => with_name(key!("undo-scene-pace"), name),
            TalkEdit::Move => texts.get(key!("undo-scene-moved")),
            TalkEdit::Delete => with_name(key!("undo-scene-deleted"), name),
        },
        UndoLabel::OpenedTalk => texts.get(key!("undo-talk")),
        UndoLabel::WentToScene(name) => with_name(key!("undo-went-to"), name),
    }
}
