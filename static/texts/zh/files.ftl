## Errors and warnings about saved runs, links and browser storage. See the English file for notes.

run-too-long = 一次运行最多包含 { $most } 个事件
run-too-many-actions = 一次运行最多包含 { $most } 条命令
run-out-of-order = 第 { $number } 条命令的顺序有误
run-action = 第 { $number } 条命令：{ $refusal }
run-event = 第 { $number } 个事件：{ $refusal }
run-start = 初始状态无效：{ $why }
start-servers = 服务器数量与设置不符
start-time = 时间超出范围
start-partitions = 网络分区无效
start-message = 此集群中不可能有传输中的消息 #{ $message }
start-too-many = 消息或客户端过多
start-unsound = { $server } 处于 Raft 不可达的状态
start-too-high = 任期不能超过 { $term }，索引不能超过 { $index }
start-account = 某个已提交或已应用的条目不在任何日志中
start-violates = 性质 { $property } 被违反

replay-earlier-rules = 此运行是按旧版规则记录的
replay-later-rules = 此运行是按更新版本的规则记录的
replay-modified = 此运行在保存后似乎被修改过
replay-may-differ = { $cause }，因此重放结果可能与原始运行不同
replay-differs = { $cause }，重放结果与原始运行不同
replay-retimed = { $cause }，无法精确重放；所有命令均已保留，但执行时间、所选消息和结果可能不同
replay-skipped = { $cause }，无法精确重放；已跳过 { $count } 条命令：{ $commands }
replay-stickiness-off = { $warning }；为了更接近原始记录，已使用 `leader-stickiness off` 打开
replay-in-branch = 分支 { $branch }：{ $warning }
replay-other-branches = { $warning }（另有 { $count } 个分支受影响，其中共跳过 { $skipped } 条命令）

file-too-large = 文件超过 { $most } 字节的上限
file-too-many-megabytes = 文件超过 { $most } MB 的上限
file-unreadable = 浏览器无法读取该文件
file-empty = 文件为空；应为脚本、课程或已保存的运行
file-no-text = 文件不是 UTF-8 文本；如果它是文本，请另存为 UTF-8
file-wrapped-run = 这看起来是夹在其他文本中的已保存运行；请删除花括号之外的所有内容
file-not-json = JSON 无效：{ $mistake }
file-object = 应为对象
file-list = 应为数组
file-text = 应为字符串
file-number = 应为非负整数
file-quoted-number = 应为带引号的非负整数
file-checksum = 应为八位十六进制数
file-one-of = 应为以下值之一：{ $known }
file-missing = 缺少字段 `{ $name }`
file-most = 不能大于 { $most }
file-most-items = 不能超过 { $most } 项
file-long-name = 名称不能超过 { $most } 字节
file-format = 应为 `{ $format }`
file-newer-version = 当前最高支持格式版本 { $known }，而该文件的版本为 { $version }；请升级 Raft Workshop 后再打开
file-no-setting = 未知的设置
file-out-of-order = 命令顺序有误，或位于最后一个事件之后
file-too-much-work = 重放此运行耗时过长
file-no-script-form = 此命令无法用脚本语言表示
file-start = 编码的初始状态已损坏或与设置不符

link-not-a-link = 链接中不包含运行
link-newer-version = 当前最高支持格式版本 { $known }，而该链接的版本为 { $version }；请升级 Raft Workshop 后再打开
link-cut = 链接被截断；请确认已完整复制
link-altered = 链接已损坏；请从来源处重新复制
link-too-long = 链接最多包含 { $most } 个字符；更长的运行请保存为文件
link-too-many-events = 链接最多容纳 { $most } 个事件；更长的运行请保存为文件
link-too-much-work = 通过链接打开此运行耗时过长；请保存为文件
link-run = 无法重放此运行：{ $why }
link-unencodable = 第 { $number } 条命令无法编码到链接中

store-newer-version = 当前最高支持格式版本 { $known }，而该会话的版本为 { $version }；请升级 Raft Workshop 后再恢复
store-damaged = 保存的数据已损坏
store-too-large = 此运行超过 { $most } 字节的存储上限
store-unencodable = 分支 { $run } 的第 { $act } 条命令无法编码
store-no-room = 浏览器存储已满或不可用
progress-opened = 文件内容已并入你的进度。
store-shown-left-out = { $others ->
    [0] 当前分支超过 { $most } 字节的存储上限；其他分支已保存
   *[other] 当前分支超过 { $most } 字节的存储上限，另有 { $others } 个分支因空间不足未保存；其余分支已保存
}
store-left-out = 浏览器存储空间不足，另有 { $others } 个分支未保存
