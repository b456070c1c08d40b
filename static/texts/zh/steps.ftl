### The step inspector and the narration line.

## The narration line. Everything up to the first colon or period is bold.

narration-leader-down = 领导者 { $server } 崩溃：不再有心跳重置选举计时器。
narration-write-in-doubt = 领导者 { $server } 崩溃：客户端收不到回复，无法知道写入是否会保留。
narration-restarted = { $server } 重启为跟随者：任期、投票和日志会持久化，角色不会。
narration-rejoined = 原领导者 { $server } 现在跟随 { $leader }：它采用更高的{ $commit ->
        [learned] 任期 { $term }，并重新得知提交进度
       *[unchanged] 任期 { $term }
    }。
narration-partitioned = 网络发生分区：只有多数派才能选出领导者或提交。
narration-splitting = 人为制造选票瓜分：模拟器同时触发超时，并{ $delays ->
        [held] 暂扣发给 { $held } 的请求
       *[ordered] 安排请求的顺序
    }。
narration-needed =
    { $set ->
        [only] 所需的 { $needed } 票（共 { $members } 票）
       *[other] C-old 和 C-new 各自的多数票
    }
narration-voters =
    { $set ->
        [old] 个投票成员（C-old）
        [new] 个投票成员（C-new）
       *[only] 个投票成员
    }
narration-of-set =
    { $set ->
        [old] （C-old）
        [new] （C-new）
        [only] { "" }
       *[both] （C-old 和 C-new 两者）
    }
narration-split-vote =
    选票瓜分 { $tally }：{ $reply ->
        [vote] 即使算上 { $voter } 投给 { $server } 的票，也没有
        [denial] { $voter } 拒绝 { $server } 之后，没有
       *[none] 没有
    }候选人能获得{ $cause ->
        [rivals] { narration-needed }
        [unreachable] { narration-needed }，因为联系不上 { $servers }
       *[held] { narration-needed }，因为发给 { $servers } 的请求被暂扣
    }。{ $timeouts ->
        [fixed] 超时时间相同时，平局很可能重演。
        [narrow] 每台服务器的选举超时都是 { $timeout }，所以它们往往同时超时。
       *[random] 随机超时决定谁先重试。
    }
narration-no-leader = 目前没有领导者。谁先超时，谁就发起选举。
narration-paused = 领导者 { $server } 已暂停：它不再发送心跳，其他服务器可以选出新的领导者。
narration-too-few-up = 无法选出领导者：{ $members } { narration-voters }中有 { $have } 个在运行，而多数派仍然需要 { $needed } 个。
narration-no-side = 无法选出领导者：分区的任何一侧都没有正常运行的多数派{ narration-of-set }。
narration-cut-links = 无法选出领导者：链路中断，没有服务器能与多数派{ narration-of-set }双向通信。
narration-no-candidate = 无法选出领导者：每台服务器或在自己的配置中凑不齐多数派，或日志过旧，或没有投票权。
narration-election = 选举进行中：{ $servers } 正在请求投票，当选要获得{ narration-needed }。
narration-pre-vote = 预投票进行中：{ $servers } 要先获得{ narration-needed }的承诺，才能发起选举。
narration-leads = { $server } 是任期 { $term } 的领导者。它的心跳使跟随者不会超时。
narration-leads-some =
    { $server } 是任期 { $term } 的领导者。它能联系上 { $set ->
        [only] { $members } { narration-voters }中的 { $have } 个，任意 { $needed } 个就足以提交
       *[other] C-old 和 C-new 各自的多数派，足以提交
    }。
narration-keeps-retrying = 对其余成员，它会不断重试。
narration-leads-alone = { $server } 是任期 { $term } 的领导者。它是唯一的投票成员，自己就是多数派。
narration-replicating = { $server } 正在复制索引 { $index }：{ $set ->
        [only] 多数派
       *[other] C-old 和 C-new 各自的多数派
    }存下之后就会提交。
