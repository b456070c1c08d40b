### Lessons, tracks, handouts and lesson plans.

## Lesson list

lesson-run-stopped = 运行已停止。
button-lessons = 课程
lessons-title = 课程
lessons-loading = 正在加载课程…
lessons-search = 搜索课程和术语表
lessons-go-on = 继续：{ $title }
lessons-page = 第 { $page } 页
lessons-none = 没有找到结果。请减少或更换关键词。
lessons-topics = 按主题浏览全部课程
lessons-reference = 参考资料
progress-title = 学习进度
progress-help = 浏览器会保存你的课程和测验进度，但一周不访问就可能将其删除。保存为文件既可备份，也可转移到其他设备。
progress-save = 保存进度
progress-open = 打开进度
progress-file = 进度文件
progress-unsaved = 浏览器存储已满或不可用，关闭本页面的最后一个标签页会丢失最新进度。请将进度保存为文件，之后可在“课程”中打开。
progress-other-file = 这不是进度文件
progress-damaged = 进度文件已损坏
progress-newer-version = 进度文件来自更新的版本，请更新 Raft 工作坊后再打开
lessons-debugging = 调试练习
lessons-questions = 常见问题
lessons-sum = { $count } 课，{ $minutes } 分钟
lessons-minutes = { $minutes } 分钟
glossary-title = 术语表

## Tracks

track-overview = 15 分钟
track-overview-topic = Raft 是做什么的
track-overview-1 = 说明复制日志的用途
track-overview-2 = 看懂一次领导者选举
track-overview-3 = 判断客户端的写入何时提交
track-core = 45 分钟
track-core-topic = 核心算法
track-core-1 = 运用论文图 2 中关于任期、投票和日志的规则
track-core-2 = 解释已提交的条目为何不会因选举而丢失
track-core-3 = 解释图 8：为什么多数派有时还不够
track-lecture = 90 分钟
track-lecture-topic = 完整的一讲
track-lecture-1 = 45 分钟的全部内容，外加共识与持久状态
track-lecture-2 = 选择选举超时，分析网络分区
track-lecture-3 = 让重试安全、让读取线性一致
track-workshop = 角色扮演工作坊
track-workshop-topic = 五位玩家，每人扮演一台服务器
track-workshop-1 = 用纸笔或手机手动完成选举和复制
track-workshop-2 = 化解选票瓜分，修复日志
track-workshop-3 = 用联合共识安全地添加服务器
track-objectives = 学习目标
track-start = 开始
track-continue = 继续
track-action = { $action }：{ $track }
track-completed = 已完成 { $count } 课
track-all-lessons = 全部课程
track-leave = 退出学习路线
track-exam = 做考试练习题
track-next = 接下来
track-missed = { $title }（{ $count }）

## Handout

handout-open = 讲义
handout-print = 打印
handout-answers = 包含答案
handout-title = Raft 工作坊：{ $name }
handout-legend = 每张表显示该页结束时的集群状态。带编号的列是日志索引，条目的下标是它的任期。实线边框表示该服务器已知条目已提交。
handout-legend-blank = 每张表显示该页开始时的集群状态。带编号的列是日志索引，条目的下标是它的任期。实线边框表示该服务器已知条目已提交。
handout-server = 服务器
handout-state = 状态
handout-term = 任期
handout-vote = 投票
handout-no-op = 空操作
handout-configuration = 配置
handout-snapshot = 快照

## Lesson page

