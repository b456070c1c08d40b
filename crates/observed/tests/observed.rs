//! Tests the trace reader and checker with handwritten traces and with runs of the simulator.

mod observed {
    mod clocks;
    mod compare;
    mod descriptions;
    mod formats;
    mod options;
    mod other_systems;
    mod patterns;
    mod rules;
    mod run;
    mod simulator;
    mod states;
    mod timers;
}
