### Notices, and the reasons why a command is rejected.

## Why a command is rejected or a button is disabled. Script errors reuse these sentences with the
## first letter lowercased, so none may start with a name such as AppendEntries.

rejection-no-such-server = Сервера { $server } не существует.
rejection-no-such-message = Сообщение { $message } уже не в пути.
rejection-stopped = Прогон остановлен: нарушено свойство «{ $property }».
rejection-already-running = Начальное состояние сервера можно задать только до первого события.
rejection-is-crashed = { $server } упал.
rejection-is-not-crashed = { $server } не упал.
rejection-is-paused = { $server } приостановлен.
rejection-is-not-paused = { $server } не приостановлен.
rejection-is-leader = { $server } — лидер, поэтому у него нет таймера выборов.
rejection-is-not-leader = { $server } не лидер и не может отправлять heartbeat.
rejection-no-leader = Сейчас лидера нет.
rejection-no-leader-for-change = Сейчас лидера нет. Изменение состава — это запись в журнале, поэтому ему тоже нужны лидер и большинство нынешних голосующих серверов.
rejection-receiver-paused = Сообщение { $message } нельзя доставить, пока { $server } приостановлен.
rejection-held-back = Сообщение { $message } задержано до конца разделения голосов.
rejection-too-many-messages = Достигнут предел числа сообщений в пути: { $most }.
rejection-log-full = Журнал { $server } заполнен: предел числа записей — { $most }.
rejection-term-too-high = Терм не может превышать { $most }.
rejection-index-too-high = Индекс не может превышать { $most }.
rejection-impossible-state = Недопустимое состояние: термы в журнале должны быть не меньше 1, не убывать и не превышать currentTerm, а votedFor должен указывать на существующий сервер.
rejection-timer-too-long = Таймер не может превышать { $most } с.
rejection-time-only-forward = Часы не могут идти назад.
rejection-time-too-long = Модельное время прогона ограничено { $most } ч.
rejection-too-many-events = Команда вызвала бы слишком много событий: предел — { $most }.
rejection-nothing-can-happen = Следующего события нет: нет ни сообщений в пути, ни запущенных таймеров.
rejection-nothing-to-heal = Все связи в сети уже работают.
rejection-one-side-only = Для разделения сети нужны хотя бы две группы серверов.
rejection-on-two-sides = { $server } не может быть в двух группах сразу.
rejection-already-cut = Эта связь уже оборвана или ведёт от сервера к нему самому.
rejection-is-not-cut = Эта связь не оборвана.
rejection-split-vote-alone = С одним сервером голоса не разделить: его голос уже большинство.
rejection-split-vote-no-majority = Выборы и так не состоятся: нет большинства работающих и связанных серверов.
rejection-split-vote-no-candidate = Некому стать кандидатом: каждый работающий сервер либо лидер, либо сильно отстал по терму.
rejection-split-vote-pre-vote = Пока есть лидер, pre-vote не даёт начать выборы. Сначала уроните или изолируйте лидера.
rejection-split-vote-no-rival = Для разделения голосов нужны два кандидата, а стать им может только один из доступных серверов.
rejection-split-vote-no-tie = Если начать выборы сейчас, голоса не разделятся. Дайте кластеру стабилизироваться или восстановите сеть.
rejection-split-vote-lease = Пока может действовать аренда лидера, серверы игнорируют запросы голосов. Уроните лидера или отключите аренду.
rejection-no-other-majority = Другая часть сети не сможет избрать лидера: слишком мало остальных голосующих работает и связано друг с другом.
rejection-split-vote-in-progress = Разделение голосов уже идёт.
rejection-not-a-voter = { $server } не голосующий сервер и не может начать выборы.
rejection-change-not-leader = Менять состав может только лидер.
rejection-change-no-members = В кластере должен остаться хотя бы один сервер.
rejection-change-no-change = Это и есть текущий состав.
rejection-change-catching-up = Уже идёт смена состава. Дождитесь репликации журнала на { $servers } или отмените смену.
rejection-change-not-committed = Предыдущая смена состава ещё не зафиксирована.
rejection-change-several = За раз можно добавить или удалить один сервер, а это изменение затрагивает { $servers }.
rejection-change-nothing-committed = Перед сменой состава лидер должен зафиксировать запись терма { $term }.
rejection-learner-votes = { $server } уже голосует. Чтобы сделать его учеником, лишите его права голоса.
rejection-learner-no-vote = { $server } не голосует, поэтому его нельзя лишить права голоса.
rejection-no-learner = { $server } не ученик.
rejection-change-during-transfer = Лидерство передаётся серверу { $target }. Повторите позже.
rejection-next-server = Следующим можно добавить только { $server }.
rejection-transfer-not-leader = { $server } не лидер и не может передать лидерство.
rejection-transfer-to-itself = { $server } уже лидер.
rejection-transfer-not-a-voter = { $target } не голосующий сервер и не может стать лидером.
rejection-transfer-in-progress = { $server } уже передаёт лидерство серверу { $target }.
rejection-nothing-to-compact = { $server } не применил ни одной записи после последнего снапшота.
rejection-no-configuration = { $server } не может сделать снапшот: он ещё не знает конфигурацию для применённых записей.
rejection-already-disabled = Правило «{ $rule }» уже отключено.
rejection-not-disabled = Правило «{ $rule }» не отключено.
rejection-too-many-clients = Достигнут предел числа незавершённых запросов: { $most }.
rejection-not-writing = { $server } сейчас ничего не пишет на диск.
rejection-will-fail-to-write = Для следующей записи { $server } на диск уже задан сбой.
rejection-disk-lies = Диск { $server } неисправен: он сообщает об успехе любой записи.
rejection-settings-servers = Число серверов должно быть от 1 до { $most }.
rejection-settings-latency-reversed = Минимальная задержка не может превышать максимальную.
rejection-settings-latency-range = Задержка не может превышать { $most } с.
rejection-settings-percent = Процент должен быть от 0 до 100.
rejection-settings-election-timeout-reversed = Минимальный таймаут выборов не может превышать максимальный.
rejection-settings-election-timeout-range = Таймаут выборов должен быть от { $least } мс до { $most } с.
rejection-settings-heartbeat-range = Интервал heartbeat должен быть от { $least } мс до { $most } с.
rejection-settings-retry-range = Интервал повтора должен быть от { $least } мс до { $most } с.
rejection-settings-client-retry-range = Интервал повтора клиента должен быть от { $least } мс до { $most } с.
rejection-settings-disk-range = Задержка диска не может превышать { $most } с, а её минимум не может быть больше максимума.
rejection-settings-clock-range = Часы могут отставать не более чем на 50 % и спешить не более чем на 100 %.
rejection-settings-nothing-to-snapshot = Снапшот должен охватывать хотя бы одну запись.
rejection-settings-empty-chunk = Размер фрагмента снапшота должен быть не меньше 1.
rejection-settings-no-entries = Предел числа записей в AppendEntries должен быть не меньше 1.
rejection-settings-pipeline = Глубина конвейера должна быть от 1 до { $most }.

