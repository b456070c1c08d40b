//! Plays one short game on the phones while the room's host fails, and exports the results.

use test_support::programs::Nats;

use crate::catalog::t;
use crate::host::RoomHost;
use crate::page::{PHONE, Page};
use crate::role_play::{PLAY, groups, start, titles, wait_for_goals, wait_for_screen};
use crate::room::{
    enter_room, expect_only_connection_errors, export, join, open_room, wait_for_participants,
};

fn play_through_a_failure(host: &mut RoomHost) {
    let (presenter, code) = open_room(host, "seed=7");
    let names = ["李雷", "=1+1"];
    let slow = enter_room(Page::visit(&host.url, PHONE, &format!("lang=en&room={code}")), names[0]);
    slow.throttle_network();
    let phones = [slow, join(host, &code, names[1])];
    wait_for_participants(&presenter, names.len());
    presenter.until("every phone is connected", |page| !page.body().contains(t!("room-offline")));
    start(&presenter, titles()[0]);
    phones.iter().for_each(|phone| wait_for_screen(phone, "lots"));

    // The game cannot finish while only one of the phones plays.
    phones[0].script::<()>(PLAY, &[]);
    host.kill();
    assert_eq!(groups(&presenter)[0].0, "");
    phones[1].script::<()>(PLAY, &[]);
    wait_for_goals(&presenter, 1);

    presenter.click(t!("room-settings"));
    presenter.click(t!("room-end"));
    presenter.click(t!("room-end-confirm"));
    phones.iter().for_each(|phone| wait_for_screen(phone, "result"));
    presenter.reload();
    presenter.click(t!("room-results"));
    // Closing a tab clears its session storage.
    for page in [&presenter, &phones[1]] {
        page.script::<()>("addEventListener('pagehide', () => sessionStorage.clear());", &[]);
        page.reload();
    }
    wait_for_screen(&phones[1], "result");
    presenter.click_in_menu(t!("button-room"));
    let csv = export(&presenter, &code);
    assert!(csv.starts_with('\u{FEFF}') && csv.contains(",\"'=1+1\","), "{csv}");
    for name in names {
        assert!(csv.contains(&format!("{name}\",\"{}\"", titles()[0])), "{csv}");
    }
    expect_only_connection_errors(&[&presenter, &phones[0], &phones[1]]);
}

#[test]
fn with_two_hosts_when_one_is_killed() {
    let nats = Nats::start("games");
    let [mut host, _other] = RoomHost::pair(&nats);
    play_through_a_failure(&mut host);
}
