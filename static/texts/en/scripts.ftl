## Errors in scripts and lessons. The command line prints them too, so an English message is one line of
## plain text and { $names }; other languages may also select plural forms. Each message follows a
## colon, so it starts in lowercase and has no full stop.

## [startup]

error-script-too-long = the script exceeds the limit of { $most } bytes
error-too-many-lines = the script exceeds the limit of { $most } lines
error-line-too-long = the line exceeds the limit of { $most } bytes
error-surplus = unexpected { $found }; the line should end here
# $what is one of the texts error-what-…, $found and $word quote the user's input, and $known lists
# script keywords.
error-expected = expected { $what }, found { $found }
error-expected-at-end = expected { $what }, found the end of the line
error-unknown = unknown { $what } { $word }; { $guess }
error-did-you-mean = did you mean `{ $near }`?
error-known = expected one of: { $known }
# These fill in { $what } in error-unknown and error-what-known.
error-what-command = command
error-what-action = type of action
error-limited-twice = `{ $act }` has more than one limit
error-what-deviation = response
error-what-rule = rule
error-what-switch = switch value
error-what-backup = backup strategy
error-what-membership = membership change mode
error-what-setting = setting
error-what-state-part = persistent state field
error-what-message-kind = message type
error-what-field = { $kind } field
error-what-condition = condition
error-what-server-condition = server condition
error-what-property = safety property
# These fill in { $what } in error-expected and error-expected-at-end.
error-what-known = a { $what } ({ $known })
error-what-one-of = one of { $known }
error-what-server = a server such as S2
error-what-number = a whole number
error-what-time = a duration with a unit, such as 150ms, 2s or 800us
error-what-times = a range of durations, such as 150ms..300ms
error-what-share = a percentage such as 10%
error-what-text = a string in double quotes, such as "{ $example }"
error-what-entry = an entry (value@term) such as a@1
error-what-position = a log position (index@term) such as 4@2
error-what-arrow = an arrow, as in S1->S2
error-what-messages = a message selector such as #12, S1->S2, newest S1->S2 or all
error-what-members = a list of members such as S1,S2 or S1,S2/S2,S3
error-what-log = a log such as "ab", a@1 b@2 or empty
error-no-server-name = invalid server { $word }: servers are named S1 to S9
error-out-of-range = { $found } is out of range: expected { $min } to { $max }
error-open-text = the string has no closing quote
error-bookmark-name = the name of a bookmark must have 1 to { $most } bytes
error-given-twice = `{ $name }` is given more than once
error-two-answers = the reply has more than one result
error-state-without-term = `boot` needs a term, such as `term 7`
error-message-without-term = a forged message needs a term, such as `term 2`
error-message-without-answer = a forged reply needs a result: `{ $yes }` or `{ $no }`
error-two-you = `you` cannot be repeated
error-no-action = cannot ask the reader to do `{ $act }`: the page has no button for it
error-comparison = a forged message needs exact numbers, not comparisons
error-too-much-work = the script exceeds the limit of { $most } events
error-seed-too-late = `seed` must come before the first event; start a new `cluster` to change it
error-too-many-steps = the number of steps must be 0 to { $most }
error-run-too-long = the duration of `run` must be 0 to { $most } h; use several lines for a longer run
error-not-settled = messages are still in flight after { $count } deliveries
error-vote-not-over = the split vote has not ended after { $count } steps
error-no-messages = no message is in flight
error-no-such-messages = no message in flight matches { $messages }
error-unreachable = Raft cannot reach this state: { $why }; use `boot!` to start from it anyway
# These fill in { $why } in error-unreachable: the Raft invariant that the booted state violates.
unreachable-two-leaders = the entries of term { $term } start at two different positions, but a term has at most one leader (Election Safety)
unreachable-votes = there are entries of term { $term }, but these votes give no server a majority in that term (§5.2)
unreachable-leader-lost = every possible leader of term { $term } is missing entries of that term, but a leader never deletes entries (Leader Append-Only)
unreachable-logs-ahead = the leader of term { $term } had a less up-to-date log than a majority, which would not have voted for it (§5.4.1)
unreachable-candidate = { $voter } voted for a server that did not vote for itself in that term (§5.2)
# A failed `expect` or `until`. $actual is one of the actual-… messages and describes the real state.
error-not-so = expected { $condition }, but { $actual }
error-not-within = { $condition } did not hold within { $seconds } s: { $actual }

## [deferred]

actual-leads = { $server } is the leader of term { $term }
actual-nobody-leads = there is no leader
actual-and = { $first } and { $second }
actual-agreed = all servers agree and { $leaders }
actual-other-term = { $leader } is the leader of term { $term } while { $other } is in term { $theirs }
actual-unheard = { $other } has not heard from the leader { $leader }
actual-logs-differ = the log of { $leader } is { $ours } and the log of { $other } is { $theirs }
actual-is = { $server } is { $state }
actual-follower = a follower
actual-pre-candidate = a pre-candidate
actual-candidate = a candidate
actual-leader = a leader
actual-up = up
actual-crashed = crashed
actual-paused = paused
actual-term = { $server } is in term { $term }
actual-voted = { $server } voted for { $candidate }
actual-voted-nobody = { $server } has not voted
actual-log = the log of { $server } is { $log }
actual-empty = empty
actual-commit = the commit index of { $server } is { $index }
actual-applied = { $server } has applied { $values }
actual-committed = the committed values are { $values }
actual-progress = { $leader } has matchIndex { $match } and nextIndex { $next } for { $other }
actual-of-itself = { $leader } keeps no matchIndex or nextIndex for itself
actual-not-leader = { $server } is not a leader
actual-newest-term = the highest term is { $term } and { $leaders }
actual-elected = { $leader } was elected in term { $term }
actual-leaderless = term { $term } ended without a leader
actual-not-over = term { $term } has not ended
actual-no-messages = there are none
actual-one-message = there is 1
actual-messages = there are { $count }
actual-no-such-message = no message in flight matches { $messages }
actual-these-messages = found only { $messages }
actual-these-messages-and-more = found only { $messages }; and { $more } more
actual-time = the time is { $time }
actual-timer = the election timer of { $server } has { $time } left
actual-no-timer = { $server } is the leader and has no election timer
actual-members = the members are { $members }
actual-members-of = the members according to { $server } are { $members }
actual-snapshot = the snapshot of { $server } ends at index { $index }
actual-written = { $server } has persisted its log up to index { $index }
actual-read = the last read returned { $values }
actual-no-read = no read has completed
actual-disabled = the rule { $rule } is disabled
actual-enabled = the rule { $rule } is enabled
actual-safe = no safety property is violated

