//! The UI elements that a lesson can highlight by linking to them. Some have an older link name
//! as well, such as `#tape` for `#timeline`, which existing lessons still use.

use std::fmt;

use cluster::{Command, Property};
use raft::{Index, MessageKind, ServerId};
use script::commands::{self, ButtonLocation};
use script::{Instruction, Selector, Setting};
use text::{Key, key};

/// A UI element that is highlighted while the current lesson page has a `#name` link to it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Target {
    /// A server or a part of its card: `#S3`, `#S3-term`, `#S3-crash`.
    Server(ServerId, Option<CardPart>),
    /// The current leader: `#leader`.
    Leader,
    /// The messages from one server to another, optionally of one kind: `#S1-S2`,
    /// `#S1-S2-AppendEntries`.
    Messages(ServerId, ServerId, Option<MessageKind>),
    /// A button: `#button-crash-leader`.
    Button(Control),
    /// The indicator for a safety property: `#election-safety`.
    Property(Property),
    /// An area of the UI, such as the timeline: `#timeline`.
    Landmark(Landmark),
}

/// A part of a server card.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CardPart {
    /// The server's role.
    Role,
    /// The server's term.
    Term,
    /// The server's vote.
    Vote,
    /// The server's log.
    Log,
    /// The entry at this index in the server's log.
    Entry(Index),
    /// The server's volatile state.
    Volatile,
    /// The server's election timer.
    Timer,
    /// The button that crashes the server.
    Crash,
    /// The button that restarts the server.
    Restart,
    /// The button that pauses the server.
    Pause,
    /// The button that resumes the server.
    Resume,
    /// The button that forces an election timeout.
    Timeout,
    /// The button that makes a leader send a heartbeat.
    Heartbeat,
    /// The button that sends the server a client request.
    Request,
    /// The button that opens the panel with the server's full state.
    More,
}

/// A button in the toolbar or the menu.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "each variant is named after its button")]
pub enum Control {
    Play,
    Step,
    Back,
    Hold,
    Undo,
    CrashLeader,
    Split,
    Heal,
    SplitVote,
    Request,
    Read,
    New,
    Members,
    Rules,
    Settings,
    Branches,
    Share,
}

/// An area of the UI.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Landmark {
    /// The timeline.
    Timeline,
    /// The column that explains each step.
    Inspector,
    /// The safety property indicators.
    Properties,
    /// The clients.
    Clients,
    /// All messages in flight.
    Messages,
    /// The control that opens the space-time diagram.
    Diagram,
    /// The control that opens the log table.
    Logs,
    /// The role diagram from Figure 4, which is shown above the cluster while a lesson page links
    /// to it.
    Roles,
}

const CARD_PARTS: [(&str, CardPart); 15] = [
    ("role", CardPart::Role),
    ("term", CardPart::Term),
    ("vote", CardPart::Vote),
    ("log", CardPart::Log),
    ("head", CardPart::Volatile),
    ("volatile", CardPart::Volatile),
    ("timer", CardPart::Timer),
    ("crash", CardPart::Crash),
    ("restart", CardPart::Restart),
    ("pause", CardPart::Pause),
    ("resume", CardPart::Resume),
    ("timeout", CardPart::Timeout),
    ("heartbeat", CardPart::Heartbeat),
    ("request", CardPart::Request),
    ("more", CardPart::More),
];

/// The buttons that execute a command or open the panel for it. Each is listed with the translation
/// key of its label.
const COMMAND_BUTTONS: [(Key, Control); 8] = [
    (key!("button-hold"), Control::Hold),
    (key!("button-split"), Control::Split),
    (key!("button-heal"), Control::Heal),
    (key!("button-split-vote"), Control::SplitVote),
    (key!("button-request"), Control::Request),
    (key!("button-read"), Control::Read),
    (key!("button-members"), Control::Members),
    (key!("button-rules"), Control::Rules),
];

/// The areas with their link names. Where an area has two, the first is the one that we print.
const LANDMARKS: [(&str, Landmark); 12] = [
    ("tape", Landmark::Timeline),
    ("why", Landmark::Inspector),
    ("lamps", Landmark::Properties),
    ("clients", Landmark::Clients),
    ("notes", Landmark::Messages),
    ("diagram", Landmark::Diagram),
    ("logs", Landmark::Logs),
    ("roles", Landmark::Roles),
    ("timeline", Landmark::Timeline),
    ("inspector", Landmark::Inspector),
    ("properties", Landmark::Properties),
    ("messages", Landmark::Messages),
];

impl Control {
    /// All buttons with their link names. Each name is also the button's `data-action`.
    pub const ALL: [(&'static str, Self); 17] = [
        ("play", Self::Play),
        ("step", Self::Step),
        ("back", Self::Back),
        ("hold", Self::Hold),
        ("undo", Self::Undo),
        ("crash-leader", Self::CrashLeader),
        ("split", Self::Split),
        ("heal", Self::Heal),
        ("split-vote", Self::SplitVote),
        ("request", Self::Request),
        ("read", Self::Read),
        ("new", Self::New),
        ("members", Self::Members),
        ("rules", Self::Rules),
        ("settings", Self::Settings),
        ("branches", Self::Branches),
        ("share", Self::Share),
    ];
}

impl Target {
    /// Returns the server whose card contains this target, or `None` if the target is not a part of
    /// a server card.
    #[must_use]
    pub fn card_server(&self) -> Option<ServerId> {
        match self {
            Self::Server(server, Some(_)) => Some(*server),
            _ => None,
        }
    }

