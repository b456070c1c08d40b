//! The state of the user interface: the open panel, the selection, the form inputs and the notice
//! (the feedback on the last action).

mod panel;
mod typed_value;

use std::rc::Rc;

use cluster::history::TimedCommand;
use cluster::{Cluster, Command, EnvelopeId};
use raft::{BrokenRules, EntryId, ServerId, ServerSet, Value};
use share::{SceneView, View};

pub use self::panel::Panel;
pub use self::typed_value::parse_typed_value;
use crate::notice::Notice;

/// The state of the user interface. Nothing in it affects the simulation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Ui {
    panel: Option<Panel>,
    selected_server: ServerId,
    is_menu_open: bool,
    cuts_one_way: bool,
    name_requests: u32,
    selected_message: Option<EnvelopeId>,
    /// The log entry whose safety is being explained.
    selected_entry: Option<EntryId>,
    inputs: Rc<Inputs>,
    notice: Option<Notice>,
    searched_rules: Option<BrokenRules>,
}

/// The part of [`Ui`] that undo restores. It is kept in an `Rc`, so saving it before each action is
/// cheap.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Inputs {
    view: SceneView,
    sides: Vec<usize>,
    /// The proposed membership, or `None` if the user has not edited it.
    members: Option<ServerSet>,
    typed_value: String,
    /// The value that a lesson's task has put into the request field.
    suggested_value: Option<String>,
    /// The number of requests that were sent with a default value (a, b, c and so on).
    letters_used: usize,
}

impl Ui {
    pub(crate) fn new(servers: usize) -> Self {
        Self {
            panel: None,
            selected_server: first_server(),
            is_menu_open: false,
            cuts_one_way: false,
            name_requests: 0,
            selected_message: None,
            selected_entry: None,
            inputs: Rc::new(Inputs { sides: vec![0; servers], ..Inputs::default() }),
            notice: None,
            searched_rules: None,
        }
    }

    /// Returns the open panel.
    #[must_use]
    pub fn panel(&self) -> Option<Panel> {
        self.panel
    }

    /// Returns which view is shown in the middle of the page.
    #[must_use]
    pub fn view(&self) -> View {
        self.inputs.view.main
    }

    /// Returns the view together with its options.
    #[must_use]
    pub fn scene_view(&self) -> SceneView {
        self.inputs.view
    }

    /// Returns how often the user has asked to name a scene since the list was opened. Each
    /// request moves the focus to the name's field.
    #[must_use]
    pub fn name_requests(&self) -> u32 {
        self.name_requests
    }

    /// Returns the most recently selected server. Either the user or the lesson may have selected
    /// it.
    #[must_use]
    pub fn selected_server(&self) -> ServerId {
        self.selected_server
    }

    /// Returns the server whose menu is open.
    #[must_use]
    pub fn open_server(&self) -> Option<ServerId> {
        self.is_menu_open.then_some(self.selected_server)
    }

    /// Returns the message whose details are shown.
    #[must_use]
    pub fn selected_message(&self) -> Option<EnvelopeId> {
        self.selected_message
    }

    /// Returns the feedback on the last action.
    #[must_use]
    pub fn notice(&self) -> Option<&Notice> {
        self.notice.as_ref()
    }

    /// Returns the rules for which the user has asked what breaks, until the answer is on screen.
    #[must_use]
    pub fn searched_rules(&self) -> Option<BrokenRules> {
        self.searched_rules
    }

    /// Returns the value typed for the next client request.
    #[must_use]
    pub fn typed_value(&self) -> &str {
        &self.inputs.typed_value
    }

    /// Returns the default value for the next client request: a, b, c and so on. It is used if the
    /// user has not typed a value.
    #[must_use]
    pub fn next_letter(&self) -> String {
        char::from(b'a' + (self.inputs.letters_used % 26) as u8).to_string()
    }

    /// Returns each server's side in the partition that is being set up.
    #[must_use]
    pub fn sides(&self) -> &[usize] {
        &self.inputs.sides
    }

    /// Returns the servers on each non-empty side of the partition that is being set up.
    #[must_use]
    pub fn prepared_sides(&self, cluster: &Cluster) -> Vec<ServerSet> {
        let on_side = |side: usize| {
            let is_on_side = |server: &ServerId| self.sides().get(server.slot()) == Some(&side);
            cluster.servers().iter().filter(is_on_side).collect::<ServerSet>()
        };
        (0..self.sides().len()).map(on_side).filter(|side| !side.is_empty()).collect()
    }

    /// Returns whether the partition that is being set up differs from the one in effect.
    #[must_use]
    pub fn has_unapplied_sides(&self, cluster: &Cluster) -> bool {
        let current = current_sides(cluster);
        let pairs = || self.sides().iter().zip(&current);
        pairs().any(|a| pairs().any(|b| (a.0 == b.0) != (a.1 == b.1)))
    }

