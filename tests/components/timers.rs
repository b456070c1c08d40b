//! Tests where the stage shows the time left on a timer, and the sliders that change the timing.

use std::rc::Rc;

use app_state::{Action, AppState, ClusterAction, LessonAction, Panel, SeatAction, UiAction};
use cluster::{Command, Settings};
use raft_workshop::panels::parameter::Parameter;
use raft_workshop::panels::scales::{Scale, Scales};
use raft_workshop::stage::paint::Painter;
use raft_workshop::stage::view::{StageOptions, stage};
use test_support::cases::seeds;
use test_support::lessons::lesson_file;
use test_support::s;

use super::render::{self, en, page};
use super::states::{apply, fresh, held};

/// Returns the number of timers that show their time left, and of those that are marked as next.
fn labels(state: &AppState, options: StageOptions) -> [usize; 2] {
    let rendered = render::fragment(state, stage(state, options, &Painter::default()));
    ["[role=timer]:not([aria-hidden])", ".timer-next"].map(|selector| rendered.all(selector).len())
}

fn in_lesson(text: &str) -> AppState {
    let page = format!("{text}\n\n```raft\ncluster 3\nyou crash S1\n```\n");
    let lesson = lesson::read("t", &lesson_file(&[&page])).expect("the lesson is valid");
    apply(fresh(3), [LessonAction::Open(Rc::new(lesson), 0)])
}

#[test]
fn without_a_leader_every_timer_shows_its_time_and_one_is_marked() {
    assert_eq!(labels(&held(3, []), StageOptions::default()), [3, 1]);
}

#[test]
fn a_player_sees_no_time_left() {
    let seated = apply(held(3, []), [SeatAction::Take(s(2))]);
    assert_eq!(labels(&seated, StageOptions::default()), [0, 0]);
    let options = StageOptions { players: Rc::new(vec!["Ann".into()]), is_read_only: true };
    assert_eq!(labels(&held(3, []), options), [0, 0]);
}

#[test]
fn a_script_that_may_force_a_timeout_has_no_marked_timer() {
    let state = apply(fresh(3), [Action::play_script("cluster 3\nhold\ntimeout S2\ntimeout S3")]);
    assert_eq!(labels(&state, StageOptions::default())[1], 0);
}

#[test]
fn a_lesson_shows_the_time_left_only_where_it_points_at_a_timer() {
    let timers = "[One](#S1-timer), [two](#S2-timer) or [three](#S3-timer)?";
    let question = format!("{timers}\n\n- [x] One\n  Yes.\n- [ ] Two\n  No.");
    let shown = ["Crash it.", timers, &question]
        .map(|text| labels(&in_lesson(text), StageOptions::default()));
    assert_eq!(shown, [[0, 0], [3, 1], [3, 0]]);
}

#[test]
fn any_sequence_of_drags_gives_valid_settings_and_can_be_reversed() {
    for seed in seeds(1_u64..=50) {
        let (mut settings, mut random) = (Settings::default(), seed);
        let (mut scales, mut earlier) = (Scales::default(), Vec::new());
        for _ in 0..20 {
            random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            let (parameter, position) = (Parameter::ALL[(random >> 33) as usize % 6], random >> 54);
            settings = parameter.slide(settings, position);
            assert_eq!(settings.validate(), Ok(()), "{parameter:?} at {position}");
            scales.include(&settings);
            earlier.extend(Parameter::ALL.map(|slider| (slider, slider.value(&settings))));
            for &(slider, value) in &earlier {
                let Scale { start, end, step } = scales.of(slider);
                let is_on_scale =
                    (start..=end).contains(&value) && (value - start).is_multiple_of(step);
                assert!(is_on_scale, "{slider:?} cannot return to {value}");
            }
        }
    }
}

#[test]
fn a_maximum_stops_at_its_minimum_and_a_minimum_pushes_its_maximum() {
    let after = |parameter: Parameter, position| {
        let settings = parameter.slide(Settings::default(), position);
        Parameter::ALL.map(|parameter| parameter.value(&settings))
    };
    assert_eq!(after(Parameter::TimeoutMax, 10), [150, 150, 50, 10, 15, 0]);
    assert_eq!(after(Parameter::LatencyMin, 80), [150, 300, 50, 80, 80, 0]);
}

#[test]
fn the_sliders_show_the_settings_and_can_be_reset_once_they_differ() {
    let state = apply(fresh(3), [UiAction::TogglePanel(Panel::Settings)]);
    assert!(page(&state).button(en!("settings-reset")).attr("disabled").is_some());
    let slow = Parameter::Heartbeat.slide(*state.cluster().settings(), 2_000);
    let rendered = page(&apply(state, [ClusterAction::Execute(Command::set(slow))]));
    assert_eq!(rendered.all_texts(".slider b"), ["150", "300", "2000", "10", "15", "0"]);
    assert!(rendered.has(".slider input[value='2000'][max='2000']"));
    assert_eq!(rendered.all(".slider input[max='2000']").len(), 3, "the timers share a scale");
    assert!(rendered.button(en!("settings-reset")).attr("disabled").is_none());
}
