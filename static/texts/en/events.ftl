### Explanations of events.
###
### An `event-` text starts with who did what. The narration line shows everything up to the first
### colon or period in bold, so the reason comes after it. `$subjects` is `several` if one sentence
### speaks for several servers.

## Safety violations

## [startup]

violation-two-leaders = { $first } and { $second } both became leader of term { $term }.
violation-leader-rewrote = { $leader }, elected in term { $term }, overwrote its own log at index { $index }.
violation-logs-differ = { $first } and { $second } both store index { $id }, but their logs differ up to that entry.
violation-leader-lacks = { $leader }, the leader of term { $term }, lacks the entry at index { $id } that was committed in term { $committed }.
violation-applied-differently = At index { $index }, { $first } applied an entry from term { $firstterm } and later { $second } applied one from term { $secondterm }.
violation-applied-twice = { $server } applied client command { $session } twice, at indexes { $first } and { $second }.
violation-stale-read =
    { $server } served a stale read. It missed “{ $value }”, which { $other } had { $how ->
        [read] returned to another client
       *[write] acknowledged
    } before the read began.

## A log entry's index and term. The text that uses it supplies the noun.

explanation-entry = { $index } (term { $term })

## The history

explanation-title = History

## [deferred]

explanation-empty = No events yet.
explanation-topic = Filter events
explanation-topic-all = All events
explanation-topic-elections = Elections
explanation-topic-rejections = Rejections
explanation-topic-commits = Commits
explanation-quiet = { explanation-heartbeats }, no changes
explanation-heartbeats =
    { $heartbeats ->
        [one] { $heartbeats } heartbeat
       *[other] { $heartbeats } heartbeats
    }
explanation-folded = Heartbeats: { $heartbeats } · entries committed: { $committed }
explanation-figure = Figure 2

what-if-had = What if it had?
what-if-had-not = What if it had not?
what-if-without = New branch with “{ $rule }” disabled
what-if-with = New branch with “{ $rule }” restored
figure-stale = term { $theirs } < currentTerm { $ours }: reject
figure-begun = term { $theirs } = currentTerm { $ours }, so it has already begun: reject
figure-voted = votedFor = { $other }, not { $from }: deny the vote
figure-log-term = lastLogTerm { $theirs } < { $ours }: deny the vote
figure-log-index = lastLogIndex { $theirs } < { $ours }: deny the vote
figure-gap = no entry at prevLogIndex { $index }: reject
figure-conflict = log[{ $index }].term = { $ours } ≠ prevLogTerm { $theirs }: reject
figure-timeout = election timeout of { $ms } ms elapsed: start an election
figure-grant = votedFor is null or { $from }, and last index { $theirs } ≥ { $ours }: grant the vote
figure-votes = votes { $have } ≥ { $needed }: become leader
figure-votes-few = votes { $have } < { $needed }: keep waiting
figure-newer-term = term { $theirs } > currentTerm { $ours }: currentTerm = { $theirs }
figure-append = log[{ $index }].term = prevLogTerm { $theirs }: append
figure-delete = log[{ $index }].term = { $ours } ≠ { $theirs }: delete this entry and all that follow
figure-commit = matchIndex ≥ { $index } on { $have } of { $all }, log[{ $index }].term = currentTerm { $theirs }: commit
figure-no-commit = entry’s term { $theirs } ≠ currentTerm { $ours }: do not commit
figure-follow-commit = leaderCommit { $theirs } > commitIndex { $ours }: commitIndex = { $index }
figure-back-up = success = false: nextIndex = { $index }
figure-disabled = { $condition } (rule disabled)

## Elections

## [startup]

event-timeout-cause = { $cause ->
        [loss] leader { $leader }’s heartbeats to it were lost
       *[timer] it heard from no leader
    }
event-campaigns = { $server } times out and starts an election for term { $term }: { event-timeout-cause }.
event-campaigns-untimed = { $server } times out and starts an election for term { $term }: it votes for itself and requests votes.
event-campaigns-again = { $server } times out and retries in term { $term }: it heard of no winner.
event-campaigns-alone = { $server } is elected leader of term { $term }: its own vote is a majority.
event-retry-votes = { $server } resends RequestVote: it has no reply from { $silent }.
event-retry-pre-votes = { $server } resends PreVote: it has no reply from { $silent }.
event-retry-nobody = { $server } resends nothing: no retry is due.
event-starts-pre-vote = { $server } times out and starts a pre-vote for term { $term }: { event-timeout-cause }.
event-starts-pre-vote-untimed = { $server } times out and starts a pre-vote for term { $term }: it keeps its current term until it knows that it can win.
event-repeats-pre-vote = { $server } repeats its pre-vote for term { $term }: it did not get a majority in time.
event-pre-votes =
    { $subjects ->
        [several] { $server } grant { $candidate } a pre-vote for term { $term }: they have no active leader, and { $candidate }’s log is up to date.
       *[single] { $server } grants { $candidate } a pre-vote for term { $term }: it has no active leader, and { $candidate }’s log is up to date.
    }
event-rejects-leader-alive =
    { $subjects ->
        [several] { $server } deny { $from } a pre-vote: they recently heard from leader { $leader }.
       *[single] { $server } denies { $from } a pre-vote: { $leads ->
            [yes] it is the leader itself
           *[no] it recently heard from leader { $leader }
        }.
    }
