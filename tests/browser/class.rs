//! Runs the role-play workshop with one presenter and three phones: the first vote, three games and
//! the summary. The tests of `app-state` press the forward key through the pages in between.

use serde::Deserialize;
use serde_json::json;

use crate::catalog::{lesson, t};
use crate::host::RoomHost;
use crate::page::{LAPTOP, PHONE, Page};
use crate::role_play::{PLAY, groups, titles, wait_for_screen};
use crate::room::{
    enter_room, expect_only_connection_errors, pause_before_key, pause_before_reveal, room_status,
    wait_for_participants,
};

/// The numbers of the games to play. The tests of `role-play` play all five.
const GAMES: [usize; 3] = [1, 4, 5];

/// An upper bound on the key presses, so that a workshop that goes in circles ends the test.
const MAX_PRESSES: usize = 100;

/// What the projector shows.
#[derive(PartialEq, Debug, Deserialize)]
struct Projector {
    /// The label of the button that the forward key stands for.
    next: String,
    /// The content of the lesson's column, which changes with every step.
    lesson: String,
    events: u64,
}

fn projector(presenter: &Page) -> Projector {
    presenter.script(
        "const main = document.querySelector('.lobby .panel-top .main') ?? document.querySelector('.lesson-way .main');
         return {
             next: main?.querySelector('.button-name').textContent ?? '',
             lesson: [...document.querySelectorAll('.lesson-top, .lesson-way, .seat-question')].map((it) => it.outerHTML).join(),
             events: +document.querySelector('.app').dataset.events,
         };",
        &[],
    )
}

fn wait_for_text(page: &Page, text: &str) {
    page.until(text, |page| page.body().contains(text));
}

/// Waits until the projector says that the forward key does this, and presses it.
fn press_for(presenter: &Page, label: &str) {
    presenter.until(label, |page| projector(page).next == label);
    pause_before_key(presenter);
    presenter.press(&["PageDown"]);
}

fn set_asleep(phones: &[Page], is_asleep: bool) {
    for phone in phones {
        phone.script::<()>("window.isAsleep = arguments[0];", &[json!(is_asleep)]);
    }
}

/// Votes on every phone and reveals the answer. In between, the presenter opens the track's link
/// again, then closes the tab and resumes the room from a URL that names neither the plan nor the
/// lesson.
fn vote(presenter: &Page, phones: &[Page], code: &str) {
    for phone in phones {
        wait_for_screen(phone, "vote");
        phone.until("the phone has voted", |page| {
            page.script(
                "const choice = document.querySelector('.choice');
                 if (choice?.ariaPressed === 'false' && !choice.wasClicked) choice.click();
                 if (choice) choice.wasClicked = true;
                 return choice?.ariaPressed === 'true';",
                &[],
            )
        });
    }
    let answered = t!("room-answered", answered = phones.len(), people = phones.len());
    wait_for_text(presenter, answered);
    wait_for_visible_results(presenter);
    let position = presenter.lesson_position();
    presenter.go_to("?lang=en&track=workshop");
    presenter.until("the room continues", |page| page.lesson_position() == position);
    wait_for_text(presenter, answered);
    presenter.script::<()>("addEventListener('pagehide', () => sessionStorage.clear());", &[]);
    presenter.go_to("?lang=en&seed=3");
    presenter.click(t!("room-resume", code = code));
    presenter.until("the lesson is back", |page| page.lesson_position() == position);
    presenter.until("the plan is back", |page| page.count(".lesson-plan") == 1);
    wait_for_text(presenter, answered);
    pause_before_reveal(presenter);
    press_for(presenter, t!("presenter-reveal"));
    for phone in phones {
        phone.until("the phone shows the answer", |page| page.count(".phone .choices .right") == 1);
    }
    wait_for_visible_results(presenter);
}

fn wait_for_visible_results(presenter: &Page) {
    let is_visible =
        "const results = document.querySelector('.room-answers').getBoundingClientRect();
        const text = document.querySelector('.lesson-text').getBoundingClientRect();
        return results.top >= text.top && results.bottom <= text.bottom + 1;";
    presenter.until("the results of the vote are in view", |page| page.script(is_visible, &[]));
}

/// Waits until every group has reached the goal. Until then, each group's card must say what the
/// group is waiting for.
fn watch_game(presenter: &Page) {
    loop {
        let before = groups(presenter);
        assert!(
            !before.is_empty() && !presenter.texts(".game-group-status").contains(&String::new())
        );
        if before.iter().all(|(outcome, _)| outcome == "reached") {
            return;
        }
        presenter.until("a group makes progress", |page| groups(page) != before);
    }
}

