### The stage and the controls around it.

app-title = Raft 工作坊
page-description = 交互式 Raft 可视化工具：让领导者崩溃、制造网络分区，并逐条查看每个 RPC。
language-label = 语言

## The main controls. Their English labels are a stable interface.

button-play = 播放
button-pause = 暂停
button-step = 单步
button-back = 后退
button-crash-leader = 让领导者崩溃
button-split = 网络分区
button-heal = 恢复网络
button-split-vote = 瓜分选票
button-request = 客户端请求
message-deliver = 投递
message-drop = 丢弃
message-duplicate = 重复发送

## The other controls

button-undo = 撤销
button-redo = 重做
button-hold = 暂扣消息
button-new = 新建集群
button-menu = 菜单
menu-cluster = 集群
menu-history = 历史
menu-teaching = 教学
menu-page = 帮助与显示
button-help = 帮助
button-read = 读取
button-members = 成员
button-rules = 规则
button-settings = 设置
button-branches = 分支
button-share = 分享
button-present = 演示
button-theme = 浅色或深色主题
button-keys = 快捷键
button-close = 关闭
button-slower = 减速
button-faster = 加速
button-more-controls = 更多操作
button-inspector = 显示检查器
present-exit = 退出演示
actions-clock = 播放控制
actions-faults = 故障与请求
speed-label = 速度
speed-auto = 速度：自动
speed-fixed =
    { $factor ->
        [1] 实时
       *[other] 慢放 { $factor } 倍
    }
speed-slowest = 已是最慢速度。
speed-fastest = 已是最快速度：实时。
clock-fast-forward = 快进
clock-stopped = 已暂停
views-button = 视图
views-label = 视图列表
view-cluster = 集群
view-diagram = 时空图
view-logs = 日志
view-roles = 角色图

## The value of a client request

request-value = 下一个客户端请求的值
value-empty = 值至少需要一个字符。
value-too-long = 值最长为 { $most } 字节。
value-fits = { $limit }只能容纳“{ $text }”。
value-forbidden = 值不能包含“{ $character }”。请使用除 "、@ 和 # 之外的可见字符。
value-reserved = 该值保留给领导者的空操作条目。

## A server's actions

server-open = { $server } 的详情和操作
server-record = 领导者为 { $server } 记录的值：matchIndex { $match }，nextIndex { $next }
server-crash = 崩溃
server-restart = 重启
server-pause = 暂停服务器
server-resume = 恢复服务器
server-timeout = 触发超时
server-heartbeat = 发送心跳
server-request = 发送请求
seat-take = 扮演 { $server }
server-more = 更多…
server-snapshot = 生成快照
server-wipe = 清空磁盘
server-disk-lies = 磁盘丢失已确认的写入
server-fail-write = 让下一次写盘失败
server-write = 立即完成写盘
server-transfer = 将领导权转移给 { $server }
server-read = 从此服务器读取
server-read-itself = 跟随者读
server-clock =
    { $how ->
        [right] 准确
        [fast] 快 { $percent }%
       *[slow] 慢 { $percent }%
    }
server-remove = 移出集群
server-add = 加入集群

## A server card. It has room for about 14 characters per line.

role-follower = 跟随者
role-pre-candidate = 预候选人
role-candidate = 候选人
role-leader = 领导者
state-up = 运行中
state-crashed = 已崩溃
state-paused = 已暂停
state-deviates = 违反了规则
state-outdated = 已过时
state-latency = 延迟 { $value }
server-far = 位于远方
state-outsider = 非成员
state-catching-up = 追赶中
state-learner = 学习者
card-label = { $server }，{ $state }，任期 { $term }
card-term = 任期
card-voted = 投给 { $server }
card-voted-nobody = 未投票
card-tally = 得票 { $count }/{ $all }，需要 { $needed } 票
card-copies = 副本 { $count }/{ $all }，需要 { $needed } 份
card-copies-missing = 还差 { $count } 个 ✓
card-copies-committed = 已提交
card-copies-earlier-term = 需要任期 { $term } 的条目
card-overwrote = 已覆盖
card-overwrote-many = 已覆盖 { $count } 条
card-member-of = 在 { $set }
card-uses = 使用 { $set }
card-you = 你
timer-label = 距选举超时的时间
timer-ms = { $ms } ms
timer-next = 最先超时

## Tags on a message

message-next = 下一条
message-waiting = 暂扣
overflow-messages = 另有 { $count } 条未显示
message-is-duplicate = 副本

## The sides of a partition

group-majority = 多数派：{ group-count }
group-enough = 已足够：{ group-count }
group-minority = 不足多数：{ group-count }
group-count =
    { $set ->
        [up] { $count }/{ $all } 在运行
        [old] { $count }/{ $all }（C-old）
        [new] { $count }/{ $all }（C-new）
       *[only] { $count }/{ $all }
    }

## The clients

