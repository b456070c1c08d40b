//! The servers' writes: they wait for their disks before they promise anything.

use raft::{Index, Input, Message, Micros, Persistent, Reason, Rule, ServerId, Written};
use rand_pcg::rand_core::Rng;

use super::disk::{
    Disk, Disks, PromisedMessage, Unwritten, common_index, has_promised, written_of,
};
use super::event::{DiskNews, OperatorEvent, ServerEvent};
use super::{Cluster, Command, Event, EventKind, Node, Origin, Refusal, Settings, random};

/// From which stream the times of writes are drawn: no server's, not the network's, and not that of
/// new seeds.
const STREAM: usize = raft::MAX_SERVERS + 2;

/// Questions about disks.
impl Cluster {
    /// The content of a server's disk, where that may be behind the server's own state.
    #[must_use]
    pub fn disk(&self, server: ServerId) -> Option<&Persistent> {
        let disks = self.disks.as_ref()?;
        Some(&disks.disks.get(server.slot())?.written)
    }

    /// Up to which index a server's log stands on its disk.
    #[must_use]
    pub fn written_index(&self, server: ServerId) -> Option<Index> {
        let log = &self.node(server)?.persistent().log;
        Some(self.disk(server).map_or(log.last_index(), |disk| common_index(log, &disk.log)))
    }

    /// Returns the shortest and longest write latency of a server's disk, or `None` if its writes are
    /// instant.
    #[must_use]
    pub fn disk_latency(&self, server: ServerId) -> Option<(Micros, Micros)> {
        let own = self.disk_latencies.iter().find(|(id, _)| *id == server);
        own.map(|(_, latency)| *latency).or(self.settings.disk_us)
    }

    /// Returns the commands that give another cluster the same per-server disk latencies.
    pub fn disk_commands(&self) -> impl Iterator<Item = Command> {
        self.disk_latencies.iter().map(|&(id, latency)| Command::SetDisk(id, Some(latency)))
    }

    /// Which servers are writing.
    pub fn writing(&self) -> impl Iterator<Item = ServerId> {
        let disks = self.disks.iter().flat_map(|disks| &disks.disks);
        let writing = self.nodes.iter().zip(disks).filter(|(_, disk)| disk.write.is_some());
        writing.map(|(node, _)| node.id())
    }

    /// Whether a server's next write fails.
    #[must_use]
    pub fn will_fail_to_write(&self, server: ServerId) -> bool {
        let disks = self.disks.as_ref();
        disks.is_some_and(|it| it.disks.get(server.slot()).is_some_and(|disk| disk.will_fail))
    }
}

/// The servers' writes.
impl Cluster {
    /// Whether a server has to wait for its disk.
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

