## Errors and warnings about saved runs, links and browser storage. The rules at the top of
## scripts.ftl apply.

## [startup]

# A run that cannot be replayed. $refusal is the reason why the cluster rejected a command.
run-too-long = a run can have at most { $most } events
run-too-many-actions = a run can have at most { $most } commands
run-out-of-order = command { $number } is out of order
run-action = command { $number }: { $refusal }
run-event = event { $number }: { $refusal }
run-start = invalid starting state: { $why }
start-servers = the number of servers does not match the settings
start-time = a time is out of range
start-partitions = the network partition is invalid
start-message = message #{ $message } cannot be in flight in this cluster
start-too-many = there are too many messages or clients
start-unsound = { $server } is in a state that Raft cannot reach
start-too-high = terms are limited to { $term } and indexes to { $index }
start-account = a committed or applied entry is missing from every log
start-violates = the { $property } property is violated

# A run that opens but may differ from its recording. $cause is one of the first three messages, and
# $warning is one of the messages that follow them.
replay-earlier-rules = this run was recorded under earlier rules
replay-later-rules = this run was recorded under the rules of a later release
replay-modified = this run appears to have been edited after it was saved
replay-may-differ = { $cause }, so the replay may differ from the original
replay-differs = { $cause }, and the replay differs from the original
replay-retimed = { $cause } and cannot be replayed exactly; all commands were kept, but their timing, the messages they select and the outcome may differ
replay-skipped = { $cause } and cannot be replayed exactly; { $count } of its commands had to be skipped: { $commands }
replay-stickiness-off = { $warning }; it was opened with `leader-stickiness off` to match the recording more closely
replay-in-branch = in branch { $branch }, { $warning }
replay-other-branches = { $warning } (other branches affected: { $count }; commands skipped in them: { $skipped })

# Files. Most of these messages follow the path of a JSON value, such as `acts[3].do`.
file-too-large = the file is larger than the limit of { $most } bytes
file-too-many-megabytes = the file is larger than the limit of { $most } MB
file-unreadable = the browser cannot read the file
file-empty = the file is empty; expected a script, a lesson or a saved run
file-no-text = the file is not UTF-8 text; if it is text, save it as UTF-8
file-wrapped-run = this looks like a saved run with other text around it; remove everything outside its braces
file-not-json = invalid JSON: { $mistake }
file-object = expected an object
file-list = expected an array
file-text = expected a string
file-number = expected a non-negative integer
file-quoted-number = expected a non-negative integer in quotes
file-checksum = expected eight hexadecimal digits
file-one-of = expected one of { $known }
file-missing = missing field `{ $name }`
file-most = must be at most { $most }
file-most-items = must have at most { $most } items
file-long-name = a name can be at most { $most } bytes long
file-format = expected `{ $format }`
file-newer-version = this release reads versions up to { $known }, but the file has version { $version }; update Raft Workshop to open it
file-no-setting = unknown setting
file-out-of-order = the command is out of order or comes after the last event
file-too-much-work = the run would take too long to replay
file-no-script-form = this command cannot be written in the script language
file-start = the encoded starting state is damaged or does not match the settings

# Links.
link-not-a-link = it does not contain a run
link-newer-version = this release reads link versions up to { $known }, but the link has version { $version }; update Raft Workshop to open it
link-cut = the link is truncated; check that all of it was copied
link-altered = the link is damaged; copy it again from its source
link-too-long = a link can have at most { $most } characters; save a longer run as a file
link-too-many-events = a link can hold at most { $most } events; save a longer run as a file
link-too-much-work = the run would take too long to open from a link; save it as a file
link-run = the run cannot be replayed: { $why }
link-unencodable = command { $number } cannot be encoded in a link

# Browser storage.
store-newer-version = this release reads storage versions up to { $known }, but the session has version { $version }; update Raft Workshop to restore it
store-damaged = the saved data is damaged
store-too-large = the run exceeds the storage limit of { $most } bytes
store-unencodable = command { $act } of branch { $run } cannot be encoded
store-no-room = the browser's storage is full or unavailable
progress-opened = The file was added to your progress.
store-shown-left-out = { $others ->
    [0] the current branch exceeds the storage limit of { $most } bytes; your other branches are saved
    [one] the current branch exceeds the storage limit of { $most } bytes, and one more does not fit; the rest are saved
   *[other] the current branch exceeds the storage limit of { $most } bytes, and { $others } more do not fit; the rest are saved
}
store-left-out = { $others ->
    [one] one of your other branches does not fit in the browser's storage
   *[other] { $others } of your other branches do not fit in the browser's storage
}
