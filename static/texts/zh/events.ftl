### Explanations of events.
###
### A `tell-` text starts with who did what. The narration line shows everything up to the first
### colon or period in bold, so the reason comes after it.

## Safety violations

violation-two-leaders = { $first } 和 { $second } 都成了任期 { $term } 的领导者。
violation-leader-rewrote = 在任期 { $term } 当选的 { $leader } 覆盖了自己日志中索引 { $index } 处的条目。
violation-logs-differ = { $first } 和 { $second } 都存有索引 { $id }的条目，但两者到该条目为止的日志不同。
violation-leader-lacks = 任期 { $term } 的领导者 { $leader } 缺少索引 { $id }的条目，而该条目已在任期 { $committed } 提交。
violation-applied-differently = 在索引 { $index }，{ $first } 应用了任期 { $firstterm } 的条目，而 { $second } 应用了任期 { $secondterm } 的条目。
violation-applied-twice = { $server } 将客户端命令 { $session } 应用了两次，分别在索引 { $first } 和 { $second }。
violation-stale-read =
    { $server } 返回了过期数据，其中缺少“{ $value }”。而在读取开始之前，{ $other } 已经{ $how ->
        [read] 把它返回给另一个客户端
       *[write] 确认了这次写入
    }。

## A log entry's index and term. The text that uses it supplies the noun.

explanation-entry = { $index }（任期 { $term }）

## The history

explanation-title = 历史
explanation-empty = 暂无事件。
explanation-topic = 筛选事件
explanation-topic-all = 全部事件
explanation-topic-elections = 选举
explanation-topic-rejections = 拒绝
explanation-topic-commits = 提交
explanation-quiet = { explanation-heartbeats }，没有变化
explanation-heartbeats = { $heartbeats } 次心跳
explanation-folded = { $heartbeats } 次心跳 · 提交了 { $committed } 个条目
explanation-figure = 图 2
what-if-had = 如果它这样做了呢？
what-if-had-not = 如果它没这样做呢？
what-if-without = 新建分支并关闭“{ $rule }”
what-if-with = 新建分支并恢复“{ $rule }”
figure-stale = term { $theirs } < currentTerm { $ours }：拒绝
figure-begun = term { $theirs } = currentTerm { $ours }，该任期已开始：拒绝
figure-voted = votedFor = { $other }，不是 { $from }：拒绝投票
figure-log-term = lastLogTerm { $theirs } < { $ours }：拒绝投票
figure-log-index = lastLogIndex { $theirs } < { $ours }：拒绝投票
figure-gap = prevLogIndex { $index } 处没有条目：拒绝
figure-conflict = log[{ $index }].term = { $ours } ≠ prevLogTerm { $theirs }：拒绝
figure-timeout = 选举超时（{ $ms } ms）：发起选举
figure-grant = votedFor 为空或为 { $from }，且最后索引 { $theirs } ≥ { $ours }：投票
figure-votes = 票数 { $have } ≥ { $needed }：成为领导者
figure-votes-few = 票数 { $have } < { $needed }：继续等待
figure-newer-term = term { $theirs } > currentTerm { $ours }：currentTerm = { $theirs }
figure-append = log[{ $index }].term = prevLogTerm { $theirs }：追加
figure-delete = log[{ $index }].term = { $ours } ≠ { $theirs }：删除该条目及其后的所有条目
figure-commit = { $all } 台中有 { $have } 台 matchIndex ≥ { $index }，log[{ $index }].term = currentTerm { $theirs }：提交
figure-no-commit = 条目的任期 { $theirs } ≠ currentTerm { $ours }：不提交
figure-follow-commit = leaderCommit { $theirs } > commitIndex { $ours }：commitIndex = { $index }
figure-back-up = success = false：nextIndex = { $index }
figure-disabled = { $condition }（规则已关闭）

## Elections

event-timeout-cause = { $cause ->
        [loss] 领导者 { $leader } 发给它的心跳丢失了
       *[timer] 它没有收到领导者的消息
    }
event-campaigns = { $server } 超时，发起任期 { $term } 的选举：{ event-timeout-cause }。
event-campaigns-untimed = { $server } 超时，发起任期 { $term } 的选举：它投票给自己并请求投票。
event-campaigns-again = { $server } 超时，在任期 { $term } 重新竞选：它没有收到有人当选的消息。
event-campaigns-alone = { $server } 当选任期 { $term } 的领导者：它自己的一票就是多数。
event-retry-votes = { $server } 重发 RequestVote：尚未收到 { $silent } 的回复。
event-retry-pre-votes = { $server } 重发 PreVote：尚未收到 { $silent } 的回复。
event-retry-nobody = { $server } 此刻没有需要重发的消息。
event-starts-pre-vote = { $server } 超时，发起任期 { $term } 的预投票：{ event-timeout-cause }。
event-starts-pre-vote-untimed = { $server } 超时，发起任期 { $term } 的预投票：确认能当选之前，它不增加任期。
event-repeats-pre-vote = { $server } 再次发起任期 { $term } 的预投票：它在超时前没有获得多数票。
event-pre-votes =
    { $subjects ->
        [several] { $server } 同意 { $candidate } 在任期 { $term } 的预投票：它们没有活跃的领导者，且 { $candidate } 的日志足够新。
       *[single] { $server } 同意 { $candidate } 在任期 { $term } 的预投票：它没有活跃的领导者，且 { $candidate } 的日志足够新。
    }
event-rejects-leader-alive =
    { $subjects ->
        [several] { $server } 拒绝 { $from } 的预投票：它们刚收到过领导者 { $leader } 的消息。
       *[single] { $server } 拒绝 { $from } 的预投票：{ $leads ->
            [yes] 它自己就是领导者
           *[no] 它刚收到过领导者 { $leader } 的消息
        }。
    }
