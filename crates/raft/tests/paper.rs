//! Tests the claims of the Raft paper ("In Search of an Understandable Consensus Algorithm",
//! extended version) and of Ongaro's dissertation. Each test is named after the claim that it
//! checks, and its comment ends with the section that makes the claim (`diss.` marks the
//! dissertation). A `TestServer` is always `S1`, and logs are written as lists of terms.

mod paper {
    mod back_up;
    mod check_quorum;
    mod compaction;
    mod election;
    mod follower_reads;
    mod learners;
    mod leases;
    mod membership;
    mod pipeline;
    mod pre_vote;
    mod reads;
    mod replication;
    mod restart;
    mod restriction;
    mod rule_table;
    mod sessions;
    mod single_server;
    mod terms;
    mod transfer;
}
