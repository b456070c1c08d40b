//! Accepts connections and routes their HTTP requests.
//!
//! We use `hyper` directly because it needs a timer to close idle connections, and `axum::serve`
//! does not give it one.

use std::net::IpAddr;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use std::{fs, future};

use anyhow::{Context, Result};
use axum::serve::Listener;
use hyper::Request;
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::TcpListener;
use tokio::time;
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::ServerConfig;
use tokio_rustls::rustls::crypto::ring;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer};

use super::files::Files;
use super::websocket;
use crate::input::read_error;
use crate::serve::host::HostHandle;

const TLS_HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(10);

/// The time allowed for a request's headers to arrive, including the idle time before them.
const HEADER_TIMEOUT: Duration = Duration::from_secs(15);

/// The maximum lifetime of a connection that is not upgraded to a WebSocket. This limit disconnects
/// clients that stop reading a response.
const MAX_HTTP_LIFETIME: Duration = Duration::from_secs(600);

/// Loads a certificate chain and its private key.
///
/// # Errors
/// Fails if either file cannot be read or the two do not match.
pub fn load_tls(certificate: &Path, key: &Path) -> Result<TlsAcceptor> {
    let read = |path| fs::read(path).map_err(|error| read_error(path, error));
    let chain: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(&read(certificate)?).collect();
    let chain = chain.ok().filter(|chain| !chain.is_empty());
    let chain =
        chain.with_context(|| format!("no PEM certificate in {}", certificate.display()))?;
    let key = PrivateKeyDer::from_pem_slice(&read(key)?)
        .ok()
        .with_context(|| format!("no PEM private key in {}", key.display()))?;
    #[expect(deprecated, reason = "the recommended provider takes minutes to build")]
    let provider = ring::default_provider();
    let config = ServerConfig::builder_with_provider(Arc::new(provider));
    let config = config.with_safe_default_protocol_versions()?.with_no_client_auth();
    let config = config.with_single_cert(chain, key);
    let config = config.context("cannot use the certificate with this private key")?;
    Ok(TlsAcceptor::from(Arc::new(config)))
}

/// Serves connections until the process is stopped.
pub async fn run(
    mut listener: TcpListener,
    tls: Option<TlsAcceptor>,
    files: Files,
    host: HostHandle,
) -> ! {
    let files = Arc::new(files);
    loop {
        // axum's `accept` retries after errors such as running out of file descriptors.
        let (stream, peer) = Listener::accept(&mut listener).await;
        // Messages are small and latency matters.
        let _ = stream.set_nodelay(true);
        let (tls, files, host) = (tls.clone(), Arc::clone(&files), host.clone());
        tokio::spawn(async move {
            let Some(tls) = tls else { return serve_http(stream, peer.ip(), &files, &host).await };
            let handshake = time::timeout(TLS_HANDSHAKE_TIMEOUT, Box::pin(tls.accept(stream)));
            if let Ok(Ok(stream)) = handshake.await {
                serve_http(Box::new(stream), peer.ip(), &files, &host).await;
            }
        });
    }
}

async fn serve_http(
    stream: impl AsyncRead + AsyncWrite + Unpin + Send + 'static,
    peer: IpAddr,
    files: &Files,
    host: &HostHandle,
) {
    let route = service_fn(|request: Request<Incoming>| {
        let response = match request.uri().path() {
            "/room" => websocket::upgrade(request, peer, host),
            path => files.respond(path, request.headers()),
        };
        future::ready(Ok::<_, !>(response))
    });
    let connection = http1::Builder::new()
        .timer(TokioTimer::new())
        .header_read_timeout(HEADER_TIMEOUT)
        .serve_connection(TokioIo::new(stream), route)
        .with_upgrades();
    // An error affects only this client.
    let _ = time::timeout(MAX_HTTP_LIFETIME, connection).await;
}
