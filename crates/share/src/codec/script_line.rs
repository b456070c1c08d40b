//! Converts between cluster commands and lines of the script language, for the formats that store
//! commands as text.

use cluster::{Command, Settings};
use script::{Selector, Sentence, copy, parse_line};
use text::key;

use super::settings::settings_after;

/// Returns the script lines for a command, or `None` if the language cannot express it. `before`
/// holds the settings that were in effect before the command. The result is normally a single line,
/// but a command that changes several settings gets one `set` line per setting.
pub(crate) fn to_lines(command: &Command, before: &Settings) -> Option<Vec<script::Instruction>> {
    let lines = copy::lines(command, before, 0);
    let printed: Vec<String> = lines.iter().map(script::Instruction::to_string).collect();
    let expected = match command {
        Command::Set(_) => Command::set(settings_after(*before, command)),
        command => command.clone(),
    };
    let read_back = from_lines(printed.iter().map(String::as_str), before);
    (read_back.ok()? == expected).then_some(lines)
}

/// Parses script lines into a single command.
///
/// # Errors
/// Fails if the lines do not parse or do not amount to exactly one command.
pub(crate) fn from_lines<'a>(
    lines: impl Iterator<Item = &'a str>,
    before: &Settings,
) -> Result<Command, Sentence> {
    let no_command = || Sentence::of(key!("error-no-command"));
    let mut settings = None;
    let mut lines = lines.peekable();
    while let Some(line) = lines.next() {
        let command = parse_line(line)?.ok_or_else(no_command)?;
        match command {
            script::Instruction::Set(setting) => {
                settings = Some(setting.applied_to(settings.unwrap_or(*before)));
            }
            command if settings.is_none() && lines.peek().is_none() => {
                return command_of(&command).ok_or_else(|| {
                    let command = command.to_string().into();
                    Sentence::with(key!("error-not-one-action"), [("command", command)])
                });
            }
            _ => return Err(Sentence::of(key!("error-only-set"))),
        }
    }
    settings.map(Command::set).ok_or_else(no_command)
}

/// Returns the cluster command that a line issues. Returns `None` if the line issues several
/// commands or none, or if it advances the simulation.
fn command_of(line: &script::Instruction) -> Option<Command> {
    match line {
        script::Instruction::Apply { commands, .. } => {
            <&[Command; 1]>::try_from(commands.as_slice()).ok().map(|[command]| command.clone())
        }
        script::Instruction::BootUnchecked(server, persistent) => {
            Some(Command::Boot(*server, persistent.clone()))
        }
        script::Instruction::Messages(action, Selector::Number(id)) => Some(action.to(*id)),
        _ => None,
    }
}
