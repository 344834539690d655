<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ru" sourcelanguage="en">
<context>
    <name>CauseDetails</name>
    <message>
        <source>Cause details</source>
        <translation>Подробности о причине</translation>
    </message>
    <message>
        <source>Also considered</source>
        <translation>Также рассмотрены</translation>
    </message>
    <message>
        <source>“%1”</source>
        <translation>«%1»</translation>
    </message>
    <message>
        <source>Not the cause: the failure of %1 is a symptom of the root cause.</source>
        <translation>Не причина: сбой компонента %1 — симптом первопричины.</translation>
    </message>
    <message>
        <source>Causes ruled out</source>
        <translation>Исключённые причины</translation>
    </message>
    <message>
        <source>Dependency cycles</source>
        <translation>Циклы зависимостей</translation>
    </message>
    <message>
        <source>How to break the cycle: %1</source>
        <translation>Как разорвать цикл: %1</translation>
    </message>
    <message>
        <source>Next checks</source>
        <translation>Следующие проверки</translation>
    </message>
    <message numerus="yes">
        <source>%n less likely cause(s)</source>
        <translation>
            <numerusform>Ещё %n менее вероятная причина</numerusform>
            <numerusform>Ещё %n менее вероятные причины</numerusform>
            <numerusform>Ещё %n менее вероятных причин</numerusform>
        </translation>
    </message>
    <message>
        <source>Expected evidence not found: %1</source>
        <translation>Ожидаемые признаки не найдены: %1</translation>
    </message>
</context>
<context>
    <name>CauseItems</name>
    <message>
        <source>next checks</source>
        <translation>следующие проверки</translation>
    </message>
</context>
<context>
    <name>ChangeWords</name>
    <message>
        <source>Write a new text</source>
        <translation>Записать новый текст</translation>
    </message>
    <message>
        <source>Apply a manifest</source>
        <translation>Применить манифест</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>Добавить</translation>
    </message>
    <message>
        <source>Load</source>
        <translation>Загрузить</translation>
    </message>
    <message>
        <source>Pull</source>
        <translation>Скачать</translation>
    </message>
    <message>
        <source>Set to</source>
        <translation>Задать значение</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>Настройка</translation>
    </message>
    <message>
        <source>Flag</source>
        <translation>Флаг</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Файл</translation>
    </message>
    <message>
        <source>Unit</source>
        <translation>Юнит</translation>
    </message>
    <message>
        <source>Kernel parameter</source>
        <translation>Параметр ядра</translation>
    </message>
    <message>
        <source>Kernel module</source>
        <translation>Модуль ядра</translation>
    </message>
    <message>
        <source>Mount</source>
        <translation>Точка монтирования</translation>
    </message>
    <message>
        <source>Firewall rule</source>
        <translation>Правило файрвола</translation>
    </message>
    <message>
        <source>Route</source>
        <translation>Маршрут</translation>
    </message>
    <message>
        <source>Network interface</source>
        <translation>Сетевой интерфейс</translation>
    </message>
    <message>
        <source>Image</source>
        <translation>Образ</translation>
    </message>
    <message>
        <source>API object</source>
        <translation>Объект API</translation>
    </message>
    <message>
        <source>Field of an API object</source>
        <translation>Поле объекта API</translation>
    </message>
    <message>
        <source>Move to the backup</source>
        <translation>Убрать в резервную копию</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Удалить</translation>
    </message>
    <message>
        <source>Rename to</source>
        <translation>Переименовать в</translation>
    </message>
    <message>
        <source>Edit the text</source>
        <translation>Изменить текст</translation>
    </message>
    <message>
        <source>Move here from</source>
        <translation>Переместить сюда из</translation>
    </message>
    <message>
        <source>Tag the local image</source>
        <translation>Взять локальный образ</translation>
    </message>
    <message>
        <source>Copy from the path</source>
        <translation>Скопировать из пути</translation>
    </message>
    <message>
        <source>Copy from the node</source>
        <translation>Скопировать с узла</translation>
    </message>
    <message>
        <source>Set the mode to</source>
        <translation>Задать права</translation>
    </message>
    <message>
        <source>Restore from its package</source>
        <translation>Восстановить из пакета</translation>
    </message>
    <message>
        <source>Regenerate with kubeadm</source>
        <translation>Создать заново через kubeadm</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>Перезапустить</translation>
    </message>
    <message>
        <source>Undo the last rollout</source>
        <translation>Откатить последнее развёртывание</translation>
    </message>
    <message>
        <source>Revert to the earlier state</source>
        <translation>Вернуть прежнее состояние</translation>
    </message>
    <message>
        <source>Connect to the node and diagnose it to apply a change.</source>
        <translation>Чтобы применить изменение, подключитесь к узлу и выполните диагностику.</translation>
    </message>
</context>
<context>
    <name>CollectRows</name>
    <message>
        <source>collecting</source>
        <translation>идёт сбор</translation>
    </message>
    <message>
        <source>imported</source>
        <translation>импортирован</translation>
    </message>
</context>
<context>
    <name>EvidenceMenu</name>
    <message>
        <source>&amp;Filter by “%1”</source>
        <translation>&amp;Фильтр по «%1»</translation>
    </message>
    <message>
        <source>Show a&amp;ll lines</source>
        <translation>Показать &amp;все строки</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Копировать</translation>
    </message>
    <message>
        <source>Copy &amp;entire line</source>
        <translation>Копировать &amp;строку целиком</translation>
    </message>
    <message>
        <source>Copy as &amp;Markdown</source>
        <translation>Копировать как &amp;Markdown</translation>
    </message>
    <message>
        <source>Select &amp;all</source>
        <translation>В&amp;ыделить всё</translation>
    </message>
    <message>
        <source>Open &amp;terminal on this node</source>
        <translation>Открыть &amp;терминал на узле</translation>
    </message>
</context>
<context>
    <name>EvidenceTexts</name>
    <message>
        <source>The command timed out; the output is partial.</source>
        <translation>Команда прервана по таймауту; вывод неполный.</translation>
    </message>
    <message>
        <source>None of the binaries this command needs is installed on the node.</source>
        <translation>На узле не установлена ни одна из утилит, нужных этой команде.</translation>
    </message>
    <message>
        <source>Not applicable to this node (%1).</source>
        <translation>Неприменимо к этому узлу (%1).</translation>
    </message>
    <message>
        <source>Permission denied. This command requires root.</source>
        <translation>Недостаточно прав. Для этой команды нужен root.</translation>
    </message>
    <message>
        <source>Gordian did not open %1 as root because other users can modify it. Make it writable only by root (chown root, chmod go-w) and collect data again.</source>
        <translation>Gordian не стал открывать %1 с правами root: этот путь могут изменять другие пользователи. Разрешите запись только root (chown root, chmod go-w) и повторите сбор данных.</translation>
    </message>
    <message>
        <source>This output was not collected (%1). Collect data again to get it.</source>
        <translation>Этот вывод не получен (%1). Повторите сбор данных.</translation>
    </message>
    <message>
        <source>Full output (%1)</source>
        <translation>Весь вывод (%1)</translation>
    </message>
    <message>
        <source>stderr (%1)</source>
        <translation>stderr (%1)</translation>
    </message>
    <message>
        <source>exit code %1</source>
        <translation>код выхода %1</translation>
    </message>
    <message>
        <source>Output truncated from %1 to %2.</source>
        <translation>Вывод обрезан с %1 до %2.</translation>
    </message>
    <message>
        <source>Output truncated.</source>
        <translation>Вывод обрезан.</translation>
    </message>
    <message>
        <source>The command produced no output.</source>
        <translation>Команда ничего не вывела.</translation>
    </message>
    <message>
        <source>Gordian computed these lines. They are not the output of a command.</source>
        <translation>Эти строки вычислил Gordian. Это не вывод команды.</translation>
    </message>
    <message>
        <source>computed by Gordian</source>
        <translation>вычислено Gordian</translation>
    </message>
    <message>
        <source>**%1**, `%2`, lines %3–%4:</source>
        <translation>**%1**, `%2`, строки %3–%4:</translation>
    </message>
</context>
<context>
    <name>FindingsNames</name>
    <message>
        <source>%1 on %2</source>
        <translation>%1 на %2</translation>
    </message>
</context>
<context>
    <name>FixRunAdvice</name>
    <message>
        <source>Install the missing binary on the node, then refresh the preview.</source>
        <translation>Установите недостающую утилиту на узле и обновите предпросмотр.</translation>
    </message>
    <message>
        <source>Check the user&apos;s privileges with “sudo -l” on the node. On the Connect page, remove the node and add it again as root or a user with sudo access.</source>
        <translation>Проверьте права пользователя на узле командой «sudo -l». В разделе «Подключение» уберите узел и добавьте снова, указав root или пользователя с доступом к sudo.</translation>
    </message>
    <message>
        <source>Follow the manual steps listed for this cause.</source>
        <translation>Выполните вручную шаги, указанные для этой причины.</translation>
    </message>
    <message>
        <source>Refresh the preview to see the node&apos;s current state.</source>
        <translation>Обновите предпросмотр, чтобы увидеть текущее состояние узла.</translation>
    </message>
    <message>
        <source>The node may have changed since the diagnosis. Collect data again.</source>
        <translation>Состояние узла могло измениться после диагностики. Повторите сбор данных.</translation>
    </message>
    <message>
        <source>Fix the other etcd members first, then refresh the preview.</source>
        <translation>Сначала восстановите остальных участников etcd, затем обновите предпросмотр.</translation>
    </message>
    <message>
        <source>The findings are out of date. Collect data again.</source>
        <translation>Результаты устарели. Повторите сбор данных.</translation>
    </message>
    <message>
        <source>Free up disk space on the node (df -h, df -i), then refresh the preview.</source>
        <translation>Освободите место на узле (df -h, df -i) и обновите предпросмотр.</translation>
    </message>
    <message>
        <source>See the output below. Resolve the error and refresh the preview, or follow the manual steps for this cause.</source>
        <translation>См. вывод ниже. Устраните ошибку и обновите предпросмотр либо выполните шаги для этой причины вручную.</translation>
    </message>
    <message>
        <source>There may be another problem. Review the findings after data is collected again.</source>
        <translation>Возможно, есть ещё одна проблема. Проверьте результаты после повторного сбора данных.</translation>
    </message>
    <message>
        <source>Diagnose the node. When they run again, roll back once more to finish.</source>
        <translation>Выполните диагностику узла. Когда службы заработают, повторите откат, чтобы завершить его.</translation>
    </message>
    <message>
        <source>Free up disk space on this computer, then resume or roll back.</source>
        <translation>Освободите место на этом компьютере, затем продолжите или выполните откат.</translation>
    </message>
    <message>
        <source>Manually compare the files on the node with the backup before restoring anything.</source>
        <translation>Перед восстановлением вручную сравните файлы на узле с резервной копией.</translation>
    </message>
    <message>
        <source>Make sure the node stays up, then refresh the preview.</source>
        <translation>Убедитесь, что узел работает стабильно, и обновите предпросмотр.</translation>
    </message>
    <message>
        <source>Find out who changed the path and why. Make root its owner, remove write access for others, then refresh the preview.</source>
        <translation>Выясните, кто и зачем изменил этот файл или каталог. Назначьте его владельцем root, запретите запись остальным и обновите предпросмотр.</translation>
    </message>
    <message>
        <source>Resume or roll back the unfinished fix on the computer that started it. There, Gordian lists it at the top of the window.</source>
        <translation>Продолжите или откатите незавершённое исправление на компьютере, с которого оно запущено. Там Gordian показывает его вверху окна.</translation>
    </message>
    <message>
        <source>Check the file on this computer and the free space on the node, then resume or roll back.</source>
        <translation>Проверьте файл на этом компьютере и свободное место на узле, затем продолжите или выполните откат.</translation>
    </message>
</context>
<context>
    <name>FixRunPreview</name>
    <message>
        <source>backup</source>
        <translation>резервная копия</translation>
    </message>
    <message>
        <source>Risk: %1</source>
        <translation>Риск: %1</translation>
    </message>
    <message>
        <source>Expected downtime: %1</source>
        <translation>Ожидаемый простой: %1</translation>
    </message>
    <message>
        <source>Will be interrupted: %1</source>
        <translation>Временно остановится: %1</translation>
    </message>
    <message>
        <source>Step %1: </source>
        <translation>Шаг %1: </translation>
    </message>
    <message>
        <source>Verification (must keep passing for %1 s): %2</source>
        <translation>Проверка (должна стабильно проходить в течение %1 с): %2</translation>
    </message>
    <message>
        <source>Symptoms resolved in the latest diagnosis: %1 of %2 expected.</source>
        <translation>По последней диагностике устранено симптомов: %1, ожидалось: %2.</translation>
    </message>
    <message>
        <source>The demo has ended. Restart it on the Connect page to try the fix.</source>
        <translation>Демо завершено. Чтобы опробовать исправление, запустите демо снова в разделе «Подключение».</translation>
    </message>
    <message>
        <source>This node was imported from a file or text. Connect to it to apply the fix.</source>
        <translation>Данные узла загружены из файла или текста. Чтобы применить исправление, подключитесь к узлу.</translation>
    </message>
    <message>
        <source>Restore %1 from the backup.</source>
        <translation>Восстановить %1 из резервной копии.</translation>
    </message>
    <message>
        <source>Remove %1, which did not exist before the fix.</source>
        <translation>Удалить %1: до исправления его не было.</translation>
    </message>
    <message>
        <source>Return %1 to its previous state.</source>
        <translation>Вернуть %1 в прежнее состояние.</translation>
    </message>
    <message>
        <source>Stays in effect: %1</source>
        <translation>Останется в силе: %1</translation>
    </message>
    <message>
        <source>Revert: %1</source>
        <translation>Отменить шаг: %1</translation>
    </message>
    <message>
        <source>Roll back: %1</source>
        <translation>Откат: %1</translation>
    </message>
    <message>
        <source>No step has changed the node. The rollback only releases the lock on the node.</source>
        <translation>Ни один шаг не изменил узел. Откат только снимет с него блокировку.</translation>
    </message>
</context>
<context>
    <name>FrameState</name>
    <message>
        <source>Through a kubeconfig</source>
        <translation>Через kubeconfig</translation>
    </message>
    <message>
        <source>needs input</source>
        <translation>ожидает ввода</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>выполняется</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>остановка</translation>
    </message>
    <message numerus="yes">
        <source>%n cause(s)</source>
        <translation>
            <numerusform>%n причина</numerusform>
            <numerusform>%n причины</numerusform>
            <numerusform>%n причин</numerusform>
        </translation>
    </message>
    <message>
        <source>available</source>
        <translation>есть</translation>
    </message>
    <message>
        <source>Collecting…</source>
        <translation>Идёт сбор…</translation>
    </message>
    <message>
        <source>Stopped %1</source>
        <translation>Остановлено %1</translation>
    </message>
    <message>
        <source>Collected %1</source>
        <translation>Собрано %1</translation>
    </message>
    <message numerus="yes">
        <source>%n command(s)</source>
        <translation>
            <numerusform>%n команда</numerusform>
            <numerusform>%n команды</numerusform>
            <numerusform>%n команд</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n узел</numerusform>
            <numerusform>%n узла</numerusform>
            <numerusform>%n узлов</numerusform>
        </translation>
    </message>
    <message>
        <source>Pasted text</source>
        <translation>Вставленный текст</translation>
    </message>
    <message>
        <source>not connected</source>
        <translation>без подключения</translation>
    </message>
    <message numerus="yes">
        <source>%1 and %n more</source>
        <translation>
            <numerusform>%1 и ещё %n</numerusform>
            <numerusform>%1 и ещё %n</numerusform>
            <numerusform>%1 и ещё %n</numerusform>
        </translation>
    </message>
    <message>
        <source>Demo recording</source>
        <translation>Демозапись</translation>
    </message>
</context>
<context>
    <name>HealthMeaning</name>
    <message>
        <source>Healthy: all completed checks passed</source>
        <translation>Исправно: все выполненные проверки пройдены</translation>
    </message>
    <message>
        <source>Warning: working, but needs attention</source>
        <translation>Предупреждение: работает, но требует внимания</translation>
    </message>
    <message>
        <source>Failed: at least one check failed</source>
        <translation>Сбой: есть непройденные проверки</translation>
    </message>
    <message>
        <source>Blocked: waiting on a failed dependency</source>
        <translation>Заблокировано: не работает компонент, от которого зависит этот</translation>
    </message>
    <message>
        <source>Unknown: could not be fully checked</source>
        <translation>Неизвестно: не всё удалось проверить</translation>
    </message>
</context>
<context>
    <name>HealthStyle</name>
    <message>
        <source>H</source>
        <comment>one letter: healthy</comment>
        <translation>И</translation>
    </message>
    <message>
        <source>W</source>
        <comment>one letter: degraded</comment>
        <translation>П</translation>
    </message>
    <message>
        <source>F</source>
        <comment>one letter: failed</comment>
        <translation>С</translation>
    </message>
    <message>
        <source>B</source>
        <comment>one letter: blocked</comment>
        <translation>Б</translation>
    </message>
</context>
<context>
    <name>InspectorPage</name>
    <message>
        <source>Not diagnosed</source>
        <translation>Диагностика не выполнена</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>Повторить</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>Сводка</translation>
    </message>
    <message>
        <source>Select a component for details</source>
        <translation>Выберите компонент на графе</translation>
    </message>
    <message>
        <source>All checks</source>
        <translation>Все проверки</translation>
    </message>
    <message>
        <source>Next checks</source>
        <translation>Следующие проверки</translation>
    </message>
    <message numerus="yes">
        <source>%n read-only command(s)</source>
        <translation>
            <numerusform>%n команда, только чтение</numerusform>
            <numerusform>%n команды, только чтение</numerusform>
            <numerusform>%n команд, только чтение</numerusform>
        </translation>
    </message>
    <message>
        <source>Dependency cycles</source>
        <translation>Циклы зависимостей</translation>
    </message>
    <message>
        <source>Causes</source>
        <translation>Причины</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Узлы</translation>
    </message>
    <message>
        <source>Symptoms</source>
        <translation>Симптомы</translation>
    </message>
    <message>
        <source>Possible causes</source>
        <translation>Возможные причины</translation>
    </message>
    <message>
        <source>Safe to ignore</source>
        <translation>Можно игнорировать</translation>
    </message>
    <message>
        <source>Not checked</source>
        <translation>Не проверено</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Узел</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Неизвестно</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Роль</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Адрес</translation>
    </message>
    <message>
        <source>OS</source>
        <translation>ОС</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Версия</translation>
    </message>
    <message>
        <source>Runtime</source>
        <translation>Runtime</translation>
    </message>
    <message>
        <source>Pods</source>
        <translation>Поды</translation>
    </message>
    <message>
        <source>Components</source>
        <translation>Компоненты</translation>
    </message>
    <message>
        <source>Check %1 first</source>
        <translation>Сначала проверьте: %1</translation>
    </message>
    <message>
        <source>Node %1</source>
        <translation>Узел %1</translation>
    </message>
    <message>
        <source>Depends on</source>
        <translation>Зависит от</translation>
    </message>
    <message>
        <source>Not needed</source>
        <translation>Не требуется</translation>
    </message>
    <message>
        <source>Met</source>
        <translation>В норме</translation>
    </message>
    <message>
        <source>Partly met</source>
        <translation>Частично</translation>
    </message>
    <message>
        <source>Unmet</source>
        <translation>Сбой</translation>
    </message>
    <message>
        <source>%1 of %2 unmet</source>
        <translation>сбой в %1 из %2</translation>
    </message>
    <message>
        <source>Failed checks</source>
        <translation>Непройденные проверки</translation>
    </message>
    <message numerus="yes">
        <source>%n check(s) without a result</source>
        <translation>
            <numerusform>%n проверка без результата</numerusform>
            <numerusform>%n проверки без результата</numerusform>
            <numerusform>%n проверок без результата</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n check(s) passed</source>
        <translation>
            <numerusform>%n проверка пройдена</numerusform>
            <numerusform>%n проверки пройдены</numerusform>
            <numerusform>%n проверок пройдено</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>KeptFile</name>
    <message>
        <source>The previous %1 is kept as %2.</source>
        <translation>Прежний файл %1 сохранён как %2.</translation>
    </message>
</context>
<context>
    <name>NodeRows</name>
    <message>
        <source>this computer</source>
        <translation>этот компьютер</translation>
    </message>
    <message>
        <source>from a file or text</source>
        <translation>из файла или текста</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>пропущен</translation>
    </message>
    <message>
        <source>needs input</source>
        <translation>ожидает ввода</translation>
    </message>
    <message>
        <source>diagnosed</source>
        <translation>проверен</translation>
    </message>
    <message>
        <source>invalid ssh config</source>
        <translation>ошибка в ssh config</translation>
    </message>
    <message>
        <source>host not found</source>
        <translation>хост не найден</translation>
    </message>
    <message>
        <source>connection refused</source>
        <translation>соединение отклонено</translation>
    </message>
    <message>
        <source>no route</source>
        <translation>нет маршрута</translation>
    </message>
    <message>
        <source>no response</source>
        <translation>нет ответа</translation>
    </message>
    <message>
        <source>no SSH server</source>
        <translation>нет SSH-сервера</translation>
    </message>
    <message>
        <source>algorithm mismatch</source>
        <translation>нет общего алгоритма</translation>
    </message>
    <message>
        <source>host key not trusted</source>
        <translation>недоверенный ключ хоста</translation>
    </message>
    <message>
        <source>host key changed</source>
        <translation>ключ хоста изменился</translation>
    </message>
    <message>
        <source>login failed</source>
        <translation>ошибка входа</translation>
    </message>
    <message>
        <source>jump host refused</source>
        <translation>отказ jump-хоста</translation>
    </message>
    <message>
        <source>no usable shell</source>
        <translation>shell недоступен</translation>
    </message>
    <message>
        <source>slow, still waiting</source>
        <translation>медленный, ожидание</translation>
    </message>
    <message>
        <source>too slow</source>
        <translation>слишком медленный</translation>
    </message>
    <message>
        <source>sudo denied</source>
        <translation>отказ sudo</translation>
    </message>
    <message>
        <source>disk full</source>
        <translation>диск заполнен</translation>
    </message>
    <message>
        <source>connection lost</source>
        <translation>соединение потеряно</translation>
    </message>
    <message>
        <source>output too large</source>
        <translation>превышен лимит вывода</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>остановка</translation>
    </message>
    <message>
        <source>internal error</source>
        <translation>внутренняя ошибка</translation>
    </message>
    <message numerus="yes">
        <source>%n command(s) run</source>
        <translation>
            <numerusform>выполнена %n команда</numerusform>
            <numerusform>выполнено %n команды</numerusform>
            <numerusform>выполнено %n команд</numerusform>
        </translation>
    </message>
    <message>
        <source>command failed</source>
        <translation>ошибка команды</translation>
    </message>