event-sticks-to-leader =
    { $subjects ->
        [several] { $server } ignore { $from }’s RequestVote for term { $term }: they recently heard from leader { $leader }
       *[single] { $server } ignores { $from }’s { message-kind } for term { $term }: { $leads ->
            [yes] it is the leader itself
           *[no] it recently heard from leader { $leader }
        }
    }. { $kind ->
        [request-vote] Leader stickiness is an exception to adopting a higher term.
       *[other] This exception extends leader stickiness.
    }
event-request-early =
    { $server } { $subjects ->
        [several] do
       *[single] does
    } not support { $from } yet: its request was delivered by hand, sooner than the network could, so leader { $leader } still seems recent.
event-whose-pre-vote = { $subjects ->
        [several] the pre-votes of { $voter }
       *[single] { $voter }’s pre-vote
    }
event-counts-pre-vote = { $server } receives { event-whose-pre-vote }: it has { $votes } and needs { $majority }.
event-counts-pre-vote-joint = { $server } receives { event-whose-pre-vote }: it has { $votes } in C-old (needs { $majority }) and { $newvotes } in C-new (needs { $newmajority }).
event-campaigns-pre-voted = { $server } starts an election for term { $term }: { $voter }’s pre-vote gives it a majority.
event-campaigns-requested = { $server } starts an election for term { $term }: { $leader } sent it TimeoutNow to transfer leadership.
event-votes =
    { $server } { $subjects ->
        [several] vote
       *[single] votes
    } for { $candidate }: a server’s one vote in term { $term } goes to the first candidate whose log is not behind its own.
event-votes-remembered =
    { $subjects ->
        [several] { $server } vote for { $candidate }: they have no record of a vote in term { $term }, and { $candidate }’s log is up to date.
       *[single] { $server } votes for { $candidate }: it has no record of a vote in term { $term }, and { $candidate }’s log is up to date.
    }
event-votes-later-term = { $server } votes for { $candidate }: the later last term wins, and { $candidate }’s log ends in term { $theirs }, its own in term { $ours }.
event-votes-again = { $server } repeats its vote for { $candidate }: the request came again, and it already voted for { $candidate } in term { $term }.
event-rejects-stale =
    { $server } { $subjects ->
        [several] reject
       *[single] rejects
    } { $from }’s { message-kind }: term { $theirs } is stale, and a server in term { $ours } rejects every older term.
event-rejects-begun =
    { $subjects ->
        [several] { $server } deny { $from } a pre-vote: term { $ours } has already begun.
       *[single] { $server } denies { $from } a pre-vote: term { $ours } has already begun.
    }
event-rejects-behind =
    { $subjects ->
        [several] { $server } deny { $from } a pre-vote: their own logs are more up to date than the one in the request.
       *[single] { $server } denies { $from } a pre-vote: its own log is more up to date than the one in the request.
    }
event-rejects-voted =
    { $subjects ->
        [several] { $server } deny { $from } their votes: they already voted for { $other } in term { $term }, and a server votes once per term.
       *[single] { $server } denies { $from } its vote: it already voted for { $other } in term { $term }, and a server votes once per term.
    }
event-rejects-campaigns =
    { $subjects ->
        [several] { $server } deny { $from } their votes: each already voted for itself in term { $term }, as every candidate does.
       *[single] { $server } denies { $from } its vote: it already voted for itself in term { $term }, as every candidate does.
    }
event-rejects-shorter = { $server } denies { $from } its vote: its own log is more up to date. With equal last terms, the length decides ({ $ours } > { $theirs }).
event-rejects-older = { $server } denies { $from } its vote: { $theirs ->
        [0] no server votes for a log that is less up to date than its own, and { $from }’s is empty
       *[other] its own log is more up to date. The last entry’s term ({ $ours } > { $theirs }) counts before the length
    }.
event-rejects-outdated = { $server } deny { $from } their votes: no server votes for a log that is less up to date than its own.
event-term-first = The last entry’s term counts before the length.
event-whose-vote = { $subjects ->
        [several] the votes of { $voter }
       *[single] { $voter }’s vote
    }
event-counts = { $server } receives { event-whose-vote }: it has { $votes } and needs { $majority }.
event-counts-joint = { $server } receives { event-whose-vote }: it has { $votes } in C-old (needs { $majority }) and { $newvotes } in C-new (needs { $newmajority }).
event-counts-again = { $server } receives { $voter }’s vote again: it counts only once, so { $server } still has { $votes } and needs { $majority }.
event-denied = { $server } gets no { $kind ->
        [promise] pre-vote
       *[vote] vote
    } from { $voter }: { $why ->
        [behind] { $server }’s log is less up to date
        [rival] { $subjects ->
            [several] they already voted for themselves
           *[single] { $voter } already voted for itself
        }
        [voted] a server votes once per term, and { $other } asked first
        [leader] leader { $other } was still active
        [lease] a leader may still hold a lease
        [stale] the request’s term was stale
       *[unknown] the reply did not follow Raft’s rules
    }.
event-wins = { $server } is elected leader of term { $term }: with { $voter }’s vote it has { $votes } of { $members }, a majority.
event-wins-joint = { $server } is elected leader of term { $term }: with { $voter }’s vote it has majorities in C-old ({ $votes }) and C-new ({ $newvotes }).
event-announces = { $server } sends heartbeats immediately: they prevent new elections.
event-opens = { $server } appends a no-op entry at index { $id } and replicates it.
event-adopts = { $server } moves to term { $term }: a server adopts a higher term that it sees, here from { $from }.
event-steps-down =
    { $role ->
        [leader] Leader { $server }
        [candidate] Candidate { $server }
       *[other] { $server }
    } steps down: { $via ->
        [reply] the higher term { $term } in { $from }’s reply
       *[request] { $from }’s higher term { $term }
    } makes any server a follower.
