## The log table. A column title has room for about eight characters.

logs-title = Журналы
logs-hint = заливка = известно о фиксации
logs-committed = зафиксировано
logs-sample = значение a, терм 1
logs-known = сервер знает о фиксации
logs-terms-differ = разные термы
logs-doomed = конфликт
logs-joint = C-old,new
logs-configuration = состав
logs-no-op = no-op
logs-unwritten = не на диске
logs-index = №
logs-commit = коммит
logs-machine = данные
logs-applied = lastApplied
logs-match = matchIndex
logs-next = nextIndex
logs-scroll = Таблица журналов. Прокручивается стрелками. Enter показывает, сохранится ли запись.
logs-window = Видимая часть журналов
logs-part = записи { $first }–{ $last } из { $count }
logs-earlier = ‹ ещё { $count }
logs-later = ещё { $count } ›
logs-none-earlier = Первые записи уже видны.
logs-none-later = Последние записи уже видны.
logs-latest = Последние
logs-ends = ‹ кончается на № { $index }
logs-to-conflict = Конфликт по индексу { $index }
logs-conflict = конфликт
logs-snapshot = снапшот
logs-last-term = последний терм { $term }
logs-in-snapshot = Вошла в снапшот
logs-entry =
    { $known ->
        [committed] { $value }, терм { $term }, зафиксирована
        [skipped] { $value }, терм { $term }, зафиксирована, но пропущена как дубликат
        [doomed] { $value }, терм { $term }, конфликтует с зафиксированной записью
        [unwritten] { $value }, терм { $term }, ещё не на диске
        [committed-unwritten] { $value }, терм { $term }, зафиксирована, но ещё не на диске этого сервера
        [removed] { $value }, терм { $term }, только что удалена
       *[uncommitted] { $value }, терм { $term }, о фиксации неизвестно
    }

## The extensions that are enabled.

extensions-enabled = Включено: { $names }
