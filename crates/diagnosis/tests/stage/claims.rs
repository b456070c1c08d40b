//! Checks each kind of claim that the stage makes.

use app_state::AppState;
use cluster::{
    ClientEvent, Cluster, Command, Envelope, EventKind, Fate, Node, ReadEvent, ServerEvent,
    Settings,
};
use diagnosis::{
    Isolation, Obstacle, Outlook, Report, ShortTimeout, Side, SplitVote, Stall, Survivor,
    TurningPoint,
};
use layout::timeline::{
    EVENT_US, Strip, TimelineLayout, TimelineRun, TimelineUnit, TimelineWindow,
};
use layout::{ClientRpc, Logs, ServerView};
use raft::{
    BreakableRule, Effect, Entry, Message, Micros, Reason, RoleKind, ServerId, ServerSet, Term,
};
use test_support::cases::seeds;
use test_support::harness::TestCluster;
use text::Texts;

use super::experiments::{
    IMPOSSIBLE_US, POSSIBLE_US, after, commits_unless, commits_within, has_leader_within, within,
};
use super::presses::shown_votes;
use super::verdict::{Checked, Wrong, forecast, require, worst};

fn card(cluster: &Cluster, id: ServerId) -> ServerView {
    ServerView::new(cluster, cluster.node(id).expect("the server exists"))
}

fn is_leader(cluster: &Cluster, id: ServerId) -> bool {
    cluster.node(id).is_some_and(Node::is_leader)
}

fn only(id: ServerId) -> ServerSet {
    [id].into_iter().collect()
}

/// Returns whether Raft promises progress to a majority in this cluster. It does not if single links
/// are cut, because a server that only some others can hear may disrupt every election. Nor
/// does it while a running server is about to receive a configuration that changes its majority.
fn promises_progress(cluster: &Cluster) -> bool {
    let is_cut = |from| cluster.servers().iter().any(|to| cluster.network().is_link_cut(from, to));
    let moves_majority = |envelope: &Envelope| {
        let Message::AppendEntries(request) = &envelope.message else { return false };
        let sent = request.entries.iter().rev().find_map(|it| it.payload.members());
        let receiver = cluster.node(envelope.to).and_then(Node::up);
        sent.zip(receiver).is_some_and(|(sent, receiver)| {
            envelope.fate == Fate::Arrives
                && receiver.current_term() <= request.term
                && sent.parts().ne(receiver.configuration().parts())
        })
    };
    !cluster.servers().iter().any(is_cut)
        && !cluster.network().envelopes().iter().any(|it| moves_majority(it))
}

/// Returns whether a leader is changing the members, and cannot reach a majority that this takes. Its
/// configuration is then joint, or no longer the one that it had in `earlier`.
fn lacks_new_majority(earlier: &Cluster, cluster: &Cluster, leader: ServerId) -> bool {
    let network = cluster.network();
    let up = cluster.nodes().iter().filter(|it| it.is_up()).map(Node::id);
    let reachable = up.filter(|id| !network.is_cut(leader, *id) && !network.is_cut(*id, leader));
    let [old, new] = [earlier, cluster].map(|state| state.nodes()[leader.slot()].configuration());
    (new.is_joint() || new != old)
        && !new.has_quorum(reachable.collect(), cluster.settings().raft.broken)
}

/// Returns whether all servers have the same configuration.
fn agree(cluster: &Cluster) -> bool {
    cluster.nodes().iter().all(|node| node.configuration() == cluster.configuration())
}

