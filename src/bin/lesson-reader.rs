//! The Markdown parser for lessons that are opened from a file.

fn main() {
    raft_workshop::lesson::reader::run();
}
