//! The network: latency, loss, duplication, reordering, cut links and partitions.

use std::collections::BTreeMap;

use cluster::{
    ClientEvent, Command, EnvelopeId, EventKind, Fate, Loss, NetworkEvent, OperatorEvent, Origin,
    Settings,
};
use raft::ServerSet;
use test_support::harness::TestCluster;
use test_support::{request, s, servers};

/// Returns a cluster that has run for one second of virtual time with these settings.
fn after_a_second(settings: Settings) -> TestCluster {
    let mut sim = TestCluster::with(settings);
    sim.run(1_000_000);
    sim
}

/// Returns when each message was delivered or lost, and the cause if it was lost.
fn outcomes(sim: &TestCluster) -> BTreeMap<EnvelopeId, (u64, Option<Loss>)> {
    let outcomes = sim.events.iter().filter_map(|event| match &event.kind {
        EventKind::Network(NetworkEvent::Delivered(envelope)) => {
            Some((envelope.id, (event.at, None)))
        }
        EventKind::Network(NetworkEvent::Lost(envelope, loss)) => {
            Some((envelope.id, (event.at, Some(*loss))))
        }
        _ => None,
    });
    outcomes.collect()
}

#[test]
fn a_message_arrives_after_its_latency() {
    let sim = after_a_second(Settings::default());
    let outcomes = outcomes(&sim);
    assert!(outcomes.len() > 100);
    for event in &sim.events {
        let EventKind::Network(NetworkEvent::Sent(envelope)) = &event.kind else { continue };
        let latency = envelope.arrives_at - envelope.sent_at;
        assert_eq!(envelope.sent_at, event.at);
        assert!((10_000..=15_000).contains(&latency));
        if let Some(end) = outcomes.get(&envelope.id) {
            assert_eq!(*end, (envelope.arrives_at, None));
        }
    }
}

#[test]
fn without_faults_every_message_arrives_once_and_intact() {
    let mut sim = TestCluster::new(5);
    sim.run(3_000_000);
    let mut in_flight = BTreeMap::new();
    for event in &sim.events {
        match &event.kind {
            EventKind::Network(NetworkEvent::Sent(envelope)) => {
                assert_eq!(in_flight.insert(envelope.id, envelope.clone()), None);
            }
            EventKind::Network(NetworkEvent::Delivered(envelope)) => {
                assert_eq!(in_flight.remove(&envelope.id).as_ref(), Some(envelope));
            }
            EventKind::Network(NetworkEvent::Lost(..))
            | EventKind::Network(NetworkEvent::Duplicated(..))
            | EventKind::Network(NetworkEvent::Overflow(..)) => {
                panic!("nothing is lost or duplicated: {event:?}")
            }
            _ => {}
        }
    }
    assert_eq!(in_flight.into_values().collect::<Vec<_>>(), sim.envelopes());
}

#[test]
fn a_lost_message_disappears_halfway() {
    let sim = after_a_second(Settings { loss_percent: 100, ..Settings::default() });
    let lost = sim.events.iter().filter_map(|event| match &event.kind {
        EventKind::Network(NetworkEvent::Lost(envelope, loss)) => Some((event.at, envelope, *loss)),
        _ => None,
    });
    let mut count = 0;
    for (at, envelope, loss) in lost {
        assert_eq!(loss, Loss::Random);
        assert_eq!((at, at), (envelope.halfway_at(), envelope.ends_at()));
        assert!(envelope.sent_at < at && at < envelope.arrives_at);
        count += 1;
    }
    assert!(count > 10);
    assert!(
        !sim.events
            .iter()
            .any(|event| matches!(event.kind, EventKind::Network(NetworkEvent::Delivered(_))))
    );
}

