### The step inspector and the narration line.

## The narration line. Everything up to the first colon or period is bold.

## [startup]

narration-leader-down = Leader { $server } is down: it sends no more heartbeats to reset the followers’ election timers.
narration-needed =
    { $set ->
        [only] { $needed } of { $members } votes
       *[other] majorities of C-old and C-new
    }
narration-voters =
    { $set ->
        [old] voters in C-old
        [new] voters in C-new
       *[only] voters
    }
narration-split-vote = Split vote { $tally }: no candidate can reach { narration-needed } in term { $term }. A timeout will start a new election.
narration-no-leader = There is no leader. The first server whose election timer expires will start an election.
narration-paused = Leader { $server } is paused: it sends no heartbeats, so the others can elect a new leader.
narration-too-few-up = No leader can be elected: { $have } of { $members } { narration-voters } { $have ->
        [1] is
       *[other] are
    } running, and a majority is { $needed }.
narration-no-side = No leader can be elected: no side of the partition has a running majority.
narration-cut-links = No leader can be elected: cut links keep every server from exchanging messages with a majority.
narration-no-candidate = No leader can be elected: each server that reaches a majority has an outdated log or is not a voter.
narration-election =
    An election is in progress: { $servers } { $count ->
        [1] is
       *[other] are
    } requesting votes, and the winner needs { narration-needed }.
narration-leads = { $server } is the leader of term { $term }. Its heartbeats keep the followers’ election timers from expiring.
narration-leads-some = { $server } is the leader of term { $term }. It reaches { $have } of { $members } { narration-voters }, which is enough to commit.
narration-leads-alone = { $server } is the leader of term { $term }. It is the only voter, so it is a majority by itself.
narration-replicating = { $server } is replicating index { $index }: it commits the entry once a majority stores it.
narration-cut-off = Leader { $server } cannot reach a majority: it still accepts commands, but cannot commit them.
narration-all-cut-off = Leader { $server } cannot reach a majority: it cannot commit new commands, and no other server can be elected.
narration-outdated = { $server } still acts as the leader: it has not heard that term { $term } has begun.
narration-two-leaders = { $server } is the leader of term { $term }. { $other } has not heard of that term and still acts as the leader of term { $old }.
narration-timeouts =
    { $count ->
        [1] { $servers } starts an election for term { $term }: it votes for itself and requests votes.
       *[other] { $servers } start elections for term { $term }: each votes for itself and requests votes.
    }
narration-pre-votes =
    { $servers } { $count ->
        [1] starts a pre-vote
       *[other] start pre-votes
    } for term { $term }: a pre-vote changes no server’s term.
narration-elected = { $server } is elected leader of term { $term }.
narration-steps-down =
    { $term ->
        [0] Leader { $server } steps down.
       *[other] Leader { $server } sees term { $term } and steps down: a higher term makes any server a follower.
    }
narration-commits =
    { $server } commits { $applied ->
        [0] its log
       *[other] “{ $values }”
    } up to index { $index }: a majority stores the log that far.
narration-committed-everywhere = All { $count } servers have committed “{ $values }”: the leader’s commitIndex has reached every follower.
narration-holds-back = { $server } does not commit index { $index }: the entry is from an earlier term.
narration-overwrites =
    { $servers } { $count ->
        [1] overwrites
       *[other] overwrite
    } “{ $old }” with “{ $new }” at index { $index }: { $committed ->
        [yes] a committed entry is lost
       *[no] “{ $old }” was not committed
    }.

## The inspector's tabs

step-inspector = Inspector
step-tab = This step
step-tab-clients = Clients
step-empty = Press Step to see the checks that a server makes on each message or timeout.
step-in-flight = in flight
step-not-delivered = Deliver this message to see how { $server } handles it.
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

## Checks

step-check-delivered = Message arrives
step-check-follows-raft = Server follows Raft
step-check-term = Term is not stale
step-check-future-term = Term has not begun
step-check-not-voted = No other vote in this term
step-check-up-to-date = Candidate’s log is up to date
step-check-no-leader = No active leader
step-check-candidate = Election is still open
step-check-granted = Vote is granted
step-check-elected = Majority of votes
step-check-not-leader = Receiver is not the leader
step-check-log-matches = Log matches at prevLogIndex
step-check-no-conflict = No conflicting entries
step-check-new-entries = Has new entries
step-check-leader-commit = Leader has committed more
step-check-leader = Is the leader
step-check-relevant = Reply is still relevant
step-check-success = Follower accepted
step-check-replicated = Stored on a majority
step-check-current-term = Entry is from the current term
step-check-chunk = Chunk is in order
step-check-snapshot = Snapshot is complete
step-check-voter = Is a voting member
step-check-timer = Election timer expired
step-check-replied = All servers replied
step-check-confirmed = Leadership is confirmed
step-check-no-transfer = No leadership transfer
step-check-transferred = Target took over in time
step-check-available = Server responds
step-check-new-command = Command is not a duplicate
step-check-knows-leader = Knows the leader
step-check-term-committed = Has committed in its term
step-check-applied = Read index is applied
step-check-durable = Write is durable
step-passed = Passed
step-failed = Failed
step-unmet = No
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
step-result-redirects = Redirects the client to { $leader }
step-result-retry = The client must retry
step-result-ignored = The message is ignored
step-result-lost = { $server } never sees the message
step-result-nothing = Nothing is sent

## Client requests

step-clients-empty = No client requests yet.
step-clients-earlier = Earlier requests still pending: { $count }
step-client-write = Write “{ $value }”
step-client-read = Read
step-client-pending =
    { $index ->
        [0] pending
       *[other] pending at index { $index }
    }
step-client-committed = committed
step-client-returned =
    { $holds ->
        [nothing] returned an empty result
       *[something] returned “{ $text }”
    }
step-client-stale = { step-client-returned } (stale)
step-client-rejected = rejected
step-client-unanswered = no reply, outcome unknown