event-sticks-to-leader =
    { $subjects ->
        [several] { $server } 忽略 { $from } 在任期 { $term } 的 RequestVote 请求：它们刚收到过领导者 { $leader } 的消息。
       *[single] { $server } 忽略 { $from } 在任期 { $term } 的{ message-kind }：{ $leads ->
            [yes] 它自己就是领导者
           *[no] 它刚收到过领导者 { $leader } 的消息
        }。
    }{ $kind ->
        [request-vote] 领导者粘性是“采用更高任期”规则的例外。
       *[other] 这是任期规则的例外。
    }
event-request-early = { $server } 暂不支持 { $from }：请求是手动投递的，比网络更快，所以领导者 { $leader } 看起来仍然活跃。
event-whose-pre-vote = { $voter } 的预投票
event-counts-pre-vote = { $server } 收到 { event-whose-pre-vote }：现有 { $votes } 票，需要 { $majority } 票。
event-counts-pre-vote-joint = { $server } 收到 { event-whose-pre-vote }：C-old 中有 { $votes } 票（需要 { $majority }），C-new 中有 { $newvotes } 票（需要 { $newmajority }）。
event-campaigns-pre-voted = { $server } 发起任期 { $term } 的选举：加上 { $voter } 的预投票，它已获得多数。
event-campaigns-requested = { $server } 发起任期 { $term } 的选举：{ $leader } 发来 TimeoutNow 以转移领导权。
event-votes = { $server } 投票给 { $candidate }：在任期 { $term }，唯一的一票投给第一个日志不比自己旧的候选人。
event-votes-remembered =
    { $subjects ->
        [several] { $server } 投票给 { $candidate }：它们没有任期 { $term } 的投票记录，且 { $candidate } 的日志足够新。
       *[single] { $server } 投票给 { $candidate }：它没有任期 { $term } 的投票记录，且 { $candidate } 的日志足够新。
    }
event-votes-later-term = { $server } 投票给 { $candidate }：最后一条的任期大者更新，{ $candidate } 的是 { $theirs }，它自己的是 { $ours }。
event-votes-again = { $server } 再次确认投票给 { $candidate }：请求再次到达，而它在任期 { $term } 已经投给了 { $candidate }。
event-rejects-stale = { $server } 拒绝 { $from } 的请求：任期 { $theirs } 已过期，处于任期 { $ours } 的服务器拒绝一切更早任期的请求。
event-rejects-begun = { $server } 拒绝 { $from } 的预投票：任期 { $ours } 已经开始。
event-rejects-behind = { $server } 拒绝 { $from } 的预投票：请求中的日志不够新。
event-rejects-voted = { $server } 拒绝投票给 { $from }：在任期 { $term } 已经投给了 { $other }，而每个任期只能投一票。
event-rejects-campaigns = { $server } 拒绝投票给 { $from }：候选人总是投给自己，任期 { $term } 的票已经用掉。
event-rejects-shorter = { $server } 拒绝投票给 { $from }：它的日志比对方的新。最后任期相同时比较长度（{ $ours } > { $theirs }）。
event-rejects-older = { $server } 拒绝投票给 { $from }：{ $theirs ->
        [0] 服务器不会投给日志比自己旧的候选人，而 { $from } 的日志为空
       *[other] 它的日志比对方的新。先比较最后条目的任期（{ $ours } > { $theirs }），再比较长度
    }。
event-rejects-outdated = { $server } 拒绝投票给 { $from }：服务器不会投给日志比自己旧的候选人。
event-term-first = 先比较最后条目的任期，再比较长度。
event-whose-vote = { $voter } 的选票
event-counts = { $server } 收到 { event-whose-vote }：现有 { $votes } 票，需要 { $majority } 票。
event-counts-joint = { $server } 收到 { event-whose-vote }：C-old 中有 { $votes } 票（需要 { $majority }），C-new 中有 { $newvotes } 票（需要 { $newmajority }）。
event-counts-again = { $server } 再次收到 { $voter } 的选票：它只计一次，因此仍是 { $votes } 票，需要 { $majority } 票。
event-denied = { $server } 的{ $kind ->
        [promise] 预投票
       *[vote] 投票
    }请求被 { $voter } 拒绝：{ $why ->
        [behind] { $server } 的日志不够新
        [rival] 候选人把票投给自己
        [voted] 每个任期只能投一票，而 { $other } 的请求先到
        [leader] 领导者 { $other } 当时仍然活跃
        [lease] 领导者可能仍持有租约
        [stale] 请求的任期已过期
       *[unknown] 该回复没有遵循 Raft 的规则
    }。
event-wins = { $server } 当选任期 { $term } 的领导者：加上 { $voter } 的选票，它获得 { $members } 票中的 { $votes } 票，达到多数。
event-wins-joint = { $server } 当选任期 { $term } 的领导者：加上 { $voter } 的选票，它在 C-old（{ $votes } 票）和 C-new（{ $newvotes } 票）中都达到多数。
event-announces = { $server } 立即发送心跳：以免其他服务器发起新的选举。
event-opens = { $server } 在索引 { $id }追加一个空操作条目并开始复制。
event-adopts = { $server } 进入任期 { $term }：服务器一看到更高的任期就会采用，这个任期来自 { $from }。
event-steps-down =
    { $role ->
        [leader] 领导者 { $server }
        [candidate] 候选人 { $server }
       *[other] { $server }
    } 退为跟随者：任何服务器都要服从 { $from } { $via ->
        [reply] 回复
       *[request] 请求
    }中更高的任期 { $term }。
event-follows = { $server } 承认 { $leader } 是任期 { $term } 的领导者：跟随者从当选者发来的消息得知选举结果。
event-becomes-follower =
    { $role ->
        [leader] 领导者 { $server }
        [candidate] 候选人 { $server }
       *[other] { $server }
    } 退为跟随者：它必须跟随{ $role ->
        [leader] 更高任期 { $term } 的领导者
        [candidate] 任期 { $term } 的胜者
       *[other] 任期 { $term } 的领导者
    } { $leader }。

