//! The notice: a line of feedback on the user's last action, sometimes with buttons for a follow-up
//! action.

use app_state::{ClusterAction, Notice, RunLimit, StorageError, Unattainable, UrlParameterError};
use cluster::Cluster;
use cluster::history::{Branch, MAX_COMMANDS, MAX_STEPS};
use share::{MAX_NOTE_CHARS, MAX_SCENES};
use text::{Texts, key};
use yew::prelude::*;

use crate::ui::shared::use_shared;

/// The DOM id of the notice. An input field with an invalid value uses it in `aria-describedby`.
pub(crate) const NOTICE: &str = "notice";

/// Properties of [`NoticeLine`].
#[derive(Clone, PartialEq, Properties)]
pub struct NoticeProps {
    /// The notice to show, if any.
    pub notice: Option<Notice>,
    /// The button that starts a new run, for a notice that requires one.
    pub new_run: Html,
    /// Additional CSS classes.
    #[prop_or_default]
    pub class: Classes,
}

/// Renders the notice with any buttons that it offers. The element stays in the DOM while empty, so
/// that screen readers announce changes.
#[component]
pub fn NoticeLine(props: &NoticeProps) -> Html {
    let shared = use_shared();
    let line = |notice: &Notice| {
        html! {
            <>
                { notice_text(&shared.texts, notice) }
                if notice.requires_new_run() { { props.new_run.clone() } }
            </>
        }
    };
    let is_value_error = props.notice.as_ref().is_some_and(Notice::is_about_value);
    html! {
        <p id={NOTICE} class={classes!("notice", is_value_error.then_some("of-value"), props.class.clone())} role="status">
            { props.notice.as_ref().map(line) }
        </p>
    }
}

/// Replaces the backticks around code in an error message with quotation marks. Consecutive
/// backticks are a code fence and are left unchanged.
pub(crate) fn quote_code(texts: &Texts, text: &str) -> String {
    let [open, close] = if texts.lang() == "ru" { ['«', '»'] } else { ['“', '”'] };
    let (mut quoted, mut rest) = (String::new(), text);
    while let Some((before, after)) = rest.split_once('`') {
        quoted.push_str(before);
        rest = after.trim_start_matches('`');
        match after.split_once('`') {
            Some((code, tail)) if !code.is_empty() => {
                quoted.push(open);
                quoted.push_str(code);
                quoted.push(close);
                rest = tail;
            }
            _ => quoted.push_str(&"`".repeat(1 + after.len() - rest.len())),
        }
    }
    quoted + rest
}

/// Returns the reason why an action's button is disabled, or `None` if it is enabled.
pub(crate) fn reason_to_disable(
    texts: &Texts,
    cluster: &Cluster,
    action: &ClusterAction,
) -> Option<AttrValue> {
    action.check(cluster).err().map(|notice| notice_text(texts, &notice).into())
}

/// Drops the period after an embedded error that ends with a question, such as "did you mean…?".
fn with_one_final_mark(mut text: String) -> String {
    if text.ends_with("?.") || text.ends_with("？。") {
        text.pop();
    }
    text
}

