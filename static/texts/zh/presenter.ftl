### The presenter window, which controls the stage in the audience's window.

presenter-open = 演讲者窗口
presenter-title = 演讲者 · Raft 工作坊
presenter-blocked = 浏览器拦截了新窗口。请允许此页面弹出窗口，或打开此地址：{ $address }
presenter-bare = 观众视图
presenter-alone = 观众窗口未连接。请在此浏览器的另一个窗口中打开或刷新 Raft 工作坊，它会从中断处继续。
presenter-aside = 课程已暂停。
presenter-notes = 演讲者备注
presenter-no-notes = 本页没有备注。
presenter-now = 当前页
presenter-next = 接下来
presenter-way = 课程大纲
presenter-clock = 当前时间
presenter-timer = 课程计时器
presenter-timer-of = { $spent } / { $minutes } 分钟
presenter-timer-over = 超出 { $over }
presenter-timer-stop = 停止计时
presenter-timer-start = 开始计时
presenter-timer-reset = 重置计时
presenter-time = { $ms } 毫秒
presenter-image = 观众画面预览
presenter-cluster = 集群
presenter-screen = 观众屏幕
presenter-reveal = 揭晓答案
presenter-blank = 黑屏
presenter-command = 输入脚本命令后按 Enter
presenter-pause-first = 暂停后即可列出消息。
