## The list of messages in flight

flight-title = 传输中
flight-label = 传输中的消息
flight-none = 没有传输中的消息。
flight-deliver-all = 全部投递
flight-drop-all = 全部丢弃
flight-skip = 跳过例行消息
flight-skip-help = 有更重要的事情发生时，“单步”会略过不带来任何变化的灰色消息。
flight-deliver = 投递：{ $label }
flight-drop = 丢弃：{ $label }
flight-lost = 将丢失
flight-down = { $server } 已崩溃
flight-paused = { $server } 已暂停
flight-delayed = 强制延迟
flight-selected = 选中的消息
flight-select = 请先选择一条消息。
undo-deliver-all = 投递 { $count } 条消息
undo-drop-all = 丢弃 { $count } 条消息
