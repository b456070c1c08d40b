### The panels next to the stage, and the warning banner.

## The banner. $instead is one of the instead-… sentences.

## [startup]

banner-disabled =
    { $count ->
        [one] Rule disabled: “{ $rules }”. { $instead }
       *[other] { $count } rules disabled: { $rules }.
    }
banner-stopped = The run has stopped. Go back or start a new cluster.
banner-unsafe-lease = Unsafe: lease reads need leader stickiness. Without it, a new leader can be elected while the old one still serves reads.
banner-show = Rules…
value-invisible = A value needs a visible character.
banner-show-breaks = Show what breaks
banner-restore = Restore all rules
# What a run did outside Raft's guarantee. If several apply, each keeps only its first sentence.
assumption-erased = { $count ->
        [1] { $servers }’s disk was
       *[other] The disks of { $servers } were
    } erased. Raft assumes that disks keep their data.
assumption-lost-writes = { $servers } lost confirmed disk writes. Raft assumes that disks keep their data.
assumption-overridden = { $servers } answered a request regardless of the rules. Raft assumes that servers follow them.
assumption-injected = A forged message was injected. Raft assumes that nobody sends false messages.
assumption-drift = Clocks drifted while lease reads were on. Leases rely on accurate clocks.
assumption-stickiness = Lease reads were on without leader stickiness. Leases are safe only with it.
assumption-rules = { $count ->
        [1] The rule “{ $rules }” was disabled. Raft relies on it.
       *[other] The rules “{ $rules }” were disabled. Raft relies on them.
    }
assumption-preset-state = A script set the starting state. Raft is safe only in states that it can reach itself.
assumption-continued = The starting state came from an earlier run, which may have broken Raft’s assumptions.
assumption-several = Raft’s guarantee covers none of this.

## The stage while the Split panel is open, and a button of a notice

split-group = group { $side }
split-move = Move { $server } to another group
split-preview = Preview
split-link = Cut the link between { $from } and { $to }
split-link-one-way = Cut the link from { $from } to { $to }
new-from-here = New run from here

## Network partitions

## [deferred]

split-title = Split the network
split-leader-alone = Isolate the leader
split-leader-minority = Leader in the minority
split-halves = Split in half
split-help = Or click the servers to cut off, then Split
split-server = { $server }: { $side }
split-apply = Split
split-reset = Reset
split-links-help = Or click a link to cut or restore it
split-cut-one = One direction
split-cut = Table
split-cut-help = Each cell is one direction: rows send and columns receive.
split-cut-both = Both directions
split-cut-way = { $from } → { $to }
split-cut-partitioned = A network partition separates { $from } and { $to }.

## New cluster

new-title = New cluster
new-servers = Servers (1 to 9)
new-seed = Random seed
new-timeout-min = Min election timeout (ms)
new-timeout-max = Max election timeout (ms)
new-heartbeat = Heartbeat interval (ms)
new-latency-min = Min latency (ms)
new-latency-max = Max latency (ms)
new-loss = Message loss (%)
new-start = Start
new-from-here-help = Starts a run with an empty history from the current state, including timers, messages in flight, partitions and settings. Pending client requests are abandoned.
new-error = “{ $field }” must be an integer from { $min } to { $max }.

## Membership

members-title = Members
members-present = Voting members: { $old }.
members-joint = Joint consensus: changing from { $old } to { $new }. Every decision needs a majority of both.
members-add = Add { $server }
members-new = New server
members-voters = Select the voters
learners-add = Add as a learner
learners-remove = Remove a learner
learners-promote = Promote to voter
learners-demote = Demote to learner
members-apply = Change members
learners-help = A learner receives the log but does not vote.
learner-add = Add { $server } as a learner
learner-remove = Remove { $server }
learner-promote = Promote { $server } to voter
learner-demote = Demote { $server } to learner
members-cluster-full =
    { $most ->
        [one] A cluster can have only { $most } server.
       *[other] A cluster can have at most { $most } servers.
    }

## A server's details: its variables (Figure 2), received messages and role transitions (Figure 4)

server-title = { $server }
server-group-log = Log
server-group-reads = Reads
server-group-transfer = Transfer leadership to
server-group-members = Membership
server-group-disk = Disk
server-group-clock = Clock
inspector-changes = Changed by the last event
inspector-changed-nothing = No recent changes.
inspector-changed-before =
    { $count ->
        [one] Nothing. The latest change was { $count } event ago:
       *[other] Nothing. The latest change was { $count } events ago:
    }
