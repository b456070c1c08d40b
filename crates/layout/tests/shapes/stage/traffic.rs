//! Tests where each message is drawn and whether it is a card or a dot. Messages fly along their
//! lanes while the clock runs, and rest in place while it is stopped.

use cluster::{Cluster, Command, EnvelopeId, Settings};
use layout::{Flight, Form, Layout, Point, Rect, Scene, Space, Traffic, sides};
use raft::Micros;
use test_support::harness::TestCluster;
use test_support::{request, s};

use super::fixtures::{LAPTOP, PHONE, PROJECTOR, distance, random_run};

/// A stage that updates its traffic as the page does.
#[derive(Clone)]
struct Stage {
    layout: Layout,
    traffic: Traffic,
    now: Micros,
    is_resting: bool,
    highlighted: [Option<EnvelopeId>; 2],
}

impl Stage {
    fn new(space: Space, is_resting: bool) -> Self {
        let layout = Layout::new(space, 1, &[], false);
        Self { layout, traffic: Traffic::default(), now: 0, is_resting, highlighted: [None; 2] }
    }

    fn show(&mut self, before: Option<&Cluster>, cluster: &Cluster) {
        self.layout = Layout::new(self.layout.space, cluster.nodes().len(), &sides(cluster), false);
        self.now = cluster.now();
        self.traffic = self.traffic.updated(&Scene {
            cluster,
            before,
            layout: &self.layout,
            is_resting: self.is_resting,
            highlighted: self.highlighted,
            measure: &|_| (7.8, 2.6),
        });
    }

    fn flights(&self) -> &[Flight] {
        self.traffic.flights()
    }

    fn forms(&self) -> Vec<Form> {
        self.flights().iter().map(|flight| flight.form).collect()
    }

    fn position(&self, flight: &Flight) -> Point {
        flight.position(flight.progress(self.now))
    }

    fn is_highlighted(&self, flight: &Flight) -> bool {
        self.highlighted.contains(&Some(flight.envelope.id))
    }

    /// Pairs the earlier and the current [`Flight`] of each message that is on both stages.
    fn pairs<'a>(&'a self, earlier: &'a Self) -> impl Iterator<Item = (&'a Flight, &'a Flight)> {
        self.flights().iter().filter_map(|flight| {
            let old = earlier.flights().iter().find(|it| it.envelope.id == flight.envelope.id)?;
            Some((old, flight))
        })
    }
}

/// Performs several random runs, and calls `check` with the stage before and after each step. If
/// `is_resting` is set, the oldest message is marked as next and the newest as selected.
fn for_random_steps(is_resting: bool, mut check: impl FnMut(&Stage, &Stage, &Cluster)) {
    let mut flights = 0;
    let runs = [(PROJECTOR, 5), (PROJECTOR, 9), (LAPTOP, 3), (LAPTOP, 7), (PHONE, 3), (PHONE, 5)];
    for (seed, (space, servers)) in (1..=12).zip(runs.into_iter().cycle()) {
        let mut stage = Stage::new(space, is_resting);
        let settings = Settings { servers, seed, loss_percent: 5, ..Settings::default() };
        random_run(settings, is_resting && seed > 6, |before, cluster| {
            let (earlier, envelopes) = (stage.clone(), cluster.network().envelopes());
            if is_resting {
                stage.highlighted =
                    [envelopes.first(), envelopes.last()].map(|it| it.map(|it| it.id));
            }
            stage.show(Some(before), cluster);
            assert!(stage.flights().iter().map(|flight| &flight.envelope).eq(envelopes));
            flights += envelopes.len();
            check(&earlier, &stage, cluster);
        });
    }
    assert!(flights > 2_000, "the runs have enough messages");
}

#[test]
fn a_message_is_always_on_its_lane() {
    for is_resting in [false, true] {
        for_random_steps(is_resting, |_, stage, _| {
            for flight in stage.flights() {
                let lane = stage.layout.path_of(&flight.envelope);
                for ahead in [0, 3_000, 1_000_000] {
                    let fraction = flight.progress(stage.now + ahead);
                    let at = flight.position(fraction);
                    let detour = distance(lane.start, at) + distance(at, lane.end);
                    assert!(detour - distance(lane.start, lane.end) < 1e-6, "{flight:?}");
                    assert!((0.29..=1.0).contains(&flight.scale(fraction)), "{flight:?}");
                }
            }
        });
    }
}