lesson-place = { $page } / { $count }
lesson-steps = 已完成 { $done }/{ $count } 步
lesson-back = 上一步
lesson-step = 下一步
lesson-turn = 下一页
lesson-skip = 跳过动画
lesson-next = 下一课：{ $title }
lesson-open-next = 下一课
lesson-end = 这是最后一课。
lesson-leave = 退出本课
lesson-explore = 探索
lesson-custom = 自定义课程，不属于内置教程
lesson-custom-missing = 此地址不包含该自定义课程；请向作者索取“分享”面板中的链接
lesson-return = 返回课程
lesson-explanation = 讲解：
lesson-away = 你正在自由探索。课程会从你离开的地方继续。
lesson-unfit = 这个操作不在本课的步骤中。你可以撤销它，或者自由探索。
lesson-take-back = 撤销该操作
lesson-cleared = 课程已丢弃仍在传输中的消息。
lesson-settings = 本课使用的设置：{ $settings }
lesson-your-turn = 轮到你了：
lesson-predict = 先预测结果，再动手。
lesson-seen = 你已看过结果，本题不算首次作答。
lesson-choice-shown = 答案：
lesson-choice-right = 正确。
lesson-choice-wrong = 不正确。
lesson-repeat = 重做错题
lesson-repeated = 这道题你之前没有答对，再试一次。
lesson-first-tries = 一次答对 { $right }/{ $count }
lesson-last-score = 上次成绩：一次答对 { $right }/{ $count }
lesson-reopened = 你完成之后有题目新增或改动。其余作答仍然有效：目前答对 { $right }/{ $count }。
attempt-others = 其他作答记录：{ $results }
attempt-finished = { $right }/{ $count }
attempt-unfinished = { $right }/{ $count }（未完成）
lesson-error-add-front = { lesson-error-no-front }。请在文件最开头添加以下几行：{ $lines }然后重新打开文件
lesson-warnings = 此文件有 { $count } 条警告
lesson-warning = 第 { $line } 行：{ $sentence }。
keys-lesson = 课程的下一步或上一步（可用翻页笔）

## Challenges

lesson-goal = 轮到你了：用任意方法达成目标。
lesson-goal-shown = 点击“下一步”可查看一种解法。
lesson-trying = 目标尚未达成。
lesson-trying-again = 如需重新开始，请返回课程。
lesson-goal-reached = 已解决，用了 { $taken } 步。参考解法为 { $enough } 步。
lesson-goal-steps = 已解决，用了 { $taken } 步。
limits-some = 剩余次数：{ $acts }。
limits-only = 只能使用：{ $acts }。
limits-exceeded = { $act }的次数超出限制。请撤销多余的操作，或重新开始。
limits-left = { $left ->
        [0] 不能{ $act }
       *[other] { $act } × { $left }
    }
limit-timeout = 触发超时
limit-heartbeat = 发送心跳
limit-request = 发送请求
limit-deliver = 投递消息
limit-drop = 丢弃消息
limit-duplicate = 重复发送消息
limit-forge = 伪造消息
limit-crash = 制造崩溃
limit-pause = 暂停服务器
limit-wipe = 清空磁盘
limit-cut = 切断网络
limit-members = 变更成员
limit-other = 执行其他操作

## Tour

story-offer = 第一次来？三分钟看懂 Raft
story-purpose = Raft 让多台服务器保持相同的数据，即使其中一些发生故障。
story-show = 开始导览
story-reject = 不用了
story-next = 继续
story-skip = 跳过
story-free = 自由探索
story-track = 学习 15 分钟课程

## Tasks

task-timeout =
    { $count ->
        [1] 触发 { $servers } 的选举超时。
       *[other] 依次触发 { $servers } 的选举超时。
    }
