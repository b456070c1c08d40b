//! The replicated state machine: a list of values, with client sessions for deduplication (§8).

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

use list::List;

use crate::types::Value;

/// A client's ID, displayed as `C1`, `C2` and so on.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ClientId(pub u16);

impl fmt::Display for ClientId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "C{}", self.0)
    }
}

/// A client ID and a serial number, which together identify a command even if it is retried (§8).
/// Displayed as `C1.3` for client C1's third command.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ClientSession {
    /// The client.
    pub client: ClientId,
    /// The command's serial number. Each client numbers its commands consecutively from 1.
    pub serial: u32,
}

impl fmt::Display for ClientSession {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.client, self.serial)
    }
}

/// The applied values, and the latest serial number of each client.
///
/// Cloning is cheap because clones share their unchanged data.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct StateMachine {
    values: List<Value>,
    sessions: Arc<BTreeMap<ClientId, u32>>,
}

impl StateMachine {
    /// Creates a state machine with the given values and no sessions.
    #[must_use]
    pub fn of(values: Vec<Value>) -> Self {
        Self { values: values.into_iter().collect(), sessions: Arc::default() }
    }

    /// Creates a state machine with the given values and each client's latest command (§8).
    #[must_use]
    pub fn with_sessions(
        values: impl IntoIterator<Item = Value>,
        sessions: impl IntoIterator<Item = ClientSession>,
    ) -> Self {
        let sessions = sessions.into_iter().map(|it| (it.client, it.serial)).collect();
        Self { values: values.into_iter().collect(), sessions: Arc::new(sessions) }
    }

    /// Iterates over each client's latest command (§8).
    pub fn sessions(&self) -> impl ExactSizeIterator<Item = ClientSession> {
        self.sessions.iter().map(|(&client, &serial)| ClientSession { client, serial })
    }

    /// Iterates over the applied values in order.
    pub fn values(&self) -> impl DoubleEndedIterator<Item = &Value> + ExactSizeIterator + Clone {
        self.values.iter()
    }

    /// Iterates over the applied values, skipping the first `count`.
    pub(crate) fn values_from(
        &self,
        count: usize,
    ) -> impl ExactSizeIterator<Item = &Value> + Clone {
        self.values.iter_from(count)
    }

    /// Returns the concatenation of the applied values.
    #[must_use]
    pub fn text(&self) -> String {
        self.values.iter().map(Value::as_str).collect()
    }

    /// Returns whether this command, or a later one from the same client, has been applied (§8).
    #[must_use]
    pub fn has_applied(&self, session: ClientSession) -> bool {
        self.sessions.get(&session.client).is_some_and(|&latest| session.serial <= latest)
    }

    pub(crate) fn apply(&mut self, value: Value) {
        self.values.push(value);
    }

    /// Records that the command identified by `session` has been applied.
    pub(crate) fn record_session(&mut self, session: ClientSession) {
        let latest = Arc::make_mut(&mut self.sessions).entry(session.client).or_default();
        *latest = session.serial.max(*latest);
    }

    /// Returns a state machine with the same sessions as this one, but with the given values. Used
    /// to split a snapshot into chunks and to reassemble it.
    pub(crate) fn with_values(&self, values: Vec<Value>) -> Self {
        Self { values: values.into_iter().collect(), sessions: self.sessions.clone() }
    }
}