#[test]
fn loss_and_duplication_match_their_configured_rates() {
    let mut sim = TestCluster::with(Settings {
        loss_percent: 20,
        duplication_percent: 10,
        ..Settings::default()
    });
    sim.run(60_000_000);
    let count = |is_match: fn(&EventKind) -> bool| {
        sim.events.iter().filter(|event| is_match(&event.kind)).count() as f64
    };
    let sent = count(|kind| matches!(kind, EventKind::Network(NetworkEvent::Sent(_))));
    let copied = count(|kind| matches!(kind, EventKind::Network(NetworkEvent::Duplicated(..))));
    let lost =
        count(|kind| matches!(kind, EventKind::Network(NetworkEvent::Lost(_, Loss::Random))));
    assert!(sent > 2_000.0);
    assert!((0.08..0.12).contains(&(copied / sent)), "{copied} copies of {sent}");
    assert!((0.17..0.23).contains(&(lost / (sent + copied))), "{lost} lost of {sent} + {copied}");
}

#[test]
fn a_duplicate_refers_to_its_original_and_has_its_own_latency() {
    let mut sim = after_a_second(Settings { duplication_percent: 100, ..Settings::default() });
    sim.apply(Command::Hold);
    sim.clear();
    let Some(leader) = sim.cluster.leader() else {
        panic!("expected a leader despite the duplicates")
    };
    sim.apply(Command::Heartbeat(leader));
    assert_eq!(sim.envelopes().len(), 8);
    for pair in sim.envelopes().chunks(2) {
        let [original, copy] = pair else { panic!("every message is duplicated") };
        assert_eq!(copy.origin, Origin::CopyOf(original.id));
        assert_eq!(
            (copy.from, copy.to, &copy.message),
            (original.from, original.to, &original.message)
        );
        assert!(original.id < copy.id);
    }
    let distinct_latencies =
        sim.envelopes().chunks(2).filter(|pair| pair[0].arrives_at != pair[1].arrives_at);
    assert!(distinct_latencies.count() >= 3);
}

#[test]
fn messages_can_be_reordered() {
    let mut sim = TestCluster::with(Settings {
        latency_min_us: 0,
        latency_max_us: 90_000,
        ..Settings::default()
    });
    sim.run(5_000_000);
    let mut newest = BTreeMap::new();
    let mut overtaken = 0;
    for event in &sim.events {
        if let EventKind::Network(NetworkEvent::Delivered(envelope)) = &event.kind {
            let newest = newest.entry((envelope.from, envelope.to)).or_insert(envelope.id);
            overtaken += usize::from(envelope.id < *newest);
            *newest = envelope.id.max(*newest);
        }
    }
    assert!(overtaken > 20, "only {overtaken} messages were overtaken");
}

#[test]
fn a_cut_stops_one_direction_only() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.apply(Command::Cut(s(1), s(2)));
    let network = sim.cluster.network();
    assert!(network.is_cut(s(1), s(2)) && network.is_link_cut(s(1), s(2)));
    assert!(!network.is_cut(s(2), s(1)));
    assert!(!network.is_whole());
    sim.apply(Command::Timeout(s(1)));
    sim.apply(Command::Timeout(s(2)));
    let lost = sim.deliver(1, 2);
    assert!(matches!(lost[..], [EventKind::Network(NetworkEvent::Lost(_, Loss::Partition))]));
    let arrived = sim.deliver(2, 1);
    assert!(matches!(arrived[0], EventKind::Network(NetworkEvent::Delivered(_))));
    assert_eq!(sim.deliver(1, 3).len(), 5, "other links are unaffected");
}

#[test]
fn healing_one_link_leaves_the_others_cut() {
    let mut sim = TestCluster::new(3);
    sim.partition(&[3]);
    for (from, to) in [(1, 2), (2, 1)] {
        sim.apply(Command::Cut(s(from), s(to)));
    }
    let healed = EventKind::Operator(OperatorEvent::LinkHealed(s(1), s(2)));
    assert_eq!(sim.apply(Command::HealLink(s(1), s(2))), [healed]);
    let network = sim.cluster.network();
    assert!(!network.is_cut(s(1), s(2)) && network.is_cut(s(2), s(1)));
    assert!(network.is_cut(s(1), s(3)), "the partition remains");
}

