//! Sends the files of the page.

use std::sync::Arc;

use axum::body::Body;
use axum::extract::State;
use axum::http::header::{ACCEPT_ENCODING, CONTENT_TYPE};
use axum::http::{HeaderMap, HeaderValue, Response, StatusCode, Uri};
use static_site::{Site, SiteFile};

/// The text shown when the program serves rooms but has no page.
pub const MISSING: &str = "There is no page in this program, only rooms. `cargo xtask dist` builds one; then \
                           `raft-workshop serve --dir dist` serves it.";

/// Sends the file at this address.
pub async fn send(
    State(site): State<Arc<Site>>,
    address: Uri,
    headers: HeaderMap,
) -> Response<Body> {
    let accepted = headers.get(ACCEPT_ENCODING).and_then(|value| value.to_str().ok());
    match site.get(address.path(), accepted.unwrap_or_default()) {
        Some(file) => with_headers(&file),
        None if site.has_page() => sentence("There is no such file."),
        None => sentence(MISSING),
    }
}

fn with_headers(file: &SiteFile) -> Response<Body> {
    let response = Response::builder();
    let response = file
        .headers
        .iter()
        .fold(response, |response, (name, value)| response.header(*name, *value));
    // Only a file `_headers` that nobody wrote could have a header that is none.
    response.body(file.body.into()).unwrap_or_else(|_| sentence("This file has a wrong header."))
}

fn sentence(text: &'static str) -> Response<Body> {
    let mut response = Response::new(Body::from(text));
    *response.status_mut() = StatusCode::NOT_FOUND;
    let plain = HeaderValue::from_static("text/plain; charset=utf-8");
    response.headers_mut().insert(CONTENT_TYPE, plain);
    response
}
