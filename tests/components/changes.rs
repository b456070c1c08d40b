//! Tests how the page displays membership changes, snapshots, leadership transfers, clients,
//! settings and disabled Raft rules.

use app_state::{Action, AppState, ClockAction, ClusterAction, Panel, UiAction};
use cluster::{Command, Settings};
use raft::{BreakableRule, LearnerChange, ServerSet};
use script::switches::Switch;
use test_support::{s, servers};
use text::Texts;

use super::render::{en, name, page, plain_text};
use super::states::{apply, fresh, violated, with_leader};

/// Returns three servers whose leader has just appended C-old,new to add a fourth.
fn joint() -> AppState {
    let (state, _) = with_leader(3);
    let add = ClusterAction::Execute(Command::ChangeMembers(servers(&[1, 2, 3, 4])));
    let mut state = apply(state, [add]);
    // The new server has to reply first.
    for _ in 0..40 {
        if state.cluster().configuration().is_joint() {
            return state;
        }
        state = step(state, 1);
    }
    panic!("the change does not begin");
}

/// Advances by `steps` steps.
fn step(state: AppState, steps: usize) -> AppState {
    apply(state, std::iter::repeat_n(ClockAction::Step, steps))
}

#[test]
fn joint_consensus_shows_two_tallies_and_the_members_of_each_set() {
    let rendered = page(&joint());
    let old = en!("card-copies", count = 1_u64, all = 3_u64, needed = 2_u64);
    let new = en!("card-copies", count = 1_u64, all = 4_u64, needed = 3_u64);
    let tallies: Vec<_> = rendered.all("[data-role=leader] .pips").into_iter().map(name).collect();
    assert_eq!(tallies, [format!("C-old. {old}"), format!("C-new. {new}")]);
    let tagged = |set| rendered.all(&format!("[data-tag$={set}]")).len();
    assert_eq!(["C-old", "C-new"].map(tagged), [3, 4]);
    assert!(!page(&step(joint(), 40)).has(".card-tags, .joint"), "the change is complete");
}

#[test]
fn a_non_member_is_labelled() {
    let (state, leader) = with_leader(3);
    let other = s(1 + leader.number() % 3);
    let others = state.cluster().members().without(other);
    let state = step(apply(state, [ClusterAction::Execute(Command::ChangeMembers(others))]), 30);
    let rendered = page(&state);
    let card = rendered.one("[data-member=none]");
    assert_eq!(card.attr("data-server"), Some(other.to_string().as_str()));
    assert!(name(card).contains(en!("state-outsider")), "{}", name(card));
    assert_eq!(rendered.all("[data-role=leader] .pips i").len(), 2);
}

#[test]
fn a_configuration_entry_is_readable_in_the_log() {
    let rendered = page(&joint());
    assert_eq!(rendered.plain_text("td[title] .configuration b"), "C±");
    let entry =
        en!("logs-entry", value = "S1 S2 S3 / S1 S2 S3 S4", term = 1_u64, known = "uncommitted");
    assert_eq!(rendered.attr("td[title]", "title"), Some(entry));
}

#[test]
fn members_are_chosen_individually_and_rejected_with_a_reason() {
    let (state, _) = with_leader(3);
    let state = apply(state, [UiAction::TogglePanel(Panel::Members)]);
    let rendered = page(&state);
    assert_eq!(rendered.reason(en!("members-add", server = s(4))), None);
    assert_eq!(rendered.reason(en!("members-apply")), Some(en!("rejection-change-no-change")));
    assert_eq!(rendered.button("S2").attr("aria-pressed"), Some("true"));
    assert_eq!(rendered.button("S4").attr("aria-pressed"), Some("false"));
    let state = apply(state, [UiAction::ToggleMember(s(2))]);
    assert_eq!(page(&state).reason(en!("members-apply")), None);
    let state = apply(state, [ClusterAction::ChangeMembers]);
    let rendered = page(&state);
    let paragraphs = rendered.all_texts("section.panel > p");
    assert_eq!(paragraphs[0], en!("members-joint", old = "S1 S2 S3", new = "S1 S3"));
    let reason = en!("rejection-change-not-committed");
    assert_eq!(rendered.reason(en!("members-add", server = s(4))), Some(reason));
}

