### The stage, the log table and the controls around them.

## [startup]

app-title = Raft Workshop
page-description = An interactive Raft visualizer: crash the leader, partition the network and step through every RPC.
language-label = Language

## The main controls. Their English labels are a stable interface.

button-play = Play
button-pause = Pause
button-step = Step
button-back = Back
button-crash-leader = Crash leader
button-split = Split network
button-heal = Heal network
button-split-vote = Force split vote
button-request = Client request
message-deliver = Deliver
message-drop = Drop
message-duplicate = Duplicate

## The other controls

button-undo = Undo
button-redo = Redo
button-hold = Hold messages
button-new = New cluster
button-menu = Menu
button-read = Read
button-members = Members
button-rules = Rules
button-settings = Settings
button-branches = Branches
button-share = Share
button-present = Present
button-theme = Light or dark theme
button-keys = Keyboard shortcuts
button-close = Close
button-slower = Slower
button-faster = Faster
button-more-controls = More controls
button-inspector = Show the inspector
present-exit = Exit projector view
actions-clock = Playback
actions-world = Faults and requests
speed-label = Speed
speed-auto = Speed: Auto
speed-fixed =
    { $factor ->
        [1] Real time
       *[other] { $factor }× slower
    }
speed-slowest = This is the slowest speed.
speed-fastest = This is the fastest speed: real time.
clock-fast-forward = Fast-forward
clock-stopped = Paused
views-button = View
views-label = Views
view-cluster = Cluster
view-diagram = Diagram
view-logs = Logs

## The value of a client request

request-value = Value of the next client request
value-empty = A value needs at least one character.
value-too-long =
    { $most ->
        [one] A value can be at most { $most } byte long.
       *[other] A value can be at most { $most } bytes long.
    }
value-forbidden = A value cannot contain “{ $character }”. Use visible characters other than ", @ and #.
value-reserved = This value is reserved for the leader’s no-op entry.

## A server's actions

server-open = Details and actions for { $server }
server-crash = Crash
server-restart = Restart
server-pause = Pause server
server-resume = Resume server
server-timeout = Time out
server-heartbeat = Send heartbeat
server-request = Send request
seat-take = Play as { $server }
server-more = More…
server-snapshot = Take a snapshot
server-wipe = Erase its disk
server-disk-lies = Disk loses confirmed writes
server-fail-write = Fail the next write
server-write = Complete the write now
server-transfer = Transfer leadership to { $server }
server-read = Read from this server
server-read-itself = Follower read
server-clock =
    { $how ->
        [right] Accurate clock
        [fast] Clock { $percent }% fast
       *[slow] Clock { $percent }% slow
    }
server-remove = Remove from the cluster
server-add = Add to the cluster

## A server card. It has room for about 14 characters per line.

role-follower = follower
role-pre-candidate = pre-candidate
role-candidate = candidate
role-leader = leader
state-up = running
state-crashed = crashed
state-paused = paused
state-deviates = broke the rules
state-outsider = not a member
state-catching-up = catching up
state-learner = learner
card-label = { $server }, { $state }, term { $term }
card-term = term
card-voted = voted for { $server }
card-voted-nobody = no vote yet
card-votes =
    { $count ->
        [one] { $count } vote
       *[other] { $count } votes
    }
card-tally = Votes: { $count } of { $all }, needs { $needed }
card-you = you

## Tags on a message

message-next = next
message-waiting = delayed
overflow-messages = +{ $count } not shown
message-copy = duplicate

## The sides of a partition, and the quorums of a membership change

group-majority = Majority: { group-count }
group-minority = No majority: { group-count }
group-count =
    { $set ->
        [up] { $count } of { $all } up
        [old] { $count } of { $all } in C-old
        [new] { $count } of { $all } in C-new
       *[only] { $count } of { $all }
    }
ring-label = Quorums
ring-members = { $all } voters, majority { $needed }
ring-old =
    { $enough ->
        [yes] ✓ C-old: { $have } of { $all }
       *[no] C-old: { $have } of { $all }, needs { $needed }
    }
ring-new =
    { $enough ->
        [yes] ✓ C-new: { $have } of { $all }
       *[no] C-new: { $have } of { $all }, needs { $needed }
    }

## The clients

client-label = Clients
client-name = Client
client-pending = “{ $value }” pending at { $server }
client-pending-read = read pending at { $server }
client-asks = write “{ $value }” → { $server }
client-asks-again = retry “{ $value }” → { $server }
client-reads = read → { $server }
client-sent-on = { $server } redirects to { $leader }
client-no-leader = ✕ { $server } knows no leader
client-answered = ✓ { $server } confirms “{ $value }”
client-read-answered = ✓ { $server } returns “{ $value }”
client-read-nothing = ✓ { $server } returns an empty state
client-read-stale = ✕ { $server } returns stale “{ $value }”
client-unanswered = ✕ no reply from { $server }
client-lost = ✕ “{ $value }” not committed

## The safety properties: the five of Figure 3, and two for clients

safety-holds = Safety holds
safety-violated = Safety violated
properties-label = Safety properties
property-label-holds = holds
property-label-violated = violated
property-label-election-safety = Election Safety
property-label-leader-append-only = Leader Append-Only
property-label-log-matching = Log Matching
property-label-leader-completeness = Leader Completeness
property-label-state-machine-safety = State Machine Safety
property-label-exactly-once = Exactly-once execution
property-label-linearizability = Linearizability
property-election-safety = At most one leader is elected in a term (§5.2).
property-leader-append-only = A leader never overwrites or deletes entries in its own log (§5.3).
property-log-matching = Two logs that have an entry with the same index and term are identical up to that entry (§5.3).
property-leader-completeness = A committed entry is in the log of every later leader (§5.4).
property-state-machine-safety = No two servers apply different entries at the same index (§5.4.3).
property-exactly-once = A command that its client retries is applied only once (§8).
property-linearizability = A read reflects every write that completed before the read began (§8).