    /// Returns whether a click on a link of the stage affects only one direction.
    #[must_use]
    pub fn cuts_one_way(&self) -> bool {
        self.cuts_one_way
    }

    /// Returns the servers that the user is proposing as the cluster's new membership.
    #[must_use]
    pub fn proposed_members(&self, cluster: &Cluster) -> ServerSet {
        let current = cluster.configuration();
        self.inputs.members.unwrap_or_else(|| current.new_members().unwrap_or(current.old()))
    }

    pub(crate) fn is_open(&self, panel: Panel) -> bool {
        self.panel == Some(panel)
    }

    pub(crate) fn set_panel(&mut self, panel: Option<Panel>) {
        (self.panel, self.name_requests) = (panel, 0);
    }

    pub(crate) fn close_panel_if(&mut self, should_close: impl FnOnce(Panel) -> bool) {
        self.panel.take_if(|panel| should_close(*panel));
    }

    /// Closes the panel and the server menu, deselects the message and cancels the search.
    pub(crate) fn close_all(&mut self) {
        (self.panel, self.selected_message, self.is_menu_open) = (None, None, false);
        (self.selected_entry, self.searched_rules) = (None, None);
    }

    pub(crate) fn search_without(&mut self, rules: BrokenRules) {
        self.close_all();
        self.searched_rules = Some(rules);
    }

    pub(crate) fn set_view(&mut self, view: SceneView) {
        self.inputs_mut().view = view;
    }

    /// Records that the user has asked for the open panel.
    pub(crate) fn request_focus(&mut self) {
        self.name_requests += u32::from(self.is_open(Panel::Talk));
    }

    /// Selects `server` and opens its menu. If `server` is `None`, closes the menu.
    pub(crate) fn select_server(&mut self, server: Option<ServerId>) {
        self.is_menu_open = server.is_some();
        self.selected_message.take_if(|_| server.is_some());
        self.selected_server = server.unwrap_or(self.selected_server);
    }

    /// Selects a server on behalf of a lesson or a prompt, and closes the menu.
    pub(crate) fn focus_server(&mut self, server: ServerId) {
        (self.selected_server, self.is_menu_open) = (server, false);
    }

    pub(crate) fn select_message(&mut self, message: Option<EnvelopeId>) {
        self.selected_message = message;
    }

    pub(crate) fn selected_entry(&self) -> Option<EntryId> {
        self.selected_entry
    }

    pub(crate) fn select_entry(&mut self, entry: Option<EntryId>) {
        self.selected_entry = entry;
    }

    /// Deselects the message if it is no longer in flight.
    pub(crate) fn deselect_missing_message(&mut self, cluster: &Cluster) {
        self.selected_message.take_if(|id| cluster.network().envelope(*id).is_none());
    }

    pub(crate) fn notify(&mut self, notice: Notice) {
        self.notice = Some(notice);
    }

    pub(crate) fn take_notice(&mut self) -> Option<Notice> {
        self.notice.take()
    }

    pub(crate) fn set_typed_value(&mut self, value: String) {
        self.inputs_mut().typed_value = value;
    }

    pub(crate) fn suggested_value(&self) -> Option<&str> {
        self.inputs.suggested_value.as_deref()
    }

    /// Fills the request field for a lesson's task. `None` removes the previous task's value, unless
    /// the user has changed it.
    pub(crate) fn suggest_value(&mut self, value: Option<String>) {
        if value.is_some() || self.suggested_value() == Some(self.typed_value()) {
            self.set_typed_value(value.clone().unwrap_or_default());
        }
        self.inputs_mut().suggested_value = value;
    }

    /// Returns the value of the next client request.
    pub(crate) fn request_value(&self) -> Result<Value, Notice> {
        let letter = || Value::new(&self.next_letter()).map_err(Notice::Value);
        parse_typed_value(self.typed_value())?.map_or_else(letter, Ok)
    }

    /// Prepares for the next request after one has been sent. Clears the typed value, or moves on
    /// to the next letter if the user had not typed anything. `commands` led to the cluster on screen.
    pub(crate) fn consume_request_value(&mut self, commands: &[TimedCommand]) {
        let inputs = self.inputs_mut();
        if inputs.typed_value.trim().is_empty() {
            inputs.letters_used += 1;
        }
        inputs.typed_value.clear();
        self.skip_requested_letters(commands);
    }

    pub(crate) fn set_next_letter(&mut self, letter: u8) {
        self.inputs_mut().letters_used = usize::from(letter - b'a');
    }

