### The labels of messages.

## The first line of a card, at most 16 characters

## [startup]

message-request-vote = RequestVote
message-append-entries = AppendEntries
message-vote-granted = ✓ Vote granted
message-vote-rejected = ✕ Vote denied
message-accepted = ✓ Accepted
message-rejected = ✕ Rejected
message-pre-voted = ✓ Would vote
message-pre-vote-rejected = ✕ Would not vote
message-stored = ✓ Chunk stored
message-installed = ✓ Installed
message-confirmed = ✓ Confirmed

## The second line of a card, at most 24 characters

message-term = term { $term }
message-candidate = from { $server }, term { $term }
message-heartbeat = heartbeat, term { $term }
message-commit = heartbeat, commit { $commit }
message-up-to = up to index { $index }
message-conflict-hint = term { $term } from index { $index }
message-why-stale = stale term: { $theirs } < { $ours }
message-why-begun = already in term { $ours }
message-why-voted = voted for { $other }
message-why-behind = log is out of date
message-why-gap = entries are missing
message-why-conflict = logs conflict
message-why-leader = { $leader } still leads
message-why-chunk = a chunk is missing

## The text of a dot, at most 10 characters

dot-vote = Vote?
dot-pre-vote = Pre-vote?
dot-negative = ✕ No
dot-lost = ✕ lost
dot-snapshot = Snapshot
dot-entries =
    { $count ->
        [one] { $count } entry
       *[other] { $count } entries
    }

## The description for screen readers. The fields have their names from the paper.

label-message = { $title } from { $from } to { $to }: { $detail }
label-duplicate = { $label }. A duplicate of message { $message }
label-forged = { $label }. Forged

## The legend of the dots

legend-vote-request = A RequestVote: the sender asks for a vote.
legend-carried-entry = An AppendEntries with this entry.
legend-stack = Three messages on one link. Gray ones can change nothing.