inspector-no-such = n/a
inspector-written = Persistent state (survives a crash)
inspector-volatile = Volatile state (lost in a crash)
inspector-forgotten = The crash erased the volatile state.
inspector-timer-left = The election timeout expires in { $ms } ms.
inspector-received = Received messages
inspector-received-none = No recent messages.
inspector-from = from { $from }
inspector-accepted = accepted
inspector-processed = processed
inspector-rejected = rejected
inspector-ignored = ignored
inspector-roles = Role transitions
roles-leader-of-term = { $server } (term { $term })
inspector-change = { $from } → { $to }
inspector-last-change = Last transition, at { $time }: { $change } ({ $section }).
inspector-no-change = No recent transitions.

## [startup]

transition-starts = starts up
transition-campaigns = times out, starts election
transition-campaigns-again = times out, new election
transition-starts-pre-vote = times out, starts pre-vote
transition-repeats-pre-vote = times out, new pre-vote
transition-pre-voted = receives pre-votes from majority
transition-wins = receives votes from majority of servers
transition-gives-up = discovers current leader or new term
transition-steps-down = discovers server with higher term
fact-term = currentTerm
fact-voted = votedFor
fact-log = log[]
fact-snapshot = snapshot
fact-members = members
fact-state = status
fact-role = role
fact-commit = commitIndex
fact-applied = lastApplied
fact-machine = state machine
fact-incoming = incoming snapshot
fact-leader-contact = last leader contact
fact-leader = known leader
fact-timer = election timeout
fact-retry = next retry
fact-votes = votes from
fact-rejections = votes denied by
fact-next = nextIndex[{ $server }]
fact-match = matchIndex[{ $server }]
fact-sending = snapshot sent to { $server }
fact-resend = next retry to { $server }
fact-heartbeat = next heartbeat
fact-catch-up = catching up
fact-transfer = transferring leadership to
fact-quorum = recent replies from
fact-reads = pending reads
fact-read =
    { $index ->
        [none] read { $read }: waiting for a commit in this term
       *[other] read { $read }: needs index { $index } applied, confirmed by { $servers }
    }
fact-at = at { $time }
fact-nobody = none
fact-nothing = empty
fact-none = none
fact-empty = empty
fact-entries = { $entries } (last index { $last })
fact-snapshot-holds = { $values }, up to index { $index } (term { $term })
fact-values-of =
    { $count ->
        [one] { $count } value of the snapshot up to index { $index } (term { $term })
       *[other] { $count } values of the snapshot up to index { $index } (term { $term })
    }

## Settings. Each has a name and a description.

## [deferred]

settings-title = Settings
settings-timing = Timing and network
settings-reset = Reset
settings-at-defaults = These are the default values.
settings-elections = Elections
settings-log = Log and membership
settings-faults = Faults
setting-about = Explain “{ $name }”
setting-at-entries = Entries per snapshot
setting-after-ms = Retry after (ms)
setting-disk-ms = Max latency (ms)
setting-messages = Max messages in flight per follower
setting-faults = Fault injection
explain-faults = Crashes and pauses servers, partitions the network and cuts links at random, and repairs everything from time to time. The seed determines the faults, and the history records them. It stops at a safety violation.
setting-faults-rate = Fault rate: { $percent }%

## [startup]

setting-pre-vote = Pre-vote
explain-pre-vote = A server checks that it could win before it increments its term, so a server that was partitioned does not disrupt the leader (dissertation §9.6).
setting-leader-stickiness = Leader stickiness
explain-leader-stickiness = A server that has recently heard from a leader ignores RequestVote, even with a higher term (§6). Forced timeouts and leadership transfers override this. Turn it off to follow Figure 2 exactly.
setting-check-quorum = Check quorum
explain-check-quorum = A leader steps down if it has not heard from a majority for an election timeout, so that clients can find the new leader (dissertation §6.2).
setting-no-op = No-op entry
explain-no-op = A new leader appends an empty entry. Committing it also commits the entries from earlier terms (§8).
setting-snapshot-at = Automatic snapshots
explain-snapshot-at = Each server compacts its log into a snapshot after it has applied a set number of entries (§7).
setting-client-retry = Client retries
explain-client-retry = A client that gets no reply retries on the next server. It reuses the serial number, so the command is applied only once (§8).
setting-disk = Disk latency
explain-disk = Writes take time. A server replies only after its vote or entries are on disk, and a crash loses unfinished writes (Figure 2).
setting-lease = Lease reads
explain-lease = Once a majority confirms a leader, it serves reads locally for the minimum election timeout. This is safe only if all clocks run at the same rate.
setting-backup = Fast log backtracking
explain-backup = A follower that rejects AppendEntries reports the conflicting term and its first index, so the leader skips that whole term instead of one entry (§5.3).
setting-pipeline = Pipelining
explain-pipeline = The leader advances nextIndex as it sends entries, without waiting for a reply. It falls back after a rejection or a timeout (dissertation §10.2.2).
setting-single = Single-server changes
explain-single = One log entry adds or removes one server, without joint consensus. The leader must first commit an entry from its own term (dissertation §4.1).

