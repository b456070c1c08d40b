### Playing a server: the user predicts how it handles each input.

## Taking a seat

seat-bar = Ваши серверы
seat-leave = Не играть за { $server }
seat-score =
    { $asked ->
        [0] { $server }: ответов ещё не было
       *[other] { $server }: верно { $right } из { $asked }
    }
seat-total = Всего: верно { $right } из { $asked }
seat-help = Симуляция останавливается, когда { $server } получает сообщение или запрос клиента либо у него истекает таймаут выборов. Предскажите, что сделает сервер, и сравните свой ответ с поведением Raft.
keys-seat = Начать или закончить игру за выбранный сервер
keys-entry = В таблице журналов: может ли запись пропасть?
keys-seat-answer = В игре за сервер: ответить или продолжить

## The input and the server's state. Fields that Figure 2 names are not translated.

seat-title = Что сделает { $server }?
seat-message = Входящее сообщение
seat-state = Состояние { $server }
seat-route = от { $from } к { $to }
seat-timeout = Таймаут выборов
seat-timeout-why = { $server } не дождался сообщения от лидера.
seat-request = Запрос клиента
seat-read = Запрос на чтение
seat-client-route = от клиента к { $server }
seat-field-value = команда
seat-field-match = журнал совпадает до индекса
seat-field-conflict = конфликтующий терм начинается с
seat-field-end = последний индекс журнала
seat-field-snapshot = снапшот до
seat-field-received = получено значений
seat-field-round = раунд
seat-entry-id = индекс { $index } (терм { $term })
seat-no-entries = нет (heartbeat)
seat-log-empty = пусто
seat-nobody = никто
seat-nobody-known = неизвестен
seat-leader-contact = последнее сообщение лидера
seat-leader-contact-ago = { $leader }, { $ms } мс назад

## Questions

seat-ask-response = Что вы ответите?
seat-ask-term = Каким станет ваш currentTerm?
seat-ask-vote = Каким станет ваш votedFor?
seat-ask-role = Какой станет ваша роль?
seat-ask-log = Каким станет ваш журнал?
seat-ask-commit = Каким станет ваш commitIndex?
seat-ask-match = Каким станет matchIndex[{ $server }]?
seat-ask-next = Каким станет nextIndex[{ $server }]?
seat-ask-sends = Кому вы отправите сообщения?
seat-ask-client = Как вы обработаете запрос?
seat-ask-message = Что вы отправите другим серверам?

## Answers. $kind is the name of the RPC.

seat-yes =
    { $kind ->
        [RequestVote] Отдать голос
        [PreVote] Поддержать pre-vote
        [ReadIndex] Подтвердить
       *[other] Принять
    }
seat-no =
    { $kind ->
        [RequestVote] Отказать
        [PreVote] Отказать
       *[other] Отклонить
    }
seat-silence = Не отвечать
seat-sends-nobody = Никому
seat-sends-others = Всем остальным
seat-message-none = Ничего
seat-client-append = Добавить команду в свой журнал
seat-client-make-sure = Сначала подтвердить своё лидерство
seat-client-at-once = Ответить сразу
seat-client-send-on = Перенаправить клиента к { $leader }
seat-client-no-leader = Ответить, что лидер неизвестен
seat-less = Уменьшить: { $question }
seat-more = Увеличить: { $question }
seat-answer = Ответить
seat-not-number = Введите целое число.
seat-incomplete = Сначала ответьте на все вопросы.
seat-show = Показать ответ

## The verdict

seat-result = { $server }: верно { $right } из { $asked }
seat-shown = Что делает { $server }
seat-right = Верно
seat-wrong = Неверно
seat-your-answer = Ваш ответ: { $answer }
seat-does = Raft: { $answer }
seat-read-index = В статье лидер подтверждает лидерство раундом heartbeat-сообщений (AppendEntries). ReadIndex — собственное сообщение этого симулятора для такого раунда, поэтому верны оба ответа.
seat-why = Объяснение
seat-deviate = Отправить мой ответ
seat-go-on = Продолжить
