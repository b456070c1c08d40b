//! Measures how soon a participant on an emulated phone can type their name and answer a question,
//! with Brotli and with gzip. Browsers accept only gzip from `serve --lan`, which has no TLS.

use serde_json::{Value, json};
use test_support::programs::{TempDir, serve};

use crate::driver::{Browser, required_env};
use crate::phone::{LOADS, emulate_phone, stop_emulating};
use crate::{open, print, print_at_most, quantile, wait_for};

/// The target for showing the field for the name, in seconds.
const NAME_S: f64 = 1.0;

/// A script that submits the form as soon as it appears, and records when it and the choices are drawn.
const JOIN: &str = "
    window.joined = {};
    const look = () => {
        const form = document.querySelector('form:has([name=code])');
        if (!joined.name && form?.checkVisibility()) {
            joined.name = performance.now();
            form.requestSubmit();
        }
        if (document.querySelector('[data-screen=vote] .choice')?.textContent.length > 2) joined.vote = performance.now();
        else requestAnimationFrame(look);
    };
    requestAnimationFrame(look);
";

/// A script that opens a room, one step per call, and returns its code once a question is open.
const OPEN_ROOM: &str = "
    const code = document.querySelector('.app').dataset.room;
    const click = (selector) => document.querySelector(selector)?.click();
    if (document.querySelector('.room-answers')) return code;
    if (document.querySelector('.lobby-start')) click('.lobby-start .main');
    else if (document.querySelector('.lesson .choices') && (!code || document.querySelector('.lobby'))) {
        document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'j', bubbles: true }));
    }
    return null;
";

/// Opens a room on a question of the course, and joins it several times with an empty cache.
pub fn measure(browser: &Browser) {
    let directory = TempDir::new("joining");
    let rooms = directory.0.join("rooms").display().to_string();
    let arguments = ["--dir".into(), required_env("RAFT_WORKSHOP_DIST"), "--rooms".into(), rooms];
    let (_host, address) = serve(&required_env("RAFT_WORKSHOP_HOST"), "0", &arguments);
    open(browser, &format!("http://{address}/?lang=en&lesson=terms&page=2"));
    let code: String = wait_for(browser, "the room", OPEN_ROOM);
    let script =
        browser.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": JOIN }));
    emulate_phone(browser);
    for coding in ["br", "gzip"] {
        browser.devtools(
            "Network.setExtraHTTPHeaders",
            json!({ "headers": { "Accept-Encoding": coding } }),
        );
        let (mut names, mut votes) = (Vec::new(), Vec::new());
        for _ in 0..LOADS {
            // A page without scripts can forget the previous participant for good.
            open(browser, &format!("http://{address}/service-worker.js"));
            browser.script::<Value>("sessionStorage.clear(); localStorage.clear();", &[]);
            open(browser, &format!("http://{address}/?lang=en&room={code}"));
            let times = "return joined.vote ? [joined.name, joined.vote] : null";
            let (name, vote): (f64, f64) = wait_for(browser, "the question", times);
            names.push(name / 1000.0);
            votes.push(vote / 1000.0);
        }
        let [name, vote] = [names, votes].map(|mut seconds| quantile(&mut seconds, 0.5));
        print_at_most(&format!("joining with {coding}, name can be typed, s"), name, NAME_S);
        print(&format!("joining with {coding}, question can be answered, s"), vote);
    }
    browser.devtools("Network.setExtraHTTPHeaders", json!({ "headers": {} }));
    browser.devtools("Page.removeScriptToEvaluateOnNewDocument", script);
    stop_emulating(browser);
}
