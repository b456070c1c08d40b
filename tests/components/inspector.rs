//! Tests the server inspector, which shows one server's last change, role, state and received
//! messages.

use app_state::{Action, AppState, ClockAction, ClusterAction, UiAction};
use cluster::Command;
use expect_test::expect;
use raft::ServerId;
use raft_workshop::panels::panel;
use script::switches::Switch;
use test_support::s;

use super::render::{self, Rendered, en, plain_text};
use super::states::{apply, fresh, sample_states, with_leader};

fn render(state: &AppState, server: ServerId) -> Rendered {
    let open = Action::Ui(UiAction::TogglePanel(app_state::Panel::Server(server)));
    let state = apply(state.clone(), [open]);
    render::fragment(&state, panel(&state))
}

/// Returns the rows of a description list as `name: value`.
fn rows(rendered: &Rendered, list: &str) -> Vec<String> {
    let names = rendered.all_texts(&format!("{list} > dt"));
    let values = rendered.all_texts(&format!("{list} > dd"));
    names.iter().zip(&values).map(|(name, value)| format!("{name}: {value}")).collect()
}

/// Returns a cluster with the clock stopped, in which S1 is a candidate.
fn with_candidate() -> AppState {
    apply(
        fresh(3),
        [
            Action::Clock(ClockAction::ToggleHold),
            Action::Cluster(ClusterAction::Execute(Command::Timeout(s(1)))),
        ],
    )
}

/// Delivers the next message `times` times.
fn deliver(state: AppState, times: usize) -> AppState {
    (0..times).fold(state, |state, _| apply(state, [ClockAction::Step]))
}