## What the narration says about the timing. $timeout, and $value in a range, include their unit.

timing-set-timeout = The election timeout is now { $value }: each timer uses it from its next reset.
timing-set-heartbeat = The heartbeat interval is now { $value } ms: it must stay well below the election timeout.
timing-set-latency = The latency is now { $value }: a round trip must stay well below the election timeout.
timing-set-server-latency = Messages to and from { $server } now take { $value }: a commit waits only for the fastest majority.
timing-set-leader-latency = Messages to and from { $server } now take { $value }: it is the leader, so every commit waits for that round trip.
timing-reset-server-latency = { $server } has the cluster’s latency again.
timing-set-loss = The message loss is now { $value }%: Raft resends any request that gets no reply.
timing-set-slow-clock = { $server }’s clock now runs { $percent }% slow: its timers expire later.
timing-set-fast-clock = { $server }’s clock now runs { $percent }% fast: its timers expire sooner.
timing-reset-clock = { $server }’s clock is accurate again.
timing-no-leader-lasts = No leader lasts: heartbeats come every { $interval } ms, but followers wait only { $timeout }.
timing-slow-heartbeat = Heartbeats are too rare: they come every { $interval } ms, and followers wait { $timeout }.

## Rules that can be disabled. Each has a name, the paper's requirement (demand-…) and the behavior
## while it is disabled (instead-…). Each sentence must make sense on its own.

rule-vote-once = One vote per term
rule-statement-vote-once = A server votes for at most one candidate in a term.
rule-disabled-vote-once = Servers now vote for several candidates in the same term.
rule-persist-vote = Persist term and vote
rule-statement-persist-vote = A server writes currentTerm and votedFor to disk before it replies.
rule-disabled-persist-vote = A crash now erases a server’s term and vote.
rule-up-to-date = Election restriction
rule-statement-up-to-date = A server votes only for a candidate whose log is at least as up-to-date as its own.
rule-disabled-up-to-date = Servers now vote without comparing logs.
rule-current-term = Commit only current-term entries
rule-statement-current-term = A leader counts replicas only for entries from its own term.
rule-disabled-current-term = Leaders now commit entries from older terms by counting replicas.
rule-log-matching = Log consistency check
rule-statement-log-matching = A follower accepts entries only if its log matches prevLogIndex and prevLogTerm.
rule-disabled-log-matching = Followers now append entries without checking the preceding entry.
rule-truncate = Truncate only on conflict
rule-statement-truncate = A follower deletes entries only if they conflict with the leader’s.
rule-disabled-truncate = Followers now delete everything after prevLogIndex, even without a conflict.
rule-random-timeouts = Randomized election timeouts
rule-statement-random-timeouts = Timeouts are random, so servers rarely start elections together.
rule-disabled-random-timeouts = All servers now use the same election timeout.
rule-majority = Require a majority
rule-statement-majority = Elections and commits need more than half of the servers.
rule-disabled-majority = Half of the servers, rounded down, are now enough to elect a leader or commit an entry.
rule-step-down = Step down on a higher term
rule-statement-step-down = A server that sees a higher term becomes a follower.
rule-disabled-step-down = Leaders and candidates now adopt a higher term but keep their role.
rule-joint = Joint consensus
rule-statement-joint = A membership change needs majorities of both the old and the new members.
rule-disabled-joint = The cluster now switches directly to the new members.
rule-dedup = Deduplicate client commands
rule-statement-dedup = Servers recognize a retried command by its serial number and apply it once.
rule-disabled-dedup = A retried command can now be applied more than once.
rule-read-confirmation = Confirm leadership before a read
rule-statement-read-confirmation = A server answers a read only after the leader has checked with a majority.
rule-disabled-read-confirmation = Servers now answer reads from their local state, which may be stale.
rule-commit-before-read = Commit in the current term before a read
rule-statement-commit-before-read = A leader serves reads only after it commits an entry from its own term, such as a no-op.
rule-disabled-commit-before-read = A new leader now serves reads from a commitIndex that may be stale.
rule-persist-log = Persist the log
rule-statement-persist-log = A server writes entries to disk before it acknowledges them.
rule-disabled-persist-log = A crash now erases a server’s log.
rule-commit-before-change = Commit in the current term before a membership change
rule-statement-commit-before-change = A leader commits an entry from its own term before a single-server change (Ongaro, 2015).
rule-disabled-commit-before-change = A new leader can now change the members while an earlier leader’s change is unresolved.

