### The step inspector and the narration line.

## The narration line. Everything up to the first colon or period is bold.

narration-leader-down = Лидер { $server } упал: без его heartbeat таймеры выборов не сбрасываются.
narration-write-in-doubt = Лидер { $server } упал: клиент остался без ответа и не знает, сохранится ли запись.
narration-restarted = { $server } перезапускается фолловером: сохраняются терм, голос и журнал, но не роль.
narration-rejoined = Бывший лидер { $server } теперь следует за { $leader }: он принимает более высокий { $commit ->
        [learned] терм { $term } и заново узнаёт, что зафиксировано
       *[unchanged] терм { $term }
    }.
narration-partitioned = Сеть разделена: избирать и фиксировать может только большинство.
narration-splitting = Ничья подстроена: симулятор синхронизирует таймауты и { $delays ->
        [held] задерживает запросы к { $held }
       *[ordered] задаёт порядок запросов
    }.
narration-needed =
    { $set ->
        [only] { $needed } из { $members } { $members ->
            [one] голоса
           *[other] голосов
        }
       *[other] большинство и в C-old, и в C-new
    }
narration-voters =
    { $set ->
        [old] голосующих в C-old
        [new] голосующих в C-new
       *[only] голосующих
    }
narration-of-set =
    { $set ->
        [old] { " " }в C-old
        [new] { " " }в C-new
        [only] { "" }
       *[both] { " " }и в C-old, и в C-new
    }
narration-split-vote =
    Голоса разделились { $tally }: { $reply ->
        [vote] даже с голосом { $voter } за { $server } никто
        [denial] после отказа { $voter } кандидату { $server } никто
       *[none] никто
    } не наберёт в этом терме { $cause ->
        [rivals] { narration-needed }
        [unreachable] { narration-needed }, пока нет связи с { $servers }
       *[held] { narration-needed }, пока запросы к { $servers } задержаны
    }. { $timeouts ->
        [fixed] При равных таймаутах ничья, скорее всего, повторится.
        [narrow] Таймаут у всех { $timeout }, и таймеры обычно истекают разом.
       *[random] Следующего кандидата выберут случайные таймауты.
    }
narration-no-leader = Лидера нет. Выборы начнутся с первым таймаутом.
narration-paused = Лидер { $server } приостановлен: он не шлёт heartbeat, и остальные могут избрать нового лидера.
narration-too-few-up = Избрать лидера невозможно: из { $members } { narration-voters } в строю { $have }, а нужно по-прежнему { $needed }.
narration-no-side = Избрать лидера невозможно: ни в одной из частей сети нет работающего большинства{ narration-of-set }.
narration-cut-links = Избрать лидера невозможно: из-за обрывов ни у одного сервера нет двусторонней связи с большинством{ narration-of-set }.
narration-no-candidate = Лидера не выбрать: каждому серверу не хватает большинства в его конфигурации, актуального журнала или права голоса.
narration-election =
    Идут выборы: { $servers } { $count ->
        [1] собирает
       *[other] собирают
    } голоса, для победы нужно набрать { narration-needed }.
narration-pre-vote = Идёт предварительное голосование: прежде чем начать выборы, { $servers } нужно набрать { narration-needed }.
narration-leads = { $server } — лидер терма { $term }. Его heartbeat не дают истечь таймерам фолловеров.
narration-leads-some =
    { $server } — лидер терма { $term }. Ему { $set ->
        [only] доступны { $have } из { $members } { narration-voters }, а для фиксации хватает любых { $needed }
       *[other] доступно большинство и в C-old, и в C-new, этого хватает для фиксации
    }.
narration-keeps-retrying = Остальным он повторяет запросы.
narration-leads-alone = { $server } — лидер терма { $term }. Голосует только он, поэтому сам составляет большинство.
narration-replicating = { $server } реплицирует запись { $index }: он зафиксирует её, когда она будет у { $set ->
        [only] большинства
       *[other] большинства и в C-old, и в C-new
    }.
