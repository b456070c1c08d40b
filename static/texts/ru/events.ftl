### Explanations of events.
###
### A `tell-` text starts with who did what. The narration line shows everything up to the first
### colon or period in bold, so the reason comes after it.

## Safety violations

violation-two-leaders = { $first } и { $second } оба стали лидерами терма { $term }.
violation-leader-rewrote = { $leader }, избранный в терме { $term }, перезаписал свой журнал по индексу { $index }.
violation-logs-differ = У { $first } и { $second } есть запись { $id }, но их журналы до неё различаются.
violation-leader-lacks = У { $leader }, лидера терма { $term }, нет записи { $id }, зафиксированной в терме { $committed }.
violation-applied-differently = По индексу { $index } { $first } применил запись терма { $firstterm }, а { $second } — запись терма { $secondterm }.
violation-applied-twice = { $server } применил команду клиента { $session } дважды: по индексам { $first } и { $second }.
violation-stale-read =
    { $server } вернул устаревшие данные. В них нет значения «{ $value }», которое { $other } { $how ->
        [read] вернул другому клиенту
       *[write] подтвердил
    } ещё до начала чтения.

## A log entry's index and term. The text that uses it supplies the noun.

explanation-entry = { $index } (терм { $term })

## The history

explanation-title = История
explanation-empty = Событий пока нет.
explanation-topic = Фильтр событий
explanation-topic-all = Все события
explanation-topic-elections = Выборы
explanation-topic-rejections = Отказы
explanation-topic-commits = Коммиты
explanation-quiet = { explanation-heartbeats }, без изменений
explanation-heartbeats = Heartbeat: { $heartbeats }
explanation-folded = Heartbeat: { $heartbeats } · зафиксировано записей: { $committed }
explanation-figure = Рисунок 2
what-if-had = А если бы сделал?
what-if-had-not = А если бы не сделал?
what-if-without = Новая ветка без правила «{ $rule }»
what-if-with = Новая ветка с правилом «{ $rule }»
figure-stale = term { $theirs } < currentTerm { $ours }: отклонить
figure-begun = term { $theirs } = currentTerm { $ours }, терм уже начался: отклонить
figure-voted = votedFor = { $other }, а не { $from }: отказать в голосе
figure-log-term = lastLogTerm { $theirs } < { $ours }: отказать в голосе
figure-log-index = lastLogIndex { $theirs } < { $ours }: отказать в голосе
figure-gap = нет записи по prevLogIndex { $index }: отклонить
figure-conflict = log[{ $index }].term = { $ours } ≠ prevLogTerm { $theirs }: отклонить
figure-timeout = истёк таймаут выборов, { $ms } мс: начать выборы
figure-grant = votedFor — null или { $from }, последняя запись { $theirs } ≥ { $ours }: отдать голос
figure-votes = голосов { $have } ≥ { $needed }: стать лидером
figure-votes-few = голосов { $have } < { $needed }: ждать
figure-newer-term = term { $theirs } > currentTerm { $ours }: currentTerm = { $theirs }
figure-append = log[{ $index }].term = prevLogTerm { $theirs }: добавить записи
figure-delete = log[{ $index }].term = { $ours } ≠ { $theirs }: удалить эту запись и все следующие
figure-commit = matchIndex ≥ { $index } у { $have } из { $all }, log[{ $index }].term = currentTerm { $theirs }: зафиксировать
figure-no-commit = терм записи { $theirs } ≠ currentTerm { $ours }: не фиксировать
figure-follow-commit = leaderCommit { $theirs } > commitIndex { $ours }: commitIndex = { $index }
figure-back-up = success = false: nextIndex = { $index }
figure-disabled = { $condition } (правило отключено)

## Elections

event-timeout-cause = { $cause ->
        [loss] таймаут истёк, потому что heartbeat лидера { $leader } потерялись
       *[timer] таймаут истёк, а лидера не слышно
    }
event-campaigns = { $server } начинает выборы в терме { $term }: { event-timeout-cause }.
event-campaigns-untimed = { $server } начинает выборы в терме { $term } по таймауту: голосует за себя и запрашивает голоса.
event-campaigns-again = { $server } повторяет выборы в терме { $term }: таймаут истёк, а победитель неизвестен.
event-campaigns-alone = { $server } избран лидером терма { $term }: его собственный голос — уже большинство.
event-retry-votes = { $server } повторяет RequestVote: нет ответа от { $silent }.
event-retry-pre-votes = { $server } повторяет PreVote: нет ответа от { $silent }.
event-retry-nobody = { $server } ничего не отправляет повторно.
event-starts-pre-vote = { $server } начинает pre-vote для терма { $term }: { event-timeout-cause }.
event-starts-pre-vote-untimed = { $server } начинает pre-vote для терма { $term } по таймауту: он не повысит терм, пока не узнает, что может победить.
event-repeats-pre-vote = { $server } повторяет pre-vote для терма { $term }: за время таймаута он не набрал большинства.
event-pre-votes =
    { $subjects ->
        [several] { $server } поддерживают { $candidate } в pre-vote для терма { $term }: действующего лидера они не знают, а журнал { $candidate } актуален.
       *[single] { $server } поддерживает { $candidate } в pre-vote для терма { $term }: действующего лидера он не знает, а журнал { $candidate } актуален.
    }
event-rejects-leader-alive =
    { $subjects ->
        [several] { $server } отказывают { $from } в pre-vote: они недавно получали сообщения от лидера { $leader }.
       *[single] { $server } отказывает { $from } в pre-vote: { $leads ->
            [yes] он сам лидер
           *[no] он недавно получал сообщения от лидера { $leader }
        }.
    }
event-sticks-to-leader =
    { $subjects ->
        [several] { $server } игнорируют RequestVote терма { $term } от { $from }: они недавно получали сообщения от лидера { $leader }.
       *[single] { $server } игнорирует { message-kind } терма { $term } от { $from }: { $leads ->
            [yes] он сам лидер
           *[no] он недавно получал сообщения от лидера { $leader }
        }.
    } { $kind ->
        [request-vote] Верность лидеру — исключение из правила большего терма.
       *[other] Это исключение из правила о термах.
    }
