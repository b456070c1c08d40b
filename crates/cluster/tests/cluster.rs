//! Tests of the simulator: the network, faults, clients, the clock, forced split votes, the safety
//! checker and rejected commands.

mod cluster {
    mod clients;
    mod clock;
    mod corrections;
    mod faults;
    mod history;
    mod leaderless;
    mod limits;
    mod linearizability;
    mod network;
    mod random_faults;
    mod reachable;
    mod rejections;
    mod routine;
    mod safety;
    mod server_latency;
    mod sort;
    mod split_vote;
    mod starting_state;
}