pub fn outlook(cluster: &Cluster, claim: &Outlook) -> Checked {
    match *claim {
        Outlook::Leads { leader, term, stale, stall, .. } => {
            require!(is_leader(cluster, leader) && card(cluster, leader).term == term, claim);
            require!(stale.is_none_or(|(id, old)| is_leader(cluster, id) && old < term), claim);
            stall.map_or(Ok(()), |it| stalled(cluster, leader, it))?;
            let loses_majority =
                |now: &Cluster| lacks_new_majority(cluster, now, leader) || !is_leader(now, leader);
            forecast!(commits_unless(cluster, only(leader), IMPOSSIBLE_US, loses_majority), claim);
        }
        Outlook::CutOff(leader, isolation, obstacle) => {
            require!(is_leader(cluster, leader), claim);
            isolated(cluster, leader, isolation)?;
            let unable = if obstacle.is_some() { cluster.servers() } else { only(leader) };
            forecast!(!commits_within(cluster, unable, IMPOSSIBLE_US), claim);
        }
        Outlook::Outdated(leader, term) => {
            require!(is_leader(cluster, leader) && card(cluster, leader).term < term, claim);
            require!(cluster.servers().iter().any(|id| card(cluster, id).term == term), claim);
        }
        Outlook::Election(servers, role, _) => {
            require!([RoleKind::Candidate, RoleKind::PreCandidate].contains(&role), claim);
            require!(servers.iter().all(|id| card(cluster, id).role == role), claim);
        }
        Outlook::SplitVote(ref split) => split_vote(cluster, split)?,
        Outlook::Paused(leader) => {
            require!(
                card(cluster, leader).role == RoleKind::Leader && cluster.leader().is_none(),
                claim
            );
        }
        Outlook::NoLeader => {
            require!(
                cluster.servers().iter().all(|id| card(cluster, id).role != RoleKind::Leader),
                claim
            );
        }
        Outlook::TotalLoss => return total_loss(cluster, claim),
        Outlook::TimingOut(timing) => timing_out(cluster, timing)?,
        Outlook::SlowHeartbeat(timing) => {
            let raft = cluster.settings().raft;
            require!(timing.interval == raft.heartbeat_us, claim);
            require!(raft.heartbeat_us > raft.election_timeout_min_us, claim);
        }
        Outlook::Blocked(obstacle) => blocked(cluster, obstacle)?,
    }
    // If nobody is going to be elected, the narration has to say so as soon as that is certain.
    if cluster.leader().is_none()
        && !matches!(claim, Outlook::Blocked(_) | Outlook::TimingOut(_))
        && promises_progress(cluster)
    {
        let is_settled = |now: &mut Cluster, _: &[_]| {
            now.leader().is_some()
                || (now.now() < cluster.now() + IMPOSSIBLE_US
                    && matches!(Outlook::of(now), Outlook::Blocked(_)))
        };
        forecast!(within(cluster, POSSIBLE_US, is_settled), claim);
    }
    Ok(())
}

/// Checks that no message arrives, including those in flight, and that nothing is committed.
fn total_loss(cluster: &Cluster, claim: &Outlook) -> Checked {
    require!(cluster.settings().loss_percent == 100, claim);
    let delivers = |now: &mut Cluster, _: &[_]| now.deliveries() > cluster.deliveries();
    require!(!within(cluster, IMPOSSIBLE_US, delivers), claim);
    require!(!commits_within(cluster, cluster.servers(), IMPOSSIBLE_US), claim);
    Ok(())
}

/// Checks the stated durations against the messages and timers that follow, and checks that nothing
/// but the timeout prevents an election.
fn timing_out(cluster: &Cluster, claim: ShortTimeout) -> Checked {
    let is_in = |span: Micros, (min, max)| (min..=max).contains(&span);
    let contradicts = |now: &mut Cluster, _: &[_]| {
        let messages = now.network().envelopes().iter();
        let mut new_messages = messages.filter(|message| message.sent_at > cluster.now());
        let servers = now.nodes().iter().filter_map(Node::up);
        let timers = servers.filter_map(|server| server.role().election_timer());
        let mut new_timers = timers.filter(|timer| timer.started_at > cluster.now());
        // If latencies differ, the claim is about the slowest link that a majority needs.
        let is_described = |sent: &Envelope| {
            let (min, max) = cluster.settings().link_latency_us(sent.from, sent.to);
            cluster.settings().server_latencies.is_empty() || (2 * min, 2 * max) == claim.round_trip
        };
        new_messages.any(|sent| {
            is_described(sent) && !is_in(2 * (sent.arrives_at - sent.sent_at), claim.round_trip)
        }) || new_timers.any(|timer| !is_in(timer.ends_at - timer.started_at, claim.timeout))
    };
    require!(!within(cluster, IMPOSSIBLE_US, contradicts), claim);
    let randomized = after(cluster, &Command::Restore(BreakableRule::RandomTimeouts));
    let mut settings = *randomized.settings();
    settings.raft.election_timeout_min_us = 2 * claim.round_trip.1;
    settings.raft.election_timeout_max_us = 4 * claim.round_trip.1;
    let patient = after(&randomized, &Command::set(settings));
    forecast!(!promises_progress(cluster) || has_leader_within(&patient, 5 * POSSIBLE_US), claim);
    Ok(())
}