event-request-early =
    { $server } пока не { $subjects ->
        [several] поддерживают
       *[single] поддерживает
    } { $from }: запрос доставлен вручную, быстрее сети, поэтому лидер { $leader } ещё кажется живым.
event-whose-pre-vote = pre-vote от { $voter }
event-counts-pre-vote = { $server } получает { event-whose-pre-vote }: голосов теперь { $votes }, а нужно { $majority }.
event-counts-pre-vote-joint = { $server } получает { event-whose-pre-vote }: голосов теперь { $votes } в C-old (нужно { $majority }) и { $newvotes } в C-new (нужно { $newmajority }).
event-campaigns-pre-voted = { $server } начинает выборы в терме { $term }: с pre-vote от { $voter } у него большинство.
event-campaigns-requested = { $server } начинает выборы в терме { $term }: { $leader } прислал TimeoutNow, чтобы передать лидерство.
event-votes =
    { $server } { $subjects ->
        [several] голосуют
       *[single] голосует
    } за { $candidate }: единственный голос в терме { $term } получает первый кандидат, чей журнал не отстаёт от журнала голосующего.
event-votes-remembered =
    { $subjects ->
        [several] { $server } голосуют за { $candidate }: сохранённого голоса в терме { $term } у них нет, а журнал { $candidate } актуален.
       *[single] { $server } голосует за { $candidate }: сохранённого голоса в терме { $term } у него нет, а журнал { $candidate } актуален.
    }
event-votes-later-term = { $server } голосует за { $candidate }: решает терм последней записи, а он у { $candidate } выше ({ $theirs } против { $ours }).
event-votes-again = { $server } повторяет свой голос за { $candidate }: запрос пришёл снова, а в терме { $term } он уже голосовал за него.
event-rejects-stale =
    { $server } { $subjects ->
        [several] отклоняют
       *[single] отклоняет
    } запрос { $from }: терм { $theirs } устарел, а сервер в терме { $ours } отклоняет все прежние термы.
event-rejects-begun =
    { $subjects ->
        [several] { $server } отказывают { $from } в pre-vote: терм { $ours } уже начался.
       *[single] { $server } отказывает { $from } в pre-vote: терм { $ours } уже начался.
    }
event-rejects-behind =
    { $subjects ->
        [several] { $server } отказывают { $from } в предварительном голосе: их журналы актуальнее, чем указано в запросе.
       *[single] { $server } отказывает { $from } в предварительном голосе: его журнал актуальнее, чем указано в запросе.
    }
event-rejects-voted =
    { $subjects ->
        [several] { $server } отказывают { $from } в голосе: в терме { $term } они уже голосовали за { $other }, а голос в терме один.
       *[single] { $server } отказывает { $from } в голосе: в терме { $term } он уже голосовал за { $other }, а голос в терме один.
    }
event-rejects-campaigns =
    { $subjects ->
        [several] { $server } отказывают { $from } в голосе: в терме { $term } каждый уже голосовал за себя, как любой кандидат.
       *[single] { $server } отказывает { $from } в голосе: в терме { $term } он уже голосовал за себя, как любой кандидат.
    }
event-rejects-shorter = { $server } отказывает { $from } в голосе: его собственный журнал актуальнее. При равных последних термах решает длина ({ $ours } > { $theirs }).
event-rejects-older = { $server } отказывает { $from } в голосе: { $theirs ->
        [0] никто не голосует за журнал менее актуальный, чем свой, а журнал { $from } пуст
       *[other] его собственный журнал актуальнее. Терм последней записи ({ $ours } > { $theirs }) важнее длины
    }.
event-rejects-outdated = { $server } отказывают { $from } в голосе: никто не голосует за журнал менее актуальный, чем свой.
event-term-first = Терм последней записи важнее длины.
event-whose-vote = { $subjects ->
        [several] голоса
       *[single] голос
    } { $voter }
event-counts = { $server } получает { event-whose-vote }: голосов теперь { $votes }, а нужно { $majority }.
event-counts-joint = { $server } получает { event-whose-vote }: голосов теперь { $votes } в C-old (нужно { $majority }) и { $newvotes } в C-new (нужно { $newmajority }).
event-counts-again = { $server } повторно получает голос { $voter }: он учитывается один раз, так что голосов по-прежнему { $votes }, а нужно { $majority }.
event-denied = { $server } получает от { $voter } отказ в { $kind ->
        [promise] pre-vote
       *[vote] голосе
    }: { $why ->
        [behind] журнал { $server } менее актуален
        [rival] кандидат голосует за себя
        [voted] сервер голосует один раз за терм, а { $other } попросил раньше
        [leader] лидер { $other } ещё действовал
        [lease] у лидера ещё может действовать аренда
        [stale] терм запроса устарел
       *[unknown] ответ дан не по правилам Raft
    }.
event-wins = { $server } избран лидером терма { $term }: с голосом { $voter } у него { $votes } из { $members }, это большинство.
event-wins-joint = { $server } избран лидером терма { $term }: с голосом { $voter } у него большинство и в C-old ({ $votes }), и в C-new ({ $newvotes }).
event-announces = { $server } сразу рассылает heartbeat: это предотвращает новые выборы.
event-opens = { $server } добавляет пустую запись { $id } и реплицирует её.
event-adopts = { $server } переходит в терм { $term }: сервер принимает более высокий терм, а этот сообщил { $from }.
event-steps-down =
    { $role ->
        [leader] Лидер { $server }
        [candidate] Кандидат { $server }
       *[other] { $server }
    } становится фолловером: так делает любой сервер, увидев более высокий терм ({ $term } в { $via ->
        [reply] ответе
       *[request] запросе
    } { $from }).
event-follows =
    { $server } { $subjects ->
        [several] признают
       *[single] признаёт
    } { $leader } лидером терма { $term }: о победителе фолловеры узнают из его же сообщений.
