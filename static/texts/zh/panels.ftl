### The panels next to the stage, and the warning banner.

## The banner. $instead is one of the instead-… sentences.

banner-disabled =
    { $count ->
        [1] 已关闭规则“{ $rules }”。{ $instead }
       *[other] 已关闭 { $count } 条规则：{ $rules }。
    }
banner-stopped = 运行已停止。请后退或新建集群。
banner-unsafe-lease = 不安全：租约读依赖领导者粘性。没有它，旧领导者仍在处理读请求时就可能选出新领导者。
banner-show = 规则…
value-invisible = 值至少需要一个可见字符。
banner-show-breaks = 看看会出什么问题
banner-restore = 恢复全部规则
assumption-erased = { $servers } 的磁盘曾被清空。Raft 假定磁盘不会丢失数据。
assumption-lost-writes = { $servers } 的磁盘丢失了已确认的写入。Raft 假定磁盘不会丢失数据。
assumption-overridden = { $servers } 曾不顾规则作出回复。Raft 假定服务器都遵守规则。
assumption-injected = 曾有消息被注入网络。Raft 假定没有人伪造消息。
assumption-drift = 启用租约读期间，时钟快慢不一。租约依赖准确的时钟。
assumption-stickiness = 启用租约读期间，领导者粘性曾被关闭。没有它，租约不安全。
assumption-rules = 本次运行曾关闭规则“{ $rules }”。Raft 假定其规则始终生效。
assumption-preset-state = 初始状态由脚本设定。Raft 只在自身可达的状态下保证安全。
assumption-continued = 初始状态来自之前的一次运行，那次运行可能已违反 Raft 的假设。
assumption-several = 这些都不在 Raft 的保证范围内。
rule-is-disabled = 已关闭

## Network partitions

split-title = 网络分区
split-group = { $side } 组
split-move = 将 { $server } 移到另一组
split-preview = 预览
split-link = 切断 { $from } 与 { $to } 之间的链路
split-link-one-way = 切断从 { $from } 到 { $to } 的链路
split-leader-alone = 隔离领导者
split-leader-minority = 领导者在少数派
split-halves = 对半分
split-help = 或点击要隔开的服务器，再点击“分区”
split-server = { $server }：{ $side }
split-apply = 分区
split-reset = 重置
split-links-help = 或点击链路，将其切断或恢复
split-cut-one = 单向
split-cut = 表格
split-cut-help = 每格代表一个方向：行是发送方，列是接收方。
split-cut-both = 双向
split-cut-way = { $from } → { $to }
split-cut-partitioned = { $from } 和 { $to } 位于不同的网络分区。

## New cluster

new-title = 新建集群
new-servers = 服务器数（1 到 9）
new-seed = 随机种子
new-timeout-min = 最小选举超时（毫秒）
new-timeout-max = 最大选举超时（毫秒）
new-heartbeat = 心跳间隔（毫秒）
new-latency-min = 最小延迟（毫秒）
new-latency-max = 最大延迟（毫秒）
new-loss = 消息丢失率（%）
new-start = 启动
new-from-here = 从这里开始新的运行
new-from-here-help = 以当前状态（包括计时器、传输中的消息、网络分区和设置）开始一次新的运行，历史为空。未完成的客户端请求会被放弃。
new-error = “{ $field }”必须是 { $min } 到 { $max } 之间的整数。

## Membership

members-title = 成员
members-present = 投票成员：{ $old }。
members-joint = 联合共识：正从 { $old } 变更为 { $new }。每项决定都需要新旧两个配置的多数派。
members-add = 添加 { $server }
members-new = 新服务器
members-voters = 选择投票成员
learners-add = 添加为学习者
learners-remove = 移除学习者
learners-promote = 提升为投票成员
learners-demote = 降为学习者
members-apply = 变更成员
learners-help = 学习者接收日志，但不投票。
learner-add = 添加 { $server } 为学习者
learner-remove = 移除 { $server }
learner-promote = 将 { $server } 提升为投票成员
learner-demote = 将 { $server } 降为学习者
members-cluster-full = 集群最多有 { $most } 台服务器。

