//! A token-bucket rate limiter.

/// A budget of milliseconds. It regains one millisecond for every millisecond that passes.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct RateLimit {
    /// The time at which the budget will be full again.
    full_at_ms: u64,
}

impl RateLimit {
    /// Spends `cost_ms` from a budget of `capacity_ms`. Returns `false` if too little is left.
    pub(crate) fn spend(&mut self, now_ms: u64, cost_ms: u64, capacity_ms: u64) -> bool {
        let full_at_ms = self.full_at_ms.max(now_ms) + cost_ms;
        let is_available = full_at_ms - now_ms <= capacity_ms;
        if is_available {
            self.full_at_ms = full_at_ms;
        }
        is_available
    }

    /// Refunds an earlier charge.
    pub(crate) fn refund(&mut self, cost_ms: u64) {
        self.full_at_ms = self.full_at_ms.saturating_sub(cost_ms);
    }

    /// Returns whether the whole budget is available.
    pub(crate) fn is_full(&self, now_ms: u64) -> bool {
        self.full_at_ms <= now_ms
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_budget_refills_over_time() {
        let mut limit = RateLimit::default();
        let spent = (0..10).filter(|_| limit.spend(1_000, 50, 200)).count();
        assert_eq!(spent, 4);
        assert!(!limit.spend(1_049, 50, 200) && limit.spend(1_050, 50, 200));
        assert!(!limit.is_full(1_249) && limit.is_full(1_250));
    }
}
