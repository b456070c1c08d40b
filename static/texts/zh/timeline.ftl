### The space-time diagram, the timeline and the undo labels.

## The space-time diagram

diagram-title = 时空图
diagram-rows = 按时间排序的事件
diagram-row = { $time }：{ $what }
diagram-time = 时间（秒）
diagram-now = 现在
diagram-empty = 还没有事件。
diagram-follow = 自动滚动
diagram-symbols = 图例
diagram-save = 导出图片
diagram-compare = 对比
diagram-no-run = 不对比
diagram-swap = 显示另一个分支
diagram-first-difference = 第一处差异
diagram-go-to-difference = 跳到第一处差异
diagram-equal = 两个分支完全相同。
diagram-equal-so-far = 两个分支的前 { $count } 个事件相同，之后的事件未作比较。
diagram-look = 主题
diagram-light = 浅色
diagram-dark = 深色
diagram-range = 导出范围
diagram-in-view = 可见的事件
diagram-whole = 整次运行
diagram-too-long = 共 { $all } 个事件，图片只能容纳前 { $most } 个。
diagram-save-svg = 保存为 SVG
diagram-save-png = 保存为 PNG
diagram-not-saved = 此浏览器无法生成图片。
diagram-image-title = Raft：{ $run }
diagram-image-description = { $servers } 台服务器的时空图，显示第 { $first } 到 { $last } 个事件。时间自上而下。
diagram-forged = 伪造：{ $message }
diagram-commit = 提交 { $index }
diagram-term = 任期 { $term }
diagram-entry = 索引 { $index }（任期 { $term }）
diagram-loss =
    { $loss ->
        [chance] 丢失
        [wall] 网络分区
        [crashed] 接收方已崩溃
       *[dropped] 已丢弃
    }
# The label of an arrow between a client and a server, and its short form.
diagram-client-message =
    { $kind ->
        [asks] 请求“{ $value }”
        [asks-again] 重试“{ $value }”
        [reads] 读取
        [sent-on] 重定向到 { $value }
        [no-leader] 领导者未知
        [transferring] 正在转移领导权
        [answered] ✓ “{ $value }”已应用
        [read-answered] ✓ { $value }
        [read-stale] ✗ 过期数据
       *[unanswered] ✗ 无回复
    }
diagram-client-message-short =
    { $kind ->
        [asks] { $value }
        [asks-again] { $value }
        [reads] ?
        [sent-on] { $value }
        [no-leader] ✗
        [answered] ✓
        [read-answered] ✓
        [read-stale] ✗
       *[unanswered] ✗
    }
diagram-journey =
    { $end ->
        [received] { $sent } 发送 · { $time } 收到
        [lost] { $sent } 发送 · { $time } 丢失
        [under-way] { $sent } 发送 · 传输中
       *[far] { $sent } 发送 · 传输超出当前范围
    }
diagram-symbol-timeout = 选举超时
diagram-symbol-elected = 当选领导者
diagram-symbol-voted = 已投票
diagram-symbol-wrote = 追加条目
diagram-symbol-committed = commitIndex 前进
diagram-symbol-received = 消息已投递
diagram-symbol-lost = 消息丢失
diagram-symbol-duplicate = 重复或伪造的消息
diagram-symbol-in-flight = 传输中的消息
diagram-symbol-client = 客户端请求或回复
diagram-symbol-partition = 网络分区

## The timeline. A band shows the longest of its labels that fits.

timeline-title = 时间轴
timeline-time = 时间
timeline-now =
    { $leads ->
        [yes] { $time }，任期 { $term }，领导者 { $leader }，事件 { $place }/{ $all }
       *[no] { $time }，任期 { $term }，无领导者，事件 { $place }/{ $all }
    }