## The model checker. $depth counts actions, such as a whole election; $events counts the simulator's
## events.

## [deferred]

search-title = Counterexample search
search-help = The model checker tries schedules of a small cluster, shortest first, with the rules as you set them. Search for:
search-goals = Search goal
search-any-violation = Safety violation
search-split-vote = Split vote
search-two-leaders = Two leaders
search-overwritten-entry = Overwritten entry
search-rollback = Rollback
search-lost-entry = Entry lost from a majority
search-custom = Custom goal
search-until = Conditions, joined by “and” (at once) or “then” (in sequence)
search-draw = Or draw the logs. Click a cell to raise its term; a click after term 4 removes the entry. An empty row matches any log.
search-drawn-entry = { $server }, index { $index }: { $term ->
    [0] no entry
   *[other] term { $term }
  }
search-servers = { $count } servers
search-start = Search
search-cancel = Cancel search
search-play = Replay step by step
search-script = Show as a script
search-goes-on = Searching… States: { $states }. Depth: { $depth }. Memory: { $megabytes } of { $most } MB.
search-found = Counterexample found: { $property } is violated after { $events } { $events ->
    [one] event
   *[other] events
  }. The shortest schedule has { $depth } { $depth ->
    [one] action
   *[other] actions
  } (states explored: { $states }).
search-reached = The goal is reached after { $events } { $events ->
    [one] event
   *[other] events
  }. The shortest schedule has { $depth } { $depth ->
    [one] action
   *[other] actions
  } (states explored: { $states }).
search-from-start = The goal already holds in the initial state.
search-not-within = The goal is not reachable within the bounds (terms: { $terms }, requests: { $requests }, crashes: { $crashes }). States explored: { $states }. Depth: { $depth }.
search-most-messages = The search keeps at most { $most } messages in flight.
search-not-yet = The search reached its limit after { $states } { $states ->
        [one] state
       *[other] states
    }. No schedule with fewer than { $depth } { $depth ->
        [one] action
       *[other] actions
    } reaches the goal.
search-nothing = No safety violation was found within the bounds. States explored: { $states }. Depth: { $depth }.
search-liveness = No safety violation was found. Randomized timeouts provide liveness, not safety: without them, the vote can split forever and no leader is elected. States explored: { $states }. Depth: { $depth }.
search-too-many-states = The search stopped at its limit of { $limit } states. No schedule with fewer than { $depth } { $depth ->
        [one] action
       *[other] actions
    } violates a safety property.
search-too-much-memory = The search stopped at its memory limit of { $limit } MB, after { $states } { $states ->
        [one] state
       *[other] states
    }. No schedule with fewer than { $depth } { $depth ->
        [one] action
       *[other] actions
    } violates a safety property.
search-failed = The search could not start. Reload the page and try again, or run “raft-workshop search” on the command line.
rule-show-breaks = Show what breaks without “{ $rule }”
rule-without = Without “{ $rule }”
rules-liveness = Liveness
rules-liveness-about = The cluster elects a leader sooner or later (§5.2).
rules-title = Rules
rules-help = Disable a rule to see what goes wrong without it.
rules-none-disabled = No rule is disabled.
rule-is-disabled = disabled

## A walkthrough of a failure, and of the same schedule with the rule. $statement is a rule-statement-….

walkthrough-label = Replay of the search result
walkthrough-searching = Searching for the shortest failure…
walkthrough-without =
    { $count ->
        [one] Without the rule “{ $rules }”
       *[other] Without these rules: { $rules }
    }
walkthrough-with =
    { $count ->
        [one] The same schedule with the rule “{ $rules }”
       *[other] The same schedule with these rules: { $rules }
    }
walkthrough-place =
    { $at ->
        [0] Steps: { $count }
       *[other] Step { $at } of { $count }
    }
