### Notices, and the reasons why a command is rejected.

## Why a command is rejected or a button is disabled. Script errors reuse these sentences with the
## first letter lowercased, so none may start with a name such as AppendEntries.

## [startup]

rejection-no-such-server = There is no server { $server }.
rejection-no-such-message = Message { $message } is no longer in flight.
rejection-stopped = The run has stopped because { $property } is violated.
rejection-already-running = A server’s initial state can be set only before the first event.
rejection-is-crashed = { $server } is down.
rejection-is-not-crashed = { $server } has not crashed.
rejection-is-paused = { $server } is paused.
rejection-is-not-paused = { $server } is not paused.
rejection-is-leader = { $server } is a leader, so it has no election timer.
rejection-is-not-leader = { $server } is not a leader, so it cannot send heartbeats.
rejection-no-leader = There is no leader right now.
rejection-no-leader-for-change = There is no leader right now. A change of members is a log entry, so it too needs a leader and a majority of the current voters.
rejection-receiver-paused = Message { $message } cannot be delivered until { $server } resumes.
rejection-held-back = Message { $message } is delayed until the split vote ends.
rejection-too-many-messages = At most { $most } { $most ->
    [one] message
   *[other] messages
  } can be in flight.
rejection-log-full = { $server }’s log has reached the limit of { $most } { $most ->
    [one] entry
   *[other] entries
  }.
rejection-term-too-high = A term cannot exceed { $most }.
rejection-index-too-high = An index cannot exceed { $most }.
rejection-impossible-state = This state is invalid: the terms in a log must be at least 1, never decrease and never exceed currentTerm, and votedFor must be an existing server.
rejection-timer-too-long = A timer cannot exceed { $most } { $most ->
    [one] second
   *[other] seconds
  }.
rejection-time-only-forward = The clock cannot run backward.
rejection-time-too-long = A run is limited to { $most } { $most ->
    [one] hour
   *[other] hours
  } of simulated time.
rejection-too-many-events = This command would cause more than { $most } { $most ->
    [one] event
   *[other] events
  }.
rejection-nothing-can-happen = There is no next event: no message is in flight and no timer is running.
rejection-nothing-to-heal = The network is already fully connected.
rejection-one-side-only = A partition needs at least two groups of servers.
rejection-on-two-sides = { $server } cannot be in two groups.
rejection-already-cut = This link is already cut, or it connects a server to itself.
rejection-is-not-cut = This link is not cut.
rejection-split-vote-alone = A single server cannot split a vote: its own vote is a majority.
rejection-split-vote-no-majority = No election can succeed anyway, because no majority is up and connected.
rejection-split-vote-no-candidate = No server can become a candidate: every running server is a leader or is too many terms behind.
rejection-split-vote-pre-vote = Pre-vote prevents an election while there is a leader. Crash or isolate the leader first.
rejection-split-vote-no-rival = A split vote needs two candidates, but only one connected server can become one.
rejection-split-vote-no-tie = An election that starts now would not end in a tie. Let the cluster settle, or heal the network.
rejection-split-vote-lease = While the leader’s lease may be valid, servers ignore vote requests. Crash the leader or turn off leases.
rejection-no-other-majority = The other side could not elect a leader: too few of the other voters are running and connected.
rejection-split-vote-in-progress = A split vote is already in progress.
rejection-not-a-voter = { $server } is not a voting member, so it cannot start an election.
rejection-change-not-leader = Only a leader can change the membership.
rejection-change-no-members = A cluster needs at least one member.
rejection-change-no-change = These servers are already the members.
rejection-change-catching-up = Another membership change is in progress. Wait for { $servers } to catch up, or revert that change.
rejection-change-not-committed = The previous membership change is not committed yet.
rejection-change-several = Only one server can be added or removed at a time, but this change affects { $servers }.
rejection-change-nothing-committed = The leader must commit an entry in term { $term } before it can change the membership.
rejection-learner-votes = { $server } is already a voter. Demote it to make it a learner.
rejection-learner-no-vote = { $server } is not a voter, so it cannot be demoted.
rejection-no-learner = { $server } is not a learner.
rejection-change-during-transfer = Leadership is being transferred to { $target }. Try again afterwards.
rejection-next-server = The next server to be added must be { $server }.
rejection-transfer-not-leader = { $server } is not a leader, so it cannot transfer leadership.
rejection-transfer-to-itself = { $server } is already the leader.
rejection-transfer-not-a-voter = { $target } is not a voting member, so it cannot become leader.
rejection-transfer-in-progress = { $server } is already transferring leadership to { $target }.
rejection-nothing-to-compact = { $server } has applied no entries since its last snapshot.
rejection-no-configuration = { $server } cannot take a snapshot: it knows no configuration for its applied entries yet.
rejection-already-disabled = The rule “{ $rule }” is already disabled.
rejection-not-disabled = The rule “{ $rule }” is not disabled.
rejection-too-many-clients = At most { $most } client { $most ->
    [one] request
   *[other] requests
  } can be pending.