event-follows =
    { $server } { $subjects ->
        [several] recognize
       *[single] recognizes
    } { $leader } as the leader of term { $term }: followers learn who won from the winner’s own messages.
event-becomes-follower =
    { $role ->
        [leader] Leader { $server }
        [candidate] Candidate { $server }
       *[other] { $server }
    } steps down: { $role ->
        [leader] it must follow { $leader }, which leads the higher term { $term }
        [candidate] it must follow { $leader }, now the leader of term { $term }
       *[other] it must follow { $leader }, the leader of term { $term }
    }.

## Log replication

event-range =
    { $count ->
        [1] index { $last }
       *[other] indexes { $first }–{ $last }
    }
event-heartbeat = { $server } sends heartbeats: they assert its leadership of term { $term }.
event-heartbeat-commit = { $server } sends heartbeats: they announce that the log is committed up to index { $index }.
event-heartbeat-entries = { $server } sends AppendEntries for term { $term }: it includes entries for { $lacking }, because a leader resends whatever is unacknowledged.
event-heartbeat-nobody = { $server } sends no heartbeats: it is the only member.
event-receives-heartbeat =
    { $subjects ->
        [several] { $server } receive a heartbeat from { $leader }: they reset their election timers.
       *[single] { $server } receives a heartbeat from { $leader }: it resets its election timer.
    }
event-receives-last-heartbeat = { $server } receives a last message from { $leader }: it was already in flight. No later heartbeat from { $leader } resets its election timer.
event-retry-entries = { $server } resends entries: { $silent } did not acknowledge them, so it tries again.
event-takes = { $server } appends “{ $values }” at index { $index }: the client waits until { $quorum ->
        [joint] majorities of both C-old and C-new acknowledge
       *[single] a majority acknowledges
    } it.
event-takes-alone = { $server } appends the client’s command “{ $values }” at index { $index }.
event-sends-on = { $server } redirects the client with “{ $values }” to { $leader }, its last known leader: only a leader accepts commands.
event-knows-no-leader = { $server } rejects the request “{ $values }”: it knows of no leader, so the client must retry.
event-rejects-write-during-transfer = { $server } rejects the request “{ $values }”: it is transferring leadership, so the client must retry.
event-request-already-applied = { $server } replies to “{ $values }” immediately: it has already applied the command with this client ID and request number.
event-request-unanswered = { $server } does not respond to the request “{ $values }”.
event-client-retries = The client retries “{ $values }” at { $server }: { $cause ->
        [rejected] its last attempt was rejected
       *[timeout] the request timed out
    }. It keeps its ID, { $session }.
event-takes-again = { $server } appends “{ $values }” at index { $index }: the client got no successful reply and retried its command.
event-client-sent-on = { $server } redirects the client’s retry to { $leader }: only the leader accepts commands.
event-client-known = { $server } answers the retry without applying it: it has already applied the command with this client ID and request number.
event-rejects-client-during-transfer = { $server } rejects the request: it is transferring leadership.
event-client-no-leader = { $server } rejects the request: it knows of no leader.
event-skips = { $server } { $subjects ->
        [several] skip
       *[single] skips
    } the duplicate at index { $index }: a retry has the same client ID and request number, so it is applied only once.
event-silent = { $server } does not respond: the client must retry.
event-answers =
    { $count ->
        [1] { $server } replies to the client: { $values } is committed.
       *[other] { $server } replies to the clients: { $values } are committed.
    }
event-unanswered = The client gets no reply from { $server }: it cannot know whether { $quotes ->
        [several] the commands { $values }
       *[single] { $values }
    } will be committed.
event-writes =
    { $server } { $subjects ->
        [several] append
       *[single] appends
    } { $values } at { event-range }{ $before ->
        [unchecked] { "." }
        [0] : a leader sends each follower whatever its log lacks.
       *[other] : the logs match up to index { $before }, and a leader sends whatever follows.
    }
event-writes-rest = { $server } appends { $values } at { event-range }: it skips the request’s entries up to index { $before }, which it already stores.
event-holds-already =
    { $server } keeps its log as it is: it already stores { $count ->
        [1] this entry
       *[other] these entries
    }, and only a conflict deletes entries.
event-keeps-extra = { $server } follows { $leader } but keeps its extra { $count ->
        [1] entry
       *[other] entries
    }: only a conflict with a new entry truncates a log.
event-removes = { $server } overwrites { event-range } with { $values }: its own entry from term { $term } conflicts with leader { $leader }’s log.
event-removes-uncommitted =
    { $count ->
        [1] It was never committed.
       *[other] The old entries were never committed.
    }
event-rejects-gap =
    { $subjects ->
        [several] { $server } reject { $from }’s AppendEntries: they have no entry at prevLogIndex { $prev }, and a log never has gaps.
       *[single] { $server } rejects { $from }’s AppendEntries: it has no entry at prevLogIndex { $prev }, and a log never has gaps. { $ours ->
            [0] Its log is empty.
           *[other] Its log ends at index { $ours }.
        }
    }
event-rejects-conflict =
    { $server } { $subjects ->
        [several] reject
       *[single] rejects
    } { $from }’s AppendEntries: the previous entry must match, but index { $index } is from term { $ours } and prevLogTerm is { $theirs }.