</context>
<context>
    <name>OverviewFormatter</name>
    <message>
        <source>Unreachable</source>
        <translation>Недоступен</translation>
    </message>
    <message>
        <source>%1 d</source>
        <translation>%1 д</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1 ч</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 мин</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Узлы</translation>
    </message>
    <message>
        <source>No nodes have been checked.</source>
        <translation>Узлы ещё не проверялись.</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Имя</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Статус</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Роль</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Адрес</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Версия</translation>
    </message>
    <message>
        <source>CPU load</source>
        <translation>Нагрузка CPU</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>Память</translation>
    </message>
    <message>
        <source>Disk</source>
        <translation>Диск</translation>
    </message>
    <message>
        <source>Pods</source>
        <translation>Поды</translation>
    </message>
    <message>
        <source>Uptime</source>
        <translation>Аптайм</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>Follower</source>
        <translation>Follower</translation>
    </message>
    <message>
        <source>Learner</source>
        <translation>Learner</translation>
    </message>
    <message>
        <source>No data</source>
        <translation>Нет данных</translation>
    </message>
    <message>
        <source>No redundancy</source>
        <translation>Без резервирования</translation>
    </message>
    <message numerus="yes">
        <source>Tolerates %n failure(s)</source>
        <translation>
            <numerusform>Выдержит %n отказ</numerusform>
            <numerusform>Выдержит %n отказа</numerusform>
            <numerusform>Выдержит %n отказов</numerusform>
        </translation>
    </message>
    <message>
        <source>No alarms</source>
        <translation>Нет активных alarm</translation>
    </message>
    <message>
        <source>Alarms: %1</source>
        <translation>Активные alarm: %1</translation>
    </message>
    <message>
        <source>No members were found on the checked nodes.</source>
        <translation>На проверенных узлах участники не найдены.</translation>
    </message>
    <message>
        <source>Member</source>
        <translation>Участник</translation>
    </message>
    <message>
        <source>Raft index</source>
        <translation>Индекс Raft</translation>
    </message>
    <message>
        <source>DB size</source>
        <translation>Размер БД</translation>
    </message>
    <message>
        <source>≤ %1 ms</source>
        <translation>≤ %1 мс</translation>
    </message>
    <message>
        <source>Expired</source>
        <translation>Истёк</translation>
    </message>
    <message numerus="yes">
        <source>%n day(s)</source>
        <translation>
            <numerusform>%n день</numerusform>
            <numerusform>%n дня</numerusform>
            <numerusform>%n дней</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n year(s)</source>
        <translation>
            <numerusform>%n год</numerusform>
            <numerusform>%n года</numerusform>
            <numerusform>%n лет</numerusform>
        </translation>
    </message>
    <message>
        <source>Expires</source>
        <translation>Истекает</translation>
    </message>
    <message>
        <source>MMM d, yyyy</source>
        <translation>dd.MM.yyyy</translation>
    </message>
    <message>
        <source>Certificate expiry</source>
        <translation>Сроки сертификатов</translation>
    </message>
    <message>
        <source>No certificates were read.</source>
        <translation>Сертификаты не прочитаны.</translation>
    </message>
    <message>
        <source>Certificates</source>
        <translation>Сертификаты</translation>
    </message>
    <message>
        <source>Time left</source>
        <translation>Осталось</translation>
    </message>
    <message>
        <source>Earliest expiry on checked nodes, as of %1 · The next %2 days are shaded</source>
        <translation>Ближайшие сроки на проверенных узлах на %1 · Выделены первые %2 дней</translation>
    </message>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n узел</numerusform>
            <numerusform>%n узла</numerusform>
            <numerusform>%n узлов</numerusform>
        </translation>
    </message>
    <message>
        <source>not set</source>
        <translation>не задано</translation>
    </message>
    <message>
        <source>Drift</source>
        <translation>Дрейф</translation>
    </message>
    <message numerus="yes">
        <source>%n difference(s)</source>
        <translation>
            <numerusform>%n отличие</numerusform>
            <numerusform>%n отличия</numerusform>
            <numerusform>%n отличий</numerusform>
        </translation>
    </message>
    <message>
        <source>Check at least two nodes to compare their settings.</source>
        <translation>Чтобы сравнить настройки, проверьте хотя бы два узла.</translation>
    </message>
    <message>
        <source>No differences between comparable nodes.</source>
        <translation>Между однотипными узлами отличий нет.</translation>
    </message>
    <message>
        <source>There is no earlier check. Save the cluster and check it again to see what changed.</source>
        <translation>Предыдущих проверок нет. Сохраните кластер и проверьте его снова, чтобы увидеть изменения.</translation>
    </message>
    <message numerus="yes">
        <source>%n change(s)</source>
        <translation>
            <numerusform>%n изменение</numerusform>
            <numerusform>%n изменения</numerusform>
            <numerusform>%n изменений</numerusform>
        </translation>
    </message>
    <message>
        <source>No changes in the settings that both checks collected.</source>
        <translation>Настройки, собранные в обеих проверках, не изменились.</translation>
    </message>
    <message>
        <source>Expected changes of the upgrade: %1</source>
        <translation>Ожидаемые изменения при обновлении: %1</translation>
    </message>
    <message>
        <source>Health</source>
        <translation>Состояние</translation>
    </message>
    <message>
        <source>Change…</source>
        <translation>Изменить…</translation>
    </message>
</context>
<context>
    <name>Verdict</name>
    <message>
        <source>Root cause</source>
        <translation>Первопричина</translation>
    </message>
    <message>
        <source>Not confirmed</source>
        <translation>Не подтверждено</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>Предупреждения</translation>
    </message>
    <message>
        <source>Healthy</source>
        <translation>В норме</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>Недоступен</translation>
    </message>
    <message>
        <source>Incomplete</source>
        <translation>Неполные данные</translation>
    </message>
    <message>
        <source>Collecting</source>
        <translation>Идёт сбор</translation>
    </message>
    <message>
        <source>No verdict</source>
        <translation>Нет заключения</translation>
    </message>
    <message>
        <source>Most likely: %1</source>
        <translation>Вероятнее всего: %1</translation>
    </message>
    <message>
        <source>Node %1</source>
        <translation>Узел %1</translation>
    </message>
    <message>
        <source>Nodes %1</source>
        <translation>Узлы %1</translation>
    </message>
    <message>
        <source>Another cause: %1</source>
        <translation>Ещё одна причина: %1</translation>
    </message>
    <message numerus="yes">
        <source>1 of %n cause(s)</source>
        <translation>
            <numerusform>1 из %n причины</numerusform>
            <numerusform>1 из %n причин</numerusform>
            <numerusform>1 из %n причин</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Review fix</source>
        <translation>К &amp;исправлению</translation>
    </message>
    <message>
        <source>How to fix</source>
        <translation>Как исправить</translation>
    </message>
    <message>
        <source>Re&amp;try</source>
        <translation>Пов&amp;торить</translation>
    </message>
    <message>
        <source>&amp;Diagnose</source>
        <translation>&amp;Диагностика</translation>
    </message>
    <message>
        <source>Paste &amp;output</source>
        <translation>Вставить в&amp;ывод</translation>
    </message>
</context>
<context>
    <name>gordian::ui::AboutPanel</name>
    <message>
        <source>About Gordian</source>
        <translation>О программе Gordian</translation>
    </message>
    <message>
        <source>Finds the root cause when a Kubernetes cluster does not come up. Free software under the Apache License 2.0.</source>
        <translation>Находит первопричину сбоя, когда кластер Kubernetes не запускается. Свободное ПО под лицензией Apache License 2.0.</translation>
    </message>
    <message>
        <source>Libraries in use</source>
        <translation>Используемые библиотеки</translation>
    </message>
    <message>
        <source>Library</source>
        <translation>Библиотека</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Версия</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Копировать</translation>
    </message>
    <message>
        <source>Copy version info</source>
        <translation>Копировать сведения о версиях</translation>
    </message>
    <message>
        <source>&amp;Save session log…</source>
        <translation>&amp;Сохранить лог сеанса…</translation>
    </message>
    <message>
        <source>A log of Gordian&apos;s actions, without passwords, keys or tokens. Attach it when reporting a bug in Gordian.</source>
        <translation>Лог действий Gordian без паролей, ключей и токенов. Приложите его к сообщению об ошибке в Gordian.</translation>
    </message>
</context>
<context>
    <name>gordian::ui::AddNodesPanel</name>
    <message>
        <source>Select an inventory</source>
        <translation>Выберите файл inventory</translation>
    </message>
    <message>
        <source>Inventory files (*)</source>
        <translation>Файлы inventory (*)</translation>
    </message>
    <message>
        <source>Nodes, one user@host per line</source>
        <translation>Узлы, по одному user@host в строке</translation>
    </message>
    <message>
        <source>Add a node from the SSH config</source>
        <translation>Добавить узел из конфигурации SSH</translation>
    </message>
    <message>
        <source>Hosts in the SSH config</source>
        <translation>Хосты из конфигурации SSH</translation>
    </message>
    <message>
        <source>Add nodes from an inventory</source>
        <translation>Добавить узлы из inventory</translation>
    </message>
    <message>
        <source>Ansible inventory, kubeconfig or host list</source>
        <translation>Ansible inventory, kubeconfig или список хостов</translation>
    </message>
    <message>
        <source>Enter a hostname or IP address, such as root@192.168.124.8.</source>
        <translation>Введите имя хоста или IP-адрес, например root@192.168.124.8.</translation>
    </message>
    <message>
        <source>No nodes found.</source>
        <translation>Узлы не найдены.</translation>
    </message>
    <message>
        <source>No hosts in the SSH config</source>
        <translation>В конфигурации SSH нет хостов</translation>
    </message>
    <message numerus="yes">
        <source>Add all (%n)</source>
        <translation>
            <numerusform>Добавить все (%n)</numerusform>
            <numerusform>Добавить все (%n)</numerusform>
            <numerusform>Добавить все (%n)</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, line %2: %3</source>
        <translation>%1, строка %2: %3</translation>
    </message>
    <message>
        <source>Enter connects, Shift+Enter starts a new line, Ctrl+Enter adds without connecting</source>
        <translation>Enter — подключиться, Shift+Enter — новая строка, Ctrl+Enter — добавить без подключения</translation>
    </message>
    <message>
        <source>From SS&amp;H config</source>
        <translation>Из &amp;SSH config</translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) not added. %1</source>
        <translation>
            <numerusform>Не добавлена %n строка. %1</numerusform>
            <numerusform>Не добавлены %n строки. %1</numerusform>
            <numerusform>Не добавлено %n строк. %1</numerusform>
        </translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>и ещё %1</translation>
    </message>
    <message>
        <source>Skipped: %1.</source>
        <translation>Пропущено: %1.</translation>
    </message>
    <message>
        <source>Conn&amp;ect</source>
        <translation>&amp;Подключиться</translation>
    </message>
    <message>
        <source>Connect and diagnose</source>
        <translation>Подключиться и провести диагностику</translation>
    </message>
    <message>
        <source>Analy&amp;ze</source>
        <translation>Анали&amp;зировать</translation>
    </message>
    <message>
        <source>Analyze the pasted text</source>
        <translation>Анализировать вставленный текст</translation>
    </message>
    <message>
        <source>SSH &amp;options</source>
        <translation>П&amp;араметры SSH</translation>
    </message>
    <message>
        <source>SSH options</source>
        <translation>Параметры SSH</translation>
    </message>
    <message>
        <source>Key file, jump hosts, privileges on the node</source>
        <translation>Файл ключа, jump-хосты, права на узле</translation>
    </message>
    <message>
        <source>&amp;Import inventory</source>
        <translation>&amp;Импорт inventory</translation>
    </message>
    <message>
        <source>This looks like a log. Press Enter to analyze it without connecting.</source>
        <translation>Похоже на лог. Нажмите Enter для анализа без подключения.</translation>
    </message>
    <message>
        <source>user@host or a full ssh command. Other nodes are discovered.</source>
        <translation>user@host или команда ssh. Остальные узлы будут найдены.</translation>
    </message>
    <message>
        <source>Some SSH config settings are not applied (%1). If a node is unreachable, enter its address, user and jump hosts manually.</source>
        <translation>Часть настроек SSH не применяется (%1). Если узел недоступен, укажите адрес, пользователя и jump-хосты вручную.</translation>
    </message>
</context>
<context>
    <name>gordian::ui::AnnotatedLines</name>
    <message>
        <source>Key evidence</source>
        <translation>Главный признак</translation>
    </message>
    <message>
        <source>Harmless</source>
        <translation>Не мешает</translation>
    </message>
    <message>
        <source>Symptom</source>
        <translation>Симптом</translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) omitted</source>
        <translation>
            <numerusform>пропущена %n строка</numerusform>
            <numerusform>пропущено %n строки</numerusform>
            <numerusform>пропущено %n строк</numerusform>
        </translation>
    </message>
    <message>
        <source>Apparent cycle</source>
        <translation>Мнимый цикл</translation>
    </message>
    <message>
        <source>Deadlock</source>
        <translation>Дедлок</translation>
    </message>
    <message>
        <source>The rest of the text is under Logs</source>
        <translation>Остальной текст — в разделе «Логи»</translation>
    </message>
</context>
<context>
    <name>gordian::ui::AssistantActions</name>
    <message>
        <source>Copied, redacted and anonymized. Review it before you send it.</source>
        <translation>Скопировано без секретов и с анонимизацией. Просмотрите текст перед отправкой.</translation>
    </message>
    <message>
        <source>An assistant needs a finished diagnosis.</source>
        <translation>Ассистенту нужна завершённая диагностика.</translation>
    </message>
</context>
<context>
    <name>gordian::ui::BaselinePicker</name>
    <message>
        <source>Baseline</source>
        <translation>Эталон</translation>
    </message>
    <message>
        <source>Last healthy check</source>
        <translation>Последняя успешная проверка</translation>
    </message>
    <message>
        <source>No baseline</source>
        <translation>Нет эталона</translation>
    </message>
    <message>
        <source>Open a case…</source>
        <translation>Открыть файл диагностики…</translation>
    </message>
    <message>
        <source>Compare with a case</source>
        <translation>Сравнить с файлом диагностики</translation>
    </message>
</context>
<context>
    <name>gordian::ui::CaseTitle</name>
    <message>
        <source>saved</source>
        <translation>сохранено</translation>
    </message>
    <message>
        <source>not saved</source>
        <translation>не сохранено</translation>
    </message>
    <message>
        <source>from %1</source>
        <translation>из %1</translation>
    </message>
    <message>
        <source>New case</source>
        <translation>Новая диагностика</translation>
    </message>
</context>
<context>
    <name>gordian::ui::CausesPanel</name>
    <message>
        <source>Known causes</source>
        <translation>Известные причины</translation>
    </message>
    <message>
        <source>Search by error message</source>
        <translation>Поиск по тексту ошибки</translation>
    </message>
    <message>
        <source>Cause description</source>
        <translation>Описание причины</translation>
    </message>
    <message>
        <source>No cause matches all of these words. Try fewer words, or paste the full text on the Connect page.</source>
        <translation>По этому запросу причин не найдено. Сократите запрос или вставьте весь текст в разделе «Подключение».</translation>
    </message>
</context>
<context>
    <name>gordian::ui::ChangeDialog</name>
    <message>
        <source>Look up</source>
        <translation>Найти</translation>
    </message>
    <message>
        <source>Change an object</source>
        <translation>Изменение объекта</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Отмена</translation>
    </message>
    <message>
        <source>Show its collected value, and the values that it could get.</source>
        <translation>Показать собранное значение и возможные новые.</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Вид</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Узел</translation>
    </message>
    <message>
        <source>File or API object</source>
        <translation>Файл или объект API</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Имя</translation>
    </message>
    <message>
        <source>No such object was collected. You can still change it by its full name.</source>
        <translation>Такого объекта нет в собранных данных. Его всё равно можно изменить, указав полное имя.</translation>
    </message>
</context>
<context>
    <name>gordian::ui::ChangeForm</name>
    <message>
        <source>Operation</source>
        <translation>Операция</translation>
    </message>
    <message>
        <source>New value</source>
        <translation>Новое значение</translation>
    </message>
    <message>
        <source>Text to replace; it must occur exactly once</source>
        <translation>Заменяемый текст; он должен встречаться ровно один раз</translation>
    </message>
    <message>
        <source>New text</source>
        <translation>Новый текст</translation>
    </message>
    <message>
        <source>&amp;Preview…</source>
        <translation>П&amp;редпросмотр…</translation>
    </message>
    <message>
        <source>Preview the change</source>
        <translation>Предпросмотр изменения</translation>
    </message>
    <message>
        <source>Current value: not set, or not collected</source>
        <translation>Текущее значение не задано или не собрано</translation>
    </message>
    <message>
        <source>Current value</source>
        <translation>Текущее значение</translation>
    </message>
    <message>
        <source>Preview…</source>
        <translation>Предпросмотр…</translation>
    </message>
    <message>
        <source>Show command</source>
        <translation>Показать команду</translation>
    </message>
</context>
<context>
    <name>gordian::ui::ChangePanel</name>
    <message>
        <source>Back</source>
        <translation>Назад</translation>
    </message>
    <message>
        <source>Remove the mark</source>
        <translation>Снять отметку</translation>
    </message>
    <message>
        <source>Mark as expected</source>
        <translation>Так и задумано</translation>
    </message>
    <message>
        <source>Review revert</source>
        <translation>Посмотреть возврат</translation>
    </message>
    <message>
        <source>Review fix</source>
        <translation>Посмотреть исправление</translation>
    </message>
    <message>
        <source>Likely cause</source>
        <translation>Вероятная причина</translation>
    </message>
    <message>
        <source>Open a section and select a change.</source>
        <translation>Раскройте раздел и выберите изменение.</translation>
    </message>
    <message>
        <source>Open the log</source>
        <translation>Открыть лог</translation>
    </message>
    <message>
        <source>Open the evidence</source>
        <translation>Открыть данные</translation>
    </message>
    <message>
        <source>Diff</source>
        <translation>Различия</translation>
    </message>
    <message>
        <source>Explains a failure</source>
        <translation>Объясняет сбой</translation>
    </message>
    <message>
        <source>This change led to: %1</source>
        <translation>К чему привело это изменение: %1</translation>
    </message>
    <message>
        <source>Gordian cannot restore the earlier state.</source>
        <translation>Gordian не может восстановить прежнее состояние.</translation>
    </message>
    <message>
        <source>Change…</source>
        <translation>Изменить…</translation>
    </message>
    <message>
        <source>Revert…</source>
        <translation>Вернуть как было…</translation>
    </message>
</context>
<context>
    <name>gordian::ui::ChangeRequests</name>
    <message>
        <source>A fix is in progress. Wait for it to finish, or stop it first.</source>
        <translation>Выполняется исправление. Дождитесь завершения или остановите его.</translation>
    </message>
</context>
<context>
    <name>gordian::ui::ChangesBar</name>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>ещё %n</numerusform>
            <numerusform>ещё %n</numerusform>
            <numerusform>ещё %n</numerusform>
        </translation>
    </message>
    <message>
        <source>No changes since the last diagnosis (%1)</source>
        <translation>Без изменений с прошлой диагностики (%1)</translation>
    </message>
    <message>
        <source>Since the last diagnosis (%1)</source>
        <translation>С прошлой диагностики (%1)</translation>
    </message>
    <message>
        <source>Resolved: %1</source>
        <translation>Устранено: %1</translation>
    </message>
    <message>
        <source>New: %1</source>
        <translation>Новое: %1</translation>
    </message>
    <message>
        <source>Not checked this time: %1</source>
        <translation>В этот раз не проверено: %1</translation>
    </message>
    <message>
        <source>Unresolved: %1</source>
        <translation>Не устранено: %1</translation>
    </message>
    <message>
        <source>Close change summary</source>
        <translation>Закрыть сводку изменений</translation>
    </message>
</context>
<context>
    <name>gordian::ui::ChangesPage</name>
    <message>
        <source>Since a check</source>
        <translation>После проверки</translation>
    </message>
    <message>
        <source>Compared with peers</source>
        <translation>Между узлами</translation>
    </message>
    <message>
        <source>After a restart</source>
        <translation>При перезапуске</translation>
    </message>
    <message>
        <source>API objects</source>
        <translation>Объекты API</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Изменения</translation>
    </message>
    <message>
        <source>All nodes</source>
        <translation>Все узлы</translation>
    </message>
    <message>
        <source>All kinds</source>
        <translation>Все типы</translation>
    </message>
    <message>
        <source>Most relevant first</source>
        <translation>Сначала важные</translation>
    </message>
    <message>
        <source>Clear filters</source>
        <translation>Сбросить фильтры</translation>
    </message>
    <message>
        <source>Nothing to list</source>
        <translation>Список пуст</translation>
    </message>
    <message>
        <source>No matches</source>
        <translation>Совпадений нет</translation>
    </message>
</context>
<context>
    <name>gordian::ui::ClusterDialogs</name>
    <message>
        <source>Saves the node list, SSH settings and check history on this computer. Passwords and keys are not saved.</source>
        <translation>Узлы, параметры доступа и история проверок хранятся на этом компьютере. Пароли и ключи не сохраняются.</translation>
    </message>
    <message>
        <source>Keep the name to update the nodes of this cluster, or enter another one to save a new cluster.</source>
        <translation>Оставьте имя, чтобы обновить узлы этого кластера, или введите другое, чтобы сохранить новый.</translation>
    </message>
    <message>
        <source>Save cluster</source>
        <translation>Сохранить кластер</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Сохранить</translation>
    </message>
    <message>
        <source>Rename %1</source>
        <translation>Переименовать %1</translation>
    </message>
    <message>
        <source>Scripts that use --cluster will need the new name.</source>
        <translation>В скриптах с --cluster нужно будет указать новое имя.</translation>
    </message>
    <message>
        <source>Rename</source>
        <translation>Переименовать</translation>
    </message>
    <message>
        <source>Remove %1?</source>
        <translation>Удалить %1?</translation>
    </message>
    <message>
        <source>Its node list and history are deleted from this computer. The cluster itself is not changed.</source>
        <translation>Список узлов и история будут удалены с этого компьютера. Сам кластер не изменится.</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Удалить</translation>
    </message>
    <message>
        <source>Cluster name</source>
        <translation>Имя кластера</translation>
    </message>
    <message>
        <source>Name, such as prod</source>
        <translation>Имя, например prod</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Отмена</translation>
    </message>
    <message>
        <source>History of %1</source>
        <translation>История %1</translation>
    </message>
    <message>
        <source>Not checked yet</source>
        <translation>Ещё не проверялся</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Закрыть</translation>
    </message>
    <message>
        <source>Scheduled checks of %1</source>
        <translation>Проверки %1 по расписанию</translation>
    </message>
    <message>
        <source>They keep the baseline fresh and report each new finding once, while Gordian is open or in the tray. They never prompt and never fix.</source>
        <translation>Пока Gordian открыт или свёрнут в трей, они обновляют эталон и один раз сообщают о каждой новой проблеме. Они ничего не спрашивают и не исправляют.</translation>
    </message>
    <message>
        <source>Finding</source>
        <translation>Находка</translation>
    </message>
    <message>
        <source>The last check has no warnings</source>
        <translation>В последней проверке нет предупреждений</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Срок</translation>
    </message>
    <message numerus="yes">
        <source>For %n day(s)</source>
        <translation>
            <numerusform>На %n день</numerusform>
            <numerusform>На %n дня</numerusform>
            <numerusform>На %n дней</numerusform>
        </translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Причина</translation>
    </message>
    <message>
        <source>Silence a finding of %1</source>
        <translation>Отключить уведомление для %1</translation>
    </message>
    <message>
        <source>Scheduled checks do not report it until the silence ends. An outage cannot be silenced.</source>
        <translation>Плановые проверки не сообщают о нём до конца срока. Уведомление об отказе отключить нельзя.</translation>
    </message>
    <message>
        <source>Silence</source>
        <translation>Отключить</translation>
    </message>
