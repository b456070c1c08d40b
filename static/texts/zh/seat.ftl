### Playing a server: the user predicts how it handles each input.

## Taking a seat

seat-bar = 你扮演的服务器
seat-leave = 不再扮演 { $server }
seat-score =
    { $asked ->
        [0] { $server }：尚未答题
       *[other] { $server }：{ $asked } 题答对 { $right } 题
    }
seat-total = 合计：{ $asked } 题答对 { $right } 题
seat-help = 每当 { $server } 收到消息、客户端请求或发生选举超时，模拟都会暂停。请先预测它的行为，再与 Raft 的实际做法对照。
keys-seat = 开始或停止扮演当前选中的服务器
keys-entry = 在日志表中：此条目是否安全？
keys-seat-answer = 扮演服务器时：提交答案或继续

## The input and the server's state. Fields that Figure 2 names are not translated.

seat-title = { $server } 会怎么做？
seat-message = 收到的消息
seat-state = { $server } 的状态
seat-route = { $from } 发给 { $to }
seat-timeout = 选举超时
seat-timeout-why = { $server } 未能及时收到领导者的消息。
seat-request = 客户端请求
seat-read = 客户端读请求
seat-client-route = 客户端发给 { $server }
seat-field-value = 命令
seat-field-match = 日志匹配至索引
seat-field-conflict = 冲突任期始于
seat-field-end = 日志末尾索引
seat-field-snapshot = 快照截至
seat-field-received = 已收到的值
seat-field-round = 轮次
seat-entry-id = 索引 { $index }（任期 { $term }）
seat-no-entries = 无（心跳）
seat-log-empty = 空
seat-nobody = 无
seat-nobody-known = 未知
seat-leader-contact = 上次收到领导者消息
seat-leader-contact-ago = { $leader }，{ $ms } ms 前

## Questions

seat-ask-response = 你如何回复？
seat-ask-term = 处理后你的 currentTerm 是多少？
seat-ask-vote = 处理后你的 votedFor 是谁？
seat-ask-role = 处理后你是什么角色？
seat-ask-log = 处理后你的日志是什么？
seat-ask-commit = 处理后你的 commitIndex 是多少？
seat-ask-match = 处理后 matchIndex[{ $server }] 是多少？
seat-ask-next = 处理后 nextIndex[{ $server }] 是多少？
seat-ask-sends = 你向谁发送消息？
seat-ask-client = 你如何处理这个请求？
seat-ask-message = 你向其他服务器发送什么？

## Answers. $kind is the name of the RPC.

seat-yes =
    { $kind ->
        [RequestVote] 同意投票
        [PreVote] 同意预投票
        [ReadIndex] 确认
       *[other] 接受
    }
seat-no =
    { $kind ->
        [RequestVote] 拒绝投票
        [PreVote] 拒绝预投票
       *[other] 拒绝
    }
seat-silence = 不回复
seat-sends-nobody = 不发送
seat-sends-others = 其他所有服务器
seat-message-none = 不发送
seat-client-append = 把命令追加到日志
seat-client-make-sure = 先确认自己仍是领导者
seat-client-at-once = 立即回复
seat-client-send-on = 把客户端重定向到 { $leader }
seat-client-no-leader = 回复“领导者未知”
seat-less = 减一：{ $question }
seat-more = 加一：{ $question }
seat-answer = 提交答案
seat-not-number = 请输入整数。
seat-incomplete = 请先回答所有问题。
seat-show = 查看答案

## The verdict

seat-result = { $server }：{ $asked } 题答对 { $right } 题
seat-shown = { $server } 的做法
seat-right = 正确
seat-wrong = 错误
seat-your-answer = 你的答案：{ $answer }
seat-does = Raft：{ $answer }
seat-read-index = 论文中，领导者通过一轮心跳（AppendEntries）确认领导权。ReadIndex 是本模拟器为这一轮确认专设的消息，因此两个答案都正确。
seat-why = 解释
seat-deviate = 改用我的回复
seat-go-on = 继续
