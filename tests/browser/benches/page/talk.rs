//! Measures a talk with the most scenes in a long run: the time to open it, and to reach a scene.

use serde_json::{Value, json};
use share::MAX_SCENES;

use crate::driver::Browser;
use crate::{open, page, print, print_at_most, quantile, wait_for};

/// The target for the slowest jump, in milliseconds. A shorter delay feels immediate.
const MAX_JUMP_MS: f64 = 100.0;

/// A script that drops a talk on the page, and goes through its scenes with End. It then visits them
/// in a scattered order from the list. It stores the times until each is drawn in `window.talk`.
const GIVE_TALK: &str = "
    const [script, count] = arguments;
    window.talk = null;
    const painted = () => new Promise(go => requestAnimationFrame(() => setTimeout(go)));
    const rows = () => document.querySelectorAll('.scene-row');
    const timed = async (index, act) => {
        const start = performance.now();
        act();
        do await painted(); while (!rows()[index]?.hasAttribute('aria-current'));
        return performance.now() - start;
    };
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([script], 'talk.raft'));
    (async () => {
        const opening = await timed(0, () => document.querySelector('main').dispatchEvent(
            new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true })));
        const jumps = [];
        for (let index = 1; index < count; index++) {
            jumps.push(await timed(index, () => document.body.dispatchEvent(
                new KeyboardEvent('keydown', { key: 'End', bubbles: true }))));
        }
        const events = +document.querySelector('[data-events]').dataset.events;
        for (let turn = 0; turn < count; turn++) {
            const index = turn * 37 % count;
            jumps.push(await timed(index, () => rows()[index].querySelector('button').click()));
        }
        window.talk = [events, opening, jumps];
    })();
    return null;
";

/// Runs the measurement.
pub fn measure(browser: &Browser) {
    open(browser, &page("seed=7"));
    let has_leader = "return document.querySelector('[data-role=leader]') && true";
    wait_for::<bool>(browser, "a leader", has_leader);
    browser.script::<Value>(GIVE_TALK, &[json!(talk()), json!(MAX_SCENES)]);
    let (events, opening, mut jumps): (f64, f64, Vec<f64>) =
        wait_for(browser, "the end of the talk", "return window.talk");
    print("talk, events before the last scene", events);
    print("talk, opening the script, ms", opening);
    print("talk, going to a scene, median ms", quantile(&mut jumps, 0.5));
    print_at_most("talk, going to a scene, worst ms", quantile(&mut jumps, 1.0), MAX_JUMP_MS);
}

/// Returns a script in which each scene has a write and six seconds of heartbeats.
fn talk() -> String {
    let scene = |number| format!("bookmark \"Scene {number}\"\nrequest \"v{number}\"\nrun 6s\n");
    let scenes: String = (1..=MAX_SCENES).map(scene).collect();
    format!("cluster 5\nuntil agreed\n{scenes}")
}