/// Checks that a leader has the write, and that no server without it wins a later election, although
/// each gets to campaign first on a healed network.
fn survived(cluster: &Cluster, leader: ServerId, claim: Survivor) -> Checked {
    let stores = |now: &Cluster, id: ServerId| {
        let log = &now.nodes()[id.slot()].persistent().log;
        let is_write = |entry: &Entry| {
            entry.term == claim.entry.term && entry.payload.value() == Some(&claim.value)
        };
        log.start().index >= claim.entry.index || log.get(claim.entry.index).is_some_and(is_write)
    };
    require!(stores(cluster, leader), claim);
    let terms = cluster.nodes().iter().map(|node| node.persistent().current_term);
    let last_term = terms.max().unwrap_or(0);
    let in_flight = cluster.network().envelopes().iter().map(|message| Command::Drop(message.id));
    let restarts =
        cluster.servers().iter().flat_map(|id| [Command::Crash(id), Command::Restart(id)]);
    let commands = [Command::Heal].into_iter().chain(in_flight).chain(restarts);
    let leaderless = commands.fold(cluster.clone(), |now, command| after(&now, &command));
    for rival in cluster.servers().iter().filter(|id| !stores(cluster, *id)) {
        let campaigning = (0..=last_term)
            .fold(leaderless.clone(), |now, _| after(&now, &Command::Timeout(rival)));
        let wins_without_it =
            |now: &mut Cluster, _: &[_]| now.leaders().any(|winner| !stores(now, winner.id()));
        require!(!within(&campaigning, IMPOSSIBLE_US, wins_without_it), claim);
    }
    Ok(())
}

/// Checks what is said about the messages and the reads of a leader without a majority.
fn isolated(cluster: &Cluster, leader: ServerId, claim: Isolation) -> Checked {
    let hears = |id: &ServerId| {
        cluster.node(*id).is_some_and(Node::is_up)
            && card(cluster, *id).term <= card(cluster, leader).term
            && !cluster.network().is_cut(leader, *id)
    };
    let listeners = cluster.servers().iter().filter(hears).collect();
    let is_heard = cluster
        .node(leader)
        .is_some_and(|it| it.configuration().has_quorum(listeners, Default::default()));
    let is_answer = |it: &cluster::Event| matches!(it.kind, EventKind::Client(ClientEvent::Read(_, by, ReadEvent::Answered(_))) if by == leader);
    match claim {
        Isolation::Reading => forecast!(
            !within(cluster, IMPOSSIBLE_US, |_, events| events.iter().any(is_answer)),
            claim
        ),
        _ => require!(is_heard == (claim == Isolation::Unanswered), claim),
    }
    Ok(())
}

/// Checks that the thing that is said to be stuck exists, and does not move while the leader stays.
fn stalled(cluster: &Cluster, leader: ServerId, claim: Stall) -> Checked {
    let is_pending_at = |now: &Cluster, id| now.clients().pending().any(|(at, _)| at == id);
    let is_stuck = |now: &Cluster| match claim {
        Stall::Read => now.clients().pending().any(|(_, value)| value.is_none()),
        Stall::EarlierTerm(index, _) => card(now, leader).commit < Some(index),
        Stall::AtOldLeader(id) | Stall::AtPaused(id) | Stall::AtFollower(id) => {
            is_pending_at(now, id)
        }
        Stall::Joining(id) | Stall::Abandoned(id) => !now.members().contains(id),
        Stall::Transfer(id) => !is_leader(now, id) || is_leader(cluster, id),
        Stall::Leftover(servers, index) => {
            servers.iter().all(|id| card(now, id).log.get(index).is_some())
        }
    };
    require!(is_stuck(cluster), claim);
    let mut has_moved = false;
    within(cluster, IMPOSSIBLE_US / 4, |now, events| {
        // A request that fails has not moved.
        let has_failed = events.iter().any(|it| {
            matches!(
                it.kind,
                EventKind::Client(
                    ClientEvent::Unanswered(..) | ClientEvent::Read(_, _, ReadEvent::Unanswered)
                )
            )
        });
        let is_over = has_failed || now.leader() != Some(leader);
        has_moved = !is_over && !is_stuck(now);
        is_over || has_moved
    });
    forecast!(!has_moved, claim);
    Ok(())
}