</context>
<context>
    <name>gordian::ui::ClusterRows</name>
    <message>
        <source>Never</source>
        <translation>Никогда</translation>
    </message>
    <message>
        <source>just now</source>
        <translation>только что</translation>
    </message>
    <message>
        <source>%1 min ago</source>
        <translation>%1 мин назад</translation>
    </message>
    <message>
        <source>%1 h ago</source>
        <translation>%1 ч назад</translation>
    </message>
    <message numerus="yes">
        <source>%n day(s) ago</source>
        <translation>
            <numerusform>%n день назад</numerusform>
            <numerusform>%n дня назад</numerusform>
            <numerusform>%n дней назад</numerusform>
        </translation>
    </message>
    <message>
        <source>Not checked yet</source>
        <translation>Ещё не проверялся</translation>
    </message>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n узел</numerusform>
            <numerusform>%n узла</numerusform>
            <numerusform>%n узлов</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>и ещё %n</numerusform>
            <numerusform>и ещё %n</numerusform>
            <numerusform>и ещё %n</numerusform>
        </translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Неизвестно</translation>
    </message>
    <message>
        <source>read %1</source>
        <translation>получено %1</translation>
    </message>
    <message>
        <source>Expired</source>
        <translation>Истёк</translation>
    </message>
    <message numerus="yes">
        <source>%n day(s)</source>
        <translation>
            <numerusform>%n день</numerusform>
            <numerusform>%n дня</numerusform>
            <numerusform>%n дней</numerusform>
        </translation>
    </message>
    <message>
        <source>Log in</source>
        <translation>Войти</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Открыть</translation>
    </message>
    <message>
        <source>Diagnose</source>
        <translation>Проверить</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>Повторить</translation>
    </message>
    <message>
        <source>%1 failing</source>
        <translation>со сбоями: %1</translation>
    </message>
    <message>
        <source>%1 degraded</source>
        <translation>с предупреждениями: %1</translation>
    </message>
    <message>
        <source>%1 unreachable</source>
        <translation>недоступно: %1</translation>
    </message>
    <message>
        <source>%1 not checked</source>
        <translation>не проверено: %1</translation>
    </message>
    <message>
        <source>%1 healthy</source>
        <translation>исправно: %1</translation>
    </message>
    <message>
        <source>Within a day</source>
        <translation>Меньше суток</translation>
    </message>
    <message>
        <source>Missed</source>
        <translation>Пропущена</translation>
    </message>
    <message>
        <source>every %1</source>
        <translation>раз в %1</translation>
    </message>
</context>
<context>
    <name>gordian::ui::ClusterTable</name>
    <message>
        <source>Saved clusters</source>
        <translation>Сохранённые кластеры</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Имя</translation>
    </message>
    <message>
        <source>Health</source>
        <translation>Состояние</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Версия</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Узлы</translation>
    </message>
    <message>
        <source>Changed since last check</source>
        <translation>Что изменилось</translation>
    </message>
    <message>
        <source>Next certificate expiry</source>
        <translation>Срок сертификата</translation>
    </message>
    <message>
        <source>Last check</source>
        <translation>Проверен</translation>
    </message>
    <message>
        <source>More actions for %1</source>
        <translation>Другие действия для %1</translation>
    </message>
</context>
<context>
    <name>gordian::ui::ClustersPanel</name>
    <message>
        <source>Checking…</source>
        <translation>Проверка…</translation>
    </message>
    <message>
        <source>Queued</source>
        <translation>В очереди</translation>
    </message>
    <message>
        <source>&amp;Diagnose</source>
        <translation>&amp;Диагностика</translation>
    </message>
    <message>
        <source>&amp;Check in the background</source>
        <translation>Проверить в &amp;фоне</translation>
    </message>
    <message>
        <source>&amp;History</source>
        <translation>&amp;История</translation>
    </message>
    <message>
        <source>Re&amp;name…</source>
        <translation>&amp;Переименовать…</translation>
    </message>
    <message>
        <source>&amp;Remove…</source>
        <translation>&amp;Удалить…</translation>
    </message>
    <message>
        <source>Clusters</source>
        <translation>Кластеры</translation>
    </message>
    <message>
        <source>Stop checking</source>
        <translation>Остановить проверку</translation>
    </message>
    <message>
        <source>Check all</source>
        <translation>Проверить все</translation>
    </message>
    <message>
        <source>No saved clusters yet</source>
        <translation>Сохранённых кластеров пока нет</translation>
    </message>
    <message>
        <source>Connect to a node, then select Save cluster. Its health, changes and next certificate expiry appear here.</source>
        <translation>Подключитесь к узлу и нажмите «Сохранить кластер». Здесь появятся его состояние, изменения и срок сертификатов.</translation>
    </message>
    <message>
        <source>&amp;Schedule…</source>
        <translation>&amp;Расписание…</translation>
    </message>
    <message>
        <source>S&amp;ilence a finding…</source>
        <translation>Отключить &amp;уведомление…</translation>
    </message>
    <message>
        <source>&amp;Maintenance</source>
        <translation>О&amp;бслуживание</translation>
    </message>
</context>
<context>
    <name>gordian::ui::CollectModel</name>
    <message>
        <source>Node</source>
        <translation>Узел</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Время</translation>
    </message>
    <message>
        <source>Not checked</source>
        <translation>Не проверено</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Статус</translation>
    </message>
    <message>
        <source>Components</source>
        <translation>Компоненты</translation>
    </message>
    <message>
        <source>Commands</source>
        <translation>Команды</translation>
    </message>
    <message>
        <source>Output</source>
        <translation>Вывод</translation>
    </message>
</context>
<context>
    <name>gordian::ui::CollectPage</name>
    <message>
        <source>Analyzing the data</source>
        <translation>Анализ данных</translation>
    </message>
    <message>
        <source>a few seconds left</source>
        <translation>осталось несколько секунд</translation>
    </message>
    <message numerus="yes">
        <source>about %n second(s) left</source>
        <translation>
            <numerusform>осталось около %n секунды</numerusform>
            <numerusform>осталось около %n секунд</numerusform>
            <numerusform>осталось около %n секунд</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>about %n minute(s) left</source>
        <translation>
            <numerusform>осталось около %n минуты</numerusform>
            <numerusform>осталось около %n минут</numerusform>
            <numerusform>осталось около %n минут</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Collecting from %n node(s)</source>
        <translation>
            <numerusform>Сбор данных с %n узла</numerusform>
            <numerusform>Сбор данных с %n узлов</numerusform>
            <numerusform>Сбор данных с %n узлов</numerusform>
        </translation>
    </message>
    <message>
        <source>authenticating</source>
        <translation>аутентификация</translation>
    </message>
    <message>
        <source>No data collected yet</source>
        <translation>Данные ещё не собраны</translation>
    </message>
    <message>
        <source>Add nodes or open a saved case. Results from each node appear here as they arrive, with an initial diagnosis in a few seconds.</source>
        <translation>Добавьте узлы или откройте файл диагностики. Данные узлов появятся здесь по мере сбора, а первое заключение — через несколько секунд.</translation>
    </message>
    <message>
        <source>Go to &amp;Connect</source>
        <translation>К подкл&amp;ючению</translation>
    </message>
    <message>
        <source>Go to Connect</source>
        <translation>К подключению</translation>
    </message>
    <message>
        <source>&amp;Stop collecting</source>
        <translation>&amp;Остановить сбор</translation>
    </message>
    <message>
        <source>Stop collecting and keep the data</source>
        <translation>Остановить сбор, сохранив данные</translation>
    </message>
    <message>
        <source>Collect &amp;again</source>
        <translation>Повторить с&amp;бор</translation>
    </message>
    <message>
        <source>Collect data again from all nodes</source>
        <translation>Повторить сбор данных со всех узлов</translation>
    </message>
    <message>
        <source>Collection progress</source>
        <translation>Ход сбора данных</translation>
    </message>
    <message>
        <source>Nodes and components</source>
        <translation>Узлы и компоненты</translation>
    </message>
    <message>
        <source>No data collected</source>
        <translation>Данные не собраны</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>Остановлено</translation>
    </message>
    <message numerus="yes">
        <source>%n command(s) run</source>
        <translation>
            <numerusform>выполнена %n команда</numerusform>
            <numerusform>выполнено %n команды</numerusform>
            <numerusform>выполнено %n команд</numerusform>
        </translation>
    </message>
    <message>
        <source>waiting for your input</source>
        <translation>ожидание ввода</translation>
    </message>
    <message>
        <source>Collection finished</source>
        <translation>Сбор завершён</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Узлы</translation>
    </message>
</context>
<context>
    <name>gordian::ui::CollectTable</name>
    <message>
        <source>Retry</source>
        <translation>Повторить</translation>
    </message>
    <message>
        <source>Retry %1</source>
        <translation>Повторить для %1</translation>
    </message>
</context>
<context>
    <name>gordian::ui::CommandBox</name>
    <message>
        <source>Command: %1</source>
        <translation>Команда: %1</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Копировать</translation>
    </message>
    <message>
        <source>Copy command %1</source>
        <translation>Копировать команду %1</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>Скопировано</translation>
    </message>
</context>
<context>
    <name>gordian::ui::CommandCard</name>
    <message>
        <source>Copied</source>
        <translation>Скопировано</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Копировать</translation>
    </message>
    <message>
        <source>Copy command %1</source>
        <translation>Копировать команду %1</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Выполнить</translation>
    </message>
    <message>
        <source>Run the equivalent read-only probe and show its full output, with secrets redacted</source>
        <translation>Выполнить аналогичную встроенную команду (только чтение) и показать весь вывод, скрыв секреты</translation>
    </message>
</context>
<context>
    <name>gordian::ui::CommandsPanel</name>
    <message>
        <source>Commands</source>
        <translation>Команды</translation>
    </message>
    <message>
        <source>Commands run on %1</source>
        <translation>Команды, выполненные на %1</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>Команда</translation>
    </message>
    <message>
        <source>Component</source>
        <translation>Компонент</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Результат</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Время</translation>
    </message>
    <message>
        <source>Output</source>
        <translation>Вывод</translation>
    </message>
    <message>
        <source>exit code %1</source>
        <translation>код выхода %1</translation>
    </message>
</context>
<context>
    <name>gordian::ui::ComponentMenu</name>
    <message>
        <source>Copy</source>
        <translation>Копировать</translation>
    </message>
    <message>
        <source>Filter by %1</source>
        <translation>Фильтр по %1</translation>
    </message>
    <message>
        <source>Open terminal on %1</source>
        <translation>Открыть терминал на %1</translation>
    </message>
    <message>
        <source>Restart %1 and watch…</source>
        <translation>Перезапустить %1 и наблюдать…</translation>
    </message>
    <message>
        <source>Open log</source>
        <translation>Открыть лог</translation>
    </message>
</context>
<context>
    <name>gordian::ui::ConfirmationBar</name>
    <message>
        <source>Continue</source>
        <translation>Продолжить</translation>
    </message>
    <message>
        <source>Type “%1” to pass the point of no return</source>
        <translation>Введите «%1», чтобы пройти точку невозврата</translation>
    </message>
</context>
<context>
    <name>gordian::ui::ConnectPage</name>
    <message>
        <source>These nodes are already added.</source>
        <translation>Эти узлы уже добавлены.</translation>
    </message>
    <message>
        <source>Find the root cause</source>
        <translation>Найдите первопричину</translation>
    </message>
    <message>
        <source>Connect to any node over SSH. Works with the API server down. Read-only until you apply a fix.</source>
        <translation>Подключитесь к любому узлу по SSH, даже если API-сервер недоступен. Только чтение, пока вы не примените исправление.</translation>
    </message>
</context>
<context>
    <name>gordian::ui::ContextsPanel</name>
    <message>
        <source>Check the workloads at %1</source>
        <translation>Проверить нагрузки на %1</translation>
    </message>
    <message>
        <source>From your kubeconfig</source>
        <translation>Из вашего kubeconfig</translation>
    </message>
</context>
<context>
    <name>gordian::ui::DemoMenu</name>
    <message>
        <source>&amp;Broken control plane</source>
        <translation>&amp;Неисправный control plane</translation>
    </message>
    <message>
        <source>Expired &amp;certificates</source>
        <translation>Истёкшие &amp;сертификаты</translation>
    </message>
    <message>
        <source>Dropped &amp;VXLAN packets</source>
        <translation>&amp;Потеря пакетов VXLAN</translation>
    </message>
    <message>
        <source>A bad &amp;edit, with its baseline</source>
        <translation>&amp;Ошибочная правка и эталон для сравнения</translation>
    </message>
    <message>
        <source>Failing &amp;workloads</source>
        <translation>Сбои &amp;рабочих нагрузок</translation>
    </message>
    <message>
        <source>Lost etcd &amp;quorum</source>
        <translation>Потеря &amp;кворума etcd</translation>
    </message>
    <message>
        <source>&amp;Upgrade check: no-go</source>
        <translation>Проверка обновления: не&amp;льзя</translation>
    </message>
    <message>
        <source>&amp;Healthy multi-node cluster</source>
        <translation>&amp;Исправный кластер из нескольких узлов</translation>
    </message>
    <message>
        <source>Demo &amp;recordings</source>
        <translation>Демо&amp;записи</translation>
    </message>
</context>
<context>
    <name>gordian::ui::DetailList</name>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>и ещё %n</numerusform>
            <numerusform>и ещё %n</numerusform>
            <numerusform>и ещё %n</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::DiagnosisPane</name>
    <message>
        <source>Workbench</source>
        <translation>Разбор</translation>
    </message>
    <message>
        <source>Graph</source>
        <translation>Граф</translation>
    </message>
</context>
<context>
    <name>gordian::ui::DiagnosisViews</name>
    <message>
        <source>No findings yet</source>
        <translation>Результатов пока нет</translation>
    </message>
    <message>
        <source>Failures, root causes, evidence and next steps appear here. Connect to a node, paste a log or open a file first.</source>
        <translation>Здесь появятся сбои, первопричины, подтверждения и следующие шаги. Подключитесь к узлу, вставьте лог или откройте файл.</translation>
    </message>
    <message>
        <source>Go to &amp;Connect</source>
        <translation>К подкл&amp;ючению</translation>
    </message>
    <message>
        <source>Go to Connect</source>
        <translation>К подключению</translation>
    </message>
    <message>
        <source>&amp;Try the demo node</source>
        <translation>Запустить де&amp;мо</translation>
    </message>
    <message>
        <source>Try the demo node</source>
        <translation>Запустить демо</translation>
    </message>
</context>
<context>
    <name>gordian::ui::DigestPanel</name>
    <message>
        <source>Last log lines</source>
        <translation>Последние строки журнала</translation>
    </message>
    <message>
        <source>New only</source>
        <translation>Только новые</translation>
    </message>
    <message>
        <source>Open the log</source>
        <translation>Открыть лог</translation>
    </message>
</context>
<context>
    <name>gordian::ui::DiscoveredBar</name>
    <message numerus="yes">
        <source>%1 and %n more</source>
        <translation>
            <numerusform>%1 и ещё %n</numerusform>
            <numerusform>%1 и ещё %n</numerusform>
            <numerusform>%1 и ещё %n</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Discovered %n more node(s), not diagnosed yet: %1</source>
        <translation>
            <numerusform>Обнаружен ещё %n непроверенный узел: %1</numerusform>
            <numerusform>Обнаружено ещё %n непроверенных узла: %1</numerusform>
            <numerusform>Обнаружено ещё %n непроверенных узлов: %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Diagnose &amp;node</source>
        <translation>Проверить &amp;узел</translation>
    </message>
    <message>
        <source>Diagnose &amp;nodes</source>
        <translation>Проверить &amp;узлы</translation>
    </message>
    <message>
        <source>Connect to %1</source>
        <translation>Подключиться к %1</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Скрыть</translation>
    </message>
    <message>
        <source>Do not suggest these nodes again</source>
        <translation>Больше не предлагать эти узлы</translation>
    </message>
</context>
<context>
    <name>gordian::ui::DiscoveredPanel</name>
    <message>
        <source>%1%2 (source: %3)</source>
        <translation>%1%2 (источник: %3)</translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>и ещё %n</numerusform>
            <numerusform>и ещё %n</numerusform>
            <numerusform>и ещё %n</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Discovered %n more node(s)</source>
        <translation>
            <numerusform>Обнаружен ещё %n узел</numerusform>
            <numerusform>Обнаружено ещё %n узла</numerusform>
            <numerusform>Обнаружено ещё %n узлов</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Add %n node(s)</source>
        <translation>
            <numerusform>Добавить %n узел</numerusform>
            <numerusform>Добавить %n узла</numerusform>
            <numerusform>Добавить %n узлов</numerusform>
        </translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Скрыть</translation>
    </message>
    <message>
        <source>Do not suggest these nodes again</source>
        <translation>Больше не предлагать эти узлы</translation>
    </message>
</context>
<context>
    <name>gordian::ui::EvidenceHeader</name>
    <message>
        <source>Close</source>
        <translation>Закрыть</translation>
    </message>
    <message>
        <source>Close evidence (Esc)</source>
        <translation>Закрыть панель данных (Esc)</translation>
    </message>
    <message>
        <source>Copy command</source>
        <translation>Копировать команду</translation>
    </message>
    <message>
        <source>Copy a command to get this output on the node</source>
        <translation>Копировать команду для получения этого вывода на узле</translation>
    </message>
    <message>
        <source>Probe script</source>
        <translation>Скрипт сбора данных</translation>
    </message>
    <message>
        <source>Show the script that Gordian ran</source>
        <translation>Показать скрипт, который выполнил Gordian</translation>
    </message>
    <message>
        <source>Similar command:</source>
        <translation>Похожая команда:</translation>
    </message>
</context>
<context>
    <name>gordian::ui::EvidenceStrip</name>
    <message>
        <source>Symptom</source>
        <translation>Симптом</translation>
    </message>
    <message>
        <source>because</source>
        <translation>потому что</translation>
    </message>
</context>
<context>
    <name>gordian::ui::EvidenceView</name>
    <message>
        <source>%1 on %2</source>
        <translation>%1 на %2</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>Загрузка…</translation>
    </message>
    <message>
        <source>Very long lines are truncated.</source>
        <translation>Очень длинные строки обрезаны.</translation>
    </message>
    <message>
        <source>Showing lines %1–%2 of %3.</source>
        <translation>Показаны строки %1–%2 из %3.</translation>
    </message>
    <message>
        <source>searching…</source>
        <translation>поиск…</translation>
    </message>
    <message>
        <source>not found</source>
        <translation>не найдено</translation>
    </message>
    <message>
        <source>more than %1</source>
        <translation>более %1</translation>
    </message>
    <message>
        <source>found: %1</source>
        <translation>найдено: %1</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 из %2</translation>
    </message>
    <message>
        <source>Copy as Markdown with line numbers</source>
        <translation>Копировать как Markdown с номерами строк</translation>
    </message>
    <message>
        <source>Previous match (Shift+F3)</source>
        <translation>Предыдущее совпадение (Shift+F3)</translation>
    </message>
    <message>
        <source>Next match (F3)</source>
        <translation>Следующее совпадение (F3)</translation>
    </message>
    <message>
        <source>Match case</source>
        <translation>Учитывать регистр</translation>
    </message>
    <message>
        <source>Previous lines</source>
        <translation>Строки выше</translation>
    </message>
    <message>
        <source>Show previous lines</source>
        <translation>Показать предыдущие строки</translation>
    </message>
    <message>
        <source>Next lines</source>
        <translation>Строки ниже</translation>
    </message>
    <message>
        <source>Show next lines</source>
        <translation>Показать следующие строки</translation>
    </message>
    <message>
        <source>Expand long lines</source>
        <translation>Развернуть длинные строки</translation>
    </message>
    <message>
        <source>Show up to 256 KiB per line</source>
        <translation>Показать до 256 КиБ каждой строки</translation>
    </message>
    <message>
        <source>Find (/)</source>
        <translation>Найти (/)</translation>
    </message>
    <message>
        <source>Find in this output</source>
        <translation>Найти в этом выводе</translation>
    </message>
    <message>
        <source>Output section</source>
        <translation>Раздел вывода</translation>
    </message>
    <message>
        <source>Evidence text</source>
        <translation>Текст вывода</translation>
    </message>
    <message>
        <source>Matches</source>
        <translation>Совпадения</translation>
    </message>
    <message>
        <source>No lines match the filter.</source>
        <translation>Нет строк, подходящих под фильтр.</translation>
    </message>
    <message>
        <source>Matching lines: %1 of %2.</source>
        <translation>Найдено строк: %1 из %2.</translation>
    </message>
</context>
<context>
    <name>gordian::ui::ExportStatus</name>
    <message>
        <source>Saving…</source>
        <translation>Сохранение…</translation>
    </message>
    <message>
        <source>Saved to</source>
        <translation>Сохранено в</translation>
    </message>
    <message>
        <source>Copied. Paste it into the ticket.</source>
        <translation>Скопировано. Вставьте в тикет.</translation>
    </message>
    <message>
        <source>The anonymization map is saved next to the report as %1. Do not share it.</source>
        <translation>Таблица замен, сделанных при анонимизации, сохранена рядом с отчётом в %1. Никому её не передавайте.</translation>
    </message>
    <message>
        <source>Saving the report</source>
        <translation>Сохранение отчёта</translation>
    </message>
    <message>
        <source>&amp;Open report</source>
        <translation>&amp;Открыть отчёт</translation>
    </message>
    <message>
        <source>Open report</source>
        <translation>Открыть отчёт</translation>
    </message>
    <message>
        <source>&amp;Directory</source>
        <translation>Катало&amp;г</translation>
    </message>
    <message>
        <source>Open the report directory</source>
        <translation>Открыть каталог отчёта</translation>
    </message>
</context>
<context>
    <name>gordian::ui::FileOpener</name>
    <message>
        <source>Cannot reach the API server: %1. Connect to a control plane node over SSH.</source>
        <translation>API-сервер недоступен: %1. Подключитесь к узлу control plane по SSH.</translation>
    </message>
    <message>
        <source>Open a case, report, support bundle, inventory or text file</source>
        <translation>Открыть файл диагностики, отчёт, архив, inventory или текстовый файл</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Все файлы (*)</translation>
    </message>
    <message numerus="yes">
        <source>%n file(s)</source>
        <translation>
            <numerusform>%n файл</numerusform>
            <numerusform>%n файла</numerusform>
            <numerusform>%n файлов</numerusform>
        </translation>
    </message>
    <message>
        <source>the text</source>
        <translation>текст</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <translation>Чтение: %1…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Отмена</translation>
    </message>
    <message>
        <source>No Kubernetes data found in this text. Paste the output of crictl ps -a or journalctl -u kubelet, or raw log lines.</source>
        <translation>В тексте не найдено данных Kubernetes. Вставьте вывод crictl ps -a или journalctl -u kubelet либо строки лога без изменений.</translation>
    </message>
    <message>
        <source>%1 is an image; Gordian reads only text. Copy and paste the text instead.</source>
        <translation>%1 — изображение, а Gordian читает только текст. Скопируйте и вставьте сам текст.</translation>
    </message>
    <message>
        <source>No Kubernetes data found in %1. Open a case, support bundle, inventory, or a log such as journalctl -u kubelet output.</source>
        <translation>В %1 не найдено данных Kubernetes. Откройте файл диагностики, архив, inventory или лог, например вывод journalctl -u kubelet.</translation>
    </message>
