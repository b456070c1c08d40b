//! The room store for a single host: one redb database file.

use std::fs::{self, File, OpenOptions, TryLockError};
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, anyhow, ensure};
use redb::{Database, ReadableDatabase, ReadableTable, TableDefinition, WriteTransaction};
use room::{RoomHost, StoreOp};

use super::damage::{damaged, exit_if_damaged};
use super::failure::set_aside;
use crate::output::print_diagnostic;
use crate::serve::clock::now_ms;

/// The current file format. Format 1 has the same room tables but no [`META`] table. The host migrates
/// the records of formats 1 and 2 as it reads them.
const FORMAT: u64 = 3;

/// Each room's latest snapshot, keyed by room code.
const ROOMS: TableDefinition<&str, &str> = TableDefinition::new("rooms");

/// The log entries that follow each room's snapshot, keyed by room code and entry number.
const ENTRIES: TableDefinition<(&str, u64), &str> = TableDefinition::new("entries");

const META: TableDefinition<&str, u64> = TableDefinition::new("meta");

/// The [`META`] key under which the file's format version is stored.
const FORMAT_KEY: &str = "format";

/// The [`META`] key that is set when the file needs to be rewritten because its free database pages
/// may still contain data from a deleted room.
const NEEDS_ERASE_KEY: &str = "needs-erase";

/// A scratch table for [`check_writable`].
const PROBE: TableDefinition<(), &[u8]> = TableDefinition::new("probe");

/// The size of the test write that is made after a failure. It is several times the size of the
/// largest action. With a smaller test, the host could resume on a nearly full disk and immediately
/// fail again.
const PROBE_BYTES: usize = 256 << 10;

/// The cache can be small because the host keeps every room in memory.
const CACHE_BYTES: usize = 8 << 20;

/// The pause between two rewrites of the file, as a multiple of the last rewrite's duration.
/// Rewriting blocks the host, so the host must spend only a small fraction of its time on it.
const ERASE_PAUSE_FACTOR: u32 = 10;

const ERASE_RETRY_DELAY: Duration = Duration::from_secs(60);

/// A store that keeps rooms in a local file.
pub struct FileStore {
    /// The file's path as the user gave it, for messages.
    name: PathBuf,
    /// The file's path with symbolic links resolved, so that a rewrite replaces the actual file and
    /// not a link to it.
    path: PathBuf,
    /// The open database, or `None` after a failed write. Once an I/O error has occurred, redb
    /// rejects all further use of the handle.
    database: Option<Database>,
    needs_erase: bool,
    next_erase: Instant,
}

impl FileStore {
    /// Opens or creates the file, and migrates it to the current format.
    ///
    /// # Errors
    /// Fails if the file is unreadable, damaged, in use or in a newer format.
    pub fn open(path: &Path) -> Result<Self> {
        Self::open_as(path, path)
    }

    /// Opens the file at `path`, and calls it `name` in messages.
    fn open_as(path: &Path, name: &Path) -> Result<Self> {
        let open = || -> Result<Self> {
            let file = open_file(path)?;
            let path = fs::canonicalize(path)?;
            let database = match create_if_empty(file, &path)? {
                Some(database) => database,
                None => open_database(&path)?,
            };
            let needs_erase = migrate(&database, name)?;
            sync_directory(&path);
            let (name, next_erase) = (name.to_owned(), Instant::now());
            Ok(Self { name, path, database: Some(database), needs_erase, next_erase })
        };
        exit_if_damaged(name, open).with_context(|| format!("cannot open {}", name.display()))
    }

    /// Loads every room into `host`, first reopening the file if a write has failed.
    pub fn load(&mut self, host: &mut RoomHost) -> Result<()> {
        let database = match self.database.take() {
            Some(database) => database,
            None => {
                let reopened = Self::open_as(&self.path, &self.name)?;
                self.needs_erase = reopened.needs_erase;
                let database = reopened.database.context("the store is closed")?;
                self.access("write to", database, check_writable)?
            }
        };
        self.database = Some(self.access("read", database, |database| read_rooms(database, host))?);
        Ok(())
    }