## Log replication

event-range =
    { $count ->
        [1] 索引 { $last }
       *[other] 索引 { $first }–{ $last }
    }
event-heartbeat = { $server } 发送心跳：以维持它在任期 { $term } 的领导权。
event-heartbeat-commit = { $server } 发送心跳：通知跟随者日志已提交到索引 { $index }。
event-heartbeat-entries = { $server } 发送任期 { $term } 的 AppendEntries：发给 { $lacking } 的带有条目，因为领导者会一直重发未确认的条目。
event-heartbeat-nobody = { $server } 不发送心跳：它是唯一的成员。
event-receives-heartbeat =
    { $subjects ->
        [several] { $server } 收到 { $leader } 的心跳：它们重置选举计时器。
       *[single] { $server } 收到 { $leader } 的心跳：它重置选举计时器。
    }
event-receives-last-heartbeat = { $server } 收到 { $leader } 的最后一条消息：它早已在传输中。此后 { $leader } 的心跳不会再重置它的选举计时器。
event-retry-entries = { $server } 重发条目：尚未收到 { $silent } 的确认，所以再次尝试。
event-takes = { $server } 在索引 { $index } 追加“{ $values }”：客户端要等{ $quorum ->
        [joint] 新旧两个配置各自的多数派
       *[single] 多数派
    }确认该条目。
event-takes-alone = { $server } 在索引 { $index } 追加客户端命令“{ $values }”。
event-sends-on = { $server } 把发送“{ $values }”的客户端重定向到它最后所知的领导者 { $leader }：只有领导者接受命令。
event-knows-no-leader = { $server } 拒绝请求“{ $values }”：它不知道领导者是谁，客户端需要重试。
event-rejects-write-during-transfer = { $server } 拒绝请求“{ $values }”：它正在转移领导权，客户端需要重试。
event-request-already-applied = { $server } 立即回复“{ $values }”：客户端 ID 和请求编号相同的命令已经应用过。
event-request-unanswered = { $server } 没有回复请求“{ $values }”。
event-client-retries = 客户端向 { $server } 重试“{ $values }”：{ $cause ->
        [rejected] 上一次尝试被拒绝
       *[timeout] 请求已超时
    }。请求编号仍是 { $session }。
event-takes-again = { $server } 在索引 { $index } 追加“{ $values }”：客户端没有收到成功的回复，于是重试了该命令。
event-client-sent-on = { $server } 把客户端的重试重定向到 { $leader }：只有领导者接受命令。
event-client-known = { $server } 直接回复重试而不再应用：客户端 ID 和请求编号相同的命令已经应用过。
event-rejects-client-during-transfer = { $server } 拒绝请求：它正在转移领导权。
event-client-no-leader = { $server } 拒绝请求：它不知道领导者是谁。
event-skips = { $server } 跳过索引 { $index } 的重复命令：重试带有相同的客户端 ID 和请求编号，因此只应用一次。
event-silent = { $server } 没有回复：客户端需要重试。
event-answers = { $server } 回复客户端：{ $values }已提交。
event-unanswered = 客户端没有收到 { $server } 的回复：它无法知道{ $values }是否会被提交。
event-writes =
    { $server } 在{ event-range } 追加{ $values }{ $before ->
        [unchecked] 。
        [0] ：跟随者的日志缺什么，领导者就发送什么。
       *[other] ：日志到索引 { $before } 为止都一致，领导者总是发送其后的条目。
    }
event-writes-rest = { $server } 在{ event-range } 追加{ $values }：请求中到索引 { $before } 为止的条目它已存有，因此跳过。
event-holds-already = { $server } 保持日志不变：它已经存有这些条目，而只有冲突才会删除条目。
event-keeps-extra = { $server } 跟随 { $leader }，但保留多出的 { $count } 个条目：只有与新条目冲突时才会截断日志。
event-removes = { $server } 用{ $values }覆盖{ event-range }：它自己任期 { $term } 的条目与领导者 { $leader } 的日志冲突。
event-removes-uncommitted = 旧条目从未被提交。
event-rejects-gap =
    { $subjects ->
        [several] { $server } 拒绝 { $from } 的 AppendEntries：它们在 prevLogIndex { $prev } 处没有条目，而日志不能有空洞。
       *[single] { $server } 拒绝 { $from } 的 AppendEntries：它在 prevLogIndex { $prev } 处没有条目，而日志不能有空洞。{ $ours ->
            [0] 它的日志为空。
           *[other] 它的日志只到索引 { $ours }。
        }
    }
event-rejects-conflict = { $server } 拒绝 { $from } 的 AppendEntries：前一个条目必须一致，但索引 { $index } 属于任期 { $ours }，而 prevLogTerm 是 { $theirs }。
event-replica =
    { $server } 得知 { $follower } 已复制到索引 { $match }：{ $more ->
        [yes] 这条回复所对应的请求不含后面的条目
        [committed] 这部分早已提交，并没有等待这条回复
        [unwritten] 提交需要多数派，而它自己的副本还没有写入磁盘
        [learner] 只有投票成员的副本才计入多数派
        [older] 只有当前任期的条目才能推进领导者的 commitIndex
        [joint] 现在提交需要 C-old 和 C-new 各自的多数派
       *[no] 领导者需要多数投票成员的确认
    }。
event-answer = { $server } 收到 { $follower } 的确认：其中没有确认新的条目。
event-backs-up = { $server } 从索引 { $next } 重试：{ $follower } 的日志不匹配，领导者会逐步回退，直到两份日志一致。
event-backs-up-far =
    { $server } 从索引 { $next } 重试：{ $hint ->
        [end] { $place ->
            [0] { $follower } 的日志为空
           *[other] { $follower } 的日志只到索引 { $place }
        }
       *[other] 它跳过冲突任期 { $term } 中只有 { $follower } 才有的条目
    }。
