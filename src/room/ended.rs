//! Stores the results of rooms that have ended, because the host deletes such rooms.
//!
//! The results stay in local storage until the user discards them. Session storage has those that
//! this tab shows, so that a reload returns to them. A phone may sleep through the end, so it also
//! stores its results so far whenever its page is hidden.

use room::Client;

use super::membership::{Membership, requested_code};
use crate::ui::browser::{local_storage, session_storage};

/// The key in session storage, and the prefix of the keys in local storage.
const KEY: &str = "raft-workshop-room-ended";

/// The local storage key for a participant's results in a room that was still open.
const INTERIM_KEY: &str = "raft-workshop-room-interim";

fn local_key(code: &str, is_presenter: bool) -> String {
    let role = if is_presenter { "presenter" } else { "participant" };
    format!("{KEY}-{role}-{}", code.to_ascii_uppercase())
}

fn parse(text: &str) -> Option<Client> {
    let ((code, token, you, is_presenter, _), snapshot): (Membership, String) =
        serde_json::from_str(text).ok()?;
    let mut client = Client::returning(token, &code, you, is_presenter);
    client.receive(&snapshot);
    client.room().has_ended.then_some(client)
}

fn serialize(client: &Client) -> Option<String> {
    let (code, you) = (client.code().to_owned(), client.participant_id());
    let membership: Membership = (code, client.token(), you, client.is_presenter(), None);
    serde_json::to_string(&(membership, client.snapshot())).ok()
}

/// Saves the results that this tab shows. Returns `None` if they will not outlast the tab.
pub(super) fn save(client: &Client) -> Option<()> {
    let text = serialize(client)?;
    discard_interim(client);
    // If this fails, the user has to reopen the results after a reload.
    let _ = session_storage().map(|storage| storage.set_item(KEY, &text));
    local_storage()?.set_item(&local_key(client.code(), client.is_presenter()), &text).ok()
}

/// Saves a participant's results so far, replacing those of any earlier room.
pub(super) fn save_interim(client: &Client) {
    if let Some((storage, text)) = local_storage().zip(serialize(client)) {
        // If this fails, the results last only as long as the tab.
        let _ = storage.set_item(INTERIM_KEY, &text);
    }
}

/// Returns the results so far that a participant's browser has saved for this client's room.
pub(super) fn interim(client: &Client) -> Option<Client> {
    let saved = parse(&local_storage()?.get_item(INTERIM_KEY).ok()??)?;
    (!client.is_presenter() && saved.code().eq_ignore_ascii_case(client.code())).then_some(saved)
}

fn discard_interim(client: &Client) {
    if let Some(storage) = local_storage().filter(|_| interim(client).is_some()) {
        // If this fails, they stay until the next room replaces them.
        let _ = storage.remove_item(INTERIM_KEY);
    }
}

/// Returns the results that this tab showed before a reload, unless the URL names another room.
pub(super) fn shown() -> Option<Client> {
    let client = parse(&session_storage()?.get_item(KEY).ok()??)?;
    requested_code().is_none_or(|code| code.eq_ignore_ascii_case(client.code())).then_some(client)
}

/// Returns the stored results of a room, as its presenter or a participant saw them.
pub(super) fn stored(code: &str, is_presenter: bool) -> Option<Client> {
    parse(&local_storage()?.get_item(&local_key(code, is_presenter)).ok()??)
}

/// Returns the codes of the stored rooms that this browser has presented.
pub(super) fn presented() -> Vec<String> {
    let Some(storage) = local_storage() else { return Vec::new() };
    let keys = (0..storage.length().unwrap_or(0)).filter_map(|nth| storage.key(nth).ok()?);
    keys.filter_map(|key| Some(key.strip_prefix(&local_key("", true))?.to_owned())).collect()
}

/// Records that this tab no longer shows any results.
pub(super) fn close() {
    // If this fails, a reload shows them again.
    let _ = session_storage().map(|storage| storage.remove_item(KEY));
}

/// Deletes a room's results.
pub(super) fn discard(client: &Client) {
    close();
    discard_interim(client);
    // If this fails, they are offered again.
    let _ =
        local_storage().map(|it| it.remove_item(&local_key(client.code(), client.is_presenter())));
}
