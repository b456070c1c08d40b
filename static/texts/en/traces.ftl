## The trace checker and the trace viewer.

## [deferred]

trace-term-decreases = server { $server } goes back from term { $before } to term { $after }
trace-term-ignored = server { $server } receives a message of term { $actual } but stays in term { $after }
trace-stays = server { $server } sees the newer term { $actual } but does not step down to follower
trace-votes-twice = server { $server } votes for { $after } in term { $term }, but already voted for { $before } in that term
trace-forgets-vote = server { $server } forgets its vote for { $before } in term { $term }
trace-no-majority = server { $server } becomes leader of term { $term } without a majority: its only votes are from { $voters }
trace-two-leaders = server { $server } becomes leader of term { $term }, but { $other } already leads that term
trace-obeys-old = server { $server } accepts an AppendEntries from { $from }, whose term is stale
trace-log = server { $server } mishandles an AppendEntries from { $from }: from entry { $entry } on, its log is not what Figure 2 prescribes
trace-accepts-all = server { $server } acknowledges entries up to { $entry } to leader { $other }, but their logs differ there; it must reject an AppendEntries whose prevLogIndex and prevLogTerm do not match its log
trace-commits-unseen = server { $server } commits up to entry { $after }, but leaderCommit is { $commit } and the message only covers entries up to { $compared }
trace-commits-alone = server { $server } commits entry { $entry } before a majority has acknowledged it
trace-commit-decreases = server { $server } lowers its commitIndex from { $before } to { $after }
trace-commit-beyond = server { $server } has commitIndex { $commit }, but its log ends at entry { $last }
trace-applies-early = server { $server } has applied entry { $applied }, but its commitIndex is only { $commit }
trace-leader-removes = server { $server } removes entry { $entry } from its own log while it is the leader
trace-logs-differ = server { $server } has an entry of term { $own } before entry { $entry } of term { $term }, where another log has an entry of term { $other }
trace-vote-behind = server { $server } votes for { $other }, whose log (last entry { $index }, term { $theirs }) is less up-to-date than its own (last entry { $last }, term { $own })
trace-commits-old = server { $server }, the leader of term { $term }, commits entry { $entry } of the earlier term { $own } by counting replicas
trace-leads-without = server { $server } becomes leader of term { $term } without entry { $entry } of term { $own }, which { $other } has committed
trace-loses-committed = server { $server } loses entry { $entry }, which it had committed
trace-commits-another = server { $server } commits an entry of term { $own } at index { $entry }, where { $other } committed an entry of term { $term }
trace-rule-term-never-decreases = A server’s term never decreases, even across a crash.
trace-rule-newer-term-is-taken = A server that sees a newer term adopts it.
trace-rule-step-down-on-newer-term = A server that sees a newer term becomes a follower.
trace-rule-vote-once = A server votes at most once per term, even across a crash.
trace-rule-majority-elects = A candidate needs votes from a majority to become leader.
trace-rule-election-safety = Each term has at most one leader.
trace-rule-append-entries = A follower rejects a request from a stale term, and truncates its log only where it conflicts with the leader’s entries or snapshot.
trace-rule-consistency-check = A follower that accepts AppendEntries has the leader’s log up to the last entry in the message.
trace-rule-follower-commit = A follower commits only entries that are known to match the leader’s log.
trace-rule-majority-commits = A leader commits an entry only after a majority has stored it.
trace-rule-commit-never-decreases = commitIndex never decreases while a server is running.
trace-rule-commit-within-log = commitIndex never exceeds the last log index.
trace-rule-apply-committed = A server applies only committed entries.
trace-rule-leader-append-only = A leader never overwrites or deletes entries in its own log.
trace-rule-log-matching = If two logs have an entry with the same index and term, they are identical up to that entry.
trace-rule-up-to-date-vote = A server votes only for a candidate whose log is at least as up-to-date as its own.
trace-rule-current-term-commit = A leader counts replicas only for entries of its own term.
trace-rule-leader-completeness = A leader has every entry that was committed in an earlier term.
trace-rule-state-machine-safety = Once an entry is committed at an index, no server commits a different entry at that index.
trace-event-candidate = Server { $server } times out and starts an election
trace-event-restart = Server { $server } starts
trace-event-sent = Server { $server } sends { $message } to { $other }
trace-event-received = Server { $server } receives { $message } from { $other }
trace-event-leader = Server { $server } becomes leader of term { $term }
trace-event-leader-no-term = Server { $server } becomes leader
trace-event-append = Server { $server } appends up to entry { $last }
trace-event-commit = Server { $server } commits up to entry { $commit }
trace-event-state = Server { $server } reports its state
trace-of-term = { $message } (term { $term })
trace-vote = a vote
trace-rejection = a rejection
trace-success = an acknowledgment
trace-message = a message
trace-term = term { $before } → { $after }
trace-commit = commit { $before } → { $after }
trace-appended =
    { $count ->
        [1] entry { $last } appended
       *[other] entries { $first }–{ $last } appended
    }