narration-cut-off = Лидеру { $server } недоступно большинство{ narration-of-set }: команды он принимает, но зафиксировать их не может.
narration-cut-off-read = Лидер { $server } не может ответить на чтение: большинство{ narration-of-set } не подтверждает его лидерство, и его данные могли устареть.
narration-unanswered = Лидер { $server } не может фиксировать записи: до него доходит мало ответов{ narration-of-set }. Его heartbeat доходят, и эти фолловеры не начинают выборы.
narration-all-cut-off = Лидеру { $server } недоступно большинство{ narration-of-set }: он не может фиксировать новые команды, а другого лидера не избрать.
narration-outdated = { $server } всё ещё считает себя лидером: он не знает, что начался терм { $term }.
narration-two-leaders = { $server } — лидер терма { $term }. Не зная этого, { $other } считает себя лидером терма { $old }.
narration-still-leads = { $other } всё ещё считает себя лидером терма { $old }.
narration-vacancy = Лидера не было { $ms } мс.
narration-write-survived = Запись «{ $value }» сохранилась: победить может только тот, у кого она есть.
narration-no-op = Он добавляет необязательную пустую запись (∅), чтобы зафиксировать прежние.
narration-waits-for-disk = Ответ ждёт записи на диск: всё подтверждённое должно пережить сбой.
narration-lacks-write = Значит, у него нет и зафиксированной записи «{ $value }».
narration-survived-committed = Запись «{ $value }» осталась зафиксированной: её сохранило большинство. Лидер { $server } отметит это только со своей следующей записью.
narration-survived-uncommitted = Журнал по запись «{ $value }» уже не пропадёт. Лидер { $server } зафиксирует её только вместе с записью своего терма.
narration-ms = { $fixed ->
        [yes] { $min } мс
       *[no] { $min }–{ $max } мс
    }
narration-short-timeout = Таймаут выборов слишком мал для этой сети: ответа нужно ждать { $trip }, а кандидат ждёт { $timeout }.
narration-stall-loss = Сообщения не доходят: сеть теряет их все.
narration-stall-read = Лидер { $server } пока не может ответить на чтение: сначала нужно зафиксировать запись своего терма.
narration-stall-earlier-term = Лидер { $server } не может считать запись { $index } зафиксированной: сначала нужно зафиксировать запись своего терма.
narration-stall-old-leader = Запрос застрял у прежнего лидера { $other }: связь с большинством есть только у { $server }.
narration-stall-paused = { $server } — лидер терма { $term }. Запрос застрял у { $other }: он приостановлен.
narration-stall-follower = Чтение застряло у { $other }: у него нет двусторонней связи с лидером { $server }.
narration-stall-joining = { $other } не может догнать журнал: лидер { $server } не получает от него ответов.
narration-stall-transfer = { $server } не может передать лидерство: { $other } не получает его сообщений.
narration-stall-leftover = У { $other } осталась незафиксированная запись { $index }: лидеру { $server } пока нечем её заменить.
narration-stall-abandoned = { $server } — лидер терма { $term }. { $other } так и не вошёл в состав: его добавление было прервано.
narration-remedy-request = Отправьте запрос клиента.
narration-remedy-heal = Восстановите сеть.
narration-remedy-request-and-heal = Отправьте запрос клиента, затем восстановите сеть.
narration-remedy-restart = Перезапустите { $servers }.
narration-remedy-resume = Возобновите { $servers }.
narration-remedy-add = Добавьте { $server } снова.
narration-remedy-wipe = Сотрите его диск.
narration-remedy-loss = Уменьшите долю потерь.
narration-timeouts = { $servers } начинают выборы в терме { $term }: { $cause ->
        [timer] таймаут истёк, а лидера не слышно
        [loss] таймаут истёк, потому что heartbeat лидера { $leader } потерялись
       *[message] каждый голосует за себя и запрашивает голоса
    }.
narration-pre-votes = { $servers } начинают pre-vote для терма { $term }: pre-vote не меняет термы серверов.
narration-defeated = { $server } проигрывает выборы в терме { $term }.
narration-caught-up = { $servers } { $count ->
        [1] догнал
       *[other] догнали
    } лидера.