## A server's details: its variables (Figure 2), received messages and role transitions (Figure 4)

server-title = { $server }
server-group-log = 日志
server-group-reads = 读取
server-group-transfer = 转移领导权给
server-group-members = 成员
server-group-disk = 磁盘
server-group-clock = 时钟
inspector-changes = 上一个事件带来的变化
inspector-changed-nothing = 最近没有变化。
inspector-changed-before = 没有变化。最近一次变化在 { $count } 个事件之前：
inspector-no-such = 不适用
inspector-written = 持久状态（崩溃后保留）
inspector-volatile = 易失状态（崩溃后丢失）
inspector-forgotten = 易失状态已在崩溃中丢失。
inspector-timer-left = 距选举超时还有 { $ms } 毫秒。
inspector-received = 收到的消息
inspector-received-none = 最近没有消息。
inspector-from = 来自 { $from }
inspector-accepted = 已接受
inspector-processed = 已处理
inspector-rejected = 已拒绝
inspector-ignored = 已忽略
inspector-roles = 角色转换
roles-leader-of-term = { $server }（任期 { $term }）
inspector-change = { $from } → { $to }
inspector-last-change = 最近一次转换在 { $time }：{ $change }（{ $section }）。
inspector-no-change = 最近没有角色转换。
transition-starts = 启动
transition-campaigns = 超时，发起选举
transition-campaigns-again = 超时，重新选举
transition-starts-pre-vote = 超时，发起预投票
transition-repeats-pre-vote = 超时，重新预投票
transition-pre-voted = 获得多数派的预投票
transition-wins = 获得多数派的选票
transition-gives-up = 发现领导者或新任期
transition-steps-down = 发现更高的任期
fact-term = currentTerm
fact-voted = votedFor
fact-log = log[]
fact-snapshot = 快照
fact-members = 成员
fact-state = 运行状态
fact-role = 角色
fact-commit = commitIndex
fact-applied = lastApplied
fact-machine = 状态机
fact-incoming = 正在接收的快照
fact-leader-contact = 上次收到领导者消息
fact-leader = 已知的领导者
fact-timer = 选举超时
fact-retry = 下次重试
fact-votes = 选票来自
fact-rejections = 拒绝投票的服务器
fact-next = nextIndex[{ $server }]
fact-match = matchIndex[{ $server }]
fact-sending = 发往 { $server } 的快照
fact-resend = 下次向 { $server } 重试
fact-heartbeat = 下次心跳
fact-catch-up = 正在追赶日志
fact-transfer = 领导权转移目标
fact-quorum = 最近回复的服务器
fact-reads = 等待中的读请求
fact-read =
    { $index ->
        [none] 读请求 { $read }：等待本任期的首次提交
       *[other] 读请求 { $read }：需应用到索引 { $index }，已确认：{ $servers }
    }
fact-at = { $time }
fact-nobody = 无
fact-nothing = 空
fact-none = 无
fact-empty = 空
fact-entries = { $entries }（最后索引 { $last }）
fact-snapshot-holds = { $values }，截至索引 { $index }（任期 { $term }）
fact-values-of = 截至索引 { $index }（任期 { $term }）的快照中的 { $count } 个值

## Settings. Each has a name and a description.

