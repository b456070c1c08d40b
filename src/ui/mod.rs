//! The building blocks that all features share: widgets, hooks and browser access. Nothing here
//! depends on a feature.

pub mod browser;
pub mod button;
pub(crate) mod clipboard;
pub(crate) mod device;
pub mod download;
pub mod draft;
pub mod entry;
pub(crate) mod field;
pub mod file_drop;
pub mod fit;
pub(crate) mod focus;
pub mod icon;
pub mod image;
pub(crate) mod kept_text;
pub(crate) mod key_effect;
pub(crate) mod keyboard;
pub mod language;
pub mod language_picker;
pub mod latest;
pub(crate) mod link_address;
pub mod loading_screen;
pub mod names;
pub(crate) mod number;
pub(crate) mod number_keys;
pub mod presenter;
pub(crate) mod prose;
pub(crate) mod qr;
pub(crate) mod repository;
pub mod select;
pub mod shared;
pub mod space;
pub(crate) mod speed;
pub(crate) mod style;
pub mod toggle;
pub mod view_picker;
