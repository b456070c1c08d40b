//! Tests a role-play game on phones after the presenter's tab has been closed.

use crate::catalog::t;
use crate::host::RoomHost;
use crate::page::Page;
use crate::room::{join, open_room, wait_for_participants};

/// Replaces the wake lock with one that is denied until the page has been tapped, as in Safari, and
/// makes the page lose the lock that it may have.
const DENY_LOCK_UNTIL_TAP: &str = "
    window.locks = 0;
    let wasTapped = false;
    addEventListener('click', () => { wasTapped = true; }, true);
    Object.defineProperty(WakeLockSentinel.prototype, 'released', { value: true });
    navigator.wakeLock.request = async () => {
        if (!wasTapped) throw new DOMException('', 'NotAllowedError');
        window.locks += 1;
        return { released: false };
    };
    document.dispatchEvent(new Event('visibilitychange'));
";

/// Makes the 30 seconds that a group waits for a player pass at once.
const LOSE_PATIENCE: &str = "
    const wait = setTimeout;
    window.setTimeout = (run, ms, ...rest) => wait(run, ms === 30000 ? 0 : ms, ...rest);
";

fn wait_for_screen(phone: &Page, name: &str) {
    let script = "return document.querySelector('.phone')?.dataset.screen ?? '';";
    phone.until(&format!("the phone shows the {name} screen"), |page| {
        page.script::<String>(script, &[]) == name
    });
}

#[test]
fn a_group_continues_without_its_leader_and_a_latecomer_is_offered_that_seat() {
    let host = RoomHost::start();
    let (presenter, code) = open_room(&host, "seed=7");
    let mut phones = Vec::from(["Ann", "Bob"].map(|name| (name, join(&host, &code, name))));
    wait_for_participants(&presenter, 2);
    phones.iter().for_each(|(_, phone)| phone.script(LOSE_PATIENCE, &[]));
    presenter.click(t!("game-title", number = 1, name = t!("game-replication")));
    phones.iter().for_each(|(_, phone)| wait_for_screen(phone, "lots"));
    drop(presenter);
    let server = "return document.querySelector('.phone-big').textContent;";
    phones.sort_by_key(|(_, phone)| phone.script::<String>(server, &[]));
    let (leader, _) = phones.remove(0);
    let (_, follower) = &phones[0];

    follower.script::<()>(DENY_LOCK_UNTIL_TAP, &[]);
    follower.click(t!("game-begin"));
    follower.click(t!("game-skip", name = leader));
    wait_for_screen(follower, "turn");
    assert_eq!(follower.script::<usize>("return locks;", &[]), 1, "only the first tap asks");

    let offer = t!("game-join-as", server = "S1", group = t!("room-group", number = 1));
    join(&host, &code, "Eve").until("S1 is offered", |page| page.body().contains(offer));
}
