//! Follows a speaker's own lesson and script to the audience: by link, in slides and in a room.

use serde_json::json;

use super::launch::{Engine, eventually};
use super::window::Window;
use crate::catalog::t;
use crate::driver::required_env;
use crate::host::RoomHost;

/// WebDriver's code for Page Down.
const PAGE_DOWN: char = '\u{e00f}';

const APP: &str = "find('.app').dataset";

const QUESTION: &str = "Who leads <b>now</b>?";
const RIGHT_CHOICE: &str = "Nobody yet";
const LAST_PAGE: &str = "A follower takes over.";

const LESSON: &str = "---
title: My talk
summary: A leader fails.
minutes: 2
order: 1
---

S1 becomes the leader and crashes.

```raft
cluster 3
timer S1 100ms
until leader S1
crash S1
```

---

S1 has crashed. Who leads <b>now</b>? See [my notes](https://raft.github.io@example.org/notes).

- [x] Nobody yet
  No election timer has expired.
- [ ] Still S1
  A crashed server has no role.

---

A follower takes over.

```raft
until leader
```
";

const SCRIPT: &str = "cluster 5\ntimer S1 100ms\nuntil leader S1\nrequest \"a\"\n";

fn open(engine: Engine, host: &RoomHost) -> Window {
    let window = Window::start(engine);
    window.open(&format!("{}?lang=en&seed=42&speed=20", host.url));
    window
}

fn drop_file(window: &Window, name: &str, text: &str) {
    window.script::<bool>(&format!(
        "const event = new Event('drop', {{ bubbles: true, cancelable: true }});
         const data = new DataTransfer();
         data.items.add(new File([{}], {name:?}));
         Object.defineProperty(event, 'dataTransfer', {{ value: data }});
         return find('main').dispatchEvent(event);",
        json!(text)
    ));
}

/// Clicks a button in the Share panel, and returns the text that it copies.
fn copy(window: &Window, button: &str) -> String {
    window.script::<bool>(
        "window.copied = null;
         navigator.clipboard.writeText = async text => { window.copied = text; };
         return true;",
    );
    window.click("button", button);
    window.until("window.copied");
    window.script("return window.copied;")
}

/// Waits until the lesson shows its question beside the cluster.
fn assert_question_shown(window: &Window) {
    assert_question_text_shown(window);
    window.until("find('[data-server=S1]').dataset.alive === 'crashed'");
}

/// Waits for the question alone, which is all that a phone shows during a vote.
fn assert_question_text_shown(window: &Window) {
    window.until(&format!("find('.lesson-text').textContent.includes({QUESTION:?})"));
    window.until("find('.lesson-text a').textContent.includes('(example.org)')");
    window.until(&format!("find('.lesson-text').textContent.includes({RIGHT_CHOICE:?})"));
}

/// Waits for the label of a lesson that has arrived from someone else.
fn assert_labeled_as_custom(window: &Window) {
    window.until(&format!("find('.lesson-custom', {:?})", t!("lesson-custom")));
}

/// Opens a default reveal.js deck with a title slide and one slide for each piece of embed code.
fn open_deck(window: &Window, frames: &[&str]) {
    let reveal = format!("file://{}/dist", required_env("RAFT_WORKSHOP_REVEAL"));
    let slides: String =
        frames.iter().map(|it| format!("<section><h3>Raft</h3>{it}</section>")).collect();
    window.visit_markup(&format!(
        "<!doctype html><link rel=stylesheet href='{reveal}/reveal.css'>
         <link rel=stylesheet href='{reveal}/theme/serif.css'>
         <div class=reveal><div class=slides><section>Title</section>{slides}</div></div>
         <script src='{reveal}/reveal.js'></script>
         <script>Reveal.initialize();</script>"
    ));
    window.until("Reveal.isReady()");
}

/// Shows a slide of the deck, and enters a frame once it has loaded.
fn enter(window: &Window, slide: u32, frame: u32) {
    window.enter_frame(None);
    window.script::<bool>(&format!("Reveal.slide({slide}); return true;"));
    // Wait only for the slide's transition. The deck's arrow bounces for 100 seconds.
    window.until("!document.getAnimations().some(it => it instanceof CSSTransition)");
    window.enter_frame(Some(frame));
    window.wait_for_app();
}

/// Loads the lesson and copies its link at the question. Returns a fresh profile that has opened the
/// link, and the embed code.
fn send_lesson(engine: Engine, host: &RoomHost) -> (Window, String) {
    let author = open(engine, host);
    drop_file(&author, "talk.md", LESSON);
    author.until(&format!("{APP}.page === '1'"));
    // Yew may render a click's result late, so each click waits for the result of the one before.
    author.click("button", t!("lesson-step"));
    author.until("find('.lesson-steps').ariaLabel.startsWith('1')");
    author.click("button", t!("lesson-step"));
    author.click("button", t!("lesson-turn"));
    assert_question_shown(&author);
    author.press('u');
    author.click("[role=switch]", t!("share-moment"));
    let (link, frame) = (copy(&author, t!("share-copy")), copy(&author, t!("share-copy-frame")));
    let events = author.data("events");
    drop(author);

    let speaker = Window::start(engine);
    speaker.open(&link.replacen('#', "?lang=en#", 1));
    assert_question_shown(&speaker);
    assert_labeled_as_custom(&speaker);
    assert_eq!((speaker.data("page"), speaker.data("events")), ("2".to_owned(), events));
    speaker.checkpoint("lesson-link");
    (speaker, frame)
}

fn embed_lesson(window: &Window, frame: &str) {
    open_deck(window, &[frame]);
    enter(window, 1, 0);
    assert_question_shown(window);
    window.enter_frame(None);
    let [frame, slide]: [[f64; 4]; 2] = window.script(
        "return ['iframe', '.slides'].map(it => document.querySelector(it).getBoundingClientRect())
             .map(it => [-it.left, -it.top, it.right, it.bottom]);",
    );
    let is_inside = frame.iter().zip(slide).all(|(frame, slide)| *frame <= slide);
    assert!(is_inside, "the frame {frame:?} should be inside the slide {slide:?}");
    window.checkpoint("lesson-slide");
}

pub fn a_custom_lesson_in_a_link_and_a_deck(engine: Engine) {
    let host = RoomHost::start();
    let (speaker, frame) = send_lesson(engine, &host);
    embed_lesson(&speaker, &frame);
}

pub fn copied_embed_code_plays_a_script(engine: Engine) {
    let host = RoomHost::start();
    let window = open(engine, &host);
    drop_file(&window, "election.raft", SCRIPT);
    window.until("find('.script-bar')");
    window.press('u');
    // The default speed suits an audience, but is slow for a test.
    let copy_frame = || copy(&window, t!("share-copy-frame")).replace("speed=20", "speed=5");
    let starting = copy_frame();
    window.click("button", t!("share-start-paused"));
    window.until(&format!("find('[aria-checked=true]', {:?})", t!("share-start-paused")));
    let paused = copy_frame();

    open_deck(&window, &[&paused, &starting]);
    let at_start = format!("{APP}.playing === 'false' && {APP}.events === '0'");
    let at_end =
        format!("{APP}.playing === 'false' && find('[data-server=S1]').dataset.log === 'a@1'");
    enter(&window, 1, 0);
    window.until(&at_start);
    enter(&window, 1, 1);
    window.until(&at_start);
    enter(&window, 2, 1);
    window.until(&at_end);
    enter(&window, 1, 0);
    window.until(&at_start);
    window.script::<bool>("find('[data-action=play]').click(); return true;");
    window.until(&at_end);
}

/// Follows the speaker through all steps. The last one needs a release build, which works offline.
pub fn a_whole_talk(engine: Engine) {
    let mut host = RoomHost::start();
    let (speaker, frame) = send_lesson(engine, &host);
    let phone = Window::start(engine);
    embed_lesson(&phone, &frame);

    speaker.press('j');
    speaker.click("button", t!("room-open"));
    speaker.until(&format!("{APP}.roomRole === 'presenter'"));
    phone.open_on_phone(&format!("{}?lang=en&room={}", host.url, speaker.data("room")));
    phone.type_into(".room-join input", "Ann");
    phone.click(".room-join button", t!("room-join"));
    speaker.click("button", t!("room-back-to-stage"));
    assert_question_text_shown(&phone);
    assert_labeled_as_custom(&phone);
    let choice = format!(
        "[...document.querySelectorAll('button')].find(it => it.textContent.includes({RIGHT_CHOICE:?}))"
    );
    phone.until(&choice);
    phone.script::<bool>(&format!("{choice}.click(); return true;"));
    phone.until(&format!("{choice}.ariaPressed === 'true'"));

    speaker.until("navigator.serviceWorker.controller");
    host.kill();
    speaker.script::<bool>("window.isPrevious = true; location.reload(); return true;");
    speaker.until("!window.isPrevious");
    assert_question_shown(&speaker);
    let leader = "find('[data-server][data-role=leader][data-alive=up]')";
    eventually("the lesson elects a new leader", || {
        speaker.press(PAGE_DOWN);
        speaker.script::<bool>(&format!("return !!{leader};")).then_some(())
    });
    speaker.until(&format!("find('.lesson-text').textContent.includes({LAST_PAGE:?})"));
}
