//! The room: one presenter, phones that are the servers, and others who follow.

use serde_json::json;

use crate::host::RoomsHost;
use crate::page::{Element, Note, PHONE, PROJECTOR, Page, Screen};

/// In the presenter's hand.
const TABLET: Screen = Screen { width: 820, height: 1180, touch: true };

/// A phone that is held sideways.
const SIDEWAYS: Screen = Screen { width: 844, height: 390, touch: true };

/// A page hears of the room half a second late from its next load on, as over a poor network.
const HEARS_LATE: &str = "
    const listen = WebSocket.prototype.addEventListener;
    WebSocket.prototype.addEventListener = function (kind, hear, options) {
        listen.call(this, kind, (event) => setTimeout(() => hear(event), 500), options);
    };
";

/// Of a page in a room: the role, how many events it shows, and the checksum of its cluster.
pub fn shown(page: &Page) -> (String, u64, String) {
    page.script(
        "const it = document.querySelector('.app').dataset;
         return [it.roomRole ?? '', +it.events, it.checksum ?? ''];",
        &[],
    )
}

fn lesson_text(page: &Page) -> String {
    page.script("return document.querySelector('.lesson-text')?.innerText ?? '';", &[])
}

/// A presenter's page whose notes are held, with an open room, and the room's code.
pub fn open_room(host: &RoomsHost, query: &str) -> (Page, String) {
    let page = Page::visit(&host.url, PROJECTOR, &format!("lang=en&{query}"));
    if query.contains("lesson=") {
        page.until("the lesson lies open", |page| !lesson_text(page).is_empty());
    }
    if page.state().mode == "flow" {
        page.click("Hold notes");
    }
    page.click("Room");
    page.click("Open room");
    page.until("the room is open", |page| shown(page).0 == "presenter");
    let code = page.script("return document.querySelector('.app').dataset.room;", &[]);
    (page, code)
}

/// Comes into a room by its link, under this name.
fn join(host: &RoomsHost, code: &str, name: &str) -> Page {
    come_in(Page::visit(&host.url, PHONE, &format!("lang=en&room={code}")), name)
}

pub fn come_in(page: Page, name: &str) -> Page {
    page.find("textbox", "Your name, if you like").type_in(name);
    page.click("Join");
    page.until("it is in the room", |page| !shown(page).0.is_empty());
    page
}

/// A room with two phones in it, whose presenter is back at the table.
fn open_room_for_two(host: &RoomsHost, query: &str) -> (Page, [Page; 2]) {
    let (presenter, code) = open_room(host, query);
    let phones = ["Ann", "Bob"].map(|name| join(host, &code, name));
    wait_for_people(&presenter, 2);
    presenter.click("To the table");
    (presenter, phones)
}

pub fn wait_for_people(presenter: &Page, people: usize) {
    let words = if people == 1 {
        "1 person is here".to_owned()
    } else {
        format!("{people} people are here")
    };
    presenter.until("they are there", |page| page.body().contains(&words));
}

/// Until the presenter has learned from the host who sits where, nobody is asked.
pub fn wait_for_seats(presenter: &Page) {
    presenter.until("the seats are taken", |page| {
        page.script("return !!document.querySelector('[data-seat=taken]');", &[])
    });
}

/// All pages show the same moment of the same run.
pub fn agree(pages: &[&Page]) {
    let now = |page: &Page| {
        let (_, events, checksum) = shown(page);
        (events, checksum)
    };
    pages[0].until("all pages show the same", |first| {
        let first = now(first);
        pages[1..].iter().all(|page| now(page) == first)
    });
}

/// The browser complains of the line that was cut, and of nothing else.
pub fn forgive_the_cut(pages: &[&Page]) {
    for complaint in pages.iter().flat_map(|page| page.complaints()) {
        let is_cut =
            ["WebSocket", "/room", "net::ERR_CONNECTION"].iter().any(|it| complaint.contains(it));
        assert!(is_cut, "{complaint}");
    }
}

