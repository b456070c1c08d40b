### The exam.

## [deferred]

exam-button = Exam
exam-title = Exam: reasoning about Raft logs

## Creating an exam

exam-intro = Choose the topics and the number of questions. Everyone who opens the same link gets the same questions, and sees their score and the explanations at the end.
exam-topics = Topics
exam-topic-elections = Elections: which servers can win
exam-topic-logs = Logs: which states can occur
exam-topic-safety = Safety: which entries can still be overwritten
exam-topic-clients = Clients: when the leader may reply
exam-questions = Questions
exam-seed = Seed
exam-start = Start the exam
exam-link = Link to this exam
exam-print = Print
exam-print-key = Print with the answer key
exam-practice-intro = Or practice without a limit, with an explanation after every answer.
exam-practice = Practice
exam-new = Set up an exam
exam-new-seed = New seed
exam-error-topics = Choose at least one topic. In a link, the topics are: { $topics }.
exam-error-questions = For these topics, the number of questions must be from 1 to { $max }.
exam-error-seed = The seed must be a whole number from 0 to { $max }.

## Questions

exam-number = Question { $number }
exam-position = Question { $number } of { $total }
exam-score = Question { $number } · { $right } of { $answered } correct
exam-can-arise = All { $servers } servers are in term { $term }. Could a correct Raft cluster have these logs?
exam-can-win = The cluster has no leader, and all { $servers } servers can reach each other. Which of them could win the next election?
exam-is-safe = The cluster has no leader. Up to which index are the entries safe from being overwritten by any future leader?
exam-is-answered = S1 leads a cluster of { $servers } servers and appends a client’s command. { $stored ->
        [one] One follower stores
       *[other] { $stored } followers store
    } the entry, and S1 receives { $heard ->
        [0] no acknowledgment
        [one] one acknowledgment
       *[other] { $heard } acknowledgments
    }. Has S1 reported success to the client?
exam-is-answered-again = S1 leads a cluster of { $servers } servers and appends a client’s command. It crashes before replicating the entry, restarts and is elected again. Then { $stored ->
        [one] one follower stores
       *[other] { $stored } followers store
    } the entry, and S1 receives { $heard ->
        [0] no acknowledgment
        [one] one acknowledgment
       *[other] { $heard } acknowledgments
    }. Has S1 reported success to the client?
exam-logs = The term of the entry at each index
exam-answers = Your answer
exam-several = Select all that apply.
exam-select-one = Select at least one server.
exam-answer = Submit
exam-yes = Yes
exam-no = No
exam-none = No entry
exam-nobody = No server
exam-next = Next question
exam-previous = Previous
exam-skip = Skip
exam-forward = Next

## Results

exam-answered = You have answered { $answered } of { $total }. Once you finish, you can no longer change your answers.
exam-finish = Finish and see the score
exam-result = Score: { $right } of { $total }
exam-right = Correct: { $answer }.
exam-wrong = Incorrect. Correct answer: { $answer }.
exam-solution = Answer: { $answer }.
exam-yours = Your answer: { $answer }.
exam-unanswered = You did not answer this question.
exam-save = Save the review
exam-not-saved = The browser blocked the download. Print the review instead.
exam-retake = Try again
exam-continue = Continue the new attempt
exam-last-review = Last score
exam-attempts = Your attempts, the latest first:
exam-play = Show how it happened
exam-name = Name:
exam-key = Answer key
exam-version = Questions: { $total } · Seed: { $seed }

## Explanations

exam-figure = These logs are Figure { $figure } of the Raft paper.
exam-why-led = Term { $term }: { $server } is elected with the votes of { $votes }.
exam-why-log = In the log of { $server }, a lower term follows a higher one, but terms never decrease within a log.
exam-why-claim = These logs cannot occur: { $why }.
exam-why-wins = { $server } can win: its log is at least as up-to-date as those of { $votes }.
exam-why-loses = { $server } cannot win: it gets { $count } of { $servers } votes, because the other logs are more up-to-date (§5.4.1).
exam-why-winners = The next leader will be one of { $servers }. An entry is safe only if all of them have it.
exam-why-lacks = The entry at index { $index } (term { $term }) is stored on { $holders }, but { $server } can win without it and then overwrite it.
exam-why-majority = A majority of copies is not enough, because this entry reached the majority only in a later term (§5.4.2).
exam-why-known = The leader replies once it knows that a majority ({ $majority } servers) stores the entry. Counting its own, S1 knows of { $copies ->
        [one] one copy
       *[other] { $copies } copies
    }.
exam-why-again = S1 lost the client’s request when it crashed. The entry is also from an earlier term now, so S1 cannot commit it by counting replicas (§5.4.2).