event-replica =
    { $server } learns that { $follower } { $subjects ->
        [several] store
       *[single] stores
    } its log up to index { $match }: { $more ->
        [yes] this reply answers a request that did not carry the later entries
        [committed] that was committed already, without waiting for this reply
        [unwritten] it needs a majority, and its own copy is not on disk yet
        [learner] only a voter’s copy counts toward a majority
        [older] a leader’s commitIndex advances only with an entry from the current term
        [joint] a commit now needs majorities of both C-old and C-new
       *[no] a leader needs acknowledgments from a majority of voters
    }.
event-answer =
    { $subjects ->
        [several] { $server } receives the acknowledgments of { $follower }: no new entry is confirmed.
       *[single] { $server } receives { $follower }’s acknowledgment: no new entry is confirmed.
    }
event-backs-up = { $server } retries from index { $next }: { $follower }’s log did not match, and a leader backs up until it does.
event-backs-up-far =
    { $server } retries from index { $next }: { $hint ->
        [end] { $place ->
            [0] { $follower }’s log is empty
           *[other] { $follower }’s log ends at index { $place }
        }
       *[other] it skips the entries of { $follower }’s conflicting term { $term } that it lacks itself
    }.
event-falls-back = { $server } resends from index { $next }: { $follower } rejected a pipelined request because it lacked earlier entries.
event-indexes = { $count ->
        [1] index
       *[other] indexes
    } { $index }
event-applies =
    { $applied ->
        [0] { event-indexes }
       *[other] { $values } at { event-indexes }
    }
event-commits =
    { $server } commits { event-applies }: { $follower }’s reply confirms that a majority stores { $count ->
        [1] it
       *[other] them
    }.
event-commits-misled = { $server } commits { event-applies }: after { $follower }’s reply, it wrongly believes that a majority stores the log that far.
event-commits-joint = { $server } commits { event-applies }: with { $follower }, majorities of both C-old and C-new store the log that far.
event-commits-older = { $server } commits { event-applies }: with { $follower }, a majority stores index { $last } from the current term { $term }, which also commits earlier entries.
event-commits-own =
    { $server } commits { event-applies }: with { $follower }, a majority stores { $count ->
        [1] it
       *[other] them
    }. { $server } now also knows that the earlier entries are committed.
event-commits-alone = { $server } commits { event-applies }: its own copy completes a majority.
event-holds-back =
    { $server } does not commit index { $id }: { $held ->
        [few] half of the servers store it
       *[most] a majority stores it
    }, but that alone does not protect an earlier term’s entry from being overwritten. One from term { $term } must commit first.
event-learns-commit =
    { $server } { $subjects ->
        [several] apply
       *[single] applies
    } { event-applies }: a follower applies entries only after learning of the leader’s commit.
event-marks-committed =
    { $server } { $subjects ->
        [several] mark
       *[single] marks
    } { event-applies } as committed: { $entries ->
        [configuration] the leader announced it. A configuration takes effect earlier, when stored
       *[other] a follower learns of commits only from the leader
    }.

## Reads (§8)

event-result =
    { $holds ->
        [nothing] an empty result
       *[something] { $values }
    }
event-reads = { $server } receives a read: before answering, it confirms with a majority that it is still the leader.
event-reads-alone = { $server } receives a read: it is a majority by itself, so it needs no confirmation.
event-reads-later = { $server } delays a read: to know what is committed, it must first commit an entry from its own term.
event-reads-at-last = { $server } resumes the delayed read: its commitIndex is now current, and it confirms its leadership.
event-read-sent-on = { $server } redirects the reading client to { $leader }, its last known leader: a follower’s own data may be stale.
event-read-no-leader = { $server } rejects a read: it knows of no leader, so the client must retry.
event-reads-here = { $server } receives a follower read: it asks { $leader } for the read index.
event-reads-unanswered = { $server } does not respond to a read.
event-read-answered = { $server } returns { event-result }: a majority has confirmed its leadership, which rules out a newer leader’s writes.
event-read-unanswered = The client gets no reply to its read from { $server }.
event-read-index-requested = { $server } receives { $follower }’s request for the read index: { $check ->
        [none] it answers without confirming its leadership
        [lease] it must confirm its leadership or hold a lease
       *[quorum] it confirms its leadership before answering
    }.
event-read-index-requested-early = { $server } delays { $follower }’s request for the read index: it must first commit an entry from its own term.
event-index-received = { $server } receives read index { $index } from { $leader }: it answers once it has applied the log that far.
event-read-answered-here = { $server } returns { event-result }: it applied its log up to a commitIndex requested from the { $check ->
        [none] leader
        [lease] leader, which must confirm its leadership or hold a lease
       *[quorum] leader, which must first confirm its leadership
    }.
event-read-requested = { $server } receives a read.
event-reads-again = The client retries its read at { $server }: { $cause ->
        [rejected] its last attempt was rejected
       *[timeout] the request timed out
    }.
event-read-by-lease = { $server } returns { event-result }: its lease is valid until { $until } ms, so it needs no confirmation.
event-confirms =
    { $subjects ->
        [several] { $server } confirm that { $leader } is still their leader.
       *[single] { $server } confirms that { $leader } is still its leader.
    }
event-confirmed = { $server } receives { $follower }’s confirmation: a read waits until a majority has confirmed its leadership.

## Membership changes (§6), snapshots (§7) and leadership transfer

event-members-requested =
    { $server } is asked to change the membership: { $count ->
        [0] the new members are { $members }
       *[other] the new members are { $members }, with { $joined } starting empty
    }.
