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
error-surplus = { $found } здесь лишнее
# $what is one of the texts error-what-…, $found and $word are the reader's words, $known lists words of
# the script language.
error-expected = вместо { $found } здесь нужно другое: { $what }
error-expected-at-end = строка кончилась, а дальше нужно вот что: { $what }
error-unknown = незнакомое слово { $word } (нужно: { $what }); { $guess }
error-did-you-mean = может быть, `{ $near }`?
error-known = известны { $known }
# These fill in { $what } in error-unknown and error-what-known.
error-what-command = команда
error-what-act = действие
error-limited-twice = `{ $act }` ограничено дважды
error-what-deviation = granted, accepted, refused или silent
error-what-rule = правило
error-what-switch = переключатель
error-what-backup = способ отступать
error-what-membership = способ менять состав
error-what-setting = настройка
error-what-sheet-part = часть листа
error-what-note-kind = вид записки
error-what-field = поле { $kind }
error-what-condition = условие
error-what-server-condition = условие о сервере
error-what-property = свойство
# These fill in { $what } in error-expected and error-expected-at-end.
error-what-known = { $what } ({ $known })
error-what-one-of = что-то из списка { $known }
error-what-server = сервер, например S2
error-what-number = целое число
error-what-time = время с единицей, например 150ms, 2s или 800us
error-what-times = два времени и .. между ними, например 150ms..300ms
error-what-share = доля, например 10%
error-what-text = текст в двойных кавычках, например "x"
error-what-entry = запись, value@term, например a@1
error-what-place = место в журнале, index@term, например 4@2
error-what-arrow = стрелка, как в S1->S2
error-what-notes = записка или записки, например #12, S1->S2, newest S1->S2 или all
error-what-members = состав, например S1,S2 или S1,S2/S2,S3
error-what-log = журнал, например "ab", a@1 b@2 или empty
error-no-server-name = серверы — от S1 до S9: сервера { $word } нет
error-number-too-large = число { $number } слишком большое
error-open-text = у текста нет закрывающей кавычки
error-said-twice = `{ $name }` сказано дважды
error-two-answers = ответ сказан дважды
error-sheet-without-term = листу нужен терм, например `term 7`
error-note-without-term = поддельной записке нужен терм, например `term 2`
error-note-without-answer = поддельный ответ — это { $yes } или refused
error-two-you = хватит одного `you`
error-no-act = об этом читателя не попросить: для `{ $act }` на странице нет кнопки
error-comparison = поддельной записке нужны числа, а не сравнения
error-too-much-work = { $most ->
    [one] скрипт идёт слишком долго: в нём не больше { $most } события
   *[other] скрипт идёт слишком долго: в нём не больше { $most } событий
}
error-seed-too-late = seed должен стоять до первого события или до следующего cluster
error-too-many-steps = { $most ->
    [one] в одной строке не больше { $most } шага
   *[other] в одной строке не больше { $most } шагов
}
error-run-too-long = run длится не больше { $most } ч
error-not-settled = { $count ->
    [one] записки остались и после { $count } вручения
   *[other] записки остались и после { $count } вручений
}
error-vote-not-over = { $count ->
    [one] выборы с разделёнными голосами не кончились и за { $count } шаг
    [few] выборы с разделёнными голосами не кончились и за { $count } шага
   *[other] выборы с разделёнными голосами не кончились и за { $count } шагов
}
error-no-notes = на столе нет ни одной записки
error-no-such-notes = записки { $notes } на столе нет
error-unreachable = ни один прогон Raft не приводит к такому столу: { $why } (`boot!` всё равно начнёт с него)
# Эти тексты стоят вместо { $why } в error-unreachable: какое утверждение Raft нарушают листы.
unreachable-two-leaders = записи терма { $term } начинаются в двух разных местах, а лидер у терма не больше чем один (безопасность выборов, Election Safety)
unreachable-votes = есть записи терма { $term }, но при таких голосах большинства в нём не набрал никто (§5.2)
unreachable-leader-lost = у любого, кто мог быть лидером терма { $term }, нет части его записей, а лидер ничего не удаляет (Leader Append-Only)
unreachable-logs-ahead = журнал лидера терма { $term } отставал от журналов большинства, и оно бы за него не проголосовало (§5.4.1)
unreachable-candidate = { $voter } голосовал за сервер, который в том терме отдал голос другому (§5.2)
# What a script expected or waited for, and what is there instead: $actual is one of the texts actual-….
error-not-so = ожидалось { $condition }, но { $actual }
error-not-within = { $condition } не наступило за { $seconds } с: { $actual }
actual-leads = { $server } — лидер терма { $term }
actual-nobody-leads = лидера нет
actual-and = { $first } и { $second }
actual-agreed = все согласны, { $leaders }
actual-other-term = { $leader } — лидер терма { $term }, а { $other } в терме { $theirs }
actual-unheard = { $other } ещё не слышал лидера { $leader }
actual-logs-differ = журнал { $leader }: { $ours }, а журнал { $other }: { $theirs }
actual-is = { $server } сейчас { $state }
actual-follower = последователь
actual-pre-candidate = предкандидат
actual-candidate = кандидат
actual-leader = лидер
actual-up = работает
actual-crashed = лежит (упал)
actual-paused = спит
actual-term = { $server } в терме { $term }
actual-voted = { $server } проголосовал за { $candidate }
actual-voted-nobody = { $server } не голосовал
actual-log = журнал { $server }: { $log }
actual-empty = пусто
actual-commit = индекс фиксации { $server } равен { $index }
actual-applied = { $server } применил: { $values }
actual-committed = зафиксировано: { $values }
actual-progress = у { $leader } для { $other } записано: match { $match }, next { $next }
actual-of-itself = { $leader } ничего не записывает о самом себе
actual-not-leader = { $server } не лидер
actual-newest-term = последний терм — { $term }, { $leaders }
actual-elected = { $leader } избран в терме { $term }
actual-leaderless = терм { $term } кончился без лидера
actual-not-over = терм { $term } ещё не кончился
actual-no-notes = их нет
actual-one-note = она только одна
actual-notes = { $count ->
    [one] там { $count } записка
    [few] там { $count } записки
   *[other] там { $count } записок
}
actual-no-such-note = записки { $notes } нет
actual-these-notes = на столе { $notes }
actual-these-notes-and-more = на столе { $notes } и ещё { $more }
actual-time = сейчас { $time }
actual-timer = на таймере выборов { $server } осталось { $time }
actual-no-timer = { $server } — лидер, и таймера выборов у него нет
actual-members = состав — { $members }
actual-members-of = для { $server } состав — { $members }
actual-snapshot = снимок { $server } доходит до индекса { $index }
actual-written = на диске { $server } журнал записан до индекса { $index }
actual-read = на последнее чтение ответили: { $values }
actual-no-read = ни на одно чтение не ответили
actual-broken = правило { $rule } отключено
actual-not-broken = правило { $rule } не отключено
actual-safe = ни одно свойство не нарушено
error-no-command = здесь нет команды
error-goes-on = этот прогон продолжает момент другого прогона, а слов для этого в языке скриптов нет: сохраните его в файл
error-not-one-act = `{ $command }` — не одно действие прогона
error-only-set = несколько строк бывает только у `set`
error-acts-out-of-order = действия стоят не по порядку
error-goes-on-after-fall = прогон продолжается после того, как нарушено свойство
error-no-words = следующее действие нельзя передать словами
lesson-error-too-long = в уроке не больше { $most } КБ
lesson-error-too-many-pages =
    { $most ->
        [one] в уроке не больше { $most } страницы
       *[other] в уроке не больше { $most } страниц
    }