/// Starts the game with this number, lets the phones play it, and goes through its discussion.
fn play_game(presenter: &Page, phones: &mut Vec<Page>, number: usize) {
    let title = titles()[number - 1];
    set_asleep(phones, true);
    presenter.press(&["PageDown"]);
    phones.iter().for_each(|phone| wait_for_screen(phone, "lots"));
    match number {
        1 => {
            presenter.until("the game has started", |page| !groups(page).is_empty());
            press_for(presenter, t!("game-discuss"));
            presenter.until("the presenter is warned", |page| page.count(".room-confirm") == 1);
            presenter.press(&["PageUp"]);
            presenter.until("the game goes on", |page| page.count(".room-confirm") == 0);
        }
        4 => drop(phones.pop()),
        5 => presenter.reload(),
        _ => {}
    }
    presenter.until("the projector shows the game", |page| !groups(page).is_empty());
    assert_eq!(presenter.texts("#lobby-title"), [title]);
    set_asleep(phones, false);
    watch_game(presenter);
    press_for(presenter, t!("game-discuss"));
    wait_for_text(presenter, t!("room-discussion", game = title));
    phones.iter().for_each(|phone| wait_for_screen(phone, "discussion"));
    press_for(presenter, if number < 5 { t!("lesson-open-next") } else { t!("room-results") });
    presenter.until("the discussion is over", |page| page.count(".room-discussion") == 0);
}

/// Presses the forward key until it stands for this label.
fn press_until(presenter: &Page, label: &str) {
    for _ in 0..MAX_PRESSES {
        presenter.until("the projector says what comes next", |page| {
            page.count(".lobby") == 0 && !projector(page).next.is_empty()
        });
        let before = projector(presenter);
        if before.next == label {
            return;
        }
        if before.next == t!("presenter-reveal") || presenter.count(".seat-question") > 0 {
            pause_before_reveal(presenter);
        }
        presenter.press(&["PageDown"]);
        presenter.until("the key press has an effect", |page| projector(page) != before);
    }
    panic!("the forward key never stands for “{label}”");
}

/// Skips to the last page of the lesson that leads to a game.
fn skip_to_game(presenter: &Page, number: usize) {
    let slug = format!("game-{number}");
    let last = lesson(&slug).pages.len();
    presenter.script::<()>(
        "history.pushState(null, '', arguments[0]); dispatchEvent(new PopStateEvent('popstate'));",
        &[json!(format!("?lang=en&track=workshop&lesson={slug}&page={last}"))],
    );
    let position = Some((slug, last));
    presenter.until("the last page is open", |page| page.lesson_position() == position);
    press_until(presenter, t!("game-play-on-phones"));
}

#[test]
fn a_clicker_runs_the_workshop_with_three_phones() {
    let host = RoomHost::start();
    let presenter = Page::visit_with_reduced_motion(&host.url, LAPTOP, "lang=en&track=workshop");
    presenter.click(t!("plan-open-room"));
    presenter.until("the room is open", |page| room_status(page).0 == "presenter");
    let code: String = presenter.script("return document.querySelector('.app').dataset.room;", &[]);
    let query = format!("lang=en&room={code}");
    let join = |name| enter_room(Page::visit_with_reduced_motion(&host.url, PHONE, &query), name);
    let mut phones: Vec<Page> = ["Ann", "Борис", "李雷"].map(join).into();
    wait_for_participants(&presenter, phones.len());
    phones.iter().for_each(|phone| phone.script(PLAY, &[]));
    press_for(&presenter, t!("plan-start"));

    press_until(&presenter, t!("presenter-reveal"));
    vote(&presenter, &phones, &code);
    for number in GAMES {
        skip_to_game(&presenter, number);
        play_game(&presenter, &mut phones, number);
    }
    presenter.find("button", t!("room-export"));
    GAMES.iter().for_each(|number| wait_for_text(&presenter, titles()[number - 1]));
    phones.iter().for_each(|phone| wait_for_screen(phone, "result"));
    wait_for_text(&phones[0], t!("room-review"));
    for screen in ["mistake", "turn with result"] {
        let saw =
            |phone: &Page| phone.script("return screens.has(arguments[0]);", &[json!(screen)]);
        assert!(phones.iter().any(saw), "{screen}");
    }
    expect_only_connection_errors(&phones.iter().chain([&presenter]).collect::<Vec<_>>());
}
