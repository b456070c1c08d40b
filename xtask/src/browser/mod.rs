//! The web server and ChromeDriver that browser tests and page benchmarks run against.

pub mod chromedriver;
pub mod server;
