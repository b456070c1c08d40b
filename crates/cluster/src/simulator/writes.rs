//! Schedules disk writes and delays each message until the state it depends on is durable.
//!
//! A disk either completes its writes instantly or is *slow*, which means that writes take time. A
//! disk can also be configured to *lie*, which means that it acknowledges writes without making
//! them durable.

use raft::{DurablePoint, Index, Input, Message, Micros, Persistent, Reason, Rule, ServerId};
use rand_pcg::rand_core::Rng;

use super::{Cluster, Next, random};
use crate::command::Command;
use crate::disk::{
    Disk, Disks, PendingMessage, PendingWrite, common_index, covers_message, durable_position,
};
use crate::event::{DiskEvent, Event, EventKind, OperatorEvent, Queue, ServerEvent};
use crate::network::{MAX_BACKLOG, Origin};
use crate::node::Node;
use crate::rejection::Rejection;
use crate::settings::Settings;

/// The random number stream for write latencies. No other part of the simulator uses this stream.
const STREAM: usize = raft::MAX_SERVERS + 2;

/// Disk queries.
impl Cluster {
    /// Returns a server's durable state, or `None` if disks are not being simulated.
    #[must_use]
    pub fn disk(&self, server: ServerId) -> Option<&Persistent> {
        let disks = self.disks.as_ref()?;
        Some(&disks.disks.get(server.slot())?.written)
    }

    /// Returns the state that a server's disk is writing, if a write is in progress.
    #[must_use]
    pub fn write_in_progress(&self, server: ServerId) -> Option<&Persistent> {
        let (state, _) = self.disks.as_ref()?.disks.get(server.slot())?.write.as_ref()?;
        Some(state)
    }

    /// Returns the index up to which a server's log is durable.
    #[must_use]
    pub fn written_index(&self, server: ServerId) -> Option<Index> {
        let log = &self.node(server)?.persistent().log;
        Some(self.disk(server).map_or(log.last_index(), |disk| common_index(log, &disk.log)))
    }

    /// Returns the minimum and maximum write latency of a server's disk, or `None` if its writes
    /// are instant.
    #[must_use]
    pub fn disk_latency(&self, server: ServerId) -> Option<(Micros, Micros)> {
        let per_server = self.disk_latencies.iter().find(|(id, _)| *id == server);
        per_server.map(|(_, latency)| *latency).or(self.settings.disk_us)
    }

    /// Returns the commands that give another cluster the same per-server disk latencies.
    pub fn disk_commands(&self) -> impl Iterator<Item = Command> {
        self.disk_latencies.iter().map(|&(id, latency)| Command::SetDisk(id, Some(latency)))
    }

    /// Iterates over the servers that have a write in progress.
    pub fn writing(&self) -> impl Iterator<Item = ServerId> {
        let disks = self.disks.iter().flat_map(|disks| &disks.disks);
        let writing = self.nodes.iter().zip(disks).filter(|(_, disk)| disk.write.is_some());
        writing.map(|(node, _)| node.id())
    }

    /// Returns whether a server's next write is set to fail.
    #[must_use]
    pub fn will_fail_to_write(&self, server: ServerId) -> bool {
        let disks = self.disks.as_ref();
        disks.is_some_and(|it| it.disks.get(server.slot()).is_some_and(|disk| disk.will_fail))
    }
}

/// The write path.
impl Cluster {
    /// Returns whether a server has to wait for its disk.
    fn is_slow(&self, id: ServerId) -> bool {
        let is_honest = !self.settings.disk_lies.contains(id);
        is_honest && (self.disk_latency(id).is_some() || self.will_fail_to_write(id))
    }

    /// Returns whether any disk is configured to be slow or to lie.
    fn needs_disks(&self) -> bool {
        self.settings.disk_us.is_some()
            || !self.disk_latencies.is_empty()
            || !self.settings.disk_lies.is_empty()
    }

    /// Updates the disks after the settings have changed. If a disk's writes are now instant, any
    /// write in progress completes right away. If a disk has stopped lying, the writes that it
    /// acknowledged earlier become durable.
    pub(crate) fn set_up_disks(&mut self) {
        let needed = self.needs_disks();
        if needed && self.disks.is_none() {
            self.disks = Some(Box::new(Disks::new(&self.nodes, random(&self.settings, STREAM))));
        }
        for id in self.servers().iter() {
            let (is_slow, now) = (self.is_slow(id), self.now);
            let Some(disks) = &mut self.disks else { return };
            let disk = &mut disks.disks[id.slot()];
            if let Some((_, done_at)) = &mut disk.write {
                *done_at = if is_slow { *done_at } else { now.min(*done_at) };
                continue;
            }
            if !self.settings.disk_lies.contains(id) {
                disk.written = self.nodes[id.slot()].persistent().clone();
            }
            self.sync_durable_state(id);
        }
        self.drop_idle_disks();
    }

