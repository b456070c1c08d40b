### The panels next to the stage, and the warning banner.

## The banner. $instead is one of the instead-… sentences.

banner-disabled =
    { $count ->
        [1] Отключено правило «{ $rules }». { $instead }
       *[other] Отключены правила ({ $count }): { $rules }.
    }
banner-stopped = Прогон остановлен. Вернитесь назад или создайте новый кластер.
banner-unsafe-lease = Небезопасно: чтению по аренде нужна верность лидеру. Без неё нового лидера могут избрать, пока старый ещё обслуживает чтение.
banner-show = Правила…
value-invisible = В значении нужен хотя бы один видимый символ.
banner-show-breaks = Показать, что сломается
banner-restore = Вернуть все правила
assumption-erased = { $count ->
        [1] Диск { $servers } был стёрт
       *[other] Диски { $servers } были стёрты
    }. Raft предполагает, что диски не теряют данные.
assumption-lost-writes = На { $servers } пропали данные, подтверждённые диском. Raft полагается на диски.
assumption-overridden = Ответы { $servers } шли в обход правил. Raft предполагает, что серверы их соблюдают.
assumption-injected = В сеть было добавлено поддельное сообщение. Raft предполагает, что подделок нет.
assumption-drift = При чтении по аренде часы шли с разной скоростью. Аренде нужны точные часы.
assumption-stickiness = Чтение по аренде работало без верности лидеру. Аренда безопасна только с ней.
assumption-rules = { $count ->
        [1] Правило «{ $rules }» отключали. Оно необходимо.
       *[other] Правила «{ $rules }» отключали. Они необходимы.
    }
assumption-preset-state = Начальное состояние задал скрипт. Raft безопасен лишь в достижимых состояниях.
assumption-continued = Начальное состояние взято из прогона, где допущения Raft могли быть нарушены.
assumption-several = Всё это вне гарантий Raft.
rule-is-disabled = отключено

## Network partitions

split-title = Разделение сети
split-group = группа { $side }
split-move = Перевести { $server } в другую группу
split-preview = Предпросмотр
split-link = Оборвать связь между { $from } и { $to }
split-link-one-way = Оборвать связь от { $from } к { $to }
split-leader-alone = Изолировать лидера
split-leader-minority = Лидер в меньшинстве
split-halves = Пополам
split-help = Или отметьте серверы и нажмите «Разделить»
split-server = { $server }: { $side }
split-apply = Разделить
split-reset = Сбросить
split-links-help = Или нажмите на связь: оборвать или вернуть
split-cut-one = В одну
split-cut = Таблица
split-cut-help = Ячейка — одно направление: строки отправляют, столбцы получают.
split-cut-both = В обе стороны
split-cut-way = { $from } → { $to }
split-cut-partitioned = { $from } и { $to } находятся в разных частях сети.

## New cluster

new-title = Новый кластер
new-servers = Серверов (от 1 до 9)
new-seed = Seed генератора
new-timeout-min = Мин. таймаут выборов, мс
new-timeout-max = Макс. таймаут выборов, мс
new-heartbeat = Интервал heartbeat, мс
new-latency-min = Мин. задержка, мс
new-latency-max = Макс. задержка, мс
new-loss = Потери сообщений, %
new-start = Запустить
new-from-here = Новый прогон отсюда
new-from-here-help = Начинает прогон с пустой историей из текущего состояния, включая таймеры, сообщения в пути, разделения сети и настройки. Незавершённые запросы клиентов отменяются.
new-error = В поле «{ $field }» нужно целое число от { $min } до { $max }.

## Membership

members-title = Состав
members-present = Голосующие серверы: { $old }.
members-joint = Совместный консенсус: переход от { $old } к { $new }. Для любого решения нужно большинство в обоих составах.
members-add = Добавить { $server }
members-new = Новый сервер
members-voters = Выбрать голосующих
learners-add = Добавить учеником
learners-remove = Удалить ученика
learners-promote = Сделать голосующим
learners-demote = Сделать учеником
members-apply = Изменить состав
learners-help = Ученик (learner) получает журнал, но не голосует.
learner-add = Добавить { $server } как ученика
learner-remove = Удалить { $server }
learner-promote = Сделать { $server } голосующим
learner-demote = Сделать { $server } учеником
members-cluster-full = Достигнуто максимальное число серверов: { $most }.

