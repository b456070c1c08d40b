### The role-play games in a room.

## The games and their goals

game-title = Игра { $number }: { $name }
game-replication = Репликация слова
game-election = Выборы лидера
game-split-vote = Разделение голосов
game-rollback = Исправление журнала
game-membership = Два новых сервера
game-goal-replication = Добейтесь, чтобы все серверы применили слово RAFT: по одной букве в записи. Лидер — S1.
game-goal-election = Выберите лидера, которого признают все серверы. Кандидатом становится тот, у кого первым истечёт таймаут выборов.
game-goal-split-vote = S1 и S2 стали кандидатами одновременно. Проводите выборы, пока кто-нибудь не получит большинство.
game-goal-rollback = S1, лидер терма 1, отрезан от остальных. В терме 2 победил S2, но S3 начал новые выборы. Выберите лидера с актуальным журналом. Затем он исправит остальные журналы, в том числе журнал S1, когда сеть восстановится.
game-goal-membership = Добавьте S4 и S5. Сначала зафиксируйте совместную конфигурацию C-old,new, в которой решают и старый, и новый состав. Затем лидер допишет C-new: зафиксируйте и её.

## The presenter

game-play-on-phones = Играть на телефонах
game-discuss = Обсудить игру
game-flooded = Кто-то засыпает игру ходами. Закройте вход в комнату, удалите незнакомых участников и начните игру заново.
game-games = Ролевые игры
game-too-many = В этой комнате исчерпан лимит игр. Откройте новую.
game-pause = Приостановить
game-resume = Возобновить
game-stop = Закончить игру
game-reopen = Продолжить игру { $number }
game-unfinished =
    { $count ->
        [one] Ещё играет { $count } группа. Всё равно перейти дальше?
        [few] Ещё играют { $count } группы. Всё равно перейти дальше?
       *[many] Ещё играют { $count } групп. Всё равно перейти дальше?
    }
game-move-on = Перейти дальше
game-watch = Смотреть
game-all-groups = Все группы
game-replay = Повтор
game-partition = Разделить сеть
game-heal = Соединить
game-crash = Уронить { $server }
game-restart = Перезапустить { $server }
game-stand-in = Передать ходы симулятору: { $name }
game-simulator = симулятор
game-absent = Нет на месте: { $names }
game-progress = Лидер { $server }, терм { $term }, commitIndex { $index }
game-leader-cut-off = { $server }, лидер терма { $term }, отрезан
game-no-leader = В терме { $term } лидера нет
game-groups-done = Групп, достигших цели: { $done } из { $groups }
game-final-logs = Итоговое состояние группы { $number }

## The state of a group or a player

game-reached = Цель достигнута
game-violated = Нарушено свойство безопасности
game-stuck = Кластер не может продолжить работу
game-stopped = Ведущий закончил игру
game-paused = Ведущий приостановил игру
game-timers = Идут таймеры выборов
game-timed-out = { $name } начинает выборы: таймер истёк первым
game-blocked = Ждём, пока ведущий перезапустит сервер или восстановит сеть
game-crashed = Ваш сервер упал. Перезапустить его может ведущий.
game-down = упал
game-not-added = ещё не добавлен
game-cut-off = Сеть разделена: сообщения между вами и { $servers } теряются.
game-healed = Сеть восстановлена: все сообщения снова доходят.

## Taking a seat

game-lots = Жребий брошен
game-lots-status = Прочитайте цель и начинайте
game-how = Каждый телефон — это сервер. В свой ход прочитайте сообщение, решите, как поступил бы Raft, и отправьте ответ.
game-servers = Серверы вашей группы: { $servers }.
game-simulated = За { $servers } играет симулятор.
game-shared = Вы ходите по очереди. Вместе с вами: { $names }.
game-begin = Начать
game-in-progress = Игра уже идёт
game-join = Присоединиться
game-join-as = Вы будете играть за { $server } ({ $group }).
game-skip = { $name } не отвечает: не ждать
game-skip-help = Иначе игра продолжится сама в течение минуты. Игрок сможет вернуть себе сервер одним нажатием.
game-away = За вас сейчас ходят другие
game-away-help = Группа продолжила без вас: телефон был не в сети или остальные ждали вашего ответа. Пропущенные ходы не считаются ошибками.
game-no-turn = Ваша группа закончила раньше, чем вы успели ответить
game-return = Вернуться в игру

## A turn

game-do-message = Ваш ход: обработайте сообщение от { $from }
game-do-timeout = Ваш таймер истёк: начните выборы
game-do-request = Ваш ход: клиент прислал «{ $value }»
game-do-heartbeat = Ваш ход: разошлите heartbeat
game-do-change = Ваш ход: начните смену состава
game-timer = Лидера нет: ждите своего таймаута выборов
game-timer-help = Каждый сервер ждёт случайное время. Если ваше истечёт первым, вы станете кандидатом.
game-timer-again = На этих выборах вы не набрали большинства. Если ваш таймер истечёт первым, вы начнёте новые выборы в следующем терме.
game-timer-held = С таким устаревшим журналом выборы не выиграть. Чтобы не терять время, теперь первым истечёт таймер другого сервера.
game-heartbeat-help = Один из фолловеров ещё не знает ваш терм или commitIndex либо получил не все записи. Отправьте ему AppendEntries. Такое сообщение без записей называется heartbeat.
game-change-help = Оператор задал новый состав: { $servers }. Сначала новые серверы догонят ваш журнал, затем вы добавите C-old,new.
game-routine = Это обычный случай: нажмите кнопку, и правила применятся сами.
game-inbox = Входящие: { $count }
game-outbox = Исходящие: { $messages }
game-votes = голоса
game-votes-needed = { $servers } (нужно { $count })
game-replicas = запись { $index } есть у
game-members = состав
game-hint = Показать правило
game-last-turn = Ваш прошлый ход
game-choose = Сначала выберите ответ.
game-sending = Отправка…
game-next = Дальше
game-send-reply = Отправить ответ
game-send = Разослать { $kind }
game-update = Обновить состояние
game-mistake = Ошибка: прочитайте пояснение
game-corrected = Ваш сервер поступил по правилам Raft, игра продолжается.
game-before = Перед этим ходом у вас было:
game-took-effect = Ваш ответ отправлен, хотя он нарушает правила.

