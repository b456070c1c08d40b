### Notices, and the reasons why a command is rejected.

## Why a command is rejected or a button is disabled. Script errors reuse these sentences with the
## first letter lowercased, so none may start with a name such as AppendEntries.

rejection-no-such-server = 服务器 { $server } 不存在。
rejection-no-such-message = 消息 { $message } 已不在传输中。
rejection-stopped = 运行已停止：“{ $property }”被违反。
rejection-already-running = 只能在第一个事件之前设置服务器的初始状态。
rejection-is-crashed = { $server } 已崩溃。
rejection-is-not-crashed = { $server } 没有崩溃。
rejection-is-paused = { $server } 已暂停。
rejection-is-not-paused = { $server } 没有暂停。
rejection-is-leader = { $server } 是领导者，没有选举计时器。
rejection-is-not-leader = { $server } 不是领导者，不能发送心跳。
rejection-no-leader = 当前没有领导者。
rejection-no-leader-for-change = 当前没有领导者。成员变更也是一条日志条目，因此同样需要领导者和现有投票成员中的多数派。
rejection-receiver-paused = { $server } 恢复运行后才能投递消息 { $message }。
rejection-held-back = 消息 { $message } 被延迟到选票瓜分结束。
rejection-too-many-messages = 传输中的消息最多 { $most } 条。
rejection-log-full = { $server } 的日志已达到 { $most } 个条目的上限。
rejection-term-too-high = 任期不能超过 { $most }。
rejection-index-too-high = 索引不能超过 { $most }。
rejection-impossible-state = 状态无效：日志中的任期必须至少为 1、不能递减，且不能超过 currentTerm；votedFor 必须是已有的服务器。
rejection-timer-too-long = 计时器不能超过 { $most } 秒。
rejection-time-only-forward = 时钟不能倒退。
rejection-time-too-long = 一次运行的模拟时间最多 { $most } 小时。
rejection-too-many-events = 此命令会产生超过 { $most } 个事件。
rejection-nothing-can-happen = 没有下一个事件：既没有传输中的消息，也没有运行中的计时器。
rejection-nothing-to-heal = 网络已完全连通。
rejection-one-side-only = 网络分区至少需要两组服务器。
rejection-on-two-sides = { $server } 不能同时属于两组。
rejection-already-cut = 此链路已被切断，或两端是同一台服务器。
rejection-is-not-cut = 此链路没有被切断。
rejection-split-vote-alone = 只有一台服务器时无法瓜分选票：它自己的一票就是多数。
rejection-split-vote-no-majority = 没有正常运行且互相连通的多数派，选举本来就不会成功。
rejection-split-vote-no-candidate = 没有服务器能成为候选人：运行中的服务器要么是领导者，要么任期落后太多。
rejection-split-vote-pre-vote = 有领导者时，预投票会阻止选举。请先让领导者崩溃或将其隔离。
rejection-split-vote-no-rival = 瓜分选票需要两个候选人，但连通的服务器中只有一台能成为候选人。
rejection-split-vote-no-tie = 现在发起选举不会出现选票瓜分。请等集群稳定下来，或恢复网络。
rejection-split-vote-lease = 领导者的租约可能有效时，服务器会忽略投票请求。请让领导者崩溃，或关闭租约。
rejection-no-other-majority = 另一侧无法选出领导者：正常运行且互相连通的其他投票成员太少。
rejection-split-vote-in-progress = 选票瓜分已在进行中。
rejection-not-a-voter = { $server } 不是投票成员，不能发起选举。
rejection-change-not-leader = 只有领导者能变更成员。
rejection-change-no-members = 集群至少需要一个成员。
rejection-change-no-change = 这就是当前的成员配置。
rejection-change-catching-up = 另一项成员变更正在进行。请等待 { $servers } 追上日志，或撤销该变更。
rejection-change-not-committed = 上一项成员变更尚未提交。
rejection-change-several = 一次只能添加或移除一台服务器，但此变更涉及 { $servers }。
rejection-change-nothing-committed = 领导者必须先在任期 { $term } 提交一个条目，才能变更成员。
rejection-learner-votes = { $server } 已是投票成员。要让它成为学习者，请将其降级。
rejection-learner-no-vote = { $server } 不是投票成员，无法降级。
rejection-no-learner = { $server } 不是学习者。
rejection-change-during-transfer = 领导权正在转移给 { $target }。请稍后重试。
rejection-next-server = 下一台新服务器必须是 { $server }。
rejection-transfer-not-leader = { $server } 不是领导者，不能转移领导权。
rejection-transfer-to-itself = { $server } 已经是领导者。
rejection-transfer-not-a-voter = { $target } 不是投票成员，不能成为领导者。
rejection-transfer-in-progress = { $server } 已在把领导权转移给 { $target }。
rejection-nothing-to-compact = { $server } 自上次快照以来没有应用任何条目。
rejection-no-configuration = { $server } 无法创建快照：它还不知道已应用条目对应的配置。
rejection-already-disabled = 规则“{ $rule }”已经关闭。
rejection-not-disabled = 规则“{ $rule }”没有关闭。
rejection-too-many-clients = 等待中的客户端请求最多 { $most } 个。
rejection-not-writing = { $server } 没有正在进行的磁盘写入。
rejection-will-fail-to-write = { $server } 的下一次写盘已设为失败。
rejection-disk-lies = { $server } 的磁盘有故障：它把每次写入都报告为成功。
rejection-settings-servers = 集群必须有 1 到 { $most } 台服务器。
rejection-settings-latency-reversed = 最小延迟不能大于最大延迟。
rejection-settings-latency-range = 延迟不能超过 { $most } 秒。
rejection-settings-percent = 百分比必须在 0 到 100 之间。
rejection-settings-election-timeout-reversed = 最小选举超时不能大于最大选举超时。
rejection-settings-election-timeout-range = 选举超时必须在 { $least } 毫秒到 { $most } 秒之间。
rejection-settings-heartbeat-range = 心跳间隔必须在 { $least } 毫秒到 { $most } 秒之间。
rejection-settings-retry-range = 重试间隔必须在 { $least } 毫秒到 { $most } 秒之间。
rejection-settings-client-retry-range = 客户端重试间隔必须在 { $least } 毫秒到 { $most } 秒之间。
rejection-settings-disk-range = 磁盘延迟不能超过 { $most } 秒，且最小值不能大于最大值。
rejection-settings-clock-range = 时钟最多慢 50% 或快 100%。
rejection-settings-nothing-to-snapshot = 快照必须至少包含一个条目。
rejection-settings-empty-chunk = 快照分块大小必须至少为 1。
rejection-settings-no-entries = 每条 AppendEntries 的条目上限必须至少为 1。
rejection-settings-pipeline = 流水线深度必须在 1 到 { $most } 条消息之间。

