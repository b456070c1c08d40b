//! Builds the response for one file: picks the best encoding that the client accepts, and adds the
//! headers.

use std::path::Path;

use crate::headers::SiteHeaders;
use crate::media::media_type;

/// The file that is served for a directory.
pub const INDEX: &str = "index.html";

/// The supported `Content-Encoding` values, in order of preference. Each is paired with the file
/// name suffix of copies that are precompressed in that format.
pub const CODINGS: [(&str, &str); 2] = [("br", ".br"), ("gzip", ".gz")];

/// The response for one file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SiteFile<'a, Body = &'static [u8]> {
    /// The response headers.
    pub headers: Vec<(&'a str, &'a str)>,
    /// The content, compressed if there is a `Content-Encoding` header.
    pub body: Body,
}

/// Builds the response for the file `name`, preferring a precompressed copy that the client
/// accepts. `read` returns the content of a file if it exists.
pub fn respond<'a, Body>(
    name: &str,
    accept_encoding: &str,
    site_headers: &'a SiteHeaders,
    read: impl Fn(&str) -> Option<Body>,
) -> Option<SiteFile<'a, Body>> {
    let uncompressed = read(name)?;
    let mut headers = vec![("Content-Type", media_type(Path::new(name)))];
    headers.extend(site_headers.for_file(name));
    headers.push(("Vary", "Accept-Encoding"));
    let compressed = CODINGS
        .into_iter()
        .filter(|(coding, _)| accepts(accept_encoding, coding))
        .find_map(|(coding, suffix)| Some((coding, read(&format!("{name}{suffix}"))?)));
    let Some((coding, body)) = compressed else {
        return Some(SiteFile { headers, body: uncompressed });
    };
    headers.push(("Content-Encoding", coding));
    Some(SiteFile { headers, body })
}

/// Returns whether an `Accept-Encoding` value allows the given content encoding, such as `gzip`.
pub fn accepts(accept_encoding: &str, coding: &str) -> bool {
    accept_encoding.split(',').any(|item| {
        let mut parts = item.split(';').map(str::trim);
        let is_zero_weight = |parameter: &str| {
            let (name, value) = parameter.split_once('=').unwrap_or_default();
            name.trim().eq_ignore_ascii_case("q") && value.trim().parse() == Ok(0.0_f32)
        };
        parts.next().is_some_and(|it| it.eq_ignore_ascii_case(coding)) && !parts.any(is_zero_weight)
    })
}
