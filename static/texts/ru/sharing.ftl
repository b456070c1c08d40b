### The Share panel.

share-title = Поделиться прогоном
share-group-slides = Слайды
share-group-image = Картинка
share-group-file = Файл
share-playing = Чтобы поделиться этим моментом, поставьте симуляцию на паузу.

## Links

share-link = Ссылка на этот момент
share-length = { $characters ->
    [one] Ссылка содержит весь прогон ({ $characters } символ) и открывается на этом моменте.
    [few] Ссылка содержит весь прогон ({ $characters } символа) и открывается на этом моменте.
   *[other] Ссылка содержит весь прогон ({ $characters } символов) и открывается на этом моменте.
}
share-long = Некоторые мессенджеры обрезают такие длинные ссылки, а QR-код плохо сканируется. Надёжнее сохранить файл.
share-loopback = Этот адрес работает только на вашем компьютере. Чтобы могли подключиться другие, запустите сервер командой «raft-workshop serve --lan».
share-from-file = Страница открыта из локального файла, поэтому ссылки работают только на этом компьютере. Сохраните прогон и отправьте файл.
share-no-link = Не удалось создать ссылку на этот прогон: { $sentence }.
share-copy = Скопировать ссылку
share-copied = Скопировано.
share-not-copied = Браузер запретил доступ к буферу обмена. Выделите текст и скопируйте его вручную.
share-text-to-copy = Текст для копирования
share-qr = QR-код
share-qr-label = QR-код ссылки
share-qr-close = Закрыть QR-код
share-qr-too-long = { $most ->
    [one] Ссылка слишком длинная для QR-кода: в него помещается не больше { $most } символа.
   *[other] Ссылка слишком длинная для QR-кода: в него помещается не больше { $most } символов.
}
share-copy-frame = Скопировать код для вставки
share-start-paused = Начать с паузы
share-with-script = В ссылку и файл войдут загруженный скрипт и ваше место в нём.
share-with-course-lesson = В ссылку и файл войдут этот урок, ваше место в нём и ваши ответы.
share-with-lesson = В ссылку войдут этот урок, ваше место в нём и ваши ответы. Заметки из окна докладчика сохраняются только в файле.
share-for-class = Для класса: ссылка откроет урок с первой страницы, без ваших ответов и заметок из окна докладчика. В файле сохраняется всё.
share-class-link = Ссылка на этот урок
share-moment = Дать ссылку на этот момент
share-resumes-earlier = На этой странице вы отступили от шагов урока. Ссылка и файл покажут этот момент, но урок продолжится с места, где вы от него отступили.
share-without-lesson = Этот урок не войдёт в ссылку и файл, пока вы не откроете его файл заново.
share-not-stored = в хранилище браузера нет места для доклада, загруженного скрипта или урока
share-source-too-long = размер текста в байтах не может превышать { $most }
share-no-steps = нужен хотя бы один шаг: начальная настройка скрипта
share-picture-part = Содержимое изображения
share-picture-figure = Рисунки из статьи о Raft
share-picture-both = Кластер и журналы
share-picture-cluster = Кластер
share-picture-logs = Журналы
share-picture-roles = Роли
share-picture-terms = Термы
share-picture-terms-title = Термы кластера Raft
share-picture-terms-scale = Контуром показаны выборы, пунктиром — время без лидера. Ось времени не в масштабе.
share-picture-leader = лидер { $leaders }
share-picture-outdated = лидер { $leaders }, устарел
share-picture-no-winner = без лидера
share-picture-title = Кластер Raft в момент { $time }
share-picture-earlier = Не показано более ранних записей: { $count }

## Files and scripts

share-save = Сохранить файл
share-not-saved = браузер заблокировал скачивание
share-open = Открыть файл
share-file = Сохранённый прогон, скрипт, урок или трасса
share-copy-script = Скопировать как скрипт
share-paste = Вставить скрипт
share-script = Скрипт
share-play = Выполнить скрипт
share-draft = Вернуть набранный текст
share-help = Сохранённый прогон, скрипт, урок или трассу можно также перетащить на страницу.
share-drop = Отпустите файл, чтобы открыть его
