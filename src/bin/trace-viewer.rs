//! The viewer for traces from other Raft implementations. The same binary also runs in a web
//! worker, where it parses the traces.

fn main() {
    raft_workshop::trace_viewer::run();
}
