//! Records the history of client requests and replies, and checks with stateright whether it is
//! linearizable.

use std::collections::BTreeMap;
use std::fmt;

use cluster::{ClientEvent, Event, EventKind, ReadEvent};
use stateright::semantics::{ConsistencyTester, LinearizabilityTester, SequentialSpec};

/// The sequential specification: a list of values that can be appended to and read.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Sequence(String);

/// A client's request.
#[derive(Clone, Debug, PartialEq)]
pub enum Operation {
    Append(String),
    Read,
}

/// The reply to a client's request.
#[derive(Clone, Debug, PartialEq)]
pub enum Response {
    Done,
    Contents(String),
}

impl SequentialSpec for Sequence {
    type Op = Operation;
    type Ret = Response;

    fn invoke(&mut self, operation: &Operation) -> Response {
        match operation {
            Operation::Append(value) => {
                self.0.push_str(value);
                Response::Done
            }
            Operation::Read => Response::Contents(self.0.clone()),
        }
    }
}

/// A client history. Each request has its own client, and each value is written only once.
pub struct History {
    tester: LinearizabilityTester<usize, Sequence>,
    clients: BTreeMap<String, usize>,
    answered: usize,
    lines: Vec<String>,
}

impl History {
    pub fn new() -> Self {
        Self {
            tester: LinearizabilityTester::new(Sequence::default()),
            clients: BTreeMap::new(),
            answered: 0,
            lines: Vec::new(),
        }
    }

    /// Records the client requests and responses among these events.
    pub fn record(&mut self, events: &[Event]) {
        for event in events {
            match &event.kind {
                EventKind::Client(ClientEvent::Requested(_, _, value)) => {
                    self.record_invocation(value.to_string(), Operation::Append(value.to_string()));
                }
                EventKind::Client(ClientEvent::Answered(_, _, value)) => {
                    self.record_response(&value.to_string(), Response::Done)
                }
                EventKind::Client(ClientEvent::Read(id, _, ReadEvent::Requested(_))) => {
                    self.record_invocation(format!("read {id}"), Operation::Read)
                }
                EventKind::Client(ClientEvent::Read(
                    id,
                    _,
                    ReadEvent::Answered(text) | ReadEvent::Stale(text),
                )) => {
                    self.record_response(&format!("read {id}"), Response::Contents(text.clone()));
                }
                _ => {}
            }
        }
    }

    /// Records an invocation. Redirects and retries belong to the original invocation.
    fn record_invocation(&mut self, name: String, operation: Operation) {
        if self.clients.contains_key(&name) {
            return;
        }
        let client = self.clients.len();
        self.lines.push(format!("{name}: {operation:?}"));
        self.clients.insert(name, client);
        self.tester.on_invoke(client, operation).expect("each client sends one request");
    }

    fn record_response(&mut self, name: &str, response: Response) {
        let client = *self.clients.get(name).expect("every response has a request");
        self.lines.push(format!("{name} -> {response:?}"));
        self.answered += 1;
        self.tester.on_return(client, response).expect("each client is answered once");
    }

    /// Returns the number of answered requests.
    pub fn answered(&self) -> usize {
        self.answered
    }

    pub fn is_linearizable(&self) -> bool {
        self.tester.is_consistent()
    }
}

impl fmt::Display for History {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.lines.join("\n"))
    }
}
