language: ru
texts:
  - en: 'Replace LimitNOFILE=infinity in the runtime unit with a finite value, then recreate the pod.'
    ru: 'Замените LimitNOFILE=infinity в юните среды выполнения конечным значением и пересоздайте под.'
  - en: 'The open file limit that containers inherit is too high'
    ru: 'Лимит открытых файлов, который наследуют контейнеры, слишком велик'
  - en: 'Raise net.core.bpf_jit_limit with sysctl, then update the kernel: some versions leak BPF JIT memory.'
    ru: 'Увеличьте net.core.bpf_jit_limit через sysctl, затем обновите ядро: в некоторых версиях утекает память BPF JIT.'
  - en: 'seccomp filters cannot load: net.core.bpf_jit_limit is reached'
    ru: 'Фильтры seccomp не загружаются: достигнут net.core.bpf_jit_limit'
  - en: 'The pasted text mentions CRI-O'
    ru: 'Во вставленном тексте упоминается CRI-O'
  - en: 'what CRI-O last logged, and its cgroup manager and OCI runtime'
    ru: 'последние записи CRI-O, его менеджер cgroup и среду OCI'
  - en: 'The pasted text is about registry access'
    ru: 'Вставленный текст относится к доступу к реестру'
  - en: 'whether the runtime reads the CA, mirror and protocol settings for this registry'
    ru: 'читает ли среда выполнения настройки CA, зеркала и протокола для этого реестра'
  - en: 'Upgrade the client, such as cri-dockerd, or roll back Docker Engine.'
    ru: 'Обновите клиент, например cri-dockerd, или откатите Docker Engine.'
  - en: 'Docker Engine no longer supports the API version {object} of its client'
    ru: 'Docker Engine больше не поддерживает версию API {object} своего клиента'
  - en: 'Correct the rejected setting in /etc/crio/crio.conf or /etc/crio/crio.conf.d, or install the binary that the error names.'
    ru: 'Исправьте отклонённый параметр в /etc/crio/crio.conf или /etc/crio/crio.conf.d либо установите бинарный файл, указанный в ошибке.'
  - en: 'CRI-O rejects its configuration'
    ru: 'CRI-O отклоняет свою конфигурацию'
  - en: 'Enable TLS on the registry, or configure its http:// endpoint in the runtime on every node.'
    ru: 'Включите TLS в реестре или укажите его адрес с http:// в среде выполнения на каждом узле.'
  - en: 'The registry {object} serves HTTP, but the runtime uses HTTPS'
    ru: 'Реестр {object} работает по HTTP, а среда выполнения использует HTTPS'
  - en: 'Use the fully qualified image name, or add an alias in registries.conf.'
    ru: 'Укажите полное имя образа или добавьте псевдоним в registries.conf.'
  - en: 'CRI-O rejects a short image name that has no registry'
    ru: 'CRI-O отклоняет короткое имя образа без реестра'
  - en: 'Use a newer image, or rebuild it in the OCI or schema 2 format.'
    ru: 'Возьмите более новый образ или пересоберите его в формате OCI или schema 2.'
  - en: 'containerd 2 does not pull Docker schema 1 images'
    ru: 'containerd 2 не загружает образы Docker schema 1'
  - en: 'Running · driver: {runtime.cgroup-driver}'
    ru: 'Работает · драйвер {runtime.cgroup-driver}'
  - en: Not responding
    ru: Не отвечает
  - en: Not running
    ru: Не запущен
  - en: 'Restart loop · {runtime.restarts} restarts'
    ru: 'Падает · рестартов: {runtime.restarts}'
  - en: containerd configuration is invalid
    ru: Некорректная конфигурация containerd
  - en: 'containerd on {node} exits at startup: it cannot load {path.runtime-config}'
    ru: 'containerd на {node} завершается при запуске: не удаётся загрузить {path.runtime-config}'
  - en: >-
      containerd exits immediately on an error in config.toml, an unsupported config version or an invalid plugin name. The kubelet reports only a
      missing socket.
    ru: >-
      containerd сразу завершается при ошибке в config.toml, неподдерживаемой версии конфигурации или недопустимом имени плагина. kubelet сообщает
      только об отсутствии сокета.
  - en: Takes effect when the component reloads its configuration.
    ru: Вступит в силу, когда компонент перечитает конфигурацию.
  - en: containerd does not start, so the kubelet cannot start pods and the node goes NotReady.
    ru: containerd не запускается, поэтому kubelet не может запускать поды и узел переходит в NotReady.
  - en: The containerd service is not active, and its log shows a configuration error in the last 30 minutes.
    ru: Служба containerd не активна, а в её логе за последние 30 минут есть ошибка конфигурации.
  - en: Check the containerd log for the invalid configuration line.
    ru: Найдите по логу containerd ошибочную строку конфигурации.
  - en: 'Back up the containerd configuration, fix the invalid line and validate the file before restarting.'
    ru: 'Создайте резервную копию конфигурации containerd, исправьте строку с ошибкой и проверьте файл до перезапуска.'
  - en: Start containerd.
    ru: Запустите containerd.
  - en: Containers keep running; pods whose settings changed are recreated. Do one node at a time.
    ru: Контейнеры продолжат работать; поды с изменёнными настройками будут пересозданы. Выполняйте на узлах по очереди.
  - en: >-
      k3s and RKE2 regenerate config.toml at every start: edit its template in the same directory, or registries.yaml. On MicroK8s, edit
      containerd-template.toml.
    ru: >-
      k3s и RKE2 пересоздают config.toml при каждом запуске: исправьте шаблон рядом с ним или registries.yaml. В MicroK8s исправьте
      containerd-template.toml.
  - en: containerd CRI plugin is disabled
    ru: Плагин CRI в containerd отключён
  - en: containerd on {node} runs with the CRI plugin disabled in disabled_plugins
    ru: 'В containerd на {node} плагин CRI отключён через disabled_plugins'
  - en: >-
      The configuration shipped with containerd.io (Docker repository) disables CRI. The kubelet exits with 'unknown
      service runtime.v1.RuntimeService'.
    ru: >-
      В конфигурации из пакета containerd.io (репозиторий Docker) CRI отключён. kubelet завершается с ошибкой 'unknown
      service runtime.v1.RuntimeService'.
  - en: The kubelet exits at startup, the node is NotReady, and no pods can start.
    ru: kubelet завершается при запуске, узел в состоянии NotReady, поды не запускаются.
  - en: >-
      The effective containerd configuration lists "cri" in disabled_plugins. Alternatively, the CRI plugin is disabled
      in config.toml and is not loaded.
    ru: >-
      В действующей конфигурации containerd список disabled_plugins содержит "cri". Другой признак: плагин CRI отключён
      в config.toml и не загружен.
  - en: Back up the containerd configuration.
    ru: Создайте резервную копию конфигурации containerd.
  - en: Remove "cri" from disabled_plugins in config.toml. If the list spans several lines, edit it by hand.
    ru: Удалите "cri" из disabled_plugins в config.toml. Если список занимает несколько строк, исправьте его вручную.
  - en: If the kubelet uses the systemd cgroup driver, set SystemdCgroup = true in the runc options.
    ru: Если kubelet использует cgroup-драйвер systemd, задайте SystemdCgroup = true в параметрах runc.
  - en: Restart containerd and the kubelet.
    ru: Перезапустите containerd и kubelet.
  - en: Remove cri from containerd's disabled_plugins
    ru: Удалить cri из disabled_plugins в containerd
  - en: >-
      containerd and the kubelet restart. Containers keep running meanwhile; the kubelet recreates sandboxes whose
      settings changed.
    ru: >-
      containerd и kubelet перезапустятся. Контейнеры в это время продолжат работать; kubelet пересоздаст sandbox,
      настройки которых изменились.
  - en: Remove "cri" from disabled_plugins.
    ru: Удалите "cri" из disabled_plugins.
  - en: Set SystemdCgroup = true for runc to match the kubelet's cgroup driver.
    ru: Задайте SystemdCgroup = true для runc, чтобы драйвер cgroup был тем же, что у kubelet.
  - en: >-
      Set version = 2 in config.toml (the file has no custom settings). Then set SystemdCgroup = true for runc to match the kubelet's cgroup driver.
    ru: >-
      Укажите version = 2 в config.toml (пользовательских настроек в файле нет). Затем задайте SystemdCgroup = true для runc, чтобы драйвер cgroup был
      тем же, что у kubelet.
  - en: Invalid containerd CRI plugin configuration
    ru: Некорректная конфигурация плагина CRI в containerd
  - en: containerd on {node} is running, but the CRI plugin failed to load due to invalid configuration
    ru: containerd на {node} работает, но плагин CRI не загрузился из-за ошибки в конфигурации
  - en: >-
      A setting is invalid or conflicts with another (for example, mirrors with config_path). containerd only logs a
      warning and continues without CRI.
    ru: >-
      Параметр недопустим или конфликтует с другим (например, mirrors с config_path). containerd лишь пишет
      предупреждение и работает без CRI.
  - en: containerd is active but does not serve CRI. The node is NotReady and no pods can start.
    ru: containerd активен, но CRI недоступен. Узел в состоянии NotReady, поды не запускаются.
  - en: ctr plugins ls shows the CRI plugin in the error state, and containerd logs that its configuration is invalid.
    ru: ctr plugins ls показывает плагин CRI в состоянии error, а в логе containerd сказано, что конфигурация некорректна.
  - en: Find the rejected setting in the containerd log.
    ru: Найдите отклоненный параметр в логе containerd.
  - en: 'Back up config.toml, correct or remove the rejected setting, and restart containerd.'
    ru: 'Сделайте резервную копию config.toml, исправьте или удалите отклоненный параметр и перезапустите containerd.'
  - en: Verify that the CRI plugin status is ok.
    ru: Убедитесь, что плагин CRI в состоянии ok.
  - en: CRI plugin rejected its configuration
    ru: Плагин CRI отклонил свою конфигурацию
  - en: containerd reads registry settings from certs.d
    ru: containerd читает настройки реестров из certs.d
  - en: Clear config_path and use the mirrors in config.toml
    ru: Очистить config_path и использовать зеркала из config.toml
  - en: 'Set config_path = "": the directory it currently points to contains no registry configuration.'
    ru: 'Задайте config_path = "": в каталоге, который указан сейчас, нет настроек реестров.'
  - en: containerd database is corrupted
    ru: База данных containerd повреждена
  - en: containerd on {node} cannot open its database, meta.db
    ru: containerd на {node} не может открыть свою базу данных meta.db
  - en: >-
      containerd stores image and container metadata in one file, meta.db. A power loss or a full disk can corrupt it; containerd's internal services
      then fail to load, although the unit is active.
    ru: >-
      containerd хранит метаданные образов и контейнеров в одном файле meta.db. Сбой питания или переполнение диска могут его повредить; тогда
      внутренние сервисы containerd не загружаются, хотя юнит активен.
  - en: >-
      containerd cannot manage images or containers, although its unit is active. The node is NotReady and no pods can
      start.
    ru: >-
      containerd не может управлять образами и контейнерами, хотя юнит активен. Узел в состоянии NotReady, поды не
      запускаются.
  - en: >-
      containerd logs "invalid database", "checksum error" or "file size too small" while loading plugins, and the CRI
      plugin status is not ok.
    ru: >-
      При загрузке плагинов containerd пишет "invalid database", "checksum error" или "file size too small", а состояние
      плагина CRI отличается от ok.
  - en: Rename the containerd data directory and reboot the node.
    ru: Переименуйте каталог данных containerd и перезагрузите узел.
  - en: All pods on the node stop, and all images must be pulled again
    ru: Все поды на узле остановятся, все образы придётся скачать заново
  - en: containerd cannot open its database
    ru: containerd не может открыть базу данных
  - en: containerd database is locked by another process
    ru: База данных containerd заблокирована другим процессом
  - en: >-
      Only one containerd instance can use a data directory ("root") at a time. A second instance, often started
      manually, makes the service hang before it creates its socket.
    ru: >-
      С каталогом данных ("root") может работать только один экземпляр containerd. Из-за второго экземпляра (часто его
      запускают вручную) служба зависает, не успев создать сокет.
  - en: containerd never finishes starting and creates no socket. The node is NotReady and no pods can start.
    ru: containerd зависает при запуске и не создаёт сокет. Узел в состоянии NotReady, поды не запускаются.
  - en: The containerd unit is stuck in activating and logs "waiting for response from boltdb open".
    ru: Юнит containerd остаётся в состоянии activating, в логе есть "waiting for response from boltdb open".
  - en: Find and stop the process that holds the lock on meta.db.
    ru: Найдите и остановите процесс, удерживающий блокировку meta.db.
  - en: containerd cannot lock its database
    ru: containerd не может получить блокировку базы данных
  - en: Image layer or snapshot is missing from the containerd store
    ru: В хранилище containerd нет слоя или снапшота образа
  - en: 'An image in containerd on {node} is missing some of its data'
    ru: 'У одного из образов в containerd на {node} отсутствует часть данных'
  - en: >-
      A layer or snapshot was lost to a power failure during a write, manual disk cleanup, or garbage collection. The
      image is still listed, so it is not pulled again, and every container created from it fails.
    ru: >-
      Слой или снапшот потерян из-за сбоя питания при записи, ручной очистки диска или сборки мусора. Образ остаётся в
      списке, поэтому заново не скачивается, а контейнеры из него не запускаются.
  - en: New containers that use the affected image fail on this node, typically with CreateContainerError.
    ru: Новые контейнеры из повреждённого образа на этом узле не создаются, обычно с ошибкой CreateContainerError.
  - en: Logs from the last 30 minutes report a missing image blob, content digest or snapshot.
    ru: В логах за последние 30 минут есть ошибки об отсутствии blob, content digest или снапшота образа.
  - en: List incomplete images in containerd.
    ru: Найдите неполные образы в containerd.
  - en: Remove the affected image and pull it again.
    ru: Удалите повреждённый образ и скачайте его заново.
  - en: Containers that use the image keep running.
    ru: Контейнеры из этого образа продолжат работать.
  - en: If many images are incomplete, check for disk errors first.
    ru: Если неполных образов много, сначала проверьте, нет ли ошибок диска.
  - en: Image layer or snapshot is missing
    ru: Отсутствует слой или снапшот образа
  - en: containerd rejects the legacy systemd_cgroup key
    ru: containerd отклоняет устаревший параметр systemd_cgroup
  - en: 'containerd on {node} runs without the CRI plugin: systemd_cgroup = true is not valid for runc'
    ru: 'containerd на {node} работает без плагина CRI: systemd_cgroup = true недопустим для runc'
  - en: >-
      systemd_cgroup applies only to io.containerd.runtime.v1.linux, which was removed in containerd 2.0. If it is set
      with any other runtime, containerd 1.x starts without the CRI plugin and the kubelet gets 'unknown service
      runtime'. For runc, use SystemdCgroup in the runc options.
    ru: >-
      systemd_cgroup относится только к io.containerd.runtime.v1.linux, удалённому в containerd 2.0. Если задать его для
      другого runtime, containerd 1.x запускается без плагина CRI, а kubelet получает 'unknown service runtime'. Для
      runc нужен SystemdCgroup в его секции options.
  - en: The kubelet fails with "unknown service runtime". The node is NotReady and no pods can start.
    ru: kubelet получает ошибку "unknown service runtime". Узел в состоянии NotReady, поды не запускаются.
  - en: >-
      containerd logs an error about systemd_cgroup. In addition, the CRI plugin is in the error state or config.toml
      sets systemd_cgroup = true.
    ru: >-
      В логе containerd есть ошибка, связанная с systemd_cgroup. Кроме того, плагин CRI находится в состоянии error или
      в config.toml задано systemd_cgroup = true.
  - en: Check the status of the containerd CRI plugin.
    ru: Проверьте состояние плагина CRI в containerd.
  - en: Set systemd_cgroup = false. If the kubelet uses systemd, set SystemdCgroup = true in the runc options.
    ru: >-
      Задайте systemd_cgroup = false. Если kubelet использует systemd, задайте SystemdCgroup = true в секции options для
      runc.
  - en: 'The command changes only one setting; diff config.toml against the backup to verify.'
    ru: 'Команда изменит только один параметр; для проверки сравните config.toml с резервной копией.'
  - en: Restart containerd and verify that CRI responds.
    ru: Перезапустите containerd и убедитесь, что CRI отвечает.
  - en: containerd plugin load errors
    ru: Ошибки загрузки плагинов containerd
  - en: Legacy systemd_cgroup key is set to true
    ru: Устаревший параметр systemd_cgroup равен true
  - en: Version mismatch between containerd and its shim
    ru: Версии containerd и shim не совпадают
  - en: >-
      containerd starts every container through containerd-shim-runc-v2. They become incompatible if an upgrade replaces
      only one of them, or another installation comes first in PATH.
    ru: >-
      containerd запускает все контейнеры через containerd-shim-runc-v2. Они становятся несовместимы, если обновлён только один из них или в PATH
      первым находится файл из другой установки.
  - en: containerd cannot start containers. New pods on the node stay in ContainerCreating.
    ru: containerd не может запускать контейнеры. Новые поды на узле остаются в ContainerCreating.
  - en: >-
      Log errors such as "unsupported shim version" point to this cause. To confirm, compare the containerd and
      containerd-shim-runc-v2 versions.
    ru: >-
      На эту причину указывают ошибки вида "unsupported shim version" в логах. Для подтверждения сравните версии
      containerd и containerd-shim-runc-v2.
  - en: Compare the containerd and shim versions, and check which binaries come first in PATH.
    ru: Сравните версии containerd и shim и проверьте, какие бинарные файлы идут первыми в PATH.
  - en: Reinstall containerd and the shim from one package, then restart containerd.
    ru: Переустановите containerd и shim из одного пакета и перезапустите containerd.
  - en: Existing containers keep running; new ones use the new shim.
    ru: Запущенные контейнеры продолжат работать; новые будут использовать новый shim.
  - en: containerd and the shim are incompatible
    ru: containerd и shim несовместимы
  - en: Pod sandbox name is reserved by a stale sandbox
    ru: 'Старый sandbox занимает имя, нужное новому sandbox пода'
  - en: The runtime on {node} still reserves a pod name for a stale sandbox
    ru: В runtime на {node} имя пода всё ещё закреплено за устаревшим sandbox
  - en: >-
      After a hard power-off or a sandbox creation timeout, the runtime keeps the name reserved for the old sandbox and
      rejects the new one. The pod never starts; if it is kube-proxy or the CNI agent, other pods on the node report
      routing errors.
    ru: >-
      После аварийного выключения или таймаута при создании sandbox имя остаётся закреплённым за старым sandbox, и
      runtime отказывается создавать новый. Под не запускается; если это kube-proxy или агент CNI, другие поды узла
      сообщают об ошибках маршрутизации.
  - en: >-
      The affected pod cannot start (FailedCreatePodSandBox). If it is kube-proxy or the CNI agent, other pods on the
      node have network errors.
    ru: >-
      Затронутый под не запускается (FailedCreatePodSandBox). Если это kube-proxy или агент CNI, у других подов узла
      возникают сетевые ошибки.
  - en: An error such as "failed to reserve sandbox name" was logged at least 3 times in the last 3 minutes.
    ru: Ошибка вида "failed to reserve sandbox name" встречается в логах не менее 3 раз за последние 3 минуты.
  - en: 'Find the stale sandbox: its ID follows "reserved for" in the error.'
    ru: 'Найдите устаревший sandbox: его ID указан в ошибке после "reserved for".'
  - en: Remove the stale sandbox by ID.
    ru: Удалите устаревший sandbox по ID.
  - en: Stops the sandbox if it is still running.
    ru: Sandbox будет остановлен, если он ещё работает.
  - en: If the sandbox is not listed, restart the runtime to refresh its list of reserved names.
    ru: Если sandbox нет в списке, перезапустите runtime, чтобы он обновил перечень занятых имён.
  - en: Existing containers keep running.
    ru: Запущенные контейнеры продолжат работать.
  - en: Sandbox name is reserved by an old sandbox
    ru: Имя sandbox занято старым sandbox
  - en: A CNI plugin failed to set up the sandbox network
    ru: Плагин CNI не смог настроить сеть sandbox
  - en: Container name is reserved by an old container
    ru: Имя контейнера занято старым контейнером
  - en: cgroup driver mismatch between containerd and the kubelet
    ru: Драйверы cgroup у containerd и kubelet не совпадают
  - en: containerd on {node} uses cgroupfs, but the kubelet is configured for systemd
    ru: containerd на {node} использует cgroupfs, а kubelet настроен на systemd
  - en: >-
      systemd and containerd both manage the cgroup tree. systemd cleans up unknown cgroups, so the sandboxes of etcd,
      the API server and all other pods are recreated and their ATTEMPT count grows. 'cni plugin not initialized' and
      'connection refused' are symptoms. (containerd 2.x reports its driver to the kubelet, which switches to cgroupfs:
      the node looks healthy but does not run as configured.)
    ru: >-
      Деревом cgroup одновременно управляют systemd и containerd. systemd удаляет неизвестные ему cgroup, поэтому sandbox etcd, API-сервера и
      остальных подов пересоздаются, а счётчик ATTEMPT растёт. 'cni plugin not initialized' и 'connection refused' — следствия. (containerd 2.x
      сообщает, какой драйвер использует, и kubelet переходит на cgroupfs: узел выглядит исправным, но работает не так, как настроен.)
  - en: >-
      Sandboxes are repeatedly recreated and pods go into CrashLoopBackOff. On a control plane node, the API server is
      intermittently unavailable.
    ru: >-
      Sandbox постоянно пересоздаются, поды переходят в CrashLoopBackOff. На узле control plane периодически недоступен
      API-сервер.
  - en: 'The kubelet has cgroupDriver: systemd, while containerd uses cgroupfs (SystemdCgroup = false).'
    ru: 'У kubelet задано cgroupDriver: systemd, а containerd использует cgroupfs (SystemdCgroup = false).'
  - en: Check the effective SystemdCgroup value.
    ru: Проверьте действующее значение SystemdCgroup.
  - en: Back up the containerd config.toml.
    ru: Сделайте резервную копию конфигурации containerd (config.toml).
  - en: >-
      Set SystemdCgroup = true in the runc options. If config.toml is missing, generate it first: containerd config
      default.
    ru: >-
      Задайте SystemdCgroup = true в секции options для runc. Если config.toml нет, сначала сгенерируйте его: containerd
      config default.
  - en: Restart containerd, then the kubelet.
    ru: Перезапустите containerd, затем kubelet.
  - en: Verify that the ATTEMPT count in "crictl pods" does not increase for 10 minutes.
    ru: Убедитесь, что счётчик ATTEMPT в выводе "crictl pods" не растёт в течение 10 минут.
  - en: >-
      whether the cgroup drivers match. "SystemdCgroup = false" with "cgroupDriver: systemd" confirms the mismatch; the
      fix is SystemdCgroup = true and a restart of containerd. Matching drivers rule it out
    ru: >-
      совпадают ли драйверы cgroup. "SystemdCgroup = false" при "cgroupDriver: systemd" подтверждает несовпадение;
      исправление — SystemdCgroup = true и перезапуск containerd. Если драйверы одинаковы, причина исключена
  - en: systemd cgroup driver is disabled in containerd
    ru: В containerd отключён cgroup-драйвер systemd
  - en: API server went down after kube-proxy was deployed
    ru: API-сервер стал недоступен после развёртывания kube-proxy
  - en: kubeadm init succeeded
    ru: kubeadm init завершился успешно
  - en: Shim cleanup after a container exit
    ru: Очистка shim после завершения контейнера
  - en: kube-proxy restarts together with the control plane
    ru: kube-proxy перезапускается вместе с control plane
  - en: Control plane pod has multiple restarts, including a recent one
    ru: Под control plane перезапускался много раз, в том числе недавно
  - en: Create a containerd configuration with the systemd cgroup driver
    ru: Создать конфигурацию containerd с cgroup-драйвером systemd
  - en: Create config.toml with only SystemdCgroup set; containerd currently uses built-in defaults.
    ru: 'Создайте config.toml только с параметром SystemdCgroup: сейчас containerd использует значения по умолчанию.'
  - en: containerd uses the systemd cgroup driver; containerd and the kubelet respond
    ru: containerd использует cgroup-драйвер systemd; containerd и kubelet отвечают
  - en: containerd ignores the SystemdCgroup setting
    ru: containerd игнорирует параметр SystemdCgroup
  - en: /etc/containerd/config.toml on {node} sets SystemdCgroup = true, but containerd uses cgroupfs
    ru: В /etc/containerd/config.toml на {node} задано SystemdCgroup = true, но containerd использует cgroupfs
  - en: >-
      SystemdCgroup is in the wrong place for this containerd version: in a section for another major version, in a file without a version line, or
      under a non-default runtime. containerd silently ignores it, leaving the node with two cgroup drivers.
    ru: >-
      SystemdCgroup задан не там, где его читает эта версия containerd: в секции для другой мажорной версии, в файле без строки version или не для
      runtime по умолчанию. containerd молча его игнорирует, и на узле работают два драйвера cgroup.
  - en: 'The cgroup driver mismatch persists: sandboxes are repeatedly recreated and pods go into CrashLoopBackOff.'
    ru: 'Драйверы cgroup по-прежнему не совпадают: sandbox постоянно пересоздаются, поды переходят в CrashLoopBackOff.'
  - en: >-
      config.toml sets SystemdCgroup = true and the kubelet uses systemd, but the effective containerd driver is
      cgroupfs.
    ru: >-
      В config.toml задано SystemdCgroup = true и kubelet использует systemd, но действующий драйвер containerd —
      cgroupfs.
  - en: Compare config.toml with the effective configuration.
    ru: Сравните config.toml с действующей конфигурацией.
  - en: >-
      Move SystemdCgroup = true to the runc options table that the effective configuration shows, and keep the other
      settings. If config.toml has no version line, add version = 2 at the top.
    ru: >-
      Перенесите SystemdCgroup = true в таблицу параметров runc из действующей конфигурации, остальные настройки не меняйте.
      Если в config.toml нет строки version, добавьте в начало version = 2.
  - en: Set the containerd configuration version
    ru: Указать версию конфигурации containerd
  - en: 'Set version = 2 in config.toml: without it, containerd ignores sections with fully qualified plugin names.'
    ru: 'Задайте version = 2 в config.toml: иначе containerd игнорирует секции с полными именами плагинов.'
  - en: Control plane images cannot be pulled
    ru: Не удаётся скачать образы control plane
  - en: '{node} cannot pull the control plane images: {seen.image}'
    ru: '{node} не может скачать образы control plane: {seen.image}'
  - en: >-
      The images for kube-apiserver, etcd and other components are not on the node and cannot be pulled: the registry is
      blocked, its TLS requirements are not met, or the air-gap image archive is missing. No control plane container
      starts, and kubeadm reports it as a kubelet failure.
    ru: >-
      Образов kube-apiserver, etcd и других компонентов нет на узле, и скачать их не удаётся: реестр заблокирован, не
      выполнены его требования к TLS или нет архива для офлайн-установки. Контейнеры control plane не запускаются, а
      kubeadm сообщает о сбое kubelet.
  - en: >-
      Control plane containers do not start and the API server on the node is unavailable. kubeadm fails preflight
      checks or times out.
    ru: >-
      Контейнеры control plane не запускаются, API-сервер на узле недоступен. kubeadm не проходит preflight-проверки или
      завершается по таймауту.
  - en: Logs or kubeadm output show a failed pull of a control plane image, or a missing image archive.
    ru: >-
      В логах или выводе kubeadm есть ошибка скачивания образа control plane либо сообщение об отсутствии архива
      образов.
  - en: Compare the required images with those on the node.
    ru: 'Проверьте, каких из нужных образов нет на узле.'
  - en: Try pulling the images; if this fails, the error shows the registry and the reason.
    ru: Попробуйте скачать образы; при сбое в сообщении об ошибке будут указаны реестр и причина.
  - en: If the registry is unreachable, configure a mirror or import the images from another host.
    ru: Если реестр недоступен, настройте зеркало или импортируйте образы с другого хоста.
  - en: 'Images are added to the node; nothing else changes.'
    ru: 'На узел будут добавлены образы; больше ничего не изменится.'
  - en: On air-gapped RKE2, copy the image archive for this exact release to agent/images.
    ru: В RKE2 без доступа к реестру скопируйте в agent/images архив образов именно этой версии.
  - en: The archive is imported at the next service start.
    ru: Архив импортируется при следующем запуске службы.
  - en: Control plane image pull failed
    ru: Ошибка скачивания образа control plane
  - en: Image archive is missing or the registry is unavailable
    ru: Нет архива образов или реестр недоступен
  - en: CRI API version mismatch between the kubelet and the runtime
    ru: Версии CRI API у kubelet и runtime не совпадают
  - en: The runtime on {node} does not support the CRI version that the kubelet requires
    ru: Runtime на {node} не поддерживает версию CRI, нужную kubelet
  - en: >-
      kubelet 1.26 and later require CRI v1, available since containerd 1.6, CRI-O 1.23 and cri-dockerd 0.3. containerd
      2.0 removed v1alpha2, which old kubelet and crictl versions need. The runtime is healthy, but the kubelet exits
      with 'unknown service runtime'. An old crictl gives the same error with a new runtime.
    ru: >-
      kubelet 1.26 и новее требует CRI v1, доступный начиная с containerd 1.6, CRI-O 1.23 и cri-dockerd 0.3. В
      containerd 2.0 удалён v1alpha2, нужный старым kubelet и crictl. Runtime исправен, но kubelet завершается с
      'unknown service runtime'. Ту же ошибку выдаёт старый crictl с новым runtime.
  - en: The kubelet exits at startup. The node is NotReady or cannot join the cluster.
    ru: kubelet завершается при запуске. Узел в состоянии NotReady или не может присоединиться к кластеру.
  - en: >-
      Logs show "unknown service" for a CRI version. For CRI v1, containerd is older than 1.6 and the kubelet is 1.26 or
      later. For v1alpha2, containerd is 2.0 or later and the kubelet is older than 1.23.
    ru: >-
      В логах есть ошибка "unknown service" для одной из версий CRI. В случае CRI v1 версия containerd ниже 1.6, а
      kubelet — 1.26 или новее. В случае v1alpha2 версия containerd — 2.0 или новее, а kubelet — ниже 1.23.
  - en: Compare the containerd, kubelet and crictl versions.
    ru: Сравните версии containerd, kubelet и crictl.
  - en: 'Verify that the CRI plugin status is ok. If the plugin is missing, it is turned off in disabled_plugins.'
    ru: 'Убедитесь, что плагин CRI в состоянии ok. Если его нет в списке, он отключён через disabled_plugins.'
  - en: Drain the node and install a compatible version of the runtime (or cri-tools).
    ru: Выполните drain узла и установите совместимую версию runtime (или cri-tools).
  - en: Verify that RuntimeApiVersion is v1.
    ru: Убедитесь, что RuntimeApiVersion — v1.
  - en: Runtime supports only CRI v1alpha2
    ru: Runtime поддерживает только CRI v1alpha2
  - en: containerd is 2.0 or newer
    ru: containerd версии 2.0 или новее
  - en: CRI-O is older than 1.23
    ru: Версия CRI-O ниже 1.23
  - en: 'kubelet startup failed: the runtime does not support CRI v1'
    ru: 'Ошибка запуска kubelet: runtime не поддерживает CRI v1'
  - en: Kubernetes version predates CRI v1
    ru: Версия Kubernetes выпущена до появления CRI v1
  - en: Runtime does not support CRI v1
    ru: Runtime не поддерживает CRI v1
  - en: Runtime does not support CRI v1alpha2
    ru: Runtime не поддерживает CRI v1alpha2
  - en: containerd is older than 1.6
    ru: Версия containerd ниже 1.6
  - en: crictl version predates CRI v1
    ru: Версия crictl выпущена до появления CRI v1
  - en: cri-dockerd is older than 0.3
    ru: Версия cri-dockerd ниже 0.3
  - en: Outdated crictl requests CRI v1alpha2, which newer runtimes removed
    ru: Устаревший crictl запрашивает CRI v1alpha2, удалённый из новых runtime
  - en: 'cgroup driver mismatch: CRI-O uses cgroupfs, the kubelet uses systemd'
    ru: 'Драйверы cgroup не совпадают: у CRI-O cgroupfs, у kubelet systemd'
  - en: CRI-O on {node} uses cgroupfs, but the kubelet is configured for systemd
    ru: CRI-O на {node} использует cgroupfs, а kubelet настроен на systemd
  - en: >-
      The kubelet passes a systemd slice, but the runtime expects a cgroupfs path, so sandbox creation fails. (kubelet
      1.31 and later get the driver from CRI-O 1.28 and later.)
    ru: >-
      kubelet передаёт slice systemd, а runtime ожидает путь cgroupfs, поэтому sandbox не создаётся. (kubelet 1.31 и
      новее получает драйвер от CRI-O 1.28 и новее.)
  - en: Sandbox creation fails, and new pods on the node stay in ContainerCreating.
    ru: Sandbox не создаются, новые поды на узле остаются в ContainerCreating.
  - en: 'The runtime is CRI-O with cgroup_manager = "cgroupfs", while the kubelet has cgroupDriver: systemd.'
    ru: 'Используется CRI-O с cgroup_manager = "cgroupfs", а у kubelet задано cgroupDriver: systemd.'
  - en: Compare the kubelet and runtime cgroup drivers.
    ru: Сравните драйверы cgroup у kubelet и runtime.
  - en: Drain the node and set cgroup_manager = "systemd" in a CRI-O drop-in file.
    ru: Выполните drain узла и задайте cgroup_manager = "systemd" в drop-in-файле CRI-O.
  - en: 'Creates a drop-in file. To roll back, delete it.'
    ru: Будет создан drop-in-файл. Для отката удалите его.
  - en: Restart CRI-O, then the kubelet.
    ru: Перезапустите CRI-O, затем kubelet.
  - en: Restarts every container on the node once; do one node at a time.
    ru: 'Все контейнеры узла один раз перезапустятся; выполняйте на узлах по очереди.'
  - en: Restart CRI-O.
    ru: Перезапустите CRI-O.
  - en: crun is too old for the container runtime
    ru: Версия crun слишком старая для runtime
  - en: crun {runtime.crun-version} on {node} does not support the container format (OCI spec version) in use
    ru: crun {runtime.crun-version} на {node} не поддерживает используемый формат контейнеров (версию спецификации OCI)
  - en: >-
      CRI-O and containerd pass container configs to crun in a specific OCI spec version. crun before 1.14.3 rejects unknown versions, so no container
      starts if the runtime is upgraded but crun is not.
    ru: >-
      CRI-O и containerd описывают контейнеры по спецификации OCI определённой версии. crun до 1.14.3 отклоняет неизвестные версии, поэтому контейнеры
      не запускаются, если обновить runtime, но не crun.
  - en: No new containers start on the node; pods stay in ContainerCreating or CreateContainerError.
    ru: Новые контейнеры на узле не запускаются; поды остаются в ContainerCreating или CreateContainerError.
  - en: crun is older than 1.14.3, and container creation fails with "unknown version specified".
    ru: Версия crun ниже 1.14.3, а создание контейнера завершается ошибкой "unknown version specified".
  - en: Check the crun version.
    ru: Проверьте версию crun.
  - en: Install crun 1.14.3 or newer, or switch the runtime to runc.
    ru: Установите crun 1.14.3 или новее либо переключите runtime на runc.
  - en: crun does not support the OCI spec version
    ru: crun не поддерживает версию спецификации OCI
  - en: Image CPU architecture mismatch (exec format error)
    ru: Образ собран для другой архитектуры CPU (exec format error)
  - en: An image used on {node} is built for a different CPU architecture
    ru: Используемый на {node} образ собран для другой архитектуры CPU
  - en: >-
      The image contains binaries for a different CPU architecture, usually amd64 on an arm64 node or vice versa. The
      pull succeeds but the container exits immediately, which can look like an application crash or low memory.
    ru: >-
      В образе бинарные файлы для другой архитектуры CPU, обычно amd64 на узле arm64 или наоборот. Образ скачивается, но
      контейнер сразу завершается, что похоже на сбой приложения или нехватку памяти.
  - en: >-
      Containers exit immediately (CrashLoopBackOff), or the image cannot be pulled for this platform
      (ImagePullBackOff).
    ru: Контейнеры сразу завершаются (CrashLoopBackOff) либо образ для этой платформы не скачивается (ImagePullBackOff).
  - en: >-
      "exec format error" or "no match for platform in manifest" in the logs points to this cause. To confirm, compare
      the image and node architectures.
    ru: >-
      На эту причину указывает "exec format error" или "no match for platform in manifest" в логах. Для подтверждения
      сравните архитектуры образа и узла.
  - en: Compare the image and node architectures.
    ru: Сравните архитектуры образа и узла.
  - en: 'Use an image built for the node''s architecture, or a multi-arch image.'
    ru: Используйте образ для архитектуры узла или multi-arch-образ.
  - en: 'If the architecture matches, the image may be corrupted: remove it and pull it again.'
    ru: 'Если архитектура совпадает, образ может быть повреждён: удалите его и скачайте заново.'
  - en: Failing binary is on the node, not in an image
    ru: Бинарный файл, который не запускается, находится на узле, а не в образе
  - en: Binary is built for a different CPU architecture
    ru: Бинарный файл собран для другой архитектуры CPU
  - en: Image is not available for this CPU architecture
    ru: Нет образа для этой архитектуры CPU
  - en: kubeadm found multiple CRI endpoints
    ru: kubeadm обнаружил несколько сокетов CRI
  - en: 'kubeadm on {node} found multiple container runtimes, and no CRI socket was specified'
    ru: 'kubeadm на {node} обнаружил несколько runtime, а сокет CRI не указан'
  - en: >-
      Both containerd and cri-dockerd (or CRI-O) have a socket on this node. kubeadm commands fail until you specify
      which socket to use. Installing Docker also adds the containerd socket.
    ru: >-
      На узле есть сокеты и containerd, и cri-dockerd (или CRI-O). Команды kubeadm завершаются ошибкой, пока не указан
      нужный сокет. При установке Docker появляется и сокет containerd.
  - en: kubeadm init, join and reset fail on the node until a CRI socket is specified.
    ru: kubeadm init, join и reset на узле завершаются ошибкой, пока не указан сокет CRI.
  - en: kubeadm reports "found multiple CRI endpoints" or "found multiple CRI sockets".
    ru: kubeadm сообщает "found multiple CRI endpoints" или "found multiple CRI sockets".
  - en: List the CRI sockets.
    ru: Выведите список сокетов CRI.
  - en: Pass --cri-socket to kubeadm, and set nodeRegistration.criSocket if you use a configuration file.
    ru: Передайте kubeadm флаг --cri-socket, а если используете файл конфигурации, задайте nodeRegistration.criSocket.
  - en: >-
      Creates a new cluster. If you need kubeadm join or kubeadm reset instead, run it with the same --cri-socket flag.
    ru: >-
      Будет создан новый кластер. Если нужен kubeadm join или kubeadm reset, выполните его с тем же флагом --cri-socket.
  - en: Or stop the unused runtime.
    ru: Либо остановите неиспользуемый runtime.
  - en: All containers managed by the stopped runtime will stop.
    ru: Вместе с runtime остановятся его контейнеры.
  - en: kubeadm found multiple container runtimes
    ru: kubeadm обнаружил несколько runtime
  - en: Container runtime hangs (PLEG is not healthy)
    ru: Runtime завис (PLEG is not healthy)
  - en: The runtime on {node} is up, but kubelet requests to it time out
    ru: Runtime на {node} запущен, но запросы kubelet к нему завершаются по таймауту
  - en: >-
      The kubelet lists all containers through the runtime every second. If a call hangs (stuck container, slow disk,
      too many processes), the kubelet gets no updates for minutes, marks the node NotReady, and kills or restarts
      containers it can no longer see.
    ru: >-
      kubelet каждую секунду запрашивает у runtime список контейнеров. Если вызов зависает (зависший контейнер,
      медленный диск, слишком много процессов), kubelet минутами не получает данных, переводит узел в NotReady и
      завершает или перезапускает контейнеры, которых больше не видит.
  - en: The node becomes NotReady. Pods get stuck in ContainerCreating or Terminating.
    ru: Узел переходит в NotReady. Поды зависают в ContainerCreating или Terminating.
  - en: >-
      The runtime is up but does not respond on its socket. Its process is stopped or in state D, or the kubelet logged
      a PLEG error in the last 5 minutes.
    ru: >-
      Runtime запущен, но не отвечает через сокет. Его процесс приостановлен или находится в состоянии D, либо в логе
      kubelet за последние 5 минут есть ошибка PLEG.
  - en: Check the runtime response time.
    ru: Проверьте время ответа runtime.
  - en: Look for processes blocked on disk I/O (state D).
    ru: Найдите процессы, ожидающие дискового ввода-вывода (состояние D).
  - en: If the runtime hangs, drain the node and restart the runtime. If a process stays in state D, reboot.
    ru: >-
      Если runtime завис, выполните drain узла и перезапустите runtime. Если процесс остаётся в состоянии D,
      перезагрузите узел.
  - en: Runtime responsiveness
    ru: Отклик runtime
  - en: containerd is running, but requests to its socket time out
    ru: containerd работает, но запросы к его сокету завершаются по таймауту
  - en: containerd responds on its socket
    ru: containerd отвечает через сокет
  - en: The runtime was not queried
    ru: Запросы к runtime не отправлялись
  - en: 'containerd process state (T: stopped)'
    ru: 'Состояние процесса containerd (T: приостановлен)'
  - en: Runtime request timed out
    ru: Таймаут запроса к runtime
  - en: Running workloads and services are not interrupted.
    ru: Рабочие нагрузки и службы не останавливаются.
  - en: runc is too old for this kernel
    ru: Версия runc слишком старая для этого ядра
  - en: runc on {node} is too old for the running kernel
    ru: Версия runc на {node} слишком старая для текущего ядра
  - en: >-
      A new distribution kernel or a switch to cgroup v2 requires a runc version that supports it. An old runc cannot
      create any containers, which looks like a kubelet failure.
    ru: >-
      После обновления ядра дистрибутива или перехода на cgroup v2 нужна совместимая версия runc. Старый runc не может
      создавать контейнеры, и это выглядит как сбой kubelet.
  - en: No containers can be created on the node; pods stay in ContainerCreating.
    ru: Контейнеры на узле не создаются; поды остаются в ContainerCreating.
  - en: >-
      runc is older than 1.1.10, and logs show an error such as unsupported cgroup v2 or a missing
      memory.kmem.limit_in_bytes.
    ru: >-
      Версия runc ниже 1.1.10, а в логах есть ошибка, например об отсутствии поддержки cgroup v2 или файла
      memory.kmem.limit_in_bytes.
  - en: Check the runc, kernel and cgroup versions.
    ru: Проверьте версии runc, ядра и cgroup.
  - en: Upgrade runc (included in the containerd.io package) and restart the runtime.
    ru: Обновите runc (входит в пакет containerd.io) и перезапустите runtime.
  - en: runc is incompatible with this kernel
    ru: runc несовместим с этим ядром
  - en: Known bug in this runc version
    ru: Известная ошибка в этой версии runc
  - en: runc on {node} has a bug that is fixed in a later version
    ru: В runc на {node} есть ошибка, исправленная в более новой версии
  - en: >-
      runc creates every container. Some versions hang, reject configurations that others accept, or conflict with the security profile of the
      container that hosts the node. This usually looks like a failure in another component.
    ru: >-
      Все контейнеры создаёт runc. Некоторые его версии зависают, отклоняют допустимые для других версий настройки или конфликтуют с профилем
      безопасности контейнера, в котором работает узел. Обычно это выглядит как сбой другого компонента.
  - en: >-
      Depending on the bug, containers fail to start, lose terminal access, or hang at startup and make the node
      NotReady.
    ru: >-
      В зависимости от ошибки контейнеры не запускаются, теряют доступ к терминалу или зависают при запуске, из-за чего
      узел переходит в NotReady.
  - en: >-
      The runc version and a logged error match a known bug: PLEG errors on 1.0.0-rc93, "not absolute" on rc94 or rc95,
      /dev/pts errors on 1.1.3, or "reopen fd" inside LXC.
    ru: >-
      Версия runc и сообщение в логе соответствуют известной ошибке: сбои PLEG в 1.0.0-rc93, "not absolute" в rc94 и
      rc95, ошибки /dev/pts в 1.1.3 или "reopen fd" внутри LXC.
  - en: Check the runc version and look up its known bugs in the runc changelog.
    ru: Проверьте версию runc и найдите в changelog известные ошибки этой версии.
  - en: Install an unaffected runc version and restart the runtime.
    ru: Установите версию runc без этой ошибки и перезапустите runtime.
  - en: 'For "reopen fd" errors, upgrade LXC, Incus or Proxmox on the host: its AppArmor profile blocks newer runc.'
    ru: >-
      При ошибке "reopen fd" обновите LXC, Incus или Proxmox на хосте: его профиль AppArmor блокирует новые версии runc.
  - en: runc is not permitted to set a sysctl in the new container
    ru: У runc нет прав, чтобы задать sysctl в новом контейнере
  - en: runc rejects a relative mount destination
    ru: runc отклоняет относительный путь монтирования
  - en: Containers lost terminal access
    ru: Контейнеры потеряли доступ к терминалу
  - en: runc binary is missing
    ru: Отсутствует бинарный файл runc
  - en: The runtime on {node} cannot execute runc or its shim to start containers
    ru: 'Runtime на {node} не может вызвать runc или его shim для запуска контейнеров'
  - en: >-
      containerd still responds and existing containers keep running, but starting or stopping a container requires
      runc.
    ru: containerd отвечает, запущенные контейнеры работают, но для запуска и остановки контейнера нужен runc.
  - en: >-
      Existing containers keep running, but none can be started or stopped. Pods get stuck in ContainerCreating or
      Terminating.
    ru: >-
      Запущенные контейнеры работают, но запустить или остановить контейнер нельзя. Поды зависают в ContainerCreating
      или Terminating.
  - en: >-
      containerd is running, neither runc nor crun is found on the node, and logs from the last 10 minutes show that the
      binary could not be executed.
    ru: >-
      containerd работает, на узле нет ни runc, ни crun, а в логах за последние 10 минут есть ошибка запуска этого
      бинарного файла.
  - en: Check which binary containerd uses to start containers and whether it exists.
    ru: Проверьте, с помощью какого бинарного файла containerd запускает контейнеры и существует ли этот файл.
  - en: 'Reinstall runc from the same source as containerd (Debian: runc; Docker repository: containerd.io).'
    ru: 'Переустановите runc из того же источника, что и containerd (Debian: runc; репозиторий Docker: containerd.io).'
  - en: >-
      Running containers are not affected. Do not mix Debian's runc with containerd.io: the packages replace each other.
    ru: >-
      Запущенные контейнеры не затрагиваются. Не смешивайте runc из Debian с containerd.io: эти пакеты заменяют друг
      друга.
  - en: Verify that containers start; the kubelet retries automatically.
    ru: 'Убедитесь, что контейнеры запускаются: kubelet повторит попытку автоматически.'
  - en: Container runtime binaries
    ru: Бинарные файлы runtime
  - en: runc, crun or the shim cannot be executed
    ru: 'Не удаётся запустить runc, crun или shim'
  - en: Container runtime is stopped
    ru: Runtime контейнеров остановлен
  - en: '{runtime.name} on {node} is not running: {runtime.unit-active}'
    ru: '{runtime.name} на {node} не запущен: {runtime.unit-active}'
  - en: >-
      Without the runtime, the kubelet cannot start or monitor containers. Existing containers keep running for now, but
      the node becomes NotReady.
    ru: >-
      Без runtime kubelet не может запускать и отслеживать контейнеры. Запущенные контейнеры пока работают, но узел
      переходит в NotReady.
  - en: The node becomes NotReady and no pods can start. Existing containers keep running unmanaged.
    ru: Узел переходит в NotReady, поды не запускаются. Запущенные контейнеры продолжают работать без управления.
  - en: The runtime's systemd unit exists (loaded or masked) and is inactive or deactivating.
    ru: Юнит systemd для runtime существует (loaded или masked) и находится в состоянии inactive или deactivating.
  - en: Check the journal for what stopped the runtime and why.
    ru: Выясните по логу, кто и почему остановил runtime.
  - en: Start the container runtime and enable it at boot.
    ru: Запустите runtime и включите автозапуск.
  - en: Starts the service and the pods assigned to the node.
    ru: Запустятся служба и назначенные узлу поды.
  - en: Verify that the runtime responds.
    ru: Убедитесь, что runtime отвечает.
  - en: kubelet reports that the runtime is down
    ru: kubelet сообщает, что runtime не работает
  - en: Runtime closed the socket connection
    ru: Runtime разорвал соединение через сокет
  - en: Runtime was stopped
    ru: Runtime был остановлен
  - en: Sandbox (pause) image is missing and cannot be pulled
    ru: Образ sandbox (pause) отсутствует и не скачивается
  - en: >-
      {node} cannot start pods: the sandbox image {runtime.sandbox-image} is not on the node and cannot be pulled
    ru: '{node} не может запускать поды: образа sandbox {runtime.sandbox-image} нет на узле, и скачать его не удаётся'
  - en: >-
      Every pod needs a sandbox created from the pause image. If the image was removed and the registry is unreachable,
      new pods cannot start; existing pods keep running.
    ru: >-
      Каждому поду нужен sandbox из образа pause. Если образ удалён, а реестр недоступен, новые поды не запускаются;
      запущенные продолжают работать.
  - en: >-
      New pods on the node stay in ContainerCreating with FailedCreatePodSandBox events. Running pods are not affected.
    ru: >-
      Новые поды на узле остаются в ContainerCreating с событиями FailedCreatePodSandBox. Запущенные поды не затронуты.
  - en: The kubelet recently failed to get the sandbox image, and the configured pause image is not on the node.
    ru: В логе kubelet есть недавняя ошибка получения образа sandbox, а заданного образа pause нет на узле.
  - en: Check whether the configured pause image is among the images on the node.
    ru: 'Проверьте, есть ли на узле образ pause, указанный в конфигурации.'
  - en: Import the pause image from another host.
    ru: Импортируйте образ pause с другого хоста.
  - en: 'One image is added to the node; nothing else changes.'
    ru: 'На узел будет добавлен образ; больше ничего не изменится.'
  - en: Or set the sandbox image in config.toml to one that is on the node, then restart containerd.
    ru: Либо укажите в config.toml образ sandbox, который есть на узле, и перезапустите containerd.
  - en: Presence of the configured sandbox image on the node
    ru: Наличие заданного образа sandbox на узле
  - en: Sandbox (pause) image registry is unreachable
    ru: Недоступен реестр с образом sandbox (pause)
  - en: '{node} cannot pull the sandbox image {seen.image}, so new pods cannot start'
    ru: '{node} не может скачать образ sandbox {seen.image}, поэтому новые поды не запускаются'
  - en: >-
      Every pod, including control plane pods, needs a sandbox created from the pause image. The runtime's default registry is unreachable from this
      network (blocked, moved, or no proxy set for the runtime). The kubeadm imageRepository setting does not affect the runtime's sandbox image.
    ru: >-
      Каждому поду, включая поды control plane, нужен sandbox из образа pause. Реестр, заданный в runtime по умолчанию, недоступен из этой сети
      (заблокирован, переехал или для runtime не настроен прокси). Параметр imageRepository в kubeadm не влияет на образ sandbox в runtime.
  - en: No new pods start on the node, including control plane pods. They stay in ContainerCreating.
    ru: На узле не запускаются новые поды, включая поды control plane. Они остаются в ContainerCreating.
  - en: >-
      The node has no pause image, and pulls in the last 30 minutes failed to connect to the registry. Logs show no sign
      that the node itself is offline.
    ru: >-
      На узле нет образа pause, а за последние 30 минут при его скачивании были ошибки соединения с реестром. Признаков
      отсутствия сети на самом узле в логах нет.
  - en: Check the configured sandbox image and try to pull it.
    ru: Проверьте, какой образ sandbox задан, и попробуйте его скачать.
  - en: >-
      Or use a sandbox image from a reachable registry (set sandbox_image in containerd 1.x, pinned_images.sandbox in
      2.x, or pause_image in CRI-O) and restart the runtime.
    ru: >-
      Либо укажите образ sandbox из доступного реестра (параметр sandbox_image в containerd 1.x, pinned_images.sandbox в
      2.x, pause_image в CRI-O) и перезапустите runtime.
  - en: 'If the node uses a proxy, set it in the runtime''s systemd unit too.'
    ru: 'Если узел использует прокси, задайте его и в systemd-юните runtime.'
  - en: >-
      On k3s and RKE2, copy the image archive to the agent/images directory. Alternatively, set the pause-image or
      system-default-registry option. Configure mirrors in registries.yaml.
    ru: >-
      В k3s и RKE2 скопируйте архив образов в каталог agent/images. Другой способ — задать параметр pause-image или
      system-default-registry. Зеркала настраиваются в registries.yaml.
  - en: kubelet service state
    ru: Состояние службы kubelet
  - en: No kubelet service on {node}
    ru: Нет службы kubelet на {node}
  - en: The kubelet on {node} is in a restart loop
    ru: kubelet на {node} постоянно перезапускается
  - en: The kubelet on {node} is {kubelet.unit-active}
    ru: kubelet на {node} в состоянии {kubelet.unit-active}
  - en: kubelet state is unknown
    ru: Состояние kubelet неизвестно
  - en: Sandbox image pull failed
    ru: Не удалось скачать образ sandbox
  - en: Sandbox image registry is not responding
    ru: Реестр с образом sandbox не отвечает
  - en: containerd socket response
    ru: Ответ сокета containerd
  - en: containerd socket connectivity
    ru: Доступность сокета containerd
  - en: containerd configuration syntax
    ru: Синтаксис конфигурации containerd
  - en: '/etc/containerd/config.toml is not valid TOML: {runtime.file-error}'
    ru: 'Некорректный TOML в /etc/containerd/config.toml: {runtime.file-error}'
  - en: No syntax errors found in config.toml
    ru: В config.toml не найдено синтаксических ошибок
  - en: No config.toml; containerd uses defaults
    ru: config.toml нет; containerd использует значения по умолчанию
  - en: No data on containerd configuration syntax
    ru: Нет данных о синтаксисе конфигурации containerd
  - en: containerd configuration version
    ru: Версия конфигурации containerd
  - en: >-
      config.toml is version {runtime.file-version}; containerd {runtime.version} supports up to version 2 and cannot
      start
    ru: >-
      config.toml имеет версию {runtime.file-version}; containerd {runtime.version} поддерживает версии не выше 2 и не
      запустится
  - en: config.toml is version {runtime.file-version}, which no containerd release supports
    ru: config.toml имеет версию {runtime.file-version}, которую не поддерживает ни один выпуск containerd
  - en: config.toml is version {runtime.file-version}
    ru: 'Версия config.toml: {runtime.file-version}'
  - en: No containerd configuration file
    ru: Файла конфигурации containerd нет
  - en: No data on containerd configuration version
    ru: Нет данных о версии конфигурации containerd
  - en: Runtime configuration files
    ru: Файлы конфигурации runtime
  - en: kubelet and runtime cgroup drivers
    ru: Драйверы cgroup у kubelet и runtime
  - en: config.toml sets SystemdCgroup but has no "version" line, so containerd 1.x would ignore the setting
    ru: 'В config.toml задан SystemdCgroup, но нет строки version: containerd 1.x проигнорирует параметр'
  - en: 'The kubelet uses the runtime''s cgroup driver: systemd'
    ru: 'kubelet использует драйвер cgroup, заданный в runtime: systemd'
  - en: The kubelet uses {kubelet.cgroup-driver}, but the runtime uses {runtime.cgroup-driver}
    ru: kubelet использует {kubelet.cgroup-driver}, а runtime — {runtime.cgroup-driver}
  - en: The kubelet and the runtime both use {kubelet.cgroup-driver}
    ru: kubelet и runtime используют {kubelet.cgroup-driver}
  - en: kubelet or runtime cgroup driver is unknown
    ru: Драйвер cgroup у kubelet или runtime неизвестен
  - en: Registry mirror settings
    ru: Настройки зеркал реестров
  - en: >-
      config_path is set together with registry.mirrors or registry.configs ({runtime.registry-mirror}): the containerd
      CRI plugin cannot load
    ru: >-
      config_path задан вместе с registry.mirrors или registry.configs ({runtime.registry-mirror}): плагин CRI в
      containerd не загрузится
  - en: Registry mirror settings do not conflict
    ru: Настройки зеркал реестров не конфликтуют
  - en: No data on registry mirror settings
    ru: Нет данных о настройках зеркал реестров
  - en: containerd snapshotter
    ru: Snapshotter в containerd
  - en: The configured containerd snapshotter {runtime.snapshotter} is in state {runtime.snapshotter-plugin}
    ru: 'Snapshotter {runtime.snapshotter}, заданный в containerd, находится в состоянии {runtime.snapshotter-plugin}'
  - en: The configured snapshotter is loaded, or the default is used
    ru: Заданный snapshotter загружен или используется стандартный
  - en: No data on the containerd snapshotter
    ru: Нет данных о snapshotter в containerd
  - en: Runtime cgroup driver
    ru: Драйвер cgroup в runtime
  - en: Effective containerd configuration
    ru: Действующая конфигурация containerd
  - en: Containers
    ru: Контейнеры
  - en: cgroup driver reported by the runtime (CRI)
    ru: Драйвер cgroup по данным runtime (CRI)
  - en: Runtime status (crictl info)
    ru: Состояние runtime (crictl info)
  - en: CRI-O cgroup settings
    ru: Настройки cgroup в CRI-O
  - en: CRI-O uses cgroupfs with conmon_cgroup "{runtime.crio-conmon-group}"; it must be "pod" for CRI-O to start
    ru: CRI-O использует cgroupfs с conmon_cgroup "{runtime.crio-conmon-group}"; для запуска CRI-O нужно значение "pod"
  - en: conmon_cgroup is compatible with the CRI-O cgroup driver
    ru: conmon_cgroup совместим с драйвером cgroup CRI-O
  - en: CRI-O is not used
    ru: CRI-O не используется
  - en: No data on CRI-O cgroup settings
    ru: Нет данных о настройках cgroup в CRI-O
  - en: Effective CRI-O configuration
    ru: Действующая конфигурация CRI-O
  - en: containerd container list
    ru: Список контейнеров containerd
  - en: Non-default containerd settings
    ru: Нестандартные настройки containerd
  - en: Docker storage driver
    ru: Драйвер хранилища Docker
  - en: Docker storage driver {runtime.docker-storage} is discontinued or very slow; use overlay2
    ru: Драйвер хранилища Docker {runtime.docker-storage} снят с поддержки или очень медленный; используйте overlay2
  - en: Docker storage driver is {runtime.docker-storage}
    ru: 'Драйвер хранилища Docker: {runtime.docker-storage}'
  - en: Docker is not used
    ru: Docker не используется
  - en: No data on the Docker storage driver
    ru: Нет данных о драйвере хранилища Docker
  - en: Docker information
    ru: Сведения о Docker
  - en: Container exit statuses
    ru: Статусы завершения контейнеров
  - en: runc options in containerd
    ru: Параметры runc в containerd
  - en: containerd ignores misplaced runc options in config.toml, possibly including SystemdCgroup
    ru: containerd игнорирует параметры runc в неверной секции config.toml; среди них может быть SystemdCgroup
  - en: containerd is not ignoring any runc options
    ru: containerd учитывает все параметры runc
  - en: Docker image store
    ru: Хранилище образов Docker
  - en: 'Docker image store is corrupted: stop Docker, rename /var/lib/docker, and pull the images again'
    ru: 'Хранилище образов Docker повреждено: остановите Docker, переименуйте /var/lib/docker и скачайте образы заново'
  - en: No Docker image store corruption detected
    ru: Повреждений хранилища образов Docker не обнаружено
  - en: Runtime restarts
    ru: Перезапуски runtime
  - en: The runtime exited unexpectedly and restarted at least 5 times in the last 20 minutes
    ru: Runtime неожиданно завершался и перезапускался не менее 5 раз за последние 20 минут
  - en: No frequent runtime restarts
    ru: Частых перезапусков runtime нет
  - en: Sandbox image
    ru: Образ sandbox
  - en: The sandbox image is on the node, with no recent errors
    ru: Образ sandbox есть на узле, недавних ошибок нет
  - en: The sandbox image is on the node
    ru: Образ sandbox есть на узле
  - en: The sandbox image {seen.image} cannot be pulled
    ru: Не удаётся скачать образ sandbox {seen.image}
  - en: No sandbox image found on the node, and no related errors
    ru: Образ sandbox на узле не найден, связанных с ним ошибок нет
  - en: Images on the node
    ru: Образы на узле
  - en: Runtime log
    ru: Лог runtime
  - en: Known runc bugs
    ru: Известные ошибки runc
  - en: runc 1.0.0-rc93 may hang when starting a container; fixed in 1.0.0-rc94
    ru: runc 1.0.0-rc93 может зависать при запуске контейнера; исправлено в 1.0.0-rc94
  - en: runc {runtime.runc-version} rejects relative mount destinations; fixed in 1.0.0
    ru: runc {runtime.runc-version} отклоняет относительные пути монтирования; исправлено в 1.0.0
  - en: 'runc 1.1.3 breaks container terminal access after systemctl daemon-reload; fixed in 1.1.4'
    ru: 'С runc 1.1.3 контейнеры теряют доступ к терминалу после systemctl daemon-reload; исправлено в 1.1.4'
  - en: >-
      runc {runtime.runc-version} conflicts with the AppArmor profile of this node's LXC container; fixed in Incus 6.19
      and Proxmox 9.1
    ru: >-
      runc {runtime.runc-version} конфликтует с профилем AppArmor контейнера LXC, в котором работает узел; исправлено в
      Incus 6.19 и Proxmox 9.1
  - en: No known runc bugs
    ru: Известных ошибок runc нет
  - en: runc kernel compatibility
    ru: Совместимость runc с ядром
  - en: runc {runtime.runc-version} does not support cgroup v2; 1.0.0-rc93 or later is required
    ru: runc {runtime.runc-version} не поддерживает cgroup v2; нужна версия 1.0.0-rc93 или новее
  - en: runc {runtime.runc-version} requires a cgroup file that was removed in kernel 6.1; fixed in runc 1.1.10
    ru: Для runc {runtime.runc-version} нужен файл cgroup, удалённый в ядре 6.1; исправлено в runc 1.1.10
  - en: No known incompatibility between runc and the kernel
    ru: Известных несовместимостей runc с ядром нет
  - en: crun compatibility
    ru: Совместимость crun
  - en: crun {runtime.crun-version} rejects newer OCI spec versions; fixed in 1.14.3
    ru: crun {runtime.crun-version} отклоняет новые версии спецификации OCI; исправлено в 1.14.3
  - en: No known crun incompatibilities
    ru: Известных несовместимостей crun нет
  - en: Known kubelet bugs
    ru: Известные ошибки kubelet
  - en: kubelet {kubelet.version} keeps using a closed connection; fixed in 1.19
    ru: kubelet {kubelet.version} продолжает использовать закрытое соединение; исправлено в 1.19
  - en: No known kubelet bugs
    ru: Известных ошибок kubelet нет
  - en: Known kernel bugs
    ru: Известные ошибки ядра
  - en: Kernel {host.kernel} lacks the ip6tables MARK target; fixed in 6.6.59
    ru: В ядре {host.kernel} нет действия MARK для ip6tables; исправлено в 6.6.59
  - en: Kernel {host.kernel} lacks the ip6tables MARK target; fixed in 6.11.6
    ru: В ядре {host.kernel} нет действия MARK для ip6tables; исправлено в 6.11.6
  - en: Ubuntu kernel {host.kernel} lacks the ip6tables MARK target; 6.8.0-55 is not affected
    ru: В ядре Ubuntu {host.kernel} нет действия MARK для ip6tables; версия 6.8.0-55 не затронута
  - en: Ubuntu kernel {host.kernel} lacks the ip6tables MARK target; 5.15.0-126 is not affected
    ru: В ядре Ubuntu {host.kernel} нет действия MARK для ip6tables; версия 5.15.0-126 не затронута
  - en: Kernel {host.kernel} lacks the ip6tables MARK target; 5.15.167 is not affected
    ru: В ядре {host.kernel} нет действия MARK для ip6tables; версия 5.15.167 не затронута
  - en: No known kernel bugs
    ru: Известных ошибок ядра нет
  - en: Container log files
    ru: Файлы логов контейнеров
  - en: containerd CRI plugin
    ru: Плагин CRI в containerd
  - en: The containerd CRI plugin failed to load
    ru: Плагин CRI в containerd не загрузился
  - en: containerd is running with the CRI plugin disabled
    ru: containerd работает с отключённым плагином CRI
  - en: containerd is running without the CRI plugin
    ru: containerd работает без плагина CRI
  - en: The CRI plugin is loaded
    ru: Плагин CRI загружен
  - en: CRI plugin status is unknown
    ru: Состояние плагина CRI неизвестно
  - en: Required containerd plugins
    ru: Обязательные плагины containerd
  - en: containerd plugin {subject} failed to load
    ru: Плагин containerd {subject} не загрузился
  - en: Required containerd plugins are loaded
    ru: Обязательные плагины containerd загружены
  - en: No data on required containerd plugins
    ru: Нет данных об обязательных плагинах containerd
  - en: containerd plugins
    ru: Плагины containerd
  - en: Pod sandbox restarts
    ru: Перезапуски sandbox подов
  - en: 'Pods keep restarting: {runtime.churning-pods}'
    ru: 'Поды постоянно перезапускаются: {runtime.churning-pods}'
  - en: 'A pod restarted repeatedly: {runtime.churning-pods}'
    ru: 'Под неоднократно перезапускался: {runtime.churning-pods}'
  - en: No pods are restarting repeatedly
    ru: Постоянно перезапускающихся подов нет
  - en: Pod restart counts are unknown
    ru: Число перезапусков подов неизвестно
  - en: Sandbox cleanup
    ru: Очистка sandbox
  - en: '{runtime.notready-sandboxes} stopped pod sandboxes remain; listing them slows down the kubelet'
    ru: Накопились остановленные sandbox ({runtime.notready-sandboxes}); получение их списка замедляет kubelet
  - en: 'Sandboxes awaiting cleanup: {runtime.notready-sandboxes}'
    ru: 'Число sandbox, ожидающих очистки: {runtime.notready-sandboxes}'
  - en: No data on sandbox cleanup
    ru: Нет данных об очистке sandbox
  - en: Pod sandboxes
    ru: Список sandbox подов
  - en: Runtime socket file type
    ru: Тип файла сокета runtime
  - en: >-
      {subject} is a file or directory, not a socket (a container mount can cause this): the runtime cannot listen on it
    ru: >-
      {subject} — файл или каталог, а не сокет (мог появиться при монтировании в контейнер): runtime не может открыть
      сокет
  - en: The runtime socket path is not blocked by a regular file or directory
    ru: На месте сокета runtime нет обычного файла или каталога
  - en: No data on runtime socket file type
    ru: Нет данных о типе файла сокета runtime
  - en: Runtime sockets
    ru: Сокеты runtime
  - en: Runtime systemd status
    ru: Состояние runtime в systemd
  - en: containerd deprecations
    ru: Устаревшие функции containerd
  - en: >-
      containerd uses a deprecated feature that a later release removes: {runtime.deprecation} (see ctr deprecations
      list)
    ru: >-
      Используется устаревшая функция, удалённая в более новой версии containerd: {runtime.deprecation} (см. ctr
      deprecations list)
  - en: No deprecated containerd features are in use
    ru: Устаревшие функции containerd не используются
  - en: No data on deprecated containerd features
    ru: Нет данных об устаревших функциях containerd
  - en: Runtime handler binaries
    ru: Бинарные файлы для runtime handler
  - en: '{subject} is configured in containerd but missing: pods with that RuntimeClass cannot start'
    ru: '{subject} указан в конфигурации containerd, но отсутствует: поды с этим RuntimeClass не запустятся'
  - en: No runtime handler binaries are missing
    ru: Бинарные файлы всех runtime handler на месте
  - en: No data on runtime handler binaries
    ru: Нет данных о бинарных файлах для runtime handler
  - en: dockershim leftovers
    ru: Файлы, оставшиеся от dockershim
  - en: '{runtime.left-over} is left over from a kubelet older than 1.24: crictl and kubeadm may try to use it first'
    ru: '{runtime.left-over} остался от kubelet версии ниже 1.24: crictl и kubeadm могут сначала обратиться к нему'
  - en: No conflicting dockershim leftovers
    ru: От dockershim не осталось файлов, мешающих работе
  - en: No data on dockershim leftovers
    ru: Нет данных о файлах, оставшихся от dockershim
  - en: Registry hosts.toml files
    ru: Файлы hosts.toml реестров
  - en: hosts.toml for {subject} has a host without https:// or http://, so containerd uses HTTPS
    ru: 'В hosts.toml для {subject} указан host без https:// или http://: containerd использует HTTPS'
  - en: hosts.toml for {subject} has no "server" or "host" entry
    ru: В hosts.toml для {subject} нет ни параметра server, ни секции host
  - en: No invalid hosts.toml files
    ru: Некорректных файлов hosts.toml нет
  - en: No data on registry hosts.toml files
    ru: Нет данных о файлах hosts.toml для реестров
  - en: 'Deprecated runtime features, runtime handler binaries and registry mirrors'
    ru: 'Устаревшие функции runtime, файлы runtime handler и зеркала реестров'
  - en: Runtime unit and drop-ins
    ru: Юнит и drop-in-файлы runtime
  - en: Docker CRI adapter
    ru: Адаптер CRI для Docker
  - en: 'Docker is the only runtime and cri-dockerd is not installed: kubelet 1.24 and later cannot use Docker directly'
    ru: 'Docker — единственный runtime, а cri-dockerd не установлен: kubelet 1.24 и новее не работает с Docker напрямую'
  - en: cri-dockerd is installed or not needed
    ru: cri-dockerd установлен или не требуется
  - en: No data on the Docker CRI adapter
    ru: Нет данных об адаптере CRI для Docker
  - en: Runtime autostart
    ru: Автозапуск runtime
  - en: '{runtime.name} is masked and cannot be started'
    ru: '{runtime.name} замаскирован (masked), запуск невозможен'
  - en: '{runtime.name} is running but not enabled at boot: the node will stay down after a reboot'
    ru: '{runtime.name} работает, но автозапуск отключён: после перезагрузки узел не вернётся в работу'
  - en: The runtime unit is {runtime.unit-enabled}
    ru: 'Автозапуск юнита runtime: {runtime.unit-enabled}'
  - en: No data on whether the runtime starts at boot
    ru: Нет данных об автозапуске runtime
  - en: Runtime service state
    ru: Состояние службы runtime
  - en: '{runtime.name} is running and responding'
    ru: '{runtime.name} работает и отвечает'
  - en: '{runtime.name} on {node} repeatedly fails to start'
    ru: '{runtime.name} на {node} постоянно падает при запуске'
  - en: '{runtime.name} on {node} is {runtime.unit-active}'
    ru: '{runtime.name} на {node} в состоянии {runtime.unit-active}'
  - en: '{runtime.name} is running'
    ru: '{runtime.name} работает'
  - en: No container runtime is installed on {node}
    ru: 'Runtime контейнеров на {node} не установлен'
  - en: Runtime state is unknown
    ru: Состояние runtime неизвестно
  - en: Active runtimes
    ru: Активные runtime
  - en: 'CRI-O is running alongside {subject}: neither sees the other''s pods, and kubeadm requires you to choose one'
    ru: 'CRI-O работает одновременно с {subject}: они не видят поды друг друга, а kubeadm требует выбрать один runtime'
  - en: Only one runtime is in use, or Docker runs on top of containerd
    ru: Используется только один runtime либо Docker работает поверх containerd
  - en: No data on active runtimes
    ru: Нет данных о запущенных runtime
  - en: Runtime socket path
    ru: Путь к сокету runtime
  - en: '{runtime.name} is running, but its socket is not at the path the kubelet expects'
    ru: '{runtime.name} работает, но его сокета нет по пути, который ожидает kubelet'
  - en: No runtime socket path mismatch detected
    ru: Расхождений в пути к сокету runtime не обнаружено
  - en: No data on the runtime socket path
    ru: Нет данных о пути к сокету runtime
  - en: Container runtime
    ru: Runtime контейнеров
  - en: Container runtime services
    ru: Службы runtime
  - en: CRI version compatibility
    ru: Совместимость версий CRI
  - en: containerd {runtime.version} does not support CRI v1, required by kubelet 1.26 and later
    ru: containerd {runtime.version} не поддерживает CRI v1, который требуется для kubelet 1.26 и новее
  - en: containerd {runtime.version}
    ru: containerd {runtime.version}
  - en: Runtime version is {runtime.version}
    ru: 'Версия runtime: {runtime.version}'
  - en: No data on CRI version compatibility
    ru: Нет данных о совместимости версий CRI
  - en: runc cgroup support
    ru: Поддержка cgroup в runc
  - en: runc {runtime.runc-version} is too old for cgroup v2
    ru: Версия runc {runtime.runc-version} слишком старая для cgroup v2
  - en: runc {runtime.runc-version}
    ru: runc {runtime.runc-version}
  - en: No data on runc cgroup support
    ru: Нет данных о поддержке cgroup в runc
  - en: Runtime versions
    ru: Версии runtime
  - en: Switch containerd to the systemd cgroup driver
    ru: Переключить containerd на cgroup-драйвер systemd
  - en: Set SystemdCgroup = true for runc in the containerd configuration.
    ru: Задайте SystemdCgroup = true для runc в конфигурации containerd.
  - en: Restart containerd.
    ru: Перезапустите containerd.
  - en: containerd and the kubelet are running and responding
    ru: containerd и kubelet работают и отвечают
  - en: containerd skips plugins for filesystems and services that the node does not use
    ru: containerd пропускает плагины для файловых систем и служб, которые не используются на узле
  - en: containerd logs this message whenever a container exits
    ru: containerd пишет это сообщение в лог при каждом завершении контейнера
  - en: crictl has no runtime socket configured and tries the defaults
    ru: Сокет runtime не задан, поэтому crictl перебирает стандартные сокеты
  - en: containerd stopped watching the CNI directory
    ru: containerd перестал отслеживать каталог CNI
  - en: Runtime found no valid CNI configuration
    ru: Runtime не нашёл корректной конфигурации CNI
  - en: kubeadm cannot pull an image
    ru: kubeadm не может скачать образ
  - en: containerd failed to load the CRI plugin
    ru: containerd не смог загрузить плагин CRI
  - en: CRI-O is 1.26 or newer and supports only CRI v1
    ru: CRI-O версии 1.26 или новее, поддерживается только CRI v1
  - en: Docker image store is corrupted
    ru: Хранилище образов Docker повреждено
  - en: containerd ignores a misplaced SystemdCgroup
    ru: containerd игнорирует SystemdCgroup в неверной секции
  - en: Runtime serves neither CRI v1 nor v1alpha2 (the client falls back to v1alpha2 only after v1 fails)
    ru: 'Runtime не принимает запросы ни по CRI v1, ни по v1alpha2 (клиент переходит на v1alpha2 только после ошибки v1)'
  - en: Runtime is not responding on its socket
    ru: Runtime не отвечает через сокет
  - en: The runtime (not containerd) does not support the CRI version that the client requests
    ru: Runtime (не containerd) не поддерживает версию CRI, которую запрашивает клиент
  - en: In-cluster registry is not responding
    ru: Реестр внутри кластера не отвечает
  - en: systemd restarts the runtime after an unexpected exit
    ru: systemd перезапускает runtime после неожиданного завершения
  - en: Node has no network access to the sandbox image registry
    ru: У узла нет сетевого доступа к реестру с образом sandbox
  - en: Nothing is listening on the runtime socket
    ru: Ни один процесс не слушает сокет runtime
  - en: systemd started the container runtime
    ru: systemd запустил runtime
  - en: 'Containers depend on the node''s disk, memory and kernel.'
    ru: 'Работа контейнеров зависит от диска, памяти и ядра ОС узла.'
  - en: In-cluster registry hosts the images it depends on
    ru: Реестр внутри кластера хранит образы, от которых сам зависит
  - en: >-
      This is a real circular dependency. {node} must pull a system image from {seen.registry}, a Service in the same
      cluster. The registry is available only while the cluster is up, and the cluster needs that image to start. This
      worked as long as every node had the images cached.
    ru: >-
      Это настоящая циклическая зависимость. {node} должен скачать системный образ из {seen.registry} — Service в этом
      же кластере. Реестр доступен, только пока работает кластер, а кластеру для запуска нужен этот образ. Всё работало,
      пока образы были в кеше каждого узла.
  - en: 'Real dependency: the image is pulled from a registry in the same cluster. Break the cycle here'
    ru: 'Настоящая зависимость: образ скачивается из реестра в этом же кластере. Разорвите цикл здесь'
  - en: >-
      Load the image on the node manually (ctr -n k8s.io images import, or pull it from an external registry and tag it)
      and wait for the registry to start. Host the control plane, pod network and registry images outside the cluster.
    ru: >-
      Загрузите образ на узел вручную (ctr -n k8s.io images import либо скачайте из внешнего реестра и задайте тег) и
      дождитесь запуска реестра. Храните образы control plane, сети подов и самого реестра вне кластера.
  - en: 'which container or image has corrupted metadata, and whether the disk is full'
    ru: у какого контейнера или образа повреждены метаданные и не заполнен ли диск
  - en: Runtime metadata for containers or images is inconsistent
    ru: В runtime повреждены метаданные контейнеров или образов
  - en: 'pivot_root fails, usually because the node runs from an initramfs or a chroot'
    ru: 'pivot_root не работает: обычно узел запущен из initramfs или chroot'
  - en: 'Boot with switch_root to a disk or tmpfs.'
    ru: 'Загружайте узел со switch_root на диск или tmpfs.'
  - en: 'The kernel keyring quota (kernel.keys.maxkeys) is exhausted'
    ru: 'Квота ключей ядра (kernel.keys.maxkeys) исчерпана'
  - en: 'Raise kernel.keys.maxkeys and kernel.keys.maxbytes on the host.'
    ru: 'Увеличьте kernel.keys.maxkeys и kernel.keys.maxbytes на хосте.'
  - en: 'The RuntimeClass handler {object} is not configured in the container runtime'
    ru: 'Обработчик RuntimeClass {object} не настроен в среде выполнения'
  - en: 'Add the handler to the runtime configuration, or schedule the pod on a node that has it.'
    ru: 'Добавьте обработчик в конфигурацию среды выполнения или запустите под на узле, где он есть.'
  - en: 'Too many dead containers or sandboxes: their list exceeds the gRPC message limit'
    ru: 'Слишком много завершенных контейнеров или песочниц: список превышает лимит сообщения gRPC'
  - en: 'Remove exited containers and stopped sandboxes with crictl.'
    ru: 'Удалите завершенные контейнеры и остановленные песочницы через crictl.'
  - en: 'The Docker option {object} is set both in daemon.json and as a flag'
    ru: 'Параметр Docker {object} задан и в daemon.json, и флагом'
  - en: 'Remove it from either the unit or daemon.json.'
    ru: 'Удалите его из юнита или из daemon.json.'
  - en: 'The loaded NVIDIA driver and its libraries have different versions'
    ru: 'Версии загруженного драйвера NVIDIA и его библиотек различаются'
  - en: 'Drain and reboot the node to load the updated driver.'
    ru: 'Освободите и перезагрузите узел, чтобы загрузить обновленный драйвер.'
  - en: containerd uses cgroupfs, which overrides the kubelet's systemd setting when the kubelet starts
    ru: containerd использует cgroupfs, и при запуске kubelet этот драйвер заменяет заданный в его настройках systemd
  - en: 'containerd on {node} is suspended (process state {runtime.process-state}) and does not respond'
    ru: 'containerd на {node} приостановлен (состояние процесса {runtime.process-state}) и не отвечает'
  - en: 'containerd on {node} exits at startup: line {runtime.file-error-line} of {subject} is not valid TOML'
    ru: 'containerd на {node} завершается при запуске: ошибка TOML в строке {runtime.file-error-line} файла {subject}'
  - en: 'Comment out the invalid registry settings in lines {runtime.invalid-tables-from}-{runtime.invalid-tables-to} of {path.runtime-settings}'
    ru: 'Закомментировать неверные настройки реестра в строках {runtime.invalid-tables-from}-{runtime.invalid-tables-to} файла {path.runtime-settings}'
  - en: 'Comment out lines {with.from} to {with.to}, once containerd accepts the file without them.'
    ru: 'Закомментировать строки с {with.from} по {with.to}, если containerd принимает файл без них.'
  - en: 'Node does not trust the CA of an image registry'
    ru: 'Узел не доверяет CA реестра образов'
  - en: '{node} cannot pull from the registry {runtime.untrusted-registry}: it does not trust the CA of its certificate'
    ru: '{node} не может загрузить образы из реестра {runtime.untrusted-registry}: нет доверия к CA его сертификата'
  - en: 'containerd verifies a registry with the CAs of the node, not those of the cluster or the pod. A private CA must be installed on every node. The same error appears if the registry omits an intermediate certificate.'
    ru: 'containerd проверяет реестр по CA узла, а не кластера или пода. Частный CA нужно установить на каждом узле. Та же ошибка возникает, если реестр не отдаёт промежуточный сертификат.'
  - en: 'Pods with images from this registry stay in ErrImagePull or ImagePullBackOff on the node.'
    ru: 'Поды с образами из этого реестра остаются на узле в ErrImagePull или ImagePullBackOff.'
  - en: 'containerd logged an unknown authority for a registry in the last 10 minutes, and a new connection from the node fails in the same way.'
    ru: 'За последние 10 минут containerd сообщал о неизвестном CA реестра, и новое соединение с узла завершается той же ошибкой.'
  - en: 'Check who issued the certificate, and that this is a registry that your cluster should use.'
    ru: 'Проверьте, кто выпустил сертификат и должен ли ваш кластер использовать этот реестр.'
  - en: 'Get the CA certificate from the registry''s administrator, and save it as ca.crt in /etc/containerd/certs.d/{runtime.untrusted-registry}. containerd reads it if config_path is /etc/containerd/certs.d. Do not turn off verification.'
    ru: 'Получите сертификат CA у администратора реестра и сохраните его как ca.crt в /etc/containerd/certs.d/{runtime.untrusted-registry}. containerd читает его, если config_path равен /etc/containerd/certs.d. Не отключайте проверку.'
  - en: 'TLS connection to the registries that containerd rejects'
    ru: 'TLS-соединение с реестрами, которые отклоняет containerd'
  - en: 'containerd does not trust the certificate of a registry'
    ru: 'containerd не доверяет сертификату реестра'
  - en: 'Trust your CA for the registry {runtime.untrusted-registry} only'
    ru: 'Доверять вашему CA только для реестра {runtime.untrusted-registry}'
  - en: 'containerd and the kubelet restart, and waiting pods pull their images again. Containers keep running.'
    ru: 'containerd и kubelet перезапустятся, ожидающие поды снова загрузят образы. Контейнеры продолжат работать.'
  - en: 'Which PEM file has the CA certificate of {runtime.untrusted-registry}? Cancel if you do not know this registry.'
    ru: 'В каком PEM-файле находится сертификат CA реестра {runtime.untrusted-registry}? Отмените, если этот реестр вам не знаком.'
  - en: 'Save the CA certificate for {runtime.untrusted-registry}.'
    ru: 'Сохранить сертификат CA для {runtime.untrusted-registry}.'
  - en: 'Make containerd read /etc/containerd/certs.d.'
    ru: 'Указать containerd каталог /etc/containerd/certs.d.'
  - en: 'Check that the CA verifies the registry, and restart containerd.'
    ru: 'Проверить, что CA подтверждает реестр, и перезапустить containerd.'
  - en: 'the CA verifies {runtime.untrusted-registry}, and containerd no longer rejects it'
    ru: 'CA подтверждает {runtime.untrusted-registry}, и containerd больше не отклоняет его'
  - en: 'No container can start or stop on {node}.'
    ru: 'На {node} невозможно запустить или остановить контейнер.'
  - en: 'Pods keep restarting at the same moment: {runtime.renewed-pods}'
    ru: 'Поды раз за разом перезапускаются одновременно: {runtime.renewed-pods}'
  - en: 'containerd and the kubelet restart; containers keep running.'
    ru: 'containerd и kubelet перезапускаются; контейнеры продолжают работать.'
  - en: containerd derives the shim from runtime_type. A partial runtimes section, such as one that only sets SystemdCgroup, can replace the default section and leave the type empty.
    ru: containerd определяет shim по runtime_type. Неполная секция runtimes, например только с SystemdCgroup, может заменить секцию по умолчанию и оставить тип пустым.
  - en: A runtime in the containerd configuration has no valid runtime_type
    ru: У среды выполнения в конфигурации containerd нет корректного runtime_type
  - en: Find the runtime whose type is empty or misspelled.
    ru: Найдите среду выполнения с пустым или ошибочным типом.
  - en: Back up the configuration, set runtime_type to io.containerd.runc.v2 or to the shim of that runtime, and restart containerd.
    ru: Сохраните копию конфигурации, задайте в runtime_type значение io.containerd.runc.v2 или shim этой среды выполнения и перезапустите containerd.
  - en: Containers keep running, but the node cannot start or stop pods during the restart. Do one node at a time.
    ru: Контейнеры продолжают работать, но во время перезапуска узел не может запускать и останавливать поды. Обрабатывайте узлы по одному.
  - en: containerd 2.0 removed both v1 shims. A configuration kept from 1.x still names one of them, and reinstalling runc does not help.
    ru: В containerd 2.0 удалены оба shim версии v1. Конфигурация, оставшаяся от 1.x, по-прежнему указывает один из них, и переустановка runc не поможет.
  - en: The runtime type {object} is still in use, but containerd 2 has no shim for it
    ru: Тип среды выполнения {object} всё ещё используется, но в containerd 2 для него нет shim
  - en: Check the containerd version and the runtime types.
    ru: Проверьте версию containerd и типы сред выполнения.
  - en: Drain the node, back up the configuration, set runtime_type to io.containerd.runc.v2, and restart containerd.
    ru: Освободите узел (drain), сохраните копию конфигурации, задайте в runtime_type значение io.containerd.runc.v2 и перезапустите containerd.
  - en: Draining evicts the pods on the node. Do one node at a time.
    ru: При освобождении узла его поды вытесняются. Обрабатывайте узлы по одному.
  - en: containerd only logs the error and then contacts the registry directly. The mirrors and TLS settings in the file have no effect.
    ru: containerd лишь пишет ошибку в лог и обращается к реестру напрямую. Зеркала и настройки TLS из файла не действуют.
  - en: containerd cannot parse a hosts.toml file and ignores its registry settings
    ru: containerd не может разобрать файл hosts.toml и игнорирует его настройки реестра
  - en: Review the registry hosts that containerd uses.
    ru: Проверьте, какие хосты реестров использует containerd.
  - en: Back up the file and correct it. Each mirror needs a [host."URL"] table.
    ru: Сохраните копию файла и исправьте его. Для каждого зеркала нужна таблица [host."URL"].
  - en: The change applies to the next image pull on this node, without a restart.
    ru: Изменение действует со следующей загрузки образа на этом узле, без перезапуска.
  - en: containerd loads the CA files of a registry before it connects. One unusable file fails every pull from that registry.
    ru: containerd загружает файлы CA реестра до подключения. Из-за одного непригодного файла не удаётся ни одна загрузка из этого реестра.
  - en: The registry CA file {object} is missing, unreadable or not PEM
    ru: Файл CA реестра {object} отсутствует, недоступен для чтения или не в формате PEM
  - en: Check that the file exists and holds a certificate.
    ru: Убедитесь, что файл существует и содержит сертификат.
  - en: Install the CA certificate in PEM format at that path, or correct ca in hosts.toml.
    ru: Поместите сертификат CA в формате PEM по этому пути или исправьте ca в hosts.toml.
  - en: containerd turns a tag into a digest only through hosts that have resolve. Without one, it reports "not found" and never contacts the registry.
    ru: containerd преобразует тег в дайджест только через хосты с resolve. Если таких нет, он сообщает "not found", не обращаясь к реестру.
  - en: No host in hosts.toml has the resolve capability for this registry
    ru: Ни у одного хоста этого реестра в hosts.toml нет возможности resolve
  - en: Add resolve to the capabilities of a host that you trust.
    ru: Добавьте resolve в capabilities хоста, которому вы доверяете.
  - en: That host decides which image a tag refers to.
    ru: Этот хост будет определять, на какой образ указывает тег.
  - en: The request reaches a website, a proxy page or the web interface of a registry. The final "not found" does not mean that the tag is missing.
    ru: Запрос попадает на сайт, страницу прокси или веб-интерфейс реестра. Завершающее "not found" не означает, что тега нет.
  - en: The registry address returns a web page instead of an image manifest
    ru: По адресу реестра возвращается веб-страница вместо манифеста образа
  - en: Request the API root of the registry and of each mirror. A registry does not respond with HTML.
    ru: Запросите корень API реестра и каждого зеркала. Реестр не отвечает HTML-страницей.
  - en: Correct the server or mirror URL, including its project path, or the image name.
    ru: Исправьте URL сервера или зеркала, включая путь проекта, либо имя образа.
  - en: A pull is canceled when it reads nothing for image_pull_progress_timeout. The registry, a mirror that is still filling its cache, a proxy or the network stalled.
    ru: Загрузка отменяется, если за image_pull_progress_timeout ничего не прочитано. Завис реестр, зеркало, которое ещё заполняет кеш, прокси или сеть.
  - en: containerd canceled the pull of {object} because no data arrived
    ru: containerd отменил загрузку {object}, потому что данные не поступали
  - en: Check the timeout, and look for errors in the log of the registry or mirror.
    ru: Проверьте таймаут и поищите ошибки в логе реестра или зеркала.
  - en: If the source is only slow to respond, raise image_pull_progress_timeout and restart containerd.
    ru: Если источник просто медленно отвечает, увеличьте image_pull_progress_timeout и перезапустите containerd.
  - en: containerd verifies each blob before it stores it. The registry, a mirror or a proxy sent other or truncated content, or the data was damaged on the node.
    ru: containerd проверяет каждый блоб перед сохранением. Реестр, зеркало или прокси передали другие или обрезанные данные, либо данные повреждены на узле.
  - en: Downloaded image data does not match the digest or size in the manifest
    ru: Загруженные данные образа не совпадают с дайджестом или размером в манифесте
  - en: Check this node for a full disk and for disk errors.
    ru: Проверьте, не заполнен ли диск узла и нет ли дисковых ошибок.
  - en: Pull the image on another node. If that fails too, bypass the mirror or proxy, or push the image again.
    ru: Загрузите образ на другом узле. Если и там ошибка, обойдите зеркало или прокси либо заново отправьте образ в реестр.
  - en: If the pull succeeds, the image is stored on the node.
    ru: Если загрузка удастся, образ сохранится на узле.
  - en: A runtime that is rootless or runs in an unprivileged container can assign only mapped user and group IDs. The layer uses another ID and cannot be unpacked.
    ru: Среда выполнения без root или в непривилегированном контейнере может назначать только отображённые ID пользователей и групп. Слой использует другой ID и не распаковывается.
  - en: A file in the image has an owner outside the ID range of the user namespace
    ru: Владелец файла в образе находится вне диапазона ID пользовательского пространства имён
  - en: Compare the IDs in the error with the mapped ranges.
    ru: Сравните ID из ошибки с отображёнными диапазонами.
  - en: Rebuild the image with owners below 65536, or widen the ranges in /etc/subuid and /etc/subgid on the host.
    ru: Пересоберите образ с ID владельцев меньше 65536 или расширьте диапазоны в /etc/subuid и /etc/subgid на хосте.
  - en: New ranges require a restart of the runtime and must not overlap those of other users.
    ru: Новые диапазоны требуют перезапуска среды выполнения и не должны пересекаться с диапазонами других пользователей.
  - en: ctr 2.0 and the CRI plugin of containerd 2.1 use the transfer service, which unpacks only for the pairs in unpack_config. Another snapshotter or --all-platforms can match none of them.
    ru: ctr 2.0 и плагин CRI в containerd 2.1 используют службу transfer, которая распаковывает образы только для пар из unpack_config. Другой snapshotter или --all-platforms могут не совпасть ни с одной из них.
  - en: The containerd transfer service cannot unpack for this platform and snapshotter
    ru: Служба transfer в containerd не может распаковать образ для этой платформы и snapshotter
  - en: Compare the snapshotter with the unpack configuration.
    ru: Сравните snapshotter с настройками распаковки.
  - en: With ctr, add --local. For pods, add the pair to unpack_config or set use_local_image_pull = true, and restart containerd.
    ru: Для ctr добавьте --local. Для подов добавьте пару в unpack_config или задайте use_local_image_pull = true и перезапустите containerd.
  - en: The runtime looks up devices in the files in /etc/cdi and /var/run/cdi. The file was never generated, is out of date, or was lost in a reboot.
    ru: Среда выполнения ищет устройства в файлах из /etc/cdi и /var/run/cdi. Файл не был создан, устарел или пропал при перезагрузке.
  - en: No valid CDI specification on the node describes the device {object}
    ru: Ни одна корректная спецификация CDI на узле не описывает устройство {object}
  - en: List the specifications and the directories that containerd reads.
    ru: Выведите спецификации и каталоги, которые читает containerd.
  - en: Restart the device plugin or toolkit pod on the node, or generate the specification with the tool of the vendor.
    ru: Перезапустите под плагина устройств или toolkit на узле либо создайте спецификацию утилитой производителя.
  - en: New pods cannot get the device until the plugin is back.
    ru: Пока плагин не запустится, новые поды не смогут получить устройство.
  - en: containerd converts an older configuration format in memory at each start
    ru: containerd при каждом запуске преобразует старый формат конфигурации в памяти
  - en: The deprecated containerd setting still works; replace it before the release that removes it
    ru: Устаревшая настройка containerd пока работает; замените её до выпуска, в котором она будет удалена
  - en: etcd has restarted many times in its first hour
    ru: etcd много раз перезапускался за первый час
  - en: kube-proxy has restarted more than once, most recently within ten minutes
    ru: kube-proxy перезапускался несколько раз, последний раз менее десяти минут назад
  - en: containerd has no config.toml, so SystemdCgroup has its default, false
    ru: У containerd нет config.toml, поэтому SystemdCgroup имеет значение по умолчанию false
  - en: 'If the registry has a hosts.toml or is a mirror, set ca to that file in its host table there. If config.toml has the mirrors, set ca_file in the registry''s tls table. In the system store, every program on the node would trust the CA for any server.'
    ru: 'Если у реестра есть hosts.toml или он служит зеркалом, укажите там этот файл в ca в его таблице host. Если зеркала заданы в config.toml, задайте ca_file в таблице tls реестра. В системном хранилище этому CA доверяли бы все программы узла для любого сервера.'
  - en: 'Images are pulled without the mirrors or credentials in the lines that are commented out; correct those lines and enable them again.'
    ru: 'Образы скачиваются без зеркал и учётных данных из закомментированных строк; исправьте эти строки и включите их снова.'
  - en: 'containerd starts, and the kubelet restarts.'
    ru: 'containerd запустится, kubelet перезапустится.'
  - en: 'CRI-O and the kubelet restart; containers keep running.'
    ru: 'CRI-O и kubelet перезапустятся; контейнеры продолжат работать.'