event-falls-back = { $server } 从索引 { $next } 重发：{ $follower } 缺少前面的条目，拒绝了流水线请求。
event-indexes = 索引 { $index }
event-applies =
    { $applied ->
        [0] { event-indexes } 处的条目
       *[other] { event-indexes } 处的条目（{ $values }）
    }
event-commits = { $server } 提交{ event-applies }：{ $follower } 的回复确认多数派已完成复制。
event-commits-misled = { $server } 提交{ event-applies }：收到 { $follower } 的回复后，它误以为多数派已完成复制。
event-commits-joint = { $server } 提交{ event-applies }：加上 { $follower }，C-old 和 C-new 的多数派都已完成复制。
event-commits-older = { $server } 提交{ event-applies }：加上 { $follower }，多数派已存有当前任期 { $term } 的索引 { $last }，之前的条目随之提交。
event-commits-own = { $server } 提交{ event-applies }：加上 { $follower }，多数派已存有。{ $server } 由此也得知之前的条目已经提交。
event-commits-alone = { $server } 提交{ event-applies }：算上它自己的副本已达到多数。
event-holds-back =
    { $server } 不提交索引 { $id }：{ $held ->
        [few] 半数服务器
       *[most] 多数派
    }已存有它，但这不足以防止之前任期的条目被覆盖。必须先提交一个任期 { $term } 的条目。
event-learns-commit = { $server } 应用{ event-applies }：跟随者得知领导者提交后才应用条目。
event-marks-committed = { $server } 将{ event-applies }标为已提交：{ $entries ->
        [configuration] 领导者已通告。配置在写入时就已生效
       *[other] 提交进度只能从领导者得知
    }。

## Reads (§8)

event-result =
    { $holds ->
        [nothing] 空结果
       *[something] { $values }
    }
event-reads = { $server } 收到读请求：回复之前，它先向多数派确认自己仍是领导者。
event-reads-alone = { $server } 收到读请求：它自己就是多数派，无需确认。
event-reads-later = { $server } 推迟读请求：它必须先提交一个本任期的条目，才知道哪些条目已提交。
event-reads-at-last = { $server } 继续处理推迟的读请求：它的 commitIndex 已是最新，接下来确认领导权。
event-read-sent-on = { $server } 把发起读取的客户端重定向到它最后所知的领导者 { $leader }：跟随者自己的数据可能已过期。
event-read-no-leader = { $server } 拒绝读请求：它不知道领导者是谁，客户端需要重试。
event-reads-here = { $server } 收到跟随者读请求：它向 { $leader } 询问读索引。
event-reads-unanswered = { $server } 没有回复读请求。
event-read-answered = { $server } 返回{ event-result }：多数派已确认它的领导权，因此不会漏掉新领导者的写入。
event-read-unanswered = 客户端没有收到 { $server } 对读请求的回复。
event-read-index-requested = { $server } 收到 { $follower } 的读索引请求：{ $check ->
        [none] 它不确认领导权就回复
        [lease] 它必须确认领导权或持有租约
       *[quorum] 它先确认领导权再回复
    }。
event-read-index-requested-early = { $server } 推迟 { $follower } 的读索引请求：它必须先提交一个本任期的条目。
event-index-received = { $server } 从 { $leader } 收到读索引 { $index }：日志应用到该索引后即可回复。
event-read-answered-here = { $server } 返回{ event-result }：它向领导者问到 commitIndex 并已应用到{ $check ->
        [none] 该位置
        [lease] 该位置，而领导者回答前必须确认领导权或持有租约
       *[quorum] 该位置，而领导者回答前必须先确认领导权
    }。
event-read-requested = { $server } 收到读请求。
event-reads-again = 客户端向 { $server } 重试读请求：{ $cause ->
        [rejected] 上一次尝试被拒绝
       *[timeout] 请求已超时
    }。
event-read-by-lease = { $server } 返回{ event-result }：它的租约到 { $until } ms 才到期，无需确认。
event-confirms =
    { $subjects ->
        [several] { $server } 确认 { $leader } 仍是它们的领导者。
       *[single] { $server } 确认 { $leader } 仍是它的领导者。
    }
event-confirmed = { $server } 收到 { $follower } 的确认：读请求要等到多数派确认其领导权。

## Membership changes (§6), snapshots (§7) and leadership transfer

event-members-requested =
    { $server } 收到成员变更请求：{ $count ->
        [0] 新成员为 { $members }
       *[other] 新成员为 { $members }，其中 { $joined } 从空日志开始
    }。
event-learner-requested =
    { $server } 收到请求，要{ $change ->
        [add] 把 { $target } 添加为学习者：它会接收日志，但不参与投票
        [remove] 移除学习者 { $target }
        [promote] 把 { $target } 提升为投票成员
       *[demote] 把 { $target } 降为学习者
    }。
event-learners =
    { $server } 追加一个{ $learners ->
        [none] 没有学习者
       *[other] 以 { $learners } 为学习者
    }的配置：投票成员不变，一个条目就够了。