trace-lost =
    { $count ->
        [1] entry { $last } lost
       *[other] entries { $first }–{ $last } lost
    }
trace-truncated =
    { $count ->
        [1] entry { $last } truncated
       *[other] entries { $first }–{ $last } truncated
    }
trace-forbidden = This step violates Raft
trace-before = Before
trace-after = After
trace-raw = Raw line
trace-next = Next violation
trace-exercises = Find the line
trace-exercises-about = Each trace comes from a small Raft implementation with one classic bug. Find the first step that violates Raft, then name the rule.
trace-exercises-solved = { $solved } of { $count } solved.
trace-exercises-key = Each picture has one row per server and one color per term.
trace-exercise = Trace { $number }
trace-own = Your own Raft
trace-own-about = Make your servers log a line like this after every step, then drop the file here. More fields enable more checks.
trace-open = Open trace
trace-ask = Which line is the first violation?
trace-this = This is the line
trace-earlier = The first violation comes before line { $line }.
trace-later = There is no violation up to line { $line }.
trace-show = Show the line
trace-which = That is the line. Which rule does it violate?
trace-next-exercise = Next trace
trace-reading = { $lines } { $lines ->
        [one] line
       *[other] lines
    } so far…
trace-lines = { $lines } { $lines ->
        [one] line
       *[other] lines
    }
trace-allowed = No violations found
trace-found = Violations
trace-more = and { $count } more
trace-line = Line { $line }
trace-time = time { $time }
trace-lesson = Lesson
trace-onward = Continue in the simulator
trace-onward-about = The servers restart as followers with this term, vote and log. Anything that the trace omits starts empty.
trace-onward-not = This trace has too many servers or entries for the simulator.
trace-timeline = Trace lines
trace-symbol-unknown = role not reported
trace-symbol-joined = a message, drawn from the line that sends it
trace-symbol-one-end = a message logged at only one end
trace-lanes-more =
    { $count ->
        [one] { $count } more server is not shown.
       *[other] { $count } more servers are not shown.
    }
trace-compare = Compare with another trace
trace-compared = Compared with { $name }
trace-compare-end = Close comparison
trace-differences =
    { $count ->
        [one] { $count } difference
       *[other] { $count } differences
    }
