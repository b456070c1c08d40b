## The list of messages in flight

flight-title = В пути
flight-label = Сообщения в пути
flight-none = В пути нет сообщений.
flight-deliver-all = Доставить все
flight-drop-all = Потерять все
flight-skip = Пропускать рутинные сообщения
flight-skip-help = Пока происходит что-то более важное, «Шаг» пропускает серые сообщения, которые ничего не меняют.
flight-deliver = Доставить: { $label }
flight-drop = Потерять: { $label }
flight-lost = не дойдёт
flight-down = { $server } упал
flight-paused = { $server } на паузе
flight-delayed = задержано
flight-selected = Выбранное сообщение
flight-select = Сначала выберите сообщение.
undo-deliver-all = доставка сообщений ({ $count })
undo-drop-all = потеря сообщений ({ $count })
