### Rooms, in which an audience joins from their phones.

## Opening and joining

button-room = 房间
room-title = 与听众互动
room-title-open = 房间已开启
room-intro = 参与者用手机扫描二维码即可加入，无需安装应用或注册。
room-use-follow = 同步观看
room-use-follow-help = 每部手机都同步显示你的集群的每一步。
room-use-vote = 投票作答
room-use-vote-help = 课程中的问题变为投票，由你揭晓答案。
room-use-play = 扮演服务器
room-use-play-help = 每部手机是一台服务器，各小组选举领导者、修复日志。
room-open = 创建房间
room-code = 房间码
room-join = 加入
room-qr = 扫码加入
room-join-title = 加入房间
room-joining = 正在加入房间……
room-directions = 扫描二维码，或打开此地址并输入房间码。
room-name = 你的名字（选填）
room-without = 不加入房间
room-kept = 所有人离开 { $hours } 小时后，房间将被删除。

## The presenter

room-back-to-stage = 返回集群
room-people =
    { $count ->
        [0] 还没有参与者
       *[other] { $count } 位参与者
    }
room-nobody = 还没有人加入。
room-guest = 访客 { $number }
room-assign-servers = 分配服务器
room-unseat = 取消分配
room-happens = 错误回复照样生效
room-group = 第 { $number } 组
room-ahead = 领先
room-most = 共用服务器按多数作答
room-scores = 显示得分
room-no-limit = 不限时
room-limit = { $seconds } 秒
room-lock = 锁定房间
room-settings = 房间设置
room-time-limit = 作答时间
room-remove = 移除 { $name }
room-remove-question = 要移除 { $name } 及其答案和得分吗？
room-remove-offline-question = 要移除所有离线的参与者及其答案和得分吗？
room-remove-confirm = 永久移除
room-end = 结束房间
room-add-device = 第二台设备
room-device = 你的设备 { $number }
room-device-qr = 扫码后可用另一台设备主持
room-device-link = 从另一台设备演示的链接
room-device-help = 用平板或手机扫码，即可同时在该设备上控制房间。请勿泄露链接：第一个打开它的设备将获得主持权限。链接只能使用一次，且仅在显示期间有效。
room-has-differed = 曾不同步
room-answered = 已作答 { $answered } / { $people } 人
room-right = { $answered } 人作答，{ $right } 人答对
room-reopened = 再次提问：只有公布前的答案计分。
room-first-scores = 只有公布前的答案计分：{ $answered } 个中 { $right } 个正确。
room-reached = 已完成 { $answered } / { $people } 人

## A participant

room-you-are = 你是 { $server }
room-you-follow = 你正在观看
room-free = 无人扮演的服务器
room-sit = 扮演这台服务器
room-away = 你已不再跟随主持人的画面。
room-live = 跟随主持人
room-messages = 发件箱
room-deliver = 发送 { $message }
room-delivery-requested = 已发送，课程进行到这一步时才会投递。
room-vote-pending = 答案尚未送达。它已保存，按点击的时间计算。
room-voted = 已收到你的答案，公布之前仍可修改。
room-vote-unsent = 当前选择尚未提交。
room-vote-scored = 已按你在公布前的答案计分：“{ $answer }”。修改答案不会改变得分。
room-vote-unscored = 答案已经公布过，你的作答不计分。
room-vote-waiting = 你的上一个答案尚未发出。
room-vote-lost = 你的上一个答案未被计入。
room-done = 完成！请等待主持人继续。
room-entry-key = 条目上的小数字是任期，实心条目表示已提交。
room-presenter-task = 这一步由主持人操作，请观察结果。
room-try = 自己试试

## Warnings and errors

room-replayed = 此页面曾与房间不同步，现已恢复。
room-differs = 此页面与房间不同步，请刷新。
room-replay-differs = 该房间的重放与原始运行不一致，可能是因为它是按旧版规则记录的
room-earlier-rules = 该房间中的一次运行可能是按旧版规则记录的
room-run-replaced = 该房间中的一次运行无法重放，已改用此标签页自己的运行
room-replay-failed = 此页面无法重放房间的运行，当前显示的是它自己的运行。执行任意操作即可接管。
room-replay-waiting = 此页面无法重放房间的运行，因此暂时无法显示集群。
room-unsent = 本次运行过长，无法同步到房间。请新建集群。
room-lost = 正在重新连接…
room-storage-full = 房间服务器的磁盘已满。释放空间后，房间会自动恢复。
room-storage-unavailable = 房间服务器无法访问存储。存储恢复后，房间会自动恢复。
room-no-host = 本站点不提供房间服务。请在你的电脑上安装 raft-workshop，运行上面的命令，并打开它输出的网址。
room-no-room = 房间不存在或已结束，请检查房间码。
room-missing = 这个房间已结束或已过期，或者房间服务器重启时使用了其他房间文件。此标签页会继续尝试连接。
room-not-on-host = 房间服务器上没有这个房间，正在重试…
room-version = 页面版本过旧，请刷新。
room-too-many = 房间数量已达服务器上限，请稍后再试。
room-too-many-tries = 尝试次数过多，请一分钟后再试。
room-only-presenter = 只有主持人可以执行此操作。
room-not-conducting = 你的另一台设备已接管控制，刚才的操作未生效。
room-not-invited = 链接已被使用或已失效，请在主持人的设备上重新生成。
room-only-participant = 只有参与者可以执行此操作。
room-no-seat = 你没有扮演任何服务器。
room-seat-taken = 这台服务器已不可选。
room-locked = 主持人已锁定房间。
room-sent-out = 主持人已将你移出房间。
room-elsewhere = 你已在另一个窗口中加入此房间。
room-over = 房间已结束。
room-gone = 该参与者已离开。
room-bad-name = 名字最多 40 个字符，且不能包含不可见字符。
room-too-late = 来不及了：主持人已进入下一步。
room-no-choice = 没有这个选项。
room-revealed = 答案已公布。
room-full = 房间已满。
room-too-long = 内容过长，无法发送到房间。
room-too-much = 你在此房间的操作次数已达上限。
room-too-fast = 操作过于频繁，请稍候。

