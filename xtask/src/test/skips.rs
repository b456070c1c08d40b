//! Decides which tests a step skips: those of another step, and those whose prerequisites are missing.

use crate::tools::{self, Need, missing::Missing};

/// A prerequisite that only some of a step's tests need.
pub struct OptionalNeed {
    pub need: Need,
    /// The name filters that match those tests.
    pub tests: &'static [&'static str],
}

/// The name prefix of the browser tests that need the compressed copies of the page's files.
pub const HOSTING_TESTS: &str = "hosting::";

/// The Chromium tests that run only on the published page.
pub const PUBLISHED_TESTS: &[&str] = &[
    // Its files.
    HOSTING_TESTS,
    "offline::",
    "single_file::",
    "talk::the_single_file",
    // One check, repeated for many pages or window sizes.
    "accessibility::on_a_",
    "layout::matrix::",
    "layout::messages::",
    "layout::states::",
    "lesson_fit::",
    "lessons::tasks::",
    "props::the_printout_matches",
    "screens::",
    "seat::no_card_of_a_seat_covers",
    // Whole sessions of a room, with several devices and outages.
    "class::",
    "games::",
    "role_play::the_presenter_controls",
    "room::a_phone_notices_a_relay",
    "room::a_presenter_uses_two_devices",
    "room::phones_play_servers",
    "room::the_exam_runs",
];

/// The Chromium tests that run on both pages, because a badly optimized module fails only at run time.
pub const SMOKE_TESTS: &[&str] = &["deferred::", "speaker::", "absence::"];

/// The test that runs the shell examples in the docs.
const DOC_EXAMPLES: &str = "every_shell_example_runs";

/// The optional prerequisites of the native tests.
pub const NATIVE: &[OptionalNeed] = &[
    OptionalNeed {
        need: Need::System(&tools::NATS),
        tests: &["rooms::cluster::", "rooms::stream::", "hosts::", "with_nats_", DOC_EXAMPLES],
    },
    OptionalNeed { need: Need::System(&tools::CURL), tests: &[DOC_EXAMPLES] },
    OptionalNeed { need: Need::System(&tools::OPENSSL), tests: &[DOC_EXAMPLES] },
    OptionalNeed {
        need: Need::System(&tools::GO),
        tests: &["trace_go_", "traces_from_the_go_lab"],
    },
    OptionalNeed { need: Need::System(&tools::CPP), tests: &["the_cpp_example"] },
    OptionalNeed { need: Need::System(&tools::PYTHON), tests: &["the_python_example"] },
    OptionalNeed { need: Need::System(&tools::JAVA), tests: &["the_java_example"] },
];

/// The optional prerequisites of the `browser` step.
pub const BROWSER: &[OptionalNeed] = &[NATS_HOSTS, CHINESE_FONT];

const NATS_HOSTS: OptionalNeed =
    OptionalNeed { need: Need::System(&tools::NATS), tests: &["with_two_hosts"] };

const CHINESE_FONT: OptionalNeed =
    OptionalNeed { need: Need::Font(&tools::CHINESE_FONT), tests: &["languages::"] };

/// The optional prerequisites of the `published` step.
pub const PUBLISHED: &[OptionalNeed] = &[
    NATS_HOSTS,
    OptionalNeed { need: Need::System(&tools::CURL), tests: &["hosting::"] },
    OptionalNeed { need: Need::System(&tools::OPENSSL), tests: &["hosting::"] },
    OptionalNeed { need: Need::Unpacked(&tools::NGINX), tests: &["hosting::nginx_"] },
    OptionalNeed { need: Need::Unpacked(&tools::CADDY), tests: &["hosting::caddy_"] },
    CHINESE_FONT,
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
        let of = |needs: &[OptionalNeed]| -> Vec<&str> {
            needs.iter().flat_map(|optional| optional.tests).copied().collect()
        };
        let browser = [&of(BROWSER), &of(PUBLISHED), PUBLISHED_TESTS, SMOKE_TESTS].concat();
        for (filters, dir) in [(of(NATIVE), "cli/tests"), (browser, "tests/browser")] {
            let sources = sources(&project::root().join(dir));
            for filter in filters {
                let (modules, function) = filter.rsplit_once("::").unwrap_or(("", filter));
                let mut modules = modules.split_terminator("::");
                assert!(modules.all(|name| sources.contains(&format!("mod {name}"))), "{filter}");
                assert!(sources.contains(&format!("fn {function}")), "{filter}");
            }
        }
    }

    /// The `native` step runs the ignored tests, so it must know what each of them needs.
    #[test]
    fn every_ignored_test_is_skipped_without_its_programs() -> std::io::Result<()> {
        let mut count = 0;
        for dir in ["program", "rooms"] {
            for entry in fs::read_dir(project::root().join("cli/tests").join(dir))? {
                let path = entry?.path();
                let module = path.file_stem().unwrap_or_default().display();
                let source = fs::read_to_string(&path).unwrap_or_default();
                for test in source.split("#[ignore = \"needs ").skip(1) {
                    let (programs, rest) = test.split_once("\"]\nfn ").expect("a test follows");
                    let name = format!("{dir}::{module}::{}", rest.lines().next().unwrap_or(rest));
                    let needs =
                        NATIVE.iter().filter(|it| it.tests.iter().any(|it| name.contains(it)));
                    let needs: Vec<&str> = needs.map(|it| it.need.name()).collect();
                    assert_eq!(needs.join(", "), programs, "{name}");
                    count += 1;
                }
            }
        }
        assert!(count > 10, "found only {count} ignored tests");
        Ok(())
    }

    #[test]
    fn ci_skips_nothing() {
        assert!(is_ci(Some("true")) && is_ci(Some("1")));
        assert!(!is_ci(None) && !is_ci(Some("")) && !is_ci(Some("false")));
    }
}
