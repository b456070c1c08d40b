### The printed props for the role-play games. Only these texts use the paper words: a note is a
### message, and a sheet is a server's state.

## The print view

## [startup]

props-button = Print props

## [deferred]

props-title = Role-play props
props-intro = Each player acts as a server: a sheet holds its state, and a note is a message. Print on { $paper } at 100% with no margins, then cut along the marks.
props-players = Players
props-paper = Paper size
props-paper-a4 = A4
props-paper-letter = Letter
props-what = Items to print
props-sheets-of-paper = { $pages } { $pages ->
    [one] page
   *[other] pages
  }
props-pieces = { $pieces } { $pieces ->
    [one] piece
   *[other] pieces
  }
props-fewer = Remove a page of “{ $what }”
props-more = Add a page of “{ $what }”
props-fewest = The minimum is one page. Uncheck the item to skip it.
props-most = The maximum is { $most } { $most ->
    [one] page
   *[other] pages
  }.
props-print = Print
props-nothing = Select at least one item to print.
props-preview = Preview
props-page = Page { $page } of { $pages }: { $what }
props-rules = Game instructions
props-lots = Server ID cards
props-signs = Role signs
props-state-sheets = State sheets
props-help = Reference cards
props-request-vote = RequestVote notes
props-request-vote-reply = RequestVote replies
props-append-entries = AppendEntries notes
props-append-entries-reply = AppendEntries replies

## ID cards, role signs and state sheets. A label is printed next to its name from Figure 2.

props-fold = fold
props-lot-name = I am
props-sign-flap = Fold twice and glue this flap inside. Turn your current role to the front.
props-sheet-written = Persistent state: survives a crash
props-sheet-head = Volatile state: erase it after a crash
props-sheet-term = term
props-sheet-vote = voted for
props-sheet-terms-help = Use a new column for each new term. Leave the vote empty until you cast it.
props-sheet-log = log
props-sheet-log-help = Use a pencil: uncommitted entries may be overwritten.
props-sheet-index = index
props-sheet-entry-term = entry’s term
props-sheet-commit = committed up to
props-sheet-of = server
props-sheet-votes = votes received
props-sheet-match = replicated up to

## Notes

props-request-vote-says = Will you vote for me?
props-request-vote-reply-says = Reply to the candidate
props-append-entries-says = From the leader
props-append-entries-reply-says = Reply to the leader
props-note-from = from
props-note-to = to
props-note-term = term
props-note-last-index = my last index
props-note-last-term = its term
props-note-prev-index = previous index
props-note-prev-term = its term
props-note-entries = entries (none in a heartbeat)
props-note-commit = committed up to
props-note-granted = Vote granted
props-note-success = Entries accepted
props-note-match = log matches up to
props-note-yes = yes
props-note-no = no

## The reference card. Each line is a list item.

props-help-title = When you receive a note (a message)
props-help-request-vote =
    If its term is lower than yours, reply “no” with your term.
    If its term is higher, adopt that term, clear your vote and become a follower.
    If you voted for another server in this term, reply “no”.
    If your log is more up-to-date (a higher last term, or the same last term and longer), reply “no”.
    Otherwise, record your vote in votedFor first, then reply “yes”.
props-help-append-entries =
    If its term is lower than yours, reply “no” with your term.
    Otherwise it is from the leader. Adopt its term, become a follower and restart your timeout.
    If you have no entry at prevLogIndex with term prevLogTerm, reply “no”.
    If an entry conflicts with a new one (same index, different term), erase it and all that follow.
    Append the entries you lack. Raise commitIndex to leaderCommit, but not past the last entry that the note covers.
    Reply “yes” with the index up to which your log matches the leader’s.
props-help-reply = If a reply has a higher term, adopt it and become a follower. If it has a lower term, discard it.

## The games. Each line of a list is one item, and each game must fit on one page.
## There are $players servers, from S1 to $last, and $majority of them form a majority.
## In game 3, $candidates are the simultaneous candidates. In game 5, the membership changes from $old
## to $new; there are $count old members, and $half of them form a majority.