pub fn is_asked(page: &Page) -> bool {
    page.script("return !!document.querySelector('.seat-question');", &[])
}

/// Answers what the seat is asked; where more than one thing can be said, the first that is not there yet.
fn answer(page: &Page) {
    let _: () = page.script(
        "for (const question of document.querySelectorAll('.seat-question')) {
             const open = [...question.querySelectorAll('button')].find((it) => !it.disabled);
             if (!question.querySelector('[aria-pressed=true]')) open?.click();
         }",
        &[],
    );
    page.click("Answer");
    page.until("the answer is judged", |page| !is_asked(page));
}

#[test]
fn phones_are_the_servers_whoever_dies_and_returns() {
    let mut host = RoomsHost::start();
    let (presenter, code) = open_room(&host, "servers=3&seed=7");
    let phones: Vec<Page> = ["Ann", "<b>Bob</b>", ""].map(|name| join(&host, &code, name)).into();
    let follower = join(&host, &code, "Eve");
    wait_for_people(&presenter, 4);
    assert!(presenter.body().contains("<b>Bob</b>"), "a name is words and nothing else");
    presenter.click("Send out Eve");
    follower.until("she is out", |page| page.body().contains("not in this room any more"));

    presenter.click("Draw lots");
    for phone in &phones {
        phone.until("it has a server", |page| shown(page).0 == "seat");
    }
    presenter.click("To the table");
    let all: Vec<&Page> = phones.iter().chain([&presenter]).collect();
    wait_for_seats(&presenter);
    presenter.click("Step");
    for round in 0..6 {
        presenter.until("somebody is asked", |_| phones.iter().any(is_asked));
        let asked = phones.iter().find(|phone| is_asked(phone)).expect("one is");
        match round {
            1 => {
                asked.run_first(HEARS_LATE);
                asked.reload();
            }
            2 => host.die_and_return(),
            3 => presenter.reload(),
            _ => {}
        }
        asked.until("it is still asked", is_asked);
        let before = shown(&presenter).1;
        answer(asked);
        presenter.until("the answer has happened", |page| shown(page).1 > before);
        agree(&all);
        // A note goes on when whoever has written it hands it over.
        let has_note = |phone: &Page| {
            phone.script::<bool>(
                "return !!document.querySelector('.room-notes button:not(:disabled)');",
                &[],
            )
        };
        presenter.until("a note can be handed over", |_| phones.iter().any(has_note));
        let writer = phones.iter().find(|phone| has_note(phone)).expect("one has a note");
        let hand = "document.querySelector('.room-notes button:not(:disabled)')?.click();";
        writer.script::<()>(hand, &[]);
    }
    agree(&all);
    forgive_the_cut(&all);
    forgive_the_cut(&[&follower]);
}

/// Comes in by the link for another device of the presenter.
fn add_device(host: &RoomsHost, laptop: &Page) -> Page {
    laptop.click("Second device");
    let link: String =
        laptop.script("return document.querySelector('.room-device .share-link').value;", &[]);
    let (_, rest) = link.split_once('?').expect("it names the room");
    let tablet = Page::visit(&host.url, TABLET, rest);
    tablet.until("it leads as well", |page| shown(page).0 == "presenter");
    let address: String = tablet.script("return location.href;", &[]);
    assert!(!address.contains('#') && !address.contains("room"), "{address}");
    laptop.until("the link is of no use any more", |page| {
        page.script("return !document.querySelector('.room-device');", &[])
    });
    laptop.click("To the table");
    tablet
}