    /// Writes the records atomically and syncs them to disk.
    pub fn save(&mut self, records: &[StoreOp]) -> Result<()> {
        let database = self.database.take().context("the store is closed")?;
        let write = |database: &Database| write_records(database, records);
        self.database = Some(self.access("write to", database, write)?);
        self.needs_erase |= records.iter().any(|record| matches!(record, StoreOp::Delete { .. }));
        Ok(())
    }

    /// Erases the leftover data of deleted rooms from the file. redb frees pages without
    /// overwriting them, so we copy the remaining rooms to a new file and rename it over the old
    /// one.
    pub fn erase_deleted_rooms(&mut self) {
        let start = Instant::now();
        let is_due = self.needs_erase && start >= self.next_erase;
        let Some(database) = self.database.as_ref().filter(|_| is_due) else { return };
        match exit_if_damaged(&self.name, || replace(&self.path, |copy| copy_rooms(database, copy)))
        {
            Ok(rewritten) => {
                // Closing the old database writes to it.
                exit_if_damaged(&self.name, || self.database = Some(rewritten));
                self.needs_erase = false;
                self.next_erase = Instant::now() + start.elapsed() * ERASE_PAUSE_FACTOR;
            }
            Err(error) => {
                self.next_erase = Instant::now() + ERASE_RETRY_DELAY;
                print_diagnostic(format_args!(
                    "warning: cannot erase ended rooms from {}, retrying in a minute: {error:#}",
                    self.name.display()
                ));
            }
        }
    }

    /// Runs an operation, and returns the database. If it fails, closes the database and names the file.
    fn access(
        &self,
        verb: &str,
        database: Database,
        operation: impl FnOnce(&Database) -> Result<(), redb::Error>,
    ) -> Result<Database> {
        let result = exit_if_damaged(&self.name, || operation(&database).map(|()| database));
        result
            .map_err(convert_error)
            .with_context(|| format!("cannot {verb} {}", self.name.display()))
    }
}

/// Converts a redb error. If it wraps an I/O error, we return the inner error so that callers can
/// recognize a full disk.
fn convert_error(error: impl Into<redb::Error>) -> anyhow::Error {
    match error.into() {
        redb::Error::Corrupted(detail) => damaged(detail),
        redb::Error::Io(error) if error.kind() == ErrorKind::InvalidData => damaged(error),
        redb::Error::Io(error) if error.kind() == ErrorKind::UnexpectedEof => {
            damaged("it is too short")
        }
        error @ (redb::Error::UpgradeRequired(_)
        | redb::Error::TableDoesNotExist(_)
        | redb::Error::TableIsMultimap(_)
        | redb::Error::TableTypeMismatch(_)
        | redb::Error::TypeDefinitionChanged(_)) => damaged(error),
        redb::Error::Io(error) => error.into(),
        redb::Error::DatabaseAlreadyOpen => {
            anyhow!("another raft-workshop is using it; choose another file with --rooms")
        }
        error => error.into(),
    }
}

/// Opens or creates a file. A new one is readable only by its owner, because it holds names and tokens.
fn open_file(path: &Path) -> io::Result<File> {
    let mut options = OpenOptions::new();
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    options.write(true).create(true).truncate(false).open(path)
}

fn open_database(path: &Path) -> Result<Database> {
    open_file(path)?;
    Database::builder().set_cache_size(CACHE_BYTES).create(path).map_err(convert_error)
}

