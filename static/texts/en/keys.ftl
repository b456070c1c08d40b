### The keyboard shortcuts, and the controls for presenting.

## [deferred]

## The keyboard shortcuts

keys-title = Keyboard shortcuts
keys-play = Play or pause
keys-step = Step to the next event
keys-back = Go back one event
keys-message = Select a message
keys-speed = Slower or faster
keys-auto = Auto speed
keys-server = Open that server’s menu, or choose that answer
keys-heartbeat = Make the leader send a heartbeat
keys-tab = Move to the next control
keys-switch = Single-key shortcuts
keys-switch-help = When this is off, letters, digits, symbols and Space trigger no shortcut.
keys-close = Close the menu or panel
keys-jump = Jump to the previous or next election or commit
keys-diagram = Toggle the space-time diagram
keys-logs = Toggle the large log table
keys-rewind = Go back to just before your last command
keys-blank = Blank the screen, in the projector view
keys-full-screen = Restore full screen, in the projector view
present-full-screen = Full screen
button-rewind = Rewind

## Going back and presenting

## [startup]

menu-rewind = Rewind to your last command
keys-selected = Selected: { $label }
speed-auto-scaled = Auto { $percent }%
speed-auto-limit = This is the limit of Auto. Click the speed twice for the fixed speeds.
speed-fix = Switch to a fixed speed
notice-no-earlier-command = There is no earlier command.
replay-next = Replays next: { $label }
replay-later =
    { $count ->
        [one] Replays after { $count } step: { $label }
       *[other] Replays after { $count } steps: { $label }
    }
