//! Parses the text or JSON log of hashicorp/raft, which Consul, Vault and Nomad use. This log
//! reports role changes and the term of each election.

use std::collections::{BTreeMap, BTreeSet};

use text::key;

use super::file_name::FileName;
use super::line::{LineContent, LineOrigin, MAX_NAMES, Recovery, System, TraceFormat};
use super::raft_rs::number_after;
use crate::input::search::split_around;
use crate::input::{time, wrappers};
use crate::model::observation::ObservedRole::{self, Candidate, Follower, Leader};
use crate::model::observation::{Observation, ObservedEvent, ObservedState};
use crate::model::reason::TraceReason;

/// The phrases with which Consul, Nomad and Vault begin and end a recovery with `peers.json`.
const RECOVERY_PHRASES: [&str; 4] = [
    "found peers.json",
    "after successful recovery",
    "raft recovery initiated",
    "raft recovery deleted",
];

#[derive(Default)]
pub(super) struct HashicorpFormat {
    file: FileName,
    /// Whether the file is a journal with lines from several hosts.
    has_several_hosts: bool,
    /// The state of each Raft group, by product.
    groups: BTreeMap<Option<String>, Group>,
    /// The recoveries that no step has followed yet, by server or by container, host or file.
    recoveries: BTreeMap<String, Recovery>,
    /// The latest term of the server that is named after the file.
    own_term: Option<u64>,
    /// Whether that term has gone back, as it does in a file that collects several servers' lines.
    may_have_several_authors: bool,
}

/// The servers of one Raft group.
#[derive(Default)]
struct Group {
    /// The servers that have written to each container, host or file.
    authors: BTreeMap<String, BTreeSet<String>>,
    /// Maps a server's address to its node ID, for servers that identified themselves by ID before
    /// they used an address.
    node_ids: BTreeMap<String, String>,
    /// The server behind each wildcard address, by container, host or file and by port.
    listeners: BTreeMap<(String, String), String>,
    /// The containers, hosts or files whose first lines come from different addresses.
    shared_sources: BTreeSet<String>,
    /// The term of each server whose latest line starts an election.
    candidates: BTreeMap<String, u64>,
}

/// Returns whether this format can parse the line.
pub(super) fn is_parseable(line: &str) -> bool {
    role(line).is_some() && (line.contains("raft") || line.contains("Node at "))
}

fn role(line: &str) -> Option<ObservedRole> {
    if line.contains("election won") || line.contains("Election won") {
        return Some(Leader);
    }
    match split_around(line, "entering ")?.1.split_once(" state")?.0 {
        "follower" | "Follower" => Some(Follower),
        "candidate" | "Candidate" => Some(Candidate),
        "leader" | "Leader" => Some(Leader),
        _ => None,
    }
}

impl TraceFormat for HashicorpFormat {
    fn system(&self) -> Option<System> {
        Some(System::Hashicorp)
    }

    fn begin_file(&mut self, file: &FileName, sample: &[String]) {
        self.file = file.clone();
        let mut hosts = sample.iter().filter_map(|line| Some(wrappers::syslog(line)?.0));
        let first = hosts.next();
        self.has_several_hosts = hosts.any(|host| Some(host) != first);
        let mut addresses = BTreeMap::new();
        for line in sample {
            let Some(address) = address(line).filter(|name| name.contains(':')) else { continue };
            let (product, source) = (product(line).map(str::to_owned), self.source(line));
            if *addresses.entry((product.clone(), source.clone())).or_insert(address) != address {
                self.groups.entry(product).or_default().shared_sources.insert(source);
            }
        }
    }

    fn step_phrases(&self) -> &'static [&'static str] {
        &["raft: entering ", "Node at "]
    }

    fn forget_steps(&mut self) {
        self.groups.values_mut().for_each(|group| group.candidates.clear());
    }

    fn record_recovery(&mut self, line: &str) -> bool {
        RECOVERY_PHRASES.iter().any(|phrase| line.contains(phrase))
            && self.record_peers_json(&self.source(line))
    }

    fn read(&mut self, line: &str, _: &LineOrigin) -> Result<LineContent, TraceReason> {
        let mut content = LineContent::default();
        content.metadata.announces_recovery = self.record_recovery(line);
        let role = role(line);
        if role.is_none() && !line.contains("raft") {
            return Ok(content);
        }
        let (source, product) = (self.source(line), product(line).map(str::to_owned));
        let group = self.groups.entry(product.clone()).or_default();
        let step = role.and_then(|role| group.step(line, role, &source));
        let metadata = &mut content.metadata;
        metadata.address = address(line)
            .filter(|address| group.node_ids.contains_key(*address))
            .map(str::to_owned);
        metadata.peers = group.peers(line, &source);
        if is_initial_configuration(line) {
            self.record_configuration(line, source.clone());
        }
        let Some(step) = step else {
            let is_step = role.is_some() && enters_state(line);
            let reason = || TraceReason::new(key!("trace-line-incomplete"));
            return Ok(if is_step { LineContent::unreadable(reason()) } else { content });
        };
        let own = self.recoveries.remove(&step.server);
        metadata.recovery = self.recoveries.remove(&source).or(own);
        let is_guessed = step.server == self.file.own && self.doubts_file_name(step.state.term);
        metadata.guess = is_guessed.then(FileName::guess);
        (metadata.group, metadata.is_group_implied) = (product, true);
        let time = time::find(line).map(|time| time.text.to_owned());
        Ok(LineContent { time, observations: vec![step], ..content })
    }
}

