language: ru
texts:
  - en: 'Use a larger pod CIDR, or raise --node-cidr-mask-size.'
    ru: 'Увеличьте CIDR подов или значение --node-cidr-mask-size.'
  - en: 'The pod CIDR is smaller than the subnet of a single node'
    ru: 'CIDR подов меньше подсети одного узла'
  - en: Running
    ru: Работает
  - en: 'Running · {container.attempt} restarts'
    ru: 'Работает · рестартов: {container.attempt}'
  - en: Health check fails
    ru: Health check не проходит
  - en: Exited
    ru: Завершился
  - en: 'CrashLoopBackOff · {container.attempt} restarts'
    ru: 'CrashLoopBackOff · рестартов: {container.attempt}'
  - en: 'bootstrapsigner controller is disabled: cluster-info is not signed'
    ru: 'Контроллер bootstrapsigner отключён: cluster-info не подписывается'
  - en: >-
      The controller manager on {node} runs without bootstrapsigner: valid tokens get no signature, and nodes cannot
      join
    ru: 'Controller manager на {node} работает без bootstrapsigner: токены не подписываются, и узлы не могут присоединиться'
  - en: Restarting
    ru: Перезапускается
  - en: >-
      The '*' value in --controllers does not include bootstrapsigner, so kubeadm lists it explicitly. Without it,
      cluster-info has no jws-kubeconfig key, and kubeadm join hangs even though kubeadm token list shows the token.
    ru: >-
      Значение '*' в --controllers не включает bootstrapsigner, поэтому kubeadm указывает его явно. Без него в
      cluster-info нет ключа jws-kubeconfig, и kubeadm join зависает, хотя kubeadm token list показывает токен.
  - en: kubeadm join hangs during token discovery, so new nodes cannot join. Existing nodes are unaffected.
    ru: >-
      kubeadm join зависает на этапе discovery по токену, и новые узлы не присоединяются. Существующие узлы не
      затронуты.
  - en: >-
      --controllers does not enable bootstrapsigner. kubeadm join reports a missing signature, or bootstrap tokens exist
      but none has a signature in cluster-info.
    ru: >-
      В --controllers не включён bootstrapsigner. kubeadm join сообщает об отсутствии подписи, либо bootstrap-токены
      есть, а подписей в cluster-info нет.
  - en: Check cluster-info for a jws-kubeconfig signature.
    ru: Проверьте, есть ли в cluster-info подпись jws-kubeconfig.
  - en: Back up kube-controller-manager.yaml outside the manifests directory.
    ru: Создайте резервную копию kube-controller-manager.yaml вне каталога манифестов.
  - en: Set --controllers=*,bootstrapsigner,tokencleaner in kube-controller-manager.yaml.
    ru: Задайте --controllers=*,bootstrapsigner,tokencleaner в kube-controller-manager.yaml.
  - en: Saving the manifest restarts the controller manager
    ru: После сохранения манифеста controller manager перезапустится
  - en: Verify that the signature appears in cluster-info within a minute.
    ru: Убедитесь, что в течение минуты в cluster-info появилась подпись.
  - en: cluster-info signature
    ru: Подпись cluster-info
  - en: '--controllers omits bootstrapsigner: nodes cannot join with a token'
    ru: 'В --controllers нет bootstrapsigner: узлы не могут присоединиться по токену'
  - en: Bootstrap tokens exist ({controller-manager.join-tokens}), but cluster-info has no signature
    ru: Bootstrap-токены есть ({controller-manager.join-tokens}), но подписи в cluster-info нет
  - en: bootstrapsigner is enabled
    ru: bootstrapsigner включён
  - en: The kube-controller-manager manifest was not read
    ru: Манифест kube-controller-manager не прочитан
  - en: Node podCIDR is not assigned
    ru: Узлу не назначен podCIDR
  - en: The controller manager on {node} has not allocated a pod CIDR to at least one node
    ru: 'Controller manager на {node} не выделил podCIDR как минимум одному узлу'
  - en: >-
      Flannel and other plugins read the node's pod CIDR from spec.podCIDR. The controller manager sets it only with
      --allocate-node-cidrs=true and --cluster-cidr (kubeadm: --pod-network-cidr), and only while free subnets remain.
    ru: >-
      Flannel и другие плагины берут CIDR подов узла из spec.podCIDR. Controller manager заполняет его только при
      --allocate-node-cidrs=true и --cluster-cidr (в kubeadm: --pod-network-cidr) и пока есть свободные подсети.
  - en: 'The CNI agent crashes or hangs waiting for a podCIDR, and pods on the node get no IP address.'
    ru: 'Агент CNI падает или зависает в ожидании podCIDR, и поды на узле не получают IP-адреса.'
  - en: A node has no spec.podCIDR, and the log reports that the pod CIDR is not assigned or that no CIDRs are left.
    ru: У узла нет spec.podCIDR, а в логе сказано, что CIDR подов не назначен или свободных CIDR не осталось.
  - en: Check which nodes have no podCIDR and which CIDR the CNI config uses.
    ru: Проверьте, у каких узлов нет podCIDR и какой CIDR указан в конфигурации CNI.
  - en: >-
      In kube-controller-manager.yaml, add --allocate-node-cidrs=true and set --cluster-cidr to the CIDR from the CNI
      config.
    ru: >-
      В kube-controller-manager.yaml добавьте --allocate-node-cidrs=true и укажите в --cluster-cidr CIDR из конфигурации
      CNI.
  - en: 'Set podSubnet in kubeadm-config to match --cluster-cidr, or the next upgrade will revert the change.'
    ru: 'Укажите в поле podSubnet в kubeadm-config значение --cluster-cidr, иначе следующее обновление отменит изменение.'
  - en: Verify that every node has a podCIDR.
    ru: Убедитесь, что у каждого узла есть podCIDR.
  - en: Node pod CIDRs
    ru: CIDR подов на узлах
  - en: '{subject} has no pod CIDR yet'
    ru: У {subject} ещё нет CIDR подов
  - en: 'All nodes have a pod CIDR, or CIDR allocation is disabled in the controller manager'
    ru: 'podCIDR есть у всех узлов, либо его выделение отключено в controller manager'
  - en: Node list was not collected
    ru: Список узлов не получен
  - en: Flannel has not written subnet.env yet
    ru: Flannel ещё не записал subnet.env
  - en: Pod CIDR allocation is disabled in the controller manager
    ru: В controller manager отключено выделение CIDR подов
  - en: No free pod CIDR is left to assign to a node
    ru: 'Не осталось свободных подсетей, чтобы назначить узлу podCIDR'
  - en: A node has no pod CIDR
    ru: У узла нет CIDR подов
  - en: Pod CIDR allocation failed for a node
    ru: Не удалось выделить podCIDR для узла
  - en: Leader lease
    ru: Lease лидера
  - en: Leader lease cannot be renewed
    ru: Не удаётся продлить lease лидера
  - en: No leader lease errors in the log
    ru: В логе нет ошибок продления lease лидера
  - en: Latest kube-controller-manager log
    ru: Последний лог kube-controller-manager
  - en: Latest kube-scheduler log
    ru: Последний лог kube-scheduler
  - en: Cluster CIDR
    ru: CIDR кластера
  - en: '--allocate-node-cidrs is enabled without --cluster-cidr: no range to allocate from'
    ru: '--allocate-node-cidrs включён без --cluster-cidr: не задан диапазон, из которого узлам выделяются подсети'
  - en: Pod CIDRs are allocated from {controller-manager.flag-cluster-cidr}
    ru: CIDR подов выделяются из {controller-manager.flag-cluster-cidr}
  - en: Pod CIDR allocation is left to the CNI plugin
    ru: За выделение CIDR подов отвечает плагин CNI
  - en: Feature gates
    ru: Feature gates
  - en: kube-controller-manager uses no removed feature gates
    ru: 'kube-controller-manager не использует feature gates, удалённые из Kubernetes'
  - en: No data on the kube-controller-manager manifest or version
    ru: Нет данных о манифесте или версии kube-controller-manager
  - en: Flag compatibility
    ru: Совместимость флагов
  - en: kube-controller-manager uses no removed flags
    ru: 'kube-controller-manager не использует флаги, удалённые из Kubernetes'
  - en: Leader election
    ru: Выбор лидера
  - en: >-
      --leader-elect=false: if there is a second control plane node, two instances of this component are active at once
    ru: '--leader-elect=false: если есть второй узел control plane, будут активны сразу два экземпляра этого компонента'
  - en: kube-controller-manager leader election is enabled
    ru: Выборы лидера kube-controller-manager включены
  - en: Mounts for files referenced by flags
    ru: Монтирование файлов, указанных во флагах
  - en: 'The manifest references {controller-manager.unmounted-file}, but the file is not mounted in the pod'
    ru: 'Файл {controller-manager.unmounted-file} указан в манифесте, но не смонтирован в под'
  - en: Files referenced by kube-controller-manager are mounted
    ru: Файлы, на которые ссылается kube-controller-manager, смонтированы
  - en: Cluster CIDR consistency
    ru: Совпадение --cluster-cidr на узлах
  - en: >-
      --cluster-cidr is {controller-manager.flag-cluster-cidr} on this node but
      {other.controller-manager.flag-cluster-cidr} on {other.node}
    ru: >-
      --cluster-cidr на этом узле — {controller-manager.flag-cluster-cidr}, а на {other.node} —
      {other.controller-manager.flag-cluster-cidr}
  - en: All controller managers use {controller-manager.flag-cluster-cidr}
    ru: Все экземпляры controller manager используют {controller-manager.flag-cluster-cidr}
  - en: Not enough data to check cluster CIDR consistency
    ru: Недостаточно данных, чтобы сравнить CIDR кластера на узлах
  - en: CA key for signing CSRs
    ru: Ключ CA для подписи CSR
  - en: 'ca.key does not match ca.crt: kubelet CSRs are not signed'
    ru: 'ca.key не соответствует ca.crt: CSR от kubelet не подписываются'
  - en: 'ca.key is missing: this node cannot sign kubelet certificate renewals'
    ru: 'Нет ca.key: этот узел не может подписывать новые сертификаты kubelet'
  - en: ca.crt and its key are present
    ru: ca.crt и его ключ на месте
  - en: No data on the CA key used to sign CSRs
    ru: Нет данных о ключе CA для подписи CSR
  - en: Version skew with API servers
    ru: Расхождение версий с API-серверами
  - en: >-
      Unsupported version skew: kube-controller-manager is {controller-manager.image-version}, the API server on
      {other.node} is {other.apiserver.image-version}
    ru: >-
      Недопустимое расхождение версий: kube-controller-manager — {controller-manager.image-version}, API-сервер на
      {other.node} — {other.apiserver.image-version}
  - en: kube-controller-manager version is {controller-manager.image-version}
    ru: Версия kube-controller-manager — {controller-manager.image-version}
  - en: Not enough data to check version skew with API servers
    ru: Недостаточно данных, чтобы проверить расхождение версий с API-серверами
  - en: kube-scheduler uses no removed feature gates
    ru: 'kube-scheduler не использует feature gates, удалённые из Kubernetes'
  - en: No data on the kube-scheduler manifest or version
    ru: Нет данных о манифесте или версии kube-scheduler
  - en: kube-scheduler uses no removed flags
    ru: 'kube-scheduler не использует флаги, удалённые из Kubernetes'
  - en: kube-scheduler leader election is enabled
    ru: Выборы лидера kube-scheduler включены
  - en: The kube-scheduler manifest was not read
    ru: Манифест kube-scheduler не прочитан
  - en: 'The manifest references {scheduler.unmounted-file}, but the file is not mounted in the pod'
    ru: 'Файл {scheduler.unmounted-file} указан в манифесте, но не смонтирован в под'
  - en: Files referenced by kube-scheduler are mounted
    ru: Файлы, на которые ссылается kube-scheduler, смонтированы
  - en: >-
      Unsupported version skew: kube-scheduler is {scheduler.image-version}, the API server on {other.node} is
      {other.apiserver.image-version}
    ru: >-
      Недопустимое расхождение версий: kube-scheduler — {scheduler.image-version}, API-сервер на {other.node} —
      {other.apiserver.image-version}
  - en: kube-scheduler version is {scheduler.image-version}
    ru: Версия kube-scheduler — {scheduler.image-version}
  - en: kube-controller-manager manifest and kubeconfig
    ru: Манифест и kubeconfig kube-controller-manager
  - en: kube-scheduler manifest and kubeconfig
    ru: Манифест и kubeconfig kube-scheduler
  - en: Port 10257
    ru: Порт 10257
  - en: kube-controller-manager is listening on port 10257
    ru: kube-controller-manager слушает порт 10257
  - en: 'Port 10257 is in use by {network.port-owner}: kube-controller-manager cannot bind to it'
    ru: 'Порт 10257 занят процессом {network.port-owner}: kube-controller-manager не может его открыть'
  - en: No process was found listening on port 10257
    ru: Не найден процесс, который слушает порт 10257
  - en: Port 10259
    ru: Порт 10259
  - en: kube-scheduler is listening on port 10259
    ru: kube-scheduler слушает порт 10259
  - en: 'Port 10259 is in use by {network.port-owner}: kube-scheduler cannot bind to it'
    ru: 'Порт 10259 занят процессом {network.port-owner}: kube-scheduler не может его открыть'
  - en: No process was found listening on port 10259
    ru: Не найден процесс, который слушает порт 10259
  - en: Leader lease renewal failed
    ru: Ошибка продления lease лидера
  - en: kube-scheduler is not responding on its port
    ru: kube-scheduler не отвечает на своём порту
  - en: kube-controller-manager
    ru: kube-controller-manager
  - en: the component reads and writes all objects through the API server
    ru: компонент читает и изменяет все объекты через API-сервер
  - en: the kubelet runs the component as a static pod
    ru: kubelet запускает компонент как статический под
  - en: the component authenticates with the certificate in its kubeconfig
    ru: компонент аутентифицируется по сертификату из своего kubeconfig
  - en: kube-scheduler
    ru: kube-scheduler
  - en: kube-controller-manager on {node} does not run a core controller
    ru: kube-controller-manager на {node} не запускает один из основных контроллеров
  - en: 'kube-controller-manager on {node} does not run a core controller: {controller-manager.core-disabled}'
    ru: 'kube-controller-manager на {node} не запускает один из основных контроллеров: {controller-manager.core-disabled}'
  - en: 'A core controller is disabled in kube-controller-manager'
    ru: 'В kube-controller-manager отключен один из основных контроллеров'
  - en: 'The process stays healthy and logs no error, but the objects of that controller are not reconciled.'
    ru: 'Процесс исправен и не пишет ошибок, но объекты этого контроллера не обрабатываются.'
  - en: 'Depending on the controller, Services get no endpoints, PVCs stay Pending, or deletions never finish.'
    ru: 'В зависимости от контроллера Service не получают endpoints, PVC остаются в Pending или удаление не завершается.'
  - en: 'The --controllers flag excludes the controller, or it has zero workers.'
    ru: 'Флаг --controllers исключает контроллер, либо число его обработчиков равно нулю.'
  - en: 'Enable the controller in the kube-controller-manager manifest.'
    ru: 'Включите контроллер в манифесте kube-controller-manager.'
  - en: 'Core controllers'
    ru: 'Основные контроллеры'
  - en: 'No core controller is excluded'
    ru: 'Ни один из основных контроллеров не исключен'
  - en: '{subject} is not supported after Kubernetes {controller-manager.flag-until}'
    ru: '{subject} не поддерживается после Kubernetes {controller-manager.flag-until}'
  - en: 'Feature gate {subject} is not supported after Kubernetes {controller-manager.gate-until}'
    ru: 'Feature gate {subject} не поддерживается после Kubernetes {controller-manager.gate-until}'
  - en: '{subject} is not supported after Kubernetes {scheduler.flag-until}'
    ru: '{subject} не поддерживается после Kubernetes {scheduler.flag-until}'
  - en: 'Feature gate {subject} is not supported after Kubernetes {scheduler.gate-until}'
    ru: 'Feature gate {subject} не поддерживается после Kubernetes {scheduler.gate-until}'
  - en: 'Pods cannot be replaced, scaled or rolled out.'
    ru: 'Поды не пересоздаются, не масштабируются и не обновляются.'
  - en: 'New pods stay Pending.'
    ru: 'Новые поды остаются в состоянии Pending.'
  - en: 'The component is healthy, so its image has the files that are not mounted'
    ru: 'Компонент исправен, значит, несмонтированные файлы есть в его образе'
