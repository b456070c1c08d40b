//! Checks that every violation comes with an assumption that its run has broken, and that no run
//! is given one that it has kept.

use std::collections::BTreeSet;

use app_state::{Action, AppState, ClockAction, RunAction, TravelAction};
use cluster::{Property, Settings};
use diagnosis::BrokenAssumptions;
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;
use test_support::cases::{has_fresh_seeds, seeds};
use text::{Locale, Texts};

use super::course::{lessons, page_name, presses, reading};
use super::presenter::{FIRST_EXPERT, Presenter};

/// A write that A misses, and then a failover from the leader L to A. B is another server.
const FAILOVER: &str = "partition @A|request \"a\"|settle|read;settle|partition @L|run 160ms|\
    timeout @A|settle|timeout @A|settle|request @A \"b\";settle|read @L|heal;run 400ms";

/// The name of each way to break an assumption, the lines that start its runs, and the lines that
/// interrupt their failovers.
const FAULTS: [(&str, &str, &str); 10] = [
    ("erased", "", "wipe @B"),
    ("lost writes", "set disk lies S1 S2 S3", "crash @B;restart @B"),
    ("overridden", "", "deviate @B granted"),
    ("injected", "", "forge @B->@A RequestVoteReply term @T granted"),
    ("rules", "", "break persist-log;crash @B;restore persist-log;restart @B"),
    ("drift", "set lease on;set clock S1 -50%", "heal;heartbeat @L;settle"),
    (
        "stickiness",
        "set lease on;set leader-stickiness off",
        "timeout @A;settle;request \"c\";settle;read @L",
    ),
    ("booted", "boot! S3 term 1 log z@1", "heal"),
    ("continued", "", "wipe @B;continue"),
    (
        "",
        "set lease on",
        "deviate @B refused;deviate @A silent;pause @L;crash @B;restart @B;resume @L",
    ),
];

fn names(broken: &BrokenAssumptions) -> Vec<&'static str> {
    let all = [
        ("erased", !broken.erased.is_empty()),
        ("lost writes", !broken.lost_writes.is_empty()),
        ("overridden", !broken.overridden.is_empty()),
        ("injected", broken.has_injected_message),
        ("rules", !broken.rules.is_empty()),
        ("drift", broken.has_drifting_leases),
        ("stickiness", broken.has_unsafe_leases),
        ("booted", broken.is_booted),
        ("continued", broken.is_continued),
    ];
    all.into_iter().filter_map(|(name, applies)| applies.then_some(name)).collect()
}

fn broken(state: &AppState, property: Property) -> BrokenAssumptions {
    BrokenAssumptions::of(state.history().branch(), state.position(), property)
}

/// Returns the reasons for the violation, if there is one, and checks that a saved run has the same.
fn reasons(state: &AppState) -> Option<BrokenAssumptions> {
    let property = state.cluster().violation()?.property();
    let found = broken(state, property);
    assert_ne!(found, BrokenAssumptions::default(), "{:?}", state.history().branch().run());
    let link = share::link::to_fragment(&state.saved()).expect("the run fits in a link");
    let saved = share::link::from_fragment(&link).expect("the link opens");
    assert_eq!(broken(&start("cluster 3").after(RunAction::Open(saved.into())), property), found);
    Some(found)
}

fn play(state: AppState, lines: &str) -> AppState {
    lines.split(';').filter(|line| !line.is_empty()).fold(state, |state, line| match line {
        "continue" => state.after(RunAction::FromHere),
        _ => state.after(Action::play_lines(line)),
    })
}

fn start(setup: &str) -> AppState {
    let state = AppState::new(Settings::default()).expect("the settings are valid");
    let scenario = Action::load_scenario(&setup.replace(';', "\n"));
    let state = state.after(ClockAction::Animate(false)).after(scenario);
    assert_eq!(state.ui().notice(), None, "{setup}");
    play(state, "hold;timeout S1;settle")
}

