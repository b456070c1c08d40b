//! A tab's stored place in a room, and the room requested by the URL.

use room::{Client, ParticipantId, RoomToken};

use crate::shell::links::LEADS;
use crate::ui::browser::{
    address, has_thumbs, local_storage, query_param, session_storage, set_fragment, set_query_param,
};

/// Under which name a tab keeps it.
const KEPT: &str = "raft-workshop-room";

/// Under which name a browser keeps the place of a tab that was closed, or may be: who opens the room again is the same
/// person.
const LEFT: &str = "raft-workshop-room-left";

/// The query parameter that holds a room's code: `?room=KFRM4T`.
pub(super) const IN_ADDRESS: &str = "room";

/// The other query parameters that are copied into the link for the presenter's other device.
const SHARED: [&str; 2] = ["lang", "plan"];

/// The room's code, what proves who the page is and who that is, whether it is the presenter's, and the table on the
/// stage of the page that conducts: the runs that the tab keeps are the room's then.
type KeptPlace = (String, RoomToken, Option<ParticipantId>, bool, Option<usize>);

/// Keeps where this page is in its room, with the table on the stage if it conducts: it comes back after a reload.
pub(super) fn keep(place: Option<(&Client, Option<usize>)>) {
    let Some(storage) = session_storage() else {
        return;
    };
    let text = place.and_then(|(client, table)| {
        let code = client.code().to_owned();
        let place: KeptPlace = (code, client.token(), client.you(), client.is_presenter(), table);
        serde_json::to_string(&place).ok()
    });
    // Where nothing can be kept, a reload leads out of the room.
    let _ = match text {
        Some(text) => storage.set_item(KEPT, &text),
        None => storage.remove_item(KEPT),
    };
}

/// The tab is hidden, or closed if `is_closed`. A phone closes hidden tabs without a word; elsewhere somebody may be in
/// the room with two.
pub(super) fn leave_behind(is_closed: bool) {
    let kept = session_storage().and_then(|storage| storage.get_item(KEPT).ok()?);
    if let (Some(storage), Some(text)) = (local_storage(), kept)
        && (is_closed || has_thumbs())
    {
        // Where nothing can be kept, they come in as somebody new.
        let _ = storage.set_item(LEFT, &text);
    }
}

/// The tab is seen again: nobody else takes its place.
pub(super) fn take_up() {
    if session_storage().is_some_and(|storage| storage.get_item(KEPT) != Ok(None)) {
        forget_left();
    }
}

fn forget_left() {
    if let Some(storage) = local_storage() {
        // Where it can't be removed, the next tab takes the place of this one.
        let _ = storage.remove_item(LEFT);
    }
}

/// Somebody who was in this room with a tab that is closed, once.
pub(super) fn left(code: &str) -> Option<Client> {
    let left = local_storage()?.get_item(LEFT).ok()??;
    let (known, token, you, is_presenter, _): KeptPlace = serde_json::from_str(&left).ok()?;
    let is_it = known.eq_ignore_ascii_case(code);
    is_it.then(|| {
        forget_left();
        Client::returning(token, &known, you, is_presenter)
    })
}

/// The place in a room that this tab had before it was loaded again, and what [`keep`] was told of its stage.
pub(super) fn kept() -> Option<(Client, Option<usize>)> {
    let asked = query_param(IN_ADDRESS);
    let Some(kept) = session_storage()?.get_item(KEPT).ok()? else {
        return Some((left(&asked?)?, None));
    };
    let (code, token, you, is_presenter, table): KeptPlace = serde_json::from_str(&kept).ok()?;
    let is_it = asked.is_none_or(|asked| asked.eq_ignore_ascii_case(&code));
    is_it.then(|| (Client::returning(token, &code, you, is_presenter), table))
}

/// The link by which another page of the presenter comes in. What is behind `#` is sent to nobody.
pub(super) fn link_to_lead(client: &Client, secret: RoomToken) -> String {
    let own = address();
    let address = if client.address().is_empty() { &own } else { client.address() };
    let shared = SHARED.iter().filter_map(|name| Some(format!("&{name}={}", query_param(name)?)));
    let (code, secret) = (client.code(), String::from(secret));
    format!("{address}?{IN_ADDRESS}={code}{}{LEADS}{secret}", shared.collect::<String>())
}

/// Another page of a presenter, if the address has such a link. It does not stay there: whoever sees the address
/// could lead the room.
pub(super) fn invited_to_lead(token: RoomToken) -> Option<Client> {
    let hash = web_sys::window()?.location().hash().ok()?;
    let secret = RoomToken::try_from(hash.strip_prefix(LEADS)?.to_owned());
    set_fragment("");
    let code = query_param(IN_ADDRESS)?;
    set_query_param(IN_ADDRESS, None);
    Some(Client::invited(token, &code, secret.ok()?))
}