#[test]
fn a_learner_can_be_added_promoted_and_demoted() {
    let (state, _) = with_leader(3);
    let state = apply(state, [UiAction::TogglePanel(Panel::Members)]);
    assert_eq!(page(&state).reason(en!("learner-add", server = s(4))), None);
    let change = |change| ClusterAction::Execute(Command::ChangeLearner(change, s(4)));
    let membership =
        |state: &AppState| page(state).attr("[data-server=S4]", "data-member").map(str::to_owned);
    let state = step(apply(state, [change(LearnerChange::Add)]), 40);
    assert_eq!(membership(&state).as_deref(), Some("learner"));
    let rendered = page(&state);
    assert!(name(rendered.one("[data-member=learner]")).contains(en!("state-learner")));
    assert_eq!(rendered.all("[data-member=voter]").len(), 3);
    assert_eq!(rendered.reason(en!("learner-promote", server = s(4))), None);
    assert_eq!(rendered.reason(en!("learner-remove", server = s(4))), None);
    let state = step(apply(state, [change(LearnerChange::Promote)]), 40);
    assert_eq!(membership(&state).as_deref(), Some("voter"));
    assert_eq!(page(&state).reason(en!("learner-demote", server = s(4))), None);
    let state = step(apply(state, [change(LearnerChange::Demote)]), 40);
    assert_eq!(membership(&state).as_deref(), Some("learner"));
}

#[test]
fn a_snapshot_replaces_its_entries() {
    let (state, leader) = with_leader(3);
    let state =
        step(apply(state, [ClusterAction::Request(None), ClusterAction::Request(None)]), 12);
    let state = apply(state, [UiAction::TogglePanel(Panel::Server(leader))]);
    let rendered = page(&state);
    assert_eq!(rendered.plain_text("section.panel h2"), leader.to_string());
    assert_eq!(rendered.reason(en!("server-snapshot")), None);
    let state = apply(state, [ClusterAction::Execute(Command::TakeSnapshot(leader))]);
    let rendered = page(&apply(state, [UiAction::Open(Panel::Server(leader))]));
    let bar = format!("[data-log-row={leader}] .compacted");
    assert_eq!(rendered.attr(&bar, "style"), Some("--logs--span: 2"));
    let card = format!("[data-server={leader}]");
    assert_eq!(rendered.attr(&card, "data-snapshot"), Some("2@1"));
    assert_eq!(rendered.attr(&card, "data-log"), Some(""));
    let nothing_new = en!("rejection-nothing-to-compact", server = leader);
    assert_eq!(rendered.reason(en!("server-snapshot")), Some(nothing_new));
}

#[test]
fn unsynced_entries_are_marked_until_they_are_written() {
    let (state, leader) = with_leader(3);
    let other = s(1 + leader.number() % 3);
    let slow = Settings { disk_us: Some((5_000, 5_000)), ..*state.cluster().settings() };
    let state = apply(
        state,
        [
            ClusterAction::Execute(Command::set(slow)),
            ClusterAction::Execute(Command::Hold),
            ClusterAction::Request(None),
        ],
    );
    let state = apply(state, [UiAction::TogglePanel(Panel::Server(leader))]);
    let card = format!("[data-server={leader}]");
    let rendered = page(&state);
    assert_eq!(rendered.attr(&card, "data-unwritten"), Some("1"));
    assert!(rendered.has(".log-table .entry.unwritten"));
    assert_eq!(rendered.reason(en!("server-write")), None);
    let state = apply(state, [ClusterAction::Execute(Command::FinishWrite(leader))]);
    assert!(!page(&state).has(".log-table .entry.unwritten"));
    let state = apply(state, [UiAction::TogglePanel(Panel::Server(other))]);
    assert_eq!(page(&state).button(en!("server-disk-lies")).attr("aria-checked"), Some("false"));
    let disk_lies = ServerSet::from_iter([other]);
    let settings = Settings { disk_lies, ..*state.cluster().settings() };
    let state = apply(state, [ClusterAction::Execute(Command::set(settings))]);
    assert_eq!(page(&state).button(en!("server-disk-lies")).attr("aria-checked"), Some("true"));
    let faulty = en!("rejection-disk-lies", server = other);
    assert_eq!(page(&state).reason(en!("server-fail-write")), Some(faulty));
}

#[test]
fn leadership_can_be_transferred_to_each_follower() {
    let (state, leader) = with_leader(3);
    let other = s(1 + leader.number() % 3);
    let leader_panel = page(&apply(state.clone(), [UiAction::TogglePanel(Panel::Server(leader))]));
    let transfer = en!("server-transfer", server = other);
    assert_eq!(leader_panel.reason(transfer), None);
    let follower_panel = page(&apply(state.clone(), [UiAction::TogglePanel(Panel::Server(other))]));
    assert_eq!(follower_panel.reason(transfer), None);
    let state = apply(state, [ClusterAction::Execute(Command::Transfer(leader, other))]);
    assert!(page(&state).has("[data-kind=TimeoutNow]"));
}

