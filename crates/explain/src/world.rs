//! Sentences for events outside the servers: faults, the network, settings.

use cluster::{
    ClientEvent, Cluster, Envelope, EnvelopeId, Event, EventKind, Loss, NetworkEvent,
    OperatorEvent, Property, ReadNews, ServerEvent, Settings, Violation,
};
use raft::{BreakableRule, Micros, Rule, ServerId, ServerSet, Term};
use script::switches::{Switch, Unit};
use text::{Key, key};

use super::explanation::Explanation;
use super::teller::Teller;
use super::words::{both, ms, server_or_nobody, servers, values, way};
use super::{disk, refusal};

/// Explains an event; `None` for one that is explained with the reaction it belongs to.
pub(super) fn tell(teller: &Teller<'_>, event: &Event) -> Option<Explanation> {
    match &event.kind {
        EventKind::Network(event) => network(teller, event),
        EventKind::Operator(event) => operator(teller, event),
        EventKind::Client(event) => client(teller, event),
        EventKind::Violated(violation) => Some(violated(teller, violation)),
        EventKind::Server(ServerEvent::Disk(server, news)) => {
            Some(disk::tell_world(teller, *server, *news))
        }
        EventKind::Server(_) => None,
    }
}

fn network(teller: &Teller<'_>, event: &NetworkEvent) -> Option<Explanation> {
    let texts = teller.texts;
    match event {
        NetworkEvent::Lost(note, loss) => Some(lost(teller, note, *loss)),
        NetworkEvent::Sent(note) => {
            Some(Explanation::of(texts.with(key!("tell-forged"), &way(note))).key())
        }
        NetworkEvent::Duplicated(note, _) => Some(copied(teller, *note)),
        NetworkEvent::Delivered(_) | NetworkEvent::NoRoom(_) => None,
    }
}

fn operator(teller: &Teller<'_>, event: &OperatorEvent) -> Option<Explanation> {
    let texts = teller.texts;
    let of = |key: Key, server: ServerId| {
        Explanation::of(texts.with(key, &[("server", server.into())])).whose(server).key()
    };
    match event {
        OperatorEvent::Crashed(server) => Some(match teller.wiped(*server) {
            None => super::changes::crash_with_wish(teller, *server)
                .unwrap_or_else(|| of(key!("tell-crashed"), *server)),
            Some(breach) => {
                let args = [("server", (*server).into())];
                let line =
                    teller.though(Rule::Start, key!("behavior-loses-vote"), &args, vec![breach]);
                line.whose(*server)
            }
        }),
        OperatorEvent::Restarted(server) => Some(restarted(teller, *server)),
        OperatorEvent::Paused(server) => Some(of(key!("tell-paused"), *server)),
        OperatorEvent::Resumed(server) => Some(of(key!("tell-resumed"), *server)),
        OperatorEvent::Booted(server) => Some(of(key!("tell-booted"), *server)),
        OperatorEvent::Set(settings) => Some(set(teller, settings)),
        OperatorEvent::TimerSet(server, in_us) => Some(timer_set(teller, *server, *in_us)),
        OperatorEvent::Split(sides) => Some(split(teller, sides)),
        OperatorEvent::Cut(from, to) => {
            let args = [("from", (*from).into()), ("to", (*to).into())];
            Some(Explanation::of(texts.with(key!("tell-cut"), &args)).key())
        }
        OperatorEvent::Healed => Some(Explanation::of(texts.get(key!("tell-healed"))).key()),
        OperatorEvent::LinkHealed(from, to) => {
            let args = [("from", (*from).into()), ("to", (*to).into())];
            Some(Explanation::of(texts.with(key!("tell-link-healed"), &args)).key())
        }
        OperatorEvent::Joined(server) => Some(of(key!("tell-joined"), *server)),
        OperatorEvent::Broken(rule) => Some(switched(teller, *rule, key!("tell-broken"))),
        OperatorEvent::Mended(rule) => Some(switched(teller, *rule, key!("tell-mended"))),
        OperatorEvent::SplittingVote(term, candidates) => {
            Some(splitting(teller, *term, *candidates))
        }
        OperatorEvent::VoteSplit(term) => Some(vote_split(teller, *term)),
        OperatorEvent::Deviates(server, _) => Some(of(key!("tell-deviates"), *server)),
        OperatorEvent::Wiped(server) => Some(of(key!("tell-wiped"), *server)),
        OperatorEvent::WriteWillFail(server) => Some(of(key!("tell-write-will-fail"), *server)),
        OperatorEvent::MembersAsked(..)
        | OperatorEvent::LearnerAsked(..)
        | OperatorEvent::TransferAsked(..)
        | OperatorEvent::SnapshotAsked(_) => None,
    }
}

