//! Tidies a script produced by the model checker. We add `drop` lines for the messages that the
//! script never uses, because they would otherwise pile up on screen during playback.

use cluster::{Cluster, EnvelopeId, EventKind, NetworkEvent};
use script::{Instruction, MessageFilter, MessageOp, Runner, Selector};

/// The minimum number of unused messages that a `drop` line in the middle of a script must remove.
const MIN_BATCH: usize = 5;

/// Returns the script with extra lines that drop its unused messages. If the script continues from
/// an existing cluster instead of creating one, pass that cluster as `start`.
///
/// The script is returned unchanged if the drops would affect its outcome, for example because the
/// search goal requires a message to be in flight.
#[must_use]
pub fn drop_unused_messages(script: &str, start: Option<&Cluster>) -> String {
    let cleaned = || {
        let original = Replay::of(script, start)?;
        let cleaned = insert_drops(script, start, &original)?;
        let end = Replay::of(&cleaned, start)?.end;
        let is_same =
            end.nodes() == original.end.nodes() && end.violation() == original.end.violation();
        is_same.then_some(cleaned)
    };
    cleaned().unwrap_or_else(|| script.to_owned())
}

/// The result of running a script to its end.
struct Replay {
    end: Cluster,
    /// The messages that the script never delivered, dropped or duplicated.
    unused: Vec<EnvelopeId>,
    /// The line number of the last script line that caused an event.
    last_line: usize,
}

impl Replay {
    /// Runs a script. Returns `None` if any of its lines fails.
    fn of(script: &str, start: Option<&Cluster>) -> Option<Self> {
        let mut runner = runner(start);
        let (mut events, mut last_line) = (Vec::new(), 0);
        for line in &script::parse(script).ok()?.lines {
            let before = events.len();
            runner.run_line(line, &mut events).ok()?;
            if events.len() > before {
                last_line = line.number;
            }
        }
        let end = runner.into_cluster();
        let mut unused: Vec<EnvelopeId> =
            end.network().envelopes().iter().map(|it| it.id).collect();
        for event in &events {
            if let EventKind::Network(NetworkEvent::Duplicated(original, _)) = event.kind {
                unused.retain(|&id| id != original);
            }
        }
        Some(Self { end, unused, last_line })
    }
}

fn runner(start: Option<&Cluster>) -> Runner {
    let mut runner = Runner::new();
    if let Some(start) = start {
        runner.adopt(start.clone());
    }
    runner
}

/// Inserts `drop` lines that remove unused messages in batches. The leftover messages are dropped
/// just before the last line that causes an event. We cannot drop them later, because that line may
/// violate a safety property, and the cluster accepts no commands after a violation.
fn insert_drops(script: &str, start: Option<&Cluster>, replay: &Replay) -> Option<String> {
    let mut runner = runner(start);
    let mut lines = script::parse(script).ok()?.lines.into_iter().peekable();
    let (mut cleaned, mut events) = (String::new(), Vec::new());
    for (number, text) in (1..).zip(script.lines()) {
        if let Some(line) = lines.next_if(|line| line.number == number) {
            let is_action =
                !line.command.is_setup() && !matches!(line.command, Instruction::Expect(_));
            let min_batch = if number == replay.last_line { 1 } else { MIN_BATCH };
            while is_action && let Some(batch) = largest_batch(&runner, &replay.unused, min_batch) {
                let drop = Instruction::Notes(MessageOp::Drop, batch);
                runner.run(&drop, &mut events).ok()?;
                cleaned += &(drop.to_string() + "\n");
            }
            runner.run_line(&line, &mut events).ok()?;
        }
        cleaned += text;
        cleaned.push('\n');
    }
    Some(cleaned)
}

/// Returns the selector that matches the most unused messages without matching any other message.
/// Returns `None` if it would match fewer than `min_batch` messages.
fn largest_batch(runner: &Runner, unused: &[EnvelopeId], min_batch: usize) -> Option<Selector> {
    let in_flight = runner.cluster().network().envelopes().iter();
    let selectors = in_flight.filter(|it| unused.contains(&it.id)).flat_map(|it| {
        let (from, to, kind) = (Some(it.from), Some(it.to), Some(it.message.kind()));
        let matching = |from, to, kind| Selector::Matching(MessageFilter { from, to, kind });
        // `max_by_key` breaks ties in favor of the last item, so list the most readable selector
        // last.
        [
            Selector::Number(it.id),
            matching(from, None, kind),
            matching(None, to, kind),
            matching(from, None, None),
            matching(None, to, None),
            matching(None, None, kind),
            matching(None, None, None),
        ]
    });
    let batches = selectors.filter_map(|selector| {
        let selected = runner.select(&selector).ok()?;
        let is_batch = selected.len() >= min_batch && selected.iter().all(|id| unused.contains(id));
        is_batch.then_some((selected.len(), selector))
    });
    batches.max_by_key(|batch| batch.0).map(|batch| batch.1)
}
