<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ru_RU">
<context>
    <name>CliText</name>
    <message>
        <source>Checking that the fix can be applied</source>
        <translation>Проверка применимости исправления</translation>
    </message>
    <message>
        <source>The fix %1 cannot be applied now. %2</source>
        <translation>Исправление %1 сейчас применить нельзя. %2</translation>
    </message>
    <message>
        <source>The first case is the later one, so new and resolved failures are swapped.</source>
        <translation>Первый файл новее второго, поэтому новые и устраненные сбои поменялись местами.</translation>
    </message>
    <message>
        <source>To ask an AI assistant: gordianctl second-opinion, or add --brief - --anonymize</source>
        <translation>Спросить ИИ-ассистента: gordianctl second-opinion или --brief - --anonymize</translation>
    </message>
    <message>
        <source>The model calls %1</source>
        <translation>Модель вызывает %1</translation>
    </message>
    <message>
        <source>Nothing was sent. Review the request with --show-request, and confirm it with --send.</source>
        <translation>Ничего не отправлено. Просмотрите запрос с --show-request и подтвердите его с --send.</translation>
    </message>
    <message>
        <source>Send this, and the results of up to %1 tool calls, to %2? (yes/no)</source>
        <translation>Отправить это и результаты вызовов инструментов (не более %1) на %2? (yes/no)</translation>
    </message>
    <message>
        <source>--api-key-fd: no key could be read</source>
        <translation>--api-key-fd: не удалось прочитать ключ</translation>
    </message>
    <message>
        <source>Write a brief for an AI assistant</source>
        <translation>Записать сводку для ИИ-ассистента</translation>
    </message>
    <message>
        <source>Append tool calls to this file</source>
        <translation>Записывать вызовы инструментов в этот файл</translation>
    </message>
    <message>
        <source>Send without confirmation</source>
        <translation>Отправить без подтверждения</translation>
    </message>
    <message>
        <source>Print the request and send nothing</source>
        <translation>Показать запрос и ничего не отправлять</translation>
    </message>
    <message>
        <source>Do not anonymize what is sent</source>
        <translation>Не анонимизировать отправляемые данные</translation>
    </message>
    <message>
        <source>Let the model read application logs and ConfigMaps</source>
        <translation>Разрешить модели читать логи и ConfigMap приложений</translation>
    </message>
    <message>
        <source>Time limit in seconds (default: 300)</source>
        <translation>Лимит времени в секундах (по умолчанию: 300)</translation>
    </message>
    <message>
        <source>Limit the tool calls (default: 20)</source>
        <translation>Лимит вызовов инструментов (по умолчанию: 20)</translation>
    </message>
    <message>
        <source>Tell the model what you observe</source>
        <translation>Сообщить модели, что вы наблюдаете</translation>
    </message>
    <message>
        <source>Save these settings, and the key in the keyring</source>
        <translation>Сохранить настройки, а ключ в связке ключей</translation>
    </message>
    <message>
        <source>Read the API key from this descriptor</source>
        <translation>Прочитать ключ API из этого дескриптора</translation>
    </message>
    <message>
        <source>Model name</source>
        <translation>Имя модели</translation>
    </message>
    <message>
        <source>OpenAI-compatible base URL</source>
        <translation>Базовый URL сервера, совместимого с OpenAI</translation>
    </message>
    <message>
        <source>Use a saved case or a log instead of nodes</source>
        <translation>Использовать сохранённую проверку или журнал вместо узлов</translation>
    </message>
    <message>
        <source>Ask your own language model about a diagnosis</source>
        <translation>Спросить свою языковую модель о диагнозе</translation>
    </message>
    <message>
        <source>Let an AI assistant inspect nodes and propose changes, over MCP</source>
        <translation>Дать ИИ-ассистенту изучать узлы и предлагать изменения по MCP</translation>
    </message>
    <message>
        <source>Decline what an AI assistant has proposed</source>
        <translation>Отклонить предложение ИИ-ассистента</translation>
    </message>
    <message>
        <source>specify one proposal; see gordianctl fix list</source>
        <translation>укажите одно предложение; см. gordianctl fix list</translation>
    </message>
    <message>
        <source>Proposed by an AI assistant: %1</source>
        <translation>Предложено ИИ-ассистентом: %1</translation>
    </message>
    <message>
        <source>Its reason, not verified: %1</source>
        <translation>Его обоснование, не проверено: %1</translation>
    </message>
    <message>
        <source>%1 is not waiting for approval; see gordianctl fix list</source>
        <translation>%1 не ожидает одобрения; см. gordianctl fix list</translation>
    </message>
    <message>
        <source>Check with care: a log can mislead a model. %1</source>
        <translation>Проверьте внимательно: журнал может ввести модель в заблуждение. %1</translation>
    </message>
    <message>
        <source>There is no %1 for these nodes. Specify the nodes that the assistant works on.</source>
        <translation>Для этих узлов нет предложения %1. Укажите узлы, с которыми работает ассистент.</translation>
    </message>
    <message>
        <source>The model has proposed a change. To review it: %1</source>
        <translation>Модель предложила изменение. Просмотреть его: %1</translation>
    </message>
    <message>
        <source>specify either nodes or --from FILE</source>
        <translation>укажите либо узлы, либо --from FILE</translation>
    </message>
    <message>
        <source>expected a number from %1 to %2, got %3</source>
        <translation>ожидалось число от %1 до %2, получено %3</translation>
    </message>
    <message>
        <source>Warning: %1</source>
        <translation>Предупреждение: %1</translation>
    </message>
    <message>
        <source>It pauses at the point of no return. To run unattended, add --confirm %1</source>
        <translation>В точке невозврата выполнение приостановится. Для запуска без участия оператора добавьте --confirm %1</translation>
    </message>
    <message>
        <source>Downloaded to %1</source>
        <translation>Сохранено в %1</translation>
    </message>
    <message>
        <source>Backups on each node: %1</source>
        <translation>Резервные копии на каждом узле: %1</translation>
    </message>
    <message>
        <source>To continue: gordianctl fix resume %1</source>
        <translation>Чтобы продолжить: gordianctl fix resume %1</translation>
    </message>
    <message>
        <source>The recovery is past its point of no return and cannot be rolled back.</source>
        <translation>Восстановление прошло точку невозврата, откат невозможен.</translation>
    </message>
    <message>
        <source>The recovery is paused. Continue or roll back:
  gordianctl fix resume %1 --confirm %2
  gordianctl fix rollback %1</source>
        <translation>Восстановление приостановлено. Продолжите или откатите его:
  gordianctl fix resume %1 --confirm %2
  gordianctl fix rollback %1</translation>
    </message>
    <message>
        <source>Type %1 to continue:</source>
        <translation>Чтобы продолжить, введите %1:</translation>
    </message>
    <message>
        <source>Point of no return: %1</source>
        <translation>Точка невозврата: %1</translation>
    </message>
    <message>
        <source>%1; see gordianctl recover</source>
        <translation>%1; см. gordianctl recover</translation>
    </message>
    <message>
        <source>Unknown recovery %1</source>
        <translation>Неизвестное восстановление %1</translation>
    </message>
    <message>
        <source>%1 has no option %2</source>
        <translation>У %1 нет параметра %2</translation>
    </message>
    <message>
        <source>%1 requires --set %2=VALUE</source>
        <translation>Для %1 нужен параметр --set %2=ЗНАЧЕНИЕ</translation>
    </message>
    <message>
        <source>Pass the point of no return of the recovery with this name</source>
        <translation>Пройти точку невозврата восстановления с этим именем</translation>
    </message>
    <message>
        <source>Show the plan and change nothing</source>
        <translation>Показать план, ничего не меняя</translation>
    </message>
    <message>
        <source>Back up or recover etcd and the control plane</source>
        <translation>Резервное копирование и восстановление etcd и control plane</translation>
    </message>
    <message>
        <source>--set expects NAME=VALUE; see gordianctl recover</source>
        <translation>--set ожидает ИМЯ=ЗНАЧЕНИЕ; см. gordianctl recover</translation>
    </message>
    <message>
        <source>Connect to nodes, collect evidence and find the root cause</source>
        <translation>Подключиться к узлам, собрать данные и найти первопричину</translation>
    </message>
    <message>
        <source>Diagnose logs, command output or support bundles; reads standard input by default</source>
        <translation>Разобрать логи, вывод команд или support bundle; по умолчанию читает стандартный ввод</translation>
    </message>
    <message>
        <source>Diagnose a saved case again and export a report</source>
        <translation>Заново разобрать сохранённую диагностику и экспортировать отчёт</translation>
    </message>
    <message>
        <source>Show the evidence for and against each cause</source>
        <translation>Показать данные за и против каждой причины</translation>
    </message>
    <message>
        <source>List the known causes, search them by error message, or show a runbook</source>
        <translation>Вывести известные причины, найти их по тексту ошибки или показать runbook</translation>
    </message>
    <message>
        <source>List the other nodes of a cluster</source>
        <translation>Вывести остальные узлы кластера</translation>
    </message>
    <message>
        <source>Show how an inventory is parsed, without connecting</source>
        <translation>Показать, как разобран inventory, без подключения</translation>
    </message>
    <message>
        <source>Print the commands that a diagnosis runs on a node</source>
        <translation>Вывести команды, которые диагностика выполняет на узле</translation>
    </message>
    <message>
        <source>List and validate the knowledge packs</source>
        <translation>Вывести и проверить пакеты знаний</translation>
    </message>
    <message>
        <source>Print a shell completion script</source>
        <translation>Вывести скрипт автодополнения для оболочки</translation>
    </message>
    <message>
        <source>Print the versions of Gordian and its libraries</source>
        <translation>Вывести версии Gordian и его библиотек</translation>
    </message>
    <message>
        <source>List the available fixes and their risks</source>
        <translation>Вывести доступные исправления и их риски</translation>
    </message>
    <message>
        <source>Show every command and diff of a fix, without changing anything</source>
        <translation>Показать все команды и diff исправления, ничего не меняя</translation>
    </message>
    <message>
        <source>List applied fixes, or show the log of one</source>
        <translation>Вывести применённые исправления или лог одного из них</translation>
    </message>
    <message>
        <source>Continue an interrupted fix</source>
        <translation>Продолжить прерванное исправление</translation>
    </message>
    <message>
        <source>Roll back a fix</source>
        <translation>Откатить исправление</translation>
    </message>
    <message>
        <source>Abandon an interrupted fix without rolling it back</source>
        <translation>Отказаться от прерванного исправления без отката</translation>
    </message>
    <message>
        <source>Take over fixes that were started from another workstation</source>
        <translation>Принять управление исправлениями, начатыми с другого компьютера</translation>
    </message>
    <message>
        <source>Read nodes from an Ansible inventory, kubeconfig, SSH config or host list (repeatable)</source>
        <translation>Прочитать узлы из inventory Ansible, kubeconfig, конфигурации SSH или списка хостов (можно повторять)</translation>
    </message>
    <message>
        <source>Use this machine as the node</source>
        <translation>Использовать эту машину как узел</translation>
    </message>
    <message>
        <source>Use the built-in demo node</source>
        <translation>Использовать встроенный демо-узел</translation>
    </message>
    <message>
        <source>Private key to try first (repeatable)</source>
        <translation>Закрытый ключ, который нужно попробовать первым (можно повторять)</translation>
    </message>
    <message>
        <source>Jump hosts, in order</source>
        <translation>Jump-хосты по порядку</translation>
    </message>
    <message>
        <source>SSH config, or none (default: ~/.ssh/config)</source>
        <translation>Конфигурация SSH или none (по умолчанию ~/.ssh/config)</translation>
    </message>
    <message>
        <source>Run exactly this ProxyCommand or credential plugin without confirmation</source>
        <translation>Выполнить без подтверждения именно эту ProxyCommand или плагин учётных данных</translation>
    </message>
    <message>
        <source>Trusted host keys (default: ~/.ssh/known_hosts)</source>
        <translation>Доверенные ключи хостов (по умолчанию ~/.ssh/known_hosts)</translation>
    </message>
    <message>
        <source>Read the SSH password from this file descriptor</source>
        <translation>Прочитать пароль SSH из этого файлового дескриптора</translation>
    </message>
    <message>
        <source>Read the jump host passwords, one per line</source>
        <translation>Прочитать пароли jump-хостов, по одному в строке</translation>
    </message>
    <message>
        <source>Use passwordless sudo where available (default)</source>
        <translation>Использовать sudo без пароля, где возможно (по умолчанию)</translation>
    </message>
    <message>
        <source>Prompt for the sudo password if needed</source>
        <translation>При необходимости запросить пароль sudo</translation>
    </message>
    <message>
        <source>Read the sudo password from this file descriptor</source>
        <translation>Прочитать пароль sudo из этого файлового дескриптора</translation>
    </message>
    <message>
        <source>Diagnose nodes and test pod traffic, Services and DNS</source>
        <translation>Диагностика узлов с проверкой трафика подов, Service и DNS</translation>
    </message>
    <message>
        <source>Do not send test packets from existing pods</source>
        <translation>Не отправлять тестовые пакеты из существующих подов</translation>
    </message>
    <message>
        <source>Do not use sudo</source>
        <translation>Не использовать sudo</translation>
    </message>
    <message>
        <source>Connection timeout in seconds (default: 8); raise it for a slow node</source>
        <translation>Таймаут подключения в секундах (по умолчанию 8); увеличьте для медленного узла</translation>
    </message>
    <message>
        <source>Apply the plan with this hash, as printed by the preview</source>
        <translation>Применить план с этим хешем из предварительного просмотра</translation>
    </message>
    <message>
        <source>Explain only this cause</source>
        <translation>Объяснить только эту причину</translation>
    </message>
    <message>
        <source>Print a script to run on a node manually; triage reads its output</source>
        <translation>Вывести скрипт для ручного запуска на узле; его вывод читает triage</translation>
    </message>
    <message>
        <source>Write HTML; - is standard output</source>
        <translation>Записать HTML; - означает стандартный вывод</translation>
    </message>
    <message>
        <source>Print JSON, or write it to FILE</source>
        <translation>Вывести JSON или записать его в FILE</translation>
    </message>
    <message>
        <source>Write Markdown; - is standard output</source>
        <translation>Записать Markdown; - означает стандартный вывод</translation>
    </message>
    <message>
        <source>Write the runbook of every cause to this directory</source>
        <translation>Записать в этот каталог runbook для каждой причины</translation>
    </message>
    <message>
        <source>Write PDF</source>
        <translation>Записать PDF</translation>
    </message>
    <message>
        <source>Include all findings, the timeline and the commands run</source>
        <translation>Добавить все результаты, хронологию и выполненные команды</translation>
    </message>
    <message>
        <source>Include the raw data in HTML and JSON, so that Gordian can reopen them</source>
        <translation>Приложить исходные данные к HTML и JSON, чтобы Gordian мог их открыть</translation>
    </message>
    <message>
        <source>Replace names, IP addresses and accounts in reports</source>
        <translation>Заменить в отчётах имена, IP-адреса и учётные записи</translation>
    </message>
    <message>
        <source>Minimum severity that results in exit code 3</source>
        <translation>Минимальная серьёзность проблемы для кода выхода 3</translation>
    </message>
    <message>
        <source>Output language</source>
        <translation>Язык вывода</translation>
    </message>
    <message>
        <source>Load additional knowledge packs (repeatable)</source>
        <translation>Загрузить дополнительные пакеты знаний (можно повторять)</translation>
    </message>
    <message>
        <source>Approve a knowledge pack&apos;s commands; gordianctl packs prints the hash</source>
        <translation>Разрешить команды пакета знаний; хеш выводит gordianctl packs</translation>
    </message>
    <message>
        <source>Hide progress (also -q)</source>
        <translation>Не показывать ход работы (также -q)</translation>
    </message>
    <message>
        <source>Write a debug log</source>
        <translation>Записать отладочный лог</translation>
    </message>
    <message>
        <source>Find the root cause of a failure in a self-managed Kubernetes cluster</source>
        <translation>Поиск первопричины сбоя в self-hosted кластере Kubernetes</translation>
    </message>
    <message>
        <source>Usage:</source>
        <translation>Использование:</translation>
    </message>
    <message>
        <source>Commands:</source>
        <translation>Команды:</translation>
    </message>
    <message>
        <source>Examples:</source>
        <translation>Примеры:</translation>
    </message>
    <message>
        <source>Options:</source>
        <translation>Параметры:</translation>
    </message>
    <message>
        <source>Exit codes:</source>
        <translation>Коды выхода:</translation>
    </message>
    <message>
        <source>0 healthy; 1 usage or internal error; 2 no node could be diagnosed; 3 failures found; 4 only warnings; 5 partly checked, no problems found</source>
        <translation>0 всё исправно; 1 неверный вызов или внутренняя ошибка; 2 ни один узел не проверен; 3 найдены сбои; 4 только предупреждения; 5 проверено частично, проблем не найдено</translation>
    </message>
    <message>
        <source>Add --help to a command for its options and examples. A NODE is [user@]host[:port].</source>
        <translation>Добавьте к команде --help, чтобы увидеть параметры и примеры. NODE имеет вид [user@]host[:port].</translation>
    </message>
    <message>
        <source>fix takes list, plan, apply, status, resume, rollback, abandon, adopt or decline</source>
        <translation>укажите подкоманду fix: list, plan, apply, status, resume, rollback, abandon, adopt или decline</translation>
    </message>
    <message>
        <source>completion takes bash or zsh</source>
        <translation>укажите оболочку для completion: bash или zsh</translation>
    </message>
    <message>
        <source>specify one cause; see gordianctl causes</source>
        <translation>укажите одну причину; см. gordianctl causes</translation>
    </message>
    <message>
        <source>No pack matches hash %1; the pack may have changed. Review it with gordianctl packs.</source>
        <translation>Пакет с хешем %1 не найден; возможно, он изменился. Проверьте его командой gordianctl packs.</translation>
    </message>
    <message>
        <source>The knowledge pack in %1 needs approval to run these commands as root on your nodes:</source>
        <translation>Пакету знаний в %1 нужно разрешение на запуск этих команд от root на ваших узлах:</translation>
    </message>
    <message>
        <source>Approve these commands (%1 lines)? (yes/no)</source>
        <translation>Разрешить эти команды (строк: %1)? (yes/no)</translation>
    </message>
    <message>
        <source>The pack in %1 is not approved; skipping: %2. Review it with gordianctl packs, then pass --approve-pack %3</source>
        <translation>Пакет в %1 не одобрен; пропущено: %2. Проверьте его командой gordianctl packs и укажите --approve-pack %3</translation>
    </message>
    <message>
        <source>These settings were ignored because they are allowed only in your own SSH config: %1. Pass a trusted config with --ssh-config.</source>
        <translation>Пропущены параметры, допустимые только в вашей собственной конфигурации SSH: %1. Укажите доверенную конфигурацию в --ssh-config.</translation>
    </message>
    <message>
        <source>%1 expects an open file descriptor number, got &quot;%2&quot;</source>
        <translation>%1 ожидает номер открытого файлового дескриптора, получено &quot;%2&quot;</translation>
    </message>
    <message>
        <source>--jump expects a comma-separated list of [user@]host[:port], got &quot;%1&quot;</source>
        <translation>--jump ожидает список [user@]host[:port] через запятую, получено &quot;%1&quot;</translation>
    </message>
    <message>
        <source>--connect-timeout expects a number of seconds, got &quot;%1&quot;</source>
        <translation>--connect-timeout ожидает число секунд, получено &quot;%1&quot;</translation>
    </message>
    <message>
        <source>--fail-on expects warn or fail, got &quot;%1&quot;</source>
        <translation>--fail-on ожидает warn или fail, получено &quot;%1&quot;</translation>
    </message>
    <message>
        <source>--lang expects a two-letter language code such as en, got &quot;%1&quot;</source>
        <translation>--lang ожидает двухбуквенный код языка, например en, получено &quot;%1&quot;</translation>
    </message>
    <message>
        <source>%1 requires a value</source>
        <translation>для %1 нужно значение</translation>
    </message>
    <message>
        <source>unknown option %1; see gordianctl --help</source>
        <translation>неизвестный параметр %1; см. gordianctl --help</translation>
    </message>
    <message>
        <source>specify at least one node, or use --local, --demo or --inventory FILE</source>
        <translation>укажите хотя бы один узел либо используйте --local, --demo или --inventory FILE</translation>
    </message>
    <message>
        <source>specify one control plane node</source>
        <translation>укажите один узел control plane</translation>
    </message>
    <message>
        <source>specify one case file or report</source>
        <translation>укажите один файл диагностики или отчёт</translation>
    </message>
    <message>
        <source>unknown command &quot;%1&quot;; see gordianctl --help</source>
        <translation>неизвестная команда &quot;%1&quot;; см. gordianctl --help</translation>
    </message>
    <message>
        <source>Unknown host keys. Verify the fingerprints on each node&apos;s console:</source>
        <translation>Неизвестные ключи хостов. Сверьте отпечатки в консоли каждого узла:</translation>
    </message>
    <message>
        <source>Trust these keys permanently? (yes/no)</source>
        <translation>Всегда доверять этим ключам? (yes/no)</translation>
    </message>
    <message>
        <source>diagnosed</source>
        <translation>проверен</translation>
    </message>
    <message>
        <source>The case is saved in %1. To generate a report from it: gordianctl report %1 --html FILE</source>
        <translation>Данные диагностики сохранены в %1. Чтобы создать по ним отчёт: gordianctl report %1 --html FILE</translation>
    </message>
    <message>
        <source>unexpected argument &quot;%1&quot; for gordianctl probes</source>
        <translation>лишний аргумент &quot;%1&quot; в команде gordianctl probes</translation>
    </message>
    <message>
        <source>%1: cannot read from file descriptor %2</source>
        <translation>%1: не удалось прочитать файловый дескриптор %2</translation>
    </message>
    <message>
        <source>Interrupted: analyzing the data collected so far. Press Ctrl+C again to exit.</source>
        <translation>Прервано: идёт анализ собранных данных. Для выхода нажмите Ctrl+C ещё раз.</translation>
    </message>
    <message>
        <source>Still waiting for %1; press Ctrl+C to skip. So far: %2</source>
        <translation>Ожидание %1; Ctrl+C — пропустить. На данный момент: %2</translation>
    </message>
    <message>
        <source>Symptom: %1</source>
        <translation>Симптом: %1</translation>
    </message>
    <message>
        <source>Preliminary result: %1</source>
        <translation>Предварительный результат: %1</translation>
    </message>
    <message>
        <source>%1 is slow or overloaded. Still waiting; press Ctrl+C to stop.</source>
        <translation>Узел %1 работает медленно или перегружен. Ожидание продолжается; Ctrl+C — остановить.</translation>
    </message>
    <message>
        <source>Authentication failed. Try again.</source>
        <translation>Ошибка аутентификации. Повторите попытку.</translation>
    </message>
    <message>
        <source>Password for %1:</source>
        <translation>Пароль для %1:</translation>
    </message>
    <message>
        <source>Passphrase for key %1:</source>
        <translation>Парольная фраза ключа %1:</translation>
    </message>
    <message>
        <source>sudo password for %1:</source>
        <translation>Пароль sudo для %1:</translation>
    </message>
    <message>
        <source>specify a case file, a report or text files</source>
        <translation>укажите файл диагностики, отчёт или текстовые файлы</translation>
    </message>
    <message>
        <source>Not reported as a cause: no supporting evidence.</source>
        <translation>Причина отклонена: её признаков не найдено.</translation>
    </message>
    <message>
        <source>Other causes considered</source>
        <translation>Другие рассмотренные причины</translation>
    </message>
    <message>
        <source>The input was truncated to fit the size limit. Its beginning and end were kept. From the middle, the first occurrences of similar lines were kept, up to the limit.</source>
        <translation>Текст сокращён до допустимого размера. Его начало и конец сохранены. Из середины оставлены первые вхождения однотипных строк в пределах лимита.</translation>
    </message>
    <message>
        <source>cause &quot;%1&quot; not found in any knowledge pack</source>
        <translation>причина &quot;%1&quot; не найдена в базе знаний</translation>
    </message>
    <message>
        <source>unexpected argument &quot;%1&quot; for gordianctl packs</source>
        <translation>лишний аргумент &quot;%1&quot; в команде gordianctl packs</translation>
    </message>
    <message>
        <source>built-in, %1</source>
        <translation>встроенный, %1</translation>
    </message>
    <message>
        <source>causes: %1, checks: %2, signatures: %3</source>
        <translation>причин: %1, проверок: %2, сигнатур: %3</translation>
    </message>
    <message>
        <source>Custom pack directory: %1</source>
        <translation>Каталог пользовательских пакетов: %1</translation>
    </message>
    <message>
        <source>specify one fix run ID; see gordianctl fix status</source>
        <translation>укажите один ID запуска исправления; см. gordianctl fix status</translation>
    </message>
    <message>
        <source>specify at least one node, or use --local</source>
        <translation>укажите хотя бы один узел или --local</translation>
    </message>
    <message>
        <source>backup</source>
        <translation>резервная копия</translation>
    </message>
    <message>
        <source>rollback: %1</source>
        <translation>откат: %1</translation>
    </message>
    <message>
        <source>backup: %1</source>
        <translation>резервная копия: %1</translation>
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
        <source>Verification (must keep passing for %1 s): %2</source>
        <translation>Проверка (должна стабильно проходить в течение %1 с): %2</translation>
    </message>
    <message>
        <source>If verification fails, the fix is rolled back.</source>
        <translation>Если проверка не пройдёт, будет выполнен откат.</translation>
    </message>
    <message numerus="yes">
        <source>%n symptom(s) should clear</source>
        <translation>
            <numerusform>Должен исчезнуть %n симптом</numerusform>
            <numerusform>Должны исчезнуть %n симптома</numerusform>
            <numerusform>Должны исчезнуть %n симптомов</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n not linked to the cause may remain</source>
        <translation>
            <numerusform>Может остаться %n (связь с причиной не установлена)</numerusform>
            <numerusform>Могут остаться %n (связь с причиной не установлена)</numerusform>
            <numerusform>Могут остаться %n (связь с причиной не установлена)</numerusform>
        </translation>
    </message>
    <message>
        <source>No changes were made. To apply this plan:</source>
        <translation>Изменения не вносились. Чтобы применить этот план:</translation>
    </message>
    <message>
        <source>This plan cannot be applied. No changes were made.</source>
        <translation>Этот план нельзя применить. Изменения не вносились.</translation>
    </message>
    <message>
        <source>%1 of %2 targeted symptoms cleared</source>
        <translation>Устранено симптомов: %1, ожидалось: %2</translation>
    </message>
    <message>
        <source>still present: %1</source>
        <translation>сохраняется: %1</translation>
    </message>
    <message>
        <source>Current root causes:</source>
        <translation>Текущие первопричины:</translation>
    </message>
    <message>
        <source>stable for %1 of %2 s</source>
        <translation>работает стабильно %1 из %2 с</translation>
    </message>
    <message>
        <source>Progress is saved. Check the state of the fix, then resume or roll back:
  gordianctl fix resume %1
  gordianctl fix rollback %1</source>
        <translation>Ход исправления сохранён. Проверьте его состояние, затем продолжите или откатите:
  gordianctl fix resume %1
  gordianctl fix rollback %1</translation>
    </message>
    <message>
        <source>Stopping after the current step. Press Ctrl+C again to exit now.</source>
        <translation>Остановка после текущего шага. Чтобы выйти сразу, нажмите Ctrl+C ещё раз.</translation>
    </message>
    <message>
        <source>No nodes could be diagnosed.</source>
        <translation>Не удалось проверить ни один узел.</translation>
    </message>
    <message>
        <source>No automated fixes are available. Run `gordianctl diagnose` for findings and manual steps.</source>
        <translation>Автоматических исправлений нет. Результаты и шаги для исправления вручную покажет `gordianctl diagnose`.</translation>
    </message>
    <message>
        <source>No such fix for the current findings. Run `gordianctl fix list` to see available fixes.</source>
        <translation>Для найденных проблем такого исправления нет. Доступные исправления: `gordianctl fix list`.</translation>
    </message>
    <message>
        <source>The plan does not match the --yes hash. No changes were made. Review the plan and pass its hash.</source>
        <translation>План не соответствует хешу в --yes. Изменения не вносились. Проверьте план и укажите его хеш.</translation>
    </message>
    <message>
        <source>Skipped %1: modified outside this fix.</source>
        <translation>Пропущено: в %1 есть сторонние изменения.</translation>
    </message>
    <message>
        <source>The fix is incomplete. Resume or roll back:
  gordianctl fix resume %1
  gordianctl fix rollback %1</source>
        <translation>Исправление не завершено. Продолжите или откатите его:
  gordianctl fix resume %1
  gordianctl fix rollback %1</translation>
    </message>
    <message>
        <source>To roll back: gordianctl fix rollback %1</source>
        <translation>Для отката: gordianctl fix rollback %1</translation>
    </message>
    <message>
        <source>The issue that %1 fixes is not currently detected. A crash-looping component can briefly appear healthy; rechecking for up to %2 s.</source>
        <translation>Проблема, которую устраняет %1, сейчас не проявляется. Между падениями компонент может выглядеть исправным; повторная проверка займёт до %2 с.</translation>
    </message>
    <message>
        <source>The diagnosis no longer ranks the cause of %1 first.</source>
        <translation>Диагностика больше не ставит на первое место причину, которую устраняет %1.</translation>
    </message>
    <message>
        <source>The component is healthy, but some symptoms remain. Rechecking for up to %1 s.</source>
        <translation>Компонент исправен, но часть симптомов сохраняется. Повторная проверка займёт до %1 с.</translation>
    </message>
    <message>
        <source>No fixes to take over on %1: none are missing from this computer&apos;s fix history.</source>
        <translation>На %1 не найдено исправлений, о которых нет записи на этом компьютере.</translation>
    </message>
    <message>
        <source>If the computer that started the fix is no longer available, take over the fix with: gordianctl fix adopt %1</source>
        <translation>Если компьютер, с которого запущено исправление, больше недоступен, возьмите управление на себя: gordianctl fix adopt %1</translation>
    </message>
    <message>
        <source>This step cannot be rolled back</source>
        <translation>Этот шаг нельзя откатить</translation>
    </message>
    <message>
        <source>before: %1</source>
        <translation>до: %1</translation>
    </message>
    <message>
        <source>after: %1</source>
        <translation>после: %1</translation>
    </message>
    <message>
        <source>Verification: %1</source>
        <translation>Проверка: %1</translation>
    </message>
    <message>
        <source>Fix run %1 not found; see gordianctl fix status</source>
        <translation>Запуск исправления %1 не найден; см. gordianctl fix status</translation>
    </message>
    <message>
        <source>this command does not support %1; see gordianctl %2 --help</source>
        <translation>эта команда не поддерживает %1; см. gordianctl %2 --help</translation>
    </message>
    <message>
        <source>%1 is specified as an output file twice; use a separate file for each output</source>
        <translation>%1 дважды указан как выходной файл; укажите разные файлы</translation>
    </message>
    <message>
        <source>name must not be empty; see gordianctl --help</source>
        <translation>имя не может быть пустым; см. gordianctl --help</translation>
    </message>
    <message>
        <source>There is no data for %1, so it was not written.</source>
        <translation>Нет данных для %1, файл не записан.</translation>
    </message>
    <message>
        <source>No new data was collected; %1 is unchanged.</source>
        <translation>Новых данных нет; файл %1 не изменён.</translation>
    </message>
    <message>
        <source>%1 requires a file name here; &quot;-&quot; is not accepted</source>
        <translation>для %1 здесь нужно имя файла; &quot;-&quot; не допускается</translation>
    </message>
    <message>
        <source>only one report can go to stdout; specify files for the others</source>
        <translation>в stdout можно вывести только один отчёт; для остальных укажите файлы</translation>
    </message>
    <message>
        <source>%1 and %2 are mutually exclusive</source>
        <translation>%1 и %2 нельзя использовать вместе</translation>
    </message>
    <message>
        <source>--demo diagnoses only the demo node; remove --demo or &quot;%1&quot;</source>
        <translation>--demo проверяет только демо-узел; уберите --demo или &quot;%1&quot;</translation>
    </message>
    <message>
        <source>%1 requires --html, --pdf, --markdown or --json</source>
        <translation>для %1 нужен --html, --pdf, --markdown или --json</translation>
    </message>
    <message>
        <source>--embed-case requires --html or --json</source>
        <translation>для --embed-case нужен --html или --json</translation>
    </message>
    <message>
        <source>The anonymization map is in %1. Do not share it.</source>
        <translation>Таблица замен, сделанных при анонимизации, сохранена в %1. Никому её не передавайте.</translation>
    </message>
    <message>
        <source>specify a node or an --inventory file</source>
        <translation>укажите узел или файл в --inventory</translation>
    </message>
    <message>
        <source>Skipped: %1</source>
        <translation>Пропущено: %1</translation>
    </message>
    <message>
        <source>Connecting to %1 requires running this on your computer:
  %2
