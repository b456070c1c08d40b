//! A stage that arranges its messages as the page does.

use std::rc::Rc;

use cluster::{Cluster, Envelope, EnvelopeId, Settings};
use layout::{
    CutLink, Flight, Form, LabeledMessage, Layout, Point, Rect, Scene, Space, Traffic, cut_links,
    sides,
};
use raft::{Micros, ServerSet};
use test_support::cases::seeds;
use text::Texts;

use super::fixtures::{LAPTOP, PHONE, PRESENTED, PROJECTOR, random_run};

thread_local!(static TEXTS: Texts = Texts::english());

#[derive(Clone)]
pub struct Stage {
    pub layout: Layout,
    pub traffic: Traffic,
    pub labeled: Vec<Rc<LabeledMessage>>,
    pub cuts: Vec<CutLink>,
    pub now: Micros,
    pub is_resting: bool,
    pub highlighted: [Option<EnvelopeId>; 2],
    pub undisclosed: ServerSet,
    /// The size of every card, in em, or `None` for its size on the English page.
    pub card: Option<(f64, f64)>,
}

impl Stage {
    pub fn new(space: Space, is_resting: bool) -> Self {
        let (layout, traffic) = (Layout::new(space, 1, &[]), Traffic::default());
        Self {
            layout,
            traffic,
            labeled: Vec::new(),
            cuts: Vec::new(),
            now: 0,
            is_resting,
            highlighted: [None; 2],
            undisclosed: ServerSet::default(),
            card: Some((7.5, 3.15)),
        }
    }

    pub fn show(&mut self, cluster: &Cluster) {
        let down = cluster.nodes().iter().filter(|node| !node.is_up());
        self.layout = Layout {
            with_buttons: down.map(cluster::Node::id).collect(),
            ..Layout::new(self.layout.space, cluster.nodes().len(), &sides(cluster))
        };
        (self.now, self.cuts) = (cluster.now(), cut_links(cluster));
        let (em, highlighted) = (self.layout.em, self.highlighted);
        let labeled = |envelope: &Rc<Envelope>| {
            let known = self.labeled.iter().find(|it| Rc::ptr_eq(&it.envelope, envelope)).cloned();
            known.unwrap_or_else(|| TEXTS.with(|it| Rc::new(LabeledMessage::new(it, envelope))))
        };
        self.labeled = cluster.network().envelopes().iter().map(labeled).collect();
        let measure = |envelope: &Envelope| {
            let message = self.labeled.iter().find(|it| it.envelope.id == envelope.id);
            let [dot, card] = message.expect("the message is in flight").sizes(&self.layout);
            [dot, self.card.map_or(card, |(width, height)| (width * em, height * em))]
        };
        let scene = Scene {
            cluster,
            undisclosed: self.undisclosed,
            layout: &self.layout,
            is_readable: true,
            highlighted,
            subjects: &[],
            measure: &measure,
        };
        self.traffic = self.traffic.updated(&scene);
        if self.is_resting {
            let has_tag = |it: &Flight| it.waits || highlighted[0] == Some(it.envelope.id);
            self.traffic.rest(&scene, &|flight, shows_route| {
                let width = if shows_route { 6.0 } else { 2.6 };
                (shows_route || has_tag(flight)).then_some((width * em, 1.1 * em))
            });
        }
    }

    pub fn flights(&self) -> &[Flight] {
        self.traffic.flights()
    }

    pub fn forms(&self) -> Vec<Form> {
        self.flights().iter().map(|flight| flight.form).collect()
    }

    pub fn centers(&self) -> Vec<Point> {
        self.drawn(self.now).iter().map(|(_, area)| area.center).collect()
    }

    /// Returns each visible message and the area that it covers at this time.
    pub fn drawn(&self, now: Micros) -> Vec<(&Flight, Rect)> {
        self.flights()
            .iter()
            .filter_map(|flight| Some((flight, flight.pose(now, None)?.area)))
            .collect()
    }

    /// Pairs the earlier and the current [`Flight`] of each message that is on both stages.
    pub fn pairs<'a>(
        &'a self,
        earlier: &'a Self,
    ) -> impl Iterator<Item = (&'a Flight, &'a Flight)> {
        self.flights().iter().filter_map(|flight| {
            let old = earlier.flights().iter().find(|it| it.envelope.id == flight.envelope.id)?;
            Some((old, flight))
        })
    }
}

/// Performs a random run for each screen and each cluster of 3 to 9 servers, and calls `check` with
/// the stage before and after each step. At rest, the oldest message is marked as next, and the
/// newest is sometimes selected.
pub fn for_random_steps(is_resting: bool, mut check: impl FnMut(&Stage, &Stage, &Cluster)) {
    let mut flights = 0;
    let spaces = [PROJECTOR, LAPTOP, PRESENTED, PHONE];
    let runs = spaces.into_iter().flat_map(|space| (3..=9).map(move |servers| (space, servers)));
    for (seed, (space, servers)) in seeds(1..).zip(runs) {
        let card = [(7.5, 3.15), (6.5, 1.6), (11.0, 2.6)][seed as usize % 3];
        let mut stage = Stage { card: Some(card), ..Stage::new(space, is_resting) };
        let settings = Settings { servers, seed, loss_percent: 5, ..Settings::default() };
        random_run(settings, is_resting && seed % 2 == 0, |cluster| {
            let (earlier, envelopes) = (stage.clone(), cluster.network().envelopes());
            if is_resting {
                let selected = envelopes.last().filter(|_| cluster.steps() % 20 < 8);
                stage.highlighted = [envelopes.first(), selected].map(|it| it.map(|it| it.id));
            }
            stage.show(cluster);
            assert!(stage.flights().iter().map(|flight| &flight.envelope).eq(envelopes));
            flights += envelopes.len();
            check(&earlier, &stage, cluster);
        });
    }
    assert!(flights > 20_000, "the runs have enough messages");
}