#[test]
fn a_leader_that_can_receive_but_not_send_is_replaced() {
    let mut sim = TestCluster::new(3);
    let old_leader = sim.elect();
    for other in sim.members().without(old_leader).iter() {
        sim.apply(Command::Cut(old_leader, other));
    }
    sim.until("a leader in a newer term", |sim| {
        sim.cluster.leader().is_some_and(|new| new != old_leader)
    });
    sim.apply(Command::Heal);
    assert!(sim.cluster.network().is_whole());
    sim.elect();
    assert!(sim.cluster.violation().is_none());
}

/// Returns a cluster with one message in flight from S1 to S2, and that message's ID, midpoint and
/// arrival time.
fn message_in_flight() -> (TestCluster, EnvelopeId, u64, u64) {
    let mut sim = TestCluster::new(2);
    sim.apply(Command::Timeout(s(1)));
    let envelope = sim.envelopes()[0].clone();
    (sim, envelope.id, envelope.halfway_at(), envelope.arrives_at)
}

#[test]
fn a_partition_stops_a_message_before_its_midpoint() {
    let (mut sim, id, halfway_at, _) = message_in_flight();
    sim.run(halfway_at - 1);
    sim.partition(&[1]);
    assert_eq!(sim.envelopes()[0].fate, Fate::LostToPartition);
    sim.apply(Command::Step);
    assert_eq!(outcomes(&sim)[&id], (halfway_at, Some(Loss::Partition)));
}

#[test]
fn a_partition_does_not_stop_a_message_after_its_midpoint() {
    let (mut sim, id, halfway_at, arrives_at) = message_in_flight();
    sim.run(halfway_at + 1);
    sim.partition(&[1]);
    assert_eq!(sim.envelopes()[0].fate, Fate::Arrives);
    sim.apply(Command::Step);
    assert_eq!(outcomes(&sim)[&id], (arrives_at, None));
}

#[test]
fn a_message_arrives_if_the_partition_heals_before_its_midpoint() {
    let (mut sim, id, halfway_at, arrives_at) = message_in_flight();
    sim.partition(&[1]);
    sim.run(halfway_at - 1);
    sim.apply(Command::Heal);
    assert_eq!(sim.envelopes()[0].fate, Fate::Arrives);
    sim.apply(Command::Step);
    assert_eq!(outcomes(&sim)[&id], (arrives_at, None));
}

#[test]
fn healing_a_partition_does_not_undo_random_loss() {
    let mut sim =
        TestCluster::with(Settings { servers: 2, loss_percent: 100, ..Settings::default() });
    sim.apply(Command::Timeout(s(1)));
    sim.partition(&[1]);
    sim.apply(Command::Heal);
    assert_eq!(sim.envelopes()[0].fate, Fate::LostAtRandom);
}

#[test]
fn a_message_sent_across_a_partition_is_lost() {
    let mut sim = TestCluster::new(2);
    sim.partition(&[1]);
    sim.apply(Command::Timeout(s(1)));
    let halfway_at = sim.envelopes()[0].halfway_at();
    sim.apply(Command::Step);
    assert_eq!(
        outcomes(&sim).into_values().collect::<Vec<_>>(),
        [(halfway_at, Some(Loss::Partition))]
    );
}

#[test]
fn a_partition_also_stops_messages_to_a_paused_server() {
    let mut sim = TestCluster::new(2);
    sim.apply(Command::Pause(s(2)));
    sim.partition(&[1]);
    sim.apply(Command::Timeout(s(1)));
    let halfway_at = sim.envelopes()[0].halfway_at();
    sim.run(halfway_at);
    sim.apply(Command::Heal);
    assert_eq!(
        outcomes(&sim).into_values().collect::<Vec<_>>(),
        [(halfway_at, Some(Loss::Partition))]
    );
}

