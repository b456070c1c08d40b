//! Tests the exported image of the cluster, its logs, its roles and its terms.

use std::rc::Rc;

use cluster::history::History;
use cluster::{Cluster, Command, Settings};
use layout::diagram::{DARK, LIGHT};
use layout::picture::{Parts, Subject, draw};
use roxmltree::Document;
use script::{AppliedChange, Runner};
use test_support::cases::seeds;
use text::{Texts, key};

/// Returns the run of a script.
fn run(script: &str) -> History {
    let mut runner = Runner::new();
    runner.record();
    for line in script::parse(script).expect("the script parses").lines {
        runner.run_line(&line, &mut Vec::new()).expect("the line runs");
    }
    let mut history = History::new(Settings::default()).expect("the settings are valid");
    let mut cluster = history.branch().tip().clone();
    for change in runner.take_record() {
        let commands = match change {
            AppliedChange::Fresh(settings, commands) => {
                history = History::new(*settings).expect("the settings are valid");
                cluster = history.branch().tip().clone();
                commands
            }
            AppliedChange::Command(command) => vec![command],
        };
        for command in commands {
            let (mut after, mut events) = (Cluster::clone(&cluster), Vec::new());
            after.apply(&command, &mut events).expect("the runner has applied the command");
            let before = std::mem::replace(&mut cluster, Rc::new(after));
            if !matches!(command, Command::Hold | Command::Flow | Command::Run(_)) {
                let recorded =
                    history.record(history.branch().len(), &before, &command, &cluster, &events);
                recorded.expect("the run is short");
            }
        }
    }
    history
}

fn subject<'a>(run: &'a History, texts: &'a Texts) -> Subject<'a> {
    Subject {
        cluster: run.branch().tip(),
        branch: run.branch(),
        texts,
        status: |_, server| server.role.name().to_owned(),
    }
}

/// Returns the texts of an image, after checking that it is well-formed and self-contained.
fn texts_of(run: &History, parts: Parts) -> Vec<String> {
    let svg = draw(subject(run, &Texts::english()), parts, &LIGHT);
    assert!(!["var(", "href", "NaN"].iter().any(|it| svg.contains(it)), "{svg}");
    let document = Document::parse(&svg).expect("the image is well-formed");
    let texts = document.descendants().filter(|node| node.has_tag_name("text"));
    texts.filter_map(|node| node.text()).map(str::to_owned).collect()
}

fn count(texts: &[String], text: &str) -> usize {
    texts.iter().filter(|it| *it == text).count()
}

#[test]
fn each_part_shows_its_share_of_the_cluster() {
    let recorded = run("cluster 3\nhold\ntimeout S1\nsettle\nrequest \"<b>&\"\ndeliver S1->S2");
    let texts = Texts::english();
    let message =
        explain::message_label(&texts, &recorded.branch().tip().network().envelopes()[0]).title;
    // The stage has the value in two logs, beside the tally and in a message.
    for (parts, names, values, messages) in
        [(Parts::Both, 2, 6, 1), (Parts::Cluster, 1, 4, 1), (Parts::Logs, 1, 2, 0)]
    {
        let shown = texts_of(&recorded, parts);
        let counts = ["S3", "leader", "<b>&", &message].map(|text| count(&shown, text));
        assert_eq!(counts, [names, names, values, messages], "{parts:?}: {shown:?}");
    }
    let [light, dark] = [&LIGHT, &DARK].map(|it| draw(subject(&recorded, &texts), Parts::Both, it));
    assert_ne!(light, dark);
}

#[test]
fn a_long_log_says_how_many_entries_are_omitted() {
    let recorded = run(&format!("cluster 1\nuntil leader\n{}", "request \"x\"\n".repeat(40)));
    let shown = texts_of(&recorded, Parts::Logs);
    let omitted = 40 - count(&shown, "x");
    let note = Texts::english().with(key!("share-picture-earlier"), &[("count", omitted.into())]);
    assert!(omitted > 0 && shown.contains(&note), "{shown:?}");
}

#[test]
fn every_cluster_size_shows_all_servers_during_a_partition() {
    for servers in 2..=9 {
        let recorded =
            run(&format!("cluster {servers}\nsplit S1 | S2\ncrash S2\nhold\ntimeout S1"));
        let shown = texts_of(&recorded, Parts::Cluster);
        assert!((1..=servers).all(|n| count(&shown, &format!("S{n}")) == 1), "{shown:?}");
    }
}