narration-cut-off = 领导者 { $server } 联系不上多数派{ narration-of-set }：它仍接受命令，但无法提交。
narration-cut-off-read = 领导者 { $server } 无法回答读请求：没有多数派{ narration-of-set }确认它仍是领导者，它的数据可能已过期。
narration-unanswered = 领导者 { $server } 无法提交：它收到的回复{ narration-of-set }太少。它的心跳仍能送达，所以这些跟随者不会发起选举。
narration-all-cut-off = 领导者 { $server } 联系不上多数派{ narration-of-set }：它无法提交新命令，其他服务器也无法当选。
narration-outdated = { $server } 仍以领导者自居：它还不知道任期 { $term } 已经开始。
narration-two-leaders = { $server } 是任期 { $term } 的领导者。{ $other } 并不知情，仍以任期 { $old } 的领导者自居。
narration-still-leads = { $other } 仍自认为是任期 { $old } 的领导者。
narration-vacancy = 此前 { $ms } 毫秒没有领导者。
narration-write-survived = 写入的“{ $value }”保留了下来：只有存有它的服务器才能当选。
narration-no-op = 它追加可选的空操作条目（∅），以提交之前的条目。
narration-waits-for-disk = 回复要等磁盘写入完成：确认过的内容在崩溃后也不能丢失。
narration-lacks-write = 因此它也缺少已提交的写入“{ $value }”。
narration-survived-committed = “{ $value }”保留了下来，且仍是已提交的：多数派已存储它。领导者 { $server } 只能随自己的下一个条目把它标为已提交。
narration-survived-uncommitted = 到“{ $value }”为止的日志不会丢失。领导者 { $server } 只能随本任期的条目一起提交“{ $value }”。
narration-ms = { $fixed ->
        [yes] { $min } ms
       *[no] { $min }–{ $max } ms
    }
narration-short-timeout = 选举超时对这个网络来说太短：选票往返需要 { $trip }，而候选人只等待 { $timeout }。
narration-stall-loss = 没有消息能送达：网络丢弃了全部消息。
narration-stall-read = 领导者 { $server } 还不能回复读请求：它必须先提交一个本任期的条目。
narration-stall-earlier-term = 领导者 { $server } 不能把索引 { $index } 标为已提交：它必须先提交一个本任期的条目。
narration-stall-old-leader = 请求卡在旧领导者 { $other } 上：只有 { $server } 能联系上多数派。
narration-stall-paused = { $server } 是任期 { $term } 的领导者。请求卡在已暂停的 { $other } 上。
narration-stall-follower = 读取卡在 { $other } 上：它无法与领导者 { $server } 双向通信。
narration-stall-joining = { $other } 无法追上日志：领导者 { $server } 收不到它的回复。
narration-stall-transfer = { $server } 无法转移领导权：{ $other } 收不到它的消息。
narration-stall-leftover = { $other } 在索引 { $index } 留有未提交的条目：领导者 { $server } 还没有条目可以覆盖它。
narration-stall-abandoned = { $server } 是任期 { $term } 的领导者。{ $other } 未能加入，因为那次成员变更已被放弃。
narration-remedy-request = 请发送一个客户端请求。
narration-remedy-heal = 请恢复网络。
narration-remedy-request-and-heal = 请先发送客户端请求，再恢复网络。
narration-remedy-restart = 请重启 { $servers }。
narration-remedy-resume = 请恢复 { $servers }。
narration-remedy-add = 请重新添加 { $server }。
narration-remedy-wipe = 请清空它的磁盘。
narration-remedy-loss = 请降低丢包率。
narration-timeouts = { $cause ->
        [timer] { $servers } 超时，发起任期 { $term } 的选举：它们没有收到领导者的消息。
        [loss] { $servers } 超时，发起任期 { $term } 的选举：领导者 { $leader } 发给它们的心跳丢失了。
       *[message] { $servers } 发起任期 { $term } 的选举：各自投票给自己并请求选票。
    }
