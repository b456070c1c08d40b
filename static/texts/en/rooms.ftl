### Rooms, in which an audience joins from their phones.

## Opening and joining

## [startup]

button-room = Room

## [deferred]

room-title = Play with an audience
room-title-open = The room is open
room-intro = Participants scan a QR code to join from their phones. They need no app or account.
room-use-follow = Follow along
room-use-follow-help = Every phone shows your cluster, step by step.
room-use-vote = Vote
room-use-vote-help = A lesson’s questions become votes, and you reveal the answer.
room-use-play = Play the servers
room-use-play-help = Groups elect a leader and repair logs, with one server per phone.
room-open = Open room
room-code = Room code
room-join = Join
room-qr = Scan to join
room-join-title = Join a room
room-joining = Joining the room…
room-directions = Scan the QR code, or open this address and enter the code.
room-name = Your name (optional)
room-without = Continue without the room
room-kept =
    { $hours ->
        [one] The room is deleted { $hours } hour after everyone has left.
       *[other] The room is deleted { $hours } hours after everyone has left.
    }

## The presenter

room-back-to-stage = Back to the stage
room-people =
    { $count ->
        [0] No participants yet
        [one] { $count } participant
       *[other] { $count } participants
    }
room-nobody = Nobody has joined yet.
room-guest = Guest { $number }
room-assign-servers = Assign servers
room-unseat = Unassign servers
room-happens = Wrong replies take effect
room-group = Group { $number }
room-ahead = in the lead
room-most = Shared servers answer by majority
room-scores = Show scores
room-no-limit = No limit
room-limit = { $seconds } s
room-lock = Lock room
room-settings = Room settings
room-time-limit = Time to answer
room-remove = Remove { $name }
room-remove-question = Remove { $name }, along with their answers and score?
room-remove-offline-question = Remove everyone who is offline, along with their answers and scores?
room-remove-confirm = Remove for good
room-end = End room
room-add-device = Second device
room-device = Your device { $number }
room-device-qr = Scan to present from another device
room-device-link = Link to present from another device
room-device-help = Scan this with your tablet or phone to control the room from there too. Keep the link private: the first device to open it becomes a presenter. It works once, and only while it is on screen.
room-has-differed = was out of sync
room-answered = { $answered } of { $people } answered
room-right = { $right } of { $answered } answered correctly
room-reopened = Asked again: only the answers before the reveal are scored.
room-first-scores = Scored before the reveal: { $right } of { $answered } correct.
room-reached = { $answered } of { $people } solved it

## A participant

room-you-are = You are { $server }
room-you-follow = You are watching
room-free = Servers without a player
room-sit = Play this server
room-away = You are no longer following the presenter.
room-live = Follow the presenter
room-messages = Outbox
room-deliver = Send { $message }
room-delivery-requested = Sent. It will be delivered when the lesson reaches it.
room-vote-pending = Not received yet. It is saved, and counts from your tap.
room-voted = Answer received. You can change it until the presenter reveals the solution.
room-vote-unsent = This selection has not been sent yet.
room-vote-scored = Your answer before the reveal was scored: “{ $answer }”. Changing it does not change your score.
room-vote-unscored = The answer has already been shown, so your vote is not scored.
room-vote-waiting = Your last answer has not been sent.
room-vote-lost = Your last answer was not counted.
room-done = Solved! Wait for the presenter to continue.
room-entry-key = An entry’s small number is its term. A filled entry is committed.
room-presenter-task = The presenter does this step. Watch what happens.
room-try = Try it yourself

## Warnings and errors

room-replayed = This page was out of sync with the room and has recovered.
room-differs = This page is out of sync with the room. Reload it.
room-replay-differs = the replay of this room differs from the original run, probably because it was recorded under earlier rules
room-earlier-rules = a run in this room was probably recorded under earlier rules
room-run-replaced = a run in this room could not be replayed, so this tab’s own run has replaced it
room-replay-failed = This page cannot replay the room’s run, so it shows its own. Use any control to take over.
room-replay-waiting = This page cannot replay the room’s run, so it cannot show the cluster yet.
room-unsent = This run is too long to share with the room. Start a new cluster.
room-lost = Reconnecting…
room-storage-full = The room server’s disk is full. Free up some space and the room will resume automatically.
room-storage-unavailable = The room server cannot access its storage. The room will resume automatically once it can.
room-no-host = This site does not host rooms. Install raft-workshop on your computer, run the command above and open the URL that it prints.
room-no-room = This room does not exist or has ended. Check the code.
room-missing = This room has ended or expired, or the room server was restarted with another rooms file. This tab keeps trying to reconnect.
room-not-on-host = The room server does not have this room. Trying again…
room-version = This page is out of date. Reload it.
room-too-many = The room server has reached its room limit. Try again later.
room-too-many-tries = Too many attempts. Try again in a minute.
room-only-presenter = Only the presenter can do this.
room-not-conducting = Another of your devices took control, so your last action here was not applied.
room-not-invited = This link has been used or has expired. Create a new one on the presenter’s device.
room-only-participant = Only participants can do this.
room-no-seat = You are not playing a server.
room-seat-taken = This server is no longer available.
room-locked = The presenter has locked the room.
room-sent-out = The presenter removed you from the room.
room-elsewhere = You have joined this room in another window.
room-over = The room has ended.
room-gone = This participant has already left.
room-bad-name = A name can have up to 40 characters and no invisible ones.
room-too-late = Too late: the presenter has moved on.
room-no-choice = This answer is not one of the choices.
room-revealed = The answer has been revealed.
room-full = The room is full.
room-too-long = This is too long to send to the room.
room-too-much = You have reached the limit on actions in this room.
room-too-fast = Too many actions at once. Wait a moment.