## A server's details: its variables (Figure 2), received messages and role transitions (Figure 4)

server-title = { $server }
server-group-log = Журнал
server-group-reads = Чтение
server-group-transfer = Передать лидерство
server-group-members = Состав
server-group-disk = Диск
server-group-clock = Часы
inspector-changes = Что изменило последнее событие
inspector-changed-nothing = Недавних изменений нет.
inspector-changed-before =
    { $count ->
        [one] Ничего. Последнее изменение было { $count } событие назад:
        [few] Ничего. Последнее изменение было { $count } события назад:
       *[other] Ничего. Последнее изменение было { $count } событий назад:
    }
inspector-no-such = —
inspector-written = Персистентное состояние (переживает сбой)
inspector-volatile = Состояние в памяти (теряется при сбое)
inspector-forgotten = Состояние в памяти потеряно при сбое.
inspector-timer-left = Таймаут выборов истечёт через { $ms } мс.
inspector-received = Полученные сообщения
inspector-received-none = Недавних сообщений нет.
inspector-from = от { $from }
inspector-accepted = принято
inspector-processed = обработано
inspector-rejected = отклонено
inspector-ignored = проигнорировано
inspector-roles = Смена ролей
roles-leader-of-term = { $server } (терм { $term })
inspector-change = { $from } → { $to }
inspector-last-change = Последний переход, { $time }: { $change } ({ $section }).
inspector-no-change = Роль в последнее время не менялась.
transition-starts = запускается
transition-campaigns = таймаут, начинает выборы
transition-campaigns-again = таймаут, новые выборы
transition-starts-pre-vote = таймаут, начинает pre-vote
transition-repeats-pre-vote = таймаут, новый pre-vote
transition-pre-voted = получает большинство в pre-vote
transition-wins = получает голоса большинства серверов
transition-gives-up = узнаёт о лидере или о новом терме
transition-steps-down = видит более высокий терм
fact-term = currentTerm
fact-voted = votedFor
fact-log = log[]
fact-snapshot = снапшот
fact-members = состав
fact-state = статус
fact-role = роль
fact-commit = commitIndex
fact-applied = lastApplied
fact-machine = автомат
fact-incoming = входящий снапшот
fact-leader-contact = последняя связь с лидером
fact-leader = известный лидер
fact-timer = таймаут выборов
fact-retry = следующий повтор
fact-votes = голоса от
fact-rejections = отказы от
fact-next = nextIndex[{ $server }]
fact-match = matchIndex[{ $server }]
fact-sending = передача снапшота на { $server }
fact-resend = следующий повтор для { $server }
fact-heartbeat = следующий heartbeat
fact-catch-up = догоняют журнал
fact-transfer = кому передаёт лидерство
fact-quorum = недавно ответили
fact-reads = ожидающие чтения
fact-read =
    { $index ->
        [none] чтение { $read }: ждёт коммита в этом терме
       *[other] чтение { $read }: нужно применить индекс { $index }, подтвердили: { $servers }
    }
fact-at = в { $time }
fact-nobody = нет
fact-nothing = пусто
fact-none = нет
fact-empty = пуст
fact-entries = { $entries } (последний индекс { $last })
fact-snapshot-holds = { $values }, до индекса { $index } (терм { $term })
fact-values-of = снапшот до индекса { $index } (терм { $term }), значений: { $count }

## Settings. Each has a name and a description.

