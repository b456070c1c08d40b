### The space-time diagram, the timeline and the undo labels.

## The space-time diagram

diagram-title = Пространственно-временная диаграмма
diagram-rows = События в хронологическом порядке
diagram-row = { $time }: { $what }
diagram-time = время, с
diagram-now = сейчас
diagram-empty = Событий пока нет.
diagram-follow = Автопрокрутка
diagram-symbols = Легенда
diagram-save = Экспорт
diagram-compare = Сравнить с
diagram-no-run = не сравнивать
diagram-swap = Показать другую ветку
diagram-first-difference = первое различие
diagram-go-to-difference = К первому различию
diagram-equal = Ветки совпадают.
diagram-equal-so-far = Начало веток совпадает (событий: { $count }). Дальше они не сравнивались.
diagram-look = Тема
diagram-light = Светлая
diagram-dark = Тёмная
diagram-range = События для экспорта
diagram-in-view = Видимые события
diagram-whole = Весь прогон
diagram-too-long = В изображение войдут только первые события: { $most } из { $all }.
diagram-save-svg = Сохранить в SVG
diagram-save-png = Сохранить в PNG
diagram-not-saved = Браузеру не удалось создать изображение.
diagram-image-title = Raft: { $run }
diagram-image-description = Пространственно-временная диаграмма событий { $first }–{ $last }. Серверов: { $servers }. Время идёт сверху вниз.
diagram-forged = подделка: { $message }
diagram-commit = коммит { $index }
diagram-term = терм { $term }
diagram-entry = индекс { $index } (терм { $term })
diagram-loss =
    { $loss ->
        [chance] потеряно
        [wall] сеть разделена
        [crashed] получатель упал
       *[dropped] отброшено
    }
# The label of an arrow between a client and a server, and its short form.
diagram-client-message =
    { $kind ->
        [asks] запрос «{ $value }»
        [asks-again] повтор «{ $value }»
        [reads] чтение
        [sent-on] перенаправление на { $value }
        [no-leader] лидер неизвестен
        [transferring] идёт передача лидерства
        [answered] ✓ «{ $value }» применено
        [read-answered] ✓ { $value }
        [read-stale] ✗ устаревшие данные
       *[unanswered] ✗ нет ответа
    }
diagram-client-message-short =
    { $kind ->
        [asks] { $value }
        [asks-again] { $value }
        [reads] ?
        [sent-on] { $value }
        [no-leader] ✗
        [answered] ✓
        [read-answered] ✓
        [read-stale] ✗
       *[unanswered] ✗
    }
diagram-journey =
    { $end ->
        [received] отправлено { $sent } · получено { $time }
        [lost] отправлено { $sent } · потеряно { $time }
        [under-way] отправлено { $sent } · в пути
       *[far] отправлено { $sent } · ещё долго в пути
    }
diagram-symbol-timeout = таймаут выборов
diagram-symbol-elected = избран лидером
diagram-symbol-voted = голос отдан
diagram-symbol-wrote = запись добавлена
diagram-symbol-committed = commitIndex вырос
diagram-symbol-received = сообщение доставлено
diagram-symbol-lost = сообщение потеряно
diagram-symbol-duplicate = дубликат или подделка
diagram-symbol-in-flight = сообщение в пути
diagram-symbol-client = запрос клиента или ответ
diagram-symbol-partition = разделение сети

## The timeline. A band shows the longest of its labels that fits.

timeline-title = Шкала времени
timeline-time = Время
timeline-now =
    { $leads ->
        [yes] { $time }, терм { $term }, лидер { $leader }, событие { $place } из { $all }
       *[no] { $time }, терм { $term }, лидера нет, событие { $place } из { $all }
    }
timeline-band = терм { $term } · лидер { $leaders }
timeline-band-election = выборы
timeline-band-start = идут таймеры выборов
timeline-band-undecided = терм { $term } · пока никто не избран
timeline-band-leaderless = терм { $term } · никто не избран
timeline-band-term = терм { $term }
timeline-bands = термы { $first }–{ $last }
timeline-no-leader = нет лидера
timeline-marks = Ключевые события
timeline-mark = { $what }, { $time }
timeline-mark-many = { $what }, { $time }; ещё { $more } { $more ->
    [one] событие
    [few] события
   *[other] событий
  } до { $until }
