//! Checks the clock on the screen between two frames, when a tab may publish it or run to it.

use std::rc::Rc;

use app_state::{Action, AppState, ClockAction, RunAction, UiAction};
use cluster::Settings;
use raft_workshop::ui::shared::Store;
use test_support::cases::seeds;
use yew::Reducible;

fn playing_at(seed: u64, time: u64) -> AppState {
    let state = AppState::new(Settings { seed, ..Settings::default() });
    state.expect("the settings are valid").after(ClockAction::Tick(time))
}

#[test]
fn a_replaced_run_takes_its_clock_with_it() {
    for seed in seeds(0..20_u64) {
        let room = playing_at(seed, seed % 20 * 15_000);
        let replacements = [
            RunAction::Open(room.saved().into()),
            RunAction::Mirror(room.into()),
            RunAction::NewCluster(Settings::default()),
        ];
        for replacement in replacements {
            let store = Rc::new(Store::new(playing_at(seed + seed % 2, 400_000)));
            let (clock, store) = (store.clock(), store.reduce(replacement.into()));
            assert!(store.cluster().now() < 400_000);
            assert_eq!(clock.get() as u64, store.cluster().now(), "seed {seed}");
        }
    }
}

#[test]
fn other_actions_keep_the_time_since_the_last_event() {
    let store = Rc::new(Store::new(playing_at(1, 1_000)));
    store.clock().set(3_000.0);
    let typing = UiAction::SetRequestValue("x".to_owned());
    let actions: [Action; 2] = [ClockAction::Tick(2_000).into(), typing.into()];
    assert_eq!(actions.into_iter().fold(store, Store::reduce).clock().get() as u64, 3_000);
}