event-catch-up = { $server } 先等 { $newcomers } 确认它的日志：新服务器追上进度后才有投票权，以免拖慢提交。
event-crashed-with-pending-change = { $server } 崩溃：添加 { $newcomers } 的请求还没写入日志，需要向下一任领导者重新提出。
event-catch-up-stalled = { $server } 放弃添加 { $newcomers }：追赶日志耗时过长。可以重新请求这次变更。
event-joins-side = { $newcomers } 加入分区中领导者 { $server } 所在的一侧：新服务器必须先收到领导者的日志。
event-catch-up-lost = { $server } 放弃添加 { $newcomers }：它已不是领导者。请向下一任领导者重新提出请求。
event-newcomer-deposes = 如果任期继续增长，{ $newcomer } 还会迫使下一任领导者退位：添加之前请先清空它的磁盘。
event-catch-up-ended = { $server } 取消成员变更：{ $newcomers } 不会获得投票权。
event-joint = { $server } 追加 C-old,new：此后每个决定都需要 { $old } 的多数派以及 { $new } 的多数派。
event-one-server = { $server } 把成员改为 { $old }：只相差一台服务器，因此新旧多数派必有交集。
event-joint-follows = { $server } 存入 C-old,new 后立即采用：每个决定都需要 { $old } 的多数派以及 { $new } 的多数派。
event-leaves-joint = { $server } 追加 C-new：C-old,new 已提交。现在的成员是 { $old }。
event-members-follow = { $server } 切换到 C-new：有投票权的是 { $old }。
event-members-received = { $server } 采用收到的配置：有投票权的是 { $old }。
event-members-back = { $server } 把成员恢复为 { $old }：较新的配置条目已被截断。
event-candidate-leaves = 候选人 { $server } 虽获得选票仍退为跟随者：它已不是投票成员。
event-leaves-cluster = { $server } 退位：C-new 已提交，而它不在其中。
event-not-a-voter = { $server } 忽略 { $from } 的{ message-kind }：它不是有投票权的成员。
event-lease-may-hold = { $server } 忽略 { $from }：它刚确认过的领导者可能仍持有租约。
event-takes-snapshot = { $server } 生成到索引 { $last } 为止的快照：它保存已应用的状态，并从自己的日志中丢弃这些条目。
event-sends-snapshot = { $server } 向 { $follower } 发送到索引 { $last } 为止的快照：接下来要发送的条目已被丢弃。
event-stores-chunk = { $server } 保存 { $leader } 的一个快照分块（到索引 { $last } 为止）：目前已收到 { $received } 个值。
event-installs = { $server } 用领导者到索引 { $last } 为止的快照替换自己的日志：它缺少的条目已被领导者丢弃。
event-installs-and-keeps = { $server } 安装到索引 { $last } 为止的快照：其后如有条目，它会保留。
event-snapshot-known = { $server } 不需要这些快照数据：它已经收到或应用过了。
event-next-chunk =
    { $received ->
        [0] { $server } 从头发送快照：{ $follower } 还没有任何分块。
       *[other] { $server } 发送下一个快照分块：{ $follower } 已接收到偏移 { $received } 处。
    }
event-chunk-missing = { $server } 拒绝 { $from } 的快照分块：分块只能按顺序保存，而它缺少前面的分块。
event-transfer = { $server } 开始把领导权转移给 { $target }：它停止接受命令，并等待 { $target } 的日志补齐。
event-transfer-now = { $server } 开始把领导权转移给 { $target }：它停止接受命令。
event-sends-timeout-now = { $server } 向 { $target } 发送 TimeoutNow：两者的日志已经一致。
event-transfer-ended = { $server } 中止领导权转移：{ $target } 没有及时接任。
event-loses-quorum = 领导者 { $server } 退位：它收不到多数派的回复，且开启了可选的法定人数检查。
event-keeps-quorum = { $server } 仍是领导者：多数派仍在回复。

## Late, duplicated and lost messages

message-kind =
    { $kind ->
        [request-vote] { " " }RequestVote 请求
        [vote] 选票
        [refusal] 拒绝回复
        [heartbeat] 心跳
        [entries] { " " }AppendEntries 请求
        [accepted] 回复
        [pre-vote] { " " }PreVote 请求
        [promise] 预投票
        [snapshot] { " " }InstallSnapshot 请求
        [timeout-now] { " " }TimeoutNow 消息
        [read-index] { " " }ReadIndex 消息
       *[rejected] 拒绝回复
    }
message-route = { $from } 发给 { $to } 的{ message-kind }
event-ignores-late = { $server } 忽略 { $from } 迟到的{ message-kind }
event-late-term = { event-ignores-late }：任期 { $theirs } 已过期，当前任期是 { $ours }。
event-late-pre-vote = { event-ignores-late }：任期 { $ours } 已经开始。
event-late-election =
    { event-ignores-late }：{ $role ->
        [leader] 它已经是领导者
        [follower] 它已不是候选人
        [candidate] 它的预投票已结束
       *[other] 那次选举已结束
    }。
event-late-leadership = { event-ignores-late }：它不是领导者。
event-late-match = { event-ignores-late }：已知两者的日志到索引 { $match } 都一致。
event-outdated-rejection =
    { event-ignores-late }：{ $index ->
        [0] 它回复的是之前任期的请求
       *[other] 索引 { $index } 被拒绝之后 nextIndex 已经变了
    }。
event-late-snapshot = { event-ignores-late }：该回复不会推进到索引 { $last } 为止的快照的传输。
event-late-read = { event-ignores-late }：那次读取已不需要这条消息。
event-late-read-index = { $server } 已有读索引：{ $from } 的回复是重复的，读取仍在等待日志应用到该索引。
event-stale-request = { $server } 忽略 { $from } 的回复：它不对应任期 { $term } 的任何请求，因此不能确认任何事。
event-leads-itself = { $server } 忽略这条消息：它自己就是任期 { $term } 的领导者，正常的服务器不会发出这条消息。
event-leads-too = { $server } 忽略 { $from } 的{ message-kind }：两者都是任期 { $term } 的领导者。
event-is-duplicate = （网络把这条消息复制了多份。）
event-is-forged = （这条消息是人为注入的。）
event-both = { $first }{ $second }
event-lost-at-random =
    { $subjects ->
        [several] 发给 { $servers } 的消息丢失：网络随机丢包。
       *[single] { message-route }丢失：网络随机丢包。
    }