</context>
<context>
    <name>gordian::ui::FileSaver</name>
    <message>
        <source>Case saved to %1.</source>
        <translation>Данные диагностики сохранены в %1.</translation>
    </message>
    <message>
        <source>Could not save the case; it is still in memory. %1</source>
        <translation>Не удалось сохранить данные диагностики; они остаются в памяти. %1</translation>
    </message>
    <message>
        <source>Save elsewhere…</source>
        <translation>Сохранить в другое место…</translation>
    </message>
    <message>
        <source>Save case as</source>
        <translation>Сохранить диагностику как</translation>
    </message>
    <message>
        <source>Gordian case files (*.gordian)</source>
        <translation>Файлы диагностики Gordian (*.gordian)</translation>
    </message>
    <message>
        <source>Save script as</source>
        <translation>Сохранить скрипт как</translation>
    </message>
    <message>
        <source>Shell scripts (*.sh)</source>
        <translation>Shell-скрипты (*.sh)</translation>
    </message>
    <message>
        <source>Saved to %1. Run sudo sh %2 &gt; node.txt on the node, then open node.txt here.</source>
        <translation>Сохранено в %1. Выполните sudo sh %2 &gt; node.txt на узле, затем откройте node.txt здесь.</translation>
    </message>
    <message>
        <source>Save log as</source>
        <translation>Сохранить лог как</translation>
    </message>
    <message>
        <source>Logs (*.log)</source>
        <translation>Логи (*.log)</translation>
    </message>
    <message>
        <source>Log saved to %1. Passwords, keys and tokens are redacted; hostnames and addresses are not.</source>
        <translation>Лог сохранён в %1. Пароли, ключи и токены удалены; имена и адреса хостов остались.</translation>
    </message>
</context>
<context>
    <name>gordian::ui::FindingsModel</name>
    <message>
        <source>cluster</source>
        <translation>кластер</translation>
    </message>
    <message>
        <source>Finding</source>
        <translation>Результат проверки</translation>
    </message>
    <message>
        <source>Component</source>
        <translation>Компонент</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Узел</translation>
    </message>
    <message>
        <source>Check</source>
        <translation>Проверка</translation>
    </message>
</context>
<context>
    <name>gordian::ui::FindingsPage</name>
    <message>
        <source>This text added nothing new. Paste the complete output of the command.</source>
        <translation>В этом тексте нет новых данных. Вставьте вывод команды целиком.</translation>
    </message>
    <message>
        <source>Output added. It does not confirm or rule out a cause.</source>
        <translation>Вывод добавлен. Он не подтверждает и не исключает ни одну причину.</translation>
    </message>
    <message>
        <source>Noted: the command printed nothing.</source>
        <translation>Учтено: команда ничего не вывела.</translation>
    </message>
    <message>
        <source>Output added. The diagnosis is updated.</source>
        <translation>Вывод добавлен. Результат диагностики обновлён.</translation>
    </message>
</context>
<context>
    <name>gordian::ui::FindingsPanel</name>
    <message>
        <source>%1 of %2</source>
        <translation>%1 из %2</translation>
    </message>
    <message>
        <source>Filter (/)</source>
        <translation>Фильтр (/)</translation>
    </message>
    <message>
        <source>Filter findings</source>
        <translation>Фильтр результатов</translation>
    </message>
    <message>
        <source>Include healthy</source>
        <translation>Включая исправные</translation>
    </message>
    <message>
        <source>Also show checks that passed</source>
        <translation>Показывать также пройденные проверки</translation>
    </message>
    <message>
        <source>Findings</source>
        <translation>Результаты</translation>
    </message>
    <message>
        <source>Findings shown</source>
        <translation>Показано результатов</translation>
    </message>
    <message>
        <source>No failed checks</source>
        <translation>Нет проверок с ошибками</translation>
    </message>
</context>
<context>
    <name>gordian::ui::FindingsView</name>
    <message>
        <source>All checks</source>
        <translation>Все проверки</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Назад</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Подробности</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>Текст</translation>
    </message>
    <message>
        <source>Other &amp;issues: %1</source>
        <translation>&amp;Ещё проблем: %1</translation>
    </message>
    <message>
        <source>&amp;Summary</source>
        <translation>&amp;Сводка</translation>
    </message>
</context>
<context>
    <name>gordian::ui::FixCard</name>
    <message>
        <source>Automated fix</source>
        <translation>Автоматическое исправление</translation>
    </message>
    <message>
        <source>&amp;Preview…</source>
        <translation>П&amp;редпросмотр…</translation>
    </message>
    <message>
        <source>Preview: %1</source>
        <translation>Предпросмотр: %1</translation>
    </message>
    <message>
        <source>Automated fix: %1</source>
        <translation>Автоматическое исправление: %1</translation>
    </message>
    <message>
        <source>Alternative</source>
        <translation>Другой вариант</translation>
    </message>
</context>
<context>
    <name>gordian::ui::FixRunCard</name>
    <message>
        <source>Show the verification script and shell functions</source>
        <translation>Показать сценарий проверки и функции оболочки</translation>
    </message>
    <message>
        <source>Change: %1</source>
        <translation>Изменение: %1</translation>
    </message>
    <message>
        <source>Command: %1</source>
        <translation>Команда: %1</translation>
    </message>
    <message>
        <source>Step %1: %2</source>
        <translation>Шаг %1: %2</translation>
    </message>
    <message>
        <source>This cannot be rolled back.</source>
        <translation>Откат невозможен.</translation>
    </message>
    <message>
        <source>Risk: %1</source>
        <translation>Риск: %1</translation>
    </message>
    <message>
        <source>Backup: %1</source>
        <translation>Резервная копия: %1</translation>
    </message>
    <message numerus="yes">
        <source>Show all %n line(s)</source>
        <translation>
            <numerusform>Показать %n строку</numerusform>
            <numerusform>Показать все %n строки</numerusform>
            <numerusform>Показать все %n строк</numerusform>
        </translation>
    </message>
    <message>
        <source>To roll back:</source>
        <translation>Для отката:</translation>
    </message>
    <message>
        <source>Show the command</source>
        <translation>Показать команду</translation>
    </message>
</context>
<context>
    <name>gordian::ui::FixRunLog</name>
    <message>
        <source>Rolling back step %1: %2</source>
        <translation>Откат шага %1: %2</translation>
    </message>
    <message>
        <source>Further output is not shown.</source>
        <translation>Дальнейший вывод не показан.</translation>
    </message>
    <message>
        <source>Returning services to their previous state: %1</source>
        <translation>Возврат служб в прежнее состояние: %1</translation>
    </message>
</context>
<context>
    <name>gordian::ui::FixRunPanel</name>
    <message>
        <source>Point of no return: %1</source>
        <translation>Точка невозврата: %1</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>О&amp;тмена</translation>
    </message>
    <message>
        <source>C&amp;lose</source>
        <translation>&amp;Закрыть</translation>
    </message>
    <message>
        <source>Check status and res&amp;ume</source>
        <translation>П&amp;роверить и продолжить</translation>
    </message>
    <message>
        <source>Res&amp;ume</source>
        <translation>П&amp;родолжить</translation>
    </message>
    <message>
        <source>Verification</source>
        <translation>Проверка</translation>
    </message>
    <message>
        <source>Expected to resolve</source>
        <translation>Должно быть устранено</translation>
    </message>
    <message>
        <source>Not linked to the cause; may remain</source>
        <translation>Связь с причиной не установлена; может остаться</translation>
    </message>
    <message>
        <source>&amp;Stop after this step</source>
        <translation>&amp;Остановить после этого шага</translation>
    </message>
    <message>
        <source>It is safe to stop at any time: the current step finishes first.</source>
        <translation>Остановить можно в любой момент: текущий шаг будет выполнен до конца.</translation>
    </message>
    <message>
        <source>Ans&amp;wer prompt</source>
        <translation>Ответить на з&amp;апрос</translation>
    </message>
    <message>
        <source>Show g&amp;raph</source>
        <translation>Показать &amp;граф</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Шаги</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Apply %n step(s) on %1</source>
        <translation>
            <numerusform>Пр&amp;именить %n шаг на %1</numerusform>
            <numerusform>Пр&amp;именить %n шага на %1</numerusform>
            <numerusform>Пр&amp;именить %n шагов на %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Refresh &amp;preview</source>
        <translation>Об&amp;новить</translation>
    </message>
    <message>
        <source>Generate a new preview. Makes no changes.</source>
        <translation>Обновить предпросмотр. Изменения не вносятся.</translation>
    </message>
    <message>
        <source>&amp;Take over from another computer</source>
        <translation>Принять &amp;управление исправлением</translation>
    </message>
    <message>
        <source>Load the state of the unfinished fix from the node. Makes no changes.</source>
        <translation>Загрузить с узла состояние незавершённого исправления. Изменения не вносятся.</translation>
    </message>
    <message>
        <source>%1 of %2 done</source>
        <translation>Выполнено %1 из %2</translation>
    </message>
    <message>
        <source>Confirm rollback on %1</source>
        <translation>Подтвердить откат на %1</translation>
    </message>
    <message>
        <source>Roll &amp;back…</source>
        <translation>&amp;Откатить…</translation>
    </message>
    <message>
        <source>Show rep&amp;ort</source>
        <translation>Показать от&amp;чёт</translation>
    </message>
    <message>
        <source>Fix progress</source>
        <translation>Ход исправления</translation>
    </message>
    <message>
        <source>Risks and backup</source>
        <translation>Риски и резервная копия</translation>
    </message>
</context>
<context>
    <name>gordian::ui::FixRunPresenter</name>
    <message>
        <source>Unfinished fix on %1 (%2): %3</source>
        <translation>Незавершённое исправление на %1 (%2): %3</translation>
    </message>
    <message>
        <source>Unfinished fix %1: its journal is damaged. Diagnose its node to recover it from there.</source>
        <translation>Незавершённое исправление %1: журнал повреждён. Запустите диагностику его узла, чтобы восстановить журнал оттуда.</translation>
    </message>
    <message>
        <source>journal damaged</source>
        <translation>журнал повреждён</translation>
    </message>
</context>
<context>
    <name>gordian::ui::FixRunSidebar</name>
    <message>
        <source>Risks</source>
        <translation>Риски</translation>
    </message>
    <message>
        <source>Backup location</source>
        <translation>Резервная копия</translation>
    </message>
    <message>
        <source>Rollback</source>
        <translation>Откат</translation>
    </message>
    <message>
        <source>Checking the result</source>
        <translation>Проверка результата</translation>
    </message>
</context>
<context>
    <name>gordian::ui::FixRunTexts</name>
    <message>
        <source>Possible only before step %1. The recovery pauses there for your confirmation.</source>
        <translation>Возможен только до шага %1. Перед ним восстановление ждёт вашего подтверждения.</translation>
    </message>
    <message>
        <source>On each node in %1. Backups and old etcd data are never deleted.</source>
        <translation>На каждом узле в %1. Резервные копии и старые данные etcd не удаляются.</translation>
    </message>
    <message>
        <source>If a step or the verification fails, the recovery pauses. Resume repeats that step.</source>
        <translation>При ошибке шага или проверки восстановление приостанавливается. При продолжении шаг повторяется.</translation>
    </message>
    <message>
        <source>The recovery is incomplete and cannot be rolled back. Resume it.</source>
        <translation>Восстановление не завершено, откат невозможен. Продолжите его.</translation>
    </message>
    <message>
        <source>Checking %1 for a fix started by another workstation. No changes are made.</source>
        <translation>Поиск на %1 исправления, запущенного с другого компьютера. Изменения не вносятся.</translation>
    </message>
    <message>
        <source>Inspecting %1. No changes are made.</source>
        <translation>Проверка %1. Изменения не вносятся.</translation>
    </message>
    <message>
        <source>Planned changes on %1. Nothing has been changed yet.</source>
        <translation>План изменений на %1. Пока ничего не изменено.</translation>
    </message>
    <message>
        <source>The fix cannot be applied. Nothing was changed on %1.</source>
        <translation>Исправление нельзя применить. На %1 ничего не изменено.</translation>
    </message>
    <message>
        <source>Could not inspect %1. Nothing was changed.</source>
        <translation>Не удалось проверить %1. Ничего не изменено.</translation>
    </message>
    <message>
        <source>Connection to %1 lost. Progress is saved.</source>
        <translation>Соединение с %1 потеряно. Прогресс сохранён.</translation>
    </message>
    <message>
        <source>Stopping after this step…</source>
        <translation>Остановка после этого шага…</translation>
    </message>
    <message>
        <source>Verifying on %1: stable for %2 of %3 s</source>
        <translation>Проверка на %1: работает стабильно %2 из %3 с</translation>
    </message>
    <message>
        <source>Verifying on %1…</source>
        <translation>Проверка на %1…</translation>
    </message>
    <message>
        <source>Rolling back on %1…</source>
        <translation>Откат на %1…</translation>
    </message>
    <message>
        <source>Connecting to %1…</source>
        <translation>Подключение к %1…</translation>
    </message>
    <message>
        <source>Applying the fix on %1…</source>
        <translation>Применение исправления на %1…</translation>
    </message>
    <message>
        <source>Could not start the fix.</source>
        <translation>Не удалось запустить исправление.</translation>
    </message>
    <message>
        <source>Applied and verified on %1.</source>
        <translation>Исправление на %1 применено и проверено.</translation>
    </message>
    <message>
        <source>Rolled back on %1, except for irreversible steps. The backup was kept.</source>
        <translation>Откат на %1 выполнен, кроме необратимых шагов. Резервная копия сохранена.</translation>
    </message>
    <message>
        <source>The fix was rolled back: %1 is in its previous state.</source>
        <translation>Выполнен откат исправления: узел %1 в прежнем состоянии.</translation>
    </message>
    <message>
        <source>Rolled back: %1 is in its previous state.</source>
        <translation>Откат выполнен: узел %1 в прежнем состоянии.</translation>
    </message>
    <message>
        <source>Partially rolled back: files to be restored were modified externally.</source>
        <translation>Откат выполнен частично: в файлах, которые нужно восстановить, есть сторонние изменения.</translation>
    </message>
    <message>
        <source>The rollback on %1 could not be verified.</source>
        <translation>Откат на %1 не прошёл проверку.</translation>
    </message>
    <message>
        <source>Nothing was changed on %1.</source>
        <translation>На %1 ничего не изменено.</translation>
    </message>
    <message>
        <source>Rollback on %1 stopped between steps.</source>
        <translation>Откат на %1 остановлен между шагами.</translation>
    </message>
    <message>
        <source>Rollback on %1 is incomplete. Resolve the error and roll back again.</source>
        <translation>Откат на %1 не завершён. Устраните ошибку и повторите откат.</translation>
    </message>
    <message>
        <source>All steps were applied on %1 but not verified. Resume or roll back.</source>
        <translation>Все шаги на %1 выполнены, но результат не проверен. Продолжите или выполните откат.</translation>
    </message>
    <message>
        <source>The fix on %1 stopped between steps. Resume or roll back.</source>
        <translation>Исправление на %1 остановлено между шагами. Продолжите или выполните откат.</translation>
    </message>
    <message>
        <source>Step %1: %2</source>
        <translation>Шаг %1: %2</translation>
    </message>
    <message>
        <source>The files were restored, and the backup was then removed from %1.</source>
        <translation>Файлы восстановлены, после чего резервная копия удалена с %1.</translation>
    </message>
    <message>
        <source>On %1 in %2. Files are backed up before each change, and the copies are verified by checksum.</source>
        <translation>На %1 в %2. Файлы копируются туда перед изменением, копии проверяются по контрольной сумме.</translation>
    </message>
    <message>
        <source>The node is waiting for input. Respond on the Connect page.</source>
        <translation>Узел ожидает ввода. Ответьте в разделе «Подключение».</translation>
    </message>
    <message>
        <source>If the computer that started the fix is no longer available, take over the fix, then resume or roll it back from the bar above.</source>
        <translation>Если компьютер, с которого запущено исправление, больше недоступен, примите управление исправлением, затем продолжите или откатите его на панели выше.</translation>
    </message>
    <message>
        <source>Gordian can check the status of the fix on the node, then resume or roll it back.</source>
        <translation>Gordian может проверить состояние исправления на узле, а затем продолжить или откатить его.</translation>
    </message>
    <message>
        <source>The node no longer has an active fix started from another computer. Refresh the preview.</source>
        <translation>На узле больше нет активных исправлений, запущенных с другого компьютера. Обновите предпросмотр.</translation>
    </message>
    <message>
        <source>%1 of %2 steps completed.</source>
        <translation>Выполнено шагов: %1 из %2.</translation>
    </message>
    <message>
        <source>Skipped %1: modified outside this fix.</source>
        <translation>Пропущено: в %1 есть сторонние изменения.</translation>
    </message>
    <message>
        <source>Compare the modified files with the backup, correct them manually and click Dismiss. Alternatively, move these files elsewhere and roll back again.</source>
        <translation>Сравните изменённые файлы с резервной копией, исправьте их вручную и нажмите «Скрыть». Либо перенесите эти файлы в другое место и повторите откат.</translation>
    </message>
    <message>
        <source>Collecting data from the node again to check what was resolved.</source>
        <translation>Gordian заново собирает данные с узла, чтобы проверить, какие проблемы устранены.</translation>
    </message>
    <message>
        <source>Click Roll back. The demo node runs in a temporary directory; nothing else on this computer is changed.</source>
        <translation>Нажмите «Откатить». Демо-узел работает во временном каталоге; больше ничего на этом компьютере не меняется.</translation>
    </message>
    <message>
        <source>Planned rollback on %1. It starts only after you confirm.</source>
        <translation>План отката на %1. Откат начнётся только после подтверждения.</translation>
    </message>
    <message>
        <source>Files that were modified after the fix are left as is.</source>
        <translation>Файлы, изменённые после исправления, останутся как есть.</translation>
    </message>
    <message>
        <source>Services affected: %1</source>
        <translation>Затронутые сервисы: %1</translation>
    </message>
    <message>
        <source>May be interrupted: %1</source>
        <translation>Возможен перерыв в работе: %1</translation>
    </message>
    <message>
        <source>Gordian diagnoses the node again after the rollback.</source>
        <translation>После отката Gordian повторяет диагностику узла.</translation>
    </message>
    <message>
        <source>Gordian verifies the fix on the node and rolls it back if verification fails. It then collects data again and compares the results.</source>
        <translation>Gordian проверяет исправление на узле и при неудаче откатывает его. Затем повторяет сбор данных и сравнивает результаты.</translation>
    </message>
    <message>
        <source>The original problem may return: %1</source>
        <translation>Исходная проблема может вернуться: %1</translation>
    </message>
    <message>
        <source>Click Roll back. Later, also after restarting Gordian, use “Roll back a fix” on the Fix page.</source>
        <translation>Нажмите «Откатить». Позже, в том числе после перезапуска Gordian, используйте «Откатить исправление» на странице «Исправление».</translation>
    </message>
    <message>
        <source>Downloaded to %1</source>
        <translation>Скачано в %1</translation>
    </message>
    <message>
        <source>The recovery cannot start. Nothing was changed.</source>
        <translation>Восстановление невозможно начать. Ничего не изменено.</translation>
    </message>
    <message>
        <source>Paused at the point of no return. What was stopped stays down until you continue or roll back.</source>
        <translation>Пауза перед точкой невозврата. Остановленные компоненты не работают, пока вы не продолжите или не выполните откат.</translation>
    </message>
    <message>
        <source>Something new failed after the change, so it was rolled back.</source>
        <translation>После изменения появился новый сбой, поэтому выполнен откат.</translation>
    </message>
    <message>
        <source>The change did not help and was rolled back.</source>
        <translation>Изменение не помогло, выполнен откат.</translation>
    </message>
    <message>
        <source>The diagnosis now turns to other changes.</source>
        <translation>Теперь диагностика рассматривает другие изменения.</translation>
    </message>
    <message>
        <source>Applied on %1.</source>
        <translation>Применено на %1.</translation>
    </message>
    <message>
        <source>Checking the result…</source>
        <translation>Проверка результата…</translation>
    </message>
    <message>
        <source>The result was not checked. Diagnose again, or roll back.</source>
        <translation>Результат не проверен. Повторите диагностику или выполните откат.</translation>
    </message>
</context>
<context>
    <name>gordian::ui::FixesPage</name>
    <message>
        <source>Nothing to fix</source>
        <translation>Исправления не требуются</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Шаги</translation>
    </message>
    <message>
        <source>Nothing to fix yet</source>
        <translation>Исправлений пока нет</translation>
    </message>
    <message>
        <source>Once a root cause is found, the steps to fix it and their risks appear here.</source>
        <translation>Когда первопричина будет найдена, здесь появятся шаги исправления и их риски.</translation>
    </message>
    <message>
        <source>Go to &amp;Connect</source>
        <translation>К подкл&amp;ючению</translation>
    </message>
    <message>
        <source>No root cause found</source>
        <translation>Первопричина не найдена</translation>
    </message>
    <message>
        <source>Causes</source>
        <translation>Причины</translation>
    </message>
    <message>
        <source>Collect &amp;again</source>
        <translation>Повторить с&amp;бор</translation>
    </message>
    <message>
        <source>Show evi&amp;dence</source>
        <translation>По&amp;дтверждения</translation>
    </message>
    <message>
        <source>Copy all as &amp;Markdown</source>
        <translation>Копировать всё как &amp;Markdown</translation>
    </message>
    <message>
        <source>Copy all steps as Markdown</source>
        <translation>Копировать все шаги как Markdown</translation>
    </message>
    <message>
        <source>Or fix it manually, step by step</source>
        <translation>Или вручную, по шагам</translation>
    </message>
    <message>
        <source>Possible cause only. Confirm it before making changes.</source>
        <translation>Это лишь возможная причина. Подтвердите её, прежде чем вносить изменения.</translation>
    </message>
    <message>
        <source>Target node</source>
        <translation>Целевой узел</translation>
    </message>
    <message>
        <source>On %1</source>
        <translation>На %1</translation>
    </message>
    <message>
        <source>Open &amp;terminal on this node</source>
        <translation>Открыть &amp;терминал на узле</translation>
    </message>
    <message>
        <source>&amp;Watch until healthy</source>
        <translation>&amp;Наблюдать до восстановления</translation>
    </message>
    <message>
        <source>Preview: %1</source>
        <translation>Предпросмотр: %1</translation>
    </message>
    <message>
        <source>&amp;Copy cause</source>
        <translation>&amp;Копировать причину</translation>
    </message>
    <message>
        <source>See Diagnosis for what was checked, what was ruled out and what to check next.</source>
        <translation>В результатах диагностики указано, что проверено, что исключено и что проверить дальше.</translation>
    </message>
    <message>
        <source>Show d&amp;iagnosis</source>
        <translation>Показать &amp;результаты</translation>
    </message>
    <message>
        <source>Root cause</source>
        <translation>Первопричина</translation>
    </message>
    <message>
        <source>Other issue</source>
        <translation>Другая проблема</translation>
    </message>
    <message>
        <source>No fix steps for this cause yet. See Diagnosis for evidence and references.</source>
        <translation>Для этой причины пока нет шагов исправления. Подтверждения и ссылки есть в результатах диагностики.</translation>
    </message>
    <message>
        <source>&amp;Add a node</source>
        <translation>Добавить &amp;узел</translation>
    </message>
    <message>
        <source>About these steps</source>
        <translation>Об этих шагах</translation>
    </message>
    <message>
        <source>Or fix it manually on %1</source>
        <translation>Или исправьте вручную на %1</translation>
    </message>
    <message>
        <source>Change…</source>
        <translation>Изменить…</translation>
    </message>
    <message>
        <source>Change %1</source>
        <translation>Изменить %1</translation>
    </message>
