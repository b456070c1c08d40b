## Errors in saved runs, links and browser storage.

# 一次运行为何不能执行；$refusal 是某个操作不能执行的原因。
run-too-long = 一次运行最多 { $most } 个事件
run-too-many-acts = 一次运行最多 { $most } 步操作
run-out-of-order = 第 { $number } 步操作的顺序不对
run-act = 第 { $number } 步操作：{ $refusal }
run-moment = 事件 { $number }：{ $refusal }
run-start = 运行不能这样开始：{ $why }
start-servers = 服务器数量与设置不符
start-time = 有时间超出范围
start-walls = 网络的隔墙没有意义
start-note = 纸条 #{ $note } 不可能在这张桌上
start-too-many = 纸条或客户端太多
start-unsound = { $server } 的状态不是 Raft 的任何一步会留下的
start-too-high = 任期最大 { $term }，索引最大 { $index }
start-account = 已提交或已应用的内容不在任何日志里
start-violates = 性质 { $property } 不成立
file-too-large = 文件最大 { $most } 字节
file-too-many-megabytes = 文件最大 { $most } MB
file-unreadable = 浏览器读不了它
file-empty = 文件是空的：可以打开脚本、课程或已保存的运行
file-no-text = 这不是 UTF-8 文本：可以打开脚本、课程或已保存的运行
file-not-json = 这不是 JSON：{ $mistake }
file-object = 这里应是对象，用花括号括起
file-list = 这里应是列表，用方括号括起
file-text = 这里应是文本，用引号括起
file-number = 这里应是整数
file-quoted-number = 这里应是整数，用引号括起
file-one-of = 这里应是以下之一：{ $known }
file-missing = 缺少 `{ $name }`
file-most = 这里最大为 { $most }
file-most-items = 最多 { $most } 项
file-long-name = 名称最长 { $most } 字节
file-format = 这里应是 `{ $format }`
file-from-the-future = 这里只认识版本 { $known }：版本 { $version } 的文件来自更高版本
file-no-setting = 没有这项设置
file-out-of-order = 操作的顺序不对，或者结束之后还有操作
file-too-much-work = 运行要花太长时间
file-no-words = 它没有对应的写法
file-start = 这里应是起始状态的字母，与写入时一样
link-not-a-link = 这不是运行的链接
link-from-the-future = 链接的格式是 { $version }，这里只认识格式 { $known }：它来自更高版本
link-cut = 链接缺了结尾：途中被截断了
link-altered = 链接与生成时不同：途中被改动了
link-too-long = 链接最多 { $most } 个字符；更长的运行请保存为文件
link-too-many-moments = 链接最多容纳 { $most } 个事件；更长的运行请保存为文件
link-too-much-work = 从链接打开这次运行要花太长时间；请保存为文件
link-run = 这次运行不能执行：{ $why }
link-unsayable = 第 { $number } 步操作无法写进链接
store-from-the-future = 保存内容的格式是 { $version }，这里只认识格式 { $known }：它由更高版本写入
store-damaged = 保存的内容已损坏
store-too-large = 这次运行太长，无法保存：最多 { $most } 字节
store-unsayable = 运行 { $run } 无法保存：第 { $act } 步操作没有对应的写法
store-no-room = 浏览器没有空间存放它
store-shown-left-out = { $others ->
    [0] 当前显示的运行太长，无法保存（最多 { $most } 字节）；其他运行会回来
   *[other] 当前显示的运行太长，无法保存（最多 { $most } 字节），另有 { $others } 次运行也放不下；其余的会回来
}
store-left-out = 其他运行中有 { $others } 次放不下
