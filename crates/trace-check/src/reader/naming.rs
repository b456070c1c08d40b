//! Names the server of the lines without a `server` field after their file.
//!
//! A file's name makes two claims: that the file holds one server's lines, and that the other lines call
//! that server by this name. If the first is in doubt, the file's lines are guesses. If the second is,
//! so are the lines of any file that refer to another server.

use std::collections::BTreeSet;

use crate::format::{FileName, LineContent, UNNAMED, word};
use crate::model::observation::{Observation, ObservedEvent, ObservedMessage, ObservedRpc};

/// The servers that the first steps of a file mention.
#[derive(Default)]
pub(super) struct Mentions {
    /// Whether a step has no `server` field.
    has_unnamed_step: bool,
    /// The values of the `server` fields.
    authors: BTreeSet<String>,
    /// The names that steps without that field give their own server.
    own_names: BTreeSet<String>,
    /// The other ends of the messages.
    peers: BTreeSet<String>,
    members: BTreeSet<String>,
    /// All of the above, the votes and the keys of `nextIndex`.
    all: BTreeSet<String>,
}

impl Mentions {
    /// Reads lines until they show that the file has several servers.
    pub(super) fn in_lines(lines: impl Iterator<Item = LineContent>) -> Self {
        let mut mentions = Self::default();
        for line in lines {
            line.observations.iter().for_each(|step| mentions.add(step));
            mentions.own_names.extend(line.metadata.own_name);
            if mentions.authors.len() > 1 {
                break;
            }
        }
        let Self { authors, own_names, peers, members, all, .. } = &mut mentions;
        all.extend([&*authors, own_names, peers, members].into_iter().flatten().cloned());
        mentions
    }

    fn add(&mut self, step: &Observation) {
        match step.server == UNNAMED {
            true => self.has_unnamed_step = true,
            false => _ = self.authors.insert(step.server.clone()),
        }
        // A message that Raft does not define may come from a client.
        let message = own_message(step).filter(|message| message.rpc != ObservedRpc::Other);
        let ends = message.into_iter().flat_map(|message| [&message.from, &message.to]);
        self.peers.extend(ends.filter(|end| **end != step.server).cloned());
        self.members.extend(step.state.members.iter().flatten().cloned());
        self.all.extend(step.state.voted_for.clone().flatten());
        self.all.extend(step.state.next_index.iter().map(|(peer, _)| peer.clone()));
    }
}

/// Returns the message that a step sends or receives. A dropped one may be between any two servers.
fn own_message(step: &Observation) -> Option<&ObservedMessage> {
    step.event.message().filter(|_| !matches!(step.event, ObservedEvent::Lost(_)))
}

/// Returns whether the meaning of a step depends on what its own server is called.
fn depends_on_names(step: &Observation) -> bool {
    step.event.message().is_some()
        || !step.state.members.is_empty()
        || !step.state.next_index.is_empty()
}

/// A file, and the name that its server gets.
struct NamedFile<'a> {
    file: &'a FileName,
    mentions: &'a Mentions,
    server: String,
}

impl NamedFile<'_> {
    /// Returns whether no step names another server as its author.
    fn has_one_author(&self) -> bool {
        self.mentions.authors.iter().all(|author| *author == self.server)
    }

    /// Returns whether the file's own lines show the name, in `server` or in another field.
    fn shows_name(&self) -> bool {
        let Mentions { authors, own_names, .. } = self.mentions;
        authors.union(own_names).eq([&self.server])
    }

    /// Returns whether a line gives the server another name, or has it send a message to itself.
    fn contradicts_name(&self) -> bool {
        let Mentions { own_names, peers, .. } = self.mentions;
        peers.contains(&self.server) || own_names.iter().any(|own| *own != self.server)
    }

    /// Returns whether the file's `members` lack the name.
    fn is_no_member(&self) -> bool {
        !self.mentions.members.is_empty() && !self.mentions.members.contains(&self.server)
    }
}

/// The files of a trace, and what their lines mention together.
struct Evidence<'a> {
    files: Vec<NamedFile<'a>>,
    mentioned: BTreeSet<&'a String>,
}

impl<'a> Evidence<'a> {
    fn new(files: &[(&'a FileName, &'a Mentions)]) -> Self {
        let mentioned: BTreeSet<_> = files.iter().flat_map(|(_, mentions)| &mentions.all).collect();
        // If the lines refer to servers by number, the server in `node2.log` is `2`.
        let is_numbered = mentioned.iter().any(|name| name.parse::<u64>().is_ok());
        let name = |&(file, mentions): &(&'a FileName, &'a Mentions)| {
            let number = file.number().filter(|_| is_numbered);
            let server = number.map_or_else(|| file.own.clone(), |number| number.to_string());
            NamedFile { file, mentions, server }
        };
        Self { files: files.iter().map(name).collect(), mentioned }
    }