## Undo and navigation. $what is one of the did-… phrases.

notice-nothing-before = 已到运行的起点。
notice-nothing-to-undo = 没有可撤销的操作。
notice-nothing-to-redo = 没有可重做的操作。
notice-no-such-event = 该方向上没有这类事件。
notice-took-back = 已撤销：{ $what }。
notice-did-again = 已重做：{ $what }。
notice-new-branch = 已创建“{ $begun }”。要回到“{ $kept }”，请打开“分支”（F）。

## A partition that cuts a majority off from the leader

## Limits

notice-full-actions = 本次运行已达到 { $most } 条命令的上限。你仍可以继续播放，或从更早的位置创建分支。要执行更多命令，请从这里开始新的运行。
notice-full-events = 本次运行已达到 { $most } 个事件的上限并停止。你仍可以回看和分享。要继续，请从这里开始新的运行。

## Scripts, links, files and browser storage. $sentence is a clause without a full stop.

notice-script = 脚本第 { $line } 行出错：{ $sentence }。
notice-run = 无法添加到本次运行：{ $sentence }。
notice-replay = 警告：{ $sentence }。
notice-link = 无法使用此链接：{ $sentence }。
notice-file = 无法使用此文件：{ $sentence }。
notice-kept-unreadable = 无法恢复上次会话：{ $sentence }。其数据没有被删除。
notice-kept-left-out = 上次会话已恢复，但有 { $count } 个分支无法重放。
notice-not-kept = 刷新后本次会话将丢失：{ $sentence }。
notice-kept-in-part = 刷新后本次会话将部分丢失：{ $sentence }。
notice-kept-in-tab = 浏览器存储已满或不可用，关闭此标签页会丢失会话。如需保留，请通过“分享”保存为文件。

## Languages, lessons and URL parameters. $language is a language's own name.

notice-no-texts = 无法加载翻译（{ $language }）。请检查网络连接后重试。
notice-no-lessons = 无法加载课程。请检查网络连接后刷新页面。
notice-address = URL 参数 { $asked } 无效。有效值：{ $possible }。
notice-no-such-lesson = 没有名为“{ $slug }”的课程。
notice-lesson = 无法打开课程。第 { $line } 行：{ $sentence }。
