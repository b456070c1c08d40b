//! Tests the trace reader and checker with handwritten traces and with runs of the simulator.

mod check {
    mod cases;
    mod clocks;
    mod compare;
    mod coverage;
    mod descriptions;
    mod formats;
    mod input;
    mod lab_trace;
    mod model;
    mod mutations;
    mod operators;
    mod options;
    mod order;
    mod other_systems;
    mod patterns;
    mod restarts;
    mod rules;
    mod run;
    mod sent_messages;
    mod simulator;
    mod snapshots;
    mod stalls;
    mod states;
    mod tester;
    mod timers;
    mod unknown_names;
    mod unknown_values;
    mod verdicts;
}
