### Rooms, in which an audience joins from their phones.

## Opening and joining

button-room = Комната
room-title = Занятие с аудиторией
room-title-open = Комната открыта
room-intro = Участники сканируют QR-код и подключаются с телефонов. Приложение и регистрация не нужны.
room-use-follow = Следить
room-use-follow-help = Каждый телефон показывает ваш кластер, шаг за шагом.
room-use-vote = Голосовать
room-use-vote-help = По вопросам урока голосует весь зал, а ответ открываете вы.
room-use-play = Играть за серверы
room-use-play-help = Группы выбирают лидера и исправляют журналы: один телефон — один сервер.
room-open = Открыть комнату
room-code = Код комнаты
room-join = Войти
room-qr = Отсканируйте, чтобы войти
room-join-title = Войти в комнату
room-joining = Входим в комнату…
room-directions = Отсканируйте QR-код или откройте этот адрес и введите код.
room-name = Ваше имя (необязательно)
room-without = Продолжить без комнаты
room-kept =
    { $hours ->
        [one] Комната удаляется через { $hours } час после ухода всех участников.
        [few] Комната удаляется через { $hours } часа после ухода всех участников.
       *[other] Комната удаляется через { $hours } часов после ухода всех участников.
    }

## The presenter

room-back-to-stage = Вернуться к кластеру
room-people =
    { $count ->
        [0] Участников пока нет
        [one] { $count } участник
        [few] { $count } участника
       *[other] { $count } участников
    }
room-nobody = Пока никто не подключился.
room-guest = Гость { $number }
room-assign-servers = Раздать серверы
room-unseat = Освободить серверы
room-happens = Не исправлять ошибки
room-group = Группа { $number }
room-ahead = впереди
room-most = За общий сервер решает большинство
room-scores = Показывать счёт
room-no-limit = Без ограничения
room-limit = { $seconds } с
room-lock = Закрыть вход
room-settings = Настройки комнаты
room-time-limit = Время на ответ
room-remove = Удалить: { $name }
room-remove-question = Участник: { $name }. Удалить вместе с ответами и баллами?
room-remove-offline-question = Удалить всех, кто не в сети, вместе с их ответами и баллами?
room-remove-confirm = Удалить навсегда
room-end = Завершить занятие
room-add-device = Второе устройство
room-device = Ваше устройство { $number }
room-device-qr = Отсканируйте, чтобы вести занятие с другого устройства
room-device-link = Ссылка, чтобы вести занятие с другого устройства
room-device-help = Отсканируйте код планшетом или телефоном, чтобы управлять комнатой и с него. Не показывайте ссылку другим: первое открывшее её устройство получит права ведущего. Она одноразовая и действует, пока видна на экране.
room-has-differed = была рассинхронизация
room-answered = Ответили: { $answered } из { $people }
room-right = Ответили верно: { $right } из { $answered }
room-reopened = Повторный вопрос: засчитываются только ответы до показа решения.
room-first-scores = Засчитаны ответы до показа решения, верных: { $right } из { $answered }.
room-reached = Решили: { $answered } из { $people }

## A participant

room-you-are = Вы — { $server }
room-you-follow = Вы наблюдаете
room-free = Свободные серверы
room-sit = Играть за этот сервер
room-away = Вы больше не следуете за ведущим.
room-live = Следовать за ведущим
room-messages = Исходящие
room-deliver = Отправить { $message }
room-delivery-requested = Отправлено. Сообщение будет доставлено, когда до него дойдёт урок.
room-vote-pending = Ответ ещё не дошёл. Он сохранён и учитывается с момента нажатия.
room-voted = Ответ принят. Его можно изменить, пока ведущий не показал решение.
room-vote-unsent = Этот выбор ещё не отправлен.
room-vote-scored = Засчитан ваш ответ до показа решения: «{ $answer }». Новый ответ не изменит баллы.
room-vote-unscored = Правильный ответ уже показывали, поэтому ваш ответ не оценивается.
room-vote-waiting = Ваш последний ответ не отправлен.
room-vote-lost = Ваш последний ответ не засчитан.
room-done = Решено! Подождите, пока ведущий продолжит.
room-entry-key = Маленькое число у записи — её терм. Закрашенная запись зафиксирована.
room-presenter-task = Этот шаг выполняет ведущий. Следите за результатом.
room-try = Решить самостоятельно

