//! The steps of `cargo xtask test`, and how the command line selects them.

use anyhow::{Result, bail};

use super::{
    runners,
    session::Session,
    skips::{self, OptionalNeed},
};
use crate::tools::{self, Need, missing::Missing, trunk};

/// A named step and its prerequisites.
pub struct TestStep {
    pub name: &'static str,
    pub about: &'static str,
    pub lane: Lane,
    /// A step that must run first because this one uses its output.
    depends_on: Option<&'static str>,
    /// The prerequisites of the whole step. If one is missing, the step cannot run.
    needs: &'static [&'static [Need]],
    /// The prerequisites that only some of the step's tests need.
    pub optional: &'static [OptionalNeed],
    pub run: fn(&mut Session) -> Result<()>,
}

/// When a step runs. The last two lanes run in parallel, because each leaves a core idle at times.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Lane {
    /// Before all others, because it takes only seconds.
    First,
    Foreground,
    /// In a second process.
    Background,
}

/// The steps that run by default.
const USUAL: &[TestStep] = &[
    TestStep {
        name: "fmt",
        about: "check formatting",
        lane: Lane::First,
        depends_on: None,
        needs: &[&[Need::Component(&tools::RUSTFMT)]],
        optional: &[],
        run: runners::fmt,
    },
    TestStep {
        name: "biome",
        about: "lint the scripts and stylesheets",
        lane: Lane::First,
        depends_on: None,
        needs: &[&[Need::Tool(&tools::BIOME)]],
        optional: &[],
        run: runners::biome,
    },
    TestStep {
        name: "clippy",
        about: "lint the native targets",
        lane: Lane::Foreground,
        depends_on: None,
        needs: &[LINTER],
        optional: &[],
        run: runners::clippy,
    },
    TestStep {
        name: "native",
        about: "run the unit, integration and doc tests",
        lane: Lane::Foreground,
        depends_on: None,
        needs: &[],
        optional: skips::NATIVE,
        run: runners::native,
    },
    TestStep {
        name: PAGE,
        about: "build the page for the browser tests",
        lane: Lane::Background,
        depends_on: None,
        // The page is of no use without what `browser` needs.
        needs: &[trunk::NEEDS_UNOPTIMIZED, BROWSER, BROWSER_LIBRARIES],
        optional: &[],
        run: runners::page,
    },
    TestStep {
        name: "browser",
        about: "test that page in Chromium",
        lane: Lane::Background,
        depends_on: Some(PAGE),
        needs: &[BROWSER, BROWSER_LIBRARIES],
        optional: skips::BROWSER,
        run: runners::browser,
    },
];

/// The steps that [`RELEASE`] names. They check the published files and other platforms, or are slow.
const BEFORE_RELEASE: &[TestStep] = &[
    TestStep {
        name: "clippy-wasm",
        about: "lint the WebAssembly targets and tools",
        lane: Lane::Foreground,
        depends_on: None,
        needs: &[LINTER, WASM],
        optional: &[],
        run: runners::clippy_wasm,
    },
    TestStep {
        name: "docs",
        about: "build the API docs, denying warnings",
        lane: Lane::Foreground,
        depends_on: None,
        needs: &[],
        optional: &[],
        run: runners::docs,
    },
    TestStep {
        name: "wasm",
        about: "run the WebAssembly tests in a browser",
        lane: Lane::Foreground,
        depends_on: None,
        needs: &[WASM, &[Need::Tool(&tools::WASM_BINDGEN)], BROWSER],
        optional: &[],
        run: runners::wasm,
    },
    TestStep {
        name: DIST,
        about: "build the published page and check its download budget",
        lane: Lane::Background,
        depends_on: None,
        needs: &[trunk::NEEDS_RELEASE],
        optional: &[],
        run: runners::dist,
    },
    TestStep {
        name: "package",
        about: "pack the release files, unpack them elsewhere and run the binary",
        lane: Lane::Background,
        depends_on: Some(DIST),
        needs: &[],
        optional: &[],
        run: runners::package,
    },
    TestStep {
        name: "published",
        about: "test the published page in Chromium: hosting, updates, room sessions and layout",
        lane: Lane::Background,
        depends_on: Some(DIST),
        needs: &[BROWSER, BROWSER_LIBRARIES],
        optional: skips::PUBLISHED,
        run: runners::published,
    },
    TestStep {
        name: "firefox",
        about: "run a short suite in Firefox",
        lane: Lane::Background,
        depends_on: Some(DIST),
        needs: &[&[
            Need::System(&tools::FIREFOX),
            Need::Tool(&tools::GECKODRIVER),
            Need::Tool(&tools::REVEAL),
        ]],
        optional: &[],
        run: |session| runners::engine(session, "firefox"),
    },
    TestStep {
        name: "webkit",
        about: "run a short suite in WebKit, the engine of Safari",
        lane: Lane::Background,
        depends_on: Some(DIST),
        needs: &[&[
            Need::System(&tools::WEBKIT),
            Need::System(&tools::XVFB),
            Need::Tool(&tools::REVEAL),
        ]],
        optional: &[],
        run: |session| runners::engine(session, "webkit"),
    },
];

