//! The building blocks of the page: buttons, icons, and shared hooks.

pub mod browser;
pub mod button;
pub mod choice;
pub(crate) mod copying;
pub mod draft;
pub mod entry;
pub mod icon;
pub mod latest;
pub mod names;
pub mod opening;
pub(crate) mod qr;
pub mod shared;
pub mod space;
pub mod toggle;
