### The presenter window, which controls the stage in the audience's window.

presenter-open = Окно докладчика
presenter-title = Докладчик · Raft Workshop
presenter-blocked = Браузер заблокировал новое окно. Разрешите всплывающие окна или откройте этот адрес: { $address }
presenter-bare = Вид для зала
presenter-alone = Окно для зала не подключено. Откройте или перезагрузите Raft Workshop в другом окне этого браузера: показ продолжится с того же места.
presenter-aside = Урок приостановлен.
presenter-notes = Заметки докладчика
presenter-no-notes = У этой страницы нет заметок.
presenter-now = Текущая страница
presenter-next = Далее
presenter-way = План урока
presenter-clock = Текущее время
presenter-timer = Таймер урока
presenter-timer-of = { $spent } из { $minutes } мин
presenter-timer-over = перерасход { $over }
presenter-timer-stop = Остановить таймер
presenter-timer-start = Запустить таймер
presenter-timer-reset = Сбросить таймер
presenter-time = { $ms } мс
presenter-image = Что видит зал
presenter-cluster = Кластер
presenter-screen = Экран зала
presenter-reveal = Показать ответ
presenter-blank = Погасить экран
presenter-command = Введите команду скрипта и нажмите Enter
presenter-pause-first = Поставьте на паузу, чтобы увидеть список сообщений.
