//! The contents of the presenter's window: speaker notes, a timer, and remote controls for the
//! *stage*, which is the window that the audience sees.

use std::rc::Rc;

use app_state::sync::duration;
use app_state::{ClockAction, Speed};
use lesson::{Block, Catalog, Curriculum, Lesson, Page, Plan};
use presenter_protocol::follow::{OtherStage, StageFollower};
use presenter_protocol::message::{LessonPosition, PresenterCommand, ServerReport, StageReport};
use presenter_protocol::timer::format_duration;
use share::View;
use text::{Key, Texts, key};
use yew::prelude::*;

use super::command_line::CommandLine;
use super::messages::messages;
use super::outline::{Outline, OutlineProps};
use super::talk;
use super::thumbnail::Thumbnail;
use crate::in_flight::items::use_marked_row_in_view;
use crate::lesson::duration::progress_text;
use crate::lesson::markdown::blocks;
use crate::ui::button::Button;
use crate::ui::field::prevent_focus_on_click;
use crate::ui::icon::Icon;
use crate::ui::speed::speed_buttons;

/// Properties of [`Dashboard`].
#[derive(Clone, PartialEq, Properties)]
pub struct DashboardProps {
    /// The localized strings.
    pub texts: Rc<Texts>,
    /// The latest known state of the stage.
    pub follower: StageFollower,
    /// The lesson that is open on the stage.
    pub lesson: Option<Rc<Lesson>>,
    /// All lessons, once they have loaded.
    pub catalog: Option<Rc<Catalog>>,
    /// Whether the lessons failed to load.
    #[prop_or_default]
    pub lessons_failed: bool,
    /// The wall-clock time, in milliseconds.
    pub now_ms: u64,
    /// The formatted time of day.
    pub time_of_day: AttrValue,
    /// The callback that sends a command to the stage.
    pub oncommand: Callback<PresenterCommand>,
    /// The callback that follows the stage with this name instead.
    #[prop_or_default]
    pub onswitch: Callback<String>,
}

impl DashboardProps {
    fn text(&self, key: Key) -> AttrValue {
        self.texts.get(key).into()
    }

    fn send(&self, command: PresenterCommand) -> Callback<MouseEvent> {
        self.oncommand.reform(move |_| command.clone())
    }

    /// Returns the open lesson and the current position in it.
    fn open_lesson(&self) -> Option<(&Rc<Lesson>, &LessonPosition)> {
        let position = self.follower.report()?.position.as_ref()?;
        Some((self.lesson.as_ref()?, position))
    }

    /// Returns the lesson page that the audience sees.
    fn page(&self) -> Option<&Page> {
        let (lesson, position) = self.open_lesson().filter(|(_, position)| !position.is_closed)?;
        lesson.pages.get(position.page)
    }

    fn curriculum(&self) -> Curriculum {
        let text = self.follower.report().map_or("", |report| report.plan.as_str());
        let catalog = self.catalog.clone().unwrap_or_default();
        Curriculum { plan: Plan::read(text, &catalog).0, catalog }
    }

    fn plays_games(&self) -> bool {
        self.follower.report().is_some_and(|report| report.plays_games)
    }

    /// Returns the lesson after the open one.
    fn next_lesson(&self) -> Option<Rc<Lesson>> {
        let (lesson, _) = self.open_lesson()?;
        self.curriculum().after(&lesson.slug).cloned()
    }
}

/// Renders the presenter's window.
#[component]
pub fn Dashboard(props: &DashboardProps) -> Html {
    let report = props.follower.report();
    let live = report.filter(|_| props.follower.is_connected());
    let is_replaced = report.is_some_and(|report| report.is_replaced);
    use_marked_row_in_view(live.map_or(&[], |report| &report.rows), ());
    let messages = live.map(|report| messages(&props.texts, report, &props.oncommand));
    let has_scenes = report.is_some_and(|report| !report.scenes.is_empty());
    // Without a lesson's notes, a talk's scenes take the larger place.
    let (first_list, second_list) = if has_scenes && !is_replaced && props.page().is_none() {
        (Some(outline(props)), messages)
    } else {
        (messages, Some(outline(props)))
    };
    html! {
        <div class="presenter" onmousedown={prevent_focus_on_click}>
            { header(props) }
            <p class="presenter-alarm" role="alert">
                if !props.follower.is_connected() {
                    { props.text(key!("presenter-alone")) }
                } else {
                    { report.and_then(|report| report.violation.clone()) }
                }
            </p>
            if !props.follower.others().is_empty() {
                <div class="presenter-others">{ for props.follower.others().iter().map(|other| switch_button(props, other)) }</div>
            }
            if let Some(room) = live.and_then(|report| report.room.clone()) {
                <p class="presenter-room" role="status">{ room }</p>
            }
            <main class={classes!("presenter-main", is_replaced.then_some("replaced"))}>
                if !is_replaced {
                    <div class="presenter-column">
                        { report.map(|report| talk::notes(&props.texts, report)) }
                        { props.page().map(|page| notes(props, page)) }
                        { first_list }
                    </div>
                }
                if props.open_lesson().is_some() {
                    <div class="presenter-pages">{ current_page(props) }{ next_page(props) }</div>
                }
                <div class="presenter-overview">
                    <Thumbnail name={props.text(key!("presenter-image"))} />
                    { second_list }
                </div>
            </main>
            { live.filter(|_| !is_replaced).map(|report| cluster_summary(props, report)) }
            { report.map(|report| if is_replaced { activity_controls(props, report) } else { controls(props, report) }) }
        </div>
    }
}

