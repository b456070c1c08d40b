//! The browser's two storage areas.

use saved_work::StorageArea;
use web_sys::Storage;

/// One of the browser's storage areas.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Area {
    /// Local storage, which all tabs share and which lasts across visits.
    Shared,
    /// Session storage, which belongs to this tab and survives a reload.
    Tab,
}

impl Area {
    /// Returns the area, unless the browser denies access to it.
    fn open(self) -> Option<Storage> {
        let window = web_sys::window()?;
        match self {
            Self::Shared => window.local_storage().ok()?,
            Self::Tab => window.session_storage().ok()?,
        }
    }
}

impl StorageArea for Area {
    fn get(&self, key: &str) -> Option<String> {
        self.open()?.get_item(key).ok()?
    }

    fn set(&self, key: &str, text: &str) -> bool {
        self.open().is_some_and(|storage| storage.set_item(key, text).is_ok())
    }

    fn remove(&self, key: &str) {
        // Removing needs no room, so it fails only where nothing can have been stored.
        let _ = self.open().map(|storage| storage.remove_item(key));
    }

    fn keys(&self) -> Vec<String> {
        let Some(storage) = self.open() else { return Vec::new() };
        (0..storage.length().unwrap_or(0)).filter_map(|nth| storage.key(nth).ok()?).collect()
    }
}

/// A choice that later visits remember if there is room, identified by its storage key.
#[derive(Clone, Copy)]
pub(crate) struct Preference(pub(crate) &'static str);

impl Preference {
    /// Returns whether the browser lets the page remember anything.
    pub(crate) fn is_available() -> bool {
        Area::Shared.open().is_some()
    }

    pub(crate) fn get(self) -> Option<String> {
        Area::Shared.get(self.0)
    }

    pub(crate) fn set(self, text: &str) {
        Area::Shared.set(self.0, text);
    }
}
