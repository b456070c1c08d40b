//! Choices, panels, drafts and typing on the page. The cluster stays as it is.

use raft::{ServerId, ServerSet};
use share::View;

use super::{AppState, Notice, Panel, Preset, UiAction};

impl AppState {
    pub(super) fn ui_action(&mut self, action: UiAction) -> Result<(), Notice> {
        match action {
            UiAction::Tell(notice) => return Err(notice),
            UiAction::OfferStory => self.offers_story = !self.can_undo_redo().0,
            UiAction::Open(panel) if self.panel == Some(panel) => {}
            UiAction::TogglePanel(panel) | UiAction::Open(panel) => self.toggle_panel(panel),
            UiAction::Close => {
                self.panel = None;
                self.selected_note = None;
            }
            UiAction::Look(view) => {
                let is_shown = self.choices.view == view;
                self.choices_mut().view = if is_shown { View::Table } else { view };
            }
            UiAction::SelectServer(server) => {
                (self.selected_server, self.has_selected_server) = (server, true);
            }
            UiAction::SelectNote(note) => self.selected_note = note,
            UiAction::Type(value) => self.choices_mut().typed_value = value,
            UiAction::ToggleMember(server) => self.toggle_member(server),
            UiAction::NextSide(server) => self.next_side(server.slot()),
            UiAction::Scrub(scrubs) => self.scrub(scrubs),
        }
        Ok(())
    }

    fn toggle_panel(&mut self, panel: Panel) {
        self.panel = (self.panel != Some(panel)).then_some(panel);
        self.end_sharing();
        match self.panel {
            Some(Panel::Share) if self.is_playing() => self.share_moment(),
            // Who has printed, or thought about a question, comes back to the table as it was left.
            Some(Panel::Props | Panel::Exam) if self.is_playing() => self.stop(),
            _ => {}
        }
    }

    /// The sides of the split that is being prepared.
    #[must_use]
    pub fn prepared_sides(&self) -> Vec<ServerSet> {
        let on_side = |side: usize| {
            let on_it = |server: &ServerId| self.choices.sides.get(server.slot()) == Some(&side);
            self.cluster.servers().iter().filter(on_it).collect::<ServerSet>()
        };
        (0..self.choices.sides.len()).map(on_side).filter(|side| !side.is_empty()).collect()
    }

    /// The sides of a split that has a name. Where nobody leads, the first server that is up
    /// stands for the leader.
    #[must_use]
    pub fn preset_sides(&self, preset: Preset) -> Vec<ServerSet> {
        let members = self.cluster.servers();
        let up = self.cluster.nodes().iter().find(|seat| seat.is_up()).map(|seat| seat.id());
        let first = self.cluster.leader().or(up).or_else(|| members.iter().next());
        let size = match preset {
            Preset::LeaderAlone => 1,
            Preset::LeaderInMinority => (members.len().saturating_sub(1) / 2).max(1),
            Preset::Halves => members.len().div_ceil(2),
        };
        // Neighbors round the table, so that one straight wall does it.
        let start = first.map_or(0, ServerId::slot);
        let round = |step: usize| ServerId::new((start + step) % members.len() + 1);
        let side: ServerSet = (0..size).filter_map(round).collect();
        vec![side, members.iter().filter(|&server| !side.contains(server)).collect()]
    }

    /// The members that a change would ask for.
    #[must_use]
    pub fn target(&self) -> ServerSet {
        let configuration = self.cluster.configuration();
        self.choices
            .target
            .unwrap_or_else(|| configuration.new_members().unwrap_or(configuration.old()))
    }

    fn toggle_member(&mut self, server: ServerId) {
        let mut target = self.target();
        if target.contains(server) {
            target.remove(server);
        } else {
            target.insert(server);
        }
        self.choices_mut().target = Some(target);
    }

    /// The server goes on to the next side that others stand on, or to a new one: any number of
    /// sides can be made.
    fn next_side(&mut self, slot: usize) {
        let Some(&side) = self.choices.sides.get(slot) else {
            return;
        };
        let mut sides = self.choices.sides.clone();
        sides.remove(slot);
        let new = (0..).find(|side| !sides.contains(side));
        sides.extend(new);
        let next = sides.iter().filter(|&&other| other > side).min().or(sides.iter().min());
        self.choices_mut().sides[slot] = next.copied().unwrap_or(side);
    }

    /// Fits the selection, the open panel and the split's sides to the servers that exist: servers
    /// can be added, and vanish again with a step back.
    pub(super) fn keep_to_the_table(&mut self) {
        let seats = self.cluster.nodes().len();
        if self.choices.sides.len() != seats {
            self.choices_mut().sides.resize(seats, 0);
        }
        if self.selected_server.slot() >= seats
            && let Some(first) = ServerId::new(1)
        {
            self.selected_server = first;
        }
        if matches!(self.panel, Some(Panel::Server(server)) if server.slot() >= seats) {
            self.panel = None;
        }
    }
}
