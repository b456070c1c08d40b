//! The world around the servers: the network, faults, clients, the clock, forced split votes, the
//! safety checks, and what is refused.

mod cluster {
    mod clients;
    mod clock;
    mod corrections;
    mod faults;
    mod history;
    mod limits;
    mod linearizability;
    mod network;
    mod reachable;
    mod refusals;
    mod safety;
    mod split_vote;
    mod starting_state;
    mod trouble;
}