event-lost-at-partition =
    { $subjects ->
        [several] 发给 { $servers } 的消息丢失：存在网络分区。
       *[single] { message-route }丢失：两者之间存在网络分区。
    }
event-lost-receiver-crashed =
    { $subjects ->
        [several] 发给 { $servers } 的消息丢失：已崩溃的服务器收不到任何消息。
       *[single] { message-route }丢失：{ $to } 已崩溃。
    }
event-lost-dropped =
    { $subjects ->
        [several] 发给 { $servers } 的消息被丢弃：没有服务器会得到通知。
       *[single] { message-route }被丢弃：双方都不会得到通知。
    }
event-duplicated = { message-route }被重复发送：现在有两份在传输中。
event-doubled = 网络重复发送了消息 { $messages }。
event-forged = 一条消息被注入网络：{ message-route }。
event-cluster-full =
    { $server } 无法发送{ $count ->
        [1] 消息
       *[other] 这 { $count } 条消息
    }：{ $queue ->
        [receiver] 等待已暂停服务器的消息太多
        [disk] 等待其磁盘写入的消息太多
       *[network] 传输中的消息太多
    }。

## Faults and other interventions

event-crashed = { $server } 崩溃：易失状态丢失。任期、投票和日志仍在磁盘上。
event-crashed-losing-data = { $server } 崩溃：易失状态丢失。
event-restarted =
    { $server } 以跟随者身份重启：任何服务器都是如此，领导者也不例外。磁盘上是任期 { $term }，{ $voted ->
        [nobody] 尚未投票
       *[other] 已投给 { $voted }
    }，{ $count ->
        [0] 日志为空
       *[other] 日志到索引 { $count }
    }。
event-restarted-forgot = { $count ->
        [0] commitIndex 需要从领导者那里重新得知。
       *[other] 它需要重新得知 commitIndex，再重新应用日志来重建状态。
    }
event-restarted-snapshot = commitIndex 取自快照，为 { $commit }。
event-paused = { $server } 已暂停：状态保持不变，发给它的消息排队等待。
event-resumed = { $server } 恢复运行：它从暂停时的状态继续。
event-disk-writes-first = { $server } 发送消息前先持久化{ $what }：消息的内容在崩溃后也必须成立。
event-disk-writes = { $server } 开始持久化{ $what }。
event-disk-wrote = { $server } 已持久化{ $what }：等待这次写入的消息随即发出。
event-disk-not-durable = { $server } { $phase ->
        [end] 已写入
       *[start] 写入
    }{ $what }，但崩溃后仍会丢失：相应的持久化规则已关闭。
event-disk-failed = { $server } 停止运行：磁盘写入失败，而它不能确认尚未持久化的内容。
event-disk-lost = { $server } 丢失了{ $what }：数据还没有写到磁盘。
event-deviates = { $server } 被人为接管：它将按指定方式处理下一个请求，不受 Raft 规则约束。
event-overridden-no = { $server } 拒绝 { $from } 的{ message-kind }：这是人为指定的，它没有执行 Raft 的检查。
event-overridden-silence = { $server } 不回复 { $from } 的{ message-kind }：它被指定忽略这个请求。
event-wiped = { $server } 的磁盘被清空：任期、投票和日志全部丢失。
event-wiped-running = { $server } 的磁盘被清空：它重启后没有任期、投票和日志。
event-wiped-voter = { $server } 的磁盘被清空，这不安全，因为 Raft 依赖磁盘：任期、投票和日志全部丢失。
event-wiped-running-voter = { $server } 的磁盘被清空，这不安全，因为 Raft 依赖磁盘：它重启后没有任期、投票和日志。
event-write-will-fail = { $server } 的下一次磁盘写入将会失败。
event-disk-set = { $server } 的磁盘写入现在需要 { $min }–{ $max } ms。
event-disk-reset = { $server } 恢复使用集群的磁盘延迟。
event-disk-lies = { $servers } 的磁盘写入不再可靠：磁盘报告写入完成，但崩溃后数据可能丢失。
event-disk-honest = { $servers } 的磁盘写入恢复可靠：已完成的写入在崩溃后不会丢失。
event-set = 设置已更改：{ $settings }。
event-set-nothing = 设置已经是这些值。
event-switched-on = 已启用：{ $setting }。
event-switched-off = 已关闭：{ $setting }。
event-set-entries = 已启用：{ $setting }，{ $value } 个条目。
event-set-messages = 已启用：{ $setting }，最多 { $value } 个请求同时传输。
event-set-ms = 已启用：{ $setting }，{ $value } ms。
event-disabled = 规则“{ $rule }”已关闭。{ $instead }
event-restored = 规则“{ $rule }”已恢复。{ $demand }
event-timer-set = { $server } 的选举计时器被手动设定：除非有消息将它重置，否则 { $ms } ms 后超时。
event-split =
    网络发生分区：{ $majority ->
        [none] 没有一侧拥有正常运行的多数派，无法赢得新的选举，也无法提交新命令
       *[other] 只有 { $majority } 构成多数派，只有它们能赢得新的选举并提交新命令
    }。
event-split-half = 网络被分成 { $sides }：规则“需要多数派”已关闭，半数（向下取整）服务器就能选举和提交。
event-split-disputed = 网络被分成 { $sides }：各服务器对成员的认识不一致，不止一侧自认为是多数派。
event-cut = 从 { $from } 到 { $to } 的链路被切断。
event-cut-both = { $from } 与 { $to } 之间的链路被双向切断。
event-healed = 网络已恢复：所有链路都已畅通。
event-link-healed = 从 { $from } 到 { $to } 的链路已恢复。
event-splitting =
    在任期 { $term } 人为制造选票瓜分：{ $servers } { $count ->
        [1] 超时
       *[other] 同时超时
    }，{ $delays ->
        [held] 模拟器暂扣所有发给 { $held } 的请求
        [ordered] 模拟器安排请求的到达顺序，使无人当选
        [winnable] 模拟器安排请求的到达顺序，但关闭的规则或行为异常的服务器仍可能使候选人当选
       *[none] 每个候选人都投票给自己
    }。