fn client(teller: &Teller<'_>, event: &ClientEvent) -> Option<Explanation> {
    let texts = teller.texts;
    match event {
        ClientEvent::Unanswered(server, value) => {
            let args = [
                ("server", (*server).into()),
                ("values", values(&[*value]).into()),
                ("count", 1_u64.into()),
            ];
            Some(Explanation::of(texts.with(key!("tell-unanswered"), &args)).whose(*server).key())
        }
        ClientEvent::Read(_, server, ReadNews::Unanswered) => {
            Some(super::client::read_unanswered(teller, *server))
        }
        _ => None,
    }
}

fn lost(teller: &Teller<'_>, note: &Envelope, loss: Loss) -> Explanation {
    let key = match loss {
        Loss::ByChance => key!("tell-lost-by-chance"),
        Loss::AtWall => key!("tell-lost-at-wall"),
        Loss::ReceiverCrashed => key!("tell-lost-receiver-crashed"),
        Loss::Dropped => key!("tell-lost-dropped"),
    };
    let line = Explanation::of(teller.texts.with(key, &way(note)));
    // What somebody did by hand matters; the network loses notes all the time.
    if loss == Loss::Dropped { line.key() } else { line }
}

fn copied(teller: &Teller<'_>, note: EnvelopeId) -> Explanation {
    let seen = teller.before.and_then(|before| before.network().envelope(note));
    let text = match seen {
        Some(note) => teller.texts.with(key!("tell-copied"), &way(note)),
        None => teller.texts.with(key!("tell-copied-unseen"), &[("note", text::Arg::of(note))]),
    };
    Explanation::of(text).key()
}

fn restarted(teller: &Teller<'_>, server: ServerId) -> Explanation {
    let name = ("server", server.into());
    let text = match teller.before.and_then(|before| before.node(server)) {
        None => teller.texts.with(key!("tell-restarted-unseen"), &[name]),
        Some(node) => {
            let persistent = node.persistent();
            let args = [
                name,
                ("term", persistent.current_term.into()),
                ("voted", server_or_nobody(persistent.voted_for)),
                ("count", persistent.log.last_index().into()),
            ];
            let started = teller.texts.with(key!("tell-restarted"), &args);
            let commit = match &persistent.snapshot {
                None => teller.texts.get(key!("tell-restarted-forgot")),
                Some(snapshot) => {
                    let commit = [("commit", snapshot.last.index.into())];
                    teller.texts.with(key!("tell-restarted-snapshot"), &commit)
                }
            };
            both(teller.texts, started, commit)
        }
    };
    Explanation::by(Rule::Start, text).whose(server).key()
}

fn set(teller: &Teller<'_>, settings: &Settings) -> Explanation {
    let before = teller.before.map(|before| *before.settings());
    if let Some(sentence) = before.and_then(|before| switch_sentence(teller, &before, settings)) {
        return Explanation::of(sentence).key();
    }
    let args = [
        ("timeoutmin", ms(teller.texts, settings.raft.election_timeout_min_us)),
        ("timeoutmax", ms(teller.texts, settings.raft.election_timeout_max_us)),
        ("heartbeat", ms(teller.texts, settings.raft.heartbeat_us)),
        ("latencymin", ms(teller.texts, settings.latency_min_us)),
        ("latencymax", ms(teller.texts, settings.latency_max_us)),
        ("loss", u64::from(settings.loss_percent).into()),
        ("doubled", u64::from(settings.duplication_percent).into()),
    ];
    Explanation::of(teller.texts.with(key!("tell-set"), &args)).key()
}

