//! The stage component, which is the main drawing of the cluster. It assembles the server cards,
//! the in-flight messages and the clients.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

use app_state::{AppState, Pace, Reading, UiAction};
use cluster::history::RecordedStep;
use cluster::{Cluster, Envelope, EnvelopeId, Event, EventKind, NetworkEvent, Node};
use layout::{
    ClientTraffic, Contest, Flight, Layout, Quorum, Scene, ServerView, TimerDetail, Traffic, Weight,
};
use raft::{Micros, ServerId, ServerSet};
use text::{Texts, key};
use web_sys::Element;
use yew::prelude::*;

use super::arrows::{arrows, votes};
use super::card::ServerCard;
use super::card_log::ShownLog;
use super::card_options::CardOptions;
use super::client::{self, Client, ClientProps};
use super::link_editor::{LinkEditor, SplitDraft};
use super::message::{LabeledMessage, MessageView};
use super::network::{self, Network, NetworkProps};
use super::overlay::{Overlay, OverlayProps};
use super::paint::{FrameInput, Painter, use_frame_input};
use super::timer::{self, Timers, use_timers};
use super::{request, resting};
use crate::ui::icon::Icon;
use crate::ui::names::side_name;
use crate::ui::shared::{Shared, use_shared};
use crate::ui::space::{UNMEASURED, use_space};

/// The label that marks a lost message disappears after this much virtual time.
const LOSS_MARKER_US: Micros = 8_000;

/// While the clock runs, the label also disappears after this many steps, if that comes sooner.
const LOSS_MARKER_STEPS: usize = 12;

/// The faint lines between servers are hidden in a contested election, and while more than this
/// many messages rest.
const BUSY_THRESHOLD: usize = 4;

/// The real time between two updates of the election timers.
const TIMER_STEP_US: Micros = 40_000;

/// The real time between two timer updates at high playback speeds. At those speeds, the timers are
/// reset so often that they barely move.
const FAST_TIMER_STEP_US: Micros = 200_000;

/// The names of the participants who control each server in a shared room. There is one item per
/// server, starting with S1.
pub type Players = Rc<Vec<AttrValue>>;

/// The properties of [`Stage`] that are not derived from the app state.
#[derive(Clone, PartialEq, Default)]
pub struct StageOptions {
    /// Whether the user may only watch.
    pub is_read_only: bool,
    /// The participants who control each server.
    pub players: Players,
}

/// Properties of [`Stage`].
#[derive(Clone, PartialEq, Properties)]
pub struct StageProps {
    cluster: Rc<Cluster>,
    /// The most recent simulation steps, oldest first.
    past: Rc<VecDeque<Rc<RecordedStep>>>,
    is_playing: bool,
    /// Whether a script or a recording is playing while the clock is stopped.
    plays_held_script: bool,
    /// Whether messages are animated. This is false if the user prefers reduced motion.
    animates: bool,
    is_scrubbing: bool,
    /// Whether to highlight the effects of the latest step.
    highlights_latest: bool,
    /// The servers that the narration is about.
    narrated: ServerSet,
    /// Whether there is time to read a message before it arrives.
    is_readable: bool,
    pace: Pace,
    /// The server whose menu is open.
    open: Option<ServerId>,
    selected: Option<EnvelopeId>,
    next: Option<EnvelopeId>,
    /// The messages that the narration is about.
    subjects: Vec<EnvelopeId>,
    emphasis: layout::Emphasis,
    /// The servers that the user has taken over. The user makes their decisions by hand.
    seats: ServerSet,
    /// The servers whose responses the user has to work out, by playing them or in a question.
    undisclosed: ServerSet,
    /// Whether a lesson's multiple-choice question is open.
    has_question: bool,
    timer_detail: TimerDetail,
    cards: CardOptions,
    /// The server that is waiting for the user to decide what it does.
    prompted_server: Option<ServerId>,
    /// The servers that have buttons below their cards.
    with_buttons: ServerSet,
    /// The choices in the Split panel, while it is open.
    draft: Option<SplitDraft>,
    options: StageOptions,
    painter: Painter,
    /// The content drawn on top of the cards. It can read the layout from a Yew context.
    overlay: Html,
}

