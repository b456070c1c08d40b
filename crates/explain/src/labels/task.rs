//! The wording of lesson tasks: what the reader is asked to do, and how to do it in the UI.

use cluster::{Command, Settings};
use raft::ServerId;
use script::commands::{self, ButtonLocation};
use script::switches::{Switch, Unit};
use script::{
    ActionCounts, ActionKind, ActionLimits, Honesty, Instruction, MessageOp, Selector, Setting,
};
use text::{Key, Texts, key};

/// Describes a script instruction as a task for the reader.
#[must_use]
pub fn sentence(texts: &Texts, command: &Instruction) -> String {
    match command {
        Instruction::Apply { commands: actions, .. } => commands::task_text(actions).map_or_else(
            || script_task(texts, command),
            |it| crate::errors::input::sentence(texts, &it),
        ),
        Instruction::Messages(action, selector) => {
            let key = match action {
                MessageOp::Deliver => key!("task-deliver"),
                MessageOp::Drop => key!("task-drop"),
                MessageOp::Duplicate => key!("task-duplicate"),
            };
            texts.with(key, &[("messages", messages(texts, selector).into())])
        }
        Instruction::Set(Setting::LatencyOf(server, latency)) => {
            let key = if latency.is_some() { key!("task-far") } else { key!("task-near") };
            texts.with(key, &[("server", (*server).into())])
        }
        Instruction::Set(setting) => {
            let task = disk_task(texts, *setting).or_else(|| switch_task(texts, *setting));
            task.unwrap_or_else(|| script_task(texts, command))
        }
        Instruction::Step(count) => texts.with(key!("task-step"), &[("count", (*count).into())]),
        Instruction::Add(servers) => with_servers(texts, key!("task-add"), servers.iter()),
        Instruction::Remove(servers) => with_servers(texts, key!("task-remove"), servers.iter()),
        _ if command.is_crash_leader() => texts.get(key!("task-crash-leader")),
        _ if command.only_waits() => texts.get(key!("task-play")),
        _ => script_task(texts, command),
    }
}

/// Describes the messages that a selector matches.
fn messages(texts: &Texts, selector: &Selector) -> String {
    let (is_newest, filter) = match selector {
        Selector::Number(envelope) => {
            return texts.with(key!("task-message"), &[("messages", envelope.to_string().into())]);
        }
        Selector::Newest(filter) => (true, filter),
        Selector::Matching(filter) => (false, filter),
    };
    let with_server = |key, server: ServerId| texts.with(key, &[("server", server.into())]);
    let messages = match (filter.from, filter.to) {
        (Some(from), Some(to)) => {
            let key = if is_newest { key!("task-newest-message") } else { key!("task-message") };
            texts.with(key, &[("messages", format!("{from} → {to}").into())])
        }
        (Some(from), None) => with_server(key!("task-messages-from"), from),
        (None, Some(to)) => with_server(key!("task-messages-to"), to),
        (None, None) => texts.get(key!("task-all-messages")),
    };
    filter.kind.map_or(messages.clone(), |kind| format!("{messages} ({})", kind.name()))
}

/// Describes the task of making disks lie about completed writes, or of making them honest again.
fn disk_task(texts: &Texts, setting: Setting) -> Option<String> {
    let Setting::DiskOf(servers, honesty) = setting else { return None };
    let key = match honesty {
        Honesty::Lies => key!("task-disk-lies"),
        Honesty::Honest => key!("task-disk-honest"),
    };
    Some(with_servers(texts, key, servers.iter()))
}

/// Describes the task of changing a setting. Returns `None` if the settings panel has no switch for
/// the setting.
fn switch_task(texts: &Texts, setting: Setting) -> Option<String> {
    let defaults = Settings::default();
    let settings_with = |switch: Switch, value| setting.applied_to(switch.set(&defaults, value));
    // Find the switch that this setting controls. We try each switch with two different starting
    // values and apply the setting. If the results are equal, the setting overwrote that switch.
    let is_overwritten =
        |it: &Switch| settings_with(*it, None) == settings_with(*it, Some(it.range().0));
    let switch = Switch::ALL.into_iter().find(is_overwritten)?;
    let value = switch.value(&setting.applied_to(defaults));
    let key = match (value, switch.unit()) {
        (None, _) => key!("task-switch-off"),
        (Some(_), Unit::None) => key!("task-switch-on"),
        (Some(_), Unit::Entries | Unit::Milliseconds | Unit::Messages) => key!("task-switch-to"),
    };
    let name = texts.get(switch.keys().0);
    Some(texts.with(key, &[("setting", name.into()), ("value", value.unwrap_or(0).into())]))
}