/// Renders the button that takes control of another stage.
fn switch_button(props: &DashboardProps, other: &OtherStage) -> Html {
    let shown = other.position.as_ref().map_or_else(
        || props.texts.get(key!("presenter-other-no-lesson")),
        |position| {
            let lesson = props.catalog.as_ref().and_then(|catalog| catalog.get(&position.slug));
            let title = lesson.map_or_else(
                || props.texts.get(key!("lesson-custom")),
                |lesson| lesson.title.clone(),
            );
            let page =
                props.texts.with(key!("lessons-page"), &[("page", (position.page + 1).into())]);
            format!("{title}, {page}")
        },
    );
    let stage = other.name.clone();
    html! {
        <Button name={props.texts.with(key!("presenter-switch"), &[("shown", shown.into())])}
            onclick={props.onswitch.reform(move |_| stage.clone())} />
    }
}

/// Renders the lesson's title, its timer and the time of day.
fn header(props: &DashboardProps) -> Html {
    let open = props.open_lesson();
    let report = props.follower.report().filter(|_| open.is_none());
    let scene = report.and_then(|report| Some((report.scene?, &report.scenes)));
    let title = open.map(|(lesson, _)| &lesson.title);
    let title = title.or_else(|| scene.and_then(|(index, names)| names.get(index)));
    let title =
        title.map_or_else(|| props.text(key!("presenter-open")), |title| title.clone().into());
    let place = scene.map(|(index, names)| {
        let args = [("number", (index + 1).into()), ("count", names.len().into())];
        html! { <span class="presenter-place">{ props.texts.with(key!("talk-place"), &args) }</span> }
    });
    let position = open.map(|(lesson, position)| {
        let args = [("page", (position.page + 1).into()), ("count", lesson.pages.len().into())];
        let steps = [("done", position.done.into()), ("count", position.count.into())];
        let steps = (position.count > 0).then(|| props.texts.with(key!("lesson-steps"), &steps));
        html! { <>
            <span class="presenter-place">{ props.texts.with(key!("lesson-place"), &args) }</span>
            <span class="presenter-steps">{ steps }</span>
        </> }
    });
    html! {
        <header class="presenter-top">
            <h1>{ title }</h1>
            { position.or(place) }
            <span class="presenter-plan">{ plan_progress(props) }</span>
            { timer(props) }
            <time class="presenter-clock" aria-label={props.text(key!("presenter-clock"))}>
                { &props.time_of_day }
            </time>
        </header>
    }
}

/// Describes how far the presenter is through the lesson plan and how much time remains.
fn plan_progress(props: &DashboardProps) -> Option<String> {
    let (lesson, position) = props.open_lesson()?;
    let progress = duration::plan_progress(
        &props.curriculum(),
        (&lesson.slug, position.page),
        props.plays_games(),
    )?;
    Some(progress_text(&props.texts, progress))
}