## Questions

game-ask-grant-vote = Отдадите голос этому кандидату?
game-ask-record-vote = Какие терм и голос вы сохраните перед ответом?
game-ask-start-election = Какие терм и голос вы сохраните, став кандидатом?
game-ask-count-votes = Какой станет ваша роль с учётом этого ответа?
game-ask-step-down = Какой станет ваша роль после этого сообщения?
game-ask-append-command = Каким станет ваш журнал после запроса клиента?
game-ask-accept-entries = Примете этот AppendEntries?
game-ask-store-entries = Каким станет ваш журнал после этого AppendEntries?
game-ask-follow-commit = Каким станет ваш commitIndex после этого AppendEntries?
game-ask-advance-commit = Каким станет ваш commitIndex после этого ответа?
game-ask-back-up = Каким станет nextIndex этого фолловера после отказа?
game-ask-use-configuration = По какой конфигурации вы работаете после этого сообщения?
game-term-and-vote = терм { $term }, голос за { $server }
game-term-no-vote = терм { $term }, без голоса
game-no-members = пока нет

## The rule behind each question

game-rule-grant-vote = Отдайте голос, если терм запроса не меньше вашего, в этом терме вы не голосовали за другого, а журнал кандидата не менее актуален, чем ваш. Сравните сначала последние термы, затем длину.
game-topic-grant-vote = Голосование за кандидата
game-rule-record-vote = Больший терм заменяет ваш и сбрасывает голос. Если вы отдаёте голос, запишите кандидата в votedFor.
game-topic-record-vote = Сохранение терма и голоса
game-rule-start-election = Новый кандидат увеличивает терм на единицу и голосует за себя.
game-topic-start-election = Начало выборов
game-rule-count-votes = Кандидат становится лидером, когда за него проголосовало больше половины всех серверов, включая его самого. До этого он остаётся кандидатом.
game-topic-count-votes = Подсчёт голосов
game-rule-step-down = Станьте фолловером, если видите больший терм или AppendEntries от лидера вашего терма. Меньший терм ничего не меняет.
game-topic-step-down = Переход в фолловеры
game-rule-append-command = Лидер дописывает команду в журнал со своим текущим термом. Маленькая цифра у записи — это её терм.
game-topic-append-command = Добавление команды клиента
game-rule-accept-entries = Примите сообщение, если его терм не меньше вашего, а у вашей записи с индексом prevLogIndex терм равен prevLogTerm. Индекс 0 совпадает всегда.
game-topic-accept-entries = Приём AppendEntries
game-rule-store-entries = Отклонённое сообщение не меняет журнал. Иначе записи идут сразу после prevLogIndex. Уже имеющиеся остаются. Если у вашей записи другой терм, удалите её и все следующие.
game-topic-store-entries = Сохранение записей из AppendEntries
game-rule-follow-commit = Если сообщение принято, поднимите commitIndex до leaderCommit, но не дальше последней записи, которую оно охватывает.
game-topic-follow-commit = commitIndex фолловера после AppendEntries
game-rule-advance-commit = Зафиксируйте последнюю запись своего терма, которая есть у большинства, считая вас и этот ответ.
game-topic-advance-commit = commitIndex лидера после ответа
game-rule-joint = При C-old,new нужно большинство и в старом, и в новом составе.
game-rule-back-up = После отказа лидер уменьшает nextIndex этого фолловера на единицу и повторяет попытку.
game-topic-back-up = Уменьшение nextIndex
game-rule-use-configuration = Сервер работает по последней конфигурации в своём журнале сразу после записи, не дожидаясь её фиксации.
game-topic-use-configuration = Переход на новую конфигурацию

## The variables on a phone

game-terms = Что означают переменные
game-term-persistent = Последний известный вам терм и сервер, за который вы в нём проголосовали. Оба значения хранятся на диске и переживают сбой.
game-term-log = R₁ — команда R, добавленная в терме 1. Число над записью — её индекс. Зафиксированные записи закрашены.
game-term-commit = Индекс последней записи, о фиксации которой вы знаете. Лидер передаёт свой commitIndex в поле leaderCommit.
game-term-match = Последний индекс, который точно есть у фолловера, и следующий индекс, который лидер ему отправит.
game-term-prev = Индекс и терм записи, стоящей перед новыми. Она должна быть в вашем журнале.
game-term-last = Индекс и терм последней записи кандидата. Актуальнее журнал, у которого последний терм больше, а при равных термах — более длинный.
