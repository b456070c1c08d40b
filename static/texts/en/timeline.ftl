### The space-time diagram, the timeline and the undo labels.

## The space-time diagram

## [startup]

diagram-title = Space-time diagram
diagram-rows = Events in chronological order
diagram-row = { $time }: { $what }
diagram-time = time (s)
diagram-now = now
diagram-empty = Nothing has happened yet.
diagram-follow = Auto-scroll
diagram-symbols = Legend
diagram-save = Export image
diagram-compare = Compare with
diagram-no-run = nothing
diagram-swap = Show the other branch
diagram-first-difference = first difference
diagram-go-to-difference = Go to the first difference
diagram-equal = The two branches are identical.
diagram-equal-so-far = The branches match for { $count } { $count ->
    [one] event
   *[other] events
  }. Later events were not compared.
diagram-look = Theme
diagram-light = Light
diagram-dark = Dark
diagram-range = Events to export
diagram-in-view = Visible events
diagram-whole = Whole run
diagram-too-long = Only the first { $most } of { $all } events fit in an image.
diagram-save-svg = Save as SVG
diagram-save-png = Save as PNG
diagram-not-saved = This browser could not create the image.
diagram-image-title = Raft: { $run }
diagram-image-description = A space-time diagram of { $servers } { $servers ->
    [one] server
   *[other] servers
  }, showing events { $first } to { $last }. Time runs downward.
diagram-forged = forged: { $message }
diagram-commit = commit { $index }
diagram-term = term { $term }
diagram-entry = index { $index } (term { $term })
diagram-loss =
    { $loss ->
        [chance] lost
        [wall] partition
        [crashed] receiver down
       *[dropped] dropped
    }
# The label of an arrow between a client and a server, and its short form.
diagram-client-message =
    { $kind ->
        [asks] request “{ $value }”
        [asks-again] retry “{ $value }”
        [reads] read
        [sent-on] redirect to { $value }
        [no-leader] leader unknown
        [transferring] transfer in progress
        [answered] ✓ “{ $value }” applied
        [read-answered] ✓ { $value }
        [read-stale] ✗ stale read
       *[unanswered] ✗ no reply
    }
diagram-client-message-short =
    { $kind ->
        [asks] { $value }
        [asks-again] { $value }
        [reads] ?
        [sent-on] { $value }
        [no-leader] ✗
        [answered] ✓
        [read-answered] ✓
        [read-stale] ✗
       *[unanswered] ✗
    }
diagram-journey =
    { $end ->
        [received] sent { $sent } · received { $time }
        [lost] sent { $sent } · lost { $time }
        [under-way] sent { $sent } · in flight
       *[far] sent { $sent } · in flight beyond this view
    }
diagram-symbol-timeout = election timeout
diagram-symbol-elected = elected leader
diagram-symbol-voted = vote granted
diagram-symbol-wrote = entry appended
diagram-symbol-committed = commitIndex advanced
diagram-symbol-received = message delivered
diagram-symbol-lost = message lost
diagram-symbol-duplicate = duplicate or forged message
diagram-symbol-in-flight = message in flight
diagram-symbol-client = client request or reply
diagram-symbol-partition = network partition

## The timeline. A band shows the longest of its labels that fits.

timeline-title = Timeline
timeline-time = Time
timeline-now =
    { $leads ->
        [yes] { $time }, term { $term }, leader { $leader }, event { $place } of { $all }
       *[no] { $time }, term { $term }, no leader, event { $place } of { $all }
    }
timeline-band = term { $term } · leader { $leaders }
timeline-band-election = election
timeline-band-start = election timers running
timeline-band-undecided = term { $term } · no winner yet
timeline-band-leaderless = term { $term } · no winner
timeline-band-term = term { $term }
timeline-bands = terms { $first }–{ $last }
timeline-no-leader = no leader
timeline-marks = Key events
timeline-mark = { $what }, { $time }
timeline-mark-many = { $what }, { $time }; { $more } more { $more ->
    [one] event
   *[other] events
  } up to { $until }
timeline-fork = This branch starts here, { $time }
timeline-event = event { $number }
timeline-divergence = Switch to { $name }, which diverges at { $time }
timeline-scale = Timeline scale
timeline-fitted = Auto scale
timeline-by-time = By time
timeline-by-events = By events
timeline-zoom-in = Zoom in
timeline-closest = This is the maximum zoom.
timeline-whole-run = Whole run
timeline-more = Timeline tools
timeline-live = Latest

## Jumps. $what is one of the four kinds of event that follow jump-what.

jump-what = Event to jump to
jump-event-of = event on { $server }
jump-election = election
jump-commit = commit
jump-violation = safety violation
jump-previous = Previous { $what }
jump-next = Next { $what }
jump-nothing-before = There is no earlier { $what }.
jump-nothing-after = There is no later { $what }.

## Undo labels. Each follows "Undone:" or "Redone:", so it starts in lowercase and has no full stop.

undo-hold = holding messages
undo-flow = releasing messages
undo-timeout = forcing a timeout on { $server }
undo-heartbeat = sending a heartbeat from { $server }
undo-request = sending the request “{ $value }”
undo-read = sending a read
undo-deliver = delivering a message
undo-drop = dropping a message
undo-duplicate = duplicating a message
undo-crash = crashing { $server }
undo-restart = restarting { $server }
undo-pause = pausing { $server }
undo-resume = resuming { $server }
undo-split = partitioning the network
undo-cut = cutting the link { $from } → { $to }
undo-heal = healing the network
undo-heal-link = restoring the link { $from } → { $to }
undo-split-vote = forcing a split vote
undo-members = changing the membership
undo-learner = changing { $server }’s learner status
undo-snapshot = taking a snapshot on { $server }
undo-deviate = { $server }’s deviation from Raft
undo-wipe = wiping { $server }’s disk
undo-fail-write = failing a disk write on { $server }
undo-write = completing a disk write on { $server }
undo-transfer = transferring leadership to { $server }
undo-disable = disabling “{ $rule }”
undo-restore = restoring “{ $rule }”
undo-restore-all = restoring all rules
undo-settings = changing a setting
undo-something = changing the cluster
undo-line = playing a script line
undo-step = playing a lesson step
undo-new-cluster = starting a new cluster
undo-from-here = starting a new run
undo-script = loading a script
undo-left-script = closing the script
undo-run = opening a run
undo-session = restoring the previous session
undo-lesson = opening the lesson “{ $name }”
undo-left-lesson = leaving the lesson
undo-return = returning to the lesson
undo-looked-at = switching branches
undo-deleted = deleting “{ $name }”
undo-named = renaming a branch to “{ $name }”
undo-unnamed = clearing a branch’s name

## The labels of the timeline's markers. Each is followed by a time.

mark-term = Term { $term } began
mark-campaigned = { $server } became a candidate in term { $term }
mark-elected = { $server } was elected in term { $term }
mark-splitting-vote = Split vote forced in term { $term }
mark-crashed = { $server } crashed
mark-restarted = { $server } restarted
mark-paused = { $server } was paused
mark-resumed = { $server } resumed
mark-split = Network partitioned into { $sides } { $sides ->
    [one] group
   *[other] groups
  }
mark-cut = Link { $from } → { $to } cut
mark-healed = Network healed
mark-link-healed = Link { $from } → { $to } restored
mark-request = Client request to { $server }
mark-committed = { $server } committed up to index { $index }
mark-rejected = { $server } rejected a request
mark-members = Membership change requested on { $server }
mark-transfer = Leadership transfer from { $from } to { $to } requested
mark-settings = Settings changed
mark-violated = { $property } violated