## [startup]

error-no-command = expected a command
error-goes-on = this run starts from the middle of another run, which a script cannot express; save it as a file instead
error-not-one-action = `{ $command }` is not a single action that a run can store
error-only-set = only `set` commands can span several lines
error-actions-out-of-order = the actions are out of order
error-goes-on-after-violation = the run continues after a safety violation
error-no-script-form = the next action cannot be written as a script line

## [deferred]

lesson-error-too-long = the lesson exceeds the limit of { $most } KB
lesson-error-too-many-pages = the lesson exceeds the limit of { $most } pages
lesson-error-no-front = a lesson must start with front matter: a `---` line followed by its title and other keys
lesson-error-front-without-end = the front matter has no closing `---` line
lesson-error-no-key = expected `key: value`
lesson-error-unknown-key = unknown key `{ $key }`; expected one of: title, summary, minutes, order, chapter, paper, keywords, story: yes, question N
lesson-error-twice = `{ $key }` is given more than once
lesson-error-missing = the front matter is missing `{ $key }`
lesson-error-no-number = expected a whole number from 0 to { $most }, found `{ $found }`
lesson-error-no-such-page = page { $page } does not exist
lesson-error-fence-without-end = this code block has no closing ``` line
lesson-error-commands-in-notes = commands must come before the speaker notes
lesson-error-notes-twice = a page can have only one `???` line
lesson-error-empty-page = this page has no text
lesson-error-link = invalid link `{ $to }`: expected https://…, http://…, a lesson name, or a #… target on the stage
lesson-error-no-such-target = unknown stage target `{ $name }`
lesson-error-image = lessons cannot contain images; use the stage instead
lesson-error-too-deep = lists and block quotes are nested too deeply
lesson-error-choice-count = a question needs 2 to { $most } choices, with at least one marked correct as `- [x] …`
lesson-error-choice-without-why = a wrong choice needs a line below it that explains why it is wrong
lesson-error-choices-mixed = a page can have only one list of choices, and the list must contain nothing else
lesson-error-limit-without-goal = `limit` applies to a `goal`, but this page has none
lesson-error-over-limit = the sample solution after the `goal` exceeds this page's `limit`
lesson-error-no-reader = could not load the lesson parser; check your connection and open the file again
lesson-warning-untagged = these commands are shown as text and do not run; tag the block `raft` to run them, or `text` to show them
lesson-warning-no-lesson = the course has no lesson named `{ $to }`
lesson-warning-no-term = the link `{ $to }` points to a glossary entry that does not exist
lesson-warning-no-server = the link `{ $to }` points to a server that is not in the cluster on this page
lesson-warning-table = tables are shown as plain text; use a list or a code block
lesson-warning-rule = this line does not start a new page; pages are separated by exactly `---`
lesson-warning-notes = readers see this line; speaker notes start after a line that is exactly `???`
lesson-warning-alert = this marker is shown as plain text; an explanation starts with `[!EXPLANATION]`
lesson-warning-html = HTML tags and comments are shown as plain text
lesson-warning-extension = strikethrough, footnotes and formulas are not supported

## The behavior that a search does not cover. $list joins the search-omits-… messages.

search-omissions = Not searched: { $list }.
search-omissions-join = { $first }; { $second }
search-omits-bounds = schedules beyond the bounds
search-omits-interleavings = other interleavings of the events within an action
search-omits-delayed-messages = delayed messages
search-omits-some-delayed-messages = delayed messages other than ReadIndex, its replies and current-term AppendEntries with entries
search-omits-delayed-reads = delayed ReadIndex messages
search-omits-duplicates = duplicated messages
search-omits-lost-elections = lost elections
search-omits-lost-replies = lost replies
search-omits-reads = reads
search-omits-follower-reads = follower reads
search-omits-reads-in-every-term = reads in every term (a leader must first commit a request)
search-omits-crashes = crashes
search-omits-disk-wipes = disk loss
search-omits-disk-stalls = slow disks
search-omits-client-retries = client retries
search-omits-membership-changes = membership changes
search-omits-learners = learners
search-omits-leases = leases
search-omits-pre-vote = pre-vote
search-omits-no-op = no-op entries
search-omits-snapshots = snapshots
search-omits-transfers = leadership transfer
search-omits-backup-by-terms = backing up by terms
search-omits-pipelining = pipelining
search-omits-timers = RPC retries and check quorum
search-omits-liveness = liveness

## [startup]

walkthrough-rejects = The rule refuses the next step: { $step }.
