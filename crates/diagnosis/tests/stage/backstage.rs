//! Laws for every lesson: its staging is not narrated and does not outlive it, and its pages keep
//! their log columns.

use app_state::{
    Action, AppState, ClockAction, ClusterAction, Forward, LessonAction, Preset, ProgressAction,
    RunAction, TravelAction,
};
use cluster::{Cluster, Command, EventKind, Loss, NetworkEvent, Node, OperatorEvent, Settings};
use diagnosis::Milestone;
use lesson::{Catalog, Curriculum, Target, Track};
use script::switches::Switch;
use script::{Instruction, Setting};
use test_support::cases::seeds;
use test_support::lessons::lesson_file;

use super::course::{caption, lessons, page_name, pages, presented, presses, reading};

/// Fails with every fault that `check` finds in the states of an English page.
fn check_pages(check: impl Fn(&[AppState]) -> Result<(), String>) {
    let mut faults = Vec::new();
    for lesson in lessons("en", |_| true) {
        for page in pages(&presses(&lesson)) {
            faults
                .extend(check(page).err().map(|fault| format!("{}: {fault}", page_name(&page[0]))));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

fn require(holds: bool, fault: &str) -> Result<(), String> {
    if holds { Ok(()) } else { Err(fault.to_owned()) }
}

/// Returns whether the settings differ from the defaults only in what the header names.
fn is_normal(settings: &Settings) -> bool {
    let enabled = Switch::ALL.into_iter().filter(|switch| switch.value(settings).is_some());
    let named =
        enabled.fold(Settings::default(), |named, switch| switch.with_value_of(&named, settings));
    Setting::changes(&named, settings).is_empty()
}

fn has_timely_heartbeats(cluster: &Cluster) -> bool {
    let limit = cluster.now() + cluster.settings().raft.election_timeout_min_us;
    let mut leaders = cluster.nodes().iter().filter_map(|node| node.up()?.role().as_leader());
    cluster.violation().is_some() || leaders.all(|leader| leader.heartbeat_at < limit)
}

/// Returns the cluster after its clock has run for longer than an election takes.
fn later(cluster: &Cluster) -> Cluster {
    let mut later = cluster.clone();
    later.apply(&Command::Flow, &mut Vec::new()).expect("the clock starts");
    while later.now() < cluster.now() + 700_000 {
        later.apply(&Command::Step, &mut Vec::new()).expect("a timer is running");
    }
    later
}

fn reloaded(state: &AppState) -> AppState {
    let (restored, _) = AppState::restored(&state.stored()).expect("the run replays");
    let resume = ProgressAction::Resume(Some(reading(state).lesson().clone()));
    restored.after(ClockAction::Animate(false)).after(resume)
}

fn check_closing(state: &AppState) -> Result<(), String> {
    require(is_normal(&state.inherited_settings()), "New cluster inherits a setting")?;
    let closed = state.clone().after(LessonAction::Leave);
    let cluster = closed.cluster();
    require(is_normal(cluster.settings()), "a setting stays")?;
    require(cluster.disk_commands().count() == 0, "a slow disk stays")?;
    if cluster == state.cluster() || reading(state).lesson().is_story {
        return Ok(());
    }
    require(closed.ui().notice().is_none(), "closing shows a notice")?;
    require(has_timely_heartbeats(cluster), "the next heartbeat is late")?;
    require(reloaded(state).after(LessonAction::Leave).cluster() == cluster, "a reload matters")?;
    require(closed.clone().after(TravelAction::Undo).cluster() == state.cluster(), "Undo fails")?;
    let returned = reloaded(&closed).after(LessonAction::Return);
    require(returned.cluster() == state.cluster(), "returning leads elsewhere")?;
    let end = returned.after(ProgressAction::Visit(Some(reading(state).page() + 1)));
    require(end.ui().notice().is_none() && !end.has_diverged(), "the lesson cannot continue")
}

#[test]
fn closing_a_lesson_on_any_page_takes_back_its_settings() {
    check_pages(|page| check_closing(&page[0]).and(check_closing(&page[page.len() - 1])));
}

#[test]
fn a_learner_who_explores_keeps_the_leader_and_is_shown_the_settings() {
    let check = |state: &AppState| {
        let cluster = state.cluster();
        require(has_timely_heartbeats(cluster), "the next heartbeat is late")?;
        let changes = Setting::changes(&Settings::default(), cluster.settings());
        let disks = cluster.disk_commands().map(Instruction::apply);
        let expected: Vec<_> = changes.into_iter().map(Instruction::Set).chain(disks).collect();
        let exploring = state.clone().after(LessonAction::Explore);
        require(exploring.listed_lesson_settings() == expected, "a setting is not listed")
    };
    check_pages(|page| page.iter().try_for_each(check));
}

/// Returns the states of a lesson that has one page with this script.
fn presses_of(script: &str) -> Vec<AppState> {
    let source = lesson_file(&[&format!("Text.\n\n```raft\n{script}\n```\n")]);
    presses(&lesson::read("t", &source).expect("the lesson is valid").into())
}

const FAST: &str = "set election-timeout 12ms..24ms\nset heartbeat 6ms\nset latency 1ms";

#[test]
fn the_timers_of_a_closed_lesson_keep_a_leader_and_replace_a_crashed_one() {
    let slow = "set election-timeout 5s..9s\nset heartbeat 2s";
    for seed in seeds(1..=3_u64) {
        for timing in [FAST, slow, "set heartbeat 1s"] {
            let script = format!("seed {seed}\n{timing}\ntimeout S1\nuntil agreed");
            let end = presses_of(&script).pop().expect("the lesson has steps");
            let healthy = later(end.clone().after(LessonAction::Leave).cluster());
            let is_in_first_term = |node: &Node| node.persistent().current_term == 1;
            assert!(healthy.nodes().iter().all(is_in_first_term), "{script}");
            let crashed = end.after(ClusterAction::CrashLeader).after(LessonAction::Leave);
            assert!(!later(crashed.cluster()).nodes().iter().all(is_in_first_term), "{script}");
        }
    }
}

#[test]
fn the_settings_that_the_user_chose_outlive_a_lesson() {
    let start = presses_of(&format!("{FAST}\nset loss 5%\ntimeout S1")).remove(0);
    let remaining = |line: &str| {
        let closed = start.clone().after(Action::play_lines(line)).after(LessonAction::Leave);
        Setting::changes(&Settings::default(), closed.cluster().settings())
    };
    assert_eq!(remaining("set loss 10%"), [Setting::Loss(10)]);
    assert_eq!(remaining("set latency 2ms"), [Setting::Latency(2_000, 2_000)]);
    // The default heartbeat would be too slow for this timeout.
    assert!(remaining("set election-timeout 20ms..40ms").contains(&Setting::Heartbeat(6_000)));
}

#[test]
fn faults_can_be_injected_after_a_lesson() {
    let closed = presses_of("cluster 5").remove(0).after(LessonAction::Leave);
    let playing = closed.after(ClockAction::InjectFaults(Some(100))).after(ClockAction::PlayPause);
    assert!(playing.after(ClockAction::Tick(2_000_000)).timeline().last_command().is_some());
}

fn narrates_staging(state: &AppState) -> bool {
    let Some(report) = state.report().filter(|_| !state.is_at_lesson_setup()) else { return false };
    report.step.events.iter().any(|event| {
        matches!(
            event.kind,
            EventKind::Network(NetworkEvent::Lost(_, Loss::Dropped))
                | EventKind::Operator(OperatorEvent::Set(_) | OperatorEvent::TimerSet(..))
        )
    })
}

#[test]
fn staging_is_narrated_only_as_a_task_or_a_solution() {
    check_pages(|page| {
        page.windows(2).try_for_each(|pair| {
            let (before, after) = (reading(&pair[0]), &pair[1]);
            let task = before.requested_action().map_or_default(ToString::to_string);
            let is_wanted = task.starts_with("drop") || task.starts_with("set");
            let is_exempt = before.goal().is_some() || before.steps() == reading(after).steps();
            require(is_exempt || narrates_staging(after) == is_wanted, &caption(after))
        })
    });
}

#[test]
fn staging_changes_neither_the_presses_nor_their_captions() {
    let plain = "cluster 3\nhold\ntimeout S1\ndeliver S1->S2\ndeliver S2->S1\nrequest \"a\"";
    let staged =
        plain.replace("\ndeliver", "\ntimer S3 99ms\nset retry 60ms\ndeliver") + "\ndrop all";
    let captions = |script| presses_of(script).iter().map(caption).collect::<Vec<_>>();
    assert_eq!(captions(&staged), captions(plain));
}

#[test]
fn a_step_ends_on_its_result_rather_than_on_the_remaining_replies() {
    for wait in ["settle", "deliver S1->*\ndeliver *->S1"] {
        let states = presses_of(&format!("hold\ntimeout S1\nsettle\nrequest \"a\"\n{wait}"));
        let report = states[states.len() - 1].report().expect("the step is narrated");
        assert_eq!(report.milestone(), Some(Milestone::Committed), "{wait}");
    }
}

#[test]
fn a_task_that_delivers_a_message_gets_a_caption_of_its_own() {
    check_pages(|page| {
        page.windows(2).try_for_each(|pair| {
            let (before, after) = (&pair[0], &pair[1]);
            let task = reading(before).requested_action().map(ToString::to_string);
            let delivers = task.is_some_and(|task| task.starts_with("deliver"))
                && after.position() > before.position();
            let is_own =
                after.report().is_some_and(|report| report.step.position >= before.position());
            require(!delivers || is_own, &caption(after))
        })
    });
}

#[test]
fn a_routine_reply_that_a_script_names_gets_a_caption_of_its_own() {
    let script =
        "cluster 3\nhold\ntimeout S1\ndeliver S1->*\ndeliver S2->S1\ndeliver S3->S1\ndrop all";
    let line = caption(&presses_of(script).pop().expect("the lesson has steps"));
    assert!(line.contains("S3’s"), "{line}");
}

#[test]
fn a_wait_in_a_stuck_cluster_ends_on_what_is_stuck() {
    let script = "cluster 3\ntimeout S1\nuntil agreed\ncrash S2\ncrash S3\nrun 500ms";
    let line = caption(&presses_of(script).pop().expect("the lesson has steps"));
    assert!(line.starts_with("Leader S1 cannot reach a majority"), "{line}");
}

#[test]
fn a_page_keeps_the_log_columns_that_its_text_relies_on_in_every_language() {
    let translations = ["ru", "zh"].map(|language| lessons(language, |_| true));
    check_pages(|states| {
        let first = reading(&states[0]);
        let shows_progress = first.is_about_follower_progress();
        let versions = translations.iter().flatten().chain([first.lesson()]);
        for version in versions.filter(|version| version.slug == first.lesson().slug) {
            for state in [&states[0], &states[states.len() - 1]] {
                let translated = state.clone().after(LessonAction::Translate(version.clone()));
                let is_same = reading(&translated).is_about_follower_progress() == shows_progress;
                require(is_same, &format!("the columns differ in {}", version.title))?;
            }
        }
        let page = &first.lesson().pages[first.page()];
        let text = format!("{:?} {:?}", page.body, page.explanation());
        let needs_state = ["state machine", "applies"].iter().any(|word| text.contains(word));
        require(!(shows_progress && needs_state), "the state column is hidden")
    });
}

#[test]
fn a_message_that_an_explanation_names_is_a_subject_of_its_page() {
    check_pages(|page| {
        let end = &page[page.len() - 1];
        let targets = reading(end).lesson().pages[reading(end).page()].explanation_targets();
        let subject = reading(end).subject_messages(end.cluster()).unwrap_or_default();
        end.cluster().network().envelopes().iter().try_for_each(|message| {
            let is_named = targets.contains(&Target::Messages(message.from, message.to, None));
            require(!is_named || subject.contains(&message.id), "a named message recedes")
        })
    });
}

#[test]
fn a_question_hides_only_the_new_commits_that_no_server_knows() {
    let first = "Text.\n\n```raft\nhold\ntimeout S1\nsettle\nrequest \"a\"\nsettle\n```\n";
    let question = "Is it?\n\n- [x] Yes\n- [ ] No\n  It is.\n\n```raft\nrequest \"b\"\nsettle\n";
    // Only the leader, S1, knows that "b" is committed.
    for (crashed, shown) in [("S1", 1), ("S2", 2)] {
        let second = format!("{question}crash {crashed}\nyou crash S3\n```\n");
        let file = lesson_file(&[first, second.as_str()]);
        let lesson = lesson::read("t", &file).expect("the lesson is valid");
        let asking = presented().after(LessonAction::Open(lesson.into(), 1));
        assert_eq!(asking.committed_index(), Some(shown));
        assert_eq!(asking.after(LessonAction::Forward).committed_index(), Some(2));
    }
}

/// Presses Step until the caption reports `milestone`.
fn step_until(mut state: AppState, milestone: Milestone) -> AppState {
    for _ in 0..200 {
        state = state.after(ClockAction::Step);
        if state.report().and_then(|report| report.milestone()) == Some(milestone) {
            return state;
        }
    }
    panic!("{milestone:?} never came: {}", caption(&state));
}

/// Restarts the crashed servers, heals the network, and steps until a leader lasts.
fn recover(mut state: AppState) -> AppState {
    let cluster = state.cluster().clone();
    let restarts = cluster.servers().iter().map(Command::Restart);
    for command in restarts.chain([Command::Heal, Command::Flow]) {
        if cluster.check(&command).is_ok() {
            state = state.after(ClusterAction::Execute(command));
        }
    }
    state = state.after(ClockAction::SetPlaying(false)).after(Action::play_lines("run 1s"));
    assert_eq!(state.cluster().leaders().count(), 1, "{}", caption(&state));
    let term = |cluster: &Cluster| cluster.leaders().map(|leader| leader.current_term()).max();
    assert_eq!(term(&later(state.cluster())), term(state.cluster()));
    state
}

#[test]
fn the_usual_talk_works_right_after_the_45_minute_track() {
    let track = lessons("en", |id| Track::Core.slugs().contains(&id));
    let catalog = Catalog::new(track.iter().map(|lesson| lesson.as_ref().clone()));
    let curriculum = Curriculum { plan: Track::Core.plan(&catalog), catalog: catalog.into() };
    let open = LessonAction::Open(curriculum.first_planned().expect("it has lessons").clone(), 0);
    let mut end = presented().after(LessonAction::InstallTrack(curriculum.into())).after(open);
    while end.forward() != Some(Forward::EndPlan) {
        end = end.after(LessonAction::Forward);
        assert_eq!(end.ui().notice(), None, "{}", page_name(&end));
    }
    let closed = end.clone().after(LessonAction::Leave);
    let renewed = end.clone().after(RunAction::NewCluster(end.inherited_settings()));
    for start in [reloaded(&closed), closed, renewed, end] {
        let written =
            step_until(recover(start).after(ClusterAction::Request(None)), Milestone::Committed);
        let replaced = step_until(written.after(ClusterAction::CrashLeader), Milestone::Elected);
        let split = recover(replaced).after(ClusterAction::SplitPreset(Preset::LeaderInMinority));
        let healed = recover(step_until(split, Milestone::Elected));
        step_until(healed.after(ClusterAction::Execute(Command::SplitVote)), Milestone::SplitVote);
    }
}

#[test]
fn a_step_without_an_event_does_not_narrate_the_setup() {
    check_pages(|page| {
        let opening = &page[0];
        let narrates_setup = |state: &&AppState| {
            state.position() == opening.position()
                && state.playback().prompt().is_none()
                && caption(state) != caption(opening)
        };
        page.iter().find(narrates_setup).map_or(Ok(()), |state| Err(caption(state)))
    });
}
