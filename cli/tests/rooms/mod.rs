//! Tests how `raft-workshop serve` handles failures and stored data, using real processes: damaged
//! and old stores, a full disk, dead connections and a three-node NATS cluster.

mod client;
mod nats_servers;

mod cluster;
mod connections;
mod damaged_file;
mod file_store;
mod privacy;
mod secrets;
mod stream;
