//! The empty table that `index.html` draws before the program is there. What keeps the page from being
//! drawn is said on it, in words that are in `index.html` already: they need no texts.

use js_sys::{Function, Reflect};
use wasm_bindgen::{JsCast, JsValue};

/// Why a file that lies beside the page can't be used.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FileTrouble {
    /// It has not come in time.
    Late,
    /// The network is gone, or something holds it back.
    Blocked,
    /// The server answers with this status instead.
    Missing(u16),
    /// It has come, and doesn't belong to this program.
    Stale,
}

impl FileTrouble {
    /// Its name in `index.html`.
    fn name(self) -> &'static str {
        match self {
            Self::Late | Self::Blocked => "blocked",
            Self::Missing(_) => "missing",
            Self::Stale => "stale",
        }
    }
}

/// Says on the empty table why the page is not drawn, and what can be done.
pub(crate) fn fail(trouble: FileTrouble, file: &str) {
    let fail = || {
        let opening = Reflect::get(&web_sys::window()?.into(), &"opening".into()).ok()?;
        let fail: Function = Reflect::get(&opening, &"fail".into()).ok()?.dyn_into().ok()?;
        let status = match trouble {
            FileTrouble::Missing(status) => status.into(),
            _ => JsValue::UNDEFINED,
        };
        fail.call3(&opening, &trouble.name().into(), &file.into(), &status).ok()
    };
    // Where no index.html has drawn a table there is nobody to tell.
    let _ = fail();
}
