//! Measures for how much of their flight the messages that matter are readable cards.

use cluster::{Command, Envelope, Fate, Settings};
use layout::{Form, Rect, Space};
use raft::{Message, Micros};
use test_support::harness::TestCluster;
use test_support::{request, value};

use super::fixtures::{PHONE, PRESENTED};
use super::viewer::Stage;

/// The virtual time between two samples, which is about one frame at the Auto speed.
const FRAME_US: Micros = 200;

/// A cluster that is played frame by frame.
struct Demo {
    sim: TestCluster,
    stage: Stage,
    /// The form of each message that matters in each frame, and whether the servers leave its middle visible.
    samples: Vec<(Form, bool)>,
}

impl Demo {
    /// Returns whether a message will arrive, and carries entries, a vote or a request for a vote
    /// that the receiver can still give.
    fn matters(&self, envelope: &Envelope) -> bool {
        let has_content = match &envelope.message {
            Message::AppendEntries(request) => !request.entries.is_empty(),
            Message::RequestVote(request) => {
                let voter = self.sim.node(envelope.to.slot() + 1).persistent();
                (voter.current_term, voter.voted_for.is_some()) < (request.term, true)
                    && !self.sim.cluster.is_held_back(envelope)
            }
            Message::RequestVoteReply(reply) => reply.granted,
            _ => false,
        };
        has_content
            && envelope.fate == Fate::Arrives
            && self.sim.node(envelope.to.slot() + 1).is_up()
    }

    fn play(&mut self, command: Command, span_us: Micros) {
        self.sim.apply(command);
        self.stage.show(&self.sim.cluster);
        for _ in 0..span_us / FRAME_US {
            let steps = self.sim.cluster.steps();
            self.sim.run(FRAME_US);
            if self.sim.cluster.steps() != steps {
                self.stage.show(&self.sim.cluster);
            }
            for (flight, area) in self.stage.drawn(self.sim.cluster.now()) {
                if self.matters(&flight.envelope) {
                    let middle =
                        Rect { width: area.width / 2.0, height: area.height / 2.0, ..area };
                    let is_covered =
                        self.stage.layout.cards.iter().any(|server| server.overlaps(&middle));
                    self.samples.push((flight.form, !is_covered));
                }
            }
        }
    }

    fn request(&mut self) {
        self.play(request("a"), 40_000);
    }

    fn crash(&mut self) {
        self.play(Command::Crash(self.sim.leader()), 350_000);
    }

    /// Leaves the leader in the minority, waits for the election and sends each leader a request.
    fn partition(&mut self) {
        let all = self.sim.cluster.servers();
        let old = self.sim.leader();
        let others = all.iter().filter(|it| *it != old);
        let minority = [old].into_iter().chain(others).take((all.len() - 1) / 2).collect();
        self.play(Command::Split(vec![minority]), 350_000);
        self.play(Command::Request(Some(old), value("b")), 40_000);
        self.request();
    }

    fn split_vote(&mut self) {
        self.play(Command::SplitVote, 100_000);
    }
}

/// Returns the percentage of the flight time in which the messages that matter are readable cards,
/// and in which they are readable in any form.
fn shares(space: Space, servers: usize, scenario: fn(&mut Demo)) -> [usize; 2] {
    let mut samples = Vec::new();
    // Fixed seeds: the shares are those of typical runs.
    for seed in 1..=12 {
        let mut sim = TestCluster::with(Settings { servers, seed, ..Settings::default() });
        sim.elect();
        sim.run(100_000 + seed % 13 * 4_000);
        let mut demo =
            Demo { sim, stage: Stage { card: None, ..Stage::new(space, false) }, samples };
        scenario(&mut demo);
        samples = demo.samples;
    }
    assert!(samples.len() > 1_000, "{}", samples.len());
    [Form::Card, Form::Dot].map(|smallest| {
        let readable = samples.iter().filter(|(form, is_visible)| *form >= smallest && *is_visible);
        readable.count() * 100 / samples.len()
    })
}

#[test]
fn messages_that_matter_are_readable_for_most_of_their_flight() {
    let scenarios = [Demo::request, Demo::crash, Demo::partition, Demo::split_vote];
    // The smallest percentage of cards in each scenario.
    for (space, servers, minimums) in [
        (PRESENTED, 5, [85, 85, 85, 45]),
        (PRESENTED, 7, [65, 55, 65, 25]),
        (PRESENTED, 9, [60, 40, 45, 15]),
        (PHONE, 5, [50, 60, 75, 15]),
    ] {
        let measured = scenarios.map(|it| shares(space, servers, it));
        println!("{servers} servers in {space:?}: {measured:?}");
        for ([as_card, in_any_form], minimum) in measured.into_iter().zip(minimums) {
            assert!(as_card >= minimum, "{as_card}% as cards");
            assert!(in_any_form >= 80, "{in_any_form}% in any form");
        }
    }
}