## The log table. A column title has room for about eight characters.

logs-title = Logs
logs-hint = filled = known to be committed
logs-index = index
logs-commit = commit
logs-machine = state
logs-applied = lastApplied
logs-match = matchIndex
logs-next = nextIndex
logs-scroll = Log table. The arrow keys scroll it.
logs-window = Visible part of the logs
logs-part = entries { $first } to { $last } of { $count }
logs-earlier = ‹ { $count } earlier
logs-later = { $count } later ›
logs-none-earlier = The first entries are already visible.
logs-none-later = The last entries are already visible.
logs-latest = Latest
logs-to-conflict = Conflict at index { $index }
logs-conflict = conflict
logs-in-snapshot = Compacted into the snapshot
logs-entry =
    { $known ->
        [committed] { $value }, term { $term }, committed
        [doomed] { $value }, term { $term }, conflicts with a committed entry
        [unwritten] { $value }, term { $term }, not on disk yet
        [removed] { $value }, term { $term }, just truncated
       *[uncommitted] { $value }, term { $term }, not known to be committed
    }

## The legend

legend-title = Legend
legend-servers = Servers
legend-messages = Messages
legend-timer = The election timer. When the ring is empty, the server starts an election.
legend-leader = The leader is filled. Each term has its own color.
legend-candidate = A candidate is dashed.
legend-votes = Its votes: granted, open and denied. The bar marks a majority.
legend-crashed = A crashed server. It keeps its term, vote and log.
legend-focused = The narration is about this server.
legend-unwritten = Not on disk yet, so a crash would lose it.
legend-fast-forward = The Auto speed is skipping uneventful time.
legend-request = Another request: PV PreVote, IS InstallSnapshot, TN TimeoutNow, RI ReadIndex.
legend-heartbeat = A heartbeat: an AppendEntries without entries.
legend-positive = A reply that grants a vote or accepts a request.
legend-negative = A reply that denies a vote or rejects a request.
legend-lost = A lost message, or a cut link.
legend-next = Step delivers the message marked “next”. Click another one, or use these keys, to select it instead.
legend-uncommitted = The command a, from term 1. This server does not know it to be committed.
legend-committed = This server knows that the entry is committed.
legend-doomed = A different entry is committed at this index, so this one will be overwritten.
legend-removed = Just truncated or overwritten.
legend-conflict = The logs have different terms at this index.
legend-no-op = A new leader’s no-op entry.
legend-configuration = A configuration entry. C± is the joint configuration C-old,new.
legend-snapshot = Compacted into a snapshot.

## The keyboard shortcuts

keys-title = Keyboard shortcuts
keys-play = Play or pause
keys-step = Step to the next event
keys-back = Go back one event
keys-message = Select a message
keys-speed = Slower or faster
keys-auto = Auto speed
keys-server = Open that server’s menu, or choose that answer
keys-heartbeat = Make the leader send a heartbeat
keys-tab = Move to the next control
keys-switch = Single-key shortcuts
keys-switch-help = When this is off, letters, digits, symbols and Space trigger no shortcut.
keys-selected = Selected: { $label }
keys-close = Close the menu or panel
keys-jump = Jump to the previous or next election or commit
keys-diagram = Toggle the space-time diagram
keys-logs = Toggle the large log table

## Lists and numbers

list-more = { $list }, { $next }
list-last = { $list } and { $next }
number-decimal = { $whole }.{ $decimals }
number-seconds = { $seconds } s

## The second download

deferred-coming = Loading the rest of the page…
deferred-missing = Part of the page could not be loaded. The panels and lessons are unavailable, and the run is not saved. Check your connection and any content blocker, then try again.
deferred-again = Try again

## The list of messages in flight

flight-title = In flight
flight-label = Messages in flight
flight-none = No message is in flight.
flight-deliver-all = Deliver all
flight-drop-all = Drop all
flight-deliver = Deliver { $label }
flight-drop = Drop { $label }
flight-routine = Heartbeats and replies: { $count }
flight-lost = will be lost
flight-selected = Selected message
flight-select = Select a message first.
undo-deliver-all = delivering { $count } messages
undo-drop-all = dropping { $count } messages
batch-delivered = { $all } messages arrive: { $list }.
batch-lost = { $all } messages are lost: { $list }.
batch-partly-delivered =
    { $count ->
        [one] { $count } of { $all } messages arrives: { $list }.
       *[other] { $count } of { $all } messages arrive: { $list }.
    }
batch-more = { $list }; { $next }
batch-votes =
    { $count ->
        [one] { $servers } votes for { $server }
       *[other] { $servers } vote for { $server }
    }
batch-appends =
    { $count ->
        [one] { $servers } appends to its log
       *[other] { $servers } append to their logs
    }
batch-rejects =
    { $count ->
        [one] { $servers } rejects a request
       *[other] { $servers } reject a request
    }
batch-commits =
    { $count ->
        [one] { $servers } advances its commitIndex
       *[other] { $servers } advance their commitIndex
    }
batch-receives = nothing new is appended or committed on { $servers }
batch-misses = they never reach { $servers }

## Going back and presenting

button-rewind = Rewind
keys-rewind = Go back to just before your last command
keys-blank = Blank the screen, in the projector view
keys-full-screen = Restore full screen, in the projector view
present-full-screen = Full screen
notice-no-earlier-command = There is no earlier command.
replay-next = Replays next: { $label }
replay-later =
    { $count ->
        [one] Replays after { $count } step: { $label }
       *[other] Replays after { $count } steps: { $label }
    }