timeline-fork = Здесь начинается эта ветка, { $time }
timeline-event = событие { $number }
timeline-divergence = Открыть «{ $name }»: расхождение в { $time }
timeline-scale = Масштаб шкалы времени
timeline-fitted = Автомасштаб
timeline-by-time = По времени
timeline-by-events = По событиям
timeline-zoom-in = Приблизить
timeline-closest = Это максимальный масштаб.
timeline-whole-run = Весь прогон
timeline-more = Инструменты шкалы времени
timeline-live = В конец

## Jumps. $what is one of the four kinds of event that follow jump-what.

jump-what = Событие для перехода
jump-event-of = событие на { $server }
jump-election = выборы
jump-commit = коммит
jump-violation = нарушение
jump-previous = Назад: { $what }
jump-next = Вперёд: { $what }
jump-nothing-before = Раньше таких событий нет: { $what }.
jump-nothing-after = Позже таких событий нет: { $what }.

## Undo labels. Each follows "Undone:" or "Redone:", so it starts in lowercase and has no full stop.

undo-hold = задержка сообщений
undo-flow = возобновление доставки
undo-timeout = таймаут { $server }
undo-heartbeat = отправка heartbeat с { $server }
undo-request = запрос «{ $value }»
undo-read = запрос на чтение
undo-deliver = доставка сообщения
undo-drop = потеря сообщения
undo-duplicate = дублирование сообщения
undo-crash = сбой { $server }
undo-restart = перезапуск { $server }
undo-pause = приостановка { $server }
undo-resume = возобновление работы { $server }
undo-split = разделение сети
undo-cut = обрыв связи { $from } → { $to }
undo-heal = восстановление сети
undo-heal-link = восстановление связи { $from } → { $to }
undo-split-vote = разделение голосов
undo-members = смена состава
undo-learner = изменение статуса ученика для { $server }
undo-snapshot = снапшот { $server }
undo-deviate = отступление { $server } от правил Raft
undo-wipe = стирание диска { $server }
undo-fail-write = сбой записи на диск { $server }
undo-write = завершение записи на диск { $server }
undo-transfer = передача лидерства серверу { $server }
undo-disable = отключение правила «{ $rule }»
undo-restore = возврат правила «{ $rule }»
undo-restore-all = возврат всех правил
undo-settings = изменение настройки
undo-something = изменение кластера
undo-line = строка скрипта
undo-step = шаг урока
undo-new-cluster = создание кластера
undo-from-here = начало нового прогона
undo-script = загрузка скрипта
undo-left-script = закрытие скрипта
undo-run = открытие прогона
undo-session = восстановление прошлого сеанса
undo-lesson = открытие урока «{ $name }»
undo-left-lesson = выход из урока
undo-return = возврат к уроку
undo-looked-at = переход на другую ветку
undo-deleted = удаление «{ $name }»
undo-named = переименование ветки в «{ $name }»
undo-unnamed = сброс названия ветки

## The labels of the timeline's markers. Each is followed by a time.

mark-term = Начался терм { $term }
mark-campaigned = { $server } стал кандидатом в терме { $term }
mark-elected = { $server } избран в терме { $term }
mark-splitting-vote = Вызвано разделение голосов в терме { $term }
mark-crashed = { $server } упал
mark-restarted = { $server } перезапущен
mark-paused = { $server } приостановлен
mark-resumed = { $server } возобновил работу
mark-split = Сеть разделена на { $sides } { $sides ->
    [one] группу
    [few] группы
   *[other] групп
  }
mark-cut = Связь { $from } → { $to } оборвана
mark-healed = Сеть восстановлена
mark-link-healed = Связь { $from } → { $to } восстановлена
mark-request = Запрос клиента к { $server }
mark-committed = { $server } зафиксировал записи до индекса { $index }
mark-rejected = { $server } отклонил запрос
mark-members = На { $server } запрошена смена состава
mark-transfer = Запрошена передача лидерства от { $from } к { $to }
mark-settings = Настройки изменены
mark-violated = Нарушено свойство «{ $property }»