event-splitting-pre-vote = 已为任期 { $term } 安排选票瓜分：{ $servers } 必须先通过预投票，选票才可能被瓜分。
event-vote-split = 任期 { $term } 没有选出领导者：没有候选人获得多数票。随机超时使再次瓜分的可能性很小。
event-vote-split-again = 任期 { $term } 没有选出领导者：没有候选人获得多数票。随机超时已关闭，下一次选票可能再被瓜分。
event-violated = 安全性被违反：{ $violation }

## Behavior that Raft forbids: what a server did (`behavior-`), and why it must not (`why-`)

event-and = { $first }，而且{ $second }
event-though = { $behavior }。Raft 不允许这样做，因为{ $why }。
behavior-votes = { $server } 在任期 { $term } 投票给 { $candidate }
behavior-pre-votes = { $server } 同意 { $candidate } 在任期 { $term } 的预投票
behavior-keeps-role =
    { $server } 采用 { $from } 的任期 { $term }，却仍是{ $role ->
        [leader] 领导者
       *[other] 候选人
    }
behavior-wins = { $server } 凭 { $voter } 的选票成为任期 { $term } 的领导者
behavior-ends-election = { $server } 认为自己赢得了选举
behavior-wins-alone = { $server } 仅凭自己的一票成为任期 { $term } 的领导者
behavior-campaigns-pre-voted = { $server } 收到 { $voter } 的预投票后发起任期 { $term } 的选举
behavior-believes = { $server } 认定自己仍是领导者
behavior-knows-commit = { $server } 认定自己的 commitIndex 是最新的
behavior-answers-read =
    { $server } 返回{ $holds ->
        [nothing] 空结果
       *[something] { $values }
    }
behavior-commits =
    { $applied ->
        [0] { $server } 提交到索引 { $last }
       *[other] { $server } 提交到索引 { $last } 并应用{ $values }
    }
behavior-applies = { $server } 应用{ event-applies }
behavior-accepts = { $server } 接受 { $leader } 的 AppendEntries
behavior-removes =
    { $server } 删除{ $count ->
        [1] 索引 { $last }
       *[other] 索引 { $first }–{ $last }
    }
behavior-rewrites = { $server } 从索引 { $first } 起重写日志
behavior-counts-copy = { $server } 认定 { $follower } 已复制到索引 { $match }
behavior-applies-again = { $server } 应用索引 { $id }的“{ $values }”
behavior-takes-again = { $server } 在索引 { $index } 追加“{ $values }”
behavior-members = { $server } 直接把成员改为 { $old }
behavior-adds-servers = { $server } 开始添加 { $newcomers }
behavior-one-server = { $server } 把成员改为 { $new }
behavior-loses-vote = { $server } 崩溃并丢失了任期和投票
behavior-loses-entries = { $server } 崩溃并丢失了{ $what }
explanation-voted = 它已经投给了 { $other }
explanation-voted-itself = 它已经投给了自己
explanation-forgot-vote = 它在崩溃前投给了 { $other }
explanation-log-behind = 候选人 { $candidate } 的日志较旧
explanation-newer-term = 遇到更高的任期必须退为跟随者
explanation-no-majority = 它没有获得多数票
explanation-no-answers = 多数派没有确认
explanation-older-term = 索引 { $id }属于之前的任期
explanation-few-replicas = 多数派并未确认该条目
explanation-other-entry = 领导者 { $leader } 在该位置的条目不同
explanation-lacks-it = 跟随者 { $follower } 确认了自己没有的条目
explanation-gap = 跟随者 { $follower } 的日志还不到索引 { $prev }
explanation-conflict = 跟随者 { $follower } 的日志在索引 { $prev } 处冲突
explanation-no-conflict = 请求与它的日志并无冲突
explanation-applied = 它已经应用过命令 { $session }
explanation-no-joint = 它跳过了联合配置
explanation-on-paper = 两者都必须持久化
explanation-leadership-unconfirmed = 它没有确认自己的领导权
explanation-no-read-index = 它没有向领导者询问读索引
explanation-nothing-of-term = 它还没有提交本任期的条目
explanation-nothing-committed = 此前它还没有提交任期 { $term } 的条目
explanation-on-disk = 日志必须持久化

## Captions in the sequence diagram: at most 60 characters, with ` · ` before the reason