narration-pre-votes = { $servers } 发起任期 { $term } 的预投票：预投票不会改变任何服务器的任期。
narration-defeated = { $server } 在任期 { $term } 的选举中落败。
narration-caught-up = { $servers } 已追上进度。
narration-stores-configuration = { $server } 追加{ $values }：配置一写入日志就生效。
narration-members-committed = 成员变更已完成：{ $count ->
        [0] 现在只有 { $voters } 有投票权
       *[other] { $servers } 现在有投票权
    }，多数派是 { $members } 台中的 { $needed } 台。
narration-committed-everywhere = 全部 { $count } 台服务器现在都知道{ $values }已提交：{ $server } 从领导者的消息中得知。
narration-overwrites =
    { $servers } { $committed ->
        [yes] 在索引 { $index } 处用{ $new }覆盖{ $old }：一个已提交的条目丢失了
       *[no] 用{ $new }覆盖未提交的{ $old }：以领导者的日志为准
    }。

## The inspector's tabs

step-inspector = 检查器
step-tab = 当前步骤
step-tab-clients = 客户端
step-details = 详情
step-empty = 点击“单步”查看服务器所做的检查。点击日志条目，了解它是否会丢失。
step-in-flight = 传输中
step-not-delivered = 投递这条消息，查看 { $server } 如何处理。
step-own-rule = 这是本模拟器自己的规则。在论文中，服务器会采纳任何回复中更新的任期。
step-forced-election = 强制发起的选举不受领导者粘性限制，因此该请求不会被忽略。
step-past-the-cut = 链路中断时，这条消息已经走过一半路程，所以仍会到达。

## What caused a step

step-reply-name = { $name } 回复
step-election-timeout = { $server }：选举超时
step-heartbeat-timer = { $server }：心跳计时器
step-retry-timer = { $server }：重试计时器
step-quorum-timer = { $server }：法定人数检查
step-transfer-timer = { $server }：领导权转移超时
step-request = 客户端 → { $server }：命令
step-read = 客户端 → { $server }：读取
step-disk = { $server }：磁盘写入完成

## Checks

step-check-delivered = 消息送达
step-check-lost = 消息丢失
step-check-follows-raft = 服务器遵循 Raft
step-check-deviates = 服务器偏离 Raft
step-check-term = 任期未过期
step-check-higher-term = 任期更高
step-check-stale-term = 任期已过期
step-check-future-term = 该任期尚未开始
step-check-begun-term = 该任期已经开始
step-check-not-voted = 本任期未投给别人
step-check-voted = 本任期已投过票
step-check-up-to-date = 候选人的日志足够新
step-check-behind = 候选人的日志落后
step-check-no-leader = 没有活跃的领导者
step-check-active-leader = 领导者可能仍然活跃
step-check-candidate = 选举仍在进行
step-check-election-over = 已不再收集选票
step-check-granted = 获得选票
step-check-denied = 投票被拒绝
step-check-elected = 获得多数票
step-check-too-few-votes = 未获得多数票
step-check-not-leader = 接收方不是领导者
step-check-leads-itself = 接收方自己是领导者
step-check-log-matches = prevLogIndex 处日志一致
step-check-log-differs = prevLogIndex 处日志不一致
step-check-no-conflict = 没有冲突的条目
step-check-conflict = 索引 { $index } 处有冲突
step-check-new-entries = 有新条目
step-check-no-new-entries = 没有新条目
step-check-leader-commit = 领导者的提交索引更大
step-check-nothing-to-apply = 没有新的可应用条目
step-check-leader = 是领导者
step-check-does-not-lead = 不是领导者
step-check-stepped-down = 已不再是领导者
step-check-relevant = 回复仍然有效
step-check-outdated = 消息已过时
step-check-success = 跟随者已接受
step-check-rejected = 跟随者已拒绝
step-check-replicated = 多数派已存储
step-check-too-few-replicas = 多数派尚未确认
step-check-current-term = 条目属于当前任期
step-check-earlier-term = 条目来自之前的任期
step-check-chunk = 分块顺序正确
step-check-chunk-missing = 分块顺序错误
step-check-snapshot = 快照已完整
step-check-partial-snapshot = 快照尚不完整
step-check-voter = 是投票成员
step-check-non-voter = 不是投票成员
step-check-timer = 选举计时器已超时
step-check-replied = 没有需要重试的请求
step-check-replies-missing = 还有服务器未回复
step-check-confirmed = 领导权已确认
step-check-unconfirmed = 领导权未确认
step-check-no-transfer = 没有在转移领导权
step-check-transferring = 正在转移领导权
step-check-transferred = 目标及时接任
step-check-not-transferred = 目标未能及时接任
step-check-available = 服务器有响应
step-check-unavailable = 服务器没有响应
step-check-new-command = 命令尚未应用
step-check-duplicate = 命令是重复的
step-check-knows-leader = 知道领导者
step-check-knows-no-leader = 不知道领导者
step-check-term-committed = 本任期已有提交
step-check-term-uncommitted = 本任期尚无提交
step-check-applied = 已应用到读索引
step-check-not-applied = 尚未应用到读索引
step-check-durable = 数据已落盘
step-check-not-durable = 数据未落盘
step-check-keeps-role = 在新任期中保留原角色
step-passed = 通过
step-failed = 未通过
step-unmet = 结果
step-bypassed = 未执行

