//! Bundles the built page into one HTML file that works without a server or a network.
//!
//! Every file of the build is compressed and embedded in the HTML. A script ([`SHIM`]) intercepts
//! the page's requests and answers them from the embedded files. It cannot intercept the requests
//! that the browser makes on its own, so fonts and icons become `data:` URLs, and preload links are
//! disabled.

use std::{fs, path::Path};

use anyhow::{Context, Result, ensure};
use base64::prelude::{BASE64_STANDARD, Engine};
use static_site::media_type;

use super::{compress, files::files_in, policy};
use crate::project;

/// The script that serves the embedded files.
const SHIM: &str = "static/single/files.js";

/// Returns the directory's `index.html` with all other files embedded.
///
/// # Errors
/// Fails if a file cannot be read, or the page has no `<head>` or module script.
pub fn bundle(dist: &Path) -> Result<String> {
    let html =
        fs::read_to_string(dist.join("index.html")).context("cannot read dist/index.html")?;
    let shim = fs::read_to_string(project::root().join(SHIM)).context(SHIM)?;
    ensure!(
        html.contains("<head>") && html.contains("<script type=\"module\">"),
        "dist/index.html has no <head> or no module script"
    );
    let mut page = html.replacen("<html ", "<html data-single ", 1);
    // The preload links have to stay, because the page's loader reads file names from them. Change
    // their `rel` so that the browser does not try to fetch the files.
    for kind in ["modulepreload", "preload"] {
        page = page.replace(&format!("rel=\"{kind}\""), &format!("rel=\"embedded-{kind}\""));
    }
    // Browsers do not import modules from `file:` URLs, so the shim handles imports.
    page = page.replace("import(", "embedded.module(");
    let mut files = Vec::new();
    for name in files_in(dist)?.into_iter().filter(|name| name != "index.html") {
        let bytes = fs::read(dist.join(&name)).with_context(|| name.clone())?;
        let is_inlined = inline(&mut page, &name, &bytes);
        if !is_inlined {
            let packed = BASE64_STANDARD.encode(compress::gzip(&bytes)?);
            let kind = media_type(Path::new(&name));
            files.push(format!("{name:?}:{{\"type\":{kind:?},\"packed\":{packed:?}}}"));
        }
    }
    // The embedded files and the shim can go at the end of the body. The app starts from a module
    // script, and module scripts only run once the whole document has been parsed.
    let embedded = format!(
        "<script type=\"application/json\" id=\"embedded-files\">{{{}}}</script>\n<script>{shim}</script>\n</body>",
        files.join(",\n")
    );
    let page = page.replacen("</body>", &embedded, 1);
    let csp = policy::for_single_file(&page);
    let meta = format!("<head>\n<meta http-equiv=\"Content-Security-Policy\" content=\"{csp}\">");
    Ok(page.replacen("<head>", &meta, 1))
}

/// Inlines a file as a `data:` URL wherever an icon link or a CSS `url()` refers to it. Returns
/// whether the page had any such reference.
fn inline(page: &mut String, name: &str, bytes: &[u8]) -> bool {
    let data =
        format!("data:{};base64,{}", media_type(Path::new(name)), BASE64_STANDARD.encode(bytes));
    let mut found = false;
    let mut replace = |from: String, to: String| {
        if page.contains(&from) {
            *page = page.replace(&from, &to);
            found = true;
        }
    };
    for prefix in ["", "./"] {
        replace(format!("url(\"{prefix}{name}\")"), format!("url(\"{data}\")"));
        replace(
            format!("<link rel=\"icon\" href=\"{prefix}{name}\""),
            format!("<link rel=\"icon\" href=\"{data}\""),
        );
    }
    found
}

#[cfg(test)]
mod tests {
    use std::{env, process};

    use super::*;

    #[test]
    fn the_bundle_has_no_external_references() {
        let dist = env::temp_dir().join(format!("raft-workshop-single-{}", process::id()));
        fs::create_dir_all(dist.join("texts")).expect("the temporary directory is writable");
        let page = "<!doctype html><html lang=\"en\"><head><link rel=\"preload\" href=\"f.woff2\">\
            <style>@font-face { src: url(\"f.woff2\"); }</style>\
            <link rel=\"icon\" href=\"./i.svg\"/><link rel=\"modulepreload\" href=\"./p.js\"></head>\
            <body><script type=\"module\">import('./p.js')</script></body></html>";
        for (name, text) in [
            ("index.html", page),
            ("f.woff2", "font"),
            ("i.svg", "<svg/>"),
            ("texts/ru.txt", "да"),
            ("p.js", "export {}"),
        ] {
            fs::write(dist.join(name), text).expect("the file is writable");
        }
        let single = bundle(&dist).expect("all files exist");
        fs::remove_dir_all(&dist).expect("the directory is removable");
        assert!(single.contains("url(\"data:font/woff2;base64,Zm9udA==\")"), "{single}");
        assert!(single.contains("href=\"data:image/svg+xml;base64,"), "{single}");
        assert!(single.contains("rel=\"embedded-modulepreload\" href=\"./p.js\""), "{single}");
        assert!(
            single.contains("\"texts/ru.txt\":{\"type\":\"text/plain; charset=utf-8\""),
            "{single}"
        );
        assert!(!single.contains("rel=\"preload\""), "{single}");
        assert!(single.contains("embedded.module('./p.js')"), "{single}");
        assert!(single.contains("connect-src data: blob:;"), "{single}");
    }
}
