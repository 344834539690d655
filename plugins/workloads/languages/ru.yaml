language: ru
texts:
  - en: 'An object is Terminating'
    ru: 'Объект в состоянии Terminating'
  - en: 'whether a finalizer, an unavailable API or the node blocks the deletion'
    ru: 'что блокирует удаление: финализатор, недоступный API или узел'
  - en: 'A volume is not available'
    ru: 'Том недоступен'
  - en: 'whether provisioning, attaching or mounting the volume fails'
    ru: 'на каком шаге сбой: создание, подключение или монтирование тома'
  - en: 'Restore the controller that owns the finalizer. Removing the finalizer skips its cleanup.'
    ru: 'Восстановите контроллер этого финализатора. Если удалить финализатор, очистка не выполнится.'
  - en: 'The finalizer {object} blocks deletion of the namespace'
    ru: 'Финализатор {object} блокирует удаление пространства имён'
  - en: 'Find the budget that allows no disruptions, then add or fix replicas on other nodes.'
    ru: 'Найдите бюджет, не допускающий прерываний, и добавьте или восстановите реплики на других узлах.'
  - en: 'A PodDisruptionBudget blocks the drain'
    ru: 'PodDisruptionBudget блокирует drain'
  - en: 'Verify that its node plugin runs there and uses the root directory of the kubelet.'
    ru: 'Убедитесь, что его плагин работает на узле и использует корневой каталог kubelet.'
  - en: 'The CSI driver {object} is not registered on the node'
    ru: 'CSI-драйвер {object} не зарегистрирован на узле'
  - en: 'Install a provisioner and set a default StorageClass, or create a PersistentVolume.'
    ru: 'Установите provisioner и задайте StorageClass по умолчанию либо создайте PersistentVolume.'
  - en: 'The claim has no StorageClass and no matching PersistentVolume'
    ru: 'У PVC нет ни StorageClass, ни подходящего PersistentVolume'
  - en: 'Check the path, and allow the node IP addresses in the exports of the server.'
    ru: 'Проверьте путь и разрешите IP-адреса узлов в экспортах сервера.'
  - en: 'The NFS server does not export {object} to this node'
    ru: 'Сервер NFS не экспортирует {object} для этого узла'
  - en: 'Install nfs-common or nfs-utils, cifs-utils, or open-iscsi on every node.'
    ru: 'Установите на каждом узле nfs-common или nfs-utils, cifs-utils либо open-iscsi.'
  - en: 'The storage client for this volume is not installed on the node'
    ru: 'На узле не установлен клиент хранилища для этого тома'
  - en: Workload command cannot be executed (RunContainerError)
    ru: Не удаётся выполнить команду контейнера приложения (RunContainerError)
  - en: 'A container on {node} cannot start: its command is not in the image or is not executable'
    ru: 'Контейнер на {node} не запускается: запускаемого файла нет в образе или он не исполняемый'
  - en: >-
      The executable set in the "command" field or the image entrypoint cannot run. It is not in the image, lacks
      execute permission, needs a missing interpreter, or is built for another CPU architecture. runc reports the error
      at container start.
    ru: >-
      Не запускается файл, указанный в поле command или в entrypoint образа. Возможные причины: файла нет в образе, нет
      права на выполнение, нет нужного интерпретатора или файл собран для другой архитектуры CPU. runc сообщает об
      ошибке при запуске контейнера.
  - en: The container never starts; the pod shows RunContainerError, StartError or CrashLoopBackOff.
    ru: Контейнер не запускается; под в состоянии RunContainerError, StartError или CrashLoopBackOff.
  - en: >-
      A pod fails to start, with an error such as "executable file not found" in the last 10 minutes. The error refers
      to the container command, not a node binary.
    ru: >-
      Под не запускается, и за последние 10 минут есть ошибка вида "executable file not found". Она относится к команде
      контейнера, а не к бинарному файлу узла.
  - en: Read the error in the pod status.
    ru: Прочитайте ошибку в статусе пода.
  - en: Check the image contents and architecture.
    ru: Проверьте содержимое и архитектуру образа.
  - en: The namespace can use more resources.
    ru: Namespace сможет использовать больше ресурсов.
  - en: Adds an ephemeral container to the pod.
    ru: В под будет добавлен эфемерный контейнер.
  - en: Correct the "command" or "image" field in the Deployment.
    ru: Исправьте поле command или image в Deployment.
  - en: 'The workload''s pods are recreated. To roll back: kubectl rollout undo.'
    ru: 'Поды рабочей нагрузки будут пересозданы. Для отката: kubectl rollout undo.'
  - en: Helper binary on the node cannot be executed
    ru: Не удаётся выполнить вспомогательный бинарный файл на узле
  - en: Container failed to start
    ru: Контейнер не запустился
  - en: Workload ConfigMap or Secret not found (CreateContainerConfigError)
    ru: Не найден ConfigMap или Secret приложения (CreateContainerConfigError)
  - en: A pod on {node} is waiting for a ConfigMap or Secret that does not exist
    ru: Под на {node} ожидает несуществующий ConfigMap или Secret
  - en: The kubelet does not create a container until every referenced object and key exists in the pod's namespace.
    ru: kubelet не создаст контейнер, пока в namespace пода не появятся все объекты и ключи, на которые ссылается под.
  - en: 'The pod stays in CreateContainerConfigError until the missing ConfigMap, Secret or key is created.'
    ru: 'Под остаётся в CreateContainerConfigError, пока не появится нужный ConfigMap, Secret или ключ.'
  - en: >-
      A pod is in CreateContainerConfigError, and a missing ConfigMap, Secret or key was reported in the last 10
      minutes.
    ru: >-
      Под в состоянии CreateContainerConfigError, и за последние 10 минут есть ошибка об отсутствии ConfigMap, Secret
      или ключа.
  - en: Check the pod events to see which ConfigMap or Secret is missing.
    ru: 'Посмотрите в событиях пода, какого ConfigMap или Secret не хватает.'
  - en: List the ConfigMaps and Secrets in the namespace.
    ru: Выведите список ConfigMap и Secret в namespace.
  - en: 'Create the ConfigMap or Secret, or correct its name in the workload manifest; the pod starts automatically.'
    ru: 'Создайте ConfigMap или Secret либо исправьте его имя в манифесте приложения; под запустится автоматически.'
  - en: Creates one ConfigMap or Secret.
    ru: Будет создан один ConfigMap или Secret.
  - en: System ConfigMap or Secret not found
    ru: Не найден системный ConfigMap или Secret
  - en: Pod is missing a ConfigMap or Secret
    ru: Поду не хватает ConfigMap или Secret
  - en: Workload container is in CrashLoopBackOff
    ru: Контейнер приложения в CrashLoopBackOff
  - en: A container on {node} keeps exiting on its own
    ru: 'Процесс в контейнере на {node} постоянно завершается сам по себе'
  - en: >-
      The application exits, and the kubelet restarts it with an increasing delay. The reason is
      in the container log.
    ru: >-
      Приложение завершается, а kubelet перезапускает его с растущей задержкой. Причина — в логе
      контейнера.
  - en: The pod is in CrashLoopBackOff and not Ready, so it receives no Service traffic.
    ru: Под в состоянии CrashLoopBackOff и не готов, поэтому не получает трафик от Service.
  - en: >-
      This cause is likely when a workload pod is in CrashLoopBackOff, the API server is healthy and no system pods are
      crashing. There are no recent OOM, command, sandbox image or pod network errors.
    ru: >-
      Эта причина вероятна, если под приложения в CrashLoopBackOff, API-сервер исправен и системные поды не падают. При этом в последнее время не было
      OOM, ошибок запуска команды, проблем с образом sandbox или сетью подов.
  - en: Read the last log lines of the exited container.
    ru: Прочитайте последние строки лога завершившегося контейнера.
  - en: >-
      Check the exit code: 1 or 2 means an application error, 127 means the command was not found, 137 means the process
      was killed, and 139 means a segmentation fault.
    ru: >-
      Проверьте код выхода: 1 или 2 — ошибка приложения, 127 — команда не найдена, 137 — принудительное завершение, 139
      — ошибка сегментации.
  - en: Fix the application or its configuration, or roll back the Deployment.
    ru: Исправьте приложение или его конфигурацию либо откатите Deployment.
  - en: The workload's pods are recreated.
    ru: Поды рабочей нагрузки будут пересозданы.
  - en: Logs of restarting pods
    ru: Логи перезапускающихся подов
  - en: Container is in CrashLoopBackOff
    ru: Контейнер в CrashLoopBackOff
  - en: Container exited with an application error
    ru: Контейнер завершился с ошибкой приложения
  - en: Application logged why it exited
    ru: Приложение записало в лог причину завершения
  - en: Container is in restart back-off
    ru: Контейнер перезапускается с задержкой (back-off)
  - en: System container is in restart back-off
    ru: Системный контейнер перезапускается с задержкой (back-off)
  - en: kubectl describe output is for a system pod
    ru: Вывод kubectl describe относится к системному поду
  - en: Workload image cannot be pulled (ImagePullBackOff)
    ru: Не удаётся скачать образ приложения (ImagePullBackOff)
  - en: '{node} cannot pull a workload image'
    ru: '{node} не может скачать образ приложения'
  - en: >-
      A pod uses an image that is not in the registry or requires authentication. Typical
      causes: a typo, a nonexistent tag, a missing or wrong pull secret, a rate limit, or a different CPU architecture.
    ru: >-
      Под использует образ, которого нет в реестре или для которого нужна аутентификация. Типичные
      причины: опечатка, несуществующий тег, отсутствующий или неверный pull secret, лимит запросов, другая архитектура
      CPU.
  - en: The pod stays in ErrImagePull or ImagePullBackOff, and the rollout does not complete.
    ru: Под остаётся в ErrImagePull или ImagePullBackOff, развёртывание не завершается.
  - en: >-
      A pod's status shows an image pull error. Recent errors point to a registry rejection or a bad image name, pull
      policy or pull secret. Without such errors, this cause still applies if the API server is healthy and there are no
      system image or pod network errors.
    ru: >-
      Статус пода указывает на ошибку скачивания образа. Недавние сообщения говорят о том, что реестр отклонил запрос, либо об ошибке в имени образа,
      imagePullPolicy или pull secret. Эта причина возможна и без таких сообщений, если API-сервер исправен и нет ошибок, связанных с системными
      образами или сетью подов.
  - en: Find the pull error in the latest pod events.
    ru: Найдите ошибку скачивания в последних событиях пода.
  - en: 'Try to pull the pod''s image manually on the node.'
    ru: Попробуйте вручную скачать образ пода на узле.
  - en: 'If the pull succeeds, the image is stored on the node.'
    ru: 'Если образ скачается, он останется на узле.'
  - en: Correct the image name or tag, or create a pull secret and add it to imagePullSecrets.
    ru: Исправьте имя или тег образа либо создайте pull secret и добавьте его в imagePullSecrets.
  - en: Verify that the pod is Running.
    ru: Убедитесь, что под в состоянии Running.
  - en: kubelet is backing off image pulls
    ru: kubelet откладывает повторное скачивание образа
  - en: Registry rejected the image pull
    ru: Реестр отклонил запрос образа
  - en: Invalid image name, pull policy or pull secret
    ru: Неверное имя образа, imagePullPolicy или pull secret
  - en: Registry is unreachable
    ru: Реестр недоступен
  - en: System image pull failed
    ru: Ошибка скачивания системного образа
  - en: Pod is waiting for an image pull
    ru: Под ждёт скачивания образа
  - en: System pod is waiting for an image pull
    ru: Системный под ждёт скачивания образа
  - en: Workload exceeds its memory limit (OOMKilled)
    ru: Приложение превышает лимит памяти (OOMKilled)
  - en: A container on {node} was killed for exceeding its memory limit
    ru: Контейнер на {node} принудительно завершён из-за превышения лимита памяти
  - en: >-
      The container hit its own limit; the node is not out of memory. The kernel kills the process, and the container
      exits with code 137 (OOMKilled) and restarts.
    ru: >-
      Исчерпан лимит контейнера, а не память узла. Ядро убивает процесс, контейнер завершается с кодом 137 (OOMKilled) и
      перезапускается.
  - en: The container is OOMKilled (exit code 137) and restarted. Repeated kills put the pod in CrashLoopBackOff.
    ru: Контейнер завершается с OOMKilled (код 137) и перезапускается. При повторении под переходит в CrashLoopBackOff.
  - en: >-
      A pod shows OOMKilled or CrashLoopBackOff, and an OOM kill at the container memory limit was reported in the last
      10 minutes. No control plane process was OOM-killed.
    ru: >-
      Под в состоянии OOMKilled или CrashLoopBackOff, и за последние 10 минут зафиксирован OOM по лимиту памяти
      контейнера. Процессы control plane по OOM не завершались.
  - en: Check the container's memory limit and last state.
    ru: Проверьте лимит памяти и последнее состояние контейнера.
  - en: Check the container's memory usage.
    ru: Проверьте потребление памяти контейнером.
  - en: Raise the memory limit or reduce the application's memory usage (for Java, set -XX:MaxRAMPercentage).
    ru: Увеличьте лимит памяти или снизьте потребление памяти приложением (для Java задайте -XX:MaxRAMPercentage).
  - en: The workload's pods are recreated; the node must have enough memory.
    ru: Поды рабочей нагрузки будут пересозданы; на узле должно хватать памяти.
  - en: A process was OOM-killed
    ru: OOM killer завершил процесс
  - en: Container exited with code 137
    ru: Контейнер завершился с кодом 137
  - en: Kernel killed a process that exceeded its cgroup memory limit
    ru: Ядро завершило процесс, превысивший лимит памяти cgroup
  - en: Node ran out of memory
    ru: На узле закончилась память
  - en: Container status is OOMKilled
    ru: Контейнер в состоянии OOMKilled
  - en: Admission control rejects new pods (FailedCreate)
    ru: Новые поды отклоняются на этапе admission (FailedCreate)
  - en: 'Admission control rejects new pods'
    ru: 'Admission control отклоняет новые поды'
  - en: >-
      The API server rejects the controller's request to create a pod because of a quota, a limit, the namespace's Pod Security level, a missing
      ServiceAccount or a webhook. The pod is never created, so kubectl get pods shows nothing; the error is an event on the ReplicaSet, StatefulSet,
      DaemonSet or Job.
    ru: >-
      API-сервер отклоняет запрос контроллера на создание пода из-за квоты, лимита, уровня Pod Security в namespace,
      вебхука или отсутствия ServiceAccount. Под не создаётся, поэтому его нет в выводе kubectl get pods; ошибка видна в
      событиях ReplicaSet, StatefulSet, DaemonSet или Job.
  - en: New pods are not created, so rollouts and scale-ups stall. Existing pods keep running.
    ru: Новые поды не создаются, развёртывание и масштабирование останавливаются. Запущенные поды продолжают работать.
  - en: >-
      A FailedCreate event from the last 30 minutes names the rule that rejected the pod, such as a quota or
      PodSecurity.
    ru: В событии FailedCreate за последние 30 минут указано правило, отклонившее под, например квота или PodSecurity.
  - en: 'Check the FailedCreate events to see which rule rejects the pods, and in which namespace.'
    ru: Выясните по событиям FailedCreate, какое правило отклоняет поды и в каком namespace.
  - en: 'Check namespace quotas, limits and current usage:'
    ru: 'Проверьте квоты, лимиты и текущее потребление в namespace:'
  - en: 'Raise the limit in the ResourceQuota or LimitRange, or change the pod template to comply with the admission rule; no restart is needed.'
    ru: 'Увеличьте лимит в ResourceQuota или LimitRange либо приведите шаблон пода в соответствие с правилом admission; перезапуск не нужен.'
  - en: Controller created a pod
    ru: Контроллер создал под
  - en: Pod creation was attempted before its ServiceAccount existed
    ru: Попытка создать под до появления его ServiceAccount
  - en: API server rejected pod creation
    ru: API-сервер отклонил создание пода
  - en: 'Pod is Pending: no running scheduler matches its schedulerName'
    ru: 'Под в Pending: планировщик из schedulerName не запущен'
  - en: '{subject} has not been picked up by its scheduler, {workloads.waits-for-scheduler}'
    ru: '{subject} ждёт, когда планировщик {workloads.waits-for-scheduler} назначит ему узел'
  - en: >-
      schedulerName selects the scheduler for a pod. If no scheduler with that name is running, the pod stays Pending
      with no events or errors.
    ru: >-
      schedulerName определяет планировщик пода. Если планировщик с таким именем не запущен, под остаётся в Pending без
      событий и ошибок.
  - en: The pod stays Pending with no node assigned and no events.
    ru: Под остаётся в Pending без назначенного узла и без событий.
  - en: A pod has a schedulerName other than default-scheduler, and no scheduler has processed it.
    ru: 'schedulerName пода отличается от default-scheduler, и ни один планировщик не обработал этот под.'
  - en: List each pod's schedulerName.
    ru: Выведите schedulerName всех подов.
  - en: 'Start the scheduler named in schedulerName, or remove that field from the pod template to use default-scheduler.'
    ru: >-
      Запустите планировщик, указанный в schedulerName, или удалите это поле из шаблона пода, чтобы использовать default-scheduler.
  - en: 'Pod is Pending: no node meets its requirements (FailedScheduling)'
    ru: 'Под в Pending: нет подходящего узла (FailedScheduling)'
  - en: 'A pod is Pending: no node meets its requests or constraints'
    ru: 'Под в Pending: ни один узел не подходит по requests или правилам размещения'
  - en: >-
      The scheduler is running and reports the reason in an event: insufficient CPU or memory; a selector, affinity or
      taint that excludes every node; or a missing volume.
    ru: >-
      Планировщик работает и указывает причину в событии: не хватает CPU или памяти; селектор, affinity или taint
      исключают все узлы; либо нет тома.
  - en: The pod stays Pending, and the workload runs fewer replicas than desired.
    ru: Под остаётся в Pending, у рабочей нагрузки меньше реплик, чем задано.
  - en: >-
      A pod is Pending, and the scheduler reported insufficient resources or unmet constraints in the last 10 minutes.
      No node condition taints, such as not-ready, are reported.
    ru: >-
      Под в Pending, и за последние 10 минут планировщик сообщал о нехватке ресурсов или невыполненных ограничениях.
      Сообщений о taint из-за состояния узлов, например not-ready, нет.
  - en: Read the pod's FailedScheduling event.
    ru: Прочитайте событие FailedScheduling пода.
  - en: Compare the pod spec with the nodes' free resources, taints and labels.
    ru: Сравните спецификацию пода со свободными ресурсами, taint и метками узлов.
  - en: >-
      Lower the requests, correct the selector or toleration, or add a node. On a single-node cluster, you can remove
      the control plane taint.
    ru: >-
      Уменьшите requests, исправьте селектор или toleration либо добавьте узел. В кластере из одного узла можно снять
      taint control plane.
  - en: Workloads can then run on control plane nodes. To roll back, add the taint again.
    ru: Рабочие нагрузки смогут запускаться на узлах control plane. Для отката верните taint.
  - en: No node meets the pod's requirements
    ru: Ни один узел не отвечает требованиям пода
  - en: PVC provisioning or binding failed
    ru: Не удалось создать или привязать том для PVC
  - en: Node conditions prevent scheduling
    ru: Состояние узлов не позволяет размещать поды
  - en: Pod is not scheduled
    ru: Под не назначен на узел
  - en: Workload pod has no node assigned yet
    ru: Поду приложения ещё не назначен узел
  - en: Pod does not tolerate the node taints
    ru: У пода нет toleration для taint узлов
  - en: Scheduler marked a pod Unschedulable
    ru: Планировщик пометил под как Unschedulable
  - en: 'Leader leases, objects stuck in Terminating and connectivity from the API server to kubelets'
    ru: 'Lease лидеров, зависшие в Terminating объекты и связь API-сервера с kubelet'
  - en: Cluster Warning events
    ru: События Warning в кластере
  - en: Image pulls
    ru: Скачивание образов
  - en: '{seen.image} cannot be pulled'
    ru: Не удаётся скачать {seen.image}
  - en: No recent image pull failures
    ru: Недавних ошибок скачивания образов нет
  - en: No data on image pulls
    ru: Нет данных о скачивании образов
  - en: Node readiness
    ru: Готовность узлов
  - en: '{seen.name} is NotReady: its kubelet is not posting status or reports a problem'
    ru: '{seen.name} в состоянии NotReady: kubelet не отправляет статус или сообщает о проблеме'
  - en: No NotReady nodes found
    ru: Узлов NotReady не найдено
  - en: Node status was not queried from the API
    ru: Статус узлов в API не запрашивался
  - en: Node is NotReady
    ru: Узел в состоянии NotReady
  - en: Node is Ready
    ru: Узел в состоянии Ready
  - en: Pending API objects and their age
    ru: Объекты API, ожидающие обработки, и время ожидания
  - en: Pod status from the API
    ru: Состояние подов по данным API
  - en: 'Admission and scheduling objects'
    ru: 'Объекты допуска и планирования'
  - en: 'Default roles and the objects of cluster DNS'
    ru: 'Стандартные роли и объекты кластерного DNS'
  - en: '{object} is missing or no longer includes {detail}'
    ru: '{object} отсутствует или больше не включает {detail}'
  - en: The API server authenticates the client, but RBAC grants it no permissions.
    ru: API-сервер аутентифицирует клиента, но RBAC не даёт ему прав.
  - en: >-
      Recreate the role binding, using super-admin.conf if admin.conf is rejected. Restarting the API server restores the bindings named system:*.
    ru: >-
      Пересоздайте привязку роли; если admin.conf отклоняется, используйте super-admin.conf. Перезапуск API-сервера
      восстанавливает привязки system:*.
  - en: '{object} was edited or deleted and no longer grants a permission that {detail} needs'
    ru: Объект {object} изменён или удалён, поэтому у {detail} нет нужного разрешения
  - en: >-
      Restore the ClusterRole rules. The API server does this at startup, unless the role has the annotation
      rbac.authorization.kubernetes.io/autoupdate=false.
    ru: >-
      Восстановите правила ClusterRole. API-сервер делает это при запуске, если у роли нет аннотации
      rbac.authorization.kubernetes.io/autoupdate=false.
  - en: '{object} sets resource limits that prevent the pod from running: {detail}'
    ru: '{object} задаёт лимиты, с которыми под не может работать: {detail}'
  - en: LimitRange defaults are added at admission, so they are not in the pod template.
    ru: Значения по умолчанию из LimitRange добавляются на этапе admission, поэтому в шаблоне пода их нет.
  - en: Edit or delete the LimitRange, then recreate the pods.
    ru: Измените или удалите LimitRange и пересоздайте поды.
  - en: '{object} blocks requests: calls to webhook {name} fail'
    ru: '{object} блокирует запросы: не удаётся вызвать вебхук {name}'
  - en: Restore the webhook backend, or delete the webhook configuration if it is stale.
    ru: Восстановите бэкенд вебхука или удалите конфигурацию вебхука, если она больше не нужна.
  - en: 'Namespace annotation restricts pods to unsuitable nodes: {object}'
    ru: 'Аннотация namespace привязывает поды к неподходящим узлам: {object}'
  - en: Correct the scheduler.alpha.kubernetes.io/node-selector annotation on the namespace.
    ru: Исправьте аннотацию scheduler.alpha.kubernetes.io/node-selector у namespace.
  - en: '{object} is cordoned (spec.unschedulable), and the pod fits no other node'
    ru: '{object} закрыт для новых подов (cordon, spec.unschedulable), а другие узлы поду не подходят'
  - en: Run kubectl uncordon if maintenance is complete.
    ru: Если обслуживание завершено, выполните kubectl uncordon.
  - en: 'Node taint prevents pod scheduling: {object}'
    ru: 'Taint узла мешает разместить под: {object}'
  - en: Remove the taint, or add a toleration.
    ru: Снимите taint или добавьте toleration.
  - en: Compare the object with its previous version and roll back the change.
    ru: Сравните объект с предыдущей версией и откатите изменение.
  - en: 'kubelet pod limit on {node} is too low: {object}'
    ru: 'Слишком низкий лимит подов у kubelet на {node}: {object}'
  - en: Raise maxPods or podsPerCore and restart the kubelet.
    ru: Увеличьте maxPods или podsPerCore и перезапустите kubelet.
  - en: The Corefile in ConfigMap kube-system/coredns has no {object} plugin on probe port {detail}
    ru: В Corefile из ConfigMap kube-system/coredns нет плагина {object} на порту {detail}, к которому обращается проба
  - en: Add the missing plugin to the Corefile.
    ru: Добавьте недостающий плагин в Corefile.
  - en: 'The scheduler profile in {object} rejects the pod'
    ru: 'Профиль планировщика в {object} отклоняет под'
  - en: Correct the profile in the file passed to kube-scheduler with --config, then restart the scheduler.
    ru: Исправьте профиль в файле, указанном во флаге --config у kube-scheduler, и перезапустите планировщик.
  - en: A key that the pod reads is missing from {object}
    ru: В {object} нет ключа, который нужен поду
  - en: Restore the config.conf and kubeconfig.conf keys in the kube-proxy ConfigMap.
    ru: Восстановите ключи config.conf и kubeconfig.conf в ConfigMap kube-proxy.
  - en: '{object} denies the request'
    ru: '{object} отклоняет запрос'
  - en: Admission rules also apply to system components, unless those are exempted.
    ru: Правила admission действуют и на системные компоненты, если для них не задано исключение.
  - en: 'Narrow the policy or webhook match rules, or change the request so that it is allowed.'
    ru: 'Сузьте область действия политики или вебхука либо измените запрос, чтобы он проходил проверку.'
  - en: ResourceQuota {object} rejects new objects
    ru: ResourceQuota {object} отклоняет новые объекты
  - en: Raise the quota, or set the resource requests that it requires.
    ru: Увеличьте квоту или задайте requests, которых она требует.
  - en: Pod references an object that does not exist
    ru: Под ссылается на несуществующий объект
  - en: 'Create {object}, or correct the reference to it in the pod spec.'
    ru: 'Создайте {object} или исправьте ссылку на этот объект в спецификации пода.'
  - en: The pod does not tolerate the taint {object}
    ru: У пода нет toleration для taint {object}
  - en: The pod violates the namespace's pod-security.kubernetes.io/enforce level ({object})
    ru: 'Под не соответствует уровню pod-security.kubernetes.io/enforce, заданному для namespace ({object})'
  - en: Adjust the pod's securityContext or the namespace label.
    ru: Измените securityContext пода или метку namespace.
  - en: A pod sets sysctl {object}, which is not in the kubelet's allowedUnsafeSysctls
    ru: Под задаёт sysctl {object}, которого нет в allowedUnsafeSysctls у kubelet
  - en: Correct the sysctls in the pod template.
    ru: Исправьте sysctl в шаблоне пода.
  - en: Pod references an object that is being deleted
    ru: Под ссылается на удаляемый объект
  - en: Wait until {object} is deleted, then recreate it.
    ru: Дождитесь удаления {object} и создайте объект заново.
  - en: Container command cannot be executed
    ru: Не удаётся выполнить команду контейнера
  - en: ConfigMap or Secret referenced by a pod does not exist
    ru: ConfigMap или Secret, на который ссылается под, не существует
  - en: Image pull failed
    ru: Ошибка скачивания образа
  - en: Container was OOMKilled at its memory limit
    ru: Контейнер завершён по лимиту памяти (OOMKilled)
  - en: Pod is in CrashLoopBackOff
    ru: Под в CrashLoopBackOff
  - en: System pod is crashing
    ru: Системный под падает
  - en: System pod does not start
    ru: Системный под не запускается
  - en: Workloads
    ru: Рабочие нагрузки
  - en: Pods need an IP address from the pod network.
    ru: Подам нужен IP-адрес из сети подов.
  - en: Pods are started by the kubelet.
    ru: Поды запускает kubelet.
  - en: 'Set automountServiceAccountToken: true in the pod template.'
    ru: 'Задайте automountServiceAccountToken: true в шаблоне пода.'
  - en: Correct the lifecycle.postStart hook in the pod template.
    ru: Исправьте хук lifecycle.postStart в шаблоне пода.
  - en: Raise or remove activeDeadlineSeconds in the pod template.
    ru: Увеличьте или удалите activeDeadlineSeconds в шаблоне пода.
  - en: Correct the command in the pod template, or use an image that contains it.
    ru: Исправьте команду в шаблоне пода или используйте образ, в котором она есть.
  - en: which nodes and pods are not ready, and what errors they report
    ru: какие узлы и поды не готовы и о каких ошибках они сообщают
  - en: why {seen.pod} exits
    ru: почему завершается {seen.pod}
  - en: what the pods are waiting for, and whether the network add-on is installed
    ru: чего ожидают поды и установлен ли сетевой плагин
  - en: whether the pod network components run on every node, and whether a NetworkPolicy blocks traffic
    ru: работают ли компоненты сети подов на всех узлах и не блокируется ли трафик правилами NetworkPolicy
  - en: how pod traffic is routed, and whether it reaches the other node
    ru: как маршрутизируется трафик подов и доходит ли он до другого узла
  - en: which images are present, and whether the registry is reachable
    ru: какие образы есть на узле и доступен ли реестр
  - en: System pod keeps exiting
    ru: Системный под постоянно завершается
  - en: Pod does not reach Running
    ru: Под не переходит в Running
  - en: 'A connection or DNS test fails'
    ru: 'Проверка соединения или DNS завершается ошибкой'
  - en: Node {object} is NotReady
    ru: Узел {object} в состоянии NotReady
  - en: The node's kubelet stopped posting status or reports a problem. The root cause is on that node.
    ru: kubelet узла перестал отправлять статус или сообщает о проблеме. Первопричину нужно искать на том же узле.
  - en: Diagnose the NotReady node.
    ru: Выполните диагностику узла в состоянии NotReady.
  - en: DaemonSet {object} matches no nodes
    ru: Для DaemonSet {object} нет подходящих узлов
  - en: >-
      The DaemonSet's node selector, affinity or tolerations match no node, so it removed its pods and reports a complete rollout.
    ru: >-
      Селектор, affinity или tolerations не подходят ни к одному узлу, поэтому DaemonSet удалил свои поды и считается
      развёрнутым.
  - en: Compare the DaemonSet nodeSelector with the node labels.
    ru: Сравните nodeSelector в DaemonSet с метками узлов.
  - en: API server rejects pods for {object}
    ru: API-сервер отклоняет поды {object}
  - en: >-
      An admission rule rejects the controller's requests. The pods are never created, so they do not appear in pod
      lists.
    ru: Правило admission отклоняет запросы контроллера. Поды не создаются, поэтому в списках их нет.
  - en: Deployment pods are not being created
    ru: Поды Deployment не создаются
  - en: >-
      Nothing is trying to create the pods, so there are no rejection errors. The Deployment and ReplicaSet controllers in kube-controller-manager are
      responsible for creating them.
    ru: >-
      Запросов на создание подов нет, поэтому нет и отказов. Эти запросы должны отправлять контроллеры Deployment и ReplicaSet в
      kube-controller-manager.
  - en: Check the kube-controller-manager leader lease and --controllers flag.
    ru: Проверьте Lease лидера и флаг --controllers у kube-controller-manager.
  - en: kubelet CSR is Pending, or its certificate has not been issued
    ru: CSR от kubelet остаётся в Pending, или сертификат по нему не выдан
  - en: >-
      kube-controller-manager approves the CSR if a role binding allows it, then signs it. Without the certificate, the node cannot join, or loses
      access when its current certificate expires.
    ru: >-
      kube-controller-manager одобряет CSR, если это разрешено привязкой роли, и подписывает его. Без сертификата узел не присоединится или потеряет
      доступ, когда истечёт текущий сертификат.
  - en: '{object} does not become Ready'
    ru: '{object} не переходит в Ready'
  - en: >-
      The pod is scheduled, and the kubelet has repeatedly tried to start it. The latest Warning event shows what is
      blocking the pod.
    ru: Под назначен на узел, и kubelet уже не раз пытался его запустить. Причина указана в последнем событии Warning.
  - en: 'Check the pod''s Warning events:'
    ru: 'Проверьте события Warning пода:'
  - en: kubectl cannot access the API with {object}
    ru: kubectl не может обратиться к API, используя {object}
  - en: >-
      The API server is running. The admin kubeconfig points to another server, fails authentication, or has lost read
      permissions.
    ru: >-
      API-сервер работает. kubeconfig администратора указывает на другой сервер, не проходит аутентификацию или лишился
      прав на чтение.
  - en: Test the kubeconfig with kubectl; super-admin.conf, if present, bypasses RBAC.
    ru: Проверьте kubeconfig через kubectl; super-admin.conf, если он есть, работает в обход RBAC.
  - en: 'Control plane component has no leader: its lease is not renewed'
    ru: 'У компонента control plane нет лидера: Lease не продлевается'
  - en: >-
      The leader renews the lease every 2 seconds. Without the lease, a component does no work even if it passes its
      probes.
    ru: Лидер продлевает Lease каждые 2 секунды. Без Lease компонент бездействует, даже если проходит пробы.
  - en: Check who last held the leader lease and when it was renewed.
    ru: 'Проверьте, кто последним удерживал Lease лидера и когда его продлевали.'
  - en: '{object} reports resource pressure or another unhealthy node condition'
    ru: '{object} сообщает в conditions о нехватке ресурсов или другой проблеме узла'
  - en: A pressure condition means that the node is low on resources or a kubelet eviction threshold is too high.
    ru: 'Состояние Pressure означает, что ресурсы узла исчерпаны или порог вытеснения kubelet завышен.'
  - en: Compare free memory and disk space with the eviction thresholds.
    ru: Сравните свободную память и место на диске с порогами вытеснения.
  - en: 'API server cannot reach the kubelet on {object}: kubectl logs and kubectl exec fail'
    ru: 'API-сервер не может обратиться к kubelet на {object}: kubectl logs и kubectl exec не работают'
  - en: >-
      The node posts status and its pods are running. Connections from the API server to the kubelet fail because of a problem with the node address,
      the kubelet port, or a client or serving certificate.
    ru: >-
      Узел отправляет статус, поды работают. Соединения от API-сервера к kubelet не проходят из-за проблемы с адресом узла, портом kubelet, клиентским
      или серверным сертификатом.
  - en: 'Request the logs of a nonexistent pod through the API server. A healthy kubelet returns NotFound.'
    ru: 'Запросите логи несуществующего пода через API-сервер. Исправный kubelet вернёт NotFound.'
  - en: Deployment {object} is paused and has no pods
    ru: Deployment {object} приостановлен, и у него нет подов
  - en: A paused Deployment creates no new ReplicaSet, even if its spec changes.
    ru: Приостановленный Deployment не создаёт новый ReplicaSet даже при изменении спецификации.
  - en: Resume the Deployment rollout.
    ru: Возобновите развёртывание Deployment.
  - en: Workload has not been reconciled by its controller
    ru: Рабочая нагрузка не обработана контроллером
  - en: >-
      The workload's status was never set. Its controller in kube-controller-manager is disabled, lacks permissions, or
      is not the leader.
    ru: >-
      Поле status у рабочей нагрузки не заполнено. Её контроллер в kube-controller-manager отключён, не имеет прав или не является лидером.
  - en: Pod has not been processed by any scheduler
    ru: Под не обработан ни одним планировщиком
  - en: >-
      When a scheduler finds no suitable node, it records this in the pod status. This pod has no such record: its scheduler is not running, is not
      the leader, or cannot see the pod.
    ru: >-
      Если подходящего узла нет, планировщик отмечает это в статусе пода. У этого пода такой записи нет: планировщик не запущен, не является лидером
      или не видит под.
  - en: Check the kube-scheduler leader lease and scheduler name.
    ru: Проверьте Lease лидера kube-scheduler и имя планировщика.
  - en: '{object} cannot be scheduled on any node'
    ru: '{object} не удаётся разместить ни на одном узле'
  - en: The scheduler evaluated every node and reports why each was rejected.
    ru: Планировщик проверил все узлы и сообщает, почему каждый не подошёл.
  - en: Check for cordoned or tainted nodes.
    ru: Проверьте, нет ли узлов с taint или закрытых для новых подов (cordon).
  - en: '{object} is stuck in Terminating'
    ru: '{object} завис в Terminating'
  - en: >-
      An object is not deleted until controllers remove all its finalizers; a namespace must also be empty. The responsible controller is missing or
      failing.
    ru: >-
      Объект не удаляется, пока контроллеры не снимут все его финализаторы, а namespace — пока в нём есть объекты. Нужный контроллер отсутствует или
      неисправен.
  - en: Restore the controller that owns the finalizer. If it was permanently removed, remove the finalizer manually.
    ru: Восстановите контроллер, отвечающий за финализатор. Если он удалён окончательно, снимите финализатор вручную.
  - en: '{object} keeps exiting before it becomes Ready'
    ru: '{object} постоянно завершается, не успев перейти в Ready'
  - en: >-
      The container responds for a few seconds after each start, so a single check can show it as healthy. Its previous
      log shows why it exits.
    ru: >-
      После каждого запуска контейнер несколько секунд отвечает, поэтому разовая проверка может пройти. Причина
      завершения — в логе предыдущего запуска.
  - en: Check the previous container log for errors.
    ru: Найдите ошибки в логе предыдущего запуска контейнера.
  - en: Pod {object} is blocked by a scheduling or readiness gate that no controller has cleared
    ru: Под {object} заблокирован условием (scheduling gate или readiness gate), которое не снял ни один контроллер
  - en: 'Start the controller responsible for the scheduling or readiness gate, or remove the gate from the pod template.'
    ru: 'Запустите контроллер, отвечающий за scheduling gate или readiness gate, либо удалите это условие из шаблона пода.'
  - en: 'Pod {object} is stuck in Init: an init container without "restartPolicy: Always" never exits'
    ru: >-
      Под {object} завис в Init: init-контейнер без "restartPolicy: Always" не завершается
  - en: 'Read the init container log. If it is a sidecar, set restartPolicy: Always.'
    ru: 'Прочитайте лог init-контейнера. Если это sidecar, задайте restartPolicy: Always.'
  - en: Service kube-system/kube-dns does not route to the DNS pods
    ru: Service kube-system/kube-dns не направляет трафик на поды DNS
  - en: CoreDNS can be Ready and still receive no queries.
    ru: CoreDNS может быть в состоянии Ready, но не получать запросов.
  - en: Compare the Service's selector and ports with the labels and ports of the CoreDNS pods.
    ru: Сравните селектор и порты Service с метками и портами подов CoreDNS.
  - en: Deployment {object} is scaled to 0 replicas
    ru: Deployment {object} масштабирован до 0 реплик
  - en: Scale the Deployment back up.
    ru: Восстановите число реплик Deployment.
  - en: A container in pod {object} cannot start
    ru: Контейнер пода {object} не запускается
  - en: Check the pod's status, events and previous log.
    ru: Проверьте статус пода, события и лог предыдущего запуска.
  - en: A container in pod {object} keeps exiting
    ru: Контейнер пода {object} постоянно завершается
  - en: The kubelet terminated pod {object}
    ru: kubelet завершил под {object}
  - en: 'Raise activeDeadlineSeconds, or find out why the Job is slow.'
    ru: 'Увеличьте activeDeadlineSeconds или выясните, почему Job выполняется долго.'
  - en: 'Keep the process in the foreground, or run it as a Job.'
    ru: 'Запускайте процесс на переднем плане или используйте Job.'
  - en: 'The Corefile in ConfigMap kube-system/coredns does not serve cluster names'
    ru: 'Corefile в ConfigMap kube-system/coredns не обслуживает имена кластера'
  - en: 'Correct the server block in the Corefile.'
    ru: 'Исправьте блок сервера в Corefile.'
  - en: '{object} does not exist, so the API server rejects the token of {detail}'
    ru: '{object} не существует, поэтому API-сервер отклоняет токен {detail}'
  - en: 'Recreate the ServiceAccount, then restart its pods.'
    ru: 'Создайте ServiceAccount заново и перезапустите его поды.'
  - en: 'Restore the bindings with kubeadm init phase bootstrap-token.'
    ru: 'Восстановите привязки командой kubeadm init phase bootstrap-token.'
  - en: 'kubelet clusterDNS is not the address of the DNS Service'
    ru: 'clusterDNS в kubelet не совпадает с адресом Service DNS'
  - en: 'kubelet clusterDNS on {node} is {kubelet.dns-address}, but the clusterIP of the DNS Service (kube-dns) is {other.coredns.address}'
    ru: 'clusterDNS в kubelet на {node} равен {kubelet.dns-address}, а clusterIP у Service DNS (kube-dns) равен {other.coredns.address}'
  - en: 'The kubelet writes this value to resolv.conf in each new pod. The pod starts, but cannot resolve Service names.'
    ru: 'kubelet записывает это значение в resolv.conf каждого нового пода. Под запускается, но не может разрешать имена Service.'
  - en: 'Pods cannot resolve Service names.'
    ru: 'Поды не могут разрешать имена Service.'
  - en: 'The kubelet configuration differs from the DNS objects in kube-system.'
    ru: 'Конфигурация kubelet расходится с объектами DNS в kube-system.'
  - en: 'Make the two values match. If you change the kubelet, restart it and recreate the pods on its node.'
    ru: 'Приведите значения в соответствие. Если меняете настройку kubelet, перезапустите его и пересоздайте поды на узле.'
  - en: 'kubelet clusterDNS'
    ru: 'clusterDNS в kubelet'
  - en: 'clusterDNS is the address of the DNS Service'
    ru: 'clusterDNS совпадает с адресом Service DNS'
  - en: 'Not enough data to compare the kubelet with cluster DNS'
    ru: 'Недостаточно данных для сравнения kubelet с DNS кластера'
  - en: 'kubelet clusterDomain is not the zone that CoreDNS serves'
    ru: 'clusterDomain в kubelet не совпадает с зоной CoreDNS'
  - en: 'kubelet clusterDomain on {node} is {kubelet.dns-domain}, but the kubernetes plugin in the Corefile serves the zone {other.coredns.zone}'
    ru: 'clusterDomain в kubelet на {node} равен {kubelet.dns-domain}, а плагин kubernetes в Corefile обслуживает зону {other.coredns.zone}'
  - en: 'kubelet clusterDomain on {node} is {kubelet.dns-domain}, but CoreDNS serves the zone {other.coredns.zone}'
    ru: 'clusterDomain в kubelet на {node} равен {kubelet.dns-domain}, а CoreDNS обслуживает зону {other.coredns.zone}'
  - en: 'kubelet clusterDomain'
    ru: 'clusterDomain в kubelet'
  - en: 'clusterDomain is the zone that CoreDNS serves'
    ru: 'clusterDomain совпадает с зоной CoreDNS'
  - en: 'A kubeadm default was removed from an add-on: {object}'
    ru: 'Из дополнения удалена стандартная настройка kubeadm: {object}'
  - en: '{object} denies the pods of {owner}: {detail}'
    ru: '{object} отклоняет поды {owner}: {detail}'
  - en: 'Pod {pod} cannot mount a subPath of volume {volume} at {object}: one is a directory and the other is a file'
    ru: 'Под {pod} не может смонтировать subPath тома {volume} в {object}: один путь — каталог, а другой — файл'
  - en: If the volume has no such key or file, the kubelet creates a directory with that name.
    ru: Если в томе нет такого ключа или файла, kubelet создает каталог с этим именем.
  - en: Check that subPath names an existing key or file, and that mountPath includes the file name.
    ru: Проверьте, что subPath указывает на существующий ключ или файл, а mountPath содержит имя файла.
  - en: 'A Service forwards to a port on which its pod does not listen'
    ru: 'Service направляет трафик на порт, который под не слушает'
  - en: 'Service {subject} has targetPort {workloads.closed-port}, but its pod listens only on {workloads.listening-ports}'
    ru: 'У Service {subject} задан targetPort {workloads.closed-port}, но его под слушает только {workloads.listening-ports}'
  - en: 'The pod is a ready endpoint, but it refuses connections on all of its Service ports. A socket bound to localhost is not reachable from other pods.'
    ru: 'Под считается готовым, но отклоняет соединения на всех портах своих Service. Сокет, привязанный к localhost, недоступен другим подам.'
  - en: 'Set targetPort to the port of the application, or make the application listen on that port on all addresses.'
    ru: 'Укажите в targetPort порт приложения или настройте приложение слушать этот порт на всех адресах.'
  - en: 'Target ports of Services'
    ru: 'Целевые порты Service'
  - en: 'A pod of Service {subject} does not listen on its target port'
    ru: 'Под Service {subject} не слушает целевой порт'
  - en: 'Pods listen on their target ports'
    ru: 'Поды слушают свои целевые порты'
  - en: 'No Service endpoint was found on this node'
    ru: 'На этом узле не найдено конечных точек Service'
  - en: 'Connections to the affected Services fail.'
    ru: 'Соединения с затронутыми Service не работают.'
  - en: 'A ready pod refuses connections on its target ports and listens on another port or address.'
    ru: 'Готовый под отклоняет соединения на целевых портах и слушает другой порт или адрес.'
  - en: 'Lower spec.updateStrategy.rollingUpdate.partition.'
    ru: 'Уменьшите spec.updateStrategy.rollingUpdate.partition.'
  - en: 'Ready endpoints of Services'
    ru: 'Готовые эндпоинты сервисов'
  - en: 'None of the pods of Service {workloads.service-without-endpoints} is Ready. If they are still starting, run the diagnosis again in a minute'
    ru: 'Ни один под сервиса {workloads.service-without-endpoints} не находится в состоянии Ready. Если они ещё запускаются, повторите диагностику через минуту'
  - en: 'No Service with only unready pods was found'
    ru: 'Сервисов, у которых все поды не готовы, не найдено'
  - en: 'Resolvers of running pods'
    ru: 'DNS-серверы работающих подов'
  - en: 'A pod in the namespace {subject} has nameserver {workloads.pod-resolver} in its resolv.conf instead of the cluster DNS address, and that server was not tested. Unless its dnsConfig sets this, recreate the pod'
    ru: 'У пода в пространстве имён {subject} в resolv.conf указан nameserver {workloads.pod-resolver} вместо адреса DNS кластера, и этот сервер не проверялся. Если он не задан в dnsConfig, пересоздайте под'
  - en: 'Pods with cluster search domains use the cluster DNS address'
    ru: 'Поды с поисковыми доменами кластера используют адрес DNS кластера'
  - en: 'kube-proxy ignores Service {workloads.service-without-proxy} because of its label service.kubernetes.io/service-proxy-name, and no pod of that proxy was found'
    ru: 'kube-proxy игнорирует Service {workloads.service-without-proxy} из-за метки service.kubernetes.io/service-proxy-name, а под указанного прокси не найден'
  - en: 'Uncordon {list.subject}'
    ru: 'Снять cordon с {list.subject}'
  - en: 'New pods can be scheduled there. Running pods are not affected.'
    ru: 'Туда снова можно будет назначать новые поды. Работающие поды не затрагиваются.'
  - en: 'Should {list.subject} stay cordoned? Answer no if the maintenance is over.'
    ru: 'Нужно ли оставить cordon на {list.subject}? Ответьте no, если обслуживание закончено.'
  - en: 'Mark the node as schedulable.'
    ru: 'Разрешить назначать поды на узел.'
  - en: 'the nodes stay schedulable'
    ru: 'узлы остаются доступными для планирования'
  - en: 'Remove a taint from {list.subject}'
    ru: 'Снять taint с {list.subject}'
  - en: 'Pods without a toleration can be scheduled there. Running pods are not affected.'
    ru: 'Туда можно будет назначать поды без toleration. Работающие поды не затрагиваются.'
  - en: 'Taints keep pods off {list.subject}: {list.workloads.custom-taint}. Is that intended? Answer no to remove one.'
    ru: 'Поды не попадают на {list.subject} из-за taint: {list.workloads.custom-taint}. Так и задумано? Ответьте no, чтобы снять один из них.'
  - en: 'Which taint should be removed?'
    ru: 'Какой taint снять?'
  - en: 'Remove the taint {option.taint}.'
    ru: 'Снять taint {option.taint}.'
  - en: 'the taint does not return'
    ru: 'taint не появляется снова'
  - en: 'Node {machine} is NotReady'
    ru: 'Узел {machine} в состоянии NotReady'
  - en: 'Diagnose {machine} over SSH.'
    ru: 'Продиагностируйте {machine} по SSH.'
  - en: 'Node {machine} takes no pods: {detail}'
    ru: 'Узел {machine} не принимает поды: {detail}'
  - en: 'The static pod {pod} is failing'
    ru: 'Статический под {pod} не работает'
  - en: 'No controller has removed the scheduling gate {actual} of {object}'
    ru: 'Ни один контроллер не снял scheduling gate {actual} у {object}'
  - en: 'Start the controller that owns the gate, or remove the gate from the pod template.'
    ru: 'Запустите контроллер, которому принадлежит gate, или уберите gate из шаблона пода.'
  - en: 'The pods of the workload are replaced.'
    ru: 'Поды рабочей нагрузки будут заменены.'
  - en: '{object} names the scheduler {actual}, which does not respond'
    ru: '{object} указывает планировщик {actual}, который не отвечает'
  - en: 'Start that scheduler, or remove schedulerName from the pod template.'
    ru: 'Запустите этот планировщик или уберите schedulerName из шаблона пода.'
  - en: 'kube-scheduler has not looked at the pods of {object}'
    ru: 'kube-scheduler не рассматривал поды {object}'
  - en: 'No node matches {actual}, which {object} requires'
    ru: 'Ни один узел не соответствует условию {actual}, которого требует {object}'
  - en: 'Correct the selector in the pod template, or label the nodes that are meant.'
    ru: 'Исправьте селектор в шаблоне пода или добавьте метку нужным узлам.'
  - en: '{object} is cordoned, and {workload} fits no other node'
    ru: '{object} закрыт (cordon), а на другие узлы {workload} не помещается'
  - en: 'Uncordon the node if its maintenance is over.'
    ru: 'Снимите cordon, если обслуживание узла закончено.'
  - en: 'Only if you need to undo that:'
    ru: 'Только если это нужно отменить:'
  - en: 'The failure returns.'
    ru: 'Сбой вернётся.'
  - en: '{workload} does not tolerate the taint {detail} of {object}'
    ru: 'У {workload} нет toleration для taint {detail} на {object}'
  - en: 'Add a toleration to the pod template, or remove the taint if it is not intended.'
    ru: 'Добавьте toleration в шаблон пода или снимите taint, если он не нужен.'
  - en: 'Only control plane nodes fit {workload}, and their taint keeps it off'
    ru: 'Для {workload} подходят только узлы control plane, а их taint его не пускает'
  - en: 'Join a worker node. In a cluster without workers, remove the taint instead.'
    ru: 'Добавьте рабочий узел. В кластере без рабочих узлов вместо этого снимите taint.'
  - en: 'Any pod can then run next to etcd and the cluster''s keys.'
    ru: 'После этого любой под сможет работать рядом с etcd и ключами кластера.'
  - en: '{object} requests {amount} of {detail}, but the largest node has {limit}'
    ru: '{object} запрашивает {amount} ресурса {detail}, а на самом большом узле есть {limit}'
  - en: 'Lower the request in the pod template, or add a node with enough room.'
    ru: 'Уменьшите request в шаблоне пода или добавьте узел, где хватит места.'
  - en: '{object} requests {amount} of {detail}, but {machine} has only {limit} left'
    ru: '{object} запрашивает {amount} ресурса {detail}, а на {machine} осталось только {limit}'
  - en: 'The scheduler counts what pods request, not what they use. No other suitable node has more room.'
    ru: 'Планировщик учитывает запросы подов, а не фактическое потребление. На других подходящих узлах места не больше.'
  - en: 'See which pods hold the requests on that node.'
    ru: 'Посмотрите, какие поды заняли ресурсы этого узла.'
  - en: '{object} has reached its limit of {actual} pods'
    ru: '{object} достиг предела числа подов: {actual}'
  - en: 'Add a node, or raise maxPods in the configuration of the kubelet.'
    ru: 'Добавьте узел или увеличьте maxPods в конфигурации kubelet.'
  - en: '{related} holds the host port {actual} that {object} needs'
    ru: '{related} занимает порт узла {actual}, который нужен {object}'
  - en: 'Change or remove hostPort in the pod template, or run fewer replicas.'
    ru: 'Измените или уберите hostPort в шаблоне пода либо уменьшите число реплик.'
  - en: '{object} is tied to nodes on which {workload} cannot run'
    ru: '{object} привязан к узлам, на которых {workload} не может работать'
  - en: 'Compare the volume''s node affinity with the nodes and the pod''s own constraints.'
    ru: 'Сравните node affinity тома с узлами и ограничениями самого пода.'
  - en: 'Pod anti-affinity leaves no node for {object}'
    ru: 'Из-за anti-affinity подов для {object} не остаётся узла'
  - en: 'Relax the constraint in the pod template, run fewer replicas, or add nodes.'
    ru: 'Ослабьте ограничение в шаблоне пода, уменьшите число реплик или добавьте узлы.'
  - en: 'No node runs the pods that the pod affinity of {object} requires'
    ru: 'Ни на одном узле нет подов, которых требует pod affinity у {object}'
  - en: 'No node satisfies the topology spread constraints of {object}'
    ru: 'Ни один узел не удовлетворяет topologySpreadConstraints у {object}'
  - en: 'No suitable node has enough {resource} left for {object}'
    ru: 'Ни на одном подходящем узле не хватает ресурса {resource} для {object}'
  - en: 'No suitable node has the host ports of {object} free'
    ru: 'Ни на одном подходящем узле не свободны порты, нужные {object}'
  - en: 'No schedulable node matches the node selector or affinity of {object}'
    ru: 'Ни один доступный узел не соответствует nodeSelector или affinity у {object}'
  - en: '{object} cannot be scheduled'
    ru: '{object} не удаётся запланировать'
  - en: '{object} does not exist'
    ru: '{object} не существует'
  - en: 'Create the claim, or correct claimName in {workload}.'
    ru: 'Создайте PVC или исправьте claimName в {workload}.'
  - en: '{object} is not bound'
    ru: '{object} не привязан к тому'
  - en: '{object} does not exist, so {related} gets no volume'
    ru: '{object} не существует, поэтому {related} не получает том'
  - en: 'List the classes that exist.'
    ru: 'Выведите существующие классы.'
  - en: 'Create the class, or recreate the claim with one that exists. The class of a claim cannot be changed.'
    ru: 'Создайте класс или пересоздайте PVC с существующим. Изменить класс у PVC нельзя.'
  - en: '{object} names no StorageClass, and the cluster has no default'
    ru: '{object} не указывает StorageClass, а класса по умолчанию в кластере нет'
  - en: 'kubeadm installs no storage provisioner.'
    ru: 'kubeadm не устанавливает provisioner для томов.'
  - en: 'Make a class the default. If there is none, install a provisioner first.'
    ru: 'Назначьте класс по умолчанию. Если классов нет, сначала установите provisioner.'
  - en: 'Every claim without a class gets a volume of this one.'
    ru: 'Каждый PVC без класса получит том этого класса.'
  - en: 'No PersistentVolume is available for {object}, and none is provisioned'
    ru: 'Для {object} нет свободного PersistentVolume, и автоматически он не создаётся'
  - en: 'Create a PersistentVolume with the class, size and access mode of the claim.'
    ru: 'Создайте PersistentVolume с классом, размером и режимом доступа этого PVC.'
  - en: 'The {field} of {object} does not fit {related}'
    ru: '{field} у {object} не подходит для {related}'
  - en: 'Correct the volume or the claim. A Released volume still has the data of its previous claim.'
    ru: 'Исправьте том или PVC. Том в состоянии Released ещё содержит данные прежнего PVC.'
  - en: 'The provisioner {detail} fails to create volumes of {object}'
    ru: 'Provisioner {detail} не может создать тома класса {object}'
  - en: 'Correct what the event names, in the parameters of the class or in the storage system.'
    ru: 'Исправьте то, что названо в событии, в параметрах класса или в системе хранения.'
  - en: '{object} is scaled to 0, so new claims get no volume'
    ru: 'У {object} 0 реплик, поэтому новые PVC не получают том'
  - en: 'Scale the provisioner back to 1.'
    ru: 'Верните provisioner одну реплику.'
  - en: 'Running pods are not affected.'
    ru: 'Работающие поды не затрагиваются.'
  - en: 'The provisioner {detail} of {object} is not running, or does not respond'
    ru: 'Provisioner {detail} класса {object} не запущен или не отвечает'
  - en: 'Install or start the provisioner, or correct its name in the class.'
    ru: 'Установите или запустите provisioner либо исправьте его имя в классе.'
  - en: 'The volume of {related} is still attached to {machine}, which is NotReady'
    ru: 'Том {related} всё ещё подключён к узлу {machine}, который в состоянии NotReady'
  - en: 'Make sure that {machine} is powered off, then mark it as out of service.'
    ru: 'Убедитесь, что {machine} выключен, затем пометьте его как выведенный из эксплуатации.'
  - en: 'If the node still runs, two writers can corrupt the volume.'
    ru: 'Если узел ещё работает, одновременная запись может повредить том.'
  - en: 'Remove the mark once the node is back.'
    ru: 'Снимите пометку, когда узел вернётся.'
  - en: 'The CSI driver {driver} is not registered on {machine}'
    ru: 'Драйвер CSI {driver} не зарегистрирован на {machine}'
  - en: 'Check that the driver''s node plugin runs on that node.'
    ru: 'Проверьте, работает ли на этом узле node-плагин драйвера.'
  - en: 'A volume of {object} is attached to another node, and allows only one'
    ru: 'Том {object} подключён к другому узлу и допускает только один'
  - en: 'Run one replica with the strategy Recreate, or use a ReadWriteMany volume.'
    ru: 'Оставьте одну реплику со стратегией Recreate или используйте том ReadWriteMany.'
  - en: '{object} needs {path} on {machine}, which is missing or has another type'
    ru: '{object} требует {path} на {machine}, но такого пути нет или у него другой тип'
  - en: 'Create it on the node, or correct the hostPath volume.'
    ru: 'Создайте его на узле или исправьте том hostPath.'
  - en: 'A volume of {object} cannot be mounted on {machine}'
    ru: 'Том {object} не удаётся смонтировать на {machine}'
  - en: '{object} does not exist, and {workload} needs it'
    ru: '{object} не существует, а он нужен {workload}'
  - en: 'Create it, or correct its name in the pod template. The pods then start by themselves.'
    ru: 'Создайте его или исправьте имя в шаблоне пода. После этого поды запустятся сами.'
  - en: '{object} has no key {detail}, and {workload} needs it'
    ru: 'В {object} нет ключа {detail}, а он нужен {workload}'
  - en: 'List the keys that it has.'
    ru: 'Выведите его ключи.'
  - en: 'Add the key, or correct its name in the pod template.'
    ru: 'Добавьте ключ или исправьте его имя в шаблоне пода.'
  - en: 'The image name {actual} is invalid'
    ru: 'Имя образа {actual} недопустимо'
  - en: 'Set an image that exists.'
    ru: 'Укажите существующий образ.'
  - en: 'The image {actual} is not on {machine}, and imagePullPolicy is Never'
    ru: 'Образа {actual} нет на {machine}, а imagePullPolicy равна Never'
  - en: 'Import the image on the node, or change imagePullPolicy.'
    ru: 'Импортируйте образ на узел или измените imagePullPolicy.'
  - en: 'The registry limits the rate of pulls, and refuses {actual}'
    ru: 'Реестр ограничивает частоту загрузок и не отдаёт {actual}'
  - en: 'Wait for the limit to reset, log in with a pull secret, or use a mirror.'
    ru: 'Дождитесь сброса лимита, войдите с помощью pull secret или используйте зеркало.'
  - en: '{machine} does not trust the certificate of the registry {registry}'
    ru: '{machine} не доверяет сертификату реестра {registry}'
  - en: 'The registry {registry} speaks plain HTTP, and {machine} expects HTTPS'
    ru: 'Реестр {registry} работает по HTTP, а {machine} ожидает HTTPS'
  - en: '{machine} cannot resolve the registry {registry}'
    ru: '{machine} не может разрешить имя реестра {registry}'
  - en: 'Check the name in the image. If it is right, diagnose {machine} over SSH.'
    ru: 'Проверьте имя в образе. Если оно верно, продиагностируйте {machine} по SSH.'
  - en: '{machine} cannot connect to the registry {registry}'
    ru: '{machine} не может подключиться к реестру {registry}'
  - en: 'The pull secret {secret} of {object} does not exist'
    ru: 'Pull secret {secret} у {object} не существует'
  - en: 'Create a pull secret with valid credentials, and list it in imagePullSecrets.'
    ru: 'Создайте pull secret с действующими учётными данными и укажите его в imagePullSecrets.'
  - en: 'The image {actual} does not exist, or the registry requires a login'
    ru: 'Образ {actual} не существует, либо реестр требует входа'
  - en: 'The registry refuses to give {actual} without valid credentials'
    ru: 'Реестр не отдаёт {actual} без действующих учётных данных'
  - en: 'The image {actual} is not built for the architecture of {machine}'
    ru: 'Образ {actual} не собран для архитектуры узла {machine}'
  - en: 'The image {actual} does not exist in its registry'
    ru: 'Образ {actual} не существует в своём реестре'
  - en: 'The image {actual} cannot be pulled'
    ru: 'Не удаётся загрузить образ {actual}'
  - en: 'The command {command} of {object} is not in its image, or is not executable'
    ru: 'Команды {command} из {object} нет в образе, или она не исполняемая'
  - en: '{object} sets runAsNonRoot, but its image has no numeric non-root user'
    ru: '{object} задаёт runAsNonRoot, но в образе нет числового пользователя, отличного от root'
  - en: 'Set runAsUser in the pod template, or use an image that runs as another user.'
    ru: 'Задайте runAsUser в шаблоне пода или возьмите образ, работающий от другого пользователя.'
  - en: 'The container {container} of {object} cannot start'
    ru: 'Контейнер {container} в {object} не запускается'
  - en: '{machine} cannot create the sandbox for {object}'
    ru: '{machine} не может создать sandbox для {object}'
  - en: 'The container {container} of {object} is killed at its memory limit of {actual}'
    ru: 'Контейнер {container} в {object} завершается по лимиту памяти {actual}'
  - en: 'Raise the limit, unless the application leaks memory.'
    ru: 'Увеличьте лимит, если только в приложении нет утечки памяти.'
  - en: 'The {detail} probe of {object} checks port {actual}, on which nothing listens'
    ru: 'Проба {detail} в {object} проверяет порт {actual}, который никто не слушает'
  - en: 'Set the probe''s port to the one on which the container listens.'
    ru: 'Укажите в пробе порт, который слушает контейнер.'
  - en: 'The readiness probe of {object} requests a path that does not exist'
    ru: 'Проба readiness в {object} запрашивает несуществующий путь'
  - en: 'Correct the probe, or give the container more time with a startup probe.'
    ru: 'Исправьте пробу или дайте контейнеру больше времени с помощью startup-пробы.'
  - en: 'The container {container} of {object} fails its readiness probe'
    ru: 'Контейнер {container} в {object} не проходит пробу readiness'
  - en: 'The kubelet restarts {container} of {object} because its {detail} probe fails'
    ru: 'kubelet перезапускает {container} в {object}, так как не проходит проба {detail}'
  - en: 'Read the log of the container''s last run.'
    ru: 'Прочитайте лог последнего запуска контейнера.'
  - en: 'The command of {container} in {object} ends at once, and is restarted'
    ru: 'Команда {container} в {object} сразу завершается и перезапускается'
  - en: 'The container {container} of {object} keeps exiting ({detail})'
    ru: 'Контейнер {container} в {object} постоянно завершается ({detail})'
  - en: 'The container {container} of {object} failed ({detail})'
    ru: 'Контейнер {container} в {object} завершился с ошибкой ({detail})'
  - en: '{object} was evicted for exceeding its limit on ephemeral storage'
    ru: '{object} вытеснен за превышение лимита временного хранилища'
  - en: 'Raise the limit, or write the data to a persistent volume.'
    ru: 'Увеличьте лимит или пишите данные в постоянный том.'
  - en: 'The pod {namespace}/{pod} has failed ({detail})'
    ru: 'Под {namespace}/{pod} завершился сбоем ({detail})'
  - en: 'The quota {namespace}/{quota} is used up, so {object} gets no new pods'
    ru: 'Квота {namespace}/{quota} исчерпана, поэтому {object} не получает новых подов'
  - en: 'Compare the quotas of the namespace with their usage.'
    ru: 'Сравните квоты пространства имён с их использованием.'
  - en: 'Raise the quota, or lower the requests in the namespace.'
    ru: 'Увеличьте квоту или уменьшите запросы в этом пространстве имён.'
  - en: 'ResourceQuota {namespace}/{quota} requires requests or limits that {object} lacks'
    ru: 'ResourceQuota {namespace}/{quota} требует requests или limits, которых нет у {object}'
  - en: 'Set the resources that the message names in the pod template.'
    ru: 'Задайте в шаблоне пода ресурсы, названные в сообщении.'
  - en: 'A LimitRange in {namespace} rejects the resources of {object}'
    ru: 'LimitRange в {namespace} отклоняет ресурсы {object}'
  - en: 'Compare the LimitRange with the pod template, and change either.'
    ru: 'Сравните LimitRange с шаблоном пода и измените одно из двух.'
  - en: '{object} violates the Pod Security level {level} of its namespace'
    ru: '{object} нарушает уровень Pod Security {level} своего пространства имён'
  - en: 'Set the securityContext that the message asks for in the pod template.'
    ru: 'Задайте в шаблоне пода securityContext, которого требует сообщение.'
  - en: 'ServiceAccount {namespace}/{account} does not exist, and {object} needs it'
    ru: 'ServiceAccount {namespace}/{account} не существует, а он нужен {object}'
  - en: 'Create it, or correct serviceAccountName in the pod template.'
    ru: 'Создайте его или исправьте serviceAccountName в шаблоне пода.'
  - en: 'The admission webhook {name} does not answer, so no pods are created'
    ru: 'Admission webhook {name} не отвечает, поэтому поды не создаются'
  - en: 'The API server rejects the pods of {object}'
    ru: 'API-сервер отклоняет поды {object}'
  - en: '{object} was terminated at its deadline of {actual} seconds'
    ru: '{object} остановлен по истечении срока: {actual} с'
  - en: 'The selector {actual} of {object} matches no pod; {related} has {expected}'
    ru: 'Селектор {actual} у {object} не выбирает ни одного пода; у {related} метки {expected}'
  - en: 'Set the selector to the labels of those pods.'
    ru: 'Задайте в селекторе метки этих подов.'
  - en: 'The Service sends its traffic to those pods.'
    ru: 'Service направит свой трафик на эти поды.'
  - en: 'The targetPort {actual} of {object} is not a port of {related}'
    ru: 'targetPort {actual} у {object} не является портом {related}'
  - en: 'Set targetPort to the port on which the pods listen.'
    ru: 'Укажите в targetPort порт, который слушают поды.'
  - en: 'The selector {actual} of {object} matches no pod'
    ru: 'Селектор {actual} у {object} не выбирает ни одного пода'
  - en: 'Compare it with the labels of the pods in its namespace.'
    ru: 'Сравните его с метками подов в этом пространстве имён.'
  - en: '{object} is scaled to 0, so {related} has no endpoints'
    ru: 'У {object} 0 реплик, поэтому у {related} нет endpoints'
  - en: 'Scale it up, unless it was stopped on purpose.'
    ru: 'Увеличьте число реплик, если он не был остановлен намеренно.'
  - en: 'The load balancer controller gives {object} no address'
    ru: 'Контроллер балансировщика не выдаёт адрес {object}'
  - en: 'Correct what the event names, such as an address pool that is missing or full.'
    ru: 'Исправьте то, что названо в событии, например отсутствующий или исчерпанный пул адресов.'
  - en: '{object} has no external address: no load balancer controller serves it'
    ru: 'У {object} нет внешнего адреса: его не обслуживает ни один контроллер балансировщика'
  - en: 'Kubernetes itself has no load balancer for bare metal.'
    ru: 'В самом Kubernetes нет балансировщика для собственного оборудования.'
  - en: 'Install or start a controller such as MetalLB or kube-vip, or use the Service''s node port.'
    ru: 'Установите или запустите контроллер, например MetalLB или kube-vip, либо используйте node port этого Service.'
  - en: '{object} allows no eviction, so {machine} cannot be drained'
    ru: '{object} не допускает вытеснения, поэтому drain узла {machine} невозможен'
  - en: 'Add a replica to {related}, or relax the budget.'
    ru: 'Добавьте реплику в {related} или ослабьте бюджет.'
  - en: '{object} stays in Terminating because of the finalizer {actual}'
    ru: '{object} остаётся в Terminating из-за finalizer {actual}'
  - en: 'Restore the controller that owns the finalizer. Remove the finalizer only if that controller is gone for good.'
    ru: 'Восстановите контроллер, которому принадлежит finalizer. Удаляйте finalizer, только если контроллера больше не будет.'
  - en: 'Whatever the controller would have cleaned up stays behind.'
    ru: 'Всё, что должен был удалить контроллер, останется.'
  - en: '{object} stays in Terminating because {related} still uses it'
    ru: '{object} остаётся в Terminating, так как его ещё использует {related}'
  - en: 'Back up the data, then remove that pod. The claim, and usually its volume, are deleted with it.'
    ru: 'Сохраните данные, затем удалите этот под. Вместе с ним удалится PVC и, как правило, его том.'
  - en: '{object} stays in Terminating because the API {api} is unavailable'
    ru: '{object} остаётся в Terminating, так как API {api} недоступен'
  - en: 'Restore the backend of that APIService, or delete the APIService if it is stale.'
    ru: 'Восстановите бэкенд этого APIService или удалите APIService, если он устарел.'
  - en: '{object} stays in Terminating'
    ru: '{object} остаётся в Terminating'
  - en: '{workload} cannot be deleted'
    ru: '{workload} не удаётся удалить'
  - en: '{workload}: {count} not Ready ({status})'
    ru: '{workload}: не готово подов — {count} ({status})'
  - en: 'Clients cannot reach {workload}'
    ru: 'Клиенты не могут подключиться к {workload}'
  - en: '{workload} has no volume'
    ru: 'У {workload} нет тома'
  - en: 'kubectl drain does not finish'
    ru: 'kubectl drain не завершается'
  - en: '{workload} lacks pods'
    ru: 'У {workload} не хватает подов'
  - en: 'API objects'
    ru: 'Объекты API'
  - en: 'why this happens on {machine}'
    ru: 'почему это происходит на {machine}'
  - en: 'whether kube-scheduler renews its lease'
    ru: 'продлевает ли kube-scheduler свой Lease'
  - en: 'the nodes that the pod was compared with'
    ru: 'узлы, с которыми сравнивался под'
  - en: 'the claims with their volumes, classes and events'
    ru: 'PVC вместе с томами, классами и событиями'
  - en: 'the events that say why'
    ru: 'события, в которых указана причина'
  - en: 'the status and the events of the pod'
    ru: 'статус и события пода'
  - en: 'the log of the container'
    ru: 'лог контейнера'
  - en: 'the log of the container''s last run'
    ru: 'лог последнего запуска контейнера'
  - en: 'its conditions and events'
    ru: 'его условия и события'
  - en: 'The failure returns. With the effect NoExecute, pods without a toleration are evicted.'
    ru: 'Сбой вернётся. При эффекте NoExecute поды без toleration будут вытеснены.'
  - en: '{object} has failed ({detail})'
    ru: '{object} завершился сбоем ({detail})'
  - en: '{object} stays in Terminating on {machine}'
    ru: '{object} остаётся в Terminating на {machine}'
  - en: 'Let the pod template select a worker, or add a toleration if it belongs on the control plane.'
    ru: 'Выберите в шаблоне пода рабочий узел или добавьте toleration, если поду место на control plane.'
  - en: 'Set {match.path} to {match.replacement}.'
    ru: 'Задать для {match.path} значение {match.replacement}.'
  - en: 'Scale {match.object} to 0'
    ru: 'Уменьшить число реплик {match.object} до 0'
  - en: 'Which application may be stopped to free the memory of {match.machine}?'
    ru: 'Какое приложение можно остановить, чтобы освободить память {match.machine}?'
  - en: 'Set spec.replicas to 0.'
    ru: 'Задать для spec.replicas значение 0.'
  - en: 'the node is Ready, and has no memory pressure'
    ru: 'узел в состоянии Ready, и памяти ему хватает'
  - en: 'the Service has a ready endpoint with a port'
    ru: 'у сервиса есть готовая конечная точка с портом'
  - en: 'Which application should get the traffic of {match.object}?'
    ru: 'Какое приложение должно получать трафик {match.object}?'
  - en: 'Remove {match.surplus} from the selector of {match.object}'
    ru: 'Убрать {match.surplus} из селектора {match.object}'
  - en: 'Remove the label from the selector.'
    ru: 'Убрать метку из селектора.'
  - en: 'Give {match.object} an external IP address'
    ru: 'Назначить {match.object} внешний IP-адрес'
  - en: 'On which address of a node should {match.object} be reachable?'
    ru: 'По какому адресу узла должен быть доступен {match.object}?'
  - en: 'Add {option.address} to spec.externalIPs.'
    ru: 'Добавить {option.address} в spec.externalIPs.'
  - en: 'Let {match.object} allow one eviction'
    ru: 'Разрешить в {match.object} одно выселение'
  - en: 'May {match.related} lose a pod until it has started on another node? Answer allowed if so; otherwise, add a replica.'
    ru: 'Может ли {match.related} остаться без пода, пока тот не запустится на другом узле? Если да, ответьте allowed; иначе добавьте реплику.'
  - en: 'the budget allows an eviction, or one has happened'
    ru: 'бюджет разрешает выселение, или оно уже произошло'
  - en: 'Remove the finalizer {match.actual} from the objects in {match.object}'
    ru: 'Убрать финализатор {match.actual} у объектов в {match.object}'
  - en: 'The namespace is deleted. Whatever the controller would have cleaned up stays behind.'
    ru: 'Пространство имён будет удалено. Всё, что должен был убрать контроллер, останется.'
  - en: 'A controller must clean up for {match.actual}. Answer retired if it is gone for good; otherwise, restore it.'
    ru: 'Для {match.actual} очистку должен выполнить контроллер. Ответьте retired, если он удалён навсегда; иначе восстановите его.'
  - en: 'the finalizer no longer holds the namespace'
    ru: 'финализатор больше не удерживает пространство имён'
  - en: 'Mark {match.machine} as out of service'
    ru: 'Пометить {match.machine} как выведенный из работы'
  - en: 'If {match.machine} still runs, two writers can corrupt a volume. Enter its name once you know that it is powered off.'
    ru: 'Если {match.machine} ещё работает, одновременная запись может повредить том. Введите его имя, когда убедитесь, что он выключен.'
  - en: 'Add the taint node.kubernetes.io/out-of-service.'
    ru: 'Добавить taint node.kubernetes.io/out-of-service.'
  - en: 'no pod of the application waits for the node'
    ru: 'ни один под приложения не ждёт этот узел'
  - en: 'Make {match.detail} the default StorageClass'
    ru: 'Сделать {match.detail} классом StorageClass по умолчанию'
  - en: 'Which StorageClass should claims without a class use?'
    ru: 'Какой StorageClass должны использовать PVC без класса?'
  - en: 'Annotate the class as the default.'
    ru: 'Отметить класс аннотацией как класс по умолчанию.'
  - en: 'the claim has the class'
    ru: 'у PVC есть класс'
  - en: 'Create a volume on a node for {match.related}'
    ru: 'Создать на узле том для {match.related}'
  - en: 'Which node should store the data of {match.related}?'
    ru: 'На каком узле хранить данные {match.related}?'
  - en: 'In which directory under /srv, /mnt or /data? The pods get all that it holds.'
    ru: 'В каком каталоге внутри /srv, /mnt или /data? Поды получат всё его содержимое.'
  - en: 'Create a hostPath PersistentVolume that is reserved for the claim.'
    ru: 'Создать PersistentVolume типа hostPath, зарезервированный для этого PVC.'
  - en: 'the claim is bound'
    ru: 'PVC привязан'
  - en: 'kube-controller-manager has not looked at {object}'
    ru: 'kube-controller-manager ещё не обработал {object}'
  - en: 'whether kube-controller-manager renews its lease'
    ru: 'продлевает ли kube-controller-manager свой lease'
  - en: '{object} is paused, so its pod template is not rolled out'
    ru: '{object} приостановлен, поэтому его шаблон пода не развёртывается'
  - en: 'The partition {actual} of {object} excludes all its pods from the rollout'
    ru: 'Значение partition {actual} в {object} исключает из обновления все его поды'
  - en: '{object} assigns its pods to the node {actual}, which does not exist'
    ru: '{object} назначает свои поды на узел {actual}, которого не существует'
  - en: 'Remove nodeName from the pod template, or correct it.'
    ru: 'Уберите nodeName из шаблона пода или исправьте его.'
  - en: '{object} cannot scale {related}, whose pods request no {resource}'
    ru: '{object} не может масштабировать {related}: его поды не запрашивают {resource}'
  - en: 'Set the request in the pod template: utilization is a percentage of it.'
    ru: 'Задайте запрос в шаблоне пода: загрузка считается в процентах от него.'
  - en: '{object} scales {related}, which does not exist'
    ru: '{object} масштабирует {related}, которого не существует'
  - en: 'Correct scaleTargetRef, or delete the autoscaler.'
    ru: 'Исправьте scaleTargetRef или удалите автомасштабирование.'
  - en: '{object} gets no metrics, because the cluster serves no metrics API'
    ru: '{object} не получает метрики: в кластере нет API метрик'
  - en: 'Install metrics-server, or restore it.'
    ru: 'Установите или восстановите metrics-server.'
  - en: '{object} cannot scale {related}'
    ru: '{object} не может масштабировать {related}'
  - en: '{object} stays in Terminating because of the finalizer {actual} in it'
    ru: '{object} остаётся в Terminating из-за финализатора {actual} в нём'
  - en: 'Another pod uses the ReadWriteOncePod claim of {object}'
    ru: 'PVC с режимом ReadWriteOncePod, нужный {object}, занят другим подом'
  - en: 'Stop the other pod. A Deployment with such a claim needs the strategy Recreate.'
    ru: 'Остановите другой под. Deployment с таким PVC нужна стратегия Recreate.'
  - en: '{workload} gets no new pod: {pod} stays in Terminating on {machine}, which is down'
    ru: '{workload} не получает новый под: {pod} остаётся в Terminating на недоступном узле {machine}'
  - en: 'Every pod in the namespace can pull with these credentials.'
    ru: 'С этими учётными данными сможет загружать образы любой под пространства имён.'
  - en: 'The postStart hook of {container} in {object} fails'
    ru: 'Хук postStart контейнера {container} в {object} завершается с ошибкой'
  - en: '{object} cannot mount a subPath of the volume {volume}: one side is a directory'
    ru: '{object} не может смонтировать subPath тома {volume}: одна из сторон — каталог'
  - en: '{machine} runs out of memory, and {object} has no memory limit'
    ru: 'На {machine} заканчивается память, а у {object} нет лимита памяти'
  - en: 'Set a memory limit that the node can provide, or run fewer replicas there.'
    ru: 'Задайте лимит памяти, который узел может обеспечить, или запускайте на нём меньше реплик.'
  - en: 'The container {container} of {object} writes to a read-only file system'
    ru: 'Контейнер {container} в {object} пишет в файловую систему, доступную только для чтения'
  - en: 'Mount a writable volume such as an emptyDir there, or turn off readOnlyRootFilesystem.'
    ru: 'Смонтируйте туда том для записи, например emptyDir, или отключите readOnlyRootFilesystem.'
  - en: 'The container {container} of {object} needs a service account token, and has none'
    ru: 'Контейнеру {container} в {object} нужен токен сервисного аккаунта, но его нет'
  - en: 'The ServiceAccount {account} of {object} may not {verb} {resource}'
    ru: 'ServiceAccount {account} в {object} не разрешено действие {verb} для {resource}'
  - en: 'Bind a Role with that permission to the ServiceAccount, or correct serviceAccountName.'
    ru: 'Привяжите к ServiceAccount роль с этим разрешением или исправьте serviceAccountName.'
  - en: 'The program in {container} of {object} is not built for the architecture of {machine}'
    ru: 'Программа в {container} из {object} собрана не для архитектуры {machine}'
  - en: 'Use an image for the architecture of the node. A script needs a first line that begins with #!.'
    ru: 'Используйте образ для архитектуры узла. Скрипт должен начинаться со строки #!.'
  - en: '{machine} is low on memory, and evicts {object}, which uses more than it requests'
    ru: 'На {machine} мало памяти, и он выселяет {object}, который использует больше, чем запрашивает'
  - en: 'The kubelet stops the pods of {object} at their activeDeadlineSeconds'
    ru: 'kubelet останавливает поды {object} по истечении activeDeadlineSeconds'
  - en: '{object} stays in Init, because its init container {container} does not exit'
    ru: '{object} остаётся в Init: его init-контейнер {container} не завершается'
  - en: 'No controller has cleared the readiness gate of {object}'
    ru: 'Ни один контроллер не снял readiness gate у {object}'
  - en: '{object} has no selector and no endpoints; {related} has {expected}'
    ru: 'У {object} нет ни селектора, ни эндпоинтов; у {related} метки {expected}'
  - en: '{object} sends {related} to {actual}, which no pod has'
    ru: '{object} направляет {related} на адрес {actual}, которого нет ни у одного пода'
  - en: 'Correct the address, or delete the slice and give the Service a selector.'
    ru: 'Исправьте адрес или удалите EndpointSlice и задайте сервису селектор.'
  - en: 'Start {machine} if you can. Otherwise, make sure that it is powered off, then mark it as out of service.'
    ru: 'Запустите {machine}, если это возможно. Иначе убедитесь, что узел выключен, и пометьте его как выведенный из эксплуатации.'
  - en: "Its kernel accepts connections, but neither sshd nor the kubelet answers. A saturated disk looks the same."
    ru: "Ядро узла принимает соединения, но ни sshd, ни kubelet не отвечают. Перегруженный диск выглядит так же."
  - en: "{object} has too few Ready pods"
    ru: "У {object} не хватает подов в состоянии Ready"
  - en: "its pods and their events"
    ru: "его поды и их события"
  - en: "{workload} does not scale its target"
    ru: "{workload} не масштабирует свою цель"
  - en: 'It replaces what the Secret holds. Whoever can create a pod in {match.namespace} can read the password, so use one that can only pull.'
    ru: 'Содержимое секрета будет заменено. Пароль сможет прочитать каждый, кто может создать под в {match.namespace}, поэтому выберите такой, который позволяет только скачивать образы.'
  - en: 'What is its password or token?'
    ru: 'Какой у него пароль или токен?'
  - en: '{machine} hangs, probably out of memory: {object} has no memory limit'
    ru: '{machine} завис, вероятно, из-за нехватки памяти: у {object} нет лимита памяти'
  - en: 'Stop {object}, which started last on that node.'
    ru: 'Остановите {object}: он запустился на этом узле последним.'
  - en: 'The application stops.'
    ru: 'Приложение остановится.'
  - en: 'If {machine} does not recover within a few minutes, restart it from its console or hypervisor.'
    ru: 'Если {machine} не восстановится за несколько минут, перезапустите его из консоли или гипервизора.'
  - en: 'Save a registry login in {match.related}'
    ru: 'Сохранить учётные данные реестра в {match.related}'
  - en: 'Which user name may pull {match.actual}?'
    ru: 'Какому пользователю разрешено скачивать {match.actual}?'
  - en: 'Which registry server has {match.actual}?'
    ru: 'На каком сервере реестра хранится {match.actual}?'
  - en: 'Create or update the Secret with the login for {option.registry}.'
    ru: 'Создать или обновить секрет с учётными данными для {option.registry}.'
  - en: 'no pod waits for the image'
    ru: 'ни один под не ждёт этот образ'
  - en: Helm marks a revision as pending before it changes anything. If the process is killed, the mark stays and blocks later upgrades.
    ru: Перед изменениями Helm помечает ревизию как pending. Если процесс прерван, пометка остается и блокирует следующие обновления.
  - en: The Helm release is locked by an operation that is still running or was interrupted
    ru: Релиз Helm заблокирован операцией, которая еще идет или была прервана
  - en: Check the revisions of the release and their status.
    ru: Проверьте ревизии релиза и их статус.
  - en: If no pipeline or controller is still working on the release, roll back to the last good revision.
    ru: Если с релизом уже не работает ни конвейер, ни контроллер, откатитесь к последней рабочей ревизии.
  - en: A rollback returns the objects to that revision and can restart pods or delete newer objects. It does not undo data migrations.
    ru: Откат возвращает объекты к этой ревизии и может перезапустить поды или удалить более новые объекты. Миграции данных он не отменяет.
  - en: Save the values of the release, and back up the data of the application.
    ru: Сохраните values релиза и сделайте резервную копию данных приложения.
  - en: If the only revision is pending-install, uninstall the release and install it again.
    ru: Если единственная ревизия имеет статус pending-install, удалите релиз и установите его заново.
  - en: Uninstalling deletes the objects of the release, which can include volume claims and their data.
    ru: При удалении релиза удаляются его объекты, в том числе, возможно, PVC вместе с данными.
  - en: The release does not exist in this namespace, or it is in the uninstalling or uninstalled state.
    ru: Релиза нет в этом пространстве имен, либо он находится в состоянии uninstalling или uninstalled.
  - en: Helm finds no deployed revision of {object} to upgrade in this namespace
    ru: Helm не находит в этом пространстве имен развернутой ревизии {object} для обновления
  - en: Find the namespace and status of the release.
    ru: Найдите пространство имен и статус релиза.
  - en: Pass the right namespace. If the release does not exist, add --install.
    ru: Укажите правильное пространство имен. Если релиза нет, добавьте --install.
  - en: The upgrade changes the objects of the release and can restart pods.
    ru: Обновление изменяет объекты релиза и может перезапустить поды.
  - en: If it is stuck in uninstalling, finish the uninstall and install it again.
    ru: Если релиз завис в состоянии uninstalling, завершите удаление и установите его заново.
  - en: helm install refuses a name that has a release record, even if that release failed, is pending, or its objects were deleted by hand.
    ru: helm install не принимает имя, для которого есть запись о релизе, даже если релиз завершился ошибкой, находится в состоянии pending или его объекты удалены вручную.
  - en: 'The Helm release already exists, or is stuck in a pending or uninstalling state'
    ru: 'Релиз Helm уже существует или завис в состоянии pending либо uninstalling'
  - en: Upgrade the existing release, or choose another name.
    ru: Обновите существующий релиз или выберите другое имя.
  - en: Helm only changes objects whose managed-by label and meta.helm.sh annotations match the release. This one comes from kubectl, another release, or a component bundled with the distribution.
    ru: Helm изменяет только объекты, у которых метка managed-by и аннотации meta.helm.sh соответствуют релизу. Этот объект создан через kubectl, другим релизом или встроенным компонентом дистрибутива.
  - en: '{kind} {object} already exists and does not belong to this Helm release'
    ru: '{kind} {object} уже существует и не принадлежит этому релизу Helm'
  - en: Check who manages the object.
    ru: Проверьте, кто управляет объектом.
  - en: If something else still manages it, upgrade that installation instead, or turn off this object in the chart values.
    ru: Если объектом все еще управляет что-то другое, обновляйте ту установку или отключите этот объект в values чарта.
  - en: Otherwise, save the object as YAML and repeat the command with --take-ownership (Helm 3.17 or later).
    ru: Иначе сохраните объект в YAML и повторите команду с --take-ownership (Helm 3.17 или новее).
  - en: Helm overwrites every conflicting object, and a later uninstall deletes it with its data.
    ru: Helm перезапишет все конфликтующие объекты, а при последующем удалении релиза удалит их вместе с данными.
  - en: Helm compares the cluster version with kubeVersion in Chart.yaml. A version with a suffix such as -eks or -gke matches only a range that ends in -0. helm template uses a built-in version unless you pass --kube-version.
    ru: Helm сравнивает версию кластера с kubeVersion в Chart.yaml. Версия с суффиксом вроде -eks или -gke подходит только под диапазон, который оканчивается на -0. helm template использует встроенную версию, если не передан --kube-version.
  - en: The Helm chart requires Kubernetes {range}, which excludes {version}
    ru: Чарту Helm нужен Kubernetes {range}, и версия {version} не подходит
  - en: Compare the requirement with the cluster version.
    ru: Сравните требование с версией кластера.
  - en: Use a chart version that supports this cluster.
    ru: Используйте версию чарта, которая поддерживает этот кластер.
  - en: Helm stores the chart files, values and rendered manifests of each revision in one Secret. Stray files in the chart directory count too.
    ru: Helm хранит файлы чарта, values и готовые манифесты каждой ревизии в одном Secret. Посторонние файлы в каталоге чарта тоже учитываются.
  - en: The record of the Helm release {object} exceeds the 1 MiB limit of a Secret
    ru: Запись о релизе Helm {object} превышает предел Secret в 1 МиБ
  - en: Find the largest files in the chart.
    ru: Найдите самые большие файлы в чарте.
  - en: List unneeded files in .helmignore, or split the chart.
    ru: Перечислите ненужные файлы в .helmignore или разделите чарт.
  - en: The next upgrade deletes objects that are no longer in the chart.
    ru: Следующее обновление удалит объекты, которых больше нет в чарте.
  - en: An earlier install or upgrade failed or was interrupted. With this policy, the job leaves the release alone until you fix it.
    ru: Предыдущая установка или обновление завершились ошибкой или были прерваны. При такой политике задание не трогает релиз, пока вы его не исправите.
  - en: The Helm controller job stops because the release is {status} and failurePolicy is abort
    ru: 'Задание Helm-контроллера остановлено: релиз в состоянии {status}, а failurePolicy равен abort'
  - en: Read the original error in the DESCRIPTION column.
    ru: Прочитайте исходную ошибку в столбце DESCRIPTION.
  - en: Fix that error, then roll back to the last good revision so that the job can upgrade again.
    ru: Устраните эту ошибку и откатитесь к последней рабочей ревизии, чтобы задание снова могло выполнить обновление.
  - en: Do not switch to the reinstall policy for a network plugin or a chart with CRDs; it uninstalls the release first.
    ru: 'Не включайте политику reinstall для сетевого плагина или чарта с CRD: она сначала удаляет релиз.'
  - en: Helm reads NAME/CHART as a chart in a repository unless that local path exists. Each user has a separate repository list, so sudo sees a different one.
    ru: Helm считает NAME/CHART чартом из репозитория, если такого локального пути нет. У каждого пользователя свой список репозиториев, поэтому под sudo он другой.
  - en: Helm has no chart repository named {object}
    ru: В Helm нет репозитория чартов с именем {object}
  - en: List the repositories of this user.
    ru: Выведите репозитории этого пользователя.
  - en: Add the repository, or correct the path of a local chart. In a HelmChart, set spec.repo.
    ru: Добавьте репозиторий или исправьте путь к локальному чарту. В HelmChart задайте spec.repo.
  - en: Charts run with your permissions in the cluster, so add only repositories that you trust.
    ru: Чарты устанавливаются с вашими правами в кластере, поэтому добавляйте только репозитории, которым доверяете.
  - en: Helm warns that other users can read the kubeconfig; restrict it, but this does not fail the command
    ru: Helm предупреждает, что kubeconfig могут читать другие пользователи; ограничьте доступ, но на работу команды это не влияет
  - en: Longhorn volumes appear on the node as SCSI disks. Unless its configuration excludes them, multipathd claims these disks, and they cannot be formatted or mounted.
    ru: Тома Longhorn видны на узле как SCSI-диски. Если они не исключены в конфигурации multipathd, он захватывает эти диски, и их нельзя отформатировать или смонтировать.
  - en: Another program, usually multipathd, holds the device of the Longhorn volume
    ru: Устройство тома Longhorn занято другой программой, обычно multipathd
  - en: On the node of the pod, check whether the disk has a child device of type mpath.
    ru: На узле пода проверьте, есть ли у диска дочернее устройство типа mpath.
  - en: Add devnode "^sd[a-z0-9]+" to the blacklist section of /etc/multipath.conf, and restart multipathd.
    ru: Добавьте devnode "^sd[a-z0-9]+" в раздел blacklist файла /etc/multipath.conf и перезапустите multipathd.
  - en: This rule excludes every SCSI disk. If the node boots from a SAN or uses multipath storage, add blacklist_exceptions for those disks first.
    ru: Это правило исключает все SCSI-диски. Если узел загружается из SAN или использует хранилище с multipath, сначала добавьте эти диски в blacklist_exceptions.
  - en: The file system is checked before the volume is mounted. If a correction needs confirmation, the mount fails until you run fsck manually.
    ru: Перед монтированием тома проверяется файловая система. Если исправление требует подтверждения, монтирование не проходит, пока вы не запустите fsck вручную.
  - en: The file system of the volume has errors that fsck cannot correct automatically
    ru: В файловой системе тома есть ошибки, которые fsck не может исправить автоматически
  - en: Read the full fsck output in the events of the pod.
    ru: Прочитайте полный вывод fsck в событиях пода.
  - en: Scale the workload to zero, and attach the volume to a node without mounting it (for Longhorn, in its UI).
    ru: Уменьшите число реплик приложения до нуля и подключите том к узлу, не монтируя его (для Longhorn это делается в его интерфейсе).
  - en: The workload is stopped while fsck runs.
    ru: На время исправления приложение остановлено.
  - en: List the errors without changing anything.
    ru: Выведите ошибки, ничего не меняя.
  - en: Take a snapshot or a backup of the volume.
    ru: Создайте снимок или резервную копию тома.
  - en: Correct the errors, detach the volume, and scale the workload up.
    ru: Исправьте файловую систему, отключите том и снова запустите приложение.
  - en: 'This can lose data: fsck removes or truncates damaged files.'
    ru: 'Возможна потеря данных: fsck удаляет или обрезает поврежденные файлы.'
  - en: By default, each replica needs a different node. The node and its disk must allow scheduling, have enough space, and match the tags of the volume.
    ru: По умолчанию каждой реплике нужен отдельный узел. Узел и его диск должны разрешать размещение, иметь достаточно места и соответствовать тегам тома.
  - en: Longhorn finds no suitable disk for a replica of the volume
    ru: Longhorn не находит подходящий диск для реплики тома
  - en: Read the Scheduled condition, and compare the number of replicas with the number of storage nodes.
    ru: Посмотрите условие Scheduled и сравните число реплик с числом узлов хранения.
  - en: Check the capacity and conditions of the Longhorn disks.
    ru: Проверьте емкость и состояние дисков Longhorn.
  - en: Add a node or a disk, correct the tags, or lower numberOfReplicas of the volume.
    ru: Добавьте узел или диск, исправьте теги либо уменьшите numberOfReplicas тома.
  - en: With fewer replicas, the volume survives fewer failures.
    ru: С меньшим числом реплик том выдерживает меньше отказов.
  - en: Replicas fail when their node is unreachable, or their disk is full or broken. The data often remains on the disks, and Longhorn can salvage a replica when its node and disk are available again.
    ru: Реплики отказывают, когда их узел недоступен либо диск заполнен или неисправен. Данные часто остаются на дисках, и Longhorn может восстановить реплику, когда ее узел и диск снова доступны.
  - en: 'The Longhorn volume is faulted: it has no healthy replica'
    ru: 'Том Longhorn в состоянии faulted: у него нет исправных реплик'
  - en: Check where the replicas are and when they failed.
    ru: Проверьте, где находятся реплики и когда они отказали.
  - en: Back up the replica directories on the nodes. Do not delete replicas or upgrade Longhorn while the volume is faulted.
    ru: Скопируйте каталоги реплик на узлах. Не удаляйте реплики и не обновляйте Longhorn, пока том в состоянии faulted.
  - en: Bring the nodes and disks back. If the volume stays faulted, salvage the replica that failed last in the Longhorn UI, or restore a backup.
    ru: Верните узлы и диски в работу. Если том остается в состоянии faulted, выполните Salvage в интерфейсе Longhorn для реплики, отказавшей последней, или восстановите резервную копию.
  - en: Data written after the replica failed or the backup was taken is lost.
    ru: Данные, записанные после отказа реплики или создания копии, будут потеряны.
  - en: The engine stops when its instance-manager pod ends or when it loses all replicas, for example because of CPU starvation or a network outage. The existing mount then returns I/O errors or becomes read-only.
    ru: Engine останавливается, когда завершается его под instance-manager или теряется связь со всеми репликами, например из-за нехватки CPU или сбоя сети. После этого смонтированный том возвращает ошибки ввода-вывода или становится доступен только для чтения.
  - en: The engine of the Longhorn volume stopped unexpectedly
    ru: Процесс engine тома Longhorn неожиданно остановился
  - en: Check whether an instance-manager pod was replaced, and read its log.
    ru: Проверьте, не пересоздавался ли под instance-manager, и прочитайте его лог.
  - en: If the workload still gets I/O errors after the volume is healthy, recreate its pod.
    ru: Если том уже исправен, а приложение все еще получает ошибки ввода-вывода, пересоздайте его под.
  - en: The workload restarts. A pod without a controller is not recreated.
    ru: Приложение перезапустится. Под без контроллера не будет создан заново.
  - en: Longhorn keeps the share of each disk that storage-minimal-available-percentage sets free. Snapshots, orphaned replicas and other files on the same file system also use space.
    ru: Longhorn оставляет свободной долю диска, заданную в storage-minimal-available-percentage. Место занимают также снимки, осиротевшие реплики и другие файлы в той же файловой системе.
  - en: A Longhorn disk has too little free space for more replica data
    ru: На диске Longhorn слишком мало свободного места для новых данных реплик
  - en: Enlarge the disk or add another one. To free space instead, back up the volumes first.
    ru: Увеличьте диск или добавьте еще один. Если вместо этого вы освобождаете место, сначала создайте резервные копии томов.
  - en: Delete unneeded snapshots and orphaned data in the Longhorn UI. Do not delete files from replica directories.
    ru: Удалите ненужные снимки и осиротевшие данные в интерфейсе Longhorn. Не удаляйте файлы из каталогов реплик.
  - en: The deleted data is lost. Deleting a snapshot can temporarily need more space.
    ru: Удаленные данные будут потеряны. Удаление снимка может временно потребовать больше места.
  - en: Longhorn counts the full size of each replica, even if it holds little data. The limit is the disk size minus the reserved space, multiplied by the over-provisioning percentage.
    ru: Longhorn учитывает полный размер каждой реплики, даже если данных в ней мало. Лимит равен размеру диска за вычетом резерва, умноженному на процент избыточного выделения.
  - en: The requested volume sizes exceed the provisioning limit of a Longhorn disk
    ru: Запрошенные размеры томов превышают лимит выделения места на диске Longhorn
  - en: Add disk capacity, request a smaller size, or raise the percentage.
    ru: Добавьте дисковое пространство, запросите меньший размер или увеличьте процент.
  - en: Above 100 percent, growing volumes can fill the disk, and their replicas then fail.
    ru: При значении выше 100 процентов растущие тома могут заполнить диск, и их реплики откажут.
  - en: Longhorn identifies a disk by the UUID in its longhorn-disk.cfg file. It does not use the path while the file is missing or has another UUID.
    ru: Longhorn опознает диск по UUID в его файле longhorn-disk.cfg. Пока файла нет или UUID в нем другой, этот путь не используется.
  - en: The Longhorn disk is not mounted, or it was replaced or erased
    ru: Диск Longhorn не смонтирован, заменен или очищен
  - en: On the node, check what is mounted at the path of the disk.
    ru: Проверьте на узле, что смонтировано по пути диска.
  - en: If the original disk exists, mount it at that path, and list it by UUID in /etc/fstab.
    ru: Если исходный диск на месте, смонтируйте его по этому пути и укажите в /etc/fstab по UUID.
  - en: A wrong entry in /etc/fstab can prevent the node from booting.
    ru: Ошибка в /etc/fstab может помешать загрузке узла.
  - en: If the disk was replaced, verify that each of its volumes has a healthy replica elsewhere or a backup.
    ru: Если диск заменен, убедитесь, что у каждого его тома есть исправная реплика в другом месте или резервная копия.
  - en: Then, in the Longhorn UI, disable scheduling on the disk, delete its failed replicas, remove it, and add it again.
    ru: Затем в интерфейсе Longhorn запретите размещение на диске, удалите его отказавшие реплики, удалите диск и добавьте его снова.
  - en: Deleting the only replica of a volume loses its data.
    ru: Удаление единственной реплики тома приводит к потере его данных.
  - en: The driver deployer reads the directory from the command line of a kubelet or k3s process. If it finds neither, it does not deploy the CSI driver.
    ru: Установщик драйвера берет каталог из командной строки процесса kubelet или k3s. Если их не найдено, драйвер CSI не устанавливается.
  - en: Longhorn cannot detect the root directory of the kubelet
    ru: Longhorn не может определить корневой каталог kubelet
  - en: 'Find the directory on a node: it is the part of the path before /pods.'
    ru: 'Найдите каталог на узле: это часть пути перед /pods.'
  - en: Set the Helm value csi.kubeletRootDir, or KUBELET_ROOT_DIR in the longhorn-driver-deployer Deployment, to that directory.
    ru: Укажите этот каталог в значении Helm csi.kubeletRootDir или в KUBELET_ROOT_DIR в Deployment longhorn-driver-deployer.
  - en: The CSI pods are redeployed. With a wrong directory, volumes cannot be mounted.
    ru: Поды CSI будут пересозданы. С неверным каталогом тома не смонтируются.
  - en: Uninstalling Longhorn deletes its volumes, so the uninstall job fails until you confirm it with this setting.
    ru: Вместе с Longhorn удаляются его тома, поэтому задание удаления завершается ошибкой, пока вы не подтвердите его этой настройкой.
  - en: Longhorn refuses to uninstall because deleting-confirmation-flag is false
    ru: Longhorn не удаляется, потому что deleting-confirmation-flag равен false
  - en: List the volumes that would be deleted.
    ru: Выведите тома, которые будут удалены.
  - en: Back up the volumes that you need outside the cluster, and stop the workloads that use Longhorn.
    ru: Сохраните копии нужных томов вне кластера и остановите приложения, использующие Longhorn.
  - en: These workloads become unavailable.
    ru: Эти приложения станут недоступны.
  - en: Only if you intend to remove Longhorn, set the flag and uninstall again.
    ru: Только если вы действительно удаляете Longhorn, установите флаг и повторите удаление.
  - en: All Longhorn volumes and their data are deleted. An uninstall job that is still retrying starts to delete them at once.
    ru: Все тома Longhorn и их данные будут удалены. Задание удаления, которое еще повторяет попытки, сразу начнет их удалять.
  - en: Longhorn compares its version with the one recorded in the cluster, and stops unless the change is a patch upgrade or an upgrade to the next minor version.
    ru: Longhorn сравнивает свою версию с записанной в кластере и останавливается, если это не обновление патч-версии и не переход на следующую минорную версию.
  - en: Longhorn does not support skipping a minor version or downgrading
    ru: Longhorn не поддерживает пропуск минорной версии и понижение версии
  - en: Check the recorded version.
    ru: Проверьте записанную версию.
  - en: Return to that version with helm rollback or its manifest, back up the volumes, and upgrade one minor version at a time.
    ru: Вернитесь к этой версии через helm rollback или ее манифест, создайте копии томов и обновляйте по одной минорной версии.
  - en: The Longhorn managers restart. A completed upgrade cannot be reverted.
    ru: Поды longhorn-manager перезапустятся. Завершенное обновление нельзя откатить.
  - en: At startup, the manager calls its webhook by the Service name, and exits if no response arrives. This needs cluster DNS, pod traffic between nodes, and hairpin traffic from a pod to itself.
    ru: При запуске менеджер обращается к своему вебхуку по имени Service и завершается, если ответа нет. Для этого нужны DNS кластера, трафик подов между узлами и hairpin-трафик от пода к самому себе.
  - en: longhorn-manager cannot reach its own webhook through the Service {object}
    ru: longhorn-manager не может обратиться к своему вебхуку через Service {object}
  - en: Check that the Service has endpoints, and whether a NetworkPolicy applies.
    ru: Проверьте, есть ли у Service эндпоинты и действует ли NetworkPolicy.
  - en: While the manager is starting, check that the name resolves in its pod.
    ru: Пока менеджер запускается, проверьте, разрешается ли имя в его поде.
  - en: Check the firewall between the nodes and the hairpin mode of the pod network.
    ru: Проверьте межсетевой экран между узлами и режим hairpin в сети подов.
  - en: Some open-iscsi builds create directories that they can enter only with this capability. With container-selinux newer than 2.189.0, Longhorn volumes then attach and detach in a loop.
    ru: Некоторые сборки open-iscsi создают каталоги, в которые могут войти только с этой привилегией. С container-selinux новее 2.189.0 тома Longhorn из-за этого циклически подключаются и отключаются.
  - en: SELinux denies iscsiadm the dac_override capability, so iSCSI volumes cannot attach
    ru: SELinux запрещает iscsiadm привилегию dac_override, поэтому тома iSCSI не подключаются
  - en: Check the recent denials on the node.
    ru: Проверьте недавние запреты на узле.
  - en: Allow the capability on each affected node.
    ru: Разрешите эту привилегию на каждом затронутом узле.
  - en: The iSCSI tools can then bypass file permissions. To undo this, run semodule -r local_longhorn.
    ru: Утилиты iSCSI смогут обходить права доступа к файлам. Для отмены выполните semodule -r local_longhorn.
  - en: Both the server and the kernel of the node must support the version in the mount options; Longhorn needs NFSv4. A regression in Linux 6.5.6 and in Ubuntu kernels 5.15.0-94, 6.5.0-21 and 6.5.0-1014-aws causes the same error.
    ru: Версию из параметров монтирования должны поддерживать и сервер, и ядро узла; для Longhorn нужна NFSv4. Ту же ошибку вызывает регрессия в Linux 6.5.6 и в ядрах Ubuntu 5.15.0-94, 6.5.0-21 и 6.5.0-1014-aws.
  - en: The node and the NFS server cannot use the requested NFS version
    ru: Узел и сервер NFS не могут использовать запрошенную версию NFS
  - en: Check the kernel of the node and its NFSv4 support.
    ru: Проверьте ядро узла и поддержку NFSv4 в нем.
  - en: If you run the NFS server, check its enabled versions there.
    ru: Если сервер NFS ваш, проверьте на нем включенные версии.
  - en: Set a version that both support in the mount options, or install a fixed kernel.
    ru: Укажите в параметрах монтирования версию, которую поддерживают обе стороны, или установите исправленное ядро.
  - en: A new kernel needs a reboot. Drain the node first.
    ru: Для нового ядра нужна перезагрузка. Сначала выполните drain узла.
  - en: The directory does not exist or is not exported under this path. If an export has fsid=0, NFSv4 clients must give paths relative to it.
    ru: Каталог не существует или не экспортирован по этому пути. Если у экспорта задан fsid=0, клиенты NFSv4 должны указывать пути относительно него.
  - en: The NFS server does not offer the path {object}
    ru: Сервер NFS не предоставляет путь {object}
  - en: On the NFS server, list the exports and check the directory.
    ru: На сервере NFS выведите экспорты и проверьте каталог.
  - en: Correct the path in the volume or backup target, or create and export the directory.
    ru: Исправьте путь в томе или в хранилище резервных копий либо создайте и экспортируйте каталог.
  - en: If the directory held data before, a new one gives the workload an empty volume.
    ru: Если раньше в каталоге были данные, с новым каталогом приложение получит пустой том.
  - en: By default, the kubelet changes the group and permissions of all files at each mount. With many files, this delays the start of the pod.
    ru: По умолчанию kubelet меняет группу и права всех файлов при каждом монтировании. Если файлов много, это задерживает запуск пода.
  - en: The pod waits while the kubelet applies fsGroup to every file of its volume
    ru: Под ждет, пока kubelet применит fsGroup к каждому файлу его тома
  - en: Check the security context of the pod.
    ru: Проверьте контекст безопасности пода.
  - en: Let the current change finish, then set fsGroupChangePolicy to OnRootMismatch in the pod template.
    ru: Дождитесь окончания текущей операции, затем задайте fsGroupChangePolicy равным OnRootMismatch в шаблоне пода.
  - en: The pods restart. Files are no longer corrected if the root directory of the volume already matches.
    ru: Поды перезапустятся. Права файлов больше не исправляются, если у корневого каталога тома они уже верны.
  - en: Another Longhorn backup operation holds the lock of the volume; this clears when it ends
    ru: Блокировку тома держит другая операция резервного копирования Longhorn; после ее завершения это пройдет
  - en: 'The pod was scheduled afterward, so the earlier FailedScheduling event is over'
    ru: 'Позже под был назначен на узел, поэтому прежнее событие FailedScheduling уже неактуально'
  - en: 'The pod got its network and its volumes afterward, so the earlier warning is over'
    ru: 'Позже под получил сеть и тома, поэтому прежнее предупреждение уже неактуально'
  - en: 'The volume was attached afterward, so the earlier FailedAttachVolume event is over'
    ru: 'Позже том был подключен, поэтому прежнее событие FailedAttachVolume уже неактуально'
  - en: 'The image was pulled afterward, so the earlier failure is over'
    ru: 'Позже образ был загружен, поэтому прежняя ошибка уже неактуальна'
  - en: 'The volume was provisioned afterward, so the earlier event is over'
    ru: 'Позже том был создан, поэтому прежнее событие уже неактуально'
  - en: 'The node registered afterward, so the earlier error is over'
    ru: 'Позже узел зарегистрировался, поэтому прежняя ошибка уже неактуальна'
  - en: 'This usually follows helm upgrade --reuse-values with a different chart version: the flag ignores the defaults that the new chart adds. A section that is set to null has the same effect.'
    ru: 'Обычно это происходит после helm upgrade --reuse-values с другой версией чарта: флаг игнорирует значения по умолчанию, добавленные в новом чарте. К тому же приводит раздел со значением null.'
  - en: The Helm chart needs the value {object}, but its parent section is missing
    ru: Чарту Helm нужно значение {object}, но его родительский раздел отсутствует
  - en: Save the values of the release, and check them for renamed or removed keys.
    ru: Сохраните значения релиза и проверьте, нет ли среди них переименованных или удалённых ключей.
  - en: Upgrade with that file and an explicit chart version, without --reuse-values.
    ru: Выполните обновление с этим файлом и явной версией чарта, без --reuse-values.
  - en: The defaults of the new chart apply, and the pods of the release can restart.
    ru: Применятся значения по умолчанию нового чарта, и поды релиза могут перезапуститься.
  - en: ingress-nginx and Traefik use this certificate when they have none for the requested name. Either the Ingress has no usable TLS Secret, or the name resolves to the wrong address. In pods, a search domain with a wildcard DNS record can cause that.
    ru: ingress-nginx и Traefik используют этот сертификат, когда для запрошенного имени нет своего. Либо у Ingress нет пригодного TLS Secret, либо имя разрешается в неверный адрес. В подах это может вызвать домен поиска с wildcard-записью DNS.
  - en: An ingress controller answers for {object} with its default certificate
    ru: Ingress-контроллер отвечает за {object} своим сертификатом по умолчанию
  - en: If your cluster serves this name, check that the Ingress lists it under tls and that the Secret exists and covers it.
    ru: Если это имя обслуживает ваш кластер, проверьте, что оно указано в разделе tls объекта Ingress, а Secret существует и подходит для него.
  - en: Otherwise, resolve the name in the pod with and without a trailing dot. Different addresses point to a search domain.
    ru: Иначе разрешите имя в поде с точкой в конце и без неё. Разные адреса указывают на домен поиска.
  - en: In that case, give the kubelet a resolv.conf without that domain, restart it, and recreate the pods.
    ru: В этом случае задайте для kubelet файл resolv.conf без этого домена, перезапустите его и пересоздайте поды.
  - en: The pods restart, and short names in that domain no longer resolve in them.
    ru: Поды перезапустятся, и короткие имена из этого домена перестанут в них разрешаться.
  - en: Longhorn protects its instance manager until the volumes have left the node. By default, it also does so while the node has the last healthy replica of a volume. A few retries during a drain are normal.
    ru: Longhorn защищает instance manager, пока тома не покинут узел. По умолчанию он делает это и тогда, когда на узле находится последняя исправная реплика тома. Несколько повторов во время drain — это нормально.
  - en: Longhorn blocks the drain while the node has an attached volume or a replica that is needed
    ru: Longhorn блокирует drain, пока на узле есть подключённый том или нужная реплика
  - en: Look for volumes that are still attached to the node, and for volumes with no healthy replica elsewhere.
    ru: Найдите тома, которые ещё подключены к узлу, и тома без исправной реплики на других узлах.
  - en: In the Longhorn UI, detach manually attached volumes, and request eviction of the replicas on the node. Do not delete the budget or the pod.
    ru: В интерфейсе Longhorn отключите тома, подключённые вручную, и запросите вытеснение реплик с узла. Не удаляйте бюджет или под.
  - en: Detaching interrupts any user of the volume. Rebuilding replicas needs space on other nodes and loads the network.
    ru: Отключение прервёт работу всех, кто использует том. Перестроение реплик требует места на других узлах и нагружает сеть.
  - en: A DaemonSet installs the engine on each node. Its pod must be ready on the node that attaches the volume and on a node with a replica.
    ru: Движок устанавливается на каждый узел через DaemonSet. Его под должен быть готов на узле, к которому подключается том, и на узле с репликой.
  - en: The Longhorn engine image is not ready on a node that the volume needs
    ru: Образ движка Longhorn не готов на узле, который нужен тому
  - en: Find the nodes that have no ready engine-image pod.
    ru: Найдите узлы без готового пода engine-image.
  - en: If the pod exists, read its events. If it does not, make the Longhorn settings taint-toleration and system-managed-components-node-selector include the node.
    ru: Если под есть, прочитайте его события. Если его нет, измените настройки Longhorn taint-toleration и system-managed-components-node-selector так, чтобы они охватывали узел.
  - en: Changing these settings restarts Longhorn components. Detach the volumes first.
    ru: Изменение этих настроек перезапускает компоненты Longhorn. Сначала отключите тома.
  - en: Longhorn writes backups as root. With root_squash, an NFS server maps root to an anonymous user, which needs write access to the exported directory.
    ru: Longhorn записывает резервные копии от имени root. С root_squash сервер NFS заменяет root анонимным пользователем, которому нужно право записи в экспортируемый каталог.
  - en: The backup share does not let Longhorn write to it
    ru: Общий ресурс для резервных копий не разрешает Longhorn запись
  - en: On the NFS server, check the export options and the owner of the directory.
    ru: На сервере NFS проверьте параметры экспорта и владельца каталога.
  - en: Make the anonymous user the owner of the directory, or export it with no_root_squash.
    ru: Сделайте анонимного пользователя владельцем каталога или экспортируйте каталог с no_root_squash.
  - en: With no_root_squash, root on any allowed client has full access to the export.
    ru: С no_root_squash root на любом разрешённом клиенте получает полный доступ к экспорту.
  - en: For Longhorn, the target is the instance manager pod on the same node. An iSCSI interface record that is bound to a network card can send this connection the wrong way.
    ru: Для Longhorn целью служит под instance manager на том же узле. Запись интерфейса iSCSI, привязанная к сетевой карте, может направить это соединение не туда.
  - en: The node cannot reach the iSCSI target {object}, so the volume cannot attach
    ru: Узел не может подключиться к цели iSCSI {object}, поэтому том не подключается
  - en: On the node, check the route to the target, and look for iSCSI interfaces other than default and iser.
    ru: На узле проверьте маршрут к цели и наличие интерфейсов iSCSI, кроме default и iser.
  - en: If there is an interface that no session uses, delete its record. Otherwise, check the firewall for TCP port 3260.
    ru: Если есть интерфейс, который не используется ни одним сеансом, удалите его запись. Иначе проверьте TCP-порт 3260 в межсетевом экране.
  - en: Other storage that is configured with this interface can no longer log in.
    ru: Другие хранилища, настроенные на этот интерфейс, больше не смогут подключаться.
  - en: A storage driver formats volumes with the mkfs.xfs in its own image, whose defaults can be newer than the kernel. The mount fails with "wrong fs type", but the data is not damaged.
    ru: Драйвер хранилища форматирует тома программой mkfs.xfs из своего образа, а её настройки по умолчанию могут быть новее ядра. Монтирование завершается ошибкой "wrong fs type", но данные не повреждены.
  - en: The XFS file system on {object} uses features that the kernel of the node does not support
    ru: Файловая система XFS на {object} использует возможности, которые ядро узла не поддерживает
  - en: Compare the kernel versions of the nodes.
    ru: Сравните версии ядра на узлах.
  - en: Run the pod on a node with a newer kernel, or upgrade the kernel.
    ru: Запустите под на узле с более новым ядром или обновите ядро.
  - en: A kernel upgrade needs a drain and a reboot.
    ru: Для обновления ядра нужны drain и перезагрузка.
  - en: For new Longhorn volumes, turn off the unsupported features with mkfsParams in the StorageClass.
    ru: Для новых томов Longhorn отключите неподдерживаемые возможности через mkfsParams в StorageClass.
  - en: The StorageClass must be recreated. Existing volumes do not change.
    ru: StorageClass придётся пересоздать. Существующие тома не изменятся.
  - en: The node mounts the share itself, outside the pod. The server is down, or packets are lost on the way. For a Longhorn RWX volume, the server is a share-manager pod behind a Service.
    ru: Узел монтирует ресурс сам, вне пода. Сервер не работает или пакеты теряются по пути. Для тома Longhorn RWX сервером служит под share-manager за Service.
  - en: The NFS server does not answer the mount request from the node
    ru: Сервер NFS не отвечает на запрос монтирования с узла
  - en: From the node, test the server address that is in the mount arguments. If it fails, check the server and the firewalls.
    ru: С узла проверьте адрес сервера из аргументов монтирования. Если он недоступен, проверьте сервер и межсетевые экраны.
  - en: For Longhorn, check the share-manager pod. If it is ready, check the network policies and the traffic from the node to pods on other nodes.
    ru: Для Longhorn проверьте под share-manager. Если он готов, проверьте сетевые политики и трафик от узла к подам на других узлах.
  - en: "The volume {object} is attached to another node, and allows only one"
    ru: "Том {object} подключён к другому узлу и допускает только одно подключение"
  - en: "A ReadWriteOnce volume moves only after the old pod has stopped. A rolling update or a node that is down prevents that."
    ru: "Том ReadWriteOnce переносится только после остановки старого пода. Этому мешает плавающее обновление или недоступный узел."
  - en: "Find the node and the pod that still have the volume."
    ru: "Найдите узел и под, которые ещё держат том."
  - en: whether a webhook, a quota or a policy rejects the pods, or the controller manager is not running
    ru: не отклоняет ли поды вебхук, квота или политика и работает ли controller manager
  - en: A Deployment has created no pod
    ru: Deployment не создал ни одного пода
  - en: 'Its pods are deleted and its volumes detached, so that they start on other nodes.'
    ru: 'Его поды удаляются, а тома отсоединяются, чтобы поды запустились на других узлах.'
  - en: 'Remove the entry from hostAliases, unless the pods are meant to bypass the Service.'
    ru: 'Удалите запись из hostAliases, если поды не должны обходить Service.'
  - en: 'Save the claim, delete it, and create it with the class {option.class}.'
    ru: 'Сохранить PVC, удалить его и создать с классом {option.class}.'
  - en: 'Save these objects, and remove the finalizer from them.'
    ru: 'Сохранить эти объекты и удалить из них финализатор.'
  - en: 'Set the protocol to the one on which the pods listen.'
    ru: 'Укажите протокол, который слушают поды.'
  - en: 'The Service stays pending, and works only while the node with the address is up. The repair is to install a load balancer controller.'
    ru: 'Service остаётся в состоянии pending и работает, только пока доступен узел с этим адресом. Исправление — установить контроллер балансировщика.'
  - en: 'The application stays stopped. The repair is to give it a memory limit, and then to start it again.'
    ru: 'Приложение остаётся остановленным. Исправление — задать ему лимит памяти и запустить снова.'
  - en: 'The budget no longer protects {match.related}, so roll back after the drain. The repair is to add a replica.'
    ru: 'Бюджет больше не защищает {match.related}, поэтому после drain выполните откат. Исправление — добавить реплику.'
  - en: 'The claim gets a new volume of that class. Correct the class in your manifests too.'
    ru: 'PVC получит новый том этого класса. Исправьте класс и в своих манифестах.'
  - en: 'The data is on the disk of that node alone, without a size limit. The repair is a StorageClass with a provisioner.'
    ru: 'Данные хранятся только на диске этого узла, без ограничения размера. Исправление — StorageClass с провизионером.'
  - en: 'The drain continues and evicts a pod.'
    ru: 'Drain продолжится и вытеснит под.'
  - en: 'The node gets its memory back.'
    ru: 'Память узла освободится.'
  - en: 'The node stays down. The repair is to replace it, or to roll this back and start it again.'
    ru: 'Узел остаётся выключенным. Исправление — заменить его либо откатить это изменение и запустить узел снова.'
  - en: 'The pods of the claim can run only on that node.'
    ru: 'Поды с этим PVC смогут работать только на этом узле.'
  - en: 'Which StorageClass should it use in place of {match.name}?'
    ru: 'Какой StorageClass использовать вместо {match.name}?'
  - en: 'Whoever reaches that address can connect to the Service.'
    ru: 'К Service сможет подключиться любой, кому доступен этот адрес.'
  - en: 'hostAliases of {object} sends the name of {related} to {actual}'
    ru: 'hostAliases в {object} направляет имя {related} на {actual}'
  - en: '{object} uses {actual} for port {detail}, but {related} declares {expected}'
    ru: '{object} использует {actual} для порта {detail}, а {related} объявляет {expected}'
  - en: '{workload} does not reach a Service by its name'
    ru: '{workload} не может обратиться к Service по имени'
  - en: '{workload} keeps restarting'
    ru: '{workload} постоянно перезапускается'
  - en: 'Recreate {match.related} with a StorageClass that exists, such as {match.replacement}'
    ru: 'Пересоздать {match.related} с существующим StorageClass, например {match.replacement}'
