//! The display of membership changes, snapshots, leadership transfers, clients, settings and rules.

use app_state::{Action, AppState, ClockAction, ClusterAction, Panel, UiAction};
use cluster::{Command, Settings};
use expect_test::expect;
use raft::{BreakableRule, LearnerChange, ServerSet};
use script::switches::Switch;
use test_support::{s, servers};
use text::Texts;

use super::draw::{en, name, page, plain_text};
use super::states::{apply, fresh, violated, with_leader};

/// Returns three servers whose leader has just started adding a fourth.
fn joint() -> AppState {
    let (state, _) = with_leader(3);
    apply(state, [ClusterAction::Do(Command::ChangeMembers(servers(&[1, 2, 3, 4])))])
}

/// Advances by `steps` steps.
fn further(state: AppState, steps: usize) -> AppState {
    apply(state, std::iter::repeat_n(ClockAction::Step, steps))
}

#[test]
fn while_members_change_both_quorums_are_drawn_with_their_counts() {
    let drawn = page(&joint());
    let hooks = ["data-ring", "data-members", "data-have", "data-needed"];
    let rings = drawn.all("polygon[data-ring]");
    let rings: Vec<_> = rings.iter().map(|ring| hooks.map(|hook| ring.attr(hook))).collect();
    assert_eq!(
        rings,
        [
            [Some("old"), Some("S1 S2 S3"), Some("1"), Some("2")],
            [Some("new"), Some("S1 S2 S3 S4"), Some("1"), Some("3")],
        ]
    );
    assert_eq!(name(drawn.one(".stage ul.legend")), en!("ring-label"));
    expect![[r#"
        [
            "old 1 of 3, needs 2",
            "new 1 of 4, needs 3",
        ]
    "#]]
    .assert_debug_eq(&drawn.all_texts(".stage ul.legend li"));
}

#[test]
fn without_a_change_there_are_no_rings() {
    let (state, _) = with_leader(5);
    assert!(!page(&state).has("[data-ring]"));
    let state = further(joint(), 40);
    assert!(!page(&state).has("[data-ring]"), "all four vote");
}

#[test]
fn a_non_member_is_styled_and_labelled() {
    let (state, leader) = with_leader(3);
    let other = s(1 + leader.number() % 3);
    let others = state.cluster().members().without(other);
    let state = further(apply(state, [ClusterAction::Do(Command::ChangeMembers(others))]), 30);
    let drawn = page(&state);
    let sheet = drawn.one("[data-member=none]");
    assert_eq!(sheet.attr("data-server"), Some(other.to_string().as_str()));
    assert!(name(sheet).contains(en!("state-outsider")), "{}", name(sheet));
    assert!(sheet.attr("class").is_some_and(|class| class.contains("outsider")));
    expect![[r#"
        [
            "members 2, needs 2",
        ]
    "#]]
    .assert_debug_eq(&drawn.all_texts(".stage ul.legend li"));
}

#[test]
fn a_configuration_entry_is_readable_in_the_log() {
    let drawn = page(&joint());
    assert_eq!(drawn.plain_text(".cell.members b"), "3›4");
    let title = drawn.attr(".cell.members", "title");
    assert_eq!(title, Some("1: S1 S2 S3 / S1 S2 S3 S4@1"));
}

#[test]
fn members_are_chosen_individually_and_rejected_with_a_reason() {
    let (state, _) = with_leader(3);
    let state = apply(state, [UiAction::TogglePanel(Panel::Members)]);
    let drawn = page(&state);
    assert_eq!(drawn.reason(en!("members-add", server = s(4))), None);
    assert_eq!(drawn.reason(en!("members-apply")), Some(en!("refusal-change-no-change")));
    assert_eq!(drawn.button("S2").attr("aria-pressed"), Some("true"));
    assert_eq!(drawn.button("S4").attr("aria-pressed"), Some("false"));
    let state = apply(state, [UiAction::ToggleMember(s(2))]);
    assert_eq!(page(&state).reason(en!("members-apply")), None);
    let state = apply(state, [ClusterAction::ChangeMembers]);
    let drawn = page(&state);
    let paragraphs = drawn.all_texts("section.panel > p");
    expect!["On the way from S1 S2 S3 to S1 S3: every decision needs both majorities."]
        .assert_eq(&paragraphs[0]);
    let reason = en!("refusal-change-not-committed");
    assert_eq!(drawn.reason(en!("members-add", server = s(4))), Some(reason));
}

#[test]
fn a_learner_can_be_added_promoted_and_demoted() {
    let (state, _) = with_leader(3);
    let state = apply(state, [UiAction::TogglePanel(Panel::Members)]);
    assert_eq!(page(&state).reason(en!("learner-add", server = s(4))), None);
    let change = |change| ClusterAction::Do(Command::ChangeLearner(change, s(4)));
    let part =
        |state: &AppState| page(state).attr("[data-server=S4]", "data-member").map(str::to_owned);
    let state = further(apply(state, [change(LearnerChange::Add)]), 40);
    assert_eq!(part(&state).as_deref(), Some("learner"));
    let drawn = page(&state);
    assert!(name(drawn.one("[data-member=learner]")).contains(en!("state-learner")));
    assert_eq!(drawn.all("[data-member=voter]").len(), 3);
    assert_eq!(drawn.reason(en!("learner-promote", server = s(4))), None);
    assert_eq!(drawn.reason(en!("learner-remove", server = s(4))), None);
    let state = further(apply(state, [change(LearnerChange::Promote)]), 40);
    assert_eq!(part(&state).as_deref(), Some("voter"));
    assert_eq!(page(&state).reason(en!("learner-demote", server = s(4))), None);
    let state = further(apply(state, [change(LearnerChange::Demote)]), 40);
    assert_eq!(part(&state).as_deref(), Some("learner"));
}

#[test]
fn a_snapshot_replaces_its_entries() {
    let (state, leader) = with_leader(3);
    let state =
        further(apply(state, [ClusterAction::Request(None), ClusterAction::Request(None)]), 12);
    let state = apply(state, [UiAction::TogglePanel(Panel::Server(leader))]);
    let drawn = page(&state);
    assert_eq!(drawn.plain_text("section.panel h2"), leader.to_string());
    assert_eq!(drawn.reason(en!("server-snapshot")), None);
    let state = apply(state, [ClusterAction::Do(Command::TakeSnapshot(leader))]);
    let drawn = page(&state);
    assert_eq!(drawn.plain_text(".snapshot"), "1–2");
    let sheet = format!("[data-server={leader}]");
    assert_eq!(drawn.attr(&sheet, "data-snapshot"), Some("2@1"));
    assert_eq!(drawn.attr(&sheet, "data-log"), Some(""));
    assert!(drawn.has(".log-cells[aria-label='Log: snapshot up to 2@1 ']"));
    expect![[r#"
        Some(
            "S2 has applied nothing since its last snapshot.",
        )
    "#]]
    .assert_debug_eq(&drawn.reason(en!("server-snapshot")));
}

#[test]
fn unsynced_entries_are_marked_until_they_are_written() {
    let (state, leader) = with_leader(3);
    let other = s(1 + leader.number() % 3);
    let slow = Settings { disk_us: Some((5_000, 5_000)), ..*state.cluster().settings() };
    let state = apply(
        state,
        [
            ClusterAction::Do(Command::Set(slow)),
            ClusterAction::Do(Command::Hold),
            ClusterAction::Request(None),
        ],
    );
    let state = apply(state, [UiAction::TogglePanel(Panel::Server(leader))]);
    let sheet = format!("[data-server={leader}]");
    let drawn = page(&state);
    assert_eq!(drawn.attr(&sheet, "data-unwritten"), Some("1"));
    assert!(drawn.has(".cell.pencil"));
    assert!(drawn.has(".log-cells[aria-label$='from entry 1 on not on the disk yet']"));
    assert_eq!(drawn.reason(en!("server-write")), None);
    let state = apply(state, [ClusterAction::Do(Command::FinishWrite(leader))]);
    assert!(!page(&state).has(".cell.pencil"));
    let state = apply(state, [UiAction::TogglePanel(Panel::Server(other))]);
    assert_eq!(page(&state).button(en!("server-disk-lies")).attr("aria-pressed"), Some("false"));
    let disk_lies = ServerSet::from_iter([other]);
    let settings = Settings { disk_lies, ..*state.cluster().settings() };
    let state = apply(state, [ClusterAction::Do(Command::Set(settings))]);
    assert_eq!(page(&state).button(en!("server-disk-lies")).attr("aria-pressed"), Some("true"));
    expect![[r#"
        Some(
            "The disk of S3 lies: it says of every write that it is done.",
        )
    "#]]
    .assert_debug_eq(&page(&state).reason(en!("server-fail-write")));
}

#[test]
fn leadership_can_be_transferred_to_each_follower() {
    let (state, leader) = with_leader(3);
    let other = s(1 + leader.number() % 3);
    let of_leader = page(&apply(state.clone(), [UiAction::TogglePanel(Panel::Server(leader))]));
    let hand_over = en!("server-transfer", server = other);
    assert_eq!(of_leader.reason(hand_over), None);
    let of_other = page(&apply(state.clone(), [UiAction::TogglePanel(Panel::Server(other))]));
    assert_eq!(of_other.reason(hand_over), None);
    let state = apply(state, [ClusterAction::Do(Command::Transfer(leader, other))]);
    assert!(page(&state).has("[data-kind=TimeoutNow]"));
}

#[test]
fn client_requests_and_replies_are_shown() {
    let (state, leader) = with_leader(3);
    assert_eq!(page(&state).all_texts("[data-client] li"), Vec::<String>::new());
    let state = apply(state, [ClusterAction::Request(None)]);
    let drawn = page(&state);
    assert_eq!(drawn.attr("[data-client]", "data-waiting"), Some("1"));
    expect!["asks S2: “a”"].assert_eq(&drawn.plain_text("[data-said=asks]"));
    let state = further(state, 8);
    let drawn = page(&state);
    expect!["✓ S2: “a” is done"].assert_eq(&drawn.plain_text("[data-said=answered]"));
    assert_eq!(drawn.attr("[data-client]", "data-waiting"), Some("0"));
    let state = further(apply(state, [ClusterAction::Read(None)]), 10);
    assert_eq!(page(&state).plain_text("[data-said=read-answered]"), format!("✓ {leader}: “a”"));
}

#[test]
fn settings_are_switches_with_a_sentence_each() {
    let texts = Texts::english();
    let state = apply(fresh(3), [UiAction::TogglePanel(Panel::Settings)]);
    let drawn = page(&state);
    for (nth, switch) in Switch::ALL.into_iter().enumerate() {
        let (key, explanation) = switch.keys();
        let id = format!("explains-setting-{nth}");
        let button = drawn.button(&texts.get(key));
        assert_eq!(button.attr("role"), Some("switch"));
        let is_on = switch.value(&Settings::default()).is_some();
        assert_eq!(button.attr("aria-checked"), Some(if is_on { "true" } else { "false" }));
        assert_eq!(button.attr("aria-describedby"), Some(&*id));
        assert_eq!(drawn.plain_text(&format!("p#{id}")), texts.get(explanation));
    }
    let state = apply(state, [ClusterAction::Switch(Switch::SnapshotAt, Some(4))]);
    assert_eq!(state.cluster().settings().raft.snapshot_at, Some(4));
    let drawn = page(&state);
    assert_eq!(drawn.attr(".setting input", "value"), Some("4"));
    let button = drawn.button(en!("setting-snapshot-at"));
    assert_eq!(button.attr("aria-checked"), Some("true"));
}

#[test]
fn fault_injection_has_a_switch_and_a_slider() {
    let state = apply(fresh(3), [UiAction::TogglePanel(Panel::Settings)]);
    assert_eq!(page(&state).button(en!("setting-trouble")).attr("aria-checked"), Some("false"));
    let state = apply(state, [ClockAction::InjectFaults(Some(20))]);
    let drawn = page(&state);
    assert_eq!(drawn.button(en!("setting-trouble")).attr("aria-checked"), Some("true"));
    assert_eq!(drawn.attr(".setting input[type=range]", "value"), Some("20"));
}

#[test]
fn every_disabled_rule_is_shown_in_the_banner_until_it_is_restored() {
    let texts = Texts::english();
    let mut state = apply(fresh(3), [UiAction::TogglePanel(Panel::Rules)]);
    assert!(!page(&state).has(".banner"));
    for rule in BreakableRule::ALL {
        let rule_name = explain::rule_name(&texts, rule);
        let checked = |state: &AppState| {
            page(state).button(&rule_name).attr("aria-checked").map(str::to_owned)
        };
        assert_eq!(checked(&state).as_deref(), Some("true"), "{rule_name}");
        state = apply(state, [ClusterAction::ToggleRule(rule)]);
        assert_eq!(checked(&state).as_deref(), Some("false"), "{rule_name}");
        let banner = page(&state).plain_text(".banner [role=status] p");
        assert!(banner.contains(&rule_name), "{banner}");
    }
    let closed = apply(state.clone(), [UiAction::Close]);
    expect!["This is not Raft: 15 rules are broken. Newer term: step down; One vote a term; Term and vote are written down; Decisions need a majority; Random election timeouts; Entries go only where logs agree; Only a conflict removes entries; Only a log that is as new gets a vote; Only the own term is counted; Two majorities during a change; A repeated command is applied once; Reads are confirmed by a majority; No reads before a commit in the own term; The log is written down; Commit in the own term, then change members."].assert_eq(&page(&closed).plain_text(".banner p"));
    let state = apply(state, [ClusterAction::RestoreAllRules]);
    assert!(!page(&state).has(".banner"));
    assert!(page(&state).all("[role=switch]").into_iter().all(|switch| {
        switch.attr("aria-checked") == Some("true")
            && plain_text(switch).ends_with(en!("rule-holds"))
    }));
}

#[test]
fn a_violation_is_reported_and_its_servers_are_marked() {
    let drawn = page(&violated());
    let banner = drawn.plain_text(".banner [role=alert]");
    expect!["✗ one leader a term: S1 and S2 were both elected in term 1. The run has stopped here: go back, or start a new cluster."].assert_eq(&banner);
    let marked: Vec<_> =
        drawn.all(".sheet.violated").iter().filter_map(|it| it.attr("data-server")).collect();
    assert_eq!(marked, ["S1", "S2"]);
}

#[test]
fn a_pre_candidate_is_distinct_from_a_candidate() {
    let state = apply(
        fresh(3),
        [
            Action::Cluster(ClusterAction::Switch(Switch::PreVote, Some(1))),
            Action::Clock(ClockAction::Step),
        ],
    );
    let drawn = page(&state);
    let sheet = drawn.one("[data-role=pre-candidate]");
    assert_eq!(sheet.attr("data-term"), Some("0"));
    expect!["S2◇ pre-candidateterm 0voted nobodycommit 0votes 1/2asks whether it would win term 1 (diss. §9.6)"].assert_eq(&plain_text(sheet));
    assert_eq!(drawn.all("[data-kind=PreVote]").len(), 2);
}