event-becomes-follower =
    { $role ->
        [leader] Лидер { $server }
        [candidate] Кандидат { $server }
       *[other] { $server }
    } становится фолловером: он обязан следовать за { $leader }, { $role ->
        [leader] лидером более высокого терма
        [candidate] победившим в терме
       *[other] лидером терма
    } { $term }.

## Log replication

event-range =
    { $count ->
        [1] запись { $last }
       *[other] записи { $first }–{ $last }
    }
event-heartbeat = { $server } рассылает heartbeat: так он подтверждает лидерство в терме { $term }.
event-heartbeat-commit = { $server } рассылает heartbeat: они сообщают, что журнал зафиксирован до индекса { $index }.
event-heartbeat-entries = { $server } рассылает AppendEntries в терме { $term }: для { $lacking } в них есть записи, ведь лидер повторяет всё неподтверждённое.
event-heartbeat-nobody = { $server } не рассылает heartbeat: в составе только он.
event-receives-heartbeat =
    { $subjects ->
        [several] { $server } получают heartbeat от { $leader }: они сбрасывают таймеры выборов.
       *[single] { $server } получает heartbeat от { $leader }: он сбрасывает таймер выборов.
    }
event-receives-last-heartbeat = { $server } получает последнее сообщение от { $leader }: оно уже было в пути. Больше { $leader } не сбросит его таймер выборов.
event-retry-entries = { $server } повторно отправляет записи: нет подтверждения от { $silent }.
event-takes = { $server } добавляет «{ $values }» по индексу { $index }: клиент ждёт подтверждения от { $quorum ->
        [joint] большинства и в C-old, и в C-new
       *[single] большинства
    }.
event-takes-alone = { $server } добавляет команду клиента «{ $values }» по индексу { $index }.
event-sends-on = { $server } перенаправляет клиента с «{ $values }» к { $leader }, последнему известному лидеру: команды принимает только лидер.
event-knows-no-leader = { $server } отклоняет запрос «{ $values }»: лидер ему неизвестен, клиенту нужно повторить запрос.
event-rejects-write-during-transfer = { $server } отклоняет запрос «{ $values }»: он передаёт лидерство, клиенту нужно повторить запрос.
event-request-already-applied = { $server } сразу отвечает на «{ $values }»: команду с тем же ID клиента и номером запроса он уже применил.
event-request-unanswered = { $server } не отвечает на запрос «{ $values }».
event-client-retries = Клиент повторяет запрос «{ $values }» к { $server }: { $cause ->
        [rejected] прошлую попытку отклонили
       *[timeout] истёк таймаут
    }. Идентификатор прежний, { $session }.
event-takes-again = { $server } добавляет «{ $values }» по индексу { $index }: клиент не получил успешного ответа и повторил команду.
event-client-sent-on = { $server } перенаправляет повторный запрос к { $leader }: команды принимает только лидер.
event-client-known = { $server } отвечает на повтор, не применяя его: команду с тем же ID клиента и номером запроса он уже применил.
event-rejects-client-during-transfer = { $server } отклоняет запрос: он передаёт лидерство.
event-client-no-leader = { $server } отклоняет запрос: лидер ему неизвестен.
event-skips = { $server } { $subjects ->
        [several] пропускают
       *[single] пропускает
    } дубликат по индексу { $index }: у повтора те же ID клиента и номер запроса, поэтому он применяется один раз.
event-silent = { $server } не отвечает: клиенту нужно повторить запрос.
event-answers =
    { $count ->
        [1] { $server } отвечает клиенту: команда { $values } зафиксирована.
       *[other] { $server } отвечает клиентам: команды { $values } зафиксированы.
    }
event-unanswered = Клиент не получает ответа от { $server }: он не знает, { $quotes ->
        [several] будут ли зафиксированы
       *[single] будет ли зафиксировано
    } { $values }.
event-writes =
    { $server } { $subjects ->
        [several] добавляют
       *[single] добавляет
    } { $values } как { event-range }{ $before ->
        [unchecked] { "." }
        [0] : лидер всегда шлёт каждому фолловеру всё, чего нет в его журнале.
       *[other] : журналы совпадают до индекса { $before }, а лидер всегда шлёт всё, что идёт дальше.
    }
event-writes-rest = { $server } добавляет { $values } как { event-range }: записи до индекса { $before } у него уже есть, их повтор в запросе он пропускает.
event-holds-already =
    { $server } оставляет журнал как есть: { $count ->
        [1] эта запись
       *[other] эти записи
    } у него уже есть, а удаляет записи только конфликт.
event-keeps-extra = { $server } признаёт лидера { $leader }, но сохраняет { $count ->
        [1] лишнюю запись
       *[other] лишние записи
    }: журнал усекается только при конфликте с новой записью.
event-removes = { $server } заменяет { event-range } на { $values }: его запись терма { $term } конфликтует с журналом лидера { $leader }.
event-removes-uncommitted =
    { $count ->
        [1] Она не была зафиксирована.
       *[other] Старые записи не были зафиксированы.
    }
event-rejects-gap =
    { $subjects ->
        [several] { $server } отклоняют AppendEntries от { $from }: у них нет записи по prevLogIndex { $prev }, а пропусков в журнале не бывает.
       *[single] { $server } отклоняет AppendEntries от { $from }: нет записи по prevLogIndex { $prev }, а пропусков не бывает. { $ours ->
            [0] Его журнал пуст.
           *[other] Его журнал кончается на индексе { $ours }.
        }
    }
event-rejects-conflict =
    { $server } { $subjects ->
        [several] отклоняют
       *[single] отклоняет
    } AppendEntries от { $from }: предыдущая запись должна совпадать, но у записи { $index } терм { $ours }, а prevLogTerm равен { $theirs }.
