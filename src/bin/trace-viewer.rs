//! The viewer for traces of other Raft implementations. In a worker, the same binary parses them.

fn main() {
    raft_workshop::trace::run();
}