Run it? (yes/no)</source>
        <translation>Для подключения к %1 нужно выполнить на вашем компьютере:
  %2
Выполнить? (yes/no)</translation>
    </message>
    <message>
        <source>Other nodes were discovered. To diagnose them, add to the command:
  %1</source>
        <translation>Обнаружены другие узлы. Для их диагностики добавьте в команду:
  %1</translation>
    </message>
    <message>
        <source>--cluster cannot be combined with node addresses or fix run IDs</source>
        <translation>--cluster нельзя указывать вместе с адресами узлов или ID запуска исправления</translation>
    </message>
    <message>
        <source>gordianctl clusters list takes no arguments</source>
        <translation>gordianctl clusters list не принимает аргументов</translation>
    </message>
    <message>
        <source>specify a cluster name, nodes or --inventory, and at most one --identity</source>
        <translation>укажите имя кластера, узлы или --inventory и не более одного --identity</translation>
    </message>
    <message>
        <source>specify one cluster; see gordianctl clusters list</source>
        <translation>укажите один кластер; см. gordianctl clusters list</translation>
    </message>
    <message>
        <source>%1: not checked yet</source>
        <translation>%1: ещё не проверялся</translation>
    </message>
    <message>
        <source>Last check: %1</source>
        <translation>Последняя проверка: %1</translation>
    </message>
    <message>
        <source>Next certificate expiry: %1 (%2)</source>
        <translation>Ближайший сертификат истекает: %1 (%2)</translation>
    </message>
    <message>
        <source>Nodes: %1</source>
        <translation>Узлы: %1</translation>
    </message>
    <message>
        <source>No saved clusters. Add one with: gordianctl clusters add NAME NODE...</source>
        <translation>Нет сохранённых кластеров. Чтобы добавить: gordianctl clusters add NAME NODE...</translation>
    </message>
    <message>
        <source>Saved. To check it: gordianctl diagnose --cluster %1</source>
        <translation>Сохранено. Чтобы проверить: gordianctl diagnose --cluster %1</translation>
    </message>
    <message>
        <source>Changed since the last check:</source>
        <translation>Изменения с прошлой проверки:</translation>
    </message>
    <message>
        <source>Manage saved clusters</source>
        <translation>Управлять сохранёнными кластерами</translation>
    </message>
    <message>
        <source>List saved clusters with their last result, worst first</source>
        <translation>Показать сохранённые кластеры и их состояние, начиная с проблемных</translation>
    </message>
    <message>
        <source>Save a cluster&apos;s nodes and SSH settings, without connecting</source>
        <translation>Сохранить узлы кластера и параметры SSH, не подключаясь</translation>
    </message>
    <message>
        <source>Show past checks and what changed, newest first</source>
        <translation>Показать прошлые проверки и изменения, начиная с последних</translation>
    </message>
    <message>
        <source>Remove a saved cluster and its history</source>
        <translation>Удалить сохранённый кластер и его историю</translation>
    </message>
    <message>
        <source>Use the nodes of a saved cluster and record the check</source>
        <translation>Использовать узлы сохранённого кластера и записать результат проверки</translation>
    </message>
    <message>
        <source>Use the built-in recording of a healthy cluster</source>
        <translation>Использовать встроенную запись исправного кластера</translation>
    </message>
    <message>
        <source>Demo: this is a recording, not your cluster</source>
        <translation>Демо: это запись, а не ваш кластер</translation>
    </message>
    <message>
        <source>Preview a fix, confirm, apply and verify it; roll back on failure</source>
        <translation>Показать план, после подтверждения применить и проверить; при сбое откатить</translation>
    </message>
    <message>
        <source>Apply this plan now? (yes/no)</source>
        <translation>Применить этот план сейчас? (yes/no)</translation>
    </message>
    <message>
        <source>The plan was not confirmed. No changes were made.</source>
        <translation>План не подтверждён. Изменения не внесены.</translation>
    </message>
    <message>
        <source>The added text did not change the diagnosis.</source>
        <translation>Добавленный текст не изменил результат диагностики.</translation>
    </message>
    <message>
        <source>--reboot expects the name of a node, or all</source>
        <translation>--reboot ожидает имя узла или all</translation>
    </message>
    <message>
        <source>--upgrade expects a Kubernetes version such as 1.35 or 1.35.2</source>
        <translation>--upgrade ожидает версию Kubernetes, например 1.35 или 1.35.2</translation>
    </message>
    <message>
        <source>use gordianctl preflight with one of --upgrade VERSION, --reboot NODE or --certificates</source>
        <translation>используйте gordianctl preflight с одним из параметров --upgrade VERSION, --reboot NODE или --certificates</translation>
    </message>
    <message>
        <source>%1 takes no value</source>
        <translation>%1 не принимает значение</translation>
    </message>
    <message>
        <source>invalid arguments; see gordianctl --help</source>
        <translation>недопустимые аргументы; см. gordianctl --help</translation>
    </message>
    <message>
        <source>%1 is an input; specify another file for the output</source>
        <translation>%1 — входной файл; укажите для вывода другой</translation>
    </message>
    <message>
        <source>the argument after --json could be an input or the output; use --json=FILE to write a file, or put --json last to print</source>
        <translation>аргумент после --json может быть и входными данными, и файлом для вывода; для записи в файл укажите --json=FILE, для вывода на экран поставьте --json в конце</translation>
    </message>
    <message>
        <source>specify two case files, the earlier one first</source>
        <translation>укажите два файла дела, сначала более ранний</translation>
    </message>
    <message>
        <source>Check an upgrade, a reboot or certificate expiry in advance</source>
        <translation>Заранее проверить обновление, перезагрузку или срок действия сертификатов</translation>
    </message>
    <message>
        <source>Show what changed between two saved checks</source>
        <translation>Показать изменения между двумя сохраненными проверками</translation>
    </message>
    <message>
        <source>Check an upgrade to this Kubernetes version</source>
        <translation>Проверить обновление до этой версии Kubernetes</translation>
    </message>
    <message>
        <source>Check a reboot of this node, or of all nodes in turn (all)</source>
        <translation>Проверить перезагрузку этого узла или всех по очереди (all)</translation>
    </message>
    <message>
        <source>List certificate expiry dates</source>
        <translation>Показать сроки действия сертификатов</translation>
    </message>
    <message>
        <source>Write certificate expiry dates as iCalendar</source>
        <translation>Записать сроки действия сертификатов в формате iCalendar</translation>
    </message>
    <message>
        <source>Add --verbose for the whole diagnosis.</source>
        <translation>Полная диагностика: добавьте --verbose.</translation>
    </message>
    <message>
        <source>(%1 more lines: see --verbose)</source>
        <translation>(ещё строк: %1; см. --verbose)</translation>
    </message>
    <message>
        <source>If a step fails, the recovery pauses. --verbose prints the shell functions.</source>
        <translation>Если шаг завершится с ошибкой, восстановление приостановится. Функции оболочки выводит --verbose.</translation>
    </message>
    <message>
        <source>No automated fix is available. No changes were made.</source>
        <translation>Автоматического исправления нет. Ничего не изменено.</translation>
    </message>
    <message>
        <source>No changes were made. To answer without a prompt, save the answer in a file and add --set %1=FILE.</source>
        <translation>Изменения не внесены. Чтобы ответить без запроса, сохраните ответ в файле и добавьте --set %1=ФАЙЛ.</translation>
    </message>
    <message>
        <source>No changes were made. To answer without a prompt, add --set %1=VALUE.</source>
        <translation>Ничего не изменено. Чтобы ответить без запроса, добавьте --set %1=VALUE.</translation>
    </message>
    <message>
        <source>Your answer for %1 (empty to cancel):</source>
        <translation>Ваш ответ для %1 (пустой — отмена):</translation>
    </message>
    <message>
        <source>Answer a question of the fix or recovery</source>
        <translation>Ответить на вопрос исправления или восстановления</translation>
    </message>
    <message>
        <source>The fix or recovery to use (default: the next step of the diagnosis)</source>
        <translation>Исправление или восстановление (по умолчанию — следующий шаг из диагностики)</translation>
    </message>
    <message>
        <source>Print the whole diagnosis, and every script of a plan</source>
        <translation>Вывести диагностику целиком и все скрипты плана</translation>
    </message>
    <message>
        <source>Diagnose, preview and apply a fix; or manage fixes</source>
        <translation>Найти причину, показать и применить исправление; управлять исправлениями</translation>
    </message>
    <message>
        <source>Read the API through this kubeconfig context (default without nodes: the current one)</source>
        <translation>Читать API через этот контекст kubeconfig (без узлов по умолчанию — текущий)</translation>
    </message>
    <message>
        <source>Use this kubeconfig instead of your own</source>
        <translation>Использовать этот kubeconfig вместо вашего</translation>
    </message>
    <message>
        <source>The namespace to diagnose, or that of KIND/NAME</source>
        <translation>Пространство имён для диагностики или для KIND/NAME</translation>
    </message>
    <message>
        <source>specify either nodes, or at most one object such as pod/NAME; --context, --kubeconfig and --namespace do not apply to nodes</source>
        <translation>укажите либо узлы, либо не более одного объекта, например pod/NAME; --context, --kubeconfig и --namespace к узлам не относятся</translation>
    </message>
    <message>
        <source>New: %1  [%2]</source>
        <translation>Новое: %1  [%2]</translation>
    </message>
    <message>
        <source>A scheduled check was missed. Interval: %1</source>
        <translation>Проверка по расписанию пропущена. Интервал: %1</translation>
    </message>
    <message>
        <source>Interval of scheduled checks: %1</source>
        <translation>Интервал проверок по расписанию: %1</translation>
    </message>
    <message>
        <source>Silenced until %1: %2 (%3)</source>
        <translation>Без уведомлений до %1: %2 (%3)</translation>
    </message>
    <message>
        <source>Checks run while Gordian is open, or when a timer runs gordianctl clusters check.</source>
        <translation>Проверки выполняются, пока открыт Gordian, или когда таймер запускает gordianctl clusters check.</translation>
    </message>
    <message>
        <source>An outage is reported even if it is silenced.</source>
        <translation>Об отказе сообщается, даже если уведомления отключены.</translation>
    </message>
    <message>
        <source>The revert did not help and was rolled back. That change is ruled out.</source>
        <translation>Возврат не помог и отменён. Это изменение исключено из причин.</translation>
    </message>
    <message>
        <source>--baseline requires nodes or --cluster</source>
        <translation>для --baseline нужны узлы или --cluster</translation>
    </message>
    <message>
        <source>specify one cluster, and --every</source>
        <translation>укажите один кластер и --every</translation>
    </message>
    <message>
        <source>specify a cluster, the ID of a finding, --for and --reason</source>
        <translation>укажите кластер, идентификатор проблемы, --for и --reason</translation>
    </message>
    <message>
        <source>clusters takes list, add, history, schedule, check, silence or remove</source>
        <translation>после clusters укажите list, add, history, schedule, check, silence или remove</translation>
    </message>
    <message>
        <source>Set how often a cluster is checked</source>
        <translation>Задать, как часто проверять кластер</translation>
    </message>
    <message>
        <source>Check these clusters, or those that are due, and report new findings</source>
        <translation>Проверить эти кластеры или те, которым пора, и сообщить о новых проблемах</translation>
    </message>
    <message>
        <source>Stop reporting a warning for some time</source>
        <translation>На время отключить уведомления о предупреждении</translation>
    </message>
    <message>
        <source>expected off, or a time from %1m to 366d such as 6h; got &quot;%2&quot;</source>
        <translation>нужно off или время от %1m до 366d, например 6h; указано «%2»</translation>
    </message>
    <message>
        <source>Time between checks, such as 30m, 6h or 1d; or off</source>
        <translation>Время между проверками, например 30m, 6h или 1d; либо off</translation>
    </message>
    <message>
        <source>How long the silence lasts; off ends it</source>
        <translation>На какое время отключить уведомления; off включает их</translation>
    </message>
    <message>
        <source>Why it is silenced</source>
        <translation>Почему уведомления отключены</translation>
    </message>
    <message>
        <source>Post new findings to the URL in this file</source>
        <translation>Отправлять новые проблемы на URL из этого файла</translation>
    </message>
    <message>
        <source>Write metrics for the Prometheus node exporter</source>
        <translation>Записать метрики для Prometheus node exporter</translation>
    </message>
    <message>
        <source>Compare with this saved case instead of the last healthy check</source>
        <translation>Сравнить с этим файлом диагностики, а не с последней успешной проверкой</translation>
    </message>
    <message>
        <source>To remove it: gordianctl clusters remove %1</source>
        <translation>Чтобы удалить его: gordianctl clusters remove %1</translation>
    </message>
    <message>
        <source>unfinished</source>
        <translation>не завершено</translation>
    </message>
    <message>
        <source>%1 (journal damaged)</source>
        <translation>%1 (журнал повреждён)</translation>
    </message>
    <message>
        <source>The journal of fix %1 is damaged: its plan is unreadable.</source>
        <translation>Журнал исправления %1 повреждён: его план не читается.</translation>
    </message>
    <message>
        <source>The journal of fix %1 is damaged, or ends before its first step.</source>
        <translation>Журнал исправления %1 повреждён или обрывается до первого шага.</translation>
    </message>
    <message>
        <source>The journal of fix %1 is damaged. Unreadable records: %2.</source>
        <translation>Журнал исправления %1 повреждён. Нечитаемых записей: %2.</translation>
    </message>
    <message>
        <source>The fix may be half applied. Recover the journal from its node, then resume or roll back:
  gordianctl fix adopt NODE