fn timer(props: &DashboardProps) -> Html {
    let Some(report) = props.follower.report() else { return html! {} };
    let (timer, lesson) = (report.timer, props.open_lesson().filter(|_| !report.times_talk));
    let elapsed = format_duration(timer.elapsed_ms(props.now_ms));
    let (label, spent) = match lesson {
        Some((lesson, _)) => {
            let args = [("spent", elapsed.into()), ("minutes", u64::from(lesson.minutes).into())];
            (key!("presenter-timer"), props.texts.with(key!("presenter-timer-of"), &args))
        }
        None if report.times_talk => (key!("talk-timer"), elapsed),
        None => return html! {},
    };
    let overrun_ms = lesson.and_then(|(lesson, _)| timer.overrun_ms(props.now_ms, lesson.minutes));
    let overtime_text = overrun_ms.map(|ms| {
        props.texts.with(key!("presenter-timer-over"), &[("over", format_duration(ms).into())])
    });
    let (key, icon) = match timer.since_ms {
        Some(_) => (key!("presenter-timer-stop"), Icon::Pause),
        None => (key!("presenter-timer-start"), Icon::Play),
    };
    html! {
        <div class={classes!("presenter-timer", overrun_ms.map(|_| "over"))} role="group"
            aria-label={props.text(label)}>
            <span role="timer">{ spent }</span>
            <b role="status">{ overtime_text }</b>
            <Button name={props.text(key)} {icon} compact=true
                onclick={props.send(PresenterCommand::PauseTimer)} />
            <Button name={props.text(key!("presenter-timer-reset"))} icon={Icon::Restart} compact=true
                onclick={props.send(PresenterCommand::ResetTimer)} />
        </div>
    }
}

fn notes(props: &DashboardProps, page: &Page) -> Html {
    html! {
        <section class="presenter-notes" aria-labelledby="presenter-notes" tabindex="0">
            <h2 id="presenter-notes">{ props.text(key!("presenter-notes")) }</h2>
            if page.notes.is_empty() {
                <p class="presenter-soft">{ props.text(key!("presenter-no-notes")) }</p>
            } else {
                { blocks(&page.notes) }
            }
        </section>
    }
}

/// Renders the text of a lesson page. Multiple-choice answers appear in the same order as on the
/// audience's screen.
fn page_text(lesson: &Lesson, page: usize) -> Option<Html> {
    let ordered = |block: &Block| match block {
        Block::Choices(choices) => Block::Choices(
            lesson.choice_order(page).into_iter().map(|nth| choices[nth].clone()).collect(),
        ),
        other => other.clone(),
    };
    Some(blocks(&lesson.pages.get(page)?.body.iter().map(ordered).collect::<Vec<_>>()))
}

/// Renders the lesson page that the audience sees.
fn current_page(props: &DashboardProps) -> Html {
    let report = props.follower.report();
    let paragraph = |class: &'static str, text: Option<&String>| {
        text.map(|text| html! { <p class={class}>{ text }</p> })
    };
    let aside = report.filter(|report| report.has_diverged).map(|report| {
        props.texts.get(if report.offers_undo { key!("lesson-unfit") } else { key!("lesson-away") })
    });
    let closed = props.open_lesson().filter(|(_, position)| position.is_closed);
    let aside = aside.or_else(|| closed.map(|_| props.texts.get(key!("presenter-aside"))));
    html! {
        <section class="presenter-page" aria-labelledby="presenter-now" tabindex="0">
            <h2 id="presenter-now">{ props.text(key!("presenter-now")) }</h2>
            { props.open_lesson().and_then(|(lesson, position)| page_text(lesson, position.page)) }
            { paragraph("presenter-asked", report.and_then(|report| report.task.as_ref())) }
            { paragraph("presenter-aside", aside.as_ref()) }
        </section>
    }
}

/// Renders a preview of the next page or lesson.
fn next_page(props: &DashboardProps) -> Html {
    let next_text =
        props.open_lesson().and_then(|(lesson, position)| page_text(lesson, position.page + 1));
    let next = match (next_text, props.next_lesson()) {
        (Some(text), _) => text,
        (None, Some(lesson)) => {
            let title = [("title", lesson.title.clone().into())];
            html! { <p>{ props.texts.with(key!("lesson-next"), &title) }</p> }
        }
        (None, None) => html! { <p>{ props.text(key!("lesson-end")) }</p> },
    };
    html! {
        <section class="presenter-page presenter-next" aria-labelledby="presenter-next" tabindex="0">
            <h2 id="presenter-next">{ props.text(key!("presenter-next")) }</h2>
            { next }
        </section>
    }
}

fn outline(props: &DashboardProps) -> Html {
    let report = props.follower.report();
    let outline = OutlineProps {
        texts: props.texts.clone(),
        scenes: report.map_or_default(|report| report.scenes.clone()),
        scene: report.and_then(|report| report.scene),
        open: props.open_lesson().map(|(lesson, position)| (lesson.clone(), position.clone())),
        plan: props.curriculum().plan,
        catalog: props.catalog.clone(),
        lessons_failed: props.lessons_failed,
        plays_games: props.plays_games(),
        is_connected: props.follower.is_connected(),
        oncommand: props.oncommand.clone(),
    };
    html! { <Outline ..outline /> }
}

