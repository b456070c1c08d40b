//! Tests the stage: partitions, the next message to be delivered, lost messages and the clock
//! indicator.

use app_state::{AppState, ClockAction, ClusterAction, UiAction};
use cluster::{Command, EnvelopeId, Rejection, Settings};
use test_support::{s, servers};
use text::Texts;

use super::render::{Rendered, en, page};
use super::states::{apply, fresh, held, sample_states, settled, with_leader};

/// Returns the ID of each message that matches.
fn ids(rendered: &Rendered, selector: &str) -> Vec<u64> {
    let messages = rendered.all(&format!("[data-note]{selector}"));
    messages.iter().filter_map(|it| it.attr("data-note")?.parse().ok()).collect()
}

fn election() -> AppState {
    held(5, [Command::Timeout(s(1))])
}

#[test]
fn the_stage_shows_every_server() {
    for count in 1..=9 {
        let names: Vec<_> = (1..=count).map(|number| format!("S{number}")).collect();
        assert_eq!(page(&fresh(count)).all_texts(".stage [data-server] .card-timer"), names);
    }
}

#[test]
fn each_side_of_a_partition_is_a_labelled_group() {
    let labels = |sides: &[&[usize]]| {
        let sides = sides.iter().map(|side| servers(side)).collect();
        page(&held(5, [Command::Split(sides)])).all_texts(".stage .group")
    };
    let minority = |count: u64| en!("group-minority", count = count, all = 5_u64);
    assert!(!page(&fresh(5)).has(".group, .crack"));
    assert_eq!(
        labels(&[&[1, 2]]),
        [minority(2), en!("group-majority", count = 3_u64, all = 5_u64)]
    );
    assert_eq!(labels(&[&[1, 3], &[2], &[4, 5]]), [2, 1, 2].map(minority));
}

#[test]
fn a_request_that_no_server_holds_awaits_a_retry() {
    let state = settled(election());
    let settings = Settings { client_retry_us: Some(100_000), ..*state.cluster().settings() };
    let commands = [Command::set(settings), Command::Crash(s(1))];
    let state = apply(state, commands.map(ClusterAction::Execute));
    let rendered = page(&apply(state, [ClusterAction::Request(Some(s(3)))]));
    assert_eq!(rendered.plain_text(".client-pending"), en!("client-will-retry", value = "a"));
}

#[test]
fn a_request_in_the_minority_stays_visible_as_pending() {
    let state = apply(
        settled(election()),
        [ClusterAction::Execute(Command::Split(vec![servers(&[1, 2])]))],
    );
    let state = settled(apply(
        state,
        [ClusterAction::Request(None), ClusterAction::Execute(Command::Timeout(s(3)))],
    ));
    let rendered = page(&settled(apply(state, [ClusterAction::Request(Some(s(3)))])));
    assert_eq!(
        rendered.plain_text(".client-pending"),
        en!("client-pending", value = "a", server = s(1))
    );
    assert_eq!(
        rendered.plain_text(".client-reply"),
        en!("client-answered", value = "b", server = s(3))
    );
}

#[test]
fn a_cut_link_is_drawn_with_its_direction() {
    let cut = held(5, [Command::Cut(s(2), s(1))]);
    page(&cut).one(".cut[data-cut=S2-S1] .arrow");
    let both = apply(cut, [ClusterAction::Execute(Command::Cut(s(1), s(2)))]);
    let rendered = page(&both);
    assert_eq!(
        (rendered.attr(".cut", "data-cut"), rendered.has(".cut .arrow")),
        (Some("S1-S2"), false)
    );
    assert!(!page(&apply(both, [ClusterAction::Execute(Command::Heal)])).has(".cut"));
}

#[test]
fn the_next_message_is_a_tagged_card() {
    for state in sample_states() {
        let (rendered, next) = (page(&state), Vec::from_iter(state.next_message().map(|id| id.0)));
        assert_eq!(ids(&rendered, "[data-next]"), next);
        assert_eq!(ids(&rendered, "[data-next].as-card"), next);
    }
    let rendered = page(&election());
    assert_eq!(rendered.plain_text(".message-tag[data-tag-of='1']"), en!("message-next"));
    assert_eq!(
        (ids(&rendered, "[tabindex='0']"), rendered.all(".arrow.marked").len()),
        (vec![1], 1)
    );
}