client-label = 客户端
client-name = 客户端
client-open = 显示客户端的请求
requests-title = 请求
client-pending = “{ $value }”等待 { $server }
client-pending-read = 读请求等待 { $server }
client-will-retry = “{ $value }”等待重试
client-will-retry-read = 读请求等待重试
client-request = 写入“{ $value }”→ { $server }
client-request-retried = 重试“{ $value }”→ { $server }
client-reads = 读取 → { $server }
client-sent-on = { $server } 重定向到 { $leader }
client-no-leader = ✕ { $server } 不知谁是领导者
client-transferring = ✕ { $server } 正在转移领导权
client-answered = ✓ { $server } 确认“{ $value }”
client-read-answered = ✓ { $server } 返回{ $value }
client-read-nothing = ✓ { $server } 返回空状态
client-read-stale = ✕ { $server } 返回过期的{ $value }
client-read-stale-nothing = ✕ { $server } 返回空状态
client-unanswered = ✕ { $server } 没有回复
client-lost = ✕ 无回复，“{ $value }”已丢失
client-request-lost = ✕ 无回复，请求 #{ $value } 已丢失

## The safety properties: the five of Figure 3, and two for clients

safety-holds = 安全性成立
safety-violated = 安全性被违反
properties-label = 安全性质
property-label-holds = 成立
property-label-violated = 被违反
property-label-election-safety = 选举安全性
property-label-leader-append-only = 领导者只追加
property-label-log-matching = 日志匹配
property-label-leader-completeness = 领导者完整性
property-label-state-machine-safety = 状态机安全性
property-label-exactly-once = 恰好执行一次
property-label-linearizability = 线性一致性
property-election-safety = 每个任期最多选出一个领导者（§5.2）。
property-leader-append-only = 领导者从不覆盖或删除自己日志中的条目（§5.3）。
property-log-matching = 若两份日志含有索引和任期都相同的条目，则它们直到该条目为止完全相同（§5.3）。
property-leader-completeness = 已提交的条目一定在之后每个领导者的日志中（§5.4）。
property-state-machine-safety = 任何两台服务器都不会在同一索引处应用不同的条目（§5.4.3）。
property-exactly-once = 客户端重试的命令只会被应用一次（§8）。
property-linearizability = 读取结果包含在它开始之前完成的所有写入（§8）。

## The legend

legend-title = 图例
help-keys = 快捷键
help-tour = 开始导览
legend-servers = 服务器
legend-messages = 消息
legend-timer = 选举计时器。所有圆环刻度相同；圆环走完时，服务器发起选举。
legend-timer-next = 这个计时器最先超时。等不到心跳时，计时器会显示剩余时间。
legend-leader = 实心卡片表示领导者。颜色表示任期，每八个任期循环一次。
legend-candidate = 虚线框表示候选人。
legend-votes = 得票情况：同意、未回复、拒绝。竖线为当选所需票数。
legend-copies = 领导者已知的条目副本，包括它自己的。副本数达到竖线时，领导者提交该条目。
legend-copies-earlier-term = 来自较早任期的条目。无论有多少副本，它都只能随领导者当前任期的条目一起提交。
legend-card-log = 服务器日志的末尾。所有服务器显示相同的索引，#2 表示缺少索引 2 的条目。
legend-crashed = 已崩溃的服务器。任期、投票和日志仍然保留。
legend-focused = 解说所指的服务器。
legend-unwritten = 尚未写盘，崩溃后会丢失。
legend-fast-forward = 自动速度正在跳过没有事件的时间。
legend-request = 在时空图中：PV 为 PreVote，IS 为 InstallSnapshot，TN 为 TimeoutNow，RI 为 ReadIndex。
legend-heartbeat = 心跳：不带条目的 AppendEntries。
legend-positive = 同意投票或接受请求的回复。
legend-negative = 拒绝投票或拒绝请求的回复。
legend-lost = 丢失的消息或断开的链路。
legend-next = “单步”会投递标有“下一条”的消息。点击其他消息或按这两个键可以改选。
legend-uncommitted = 任期 1 的命令 a。该服务器尚不知道它是否已提交。
legend-committed = 该服务器知道此条目已提交。
legend-doomed = 该索引处已提交了另一个条目。只要没有关闭规则，此条目就会被覆盖。
legend-skipped = 重试的命令：已提交，但不会再次应用
legend-removed = 刚被截断或覆盖。被覆盖的值显示在原单元格的一角。
legend-conflict = 各日志在该索引处的任期不同。
legend-no-op = 新领导者的空操作条目。
legend-configuration = 配置条目。C± 表示联合配置 C-old,new。
legend-snapshot = 已压缩进快照。
legend-band = 绿色区域或卡片上的绿色边框：集群已提交这些条目，无论服务器是否已经得知。
legend-appended = 刚刚追加。
legend-advanced = 该服务器的 commitIndex 刚刚前进。
legend-election = 正在选举。
legend-led = 该任期有领导者。
legend-vacant = 该任期已失去领导者。
legend-crash = 服务器崩溃。指向任一标记可查看事件，点击可跳转。
legend-split = 发生网络分区。
legend-sections = §5.2 等编号指 Raft 论文的章节；带“diss.”的指 Diego Ongaro 博士论文的章节。

## Lists and numbers

list-more = { $list }、{ $next }
list-last = { $list } 和 { $next }
values-quoted = “{ $value }”
values-later = 另外 { $count } 个值
number-decimal = { $whole }.{ $decimals }
number-seconds = { $seconds } s

## The second download

deferred-loading = 正在加载页面的其余部分…
deferred-needed = 页面的这一部分尚未加载
deferred-missing = 页面的一部分加载失败。面板和课程不可用，运行记录也不会保存。请检查网络连接和内容拦截器后重试。
deferred-incomplete = 页面的一部分加载失败。请检查网络连接和内容拦截器后重试。
deferred-again = 重试