narration-stores-configuration =
    { $server } { $subjects ->
        [several] добавляют
       *[single] добавляет
    } { $values }: конфигурация действует, как только попадает в журнал.
narration-members-committed = Смена состава завершена: { $count ->
        [0] право голоса осталось у { $voters }
        [1] { $servers } теперь голосует
       *[other] { $servers } теперь голосуют
    }, а большинство — { $needed } из { $members }.
narration-committed-everywhere = Теперь все серверы ({ $count }) знают, что { $values } { $quotes ->
        [several] зафиксированы
       *[single] зафиксировано
    }: { $server } узнал это из сообщения лидера.
narration-overwrites =
    { $servers } { $count ->
        [1] заменяет
       *[other] заменяют
    } { $committed ->
        [yes] { $old } на { $new } по индексу { $index }: потеряна зафиксированная запись
       *[no] { $quotes ->
            [several] незафиксированные
           *[single] незафиксированное
        } { $old } на { $new }: журнал лидера главнее
    }.

## The inspector's tabs

step-inspector = Инспектор
step-tab = Этот шаг
step-tab-clients = Клиенты
step-details = Подробно
step-empty = Нажмите «Шаг», чтобы увидеть проверки сервера, или запись в журнале, чтобы узнать, может ли она пропасть.
step-in-flight = в пути
step-not-delivered = Доставьте сообщение, чтобы увидеть, как его обработает { $server }.
step-own-rule = Это собственное правило симулятора. В статье сервер принимает более новый терм из любого ответа.
step-forced-election = На принудительные выборы верность лидеру не действует, поэтому запрос не игнорируется.
step-past-the-cut = Сообщение прошло середину пути до обрыва связи, поэтому всё равно доходит.

## What caused a step

step-reply-name = ответ на { $name }
step-election-timeout = { $server }: таймаут выборов
step-heartbeat-timer = { $server }: таймер heartbeat
step-retry-timer = { $server }: таймер повтора
step-quorum-timer = { $server }: проверка кворума
step-transfer-timer = { $server }: таймаут передачи лидерства
step-request = Клиент → { $server }: команда
step-read = Клиент → { $server }: чтение
step-disk = { $server }: запись на диск завершена

## Checks

