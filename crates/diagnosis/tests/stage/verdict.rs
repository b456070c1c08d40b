//! The two ways in which a claim can be wrong, and how many of each a run of the tests may find.

use std::fmt;

/// A claim that turned out to be wrong.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Wrong {
    /// A statement about the frame, about safety, or about whether an entry can be lost.
    Fact(String),
    /// A statement about what the cluster will be able to do.
    Forecast(String),
}

impl fmt::Display for Wrong {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Fact(reason) => write!(f, "false fact: {reason}"),
            Self::Forecast(reason) => write!(f, "wrong forecast: {reason}"),
        }
    }
}

pub type Checked = Result<(), Wrong>;

/// Checks a fact.
macro_rules! require {
    ($condition:expr, $claim:expr) => {
        if !$condition {
            let reason = format!("{:?} is false: {}", $claim, stringify!($condition));
            return Err($crate::stage::verdict::Wrong::Fact(reason));
        }
    };
}
pub(super) use require;

/// Checks a forecast. Put it after the facts of the same claim, so that it cannot hide them.
macro_rules! forecast {
    ($condition:expr, $claim:expr) => {
        if !$condition {
            let reason = format!("{:?} is false: {}", $claim, stringify!($condition));
            return Err($crate::stage::verdict::Wrong::Forecast(reason));
        }
    };
}
pub(super) use forecast;

/// Returns the first false fact among the results, or else the first wrong forecast.
pub fn worst(results: impl IntoIterator<Item = Checked>) -> Checked {
    let wrong = results.into_iter().filter_map(Result::err);
    wrong.min_by_key(|wrong| matches!(wrong, Wrong::Forecast(_))).map_or(Ok(()), Err)
}

/// Returns whether a run passes. `findings` has one item for each sequence with a wrong claim, and
/// says whether its seed is fresh. Only a single wrong forecast with a fresh seed is tolerated.
pub fn passes(findings: &[(bool, Wrong)]) -> bool {
    matches!(findings, [] | [(true, Wrong::Forecast(_))])
}

#[test]
fn only_one_wrong_forecast_with_a_fresh_seed_is_tolerated() {
    let (fact, forecast) = (Wrong::Fact(String::new()), Wrong::Forecast(String::new()));
    let fresh = (true, forecast.clone());
    assert!(passes(&[]) && passes(std::slice::from_ref(&fresh)));
    assert!(!passes(&[fresh.clone(), fresh]));
    assert!(!passes(&[(false, forecast.clone())]));
    assert!(!passes(&[(true, fact.clone())]));
    assert_eq!(worst([Ok(()), Err(forecast), Err(fact.clone())]), Err(fact));
}
