### Lessons, tracks, handouts and lesson plans.

## Lesson list

lesson-run-stopped = Прогон остановлен.
button-lessons = Уроки
lessons-title = Уроки
lessons-loading = Загрузка уроков…
lessons-search = Поиск по урокам и глоссарию
lessons-go-on = Продолжить: { $title }
lessons-page = страница { $page }
lessons-none = Ничего не найдено. Сократите запрос или попробуйте другие слова.
lessons-topics = Все уроки по темам
lessons-reference = Справочник
progress-title = Ваш прогресс
progress-help = Браузер хранит ваши уроки и экзамены, но может удалить их, если неделю не заходить на сайт. Файл сохранит их и позволит перенести на другое устройство.
progress-save = Сохранить прогресс
progress-open = Открыть прогресс
progress-file = Файл с прогрессом
progress-unsaved = Хранилище браузера заполнено или недоступно: если закрыть все вкладки этой страницы, последние результаты пропадут. Сохраните их в файл, который можно открыть в разделе «Уроки».
progress-other-file = это не файл с прогрессом
progress-damaged = файл с прогрессом повреждён
progress-newer-version = файл с прогрессом создан в более новой версии; обновите Raft Workshop, чтобы открыть его
lessons-debugging = Упражнения по отладке
lessons-questions = Частые вопросы
lessons-sum =
    { $count ->
        [one] { $count } урок, { $minutes } мин
        [few] { $count } урока, { $minutes } мин
       *[other] { $count } уроков, { $minutes } мин
    }
lessons-minutes = { $minutes } мин
glossary-title = Глоссарий

## Tracks

track-overview = 15 минут
track-overview-topic = Что делает Raft
track-overview-1 = Понять, зачем нужен реплицируемый журнал
track-overview-2 = Проследить за выборами лидера
track-overview-3 = Узнать, когда запись клиента зафиксирована
track-core = 45 минут
track-core-topic = Основной алгоритм
track-core-1 = Применять правила о термах, голосах и журналах (рисунок 2 статьи)
track-core-2 = Объяснить, почему зафиксированная запись переживёт любые выборы
track-core-3 = Разобрать рисунок 8: почему большинства не всегда достаточно
track-lecture = 90 минут
track-lecture-topic = Полная лекция
track-lecture-1 = Всё из маршрута «45 минут», а также консенсус и персистентное состояние
track-lecture-2 = Выбирать таймауты выборов и разбирать разделения сети
track-lecture-3 = Сделать повторы безопасными, а чтение линеаризуемым
track-workshop = Ролевой практикум
track-workshop-topic = Пять игроков, у каждого свой сервер
track-workshop-1 = Провести выборы и репликацию вручную, на бумаге или телефонах
track-workshop-2 = Справиться с разделением голосов и восстановить журнал
track-workshop-3 = Безопасно добавить серверы через совместный консенсус
track-objectives = Цели
track-start = Начать
track-continue = Продолжить
track-action = { $action }: { $track }
track-completed = пройдено: { $count }
track-all-lessons = Все уроки
track-leave = Выйти из маршрута
track-exam = Решить экзаменационные задачи
track-next = Что дальше?
track-missed = { $title } ({ $count })

## Handout

handout-open = Конспект
handout-print = Печать
handout-answers = С ответами
handout-title = Raft Workshop: { $name }
handout-legend = Каждая таблица показывает кластер в конце страницы. Столбцы с номерами — индексы журнала, маленькая цифра у записи — её терм. Сплошная рамка означает, что сервер знает о фиксации записи.
handout-legend-blank = Каждая таблица показывает кластер в начале страницы. Столбцы с номерами — индексы журнала, маленькая цифра у записи — её терм. Сплошная рамка означает, что сервер знает о фиксации записи.
handout-server = сервер
handout-state = роль
handout-term = терм
handout-vote = голос
handout-no-op = no-op
handout-configuration = состав
handout-snapshot = снапшот

## Lesson page