props-rules-game = Game { $number }
props-rules-needs = Materials
props-rules-steps = How to play
props-rules-end = End of the game
props-rules-discussion = Discussion
props-rules-left-out = Not covered by the games
props-game-0-title = Setup
props-game-0-goal = Each player becomes a server. A sheet holds its state, and a note is a message.
props-game-0-needs =
    the ID cards, folded and mixed in a bowl
    a state sheet, a role sign and a reference card per player
    blank notes and replies, sorted by type, within reach
    a pencil and an eraser per player, and one die
    a host, who runs the games and acts as the client
props-game-0-steps =
    Draw an ID card, from S1 to { $last }, and put it in front of you.
    Write your ID on your sheet. The state above the dashed line is persistent and survives a crash. The state below it is volatile.
    You start as a follower in term 0, with no vote and an empty log. Turn your sign to “follower”.
    From now on, servers communicate only through notes. Do not look at another player’s sheet.
    To send a message, fill in every field of a note and put it face down in front of the receiver. You do not have to wait for the reply.
    Handle one note at a time. Update your sheet before you reply.
    Copy values from the note in your hand, never from memory.
    Take your time. Like a real network, the host may delay or drop any note.
props-game-0-end = Every player has an ID and is a follower in term 0.
props-game-0-discussion =
    Raft does not tolerate servers that lie (Byzantine faults), so copy values accurately.
    Can you distinguish a slow server from a crashed one? Why not?
props-game-1-title = Log replication
props-game-1-goal = The leader replicates a word to every log, one letter at a time.
props-game-1-needs =
    AppendEntries notes and replies
    a three-letter word that only the host knows
props-game-1-steps =
    Skip the election: everyone records term 1 and a vote for S1. S1 turns its sign to “leader”.
    The host sends S1 the first letter. S1 appends it to its log with term 1.
    S1 sends each follower an AppendEntries with the new entry, the index and term of the previous entry (0 and 0 at first), and its commitIndex (0 so far).
    A follower checks that it has the previous entry. If so, it appends the letter and replies “yes” with the letter’s index. If not, it replies “no”.
    S1 records each follower’s matchIndex. Once { $majority } of { $players } logs have the entry, including its own, the entry is committed. S1 raises its commitIndex and replies to the host.
    Repeat for each letter. Each note carries the leader’s new commitIndex, and followers raise theirs.
    After the last letter, S1 sends a heartbeat (an AppendEntries without entries) with the final commitIndex.
props-game-1-end = Every log contains the word, and every commitIndex is 3.
props-game-1-discussion =
    Who sends AppendEntries, and who only replies? Why?
    When can the host be sure that a letter is safe? Who knows it first?
    What can S1 do if a note is lost? Does it matter if the original arrives after all?
props-game-2-title = Leader election
props-game-2-goal = The servers elect a leader without any outside help.
props-game-2-needs =
    RequestVote notes and replies
    AppendEntries notes for heartbeats
    one die
props-game-2-steps =
    Everyone starts as a follower. Roll the die: the result is your election timeout. The host counts aloud slowly from 1.
    If your number comes up before you hear from a leader or grant a vote, become a candidate: turn your sign, increment your term and vote for yourself. Send everyone a RequestVote with the index and term of your last entry.
    When you receive a RequestVote, check its term first. If it is lower than yours, reply “no” with your term. If it is higher, adopt it, clear your vote and become a follower.
    Then compare logs. Reply “no” if yours has a higher last term, or the same last term and more entries.
    You have one vote per term. If you have not used it, record it first and then reply “yes”. Otherwise reply “no”.
    A candidate with { $majority } of { $players } votes, including its own, becomes leader. It turns its sign and immediately sends everyone a heartbeat (an AppendEntries without entries).
    If you receive a heartbeat with your term or a higher one, become a follower and roll a new timeout.
props-game-2-end = One server is the leader, and all others follow it in the same term.
props-game-2-discussion =
    Suppose you crash and restart right after replying “yes”. Why must the vote be recorded before the reply?
    Does a candidate vote too? For whom?
    Why is a majority required? Could one term have two leaders?
