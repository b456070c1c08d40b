//! The view of a trace that another implementation wrote; in a worker, its reader.

fn main() {
    raft_workshop::trace::run();
}
