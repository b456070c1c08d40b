//! Tests of the geometry of the stage, the timeline, the log table, the diagrams and the props.

mod shapes {
    mod diagram;
    mod logs;
    mod palette;
    mod props;
    mod roles;
    mod timeline;
    mod trace;

    mod stage {
        mod changes;
        mod cuts;
        mod flow;
        mod hold;
        mod lanes;
        mod layout;
        mod legible;
        mod sheet;
        mod tables;
    }
}
