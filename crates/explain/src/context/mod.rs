//! The information that we need to explain a simulation step: the step's events grouped by server,
//! the cluster's state before the step, and any disabled rules that the step violates.

pub(crate) mod disabled_rules;
pub(crate) mod narrator;
pub(crate) mod reaction;
