//! Tests that `--dir` serves only the built page.

use std::fs;

use test_support::programs::TempDir;

use crate::program::host::Host;

#[test]
fn nothing_else_in_the_served_directory_is_served_or_stops_the_host() {
    let dir = TempDir::new("secrets");
    let root = dir.0.join("site");
    fs::create_dir(&root).expect("it is writable");
    let others = ["rooms.gz", "key.p12", "id_ed25519", "notes.txt", "../outside.js"];
    for name in others.into_iter().chain(["index.html", "page-1.js"]) {
        fs::write(root.join(name), name).expect("it is writable");
    }
    let rules = ["page-1.js", "../outside.js", "pipe", "dangling", "loop"]
        .map(|name| format!("/{name}\n  A: b\n"));
    fs::write(root.join("_headers"), rules.concat()).expect("it is writable");
    #[cfg(unix)]
    {
        let made = std::process::Command::new("mkfifo").arg(root.join("pipe")).status();
        assert!(made.expect("mkfifo runs").success());
        for (target, name) in [("missing", "dangling"), (".", "loop")] {
            std::os::unix::fs::symlink(target, root.join(name)).expect("it is writable");
        }
    }
    let host = Host::in_dir(dir, &["--dir", &root.to_string_lossy()]);
    assert!(host.get("/").ends_with("index.html") && host.get("/page-1.js").ends_with("page-1.js"));
    for name in others.into_iter().chain(["pipe", "dangling", "loop", "_headers"]) {
        assert!(host.get(&format!("/{name}")).starts_with("HTTP/1.1 404"), "{name}");
    }
}