/// Checks that nobody is elected, and that healing the network helps exactly if the claim blames it.
fn blocked(cluster: &Cluster, claim: Obstacle) -> Checked {
    if let Obstacle::TooFewUp(count) = claim {
        let up = cluster.nodes().iter().filter(|node| node.is_up()).count();
        require!(count.have <= up && count.have * 2 <= count.all, claim);
    }
    if claim == Obstacle::NoEligibleCandidate {
        // In a connected majority with one configuration, the most up-to-date server is eligible.
        require!(!agree(cluster) || !promises_progress(cluster), claim);
        require!(!has_leader_within(cluster, IMPOSSIBLE_US), claim);
    }
    forecast!(!has_leader_within(cluster, IMPOSSIBLE_US), claim);
    // Healing would let blocked messages through, and they may change the configuration.
    let in_flight = cluster.network().envelopes().iter().map(|it| Command::Drop(it.id));
    let healed =
        in_flight.chain([Command::Heal]).fold(cluster.clone(), |it, next| after(&it, &next));
    let agree = agree(cluster);
    match claim {
        Obstacle::TooFewUp(_) => {
            forecast!(!agree || !commits_within(&healed, cluster.servers(), IMPOSSIBLE_US), claim);
        }
        Obstacle::Partition | Obstacle::CutLinks => {
            forecast!(!agree || has_leader_within(&healed, POSSIBLE_US), claim);
        }
        Obstacle::NoEligibleCandidate => {}
    }
    Ok(())
}

/// Checks that nobody wins the term, that the cards show the final tally, and that only the tie
/// prevents an election.
fn split_vote(cluster: &Cluster, claim: &SplitVote) -> Checked {
    let votes = |cluster: &Cluster, id| {
        let card = card(cluster, id);
        (card.role == RoleKind::Candidate && card.term == claim.term)
            .then(|| shown_votes(cluster, id))
    };
    require!(claim.candidates.len() > 1, claim);
    require!(claim.candidates.iter().all(|id| votes(cluster, id).is_some()), claim);
    let wins_with_unreachable = |server: &raft::Server| {
        let received = server.role().as_candidate().map_or_default(|role| role.votes);
        let rules = cluster.settings().raft.broken;
        server.configuration().has_quorum(received.union(claim.unreachable), rules)
    };
    let mut rivals = claim.candidates.iter().filter_map(|id| cluster.node(id)?.up());
    require!(claim.unreachable.is_empty() || rivals.any(wins_with_unreachable), claim);
    let changes = |now: &mut Cluster, _: &[_]| {
        let gains = |id| votes(now, id).is_some_and(|it| Some(it) != votes(cluster, id));
        now.safety().is_some_and(|it| it.leader_of(claim.term).is_some())
            || claim.candidates.iter().any(gains)
    };
    require!(!within(cluster, IMPOSSIBLE_US, changes), claim);
    forecast!(!promises_progress(cluster) || has_leader_within(cluster, POSSIBLE_US), claim);
    Ok(())
}

/// Checks that a server once led its previous term, and is now a follower in the term of `claim`'s leader.
fn rejoined(now: &Cluster, before: &Cluster, id: ServerId, claim: (ServerId, Term)) -> Checked {
    let (leader, term) = claim;
    let winner = |term| now.safety().and_then(|safety| safety.leader_of(term));
    require!(winner(card(before, id).term) == Some(id) && winner(term) == Some(leader), claim);
    require!((card(now, id).role, card(now, id).term) == (RoleKind::Follower, term), claim);
    Ok(())
}