/// Plays most lines of a failover, and one of the `faults` at a few random points.
fn fail_over(mut state: AppState, faults: &[&str], random: &mut Pcg32) -> AppState {
    let mut below = |limit: usize| random.next_u32() as usize % limit;
    let cluster = state.cluster().clone();
    let mut servers: Vec<_> = cluster.servers().iter().collect();
    let leader = servers.remove(cluster.leader().map_or(0, |leader| leader.slot()));
    let candidate = servers.remove(below(servers.len()));
    for step in FAILOVER.split('|') {
        let fault = if below(4) == 0 { faults[below(faults.len())] } else { "" };
        let step = if below(8) == 0 { "" } else { step };
        let term = state.cluster().nodes()[candidate.slot()].persistent().current_term;
        let lines = format!("{fault};{step}")
            .replace("@L", &leader.to_string())
            .replace("@A", &candidate.to_string())
            .replace("@B", &servers[below(servers.len())].to_string())
            .replace("@T", &term.to_string());
        state = play(state, &lines);
    }
    state
}

#[test]
fn a_violation_names_only_what_its_run_did() {
    let languages: Vec<Texts> = Locale::all()
        .map(|locale| Texts::from_ftl(locale.code(), locale.catalog()).expect("it is valid"))
        .collect();
    let mut seen = BTreeSet::new();
    for seed in seeds(0..600_u64) {
        let mut random = Pcg32::new(seed, 0);
        let first = FAULTS[seed as usize % FAULTS.len()];
        let other = FAULTS[random.next_u32() as usize % FAULTS.len()];
        let second = if seed % 3 == 0 { other } else { first };
        let servers = [3, 3, 4, 5][random.next_u32() as usize % 4];
        let mut state = start(&format!("cluster {servers};seed {seed};{};{}", first.1, second.1));
        for _ in 0..3 {
            state = fail_over(state, &[first.2, second.2], &mut random);
            let Some(found) = reasons(&state) else { continue };
            let named = names(&found);
            let mut done = vec![first.0, second.0];
            if done.contains(&"continued") {
                // A new run can be rejected after the wipe. If not, it keeps even a harmless
                // override.
                done.extend(["erased", "overridden"]);
            }
            assert!(named.iter().all(|name| done.contains(name)), "seed {seed}: {named:?}");
            for texts in &languages {
                let text = explain::broken_assumptions(texts, &found).expect("there is a reason");
                let sentences = text.matches(['.', '。']).count();
                assert!(sentences >= named.len() && !text.contains('{'), "{text}");
            }
            for (.., lines) in FAULTS.iter().filter(|(name, ..)| *name != "continued") {
                let later = play(
                    state.clone(),
                    &lines
                        .replace("@T", "1")
                        .replace("@A", "S1")
                        .replace("@B", "S2")
                        .replace("@L", "S3"),
                );
                assert_eq!(reasons(&later), Some(found), "seed {seed}, followed by {lines}");
            }
            seen.insert(named.join(", "));
            break;
        }
    }
    let missing = FAULTS.iter().find(|(name, ..)| !name.is_empty() && !seen.contains(*name));
    assert!(missing.is_none() || has_fresh_seeds(), "no violation has only {missing:?}: {seen:?}");
    assert!(seen.iter().any(|named| named.contains(',')) || has_fresh_seeds());
}

#[test]
fn only_controls_outside_the_fault_model_give_a_reason() {
    let mut violations = 0;
    for seed in seeds(0..300_u64) {
        let mut presenter = Presenter::new(seed % FIRST_EXPERT + FIRST_EXPERT);
        let mut state = presenter.open().after(ClockAction::Tick(400_000));
        let is_ordinary = seed % 3 == 0;
        for _ in 0..24 {
            let actions = match is_ordinary {
                true => presenter.presses(&state),
                false => presenter.presses_anything(&state, seed / 3),
            };
            state = actions.into_iter().fold(state, AppState::after);
            let later = state.cluster().now() + presenter.watches().1;
            state = state.after(ClockAction::Tick(later));
            violations += usize::from(reasons(&state).is_some());
        }
        for property in Property::ALL.into_iter().filter(|_| is_ordinary) {
            assert_eq!(broken(&state, property), BrokenAssumptions::default(), "seed {seed}");
        }
    }
    assert!(violations > 0 || has_fresh_seeds());
}