trace-same = Every server behaves the same in both traces
trace-next-difference = Next difference
trace-line-there = Line { $line } in the other trace
trace-silent = Server { $server } has no more events
trace-has-entry = entry { $entry } of term { $term }
trace-has-no-entry = no entry { $entry }
trace-editor = Which lines report Raft events?
trace-editor-about = Click a log line below to turn it into a pattern. Replace its values with { $fields } and choose the event. Patterns are regular expressions.
trace-editor-event = Event
trace-editor-pattern = Pattern
trace-editor-more = Add pattern
trace-editor-remove = Remove pattern
trace-editor-read = Check the log
trace-editor-first = Add a valid pattern first
trace-editor-none = No line reports a Raft event
trace-editor-log = Log
trace-editor-count = Matching lines: { $count } of the first { $lines }.
trace-editor-long = These patterns are too long for a link. Save them as a file instead.
trace-applies-another = server { $server } applies { $request } at index { $entry }, where { $other } was already applied
trace-applies-twice = server { $server } applies { $request } at index { $entry }, but it was already applied at index { $other }
trace-reads-stale = server { $server } answers read { $request } as of entry { $entry }, but a client had already seen entry { $other } before the read arrived
trace-never-sent = server { $server } reports a message that { $from } never sent
trace-leader-campaigns = server { $server } starts an election while it is the leader
trace-sends-unfit = server { $server } sends { $other } a message that contradicts its own state
trace-unexplained = server { $server } reports { $field } = { $actual }, but Figure 2 requires { $expected }
trace-changes-early = server { $server } changes the membership before it has committed an entry of its own term
trace-changes-several = server { $server } adds or removes several servers at once without joint consensus
trace-rule-members-change = Membership changes use joint consensus, or change one server at a time after the leader has committed an entry of its term.
trace-rule-exactly-once = A command is applied once, even if the client retries it.
trace-rule-linearizability = A read reflects every result that any client received before the read started.
trace-rule-message-was-sent = A server receives only messages that were sent, and a request describes its sender’s own log.
trace-rule-figure-2 = A server’s state changes only by the rules of Figure 2.
trace-timer = election timer reset to { $timeout }
trace-timer-restarted = server { $server } resets its election timer on a message from { $from }, which is neither its leader nor granted its vote
trace-timer-overdue = server { $server } has waited { $waited } without starting an election, but its timeout is { $timeout }
trace-next-index-kept = server { $server } becomes leader with nextIndex { $actual } for { $other }, but Figure 2 requires { $expected }
trace-tla-disabled = server { $server } takes a step that raft.tla allows only if { $condition }
trace-tla-differs = server { $server } reports { $field } = { $actual }, but raft.tla requires { $expected }
trace-rule-timer-restarts = A message resets the election timer only if it comes from the current leader or is granted a vote.
trace-rule-timer-runs-out = A server starts an election when its timeout elapses, even while it waits for a reply.
trace-rule-next-index = A new leader resets nextIndex to its last log index + 1.
trace-rule-option-is-on = A server uses only the enabled extensions of Raft.
trace-options = Options: { $count } of { $all } enabled
trace-option-unknown = unknown option `{ $option }`; the options are { $options }
trace-option-pre-vote = a pre-vote round before each election
trace-option-no-op = a no-op entry at the start of a term
trace-option-batches = several entries per AppendEntries
trace-option-snapshots = log compaction with snapshots
trace-option-single-server = single-server membership changes
trace-option-joint-consensus = membership changes by joint consensus
trace-option-check-quorum = a leader may step down, and followers may ignore candidates
trace-option-etcd = etcd’s behavior, such as ignoring requests and persisting commitIndex
trace-lab-vote-not-persisted = The code persists the term and the log but not the vote. After a crash the server can vote again, so a term can get two leaders. Persist all three before replying.
trace-lab-logs-not-compared = The code grants its vote to the first candidate that asks. A leader that lacks committed entries then overwrites them. Compare the last log terms, then the last indexes.
trace-lab-lock-released = The code releases its lock between checking votedFor and setting it, so two candidates can get the vote. Check and update under one lock.
trace-lab-lock-held = The code holds its lock during an RPC. That blocks everything else, including the election timer, and two candidates can deadlock. Release the lock before the RPC and check the term again afterwards.
trace-lab-old-leader-obeyed = The code accepts entries without checking the sender’s term, so a deposed leader can overwrite its successor’s entries. Reject a stale term before anything else.
trace-lab-heartbeat-always-succeeds = The code skips the consistency check for heartbeats, so the leader counts entries that the follower does not have. Check a heartbeat like any other AppendEntries.
trace-lab-late-entries-truncate = The code truncates the log after every AppendEntries, so a delayed message removes entries that were already acknowledged. Truncate only at a conflicting entry.
trace-lab-leader-stays = The code adopts a newer term but keeps its role, so the server leads a term in which it was never elected. Update the term, vote and role in one place.
trace-lab-any-message-restarts-timer = The code resets the election timer on every message. No data is lost, but a candidate that cannot win keeps the others from starting an election. Reset the timer only when you hear from the leader, grant a vote or start an election.
trace-lab-old-votes-count = The code counts a vote from an earlier election, so a term can get two leaders. Ignore a reply if the term has changed since the request was sent.
trace-lab-next-index-kept = The code keeps nextIndex from its previous term as leader. The log has changed since, so it resends old entries or reads past the end. Reset nextIndex and matchIndex after every election.
trace-lab-match-index-guessed = The code sets matchIndex to the end of its own log when a reply arrives, so entries that were never sent count as replicated. Use prevLogIndex plus the number of entries in the request.
trace-lab-old-term-committed = The code commits any entry that a majority has stored. A later leader can still overwrite an entry from an earlier term (Figure 8). Count replicas only for entries of the current term.
trace-why-election = A server that hears from no leader starts a new term and votes for itself.
trace-why-votes = The vote goes to the first candidate of the term whose log is at least as up-to-date.
trace-why-old = A request with a stale term is rejected.
trace-why-gap = A follower accepts new entries only if it has the entry that precedes them.
trace-event-lost = The network loses { $message } from { $from } to { $other }
trace-event-crash = Server { $server } crashes
trace-event-applied = Server { $server } applies { $request } as entry { $entry }
trace-event-read-received = Server { $server } receives read { $request }
trace-event-answered = Server { $server } answers { $request } as of entry { $entry }
trace-clocks-only = This log has vector clocks but no Raft state, so no rule was checked.
trace-out-of-bound = More than { $max } states of one server match the trace, first at line { $line }. The check continued from that line alone and may have missed a violation. Log the state more often.
trace-by-content = Messages without an id are paired by content, in the order in which they were sent.
trace-memory = { $size } MB in memory
trace-cancel = Cancel
trace-canceled = Reading was canceled. The rest of the file was not checked.
trace-failed = The browser stopped reading, so the rest of the file was not checked. Open it again or run raft-workshop check.
trace-describe = Parser expression
trace-unreadable = cannot read the file: { $reason }
file-unmarked-utf16 = the file looks like UTF-16 without a byte order mark; save it as UTF-8
trace-full = the trace needs more than the limit of { $max } MB of memory
trace-line-long = the line is longer than the limit of { $max } bytes
trace-names-many = the trace has more than the limit of { $max } servers
trace-version = the trace uses format version { $actual }, but the latest supported version is { $max }
trace-no-json = invalid JSON at column { $column }
trace-field-missing = missing field `{ $field }`
trace-event-ambiguous = its `{ $field }` is unknown, and its other fields may not be Raft’s; if they are, name the event `state`
trace-field-twice = duplicate field `{ $field }`
trace-field-wrong = invalid value for `{ $field }`
trace-clock = a vector clock must be a JSON object with an integer for each host
trace-clock-host = the vector clock has no counter for its own host, { $host }
trace-pattern-none = expected a pattern after the event
trace-pattern-group = the pattern needs a group named `{ $field }`
trace-pattern-field = unknown field `{ $field }`; the fields are { $fields }
trace-pattern-number = `{ $field }` must be a number, but it is “{ $actual }”
trace-pattern-large = the pattern is too large; use smaller repetition counts
trace-pattern-unsupported = lookahead, lookbehind, nested classes and Unicode classes are not supported
trace-pattern-twice = a field may appear only once in a pattern
trace-pattern-bracket = unbalanced bracket; escape a literal bracket with \
trace-pattern-wrong = invalid regular expression; escape a literal special character with \
trace-patterns-long = the pattern file is larger than the limit of { $max } bytes
trace-patterns-many = the pattern file has more than the limit of { $max } patterns
trace-guess-empty = the file is empty
trace-guess-binary = the file is not text or gzip; extract it first if it is an archive
trace-guess-objects = this looks like a JSON log with the fields { $has }; add { $lacks }, or write patterns that extract them
trace-guess-labs = this looks like an MIT 6.5840 debug log (time, topic, server); it needs patterns that identify its events
trace-guess-columns = this looks like tab-separated columns; it needs a pattern that names them, with \t for each tab
trace-guess-text = this looks like a plain-text log in an unknown format; it needs patterns that identify its events
trace-error = Cannot read line { $line }: { $reason }
trace-commits-minority = server { $server } commits entry { $entry }, which only { $count } of { $all } { $all ->
        [one] log
       *[other] logs
    } { $count ->
        [one] contains
       *[other] contain
    }
