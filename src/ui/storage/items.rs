//! [`Items`]: storage for the features that name their own keys.

use std::ops::Deref;

use saved_work::runs::set_displacing;
use saved_work::{StorageArea, is_homework};
use wasm_bindgen::JsValue;
use web_sys::Storage;

use super::area::Area;
use super::homework;

/// A storage area with the methods of [`Storage`], whose reads and writes follow the rules of
/// [`saved_work`].
pub(crate) struct Items {
    area: Area,
    storage: Storage,
}

impl Items {
    /// Returns the items of an area, unless the browser denies access to it.
    pub(crate) fn of(area: Area) -> Option<Self> {
        Some(Self { area, storage: area.open()? })
    }

    /// Returns the text under a key.
    ///
    /// # Errors
    /// Fails if the browser refuses to read it.
    pub(crate) fn get_item(&self, key: &str) -> Result<Option<String>, JsValue> {
        match self.area {
            Area::Shared if is_homework(key) => Ok(homework::read(|work| work.get(key))),
            _ => self.storage.get_item(key),
        }
    }

    /// Stores a text. In the shared area, it displaces saved runs if necessary.
    ///
    /// # Errors
    /// Fails if there is no room.
    pub(crate) fn set_item(&self, key: &str, text: &str) -> Result<(), JsValue> {
        let is_stored = match self.area {
            Area::Shared if is_homework(key) => homework::change(|work| work.set(key, text)),
            Area::Shared => set_displacing(&self.area, key, text),
            Area::Tab => self.area.set(key, text),
        };
        if is_stored { Ok(()) } else { Err(JsValue::NULL) }
    }
}

impl Deref for Items {
    type Target = Storage;

    fn deref(&self) -> &Storage {
        &self.storage
    }
}
