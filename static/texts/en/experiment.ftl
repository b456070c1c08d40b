### The election experiment.

## [startup]

button-experiment = Election experiment

## [deferred]

experiment-title = Election experiment: crash the leader, measure the downtime
experiment-intro = Each trial crashes the leader of a simulated cluster and measures the time until every running server has heard from a new one. Choose an election timeout, predict the result, and press Run.

## Settings

experiment-timeout = Election timeout, ms
experiment-latency = One-way latency, ms
experiment-servers = Servers
experiment-disk = Disk latency, ms
experiment-logs = Logs
experiment-logs-equal = equal
experiment-logs-unequal = unequal
experiment-trials = Trials
experiment-seed = Seed
experiment-more = More settings
experiment-run = Run
experiment-cancel = Cancel
experiment-progress = { $timeout }: trial { $done } of { $total }
experiment-presets = Reproduce Figure 16 of the paper
experiment-preset-randomness = Vary the randomness
experiment-preset-timeout = Shorten the timeout
experiment-with-latency = latency: { $value }
experiment-with-disk = disk: { $value }
experiment-with-servers = servers: { $value }
experiment-with-logs = logs: { $value }
experiment-with-trials = trials: { $value }
experiment-with-seed = seed: { $value }

## Results

experiment-decimal-separator = .
experiment-ms = { $value } ms
experiment-seconds = { $value } s
experiment-axis-time = Downtime (logarithmic scale)
experiment-axis-share = Share of trials with a new leader by that time
experiment-chart = Trials with a timeout of { $timeout }, ordered by downtime. Press Enter to open one on the stage.
experiment-legend-click = Click a curve to open that trial on the stage.
experiment-legend-paper = ◇ The paper’s median and 95th percentile
experiment-table = Downtime in ms
experiment-table-paper = Downtime in ms (in parentheses: the paper’s values, to which the preset was fitted)
experiment-distribution = Downtime in ms at each percentile
experiment-column-timeout = Timeout
experiment-column-median = Median
experiment-column-p95 = 95th percentile
experiment-column-max = Worst
experiment-column-split = Trials with a split vote
experiment-summary = { $timeout }: median { $median } ms, 95th percentile { $tail } ms, split votes in { $split } of trials, { $unfinished } of { $trials } unfinished.
experiment-unfinished = { $unfinished } of { $trials } unfinished: no leader within { $limit }
experiment-cancelled = cancelled after trial { $trials }
experiment-trial = Trial { $number }: { $time }, { $splits ->
        [0] no split vote
        [one] one split vote
       *[other] { $splits } split votes
    }
experiment-trial-unfinished = Trial { $number }: no leader within { $time }
experiment-show-typical = Show a typical one
experiment-show-worst = Show the worst
experiment-no-trials = No trial has ended yet.
experiment-remove = Remove
experiment-clear = Clear all
experiment-link = Link to this experiment
experiment-save-svg = Save SVG
experiment-save-csv = Save CSV

## Errors

experiment-error-range = { $field }: enter a number or a range between { $min } and { $max }, with the minimum first.
experiment-error-number = { $field }: enter a whole number from { $min } to { $max }.
experiment-error-logs = The link’s logs setting must be “equal” or “unequal”.
experiment-error-unknown = The link has an unknown setting: “{ $name }”.
experiment-error-network = These settings exceed the simulator’s limit on messages in flight ({ $max }). Lower the latency or raise the minimum election timeout.
experiment-error-worker = The browser could not run the trials. Reload the page, or use the command “raft-workshop experiment”.
experiment-not-saved = The browser blocked the download.
