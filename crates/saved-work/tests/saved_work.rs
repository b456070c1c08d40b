//! Tests that no tab, reload or lack of room loses a learner's work.

mod work {
    mod browser;

    mod custom;
    mod files;
    mod lessons;
    mod model;
    mod releases;
    mod rooms;
    mod runs;
    mod tabs;
    mod talks;
}
