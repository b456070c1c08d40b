### The labels of messages.

## The first line of a card, at most 16 characters

message-request-vote = RequestVote
message-append-entries = AppendEntries
message-vote-granted = ✓ Голос отдан
message-vote-rejected = ✕ Отказ в голосе
message-accepted = ✓ Принято
message-rejected = ✕ Отклонено
message-pre-voted = ✓ Поддержит
message-pre-vote-rejected = ✕ Не поддержит
message-stored = ✓ Есть фрагмент
message-installed = ✓ Установлен
message-confirmed = ✓ Подтверждено

## The second line of a card, at most 24 characters

message-term = терм { $term }
message-candidate = от { $server }, терм { $term }
message-heartbeat = heartbeat, терм { $term }
message-commit = heartbeat, коммит { $commit }
message-up-to = до индекса { $index }
message-conflict-hint = терм { $term } с индекса { $index }
message-why-stale = старый терм: { $theirs } < { $ours }
message-why-begun = терм { $ours } уже идёт
message-why-voted = голос уже у { $other }
message-why-behind = журнал отстаёт
message-why-gap = не хватает записей
message-why-conflict = конфликт журналов
message-why-leader = лидер { $leader } жив
message-why-chunk = не хватает фрагмента

## The text of a dot, at most 10 characters

dot-vote = Голос?
dot-pre-vote = Pre-vote?
dot-negative = ✕ Нет
dot-lost = ✕ потеряно
dot-snapshot = Снапшот
dot-entries =
    { $count ->
        [one] { $count } запись
        [few] { $count } записи
       *[many] { $count } записей
    }

## The description for screen readers. The fields have their names from the paper.

label-message = { $title } от { $from } к { $to }: { $detail }
label-duplicate = { $label }. Дубликат сообщения { $message }
label-forged = { $label }. Подделка

legend-vote-request = RequestVote: отправитель просит отдать за него голос.
legend-carried-entry = AppendEntries с этой записью.
legend-stack = Три сообщения на одной связи. Серые ничего не изменят.