task-crash = 让 { $servers } 崩溃。
task-crash-leader = 让领导者崩溃。
task-play = 让时钟运行。
task-restart = 重启 { $servers }。
task-pause = 暂停 { $servers }。
task-resume = 恢复运行 { $servers }。
task-snapshot = 在 { $servers } 上生成快照。
task-deviate = 让 { $server } 发出违反规则的回复。
task-wipe = 清空 { $servers } 的磁盘。
task-fail-write = 让 { $servers } 的一次磁盘写入失败。
task-write = 完成 { $servers } 的磁盘写入。
task-disk-lies = 让 { $servers } 的磁盘在落盘之前就确认写入。
task-disk-honest = 让 { $servers } 的磁盘恢复可靠。
task-heartbeat = 让 { $servers } 发送心跳。
task-request = 发送客户端请求“{ $value }”。
task-request-of = 向 { $server } 发送客户端请求“{ $value }”。
task-read = 发送读请求。
task-read-of = 向 { $server } 发送读请求。
task-read-here = 发送一个由 { $server } 自己处理的读请求。
task-deliver = 投递{ $messages }。
task-drop = 丢弃{ $messages }。
task-duplicate = 重复发送{ $messages }。
task-message = 消息 { $messages }
task-newest-message = 最新的消息 { $messages }
task-messages-from = 来自 { $server } 的所有消息
task-messages-to = 发往 { $server } 的所有消息
task-all-messages = 所有消息
task-switch-on = 在“设置”中开启“{ $setting }”。
task-switch-off = 在“设置”中关闭“{ $setting }”。
task-switch-to = 在“设置”中把“{ $setting }”设为 { $value }。
task-step = 单步执行 { $count } 次。
task-split = 将网络分区：{ $groups }。
task-heal = 恢复网络。
task-heal-link = 恢复从 { $from } 到 { $to } 的链路。
task-cut = 切断从 { $from } 到 { $to } 的链路。
task-split-vote = 制造一次选票瓜分。
task-far = 为 { $server } 打开“位于远方”。
task-near = 为 { $server } 关闭“位于远方”。
task-add = 把 { $servers } 加入集群。
task-remove = 把 { $servers } 移出集群。
task-members = 把集群成员改为 { $servers }。
task-learner =
    { $change ->
        [add] 把 { $server } 添加为学习者。
        [remove] 移除学习者 { $server }。
        [promote] 把 { $server } 提升为投票成员。
       *[demote] 把 { $server } 降为学习者。
    }
task-transfer = 把领导权从 { $from } 转移给 { $to }。
task-disable = 关闭规则“{ $rule }”。
task-restore = 恢复规则“{ $rule }”。
task-hold = 开启“暂扣消息”。
task-flow = 关闭“暂扣消息”。
task-other = 执行这条命令：{ $command }。

## Hints, shown when a task has been waiting for a while

hint-card = 点击该服务器，然后选择操作。
hint-more = 点击该服务器，在它的详情中找到这个操作。
hint-message = 点击高亮的消息，下方会出现“投递”“丢弃”和“重复发送”。
hint-split = 点击高亮的按钮，把服务器分组，然后确认。
hint-cut = 点击高亮的按钮，然后点击高亮的链路。
hint-members = 从菜单打开“成员”，选择服务器，然后确认。
hint-rules = 从菜单打开“规则”，在列表中找到这条规则。
hint-settings = 从菜单打开“设置”，在列表中找到这一项。
hint-button = 点击高亮的按钮。

## Plans

plan-title = 教学计划
plan-start = 开始第一课
plan-finish = 完成
plan-change = 编辑计划
plan-leave = 退出计划
plan-done = 已完成
plan-progress = 第 { $lesson }/{ $count } 课，还剩 { $minutes } 分钟
plan-help = 如需自选课程授课，请展开一个主题并勾选课程。随后可在这里调整顺序、复制链接和打印讲义。
plan-add = 计划
plan-tick = 计划：{ $title }
plan-full = 一个计划最多包含 60 课。
plan-end = 无法再移动了。
plan-earlier = 上移：{ $title }
plan-later = 下移：{ $title }
plan-remove = 移除：{ $title }
plan-copy = 复制链接
plan-not-copied = 浏览器禁止了对剪贴板的访问。
plan-clear = 清空计划
plan-unknown = 以下课程不存在，已被略过：{ $names }。
plan-too-many = 一个计划最多包含 { $most } 课，有 { $count } 课被略过。
