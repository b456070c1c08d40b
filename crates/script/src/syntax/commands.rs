//! Declares the script keyword, parser, printer, button and labels of every [`Command`], all in one
//! place.
//!
//! Scripts, lessons, links, files, undo and the page's buttons all use these declarations. The
//! `cluster` crate defines what each command does.

use std::fmt;

use cluster::{Command, Deviation};
use raft::{LearnerChange, ServerId, ServerSet};
use text::{Key, key};

use self::ButtonLocation::{Card, More};
use crate::language::instruction::{Instruction, MessageOp};
use crate::language::notation::{MessageText, Span};
use crate::language::print::{Groups, PersistentText};
use crate::sentence::{Sentence, SentencePart};
use crate::syntax::arguments::{
    forged_message, groups, link, optional_server, persistent, rule, selector, server_set, value,
};
use crate::syntax::cursor::Cursor;

/// A parser for the rest of a line, after its keyword.
pub(crate) type Parser = fn(&mut Cursor<'_>) -> Result<Instruction, Sentence>;

/// The location of a command's button on the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ButtonLocation {
    /// On this server's card.
    Card(ServerId),
    /// In this server's details panel.
    More(ServerId),
    /// On the message that the command applies to.
    Message,
    /// In the toolbar below the drawing of the cluster.
    Bar,
    /// In the network partition panel.
    Split,
    /// In the link grid of the network partition panel.
    Links,
    /// In the membership panel.
    Members,
    /// In the rules panel.
    Rules,
}

/// Builds the `(name, value)` pair for a placeholder. `server = to` gives the placeholder `server`
/// the value of `to`, and plain `server` is short for `server = server`.
macro_rules! part {
    ($placeholder:ident) => {
        part!($placeholder = $placeholder)
    };
    ($placeholder:ident = $value:expr) => {
        (stringify!($placeholder), SentencePart::from($value))
    };
}

/// Generates code from the command declarations below. Each attribute gets its own function or
/// constant, so that a binary links only the attributes that it uses. The attributes are:
///
/// - `name`, `read`: the script keyword and the parser for the rest of the line. Commands that
///   share a keyword must be adjacent and share a parser.
/// - `print`: the rest of the line, as arguments to `write!`. The printed line must parse back to
///   the same command.
/// - `button`: the button's location and label. If the command's button is inside a separate
///   panel, such as the rules panel, this is the label of the button that opens the panel.
/// - `undo`, `task`: the texts for undoing the command and for asking a reader to perform it.
/// - `with`: the values of the placeholders in those texts.
///
/// If a command has no button, its declaration ends after `print`. Share links can store any
/// command as a script line, so a new command needs no link encoding.
macro_rules! commands {
    ($($command:pat => {
        name: $name:expr, read: $read:expr, print: ($($print:expr),+),
        $(
            button: $location:expr, $label:expr,
            undo: $undo:expr, $(task: $task:expr,)?
            $(with: ($($placeholder:ident $(= $value:expr)?),+),)?
        )?
    })*) => {
        /// The keyword and parser of each command.
        pub(crate) const COMMANDS: &[(&str, Parser)] = &[$(($name, $read)),*];

        /// Returns the command's script keyword.
        #[must_use]
        #[expect(unused_variables, reason = "not every declaration uses all its arguments")]
        pub fn name(command: &Command) -> &'static str {
            match *command {
                $($command => $name,)*
                Command::Set(_) | Command::SetDisk(..) => "set",
                Command::Run(_) => "run",
                Command::Step => "step",
            }
        }

        /// Writes the command as a script line.
        pub(crate) fn write(f: &mut fmt::Formatter<'_>, command: &Command) -> fmt::Result {
            f.write_str(name(command))?;
            match *command {
                $($command => write!(f, $($print),+),)*
                // `SetDisk` uses the keyword `set`, just as the settings do, so the parser for
                // `set` handles it and it has no declaration here.
                Command::SetDisk(server, None) => write!(f, " disk {server} off"),
                Command::SetDisk(server, Some((min, max))) => {
                    write!(f, " disk {server} {}..{}", Span(min), Span(max))
                }
                // These commands have their own `Instruction` variants and are printed there.
                Command::Set(_) | Command::Run(_) | Command::Step => Ok(()),
            }
        }

        /// Returns the location and label of the command's button, if it has one.
        #[must_use]
        #[expect(unused_variables, reason = "not every declaration uses all its arguments")]
        pub fn button(command: &Command) -> Option<(ButtonLocation, Key)> {
            match *command {
                $($($command => Some(($location, $label)),)?)*
                _ => None,
            }
        }

        #[expect(unused_variables, reason = "not every declaration uses all its arguments")]
        fn undo_key(command: &Command) -> Key {
            match *command {
                $($($command => $undo,)?)*
                Command::Set(_) | Command::SetDisk(..) => key!("undo-settings"),
                _ => key!("undo-something"),
            }
        }

        #[expect(unused_variables, reason = "not every declaration uses all its arguments")]
        fn task_key(command: &Command) -> Option<Key> {
            match *command {
                $($($($command => Some($task),)?)?)*
                _ => None,
            }
        }

        #[expect(unused_variables, reason = "not every declaration uses all its arguments")]
        fn parts(command: &Command) -> Vec<(&'static str, SentencePart)> {
            match *command {
                $($($($command => vec![$(part!($placeholder $(= $value)?)),+],)?)?)*
                _ => Vec::new(),
            }
        }
    };
}

