//! Where pages knock: TCP, with or without TLS.

use std::fs;
use std::io;
use std::net::{IpAddr, SocketAddr};
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result};
use axum::extract::connect_info::Connected;
use axum::serve::{IncomingStream, Listener};
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;
use tokio::time;
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::ServerConfig;
use tokio_rustls::rustls::crypto::ring;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer};
use tokio_rustls::server::TlsStream;

use crate::input::unreadable;

/// How long a browser may take to agree on keys.
const PATIENCE: Duration = Duration::from_secs(10);

/// Listens for pages.
pub struct Door {
    listener: TcpListener,
    tls: Option<TlsAcceptor>,
    /// The TLS handshakes in progress: they hold up no other connection.
    greeting: JoinSet<Option<(TlsStream<TcpStream>, SocketAddr)>>,
}

/// Where a page is.
#[derive(Clone, Copy, Debug)]
pub struct Peer(pub IpAddr);

/// Bytes both ways.
pub trait Pipe: AsyncRead + AsyncWrite + Unpin + Send {}

impl<T: AsyncRead + AsyncWrite + Unpin + Send> Pipe for T {}

impl Door {
    /// Without TLS.
    pub fn open(listener: TcpListener) -> Self {
        Self { listener, tls: None, greeting: JoinSet::new() }
    }

    /// With TLS.
    ///
    /// # Errors
    /// When the certificate or the key can't be read, or they do not belong together.
    pub fn secure(listener: TcpListener, certificate: &Path, key: &Path) -> Result<Self> {
        let read = |path| fs::read(path).map_err(|error| unreadable(path, error));
        let chain: Result<Vec<_>, _> =
            CertificateDer::pem_slice_iter(&read(certificate)?).collect();
        let chain = chain.ok().filter(|chain| !chain.is_empty());
        let chain = chain.with_context(|| no_pem(certificate, "certificate"))?;
        let key =
            PrivateKeyDer::from_pem_slice(&read(key)?).ok().with_context(|| no_pem(key, "key"))?;
        #[expect(deprecated, reason = "the provider that is recommended takes minutes to build")]
        let provider = ring::default_provider();
        let config = ServerConfig::builder_with_provider(Arc::new(provider));
        let config = config.with_safe_default_protocol_versions()?.with_no_client_auth();
        let config = config.with_single_cert(chain, key);
        let config = config.context("the certificate and the key can't be used")?;
        Ok(Self { tls: Some(TlsAcceptor::from(Arc::new(config))), ..Self::open(listener) })
    }

    /// Whether pages come by HTTPS.
    pub fn is_secure(&self) -> bool {
        self.tls.is_some()
    }
}

fn no_pem(path: &Path, name: &str) -> String {
    format!("there is no {name} in PEM form in {}", path.display())
}

impl Listener for Door {
    type Io = Box<dyn Pipe>;
    type Addr = SocketAddr;

    async fn accept(&mut self) -> (Self::Io, Self::Addr) {
        loop {
            tokio::select! {
                (stream, from) = Listener::accept(&mut self.listener) => {
                    // What is said is short, and waits for nothing.
                    let _ = stream.set_nodelay(true);
                    let Some(tls) = self.tls.clone() else { return (Box::new(stream), from) };
                    self.greeting.spawn(async move {
                        let stream = time::timeout(PATIENCE, tls.accept(stream)).await;
                        Some((stream.ok()?.ok()?, from))
                    });
                }
                Some(greeted) = self.greeting.join_next() => {
                    if let Ok(Some((stream, from))) = greeted {
                        return (Box::new(stream), from);
                    }
                }
            }
        }
    }

    fn local_addr(&self) -> io::Result<Self::Addr> {
        self.listener.local_addr()
    }
}

impl Connected<IncomingStream<'_, Door>> for Peer {
    fn connect_info(stream: IncomingStream<'_, Door>) -> Self {
        Self(stream.remote_addr().ip())
    }
}
