//! The stage component, which assembles the servers, messages and clients.

use std::cell::RefCell;
use std::collections::{HashMap, VecDeque};
use std::rc::Rc;

use app_state::AppState;
use cluster::history::Moment;
use cluster::{
    Cluster, Command, Envelope, EnvelopeId, Event, EventKind, NetworkEvent, Node, OperatorEvent,
    ServerEvent,
};
use layout::{ClientNews, Layout, Lettering, NoteView, PIECES_US, Pieces, Point, Showing};
use raft::{Micros, ServerId, ServerSet, Value};
use yew::prelude::*;

use crate::stage::client::Client;
use crate::stage::felt::Table;
use crate::stage::legend::Legend;
use crate::stage::note::Note;
use crate::stage::paint::{FrameInput, Painter, use_frame_input};
use crate::stage::sheet::Sheet;
use crate::ui::shared::{Shared, use_shared};
use crate::ui::space::use_space;

/// How long a caption stays on a sheet, in virtual time, if nothing else happens to the server.
const CAPTION_US: Micros = 45_000;

/// How far back the stage looks for what happened to a server: beyond, it is no news.
const NEWS_STEPS: usize = 24;

/// How often timers move, in wall time: twenty times a second look steady on an arc.
const TIMER_STEP_WALL_US: Micros = 50_000;

/// How often they move where they start anew so often that they only tremble: each move is painted.
const TREMBLING_TIMER_STEP_WALL_US: Micros = 200_000;

/// How far back the clients remember.
const CLIENT_STEPS: usize = 200;

/// How many lines the clients have.
const CLIENT_LINES: usize = 2;

/// Properties of [`Stage`].
#[derive(Clone, PartialEq, Properties)]
pub struct StageProps {
    /// The cluster.
    pub cluster: Rc<Cluster>,
    /// The latest moments, the latest last.
    pub past: Rc<VecDeque<Rc<Moment>>>,
    /// Whether the clock runs.
    pub playing: bool,
    /// Whether steps are shown as motion.
    pub animate: bool,
    /// Whether a hand goes through time.
    pub scrubbing: bool,
    /// How many times slower than it is time is shown.
    pub slowness: u32,
    /// Whether anybody could read what stands on a note before it has come.
    pub readable: bool,
    /// How large what stands on the stage is.
    pub lettering: Lettering,
    /// The server shown large where there is little room.
    pub selected_server: ServerId,
    /// Whether somebody has chosen it.
    pub has_selected_server: bool,
    /// The note that is held out to be read.
    pub selected_note: Option<EnvelopeId>,
    /// The servers that the reader plays.
    pub seats: ServerSet,
    /// The one of them that is asked.
    pub asked: Option<ServerId>,
    /// The players of each server in a room, S1 first; empty where there are none.
    pub players: Players,
    /// The painter that moves notes and timers.
    pub painter: Painter,
}

/// The names of those who play the servers of a room, S1's first; empty where nobody does.
pub type Players = Rc<Vec<AttrValue>>;

/// The stage of a page in this state.
pub fn stage(state: &AppState, lettering: Lettering, players: Players, painter: &Painter) -> Html {
    html! {
        <Stage cluster={state.cluster().clone()} past={state.past().clone()}
            playing={state.is_playing()} animate={state.playback().animates()} scrubbing={state.timeline().is_scrubbing()}
            slowness={state.playback().slowness()}
            readable={state.is_readable()} {lettering}
            selected_server={state.ui().selected_server()}
            has_selected_server={state.ui().has_selected_server()} selected_note={state.ui().selected_message()}
            seats={state.seats().taken()} asked={state.playback().prompt().map(|asked| asked.turn.server())}
            {players} painter={painter.clone()} />
    }
}

