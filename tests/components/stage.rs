//! The table: walls, votes at a candidate's edge, notes that broke, captions.

use app_state::{Action, AppState, ClockAction, ClusterAction, UiAction};
use cluster::{Command, Settings};
use test_support::{s, servers};

use super::draw::{self, Drawn, name, words};
use super::sessions::{does, fresh, with_leader};

fn draw(session: &AppState) -> Drawn {
    draw::page(session)
}

#[test]
fn a_split_has_a_wall_between_neighbors_on_different_sides() {
    let walls = |sides: &[&[usize]]| {
        let sides = sides.iter().map(|side| servers(side)).collect();
        draw(&does(fresh(6), [ClusterAction::Do(Command::Split(sides))])).all("line.wall").len()
    };
    assert_eq!(draw(&fresh(6)).all("line.wall").len(), 0);
    assert_eq!(walls(&[&[1, 2, 3]]), 2, "one straight wall");
    assert_eq!(walls(&[&[1, 2], &[3, 4], &[5, 6]]), 3);
    assert_eq!(walls(&[&[1, 3, 5]]), 6);
}

#[test]
fn a_link_that_is_cut_is_a_cut_line_with_its_direction() {
    let label =
        |session: &AppState| draw(session).one(".table").attr("aria-label").map(str::to_owned);
    let cut = does(fresh(5), [ClusterAction::Do(Command::Cut(s(2), s(1)))]);
    let drawn = draw(&cut);
    assert_eq!((drawn.all("line.wall").len(), drawn.all(".cut-head").len()), (1, 1));
    assert!(drawn.has(".cut.one-way[data-cut=S2-S1]"));
    assert_eq!(label(&cut).as_deref(), Some("The table. S2 → S1 was cut"));
    let both = does(cut, [ClusterAction::Do(Command::Cut(s(1), s(2)))]);
    let drawn = draw(&both);
    assert_eq!((drawn.all("line.wall").len(), drawn.all(".cut-head").len()), (2, 0));
    assert!(drawn.has(".cut.both-ways[data-cut=S1-S2]"));
    let healed = does(both, [ClusterAction::Do(Command::Heal)]);
    assert!(!draw(&healed).has(".cut"));
}

#[test]
fn a_candidate_s_votes_stand_in_the_direction_of_each_peer() {
    let session = does(fresh(5), [ClockAction::ToggleHold, ClockAction::Step]);
    let drawn = draw(&session);
    assert_eq!(drawn.all(".pip").len(), 4);
    assert_eq!(drawn.all(".pip.open").len(), 4);
    let session = does(session, [ClockAction::Step]);
    assert_eq!(draw(&session).words(".pip.under-way text"), "…");
    let vote = session.cluster().network().envelopes().last().expect("the vote").id;
    let session = does(session, [ClusterAction::Deliver(vote)]);
    assert_eq!(draw(&session).words(".pip.have text"), "✓");
    let (led, _) = with_leader(5);
    assert!(!draw(&led).has(".pip"));
}

#[test]
fn a_note_that_was_lost_lies_there_in_pieces_for_a_while() {
    let session = does(
        fresh(3),
        [
            Action::Clock(ClockAction::PlayPause),
            Action::Cluster(ClusterAction::Do(Command::Timeout(s(1)))),
        ],
    );
    let note = session.cluster().network().envelopes()[0].id;
    let session = does(session, [ClusterAction::Do(Command::Drop(note))]);
    let drawn = draw(&session);
    assert_eq!(drawn.words(".pieces"), "✗");
    assert!(!drawn.has(&format!("[data-note=\"{}\"]", note.0)));
    let later = session.cluster().now() + 20_000;
    let session = does(session, [ClockAction::PlayPause, ClockAction::Tick(later)]);
    assert!(!draw(&session).has(".pieces"));
}

#[test]
fn a_server_s_sheet_says_what_just_happened_to_it() {
    let session = does(fresh(5), [ClockAction::Step]);
    let drawn = draw(&session);
    let captions: Vec<String> =
        drawn.all_words(".sheet-caption").into_iter().filter(|text| !text.is_empty()).collect();
    assert_eq!(captions.len(), 1, "{captions:?}");
    assert!(captions[0].contains("candidate"), "{captions:?}");
    assert_eq!(drawn.all("[data-server] .sheet-term.changed").len(), 1);
}

/// Faster than one can read there are none.
#[test]
fn captions_do_not_flicker() {
    let running = does(fresh(5), [ClockAction::Tick(300_000)]);
    let captions = |session: &AppState| {
        draw(session).all_words(".sheet-caption").iter().filter(|text| !text.is_empty()).count()
    };
    assert!(captions(&running.clone().at_slowness(100)) > 0);
    assert_eq!(captions(&running.clone().at_slowness(1)), 0);
    let paused = does(running.at_slowness(1), [ClockAction::PlayPause]);
    assert!(captions(&paused) > 0, "who pauses wants to know");
}