## The values of a check

step-value-new-term = { $theirs } > { $ours }，进入任期 { $theirs }
step-value-last-term = 最后任期 { $comparison }
step-value-last-index = 任期相同，最后索引 { $comparison }
step-value-log-start = 日志起点
step-value-in-snapshot = 索引 { $index } 在快照中
step-value-no-entry = 索引 { $index } 没有条目
step-value-entry-term = 索引 { $index }：任期 { $comparison }
step-value-deletes = 从索引 { $index }（任期 { $term }）起删除
step-value-appends = 在索引 { $index } 追加 { $values }
step-value-stored = 已存有
step-value-count = { $have }/{ $members }，需要 { $needed }
step-value-replicas = 索引 { $index }：{ $tally }
step-value-leader = 领导者是 { $leader }
step-value-lease = 租约可能仍有效
step-value-lease-until = 租约到 { $ms } ms
step-value-waited = 经过 { $ms } ms
step-value-false-match = 索引 { $index }：确认不属实
step-value-forced = 强制触发
step-value-overridden = 人为指定
step-value-disabled = { $values }（未执行）
step-value-missing = 等待 { $servers }
step-value-loss =
    { $loss ->
        [chance] 随机丢包
        [partition] 网络分区
        [crash] { $server } 已崩溃
       *[dropped] 被丢弃
    }

## The result of a step

step-result-reply = 回复：{ $fields }
step-result-sends = 向 { $servers } 发送 { $name }
step-result-waits = 消息等待磁盘写入
step-result-role =
    { $role ->
        [leader] 成为领导者
        [candidate] 成为候选人
        [pre-candidate] 发起预投票
       *[follower] 退为跟随者
    }
step-result-client = 回复客户端
step-result-likewise = { $first } · { $servers } 同样如此
step-result-skips = 跳过索引 { $index } 的重复命令
step-result-no-op = 追加空操作条目
step-timer-reset = 选举计时器已重置
step-timer-kept = 选举计时器未重置
step-timer-started = 选举计时器已启动
step-result-redirects = 把客户端重定向到 { $leader }
step-result-retry = 客户端需要重试
step-result-ignored = 消息被忽略
step-result-lost = { $server } 不会收到这条消息
step-result-nothing = 不发送任何消息

