//! End-to-end tests of the release page in Chromium.
//!
//! `cargo xtask test browser` builds and serves the page, starts ChromeDriver, and passes their
//! URLs in environment variables. Each test opens the page in its own tab, finds controls by role
//! and accessible name, and reads the cluster state from `data-*` attributes. Names and messages
//! are looked up by key (see [`catalog`]), so rewording the page does not break a test.

mod absence;
mod accessibility;
mod animation;
mod branches;
mod buttons;
mod catalog;
mod class;
mod cluster_features;
mod deferred;
mod diagram;
mod driver;
mod elections;
mod embed;
mod engines;
mod exam;
mod experiment;
mod first_minute;
mod games;
mod homework;
mod host;
mod hosting;
mod input_counts;
mod inspector;
mod joining;
mod keyboard;
mod languages;
mod layout;
mod lecture;
mod lesson_fit;
mod lessons;
mod limits;
mod logs;
mod messages;
mod narration;
mod new_cluster;
mod offline;
mod page;
mod panic;
mod pictures;
mod plan;
mod presenter;
mod props;
mod quick_clicks;
mod reload;
mod requests;
mod role_play;
mod room;
mod saved_rooms;
mod screens;
mod search;
mod seat;
mod share;
mod single_file;
mod site_copy;
mod site_server;
mod speaker;
mod speed;
mod split_vote;
mod startup;
mod steps;
mod tab;
mod talk;
mod theme;
mod timeline;
mod trace;
mod translation;
mod url;
mod web_server;