settings-title = 设置
settings-timing = 超时与网络
settings-reset = 重置
settings-at-defaults = 当前已是默认值。
settings-elections = 选举
settings-log = 日志与成员
settings-faults = 故障
setting-about = 说明“{ $name }”
setting-at-entries = 每个快照的条目数
setting-after-ms = 重试间隔（毫秒）
setting-disk-ms = 最大延迟（毫秒）
setting-messages = 每个跟随者的传输中消息上限
setting-pre-vote = 预投票
explain-pre-vote = 服务器先确认自己能够当选，再增加任期，因此从分区中恢复的服务器不会干扰领导者（博士论文 §9.6）。
setting-leader-stickiness = 领导者粘性
explain-leader-stickiness = 刚收到领导者消息的服务器会忽略 RequestVote，即使其任期更高（§6）。强制超时和领导权转移不受此限。关闭后严格按图 2 执行。
setting-check-quorum = 法定人数检查
explain-check-quorum = 领导者若在一个选举超时内没有收到多数派的回复，就会退位，以便客户端找到新的领导者（博士论文 §6.2）。
setting-no-op = 空操作条目
explain-no-op = 新领导者追加一个空条目。提交它的同时，之前任期的条目也随之提交（§8）。
setting-snapshot-at = 自动快照
explain-snapshot-at = 每台服务器应用指定数量的条目后，就把日志压缩成快照（§7）。
setting-client-retry = 客户端重试
explain-client-retry = 客户端收不到回复时，会用相同的序列号向下一台服务器重试，因此命令只应用一次（§8）。
setting-disk = 磁盘延迟
explain-disk = 写盘需要时间。投票或条目落盘后服务器才回复，崩溃会丢失未完成的写入（图 2）。
setting-lease = 租约读
explain-lease = 得到多数派确认后，领导者在最小选举超时内直接在本地处理读请求。只有所有时钟速率相同时才安全。
setting-faults = 故障注入
explain-faults = 随机让服务器崩溃或暂停、制造网络分区、切断链路，并不时全部恢复。故障由随机种子决定，并记入历史。安全性质被违反时停止。
setting-faults-rate = 故障率：{ $percent }%
setting-backup = 快速回退
explain-backup = 跟随者拒绝 AppendEntries 时返回冲突的任期及其首个索引，领导者因此一次跳过整个任期，而不是一个条目（§5.3）。
setting-pipeline = 流水线
explain-pipeline = 领导者发送条目时就推进 nextIndex，不等待回复；遇到拒绝或超时再回退（博士论文 §10.2.2）。
setting-single = 单服务器变更
explain-single = 用一个日志条目添加或移除一台服务器，不经过联合共识。领导者必须先提交一个本任期的条目（博士论文 §4.1）。

## What the narration says about the timing

timing-set-timeout = 选举超时现为 { $value }：每个计时器从下次重置起生效。
timing-set-heartbeat = 心跳间隔现为 { $value } 毫秒：它必须远小于选举超时。
timing-set-latency = 延迟现为 { $value }：一次往返必须远小于选举超时。
timing-set-server-latency = { $server } 收发消息现在需要 { $value }：提交只等待最快的多数派。
timing-set-leader-latency = { $server } 收发消息现在需要 { $value }：它是领导者，所以每次提交都要等这样一次往返。
timing-reset-server-latency = { $server } 恢复使用集群的网络延迟。
timing-set-loss = 消息丢失率现为 { $value }%：Raft 会重发没有得到回复的请求。
timing-set-slow-clock = { $server } 的时钟现在慢 { $percent }%：它的计时器会更晚到期。
timing-set-fast-clock = { $server } 的时钟现在快 { $percent }%：它的计时器会更早到期。
timing-reset-clock = { $server } 的时钟恢复准确。
timing-no-leader-lasts = 领导者无法维持：心跳每 { $interval } 毫秒才发一次，而跟随者只等待 { $timeout }。
timing-slow-heartbeat = 心跳太稀疏：每 { $interval } 毫秒才发一次，而跟随者等待 { $timeout }。

## Rules that can be disabled. Each has a name, the paper's requirement (demand-…) and the behavior
## while it is disabled (instead-…). Each sentence must make sense on its own.