commands! {
    Command::Flow => {
        name: "flow", read: |_| apply(Command::Flow), print: (""),
        button: ButtonLocation::Bar, key!("button-hold"),
        undo: key!("undo-flow"), task: key!("task-flow"),
    }
    Command::Hold => {
        name: "hold", read: |_| apply(Command::Hold), print: (""),
        button: ButtonLocation::Bar, key!("button-hold"),
        undo: key!("undo-hold"), task: key!("task-hold"),
    }
    Command::Boot(server, ref persistent) => {
        name: "boot", read: boot, print: (" {server}{}", PersistentText(persistent)),
    }
    Command::Timeout(server) => {
        name: "timeout", read: |cursor| each(cursor, Command::Timeout), print: (" {server}"),
        button: Card(server), key!("server-timeout"),
        undo: key!("undo-timeout"), task: key!("task-timeout"), with: (server),
    }
    Command::SetTimer(server, time) => {
        name: "timer",
        read: |cursor| apply(Command::SetTimer(cursor.server()?, cursor.time()?)),
        print: (" {server} {}", Span(time)),
    }
    Command::Heartbeat(server) => {
        name: "heartbeat",
        read: |cursor| apply(Command::Heartbeat(cursor.server()?)),
        print: (" {server}"),
        button: Card(server), key!("server-heartbeat"),
        undo: key!("undo-heartbeat"), task: key!("task-heartbeat"), with: (server),
    }
    Command::Request(None, value) => {
        name: "request", read: request, print: (" \"{value}\""),
        button: ButtonLocation::Bar, key!("button-request"),
        undo: key!("undo-request"), task: key!("task-request"), with: (value = value.as_str()),
    }
    Command::Request(Some(server), value) => {
        name: "request", read: request, print: (" {server} \"{value}\""),
        button: Card(server), key!("server-request"),
        undo: key!("undo-request"), task: key!("task-request-of"),
        with: (server, value = value.as_str()),
    }
    Command::Deliver(envelope) => {
        name: MessageOp::Deliver.word(),
        read: |cursor| messages(cursor, MessageOp::Deliver),
        print: (" {envelope}"),
        button: ButtonLocation::Message, key!("message-deliver"),
        undo: key!("undo-deliver"),
    }
    Command::Drop(envelope) => {
        name: MessageOp::Drop.word(),
        read: |cursor| messages(cursor, MessageOp::Drop),
        print: (" {envelope}"),
        button: ButtonLocation::Message, key!("message-drop"),
        undo: key!("undo-drop"),
    }
    Command::Duplicate(envelope) => {
        name: MessageOp::Duplicate.word(),
        read: |cursor| messages(cursor, MessageOp::Duplicate),
        print: (" {envelope}"),
        button: ButtonLocation::Message, key!("message-duplicate"),
        undo: key!("undo-duplicate"),
    }
    Command::Forge(from, to, ref message) => {
        name: "forge", read: forge, print: (" {from}->{to} {}", MessageText(message)),
    }
    Command::Crash(server) => {
        name: "crash", read: |cursor| each(cursor, Command::Crash), print: (" {server}"),
        button: Card(server), key!("server-crash"),
        undo: key!("undo-crash"), task: key!("task-crash"), with: (server),
    }
    Command::Restart(server) => {
        name: "restart", read: |cursor| each(cursor, Command::Restart), print: (" {server}"),
        button: Card(server), key!("server-restart"),
        undo: key!("undo-restart"), task: key!("task-restart"), with: (server),
    }
    Command::Pause(server) => {
        name: "pause", read: |cursor| each(cursor, Command::Pause), print: (" {server}"),
        button: Card(server), key!("server-pause"),
        undo: key!("undo-pause"), task: key!("task-pause"), with: (server),
    }
    Command::Resume(server) => {
        name: "resume", read: |cursor| each(cursor, Command::Resume), print: (" {server}"),
        button: Card(server), key!("server-resume"),
        undo: key!("undo-resume"), task: key!("task-resume"), with: (server),
    }
    Command::Split(ref partition) => {
        name: "partition",
        read: |cursor| apply(Command::Split(groups(cursor)?)),
        print: (" {}", Groups(partition)),
        button: ButtonLocation::Split, key!("button-split"),
        undo: key!("undo-split"), task: key!("task-split"),
        with: (groups = Groups(partition).to_string()),
    }
    Command::Cut(from, to) => {
        name: "cut", read: |cursor| on_link(cursor, Command::Cut), print: (" {from}->{to}"),
        button: ButtonLocation::Links, key!("button-split"),
        undo: key!("undo-cut"), task: key!("task-cut"), with: (from, to),
    }
    Command::Heal => {
        name: "heal", read: heal, print: (""),
        button: ButtonLocation::Bar, key!("button-heal"),
        undo: key!("undo-heal"), task: key!("task-heal"),
    }
    Command::HealLink(from, to) => {
        name: "heal", read: heal, print: (" {from}->{to}"),
        button: ButtonLocation::Links, key!("button-split"),
        undo: key!("undo-heal-link"), task: key!("task-heal-link"), with: (from, to),
    }
    Command::SplitVote => {
        name: "split-vote", read: split_vote, print: (" begin"),
        button: ButtonLocation::Bar, key!("button-split-vote"),
        undo: key!("undo-split-vote"), task: key!("task-split-vote"),
    }
    Command::Read(None) => {
        name: "read", read: read, print: (""),
        button: ButtonLocation::Bar, key!("button-read"),
        undo: key!("undo-read"), task: key!("task-read"),
    }
    Command::Read(Some(server)) => {
        name: "read", read: read, print: (" {server}"),
        button: More(server), key!("server-read"),
        undo: key!("undo-read"), task: key!("task-read-of"), with: (server),
    }
    Command::FollowerRead(server) => {
        name: "read", read: read, print: (" {server} follower"),
        button: More(server), key!("server-read-itself"),
        undo: key!("undo-read"), task: key!("task-read-here"), with: (server),
    }
    Command::ChangeLearner(LearnerChange::Add, server) => {
        name: "add",
        read: |cursor| members(cursor, LearnerChange::Add, Instruction::Add),
        print: (" learner {server}"),
        button: ButtonLocation::Members, key!("button-members"),
        undo: key!("undo-learner"), task: key!("task-learner"), with: (server, change = "add"),
    }
    Command::ChangeLearner(LearnerChange::Remove, server) => {
        name: "remove",
        read: |cursor| members(cursor, LearnerChange::Remove, Instruction::Remove),
        print: (" learner {server}"),
        button: ButtonLocation::Members, key!("button-members"),
        undo: key!("undo-learner"), task: key!("task-learner"), with: (server, change = "remove"),
    }
    Command::ChangeLearner(LearnerChange::Promote, server) => {
        name: "promote", read: |cursor| learner(cursor, LearnerChange::Promote),
        print: (" {server}"),
        button: ButtonLocation::Members, key!("button-members"),
        undo: key!("undo-learner"), task: key!("task-learner"), with: (server, change = "promote"),
    }
    Command::ChangeLearner(LearnerChange::Demote, server) => {
        name: "demote", read: |cursor| learner(cursor, LearnerChange::Demote),
        print: (" {server}"),
        button: ButtonLocation::Members, key!("button-members"),
        undo: key!("undo-learner"), task: key!("task-learner"), with: (server, change = "demote"),
    }
    Command::ChangeMembers(servers) => {
        name: "members",
        read: |cursor| apply(Command::ChangeMembers(server_set(cursor)?)),
        print: (" {servers}"),
        button: ButtonLocation::Members, key!("button-members"),
        undo: key!("undo-members"), task: key!("task-members"),
        with: (servers = join_servers(servers.iter())),
    }
    Command::TakeSnapshot(server) => {
        name: "snapshot", read: |cursor| each(cursor, Command::TakeSnapshot), print: (" {server}"),
        button: More(server), key!("server-snapshot"),
        undo: key!("undo-snapshot"), task: key!("task-snapshot"), with: (server),
    }
    Command::Transfer(from, to) => {
        name: "transfer",
        read: |cursor| apply(Command::Transfer(cursor.server()?, cursor.server()?)),
        print: (" {from} {to}"),
        button: More(from), key!("server-transfer"),
        undo: key!("undo-transfer"), task: key!("task-transfer"), with: (from, to, server = to),
    }
    Command::Break(broken) => {
        name: "break",
        read: |cursor| apply(Command::Break(rule(cursor)?)),
        print: (" {}", broken.name()),
        button: ButtonLocation::Rules, key!("button-rules"),
        undo: key!("undo-disable"), task: key!("task-disable"), with: (rule = Sentence::Rule(broken)),
    }
    Command::Restore(restored) => {
        name: "restore",
        read: |cursor| apply(Command::Restore(rule(cursor)?)),
        print: (" {}", restored.name()),
        button: ButtonLocation::Rules, key!("button-rules"),
        undo: key!("undo-restore"), task: key!("task-restore"), with: (rule = Sentence::Rule(restored)),
    }
    Command::Deviate(server, deviation) => {
        name: "deviate", read: deviate, print: (" {server} {}", deviation_keyword(deviation)),
        button: More(server), key!("server-more"),
        undo: key!("undo-deviate"), task: key!("task-deviate"), with: (server),
    }
    Command::Wipe(server) => {
        name: "wipe", read: |cursor| each(cursor, Command::Wipe), print: (" {server}"),
        button: More(server), key!("server-wipe"),
        undo: key!("undo-wipe"), task: key!("task-wipe"), with: (server),
    }
    Command::FailWrite(server) => {
        name: "fail-write", read: |cursor| each(cursor, Command::FailWrite), print: (" {server}"),
        button: More(server), key!("server-fail-write"),
        undo: key!("undo-fail-write"), task: key!("task-fail-write"), with: (server),
    }
    Command::FinishWrite(server) => {
        name: "write", read: |cursor| each(cursor, Command::FinishWrite), print: (" {server}"),
        button: More(server), key!("server-write"),
        undo: key!("undo-write"), task: key!("task-write"), with: (server),
    }
}