#[test]
fn a_candidate_is_dashed_and_a_crashed_server_is_dotted() {
    let recorded = run("cluster 3\nhold\ntimeout S1\ncrash S2");
    let svg = draw(subject(&recorded, &Texts::english()), Parts::Cluster, &LIGHT);
    let document = Document::parse(&svg).expect("the image is well-formed");
    let has_long_dashes = |name| {
        let card = document.descendants().find(|it| it.text() == Some(name))?.prev_sibling()?;
        let number = |name| card.attribute(name)?.split(' ').next()?.parse::<f64>().ok();
        Some(number("stroke-dasharray")? > number("stroke-width")?)
    };
    assert_eq!(["S1", "S2", "S3"].map(has_long_dashes), [Some(true), Some(false), None]);
}

#[test]
fn a_dot_shows_its_entry_or_its_request() {
    let script = "cluster 2\nhold\ntimeout S1\nsettle\nsplit S1 | S2\nrequest \"x\"\ntimeout S2";
    let shown = texts_of(&run(script), Parts::Cluster);
    // The leader's log and its tally have the entry too.
    assert_eq!(["x", "→S2", "Vote? →S1"].map(|it| count(&shown, it)), [3, 1, 1], "{shown:?}");
}

#[test]
fn without_a_leader_the_timers_show_their_time_left() {
    let shown = texts_of(&run("cluster 3\ntimer S1 90ms\ntimer S2 40ms"), Parts::Cluster);
    let next = Texts::english().get(key!("timer-next"));
    assert_eq!(["90 ms", "40 ms", &next].map(|text| count(&shown, text)), [1; 3], "{shown:?}");
    let led = texts_of(&run("cluster 3\nuntil leader\nrun 100ms"), Parts::Cluster);
    assert!(led.iter().all(|text| !text.ends_with(" ms") && *text != next), "{led:?}");
}

#[test]
fn a_partition_keeps_the_labels_of_its_sides_and_its_servers() {
    let script =
        "hold\ntimeout S1\nsettle\npartition S1 S2\ntimeout S3\nsettle\nset latency S5 80ms..100ms";
    let shown = texts_of(&run(script), Parts::Cluster);
    for label in ["Majority: 3", "No majority: 2", "out of date", "80–100 ms away"] {
        assert_eq!(
            shown.iter().filter(|text| text.starts_with(label)).count(),
            1,
            "{label}: {shown:?}"
        );
    }
}

#[test]
fn the_role_diagram_has_every_transition_and_the_servers_in_each_role() {
    let texts = Texts::english();
    for (pre_vote, role) in [("off", "candidate"), ("on", "pre-candidate")] {
        let recorded = run(&format!("set pre-vote {pre_vote}\nhold\ncrash S5\ntimeout S2"));
        let shown = texts_of(&recorded, Parts::Roles).join(" ");
        assert!(shown.contains("follower S1 S3 S4 ") && !shown.contains("S5"), "{shown}");
        assert!(shown.contains(&format!(" {role} S2 ")), "{shown}");
        for arrow in layout::Roles::of(recorded.branch().tip()).arrows {
            assert!(
                shown.contains(&texts.get(explain::transition_key(arrow.from, arrow.to))),
                "{shown}"
            );
        }
    }
}

#[test]
fn both_figures_tell_an_outdated_leader_from_the_current_one() {
    let recorded = run("hold\ntimeout S1\nsettle\npartition S1 S2\ntimeout S3\nsettle");
    assert_eq!(count(&texts_of(&recorded, Parts::Roles), "S1 (term 1) S3 (term 2)"), 1);
    assert_eq!(count(&texts_of(&recorded, Parts::Terms), "leader S1, out of date"), 1);
}

#[test]
fn the_terms_diagram_names_each_term_and_its_outcome() {
    for seed in seeds(1..20) {
        let script = format!(
            "seed {seed}\nhold\ntimeout S1\nsettle\nflow\nrun 1s\ncrash leader\nrun 100ms\nsplit-vote\nuntil leader"
        );
        let recorded = run(&script);
        let shown = texts_of(&recorded, Parts::Terms);
        let leader = recorded.branch().tip().leaders().next().expect("there is a leader");
        let last = [format!("term {}", leader.current_term()), format!("leader {}", leader.id())];
        let earlier =
            ["term 1", "leader S1", "no leader", "term 2", "no winner"].map(str::to_owned);
        for label in earlier.iter().chain(&last) {
            assert!(shown.contains(label), "seed {seed}: {label}: {shown:?}");
        }
    }
    assert!(texts_of(&run("cluster 3"), Parts::Terms).contains(&"term 0".to_owned()));
}