rules-title = 规则
rules-help = 关闭一条规则，看看会出什么问题。
rules-none-disabled = 没有已关闭的规则。
rule-vote-once = 每个任期只投一票
rule-statement-vote-once = 服务器在一个任期内最多投票给一个候选人。
rule-disabled-vote-once = 现在服务器会在同一任期内投票给多个候选人。
rule-persist-vote = 持久化任期和投票
rule-statement-persist-vote = 服务器先把 currentTerm 和 votedFor 写入磁盘，再回复。
rule-disabled-persist-vote = 现在服务器崩溃后会丢失任期和投票。
rule-up-to-date = 选举限制
rule-statement-up-to-date = 服务器只投票给日志至少和自己一样新的候选人。
rule-disabled-up-to-date = 现在服务器投票时不比较日志。
rule-current-term = 只提交当前任期的条目
rule-statement-current-term = 领导者只对本任期的条目统计副本数。
rule-disabled-current-term = 现在领导者会通过统计副本数提交旧任期的条目。
rule-log-matching = 日志一致性检查
rule-statement-log-matching = 只有 prevLogIndex 和 prevLogTerm 匹配，跟随者才接受条目。
rule-disabled-log-matching = 现在跟随者追加条目时不检查前一个条目。
rule-truncate = 仅在冲突时截断
rule-statement-truncate = 跟随者只删除与领导者冲突的条目。
rule-disabled-truncate = 现在即使没有冲突，跟随者也会删除 prevLogIndex 之后的全部条目。
rule-random-timeouts = 随机选举超时
rule-statement-random-timeouts = 超时是随机的，因此服务器很少同时发起选举。
rule-disabled-random-timeouts = 现在所有服务器的选举超时都相同。
rule-majority = 需要多数派
rule-statement-majority = 选举和提交都需要超过半数的服务器。
rule-disabled-majority = 现在半数（向下取整）服务器就能选出领导者或提交条目。
rule-step-down = 遇到更高任期即退位
rule-statement-step-down = 服务器发现更高的任期后成为跟随者。
rule-disabled-step-down = 现在领导者和候选人会采用更高的任期，但角色不变。
rule-joint = 联合共识
rule-statement-joint = 成员变更需要新旧两个配置的多数派。
rule-disabled-joint = 现在集群直接切换到新的成员配置。
rule-dedup = 客户端命令去重
rule-statement-dedup = 服务器根据序列号识别重试的命令，只应用一次。
rule-disabled-dedup = 现在重试的命令可能被应用多次。
rule-read-confirmation = 读取前确认领导权
rule-statement-read-confirmation = 只有在领导者向多数派确认之后，服务器才会响应读请求。
rule-disabled-read-confirmation = 现在服务器直接用本地状态回复读请求，结果可能已过期。
rule-commit-before-read = 读取前先在当前任期提交
rule-statement-commit-before-read = 领导者提交本任期的条目（如空操作条目）后才处理读请求。
rule-disabled-commit-before-read = 现在新领导者会按可能已过期的 commitIndex 处理读请求。
rule-persist-log = 持久化日志
rule-statement-persist-log = 服务器先把条目写入磁盘，再确认。
rule-disabled-persist-log = 现在服务器崩溃后会丢失日志。
rule-commit-before-change = 成员变更前先在当前任期提交
rule-statement-commit-before-change = 单服务器变更之前，领导者先提交一个本任期的条目（Ongaro，2015）。
rule-disabled-commit-before-change = 现在前任领导者的变更尚无结果时，新领导者就可以变更成员。

## The model checker. $depth counts actions, such as a whole election; $events counts the simulator's
## events.

search-title = 搜索反例
search-help = 模型检查器按当前规则，从短到长尝试小集群的各种调度。搜索目标：
search-goals = 搜索目标
search-any-violation = 违反安全性质
search-split-vote = 选票瓜分
search-two-leaders = 两个领导者
search-overwritten-entry = 条目被覆盖
search-rollback = 回滚
search-lost-entry = 多数派已有的条目丢失
search-custom = 自定义目标
search-until = 条件，用“and”（同时成立）或“then”（依次成立）连接
search-draw = 或者画出日志。点击单元格可提高任期，超过任期 4 则删除该条目。空行匹配任意日志。
search-drawn-entry = { $server }，索引 { $index }：{ $term ->
    [0] 无条目
   *[other] 任期 { $term }
  }