timeline-band = 任期 { $term } · 领导者 { $leaders }
timeline-band-election = 选举
timeline-band-start = 选举计时中
timeline-band-undecided = 任期 { $term } · 尚无人当选
timeline-band-leaderless = 任期 { $term } · 无人当选
timeline-band-term = 任期 { $term }
timeline-bands = 任期 { $first }–{ $last }
timeline-no-leader = 无领导者
timeline-marks = 关键事件
timeline-mark = { $what }，{ $time }
timeline-mark-many = { $what }，{ $time }；到 { $until } 为止还有 { $more } 个事件
timeline-fork = 此分支从这里开始，{ $time }
timeline-event = 事件 { $number }
timeline-divergence = 切换到“{ $name }”（在 { $time } 分叉）
timeline-scale = 时间轴刻度
timeline-fitted = 自动刻度
timeline-by-time = 按时间
timeline-by-events = 以事件为刻度
timeline-zoom-in = 放大
timeline-closest = 已放大到最大。
timeline-whole-run = 整次运行
timeline-more = 时间轴工具
timeline-live = 最新

## Jumps. $what is one of the four kinds of event that follow jump-what.

jump-what = 跳转目标
jump-event-of = { $server } 的事件
jump-election = 选举
jump-commit = 提交
jump-violation = 违反安全性
jump-previous = 上一个：{ $what }
jump-next = 下一个：{ $what }
jump-nothing-before = 之前没有这类事件：{ $what }。
jump-nothing-after = 之后没有这类事件：{ $what }。

## Undo labels. Each follows "Undone:" or "Redone:", so it starts in lowercase and has no full stop.

undo-hold = 暂扣消息
undo-flow = 放行消息
undo-timeout = 触发 { $server } 超时
undo-heartbeat = { $server } 发送心跳
undo-request = 发送请求“{ $value }”
undo-read = 发送读请求
undo-deliver = 投递消息
undo-drop = 丢弃消息
undo-duplicate = 重复发送消息
undo-crash = 让 { $server } 崩溃
undo-restart = 重启 { $server }
undo-pause = 暂停 { $server }
undo-resume = 恢复运行 { $server }
undo-split = 网络分区
undo-cut = 切断链路 { $from } → { $to }
undo-heal = 恢复网络
undo-heal-link = 恢复链路 { $from } → { $to }
undo-split-vote = 制造选票瓜分
undo-members = 成员变更
undo-learner = 更改 { $server } 的学习者身份
undo-snapshot = 为 { $server } 生成快照
undo-deviate = { $server } 偏离 Raft 的回复
undo-wipe = 清空 { $server } 的磁盘
undo-fail-write = 让 { $server } 写盘失败
undo-write = 完成 { $server } 的写盘
undo-transfer = 把领导权转移给 { $server }
undo-disable = 关闭“{ $rule }”
undo-restore = 恢复“{ $rule }”
undo-restore-all = 恢复全部规则
undo-settings = 更改设置
undo-something = 更改集群
undo-line = 执行一行脚本
undo-step = 课程步骤
undo-new-cluster = 新建集群
undo-from-here = 开始新的运行
undo-script = 加载脚本
undo-left-script = 关闭脚本
undo-run = 打开运行记录
undo-session = 恢复上次会话
undo-lesson = 打开课程“{ $name }”
undo-left-lesson = 退出课程
undo-return = 返回课程
undo-looked-at = 切换分支
undo-deleted = 删除“{ $name }”
undo-named = 把分支重命名为“{ $name }”
undo-unnamed = 清除分支名称

## The labels of the timeline's markers. Each is followed by a time.

mark-term = 任期 { $term } 开始
mark-campaigned = { $server } 成为任期 { $term } 的候选人
mark-elected = { $server } 在任期 { $term } 当选
mark-splitting-vote = 在任期 { $term } 制造选票瓜分
mark-crashed = { $server } 崩溃
mark-restarted = { $server } 重启
mark-paused = { $server } 暂停
mark-resumed = { $server } 恢复运行
mark-split = 网络分成 { $sides } 个分区
mark-cut = 链路 { $from } → { $to } 被切断
mark-healed = 网络已恢复
mark-link-healed = 链路 { $from } → { $to } 已恢复
mark-request = 客户端向 { $server } 发送请求
mark-committed = { $server } 提交到索引 { $index }
mark-rejected = { $server } 拒绝了请求
mark-members = 向 { $server } 请求成员变更
mark-transfer = 请求把领导权从 { $from } 转移给 { $to }
mark-settings = 设置已更改
mark-violated = “{ $property }”被违反
