### The list of messages in flight.

## [startup]

## The list of messages in flight

flight-title = In flight
flight-label = Messages in flight
flight-none = No message is in flight.
flight-deliver-all = Deliver all
flight-drop-all = Drop all
flight-skip = Skip heartbeats
flight-skip-help = Step runs through routine traffic and repeated refusals, and stops after the next event that changes something.
flight-deliver = Deliver { $label }
flight-drop = Drop { $label }
flight-routine = Heartbeats and replies: { $count }
flight-lost = will be lost
flight-selected = Selected message
flight-select = Select a message first.
undo-deliver-all = delivering { $count } messages
undo-drop-all = dropping { $count } messages