#[test]
fn a_presenter_leads_from_two_devices_and_goes_on_with_one() {
    let host = RoomsHost::start();
    let (laptop, code) = open_room(&host, "servers=3&seed=7");
    let phone = join(&host, &code, "Ann");
    let tablet = add_device(&host, &laptop);
    let step = |page: &Page| {
        let before = shown(&phone).1;
        page.click("Step");
        phone.until("it has happened", |phone| shown(phone).1 > before);
    };
    for _ in 0..2 {
        for page in [&laptop, &tablet] {
            step(page);
            agree(&[&laptop, &tablet, &phone]);
        }
    }
    laptop.run_first(HEARS_LATE);
    laptop.reload();
    laptop.until("it leads again", |page| shown(page).0 == "presenter");
    step(&laptop);
    agree(&[&laptop, &tablet, &phone]);
    drop(laptop);
    step(&tablet);
    agree(&[&tablet, &phone]);
}

#[test]
fn both_devices_of_a_presenter_read_the_same_page() {
    let host = RoomsHost::start();
    let (laptop, _) = open_room(&host, "seed=7&lesson=terms");
    let tablet = add_device(&host, &laptop);
    for page in [&tablet, &tablet, &laptop, &tablet] {
        tablet.until("both read the same", |tablet| {
            let text = lesson_text(tablet);
            !text.is_empty() && text == lesson_text(&laptop)
        });
        let before = lesson_text(page);
        while lesson_text(page) == before {
            // Each thing that a key does has to be seen before the next one: it may take a while.
            let seen = (shown(page), lesson_text(page));
            page.press(&["PageDown"]);
            page.until("something has happened", |page| (shown(page), lesson_text(page)) != seen);
        }
    }
}

#[test]
fn whoever_closes_the_tab_and_opens_the_link_again_is_the_same_person() {
    let host = RoomsHost::start();
    let (presenter, code) = open_room(&host, "servers=3&seed=7");
    let phone = join(&host, &code, "Ann");
    // What a tab keeps is gone with it.
    phone.script::<()>("addEventListener('pagehide', () => sessionStorage.clear());", &[]);
    phone.reload();
    phone.until("it is in the room", |page| {
        !shown(page).0.is_empty() && page.body().contains("Ann")
    });
    wait_for_people(&presenter, 1);
}

#[test]
fn whoever_comes_late_takes_a_free_seat_until_all_follow_again() {
    let host = RoomsHost::start();
    let (presenter, code) = open_room(&host, "servers=3&seed=7");
    let ann = join(&host, &code, "Ann");
    wait_for_people(&presenter, 1);
    presenter.click("Draw lots");
    let bob = join(&host, &code, "Bob");
    let free = bob.find("region", "Servers that nobody plays");
    bob.until("two seats are free", |_| free.buttons().len() == 2);
    free.inside().find("group", "S3").inside().button("Take this seat").click();
    bob.until("he has it", |page| page.body().contains("You are S3"));
    presenter.click("Everybody follows");
    for phone in [&ann, &bob] {
        phone.until("it follows", |page| shown(page).0 == "follower");
    }
}

/// From its next load on, a page hears other checksums than the presenter tells.
const MISHEARS: &str = r#"
    const { get } = Object.getOwnPropertyDescriptor(MessageEvent.prototype, 'data');
    Object.defineProperty(MessageEvent.prototype, 'data', {
        get() { return get.call(this)?.replaceAll?.('"checksum":"', '"checksum":"0'); },
    });
"#;

#[test]
fn a_page_that_differs_tells_its_reader_and_the_presenter() {
    let host = RoomsHost::start();
    let (presenter, code) = open_room(&host, "servers=3&seed=7");
    let phone = join(&host, &code, "Ann");
    phone.run_first(MISHEARS);
    phone.reload();
    phone.until("it says so", |page| page.body().contains("does not show what the room sees"));
    presenter.until("it is told", |page| page.body().contains("their page differed"));
}

fn hand_to_s2(phone: &Page) -> Element<'_> {
    phone.find("button", "Hand over AppendEntries → S2")
}

