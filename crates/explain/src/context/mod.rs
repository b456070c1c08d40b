//! The input for explaining a step: its reactions, the cluster before it, and the rules that it
//! violates.

pub(crate) mod disabled_rules;
pub(crate) mod narrator;
pub(crate) mod reaction;