trace-truncates = server { $server } truncates its log from entry { $entry } on, although the AppendEntries from { $from } does not conflict with it
trace-sender-not-leader = server { $server } sends { $rpc } in term { $term }, but { $other } leads that term
trace-sender-follower = server { $server } sends { $rpc } in term { $term }, in which it is a follower
trace-candidate-stays = server { $server } stays a candidate after an { $rpc } from { $other }, the leader of term { $term }
trace-applies-before = server { $server } applies entry { $entry } before entry { $other }
trace-applies-again = server { $server } applies entry { $entry } after it has already applied entry { $other }
trace-restart-term = server { $server } loses its term in a restart, going from term { $before } to term { $after }; currentTerm must be persisted
trace-restart-vote = server { $server } forgets its vote for { $before } in term { $term } when it restarts; votedFor must be persisted
trace-restart-other-vote = server { $server } restarts with a vote for { $after } in term { $term }, but it had voted for { $before }; votedFor must be persisted
trace-restart-log = server { $server } loses entry { $entry }, and possibly others, in a restart; the log must be persisted
trace-restart-excused = server { $server } loses entry { $entry }, and possibly others, in a restart. That is a fault unless the server was still writing the entry, which the `etcd` option allows, or a leader had replaced it. To check without `etcd`, clear it under Options on the page, or pass `--options { $options }`
trace-restart-unproven = server { $server } loses entry { $entry }, and possibly others, in a restart. That is a fault unless a leader had replaced the entry, or the server was killed before it was written. The trace does not show which
trace-restart-unwritten = server { $server } restarts without its term { $term } or its vote in that term. That is a fault unless it was killed before they were written, and no earlier line shows that they left the server
trace-lacks-persisted = server { $server } lacks entry { $entry }, which it had acknowledged or persisted, and which no leader can have replaced
trace-majority-lost = server { $server } lacks entry { $entry }, which { $other } has committed, so no majority is left that can have it (ruled out: { $servers }); a committed entry must be persisted on a majority
trace-leads-without-index = server { $server } becomes leader of term { $term } without entry { $entry }, which { $other } has committed
trace-panic = the program stops: { $output }
trace-leftovers-skipped = Some lines at the boundary between two tests were skipped, because a server of the other test may have written them.
trace-restart-snapshot = server { $server } restarts without its snapshot of the entries up to { $entry }; the snapshot’s last index must be persisted
trace-rule-only-leader-sends = Only the leader of a term sends AppendEntries in that term.
trace-rule-candidate-steps-down = A candidate becomes a follower when it hears from the leader of its term.
trace-rule-apply-in-order = A server applies entries in log order, once each.
trace-rule-log-persisted = A server’s log survives a crash.
trace-uses-pre-vote = server { $server } takes part in a pre-vote, which needs the option { $option }
trace-uses-same-term = server { $server } starts an election without incrementing its term, which needs the option { $option }
trace-uses-no-op = server { $server } appends an entry as it becomes leader, which needs the option { $option }
trace-uses-batch = server { $server } handles an AppendEntries with several entries, which needs the option { $option }
trace-uses-snapshot = server { $server } uses a snapshot, which needs the option { $option }
trace-uses-single-server = server { $server } changes the membership without joint consensus, which needs the option { $option }
trace-uses-joint = server { $server } enters joint consensus, which needs the option { $option }
trace-uses-step-down = server { $server } steps down without seeing a newer term, which needs the option { $option }
trace-uses-ignored-vote = server { $server } does not adopt the newer term of a RequestVote (allowed only with the option { $option })
trace-uses-self-message = server { $server } sends a message to itself, which needs the option { $option }
trace-uses-heartbeat = server { $server } uses a separate heartbeat message, which needs the option { $option }
trace-uses-ignored-entries = server { $server } does not append the new entries, although prevLogIndex and prevLogTerm match its log (allowed only with the option { $option })
trace-uses-persisted-commit = server { $server } keeps its commitIndex across a restart, which needs the option { $option }
trace-stall-rejections = in term { $term }, server { $server } rejects the same prevLogIndex ({ $index }) { $count } times; leader { $other } does not seem to lower nextIndex
trace-stall-elections = the trace shows no leader for { $count } elections in a row, from term { $first } to term { $last }
trace-stall-commit = a majority of the members known at this line has stored entry { $entry } of term { $term }, but leader { $server } has not committed it after { $count } more acknowledgments
trace-test-failed = the test reports: { $output }
trace-value-number = `{ $field }` is { $actual }, but a non-negative integer is expected; the value is ignored
trace-value-index = `{ $field }` is { $actual }, but log indexes are integers that start at 1; the value is ignored
trace-value-flag = `{ $field }` is { $actual }, but true or false is expected; the value is ignored
trace-value-name = `{ $field }` is { $actual }, but a server name or number is expected; the value is ignored
trace-value-names = `{ $field }` is { $actual }, but a list of servers is expected; no majority is counted until a line has one
trace-value-entries = `{ $field }` is { $actual }, but a list of terms or of entries with a term is expected; the value is ignored
trace-value-next-index = `{ $field }` is { $actual }, but an index for each peer is expected; the value is ignored
trace-value-role = `{ $field }` is { $actual } instead of follower, candidate or leader; roles are inferred from the events where possible
trace-value-missing = `{ $field }` is missing or unusable, so this event is only partly checked
trace-complete-ended = this message cannot be read, so the checks that need `complete` end here
trace-line-skipped = this line looks like a step but was skipped: { $reason }
trace-line-cut = the last line is cut off and was skipped
trace-pattern-unused = the pattern on line { $line } of the pattern file matches nothing
trace-file-no-events = this file contains no events
trace-file-no-time = this file has no timestamps, so its events are checked before those of the later files
trace-repeated = { $reason } (lines affected: { $count })
trace-files-many = the trace has more than the limit of { $max } files
trace-runs-many = the trace has more than the limit of { $max } tests and Raft groups
trace-gzip-large = the file decompresses to more than the limit of { $max } GB
trace-group = group { $group }
trace-lines-read = Lines read: { $lines }. Skipped as other output or unreadable: { $skipped }.
trace-unknown-fields = Fields not understood: { $names }
trace-unknown-events = Events and message types with no special meaning: { $names }
trace-rules-checked = Rules checked: { $count } of { $all }
trace-rule-needs = needs { $fields }
trace-unchecked = Nothing could be checked
trace-property-unchecked = not checked
trace-warnings = Warnings
trace-runs = Runs checked separately: { $count }
trace-accepts-mismatch = server { $server } accepts an AppendEntries from { $from } although prevLogTerm differs: it is { $term }, but entry { $entry } has term { $own }
trace-accepts-gap = server { $server } accepts an AppendEntries from { $from } although it has no entry at prevLogIndex { $entry } (prevLogTerm { $term })
trace-keeps-conflict = server { $server } keeps conflicting entry { $entry } of term { $own }, which the AppendEntries from { $from } must replace
trace-counts-stale-vote = server { $server } counts a vote from term { $before }, cast by { $other }, and becomes leader of term { $term } without a majority
trace-counts-stale-ack = server { $server } counts an acknowledgment from term { $before }, sent by { $other }, and commits entry { $entry } without a majority
trace-no-own-vote = server { $server } starts an election in term { $term } without voting for itself
trace-grants-stale = server { $server } votes for { $other } in term { $term }, although the RequestVote is from the stale term { $before }
trace-keeps-vote = server { $server } enters term { $term } with its vote for { $other } from term { $before }; a new term resets votedFor
trace-sends-wrong-term = server { $server } sends { $field } { $actual } for entry { $entry }, but that entry has term { $own } in its log
trace-sends-unknown-entry = server { $server } sends { $field } { $actual } for entry { $entry }, but its log has no such entry
trace-sends-wrong-index = server { $server } sends { $field } { $actual }, but its log ends at entry { $last }
trace-sends-empty-log = server { $server } sends { $field } { $actual }, but its log is empty
trace-snapshot-stale = server { $server } installs a snapshot from { $from }, whose term is stale
trace-snapshot-partial = server { $server } installs a snapshot from { $from } before its last chunk has arrived
trace-snapshot-older = server { $server } replaces its snapshot of the entries up to { $other } with an older one that ends at entry { $entry }
trace-snapshot-unsaved = server { $server } discards its log from entry { $entry } on, but does not save the snapshot from { $from }
trace-snapshot-discards = server { $server } discards its log from entry { $entry } on, although it matches the snapshot that ends at entry { $last }
trace-snapshot-keeps = server { $server } keeps its log from entry { $entry } on, although it conflicts with the snapshot that ends at entry { $last } of term { $term }
trace-skips-snapshot = server { $server } applies entry { $entry } after entry { $other } without restoring the snapshot of the entries up to { $last }
trace-restores-older = server { $server } restores a snapshot that ends at entry { $entry }, but its state machine has already reached entry { $other }
trace-rule-vote-request-matches = A RequestVote names the last entry of the candidate’s own log.
trace-rule-append-matches = An AppendEntries matches the leader’s own log.
trace-rule-snapshot-matches = An InstallSnapshot names an entry of the leader’s own log.
trace-rule-install-snapshot = A follower installs only a complete, newer snapshot from the current leader, and keeps the later entries only if its log matches the snapshot.
trace-rule-restore = A state machine skips entries only by restoring a newer snapshot.
trace-rule-vote-in-term = A vote belongs to one term, and a candidate votes for itself.
trace-stall-pre-vote = server { $server } starts { $count } rounds of pre-vote in term { $term } and finds no leader; check that it can reach a majority of the members, and that the others still list it as a member
trace-stall-pre-vote-no-term = server { $server } starts { $count } rounds of pre-vote and finds no leader; check that it can reach a majority of the members, and that the others still list it as a member
trace-votes-missing = the log does not show a majority of votes for { $server } in term { $term }; lines may be missing, so check its unfiltered log
trace-elections = Servers: { $servers }. Elections: { $count }, of which { $won } { $won ->
        [one] shows
       *[other] show
    } a winner.
