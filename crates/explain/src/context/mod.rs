//! The input for explaining a simulation step: its events grouped by server, the cluster before the
//! step, and the disabled rules that the step violates.

pub(crate) mod disabled_rules;
pub(crate) mod narrator;
pub(crate) mod reaction;
