//! Computes the geometry of everything that the web app draws. This crate does not need a browser.
//!
//! Shapes are pure functions of the cluster and the virtual time, with one exception. On the stage
//! (the area where the cluster is drawn), a message's position also depends on where it was in the
//! previous frame. This keeps messages from jumping.

mod card_log;
mod cell;
pub mod diagram;
mod geometry;
mod logs;
pub mod picture;
pub mod props;
pub mod qr;
mod roles;
mod stage;
pub mod timeline;

pub use card_log::{CardColumns, CardLog};
pub use cell::{CellText, USUAL_LENGTH, short_value, shortened, text_length, value_width};
pub use geometry::{Point, Rect, Size, Space};
pub use logs::{CellStatus, Column, LogEntry, LogRow, LogWindow, Logs};
pub use roles::{ROLES_WIDTH, RoleArrow, Roles, Transition, last_transition, role_members};
pub use stage::client::{ClientActivity, ClientRpc, latest_client_activity};
pub use stage::contest::{Contest, outdated_leaders};
pub use stage::face::{
    HEARTBEAT, LabeledMessage, MAX_CARD_ENTRIES, card_cell_length, stack_symbol, text_width,
};
pub use stage::flight::{Delivery, Flight, Form, Pose};
pub use stage::lane::{CutLink, Lane, cut_links};
pub use stage::quorum::{Quorum, QuorumKind, quorums, side_label};
pub use stage::request::{ClientTraffic, RequestEffects};
pub use stage::ring::{Group, Layout, sides};
pub use stage::server::{Membership, ServerView, Unwritten};
pub use stage::tags::state_tags;
pub use stage::tally::{CardDetail, Copies, CopiesState, Tally, vote_text};
pub use stage::timers::{TimerDetail, TimerLabel, TimerView, time_left_text};
pub use stage::traffic::{Emphasis, Scene, Traffic};
pub use stage::weight::{Weight, weights};