#[test]
fn only_the_selected_message_has_buttons() {
    assert!(!page(&election()).has(".message-actions"));
    let rendered = page(&apply(election(), [UiAction::SelectMessage(Some(EnvelopeId(3)))]));
    let labels = [en!("message-deliver"), en!("message-drop"), en!("message-duplicate")];
    assert_eq!(rendered.all_texts(".message-actions .button-name"), labels);
    assert_eq!(
        labels.map(|it| rendered.button(it).attr("data-action")),
        ["deliver", "drop", "duplicate"].map(Some)
    );
    for selector in [".selected", "[data-next]", "[tabindex='0']"] {
        assert_eq!(ids(&rendered, selector), [3], "{selector}");
    }
}

#[test]
fn the_selected_message_is_announced() {
    const REGION: &str = "[data-selection][aria-live]";
    assert_eq!(page(&election()).plain_text(REGION), "");
    let rendered = page(&apply(election(), [UiAction::CycleMessage(true)]));
    let label = rendered.attr(".message.selected", "aria-label").expect("the message has a name");
    assert_eq!(rendered.plain_text(REGION), en!("keys-selected", label = label));
}

#[test]
fn a_duplicate_is_tagged() {
    let rendered = page(&held(3, [Command::Timeout(s(1)), Command::Duplicate(EnvelopeId(2))]));
    assert_eq!(rendered.plain_text(".message-tag[data-tag-of='3']"), en!("message-is-duplicate"));
}

#[test]
fn every_resting_message_has_an_arrow_and_each_lane_shows_one() {
    let rendered = page(&held(3, [Command::Timeout(s(1)), Command::Duplicate(EnvelopeId(2))]));
    let arrows = [".arrow.marked", ".arrow.plain", ".arrow.covered"];
    assert_eq!(arrows.map(|it| rendered.attr(it, "data-arrow")), ["1", "2", "3"].map(Some));
}

#[test]
fn many_messages_on_one_link_are_one_marker_with_a_count() {
    let copies = vec![Command::Duplicate(EnvelopeId(1)); 150];
    let rendered = page(&apply(election(), copies.into_iter().map(ClusterAction::Execute)));
    assert_eq!(rendered.all_texts(".stack"), [format!("{} ×150", en!("dot-vote"))]);
    assert_eq!(ids(&rendered, "[data-from=S1][data-to=S2]").len(), 151);
}

#[test]
fn identical_messages_share_a_row_that_says_why_they_cannot_arrive() {
    let copies = [Command::Duplicate(EnvelopeId(1)), Command::Duplicate(EnvelopeId(1))];
    let faults = [Command::Crash(s(2)), Command::Pause(s(3))];
    let state = apply(election(), copies.into_iter().chain(faults).map(ClusterAction::Execute));
    let rendered = page(&apply(state, [UiAction::SelectMessage(Some(EnvelopeId(3)))]));
    assert_eq!(rendered.all("[data-message-row]").len(), 4);
    assert_eq!(rendered.attr(".flight-rows .routine", "data-message-ids"), Some("1 5 6"));
    assert_eq!(rendered.all_texts(".routine .flight-select > b"), ["S1→S2", "×3"]);
    let reasons = [en!("flight-down", server = s(2)), en!("flight-paused", server = s(3))];
    assert_eq!(rendered.all_texts(".flight-rows em"), reasons);
}

#[test]
fn every_message_has_one_row_and_the_next_one_is_marked() {
    for state in sample_states().into_iter().filter(|state| !state.is_playing()) {
        let rendered = page(&state);
        let listed = |selector| -> Vec<u64> {
            let rows = rendered.all(selector);
            let lists = rows.iter().filter_map(|row| row.attr("data-message-ids"));
            lists.flat_map(str::split_whitespace).filter_map(|id| id.parse().ok()).collect()
        };
        let mut all = listed(".flight-rows li");
        all.sort_unstable();
        assert_eq!(all, ids(&rendered, ""));
        let marked = listed(".flight-rows .next:not(.routine)");
        assert!(state.next_message().is_none_or(|next| marked.contains(&next.0)));
    }
}

#[test]
fn requests_that_are_held_for_a_whole_term_are_tagged() {
    let forced = apply(with_leader(3).0, [ClusterAction::Execute(Command::SplitVote)]);
    let tags = page(&forced).all_texts(".message-tag");
    assert_eq!(tags.iter().filter(|tag| **tag == en!("message-waiting")).count(), 2, "{tags:?}");
}

#[test]
fn a_split_vote_names_each_candidates_voters() {
    let forced = held(5, [Command::SplitVote]);
    assert_eq!(page(&forced).all_texts(".message-tag"), [en!("message-next")]);
    let rendered = page(&settled(forced));
    assert_eq!(rendered.all_texts(".pips .named"), ["S1", "S4", "S2", "S5", "S3"]);
    assert_eq!(rendered.all(".vote-arrow").len(), 2);
    assert!(!page(&election()).has(".named, .vote-arrow"));
}