/// On paper as here: a note that is in the hand lies there until its turn comes.
#[test]
fn a_phone_that_is_too_early_does_not_lead_a_game_off_its_way() {
    let host = RoomsHost::start();
    let (presenter, code) = open_room(&host, "seed=7&lesson=game-1&page=2");
    let phones: Vec<Page> = ["Ann", "Bob", "Eve"].map(|name| join(&host, &code, name)).into();
    wait_for_people(&presenter, 3);
    presenter.click("Draw lots");
    presenter.click("To the table");
    let is_s1 = |phone: &&Page| phone.body().contains("You are S1");
    presenter.until("somebody is S1", |_| phones.iter().any(|phone| is_s1(&phone)));
    let leader = phones.iter().find(is_s1).expect("one is");
    wait_for_seats(&presenter);
    presenter.until("the leader has written its notes", |page| {
        page.press(&["PageDown"]);
        // Whoever leads on before the phones have heard goes past the leader's turn.
        agree(&[page, leader]);
        if page.script("return !!document.querySelector('.sheet.asked[data-server=S1]');", &[]) {
            leader.until("it is asked", is_asked);
            let before = shown(page).1;
            answer(leader);
            page.until("the answer has come", |page| shown(page).1 > before);
            agree(&[page, leader]);
        }
        leader.script("return document.querySelectorAll('.room-notes button').length == 2;", &[])
    });
    let before = shown(&presenter).1;
    hand_to_s2(leader).click();
    leader.until("the note waits", |page| !hand_to_s2(page).is_enabled());
    assert_eq!(hand_to_s2(leader).description(), "It is handed over, and waits for the others.");
    assert_eq!(shown(&presenter).1, before, "the game is not there yet");
    presenter.press(&["PageDown"]);
    presenter.until("S2 is asked", |_| phones.iter().any(is_asked));
    assert!(!presenter.body().contains("Take it back"));
}

#[test]
fn a_question_of_a_lesson_is_put_to_the_room() {
    let host = RoomsHost::start();
    let (presenter, phones) = open_room_for_two(&host, "seed=7&lesson=terms");
    while !presenter.body().contains("Reveal answer") {
        presenter.press(&["PageDown"]);
    }
    presenter.until("the room is asked", |page| {
        page.script("return !!document.querySelector('.room-answers');", &[])
    });
    for (phone, nth) in phones.iter().zip(0..) {
        phone.until("it is asked", |page| {
            page.script("return !!document.querySelector('.choice');", &[])
        });
        phone.script::<()>(
            "document.querySelectorAll('.choice')[arguments[0]].click();",
            &[json!(nth)],
        );
    }
    presenter.until("both have answered", |page| page.body().contains("2 of 2 have answered"));
    assert!(!presenter.body().contains("1\n1"), "nobody sees what others have chosen");
    presenter.click("Reveal answer");
    for phone in &phones {
        phone.until("it sees the answer", |page| {
            page.script("return !!document.querySelector('.choices .right p');", &[])
        });
        phone.resize(Screen { height: 640, ..PHONE });
        let is_above = "const title = document.querySelector('.lesson h2');
            return title.offsetTop + title.scrollHeight <= title.nextElementSibling.offsetTop;";
        phone.until("the title stands above the text", |page| page.script(is_above, &[]));
    }
}

#[test]
fn a_challenge_is_tried_on_phones_and_whoever_finds_the_way_counts() {
    let host = RoomsHost::start();
    let (presenter, [ann, bob]) = open_room_for_two(&host, "seed=7&lesson=challenges");
    let words = |page: &Page, words: &str| page.until(words, |page| page.body().contains(words));
    words(&presenter, "0 of 2 have done it");
    let hand_over = |page: &Page, from: &str, to: &str| {
        let lies_there = |note: &&Note| (note.from.as_str(), note.to.as_str()) == (from, to);
        let what = format!("a note from {from} to {to}");
        let note = page.wait(&what, |state| state.notes.iter().find(lies_there).map(|it| it.id));
        page.choose(note);
        page.note(note).button("Deliver").click();
    };
    // To be shown a step of the way does not count.
    bob.resize(SIDEWAYS);
    bob.click("Try it yourself");
    bob.resize(PHONE);
    bob.click("Next step");
    ann.click("Try it yourself");
    ann.choose_server("S3");
    ann.server("S3").button("Time out").click();
    for phone in [&bob, &ann] {
        hand_over(phone, "S3", "S1");
        hand_over(phone, "S1", "S3");
        phone.wait_until("S3 leads", |state| state.leader().is_some());
    }
    words(&ann, "You have done it");
    words(&presenter, "1 of 2 have done it");
    presenter.press(&["PageDown"]);
    agree(&[&presenter, &ann, &bob]);
    assert!(presenter.body().contains("1 of 2 have done it"));
    presenter.press(&["j"]);
    words(&presenter, "1/1");
}

