//! Tests that a talk stays listed until it is edited or deleted.

use app_state::{Action, AppState, TalkAction, TravelAction};
use cluster::Settings;
use proptest::collection::vec;
use proptest::prelude::*;
use saved_work::talks::{TalkWriter, import_from_sessions, list};
use saved_work::{StorageArea, runs};
use test_support::cases::cases;

use super::browser::Area;
use super::releases::released_storage;

struct Tab {
    state: AppState,
    writer: TalkWriter,
}

impl Tab {
    fn new() -> Self {
        let state = AppState::new(Settings::default()).expect("the settings are valid");
        Self { state, writer: TalkWriter::default() }
    }

    /// Applies an action as the page does, and returns whether the talk is saved.
    fn apply(&mut self, area: &Area, action: impl Into<Action>) -> bool {
        self.state = self.state.clone().after(action);
        self.writer.save(area, self.state.talk(), self.state.talk_number(), 10)
    }

    /// Loads the page again, at a later time than any edit.
    fn reload(&mut self, area: &Area) {
        self.writer = TalkWriter::after_reload(self.writer.key().map(str::to_owned));
        assert!(self.writer.save(area, self.state.talk(), self.state.talk_number(), 20));
    }

    fn open(&mut self, area: &Area, name: &str) -> bool {
        self.apply(area, Action::play_script(&format!("bookmark \"{name}\"\nnote \"n\"\nstep 3")))
    }
}

/// Returns the first scene's name in each talk that a new visit can open.
fn listed(area: &Area) -> Vec<String> {
    let mut names = Vec::new();
    for entry in list(area) {
        let talk = entry.open().expect("the talk opens").saved.talk();
        assert_eq!((&*talk.scenes[0].name, talk.scenes.len()), (&*entry.title, entry.scene_count));
        names.push(entry.title);
    }
    names.sort();
    names
}

proptest! {
    #![proptest_config(cases(60))]

    /// Each talk has one scene, whose name identifies the version.
    #[test]
    fn the_list_has_the_last_version_that_each_tab_gave_each_talk(
        deeds in vec((0..2_usize, 0..5_u8, 0..3_u8), 1..25),
    ) {
        let (area, mut tabs) = (Area::default(), [Tab::new(), Tab::new()]);
        let (mut expected, mut open) = (Vec::<String>::new(), [None::<String>, None]);
        // A tab that is reloaded after another has replaced its version no longer has a place in the list.
        let mut has_place = [true; 2];
        for (number, (nth, kind, file)) in deeds.into_iter().enumerate() {
            if kind == 4 {
                let before = list(&area);
                tabs[nth].reload(&area);
                prop_assert_eq!(list(&area), before);
                has_place[nth] = open[nth].as_ref().is_some_and(|name| expected.contains(name));
                continue;
            }
            match (kind, open[nth].take()) {
                (0, _) => {
                    tabs[nth].apply(&area, TalkAction::Open(Default::default()));
                }
                (1 | 2, Some(old)) => {
                    let name = format!("edit {number}");
                    tabs[nth].apply(&area, TalkAction::Rename(0, name.clone()));
                    expected.retain(|listed| *listed != old || !has_place[nth]);
                    open[nth] = Some(name);
                }
                _ => {
                    tabs[nth].open(&area, &format!("file {file}"));
                    open[nth] = Some(format!("file {file}"));
                }
            }
            has_place[nth] = true;
            expected.extend(open[nth].clone());
            expected.sort();
            expected.dedup();
            prop_assert_eq!(&listed(&area), &expected);
        }
    }
}

#[test]
fn a_link_to_a_listed_talk_is_saved_but_does_not_become_the_latest() {
    let (area, mut tab) = (Area::default(), Tab::new());
    tab.open(&area, "a");
    assert!(TalkWriter::default().save(&area, &tab.state.talk().without_notes(), 0, 20));
    let notes: Vec<_> = list(&area).iter().map(|talk| talk.note_count).collect();
    assert_eq!(notes, [1, 0]);
}

#[test]
fn an_edit_that_passes_through_another_talk_leaves_it_listed() {
    let (area, mut tab) = (Area::default(), Tab::new());
    tab.open(&area, "a");
    tab.open(&area, "b");
    tab.apply(&area, TalkAction::Rename(0, "a".to_owned()));
    tab.apply(&area, TalkAction::Rename(0, "c".to_owned()));
    assert_eq!(listed(&area), ["a", "c"]);
    tab.apply(&area, TalkAction::Delete(0));
    assert_eq!(listed(&area), ["a"]);
    tab.apply(&area, TravelAction::Undo);
    assert_eq!(listed(&area), ["a", "c"]);
}

#[test]
fn a_talk_displaces_a_run_and_keeps_its_last_version_if_that_is_not_enough() {
    let (area, mut tab) = (Area::with(&[(runs::SESSION_KEY, &"r".repeat(2_000))]), Tab::new());
    area.leave_room(0);
    assert!(tab.open(&area, "a"));
    assert!(!tab.apply(&area, TalkAction::SetNote(0, "n".repeat(3_000))));
    assert_eq!(listed(&area), ["a"]);
    assert!(tab.apply(&area, TalkAction::SetNote(0, "short".to_owned())));
    assert_eq!(listed(&area), ["a"]);
}

#[test]
fn the_talk_in_a_session_of_0_2_0_is_listed_once() {
    let area = released_storage("rules-7-0.2.0-branches");
    import_from_sessions(&area, 0);
    assert_eq!(listed(&area), ["Three roles"]);
    area.remove(&list(&area)[0].key);
    import_from_sessions(&area, 0);
    assert_eq!(listed(&area), [""; 0], "a deleted talk does not return");
}

#[test]
fn the_talk_of_0_3_0_is_listed_once() {
    let area = released_storage("rules-7-0.3.0");
    import_from_sessions(&area, 0);
    assert_eq!(listed(&area), ["Elect a leader"]);
}
