### The step inspector and the narration line.

## The narration line. Everything up to the first colon or period is bold.

## [startup]

narration-leader-down = Leader { $server } is down: no more heartbeats reset the election timers.
narration-write-in-doubt = Leader { $server } is down: its client cannot know whether the pending write survives.
narration-restarted = { $server } restarts as a follower: servers persist term, vote and log, never roles.
narration-rejoined = Former leader { $server } now follows { $leader }: it adopts the higher { $commit ->
        [learned] term { $term } and relearns what is committed
       *[unchanged] term { $term }
    }.
narration-partitioned = The network is partitioned: only a majority can elect or commit.
narration-splitting = A split vote is forced: the simulator synchronizes timeouts and { $delays ->
        [held] holds requests to { $held }
       *[ordered] orders the requests
    }.
narration-needed =
    { $set ->
        [only] { $needed } of { $members } { $members ->
            [one] vote
           *[other] votes
        }
       *[other] majorities of C-old and C-new
    }
narration-voters =
    { $set ->
        [old] voters in C-old
        [new] voters in C-new
       *[only] voters
    }
narration-of-set =
    { $set ->
        [old] { " " }of C-old
        [new] { " " }of C-new
        [only] { "" }
       *[both] { " " }of both C-old and C-new
    }
narration-split-vote =
    Split vote { $tally }: { $reply ->
        [vote] despite { $voter }’s vote for { $server }, nobody
        [denial] { $voter } denied { $server }, and nobody
       *[none] nobody
    } can reach { $cause ->
        [rivals] { narration-needed }
        [unreachable] { narration-needed } with { $servers } unreachable
       *[held] { narration-needed } while requests to { $servers } are held
    }. { $timeouts ->
        [fixed] With equal timeouts, the tie is likely to repeat.
        [narrow] Every timeout is { $timeout }, so the servers tend to time out together.
       *[random] Random timeouts decide who retries.
    }
narration-no-leader = There is no leader. The first timeout starts an election.
narration-paused = Leader { $server } is paused: it sends no heartbeats, so the others can elect a new leader.
narration-too-few-up = No leader can be elected: { $have } of { $members } { narration-voters } { $have ->
        [1] is
       *[other] are
    } running, and a majority is still { $needed }.
narration-no-side = No leader can be elected: no side of the partition has a running majority{ narration-of-set }.
narration-cut-links = No leader can be elected: cut links keep every server from exchanging messages with a majority{ narration-of-set }.
narration-no-candidate = No leader can be elected: each server lacks a majority in its configuration, has an outdated log or is not a voter.
narration-election =
    An election is in progress: { $servers } { $count ->
        [1] is
       *[other] are
    } requesting votes, and the winner needs { narration-needed }.
narration-pre-vote = A pre-vote is in progress: before starting an election, { $servers } must be promised { narration-needed }.
narration-leads = { $server } is the leader of term { $term }. Its heartbeats keep the followers from timing out.
narration-leads-some =
    { $server } is the leader of term { $term }. It reaches { $set ->
        [only] { $have } of { $members } { narration-voters }, and any { $needed } are enough to commit
       *[other] majorities of both C-old and C-new, so it can commit
    }.
narration-keeps-retrying = It keeps retrying the rest.
narration-leads-alone = { $server } is the leader of term { $term }. It is the only voter, so it is a majority by itself.
narration-replicating = { $server } is replicating index { $index }: it commits the entry once { $set ->
        [only] a majority stores
       *[other] majorities of both C-old and C-new store
    } it.
narration-cut-off = Leader { $server } cannot reach a majority{ narration-of-set }: it still accepts commands, but cannot commit them.
narration-cut-off-read = Leader { $server } cannot answer the read: no majority{ narration-of-set } confirms that it is still the leader, so its data may be stale.
narration-unanswered = Leader { $server } cannot commit: too few replies{ narration-of-set } reach it. Its heartbeats still get through, so those followers start no election.
narration-all-cut-off = Leader { $server } cannot reach a majority{ narration-of-set }: it cannot commit new commands, and no other server can be elected.
narration-outdated = { $server } still acts as the leader: it has not heard that term { $term } has begun.
narration-two-leaders = { $server } is the leader of term { $term }. Unaware of that, { $other } still acts as leader of term { $old }.
narration-still-leads = { $other } still acts as leader of term { $old }.
narration-vacancy = There was no leader for { $ms } ms.
narration-write-survived = The write “{ $value }” survived: only a server that stores it can win.
narration-no-op = It appends an optional no-op (∅) to commit any earlier entries.
narration-waits-for-disk = Its reply waits for the disk: whatever it acknowledges must survive a crash.
narration-lacks-write = So it also lacks the committed write “{ $value }”.
narration-survived-committed = “{ $value }” survived and stays committed: a majority stored it. Leader { $server } can mark it as committed only with its own next entry.
narration-survived-uncommitted = The log up to “{ $value }” cannot be lost. Leader { $server } commits “{ $value }” only together with an entry of its own term.
narration-ms = { $fixed ->
        [yes] { $min } ms
       *[no] { $min }–{ $max } ms
    }