/// Renders the stage for this state.
pub fn stage(state: &AppState, options: StageOptions, painter: &Painter) -> Html {
    let overlay = OverlayProps::of(state, options.is_read_only);
    let is_scrubbing = state.timeline().is_scrubbing();
    let highlights_latest = !is_scrubbing && !state.is_at_lesson_setup();
    let report = (highlights_latest && state.is_readable()).then(|| state.report()).flatten();
    let has_question = state.lessons().open_reading().is_some_and(Reading::has_open_question);
    let has_players = options.players.iter().any(|name| !name.is_empty());
    let seats = state.seats().taken();
    let props = StageProps {
        cluster: state.cluster().clone(),
        past: state.past().clone(),
        is_playing: state.is_clock_running(),
        plays_held_script: state.is_playing() && !state.is_clock_running(),
        animates: state.playback().animates(),
        is_scrubbing,
        highlights_latest,
        subjects: report.as_ref().map_or_default(|_| state.narrated_messages()),
        narrated: state
            .durability()
            .map(|it| it.holders)
            .or(report.map(|it| it.servers))
            .unwrap_or_default(),
        is_readable: state.is_readable(),
        pace: state.pace(),
        open: state.ui().open_server(),
        selected: state.ui().selected_message(),
        next: (!is_scrubbing && !options.is_read_only).then(|| state.next_message()).flatten(),
        emphasis: super::message::emphasis(state),
        seats,
        undisclosed: if has_question || has_players { state.cluster().servers() } else { seats },
        has_question,
        timer_detail: timer::detail(state, has_players),
        cards: CardOptions::of(state, highlights_latest),
        prompted_server: state.playback().prompt().map(|prompt| prompt.turn.server()),
        with_buttons: overlay.servers_with_buttons(),
        draft: SplitDraft::of(state).filter(|_| !options.is_read_only),
        options,
        painter: painter.clone(),
        overlay: html! { <Overlay ..overlay /> },
    };
    html! { <Stage ..props /> }
}

/// Renders the stage.
#[component]
pub fn Stage(props: &StageProps) -> Html {
    let shared = use_shared();
    let (cluster, texts) = (&props.cluster, &*shared.texts);
    let node = use_node_ref();
    let space = use_space(&node);
    let quorums = layout::quorums(cluster);
    let servers = cluster.nodes().iter().map(|node| props.server(texts, &quorums, node));
    let servers: Vec<(ServerView, Vec<AttrValue>)> = servers.collect();
    let tagged = servers.iter().filter(|(_, tags)| !tags.is_empty()).map(|(it, _)| it.id).collect();
    let timers = use_timers(cluster, props.timer_detail);
    let layout = use_memo(
        (space, servers.len(), layout::sides(cluster), tagged, props.with_buttons),
        |&(space, servers, ref sides, tagged, with_buttons)| Layout {
            tagged,
            with_buttons,
            ..Layout::new(space, servers, sides)
        },
    );
    let cache = use_memo(shared.texts.clone(), |_| RefCell::new(MessageCache::default()));
    let mut cache = cache.borrow_mut();
    let tags = cache.update(props, texts, &layout);
    use_frame_input(&props.painter, props.frame_input(&cache, &layout, &timers, &shared));
    let messages = || cache.traffic.flights().iter().zip(&cache.labeled);
    let contest = Contest::of(cluster);
    let log_of = props.cards.logs(cluster, &props.past, &layout);
    let card = |(server, tags): (ServerView, _)| {
        props.card(&layout, contest.as_ref(), &timers, log_of(&server), server, tags)
    };
    let onmousedown = props.selected.map(|_| deselect_on_background(&shared));
    html! {
        <main class={classes!("stage", layout.is_compact.then_some("compact"), layout.has_strip.then_some("has-strip"),
                layout.is_low.then_some("low"),
                (!props.is_readable).then_some("racing"), (!props.past.is_empty()).then_some("started"),
                (!props.is_playing).then_some("resting"), props.has_question.then_some("hides-majorities"),
                (space == UNMEASURED).then_some("unmeasured"), props.draft.as_ref().map(|_| "splitting"),
                (contest.is_some() || (!props.is_playing && cache.labeled.len() > BUSY_THRESHOLD)).then_some("busy"))}
            style={format!("font-size: {:.2}px; --stage--min-font: {:.0}px", layout.em, layout.min_font())}
            ref={node} {onmousedown}>
            { props.surroundings(&layout, &cache.clients) }
            if props.is_readable {
                <svg class="stage-layer arrows" aria-hidden="true">
                    <g>{ contest.as_ref().map(|contest| votes(&layout, contest)) }</g>
                    { arrows(&layout, &messages().collect::<Vec<_>>(), [props.next, props.selected], props.is_playing) }
                    { props.highlights_latest.then(|| props.losses(&layout, texts)) }
                </svg>
            } else {
                <div class="stage-layer specks"></div>
            }
            <div class="cards">{ for servers.into_iter().map(card) }</div>
            <div class="messages" tabindex="-1" inert={props.draft.is_some()}>{ for messages().enumerate().map(|it| props.message(it)) }</div>
            // The tags come after the messages, so that a highlight's ring passes under them.
            <div class="message-tags">{ tags }</div>
            <div class="stage-signs">{ props.clock_indicator(texts) }</div>
            <ContextProvider<Rc<Layout>> context={layout.clone()}>
                { props.overlay.clone() }
            </ContextProvider<Rc<Layout>>>
        </main>
    }
}

