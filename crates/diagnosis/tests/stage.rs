//! Presses random sequences of the page's controls, and checks after each one that everything on
//! the stage is true: the narration, the labels of a partition, the timeline and the client's box.
//!
//! The checks do not reuse the diagnosis. A claim about the present is compared with the servers,
//! and a claim about the future is tested by running a copy of the cluster forward.

mod stage {
    mod assumptions;
    mod backstage;
    mod by_hand;
    mod causes;
    mod claims;
    mod commits;
    mod course;
    mod durability;
    mod experiments;
    mod failover;
    mod findings;
    mod heartbeats;
    mod legibility;
    mod losses;
    mod motion;
    mod navigation;
    mod pace;
    mod presenter;
    mod presses;
    mod promises;
    mod reasons;
    mod sentences;
    mod sequences;
    mod skipping;
    mod soundness;
    mod stops;
    mod stuck;
    mod talk;
    mod timing;
    mod tour;
    mod verdict;
}
