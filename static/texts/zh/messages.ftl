### The labels of messages.

## The first line of a card, at most 16 characters

message-request-vote = RequestVote
message-append-entries = AppendEntries
message-vote-granted = ✓ 同意投票
message-vote-rejected = ✕ 拒绝投票
message-accepted = ✓ 已接受
message-rejected = ✕ 已拒绝
message-pre-voted = ✓ 会投票
message-pre-vote-rejected = ✕ 不会投票
message-stored = ✓ 分块已保存
message-installed = ✓ 快照已安装
message-confirmed = ✓ 已确认

## The second line of a card, at most 24 characters

message-term = 任期 { $term }
message-candidate = { $server } 参选，任期 { $term }
message-heartbeat = 心跳，任期 { $term }
message-commit = 心跳，提交索引 { $commit }
message-up-to = 直到索引 { $index }
message-conflict-hint = 任期 { $term } 始于索引 { $index }
message-why-stale = 任期过期：{ $theirs } < { $ours }
message-why-begun = 已处于任期 { $ours }
message-why-voted = 已投给 { $other }
message-why-behind = 日志不够新
message-why-gap = 缺少前面的条目
message-why-conflict = 日志冲突
message-why-leader = { $leader } 仍是领导者
message-why-chunk = 缺少分块

## The text of a dot, at most 10 characters

dot-vote = 投票?
dot-pre-vote = 预投票?
dot-negative = ✕ 否
dot-lost = ✕ 已丢失
dot-snapshot = 快照
dot-entries = { $count } 个条目

## The description for screen readers. The fields have their names from the paper.

label-message = { $title }，从 { $from } 到 { $to }：{ $detail }
label-duplicate = { $label }。消息 { $message } 的副本
label-forged = { $label }。伪造的消息

legend-vote-request = RequestVote：发送方请求投票。
legend-carried-entry = 携带此条目的 AppendEntries。
legend-stack = 同一链路上的三条消息。灰色消息不会改变任何状态。