/// Returns a handler that deselects the message when the user presses the background, because a
/// phone has no Escape key. A click would also reach the background from a message that moved away
/// before the release.
fn deselect_on_background(shared: &Shared) -> Callback<MouseEvent> {
    let shared = shared.clone();
    Callback::from(move |event: MouseEvent| {
        let target: Element = event.target_unchecked_into();
        if target.matches(".stage, .group").unwrap_or(false) {
            shared.dispatch(UiAction::SelectMessage(None));
        }
    })
}

/// The messages as they were last drawn.
#[derive(Default)]
struct MessageCache {
    traffic: Rc<Traffic>,
    /// The labels of each message, in the same order as the messages in `traffic`.
    labeled: Vec<Rc<LabeledMessage>>,
    clients: ClientTraffic,
}

impl MessageCache {
    /// Arranges the messages, and returns their tags.
    fn update(&mut self, props: &StageProps, texts: &Texts, layout: &Layout) -> Html {
        self.clients = self.clients.updated(&props.past, &props.cluster, props.is_readable);
        // Draw no messages while the user drags quickly along the timeline, because each message
        // would be visible for only one frame.
        if props.is_scrubbing && !props.is_readable {
            (self.traffic, self.labeled) = Default::default();
            return html! {};
        }
        let find = |all: &[Rc<LabeledMessage>], envelope: &Envelope| {
            let nth = all.binary_search_by_key(&envelope.id.0, |it| it.envelope.id.0).ok()?;
            Some(all[nth].clone()).filter(|it| *it.envelope == *envelope)
        };
        let labeled = |it: &Rc<Envelope>| {
            find(&self.labeled, it).unwrap_or_else(|| Rc::new(LabeledMessage::new(texts, it)))
        };
        self.labeled = props.cluster.network().envelopes().iter().map(labeled).collect();
        let scene = Scene {
            cluster: &props.cluster,
            undisclosed: props.undisclosed,
            layout,
            is_readable: props.is_readable,
            highlighted: [props.next, props.selected],
            subjects: &props.subjects,
            measure: &|it| find(&self.labeled, it).map_or_default(|it| it.sizes(layout)),
        };
        Traffic::emphasize(&mut self.traffic, &props.emphasis);
        let mut traffic = self.traffic.updated(&scene);
        let is_resting = !props.is_playing || !props.animates;
        let tags = is_resting.then(|| resting::rest(&mut traffic, &scene, texts));
        self.traffic = Rc::new(traffic);
        tags.unwrap_or_default()
    }
}

impl StageProps {
    fn frame_input(
        &self,
        messages: &MessageCache,
        layout: &Rc<Layout>,
        timers: &Timers,
        shared: &Shared,
    ) -> FrameInput {
        let timer_step = if self.is_readable { TIMER_STEP_US } else { FAST_TIMER_STEP_US };
        FrameInput {
            cluster: self.cluster.clone(),
            traffic: messages.traffic.clone(),
            layout: layout.clone(),
            is_readable: self.is_readable,
            timer_detail: self.timer_detail,
            timers: timers.clone(),
            texts: shared.texts.clone(),
            timer_grid_us: timer_step / Micros::from(self.pace.slowdown),
            is_playing: self.is_playing,
            is_scrubbing_fast: self.is_scrubbing && !self.is_readable,
        }
    }

    /// Returns the contents of a server's card, and the tags above it.
    fn server(
        &self,
        texts: &Texts,
        quorums: &[Quorum],
        node: &Node,
    ) -> (ServerView, Vec<AttrValue>) {
        let (id, server) = (node.id(), ServerView::new(&self.cluster, node));
        if let Some(side) = self.prepared_side(id) {
            let args = [("side", side_name(side).to_string().into())];
            return (server, vec![texts.with(key!("split-group"), &args).into()]);
        }
        let is_user_controlled = self.seats.contains(id);
        let player = self.options.players.get(id.slot()).filter(|name| !name.is_empty()).cloned();
        let you = || is_user_controlled.then(|| texts.get(key!("card-you")).into());
        let mut tags: Vec<AttrValue> = player.or_else(you).into_iter().collect();
        let may_disclose = self.undisclosed.is_empty();
        for tag in layout::state_tags(texts, &self.cluster, quorums, &server, may_disclose) {
            tags.push(tag.into());
        }
        (server, tags)
    }

    fn prepared_side(&self, server: ServerId) -> Option<usize> {
        self.draft.as_ref().filter(|it| it.is_preview)?.sides.get(server.slot()).copied()
    }