narration-short-timeout = The election timeout is too short for this network: a vote takes { $trip } to return, and a candidate waits { $timeout }.
narration-stall-loss = No message arrives: the network loses all of them.
narration-stall-read = Leader { $server } cannot serve the read yet: it must first commit an entry of its own term.
narration-stall-earlier-term = Leader { $server } cannot mark index { $index } as committed: it must first commit an entry of its own term.
narration-stall-old-leader = A request is stuck at the old leader { $other }: only { $server } reaches a majority.
narration-stall-paused = { $server } is the leader of term { $term }. A request is stuck at { $other }, which is paused.
narration-stall-follower = A read is stuck at { $other }: it cannot exchange messages with the current leader, { $server }.
narration-stall-joining = { $other } cannot catch up on the log: leader { $server } gets no replies from it.
narration-stall-transfer = { $server } cannot transfer leadership: its messages do not get through to { $other }.
narration-stall-leftover = { $other } { $count ->
        [1] keeps
       *[other] keep
    } an uncommitted entry at index { $index }: leader { $server } has no entry to overwrite it with.
narration-stall-abandoned = { $server } is the leader of term { $term }. { $other } never joined, because that change was abandoned.
narration-remedy-request = Send a client request.
narration-remedy-heal = Heal the network.
narration-remedy-request-and-heal = Send a client request, then heal the network.
narration-remedy-restart = Restart { $servers }.
narration-remedy-resume = Resume { $servers }.
narration-remedy-add = Add { $server } again.
narration-remedy-wipe = Erase its disk.
narration-remedy-loss = Lower the message loss.
narration-timeouts = { $cause ->
        [timer] { $servers } time out and start elections for term { $term }: they heard from no leader.
        [loss] { $servers } time out and start elections for term { $term }: leader { $leader }’s heartbeats to them were lost.
       *[message] { $servers } start elections for term { $term }: each votes for itself and requests votes.
    }
narration-pre-votes = { $servers } start pre-votes for term { $term }: a pre-vote changes no server’s term.
narration-defeated = { $server } loses the election for term { $term }.
narration-caught-up = { $servers } { $count ->
        [1] has
       *[other] have
    } caught up.
narration-stores-configuration =
    { $server } { $subjects ->
        [several] append
       *[single] appends
    } { $values }: a configuration takes effect as soon as it is stored.
narration-members-committed = The membership change is complete: { $count ->
        [0] only { $voters } can vote now
        [1] { $servers } now votes
       *[other] { $servers } now vote
    }, and a majority is { $needed } of { $members }.
narration-committed-everywhere = { $count ->
        [2] Both
       *[other] All { $count }
    } servers now know that { $values } { $quotes ->
        [several] are
       *[single] is
    } committed: { $server } learned it from the leader’s message.
narration-overwrites =
    { $servers } { $count ->
        [1] overwrites
       *[other] overwrite
    } { $committed ->
        [yes] { $old } with { $new } at index { $index }: a committed entry is lost
       *[no] the uncommitted { $quotes ->
            [several] values { $old }
           *[single] { $old }
        } with { $new }: the leader’s log wins
    }.

## The inspector's tabs

step-inspector = Inspector
step-tab = This step
step-tab-clients = Clients
step-details = Details
step-empty = Press Step to see the checks that a server makes. Click a log entry to learn whether it can be lost.
step-in-flight = in flight
step-not-delivered = Deliver this message to see how { $server } handles it.
step-own-rule = This is the simulator’s own rule. In the paper, a server adopts a newer term from every reply.
step-forced-election = A forced election overrides leader stickiness, so this request is not ignored.
step-past-the-cut = This message was already past the midpoint when its link was blocked, so it still arrives.

## What caused a step