props-game-3-title = Split vote
props-game-3-goal = An election ends without a winner, and randomized timeouts break the tie.
props-game-3-needs =
    RequestVote notes and replies
    AppendEntries notes for heartbeats
    one die
props-game-3-steps =
    Keep your sheets. Everyone becomes a follower and moves to the same new term, with no vote cast.
    { $candidates } time out at the same moment. Each increments its term, votes for itself and sends everyone a RequestVote.
    The host chooses which note reaches each voter first, and gives the voters to the candidates in turn.
    Reply as in game 2: the first request gets your vote. Candidates reject each other, because they voted for themselves.
    The candidates count their votes. Nobody has { $majority } of { $players }, so this term has no leader. Raft allows that.
    Each candidate rolls a new timeout, and the host counts. The first to time out starts an election in the next term.
    The higher term turns everyone else into a follower who can vote again. Count the new votes.
props-game-3-end = A leader is elected, usually one or two terms later.
props-game-3-discussion =
    What would happen if all timeouts were always the same?
    Why can’t the candidates simply agree on a winner?
    How many of the { $players } servers can fail before an election becomes impossible?
props-game-4-title = Rollback
props-game-4-goal = A new leader overwrites an entry that was never committed.
props-game-4-needs =
    blank state sheets, and notes and replies of every type
    a rope or a row of books to mark a network partition
props-game-4-steps =
    Everyone records term 1, a vote for S1 and the committed entry A (term 1). S1 is the leader.
    The host partitions S1 from the others. Notes that cross the partition are dropped.
    The host sends X to S1. S1 appends it at index 2 (term 1) and tries to replicate it. No replies arrive, so X is not committed and the host gets no answer.
    The others receive no heartbeats. S2 times out first and starts an election for term 2, as in game 2. It wins with { $majority } of { $players } votes, including its own.
    The host sends B to S2. S2 appends it at index 2 (term 2) and replicates it. Once { $majority } of { $players } logs have B, it is committed.
    The host heals the partition. S1 still acts as leader and sends a heartbeat for term 1. The rejection carries term 2, so S1 adopts that term and steps down.
    S2 sends S1 the entries after index 1 (term 1). That entry matches, but X (term 1) conflicts with B (term 2). S1 erases X, appends B and replies “yes”.
    Whenever a follower lacks the previous entry, it replies “no”, and the leader retries from one entry earlier.
props-game-4-end = Every log contains A and B. X is gone, but it was never acknowledged to the client.
props-game-4-discussion =
    For a while there were two leaders. Why was that safe?
    What does the client know about X? What should it do?
    Could B be lost in the same way? Who would have to win an election, and who would deny it a vote?
props-game-5-title = Joint consensus
props-game-5-goal = The cluster changes its membership while it keeps running.
props-game-5-needs =
    blank state sheets, AppendEntries notes and replies
    two lists in plain view: old members { $old }; new members { $new }
props-game-5-steps =
    Only { $old } are members. They record term 1, a vote for S1 and the committed entry A (term 1). S1 is the leader. The others wait with blank sheets.
    The host requests the new membership. S1 first replicates its log to the new servers, which cannot vote yet. It then appends C-old,new, an entry with both lists, and sends it to everyone.
    A server uses C-old,new as soon as it appends it, even before it is committed.
    Every decision now needs two majorities: { $half } of the { $count } old members and { $majority } of all { $players }. A server on both lists counts toward both.
    S1 counts replies against both lists. When both majorities have C-old,new, it is committed.
    S1 appends and replicates C-new, which has only the new list. A server that appends it stops using the old list.
    When { $majority } of { $players } logs have C-new, it is committed and the change is complete.
props-game-5-end = C-new is committed, and the members are { $new }.
props-game-5-discussion =
    What if each server switched directly from the old list to the new one, at a different time? Who could elect whom?
    If S1 crashes between C-old,new and C-new, who can be elected, and with which votes?
props-game-5-left-out =
    Snapshots keep logs from growing forever. They replace old entries and are sent to servers that are far behind.
    A server that returns from a partition with a high term deposes a healthy leader. With pre-vote, it first checks that it could win.
