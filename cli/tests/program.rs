//! The program as it is called: what it prints, where, and how it ends.

mod program {
    mod call;

    mod check;
    mod completions;
    #[cfg(unix)]
    mod docs;
    mod host;
    mod hosts;
    mod long;
    mod mistakes;
    mod play;
    mod search;
    mod serve;
    mod trace;
}