lesson-error-no-front = урок должен начинаться строкой `---`, за ней — название и остальное
lesson-error-front-without-end = блок в начале должен заканчиваться строкой `---`
lesson-error-no-key = нужно `key: value`
lesson-error-unknown-key = ключа `{ $key }` нет; известны title, summary, minutes, order, chapter, paper, words, story: yes, question N
lesson-error-twice = `{ $key }` здесь стоит дважды
lesson-error-missing = в блоке в начале не хватает `{ $key }`
lesson-error-no-number = здесь нужно целое число не больше { $most }, а не `{ $found }`
lesson-error-no-such-page = страницы { $page } нет
lesson-error-fence-without-end = этот блок не закрыт: не хватает строки ```
lesson-error-commands-in-notes = команды должны стоять перед заметками для ведущего
lesson-error-notes-twice = на странице бывает только одно `???`
lesson-error-empty-page = на этой странице нет текста
lesson-error-link = `{ $to }` — не ссылка: бывают https://…, http://…, имя урока и #… для того, что на сцене
lesson-error-no-such-target = `{ $name }` на сцене нет
lesson-error-picture = картинок в уроке нет: картинка — это сама сцена
lesson-error-too-deep = списки и цитаты вложены слишком глубоко
lesson-error-choice-count = у вопроса от двух до { $most } вариантов ответа, и хотя бы один верный: `- [x] …`
lesson-error-choice-without-why = под неверным ответом нужна строка о том, почему он неверен
lesson-error-choices-mixed = варианты ответа — это один список на странице, и ничего другого в нём нет
lesson-error-limit-without-goal = ограничения действий относятся к цели, а на этой странице её нет
lesson-error-over-limit = путь, записанный после цели, выходит за ограничения страницы
lesson-error-no-reader = часть страницы, которая читает уроки, не загрузилась: проверьте связь и откройте файл ещё раз