event-replica =
    { $server } узнаёт, что { $follower } { $subjects ->
        [several] хранят
       *[single] хранит
    } его журнал до индекса { $match }: { $more ->
        [yes] это ответ на запрос, в котором не было следующих записей
        [committed] он уже зафиксировал записи, не дожидаясь этого ответа
        [unwritten] нужно большинство, а его собственная копия ещё не на диске
        [learner] для большинства считаются только копии голосующих
        [older] commitIndex лидера продвигает только запись текущего терма
        [joint] для фиксации теперь нужно большинство и в C-old, и в C-new
       *[no] лидеру нужны подтверждения большинства голосующих
    }.
event-answer =
    { $subjects ->
        [several] { $server } получает подтверждения от { $follower }: новых записей это не подтверждает.
       *[single] { $server } получает подтверждение от { $follower }: новых записей это не подтверждает.
    }
event-backs-up = { $server } повторяет отправку с индекса { $next }: журнал { $follower } не совпал, а лидер отступает до совпадения.
event-backs-up-far =
    { $server } повторяет отправку с индекса { $next }: { $hint ->
        [end] { $place ->
            [0] журнал { $follower } пуст
           *[other] журнал { $follower } кончается на индексе { $place }
        }
       *[other] он пропускает записи конфликтующего терма { $term }, которые есть только у { $follower }
    }.
event-falls-back = { $server } повторяет отправку с индекса { $next }: { $follower } отклонил запрос из конвейера, так как ему не хватает предыдущих записей.
event-indexes = { $count ->
        [1] запись
       *[other] записи
    } { $index }
event-applies =
    { $applied ->
        [0] { event-indexes }
       *[other] { event-indexes } ({ $values })
    }
event-commits =
    { $server } фиксирует { event-applies }: ответ { $follower } подтверждает, что { $count ->
        [1] её
       *[other] их
    } хранит большинство.
event-commits-misled = { $server } фиксирует { event-applies }: после ответа { $follower } он ошибочно считает, что копии есть у большинства.
event-commits-joint = { $server } фиксирует { event-applies }: с учётом { $follower } набралось большинство и в C-old, и в C-new.
event-commits-older = { $server } фиксирует { event-applies }: с учётом { $follower } большинство хранит запись { $last } текущего терма { $term }, а с ней фиксируются и предыдущие.
event-commits-own = { $server } фиксирует { event-applies }: с учётом { $follower } большинство хранит журнал до этого места. Теперь { $server } знает, что и прежние записи зафиксированы.
event-commits-alone = { $server } фиксирует { event-applies }: с его собственной копией набирается большинство.
event-holds-back =
    { $server } не фиксирует запись { $id }: её хранит { $held ->
        [few] половина серверов
       *[most] большинство
    }, но запись прошлого терма это ещё не защищает от замены. Сначала нужно зафиксировать запись терма { $term }.
event-learns-commit =
    { $server } { $subjects ->
        [several] применяют
       *[single] применяет
    } { event-applies }: фолловер применяет записи, только когда узнает о фиксации от лидера.
event-marks-committed =
    { $server } { $subjects ->
        [several] относят
       *[single] относит
    } { event-applies } к зафиксированным: { $entries ->
        [configuration] так сообщил лидер. Конфигурация действует, едва попав в журнал
       *[other] о фиксации фолловер узнаёт только от лидера
    }.

## Reads (§8)

event-result =
    { $holds ->
        [nothing] пустой результат
       *[something] { $values }
    }
event-reads = { $server } получает запрос на чтение: прежде чем ответить, он подтверждает лидерство у большинства.
event-reads-alone = { $server } получает запрос на чтение: он сам составляет большинство, подтверждение не нужно.
event-reads-later = { $server } откладывает чтение: чтобы узнать, что зафиксировано, он должен зафиксировать запись своего терма.
event-reads-at-last = { $server } возвращается к отложенному чтению: его commitIndex теперь актуален, и он подтверждает лидерство.
event-read-sent-on = { $server } перенаправляет читающего клиента к { $leader }, последнему известному лидеру: данные фолловера могут быть устаревшими.
event-read-no-leader = { $server } отклоняет чтение: лидер ему неизвестен, клиенту нужно повторить запрос.
event-reads-here = { $server } обслуживает чтение как фолловер: он запрашивает у { $leader } индекс чтения.
event-reads-unanswered = { $server } не отвечает на запрос на чтение.
event-read-answered = { $server } возвращает { event-result }: большинство подтвердило его лидерство, значит, записей более нового лидера он не пропустил.
event-read-unanswered = Клиент не получает от { $server } ответа на чтение.
event-read-index-requested = { $server } получает от { $follower } запрос индекса чтения: { $check ->
        [none] он отвечает, не подтверждая лидерство
        [lease] он обязан подтвердить лидерство или иметь аренду
       *[quorum] прежде чем ответить, он подтверждает лидерство
    }.
event-read-index-requested-early = { $server } откладывает запрос индекса чтения от { $follower }: сначала он должен зафиксировать запись своего терма.
event-index-received = { $server } получает от { $leader } индекс чтения { $index }: он ответит, когда применит журнал до этого индекса.
event-read-answered-here = { $server } возвращает { event-result }: он применил журнал до commitIndex, запрошенного у { $check ->
        [none] лидера
        [lease] лидера, а тот обязан подтвердить лидерство или иметь аренду
       *[quorum] лидера, а тот обязан сначала подтвердить лидерство
    }.
event-read-requested = { $server } получает запрос на чтение.
event-reads-again = Клиент повторяет чтение на { $server }: { $cause ->
        [rejected] прошлую попытку отклонили
       *[timeout] истёк таймаут
    }.
event-read-by-lease = { $server } возвращает { event-result }: аренда действует до { $until } мс, подтверждение не нужно.
event-confirms =
    { $subjects ->
        [several] { $server } подтверждают, что { $leader } всё ещё их лидер.
       *[single] { $server } подтверждает, что { $leader } всё ещё его лидер.
    }
event-confirmed = { $server } получает подтверждение от { $follower }: чтение ждёт, пока большинство не подтвердит его лидерство.

## Membership changes (§6), snapshots (§7) and leadership transfer

event-members-requested =
    { $server } получает запрос на смену состава: { $count ->
        [0] новый состав — { $members }
       *[other] новый состав — { $members }; у { $joined } журнал пока пуст
    }.
