//! The prerequisites that could not be installed, and how to install them by hand.

use super::{Need, platform::Platform};

/// A list of unmet prerequisites, each with the reason why it could not be installed.
#[derive(Default)]
pub struct Missing(Vec<(Need, String)>);

impl Missing {
    /// Records an unmet prerequisite.
    pub fn add(&mut self, need: Need, reason: String) {
        self.0.push((need, reason));
    }

    /// Returns whether everything is installed.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the names of the missing prerequisites.
    pub fn names(&self) -> Vec<&'static str> {
        self.0.iter().map(|(need, _)| need.name()).collect()
    }

    /// Returns whether the given prerequisite is missing.
    pub fn contains(&self, need: Need) -> bool {
        self.0.iter().any(|(missing, _)| missing.name() == need.name())
    }

    /// Returns a message that lists everything that is missing. If possible, the message ends with
    /// a single command that installs the missing system packages.
    pub fn describe(&self, platform: Platform) -> String {
        let mut text = String::from("missing prerequisites:");
        let mut packages: Vec<&str> = Vec::new();
        for (need, reason) in &self.0 {
            text += &format!("\n  {}: {reason}", need.name());
            match need {
                Need::System(system) | Need::Unpacked(system) => {
                    packages.extend(platform.packages(system));
                }
                Need::Font(font) if platform.uses_apt() => packages.extend(font.packages),
                _ => {}
            }
        }
        if let Some(command) = platform.install_command().filter(|_| !packages.is_empty()) {
            text += &format!("\nTo install the packages, run:\n  {command} {}", packages.join(" "));
        }
        text
    }
}

#[cfg(test)]
mod tests {
    use expect_test::expect;

    use super::*;
    use crate::tools::{BROWSER, GO};

    #[test]
    fn everything_is_listed_at_once_with_local_package_names() {
        let mut missing = Missing::default();
        missing.add(Need::System(&GO), "no go".to_owned());
        missing.add(Need::System(&BROWSER), "no driver".to_owned());
        expect![["
            missing prerequisites:
              Go: no go
              Chromium with ChromeDriver: no driver
            To install the packages, run:
              sudo dnf install golang chromium chromedriver"]]
        .assert_eq(&missing.describe(Platform::Fedora));
        assert!(missing.describe(Platform::Ubuntu).contains("golang-go chromium-browser"));
        assert!(missing.describe(Platform::Other).ends_with("no driver"));
    }
}
