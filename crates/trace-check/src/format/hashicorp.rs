//! Parses the text or JSON log of hashicorp/raft, which Consul, Vault and Nomad use. This log
//! reports role changes and the term of each election.

use std::collections::{BTreeMap, BTreeSet};

use super::line::{LineContent, LineOrigin, MAX_NAMES, System, TraceFormat};
use super::raft_rs::number_after;
use crate::input::{time, wrappers};
use crate::model::observation::ObservedRole::{self, Candidate, Follower, Leader};
use crate::model::observation::{Observation, ObservedEvent, ObservedState};
use crate::model::reason::TraceReason;

#[derive(Default)]
pub(super) struct HashicorpFormat {
    file: String,
    /// Whether the file is a journal with lines from several hosts.
    has_several_hosts: bool,
    /// The state of each Raft group, by product.
    groups: BTreeMap<Option<String>, Group>,
}

/// The servers of one Raft group.
#[derive(Default)]
struct Group {
    /// For each container, host or file, the server whose log it holds, or `None` if it holds the logs of
    /// several servers.
    servers: BTreeMap<String, Option<String>>,
    /// Maps a server's address to its node ID, for servers that identified themselves by ID before
    /// they used an address.
    node_ids: BTreeMap<String, String>,
    /// The server behind each wildcard address, by container, host or file and by port.
    listeners: BTreeMap<(String, String), String>,
    /// The containers, hosts or files whose first lines have addresses with different ports.
    shared_sources: BTreeSet<String>,
    /// The term of each server's current election. Most lines omit it.
    elections: BTreeMap<String, u64>,
}

/// Returns whether this format can parse the line.
pub(super) fn is_parseable(line: &str) -> bool {
    role(line).is_some() && (line.contains("raft") || line.contains("Node at "))
}

fn role(line: &str) -> Option<ObservedRole> {
    if line.contains("election won") || line.contains("Election won") {
        return Some(Leader);
    }
    match line.split_once("entering ")?.1.split_once(" state")?.0 {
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

    fn begin_file(&mut self, name: &str, sample: &[String]) {
        name.clone_into(&mut self.file);
        let mut hosts = sample.iter().filter_map(|line| Some(wrappers::syslog(line)?.0));
        let first = hosts.next();
        self.has_several_hosts = hosts.any(|host| Some(host) != first);
        let mut ports = BTreeMap::new();
        for line in sample {
            let Some(port) = address(line).and_then(port) else { continue };
            let (product, source) = (product(line).map(str::to_owned), self.source(line));
            if *ports.entry((product.clone(), source.clone())).or_insert(port) != port {
                self.groups.entry(product).or_default().shared_sources.insert(source);
            }
        }
    }

    fn read(&mut self, line: &str, _: &LineOrigin) -> Result<LineContent, TraceReason> {
        let Some(role) = role(line) else { return Ok(LineContent::default()) };
        let source = self.source(line);
        let product = product(line).map(str::to_owned);
        let group = self.groups.entry(product.clone()).or_default();
        let Some(server) = group.server(line, &source) else { return Ok(LineContent::default()) };
        let term =
            ["term=", "\"term\"", "in term"].iter().find_map(|name| number_after(line, name));
        let election = group.elections.remove(&server);
        let term = term.or(election.filter(|_| role == Leader));
        if let Some(term) = term.filter(|_| role != Follower) {
            group.elections.insert(server.clone(), term);
        }
        // With pre-vote, a candidate logs a term that it may never enter, so we do not assume that
        // it voted for itself.
        let event = if role == Candidate { ObservedEvent::TimedOut } else { ObservedEvent::Other };
        let state = ObservedState { term, role: Some(role), ..ObservedState::default() };
        let time = time::find(line).map(|time| time.text.to_owned());
        let mut content = LineContent { time, ..vec![Observation { server, event, state }].into() };
        (content.metadata.group, content.metadata.is_group_implied) = (product, true);
        Ok(content)
    }
}

impl HashicorpFormat {
    /// Returns the container, host or file that a line comes from.
    fn source(&self, line: &str) -> String {
        let host = wrappers::syslog(line).filter(|_| self.has_several_hosts).map(|it| it.0);
        wrappers::container(line).or(host).unwrap_or(&self.file).to_owned()
    }
}

/// Returns the address or the node ID in `Node at 10.0.0.1:8300 [Leader]`.
fn address(line: &str) -> Option<&str> {
    line.split_once("Node at ")?.1.split(' ').next().filter(|address| !address.is_empty())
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
    /// Returns the server that wrote the line, or `None` if we cannot tell. For example, an
    /// `election won` line is ambiguous in a log shared by several servers. Skipping that line is
    /// harmless, because it is followed by an `entering leader state` line that includes an
    /// address.
    fn server(&mut self, line: &str, source: &str) -> Option<String> {
        let Some(address) = address(line) else {
            let is_shared = self.shared_sources.contains(source);
            let unnamed = || (!is_shared).then(|| source.to_owned());
            return self.servers.get(source).cloned().unwrap_or_else(unnamed);
        };
        if is_wildcard(address) {
            let name = self.listener(source, port(address).unwrap_or_default());
            self.record_author(source, &name);
            return Some(name);
        }
        // Vault bootstraps a cluster under its node ID, and then restarts Raft with an address.
        if let Some(Some(id)) = self.servers.get(source)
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
        let name = match self.servers.get(source) {
            Some(Some(only))
                if !is_taken(only) && self::port(only).is_none_or(|own| own == port) =>
            {
                only.clone()
            }
            None if !self.shared_sources.contains(source) => source.to_owned(),
            _ => format!("{source}:{port}"),
        };
        if self.listeners.len() < MAX_NAMES {
            self.listeners.insert(key, name.clone());
        }
        name
    }

    fn record_author(&mut self, source: &str, name: &str) {
        if self.servers.len() < MAX_NAMES {
            let only = self.servers.entry(source.to_owned()).or_insert(Some(name.to_owned()));
            only.take_if(|only| only != name);
        }
    }
}