event-learner-requested =
    { $server } получает запрос { $change ->
        [add] добавить { $target } как ученика: он будет получать журнал, но не голосовать
        [remove] удалить ученика { $target }
        [promote] дать { $target } право голоса
       *[demote] перевести { $target } в ученики
    }.
event-learners =
    { $server } добавляет конфигурацию { $learners ->
        [none] без учеников
       *[other] с учениками ({ $learners })
    }: голосующие не меняются, поэтому хватает одной записи.
event-catch-up = { $server } сначала ждёт от { $newcomers } подтверждения своего журнала: новый сервер получает право голоса, только догнав лидера, чтобы не задерживать коммиты.
event-crashed-with-pending-change = { $server } падает: запрос на добавление { $newcomers } ещё не попал в журнал, его нужно повторить следующему лидеру.
event-catch-up-stalled = { $server } прекращает добавление { $newcomers }: журнал не удалось передать вовремя. Запрос можно повторить.
event-joins-side = Часть сети с лидером { $server } пополняется { $newcomers }: новый сервер сначала должен получить журнал лидера.
event-catch-up-lost = { $server } прекращает добавление { $newcomers }: он больше не лидер. Повторите запрос следующему лидеру.
event-newcomer-deposes = { $newcomer } сместит и следующего лидера, если его терм продолжит расти: перед добавлением сотрите его диск.
event-catch-up-ended = { $server } отменяет смену состава: у { $newcomers } не будет права голоса.
event-joint = { $server } добавляет C-old,new: теперь любому решению нужно большинство среди { $old } и большинство среди { $new }.
event-one-server = { $server } меняет состав на { $old }: разница в один сервер, поэтому старое и новое большинство всегда пересекаются.
event-joint-follows = { $server } переходит на C-old,new, не дожидаясь коммита: любому решению нужно большинство среди { $old } и большинство среди { $new }.
event-leaves-joint = { $server } добавляет C-new: запись C-old,new зафиксирована. Теперь состав — { $old }.
event-members-follow = { $server } переходит на C-new: право голоса есть у { $old }.
event-members-received = { $server } переходит на полученную конфигурацию: право голоса есть у { $old }.
event-members-back = { $server } возвращается к составу { $old }: запись с новой конфигурацией усечена.
event-candidate-leaves = Кандидат { $server } становится фолловером, хотя набрал голоса: он больше не входит в состав.
event-leaves-cluster = { $server } слагает полномочия: запись C-new зафиксирована, а он в этот состав не входит.
event-not-a-voter = { $server } игнорирует { message-kind } от { $from }: у него нет права голоса.
event-lease-may-hold = { $server } игнорирует { $from }: у лидера, которого он недавно подтвердил, ещё может действовать аренда.
event-takes-snapshot = { $server } делает снапшот до записи { $last }: он сохраняет применённое состояние и удаляет эти записи из своего журнала.
event-sends-snapshot = { $server } отправляет { $follower } снапшот до записи { $last }: следующих по очереди записей в журнале уже нет.
event-stores-chunk = { $server } сохраняет фрагмент снапшота { $leader } до записи { $last }: получено значений — { $received }.
event-installs = { $server } заменяет журнал снапшотом лидера до записи { $last }: недостающие ему записи лидер уже удалил.
event-installs-and-keeps = { $server } устанавливает снапшот до записи { $last }: следующие записи, если они есть, он сохраняет.
event-snapshot-known = { $server } не нужны эти данные снапшота: он их уже получил или применил.
event-next-chunk =
    { $received ->
        [0] { $server } отправляет снапшот заново: у { $follower } нет ни одного фрагмента.
       *[other] { $server } отправляет следующий фрагмент снапшота: { $follower } дошёл до смещения { $received }.
    }
event-chunk-missing = { $server } отклоняет фрагмент снапшота от { $from }: фрагменты принимаются по порядку, а более раннего у него нет.
event-transfer = { $server } начинает передачу лидерства серверу { $target }: он перестаёт принимать команды и ждёт, пока { $target } получит недостающие записи.
event-transfer-now = { $server } начинает передачу лидерства серверу { $target }: он перестаёт принимать команды.
event-sends-timeout-now = { $server } отправляет { $target } TimeoutNow: их журналы теперь совпадают.
event-transfer-ended = { $server } отменяет передачу лидерства: { $target } не стал лидером вовремя.
event-loses-quorum = { $server } слагает полномочия: большинство не отвечает, а необязательная проверка кворума включена.
event-keeps-quorum = { $server } остаётся лидером: большинство по-прежнему отвечает.

## Late, duplicated and lost messages

message-kind =
    { $kind ->
        [request-vote] RequestVote
        [vote] голос
        [refusal] отказ
        [heartbeat] heartbeat
        [entries] AppendEntries
        [accepted] ответ
        [pre-vote] PreVote
        [promise] pre-vote
        [snapshot] InstallSnapshot
        [timeout-now] TimeoutNow
        [read-index] ReadIndex
       *[rejected] отказ
    }
message-route = { message-kind } от { $from } к { $to }
event-ignores-late = { $server } игнорирует запоздавший { message-kind } от { $from }
event-late-term = { event-ignores-late }: терм { $theirs } устарел, текущий терм — { $ours }.
event-late-pre-vote = { event-ignores-late }: терм { $ours } уже начался.
event-late-election =
    { event-ignores-late }: { $role ->
        [leader] он уже лидер
        [follower] он больше не кандидат
        [candidate] его pre-vote завершён
       *[other] те выборы закончились
    }.
event-late-leadership = { event-ignores-late }: он не лидер.
event-late-match = { event-ignores-late }: уже известно, что журналы совпадают до индекса { $match }.
event-outdated-rejection =
    { event-ignores-late }: { $index ->
        [0] это ответ на запрос прошлого терма
       *[other] после отказа по индексу { $index } nextIndex уже изменился
    }.
