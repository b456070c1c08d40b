//! Tests that a host either serves a store with a damaged page, or exits with 2 and says what to do.

use std::fs;
use std::path::Path;
use std::process::Command;

use redb::{Database, TableDefinition};
use room::{FromHost, ToHost};
use test_support::programs::TempDir;

use crate::program::host::{Host, Process, ask, eventually, fetch_room, token};

const PAGE_BYTES: usize = 4096;

const STORE: &[u8] = include_bytes!("fixtures/format-2-resumed-playing.rooms");

fn start(store: &[u8]) -> Result<Host, Process> {
    let dir = TempDir::new("damaged-page");
    fs::write(dir.0.join("rooms"), store).expect("the folder is writable");
    Host::try_in_dir(dir, &["--retention-hours", "8760"])
}

/// Returns the contents of a store that redb has closed properly. A host that is killed does not.
fn closed(path: &Path) -> Vec<u8> {
    drop(Database::open(path).expect("the store opens"));
    fs::read(path).expect("the store is readable")
}

fn with_page_filled(store: &[u8], page: usize, byte: u8) -> Vec<u8> {
    let mut store = store.to_vec();
    store[page * PAGE_BYTES..][..PAGE_BYTES].fill(byte);
    store
}

/// Opens a room, which writes to the store. Returns whether the host confirms it.
fn opens_a_room(host: &Host) -> bool {
    let mut presenter = host.connect();
    presenter.send(&ToHost::Open { version: room::PROTOCOL, token: token(9) });
    std::iter::from_fn(|| presenter.receive())
        .any(|reply| matches!(reply, FromHost::Welcome { .. }))
}

#[track_caller]
fn assert_reports_damage(process: &mut Process, context: &str) {
    let status = eventually("the host exits", || process.child.try_wait().ok().flatten());
    let log = eventually("it prints an error", || {
        Some(process.log()).filter(|log| log.contains("error"))
    });
    assert_eq!(status.code(), Some(2), "{context}: {log}");
    assert!(log.contains("rooms: it is damaged") && log.contains("--rooms"), "{context}: {log}");
    assert!(!log.contains("panicked"), "{context}: {log}");
}

#[test]
fn no_damaged_page_aborts_the_host() {
    let mut host = start(STORE).expect("the store is undamaged");
    host.kill();
    let killed = fs::read(host.store()).expect("the store is readable");
    for (name, store, byte) in [("killed", killed, 0), ("closed", closed(&host.store()), 1)] {
        let mut rejections = 0;
        for page in 0..store.len() / PAGE_BYTES {
            let context = format!("page {page} of the {name} store");
            rejections += usize::from(is_rejected(&with_page_filled(&store, page, byte), &context));
        }
        assert!((2..store.len() / PAGE_BYTES).contains(&rejections), "{name}: {rejections}");
    }
}

/// Asserts that a host either works with this store or reports damage. Returns whether it reports damage.
fn is_rejected(store: &[u8], context: &str) -> bool {
    match start(store) {
        Ok(host) if opens_a_room(&host) => return false,
        Ok(mut host) => assert_reports_damage(&mut host.process, context),
        Err(mut process) => assert_reports_damage(&mut process, context),
    }
    true
}

/// Ending a room makes the host rewrite the file, and nothing is written afterwards.
#[cfg(unix)]
#[test]
fn damage_to_a_rewritten_store_never_erases_a_room_in_silence() {
    use super::file_store::end_room_with_guest;

    let mut host = Host::start("damaged-rewrite", &[]);
    let (mut presenter, code) = host.open_room();
    presenter.submit(1, ask(7));
    end_room_with_guest(&host, "Zenobia");
    host.kill();
    assert_damage_loses_nothing(&host, &code, 7);
}

#[test]
fn damage_to_the_last_write_never_loses_an_action_in_silence() {
    let mut host = Host::start("damaged-write", &[]);
    let (mut presenter, code) = host.open_room();
    for id in 1..=3 {
        presenter.submit(id, ask(id));
    }
    host.kill();
    assert_damage_loses_nothing(&host, &code, 3);
}