    /// The settings are new, or the whole cluster is. What is being written is done soon where writes
    /// take no time any more; and a disk that has become honest writes what it has kept back.
    pub(super) fn set_up_disks(&mut self) {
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
            self.limit_own_copy(id);
        }
        self.put_disks_away();
    }

    /// Where no disk makes a difference any more, nobody has to look at them.
    fn put_disks_away(&mut self) {
        let is_idle = |disk: &Disk| disk.write.is_none() && !disk.will_fail;
        let needed = self.needs_disks();
        if !needed && self.disks.as_ref().is_some_and(|disks| disks.disks.iter().all(is_idle)) {
            self.disks = None;
        }
    }

    /// A server that has written everything goes by its disk from now on, or need not any more.
    fn limit_own_copy(&mut self, id: ServerId) {
        let is_slow = self.is_slow(id);
        if let Some(server) = self.nodes[id.slot()].server_mut() {
            let written = written_of(server.persistent());
            server.set_written(if is_slow { written } else { Written::EVERYTHING });
        }
    }

    /// A server starts, with what its disk holds.
    pub(super) fn start_with_disk(&mut self, id: ServerId) {
        if let Some(disks) = &mut self.disks {
            let disk = Disk::of(&self.nodes[id.slot()]);
            match disks.disks.get_mut(id.slot()) {
                Some(place) => *place = disk,
                None => disks.disks.push(disk),
            }
            self.limit_own_copy(id);
        }
    }

    /// Where writes take no time, all is written before anything is said.
    #[cold]
    pub(super) fn write_at_once(&mut self, id: ServerId) {
        let is_instant = !self.is_slow(id) && !self.settings.disk_lies.contains(id);
        if let Some(disks) = &mut self.disks {
            let disk = &mut disks.disks[id.slot()];
            if is_instant && disk.write.is_none() {
                disk.written = self.nodes[id.slot()].persistent().clone();
            }
        }
    }

    /// Figure 2: sends a message, or keeps it back until what it promises is written.
    #[cold]
    pub(super) fn send_if_written(
        &mut self,
        from: ServerId,
        (to, content, rule): (ServerId, (Message, Option<Box<Reason>>), Rule),
        events: &mut Vec<Event>,
    ) {
        let lies = self.settings.disk_lies.contains(from);
        let own = self.nodes[from.slot()].persistent();
        let disks = self.disks.as_mut().filter(|_| !lies);
        let disk = disks
            .map(|disks| &mut disks.disks[from.slot()])
            .filter(|disk| disk.written != *own && !has_promised(&disk.written, own, &content.0));
        let Some(disk) = disk else {
            return self.send((from, to), content, Origin::Sent(rule), events);
        };
        let write = disk.write.as_ref();
        let is_being_written =
            write.is_some_and(|(persistent, _)| has_promised(persistent, own, &content.0));
        // Who asks again while it writes need not be told twice.
        if !disk.waiting.iter().any(|it| it.to == to && it.content.0 == content.0) {
            disk.waiting.push(PromisedMessage { to, content, rule, is_being_written });
        }
    }

    /// A server that has something new begins to write, unless it is writing.
    #[cold]
    pub(super) fn begin_to_write(&mut self, id: ServerId, events: &mut Vec<Event>) {
        if self.settings.disk_lies.contains(id) {
            return;
        }
        let (min, max) = self.disk_latency(id).unwrap_or_default();
        let own = self.nodes[id.slot()].persistent();
        let Some(disks) = &mut self.disks else { return };
        let disk = &mut disks.disks[id.slot()];
        let Some(what) = Unwritten::between(own, &disk.written).filter(|_| disk.write.is_none())
        else {
            return;
        };
        if disk.will_fail {
            return self.fail(id, events);
        }
        let done_at = self.now + min + disks.random.next_u64() % (max - min + 1);
        disk.write = Some((own.clone(), done_at));
        disk.waiting.iter_mut().for_each(|waiting| waiting.is_being_written = true);
        let answers = !disk.waiting.is_empty();
        self.log_disk(events, id, DiskNews::Writes { what, answers });
    }

    /// Ends a write: all that waited for it goes out, a leader counts its own copy, the next write begins.
    pub(super) fn finish_write(&mut self, id: ServerId, events: &mut Vec<Event>) {
        let is_slow = self.is_slow(id);
        let Some(disks) = &mut self.disks else { return };
        let disk = &mut disks.disks[id.slot()];
        let Some((persistent, _)) = disk.write.take() else { return };
        let what = Unwritten::between(&persistent, &disk.written).unwrap_or(Unwritten::Removal);
        disk.written = persistent;
        let has_all = !is_slow || disk.written == *self.nodes[id.slot()].persistent();
        let written = if is_slow { written_of(&disk.written) } else { Written::EVERYTHING };
        let (out, waiting) = std::mem::take(&mut disk.waiting)
            .into_iter()
            .partition(|waiting: &PromisedMessage| waiting.is_being_written || has_all);
        disk.waiting = waiting;
        self.log_disk(events, id, DiskNews::Wrote(what));
        for PromisedMessage { to, content, rule, .. } in out {
            self.send((id, to), content, Origin::Sent(rule), events);
        }
        self.act(id, Input::Written(written), events);
        self.put_disks_away();
    }

    /// Takes from a server's persistent state all that a crash does not leave.
    pub(super) fn lose_unwritten(
        &mut self,
        id: ServerId,
        before: &Persistent,
        events: &mut Vec<Event>,
    ) {
        let now = self.now;
        let Node::Crashed { persistent, .. } = &mut self.nodes[id.slot()] else { return };
        if let Some(disks) = &mut self.disks {
            let disk = std::mem::take(&mut disks.disks[id.slot()]);
            // Who sleeps has not heard that its disk is done.
            let done =
                disk.write.filter(|(_, done_at)| *done_at <= now).map(|(persistent, _)| persistent);
            let written = done.unwrap_or(disk.written);
            *persistent = written.after_crash(self.settings.raft.broken);
            disks.disks[id.slot()].written = persistent.clone();
        }
        let has_lost_entries = persistent.log != before.log;
        let lost = Unwritten::between(before, persistent);
        if let Some(lost) = lost.filter(|_| has_lost_entries || self.disks.is_some()) {
            self.log_disk(events, id, DiskNews::Lost(lost));
        }
        if has_lost_entries {
            self.follow_loss(id, events);
        }
    }

    /// A log that is another one than before: the checks follow it, and leaders doubt what they knew.
    fn follow_loss(&mut self, id: ServerId, events: &mut Vec<Event>) {
        self.nodes.iter_mut().filter_map(Node::server_mut).for_each(|server| server.doubt(id));
        if let Some(safety) = &mut self.safety {
            let log = &self.nodes[id.slot()].persistent().log;
            if let Err(violation) = safety.follow_lost_log(id, log) {
                self.violation.get_or_insert(violation);
                self.log(events, EventKind::Violated(violation));
            }
        }
    }

    /// A server whose write fails can't know what is on its disk, and must not promise anything any
    /// more: it stops. To try again is no way out, as the next write may be told to be done while this
    /// one never is (Rebello and others, "Can Applications Recover from fsync Failures?", 2020).
    fn fail(&mut self, id: ServerId, events: &mut Vec<Event>) {
        self.log_disk(events, id, DiskNews::Failed);
        self.stop(id, events);
    }

    fn log_disk(&self, events: &mut Vec<Event>, id: ServerId, news: DiskNews) {
        self.log(events, EventKind::Server(ServerEvent::Disk(id, news)));
    }
}