</context>
<context>
    <name>gordian::ui::GapsPanel</name>
    <message>
        <source>Retry with s&amp;udo…</source>
        <translation>Повторить с &amp;sudo…</translation>
    </message>
    <message>
        <source>Prompt for the sudo password and collect data again</source>
        <translation>Запросить пароль sudo и повторить сбор данных</translation>
    </message>
    <message>
        <source>may affect the diagnosis</source>
        <translation>может повлиять на результат диагностики</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Узел</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>Команда</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Причина</translation>
    </message>
    <message>
        <source>Missing data</source>
        <translation>Недостающие данные</translation>
    </message>
    <message>
        <source>Checks that need this data were not run</source>
        <translation>Проверки без данных не выполнены</translation>
    </message>
</context>
<context>
    <name>gordian::ui::GraphListModel</name>
    <message>
        <source>%1 (apparent dependency)</source>
        <translation>%1 (мнимая зависимость)</translation>
    </message>
    <message>
        <source>Component</source>
        <translation>Компонент</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Узел</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Статус</translation>
    </message>
    <message>
        <source>Depends on</source>
        <translation>Зависит от</translation>
    </message>
    <message>
        <source>%1 (circular)</source>
        <translation>%1 (цикл)</translation>
    </message>
    <message>
        <source>%1 (not needed to start)</source>
        <translation>%1 (не нужен для запуска)</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Версия</translation>
    </message>
</context>
<context>
    <name>gordian::ui::GraphPanel</name>
    <message>
        <source>List</source>
        <translation>Список</translation>
    </message>
    <message>
        <source>Zoom to fit (0)</source>
        <translation>Показать весь граф (0)</translation>
    </message>
    <message>
        <source>Zoom in (+)</source>
        <translation>Увеличить (+)</translation>
    </message>
    <message>
        <source>Zoom out (−)</source>
        <translation>Уменьшить (−)</translation>
    </message>
    <message>
        <source>Component list</source>
        <translation>Список компонентов</translation>
    </message>
    <message>
        <source>Graph</source>
        <translation>Граф</translation>
    </message>
    <message numerus="yes">
        <source>%n component(s)</source>
        <translation>
            <numerusform>%n компонент</numerusform>
            <numerusform>%n компонента</numerusform>
            <numerusform>%n компонентов</numerusform>
        </translation>
    </message>
    <message>
        <source>Dependencies</source>
        <translation>Зависимости</translation>
    </message>
    <message>
        <source>Home and the arrow keys select a component. Page Up and Page Down switch nodes. D explains the dependency cycle.</source>
        <translation>Home и стрелки выбирают компонент. Page Up и Page Down переключают узлы. D объясняет цикл зависимостей.</translation>
    </message>
</context>
<context>
    <name>gordian::ui::GraphView</name>
    <message>
        <source>%1 only appears to depend on %2</source>
        <translation>%1 на самом деле не зависит от %2</translation>
    </message>
    <message>
        <source>%1 depends on %2</source>
        <translation>%1 зависит от %2</translation>
    </message>
    <message>
        <source>No components have been checked yet.</source>
        <translation>Компоненты ещё не проверялись.</translation>
    </message>
    <message>
        <source>%1 depends on %2, creating a cycle</source>
        <translation>%1 зависит от %2: возникает цикл</translation>
    </message>
    <message>
        <source>%1 gets its pods from %2</source>
        <translation>%1 получает поды от %2</translation>
    </message>
    <message>
        <source>%1 is affected by %2</source>
        <translation>%1: источник проблемы — %2</translation>
    </message>
    <message>
        <source>Component graph</source>
        <translation>Граф компонентов</translation>
    </message>
</context>
<context>
    <name>gordian::ui::GroupList</name>
    <message>
        <source>Cause not identified</source>
        <translation>Причина не установлена</translation>
    </message>
</context>
<context>
    <name>gordian::ui::GroupPanel</name>
    <message>
        <source>Root cause</source>
        <translation>Первопричина</translation>
    </message>
    <message>
        <source>This shows %1.</source>
        <translation>Команда покажет: %1.</translation>
    </message>
    <message>
        <source>Next check</source>
        <translation>Следующая проверка</translation>
    </message>
    <message>
        <source>Fix</source>
        <translation>Исправление</translation>
    </message>
    <message>
        <source>This object only leads to the cause.</source>
        <translation>Этот объект лишь ведёт к причине.</translation>
    </message>
    <message>
        <source>Open the evidence</source>
        <translation>Открыть данные</translation>
    </message>
    <message>
        <source>It follows from another cause: %1</source>
        <translation>Это следствие другой причины: %1</translation>
    </message>
    <message>
        <source>Likely cause</source>
        <translation>Вероятная причина</translation>
    </message>
    <message>
        <source>Cause not identified</source>
        <translation>Причина не установлена</translation>
    </message>
    <message>
        <source>Add SSH access…</source>
        <translation>Добавить доступ по SSH…</translation>
    </message>
    <message>
        <source>Show in graph</source>
        <translation>Показать на графе</translation>
    </message>
    <message>
        <source>Review fix</source>
        <translation>Открыть исправление</translation>
    </message>
    <message>
        <source>View YAML</source>
        <translation>Показать YAML</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Назад</translation>
    </message>
</context>
<context>
    <name>gordian::ui::HopDiagram</name>
    <message>
        <source>Source</source>
        <translation>Источник</translation>
    </message>
    <message>
        <source>Destination</source>
        <translation>Получатель</translation>
    </message>
</context>
<context>
    <name>gordian::ui::HostField</name>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n узел</numerusform>
            <numerusform>%n узла</numerusform>
            <numerusform>%n узлов</numerusform>
        </translation>
    </message>
    <message>
        <source>User %1</source>
        <translation>Пользователь %1</translation>
    </message>
    <message>
        <source>Jump host %1</source>
        <translation>Jump-хост %1</translation>
    </message>
</context>
<context>
    <name>gordian::ui::HostKeyModel</name>
    <message>
        <source>If you trust the key, it is saved to %1</source>
        <translation>После подтверждения ключ будет сохранён в %1</translation>
    </message>
</context>
<context>
    <name>gordian::ui::HostKeysPanel</name>
    <message numerus="yes">
        <source>%n unknown host key(s)</source>
        <translation>
            <numerusform>%n неизвестный ключ хоста</numerusform>
            <numerusform>%n неизвестных ключа хостов</numerusform>
            <numerusform>%n неизвестных ключей хостов</numerusform>
        </translation>
    </message>
    <message>
        <source>Verify the fingerprint on the node&apos;s console or with your provider:
ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub
Trusted keys are saved to known_hosts; nothing is sent until then.</source>
        <translation>Сверьте отпечаток в консоли узла или у провайдера:
ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub
Принятые ключи сохраняются в known_hosts; до этого ничего не отправляется.</translation>
    </message>
    <message>
        <source>Unknown host keys</source>
        <translation>Неизвестные ключи хостов</translation>
    </message>
    <message>
        <source>S&amp;elect all</source>
        <translation>&amp;Выбрать все</translation>
    </message>
    <message>
        <source>Select all keys</source>
        <translation>Выбрать все ключи</translation>
    </message>
    <message>
        <source>&amp;Do not connect</source>
        <translation>Н&amp;е подключаться</translation>
    </message>
    <message>
        <source>Reject these keys and do not connect</source>
        <translation>Отклонить ключи и не подключаться</translation>
    </message>
    <message>
        <source>Select keys to trust</source>
        <translation>Выберите доверенные ключи</translation>
    </message>
    <message numerus="yes">
        <source>T&amp;rust %n and connect</source>
        <translation>
            <numerusform>&amp;Принять %n и подключиться</numerusform>
            <numerusform>&amp;Принять %n и подключиться</numerusform>
            <numerusform>&amp;Принять %n и подключиться</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::HowItWorksPanel</name>
    <message>
        <source>How it works</source>
        <translation>Как это работает</translation>
    </message>
    <message>
        <source>Connect over SSH</source>
        <translation>Подключение по SSH</translation>
    </message>
    <message>
        <source>Uses your SSH agent, keys or password. Works when the Kubernetes API is down. Host keys are always verified.</source>
        <translation>Вход через SSH-агент, по ключу или паролю. Работает, даже если Kubernetes API недоступен. Ключи хостов проверяются всегда.</translation>
    </message>
    <message>
        <source>One read-only script runs on each node, with a timeout on every command. Nothing is installed or written there. Keys and Secrets stay on the node.</source>
        <translation>На каждом узле один скрипт читает данные; у всех команд есть таймаут. Ничего не устанавливается и не записывается. Ключи и объекты Secret остаются на узле.</translation>
    </message>
    <message>
        <source>Identify the root cause</source>
        <translation>Поиск первопричины</translation>
    </message>
    <message>
        <source>Shows the evidence and which components are blocked or healthy. If the data is inconclusive, Gordian says so and suggests the next check.</source>
        <translation>Gordian показывает подтверждающие данные, заблокированные и исправные компоненты. Если данных мало, сообщает об этом и предлагает следующую проверку.</translation>
    </message>
    <message>
        <source>Review and fix</source>
        <translation>Исправление</translation>
    </message>
    <message>
        <source>Preview every step of a fix first. Gordian changes a node only after you confirm, and can roll back.</source>
        <translation>Сначала вы видите все шаги исправления. Gordian изменяет узел только после подтверждения и может выполнить откат.</translation>
    </message>
    <message>
        <source>Collect data</source>
        <translation>Сбор данных</translation>
    </message>
</context>
<context>
    <name>gordian::ui::Inspector</name>
    <message>
        <source>Details</source>
        <translation>Подробности</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>Логи</translation>
    </message>
    <message>
        <source>Terminal</source>
        <translation>Терминал</translation>
    </message>
    <message>
        <source>Restart…</source>
        <translation>Рестарт…</translation>
    </message>
    <message>
        <source>Close details</source>
        <translation>Закрыть подробности</translation>
    </message>
    <message>
        <source>Other issues</source>
        <translation>Другие проблемы</translation>
    </message>
</context>
<context>
    <name>gordian::ui::InterimVerdict</name>
    <message>
        <source>Retry all nodes that could not be diagnosed</source>
        <translation>Повторить для всех узлов, где диагностика не удалась</translation>
    </message>
    <message>
        <source>Symptoms so far: %1</source>
        <translation>Уже найдено симптомов: %1</translation>
    </message>
    <message>
        <source>Re&amp;try all</source>
        <translation>Пов&amp;торить для всех</translation>
    </message>
    <message>
        <source>View d&amp;iagnosis</source>
        <translation>К &amp;диагностике</translation>
    </message>
    <message>
        <source>View diagnosis</source>
        <translation>К диагностике</translation>
    </message>
</context>
<context>
    <name>gordian::ui::KnowledgePanel</name>
    <message>
        <source>Knowledge base</source>
        <translation>База знаний</translation>
    </message>
    <message>
        <source>Knowledge packs</source>
        <translation>Пакеты знаний</translation>
    </message>
    <message>
        <source>The knowledge pack in %1 needs approval to run these commands as root on your nodes:</source>
        <translation>Пакету знаний в %1 нужно разрешение на запуск этих команд от root на ваших узлах:</translation>
    </message>
    <message>
        <source>Approve these commands</source>
        <translation>Разрешить эти команды</translation>
    </message>
    <message>
        <source>Approved. The commands will run starting with the next diagnosis.</source>
        <translation>Разрешено. Команды будут выполняться со следующей диагностики.</translation>
    </message>
    <message>
        <source>Pack</source>
        <translation>Пакет</translation>
    </message>
    <message>
        <source>Causes</source>
        <translation>Причины</translation>
    </message>
    <message>
        <source>Checks</source>
        <translation>Проверки</translation>
    </message>
    <message>
        <source>Signatures</source>
        <translation>Сигнатуры</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>Источник</translation>
    </message>
    <message>
        <source>built-in, %1</source>
        <translation>встроенный, %1</translation>
    </message>
    <message>
        <source>Not loaded due to errors</source>
        <translation>Не загружено из-за ошибок</translation>
    </message>
    <message>
        <source>Put custom packs in %1. They are loaded at the next start.</source>
        <translation>Поместите свои пакеты в %1. Они загрузятся при следующем запуске.</translation>
    </message>
    <message>
        <source>Open directory</source>
        <translation>Открыть каталог</translation>
    </message>
</context>
<context>
    <name>gordian::ui::LoginOptions</name>
    <message>
        <source>Select a private key</source>
        <translation>Выберите закрытый ключ</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Все файлы (*)</translation>
    </message>
    <message>
        <source>&amp;Key file</source>
        <translation>Файл &amp;ключа</translation>
    </message>
    <message>
        <source>Private key file</source>
        <translation>Файл закрытого ключа</translation>
    </message>
    <message>
        <source>agent and ssh config</source>
        <translation>агент и ssh config</translation>
    </message>
    <message>
        <source>Browse…</source>
        <translation>Обзор…</translation>
    </message>
    <message>
        <source>Select a key file</source>
        <translation>Выбрать файл ключа</translation>
    </message>
    <message>
        <source>&amp;Jump hosts</source>
        <translation>&amp;Jump-хосты</translation>
    </message>
    <message>
        <source>Jump hosts, in connection order</source>
        <translation>Jump-хосты в порядке подключения</translation>
    </message>
    <message>
        <source>ops@bastion, ops@inner:2222</source>
        <translation>ops@bastion, ops@inner:2222</translation>
    </message>
    <message>
        <source>P&amp;rivileges</source>
        <translation>П&amp;рава</translation>
    </message>
    <message>
        <source>Privileges on the node</source>
        <translation>Права на узле</translation>
    </message>
    <message>
        <source>Passwordless sudo</source>
        <translation>sudo без пароля</translation>
    </message>
    <message>
        <source>sudo with password prompt</source>
        <translation>sudo с запросом пароля</translation>
    </message>
    <message>
        <source>No sudo</source>
        <translation>Без sudo</translation>
    </message>
    <message>
        <source>No SSH access? Save a script to run on the node, then open its output</source>
        <translation>Нет доступа по SSH? Сохраните скрипт, запустите его на узле и откройте вывод</translation>
    </message>
    <message>
        <source>Test the pod network: send a few packets between nodes and existing pods</source>
        <translation>Проверять сеть подов: отправлять несколько пакетов между узлами и существующими подами</translation>
    </message>
</context>
<context>
    <name>gordian::ui::LogsPage</name>
    <message>
        <source>Logs and files</source>
        <translation>Логи и файлы</translation>
    </message>
    <message numerus="yes">
        <source>%Ln source(s)</source>
        <translation>
            <numerusform>%Ln источник</numerusform>
            <numerusform>%Ln источника</numerusform>
            <numerusform>%Ln источников</numerusform>
        </translation>
    </message>
    <message>
        <source>Search all logs and files</source>
        <translation>Поиск по всем логам и файлам</translation>
    </message>
    <message>
        <source>Logs and files by node and component</source>
        <translation>Логи и файлы по узлам и компонентам</translation>
    </message>
    <message>
        <source>No logs collected</source>
        <translation>Логи не собраны</translation>
    </message>
    <message>
        <source>Logs, files and command output appear here after collection.</source>
        <translation>После сбора здесь появятся логи, файлы и вывод команд.</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>Поиск…</translation>
    </message>
    <message>
        <source>Press Esc to cancel</source>
        <translation>Esc — отменить</translation>
    </message>
</context>
<context>
    <name>gordian::ui::MainWindow</name>
    <message>
        <source>Report saved to %1.</source>
        <translation>Отчёт сохранён в %1.</translation>
    </message>
    <message>
        <source>Gordian</source>
        <translation>Gordian</translation>
    </message>
    <message>
        <source>This demo is a recording, so Gordian does not connect to its nodes.</source>
        <translation>Это демозапись, поэтому Gordian не подключается к её узлам.</translation>
    </message>
    <message>
        <source>The knowledge pack in %1 is not approved, so its commands do not run.</source>
        <translation>Пакет знаний в %1 не одобрен, поэтому его команды не выполняются.</translation>
    </message>
    <message>
        <source>Review</source>
        <translation>Просмотреть</translation>
    </message>
    <message>
        <source>Case %1</source>
        <translation>Диагностика от %1</translation>
    </message>
    <message>
        <source>Gordian will exit after the current step. Close the window again to exit now.</source>
        <translation>Gordian закроется после текущего шага. Чтобы выйти сразу, закройте окно ещё раз.</translation>
    </message>
    <message>
        <source>A fix is in progress. Wait for it to finish, or stop it first.</source>
        <translation>Выполняется исправление. Дождитесь завершения или остановите его.</translation>
    </message>
    <message>
        <source>An AI assistant proposes a change.</source>
        <translation>ИИ-ассистент предлагает изменение.</translation>
    </message>
    <message>
        <source>Show the proposal</source>
        <translation>Показать предложение</translation>
    </message>
</context>
<context>
    <name>gordian::ui::MaintenanceActions</name>
    <message>
        <source>%1: connect to a control plane node, or open a saved cluster. Maintenance opens after the diagnosis.</source>
        <translation>%1: подключитесь к узлу control plane или откройте сохранённый кластер. После диагностики откроется «Обслуживание».</translation>
    </message>
    <message>
        <source>Calendar saved to %1.</source>
        <translation>Календарь сохранён в %1.</translation>
    </message>
    <message>
        <source>Export calendar</source>
        <translation>В календарь</translation>
    </message>
