//! This machine's address on the local network.

use std::fmt::Write;
use std::net::{IpAddr, Ipv4Addr, UdpSocket};

use qrcodegen::{QrCode, QrCodeEcc};

/// A public address and one from each private range. The route to one of them reveals the local
/// interface.
const ROUTE_PROBES: [Ipv4Addr; 4] = [
    Ipv4Addr::new(192, 0, 2, 1),
    Ipv4Addr::new(192, 168, 0, 1),
    Ipv4Addr::new(10, 0, 0, 1),
    Ipv4Addr::new(172, 16, 0, 1),
];

/// Returns this machine's address on the local network.
pub fn local_address() -> Option<IpAddr> {
    ROUTE_PROBES.into_iter().find_map(|other| {
        // Connecting a UDP socket selects a route without sending anything.
        let socket = UdpSocket::bind((Ipv4Addr::UNSPECIFIED, 0)).ok()?;
        socket.connect((other, 9)).ok()?;
        let own = socket.local_addr().ok()?.ip();
        (!own.is_loopback() && !own.is_unspecified()).then_some(own)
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
            // Each line of text holds two rows. Modules outside the code are light.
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
    fn the_qr_code_includes_every_row_and_the_border() {
        let code = qr_code("http://192.168.0.7:8080/");
        // 25 modules plus a border of two on each side.
        assert_eq!(code.lines().count(), 15);
        let plain = code.replace("\x1b[30;107m", "").replace("\x1b[0m", "");
        assert!(plain.lines().all(|line| line.chars().count() == 29), "{plain}");
    }
}