A fix for several nodes cannot be recovered: restore from %2 on each node by hand, and delete the lock beside it. Then, or if no node has that directory:
  gordianctl fix abandon %1</source>
        <translation>Исправление могло быть применено частично. Восстановите журнал с его узла, затем продолжите или откатите:
  gordianctl fix adopt NODE
Журнал исправления для нескольких узлов восстановить нельзя: вручную верните файлы из %2 на каждом узле и удалите лежащий рядом lock. После этого, а также если такого каталога нет ни на одном узле:
  gordianctl fix abandon %1</translation>
    </message>
    <message>
        <source>The fix may be half applied. Either command first completes the journal from the nodes:
  gordianctl fix resume %1
  gordianctl fix rollback %1</source>
        <translation>Исправление могло быть применено частично. Любая из этих команд сначала дополнит журнал данными с узлов:
  gordianctl fix resume %1
  gordianctl fix rollback %1</translation>
    </message>
    <message>
        <source>Completing it from the nodes.</source>
        <translation>Он будет дополнен данными с узлов.</translation>
    </message>
    <message>
        <source>The previous %1 is kept as %2.</source>
        <translation>Прежний файл %1 сохранён как %2.</translation>
    </message>
    <message>
        <source>not checked again: %1</source>
        <translation>повторно не проверено: %1</translation>
    </message>
    <message>
        <source>This is a workaround, and stays a warning until it is undone. %1</source>
        <translation>Это обходное решение: предупреждение о нём останется, пока оно не отменено. %1</translation>
    </message>
    <message>
        <source>The fix may be half applied. Recover the journal from its node, then resume or roll back:
  gordianctl fix adopt NODE