settings-title = Настройки
settings-timing = Таймауты и сеть
settings-reset = Сбросить
settings-at-defaults = Уже выбраны значения по умолчанию.
settings-elections = Выборы
settings-log = Журнал и состав
settings-faults = Сбои
setting-about = Пояснить: «{ $name }»
setting-at-entries = Записей на снапшот
setting-after-ms = Повтор через, мс
setting-disk-ms = Макс. задержка, мс
setting-messages = Макс. сообщений в пути к фолловеру
setting-pre-vote = Pre-vote
explain-pre-vote = Прежде чем увеличить терм, сервер проверяет, может ли он победить. Поэтому сервер, вернувшийся из изоляции, не мешает лидеру (диссертация, §9.6).
setting-leader-stickiness = Верность лидеру
explain-leader-stickiness = Сервер, недавно получивший сообщение от лидера, игнорирует RequestVote даже с более высоким термом (§6). Исключения — принудительный таймаут и передача лидерства. Выключите, чтобы точно следовать рисунку 2.
setting-check-quorum = Проверка кворума
explain-check-quorum = Если большинство не отвечает дольше таймаута выборов, лидер слагает полномочия, и клиенты могут найти нового (диссертация, §6.2).
setting-no-op = Пустая запись (no-op)
explain-no-op = Новый лидер добавляет пустую запись. Вместе с ней фиксируются и записи прошлых термов (§8).
setting-snapshot-at = Автоматические снапшоты
explain-snapshot-at = Применив заданное число записей, каждый сервер сжимает журнал в снапшот (§7).
setting-client-retry = Повторы клиентов
explain-client-retry = Не получив ответа, клиент повторяет запрос на следующем сервере с тем же порядковым номером, поэтому команда применяется один раз (§8).
setting-disk = Задержка диска
explain-disk = Запись на диск занимает время. Сервер отвечает, только сохранив голос или записи, а несохранённые данные при сбое теряются (рисунок 2).
setting-lease = Чтение по аренде
explain-lease = Получив подтверждение большинства, лидер обслуживает чтение локально в течение минимального таймаута выборов. Это безопасно, только если все часы идут с одной скоростью.
setting-faults = Внесение сбоев
explain-faults = Случайным образом роняет и приостанавливает серверы, разделяет сеть и обрывает связи, а время от времени всё восстанавливает. Сбои определяются значением seed и попадают в историю. При нарушении безопасности они прекращаются.
setting-faults-rate = Частота сбоев: { $percent } %
setting-backup = Быстрый откат nextIndex
explain-backup = Отклоняя AppendEntries, фолловер сообщает конфликтующий терм и его первый индекс, и лидер пропускает сразу весь терм, а не одну запись (§5.3).
setting-pipeline = Конвейер
explain-pipeline = Лидер сдвигает nextIndex при отправке записей, не дожидаясь ответа, и откатывает его после отказа или таймаута (диссертация, §10.2.2).
setting-single = Смена состава по одному
explain-single = Одна запись журнала добавляет или удаляет один сервер без совместного консенсуса. Сначала лидер должен зафиксировать запись своего терма (диссертация, §4.1).

## What the narration says about the timing

timing-set-timeout = Таймаут выборов теперь { $value }: каждый таймер перейдёт на него при следующем сбросе.
timing-set-heartbeat = Интервал heartbeat теперь { $value } мс: он должен быть намного меньше таймаута выборов.
timing-set-latency = Задержка теперь { $value }: запрос с ответом должны занимать намного меньше таймаута выборов.
timing-set-server-latency = Сообщения к { $server } и от него теперь идут { $value }: фиксация ждёт лишь самое быстрое большинство.
timing-set-leader-latency = Сообщения к { $server } и от него теперь идут { $value }: он лидер, поэтому каждая фиксация ждёт пути туда и обратно.
timing-reset-server-latency = У { $server } снова общая для кластера задержка.
timing-set-loss = Потери сообщений теперь { $value }%: Raft повторяет запросы, оставшиеся без ответа.
timing-set-slow-clock = Часы { $server } теперь идут на { $percent } % медленнее: его таймеры срабатывают позже.
timing-set-fast-clock = Часы { $server } теперь идут на { $percent } % быстрее: его таймеры срабатывают раньше.
timing-reset-clock = Часы { $server } снова идут точно.
timing-no-leader-lasts = Лидеры не держатся: heartbeat идёт раз в { $interval } мс, а фолловеры ждут лишь { $timeout }.
timing-slow-heartbeat = Heartbeat слишком редок: он идёт раз в { $interval } мс, а фолловеры ждут { $timeout }.

## Rules that can be disabled. Each has a name, the paper's requirement (demand-…) and the behavior
## while it is disabled (instead-…). Each sentence must make sense on its own.