event-learner-requested =
    { $server } is asked to { $change ->
        [add] add { $target } as a learner: it will receive the log, but not vote
        [remove] remove the learner { $target }
        [promote] promote { $target } to a voter
       *[demote] demote { $target } to a learner
    }.
event-learners =
    { $server } appends a configuration { $learners ->
        [none] without learners
       *[other] with learners ({ $learners })
    }: the voters do not change, so one entry is enough.
event-catch-up = { $server } first waits for { $newcomers } to acknowledge its log: a new server votes only after catching up, so that it cannot delay commits.
event-crashed-with-pending-change = { $server } crashes. The request to add { $newcomers } was not in its log yet, so it must be repeated to the next leader.
event-catch-up-stalled = { $server } abandons adding { $newcomers }: catching up takes too long. The change can be requested again.
event-joins-side = { $newcomers } will be on leader { $server }’s side of the partition: a new server must first receive the leader’s log.
event-catch-up-lost = { $server } abandons adding { $newcomers }: it is no longer the leader. Repeat the request to the next leader.
event-newcomer-deposes = { $newcomer } will also depose the next leader if its term keeps rising: wipe its disk before adding it.
event-catch-up-ended = { $server } cancels the membership change: { $newcomers } will not vote.
event-joint = { $server } appends C-old,new: every decision now needs a majority of { $old } and a majority of { $new }.
event-one-server = { $server } changes the members to { $old }: only one server differs, so old and new majorities always overlap.
event-joint-follows = { $server } uses C-old,new as soon as it stores it: every decision needs a majority of { $old } and a majority of { $new }.
event-leaves-joint = { $server } appends C-new: C-old,new is committed. The members are now { $old }.
event-members-follow = { $server } switches to C-new: the voters are { $old }.
event-members-received = { $server } adopts the configuration that it received: the voters are { $old }.
event-members-back = { $server } reverts to the members { $old }: the newer configuration entry was truncated.
event-candidate-leaves = Candidate { $server } steps down despite its votes: it is no longer a voter.
event-leaves-cluster = Leader { $server } steps down: the new configuration is committed, and it is not a voter in it.
event-not-a-voter = { $server } ignores { $from }’s { message-kind }: it is not a voting member.
event-lease-may-hold = { $server } ignores { $from }’s { message-kind }: a leader that it recently confirmed may still hold a lease.
event-takes-snapshot = { $server } takes a snapshot up to index { $last }: it saves the applied state and discards those entries from its own log.
event-sends-snapshot = { $server } sends { $follower } its snapshot up to index { $last }: it has discarded the entries that it would send next.
event-stores-chunk =
    { $server } stores a chunk of { $leader }’s snapshot up to index { $last }: it has { $received ->
        [one] { $received } value
       *[other] { $received } values
    } so far.
event-installs = { $server } replaces its log with the leader’s snapshot up to index { $last }: the leader has discarded the entries that it lacks.
event-installs-and-keeps = { $server } installs the snapshot up to index { $last }: it keeps any entries that follow.
event-snapshot-known = { $server } does not need this snapshot data: it has already received or applied it.
event-next-chunk =
    { $received ->
        [0] { $server } restarts the snapshot transfer: { $follower } has no part of it.
       *[other] { $server } sends the next snapshot chunk: { $follower } has reached offset { $received }.
    }
event-chunk-missing = { $server } rejects { $from }’s snapshot chunk: it stores chunks only in order, and an earlier chunk is missing.
event-transfer = { $server } starts transferring leadership to { $target }: it stops accepting commands, and waits until { $target }’s log is up to date.
event-transfer-now = { $server } starts transferring leadership to { $target }: it stops accepting commands.
event-sends-timeout-now = { $server } sends TimeoutNow to { $target }: their logs now match.
event-transfer-ended = { $server } aborts the leadership transfer: { $target } did not take over in time.
event-loses-quorum = Leader { $server } steps down: it has not heard from a majority, and the optional check quorum rule is on.
event-keeps-quorum = { $server } remains the leader: a majority is still responding.

## Late, duplicated and lost messages

message-kind =
    { $kind ->
        [request-vote] RequestVote
        [vote] vote
        [refusal] denial
        [heartbeat] heartbeat
        [entries] AppendEntries
        [accepted] reply
        [pre-vote] PreVote
        [promise] pre-vote
        [snapshot] InstallSnapshot
        [timeout-now] TimeoutNow
        [read-index] ReadIndex
       *[rejected] rejection
    }
message-route = { $from }’s { message-kind } to { $to }

event-ignores-late = { $server } ignores { $from }’s late { message-kind }
event-late-term = { event-ignores-late }: term { $theirs } is stale, and the current term is { $ours }.
event-late-pre-vote = { event-ignores-late }: term { $ours } has already begun.
event-late-election =
    { event-ignores-late }: { $role ->
        [leader] it is already the leader
        [follower] it is no longer a candidate
        [candidate] its pre-vote is over
       *[other] that election is over
    }.
event-late-leadership = { event-ignores-late }: it is not the leader.
event-late-match = { event-ignores-late }: their logs are known to match up to index { $match }.
event-outdated-rejection =
    { event-ignores-late }: { $index ->
        [0] it answers a request from an earlier term
       *[other] nextIndex has changed since index { $index } was rejected
    }.