    /// Stops simulating disks once all of them are instant, reliable and idle.
    fn drop_idle_disks(&mut self) {
        let is_idle = |disk: &Disk| disk.write.is_none() && !disk.will_fail;
        let needed = self.needs_disks();
        if !needed && self.disks.as_ref().is_some_and(|disks| disks.disks.iter().all(is_idle)) {
            self.disks = None;
        }
    }

    /// Informs a server that its current term and log are durable. If its disk acknowledges writes
    /// instantly, the server treats all future state as durable too. Call this only when no write
    /// is pending.
    fn sync_durable_state(&mut self, id: ServerId) {
        let is_slow = self.is_slow(id);
        if let Some(server) = self.nodes[id.slot()].server_mut() {
            let written = durable_position(server.persistent());
            server.set_written(if is_slow { written } else { DurablePoint::EVERYTHING });
        }
    }

    /// Initializes the disk of a server that is starting.
    pub(crate) fn init_disk(&mut self, id: ServerId) {
        if let Some(disks) = &mut self.disks {
            let disk = Disk::of(&self.nodes[id.slot()]);
            match disks.disks.get_mut(id.slot()) {
                Some(slot) => *slot = disk,
                None => disks.disks.push(disk),
            }
            self.sync_durable_state(id);
        }
    }

    /// Persists a server's state immediately if its writes are instant. This happens before the
    /// server's messages are sent.
    #[cold]
    pub(crate) fn write_if_instant(&mut self, id: ServerId) {
        let is_instant = !self.is_slow(id) && !self.settings.disk_lies.contains(id);
        if let Some(disks) = &mut self.disks {
            let disk = &mut disks.disks[id.slot()];
            if is_instant && disk.write.is_none() {
                disk.written = self.nodes[id.slot()].persistent().clone();
            }
        }
    }

    /// Sends a message, or queues it until the state it depends on is durable (Figure 2).
    #[cold]
    pub(crate) fn send_if_written(
        &mut self,
        from: ServerId,
        to: ServerId,
        content: (Message, Option<Box<Reason>>),
        rule: Rule,
        events: &mut Vec<Event>,
    ) {
        let lies = self.settings.disk_lies.contains(from);
        let current = self.nodes[from.slot()].persistent();
        let disks = self.disks.as_mut().filter(|_| !lies);
        let disk = disks.map(|disks| &mut disks.disks[from.slot()]).filter(|disk| {
            disk.written != *current && !covers_message(&disk.written, current, &content.0)
        });
        let Some(disk) = disk else {
            return self.send((from, to), content, Origin::Sent(rule), events);
        };
        let write = disk.write.as_ref();
        let is_being_written =
            write.is_some_and(|(persistent, _)| covers_message(persistent, current, &content.0));
        // Skip a message that is already queued, such as a second reply to a retried request.
        if disk.queued.iter().any(|it| it.to == to && it.content.0 == content.0) {
            return;
        }
        if disk.queued.len() >= MAX_BACKLOG {
            return self.discard_message(from, Queue::Disk, events);
        }
        disk.queued.push(PendingMessage { to, content, rule, is_being_written });
    }

    /// Starts a write if the server has unpersisted changes and no write is in progress.
    #[cold]
    pub(crate) fn start_write(&mut self, id: ServerId, events: &mut Vec<Event>) {
        if self.settings.disk_lies.contains(id) {
            return;
        }
        let (min, max) = self.disk_latency(id).unwrap_or_default();
        let current = self.nodes[id.slot()].persistent();
        let Some(disks) = &mut self.disks else { return };
        let disk = &mut disks.disks[id.slot()];
        let Some(change) =
            PendingWrite::between(current, &disk.written).filter(|_| disk.write.is_none())
        else {
            return;
        };
        if disk.will_fail {
            return self.stop_after_failed_write(id, events);
        }
        let done_at = self.now + min + disks.random.next_u64() % (max - min + 1);
        disk.write = Some((current.clone(), done_at));
        disk.queued.iter_mut().for_each(|message| message.is_being_written = true);
        let has_waiting_messages = !disk.queued.is_empty();
        self.log_disk(
            events,
            id,
            DiskEvent::WriteStarted { what: change, blocks_reply: has_waiting_messages },
        );
    }

    /// Completes a write. We send the messages that were waiting for it, notify the server and
    /// start the next write.
    pub(crate) fn finish_write(&mut self, id: ServerId, events: &mut Vec<Event>) {
        let is_slow = self.is_slow(id);
        let Some(disks) = &mut self.disks else { return };
        let disk = &mut disks.disks[id.slot()];
        let Some((persistent, _)) = disk.write.take() else { return };
        let change =
            PendingWrite::between(&persistent, &disk.written).unwrap_or(PendingWrite::Removal);
        disk.written = persistent;
        let is_current = !is_slow || disk.written == *self.nodes[id.slot()].persistent();
        let written =
            if is_slow { durable_position(&disk.written) } else { DurablePoint::EVERYTHING };
        let (ready, queued) = std::mem::take(&mut disk.queued)
            .into_iter()
            .partition(|message: &PendingMessage| message.is_being_written || is_current);
        disk.queued = queued;
        self.log_disk(events, id, DiskEvent::Wrote(change));
        for PendingMessage { to, content, rule, .. } in ready {
            self.send((id, to), content, Origin::Sent(rule), events);
        }
        self.step_server(id, Input::Written(written), events);
        self.drop_idle_disks();
    }