/// Replaces an empty file with a new store. redb takes several writes to create a database, and a
/// crash between them would leave a file that looks damaged.
///
/// An empty file that cannot be replaced, such as one that is mounted into a container, is filled in place.
/// Returns `None` if the file is not empty.
fn create_if_empty(file: File, path: &Path) -> Result<Option<Database>> {
    // The lock keeps a second host from replacing the new store. Some file systems have no locks.
    if matches!(file.try_lock(), Err(TryLockError::WouldBlock)) {
        return Err(convert_error(redb::Error::DatabaseAlreadyOpen));
    }
    if fs::metadata(path)?.len() > 0 {
        return Ok(None);
    }
    let create = |database: &Database| {
        let transaction = database.begin_write()?;
        initialize(&transaction, false)?;
        commit(database, transaction)
    };
    if let Ok(database) = replace(path, create) {
        return Ok(Some(database));
    }
    // redb takes its own lock.
    let _ = file.unlock();
    let database =
        Database::builder().set_cache_size(CACHE_BYTES).create(path).map_err(redb::Error::from);
    let created = database.and_then(|database| create(&database).map(|()| database));
    if matches!(&created, Err(error) if !matches!(error, redb::Error::DatabaseAlreadyOpen)) {
        // On a full disk, for example, the next start must not find half a store.
        let _ = file.set_len(0);
    }
    created.map(Some).map_err(convert_error)
}

/// Commits a transaction so that it cannot be lost unnoticed.
///
/// redb keeps its last two commits, and silently opens the older one if the newer one is damaged. An
/// empty second commit gives both the same data, so the file either opens whole or is rejected.
/// redb's two-phase commit also takes two syncs, but it rejects files that this can still open, and
/// it leaves unprotected the bit that selects the commit.
fn commit(database: &Database, transaction: WriteTransaction) -> Result<(), redb::Error> {
    transaction.commit()?;
    Ok(database.begin_write()?.commit()?)
}

/// Upgrades a database to the current format. Returns whether it may still contain data from
/// deleted rooms.
fn migrate(database: &Database, path: &Path) -> Result<bool> {
    let transaction = database.begin_write().map_err(convert_error)?;
    let has_tables = transaction.list_tables().map_err(convert_error)?.next().is_some();
    let format = read_meta(&transaction, FORMAT_KEY).map_err(convert_error)?;
    if let Some(format) = format {
        ensure!(
            format <= FORMAT,
            "it has format {format}, but this version supports only up to {FORMAT}; upgrade \
             raft-workshop or choose another file with --rooms"
        );
        let needs_erase =
            read_meta(&transaction, NEEDS_ERASE_KEY).map_err(convert_error)?.is_some();
        if format < FORMAT {
            initialize(&transaction, needs_erase).map_err(convert_error)?;
            commit(database, transaction).map_err(convert_error)?;
        }
        return Ok(needs_erase);
    }
    // A format 1 file may still contain data from deleted rooms, and it was created world-readable.
    initialize(&transaction, has_tables).map_err(convert_error)?;
    commit(database, transaction).map_err(convert_error)?;
    if let Err(error) = restrict_to_owner(path) {
        print_diagnostic(format_args!("warning: cannot make {} private: {error}", path.display()));
    }
    Ok(has_tables)
}

fn read_meta(transaction: &WriteTransaction, key: &str) -> Result<Option<u64>, redb::Error> {
    Ok(transaction.open_table(META)?.get(key)?.map(|value| value.value()))
}

/// Creates any missing tables and records the format.
fn initialize(transaction: &WriteTransaction, needs_erase: bool) -> Result<(), redb::Error> {
    transaction.open_table(ROOMS)?;
    transaction.open_table(ENTRIES)?;
    let mut meta = transaction.open_table(META)?;
    meta.insert(FORMAT_KEY, FORMAT)?;
    if needs_erase {
        meta.insert(NEEDS_ERASE_KEY, 1)?;
    }
    Ok(())
}

#[cfg(unix)]
fn restrict_to_owner(path: &Path) -> io::Result<()> {
    fs::set_permissions(path, std::os::unix::fs::PermissionsExt::from_mode(0o600))
}

