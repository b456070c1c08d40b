### The presenter window, which controls the stage in the audience's window.

## [deferred]

presenter-open = Presenter window
presenter-title = Presenter · Raft Workshop

## [startup]

presenter-blocked = The browser blocked the new window. Allow pop-ups for this page, or open this address: { $address }

## [deferred]

presenter-bare = Audience view
presenter-alone = The audience window is not connected. Return to its tab, or reload it. If you have closed it, open Raft Workshop in a new window and choose that window here.
presenter-switch = Control another window: { $shown }
presenter-other-no-lesson = no lesson open
presenter-not-sent = Not sent: the audience window is not connected.
presenter-no-cluster = The audience window is not showing the cluster.
presenter-aside = The lesson is paused.
presenter-notes = Speaker notes
presenter-no-notes = This page has no speaker notes.
presenter-now = Current page
presenter-next = Next
presenter-pages = Pages
presenter-outline = Lesson outline
presenter-clock = Current time
presenter-timer = Lesson timer
presenter-timer-of = { $spent } of { $minutes } min
presenter-timer-over = { $over } over
presenter-timer-stop = Stop the timer
presenter-timer-start = Start the timer
presenter-timer-reset = Reset the timer
presenter-time = { $ms } ms
presenter-image = Audience preview
presenter-cluster = Cluster
presenter-screen = Audience screen
presenter-reveal = Reveal answer
presenter-blank = Blank screen
presenter-command = Type a script command and press Enter
presenter-pause-first = Pause to list the messages.
