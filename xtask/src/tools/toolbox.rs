//! Provides the tools that a command needs, installing the missing ones.

use std::{path::PathBuf, process::Command};

use anyhow::{Result, ensure};

use super::{NODE, Need, Tool, install, missing::Missing, platform::Platform};
use crate::shell;

/// A set of installed tools.
#[derive(Default)]
pub struct Toolbox {
    /// The directories to prepend to `PATH`.
    dirs: Vec<PathBuf>,
    /// The names of the prerequisites that are known to be present.
    installed: Vec<&'static str>,
}

impl Toolbox {
    /// Ensures that all prerequisites are installed.
    ///
    /// # Errors
    /// Fails if a prerequisite is missing and cannot be installed. The error lists every such
    /// prerequisite.
    pub fn with(needs: &[Need]) -> Result<Toolbox> {
        let mut toolbox = Toolbox::default();
        let mut missing = toolbox.prepare_system(needs);
        if missing.is_empty() {
            toolbox.install(needs.iter().copied(), &mut missing);
        }
        ensure!(missing.is_empty(), missing.describe(Platform::current()));
        Ok(toolbox)
    }

    /// Checks the toolchain and the system packages, installs those that it can, and returns what
    /// is missing. It builds no tool, so the user learns this before a long wait.
    pub fn prepare_system(&mut self, needs: &[Need]) -> Missing {
        let mut missing = Missing::default();
        for &need in needs {
            match need {
                Need::Tool(tool) if tool.needs_node() && !missing.contains(need) => {
                    self.install([Need::System(&NODE)], &mut missing);
                    if missing.contains(Need::System(&NODE)) {
                        missing.add(need, "it needs Node.js".to_owned());
                    }
                }
                Need::Tool(_) => {}
                Need::Unpacked(_) if Platform::current().uses_apt() => {}
                _ => self.install([need], &mut missing),
            }
        }
        if needs.iter().any(|need| matches!(need, Need::Tool(tool) if tool.is_from_npm()))
            && let Some(version) = shell::output(shell::command("node").arg("--version"))
            && let Some(warning) = install::node_warning(&version)
        {
            say!("{warning}");
        }
        missing
    }

    /// Installs the prerequisites that have not been tried yet, and adds the failures to `missing`.
    pub fn install(&mut self, needs: impl IntoIterator<Item = Need>, missing: &mut Missing) {
        for need in needs {
            if self.installed.contains(&need.name()) || missing.contains(need) {
                continue;
            }
            match self.add(need) {
                Ok(()) => self.installed.push(need.name()),
                Err(error) => missing.add(need, format!("{error:#}")),
            }
        }
    }

    fn add(&mut self, need: Need) -> Result<()> {
        match need {
            Need::Target(target) => install::target(target)?,
            Need::Component(component) => install::component(component)?,
            Need::System(system) => install::system(system)?,
            Need::Unpacked(system) => self.dirs.extend(install::unpacked(system)?),
            Need::Font(font) => install::font(font)?,
            Need::Tool(tool) => self.dirs.extend(ensure(tool)?),
        }
        Ok(())
    }

    /// Returns a command that runs one of the tools.
    pub fn command(&self, program: &str) -> Command {
        let installed = self.dirs.iter().find_map(|dir| shell::find_in(dir, program));
        let mut command = installed.map_or_else(|| shell::command(program), Command::new);
        self.add_to_path(&mut command);
        command
    }

    /// Returns these tools, preceded by those in a directory.
    pub fn preferring(&self, dir: PathBuf) -> Self {
        Self { dirs: [vec![dir], self.dirs.clone()].concat(), installed: self.installed.clone() }
    }

    /// Adds the tools to a command's `PATH`.
    pub fn add_to_path(&self, command: &mut Command) {
        shell::prepend_path(command, &self.dirs);
    }
}

/// Installs the tool if necessary. Returns the directory to prepend to `PATH`, or `None` if the
/// right version is already in `PATH`.
fn ensure(tool: &Tool) -> Result<Option<PathBuf>> {
    let version = tool.version()?;
    let home = tool.install_dir(&version)?;
    if tool.is_installed_in(&home, &version) {
        return Ok(Some(tool.bin_dir(&home)));
    }
    if tool.is_on_path(&version) {
        return Ok(None);
    }
    install::tool(tool, &version, &home)?;
    Ok(Some(tool.bin_dir(&home)))
}

#[cfg(test)]
mod tests {
    use std::env;

    use super::*;

    #[test]
    fn a_missing_prerequisite_does_not_hide_the_next() {
        use crate::tools::SystemPackage;

        // Without package names, nothing can be installed even as root.
        const fn absent(display_name: &'static str) -> SystemPackage {
            let programs = &["no-such-program"];
            SystemPackage {
                display_name,
                programs,
                debian: &[],
                ubuntu: None,
                fedora: &[],
                homebrew: &[],
            }
        }
        static ABSENT: [SystemPackage; 2] = [absent("first"), absent("second")];
        let needs = [0, 1, 0].map(|index| Need::System(&ABSENT[index]));
        let error = Toolbox::with(&needs).err().expect("both are missing").to_string();
        assert_eq!(error.matches("no-such-program").count(), 2, "{error}");
    }

    #[test]
    fn installed_tools_come_first_in_path() {
        let toolbox = Toolbox { dirs: vec!["/tools/bin".into()], ..Toolbox::default() };
        let command = toolbox.command("trunk");
        let (_, path) = command.get_envs().find(|(name, _)| *name == "PATH").expect("PATH is set");
        let path = path.expect("PATH has a value");
        assert_eq!(env::split_paths(path).next(), Some("/tools/bin".into()));
    }
}
