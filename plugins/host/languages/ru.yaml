language: ru
texts:
  - en: 'Download it again for this architecture and verify its checksum.'
    ru: 'Скачайте файл заново для этой архитектуры и проверьте контрольную сумму.'
  - en: '{object} is not a binary for this architecture'
    ru: '{object} не является программой для этой архитектуры'
  - en: 'A shared library is missing or too old: {object}'
    ru: 'Разделяемая библиотека отсутствует или устарела: {object}'
  - en: 'A command-line client may have rejected the flag'
    ru: 'Флаг мог отклонить клиент командной строки'
  - en: 'The journal shows a reboot'
    ru: 'В журнале видна перезагрузка'
  - en: 'what the reboot changed: services, swap, the IP address or kernel settings'
    ru: 'что изменила перезагрузка: службы, swap, IP-адрес или параметры ядра'
  - en: 'The packet exceeds the path MTU'
    ru: 'Пакет превышает MTU пути'
  - en: '{object} is not bound'
    ru: '{object} не привязан к тому'
  - en: 'Service {object} has no external IP address'
    ru: 'У Service {object} нет внешнего IP-адреса'
  - en: 'The CNI agent has not started on the node'
    ru: 'Агент CNI не запустился на узле'
  - en: 'Check the kubeconfig and proxy settings of this user. Without a kubeconfig, kubectl uses localhost:8080.'
    ru: 'Проверьте kubeconfig и настройки прокси этого пользователя. Без kubeconfig kubectl обращается к localhost:8080.'
  - en: 'kubectl reaches a web server or proxy instead of the API server'
    ru: 'kubectl попадает на веб-сервер или прокси вместо API-сервера'
  - en: 'Use sudo, or make a copy that only your user can read and set KUBECONFIG to it.'
    ru: 'Используйте sudo или сделайте копию, доступную только вам, и укажите её в KUBECONFIG.'
  - en: 'The current user has no permission to read the kubeconfig {object}'
    ru: 'У текущего пользователя нет прав на чтение kubeconfig {object}'
  - en: 'Run mount --make-rshared on that mount point, and repeat it at every boot.'
    ru: 'Выполните mount --make-rshared для этой точки монтирования и повторяйте это при каждой загрузке.'
  - en: 'Mount propagation fails because {object} is not a shared mount'
    ru: 'Распространение монтирования не работает: {object} не является shared'
  - en: 'Install a static build or the package for this OS release.'
    ru: 'Установите статическую сборку или пакет для этого выпуска ОС.'
  - en: 'The binary needs {object}, which is newer than the installed glibc'
    ru: 'Программе нужна {object}, а установленная glibc старее'
  - en: 'Each minor version has its own repository. Configure it, refresh the package index, and check for excluded packages.'
    ru: 'У каждой минорной версии свой репозиторий. Настройте его, обновите индекс пакетов и проверьте исключения.'
  - en: 'No configured repository offers this Kubernetes package version'
    ru: 'В настроенных репозиториях нет этой версии пакета Kubernetes'
  - en: 'Download Release.key from the repository again, into the keyring that signed-by names.'
    ru: 'Заново скачайте Release.key из репозитория в файл, указанный в signed-by.'
  - en: 'The signing key of the package repository is expired or missing'
    ru: 'Ключ подписи репозитория пакетов истёк или отсутствует'
  - en: 'Switch to the community-owned repository for your minor version.'
    ru: 'Перейдите на репозиторий сообщества для вашей минорной версии.'
  - en: 'The legacy Kubernetes package repository no longer exists'
    ru: 'Старого репозитория пакетов Kubernetes больше нет'
  - en: '{host.os}'
    ru: '{host.os}'
  - en: AppArmor is enabled but apparmor_parser is not installed
    ru: AppArmor включён, но apparmor_parser не установлен
  - en: AppArmor is enabled in the kernel on {node}, but apparmor_parser, which the runtime requires, is missing
    ru: В ядре на {node} включён AppArmor, но нет apparmor_parser, необходимого для runtime
  - en: >-
      The runtime loads its AppArmor profile with apparmor_parser. Without this binary, container creation fails even though sandboxes are Ready.
    ru: >-
      Runtime загружает профиль AppArmor через apparmor_parser. Без этой утилиты контейнеры не создаются, хотя sandbox в состоянии Ready.
  - en: No containers can be created on the node (CreateContainerError), although sandboxes are Ready.
    ru: На узле не создаются контейнеры (CreateContainerError), хотя sandbox в состоянии Ready.
  - en: 'AppArmor is enabled, apparmor_parser is missing, and a related error was logged in the last hour.'
    ru: 'AppArmor включён, apparmor_parser отсутствует, и в логах за последний час есть связанная с этим ошибка.'
  - en: Install the AppArmor tools.
    ru: Установите утилиты AppArmor.
  - en: The package manager may restart services.
    ru: Менеджер пакетов может перезапустить сервисы.
  - en: The affected service starts or restarts.
    ru: Затронутый сервис запустится или перезапустится.
  - en: Restart the runtime.
    ru: Перезапустите runtime.
  - en: If AppArmor is not needed, disable it with the apparmor=0 boot parameter.
    ru: Если AppArmor не нужен, отключите его параметром ядра apparmor=0.
  - en: Containers run without AppArmor confinement
    ru: Контейнеры останутся без защиты AppArmor
  - en: AppArmor profile is not loaded
    ru: Профиль AppArmor не загружен
  - en: AppArmor is enabled but apparmor_parser is missing
    ru: 'AppArmor включён, но apparmor_parser отсутствует'
  - en: AppArmor is enabled but apparmor_parser was not found
    ru: 'AppArmor включён, но apparmor_parser не найден'
  - en: 'Pods stuck in Terminating: AppArmor denies runc signals'
    ru: 'Поды зависают в Terminating: AppArmor блокирует сигналы runc'
  - en: AppArmor on {node} denies the signals that runc sends to stop containers
    ru: AppArmor на {node} блокирует сигналы, которыми runc останавливает контейнеры
  - en: >-
      Ubuntu 23.10 and 24.04 give runc its own AppArmor profile, and the container profile in older containerd packages does not allow signals from
      runc. Containers start and run, but pods get stuck in Terminating.
    ru: >-
      В Ubuntu 23.10 и 24.04 у runc свой профиль AppArmor, а профиль контейнеров в старых пакетах containerd не разрешает сигналы от runc. Контейнеры
      запускаются и работают, но поды зависают в Terminating.
  - en: Containers cannot be stopped, and deleted pods are stuck in Terminating.
    ru: Контейнеры не останавливаются, удаляемые поды зависают в Terminating.
  - en: AppArmor is enabled and logged a denied signal from runc in the last 3 hours.
    ru: AppArmor включён, и в логе за последние 3 часа есть запись о блокировке сигнала от runc.
  - en: Check the kernel log for signals denied by AppArmor.
    ru: Найдите в логе ядра записи о сигналах, которые заблокировал AppArmor.
  - en: Install the fixed containerd (1.7.19 or the distribution's update) and runc packages.
    ru: Установите исправленные пакеты containerd (1.7.19 или обновление дистрибутива) и runc.
  - en: As a workaround, unload only the AppArmor profile for runc.
    ru: В качестве временного решения выгрузите только профиль AppArmor для runc.
  - en: runc runs unconfined until you remove the /etc/apparmor.d/disable/runc symlink
    ru: 'AppArmor не ограничивает runc, пока не удалён симлинк /etc/apparmor.d/disable/runc'
  - en: 'Runtime cannot signal containers: permission denied'
    ru: 'Runtime не может отправить сигнал контейнерам: permission denied'
  - en: 'IP forwarding or the br_netfilter module is not enabled'
    ru: 'Не включена пересылка IP-пакетов или модуль br_netfilter'
  - en: 'Pod traffic on {node} is not forwarded or bypasses the Service rules: {subject} is 0'
    ru: 'Трафик подов на {node} не пересылается или обходит правила Service: {subject} = 0'
  - en: >-
      Cross-node pod traffic requires IP forwarding. Service traffic between pods on the same bridge requires
      br_netfilter.
    ru: >-
      Для трафика подов между узлами нужен IP forwarding. Для трафика Service между подами одного моста нужен
      br_netfilter.
  - en: Pods cannot reach other nodes, or Service and DNS traffic between pods on the same node fails.
    ru: Подам недоступны другие узлы, либо не работают Service и DNS между подами одного узла.
  - en: >-
      net.ipv4.ip_forward is 0. Alternatively, the node uses the bridge or flannel CNI plugin and
      net.bridge.bridge-nf-call-iptables is 0.
    ru: >-
      net.ipv4.ip_forward равен 0. Другой признак: используется CNI-плагин bridge или flannel, а
      net.bridge.bridge-nf-call-iptables равен 0.
  - en: Load br_netfilter and set ip_forward and bridge-nf-call-iptables to 1.
    ru: Загрузите br_netfilter и задайте значение 1 для ip_forward и bridge-nf-call-iptables.
  - en: The node starts routing packets
    ru: Узел начнёт маршрутизировать пакеты
  - en: Persist the settings in /etc/modules-load.d/k8s.conf and /etc/sysctl.d/k8s.conf.
    ru: Сохраните настройки в /etc/modules-load.d/k8s.conf и /etc/sysctl.d/k8s.conf.
  - en: DNS reply bypassed the Service rules (br_netfilter is off)
    ru: Ответ DNS пришёл в обход правил Service (br_netfilter выключен)
  - en: 'kubeadm: IP forwarding or bridge netfilter is off'
    ru: 'kubeadm: IP forwarding или bridge netfilter выключен'
  - en: Running workloads and services are not interrupted.
    ru: Рабочие нагрузки и службы не останавливаются.
  - en: Memory cgroup is disabled
    ru: Контроллер cgroup memory отключён
  - en: The kernel on {node} is running without the memory cgroup
    ru: Ядро на {node} работает без контроллера cgroup memory
  - en: >-
      Some OS images, notably for Raspberry Pi, boot with the memory cgroup disabled. The kubelet and runc cannot set
      limits and exit.
    ru: >-
      В некоторых образах ОС, особенно для Raspberry Pi, контроллер memory отключён. kubelet и runc не могут задать
      лимиты и завершаются.
  - en: The kubelet and containers fail to start. The node is NotReady or cannot join.
    ru: kubelet и контейнеры не запускаются. Узел в NotReady или не присоединяется.
  - en: The memory controller is disabled in /proc/cgroups or, on cgroup v2, missing from cgroup.controllers.
    ru: Контроллер memory отключён в /proc/cgroups или, при cgroup v2, отсутствует в cgroup.controllers.
  - en: Check the kernel command line and confirm that the memory controller is missing.
    ru: Проверьте параметры загрузки ядра и убедитесь, что контроллера memory нет.
  - en: >-
      Add "cgroup_enable=memory cgroup_memory=1" to the kernel command line and remove cgroup_disable=memory. With GRUB:
    ru: 'Добавьте "cgroup_enable=memory cgroup_memory=1" в параметры ядра и уберите cgroup_disable=memory. Для GRUB:'
  - en: 'To roll back: restore /root/grub.bak'
    ru: 'Откат: восстановите /root/grub.bak'
  - en: On a Raspberry Pi, append the parameters to the single line in cmdline.txt.
    ru: На Raspberry Pi допишите параметры в конец единственной строки cmdline.txt.
  - en: A second line in cmdline.txt prevents the node from booting; to roll back, restore cmdline.txt.bak
    ru: Если в cmdline.txt появится вторая строка, узел не загрузится; для отката восстановите cmdline.txt.bak
  - en: Drain and reboot the node, then check again.
    ru: Выполните drain, перезагрузите узел и повторите проверку.
  - en: The node is down for a few minutes
    ru: Узел будет недоступен несколько минут
  - en: Memory cgroup
    ru: Контроллер cgroup memory
  - en: Kernel was booted without the memory cgroup
    ru: Ядро загружено без контроллера cgroup memory
  - en: cgroup v2 has no memory controller
    ru: В cgroup v2 нет контроллера memory
  - en: Memory cgroup is enabled
    ru: Контроллер cgroup memory включён
  - en: Memory cgroup is missing
    ru: Нет контроллера cgroup memory
  - en: Memory cgroup is explicitly enabled
    ru: Контроллер cgroup memory включён явно
  - en: Kernel has no pids cgroup controller
    ru: В ядре нет контроллера cgroup pids
  - en: 'The kernel on {node} cannot limit the number of processes: it has no pids cgroup controller'
    ru: 'Ядро на {node} не может ограничивать число процессов: нет контроллера cgroup pids'
  - en: >-
      Since 1.20, the kubelet requires the pids cgroup. It is missing from kernels built without CONFIG_CGROUP_PIDS, which are common on single-board
      computers and NAS devices. The kubelet only logs an error about top-level QoS containers.
    ru: >-
      Начиная с 1.20 kubelet требует контроллер cgroup pids. Его нет в ядрах без CONFIG_CGROUP_PIDS, которые часто стоят на одноплатных компьютерах и
      NAS. В логе kubelet видна только ошибка про top-level QoS containers.
  - en: The kubelet fails to start. The node is NotReady or cannot join the cluster.
    ru: kubelet не запускается. Узел в NotReady или не может присоединиться к кластеру.
  - en: The kernel was built without CONFIG_CGROUP_PIDS, or /proc/cgroups shows pids as disabled.
    ru: Ядро собрано без CONFIG_CGROUP_PIDS либо pids отключён в /proc/cgroups.
  - en: Find pids in /proc/cgroups; the last column must be 1.
    ru: 'Найдите pids в /proc/cgroups: в последнем столбце должна быть 1.'
  - en: >-
      Install a kernel with CONFIG_CGROUP_PIDS or remove cgroup_disable=pids from the kernel command line, then reboot.
    ru: Установите ядро с CONFIG_CGROUP_PIDS или уберите cgroup_disable=pids из параметров ядра и перезагрузите узел.
  - en: The node reboots.
    ru: Узел перезагрузится.
  - en: pids cgroup is missing
    ru: Нет контроллера cgroup pids
  - en: 'Control plane OOMKilled: node is out of memory'
    ru: 'Процессы control plane завершаются с OOMKilled: на узле не хватает памяти'
  - en: '{node} ran out of memory and the kernel killed {seen.process}'
    ru: Закончилась память на {node}, и ядро завершило {seen.process}
  - en: >-
      When memory runs out, the OOM killer kills the largest process. Control plane components restart and are killed
      again.
    ru: >-
      При нехватке памяти OOM killer завершает самый большой процесс. Компоненты control plane перезапускаются и
      завершаются снова.
  - en: Control plane components are repeatedly OOMKilled, and the API may be intermittently unavailable.
    ru: Компоненты control plane постоянно завершаются с OOMKilled, API может периодически быть недоступен.
  - en: The kernel log shows an OOM kill of a control plane process in the last hour.
    ru: 'По логу ядра видно, что за последний час OOM killer завершал процесс control plane.'
  - en: Find the top memory consumers.
    ru: Найдите основных потребителей памяти.
  - en: Add memory to the node or reduce its load.
    ru: Добавьте узлу памяти или снизьте нагрузку.
  - en: Node ran out of memory (system OOM)
    ru: На узле закончилась память (system OOM)
  - en: Process was killed (exit code 137)
    ru: Процесс принудительно завершён (код 137)
  - en: Insufficient memory for a control plane node
    ru: Недостаточно памяти для узла control plane
  - en: Control plane process was OOM-killed
    ru: Процесс control plane завершён по OOM
  - en: Node CPU is saturated
    ru: CPU узла перегружен
  - en: Processes on {node} wait for CPU {host.pressure-cpu}% of the time, and for disk I/O only {host.pressure-io}%
    ru: Процессы на {node} ждут CPU {host.pressure-cpu}% времени, а диск — только {host.pressure-io}%
  - en: >-
      etcd measures write latency in wall-clock time. Under CPU starvation, every write, heartbeat, and request looks
      slow, so etcd warns about the disk even though the kernel shows no I/O pressure. Probes time out, leases are lost,
      and control plane pods restart.
    ru: >-
      В задержку записи, которую измеряет etcd, входит и ожидание CPU. При нехватке CPU запись, heartbeat и запросы замедляются, и etcd предупреждает
      о медленном диске, хотя ожидания I/O нет. Пробы завершаются по таймауту, истекают lease, поды control plane перезапускаются.
  - en: The API and etcd are slow. Probes time out, leases are lost, and control plane pods restart.
    ru: 'API и etcd работают медленно. Пробы завершаются по таймауту, истекают lease, поды control plane перезапускаются.'
  - en: >-
      I/O pressure (PSI) is below 10%, while CPU pressure is at least 60% (or 40% if etcd repeatedly warns about latency).
    ru: >-
      Ожидание I/O (PSI) ниже 10%, а ожидание CPU не ниже 60% (или 40%, если etcd неоднократно предупреждает о задержках).
  - en: Find the top CPU consumers.
    ru: Найдите основных потребителей CPU.
  - en: 'On a VM, check CPU steal (st column): more than a few percent means the hypervisor is overcommitted.'
    ru: 'На ВМ проверьте CPU steal (столбец st): больше нескольких процентов означает переподписку гипервизора.'
  - en: Move workloads off the node or add CPUs; the control plane alone needs at least two.
    ru: 'Перенесите нагрузку с узла или добавьте CPU: самому control plane нужно не менее двух ядер.'
  - en: API server latency
    ru: Задержка API-сервера
  - en: 'API server health check is slow: {apiserver.livez-seconds} s'
    ru: 'API-сервер медленно отвечает на health check: {apiserver.livez-seconds} с'
  - en: API server health check takes {apiserver.livez-seconds} s
    ru: Проверка состояния API-сервера занимает {apiserver.livez-seconds} с
  - en: No response from the API server
    ru: Нет ответа от API-сервера
  - en: etcd backend commit latency
    ru: Задержка backend commit в etcd
  - en: >-
      Write latency looks high, but the measurement is unreliable: CPU pressure is high ({host.pressure-cpu}%) and I/O pressure is low
    ru: 'Задержка записи высокая, но замер ненадёжен: процессы ждут CPU ({host.pressure-cpu}% времени), а не диск'
  - en: 'p99 commit latency is {etcd.commit-p99-ms} ms or more: the disk is too slow'
    ru: 'p99 задержки commit не менее {etcd.commit-p99-ms} мс: диск слишком медленный'
  - en: p99 commit latency is at most {etcd.commit-p99-ms} ms
    ru: p99 задержки commit не более {etcd.commit-p99-ms} мс
  - en: Too few commits to measure latency
    ru: Слишком мало операций commit для оценки задержки
  - en: Disk fsync latency
    ru: Задержка fsync диска
  - en: p99 fsync latency is {etcd.fsync-p99-ms} ms or more
    ru: p99 задержки fsync не менее {etcd.fsync-p99-ms} мс
  - en: 'No disk write completed in 1.5 s; pending writes: {etcd.fsync-stuck}'
    ru: 'За 1,5 с не завершилась ни одна запись на диск; операций в очереди: {etcd.fsync-stuck}'
  - en: 'Current fsync latency is {etcd.fsync-now-ms} ms: above the heartbeat interval'
    ru: 'Текущая задержка fsync {etcd.fsync-now-ms} мс: больше интервала heartbeat'
  - en: 'p99.9 fsync latency is {etcd.fsync-p999-ms} ms or more: above the heartbeat interval'
    ru: 'p99.9 задержки fsync не менее {etcd.fsync-p999-ms} мс: больше интервала heartbeat'
  - en: p99 fsync latency is at most {etcd.fsync-p99-ms} ms
    ru: p99 задержки fsync не более {etcd.fsync-p99-ms} мс
  - en: fsync latency is unknown
    ru: Задержка fsync неизвестна
  - en: etcd leader changes
    ru: Смены лидера etcd
  - en: 'Frequent leader elections in the last hour: the network or a disk is too slow'
    ru: 'Частые выборы лидера за последний час: медленная сеть или диск'
  - en: No frequent leader elections in the last hour
    ru: Частых выборов лидера за последний час не было
  - en: Slow etcd requests
    ru: Медленные запросы etcd
  - en: etcd repeatedly logs "took too long"
    ru: В логе etcd повторяется "took too long"
  - en: Few or no slow requests in the etcd log
    ru: Медленных запросов в логе etcd мало или нет
  - en: CPU pressure
    ru: Ожидание CPU (PSI)
  - en: Processes wait for CPU {host.pressure-cpu}% of the time
    ru: Процессы ждут CPU {host.pressure-cpu}% времени
  - en: CPU pressure is {host.pressure-cpu}%
    ru: 'Ожидание CPU: {host.pressure-cpu}%'
  - en: No data on CPU pressure
    ru: Нет данных об ожидании CPU
  - en: Load average
    ru: Нагрузка (load average)
  - en: >-
      A few minutes ago, load average was {host.load-per-cpu} per CPU; processes now spend little time waiting for
      resources
    ru: Несколько минут назад load average был {host.load-per-cpu} на CPU; сейчас процессы почти не ждут ресурсов
  - en: 'Load average is {host.load-per-cpu} per CPU (CPU or I/O wait): probes and leases time out'
    ru: 'Load average {host.load-per-cpu} на CPU (ожидание CPU или I/O): таймауты проб и lease'
  - en: Load average is {host.load-per-cpu} per CPU
    ru: Load average {host.load-per-cpu} на CPU
  - en: No data on load average
    ru: Нет данных о load average
  - en: etcd lost its leader
    ru: etcd потерял лидера
  - en: etcd requests are slow
    ru: etcd медленно обрабатывает запросы
  - en: CPU does not support x86-64-v2 required by images
    ru: CPU не поддерживает x86-64-v2, необходимый образам
  - en: 'A binary requires x86-64-v2, which the CPU on {node} does not support'
    ru: CPU на {node} не поддерживает x86-64-v2, который требуется одной из программ
  - en: >-
      RHEL 9-based images, including Calico, require x86-64-v2 and exit immediately without it. Most hardware supports
      it, but the kvm64 and qemu64 VM CPU types hide it.
    ru: >-
      Образы на базе RHEL 9, включая Calico, требуют x86-64-v2 и без него сразу завершаются. Оборудование обычно его
      поддерживает, но типы CPU kvm64 и qemu64 скрывают это от ВМ.
  - en: Pods that require x86-64-v2 go into CrashLoopBackOff. If Calico is affected, pod networking fails.
    ru: Поды, которым нужен x86-64-v2, уходят в CrashLoopBackOff. Если затронут Calico, не работает сеть подов.
  - en: The CPU supports only baseline x86-64, and a process logs an error such as "CPU does not support x86-64-v2".
    ru: CPU поддерживает только базовый x86-64, а процесс выдаёт ошибку вида "CPU does not support x86-64-v2".
  - en: Check which x86-64 levels the CPU supports.
    ru: Проверьте, какие уровни x86-64 поддерживает CPU.
  - en: Set the VM CPU type to "host" and power-cycle the VM.
    ru: Задайте для ВМ тип CPU "host", затем выключите и включите её.
  - en: The node is down during the restart
    ru: На время перезапуска узел недоступен
  - en: Binary requires a newer CPU
    ru: Программе нужен более новый CPU
  - en: Node disk is full or nearly full (DiskPressure)
    ru: Диск узла заполнен или почти заполнен (DiskPressure)
  - en: 'A disk on {node} is full or nearly full: the kubelet evicts pods or cannot write'
    ru: 'Диск на {node} заполнен или почти заполнен: kubelet вытесняет поды или не может записывать данные'
  - en: >-
      Below 10% free space (15% for images), the kubelet deletes images and evicts pods, except static and other
      critical pods. New pods are rejected.
    ru: >-
      Когда свободно менее 10% (для образов — 15%), kubelet удаляет образы и вытесняет поды, кроме статических и других
      критически важных. Новые поды не принимаются.
  - en: Pods are evicted from the node, and new ones are rejected. It reports DiskPressure.
    ru: Поды выселяются с узла, новые не принимаются. Узел сообщает о DiskPressure.
  - en: 'A disk is at least 90% full (or 80% if the kubelet logged disk pressure in the last 10 minutes).'
    ru: 'Диск заполнен минимум на 90% (или на 80%, если за последние 10 минут kubelet сообщал о нехватке места).'
  - en: Find what is using the disk space.
    ru: Найдите, что занимает место на диске.
  - en: Delete unused images and old journald logs.
    ru: Удалите неиспользуемые образы и старые логи journald.
  - en: Images are pulled again when needed; never modify {path.etcd-data}
    ru: Образы скачаются заново при необходимости; ничего не меняйте в {path.etcd-data}
  - en: After freeing space, wait five minutes for DiskPressure to clear.
    ru: Освободив место, подождите пять минут, пока снимется DiskPressure.
  - en: 'kubelet or runtime write failed: no space left'
    ru: 'Ошибка записи kubelet или runtime: нет места'
  - en: Disk is failing (I/O errors)
    ru: Отказ диска (ошибки I/O)
  - en: A disk on {node} returns I/O errors
    ru: Диск на {node} возвращает ошибки I/O
  - en: >-
      The drive, its cable, or the VM's backing storage returns errors. Any process that accesses a bad block crashes or
      hangs. Most often this is etcd, which then loses quorum, so it looks like an etcd problem.
    ru: >-
      Ошибки вызывает диск, кабель или хранилище ВМ. Процесс, обратившийся к сбойному блоку, падает или зависает. Чаще
      всего это etcd: он теряет кворум, и сбой выглядит как проблема etcd.
  - en: Processes that use the disk crash or hang. etcd is most often affected and may lose quorum.
    ru: Процессы, работающие с диском, падают или зависают. Чаще всего страдает etcd, возможна потеря кворума.
  - en: >-
      Logs show disk hardware errors or "input/output error" in the last 24 hours. SMART failures and SIGBUS crashes are
      supporting evidence.
    ru: >-
      В логах за сутки есть аппаратные ошибки диска или "input/output error". Косвенные признаки — ошибки SMART и
      падения с SIGBUS.
  - en: Check the kernel log for disk errors.
    ru: Проверьте лог ядра на ошибки дисков.
  - en: Check the drive's SMART data.
    ru: Проверьте данные SMART диска.
  - en: Back up etcd while the data is readable, replace the disk, and rejoin the member.
    ru: 'Создайте резервную копию etcd, пока данные читаются, замените диск и заново добавьте узел в кластер etcd.'
  - en: 'Reads can cause a failing disk to fail completely: copy critical data first.'
    ru: 'При чтении сбойный диск может отказать окончательно: сначала копируйте самое важное.'
  - en: File read or write failed with an I/O error
    ru: Ошибка I/O при чтении или записи файла
  - en: SMART reports a failing drive
    ru: SMART сообщает о неисправности диска
  - en: Process crashed on an unreadable memory page (SIGBUS)
    ru: Процесс упал из-за ошибки чтения страницы памяти (SIGBUS)
  - en: k3s or RKE2 servers deadlock on cold start
    ru: Взаимная блокировка серверов k3s или RKE2 при холодном старте
  - en: >-
      All servers were down at once. Before starting its datastore, each server requests certificates or data from another, and exits if none
      responds. Older k3s and RKE2 releases cannot recover automatically; newer ones read local data first.
    ru: >-
      Все серверы были выключены одновременно. Каждый перед запуском своего хранилища запрашивает сертификаты или данные
      у другого и завершается, не получив ответа. Старые версии k3s и RKE2 сами не восстанавливаются; новые сначала
      читают локальные данные.
  - en: After a full cluster shutdown, no server starts and the API stays unavailable.
    ru: После выключения всего кластера ни один сервер не запускается, API недоступен.
  - en: 'A k3s or RKE2 server exits at startup because another is unreachable.'
    ru: 'Сервер k3s или RKE2 завершается при запуске, потому что другой сервер недоступен.'
  - en: Check the log to see which server this node is waiting for.
    ru: Выясните по логу, от какого сервера этот узел ждёт ответа.
  - en: 'Start the first server on its own: temporarily remove the "server:" line from config.yaml.'
    ru: 'Запустите первый сервер отдельно: временно уберите строку "server:" из config.yaml.'
  - en: If this server has no copy of the datastore, a new cluster is created.
    ru: 'Если на этом сервере нет копии данных кластера, будет создан новый кластер.'
  - en: If etcd quorum cannot be restored, reset the cluster with this server as its only member.
    ru: Если кворум etcd не восстановить, сбросьте кластер, оставив этот сервер единственным участником.
  - en: You must delete the datastore on the other servers and rejoin them.
    ru: Остальные серверы нужно присоединить заново, удалив их хранилище.
  - en: k3s or RKE2 server is waiting for its datastore
    ru: Сервер k3s или RKE2 ждёт готовности хранилища данных
  - en: Server exited because another server is unreachable
    ru: Сервер завершился из-за недоступности другого сервера
  - en: Known bug in this Kubernetes distribution version
    ru: Известная ошибка в этой версии дистрибутива Kubernetes
  - en: >-
      k3s, RKE2, MicroK8s, and k0s bundle their own networking, datastore, and binaries. Some releases have known
      regressions that adjacent releases do not, which can look like a configuration problem.
    ru: >-
      k3s, RKE2, MicroK8s и k0s поставляются со своей сетью, хранилищем и бинарными файлами. В отдельных версиях есть
      регрессии, которых нет в соседних; их легко принять за ошибку конфигурации.
  - en: Depending on the bug, the service crashes or its bundled networking or datastore fails.
    ru: В зависимости от ошибки падает служба либо не работает встроенная сеть или хранилище.
  - en: 'The Kubernetes distribution''s process panics, or an affected k3s release runs with an old iptables version.'
    ru: 'Процесс дистрибутива Kubernetes завершается с panic, либо затронутый выпуск k3s работает со старой версией iptables.'
  - en: Look up the installed version in the release notes and issue tracker.
    ru: Поищите известные ошибки установленной версии в release notes и баг-трекере.
  - en: Install the next patch release of the same minor version.
    ru: Установите следующий патч той же минорной версии.
  - en: k3s restarts; running pods are not affected.
    ru: k3s перезапустится; работающие поды не затрагиваются.
  - en: 'MicroK8s: roll back to the previous revision and hold refreshes until the bug is fixed.'
    ru: 'MicroK8s: откатитесь на предыдущую ревизию и приостановите обновления до исправления ошибки.'
  - en: MicroK8s restarts with its data from before the refresh.
    ru: MicroK8s перезапустится с данными, которые были до обновления.
  - en: 'A k3s, RKE2, k0s, or MicroK8s process panicked'
    ru: 'Процесс k3s, RKE2, k0s или MicroK8s упал с panic'
  - en: This k3s release is incompatible with older iptables versions
    ru: Эта версия k3s несовместима со старыми версиями iptables
  - en: Old iptables version
    ru: Старая версия iptables
  - en: Duplicate machine-id, product UUID, MAC address, or hostname
    ru: Дублируется machine-id, product UUID, MAC-адрес или имя узла
  - en: '{node} has the same machine-id, product UUID, MAC address, or name as another node'
    ru: У {node} и другого узла совпадает machine-id, product UUID, MAC-адрес или имя
  - en: >-
      Nodes cloned from one image keep its machine-id, product UUID, or MAC address. DHCP then assigns both the same IP
      address, CNI plugins treat them as one peer, and one Node object overwrites the other.
    ru: >-
      Узлы, клонированные из одного образа, сохраняют его machine-id, product UUID или MAC-адрес. DHCP выдаёт им один
      IP-адрес, CNI-плагины считают их одним узлом, а один объект Node перезаписывает другой.
  - en: Nodes may get the same IP address, lose pod connectivity to each other, or overwrite each other's Node object.
    ru: Узлы могут получить один IP-адрес, потерять связь между своими подами или перезаписывать объект Node друг друга.
  - en: >-
      Two nodes have the same identifier, such as /etc/machine-id or product_uuid, or logs report a peer name or address
      collision.
    ru: >-
      У двух узлов совпадает идентификатор, например /etc/machine-id или product_uuid, либо в логах есть конфликт имён
      или адресов.
  - en: Compare machine-id, product_uuid, MAC, and hostname across nodes.
    ru: Сравните machine-id, product_uuid, MAC и имя на всех узлах.
  - en: Regenerate /etc/machine-id on the clone and reboot it.
    ru: Пересоздайте /etc/machine-id на клоне и перезагрузите его.
  - en: Requires a reboot; the DHCP address may change
    ru: Нужна перезагрузка; адрес от DHCP может измениться
  - en: >-
      Change the MAC address and UUID in the hypervisor. If the hostname is a duplicate, change it with hostnamectl
      before joining the node.
    ru: >-
      Измените MAC-адрес и UUID в гипервизоре. Если совпадает имя хоста, измените его через hostnamectl до присоединения
      узла.
  - en: 'Node IDs were compared'
    ru: 'Сравнивались идентификаторы узлов'
  - en: Two nodes have the same identifier
    ru: У двух узлов одинаковый идентификатор
  - en: Node system UUID
    ru: System UUID узла
  - en: Node file system is read-only
    ru: Файловая система узла доступна только для чтения
  - en: A file system on {node} that the kubelet, runtime, or etcd writes to is mounted read-only
    ru: Файловая система на {node}, в которую пишет kubelet, runtime или etcd, смонтирована только для чтения
  - en: The kernel remounts a file system read-only after a disk error. Components that write state then cannot start.
    ru: >-
      После ошибки диска ядро перемонтирует файловую систему только для чтения. Компоненты, сохраняющие состояние, не
      запускаются.
  - en: The kubelet, runtime, or etcd cannot write state. Pods fail to start and the node may become NotReady.
    ru: kubelet, runtime или etcd не могут сохранять состояние. Поды не запускаются, узел может перейти в NotReady.
  - en: >-
      /var, /var/log, or a mount under /var/lib is read-only or flagged emergency_ro or shutdown. Alternatively, the root file system (/) is read-only
      and there are recent "read-only file system" errors.
    ru: >-
      /var, /var/log или раздел в /var/lib смонтирован только для чтения либо имеет флаг emergency_ro или shutdown. Другой признак: корневой раздел
      (/) в режиме read-only и недавно были ошибки "read-only file system".
  - en: List read-only mounts and check the kernel log for earlier errors.
    ru: Найдите разделы только для чтения и предшествующие ошибки в логе ядра.
  - en: >-
      Check the last column of mountinfo: ro means the file system itself is read-only (after an error or on a read-only disk); rw means only this
      mount is read-only.
    ru: >-
      Проверьте последний столбец mountinfo: ro — в read-only вся файловая система (из-за ошибки или защиты диска от записи); rw — в read-only только
      эта точка монтирования.
  - en: If only the mount is read-only or fstab sets ro, remount it read-write and restart containerd and the kubelet.
    ru: >-
      Если ro задан только для точки монтирования или в fstab, перемонтируйте её в rw и перезапустите containerd и
      kubelet.
  - en: 'To roll back: mount -o remount,ro /var'
    ru: 'Откат: mount -o remount,ro /var'
  - en: >-
      If the file system is read-only after errors, back up what you can (etcd snapshot first), then check the disk and
      file system from a rescue system.
    ru: >-
      Если раздел перешёл в read-only из-за ошибок, сохраните доступные данные (прежде всего снапшот etcd), затем проверьте диск и файловую систему в
      rescue-режиме.
  - en: Remounting a failing disk read-write can cause further data loss.
    ru: Перемонтирование сбойного диска в rw грозит дальнейшей потерей данных.
  - en: 'Write failed: read-only file system'
    ru: 'Ошибка записи: read-only file system'
  - en: High CPU steal
    ru: Высокий CPU steal
  - en: '{node} lost {host.steal-percent}% of its CPU time to other virtual machines'
    ru: '{host.steal-percent}% времени CPU узла {node} отдано другим виртуальным машинам'
  - en: >-
      The hypervisor's CPUs are overcommitted. The VM shows little load, yet operations stall for seconds: leases expire, etcd reelects its leader,
      and failed probes restart healthy containers.
    ru: >-
      На гипервизоре переподписка по CPU. Нагрузка в ВМ невелика, но задержки доходят до секунд: lease истекают, etcd перевыбирает лидера, исправные
      контейнеры перезапускаются из-за сбоев проб.
  - en: Requests are slow, leases expire, the etcd leader changes, and probe timeouts restart healthy pods.
    ru: Запросы замедляются, lease истекают, лидер etcd меняется, исправные поды перезапускаются из-за таймаутов проб.
  - en: CPU steal time on the node is at least 20%.
    ru: CPU steal на узле не ниже 20%.
  - en: Check CPU steal in the st column of vmstat.
    ru: Проверьте CPU steal в столбце st вывода vmstat.
  - en: Migrate VMs off the hypervisor or give this VM dedicated CPUs.
    ru: Перенесите часть ВМ с гипервизора или выделите этой ВМ отдельные CPU.
  - en: CPU steal time
    ru: Время CPU steal
  - en: CPU steal time is high
    ru: Высокая доля CPU steal
  - en: File system is out of inodes
    ru: В файловой системе закончились inode
  - en: >-
      {subject} on {node} has used {host.inodes-used-percent}% of its inodes: files cannot be created, regardless of
      free space
    ru: 'В {subject} на {node} занято {host.inodes-used-percent}% inode: файлы не создаются даже при наличии места'
  - en: >-
      Each file uses an inode, and the inode count is fixed when the file system is created. Below 5% free, the kubelet
      reports DiskPressure and evicts pods; at zero, processes get "no space left on device" on a half-empty disk.
    ru: >-
      Каждому файлу нужен inode, а их число задаётся при создании файловой системы. Когда свободно менее 5%, kubelet
      сообщает о DiskPressure и вытесняет поды; при нуле процессы получают "no space left on device" на полупустом
      диске.
  - en: >-
      The node reports DiskPressure and evicts pods. With no inodes left, file creation fails with "no space left on
      device".
    ru: >-
      Узел сообщает о DiskPressure и вытесняет поды. Когда inode заканчиваются, создание файлов завершается ошибкой "no
      space left on device".
  - en: df -i shows at least 95% inode usage on a file system that Kubernetes writes to.
    ru: df -i показывает, что в файловой системе, куда пишет Kubernetes, занято не менее 95% inode.
  - en: Find the directories with the most files.
    ru: Найдите каталоги с наибольшим числом файлов.
  - en: Delete unneeded files such as old sessions, mail queues, and unused images.
    ru: 'Удалите ненужное: старые сессии, почтовые очереди, неиспользуемые образы.'
  - en: inotify limits are exhausted
    ru: Исчерпаны лимиты inotify
  - en: '{node} has run out of inotify instances or watches'
    ru: Исчерпан лимит inotify instances или watches на {node}
  - en: >-
      The kubelet, containerd, and many pods watch files. Once the kernel limit is reached, they fail at startup; "no
      space left on device" then refers to watches, not disk space.
    ru: >-
      kubelet, containerd и многие поды отслеживают файлы. При исчерпании лимита ядра они падают на старте; "no space
      left on device" здесь относится к watches, а не к диску.
  - en: The kubelet, containerd, or pods fail at startup with "too many open files" or "no space left on device".
    ru: kubelet, containerd или поды падают при запуске с ошибкой "too many open files" или "no space left on device".
  - en: Logs show an inotify error in the last 30 minutes, and no disk is full.
    ru: В логах за последние 30 минут есть ошибка inotify, при этом диски не заполнены.
  - en: Raise the fs.inotify limits.
    ru: Увеличьте лимиты fs.inotify.
  - en: Uses slightly more kernel memory
    ru: Немного вырастет расход памяти ядра
  - en: Persist the limits in /etc/sysctl.d and restart the failed components.
    ru: Сохраните лимиты в /etc/sysctl.d и перезапустите упавшие компоненты.
  - en: inotify limits are at their low defaults
    ru: Для лимитов inotify оставлены низкие значения по умолчанию
  - en: Too many open files
    ru: Слишком много открытых файлов
  - en: The kubelet restarts; containers keep running.
    ru: kubelet перезапустится; контейнеры продолжат работать.
  - en: Configured install disk does not exist
    ru: Указанный для установки диск не существует
  - en: >-
      Disk names (sda, vda, xvda, nvme0n1, mmcblk0) depend on the hardware and driver, and their order can change
      between boots. With a wrong name, installation fails before Kubernetes starts.
    ru: >-
      Имена дисков (sda, vda, xvda, nvme0n1, mmcblk0) зависят от оборудования и драйвера, а порядок может меняться при
      загрузке. С неверным именем установка прерывается до запуска Kubernetes.
  - en: OS installation fails, so Kubernetes never starts on the node.
    ru: Установка ОС завершается ошибкой, Kubernetes на узле не запускается.
  - en: The installer reports that the install disk does not exist or that no disk matches the selector.
    ru: Установщик сообщает, что диск для установки не существует или ни один диск не подходит под селектор.
  - en: List the node's disks.
    ru: Выведите список дисков узла.
  - en: Select an existing install disk, preferably by size, model, or serial number.
    ru: Укажите для установки существующий диск, лучше по размеру, модели или серийному номеру.
  - en: All data on the selected disk will be lost.
    ru: Все данные на выбранном диске будут потеряны.
  - en: Install disk not found
    ru: Диск для установки не найден
  - en: Installer could not verify the node's SSH host key
    ru: SSH-ключ узла не прошёл проверку в установщике
  - en: 'The installer rejects the node: the node''s SSH host key does not match known_hosts or is not listed there'
    ru: 'Установщик отклоняет узел: SSH-ключ узла не совпадает с записью в known_hosts или отсутствует там'
  - en: >-
      A node rebuilt at the same address has a new SSH host key, so the connection fails before user authentication. If the node was not rebuilt, a
      different host may be responding.
    ru: >-
      У пересозданного узла с прежним адресом новый SSH-ключ, поэтому подключение прерывается до аутентификации пользователя. Если узел не
      пересоздавали, возможно, отвечает другой хост.
  - en: The installer aborts the SSH connection and the node is not provisioned.
    ru: Установщик разрывает SSH-соединение, узел не разворачивается.
  - en: The installer output reports an unknown or changed SSH host key.
    ru: В выводе установщика есть сообщение о неизвестном или изменившемся SSH-ключе узла.
  - en: Check the host key fingerprint from the node's console.
    ru: Проверьте отпечаток ключа в консоли самого узла.
  - en: 'On the installer host, remove the node''s old SSH host key and accept the new one if the fingerprint matches.'
    ru: 'На хосте установщика удалите старый SSH-ключ узла и примите новый, если отпечаток совпадает.'
  - en: Kernel lockup or RCU stall
    ru: Зависание ядра (lockup или RCU stall)
  - en: CPUs on {node} stalled for many seconds
    ru: 'На {node} были длительные зависания CPU'
  - en: >-
      A kernel or driver bug, or CPU steal by the hypervisor, freezes the node for seconds or indefinitely. Restarts,
      expired leases, and leader loss seen after the reboot are only symptoms; the cause is in the previous boot's
      kernel log.
    ru: >-
      Из-за ошибки ядра или драйвера либо CPU steal узел зависает на несколько секунд или до перезагрузки. Перезапуски, истёкшие lease и потеря лидера
      после неё — лишь следствия; причина видна в логе ядра за предыдущую загрузку.
  - en: The node freezes and may become NotReady. Leases expire, leader elections are lost, and pods restart.
    ru: Узел зависает и может перейти в NotReady. Истекают lease, теряется лидерство, поды перезапускаются.
  - en: 'The kernel log shows a lockup or RCU stall in the last 24 hours. Hung tasks are supporting evidence.'
    ru: 'В логе ядра за последние 24 часа есть lockup или RCU stall. Зависшие задачи служат косвенным признаком.'
  - en: Check the kernel log from the previous boot.
    ru: Проверьте лог ядра за предыдущую загрузку.
  - en: Check for known issues with this kernel and boot a different one.
    ru: Поищите известные проблемы этой версии ядра и загрузите узел с другим ядром.
  - en: The node reboots; drain it first.
    ru: Узел перезагрузится; сначала выполните drain.
  - en: On a VM, check the hypervisor load.
    ru: Если это ВМ, проверьте нагрузку на гипервизор.
  - en: Kernel reported a stall or lockup
    ru: Ядро сообщило о зависании
  - en: Kernel is too old for cgroup v2
    ru: Ядро слишком старое для cgroup v2
  - en: '{node} uses cgroup v2 on kernel {host.kernel}, which has no cgroup v2 device filter'
    ru: '{node} использует cgroup v2 с ядром {host.kernel}, в котором нет фильтра устройств cgroup v2'
  - en: >-
      On cgroup v2, runc controls device access with a BPF program. Kernels before 4.15 (and some single-board kernels)
      cannot load it, so no container starts.
    ru: >-
      В cgroup v2 runc ограничивает доступ к устройствам программой BPF. Ядра до 4.15 (и ядра некоторых плат) её не
      поддерживают, поэтому контейнеры не запускаются.
  - en: No containers start on the node, and pods are stuck in ContainerCreating.
    ru: На узле не запускаются контейнеры, поды зависают в ContainerCreating.
  - en: The node uses cgroup v2 on a kernel older than 5.2, and logs show a BPF_CGROUP_DEVICE error in the last hour.
    ru: Узел использует cgroup v2 с ядром ниже 5.2, в логах за последний час есть ошибка BPF_CGROUP_DEVICE.
  - en: Check the kernel and cgroup versions.
    ru: Проверьте версии ядра и cgroup.
  - en: Install and boot a newer kernel (5.8 or later).
    ru: Установите и загрузите ядро 5.8 или новее.
  - en: Requires a node reboot
    ru: Нужна перезагрузка узла
  - en: >-
      Alternatively, if the kubelet allows it (before 1.35), switch to cgroup v1 with systemd.unified_cgroup_hierarchy=0
      on the kernel command line.
    ru: >-
      Либо, если позволяет kubelet (до 1.35), вернитесь на cgroup v1 параметром ядра systemd.unified_cgroup_hierarchy=0.
  - en: Requires a reboot; cgroup v1 is deprecated
    ru: Нужна перезагрузка; поддержка cgroup v1 прекращается
  - en: Kernel has no cgroup v2 device filter
    ru: В ядре нет фильтра устройств cgroup v2
  - en: cgroup v2 is in use
    ru: Используется cgroup v2
  - en: Kernel is missing a cgroup v2 controller
    ru: В ядре нет одного из контроллеров cgroup v2
  - en: Old kernel version
    ru: Старая версия ядра
  - en: Kernel is below the minimum supported version
    ru: Версия ядра ниже минимально поддерживаемой
  - en: Known bug in this kernel version
    ru: Известная ошибка в этой версии ядра
  - en: Kernel {host.kernel} on {node} has a version-specific bug
    ru: В ядре {host.kernel} на {node} есть ошибка, характерная для этой версии
  - en: >-
      A kernel update broke a feature that pods need. In late 2024, several kernels lost the ip6tables MARK target, so
      kube-proxy, Calico, Cilium, and k3s could not program rules. Since nothing else changed, it looks like a fault in
      those components.
    ru: >-
      Обновление ядра сломало нужную подам функцию. В конце 2024 года в ряде ядер пропало действие MARK в ip6tables, и kube-proxy, Calico, Cilium и
      k3s не могли применить правила. Других изменений не было, поэтому это выглядит как сбой самих компонентов.
  - en: kube-proxy or the CNI plugin cannot program rules, which breaks Service or pod networking.
    ru: 'kube-proxy или CNI-плагин не может применить правила, поэтому не работают Service или сеть подов.'
  - en: The running kernel version has a known bug.
    ru: В используемой версии ядра есть известная ошибка.
  - en: List the running and installed kernels.
    ru: Посмотрите, какое ядро запущено и какие установлены.
  - en: Boot the previous kernel or install a newer one, then check again.
    ru: Загрузите предыдущее ядро или установите более новое и повторите проверку.
  - en: ip6tables MARK target is unavailable
    ru: В ip6tables недоступно действие MARK
  - en: kind cluster is broken after a Docker restart
    ru: Кластер kind не работает после перезапуска Docker
  - en: >-
      kind nodes are containers. When Docker restarts them, they may swap IP addresses while etcd and the certificates keep the old ones. kind
      supports restarts only since 0.8, for single-node clusters.
    ru: >-
      Узлы kind — контейнеры. При перезапуске Docker они могут поменяться IP-адресами, а в etcd и сертификатах останутся старые. kind поддерживает
      перезапуск только с версии 0.8, для кластеров из одного узла.
  - en: After Docker or the host restarts, the kind cluster's API is unreachable or its nodes are NotReady.
    ru: После перезапуска Docker или хоста API кластера kind недоступен или узлы в NotReady.
  - en: 'docker ps shows that the kind node containers were stopped or recently restarted, and there are errors: connection refused, no route, or a certificate name mismatch.'
    ru: 'docker ps показывает, что контейнеры узлов kind остановлены или недавно перезапущены, и есть ошибки: отказ в соединении, нет маршрута или несовпадение имени в сертификате.'
  - en: Check whether the node IP addresses changed.
    ru: Проверьте, изменились ли IP-адреса узлов.
  - en: Start the node containers in their original IP address order.
    ru: Запустите контейнеры узлов в порядке их прежних IP-адресов.
  - en: 'If the kind cluster still does not work, recreate it.'
    ru: 'Если кластер kind по-прежнему не работает, пересоздайте его.'
  - en: All data in this cluster is lost.
    ru: Все данные кластера будут потеряны.
  - en: Nodes are containers created by the kind tool
    ru: Узлы — контейнеры kind
  - en: 'A kind node container was stopped or recently restarted'
    ru: 'Контейнер узла kind остановлен или недавно перезапущен'
  - en: Kernel leaks memory cgroups (kmem accounting)
    ru: Утечка memory cgroup в ядре (учёт kmem)
  - en: '{node} has {host.cgroup-count} memory cgroups; the kernel limit is 65535'
    ru: Число memory cgroup на {node} — {host.cgroup-count} при лимите ядра 65535
  - en: >-
      Kernel 3.10 (and others before 4.x) never frees the cgroup of an exited container that used kernel memory
      accounting. At 65535 cgroups, pods fail to start with "cannot allocate memory" despite free memory and disk.
    ru: >-
      Ядро 3.10 (и другие до 4.x) не освобождает cgroup завершённого контейнера, если для него был включён учёт памяти
      ядра. Когда число cgroup достигает 65535, запуск подов завершается ошибкой "cannot allocate memory", хотя памяти и
      места на диске хватает.
  - en: New pods fail to start with "cannot allocate memory" despite free memory.
    ru: Запуск новых подов завершается ошибкой "cannot allocate memory", хотя свободная память есть.
  - en: /proc/cgroups shows at least 64000 memory cgroups; the limit is 65535.
    ru: В /proc/cgroups не менее 64000 memory cgroup при лимите 65535.
  - en: Check the memory cgroup count.
    ru: Проверьте число memory cgroup.
  - en: Drain and reboot the node to free the cgroups.
    ru: Выполните drain и перезагрузите узел, чтобы освободить cgroup.
  - en: Pods are rescheduled to other nodes
    ru: Поды будут перенесены на другие узлы
  - en: For a permanent fix, upgrade the kernel or add cgroup.memory=nokmem to the kernel command line.
    ru: Чтобы проблема не повторялась, обновите ядро или добавьте параметр ядра cgroup.memory=nokmem.
  - en: Memory cgroup count is near the kernel limit
    ru: Число memory cgroup близко к лимиту ядра
  - en: Kernel 3.10 (CentOS or RHEL 7)
    ru: Ядро 3.10 (CentOS или RHEL 7)
  - en: A cgroup is running out of kernel memory (kmem)
    ru: В cgroup заканчивается память ядра (kmem)
  - en: Kubernetes systemd service is stopped
    ru: Служба systemd компонента Kubernetes остановлена
  - en: '{subject} on {node} is enabled but stopped'
    ru: Служба {subject} на {node} остановлена, хотя её автозапуск включён
  - en: >-
      In this installation the component is a systemd service, not a pod, so the kubelet does not restart it. It did not
      fail; a user or process stopped it.
    ru: >-
      В этой установке компонент — служба systemd, а не под, поэтому kubelet его не перезапускает. Он не упал: его
      остановил пользователь или процесс.
  - en: The component stays down on this node until its service is started.
    ru: Компонент не работает на этом узле, пока его служба не будет запущена.
  - en: The systemd unit of a Kubernetes component is enabled but inactive.
    ru: Юнит systemd компонента Kubernetes включён, но неактивен.
  - en: Check the journal for what stopped the service.
    ru: Выясните по журналу, кто остановил службу.
  - en: Start the service.
    ru: Запустите службу.
  - en: libseccomp is too old for runc
    ru: Версия libseccomp слишком старая для runc
  - en: 'runc on {node} does not start: libseccomp is missing the symbol {host.runc-symbol-missing}'
    ru: 'runc на {node} не запускается: в libseccomp нет символа {host.runc-symbol-missing}'
  - en: >-
      The runc shipped with newer containerd is linked against libseccomp 2.4 or 2.5. With the distribution's older
      library it exits immediately (exit status 127), and every sandbox fails with no clear error.
    ru: >-
      runc из новых версий containerd собран с libseccomp 2.4 или 2.5. Со старой библиотекой дистрибутива он сразу завершается (exit status 127):
      sandbox не создаются, а понятного сообщения об ошибке нет.
  - en: Sandbox creation fails, and new pods are stuck in ContainerCreating.
    ru: Sandbox не создаются, новые поды зависают в ContainerCreating.
  - en: runc fails to start with an undefined libseccomp symbol.
    ru: runc не запускается из-за отсутствующего символа libseccomp.
  - en: Run runc manually to see the error.
    ru: 'Запустите runc вручную, чтобы увидеть ошибку.'
  - en: Upgrade libseccomp or use the distribution's runc package.
    ru: Обновите libseccomp или используйте пакет runc из дистрибутива.
  - en: runc has an unmet libseccomp dependency
    ru: Для runc нет подходящей версии libseccomp
  - en: Old libseccomp version
    ru: Старая версия libseccomp
  - en: runc failed to start (exit status 127)
    ru: runc не запустился (exit status 127)
  - en: runc cannot build the seccomp filter
    ru: runc не может создать фильтр seccomp
  - en: Node is powered off or no longer exists
    ru: Узел выключен или больше не существует
  - en: >-
      The node does not respond, even on its local network. You can check its power state in the hypervisor, in the cloud console, or on site. Packets
      are silently lost, so it can look like a firewall problem.
    ru: >-
      Узел не отвечает даже из своей сети. Проверить, включён ли он, можно в гипервизоре, в панели провайдера или на месте. Пакеты теряются без
      ответа, поэтому сбой похож на проблему с файрволом.
  - en: The node is NotReady and unreachable over SSH, and its pods are down.
    ru: Узел в NotReady и недоступен по SSH, его поды не работают.
  - en: >-
      The hypervisor shows the VM as powered off. Failed ping or ARP from the same network, along with NotReady status,
      is supporting evidence.
    ru: >-
      Гипервизор показывает, что ВМ выключена. Косвенные признаки — нет ответа на ping или ARP из той же сети и статус
      NotReady.
  - en: Ping the node from another host on the same network.
    ru: Проверьте узел через ping с другого хоста той же сети.
  - en: 'Check the node''s power state in the hypervisor or provider console and power it on.'
    ru: Проверьте состояние узла в гипервизоре или панели провайдера и включите его.
  - en: Only powers on the node.
    ru: 'Узел включится, больше ничего не изменится.'
  - en: Node is powered off
    ru: Узел выключен
  - en: Node is unreachable even on its local network
    ru: Узел недоступен даже из своей сети
  - en: kubelet stopped posting node status
    ru: kubelet перестал отправлять статус узла
  - en: Insufficient CPU or memory for a control plane node
    ru: Недостаточно CPU или памяти для узла control plane
  - en: '{node} has fewer CPUs or less memory than Kubernetes requires'
    ru: CPU или памяти на {node} меньше, чем требует Kubernetes
  - en: >-
      kubeadm requires 2 CPUs and 1700 MB of memory on a control plane node. With less, preflight checks fail, or
      components start so slowly that probes keep killing them.
    ru: >-
      kubeadm требует 2 CPU и 1700 МБ памяти на узле control plane. Иначе не проходят preflight-проверки либо компоненты
      стартуют так медленно, что пробы постоянно их перезапускают.
  - en: Preflight checks fail. If they are skipped, control plane pods may keep restarting on probe timeouts.
    ru: >-
      Preflight-проверки не проходят. Если их пропустить, поды control plane могут постоянно перезапускаться из-за
      таймаутов проб.
  - en: The installer reports too few CPUs or too little memory, such as a kubeadm NumCPU or Mem preflight error.
    ru: 'Установщик сообщает о нехватке CPU или памяти: например, не проходит preflight-проверка kubeadm NumCPU или Mem.'
  - en: Check the CPU count and memory.
    ru: Проверьте число CPU и объём памяти.
  - en: Resize the node to at least 2 CPUs and 2 GB of memory.
    ru: Выделите узлу не менее 2 CPU и 2 ГБ памяти.
  - en: A VM must be stopped for resizing.
    ru: 'Чтобы изменить ресурсы ВМ, её нужно остановить.'
  - en: 'For testing only: ignore the NumCPU and Mem preflight errors.'
    ru: 'Только для тестов: игнорируйте preflight-ошибки NumCPU и Mem.'
  - en: The control plane may restart repeatedly.
    ru: Control plane может постоянно перезапускаться.
  - en: Node has only 1 CPU or 1 GB of memory
    ru: На узле всего 1 CPU или 1 ГБ памяти
  - en: Installer reports insufficient CPU or memory
    ru: Установщик сообщает о нехватке CPU или памяти
  - en: minikube virtual network fails to start
    ru: Не запускается виртуальная сеть minikube
  - en: >-
      minikube creates a VM with its own network. libvirt, VirtualBox, Hyper-V, or the workstation firewall rejects that
      network, so neither the VM nor Kubernetes starts.
    ru: >-
      minikube создаёт ВМ с отдельной сетью. libvirt, VirtualBox, Hyper-V или файрвол рабочей станции не даёт поднять
      эту сеть, поэтому ни ВМ, ни Kubernetes не запускаются.
  - en: minikube start fails, and neither the VM nor the cluster comes up.
    ru: minikube start завершается ошибкой, ВМ и кластер не запускаются.
  - en: minikube reports an error creating or starting its virtual network.
    ru: minikube сообщает об ошибке создания или запуска виртуальной сети.
  - en: List the libvirt networks and start the one named in the error.
    ru: Выведите сети libvirt и запустите указанную в ошибке.
  - en: If firewalld was recently installed, removed, or restarted, restart libvirtd to restore its rules.
    ru: Если firewalld устанавливали, удаляли или перезапускали, перезапустите libvirtd, чтобы восстановить его правила.
  - en: Running VMs are not affected.
    ru: Работающие ВМ не затрагиваются.
  - en: Recreate the VM or use the docker driver.
    ru: Пересоздайте ВМ или используйте драйвер docker.
  - en: All data in this minikube cluster is lost.
    ru: Все данные этого кластера minikube будут потеряны.
  - en: minikube VM network error
    ru: Ошибка сети ВМ minikube
  - en: Unsupported backing file system for overlayfs
    ru: Файловая система образов не поддерживает overlayfs
  - en: The image file system ({subject}) on {node} does not support overlayfs
    ru: Файловая система образов ({subject}) на {node} не поддерживает overlayfs
  - en: >-
      overlayfs requires a backing file system with d_type (XFS with ftype=1) and whiteouts. On old XFS, ZFS with older
      kernels, NFS, or another overlay, the runtime's snapshotter fails to load, or images unpack but do not run.
    ru: >-
      overlayfs требует от файловой системы поддержки d_type (XFS с ftype=1) и whiteout. На старой XFS, ZFS со старыми
      ядрами, NFS или другом overlay не загружается snapshotter либо образы распаковываются, но не запускаются.
  - en: The runtime cannot mount image layers, so pods do not start on the node.
    ru: Runtime не может смонтировать слои образов, поды на узле не запускаются.
  - en: Images are stored on XFS with ftype=0, and logs show a d_type or overlay mount error in the last 3 hours.
    ru: Образы хранятся на XFS с ftype=0, в логах за последние 3 часа есть ошибка d_type или монтирования overlay.
  - en: Check the file system that stores the images.
    ru: Проверьте файловую систему, где хранятся образы.
  - en: Move the runtime data directory to ext4, or to XFS with ftype=1 (mkfs.xfs -n ftype=1).
    ru: Перенесите каталог данных runtime на ext4 или XFS с ftype=1 (mkfs.xfs -n ftype=1).
  - en: All images are pulled again; pods on the node are down during the move
    ru: Все образы скачаются заново; поды узла на это время остановятся
  - en: If you must stay on ZFS, use the zfs snapshotter or a newer kernel.
    ru: Если нужно остаться на ZFS, используйте snapshotter zfs или более новое ядро.
  - en: 'On k3s and RKE2, set "snapshotter: native" (or fuse-overlayfs) in config.yaml and restart the service.'
    ru: 'В k3s и RKE2 задайте "snapshotter: native" (или fuse-overlayfs) в config.yaml и перезапустите службу.'
  - en: The native snapshotter copies every layer and uses much more disk space.
    ru: В режиме native snapshotter копирует каждый слой и требует намного больше места на диске.
  - en: Image file system does not support d_type
    ru: Файловая система образов не поддерживает d_type
  - en: Overlay mount failed
    ru: Ошибка монтирования overlay
  - en: overlayfs disabled features that the backing file system does not support
    ru: 'Часть функций overlayfs отключена: файловая система их не поддерживает'
  - en: overlayfs is not supported on this file system
    ru: overlayfs не поддерживается на этой файловой системе
  - en: File system may not support overlayfs
    ru: Файловая система может не поддерживать overlayfs
  - en: '/proc/sys is read-only, as in an unprivileged container'
    ru: '/proc/sys доступен только для чтения, как в непривилегированном контейнере'
  - en: /proc/sys on {node} is read-only
    ru: /proc/sys на {node} доступен только для чтения
  - en: >-
      The node is a container (LXC, LXD, Docker) that is not allowed to change host kernel settings. The kubelet, kube-proxy, and CNI plugin fail to
      set sysctls and exit. The disks are still writable.
    ru: >-
      Узел — контейнер (LXC, LXD, Docker), которому запрещено менять параметры ядра хоста. kubelet, kube-proxy и CNI-плагин не могут задать sysctl и
      завершаются; диски при этом доступны для записи.
  - en: >-
      The kubelet, kube-proxy, or the CNI plugin exits when setting sysctls. The node is NotReady or pod networking
      fails.
    ru: kubelet, kube-proxy или CNI-плагин падает при записи sysctl. Узел в NotReady или не работает сеть подов.
  - en: /proc/sys is not writable on the node.
    ru: /proc/sys на узле недоступен для записи.
  - en: Check the /proc mount options and whether the node is a container.
    ru: Проверьте опции монтирования /proc и выясните, не является ли узел контейнером.
  - en: 'LXD or Incus: enable security.privileged and security.nesting, then restart the container.'
    ru: 'LXD или Incus: включите security.privileged и security.nesting и перезапустите контейнер.'
  - en: A privileged container can access its host.
    ru: Привилегированный контейнер имеет доступ к хосту.
  - en: 'Proxmox: add these lines to /etc/pve/lxc/ID.conf and restart the container.'
    ru: 'Proxmox: добавьте эти строки в /etc/pve/lxc/ID.conf и перезапустите контейнер.'
  - en: 'If possible, run the node in a VM instead of a container.'
    ru: 'По возможности разверните узел в ВМ, а не в контейнере.'
  - en: Failed to write a sysctl
    ru: Не удалось записать sysctl
  - en: Node is a container
    ru: Узел является контейнером
  - en: sysctl values conflict with the kubelet's protectKernelDefaults setting
    ru: Значения sysctl конфликтуют с настройкой protectKernelDefaults в kubelet
  - en: The kubelet on {node} runs with protectKernelDefaults, but the kernel settings do not match the required values
    ru: kubelet на {node} запускается с protectKernelDefaults, но параметры ядра отличаются от требуемых
  - en: >-
      With protectKernelDefaults, the kubelet does not set vm.overcommit_memory, kernel.panic, and kernel.panic_on_oops itself, and fails to start
      unless they have the required values. The values reset on reboot unless persisted in a file.
    ru: >-
      С protectKernelDefaults kubelet не задаёт vm.overcommit_memory, kernel.panic и kernel.panic_on_oops сам и не запускается, если их значения
      отличаются от требуемых. Не сохранённые в файле значения сбрасываются при перезагрузке.
  - en: The kubelet exits on every start and the node is NotReady.
    ru: kubelet завершается при каждом запуске, узел в NotReady.
  - en: The kubelet has failed or keeps restarting, and its log reports an invalid kernel flag.
    ru: kubelet упал или постоянно перезапускается, в его логе указан недопустимый параметр ядра.
  - en: Write the required sysctls to a file in /etc/sysctl.d and apply them.
    ru: Запишите нужные sysctl в файл в /etc/sysctl.d и примените их.
  - en: The node reboots 10 seconds after a kernel panic
    ru: Узел будет перезагружаться через 10 секунд после kernel panic
  - en: Restart the kubelet service.
    ru: Перезапустите службу kubelet.
  - en: protectKernelDefaults sysctls
    ru: sysctl для protectKernelDefaults
  - en: '{subject} is {host.sysctl}, which prevents the kubelet from starting'
    ru: '{subject} равен {host.sysctl}: с этим значением kubelet не запускается'
  - en: No sysctls conflict with protectKernelDefaults
    ru: Конфликтов sysctl с protectKernelDefaults нет
  - en: kubelet rejected a sysctl value
    ru: kubelet отклонил значение sysctl
  - en: kubelet has protectKernelDefaults enabled
    ru: В kubelet включён protectKernelDefaults
  - en: 'Installer cannot replace the container runtime: package conflict'
    ru: 'Установщик не может заменить runtime: конфликт пакетов'
  - en: >-
      Another runtime's packages are installed: runc from podman, the distribution's containerd, or docker.io. They
      conflict with containerd.io, so the installer fails.
    ru: >-
      Установлены пакеты другого runtime: runc от podman, containerd из дистрибутива или docker.io. Они конфликтуют с
      containerd.io, и установка прерывается.
  - en: The installer fails at the container runtime step, and the node is not provisioned.
    ru: Установщик завершается с ошибкой на этапе runtime, узел не разворачивается.
  - en: The package manager reports a conflict between runtime packages, such as containerd.io and runc.
    ru: Менеджер пакетов сообщает о конфликте пакетов runtime, например containerd.io и runc.
  - en: List the installed runtime packages.
    ru: Выведите установленные пакеты runtime.
  - en: Drain the node, remove the old packages, and rerun the installer.
    ru: Выполните drain узла, удалите старые пакеты и повторите установку.
  - en: Containers on the old runtime stop.
    ru: Контейнеры старого runtime остановятся.
  - en: Runtime packages conflict
    ru: Конфликт пакетов runtime
  - en: Installer cannot log in to the node over SSH
    ru: Установщик не может войти на узел по SSH
  - en: >-
      Kubespray, RKE, KubeKey, k3sup, and others connect over SSH. A wrong user, a missing key, a closed port, or a sudo
      password prompt stops the installation before Kubernetes starts.
    ru: >-
      Kubespray, RKE, KubeKey, k3sup и другие подключаются по SSH. Неверный пользователь, отсутствие ключа, закрытый
      порт или запрос пароля sudo прерывают установку до запуска Kubernetes.
  - en: Installation stops before Kubernetes is set up on the node.
    ru: Установка прерывается до развёртывания Kubernetes на узле.
  - en: The installer output shows an SSH connection or authentication error, such as UNREACHABLE in Ansible.
    ru: В выводе установщика есть ошибка SSH-соединения или аутентификации, например UNREACHABLE в Ansible.
  - en: 'SSH to the node manually with the installer''s user and key.'
    ru: 'Подключитесь по SSH вручную с тем же пользователем и ключом, что и установщик.'
  - en: Check whether sudo requires a password.
    ru: Проверьте, требует ли sudo пароль.
  - en: Copy the public key to the node and rerun the installer.
    ru: Скопируйте открытый ключ на узел и повторите установку.
  - en: Anyone with the private key can log in.
    ru: Войти сможет любой владелец закрытого ключа.
  - en: Installer eventually connected to the node
    ru: Установщик в итоге подключился к узлу
  - en: Installer SSH connection failed
    ru: Ошибка SSH-соединения установщика
  - en: Invalid systemd unit file
    ru: Ошибка в юнит-файле systemd
  - en: systemd on {node} rejects a unit file
    ru: systemd на {node} отклоняет юнит-файл
  - en: >-
      An installer or manual edit left a unit or drop-in that systemd cannot parse: a line outside a section, an
      unclosed quote, or a binary without a path. The service never starts, so it has no log.
    ru: >-
      Установщик или ручная правка внесли в юнит или drop-in ошибку, и systemd не может его разобрать: строка вне секции, незакрытая кавычка,
      программа без пути. Служба не запускается, поэтому лога у неё нет.
  - en: The service does not start. If it is the kubelet or the runtime, the node is NotReady.
    ru: Служба не запускается. Если это kubelet или runtime, узел переходит в NotReady.
  - en: systemd reports a unit error such as "bad unit file setting" or a missing ExecStart=.
    ru: systemd сообщает об ошибке юнита, например "bad unit file setting" или об отсутствии ExecStart=.
  - en: Find the invalid line with systemd-analyze verify.
    ru: Найдите ошибочную строку через systemd-analyze verify.
  - en: Fix the unit (systemctl edit --full) or drop-in, then reload systemd.
    ru: Исправьте юнит (systemctl edit --full) или drop-in и выполните daemon-reload.
  - en: The kubelet restarts; running pods are not affected.
    ru: kubelet перезапустится; работающие поды не затрагиваются.
  - en: systemd rejected a unit file
    ru: systemd отклонил юнит-файл
  - en: /run is full
    ru: /run заполнен
  - en: '/run on {node} is full: new pods cannot start'
    ru: '/run на {node} заполнен: новые поды не запускаются'
  - en: >-
      /run holds systemd's pod units and the runtime's container state. Existing pods keep running, but new ones fail
      with unit and sandbox errors. The disk still has free space because /run is in memory.
    ru: >-
      В /run systemd хранит юниты подов, а runtime — состояние контейнеров. Запущенные поды работают, а новые не стартуют из-за ошибок создания юнитов
      и sandbox. На диске при этом есть место: /run находится в памяти.
  - en: New pods are stuck in ContainerCreating. Existing pods keep running.
    ru: Новые поды зависают в ContainerCreating. Запущенные продолжают работать.
  - en: The /run file system is at least 99% full.
    ru: Файловая система /run заполнена минимум на 99%.
  - en: Find and remove what is filling /run.
    ru: Найдите и удалите то, что заполняет /run.
  - en: Space in /run
    ru: Место в /run
  - en: /run is {host.run-used-percent}% full
    ru: /run заполнен на {host.run-used-percent}%
  - en: No data on free space in /run
    ru: Нет данных о свободном месте в /run
  - en: No space left in /run
    ru: В /run не осталось места
  - en: SELinux blocks CNI plugin installation
    ru: SELinux блокирует установку CNI-плагина
  - en: SELinux on {node} denies the network plugin installer access to /etc/cni/net.d or /opt/cni/bin
    ru: SELinux на {node} запрещает установщику сетевого плагина доступ к /etc/cni/net.d или /opt/cni/bin
  - en: >-
      The installer is a container that copies binaries and config to the node. If the directory labels do not allow
      container writes, it gets "permission denied" even as root, and the node stays NotReady.
    ru: >-
      Установщик — контейнер, который копирует на узел бинарные файлы и конфигурацию. Если метки каталогов запрещают
      контейнерам запись, он получает "permission denied" даже от root, и узел остаётся в NotReady.
  - en: The CNI installer container fails and the node stays NotReady.
    ru: Контейнер установки CNI падает, узел остаётся в NotReady.
  - en: >-
      SELinux is enforcing, a CNI-related AVC denial was logged in the last 24 hours, and the installer got "permission
      denied" in the last hour.
    ru: >-
      SELinux в режиме enforcing, в логе за сутки есть отказ в доступе (AVC) для CNI, а за последний час установщик получал "permission denied".
  - en: Check the audit log for SELinux denials on CNI files.
    ru: Найдите в логе аудита отказы SELinux в доступе к файлам CNI.
  - en: Install container-selinux and relabel the CNI directories.
    ru: Установите container-selinux и обновите метки каталогов CNI.
  - en: 'Changes the directories'' SELinux labels'
    ru: Изменятся метки SELinux на каталогах
  - en: As a test only, set SELinux to permissive for a few minutes.
    ru: Только для проверки переведите SELinux в permissive на несколько минут.
  - en: SELinux is not enforced on the node; roll back with setenforce 1
    ru: 'Узел останется без защиты SELinux; откат: setenforce 1'
  - en: CNI installer is denied write access to the node
    ru: Установщику CNI запрещена запись на узел
  - en: SELinux denies access to control plane files
    ru: SELinux запрещает доступ к файлам control plane
  - en: SELinux on {node} denies etcd, the control plane, or the kubelet access to required files
    ru: SELinux на {node} запрещает etcd, control plane или kubelet доступ к нужным файлам
  - en: >-
      Manually copied or created files have an SELinux label that blocks reads or writes by containers (container_t) or services. Even root gets
      "permission denied" despite correct file permissions.
    ru: >-
      Метка SELinux у файлов, скопированных или созданных вручную, запрещает чтение или запись контейнерам (container_t) или службам. Даже root
      получает "permission denied" при верных правах доступа.
  - en: etcd, control plane pods, or the kubelet fail to start. The API is unavailable or the node is NotReady.
    ru: Не запускаются etcd, поды control plane или kubelet. API недоступен или узел в NotReady.
  - en: >-
      SELinux is enforcing, and logs from the last hour show both an AVC denial for a component and "permission denied"
      on a control plane file.
    ru: >-
      SELinux в режиме enforcing, в логах за последний час есть и отказ в доступе (AVC) для компонента, и "permission denied" для файла control plane.
  - en: Check the AVC denials and directory labels.
    ru: Проверьте отказы SELinux (AVC) и метки каталогов.
  - en: SELinux blocked the control plane or kubelet from accessing a file
    ru: SELinux запретил control plane или kubelet доступ к файлу
  - en: 'Cannot open a control plane file: permission denied'
    ru: 'Не удаётся открыть файл control plane: permission denied'
  - en: systemd is not permitted to execute the binary
    ru: У systemd нет разрешения на запуск бинарного файла
  - en: Snap auto-refresh is stuck
    ru: Автообновление snap зависло
  - en: >-
      snapd auto-refreshes snaps four times a day. If a refresh cannot finish because old processes do not stop or the
      download hangs, the snap stays disabled and MicroK8s stays down.
    ru: >-
      snapd автоматически обновляет пакеты четыре раза в день. Если старые процессы не останавливаются или зависает
      скачивание, обновление не завершается, snap остаётся отключённым и MicroK8s не работает.
  - en: The snap stays disabled and MicroK8s is down on the node.
    ru: Snap остаётся отключённым, MicroK8s на узле не работает.
  - en: '"snap changes" shows an unfinished refresh, or "snap list" shows the snap as disabled.'
    ru: >-
      Команда "snap changes" показывает незавершённое обновление либо "snap list" показывает, что пакет отключён
      (disabled).
  - en: 'Find the stuck operation in "snap changes".'
    ru: 'Найдите зависшую операцию в выводе "snap changes".'
  - en: Abort the stuck snap operation and start MicroK8s.
    ru: Прервите зависшую операцию snap и запустите MicroK8s.
  - en: snapd rolls back to the previous revision.
    ru: snapd выполнит откат на предыдущую ревизию.
  - en: 'Pause snap auto-refresh and update manually, one node at a time.'
    ru: Приостановите автообновление snap и обновляйте узлы вручную по одному.
  - en: Security updates are also paused.
    ru: Обновления безопасности тоже приостановятся.
  - en: Snap refresh is in progress
    ru: Идёт обновление snap
  - en: Snap is disabled
    ru: Snap отключён
  - en: SD card or USB drive is failing
    ru: Отказ SD-карты или USB-накопителя
  - en: The memory card on {node} returns errors
    ru: Карта памяти на {node} возвращает ошибки
  - en: >-
      SD cards and USB flash drives wear out under constant writes from etcd, the k3s database, and logs. They slow down
      first, then corrupt files or disappear until reinserted.
    ru: >-
      SD-карты и USB-флешки изнашиваются от постоянной записи etcd, базы k3s и логов. Сначала они замедляются, затем
      повреждают файлы или пропадают до переподключения.
  - en: The datastore slows down, then files are corrupted or the device disappears and the node goes down.
    ru: Хранилище замедляется, затем повреждаются файлы или пропадает устройство, и узел перестаёт работать.
  - en: 'The kernel log shows MMC or USB storage errors.'
    ru: 'В логе ядра есть ошибки MMC или USB-накопителя.'
  - en: Check the kernel log for MMC and USB errors.
    ru: Проверьте лог ядра на ошибки MMC и USB.
  - en: Back up the cluster data and move it to an SSD.
    ru: Создайте резервную копию данных кластера и перенесите их на SSD.
  - en: Stop the k3s service first, or the backup may be inconsistent.
    ru: Сначала остановите службу k3s, иначе резервная копия может быть несогласованной.
  - en: SD card or USB drive returns errors
    ru: SD-карта или USB-накопитель возвращает ошибки
  - en: Mixed cgroup versions
    ru: Совместная работа cgroup v1 и v2
  - en: 'cgroup v1 is mounted alongside cgroup v2: controllers bound to v1 are unavailable to pods'
    ru: 'Смонтированы и cgroup v1, и cgroup v2: контроллеры, занятые v1, недоступны подам'
  - en: All controllers use one cgroup version
    ru: Все контроллеры используют одну версию cgroup
  - en: No data on whether cgroup v1 and v2 are both in use
    ru: Нет данных о том, используются ли cgroup v1 и v2 одновременно
  - en: cgroup v1 controllers
    ru: Контроллеры cgroup v1
  - en: Kernel was booted without the {subject} cgroup controller
    ru: Ядро загружено без контроллера cgroup {subject}
  - en: All cgroup v1 controllers are enabled
    ru: Все контроллеры cgroup v1 включены
  - en: Node uses cgroup v2
    ru: Узел использует cgroup v2
  - en: No data on cgroup v1 controllers
    ru: Нет данных о контроллерах cgroup v1
  - en: cgroup v2 controllers
    ru: Контроллеры cgroup v2
  - en: >-
      Kernel provides only these cgroup controllers: {host.cgroup-controllers}; the kubelet requires cpu, cpuset,
      memory, and pids
    ru: >-
      В ядре доступны только контроллеры cgroup {host.cgroup-controllers}, а kubelet требует cpu, cpuset, memory и pids
  - en: 'cgroup controllers: {host.cgroup-controllers}'
    ru: 'Контроллеры cgroup: {host.cgroup-controllers}'
  - en: Node uses cgroup v1
    ru: Узел использует cgroup v1
  - en: No data on cgroup v2 controllers
    ru: Нет данных о контроллерах cgroup v2
  - en: cgroup version
    ru: Версия cgroup
  - en: Node uses cgroup v1, which this kubelet rejects unless failCgroupV1 is false
    ru: 'Узел использует cgroup v1: этот kubelet запустится только при failCgroupV1: false'
  - en: 'cgroup file system: {host.cgroup}'
    ru: 'Файловая система cgroup: {host.cgroup}'
  - en: No data on the cgroup version
    ru: Нет данных о версии cgroup
  - en: Memory cgroup count
    ru: Число memory cgroup
  - en: '{host.cgroup-count} memory cgroups: the kernel limit is 65535'
    ru: '{host.cgroup-count} memory cgroup при лимите ядра 65535'
  - en: '{host.cgroup-count} memory cgroups: likely a kernel leak'
    ru: '{host.cgroup-count} memory cgroup: вероятна утечка в ядре'
  - en: Memory cgroup count is far below the limit
    ru: Число memory cgroup намного ниже лимита
  - en: Kernel cgroup compatibility
    ru: Совместимость ядра с cgroup
  - en: Kernel {host.kernel} is too old for cgroup v2 (4.15 or later required)
    ru: Ядро {host.kernel} слишком старое для cgroup v2 (нужно 4.15 или новее)
  - en: Kernel {host.kernel} only partially supports cgroup v2 (5.8 recommended)
    ru: Ядро {host.kernel} поддерживает cgroup v2 частично (рекомендуется 5.8)
  - en: Kernel supports the cgroup version in use
    ru: Ядро поддерживает используемую версию cgroup
  - en: cgroup version and memory controller
    ru: Версия cgroup и контроллер memory
  - en: Config files changed in the last week
    ru: Файлы конфигурации, изменённые за неделю
  - en: Cluster processes suspended by a signal
    ru: Процессы кластера, приостановленные сигналом
  - en: Status of files named in errors
    ru: Состояние файлов, указанных в ошибках
  - en: File access error or CrashLoopBackOff
    ru: Ошибка доступа к файлу или CrashLoopBackOff
  - en: kubelet DiskPressure
    ru: DiskPressure в kubelet
  - en: kubelet is evicting pods due to disk pressure
    ru: kubelet вытесняет поды из-за нехватки места на диске
  - en: kubelet recently reported disk pressure
    ru: kubelet недавно сообщал о нехватке места на диске
  - en: kubelet reports no disk pressure
    ru: kubelet не сообщает о нехватке места на диске
  - en: Disk space
    ru: Место на дисках
  - en: '{subject} is {host.disk-used-percent}% full'
    ru: Раздел {subject} заполнен на {host.disk-used-percent}%
  - en: '{subject} has used {host.inodes-used-percent}% of its inodes'
    ru: В {subject} занято {host.inodes-used-percent}% inode
  - en: '{subject} is {host.disk-used-percent}% full: kubelet image garbage collection starts at 85%'
    ru: 'Раздел {subject} заполнен на {host.disk-used-percent}%: при 85% kubelet начинает удалять образы'
  - en: All disks used by Kubernetes have enough space
    ru: На всех дисках Kubernetes достаточно места
  - en: Writable file systems
    ru: Доступность файловых систем для записи
  - en: '{subject} is mounted read-only'
    ru: Раздел {subject} смонтирован только для чтения
  - en: Kernel reports disk or file system errors
    ru: Ядро сообщает об ошибках диска или файловой системы
  - en: All file systems are writable, with no errors
    ru: Все файловые системы доступны для записи, ошибок нет
  - en: Space for the kubelet and volumes
    ru: Место для kubelet и томов
  - en: >-
      Only {host.kubelet-disk-available-kb} kB of disk space is free: the kubelet and pod volumes are about to run out
      of space
    ru: >-
      На диске свободно всего {host.kubelet-disk-available-kb} кБ: место для kubelet и томов подов почти закончилось
  - en: Only {host.kubelet-disk-available-kb} kB free on the kubelet disk
    ru: На диске kubelet свободно всего {host.kubelet-disk-available-kb} кБ
  - en: '{host.kubelet-disk-available-kb} kB free on the kubelet disk'
    ru: На диске kubelet свободно {host.kubelet-disk-available-kb} кБ
  - en: No data on disk space for the kubelet and volumes
    ru: Нет данных о месте на диске для kubelet и томов
  - en: Read-only remounts
    ru: Перемонтирование в read-only
  - en: A file system was remounted read-only after an error
    ru: После ошибки файловая система перемонтирована только для чтения
  - en: A file system was remounted read-only after an error; those used by Kubernetes are currently writable
    ru: >-
      После ошибки файловая система была перемонтирована только для чтения; разделы Kubernetes сейчас доступны для
      записи
  - en: No read-only remounts logged
    ru: В логе нет сообщений о переходе разделов в read-only
  - en: Space for images and containers
    ru: Место для образов и контейнеров
  - en: 'Only {host.runtime-disk-available-kb} kB free for {subject}: images cannot be unpacked'
    ru: 'Для {subject} свободно всего {host.runtime-disk-available-kb} кБ: распаковка образов невозможна'
  - en: 'Only {host.runtime-disk-available-kb} kB free for {subject}: large images will not fit'
    ru: 'Для {subject} свободно всего {host.runtime-disk-available-kb} кБ: большие образы не поместятся'
  - en: '{host.runtime-disk-available-kb} kB free on the runtime disk'
    ru: На диске runtime свободно {host.runtime-disk-available-kb} кБ
  - en: No data on disk space for images and containers
    ru: Нет данных о месте на диске для образов и контейнеров
  - en: Disk and inode usage of Kubernetes paths
    ru: Место и inode в каталогах Kubernetes
  - en: Kubernetes process crashes
    ru: Падения процессов Kubernetes
  - en: '{seen.process} crashed (segfault): corrupt binary or library, or faulty memory'
    ru: 'Процесс {seen.process} упал (segfault): повреждён бинарный файл или библиотека либо неисправна память'
  - en: No Kubernetes process segfaults logged
    ru: В логе нет segfault процессов Kubernetes
  - en: Disk hardware errors
    ru: Аппаратные ошибки дисков
  - en: 'A disk, cable or controller is failing: check the log, then run smartctl -a'
    ru: 'Сбой диска, кабеля или контроллера: проверьте лог, затем выполните smartctl -a'
  - en: No disk hardware errors logged
    ru: В логе нет аппаратных ошибок дисков
  - en: Filesystem errors
    ru: Ошибки файловых систем
  - en: 'The kernel reported filesystem errors in the last 24 hours: unmount the filesystem and check it'
    ru: 'За последние сутки ядро сообщало об ошибках файловой системы: размонтируйте и проверьте её'
  - en: No filesystem errors logged
    ru: В логе нет ошибок файловых систем
  - en: Hardware errors
    ru: Аппаратные ошибки
  - en: 'Uncorrected hardware error: drain this node'
    ru: 'Неисправимая аппаратная ошибка: выполните drain узла'
  - en: 'Recurring correctable hardware errors: a memory module is about to fail'
    ru: 'Аппаратные ошибки исправляются автоматически, но повторяются: модуль памяти скоро откажет'
  - en: No hardware errors reported
    ru: Сообщений об аппаратных ошибках нет
  - en: Kernel oops
    ru: Сбои ядра (oops)
  - en: 'Kernel oops in the last 24 hours: affected tasks may hang indefinitely; reboot the node'
    ru: 'Kernel oops за последние сутки: затронутые задачи могут зависнуть; перезагрузите узел'
  - en: No kernel oops logged
    ru: В логе нет kernel oops
  - en: CPU stalls
    ru: Зависания CPU
  - en: 'CPUs stalled for many seconds: overloaded hypervisor or kernel bug'
    ru: 'Длительные зависания CPU: перегрузка гипервизора или ошибка в ядре'
  - en: No CPU stalls logged
    ru: В логе нет зависаний CPU
  - en: Kernel messages
    ru: Сообщения ядра
  - en: The kernel reports hung tasks
    ru: Ядро сообщает о зависших задачах (hung task)
  - en: Processes were OOM-killed in the last hour
    ru: За последний час OOM killer завершал процессы
  - en: No relevant kernel messages
    ru: Значимых сообщений ядра нет
  - en: NIC link stability
    ru: Стабильность линка
  - en: 'The {seen.link} link flapped in the last hour: check the cable, port and switch'
    ru: 'За последний час на {seen.link} несколько раз пропадал линк: проверьте кабель, порт и коммутатор'
  - en: No link flapping logged
    ru: В логе нет повторных обрывов линка
  - en: NFS servers
    ru: NFS-серверы
  - en: 'NFS server {seen.server} did not respond: reads and kubelet volume operations hang'
    ru: 'NFS-сервер {seen.server} не отвечал: чтение и операции kubelet с томами зависают'
  - en: No NFS server timeouts logged
    ru: В логе нет таймаутов NFS-серверов
  - en: Kernel memory allocation
    ru: Выделение памяти в ядре
  - en: 'Kernel page allocation failure: packets and writes are lost'
    ru: 'Ядру не удалось выделить память: теряются пакеты и операции записи'
  - en: No page allocation failures logged
    ru: В логе нет ошибок выделения страниц памяти
  - en: cgroup PID limits
    ru: Лимиты PID в cgroup
  - en: '{seen.group} reached its PID limit (TasksMax or podPidsLimit)'
    ru: В {seen.group} достигнут лимит PID (TasksMax или podPidsLimit)
  - en: No cgroup PID limit errors logged
    ru: В логе нет превышений лимита PID в cgroup
  - en: CPU temperature
    ru: Температура CPU
  - en: CPU thermal throttling is slowing down etcd and the API
    ru: Троттлинг CPU из-за перегрева замедляет etcd и API
  - en: No CPU thermal throttling logged
    ru: В логе нет сообщений о троттлинге CPU из-за перегрева
  - en: Pod interface cleanup
    ru: Удаление интерфейсов подов
  - en: 'The kernel keeps waiting for {seen.link} to become free: pods cannot be deleted until a reboot'
    ru: 'Ядро постоянно ждёт освобождения {seen.link}: поды не удалить до перезагрузки'
  - en: No stuck interface removals logged
    ru: В логе нет зависаний при удалении интерфейсов
  - en: XFS shutdowns
    ru: Аварийные отключения XFS
  - en: 'XFS on {seen.device} has shut down: unmount it, run xfs_repair and mount it again'
    ru: 'XFS на {seen.device} аварийно отключилась: размонтируйте её, выполните xfs_repair и смонтируйте снова'
  - en: No XFS shutdowns logged
    ru: В логе нет аварийных отключений XFS
  - en: Neighbor (ARP) table overflows
    ru: Переполнение таблицы соседей (ARP)
  - en: 'The neighbor table is full (net.ipv4.neigh.default.gc_thresh3): packets to new pods are dropped'
    ru: 'Таблица соседей (ARP) заполнена (net.ipv4.neigh.default.gc_thresh3): пакеты к новым подам отбрасываются'
  - en: No neighbor table overflows logged
    ru: В логе нет сообщений о переполнении таблицы соседей (ARP)
  - en: Unique machine-id and product UUID
    ru: Уникальность machine-id и product UUID
  - en: '{other.node} has the same machine-id: one of the nodes is a clone'
    ru: 'У {other.node} тот же machine-id: один из узлов — клон'
  - en: '{other.node} has the same product UUID: one of the nodes is a clone'
    ru: 'У {other.node} тот же product UUID: один из узлов — клон'
  - en: Two nodes share the ID {host.identity-shared}
    ru: У двух узлов один идентификатор {host.identity-shared}
  - en: No duplicate node IDs found
    ru: Совпадающих идентификаторов узлов не найдено
  - en: Node IDs (hashed)
    ru: Идентификаторы узла (хеши)
  - en: Kernel log since boot
    ru: Лог ядра с момента загрузки
  - en: Kernel cgroup options required by kubeadm
    ru: Опции cgroup в ядре, нужные kubeadm
  - en: 'The kernel was built without {subject}: the kubelet cannot enforce pod limits'
    ru: 'Ядро собрано без {subject}: kubelet не может применять лимиты подов'
  - en: The kernel has the cgroup options kubeadm requires
    ru: В ядре есть параметры cgroup, нужные kubeadm
  - en: The kernel build config is not available on the node
    ru: На узле нет конфигурации сборки ядра
  - en: 'cgroup cpuacct, freezer and BPF support'
    ru: 'Поддержка cgroup cpuacct, freezer и BPF'
  - en: 'The kernel was built without {subject}: kubeadm SystemVerification fails'
    ru: 'Ядро собрано без {subject}: проверка kubeadm SystemVerification не проходит'
  - en: 'The kernel supports cgroup cpuacct, freezer and BPF'
    ru: 'Ядро поддерживает cgroup cpuacct, freezer и BPF'
  - en: CPU limit support
    ru: Поддержка лимитов CPU
  - en: 'The kernel was built without {subject}: CPU limits have no effect'
    ru: 'Ядро собрано без {subject}: лимиты CPU не действуют'
  - en: The kernel can enforce CPU limits
    ru: Ядро поддерживает лимиты CPU
  - en: procfs and overlayfs support
    ru: Поддержка procfs и overlayfs
  - en: The kernel was built without {subject}
    ru: Ядро собрано без {subject}
  - en: The kernel supports procfs and overlayfs
    ru: Ядро поддерживает procfs и overlayfs
  - en: veth and bridge support
    ru: Поддержка veth и bridge
  - en: 'The kernel was built without {subject}: most CNI plugins need it'
    ru: 'Ядро собрано без {subject}: эта опция нужна большинству CNI-плагинов'
  - en: The kernel supports veth and bridges
    ru: Ядро поддерживает veth и мосты
  - en: Kernel namespaces
    ru: Пространства имён ядра
  - en: 'The kernel was built without {subject}: containers cannot start'
    ru: 'Ядро собрано без {subject}: контейнеры не запускаются'
  - en: The kernel supports the required namespaces
    ru: Ядро поддерживает нужные пространства имён
  - en: netfilter support for kube-proxy
    ru: Поддержка netfilter для kube-proxy
  - en: 'The kernel was built without {subject}: kube-proxy cannot sync its rules'
    ru: 'Ядро собрано без {subject}: kube-proxy не может применить правила'
  - en: The kernel supports netfilter
    ru: Ядро поддерживает netfilter
  - en: iptables match extensions for Service rules
    ru: Расширения iptables для правил Service
  - en: 'The kernel was built without {subject}: iptables rules for Services cannot be loaded'
    ru: 'Ядро собрано без {subject}: правила iptables для Service не загружаются'
  - en: The kernel has the required iptables match extensions
    ru: В ядре есть нужные match-расширения iptables
  - en: seccomp support
    ru: Поддержка seccomp
  - en: 'The kernel was built without {subject}: pods with a seccomp profile do not start'
    ru: 'Ядро собрано без {subject}: поды с профилем seccomp не запускаются'
  - en: The kernel supports seccomp
    ru: Ядро поддерживает seccomp
  - en: Kernel modules for CNI plugins
    ru: Модули ядра для CNI-плагинов
  - en: 'The kernel package has no {subject} module: check linux-modules-extra or kernel-modules-extra'
    ru: 'В пакете ядра нет модуля {subject}: проверьте linux-modules-extra или kernel-modules-extra'
  - en: Kernel modules for CNI plugins are installed
    ru: Модули ядра для CNI-плагинов установлены
  - en: No data on kernel modules for CNI plugins
    ru: Нет данных о модулях ядра для CNI-плагинов
  - en: Kernel modules directory
    ru: Каталог модулей ядра
  - en: >-
      {subject} is missing (typical after a kernel upgrade without a reboot), and modules required by Kubernetes are not loaded
    ru: >-
      Каталога {subject} нет (так бывает после обновления ядра без перезагрузки), а нужные Kubernetes модули не загружены
  - en: No additional kernel modules need to be loaded
    ru: Загружать дополнительные модули ядра не требуется
  - en: No data on the kernel modules directory
    ru: Нет данных о каталоге модулей ядра
  - en: Kernel build config and available modules
    ru: Конфигурация сборки ядра и доступные модули
  - en: inotify instances and watches
    ru: Лимиты inotify (instances и watches)
  - en: inotify instances or watches are exhausted on this node
    ru: На узле исчерпан лимит inotify instances или watches
  - en: 'root uses {host.inotify-percent}% of its inotify instances: the next process that watches files will fail'
    ru: >-
      root использует {host.inotify-percent}% лимита inotify instances: следующий процесс, отслеживающий файлы, получит
      ошибку
  - en: No inotify limit errors
    ru: Ошибок из-за лимитов inotify нет
  - en: System open file limit
    ru: Системный лимит открытых файлов
  - en: '{host.open-files-percent}% of fs.file-max is in use: opening files will soon fail'
    ru: 'Использовано {host.open-files-percent}% от fs.file-max: скоро файлы перестанут открываться'
  - en: '{host.open-files-percent}% of fs.file-max is in use'
    ru: Использовано {host.open-files-percent}% от fs.file-max
  - en: 'Open files: {host.open-files-percent}% of the limit'
    ru: 'Открытые файлы: {host.open-files-percent}% от лимита'
  - en: No data on the system-wide open file limit
    ru: Нет данных о системном лимите открытых файлов
  - en: Memory overcommit
    ru: Overcommit памяти
  - en: 'vm.overcommit_memory is 2: allocations in Go processes fail even with free memory'
    ru: 'vm.overcommit_memory равен 2: процессы на Go не могут выделить память, даже когда её хватает'
  - en: vm.overcommit_memory is {host.sysctl}
    ru: vm.overcommit_memory равен {host.sysctl}
  - en: No data on memory overcommit
    ru: Нет данных о настройке overcommit памяти
  - en: Panic on OOM
    ru: Паника ядра при OOM
  - en: 'vm.panic_on_oom is {host.sysctl}: the kernel panics when the node runs out of memory'
    ru: 'vm.panic_on_oom равен {host.sysctl}: нехватка памяти на узле вызовет панику ядра'
  - en: On OOM, the kernel kills a process instead of panicking
    ru: При OOM завершается процесс, а kernel panic не возникает
  - en: No data on whether the kernel panics on OOM
    ru: Нет данных о том, вызывает ли OOM панику ядра
  - en: IP forwarding in sysctl files
    ru: IP-форвардинг в файлах sysctl
  - en: '{host.sysctl-file-off} sets {subject} to 0: this takes effect at the next boot or when sysctl --system is run'
    ru: >-
      {host.sysctl-file-off} задаёт {subject} = 0: значение применится при следующей загрузке или запуске sysctl
      --system
  - en: No sysctl file disables IP forwarding
    ru: Файлы sysctl не отключают IP-форвардинг
  - en: No data on IP forwarding in sysctl files
    ru: Нет данных о настройках IP-форвардинга в файлах sysctl
  - en: Process and thread limit
    ru: Лимит процессов и потоков
  - en: 'Processes and threads are at {host.tasks-percent}% of the limit: new ones will soon fail to start'
    ru: 'Лимит процессов и потоков использован на {host.tasks-percent}%: скоро новые перестанут создаваться'
  - en: Processes and threads are at {host.tasks-percent}% of the limit
    ru: Лимит процессов и потоков использован на {host.tasks-percent}%
  - en: '{host.tasks-percent}% of the process limit is in use'
    ru: Использовано {host.tasks-percent}% лимита процессов
  - en: No data on the process and thread limit
    ru: Нет данных о лимите процессов и потоков
  - en: Kernel modules and sysctls required by Kubernetes
    ru: Модули ядра и sysctl, нужные Kubernetes
  - en: Kubernetes systemd services
    ru: Службы Kubernetes в systemd
  - en: The systemd service of this Kubernetes distribution is checked separately
    ru: Служба systemd этого дистрибутива Kubernetes проверяется отдельно
  - en: '{subject} is enabled but {host.kubernetes-service}'
    ru: Служба {subject} включена, но в состоянии {host.kubernetes-service}
  - en: RKE2 is waiting for the control plane pods
    ru: RKE2 ожидает поды control plane
  - en: '{subject} is still starting'
    ru: '{subject} ещё запускается'
  - en: Kubernetes services are running, including {subject}
    ru: Службы Kubernetes работают, в том числе {subject}
  - en: No data on Kubernetes systemd services
    ru: Нет данных о службах Kubernetes в systemd
  - en: Fatal errors in Kubernetes services
    ru: Фатальные ошибки служб Kubernetes
  - en: 'The service exits with: {seen.words}'
    ru: 'Служба завершается с ошибкой: {seen.words}'
  - en: The service logged no fatal errors
    ru: В логе службы нет фатальных ошибок
  - en: Control plane systemd services
    ru: Службы control plane в systemd
  - en: A Kubernetes service exited with a fatal error
    ru: Служба Kubernetes завершилась с фатальной ошибкой
  - en: 'Only crictl failed: the runtime does not implement this call yet'
    ru: 'Ошибка касается только crictl: runtime ещё не поддерживает этот вызов'
  - en: A component exited because its service is stopping; the reason is in another log line
    ru: Компонент завершился из-за остановки службы; причина — в другой строке лога
  - en: Memory, swap, load and resource pressure (PSI)
    ru: Память, swap, нагрузка и PSI
  - en: The "free" command shows almost no available memory
    ru: По данным команды free, доступной памяти почти нет
  - en: Automatic Kubernetes upgrades
    ru: Автообновление Kubernetes
  - en: 'unattended-upgrades may upgrade the kubelet: the Kubernetes repository is allowed and the package is not held'
    ru: 'unattended-upgrades может обновить kubelet: репозиторий Kubernetes разрешён, а версия пакета не зафиксирована'
  - en: 'dnf-automatic may upgrade the kubelet: the repository config has no "exclude" line'
    ru: 'dnf-automatic может обновить kubelet: в настройках репозитория нет строки exclude'
  - en: Kubernetes is not upgraded automatically
    ru: Kubernetes не обновляется автоматически
  - en: No data on automatic Kubernetes upgrades
    ru: Нет данных об автообновлении Kubernetes
  - en: Package status
    ru: Состояние пакетов
  - en: 'Package {subject} is "{host.package-state}": an upgrade was interrupted (run dpkg --configure -a)'
    ru: 'Пакет {subject} в состоянии "{host.package-state}": обновление прервано (выполните dpkg --configure -a)'
  - en: No partially installed packages
    ru: Нет частично установленных пакетов
  - en: No data on package status
    ru: Нет данных о состоянии пакетов
  - en: Recent package upgrades
    ru: Недавние обновления пакетов
  - en: '{subject} was upgraded at {host.package.changed}: rule out this upgrade first'
    ru: 'Пакет {subject} обновлён {host.package.changed}: сначала проверьте, не связан ли сбой с этим'
  - en: No package upgrades in the last hour
    ru: За последний час пакеты не обновлялись
  - en: No data on recent package upgrades
    ru: Нет данных о недавних обновлениях пакетов
  - en: Kubernetes and runtime packages
    ru: Пакеты Kubernetes и runtime
  - en: Per-service open file limits
    ru: Лимиты открытых файлов для служб
  - en: '{subject} is at {host.descriptors-percent}% of its open file limit: new connections will fail'
    ru: '{subject} использует {host.descriptors-percent}% лимита открытых файлов: новые соединения завершатся ошибкой'
  - en: '{subject} is at {host.descriptors-percent}% of its open file limit (LimitNOFILE)'
    ru: '{subject} использует {host.descriptors-percent}% лимита открытых файлов (LimitNOFILE)'
  - en: '{subject} uses {host.descriptors-percent}% of its open file limit'
    ru: '{subject} использует {host.descriptors-percent}% лимита открытых файлов'
  - en: No data on per-service open file limits
    ru: Нет данных о лимитах открытых файлов для служб
  - en: Pending service restarts
    ru: Службы, ожидающие перезапуска
  - en: '{subject} is still running the pre-upgrade binary: restart it when convenient'
    ru: '{subject} после обновления работает со старым бинарным файлом: перезапустите в удобное время'
  - en: Services are running the currently installed versions of their binaries
    ru: Службы запущены из актуальных бинарных файлов
  - en: No data on pending service restarts
    ru: Нет данных о службах, ожидающих перезапуска
  - en: Processes in D state
    ru: Процессы в состоянии D
  - en: '{host.stuck-processes} processes are blocked on a disk or an unresponsive server and cannot be killed'
    ru: 'Процессов, ждущих диск или недоступный сервер: {host.stuck-processes}; завершить их невозможно'
  - en: 'Processes in D state: {host.stuck-processes}'
    ru: 'Процессов в состоянии D: {host.stuck-processes}'
  - en: No data on processes in D state
    ru: Нет данных о процессах в состоянии D
  - en: Zombie processes
    ru: Зомби-процессы
  - en: '{host.zombies} zombie processes: a container is not reaping its children, and PIDs will run out'
    ru: 'Зомби-процессов: {host.zombies}; контейнер не вызывает wait() для дочерних процессов, это приведёт к исчерпанию PID'
  - en: 'Zombie processes: {host.zombies}'
    ru: 'Зомби-процессов: {host.zombies}'
  - en: No data on zombie processes
    ru: Нет данных о зомби-процессах
  - en: Orphaned shim processes
    ru: Осиротевшие shim-процессы
  - en: >-
      {runtime.shims-left-over} orphaned shims: their containers hold ports and memory but are not tracked by containerd
    ru: >-
      Осиротевших shim-процессов: {runtime.shims-left-over}; их контейнеры занимают порты и память, но containerd их не видит
  - en: No orphaned shim processes
    ru: Нет осиротевших shim-процессов
  - en: No containerd on this node
    ru: На узле нет containerd
  - en: No data on orphaned shim processes
    ru: Нет данных об осиротевших shim-процессах
  - en: 'Kubernetes processes: binaries and open files'
    ru: Исполняемые и открытые файлы процессов Kubernetes
  - en: Image filesystem
    ru: Файловая система образов
  - en: '{subject} is on XFS with ftype=0, which does not support overlayfs'
    ru: '{subject} находится на XFS с ftype=0: overlayfs не поддерживается'
  - en: '{subject} is on {host.images-file-system}, which may not support overlayfs'
    ru: '{subject} находится на {host.images-file-system}: overlayfs может не работать'
  - en: Images are stored on {host.images-file-system}
    ru: Образы хранятся на {host.images-file-system}
  - en: No data on the filesystem that stores images
    ru: Нет данных о файловой системе, где хранятся образы
  - en: runc startup
    ru: Запуск runc
  - en: libseccomp lacks {host.runc-symbol-missing}, which runc requires
    ru: В libseccomp нет символа {host.runc-symbol-missing}, нужного runc
  - en: No missing libseccomp symbols detected for runc
    ru: Ошибок runc из-за отсутствующих символов libseccomp не найдено
  - en: Image filesystem and runc
    ru: Файловая система образов и runc
  - en: SELinux and AppArmor
    ru: SELinux и AppArmor
  - en: AppArmor blocks runc from signaling containers
    ru: AppArmor запрещает runc отправлять сигналы контейнерам
  - en: 'SELinux is enforcing; recent denials: {host.selinux-denials}'
    ru: 'SELinux в режиме enforcing; недавних отказов в доступе: {host.selinux-denials}'
  - en: 'No access denials: SELinux {host.selinux}, AppArmor {host.apparmor}'
    ru: 'Отказов в доступе нет: SELinux {host.selinux}, AppArmor {host.apparmor}'
  - en: Block devices
    ru: Блочные устройства
  - en: 'Device {subject} is read-only: write-protected by a storage array or the kernel'
    ru: 'Устройство {subject} доступно только для чтения: запись запрещена СХД или ядром'
  - en: Disk {subject} is {host.block-state}
    ru: Диск {subject} в состоянии {host.block-state}
  - en: All disks are writable
    ru: Все диски доступны для записи
  - en: No data on block devices
    ru: Нет данных о блочных устройствах
  - en: Cluster configuration storage
    ru: Хранение конфигурации кластера
  - en: '{path.kubernetes} is in memory: certificates and manifests will be lost on reboot'
    ru: '{path.kubernetes} находится в памяти: сертификаты и манифесты пропадут при перезагрузке'
  - en: Cluster configuration is on persistent storage
    ru: Конфигурация кластера находится в постоянном хранилище
  - en: No data on where the cluster configuration is stored
    ru: Нет данных о том, где хранится конфигурация кластера
  - en: etcd data storage
    ru: Хранение данных etcd
  - en: '{path.etcd-data} is on {host.data-kind}: etcd loses its leader whenever the network is slow'
    ru: '{path.etcd-data} находится на {host.data-kind}: etcd теряет лидера при задержках в сети'
  - en: '{path.etcd-data} is in memory ({host.data-kind}): cluster data will be lost on reboot'
    ru: '{path.etcd-data} находится в памяти ({host.data-kind}): данные кластера пропадут при перезагрузке'
  - en: Data is stored on {host.data-kind}
    ru: Данные хранятся на {host.data-kind}
  - en: No etcd on this node
    ru: На узле нет etcd
  - en: No data on the storage used by etcd
    ru: Нет данных о хранилище, которое использует etcd
  - en: Huge pages
    ru: Huge pages
  - en: '{host.huge-pages-percent}% of memory is reserved for huge pages and unavailable for other use'
    ru: '{host.huge-pages-percent}% памяти зарезервировано под huge pages и недоступно для других задач'
  - en: Huge pages reserve {host.huge-pages-percent}% of memory
    ru: Под huge pages отведено {host.huge-pages-percent}% памяти
  - en: No data on huge pages
    ru: Нет данных о huge pages
  - en: setuid support in containers
    ru: Поддержка setuid в контейнерах
  - en: '{subject} is mounted nosuid: sudo, ping and similar tools fail in containers'
    ru: '{subject} смонтирован с nosuid: sudo, ping и подобные утилиты не работают в контейнерах'
  - en: Image storage is not mounted nosuid
    ru: Хранилище образов смонтировано без nosuid
  - en: No data on whether setuid works in container images
    ru: Нет данных о том, работает ли setuid в образах контейнеров
  - en: kubelet data storage
    ru: Хранение данных kubelet
  - en: '{path.kubelet} is on {host.data-kind}: the kubelet certificate and volumes can be lost, or access can hang'
    ru: >-
      {path.kubelet} находится на {host.data-kind}: возможна потеря сертификата и томов kubelet или зависание доступа к
      ним
  - en: No kubelet on this node
    ru: На узле нет kubelet
  - en: No data on the storage used by the kubelet
    ru: Нет данных о хранилище, которое использует kubelet
  - en: Memory module errors
    ru: Ошибки модулей памяти
  - en: 'Uncorrectable memory errors on {subject}: {host.memory-uncorrected}'
    ru: 'Неисправимых ошибок памяти на {subject}: {host.memory-uncorrected}'
  - en: No uncorrectable memory errors recorded
    ru: Неисправимых ошибок памяти не зафиксировано
  - en: No data on memory module errors
    ru: Нет данных об ошибках модулей памяти
  - en: noexec on runtime and CNI directories
    ru: Опция noexec на каталогах runtime и CNI
  - en: '{subject} is mounted noexec: container binaries cannot run (permission denied)'
    ru: '{subject} смонтирован с noexec: бинарные файлы контейнеров не запускаются (permission denied)'
  - en: '{subject} is mounted noexec: the runtime cannot run CNI plugins'
    ru: '{subject} смонтирован с noexec: runtime не может запускать CNI-плагины'
  - en: No noexec mount blocks container or CNI binaries
    ru: Нет разделов с noexec, мешающих запуску бинарных файлов контейнеров и CNI
  - en: No data on whether container binaries can run
    ru: Нет данных о том, разрешён ли запуск бинарных файлов контейнеров
  - en: RAID arrays
    ru: RAID-массивы
  - en: 'Array {subject} is degraded: a disk is missing'
    ru: 'Массив {subject} деградировал: потерян диск'
  - en: No degraded RAID arrays
    ru: Деградировавших RAID-массивов нет
  - en: No data on RAID arrays
    ru: Нет данных о RAID-массивах
  - en: Swap after reboot
    ru: Swap после перезагрузки
  - en: 'Swap is off, but {host.swap-later} enables {subject} at the next boot: the kubelet will then fail to start'
    ru: 'Swap выключен, но {host.swap-later} включит {subject} при следующей загрузке: kubelet не запустится'
  - en: Nothing re-enables swap at boot
    ru: Swap не включится снова после перезагрузки
  - en: No data on whether swap will be on after a reboot
    ru: Нет данных о том, включится ли swap после перезагрузки
  - en: Swap usage
    ru: Использование swap
  - en: 'Swap is {host.swap-used-percent}% full: the node is out of memory'
    ru: 'Swap заполнен на {host.swap-used-percent}%: на узле закончилась память'
  - en: Swap is off or has free space
    ru: Swap выключен или не заполнен
  - en: No data on swap usage
    ru: Нет данных об использовании swap
  - en: noexec on the kubelet directory
    ru: Опция noexec на каталоге kubelet
  - en: '{path.kubelet} is mounted noexec: binaries in emptyDir volumes cannot run'
    ru: '{path.kubelet} смонтирован с noexec: бинарные файлы из томов emptyDir не запускаются'
  - en: The kubelet directory is not mounted noexec
    ru: Каталог kubelet смонтирован без noexec
  - en: No data on whether binaries in volumes can run
    ru: Нет данных о том, разрешён ли запуск бинарных файлов из томов
  - en: Kubernetes data disks and their status
    ru: Диски с данными Kubernetes и их состояние
  - en: Hostname validity
    ru: Корректность имени хоста
  - en: 'The hostname is {host.host-name}: all nodes with this hostname register as the same Node'
    ru: 'Имя хоста — {host.host-name}: все узлы с таким именем регистрируются как один Node'
  - en: '"{host.host-name}" is not a valid node name: use only letters, digits, hyphens and dots'
    ru: '"{host.host-name}" — недопустимое имя узла: разрешены только буквы, цифры, дефисы и точки'
  - en: 'Hostname: {host.host-name}'
    ru: 'Имя хоста: {host.host-name}'
  - en: No data on whether the hostname is valid
    ru: Нет данных о том, корректно ли имя хоста
  - en: Kernel version support
    ru: Поддержка версии ядра
  - en: 'Kernel {host.kernel}: kubeadm 1.32 and later require at least 4.19'
    ru: 'Ядро {host.kernel}: kubeadm 1.32 и новее требует версию не ниже 4.19'
  - en: Kernel {host.kernel} is older than any version tested with Kubernetes
    ru: Ядро {host.kernel} старее всех версий, с которыми тестируется Kubernetes
  - en: Kernel {host.kernel}
    ru: Ядро {host.kernel}
  - en: No data on whether the kernel version is supported
    ru: Нет данных о том, поддерживается ли версия ядра
  - en: System information
    ru: Сведения о системе
  - en: Kernel {host.kernel} on {host.machine}
    ru: Ядро {host.kernel} на {host.machine}
  - en: System information is not available
    ru: Сведения о системе недоступны
  - en: Hostname uniqueness
    ru: Уникальность имени хоста
  - en: 'Another node is also named {host.host-name}: they overwrite each other''s Node object'
    ru: 'Имя {host.host-name} есть и у другого узла: они перезаписывают объект Node друг друга'
  - en: Hostname {host.host-name} is unique
    ru: Имя хоста {host.host-name} уникально
  - en: The node's hostname is unknown
    ru: Имя хоста этого узла неизвестно
  - en: CPU microarchitecture level
    ru: Уровень микроархитектуры CPU
  - en: 'The CPU lacks x86-64-v2 (typical of kvm64 and qemu64 VMs): images based on RHEL 9 do not start'
    ru: 'CPU не поддерживает x86-64-v2 (типично для ВМ kvm64 и qemu64): образы на базе RHEL 9 не запускаются'
  - en: The CPU supports x86-64-v2 or higher
    ru: CPU поддерживает x86-64-v2 или выше
  - en: The CPU architecture is {host.machine}
    ru: Архитектура CPU — {host.machine}
  - en: No data on CPU microarchitecture level
    ru: Нет данных об уровне микроархитектуры CPU
  - en: OS, kernel, CPUs and uptime
    ru: ОС, ядро, CPU и время работы
  - en: System services used by Kubernetes
    ru: Системные службы, нужные Kubernetes
  - en: '{subject} failed'
    ru: Сбой {subject}
  - en: No system service used by Kubernetes has failed
    ru: Нет сбоев системных служб, нужных Kubernetes
  - en: No data on system services used by Kubernetes
    ru: Нет данных о системных службах, нужных Kubernetes
  - en: System startup
    ru: Загрузка системы
  - en: The systemd state is {host.system-state}
    ru: systemd в состоянии {host.system-state}
  - en: 'systemd is still starting units: see systemctl list-jobs'
    ru: 'systemd ещё запускает юниты: см. systemctl list-jobs'
  - en: System startup is complete
    ru: Загрузка системы завершена
  - en: No data on system startup
    ru: Нет данных о том, завершился ли запуск системы
  - en: Disk cleanup timers
    ru: Таймеры очистки диска
  - en: '{subject} failed: logs and stale files accumulate'
    ru: 'Сбой {subject}: накапливаются логи и ненужные файлы'
  - en: No disk cleanup timer has failed
    ru: Нет сбоев таймеров очистки диска
  - en: No data on disk cleanup timers
    ru: Нет данных о таймерах очистки диска
  - en: systemd state and failed units
    ru: Состояние systemd и сбойные юниты
  - en: '{object} has the immutable or append-only attribute (chattr)'
    ru: У {object} установлен атрибут immutable или append-only (chattr)
  - en: Even root cannot modify the file.
    ru: Изменить файл не может даже root.
  - en: Remove the immutable or append-only attribute.
    ru: Снимите атрибут immutable или append-only.
  - en: '{object} is not executable'
    ru: У {object} нет права на выполнение
  - en: Restore the file's execute permission.
    ru: Верните файлу право на выполнение.
  - en: '{object} is a file, but must be a directory'
    ru: '{object} — файл, а должен быть каталогом'
  - en: Move the file elsewhere and create a directory in its place.
    ru: Переместите файл и создайте на его месте каталог.
  - en: '{object} is a broken symlink to {detail}'
    ru: '{object} — битая символическая ссылка на {detail}'
  - en: Restore the symlink's target, or remove the symlink.
    ru: Восстановите файл или каталог, на который указывает ссылка, либо удалите её.
  - en: 'The {component} unit restricts access to a required path: {object}'
    ru: 'Юнит {component} ограничивает доступ к нужному пути: {object}'
  - en: The path looks normal from a shell, but the service has its own mount namespace.
    ru: 'Из командной строки путь доступен, но служба работает в отдельном mount namespace.'
  - en: 'Remove the path restriction from the unit, then reload systemd and restart the service.'
    ru: 'Уберите из юнита ограничение доступа к пути, сделайте daemon-reload и перезапустите службу.'
  - en: '{component} keeps being killed; script or scheduled job {object} was recently added or changed'
    ru: >-
      Что-то постоянно завершает процесс {component}; недавно добавлен или изменён {object} (скрипт или задание по
      расписанию)
  - en: 'Check what the script or scheduled job runs, and disable it.'
    ru: 'Проверьте, что делает скрипт или задание по расписанию, и отключите его.'
  - en: '{object} is mounted noexec, so {path} cannot run'
    ru: '{object} смонтирован с noexec, поэтому {path} не запускается'
  - en: Remount the filesystem with the exec option, and update /etc/fstab.
    ru: Перемонтируйте файловую систему с опцией exec и исправьте /etc/fstab.
  - en: '{object} is mounted read-only'
    ru: '{object} смонтирован только для чтения'
  - en: Check the kernel log for disk errors, then remount the filesystem read-write.
    ru: Проверьте лог ядра на ошибки диска, затем перемонтируйте файловую систему на запись.
  - en: 'Another process holds a lock on {object}: PID {detail}'
    ru: 'Другой процесс удерживает блокировку {object}: PID {detail}'
  - en: Stop the process holding the lock.
    ru: Остановите процесс, удерживающий блокировку.
  - en: '{component} cannot list containers from the runtime'
    ru: '{component} не может получить список контейнеров от runtime'
  - en: >-
      The kubelet lists all containers every second. Without a response, it cannot start or restart them, and marks the
      node NotReady after three minutes.
    ru: >-
      kubelet запрашивает список контейнеров каждую секунду. Без ответа он не запускает и не перезапускает их, а через
      три минуты переводит узел в NotReady.
  - en: 'Check that the runtime responds to crictl ps and that the kubelet''s containerRuntimeEndpoint points to its socket.'
    ru: 'Проверьте, что runtime отвечает на crictl ps, а containerRuntimeEndpoint у kubelet указывает на его сокет.'
  - en: 'For a Forbidden error, restore the role or its binding. Otherwise, check the server address and credentials in the component''s kubeconfig.'
    ru: При ошибке Forbidden восстановите роль или её привязку. Иначе проверьте адрес сервера и учётные данные в kubeconfig компонента.
  - en: 'Compare the kube-apiserver --etcd-* and --storage-* flags and the --encryption-provider-config file with their last working versions.'
    ru: 'Сравните флаги kube-apiserver --etcd-* и --storage-* и файл --encryption-provider-config с последними рабочими версиями.'
  - en: 'Check that the node has the kernel modules for the failing rule, and check mode in the kube-proxy ConfigMap.'
    ru: 'Проверьте, есть ли на узле модули ядра для правила из ошибки, и проверьте mode в ConfigMap kube-proxy.'
  - en: 'Depending on the error, check the CNI configuration, or the sandbox image and OCI runtime in the container runtime configuration.'
    ru: В зависимости от ошибки проверьте конфигурацию CNI либо образ sandbox и OCI runtime в конфигурации среды выполнения.
  - en: 'Check the binary, configuration file and agent pod of the CNI plugin named in the error.'
    ru: 'Проверьте бинарный файл, конфигурацию и под агента CNI-плагина, указанного в ошибке.'
  - en: 'Compare the error with the container''s image, command, env, volumeMounts and securityContext. If they are correct, check the runtime log.'
    ru: 'Сопоставьте ошибку с image, command, env, volumeMounts и securityContext контейнера. Если они верны, проверьте лог runtime.'
  - en: 'Correct the probe''s path, port, scheme or command in the pod template.'
    ru: 'Исправьте path, port, scheme или command пробы в шаблоне пода.'
  - en: 'Run kubectl describe on the affected object, and check the volume, path or other resource that its Warning events name.'
    ru: 'Выполните kubectl describe для затронутого объекта и проверьте том, путь или другой ресурс, указанный в событиях Warning.'
  - en: 'Check the flag or file that the error names against the component''s manifest or systemd unit. If it names none, search for the error message.'
    ru: 'Сверьте флаг или файл из ошибки с манифестом или юнитом systemd компонента. Если они не указаны, поищите решение по тексту ошибки.'
  - en: '{component} cannot post node status to the API'
    ru: '{component} не может отправить статус узла в API'
  - en: A node that stops posting status becomes NotReady within a minute, and its pods are evicted five minutes later.
    ru: Узел, не отправляющий статус, в течение минуты становится NotReady, а ещё через пять минут его поды вытесняются.
  - en: Check the role bindings of the user named in the error.
    ru: Проверьте привязки ролей пользователя, указанного в ошибке.
  - en: '{component} is running but cannot acquire its leader lease'
    ru: '{component} работает, но не может получить Lease лидера'
  - en: 'The component is active only while it holds the leader lease. Without the lease, it passes its probes but stays idle.'
    ru: 'Компонент активен, только пока удерживает Lease лидера. Без Lease он проходит пробы, но ничего не делает.'
  - en: '{component} cannot list or watch API resources'
    ru: '{component} не может выполнить list или watch ресурсов API'
  - en: The component watches nodes, pods and Services. It cannot act on resources it cannot list.
    ru: Компонент отслеживает узлы, поды и Service через watch. Ресурсы, список которых недоступен, не обрабатываются.
  - en: '{component} cannot read objects from etcd'
    ru: '{component} не может прочитать объекты из etcd'
  - en: A single object that cannot be decoded or decrypted breaks all list requests for that resource type.
    ru: >-
      Если хотя бы один объект не удаётся декодировать или расшифровать, все запросы list для этого типа ресурсов
      завершаются ошибкой.
  - en: '{component} cannot sync Service rules'
    ru: '{component} не может синхронизировать правила Service'
  - en: 'The node keeps stale rules: new Services and new backend pods are unreachable from it.'
    ru: 'На узле остаются старые правила: с него недоступны новые Service и новые поды-бэкенды.'
  - en: '{component} has no serving certificate'
    ru: '{component}: нет серверного сертификата'
  - en: >-
      With serverTLSBootstrap, the kubelet submits a CSR, which is not auto-approved by default. Logs, exec and metrics fail for this node until the
      CSR is approved.
    ru: >-
      При serverTLSBootstrap kubelet создаёт CSR, который по умолчанию не одобряется автоматически. До одобрения логи,
      exec и метрики узла недоступны.
  - en: Find the kubelet CSR, verify its names and approve it.
    ru: Найдите CSR kubelet, проверьте имена в нём и одобрите его.
  - en: Pod sandbox creation fails
    ru: Не удаётся создать sandbox пода
  - en: >-
      The runtime must create the sandbox (namespaces, cgroup, network) before any container. The pod stays in
      ContainerCreating.
    ru: >-
      Перед запуском контейнеров runtime должен создать sandbox (пространства имён, cgroup, сеть). Под остаётся в
      ContainerCreating.
  - en: 'A pod is stuck: network teardown fails'
    ru: 'Под завис: не удаётся удалить его сеть'
  - en: >-
      The kubelet tears down the old sandbox before creating a new one, and the CNI plugin fails at that step. The pod
      stays in ContainerCreating or Terminating.
    ru: >-
      Перед созданием нового sandbox kubelet удаляет старый, и на этом шаге CNI-плагин возвращает ошибку. Под остаётся в
      ContainerCreating или Terminating.
  - en: Container creation fails
    ru: Не удаётся создать контейнер
  - en: The image is present, but the kubelet or runtime rejects the pod's settings. The container process never ran.
    ru: Образ есть, но kubelet или runtime отклоняет настройки пода. Процесс контейнера не запускался.
  - en: 'A pod''s probe is misconfigured: the application rejects it'
    ru: 'Проба пода настроена неверно: приложение её отклоняет'
  - en: >-
      The application is running but rejects the request: the probe has the wrong path, scheme or permissions. The
      kubelet counts this as a failure.
    ru: 'Приложение работает, но отклоняет запрос: у пробы неверный путь, схема или права. kubelet считает это сбоем.'
  - en: An operation keeps failing with a Warning event
    ru: Операция постоянно завершается ошибкой и создаёт событие Warning
  - en: >-
      A repeated warning means that a controller or the kubelet is retrying an operation that cannot currently succeed.
    ru: >-
      Повторяющееся событие Warning означает, что контроллер или kubelet безуспешно пытается выполнить одну и ту же операцию.
  - en: '{component} is denied access: {object} lacks an RBAC permission'
    ru: '{component} получает отказ в доступе: у {object} нет прав RBAC'
  - en: >-
      The API server creates the system component roles at startup. This role or its binding has since been changed or
      deleted.
    ru: >-
      API-сервер создаёт роли системных компонентов при запуске. После этого роль или её привязку изменили либо удалили.
  - en: Restart the API server to restore the default roles.
    ru: Перезапустите API-сервер, чтобы восстановить роли по умолчанию.
  - en: '{component} cannot start a pod'
    ru: '{component} не может запустить под'
  - en: Pod startup is retried every few seconds and fails before any process in the pod runs.
    ru: Попытки запустить под повторяются каждые несколько секунд и завершаются ошибкой ещё до старта его процессов.
  - en: '{component} is suspended by a signal or debugger'
    ru: Процесс {component} приостановлен сигналом или отладчиком
  - en: After SIGSTOP, a process keeps its ports and appears to be running, but does nothing until resumed.
    ru: После SIGSTOP процесс удерживает порты и считается работающим, но бездействует до возобновления.
  - en: Resume the suspended process.
    ru: Возобновите приостановленный процесс.
  - en: systemd rejects the {component} unit as invalid
    ru: systemd отклоняет некорректный юнит {component}
  - en: >-
      The unit is invalid once its drop-ins are applied, so it does not start. To override ExecStart, first clear it with an empty ExecStart= line.
    ru: 'Юнит с учётом drop-in-файлов некорректен и не запускается. Чтобы переопределить ExecStart, сначала сбросьте его пустой строкой ExecStart=.'
  - en: Review the unit and all its drop-ins.
    ru: Проверьте юнит и все его drop-in-файлы.
  - en: 'systemd stops {component}: RuntimeMaxSec exceeded'
    ru: 'systemd останавливает {component}: превышен RuntimeMaxSec'
  - en: systemd stops a service after RuntimeMaxSec, even if it is healthy.
    ru: По истечении RuntimeMaxSec systemd останавливает даже исправную службу.
  - en: The {component} kubeconfig is empty or not specified
    ru: '{component}: kubeconfig пуст или не указан'
  - en: >-
      The kubeconfig exists but defines no cluster. If a pod mounts it as FileOrCreate and the original was moved, the kubelet creates an empty file
      in its place.
    ru: >-
      kubeconfig существует, но кластер в нём не задан. Если под монтирует его как FileOrCreate, а оригинал перемещён, kubelet создаёт на его месте
      пустой файл.
  - en: Find the empty kubeconfig. Restore it from a backup, or delete it and regenerate it with kubeadm.
    ru: Найдите пустой kubeconfig. Восстановите его из резервной копии либо удалите и пересоздайте через kubeadm.
  - en: 'etcd rejects {component}: etcd authentication is enabled'
    ru: '{component} получает отказ от etcd: включена аутентификация etcd'
  - en: >-
      etcd has its own users and roles, which Kubernetes does not use. When they are enabled, the name in the API server
      certificate must be an etcd user with full permissions.
    ru: >-
      В etcd есть свои пользователи и роли, которые Kubernetes не использует. Если они включены, имя в сертификате
      API-сервера должно соответствовать пользователю etcd с полными правами.
  - en: As the etcd root user, list the users. Add one for the API server, or run "etcdctl auth disable".
    ru: >-
      Подключитесь к etcd как root и выведите список пользователей. Добавьте пользователя для API-сервера или выполните "etcdctl auth disable".
  - en: '{component} is OOM-killed: memory limit exceeded'
    ru: '{component} завершается по OOM: превышен лимит памяти'
  - en: The container reaches its memory limit and is OOMKilled. The kubelet restarts it, and the cycle repeats.
    ru: Контейнер достигает лимита памяти и завершается с OOMKilled. kubelet перезапускает его, и всё повторяется.
  - en: Raise or remove the memory limit in the manifest; kubeadm sets none.
    ru: Увеличьте или удалите лимит памяти в манифесте; kubeadm его не задаёт.
  - en: The {component} container fails to start
    ru: Контейнер {component} не запускается
  - en: The kubelet or runtime rejects the pod's settings. The process never ran, so there is no log.
    ru: kubelet или runtime отклоняет настройки пода. Процесс не запускался, поэтому лога нет.
  - en: '{component} is repeatedly killed with SIGKILL (exit code 137)'
    ru: '{component} постоянно завершается по SIGKILL (код 137)'
  - en: >-
      Exit code 137 means SIGKILL, and the runtime reported no OOM. The kubelet records an event when it kills a container after a failed probe. If
      there is no event, a user or another process sent the signal.
    ru: >-
      Код 137 означает SIGKILL, при этом runtime не сообщал об OOM. Завершая контейнер после неудачной пробы, kubelet создаёт событие. Если события
      нет, сигнал отправил пользователь или другой процесс.
  - en: Check the audit log for the process that sent SIGKILL.
    ru: 'Выясните по логу аудита, какой процесс отправил SIGKILL.'
  - en: The server rejects the TLS connection from {component}
    ru: Сервер отклоняет TLS-соединение от {component}
  - en: Compare the client certificate with the server's TLS settings.
    ru: Сверьте клиентский сертификат с настройками TLS сервера.
  - en: CNI plugin {object} fails
    ru: Сбой CNI-плагина {object}
  - en: Compare the CNI configuration with that of a healthy node.
    ru: Сравните конфигурацию CNI с конфигурацией исправного узла.
  - en: '{component} retries bootstrap: kubelet.conf or its client certificate is unusable (missing, invalid or expired)'
    ru: >-
      {component} повторяет bootstrap: не удаётся использовать kubelet.conf или его клиентский сертификат (файла нет, он
      некорректен или истёк срок действия)
  - en: >-
      kubeadm deletes bootstrap-kubelet.conf after the join. The kubelet only looks for it when it cannot use
      kubelet.conf.
    ru: >-
      kubeadm удаляет bootstrap-kubelet.conf после join. kubelet ищет этот файл, только если не может использовать kubelet.conf.
  - en: Check kubelet.conf and the certificate it references.
    ru: Проверьте kubelet.conf и указанный в нём сертификат.
  - en: The resolv.conf file used by the kubelet is missing or invalid
    ru: Файл resolv.conf для kubelet отсутствует или некорректен
  - en: The kubelet reads resolv.conf for every new pod.
    ru: kubelet читает resolv.conf при создании каждого пода.
  - en: 'Correct the file specified in the kubelet''s resolvConf setting (default: /etc/resolv.conf).'
    ru: Исправьте файл, указанный в параметре kubelet resolvConf (по умолчанию /etc/resolv.conf).
  - en: 'systemd skips {component}: a unit condition is not met'
    ru: 'systemd не запускает {component}: не выполнено условие юнита'
  - en: >-
      systemd skips a unit with an unmet condition, with no error and no retry. A user or a package added the condition;
      it must be met or removed.
    ru: >-
      Если условие не выполнено, systemd пропускает юнит без ошибки и повторных попыток. Условие добавил пользователь
      или пакет; его нужно выполнить или удалить.
  - en: Find the unmet start condition in the unit or its drop-ins.
    ru: Найдите невыполненное условие запуска в юните или его drop-in-файлах.
  - en: 'Satisfy or remove the unit''s start condition, then reload systemd and start the unit.'
    ru: 'Добейтесь выполнения условия запуска или удалите его, затем сделайте daemon-reload и запустите юнит.'
  - en: '{component} does not start: a unit dependency failed'
    ru: '{component} не запускается: сбой юнита, от которого он зависит'
  - en: systemd starts a unit only after the units it requires. Fix the failed unit or remove the dependency.
    ru: systemd запускает юнит только после его зависимостей. Исправьте сбойный юнит или уберите зависимость.
  - en: List the failed units and the service's dependencies.
    ru: Выведите сбойные юниты и зависимости службы.
  - en: '{component} does not start: a binary in its unit cannot be executed'
    ru: '{component} не запускается: не удаётся выполнить бинарный файл, указанный в юните'
  - en: >-
      systemd aborts startup if a binary in the unit is missing, not executable or built for another architecture
      (status 203/EXEC). The component itself never ran.
    ru: >-
      systemd прерывает запуск, если бинарный файл из юнита отсутствует, не является исполняемым или собран для другой
      архитектуры (статус 203/EXEC). Сам компонент не запускался.
  - en: Check that the binaries in the Exec lines exist and are executable.
    ru: Проверьте, что файлы из строк Exec существуют и имеют право на выполнение.
  - en: Restore the binary or remove its Exec line, then reload systemd and start the unit.
    ru: Восстановите бинарный файл или удалите его строку Exec, затем сделайте daemon-reload и запустите юнит.
  - en: '{component} does not start: the user or group in its unit does not exist'
    ru: '{component} не запускается: в юните указан несуществующий пользователь или группа'
  - en: >-
      systemd switches to the unit's user and group before running the binary. If either is missing, the unit fails with
      status 217/USER or 216/GROUP.
    ru: >-
      Перед запуском процесса systemd переключается на пользователя и группу юнита. Если их нет, юнит завершается со
      статусом 217/USER или 216/GROUP.
  - en: Check User= and Group= in the unit.
    ru: Проверьте User= и Group= в юните.
  - en: Remove the User= or Group= line (the kubelet and runtime run as root), reload systemd and start the unit.
    ru: Удалите строку User= или Group= (kubelet и runtime работают от root), сделайте daemon-reload и запустите юнит.
  - en: '{component} does not start: systemd cannot set up its execution environment'
    ru: '{component} не запускается: systemd не может подготовить окружение'
  - en: >-
      Before starting a process, systemd sets up its directory, limits, mounts and privileges. The status shows which
      step failed.
    ru: >-
      Перед запуском процесса systemd настраивает каталог, лимиты, монтирование и привилегии. Шаг, на котором произошёл
      сбой, указан в статусе.
  - en: '{component} does not start: an EnvironmentFile is missing'
    ru: '{component} не запускается: отсутствует EnvironmentFile'
  - en: systemd reads every EnvironmentFile before starting the process. Only paths prefixed with "-" are optional.
    ru: Перед запуском процесса systemd читает все EnvironmentFile. Необязательны только пути с префиксом "-".
  - en: Create the EnvironmentFile or prefix its path with "-", then reload systemd and start the unit.
    ru: Создайте EnvironmentFile или добавьте "-" перед его путём, затем сделайте daemon-reload и запустите юнит.
  - en: >-
      The process reaches the memory limit of its unit or the node. The kernel kills it, systemd restarts it, and the
      cycle repeats.
    ru: Процесс достигает лимита памяти юнита или узла. Ядро завершает его, systemd перезапускает, и всё повторяется.
  - en: Compare MemoryMax with MemoryCurrent.
    ru: Сравните MemoryMax и MemoryCurrent.
  - en: 'systemd kills {component}: watchdog timeout'
    ru: 'systemd завершает {component}: таймаут watchdog'
  - en: >-
      With WatchdogSec set, systemd expects a heartbeat at that interval. The process is hung, or its version does not
      support the watchdog. The kubelet has supported it since 1.32.
    ru: >-
      При заданном WatchdogSec systemd ждёт heartbeat с этим интервалом. Процесс завис, или его версия не поддерживает
      watchdog: в kubelet поддержка есть с 1.32.
  - en: 'systemd kills {component}: startup timeout'
    ru: 'systemd завершает {component}: таймаут запуска'
  - en: >-
      A pre-start command hangs, the process is slow, or the unit's Type expects a readiness signal that the process
      does not send.
    ru: >-
      Зависла команда ExecStartPre, процесс запускается медленно или Type юнита требует сигнала готовности, который процесс не отправляет.
  - en: '{component} does not start: ExecStartPre or ExecStartPost fails'
    ru: '{component} не запускается: сбой ExecStartPre или ExecStartPost'
  - en: A failed ExecStartPre or ExecStartPost aborts startup unless the command is prefixed with "-".
    ru: Сбой ExecStartPre или ExecStartPost прерывает запуск, если перед командой нет "-".
  - en: '{component} rejects an unknown flag, field or feature gate'
    ru: '{component} отклоняет неизвестный флаг, поле или feature gate'
  - en: >-
      A flag, field or feature gate is misspelled, was removed in this version, or requires a newer one. The component
      exits instead of ignoring it.
    ru: >-
      Флаг, поле или feature gate содержит опечатку, удалён в этой версии или требует более новой. Компонент не
      игнорирует его, а завершается.
  - en: Correct or remove the option named in the error. See the version's changelog for removed options.
    ru: Исправьте или удалите параметр, указанный в ошибке. Удалённые параметры перечислены в changelog версии.
  - en: '{component} rejects an invalid value'
    ru: '{component} отклоняет недопустимое значение'
  - en: >-
      The option exists, but its value has the wrong type or format, or is out of range. The component logs the option
      and exits.
    ru: >-
      Параметр существует, но у значения неверный тип или формат либо оно вне диапазона. Компонент указывает параметр в
      логе и завершается.
  - en: Set a valid value for the option named in the error, then restart the component.
    ru: Задайте допустимое значение параметра, указанного в ошибке, и перезапустите компонент.
  - en: '{component} cannot parse a file'
    ru: '{component} не может разобрать файл'
  - en: The file exists but is corrupt, empty or truncated, or has the wrong format or version.
    ru: Файл существует, но повреждён, пуст, обрезан либо имеет неверный формат или версию.
  - en: Fix the part of the file that the error points to, or restore the file from a backup or another node.
    ru: Исправьте файл в месте, указанном в ошибке, либо восстановите его из резервной копии или с другого узла.
  - en: '{component} has a certificate and private key mismatch'
    ru: '{component}: сертификат не соответствует закрытому ключу'
  - en: A certificate works only with its own private key. One of the two files was replaced without the other.
    ru: Сертификат работает только со своим закрытым ключом. Из двух файлов заменили только один.
  - en: Compare the public key checksums of each certificate and key; they must match.
    ru: 'Сравните хеши открытого ключа в каждой паре сертификата и ключа: они должны совпадать.'
  - en: '{component} has on-disk state that conflicts with its new configuration'
    ru: '{component}: состояние на диске не соответствует новой конфигурации'
  - en: >-
      The component saves its state in a file and does not start if that state no longer matches its configuration. The
      error names the file to remove.
    ru: >-
      Компонент хранит состояние в файле и не запускается, если оно не соответствует конфигурации. В ошибке указано,
      какой файл нужно убрать.
  - en: 'Drain the node, move the state file elsewhere and start the component. Or roll back the configuration change.'
    ru: 'Выполните drain узла, перенесите файл состояния в другой каталог и запустите компонент. Либо откатите изменение конфигурации.'
  - en: '{component} cannot bind its port: address already in use'
    ru: '{component} не может открыть порт: address already in use'
  - en: Only one process can listen on a port. The port stays in use until the process that bound it first exits.
    ru: >-
      На одном порту может слушать только один процесс. Порт занят, пока не завершится процесс, который открыл его
      первым.
  - en: Find the process listening on the port.
    ru: Найдите процесс, который слушает порт.
  - en: 'Stop the process using the port, or move it to another port; the component then starts automatically.'
    ru: 'Остановите процесс, занявший порт, или перенесите его на другой порт; компонент запустится автоматически.'
  - en: '{component} tries to bind an IP address not assigned to the node'
    ru: '{component} пытается слушать IP-адрес, которого нет на узле'
  - en: The configured IP address belongs to another host or is this node's old address.
    ru: В конфигурации указан IP-адрес другого хоста или прежний адрес этого узла.
  - en: List the node's IP addresses.
    ru: Выведите IP-адреса узла.
  - en: '{component} exits: a required file is missing'
    ru: '{component} завершается: нет нужного файла'
  - en: >-
      The file was moved, deleted or never created, or its path is misspelled. For a pod, it may exist on the node but
      not be mounted into the container.
    ru: >-
      Файл перемещён, удалён или не был создан. Возможна и опечатка в пути. Если компонент работает в поде, файл может
      существовать на узле, но не быть смонтирован в контейнер.
  - en: Check that the file exists on the node.
    ru: Проверьте, есть ли файл на узле.
  - en: Restore the file, correct its path, or mount it into the pod.
    ru: Восстановите файл, исправьте путь или смонтируйте файл в под.
  - en: '{component} cannot access a required file or directory'
    ru: '{component} не может получить доступ к нужному файлу или каталогу'
  - en: The path exists but has the wrong type or permissions, or its filesystem does not allow the operation.
    ru: Путь существует, но у него неверный тип или права либо файловая система запрещает операцию.
  - en: 'Check the path''s permissions, type and mount:'
    ru: 'Проверьте права и тип файла или каталога, а также точку монтирования:'
  - en: '{component} hits a resource limit on the node'
    ru: '{component} упирается в лимит ресурсов на узле'
  - en: The kernel denies the request because a unit or node limit has been reached.
    ru: 'Ядро отклоняет запрос: достигнут лимит юнита или узла.'
  - en: Check disk space, inodes and unit limits.
    ru: Проверьте место на диске, inode и лимиты юнита.
  - en: API requests from {component} fail with Forbidden
    ru: '{component} получает от API ошибку Forbidden'
  - en: >-
      The API server is up, but a role, quota, admission plugin or webhook denies the request. The error names the user,
      the request and the rule.
    ru: >-
      API-сервер работает, но запрос запрещён ролью, квотой, admission-плагином или вебхуком. В ошибке указаны
      пользователь, запрос и правило.
  - en: 'Restore the RBAC permission, raise the quota or fix the admission rule; no restart is needed.'
    ru: 'Верните права RBAC, увеличьте квоту или исправьте admission-правило; перезапуск не нужен.'
  - en: API requests from {component} fail with Unauthorized
    ru: '{component} получает от API ошибку Unauthorized'
  - en: >-
      The certificate or token is no longer valid for this cluster: it was signed by another CA, it expired, or the
      account was deleted.
    ru: >-
      Сертификат или токен больше не действует в этом кластере: он подписан другим CA, истёк или учётная запись удалена.
  - en: Check the component's certificate and its expiration date.
    ru: Проверьте сертификат компонента и срок его действия.
  - en: 'The API server throttles {component}: 429 Too Many Requests'
    ru: '{component} получает от API-сервера 429 Too Many Requests'
  - en: >-
      The API server returns 429 when in-flight requests exceed its limits. The limits are too low, or a client is
      flooding it.
    ru: >-
      API-сервер возвращает 429, когда одновременных запросов больше лимита. Лимиты занижены, или какой-то клиент
      перегружает сервер.
  - en: Check the request limits in kube-apiserver.yaml.
    ru: Проверьте лимиты запросов в kube-apiserver.yaml.
  - en: '{component} does not trust the peer certificate'
    ru: '{component} не доверяет сертификату другой стороны'
  - en: The peer certificate is signed by another CA, issued for another name, or outside its validity period.
    ru: Сертификат другой стороны подписан другим CA, выдан на другое имя, истёк или ещё не действует.
  - en: Find the CAs the component trusts and compare them with the peer certificate's issuer.
    ru: Найдите CA, которым доверяет компонент, и сравните с издателем предъявленного сертификата.
  - en: Inspect the certificate served at the target address.
    ru: Проверьте сертификат, который отдаётся по целевому адресу.
  - en: '{component} cannot resolve a hostname'
    ru: '{component} не может разрешить имя хоста'
  - en: The name is misspelled or was removed from DNS or /etc/hosts, or no DNS server responds.
    ru: В имени опечатка, оно удалено из DNS или /etc/hosts либо DNS-серверы не отвечают.
  - en: Check that the hostname resolves on the node.
    ru: Проверьте разрешение имени на узле.
  - en: '{component} cannot connect to an endpoint'
    ru: '{component} не может подключиться по заданному адресу'
  - en: The server is down or listens on a different address. The client's configuration shows which address it uses.
    ru: Сервер не работает или слушает другой адрес. Используемый адрес указан в конфигурации клиента.
  - en: List the listening ports on this node.
    ru: Выведите прослушиваемые порты узла.
  - en: '{component} is killed by an external signal'
    ru: '{component} завершается по внешнему сигналу'
  - en: 'The process did not exit on its own: it received a signal from the kernel, systemd or another process.'
    ru: 'Процесс завершился не сам: он получил сигнал от ядра, systemd или другого процесса.'
  - en: Check the system log around the time the process was killed.
    ru: Проверьте, что записано в системном логе в момент завершения процесса.
  - en: '{component} crashes: software bug or node fault'
    ru: '{component} падает: ошибка в коде или неисправность узла'
  - en: 'A panic indicates an unexpected internal state: a bug in this version, corrupt data or faulty memory.'
    ru: 'Panic указывает на внутренний сбой: ошибку в этой версии, повреждённые данные или неисправную память.'
  - en: Search the project's issues for the first line of the panic, and check whether your version has the fix.
    ru: Поищите первую строку сообщения panic в баг-трекере проекта и проверьте, есть ли исправление в вашей версии.
  - en: '{component} timed out waiting for a dependency'
    ru: '{component} не дождался ответа от компонента, от которого зависит'
  - en: 'The timeout is a symptom, not the root cause. See the log of the component that did not respond.'
    ru: 'Таймаут — симптом, а не первопричина. Подробности — в логе компонента, который не ответил.'
  - en: Check the log of the component that did not respond.
    ru: Проверьте лог компонента, который не ответил.
  - en: '{component} exits with an error'
    ru: '{component} завершается с ошибкой'
  - en: >-
      This is the last message logged before the exit. It matches no failure known to Gordian, but shows which operation
      failed.
    ru: >-
      Это последнее сообщение перед завершением. Такого сбоя нет в базе Gordian, но из строки видно, какая операция не
      удалась.
  - en: Fix {object}, the likely source of the error.
    ru: Исправьте {object} — это вероятный источник ошибки.
  - en: kubeReserved and systemReserved exceed the capacity of {node}
    ru: kubeReserved и systemReserved превышают ресурсы {node}
  - en: Lower kubeReserved and systemReserved, and check their units of measurement.
    ru: Уменьшите kubeReserved и systemReserved и проверьте единицы измерения.
  - en: '{object} is required by kubeadm but not installed'
    ru: Не установлен {object}, необходимый kubeadm
  - en: kubeadm stops only on problems marked ERROR, not on those marked WARNING.
    ru: kubeadm прерывает работу только из-за ошибок (ERROR), а не предупреждений (WARNING).
  - en: Install the package that provides {object}, then run kubeadm again.
    ru: Установите пакет, содержащий {object}, и снова запустите kubeadm.
  - en: The kubeadm preflight check {object} fails
    ru: Не проходит preflight-проверка kubeadm {object}
  - en: Fix the preflight error, then run kubeadm again.
    ru: Устраните ошибку preflight-проверки и снова запустите kubeadm.
  - en: kubeadm failed
    ru: kubeadm завершился с ошибкой
  - en: Pod {object} is not ready
    ru: Под {object} не готов
  - en: The pasted text contains an error message
    ru: Во вставленном тексте есть сообщение об ошибке
  - en: An operation succeeded
    ru: Операция выполнена успешно
  - en: The I/O error is from a loop device or an empty floppy or CD drive, not a disk
    ru: Ошибка ввода-вывода относится не к диску, а к loop-устройству, пустому дисководу или CD-приводу
  - en: 'This kernel message is normal when the bridge module loads; br_netfilter loads afterward'
    ru: 'Обычное сообщение ядра при загрузке модуля bridge; br_netfilter загружается позже'
  - en: 'nm-cloud-setup is not installed, which is fine: the service only checks that it is disabled'
    ru: 'nm-cloud-setup не установлен, и это нормально: служба лишь проверяет, что он отключён'
  - en: 'The Service has a URL; minikube just could not find a browser to open it'
    ru: 'URL для Service получен; minikube просто не нашёл браузер, чтобы его открыть'
  - en: SELinux denied a container's access request
    ru: SELinux отказал контейнеру в доступе
  - en: The kernel cannot allocate another memory cgroup
    ru: Ядру не хватает ресурсов для новой memory cgroup
  - en: The conntrack table is full
    ru: Таблица conntrack заполнена
  - en: kubectl describe output for a control plane pod
    ru: Вывод kubectl describe для пода control plane
  - en: Disk or filesystem failure
    ru: Сбой диска или файловой системы
  - en: Disk or controller failure
    ru: Сбой диска или контроллера
  - en: The kubelet is evicting pods due to DiskPressure
    ru: kubelet вытесняет поды из-за DiskPressure
  - en: Filesystem error
    ru: Ошибка файловой системы
  - en: Hardware error was corrected automatically
    ru: Аппаратная ошибка исправлена автоматически
  - en: Hardware error
    ru: Аппаратная ошибка
  - en: A process has been blocked in the kernel for minutes
    ru: Процесс уже несколько минут заблокирован в ядре
  - en: inotify instances or watches are exhausted
    ru: Исчерпан лимит inotify instances или watches
  - en: A kernel oops occurred
    ru: Произошёл сбой ядра (oops)
  - en: A network link went down
    ru: На сетевом интерфейсе пропал линк
  - en: An NFS server is not responding
    ru: NFS-сервер не отвечает
  - en: A process was OOM-killed
    ru: OOM killer завершил процесс
  - en: A Kubernetes component was OOM-killed
    ru: OOM killer завершил компонент Kubernetes
  - en: Kernel memory allocation failed
    ru: Ядру не удалось выделить память
  - en: A cgroup reached its PID limit
    ru: В cgroup достигнут лимит PID
  - en: A Kubernetes process crashed
    ru: Процесс Kubernetes упал
  - en: A filesystem was remounted read-only after an error
    ru: После ошибки файловая система перемонтирована только для чтения
  - en: SELinux is enforcing
    ru: SELinux в режиме enforcing
  - en: The pasted text mentions SELinux
    ru: Во вставленном тексте упоминается SELinux
  - en: A CPU stalled
    ru: Зависание CPU
  - en: The kubelet does not run with swap on
    ru: kubelet не работает при включённом swap
  - en: CPU thermal throttling
    ru: Троттлинг CPU из-за перегрева
  - en: The kernel cannot remove a network interface
    ru: Ядро не может удалить сетевой интерфейс
  - en: An XFS filesystem shut down
    ru: Файловая система XFS аварийно отключилась
  - en: The neighbor (ARP) table overflowed
    ru: Таблица соседей (ARP) переполнена
  - en: '{object} does not exist'
    ru: '{object} не существует'
  - en: The health check {object} fails
    ru: Проверка состояния {object} не проходит
  - en: '{object} has failed or is masked'
    ru: '{object} в состоянии failed или masked'
  - en: The process {object} was suspended by a signal
    ru: Процесс {object} приостановлен сигналом
  - en: Cannot connect to {object}
    ru: 'Не удаётся подключиться: {object}'
  - en: DNS lookup of {object} fails
    ru: Не удаётся разрешить DNS-имя {object}
  - en: The etcd member {object} is unhealthy
    ru: Участник кластера etcd {object} неисправен
  - en: Service {object} has no endpoints
    ru: У Service {object} нет endpoints
  - en: CSR {object} is Pending
    ru: CSR {object} в состоянии Pending
  - en: A pod cannot be scheduled
    ru: Под не удаётся назначить ни на один узел
  - en: The container {object} keeps exiting
    ru: Контейнер {object} постоянно завершается
  - en: Cilium cannot reach the pods on {object}
    ru: Cilium не может связаться с подами на {object}
  - en: The Talos service {object} is not healthy
    ru: Служба Talos {object} неисправна
  - en: The certificate {object} has expired
    ru: Срок действия сертификата {object} истёк
  - en: Renew the certificates, then restart the control plane pods.
    ru: Обновите сертификаты и перезапустите поды control plane.
  - en: 'The kubelet treats the backup {object} as a manifest if it is in the manifest directory'
    ru: 'kubelet считает резервную копию {object} манифестом, если она лежит в каталоге манифестов'
  - en: kube-controller-manager exited because it lost its leader lease
    ru: kube-controller-manager завершился, потеряв lease лидера
  - en: minikube reports a stopped component
    ru: minikube сообщает об остановленном компоненте
  - en: 'The host does not respond to ARP: it is down or on another network'
    ru: 'Хост не отвечает на ARP: он выключен или находится в другой сети'
  - en: A firewall service is running
    ru: Служба файрвола запущена
  - en: The address is missing from the SANs of the certificate
    ru: Адреса нет в SAN сертификата
  - en: The CNI binary directory is not owned by root
    ru: Каталог бинарных файлов CNI принадлежит не root
  - en: A node has no pod CIDR
    ru: У узла нет CIDR подов
  - en: CPU I/O wait or steal time is high
    ru: Высокая доля I/O wait или steal в загрузке CPU
  - en: Host OS
    ru: ОС хоста
  - en: whether access is denied because of file ownership, SELinux or the container the node runs in
    ru: связан ли отказ в доступе с владельцем файла, SELinux или контейнером, в котором работает узел
  - en: why k3s exits or hangs, and how it is configured
    ru: почему k3s завершается или зависает и как он настроен
  - en: why RKE2, its kubelet or its runtime exits or hangs
    ru: почему RKE2, его kubelet или runtime завершается или зависает
  - en: what k0s last logged, and whether the node meets its requirements
    ru: что в последних строках лога k0s и отвечает ли узел его требованиям
  - en: which MicroK8s service is failing, and whether a snap refresh is incomplete
    ru: какая служба MicroK8s сбоит и завершено ли обновление snap
  - en: what failed inside the minikube node
    ru: какой сбой произошёл внутри узла minikube
  - en: >-
      whether the node containers are running, and what they logged (kind create cluster --retain keeps the containers
      after a failure)
    ru: работают ли контейнеры узлов и что в их логах (kind create cluster --retain сохраняет контейнеры после сбоя)
  - en: the Talos boot log, services and disks
    ru: лог загрузки, службы и диски Talos
  - en: how far the bootstrap got, and whether its short-lived certificates are still valid
    ru: до какого этапа дошёл bootstrap и действуют ли его краткосрочные сертификаты
  - en: which RKE container exited, and why
    ru: какой контейнер RKE завершился и почему
  - en: why {seen.unit} did not start
    ru: почему не запустился {seen.unit}
  - en: kernel messages about memory, disks and stalls, including those from the previous boot
    ru: сообщения ядра о памяти, дисках и зависаниях, в том числе до последней перезагрузки
  - en: whether the node is short on CPU or memory, or has a slow disk or high CPU steal
    ru: хватает ли узлу CPU, памяти и скорости диска и нет ли высокого CPU steal
  - en: where disk space or memory ran low
    ru: где не хватило места на диске или памяти
  - en: which versions are in use, and what was installed last
    ru: какие версии используются и что устанавливалось последним
  - en: which cgroups the kernel supports, and whether the node is a container
    ru: какие cgroup поддерживает ядро и не является ли узел контейнером
  - en: whether the installer can reach the node, and what failed there
    ru: доступен ли узел установщику и какой сбой на нём произошёл
  - en: Access is denied
    ru: Доступ запрещён
  - en: The pasted text mentions k3s
    ru: Во вставленном тексте упоминается k3s
  - en: The pasted text mentions RKE2
    ru: Во вставленном тексте упоминается RKE2
  - en: The pasted text mentions k0s
    ru: Во вставленном тексте упоминается k0s
  - en: The pasted text mentions MicroK8s
    ru: Во вставленном тексте упоминается MicroK8s
  - en: The pasted text mentions minikube
    ru: Во вставленном тексте упоминается minikube
  - en: The pasted text mentions kind (Kubernetes in Docker)
    ru: Во вставленном тексте упоминается kind (Kubernetes in Docker)
  - en: The pasted text mentions RKE
    ru: Во вставленном тексте упоминается RKE
  - en: systemd could not start a service
    ru: systemd не смог запустить службу
  - en: Responses are slow or time out
    ru: Медленные ответы или таймауты
  - en: Pods were evicted
    ru: Поды были вытеснены
  - en: 'Packages were upgraded'
    ru: 'Пакеты были обновлены'
  - en: A cgroup operation failed
    ru: Сбой операции с cgroup
  - en: An Ansible task failed
    ru: Задача Ansible завершилась с ошибкой
  - en: A firewall rule on {node} blocks or redirects the connection
    ru: Правило файрвола на {node} блокирует или перенаправляет соединение
  - en: 'The firewall rule is not managed by Kubernetes. It matches the unreachable address or port, or refers to an IP set.'
    ru: >-
      Kubernetes не управляет этим правилом файрвола. В нём указан недоступный адрес или порт либо набор IP-адресов (set).
  - en: 'If the firewall rule''s packet counter is increasing, delete the rule from both the running and saved configuration.'
    ru: 'Если счётчик пакетов у правила растёт, удалите правило из файрвола и из сохранённой конфигурации.'
  - en: A route on {node} drops or misroutes the traffic
    ru: Маршрут на {node} отбрасывает или неверно направляет трафик
  - en: A route, routing rule or static neighbor entry matches the exact address or port that is unreachable.
    ru: >-
      Для недоступного адреса или порта задан отдельный маршрут, правило маршрутизации или статическая запись в таблице
      соседей.
  - en: Find out what added the route, routing rule or neighbor entry, then delete that entry.
    ru: Выясните, откуда взялся маршрут, правило маршрутизации или запись в таблице соседей, и удалите эту запись.
  - en: 'whether systemd, runc, the mounts or the kernel prevent container setup'
    ru: 'мешают ли подготовке контейнеров systemd, runc, точки монтирования или ядро'
  - en: 'Container setup failed on the host'
    ru: 'Не удалось подготовить контейнеры на хосте'
  - en: 'whether the file in the error is missing, empty or inaccessible'
    ru: 'существует ли файл из ошибки, не пуст ли он и доступен ли'
  - en: 'A fatal error names a file'
    ru: 'В фатальной ошибке указан файл'
  - en: >-
      Another process is listening on port {port}: {object}
    ru: >-
      Порт {port} занят другим процессом: {object}
  - en: >-
      A PID limit (TasksMax or podPidsLimit) prevents a pod from starting in {object} on {node}
    ru: >-
      Лимит PID (TasksMax или podPidsLimit) не дает запустить под в {object} на {node}
  - en: >-
      Find the limit on the pod's cgroup or one of its parents, and raise it.
    ru: >-
      Найдите лимит в cgroup пода или в одной из родительских cgroup и увеличьте его.
  - en: 'This machine is also listed as {other.node}: specify it only once'
    ru: 'Эта же машина указана как {other.node}: укажите её один раз'
  - en: 'Set {with.name} to {with.value}.'
    ru: 'Установите {with.name} = {with.value}.'
  - en: 'Keep {with.name} at {with.value} after a reboot.'
    ru: 'Сохраните {with.name} = {with.value} после перезагрузки.'
  - en: 'Load the module {with.name}.'
    ru: 'Загрузите модуль {with.name}.'
  - en: 'Load {with.name} at boot.'
    ru: 'Загружайте {with.name} при старте системы.'
  - en: 'Enable {with.name} at boot.'
    ru: 'Включите автозапуск {with.name}.'
  - en: 'Start {with.name}.'
    ru: 'Запустите {with.name}.'
  - en: 'Node is down or cut off from the network'
    ru: 'Узел выключен или отрезан от сети'
  - en: '{host.silent-node} ({subject}) cannot be reached: NotReady, with no answer to SSH'
    ru: 'Нет связи с {host.silent-node} ({subject}): состояние NotReady, нет ответа по SSH'
  - en: '{host.silent-node} ({subject}) cannot be reached: NotReady, with no answer to SSH or ping'
    ru: 'Нет связи с {host.silent-node} ({subject}): состояние NotReady, нет ответа ни по SSH, ни на ping'
  - en: 'A running machine answers or refuses a connection even if its kubelet is stopped. This one does neither, so it is powered off, frozen or disconnected. Only its console can show which.'
    ru: 'Работающая машина принимает или отклоняет соединение, даже если kubelet остановлен. Эта не делает ни того, ни другого: она выключена, зависла или отключена от сети. Что именно, покажет только её консоль.'
  - en: 'The node is NotReady. Its pods are evicted after five minutes, except those of StatefulSets and DaemonSets.'
    ru: 'Узел в состоянии NotReady. Через пять минут его поды вытесняются, кроме подов StatefulSet и DaemonSet.'
  - en: 'The node has stopped posting status, and a control plane node gets no answer from its SSH port, its kubelet port or ping.'
    ru: 'Узел перестал сообщать статус и не отвечает узлу control plane ни на порту SSH, ни на порту kubelet, ни на ping.'
  - en: 'Check the power and network link of {host.silent-node} in the hypervisor, cloud console or BMC, and start it.'
    ru: 'Проверьте питание и сетевое подключение {host.silent-node} в гипервизоре, облачной консоли или BMC и запустите узел.'
  - en: 'Once it is up, check that it becomes Ready. If it does not, diagnose again.'
    ru: 'После запуска проверьте, что узел перешёл в Ready. Если нет, повторите диагностику.'
  - en: 'Disk {host.fullest-mount} on {node} is {host.fullest-percent}% full: {subject} takes {host.largest-file-mb} MB'
    ru: 'Диск {host.fullest-mount} на {node} заполнен на {host.fullest-percent}%: {subject} занимает {host.largest-file-mb} МБ'
  - en: 'Largest files on the fullest disk'
    ru: 'Самые большие файлы на самом заполненном диске'
  - en: 'Empty the log or core dump that fills the disk on {node}'
    ru: 'Очистить лог или дамп памяти, заполнивший диск на {node}'
  - en: 'The contents of the file are lost. The kubelet restarts; containers keep running.'
    ru: 'Содержимое файла будет потеряно. kubelet перезапустится; контейнеры продолжат работать.'
  - en: 'Which file can be emptied?'
    ru: 'Какой файл можно очистить?'
  - en: 'the disk has at least 15% free space, and the kubelet responds'
    ru: 'на диске свободно не менее 15%, и kubelet отвечает'
  - en: 'Empty {with.path}.'
    ru: 'Очистить {with.path}.'
  - en: 'The file is too large to back up, so its contents cannot be restored.'
    ru: 'Файл слишком велик для резервной копии, поэтому восстановить его содержимое будет нельзя.'
  - en: "The NFS client is not installed on the node"
    ru: "На узле не установлен клиент NFS"
  - en: "A pod on {node} needs an NFS volume, but the node has no NFS client (mount.nfs)"
    ru: "Поду на {node} нужен том NFS, но на узле нет клиента NFS (mount.nfs)"
  - en: "The kubelet mounts an NFS volume with the programs of the node, so every node that can get such a pod needs the client."
    ru: "kubelet монтирует том NFS программами узла, поэтому клиент нужен на каждом узле, куда может попасть такой под."
  - en: "Pods with NFS volumes stay in ContainerCreating on the node."
    ru: "Поды с томами NFS на этом узле остаются в ContainerCreating."
  - en: "The kubelet has tried to mount the NFS volume of a pod, and mount.nfs is missing."
    ru: "kubelet пытался смонтировать том NFS пода, а mount.nfs отсутствует."
  - en: "Install the NFS client. The kubelet retries the mount within two minutes."
    ru: "Установите клиент NFS. kubelet повторит монтирование в течение двух минут."
  - en: "The package starts rpcbind, which listens on port 111."
    ru: "Пакет запускает rpcbind, который слушает порт 111."
  - en: "Install the NFS client"
    ru: "Установить клиент NFS"
  - en: "The package comes from the repositories that the node already uses, and starts rpcbind on port 111. Nothing is removed."
    ru: "Пакет берётся из уже настроенных репозиториев узла и запускает rpcbind на порту 111. Ничего не удаляется."
  - en: "the kubelet has mounted an NFS volume"
    ru: "kubelet смонтировал том NFS"
  - en: '{object} ({node}) was changed from {expected} to {actual}'
    ru: '{object} ({node}): значение изменено с {expected} на {actual}'
  - en: '{object} ({node}) was added'
    ru: '{object} ({node}): добавлено'
  - en: '{object} ({node}) was not set, and is now {actual}'
    ru: '{object} ({node}): не было задано, теперь {actual}'
  - en: '{object} ({node}) was removed'
    ru: '{object} ({node}): удалено'
  - en: '{object} ({node}) was {expected}, and has been removed'
    ru: '{object} ({node}): было {expected}, теперь удалено'
  - en: '{name} ({node}) was replaced: {count} settings differ'
    ru: 'Файл {name} ({node}) заменён; отличается настроек: {count}'
  - en: 'An edit has made {name} ({node}) invalid'
    ru: 'После правки файл {name} ({node}) некорректен'
  - en: '{object} ({node}) is {actual}, but {related} has {expected}'
    ru: '{object} ({node}) имеет значение {actual}, а у {related} — {expected}'
  - en: '{object} ({node}) is {actual}, but {related} does not have it'
    ru: '{object} ({node}) имеет значение {actual}, а у {related} этого нет'
  - en: '{object} ({node}) is missing, but {related} has {expected}'
    ru: '{object} ({node}) отсутствует, а у {related} — {expected}'
  - en: 'It affects {component}, which fails or is needed by what fails. The earlier state is known to have worked. Timing alone proves nothing: the cause is confirmed only if undoing the change helps.'
    ru: 'Это влияет на {component}: он не работает сам или нужен тому, что не работает. В прежнем состоянии всё работало. Совпадение по времени ничего не доказывает: причина подтвердится, только если отмена изменения поможет.'
  - en: 'It affects {component}, which fails or is needed by what fails. Nodes and old copies also differ for harmless reasons, so check that the difference is not intended.'
    ru: 'Это влияет на {component}: он не работает сам или нужен тому, что не работает. Узлы и старые копии различаются и по безобидным причинам, поэтому проверьте, не намеренно ли это различие.'
  - en: 'Find out who changed {object} and why. Then restore it, and restart {component} if it reads it only at startup. Never go back on etcd data, a rotated credential or an upgrade.'
    ru: 'Выясните, кто и зачем изменил {object}. Затем восстановите прежнее состояние и перезапустите {component}, если оно читается только при запуске. Никогда не откатывайте данные etcd, заменённые учётные данные и обновление версии.'
  - en: 'Tuning, packages, binaries and enabled units'
    ru: 'Параметры ядра, пакеты, программы и включённые юниты'
  - en: 'The kernel and its parameters, in this boot and the previous one'
    ru: 'Ядро и его параметры в текущей и предыдущей загрузке'
  - en: 'Earlier copies of configuration files'
    ru: 'Прежние копии файлов конфигурации'
  - en: 'Errors of all services since the boot'
    ru: 'Ошибки всех служб с момента загрузки'
  - en: '{object} ({node}) exists, but {related} does not have it'
    ru: '{object} ({node}) существует, а у {related} этого нет'
  - en: '{object} ({node}) is missing, but {related} has it'
    ru: '{object} ({node}) отсутствует, а у {related} есть'
  - en: '{object} ({node}) is {actual} in a recently modified file, but the default is {expected}'
    ru: '{object} ({node}) в недавно изменённом файле имеет значение {actual}, а по умолчанию — {expected}'
  - en: '{object} ({node}) has the nonstandard value {actual} in a recently modified file'
    ru: '{object} ({node}) в недавно изменённом файле имеет нестандартное значение {actual}'
  - en: '{object} ({node}) is missing from a recently modified file, but the default is {expected}'
    ru: '{object} ({node}) отсутствует в недавно изменённом файле, а по умолчанию — {expected}'
  - en: 'It affects {component}, which fails or is needed by what fails. The earlier content of the file is not known, so check whether the setting is new.'
    ru: 'Это влияет на {component}: он неисправен или нужен тому, что неисправно. Прежнее содержимое файла неизвестно, поэтому проверьте, новая ли это настройка.'
  - en: A test connection fails
    ru: Проверочное подключение не удаётся
  - en: Deployment {object} has no available pod
    ru: У Deployment {object} нет доступных подов
  - en: The kubelet that the API server contacts does not know the pod
    ru: kubelet, к которому обращается API-сервер, не знает этого пода
  - en: "Node is out of memory"
    ru: "На узле закончилась память"
  - en: "{node} is out of memory, and the kernel is killing processes"
    ru: "На {node} закончилась память, и ядро завершает процессы"
  - en: "Pods without a memory limit can use all memory of the node, faster than the kubelet evicts them. The kernel then kills processes, and the kubelet and SSH respond slowly or not at all."
    ru: "Поды без лимита памяти могут занять всю память узла быстрее, чем kubelet их вытеснит. Тогда ядро завершает процессы, а kubelet и SSH отвечают медленно или не отвечают."
  - en: "Containers exit with code 137, and the node may become NotReady."
    ru: "Контейнеры завершаются с кодом 137, а узел может перейти в NotReady."
  - en: "The kernel has killed processes for lack of memory on the whole node, and little is available now or it happens repeatedly."
    ru: "Ядро завершало процессы из-за нехватки памяти на всём узле, и сейчас её мало или это повторяется."
  - en: "Scale down the workload that uses the memory, or give it a memory request and limit that fit the node."
    ru: "Уменьшите число реплик нагрузки, которая занимает память, или задайте ей запрос и лимит памяти по размеру узла."
  - en: "The pods of the workload are replaced."
    ru: "Поды нагрузки будут заменены."
  - en: "OOM kills on the node"
    ru: "Завершения процессов из-за OOM на узле"
  - en: "The kernel is killing processes because the node is out of memory"
    ru: "Ядро завершает процессы: на узле закончилась память"
  - en: "The kernel is not killing processes for lack of memory"
    ru: "Ядро не завершает процессы из-за нехватки памяти"
  - en: "whether the node ran out of memory"
    ru: "не закончилась ли память на узле"
  - en: 'An error names {object} ({node}), which Gordian changed with the fix {fix}'
    ru: 'Ошибка указывает на {object} ({node}): это изменение внёс Gordian исправлением {fix}'
  - en: 'Another account can change {host.untrusted-tool}, which root runs through PATH. Gordian used the system''s tools instead.'
    ru: 'Другая учётная запись может изменить {host.untrusted-tool}, а root запускает это через PATH. Gordian использовал вместо этого системные утилиты.'
  - en: 'Correct what the error says about {object}, and keep the change if you can. Roll back the fix run {run} only after you have repaired its fault in another way.'
    ru: 'Исправьте то, что ошибка сообщает о {object}, по возможности сохранив изменение. Откатывайте запуск исправления {run}, только когда устраните его сбой другим способом.'
  - en: 'Every workaround has been undone'
    ru: 'Все обходные решения отменены'
  - en: 'It affects {component}, which fails or is needed by what fails. Gordian made the change to repair another fault, which returns if the change is undone.'
    ru: 'Это затрагивает {component}: компонент не работает сам или нужен тому, что не работает. Gordian внёс изменение, чтобы устранить другой сбой, и после отката тот сбой вернётся.'
  - en: 'Workarounds'
    ru: 'Обходные решения'
  - en: 'Workarounds that Gordian applied'
    ru: 'Обходные решения, которые применил Gordian'
  - en: 'Adds the SELinux policy for containers'
    ru: 'Добавляет политику SELinux для контейнеров'
  - en: 'Back up the current labels, and run restorecon on these paths.'
    ru: 'Сохранить текущие метки и выполнить restorecon для этих путей.'
  - en: 'Install container-selinux if it is missing.'
    ru: 'Установите container-selinux, если его нет.'
  - en: 'Install the NFS client package and the packages that it depends on with {host.package-installer}.'
    ru: 'Установить пакет клиента NFS и его зависимости через {host.package-installer}.'
  - en: 'List the labels that differ from the policy, and run restorecon -v on the denied paths only. Do not add -F: it resets container_file_t, without which a confined etcd cannot write its data.'
    ru: 'Выведите метки, отличающиеся от политики, и выполните restorecon -v только для путей, к которым запрещён доступ. Не добавляйте -F: он сбрасывает container_file_t, без которого ограниченный политикой etcd не может записывать данные.'
  - en: 'Only if etcd is denied its data directory, add a rule for it. The default policy has none.'
    ru: 'Только если etcd запрещён доступ к каталогу данных, добавьте для него правило. В стандартной политике его нет.'
  - en: 'Only the SELinux types of the listed paths change, and nothing is restarted. Labels that were set for containers are kept.'
    ru: 'Меняются только типы SELinux у перечисленных путей; ничего не перезапускается. Метки, заданные для контейнеров, сохраняются.'
  - en: 'Restore the default SELinux labels of the denied paths'
    ru: 'Восстановить стандартные метки SELinux у путей, к которым запрещён доступ'
  - en: 'SELinux no longer keeps containers that mount this directory from writing to it'
    ru: 'SELinux больше не запрещает запись контейнерам, которые монтируют этот каталог'
  - en: 'the labels match the SELinux policy, the kubelet responds, and etcd and the API server work if this node has them'
    ru: 'метки соответствуют политике SELinux, kubelet отвечает, а etcd и API-сервер работают, если они есть на этом узле'
  - en: 'A workaround is still in place: {subject}. Repair the fault, then undo it: gordianctl fix rollback {host.workaround}'
    ru: 'Обходное решение всё ещё действует: {subject}. Устраните сбой, затем отмените его: gordianctl fix rollback {host.workaround}'
