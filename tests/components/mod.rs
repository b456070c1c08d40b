//! Renders the components to HTML without a browser and checks their roles, names, attributes and
//! text.

mod render;
mod states;

mod app;
mod button;
mod card;
mod changes;
mod clock;
mod controls;
mod detours;
mod diagram;
mod exam;
mod handout;
mod header;
mod inspector;
mod lesson;
mod logs;
mod menu;
mod message;
mod panel;
mod presenter;
mod props;
mod readme;
mod rerendering;
mod safety;
mod search;
mod seat;
mod share;
mod stage;
mod step_inspector;
mod talk;
mod timeline;
mod timers;
mod untrusted;
mod walkthrough;