/// Flips one bit in each page in use, in each of redb's two commits, and in the byte that selects the
/// commit. The host must then either reject the file or have the room's last question.
fn assert_damage_loses_nothing(killed: &Host, code: &str, question: u64) {
    const HEADER_OFFSETS: [usize; 3] = [9, 80, 208];
    let store = fs::read(killed.store()).expect("the store is readable");
    let in_pages = store.chunks(PAGE_BYTES).enumerate().filter_map(|(page, bytes)| {
        Some(page * PAGE_BYTES + bytes.iter().position(|byte| *byte != 0)? + 9)
    });
    let mut rejections = 0;
    for offset in in_pages.chain(HEADER_OFFSETS) {
        let mut damaged = store.clone();
        damaged[offset] ^= 1;
        match start(&damaged) {
            Ok(host) => {
                assert_eq!(
                    fetch_room(&host, code, 1).exam_number(),
                    Some(question),
                    "byte {offset}"
                )
            }
            Err(mut process) => {
                assert_reports_damage(&mut process, &format!("byte {offset}"));
                rejections += 1;
            }
        }
    }
    assert!(rejections >= 2, "{rejections}");
}

#[test]
fn a_kill_during_the_first_start_leaves_a_usable_store() {
    for _ in 0..20 {
        let dir = TempDir::new("first-start");
        let mut command = Command::new(env!("CARGO_BIN_EXE_raft-workshop"));
        let mut process = Process::spawn(
            command.args(["serve", "--port", "0", "--rooms"]).arg(dir.0.join("rooms")),
        );
        // Polling without a pause catches the host in the middle of creating the database.
        let has_data = |name| fs::metadata(dir.0.join(name)).is_ok_and(|file| file.len() > 0);
        while !["rooms", "rooms.rewrite"].into_iter().any(has_data) {
            assert!(matches!(process.child.try_wait(), Ok(None)), "{}", process.log());
        }
        process.kill();
        assert!(opens_a_room(&Host::in_dir(dir, &[])));
    }
}

#[test]
fn a_store_that_is_cut_short_gets_advice() {
    let lengths = (PAGE_BYTES / 2..STORE.len()).step_by(PAGE_BYTES / 2);
    let rejected =
        lengths.filter(|length| is_rejected(&STORE[..*length], &format!("{length} bytes")));
    assert!(rejected.count() > STORE.len() / PAGE_BYTES);
}

#[test]
fn a_database_with_other_tables_or_an_old_header_gets_advice() {
    let dir = TempDir::new("other-tables");
    let database = Database::create(dir.0.join("other")).expect("the folder is writable");
    let transaction = database.begin_write().expect("the database is writable");
    transaction.open_table(TableDefinition::<u64, u64>::new("rooms")).expect("the table is new");
    transaction.commit().expect("the database is writable");
    drop(database);
    assert!(is_rejected(&closed(&dir.0.join("other")), "other types"));

    const REDB_VERSION_OFFSET: usize = 64;
    let mut store = STORE.to_vec();
    store[REDB_VERSION_OFFSET] = 1;
    assert!(is_rejected(&store, "an old version of redb"));
}

#[test]
fn in_a_closed_file_a_damaged_page_within_one_room_spares_the_others() {
    let mut host = Host::start("damaged-room", &[]);
    let (_, healthy) = host.open_room();
    host.kill();
    let database = Database::open(host.store()).expect("the store opens");
    let transaction = database.begin_write().expect("the store is writable");
    let rooms = TableDefinition::<&str, &str>::new("rooms");
    let snapshot = "~".repeat(3 * PAGE_BYTES);
    let mut table = transaction.open_table(rooms).expect("the table exists");
    table.insert("AAAAAA", &*snapshot).expect("the store is writable");
    drop(table);
    transaction.commit().expect("the store is writable");
    drop(database);

    let store = closed(&host.store());
    let page = store.chunks(PAGE_BYTES).position(|page| page == [b'~'; PAGE_BYTES]);
    let damaged = with_page_filled(&store, page.expect("the snapshot fills a page"), 0);
    let host = start(&damaged).expect("the host starts");
    eventually("the room is reported", || host.process.log().contains("AAAAAA").then_some(()));
    assert_eq!(host.join(&healthy, 1).submit(1, ask(1)), 1);
}
