### The Share panel.

## [deferred]

share-title = Share this run
share-group-slides = Slides
share-group-image = Image
share-group-file = File
share-playing = Pause the simulation to share this moment.

## Links

share-link = Link to this moment
share-length = The link contains the whole run ({ $characters } characters) and opens at this moment.
share-long = Some chat apps cut off a link this long, and its QR code is hard to scan. Consider saving a file instead.
share-loopback = This address works only on this computer. To let others connect, start the server with “raft-workshop serve --lan”.
share-from-file = This page was opened from a local file, so its links work only on this computer. Save the run and send the file instead.
share-no-link = This run cannot be shared as a link: { $sentence }.
share-copy = Copy link
share-copied = Copied.
share-not-copied = The browser blocked access to the clipboard. Select the text and copy it manually.
share-text-to-copy = Text to copy
share-qr = QR code
share-qr-label = QR code of the link
share-qr-close = Close QR code
share-qr-too-long = The link is too long for a QR code, which holds at most { $most } characters.
share-copy-frame = Copy embed code
share-start-paused = Start paused
share-with-script = Links and files include the loaded script and your position in it.
share-with-course-lesson = Links and files include this lesson, your position and your answers.
share-with-lesson = The link includes this lesson, your position and your answers. Only a file also has the notes from the presenter window.
share-for-class = For a class: the link opens this lesson at page 1 or where a student stopped, without your answers or the notes from the presenter window. A file keeps everything.
share-class-link = Link to this lesson
share-moment = Link to this moment instead
share-resumes-earlier = You departed from the lesson’s steps on this page. A link or a file shows this moment, but the lesson resumes where you departed from it.
share-without-lesson = Links and files will not include this lesson until you open its file again.
share-not-stored = the browser’s storage has no room for the talk, or for a loaded script or lesson
share-source-too-long = the text can be at most { $most } bytes long
share-no-steps = expected at least one step, for the script’s setup
share-picture-part = Contents of the image
share-picture-figure = Figures of the Raft paper
share-picture-both = Cluster and logs
share-picture-cluster = Cluster
share-picture-logs = Logs
share-picture-roles = Roles
share-picture-terms = Terms
share-picture-terms-title = Terms of a Raft cluster
share-picture-terms-scale = An outlined box is an election, and a dotted one has no leader. The time axis is not to scale.
share-picture-leader = leader { $leaders }
share-picture-outdated = leader { $leaders }, out of date
share-picture-no-winner = no winner
share-picture-title = Raft cluster at { $time }
share-picture-earlier = Earlier entries not shown: { $count }

## Files and scripts

share-save = Save file
share-not-saved = the browser blocked the download
share-open = Open file
share-file = A saved run, script, lesson or trace
share-copy-script = Copy as script
share-paste = Paste a script
share-script = Script
share-play = Run script
share-draft = Restore what you typed
share-help = You can also drop a saved run, script, lesson or trace onto the page.

## [startup]

share-drop = Drop the file to open it
