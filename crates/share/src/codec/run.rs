//! The binary encoding of a *run*: the settings and timed commands that define a simulation. This
//! module also encodes the run's display state and name.

use std::rc::Rc;

use cluster::MAX_TIME_US;
use cluster::history::{MAX_COMMANDS, MAX_STEPS, Run};
use raft::Micros;
use script::{MAX_NAME_BYTES, SceneView, View};

use super::action::ActionCodec;
use super::bytes::{ByteReader, ByteWriter};
use super::settings::{read_settings, write_settings};
use super::start::{read_start, write_start};
use super::values::MODES;
use crate::saved::{Shown, truncate_name};

/// Whether a format version can hold a starting state.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum StartSupport {
    /// Every run starts with a fresh cluster.
    FreshOnly,
    /// Each run has an optional starting state.
    Optional,
}

/// Encodes a run.
///
/// # Errors
/// Returns the 1-based index of the first command that cannot be encoded.
pub(crate) fn write_run(
    out: &mut ByteWriter,
    run: &Run,
    start_support: StartSupport,
) -> Result<(), usize> {
    write_settings(out, &run.settings);
    if start_support == StartSupport::Optional {
        out.optional(run.start.as_deref(), write_start);
    }
    out.number(run.steps);
    out.number(run.commands.len() as u64);
    let mut codec = ActionCodec::new(run.settings);
    for (number, action) in (1_usize..).zip(&run.commands) {
        codec.write(out, action).ok_or(number)?;
    }
    Ok(())
}

pub(crate) fn read_run(bytes: &mut ByteReader<'_>, start_support: StartSupport) -> Option<Run> {
    let settings = read_settings(bytes)?;
    let start = match start_support {
        StartSupport::FreshOnly => None,
        StartSupport::Optional => {
            bytes.optional(|bytes| read_start(bytes, &settings).map(Rc::new))?
        }
    };
    let steps = bytes.number_up_to(MAX_STEPS)?;
    let count = bytes.count(MAX_COMMANDS)?;
    let mut codec = ActionCodec::new(settings);
    let actions = (0..count).map(|_| codec.read(bytes)).collect::<Option<_>>()?;
    Some(Run { settings, start, commands: actions, steps })
}

pub(crate) fn write_display_state(out: &mut ByteWriter, shown: &Shown) {
    write_position(out, shown.position, shown.at);
    let mode = MODES.iter().position(|mode| *mode == shown.mode).unwrap_or(0);
    out.byte((view_index(shown.view) * MODES.len() + mode) as u8);
}

/// Returns a view's code. Those without the role diagram and with the side column come first.
pub(crate) fn view_index(view: SceneView) -> usize {
    let main = View::ALL.iter().position(|known| *known == view.main).unwrap_or(0);
    let options = usize::from(view.shows_roles) + 2 * usize::from(view.is_wide);
    options * View::ALL.len() + main
}

pub(crate) fn view_at(index: usize) -> Option<SceneView> {
    let (options, main) = (index / View::ALL.len(), View::ALL[index % View::ALL.len()]);
    (options < 4).then_some(SceneView { main, shows_roles: options % 2 == 1, is_wide: options > 1 })
}

/// Reads a run's display state: the position, time, clock mode and view in which it was shown.
/// `steps` is the length of the run.
pub(crate) fn read_display_state(bytes: &mut ByteReader<'_>, steps: u64) -> Option<Shown> {
    let (position, at) = read_position(bytes, steps)?;
    let view_and_mode = usize::from(bytes.byte()?);
    let (view, mode) = (view_at(view_and_mode / MODES.len())?, MODES[view_and_mode % MODES.len()]);
    Some(Shown { position, at, mode, view })
}

pub(crate) fn write_position(out: &mut ByteWriter, position: u64, at: Micros) {
    out.number(position);
    out.number(at);
}

pub(crate) fn read_position(bytes: &mut ByteReader<'_>, steps: u64) -> Option<(u64, Micros)> {
    Some((bytes.number_up_to(steps)?, bytes.number_up_to(MAX_TIME_US)?))
}

/// Writes a name. A missing name is written as an empty one.
pub(crate) fn write_name(out: &mut ByteWriter, name: Option<&str>) {
    out.bytes(truncate_name(name.unwrap_or_default()).as_bytes());
}

pub(crate) fn read_name<'a>(bytes: &mut ByteReader<'a>) -> Option<Option<&'a str>> {
    bytes.text(MAX_NAME_BYTES).map(|name| Some(name).filter(|name| !name.is_empty()))
}
