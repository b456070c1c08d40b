//! Serves the web app's static files.

use axum::body::Body;
use axum::http::header::{ACCEPT_ENCODING, CONTENT_TYPE};
use axum::http::{HeaderMap, HeaderValue, Response, StatusCode};
use static_site::{Site, SiteFile};

/// The notice shown when the binary was built without the web app.
pub const NO_APP: &str = "This binary does not include the web app, so it serves rooms only. Use a \
                          release build, or run `cargo xtask dist` and pass `--dir dist`.";

/// The response header that gives the web app the address to use in links.
const ADDRESS_HEADER: &str = "raft-workshop-address";

/// The web app's files.
pub struct Files {
    site: Site,
    address: Option<HeaderValue>,
}

impl Files {
    /// Creates a file server for `site`. If known, `address` is the URL that other devices use to
    /// reach the site.
    pub fn new(site: Site, address: Option<&str>) -> Self {
        Self { site, address: address.and_then(|address| address.parse().ok()) }
    }

    /// Returns the response to a request for `path`.
    pub fn respond(&self, path: &str, headers: &HeaderMap) -> Response<Body> {
        let encodings = headers.get(ACCEPT_ENCODING).and_then(|value| value.to_str().ok());
        let mut response = match self.site.get(path, encodings.unwrap_or_default()) {
            Some(file) => file_response(&file),
            None if self.site.has_page() => {
                error_response(StatusCode::NOT_FOUND, "File not found.")
            }
            None => error_response(StatusCode::NOT_FOUND, NO_APP),
        };
        if let Some(address) = &self.address {
            response.headers_mut().insert(ADDRESS_HEADER, address.clone());
        }
        response
    }
}

fn file_response(file: &SiteFile) -> Response<Body> {
    let response = Response::builder();
    let response = file
        .headers
        .iter()
        .fold(response, |response, (name, value)| response.header(*name, *value));
    response.body(file.body.into()).unwrap_or_else(|_| {
        error_response(
            StatusCode::NOT_FOUND,
            "The _headers file has an invalid header for this path.",
        )
    })
}

/// Returns a plain-text error response.
pub fn error_response(status: StatusCode, text: &'static str) -> Response<Body> {
    let mut response = Response::new(Body::from(text));
    *response.status_mut() = status;
    let plain = HeaderValue::from_static("text/plain; charset=utf-8");
    response.headers_mut().insert(CONTENT_TYPE, plain);
    response
}