/// Renders a summary of each server, with buttons that act on it.
fn cluster_summary(props: &DashboardProps, report: &StageReport) -> Html {
    let server_item = |report: &ServerReport| {
        let ServerReport { server, symbol, state, term, log, is_crashed, is_paused } = report;
        let button = |name: Key, icon: Icon, verb: &str| {
            html! {
                <Button class="icon-button" name={props.text(name)} {icon} compact=true
                    onclick={props.send(PresenterCommand::Play(format!("{verb} {server}")))} />
            }
        };
        html! {
            <li key={server.clone()} class="presenter-server">
                <b>{ server }</b>
                <span>{ symbol }{ " " }{ state }</span>
                <span>{ props.text(key!("card-term")) }{ " " }<b>{ term }</b></span>
                <code>{ log }</code>
                <span class="presenter-server-actions" role="group" aria-label={server.clone()}>
                    if *is_crashed {
                        { button(key!("server-restart"), Icon::Restart, "restart") }
                    } else {
                        { button(key!("server-crash"), Icon::Crash, "crash") }
                        if *is_paused {
                            { button(key!("server-resume"), Icon::Play, "resume") }
                        } else {
                            { button(key!("server-pause"), Icon::Pause, "pause") }
                        }
                        { button(key!("server-timeout"), Icon::Timeout, "timeout") }
                    }
                </span>
            </li>
        }
    };
    html! {
        <section aria-label={props.text(key!("presenter-cluster"))}>
            <ul class="presenter-cluster">{ for report.servers.iter().map(server_item) }</ul>
        </section>
    }
}

/// Renders the buttons that control the audience's screen.
fn screen_buttons(
    props: &DashboardProps,
    report: &StageReport,
    offline: &Option<AttrValue>,
) -> Html {
    let switch =
        |name: Key, key_name: Option<&'static str>, is_on: bool, command: PresenterCommand| {
            html! {
                <Button name={props.text(name)} {key_name} pressed={is_on} reason={offline.clone()}
                    onclick={props.send(command)} />
            }
        };
    let view = |name: Key, key_name: Option<&'static str>, view: View| {
        switch(name, key_name, report.view == view, PresenterCommand::ToggleView(view))
    };
    html! {
        <div role="group" aria-label={props.text(key!("presenter-screen"))}>
            { view(key!("view-cluster"), None, View::Cluster) }
            { view(key!("view-diagram"), Some("D"), View::Diagram) }
            { view(key!("view-logs"), Some("L"), View::Logs) }
            { switch(key!("view-roles"), None, report.shows_roles, PresenterCommand::ToggleRoles) }
            { switch(key!("view-side"), None, !report.is_wide, PresenterCommand::ToggleSideColumn) }
            { switch(key!("presenter-reveal"), Some("A"), report.is_revealed, PresenterCommand::Reveal) }
            { switch(key!("presenter-blank"), Some("B"), report.is_blank, PresenterCommand::Blank) }
        </div>
    }
}

/// Renders the controls that apply while another activity replaces the cluster.
fn activity_controls(props: &DashboardProps, report: &StageReport) -> Html {
    let offline = (!props.follower.is_connected()).then(|| props.text(key!("presenter-alone")));
    html! {
        <footer class="presenter-controls">
            { navigation(props, report, offline.clone()) }
            <Button name={props.text(key!("presenter-blank"))} key_name="B" pressed={report.is_blank}
                reason={offline} onclick={props.send(PresenterCommand::Blank)} />
        </footer>
    }
}