/// Where nobody could read them, notes are patches of color, with the same hooks and the same name.
#[test]
fn notes_that_nobody_could_read_have_no_words() {
    const FIRST: &str = "article[data-note=\"1\"]";
    let session = does(fresh(3), [ClusterAction::Do(Command::Timeout(s(1)))]);
    let moving = does(session, [ClockAction::Animate(true)]);
    let fast = moving.clone().at_slowness(1);
    let (slow, drawn) = (draw(&moving), draw(&fast));
    assert_eq!(drawn.all("article.patch[data-note]").len(), 2);
    assert!(drawn.all_words("article").iter().all(String::is_empty));
    assert_eq!(drawn.attr(FIRST, "aria-label"), slow.attr(FIRST, "aria-label"));
    assert!(!slow.has(".patch") && slow.all_words("article")[0].contains("RequestVote"));
    let paused = draw(&does(fast, [ClockAction::PlayPause]));
    assert!(!paused.has(".patch") && paused.has("article button"));
}

#[test]
fn a_clock_that_stands_can_be_seen_to_stand() {
    let session = fresh(3);
    assert!(!draw(&session).has(".still"));
    let paused = draw(&does(session.clone(), [ClockAction::PlayPause]));
    assert_eq!(paused.attr(".still", "aria-hidden"), Some("true"));
    assert!(draw(&does(session, [ClockAction::ToggleHold])).has(".still"));
}

#[test]
fn notes_can_be_acted_on_where_nothing_moves() {
    let session = does(fresh(3), [ClusterAction::Do(Command::Timeout(s(1)))]);
    let shown = |session: &AppState| draw(session).all(".note-actions").len();
    // Whoever prefers that nothing moves sees notes stand while the clock runs.
    assert_eq!(shown(&session), 2);
    let moving = does(session, [ClockAction::Animate(true)]);
    assert_eq!(shown(&moving), 0);
    assert_eq!(shown(&does(moving.clone(), [ClockAction::PlayPause])), 2);
    let note = moving.cluster().network().envelopes()[0].id;
    let session = does(moving, [UiAction::SelectNote(Some(note))]);
    assert_eq!(shown(&session), 1);
    let held_out = draw(&session).attr("article.selected", "data-note").map(str::to_owned);
    assert_eq!(held_out, Some(note.0.to_string()));
}

#[test]
fn a_note_that_waits_says_for_whom() {
    let session = does(
        fresh(3),
        [
            Action::Clock(ClockAction::ToggleHold),
            Action::Cluster(ClusterAction::Do(Command::Timeout(s(1)))),
            Action::Cluster(ClusterAction::Do(Command::Pause(s(2)))),
        ],
    );
    let drawn = draw(&session);
    let waiting = drawn.one("article.waits");
    assert_eq!(waiting.attr("data-to"), Some("S2"));
    let deliver = drawn.one("article.waits button[aria-label=Deliver]");
    assert_eq!(draw::reason(deliver), Some("S2 is paused: note #1 waits until it wakes up."));
    assert_eq!(draw::reason(drawn.one("article:not(.waits) button[aria-label=Deliver]")), None);
}

/// The cluster decides whether a server's buttons are available.
#[test]
fn a_server_s_hands_know_what_can_be_done() {
    let (session, leader) = with_leader(3);
    let session = does(session, [ClusterAction::Do(Command::Pause(leader))]);
    let drawn = draw(&session);
    let button_of =
        |name: &str| drawn.one(&format!("[data-server={leader}] button[aria-label=\"{name}\"]"));
    let paused = format!("{leader} is paused.");
    for button in ["Time out", "Request"] {
        assert_eq!(draw::reason(button_of(button)), Some(paused.as_str()));
    }
    assert_eq!(draw::reason(button_of("Resume server")), None);
}

#[test]
fn the_table_has_a_name_and_every_server_a_place() {
    for servers in 1..=9 {
        let session = AppState::new(Settings { servers, ..Settings::default() });
        let drawn = draw(&session.expect("the settings are right"));
        assert_eq!(name(drawn.one("svg.table")), "The table");
        let names: Vec<String> = drawn.all("[data-server] .ring").into_iter().map(words).collect();
        assert_eq!(names, (1..=servers).map(|number| format!("S{number}")).collect::<Vec<_>>());
    }
}

#[test]
fn who_just_acted_is_lit_and_so_is_the_way_of_the_note() {
    let session = does(fresh(3), [ClockAction::ToggleHold]);
    let session = does(session, [ClusterAction::Do(Command::Timeout(s(1)))]);
    assert!(!draw(&session).has(".route.latest"));
    let drawn = draw(&does(session, [ClockAction::Step]));
    assert_eq!(drawn.one(".sheet.acted").attr("data-voted-for"), Some("S1"));
    assert_eq!(drawn.one(".sheet.acted").attr("data-role"), Some("follower"));
    assert!(drawn.has(".route.latest"));
}