    /// Continues the default values after the last letter that these commands have requested.
    pub(crate) fn continue_letters(&mut self, commands: &[TimedCommand]) {
        let last = requested_letters(commands).next_back();
        self.inputs_mut().letters_used = last.map_or(0, |letter| letter + 1);
        self.skip_requested_letters(commands);
    }

    /// Moves on to the next letter that these commands have not requested, if one is left.
    fn skip_requested_letters(&mut self, commands: &[TimedCommand]) {
        let requested: Vec<usize> = requested_letters(commands).collect();
        let next = self.inputs.letters_used;
        let unused = (next..next + 26).find(|count| !requested.contains(&(count % 26)));
        self.inputs_mut().letters_used = unused.unwrap_or(next);
    }

    pub(crate) fn toggle_member(&mut self, server: ServerId, cluster: &Cluster) {
        let members = self.proposed_members(cluster);
        let toggled =
            if members.contains(server) { members.without(server) } else { members.with(server) };
        self.inputs_mut().members = Some(toggled);
    }

    pub(crate) fn clear_proposed_members(&mut self) {
        self.inputs_mut().members = None;
    }

    /// Starts setting up a partition from the one in effect.
    pub(crate) fn reset_sides(&mut self, cluster: &Cluster) {
        self.inputs_mut().sides = current_sides(cluster);
    }

    pub(crate) fn set_cuts_one_way(&mut self, is_one_way: bool) {
        self.cuts_one_way = is_one_way;
    }

    /// Moves a server to the next side of the partition that is being set up. Repeated calls cycle
    /// through the sides that other servers are on, plus one empty side, so the user can create any
    /// number of sides.
    pub(crate) fn move_to_next_side(&mut self, server: ServerId) {
        let slot = server.slot();
        let Some(&side) = self.sides().get(slot) else {
            return;
        };
        let mut sides = self.inputs.sides.clone();
        sides.remove(slot);
        let unused = (0..).find(|side| !sides.contains(side));
        sides.extend(unused);
        let next = sides.iter().filter(|&&other| other > side).min().or(sides.iter().min());
        self.inputs_mut().sides[slot] = next.copied().unwrap_or(side);
    }

    /// Drops references to servers that no longer exist, and puts new servers on the first side of
    /// the partition that is being set up. A server disappears when the user rewinds to a point
    /// before it was added.
    pub(crate) fn fit_to_servers(&mut self, servers: usize) {
        if self.sides().len() != servers {
            self.inputs_mut().sides.resize(servers, 0);
        }
        if self.selected_server.slot() >= servers {
            self.focus_server(first_server());
        }
        self.close_panel_if(|panel| matches!(panel, Panel::Server(id) if id.slot() >= servers));
    }

    /// Prepares for a new run. Only the view is kept.
    pub(crate) fn reset(&mut self, servers: usize) {
        let view = self.scene_view();
        *self = Self::new(servers);
        self.set_view(view);
    }

    pub(crate) fn inputs(&self) -> &Rc<Inputs> {
        &self.inputs
    }

    /// Undoes the change from `before` to `after`. Each input that differs between the two gets its
    /// value from `before`. The other inputs keep their current values.
    pub(crate) fn revert_inputs(&mut self, before: &Inputs, after: &Inputs) {
        fn revert<T: Clone + PartialEq>(now: &mut T, before: &T, after: &T) {
            if before != after {
                now.clone_from(before);
            }
        }
        let Inputs { view, sides, members, typed_value, suggested_value, letters_used } =
            self.inputs_mut();
        revert(view, &before.view, &after.view);
        revert(sides, &before.sides, &after.sides);
        revert(members, &before.members, &after.members);
        revert(typed_value, &before.typed_value, &after.typed_value);
        revert(suggested_value, &before.suggested_value, &after.suggested_value);
        revert(letters_used, &before.letters_used, &after.letters_used);
    }

    fn inputs_mut(&mut self) -> &mut Inputs {
        Rc::make_mut(&mut self.inputs)
    }
}

/// Returns each server's side in the partition that is in effect.
fn current_sides(cluster: &Cluster) -> Vec<usize> {
    let sides = cluster.network().sides();
    let side_of = |id| sides.iter().position(|it| it.contains(id)).unwrap_or(sides.len());
    cluster.servers().iter().map(side_of).collect()
}

fn first_server() -> ServerId {
    ServerId::new(1).expect("1 is a valid server number")
}

/// Iterates over the requested values that are single letters, as positions in the alphabet.
fn requested_letters(commands: &[TimedCommand]) -> impl DoubleEndedIterator<Item = usize> {
    commands.iter().filter_map(|recorded| {
        let Command::Request(_, value) = &recorded.command else { return None };
        let [letter @ b'a'..=b'z'] = value.as_str().as_bytes() else { return None };
        Some(usize::from(letter - b'a'))
    })
}