lesson-place = { $page } / { $count }
lesson-steps = Выполнено шагов: { $done } из { $count }
lesson-back = Предыдущий шаг
lesson-step = Следующий шаг
lesson-turn = Следующая страница
lesson-skip = Пропустить анимацию
lesson-next = Следующий урок: { $title }
lesson-open-next = Следующий урок
lesson-end = Это был последний урок.
lesson-leave = Выйти из урока
lesson-explore = Пробовать
lesson-custom = Сторонний урок, не входит в курс
lesson-custom-missing = в этом адресе нет самого урока; попросите у автора ссылку из панели «Поделиться»
lesson-return = Вернуться к уроку
lesson-explanation = Объяснение:
lesson-away = Вы экспериментируете самостоятельно. Урок продолжится с того же места.
lesson-unfit = Это действие не предусмотрено уроком. Отмените его или экспериментируйте самостоятельно.
lesson-take-back = Отменить действие
lesson-cleared = Урок убрал сообщения, которые ещё были в пути.
lesson-settings = Настройки этого урока: { $settings }
lesson-your-turn = Ваш ход.
lesson-predict = Сначала предскажите результат.
lesson-seen = Вы уже видели результат: это не первая попытка.
lesson-choice-shown = Ответ:
lesson-choice-right = Верно.
lesson-choice-wrong = Неверно.
lesson-repeat = Повторить вопросы
lesson-repeated = Этот вопрос не засчитан. Попробуйте ещё раз.
lesson-first-tries = С первой попытки верно: { $right } из { $count }
lesson-last-score = Ваш прошлый результат: с первой попытки верно { $right } из { $count }
lesson-reopened = После вашего прохождения в уроке появился или изменился вопрос. Остальные ответы засчитаны: пока { $right } из { $count }.
attempt-others = Другие попытки: { $results }
attempt-finished = { $right } из { $count }
attempt-unfinished = { $right } из { $count } (не завершена)
lesson-error-add-front = { lesson-error-no-front }. Добавьте в самое начало эти строки:{ $lines }Затем откройте файл снова
lesson-warnings = Предупреждений в этом файле: { $count }
lesson-warning = Строка { $line }: { $sentence }.
keys-lesson = следующий или предыдущий шаг урока (подходит для кликера)

## Challenges

lesson-goal = Ваш ход: достигните цели любым способом.
lesson-goal-shown = Кнопка «Следующий шаг» покажет решение.
lesson-trying = Цель пока не достигнута.
lesson-trying-again = Чтобы начать заново, вернитесь к уроку.
lesson-goal-reached = Решено. Шагов: { $taken }, достаточно { $enough }.
lesson-goal-steps = Решено. Шагов: { $taken }.
limits-some = Ограничения: { $acts }.
limits-only = Разрешены только: { $acts }.
limits-exceeded = Превышен лимит: { $act }. Отмените лишние действия или начните заново.
limits-left = { $left ->
        [0] { $act } запрещены
       *[other] { $act } — ещё { $left }
    }
limit-timeout = таймауты
limit-heartbeat = heartbeat-сообщения
limit-request = запросы клиента
limit-deliver = доставки сообщений
limit-drop = потери сообщений
limit-duplicate = дубликаты сообщений
limit-forge = подделки сообщений
limit-crash = сбои
limit-pause = приостановки
limit-wipe = стирания диска
limit-cut = обрывы связи
limit-members = смены состава
limit-other = другие действия

## Tour

story-offer = Впервые здесь? Raft за три минуты
story-purpose = Raft хранит одни и те же данные на нескольких серверах, даже при сбоях.
story-show = Показать
story-reject = Нет, спасибо
story-next = Дальше
story-skip = Пропустить
story-free = Экспериментировать
story-track = Курс на 15 минут

## Tasks

task-timeout =
    { $count ->
        [one] Вызовите таймаут выборов на { $servers }.
       *[other] Вызовите таймаут выборов на { $servers } в этом порядке.
    }
