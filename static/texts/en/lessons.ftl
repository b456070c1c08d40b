### Lessons, tracks, handouts and lesson plans.

## Lesson list

## [startup]

lesson-run-stopped = The run has stopped.
button-lessons = Lessons

## [deferred]

lessons-title = Lessons
lessons-loading = Loading lessons…
lessons-search = Search lessons and glossary
lessons-go-on = Continue: { $title }
lessons-page = page { $page }
lessons-none = Nothing found. Try fewer or different words.
lessons-topics = All lessons by topic
lessons-reference = Reference
progress-title = Your progress
progress-help = This browser keeps your lessons and exams, but may delete them after a week without a visit. A file keeps them safe, and moves them to another device.
progress-save = Save progress
progress-open = Open progress
progress-file = A progress file
progress-unsaved = The browser’s storage is full or unavailable, so closing this page’s last tab loses your latest progress. Save it to a file, which you can open in Lessons.
progress-other-file = it is not a progress file
progress-damaged = the progress file is damaged
progress-newer-version = the progress file is from a newer release; update Raft Workshop to open it
lessons-debugging = Debugging exercises
lessons-questions = Common questions
lessons-sum =
    { $count ->
        [one] { $count } lesson, { $minutes } min
       *[other] { $count } lessons, { $minutes } min
    }
lessons-minutes = { $minutes } min
glossary-title = Glossary

## Tracks

track-overview = 15 minutes
track-overview-topic = What Raft does
track-overview-1 = Say what a replicated log is for
track-overview-2 = Follow a leader election
track-overview-3 = Know when a client’s write is committed
track-core = 45 minutes
track-core-topic = The core algorithm
track-core-1 = Apply the rules for terms, votes and logs in Figure 2 of the paper
track-core-2 = Explain why a committed entry survives every election
track-core-3 = Explain Figure 8: why a majority is not always enough
track-lecture = 90 minutes
track-lecture-topic = A full lecture
track-lecture-1 = Everything in 45 minutes, plus consensus and persistent state
track-lecture-2 = Choose election timeouts and reason about partitions
track-lecture-3 = Make retries safe and reads linearizable
track-workshop = Role-play workshop
track-workshop-topic = Five players, one server each
track-workshop-1 = Run elections and replication by hand, on paper or on phones
track-workshop-2 = Resolve a split vote and repair a log
track-workshop-3 = Add servers safely with joint consensus
track-objectives = Objectives
track-start = Start
track-continue = Continue
track-action = { $action }: { $track }
track-completed = { $count } done
track-all-lessons = All lessons
track-leave = Leave the track
track-exam = Practice with exam questions
track-next = What next?
track-missed = { $title } ({ $count })

## Handout

handout-open = Handout
handout-print = Print
handout-answers = Include the answers
handout-title = Raft Workshop: { $name }
handout-legend = Each table shows the cluster at the end of a page. The numbered columns are log indices, and an entry’s subscript is its term. A solid border means that the server knows the entry is committed.
handout-legend-blank = Each table shows the cluster at the start of a page. The numbered columns are log indices, and an entry’s subscript is its term. A solid border means that the server knows the entry is committed.
handout-server = server
handout-state = state
handout-term = term
handout-vote = vote
handout-no-op = no-op
handout-configuration = config
handout-snapshot = snapshot

## Lesson page

lesson-place = { $page } / { $count }
lesson-steps = { $done } of { $count } { $count ->
        [one] step
       *[other] steps
    } done
lesson-back = Previous step
lesson-step = Next step
lesson-turn = Next page
lesson-skip = Skip animation
lesson-next = Next lesson: { $title }
lesson-open-next = Next lesson
lesson-end = That was the last lesson.
lesson-leave = Leave the lesson
lesson-explore = Explore
lesson-custom = Custom lesson, not part of the course
lesson-custom-missing = this address does not contain its custom lesson; ask the author for the link from the Share panel
lesson-return = Return to the lesson
lesson-explanation = Explanation:
lesson-away = You are exploring on your own. The lesson will resume where you left it.
lesson-unfit = That action is not part of this lesson. Undo it, or explore on your own.
lesson-take-back = Undo that action
lesson-cleared = The lesson dropped the messages that were still in flight.
lesson-settings = Set by this lesson: { $settings }
lesson-your-turn = Your turn:
lesson-predict = Predict the result before you act.
lesson-seen = You have seen the outcome, so this is not a first try.
lesson-choice-shown = Answer:
lesson-choice-right = Correct.
lesson-choice-wrong = Incorrect.
lesson-repeat = Retry missed questions
lesson-repeated = You missed this question earlier. Try it again.
lesson-first-tries = { $right } of { $count } correct on the first try
lesson-last-score = Your last score: { $right } of { $count } correct on the first try
lesson-reopened = A question is new or has changed since you finished. Your other answers still count: { $right } of { $count } so far.
attempt-others = Other attempts: { $results }
attempt-finished = { $right } of { $count }
attempt-unfinished = { $right } of { $count } (unfinished)
lesson-error-add-front = { lesson-error-no-front }. Add these lines at the very top:{ $lines }Then open the file again
lesson-warnings = Warnings in this file: { $count }
lesson-warning = Line { $line }: { $sentence }.
keys-lesson = next or previous lesson step (works with a clicker)

## Challenges

lesson-goal = Your turn: reach the goal in any way you like.
lesson-goal-shown = “Next step” shows a solution.
lesson-trying = The goal is not reached yet.
lesson-trying-again = To start over, return to the lesson.
lesson-goal-reached = Solved in { $taken } { $taken ->
        [one] step
       *[other] steps
    }. It can be done in { $enough }.
