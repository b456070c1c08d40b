//! The interface to the browser's storage.

/// A map of texts with limited room, such as `localStorage`. An area that the browser denies
/// access to is empty and has no room.
pub trait StorageArea {
    /// Returns the text under a key.
    fn get(&self, key: &str) -> Option<String>;

    /// Stores a text, and returns whether there was room. If not, the key keeps its old text.
    fn set(&self, key: &str, text: &str) -> bool;

    /// Deletes a key.
    fn remove(&self, key: &str);

    /// Returns all keys.
    fn keys(&self) -> Vec<String>;
}
