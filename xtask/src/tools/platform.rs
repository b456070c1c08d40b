//! The operating system's package manager and its package names.

use std::{env, fs};

use super::SystemPackage;

/// A family of operating systems that use the same package names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Platform {
    Debian,
    Ubuntu,
    Fedora,
    MacOs,
    Other,
}

impl Platform {
    /// Detects the platform of this machine.
    pub fn current() -> Self {
        if env::consts::OS == "macos" {
            return Self::MacOs;
        }
        Self::from_os_release(&fs::read_to_string("/etc/os-release").unwrap_or_default())
    }

    fn from_os_release(text: &str) -> Self {
        let values =
            text.lines().filter_map(|it| it.strip_prefix("ID=").or(it.strip_prefix("ID_LIKE=")));
        let ids: Vec<&str> = values.flat_map(|value| value.trim_matches('"').split(' ')).collect();
        // Test for Ubuntu first, because it also declares `ID_LIKE=debian`.
        [("ubuntu", Self::Ubuntu), ("debian", Self::Debian), ("fedora", Self::Fedora)]
            .into_iter()
            .find_map(|(id, platform)| ids.contains(&id).then_some(platform))
            .unwrap_or(Self::Other)
    }

    /// Returns whether the package manager is apt.
    pub fn uses_apt(self) -> bool {
        matches!(self, Self::Debian | Self::Ubuntu)
    }

    /// Returns the packages that provide a program on this platform. The list is empty if we do not
    /// know them.
    pub fn packages(self, system: &SystemPackage) -> &'static [&'static str] {
        match self {
            Self::Debian => system.debian,
            Self::Ubuntu => system.ubuntu.unwrap_or(system.debian),
            Self::Fedora => system.fedora,
            Self::MacOs => system.homebrew,
            Self::Other => &[],
        }
    }

    /// Returns the command that installs packages. The caller appends the package names.
    pub fn install_command(self) -> Option<&'static str> {
        match self {
            Self::Debian | Self::Ubuntu => Some("sudo apt-get update && sudo apt-get install"),
            Self::Fedora => Some("sudo dnf install"),
            Self::MacOs => Some("brew install"),
            Self::Other => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn derivatives_belong_to_their_family() {
        for (text, platform) in [
            ("VERSION_ID=\"12\"\nID=debian\n", Platform::Debian),
            ("ID=ubuntu\nID_LIKE=debian\n", Platform::Ubuntu),
            ("ID=linuxmint\nID_LIKE=\"ubuntu debian\"\n", Platform::Ubuntu),
            ("ID=\"rocky\"\nID_LIKE=\"rhel centos fedora\"\n", Platform::Fedora),
            ("ID=arch\n", Platform::Other),
            ("", Platform::Other),
        ] {
            assert_eq!(Platform::from_os_release(text), platform, "{text}");
        }
    }
}
