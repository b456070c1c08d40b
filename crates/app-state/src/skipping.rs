//! Finds the routine steps that Step and Back pass over while Skip heartbeats is on.
//!
//! A press then consists of a *leap* over routine steps and one ordinary step. If that step
//! would be a refusal, the leap goes on to the last of a series of like ones. Leaps run the same
//! steps as single presses would, so they never change a run.

use std::rc::Rc;

use cluster::history::Moment;
use cluster::{Cluster, Command, EnvelopeId, Mode, Next};
use diagnosis::{Refusals, is_news};
use raft::Micros;

use crate::playback::PendingStep;
use crate::state::AppState;

/// The most steps that one leap covers.
const MAX_LEAP: u64 = 1_000;

/// The steps before the one that ends a press.
pub(crate) struct Leap {
    /// The position after the last of them.
    pub(crate) end: u64,
    /// The virtual time of the last of them.
    pub(crate) until: Micros,
    /// The message that the step after the leap delivers.
    pub(crate) message: Option<EnvelopeId>,
}

impl AppState {
    /// Returns whether Step is running through routine traffic right now.
    #[must_use]
    pub fn is_leaping(&self) -> bool {
        self.playback.animation().is_some_and(|it| matches!(it.step, PendingStep::Leap { .. }))
    }

    /// Returns whether the next press may leap. Held messages and a script's lines come one by one.
    fn may_leap(&self) -> bool {
        self.playback.skips_heartbeats()
            && !self.timeline.is_holding()
            && !self.timeline.is_within_line()
            && self.timeline.program().is_none_or(|it| it.next_line().is_none())
    }

    /// Returns the leap that Step takes first. There is none if the next step carries news, or if no
    /// news is coming.
    pub(crate) fn leap_ahead(&self) -> Option<Leap> {
        if !self.may_leap() {
            return None;
        }
        let (start, known_end) = (self.position(), self.timeline.leap_end());
        let mut moments: Vec<_> = self.past().iter().cloned().collect();
        let (mut branch, mut cluster) = (self.history().branch(), self.cluster().clone());
        let horizon = cluster.now() + quiet_span(&cluster);
        let mut last_news: Option<(Leap, Option<Refusals>)> = None;
        for place in start..=start + MAX_LEAP {
            let until = cluster.now();
            branch = self.timeline.rejoined_at(place, &cluster).unwrap_or(branch);
            let recorded = branch.follow(place, &cluster);
            let (before, command) =
                recorded.map_or((cluster, Command::Step), |it| (Rc::new(it.0), it.1));
            let message = match (&command, before.next()) {
                (&Command::Deliver(id), _) | (Command::Step, Some((_, Next::Envelope(id)))) => {
                    Some(id)
                }
                _ => None,
            };
            let needs_user = command != Command::Step
                || before.mode() == Mode::Hold
                || (message.is_some() && message == self.ui.selected_message())
                || self.seats.turn_before(&before, &command, true).is_some();
            let (mut after, mut events) = (Cluster::clone(&before), Vec::new());
            if after.apply(&command, &mut events).is_err() {
                break;
            }
            let moment = Rc::new(Moment { place, before, events: events.into() });
            moments.push(moment.clone());
            if needs_user || known_end.map_or_else(|| is_news(&moments, &after), |end| end == place)
            {
                let may_continue = !needs_user && known_end.is_none();
                let refusals = Refusals::of(&moment, &after).filter(|_| may_continue);
                if let Some((_, Some(series))) = &last_news
                    && refusals.as_ref().is_none_or(|next| !series.is_like(next))
                {
                    break;
                }
                let ends_press = refusals.is_none();
                last_news = Some((Leap { end: place, until, message }, refusals));
                if ends_press {
                    break;
                }
            }
            if known_end.is_none() && after.now() > horizon {
                break;
            }
            cluster = Rc::new(after);
        }
        last_news.map(|(leap, _)| leap).filter(|leap| leap.end > start)
    }

    /// Returns the position at which Back ends, once it has gone back one ordinary step. That is
    /// where Step came from, or else just after the previous news if that is recent.
    pub(crate) fn leap_behind(&self) -> u64 {
        let (branch, end) = (self.history().branch(), self.position());
        let previous_news = || {
            let moments: Vec<_> = self.past().iter().cloned().collect();
            let horizon = self.cluster().now().saturating_sub(quiet_span(self.cluster()));
            let after = |len: usize| moments.get(len).map_or(self.cluster(), |it| &it.before);
            let mut recent =
                (1..=moments.len()).rev().take_while(|len| after(*len).now() >= horizon);
            let len = recent.find(|&len| {
                let Moment { place, before, .. } = &*moments[len - 1];
                branch.is_command(*place)
                    || before.mode() == Mode::Hold
                    || self.timeline.is_scripted(*place)
                    || is_news(&moments[..len], after(len))
            })?;
            Some(moments[len - 1].place + 1)
        };
        // Going back over a command stops just before it, so that another one can be tried.
        let may_search = self.may_leap() && !branch.is_command(end);
        self.timeline.leap_start().or_else(|| may_search.then(previous_news)?).unwrap_or(end)
    }
}

/// Returns the virtual time within which every timer that is not reset expires. Check quorum can take
/// two election timeouts to notice a lost majority.
fn quiet_span(cluster: &Cluster) -> Micros {
    let settings = cluster.settings();
    (2 * settings.raft.election_timeout_max_us).max(settings.client_retry_us.unwrap_or(0))
        + 2 * settings.latency_max_us
}
