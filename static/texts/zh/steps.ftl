### The step inspector and the narration line.

## The narration line. Everything up to the first colon or period is bold.

narration-leader-down = 领导者 { $server } 崩溃：它不再发送心跳来重置跟随者的选举计时器。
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
narration-split-vote = 选票瓜分 { $tally }：没有候选人能在任期 { $term } 获得{ narration-needed }。超时后将重新选举。
narration-no-leader = 目前没有领导者。选举计时器最先超时的服务器将发起选举。
narration-paused = 领导者 { $server } 已暂停：它不再发送心跳，其他服务器可以选出新的领导者。
narration-too-few-up = 无法选出领导者：{ $members } { narration-voters }中有 { $have } 个在运行，而多数派需要 { $needed } 个。
narration-no-side = 无法选出领导者：分区的任何一侧都没有正常运行的多数派。
narration-cut-links = 无法选出领导者：链路中断，没有服务器能与多数派双向通信。
narration-no-candidate = 无法选出领导者：能联系上多数派的服务器，要么日志过旧，要么不是投票成员。
narration-election = 选举进行中：{ $servers } 正在请求投票，当选要获得{ narration-needed }。
narration-leads = { $server } 是任期 { $term } 的领导者。它的心跳使跟随者的选举计时器不会超时。
narration-leads-some = { $server } 是任期 { $term } 的领导者。它能联系上 { $members } { narration-voters }中的 { $have } 个，足以提交。
narration-leads-alone = { $server } 是任期 { $term } 的领导者。它是唯一的投票成员，自己就是多数派。
narration-replicating = { $server } 正在复制索引 { $index }：多数派存下之后就会提交。
narration-cut-off = 领导者 { $server } 联系不上多数派：它仍接受命令，但无法提交。
narration-all-cut-off = 领导者 { $server } 联系不上多数派：它无法提交新命令，其他服务器也无法当选。
narration-outdated = { $server } 仍以领导者自居：它还不知道任期 { $term } 已经开始。
narration-two-leaders = { $server } 是任期 { $term } 的领导者。{ $other } 还不知道这个任期，仍以任期 { $old } 的领导者自居。
narration-timeouts = { $servers } 发起任期 { $term } 的选举：投票给自己并请求投票。
narration-pre-votes = { $servers } 发起任期 { $term } 的预投票：预投票不会改变任何服务器的任期。
narration-elected = { $server } 当选任期 { $term } 的领导者。
narration-steps-down =
    { $term ->
        [0] 领导者 { $server } 退为跟随者。
       *[other] 领导者 { $server } 看到任期 { $term }，退为跟随者：任何服务器见到更高的任期都会成为跟随者。
    }
narration-commits =
    { $server } 提交{ $applied ->
        [0] 日志
       *[other] “{ $values }”
    }，直到索引 { $index }：多数派已完成复制。
narration-committed-everywhere = 全部 { $count } 台服务器都已提交“{ $values }”：每个跟随者都得知了领导者的 commitIndex。
narration-holds-back = { $server } 不提交索引 { $index }：该条目来自之前的任期。
narration-overwrites =
    { $servers } 在索引 { $index } 处用“{ $new }”覆盖“{ $old }”：{ $committed ->
        [yes] 一个已提交的条目丢失了
       *[no] “{ $old }”没有被提交
    }。

## The inspector's tabs

step-inspector = 检查器
step-tab = 当前步骤
step-tab-clients = 客户端
step-empty = 点击“单步”，查看服务器对每条消息或每次超时所做的检查。
step-in-flight = 传输中
step-not-delivered = 投递这条消息，查看 { $server } 如何处理。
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
step-check-follows-raft = 服务器遵循 Raft
step-check-term = 任期未过期
step-check-future-term = 该任期尚未开始
step-check-not-voted = 本任期未投给别人
step-check-up-to-date = 候选人的日志足够新
step-check-no-leader = 没有活跃的领导者
step-check-candidate = 选举仍在进行
step-check-granted = 获得选票
step-check-elected = 获得多数票
step-check-not-leader = 接收方不是领导者
step-check-log-matches = prevLogIndex 处日志一致
step-check-no-conflict = 没有冲突的条目
step-check-new-entries = 有新条目
step-check-leader-commit = 领导者的提交索引更大
step-check-leader = 是领导者
step-check-relevant = 回复仍然有效
step-check-success = 跟随者已接受
step-check-replicated = 多数派已存储
step-check-current-term = 条目属于当前任期
step-check-chunk = 分块顺序正确
step-check-snapshot = 快照已完整
step-check-voter = 是投票成员
step-check-timer = 选举计时器已超时
step-check-replied = 所有服务器都已回复
step-check-confirmed = 领导权已确认
step-check-no-transfer = 没有在转移领导权
step-check-transferred = 目标及时接任
step-check-available = 服务器有响应
step-check-new-command = 命令不是重复的
step-check-knows-leader = 知道领导者
step-check-term-committed = 本任期已有提交
step-check-applied = 已应用到读索引
step-check-durable = 数据已落盘
step-passed = 通过
step-failed = 未通过
step-unmet = 否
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
step-result-redirects = 把客户端重定向到 { $leader }
step-result-retry = 客户端需要重试
step-result-ignored = 消息被忽略
step-result-lost = { $server } 不会收到这条消息
step-result-nothing = 不发送任何消息

## Client requests

step-clients-empty = 暂无客户端请求。
step-clients-earlier = 另有 { $count } 个较早的请求仍在等待
step-client-write = 写入“{ $value }”
step-client-read = 读取
step-client-pending =
    { $index ->
        [0] 等待中
       *[other] 等待中，索引 { $index }
    }
step-client-committed = 已提交
step-client-returned =
    { $holds ->
        [nothing] 返回空结果
       *[something] 返回“{ $text }”
    }
step-client-stale = { step-client-returned }（已过期）
step-client-rejected = 被拒绝
step-client-unanswered = 没有回复，结果未知