/// Faults of disks, made from outside.
impl Cluster {
    pub(super) fn set_disk(
        &mut self,
        id: ServerId,
        latency: Option<(Micros, Micros)>,
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        self.existing(id)?;
        Settings { disk_us: latency, ..self.settings }.validate()?;
        self.disk_latencies.retain(|(server, _)| *server != id);
        self.disk_latencies.extend(latency.map(|latency| (id, latency)));
        self.set_up_disks();
        self.log(events, EventKind::Operator(OperatorEvent::DiskSet(id, latency)));
        Ok(())
    }

    /// The write that is under way fails, or, if there is none, the next one.
    pub(super) fn fail_write(
        &mut self,
        id: ServerId,
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        if self.existing(id)?.is_crashed() {
            return Err(Refusal::IsCrashed(id));
        }
        if self.settings.disk_lies.contains(id) {
            return Err(Refusal::DiskLies(id));
        }
        if self.will_fail_to_write(id) {
            return Err(Refusal::WillFailToWrite(id));
        }
        let disks = Disks::new(&self.nodes, random(&self.settings, STREAM));
        let disks = self.disks.get_or_insert_with(|| Box::new(disks));
        let disk = &mut disks.disks[id.slot()];
        if disk.write.is_some() {
            self.steps += 1;
            self.fail(id, events);
            self.end_split_vote(events);
        } else {
            disk.will_fail = true;
            self.limit_own_copy(id);
            self.log_step(events, EventKind::Operator(OperatorEvent::WriteWillFail(id)));
        }
        Ok(())
    }

    /// The write that is under way is done now.
    pub(super) fn finish_write_now(
        &mut self,
        id: ServerId,
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        self.running(id)?;
        if !self.writing().any(|server| server == id) {
            return Err(Refusal::NotWriting(id));
        }
        self.happen(self.now, super::Next::Write(id), events);
        Ok(())
    }

    /// A server gets an empty disk, and starts with it if it was up.
    pub(super) fn wipe(&mut self, id: ServerId, events: &mut Vec<Event>) -> Result<(), Refusal> {
        let was_crashed = self.existing(id)?.is_crashed();
        self.steps += 1;
        if !was_crashed {
            self.stop(id, events);
        }
        self.change_node(id, Node::wiped);
        self.start_with_disk(id);
        self.follow_loss(id, events);
        self.log(events, EventKind::Operator(OperatorEvent::Wiped(id)));
        if !was_crashed {
            self.start_again(id, events);
        }
        self.end_split_vote(events);
        Ok(())
    }
}