</context>
<context>
    <name>gordian::ui::MaintenanceFormatter</name>
    <message>
        <source>Upgrade check</source>
        <translation>Обновление</translation>
    </message>
    <message>
        <source>Reboot check</source>
        <translation>Перезагрузка</translation>
    </message>
    <message>
        <source>Show diagnosis</source>
        <translation>Показать диагноз</translation>
    </message>
    <message>
        <source>Nothing is due</source>
        <translation>Срочных работ нет</translation>
    </message>
    <message>
        <source>Review recovery</source>
        <translation>План восстановления</translation>
    </message>
    <message>
        <source>Certificates</source>
        <translation>Сертификаты</translation>
    </message>
    <message>
        <source>Review renewal</source>
        <translation>План обновления</translation>
    </message>
    <message>
        <source>Show blockers</source>
        <translation>Показать препятствия</translation>
    </message>
    <message>
        <source>Take snapshot…</source>
        <translation>Создать снимок…</translation>
    </message>
    <message>
        <source>Each node</source>
        <translation>Каждый узел</translation>
    </message>
    <message>
        <source>To %1</source>
        <translation>До %1</translation>
    </message>
    <message>
        <source>Within %1</source>
        <translation>В пределах %1</translation>
    </message>
    <message>
        <source>Check</source>
        <translation>Проверить</translation>
    </message>
    <message>
        <source>Outdated: check again</source>
        <translation>Устарело: проверьте снова</translation>
    </message>
    <message>
        <source>Not checked yet</source>
        <translation>Ещё не проверялось</translation>
    </message>
    <message>
        <source>The Kubernetes version is unknown.</source>
        <translation>Версия Kubernetes неизвестна.</translation>
    </message>
    <message>
        <source>Finds what an upgrade would break or overwrite. It changes nothing.</source>
        <translation>Находит, что обновление сломает или перезапишет. Ничего не изменяет.</translation>
    </message>
    <message>
        <source>Finds what would not come back after a reboot. It changes nothing.</source>
        <translation>Находит, что не запустится после перезагрузки. Ничего не изменяет.</translation>
    </message>
    <message>
        <source>What a reboot would change</source>
        <translation>Что изменит перезагрузка</translation>
    </message>
    <message>
        <source>Review…</source>
        <translation>План…</translation>
    </message>
    <message numerus="yes">
        <source>%n more item(s)</source>
        <translation>
            <numerusform>Ещё %n пункт</numerusform>
            <numerusform>Ещё %n пункта</numerusform>
            <numerusform>Ещё %n пунктов</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n check(s) passed</source>
        <translation>
            <numerusform>%n проверка пройдена</numerusform>
            <numerusform>%n проверки пройдены</numerusform>
            <numerusform>%n проверок пройдено</numerusform>
        </translation>
    </message>
    <message>
        <source>expired</source>
        <translation>срок истёк</translation>
    </message>
    <message numerus="yes">
        <source>%n day(s) left</source>
        <translation>
            <numerusform>остался %n день</numerusform>
            <numerusform>осталось %n дня</numerusform>
            <numerusform>осталось %n дней</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n year(s) left</source>
        <translation>
            <numerusform>остался %n год</numerusform>
            <numerusform>осталось %n года</numerusform>
            <numerusform>осталось %n лет</numerusform>
        </translation>
    </message>
    <message>
        <source>Could not check</source>
        <translation>Не удалось проверить</translation>
    </message>
    <message>
        <source>No certificates were read.</source>
        <translation>Сертификаты не прочитаны.</translation>
    </message>
    <message>
        <source>Export calendar</source>
        <translation>В календарь</translation>
    </message>
    <message>
        <source>Earliest on the checked nodes, on disk and as served</source>
        <translation>Ближайший срок на проверенных узлах, на диске и в работе</translation>
    </message>
    <message>
        <source>MMM d, yyyy</source>
        <translation>dd.MM.yyyy</translation>
    </message>
    <message>
        <source>No etcd node was searched. That needs root privileges.</source>
        <translation>Поиск на узлах etcd не выполнялся. Для него нужны права root.</translation>
    </message>
    <message>
        <source>No etcd snapshot found on the nodes</source>
        <translation>Снимки etcd на узлах не найдены</translation>
    </message>
    <message>
        <source>Searched: %1</source>
        <translation>Просмотрены: %1</translation>
    </message>
    <message>
        <source>The latest snapshot is less than a day old</source>
        <translation>Последнему снимку меньше суток</translation>
    </message>
    <message numerus="yes">
        <source>The latest snapshot is %n day(s) old</source>
        <translation>
            <numerusform>Последнему снимку %n день</numerusform>
            <numerusform>Последнему снимку %n дня</numerusform>
            <numerusform>Последнему снимку %n дней</numerusform>
        </translation>
    </message>
    <message>
        <source>Database: %1 of the %2 quota</source>
        <translation>База данных: %1 при квоте %2</translation>
    </message>
    <message>
        <source>Checksum valid</source>
        <translation>Сумма верна</translation>
    </message>
    <message>
        <source>Download…</source>
        <translation>Скачать…</translation>
    </message>
    <message>
        <source>Restore…</source>
        <translation>Восстановить…</translation>
    </message>
    <message>
        <source>etcd snapshots</source>
        <translation>Снимки etcd</translation>
    </message>
    <message>
        <source>Off</source>
        <translation>Проверки выключены</translation>
    </message>
    <message>
        <source>Only a saved cluster can be checked on a schedule.</source>
        <translation>По расписанию можно проверять только сохранённый кластер.</translation>
    </message>
    <message>
        <source>They keep the baseline fresh, and report each new finding once.</source>
        <translation>Они обновляют эталон и один раз сообщают о каждой новой находке.</translation>
    </message>
    <message>
        <source>Every %1, while Gordian is open or in the tray</source>
        <translation>Раз в %1, пока Gordian открыт или свёрнут в трей</translation>
    </message>
    <message>
        <source>Last check: %1</source>
        <translation>Последняя проверка: %1</translation>
    </message>
    <message>
        <source>A scheduled check was missed</source>
        <translation>Проверка по расписанию пропущена</translation>
    </message>
    <message>
        <source>Scheduled checks</source>
        <translation>Расписание</translation>
    </message>
    <message>
        <source>Save cluster…</source>
        <translation>Сохранить кластер…</translation>
    </message>
    <message>
        <source>Schedule…</source>
        <translation>Настроить…</translation>
    </message>
    <message>
        <source>Silenced until %1</source>
        <translation>Заглушено до %1</translation>
    </message>
    <message>
        <source>Unsilence</source>
        <translation>Вернуть</translation>
    </message>
    <message>
        <source>Silence a finding…</source>
        <translation>Заглушить находку…</translation>
    </message>
    <message>
        <source>Recommended: %1</source>
        <translation>Рекомендуется: %1</translation>
    </message>
    <message>
        <source>Not needed: %1</source>
        <translation>Не требуется: %1</translation>
    </message>
    <message>
        <source>Not needed</source>
        <translation>Не требуется</translation>
    </message>
    <message>
        <source>Needs a snapshot on an etcd node</source>
        <translation>Нужен снимок на узле etcd</translation>
    </message>
    <message>
        <source>Recoveries</source>
        <translation>Восстановление</translation>
    </message>
    <message>
        <source>%1 of %2 available</source>
        <translation>доступно %1 из %2</translation>
    </message>
    <message>
        <source>This data is more than a day old</source>
        <translation>Этим данным больше суток</translation>
    </message>
    <message>
        <source>Check again</source>
        <translation>Проверить снова</translation>
    </message>
    <message>
        <source>Nothing is due in what was checked</source>
        <translation>В проверенной части срочных работ нет</translation>
    </message>
    <message>
        <source>Could not check: %1</source>
        <translation>Не удалось проверить: %1</translation>
    </message>
    <message>
        <source>some nodes or components</source>
        <translation>часть узлов или компонентов</translation>
    </message>
    <message>
        <source>certificates</source>
        <translation>сертификаты</translation>
    </message>
    <message>
        <source>parts of a preflight check</source>
        <translation>часть предварительной проверки</translation>
    </message>
    <message>
        <source>Current state: %1</source>
        <translation>Сейчас: %1</translation>
    </message>
    <message>
        <source>%1: No-go</source>
        <translation>%1: нельзя</translation>
    </message>
    <message>
        <source>%1: Warnings</source>
        <translation>%1: есть предупреждения</translation>
    </message>
    <message>
        <source>%1: Could not check</source>
        <translation>%1: не удалось проверить</translation>
    </message>
    <message>
        <source>%1: No findings</source>
        <translation>%1: замечаний нет</translation>
    </message>
    <message>
        <source>Upload…</source>
        <translation>Загрузить на узел…</translation>
    </message>
    <message>
        <source>Copy of %1</source>
        <translation>Копия от %1</translation>
    </message>
    <message>
        <source>This computer</source>
        <translation>Этот компьютер</translation>
    </message>
    <message>
        <source>No copy on this computer</source>
        <translation>На этом компьютере нет копии</translation>
    </message>
    <message>
        <source>A snapshot is lost with its node.</source>
        <translation>Снимок пропадёт вместе с узлом.</translation>
    </message>
    <message>
        <source>Notifies on new failures</source>
        <translation>Уведомляет о новых сбоях</translation>
    </message>
    <message>
        <source>Notifies on new failures and warnings</source>
        <translation>Уведомляет о новых сбоях и предупреждениях</translation>
    </message>
    <message>
        <source>On the desktop and through a webhook</source>
        <translation>На рабочем столе и через вебхук</translation>
    </message>
    <message>
        <source>On the desktop</source>
        <translation>На рабочем столе</translation>
    </message>
    <message>
        <source>They need a connection to real nodes</source>
        <translation>Нужно подключение к реальным узлам</translation>
    </message>
    <message>
        <source>The age of the snapshots is unknown</source>
        <translation>Возраст снимков неизвестен</translation>
    </message>
    <message>
        <source>Uploaded snapshot</source>
        <translation>Загруженный снимок</translation>
    </message>
    <message>
        <source>They were uploaded, or are dated in the future.</source>
        <translation>Они загружены с другого компьютера или датированы будущим временем.</translation>
    </message>
</context>
<context>
    <name>gordian::ui::MaintenancePage</name>
    <message>
        <source>Maintenance</source>
        <translation>Обслуживание</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Назад</translation>
    </message>
    <message>
        <source>Export report</source>
        <translation>Экспорт отчёта</translation>
    </message>
</context>
<context>
    <name>gordian::ui::MatchList</name>
    <message numerus="yes">
        <source>%Ln matching line(s)</source>
        <translation>
            <numerusform>Найдена %Ln строка</numerusform>
            <numerusform>Найдено %Ln строки</numerusform>
            <numerusform>Найдено %Ln строк</numerusform>
        </translation>
    </message>
    <message>
        <source>No matches</source>
        <translation>Совпадений нет</translation>
    </message>
    <message numerus="yes">
        <source>in %Ln source(s)</source>
        <translation>
            <numerusform>в %Ln источнике</numerusform>
            <numerusform>в %Ln источниках</numerusform>
            <numerusform>в %Ln источниках</numerusform>
        </translation>
    </message>
    <message>
        <source>Only the last %1 matches of each source are listed. Refine the search to see earlier ones.</source>
        <translation>Показаны только последние %1 совпадений в каждом источнике. Уточните запрос.</translation>
    </message>
    <message>
        <source>Only collected data is searched. The logs on the nodes can contain more.</source>
        <translation>Поиск идёт только по собранным данным. Логи на узлах могут быть полнее.</translation>
    </message>
    <message>
        <source>Search results</source>
        <translation>Результаты поиска</translation>
    </message>
</context>
<context>
    <name>gordian::ui::MessageBar</name>
    <message>
        <source>Close</source>
        <translation>Закрыть</translation>
    </message>
    <message>
        <source>Close this message</source>
        <translation>Закрыть сообщение</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Готово</translation>
    </message>
    <message>
        <source>Notice</source>
        <translation>Уведомление</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Ошибка</translation>
    </message>
</context>
<context>
    <name>gordian::ui::ModelForm</name>
    <message>
        <source>Timeout in seconds</source>
        <translation>Тайм-аут в секундах</translation>
    </message>
    <message>
        <source>Maximum tool calls</source>
        <translation>Максимум вызовов инструментов</translation>
    </message>
    <message>
        <source>Empty: the saved key, if any</source>
        <translation>Пусто: сохранённый ключ, если есть</translation>
    </message>
    <message>
        <source>API key (saved in the keyring)</source>
        <translation>Ключ API (хранится в связке ключей)</translation>
    </message>
    <message>
        <source>Model</source>
        <translation>Модель</translation>
    </message>
    <message>
        <source>Endpoint (OpenAI-compatible)</source>
        <translation>Адрес (совместимый с OpenAI)</translation>
    </message>
    <message>
        <source>List models</source>
        <translation>Получить список моделей</translation>
    </message>
    <message>
        <source>Other</source>
        <translation>Другой</translation>
    </message>
    <message>
        <source>Choose a server</source>
        <translation>Выберите сервер</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>Сервер</translation>
    </message>
    <message>
        <source>Connecting…</source>
        <translation>Подключение…</translation>
    </message>
    <message>
        <source>Models on the server: %1</source>
        <translation>Моделей на сервере: %1</translation>
    </message>
</context>
<context>
    <name>gordian::ui::NetworkPage</name>
    <message>
        <source>Network</source>
        <translation>Сеть</translation>
    </message>
    <message>
        <source>How to fix</source>
        <translation>Как исправить</translation>
    </message>
    <message>
        <source>Review fix</source>
        <translation>К исправлению</translation>
    </message>
    <message>
        <source>Test again</source>
        <translation>Повторить тесты</translation>
    </message>
    <message>
        <source>To run them, connect to the nodes of a live cluster.</source>
        <translation>Чтобы запустить их, подключитесь к узлам работающего кластера.</translation>
    </message>
    <message>
        <source>Collecting…</source>
        <translation>Идёт сбор…</translation>
    </message>
    <message>
        <source>The pod network has not been tested</source>
        <translation>Сеть подов не тестировалась</translation>
    </message>
    <message>
        <source>Run network tests</source>
        <translation>Запустить тесты сети</translation>
    </message>
    <message>
        <source>Confirmed</source>
        <translation>Подтверждена</translation>
    </message>
    <message>
        <source>The tests send a few TCP, UDP and ICMP packets from the nodes and their existing pods to other nodes and pods, the API server, cluster DNS and the configured resolvers. Nothing is deployed or changed. They require root, and a security monitor may report the use of nsenter.</source>
        <translation>Тесты отправляют несколько пакетов TCP, UDP и ICMP с узлов и из существующих подов к другим узлам и подам, API-серверу, DNS кластера и настроенным DNS-серверам. Ничего не развёртывается и не изменяется. Нужны права root; система мониторинга безопасности может сообщить о запуске nsenter.</translation>
    </message>
    <message>
        <source>The tests are turned off under SSH options on the Connect page.</source>
        <translation>Тесты отключены в параметрах SSH на странице подключения.</translation>
    </message>
</context>
<context>
    <name>gordian::ui::NodeActions</name>
    <message>
        <source>Show &amp;findings</source>
        <translation>Показать &amp;результаты</translation>
    </message>
    <message>
        <source>&amp;Diagnose node</source>
        <translation>Запустить &amp;диагностику</translation>
    </message>
    <message>
        <source>Re&amp;try</source>
        <translation>Пов&amp;торить</translation>
    </message>
    <message>
        <source>&amp;Diagnose again</source>
        <translation>Повторить &amp;диагностику</translation>
    </message>
    <message>
        <source>&amp;Copy address</source>
        <translation>&amp;Копировать адрес</translation>
    </message>
    <message>
        <source>Edit user or &amp;address…</source>
        <translation>&amp;Изменить пользователя или адрес…</translation>
    </message>
    <message>
        <source>&amp;Remove from case</source>
        <translation>&amp;Убрать из диагностики</translation>
    </message>
    <message>
        <source>&amp;Open terminal</source>
        <translation>&amp;Открыть терминал</translation>
    </message>
</context>
<context>
    <name>gordian::ui::NodeDelegate</name>
    <message>
        <source>Retry</source>
        <translation>Повторить</translation>
    </message>
</context>
<context>
    <name>gordian::ui::NodeDetail</name>
    <message>
        <source>Save log…</source>
        <translation>Сохранить лог…</translation>
    </message>
    <message>
        <source>Save the connection log</source>
        <translation>Сохранить лог подключения</translation>
    </message>
    <message>
        <source>These settings were ignored because they are allowed only in your own SSH config: %1. Add the ones you trust to ~/.ssh/config.</source>
        <translation>Пропущены параметры, допустимые только в вашей собственной конфигурации SSH: %1. Добавьте те, которым доверяете, в ~/.ssh/config.</translation>
    </message>
    <message>
        <source>known:   %1 %2
offered: %3 %4
file:    %5, line %6</source>
        <translation>известен: %1 %2
получен:  %3 %4
файл:     %5, строка %6</translation>
    </message>
    <message>
        <source>authenticated with %1, RTT %2</source>
        <translation>аутентификация: %1, RTT %2</translation>
    </message>
    <message>
        <source>Some commands require root. Enter your sudo password, or ask the node&apos;s administrator to add these sudoers lines:</source>
        <translation>Для части команд нужен root. Введите пароль sudo или попросите администратора узла добавить в sudoers эти строки:</translation>
    </message>
    <message>
        <source>&amp;Use sudo…</source>
        <translation>Через s&amp;udo…</translation>
    </message>
    <message>
        <source>Prompt for the sudo password and collect data again</source>
        <translation>Запросить пароль sudo и повторить сбор данных</translation>
    </message>
    <message>
        <source>Re&amp;try</source>
        <translation>Пов&amp;торить</translation>
    </message>
    <message>
        <source>Retry this node</source>
        <translation>Повторить для этого узла</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Убрать</translation>
    </message>
    <message>
        <source>Remove this node from the case</source>
        <translation>Убрать этот узел из диагностики</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Копировать</translation>
    </message>
    <message>
        <source>Copy node details</source>
        <translation>Копировать сведения об узле</translation>
    </message>
    <message>
        <source>Last login as %1</source>
        <translation>Последний вход: %1</translation>
    </message>
    <message>
        <source>Last login as %1, %2</source>
        <translation>Последний вход: %1, %2</translation>
    </message>
    <message>
        <source>Last login: %1</source>
        <translation>Последний вход: %1</translation>
    </message>
    <message>
        <source>Edit…</source>
        <translation>Изменить…</translation>
    </message>
    <message>
        <source>Edit user, address, key or jump hosts</source>
        <translation>Изменить пользователя, адрес, ключ или jump-хосты</translation>
    </message>
    <message>
        <source>Connection details</source>
        <translation>Параметры подключения</translation>
    </message>
    <message>
        <source>&amp;Run and connect</source>
        <translation>Выполнить и подкл&amp;ючиться</translation>
    </message>
    <message>
        <source>Run this command locally and connect through it</source>
        <translation>Выполнить эту команду локально и подключиться через неё</translation>
    </message>
</context>
<context>
    <name>gordian::ui::NodeEditor</name>
    <message>
        <source>Invalid address. Use host or host:port.</source>
        <translation>Неверный адрес. Формат: host или host:port.</translation>
    </message>
    <message>
        <source>Invalid username.</source>
        <translation>Недопустимое имя пользователя.</translation>
    </message>
    <message>
        <source>Enter jump hosts as [user@]host[:port], separated by commas.</source>
        <translation>Укажите jump-хосты через запятую в формате [user@]host[:port].</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>По&amp;льзователь</translation>
    </message>
    <message>
        <source>A&amp;ddress</source>
        <translation>&amp;Адрес</translation>
    </message>
    <message>
        <source>&amp;Key file</source>
        <translation>Файл &amp;ключа</translation>
    </message>
    <message>
        <source>&amp;Jump hosts</source>
        <translation>&amp;Jump-хосты</translation>
    </message>
    <message>
        <source>from ssh config</source>
        <translation>из ssh config</translation>
    </message>
    <message>
        <source>&amp;Save and connect</source>
        <translation>Со&amp;хранить и подключиться</translation>
    </message>
    <message>
        <source>Connect with these settings</source>
        <translation>Подключиться с этими параметрами</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Назад</translation>
    </message>
    <message>
        <source>Back without saving</source>
        <translation>Назад без сохранения</translation>
    </message>
</context>
<context>
    <name>gordian::ui::NodeOperations</name>
    <message>
        <source>Stopped following the log: %1 is unreachable.</source>
        <translation>Обновление лога остановлено: узел %1 недоступен.</translation>
    </message>
    <message>
        <source>Stopped following the log: %1 requires interactive login. Collect data again and respond to the login prompt.</source>
        <translation>Обновление лога остановлено: %1 требует интерактивного входа. Повторите сбор данных и ответьте на запрос при входе.</translation>
    </message>
    <message>
        <source>Gordian stopped following the log to limit load on %1. Click Follow to resume.</source>
        <translation>Обновление лога остановлено автоматически, чтобы не нагружать %1. Для продолжения нажмите «Следить».</translation>
    </message>
    <message>
        <source>The demo node is a recording and has no terminal. On a real node, this opens an SSH session.</source>
        <translation>Демо-узел — это запись, терминала у него нет. Для реального узла откроется SSH-сеанс.</translation>
    </message>
    <message>
        <source>%1 was imported from a file and has no connection details.</source>
        <translation>Узел %1 загружен из файла, параметры подключения неизвестны.</translation>
    </message>
    <message>
        <source>Cannot open a terminal on %1: a name in its connection settings cannot be passed to ssh safely.</source>
        <translation>Не удалось открыть терминал на %1: одно из имён в параметрах подключения нельзя безопасно передать ssh.</translation>
    </message>
    <message>
        <source>No terminal found. Set the TERMINAL environment variable.</source>
        <translation>Терминал не найден. Задайте переменную окружения TERMINAL.</translation>
    </message>
    <message>
        <source>Could not open a terminal with ssh. Command copied to the clipboard: %1</source>
        <translation>Не удалось открыть терминал с ssh. Команда скопирована в буфер обмена: %1</translation>
    </message>
    <message>
        <source>A fix is in progress. Wait for it to finish.</source>
        <translation>Выполняется исправление. Дождитесь завершения.</translation>
    </message>
    <message>
        <source>Cannot restart %1: it is not a service or static pod on %2.</source>
        <translation>Нельзя перезапустить %1: на %2 нет такой службы или статического пода.</translation>
    </message>
    <message>
        <source>Restart of %1 requested</source>
        <translation>Запрошен перезапуск %1</translation>
    </message>
    <message>
        <source>Restart %1 and watch</source>
        <translation>Перезапустить %1 и наблюдать</translation>
    </message>
    <message>
        <source>No files are changed. If the component does not come up, it is restarted once more. The node is then watched until healthy.</source>
        <translation>Файлы не изменяются. Если компонент не запустится, он будет перезапущен ещё раз. Затем Gordian наблюдает за узлом до восстановления.</translation>
    </message>
    <message>
        <source>Restart %1.</source>
        <translation>Перезапустить %1.</translation>
    </message>
    <message>
        <source>%1 is running</source>
        <translation>%1 работает</translation>
    </message>
    <message>
        <source>%1 is healthy: two consecutive checks passed.</source>
        <translation>Узел %1 исправен: пройдены две проверки подряд.</translation>
    </message>
    <message numerus="yes">
        <source>The watched issues on %1 are resolved. Remaining: %n pre-existing issue(s).</source>
        <translation>
            <numerusform>Отслеживаемые проблемы на %1 устранены. Осталась %n прежняя проблема.</numerusform>
            <numerusform>Отслеживаемые проблемы на %1 устранены. Остались %n прежние проблемы.</numerusform>
            <numerusform>Отслеживаемые проблемы на %1 устранены. Осталось %n прежних проблем.</numerusform>
        </translation>
    </message>
    <message>
        <source>Stopped watching %1: the node is still not responding after %2 minutes.</source>
        <translation>Наблюдение за %1 остановлено: прошло %2 мин, а узел не отвечает.</translation>
    </message>
    <message>
        <source>Stopped watching %1: could not diagnose the node. See the Connect page for details.</source>
        <translation>Наблюдение за %1 остановлено: диагностика не удалась. Причина — в разделе «Подключение».</translation>
    </message>
    <message>
        <source>Stopped watching %1: still unhealthy after %2 minutes. See Diagnosis.</source>
        <translation>Наблюдение за %1 остановлено: через %2 мин узел всё ещё неисправен. См. страницу «Диагностика».</translation>
    </message>
    <message>
        <source>The automated fix cannot be applied now. %1</source>
        <translation>Автоматическое исправление сейчас применить нельзя. %1</translation>
    </message>
    <message>
        <source>Running the command…</source>
        <translation>Команда выполняется…</translation>
    </message>
    <message>
        <source>The node requires interactive login. Run the command in a terminal.</source>
        <translation>Узел требует интерактивного входа. Выполните команду в терминале.</translation>
    </message>
    <message>
        <source>Could not run the command: the node did not respond.</source>
        <translation>Не удалось выполнить команду: узел не ответил.</translation>
    </message>
</context>
<context>
    <name>gordian::ui::NodePopup</name>
    <message>
        <source>Node health</source>
        <translation>Состояние узлов</translation>
    </message>
    <message>
        <source>Right-click a node for more actions</source>
        <translation>Другие действия — в контекстном меню узла</translation>
    </message>
</context>
<context>
    <name>gordian::ui::NodesPanel</name>
    <message numerus="yes">
        <source>%n node(s)</source>
        <translation>
            <numerusform>%n узел</numerusform>
            <numerusform>%n узла</numerusform>
            <numerusform>%n узлов</numerusform>
        </translation>
    </message>
    <message>
        <source>Node status</source>
        <translation>Статус узлов</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>&amp;Остановить</translation>
    </message>
    <message>
        <source>Stop and keep collected data</source>
        <translation>Остановить, сохранив собранные данные</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Collect again from %n node(s)</source>
        <translation>
            <numerusform>Повторить с&amp;бор с %n узла</numerusform>
            <numerusform>Повторить с&amp;бор с %n узлов</numerusform>
            <numerusform>Повторить с&amp;бор с %n узлов</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Connect to %n node(s) and collect</source>
        <translation>
            <numerusform>Подключиться к %n узлу и начать с&amp;бор</numerusform>
            <numerusform>Подключиться к %n узлам и начать с&amp;бор</numerusform>
            <numerusform>Подключиться к %n узлам и начать с&amp;бор</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::OpinionDialog</name>
    <message>
        <source>The model calls %1</source>
        <translation>Модель вызывает %1</translation>
    </message>
    <message>
        <source>This text and the results of the tool calls will be sent to %1 at %2.</source>
        <translation>Этот текст и результаты вызовов инструментов получит модель %1 на %2.</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Настройки</translation>
    </message>
    <message>
        <source>Follow-up question</source>
        <translation>Уточняющий вопрос</translation>
    </message>
    <message>
        <source>Waiting for the model…</source>
        <translation>Ожидание ответа модели…</translation>
    </message>
    <message>
        <source>Preparing…</source>
        <translation>Подготовка…</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Закрыть</translation>
    </message>
    <message>
        <source>Data sent to the model</source>
        <translation>Данные, отправляемые модели</translation>
    </message>
    <message>
        <source>Share application logs and ConfigMaps</source>
        <translation>Открыть логи и ConfigMap приложений</translation>
    </message>
    <message>
        <source>What you observe (optional)</source>
        <translation>Что вы наблюдаете (необязательно)</translation>
    </message>
    <message>
        <source>Second opinion</source>
        <translation>Второе мнение</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Остановить</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>Отправить</translation>
    </message>
    <message>
        <source>Anonymize names and addresses</source>
        <translation>Скрыть имена и адреса</translation>
    </message>