    /// Returns the UI elements that let the user perform this instruction.
    #[must_use]
    pub fn of_command(command: &Instruction) -> Vec<Self> {
        let button = |control: Control| vec![Self::Button(control)];
        match command {
            Instruction::Apply { commands, .. } => {
                commands.iter().filter_map(Self::of_cluster_command).collect()
            }
            Instruction::Messages(_, Selector::Matching(filter) | Selector::Newest(filter)) => {
                match (filter.from, filter.to) {
                    (Some(from), Some(to)) => vec![Self::Messages(from, to, filter.kind)],
                    _ => vec![Self::Landmark(Landmark::Messages)],
                }
            }
            _ if command.is_crash_leader() => button(Control::CrashLeader),
            _ if command.only_waits() => button(Control::Play),
            Instruction::Step(_) => button(Control::Step),
            Instruction::Add(_) | Instruction::Remove(_) => button(Control::Members),
            Instruction::Set(Setting::DiskOf(servers, _)) => {
                let more = |server| Self::Server(server, Some(CardPart::More));
                servers.iter().map(more).collect()
            }
            Instruction::Set(Setting::LatencyOf(server, _)) => vec![Self::Server(*server, None)],
            Instruction::Set(_) => button(Control::Settings),
            _ => Vec::new(),
        }
    }

    /// Returns the button for a command, either on a server card or in the toolbar.
    fn of_cluster_command(command: &Command) -> Option<Self> {
        match commands::button(command)? {
            // A card button's link name is the same as its script command.
            (ButtonLocation::Card(server), _) => {
                let (_, part) =
                    CARD_PARTS.iter().find(|(name, _)| *name == commands::name(command))?;
                Some(Self::Server(server, Some(*part)))
            }
            (ButtonLocation::More(server), _) => Some(Self::Server(server, Some(CardPart::More))),
            (ButtonLocation::Message, _) => Some(Self::Landmark(Landmark::Messages)),
            (_, label) => {
                let (_, control) = COMMAND_BUTTONS.iter().find(|(key, _)| *key == label)?;
                Some(Self::Button(*control))
            }
        }
    }

    /// Parses a link name without the leading `#`. Returns `None` for an unknown target.
    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        if name == "leader" {
            return Some(Self::Leader);
        }
        if let Some(button) = name.strip_prefix("button-") {
            // `#button-futures` is the older spelling.
            let button = if button == "futures" { "branches" } else { button };
            return find_by_name(&Control::ALL, button).map(Self::Button);
        }
        if let Some(landmark) = find_by_name(&LANDMARKS, name) {
            return Some(Self::Landmark(landmark));
        }
        if let Some(property) = Property::ALL.into_iter().find(|property| property.name() == name) {
            return Some(Self::Property(property));
        }
        let (server, rest) = match name.split_once('-') {
            Some((server, rest)) => (server, Some(rest)),
            None => (name, None),
        };
        server_target(parse_server(server)?, rest)
    }
}

/// Formats the link name that [`Target::from_name`] parses.
impl fmt::Display for Target {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Server(server, None) => write!(f, "{server}"),
            Self::Server(server, Some(CardPart::Entry(index))) => {
                write!(f, "{server}-log-{index}")
            }
            Self::Server(server, Some(part)) => {
                write!(f, "{server}-{}", name_of(&CARD_PARTS, part))
            }
            Self::Leader => f.write_str("leader"),
            Self::Messages(from, to, None) => write!(f, "{from}-{to}"),
            Self::Messages(from, to, Some(kind)) => write!(f, "{from}-{to}-{}", kind.name()),
            Self::Button(button) => write!(f, "button-{}", name_of(&Control::ALL, button)),
            Self::Property(property) => f.write_str(property.name()),
            Self::Landmark(landmark) => f.write_str(name_of(&LANDMARKS, landmark)),
        }
    }
}

fn name_of<T: PartialEq>(all: &[(&'static str, T)], value: &T) -> &'static str {
    let found = all.iter().find(|(_, known)| known == value);
    found.map(|(name, _)| *name).expect("every variant has a link name")
}

fn server_target(server: ServerId, rest: Option<&str>) -> Option<Target> {
    let Some(rest) = rest else {
        return Some(Target::Server(server, None));
    };
    if let Some(part) = find_by_name(&CARD_PARTS, rest) {
        return Some(Target::Server(server, Some(part)));
    }
    if let Some(index) = rest.strip_prefix("log-") {
        let index = index.parse().ok().filter(|&index| index > 0)?;
        return Some(Target::Server(server, Some(CardPart::Entry(index))));
    }
    match rest.split_once('-') {
        None => Some(Target::Messages(server, parse_server(rest)?, None)),
        Some((to, kind)) => {
            let kind = MessageKind::ALL.into_iter().find(|known| known.name() == kind)?;
            Some(Target::Messages(server, parse_server(to)?, Some(kind)))
        }
    }
}

fn parse_server(name: &str) -> Option<ServerId> {
    name.strip_prefix('S')?.parse().ok().and_then(ServerId::new)
}

fn find_by_name<T: Copy>(all: &[(&str, T)], name: &str) -> Option<T> {
    all.iter().find(|(known, _)| *known == name).map(|&(_, value)| value)
}
