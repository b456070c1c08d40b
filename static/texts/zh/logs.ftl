## The log table. A column title has room for about eight characters.

logs-title = 日志
logs-hint = 实心 = 已知已提交
logs-committed = 已提交
logs-sample = 值 a，任期 1
logs-known = 该服务器知道它已提交
logs-terms-differ = 任期不同
logs-doomed = 冲突
logs-joint = C-old,new
logs-configuration = 配置
logs-no-op = 空操作
logs-unwritten = 尚未写盘
logs-index = 索引
logs-commit = 已提交
logs-machine = 状态机
logs-applied = lastApplied
logs-match = matchIndex
logs-next = nextIndex
logs-scroll = 日志表。可用方向键滚动，按 Enter 查看条目是否安全。
logs-window = 日志的可见范围
logs-part = 第 { $first } 至 { $last } 条，共 { $count } 条
logs-earlier = ‹ 前面 { $count } 条
logs-later = 后面 { $count } 条 ›
logs-none-earlier = 已显示最早的条目。
logs-none-later = 已显示最新的条目。
logs-latest = 最新
logs-ends = ‹ 止于索引 { $index }
logs-to-conflict = 索引 { $index } 处冲突
logs-conflict = 冲突
logs-snapshot = 快照
logs-last-term = 最后任期 { $term }
logs-in-snapshot = 已压缩进快照
logs-entry =
    { $known ->
        [committed] { $value }，任期 { $term }，已提交
        [skipped] { $value }，任期 { $term }，已提交，但作为重复命令被跳过
        [doomed] { $value }，任期 { $term }，与已提交的条目冲突
        [unwritten] { $value }，任期 { $term }，尚未写盘
        [committed-unwritten] { $value }，任期 { $term }，已提交，但本服务器尚未写盘
        [removed] { $value }，任期 { $term }，刚被截断
       *[uncommitted] { $value }，任期 { $term }，尚不知是否已提交
    }

## The extensions that are enabled.

extensions-enabled = 已启用：{ $names }