event-late-snapshot = { event-ignores-late }: передачу снапшота до записи { $last } этот ответ не продвигает.
event-late-read = { event-ignores-late }: это чтение уже не ждёт подтверждения.
event-late-read-index = { $server } уже знает индекс чтения: { $from } ответил повторно, а чтение ждёт применения журнала до этого индекса.
event-stale-request = { $server } игнорирует ответ { $from }: он не относится к запросам терма { $term } и ничего не подтверждает.
event-leads-itself = { $server } игнорирует сообщение: он сам лидер терма { $term }, исправный сервер такого не отправил бы.
event-leads-too = { $server } игнорирует { message-kind } от { $from }: оба — лидеры терма { $term }.
event-is-duplicate = (Сеть продублировала сообщение.)
event-is-forged = (Сообщение создано вручную.)
event-both = { $first } { $second }
event-lost-at-random =
    { $subjects ->
        [several] Сообщения для { $servers } потеряны: случайная потеря в сети.
       *[single] Потерян { message-route }: случайная потеря в сети.
    }
event-lost-at-partition =
    { $subjects ->
        [several] Сообщения для { $servers } потеряны: сеть разделена.
       *[single] Потерян { message-route }: сеть между ними разделена.
    }
event-lost-receiver-crashed =
    { $subjects ->
        [several] Сообщения для { $servers } потеряны: упавший сервер ничего не получает.
       *[single] Потерян { message-route }: { $to } не работает.
    }
event-lost-dropped =
    { $subjects ->
        [several] Сообщения для { $servers } отброшены: ни один сервер об этом не узнает.
       *[single] Отброшен { message-route }: ни один из серверов об этом не узнает.
    }
event-duplicated = Продублирован { message-route }: в пути две копии.
event-doubled =
    Сеть дублирует { $count ->
        [1] сообщение
       *[other] сообщения
    } { $messages }.
event-forged = В сеть вручную добавлено сообщение: { message-route }.
event-cluster-full =
    { $server } не может отправить { $count ->
        [1] сообщение
       *[other] сообщения ({ $count })
    }: { $queue ->
        [receiver] слишком много сообщений ждут приостановленный сервер
        [disk] слишком много сообщений ждут записи на его диск
       *[network] слишком много сообщений в пути
    }.

## Faults and other interventions

event-crashed = { $server } падает: состояние в памяти потеряно. Терм, голос и журнал остались на диске.
event-crashed-losing-data = { $server } падает: состояние в памяти потеряно.
event-restarted =
    { $server } перезапускается фолловером: так стартует любой сервер, даже лидер. На диске терм { $term }, { $voted ->
        [nobody] голоса нет
       *[other] голос за { $voted }
    }, { $count ->
        [0] журнал пуст
       *[other] журнал до индекса { $count }
    }.
event-restarted-forgot = { $count ->
        [0] commitIndex он заново узнает от лидера.
       *[other] Данные он восстановит, заново применив журнал.
    }
event-restarted-snapshot = commitIndex берётся из снапшота и равен { $commit }.
event-paused = { $server } приостановлен: состояние сохраняется, входящие сообщения ждут.
event-resumed = { $server } возобновляет работу: он продолжает с того состояния, в котором был приостановлен.
event-disk-writes-first = { $server } сохраняет { $what } до отправки сообщений: данные, на которые они опираются, должны пережить сбой.
event-disk-writes = { $server } начинает записывать на диск { $what }.
event-disk-wrote = { $server } сохранил { $what }: сообщения, ждавшие записи, отправляются.
event-disk-not-durable = { $server } { $phase ->
        [end] записал
       *[start] записывает
    } { $what }, но сбой отменит запись: правило о сохранении отключено.
event-disk-failed = { $server } останавливается: запись на диск не удалась, а подтверждать несохранённое нельзя.
event-disk-lost = { $server } теряет { $what }: данные не успели попасть на диск.
event-deviates = { $server } переведён на ручное управление: следующий запрос он обработает, как вы укажете, без учёта правил Raft.
event-overridden-no = { $server } отклоняет { message-kind } от { $from }: ответ задан вручную, проверки Raft пропущены.
event-overridden-silence = { $server } не отвечает на { message-kind } от { $from }: ему указано проигнорировать запрос.
event-wiped = Диск { $server } стёрт: терм, голос и журнал потеряны.
event-wiped-running = Диск { $server } стёрт: сервер перезапускается без терма, голоса и журнала.
event-wiped-voter = Диск { $server } стёрт, а это небезопасно, ведь Raft полагается на диски: терм, голос и журнал потеряны.
event-wiped-running-voter = Диск { $server } стёрт, а это небезопасно, ведь Raft полагается на диски: сервер стартует без терма, голоса и журнала.
event-write-will-fail = Следующая запись на диск { $server } завершится ошибкой.
event-disk-set = Запись на диск { $server } теперь занимает { $min }–{ $max } мс.
event-disk-reset = У { $server } снова общая для кластера задержка диска.
event-disk-lies = Запись на диск у { $servers } теперь ненадёжна: диск её подтверждает, но сбой может её отменить.
event-disk-honest = Запись на диск у { $servers } снова надёжна: завершённая запись переживёт сбой.
event-set = Настройки изменены: { $settings }.
event-set-nothing = Настройки уже имеют эти значения.
event-switched-on = Включено: { $setting }.
event-switched-off = Выключено: { $setting }.
event-set-entries = Включено: { $setting }, число записей — { $value }.
event-set-messages = Включено: { $setting }, запросов в пути — не больше { $value }.
event-set-ms = Включено: { $setting }, { $value } мс.
event-disabled = Правило «{ $rule }» отключено. { $instead }
event-restored = Правило «{ $rule }» снова действует. { $demand }
event-timer-set = Таймер выборов { $server } задан вручную: он истечёт через { $ms } мс, если его не сбросит сообщение.
event-split =
    Сеть разделена: { $majority ->
        [none] ни в одной из частей нет работающего большинства, новые выборы не выиграть и новые команды не зафиксировать
       *[other] большинство только у { $majority }, и лишь они могут выиграть новые выборы и зафиксировать новую команду
    }.