## The badge on the presenter's stage

room-continue = 继续
room-discussion = 讨论 · { $game }
room-follow-discussion = 请看投影，参与讨论
room-on-phones = 手机上正在进行：{ $activity }
room-remove-offline = 移除所有离线的参与者
room-lesson-not-sent = 房间空间不足，手机无法显示这节课。
plan-open-room = 为手机创建房间
room-badge = 房间 { $code }
room-resume = 恢复房间 { $code }
room-resume-dismiss = 不再提示此房间
room-offline = 离线
room-offline-count = { $count } 人离线
room-waiting-for = 等待：{ $names }
room-and-more = { $names }，以及另外 { $count } 人
room-lessons = 课程与自由操作

## A phone

room-rename = 修改名字
room-name-locked = 房间锁定期间不能修改名字。
room-save-name = 保存名字
room-vote-now = 轮到你了：请选择答案
room-vote-sending = 正在发送你的答案…
room-loading-question = 题目仍在加载。你可以看投影上的题目，按编号作答。
room-partition = 网络分区：{ $sides }
room-in-flight = 传输中：{ $messages }
room-role-question = 收到这条 { $kind } 后，{ $server } 是什么角色？
room-reply-question = { $server } 如何回复这条 { $kind }？
room-answer-now = 轮到你了：请回答问题
room-waiting-for-presenter = 等待主持人
room-watch-help = 问题和游戏会出现在这里。

## Results

room-end-question-offline = 要为所有人结束房间吗？此标签页已离线，无法得知还有谁离线。尚未发出的答案可能不计分。
room-end-question =
    { $count ->
        [0] 要为所有人结束房间吗？
       *[other] 要为所有人结束房间吗？有 { $count } 人离线，他们尚未发出的答案将不计分。
    }
room-end-confirm = 结束并查看成绩
room-cancel = 取消
room-results = 成绩
room-saved = 已保存的房间
room-saved-set-aside = 含有房间服务器已丢失的答案
room-saved-help = 这些成绩只存放在此浏览器中，可能被浏览器清除。如需保留或带走，请导出 CSV。
room-discard = 丢弃
room-discard-confirm = 永久丢弃
room-discard-open-question = 要丢弃成绩吗？丢弃后无法恢复，也无法再返回或结束这个房间。
room-badge-missing = 服务器上没有此房间
room-badge-unsaved = 成绩未保存
room-results-unsaved = 浏览器的存储空间已满或不可用，最新成绩未能保存。请在关闭此标签页之前导出。
room-review = 需要复习的内容
room-other-answers = 游戏之外的题目
room-results-back = 返回房间
room-results-close = 丢弃成绩并退出
room-discard-question = 要丢弃成绩吗？丢弃后无法恢复。
room-end-pending = 此标签页重新连上房间服务器后，房间才会结束。请不要关闭标签页。
room-results-empty = 还没有人答过题。
room-results-unscored = 未计分的答案（仅列在 CSV 中）：{ $count }
room-export = 导出 CSV
room-export-failed = 浏览器阻止了下载。
room-ranking = 按正确率排名
room-ranking-minimum = 作答少于 { $count } 次的玩家排在最后。
room-missed-answer = 正确答案：{ $answer }
room-missed = 最常答错的问题
room-missed-count = { $answered } 次作答，错 { $wrong } 次
room-missed-times = 错 { $count } 次
room-tally = { $answered } 题答对 { $right } 题
room-own-rank = 第 { $rank } 名，共 { $people } 人
room-own-empty = 你没有已计分的答案。
room-leave = 离开房间
room-exam = 测验
room-question-number = 第 { $number } 题
room-page-number = 第 { $number } 页
room-csv-participant = 参与者编号
room-csv-name = 姓名
room-csv-activity = 活动
room-csv-group = 小组
room-csv-server = 服务器
room-csv-question = 问题
room-csv-answer = 作答
room-csv-solution = 正确答案
room-csv-points = 得分
room-csv-unscored = 未计分
room-csv-remark = 备注
room-csv-late = 答案公布后才送达
