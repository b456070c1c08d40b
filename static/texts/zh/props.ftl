### The printed props for the role-play games. Only these texts use the paper words: a note is a
### message, and a sheet is a server's state.

## The print view

props-button = 打印道具
props-title = 角色扮演道具
props-intro = 每位玩家扮演一台服务器：状态表记录它的状态，纸条就是消息。请用 { $paper } 纸、100% 比例、无边距打印，再沿标记裁开。
props-players = 人数
props-paper = 纸张大小
props-paper-a4 = A4
props-paper-letter = Letter
props-what = 打印内容
props-sheets-of-paper = { $pages } 页
props-pieces = { $pieces } 份
props-fewer = 减少一页“{ $what }”
props-more = 增加一页“{ $what }”
props-fewest = 最少一页。如不需要，请取消勾选。
props-most = 最多 { $most } 页。
props-print = 打印
props-nothing = 请至少选择一项。
props-preview = 预览
props-page = 第 { $page } 页，共 { $pages } 页：{ $what }
props-rules = 游戏说明
props-lots = 服务器编号牌
props-signs = 角色牌
props-state-sheets = 状态表
props-help = 速查卡
props-request-vote = RequestVote 纸条
props-request-vote-reply = RequestVote 回复
props-append-entries = AppendEntries 纸条
props-append-entries-reply = AppendEntries 回复

## ID cards, role signs and state sheets. A label is printed next to its name from Figure 2.

props-fold = 折线
props-lot-name = 我是
props-sign-flap = 折两次，把此边粘在内侧。将当前角色朝向前方。
props-sheet-written = 持久状态：崩溃后保留
props-sheet-head = 易失状态：崩溃后擦除
props-sheet-term = 任期
props-sheet-vote = 投票给
props-sheet-terms-help = 每个新任期使用新的一列。尚未投票时留空。
props-sheet-log = 日志
props-sheet-log-help = 请用铅笔：未提交的条目可能被覆盖。
props-sheet-index = 索引
props-sheet-entry-term = 条目任期
props-sheet-commit = 已提交到
props-sheet-of = 服务器
props-sheet-votes = 收到的选票
props-sheet-match = 已复制到

## Notes

props-request-vote-says = 你愿意投票给我吗？
props-request-vote-reply-says = 回复候选人
props-append-entries-says = 来自领导者
props-append-entries-reply-says = 回复领导者
props-note-from = 发自
props-note-to = 发往
props-note-term = 任期
props-note-last-index = 最后索引
props-note-last-term = 其任期
props-note-prev-index = 前一索引
props-note-prev-term = 其任期
props-note-entries = 条目（心跳不带条目）
props-note-commit = 已提交到
props-note-granted = 同意投票
props-note-success = 接受条目
props-note-match = 日志匹配到
props-note-yes = 是
props-note-no = 否

## The reference card. Each line is a list item.

props-help-title = 收到纸条（消息）时
props-help-request-vote =
    如果它的任期比你的低，回复“否”并写上你的任期。
    如果它的任期更高，采用该任期，清空投票，成为跟随者。
    如果你在本任期已投给别人，回复“否”。
    如果你的日志比对方的新（最后任期更高，或最后任期相同但更长），回复“否”。
    否则，先把投票记入 votedFor，再回复“是”。
props-help-append-entries =
    如果它的任期比你的低，回复“否”并写上你的任期。
    否则它来自领导者。采用它的任期，成为跟随者，重新计时。
    如果 prevLogIndex 处没有任期为 prevLogTerm 的条目，回复“否”。
    如果已有条目与新条目冲突（索引相同、任期不同），擦除它及其后的所有条目。
    追加缺少的条目。把 commitIndex 提高到 leaderCommit，但不超过纸条涵盖的最后一个条目。
    回复“是”，并写上日志与领导者匹配到的索引。
props-help-reply = 如果回复的任期更高，采用它并成为跟随者；如果更低，丢弃该回复。

## The games. Each line of a list is one item, and each game must fit on one page.
## There are $players servers, from S1 to $last, and $majority of them form a majority.
## In game 3, $candidates are the simultaneous candidates. In game 5, the membership changes from $old
## to $new; there are $count old members, and $half of them form a majority.

