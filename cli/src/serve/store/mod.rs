//! Durable storage for rooms: a local file for one host, or NATS JetStream for several.

mod damage;
mod failure;
mod file;
mod nats;

use std::future;
use std::path::Path;

use anyhow::Result;
use room::{HostConfig, RoomHost, StoreOp};

pub use self::failure::classify;
use self::file::FileStore;
use self::nats::{Event, NatsStore};

/// The room store of one host.
pub enum Store {
    File(FileStore),
    Nats(Box<NatsStore>),
}

impl Store {
    /// Opens or creates a store file.
    ///
    /// # Errors
    /// Fails if the file is unreadable, in use or in a newer format.
    pub fn open_file(path: &Path) -> Result<Self> {
        FileStore::open(path).map(Self::File)
    }

    /// Connects to NATS at one of the comma-separated URLs, and opens or creates the stream.
    ///
    /// # Errors
    /// Fails if NATS or JetStream is unavailable, or the stream is in a newer format.
    pub async fn connect_nats(urls: &str) -> Result<Self> {
        Ok(Self::Nats(Box::new(NatsStore::connect(urls).await?)))
    }

    /// Returns whether other hosts may write to the same rooms.
    pub fn is_shared(&self) -> bool {
        matches!(self, Self::Nats(_))
    }

    /// Builds a host from the stored rooms, skipping any that are unreadable. If any other method
    /// fails, call this one again to recover.
    ///
    /// # Errors
    /// Fails if the store as a whole is unavailable.
    pub async fn load(&mut self, config: &HostConfig) -> Result<RoomHost> {
        let mut host = RoomHost::new(config.clone());
        match self {
            Self::File(store) => store.load(&mut host)?,
            Self::Nats(store) => store.load(&mut host).await?,
        }
        Ok(host)
    }

    /// Makes records durable. Returns `false` if another host wrote to one of their rooms first, in
    /// which case the caller must roll back. Either way, call [`Store::apply_pending`] next.
    ///
    /// # Errors
    /// Fails if the store cannot be written. The caller then cannot know which records were stored.
    pub async fn save(&mut self, records: &[StoreOp]) -> Result<bool> {
        match self {
            _ if records.is_empty() => Ok(true),
            Self::File(store) => store.save(records).map(|()| true),
            Self::Nats(store) => store.save(records).await,
        }
    }

    /// Applies any writes from other hosts that [`Store::save`] came across.
    pub fn apply_pending(&mut self, host: &mut RoomHost) {
        if let Self::Nats(store) = self {
            store.apply_pending(host);
        }
    }

    /// Applies everything that other hosts have written so far.
    ///
    /// # Errors
    /// Fails if the store cannot confirm that the host is up to date.
    pub async fn catch_up(&mut self, host: &mut RoomHost) -> Result<()> {
        match self {
            Self::File(_) => Ok(()),
            Self::Nats(store) => store.catch_up(host).await,
        }
    }

    /// Waits for a notification from another host. This method is cancel safe.
    pub async fn next_event(&mut self) -> Event {
        match self {
            Self::File(_) => future::pending().await,
            Self::Nats(store) => store.next_event().await,
        }
    }

    /// Applies a notification from [`Store::next_event`].
    ///
    /// # Errors
    /// Fails if the notification announces a write that cannot be read.
    pub async fn handle(&mut self, event: Event, host: &mut RoomHost) -> Result<()> {
        match self {
            Self::File(_) => Ok(()),
            Self::Nats(store) => store.handle(event, host).await,
        }
    }

    /// Returns the codes of the rooms that are due for a new snapshot, whether or not they have
    /// changed. A snapshot is due for replacement when it is old or uses an earlier format.
    pub fn take_snapshots_due(&mut self) -> Vec<String> {
        match self {
            Self::File(_) => Vec::new(),
            Self::Nats(store) => store.take_snapshots_due(),
        }
    }

    /// Erases obsolete records and reports this host's connected browsers to the other hosts. Call
    /// it once a second.
    pub async fn maintain(&mut self, host: &RoomHost) {
        match self {
            Self::File(store) => store.erase_deleted_rooms(),
            Self::Nats(store) => store.maintain(host).await,
        }
    }
}
