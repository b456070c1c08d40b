## Errors in saved runs, links and browser storage. The rules at the top of scripts.ftl apply.

# Why a run can't be carried out; $refusal is why something can't be done.
run-too-long = a run has at most { $most } events
run-too-many-acts = a run has at most { $most } acts
run-out-of-order = act { $number } is not in its place
run-act = act { $number }: { $refusal }
run-moment = event { $number }: { $refusal }
run-start = the run can't begin like this: { $why }
start-servers = there are more or fewer servers than the settings say
start-time = a time is out of range
start-walls = the walls of the network make no sense
start-note = note #{ $note } can't be on this table
start-too-many = there are too many notes or clients
start-unsound = { $server } is in a state that no step of Raft leads to
start-too-high = a term is at most { $term }, an index at most { $index }
start-account = what is committed or applied is in no log
start-violates = the property { $property } does not hold
file-too-large = a file has at most { $most } bytes
file-too-many-megabytes = a file has at most { $most } MB
file-unreadable = the browser can't read it
file-empty = the file is empty: a script, a lesson or a saved run can be opened
file-no-text = this is no text in UTF-8: a script, a lesson or a saved run can be opened
file-not-json = this is not JSON: { $mistake }
file-object = this has to be an object, in braces
file-list = this has to be a list, in brackets
file-text = this has to be a text, in quotes
file-number = this has to be a whole number
file-quoted-number = this has to be a whole number, in quotes
file-one-of = this has to be one of { $known }
file-missing = `{ $name }` is missing
file-most = this is at most { $most }
file-most-items = there are at most { $most }
file-long-name = a name has at most { $most } bytes
file-format = this has to be `{ $format }`
file-from-the-future = only version { $known } is known here: a file of version { $version } was made by a later version
file-no-setting = this is no setting
file-out-of-order = the acts are not in order, or go on after the end
file-too-much-work = the run would take too long
file-no-words = there are no words for this
file-start = this has to be the letters of a starting state, as they were written
link-not-a-link = this is no link to a run
link-from-the-future = this link has form { $version }, but only form { $known } is known here: it was made by a later version
link-cut = the end of this link is missing: it was cut on its way
link-altered = this link is not as it was made: it changed on its way
link-too-long = a link has at most { $most } characters; a longer run goes into a file
link-too-many-moments = a link holds at most { $most } events; a longer run goes into a file
link-too-much-work = the run would take too long to open from a link; such a run goes into a file
link-run = this run can't be carried out: { $why }
link-unsayable = act { $number } can't be told in a link
store-from-the-future = what was kept has form { $version }, but only form { $known } is known here: it was written by a later version
store-damaged = what was kept is damaged
store-too-large = this run is too long to be kept: at most { $most } bytes are
store-unsayable = run { $run } can't be kept: there is no way to tell act { $act }
store-no-room = the browser has no room for it
store-shown-left-out = { $others ->
    [0] the run that is shown is too long to be kept (at most { $most } bytes are); your other runs come back
    [one] the run that is shown is too long to be kept (at most { $most } bytes are), and one more has no room; your other runs come back
   *[other] the run that is shown is too long to be kept (at most { $most } bytes are), and { $others } more have no room; your other runs come back
}
store-left-out = { $others ->
    [one] there is no room for one of your other runs
   *[other] there is no room for { $others } of your other runs
}