/// The stage.
#[component]
pub fn Stage(props: &StageProps) -> Html {
    #[cfg(all(test, target_arch = "wasm32"))]
    crate::ui::shared::renders::count_stage();
    let shared = use_shared();
    let cluster = &props.cluster;
    let node = use_node_ref();
    let space = use_space(&node);
    let layout = use_memo(
        (space, cluster.nodes().len(), props.selected_server, props.lettering),
        |&(space, servers, large, lettering)| Layout::new(space, servers, large, lettering),
    );
    let notes = use_note_views(props.envelopes(), &shared);
    let frame = props.frame_input(&layout, &notes);
    // Lines that nobody can follow would flicker, and all the table be painted for them.
    let routes =
        props.readable.then(|| layout::routes(cluster, &layout, &frame.widths, frame.showing));
    use_frame_input(&props.painter, frame);
    let is_slim = props.lettering == Lettering::Largest && !layout.narrow;
    let sheets: Vec<(Rc<layout::Sheet>, Option<&Moment>)> =
        cluster.nodes().iter().map(|node| props.sheet(node)).collect();
    html! {
        <main class={classes!("stage", layout.narrow.then_some("narrow"), layout.compact.then_some("compact"),
                is_slim.then_some("slim"))}
            style={format!("font-size: {:.2}px", layout.space.rem)} ref={node}>
            <Table cluster={cluster.clone()} layout={layout.clone()}
                sheets={sheets.iter().map(|(sheet, _)| sheet.clone()).collect::<Vec<_>>()}
                pieces={props.pieces(&layout)} delivered={props.delivered()} routes={routes.unwrap_or_default()} />
            { props.draw_still(&layout) }
            <Legend cluster={cluster.clone()} layout={layout.clone()} />
            <Client news={props.client_news()} waiting={cluster.clients().waiting()}
                layout={layout.clone()} />
            <div class="notes">{ for notes.iter().map(|note| props.draw_note(&shared, note)) }</div>
            <div class="sheets">
                { for sheets.iter().map(|(sheet, news)| props.draw_sheet(&shared, &layout, sheet, *news)) }
            </div>
        </main>
    }
}

impl StageProps {
    fn hand_races(&self) -> bool {
        self.scrubbing && !self.readable
    }

    /// The envelopes to draw as notes. None during fast scrubbing: each would flash up for one frame.
    fn envelopes(&self) -> &[Rc<Envelope>] {
        if self.hand_races() { &[] } else { self.cluster.network().envelopes() }
    }

    /// Whether notes show the buttons that act on them: only where nothing moves away under the
    /// pointer. Before an audience they would take the room of the letters: a note that is taken up has them.
    fn shows_buttons(&self) -> bool {
        (!self.playing || !self.animate) && !self.scrubbing && self.lettering == Lettering::Usual
    }

    /// The sign that the clock does not go.
    fn draw_still(&self, layout: &Layout) -> Option<Html> {
        let Point { x, y } = layout::still_spot(layout).filter(|_| !self.playing)?.corner();
        let style = format!("left: {x:.1}px; top: {y:.1}px");
        Some(html! { <div class="still" aria-hidden="true" {style}></div> })
    }

    fn frame_input(&self, layout: &Rc<Layout>, notes: &[Rc<NoteView>]) -> FrameInput {
        let timer_step =
            if self.readable { TIMER_STEP_WALL_US } else { TREMBLING_TIMER_STEP_WALL_US };
        FrameInput {
            cluster: self.cluster.clone(),
            layout: layout.clone(),
            widths: notes.iter().map(|note| note.widths).collect(),
            showing: Showing {
                handed: None,
                selected: self.selected_note,
                buttons: self.shows_buttons(),
            },
            timer_grid_us: timer_step / Micros::from(self.slowness),
            is_playing: self.playing,
            hand_races: self.hand_races(),
        }
    }

    /// A server's sheet, and the latest step that did something to the server.
    fn sheet(&self, node: &Node) -> (Rc<layout::Sheet>, Option<&Moment>) {
        let news = self.latest_news(node.id());
        (Rc::new(layout::Sheet::after(&self.cluster, node, news)), news)
    }

    fn draw_sheet(
        &self,
        shared: &Shared,
        layout: &Layout,
        sheet: &Rc<layout::Sheet>,
        news: Option<&Moment>,
    ) -> Html {
        let reason = |command: Command| {
            let refused = self.cluster.check(&command).err();
            refused.map(|refusal| AttrValue::from(explain::refusal(&shared.texts, &refusal)))
        };
        let id = sheet.id;
        let letter = Value::new("a").ok();
        html! {
            <Sheet key={id.number()} sheet={sheet.clone()} rect={layout.sheets[id.slot()]}
                right={layout.sheets[id.slot()].center.x > layout.center.x + 1.0}
                chip={layout.is_chip(id)} taken={self.seats.contains(id)}
                asked={self.asked == Some(id)}
                player={self.players.get(id.slot()).cloned().unwrap_or_default()}
                selected={self.has_selected_server && self.selected_server == id}
                acted={news.is_some_and(|news| self.is_latest(news))}
                caption={self.caption(shared, id, news)}
                no_timeout={reason(Command::Timeout(id))}
                no_request={letter.and_then(|letter| reason(Command::Request(Some(id), letter)))} />
        }
    }

