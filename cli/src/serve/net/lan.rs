//! This machine's address on the local network.

use std::fmt::Write;
use std::net::{IpAddr, Ipv4Addr, UdpSocket};
use std::str::FromStr;

use qrcodegen::{QrCode, QrCodeEcc};

/// Sample destinations: one public address and one in each private range. To find this machine's
/// address, we ask the operating system which source address it would use to reach them.
const ROUTE_PROBES: [Ipv4Addr; 4] = [
    Ipv4Addr::new(192, 0, 2, 1),
    Ipv4Addr::new(192, 168, 0, 1),
    Ipv4Addr::new(10, 0, 0, 1),
    Ipv4Addr::new(172, 16, 0, 1),
];

/// The address at which other devices reach this host.
#[derive(Clone, Debug)]
pub enum PublicAddress {
    /// A host name or IP address, which is combined with the server's own scheme and port.
    Host(String),
    /// A complete URL that ends with a slash.
    Url(String),
}

impl PublicAddress {
    /// Returns the URL of the web app, given the server's scheme and port.
    pub fn url(&self, scheme: &str, port: u16) -> String {
        match self {
            Self::Host(host) if host.contains(':') => format!("{scheme}://{host}/"),
            Self::Host(host) => format!("{scheme}://{host}:{port}/"),
            Self::Url(url) => url.clone(),
        }
    }
}

impl From<IpAddr> for PublicAddress {
    fn from(address: IpAddr) -> Self {
        Self::Host(address.to_string())
    }
}

impl FromStr for PublicAddress {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let is_alphanumeric_or = |text: &str, punctuation: &str| {
            text.chars().all(|c| c.is_ascii_alphanumeric() || punctuation.contains(c))
        };
        let is_host = |text: &str| {
            let (name, port) = text.split_once(':').unwrap_or((text, "80"));
            !name.is_empty() && is_alphanumeric_or(name, ".-_") && port.parse::<u16>().is_ok()
        };
        let after_scheme = text.strip_prefix("http://").or_else(|| text.strip_prefix("https://"));
        match after_scheme.map(|rest| rest.split_once('/').unwrap_or((rest, ""))) {
            Some((host, path)) if is_host(host) && is_alphanumeric_or(path, "/.-_~%") => {
                Ok(Self::Url(format!("{}/", text.trim_end_matches('/'))))
            }
            None if is_host(text) => Ok(Self::Host(text.to_owned())),
            _ => Err("expected a host name, an IPv4 address, or an HTTP(S) URL without a query"),
        }
    }
}

/// Returns this machine's address on the local network.
pub fn local_address() -> Option<IpAddr> {
    ROUTE_PROBES.into_iter().find_map(|target| {
        // Connecting a UDP socket selects a route without sending anything.
        let socket = UdpSocket::bind((Ipv4Addr::UNSPECIFIED, 0)).ok()?;
        socket.connect((target, 9)).ok()?;
        let local = socket.local_addr().ok()?.ip();
        (!local.is_loopback() && !local.is_unspecified()).then_some(local)
    })
}

/// Renders a URL as a QR code for a terminal, in black on white regardless of the color scheme.
pub fn qr_code(address: &str) -> String {
    const BORDER: i32 = 2;
    let Ok(code) = QrCode::encode_text(address, QrCodeEcc::Low) else { return String::new() };
    let range = -BORDER..code.size() + BORDER;
    let mut lines = String::new();
    for y in range.clone().step_by(2) {
        lines += "\x1b[30;107m";
        for x in range.clone() {
            // Each line of text holds two rows of modules (the squares of a QR code). Modules in
            // the border are white.
            lines.push(match (code.get_module(x, y), code.get_module(x, y + 1)) {
                (true, true) => '█',
                (true, false) => '▀',
                (false, true) => '▄',
                (false, false) => ' ',
            });
        }
        let _ = writeln!(lines, "\x1b[0m");
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_is_completed_to_a_url() {
        for (text, url) in [
            ("192.168.0.7", "http://192.168.0.7:8080/"),
            ("laptop.local:80", "http://laptop.local:80/"),
            ("https://example.org", "https://example.org/"),
            ("https://example.org:8443/raft/", "https://example.org:8443/raft/"),
        ] {
            assert_eq!(text.parse().map(|it: PublicAddress| it.url("http", 8080)), Ok(url.into()));
        }
        for text in ["", "a b", "a/b", "a:x", "ftp://a", "http://", "http://a/?b", "http://a/\""] {
            text.parse::<PublicAddress>().expect_err(text);
        }
    }

    #[test]
    fn the_qr_code_includes_every_row_and_the_border() {
        let code = qr_code("http://192.168.0.7:8080/");
        // 25 modules plus a border of two on each side.
        assert_eq!(code.lines().count(), 15);
        let plain = code.replace("\x1b[30;107m", "").replace("\x1b[0m", "");
        assert!(plain.lines().all(|line| line.chars().count() == 29), "{plain}");
    }
}
