//! Computes the geometry of everything that the page draws, without a browser.
//!
//! Every shape is a pure function of the cluster and the virtual time, so pausing, stepping and
//! stepping back always show the exact same picture for the same moment.

pub mod diagram;
mod geometry;
mod logs;
pub mod props;
pub mod qr;
mod roles;
mod stage;
pub mod timeline;

pub use geometry::{Point, Rect, Space};
pub use logs::{CellStatus, Column, ConflictFate, LogEntry, LogRow, LogWindow, Logs};
pub use roles::{ROLES_WIDTH, RoleArrow, Roles, Transition, last_transition};
pub use stage::client::{
    CLIENT_US, ClientNews, ClientSpeech, client_news, legend_spot, still_spot,
};
pub use stage::cuts::{CutLink, cut_links};
pub use stage::layout::{Lane, Layout, Lettering};
pub use stage::note_view::NoteView;
pub use stage::notes::{PIECES_US, Pieces, Placed, Showing, Size, Widths, place, routes};
pub use stage::rings::{Ring, RingKind, rings};
pub use stage::sheet::{CELLS, Cell, Changes, Membership, Pencil, Pip, Sheet};
