//! The script language: what can be asked of a cluster and what is expected of it, one command a
//! line, as text.
//!
//! ```text
//! cluster 3                       # fresh servers S1, S2 and S3
//! hold                            # the notes lie on the table
//! timeout S1                      # S1 stands for election
//! deliver S1->S2 RequestVote
//! deliver S2->S1                  # with its vote
//! expect leader S1
//! ```
//!
//! Lessons, tests, "copy as script" on the page and `raft-workshop play` all use this text. A
//! [`Script`] is a list of [`Statement`]s; a [`Runner`] carries them out on a cluster of its own, through
//! [`Cluster::apply`](cluster::Cluster::apply) like everybody else; [`transcript`] tells what
//! happened, and the crate `trace` tells it in the words of `raft.tla`. [`copy`] goes the other way, from
//! what was done on the page to a script.
//!
//! An [`Instruction`] prints as the line that parses to it, and so do [`Conditions`].
//!
//! # The language
//!
//! One command a line; `#` starts a comment. Servers are `S1` to `S9`, an entry is `value@term`, a
//! place in a log `index@term` (`0@0` before the first entry), and times carry their unit.
//!
//! ```text
//! cluster 5                               # fresh servers at time 0, with the seed and settings so far
//! seed 42                                 # where all chance comes from; before the first event
//! set election-timeout 150ms..300ms
//! set heartbeat 50ms
//! set retry 50ms                          # how long to wait for an answer
//! set latency 10ms..15ms                  # of each note, one way
//! set loss 10%
//! set duplication 10%
//! set max-entries 1                       # in one AppendEntries
//! set no-op on                            # a leader opens its term with an empty entry; or off
//! set pre-vote on                         # who would stand asks first whether it would win; or off
//! set lease on                            # who was just confirmed answers reads without asking; or off
//! set clock S2 +10%                       # S2's clock runs fast, and so do its timers; or -10%, or 0%
//! set backup terms                        # after a refusal a whole term back; or entries
//! set pipeline 4                          # so many notes with entries under way; or off
//! set membership single                   # members change one server at a time, by one entry; or joint
//! set leader-stickiness off               # who hears a leader hears candidates too, as in Figure 2; or on
//! set check-quorum on                     # a leader that a majority doesn't answer steps down; or off
//! set snapshot-at 4                       # so many applied entries become a snapshot; or off
//! set snapshot-chunk 2                    # of a snapshot's values in one InstallSnapshot
//! set client-retry 300ms                  # clients have sessions and ask again; or off: they ask once
//! set disk 5ms..10ms                      # how long writes take, which votes and answers wait for; or off
//! set disk lies S3                        # it says at once that it has written, and has not
//! set disk honest S3                      # it writes again what it says
//! set disk-lies S3                        # it lies, and no other does; or off
//! flow                                    # the clock runs by itself
//! hold                                    # the clock stands, notes lie on the table
//! run 500ms                               # let the clock run, in hold as well; run 0ms only begins
//! step 3                                  # the next three events
//! until leader                            # let the clock run until the condition holds
//! boot S2 term 7 voted S1 log a@1 b@4     # start from this sheet; before the first event
//! boot! S2 term 7 log a@1 b@4             # the same, though no run of Raft leads to such a table
//! timeout S2 S3                           # these election timers run out now, in this order
//! timer S2 150ms                          # this election timer will run out in that time
//! heartbeat S1                            # this leader's heartbeat is due now
//! request "x"                             # a client asks the leader
//! request S2 "x"                          # a client asks S2
//! read                                    # a client asks the leader what its state machine holds
//! read S2                                 # a client asks S2, which sends it on if it does not lead
//! read S2 follower                        # S2 is to answer itself
//! deliver S1->S2 AppendEntries            # the oldest such note; the kind may be left out
//! deliver newest S1->S2
//! deliver #12                             # the note with this number
//! deliver S1->* RequestVote               # all such notes that lie on the table now
//! deliver *->S2
//! deliver all
//! drop S1->S3                             # notes are named in the same ways
//! duplicate #12
//! forge S1->S2 AppendEntries term 1 prev 1@1 entries b@1 c@1 commit 1
//! forge S1->S2 RequestVote term 2 last 4@2
//! forge S1->S2 RequestVote term 2 last 4@2 forced     # heard even by who hears a leader
//! forge S1->S2 RequestVoteReply term 2 granted
//! forge S1->S2 AppendEntriesReply term 1 accepted match 3
//! forge S1->S2 AppendEntriesReply term 1 refused at 3
//! forge S1->S2 PreVote term 2 last 4@2
//! forge S1->S2 PreVoteReply term 2 granted
//! forge S1->S2 InstallSnapshot term 2 last 4@2 members S1,S2 offset 0 values "a" "b" done
//! forge S1->S2 InstallSnapshotReply term 2 last 4@2 received 2 done
//! forge S1->S2 TimeoutNow term 2
//! forge S1->S2 ReadIndex term 2 round 1
//! forge S1->S2 ReadIndexReply term 2 round 1
//! forge S2->S1 ReadIndex term 2 round 3 follower        # S2 is to answer read 3 itself
//! forge S1->S2 ReadIndexReply term 2 round 3 commit 5
//! trouble 20%                             # random faults while the clock runs; or on; off: all is mended
//! settle                                  # deliver, oldest first, until no note is left, nor one to come from a disk
//! crash S1 S2                             # one server or several
//! restart S1 S2
//! pause S2
//! resume S2
//! split S1 S2 | S3 S4 S5                  # any number of groups; who is not named forms one more
//! cut S1->S2                              # one direction
//! heal
//! split-vote                              # make the next election end without a leader
//! split-vote begin                        # only set the stage for that
//! add S6                                  # one more member; a new server has the next number
//! remove S2                               # or several
//! add learner S6                          # it gets the log, and has no vote; remove it likewise
//! promote S6                              # it gets a vote
//! demote S2                               # it loses its vote, and gets the log as before
//! members S1 S2 S3                        # these members; the present ones take back what waits
//! snapshot S1                             # what S1 applied becomes a snapshot; several may be named
//! transfer S1 S2                          # leader S1 is to hand over to S2
//! break vote-once                         # switch a rule off, see below
//! mend vote-once                          # and on again
//! deviate S3 granted                      # what S3 answers next, whatever Raft says; or refused, silent
//! wipe S3                                 # S3 gets an empty disk, and starts with it if it is up
//! write S3                                # what S3 is writing is written now
//! fail-write S3                           # what it is writing, or writes next, fails, and it stops
//! expect leader                           # stop with an error unless the condition holds
//! goal leaders 2                          # in a lesson: the reader is to reach this; the rest is one way
//! limit crash 2 forge 0                   # before a goal: only so many of these count on the way there
//! limit only timeout 1 deliver            # and these, and no other acts
//! ask S3 S4                               # in a lesson: the reader answers for these; or nobody
//! you crash S1                            # in a lesson: the reader is to do it; elsewhere it is done
//! ```
//!
//! The rules are `step-down-on-newer-term`, `vote-once`, `persist-vote`, `majority`,
//! `random-timeouts`, `log-matching-check`, `truncate-only-on-conflict`, `up-to-date-check`,
//! `current-term-commit`, `joint-consensus`, `session-dedup`, `read-confirmation`, `no-op`,
//! `persist-log` and `commit-before-change`: see
//! [`BreakableRule`](raft::BreakableRule). `break no-op` lets a leader answer reads before an entry of
//! its own term is committed; whether it writes an empty one for that is `set no-op`. In a log an entry that no client asked for is
//! written `no-op@2`, `members:S1,S2,S3@2`, or `members:S1,S2/S2,S3@2` where the old and the new
//! members decide together.
//!
//! The properties that can be violated are `election-safety`, `leader-append-only`,
//! `log-matching`, `leader-completeness`, `state-machine-safety`, `exactly-once` and
//! `linearizability`.
//!
//! Conditions may have `not` in front, and `and` between them: then all must hold at one time. Numbers
//! and times may have `>=` or `<=` before them.
//!
//! ```text
//! expect leader                           # some server that is up leads
//! expect leader S1
//! expect leaders 2                        # so many servers that are up believe they lead
//! expect agreed                           # all members that are up have one leader, term and log
//! expect S2 follower                      # or pre-candidate, candidate, leader, up, crashed, paused
//! expect S2 term 3
//! expect S2 voted S1
//! expect S2 voted nobody
//! expect S2 log "ab"                      # the values, joined; the log begins behind the snapshot
//! expect S2 log a@1 b@2
//! expect S2 log empty
//! expect S2 terms 1 1 4                   # of the entries of its log
//! expect S2 commit 2
//! expect S2 written 2                     # up to which index its log is on its disk
//! expect S2 applied "ab"
//! expect committed "ab"                   # what some leader committed
//! expect S1 match S2 1                    # what leader S1 holds about S2
//! expect S1 next S2 2
//! expect leaderless 2                     # term 2 has ended without a leader
//! expect notes 4                          # so many are on the table
//! expect notes S2->S1 AppendEntriesReply 1
//! expect note S2->S1 AppendEntriesReply term 1 accepted match 3   # any of the fields of forge
//! expect time >= 200ms
//! expect S2 timer >= 100ms                # left on its election timer
//! expect members S1 S2 S3                 # as the leader has them, or the most up-to-date log
//! expect members S1 S2 / S2 S3            # in the middle of a change: the old and the new ones
//! expect S2 members S1 S2 S3              # as S2's log has them
//! expect S2 snapshot 3                    # up to this index; 0 if it has none
//! expect read "ab"                        # what the last read was answered
//! expect broken vote-once                 # the rule is switched off
//! expect safe                             # no property has been violated
//! expect violated election-safety
//! expect not S2 leader
//! expect S1 log a@1 b@3 and S2 log a@1 c@2 and not S3 crashed
//! ```

pub mod copy;
mod language;
mod limits;
mod runner;
mod sentence;
pub mod switches;
mod syntax;
pub mod transcript;

pub use language::action_limits::{ActCounts, ActKind, ActLimits};
pub use language::condition::{Condition, Conditions, Fact};
pub use language::instruction::{ClockRates, Honesty, Instruction, NoteAct, Selector, Setting};
pub use language::notation::{Comparison, Field, MessageText, NoteFilter, Number, Span};
pub use limits::{
    MAX_EVENTS_PER_SCRIPT, MAX_LINE_BYTES, MAX_LINES, MAX_RUN_US, MAX_SCRIPT_BYTES,
    MAX_STEPS_PER_LINE, MAX_UNTIL_US,
};
pub use runner::execute::{Played, Runner, work};
pub use runner::sink::Listener;
pub use runner::statement::{Error, Script, Statement};
pub use sentence::{Sentence, SentencePart};
pub use syntax::commands;
pub use syntax::parse::{check, lines, parse, parse_course, parse_line};