step-check-delivered = Сообщение доставлено
step-check-lost = Сообщение потеряно
step-check-follows-raft = Сервер следует Raft
step-check-deviates = Сервер отступает от Raft
step-check-term = Терм не устарел
step-check-higher-term = Терм выше текущего
step-check-stale-term = Терм устарел
step-check-future-term = Терм ещё не начался
step-check-begun-term = Терм уже начался
step-check-not-voted = Не голосовал за другого
step-check-voted = Уже голосовал в этом терме
step-check-up-to-date = Журнал кандидата актуален
step-check-behind = Журнал кандидата отстаёт
step-check-no-leader = Нет действующего лидера
step-check-active-leader = Лидер ещё может работать
step-check-candidate = Выборы ещё идут
step-check-election-over = Уже не собирает голоса
step-check-granted = Голос отдан
step-check-denied = В голосе отказано
step-check-elected = Большинство голосов
step-check-too-few-votes = Нет большинства голосов
step-check-not-leader = Получатель не лидер
step-check-leads-itself = Получатель сам лидер
step-check-log-matches = Совпадение в prevLogIndex
step-check-log-differs = Расхождение в prevLogIndex
step-check-no-conflict = Нет конфликтующих записей
step-check-conflict = Конфликт по индексу { $index }
step-check-new-entries = Есть новые записи
step-check-no-new-entries = Новых записей нет
step-check-leader-commit = Лидер зафиксировал больше
step-check-nothing-to-apply = Применять нечего
step-check-leader = Сервер — лидер
step-check-does-not-lead = Сервер не лидер
step-check-stepped-down = Уже не лидер
step-check-relevant = Ответ ещё актуален
step-check-outdated = Сообщение устарело
step-check-success = Фолловер принял запрос
step-check-rejected = Фолловер отклонил запрос
step-check-replicated = Есть у большинства
step-check-too-few-replicas = Большинство не подтвердило
step-check-current-term = Запись текущего терма
step-check-earlier-term = Запись прошлого терма
step-check-chunk = Фрагмент по порядку
step-check-chunk-missing = Фрагмент не по порядку
step-check-snapshot = Снапшот получен целиком
step-check-partial-snapshot = Снапшот получен не весь
step-check-voter = Имеет право голоса
step-check-non-voter = Не имеет права голоса
step-check-timer = Таймер выборов истёк
step-check-replied = Повторять нечего
step-check-replies-missing = Ответили не все
step-check-confirmed = Лидерство подтверждено
step-check-unconfirmed = Лидерство не подтверждено
step-check-no-transfer = Лидерство не передаётся
step-check-transferring = Лидерство передаётся
step-check-transferred = Преемник успел стать лидером
step-check-not-transferred = Преемник не стал лидером
step-check-available = Сервер отвечает
step-check-unavailable = Сервер не отвечает
step-check-new-command = Команда ещё не применена
step-check-duplicate = Команда повторная
step-check-knows-leader = Знает лидера
step-check-knows-no-leader = Не знает лидера
step-check-term-committed = Есть коммит в своём терме
step-check-term-uncommitted = Нет коммита в своём терме
step-check-applied = Индекс чтения применён
step-check-not-applied = Индекс чтения не применён
step-check-durable = Данные на диске
step-check-not-durable = Данные не на диске
step-check-keeps-role = Сохраняет роль в новом терме
step-passed = Выполнено
step-failed = Не выполнено
step-unmet = Результат
step-bypassed = Не проверяется

## The values of a check

step-value-new-term = { $theirs } > { $ours }, переходит в терм { $theirs }
step-value-last-term = последний терм { $comparison }
step-value-last-index = терм тот же, индекс { $comparison }
step-value-log-start = начало журнала
step-value-in-snapshot = индекс { $index } в снапшоте
step-value-no-entry = нет записи { $index }
step-value-entry-term = индекс { $index }: терм { $comparison }
step-value-deletes = удаляет с индекса { $index } (терм { $term })
step-value-appends = добавляет «{ $values }» с индекса { $index }
step-value-stored = уже есть
step-value-count = { $have } из { $members }, нужно { $needed }
step-value-replicas = индекс { $index }: { $tally }
step-value-leader = лидер — { $leader }
step-value-lease = возможно, действует аренда
step-value-lease-until = аренда до { $ms } мс
step-value-waited = через { $ms } мс
step-value-false-match = запись { $index }: ложное подтверждение
step-value-forced = вызван принудительно
step-value-overridden = ручное управление
step-value-disabled = { $values } (не проверяется)
step-value-missing = ждёт { $servers }
step-value-loss =
    { $loss ->
        [chance] случайная потеря
        [partition] разделение сети
        [crash] { $server } не работает
       *[dropped] отброшено
    }

## The result of a step

step-result-reply = Ответ: { $fields }
step-result-sends = Отправляет { $name }: { $servers }
step-result-waits = Сообщения ждут записи на диск
step-result-role =
    { $role ->
        [leader] Становится лидером
        [candidate] Становится кандидатом
        [pre-candidate] Начинает pre-vote
       *[follower] Становится фолловером
    }
step-result-client = Отвечает клиенту
step-result-likewise = { $first } · То же для { $servers }
step-result-skips = Пропускает дубликат по индексу { $index }
step-result-no-op = Добавляет пустую запись
step-timer-reset = Таймер выборов сброшен
step-timer-kept = Таймер выборов не сброшен
step-timer-started = Таймер выборов запущен
step-result-redirects = Перенаправляет клиента к { $leader }
step-result-retry = Клиенту нужно повторить запрос
step-result-ignored = Сообщение проигнорировано
step-result-lost = { $server } не получит это сообщение
step-result-nothing = Ничего не отправляется

