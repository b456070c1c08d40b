### The role-play games in a room.

## The games and their goals

game-title = 游戏 { $number }：{ $name }
game-replication = 复制一个单词
game-election = 选举领导者
game-split-vote = 选票瓜分
game-rollback = 修复日志
game-membership = 添加两台服务器
game-goal-replication = 让所有服务器都应用单词 RAFT，每个日志条目一个字母。S1 是领导者。
game-goal-election = 选出一位所有服务器都认可的领导者。最先选举超时的服务器成为候选人。
game-goal-split-vote = S1 和 S2 同时成为候选人。持续选举，直到有服务器获得多数票。
game-goal-rollback = 任期 1 的领导者 S1 与其他服务器失联。S2 赢得了任期 2，但 S3 又发起了选举。请选出日志足够新的领导者，由它修复其他服务器的日志，并在网络恢复后修复 S1 的日志。
game-goal-membership = 加入 S4 和 S5。先提交联合配置 C-old,new，此时新旧成员共同决策。随后领导者会追加 C-new，再把它提交。

## The presenter

game-play-on-phones = 在手机上玩
game-discuss = 讨论这局游戏
game-flooded = 有人在向本局游戏大量发送操作。请锁定房间，移除不认识的参与者，然后重新开始游戏。
game-games = 角色扮演游戏
game-too-many = 此房间的游戏次数已达上限，请新建房间。
game-pause = 暂停游戏
game-resume = 继续游戏
game-stop = 结束游戏
game-reopen = 继续游戏 { $number }
game-unfinished = 还有 { $count } 个小组尚未完成。仍要继续吗？
game-move-on = 仍然继续
game-watch = 观看
game-all-groups = 所有小组
game-replay = 回放
game-partition = 分区
game-heal = 恢复网络
game-crash = 让 { $server } 崩溃
game-restart = 重启 { $server }
game-stand-in = 由模拟器代替 { $name }
game-simulator = 模拟器
game-absent = 暂时离开：{ $names }
game-progress = 领导者 { $server }，任期 { $term }，commitIndex { $index }
game-leader-cut-off = 任期 { $term } 的领导者 { $server } 已被隔离
game-no-leader = 任期 { $term } 没有领导者
game-groups-done = { $groups } 个小组中有 { $done } 个达成目标
game-final-logs = 第 { $number } 组的最终状态

## The state of a group or a player

game-reached = 目标达成
game-violated = 安全性质被违反
game-stuck = 集群无法继续推进
game-stopped = 主持人已结束游戏
game-paused = 主持人已暂停游戏
game-timers = 选举计时器正在倒计时
game-timed-out = { $name } 最先超时，正在发起选举
game-blocked = 等待主持人重启服务器或恢复网络
game-crashed = 你的服务器已崩溃，需由主持人重启。
game-down = 已崩溃
game-not-added = 尚未加入
game-cut-off = 网络已分区，你与 { $servers } 之间的消息会丢失。
game-healed = 网络已恢复，所有消息都能送达。

## Taking a seat

game-lots = 抽签结果
game-lots-status = 请阅读目标，然后开始
game-how = 每部手机是一台服务器。轮到你时，请阅读消息，判断 Raft 会怎么做，然后发送回复。
game-servers = 本组的服务器：{ $servers }。
game-simulated = { $servers } 由模拟器扮演。
game-shared = 你与 { $names } 轮流操作。
game-begin = 开始
game-in-progress = 游戏正在进行
game-join = 加入游戏
game-join-as = 你将扮演 { $server }（{ $group }）。
game-skip = 不等 { $name }，继续游戏
game-skip-help = 否则游戏会在一分钟内自动继续。对方回来后点一下即可收回自己的服务器。
game-away = 你的回合正由他人代为操作
game-away-help = 由于你的手机离线或其他人一直在等你作答，小组已先行继续。错过的回合不计为错误。
game-no-turn = 你还没有作答，小组就已完成游戏
game-return = 回到游戏

## A turn

game-do-message = 轮到你了：处理来自 { $from } 的消息
game-do-timeout = 你的计时器已到期：发起选举
game-do-request = 轮到你了：客户端发来“{ $value }”
game-do-heartbeat = 轮到你了：发送心跳
game-do-change = 轮到你了：开始成员变更
game-timer = 没有领导者：请等待选举超时
game-timer-help = 每台服务器等待的时间都是随机的。如果你最先超时，就会成为候选人。
game-timer-again = 你在这轮选举中没有获得多数票。如果你最先超时，就会在新的任期再发起选举。
game-timer-held = 你的日志太旧，无法赢得选举。为节省时间，游戏这次让其他服务器先超时。
game-heartbeat-help = 有跟随者还不知道你的任期或 commitIndex，或者缺少条目。请发送 AppendEntries 来同步。不带条目的 AppendEntries 就是心跳。
game-change-help = 管理员要求把成员改为 { $servers }。新服务器先追上你的日志，随后你再追加 C-old,new。
game-routine = 这是常规情况，点一下即可按规则处理。
game-inbox = 收件箱：{ $count }
game-outbox = 发件箱：{ $messages }
game-votes = 得票
game-votes-needed = { $servers }（需要 { $count } 个）
game-replicas = 已有条目 { $index }
game-members = 成员
game-hint = 查看规则
game-last-turn = 你的上一步
game-choose = 请先选择答案。
game-sending = 正在发送…
game-next = 下一步
game-send-reply = 发送回复
game-send = 发送 { $kind }
game-update = 更新状态
game-mistake = 答错了：请阅读说明
game-corrected = 你的服务器已按 Raft 的规则处理，游戏继续。
game-before = 这一步之前的情况：
game-took-effect = 你的回复违反了规则，但仍已发出。