caption-rule-disabled = 规则已关闭
caption-campaigns = 任期 { $term } 的候选人 · 选举超时
caption-retry = 重发 · { $servers } 未回复
caption-retry-nobody = 无需重发
caption-starts-pre-vote = 发起任期 { $term } 的预投票
caption-pre-votes = 同意 { $candidate } 的预投票 · 没有活跃的领导者
caption-counts-pre-vote = { $votes } 张预投票 · 需要 { $majority }
caption-counts-joint = C-old { $votes }，需要 { $majority } · C-new { $newvotes }，需要 { $newmajority }
caption-pre-vote-rejected = { $voter } 拒绝了预投票
caption-campaigns-pre-voted = 任期 { $term } 的候选人 · 赢得预投票
caption-campaigns-requested = 任期 { $term } 的候选人 · 收到 { $leader } 的 TimeoutNow
caption-may-not-campaign = 不发起选举 · 没有投票权
caption-leader-alive = 拒绝 { $from } · 领导者 { $leader } 仍活跃
caption-not-a-voter = 忽略 { $from } · 没有投票权
caption-lease-may-hold = 忽略 { $from } · 租约可能仍有效
caption-votes = 投票给 { $candidate } · 尚未投票，日志足够新
caption-votes-again = 再次确认投给 { $candidate }
caption-rejects-stale = 拒绝 { $from } · 任期过期 { $theirs } < { $ours }
caption-rejects-begun = 拒绝 { $from } · 任期 { $ours } 已开始
caption-rejects-voted = 拒绝 { $from } · 已投给 { $other }
caption-rejects-campaigns = 拒绝 { $from } · 已投给自己
caption-rejects-behind = 拒绝 { $from } · 对方的日志较旧
caption-rejects-gap = 拒绝 { $from } · 索引 { $index } 没有条目
caption-rejects-conflict = 拒绝 { $from } · 索引 { $index } 冲突
caption-overridden = 按指定方式处理 { $from } 的请求
caption-counts = { $votes } 票 · 需要 { $majority }
caption-counts-rejection = { $voter } 拒绝投票
caption-leads = 任期 { $term } 的领导者 · { $members } 票中得 { $votes } 票
caption-adopts = 进入任期 { $term }
caption-steps-down = 退为跟随者 · 更高的任期 { $term }
caption-follows = 跟随 { $leader } · 任期 { $term } 的领导者
caption-receives-heartbeat = 收到 { $leader } 的心跳 · 重置计时器
caption-heartbeat = 发送心跳
caption-heartbeat-nobody = 不发送心跳 · 没有跟随者
caption-network-full = 未发送 · { $queue ->
        [receiver] 接收方队列已满
        [disk] 磁盘队列已满
       *[network] 传输中的消息太多
    }
caption-takes = 在索引 { $index } 追加“{ $values }” · 客户端请求
caption-sends-on = 把客户端重定向到 { $leader }
caption-knows-no-leader = 拒绝客户端 · 不知谁是领导者
caption-writes = 追加{ $values } · 通过一致性检查
caption-removes = 从索引 { $first } 截断 · 与 { $leader } 冲突
caption-learns-commit = commitIndex = { $last } · 来自领导者
caption-commits = 提交到索引 { $last } · 多数派已复制
caption-holds-back = 不提交索引 { $id } · 属于之前的任期
caption-replica = matchIndex[{ $follower }] = { $match }
caption-answer = { $follower } 已确认 · 没有变化
caption-backs-up = nextIndex[{ $follower }] = { $next } · 被拒绝
caption-backs-up-far = nextIndex[{ $follower }] = { $next } · 快速回退
caption-late-term = 忽略 { $from } · 任期过期 { $theirs } < { $ours }
caption-late-pre-vote = 忽略 { $from } · 任期 { $ours } 已开始
caption-late-election = 忽略 { $from } · 选举已结束
caption-late-leadership = 忽略 { $from } · 不是领导者
caption-late-match = 忽略 { $from } · matchIndex 已是 { $match }
caption-outdated-rejection = 忽略 { $from } · 过期的拒绝
caption-leads-itself = 忽略 { $from } · 自己就是本任期的领导者
caption-catches-up = 新服务器先追赶日志
caption-joint = 采用 C-old,new · 两个多数派
caption-members = 采用 C-new · { $count } 个成员
caption-members-back = 配置被截断 · 恢复为 { $count } 个成员
caption-leaves-cluster = 退位 · 不在 C-new 中
caption-joined = 已启动 · 还不是成员
caption-takes-snapshot = 生成到索引 { $last } 的快照
caption-installs = 安装到索引 { $last } 的快照
caption-stores-chunk = 保存 { $leader } 的分块 · 偏移 { $received }
caption-snapshot-known = 已有 { $leader } 的这个分块
caption-next-chunk = 向 { $follower } 发送下一分块 · 偏移 { $received }
caption-chunk-missing = 拒绝分块 · 偏移 { $received } 处缺失
caption-late-snapshot = 忽略 { $from } · 快照已过期
caption-transfer = 把领导权转移给 { $target }
caption-sends-timeout-now = 向 { $target } 发送 TimeoutNow
caption-transfer-ended = 中止转移 · 已超时
caption-rejects-during-transfer = 拒绝客户端 · 正在转移领导权
caption-loses-quorum = 退位 · 多数派没有回复
caption-keeps-quorum = 仍是领导者 · 多数派有回复
caption-skips = 跳过索引 { $id } · 已应用过
caption-knows-answer = 立即回复 · 已应用过
caption-client-unanswered = 没有回复客户端
caption-reads = 为读取确认领导权
caption-reads-later = 推迟读取 · 本任期尚无提交
caption-read-answered = 回复读请求 · 领导权已确认
caption-read-answered-here = 回复读请求 · 已应用到读索引
caption-read-by-lease = 回复读请求 · 租约有效
caption-requests-read-index = 向 { $leader } 询问读索引
caption-index-requested = 读索引为 { $index }
caption-confirms = 确认领导者 { $leader }
caption-confirmed = { $follower } 已确认
caption-late-read = 忽略 { $from } · 已不需要该回复
caption-stale-request = 忽略 { $from } · 回复的是之前的任期
caption-crashed = 崩溃 · 易失状态丢失
caption-writes-first = 先写入{ $what }
caption-wrote = 已写入{ $what }
caption-write-failed = 停止 · 磁盘写入失败
caption-lost-unwritten = 丢失{ $what } · 未持久化
caption-deviates = 下一个回复由人为指定
caption-wiped = 磁盘被清空
caption-write-will-fail = 下一次写入将失败
caption-restarted = 从持久状态重启
caption-paused = 已暂停 · 消息排队等待
caption-resumed = 恢复运行
caption-preset-state = 以预设状态启动
caption-timer-set = 手动设定计时器 · { $ms } ms

## The data of a disk write, as the object of “persists” or “loses”

disk-entries =
    { $count ->
        [1] 索引 { $last }
       *[other] 索引 { $first }–{ $last }
    }
disk-vote = 对 { $candidate } 的投票
disk-term = 任期 { $term }
disk-removal = 日志截断