rules-title = Правила
rules-help = Отключите правило и посмотрите, что сломается.
rules-none-disabled = Отключённых правил нет.
rule-vote-once = Один голос за терм
rule-statement-vote-once = В каждом терме сервер голосует не более чем за одного кандидата.
rule-disabled-vote-once = Теперь серверы голосуют за нескольких кандидатов в одном терме.
rule-persist-vote = Сохранять терм и голос
rule-statement-persist-vote = Перед ответом сервер записывает currentTerm и votedFor на диск.
rule-disabled-persist-vote = Теперь при сбое сервер теряет терм и голос.
rule-up-to-date = Ограничение выборов
rule-statement-up-to-date = Голос получает только кандидат с не менее актуальным журналом.
rule-disabled-up-to-date = Теперь серверы голосуют, не сравнивая журналы.
rule-current-term = Фиксировать только записи текущего терма
rule-statement-current-term = Лидер считает реплики только для записей своего терма.
rule-disabled-current-term = Теперь лидеры фиксируют записи прошлых термов по числу реплик.
rule-log-matching = Проверка согласованности журнала
rule-statement-log-matching = Фолловер принимает записи, только если совпали prevLogIndex и prevLogTerm.
rule-disabled-log-matching = Теперь фолловеры добавляют записи, не проверяя предыдущую.
rule-truncate = Усекать только при конфликте
rule-statement-truncate = Фолловер удаляет записи, только если они конфликтуют с записями лидера.
rule-disabled-truncate = Теперь фолловеры удаляют всё после prevLogIndex даже без конфликта.
rule-random-timeouts = Случайные таймауты выборов
rule-statement-random-timeouts = Таймауты случайны, поэтому серверы редко начинают выборы одновременно.
rule-disabled-random-timeouts = Теперь у всех серверов одинаковый таймаут выборов.
rule-majority = Требовать большинство
rule-statement-majority = Для избрания и коммита нужно больше половины серверов.
rule-disabled-majority = Теперь для избрания и коммита хватает половины серверов с округлением вниз.
rule-step-down = Уступать более высокому терму
rule-statement-step-down = Увидев более высокий терм, сервер становится фолловером.
rule-disabled-step-down = Теперь лидеры и кандидаты принимают более высокий терм, не меняя роли.
rule-joint = Совместный консенсус
rule-statement-joint = Для смены состава нужно большинство и в старом, и в новом составе.
rule-disabled-joint = Теперь кластер сразу переходит на новый состав.
rule-dedup = Отбрасывать повторы команд
rule-statement-dedup = Серверы распознают повтор по номеру и применяют команду один раз.
rule-disabled-dedup = Теперь повторно отправленная команда может примениться несколько раз.
rule-read-confirmation = Подтверждать лидерство перед чтением
rule-statement-read-confirmation = Сервер отвечает на чтение только после того, как лидер сверился с большинством.
rule-disabled-read-confirmation = Теперь серверы читают из локального состояния, которое могло устареть.
rule-commit-before-read = Коммит в текущем терме перед чтением
rule-statement-commit-before-read = Лидер обслуживает чтение, только зафиксировав запись своего терма, например no-op.
rule-disabled-commit-before-read = Теперь новый лидер читает по commitIndex, который мог устареть.
rule-persist-log = Сохранять журнал
rule-statement-persist-log = Сервер сохраняет записи на диск, прежде чем подтвердить их.
rule-disabled-persist-log = Теперь при сбое сервер теряет журнал.
rule-commit-before-change = Коммит в текущем терме перед сменой состава
rule-statement-commit-before-change = Прежде чем добавить или удалить один сервер, лидер фиксирует запись своего терма (Онгаро, 2015).
rule-disabled-commit-before-change = Теперь новый лидер может менять состав, пока изменение прежнего лидера не завершено.

## The model checker. $depth counts actions, such as a whole election; $events counts the simulator's
## events.

search-title = Поиск контрпримера
search-help = Поиск перебирает сценарии небольшого кластера с текущими правилами, начиная с коротких. Что искать:
search-goals = Цель поиска
search-any-violation = Нарушение безопасности
search-split-vote = Разделение голосов
search-two-leaders = Два лидера
search-overwritten-entry = Перезапись
search-rollback = Откат
search-lost-entry = Потеря записи у большинства
search-custom = Своя цель
search-until = Условия через «and» (одновременно) или «then» (по порядку)
search-draw = Или нарисуйте журналы. Щелчок по ячейке повышает терм, а после терма 4 удаляет запись. Пустая строка означает любой журнал.
search-drawn-entry = { $server }, индекс { $index }: { $term ->
    [0] записи нет
   *[other] терм { $term }
  }
