## Errors in scripts and lessons.

error-script-too-long = { $most ->
    [one] в скрипте не больше { $most } байта
   *[other] в скрипте не больше { $most } байт
}
error-too-many-lines = { $most ->
    [one] в скрипте не больше { $most } строки
   *[other] в скрипте не больше { $most } строк
}
error-line-too-long = { $most ->
    [one] в строке не больше { $most } байта
   *[other] в строке не больше { $most } байт
}
error-surplus = лишнее { $found }: здесь строка должна закончиться
# $what is one of the texts error-what-…, $found and $word quote the user's input, and $known lists
# script keywords.
error-expected = ожидается: { $what }; найдено { $found }
error-expected-at-end = ожидается: { $what }; найден конец строки
error-unknown = неизвестное слово { $word } (ожидается: { $what }); { $guess }
error-did-you-mean = может быть, `{ $near }`?
error-known = допустимые значения: { $known }
# These fill in { $what } in error-unknown and error-what-known.
error-what-command = команда
error-what-action = тип действия
error-limited-twice = `{ $act }` ограничено дважды
error-what-deviation = ответ
error-what-rule = правило
error-what-switch = значение переключателя
error-what-backup = способ отката nextIndex
error-what-membership = способ изменения состава
error-what-setting = настройка
error-what-state-part = поле персистентного состояния
error-what-message-kind = тип сообщения
error-what-field = поле { $kind }
error-what-condition = условие
error-what-server-condition = условие для сервера
error-what-property = свойство безопасности
# These fill in { $what } in error-expected and error-expected-at-end.
error-what-known = { $what } ({ $known })
error-what-one-of = одно из значений { $known }
error-what-server = сервер, например S2
error-what-number = целое число
error-what-time = длительность с единицей измерения, например 150ms, 2s или 800us
error-what-times = диапазон длительностей, например 150ms..300ms
error-what-share = значение в процентах, например 10%
error-what-text = строка в двойных кавычках, например "{ $example }"
error-what-entry = запись, value@term, например a@1
error-what-position = позиция в журнале, index@term, например 4@2
error-what-arrow = стрелка, как в S1->S2
error-what-messages = селектор сообщений, например #12, S1->S2, newest S1->S2 или all
error-what-members = состав, например S1,S2 или S1,S2/S2,S3
error-what-log = журнал, например "ab", a@1 b@2 или empty
error-no-server-name = недопустимый сервер { $word }: серверы называются от S1 до S9
error-out-of-range = { $found } вне допустимого диапазона: от { $min } до { $max }
error-open-text = у строки нет закрывающей кавычки
error-bookmark-name = длина названия закладки в байтах должна быть от 1 до { $most }
error-given-twice = `{ $name }` указано несколько раз
error-two-answers = результат ответа указан несколько раз
error-state-without-term = для `boot` нужен терм, например `term 7`
error-message-without-term = в поддельном сообщении нужен терм, например `term 2`
error-message-without-answer = в поддельном ответе нужен результат: `{ $yes }` или `{ $no }`
error-two-you = `you` нельзя повторять
error-no-action = нельзя попросить читателя выполнить `{ $act }`: на странице нет такой кнопки
error-comparison = в поддельном сообщении нужны точные числа, а не сравнения
error-too-much-work = { $most ->
    [one] скрипт выполняется слишком долго: допустимо не больше { $most } события
   *[other] скрипт выполняется слишком долго: допустимо не больше { $most } событий
}
error-seed-too-late = `seed` задаётся до первого события; чтобы изменить его, начните новый `cluster`
error-too-many-steps = { $most ->
    [one] допустимо от 0 до { $most } шага
   *[other] допустимо от 0 до { $most } шагов
}
error-run-too-long = длительность `run` должна быть от 0 до { $most } ч; для более долгого прогона используйте несколько строк
error-not-settled = { $count ->
    [one] сообщения остаются в пути после { $count } доставки
   *[other] сообщения остаются в пути после { $count } доставок
}
error-vote-not-over = { $count ->
    [one] выборы с разделёнными голосами не кончились и за { $count } шаг
    [few] выборы с разделёнными голосами не кончились и за { $count } шага
   *[other] выборы с разделёнными голосами не кончились и за { $count } шагов
}
error-no-messages = в пути нет ни одного сообщения
error-no-such-messages = в пути нет сообщений, подходящих под { $messages }
error-unreachable = это состояние недостижимо в Raft: { $why }; чтобы всё равно начать с него, используйте `boot!`
# These fill in { $why } in error-unreachable: the Raft invariant that the booted state violates.
unreachable-two-leaders = записи терма { $term } начинаются в двух разных местах, а лидер у терма не больше чем один (безопасность выборов, Election Safety)
unreachable-votes = есть записи терма { $term }, но при таких голосах большинства в нём не набрал никто (§5.2)
unreachable-leader-lost = у любого, кто мог быть лидером терма { $term }, нет части его записей, а лидер ничего не удаляет (Leader Append-Only)
unreachable-logs-ahead = журнал лидера терма { $term } отставал от журналов большинства, и оно бы за него не проголосовало (§5.4.1)
unreachable-candidate = { $voter } голосовал за сервер, который в том терме отдал голос другому (§5.2)
# A failed `expect` or `until`. $actual is one of the actual-… messages and describes the real state.
error-not-so = ожидалось { $condition }, но { $actual }
error-not-within = { $condition } не наступило за { $seconds } с: { $actual }
actual-leads = { $server } — лидер терма { $term }
actual-nobody-leads = лидера нет
actual-and = { $first } и { $second }
actual-agreed = состояние серверов совпадает, { $leaders }
actual-other-term = { $leader } — лидер терма { $term }, а { $other } в терме { $theirs }
actual-unheard = { $other } ещё не получал сообщений от лидера { $leader }
actual-logs-differ = журнал { $leader }: { $ours }, а журнал { $other }: { $theirs }
actual-is = { $server } сейчас { $state }
actual-follower = фолловер
actual-pre-candidate = предкандидат
actual-candidate = кандидат
actual-leader = лидер
actual-up = работает
actual-crashed = не работает (упал)
actual-paused = приостановлен
actual-term = { $server } в терме { $term }
actual-voted = { $server } проголосовал за { $candidate }
actual-voted-nobody = { $server } не голосовал
actual-log = журнал { $server }: { $log }
actual-empty = пусто
actual-commit = индекс фиксации { $server } равен { $index }
actual-applied = { $server } применил: { $values }
actual-committed = зафиксировано: { $values }
actual-progress = у { $leader } для { $other } matchIndex равен { $match }, nextIndex равен { $next }
actual-of-itself = { $leader } не хранит matchIndex и nextIndex для себя
actual-not-leader = { $server } не лидер
actual-newest-term = последний терм — { $term }, { $leaders }
actual-elected = { $leader } избран в терме { $term }
actual-leaderless = терм { $term } кончился без лидера
actual-not-over = терм { $term } ещё не кончился
actual-no-messages = их нет
actual-one-message = такое сообщение одно
actual-messages = { $count ->
    [one] в пути { $count } сообщение
    [few] в пути { $count } сообщения
   *[other] в пути { $count } сообщений
}
actual-no-such-message = в пути нет сообщений, подходящих под { $messages }
actual-these-messages = в пути только { $messages }
actual-these-messages-and-more = в пути только { $messages } и ещё { $more }
actual-time = сейчас { $time }
actual-timer = на таймере выборов { $server } осталось { $time }
actual-no-timer = { $server } — лидер, и таймера выборов у него нет
actual-members = состав — { $members }
actual-members-of = для { $server } состав — { $members }
actual-snapshot = снапшот { $server } доходит до индекса { $index }
actual-written = на диске { $server } журнал записан до индекса { $index }
actual-read = последнее чтение вернуло { $values }
actual-no-read = ни одно чтение не завершилось
actual-disabled = правило { $rule } отключено
actual-enabled = правило { $rule } включено
actual-safe = ни одно свойство безопасности не нарушено
error-no-command = ожидается команда
error-goes-on = этот прогон начинается с середины другого, а в скрипте это выразить нельзя; сохраните его в файл
error-not-one-action = `{ $command }` не является отдельным действием, которое можно сохранить в прогоне
error-only-set = несколько строк допустимы только для команд `set`
error-actions-out-of-order = нарушен порядок действий
error-goes-on-after-violation = прогон продолжается после того, как нарушено свойство
error-no-script-form = следующее действие нельзя записать строкой скрипта
lesson-error-too-long = в уроке не больше { $most } КБ
lesson-error-too-many-pages =
    { $most ->
        [one] в уроке не больше { $most } страницы
       *[other] в уроке не больше { $most } страниц
    }
