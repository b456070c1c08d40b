//! CSS class names, control names and symbols that several views share.

use cluster::Command;
use raft::{RoleKind, Term};
use script::Instruction;
use script::switches::Switch;

/// Returns the CSS class for a term's color. Term 0 has no color, and the colors repeat after eight
/// terms.
#[must_use]
pub fn term_class(term: Term) -> &'static str {
    const CLASSES: [&str; 8] =
        ["term-1", "term-2", "term-3", "term-4", "term-5", "term-6", "term-7", "term-8"];
    match term {
        0 => "term-0",
        _ => CLASSES[((term - 1) % 8) as usize],
    }
}

/// Returns a role's symbol, so that color is not the only cue.
pub(crate) fn role_symbol(role: RoleKind) -> &'static str {
    match role {
        RoleKind::Follower => "○",
        RoleKind::PreCandidate => "◇",
        RoleKind::Candidate => "◆",
        RoleKind::Leader => "★",
    }
}

/// Returns the letter for a side of a partition: A, B, C and so on.
#[must_use]
pub fn side_name(side: usize) -> char {
    char::from(b'A' + (side % 26) as u8)
}

/// Returns the `data-action` of a panel's button that executes a command, which is the command as a
/// script line.
pub(crate) fn command_action(command: Command) -> String {
    Instruction::apply(command).to_string()
}

/// Returns the `data-action` of a switch in the Settings panel.
#[must_use]
pub fn switch_action(switch: Switch) -> String {
    format!("setting-{switch:?}")
}