/// Returns the command's label in the undo history. The label is a phrase that the page shows after
/// a colon.
#[must_use]
pub fn undo_label(command: &Command) -> Sentence {
    Sentence::Text(undo_key(command), parts(command))
}

/// Returns the text that asks the reader of a lesson to perform `commands`. The slice holds either
/// one command or the same command for several servers. Returns `None` if the command has no such
/// text.
#[must_use]
pub fn task_text(commands: &[Command]) -> Option<Sentence> {
    let first = commands.first()?;
    let mut parts = parts(first);
    if first.server().is_some() {
        let servers = join_servers(commands.iter().filter_map(Command::server));
        parts.extend([part!(servers), part!(count = commands.len())]);
    }
    Some(Sentence::Text(task_key(first)?, parts))
}

/// Returns the label of the command's button, if it has one.
#[must_use]
pub fn button_label(command: &Command) -> Option<Sentence> {
    button(command).map(|(_, label)| Sentence::Text(label, parts(command)))
}

fn join_servers(servers: impl Iterator<Item = ServerId>) -> String {
    servers.map(|server| server.to_string()).collect::<Vec<_>>().join(", ")
}

/// The keywords that a `deviate` line accepts. Such a line dictates a server's next reply,
/// regardless of Raft's rules. If a deviation has several keywords, the first one is printed.
const DEVIATIONS: [(&str, Deviation); 4] = [
    ("granted", Deviation::Yes),
    ("accepted", Deviation::Yes),
    ("rejected", Deviation::No),
    ("silent", Deviation::Silence),
];

