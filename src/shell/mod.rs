//! The paths by which `trace` imports parts of `ui`.

pub(crate) use crate::ui::{download as files, dropping, keyboard as keys, language};
