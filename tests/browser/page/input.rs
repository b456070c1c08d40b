//! Sends keyboard and mouse input to the page.

use serde_json::{Value, json};

use super::session::Page;

/// The most presses that [`Page::repeat_until`] makes before it fails.
const MAX_PRESSES: usize = 300;

/// A script that fast-forwards an animation, and returns whether the page is then at rest.
const COME_TO_REST: &str = "
    for (let frames = 0; frames < 20 && window.wantsFrame?.(); frames++) {
      skip(100);
      await deferredWork();
    }
    await drawn();
    return !window.wantsFrame?.() && !document.querySelector('[data-deferred=coming]');";

impl Page {
    /// Presses a key until a condition holds. See [`Self::repeat_until`].
    pub fn press_until(&self, key: &str, what: &str, condition: impl Fn(&Self) -> bool) {
        self.repeat_until(|| self.press(&[key]), what, condition);
    }

    /// Calls `press` until a condition holds. The run must be paused. Each press finishes before the
    /// condition is read, or the next press could end a state that was never seen.
    pub fn repeat_until(
        &self,
        mut press: impl FnMut(),
        what: &str,
        condition: impl Fn(&Self) -> bool,
    ) {
        for _ in 0..MAX_PRESSES {
            self.until("the page is at rest", |page| page.script(COME_TO_REST, &[]));
            if condition(self) {
                return;
            }
            press();
        }
        panic!("gave up after {MAX_PRESSES} presses waiting for: {what}");
    }

    /// Presses keys one after another.
    pub fn press(&self, keys: &[&str]) {
        self.key_actions(keys, keys.iter().flat_map(|key| [("keyDown", *key), ("keyUp", *key)]));
    }

    /// Dispatches a key repeatedly. This is faster than WebDriver, which waits for a frame after
    /// each press.
    pub fn repeat(&self, key: &str, times: usize) {
        self.script::<()>(
            "const [key, times] = arguments;
             for (let nth = 0; nth < times; nth++) {
               document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
               await null;
             }",
            &[key.into(), times.into()],
        );
        self.has_pending_input.set(true);
    }

    /// Presses a key combination.
    pub fn press_chord(&self, keys: &[&str]) {
        let down = keys.iter().map(|key| ("keyDown", *key));
        let up = keys.iter().rev().map(|key| ("keyUp", *key));
        self.key_actions(keys, down.chain(up));
    }

    fn key_actions<'k>(&self, keys: &[&str], strokes: impl Iterator<Item = (&'k str, &'k str)>) {
        let action = |(kind, key)| json!({ "type": kind, "value": key_code(key) });
        let strokes: Vec<Value> = strokes.map(action).collect();
        let source = json!({ "type": "key", "id": "keyboard", "actions": strokes });
        let done = self.send_input("actions", &json!({ "actions": [source] }));
        done.unwrap_or_else(|error| panic!("cannot press {keys:?}: {error}"));
    }

    /// Clicks at a position, in CSS pixels from the top left corner.
    pub fn click_at(&self, x: f64, y: f64) {
        self.pointer_actions(&[
            move_to(x, y),
            press_down(),
            json!({ "type": "pointerUp", "button": 0 }),
        ]);
    }

    /// Double-clicks a position, however long the page takes between the two clicks.
    pub fn double_click_at(&self, x: f64, y: f64) {
        for count in [1, 2] {
            for kind in ["mousePressed", "mouseReleased"] {
                let event =
                    json!({ "type": kind, "x": x, "y": y, "button": "left", "clickCount": count });
                self.browser.devtools("Input.dispatchMouseEvent", event);
            }
        }
        self.has_pending_input.set(true);
    }

    /// Taps a position with a finger.
    pub fn tap_at(&self, x: f64, y: f64) {
        for (kind, points) in [("touchStart", json!([{ "x": x, "y": y }])), ("touchEnd", json!([]))]
        {
            let touch = json!({ "type": kind, "touchPoints": points });
            self.browser.devtools("Input.dispatchTouchEvent", touch);
        }
        self.has_pending_input.set(true);
    }

    /// Moves the mouse to the middle of the first element that matches `selector`.
    pub fn point_at(&self, selector: &str) {
        let script = "const it = document.querySelector(arguments[0]).getBoundingClientRect();
            return [it.x + it.width / 2, it.y + it.height / 2];";
        let (x, y) = self.script(script, &[selector.into()]);
        self.pointer_actions(&[move_to(x, y)]);
        self.has_pending_input.set(true);
    }

    /// Clicks where the mouse is, and lets the page render while the button is down.
    pub fn click_slowly(&self) {
        self.pointer_actions(&[press_down()]);
        self.state();
        self.pointer_actions(&[json!({ "type": "pointerUp", "button": 0 })]);
    }

    /// Drags between two positions and keeps the button pressed.
    pub fn drag(&self, from: (f64, f64), to: (f64, f64)) {
        self.pointer_actions(&[move_to(from.0, from.1), press_down(), move_to(to.0, to.1)]);
    }

    /// Releases the button after a drag.
    pub fn release_mouse(&self) {
        self.pointer_actions(&[json!({ "type": "pointerUp", "button": 0 })]);
    }

    fn pointer_actions(&self, strokes: &[Value]) {
        let pointer = json!({
            "type": "pointer", "id": "mouse", "parameters": { "pointerType": "mouse" },
            "actions": strokes,
        });
        let done = self.send_input("actions", &json!({ "actions": [pointer] }));
        done.unwrap_or_else(|error| panic!("cannot send the pointer actions {strokes:?}: {error}"));
    }
}

fn move_to(x: f64, y: f64) -> Value {
    json!({ "type": "pointerMove", "x": x.round(), "y": y.round(), "duration": 0 })
}

fn press_down() -> Value {
    json!({ "type": "pointerDown", "button": 0 })
}

/// Returns WebDriver's code for a key: the character itself, or a private-use character for a key
/// that types nothing.
fn key_code(key: &str) -> &str {
    match key {
        "Control" => "\u{e009}",
        "Shift" => "\u{e008}",
        "Backspace" => "\u{e003}",
        "Tab" => "\u{e004}",
        "Enter" => "\u{e007}",
        "Delete" => "\u{e017}",
        "Escape" => "\u{e00c}",
        "Space" => " ",
        "PageUp" => "\u{e00e}",
        "PageDown" => "\u{e00f}",
        "ArrowLeft" => "\u{e012}",
        "ArrowUp" => "\u{e013}",
        "ArrowRight" => "\u{e014}",
        "ArrowDown" => "\u{e015}",
        "F5" => "\u{e035}",
        "End" => "\u{e010}",
        "Home" => "\u{e011}",
        letter => letter,
    }
}
