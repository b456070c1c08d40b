//! Computes the geometry of everything that the page draws, without a browser.
//!
//! Shapes are pure functions of the cluster and the virtual time. The one exception is the messages
//! on the stage, the area where the cluster is drawn. Their positions also depend on the previous
//! frame, so that they do not jump.

pub mod diagram;
mod geometry;
mod logs;
pub mod props;
pub mod qr;
mod roles;
mod stage;
pub mod timeline;

pub use geometry::{Point, Rect, Space};
pub use logs::{CellStatus, Column, LogEntry, LogRow, LogWindow, Logs};
pub use roles::{ROLES_WIDTH, RoleArrow, Roles, Transition, last_transition};
pub use stage::client::{ClientActivity, ClientRpc, client_activity};
pub use stage::lane::{CutLink, Lane, cut_links};
pub use stage::quorum::{Quorum, QuorumKind, quorums};
pub use stage::ring::{Group, Layout, sides};
pub use stage::server::{Membership, ServerView, Unwritten, Votes};
pub use stage::traffic::{Flight, Form, Scene, Traffic};
