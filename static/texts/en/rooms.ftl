## The room: many people at one run

button-room = Room
room-title = Play with a room
room-title-open = The room is open
room-intro = Everybody scans a code and follows on a phone. Draw lots, and the phones are the servers.
room-open = Open room
room-code = Code of another room
room-join = Join
room-qr = Scan this to come in
room-to-table = To the table
room-people =
    { $count ->
        [0] Nobody is here yet
        [one] { $count } person is here
       *[other] { $count } people are here
    }
room-nobody = Nobody is here yet.
room-guest = Guest { $number }
room-lots = Draw lots
room-unseat = Everybody follows
room-happens = Wrong answers happen
room-table = Table { $number }
room-ahead = ahead
room-rules = How the room answers
room-most = Most answers count
room-scores = Scores
room-no-limit = No time limit
room-limit = { $seconds } s to answer
room-lock = Lock room
room-remove = Send out { $name }
room-end = End room
room-add-device = Second device
room-device = Your device { $number }
room-device-qr = Scan this to lead the room from another device
room-device-help = Scan this with your tablet or phone: it leads the room as well. Whoever is first to use this link leads it, so let nobody else be. It works once, and only while you see it here.
room-kept =
    { $hours ->
        [one] The room is kept for { $hours } hour after everybody has left.
       *[other] The room is kept for { $hours } hours after everybody has left.
    }
room-join-title = Join room { $code }
room-name = Your name, if you like
room-without = Go on without the room
room-you-are = You are { $server }
room-you-follow = You follow along
room-free = Servers that nobody plays
room-sit = Take this seat
room-replayed = This page differed from the room. It has replayed the run, and agrees again.
room-differs = This page does not show what the room sees. Load it again.
room-replay-differs = the replay of this room differs from the original run, probably because it was recorded under earlier rules
room-has-differed = their page differed
room-away = You look at another moment than the room.
room-live = Back to the room
room-notes = Notes that you have written
room-hand = Hand over { $note }
room-handed = It is handed over, and waits for the others.
room-voted = Your answer is in. You can change it until the answer is shown.
room-answered = { $answered } of { $people } have answered
room-right = { $right } of { $answered } got it right
room-reached = { $answered } of { $people } have done it
room-done = You have done it. The room goes on soon.
room-try = Try it yourself
room-untold = The room can’t follow this run: it is too long for it.
room-lost = Reconnecting…
room-storage-full = The room server’s disk is full. Free up some space and the room will resume automatically.
room-storage-unavailable = The room server cannot access its storage. The room will resume automatically once it can.
room-no-host = Nobody serves rooms here. Start this program on your computer, and open the page that it names:
room-no-room = There is no such room, or no longer.
room-version = This page is out of date. Load it again.
room-too-many = There are as many rooms as this host can take.
room-too-many-tries = Too many tries. Wait a minute.
room-only-presenter = Only the presenter can do this.
room-not-conducting = Another of your devices leads now. What you did here last has not happened.
room-not-invited = This link has been used or closed. Get a new one on the device that leads the room.
room-only-participant = Only participants can do this.
room-no-seat = You need a server for this.
room-seat-taken = This seat is not free any more.
room-locked = The room is locked: nobody new can come in.
room-sent-out = You are not in this room any more.
room-elsewhere = Your place in the room is open in another window.
room-over = The room is over.
room-gone = They have gone.
room-bad-name = A name has at most 40 characters, all of which can be seen.
room-too-late = Too late: the table has gone on.
room-no-choice = There is no such answer.
room-revealed = The answer has been shown.
room-full = The room is full.
room-too-long = This is too long for a room.
room-too-much = You have done as much as one person can in a room.
room-too-fast = Too much at once. Wait a moment.