props-rules-game = 游戏 { $number }
props-rules-needs = 所需材料
props-rules-steps = 玩法
props-rules-end = 结束条件
props-rules-discussion = 讨论
props-rules-left-out = 游戏未涉及的内容
props-game-0-title = 准备
props-game-0-goal = 每位玩家扮演一台服务器。状态表记录它的状态，纸条就是消息。
props-game-0-needs =
    编号牌，折好后放在碗里混匀
    每人一张状态表、一个角色牌和一张速查卡
    空白纸条和回复，按类型放在桌子中间
    每人一支铅笔和一块橡皮，外加一个骰子
    一位主持人，负责引导游戏并扮演客户端
props-game-0-steps =
    抽一张编号牌（S1 到 { $last }），立在自己面前。
    在状态表上写下编号。虚线以上是持久状态，崩溃后保留；虚线以下是易失状态。
    开始时你是任期 0 的跟随者，没有投票，日志为空。把角色牌转到“跟随者”。
    从现在起，服务器只能通过纸条通信。不要看别人的状态表。
    发送消息时，填好纸条的每个字段，正面朝下放到接收方面前。不必等待回复。
    一次处理一张纸条。先更新状态表，再回复。
    照着手里的纸条抄写，不要凭记忆。
    不用着急。主持人就像真实的网络，可以延迟或丢弃任何纸条。
props-game-0-end = 每位玩家都有编号，并且是任期 0 的跟随者。
props-game-0-discussion =
    Raft 不能容忍说谎的服务器（拜占庭故障），所以请如实抄写。
    你能区分缓慢的服务器和崩溃的服务器吗？为什么不能？
props-game-1-title = 日志复制
props-game-1-goal = 领导者把一个单词逐个字母复制到所有日志。
props-game-1-needs =
    AppendEntries 纸条和回复
    一个只有主持人知道的三字母单词
props-game-1-steps =
    跳过选举：每人记下任期 1，投票给 S1。S1 把角色牌转到“领导者”。
    主持人把第一个字母发给 S1。S1 把它追加到日志，任期为 1。
    S1 向每个跟随者发送 AppendEntries，写上新条目、前一个条目的索引和任期（起初是 0 和 0）以及自己的 commitIndex（目前是 0）。
    跟随者检查自己是否有前一个条目。有，就追加字母，回复“是”并写上其索引；没有，就回复“否”。
    S1 记录每个跟随者的 matchIndex。当 { $players } 份日志中有 { $majority } 份（含自己的）存有该条目时，条目即已提交。S1 提高 commitIndex 并回复主持人。
    对每个字母重复以上步骤。纸条会带上领导者新的 commitIndex，跟随者据此提高自己的 commitIndex。
    最后一个字母之后，S1 发送带有最终 commitIndex 的心跳（不带条目的 AppendEntries）。
props-game-1-end = 每份日志都有完整的单词，每个 commitIndex 都是 3。
props-game-1-discussion =
    谁发送 AppendEntries，谁只回复？为什么？
    主持人何时能确定字母不会丢失？谁最先知道？
    纸条丢了，S1 能怎么办？如果原来那张后来又到了，有影响吗？
props-game-2-title = 领导者选举
props-game-2-goal = 服务器在没有外部帮助的情况下选出领导者。
props-game-2-needs =
    RequestVote 纸条和回复
    用作心跳的 AppendEntries 纸条
    一个骰子
props-game-2-steps =
    所有人都是跟随者。掷骰子，点数就是你的选举超时。主持人从 1 开始慢慢报数。
    如果报到你的数字时，你既没收到领导者的消息也没投过票，就成为候选人：转动角色牌，任期加一，投票给自己。向其他人发送 RequestVote，写上最后一个条目的索引和任期。
    收到 RequestVote 时先看任期。比你的低，就回复“否”并写上你的任期；比你的高，就采用它，清空投票，成为跟随者。
    再比较日志。如果你的最后任期更高，或最后任期相同但条目更多，回复“否”。
    每个任期你只有一票。如果还没投，先记下投票再回复“是”；否则回复“否”。
    获得 { $players } 票中 { $majority } 票（含自己的）的候选人成为领导者。它转动角色牌，立即向所有人发送心跳（不带条目的 AppendEntries）。
    收到心跳且其任期不比你的低时，成为跟随者，重新掷骰子决定超时。
props-game-2-end = 一台服务器成为领导者，其余服务器在同一任期跟随它。
props-game-2-discussion =
    假设你刚回复“是”就崩溃并重启。为什么必须先记录投票再回复？
    候选人也投票吗？投给谁？
    为什么需要多数派？一个任期可能有两个领导者吗？
props-game-3-title = 选票瓜分
props-game-3-goal = 选举无人获胜，随机超时打破僵局。
props-game-3-needs =
    RequestVote 纸条和回复
    用作心跳的 AppendEntries 纸条
    一个骰子