fn deviation_keyword(deviation: Deviation) -> &'static str {
    DEVIATIONS.iter().find(|(_, it)| *it == deviation).map_or("", |(word, _)| word)
}

fn deviate(cursor: &mut Cursor<'_>) -> Result<Instruction, Sentence> {
    let server = cursor.server()?;
    apply(Command::Deviate(server, cursor.one_of(key!("error-what-deviation"), &DEVIATIONS)?))
}

fn boot(cursor: &mut Cursor<'_>) -> Result<Instruction, Sentence> {
    apply(Command::Boot(cursor.server()?, persistent(cursor)?))
}

fn request(cursor: &mut Cursor<'_>) -> Result<Instruction, Sentence> {
    // A single word that is not a server name is a value that lacks its quotes.
    let is_value = cursor.peek_item() == cursor.rest() && !cursor.at_server();
    let server = if is_value { None } else { optional_server(cursor)? };
    apply(Command::Request(server, value(cursor)?))
}

fn forge(cursor: &mut Cursor<'_>) -> Result<Instruction, Sentence> {
    let (from, to) = link(cursor)?;
    apply(Command::Forge(from, to, forged_message(cursor)?))
}

/// Parses the rest of `read`, `read S2` or `read S2 follower`. In the last form, S2 serves the read
/// itself.
fn read(cursor: &mut Cursor<'_>) -> Result<Instruction, Sentence> {
    let server = optional_server(cursor)?;
    match server.filter(|_| cursor.eat_word("follower")) {
        Some(server) => apply(Command::FollowerRead(server)),
        None => apply(Command::Read(server)),
    }
}

