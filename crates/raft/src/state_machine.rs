//! The state machine: committed values in order, each client's command once (§8).

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

use list::List;

use super::types::Value;

/// The name of a client's session, `C1`, `C2`, ….
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ClientId(pub u16);

impl fmt::Display for ClientId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "C{}", self.0)
    }
}

/// Which command of which client: the same when the client asks again (§8). Printed `C1.3`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ClientSession {
    /// The client.
    pub client: ClientId,
    /// The number of the command, from 1; a client's next command has the next number.
    pub serial: u32,
}

impl fmt::Display for ClientSession {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.client, self.serial)
    }
}

/// The state machine: the values that were applied, and the latest serial number of each client.
///
/// A copy costs nothing until one of the two changes, and then little.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct StateMachine {
    values: List<Value>,
    sessions: Arc<BTreeMap<ClientId, u32>>,
}

impl StateMachine {
    /// The state after these values, without sessions.
    #[must_use]
    pub fn of(values: Vec<Value>) -> Self {
        Self { values: values.into_iter().collect(), sessions: Arc::default() }
    }

    /// The state after these values, and after these latest numbers of clients' commands (§8).
    #[must_use]
    pub fn with_sessions(
        values: impl IntoIterator<Item = Value>,
        sessions: impl IntoIterator<Item = ClientSession>,
    ) -> Self {
        let sessions = sessions.into_iter().map(|it| (it.client, it.serial)).collect();
        Self { values: values.into_iter().collect(), sessions: Arc::new(sessions) }
    }

    /// The latest number of each client's commands (§8).
    pub fn sessions(&self) -> impl ExactSizeIterator<Item = ClientSession> {
        self.sessions.iter().map(|(&client, &serial)| ClientSession { client, serial })
    }

    /// The values that were applied, in order.
    #[must_use]
    pub fn values(&self) -> impl DoubleEndedIterator<Item = &Value> + ExactSizeIterator + Clone {
        self.values.iter()
    }

    /// The values that were applied, without the first `count`.
    pub(super) fn values_from(
        &self,
        count: usize,
    ) -> impl ExactSizeIterator<Item = &Value> + Clone {
        self.values.iter_from(count)
    }

    /// The values, one after the other.
    #[must_use]
    pub fn text(&self) -> String {
        self.values.iter().map(Value::as_str).collect()
    }

    /// Whether this command has been applied, or a later one of the same client (§8).
    #[must_use]
    pub fn has_applied(&self, session: ClientSession) -> bool {
        self.sessions.get(&session.client).is_some_and(|&latest| session.serial <= latest)
    }

    /// Takes a command.
    pub(super) fn apply(&mut self, value: Value) {
        self.values.push(value);
    }

    /// Records that this command of a client has been applied.
    pub(super) fn remember(&mut self, session: ClientSession) {
        let latest = Arc::make_mut(&mut self.sessions).entry(session.client).or_default();
        *latest = session.serial.max(*latest);
    }

    /// A state machine with these sessions and other values: what the last chunk of a snapshot carries.
    pub(super) fn with_values(&self, values: Vec<Value>) -> Self {
        Self { values: values.into_iter().collect(), sessions: self.sessions.clone() }
    }
}