event-late-snapshot = { event-ignores-late }: it does not advance the transfer of the snapshot up to index { $last }.
event-late-read = { event-ignores-late }: that read is no longer waiting for it.
event-late-read-index = { $server } already has the read index: it ignores { $from }’s extra reply, and waits until that index is applied.
event-stale-request = { $server } ignores { $from }’s reply: it answers no request of term { $term }, so it confirms nothing.
event-leads-itself = { $server } ignores the message: it is the leader of term { $term } itself, so no correct server sent this.
event-leads-too = { $server } ignores { $from }’s { message-kind }: both are leaders of term { $term }.
event-is-duplicate = (The network duplicated this message.)
event-is-forged = (The message was injected.)
event-both = { $first } { $second }
event-lost-at-random =
    { $subjects ->
        [several] The messages to { $servers } are lost: the network dropped them at random.
       *[single] { message-route } is lost: the network dropped it at random.
    }
event-lost-at-partition =
    { $subjects ->
        [several] The messages to { $servers } are lost: the network is partitioned.
       *[single] { message-route } is lost: the network between them is partitioned.
    }
event-lost-receiver-crashed =
    { $subjects ->
        [several] The messages to { $servers } are lost: a server that is down receives nothing.
       *[single] { message-route } is lost: { $to } is down.
    }
event-lost-dropped =
    { $subjects ->
        [several] The messages to { $servers } are dropped: no server is notified.
       *[single] { message-route } is dropped: neither server is notified.
    }
event-duplicated = { message-route } is duplicated: two copies are in flight.
event-doubled =
    The network duplicates { $count ->
        [1] message
       *[other] messages
    } { $messages }.
event-forged = A message is injected into the network: { message-route }.
event-cluster-full =
    { $server } cannot send { $count ->
        [1] a message
       *[other] { $count } messages
    }: { $queue ->
        [receiver] too many are waiting for a paused server
        [disk] too many are waiting for its disk
       *[network] too many are in flight
    }.

## Faults and other interventions

event-crashed = { $server } crashes: it loses its volatile state. Its term, vote and log are on disk.
event-crashed-losing-data = { $server } crashes: it loses its volatile state.
event-restarted =
    { $server } restarts as a follower: every server does, even a leader. Its disk has term { $term }, { $voted ->
        [nobody] no vote
       *[other] its vote for { $voted }
    } and { $count ->
        [0] an empty log
       *[other] its log up to index { $count }
    }.
event-restarted-forgot = { $count ->
        [0] It must relearn commitIndex from a leader.
       *[other] It must relearn commitIndex and reapply its log to rebuild its state.
    }
event-restarted-snapshot = Its commitIndex starts at { $commit }, from its snapshot.
event-paused = { $server } is paused: it keeps its state, and its incoming messages wait.
event-resumed = { $server } resumes: it continues in the state that it had when it was paused.
event-disk-writes-first = { $server } persists { $what } before sending: its messages must stay true after a crash.
event-disk-writes = { $server } starts writing { $what } to disk.
event-disk-wrote = { $server } has persisted { $what }: any messages that waited for the write are sent.
event-disk-not-durable = { $server } { $phase ->
        [end] has written
       *[start] writes
    } { $what }, but a crash would undo the write: the rule to persist it is disabled.
event-disk-failed = { $server } stops: a disk write failed, and it must not acknowledge what it has not persisted.
event-disk-lost = { $server } loses { $what }: the write had not reached the disk.
event-deviates = { $server } is overridden: it will handle its next request as instructed, regardless of Raft’s rules.
event-overridden-no = { $server } rejects { $from }’s { message-kind }: it was instructed to, and it skipped Raft’s checks.
event-overridden-silence = { $server } does not answer { $from }’s { message-kind }: it was instructed to ignore it.
event-wiped = { $server }’s disk is wiped: its term, vote and log are lost.
event-wiped-running = { $server }’s disk is wiped: it restarts without its term, vote and log.
event-wiped-voter = { $server }’s disk is wiped, which is unsafe because Raft relies on disks: its term, vote and log are lost.
event-wiped-running-voter = { $server }’s disk is wiped, which is unsafe because Raft relies on disks: it restarts without its term, vote and log.
event-write-will-fail = { $server }’s next disk write will fail.
event-disk-set = Disk writes on { $server } now take { $min }–{ $max } ms.
event-disk-reset = { $server } uses the cluster’s disk latency again.
event-disk-lies = Disk writes on { $servers } are now unreliable: they are reported as complete, but a crash can undo them.
event-disk-honest = Disk writes on { $servers } are reliable again: a completed write survives a crash.
event-set = Settings changed: { $settings }.
event-set-nothing = The settings already have these values.
event-switched-on = Enabled: { $setting }.
event-switched-off = Disabled: { $setting }.
event-set-entries =
    Enabled: { $setting }, at { $value ->
        [one] { $value } entry
       *[other] { $value } entries
    }.
event-set-messages = Enabled: { $setting }, with up to { $value } { $value ->
        [one] request
       *[other] requests
    } in flight.
event-set-ms = Enabled: { $setting }, { $value } ms.
event-disabled = The rule “{ $rule }” is disabled. { $instead }
event-restored = The rule “{ $rule }” is restored. { $demand }
event-timer-set = { $server }’s election timer is set manually: it expires in { $ms } ms unless a message resets it.
event-split =
    The network is partitioned: { $majority ->
        [none] no side has a running majority, so no server can win a new election or commit a new command
       *[other] only { $majority } form a majority, so only they can win a new election or commit a new command
    }.
