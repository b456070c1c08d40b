### The stage and the controls around it.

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
menu-cluster = Cluster
menu-history = History
menu-teaching = Teaching
menu-page = Help and display
button-help = Help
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
actions-faults = Faults and requests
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
view-roles = Role diagram

## The value of a client request

request-value = Value of the next client request
value-empty = A value needs at least one character.
value-too-long =
    { $most ->
        [one] A value can be at most { $most } byte long.
       *[other] A value can be at most { $most } bytes long.
    }
value-fits = { $limit } Only “{ $text }” fits.
value-forbidden = A value cannot contain “{ $character }”. Use visible characters other than ", @ and #.
value-reserved = This value is reserved for the leader’s no-op entry.

## A server's actions

server-open = Details and actions for { $server }
server-record = The leader’s record of { $server }: matchIndex { $match }, nextIndex { $next }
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
        [right] Accurate
        [fast] { $percent }% fast
       *[slow] { $percent }% slow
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
state-outdated = out of date
state-latency = { $value } away
server-far = Far away
state-outsider = not a member
state-catching-up = catching up
state-learner = learner
card-label = { $server }, { $state }, term { $term }
card-term = term
card-voted = voted for { $server }
card-voted-nobody = no vote yet
card-tally = Votes: { $count } of { $all }, needs { $needed }
card-copies = Copies: { $count } of { $all }, needs { $needed }
card-copies-missing = needs { $count } more ✓
card-copies-committed = committed
card-copies-earlier-term = needs a term { $term } entry
card-overwrote = overwrote
card-overwrote-many = { $count } overwritten
card-member-of = in { $set }
card-uses = uses { $set }
card-you = you
timer-label = Time until the election timeout
timer-ms = { $ms } ms
timer-next = times out next

## Tags on a message

message-next = next
message-waiting = held
overflow-messages = +{ $count } not shown
message-is-duplicate = duplicate

## The sides of a partition

group-majority = Majority: { group-count }
group-enough = Enough: { group-count }
group-minority = No majority: { group-count }
group-count =
    { $set ->
        [up] { $count } of { $all } up
        [old] { $count } of { $all } in C-old
        [new] { $count } of { $all } in C-new
       *[only] { $count } of { $all }
    }

## The clients

client-label = Clients
client-name = Client
client-open = Show the client’s requests
requests-title = Requests
client-pending = “{ $value }” pending at { $server }
client-pending-read = read pending at { $server }
client-will-retry = “{ $value }” awaits a retry
client-will-retry-read = read awaits a retry
client-request = write “{ $value }” → { $server }
client-request-retried = retry “{ $value }” → { $server }
client-reads = read → { $server }
client-sent-on = { $server } redirects to { $leader }
client-no-leader = ✕ { $server } knows no leader
client-transferring = ✕ { $server } is transferring leadership
client-answered = ✓ { $server } confirms “{ $value }”
client-read-answered = ✓ { $server } returns { $value }
client-read-nothing = ✓ { $server } returns an empty state
client-read-stale = ✕ { $server } returns stale { $value }
client-read-stale-nothing = ✕ { $server } returns an empty state
client-unanswered = ✕ no reply from { $server }
client-lost = ✕ no reply, “{ $value }” is lost
client-request-lost = ✕ no reply, request #{ $value } is lost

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

## Help and the legend

legend-title = Legend

## [deferred]

help-keys = Shortcuts
help-tour = Start the tour
legend-servers = Servers
legend-messages = Messages
legend-timer = The election timer. All rings share one scale, and a server whose ring empties starts an election.
legend-timer-next = This timer expires next. A timer shows its time left when no heartbeat is coming.
legend-leader = The leader is filled. The color shows the term, and repeats after eight terms.
legend-candidate = A candidate is dashed.
legend-votes = Its votes: granted, open and denied. The bar marks a majority.
legend-copies = The copies of an entry that the leader knows of, including its own. It commits the entry when they reach the bar.
legend-copies-earlier-term = An entry from an earlier term. However many copies it has, it is committed only together with an entry from the leader’s term.
legend-card-log = The end of a server’s log. All servers show the same indexes, and #2 marks an entry that is missing at index 2.
legend-crashed = A crashed server. It keeps its term, vote and log.
legend-focused = The narration is about this server.
legend-unwritten = Not on disk yet, so a crash would lose it.
legend-fast-forward = The Auto speed is skipping uneventful time.
legend-request = In the diagram: PV PreVote, IS InstallSnapshot, TN TimeoutNow, RI ReadIndex.
legend-heartbeat = A heartbeat: an AppendEntries without entries.
legend-positive = A reply that grants a vote or accepts a request.
legend-negative = A reply that denies a vote or rejects a request.
legend-lost = A lost message, or a cut link.
legend-next = Step delivers the message marked “next”. Click another one, or use these keys, to select it instead.
legend-uncommitted = The command a, from term 1. This server does not know it to be committed.
legend-committed = This server knows that the entry is committed.
legend-doomed = A different entry is committed at this index. Unless a rule is disabled, this one will be overwritten.
legend-skipped = A retried command: committed, but not applied again
legend-removed = Just truncated or overwritten. An overwritten value is in the corner of its cell.
legend-conflict = The logs have different terms at this index.
legend-no-op = A new leader’s no-op entry.
legend-configuration = A configuration entry. C± is the joint configuration C-old,new.
legend-snapshot = Compacted into a snapshot.
legend-band = The green band, or a green outline on a card: the cluster has committed these entries, whether or not a server knows that yet.
legend-appended = Just appended.
legend-advanced = This server’s commitIndex has just advanced.
legend-election = An election is in progress.
legend-led = The term has a leader.
legend-vacant = The term has lost its leader.
legend-crash = A server crashed. Point at any mark to see its event, or click it to go there.
legend-split = The network was partitioned.
legend-sections = A reference such as §5.2 is a section of the Raft paper. With “diss.”, it is a section of Diego Ongaro’s dissertation.

## Lists and numbers

## [startup]

list-more = { $list }, { $next }
list-last = { $list } and { $next }
values-quoted = “{ $value }”
# The last item of a list of values that is too long.
values-later = { $count } more
number-decimal = { $whole }.{ $decimals }
number-seconds = { $seconds } s

## The second download

deferred-loading = Loading the rest of the page…
deferred-needed = This part of the page has not loaded yet
deferred-missing = Part of the page could not be loaded. The panels and lessons are unavailable, and the run is not saved. Check your connection and any content blocker, then try again.
deferred-incomplete = Part of the page could not be loaded. Check your connection and any content blocker, then try again.
deferred-again = Try again