    /// Rolls a crashed server's persistent state back to what was durable.
    pub(crate) fn discard_unpersisted(
        &mut self,
        id: ServerId,
        before: &Persistent,
        events: &mut Vec<Event>,
    ) {
        let now = self.now;
        let Node::Crashed { persistent, .. } = &mut self.nodes[id.slot()] else { return };
        if let Some(disks) = &mut self.disks {
            let disk = std::mem::take(&mut disks.disks[id.slot()]);
            // A write may have completed while the server was paused.
            let done =
                disk.write.filter(|(_, done_at)| *done_at <= now).map(|(persistent, _)| persistent);
            let written = done.unwrap_or(disk.written);
            *persistent = written.after_crash(self.settings.raft.broken);
            disks.disks[id.slot()].written = persistent.clone();
        }
        let has_lost_entries = persistent.log != before.log;
        let lost = PendingWrite::between(before, persistent);
        if let Some(lost) = lost.filter(|_| has_lost_entries || self.disks.is_some()) {
            self.log_disk(events, id, DiskEvent::Lost(lost));
        }
        if has_lost_entries {
            self.report_log_loss(id, events);
        }
    }

    /// Notifies the safety checker and the leaders that a server has lost log entries. A leader's
    /// `matchIndex` for that server may now be too high.
    pub(crate) fn report_log_loss(&mut self, id: ServerId, events: &mut Vec<Event>) {
        self.nodes
            .iter_mut()
            .filter_map(Node::server_mut)
            .for_each(|server| server.mark_log_lost(id));
        if let Some(safety) = &mut self.safety {
            let log = &self.nodes[id.slot()].persistent().log;
            if let Err(violation) = safety.observe_crash(id, log) {
                self.violation.get_or_insert(violation);
                self.log(events, EventKind::Violated(violation));
            }
        }
    }

    /// Stops a server whose write failed, because the contents of its disk are now unknown.
    /// Retrying is unsafe: a later write may succeed even though this one was lost (Rebello et al.,
    /// "Can Applications Recover from fsync Failures?", 2020).
    fn stop_after_failed_write(&mut self, id: ServerId, events: &mut Vec<Event>) {
        self.log_disk(events, id, DiskEvent::Failed);
        self.crash_node(id, events);
    }

    fn log_disk(&self, events: &mut Vec<Event>, id: ServerId, event: DiskEvent) {
        self.log(events, EventKind::Server(ServerEvent::Disk(id, event)));
    }
}

/// Disk commands.
impl Cluster {
    pub(crate) fn set_disk(
        &mut self,
        id: ServerId,
        latency: Option<(Micros, Micros)>,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        self.existing_node(id)?;
        Settings { disk_us: latency, ..self.settings }.validate()?;
        self.disk_latencies.retain(|(server, _)| *server != id);
        self.disk_latencies.extend(latency.map(|latency| (id, latency)));
        self.set_up_disks();
        self.log(events, EventKind::Operator(OperatorEvent::DiskSet(id, latency)));
        Ok(())
    }

    /// Makes the write in progress fail. If no write is in progress, the next write will fail
    /// instead.
    pub(crate) fn fail_write(
        &mut self,
        id: ServerId,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        if self.existing_node(id)?.is_crashed() {
            return Err(Rejection::IsCrashed(id));
        }
        if self.settings.disk_lies.contains(id) {
            return Err(Rejection::DiskLies(id));
        }
        if self.will_fail_to_write(id) {
            return Err(Rejection::WillFailToWrite(id));
        }
        let disks = Disks::new(&self.nodes, random(&self.settings, STREAM));
        let disks = self.disks.get_or_insert_with(|| Box::new(disks));
        let disk = &mut disks.disks[id.slot()];
        if disk.write.is_some() {
            self.steps += 1;
            self.stop_after_failed_write(id, events);
            self.end_split_vote(events);
        } else {
            disk.will_fail = true;
            self.sync_durable_state(id);
            self.log_step(events, EventKind::Operator(OperatorEvent::WriteWillFail(id)));
        }
        Ok(())
    }

    /// Completes the current write immediately.
    pub(crate) fn finish_write_now(
        &mut self,
        id: ServerId,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        self.running_server(id)?;
        if !self.writing().any(|server| server == id) {
            return Err(Rejection::NotWriting(id));
        }
        self.process(self.now, Next::Write(id), events);
        Ok(())
    }
}