fn apply(command: Command) -> Result<Instruction, Sentence> {
    Ok(Instruction::apply(command))
}

/// Parses a list of servers and applies `command` to each.
fn each(
    cursor: &mut Cursor<'_>,
    command: fn(ServerId) -> Command,
) -> Result<Instruction, Sentence> {
    Ok(Instruction::apply_to_each(&cursor.servers()?, command))
}

/// Parses a list of voters, or `learner` followed by one server.
fn members(
    cursor: &mut Cursor<'_>,
    change: LearnerChange,
    instruction: fn(ServerSet) -> Instruction,
) -> Result<Instruction, Sentence> {
    if cursor.eat_word("learner") {
        learner(cursor, change)
    } else {
        server_set(cursor).map(instruction)
    }
}

fn learner(cursor: &mut Cursor<'_>, change: LearnerChange) -> Result<Instruction, Sentence> {
    apply(Command::ChangeLearner(change, cursor.server()?))
}

fn messages(cursor: &mut Cursor<'_>, action: MessageOp) -> Result<Instruction, Sentence> {
    Ok(Instruction::Messages(action, selector(cursor)?))
}

/// Parses a link and applies `command` to it.
fn on_link(
    cursor: &mut Cursor<'_>,
    command: fn(ServerId, ServerId) -> Command,
) -> Result<Instruction, Sentence> {
    link(cursor).and_then(|(from, to)| apply(command(from, to)))
}

/// Parses the rest of a `heal` line. Plain `heal` heals the whole network, and `heal S1->S2` heals
/// one link.
fn heal(cursor: &mut Cursor<'_>) -> Result<Instruction, Sentence> {
    if cursor.is_done() {
        return apply(Command::Heal);
    }
    on_link(cursor, Command::HealLink)
}

fn split_vote(cursor: &mut Cursor<'_>) -> Result<Instruction, Sentence> {
    if cursor.eat_word("finish") {
        return Ok(Instruction::FinishSplitVote);
    }
    if cursor.eat_word("begin") { apply(Command::SplitVote) } else { Ok(Instruction::SplitVote) }
}
