language: ru
texts:
  - en: 'The node is waiting for the API server, which is normal only during startup'
    ru: 'Узел ждёт API-сервер; это нормально только при запуске'
  - en: 'The client may use the wrong kubeconfig or a proxy'
    ru: 'Клиент может использовать не тот kubeconfig или прокси'
  - en: 'which server and context the client uses, and whether it goes through a proxy'
    ru: 'какой сервер и контекст использует клиент и идёт ли он через прокси'
  - en: 'Delete unused Services, or extend the range.'
    ru: 'Удалите неиспользуемые Service или расширьте диапазон.'
  - en: 'The {object} range is exhausted'
    ru: 'Диапазон {object} исчерпан'
  - en: 'Give the API server a kubelet client certificate whose user is bound to system:kubelet-api-admin. Never bind system:anonymous.'
    ru: 'Выдайте API-серверу клиентский сертификат для kubelet, пользователь которого привязан к system:kubelet-api-admin. Не привязывайте system:anonymous.'
  - en: 'RBAC does not allow {object} to use the kubelet API'
    ru: 'RBAC не разрешает {object} обращаться к API kubelet'
  - en: 'The webhook responds with an untrusted certificate'
    ru: 'Вебхук отвечает с недоверенным сертификатом'
  - en: 'Update the caBundle in the webhook configuration, or rerun the Job or controller that injects it.'
    ru: 'Обновите caBundle в конфигурации вебхука или перезапустите Job либо контроллер, который его подставляет.'
  - en: 'The caBundle of the webhook {object} does not match its certificate'
    ru: 'caBundle вебхука {object} не соответствует его сертификату'
  - en: 'A controller lost its leader lease'
    ru: 'Контроллер потерял аренду лидера'
  - en: 'whether the token is gone; if it is listed but has no signature, the bootstrapsigner controller is not running'
    ru: 'исчез ли токен; если он есть, но без подписи, не работает контроллер bootstrapsigner'
  - en: 'whether the serving certificates of the controller manager and scheduler have expired'
    ru: 'не истекли ли серверные сертификаты controller manager и планировщика'
  - en: 'Restore the previous provider and key on every API server. Do not delete the unreadable objects.'
    ru: 'Верните прежний провайдер и ключ на всех API-серверах. Не удаляйте нечитаемые объекты.'
  - en: 'The encryption configuration lacks the key that encrypted the stored data'
    ru: 'В конфигурации шифрования нет ключа, которым зашифрованы данные'
  - en: Running
    ru: Работает
  - en: 'Running · {container.attempt} restarts'
    ru: 'Работает · рестартов: {container.attempt}'
  - en: Health check fails
    ru: Health check не проходит
  - en: Connection refused
    ru: Connection refused
  - en: Exited
    ru: Завершился
  - en: 'CrashLoopBackOff · {container.attempt} restarts'
    ru: 'CrashLoopBackOff · рестартов: {container.attempt}'
  - en: Aggregated API is unavailable
    ru: Агрегированный API недоступен
  - en: Unreachable
    ru: Недоступен
  - en: The affected service starts or restarts.
    ru: Затронутый сервис запустится или перезапустится.
  - en: Restarting
    ru: Перезапускается
  - en: The backend of APIService {subject} is unavailable
    ru: Бэкенд APIService {subject} недоступен
  - en: >-
      Requests for this API group are proxied to an in-cluster Service, such as metrics-server. While it is down,
      kubectl reports errors for the group, namespaces are stuck in Terminating, and autoscalers get no metrics. The
      core API still works.
    ru: >-
      Запросы к этой группе API проксируются в Service внутри кластера, например metrics-server. Пока он недоступен,
      kubectl выдаёт ошибки по этой группе, пространства имён зависают в Terminating, а автоскейлеры не получают метрик.
      Основной API работает.
  - en: >-
      Requests to the API group fail and deleted namespaces are stuck in Terminating. If it is the metrics API,
      autoscalers get no metrics.
    ru: >-
      Запросы к группе API завершаются ошибкой, удаляемые пространства имён зависают в Terminating. Если это API метрик,
      автоскейлеры не получают данных.
  - en: An APIService reports Available=False while the API server's /readyz returns 200.
    ru: У APIService статус Available=False, а /readyz API-сервера возвращает 200.
  - en: Find the unavailable APIService and check its status.
    ru: Найдите недоступный APIService и проверьте его статус.
  - en: 'Fix the Service behind the APIService: check that its pods are running and reachable from this node.'
    ru: 'Восстановите Service, на который ссылается APIService: проверьте, что его поды работают и доступны с этого узла.'
  - en: 'Back up and delete the APIService, but only if its backend no longer exists.'
    ru: 'Удаляйте APIService, только если его бэкенда больше нет. Перед удалением сохраните копию.'
  - en: 'No risk: only creates a backup'
    ru: 'Без риска: только создаётся резервная копия'
  - en: Aggregated APIs
    ru: Агрегированные API
  - en: '{subject} is unavailable'
    ru: '{subject} недоступен'
  - en: All APIServices are available
    ru: Все APIService доступны
  - en: The list of APIServices was not retrieved
    ru: Список APIService не получен
  - en: Clients cannot discover the resources of an aggregated API
    ru: Клиенты не могут получить список ресурсов агрегированного API
  - en: Invalid encryption configuration
    ru: Некорректная конфигурация шифрования
  - en: kube-apiserver on {node} rejects its encryption configuration
    ru: kube-apiserver на {node} отклоняет конфигурацию шифрования
  - en: >-
      kube-apiserver exits at startup if the --encryption-provider-config file has a key of the wrong length or a
      misspelled field.
    ru: >-
      kube-apiserver завершается при запуске, если в файле --encryption-provider-config указан ключ неверной длины или
      есть опечатка в имени поля.
  - en: kube-apiserver is in CrashLoopBackOff, and the API on this node is unavailable.
    ru: kube-apiserver в CrashLoopBackOff, API на этом узле недоступен.
  - en: The kube-apiserver log shows an encryption configuration error, typically with /livez failing.
    ru: В логе kube-apiserver есть ошибка конфигурации шифрования; проверка /livez при этом обычно не проходит.
  - en: Find the file specified in --encryption-provider-config, then look for the error in the kube-apiserver log.
    ru: Найдите файл, указанный в --encryption-provider-config, а затем — ошибку в логе kube-apiserver.
  - en: Back up the encryption configuration.
    ru: Создайте резервную копию конфигурации шифрования.
  - en: >-
      Fix the reported error in the encryption configuration. If data is already encrypted, keep all keys in the same
      order. For aescbc and secretbox, use a base64-encoded 32-byte key.
    ru: >-
      Исправьте указанную ошибку в конфигурации шифрования. Если данные уже зашифрованы, сохраните все ключи и их
      порядок. Для aescbc и secretbox используйте 32-байтовый ключ в base64.
  - en: 'Never discard an old key: data encrypted with it becomes unreadable'
    ru: 'Не удаляйте старые ключи: зашифрованные ими данные нельзя будет прочитать'
  - en: Restart the kubelet to start kube-apiserver immediately, then verify that Secrets are readable.
    ru: Перезапустите kubelet, чтобы он сразу запустил kube-apiserver, и проверьте, что объекты Secret читаются.
  - en: Running pods are not affected
    ru: Работающие поды не затрагиваются
  - en: Encryption configuration is not mounted in the kube-apiserver pod
    ru: Конфигурация шифрования не смонтирована в под kube-apiserver
  - en: kube-apiserver on {node} references an encryption configuration file that is not mounted in its pod
    ru: kube-apiserver на {node} ссылается на файл конфигурации шифрования, не смонтированный в его под
  - en: >-
      The container can access only the host paths that the manifest mounts. The --encryption-provider-config file
      exists on the host, but no hostPath volume mounts it, so kube-apiserver exits immediately with "no such file".
    ru: >-
      Контейнеру доступны только пути хоста, смонтированные в манифесте. Файл из --encryption-provider-config есть на
      хосте, но тома hostPath для него нет, поэтому kube-apiserver сразу завершается с ошибкой "no such file".
  - en: 'The manifest sets --encryption-provider-config, but the file is not mounted in the pod, and /livez fails.'
    ru: >-
      В манифесте задан --encryption-provider-config, но файл не смонтирован в под, и проверка /livez не проходит.
  - en: Back up kube-apiserver.yaml outside the manifests directory.
    ru: Создайте резервную копию kube-apiserver.yaml вне каталога манифестов.
  - en: >-
      In kube-apiserver.yaml, add a hostPath volume for the directory that contains the encryption configuration and
      mount it read-only at the same path.
    ru: >-
      Добавьте в kube-apiserver.yaml том hostPath для каталога с конфигурацией шифрования и смонтируйте его по тому же
      пути только для чтения.
  - en: Saving the file restarts kube-apiserver
    ru: После сохранения файла kube-apiserver перезапустится
  - en: Encryption configuration exists on the host
    ru: Конфигурация шифрования есть на хосте
  - en: >-
      The kubelet restarts the API server. With a single control plane node, the API is unavailable during the restart.
    ru: kubelet перезапустит API-сервер. Если узел control plane один, API на это время будет недоступен.
  - en: File referenced by a kube-apiserver flag is not mounted in the pod
    ru: Файл, указанный во флаге kube-apiserver, не смонтирован в под
  - en: 'kube-apiserver on {node} cannot open {seen.file}: the file is not mounted in its pod'
    ru: 'kube-apiserver на {node} не может открыть {seen.file}: файл не смонтирован в его под'
  - en: >-
      The container can access only the host paths that the manifest mounts. A new flag that references a file also
      needs a hostPath volume and a volumeMount; otherwise kube-apiserver exits immediately with "no such file".
    ru: >-
      Контейнеру доступны только пути хоста, смонтированные в манифесте. Для нового флага с путём к файлу нужны также
      том hostPath и volumeMount, иначе kube-apiserver сразу завершается с ошибкой "no such file".
  - en: >-
      kube-apiserver recently logged that it cannot open a file, and /livez fails. The file exists on the host but is not mounted in the pod.
    ru: >-
      В логе kube-apiserver есть недавняя ошибка открытия файла, и проверка /livez не проходит. Файл есть на хосте, но не смонтирован в под.
  - en: >-
      In kube-apiserver.yaml, add a hostPath volume for the file's directory and a volumeMount with the same path. Do
      not leave a copy of the manifest in the manifests directory.
    ru: >-
      Добавьте в kube-apiserver.yaml том hostPath с каталогом файла и volumeMount с тем же путём. Не оставляйте копию
      манифеста в каталоге манифестов.
  - en: The kubelet restarts the API server as soon as the file is saved
    ru: kubelet перезапустит API-сервер сразу после сохранения файла
  - en: kube-apiserver cannot open a file specified in one of its flags
    ru: kube-apiserver не может открыть файл, указанный в одном из его флагов
  - en: Possible API server configuration or policy file found on the host
    ru: 'На хосте найден файл, похожий на конфигурацию или политику API-сервера'
  - en: API server loopback certificate has expired
    ru: Истёк loopback-сертификат API-сервера
  - en: The API server on {node} has been running so long that the loopback certificate generated at startup has expired
    ru: API-сервер на {node} работает так долго, что созданный при запуске loopback-сертификат истёк
  - en: >-
      At startup, the API server generates an in-memory certificate for loopback requests, valid for one year (three
      since 1.33). It is not stored on disk or managed by kubeadm certs, and until 1.36 only a restart renews it. After
      it expires, requests that involve admission, quotas, or priorities fail with "x509: certificate has expired",
      although all certificate files are valid.
    ru: >-
      При запуске API-сервер создаёт в памяти сертификат для loopback-запросов сроком на год (с 1.33 — на три). Он не
      хранится на диске, kubeadm certs им не управляет, и до 1.36 он обновляется только при перезапуске. Когда он
      истекает, запросы, затрагивающие admission, квоты или приоритеты, завершаются ошибкой "x509: certificate has
      expired", хотя все сертификаты на диске действительны.
  - en: 'Requests that involve admission, quotas, or priorities fail with "x509: certificate has expired".'
    ru: 'Запросы, затрагивающие admission, квоты или приоритеты, завершаются ошибкой "x509: certificate has expired".'
  - en: >-
      The kube-apiserver container is older than the loopback certificate lifetime, or its log shows expired certificate
      errors for loopback requests.
    ru: >-
      Контейнер kube-apiserver работает дольше срока действия loopback-сертификата, или в его логе есть ошибки истёкшего
      сертификата для loopback-запросов.
  - en: Check the kube-apiserver uptime and verify that the certificate files are valid.
    ru: Проверьте время работы kube-apiserver и срок действия сертификатов на диске.
  - en: >-
      Restart kube-apiserver on one control plane node at a time: move its manifest out of the directory for 30 seconds,
      then move it back.
    ru: >-
      Перезапустите kube-apiserver на узлах control plane по очереди: уберите манифест из каталога на 30 секунд и
      верните обратно.
  - en: The API on this node is unavailable for a minute.
    ru: API на этом узле будет недоступен около минуты.
  - en: Upgrade the cluster at least once a year; this also restarts the API server.
    ru: 'Обновляйте кластер не реже раза в год: при этом API-сервер тоже перезапускается.'
  - en: Loopback certificate
    ru: Loopback-сертификат
  - en: 'The API server has been running since {container.created}: its in-memory loopback certificate has expired'
    ru: 'API-сервер работает с {container.created}: его loopback-сертификат, хранящийся в памяти, истёк'
  - en: >-
      The API server has been running since {container.created}: its loopback certificate expires within a month; a
      restart renews it
    ru: >-
      API-сервер работает с {container.created}: его loopback-сертификат истечёт в течение месяца; перезапуск обновит
      его
  - en: The API server has been running since {container.created}
    ru: API-сервер работает с {container.created}
  - en: API server start time is unknown
    ru: Время запуска API-сервера неизвестно
  - en: API server rejects its own loopback certificate
    ru: API-сервер отклоняет собственный loopback-сертификат
  - en: API server liveness probe uses the wrong port
    ru: Неверный порт в liveness-пробе API-сервера
  - en: >-
      The probe in the manifest on {node} uses port {apiserver.probe-port}, but kube-apiserver listens on
      {apiserver.flag-secure-port}
    ru: >-
      В манифесте на {node} для пробы указан порт {apiserver.probe-port}, а kube-apiserver слушает
      {apiserver.flag-secure-port}
  - en: >-
      The kubelet kills a container that fails its liveness probe, even if the container is healthy. The probe targets a
      port that nothing is listening on, so the API server starts, runs for a minute, and is killed again.
    ru: >-
      kubelet завершает контейнер, не прошедший liveness-пробу, даже если тот исправен. Проба обращается к закрытому
      порту, поэтому API-сервер запускается, работает минуту и снова завершается.
  - en: kube-apiserver keeps restarting, and the API on this node is intermittently unavailable.
    ru: kube-apiserver постоянно перезапускается, API на этом узле периодически недоступен.
  - en: The probe port in the kube-apiserver manifest differs from --secure-port.
    ru: Порт пробы в манифесте kube-apiserver отличается от --secure-port.
  - en: Compare the probe ports with --secure-port.
    ru: Сравните порты проб с --secure-port.
  - en: In kube-apiserver.yaml, set the liveness, readiness, and startup probe ports to match --secure-port.
    ru: Укажите в kube-apiserver.yaml для проб liveness, readiness и startup порт из --secure-port.
  - en: RBAC denies API server health probes (403 Forbidden)
    ru: RBAC запрещает пробы API-сервера (403 Forbidden)
  - en: 'RBAC denies the kubelet''s probes to the API server on {node}: anonymous access is not allowed'
    ru: 'RBAC запрещает пробы kubelet к API-серверу на {node}: анонимный доступ не разрешён'
  - en: >-
      The kubelet probes /livez and /readyz without credentials. The system:public-info-viewer binding grants this
      minimal access to the system:unauthenticated group. Without it, the probes fail and the kubelet kills a healthy
      API server every few minutes.
    ru: >-
      kubelet обращается к /livez и /readyz без учётных данных. Привязка system:public-info-viewer разрешает такие запросы группе
      system:unauthenticated. Без неё пробы не проходят, и kubelet каждые несколько минут перезапускает исправный API-сервер.
  - en: The kubelet restarts kube-apiserver every few minutes, interrupting API access.
    ru: kubelet перезапускает kube-apiserver каждые несколько минут, прерывая доступ к API.
  - en: >-
      Anonymous health requests are forbidden, although /livez returns 200 with credentials. kubelet probes failed with
      403 in the last 3 minutes.
    ru: >-
      Анонимные запросы к эндпоинтам проверки состояния запрещены, хотя с учётными данными /livez возвращает 200. За
      последние 3 минуты пробы kubelet получали код 403.
  - en: Check the subjects of the system:public-info-viewer ClusterRoleBinding.
    ru: Проверьте subjects в ClusterRoleBinding system:public-info-viewer.
  - en: Enable autoupdate on the system:public-info-viewer binding so the API server restores it at the next start.
    ru: >-
      Включите autoupdate для привязки system:public-info-viewer, чтобы API-сервер восстановил её при следующем запуске.
  - en: Anyone with access to the port can read the health and version endpoints again
    ru: Состояние и версия API-сервера снова станут видны всем, у кого есть доступ к порту
  - en: API server returns 403 to the kubelet probe
    ru: API-сервер возвращает 403 на пробу kubelet
  - en: API server in-flight request limit is too low (429 Too Many Requests)
    ru: Занижен лимит одновременных запросов API-сервера (429 Too Many Requests)
  - en: kube-apiserver on {node} limits concurrent requests to {apiserver.requests-limit} and rejects the rest with 429
    ru: >-
      kube-apiserver на {node} ограничивает число одновременных запросов до {apiserver.requests-limit} и отклоняет
      остальные с кодом 429
  - en: >-
      --max-requests-inflight and --max-mutating-requests-inflight limit concurrent requests (400 and 200 by default).
      Excess requests are rejected, so kubelets, controllers, and kubectl fail intermittently.
    ru: >-
      --max-requests-inflight и --max-mutating-requests-inflight ограничивают число одновременных запросов (по умолчанию
      400 и 200). Запросы сверх лимита отклоняются, поэтому kubelet, контроллеры и kubectl периодически получают ошибки.
  - en: Requests from kubelets, controllers, and kubectl intermittently fail with 429 Too Many Requests.
    ru: Запросы kubelet, контроллеров и kubectl периодически завершаются ошибкой 429 Too Many Requests.
  - en: The kube-apiserver in-flight request limit is very low (between 1 and 20).
    ru: У kube-apiserver задан очень низкий лимит одновременных запросов (от 1 до 20).
  - en: Check the in-flight request limit flags in kube-apiserver.yaml.
    ru: Проверьте в kube-apiserver.yaml флаги, ограничивающие число одновременных запросов (inflight).
  - en: >-
      Remove --max-requests-inflight and --max-mutating-requests-inflight from the manifest; the kubelet restarts the
      API server.
    ru: >-
      Удалите --max-requests-inflight и --max-mutating-requests-inflight из манифеста; kubelet перезапустит API-сервер.
  - en: API server is throttling requests (429)
    ru: API-сервер ограничивает запросы (429)
  - en: kube-apiserver uses the same CA for clients and the front proxy
    ru: kube-apiserver использует один CA для клиентов и front proxy
  - en: 'kube-apiserver on {node} refuses to start: its CA settings would let any client certificate impersonate any user'
    ru: 'kube-apiserver на {node} не запускается: настройки CA позволяют клиентам выдавать себя за любого пользователя'
  - en: >-
      --client-ca-file and --requestheader-client-ca-file contain the same certificate, and
      --requestheader-allowed-names is empty. Since 1.35, the API server rejects this configuration; in earlier versions
      it is a vulnerability.
    ru: >-
      --client-ca-file и --requestheader-client-ca-file содержат один и тот же сертификат, а
      --requestheader-allowed-names пуст. С 1.35 API-сервер отклоняет такую конфигурацию; в более ранних версиях это
      уязвимость.
  - en: kube-apiserver 1.35 or later exits at startup, and the API on this node is unavailable.
    ru: kube-apiserver 1.35 и новее завершается при запуске, API на этом узле недоступен.
  - en: >-
      The kube-apiserver log reports overlapping certificates. Alternatively, on 1.35 or later, --client-ca-file equals
      --requestheader-client-ca-file and --requestheader-allowed-names is not set.
    ru: >-
      В логе kube-apiserver есть ошибка "overlapping certificates". Либо в версии 1.35 и новее --client-ca-file
      совпадает с --requestheader-client-ca-file, а --requestheader-allowed-names не задан.
  - en: Check the client-ca-file and allowed-names flags of kube-apiserver.
    ru: Проверьте флаги client-ca-file и allowed-names у kube-apiserver.
  - en: Get the subject CN of the front proxy client certificate.
    ru: Узнайте CN из subject клиентского сертификата front proxy.
  - en: >-
      Add --requestheader-allowed-names with the CN of the front proxy client certificate or, preferably, use a separate
      front proxy CA.
    ru: >-
      Добавьте --requestheader-allowed-names, указав CN клиентского сертификата front proxy, а лучше используйте для
      front proxy отдельный CA.
  - en: The API server restarts.
    ru: API-сервер перезапустится.
  - en: kube-apiserver rejects overlapping client and requestheader CAs
    ru: kube-apiserver отклоняет совпадающие CA для клиентов и requestheader
  - en: Service account token flags are missing
    ru: Не заданы флаги для токенов сервисных аккаунтов
  - en: kube-apiserver on {node} requires --service-account-issuer and --service-account-signing-key-file
    ru: kube-apiserver на {node} требует --service-account-issuer и --service-account-signing-key-file
  - en: The service account token flags have been required since Kubernetes 1.20, and older manifests do not have them.
    ru: Флаги токенов сервисных аккаунтов обязательны начиная с Kubernetes 1.20, а в старых манифестах их нет.
  - en: 'In the last hour, kube-apiserver logged that service account flags are missing, and /livez fails.'
    ru: За последний час kube-apiserver сообщал об отсутствии флагов сервисных аккаунтов, и проверка /livez не проходит.
  - en: >-
      Add both flags to the "command" list in kube-apiserver.yaml:
      --service-account-issuer=https://kubernetes.default.svc.cluster.local (use your cluster domain) and
      --service-account-signing-key-file={path.service-account-key}.
    ru: >-
      Добавьте оба флага в список command в kube-apiserver.yaml:
      --service-account-issuer=https://kubernetes.default.svc.cluster.local (с доменом вашего кластера) и
      --service-account-signing-key-file={path.service-account-key}.
  - en: Saving the file restarts kube-apiserver. All control plane nodes must use the same issuer
    ru: После сохранения файла kube-apiserver перезапустится. Значение issuer должно совпадать на всех узлах control plane
  - en: Verify that the API server responds.
    ru: Убедитесь, что API-сервер отвечает.
  - en: Add the flags to the ClusterConfiguration (apiServer.extraArgs) so they persist across upgrades.
    ru: Добавьте флаги в ClusterConfiguration (apiServer.extraArgs), чтобы они сохранились при обновлении.
  - en: Bootstrap token has expired
    ru: Истёк bootstrap-токен
  - en: 'The cluster that {node} belongs to has no bootstrap tokens left: nodes joining with an old token are rejected'
    ru: 'В кластере узла {node} не осталось bootstrap-токенов: узлы со старым токеном не могут присоединиться'
  - en: >-
      A kubeadm token is valid for 24 hours. The controller then deletes the token and its signature in cluster-info,
      and kubeadm join hangs waiting for that signature.
    ru: >-
      Токен kubeadm действует 24 часа. Затем контроллер удаляет токен и его подпись в cluster-info, и kubeadm join
      зависает в ожидании этой подписи.
  - en: kubeadm join hangs or fails, so new nodes cannot join the cluster.
    ru: kubeadm join зависает или завершается ошибкой, новые узлы не присоединяются к кластеру.
  - en: >-
      The kubeadm output or kubelet log shows a rejected token, no JWS signature in cluster-info, or a missing
      kubeadm-certs Secret.
    ru: >-
      Вывод kubeadm или лог kubelet показывает, что токен отклонён, в cluster-info нет подписи JWS или отсутствует
      Secret kubeadm-certs.
  - en: List the bootstrap tokens.
    ru: Выведите список bootstrap-токенов.
  - en: On a control plane node, create a token and print the join command.
    ru: На узле control plane создайте токен и выведите команду join.
  - en: 'For the next 24 hours, anyone with the token can join a node to the cluster'
    ru: 'В течение 24 часов любой, у кого есть токен, сможет добавить узел в кластер'
  - en: To join a control plane node, also re-upload the certificates; they are kept for two hours.
    ru: 'Для присоединения узла control plane также загрузите сертификаты заново: они хранятся два часа.'
  - en: Uploaded certificates (kubeadm-certs) have expired
    ru: Истёк срок хранения загруженных сертификатов (kubeadm-certs)
  - en: Join token was rejected
    ru: Токен для присоединения узла отклонён
  - en: API server rejects the kubelet bootstrap token
    ru: API-сервер отклоняет bootstrap-токен kubelet
  - en: kube-vip lacks permissions during kubeadm init and needs super-admin.conf
    ru: 'У kube-vip нет прав во время kubeadm init: нужен super-admin.conf'
  - en: kube-vip on {node} uses admin.conf, which has no permissions yet, so the VIP never comes up
    ru: kube-vip на {node} использует admin.conf, у которого ещё нет прав, поэтому VIP не поднимается
  - en: >-
      Since 1.29, the admin.conf user is a regular member of kubeadm:cluster-admins, a group that gets its role binding
      only near the end of kubeadm init. kube-vip cannot acquire its lease, so the VIP stays down while kubeadm waits
      for it.
    ru: >-
      С 1.29 пользователь admin.conf — обычный член группы kubeadm:cluster-admins, привязка роли для которой создаётся
      лишь в конце kubeadm init. kube-vip не может получить lease, поэтому VIP не поднимается, а kubeadm его ждёт.
  - en: The control plane VIP never comes up, and kubeadm init times out.
    ru: VIP control plane не поднимается, kubeadm init завершается по таймауту.
  - en: kube-vip uses admin.conf and logged a forbidden error for its lease in the last 10 minutes.
    ru: kube-vip использует admin.conf, и за последние 10 минут в его логе есть ошибка forbidden при доступе к lease.
  - en: On the node running kubeadm init, switch kube-vip.yaml to super-admin.conf.
    ru: На узле, где выполняется kubeadm init, укажите в kube-vip.yaml super-admin.conf.
  - en: kube-vip has full privileges until you roll this back
    ru: До отката этого изменения у kube-vip будут полные права
  - en: 'Run kubeadm init, then switch kube-vip.yaml back to admin.conf.'
    ru: 'Выполните kubeadm init, затем снова укажите admin.conf в kube-vip.yaml.'
  - en: CA certificate hash mismatch in kubeadm join
    ru: Не совпадает хеш сертификата CA в kubeadm join
  - en: The join command on {node} uses the hash of a different CA
    ru: В команде join на {node} указан хеш другого CA
  - en: >-
      kubeadm join validates the cluster CA public key against --discovery-token-ca-cert-hash. The hash is mistyped or comes from a previous
      installation or another cluster. If ca.crt contains several certificates, openssl x509 reads only the first.
    ru: >-
      kubeadm join сверяет открытый ключ CA кластера с --discovery-token-ca-cert-hash. Хеш введён с ошибкой либо взят от прежней установки или другого
      кластера. Если в ca.crt несколько сертификатов, openssl x509 читает только первый.
  - en: kubeadm join fails during discovery, and the node does not join the cluster.
    ru: kubeadm join завершается ошибкой на этапе discovery, узел не присоединяется к кластеру.
  - en: >-
      kubeadm join reports that the CA in cluster-info is invalid or that its public key does not match the hash ("not
      pinned").
    ru: >-
      kubeadm join сообщает, что CA в cluster-info недействителен или его открытый ключ не соответствует хешу ("not
      pinned").
  - en: Compute the CA hash on a control plane node.
    ru: Вычислите хеш CA на узле control plane.
  - en: Alternatively, print the full join command with kubeadm and check that it targets the right cluster.
    ru: Либо выведите через kubeadm полную команду join и проверьте, что в ней указан нужный кластер.
  - en: Cluster CA does not match the hash in the join command
    ru: CA кластера не соответствует хешу в команде join
  - en: Manifest or client uses a removed API version
    ru: Манифест или клиент использует версию API, удалённую из Kubernetes
  - en: 'This Kubernetes version no longer serves {seen.kind} with apiVersion {seen.api}'
    ru: 'Эта версия Kubernetes больше не поддерживает {seen.kind} с apiVersion {seen.api}'
  - en: >-
      Beta APIs are removed a few releases after the stable version ships: extensions/v1beta1 workloads in 1.16; most
      v1beta1 Ingress, RBAC, CRD, webhook, and CSR APIs in 1.22; CronJob, PodSecurityPolicy, PodDisruptionBudget,
      EndpointSlice, and autoscaling/v2beta1 in 1.25; autoscaling/v2beta2 in 1.26; flowcontrol v1beta2 in 1.29 and
      v1beta3 in 1.32. Manifests for an older network plugin or operator then apply only partially, leaving objects
      missing.
    ru: >-
      Бета-версии API удаляются через несколько релизов после выхода стабильной: extensions/v1beta1 для рабочих нагрузок
      — в 1.16; большинство v1beta1 для Ingress, RBAC, CRD, вебхуков и CSR — в 1.22; CronJob, PodSecurityPolicy,
      PodDisruptionBudget, EndpointSlice и autoscaling/v2beta1 — в 1.25; autoscaling/v2beta2 — в 1.26; flowcontrol
      v1beta2 — в 1.29, v1beta3 — в 1.32. После этого манифесты старого сетевого плагина или оператора применяются не
      полностью, и часть объектов не создаётся.
  - en: Objects that use the removed API version are not created, leaving the application or add-on partially installed.
    ru: Объекты с версией API, удалённой из Kubernetes, не создаются, приложение или аддон устанавливается не полностью.
  - en: A client reports "no matches for kind" for an API version that has been removed.
    ru: Клиент выдаёт ошибку "no matches for kind" для версии API, удалённой из Kubernetes.
  - en: List the API versions the cluster serves.
    ru: Выведите версии API, доступные в кластере.
  - en: Install a plugin or operator release that supports this Kubernetes version; see its documentation.
    ru: Установите релиз плагина или оператора, совместимый с этой версией Kubernetes; см. его документацию.
  - en: Convert your own manifests with the kubectl-convert plugin.
    ru: Преобразуйте собственные манифесты плагином kubectl-convert.
  - en: A removed API version was requested
    ru: Запрошена версия API, удалённая из Kubernetes
  - en: Port 6443 is in use by another process
    ru: Порт 6443 занят другим процессом
  - en: '{network.port-owner} is listening on port 6443 on {node}, so kube-apiserver cannot bind to it'
    ru: '{network.port-owner} слушает порт 6443 на {node}, поэтому kube-apiserver не может его открыть'
  - en: The port is often taken by a load balancer on the same node or by a second Kubernetes installation.
    ru: Часто порт занят балансировщиком или другой установкой Kubernetes на том же узле.
  - en: kube-apiserver exits with "address already in use", and the API on this node is unavailable.
    ru: kube-apiserver завершается с ошибкой "address already in use", API на этом узле недоступен.
  - en: >-
      A process other than the API server is listening on port 6443. In addition, kube-apiserver logs a bind error or
      /livez fails.
    ru: >-
      Порт 6443 слушает посторонний процесс. При этом в логе kube-apiserver есть ошибка bind или не проходит проверка
      /livez.
  - en: Identify the process on port 6443 and its unit or container.
    ru: Определите процесс на порту 6443 и его юнит или контейнер.
  - en: 'If the process on port 6443 is not needed, stop and disable its systemd unit.'
    ru: 'Если процесс на порту 6443 не нужен, остановите его юнит systemd и отключите автозапуск.'
  - en: 'The stopped service becomes unavailable to its clients. To roll back: systemctl enable --now UNIT'
    ru: 'Остановленная служба станет недоступна клиентам. Для отката: systemctl enable --now UNIT'
  - en: >-
      If the process is the cluster load balancer, move it to another port (such as 8443) or host, and update
      controlPlaneEndpoint and the kubeconfigs.
    ru: >-
      Если порт занимает балансировщик кластера, перенесите его на другой порт (например, 8443) или хост и обновите
      controlPlaneEndpoint и файлы kubeconfig.
  - en: 'All nodes use this endpoint: update the kubeconfigs on every node'
    ru: 'Этот адрес используют все узлы: обновите файлы kubeconfig на каждом'
  - en: Restart the kubelet to start kube-apiserver immediately, then check which process is listening on port 6443.
    ru: Перезапустите kubelet, чтобы он сразу запустил kube-apiserver, и проверьте, какой процесс слушает порт 6443.
  - en: Load balancer cannot bind to port 6443
    ru: Балансировщик не может открыть порт 6443
  - en: Leftovers from a previous installation were found
    ru: Найдены остатки прежней установки
  - en: kubeadm was run with the Port-6443 preflight error ignored
    ru: При запуске kubeadm проигнорирована preflight-ошибка Port-6443
  - en: Admission webhook has no backend
    ru: У admission-вебхука нет бэкенда
  - en: 'Objects cannot be created: the admission webhook {subject} is not responding'
    ru: 'Объекты не создаются: admission-вебхук {subject} не отвечает'
  - en: >-
      The webhook's Service is missing or its pods are not running. With failurePolicy Fail, the API server rejects all
      requests that match the webhook.
    ru: >-
      Service вебхука отсутствует или его поды не работают. При failurePolicy Fail API-сервер отклоняет все запросы,
      подпадающие под правила вебхука.
  - en: API requests that match the webhook are rejected with "failed calling webhook".
    ru: Запросы к API, подпадающие под правила вебхука, отклоняются с ошибкой "failed calling webhook".
  - en: >-
      The API server is up, a webhook with failurePolicy Fail has no endpoints, and webhook calls failed in the last 10
      minutes. The logs show no sign of a deadlock.
    ru: >-
      API-сервер работает, у вебхука с failurePolicy Fail нет эндпоинтов, и за последние 10 минут были ошибки вызова
      вебхука. Признаков взаимной блокировки в логах нет.
  - en: Identify the webhook and back up its configuration.
    ru: Найдите вебхук и сохраните копию его конфигурации.
  - en: 'Requests bypass the webhook''s checks until it is restored'
    ru: 'Пока вебхук не восстановлен, запросы проходят без его проверок'
  - en: A proxy responds instead of the admission webhook
    ru: Вместо admission-вебхука отвечает прокси
  - en: Admission webhook without endpoints blocks pods (possible deadlock)
    ru: Admission-вебхук без эндпоинтов блокирует поды (возможна взаимная блокировка)
  - en: 'Pods cannot be created: a webhook with failurePolicy Fail has no endpoints and may be blocking its own pods'
    ru: 'Поды не создаются: у вебхука с failurePolicy Fail нет эндпоинтов, и он, возможно, блокирует собственные поды'
  - en: >-
      kube-apiserver calls the webhook before creating a pod. The webhook's Service has no running pods, and new ones
      cannot be created until the webhook admits them. After all nodes restart, the cluster cannot recover from this on
      its own.
    ru: >-
      Перед созданием пода kube-apiserver вызывает вебхук. У Service вебхука нет работающих подов, а новые нельзя создать без ответа самого вебхука.
      После перезапуска всех узлов кластер сам из этого состояния не выйдет.
  - en: New pods, including the webhook's own, are not created, and controllers report FailedCreate.
    ru: Новые поды, включая поды самого вебхука, не создаются; контроллеры сообщают FailedCreate.
  - en: >-
      The API server is up, and a webhook with failurePolicy Fail has no endpoints. Recent logs show that calls to the
      webhook fail with "no endpoints available" or that it blocks system components.
    ru: >-
      API-сервер работает, а у вебхука с failurePolicy Fail нет эндпоинтов. В свежих логах есть ошибка вебхука "no
      endpoints available" или видна блокировка системных компонентов.
  - en: Back up all webhook configurations.
    ru: Создайте резервную копию конфигураций всех вебхуков.
  - en: 'Exclude kube-system and the webhook''s own namespace in the webhook''s namespaceSelector.'
    ru: В namespaceSelector вебхука исключите kube-system и пространство имён самого вебхука.
  - en: A webhook blocks pod creation
    ru: Вебхук блокирует создание подов
  - en: The failing webhook applies to pods
    ru: Правила неработающего вебхука распространяются на поды
  - en: Webhook serving certificate has expired
    ru: Истёк серверный сертификат вебхука
  - en: The certificate of webhook {seen.webhook} has expired
    ru: Сертификат вебхука {seen.webhook} истёк
  - en: >-
      The API server calls the add-on's webhook during admission and rejects the webhook's expired certificate. Despite the "x509: certificate has
      expired" error, the cluster's own certificates are valid.
    ru: >-
      На этапе admission API-сервер вызывает вебхук аддона и отклоняет его истёкший сертификат. Несмотря на ошибку "x509: certificate has expired",
      сертификаты самого кластера действительны.
  - en: API requests that depend on the webhook fail with an x509 error.
    ru: Запросы к API, зависящие от вебхука, завершаются ошибкой x509.
  - en: 'A webhook call failed with "x509: certificate has expired" in the last 30 minutes.'
    ru: 'За последние 30 минут вызов вебхука завершался ошибкой "x509: certificate has expired".'
  - en: Identify the add-on and Service behind the webhook.
    ru: Определите, к какому аддону и Service относится вебхук.
  - en: Check the certificate dates in the webhook's Secret.
    ru: Проверьте срок действия сертификата в Secret вебхука.
  - en: 'Delete the webhook''s TLS Secret and restart the add-on to regenerate the certificate.'
    ru: 'Удалите Secret с сертификатом вебхука и перезапустите аддон, чтобы он перевыпустил сертификат.'
  - en: The add-on is unavailable for a few seconds.
    ru: Аддон будет недоступен несколько секунд.
  - en: Webhook certificate has expired
    ru: Истёк сертификат вебхука
  - en: API server access to etcd
    ru: Доступ API-сервера к etcd
  - en: The API server reports a failing etcd health check
    ru: 'API-сервер сообщает, что проверка состояния etcd не проходит'
  - en: The API server reports etcd as healthy
    ru: 'API-сервер сообщает, что etcd доступен'
  - en: kube-apiserver was not queried
    ru: kube-apiserver не опрашивался
  - en: Informer cache sync
    ru: Синхронизация кешей информеров
  - en: 'Informer caches are not synced: the API server cannot read some data from etcd'
    ru: 'Кеши информеров не синхронизированы: API-сервер не может прочитать часть данных из etcd'
  - en: No informer sync failures reported
    ru: Нет сообщений о сбоях синхронизации информеров
  - en: Liveness (livez)
    ru: Работоспособность (livez)
  - en: The API server responds on /livez
    ru: API-сервер отвечает на /livez
  - en: 'The livez check fails: {subject}'
    ru: 'Проверка livez не проходит: {subject}'
  - en: Nothing is listening on the API server port
    ru: Ни один процесс не слушает порт API-сервера
  - en: The livez request timed out
    ru: Таймаут запроса livez
  - en: livez returns an error ({apiserver.livez})
    ru: livez возвращает ошибку ({apiserver.livez})
  - en: Readiness (readyz)
    ru: Готовность (readyz)
  - en: All readyz checks pass
    ru: Все проверки readyz проходят
  - en: 'The readyz check fails: {subject}'
    ru: 'Проверка readyz не проходит: {subject}'
  - en: The API server is not ready
    ru: API-сервер не готов
  - en: API server startup
    ru: Запуск API-сервера
  - en: The API server is running; any logged startup errors are resolved
    ru: API-сервер работает; прежние ошибки запуска в логе неактуальны
  - en: The API server log shows a startup error
    ru: В логе API-сервера есть ошибка запуска
  - en: No startup errors in the API server log
    ru: В логе API-сервера нет ошибок запуска
  - en: Post-start hooks
    ru: Хуки post-start
  - en: Hook {subject} has not completed
    ru: Хук {subject} не завершился
  - en: All post-start hooks have completed
    ru: Все хуки post-start завершены
  - en: Running API server version
    ru: Версия запущенного API-сервера
  - en: >-
      The API server runs {apiserver.version}, but the manifest specifies {apiserver.image-version}: the server has not
      restarted since the manifest changed
    ru: >-
      Запущен API-сервер {apiserver.version}, а в манифесте указана версия {apiserver.image-version}: после изменения
      манифеста сервер не перезапускался
  - en: API server version is {apiserver.version}
    ru: 'Версия API-сервера: {apiserver.version}'
  - en: The running API server version or the version in its manifest is unknown
    ru: Неизвестна версия запущенного API-сервера или версия в его манифесте
  - en: kube-apiserver livez and readyz (verbose)
    ru: Подробный вывод проверок livez и readyz для kube-apiserver
  - en: kube-vip kubeconfig and latest log
    ru: kubeconfig и последний лог kube-vip
  - en: Latest kube-apiserver log
    ru: Последний лог kube-apiserver
  - en: Admission plugins
    ru: Admission-плагины
  - en: >-
      Kubernetes 1.{apiserver.image-minor} no longer supports one of these plugins:
      {apiserver.flag-enable-admission-plugins}
    ru: >-
      Kubernetes 1.{apiserver.image-minor} больше не поддерживает один из плагинов:
      {apiserver.flag-enable-admission-plugins}
  - en: 'NodeRestriction is missing from {apiserver.flag-enable-admission-plugins}: a kubelet can modify any Node object'
    ru: 'В списке {apiserver.flag-enable-admission-plugins} нет NodeRestriction: kubelet может изменять чужие объекты Node'
  - en: 'Enabled admission plugins: {apiserver.flag-enable-admission-plugins}'
    ru: 'Включены admission-плагины: {apiserver.flag-enable-admission-plugins}'
  - en: Only the default admission plugins are enabled
    ru: Включены только admission-плагины по умолчанию
  - en: The kube-apiserver manifest was not read
    ru: Манифест kube-apiserver не прочитан
  - en: API aggregation layer
    ru: Слой агрегации API
  - en: >-
      --requestheader-client-ca-file or --proxy-client-cert-file is missing: the metrics API and other aggregated APIs
      reject requests from the API server
    ru: >-
      Не задан --requestheader-client-ca-file или --proxy-client-cert-file: API метрик и другие агрегированные API
      отклоняют запросы API-сервера
  - en: The proxy client certificate and requestheader CA are set
    ru: Клиентский сертификат прокси и CA для requestheader заданы
  - en: Anonymous access for kubelet probes
    ru: Анонимный доступ для проб kubelet
  - en: '--anonymous-auth=false is set, but kubelet probes are anonymous: the API server keeps restarting'
    ru: 'Задан --anonymous-auth=false, а пробы kubelet анонимны: API-сервер постоянно перезапускается'
  - en: --anonymous-auth does not block kubelet probes
    ru: --anonymous-auth не блокирует пробы kubelet
  - en: Authorization mode
    ru: Режим авторизации
  - en: '--authorization-mode={apiserver.flag-authorization-mode} does not include Node: kubelets are denied access'
    ru: 'В --authorization-mode={apiserver.flag-authorization-mode} нет Node: запросы kubelet отклоняются'
  - en: >-
      --authorization-mode={apiserver.flag-authorization-mode} does not include RBAC: controllers and agents are denied
      access
    ru: 'В --authorization-mode={apiserver.flag-authorization-mode} нет RBAC: запросы контроллеров и агентов отклоняются'
  - en: --authorization-mode={apiserver.flag-authorization-mode} allows all requests
    ru: --authorization-mode={apiserver.flag-authorization-mode} разрешает любые запросы
  - en: Authorization uses Node and RBAC, or a configuration file
    ru: Для авторизации используются Node и RBAC либо файл конфигурации
  - en: API server bind address
    ru: Адрес, который слушает API-сервер
  - en: The API server listens only on {apiserver.flag-bind-address} and is unreachable from other nodes and pods
    ru: API-сервер слушает только {apiserver.flag-bind-address} и недоступен с других узлов и из подов
  - en: The API server listens on {apiserver.flag-bind-address} but advertises {apiserver.flag-advertise-address}
    ru: API-сервер слушает {apiserver.flag-bind-address}, но анонсирует {apiserver.flag-advertise-address}
  - en: The API server listens on {apiserver.flag-bind-address}
    ru: API-сервер слушает {apiserver.flag-bind-address}
  - en: The API server listens on all addresses
    ru: API-сервер слушает все адреса
  - en: Client certificate authentication
    ru: Аутентификация по сертификатам
  - en: '--client-ca-file is not set: kubelets and administrators cannot authenticate'
    ru: '--client-ca-file не задан: kubelet и администраторы не могут аутентифицироваться'
  - en: Client CA is {apiserver.flag-client-ca-file}
    ru: 'CA клиентов: {apiserver.flag-client-ca-file}'
  - en: Secret encryption at rest
    ru: Шифрование объектов Secret
  - en: '{apiserver.flag-encryption-provider-config} is missing or invalid'
    ru: Файл {apiserver.flag-encryption-provider-config} отсутствует или некорректен
  - en: '{apiserver.flag-encryption-provider-config} was loaded'
    ru: Файл {apiserver.flag-encryption-provider-config} загружен
  - en: Encryption is not configured
    ru: Шифрование не настроено
  - en: Encryption is configured, but its status is unknown
    ru: Шифрование настроено, но его состояние неизвестно
  - en: Feature gates
    ru: Feature gates
  - en: kube-apiserver uses no removed feature gates
    ru: kube-apiserver не использует feature gates, удалённые из Kubernetes
  - en: No data on the kube-apiserver manifest or version
    ru: Нет данных о манифесте или версии kube-apiserver
  - en: Files referenced by API server flags
    ru: Файлы, указанные во флагах API-сервера
  - en: '{subject} does not exist'
    ru: '{subject} не существует'
  - en: No references to missing files were found in the API server flags
    ru: Во флагах API-сервера не найдено ссылок на отсутствующие файлы
  - en: Flag compatibility
    ru: Совместимость флагов
  - en: kube-apiserver uses no removed flags
    ru: kube-apiserver не использует флаги, удалённые из Kubernetes
  - en: API server authentication to kubelets
    ru: Аутентификация API-сервера при запросах к kubelet
  - en: '--kubelet-client-certificate is not set: kubelets reject kubectl logs, exec, and port-forward requests'
    ru: '--kubelet-client-certificate не задан: kubelet отклоняет запросы kubectl logs, exec и port-forward'
  - en: The API server authenticates to kubelets with {apiserver.flag-kubelet-client-certificate}
    ru: 'API-сервер подключается к kubelet с клиентским сертификатом {apiserver.flag-kubelet-client-certificate}'
  - en: Mounts for files referenced by flags
    ru: Монтирование файлов, указанных во флагах
  - en: 'The manifest references {apiserver.unmounted-file}, but the file is not mounted in the pod'
    ru: 'Файл {apiserver.unmounted-file} указан в манифесте, но не смонтирован в под'
  - en: Files referenced by kube-apiserver are mounted
    ru: Файлы, на которые ссылается kube-apiserver, смонтированы
  - en: Admission plugins across API servers
    ru: Admission-плагины на всех API-серверах
  - en: >-
      Admission plugins differ: {apiserver.flag-enable-admission-plugins} on this node,
      {other.apiserver.flag-enable-admission-plugins} on {other.node}
    ru: >-
      Admission-плагины различаются: {apiserver.flag-enable-admission-plugins} на этом узле,
      {other.apiserver.flag-enable-admission-plugins} на {other.node}
  - en: 'Admission plugins match: {apiserver.flag-enable-admission-plugins}'
    ru: 'Admission-плагины совпадают: {apiserver.flag-enable-admission-plugins}'
  - en: Not enough data to compare admission plugins across API servers
    ru: Недостаточно данных, чтобы сравнить admission-плагины API-серверов
  - en: Token issuer across API servers
    ru: Издатель токенов на всех API-серверах
  - en: >-
      The token issuer is {apiserver.flag-service-account-issuer} on this node but
      {other.apiserver.flag-service-account-issuer} on {other.node}: the API servers reject each other's tokens
    ru: >-
      Издатель токенов на этом узле — {apiserver.flag-service-account-issuer}, а на {other.node} —
      {other.apiserver.flag-service-account-issuer}: API-серверы отклоняют токены друг друга
  - en: 'Token issuers match: {apiserver.flag-service-account-issuer}'
    ru: 'Издатель токенов совпадает: {apiserver.flag-service-account-issuer}'
  - en: Not enough data to compare the token issuer across API servers
    ru: Недостаточно данных, чтобы сравнить издателей токенов на API-серверах
  - en: Service CIDR across API servers
    ru: Service CIDR на всех API-серверах
  - en: >-
      Service CIDRs differ: {apiserver.flag-service-cluster-ip-range} on this node,
      {other.apiserver.flag-service-cluster-ip-range} on {other.node}
    ru: >-
      Service CIDR различается: {apiserver.flag-service-cluster-ip-range} на этом узле,
      {other.apiserver.flag-service-cluster-ip-range} на {other.node}
  - en: 'Service CIDRs match: {apiserver.flag-service-cluster-ip-range}'
    ru: 'Service CIDR совпадает: {apiserver.flag-service-cluster-ip-range}'
  - en: Not enough data to compare the Service CIDR across API servers
    ru: Недостаточно данных, чтобы сравнить Service CIDR на API-серверах
  - en: API server versions
    ru: Версии API-серверов
  - en: >-
      The API server is {apiserver.image-version} on this node but {other.apiserver.image-version} on {other.node}:
      finish the upgrade
    ru: >-
      Версия API-сервера на этом узле — {apiserver.image-version}, а на {other.node} — {other.apiserver.image-version}:
      завершите обновление
  - en: 'API server versions match: {apiserver.image-version}'
    ru: 'Версии API-серверов совпадают: {apiserver.image-version}'
  - en: Not enough data to compare API server versions
    ru: Недостаточно данных, чтобы сравнить версии API-серверов
  - en: Service account token flags
    ru: Флаги токенов сервисных аккаунтов
  - en: >-
      --service-account-issuer or --service-account-signing-key-file is missing: since 1.20, the API server needs both
      to start
    ru: >-
      Не задан --service-account-issuer или --service-account-signing-key-file: с 1.20 API-сервер без них не запускается
  - en: '--service-account-key-file is not set: tokens are verified with the API server''s TLS key'
    ru: '--service-account-key-file не задан: токены проверяются TLS-ключом API-сервера'
  - en: The service account token issuer and keys are set
    ru: Для токенов сервисных аккаунтов заданы issuer и ключи
  - en: Controller manager Service CIDR
    ru: Service CIDR в controller manager
  - en: >-
      The API server's Service CIDR is {apiserver.flag-service-cluster-ip-range}, but the controller manager uses
      {controller-manager.flag-service-cluster-ip-range}
    ru: >-
      Service CIDR у API-сервера — {apiserver.flag-service-cluster-ip-range}, а controller manager использует
      {controller-manager.flag-service-cluster-ip-range}
  - en: The API server and controller manager both use {apiserver.flag-service-cluster-ip-range}
    ru: API-сервер и controller manager используют {apiserver.flag-service-cluster-ip-range}
  - en: The Service CIDR is not set for the API server or the controller manager
    ru: Service CIDR не задан для API-сервера или controller manager
  - en: kube-apiserver manifest and referenced files
    ru: Манифест kube-apiserver и указанные в нём файлы
  - en: Admission webhooks
    ru: Admission-вебхуки
  - en: No webhook is blocking requests
    ru: Вебхуки не блокируют запросы
  - en: 'An admission webhook is not responding: objects cannot be created'
    ru: 'Admission-вебхук не отвечает: объекты не создаются'
  - en: No failed webhook calls
    ru: Ошибок вызова вебхуков нет
  - en: 'Cluster objects: aggregated APIs, webhooks, node pod CIDRs, join data'
    ru: 'Объекты кластера: агрегированные API, вебхуки, pod CIDR узлов, данные для join'
  - en: 'Routine TCP health check: a load balancer or monitor connected and disconnected'
    ru: 'Обычная TCP-проверка: балансировщик или мониторинг открыл и закрыл соединение'
  - en: etcd keeps only a few minutes of history; clients watching an older revision relist and continue
    ru: >-
      etcd хранит историю лишь несколько минут; клиенты с watch на старой ревизии заново запрашивают список объектов и продолжают работу
  - en: 'Update conflict: two clients changed the same object at once; the second client rereads it and retries'
    ru: Два клиента одновременно изменили объект; второй перечитает его и повторит запись
  - en: A client disconnected before the response was sent
    ru: Клиент отключился, не дождавшись ответа
  - en: >-
      The componentstatuses API queries insecure ports that have been disabled since 2020; the scheduler and controller
      manager listen on 10259 and 10257
    ru: >-
      API componentstatuses опрашивает незащищённые порты, отключённые с 2020 года; планировщик и controller manager
      слушают 10259 и 10257
  - en: The cluster-info ConfigMap has no signature for the bootstrap token
    ru: В ConfigMap cluster-info нет подписи для bootstrap-токена
  - en: A bootstrap token is still valid
    ru: Bootstrap-токен ещё действителен
  - en: Aggregated API is not responding
    ru: Агрегированный API не отвечает
  - en: Unknown or invalid kube-apiserver flag
    ru: Неизвестный или некорректный флаг kube-apiserver
  - en: Port 6443 is already in use
    ru: Порт 6443 уже занят
  - en: An API server request took 10 seconds or more
    ru: Запрос к API-серверу занял 10 секунд или больше
  - en: Encryption configuration was rejected
    ru: Конфигурация шифрования отклонена
  - en: Cannot open the encryption configuration
    ru: Не удаётся открыть файл конфигурации шифрования
  - en: Requests to etcd time out
    ru: Таймаут запросов к etcd
  - en: kube-apiserver cannot open a file referenced by a flag
    ru: kube-apiserver не может открыть файл, указанный во флаге
  - en: kube-vip lacks permission to acquire its lease
    ru: У kube-vip нет прав на получение lease
  - en: kubelet cannot reach the local API server
    ru: kubelet не может подключиться к локальному API-серверу
  - en: Connection refused on the API server port
    ru: Отказ в соединении на порту API-сервера
  - en: Harmless API server startup message or warning
    ru: Штатное сообщение при запуске или некритичное предупреждение API-сервера
  - en: Admission webhook is not responding
    ru: Admission-вебхук не отвечает
  - en: Admission webhook blocks system pods
    ru: Admission-вебхук блокирует системные поды
  - en: Admission webhook Service has no endpoints
    ru: У Service admission-вебхука нет эндпоинтов
  - en: The failing webhook does not block objects needed to start its own pods
    ru: 'Неработающий вебхук не блокирует объекты, нужные для запуска его подов'
  - en: kube-apiserver
    ru: kube-apiserver
  - en: the API server stores all data in etcd
    ru: API-сервер хранит все данные в etcd
  - en: the kubelet runs the API server as a static pod
    ru: kubelet запускает API-сервер как статический под
  - en: every client verifies the API server certificate
    ru: каждый клиент проверяет сертификат API-сервера
  - en: clients connect on port 6443
    ru: клиенты подключаются к порту 6443
  - en: 'Not a deadlock: kube-vip does not need the VIP to reach the API server'
    ru: 'Взаимной блокировки нет: kube-vip обращается к API-серверу не через VIP'
  - en: >-
      This is not a deadlock. kube-vip connects to the local API server, not to the VIP it advertises, and the kubelet
      starts both as static pods. (It would be a deadlock with admin.conf on Kubernetes 1.29 or later; here the kubelet
      is {kubelet.version} and kube-vip uses {apiserver.kube-vip-kubeconfig}.) Find out why the API server on this node
      is down: the VIP returns once it recovers.
    ru: >-
      Это не взаимная блокировка. kube-vip подключается к локальному API-серверу, а не к анонсируемому VIP, и kubelet
      запускает оба как статические поды. (Блокировка возникла бы с admin.conf в Kubernetes 1.29 и новее; здесь версия
      kubelet — {kubelet.version}, а kube-vip использует {apiserver.kube-vip-kubeconfig}.) Выясните, почему не работает
      API-сервер на этом узле: после его восстановления VIP поднимется.
  - en: 'Not a dependency: kube-vip connects to the local API server, not the VIP'
    ru: 'Зависимости нет: kube-vip подключается к локальному API-серверу, а не к VIP'
  - en: 'Deadlock: kube-vip needs RBAC permissions, but kubeadm needs the VIP to grant them'
    ru: 'Взаимная блокировка: kube-vip нужны права RBAC, а kubeadm не может выдать их без VIP'
  - en: >-
      This is a deadlock since Kubernetes 1.29 (this node runs {kubelet.version}). The admin.conf user has no
      permissions until kubeadm creates a role binding for its group. kubeadm creates the binding through the control
      plane endpoint, and kube-vip brings up that address only after acquiring a lease with admin.conf.
    ru: >-
      Начиная с Kubernetes 1.29 (на узле — {kubelet.version}) это взаимная блокировка. У пользователя admin.conf нет
      прав, пока kubeadm не создаст привязку роли для его группы. kubeadm создаёт её через адрес control plane, а
      kube-vip поднимает этот адрес, только получив lease с помощью admin.conf.
  - en: 'Since Kubernetes 1.29, admin.conf has no permissions until kubeadm grants them. Break the cycle here'
    ru: 'Начиная с Kubernetes 1.29 у admin.conf нет прав, пока их не выдаст kubeadm. Разорвите цикл здесь'
  - en: >-
      For kubeadm init only, mount {path.super-admin-kubeconfig} instead of admin.conf in the kube-vip manifest. Switch
      back to admin.conf when init completes.
    ru: >-
      На время kubeadm init смонтируйте в манифесте kube-vip {path.super-admin-kubeconfig} вместо admin.conf. После
      завершения init верните admin.conf.
  - en: 'Deadlock: the webhook and its pods depend on each other'
    ru: 'Взаимная блокировка: вебхук и его поды зависят друг от друга'
  - en: >-
      This is a deadlock. The API server calls Service {seen.service} before admitting a pod and rejects the pod if
      there is no response (failurePolicy: Fail). The Service cannot respond because its own pods are rejected too.
      Restarting or waiting does not help.
    ru: >-
      Это взаимная блокировка. Перед созданием пода API-сервер вызывает Service {seen.service} и отклоняет под, если ответа нет (failurePolicy: Fail).
      Service не отвечает, потому что его собственные поды тоже отклоняются. Перезапуск и ожидание не помогут.
  - en: 'Dependency: pod admission requires a webhook response. Break the cycle here'
    ru: 'Зависимость: для создания пода нужен ответ вебхука. Разорвите цикл здесь'
  - en: >-
      Back up and delete the webhook configuration (kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations). Once the webhook pods
      start, reapply the configuration with a namespaceSelector that excludes kube-system and the webhook's namespace.
    ru: >-
      Удалите конфигурацию вебхука, сначала сохранив копию (kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations). Когда поды
      вебхука запустятся, верните конфигурацию, исключив в namespaceSelector kube-system и пространство имён вебхука.
  - en: whether the API server was started and, if not, what is blocking the kubelet
    ru: запускался ли API-сервер, а если нет — что мешает kubelet
  - en: what the API server and etcd last logged, or why the runtime could not start them
    ru: последние строки логов API-сервера и etcd или причину, по которой runtime не смог их запустить
  - en: whether the API server still listens on the configured address
    ru: 'продолжает ли API-сервер слушать адрес, указанный в настройках'
  - en: whether the server this node is joining responds; 127.0.0.1:6444 is only the node's local load balancer
    ru: отвечает ли сервер, к которому присоединяется узел; 127.0.0.1:6444 — лишь локальный балансировщик узла
  - en: whether a certificate has expired or a clock is wrong
    ru: не истёк ли сертификат и не сбито ли время
  - en: which server actually responds, and the SANs in its certificate
    ru: какой сервер на самом деле отвечает и какие SAN в его сертификате
  - en: etcd membership, leader status, and disk latency
    ru: состав кластера etcd, наличие лидера и задержки диска
  - en: which aggregated API is not responding, and why
    ru: какой агрегированный API не отвечает и почему
  - en: whether the webhook has a running backend
    ru: есть ли у вебхука работающий бэкенд
  - en: whether the scheduler and controller manager are actually healthy
    ru: исправны ли на самом деле планировщик и controller manager
  - en: kubeadm timed out waiting for the control plane
    ru: Таймаут ожидания control plane в kubeadm
  - en: API server responds with errors
    ru: API-сервер отвечает с ошибками
  - en: Node cannot reach the server it is joining
    ru: Узел не может подключиться к серверу, чтобы присоединиться к кластеру
  - en: kubectl get componentstatuses reports a component as Unhealthy
    ru: kubectl get componentstatuses показывает компонент как Unhealthy
  - en: 'The Service CIDR is too large'
    ru: 'CIDR сервисов слишком велик'
  - en: 'Use at most a /12 for IPv4 and a /108 for IPv6.'
    ru: 'Используйте сеть не больше /12 для IPv4 и /108 для IPv6.'
  - en: 'The audit policy file is invalid'
    ru: 'Файл политики аудита некорректен'
  - en: 'Use audit.k8s.io/v1 with at least one valid rule.'
    ru: 'Используйте audit.k8s.io/v1 хотя бы с одним корректным правилом.'
  - en: 'The server certificate has only a Common Name and no SAN'
    ru: 'В сертификате сервера есть только Common Name и нет SAN'
  - en: 'Reissue the certificate with the host name in subjectAltName.'
    ru: 'Перевыпустите сертификат с именем хоста в subjectAltName.'
  - en: '{subject} is not supported after Kubernetes {apiserver.flag-until}'
    ru: '{subject} не поддерживается после Kubernetes {apiserver.flag-until}'
  - en: 'Feature gate {subject} is not supported after Kubernetes {apiserver.gate-until}'
    ru: 'Feature gate {subject} не поддерживается после Kubernetes {apiserver.gate-until}'
  - en: 'Save and delete {with.object}.'
    ru: 'Сохраните и удалите {with.object}.'
  - en: 'The Service {apiserver.apiservice-missing-backend} behind APIService {subject} does not exist'
    ru: 'Service {apiserver.apiservice-missing-backend} для APIService {subject} не существует'
  - en: 'Delete the APIService {list.subject}, which has no backend'
    ru: 'Удалить APIService {list.subject}, у которого нет бэкенда'
  - en: 'API discovery works again. Namespaces in Terminating are then deleted, and a rollback does not bring them back.'
    ru: 'Обнаружение API снова заработает. Пространства имен в состоянии Terminating будут удалены, и откат их не вернет.'
  - en: 'Nothing runs behind {list.apiserver.apiservice-empty-backend}. Answer retired if that add-on is gone for good; otherwise, restore it.'
    ru: 'За {list.apiserver.apiservice-empty-backend} ничего не работает. Ответьте retired, если это дополнение удалено навсегда; иначе восстановите его.'
  - en: 'the APIService does not return, and API discovery responds'
    ru: 'APIService не появляется снова, и обнаружение API отвечает'
  - en: 'Copy the manifest to {with.file}.'
    ru: 'Скопировать манифест в {with.file}.'
  - en: 'Check that none of its objects exists, and create them after a server-side dry run.'
    ru: 'Проверить, что ни одного из его объектов еще нет, и создать их после пробного запуска на сервере.'
  - en: 'kubectl cannot reach the cluster through {node}.'
    ru: 'kubectl не может обратиться к кластеру через {node}.'
  - en: 'Mount {object.name} in the API server pod'
    ru: 'Смонтировать {object.name} в под API-сервера'
  - en: 'Add a volume for the file, and mount it read-only at the same path.'
    ru: 'Добавить том для файла и смонтировать его только для чтения по тому же пути.'
  - en: Every server in the backend fails its health check. The API servers are down or unreachable, or the addresses or the check in haproxy.cfg are wrong. This is expected before kubeadm init.
    ru: Ни один сервер бэкенда не проходит проверку. API-серверы не работают или недоступны, либо в haproxy.cfg неверны адреса или проверка. До kubeadm init это ожидаемо.
  - en: HAProxy has no healthy server in the backend {object}
    ru: У HAProxy нет работоспособных серверов в бэкенде {object}
  - en: Find why each server is down, and test it from the load balancer.
    ru: Выясните, почему каждый сервер считается недоступным, и проверьте его с балансировщика.
  - en: If the API servers respond, correct the addresses or the check, and reload HAProxy.
    ru: Если API-серверы отвечают, исправьте адреса или проверку и перезагрузите конфигурацию HAProxy.
  - en: The reload applies to every service behind this HAProxy.
    ru: Перезагрузка конфигурации затрагивает все службы за этим HAProxy.
  - en: The client certificate has expired or is signed by another CA. The component reads an embedded certificate only at startup, so the error continues after a renewal until it restarts.
    ru: Клиентский сертификат истёк или подписан другим CA. Компонент читает встроенный сертификат только при запуске, поэтому после продления ошибка сохраняется до перезапуска.
  - en: The API server rejects the credentials of {object}
    ru: API-сервер отклоняет учётные данные {object}
  - en: Check the certificates on disk and the age of the container. Renew them first if they have expired.
    ru: Проверьте сертификаты на диске и возраст контейнера. Если сертификаты истекли, сначала продлите их.
  - en: If they are valid, stop the container; the kubelet starts a new one.
    ru: 'Если они действительны, остановите контейнер: kubelet запустит новый.'
  - en: The component is down on this node for a few seconds. Running pods are not affected.
    ru: Компонент на этом узле будет недоступен несколько секунд. Работающие поды не затрагиваются.
  - en: 'The client canceled a connection attempt that it no longer needed, which says nothing about the server or its name'
    ru: 'Клиент отменил попытку соединения, которая ему больше не нужна; о сервере и его имени это ничего не говорит'
  - en: "whether the node is unreachable, only the port is closed, or a control plane node has lost its address"
    ru: "недоступен ли узел, закрыт ли только порт или узел control plane потерял свой адрес"
  - en: "on the control plane node, whether the API server listens, and whether a firewall rule blocks its port"
    ru: "на узле control plane: слушает ли API-сервер и не блокирует ли его порт правило файрвола"
  - en: "The API server address is unreachable"
    ru: "Адрес API-сервера недоступен"
  - en: why the kubelet has not started {seen.name}
    ru: почему kubelet не запустил {seen.name}
  - en: A control plane pod has no log
    ru: У пода control plane нет лога
  - en: The API server reports that etcd is not ready
    ru: API-сервер сообщает, что etcd не готов
  - en: 'The API server has not loaded its roles from etcd'
    ru: 'API-сервер не загрузил роли из etcd'
  - en: 'As a workaround, set failurePolicy of that webhook to Ignore, and back to Fail once it has recovered.'
    ru: 'В качестве обходного решения задайте этому вебхуку failurePolicy: Ignore, а после его восстановления верните Fail.'
  - en: 'Bypass the admission webhook {list.apiserver.unserved-webhook}'
    ru: 'Пропускать запросы мимо admission-вебхука {list.apiserver.unserved-webhook}'
  - en: 'Change failurePolicy of {apiserver.unserved-webhook} from Fail to Ignore.'
    ru: 'Изменить failurePolicy вебхука {apiserver.unserved-webhook} с Fail на Ignore.'
  - en: 'Delete every pod in {with.namespace} that has the label {with.selector}, so that its controller creates a new one.'
    ru: 'Удалить все поды с меткой {with.selector} в {with.namespace}, чтобы их контроллер создал новые.'
  - en: 'Delete the configuration of the admission webhook {list.apiserver.orphaned-webhook}, whose Service no longer exists'
    ru: 'Удалить конфигурацию admission-вебхука {list.apiserver.orphaned-webhook}, Service которого больше не существует'
  - en: 'Get the pods behind the webhook''s Service running. If its add-on was removed, delete the webhook''s configuration.'
    ru: 'Запустите поды, которые обслуживают Service вебхука. Если его дополнение удалено, удалите конфигурацию вебхука.'
  - en: 'Its controller creates a pod, and the webhook checks requests again.'
    ru: 'Контроллер создаст под, и вебхук снова будет проверять запросы.'
  - en: 'Let the backend''s own pod past the webhooks that would reject it, until it is ready.'
    ru: 'Пока под бэкенда не готов, пропускать запросы мимо вебхуков, которые отклонили бы его.'
  - en: 'Set failurePolicy to Ignore for the webhook named in the error, get its pods running, and set it back to Fail. If its add-on was removed, delete the webhook''s configuration instead.'
    ru: 'Задайте failurePolicy: Ignore вебхуку, названному в ошибке, запустите его поды и верните Fail. Если его дополнение удалено, вместо этого удалите конфигурацию вебхука.'
  - en: 'Set spec.replicas to 1.'
    ru: 'Задать spec.replicas равным 1.'
  - en: 'The API accepts the requests that the webhook matched. Nothing checks them in its place.'
    ru: 'API будет принимать запросы, которые подпадали под вебхук. Вместо него их никто не проверяет.'
  - en: 'The API accepts the requests that the webhook matches.'
    ru: 'API будет принимать запросы, которые подпадают под вебхук.'
  - en: 'The Service of {list.apiserver.orphaned-webhook} does not exist. Answer retired if that add-on is gone for good; otherwise, restore it.'
    ru: 'Service вебхука {list.apiserver.orphaned-webhook} не существует. Ответьте retired, если это дополнение удалено навсегда; иначе восстановите его.'
  - en: 'The component is healthy, so its image has the files that are not mounted'
    ru: 'Компонент исправен, значит, несмонтированные файлы есть в его образе'
  - en: 'The webhook still has no backend, and its policy is not enforced. The repair is to get its pods running, and then to roll this back.'
    ru: 'У вебхука по-прежнему нет бэкенда, и его политика не действует. Исправление — запустить его поды, а затем откатить это изменение.'
  - en: 'Until then, these webhooks check no request.'
    ru: 'До этого момента эти вебхуки не проверяют запросы.'
  - en: 'Wait for the pod, and enforce those webhooks again.'
    ru: 'Дождаться пода и снова сделать эти вебхуки обязательными.'
  - en: 'While the webhook is down, nothing checks these requests.'
    ru: 'Пока вебхук не работает, эти запросы никто не проверяет.'
  - en: 'the API responds, and the webhook no longer rejects a new pod or Deployment'
    ru: 'API отвечает, и вебхук больше не отклоняет новый под или Deployment'
  - en: 'the backend is ready, and no call to it fails'
    ru: 'бэкенд готов, и обращения к нему проходят'
  - en: 'Start {workloads.stopped-namespace}/{workloads.stopped-name}, the backend of the admission webhook'
    ru: 'Запустить {workloads.stopped-namespace}/{workloads.stopped-name} — бэкенд admission-вебхука'
  - en: 'Was {workloads.stopped-namespace}/{workloads.stopped-name} stopped on purpose? Answer no to start it.'
    ru: '{workloads.stopped-namespace}/{workloads.stopped-name} остановлен намеренно? Ответьте no, чтобы запустить его.'
  - en: 'the webhook does not return'
    ru: 'вебхук не появляется снова'
  - en: 'Calls to an admission webhook have failed in the last 30 minutes'
    ru: 'За последние 30 минут были ошибки вызова admission-вебхука'
