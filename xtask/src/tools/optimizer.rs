//! Shrinks WebAssembly modules with `wasm-opt`, if it is available. It is optional because we
//! install it from npm, and the build should also work on a machine without Node.js.

use std::{env, fs, path::Path};

use anyhow::{Context, Result};

use super::{NODE, Need, WASM_OPT, toolbox::Toolbox};
use crate::shell;

/// The size of a module's header, which consists of the magic number and the version.
const HEADER_BYTES: usize = 8;

/// The first bytes of the custom section that holds the function names.
const NAME_SECTION: &[u8] = b"\x04name";

/// The options of `wasm-opt`. They aim at the compressed size: similar functions compress well if they
/// are neighbors, and better than one function with more parameters.
const PASSES: [&str; 3] =
    ["-Oz", "--skip-pass=merge-similar-functions", "--reorder-functions-by-name"];

/// The environment variable that turns `wasm-opt` off. It reaches Trunk's hook.
pub const SKIP_VARIABLE: &str = "RAFT_WORKSHOP_NO_WASM_OPT";

/// The optimizer in use: `wasm-opt`, or else a fallback that only removes function names.
pub struct Optimizer(Option<Toolbox>);

impl Optimizer {
    /// Looks for `wasm-opt` unless [`SKIP_VARIABLE`] is set, and installs it if it is missing and npm is
    /// available. Never installs Node.js.
    pub fn find() -> Self {
        let is_obtainable = env::var_os(SKIP_VARIABLE).is_none()
            && (NODE.find().is_some() || WASM_OPT.is_available());
        let toolbox = is_obtainable.then(|| Toolbox::with(&[Need::Tool(&WASM_OPT)]));
        Self(toolbox.and_then(|it| it.inspect_err(|error| say!("warning: {error:#}")).ok()))
    }

    /// Returns whether `wasm-opt` was found.
    pub fn has_wasm_opt(&self) -> bool {
        self.0.is_some()
    }

    /// Reads the module at `from` and writes a smaller version at `to`. The two paths may be equal.
    ///
    /// # Errors
    /// Fails if the module is invalid, or cannot be read or written.
    pub fn shrink(&self, from: &Path, to: &Path, flags: &[&str]) -> Result<()> {
        if let Some(toolbox) = &self.0 {
            let mut command = toolbox.command("wasm-opt");
            return shell::run(command.args(PASSES).args(flags).arg(from).arg("-o").arg(to));
        }
        let module = fs::read(from).with_context(|| format!("cannot read {}", from.display()))?;
        let module = without_names(&module)
            .with_context(|| format!("{} is not a WebAssembly module", from.display()))?;
        fs::write(to, module).with_context(|| format!("cannot write {}", to.display()))
    }
}

/// Returns the module without its name section, or `None` if the module is truncated.
fn without_names(module: &[u8]) -> Option<Vec<u8>> {
    let (header, mut rest) = module.split_at_checked(HEADER_BYTES)?;
    let mut stripped = header.to_vec();
    while let Some((&id, after_id)) = rest.split_first() {
        // The section's size is in LEB128: seven bits per byte, least significant first.
        let size_len = after_id.iter().position(|byte| byte & 0x80 == 0)? + 1;
        let size =
            after_id[..size_len].iter().rfold(0, |size, byte| size << 7 | usize::from(byte & 0x7f));
        let (section, next) = rest.split_at_checked((1 + size_len).checked_add(size)?)?;
        if id != 0 || !section[1 + size_len..].starts_with(NAME_SECTION) {
            stripped.extend(section);
        }
        rest = next;
    }
    Some(stripped)
}

#[cfg(test)]
mod tests {
    use test_support::programs::TempDir;

    use super::*;

    #[test]
    fn without_wasm_opt_only_the_names_are_removed() -> Result<()> {
        let header = b"\0asm\x01\0\0\0".as_slice();
        let code = [&[10, 0x80, 1][..], &[7; 128]].concat();
        let (names, other) = (b"\0\x07\x04name\x01\0".as_slice(), b"\0\x03\x02id".as_slice());
        let dir = TempDir::new("optimizer");
        let path = dir.0.join("a.wasm");
        fs::write(&path, [header, &code, names, other].concat())?;
        Optimizer(None).shrink(&path, &path, &[])?;
        assert_eq!(fs::read(&path)?, [header, &code, other].concat());
        assert_eq!(without_names(&[header, &code[..20]].concat()), None);
        Ok(())
    }
}
