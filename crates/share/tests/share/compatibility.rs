//! Opens the links, files and browser storage that earlier releases saved.

use std::fs;
use std::rc::Rc;

use cluster::history::Run;
use cluster::{Cluster, Node};
use expect_test::expect;
use raft::RoleKind;
use serde_json::Value;
use share::store::{self, Stored};
use share::{Cause, Fidelity, Opened, RULES_VERSION, ReplayWarning, file, link, outcome_checksum};
use test_support::s;

fn fixture(name: &str) -> String {
    let path = format!("{}/tests/fixtures/{name}", env!("CARGO_MANIFEST_DIR"));
    fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"))
}

fn parse(json: &str) -> Value {
    serde_json::from_str(json).expect("the fixture is JSON")
}

fn text(value: &Value) -> &str {
    value.as_str().expect("the field is a string")
}

fn end_of(run: &Run) -> Cluster {
    run.play(|_, _| {}).expect("an opened run replays")
}

fn vote_and_log(node: &Node) -> (String, String) {
    let persistent = node.persistent();
    let log: Vec<String> = persistent.log.entries().map(ToString::to_string).collect();
    (persistent.voted_for.map_or(String::new(), |server| server.to_string()), log.join(" "))
}

/// Describes each server in the notation of `rules-2/expected.json`.
fn servers_of(cluster: &Cluster) -> String {
    let describe = |node: &Node| {
        let volatile = node.server().map(|server| server.volatile());
        let role = volatile.map_or(RoleKind::Follower, |volatile| volatile.role.kind()).name();
        let commit = volatile.map_or(0, |volatile| volatile.commit_index);
        let (term, (vote, log)) = (node.persistent().current_term, vote_and_log(node));
        format!("{},{role},{},{term},{vote},{commit},{log}", node.id(), node.state().name())
    };
    cluster.nodes().iter().map(describe).collect::<Vec<_>>().join("; ")
}

/// Describes each server in the notation of `rules-1/saved.jsonl`.
fn persistent_state_of(run: &Run) -> String {
    let describe = |node: &Node| {
        let (vote, log) = vote_and_log(node);
        format!("{},{},{vote},{log}", node.id(), node.persistent().current_term)
    };
    end_of(run).nodes().iter().map(describe).collect::<Vec<_>>().join("; ")
}

/// Checks that runs open, as files and as links, and end as they did.
///
/// Rules version 4 changes two runs, which open with a warning and all their commands. In one, a
/// promotion takes another round trip. The other has a different ending, because a leader without a
/// quorum no longer ignores a candidate.
fn assert_outcomes_kept(dir: &str, names: [&str; 3]) {
    let expected = parse(&fixture(&format!("{dir}/expected.json")));
    for name in names {
        let linked = link::open(&fixture(&format!("{dir}/{name}.link"))).expect("the link opens");
        let json = fixture(&format!("{dir}/{name}.json"));
        let from_file = file::open(json.as_bytes()).expect("the file opens");
        let has_new_ending = name == "3-trouble-and-joint";
        let is_changed = has_new_ending || name == "1-disks-and-members";
        let retimed = (Cause::EarlierRules, Fidelity::Retimed, 0);
        for warning in [&linked.warning, &from_file.warning] {
            let warning = warning.as_ref().map(|it| (it.cause, it.fidelity, it.skipped.len()));
            assert_eq!(warning, is_changed.then_some(retimed), "{name}");
        }
        assert_eq!(linked.saved.run, from_file.saved.run, "{name}");
        let outcome = servers_of(&end_of(&linked.saved.run));
        if !has_new_ending {
            assert_eq!(outcome, text(&expected[format!("{name}.link")]), "{name}");
        }
    }
}