## Client requests

step-clients-empty = 暂无客户端请求。
step-client-write = 写入“{ $value }”
step-client-read = 读取
step-client-pending =
    { $index ->
        [0] 等待中
       *[other] 等待中，索引 { $index }
    }
step-client-will-retry = 等待重试
step-client-committed = 已提交
step-client-returned =
    { $holds ->
        [nothing] 返回空结果
       *[something] 返回{ $values }
    }
step-client-stale = { step-client-returned }（已过期）
step-client-duration = { $state }，用时 { $ms } ms
step-client-rejected = 被拒绝
step-client-unanswered = 没有回复，结果未知
step-fate-committed = 实际已在索引 { $index } 提交
step-fate-never-appended = 实际从未追加到任何日志
step-fate-lost = 实际已丢失，不会再被提交
step-fate-superseded = 实际未提交：已提交的是与之冲突的条目
step-fate-undecided = 实际尚未提交

## Whether a log entry is safe

entry-name = 索引 { $index } 的“{ $value }”
entry-replicas = { $set ->
        [old] C-old 的
        [new] C-new 的
       *[only] 集群
    } { $members } 台服务器中的 { $have } 台
entry-safe = { entry-name }不会丢失：它已提交，因此今后的每个领导者都会有它。
entry-safe-uncommitted = { entry-name }不会丢失：虽然还没有领导者提交它，但缺少它的服务器无法赢得选举。
entry-lost = { entry-name }已丢失：今后的每个领导者在索引 { $conflict } 都是另一个条目，因此它永远不会被提交。
entry-leader-lacks = { entry-name }仍可能丢失：领导者 { $server } 没有它，其下一次写入会在所到达的每台服务器上删除它。
entry-leader-conflicts = { entry-name }仍可能丢失：领导者 { $server } 有一个冲突的条目，会在所到达的每台服务器上取代它。
entry-outvoted = { entry-name }仍可能丢失：{ $server } 没有它，却{ $when ->
        [later] 可能在所需服务器恢复运行或连通后，
       *[now] 可能
    }{ $count ->
        [0] 凭自己的一票
       *[other] 凭 { $servers } 的选票
    }赢得选举。
entry-unwritten = { entry-name }仍可能丢失：只有{ entry-replicas }已将它写入磁盘，其余副本会在崩溃时消失。
entry-unprotected = { entry-name }或许仍会丢失：关闭了安全规则或有服务器行为异常时，Raft 不作任何保证。
entry-committed-unprotected = { entry-name }已提交，但不受保护：关闭规则或服务器行为异常使 Raft 的保证失效。
entry-unproven = { entry-name }或许仍会丢失：它存于{ entry-replicas }，但还不能排除出现缺少它的领导者。
entry-too-few = { entry-name }或许仍会丢失：它存于{ entry-replicas }，而多数派需要 { $needed } 台。
entry-title = “{ $value }”会丢失吗？索引 { $index }，任期 { $term }
entry-on-majority = 已写入多数派的磁盘
entry-on-minority = 未写入多数派的磁盘
entry-committed = { $count ->
        [0] 已提交，但目前没有服务器知道
       *[other] 已提交，知道的服务器有
    }
entry-uncommitted = 未提交
entry-no-rival = 缺少它的服务器无法当选
entry-rival = 缺少它的服务器可以当选
entry-leader = 领导者没有它
entry-conflict = 今后的每个领导者都有与它冲突的条目
entry-no-guarantee = 今后的领导者可能没有它
entry-needs-replicas = 领导者必须先把它复制到多数派
entry-needs-replies = 多数派确认后，领导者才会提交它
entry-needs-newer = 持有它的领导者必须先提交一个自己任期的条目

## A replay of a search result

notice-replay-fixed = 重放无法更改。请逐步查看，或返回你的运行。
notice-replay-over = 重放已结束。请后退，或返回你的运行。