## Warnings and errors

room-replayed = Страница рассинхронизировалась с комнатой, но уже восстановилась.
room-differs = Страница рассинхронизировалась с комнатой. Обновите её.
room-replay-differs = воспроизведение в этой комнате отличается от исходного прогона: вероятно, он записан по прежним правилам
room-earlier-rules = прогон в этой комнате, вероятно, записан по прежним правилам
room-run-replaced = прогон в этой комнате не удалось воспроизвести, поэтому он заменён прогоном из этой вкладки
room-replay-failed = Страница не может воспроизвести прогон комнаты и показывает свой. Выполните любое действие, чтобы взять управление.
room-replay-waiting = Страница не может воспроизвести прогон комнаты, поэтому пока не показывает кластер.
room-unsent = Прогон слишком длинный, чтобы передать его участникам. Создайте новый кластер.
room-lost = Переподключение…
room-storage-full = На диске сервера комнат закончилось место. Освободите его, и комната продолжит работу автоматически.
room-storage-unavailable = Хранилище сервера комнат недоступно. Комната продолжит работу автоматически, как только оно заработает.
room-no-host = Этот сайт не поддерживает комнаты. Установите raft-workshop на свой компьютер, выполните команду выше и откройте адрес, который она выведет.
room-no-room = Такой комнаты нет, или она уже закрыта. Проверьте код.
room-missing = Эта комната закрыта, срок её хранения истёк или сервер комнат перезапущен с другим файлом комнат. Вкладка продолжает попытки подключиться.
room-not-on-host = На сервере нет этой комнаты. Пробуем снова…
room-version = Версия страницы устарела. Обновите её.
room-too-many = На сервере открыто максимальное число комнат. Повторите позже.
room-too-many-tries = Слишком много попыток. Повторите через минуту.
room-only-presenter = Это может сделать только ведущий.
room-not-conducting = Управление перешло к другому вашему устройству, поэтому последнее действие не выполнено.
room-not-invited = Ссылка уже использована или недействительна. Создайте новую на устройстве ведущего.
room-only-participant = Это могут сделать только участники.
room-no-seat = Вы не играете за сервер.
room-seat-taken = Этот сервер уже недоступен.
room-locked = Ведущий закрыл вход в комнату.
room-sent-out = Ведущий удалил вас из комнаты.
room-elsewhere = Вы вошли в эту комнату в другом окне.
room-over = Занятие завершено.
room-gone = Этот участник уже вышел.
room-bad-name = Имя должно быть не длиннее 40 символов и без невидимых знаков.
room-too-late = Поздно: ведущий уже перешёл дальше.
room-no-choice = Такого варианта ответа нет.
room-revealed = Правильный ответ уже показан.
room-full = Комната заполнена.
room-too-long = Слишком много данных для отправки в комнату.
room-too-much = Вы исчерпали лимит действий в этой комнате.
room-too-fast = Слишком много действий подряд. Подождите немного.

## The badge on the presenter's stage

room-continue = Продолжить
room-discussion = Обсуждение · { $game }
room-follow-discussion = Следите за обсуждением на экране
room-on-phones = На телефонах: { $activity }
room-remove-offline = Удалить всех, кто не в сети
room-lesson-not-sent = Телефоны не могут показать этот урок: в комнате для него нет места.
plan-open-room = Открыть комнату для телефонов
room-badge = Комната { $code }
room-resume = Вернуться в комнату { $code }
room-resume-dismiss = Скрыть это предложение
room-offline = не в сети
room-offline-count = не в сети: { $count }
room-waiting-for = Ждём: { $names }
room-and-more = { $names } и ещё { $count }
room-lessons = Уроки и свободная игра

