//! Support for building the page, shared by `cargo xtask dist` and the CLI's build script.

pub mod embed;
pub mod fingerprint;
pub mod stamp;

#[cfg(test)]
mod fixture;
