//! Learns what the numbers in a trace's `role` field stand for, from the events that imply a role.

use std::collections::BTreeMap;

use crate::model::observation::ObservedRole;

const MAX_CODES: usize = 8;

/// The role of each number, or `None` if the events disagree about it.
#[derive(Default)]
pub(super) struct RoleCodes(BTreeMap<i64, Option<ObservedRole>>);

impl RoleCodes {
    pub(super) fn record(&mut self, code: i64, role: ObservedRole) {
        if self.0.len() < MAX_CODES {
            self.0.entry(code).or_insert(Some(role)).take_if(|known| *known != role);
        }
    }

    /// Returns the role of `code`, once the trace has shown `min_roles` roles with one number each.
    /// Until then, the numbers may mean something else.
    pub(super) fn role(&self, code: i64, min_roles: usize) -> Option<ObservedRole> {
        let roles = || self.0.values();
        let is_one_to_one = roles().all(|role| roles().filter(|other| *other == role).count() == 1);
        self.0.get(&code).copied()?.filter(|_| self.0.len() >= min_roles && is_one_to_one)
    }
}
