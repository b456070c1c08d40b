### The exam.

exam-button = 测验
exam-title = 测验：分析 Raft 日志

## Creating an exam

exam-intro = 选择主题和题数。打开同一个链接的人会得到相同的题目，交卷后可以看到得分和解析。
exam-topics = 主题
exam-topic-elections = 选举：哪些服务器能当选
exam-topic-logs = 日志：哪些状态可能出现
exam-topic-safety = 安全性：哪些条目仍可能被覆盖
exam-topic-clients = 客户端：领导者何时可以回复
exam-questions = 题数
exam-seed = 随机种子
exam-start = 开始测验
exam-link = 本测验的链接
exam-print = 打印
exam-print-key = 打印（附答案）
exam-practice-intro = 也可以不限题数地练习，每答一题就显示解析。
exam-practice = 练习
exam-new = 设置测验
exam-new-seed = 更换种子
exam-error-topics = 请至少选择一个主题。链接中可用的主题有：{ $topics }。
exam-error-questions = 对于所选主题，题数必须在 1 到 { $max } 之间。
exam-error-seed = 随机种子必须是 0 到 { $max } 之间的整数。

## Questions

exam-number = 第 { $number } 题
exam-position = 第 { $number } 题，共 { $total } 题
exam-score = 第 { $number } 题 · 答对 { $right } / { $answered }
exam-can-arise = { $servers } 台服务器都处于任期 { $term }。正确运行的 Raft 集群是否可能出现这些日志？
exam-can-win = 集群没有领导者，{ $servers } 台服务器都能互相通信。哪些服务器可能赢得下一次选举？
exam-is-safe = 集群没有领导者。到哪个索引为止，条目不会被今后的任何领导者覆盖？
exam-is-answered = 集群有 { $servers } 台服务器，领导者 S1 追加了一条客户端命令。{ $stored } 个跟随者保存了该条目，S1 收到 { $heard } 个确认。S1 是否已向客户端返回成功？
exam-is-answered-again = 集群有 { $servers } 台服务器，领导者 S1 追加了一条客户端命令。它在复制该条目之前崩溃，重启后再次当选。随后 { $stored } 个跟随者保存了该条目，S1 收到 { $heard } 个确认。S1 是否已向客户端返回成功？
exam-logs = 各索引处条目的任期
exam-answers = 你的答案
exam-several = 多选题：请选出所有符合的选项。
exam-select-one = 请至少选择一台服务器。
exam-answer = 提交答案
exam-yes = 是
exam-no = 否
exam-none = 没有条目
exam-nobody = 没有服务器
exam-next = 下一题
exam-previous = 上一题
exam-skip = 跳过
exam-forward = 继续

## Results

exam-answered = 共 { $total } 题，你已回答 { $answered } 题。交卷后不能再修改答案。
exam-finish = 交卷并查看得分
exam-result = 得分：{ $right } / { $total }
exam-right = 回答正确：{ $answer }。
exam-wrong = 回答错误。正确答案：{ $answer }。
exam-solution = 答案：{ $answer }。
exam-yours = 你的答案：{ $answer }。
exam-unanswered = 你没有回答这道题。
exam-save = 保存解析
exam-not-saved = 浏览器阻止了下载。请改为打印解析。
exam-retake = 重做
exam-continue = 继续本次作答
exam-last-review = 上次得分
exam-attempts = 你的作答记录（最新的在前）：
exam-play = 查看形成过程
exam-name = 姓名：
exam-key = 参考答案
exam-version = 题数：{ $total } · 随机种子：{ $seed }

## Explanations

exam-figure = 这些日志来自 Raft 论文的图 { $figure }。
exam-why-led = 任期 { $term }：{ $server } 获得 { $votes } 的选票而当选。
exam-why-log = { $server } 的日志中，较小的任期排在较大的任期之后，而日志中的任期不会递减。
exam-why-claim = 这些日志不可能出现：{ $why }。
exam-why-wins = { $server } 能当选：它的日志至少和 { $votes } 的一样新。
exam-why-loses = { $server } 不能当选：{ $servers } 票中它只能得到 { $count } 票，因为其他服务器的日志较新（§5.4.1）。
exam-why-winners = 下一任领导者必定是 { $servers } 之一。只有它们都拥有的条目才是安全的。
exam-why-lacks = 索引 { $index } 处的条目（任期 { $term }）保存在 { $holders } 上，但 { $server } 没有它也能当选，并随后覆盖它。
exam-why-majority = 仅仅复制到多数派还不够，因为该条目是在之后的任期才复制到多数派的（§5.4.2）。
exam-why-known = 领导者确知多数派（{ $majority } 台服务器）已保存该条目后才会回复。算上自己的一份，S1 已知的副本有 { $copies } 份。
exam-why-again = S1 崩溃时丢失了客户端的请求。而且该条目现在属于之前的任期，S1 不能通过统计副本数来提交它（§5.4.2）。
