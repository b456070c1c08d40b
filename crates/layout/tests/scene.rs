//! Tests of the geometry of the stage, the timeline, the log table, the diagrams and the props.

mod scene {
    mod tables;

    mod changes;
    mod cuts;
    mod diagram;
    mod flow;
    mod hold;
    mod lanes;
    mod layout;
    mod legible;
    mod logs;
    mod palette;
    mod props;
    mod roles;
    mod sheet;
    mod tape;
    mod trace;
}