#[test]
fn a_flying_message_keeps_its_form_and_only_moves_forward() {
    for_random_steps(false, |earlier, stage, _| {
        for (old, new) in stage.pairs(earlier) {
            assert_eq!(old.form, new.form, "{new:?}");
            // Skip a message if a fault has just changed its lane or whether it is blocked.
            if (old.lane, old.waits) == (new.lane, new.waits) {
                assert!(new.progress(stage.now) >= old.progress(earlier.now), "{old:?} → {new:?}");
            }
        }
    });
}

#[test]
fn a_resting_message_stays_in_place_when_others_come_and_go() {
    for_random_steps(true, |earlier, stage, _| {
        for (old, new) in stage.pairs(earlier).filter(|(old, new)| old.lane == new.lane) {
            assert_eq!(earlier.position(old), stage.position(new), "{new:?}");
        }
    });
}

#[test]
fn the_selected_message_is_a_card_and_unhighlighted_routine_ones_are_dots() {
    for is_resting in [false, true] {
        for_random_steps(is_resting, |_, stage, _| {
            for flight in stage.flights() {
                if stage.highlighted[1] == Some(flight.envelope.id) {
                    assert_eq!(flight.form, Form::Card, "{flight:?}");
                } else if flight.is_minor && !stage.is_highlighted(flight) {
                    assert_eq!(flight.form, Form::Dot, "{flight:?}");
                }
            }
        });
    }
}

#[test]
fn the_next_message_is_a_card_unless_that_would_cover_the_middle_of_a_server() {
    for (space, servers, always_fits) in [(PROJECTOR, 5, true), (PHONE, 9, false)] {
        let mut sim = TestCluster::in_hold_mode(servers);
        (1..=servers).for_each(|server| drop(sim.apply(Command::Timeout(s(server)))));
        let mut forms = Vec::new();
        for (nth, next) in sim.cluster.network().envelopes().iter().enumerate() {
            let mut stage = Stage { highlighted: [Some(next.id), None], ..Stage::new(space, true) };
            stage.show(None, &sim.cluster);
            let flight = &stage.flights()[nth];
            let area = flight.rect(flight.progress(stage.now), flight.form, &stage.layout);
            let middle = |card: &Rect| Rect { width: 1.0, height: 1.0, ..*card };
            assert!(!stage.layout.cards.iter().any(|it| area.overlaps(&middle(it))), "{flight:?}");
            forms.push(flight.form);
        }
        assert!(forms.contains(&Form::Card));
        assert_eq!(!forms.contains(&Form::Dot), always_fits, "{forms:?}");
    }
}

#[test]
fn an_unhighlighted_resting_card_overlaps_no_other_card() {
    let mut checked = 0;
    for_random_steps(true, |_, stage, _| {
        let rect =
            |it: &Flight| -> Rect { it.rect(it.progress(stage.now), it.form, &stage.layout) };
        let cards = || stage.flights().iter().filter(|it| it.form == Form::Card);
        for card in cards().filter(|it| !stage.is_highlighted(it)) {
            let overlapping = cards().filter(|other| rect(other).overlaps(&rect(card)));
            assert_eq!(overlapping.count(), 1, "{card:?}");
            checked += 1;
        }
    });
    assert!(checked > 500, "{checked}");
}

#[test]
fn heartbeats_are_dots_and_new_entries_are_cards() {
    for is_resting in [false, true] {
        let (mut sim, mut stage) =
            (TestCluster::in_hold_mode(5), Stage::new(PROJECTOR, is_resting));
        sim.elect_manually(1);
        sim.apply(Command::Heartbeat(s(1)));
        stage.show(None, &sim.cluster);
        assert_eq!(stage.forms(), [Form::Dot; 4]);
        sim.settle();
        sim.apply(request("x"));
        stage.show(None, &sim.cluster);
        assert_eq!(stage.forms(), [Form::Card; 4]);
    }
}

