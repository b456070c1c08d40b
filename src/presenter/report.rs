//! Describes the audience's window for the presenter's window.

use app_state::keys::Effect;
use app_state::{Action, AppState, Forward, LessonAction, Reading, UiAction};
use cluster::{Command, Node, NodeState};
use layout::ServerView;
use presenter_protocol::message::{LessonPosition, PresenterCommand, ServerReport, StageReport};
use share::{BuiltIn, Scene, SceneContent};
use text::{Texts, key};

use crate::in_flight::{message_rows, upcoming_text};
use crate::lesson::forward_label;
use crate::stage::card::{status, symbol};
use crate::status::notice;
use crate::ui::shared::Shared;

/// Returns the report for presenters, without the fields that the link to them fills in.
pub(super) fn report(state: &AppState, shared: &Shared) -> StageReport {
    let (texts, scene) = (&shared.texts, state.shown_scene());
    let common = StageReport {
        lang: texts.lang().to_owned(),
        plan: state.lessons().curriculum().plan.to_text(),
        plays_games: state.plays_games(),
        times_talk: state.talk().current.is_some()
            && (scene.is_some() || !state.lessons().is_open()),
        ..StageReport::default()
    };
    if state.is_stage_replaced() {
        let forward = match state.forward() {
            Some(forward @ Forward::Room(_)) => forward_label(&forward),
            _ => Some(key!("room-continue")),
        };
        return StageReport {
            forward: forward.map(|name| texts.get(name)),
            is_replaced: true,
            ..common
        };
    }
    let has_diverged = state.has_diverged();
    let task_text = |reading: &Reading| {
        let instruction =
            reading.requested_action().filter(|_| !has_diverged && !reading.is_replaying())?;
        Some(explain::task::sentence(texts, instruction))
    };
    let upcoming = || (!state.is_playing()).then(|| upcoming_text(state, texts))?;
    let closes_panel = matches!(
        state.route_remote(Effect::Dispatch(LessonAction::Forward.into())),
        Some(Effect::Dispatch(Action::Ui(UiAction::Close)))
    );
    let forward = state.forward();
    // A scene that is not a lesson has replaced the lesson that it closed.
    let is_lesson =
        |scene: &Scene| matches!(scene.content, SceneContent::BuiltIn(BuiltIn::Lesson(_)));
    let may_resume = state.talk().current_scene().is_none_or(is_lesson);
    let reading = state.lessons().reading().filter(|_| state.lessons().is_open() || may_resume);
    let view = state.ui().scene_view();
    StageReport {
        position: reading.map(lesson_position),
        task: reading.and_then(task_text),
        arrows_lead_scene: matches!(forward, Some(Forward::Scene(_))),
        offers_undo: forward == Some(Forward::Undo),
        is_guided: closes_panel || forward.is_some(),
        forward: match forward {
            _ if closes_panel => Some(texts.get(key!("button-close"))),
            Some(forward) => forward_label(&forward).map(|name| texts.get(name)),
            None => Some(texts.get(key!("button-step"))),
        },
        has_diverged,
        is_playing: state.is_playing(),
        is_holding: state.timeline().is_holding(),
        slowdown: state.playback().slowdown(),
        notice: state
            .ui()
            .notice()
            .map(|notice| notice::notice_text(texts, notice))
            .or_else(upcoming),
        view: view.main,
        shows_roles: view.shows_roles,
        is_wide: view.is_wide,
        violation: state
            .cluster()
            .violation()
            .map(|violation| explain::violation(texts, violation)),
        skips_routine: state.playback().skips_routine(),
        selected: state.ui().selected_message().map(|id| id.0),
        is_auto: state.playback().is_auto(),
        ..common
    }
}

fn lesson_position(reading: &Reading) -> LessonPosition {
    let (done, count) = reading.steps();
    LessonPosition {
        slug: reading.lesson().slug.clone(),
        page: reading.page(),
        done,
        count,
        is_closed: reading.is_closed(),
    }
}

/// Adds the parts that change with every event. They are worth computing only while a presenter's
/// window is connected.
pub fn add_details(report: &mut StageReport, state: &AppState, texts: &Texts) {
    let server = |node: &Node| {
        let server = ServerView::new(state.cluster(), node);
        ServerReport {
            server: server.id.to_string(),
            symbol: symbol(&server).to_owned(),
            state: status(texts, &server),
            term: server.term,
            log: server.log_text(),
            is_crashed: server.state == NodeState::Crashed,
            is_paused: server.state == NodeState::Paused,
        }
    };
    report.servers = state.cluster().nodes().iter().map(server).collect();
    let talk = state.talk();
    report.scenes = talk.scenes.iter().map(|scene| scene.name.to_string()).collect();
    report.scene = talk.current;
    report.scene_note = talk.current_scene().map_or_default(|scene| scene.note.to_string());
    report.time = state.cluster().now();
    report.disabled = disabled(state, texts);
    // While the clock is running, messages arrive too quickly to be read.
    if !state.is_playing() {
        report.rows = message_rows(state, texts);
        report.message_count = state.in_flight().len();
    }
}

/// Lists the commands that the presenter's window must disable, each with the reason.
fn disabled(state: &AppState, texts: &Texts) -> Vec<(PresenterCommand, String)> {
    use PresenterCommand::{
        CrashLeader, Deliver, Heal, LeaderInMinority, Read, Request, Rewind, Split, SplitVote,
    };
    let cluster = state.cluster();
    let presets = [CrashLeader, Split, LeaderInMinority, Heal, SplitVote, Request, Read];
    let presets = presets.into_iter().filter_map(|command| {
        let Action::Cluster(action) = command.action()? else { return None };
        Some((command, notice::notice_text(texts, &action.check(cluster).err()?)))
    });
    let listed = cluster.network().envelopes().iter().filter(|_| !state.is_playing());
    let deliveries = listed.filter_map(|it| {
        let rejection = cluster.check(&Command::Deliver(it.id)).err()?;
        Some((Deliver(it.id.0), explain::rejection(texts, &rejection)))
    });
    let rewind = (state.timeline().last_command().is_none())
        .then(|| (Rewind, texts.get(key!("notice-no-earlier-command"))));
    presets.chain(deliveries).chain(rewind).collect()
}