lesson-goal-steps = Solved in { $taken } { $taken ->
        [one] step
       *[other] steps
    }.

## [startup]

limits-some = Remaining: { $acts }.
limits-only = You may use only: { $acts }.
limits-exceeded = Too many { $act }. Undo the extra ones, or start over.
limits-left = { $left ->
        [0] no { $act }
       *[other] { $act } × { $left }
    }

## [deferred]

limit-timeout = timeouts
limit-heartbeat = heartbeats
limit-request = client requests
limit-deliver = message deliveries
limit-drop = dropped messages
limit-duplicate = duplicated messages
limit-forge = forged messages
limit-crash = crashes
limit-pause = pauses
limit-wipe = disk wipes
limit-cut = network cuts
limit-members = membership changes
limit-other = other actions

## Tour

story-offer = New here? See Raft in three minutes
story-purpose = Raft keeps the same data on several servers, even when some fail.
story-show = Start the tour
story-reject = No, thanks
story-next = Next
story-skip = Skip
story-free = Explore on my own
story-track = Take the 15-minute course

## Tasks

task-timeout =
    { $count ->
        [one] Make { $servers } time out.
       *[other] Make { $servers } time out, in that order.
    }
task-crash = Crash { $servers }.
task-crash-leader = Crash the leader.
task-play = Let the clock run.
task-restart = Restart { $servers }.
task-pause = Pause { $servers }.
task-resume = Resume { $servers }.
task-snapshot = Take a snapshot on { $servers }.
task-deviate = Make { $server } send a reply that breaks the rules.
task-wipe = Wipe the disk of { $servers }.
task-fail-write = Make a disk write fail on { $servers }.
task-write = Finish the disk write on { $servers }.
task-disk-lies = Make the disk of { $servers } acknowledge writes before it stores them.
task-disk-honest = Make the disk of { $servers } reliable again.
task-heartbeat = Send a heartbeat from { $servers }.
task-request = Send the client request “{ $value }”.
task-request-of = Send the client request “{ $value }” to { $server }.
task-read = Send a read request.
task-read-of = Send a read request to { $server }.
task-read-here = Send a read that { $server } serves itself.
task-deliver = Deliver { $messages }.
task-drop = Drop { $messages }.
task-duplicate = Duplicate { $messages }.
task-message = the message { $messages }
task-newest-message = the newest message { $messages }
task-messages-from = all messages from { $server }
task-messages-to = all messages to { $server }
task-all-messages = all messages
task-switch-on = In Settings, turn on “{ $setting }”.
task-switch-off = In Settings, turn off “{ $setting }”.
task-switch-to = In Settings, set “{ $setting }” to { $value }.
task-step =
    { $count ->
        [one] Press Step once.
       *[other] Press Step { $count } times.
    }
task-split = Partition the network: { $groups }.
task-heal = Heal the network.
task-heal-link = Restore the link from { $from } to { $to }.
task-cut = Cut the link from { $from } to { $to }.
task-split-vote = Force a split vote.
task-far = Turn on “Far away” for { $server }.
task-near = Turn off “Far away” for { $server }.
task-add = Add { $servers } to the cluster.
task-remove = Remove { $servers } from the cluster.
task-members = Change the membership to { $servers }.
task-learner =
    { $change ->
        [add] Add { $server } as a learner.
        [remove] Remove the learner { $server }.
        [promote] Promote { $server } to a voter.
       *[demote] Demote { $server } to a learner.
    }
task-transfer = Transfer leadership from { $from } to { $to }.
task-disable = Disable the rule “{ $rule }”.
task-restore = Restore the rule “{ $rule }”.
task-hold = Turn on “Hold messages”.
task-flow = Turn off “Hold messages”.
task-other = Run this command: { $command }.

## Hints, shown when a task has been waiting for a while

hint-card = Click the server, then choose the action.
hint-more = Click the server and find the action in its details.
hint-message = Click the highlighted message to show Deliver, Drop and Duplicate below.
hint-split = Click the highlighted button, assign the servers to groups, and confirm.
hint-cut = Click the highlighted button, and then the highlighted link.
hint-members = Open Members from the menu, select the servers, and confirm.
hint-rules = Open Rules from the menu and find the rule in the list.
hint-settings = Open Settings from the menu and find the setting in the list.
hint-button = Click the highlighted button.

## Plans

plan-title = Lesson plan
plan-start = Start the first lesson
plan-finish = Finish
plan-change = Edit the plan
plan-leave = Leave the plan
plan-done = done
plan-progress = Lesson { $lesson } of { $count }, { $minutes } min left
plan-help = To teach your own selection, open a topic and check its lessons. You can then reorder them here, copy a link and print a handout.
plan-add = Plan
plan-tick = Plan: { $title }
plan-full = A plan can have at most 60 lessons.
plan-end = The lesson cannot move any further.
plan-earlier = Move up: { $title }
plan-later = Move down: { $title }
plan-remove = Remove: { $title }
plan-copy = Copy link
plan-not-copied = The browser blocked access to the clipboard.
plan-clear = Clear plan
plan-unknown = These lessons do not exist and were left out: { $names }.
plan-too-many =
    { $count ->
        [one] A plan can have at most { $most } lessons, so { $count } was left out.
       *[other] A plan can have at most { $most } lessons, so { $count } were left out.
    }