#[test]
fn all_messages_of_a_flying_broadcast_have_the_same_form() {
    let (mut sim, mut stage) = (TestCluster::new(5), Stage::new(PROJECTOR, false));
    for candidate in 1..=3 {
        sim.apply(Command::Timeout(s(candidate)));
        stage.show(None, &sim.cluster);
    }
    assert_eq!(stage.forms(), [[Form::Card; 4], [Form::Card; 4], [Form::Dot; 4]].concat());
}

#[test]
fn a_message_flies_from_one_end_of_its_lane_to_the_other() {
    let (mut sim, mut stage) = (TestCluster::new(3), Stage::new(LAPTOP, false));
    sim.apply(Command::Timeout(s(1)));
    stage.show(None, &sim.cluster);
    for flight in stage.flights() {
        let times = [flight.envelope.sent_at, flight.envelope.arrives_at];
        assert_eq!(times.map(|at| flight.progress(at)), [0.0, 1.0]);
    }
}

#[test]
fn a_resting_message_resumes_from_the_same_position() {
    let (mut sim, mut stage) = (TestCluster::new(5), Stage::new(LAPTOP, true));
    sim.apply(Command::Timeout(s(1)));
    sim.run(2_000);
    stage.show(None, &sim.cluster);
    let resting = stage.clone();
    stage.is_resting = false;
    stage.show(None, &sim.cluster);
    assert_eq!((stage.forms(), stage.flights().len()), (resting.forms(), 4));
    for (old, new) in stage.pairs(&resting) {
        assert!(distance(resting.position(old), stage.position(new)) < 1e-6);
        assert!((new.progress(new.envelope.arrives_at) - 1.0).abs() < 1e-9);
    }
}

#[test]
fn a_message_to_a_paused_server_stops_short_of_it() {
    let (mut sim, mut stage) = (TestCluster::new(3), Stage::new(LAPTOP, false));
    sim.apply(Command::Timeout(s(1)));
    sim.apply(Command::Pause(s(2)));
    stage.show(None, &sim.cluster);
    let flight = &stage.flights()[0];
    let fraction = flight.progress(stage.now + 1_000_000);
    assert!(flight.waits && fraction < 0.8 && flight.scale(fraction) > 0.99, "{fraction}");
}

#[test]
fn the_next_message_and_its_tag_usually_stay_clear_of_the_servers() {
    // The gap between two servers can be narrower than a card, especially on a phone.
    for (space, max_percent) in [(PROJECTOR, 3), (LAPTOP, 6), (PHONE, 24)] {
        let (mut cards, mut covering) = (0, 0);
        for (servers, seed) in (3..=5).flat_map(|count| (1..=8).map(move |seed| (count, seed))) {
            let settings = Settings { servers, seed, ..Settings::default() };
            let mut cluster = Cluster::new(settings).expect("the settings are valid");
            let mut stage = Stage::new(space, true);
            for command in [Command::SplitVote].into_iter().chain(vec![Command::Step; 25]) {
                let before = cluster.clone();
                cluster.apply(&command, &mut Vec::new()).expect("the command is valid");
                let envelopes = cluster.network().envelopes().iter();
                stage.highlighted[0] = envelopes.min_by_key(|it| it.arrives_at).map(|it| it.id);
                stage.show(Some(&before), &cluster);
                let is_next_card = |it: &&Flight| stage.is_highlighted(it) && it.form == Form::Card;
                for flight in stage.flights().iter().filter(is_next_card) {
                    let (layout, em) = (&stage.layout, stage.layout.em);
                    let card = flight.rect(flight.progress(stage.now), Form::Card, layout);
                    let center = Point {
                        x: card.center.x + card.width / 2.0 - em,
                        y: card.center.y - card.height / 2.0,
                    };
                    let tag = Rect { center, width: 3.0 * em, height: 2.0 * em };
                    let covers = |it: &Rect| it.overlaps(&card) || it.overlaps(&tag);
                    covering += usize::from(layout.cards.iter().any(covers));
                    cards += 1;
                }
            }
        }
        assert!(cards > 300 && covering * 100 <= cards * max_percent, "{covering} of {cards}");
    }
}
