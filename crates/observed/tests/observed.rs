//! Traces that break a rule, each found at its line, and runs of our own cluster, which break none.

mod observed {
    mod by_hand;
    mod clocks;
    mod compare;
    mod described;
    mod formats;
    mod options;
    mod others;
    mod own_runs;
    mod possible;
    mod run;
    mod timers;
    mod words;
}
