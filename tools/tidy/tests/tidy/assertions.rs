//! Checks that the tests run every `debug_assert!`, because their profile turns them on per package.

use std::fs;

use super::seeds::files;

#[test]
fn the_test_profile_enables_every_debug_assertion() -> std::io::Result<()> {
    let workspace = include_str!("../../../../Cargo.toml");
    let (_, overrides) = workspace.split_once("[profile.test.package]").expect("it has overrides");
    let mut count = 0;
    for package in tidy::packages() {
        let has_assertion =
            |path| fs::read_to_string(path).is_ok_and(|source| source.contains("debug_assert"));
        if files(&package.join("src")).into_iter().any(has_assertion) {
            let manifest = fs::read_to_string(package.join("Cargo.toml"))?;
            let name = manifest.lines().find_map(|line| line.strip_prefix("name = "));
            let name = name.expect("the package has a name").trim_matches('"');
            let line = overrides.lines().find(|line| line.starts_with(&format!("{name} = ")));
            assert!(
                line.is_some_and(|line| line.contains("debug-assertions = true")),
                "set `debug-assertions = true` for {name} in [profile.test.package]"
            );
            count += 1;
        }
    }
    assert!(count > 0, "found no debug assertion");
    Ok(())
}
