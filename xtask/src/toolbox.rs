//! The tools that a command asked for, installed if they were missing.

use std::{path::PathBuf, process::Command};

use anyhow::Result;

use crate::{
    shell,
    tools::{Need, Tool, install},
};

/// The tools a command asked for, ready to be called.
pub struct Toolbox {
    /// Folders that go in front of the search path.
    folders: Vec<PathBuf>,
}

impl Toolbox {
    /// Makes sure that everything needed is there.
    ///
    /// # Errors
    /// When something is missing and cannot be installed; the sentence names it and the remedy.
    pub fn with(needs: &[Need]) -> Result<Toolbox> {
        let mut toolbox = Toolbox { folders: Vec::new() };
        for need in needs {
            match need {
                Need::Target(target) => install::target(target)?,
                Need::Component(component) => install::component(component)?,
                Need::System(system) => install::system(system)?,
                Need::Unpacked(system) => toolbox.folders.extend(install::unpacked(system)?),
                Need::Font(font) => install::font(font)?,
                Need::Tool(tool) => toolbox.folders.extend(ensure(tool)?),
            }
        }
        Ok(toolbox)
    }

    /// A call of a program from the box.
    pub fn command(&self, program: &str) -> Command {
        let mut command = Command::new(program);
        self.equip(&mut command);
        command
    }

    /// Lets a command find the programs of the box.
    pub fn equip(&self, command: &mut Command) {
        shell::prepend_path(command, &self.folders);
    }
}

/// Makes sure that the tool is there, and tells what goes in front of the search path to
/// find it; `None` when it is there already.
fn ensure(tool: &Tool) -> Result<Option<PathBuf>> {
    let version = tool.version()?;
    let home = tool.home_of(&version)?;
    if tool.is_in(&home, &version) {
        return Ok(Some(tool.programs_in(&home)));
    }
    if tool.is_on_path(&version) {
        return Ok(None);
    }
    install::tool(tool, &version, &home)?;
    Ok(Some(tool.programs_in(&home)))
}

#[cfg(test)]
mod tests {
    use std::env;

    use super::*;

    #[test]
    fn programs_of_the_box_are_found_first() {
        let toolbox = Toolbox { folders: vec!["/tools/bin".into()] };
        let command = toolbox.command("trunk");
        let (_, path) = command.get_envs().find(|(name, _)| *name == "PATH").expect("it is set");
        let path = path.expect("to a value");
        assert_eq!(env::split_paths(path).next(), Some("/tools/bin".into()));
    }
}
