//! How much somebody may do in a time.

/// A rate-limiting budget in milliseconds, which refills at one per millisecond.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Allowance {
    /// When all of it is there again.
    full_at_ms: u64,
}

impl Allowance {
    /// Spends so much if it is there, when there can be `most` of it.
    pub fn spend(&mut self, now_ms: u64, cost_ms: u64, most_ms: u64) -> bool {
        let full_at_ms = self.full_at_ms.max(now_ms) + cost_ms;
        let is_there = full_at_ms - now_ms <= most_ms;
        if is_there {
            self.full_at_ms = full_at_ms;
        }
        is_there
    }

    /// Gives back what was spent.
    pub fn give_back(&mut self, cost_ms: u64) {
        self.full_at_ms = self.full_at_ms.saturating_sub(cost_ms);
    }

    /// Whether nothing of it is spent.
    pub fn is_full(&self, now_ms: u64) -> bool {
        self.full_at_ms <= now_ms
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_spent_comes_back_with_time() {
        let mut allowance = Allowance::default();
        let spent = (0..10).filter(|_| allowance.spend(1_000, 50, 200)).count();
        assert_eq!(spent, 4);
        assert!(!allowance.spend(1_049, 50, 200) && allowance.spend(1_050, 50, 200));
        assert!(!allowance.is_full(1_249) && allowance.is_full(1_250));
    }
}