## Client requests

step-clients-empty = Запросов клиентов пока нет.
step-client-write = Запись «{ $value }»
step-client-read = Чтение
step-client-pending =
    { $index ->
        [0] ожидает
       *[other] ожидает, индекс { $index }
    }
step-client-will-retry = ждёт повтора
step-client-committed = зафиксирована
step-client-returned =
    { $holds ->
        [nothing] пустой результат
       *[something] результат { $values }
    }
step-client-stale = { step-client-returned } (устарел)
step-client-duration = { $state } за { $ms } мс
step-client-rejected = отказ
step-client-unanswered = нет ответа, исход неизвестен
step-fate-committed = на деле зафиксирована по индексу { $index }
step-fate-never-appended = на деле не попала ни в один журнал
step-fate-lost = на деле потеряна и уже не будет зафиксирована
step-fate-superseded = на деле зафиксирована не она, а конфликтующая запись
step-fate-undecided = на деле пока не зафиксирована

## Whether a log entry is safe

entry-name = Запись { $index } («{ $value }»)
entry-replicas = { $have } из { $members } { $set ->
        [old] в C-old
        [new] в C-new
       *[only] серверов
    }
entry-safe = { entry-name } не может пропасть: она зафиксирована, поэтому будет у каждого будущего лидера.
entry-safe-uncommitted = { entry-name } не может пропасть: лидер её ещё не зафиксировал, но сервер без неё не выиграет выборы.
entry-lost = { entry-name } потеряна: у каждого будущего лидера по индексу { $conflict } будет другая запись, и эту уже не зафиксируют.
entry-leader-lacks = { entry-name } ещё может пропасть: её нет у лидера { $server }, и его следующая запись удалит её всюду, куда дойдёт.
entry-leader-conflicts = { entry-name } ещё может пропасть: у лидера { $server } другая запись, и она заменит эту всюду, куда дойдёт.
entry-outvoted = { entry-name } ещё может пропасть: её нет у { $server }, а он может выиграть выборы { $count ->
        [0] с одним своим голосом
        [1] с голосом { $servers }
       *[other] с голосами { $servers }
    }{ $when ->
        [later] , когда нужные серверы снова станут доступны.
       *[now] .
    }
entry-unwritten = { entry-name } ещё может пропасть: на диске она есть у { entry-replicas }, а остальные копии не переживут сбоя.
entry-unprotected = { entry-name }, возможно, ещё пропадёт: с отключённым правилом или неисправным сервером Raft ничего не гарантирует.
entry-committed-unprotected = { entry-name } зафиксирована, но не защищена: из-за отключённого правила или неисправного сервера гарантия Raft не действует.
entry-unproven = { entry-name }, возможно, ещё пропадёт: она есть у { entry-replicas }, но лидер без неё пока не исключён.
entry-too-few = { entry-name }, возможно, ещё пропадёт: она есть у { entry-replicas }, а большинство — { $needed }.
entry-title = Может ли «{ $value }» пропасть? Индекс { $index }, терм { $term }
entry-on-majority = На диске у большинства
entry-on-minority = Нет на диске у большинства
entry-committed = { $count ->
        [0] Зафиксирована, но сейчас никто этого не знает
       *[other] Зафиксирована, это известно
    }
entry-uncommitted = Не зафиксирована
entry-no-rival = Сервер без неё не победит
entry-rival = Сервер без неё может победить
entry-leader = Её нет у лидера
entry-conflict = У всех будущих лидеров другая запись
entry-no-guarantee = У будущего лидера её может не быть
entry-needs-replicas = Сначала лидер должен реплицировать её на большинство
entry-needs-replies = Лидер зафиксирует её, когда ответит большинство
entry-needs-newer = Сначала лидер, у которого она есть, должен зафиксировать запись своего терма

## A replay of a search result

notice-replay-fixed = Воспроизведение нельзя изменить. Пройдите его по шагам или вернитесь к своему прогону.
notice-replay-over = Воспроизведение закончено. Вернитесь на шаг назад или к своему прогону.