A fix for several nodes cannot be recovered. On each node, restore the files that %2/plan.json names from the directory backup beside it, and delete %2/../lock. Then, or if no node has that plan:
  gordianctl fix abandon %1</source>
        <translation>Исправление могло быть применено частично. Восстановите журнал с его узла, затем продолжите или откатите:
  gordianctl fix adopt NODE
Журнал исправления для нескольких узлов восстановить нельзя. На каждом узле верните файлы, перечисленные в %2/plan.json, из соседнего каталога backup и удалите %2/../lock. После этого, а также если такого плана нет ни на одном узле:
  gordianctl fix abandon %1</translation>
    </message>
    <message>
        <source>Save the case to this file; another case in it is kept beside it</source>
        <translation>Сохранить диагностику в этот файл; прежняя сохраняется рядом</translation>
    </message>
    <message>
        <source>specify what to change with --object KIND:NAME; see gordianctl change --help</source>
        <translation>укажите, что изменить: --object KIND:NAME; см. gordianctl change --help</translation>
    </message>
    <message>
        <source>Change a setting, file or object, with a preview and a rollback</source>
        <translation>Изменить настройку, файл или объект с предпросмотром и откатом</translation>
    </message>
    <message>
        <source>--object expects KIND:NAME, such as flag:--node-ip</source>
        <translation>--object ожидает KIND:NAME, например flag:--node-ip</translation>
    </message>
    <message>
        <source>%1 belongs to the --object before it, and only once</source>
        <translation>%1 относится к предыдущему --object и указывается один раз</translation>
    </message>
    <message>
        <source>What to change (repeatable). KIND: setting, flag, file, unit, sysctl, module, mount, image, link, route, rule, apiField, apiObject</source>
        <translation>Что изменить (можно повторять). KIND: setting, flag, file, unit, sysctl, module, mount, image, link, route, rule, apiField, apiObject</translation>
    </message>
    <message>
        <source>Its node, if there are several</source>
        <translation>Его узел, если узлов несколько</translation>
    </message>
    <message>
        <source>The file or API object that has it</source>
        <translation>Файл или объект API, в котором он находится</translation>
    </message>
    <message>
        <source>set (default), remove, rename, replace, move, copy, fetch, mode, reinstall, regenerate, restart, undo, revert</source>
        <translation>set (по умолчанию), remove, rename, replace, move, copy, fetch, mode, reinstall, regenerate, restart, undo, revert</translation>
    </message>
    <message>
        <source>The new value</source>
        <translation>Новое значение</translation>
    </message>
    <message>
        <source>Read the new value from this file</source>
        <translation>Прочитать новое значение из этого файла</translation>
    </message>
    <message>
        <source>The text to replace</source>
        <translation>Заменяемый текст</translation>
    </message>
    <message>
        <source>%1 must be UTF-8 text of at most 512 KB</source>
        <translation>%1 должен быть текстом в UTF-8 не больше 512 КБ</translation>
    </message>
    <message>
        <source>--old and --do replace go together</source>
        <translation>--old и --do replace указываются вместе</translation>
    </message>
    <message>
        <source>new: %1</source>
        <translation>новое: %1</translation>
    </message>
    <message>
        <source>With a preview and a rollback%1:</source>
        <translation>С предпросмотром и откатом%1:</translation>
    </message>
</context>
</TS>
