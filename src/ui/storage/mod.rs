//! The page's only access to the browser's storage. The [`saved_work`] crate has the rules.
//!
//! | Data | Access | If there is no room |
//! | --- | --- | --- |
//! | A learner's or a teacher's work | [`homework`] | It displaces saved runs, or else the page shows a warning. |
//! | Talks | [`saved_work::talks`] | The same. |
//! | Saved runs | [`saved_work::runs`] | The autosave shows a notice. |
//! | The results of rooms | [`saved_work::rooms`] | They displace saved runs, or else the Room panel offers the CSV. |
//! | Memberships and log patterns | [`saved_work::runs::set_displacing`] | It displaces saved runs, or else it lasts for this visit. |
//! | Preferences | [`Preference`] | It lasts for this visit. |
//! | The state of one tab | [`KeptText`](super::kept_text::KeptText) | It lasts until a reload. |

mod area;
pub(crate) mod homework;

pub(crate) use self::area::{Area, Preference};
