//! Computes the geometry of everything that the page draws, without a browser.
//!
//! Every shape is a pure function of the cluster and the virtual time, so pausing, stepping and
//! stepping back always show the exact same picture for the same moment.

mod client;
mod cuts;
pub mod diagram;
mod geometry;
mod layout;
mod logs;
mod note_view;
mod notes;
mod passing;
pub mod props;
pub mod qr;
mod rings;
mod roles;
mod sheet;
mod spot;
mod spread;
pub mod tape;

pub use client::{CLIENT_US, ClientNews, ClientSpeech, client_news, legend_spot, still_spot};
pub use cuts::{CutLink, cut_links};
pub use geometry::{Point, Rect, Space};
pub use layout::{Lane, Layout, Lettering};
pub use logs::{CellStatus, Column, ConflictFate, LogEntry, LogRow, LogWindow, Logs};
pub use note_view::NoteView;
pub use notes::{PIECES_US, Pieces, Placed, Showing, Size, Widths, place, routes};
pub use rings::{Ring, RingKind, rings};
pub use roles::{ROLES_WIDTH, RoleArrow, Roles, Transition, last_transition};
pub use sheet::{CELLS, Cell, Changes, Membership, Pencil, Pip, Sheet};