## A phone

room-rename = Изменить имя
room-name-locked = Пока вход закрыт, имя изменить нельзя.
room-save-name = Сохранить имя
room-vote-now = Ваш ход: выберите ответ
room-vote-sending = Отправляем ваш ответ…
room-loading-question = Вопрос ещё загружается. Его можно прочитать на экране и ответить по номеру.
room-partition = Сеть разделена: { $sides }
room-in-flight = В пути: { $messages }
room-role-question = Какой станет роль { $server } после этого { $kind }?
room-reply-question = Как { $server } ответит на этот { $kind }?
room-answer-now = Ваш ход: ответьте на вопрос
room-waiting-for-presenter = Ждём ведущего
room-watch-help = Здесь появятся вопросы и игры.

## Results

room-end-question-offline = Завершить занятие для всех? Эта вкладка не в сети, поэтому неизвестно, кто ещё отключился. Неотправленные ответы могут быть не засчитаны.
room-end-question =
    { $count ->
        [0] Завершить занятие для всех?
       *[other] Завершить занятие для всех? Участников не в сети: { $count }. Их неотправленные ответы не будут засчитаны.
    }
room-end-confirm = Завершить и показать итоги
room-cancel = Отмена
room-results = Итоги
room-saved = Сохранённые комнаты
room-saved-set-aside = есть ответы, утерянные сервером комнат
room-saved-help = Итоги хранятся только в этом браузере, и он может их удалить. Чтобы сохранить или перенести их, выгрузите CSV.
room-discard = Удалить
room-discard-confirm = Удалить навсегда
room-discard-open-question = Удалить итоги? Восстановить их будет нельзя, как и вернуться в эту комнату или закрыть её.
room-badge-missing = Комнаты нет на сервере
room-badge-unsaved = Итоги не сохранены
room-results-unsaved = Хранилище браузера заполнено или недоступно, поэтому последние итоги не сохранены. Выгрузите их, прежде чем закрыть вкладку.
room-review = Что стоит повторить
room-other-answers = Вопросы вне игр
room-results-back = Вернуться в комнату
room-results-close = Удалить итоги и выйти
room-discard-question = Удалить итоги? Восстановить их будет нельзя.
room-end-pending = Занятие завершится, когда эта вкладка снова подключится к серверу комнат. Не закрывайте вкладку.
room-results-empty = Пока никто не ответил ни на один вопрос.
room-results-unscored = Ответов без оценки (они есть только в CSV): { $count }
room-export = Выгрузить CSV
room-export-failed = Браузер заблокировал скачивание.
room-ranking = Рейтинг по доле верных ответов
room-ranking-minimum = Участники, у которых ответов меньше { $count }, стоят в конце рейтинга.
room-missed-answer = Верный ответ: { $answer }
room-missed = Самые частые ошибки
room-missed-count = неверных ответов: { $wrong } из { $answered }
room-missed-times = ошибок: { $count }
room-tally = верно { $right } из { $answered }
room-own-rank = Место: { $rank } из { $people }
room-own-empty = У вас нет засчитанных ответов.
room-leave = Выйти из комнаты
room-exam = Экзамен
room-question-number = вопрос { $number }
room-page-number = страница { $number }
room-csv-participant = Участник
room-csv-name = Имя
room-csv-activity = Задание
room-csv-group = Группа
room-csv-server = Сервер
room-csv-question = Вопрос
room-csv-answer = Ответ
room-csv-solution = Верный ответ
room-csv-points = Баллы
room-csv-unscored = без оценки
room-csv-remark = Примечание
room-csv-late = получен после показа правильного ответа