task-crash = Уроните { $servers }.
task-crash-leader = Уроните лидера.
task-play = Запустите часы.
task-restart = Перезапустите { $servers }.
task-pause = Приостановите { $servers }.
task-resume = Возобновите работу { $servers }.
task-snapshot = Сделайте снапшот на { $servers }.
task-deviate = Заставьте { $server } ответить вопреки правилам.
task-wipe = Сотрите диск { $servers }.
task-fail-write = Вызовите ошибку записи на диск { $servers }.
task-write = Завершите запись на диск { $servers }.
task-disk-lies = Сделайте так, чтобы диск { $servers } подтверждал запись, не сохранив её.
task-disk-honest = Снова сделайте диск { $servers } надёжным.
task-heartbeat = Отправьте heartbeat от { $servers }.
task-request = Отправьте запрос клиента «{ $value }».
task-request-of = Отправьте серверу { $server } запрос клиента «{ $value }».
task-read = Отправьте запрос на чтение.
task-read-of = Отправьте серверу { $server } запрос на чтение.
task-read-here = Отправьте запрос на чтение, который { $server } обслужит сам.
task-deliver = Доставьте { $messages }.
task-drop = Потеряйте { $messages }.
task-duplicate = Продублируйте { $messages }.
task-message = сообщение { $messages }
task-newest-message = самое новое сообщение { $messages }
task-messages-from = все сообщения от { $server }
task-messages-to = все сообщения для { $server }
task-all-messages = все сообщения
task-switch-on = Включите в настройках «{ $setting }».
task-switch-off = Выключите в настройках «{ $setting }».
task-switch-to = Задайте для настройки «{ $setting }» значение { $value }.
task-step =
    { $count ->
        [1] Сделайте один шаг.
        [one] Сделайте { $count } шаг.
        [few] Сделайте { $count } шага.
       *[other] Сделайте { $count } шагов.
    }
task-split = Разделите сеть: { $groups }.
task-heal = Восстановите сеть.
task-heal-link = Восстановите связь от { $from } к { $to }.
task-cut = Оборвите связь от { $from } к { $to }.
task-split-vote = Вызовите разделение голосов.
task-far = Включите «Далеко» для { $server }.
task-near = Выключите «Далеко» для { $server }.
task-add = Добавьте { $servers } в кластер.
task-remove = Удалите { $servers } из кластера.
task-members = Измените состав кластера на { $servers }.
task-learner =
    { $change ->
        [add] Добавьте { $server } как ученика (learner).
        [remove] Удалите ученика { $server }.
        [promote] Дайте { $server } право голоса.
       *[demote] Переведите { $server } в ученики.
    }
task-transfer = Передайте лидерство от { $from } к { $to }.
task-disable = Отключите правило «{ $rule }».
task-restore = Верните правило «{ $rule }».
task-hold = Включите «Задержать сообщения».
task-flow = Выключите «Задержать сообщения».
task-other = Выполните команду: { $command }.

## Hints, shown when a task has been waiting for a while

hint-card = Нажмите на сервер и выберите действие.
hint-more = Нажмите на сервер и найдите действие в сведениях о нём.
hint-message = Нажмите на выделенное сообщение: внизу появятся кнопки «Доставить», «Потерять» и «Дублировать».
hint-split = Нажмите выделенную кнопку, распределите серверы по группам и подтвердите.
hint-cut = Нажмите выделенную кнопку, а затем выделенную связь.
hint-members = Откройте в меню «Состав», выберите серверы и подтвердите.
hint-rules = Откройте в меню «Правила» и найдите правило в списке.
hint-settings = Откройте в меню «Настройки» и найдите параметр в списке.
hint-button = Нажмите выделенную кнопку.

## Plans

plan-title = План занятия
plan-start = Начать первый урок
plan-finish = Завершить
plan-change = Изменить план
plan-leave = Выйти из плана
plan-done = пройдено
plan-progress = Урок { $lesson } из { $count }, осталось { $minutes } мин
plan-help = Чтобы составить своё занятие, откройте тему и отметьте уроки. Здесь их можно упорядочить, скопировать ссылку и распечатать конспект.
plan-add = В план
plan-tick = В план: { $title }
plan-full = В плане может быть не больше 60 уроков.
plan-end = Дальше передвинуть урок нельзя.
plan-earlier = Выше: { $title }
plan-later = Ниже: { $title }
plan-remove = Убрать из плана: { $title }
plan-copy = Скопировать ссылку
plan-not-copied = Браузер запретил доступ к буферу обмена.
plan-clear = Очистить план
plan-unknown = Таких уроков нет, они пропущены: { $names }.
plan-too-many = В плане может быть не больше { $most } уроков. Пропущено: { $count }.