search-servers = { $count } { $count ->
    [one] сервер
    [few] сервера
   *[other] серверов
  }
search-start = Искать
search-cancel = Отменить поиск
search-play = Воспроизвести по шагам
search-script = Показать скрипт
search-goes-on = Идёт поиск… Состояний: { $states }. Глубина: { $depth }. Память: { $megabytes } из { $most } МБ.
search-found = Найден контрпример: нарушается свойство «{ $property }». Событий: { $events }, действий в кратчайшем сценарии: { $depth }, проверено состояний: { $states }.
search-reached = Цель достижима. Событий: { $events }, действий в кратчайшем сценарии: { $depth }, проверено состояний: { $states }.
search-from-start = Цель достигнута уже в начальном состоянии.
search-not-within = Цель недостижима в заданных границах (термов: { $terms }, запросов: { $requests }, сбоев: { $crashes }). Проверено состояний: { $states }. Глубина: { $depth }.
search-most-messages = Максимальное число сообщений в пути при поиске: { $most }.
search-not-yet = Поиск достиг предела (проверено состояний: { $states }). На глубине меньше { $depth } цель недостижима.
search-nothing = В заданных границах нарушений безопасности не найдено. Проверено состояний: { $states }. Глубина: { $depth }.
search-liveness = Нарушений безопасности не найдено. Случайные таймауты обеспечивают живость, а не безопасность: без них голоса могут делиться бесконечно, и лидер не будет избран. Проверено состояний: { $states }. Глубина: { $depth }.
search-too-many-states = Поиск достиг предела числа состояний ({ $limit }). На глубине меньше { $depth } нарушений безопасности нет.
search-too-much-memory = Поиск достиг предела памяти в { $limit } МБ (проверено состояний: { $states }). На глубине меньше { $depth } нарушений безопасности нет.
search-failed = Не удалось запустить поиск. Обновите страницу и повторите попытку или выполните «raft-workshop search» в командной строке.
rule-show-breaks = Показать, что сломается без правила «{ $rule }»
rule-without = Без правила «{ $rule }»
rules-liveness = Живость
rules-liveness-about = Рано или поздно кластер выбирает лидера (§5.2).

## A walkthrough of a failure, and of the same schedule with the rule

walkthrough-label = Воспроизведение результата поиска
walkthrough-searching = Ищем кратчайший путь к сбою…
walkthrough-without =
    { $count ->
        [1] Без правила «{ $rules }»
       *[other] Без правил: { $rules }
    }
walkthrough-with =
    { $count ->
        [1] Тот же сценарий с правилом «{ $rules }»
       *[other] Тот же сценарий с правилами: { $rules }
    }
walkthrough-place =
    { $at ->
        [0] Шагов: { $count }
       *[other] Шаг { $at } из { $count }
    }