/// Describes a task by quoting its script command.
fn script_task(texts: &Texts, command: &Instruction) -> String {
    texts.with(key!("task-other"), &[("command", command.to_string().into())])
}

fn with_servers(texts: &Texts, key: Key, servers: impl Iterator<Item = ServerId>) -> String {
    let names: Vec<String> = servers.map(|server| server.to_string()).collect();
    let count = names.len().into();
    texts.with(key, &[("servers", names.join(", ").into()), ("count", count)])
}

/// Returns a hint that tells the reader how to perform a script instruction in the UI.
#[must_use]
pub fn hint(texts: &Texts, command: &Instruction) -> String {
    let key = match command {
        Instruction::Messages(..) => key!("hint-message"),
        Instruction::Add(_) | Instruction::Remove(_) => key!("hint-members"),
        Instruction::Set(Setting::DiskOf(..)) => key!("hint-more"),
        Instruction::Set(Setting::LatencyOf(..)) => key!("hint-card"),
        Instruction::Set(_) => key!("hint-settings"),
        Instruction::Apply { commands: actions, .. } => {
            actions.first().map_or(key!("hint-button"), button_hint)
        }
        _ => key!("hint-button"),
    };
    texts.get(key)
}

/// Returns the key of the hint that says where a command's button is.
fn button_hint(action: &Command) -> Key {
    match commands::button(action).map(|(location, _)| location) {
        Some(ButtonLocation::Card(_)) => key!("hint-card"),
        Some(ButtonLocation::More(_)) => key!("hint-more"),
        Some(ButtonLocation::Message) => key!("hint-message"),
        Some(ButtonLocation::Split) => key!("hint-split"),
        Some(ButtonLocation::Links) => key!("hint-cut"),
        Some(ButtonLocation::Members) => key!("hint-members"),
        Some(ButtonLocation::Rules) => key!("hint-rules"),
        Some(ButtonLocation::Bar) | None => key!("hint-button"),
    }
}

/// Describes the actions that a task allows and how many more times the reader can use each one. If
/// the reader has exceeded a limit, names that limit instead.
#[must_use]
pub fn limits(texts: &Texts, limits: &ActionLimits, done: &ActionCounts) -> String {
    if let Some(kind) = limits.exceeded_by(done) {
        return texts.with(key!("limits-exceeded"), &[("act", texts.get(kind_key(kind)).into())]);
    }
    let remaining = |(kind, max): &(ActionKind, Option<u64>)| {
        let name = texts.get(kind_key(*kind));
        max.map_or(name.clone(), |max| {
            let args = [("act", name.into()), ("left", (max - done.of(*kind)).into())];
            texts.with(key!("limits-left"), &args)
        })
    };
    let actions: Vec<String> = limits.named.iter().map(remaining).collect();
    let key = if limits.is_exclusive { key!("limits-only") } else { key!("limits-some") };
    texts.with(key, &[("acts", actions.join("; ").into())])
}

fn kind_key(kind: ActionKind) -> Key {
    match kind {
        ActionKind::Timeout => key!("limit-timeout"),
        ActionKind::Heartbeat => key!("limit-heartbeat"),
        ActionKind::Request => key!("limit-request"),
        ActionKind::Deliver => key!("limit-deliver"),
        ActionKind::Drop => key!("limit-drop"),
        ActionKind::Duplicate => key!("limit-duplicate"),
        ActionKind::Forge => key!("limit-forge"),
        ActionKind::Crash => key!("limit-crash"),
        ActionKind::Pause => key!("limit-pause"),
        ActionKind::Wipe => key!("limit-wipe"),
        ActionKind::Cut => key!("limit-cut"),
        ActionKind::Members => key!("limit-members"),
        ActionKind::Other => key!("limit-other"),
    }
}