/// Checks one turning point of a report.
fn turning_point(now: &Cluster, report: &Report, claim: &TurningPoint) -> Checked {
    let before = &report.step.before;
    match claim {
        TurningPoint::TimedOut(servers, role, term) => {
            let cards = || servers.iter().map(|id| card(now, id));
            require!(cards().all(|it| (it.role, it.term) == (*role, *term)), claim);
        }
        TurningPoint::Elected(id, term, survivor, _) => {
            survivor.map_or(Ok(()), |survivor| survived(&report.after, *id, survivor))?;
            require!(is_leader(now, *id) && card(now, *id).term == *term, claim);
        }
        TurningPoint::Defeated(id, term) => {
            let wins = |it: &mut Cluster, _: &[_]| {
                it.safety().and_then(|it| it.leader_of(*term)) == Some(*id)
            };
            require!(!within(now, IMPOSSIBLE_US, wins), claim);
        }
        TurningPoint::SteppedDown(id, term) => {
            require!(is_leader(before, *id) && !is_leader(now, *id), claim);
            require!(term.is_none_or(|term| card(now, *id).term == term), claim);
        }
        TurningPoint::Rejoined(id, leader, term) => rejoined(now, before, *id, (*leader, *term))?,
        TurningPoint::SplitVote(split) => {
            require!(
                !matches!(Outlook::of(before), Outlook::SplitVote(old) if old == *split),
                claim
            );
            split_vote(now, split)?;
        }
        TurningPoint::Committed(id, index) => {
            require!(card(now, *id).commit >= Some(*index), claim)
        }
        TurningPoint::CommittedEverywhere(index, _) => {
            require!(now.servers().iter().all(|id| card(now, id).commit >= Some(*index)), claim);
        }
        TurningPoint::CaughtUp(id, added) => {
            let voters = |cluster: &Cluster| cluster.nodes()[id.slot()].configuration().voters();
            require!(added.intersection(voters(before)).is_empty(), claim);
            require!(added.difference(voters(&report.after)).is_empty(), claim);
        }
        TurningPoint::MembersCommitted { voters, .. } => {
            let committed = now.safety().into_iter().flat_map(|safety| safety.committed());
            let mut configurations = committed.filter_map(|payload| payload.members());
            require!(
                configurations.any(|found| !found.is_joint() && found.voters() == *voters),
                claim
            );
        }
        TurningPoint::CommitHeldBack(id, index, _) => {
            require!(card(now, *id).commit < Some(*index), claim)
        }
        TurningPoint::Overwritten { servers, index, old, new, was_committed } => {
            let payload = |cluster, id| card(cluster, id).log.get(*index).map(|it| it.payload);
            // A server may have appended the entry in an earlier step of the same report.
            let had_entry = |id| {
                let mut steps = report.steps.iter();
                steps.any(|step| payload(&step.before, id) == old.first().copied())
            };
            require!(servers.iter().all(had_entry), claim);
            require!(
                servers.iter().all(|id| payload(now, id).is_none_or(|it| it == new[0])),
                claim
            );
            require!(!was_committed, claim);
        }
        TurningPoint::Violation => require!(now.violation().is_some(), claim),
    }
    Ok(())
}

/// Checks a report against `now`, the cluster on screen, which may be several steps further.
pub fn report(now: &Cluster, report: &Report) -> Checked {
    worst(report.turning_points.iter().map(|claim| turning_point(now, report, claim)))?;
    // Any other sentence is about the cards as the step left them.
    if report.turning_points.is_empty() {
        // A denial because of the log stays true after a vote for another candidate.
        let is_about_log = report.outcomes.len() == 1
            && report.step.events.iter().any(|event| {
                matches!(&event.kind, EventKind::Server(ServerEvent::Effect(_, step))
                    if matches!(step.effect, Effect::Rejected { reason: Reason::LogBehind { .. }, .. }))
            });
        let facts = |view: ServerView| {
            let vote = view.voted_for.filter(|_| !is_about_log);
            (view.state, view.role, view.term, vote, view.commit, view.log.last())
        };
        let is_current = |id| facts(card(now, id)) == facts(card(&report.after, id));
        require!(report.servers.iter().all(is_current), report.step.events);
    }
    report.consequence.as_ref().map_or(Ok(()), |claim| outlook(now, claim))
}

/// Checks the label of one side of a partition.
pub fn side(cluster: &Cluster, servers: ServerSet, claim: &Side) -> Checked {
    let up = servers.iter().filter(|id| cluster.node(*id).is_some_and(Node::is_up)).count();
    require!(claim.count.have <= up, claim);
    require!(claim.count.is_majority() == (claim.count.have * 2 > claim.count.all), claim);
    // A membership change in progress can move the majority by itself.
    if !claim.count.is_majority() {
        forecast!(!commits_within(cluster, servers, IMPOSSIBLE_US), claim);
    } else if promises_progress(cluster) && agree(cluster) && !cluster.configuration().is_joint() {
        let has_changed = |now: &Cluster| now.configuration() != cluster.configuration();
        forecast!(commits_unless(cluster, servers, POSSIBLE_US, has_changed), claim);
    }
    Ok(())
}

