### Playing a server: the user predicts how it handles each input.

## Taking a seat

## [deferred]

seat-bar = Your servers
seat-leave = Stop playing { $server }
seat-score =
    { $asked ->
        [0] { $server }: no answers yet
       *[other] { $server }: { $right } of { $asked } correct
    }
seat-total = Total: { $right } of { $asked } correct
seat-help = The simulation pauses whenever { $server } receives a message or a client request, or its election timer expires. Predict what the server does, then compare your answer with Raft’s.
keys-seat = Start or stop playing the focused server
keys-entry = In the log table: is this entry safe?
keys-seat-answer = While playing a server: submit or continue

## The input and the server's state. Fields that Figure 2 names are not translated.

seat-title = What does { $server } do?
seat-message = Incoming message
seat-state = State of { $server }
seat-route = from { $from } to { $to }
seat-timeout = Election timeout
seat-timeout-why = { $server } has not heard from a leader in time.
seat-request = Client request
seat-read = Client read
seat-client-route = from a client to { $server }
seat-field-value = command
seat-field-match = log matches up to index
seat-field-conflict = conflicting term starts at
seat-field-end = log ends at index
seat-field-snapshot = snapshot up to
seat-field-received = values received
seat-field-round = round
seat-entry-id = index { $index } (term { $term })
seat-no-entries = none (heartbeat)
seat-log-empty = empty
seat-nobody = none
seat-nobody-known = unknown
seat-leader-contact = last message from a leader
seat-leader-contact-ago = { $leader }, { $ms } ms ago

## Questions

seat-ask-response = How do you reply?
seat-ask-term = What is your currentTerm afterwards?
seat-ask-vote = What is your votedFor afterwards?
seat-ask-role = What is your role afterwards?
seat-ask-log = What is your log afterwards?
seat-ask-commit = What is your commitIndex afterwards?
seat-ask-match = What is matchIndex[{ $server }] afterwards?
seat-ask-next = What is nextIndex[{ $server }] afterwards?
seat-ask-sends = Who do you send messages to?
seat-ask-client = How do you handle the request?
seat-ask-message = What do you send to the other servers?

## Answers. $kind is the name of the RPC.

seat-yes =
    { $kind ->
        [RequestVote] Grant the vote
        [PreVote] Grant the pre-vote
        [ReadIndex] Confirm
       *[other] Accept
    }
seat-no =
    { $kind ->
        [RequestVote] Deny the vote
        [PreVote] Deny the pre-vote
       *[other] Reject
    }
seat-silence = Don’t reply
seat-sends-nobody = Nobody
seat-sends-others = All other servers
seat-message-none = Nothing
seat-client-append = Append the command to my log
seat-client-make-sure = First confirm that I am still the leader
seat-client-at-once = Reply immediately
seat-client-send-on = Redirect the client to { $leader }
seat-client-no-leader = Reply that the leader is unknown
seat-less = Decrease: { $question }
seat-more = Increase: { $question }
seat-answer = Submit
seat-not-number = Enter a whole number.
seat-incomplete = Answer every question first.
seat-show = Show the answer

## The verdict

seat-result = { $server }: { $right } of { $asked } correct
seat-shown = What { $server } does
seat-right = Correct
seat-wrong = Incorrect
seat-your-answer = Your answer: { $answer }
seat-does = Raft: { $answer }
seat-read-index = In the paper, the leader confirms its leadership with a round of heartbeats (AppendEntries). ReadIndex is this simulator’s own message for that round, so both answers are correct.
seat-why = Explanation
seat-deviate = Send my reply instead
seat-go-on = Continue