</context>
<context>
    <name>gordian::ui::OpinionPanel</name>
    <message>
        <source>Copy for an assistant</source>
        <translation>Копировать для ИИ</translation>
    </message>
    <message>
        <source>Answer of the model</source>
        <translation>Ответ модели</translation>
    </message>
    <message>
        <source>Found in the evidence</source>
        <translation>Есть в собранных данных</translation>
    </message>
    <message>
        <source>Not in the evidence, possibly invented</source>
        <translation>Нет в данных, возможно, выдумано</translation>
    </message>
    <message>
        <source>Second opinion</source>
        <translation>Второе мнение</translation>
    </message>
    <message>
        <source>Not verified</source>
        <translation>Не проверено</translation>
    </message>
    <message>
        <source>Ask a follow-up question</source>
        <translation>Уточняющий вопрос</translation>
    </message>
    <message>
        <source>Send…</source>
        <translation>Отправить…</translation>
    </message>
    <message>
        <source>Ask…</source>
        <translation>Спросить…</translation>
    </message>
    <message>
        <source>Set up…</source>
        <translation>Настроить…</translation>
    </message>
</context>
<context>
    <name>gordian::ui::OptionFields</name>
    <message>
        <source>&amp;Browse…</source>
        <translation>&amp;Обзор…</translation>
    </message>
    <message>
        <source>Optional</source>
        <translation>Необязательно</translation>
    </message>
</context>
<context>
    <name>gordian::ui::OtherSourcesPanel</name>
    <message>
        <source>&amp;Paste logs</source>
        <translation>&amp;Вставить логи</translation>
    </message>
    <message>
        <source>crictl, journalctl, a ticket or a forum post</source>
        <translation>crictl, journalctl, тикет или сообщение с форума</translation>
    </message>
    <message>
        <source>Ope&amp;n bundle</source>
        <translation>&amp;Открыть архив</translation>
    </message>
    <message>
        <source>Saved case, sos report or support bundle</source>
        <translation>Файл диагностики, sos report или support bundle</translation>
    </message>
    <message>
        <source>&amp;Try the demo</source>
        <translation>Попробовать &amp;демо</translation>
    </message>
    <message>
        <source>&amp;Maintenance</source>
        <translation>О&amp;бслуживание</translation>
    </message>
    <message>
        <source>Upgrade check, snapshots, recovery</source>
        <translation>Обновление, снимки, восстановление</translation>
    </message>
    <message>
        <source>Recordings of common incidents</source>
        <translation>Записи типичных сбоев</translation>
    </message>
</context>
<context>
    <name>gordian::ui::OverviewHeader</name>
    <message>
        <source>Demo recording</source>
        <translation>Демозапись</translation>
    </message>
    <message>
        <source>Export report</source>
        <translation>Экспорт отчёта</translation>
    </message>
</context>
<context>
    <name>gordian::ui::OverviewPage</name>
    <message>
        <source>Overview</source>
        <translation>Обзор</translation>
    </message>
    <message>
        <source>of the %1 database quota</source>
        <translation>из квоты базы данных %1</translation>
    </message>
    <message>
        <source>Between nodes</source>
        <translation>По узлам</translation>
    </message>
    <message>
        <source>Since last check</source>
        <translation>С прошлой проверки</translation>
    </message>
    <message>
        <source>Hide identical settings</source>
        <translation>Скрыть одинаковые настройки</translation>
    </message>
    <message numerus="yes">
        <source>Show %n identical setting(s)</source>
        <translation>
            <numerusform>Показать %n одинаковую настройку</numerusform>
            <numerusform>Показать %n одинаковые настройки</numerusform>
            <numerusform>Показать %n одинаковых настроек</numerusform>
        </translation>
    </message>
    <message>
        <source>Compared with %1</source>
        <translation>В сравнении с %1</translation>
    </message>
    <message>
        <source>Snapshots</source>
        <translation>Снимки</translation>
    </message>
    <message>
        <source>Renewal</source>
        <translation>Обновление</translation>
    </message>
</context>
<context>
    <name>gordian::ui::PaintedButton</name>
    <message>
        <source>Copy</source>
        <translation>Копировать</translation>
    </message>
</context>
<context>
    <name>gordian::ui::PastePanel</name>
    <message>
        <source>Paste output or logs</source>
        <translation>Вставьте вывод или логи</translation>
    </message>
    <message>
        <source>Any mix of crictl, journalctl or kubectl output, logs and YAML, or an entire forum post. Formats are detected automatically.</source>
        <translation>Вывод crictl, journalctl или kubectl, логи и YAML в любом порядке либо сообщение с форума целиком. Формат определяется автоматически.</translation>
    </message>
    <message>
        <source>Text to analyze</source>
        <translation>Текст для анализа</translation>
    </message>
    <message>
        <source>Analy&amp;ze</source>
        <translation>Анали&amp;зировать</translation>
    </message>
    <message>
        <source>Analyze the pasted text</source>
        <translation>Анализировать вставленный текст</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Назад</translation>
    </message>
    <message>
        <source>Back without analyzing</source>
        <translation>Назад без анализа</translation>
    </message>
</context>
<context>
    <name>gordian::ui::PastedTextView</name>
    <message>
        <source>Analyze</source>
        <translation>Анализировать</translation>
    </message>
    <message>
        <source>Diagnosis</source>
        <translation>Диагностика</translation>
    </message>
    <message>
        <source>Pasted text</source>
        <translation>Вставленный текст</translation>
    </message>
    <message numerus="yes">
        <source>%n line(s)</source>
        <translation>
            <numerusform>%n строка</numerusform>
            <numerusform>%n строки</numerusform>
            <numerusform>%n строк</numerusform>
        </translation>
    </message>
    <message>
        <source>Add text</source>
        <translation>Добавить текст</translation>
    </message>
    <message>
        <source>Dependencies</source>
        <translation>Зависимости</translation>
    </message>
    <message>
        <source>Inferred from the text</source>
        <translation>Определены по тексту</translation>
    </message>
    <message>
        <source>Show graph</source>
        <translation>Показать граф</translation>
    </message>
    <message>
        <source>Fix</source>
        <translation>Исправление</translation>
    </message>
    <message>
        <source>Fix, if confirmed</source>
        <translation>Исправление, если подтвердится</translation>
    </message>
    <message numerus="yes">
        <source>%n step(s) in total</source>
        <translation>
            <numerusform>всего %n шаг</numerusform>
            <numerusform>всего %n шага</numerusform>
            <numerusform>всего %n шагов</numerusform>
        </translation>
    </message>
    <message>
        <source>Other issues</source>
        <translation>Другие проблемы</translation>
    </message>
    <message>
        <source>Run this command</source>
        <translation>Выполните команду</translation>
    </message>
    <message>
        <source>read-only</source>
        <translation>только чтение</translation>
    </message>
    <message>
        <source>Connect instead</source>
        <translation>Подключиться к узлу</translation>
    </message>
    <message>
        <source>It printed nothing</source>
        <translation>Вывода нет</translation>
    </message>
    <message>
        <source>Related runbooks, not a verdict</source>
        <translation>Похожие инструкции (не диагноз)</translation>
    </message>
    <message>
        <source>Paste the output</source>
        <translation>Вставьте вывод</translation>
    </message>
    <message>
        <source>Pasted output is analyzed immediately</source>
        <translation>Вывод анализируется при вставке</translation>
    </message>
    <message>
        <source>%1, or drop a file</source>
        <translation>%1 или перетащите файл</translation>
    </message>
    <message>
        <source>Run this on %1</source>
        <translation>Выполните на %1</translation>
    </message>
</context>
<context>
    <name>gordian::ui::PathPanel</name>
    <message>
        <source>Not tested</source>
        <translation>Не тестировалось</translation>
    </message>
    <message>
        <source>Reverse path</source>
        <translation>Обратный путь</translation>
    </message>
</context>
<context>
    <name>gordian::ui::PreflightPanel</name>
    <message>
        <source>Show evidence</source>
        <translation>Показать данные</translation>
    </message>
    <message>
        <source>Show passed checks</source>
        <translation>Показать пройденные проверки</translation>
    </message>
    <message>
        <source>The report lists the remaining items.</source>
        <translation>Остальные пункты перечислены в отчете.</translation>
    </message>
</context>
<context>
    <name>gordian::ui::ProposalsPanel</name>
    <message>
        <source>Proposed by an AI assistant</source>
        <translation>Предложения ИИ-ассистента</translation>
    </message>
    <message>
        <source>Nothing is changed until you apply it</source>
        <translation>Ничего не изменится, пока вы не примените предложение</translation>
    </message>
    <message>
        <source>Check this proposal with care: a log can mislead a model.</source>
        <translation>Внимательно проверьте это предложение: журнал может ввести модель в заблуждение.</translation>
    </message>
    <message>
        <source>The assistant&apos;s reason, %1:</source>
        <translation>Обоснование ассистента, %1:</translation>
    </message>
    <message>
        <source>Decline</source>
        <translation>Отклонить</translation>
    </message>
    <message>
        <source>Review…</source>
        <translation>Рассмотреть…</translation>
    </message>
</context>
<context>
    <name>gordian::ui::QuestionDialog</name>
    <message>
        <source>Cancel</source>
        <translation>Отмена</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>Предпросмотр</translation>
    </message>
</context>
<context>
    <name>gordian::ui::RecentPanel</name>
    <message>
        <source>Reopen %1</source>
        <translation>Снова открыть %1</translation>
    </message>
    <message>
        <source>&amp;Copy path</source>
        <translation>&amp;Копировать путь</translation>
    </message>
    <message>
        <source>&amp;Delete case</source>
        <translation>&amp;Удалить диагностику</translation>
    </message>
    <message>
        <source>&amp;Remove from list</source>
        <translation>&amp;Убрать из списка</translation>
    </message>
    <message>
        <source>Reconnect to %1</source>
        <translation>Снова подключиться к %1</translation>
    </message>
    <message>
        <source>Recent</source>
        <translation>Недавние</translation>
    </message>
    <message numerus="yes">
        <source>Show all %n case(s)</source>
        <translation>
            <numerusform>Показать все (%n)</numerusform>
            <numerusform>Показать все (%n)</numerusform>
            <numerusform>Показать все (%n)</numerusform>
        </translation>
    </message>
    <message>
        <source>Recent connection</source>
        <translation>Недавнее подключение</translation>
    </message>
</context>
<context>
    <name>gordian::ui::RecoveryDialog</name>
    <message>
        <source>Back up or recover</source>
        <translation>Резервное копирование и восстановление</translation>
    </message>
</context>
<context>
    <name>gordian::ui::ReportPage</name>
    <message>
        <source>Compare with an earlier case</source>
        <translation>Сравнить с прошлой проверкой</translation>
    </message>
    <message>
        <source>Nothing to report yet. Connect to a node or open a file first.</source>
        <translation>Для отчёта пока нет данных. Подключитесь к узлу или откройте файл.</translation>
    </message>
    <message>
        <source>Save report as</source>
        <translation>Сохранить отчёт как</translation>
    </message>
    <message>
        <source>Report (*.%1)</source>
        <translation>Отчёт (*.%1)</translation>
    </message>
    <message>
        <source>No report yet</source>
        <translation>Отчёта пока нет</translation>
    </message>
    <message>
        <source>The report is generated as data is collected. It contains the diagnosis, the evidence, and the commands run or skipped. Connect to a node or open a file first.</source>
        <translation>Отчёт формируется во время сбора данных. В него входят заключение, подтверждающие данные, выполненные и пропущенные команды. Подключитесь к узлу или откройте файл.</translation>
    </message>
    <message>
        <source>Go to &amp;Connect</source>
        <translation>К подкл&amp;ючению</translation>
    </message>
    <message>
        <source>Go to Connect</source>
        <translation>К подключению</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>Экспорт</translation>
    </message>
    <message>
        <source>Report language</source>
        <translation>Язык отчёта</translation>
    </message>
    <message>
        <source>Include &amp;raw data</source>
        <translation>Приложить &amp;данные</translation>
    </message>
    <message>
        <source>Include raw data in the report</source>
        <translation>Приложить исходные данные к отчёту</translation>
    </message>
    <message>
        <source>Recipients can open the report in Gordian to investigate further.</source>
        <translation>Получатель сможет открыть отчёт в Gordian и продолжить диагностику.</translation>
    </message>
    <message>
        <source>Report preview</source>
        <translation>Предпросмотр отчёта</translation>
    </message>
    <message>
        <source>Export as %1</source>
        <translation>Экспорт в %1</translation>
    </message>
    <message>
        <source>Export H&amp;TML…</source>
        <translation>&amp;Экспорт HTML…</translation>
    </message>
    <message>
        <source>&amp;PDF…</source>
        <translation>&amp;PDF…</translation>
    </message>
    <message>
        <source>&amp;Markdown…</source>
        <translation>&amp;Markdown…</translation>
    </message>
    <message>
        <source>&amp;JSON…</source>
        <translation>&amp;JSON…</translation>
    </message>
    <message>
        <source>&amp;Copy for a ticket</source>
        <translation>&amp;Копировать для тикета</translation>
    </message>
    <message>
        <source>Copy the report as Markdown for a ticket</source>
        <translation>Копировать отчёт как Markdown для тикета</translation>
    </message>
    <message>
        <source>A single file that opens offline in any browser. Detected secrets are removed. Review the report before you share it.</source>
        <translation>Один файл, открывается в любом браузере без сети. Распознанные секреты удаляются. Проверьте отчёт перед отправкой.</translation>
    </message>
    <message>
        <source>Include &amp;appendix</source>
        <translation>С подро&amp;бностями</translation>
    </message>
    <message>
        <source>Include appendix</source>
        <translation>С подробностями</translation>
    </message>
    <message>
        <source>All findings, the timeline and the commands run.</source>
        <translation>Все результаты, хронология и выполненные команды.</translation>
    </message>
    <message>
        <source>Also lists the ID and state of every node, cause and finding.</source>
        <translation>Также содержит ID и состояние каждого узла, причины и результата.</translation>
    </message>
    <message>
        <source>HTML and JSON will contain all collected logs and configuration. The preview does not show them.</source>
        <translation>В HTML и JSON попадут все собранные логи и конфигурация. В предпросмотре они не показаны.</translation>
    </message>
    <message>
        <source>A&amp;nonymize</source>
        <translation>&amp;Анонимизировать</translation>
    </message>
    <message>
        <source>Anonymize names and addresses</source>
        <translation>Анонимизировать имена и адреса</translation>
    </message>
    <message>
        <source>Replaces hostnames, domains, addresses and usernames, including in the raw data. The anonymization map stays on this computer.</source>
        <translation>Заменяет имена хостов и пользователей, домены и адреса, в том числе в приложенных данных. Таблица замен остаётся на этом компьютере.</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>Заметки</translation>
    </message>
    <message>
        <source>Your notes: who was affected, and what happens next</source>
        <translation>Ваши заметки: кого затронул сбой и что делать дальше</translation>
    </message>
    <message>
        <source>Part of your notes looks like a secret, and is exported as “withheld”. The case file keeps it as typed.</source>
        <translation>Часть заметок похожа на секрет: при экспорте она заменяется на «withheld». В файле диагностики текст хранится без изменений.</translation>
    </message>
</context>
<context>
    <name>gordian::ui::RestartBar</name>
    <message numerus="yes">
        <source>%n recorded exit(s)</source>
        <translation>
            <numerusform>Записано %n завершение</numerusform>
            <numerusform>Записано %n завершения</numerusform>
            <numerusform>Записано %n завершений</numerusform>
        </translation>
    </message>
    <message>
        <source>Bar: running · tick: exit</source>
        <translation>Полоса: работа · штрих: выход</translation>
    </message>
</context>
<context>
    <name>gordian::ui::RollbackBar</name>
    <message>
        <source>Back up or recover…</source>
        <translation>Резервная копия или восстановление…</translation>
    </message>
    <message>
        <source>Roll back a fix…</source>
        <translation>Откатить исправление…</translation>
    </message>
</context>
<context>
    <name>gordian::ui::ScheduleForm</name>
    <message>
        <source>Test</source>
        <translation>Проверить</translation>
    </message>
    <message>
        <source>New failures and warnings</source>
        <translation>Новые сбои и предупреждения</translation>
    </message>
    <message>
        <source>New failures only</source>
        <translation>Только новые сбои</translation>
    </message>
    <message>
        <source>Desktop notification</source>
        <translation>Уведомление на рабочем столе</translation>
    </message>
    <message>
        <source>Desktop notification and webhook</source>
        <translation>Уведомление на рабочем столе и вебхук</translation>
    </message>
    <message>
        <source>Slack, Mattermost or any HTTPS endpoint</source>
        <translation>Slack, Mattermost или любой адрес HTTPS</translation>
    </message>
    <message>
        <source>Interval</source>
        <translation>Интервал</translation>
    </message>
    <message>
        <source>Notify on</source>
        <translation>О чём уведомлять</translation>
    </message>
    <message>
        <source>Send to</source>
        <translation>Куда отправлять</translation>
    </message>
    <message>
        <source>Webhook URL</source>
        <translation>URL вебхука</translation>
    </message>
    <message>
        <source>Every %1</source>
        <translation>Раз в %1</translation>
    </message>
    <message>
        <source>Off</source>
        <translation>Проверки выключены</translation>
    </message>
    <message>
        <source>Every hour</source>
        <translation>Каждый час</translation>
    </message>
    <message>
        <source>Every 6 hours</source>
        <translation>Каждые 6 часов</translation>
    </message>
    <message>
        <source>Every day</source>
        <translation>Каждый день</translation>
    </message>
    <message>
        <source>This is a test notification from Gordian.</source>
        <translation>Это тестовое уведомление Gordian.</translation>
    </message>
    <message>
        <source>Sending…</source>
        <translation>Отправка…</translation>
    </message>
    <message>
        <source>The webhook accepted the message.</source>
        <translation>Вебхук принял сообщение.</translation>
    </message>
    <message>
        <source>A notification was sent to the desktop.</source>
        <translation>Уведомление отправлено на рабочий стол.</translation>
    </message>
    <message>
        <source>This desktop has no tray, so findings appear only in the window, while it is open.</source>
        <translation>На этом рабочем столе нет трея, поэтому замечания видны только в открытом окне.</translation>
    </message>
</context>
<context>
    <name>gordian::ui::ScheduledChecks</name>
    <message>
        <source>Open Gordian</source>
        <translation>Открыть Gordian</translation>
    </message>
    <message>
        <source>Quit</source>
        <translation>Выйти</translation>
    </message>
    <message>
        <source>Gordian checks the saved clusters on schedule</source>
        <translation>Gordian проверяет сохранённые кластеры по расписанию</translation>
    </message>
    <message numerus="yes">
        <source>%1 (and %n more)</source>
        <translation>
            <numerusform>%1 (и ещё %n)</numerusform>
            <numerusform>%1 (и ещё %n)</numerusform>
            <numerusform>%1 (и ещё %n)</numerusform>
        </translation>
    </message>
    <message>
        <source>New finding</source>
        <translation>Новая проблема</translation>
    </message>
</context>
<context>
    <name>gordian::ui::SearchIndex</name>
    <message>
        <source>Search known causes for “%1”</source>
        <translation>Искать «%1» в известных причинах</translation>
    </message>
    <message>
        <source>Search logs for “%1”</source>
        <translation>Искать «%1» в логах</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Узлы</translation>
    </message>
    <message>
        <source>Components</source>
        <translation>Компоненты</translation>
    </message>
    <message>
        <source>Actions</source>
        <translation>Действия</translation>
    </message>
    <message>
        <source>Checks</source>
        <translation>Проверки</translation>
    </message>
    <message>
        <source>Known causes</source>
        <translation>Известные причины</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>Логи</translation>
    </message>
</context>
<context>
    <name>gordian::ui::SearchPopup</name>
    <message>
        <source>Search nodes, components, checks, known causes, actions and logs</source>
        <translation>Поиск по узлам, компонентам, проверкам, известным причинам, действиям и логам</translation>
    </message>
    <message>
        <source>Search results</source>
        <translation>Результаты поиска</translation>
    </message>
</context>
<context>
    <name>gordian::ui::SecretPanel</name>
    <message>
        <source>Passphrase for key %1</source>
        <translation>Парольная фраза для ключа %1</translation>
    </message>
    <message>
        <source>sudo password for %1</source>
        <translation>Пароль sudo для %1</translation>
    </message>
    <message>
        <source>Prompt from %1</source>
        <translation>Запрос от %1</translation>
    </message>
    <message>
        <source>Password for %1</source>
        <translation>Пароль для %1</translation>
    </message>
    <message>
        <source>Passphrase</source>
        <translation>Парольная фраза</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Пароль</translation>
    </message>
    <message>
        <source>Authentication failed. Try again.</source>
        <translation>Ошибка аутентификации. Повторите попытку.</translation>
    </message>
    <message>
        <source>Save in s&amp;ystem keyring</source>
        <translation>&amp;Хранить в системной связке ключей</translation>
    </message>
    <message>
        <source>Save in system keyring</source>
        <translation>Хранить в системной связке ключей</translation>
    </message>
    <message>
        <source>If not saved in the keyring, the password is kept only until Gordian exits. It is never written to a file.</source>
        <translation>Если не сохранить пароль в связке ключей, он хранится только до выхода из Gordian. В файлы он не записывается.</translation>
    </message>
    <message>
        <source>&amp;Log in</source>
        <translation>Во&amp;йти</translation>
    </message>
    <message>
        <source>Log in with these credentials</source>
        <translation>Войти с этими учётными данными</translation>
    </message>
    <message>
        <source>S&amp;kip</source>
        <translation>Проп&amp;устить</translation>
    </message>
    <message>
        <source>Skip: try without these credentials</source>
        <translation>Пропустить: попробовать без этих учётных данных</translation>
    </message>
    <message>
        <source>Sa&amp;me as for %1</source>
        <translation>Тот &amp;же, что для %1</translation>
    </message>
    <message>
        <source>Send the password for %1 to this node</source>
        <translation>Отправить этому узлу пароль для %1</translation>
    </message>
</context>
<context>
    <name>gordian::ui::ShortcutsPanel</name>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>Горячие клавиши</translation>
    </message>
    <message>
        <source>Add the entered nodes</source>
        <translation>Добавить введённые узлы</translation>
    </message>
    <message>
        <source>Focused item</source>
        <translation>Элемент в фокусе</translation>
    </message>
    <message>
        <source>Press the focused button, open a node, or show evidence for a finding</source>
        <translation>Нажать выбранную кнопку, открыть узел или показать данные проверки</translation>
    </message>
    <message>
        <source>Show access keys</source>
        <translation>Показать клавиши доступа</translation>
    </message>
    <message>
        <source>Context menu</source>
        <translation>Контекстное меню</translation>
    </message>
    <message>
        <source>Nodes field</source>
        <translation>Поле ввода узлов</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>Подключение</translation>
    </message>
    <message>
        <source>New line</source>
        <translation>Новая строка</translation>
    </message>
    <message>
        <source>Graph and timeline</source>
        <translation>Граф и хронология</translation>
    </message>
    <message>
        <source>Navigate</source>
        <translation>Перемещение</translation>
    </message>
    <message>
        <source>Zoom in, zoom out, zoom to fit</source>
        <translation>Увеличить, уменьшить, показать целиком</translation>
    </message>
    <message>
        <source>Clear the selection or close the evidence panel</source>
        <translation>Снять выделение или закрыть панель данных</translation>
    </message>