fn controls(props: &DashboardProps, report: &StageReport) -> Html {
    let offline = (!props.follower.is_connected()).then(|| props.text(key!("presenter-alone")));
    let button = |name: AttrValue, key_name: Option<&'static str>, command: PresenterCommand| {
        let reason =
            offline.clone().or_else(|| Some(report.rejection(&command)?.to_owned().into()));
        html! { <Button {name} {key_name} {reason} onclick={props.send(command)} /> }
    };
    let plain = |key, key_name, command| button(props.text(key), Some(key_name), command);
    let speed = Speed { slowdown: report.slowdown, is_auto: report.is_auto };
    let set_speed = |action| {
        props.send(match action {
            ClockAction::Slower => PresenterCommand::Slower,
            ClockAction::Faster => PresenterCommand::Faster,
            ClockAction::FixSpeed => PresenterCommand::FixSpeed,
            _ => PresenterCommand::Auto,
        })
    };
    let play = match report.is_playing {
        true => (key!("button-pause"), Icon::Pause),
        false => (key!("button-play"), Icon::Play),
    };
    let compact = |(key, icon): (Key, Icon), command: PresenterCommand| {
        html! {
            <Button name={props.text(key)} {icon} compact=true reason={offline.clone()}
                onclick={props.send(command)} />
        }
    };
    html! {
        <footer class="presenter-controls">
            <p class="presenter-notice" role="status">{ report.notice.clone() }</p>
            if report.is_guided || report.position.is_some() { { navigation(props, report, offline.clone()) } }
            if !report.scenes.is_empty() { { talk::buttons(&props.texts, report, offline.as_ref(), &props.oncommand) } }
            { screen_buttons(props, report, &offline) }
            <div role="group" aria-label={props.text(key!("actions-clock"))}>
                { plain(key!("button-rewind"), ",", PresenterCommand::Rewind) }
                { plain(key!("button-back"), if report.arrows_lead_scene { "Shift+←" } else { "←" }, PresenterCommand::Back) }
                <Button name={props.text(play.0)} icon={play.1} key_name="Space"
                    reason={offline.clone()} onclick={props.send(PresenterCommand::PlayPause)} />
                { plain(key!("button-step"), if report.has_diverged || report.arrows_lead_scene { "Shift+→" } else { "→" }, PresenterCommand::Step) }
                <Button class="switch" name={props.text(key!("button-hold"))} key_name="H" pressed={report.is_holding}
                    reason={offline.clone()} onclick={props.send(PresenterCommand::Hold)} />
                { speed_buttons(&props.texts, speed, offline.clone(), &set_speed) }
                <span class="presenter-time">{ props.texts.with(key!("presenter-time"),
                    &[("ms", (report.time / 1_000).into())]) }</span>
            </div>
            <div role="group" aria-label={props.text(key!("actions-faults"))}>
                { plain(key!("button-crash-leader"), "C", PresenterCommand::CrashLeader) }
                { button(props.text(key!("split-leader-alone")), None, PresenterCommand::Split) }
                { button(props.text(key!("split-leader-minority")), None, PresenterCommand::LeaderInMinority) }
                { plain(key!("button-heal"), "M", PresenterCommand::Heal) }
                { plain(key!("button-split-vote"), "V", PresenterCommand::SplitVote) }
                { plain(key!("button-request"), "R", PresenterCommand::Request) }
                { plain(key!("button-read"), "Q", PresenterCommand::Read) }
                { compact((key!("button-undo"), Icon::Undo), PresenterCommand::Undo) }
                { compact((key!("button-redo"), Icon::Redo), PresenterCommand::Redo) }
                <CommandLine texts={props.texts.clone()} is_connected={props.follower.is_connected()}
                    outcome={props.follower.outcome().cloned()} oncommand={props.oncommand.clone()} />
                if !report.hides_controls {
                    <Button name={props.text(key!("presenter-bare"))} reason={offline.clone()}
                        onclick={props.send(PresenterCommand::Hello)} />
                }
            </div>
        </footer>
    }
}

/// Renders the lesson's back and forward buttons, with the same labels as in the audience's window.
fn navigation(props: &DashboardProps, report: &StageReport, offline: Option<AttrValue>) -> Html {
    let position = report.position.as_ref();
    let plain = |name: Key, command: PresenterCommand| {
        html! {
            <Button name={props.text(name)} reason={offline.clone()}
                onclick={props.send(command)} />
        }
    };
    html! {
        <div role="group" aria-label={props.text(key!("presenter-outline"))}>
            <Button name={props.text(key!("lesson-back"))} icon={Icon::Back} key_name="PageUp"
                reason={offline.clone()} onclick={props.send(PresenterCommand::Backward)} />
            if let Some(name) = report.forward.clone() {
                <Button class="main" {name} icon={Icon::Step} key_name="PageDown"
                    reason={offline.clone()} onclick={props.send(PresenterCommand::Forward)} />
            } else {
                <span>{ props.text(key!("lesson-end")) }</span>
            }
            { match position.map(|position| position.is_closed) {
                Some(true) => plain(key!("lesson-return"), PresenterCommand::ReturnToLesson),
                Some(false) => plain(key!("lesson-leave"), PresenterCommand::LeaveLesson),
                None => html! {},
            } }
        </div>
    }
}