    fn draw_note(&self, shared: &Shared, view: &Rc<NoteView>) -> Html {
        let waits = self.cluster.waits(&view.note);
        let refused = || self.cluster.check(&Command::Deliver(view.note.id)).err();
        let no_deliver = waits.then(refused).flatten();
        let selected = self.selected_note == Some(view.note.id);
        let buttons = self.shows_buttons() || (selected && !self.scrubbing);
        html! {
            <Note key={view.note.id.0} view={view.clone()} {selected} {waits}
                {buttons} readable={buttons || self.readable}
                no_deliver={no_deliver.map(|why| explain::refusal(&shared.texts, &why))} />
        }
    }

    /// The latest step that did something to a server, if it is recent.
    fn latest_news(&self, server: ServerId) -> Option<&Moment> {
        let concerns = |event: &Event| match &event.kind {
            EventKind::Server(ServerEvent::Acted(id, _))
            | EventKind::Operator(
                OperatorEvent::Crashed(id)
                | OperatorEvent::Restarted(id)
                | OperatorEvent::Joined(id),
            ) => *id == server,
            _ => false,
        };
        let mut recent = self.past.iter().rev().take(NEWS_STEPS);
        let moment = recent.find(|moment| moment.events.iter().any(concerns))?;
        let at = moment.events.first()?.at;
        (self.cluster.now().saturating_sub(at) < CAPTION_US).then_some(moment)
    }

    /// Whether this is what happened last. While the clock races, everybody acts all the time.
    fn is_latest(&self, news: &Moment) -> bool {
        self.readable && self.past.back().is_some_and(|latest| latest.place == news.place)
    }

    /// The note by which the latest step was done, if anybody could follow it.
    fn delivered(&self) -> Option<Rc<Envelope>> {
        let events = &self.past.back().filter(|_| self.readable)?.events;
        events.iter().find_map(|event| match &event.kind {
            EventKind::Network(NetworkEvent::Delivered(note)) => Some(note.clone()),
            _ => None,
        })
    }

    fn caption(&self, shared: &Shared, server: ServerId, news: Option<&Moment>) -> AttrValue {
        if !self.readable {
            return AttrValue::default();
        }
        let captions =
            news.map(|moment| explain::caption(&shared.texts, &moment.before, &moment.events));
        let own = captions.into_iter().flatten().find(|(id, _)| *id == server);
        own.map(|(_, text)| text.into()).unwrap_or_default()
    }

    /// The recent requests and replies between clients and servers.
    fn client_news(&self) -> Vec<ClientNews> {
        let recent = self.past.range(self.past.len().saturating_sub(CLIENT_STEPS)..);
        let events = recent.flat_map(|moment| moment.events.iter());
        layout::client_news(events, self.cluster.now(), CLIENT_LINES)
    }

    /// The notes that broke a moment ago.
    fn pieces(&self, layout: &Layout) -> Vec<Pieces> {
        let now = self.cluster.now();
        let moments = self.past.iter().rev().take(NEWS_STEPS);
        let events = moments.flat_map(|moment| moment.events.iter());
        events
            .filter(|event| now.saturating_sub(event.at) < PIECES_US)
            .filter_map(|event| match &event.kind {
                EventKind::Network(NetworkEvent::Lost(note, loss)) => {
                    Some(Pieces::new(note.clone(), *loss, event.at, layout))
                }
                _ => None,
            })
            .collect()
    }
}

/// The notes with their words, each made once in a language.
#[hook]
fn use_note_views(notes: &[Rc<Envelope>], shared: &Shared) -> Vec<Rc<NoteView>> {
    let known =
        use_memo(
            shared.texts.clone(),
            |_| RefCell::new(HashMap::<EnvelopeId, Rc<NoteView>>::new()),
        );
    let mut known = known.borrow_mut();
    let views: Vec<Rc<NoteView>> = notes
        .iter()
        .map(|note| match known.get(&note.id) {
            Some(view) if view.note == *note => view.clone(),
            _ => Rc::new(NoteView::new(note, explain::message_label(&shared.texts, note))),
        })
        .collect();
    *known = views.iter().map(|view| (view.note.id, view.clone())).collect();
    views
}