## Questions

game-ask-grant-vote = 你会投票给这位候选人吗？
game-ask-record-vote = 回复之前，你要持久化的任期和投票是什么？
game-ask-start-election = 成为候选人时，你要持久化的任期和投票是什么？
game-ask-count-votes = 计入这条回复后，你是什么角色？
game-ask-step-down = 处理这条消息后，你是什么角色？
game-ask-append-command = 处理客户端请求后，你的日志是什么？
game-ask-accept-entries = 你会接受这条 AppendEntries 吗？
game-ask-store-entries = 处理这条 AppendEntries 后，你的日志是什么？
game-ask-follow-commit = 处理这条 AppendEntries 后，你的 commitIndex 是多少？
game-ask-advance-commit = 收到这条回复后，你的 commitIndex 是多少？
game-ask-back-up = 被拒绝后，这个跟随者的 nextIndex 是多少？
game-ask-use-configuration = 处理这条消息后，你使用哪个配置？
game-term-and-vote = 任期 { $term }，投给 { $server }
game-term-no-vote = 任期 { $term }，未投票
game-no-members = 暂无

## The rule behind each question

game-rule-grant-vote = 如果请求的任期不小于你的任期、你在该任期内没有投给别人，并且候选人的日志至少和你的一样新，就同意投票。先比较最后条目的任期，再比较长度。
game-topic-grant-vote = 是否投票
game-rule-record-vote = 更高的任期会取代你的任期并清空投票。如果同意投票，就把候选人记入 votedFor。
game-topic-record-vote = 持久化任期和投票
game-rule-start-election = 新的候选人把任期加一，并投票给自己。
game-topic-start-election = 发起选举
game-rule-count-votes = 候选人获得超过半数服务器（包括自己）的选票后成为领导者，在此之前仍是候选人。
game-topic-count-votes = 统计选票
game-rule-step-down = 看到更高的任期，或收到本任期领导者的 AppendEntries 时，转为跟随者。更低的任期不改变任何状态。
game-topic-step-down = 转为跟随者
game-rule-append-command = 领导者把命令连同当前任期追加到日志。条目右下角的小数字就是任期。
game-topic-append-command = 追加客户端命令
game-rule-accept-entries = 如果消息的任期不小于你的任期，且你在 prevLogIndex 处的条目任期等于 prevLogTerm，就接受。索引 0 总是匹配。
game-topic-accept-entries = 是否接受 AppendEntries
game-rule-store-entries = 拒绝时日志不变。接受后，条目紧接在 prevLogIndex 之后，已有的条目保持不变。如果你的某个条目任期不同，就删除它及其后的所有条目。
game-topic-store-entries = 保存 AppendEntries 中的条目
game-rule-follow-commit = 接受后，把 commitIndex 提高到 leaderCommit，但不能超过这条消息覆盖的最后一个条目。
game-topic-follow-commit = 跟随者收到 AppendEntries 后的 commitIndex
game-rule-advance-commit = 提交已存储在多数派上（包括你自己和这条回复）的本任期最新条目。
game-topic-advance-commit = 领导者收到回复后的 commitIndex
game-rule-joint = 在 C-old,new 下，需要新旧成员各自的多数派。
game-rule-back-up = 被拒绝后，领导者把该跟随者的 nextIndex 减一并重试。
game-topic-back-up = 回退 nextIndex
game-rule-use-configuration = 服务器一旦存入配置条目，就立即使用日志中最新的配置，无需等待提交。
game-topic-use-configuration = 启用新配置

## The variables on a phone

game-terms = 变量说明
game-term-persistent = 你见过的最新任期，以及你在该任期投票给了哪台服务器。两者都要持久化：写入磁盘，崩溃后不会丢失。
game-term-log = R₁ 表示在任期 1 追加的命令 R。条目上方的数字是索引。已提交的条目是实心的。
game-term-commit = 你已知的最后一个已提交条目的索引。领导者通过 leaderCommit 发送自己的值。
game-term-match = 领导者已确认某个跟随者拥有的最后索引，以及接下来要发给它的索引。
game-term-prev = 新条目之前那个条目的索引和任期。你的日志必须包含该条目。
game-term-last = 候选人最后一个条目的索引和任期。最后任期较大的日志较新；任期相同时，较长的日志较新。
