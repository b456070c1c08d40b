### The role-play games in a room.

## The games and their goals

## [deferred]

game-title = Game { $number }: { $name }
game-replication = Replicate a word
game-election = Elect a leader
game-split-vote = Split vote
game-rollback = Repair a log
game-membership = Add two servers
game-goal-replication = Get every server to apply the word RAFT, one letter per entry. S1 is the leader.
game-goal-election = Elect a leader that every server follows. The first server whose election timer expires becomes a candidate.
game-goal-split-vote = S1 and S2 became candidates at the same moment. Keep holding elections until one server wins a majority.
game-goal-rollback = S1, the leader of term 1, is cut off. S2 won term 2, but S3 has started another election. Elect a leader that has an up-to-date log. It then repairs the other logs, including that of S1 when the network heals.
game-goal-membership = Add S4 and S5. First commit the joint configuration C-old,new, in which both the old and the new members decide. The leader then appends C-new; commit that too.

## The presenter

game-play-on-phones = Play on the phones
game-discuss = Discuss the game
game-flooded = Someone is flooding this game with moves. Lock the room, remove the participants you do not know and start the game again.
game-games = Role-play games
game-too-many = This room has reached its limit on games. Open a new room.
game-pause = Pause game
game-resume = Resume game
game-stop = End game
game-reopen = Resume game { $number }
game-unfinished =
    { $count ->
        [one] { $count } group is still playing. Move on anyway?
       *[other] { $count } groups are still playing. Move on anyway?
    }
game-move-on = Move on
game-watch = Watch
game-all-groups = All groups
game-replay = Replay
game-partition = Partition
game-heal = Heal
game-crash = Crash { $server }
game-restart = Restart { $server }
game-stand-in = Let the simulator play for { $name }
game-simulator = simulator
game-absent = Away: { $names }
game-progress = { $server } leads term { $term }, commitIndex { $index }
game-leader-cut-off = { $server }, the leader of term { $term }, is cut off
game-no-leader = No leader in term { $term }
game-groups-done = { $done } of { $groups } { $groups ->
        [one] group
       *[other] groups
    } reached the goal
game-final-logs = Final state of group { $number }

## The state of a group or a player

game-reached = Goal reached
game-violated = A safety property was violated
game-stuck = The cluster cannot make progress
game-stopped = The presenter ended the game
game-paused = The presenter paused the game
game-timers = Election timers are running
game-timed-out = { $name } timed out first and is starting an election
game-blocked = Waiting for the presenter to restart a server or heal the network
game-crashed = Your server has crashed. The presenter can restart it.
game-down = crashed
game-not-added = not added yet
game-cut-off = The network is partitioned. Messages to and from { $servers } are lost.
game-healed = The network has healed. All messages arrive again.

## Taking a seat

game-lots = The lots are drawn
game-lots-status = Read the goal, then start
game-how = Each phone is one server. On your turn, read the message, decide what Raft would do and send your reply.
game-servers = Servers in your group: { $servers }.
game-simulated = The simulator plays { $servers }.
game-shared = You take turns with { $names }.
game-begin = Start
game-in-progress = A game is in progress
game-join = Join the game
game-join-as = You will play { $server } ({ $group }).
game-skip = Continue without { $name }
game-skip-help = Otherwise the game goes on by itself within a minute. They can take their server back with one tap.
game-away = Your turns are being played for you
game-away-help = Your group went on without you, because your phone was offline or the others were waiting for your answer. Missed turns do not count as mistakes.
game-no-turn = Your group finished before you answered a question
game-return = Take my server back

## A turn

game-do-message = Your turn: handle a message from { $from }
game-do-timeout = Your timer ran out: start an election
game-do-request = Your turn: a client sent “{ $value }”
game-do-heartbeat = Your turn: send heartbeats
game-do-change = Your turn: start the membership change
game-timer = No leader: wait for your election timer
game-timer-help = Every server waits for a random time. If yours runs out first, you become a candidate.
game-timer-again = This election gave you no majority. If your timer runs out first, you start another one in a new term.
game-timer-held = Your log is too outdated to win an election. To save time, the game now lets another server time out first.
game-heartbeat-help = A follower does not have your current term, your commitIndex or all your entries yet. Send AppendEntries to update it. One that has no entries is a heartbeat.
game-change-help = The operator wants these members: { $servers }. The new servers first catch up on your log, and then you append C-old,new.
game-routine = This is routine, so one tap applies the rules for you.
game-inbox = Inbox: { $count }
game-outbox = Outbox: { $messages }
game-votes = votes
game-votes-needed = { $servers } ({ $count } needed)
game-replicas = have entry { $index }
game-members = members
game-hint = Show the rule
game-last-turn = Your last turn
game-choose = Choose an answer first.
game-sending = Sending…
game-next = Next
game-send-reply = Send the reply
game-send = Send { $kind }
game-update = Update my state
game-mistake = Not quite: read the correction
game-corrected = Your server followed Raft instead, so the game goes on.
game-before = Before this turn, you had:
game-took-effect = Your reply was sent, although it breaks the rules.

