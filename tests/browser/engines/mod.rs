//! A short suite that runs in Firefox and in WebKit, the engine of Safari.
//!
//! The main suite depends on Chromium's DevTools protocol, so this one uses only standard
//! WebDriver. A broken layout can still respond to every click, so the scenarios also check the
//! sizes of elements. Set `RAFT_WORKSHOP_SCREENSHOTS` to a directory to save a screenshot at each
//! checkpoint.

pub mod crash;
mod launch;
pub mod scenarios;
pub mod speaker;
mod window;

pub use self::launch::Engine;

/// Declares one test for each engine and scenario.
macro_rules! in_each_engine {
    ($($module:ident::$scenario:ident),* $(,)?) => {
        mod firefox {
            $(#[test] fn $scenario() { super::$module::$scenario(super::Engine::Firefox) })*
        }
        mod webkit {
            $(#[test] fn $scenario() { super::$module::$scenario(super::Engine::WebKit) })*
        }
    };
}

in_each_engine![
    scenarios::main_buttons_and_stepping,
    scenarios::menus_and_search,
    scenarios::a_lesson,
    scenarios::a_shared_link,
    scenarios::a_room_on_a_phone,
    scenarios::the_single_file,
    scenarios::slides,
    crash::a_crash_in_the_projector_view,
    crash::a_crash_in_a_rooms_lesson,
    speaker::a_custom_lesson_in_a_link_and_a_deck,
    speaker::copied_embed_code_plays_a_script,
];