event-split-half = Сеть разделена на { $sides }: правило большинства отключено, хватит половины серверов с округлением вниз.
event-split-disputed = Сеть разделена на { $sides }: серверы расходятся в том, каков состав, и большинством себя считает не одна часть.
event-cut = Связь от { $from } к { $to } оборвана.
event-cut-both = Связь между { $from } и { $to } оборвана в обе стороны.
event-healed = Сеть восстановлена: все каналы связи снова открыты.
event-link-healed = Связь от { $from } к { $to } восстановлена.
event-splitting =
    В терме { $term } вызвано разделение голосов: у { $servers } { $count ->
        [1] наступает таймаут
       *[other] таймаут наступает одновременно
    }, и { $delays ->
        [held] симулятор задерживает все запросы к { $held }
        [ordered] симулятор упорядочивает запросы так, чтобы никто не победил
        [winnable] симулятор упорядочивает запросы, но из-за отключённого правила или неисправного сервера кандидаты всё равно могут победить
       *[none] каждый кандидат голосует за себя
    }.
event-splitting-pre-vote = Подготовлено разделение голосов в терме { $term }: сначала { $servers } нужно пройти предварительное голосование.
event-vote-split = Терм { $term } закончился без лидера: никто не набрал большинства. Благодаря случайным таймаутам повтор маловероятен.
event-vote-split-again = Терм { $term } закончился без лидера: никто не набрал большинства. Случайные таймауты отключены, и голоса могут разделиться снова.
event-violated = Безопасность нарушена. { $violation }

## Behavior that Raft forbids: what a server did (`behavior-`), and why it must not (`why-`)

event-and = { $first } и { $second }
event-though = { $behavior }. Raft это запрещает, ведь { $why }.
behavior-votes = { $server } голосует за { $candidate } в терме { $term }
behavior-pre-votes = { $server } поддерживает { $candidate } в pre-vote для терма { $term }
behavior-keeps-role =
    { $server } принимает терм { $term } от { $from } и остаётся { $role ->
        [leader] лидером
       *[other] кандидатом
    }
behavior-wins = { $server } становится лидером терма { $term } с голосом { $voter }
behavior-ends-election = { $server } считает выборы выигранными
behavior-wins-alone = { $server } становится лидером терма { $term } только с собственным голосом
behavior-campaigns-pre-voted = { $server } начинает выборы в терме { $term } после pre-vote от { $voter }
behavior-believes = { $server } считает, что он всё ещё лидер
behavior-knows-commit = { $server } считает свой commitIndex актуальным
behavior-answers-read =
    { $server } возвращает { $holds ->
        [nothing] пустой результат
       *[something] { $values }
    }
behavior-commits =
    { $applied ->
        [0] { $server } фиксирует журнал до индекса { $last }
       *[other] { $server } фиксирует журнал до индекса { $last } и применяет { $values }
    }
behavior-applies = { $server } применяет { event-applies }
behavior-accepts = { $server } принимает AppendEntries от { $leader }
behavior-removes =
    { $server } удаляет { $count ->
        [1] запись { $last }
       *[other] записи { $first }–{ $last }
    }
behavior-rewrites = { $server } перезаписывает журнал начиная с записи { $first }
behavior-counts-copy = { $server } считает, что { $follower } хранит его журнал до индекса { $match }
behavior-applies-again = { $server } применяет «{ $values }» из записи { $id }
behavior-takes-again = { $server } добавляет «{ $values }» по индексу { $index }
behavior-members = { $server } сразу переходит к составу { $old }
behavior-adds-servers = { $server } начинает добавлять { $newcomers }
behavior-one-server = { $server } меняет состав на { $new }
behavior-loses-vote = { $server } падает и теряет терм и голос
behavior-loses-entries = { $server } падает и теряет { $what }
explanation-voted = он уже голосовал за { $other }
explanation-voted-itself = он уже голосовал за себя
explanation-forgot-vote = до сбоя он голосовал за { $other }
explanation-log-behind = журнал { $candidate } менее актуален
explanation-newer-term = при более высоком терме он обязан стать фолловером
explanation-no-majority = у него нет большинства
explanation-no-answers = большинство этого не подтвердило
explanation-older-term = запись { $id } относится к прошлому терму
explanation-few-replicas = большинство не подтвердило эту запись
explanation-other-entry = у { $leader } там другая запись
explanation-lacks-it = { $follower } подтвердил запись, которой у него нет
explanation-gap = журнал { $follower } не доходил до записи { $prev }
explanation-conflict = журнал { $follower } конфликтует с записью { $prev }
explanation-no-conflict = запрос не конфликтует с его журналом
explanation-applied = команду { $session } он уже применил
explanation-no-joint = он пропускает совместную конфигурацию
explanation-on-paper = их нужно сохранять на диск
explanation-leadership-unconfirmed = он не подтвердил своё лидерство
explanation-no-read-index = он не запросил у лидера индекс чтения
explanation-nothing-of-term = он не зафиксировал ни одной записи своего терма
explanation-nothing-committed = до этого он не зафиксировал ни одной записи терма { $term }
explanation-on-disk = журнал нужно сохранять на диск

## Captions in the sequence diagram: at most 60 characters, with ` · ` before the reason