#[test]
fn a_candidates_whole_state_is_listed() {
    let rendered = render(&with_candidate(), s(1));
    let rows = rows(&rendered, ".holds");
    expect![[r#"
        currentTerm: 1
        votedFor: S1
        log[]: empty
        snapshot: none
        members: S1 S2 S3
        status: running
        role: candidate
        commitIndex: 0
        lastApplied: 0
        state machine: empty
        votes from: S1
        votes denied by: none
        election timeout: at 0.502 s
        next retry: at 0.289 s"#]]
    .assert_eq(&rows.join("\n"));
}

#[test]
fn the_last_change_is_shown_with_before_and_after() {
    let rendered = render(&with_candidate(), s(1));
    let rows = rows(&rendered, ".changed-list");
    expect![[r#"
        currentTerm: 0 → 1
        votedFor: none → S1
        role: follower → candidate
        votes from: n/a → S1
        votes denied by: n/a → none
        election timeout: at 0.259 s → at 0.502 s
        next retry: n/a → at 0.289 s
        known leader: none → n/a"#]]
    .assert_eq(&rows.join("\n"));
    assert!(!rows.iter().any(|row| row.starts_with("log[]")), "{rows:#?}");
    let explanation = rendered.plain_text(".changed-why");
    let sentence = en!("event-campaigns-untimed", server = s(1), term = 1_u64);
    assert_eq!(explanation, format!("0.239 s · §5.2{sentence}"));
}

#[test]
fn an_unaffected_server_shows_its_most_recent_change() {
    let state = with_candidate();
    let rendered = render(&state, s(2));
    let unchanged = [en!("inspector-changes"), en!("inspector-changed-nothing")].concat();
    assert_eq!(rendered.plain_text(".inspector-changes"), unchanged);
    let earlier = render(&state, s(1));
    let state = deliver(state, 1);
    let rendered = render(&state, s(1));
    let changes = rendered.plain_text(".inspector-changes");
    assert!(changes.contains(en!("inspector-changed-before", count = 1_u64)), "{changes}");
    assert_eq!(rendered.plain_text(".changed-why"), earlier.plain_text(".changed-why"));
    assert_eq!(rows(&rendered, ".changed-list"), rows(&earlier, ".changed-list"));
}

#[test]
fn a_crash_clears_the_volatile_state() {
    let state = apply(with_candidate(), [ClusterAction::Execute(Command::Crash(s(1)))]);
    let rendered = render(&state, s(1));
    let rows = rows(&rendered, ".changed-list");
    expect![[r#"
        status: running → crashed
        role: candidate → n/a
        commitIndex: 0 → n/a
        lastApplied: 0 → n/a
        state machine: empty → n/a
        votes from: S1 → n/a
        votes denied by: none → n/a
        election timeout: at 0.502 s → n/a
        next retry: at 0.289 s → n/a"#]]
    .assert_eq(&rows.join("\n"));
    assert!(!rows.iter().any(|row| row.starts_with("currentTerm")), "{rows:#?}");
    assert!(rendered.html().contains(en!("inspector-forgotten")));
    assert!(!rendered.has("[aria-current]"), "a crashed server has no role");
}

#[test]
fn a_leader_knows_about_each_follower() {
    let (state, leader) = with_leader(3);
    let state = apply(state, [ClusterAction::Request(None)]);
    let rendered = render(&state, leader);
    let rows = rows(&rendered, ".holds");
    for follower in state.cluster().servers().without(leader).iter() {
        assert!(rows.contains(&format!("nextIndex[{follower}]: 1")), "{rows:#?}");
        assert!(rows.contains(&format!("matchIndex[{follower}]: 0")), "{rows:#?}");
    }
    expect![[r#"
        Some(
            "log[]: a₁ (last index 1)",
        )
    "#]]
    .assert_debug_eq(&rows.iter().find(|row| row.starts_with("log[]")));
}

#[test]
fn received_messages_are_shown_with_their_outcome() {
    // S1 and S2 are both candidates, so S2 has already voted for itself when S1's request arrives.
    let state = apply(with_candidate(), [ClusterAction::Execute(Command::Timeout(s(2)))]);
    let message = |from: usize, to: usize, state: &AppState| {
        let in_flight = state.cluster().network().envelopes();
        let found = in_flight.iter().find(|message| (message.from, message.to) == (s(from), s(to)));
        found.expect("the message is in flight").id
    };
    let rendered = render(&state, s(2));
    assert_eq!(rendered.all(".received-message").len(), 0);
    assert!(rendered.html().contains(en!("inspector-received-none")));
    let state = apply(state.clone(), [ClusterAction::Deliver(message(1, 2, &state))]);
    let rendered = render(&state, s(2));
    let received = rendered.plain_text(".received-message");
    expect!["0.239 s · from S1RequestVote · term 1, lastLogIndex 0, lastLogTerm 0✗ rejected. S2 denies S1 its vote: it already voted for itself in term 1, as every candidate does."].assert_eq(&received);
    let state = apply(state.clone(), [ClusterAction::Deliver(message(1, 3, &state))]);
    let received = render(&state, s(3)).plain_text(".received-message");
    expect!["0.239 s · from S1RequestVote · term 1, lastLogIndex 0, lastLogTerm 0✓ accepted. S3 votes for S1: a server’s one vote in term 1 goes to the first candidate whose log is not behind its own."].assert_eq(&received);
    let state = apply(state.clone(), [ClusterAction::Deliver(message(3, 1, &state))]);
    let received = render(&state, s(1)).plain_text(".received-message");
    expect!["0.239 s · from S3✓ Vote granted · term 1· processed. S1 is elected leader of term 1: with S3’s vote it has 2 of 3, a majority. S1 sends heartbeats immediately: they prevent new elections."].assert_eq(&received);
}

#[test]
fn the_last_five_messages_are_listed_newest_first() {
    let (state, leader) = with_leader(3);
    let mut state = state;
    for _ in 0..30 {
        state = apply(state, [ClockAction::Step]);
    }
    let rendered = render(&state, leader);
    let times: Vec<String> = rendered.all_texts(".received-message small");
    assert_eq!(times.len(), 5);
    assert!(times.is_sorted_by(|later, earlier| later >= earlier), "{times:?}");
}

fn current_role(rendered: &Rendered) -> String {
    plain_text(rendered.one("[aria-current=true]"))
}

#[test]
fn the_current_role_and_last_transition_are_highlighted() {
    let state = with_candidate();
    let rendered = render(&state, s(1));
    assert_eq!(current_role(&rendered), format!("◆ {}", en!("role-candidate")));
    let change = en!("inspector-change", from = en!("role-follower"), to = en!("role-candidate"));
    assert_eq!(
        rendered.plain_text(".condition.taken"),
        format!("{change}: {}", en!("transition-campaigns"))
    );
    assert_eq!(rendered.all(".way.taken").len(), 1);
    expect![[r#"
        [
            "○ follower",
            "◆ candidate",
            "★ leader",
        ]
    "#]]
    .assert_debug_eq(&rendered.all_texts(".role"));
    let state = deliver(state, 4);
    let rendered = render(&state, s(1));
    assert_eq!(current_role(&rendered), format!("★ {}", en!("role-leader")));
    let change = en!("inspector-change", from = en!("role-candidate"), to = en!("role-leader"));
    assert_eq!(
        rendered.plain_text(".condition.taken"),
        format!("{change}: {}", en!("transition-wins"))
    );
    assert_eq!(current_role(&render(&state, s(2))), format!("○ {}", en!("role-follower")));
    assert!(!render(&state, s(2)).has(".way.taken"));
}

#[test]
fn pre_vote_has_a_role_of_its_own() {
    let state = apply(
        fresh(3),
        [
            Action::Cluster(ClusterAction::Switch(Switch::PreVote, Some(1))),
            Action::Clock(ClockAction::Step),
        ],
    );
    let pre_candidate = state.cluster().nodes().iter().find(|node| {
        node.server().is_some_and(|server| server.role().kind() == raft::RoleKind::PreCandidate)
    });
    let rendered = render(&state, pre_candidate.expect("there is a pre-candidate").id());
    assert_eq!(current_role(&rendered), format!("◇ {}", en!("role-pre-candidate")));
    assert_eq!(rendered.all(".role").len(), 4);
}

#[test]
fn every_server_of_every_state_can_be_inspected() {
    for state in sample_states() {
        for server in state.cluster().servers().iter() {
            let rendered = render(&state, server);
            assert!(
                !rendered.html().contains("fact-") && !rendered.html().contains("inspector-no")
            );
        }
    }
}
