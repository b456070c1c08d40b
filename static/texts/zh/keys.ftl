## The keyboard shortcuts

keys-title = 快捷键
keys-play = 播放或暂停
keys-step = 前进到下一个事件
keys-back = 后退一个事件
keys-message = 选择消息
keys-speed = 减速或加速
keys-auto = 自动速度
keys-server = 打开对应服务器的菜单，或选择对应答案
keys-heartbeat = 让领导者立即发送心跳
keys-tab = 移到下一个控件
keys-switch = 单键快捷键
keys-switch-help = 关闭后，字母、数字、符号和空格键不再触发快捷操作。
keys-selected = 已选中：{ $label }
keys-close = 关闭菜单或面板
keys-jump = 跳到上一次或下一次选举或提交
keys-diagram = 切换时空图
keys-logs = 切换日志视图

## Going back and presenting

button-rewind = 倒回
menu-rewind = 倒回到上一条命令
speed-auto-scaled = 自动 { $percent }%
speed-auto-limit = 已到自动速度的极限。点击速度两次可改用固定速度。
speed-fix = 改用固定速度
keys-rewind = 回到上一条命令之前
keys-blank = 在投影视图中黑屏
keys-full-screen = 在投影视图中恢复全屏
present-full-screen = 全屏
notice-no-earlier-command = 之前没有命令。
replay-next = 下一步重放：{ $label }
replay-later = { $count } 步后重放：{ $label }