## Undo and navigation. $what is one of the did-… phrases.

notice-nothing-before = Это начало прогона.
notice-nothing-to-undo = Нечего отменять.
notice-nothing-to-redo = Нечего повторять.
notice-no-such-event = В этом направлении такого события нет.
notice-took-back = Отменено: { $what }.
notice-did-again = Повторено: { $what }.
notice-new-branch = Создана «{ $begun }». Прежняя, «{ $kept }», доступна в панели «Ветки» (F).

## A partition that cuts a majority off from the leader

## Limits

notice-full-actions = Достигнут предел числа команд в прогоне: { $most }. Можно воспроизводить его дальше или создать ветку с более раннего момента. Для новых команд начните новый прогон отсюда.
notice-full-events = Прогон остановлен: достигнут предел числа событий ({ $most }). Вы можете просматривать его и делиться им. Чтобы продолжить, начните новый прогон отсюда.

## Scripts, links, files and browser storage. $sentence is a clause without a full stop.

notice-script = Ошибка в строке { $line } скрипта: { $sentence }.
notice-run = Не удалось добавить это в прогон: { $sentence }.
notice-replay = Предупреждение: { $sentence }.
notice-link = Не удалось использовать ссылку: { $sentence }.
notice-file = Не удалось использовать файл: { $sentence }.
notice-kept-unreadable = Не удалось восстановить прошлый сеанс: { $sentence }. Его данные не удалены.
notice-kept-left-out = Прошлый сеанс восстановлен, кроме веток, которые не удаётся воспроизвести ({ $count }).
notice-not-kept = После перезагрузки этот сеанс будет потерян: { $sentence }.
notice-kept-in-part = После перезагрузки часть сеанса будет потеряна: { $sentence }.
notice-kept-in-tab = Хранилище браузера заполнено или недоступно: если закрыть вкладку, сеанс пропадёт. Сохраните его в файл через «Поделиться».

## Languages, lessons and URL parameters. $language is a language's own name.

notice-no-texts = Не удалось загрузить перевод ({ $language }). Проверьте соединение и повторите.
notice-no-lessons = Не удалось загрузить уроки. Проверьте соединение и перезагрузите страницу.
notice-address = Недопустимый параметр URL: { $asked }. Допустимые значения: { $possible }.
notice-no-such-lesson = Урока «{ $slug }» не существует.
notice-lesson = Не удалось открыть урок. Строка { $line }: { $sentence }.
