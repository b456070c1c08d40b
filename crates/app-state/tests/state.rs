//! Tests of the app state and of every action that changes it, without a browser.

mod state {
    mod changed_lessons;
    mod class;
    mod page;

    mod activities;
    mod animation;
    mod attachments;
    mod attendance;
    mod ballots;
    mod clock;
    mod controls;
    mod cut_links;
    mod demonstrations;
    mod explanations;
    mod goals;
    mod hold;
    mod homework;
    mod interface;
    mod keys;
    mod lesson;
    mod lesson_tasks;
    mod limits;
    mod next_message;
    mod pace;
    mod partitions;
    mod phone_captions;
    mod plan;
    mod questions;
    mod random;
    mod requests;
    mod room;
    mod room_lessons;
    mod script;
    mod script_playback;
    mod seat;
    mod session;
    mod slips;
    mod start;
    mod steps;
    mod stored_stage;
    mod story;
    mod talk;
    mod toolbar_tasks;
    mod travel;
    mod two_pages;
    mod undo;
    mod url_parameters;
}