trace-leader-since = Term { $term }: { $leader } leads from { $time }.
trace-leader-of = Term { $term }: { $leader } leads.
trace-log-of = Read in the { $system } format, this log shows elections but not replication. Check the logs of all servers together for the best result.
trace-log-too-short = Read in the { $system } format, this log shows too few term changes to check. Use a longer log, and add the logs of the other servers.
trace-log-without-terms = Read in the { $system } format, this log does not give the terms of its elections, and every check needs them.
trace-log-other-system = If your servers do not use { $system }, write patterns to read the skipped lines too.
trace-file-reversed = A file lists its newest line first, so it was read in reverse.
trace-file-sorted = The lines of a file were out of order, so they were sorted by time.
trace-file-unordered = The lines of different servers may be out of order, as in buffered or concatenated output, so the file was checked like one file per server. That finds fewer violations.
trace-duplicates-skipped = The logs overlap, so repeated events were skipped.
trace-reversed-large = the file lists its newest line first, and reversing it needs more than the limit of { $max } MB; reverse it with tac first
trace-lines-omitted = lines were left out here, so the steps after this point are only partly checked
trace-line-incomplete = it is incomplete or names no server
trace-server-guessed = this line violates `{ $rule }` only if a file’s name identifies the server of its lines. Log the server’s name in each line, or give each server a file of its own, named like `node2.log`
trace-recovery-guessed = this line violates `{ $rule }` only if no recovery separates the servers, and the logs do not show which of them took part in one. Give each server’s whole log, in one file and in order
trace-dates-guessed = this line violates `{ $rule }` only if the lines belong to one run and are in the right order, which the input leaves open. Check one run at a time, write the times like 2025-01-31T10:00:00Z, and give each server’s lines in one file and in order
trace-line-spliced = this line violates `{ $rule }` only if no line is spliced from two. Lines are spliced when several processes buffer their output to one file. Write each line at once
trace-line-repeated = this line violates `{ $rule }` only if its server wrote the same line twice at one time. Otherwise two parts of the log overlap: pass them as separate files
trace-address-shared = this line violates `{ $rule }` only if its servers are in one cluster, but one address appears with two node IDs. Check each cluster’s logs separately
trace-not-utf8 = the text is not UTF-8; convert the file to UTF-8
trace-timer-silent = server { $server } has waited { $waited } without starting an election, but its timeout is { $timeout }. It logged nothing for longer than that, so it was blocked or paused
trace-two-clusters = { $server } and { $other } both lead term { $term }, but no line shows that they are in one cluster; if they should be, check their unfiltered logs and how they were bootstrapped
trace-state-reset = the state starts over on { $servers }, so a new run begins here. That is expected for a new cluster, a new member or a restored backup. Otherwise, a data directory was lost: remove that member from the cluster, then add it again as a new one
trace-recovered = A recovery with `{ $method }` begins a new run, which is checked separately.
trace-run-number = run { $number }
trace-lost-entries = the { $panic } panic means that the leader counted on entries that server { $server } does not have: it says to commit entry { $commit }, but the log ends at entry { $last }. Either this member’s data directory was wiped or rolled back, or the message was meant for another member at its address. Check the peer addresses; if they are right, remove the member and add it again with an empty data directory
trace-reply-term-zero = a successful reply has term 0, in which no server sends requests; its term is ignored. If you use trace.go, map your term field in traceFieldNames
trace-fields-not-found = trace.go cannot find { $names }; map your own field names in traceFieldNames
trace-rules-partly-checked = Rules checked: { $count } of { $all } ({ $partly } only in part)
trace-rule-partly = checked only in part
trace-failure = The test failed
trace-failure-unexplained = No checked rule was violated. The servers’ states, the warnings and the steps before the failure may point to the cause.
trace-uses-withheld-vote = server { $server } leaves votedFor empty after a RequestVote, although the candidate’s log is at least as up-to-date as its own (allowed only with the option { $option })
trace-uses-ignored-after-snapshot = server { $server } does not append the new entries, although prevLogIndex and prevLogTerm match the last entry of its snapshot (allowed only with the option { $option })
trace-final-state = Server { $server } ends with role { $role }, term { $term }, last index { $last }, commitIndex { $commit }, lastApplied { $applied }
trace-not-logged = not logged
trace-truncates-too-far = server { $server } truncates its log from entry { $entry } on, but the AppendEntries from { $from } shows a conflict only at prevLogIndex { $index }
trace-snapshot-grows = server { $server } trims too few entries for a snapshot: its last index rises from { $last } to { $entry }
trace-follows-rival = server { $server } names { $leader } as the leader of term { $term }, but { $other } already leads that term
trace-ack-beyond-log = server { $server } receives matchIndex { $entry } from { $other }, but its own log ends at entry { $last }; either it sent entries that it does not have, or matchIndex is wrong
trace-rejection-term-zero = a reply has term 0; every reply must carry currentTerm, so that a stale leader or candidate steps down
trace-follower-appends = server { $server } appends a client command as entry { $entry }, although it is not the leader
trace-rule-only-leader-appends = Only the leader appends client commands to its log.