#[test]
fn the_runs_that_rules_4_changed_keep_their_new_endings() {
    let names = [
        "rules-2/1-disks-and-members",
        "rules-2/3-trouble-and-joint",
        "rules-3/1-disks-and-members",
    ];
    let endings = names.map(|name| {
        let opened = link::open(&fixture(&format!("{name}.link"))).expect("the link opens");
        let end = end_of(&opened.saved.run);
        let leader = end.leader().expect("the run ends with a leader");
        format!("{name}: leader {leader}, checksum {:08x}", outcome_checksum(&end))
    });
    expect![[r#"
        rules-2/1-disks-and-members: leader S1, checksum 1e872d6c
        rules-2/3-trouble-and-joint: leader S3, checksum 791a0c3a
        rules-3/1-disks-and-members: leader S1, checksum 1e872d6c"#]]
    .assert_eq(&endings.join("\n"));
}

#[test]
fn rules_4_files_and_links_keep_their_outcomes() {
    assert_outcomes_kept("rules-4", ["1-catch-up-and-snapshot", "2-script", "3-custom-lesson"]);
}

#[test]
fn rules_5_files_and_links_keep_their_outcomes() {
    assert_outcomes_kept("rules-5", ["1-deliver-all", "2-script", "3-course-lesson"]);
}

#[test]
fn rules_6_files_and_links_keep_their_outcomes() {
    assert_outcomes_kept("rules-6", ["1-clicker", "2-script", "3-tour"]);
    assert_outcomes_kept("rules-6-0.1.3", ["1-clicker", "2-script", "3-walkthrough"]);
    assert_outcomes_kept("rules-6-0.1.4", ["1-sliders", "2-script", "3-rule-story"]);
    assert_outcomes_kept("rules-6-0.1.5", ["1-old-leader", "2-script", "3-idle-steps"]);
    assert_outcomes_kept("rules-6-0.1.6", ["1-staged-lesson", "2-script", "3-left-lesson"]);
    assert_outcomes_kept("rules-6-0.1.7", ["1-typed-values", "2-script", "3-figure-8"]);
    assert_outcomes_kept("rules-6-0.1.8", ["1-values-in-a-row", "2-script", "3-request-task"]);
    assert_outcomes_kept(
        "rules-6-0.1.9",
        ["1-values-between-steps", "2-script", "3-lesson-after-a-crash"],
    );
    assert_outcomes_kept(
        "rules-6-0.1.10",
        ["1-assignments-and-a-copy", "2-script", "3-lesson-conclusion"],
    );
    assert_outcomes_kept("rules-6-0.1.11", ["1-erased-disk", "2-script", "3-lesson-violation"]);
    assert_outcomes_kept("rules-6-0.1.12", ["1-hold-back-step", "2-script", "3-lesson-pre-vote"]);
}

#[test]
fn rules_7_files_and_links_keep_their_outcomes() {
    assert_outcomes_kept("rules-7", ["1-remove-then-write", "2-script", "3-lesson-members"]);
    assert_outcomes_kept(
        "rules-7-0.1.14",
        ["1-retry-after-a-crash", "2-script", "3-lesson-exactly-once"],
    );
    assert_outcomes_kept("rules-7-0.2.0", ["1-talk", "2-script", "3-lesson-terms"]);
    assert_outcomes_kept("rules-7-0.3.0", ["1-talk", "2-script", "3-custom-lesson"]);
}

/// Returns one line for each scene of a talk that a release saved, which is the same in every format.
fn scenes_of(release: &str) -> String {
    let in_file = file::open(fixture(&format!("{release}/1-talk.json")).as_bytes());
    let in_link = link::open(&fixture(&format!("{release}/1-talk.link"))).expect("the link opens");
    let mut talk = in_file.expect("the file opens").saved.talk();
    assert_eq!(talk.scenes, checked_session(release).talk.talk.scenes);
    // A link leaves out the notes.
    Rc::make_mut(&mut talk.scenes).iter_mut().for_each(|scene| scene.note = "".into());
    assert_eq!(talk, in_link.saved.talk());
    let lines = talk.scenes.iter().enumerate().map(|(index, scene)| {
        let (take, view) = (scene.take().expect("a bookmark has a take"), scene.view);
        let roles = if view.shows_roles { " roles" } else { "" };
        let current = if talk.current == Some(index) { " current" } else { "" };
        let (from, to) = (take.start.position, take.end.position);
        format!("{from}..{to} {} {:?}{roles}{current}\n", scene.name, view.main)
    });
    lines.collect()
}

#[test]
fn the_bookmarks_of_0_2_0_open_as_scenes_in_every_format() {
    expect![[r#"
        0..18 Elect a leader Cluster roles
        18..54 Replicate an entry Cluster
        54..79 Crash the leader Cluster current
        79..107 The old leader returns Cluster
        107..232 A leader in the minority Cluster
        232..274 Two leaders Cluster
        274..321 The old leader's entry is overwritten Logs
        321..374 A split vote Cluster
    "#]]
    .assert_eq(&scenes_of("rules-7-0.2.0"));
    expect![[r#"
        1..12 Three roles Cluster roles
        12..23 S3 is far away Cluster
        128..128 Нет лидера Cluster current
        23..23 Committed without S3 Logs
        9..9 第二个集群 Diagram
    "#]]
    .assert_eq(&scenes_of("rules-7-0.2.0-branches"));
}

#[test]
fn the_talk_of_0_3_0_keeps_its_scenes_and_notes() {
    expect![[r#"
        0..7 Elect a leader Cluster roles
        7..31 Replicate an entry Cluster
        31..48 Crash the leader Cluster
        31..40 Записано на сцене Cluster current
        48..54 The old leader returns Cluster
        54..87 A leader in the minority Cluster
        87..106 Two leaders Cluster
        106..119 The old leader's entry is overwritten Logs
        119..163 A split vote Cluster
    "#]]
    .assert_eq(&scenes_of("rules-7-0.3.0"));
    let scenes = checked_session("rules-7-0.3.0").talk.talk.scenes;
    assert_eq!((&*scenes[3].note, scenes[3].view.is_wide), ("A recorded scene.", true));
}

#[test]
fn the_class_link_of_0_3_0_has_its_lesson_without_the_notes() {
    let opened = link::open(&fixture("rules-7-0.3.0/class.link")).expect("the link opens");
    let lesson = format!("{:?}", opened.saved.attachments.lesson);
    assert!(lesson.contains("Who can win the next election?") && !lesson.contains("Speaker note"));
}

/// Opens a release's browser storage, and checks the outcome of its current branch.
fn checked_session(release: &str) -> Stored {
    let storage = &parse(&fixture(&format!("{release}/storage.json")))["localStorage"];
    let opened = store::open(text(&storage["raft-workshop-session"])).expect("the session opens");
    assert_eq!(opened.warnings, []);
    let session = opened.stored;
    let current = session.branches.iter().find(|branch| branch.id == session.current_branch);
    let outcome = servers_of(&end_of(&current.expect("the current branch exists").run));
    let expected = parse(&fixture(&format!("{release}/expected.json")));
    assert_eq!(outcome, text(&expected["storage.json"]));
    session
}

#[test]
fn the_storage_of_0_1_14_keeps_its_branches() {
    assert_eq!(checked_session("rules-7-0.1.14").branches.len(), 2);
}

#[test]
fn the_storage_of_0_1_13_keeps_its_branches() {
    assert_eq!(checked_session("rules-7").branches.len(), 2);
}

#[test]
fn the_storage_of_0_1_12_keeps_its_branches() {
    assert_eq!(checked_session("rules-6-0.1.12").branches.len(), 2);
}

#[test]
fn the_storage_of_0_1_11_keeps_its_branches() {
    assert_eq!(checked_session("rules-6-0.1.11").branches.len(), 2);
}

#[test]
fn the_storage_of_0_1_10_keeps_its_branches() {
    assert_eq!(checked_session("rules-6-0.1.10").branches.len(), 2);
}

#[test]
fn the_storage_of_0_1_9_keeps_its_branches_and_its_bookmark() {
    let stored = checked_session("rules-6-0.1.9");
    assert_eq!(stored.branches.len(), 3);
    let names: Vec<&str> = stored.talk.talk.scenes.iter().map(|scene| &*scene.name).collect();
    assert_eq!(names, ["书签 1"], "the copies in the forks are listed once");
}

#[test]
fn the_storage_of_0_1_8_keeps_its_branches() {
    assert_eq!(checked_session("rules-6-0.1.8").branches.len(), 2);
}

#[test]
fn the_storage_of_0_1_7_keeps_its_typed_values() {
    assert_eq!(checked_session("rules-6-0.1.7").branches.len(), 2);
}

#[test]
fn the_storage_of_0_1_6_keeps_its_lesson_and_its_answers() {
    let session = checked_session("rules-6-0.1.6");
    let lesson = session.lesson.expect("a lesson is open");
    let page = lesson.checkpoints.last().map(|checkpoint| checkpoint.page);
    assert_eq!((&*lesson.slug, page), ("random-timeouts", Some(2)));
    let answered: Vec<_> = lesson.answers.iter().map(|answer| answer.page).collect();
    assert_eq!(answered, [0, 1, 2]);
}

#[test]
fn the_storage_of_0_1_3_keeps_its_lesson_and_its_earlier_session() {
    let storage = &parse(&fixture("rules-6-0.1.3/storage.json"))["localStorage"];
    let [session, earlier] = ["raft-workshop-session", "raft-workshop-session-before"].map(|key| {
        let opened = store::open(text(&storage[key])).expect("the session opens");
        assert_eq!(opened.warnings, [], "{key}");
        opened.stored
    });
    assert_eq!(earlier.branches.len(), 2);
    let current = session.branches.iter().find(|branch| branch.id == session.current_branch);
    let outcome = servers_of(&end_of(&current.expect("the current branch exists").run));
    assert_eq!(outcome, text(&parse(&fixture("rules-6-0.1.3/expected.json"))["storage.json"]));
    let lesson = session.lesson.expect("a lesson is open");
    let page = lesson.checkpoints.last().map(|checkpoint| checkpoint.page);
    assert_eq!((&*lesson.slug, page), ("quorums", Some(2)));
}

#[test]
fn rules_4_files_and_links_keep_their_script_or_lesson() {
    for (name, scripts, has_lesson) in [("2-script", 1, false), ("3-custom-lesson", 0, true)] {
        let json = fixture(&format!("rules-4/{name}.json"));
        let in_file = file::open(json.as_bytes()).expect("the file opens");
        let fragment = fixture(&format!("rules-4/{name}.link"));
        let in_link = link::open(&fragment).expect("the link opens");
        for attachments in [in_file.saved.attachments, in_link.saved.attachments] {
            assert_eq!(attachments.scripts.len(), scripts, "{name}");
            assert_eq!(attachments.lesson.is_some(), has_lesson, "{name}");
        }
    }
}

#[test]
fn rules_3_files_and_links_keep_their_outcomes() {
    assert_outcomes_kept("rules-3", ["1-disks-and-members", "2-rollback", "3-split-vote-stepped"]);
}

#[test]
fn rules_3_to_6_storage_keeps_its_outcome() {
    for dir in ["rules-3", "rules-4", "rules-5", "rules-6", "rules-6-0.1.4", "rules-6-0.1.5"] {
        let storage = parse(&fixture(&format!("{dir}/storage.json")));
        let opened = store::open(text(&storage["localStorage"]["raft-workshop-session"]));
        let opened = opened.expect("the session opens");
        let stored = opened.stored;
        assert_eq!((stored.branches.len(), &opened.warnings[..]), (2, &[][..]), "{dir}");
        let current = stored.branches.iter().find(|branch| branch.id == stored.current_branch);
        let outcome = servers_of(&end_of(&current.expect("the current branch exists").run));
        let expected = parse(&fixture(&format!("{dir}/expected.json")));
        assert_eq!(outcome, text(&expected["storage.json"]), "{dir}");
    }
}

#[test]
fn rules_2_files_and_links_keep_their_outcomes() {
    let names = ["1-disks-and-members", "2-leases-and-splits", "3-trouble-and-joint"];
    assert_outcomes_kept("rules-2", names);
}

#[test]
fn rules_2_storage_keeps_its_outcome() {
    let storage = &parse(&fixture("rules-2/storage.json"))["localStorage"];
    let [session, _] = ["raft-workshop-session", "raft-workshop-session-before"].map(|key| {
        let opened = store::open(text(&storage[key])).expect("the session opens");
        assert_eq!((opened.stored.branches.len(), &opened.warnings[..]), (2, &[][..]), "{key}");
        assert_eq!(Ok(&opened.stored), Stored::from_text(text(&storage[key])).as_ref());
        opened.stored
    });
    let current = session.branches.iter().find(|branch| branch.id == session.current_branch);
    let outcome = servers_of(&end_of(&current.expect("the current branch exists").run));
    assert_eq!(outcome, text(&parse(&fixture("rules-2/expected.json"))["storage.json"]));
}

/// Opens a record of `rules-1/saved.jsonl` as a file, as a link and as browser storage.
fn open_each_format(record: &Value) -> [(Run, Option<ReplayWarning>); 3] {
    let parts = |opened: Opened| (opened.saved.run, opened.warning);
    let mut session = store::open(text(&record["storage"])).expect("the session opens");
    [
        parts(file::open(text(&record["file"]).as_bytes()).expect("the file opens")),
        parts(link::open(text(&record["link"])).expect("the link opens")),
        (session.stored.branches.remove(0).run, session.warnings.pop().map(|(_, it)| it)),
    ]
}

fn rules_1_records() -> Vec<Value> {
    fixture("rules-1/saved.jsonl").lines().map(parse).collect()
}

/// Opens one of the two reconstructed runs in every format that it was saved in.
fn open_reconstructed_run(name: &str) -> Vec<(Run, ReplayWarning)> {
    let records = rules_1_records();
    let record = records.iter().find(|record| record["name"] == name).expect("the run exists");
    let json = fixture(&format!("rules-1/{name}.json"));
    let minimal = file::open(json.as_bytes()).expect("the file opens");
    let forms = [(minimal.saved.run, minimal.warning)].into_iter().chain(open_each_format(record));
    forms.map(|(run, warning)| (run, warning.expect("there is a warning"))).collect()
}

#[test]
fn a_rules_1_run_opens_with_the_settings_that_reproduce_it() {
    for (run, warning) in open_reconstructed_run("refused-today") {
        let counts: Vec<_> = run.commands.iter().map(|action| (action.after, action.at)).collect();
        assert_eq!(counts, [(12, 286_857), (297, 2_286_857), (306, 2_344_108)]);
        let end = end_of(&run);
        assert_eq!((run.steps, end.now(), end.leader()), (307, 2_344_108, Some(s(3))));
        assert_eq!(end.nodes()[2].persistent().current_term, 10);
        assert!(warning.stickiness_off && !run.settings.raft.leader_stickiness);
        assert_eq!((warning.cause, warning.fidelity), (Cause::EarlierRules, Fidelity::MayDiffer));
    }
}

#[test]
fn a_rules_1_run_that_cannot_be_reproduced_opens_with_a_warning() {
    for (run, warning) in open_reconstructed_run("another-story-today") {
        assert_eq!((run.commands.len(), run.steps), (5, 184));
        assert_eq!((warning.cause, warning.fidelity), (Cause::EarlierRules, Fidelity::Differs));
    }
}

#[test]
fn rules_1_warnings_explain_the_difference() {
    let warning_of = |name| open_reconstructed_run(name).remove(0).1.to_string();
    let warnings = ["refused-today", "another-story-today"].map(warning_of);
    expect![[r#"
        this run was recorded under earlier rules, so the replay may differ from the original; it was opened with `leader-stickiness off` to match the recording more closely
        this run was recorded under earlier rules, and the replay differs from the original"#]].assert_eq(&warnings.join("\n"));
}

#[test]
fn no_rules_1_run_changes_or_loses_a_command_without_a_warning() {
    let steps = |run: &Run| run.commands.iter().filter(|action| action.is_step()).count();
    for record in rules_1_records() {
        let name = &record["name"];
        let recorded = Stored::from_text(text(&record["storage"])).expect("the session decodes");
        for (run, warning) in open_each_format(&record) {
            let skipped = warning.as_ref().map_or(0, |warning| warning.skipped.len());
            assert_eq!(steps(&run) + skipped, steps(&recorded.branches[0].run), "{name}");
            if warning.is_none() {
                assert_eq!(persistent_state_of(&run), text(&record["outcome"]), "{name}");
            }
        }
    }
}

#[test]
fn the_current_rules_version_is_documented() {
    let page = include_str!("../../../../docs/compatibility.md");
    assert!(page.contains(&format!("It is {RULES_VERSION}, ")));
    let changelog = include_str!("../../../../CHANGELOG.md");
    assert!(changelog.contains(&format!("ules version {RULES_VERSION}")));
}
