//! Tests a room's journal, its list of posts and scored answers, across snapshots and restarts, and
//! with older clients that do not support it.

use room::limits::{MAX_POST_BYTES, MAX_PRESENTER_POST_BYTES};
use room::{Client, ParticipantId, Poll, RoomAction, RoomQuestion, RoomRejection};

use crate::network::{Network, OLD_PAGE, token};

#[test]
fn the_journal_survives_a_restart_and_reaches_latecomers() {
    let mut network = Network::open();
    network.join(1);
    network.join(OLD_PAGE);
    let question = RoomQuestion::Exam(3);
    network.post(0, "start");
    network.post(1, "play");
    network.submit(
        0,
        RoomAction::StartPoll(Poll { question: question.clone(), choices: 2, several: false }),
    );
    network.submit(1, RoomAction::Vote { question, chosen: [1].into() });
    network.submit(0, RoomAction::Reveal { correct: Some([0].into()) });
    network.submit(0, RoomAction::DismissPoll);
    let journal = network.pages[&0].journal().clone();
    let posts: Vec<_> = journal.posts().iter().map(|post| (post.by, post.text.as_str())).collect();
    assert_eq!(posts, [(None, "start"), (Some(ParticipantId(1)), "play")]);
    assert_eq!(journal.scored()[0].answers, [(ParticipantId(1), [1].into(), false)]);

    network.restart();
    network.join(2);
    network.join(OLD_PAGE);
    assert_eq!(network.pages[&0].journal(), &journal);
    assert_eq!(network.pages[&2].journal().posts(), journal.posts());
    assert_eq!(network.pages[&2].journal().scored(), []);
    assert_eq!(
        *network.pages[&OLD_PAGE].room(),
        network.pages[&0].room().seen_by(ParticipantId(2))
    );
}

#[test]
fn posts_are_bounded() {
    let mut network = Network::open();
    network.join(1);
    assert_eq!(network.post(1, "early"), Some(RoomRejection::TooLate));
    let longest = "x".repeat(MAX_PRESENTER_POST_BYTES);
    assert_eq!(network.post(0, &format!("{longest}x")), Some(RoomRejection::TooLong));
    assert_eq!(network.post(0, &longest), None);
    assert_eq!(network.post(1, &longest[..=MAX_POST_BYTES]), Some(RoomRejection::TooLong));
    while network.post(1, "play").is_none() {
        assert_eq!(network.post(0, &longest), None, "the presenter's limit is higher");
    }
    assert_eq!(network.post(1, "play"), Some(RoomRejection::Full));
    assert_eq!((0..20).find_map(|_| network.post(0, &longest)), Some(RoomRejection::Full));
}

/// Returns the post that starts a round with these players.
fn start(players: impl IntoIterator<Item = u16>) -> String {
    let players: Vec<u16> = players.into_iter().collect();
    serde_json::json!({ "start": { "game": "election", "seed": 1, "players": players } })
        .to_string()
}

#[test]
fn participants_post_only_during_a_round() {
    let mut network = Network::open();
    network.join(1);
    network.post(0, r#"{"cue":{"order":""}}"#);
    assert_eq!(network.post(1, "early"), Some(RoomRejection::TooLate));
    network.post(0, &start([1]));
    assert_eq!(network.post(1, r#""stop""#), None);
    assert_eq!(network.post(1, "play"), None, "only the presenter ends a round");
    network.post(0, r#""stop""#);
    network.restart();
    network.connect(1, Client::returning(token(1), &network.code(), Some(ParticipantId(1)), false));
    assert_eq!(network.post(1, &start([1])), Some(RoomRejection::TooLate));
}

#[test]
fn a_full_journal_has_space_for_a_new_round() {
    let mut network = Network::open();
    network.join(1);
    network.post(0, "");
    // Earlier releases let participants fill the journal like this.
    while network.post(1, "play").is_none() {
        network.post(0, &"x".repeat(MAX_PRESENTER_POST_BYTES));
    }
    assert_eq!(network.post(0, &start([1])), None);
    assert_eq!(network.post(1, "play"), None);
}

#[test]
fn a_flood_is_reported_and_ends_with_its_round() {
    let mut network = Network::open();
    (1..=2).for_each(|page| network.join(page));
    network.post(0, &start([1, 2]));
    network.post(1, "play");
    assert!(!network.pages[&0].journal().is_round_flooded());
    let junk = "x".repeat(MAX_POST_BYTES);
    let mut accepted = 0;
    for page in 10..80 {
        network.join(page);
        accepted += (0..150).take_while(|_| network.post(page, &junk).is_none()).count();
        network.close(page);
    }
    assert!(accepted * junk.len() < 1 << 20, "{accepted} posts");
    assert!(accepted < 70 * 150 && network.pages[&0].journal().is_round_flooded());
    network.post(0, &start([1, 2]));
    assert!(!network.pages[&0].journal().is_round_flooded());
    assert_eq!(network.post(1, &junk), None);
}

#[test]
fn names_may_contain_joiners_but_nothing_invisible() {
    let mut network = Network::open();
    network.join(1);
    let mut rename = |name: &str| network.submit(1, RoomAction::Rename { name: name.to_owned() });
    for name in ["👩\u{200D}💻", "علی\u{200C}رضا", "李雷", ""] {
        assert_eq!(rename(name), None, "{name:?}");
    }
    for name in ["\u{3164}", "\u{200D}", "a\u{200C}\u{200D}b", "a\u{200B}b"] {
        assert_eq!(rename(name), Some(RoomRejection::Name), "{name:?}");
    }
}
