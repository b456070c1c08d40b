//! Includes stylesheets in the code that needs them, which keeps them out of the first load.

/// Concatenates files of `static/style/`, as `build.rs` has compiled them.
macro_rules! include_styles {
    ($($file:literal),+ $(,)?) => {
        concat!($(include_str!(concat!(env!("OUT_DIR"), "/", $file))),+)
    };
}

pub(crate) use include_styles;
