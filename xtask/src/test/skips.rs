//! Decides which tests to skip when prerequisites are missing.

use crate::tools::{self, Need, missing::Missing};

/// A prerequisite that only some of a step's tests need.
pub struct OptionalNeed {
    pub need: Need,
    /// The name filters that match those tests.
    pub tests: &'static [&'static str],
}

/// The test that runs the shell examples in the docs.
const DOC_EXAMPLES: &str = "every_shell_example_runs";

/// The optional prerequisites of the native tests.
pub const NATIVE: &[OptionalNeed] = &[
    OptionalNeed {
        need: Need::System(&tools::NATS),
        tests: &[
            "rooms::cluster::",
            "rooms::stream::",
            "hosts::",
            "acknowledged_actions_survive_a_crash",
            "a_page_that_stops_reading_blocks_no_one",
            DOC_EXAMPLES,
        ],
    },
    OptionalNeed { need: Need::System(&tools::CURL), tests: &[DOC_EXAMPLES] },
    OptionalNeed { need: Need::System(&tools::OPENSSL), tests: &[DOC_EXAMPLES] },
    OptionalNeed { need: Need::System(&tools::GO), tests: &["traces_from_the_go_lab"] },
];

/// The optional prerequisites of the Chromium tests.
pub const BROWSER: &[OptionalNeed] = &[
    OptionalNeed { need: Need::System(&tools::NATS), tests: &["with_two_hosts"] },
    OptionalNeed { need: Need::System(&tools::CURL), tests: &["hosting::"] },
    OptionalNeed { need: Need::System(&tools::OPENSSL), tests: &["hosting::"] },
    OptionalNeed { need: Need::Unpacked(&tools::NGINX), tests: &["hosting::nginx_"] },
    OptionalNeed { need: Need::Unpacked(&tools::CADDY), tests: &["hosting::caddy_"] },
    OptionalNeed { need: Need::Font(&tools::CHINESE_FONT), tests: &["languages::"] },
];

/// Returns the optional prerequisites that are missing.
pub fn unmet<'a>(optional: &'a [OptionalNeed], missing: &Missing) -> Vec<&'a OptionalNeed> {
    optional.iter().filter(|it| missing.contains(it.need)).collect()
}

/// Returns whether we are running in CI. `ci` is the value of the `CI` environment variable. In CI,
/// a missing prerequisite is an error rather than a reason to skip tests.
pub fn is_ci(ci: Option<&str>) -> bool {
    ci.is_some_and(|value| !["", "0", "false"].contains(&value))
}

#[cfg(test)]
mod tests {
    use std::{fs, path::Path};

    use super::*;
    use crate::project;

    fn sources(dir: &Path) -> String {
        let paths = fs::read_dir(dir).expect("the dir exists").flatten().map(|it| it.path());
        let read = |path: &Path| fs::read_to_string(path).unwrap_or_default();
        paths.map(|path| if path.is_dir() { sources(&path) } else { read(&path) }).collect()
    }

    #[test]
    fn every_filter_names_existing_tests() {
        for (optional, dir) in [(NATIVE, "cli/tests"), (BROWSER, "tests/browser")] {
            let sources = sources(&project::root().join(dir));
            for filter in optional.iter().flat_map(|it| it.tests) {
                let (modules, function) = filter.rsplit_once("::").unwrap_or(("", filter));
                let mut modules = modules.split_terminator("::");
                assert!(modules.all(|name| sources.contains(&format!("mod {name}"))), "{filter}");
                assert!(sources.contains(&format!("fn {function}")), "{filter}");
            }
        }
    }

    #[test]
    fn ci_skips_nothing() {
        assert!(is_ci(Some("true")) && is_ci(Some("1")));
        assert!(!is_ci(None) && !is_ci(Some("")) && !is_ci(Some("false")));
    }
}