/// Checks that the leaders' bars under the cursor are those of the servers that lead.
pub fn timeline(texts: &Texts, state: &AppState) -> Checked {
    const EVENT_PX: f64 = 4.0;
    let (branch, cluster) = (state.history().branch(), state.cluster());
    let events = branch.len() + 1;
    let run = TimelineRun { branch, forks: &[], unit: TimelineUnit::Events };
    let window = TimelineWindow { from: 0, to: events * EVENT_US };
    let strip = Strip { width: events as f64 * EVENT_PX, marker: 1e6, font: 1e6 };
    let cursor = (state.position() as f64 + 0.5) * EVENT_PX;
    let bands = TimelineLayout::new(texts, run, window, strip).bands;
    let bars = bands.iter().filter(|band| band.in_office.contains(&cursor));
    let claim: ServerSet = bars.flat_map(|band| band.leaders.iter()).collect();
    let leads = |node: &&Node| node.server().is_some_and(raft::Server::is_leader);
    require!(claim == cluster.nodes().iter().filter(leads).map(Node::id).collect(), claim);
    Ok(())
}

/// Checks the outcome that the client's box gives for a write.
pub fn client(state: &AppState, claim: &ClientRpc) -> Checked {
    let cluster = state.cluster();
    // After an undo, the page offers a letter again, so two requests can have the same value.
    let is_repeated = |value: &str| {
        let commands = state.history().branch().commands().iter().map(|it| &it.command);
        commands.filter(|it| matches!(it, Command::Request(_, it) if it.as_str() == value)).count()
            > 1
    };
    let is_committed = |cluster: &Cluster, value: &str| {
        let mut committed = cluster.safety().expect("the checks are on").committed();
        committed.any(|it| it.value().is_some_and(|it| it.as_str() == value))
    };
    match claim {
        ClientRpc::Committed(value) => require!(is_committed(cluster, value), claim),
        ClientRpc::Lost(value) if !is_repeated(value) => {
            let healed = after(cluster, &Command::Heal);
            require!(!within(&healed, IMPOSSIBLE_US, |now, _| is_committed(now, value)), claim);
        }
        // Some server has shown this state, or shows it now.
        ClientRpc::ReadResult(result) => {
            let clusters = state.past().iter().map(|step| &step.before).chain([cluster]);
            let mut columns = clusters.flat_map(|cluster| cluster.nodes()).map(Logs::machine);
            let result = result.plain();
            let agrees = |column: String| match result.strip_prefix('…') {
                Some(ending) => ending.split(' ').all(|value| column.contains(value)),
                None => column == result,
            };
            require!(columns.any(|column| agrees(column.plain())), claim);
        }
        _ => {}
    }
    Ok(())
}

/// Checks that whatever a caption quotes is one requested value, or a row of letters or assignments.
pub fn quotations(state: &AppState, caption: &str) -> Checked {
    let commands = state.history().branch().commands().iter();
    let requested: Vec<&str> = commands
        .filter_map(|recorded| match &recorded.command {
            Command::Request(_, value) => Some(value.as_str()),
            _ => None,
        })
        .collect();
    let quotations =
        caption.split(['“', '«']).skip(1).filter_map(|rest| rest.split(['”', '»']).next());
    for quotation in quotations {
        let is_word = |value: &&&str| value.chars().count() > 1 || value.parse::<u8>().is_ok();
        let has_word = requested.iter().filter(is_word).any(|word| quotation.starts_with(word));
        let is_state =
            quotation.split(' ').all(|part| requested.contains(&part) && part.contains('='));
        require!(!has_word || is_state || requested.contains(&quotation), caption);
    }
    Ok(())
}

#[test]
fn a_wrong_claim_of_total_loss_or_of_no_eligible_candidate_is_a_false_fact() {
    let healthy = TestCluster::new(3).cluster;
    for claim in [Outlook::TotalLoss, Outlook::Blocked(Obstacle::NoEligibleCandidate)] {
        assert!(matches!(outlook(&healthy, &claim), Err(Wrong::Fact(_))), "{claim:?}");
    }
}

/// The random sequences never change the loss rate.
#[test]
fn total_loss_is_claimed_only_once_no_message_can_arrive() {
    for (seed, servers) in seeds(1..=16).zip((2..=9).cycle()) {
        let settings = Settings { servers, seed, ..Settings::default() };
        let mut sim = TestCluster::with(settings);
        sim.elect();
        sim.run(seed % 16 * 3_000);
        sim.apply(Command::set(Settings { loss_percent: 100, ..settings }));
        sim.until("the loss is total", |sim| Outlook::of(&sim.cluster) == Outlook::TotalLoss);
        assert_eq!(outlook(&sim.cluster, &Outlook::TotalLoss), Ok(()), "seed {seed}");
    }
}
