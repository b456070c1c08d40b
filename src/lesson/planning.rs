//! Manages the order in which lessons are taught. The default course order can be replaced by a
//! track (a built-in list of lessons) or by a plan (a teacher's own list). The active track or plan
//! is recorded in a URL parameter. The plan is also kept in browser storage.

use std::rc::Rc;

use app_state::{AppState, LessonAction, Notice, Panel, Records, UiAction, parse_track_parameter};
use lesson::{Catalog, Curriculum, DroppedSlugs, Plan, Track};
use saved_work::{PLAN_KEY, TRACK_KEY};
use yew::prelude::*;

use super::Library;
use super::records::use_records;
use crate::ui::browser;
use crate::ui::shared::Shared;
use crate::ui::storage::homework;

/// The query parameter that holds the plan.
const PLAN_PARAM: &str = "plan";

/// The query parameter that holds the ID of the track.
const TRACK_PARAM: &str = "track";

/// The query parameter that opens a handout. It holds the ID of a track, or `plan`.
pub(super) const HANDOUT_PARAM: &str = "handout";

/// The context that gives access to the plan and the track.
#[derive(Clone, PartialEq, Default)]
pub struct Planning {
    /// The teacher's own plan, which is empty until the lessons have loaded.
    pub plan: Rc<Plan>,
    /// The lessons that were left out when the plan was parsed, because they are unknown or did not
    /// fit.
    pub omitted: Rc<DroppedSlugs>,
    /// Whether the plan is active.
    pub is_active: bool,
    /// The active track.
    pub track: Option<Track>,
    /// The track that the learner has followed last and has not left, perhaps on an earlier visit.
    pub last_track: Option<Track>,
    /// The learner's progress in every lesson. It is empty in front of a class.
    pub records: Rc<Records>,
    /// The callback that replaces the plan.
    pub change: Callback<Plan>,
    /// The callback that activates or deactivates the plan. In either case it deactivates the
    /// track.
    pub follow: Callback<bool>,
    /// The callback that activates a track and deactivates the plan.
    pub follow_track: Callback<Track>,
    /// The active track or plan as a URL query, such as `track=workshop`. It is empty if neither is
    /// active.
    pub order: Rc<str>,
    /// The callback that activates another tab's `order`. It does not save the plan.
    pub adopt: Callback<Rc<str>>,
}

/// The source of the lesson order.
#[derive(Clone, Copy, PartialEq)]
enum Order {
    Course,
    Plan,
    Track(Track),
}

impl Order {
    /// Writes this order to the URL, so that it survives a reload.
    fn write_to_url(self, plan: &str) {
        browser::set_query_param(PLAN_PARAM, (self == Self::Plan).then(|| plan.to_owned()));
        browser::set_query_param(TRACK_PARAM, self.track().map(|track| track.id().to_owned()));
    }

    fn to_query(self, plan: &str) -> Rc<str> {
        match self {
            Self::Course => Rc::default(),
            Self::Plan => format!("{PLAN_PARAM}={plan}").into(),
            Self::Track(track) => format!("{TRACK_PARAM}={}", track.id()).into(),
        }
    }

    fn track(self) -> Option<Track> {
        match self {
            Self::Track(track) => Some(track),
            Self::Course | Self::Plan => None,
        }
    }
}

/// Returns the [`Planning`] context. If the URL specifies a plan or track, this also opens its
/// overview, unless a lesson is in progress.
#[hook]
pub fn use_plan(shared: &Shared, state: &AppState, library: &Library, embedded: bool) -> Planning {
    let text = use_state_eq(|| Rc::<str>::from(""));
    let order = use_state_eq(|| Order::Course);
    {
        let (text, order, shared) = (text.setter(), order.setter(), shared.clone());
        let is_reading =
            state.lessons().reading().is_some() || state.lessons().lesson_to_resume().is_some();
        use_effect_with((), move |()| {
            let linked = browser::query_param(PLAN_PARAM).filter(|_| !embedded);
            text.set(linked.or_else(saved_plan).unwrap_or_default().into());
            if !embedded {
                order.set(apply_url_params(&shared, is_reading));
            }
        });
    }
    use_stored_plan(text.setter(), *order == Order::Plan);
    let change = {
        let (text, setter) = (text.setter(), order.setter());
        use_callback(*order, move |plan: Plan, &order| {
            let order = if order == Order::Plan && plan.is_empty() { Order::Course } else { order };
            homework::change(|work| work.set(PLAN_KEY, &plan.to_text()));
            order.write_to_url(&plan.to_text());
            text.set(plan.to_text().into());
            setter.set(order);
        })
    };
    let set_order = {
        let setter = order.setter();
        use_callback((*text).clone(), move |order: Order, text| {
            order.write_to_url(text);
            setter.set(order);
        })
    };
    let last_track = use_last_track(order.track());
    let follow = use_callback(set_order.clone(), |is_active: bool, set_order| {
        remember_track("");
        set_order.emit(if is_active { Order::Plan } else { Order::Course });
    });
    let follow_track =
        use_callback(set_order, |track, set_order| set_order.emit(Order::Track(track)));
    let adopt = use_callback((text.setter(), order.setter()), adopt_order);
    let parsed = use_memo(((*text).clone(), library.catalog.clone()), |(text, catalog)| {
        let parsed = catalog.as_ref().map(|catalog| Plan::read(text, catalog));
        let (plan, omitted) = parsed.unwrap_or_default();
        (Rc::new(plan), Rc::new(omitted))
    });
    let (plan, omitted) = (*parsed).clone();
    let active = if *order == Order::Plan { Plan::clone(&plan) } else { Plan::default() };
    use_curriculum(shared, library.catalog.clone(), active, order.track());
    let (is_active, track) = (*order == Order::Plan, order.track());
    let order = order.to_query(&text);
    use_records(shared, state.lessons().records(), embedded);
    let records = state.lessons().own_records();
    Planning {
        plan,
        omitted,
        is_active,
        track,
        last_track,
        records,
        change,
        follow,
        follow_track,
        order,
        adopt,
    }
}

