### The step inspector and the narration line.

## The narration line. Everything up to the first colon or period is bold.

narration-leader-down = Лидер { $server } упал: он больше не шлёт heartbeat, которые сбрасывают таймеры выборов у фолловеров.
narration-needed =
    { $set ->
        [only] { $needed } из { $members } голосов
       *[other] большинство и в C-old, и в C-new
    }
narration-voters =
    { $set ->
        [old] голосующих в C-old
        [new] голосующих в C-new
       *[only] голосующих
    }
narration-split-vote = Голоса разделились { $tally }: никто не наберёт { narration-needed } в терме { $term }. Новые выборы начнутся по таймауту.
narration-no-leader = Лидера нет. Выборы начнёт сервер, у которого первым истечёт таймер.
narration-paused = Лидер { $server } приостановлен: он не шлёт heartbeat, и остальные могут избрать нового лидера.
narration-too-few-up = Избрать лидера невозможно: из { $members } { narration-voters } в строю { $have }, а нужно { $needed }.
narration-no-side = Избрать лидера невозможно: ни в одной из частей сети нет работающего большинства.
narration-cut-links = Избрать лидера невозможно: из-за обрывов ни у одного сервера нет двусторонней связи с большинством.
narration-no-candidate = Избрать лидера невозможно: все, кому доступно большинство, отстают по журналу или не голосуют.
narration-election =
    Идут выборы: { $servers } { $count ->
        [1] собирает
       *[other] собирают
    } голоса, для победы нужно набрать { narration-needed }.
narration-leads = { $server } — лидер терма { $term }. Его heartbeat не дают истечь таймерам выборов у фолловеров.
narration-leads-some = { $server } — лидер терма { $term }. Ему доступны { $have } из { $members } { narration-voters }, этого хватает для фиксации.
narration-leads-alone = { $server } — лидер терма { $term }. Голосует только он, поэтому сам составляет большинство.
narration-replicating = { $server } реплицирует запись { $index }: он зафиксирует её, когда она будет у большинства.
narration-cut-off = Лидеру { $server } недоступно большинство: команды он принимает, но зафиксировать их не может.
narration-all-cut-off = Лидеру { $server } недоступно большинство: он не может фиксировать новые команды, а другого лидера не избрать.
narration-outdated = { $server } всё ещё считает себя лидером: он не знает, что начался терм { $term }.
narration-two-leaders = { $server } — лидер терма { $term }. { $other } об этом терме не знает и всё ещё считает себя лидером терма { $old }.
narration-timeouts =
    { $count ->
        [1] { $servers } начинает выборы в терме { $term }: голосует за себя и запрашивает голоса.
       *[other] { $servers } начинают выборы в терме { $term }: каждый голосует за себя и запрашивает голоса.
    }
narration-pre-votes =
    { $servers } { $count ->
        [1] начинает
       *[other] начинают
    } предварительное голосование за терм { $term }: термы при этом не меняются.
narration-elected = { $server } избран лидером терма { $term }.
narration-steps-down =
    { $term ->
        [0] Лидер { $server } становится фолловером.
       *[other] Лидер { $server } видит терм { $term } и становится фолловером: более высокий терм лишает лидерства.
    }
narration-commits =
    { $server } фиксирует { $applied ->
        [0] журнал
       *[other] «{ $values }»
    } по индекс { $index }: эти записи хранит большинство.
narration-committed-everywhere = Все серверы ({ $count }) зафиксировали «{ $values }»: каждый фолловер узнал commitIndex лидера.
narration-holds-back = { $server } не фиксирует запись { $index }: она из прошлого терма.
narration-overwrites =
    { $servers } { $count ->
        [1] заменяет
       *[other] заменяют
    } «{ $old }» на «{ $new }» по индексу { $index }: { $committed ->
        [yes] потеряна зафиксированная запись
       *[no] «{ $old }» не было зафиксировано
    }.

## The inspector's tabs

step-inspector = Инспектор
step-tab = Этот шаг
step-tab-clients = Клиенты
step-empty = Нажмите «Шаг», чтобы увидеть, что сервер проверяет при каждом сообщении или таймауте.
step-in-flight = в пути
step-not-delivered = Доставьте сообщение, чтобы увидеть, как его обработает { $server }.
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
step-check-follows-raft = Сервер следует Raft
step-check-term = Терм не устарел
step-check-future-term = Терм ещё не начался
step-check-not-voted = Не голосовал за другого
step-check-up-to-date = Журнал кандидата актуален
step-check-no-leader = Нет действующего лидера
step-check-candidate = Выборы ещё идут
step-check-granted = Голос отдан
step-check-elected = Большинство голосов
step-check-not-leader = Получатель не лидер
step-check-log-matches = Совпадение в prevLogIndex
step-check-no-conflict = Нет конфликтующих записей
step-check-new-entries = Есть новые записи
step-check-leader-commit = Лидер зафиксировал больше
step-check-leader = Сервер — лидер
step-check-relevant = Ответ ещё актуален
step-check-success = Фолловер принял запрос
step-check-replicated = Есть у большинства
step-check-current-term = Запись текущего терма
step-check-chunk = Фрагмент по порядку
step-check-snapshot = Снапшот получен целиком
step-check-voter = Имеет право голоса
step-check-timer = Таймер выборов истёк
step-check-replied = Все серверы ответили
step-check-confirmed = Лидерство подтверждено
step-check-no-transfer = Лидерство не передаётся
step-check-transferred = Преемник успел стать лидером
step-check-available = Сервер отвечает
step-check-new-command = Команда не повторная
step-check-knows-leader = Знает лидера
step-check-term-committed = Есть коммит в своём терме
step-check-applied = Индекс чтения применён
step-check-durable = Данные на диске
step-passed = Выполнено
step-failed = Не выполнено
step-unmet = Нет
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
step-value-appends = добавляет { $values } с индекса { $index }
step-value-stored = уже есть
step-value-count = { $have } из { $members }, нужно { $needed }
step-value-replicas = индекс { $index }: { $tally }
step-value-leader = лидер — { $leader }
step-value-lease = возможно, действует аренда
step-value-lease-until = аренда до { $ms } мс
step-value-waited = через { $ms } мс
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
step-result-redirects = Перенаправляет клиента к { $leader }
step-result-retry = Клиенту нужно повторить запрос
step-result-ignored = Сообщение проигнорировано
step-result-lost = { $server } не получит это сообщение
step-result-nothing = Ничего не отправляется

## Client requests

step-clients-empty = Запросов клиентов пока нет.
step-clients-earlier = Более ранних запросов без ответа: { $count }
step-client-write = Запись «{ $value }»
step-client-read = Чтение
step-client-pending =
    { $index ->
        [0] ожидает
       *[other] ожидает, индекс { $index }
    }
step-client-committed = зафиксирована
step-client-returned =
    { $holds ->
        [nothing] пустой результат
       *[something] результат «{ $text }»
    }
step-client-stale = { step-client-returned } (устарел)
step-client-rejected = отказ
step-client-unanswered = нет ответа, исход неизвестен