#[test]
fn a_violation_in_a_lesson_has_one_reason_and_follows_the_answer() {
    let mut seen = BTreeSet::new();
    for state in lessons("en", |_| true).iter().flat_map(presses) {
        let Some(found) = reasons(&state) else { continue };
        assert_eq!(names(&found).len(), 1, "{}: {found:?}", page_name(&state));
        assert_eq!(found.rules, state.cluster().settings().raft.broken, "{}", page_name(&state));
        assert!(!reading(&state).has_open_question(), "{}", page_name(&state));
        seen.extend(names(&found));
    }
    assert_eq!(Vec::from_iter(seen), ["drift", "erased", "injected", "lost writes", "rules"]);
}

#[test]
fn what_cannot_matter_is_not_named() {
    use Property::{LeaderCompleteness, Linearizability};
    for (lines, property) in [
        ("set clock S1 -50%", Linearizability),
        ("set lease on;set clock S1 +30% S2 +30% S3 +30%", Linearizability),
        ("set lease on;set clock S1 -50%;set leader-stickiness off", LeaderCompleteness),
        ("break random-timeouts;break session-dedup;break read-confirmation", LeaderCompleteness),
        ("break majority;restore majority", LeaderCompleteness),
        ("set disk lies S2 S3;crash S3", LeaderCompleteness),
        ("set disk 5ms;request \"x\";deliver all;crash S2", LeaderCompleteness),
        ("deviate S1 granted;deviate S2 refused;deviate S3 silent", LeaderCompleteness),
        ("add learner S4;wipe S4", LeaderCompleteness),
    ] {
        let mut state = start("cluster 3");
        for line in lines.split(';').chain(["request \"a\"", "settle"]) {
            state = play(state, line);
            assert_eq!(state.ui().notice(), None, "{line}");
        }
        assert_eq!(broken(&state, property), BrokenAssumptions::default(), "{lines}");
    }
}

/// The others forget the removal in a crash, and so count on the erased server again.
#[test]
fn a_disk_that_was_erased_outside_every_configuration_is_named() {
    for seed in seeds(0..16_u64) {
        let servers = [3, 5, 7, 9][seed as usize % 4];
        let names = |range: std::ops::Range<usize>| range.map(|nth| format!("S{nth}"));
        let (removed, holders) = (format!("S{servers}"), servers / 2 + 1);
        let lagging: Vec<String> = names(holders..servers).collect();
        let restarts: String =
            names(1..servers).map(|id| format!("crash {id};restart {id};")).collect();
        let (lagging, rival) = (lagging.join(" "), &lagging[0]);
        let mut state = start(&format!("cluster {servers};seed {seed};set membership single"));
        let lines = format!(
            "partition {lagging};request \"a\";settle;heal;set disk 5s;remove {removed};deliver S1->*;\
             wipe {removed};{restarts}set disk off;partition {lagging} {removed};timeout {rival};settle;\
             timeout {rival};settle"
        );
        state = play(state, &lines);
        let found = reasons(&state).expect("the rival lacks a committed entry");
        assert_eq!(Vec::from_iter(found.erased.iter().map(|id| id.to_string())), [removed]);
    }
}

#[test]
fn only_the_past_of_the_current_branch_counts() {
    let named = |state: &AppState| names(&broken(state, Property::ElectionSafety));
    let wiped = play(start("cluster 3"), "wipe S2");
    assert_eq!(named(&wiped), ["erased"]);
    let before = wiped.after(TravelAction::Back);
    assert_eq!(named(&before), [""; 0]);
    assert_eq!(named(&play(before, "break majority;crash S2")), ["rules"]);
}

#[test]
fn an_unreachable_start_is_named_beside_a_disabled_rule() {
    let state = start("cluster 3;boot! S1 term 2 log a@1 b@2;boot! S2 term 2 log c@2");
    let state = play(state, "break vote-once;crash S3");
    assert_eq!(names(&broken(&state, Property::LogMatching)), ["rules", "booted"]);
}