event-split-half = The network is partitioned into { $sides }: with the majority rule disabled, half of the servers, rounded down, can elect and commit.
event-split-disputed = The network is partitioned into { $sides }: the servers disagree about the members, so more than one side counts itself a majority.
event-cut = The link from { $from } to { $to } is cut.
event-cut-both = The link between { $from } and { $to } is cut in both directions.
event-healed = The network is healed: no link is blocked anymore.
event-link-healed = The link from { $from } to { $to } is restored.
event-splitting =
    A split vote is forced in term { $term }: { $servers } { $count ->
        [1] times out
       *[other] time out together
    }, and { $delays ->
        [held] the simulator holds all requests to { $held }
        [ordered] the simulator orders the requests so that nobody wins
        [winnable] the simulator orders the requests, but a disabled rule or a faulty server can still let candidates win
       *[none] each candidate votes for itself
    }.
event-splitting-pre-vote = A split vote is set up for term { $term }: { $servers } must first win a pre-vote, and only then can the votes split.
event-vote-split = Term { $term } ended without a leader: no candidate won a majority. Randomized timeouts make another split vote unlikely.
event-vote-split-again = Term { $term } ended without a leader: no candidate won a majority. With randomized timeouts disabled, the next vote may split too.
event-violated = Safety violated: { $violation }

## Behavior that Raft forbids: what a server did (`behavior-`), and why it must not (`why-`)

event-and = { $first } and { $second }
event-though = { $behavior }. Raft forbids this, because { $why }.

behavior-votes = { $server } votes for { $candidate } in term { $term }
behavior-pre-votes = { $server } grants { $candidate } a pre-vote for term { $term }
behavior-keeps-role =
    { $server } adopts term { $term } from { $from } and remains { $role ->
        [leader] the leader
       *[other] a candidate
    }
behavior-wins = { $server } becomes leader of term { $term } with { $voter }’s vote
behavior-ends-election = { $server } counts its election as won
behavior-wins-alone = { $server } becomes leader of term { $term } with only its own vote
behavior-campaigns-pre-voted = { $server } starts an election for term { $term } after { $voter }’s pre-vote
behavior-believes = { $server } assumes that it is still the leader
behavior-knows-commit = { $server } assumes that its commitIndex is current
behavior-answers-read =
    { $server } returns { $holds ->
        [nothing] an empty result
       *[something] { $values }
    }
behavior-commits =
    { $applied ->
        [0] { $server } commits up to index { $last }
       *[other] { $server } commits up to index { $last } and applies { $values }
    }
behavior-applies = { $server } applies { event-applies }
behavior-accepts = { $server } accepts { $leader }’s AppendEntries
behavior-removes =
    { $server } deletes { $count ->
        [1] index { $last }
       *[other] indexes { $first }–{ $last }
    }
behavior-rewrites = { $server } rewrites its log from index { $first }
behavior-counts-copy = { $server } assumes that { $follower } stores its log up to index { $match }
behavior-applies-again = { $server } applies “{ $values }” at index { $id }
behavior-takes-again = { $server } appends “{ $values }” at index { $index }
behavior-members = { $server } switches directly to the members { $old }
behavior-adds-servers = { $server } starts adding { $newcomers }
behavior-one-server = { $server } changes the members to { $new }
behavior-loses-vote = { $server } crashes and loses its term and vote
behavior-loses-entries = { $server } crashes and loses { $what }
explanation-voted = it already voted for { $other }
explanation-voted-itself = it already voted for itself
explanation-forgot-vote = it voted for { $other } before it crashed
explanation-log-behind = { $candidate }’s log is less up to date
explanation-newer-term = a higher term must make it a follower
explanation-no-majority = it has no majority
explanation-no-answers = no majority has confirmed it
explanation-older-term = index { $id } is from an earlier term
explanation-few-replicas = no majority has acknowledged the entry
explanation-other-entry = { $leader } has a different entry there
explanation-lacks-it = { $follower } acknowledged an entry that it lacks
explanation-gap = { $follower }’s log ended before index { $prev }
explanation-conflict = { $follower }’s log conflicts with index { $prev }
explanation-no-conflict = nothing in the request conflicts with its log
explanation-applied = it has already applied command { $session }
explanation-no-joint = it skips the joint configuration
explanation-on-paper = both must be persisted
explanation-leadership-unconfirmed = it has not confirmed its leadership
explanation-no-read-index = it has not asked the leader for the read index
explanation-nothing-of-term = it has not committed an entry from its own term
explanation-nothing-committed = it had not yet committed an entry from term { $term }
explanation-on-disk = the log must be persisted

## Captions in the sequence diagram: at most 60 characters, with ` · ` before the reason

## [deferred]

caption-rule-disabled = rule disabled
caption-campaigns = candidate in term { $term } · election timeout
caption-retry = resends · no reply from { $servers }
caption-retry-nobody = nothing to resend
caption-starts-pre-vote = starts a pre-vote for term { $term }
caption-pre-votes = pre-vote for { $candidate } · no active leader
caption-counts-pre-vote = { $votes } { $votes ->
        [one] pre-vote
       *[other] pre-votes
    } · needs { $majority }
