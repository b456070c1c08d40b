### The list of messages in flight.

## [startup]

## The list of messages in flight

flight-title = In flight
flight-label = Messages in flight
flight-none = No message is in flight.
flight-deliver-all = Deliver all
flight-drop-all = Drop all
flight-skip = Skip routine messages
flight-skip-help = While something else is happening, Step passes over the gray messages, which change nothing.
flight-deliver = Deliver { $label }
flight-drop = Drop { $label }
flight-lost = will be lost
flight-down = { $server } is down
flight-paused = { $server } is paused
flight-delayed = forced delay
flight-selected = Selected message
flight-select = Select a message first.
undo-deliver-all = delivering { $count } { $count ->
        [one] message
       *[other] messages
    }
undo-drop-all = dropping { $count } { $count ->
        [one] message
       *[other] messages
    }