/// Returns a notice's text.
#[expect(clippy::too_many_lines, reason = "one arm per notice")]
pub(crate) fn notice_text(texts: &Texts, notice: &Notice) -> String {
    let undo_text = |key, label| {
        texts.with(key, &[("what", super::undo_label::undo_label(texts, label).into())])
    };
    let sentence_arg = |sentence: String| ("sentence", quote_code(texts, &sentence).into());
    let with_sentence =
        |key, sentence: String| with_one_final_mark(texts.with(key, &[sentence_arg(sentence)]));
    match notice {
        Notice::Rejected(rejection) => explain::rejection(texts, rejection),
        Notice::Unattainable(reason) => texts.get(match reason {
            Unattainable::NoOtherMajority => key!("rejection-no-other-majority"),
            Unattainable::NoRival => key!("rejection-split-vote-no-rival"),
            Unattainable::Lease => key!("rejection-split-vote-lease"),
            Unattainable::NoTie => key!("rejection-split-vote-no-tie"),
            Unattainable::NoLeaderForChange => key!("rejection-no-leader-for-change"),
        }),
        Notice::Script(error) => {
            let sentence = explain::sentence(texts, &error.message);
            let args = [("line", error.line.into()), sentence_arg(sentence)];
            with_one_final_mark(texts.with(key!("notice-script"), &args))
        }
        Notice::InvisibleValue => texts.get(key!("value-invisible")),
        Notice::ProgressOpened => texts.get(key!("progress-opened")),
        Notice::NoLessons => texts.get(key!("notice-no-lessons")),
        Notice::NoSuchLesson(slug) => {
            texts.with(key!("notice-no-such-lesson"), &[("slug", slug.clone().into())])
        }
        Notice::Lesson(error) => {
            let sentence = explain::sentence(texts, &error.kind.sentence());
            let args = [("line", error.line.into()), sentence_arg(sentence)];
            with_one_final_mark(texts.with(key!("notice-lesson"), &args))
        }
        Notice::PopupBlocked(address) => {
            texts.with(key!("presenter-blocked"), &[("address", address.clone().into())])
        }
        Notice::Undone(label) => undo_text(key!("notice-took-back"), label),
        Notice::Redone(label) => undo_text(key!("notice-did-again"), label),
        Notice::NewBranch { created, previous } => {
            let name = |branch: &Branch| explain::branch_name(texts, branch).into();
            let args = [("begun", name(created)), ("kept", name(previous))];
            texts.with(key!("notice-new-branch"), &args)
        }
        Notice::ReplayFixed => texts.get(key!("notice-replay-fixed")),
        Notice::ReplayOver => texts.get(key!("notice-replay-over")),
        Notice::NothingBefore => texts.get(key!("notice-nothing-before")),
        Notice::NoEarlierCommand => texts.get(key!("notice-no-earlier-command")),
        Notice::NothingToUndo => texts.get(key!("notice-nothing-to-undo")),
        Notice::NothingToRedo => texts.get(key!("notice-nothing-to-redo")),
        Notice::NoSuchMoment => texts.get(key!("notice-no-such-event")),
        Notice::Run(error) => {
            with_sentence(key!("notice-run"), explain::sentence(texts, &(*error).into()))
        }
        Notice::Replay { warning, skipped_branches: left_out } => {
            let text = with_sentence(key!("notice-replay"), explain::sentence(texts, warning));
            match *left_out {
                0 => text,
                count => {
                    text + " "
                        + &notice_text(
                            texts,
                            &Notice::Storage(StorageError::SkippedBranches(count)),
                        )
                }
            }
        }
        Notice::Link(error) => {
            with_sentence(key!("notice-link"), explain::sentence(texts, &error.sentence()))
        }
        Notice::File(error) => {
            with_sentence(key!("notice-file"), explain::file_error(texts, error))
        }
        Notice::Storage(StorageError::Unreadable(cause)) => {
            with_sentence(key!("notice-kept-unreadable"), explain::sentence(texts, cause))
        }
        Notice::Storage(StorageError::NotSaved(cause)) => {
            with_sentence(key!("notice-not-kept"), explain::sentence(texts, cause))
        }
        Notice::Storage(StorageError::PartlySaved(cause)) => {
            with_sentence(key!("notice-kept-in-part"), explain::sentence(texts, cause))
        }
        Notice::Storage(StorageError::SkippedBranches(count)) => {
            texts.with(key!("notice-kept-left-out"), &[("count", (*count).into())])
        }
        Notice::Storage(StorageError::OnlyInTab) => texts.get(key!("notice-kept-in-tab")),
        Notice::NoEarlierScene => texts.get(key!("notice-no-earlier-scene")),
        Notice::NoLaterScene => texts.get(key!("notice-no-later-scene")),
        Notice::RecordingStart => texts.get(key!("notice-recording-start")),
        Notice::SceneNotReady => texts.get(key!("notice-scene-not-ready")),
        Notice::RecordingLeft => texts.get(key!("notice-recording-left")),
        Notice::TooManyScenes => texts.with(key!("notice-scenes"), &[("most", MAX_SCENES.into())]),
        Notice::LongNote => {
            texts.with(key!("notice-long-note"), &[("most", MAX_NOTE_CHARS.into())])
        }
        Notice::LimitReached(RunLimit::Commands) => {
            texts.with(key!("notice-full-actions"), &[("most", MAX_COMMANDS.into())])
        }
        Notice::LimitReached(RunLimit::Steps) => {
            texts.with(key!("notice-full-events"), &[("most", MAX_STEPS.into())])
        }
        Notice::Value(error) => explain::value_error(texts, *error),
        Notice::LongValue(fitting) => {
            let limit = explain::value_error(texts, raft::ValueError::TooLong);
            texts.with(
                key!("value-fits"),
                &[("limit", limit.into()), ("text", fitting.clone().into())],
            )
        }
        Notice::NoTexts(language) => {
            texts.with(key!("notice-no-texts"), &[("language", language.name().into())])
        }
        Notice::UrlParameters(errors) => {
            let sentence = |error: &UrlParameterError| {
                let args = [
                    ("asked", error.parameter.clone().into()),
                    ("possible", error.valid_values.clone().into()),
                ];
                texts.with(key!("notice-address"), &args)
            };
            errors.iter().map(sentence).collect::<Vec<_>>().join(" ")
        }
    }
}