    /// Returns the files whose steps take their server from the file's name.
    fn unnamed(&self) -> impl Iterator<Item = &NamedFile<'a>> {
        self.files.iter().filter(|file| file.mentions.has_unnamed_step && file.has_one_author())
    }

    /// Returns whether a file holds the lines of one server, which has no other file.
    fn is_one_servers(&self, own: &NamedFile) -> bool {
        let NamedFile { file, mentions, server } = own;
        let fits_lines = if file.is_named_like_a_server() {
            let is_spelled_alike = |mention: &String| word(mention) == word(server);
            mentions.all.is_empty() || mentions.all.iter().any(is_spelled_alike)
        } else {
            // Any other name may be that of a run or a part, unless the lines use it. Its number may match a
            // server's by chance, so that takes the server's own lines and another file.
            match server.parse::<u64>() {
                Ok(_) => own.shows_name() && self.files.len() > 1,
                Err(_) => self.mentioned.contains(server),
            }
        };
        let has_namesake = self.files.iter().filter(|other| other.server == *server).count() > 1;
        file.is_whole_log() && fits_lines && !own.contradicts_name() && !has_namesake
    }

    /// Returns whether the lines call a file's server by the name that it gets.
    fn confirms_name(&self, own: &NamedFile) -> bool {
        if own.shows_name() {
            return true;
        }
        if self.unnamed().any(|file| file.contradicts_name() || file.is_no_member()) {
            return false;
        }
        let is_named_alike = |other: &NamedFile| {
            word(&other.file.own) == word(&own.file.own) || self.mentioned.contains(&own.server)
        };
        if self.files.iter().any(|other| other.shows_name() && is_named_alike(other)) {
            return true;
        }
        let authors = self.files.iter().flat_map(|file| &file.mentions.authors);
        let writers: BTreeSet<_> = self.unnamed().map(|file| &file.server).chain(authors).collect();
        match writers.len() {
            // No other file refers to the server. Its own lines may do so by position, counting from 0.
            1 => own.server == "0" || self.mentioned.iter().all(|name| *name != "0"),
            // Equal sets rule out that the files are numbered or spelled differently from the servers.
            _ => writers == self.mentioned,
        }
    }
}

/// What a file's name says about its server.
struct FileServer {
    /// The server of the lines without one. There is none if a line names another server.
    name: Option<String>,
    is_one_servers: bool,
    is_name_shown: bool,
    is_name_confirmed: bool,
}

/// The servers that are named after the files of a trace.
pub(super) struct Naming {
    files: Vec<FileServer>,
    /// Whether the lines may call one of them by another name.
    is_ambiguous: bool,
    is_complete: bool,
}

impl Naming {
    pub(super) fn new(files: &[(&FileName, &Mentions)]) -> Self {
        let evidence = Evidence::new(files);
        let judge = |file: &NamedFile| FileServer {
            name: file.has_one_author().then(|| file.server.clone()),
            is_one_servers: evidence.is_one_servers(file),
            is_name_shown: file.shows_name(),
            // A file whose steps begin after the sample has added nothing to the evidence.
            is_name_confirmed: (file.mentions.has_unnamed_step || file.shows_name())
                && evidence.confirms_name(file),
        };
        let is_ambiguous = evidence
            .unnamed()
            .any(|file| evidence.is_one_servers(file) && !evidence.confirms_name(file));
        Self { files: evidence.files.iter().map(judge).collect(), is_ambiguous, is_complete: false }
    }

    /// Returns the server of a file's lines that do not name one.
    pub(super) fn server_of(&self, file: usize) -> Option<&str> {
        self.files[file].name.as_deref()
    }

    /// Marks a line of this file as a guess if it depends on a name that is in doubt.
    pub(super) fn mark(&mut self, file: usize, content: &mut LineContent) {
        self.is_complete |= content.metadata.is_complete;
        let Some(step) = content.observations.first() else { return };
        let (file, is_unnamed) = (&mut self.files[file], content.metadata.is_named_after_file);
        if is_unnamed {
            // The sample was only the start of the file, so a later line can still contradict the name.
            let is_to_itself = own_message(step).is_some_and(|message| message.from == message.to);
            let has_other_name =
                content.metadata.own_name.as_ref().is_some_and(|own| *own != step.server);
            file.is_one_servers &= !has_other_name && !is_to_itself;
            self.is_ambiguous |= file.is_one_servers && !file.is_name_confirmed;
        }
        // In a complete trace, the checker fills in a candidate's vote for itself.
        let assumes_vote = self.is_complete && step.event == ObservedEvent::TimedOut;
        let is_author_guessed = !file.is_one_servers || assumes_vote && !file.is_name_shown;
        if is_unnamed && is_author_guessed || self.is_ambiguous && depends_on_names(step) {
            content.metadata.guess = Some(FileName::guess());
        }
    }
}