impl HashicorpFormat {
    /// Returns the container, host or file that a line comes from.
    fn source(&self, line: &str) -> String {
        let host = wrappers::syslog(line).filter(|_| self.has_several_hosts).map(|it| it.0);
        wrappers::container(line).or(host).unwrap_or(&self.file.own).to_owned()
    }

    /// Records the term of a step whose server is named after the file, and returns whether that name is a guess.
    fn doubts_file_name(&mut self, term: Option<u64>) -> bool {
        let has_gone_back = term.is_some() && term < self.own_term;
        self.own_term = term.or(self.own_term);
        self.may_have_several_authors |= has_gone_back && !self.file.is_named_like_a_server();
        let is_plausible = self.file.all.len() > 1 || self.file.is_named_like_a_server();
        self.may_have_several_authors || !is_plausible || !self.file.is_whole_log()
    }

    /// Records a recovery, and returns whether it is a new one. Its lines name no server, so it may be
    /// about any that write to `source`.
    fn record_peers_json(&mut self, source: &str) -> bool {
        let is_new = !matches!(self.recoveries.get(source), Some(Recovery::PeersJson(_)));
        for name in self.names_in(source) {
            self.recoveries.insert(name, Recovery::PeersJson(Vec::new()));
        }
        is_new
    }

    /// Returns the name of a source, and those of the servers that have written to it.
    fn names_in(&self, source: &str) -> Vec<String> {
        let authors = self.groups.values().filter_map(|group| group.authors.get(source)).flatten();
        authors.cloned().chain([source.to_owned()]).collect()
    }

    /// Records the configuration that a server loads when it starts.
    fn record_configuration(&mut self, line: &str, source: String) {
        let members: Vec<String> = addresses(line).map(str::to_owned).collect();
        if !matches!(self.recoveries.get(&source), Some(Recovery::PeersJson(_))) {
            self.recoveries.extend(members.is_empty().then_some((source, Recovery::NewState)));
            return;
        }
        for name in self.names_in(&source) {
            if let Some(Recovery::PeersJson(listed)) = self.recoveries.get_mut(&name) {
                listed.clone_from(&members);
            }
        }
    }
}

fn enters_state(line: &str) -> bool {
    line.contains("entering ")
}

fn is_initial_configuration(line: &str) -> bool {
    line.contains("initial configuration") || line.contains("Initial configuration")
}

/// Returns the addresses in a line of the library. They are those of voters, leaders and peers,
/// except in the text of an error and in a complaint about a non-member.
fn addresses(line: &str) -> impl Iterator<Item = &str> {
    let message = line.split_once("raft: ").or(line.split_once("raft\""));
    let message = message.filter(|_| !line.contains("not in configuration"));
    let message = message.and_then(|(_, rest)| rest.split("error").next()).unwrap_or_default();
    let words = message.split([' ', '"', '\\', '=', '{', '}', '(', ')', ',']);
    words.filter_map(|word| {
        let is_address = word.rsplit_once(':').is_some_and(|(host, port)| {
            // A field of a Go struct has a capital letter, and a time has another colon.
            let is_host = !host.contains(|letter: char| letter.is_uppercase() || letter == ':');
            (is_host && !host.is_empty() || host.starts_with('[')) && port.parse::<u16>().is_ok()
        });
        word.strip_prefix("Address:").or(is_address.then_some(word))
    })
}

/// Returns the address or the node ID in `Node at 10.0.0.1:8300 [Leader]`.
fn address(line: &str) -> Option<&str> {
    let (address, _) = split_around(line, "Node at ")?.1.split_once(' ')?;
    Some(address).filter(|address| !address.is_empty())
}

fn port(address: &str) -> Option<&str> {
    Some(address.rsplit_once(':')?.1)
}

/// Returns whether an address stands for all interfaces, so that it is the same on every host.
fn is_wildcard(address: &str) -> bool {
    ["0.0.0.0", "[::]", ":"].iter().any(|host| address.starts_with(host))
}