    fn card(
        &self,
        layout: &Layout,
        contest: Option<&Contest>,
        timers: &Timers,
        log: Option<ShownLog>,
        server: ServerView,
        tags: Vec<AttrValue>,
    ) -> Html {
        let (id, is_user_controlled) = (server.id, self.seats.contains(server.id));
        let is_focused =
            self.prompted_server.map_or(self.narrated.contains(id), |server| server == id);
        let is_in_contest = contest.is_some_and(|contest| {
            contest.candidates.contains(id) || contest.votes.iter().any(|(voter, _)| *voter == id)
        });
        let timer_label = timers[id.slot()].map_or_default(|timer| timer.label);
        let detail =
            self.cards.detail(&self.cluster, &self.cluster.nodes()[id.slot()], self.undisclosed);
        html! {
            <ServerCard key={id.number()} server={Rc::new(server)} {detail} {log} rect={layout.cards[id.slot()]}
                {tags} {timer_label} {is_in_contest} {is_user_controlled} {is_focused} awaits_user={self.prompted_server == Some(id)}
                is_splitting={self.draft.is_some()} side={self.prepared_side(id)}
                is_open={(!self.options.is_read_only).then_some(self.open == Some(id))} />
        }
    }

    fn message(&self, (nth, (flight, message)): (usize, (&Flight, &Rc<LabeledMessage>))) -> Html {
        let id = flight.envelope.id;
        let (is_selected, is_next) = (self.selected == Some(id), self.next == Some(id));
        // A moving message would take the focus with it when it arrives.
        let is_tab_stop = !self.is_playing
            && !self.plays_held_script
            && self.selected.or(self.next).map_or(nth == 0, |marked| marked == id);
        // Another run reuses the ID, and its message must not glide over from this one's lane.
        let key = format!("{}{}{}", id.0, flight.envelope.from, flight.envelope.to);
        html! {
            <MessageView {key} message={message.clone()} form={flight.form} {is_selected} {is_next}
                count={flight.count} is_mixed={flight.is_mixed} recedes={flight.recedes()}
                is_idle={flight.weight == Weight::Idle} {is_tab_stop} />
        }
    }

    /// Renders a label for each message that has just been lost.
    fn losses(&self, layout: &Layout, texts: &Texts) -> Html {
        let recent =
            self.past.iter().rev().take(if self.is_playing { LOSS_MARKER_STEPS } else { 1 });
        let events = recent.flat_map(|step| step.events.iter());
        let label = |event: &Event| match &event.kind {
            EventKind::Network(NetworkEvent::Lost(envelope, loss)) => {
                let text = texts.get(key!("dot-lost"));
                let width = layout::text_width(&text) * layout.small_font(1.0);
                Some(network::loss(layout.lost_path(envelope, &self.cluster, *loss, width), text))
            }
            _ => None,
        };
        let is_recent =
            |event: &&Event| self.cluster.now().saturating_sub(event.at) < LOSS_MARKER_US;
        events.filter(is_recent).filter_map(label).collect()
    }

    fn surroundings(&self, layout: &Rc<Layout>, traffic: &ClientTraffic) -> Html {
        html! {
            <>
                <Network ..NetworkProps::of(&self.cluster, layout) />
                <Client ..self.client(layout, traffic) />
                { traffic.delayed.as_ref().filter(|_| self.animates).map(request::delay) }
                if let Some(draft) = self.draft.clone() {
                    <LinkEditor layout={layout.clone()} {draft} cuts={layout::cut_links(&self.cluster)} />
                }
            </>
        }
    }

    fn client(&self, layout: &Rc<Layout>, traffic: &ClientTraffic) -> ClientProps {
        let clients = self.cluster.clients();
        ClientProps {
            latest: traffic.latest.clone(),
            pending: clients.pending_with_holders().take(client::MAX_LISTED).collect(),
            pending_count: clients.waiting(),
            layout: layout.clone(),
        }
    }

    /// Renders the indicator for a clock that is paused or fast-forwarding. The preview of a partition
    /// takes its place.
    fn clock_indicator(&self, texts: &Texts) -> Html {
        let (class, icon, key) = match (self.is_playing, self.pace.is_fast_forward) {
            _ if self.draft.as_ref().is_some_and(|it| it.is_preview) => {
                ("preview", Icon::Split, key!("split-preview"))
            }
            (true, false) => return html! {},
            (false, _) if self.plays_held_script => return html! {},
            (true, true) => ("fast-forward", Icon::FastForward, key!("clock-fast-forward")),
            (false, _) => ("stopped", Icon::Pause, key!("clock-stopped")),
        };
        html! { <p class={classes!("clock-sign", class)}>{ icon.draw() }<span>{ texts.get(key) }</span></p> }
    }
}
