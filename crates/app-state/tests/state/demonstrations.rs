//! Counts the mouse clicks that common demonstrations take, starting from a running cluster.

use app_state::{Action, ClockAction, ClusterAction, SeatAction, TravelAction};
use cluster::Command;
use diagnosis::TurningPoint;
use raft::{Message, ServerId};

use super::page::TestApp;

/// A lecturer who has just paused five servers. Server 1 is the leader, as in the paper's figures.
struct Lecturer {
    app: TestApp,
    leader: ServerId,
    clicks: usize,
}

impl Lecturer {
    fn new() -> Self {
        let (mut app, leader) = TestApp::with_leader(5);
        app.step_until(|app| app.in_flight().is_empty());
        Self { app, leader, clicks: 1 }
    }

    fn id(&self, number: usize) -> ServerId {
        ServerId::new((self.leader.slot() + number - 1) % 5 + 1).expect("the server exists")
    }

    fn click(&mut self, action: impl Into<Action>) {
        self.clicks += 1;
        self.app.apply(action);
    }

    /// Opens a server's menu and clicks Time out.
    fn time_out(&mut self, server: usize) {
        self.clicks += 1;
        self.click(ClusterAction::Execute(Command::Timeout(self.id(server))));
    }

    fn restart(&mut self, server: usize) {
        self.click(ClusterAction::Execute(Command::Restart(self.id(server))));
    }

    fn round_trip(&mut self) {
        self.click(ClusterAction::DeliverAll);
        self.click(ClusterAction::DeliverAll);
    }

    /// Clicks Deliver in the row of the message that carries entries to this server.
    fn deliver_entries(&mut self, to: usize) {
        let has_entries =
            |it: &Message| matches!(it, Message::AppendEntries(it) if !it.entries.is_empty());
        let rows = self.app.0.in_flight();
        let row = rows.iter().find(|it| it.to == self.id(to) && has_entries(&it.message));
        self.click(ClusterAction::Deliver(row.expect("entries are in flight").id));
    }

    fn crash_leader_and_drop_all(&mut self) {
        self.click(ClusterAction::CrashLeader);
        self.click(ClusterAction::DropAll);
    }

    /// Returns the term of each server's first entry, or 0 if its log is empty.
    fn first_terms(&self) -> [u64; 5] {
        let nodes = self.app.cluster().nodes();
        [1, 2, 3, 4, 5].map(|it| nodes[self.id(it).slot()].persistent().log.term_at(1).unwrap_or(0))
    }
}

#[test]
fn the_verdict_of_a_split_vote_takes_four_clicks() {
    let mut lecturer = Lecturer::new();
    lecturer.click(ClusterAction::Execute(Command::SplitVote));
    lecturer.round_trip();
    let report = lecturer.app.0.report().expect("the batch is narrated");
    assert!(
        matches!(report.turning_points[..], [TurningPoint::SplitVote(_)]),
        "{:?}",
        report.turning_points
    );
    assert_eq!(lecturer.clicks, 4);
}

#[test]
fn figure_8_takes_at_most_40_clicks() {
    let mut lecturer = Lecturer::new();
    // (a) The leader crashes after reaching one follower.
    lecturer.click(ClusterAction::Request(None));
    lecturer.deliver_entries(2);
    lecturer.crash_leader_and_drop_all();
    assert_eq!((lecturer.first_terms(), lecturer.clicks), ([1, 1, 0, 0, 0], 5));
    // (b) Server 5 is elected and accepts another entry.
    lecturer.time_out(5);
    lecturer.round_trip();
    lecturer.click(ClusterAction::Request(None));
    lecturer.crash_leader_and_drop_all();
    // (c) Server 1 returns and replicates its entry to a majority.
    lecturer.restart(1);
    lecturer.time_out(1);
    lecturer.time_out(1);
    lecturer.round_trip();
    lecturer.round_trip();
    lecturer.deliver_entries(3);
    assert_eq!(lecturer.first_terms(), [1, 1, 1, 0, 2]);
    // (d) Server 5 returns and overwrites it.
    lecturer.crash_leader_and_drop_all();
    lecturer.restart(5);
    lecturer.time_out(5);
    lecturer.time_out(5);
    lecturer.round_trip();
    lecturer.round_trip();
    lecturer.click(ClusterAction::DeliverAll);
    assert_eq!((lecturer.first_terms(), lecturer.clicks), ([1, 2, 2, 2, 2], 34));
}

#[test]
fn deliver_all_asks_the_user_who_plays_a_receiver() {
    let mut lecturer = Lecturer::new();
    lecturer.click(SeatAction::Take(lecturer.id(3)));
    lecturer.click(ClusterAction::Request(None));
    lecturer.click(ClusterAction::DeliverAll);
    assert_eq!(lecturer.first_terms(), [1, 1, 0, 1, 1]);
    assert_eq!(lecturer.app.0.prompted_server(), Some(lecturer.id(3)));
    lecturer.click(ClockAction::Step);
    assert_eq!(lecturer.first_terms(), [1; 5]);
}

#[test]
fn a_batch_is_animated_as_a_whole_and_a_second_press_delivers_the_replies() {
    let Lecturer { mut app, .. } = Lecturer::new();
    app.apply(ClockAction::Animate(true));
    app.apply(ClusterAction::Request(None));
    app.apply(ClusterAction::DeliverAll);
    let flying = |state: &app_state::AppState| {
        state.playback().animation().expect("a batch is animated").deliveries.clone()
    };
    let requests = flying(&app.0);
    app.apply(ClusterAction::DeliverAll);
    let replies = flying(&app.0);
    assert_eq!((requests.len(), replies.len()), (4, 4));
    assert!(replies.iter().all(|reply| !requests.contains(reply)));
    app.apply(TravelAction::Back);
    app.apply(TravelAction::Back);
    app.apply(ClockAction::Step);
    assert_eq!(flying(&app.0), requests);
}

#[test]
fn pausing_keeps_the_explanation_of_a_stuck_read_until_the_next_step() {
    let Lecturer { mut app, .. } = Lecturer::new();
    app.apply(ClusterAction::Read(None));
    app.apply(ClockAction::PlayPause);
    app.advance_clock(200_000);
    app.apply(ClockAction::FinishReading);
    app.apply(ClockAction::FinishReading);
    app.apply(ClockAction::PlayPause);
    assert!(app.0.report().is_none());
    app.apply(ClockAction::Step);
    assert!(app.0.inspected().is_some());
}
