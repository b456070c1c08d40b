//! Checks that no manifest turns off tests that exist. Crates without unit tests or doc tests turn
//! them off, because even an empty test binary takes time to build.

use std::fs;
use std::path::Path;

fn sources(dir: &Path) -> String {
    let paths = fs::read_dir(dir).expect("the folder can be read").flatten().map(|it| it.path());
    let read = |path: &Path| fs::read_to_string(path).unwrap_or_default();
    paths.map(|path| if path.is_dir() { sources(&path) } else { read(&path) }).collect()
}

fn has_doc_tests(source: &str) -> bool {
    let fences = source.lines().filter_map(|line| {
        let line = line.trim_start();
        line.strip_prefix("/// ```").or_else(|| line.strip_prefix("//! ```"))
    });
    fences.step_by(2).any(|language| language != "text")
}

#[test]
fn no_test_is_turned_off() {
    for package in tidy::packages() {
        let path = package.join("Cargo.toml");
        let manifest = fs::read_to_string(&path).expect("the manifest can be read");
        let header = if package.join("src/lib.rs").exists() { "[lib]" } else { "[[bin]]" };
        let Some(target) = manifest.split("\n\n").find(|it| it.contains(header)) else { continue };
        let source = sources(&package.join("src"));
        for (setting, has_tests) in [
            ("test = false", source.contains("#[test]")),
            ("doctest = false", has_doc_tests(&source)),
        ] {
            if target.lines().any(|line| line == setting) {
                assert!(!has_tests, "remove `{setting}` from {}", path.display());
            }
        }
    }
}