lesson-error-no-front = урок должен начинаться с метаданных: строка `---`, затем название и другие ключи
lesson-error-front-without-end = у блока метаданных нет закрывающей строки `---`
lesson-error-no-key = нужно `key: value`
lesson-error-unknown-key = неизвестный ключ `{ $key }`; допустимые значения: title, summary, minutes, order, chapter, paper, keywords, story: yes, question N
lesson-error-twice = `{ $key }` указано несколько раз
lesson-error-missing = в метаданных не хватает `{ $key }`
lesson-error-no-number = ожидается целое число от 0 до { $most }; найдено `{ $found }`
lesson-error-no-such-page = страницы { $page } нет
lesson-error-fence-without-end = этот блок не закрыт: не хватает строки ```
lesson-error-commands-in-notes = команды должны стоять перед заметками для ведущего
lesson-error-notes-twice = на странице может быть только одна строка `???`
lesson-error-empty-page = на этой странице нет текста
lesson-error-link = недопустимая ссылка `{ $to }`: ожидается https://…, http://…, имя урока или #… для элемента на сцене
lesson-error-no-such-target = `{ $name }` на сцене нет
lesson-error-image = в уроках не может быть изображений; используйте сцену
lesson-error-too-deep = списки и цитаты вложены слишком глубоко
lesson-error-choice-count = у вопроса от двух до { $most } вариантов ответа, и хотя бы один верный: `- [x] …`
lesson-error-choice-without-why = под неверным ответом нужна строка о том, почему он неверен
lesson-error-choices-mixed = варианты ответа — это один список на странице, и ничего другого в нём нет
lesson-error-limit-without-goal = ограничения действий относятся к цели, а на этой странице её нет
lesson-error-over-limit = пример решения после `goal` превышает `limit` этой страницы
lesson-error-no-reader = не удалось загрузить парсер уроков; проверьте соединение и откройте файл ещё раз
lesson-warning-untagged = эти команды показываются как текст и не выполняются; пометьте блок как `raft`, чтобы выполнить их, или как `text`, чтобы показать
lesson-warning-no-lesson = в курсе нет урока `{ $to }`
lesson-warning-no-term = ссылка `{ $to }` ведёт на несуществующую статью словаря
lesson-warning-no-server = ссылка `{ $to }` указывает на сервер, которого на этой странице нет в кластере
lesson-warning-table = таблицы показываются как обычный текст; используйте список или блок кода
lesson-warning-rule = эта строка не начинает новую страницу; страницы разделяет только `---`
lesson-warning-notes = эту строку увидят читатели; заметки для ведущего начинаются после отдельной строки `???`
lesson-warning-alert = эта метка показывается как обычный текст; объяснение начинается с `[!EXPLANATION]`
lesson-warning-html = теги и комментарии HTML показываются как обычный текст
lesson-warning-extension = зачёркивание, сноски и формулы не поддерживаются

## The behavior that a search does not cover. $list joins the search-omits-… messages.

search-omissions = Не проверялись: { $list }.
search-omissions-join = { $first }; { $second }
search-omits-bounds = сценарии за пределами ограничений
search-omits-interleavings = другие чередования событий внутри действия
search-omits-delayed-messages = задержанные сообщения
search-omits-some-delayed-messages = задержанные сообщения, кроме ReadIndex, ответов на него и AppendEntries текущего терма с записями
search-omits-delayed-reads = задержанные сообщения ReadIndex
search-omits-duplicates = дубликаты сообщений
search-omits-lost-elections = проигранные выборы
search-omits-lost-replies = потерянные ответы
search-omits-reads = чтения
search-omits-follower-reads = чтения с фолловеров
search-omits-reads-in-every-term = чтения в каждом терме (лидер должен сначала зафиксировать запрос)
search-omits-crashes = падения серверов
search-omits-disk-wipes = потеря диска
search-omits-disk-stalls = медленные диски
search-omits-client-retries = повторные запросы клиентов
search-omits-membership-changes = изменения состава
search-omits-learners = неголосующие серверы
search-omits-leases = аренда лидера
search-omits-pre-vote = предварительное голосование
search-omits-no-op = пустые записи
search-omits-snapshots = снапшоты
search-omits-transfers = передача лидерства
search-omits-backup-by-terms = откат nextIndex по термам
search-omits-pipelining = конвейерная репликация
search-omits-timers = повторы RPC и проверка кворума
search-omits-liveness = живость

walkthrough-rejects = Правило запрещает следующий шаг: «{ $step }».