caption-counts-joint = C-old { $votes }, needs { $majority } · C-new { $newvotes }, needs { $newmajority }
caption-pre-vote-rejected = pre-vote denied by { $voter }
caption-campaigns-pre-voted = candidate in term { $term } · won the pre-vote
caption-campaigns-requested = candidate in term { $term } · TimeoutNow from { $leader }
caption-may-not-campaign = no election · not a voter
caption-leader-alive = denies { $from } · leader { $leader } is active
caption-not-a-voter = ignores { $from } · not a voter
caption-lease-may-hold = ignores { $from } · a lease may be valid
caption-votes = votes for { $candidate } · not voted yet, log up to date
caption-votes-again = repeats its vote for { $candidate }
caption-rejects-stale = rejects { $from } · stale term { $theirs } < { $ours }
caption-rejects-begun = denies { $from } · term { $ours } has begun
caption-rejects-voted = denies { $from } · voted for { $other }
caption-rejects-campaigns = denies { $from } · voted for itself
caption-rejects-behind = denies { $from } · own log is more up to date
caption-rejects-gap = rejects { $from } · no entry at index { $index }
caption-rejects-conflict = rejects { $from } · conflict at index { $index }
caption-overridden = answers { $from } as instructed
caption-counts = { $votes } { $votes ->
        [one] vote
       *[other] votes
    } · needs { $majority }
caption-counts-rejection = vote denied by { $voter }
caption-leads = leader of term { $term } · { $votes } of { $members } { $members ->
        [one] vote
       *[other] votes
    }
caption-adopts = moves to term { $term }
caption-steps-down = steps down · higher term { $term }
caption-follows = follows { $leader } · leader of term { $term }
caption-receives-heartbeat = heartbeat from { $leader } · timer reset
caption-heartbeat = sends heartbeats
caption-heartbeat-nobody = no heartbeats · no followers
caption-network-full = nothing sent · { $queue ->
        [receiver] receiver’s queue is full
        [disk] disk queue is full
       *[network] too many messages in flight
    }
caption-takes = appends “{ $values }” at index { $index } · client request
caption-sends-on = redirects the client to { $leader }
caption-knows-no-leader = rejects the client · no known leader
caption-writes = appends { $values } · consistency check passed
caption-removes = truncates from index { $first } · conflicts with { $leader }
caption-learns-commit = commitIndex = { $last } · from the leader
caption-commits = commits up to index { $last } · stored on a majority
caption-holds-back = does not commit index { $id } · earlier term
caption-replica = matchIndex[{ $follower }] = { $match }
caption-answer = acknowledged by { $follower } · no change
caption-backs-up = nextIndex[{ $follower }] = { $next } · rejected
caption-backs-up-far = nextIndex[{ $follower }] = { $next } · fast backtracking
caption-late-term = ignores { $from } · stale term { $theirs } < { $ours }
caption-late-pre-vote = ignores { $from } · term { $ours } has begun
caption-late-election = ignores { $from } · the election is over
caption-late-leadership = ignores { $from } · not the leader
caption-late-match = ignores { $from } · matchIndex is already { $match }
caption-outdated-rejection = ignores { $from } · outdated rejection
caption-leads-itself = ignores { $from } · leads this term itself
caption-catches-up = new servers catch up first
caption-joint = uses C-old,new · two majorities
caption-members =
    uses C-new · { $count ->
        [one] { $count } member
       *[other] { $count } members
    }
caption-members-back =
    configuration truncated · back to { $count ->
        [one] { $count } member
       *[other] { $count } members
    }
caption-leaves-cluster = steps down · not in C-new
caption-joined = starts up · not a member yet
caption-takes-snapshot = takes a snapshot up to index { $last }
caption-installs = installs a snapshot up to index { $last }
caption-stores-chunk = stores a chunk from { $leader } · offset { $received }
caption-snapshot-known = already has this chunk from { $leader }
caption-next-chunk = next chunk for { $follower } · offset { $received }
caption-chunk-missing = rejects the chunk · gap at offset { $received }
caption-late-snapshot = ignores { $from } · outdated snapshot
caption-transfer = transfers leadership to { $target }
caption-sends-timeout-now = sends TimeoutNow to { $target }
caption-transfer-ended = aborts the transfer · timed out
caption-rejects-during-transfer = rejects the client · transferring leadership
caption-loses-quorum = steps down · no majority responds
caption-keeps-quorum = remains leader · a majority responds
caption-skips = skips index { $id } · already applied
caption-knows-answer = replies immediately · already applied
caption-client-unanswered = no reply to the client
caption-reads = confirms its leadership for a read
caption-reads-later = delays the read · no commit in its term
caption-read-answered = serves the read · leadership confirmed
caption-read-answered-here = serves the read · read index applied
caption-read-by-lease = serves the read · valid lease
caption-requests-read-index = asks { $leader } for the read index
caption-index-requested = read index is { $index }
caption-confirms = confirms leader { $leader }
caption-confirmed = confirmed by { $follower }
caption-late-read = ignores { $from } · reply no longer needed
caption-stale-request = ignores { $from } · reply to an earlier term
caption-crashed = crashes · volatile state lost
caption-writes-first = writes { $what } first
caption-wrote = wrote { $what }
caption-write-failed = stops · disk write failed
caption-lost-unwritten = loses { $what } · not persisted
caption-deviates = next reply is overridden
caption-wiped = disk wiped
caption-write-will-fail = next write will fail
caption-restarted = restarts from its persistent state
caption-paused = paused · incoming messages wait
caption-resumed = resumes
caption-preset-state = starts from a preset state
caption-timer-set = timer set manually · { $ms } ms

## The data of a disk write, as the object of “persists” or “loses”

## [startup]

disk-entries =
    { $count ->
        [1] index { $last }
       *[other] indexes { $first }–{ $last }
    }
disk-vote = its vote for { $candidate }
disk-term = term { $term }
disk-removal = a log truncation