walkthrough-next = Далее
walkthrough-restore = Повторить с правилом
walkthrough-leave = К своему прогону
walkthrough-details = Ссылка и скрипт
walkthrough-link = Ссылка на начало:
walkthrough-left = Этот момент не входит в сценарий.
walkthrough-would-act = Здесь сработало бы отключённое правило: { $statement }
walkthrough-acts = Здесь срабатывает правило. { $statement }
walkthrough-survives = Поэтому терм, голос и журнал { $server } переживут это падение.
walkthrough-drops = В этом сценарии сеть теряет часть сообщений.
walkthrough-late = Приходит старое, задержавшееся сообщение от { $from }.
walkthrough-reached = Цель достигнута.
walkthrough-lost-election = В терме { $term } лидером стал сначала { $first }, затем { $second }. Они могли бы сохранить разные записи под одним индексом, а журналы казались бы одинаковыми.
walkthrough-lost-write = Запись «{ $value }» зафиксирована, и терять её нельзя. Но у нового лидера { $leader } её нет.
walkthrough-lost-entry = Запись { $index } зафиксирована, и терять её нельзя. Но у нового лидера { $leader } её нет.
walkthrough-lost-members = Серверы по-разному представляют состав кластера. Одно большинство зафиксировало запись { $index } из терма { $term }, а другое выбрало лидером { $leader }: у него этой записи нет.
walkthrough-heals = Сеть восстанавливается.
walkthrough-returns = { $server } возвращается в строй.
walkthrough-writes = Клиент записывает «{ $value }».
walkthrough-erased-write = Зафиксированная запись «{ $value }» потеряна: { $leader } стёр её из журналов своих фолловеров.
walkthrough-erased-entry = Зафиксированная запись { $index } потеряна: { $leader } стёр её из журналов своих фолловеров.
walkthrough-erased-members = { $leader } стёр зафиксированную запись { $index } со всех серверов своей конфигурации. Она осталась только на { $servers }, вне этой конфигурации.
walkthrough-lost-state = { $first } и { $second } выполнили разные команды под индексом { $index }, и их копии данных разошлись.
walkthrough-lost-once = Клиент хотел выполнить команду один раз, а { $server } выполнил её дважды. Будь это платёж, клиент заплатил бы дважды.
walkthrough-lost-read = Клиенту подтвердили запись «{ $value }», но затем на чтение ответил сервер, который её не применил. Запись будто исчезла.
walkthrough-lost-liveness = В каждом терме таймауты истекают одновременно, и каждый сервер голосует за себя. Лидера не будет никогда, и кластер не примет ни одной записи.
walkthrough-saved = На этот раз безопасность не нарушена.
walkthrough-saved-election = На этот раз ни в одном терме нет двух лидеров.
walkthrough-saved-entry = На этот раз ни одна зафиксированная запись не потеряна.
walkthrough-saved-uncommitted = На этот раз затёртая запись не была зафиксирована. Её сохранность никому не обещали, поэтому её потеря безвредна.
walkthrough-saved-state = На этот раз серверы не выполняют разных команд.
walkthrough-saved-once = На этот раз команда выполнена только один раз.
walkthrough-saved-read = На этот раз сервер не отвечает на чтение, пока не убедится, что его данные актуальны.
walkthrough-saved-liveness = На этот раз у одного сервера таймаут истёк раньше, и он получил голоса остальных.

## The search that starts when a user who plays a server deviates from Raft

lookahead-title = Может ли ответ { $server } нарушить безопасность?
lookahead-goes-on = Идёт поиск… Проверено состояний: { $states }.
lookahead-nothing = Из этой позиции за { $depth } { $depth ->
    [one] шаг
    [few] шага
   *[other] шагов
  } — нет. Но Raft рассчитан на честные серверы: в другой позиции для этого хватит одной лжи.
lookahead-harm = Да: свойство «{ $property }» может быть нарушено через { $events } { $events ->
    [one] событие
    [few] события
   *[other] событий
  }.
lookahead-bounds = Шаг — это доставка сообщения, выборы, обмен лидера с одним сервером или запрос клиента. Границы поиска: новых термов — { $terms }, запросов — { $requests }, состояний — { $most }.
lookahead-show = Показать контрпример
lookahead-unsearched = Состояние этого кластера слишком велико для поиска.

## The bar for a script that is played line by line

script-title = Скрипт
script-place = Строка { $at } из { $count }
script-next = далее:
script-end = Конец скрипта.
script-leave = Закрыть скрипт

## Branches

run-name = Прогон { $number }
branch-name = Ветка { $number }
branches-title = Ветки
branches-help = Если вернуться назад и поступить иначе, появится новая ветка. Выберите ветку, чтобы перейти к ней.
branches-run = Событий: { $events }, до { $until }
branches-goes-on = Начинается с состояния другого прогона.
branches-branch = Начало: { $from }, { $at }. { $first } Событий: { $events }, до { $until }
branches-last = Восстановить прошлый сеанс
branches-not-replayed = Событий: { $events }. Ветка откроется не сразу.
branches-nothing-done = С тех пор ничего не произошло.
branches-gone = удалённая ветка
branches-here = Текущую ветку удалить нельзя.
branches-name = Название: { $name }
branches-rename = Переименовать: { $name }
branches-delete = Удалить: { $name }
