//! From a cluster and a time to shapes: where sheets, lanes and notes lie on the stages that people
//! have, and what stands on a sheet.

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
