### The stage and the controls around it.

app-title = Raft Workshop
page-description = Интерактивный визуализатор Raft: уроните лидера, разделите сеть и пройдите каждый RPC по шагам.
language-label = Язык

## The main controls. Their English labels are a stable interface.

button-play = Пуск
button-pause = Пауза
button-step = Шаг
button-back = Назад
button-crash-leader = Уронить лидера
button-split = Разделить сеть
button-heal = Восстановить сеть
button-split-vote = Разделить голоса
button-request = Запрос клиента
message-deliver = Доставить
message-drop = Потерять
message-duplicate = Дублировать

## The other controls

button-undo = Отменить
button-redo = Повторить
button-hold = Задержать сообщения
button-new = Новый кластер
button-menu = Меню
menu-cluster = Кластер
menu-history = История
menu-teaching = Преподавание
menu-page = Справка и вид
button-help = Справка
button-read = Чтение
button-members = Состав
button-rules = Правила
button-settings = Настройки
button-branches = Ветки
button-share = Поделиться
button-present = Показ
button-theme = Светлая или тёмная тема
button-keys = Горячие клавиши
button-close = Закрыть
button-slower = Медленнее
button-faster = Быстрее
button-more-controls = Другие кнопки
button-inspector = Показать инспектор
present-exit = Выйти из показа
actions-clock = Воспроизведение
actions-faults = Сбои и запросы
speed-label = Скорость
speed-auto = Темп: авто
speed-fixed =
    { $factor ->
        [1] Реальное время
       *[other] Темп 1:{ $factor }
    }
speed-slowest = Это самый медленный темп.
speed-fastest = Это самый быстрый темп: реальное время.
clock-fast-forward = Перемотка
clock-stopped = Пауза
views-button = Вид
views-label = Виды
view-cluster = Кластер
view-diagram = Диаграмма
view-logs = Журналы
view-roles = Диаграмма ролей

## The value of a client request

request-value = Значение следующего запроса клиента
value-empty = В значении должен быть хотя бы один символ.
value-too-long =
    { $most ->
        [one] Значение не может быть длиннее { $most } байта.
       *[other] Значение не может быть длиннее { $most } байт.
    }
value-fits = { $limit } Помещается только «{ $text }».
value-forbidden = Значение не может содержать «{ $character }». Допустимы видимые символы, кроме ", @ и #.
value-reserved = Это значение зарезервировано для пустой записи лидера (no-op).

## A server's actions

server-open = Подробности и действия: { $server }
server-record = Лидер хранит для { $server }: matchIndex { $match }, nextIndex { $next }
server-crash = Уронить
server-restart = Перезапустить
server-pause = Приостановить
server-resume = Возобновить
server-timeout = Таймаут
server-heartbeat = Отправить heartbeat
server-request = Послать запрос
seat-take = Играть за { $server }
server-more = Ещё…
server-snapshot = Сделать снапшот
server-wipe = Стереть диск
server-disk-lies = Диск теряет подтверждённые записи
server-fail-write = Сорвать следующую запись на диск
server-write = Завершить запись на диск
server-transfer = Передать лидерство { $server }
server-read = Прочитать с этого сервера
server-read-itself = Чтение с фолловера
server-clock =
    { $how ->
        [right] Точные
        [fast] +{ $percent } %
       *[slow] −{ $percent } %
    }
server-remove = Удалить из кластера
server-add = Добавить в кластер

## A server card. It has room for about 14 characters per line.

role-follower = фолловер
role-pre-candidate = предкандидат
role-candidate = кандидат
role-leader = лидер
state-up = работает
state-crashed = упал
state-paused = на паузе
state-deviates = нарушил Raft
state-outdated = устарел
state-latency = путь { $value }
server-far = Далеко
state-outsider = не в составе
state-catching-up = догоняет
state-learner = ученик
card-label = { $server }, { $state }, терм { $term }
card-term = терм
card-voted = голос за { $server }
card-voted-nobody = не голосовал
card-tally = Голосов: { $count } из { $all }, нужно { $needed }
card-copies = Копий: { $count } из { $all }, нужно { $needed }
card-copies-missing = нужно ещё { $count } ✓
card-copies-committed = зафиксирована
card-copies-earlier-term = ждёт запись терма { $term }
card-overwrote = заменил
card-overwrote-many = заменено: { $count }
card-member-of = в { $set }
card-uses = видит { $set }
card-you = вы
timer-label = Время до таймаута выборов
timer-ms = { $ms } мс
timer-next = истечёт первым

## Tags on a message

message-next = далее
message-waiting = ждёт
overflow-messages = +{ $count } не показано
message-is-duplicate = дубль

## The sides of a partition

group-majority = Большинство: { group-count }
group-enough = Достаточно: { group-count }
group-minority = Нет кворума: { group-count }
group-count =
    { $set ->
        [up] в строю { $count }/{ $all }
        [old] { $count } из { $all } в C-old
        [new] { $count } из { $all } в C-new
       *[only] { $count } из { $all }
    }

## The clients

client-label = Клиенты
client-name = Клиент
client-open = Показать запросы клиента
requests-title = Запросы
client-pending = «{ $value }» ждёт на { $server }
client-pending-read = чтение ждёт на { $server }
client-will-retry = «{ $value }» ждёт повтора
client-will-retry-read = чтение ждёт повтора
client-request = запись «{ $value }» → { $server }
client-request-retried = повтор «{ $value }» → { $server }
client-reads = чтение → { $server }
client-sent-on = { $server } направляет к { $leader }
client-no-leader = ✕ { $server } не знает лидера
client-transferring = ✕ { $server } передаёт лидерство
client-answered = ✓ { $server } подтверждает «{ $value }»
client-read-answered = ✓ { $server } вернул { $value }
client-read-nothing = ✓ { $server }: состояние пусто
client-read-stale = ✕ { $server } вернул устаревшее { $value }
client-read-stale-nothing = ✕ { $server }: состояние пусто
client-unanswered = ✕ нет ответа от { $server }
client-lost = ✕ ответа нет, «{ $value }» пропало
client-request-lost = ✕ ответа нет, запрос #{ $value } пропал

