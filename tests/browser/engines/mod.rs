//! A short suite that runs in Firefox and in WebKit, the engine of Safari.
//!
//! The main suite depends on Chromium's DevTools protocol, so this one uses only standard
//! WebDriver. A broken layout can still respond to every click, so the scenarios also check the
//! sizes of elements. Set `RAFT_WORKSHOP_SCREENSHOTS` to a directory to save a screenshot at each
//! checkpoint.

mod launch;
pub mod scenarios;
mod window;

pub use self::launch::Engine;

/// Declares one test for each engine and scenario.
macro_rules! in_each_engine {
    ($($scenario:ident),* $(,)?) => {
        mod firefox {
            $(#[test] fn $scenario() { super::scenarios::$scenario(super::Engine::Firefox) })*
        }
        mod webkit {
            $(#[test] fn $scenario() { super::scenarios::$scenario(super::Engine::WebKit) })*
        }
    };
}

in_each_engine![
    main_buttons_and_stepping,
    menus_and_search,
    a_lesson,
    a_shared_link,
    a_room_on_a_phone,
    the_single_file,
    slides,
];
