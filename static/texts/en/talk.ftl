### A talk: its scenes, how they are recorded and given, and the saved talks.

## [startup]

notice-scenes = A talk can have at most { $most } scenes.
notice-long-note = The note is not saved, because it has more than { $most } characters.
notice-no-earlier-scene = There is no earlier scene.
notice-no-later-scene = There is no later scene.
notice-scene-not-ready = This scene is not ready. Press again to skip it.
notice-recording-left = The recording was not finished. Undo returns to it.
notice-recording-start = The recording starts here. Cancel it to go further back.
talk-title = Talk
view-side = Side column
undo-scene-begun = starting to record “{ $name }”
undo-scene-cancelled = cancelling the recording of “{ $name }”
undo-scene-added = saving the scene “{ $name }”
undo-scene-renamed = renaming a scene
undo-scene-note = editing the note of “{ $name }”
undo-scene-pace = changing the pace of “{ $name }”
undo-scene-moved = reordering the scenes
undo-scene-deleted = deleting “{ $name }”
undo-talk = switching to another talk
undo-went-to = going to “{ $name }”

## [deferred]

error-what-scene-option = scene option
error-lesson-id = expected the ID of a lesson, such as `terms`
error-long-note = a scene’s note can have at most { $most } characters
error-many-scenes = a talk can have at most { $most } scenes
error-note-without-scene = a `note` line must follow the `bookmark` line of its scene
keys-talk = Record a scene of a talk, or finish the recording
keys-scene = Return to the scene’s start, or go to the next scene
share-with-talk = The link includes the talk. Only a file and a script also have its notes.
talk-empty = A talk is a list of scenes. Set up the cluster, name the scene, press Enter and perform it.
talk-name = Name of the new scene
talk-numbered = Untitled { $number }
talk-record = Record
talk-record-next = Record from end of scene { $number }
talk-record-again = Record again
talk-recording = Recording “{ $name }”
talk-finish = Finish
talk-cancel = Cancel
talk-finish-first = Finish or cancel the recording first.
talk-built-in = Lesson or walkthrough
talk-walkthroughs = What breaks without a rule
talk-add = Add
talk-choose-first = Choose a lesson or a walkthrough first.
talk-go = Go to “{ $name }”
talk-rename = Name of scene { $number }
talk-delete = Delete “{ $name }”
talk-note = Speaker’s note
talk-stepped = One step per press
talk-start = Start talk
talk-new = New talk
talk-current = Current scene
talk-place = Scene { $number } of { $count }
talk-aside = This run is not part of the talk.
talk-backward = Back in the talk
talk-forward = Forward in the talk
talk-play = Play on
talk-next-scene = Next scene
talk-next-named = Next: { $name }
talk-skip-scene = Skip to the next scene
talk-home = Start of the scene, or the previous scene
talk-end = This is the last scene.
talk-timer = Talk timer
talk-saved = Saved talks
talk-details =
  { $count ->
    [one] { $count } scene
   *[other] { $count } scenes
  }, { $notes ->
    [one] { $notes } note
   *[other] { $notes } notes
  }, { $time }
talk-open = Open
talk-open-offered = Open your talk
talk-open-named = Open the talk “{ $name }”
talk-delete-saved = Delete the talk “{ $name }”
talk-restore = Restore the talk “{ $name }”
talk-unsaved = The browser could not store this talk. Save it as a file before you close the tab.