walkthrough-next = Next
walkthrough-restore = Replay with the rule
walkthrough-leave = Return to your run
walkthrough-details = Link and script
walkthrough-link = Link to the start:
walkthrough-left = This moment is not a step of the replay.
walkthrough-would-act = The missing rule would have acted here: “{ $statement }”
walkthrough-acts = The rule acts here. { $statement }
walkthrough-survives = So { $server }’s term, vote and log survive this crash.
walkthrough-drops = In this schedule, the network loses some messages.
walkthrough-late = An old, delayed message from { $from } arrives.
walkthrough-reached = The goal is reached.
walkthrough-lost-election = Term { $term } has had two leaders: first { $first }, then { $second }. They could store different writes at the same index, and the logs would still seem to match.
walkthrough-lost-write = The write “{ $value }” was committed, so it must never be lost. But the new leader { $leader } does not have it.
walkthrough-lost-entry = Entry { $index } was committed, so it must never be lost. But the new leader { $leader } does not have it.
walkthrough-lost-members = The servers disagree about who the members are. One majority committed entry { $index } from term { $term }, and a separate majority elected { $leader }, which does not have that entry.
walkthrough-heals = The network heals.
walkthrough-returns = { $server } comes back.
walkthrough-writes = A client writes “{ $value }”.
walkthrough-erased-write = The committed write “{ $value }” is lost: { $leader } has erased it from its followers’ logs.
walkthrough-erased-entry = The committed entry { $index } is lost: { $leader } has erased it from its followers’ logs.
walkthrough-erased-members = { $leader } has erased the committed entry { $index } from every log in its configuration. The entry remains only on { $servers }, outside that configuration.
walkthrough-lost-state = { $first } and { $second } have executed different commands at index { $index }, so their copies of the data no longer agree.
walkthrough-lost-once = The client meant one command, and { $server } executed it twice. Had it been a payment, the client would have paid twice.
walkthrough-lost-read = A client was told that “{ $value }” is stored, but a server that has not applied it answers a later read. The write seems to have vanished.
walkthrough-lost-liveness = The servers time out together in every term, and each votes for itself. No leader is ever elected, so the cluster cannot accept a single write.
walkthrough-saved = This time, safety holds.
walkthrough-saved-election = This time, no term has two leaders.
walkthrough-saved-entry = This time, no committed entry is lost.
walkthrough-saved-uncommitted = This time, the overwritten entry was never committed. Raft promised nothing about it, so losing it does no harm.
walkthrough-saved-state = This time, no two servers execute different commands.
walkthrough-saved-once = This time, the command is executed only once.
walkthrough-saved-read = This time, no server answers a read until it knows that its data is current.
walkthrough-saved-liveness = This time, one server timed out before the others, and won their votes.

## The search that starts when a user who plays a server deviates from Raft

lookahead-title = Can { $server }’s answer violate safety?
lookahead-goes-on = Searching… States explored: { $states }.
lookahead-nothing = Not from this position, within { $depth } { $depth ->
    [one] step
   *[other] steps
  }. But Raft assumes honest servers: in another position, a single lie can violate safety.
lookahead-harm = Yes: { $property } can be violated { $events } { $events ->
    [one] event
   *[other] events
  } later.
lookahead-bounds = A step is a message delivery, an election, a leader’s exchange with one server, or a client request. The search covers up to { $terms } { $terms ->
        [one] new term
       *[other] new terms
    }, { $requests } { $requests ->
    [one] request
   *[other] requests
  } and { $most } states.
lookahead-show = Show the counterexample
lookahead-unsearched = This cluster’s state is too large to search.

## The bar for a script that is played line by line

script-title = Script
script-place = Line { $at } of { $count }
script-next = next:
script-end = End of the script.
script-leave = Close the script

## Branches

## [startup]

run-name = Run { $number }
branch-name = Branch { $number }

## [deferred]

branches-title = Branches
branches-help = Going back and doing something different starts a new branch. Select a branch to return to it.
branches-run = { $events ->
    [one] 1 event, up to { $until }
   *[other] { $events } events, up to { $until }
}
branches-goes-on = Continues from a state of another run.
branches-branch = Branched from { $from } at { $at }. { $first } { $events ->
    [one] 1 event, up to { $until }
   *[other] { $events } events, up to { $until }
}
branches-last = Restore the previous session
branches-not-replayed = Events: { $events }. Opening this branch takes a moment.
branches-nothing-done = Nothing has happened since.
branches-gone = a deleted branch
branches-here = The current branch cannot be deleted.
branches-name = Name of { $name }
branches-rename = Rename { $name }
branches-delete = Delete { $name }