#[cfg(not(unix))]
fn restrict_to_owner(_path: &Path) -> io::Result<()> {
    Ok(())
}

fn read_rooms(database: &Database, host: &mut RoomHost) -> Result<(), redb::Error> {
    let transaction = database.begin_read()?;
    let entries = transaction.open_table(ENTRIES)?;
    for room in transaction.open_table(ROOMS)?.iter()? {
        let (code, snapshot) = room?;
        let code = code.value();
        let log = entries.range((code, 0)..=(code, u64::MAX))?.collect::<Result<Vec<_>, _>>()?;
        let log = log.iter().map(|(_, entry)| entry.value());
        if host.restore(now_ms(), code, snapshot.value(), log).is_err() {
            set_aside(host, code);
        }
    }
    Ok(())
}

fn write_records(database: &Database, records: &[StoreOp]) -> Result<(), redb::Error> {
    let transaction = database.begin_write()?;
    {
        let mut rooms = transaction.open_table(ROOMS)?;
        let mut entries = transaction.open_table(ENTRIES)?;
        for record in records {
            let code = record.code();
            match record {
                StoreOp::Entry { number, text, .. } => {
                    entries.insert((code, *number), &**text)?;
                    continue;
                }
                StoreOp::Room { text, .. } => drop(rooms.insert(code, &**text)?),
                StoreOp::Delete { .. } => {
                    rooms.remove(code)?;
                    transaction.open_table(META)?.insert(NEEDS_ERASE_KEY, 1)?;
                }
            }
            entries.retain_in((code, 0)..=(code, u64::MAX), |_, _| false)?;
        }
    }
    commit(database, transaction)
}

/// Checks that the disk accepts writes again.
fn check_writable(database: &Database) -> Result<(), redb::Error> {
    let transaction = database.begin_write()?;
    transaction.open_table(PROBE)?.insert((), &*vec![0; PROBE_BYTES])?;
    transaction.commit()?;
    let transaction = database.begin_write()?;
    transaction.delete_table(PROBE)?;
    Ok(transaction.commit()?)
}

/// Fills a temporary database and then renames it to `path`. A crash at any point leaves either the
/// old file or the complete new one. The new one is locked before it is renamed, so no other host can
/// open it in between.
fn replace(
    path: &Path,
    fill: impl FnOnce(&Database) -> Result<(), redb::Error>,
) -> Result<Database> {
    let temporary = path.with_added_extension("rewrite");
    match fs::remove_file(&temporary) {
        Err(error) if error.kind() != ErrorKind::NotFound => return Err(error.into()),
        _ => {}
    }
    let write = || -> Result<Database> {
        let database = open_database(&temporary)?;
        fill(&database).map_err(convert_error)?;
        fs::rename(&temporary, path)?;
        sync_directory(path);
        Ok(database)
    };
    write().inspect_err(|_| drop(fs::remove_file(&temporary)))
}

/// Copies the records without parsing them, so that unreadable rooms are preserved too.
fn copy_rooms(source: &Database, target: &Database) -> Result<(), redb::Error> {
    let (source, transaction) = (source.begin_read()?, target.begin_write()?);
    initialize(&transaction, false)?;
    {
        let mut rooms = transaction.open_table(ROOMS)?;
        for room in source.open_table(ROOMS)?.iter()? {
            let (code, snapshot) = room?;
            rooms.insert(code.value(), snapshot.value())?;
        }
        let mut entries = transaction.open_table(ENTRIES)?;
        for entry in source.open_table(ENTRIES)?.iter()? {
            let (key, text) = entry?;
            entries.insert(key.value(), text.value())?;
        }
    }
    commit(target, transaction)
}

/// Makes a file's directory entry durable. Errors are ignored because Windows and some network file
/// systems cannot sync a directory.
fn sync_directory(file: &Path) {
    if let Some(Ok(directory)) = file.parent().map(File::open) {
        let _ = directory.sync_all();
    }
}
