//! Tests that `--dir` serves no room store and no private key.

use std::fs;

use test_support::programs::TempDir;

use crate::program::host::Host;

#[test]
fn no_store_or_key_in_the_served_directory_is_served() {
    let dir = TempDir::new("secrets");
    let root = dir.0.clone();
    let write =
        |name: &str, bytes: &[u8]| fs::write(root.join(name), bytes).expect("it is writable");
    write("index.html", b"<p>hello</p>");
    write("key.txt", b"A note.\n-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n");
    let mut host = Host::in_dir(dir, &["--dir", &root.to_string_lossy()]);
    host.open_room();
    host.kill();
    write("backup.bin", &fs::read(host.store()).expect("the store is readable"));
    write("rooms.rewrite", b"the part of a copy that was written before a crash");
    #[cfg(unix)]
    std::os::unix::fs::symlink(root.join("rooms.rewrite"), root.join("link"))
        .expect("it is writable");
    host.restart();
    assert!(host.get("/").starts_with("HTTP/1.1 200"));
    for name in ["rooms", "rooms.rewrite", "backup.bin", "link", "key.txt"] {
        assert!(host.get(&format!("/{name}")).starts_with("HTTP/1.1 404"), "{name}");
    }
}
