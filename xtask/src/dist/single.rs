//! The built page as one HTML file that opens by a double-click: no server, no network.
//!
//! It works on whatever lies in the folder: each file goes into the page, compressed, and a script
//! ([`SHIM`]) gives it to whoever asks for it by its relative address. What the browser itself would
//! fetch, before any script can step in, is written into the page as `data:` addresses or taken out.

use std::{fs, path::Path};

use anyhow::{Context, Result, ensure};
use base64::prelude::{BASE64_STANDARD, Engine};
use static_site::media_type;

use super::{files::files_in, pack, policy};
use crate::project;

/// The script that gives out the files, see there.
const SHIM: &str = "static/single/files.js";

/// Puts all that lies in the folder into its `index.html`, which is returned.
///
/// # Errors
/// When a file cannot be read, or the page has no head or body to put something into.
pub fn bundle(dist: &Path) -> Result<String> {
    let html = fs::read_to_string(dist.join("index.html")).context("there is no built page")?;
    let shim = fs::read_to_string(project::root().join(SHIM)).context(SHIM)?;
    ensure!(
        html.contains("<head>") && html.contains("<script type=\"module\">"),
        "no page as expected"
    );
    let mut page = html.replacen("<html ", "<html data-single ", 1);
    // Kept as a note of where the program is; nothing is fetched for it.
    for kind in ["modulepreload", "preload"] {
        page = page.replace(&format!("rel=\"{kind}\""), &format!("rel=\"embedded-{kind}\""));
    }
    // A browser imports nothing from beside a file; the script does it instead.
    page = page.replace("import(", "embedded.module(");
    let mut files = Vec::new();
    for name in files_in(dist)?.into_iter().filter(|name| name != "index.html") {
        let bytes = fs::read(dist.join(&name)).with_context(|| name.clone())?;
        let is_inlined = inline(&mut page, &name, &bytes);
        if !is_inlined {
            let packed = BASE64_STANDARD.encode(pack::gzip(&bytes)?);
            let kind = media_type(Path::new(&name));
            files.push(format!("{name:?}:{{\"type\":{kind:?},\"packed\":{packed:?}}}"));
        }
    }
    // The program is loaded by a module, which runs when the whole page is read: after these.
    let carried = format!(
        "<script type=\"application/json\" id=\"embedded-files\">{{{}}}</script>\n<script>{shim}</script>\n</body>",
        files.join(",\n")
    );
    let page = page.replacen("</body>", &carried, 1);
    let rule = policy::for_single(&page);
    let meta = format!("<head>\n<meta http-equiv=\"Content-Security-Policy\" content=\"{rule}\">");
    Ok(page.replacen("<head>", &meta, 1))
}

/// Writes a file into the page where the browser would ask for it by itself: pictures in links and
/// fonts in styles. Whether there was such a place.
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
    for before in ["", "./"] {
        replace(format!("url(\"{before}{name}\")"), format!("url(\"{data}\")"));
        replace(
            format!("<link rel=\"icon\" href=\"{before}{name}\""),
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
    fn nothing_is_left_that_the_browser_would_fetch() {
        let dist = env::temp_dir().join(format!("raft-workshop-single-{}", process::id()));
        fs::create_dir_all(dist.join("texts")).expect("a temporary folder can be made");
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
            fs::write(dist.join(name), text).expect("it can be written");
        }
        let single = bundle(&dist).expect("all files are there");
        fs::remove_dir_all(&dist).expect("what we made can be removed");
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