## Questions

game-ask-grant-vote = Do you vote for this candidate?
game-ask-record-vote = Which term and vote do you persist before you reply?
game-ask-start-election = Which term and vote do you persist as a new candidate?
game-ask-count-votes = What is your role after counting this reply?
game-ask-step-down = What is your role after this message?
game-ask-append-command = What is your log after this client request?
game-ask-accept-entries = Do you accept this AppendEntries?
game-ask-store-entries = What is your log after this AppendEntries?
game-ask-follow-commit = What is your commitIndex after this AppendEntries?
game-ask-advance-commit = What is your commitIndex after this reply?
game-ask-back-up = What is this follower’s nextIndex after the rejection?
game-ask-use-configuration = Which configuration do you use after this message?
game-term-and-vote = term { $term }, vote for { $server }
game-term-no-vote = term { $term }, no vote
game-no-members = none yet

## The rule behind each question

game-rule-grant-vote = Grant the vote if the request’s term is at least your own, you have not voted for another server in that term, and the candidate’s log is at least as up-to-date as yours. Compare the last terms first, then the lengths.
game-topic-grant-vote = Granting a vote
game-rule-record-vote = A higher term replaces yours and clears your vote. If you grant the vote, record the candidate in votedFor.
game-topic-record-vote = Persisting the term and vote
game-rule-start-election = A new candidate increments its term and votes for itself.
game-topic-start-election = Starting an election
game-rule-count-votes = A candidate becomes leader once more than half of all servers, including itself, have voted for it. Until then it remains a candidate.
game-topic-count-votes = Counting votes
game-rule-step-down = Become a follower when you see a higher term, or AppendEntries from the leader of your own term. A lower term changes nothing.
game-topic-step-down = Becoming a follower
game-rule-append-command = The leader appends the command to its log with its current term. The small number on an entry is that term.
game-topic-append-command = Appending a client’s command
game-rule-accept-entries = Accept if the message’s term is at least your own and your entry at prevLogIndex has the term prevLogTerm. Index 0 always matches.
game-topic-accept-entries = Accepting AppendEntries
game-rule-store-entries = A rejected message leaves your log unchanged. Otherwise the entries go right after prevLogIndex. Keep those that you already have. If one of yours has a different term, delete it and all that follow.
game-topic-store-entries = Storing the entries of AppendEntries
game-rule-follow-commit = If you accept, raise commitIndex to leaderCommit, but not beyond the last entry that this message covers.
game-topic-follow-commit = A follower’s commitIndex after AppendEntries
game-rule-advance-commit = Commit the highest entry of your own term that a majority stores, counting yourself and this reply.
game-topic-advance-commit = The leader’s commitIndex after a reply
game-rule-joint = Under C-old,new, it needs both a majority of the old members and a majority of the new ones.
game-rule-back-up = After a rejection, the leader decrements that follower’s nextIndex and tries again.
game-topic-back-up = Lowering nextIndex
game-rule-use-configuration = A server uses the latest configuration in its log as soon as it stores the entry, without waiting for the commit.
game-topic-use-configuration = Switching to a new configuration

## The variables on a phone

game-terms = Explain the variables
game-term-persistent = The latest term that you have seen, and the server that got your vote in it. You persist both: they are on disk and survive a crash.
game-term-log = R₁ is the command R, appended in term 1. The number above an entry is its index. Committed entries are filled.
game-term-commit = The index of the last entry that you know to be committed. A leader sends its own as leaderCommit.
game-term-match = The last index that the leader knows a follower to have, and the next index that it will send to that follower.
game-term-prev = The index and term of the entry just before the new ones. Your log must contain that entry.
game-term-last = The index and term of the candidate’s last entry. The log with the later last term is more up-to-date; if the terms are equal, the longer one is.