rejection-not-writing = { $server } has no disk write in progress.
rejection-will-fail-to-write = { $server }’s next disk write is already set to fail.
rejection-disk-lies = { $server }’s disk is faulty: it reports every write as successful.
rejection-settings-servers = A cluster must have 1 to { $most } servers.
rejection-settings-latency-reversed = The minimum latency cannot exceed the maximum.
rejection-settings-latency-range = The latency cannot exceed { $most } { $most ->
    [one] second
   *[other] seconds
  }.
rejection-settings-percent = A percentage must be from 0 to 100.
rejection-settings-election-timeout-reversed = The minimum election timeout cannot exceed the maximum.
rejection-settings-election-timeout-range = The election timeout must be from { $least } ms to { $most } s.
rejection-settings-heartbeat-range = The heartbeat interval must be from { $least } ms to { $most } s.
rejection-settings-retry-range = The retry interval must be from { $least } ms to { $most } s.
rejection-settings-client-retry-range = The client retry interval must be from { $least } ms to { $most } s.
rejection-settings-disk-range = The disk latency cannot exceed { $most } s, and its minimum cannot exceed its maximum.
rejection-settings-clock-range = A clock can run at most 50% slow or 100% fast.
rejection-settings-nothing-to-snapshot = A snapshot must cover at least one entry.
rejection-settings-empty-chunk = The snapshot chunk size must be at least 1.
rejection-settings-no-entries = The limit on entries per AppendEntries must be at least 1.
rejection-settings-pipeline = The pipeline depth must be from 1 to { $most } messages.

## Undo and navigation. $what is one of the did-… phrases.

notice-nothing-before = This is the start of the run.
notice-nothing-to-undo = There is nothing to undo.
notice-nothing-to-redo = There is nothing to redo.
notice-no-such-event = There is no such event in that direction.
notice-took-back = Undone: { $what }.
notice-did-again = Redone: { $what }.
notice-new-branch = Started { $begun }. To return to { $kept }, open Branches (F).

## A partition that cuts a majority off from the leader

## Limits

notice-full-actions = This run has reached the limit of { $most } commands. You can still play it or branch from an earlier point. To do more, start a new run from here.
notice-full-events = This run has reached the limit of { $most } events and has stopped. You can still review and share it. To continue, start a new run from here.

## Scripts, links, files and browser storage. $sentence is a clause without a full stop.

notice-script = Script error on line { $line }: { $sentence }.
notice-run = Cannot add this to the run: { $sentence }.
notice-replay = Warning: { $sentence }.
notice-link = Cannot use this link: { $sentence }.
notice-file = Cannot use this file: { $sentence }.
notice-kept-unreadable = Cannot restore your previous session: { $sentence }. Its data has not been deleted.
notice-kept-left-out = Your previous session was restored, except for { $count } { $count ->
    [one] branch
   *[other] branches
  } that cannot be replayed.
notice-not-kept = This session will be lost on reload: { $sentence }.
notice-kept-in-part = Part of this session will be lost on reload: { $sentence }.
notice-kept-in-tab = The browser’s storage is full or unavailable, so closing this tab loses the session. To keep it, save a file from Share.

## Languages, lessons and URL parameters. $language is a language's own name.

notice-no-texts = Could not load the translation ({ $language }). Check your connection and try again.
notice-no-lessons = Could not load the lessons. Check your connection and reload the page.
notice-address = Invalid URL parameter { $asked }. Valid values: { $possible }.
notice-no-such-lesson = There is no lesson named “{ $slug }”.
notice-lesson = Cannot open the lesson. Line { $line }: { $sentence }.
