//! The built page in a real browser, used as people use it.
//!
//! `cargo xtask test browser` builds the page, serves it, starts ChromeDriver, and tells the tests
//! where both are. Each test opens the page in a tab of its own. It finds what it uses by role and
//! accessible name, and reads the hooks that the page offers to such tools.

mod access;
mod acts;
mod address;
mod buttons;
mod changes;
mod copy;
mod deferred;
mod diagram;
mod driver;
mod elections;
mod embed;
mod exam;
mod first_minute;
mod futures;
mod games;
mod host;
mod hosting;
mod keyboard;
mod languages;
mod layout;
mod lessons;
mod limits;
mod logs;
mod new_cluster;
mod notes;
mod offline;
mod opening;
mod page;
mod plan;
mod presenter;
mod props;
mod reload;
mod requests;
mod room;
mod screens;
mod search;
mod seat;
mod share;
mod single;
mod speed;
mod split_vote;
mod steps;
mod tab;
mod tape;
mod theme;
mod trace;
mod web_server;
mod why;