#[test]
fn client_requests_and_replies_are_shown() {
    let (state, leader) = with_leader(3);
    assert_eq!(page(&state).all_texts("[data-client] li"), [en!("client-name")]);
    let state = apply(state, [ClusterAction::Request(None)]);
    let rendered = page(&state);
    assert_eq!(rendered.attr("[data-client]", "data-waiting"), Some("1"));
    assert_eq!(
        rendered.plain_text(".client-pending"),
        en!("client-pending", value = "a", server = leader)
    );
    assert_eq!(
        rendered.plain_text(".client-traffic"),
        en!("client-request", value = "a", server = leader)
    );
    let state = step(state, 8);
    let rendered = page(&state);
    let confirmed = en!("client-answered", value = "a", server = leader);
    assert_eq!(rendered.plain_text("[data-said=answered]"), confirmed);
    assert_eq!(rendered.attr("[data-client]", "data-waiting"), Some("0"));
    let state = step(apply(state, [ClusterAction::Read(None)]), 10);
    assert_eq!(
        page(&state).plain_text("[data-said=read-answered]"),
        en!("client-read-answered", value = "“a”", server = leader)
    );
}

#[test]
fn settings_are_switches_with_a_sentence_each() {
    let texts = Texts::english();
    let state = apply(fresh(3), [UiAction::TogglePanel(Panel::Settings)]);
    let rendered = page(&state);
    for (nth, switch) in Switch::ALL.into_iter().enumerate() {
        let (key, explanation) = switch.keys();
        let id = format!("explains-setting-{nth}");
        let button = rendered.button(&texts.get(key));
        assert_eq!(button.attr("role"), Some("switch"));
        let is_on = switch.value(&Settings::default()).is_some();
        assert_eq!(button.attr("aria-checked"), Some(if is_on { "true" } else { "false" }));
        assert_eq!(button.attr("aria-describedby"), Some(&*id));
        assert_eq!(rendered.plain_text(&format!("p#{id}")), texts.get(explanation));
    }
    let state = apply(state, [ClusterAction::Switch(Switch::SnapshotAt, Some(4))]);
    assert_eq!(state.cluster().settings().raft.snapshot_at, Some(4));
    let rendered = page(&state);
    assert_eq!(rendered.attr(".setting input", "value"), Some("4"));
    let button = rendered.button(en!("setting-snapshot-at"));
    assert_eq!(button.attr("aria-checked"), Some("true"));
}

#[test]
fn fault_injection_has_a_switch_and_a_slider() {
    let state = apply(fresh(3), [UiAction::TogglePanel(Panel::Settings)]);
    assert_eq!(page(&state).button(en!("setting-faults")).attr("aria-checked"), Some("false"));
    let state = apply(state, [ClockAction::InjectFaults(Some(20))]);
    let rendered = page(&state);
    assert_eq!(rendered.button(en!("setting-faults")).attr("aria-checked"), Some("true"));
    assert_eq!(rendered.attr(".setting input[type=range]", "value"), Some("20"));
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
    let names = BreakableRule::ALL.map(|rule| explain::rule_name(&texts, rule));
    let expected = en!("banner-disabled", count = names.len(), rules = names.join("; "));
    assert_eq!(page(&closed).plain_text(".banner p"), expected);
    let state = apply(state, [ClusterAction::RestoreAllRules]);
    assert!(!page(&state).has(".banner"));
    assert!(page(&state).all("[role=switch]").into_iter().all(|switch| {
        switch.attr("aria-checked") == Some("true")
            && !plain_text(switch).ends_with(en!("rule-is-disabled"))
    }));
}

#[test]
fn a_violation_in_a_lesson_leaves_the_next_step_to_the_lesson() {
    let source = include_str!("../../static/lessons/en/game-5.md");
    let lesson = lesson::read("game-5", source).expect("the lesson is valid");
    let state = fresh(3).after(app_state::LessonAction::Open(lesson.into(), usize::MAX));
    let banner = page(&state).plain_text(".banner [role=alert]");
    assert!(banner.ends_with(en!("lesson-run-stopped")), "{banner}");
}

#[test]
fn a_violation_is_reported_and_its_servers_are_marked() {
    let rendered = page(&violated());
    let banner = rendered.plain_text(".banner [role=alert]");
    let property = en!("property-label-election-safety");
    let violation = en!("violation-two-leaders", first = s(1), second = s(2), term = 1_u64);
    let (stopped, reason) = (en!("lesson-run-stopped"), en!("assumption-injected"));
    assert_eq!(banner, format!("✗ {property}: {violation} {stopped} {reason}"));
    let marked: Vec<_> =
        rendered.all(".card.violated").iter().filter_map(|it| it.attr("data-server")).collect();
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
    let rendered = page(&state);
    let card = rendered.one("[data-role=pre-candidate]");
    assert_eq!(card.attr("data-term"), Some("0"));
    assert_eq!(
        rendered.plain_text("[data-role=pre-candidate] .card-role"),
        en!("role-pre-candidate")
    );
    assert_eq!(rendered.all("[data-kind=PreVote]").len(), 2);
}
