### The Share panel.

share-title = 分享本次运行
share-group-slides = 幻灯片
share-group-image = 图片
share-group-file = 文件
share-playing = 请先暂停模拟，再分享当前时刻。

## Links

share-link = 当前时刻的链接
share-length = 链接包含完整的运行记录（{ $characters } 个字符），打开后定位到当前时刻。
share-long = 链接较长，部分聊天软件会将其截断，二维码也难以扫描。建议改为保存文件。
share-loopback = 此地址仅在本机可用。如需让其他设备连接，请用“raft-workshop serve --lan”启动服务器。
share-from-file = 页面是从本地文件打开的，链接仅在本机有效。请保存运行记录并发送文件。
share-no-link = 无法为本次运行生成链接：{ $sentence }。
share-copy = 复制链接
share-copied = 已复制。
share-not-copied = 浏览器禁止访问剪贴板。请选中文本后手动复制。
share-text-to-copy = 要复制的文本
share-qr = 二维码
share-qr-label = 链接的二维码
share-qr-close = 关闭二维码
share-qr-too-long = 链接过长，二维码最多容纳 { $most } 个字符。
share-copy-frame = 复制嵌入代码
share-start-paused = 以暂停状态开始
share-with-script = 链接和文件会包含已加载的脚本及当前进度。
share-with-course-lesson = 链接和文件会包含本课、当前进度和你的作答。
share-with-lesson = 链接包含本课、当前进度和你的作答。演讲者窗口中的备注只保存在文件中。
share-for-class = 发给学生：链接从第 1 页或学生上次停下的位置打开本课，不含你的作答和演讲者窗口中的备注。文件会保留全部内容。
share-class-link = 本课的链接
share-moment = 改为分享当前时刻
share-resumes-earlier = 你在本页没有按课程的步骤操作。链接和文件会显示当前时刻，但课程将从偏离处继续。
share-without-lesson = 重新打开本课的文件后，链接和文件才会包含本课。
share-not-stored = 浏览器存储空间不足，无法保存演讲、已加载的脚本或课程
share-source-too-long = 文本最多为 { $most } 字节
share-no-steps = 至少需要一个步骤，即脚本的初始设置
share-picture-part = 图片内容
share-picture-figure = Raft 论文中的图
share-picture-both = 集群和日志
share-picture-cluster = 集群
share-picture-logs = 日志
share-picture-roles = 角色
share-picture-terms = 任期
share-picture-terms-title = Raft 集群的任期
share-picture-terms-scale = 空心框表示选举，虚线框表示没有领导者。时间轴未按比例绘制。
share-picture-leader = 领导者 { $leaders }
share-picture-outdated = 领导者 { $leaders }，已过时
share-picture-no-winner = 无人当选
share-picture-title = { $time } 时的 Raft 集群
share-picture-earlier = 未显示的较早条目：{ $count }

## Files and scripts

share-save = 保存文件
share-not-saved = 浏览器阻止了下载
share-open = 打开文件
share-file = 运行记录、脚本、课程或轨迹文件
share-copy-script = 复制为脚本
share-paste = 粘贴脚本
share-script = 脚本
share-play = 运行脚本
share-draft = 恢复之前输入的内容
share-help = 也可以将运行记录、脚本、课程或轨迹文件拖放到页面上。
share-drop = 松开即可打开文件
