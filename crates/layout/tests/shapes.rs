//! Tests the geometry of the stage (the drawing of the cluster), the timeline, the log table, the
//! diagrams and the printed props for the role-play game.

mod shapes {
    mod diagram;
    mod labels;
    mod layouts;
    mod logs;
    mod palette;
    mod picture;
    mod props;
    mod roles;
    mod selectors;
    mod timeline;
    mod trace;

    mod stage {
        mod cards;
        mod changes;
        mod crowd;
        mod fixtures;
        mod lanes;
        mod legibility;
        mod motion;
        mod rest;
        mod retries;
        mod ring;
        mod server;
        mod timers;
        mod viewer;
    }
}