/// What the exam says in the middle of the page.
fn exam(page: &Page) -> String {
    page.script("return document.querySelector('.exam')?.innerText ?? '';", &[])
}

#[test]
fn the_exam_is_put_to_the_room_from_either_device_and_scored() {
    let host = RoomsHost::start();
    let (laptop, code) = open_room(&host, "seed=7");
    let [ann, bob] = ["Ann", "Bob"].map(|name| join(&host, &code, name));
    wait_for_people(&laptop, 2);
    let tablet = add_device(&host, &laptop);
    tablet.press(&["o"]);
    let asks = "Who can win the next election?";
    let all = [&laptop, &tablet, &ann, &bob];
    for page in all {
        page.until("the room is asked", |page| exam(page).contains(asks));
    }
    for (phone, servers) in [(&ann, &["S1", "S2"][..]), (&bob, &["S3"])] {
        servers.iter().for_each(|server| phone.click(server));
        phone.click("That’s my answer");
        phone.until("the answer is in", |page| exam(page).contains("Your answer is in"));
    }
    ann.reload();
    ann.until("the answer is still in", |page| exam(page).contains("Your answer is in"));
    let marked = "return [...document.querySelectorAll('.exam [aria-pressed=true]')].map((it) => it.innerText);";
    assert_eq!(ann.script::<Vec<String>>(marked, &[]), ["S1", "S2"]);
    let late = join(&host, &code, "Eve");
    late.until("she is asked as well", |page| exam(page).contains(asks));
    // Whoever looks for the code of the room in between comes back to the question.
    laptop.press(&["j"]);
    laptop.until("the code is there", |page| page.body().contains("3 people are here"));
    laptop.press(&["j"]);
    laptop.until("two have answered", |page| exam(page).contains("2 of 3 have answered"));
    assert!(!exam(&laptop).contains("Right:"), "nothing is given away");

    laptop.click("Reveal answer");
    tablet.until("both devices show it", |page| exam(page).contains("1 of 2 got it right"));
    ann.until("she was right", |page| exam(page).contains("Right: S1, S2."));
    bob.until("he was not", |page| exam(page).contains("Not so. It is: S1, S2."));
    assert!(!bob.find("button", "S1").is_enabled());
    tablet.click("Next question");
    for page in all {
        page.until("the next one is asked", |page| {
            exam(page).contains("Can their logs look like this?")
        });
    }
    tablet.press(&["Escape"]);
    for page in all {
        page.until("all are at the table", |page| exam(page).is_empty());
    }
    laptop.press(&["j"]);
    laptop.until("the score board has it", |page| page.body().contains("1/1"));
    laptop.click("Scores");
    laptop.until("it is switched off", |page| !page.body().contains("1/1"));
}

#[test]
fn a_wrong_code_and_a_page_without_a_host_are_told() {
    let host = RoomsHost::start();
    let page = Page::visit(&host.url, PHONE, "lang=en&room=AAAAAA");
    page.click("Join");
    page.until("it is told", |page| page.body().contains("There is no such room"));
    page.click("Go on without the room");
    page.until("the page is as usual", |page| page.body().contains("Crash leader"));
    let page = Page::open("lang=en");
    page.click("Room");
    page.click("Open room");
    page.until("it says what to start", |page| page.body().contains("raft-workshop serve --lan"));
    forgive_the_cut(&[&page]);
}