/// Returns the product that wrote a line, judging by the name of its logger. Products that share a
/// journal have separate Raft groups. Old versions name the logger just `raft`, so for those we
/// fall back on the program's name in the syslog prefix.
fn product(line: &str) -> Option<&str> {
    let is_logger = |word: &&str| word.ends_with(".raft");
    match line.split([' ', ':', '"', '\t']).find(is_logger) {
        Some("agent.server.raft" | "consul.raft") => Some("consul"),
        Some("storage.raft" | "ha.raft" | "storage.raft.raft" | "core.raft") => Some("vault"),
        Some(logger) => logger.strip_suffix(".raft"),
        None => wrappers::syslog(line)
            .map(|it| it.1)
            .filter(|it| ["consul", "nomad", "vault"].contains(it)),
    }
}

impl Group {
    /// Parses a line in which a server takes `role`.
    fn step(&mut self, line: &str, role: ObservedRole, source: &str) -> Option<Observation> {
        let term =
            ["term=", "\"term\"", "in term"].iter().find_map(|name| number_after(line, name));
        let server = self.server(line, source, term)?;
        match term.filter(|_| role == Candidate) {
            Some(term) => self.candidates.insert(server.clone(), term),
            None => self.candidates.remove(&server),
        };
        // With pre-vote, a candidate logs a term that it may never enter, so we do not assume that
        // it voted for itself.
        let event = if role == Candidate { ObservedEvent::TimedOut } else { ObservedEvent::Other };
        let state = ObservedState { term, role: Some(role), ..ObservedState::default() };
        Some(Observation { server, event, state })
    }

    /// Returns the servers that a line connects: those that it lists, and its author.
    fn peers(&mut self, line: &str, source: &str) -> Vec<String> {
        let is_shared = self.shared_sources.contains(source);
        let mut peers = Vec::new();
        for address in addresses(line) {
            match port(address).filter(|_| is_wildcard(address)) {
                Some(port) => peers.extend(is_shared.then(|| self.listener(source, port))),
                None => peers.push(address.to_owned()),
            }
        }
        // A configuration is a server's first line, so it may begin the log of another address.
        let author = self.only_author(source);
        peers.extend(author.filter(|name| !name.contains(':') || !is_initial_configuration(line)));
        peers
    }

    /// Returns the server that writes to `source`, unless several do. Without an address, it is
    /// named after the source.
    fn only_author(&self, source: &str) -> Option<String> {
        let mut authors = self.authors.get(source).into_iter().flatten();
        let first = authors.next().map_or(source, String::as_str);
        let is_alone = authors.next().is_none() && !self.shared_sources.contains(source);
        is_alone.then(|| first.to_owned())
    }

    /// Returns the server that wrote the line, or `None` if we cannot tell. For example, an
    /// `election won` line is ambiguous in a log shared by several servers. Skipping that line is
    /// harmless, because it is followed by an `entering leader state` line that includes an
    /// address.
    fn server(&mut self, line: &str, source: &str, term: Option<u64>) -> Option<String> {
        let Some(address) = address(line) else {
            // A text log has the address in every line but the one that ends an election.
            let is_source = |author: &String| {
                author == source && (enters_state(line) || line.contains("\"@message\""))
            };
            let may_have_won = |author: &String| {
                let election = self.candidates.get(author).filter(|_| !enters_state(line));
                election.is_some_and(|own| term.is_none_or(|term| term == *own))
            };
            return self
                .only_author(source)
                .filter(|author| is_source(author) || may_have_won(author));
        };
        if is_wildcard(address) {
            let name = self.listener(source, port(address).unwrap_or_default());
            self.record_author(source, &name);
            return Some(name);
        }
        // Vault bootstraps a cluster under its node ID, and then restarts Raft with an address.
        if let Some(id) =
            self.authors.get(source).filter(|all| all.len() == 1).and_then(BTreeSet::first)
            && !id.contains(':')
            && address.contains(':')
            && !self.node_ids.values().any(|known| known == id)
        {
            self.node_ids.insert(address.to_owned(), id.clone());
        }
        let name = self.node_ids.get(address).map_or(address, String::as_str).to_owned();
        self.record_author(source, &name);
        Some(name)
    }

    /// Returns the server that listens on `port` of all interfaces. It is named after its source,
    /// and after the port too if that source has several servers.
    fn listener(&mut self, source: &str, port: &str) -> String {
        let key = (source.to_owned(), port.to_owned());
        if let Some(name) = self.listeners.get(&key) {
            return name.clone();
        }
        let is_taken = |name: &String| self.listeners.values().any(|known| known == name);
        let is_free =
            |only: &String| !is_taken(only) && self::port(only).is_none_or(|own| own == port);
        let name = self.only_author(source).filter(is_free);
        let name = name.unwrap_or_else(|| format!("{source}:{port}"));
        if self.listeners.len() < MAX_NAMES {
            self.listeners.insert(key, name.clone());
        }
        name
    }

    fn record_author(&mut self, source: &str, name: &str) {
        if self.authors.len() < MAX_NAMES {
            self.authors.entry(source.to_owned()).or_default().insert(name.to_owned());
        }
    }
}
