//! Plays the five game lessons to the end in a *room*, a session that a presenter shares with
//! phones. Each phone has a *seat*: it answers the questions for one server. Along the way, a phone
//! reloads, the presenter's page reloads, and the room's host is killed.

use std::sync::{Mutex, PoisonError};

use serde::Deserialize;
use test_support::programs::Nats;

use crate::catalog::t;
use crate::host::RoomHost;
use crate::page::{LAPTOP, PHONE, Page, REDUCED_MOTION};
use crate::room::{
    enter_room, expect_only_connection_errors, has_question, open_room, room_status,
    wait_for_participants, wait_for_seats, wait_until_in_sync,
};

const GAMES: [&str; 5] = ["game-1", "game-2", "game-3", "game-4", "game-5"];

/// An upper bound on the turns, so that a stuck game ends the test.
const MAX_TURNS: usize = 1_000;

/// A lock that makes these tests run one at a time, so that the second test reuses the first one's
/// eight browsers and their compiled WebAssembly.
static PLAYING: Mutex<()> = Mutex::new(());

/// The state of the presenter's page.
#[derive(PartialEq, Deserialize)]
struct GameTurn {
    lesson: String,
    events: u64,
    /// The number of the server whose player must answer.
    asked: Option<usize>,
    is_over: bool,
}

fn turn(presenter: &Page) -> GameTurn {
    presenter.script(
        "const { lesson = '', events } = document.querySelector('.app').dataset;
         const asked = document.querySelector('[data-server].asked')?.dataset.server;
         const is_over = !!document.querySelector('.plan-sheet');
         return { lesson, events: +events, asked: asked ? +asked.slice(1) : null, is_over };",
        &[],
    )
}

/// Opens the invitation link on a phone. Motion is reduced, because animations on seven phones
/// would use most of the CPU.
fn open_invitation(host: &RoomHost, code: &str) -> Page {
    Page::visit_with_reduced_motion(&host.url, PHONE, &format!("lang=en&room={code}"))
}

/// Joins with five phones and assigns a server to each. Returns the phones in server order.
fn seat_five(host: &RoomHost, presenter: &Page, code: &str) -> [Page; 5] {
    let mut phones = ["Ann", "Bob", "Cem", "Dan", "Eve"]
        .map(|name| enter_room(open_invitation(host, code), name));
    wait_for_participants(presenter, 5);
    presenter.click(t!("room-lots"));
    phones.sort_by_cached_key(|phone| {
        phone.until("the phone has a seat", |page| room_status(page).0 == "seat");
        phone.script::<String>("return document.querySelector('.room-place b').innerText;", &[])
    });
    phones
}

/// Waits until the phone has caught up with the presenter, then picks the first choice of each
/// question. That choice is only sometimes right.
fn guess(phone: &Page, events: u64) {
    phone.until("the phone shows a question", |page| {
        page.script(include_str!("scripts/guess.js"), &[events.into()])
    });
}

/// Plays all games. `prepare` is called with each participant's page once everyone has joined.
fn play_all_games(host: &mut RoomHost, fail_host: fn(&mut RoomHost), prepare: fn(&Page)) {
    let _guard = PLAYING.lock().unwrap_or_else(PoisonError::into_inner);
    let (presenter, code) = open_room(host, "seed=7");
    let phones = seat_five(host, &presenter, &code);
    let spectators = [open_invitation(host, &code), open_invitation(host, &code)];
    spectators[0].throttle_network();
    let spectators = spectators.map(|page| enter_room(page, ""));
    let all: Vec<&Page> = [&presenter].into_iter().chain(&phones).chain(&spectators).collect();
    phones.iter().chain(&spectators).for_each(prepare);
    presenter.emulate_media(REDUCED_MOTION);
    presenter.resize(LAPTOP);
    presenter.go_to(&format!("?lang=en&plan={}", GAMES.join(",")));
    presenter.until("the presenter has rejoined the room", |page| {
        page.body().contains(t!("plan-start")) && room_status(page).0 == "presenter"
    });
    wait_for_seats(&presenter);
    presenter.click(t!("plan-start"));

    let (mut games, mut answers) = (Vec::new(), 0);
    for current in (0..MAX_TURNS).map(|_| turn(&presenter)).take_while(|current| !current.is_over) {
        let Some(phone) = current.asked.map(|server| &phones[server - 1]) else {
            presenter.press(&["PageDown"]);
            continue;
        };
        if games.last() != Some(&current.lesson) {
            wait_until_in_sync(&all);
            phone.until("the phone shows a question", has_question);
            match current.lesson.as_str() {
                "game-2" => {
                    phone.reload();
                    prepare(phone);
                }
                "game-3" => presenter.reload(),
                "game-4" => fail_host(host),
                _ => {}
            }
            presenter.until("the question is still open", |page| turn(page) == current);
            games.push(current.lesson);
        }
        guess(phone, current.events);
        presenter.until("the answer is applied", |page| turn(page).events != current.events);
        answers += 1;
    }
    assert_eq!(games, GAMES);
    assert!(presenter.body().contains(t!("lesson-end")));
    wait_until_in_sync(&all);
    let end = presenter.state();
    assert!(
        end.properties.contains(&("election-safety".to_owned(), false)),
        "game 5 ends with two leaders in one term"
    );
    all.iter().for_each(|page| assert_eq!(page.state().servers, end.servers));
    assert_each_answer_counts_once(&presenter, answers);
    expect_only_connection_errors(&all);
}

fn assert_each_answer_counts_once(presenter: &Page, answers: u32) {
    presenter.click_in_menu(t!("button-room"));
    wait_for_participants(presenter, 7);
    assert!(!presenter.body().contains(t!("room-has-differed")));
    let scores: Vec<(u32, u32)> = presenter.script(
        "return [...document.querySelectorAll('.room-people small')].map((it) => it.innerText.split('/').map(Number));",
        &[],
    );
    let right: u32 = scores.iter().map(|(right, _)| right).sum();
    assert_eq!(scores.iter().map(|(_, all)| all).sum::<u32>(), answers);
    assert!(0 < right && right < answers, "expected both right and wrong guesses: {scores:?}");
}

#[test]
fn with_a_host_that_is_killed_and_restarted() {
    play_all_games(&mut RoomHost::start(), RoomHost::kill_and_restart, |_| ());
}

#[test]
fn with_two_hosts_when_one_is_killed() {
    let nats = Nats::start("games");
    let [mut host, _other] = RoomHost::pair(&nats);
    // Skip layout to save time. The single-host test already covers the phones' layout.
    play_all_games(&mut host, RoomHost::kill, Page::skip_layout);
}