search-servers = { $count } 台服务器
search-start = 搜索
search-cancel = 取消搜索
search-play = 逐步重放
search-script = 显示为脚本
search-goes-on = 正在搜索…状态数：{ $states }。深度：{ $depth }。内存：{ $megabytes }/{ $most } MB。
search-found = 找到反例：{ $events } 个事件后，“{ $property }”被违反。最短调度有 { $depth } 个动作（已探索 { $states } 个状态）。
search-reached = { $events } 个事件后达到目标。最短调度有 { $depth } 个动作（已探索 { $states } 个状态）。
search-from-start = 初始状态已满足目标。
search-not-within = 在搜索范围内（{ $terms } 个任期、{ $requests } 个请求、{ $crashes } 次崩溃）无法达到目标。已探索 { $states } 个状态，深度为 { $depth }。
search-most-messages = 搜索最多保留 { $most } 条传输中的消息。
search-not-yet = 搜索在探索 { $states } 个状态后达到上限。少于 { $depth } 个动作的调度都无法达到目标。
search-nothing = 在搜索范围内没有发现违反安全性质的情况。已探索 { $states } 个状态，深度为 { $depth }。
search-liveness = 没有发现违反安全性质的情况。随机超时保证的是活性而非安全性：没有它，选票可能一直被瓜分，始终选不出领导者。已探索 { $states } 个状态，深度为 { $depth }。
search-too-many-states = 搜索达到 { $limit } 个状态的上限后停止。少于 { $depth } 个动作的调度都不违反安全性质。
search-too-much-memory = 搜索在探索 { $states } 个状态后达到 { $limit } MB 的内存上限。少于 { $depth } 个动作的调度都不违反安全性质。
search-failed = 无法启动搜索。请刷新页面后重试，或在命令行运行“raft-workshop search”。
rule-show-breaks = 看看会出什么问题：去掉“{ $rule }”
rule-without = 去掉“{ $rule }”
rules-liveness = 活性
rules-liveness-about = 集群迟早会选出领导者（§5.2）。

## A walkthrough of a failure, and of the same schedule with the rule

walkthrough-label = 重放搜索结果
walkthrough-searching = 正在搜索最短的故障过程……
walkthrough-without =
    { $count ->
        [1] 去掉规则“{ $rules }”
       *[other] 去掉这些规则：{ $rules }
    }
walkthrough-with =
    { $count ->
        [1] 同样的过程，恢复规则“{ $rules }”
       *[other] 同样的过程，恢复这些规则：{ $rules }
    }
walkthrough-place =
    { $at ->
        [0] 共 { $count } 步
       *[other] 第 { $at } 步，共 { $count } 步
    }