/// The one switch that has changed, if only one has.
fn switch_sentence(teller: &Teller<'_>, before: &Settings, now: &Settings) -> Option<String> {
    let changed = |switch: &Switch| switch.with_value_of(before, now) == *now && before != now;
    let switch = Switch::ALL.into_iter().find(changed)?;
    let name = teller.texts.get(switch.keys().0);
    let args = [("setting", name.into()), ("value", switch.value(now).unwrap_or(0).into())];
    let key = match (switch.value(now), switch.unit()) {
        (None, _) => key!("tell-switched-off"),
        (Some(_), Unit::None) => key!("tell-switched-on"),
        (Some(_), Unit::Entries) => key!("tell-set-entries"),
        (Some(_), Unit::Milliseconds) => key!("tell-set-ms"),
        (Some(_), Unit::Notes) => key!("tell-set-notes"),
    };
    Some(teller.texts.with(key, &args))
}

/// A rule was switched off, or on again.
fn switched(teller: &Teller<'_>, rule: BreakableRule, key: Key) -> Explanation {
    let (demand, instead) = refusal::rule_sentences(teller.texts, rule);
    let args = [
        ("rule", refusal::rule_name(teller.texts, rule).into()),
        ("demand", demand.into()),
        ("instead", instead.into()),
    ];
    Explanation::of(teller.texts.with(key, &args)).section(rule.section()).key()
}

fn timer_set(teller: &Teller<'_>, server: ServerId, in_us: Micros) -> Explanation {
    let args = [("server", server.into()), ("ms", ms(teller.texts, in_us))];
    Explanation::of(teller.texts.with(key!("tell-timer-set"), &args)).whose(server).key()
}

/// A term ended without a leader. What keeps the next one from ending so is chance.
fn vote_split(teller: &Teller<'_>, term: Term) -> Explanation {
    let rule = BreakableRule::RandomTimeouts;
    let is_broken = teller.is_broken(rule);
    let key = if is_broken { key!("tell-vote-split-again") } else { key!("tell-vote-split") };
    let text = teller.texts.with(key, &[("term", term.into())]);
    let broken = is_broken.then_some(rule).into_iter().collect();
    Explanation { broken, ..Explanation::of(text).section("§5.2").key() }
}

fn split(teller: &Teller<'_>, sides: &[ServerSet]) -> Explanation {
    let members: ServerSet = sides.iter().flat_map(|side| side.iter()).collect();
    let majority = sides.iter().find(|side| side.len() >= members.majority());
    let named: Vec<String> = sides.iter().map(ToString::to_string).collect();
    let rule = BreakableRule::Majority;
    if teller.is_broken(rule) {
        let text =
            teller.texts.with(key!("tell-split-half"), &[("sides", named.join(" | ").into())]);
        return Explanation { broken: [rule].into_iter().collect(), ..Explanation::of(text).key() };
    }
    let is_up = |server: &ServerId| teller.node(*server).is_none_or(|it| it.server().is_some());
    let can_decide = |side: &ServerSet| side.iter().filter(is_up).count() >= members.majority();
    let key = match majority {
        Some(side) if !can_decide(side) => key!("tell-split-crashed"),
        _ => key!("tell-split"),
    };
    let majority = majority.map_or_else(|| "none".into(), |side| servers(teller.texts, *side));
    let args = [("sides", named.join(" | ").into()), ("majority", majority.into())];
    Explanation::of(teller.texts.with(key, &args)).key()
}

fn splitting(teller: &Teller<'_>, term: Term, candidates: ServerSet) -> Explanation {
    let members = teller.before.map(Cluster::members);
    let all_stand = members.is_some_and(|members| members == candidates);
    let args = [
        ("term", term.into()),
        ("servers", servers(teller.texts, candidates).into()),
        ("count", candidates.len().into()),
        ("all", if all_stand { "yes" } else { "no" }.into()),
    ];
    Explanation::of(teller.texts.with(key!("tell-splitting"), &args)).section("§5.2").key()
}

fn violated(teller: &Teller<'_>, violation: &Violation) -> Explanation {
    let violation_text = refusal::violation(teller.texts, violation);
    let text = teller.texts.with(key!("tell-violated"), &[("violation", violation_text.into())]);
    Explanation::of(text).section(section(violation.property())).key()
}

fn section(property: Property) -> &'static str {
    match property {
        Property::ElectionSafety => "§5.2",
        Property::LeaderAppendOnly | Property::LogMatching => "§5.3",
        Property::LeaderCompleteness => "§5.4",
        Property::StateMachineSafety => "§5.4.3",
        Property::ExactlyOnce | Property::Linearizability => "§8",
    }
}