</context>
<context>
    <name>gordian::ui::SourceModel</name>
    <message numerus="yes">
        <source>%Ln matching line(s)</source>
        <translation>
            <numerusform>Найдена %Ln строка</numerusform>
            <numerusform>Найдено %Ln строки</numerusform>
            <numerusform>Найдено %Ln строк</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>gordian::ui::StatusBar</name>
    <message>
        <source>Changing %1</source>
        <translation>Изменяется %1</translation>
    </message>
    <message>
        <source>Nothing is sent unless you ask</source>
        <translation>Отправка только по запросу</translation>
    </message>
    <message>
        <source>Read-only</source>
        <translation>Только чтение</translation>
    </message>
    <message>
        <source>Check again</source>
        <translation>Проверить снова</translation>
    </message>
</context>
<context>
    <name>gordian::ui::StepButton</name>
    <message>
        <source>done</source>
        <translation>готово</translation>
    </message>
</context>
<context>
    <name>gordian::ui::StepCard</name>
    <message>
        <source>Risk: %1</source>
        <translation>Риск: %1</translation>
    </message>
    <message>
        <source>Step %1: %2</source>
        <translation>Шаг %1: %2</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Выполнить</translation>
    </message>
    <message>
        <source>Run the equivalent read-only probe and show its full output, with secrets redacted</source>
        <translation>Выполнить аналогичную встроенную команду (только чтение) и показать весь вывод, скрыв секреты</translation>
    </message>
</context>
<context>
    <name>gordian::ui::StepsSidebar</name>
    <message>
        <source>After these steps, collect data again: the cause should no longer be reported.</source>
        <translation>После этих шагов повторите сбор данных: причина должна исчезнуть из результатов.</translation>
    </message>
    <message numerus="yes">
        <source>Collect again afterward: the cause and %n symptom(s) should be resolved.</source>
        <translation>
            <numerusform>Затем повторите диагностику: причина и %n симптом должны исчезнуть.</numerusform>
            <numerusform>Затем повторите диагностику: причина и %n симптома должны исчезнуть.</numerusform>
            <numerusform>Затем повторите диагностику: причина и %n симптомов должны исчезнуть.</numerusform>
        </translation>
    </message>
    <message>
        <source>Manual steps only</source>
        <translation>Только вручную</translation>
    </message>
    <message>
        <source>Gordian only shows these steps. Run them on the node yourself, in order.</source>
        <translation>Gordian только показывает шаги. Выполните их на узле самостоятельно, по порядку.</translation>
    </message>
    <message>
        <source>Checking the result</source>
        <translation>Проверка результата</translation>
    </message>
    <message>
        <source>Collect &amp;again</source>
        <translation>Повторить с&amp;бор</translation>
    </message>
    <message>
        <source>Collect data again to verify the fix</source>
        <translation>Повторить сбор данных для проверки исправления</translation>
    </message>
    <message>
        <source>Show evi&amp;dence</source>
        <translation>По&amp;дтверждения</translation>
    </message>
    <message>
        <source>Show evidence for this cause</source>
        <translation>Показать подтверждения этой причины</translation>
    </message>
    <message>
        <source>Changes require your confirmation</source>
        <translation>Изменения только с вашего согласия</translation>
    </message>
    <message>
        <source>The preview is read-only and shows every command and change. A backup is taken first. The preview marks any step that cannot be rolled back.</source>
        <translation>Предпросмотр ничего не меняет и показывает все команды и изменения. Сначала создаётся резервная копия. Шаги, которые нельзя откатить, отмечены в предпросмотре.</translation>
    </message>
    <message>
        <source>This data is from text or a file. After these steps, paste new output or add a node to collect from.</source>
        <translation>Данные взяты из текста или файла. После этих шагов вставьте новый вывод или добавьте узел для сбора данных.</translation>
    </message>
    <message>
        <source>&amp;Add a node</source>
        <translation>Добавить &amp;узел</translation>
    </message>
    <message>
        <source>Add a node to verify the fix</source>
        <translation>Добавить узел, чтобы проверить исправление</translation>
    </message>
</context>
<context>
    <name>gordian::ui::TestGridView</name>
    <message>
        <source>Not tested</source>
        <translation>Не тестировалось</translation>
    </message>
</context>
<context>
    <name>gordian::ui::TimelineLegend</name>
    <message>
        <source>Legend: %1</source>
        <translation>Легенда: %1</translation>
    </message>
</context>
<context>
    <name>gordian::ui::TimelineModel</name>
    <message>
        <source>%1 (attempt %2)</source>
        <translation>%1 (попытка %2)</translation>
    </message>
    <message>
        <source>Time (UTC)</source>
        <translation>Время (UTC)</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Узел</translation>
    </message>
    <message>
        <source>Component</source>
        <translation>Компонент</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>Событие</translation>
    </message>
    <message>
        <source>%1 (symptom)</source>
        <translation>%1 (симптом)</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Подробности</translation>
    </message>
</context>
<context>
    <name>gordian::ui::TimelinePage</name>
    <message>
        <source>No timeline</source>
        <translation>Событий нет</translation>
    </message>
    <message>
        <source>The collected data contains no starts, exits, changes or errors with a timestamp.</source>
        <translation>В собранных данных нет запусков, завершений, изменений или ошибок с меткой времени.</translation>
    </message>
    <message>
        <source>15 min</source>
        <translation>15 мин</translation>
    </message>
    <message>
        <source>1 h</source>
        <translation>1 ч</translation>
    </message>
    <message>
        <source>6 h</source>
        <translation>6 ч</translation>
    </message>
    <message>
        <source>24 h</source>
        <translation>24 ч</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Все</translation>
    </message>
    <message>
        <source>Time range</source>
        <translation>Период</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Узел</translation>
    </message>
    <message>
        <source>Timeline of runs, restarts and changes</source>
        <translation>Хронология работы, перезапусков и изменений</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>События</translation>
    </message>
    <message>
        <source>Show in graph</source>
        <translation>Показать на графе</translation>
    </message>
    <message>
        <source>Open in Logs</source>
        <translation>Открыть в логах</translation>
    </message>
    <message>
        <source>All nodes</source>
        <translation>Все узлы</translation>
    </message>
    <message>
        <source>until %1</source>
        <translation>до %1</translation>
    </message>
    <message numerus="yes">
        <source>%n earlier event(s)</source>
        <translation>
            <numerusform>ещё %n событие раньше</numerusform>
            <numerusform>ещё %n события раньше</numerusform>
            <numerusform>ещё %n событий раньше</numerusform>
        </translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>Хронология</translation>
    </message>
</context>
<context>
    <name>gordian::ui::TimelineView</name>
    <message>
        <source>Component and current status</source>
        <translation>Компонент и текущий статус</translation>
    </message>
</context>
<context>
    <name>gordian::ui::TopBar</name>
    <message>
        <source>Clusters</source>
        <translation>Кластеры</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>Поиск</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Сохранить</translation>
    </message>
    <message>
        <source>Save cluster</source>
        <translation>Сохранить</translation>
    </message>
</context>
<context>
    <name>gordian::ui::TranscriptPanel</name>
    <message>
        <source>Transcript</source>
        <translation>Лог выполнения</translation>
    </message>
    <message>
        <source>Node output</source>
        <translation>Вывод узла</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Копировать</translation>
    </message>
    <message>
        <source>Copy the transcript</source>
        <translation>Скопировать лог выполнения</translation>
    </message>
</context>
<context>
    <name>gordian::ui::UnfinishedBar</name>
    <message>
        <source>Unfinished fixes</source>
        <translation>Незавершённые исправления</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>Продолжить</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Скрыть</translation>
    </message>
    <message>
        <source>Roll back…</source>
        <translation>Откатить…</translation>
    </message>
    <message>
        <source>Dismiss…</source>
        <translation>Скрыть…</translation>
    </message>
    <message>
        <source>Once dismissed, it cannot be resumed. The completed steps stay in effect, and the backup stays on the node.</source>
        <translation>После этого продолжить будет нельзя. Выполненные шаги останутся в силе, а резервная копия — на узле.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Отмена</translation>
    </message>
    <message>
        <source>Recover from the nodes</source>
        <translation>Восстановить с узлов</translation>
    </message>
</context>
<context>
    <name>gordian::ui::VerdictBanner</name>
    <message>
        <source>&amp;Why</source>
        <translation>По&amp;чему</translation>
    </message>
    <message>
        <source>Confirmed</source>
        <translation>Подтверждена</translation>
    </message>
    <message numerus="yes">
        <source>%n cause(s) ruled out</source>
        <translation>
            <numerusform>Исключена %n причина</numerusform>
            <numerusform>Исключены %n причины</numerusform>
            <numerusform>Исключено %n причин</numerusform>
        </translation>
    </message>
    <message>
        <source>Packet path</source>
        <translation>Путь пакета</translation>
    </message>
</context>
<context>
    <name>gordian::ui::ViewOptionsBar</name>
    <message>
        <source>All lines</source>
        <translation>Все строки</translation>
    </message>
    <message>
        <source>Warnings and errors</source>
        <translation>Предупреждения и ошибки</translation>
    </message>
    <message>
        <source>Errors</source>
        <translation>Ошибки</translation>
    </message>
    <message>
        <source>Filter by log level</source>
        <translation>Фильтр по уровню лога</translation>
    </message>
    <message>
        <source>Filter lines…</source>
        <translation>Фильтр строк…</translation>
    </message>
    <message>
        <source>Show only lines containing this text</source>
        <translation>Показывать только строки с этим текстом</translation>
    </message>
    <message>
        <source>Wrap</source>
        <translation>Перенос</translation>
    </message>
    <message>
        <source>Wrap long lines</source>
        <translation>Переносить длинные строки</translation>
    </message>
    <message>
        <source>Raw lines</source>
        <translation>Исходный вид</translation>
    </message>
    <message>
        <source>Show lines as logged, with all timestamps and sources</source>
        <translation>Показывать строки как в логе, со всеми метками времени и источниками</translation>
    </message>
    <message>
        <source>Follow</source>
        <translation>Следить</translation>
    </message>
    <message>
        <source>Refresh from the node every few seconds</source>
        <translation>Загружать новые данные с узла каждые несколько секунд</translation>
    </message>
</context>
<context>
    <name>gordian::ui::ViewRail</name>
    <message>
        <source>Views</source>
        <translation>Разделы</translation>
    </message>
    <message>
        <source>Graph</source>
        <translation>Граф</translation>
    </message>
    <message>
        <source>no data</source>
        <translation>нет данных</translation>
    </message>
    <message>
        <source>Terminal</source>
        <translation>Терминал</translation>
    </message>
    <message>
        <source>not connected</source>
        <translation>без подключения</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Настройки</translation>
    </message>
</context>
<context>
    <name>gordian::ui::WatchBar</name>
    <message>
        <source>Checking now.</source>
        <translation>Идёт проверка.</translation>
    </message>
    <message>
        <source>The node is not responding; retrying.</source>
        <translation>Узел не отвечает; повторная попытка.</translation>
    </message>
    <message>
        <source>The node looks healthy; rechecking to confirm.</source>
        <translation>Похоже, узел исправен; идёт повторная проверка.</translation>
    </message>
    <message numerus="yes">
        <source>Still unhealthy at check %1: %n issue(s).</source>
        <translation>
            <numerusform>Проверка %1: остаётся %n проблема.</numerusform>
            <numerusform>Проверка %1: остаются %n проблемы.</numerusform>
            <numerusform>Проверка %1: остаётся %n проблем.</numerusform>
        </translation>
    </message>
    <message>
        <source>Watching %1 until healthy, for up to %2 minutes.</source>
        <translation>Наблюдение за %1 до восстановления, не дольше %2 мин.</translation>
    </message>
    <message>
        <source>Stop watching</source>
        <translation>Остановить наблюдение</translation>
    </message>
</context>
<context>
    <name>gordian::ui::WindowActions</name>
    <message>
        <source>Wor&amp;kloads</source>
        <translation>Нагру&amp;зки</translation>
    </message>
    <message>
        <source>Second &amp;opinion…</source>
        <translation>Второе &amp;мнение…</translation>
    </message>
    <message>
        <source>Copy for an &amp;assistant</source>
        <translation>Копировать для &amp;ассистента</translation>
    </message>
    <message>
        <source>Save session &amp;log…</source>
        <translation>Сохранить &amp;лог сеанса…</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>&amp;Файл</translation>
    </message>
    <message>
        <source>&amp;New case</source>
        <translation>&amp;Новая диагностика</translation>
    </message>
    <message>
        <source>&amp;Open…</source>
        <translation>&amp;Открыть…</translation>
    </message>
    <message>
        <source>&amp;Save case as…</source>
        <translation>&amp;Сохранить диагностику как…</translation>
    </message>
    <message>
        <source>&amp;Export report…</source>
        <translation>&amp;Экспорт отчёта…</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>В&amp;ыход</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>&amp;Правка</translation>
    </message>
    <message>
        <source>&amp;Copy as Markdown</source>
        <translation>&amp;Копировать как Markdown</translation>
    </message>
    <message>
        <source>&amp;Search</source>
        <translation>&amp;Поиск</translation>
    </message>
    <message>
        <source>&amp;Next finding</source>
        <translation>&amp;Следующий результат</translation>
    </message>
    <message>
        <source>&amp;Previous finding</source>
        <translation>П&amp;редыдущий результат</translation>
    </message>
    <message>
        <source>&amp;Go</source>
        <translation>П&amp;ереход</translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <translation>&amp;Подключение</translation>
    </message>
    <message>
        <source>&amp;Report</source>
        <translation>О&amp;тчёт</translation>
    </message>
    <message>
        <source>&amp;Stop collecting</source>
        <translation>&amp;Остановить сбор</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>&amp;Справка</translation>
    </message>
    <message>
        <source>&amp;Keyboard shortcuts</source>
        <translation>&amp;Горячие клавиши</translation>
    </message>
    <message>
        <source>&amp;About Gordian</source>
        <translation>&amp;О программе Gordian</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>&amp;Вид</translation>
    </message>
    <message>
        <source>&amp;Theme</source>
        <translation>&amp;Тема</translation>
    </message>
    <message>
        <source>&amp;System</source>
        <translation>&amp;Системная</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>С&amp;ветлая</translation>
    </message>
    <message>
        <source>&amp;Dark</source>
        <translation>&amp;Тёмная</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>&amp;Язык</translation>
    </message>
    <message>
        <source>Zoom &amp;in</source>
        <translation>&amp;Увеличить</translation>
    </message>
    <message>
        <source>Zoom &amp;out</source>
        <translation>У&amp;меньшить</translation>
    </message>
    <message>
        <source>&amp;Reset zoom</source>
        <translation>&amp;Обычный размер</translation>
    </message>
    <message>
        <source>&amp;Full screen</source>
        <translation>&amp;Во весь экран</translation>
    </message>
    <message>
        <source>K&amp;nowledge base…</source>
        <translation>&amp;База знаний…</translation>
    </message>
    <message>
        <source>Known &amp;causes</source>
        <translation>Известные &amp;причины</translation>
    </message>
    <message>
        <source>Main menu</source>
        <translation>Главное меню</translation>
    </message>
    <message>
        <source>&amp;Find in view</source>
        <translation>&amp;Найти на странице</translation>
    </message>
    <message>
        <source>&amp;Diagnosis</source>
        <translation>&amp;Диагностика</translation>
    </message>
    <message>
        <source>Fi&amp;x</source>
        <translation>&amp;Исправление</translation>
    </message>
    <message>
        <source>O&amp;verview</source>
        <translation>О&amp;бзор</translation>
    </message>
    <message>
        <source>&amp;Timeline</source>
        <translation>Соб&amp;ытия</translation>
    </message>
    <message>
        <source>&amp;Logs</source>
        <translation>&amp;Логи</translation>
    </message>
    <message>
        <source>&amp;Nodes</source>
        <translation>&amp;Узлы</translation>
    </message>
    <message>
        <source>Check &amp;again</source>
        <translation>Проверить с&amp;нова</translation>
    </message>
    <message>
        <source>Coll&amp;ect</source>
        <translation>&amp;Сбор</translation>
    </message>
    <message>
        <source>Save &amp;cluster…</source>
        <translation>Сохранить &amp;кластер…</translation>
    </message>
    <message>
        <source>Try the &amp;demo</source>
        <translation>Открыть &amp;демо</translation>
    </message>
    <message>
        <source>Net&amp;work</source>
        <translation>С&amp;еть</translation>
    </message>
    <message>
        <source>Chan&amp;ges</source>
        <translation>Из&amp;менения</translation>
    </message>
    <message>
        <source>&amp;Maintenance</source>
        <translation>О&amp;бслуживание</translation>
    </message>
    <message>
        <source>Check an &amp;upgrade</source>
        <translation>Проверить &amp;обновление</translation>
    </message>
    <message>
        <source>Check a re&amp;boot</source>
        <translation>Проверить &amp;перезагрузку</translation>
    </message>
    <message>
        <source>Export the certificate ca&amp;lendar…</source>
        <translation>Экспорт &amp;календаря сертификатов…</translation>
    </message>
    <message>
        <source>&amp;Schedule checks…</source>
        <translation>&amp;Расписание проверок…</translation>
    </message>
    <message>
        <source>C&amp;hange an object…</source>
        <translation>&amp;Изменить объект…</translation>
    </message>
</context>
<context>
    <name>gordian::ui::WorkbenchView</name>
    <message>
        <source>Workbench</source>
        <translation>Разбор</translation>
    </message>
    <message>
        <source>Changes near it</source>
        <translation>Изменения рядом</translation>
    </message>
    <message>
        <source>All %1</source>
        <translation>Все (%1)</translation>
    </message>
    <message>
        <source>Related runbooks</source>
        <translation>Похожие инструкции</translation>
    </message>
    <message>
        <source>Next check</source>
        <translation>Следующая проверка</translation>
    </message>
    <message>
        <source>Gordian has every output that it knows to ask for</source>
        <translation>Gordian уже получил все данные, которые умеет запрашивать</translation>
    </message>
    <message>
        <source>Paste the output here</source>
        <translation>Вставьте вывод сюда</translation>
    </message>
    <message>
        <source>Quote found in the evidence</source>
        <translation>Цитата найдена в данных</translation>
    </message>
    <message>
        <source>Quote not found in the evidence</source>
        <translation>Цитата не найдена в данных</translation>
    </message>
    <message>
        <source>Second opinion</source>
        <translation>Второе мнение</translation>
    </message>
    <message>
        <source>From %1; not verified, and does not change the diagnosis</source>
        <translation>Ответ %1; не проверен и не меняет диагноз</translation>
    </message>
</context>
<context>
    <name>gordian::ui::WorkloadsPage</name>
    <message>
        <source>The case keeps only these fields.</source>
        <translation>В диагностике сохраняются только эти поля.</translation>
    </message>
    <message>
        <source>The case does not have this object.</source>
        <translation>Этого объекта нет в этой диагностике.</translation>
    </message>
    <message>
        <source>Show in graph</source>
        <translation>Показать на графе</translation>
    </message>
    <message>
        <source>Clear filters</source>
        <translation>Сбросить фильтры</translation>
    </message>
    <message>
        <source>Nothing to list</source>
        <translation>Список пуст</translation>
    </message>
    <message>
        <source>No matches</source>
        <translation>Совпадений нет</translation>
    </message>
    <message>
        <source>This view needs an API server that answers, and a control plane node or a kubeconfig.</source>
        <translation>Для этого раздела нужны работающий API-сервер и узел control plane либо kubeconfig.</translation>
    </message>
    <message>
        <source>No API objects were read</source>
        <translation>Объекты API не прочитаны</translation>
    </message>
    <message>
        <source>Reading the objects…</source>
        <translation>Чтение объектов…</translation>
    </message>
    <message>
        <source>Namespace</source>
        <translation>Пространство имён</translation>
    </message>
    <message>
        <source>All namespaces</source>
        <translation>Все пространства имён</translation>
    </message>
    <message>
        <source>Most pods first</source>
        <translation>По числу подов</translation>
    </message>
    <message>
        <source>Causes</source>
        <translation>Причины</translation>
    </message>
    <message>
        <source>Filter by name, label, image or node</source>
        <translation>Имя, метка, образ или узел</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>События</translation>
    </message>
    <message>
        <source>All pods</source>
        <translation>Все поды</translation>
    </message>
    <message>
        <source>By cause</source>
        <translation>По причинам</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>Повторить</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Закрыть</translation>
    </message>
    <message>
        <source>Add SSH access…</source>
        <translation>Добавить доступ по SSH…</translation>
    </message>
    <message>
        <source>Connected through a kubeconfig; add SSH access to check the nodes.</source>
        <translation>Подключено через kubeconfig; чтобы проверить узлы, добавьте доступ по SSH.</translation>
    </message>
    <message>
        <source>Workloads</source>
        <translation>Нагрузки</translation>
    </message>
</context>
<context>
    <name>main</name>
    <message>
        <source>No screenshots saved: the input produced no diagnosis.</source>
        <translation>Снимки экрана не сохранены: по входным данным нет результатов диагностики.</translation>
    </message>
    <message>
        <source>Write Gordian&apos;s session log to the file</source>
        <translation>Записывать лог сеанса Gordian в файл</translation>
    </message>
    <message>
        <source>file</source>
        <translation>файл</translation>
    </message>
    <message>
        <source>Finds the root cause when a Kubernetes cluster does not come up.</source>
        <translation>Находит первопричину сбоя, когда кластер Kubernetes не запускается.</translation>
    </message>
    <message>
        <source>Case, report or text file to open, or user@host</source>
        <translation>Файл диагностики, отчёт, текстовый файл или user@host</translation>
    </message>
    <message>
        <source>Start and diagnose the demo node</source>
        <translation>Запустить демо-узел и выполнить диагностику</translation>
    </message>
    <message>
        <source>directory</source>
        <translation>каталог</translation>
    </message>
    <message>
        <source>%1 was not loaded. See Help &gt; Knowledge base.</source>
        <translation>Файл %1 не загружен. См. «Справка &gt; База знаний».</translation>
    </message>
    <message>
        <source>No display available. Use gordianctl in a terminal instead.</source>
        <translation>Дисплей недоступен. Используйте gordianctl в терминале.</translation>
    </message>
    <message>
        <source>Save a screenshot of each page to the directory and exit</source>
        <translation>Сохранить снимок каждой страницы в каталог и выйти</translation>
    </message>
    <message>
        <source>Open the recorded healthy demo cluster</source>
        <translation>Открыть запись исправного демо-кластера</translation>
    </message>
    <message>
        <source>--screenshots requires a file or --demo.</source>
        <translation>Для --screenshots нужен файл или --demo.</translation>
    </message>
</context>
</TS>