## The safety properties: the five of Figure 3, and two for clients

safety-holds = Нарушений нет
safety-violated = Есть нарушение
properties-label = Свойства безопасности
property-label-holds = выполняется
property-label-violated = нарушено
property-label-election-safety = Безопасность выборов
property-label-leader-append-only = Лидер только дописывает
property-label-log-matching = Соответствие журналов
property-label-leader-completeness = Полнота лидера
property-label-state-machine-safety = Безопасность автомата
property-label-exactly-once = Однократное выполнение
property-label-linearizability = Линеаризуемость
property-election-safety = В каждом терме избирается не больше одного лидера (§5.2).
property-leader-append-only = Лидер никогда не перезаписывает и не удаляет записи своего журнала (§5.3).
property-log-matching = Если в двух журналах есть запись с одинаковыми индексом и термом, журналы совпадают вплоть до неё (§5.3).
property-leader-completeness = Зафиксированная запись есть в журнале каждого последующего лидера (§5.4).
property-state-machine-safety = Серверы никогда не применяют разные записи с одним и тем же индексом (§5.4.3).
property-exactly-once = Команда, которую клиент повторил, применяется только один раз (§8).
property-linearizability = Чтение отражает все операции записи, завершившиеся до его начала (§8).

## The legend

legend-title = Легенда
help-keys = Клавиши
help-tour = Начать обзор
legend-servers = Серверы
legend-messages = Сообщения
legend-timer = Таймер выборов. У всех колец один масштаб; когда кольцо опустеет, сервер начнёт выборы.
legend-timer-next = Этот таймер истечёт первым. Если heartbeat не ожидается, таймер показывает оставшееся время.
legend-leader = Лидер залит цветом. Цвет обозначает терм и повторяется через восемь термов.
legend-candidate = Кандидат обведён штрихами.
legend-votes = Его голоса: полученные, ожидаемые и отказы. Черта отмечает большинство.
legend-copies = Известные лидеру копии записи, включая его собственную. Когда они доходят до черты, лидер фиксирует запись.
legend-copies-earlier-term = Запись из прошлого терма. Сколько бы копий у неё ни было, она фиксируется только вместе с записью из терма лидера.
legend-card-log = Конец журнала сервера. У всех серверов показаны одни и те же индексы, а #2 значит, что записи с индексом 2 не хватает.
legend-crashed = Упавший сервер. Терм, голос и журнал сохраняются.
legend-focused = О нём говорится в строке под кластером.
legend-unwritten = Ещё не на диске: при сбое пропадёт.
legend-fast-forward = Автоматический темп пропускает время без событий.
legend-request = На диаграмме: PV — PreVote, IS — InstallSnapshot, TN — TimeoutNow, RI — ReadIndex.
legend-heartbeat = Heartbeat: AppendEntries без записей.
legend-positive = Ответ: голос отдан или запрос принят.
legend-negative = Ответ: в голосе отказано или запрос отклонён.
legend-lost = Потерянное сообщение или оборванная связь.
legend-next = «Шаг» доставит сообщение с пометкой «далее». Другое можно выбрать щелчком или этими клавишами.
legend-uncommitted = Команда a из терма 1. Сервер не знает, зафиксирована ли она.
legend-committed = Сервер знает, что запись зафиксирована.
legend-doomed = По этому индексу зафиксирована другая запись. Если все правила включены, эта будет перезаписана.
legend-skipped = Повтор команды: зафиксирован, но второй раз не применяется
legend-removed = Только что удалена или перезаписана. Прежнее значение — в углу ячейки.
legend-conflict = По этому индексу в журналах разные термы.
legend-no-op = Пустая запись (no-op) нового лидера.
legend-configuration = Запись конфигурации. C± — совместная конфигурация C-old,new.
legend-snapshot = Вошла в снапшот.
legend-band = Зелёная полоса или зелёная рамка на карточке: эти записи зафиксированы в кластере, даже если сервер ещё не знает об этом.
legend-appended = Только что добавлена.
legend-advanced = commitIndex этого сервера только что вырос.
legend-election = Идут выборы.
legend-led = В терме есть лидер.
legend-vacant = Терм остался без лидера.
legend-crash = Сервер упал. Наведите указатель на любую метку, чтобы увидеть событие, или нажмите, чтобы перейти к нему.
legend-split = Сеть разделилась.
legend-sections = Ссылка вида §5.2 указывает на раздел статьи о Raft, а с пометкой «diss.» — на раздел диссертации Диего Онгаро.

## Lists and numbers

list-more = { $list }, { $next }
list-last = { $list } и { $next }
values-quoted = «{ $value }»
values-later = ещё { $count }
number-decimal = { $whole },{ $decimals }
number-seconds = { $seconds } с

## The second download

deferred-loading = Загружается остальная часть страницы…
deferred-needed = Эта часть страницы ещё не загрузилась
deferred-missing = Часть страницы не загрузилась. Панели и уроки недоступны, а прогон не сохраняется. Проверьте соединение и блокировщик содержимого и попробуйте снова.
deferred-incomplete = Часть страницы не загрузилась. Проверьте соединение и блокировщик содержимого и попробуйте снова.
deferred-again = Повторить попытку
