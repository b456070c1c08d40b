//! The network side of the server: TCP, TLS, HTTP and WebSocket.

pub mod files;
pub mod lan;
pub mod listener;
mod websocket;