/// A shortcut that is not part of the usual run, which includes all of its checks.
const QUICK: TestStep = TestStep {
    name: "quick",
    about: "check formatting and run the native tests that need only Rust",
    lane: Lane::First,
    depends_on: None,
    needs: &[&[Need::Component(&tools::RUSTFMT)]],
    optional: &[],
    run: runners::quick,
};

/// The name that stands for all steps that do not run by default.
pub const RELEASE: &str = "release";

const PAGE: &str = "page";
const DIST: &str = "dist";

const LINTER: &[Need] = &[Need::Component(&tools::CLIPPY)];
const WASM: &[Need] = &[Need::Target(tools::WASM_TARGET)];
const BROWSER: &[Need] = &[Need::System(&tools::BROWSER)];
const BROWSER_LIBRARIES: &[Need] = &[Need::Tool(&tools::AXE), Need::Tool(&tools::REVEAL)];

impl TestStep {
    fn required(&self) -> impl Iterator<Item = Need> {
        self.needs.iter().copied().flatten().copied()
    }

    pub fn all_needs(&self) -> impl Iterator<Item = Need> {
        self.required().chain(self.optional.iter().map(|it| it.need))
    }

    /// Returns the missing prerequisites of this step and of the step that it depends on.
    pub fn blockers(&self, missing: &Missing) -> Vec<&'static str> {
        let dependency = known_steps().find(|step| Some(step.name) == self.depends_on);
        let needs = [dependency, Some(self)].into_iter().flatten().flat_map(TestStep::required);
        needs.filter(|need| missing.contains(*need)).map(Need::name).collect()
    }
}

/// Returns the steps that can be named on the command line, in order.
fn known_steps() -> impl Iterator<Item = &'static TestStep> {
    [&QUICK].into_iter().chain(USUAL).chain(BEFORE_RELEASE)
}

/// Returns the names of the steps, in order.
pub fn step_names() -> Vec<&'static str> {
    known_steps().map(|step| step.name).collect()
}

/// Returns the named steps and their dependencies in execution order, or the usual ones if `names` is empty.
pub fn select(names: &[String]) -> Result<Vec<&'static TestStep>> {
    if names.is_empty() {
        return Ok(USUAL.iter().collect());
    }
    let mut wanted = Vec::new();
    for name in names {
        match known_steps().find(|step| step.name == name) {
            Some(step) => wanted.extend([step.name].into_iter().chain(step.depends_on)),
            None if name == RELEASE => wanted.extend(BEFORE_RELEASE.iter().map(|step| step.name)),
            None => bail!(
                "unknown step `{name}`; expected `{RELEASE}` or one of: {}",
                step_names().join(", ")
            ),
        }
    }
    Ok(known_steps().filter(|step| wanted.contains(&step.name)).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn selected(names: &[&str]) -> Result<Vec<&'static str>> {
        let names: Vec<String> = names.iter().map(|&name| name.to_owned()).collect();
        Ok(select(&names)?.iter().map(|step| step.name).collect())
    }

    #[test]
    fn the_two_commands_run_every_step_once() -> Result<()> {
        assert_eq!([selected(&[])?, selected(&[RELEASE])?].concat(), step_names()[1..]);
        Ok(())
    }

    #[test]
    fn the_quick_step_runs_alone_and_needs_only_rust() {
        assert_eq!(selected(&["quick"]).expect("the step exists"), ["quick"]);
        assert!(QUICK.required().all(|need| matches!(need, Need::Component(_))));
    }

    #[test]
    fn named_steps_run_in_the_standard_order() {
        assert_eq!(selected(&["native", "fmt"]).expect("both exist"), ["fmt", "native"]);
    }

    #[test]
    fn a_step_pulls_in_its_dependency() {
        assert_eq!(selected(&["browser"]).expect("the step exists"), ["page", "browser"]);
        for step in known_steps() {
            let dependency =
                step.depends_on.map(|name| selected(&[name]).expect("the dependency exists"));
            assert!(
                dependency.is_none_or(|names| names.len() == 1),
                "dependencies must not be nested"
            );
        }
    }

    #[test]
    fn an_unknown_step_is_reported_with_the_valid_ones() {
        let error = selected(&["lint"]).expect_err("the step is unknown").to_string();
        assert!(error.contains("`lint`") && error.contains("fmt, biome, clippy"), "{error}");
    }
}
