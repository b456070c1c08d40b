### The log table.

## [startup]

## The log table. A column title has room for about eight characters.

logs-title = Logs
logs-hint = filled = known to be committed
logs-committed = committed
logs-sample = value a, term 1
logs-known = server knows it is committed
logs-terms-differ = terms differ
logs-doomed = conflicts
logs-joint = C-old,new
logs-configuration = configuration
logs-no-op = no-op
logs-unwritten = not on disk
logs-index = index
logs-commit = commit
logs-machine = state
logs-applied = lastApplied
logs-match = matchIndex
logs-next = nextIndex
logs-scroll = Log table. The arrow keys scroll it, and Enter asks whether an entry can be lost.
logs-window = Visible part of the logs
logs-part = entries { $first } to { $last } of { $count }
logs-earlier = ‹ { $count } earlier
logs-later = { $count } later ›
logs-none-earlier = The first entries are already visible.
logs-none-later = The last entries are already visible.
logs-latest = Latest
logs-ends = ‹ ends at index { $index }
logs-to-conflict = Conflict at index { $index }
logs-conflict = conflict
logs-snapshot = snapshot
logs-last-term = last term { $term }
logs-in-snapshot = Compacted into the snapshot
logs-entry =
    { $known ->
        [committed] { $value }, term { $term }, committed
        [skipped] { $value }, term { $term }, committed, but skipped as a duplicate
        [doomed] { $value }, term { $term }, conflicts with a committed entry
        [unwritten] { $value }, term { $term }, not on disk yet
        [committed-unwritten] { $value }, term { $term }, committed, but not on this server’s disk yet
        [removed] { $value }, term { $term }, just truncated
       *[uncommitted] { $value }, term { $term }, not known to be committed
    }

## The extensions that are enabled.

extensions-enabled = On: { $names }