step-reply-name = { $name } reply
step-election-timeout = { $server }: election timeout
step-heartbeat-timer = { $server }: heartbeat timer
step-retry-timer = { $server }: retry timer
step-quorum-timer = { $server }: quorum check
step-transfer-timer = { $server }: leadership transfer timeout
step-request = Client → { $server }: command
step-read = Client → { $server }: read
step-disk = { $server }: disk write completes

## Checks. Each is worded by its outcome, so a condition is followed by its opposite.

step-check-delivered = Message arrives
step-check-lost = Message is lost
step-check-follows-raft = Server follows Raft
step-check-deviates = Server deviates from Raft
step-check-term = Term is not stale
step-check-higher-term = Term is higher
step-check-stale-term = Term is stale
step-check-future-term = Term has not begun
step-check-begun-term = Term has already begun
step-check-not-voted = No other vote in this term
step-check-voted = Already voted in this term
step-check-up-to-date = Candidate’s log is up to date
step-check-behind = Candidate’s log is behind
step-check-no-leader = No active leader
step-check-active-leader = A leader may still be active
step-check-candidate = Election is still open
step-check-election-over = No longer collects votes
step-check-granted = Vote is granted
step-check-denied = Vote is denied
step-check-elected = Majority of votes
step-check-too-few-votes = No majority of votes
step-check-not-leader = Receiver is not the leader
step-check-leads-itself = Receiver is a leader itself
step-check-log-matches = Log matches at prevLogIndex
step-check-log-differs = No match at prevLogIndex
step-check-no-conflict = No conflicting entries
step-check-conflict = Conflict at index { $index }
step-check-new-entries = Has new entries
step-check-no-new-entries = No new entries
step-check-leader-commit = Leader has committed more
step-check-nothing-to-apply = Nothing new to apply
step-check-leader = Is the leader
step-check-does-not-lead = Is not the leader
step-check-stepped-down = No longer the leader
step-check-relevant = Reply is still relevant
step-check-outdated = Message is outdated
step-check-success = Follower accepted
step-check-rejected = Follower rejected
step-check-replicated = Stored on a majority
step-check-too-few-replicas = No majority has confirmed
step-check-current-term = Entry is from the current term
step-check-earlier-term = Entry is from an earlier term
step-check-chunk = Chunk is in order
step-check-chunk-missing = Chunk is out of order
step-check-snapshot = Snapshot is complete
step-check-partial-snapshot = Snapshot is incomplete
step-check-voter = Is a voting member
step-check-non-voter = Is not a voting member
step-check-timer = Election timer expired
step-check-replied = No retry is due
step-check-replies-missing = Replies are missing
step-check-confirmed = Leadership is confirmed
step-check-unconfirmed = Leadership is unconfirmed
step-check-no-transfer = No leadership transfer
step-check-transferring = Is transferring leadership
step-check-transferred = Target took over in time
step-check-not-transferred = Target did not take over
step-check-available = Server responds
step-check-unavailable = Server does not respond
step-check-new-command = Command is not applied yet
step-check-duplicate = Command is a duplicate
step-check-knows-leader = Knows the leader
step-check-knows-no-leader = Knows no leader
step-check-term-committed = Has committed in its term
step-check-term-uncommitted = No commit in its term yet
step-check-applied = Read index is applied
step-check-not-applied = Read index is not applied yet
step-check-durable = Write is durable
step-check-not-durable = Write is not durable
step-check-keeps-role = Keeps its role in a newer term
step-passed = Passed
step-failed = Failed
step-unmet = Result
step-bypassed = Not enforced

## The values of a check

step-value-new-term = { $theirs } > { $ours }, moves to term { $theirs }
step-value-last-term = last term { $comparison }
step-value-last-index = same term, last index { $comparison }
step-value-log-start = start of the log
step-value-in-snapshot = index { $index } is in the snapshot
step-value-no-entry = no entry at index { $index }
step-value-entry-term = index { $index }: term { $comparison }
step-value-deletes = deletes from index { $index } (term { $term })
step-value-appends = appends { $values } at index { $index }
step-value-stored = already stored
step-value-count = { $have } of { $members }, needs { $needed }
step-value-replicas = index { $index }: { $tally }
step-value-leader = leader is { $leader }
step-value-lease = a lease may be valid
step-value-lease-until = lease until { $ms } ms
step-value-waited = after { $ms } ms
step-value-false-match = index { $index }: falsely acknowledged
step-value-forced = forced
step-value-overridden = overridden
step-value-disabled = { $values } (not enforced)
step-value-missing = waiting for { $servers }
step-value-loss =
    { $loss ->
        [chance] random loss
        [partition] network partition
        [crash] { $server } is down
       *[dropped] dropped
    }

