//! Stores a browser tab's room membership, and reads invitations from the URL.
//!
//! A *membership* is the identity that a tab uses to rejoin its room after a reload. When a tab
//! closes, it *offers* its membership by copying it to local storage. The next tab that opens the
//! room can then take over that membership. A presenter's membership is also part of the
//! [saved room](saved_work::rooms), so that it survives a crash of the browser.

use room::{Client, ParticipantId, RoomToken};
use saved_work::StorageArea;
use saved_work::runs::set_displacing;

use crate::storage::links::PRESENTER_FRAGMENT;
use crate::ui::browser::{address, has_touch_screen, query_param, set_fragment, set_query_param};
use crate::ui::storage::Area;

/// The session storage key for the tab's membership.
const TAB_KEY: &str = "raft-workshop-room";

/// The session storage key for what was typed into the form in `index.html`.
const FORM_KEY: &str = "raft-workshop-join-form";

/// The local storage key for the membership that a closed tab has offered.
const CLOSED_TAB_KEY: &str = "raft-workshop-room-left";

/// The query parameter that holds a room's code: `?room=KFRM4T`. If it is empty, the page asks for
/// the code.
pub(crate) const ROOM_PARAM: &str = "room";

/// A stored membership: the room's code, the tab's token, its participant ID, whether it belongs to
/// the presenter, and the index of the displayed group.
///
/// The index is set only if this tab was the conductor. Of the presenter's tabs, the conductor is
/// the one that runs the simulation, so the runs that it has saved are the authoritative ones.
pub(super) type Membership = (String, RoomToken, Option<ParticipantId>, bool, Option<usize>);

/// Saves the membership so that it survives a reload, or clears it.
pub(super) fn save_membership(membership: Option<(&Client, Option<usize>)>) {
    let text = membership.and_then(|(client, group)| {
        let code = client.code().to_owned();
        let membership: Membership =
            (code, client.token(), client.participant_id(), client.is_presenter(), group);
        serde_json::to_string(&membership).ok()
    });
    // If storage is unavailable, the user drops out of the room when they reload the page.
    match text {
        Some(text) => _ = Area::Tab.set(TAB_KEY, &text),
        None => Area::Tab.remove(TAB_KEY),
    }
}

/// Stores the name and the code in the join form, where the loading screen finds them after a reload.
pub(super) fn save_form(name: &str, code: &str) {
    // The code is restored only for the invitation that it was typed for.
    let draft = [name, code, &query_param(ROOM_PARAM).unwrap_or_default()];
    Area::Tab.set(FORM_KEY, &serde_json::to_string(&draft).unwrap_or_default());
}

/// Discards what was typed on the loading screen, which a reload would otherwise restore.
pub(super) fn discard_form() {
    Area::Tab.remove(FORM_KEY);
}

/// Offers this tab's membership to the next tab that opens the room. `is_closed` is `true` if the
/// tab is closing, and `false` if it is only being hidden.
///
/// A hidden tab makes the offer only on a phone, because phones discard hidden tabs without firing
/// an event. On a desktop, the user may want to join the room separately in a second tab.
pub(super) fn offer_membership(is_closed: bool) {
    if let Some(text) = Area::Tab.get(TAB_KEY)
        && (is_closed || has_touch_screen())
    {
        // If storage is unavailable, the user rejoins as a new participant.
        set_displacing(&Area::Shared, CLOSED_TAB_KEY, &text);
    }
}

/// Withdraws the offer when the tab becomes visible again.
pub(super) fn withdraw_offer() {
    if Area::Tab.get(TAB_KEY).is_some() {
        clear_offer();
    }
}

/// Discards the membership that a closed tab has offered.
fn clear_offer() {
    Area::Shared.remove(CLOSED_TAB_KEY);
}

/// Discards the membership that a closed tab has offered, if it is this member's.
pub(super) fn forget_offer(member: &Client) {
    let offered = Area::Shared.get(CLOSED_TAB_KEY);
    let offered = offered.and_then(|text| serde_json::from_str::<Membership>(&text).ok());
    if offered.is_some_and(|(_, token, ..)| token == member.token()) {
        clear_offer();
    }
}

/// Returns the code in the URL, if it has one.
pub(super) fn requested_code() -> Option<String> {
    query_param(ROOM_PARAM).filter(|code| !code.is_empty())
}

/// Takes the membership that a closed tab has offered, if it is for the room with this code.
pub(super) fn take_offered_membership(code: &str) -> Option<Client> {
    let offered = Area::Shared.get(CLOSED_TAB_KEY)?;
    let (stored_code, token, you, is_presenter, _): Membership =
        serde_json::from_str(&offered).ok()?;
    let is_same_room = stored_code.eq_ignore_ascii_case(code);
    is_same_room.then(|| {
        clear_offer();
        Client::returning(token, &stored_code, you, is_presenter)
    })
}

/// Returns a client for the membership that was saved before a reload. If this tab was the
/// conductor, also returns the index of the group that it displayed.
pub(super) fn saved_membership() -> Option<(Client, Option<usize>)> {
    let requested = requested_code();
    let Some(saved) = Area::Tab.get(TAB_KEY) else {
        return Some((take_offered_membership(&requested?)?, None));
    };
    let (code, token, you, is_presenter, group): Membership = serde_json::from_str(&saved).ok()?;
    let is_same_room = requested.is_none_or(|requested| requested.eq_ignore_ascii_case(&code));
    is_same_room.then(|| (Client::returning(token, &code, you, is_presenter), group))
}

/// Returns the link that lets another device join as a presenter. The secret is in the URL
/// fragment, which browsers do not send to servers.
pub(super) fn presenter_link(client: &Client, secret: RoomToken) -> String {
    let page_address = address();
    let address = if client.address().is_empty() { &page_address } else { client.address() };
    let language =
        query_param("lang").map(|it| format!("&lang={}", js_sys::encode_uri_component(&it)));
    let (code, secret, language) =
        (client.code(), String::from(secret), language.unwrap_or_default());
    format!("{address}?{ROOM_PARAM}={code}{language}{PRESENTER_FRAGMENT}{secret}")
}

/// Returns a presenter's client if the page was opened with a [`presenter_link`]. Removes the
/// secret from the URL, because anyone who sees it could control the room.
pub(super) fn client_from_presenter_link(token: RoomToken) -> Option<Client> {
    let hash = web_sys::window()?.location().hash().ok()?;
    let secret = RoomToken::try_from(hash.strip_prefix(PRESENTER_FRAGMENT)?.to_owned());
    set_fragment("");
    let code = query_param(ROOM_PARAM)?;
    set_query_param(ROOM_PARAM, None);
    Some(Client::invited(token, &code, secret.ok()?))
}