#[test]
fn a_partition_has_any_number_of_groups_and_unlisted_servers_form_one() {
    let mut sim = TestCluster::new(9);
    sim.apply(Command::Split(vec![servers(&[1, 2, 3]), servers(&[4, 5, 6])]));
    let sides = [servers(&[1, 2, 3]), servers(&[4, 5, 6]), servers(&[7, 8, 9])];
    let network = sim.cluster.network();
    assert_eq!(network.sides(), sides);
    for from in sim.members().iter() {
        for to in sim.members().iter() {
            let same_side = sides.iter().any(|side| side.contains(from) && side.contains(to));
            assert_eq!(network.is_cut(from, to), !same_side, "{from} to {to}");
        }
    }
    // No group of three has a majority of nine.
    sim.run(5_000_000);
    assert_eq!(sim.cluster.leader(), None);
    sim.apply(Command::Split(vec![servers(&[1, 2, 3, 4, 5])]));
    assert_eq!(sim.cluster.network().sides().len(), 2, "a new partition replaces the old one");
    sim.run(5_000_000);
    assert!(sim.leader().number() <= 5);
    sim.apply(Command::Heal);
    assert!(sim.cluster.network().is_whole());
    sim.elect();
}

#[test]
fn a_minority_commits_nothing_and_catches_up_after_healing() {
    let mut sim = TestCluster::new(5);
    let old = sim.elect();
    sim.apply(request("before"));
    sim.run(200_000);
    let follower = sim.members().without(old).iter().next().expect("there are followers");
    sim.partition(&[old.number(), follower.number()]);
    sim.apply(Command::Request(Some(old), test_support::value("lost")));
    sim.run(3_000_000);
    assert_eq!(
        sim.cluster.leaders().count(),
        2,
        "the old leader does not know that it was deposed"
    );
    let new = sim.leader();
    assert_ne!(new, old);
    assert_eq!(sim.commit(old.number()), 1);
    sim.apply(request("kept"));
    sim.run(200_000);
    assert_eq!(sim.commit(new.number()), 2);
    sim.apply(Command::Heal);
    sim.run(1_000_000);
    assert_eq!(sim.cluster.leaders().count(), 1);
    let applied =
        |server: usize| sim.server(server).applied().map(ToString::to_string).collect::<Vec<_>>();
    for server in 1..=5 {
        assert_eq!(applied(server), ["before", "kept"]);
    }
    let unanswered = EventKind::Client(ClientEvent::Unanswered(
        cluster::RequestId(2),
        old,
        test_support::value("lost"),
    ));
    assert!(sim.events.iter().any(|event| event.kind == unanswered));
}

#[test]
fn partitions_and_cut_links_combine_and_heal_removes_both() {
    let mut sim = TestCluster::new(3);
    sim.partition(&[1]);
    sim.apply(Command::Cut(s(2), s(3)));
    let network = sim.cluster.network();
    assert!(
        network.is_cut(s(1), s(2)) && network.is_cut(s(2), s(3)) && !network.is_cut(s(3), s(2))
    );
    assert_eq!(sim.apply(Command::Heal), [EventKind::Operator(OperatorEvent::Healed)]);
    let cut = |from: ServerSet, to: ServerSet| {
        from.iter().any(|from| to.iter().any(|to| sim.cluster.network().is_cut(from, to)))
    };
    assert!(!cut(sim.members(), sim.members()));
}

#[test]
fn messages_can_be_dropped_and_duplicated_manually() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.apply(Command::Timeout(s(1)));
    let (to_2, to_3) = (sim.envelope(1, 2), sim.envelope(1, 3));
    let lost = sim.apply(Command::Drop(to_2));
    assert!(matches!(&lost[..], [EventKind::Network(NetworkEvent::Lost(envelope, Loss::Dropped))]
            if envelope.id == to_2));
    let copied = sim.apply(Command::Duplicate(to_3));
    let [EventKind::Network(NetworkEvent::Duplicated(original, copy))] = copied[..] else {
        panic!("{copied:?}")
    };
    assert_eq!((original, sim.messages_between(1, 3)), (to_3, vec![to_3, copy]));
    sim.apply(Command::Deliver(copy));
    sim.apply(Command::Deliver(to_3));
    assert_eq!(sim.messages_between(3, 1).len(), 2, "both copies are answered");
}

#[test]
fn a_manually_delivered_message_is_not_lost_at_random() {
    let mut sim = TestCluster::with(Settings { loss_percent: 100, ..Settings::default() });
    sim.apply(Command::Hold);
    sim.apply(Command::Timeout(s(1)));
    assert!(matches!(sim.deliver(1, 2)[0], EventKind::Network(NetworkEvent::Delivered(_))));
}