props-game-3-steps =
    保留状态表。所有人成为跟随者，进入同一个新任期，都不投票。
    { $candidates } 同时超时。它们各自把任期加一，投票给自己，并向其他人发送 RequestVote。
    主持人决定每个人先收到哪张纸条，把投票者轮流分给各个候选人。
    像游戏 2 那样回复：先到的请求得到选票。候选人已投给自己，所以互相拒绝。
    候选人计票。没有人得到 { $players } 票中的 { $majority } 票，本任期没有领导者。Raft 允许这种情况。
    每个候选人重新掷骰子决定超时，主持人报数。最先超时的人在下一个任期发起选举。
    更高的任期让其他人都成为跟随者，可以再次投票。重新计票。
props-game-3-end = 选出领导者，通常在一两个任期之后。
props-game-3-discussion =
    如果所有超时总是相同，会怎样？
    候选人为什么不能直接商量出一个胜者？
    { $players } 台服务器中最多几台故障，仍能选出领导者？
props-game-4-title = 回滚
props-game-4-goal = 新领导者覆盖一个从未提交的条目。
props-game-4-needs =
    空白状态表，各类纸条和回复
    一根绳子或一排书，用来表示网络分区
props-game-4-steps =
    每人记下任期 1、投票给 S1，以及已提交的条目 A（任期 1）。S1 是领导者。
    主持人把 S1 与其他人隔开。跨越分区的纸条会被丢弃。
    主持人把 X 发给 S1。S1 把它追加到索引 2（任期 1）并尝试复制。没有回复，所以 X 未提交，主持人也得不到答复。
    其他人收不到心跳。S2 最先超时，像游戏 2 那样发起任期 2 的选举，以 { $players } 票中的 { $majority } 票（含自己的）当选。
    主持人把 B 发给 S2。S2 把它追加到索引 2（任期 2）并复制。{ $players } 份日志中有 { $majority } 份存有 B 后，B 即已提交。
    主持人恢复网络。S1 仍以领导者身份发送任期 1 的心跳。拒绝的回复带有任期 2，于是 S1 采用该任期并退位。
    S2 把索引 1（任期 1）之后的条目发给 S1。该条目匹配，但 X（任期 1）与 B（任期 2）冲突。S1 擦除 X，追加 B，回复“是”。
    跟随者缺少前一个条目时回复“否”，领导者就往前退一个条目重试。
props-game-4-end = 每份日志都是 A 和 B。X 消失了，但它从未向客户端确认过。
props-game-4-discussion =
    有一段时间存在两个领导者。为什么这是安全的？
    客户端对 X 知道些什么？它该怎么做？
    B 会以同样的方式丢失吗？那需要谁当选，谁又会拒绝投票给它？
props-game-5-title = 联合共识
props-game-5-goal = 集群在持续运行的同时变更成员。
props-game-5-needs =
    空白状态表，AppendEntries 纸条和回复
    两份所有人可见的名单：旧成员 { $old }；新成员 { $new }
props-game-5-steps =
    只有 { $old } 是成员。它们记下任期 1、投票给 S1，以及已提交的条目 A（任期 1）。S1 是领导者。其他人拿着空白状态表等待。
    主持人请求变更成员。S1 先把日志复制给尚不能投票的新服务器，再追加包含两份名单的条目 C-old,new，并发给所有人。
    服务器一追加 C-old,new 就使用它，不必等到提交。
    此后每项决定都需要两个多数派：{ $count } 个旧成员中的 { $half } 个，以及全部 { $players } 个中的 { $majority } 个。同在两份名单上的服务器两边都算。
    S1 按两份名单分别统计。两个多数派都有 C-old,new 时，它即已提交。
    S1 追加并复制只含新名单的 C-new。追加了它的服务器不再使用旧名单。
    { $players } 份日志中有 { $majority } 份存有 C-new 时，它即已提交，变更完成。
props-game-5-end = C-new 已提交，成员为 { $new }。
props-game-5-discussion =
    如果每台服务器在不同时刻直接从旧名单切换到新名单，会怎样？谁能选出谁？
    如果 S1 在 C-old,new 和 C-new 之间崩溃，谁能当选？需要哪些选票？
props-game-5-left-out =
    快照防止日志无限增长。它取代旧条目，并发送给落后很多的服务器。
    带着高任期从分区返回的服务器会让正常的领导者退位。有了预投票，它会先确认自己能否当选。
