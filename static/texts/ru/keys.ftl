## The keyboard shortcuts

keys-title = Горячие клавиши
keys-play = Пуск или пауза
keys-step = Шаг к следующему событию
keys-back = Назад на одно событие
keys-message = Выбрать сообщение
keys-speed = Медленнее или быстрее
keys-auto = Автоматический темп
keys-server = Открыть меню этого сервера или выбрать ответ
keys-heartbeat = Лидер сразу рассылает heartbeat
keys-tab = Перейти к следующему элементу
keys-switch = Команды одной клавишей
keys-switch-help = Если выключить, буквы, цифры, знаки и пробел не запускают команды.
keys-selected = Выбрано: { $label }
keys-close = Закрыть меню или панель
keys-jump = К предыдущим или следующим выборам или коммиту
keys-diagram = Показать или скрыть диаграмму
keys-logs = Показать или скрыть большую таблицу журналов

## Going back and presenting

button-rewind = Отмотать
menu-rewind = Отмотать к последней команде
speed-auto-scaled = Авто { $percent }%
speed-auto-limit = Это предел автотемпа. Чтобы выбрать постоянный темп, дважды нажмите на его значение.
speed-fix = Перейти на постоянный темп
keys-rewind = Вернуться к моменту перед последней командой
keys-blank = Погасить экран в режиме проектора
keys-full-screen = Вернуть полный экран в режиме проектора
present-full-screen = Во весь экран
notice-no-earlier-command = Раньше команд не было.
replay-next = Далее в записи: { $label }
replay-later =
    { $count ->
        [one] В записи через { $count } шаг: { $label }
        [few] В записи через { $count } шага: { $label }
       *[other] В записи через { $count } шагов: { $label }
    }
