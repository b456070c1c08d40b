//! Display names for the branches of a run's history.

use cluster::history::Branch;
use text::{Texts, key};

/// Returns the name that the user gave a branch, or a default name based on its number.
#[must_use]
pub fn branch_name(texts: &Texts, branch: &Branch) -> String {
    match branch.name() {
        Some(name) => name.to_owned(),
        None => {
            let key = if branch.fork().is_some() { key!("branch-name") } else { key!("run-name") };
            texts.with(key, &[("number", u64::from(branch.id().0).into())])
        }
    }
}