## The badge on the presenter's stage

room-continue = Continue
room-discussion = Discussion · { $game }
room-follow-discussion = Follow the discussion on the projector
room-on-phones = On the phones: { $activity }
room-remove-offline = Remove everyone who is offline
room-lesson-not-sent = The phones cannot show this lesson, because the room has no space for it.
plan-open-room = Open a room for the phones
room-badge = Room { $code }
room-resume = Resume room { $code }
room-resume-dismiss = Hide this offer
room-offline = offline
room-offline-count = { $count } offline
room-waiting-for = Waiting for { $names }
room-and-more = { $names } and { $count } more
room-lessons = Lessons and free play

## A phone

room-rename = Change your name
room-name-locked = Names cannot change while the room is locked.
room-save-name = Save name
room-vote-now = Your turn: choose an answer
room-vote-sending = Sending your answer…
room-loading-question = The question is still loading. You can read it on the projector and answer by number.
room-partition = Partitioned: { $sides }
room-in-flight = In flight: { $messages }
room-role-question = What is the role of { $server } after this { $kind }?
room-reply-question = How does { $server } reply to this { $kind }?
room-answer-now = Your turn: answer the question
room-waiting-for-presenter = Waiting for the presenter
room-watch-help = Questions and games will appear here.

## Results

room-end-question-offline = End the room for everyone? This tab is offline, so it cannot tell who else is. Votes that are waiting on a phone may not count.
room-end-question =
    { $count ->
        [0] End the room for everyone?
        [one] End the room for everyone? { $count } participant is offline, and any votes waiting on their phone will not count.
       *[other] End the room for everyone? { $count } participants are offline, and any votes waiting on their phones will not count.
    }
room-end-confirm = End and show results
room-cancel = Cancel
room-results = Results
room-saved = Saved rooms
room-saved-set-aside = has answers that the room server has lost
room-saved-help = These results are stored only in this browser, which may delete them. Export the CSV to keep them or take them along.
room-discard = Discard
room-discard-confirm = Discard for good
room-discard-open-question = Discard the results? They cannot be restored, and you will not be able to resume or end this room.
room-badge-missing = Not on the room server
room-badge-unsaved = Results not saved
room-results-unsaved = The browser’s storage is full or blocked, so the latest results are not saved. Export them before you close this tab.
room-review = What to review
room-other-answers = Questions outside the games
room-results-back = Back to the room
room-results-close = Discard results and leave
room-discard-question = Discard the results? They cannot be restored.
room-end-pending = The room will end when this tab reaches the room server again. Keep the tab open.
room-results-empty = Nobody has answered a question yet.
room-results-unscored = Unscored votes, which only the CSV lists: { $count }
room-export = Export CSV
room-export-failed = The browser blocked the download.
room-ranking = Ranking by share of correct answers
room-ranking-minimum = Players with fewer than { $count } { $count ->
        [one] answer
       *[other] answers
    } are ranked last.
room-missed-answer = Correct answer: { $answer }
room-missed = Most often missed
room-missed-count = { $wrong } of { $answered } { $answered ->
        [one] answer
       *[other] answers
    } wrong
room-missed-times =
    { $count ->
        [one] { $count } mistake
       *[other] { $count } mistakes
    }
room-tally = { $right } of { $answered } correct
room-own-rank = Rank { $rank } of { $people }
room-own-empty = You have no scored answers.
room-leave = Leave the room
room-exam = Exam
room-question-number = question { $number }
room-page-number = page { $number }
room-csv-participant = Participant
room-csv-name = Name
room-csv-activity = Activity
room-csv-group = Group
room-csv-server = Server
room-csv-question = Question
room-csv-answer = Answer
room-csv-solution = Correct answer
room-csv-points = Points
room-csv-unscored = unscored
room-csv-remark = Remark
room-csv-late = arrived after the answer was shown