walkthrough-next = 下一步
walkthrough-restore = 恢复规则后重放
walkthrough-leave = 返回你的运行
walkthrough-details = 链接和脚本
walkthrough-link = 从头开始的链接：
walkthrough-left = 当前时刻不是重放中的步骤。
walkthrough-would-act = 被去掉的规则本应在这里起作用：“{ $statement }”
walkthrough-acts = 规则在这里起作用。{ $statement }
walkthrough-survives = 因此 { $server } 的任期、投票和日志在这次崩溃后仍然保留。
walkthrough-drops = 在这个过程中，网络会丢失一些消息。
walkthrough-late = 来自 { $from } 的一条延迟的旧消息到达了。
walkthrough-reached = 已达到目标。
walkthrough-lost-election = 任期 { $term } 先后出现了两个领导者：{ $first } 和 { $second }。它们可能在同一索引存入不同的写入，而日志看起来仍然匹配。
walkthrough-lost-write = 写入“{ $value }”已提交，绝不能丢失。但新领导者 { $leader } 没有它。
walkthrough-lost-entry = 条目 { $index } 已提交，绝不能丢失。但新领导者 { $leader } 没有它。
walkthrough-lost-members = 各服务器对成员组成的认识不一致。一个多数派提交了任期 { $term } 的条目 { $index }，另一个多数派却选出了 { $leader }；它没有这个条目。
walkthrough-heals = 网络恢复。
walkthrough-returns = { $server } 恢复运行。
walkthrough-writes = 客户端写入“{ $value }”。
walkthrough-erased-write = 已提交的写入“{ $value }”丢失了：{ $leader } 把它从各跟随者的日志中抹去了。
walkthrough-erased-entry = 已提交的条目 { $index } 丢失了：{ $leader } 把它从各跟随者的日志中抹去了。
walkthrough-erased-members = { $leader } 已从其配置内的所有日志中抹去已提交的条目 { $index }。该条目只留在配置之外的 { $servers } 上。
walkthrough-lost-state = { $first } 和 { $second } 在索引 { $index } 执行了不同的命令，它们的数据副本不再一致。
walkthrough-lost-once = 客户端只想执行一次命令，{ $server } 却执行了两次。如果这是一笔付款，客户端就付了两次。
walkthrough-lost-read = 客户端已被告知“{ $value }”保存成功，之后的读取却由尚未应用它的服务器回答。这次写入仿佛消失了。
walkthrough-lost-liveness = 每个任期里各服务器都同时超时，并各自投票给自己。领导者永远选不出来，集群无法接受任何写入。
walkthrough-saved = 这一次，安全性成立。
walkthrough-saved-election = 这一次，没有哪个任期出现两个领导者。
walkthrough-saved-entry = 这一次，没有已提交的条目丢失。
walkthrough-saved-uncommitted = 这一次，被覆盖的条目从未提交。Raft 对它没有任何承诺，所以丢失它并无害处。
walkthrough-saved-state = 这一次，各服务器没有执行不同的命令。
walkthrough-saved-once = 这一次，命令只执行了一次。
walkthrough-saved-read = 这一次，服务器在确认自己的数据是最新的之前，不会回答读请求。
walkthrough-saved-liveness = 这一次，一台服务器先于其他服务器超时，并赢得了选票。

## The search that starts when a user who plays a server deviates from Raft

lookahead-title = { $server } 的回复会破坏安全性吗？
lookahead-goes-on = 正在搜索…已探索 { $states } 个状态。
lookahead-nothing = 从当前局面出发，{ $depth } 步之内不会。但 Raft 假定服务器是诚实的：换一个局面，一次撒谎就可能破坏安全性。
lookahead-harm = 会：再过 { $events } 个事件，“{ $property }”就可能被违反。
lookahead-bounds = 一步是指一次消息投递、一次选举、领导者与一台服务器的一次交互，或一个客户端请求。搜索最多涵盖 { $terms } 个新任期、{ $requests } 个请求和 { $most } 个状态。
lookahead-show = 显示反例
lookahead-unsearched = 此集群的状态太大，无法搜索。

## The bar for a script that is played line by line

script-title = 脚本
script-place = 第 { $at } 行，共 { $count } 行
script-next = 下一行：
script-end = 脚本已结束。
script-leave = 关闭脚本

## Branches

run-name = 运行 { $number }
branch-name = 分支 { $number }
branches-title = 分支
branches-help = 回到过去并执行不同的操作，就会产生新的分支。选择一个分支即可切换过去。
branches-run = { $events } 个事件，截至 { $until }
branches-goes-on = 从另一次运行的某个状态继续。
branches-branch = 在 { $at } 从“{ $from }”分出。{ $first }共 { $events } 个事件，截至 { $until }
branches-last = 恢复上次会话
branches-not-replayed = { $events } 个事件。打开此分支需要一点时间。
branches-nothing-done = 此后没有发生任何事件。
branches-gone = 已删除的分支
branches-here = 不能删除当前分支。
branches-name = “{ $name }”的名称
branches-rename = 重命名“{ $name }”
branches-delete = 删除“{ $name }”