/// Activates the order that a URL query such as `track=45` describes.
fn adopt_order(query: Rc<str>, (text, setter): &(UseStateSetter<Rc<str>>, UseStateSetter<Order>)) {
    let (name, value) = query.split_once('=').unwrap_or_default();
    let track = Track::from_id(value).map_or(Order::Course, Order::Track);
    let order = if name == PLAN_PARAM { Order::Plan } else { track };
    order.write_to_url(value);
    if order == Order::Plan {
        text.set(value.into());
    }
    setter.set(order);
}

/// Replaces the plan whenever another tab or a file changes the stored one, unless it is active.
#[hook]
fn use_stored_plan(text: UseStateSetter<Rc<str>>, is_active: bool) {
    let known = use_mut_ref(|| None);
    let revision = homework::use_revision();
    use_effect_with(revision, move |_| {
        let stored = saved_plan().unwrap_or_default();
        if known.replace(Some(stored.clone())).is_some_and(|known| known != stored) && !is_active {
            text.set(stored.into());
        }
    });
}

/// Remembers the active track, and returns the one that is remembered.
#[hook]
fn use_last_track(active: Option<Track>) -> Option<Track> {
    let last = use_state_eq(|| None);
    let setter = last.setter();
    use_effect_with(active, |active| active.iter().for_each(|track| remember_track(track.id())));
    let revision = homework::use_revision();
    use_effect_with(revision, move |_| setter.set(Track::from_id(&saved_track())));
    *last
}

fn remember_track(id: &str) {
    if saved_track() != id {
        homework::change(|work| work.set(TRACK_KEY, id));
    }
}

fn saved_track() -> String {
    homework::read(|work| work.get(TRACK_KEY)).unwrap_or_default()
}

/// Sends the lessons and their order to the app state whenever either one changes.
#[hook]
fn use_curriculum(shared: &Shared, catalog: Option<Rc<Catalog>>, plan: Plan, track: Option<Track>) {
    let shared = shared.clone();
    use_effect_with((catalog, plan, track), move |(catalog, plan, track)| {
        let Some(catalog) = catalog.clone() else { return };
        let plan = track.map_or_else(|| plan.clone(), |track| track.plan(&catalog));
        let follow = if track.is_some() {
            LessonAction::InstallTrack
        } else {
            LessonAction::InstallCurriculum
        };
        shared.dispatch(follow(Curriculum { catalog, plan }.into()));
    });
}

/// Returns the lesson order that the URL specifies. Also opens the overview or the handout if the
/// URL asks for one.
fn apply_url_params(shared: &Shared, is_reading: bool) -> Order {
    let mut errors = Vec::new();
    let mut parse_track = |name: &str, value: String| {
        parse_track_parameter(name, &value).map_err(|error| errors.push(error)).ok()
    };
    let order = match (browser::query_param(PLAN_PARAM), browser::query_param(TRACK_PARAM)) {
        (Some(_), _) => Order::Plan,
        (None, Some(id)) => parse_track(TRACK_PARAM, id).map_or(Order::Course, Order::Track),
        (None, None) => Order::Course,
    };
    let has_handout = browser::query_param(HANDOUT_PARAM)
        .is_some_and(|id| id == PLAN_PARAM || parse_track(HANDOUT_PARAM, id).is_some());
    if has_handout {
        shared.dispatch(UiAction::Open(Panel::Lessons));
    } else if order != Order::Course && !is_reading && browser::query_param("lesson").is_none() {
        shared.dispatch(UiAction::Open(Panel::Plan));
    }
    if !errors.is_empty() {
        shared.dispatch(UiAction::Notify(Notice::UrlParameters(errors)));
    }
    order
}

/// Returns whether the URL specifies a plan or a track.
pub(super) fn is_in_url() -> bool {
    [PLAN_PARAM, TRACK_PARAM].into_iter().any(|name| browser::query_param(name).is_some())
}

fn saved_plan() -> Option<String> {
    homework::read(|work| work.get(PLAN_KEY))
}
