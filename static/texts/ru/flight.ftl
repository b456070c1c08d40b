## The list of messages in flight

flight-title = В пути
flight-label = Сообщения в пути
flight-none = В пути нет сообщений.
flight-deliver-all = Доставить все
flight-drop-all = Потерять все
flight-skip = Пропускать heartbeat
flight-skip-help = «Шаг» пропускает рутинные сообщения и повторные отказы и останавливается после следующего значимого события.
flight-deliver = Доставить: { $label }
flight-drop = Потерять: { $label }
flight-routine = Heartbeat и ответы: { $count }
flight-lost = не дойдёт
flight-selected = Выбранное сообщение
flight-select = Сначала выберите сообщение.
undo-deliver-all = доставка сообщений ({ $count })
undo-drop-all = потеря сообщений ({ $count })