## The result of a step

step-result-reply = Reply: { $fields }
step-result-sends = Sends { $name } to { $servers }
step-result-waits = Messages wait for the disk write
step-result-role =
    { $role ->
        [leader] Becomes leader
        [candidate] Becomes candidate
        [pre-candidate] Starts a pre-vote
       *[follower] Steps down to follower
    }
step-result-client = Replies to the client
step-result-likewise = { $first } · Likewise for { $servers }
step-result-skips = Skips the duplicate at index { $index }
step-result-no-op = Appends a no-op
step-timer-reset = Election timer reset
step-timer-kept = Election timer not reset
step-timer-started = Election timer started
step-result-redirects = Redirects the client to { $leader }
step-result-retry = The client must retry
step-result-ignored = The message is ignored
step-result-lost = { $server } never sees the message
step-result-nothing = Nothing is sent

## Client requests

step-clients-empty = No client requests yet.
step-client-write = Write “{ $value }”
step-client-read = Read
step-client-pending =
    { $index ->
        [0] pending
       *[other] pending at index { $index }
    }
step-client-will-retry = awaits a retry
step-client-committed = committed
step-client-returned =
    { $holds ->
        [nothing] returned an empty result
       *[something] returned { $values }
    }
step-client-stale = { step-client-returned } (stale)
step-client-duration = { $state } in { $ms } ms
step-client-rejected = rejected
step-client-unanswered = no reply, outcome unknown
step-fate-committed = in fact committed at index { $index }
step-fate-never-appended = in fact never appended to a log
step-fate-lost = in fact lost: it can never be committed
step-fate-superseded = in fact a conflicting entry was committed instead
step-fate-undecided = in fact not committed so far

## Whether a log entry is safe

entry-name = “{ $value }” at index { $index }
entry-replicas = { $have } of { $members } { $set ->
        [old] voters in C-old
        [new] voters in C-new
       *[only] voters
    }
entry-safe = { entry-name } cannot be lost: it is committed, so every future leader will have it.
entry-safe-uncommitted = { entry-name } cannot be lost: no leader has committed it yet, but no server that lacks it can win an election.
entry-lost = { entry-name } is lost: every future leader will have a different entry at index { $conflict }, so it can never be committed.
entry-leader-lacks = { entry-name } can still be lost: leader { $server } lacks it, and its next write will erase every copy that it reaches.
entry-leader-conflicts = { entry-name } can still be lost: leader { $server } has a conflicting entry, and overwrites every copy that it reaches.
entry-outvoted = { entry-name } can still be lost: { $server } lacks it, and could win an election with { $count ->
        [0] its own vote
        [1] the vote of { $servers }
       *[other] the votes of { $servers }
    }{ $when ->
        [later] , once enough servers recover or reconnect.
       *[now] .
    }
entry-unwritten = { entry-name } can still be lost: it is on disk at { entry-replicas }, and crashes would erase the other copies.
entry-unprotected = { entry-name } may still be lost: Raft guarantees nothing with a safety rule disabled or a faulty server.
entry-committed-unprotected = { entry-name } is committed, but unprotected: a disabled rule or a faulty server has voided Raft’s guarantee.
entry-unproven = { entry-name } may still be lost: it is stored on { entry-replicas }, but a leader without it is not ruled out yet.
entry-too-few = { entry-name } may still be lost: it is stored on { entry-replicas }, and a majority is { $needed }.
entry-title = Can “{ $value }” be lost? Index { $index }, term { $term }
entry-on-majority = On disk at a majority
entry-on-minority = Not on disk at a majority
entry-committed = { $count ->
        [0] Committed, but no server knows that now
       *[other] Committed, as known to
    }
entry-uncommitted = Not committed
entry-no-rival = No server that lacks it can win
entry-rival = A server that lacks it can win
entry-leader = The leader lacks it
entry-conflict = Every future leader has a conflicting entry
entry-no-guarantee = A future leader might lack it
entry-needs-replicas = A leader must first replicate it to a majority
entry-needs-replies = The leader commits it when a majority has acknowledged it
entry-needs-newer = A leader that has it must first commit an entry of its own term

## A replay of a search result

notice-replay-fixed = A replay cannot be changed. Step through it, or return to your run.
notice-replay-over = The replay is over. Go back, or return to your run.