caption-rule-disabled = правило отключено
caption-campaigns = кандидат в терме { $term } · таймаут выборов
caption-retry = повтор · нет ответа от { $servers }
caption-retry-nobody = повторять нечего
caption-starts-pre-vote = начинает pre-vote для терма { $term }
caption-pre-votes = pre-vote за { $candidate } · лидера нет
caption-counts-pre-vote = pre-vote: { $votes } · нужно { $majority }
caption-counts-joint = C-old { $votes }, нужно { $majority } · C-new { $newvotes }, нужно { $newmajority }
caption-pre-vote-rejected = { $voter } отказал в pre-vote
caption-campaigns-pre-voted = кандидат в терме { $term } · выиграл pre-vote
caption-campaigns-requested = кандидат в терме { $term } · TimeoutNow от { $leader }
caption-may-not-campaign = без выборов · нет права голоса
caption-leader-alive = отказ { $from } · лидер { $leader } активен
caption-not-a-voter = игнорирует { $from } · нет права голоса
caption-lease-may-hold = игнорирует { $from } · возможна аренда
caption-votes = голос за { $candidate } · не голосовал, журнал актуален
caption-votes-again = повторяет голос за { $candidate }
caption-rejects-stale = отказ { $from } · устаревший терм { $theirs } < { $ours }
caption-rejects-begun = отказ { $from } · терм { $ours } уже начался
caption-rejects-voted = отказ { $from } · голосовал за { $other }
caption-rejects-campaigns = отказ { $from } · голосовал за себя
caption-rejects-behind = отказ { $from } · свой журнал актуальнее
caption-rejects-gap = отказ { $from } · нет записи { $index }
caption-rejects-conflict = отказ { $from } · конфликт в записи { $index }
caption-overridden = ответ для { $from } задан вручную
caption-counts = голосов: { $votes } · нужно { $majority }
caption-counts-rejection = { $voter } отказал в голосе
caption-leads = лидер терма { $term } · голосов { $votes } из { $members }
caption-adopts = переходит в терм { $term }
caption-steps-down = становится фолловером · терм { $term } выше
caption-follows = признаёт { $leader } · лидер терма { $term }
caption-receives-heartbeat = heartbeat от { $leader } · таймер сброшен
caption-heartbeat = рассылает heartbeat
caption-heartbeat-nobody = без heartbeat · нет фолловеров
caption-network-full = не отправлено · { $queue ->
        [receiver] очередь получателя полна
        [disk] очередь диска полна
       *[network] слишком много сообщений
    }
caption-takes = добавляет «{ $values }» по индексу { $index } · запрос
caption-sends-on = перенаправляет клиента к { $leader }
caption-knows-no-leader = отказ клиенту · лидер неизвестен
caption-writes = добавляет { $values } · журналы согласованы
caption-removes = усекает с индекса { $first } · конфликт с { $leader }
caption-learns-commit = commitIndex = { $last } · от лидера
caption-commits = фиксирует до индекса { $last } · есть у большинства
caption-holds-back = не фиксирует запись { $id } · прошлый терм
caption-replica = matchIndex[{ $follower }] = { $match }
caption-answer = подтверждение от { $follower } · без изменений
caption-backs-up = nextIndex[{ $follower }] = { $next } · отказ
caption-backs-up-far = nextIndex[{ $follower }] = { $next } · быстрый откат
caption-late-term = игнорирует { $from } · устаревший терм { $theirs } < { $ours }
caption-late-pre-vote = игнорирует { $from } · терм { $ours } уже начался
caption-late-election = игнорирует { $from } · выборы закончились
caption-late-leadership = игнорирует { $from } · не лидер
caption-late-match = игнорирует { $from } · matchIndex уже { $match }
caption-outdated-rejection = игнорирует { $from } · устаревший отказ
caption-leads-itself = игнорирует { $from } · сам лидер этого терма
caption-catches-up = новые серверы догоняют лидера
caption-joint = переходит на C-old,new · два большинства
caption-members = переходит на C-new · серверов: { $count }
caption-members-back = конфигурация усечена · серверов снова { $count }
caption-leaves-cluster = слагает полномочия · не входит в C-new
caption-joined = запущен · пока не в составе
caption-takes-snapshot = делает снапшот до индекса { $last }
caption-installs = устанавливает снапшот до индекса { $last }
caption-stores-chunk = фрагмент от { $leader } · смещение { $received }
caption-snapshot-known = этот фрагмент от { $leader } уже есть
caption-next-chunk = следующий фрагмент для { $follower } · смещение { $received }
caption-chunk-missing = отклоняет фрагмент · пропуск на смещении { $received }
caption-late-snapshot = игнорирует { $from } · устаревший снапшот
caption-transfer = передаёт лидерство { $target }
caption-sends-timeout-now = отправляет { $target } TimeoutNow
caption-transfer-ended = отменяет передачу · таймаут
caption-rejects-during-transfer = отказ клиенту · передаёт лидерство
caption-loses-quorum = слагает полномочия · большинство молчит
caption-keeps-quorum = остаётся лидером · большинство отвечает
caption-skips = пропускает запись { $id } · уже применена
caption-knows-answer = отвечает сразу · уже применено
caption-client-unanswered = клиент без ответа
caption-reads = подтверждает лидерство для чтения
caption-reads-later = чтение ждёт · нет коммита в своём терме
caption-read-answered = отвечает на чтение · лидерство подтверждено
caption-read-answered-here = отвечает на чтение · индекс чтения применён
caption-read-by-lease = отвечает на чтение · аренда действует
caption-requests-read-index = запрашивает у { $leader } индекс чтения
caption-index-requested = индекс чтения — { $index }
caption-confirms = подтверждает лидера { $leader }
caption-confirmed = подтверждение от { $follower }
caption-late-read = игнорирует { $from } · ответ уже не нужен
caption-stale-request = игнорирует { $from } · ответ на запрос прошлого терма
caption-crashed = падает · состояние в памяти потеряно
caption-writes-first = сначала записывает { $what }
caption-wrote = записал { $what }
caption-write-failed = останавливается · ошибка записи
caption-lost-unwritten = теряет { $what } · не сохранено
caption-deviates = следующий ответ задан вручную
caption-wiped = диск стёрт
caption-write-will-fail = следующая запись не удастся
caption-restarted = перезапуск с сохранённым состоянием
caption-paused = приостановлен · сообщения ждут
caption-resumed = возобновляет работу
caption-preset-state = запуск с заданным состоянием
caption-timer-set = таймер задан вручную · { $ms } мс

## The data of a disk write, as the object of “persists” or “loses”

disk-entries =
    { $count ->
        [1] запись { $last }
       *[other] записи { $first }–{ $last }
    }
disk-vote = голос за { $candidate }
disk-term = терм { $term }
disk-removal = усечение журнала