#[test]
fn no_message_is_a_tab_stop_while_the_clock_runs() {
    let running = apply(fresh(3), [ClusterAction::Execute(Command::Timeout(s(1)))]);
    assert_eq!(ids(&page(&running), "[tabindex='-1']"), [1, 2]);
}

#[test]
fn a_replaced_leader_is_marked_and_each_side_names_its_servers() {
    let commands = [Command::Split(vec![servers(&[1, 2])]), Command::Timeout(s(3))];
    let state = settled(apply(settled(election()), commands.map(ClusterAction::Execute)));
    let rendered = page(&state);
    assert_eq!(rendered.plain_text("[data-server=S1] .card-tags"), en!("state-outdated"));
    assert_eq!(rendered.attr(".group.majority", "aria-label"), Some("S3, S4 and S5"));
}

#[test]
fn a_message_to_a_paused_server_says_why_it_cannot_be_delivered() {
    let state = apply(election(), [ClusterAction::Execute(Command::Pause(s(2)))]);
    let rendered = page(&apply(state, [UiAction::SelectMessage(Some(EnvelopeId(1)))]));
    let paused =
        explain::rejection(&Texts::english(), &Rejection::ReceiverPaused(EnvelopeId(1), s(2)));
    assert_eq!(rendered.plain_text(".message-tag[data-tag-of='1']"), en!("message-waiting"));
    assert_eq!(rendered.reason(en!("message-deliver")), Some(paused.as_str()));
    assert_eq!(
        (rendered.reason(en!("message-drop")), rendered.reason(en!("message-duplicate"))),
        (None, None)
    );
    assert_eq!(ids(&rendered, "[data-next]"), [2]);
}

#[test]
fn a_lost_message_is_marked_briefly() {
    let state = apply(
        fresh(3),
        [Command::Timeout(s(1)), Command::Drop(EnvelopeId(1))].map(ClusterAction::Execute),
    );
    let rendered = page(&state);
    assert_eq!((rendered.all(".arrows .lost").len(), ids(&rendered, "")), (1, vec![2]));
    assert_eq!(rendered.plain_text(".arrows .lost"), en!("dot-lost"));
    let later = state.cluster().now() + 20_000;
    assert!(!page(&apply(state, [ClockAction::Tick(later)])).has(".arrows .lost"));
}

#[test]
fn messages_that_are_too_fast_to_read_keep_only_their_attributes() {
    const FIRST: &str = "[data-note='1']";
    let state = apply(fresh(3), [ClusterAction::Execute(Command::Timeout(s(1)))]);
    let state = apply(state, [ClockAction::Animate(true)]);
    let fast = state.clone().with_slowdown(1);
    let (slow, rendered) = (page(&state), page(&fast));
    assert_eq!(rendered.all_texts("[data-note].as-speck"), ["", ""]);
    assert_eq!(rendered.attr(FIRST, "aria-label"), slow.attr(FIRST, "aria-label"));
    assert_eq!(ids(&slow, ".as-card"), [1, 2]);
    assert_eq!(ids(&page(&apply(fast, [ClockAction::PlayPause])), ".as-card"), [1, 2]);
}

#[test]
fn an_indicator_shows_that_the_clock_is_stopped_or_fast_forwarding() {
    let indicators = |state: &AppState| page(state).all_texts(".clock-sign");
    let (paused, _) = with_leader(3);
    assert_eq!(indicators(&paused), [en!("clock-stopped")]);
    assert_eq!(indicators(&election()), [en!("clock-stopped")]);
    let running = apply(paused, [ClockAction::PlayPause]);
    assert!(indicators(&running).is_empty());
    let leaderless = apply(running, [ClusterAction::CrashLeader]);
    assert_eq!(indicators(&leaderless), [en!("clock-fast-forward")]);
    assert!(indicators(&leaderless.with_slowdown(100)).is_empty());
}

#[test]
fn the_server_in_the_narration_is_highlighted() {
    let focused =
        |state: &AppState| page(state).attr(".card.focused", "data-server").map(str::to_owned);
    assert_eq!(focused(&election()).as_deref(), Some("S1"));
    let stepped = apply(election(), [ClockAction::Step]);
    assert_eq!(focused(&stepped).as_deref(), Some("S2"));
    let playing = apply(stepped, [ClockAction::PlayPause]);
    assert_eq!(focused(&playing).as_deref(), Some("S2"));
    assert!(!page(&apply(playing, [ClockAction::FinishReading])).has(".card.focused"));
}
