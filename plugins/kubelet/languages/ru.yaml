language: ru
texts:
  - en: 'kubeadm rejects a node with cgroup v1'
    ru: 'kubeadm отклоняет узел с cgroup v1'
  - en: 'The kubeadm upgrade health check fails'
    ru: 'Проверка состояния перед kubeadm upgrade не проходит'
  - en: 'whether a node can schedule the health check Job and pull its pause image'
    ru: 'может ли какой-либо узел принять проверочный Job и загрузить образ pause'
  - en: 'With serverTLSBootstrap, approval is not automatic. Review the Pending kubelet-serving CSR and approve it.'
    ru: 'При serverTLSBootstrap одобрение не автоматическое. Проверьте CSR kubelet-serving в состоянии Pending и одобрите его.'
  - en: 'The kubelet has no serving certificate: its CSR is not approved'
    ru: 'У kubelet нет серверного сертификата: его CSR не одобрен'
  - en: Running
    ru: Работает
  - en: 'Running · driver: {kubelet.cgroup-driver}'
    ru: 'Работает · драйвер {kubelet.cgroup-driver}'
  - en: Health check fails
    ru: Health check не проходит
  - en: Not running
    ru: Не запущен
  - en: 'Restart loop · {kubelet.restarts} restarts'
    ru: 'Падает · рестартов: {kubelet.restarts}'
  - en: Component config file uses a removed apiVersion
    ru: В конфигурации компонента указана apiVersion, которая больше не поддерживается
  - en: '{seen.kind} uses {seen.api}, which this release no longer supports'
    ru: '{seen.kind} использует версию {seen.api}, которую этот релиз уже не поддерживает'
  - en: The affected service starts or restarts.
    ru: Затронутый сервис запустится или перезапустится.
  - en: Takes effect when the component reloads its configuration.
    ru: Вступит в силу, когда компонент перечитает конфигурацию.
  - en: Running with issues
    ru: Работает с проблемами
  - en: NotReady
    ru: Не готов
  - en: >-
      Scheduler, kube-proxy, audit policy and other config files have their own API versions, and old ones are removed:
      kubescheduler v1beta1 in 1.23, v1beta2 in 1.28, v1beta3 in 1.29, audit v1beta1 in 1.24. After an upgrade, the
      component exits at startup.
    ru: >-
      У конфигураций планировщика, kube-proxy, политики аудита и других свои версии API, и старые удаляются:
      kubescheduler v1beta1 в 1.23, v1beta2 в 1.28, v1beta3 в 1.29, audit v1beta1 в 1.24. После обновления компонент
      завершается при запуске.
  - en: >-
      The affected component exits at startup and goes into CrashLoopBackOff. Depending on the component, new pods stay
      Pending, Service rules go stale or the API is down.
    ru: >-
      Компонент завершается при запуске и попадает в CrashLoopBackOff. В зависимости от компонента новые поды остаются в
      Pending, правила Service не обновляются или недоступен API.
  - en: >-
      In the last 30 minutes, the component logged that the "kind" in its config file is not registered for the
      specified API version.
    ru: >-
      За последние 30 минут компонент сообщал в логе, что тип ("kind") его конфигурации не зарегистрирован для указанной
      версии API.
  - en: Find the config file path in the component's flags.
    ru: Найдите путь к файлу конфигурации во флагах компонента.
  - en: 'Migrate the config file to a supported apiVersion, following the component''s API reference.'
    ru: 'Переведите файл конфигурации на поддерживаемую apiVersion, сверяясь с документацией API.'
  - en: Restart kube-proxy if affected; the kubelet restarts static pods automatically.
    ru: Перезапустите kube-proxy, если он затронут; статические поды kubelet перезапустит сам.
  - en: Existing Service rules stay in place while kube-proxy restarts.
    ru: Во время перезапуска kube-proxy правила Service сохраняются.
  - en: A config file has an unknown apiVersion
    ru: В файле конфигурации неизвестная apiVersion
  - en: kubelet is configured for dockershim, removed in 1.24
    ru: kubelet настроен на dockershim, удалённый в 1.24
  - en: kubelet {kubelet.version} on {node} is configured to use Docker through dockershim, which has been removed
    ru: kubelet {kubelet.version} на {node} настроен на работу с Docker через dockershim, который удалён
  - en: >-
      dockershim was removed in kubelet 1.24. Run pods in Docker through cri-dockerd, or directly in the containerd that
      ships with Docker.
    ru: >-
      dockershim удалён в kubelet 1.24. Поды можно запускать в Docker через cri-dockerd или напрямую в containerd из
      поставки Docker.
  - en: The kubelet cannot connect to a runtime. The node is NotReady and starts no pods.
    ru: kubelet не может подключиться к runtime. Узел в NotReady, поды на нём не запускаются.
  - en: >-
      The kubelet is 1.24 or later, the runtime is Docker, and the configured endpoint is a dockershim socket that does
      not exist.
    ru: Версия kubelet — 1.24 или новее, runtime — Docker, а в настройках указан несуществующий сокет dockershim.
  - en: Check the kubelet version and its runtime socket.
    ru: Проверьте версию kubelet и заданный сокет runtime.
  - en: Point the kubelet to the containerd socket, then restart the kubelet.
    ru: Укажите сокет containerd в настройках kubelet и перезапустите kubelet.
  - en: All pods on the node are recreated.
    ru: Все поды узла будут пересозданы.
  - en: Or install cri-dockerd and point the kubelet to its socket.
    ru: Либо установите cri-dockerd и укажите его сокет в настройках kubelet.
  - en: Docker is no longer supported directly as a runtime
    ru: Docker больше не поддерживается как runtime напрямую
  - en: This Kubernetes version does not include dockershim
    ru: В этой версии Kubernetes нет dockershim
  - en: Duplicate node name
    ru: Одинаковое имя у двух узлов
  - en: '{node} and {other.node} have the same hostname, {host.host-name}'
    ru: 'У {node} и {other.node} одинаковое имя хоста: {host.host-name}'
  - en: >-
      A cloned or reinstalled host has the name of another node. The cluster treats both as one node: the join is
      rejected, or they overwrite each other's status. etcd then logs learner errors, and k3s logs password errors.
    ru: >-
      Имя клонированного или переустановленного хоста совпадает с именем другого узла. Кластер считает их одним узлом: join отклоняется или они
      перезаписывают статус друг друга. При этом etcd пишет об ошибках learner, а k3s — об ошибках пароля.
  - en: The second node cannot join, or both nodes keep overwriting the status of one Node object.
    ru: Второй узел не может присоединиться, либо оба узла перезаписывают статус одного объекта Node.
  - en: Two different machines have the same hostname and register under the same Node name.
    ru: У двух разных машин одинаковое имя хоста, и они регистрируются под одним именем Node.
  - en: Compare each hostname and machine-id with the cluster's node list.
    ru: Сверьте имена и machine-id всех хостов со списком узлов кластера.
  - en: Give this node a unique hostname.
    ru: Задайте узлу уникальное имя хоста.
  - en: 'The certificates were issued for the old name: rejoin the node.'
    ru: 'Сертификаты выданы на старое имя: присоедините узел заново.'
  - en: If the old host is permanently gone, delete its Node object, then join the new host.
    ru: Если старый хост выведен из эксплуатации, удалите его объект Node, затем присоедините новый хост.
  - en: Pods from that node are recreated on other nodes.
    ru: Поды этого узла будут пересозданы на других узлах.
  - en: A node with this name already exists
    ru: Узел с таким именем уже существует
  - en: Join address points to a server with the API server disabled
    ru: Адрес для join указывает на узел, где отключён API-сервер
  - en: >-
      k3s and RKE2 servers can be configured as etcd-only. An agent that joins through one gets 503 indefinitely, even
      though the server is healthy.
    ru: >-
      Серверы k3s и RKE2 можно настроить только на роль etcd. Агент, который присоединяется через такой сервер,
      постоянно получает 503, хотя сервер исправен.
  - en: The k3s or RKE2 agent keeps getting 503 and does not join the cluster.
    ru: Агент k3s или RKE2 постоянно получает 503 и не присоединяется к кластеру.
  - en: >-
      The log shows "apiserver disabled". 503 responses from the join server and disable-apiserver in its configuration
      are supporting evidence.
    ru: >-
      В логе есть "apiserver disabled". Дополнительные признаки — ответы 503 от сервера и disable-apiserver в его
      конфигурации.
  - en: Check the roles of the node that the agent's "server:" field points to.
    ru: Проверьте роли узла, указанного в поле "server:" конфигурации агента.
  - en: Point the "server:" field to a node with the control-plane role, or to the load balancer for those nodes.
    ru: Укажите в поле "server:" адрес узла с ролью control-plane или балансировщика таких узлов.
  - en: Running pods are not affected.
    ru: Работающие поды не затрагиваются.
  - en: The API server is disabled on the node that the agent connects to
    ru: На узле, к которому подключается агент, отключён API-сервер
  - en: The k3s or RKE2 server is not ready to accept agents
    ru: Сервер k3s или RKE2 не готов принимать агентов
  - en: A server is configured with disable-apiserver
    ru: На сервере задан disable-apiserver
  - en: Join token is malformed
    ru: Неверный формат join-токена
  - en: The join token on {node} has an invalid format
    ru: У join-токена на {node} неверный формат
  - en: >-
      The token lost a character, was copied with a newline or quote, or came from an empty variable. It is rejected either locally or by the server;
      this is not a certificate or TLS problem.
    ru: >-
      При копировании токена потерялся символ, добавился перевод строки или кавычка либо переменная с токеном была пустой. Токен отклоняется локально
      или на сервере; с сертификатами и TLS это не связано.
  - en: The join fails, and the node does not appear in the cluster.
    ru: Join завершается ошибкой, узел не появляется в кластере.
  - en: The join output or service log reports an empty or malformed token, such as "invalid token format".
    ru: В выводе join или логе службы есть ошибка о пустом или некорректном токене, например "invalid token format".
  - en: 'Compare the token length on this node and on the server: a kubeadm token has 23 characters; a k3s token starts with K10.'
    ru: 'Сравните длину токена на этом узле и на сервере: в токене kubeadm 23 символа, токен k3s начинается с K10.'
  - en: Print a new join command and copy it as one line.
    ru: Получите новую команду join и скопируйте её одной строкой.
  - en: 'For 24 hours, anyone with the token can add a node to the cluster.'
    ru: 'В течение 24 часов любой, у кого есть токен, сможет добавить узел в кластер.'
  - en: 'k0s: create a token for the node''s role and save it to the --token-file path.'
    ru: 'k0s: создайте токен для роли узла и сохраните его в файл, указанный в --token-file.'
  - en: 'For one hour, anyone with the token can add a node to the cluster.'
    ru: 'В течение часа любой, у кого есть токен, сможет добавить узел в кластер.'
  - en: Invalid token format
    ru: Неверный формат токена
  - en: k3s or RKE2 config file is invalid
    ru: Некорректный файл конфигурации k3s или RKE2
  - en: The service on {node} cannot read {path.config} or a file in the same directory
    ru: Служба на {node} не может прочитать {path.config} или файл в том же каталоге
  - en: >-
      config.yaml or registries.yaml is invalid YAML, is a directory, or has a key unknown to this version. The service
      exits before any Kubernetes component starts; the last level=fatal line shows the location.
    ru: >-
      config.yaml или registries.yaml содержит некорректный YAML или неизвестный этой версии ключ либо является
      каталогом. Служба завершается до запуска компонентов Kubernetes; место ошибки указано в последней строке с
      level=fatal.
  - en: The k3s or RKE2 service exits before starting Kubernetes. The node is NotReady or never registers.
    ru: Служба k3s или RKE2 завершается до запуска Kubernetes. Узел в NotReady или не регистрируется.
  - en: >-
      The service logged a fatal configuration error in the last 30 minutes, such as invalid YAML or an unknown option.
    ru: >-
      За последние 30 минут в логе службы есть фатальная ошибка конфигурации, например некорректный YAML или неизвестный
      параметр.
  - en: Check the last fatal error in the service log.
    ru: Посмотрите последнюю ошибку уровня fatal в логе службы.
  - en: Locate the error with a YAML parser.
    ru: Найдите ошибку с помощью парсера YAML.
  - en: 'Fix the error in {path.config} or the other file that the log names, then start the service.'
    ru: 'Исправьте ошибку в {path.config} или другом файле, указанном в логе, и запустите сервис.'
  - en: A process exited because of invalid YAML
    ru: Процесс завершился из-за некорректного YAML
  - en: k3s or RKE2 cannot read its configuration
    ru: k3s или RKE2 не может прочитать конфигурацию
  - en: kubeadm config uses an unsupported apiVersion
    ru: В конфигурации kubeadm неподдерживаемая apiVersion
  - en: The kubeadm configuration on {node} uses {seen.api}, which this kubeadm version does not support
    ru: В конфигурации kubeadm на {node} указана версия {seen.api}, которую этот kubeadm не поддерживает
  - en: >-
      Each kubeadm config API version is supported only by certain releases: v1beta1 through 1.21, v1beta2 through 1.26,
      v1beta3 from 1.22, v1beta4 from 1.31. If the file is too old or too new, kubeadm exits before making changes.
    ru: >-
      Каждая версия API конфигурации kubeadm поддерживается лишь в части релизов: v1beta1 — до 1.21, v1beta2 — до 1.26 (включительно), v1beta3 — с
      1.22, v1beta4 — с 1.31. Если версия в файле слишком старая или новая, kubeadm завершается, ничего не изменив.
  - en: 'kubeadm commands that use the config file, such as init, join or upgrade, fail before making changes.'
    ru: 'Команды kubeadm с этим файлом конфигурации, например init, join или upgrade, завершаются ошибкой, ничего не изменив.'
  - en: >-
      kubeadm reports that the config file uses "an old API spec", or that its "kind" is not registered for the
      specified API version.
    ru: >-
      kubeadm сообщает, что файл конфигурации использует "an old API spec" или что его тип ("kind") не зарегистрирован
      для указанной версии API.
  - en: Check the kubeadm version.
    ru: Проверьте версию kubeadm.
  - en: >-
      Migrate the config file using the kubeadm version named in the error: versions 1.22 to 1.26 convert v1beta2 to v1beta3; 1.31 and later convert
      v1beta3 to v1beta4.
    ru: >-
      Сконвертируйте конфигурацию с помощью kubeadm той версии, что указана в ошибке: 1.22–1.26 переводят v1beta2 в v1beta3, 1.31 и новее — v1beta3 в
      v1beta4.
  - en: Or print the default kubeadm config and copy your settings into it.
    ru: Либо выведите конфигурацию kubeadm по умолчанию и перенесите в неё свои настройки.
  - en: kubeadm rejects an old config apiVersion
    ru: kubeadm отклоняет устаревшую apiVersion конфигурации
  - en: kubeadm does not recognize the config apiVersion
    ru: kubeadm не распознаёт apiVersion конфигурации
  - en: kubelet connects to the API on localhost, but nothing is listening on the port
    ru: kubelet обращается к API на localhost, но порт не прослушивается
  - en: The kubelet on {node} connects to {kubelet.server}, but no load balancer is listening there
    ru: kubelet на {node} обращается к {kubelet.server}, но балансировщик этот адрес не слушает
  - en: >-
      With Kubespray, k3s and others, workers reach the API servers through a local load balancer on 127.0.0.1. If it is
      down, or kubelet.conf was copied from a control plane node, connections fail even though the API is healthy.
    ru: >-
      В Kubespray, k3s и подобных решениях рабочие узлы обращаются к API-серверам через локальный балансировщик на
      127.0.0.1. Если он не работает или kubelet.conf скопирован с узла control plane, подключиться не удаётся, хотя API
      исправен.
  - en: The kubelet cannot reach the API server. The worker is NotReady and receives no new pods.
    ru: kubelet не может подключиться к API-серверу. Рабочий узел в NotReady и не получает новые поды.
  - en: >-
      kubelet.conf points to a loopback address on a node with no admin kubeconfig, and the kubelet logged "connection
      refused" for that address in the last 10 minutes.
    ru: >-
      На узле без kubeconfig администратора kubelet.conf указывает на loopback-адрес, и за последние 10 минут в логе
      kubelet есть "connection refused" для этого адреса.
  - en: Find the port in the "server:" field of kubelet.conf and check whether anything is listening on it.
    ru: Найдите порт в поле "server:" файла kubelet.conf и проверьте, слушает ли его какой-либо процесс.
  - en: 'Start the local load balancer (Kubespray: the nginx-proxy static pod).'
    ru: Запустите локальный балансировщик (в Kubespray — статический под nginx-proxy).
  - en: 'Or point the "server:" field in kubelet.conf to an API server or the shared load balancer.'
    ru: 'Либо укажите в поле "server:" файла kubelet.conf адрес API-сервера или общего балансировщика.'
  - en: A worker's kubelet tries to reach the API on localhost
    ru: kubelet рабочего узла обращается к API на localhost
  - en: Connection refused on the local API port
    ru: Локальный порт API отклоняет соединения
  - en: kubelet.conf points to localhost
    ru: kubelet.conf указывает на localhost
  - en: kubelet binary cannot be executed (203/EXEC)
    ru: Бинарный файл kubelet не запускается (203/EXEC)
  - en: >-
      systemd on {node} cannot run the kubelet binary: it is missing, not executable, or built for another architecture
    ru: 'systemd на {node} не может запустить kubelet: файл отсутствует, не исполняемый или собран для другой архитектуры'
  - en: The unit fails with 203/EXEC before the kubelet runs, so the kubelet log is empty.
    ru: Юнит завершается с 203/EXEC до запуска kubelet, поэтому лог kubelet пуст.
  - en: The kubelet never starts. The node is NotReady, and its pods are not started or restarted.
    ru: kubelet не запускается. Узел в NotReady, его поды не запускаются и не перезапускаются.
  - en: The kubelet unit has failed or keeps restarting with exit status 203/EXEC.
    ru: Юнит kubelet в состоянии failed или постоянно перезапускается со статусом 203/EXEC.
  - en: Check the ExecStart path and the binary's permissions and type.
    ru: Проверьте путь в ExecStart, права и тип бинарного файла.
  - en: Reinstall the kubelet, using the same version as the cluster.
    ru: 'Переустановите kubelet, выбрав ту же версию, что у кластера.'
  - en: If the package is not held, specify the version to avoid an unintended upgrade.
    ru: Если версия пакета не зафиксирована, укажите её, чтобы случайно не обновить пакет.
  - en: systemd cannot execute the kubelet binary
    ru: systemd не может запустить бинарный файл kubelet
  - en: Make the kubelet binary executable
    ru: Сделать бинарный файл kubelet исполняемым
  - en: Running workloads and services are not interrupted.
    ru: Рабочие нагрузки и службы не останавливаются.
  - en: kubelet fails to start on a cgroup v1 node
    ru: kubelet не запускается на узле с cgroup v1
  - en: 'The kubelet on {node} exits at startup: the node uses cgroup v1, which kubelet 1.35 and later reject'
    ru: >-
      kubelet на {node} завершается при запуске: узел использует cgroup v1, а kubelet начиная с 1.35 с ней не работает
  - en: 'Since 1.35, failCgroupV1 defaults to true, so the kubelet rejects cgroup v1.'
    ru: 'С версии 1.35 failCgroupV1 по умолчанию равен true, и kubelet не запускается с cgroup v1.'
  - en: The kubelet exits at startup. The node is NotReady, or kubeadm init or join times out.
    ru: kubelet завершается при запуске. Узел в NotReady, либо kubeadm init или join завершается по таймауту.
  - en: The kubelet logs that it does not run on cgroup v1, and it has failed or keeps restarting.
    ru: kubelet пишет в лог, что не работает с cgroup v1. При этом он упал или постоянно перезапускается.
  - en: 'Check the cgroup version: cgroup2fs means v2.'
    ru: 'Проверьте версию cgroup: cgroup2fs означает v2.'
  - en: 'Migrate the node to cgroup v2: add systemd.unified_cgroup_hierarchy=1 to the kernel command line and reboot.'
    ru: 'Переведите узел на cgroup v2: добавьте systemd.unified_cgroup_hierarchy=1 в параметры ядра и перезагрузите узел.'
  - en: A reboot stops all pods on the node.
    ru: Перезагрузка остановит все поды узла.
  - en: 'As a workaround, set failCgroupV1: false in {path.kubelet-config} and restart the kubelet.'
    ru: 'Как временное решение задайте failCgroupV1: false в {path.kubelet-config} и перезапустите kubelet.'
  - en: The kubelet restarts; running pods are not affected.
    ru: kubelet перезапустится; работающие поды не затрагиваются.
  - en: kubeadm warns that this kubelet rejects cgroup v1 by default
    ru: kubeadm предупреждает, что этот kubelet по умолчанию не работает с cgroup v1
  - en: kubeadm timed out waiting for the kubelet
    ru: kubeadm не дождался готовности kubelet
  - en: Temporarily allow cgroup v1 in the kubelet
    ru: Временно разрешить cgroup v1 в kubelet
  - en: 'Set failCgroupV1: false.'
    ru: 'Задайте failCgroupV1: false.'
  - en: kubelet is too old for cgroup v2
    ru: Старая версия kubelet не поддерживает cgroup v2
  - en: The kubelet on {node} is older than 1.19 and does not support cgroup v2, which the node uses
    ru: 'Версия kubelet на {node} ниже 1.19 и не поддерживает cgroup v2, которую использует узел'
  - en: >-
      Since about 2021, Linux distributions have mounted only cgroup v2. A kubelet older than 1.19 exits if it finds no
      cgroup v1 controllers, as do old Docker versions.
    ru: >-
      Примерно с 2021 года дистрибутивы Linux монтируют только cgroup v2. kubelet версии ниже 1.19 не находит
      контроллеры cgroup v1 и завершается, как и старые версии Docker.
  - en: The kubelet exits at startup. The node is NotReady or never registers.
    ru: kubelet завершается при запуске. Узел в NotReady или не регистрируется.
  - en: >-
      The node uses cgroup v2, and a kubelet older than 1.19 has failed or keeps restarting with cgroup or rootfs info
      errors.
    ru: >-
      Узел использует cgroup v2, а kubelet версии ниже 1.19 упал или постоянно перезапускается с ошибками cgroup или
      rootfs info.
  - en: Check the cgroup version (cgroup2fs means v2) and the kubelet version.
    ru: Проверьте версию cgroup (cgroup2fs означает v2) и версию kubelet.
  - en: 'Recommended: upgrade Kubernetes, one minor version at a time.'
    ru: Рекомендуется обновить Kubernetes, не пропуская минорные версии.
  - en: >-
      As a workaround, boot with cgroup v1 (systemd.unified_cgroup_hierarchy=0 on the kernel command line; unsupported
      in systemd 258 and later).
    ru: >-
      Как временное решение загрузите узел с cgroup v1 (systemd.unified_cgroup_hierarchy=0 в параметрах ядра; не
      поддерживается в systemd 258 и новее).
  - en: Takes effect at the next boot. To roll back, remove the parameter.
    ru: Применится при следующей загрузке. Для отката удалите параметр.
  - en: The node uses cgroup v2
    ru: Узел использует cgroup v2
  - en: The kubelet is older than 1.19
    ru: Версия kubelet ниже 1.19
  - en: 'cgroup driver mismatch: kubelet uses cgroupfs, runtime uses systemd'
    ru: 'Разные драйверы cgroup: у kubelet — cgroupfs, у runtime — systemd'
  - en: The kubelet on {node} uses cgroupfs, but the container runtime uses systemd
    ru: kubelet на {node} использует cgroupfs, а runtime — systemd
  - en: >-
      The runtime expects a systemd slice but gets a cgroupfs path, so runc rejects every new container. No sandbox
      starts, and restarting the kubelet takes down the whole control plane.
    ru: >-
      Runtime ожидает slice systemd, а получает путь cgroupfs, поэтому runc отклоняет все новые контейнеры. Sandbox не
      запускаются, а перезапуск kubelet останавливает весь control plane.
  - en: >-
      New pods stay in ContainerCreating. On a control plane node, restarting the kubelet also takes down the control
      plane pods.
    ru: >-
      Новые поды остаются в ContainerCreating. На узле control plane перезапуск kubelet останавливает и поды control
      plane.
  - en: The kubelet's cgroup driver is cgroupfs, while the runtime's is systemd.
    ru: Драйвер cgroup у kubelet — cgroupfs, а у runtime — systemd.
  - en: Compare the kubelet and runtime cgroup drivers.
    ru: Сравните драйверы cgroup у kubelet и runtime.
  - en: 'Back up the kubelet config and set cgroupDriver: systemd.'
    ru: 'Сделайте резервную копию конфигурации kubelet и задайте cgroupDriver: systemd.'
  - en: Changes one line in the kubelet config.
    ru: Меняет одну строку в конфигурации kubelet.
  - en: Restart the kubelet.
    ru: Перезапустите kubelet.
  - en: Also set cgroupDriver in the kubelet-config ConfigMap, or the next kubeadm upgrade will revert it.
    ru: Задайте cgroupDriver и в ConfigMap kubelet-config, иначе следующий kubeadm upgrade вернёт прежнее значение.
  - en: This kubelet gets its cgroup driver from the runtime
    ru: Этот kubelet получает драйвер cgroup от runtime
  - en: Docker is configured with the systemd cgroup driver
    ru: В Docker задан драйвер cgroup systemd
  - en: kubelet client CA file is missing
    ru: Отсутствует файл клиентского CA kubelet
  - en: 'The kubelet on {node} exits at startup: its clientCAFile {kubelet.client-ca-missing} does not exist'
    ru: 'kubelet на {node} завершается при запуске: clientCAFile {kubelet.client-ca-missing} не существует'
  - en: >-
      The kubelet authenticates clients with the CA in clientCAFile and does not start without that file. A running control plane keeps working
      because it has the CA in memory.
    ru: >-
      kubelet аутентифицирует клиентов по CA из clientCAFile и без этого файла не запускается. Уже запущенный control plane продолжает работать, так
      как хранит CA в памяти.
  - en: >-
      The kubelet does not start, and the node becomes NotReady. Control plane containers that are already running keep
      working.
    ru: kubelet не запускается, узел переходит в NotReady. Уже запущенные контейнеры control plane продолжают работать.
  - en: >-
      The file set in clientCAFile does not exist. In addition, the kubelet has logged a client CA error, has failed or
      keeps restarting.
    ru: >-
      Файл, указанный в clientCAFile, не существует. При этом kubelet сообщил об ошибке клиентского CA, упал или
      постоянно перезапускается.
  - en: Check which files are missing from the PKI directory.
    ru: Проверьте, каких файлов нет в каталоге PKI.
  - en: Copy ca.crt (never the key) from another node, or extract it from kubelet.conf on any node.
    ru: Скопируйте ca.crt (ни в коем случае не ключ) с другого узла или извлеките его из kubelet.conf на любом узле.
  - en: 'Recreates ca.crt; compare it with the copy on another node.'
    ru: 'Пересоздаёт ca.crt; сравните его с копией на другом узле.'
  - en: Restart the kubelet and verify that /healthz returns ok.
    ru: Перезапустите kubelet и убедитесь, что /healthz возвращает ok.
  - en: The kubelet cannot load its client CA file (truncated log line)
    ru: kubelet не может загрузить файл клиентского CA (строка лога обрезана)
  - en: Restore the CA certificate from kubelet.conf
    ru: Восстановить сертификат CA из kubelet.conf
  - en: The kubelet restarts; containers keep running.
    ru: kubelet перезапустится; контейнеры продолжат работать.
  - en: Write the CA certificate to {kubelet.client-ca-missing}.
    ru: Запишите сертификат CA в {kubelet.client-ca-missing}.
  - en: kubelet client certificate has expired
    ru: Истёк клиентский сертификат kubelet
  - en: The kubelet on {node} has an expired client certificate and cannot request a new one
    ru: У kubelet на {node} истёк клиентский сертификат, и запросить новый он не может
  - en: >-
      A running kubelet rotates its client certificate. The certificate expires if the node was off for too long or CSR signing was down; the kubelet
      then exits and cannot start control plane pods. `kubeadm certs check-expiration` does not list this certificate.
    ru: >-
      Работающий kubelet сам обновляет клиентский сертификат. Если узел был долго выключен или в кластере не подписывались CSR, сертификат истекает:
      kubelet завершается и не запускает поды control plane. `kubeadm certs check-expiration` этот сертификат не показывает.
  - en: >-
      The kubelet cannot authenticate to the API server, and the node is NotReady. After a reboot, its static pods do
      not start either.
    ru: >-
      kubelet не может аутентифицироваться на API-сервере, узел в NotReady. После перезагрузки не запускаются и
      статические поды.
  - en: >-
      The client certificate's expiration date has passed, or the kubelet keeps restarting and logs that the certificate
      has expired.
    ru: >-
      Срок действия клиентского сертификата закончился, либо kubelet постоянно перезапускается и пишет, что сертификат истёк.
  - en: Check the client certificate's expiration date.
    ru: Проверьте срок действия клиентского сертификата.
  - en: Back up kubelet.conf and the certificate directory.
    ru: Сделайте резервную копию kubelet.conf и каталога сертификатов.
  - en: On a control plane node, generate a new kubelet.conf for this node.
    ru: На узле control plane создайте новый kubelet.conf для этого узла.
  - en: 'The file contains a private key: keep it secure.'
    ru: 'Файл содержит закрытый ключ: храните его в безопасном месте.'
  - en: Install the new kubelet.conf and restart the kubelet; it then obtains its own certificate.
    ru: Установите новый kubelet.conf и перезапустите kubelet; затем он получит собственный сертификат.
  - en: kubelet client certificate is missing
    ru: Отсутствует клиентский сертификат kubelet
  - en: kubelet.conf on {node} references a client certificate that does not exist
    ru: kubelet.conf на {node} ссылается на несуществующий клиентский сертификат
  - en: With no client certificate or bootstrap kubeconfig, the kubelet has no credentials and exits.
    ru: Без клиентского сертификата и bootstrap kubeconfig у kubelet нет учётных данных, и он завершается.
  - en: The kubelet has no credentials and exits at startup. The node becomes NotReady.
    ru: У kubelet нет учётных данных, и он завершается при запуске. Узел переходит в NotReady.
  - en: The client certificate file referenced in kubelet.conf does not exist.
    ru: Файл клиентского сертификата, указанный в kubelet.conf, не существует.
  - en: Generate a new kubelet.conf for this node on a control plane node.
    ru: На узле control plane создайте новый kubelet.conf для этого узла.
  - en: Install the new kubelet.conf and restart the kubelet.
    ru: Установите новый kubelet.conf и перезапустите kubelet.
  - en: The kubelet requests its client certificate with a bootstrap token
    ru: kubelet запрашивает клиентский сертификат по bootstrap-токену
  - en: The kubelet client certificate cannot be read
    ru: Не удаётся прочитать клиентский сертификат kubelet
  - en: The kubelet cannot find a bootstrap kubeconfig (truncated log line)
    ru: kubelet не находит bootstrap kubeconfig (строка лога обрезана)
  - en: kubelet config file is invalid or missing
    ru: Файл конфигурации kubelet некорректен или отсутствует
  - en: 'The kubelet on {node} exits at startup: {path.kubelet-config} cannot be loaded'
    ru: 'kubelet на {node} завершается при запуске: не удаётся загрузить {path.kubelet-config}'
  - en: 'The kubelet exits immediately if its config file is missing, has bad indentation or has a value of the wrong type.'
    ru: 'kubelet сразу завершается, если файла конфигурации нет либо в нём неверный отступ или тип значения.'
  - en: The kubelet is in a restart loop. The node is NotReady, and its pods are not started or restarted.
    ru: kubelet постоянно перезапускается. Узел в NotReady, его поды не запускаются и не перезапускаются.
  - en: >-
      The kubelet keeps restarting. Its config file cannot be parsed, is reported as invalid in the log, or is missing
      even though kubelet.conf exists.
    ru: >-
      kubelet постоянно перезапускается. Его файл конфигурации не удаётся разобрать, либо в логе есть сообщение об
      ошибке в этом файле, либо файла нет, хотя kubelet.conf существует.
  - en: Find the invalid config line reported in the kubelet log.
    ru: Найдите по логу kubelet ошибочную строку конфигурации.
  - en: >-
      Back up the kubelet config and fix the invalid line. If the file is missing, kubeadm can regenerate it from the cluster configuration once the
      API is up.
    ru: >-
      Сделайте резервную копию конфигурации kubelet и исправьте строку с ошибкой. Если файла нет, kubeadm может пересоздать его из конфигурации
      кластера, когда доступен API.
  - en: The kubelet could not load its config file
    ru: kubelet не смог загрузить файл конфигурации
  - en: kubelet points to the wrong CRI socket
    ru: В kubelet указан неверный сокет CRI
  - en: The kubelet on {node} uses {kubelet.endpoint-missing}; {runtime.name} is running but has no socket at that path
    ru: >-
      kubelet на {node} использует {kubelet.endpoint-missing}; {runtime.name} работает, но его сокета по этому пути нет
  - en: >-
      The runtime is running, but the endpoint in the kubelet flags or config is unset, mistyped, or points to
      dockershim (removed in 1.24) or a runtime that is not installed. The kubelet keeps restarting.
    ru: >-
      Runtime работает, но endpoint во флагах или конфигурации kubelet не задан, содержит опечатку либо указывает на
      dockershim (удалён в 1.24) или неустановленный runtime. kubelet постоянно перезапускается.
  - en: The kubelet cannot connect to the runtime and keeps restarting. The node is NotReady.
    ru: kubelet не может подключиться к runtime и постоянно перезапускается. Узел в NotReady.
  - en: >-
      The runtime is active, but the socket configured in the kubelet does not exist. The kubelet logs a socket error,
      has failed or keeps restarting.
    ru: >-
      Runtime работает, но сокет из настроек kubelet не существует. kubelet пишет об ошибке сокета, упал или постоянно
      перезапускается.
  - en: Compare the configured runtime endpoint with the existing sockets.
    ru: Сравните адрес runtime в настройках kubelet с существующими сокетами.
  - en: >-
      Back up the kubelet flags and config, then set the endpoint to the active runtime's socket, e.g.
      unix:///run/containerd/containerd.sock.
    ru: >-
      Сделайте резервную копию флагов и конфигурации kubelet и укажите сокет работающего runtime, например
      unix:///run/containerd/containerd.sock.
  - en: Also update the Node's cri-socket annotation, or kubeadm upgrade will use the old socket.
    ru: Обновите и аннотацию cri-socket у Node, иначе kubeadm upgrade использует старый сокет.
  - en: Changes one annotation.
    ru: Меняет одну аннотацию.
  - en: The kubelet's configured runtime socket does not exist
    ru: Сокет runtime из настроек kubelet не существует
  - en: A volume is mounted over the kubelet directory
    ru: Поверх каталога kubelet смонтирован том
  - en: '{path.kubelet} on {node} is a separate mount that lacks the kubelet files'
    ru: '{path.kubelet} на {node} — отдельная точка монтирования без файлов kubelet'
  - en: >-
      Mounting a filesystem on a directory hides its contents. The files are most likely still under the mount point and
      were not copied to the new volume.
    ru: >-
      Монтирование поверх каталога скрывает его содержимое. Скорее всего, файлы остались под точкой монтирования и не
      были скопированы на новый том.
  - en: The kubelet cannot find its config or certificate and does not start. The node is NotReady.
    ru: kubelet не находит конфигурацию и сертификат и не запускается. Узел в NotReady.
  - en: The kubelet directory is a separate mount, the config file is missing, and the client certificate check fails.
    ru: >-
      Каталог kubelet — отдельная точка монтирования, файла конфигурации нет, проверка клиентского сертификата не
      проходит.
  - en: Bind-mount the root filesystem (/) and list the files hidden under the mount point.
    ru: 'Смонтируйте корень (/) через mount --bind и посмотрите файлы, скрытые под точкой монтирования.'
  - en: Copy the original kubelet files to the new volume and start the kubelet.
    ru: Скопируйте исходные файлы kubelet на новый том и запустите kubelet.
  - en: cgroup driver mismatch between kubelet and Docker
    ru: Разные драйверы cgroup у kubelet и Docker
  - en: The kubelet and Docker on {node} use different cgroup drivers
    ru: kubelet и Docker на {node} используют разные драйверы cgroup
  - en: >-
      Docker defaults to cgroupfs on cgroup v1; since 1.22, kubeadm configures the kubelet with the systemd driver. If the drivers differ, a kubelet
      with dockershim fails to start, and kubeadm times out waiting for port 10248.
    ru: >-
      На cgroup v1 Docker по умолчанию использует cgroupfs, а kubeadm с 1.22 задаёт для kubelet драйвер systemd. Если драйверы разные, kubelet с
      dockershim не запускается, и kubeadm не дожидается ответа на порту 10248.
  - en: A kubelet with dockershim does not start. The node is NotReady, or kubeadm init or join times out.
    ru: kubelet с dockershim не запускается. Узел в NotReady, либо kubeadm init или join завершается по таймауту.
  - en: >-
      The kubelet and Docker use different cgroup drivers. In addition, Docker is the node's runtime, or the kubelet
      logs the mismatch.
    ru: >-
      Драйверы cgroup у kubelet и Docker различаются. При этом Docker используется на узле как runtime или kubelet пишет
      о несовпадении в лог.
  - en: 'Back up /etc/docker/daemon.json and add "exec-opts": ["native.cgroupdriver=systemd"] to it.'
    ru: 'Сделайте резервную копию /etc/docker/daemon.json и добавьте в файл "exec-opts": ["native.cgroupdriver=systemd"].'
  - en: Drain the node, restart Docker, then restart the kubelet.
    ru: Выполните drain узла, перезапустите Docker, затем kubelet.
  - en: Restarts every container on the node once; do one node at a time.
    ru: Один раз перезапускает все контейнеры узла; выполняйте на узлах по очереди.
  - en: Verify that Docker reports the systemd cgroup driver and the kubelet health check returns ok.
    ru: Убедитесь, что Docker использует cgroup-драйвер systemd, а проверка состояния kubelet возвращает ok.
  - en: kubelet and Docker use different cgroup drivers (truncated log line)
    ru: kubelet и Docker используют разные драйверы cgroup (строка лога обрезана)
  - en: kubeadm warns about the Docker cgroup driver
    ru: kubeadm предупреждает о драйвере cgroup в Docker
  - en: The kubelet does not respond to the kubeadm health check
    ru: kubelet не отвечает на проверку kubeadm
  - en: Switch Docker to the systemd cgroup driver
    ru: Переключить Docker на драйвер cgroup systemd
  - en: 'Docker and all containers on the node restart: drain the node first, and do one node at a time.'
    ru: 'Docker и все контейнеры узла перезапустятся: сначала сделайте drain; выполняйте на узлах по очереди.'
  - en: If daemon.json exists but has no exec-opts setting, add the setting.
    ru: Добавьте exec-opts в daemon.json, если файл есть, а параметра в нём нет.
  - en: Create daemon.json if it does not exist.
    ru: Создайте daemon.json, если его нет.
  - en: Restart Docker.
    ru: Перезапустите Docker.
  - en: Docker uses the systemd cgroup driver, and the kubelet responds
    ru: Docker использует cgroup-драйвер systemd, kubelet отвечает
  - en: kubelet cannot open /dev/kmsg
    ru: kubelet не может открыть /dev/kmsg
  - en: 'The kubelet exits because it cannot open /dev/kmsg: {seen.why}'
    ru: 'kubelet завершается, так как не может открыть /dev/kmsg: {seen.why}'
  - en: >-
      The kubelet reads /dev/kmsg to detect OOM kills. On a containerized node (LXC, Proxmox, rootless Podman), the device is missing or unreadable;
      systemd unit hardening can also hide it.
    ru: >-
      kubelet читает /dev/kmsg, чтобы отслеживать OOM. Если узел работает в контейнере (LXC, Proxmox, rootless Podman), устройства нет или оно
      недоступно для чтения. Его также могут скрывать настройки изоляции юнита systemd.
  - en: The kubelet logged an error opening /dev/kmsg in the last 2 minutes.
    ru: За последние 2 минуты в логе kubelet есть ошибка открытия /dev/kmsg.
  - en: Check whether the node is a container or the kubelet unit's settings hide /dev/kmsg.
    ru: Проверьте, не является ли узел контейнером и не скрыт ли /dev/kmsg настройками юнита kubelet.
  - en: >-
      For LXD or Incus, pass /dev/kmsg through from the host. In an unprivileged container, enable the kubelet feature
      gate KubeletInUserNamespace instead.
    ru: >-
      В LXD или Incus пробросьте /dev/kmsg с хоста. В непривилегированном контейнере вместо этого включите в kubelet
      feature gate KubeletInUserNamespace.
  - en: kubelet kubeconfig path is wrong
    ru: Неверный путь к kubeconfig у kubelet
  - en: The kubelet's kubeconfig path on {node} is a directory or a missing file
    ru: Путь к kubeconfig у kubelet на {node} указывает на каталог или несуществующий файл
  - en: >-
      --kubeconfig or --bootstrap-kubeconfig points to a directory or a nonexistent path, so the kubelet cannot locate
      the API server and exits.
    ru: >-
      --kubeconfig или --bootstrap-kubeconfig указывает на каталог или несуществующий путь, поэтому kubelet не может
      определить адрес API-сервера и завершается.
  - en: The kubelet cannot locate the API server and exits. The node is NotReady or never registers.
    ru: kubelet не может определить адрес API-сервера и завершается. Узел в NotReady или не регистрируется.
  - en: The kubelet logs that its kubeconfig is a directory or does not exist.
    ru: kubelet пишет в лог, что kubeconfig является каталогом или не существует.
  - en: Compare the kubeconfig flags in the unit with the files on disk.
    ru: Сверьте флаги kubeconfig в юните с файлами на диске.
  - en: Point --kubeconfig or --bootstrap-kubeconfig to the correct file and restart the kubelet.
    ru: Исправьте путь в --kubeconfig или --bootstrap-kubeconfig и перезапустите kubelet.
  - en: The kubeconfig is a directory or does not exist
    ru: kubeconfig является каталогом или не существует
  - en: 'Version skew: kubelet is newer than the API server'
    ru: 'Расхождение версий: kubelet новее API-сервера'
  - en: 'The kubelet on {node} is newer than the API server and sends requests that the server does not support'
    ru: kubelet на {node} новее API-сервера и отправляет запросы, которые тот не поддерживает
  - en: >-
      The kubelet may be older than the API server, but never newer. After a package upgrade, it uses a Service field
      selector or a resource kind that the API server does not support yet. As a result, no containers can be created on
      the node.
    ru: >-
      kubelet может быть старее API-сервера, но не новее. После обновления пакета он использует field selector для
      Service или тип ресурса, который API-сервер ещё не поддерживает. Поэтому контейнеры на узле не создаются.
  - en: The kubelet cannot create containers, so new pods on the node do not start.
    ru: kubelet не может создавать контейнеры, поэтому новые поды на узле не запускаются.
  - en: >-
      The kubelet is at least one minor version ahead of an API server and logged an unsupported field selector error in
      the last 10 minutes.
    ru: >-
      kubelet новее API-сервера минимум на одну минорную версию, и за последние 10 минут в его логе есть ошибка о
      неподдерживаемом field selector.
  - en: Upgrade the control plane first, or downgrade the kubelet to the API server version and hold the package.
    ru: Сначала обновите control plane либо откатите kubelet до версии API-сервера и зафиксируйте версию пакета.
  - en: The kubelet has never been able to list Services
    ru: kubelet ни разу не смог получить список Service
  - en: kubeadm requests the kubelet config for a version the cluster does not have
    ru: kubeadm запрашивает конфигурацию kubelet для версии, которой нет в кластере
  - en: The kubelet uses a field selector the API does not support
    ru: kubelet использует field selector, который API не поддерживает
  - en: kubelet --node-ip is not assigned to the node
    ru: 'В --node-ip у kubelet указан адрес, которого нет на узле'
  - en: The kubelet --node-ip on {node} is not assigned to any interface
    ru: 'У kubelet на {node} в --node-ip указан адрес, которого нет ни на одном интерфейсе'
  - en: >-
      With --node-ip, the kubelet skips address detection and checks on every status update that an interface has this
      IP address. The check fails after a network change or if the flag was copied from another node: the node keeps its
      old address or gets none, and is NotReady.
    ru: >-
      С --node-ip kubelet не выбирает адрес сам, а при каждом обновлении статуса проверяет, что этот IP-адрес есть на
      интерфейсе. После смены сети или копирования флага с другого узла проверка не проходит: узел остаётся со старым
      адресом или без адреса и находится в NotReady.
  - en: The Node has a stale IP address or none, and can be NotReady.
    ru: У Node устаревший IP-адрес или адреса нет; узел может быть в NotReady.
  - en: The IP address in --node-ip is not assigned to any interface on the node.
    ru: IP-адрес из --node-ip не назначен ни одному интерфейсу узла.
  - en: Find where --node-ip is set, and list the node's IP addresses.
    ru: Найдите, где задан --node-ip, и выведите IP-адреса узла.
  - en: >-
      Back up the kubelet flags file, then set --node-ip to the node's IP address. Or remove the flag if the default route's interface has the correct
      address.
    ru: >-
      Сделайте резервную копию файла с флагами kubelet и укажите IP-адрес узла в --node-ip. Либо удалите флаг, если подходит адрес интерфейса с
      маршрутом по умолчанию.
  - en: The command only creates a backup.
    ru: Команда только создаёт резервную копию.
  - en: kubelet node IP
    ru: IP-адрес узла в kubelet
  - en: '--node-ip {subject} is not on any interface: the node is not registered with this address'
    ru: 'Адреса --node-ip {subject} нет ни на одном интерфейсе: узел с ним не регистрируется'
  - en: --node-ip {subject} is assigned to the node
    ru: Адрес --node-ip {subject} назначен узлу
  - en: The kubelet detects the node IP automatically
    ru: kubelet определяет IP-адрес узла автоматически
  - en: No data on the node IP used by the kubelet
    ru: Нет данных о том, какой IP-адрес узла использует kubelet
  - en: kubelet --node-ip setting
    ru: Значение --node-ip у kubelet
  - en: Remove --node-ip from the kubelet flags
    ru: Удалить --node-ip из флагов kubelet
  - en: The kubelet restarts and reports the node's only IP address to the API; containers keep running.
    ru: kubelet перезапустится и передаст в API единственный IP-адрес узла; контейнеры продолжат работать.
  - en: Remove --node-ip from {path.kubelet-flags}.
    ru: Удалите --node-ip из {path.kubelet-flags}.
  - en: Remove --node-ip from /etc/default/kubelet.
    ru: Удалите --node-ip из /etc/default/kubelet.
  - en: Remove --node-ip from /etc/sysconfig/kubelet.
    ru: Удалите --node-ip из /etc/sysconfig/kubelet.
  - en: kubeadm init or join has not been run yet
    ru: kubeadm init или join ещё не выполнялся
  - en: Kubernetes is installed on {node}, but has not been set up with kubeadm init or kubeadm join
    ru: Kubernetes установлен на {node}, но не настроен через kubeadm init или kubeadm join
  - en: >-
      Until kubeadm writes {path.kubelet-config}, the kubelet exits every few seconds. This is expected and stops once
      the file exists. kubeadm reset, or an init or join that failed preflight checks, leaves the same state.
    ru: >-
      Пока kubeadm не создаст {path.kubelet-config}, kubelet завершается каждые несколько секунд. Это нормально и
      прекратится с появлением файла. То же состояние остаётся после kubeadm reset и после init или join, не прошедших
      preflight-проверки.
  - en: The node is not part of a cluster, and the kubelet restarts every few seconds.
    ru: Узел не входит в кластер, kubelet перезапускается каждые несколько секунд.
  - en: >-
      The kubelet is installed, but none of these files were found: the kubelet config, kubelet.conf, the bootstrap
      kubeconfig.
    ru: kubelet установлен, но не найдены ни его файл конфигурации, ни kubelet.conf, ни bootstrap kubeconfig.
  - en: Creates a new cluster; use your pod network's CIDR
    ru: Создаёт новый кластер; укажите CIDR своей сети подов
  - en: 'To add this node to a cluster, print the join command on a control plane node and run it on this one.'
    ru: 'Чтобы добавить узел в кластер, получите команду join на узле control plane и выполните её на новом узле.'
  - en: The kubelet could not read its config (truncated log line)
    ru: kubelet не смог прочитать конфигурацию (строка лога обрезана)
  - en: The kubelet exits at startup with a stack trace
    ru: kubelet завершается при запуске с трассировкой стека
  - en: 'kubelet fails to start: unknown flag'
    ru: 'kubelet не запускается: неизвестный флаг'
  - en: 'The kubelet on {node} exits at startup: unknown flag {seen.flag}'
    ru: 'kubelet на {node} завершается при запуске: неизвестный флаг {seen.flag}'
  - en: >-
      The flag is misspelled or was removed (--network-plugin in 1.24, --logtostderr and related flags in 1.26,
      --container-runtime in 1.27, --keep-terminated-pod-volumes in 1.31, --register-schedulable in 1.34,
      --pod-infra-container-image in 1.35). The kubelet does not start with an unknown flag.
    ru: >-
      Флаг содержит опечатку или удалён (--network-plugin в 1.24, --logtostderr и связанные флаги в 1.26,
      --container-runtime в 1.27, --keep-terminated-pod-volumes в 1.31, --register-schedulable в 1.34,
      --pod-infra-container-image в 1.35). С неизвестным флагом kubelet не запускается.
  - en: The kubelet exits at startup. The node is NotReady and starts no pods.
    ru: kubelet завершается при запуске. Узел в NotReady, поды на нём не запускаются.
  - en: The kubelet logs "unknown flag", and its unit has failed or keeps restarting.
    ru: В логе kubelet есть "unknown flag", а его юнит в состоянии failed или постоянно перезапускается.
  - en: Find the file that sets the unknown kubelet flag.
    ru: 'Найдите файл, в котором задан неизвестный флаг kubelet.'
  - en: 'Back up the file that sets the unknown flag, then remove the flag or correct its name.'
    ru: 'Сделайте резервную копию файла с неизвестным флагом, затем удалите флаг или исправьте его имя.'
  - en: Verify that kubelet /healthz returns ok.
    ru: Убедитесь, что /healthz kubelet возвращает ok.
  - en: A removed kubelet flag is in use
    ru: Используется флаг, удалённый из kubelet
  - en: The output mentions a control plane component
    ru: В выводе упоминается компонент control plane
  - en: kubelet resolvConf points to a missing resolv.conf
    ru: resolvConf в kubelet указывает на несуществующий resolv.conf
  - en: 'The kubelet on {node} cannot create a sandbox: {kubelet.resolv-conf-missing} does not exist'
    ru: 'kubelet на {node} не может создать sandbox: {kubelet.resolv-conf-missing} не существует'
  - en: >-
      The kubelet reads the resolvConf file for every pod that uses the node's DNS, including control plane pods. kubeadm selects the systemd-resolved
      file if that service was running at node setup. If the service is off (for example, on another distribution or with a copied config), no
      sandboxes or containers are created.
    ru: >-
      kubelet читает файл из resolvConf для каждого пода, использующего DNS узла, включая поды control plane. kubeadm выбирает файл systemd-resolved,
      если эта служба работала при настройке узла. Если она выключена (например, дистрибутив другой или конфигурацию скопировали), sandbox и
      контейнеры не создаются.
  - en: Sandbox creation fails, so new pods stay in ContainerCreating. Control plane static pods are also affected.
    ru: Sandbox не создаются, новые поды остаются в ContainerCreating. Это затрагивает и статические поды control plane.
  - en: The file set in resolvConf does not exist. The kubelet is either running or has logged an error about that file.
    ru: >-
      Файл, указанный в resolvConf, не существует. При этом kubelet запущен или в его логе есть ошибка, связанная с этим
      файлом.
  - en: Check resolvConf and which resolv.conf files exist.
    ru: Проверьте resolvConf и наличие файлов resolv.conf.
  - en: Start systemd-resolved.
    ru: Запустите systemd-resolved.
  - en: DNS resolution on the node may change.
    ru: Разрешение имён на узле может измениться.
  - en: Or back up the kubelet config and set resolvConf to an existing file.
    ru: Либо сделайте резервную копию конфигурации kubelet и укажите в resolvConf существующий файл.
  - en: Restart the kubelet and verify that sandboxes are created.
    ru: Перезапустите kubelet и убедитесь, что sandbox создаются.
  - en: kubelet resolv.conf
    ru: resolv.conf для kubelet
  - en: The resolvConf file {kubelet.resolv-conf-missing} does not exist
    ru: Файл {kubelet.resolv-conf-missing} из resolvConf не существует
  - en: The file set in resolvConf exists
    ru: Файл, указанный в resolvConf, существует
  - en: The kubelet's resolv.conf path is unknown
    ru: Путь к resolv.conf для kubelet неизвестен
  - en: A shell command reports that resolv.conf does not exist
    ru: Команда сообщает, что файл resolv.conf не существует
  - en: Another systemd unit stops the kubelet
    ru: Другой юнит systemd останавливает kubelet
  - en: '{host.kubelet-stopper} on {node} stops the kubelet'
    ru: '{host.kubelet-stopper} на {node} останавливает kubelet'
  - en: >-
      The systemd log shows which unit started just before the kubelet was stopped. While that service or its timer is
      active, the kubelet will be stopped again.
    ru: >-
      В логе systemd видно, какой юнит запустился прямо перед остановкой kubelet. Пока эта служба или её таймер активны,
      остановки будут повторяться.
  - en: The node becomes NotReady. Starting the kubelet helps only until the unit that stopped it runs again.
    ru: 'Узел переходит в NotReady. Запуск kubelet помогает, только пока снова не сработает юнит, который его остановил.'
  - en: 'The kubelet is inactive, and the systemd log shows another unit starting just before the kubelet stopped.'
    ru: 'kubelet в состоянии inactive, а по логу systemd прямо перед остановкой kubelet запустился другой юнит.'
  - en: Check the commands and triggers of the unit that stops the kubelet.
    ru: 'Проверьте юнит, останавливающий kubelet: что он выполняет и что его запускает.'
  - en: 'Disable {host.kubelet-stopper} or change it so that it does not stop the kubelet, then start the kubelet.'
    ru: 'Отключите {host.kubelet-stopper} или измените так, чтобы он не останавливал kubelet, затем запустите kubelet.'
  - en: Recent systemd unit starts and stops
    ru: Недавние запуски и остановки юнитов systemd
  - en: kubelet is stopped
    ru: kubelet остановлен
  - en: 'The kubelet on {node} was stopped: its unit is {kubelet.unit-active} and {kubelet.unit-enabled}'
    ru: 'kubelet на {node} остановлен; состояние юнита: {kubelet.unit-active}, {kubelet.unit-enabled}'
  - en: >-
      The kubelet was stopped; its log shows no crash. Existing static pods keep running, but no pods are started or monitored.
    ru: >-
      kubelet остановили: признаков падения в логе нет. Статические поды продолжают работать, но новые поды не запускаются, а состояние текущих не
      отслеживается.
  - en: The node becomes NotReady. Existing containers keep running, but none are started or restarted.
    ru: >-
      Узел переходит в NotReady. Существующие контейнеры работают, но новые не запускаются, а упавшие не
      перезапускаются.
  - en: >-
      The kubelet unit is inactive, although the kubelet config file exists. systemd lists the unit as loaded or masked.
    ru: >-
      Юнит kubelet в состоянии inactive, хотя файл конфигурации kubelet есть. В systemd юнит значится как loaded или
      masked.
  - en: Start the kubelet and enable it at boot.
    ru: Запустите kubelet и включите автозапуск.
  - en: A dependency of the kubelet unit failed
    ru: Сбой юнита, от которого зависит kubelet
  - en: The kubelet stopped posting node status
    ru: kubelet перестал отправлять статус узла
  - en: Enable the kubelet at boot.
    ru: Включите автозапуск kubelet.
  - en: Start the kubelet.
    ru: Запустите kubelet.
  - en: Known bug in this kubelet version
    ru: Известная ошибка в этой версии kubelet
  - en: kubelet {kubelet.version} on {node} has a bug that is fixed in a later version
    ru: В kubelet {kubelet.version} на {node} есть ошибка, исправленная в более новой версии
  - en: >-
      Before 1.19, the kubelet keeps sending requests over a dead connection. After a brief network outage, the node
      stays NotReady until the kubelet is restarted, even though the network and API server have recovered.
    ru: >-
      kubelet до 1.19 продолжает отправлять запросы в оборванное соединение. После краткого сбоя сети узел остаётся в
      NotReady до перезапуска kubelet, хотя сеть и API-сервер уже исправны.
  - en: After a brief network outage, the node stays NotReady until the kubelet is restarted.
    ru: После краткого сбоя сети узел остаётся в NotReady до перезапуска kubelet.
  - en: >-
      There are signs of a known kubelet bug: for example, a kubelet older than 1.19 logs "use of closed network connection".
    ru: >-
      Есть признаки известной ошибки kubelet: например, kubelet версии ниже 1.19 пишет "use of closed network connection".
  - en: Restart the kubelet as a temporary workaround.
    ru: Как временное решение перезапустите kubelet.
  - en: Upgrade Kubernetes to a version with the fix.
    ru: Обновите Kubernetes до версии с исправлением.
  - en: A panic occurred in kubelet code
    ru: В коде kubelet произошла ошибка panic
  - en: The kubelet is using a closed connection
    ru: kubelet использует закрытое соединение
  - en: Kubernetes is not installed on this host
    ru: На этом хосте не установлен Kubernetes
  - en: 'Kubernetes is not installed on {node}: this may be the wrong host'
    ru: 'Kubernetes не установлен на {node}: возможно, выбран не тот хост'
  - en: >-
      The kubelet and kubeadm are not installed, {path.kubernetes} and {path.kubelet} do not exist, and no kubelet runs
      directly on the host (kind and minikube run theirs in containers). Other components (container runtime, pod
      network) are missing because this host is not a node.
    ru: >-
      kubelet и kubeadm не установлены, {path.kubernetes} и {path.kubelet} не существуют, kubelet на самом хосте не
      запущен (в kind и minikube он работает в контейнерах). Остальных компонентов (runtime, сети подов) нет, потому что
      хост не является узлом.
  - en: This host is not a cluster node and cannot run pods.
    ru: Этот хост не является узлом кластера и не может запускать поды.
  - en: >-
      The host has no kubelet or kubeadm binary, no kubelet service or process, and no Kubernetes or kubelet directory.
    ru: >-
      На хосте нет бинарных файлов kubelet и kubeadm, службы и процесса kubelet, а также каталогов Kubernetes и kubelet.
  - en: Check the hostname and IP addresses.
    ru: Проверьте имя хоста и IP-адреса.
  - en: >-
      Compare the hostname and IP addresses with the node list from a host with cluster access. If the API is down,
      check /etc/hosts and the addresses in {path.kubelet-kubeconfig} on another node.
    ru: >-
      Сверьте имя хоста и IP-адреса со списком узлов, получив его там, где есть доступ к кластеру. Если API недоступен,
      проверьте /etc/hosts и адреса в {path.kubelet-kubeconfig} на другом узле.
  - en: >-
      If this is the wrong host, diagnose the correct one. To make this host a node, install a container runtime,
      kubelet and kubeadm, then run kubeadm init or join.
    ru: >-
      Если выбран не тот хост, запустите диагностику на нужном. Чтобы сделать узлом этот хост, установите runtime,
      kubelet и kubeadm, затем выполните kubeadm init или join.
  - en: iptables for bridged traffic
    ru: Обработка трафика сетевых мостов в iptables
  - en: 'br_netfilter is not loaded: Services do not work between pods on the same bridge'
    ru: 'br_netfilter не загружен: Service не работают между подами одного моста'
  - en: 'bridge-nf-call-iptables is 0: Services do not work between pods on the same bridge'
    ru: 'bridge-nf-call-iptables равен 0: Service не работают между подами одного моста'
  - en: No br_netfilter problems detected
    ru: Проблем с br_netfilter не обнаружено
  - en: IP forwarding
    ru: IP-форвардинг
  - en: 'net.ipv4.ip_forward is 0: the node does not forward pod traffic'
    ru: 'net.ipv4.ip_forward равен 0: узел не пересылает трафик подов'
  - en: net.ipv4.ip_forward is on
    ru: net.ipv4.ip_forward включён
  - en: Available memory
    ru: Доступная память
  - en: The node ran out of memory, and {seen.process} was OOM-killed
    ru: На узле закончилась память, OOM killer завершил {seen.process}
  - en: 'The node has {host.memory-total-kb} kB of memory: the control plane requires 1700 MB'
    ru: 'На узле {host.memory-total-kb} КБ памяти: для control plane нужно 1700 МБ'
  - en: Only {host.memory-available-kb} kB of memory is available
    ru: Доступно всего {host.memory-available-kb} КБ памяти
  - en: Less than 100 MB of memory is available
    ru: Доступно менее 100 МБ памяти
  - en: Processes spend {host.pressure-memory}% of the time waiting for memory
    ru: Из-за нехватки памяти процессы простаивают {host.pressure-memory}% времени
  - en: 'Available memory: {host.memory-available-kb} kB of {host.memory-total-kb} kB'
    ru: 'Доступно памяти: {host.memory-available-kb} КБ из {host.memory-total-kb} КБ'
  - en: overlayfs support
    ru: Поддержка overlayfs
  - en: 'overlayfs is not available in the kernel: container filesystems cannot be mounted'
    ru: 'В ядре недоступна overlayfs: файловые системы контейнеров не монтируются'
  - en: The kernel supports overlayfs
    ru: Ядро поддерживает overlayfs
  - en: CPU count
    ru: Число CPU
  - en: 'Only {host.cpus} CPU: kubeadm requires 2 on a control plane node'
    ru: 'Всего {host.cpus} CPU: на узле control plane kubeadm требует 2'
  - en: 'CPUs: {host.cpus}'
    ru: 'Число CPU: {host.cpus}'
  - en: Swap
    ru: Swap
  - en: Swap is off
    ru: Swap выключен
  - en: Swap is on, and the kubelet fails to start
    ru: Swap включён, kubelet не запускается
  - en: 'Swap is on: the kubelet will not start unless failSwapOn is false'
    ru: 'Swap включён: kubelet запустится, только если failSwapOn равен false'
  - en: systemd units for mounts, kernel modules and networking
    ru: Юниты systemd для монтирования, модулей ядра и сети
  - en: '{subject} failed'
    ru: Сбой {subject}
  - en: No systemd units for mounts, kernel modules or networking have failed
    ru: В юнитах systemd, отвечающих за монтирование, модули ядра и сеть, сбоев нет
  - en: Leftover files from a previous cluster on the node
    ru: На узле остались файлы прежнего кластера
  - en: '{node} still has files from a previous cluster or a failed installation'
    ru: 'На {node} остались файлы прежнего кластера или неудачной установки'
  - en: >-
      kubeadm found existing manifests, certificates or a kubelet.conf. The kubelet authenticates with the old
      credentials and never registers in the new cluster, which shows up as "node not found" or a crisocket timeout.
    ru: >-
      kubeadm обнаружил старые манифесты, сертификаты или kubelet.conf. kubelet аутентифицируется с прежними учётными
      данными и не регистрируется в новом кластере; это проявляется как "node not found" или таймаут crisocket.
  - en: kubeadm init or join fails, and the node does not register in the new cluster.
    ru: kubeadm init или join завершается ошибкой, узел не регистрируется в новом кластере.
  - en: >-
      kubeadm reports an existing file or a non-empty directory under {path.kubernetes}, {path.etcd-data} or
      {path.kubelet}.
    ru: >-
      kubeadm сообщает о существующем файле или непустом каталоге в {path.kubernetes}, {path.etcd-data} или {path.kubelet}.
  - en: List the leftover files and their timestamps.
    ru: Выведите оставшиеся файлы и время их изменения.
  - en: 'If none of the leftover files are needed, run kubeadm reset.'
    ru: 'Если оставшиеся файлы не нужны, выполните kubeadm reset.'
  - en: Deletes all Kubernetes state on this node, including etcd data. Never run this on a node of a live cluster.
    ru: >-
      Удаляет всё состояние Kubernetes на узле, включая данные etcd. Никогда не выполняйте на узле действующего
      кластера.
  - en: Remove the CNI configuration that kubeadm leaves behind, then rejoin.
    ru: Удалите конфигурацию CNI, которую оставляет kubeadm, и повторите join.
  - en: Only do this when no pods are running on the node.
    ru: Выполняйте, только если на узле нет работающих подов.
  - en: kubeadm found pre-existing files
    ru: kubeadm обнаружил уже существующие файлы
  - en: The joining node does not appear in the cluster
    ru: Присоединяемый узел не появляется в кластере
  - en: 'kubeadm reset was run'
    ru: 'Была выполнена команда kubeadm reset'
  - en: kubelet --node-labels contains a restricted label
    ru: В --node-labels kubelet указана запрещённая метка
  - en: 'The kubelet on {node} tries to set a label that only an administrator can set: {seen.label}'
    ru: 'kubelet на {node} пытается задать метку, доступную только администратору: {seen.label}'
  - en: >-
      A node cannot set restricted kubernetes.io and k8s.io labels on itself, notably node-role. If --node-labels contains such a label, the kubelet
      exits or the API server rejects the Node.
    ru: >-
      Узел не может сам назначать себе защищённые метки kubernetes.io и k8s.io, прежде всего node-role. С такой меткой в
      --node-labels kubelet завершается или API-сервер отклоняет Node.
  - en: The kubelet exits or its registration is rejected. The node is NotReady or missing from the cluster.
    ru: kubelet завершается или получает отказ в регистрации. Узел в NotReady или отсутствует в кластере.
  - en: In the last 30 minutes, the kubelet logged that it is not allowed to set a node label.
    ru: 'За последние 30 минут kubelet писал в лог, что ему запрещено задавать метку узла.'
  - en: Find where --node-labels is set.
    ru: Найдите, где задан --node-labels.
  - en: Remove the restricted label from --node-labels and restart the kubelet.
    ru: Удалите запрещённую метку из --node-labels и перезапустите kubelet.
  - en: Set the label with kubectl as an administrator.
    ru: Задайте метку через kubectl с правами администратора.
  - en: A node label was rejected
    ru: Метка узла отклонена
  - en: Node name does not match the kubelet certificate
    ru: Имя узла не совпадает с именем в сертификате kubelet
  - en: >-
      The kubelet on {node} requests a Node whose name does not match its certificate
      (system:node:{kubelet.client-name})
    ru: >-
      kubelet на {node} запрашивает объект Node, имя которого отличается от имени в сертификате
      (system:node:{kubelet.client-name})
  - en: >-
      The hostname or --hostname-override changed after the node joined. The kubelet registers under the new name with
      the old certificate, but the API lets a node access only its own objects.
    ru: >-
      После присоединения узла изменилось имя хоста или --hostname-override. kubelet регистрируется под новым именем со
      старым сертификатом, а API даёт узлу доступ только к его собственным объектам.
  - en: The existing Node becomes NotReady, and the kubelet cannot register under the new name.
    ru: Существующий Node переходит в NotReady, а зарегистрироваться под новым именем kubelet не может.
  - en: >-
      The name in the kubelet client certificate differs from the hostname or --hostname-override, and the kubelet was
      denied access to the Node or its Lease in the last 2 minutes.
    ru: >-
      Имя в клиентском сертификате kubelet отличается от имени хоста или --hostname-override, и за последние 2 минуты
      kubelet получал отказ в доступе к Node или его Lease.
  - en: Compare the hostname, --hostname-override and the certificate subject.
    ru: Сравните имя хоста, --hostname-override и subject сертификата.
  - en: Restore the previous hostname.
    ru: Верните прежнее имя хоста.
  - en: 'Or, to keep the new hostname, drain and delete the old Node, then reset and rejoin this node.'
    ru: >-
      Либо, чтобы оставить новое имя хоста, выполните drain и удалите старый Node, затем сбросьте узел и присоедините заново.
  - en: Deletes all Kubernetes state on this node, including etcd data. Never run this on the only control plane node.
    ru: >-
      Удаляет всё состояние Kubernetes на узле, включая данные etcd. Никогда не выполняйте на единственном узле control
      plane.
  - en: Node name in the kubelet certificate
    ru: Имя узла в сертификате kubelet
  - en: The hostname is {host.host-name}, but the certificate is issued to {kubelet.client-name}
    ru: Имя хоста — {host.host-name}, а сертификат выдан на {kubelet.client-name}
  - en: The certificate is issued to system:node:{kubelet.client-name}
    ru: Сертификат выдан на system:node:{kubelet.client-name}
  - en: The name in the kubelet certificate is unknown
    ru: Имя в сертификате kubelet неизвестно
  - en: kube-proxy cannot find its Node object
    ru: kube-proxy не находит объект Node своего узла
  - en: kubeadm cannot find the Node object for this host
    ru: kubeadm не находит объект Node этого хоста
  - en: The kubelet requests a Node that does not match its certificate
    ru: kubelet запрашивает Node, не соответствующий его сертификату
  - en: 'Set the hostname to match the certificate: {kubelet.client-name}'
    ru: 'Задать имя хоста как в сертификате: {kubelet.client-name}'
  - en: Persist the hostname across reboots.
    ru: Закрепите имя хоста, чтобы оно сохранялось при перезагрузке.
  - en: Apply the hostname to the running system.
    ru: Примените имя хоста без перезагрузки.
  - en: Node name contains an underscore
    ru: Имя узла содержит подчёркивание
  - en: 'The node cannot register as {seen.name}: a name can contain only lowercase letters, digits, hyphens and dots.'
    ru: >-
      Узел не может зарегистрироваться как {seen.name}: в имени допустимы только строчные буквы, цифры, дефисы и точки.
  - en: >-
      The kubelet uses the hostname as the Node name. The API server rejects names with underscores, so the Node is never created and the kubelet
      keeps logging "node not found".
    ru: >-
      kubelet использует имя хоста как имя Node. API-сервер отклоняет имена с подчёркиванием, поэтому Node не создаётся, а kubelet постоянно пишет
      "node not found".
  - en: The node never registers, and no pods are scheduled on it.
    ru: Узел не регистрируется, поды на него не назначаются.
  - en: In the last 2 minutes, the kubelet logged that a node name with an underscore was rejected.
    ru: За последние 2 минуты в логе kubelet есть ошибка о недопустимом имени узла с подчёркиванием.
  - en: Set a hostname without underscores and restart the kubelet.
    ru: Задайте имя хоста без подчёркиваний и перезапустите kubelet.
  - en: Node object was deleted from the API
    ru: Объект Node удалён из API
  - en: Node {seen.name} no longer exists in the API, but its kubelet is still running
    ru: Node {seen.name} больше нет в API, но его kubelet продолжает работать
  - en: >-
      The kubelet registers its Node once at startup and then only updates it. The object has since been deleted: the
      node is not listed, receives no pods, and its existing pods are removed.
    ru: >-
      kubelet регистрирует Node один раз при запуске, а затем только обновляет его. Объект удалили: узла нет в списке,
      новые поды на него не назначаются, а прежние удаляются.
  - en: The node is missing from kubectl get nodes. Its pods are deleted, and no new ones are scheduled on it.
    ru: Узла нет в выводе kubectl get nodes. Его поды удаляются, новые на него не назначаются.
  - en: The kubelet's node status update failed with "not found" at least twice in the last 5 minutes.
    ru: За последние 5 минут kubelet минимум дважды получил "not found" при обновлении статуса узла.
  - en: Check whether the node is in the cluster's node list.
    ru: Проверьте, есть ли узел в списке узлов кластера.
  - en: Restart the kubelet to register the node again, then reapply any manually added labels and taints.
    ru: Перезапустите kubelet, чтобы снова зарегистрировать узел, затем верните добавленные вручную метки и taint.
  - en: The Node object was not found in the API
    ru: Объект Node не найден в API
  - en: Unrecognized or locked feature gate is set
    ru: Задан feature gate, который неизвестен или не допускает изменения
  - en: 'A component on {node} exits at startup: it rejects the feature gate {seen.gate}'
    ru: 'Компонент на {node} завершается при запуске: он отклоняет feature gate {seen.gate}'
  - en: >-
      Stable feature gates are locked, then removed a few releases later. A component exits at startup if a gate is
      unknown or differs from its locked value. This is typical after an upgrade, with the gate left in a manifest or
      the kubelet config.
    ru: >-
      Значение стабильного feature gate менять нельзя, а через несколько релизов сам gate удаляют. Компонент завершается при запуске, если gate
      неизвестен или ему задано другое значение. Обычно так бывает после обновления, когда gate остался в манифесте или конфигурации kubelet.
  - en: >-
      If the feature gate is set on the kubelet, the node becomes NotReady. If it is set on a control plane component, that pod goes into
      CrashLoopBackOff.
    ru: >-
      Если feature gate задан у kubelet, узел переходит в NotReady. Если у компонента control plane, его под попадает в
      CrashLoopBackOff.
  - en: >-
      A log shows that a feature gate was rejected. In addition, the kubelet fails to start or a control plane static
      pod is not running.
    ru: >-
      В логе есть сообщение, что feature gate отклонён. При этом не запускается kubelet или не работает статический под
      control plane.
  - en: Find where the feature gate is set.
    ru: Найдите, где задан feature gate.
  - en: >-
      Back up the manifests to another directory, then remove the feature gate from the originals; the kubelet restarts static pods automatically.
    ru: >-
      Сохраните копию манифестов в другом каталоге и удалите feature gate из оригиналов; kubelet сам перезапустит статические поды.
  - en: 'If the feature gate was set on the kubelet, restart the kubelet.'
    ru: Если feature gate был задан у kubelet, перезапустите kubelet.
  - en: 'Also remove the feature gate from the kubeadm-config and kubelet-config ConfigMaps, or the next upgrade will restore it.'
    ru: 'Также удалите feature gate из ConfigMap kubeadm-config и kubelet-config, иначе он вернётся при следующем обновлении.'
  - en: kubeadm rejects a feature gate
    ru: kubeadm отклоняет feature gate
  - en: Errors come from a second, manually started kubelet
    ru: Ошибки выдаёт второй kubelet, запущенный вручную
  - en: A second kubelet was started manually on {node}; its errors are unrelated to the kubelet service
    ru: Второй kubelet на {node} запущен вручную; его ошибки не относятся к службе kubelet
  - en: >-
      A kubelet started from a shell has none of the service's settings. It uses defaults (no API server, cgroupfs),
      finds its ports in use and prints errors that the service does not have.
    ru: >-
      kubelet, запущенный из командной строки, не получает настроек службы. Он использует значения по умолчанию (без API-сервера, драйвер cgroupfs),
      не может занять порты и выводит ошибки, которых у службы нет.
  - en: >-
      The manually started kubelet prints misleading errors. The kubelet service may be healthy or failing for another
      reason.
    ru: >-
      Запущенный вручную kubelet выводит ошибки, которые вводят в заблуждение. Служба kubelet может быть исправна или
      сбоить по другой причине.
  - en: >-
      The output shows a kubelet started from a shell, or running in standalone mode with a port conflict or cgroup
      driver mismatch.
    ru: >-
      Из вывода видно, что kubelet запущен из командной строки либо работает в режиме standalone с конфликтом портов или несовпадением драйверов
      cgroup.
  - en: Stop the second kubelet (Ctrl-C in its terminal) and check the service log.
    ru: Остановите второй kubelet (Ctrl-C в его терминале) и проверьте лог службы.
  - en: Check the kubelet service status.
    ru: Проверьте состояние службы kubelet.
  - en: kubelet process count
    ru: Число процессов kubelet
  - en: '{kubelet.process-count} kubelet processes conflict on port {seen.port}'
    ru: Несколько процессов kubelet ({kubelet.process-count}) пытаются занять порт {seen.port}
  - en: No duplicate kubelet process is running
    ru: Лишних процессов kubelet нет
  - en: The kubelet process count is unknown
    ru: Число процессов kubelet неизвестно
  - en: The port is in use by another kubelet
    ru: Порт занят другим kubelet
  - en: A cgroup driver mismatch is reported outside the kubelet service log
    ru: Сообщение о разных драйверах cgroup найдено вне лога службы kubelet
  - en: 'kubelet fails to start: swap is enabled'
    ru: 'kubelet не запускается: включён swap'
  - en: 'The kubelet on {node} exits at startup: swap is on'
    ru: 'kubelet на {node} завершается при запуске: включён swap'
  - en: >-
      The kubelet does not start with swap on unless failSwapOn is false. /etc/fstab or a systemd unit often re-enables
      swap after a reboot.
    ru: >-
      При включённом swap kubelet запускается, только если failSwapOn равен false. После перезагрузки swap часто
      включается снова через /etc/fstab или юнит systemd.
  - en: >-
      The kubelet does not start, and the node is NotReady. After a reboot, its pods stay down, including control plane
      static pods.
    ru: >-
      kubelet не запускается, узел в NotReady. После перезагрузки его поды не стартуют, включая статические поды control
      plane.
  - en: The kubelet logs that running with swap on is not supported, and its unit has failed or keeps restarting.
    ru: >-
      kubelet пишет в лог, что работа с включённым swap не поддерживается, а его юнит в состоянии failed или постоянно
      перезапускается.
  - en: List the swap devices and check that the node has enough memory without them.
    ru: Выведите устройства swap и проверьте, хватит ли узлу памяти без них.
  - en: Disable swap.
    ru: Отключите swap.
  - en: Requires enough free memory to hold the swapped-out data.
    ru: Нужно столько свободной памяти, сколько занято в swap.
  - en: Remove the swap entry from /etc/fstab so that swap stays off after a reboot.
    ru: Удалите запись swap из /etc/fstab, чтобы он не включился после перезагрузки.
  - en: kubeadm warns that swap is on
    ru: kubeadm предупреждает, что swap включён
  - en: The kubelet exited
    ru: kubelet завершился
  - en: Swap is on
    ru: Swap включён
  - en: The kubelet detected that swap is on
    ru: kubelet обнаружил включённый swap
  - en: Disable swap and keep it off after reboots
    ru: Отключить swap и убрать его из автозагрузки
  - en: Swapped-out data moves into memory; the kubelet restarts.
    ru: Данные из swap переместятся в память; kubelet перезапустится.
  - en: Mask the systemd and zram swap units not listed in fstab so that they do not start at boot.
    ru: Замаскируйте swap-юниты systemd и zram, не указанные в fstab, чтобы они не запускались при загрузке.
  - en: Check that the swapped-out data fits in memory, then disable swap.
    ru: Проверьте, что данные из swap поместятся в память, затем отключите swap.
  - en: Takes minutes if swap usage is high.
    ru: Если в swap много данных, займёт несколько минут.
  - en: Comment out the swap entry in /etc/fstab.
    ru: Закомментируйте запись swap в /etc/fstab.
  - en: Embedded certificate in kubelet.conf
    ru: Встроенный сертификат в kubelet.conf
  - en: kubelet.conf has an embedded certificate that is never rotated
    ru: В kubelet.conf встроен сертификат, который не ротируется
  - en: kubelet.conf has no embedded client certificate
    ru: В kubelet.conf нет встроенного клиентского сертификата
  - en: kubelet.conf was not read
    ru: kubelet.conf не прочитан
  - en: kubelet client certificate validity
    ru: Срок действия клиентского сертификата kubelet
  - en: '{kubelet.client-certificate-missing} does not exist'
    ru: '{kubelet.client-certificate-missing} не существует'
  - en: The kubelet client certificate expired at {kubelet.client-certificate-end}
    ru: Клиентский сертификат kubelet истёк {kubelet.client-certificate-end}
  - en: The kubelet client certificate expires at {kubelet.client-certificate-end}
    ru: Клиентский сертификат kubelet истекает {kubelet.client-certificate-end}
  - en: The kubelet client certificate is valid until {kubelet.client-certificate-end}
    ru: Клиентский сертификат kubelet действует до {kubelet.client-certificate-end}
  - en: The kubelet client certificate was not read
    ru: Клиентский сертификат kubelet не прочитан
  - en: kubelet client certificate
    ru: Клиентский сертификат kubelet
  - en: kubelet certificate rotation
    ru: Ротация сертификата kubelet
  - en: 'rotateCertificates is false: the kubelet certificate will expire within a year'
    ru: 'rotateCertificates равен false: сертификат kubelet истечёт в течение года'
  - en: kubelet certificate rotation is enabled
    ru: Ротация сертификата kubelet включена
  - en: rotateCertificates was not found in the kubelet config
    ru: rotateCertificates не найден в конфигурации kubelet
  - en: kubelet config file
    ru: Файл конфигурации kubelet
  - en: '{kubelet.config-error}'
    ru: '{kubelet.config-error}'
  - en: The kubelet config is missing on {node}
    ru: Нет конфигурации kubelet на {node}
  - en: The kubelet config is readable
    ru: Конфигурация kubelet доступна для чтения
  - en: No data on the kubelet configuration
    ru: Нет данных о конфигурации kubelet
  - en: Pod eviction thresholds for disk space
    ru: Пороги вытеснения подов при нехватке места на диске
  - en: '{subject} is 0: pods are not evicted before the disk fills up'
    ru: '{subject} равен 0: диск заполнится раньше, чем начнётся вытеснение подов'
  - en: Eviction thresholds are enabled
    ru: Пороги вытеснения включены
  - en: The kubelet config was not read
    ru: Конфигурация kubelet не прочитана
  - en: cgroup driver consistency across nodes
    ru: Единый драйвер cgroup на узлах
  - en: The cgroup driver is {kubelet.cgroup-driver}, but most nodes use {other.kubelet.cgroup-driver}
    ru: Драйвер cgroup — {kubelet.cgroup-driver}, а на большинстве узлов — {other.kubelet.cgroup-driver}
  - en: The cgroup driver is {kubelet.cgroup-driver}, as on other nodes
    ru: Драйвер cgroup — {kubelet.cgroup-driver}, как на других узлах
  - en: Not enough data to compare cgroup drivers across nodes
    ru: Недостаточно данных, чтобы сравнить драйверы cgroup на узлах
  - en: clusterDNS consistency across nodes
    ru: Единый clusterDNS на узлах
  - en: clusterDNS is {kubelet.cluster-dns}, but most nodes use {other.kubelet.cluster-dns}
    ru: clusterDNS — {kubelet.cluster-dns}, а на большинстве узлов — {other.kubelet.cluster-dns}
  - en: clusterDNS is {kubelet.cluster-dns}, as on other nodes
    ru: clusterDNS — {kubelet.cluster-dns}, как на других узлах
  - en: Not enough data to compare clusterDNS across nodes
    ru: Недостаточно данных, чтобы сравнить clusterDNS на узлах
  - en: Static pod path
    ru: Путь к манифестам статических подов
  - en: 'staticPodPath is not set in the kubelet config: the control plane does not start'
    ru: 'В конфигурации kubelet не задан staticPodPath: control plane не запускается'
  - en: staticPodPath is {kubelet.static-pod-path}, but the manifests are in {path.manifests}
    ru: staticPodPath — {kubelet.static-pod-path}, а манифесты находятся в {path.manifests}
  - en: staticPodPath is {kubelet.static-pod-path}
    ru: staticPodPath — {kubelet.static-pod-path}
  - en: Swap and failSwapOn
    ru: Swap и failSwapOn
  - en: 'Swap is on and failSwapOn is not false: the kubelet will fail at its next start'
    ru: 'Swap включён, а failSwapOn не равен false: следующий запуск kubelet завершится ошибкой'
  - en: Swap is on, and failSwapOn is false
    ru: Swap включён, failSwapOn равен false
  - en: The node has no swap
    ru: На узле нет swap
  - en: The kubelet config or swap status is unknown
    ru: Нет данных о конфигурации kubelet или состоянии swap
  - en: kubelet cgroup driver
    ru: Драйвер cgroup у kubelet
  - en: kubelet configuration
    ru: Конфигурация kubelet
  - en: Hostname validity as a Node name
    ru: Допустимость имени хоста для Node
  - en: '{host.host-name} contains an underscore and is not a valid node name'
    ru: '{host.host-name} содержит подчёркивание и не может быть именем узла'
  - en: 'The hostname is {host.host-name}: another node with the same name would overwrite this Node object'
    ru: 'Имя хоста — {host.host-name}: другой узел с таким же именем перезапишет этот объект Node'
  - en: The hostname is {host.host-name}
    ru: Имя хоста — {host.host-name}
  - en: The hostname is unknown
    ru: Имя хоста неизвестно
  - en: kubelet environment files
    ru: Файлы окружения kubelet
  - en: PLEG health
    ru: Состояние PLEG
  - en: 'PLEG is not healthy: the runtime does not respond in time'
    ru: 'PLEG is not healthy: runtime не отвечает вовремя'
  - en: PLEG was unhealthy a few minutes ago
    ru: Несколько минут назад был сбой PLEG
  - en: No PLEG errors in the kubelet log
    ru: В логе kubelet нет ошибок PLEG
  - en: Unknown kubelet config fields
    ru: Неизвестные поля конфигурации kubelet
  - en: The kubelet ignores unknown fields in its config
    ru: kubelet игнорирует неизвестные поля в конфигурации
  - en: The kubelet log reports no unknown fields
    ru: В логе kubelet нет сообщений о неизвестных полях
  - en: kubelet health check
    ru: Проверка состояния kubelet
  - en: kubelet /healthz returns ok
    ru: 'kubelet: /healthz возвращает ok'
  - en: 'kubelet health check failed: {kubelet.healthz}'
    ru: 'Проверка состояния kubelet не пройдена: {kubelet.healthz}'
  - en: kubelet health was not checked
    ru: Состояние kubelet не проверялось
  - en: kubelet health endpoint
    ru: Эндпоинт healthz kubelet
  - en: TLS bootstrap
    ru: TLS bootstrap
  - en: 'bootstrap-kubelet.conf exists but kubelet.conf does not: the certificate was never issued'
    ru: 'bootstrap-kubelet.conf есть, а kubelet.conf нет: сертификат не был выпущен'
  - en: kubelet.conf exists
    ru: kubelet.conf существует
  - en: The node is not part of a kubeadm cluster
    ru: Узел не входит в кластер kubeadm
  - en: Kubernetes installation
    ru: Установка Kubernetes
  - en: 'Kubernetes is not installed on {node}: no kubelet, kubeadm, {path.kubernetes} or kubelet process'
    ru: 'Kubernetes не установлен на {node}: нет kubelet, kubeadm, {path.kubernetes} и процесса kubelet'
  - en: Another Kubernetes distribution found ({kubelet.other-distribution}); these checks assume kubeadm
    ru: Найден другой дистрибутив Kubernetes ({kubelet.other-distribution}); эти проверки рассчитаны на kubeadm
  - en: Packages are installed, but {node} was not set up with kubeadm init or kubeadm join
    ru: Пакеты установлены, но {node} не настроен через kubeadm init или kubeadm join
  - en: '{node} has Kubernetes files, but the kubelet is not installed'
    ru: Файлы Kubernetes на {node} есть, но kubelet не установлен
  - en: '{node} has some Kubernetes components, but no kubelet was found'
    ru: Отдельные компоненты Kubernetes на {node} есть, но kubelet не найден
  - en: Kubernetes is installed
    ru: Kubernetes установлен
  - en: other Kubernetes distribution
    ru: другой дистрибутив Kubernetes
  - en: Kubernetes component
    ru: компонент Kubernetes
  - en: Installed Kubernetes components
    ru: Установленные компоненты Kubernetes
  - en: kubelet log errors
    ru: Ошибки в логе kubelet
  - en: kubelet log
    ru: Лог kubelet
  - en: API server address in the kubelet kubeconfig
    ru: Адрес API-сервера в kubeconfig kubelet
  - en: kubelet client CA file
    ru: Файл клиентского CA kubelet
  - en: clientCAFile {kubelet.client-ca-missing} does not exist
    ru: Файл {kubelet.client-ca-missing} из clientCAFile не существует
  - en: The file set in clientCAFile exists
    ru: Файл, указанный в clientCAFile, существует
  - en: The kubelet CA file path is unknown
    ru: Путь к файлу CA kubelet неизвестен
  - en: kubelet runtime socket
    ru: Сокет runtime для kubelet
  - en: No socket at {kubelet.endpoint-missing}, although {runtime.name} is running
    ru: Сокета {kubelet.endpoint-missing} нет, хотя {runtime.name} запущен
  - en: '{kubelet.endpoint-socket} exists'
    ru: '{kubelet.endpoint-socket} существует'
  - en: The kubelet runtime socket is unknown
    ru: Неизвестно, какой сокет runtime использует kubelet
  - en: Files referenced by the kubelet configuration
    ru: Файлы, указанные в конфигурации kubelet
  - en: kubelet port 10250
    ru: Порт kubelet 10250
  - en: The kubelet is listening on port 10250
    ru: kubelet слушает порт 10250
  - en: 'Port 10250 is in use by {network.port-owner}: the kubelet cannot bind it'
    ru: 'Порт 10250 занят процессом {network.port-owner}: kubelet не может его открыть'
  - en: No process was found listening on port 10250
    ru: Не найден процесс, который слушает порт 10250
  - en: Running kubelet processes
    ru: Запущенные процессы kubelet
  - en: kubelet systemd status
    ru: Статус kubelet в systemd
  - en: kubelet systemd drop-in
    ru: Drop-in-файл systemd для kubelet
  - en: 'The 10-kubeadm.conf drop-in is missing: the kubelet starts without {path.kubelet-config}'
    ru: 'Нет drop-in 10-kubeadm.conf: kubelet запускается без {path.kubelet-config}'
  - en: The kubelet unit specifies a config file
    ru: В юните kubelet указан файл конфигурации
  - en: No data on the kubelet systemd unit
    ru: Юнит kubelet не прочитан
  - en: kubelet unit and drop-ins
    ru: Юнит kubelet и drop-in-файлы
  - en: kubelet autostart
    ru: Автозапуск kubelet
  - en: The kubelet service is {kubelet.unit-enabled} and will not start after a reboot
    ru: Служба kubelet в состоянии {kubelet.unit-enabled} и не запустится после перезагрузки
  - en: The kubelet service is {kubelet.unit-enabled}
    ru: Служба kubelet в состоянии {kubelet.unit-enabled}
  - en: No kubelet service, or systemd was not queried
    ru: Службы kubelet нет или systemd не опрашивался
  - en: kubelet startup
    ru: Запуск kubelet
  - en: The kubelet rejects the flag {seen.flag}
    ru: kubelet не принимает флаг {seen.flag}
  - en: The kubelet fails to start; see its log for the reason
    ru: kubelet не запускается; причина указана в логе
  - en: The kubelet started
    ru: kubelet запустился
  - en: No data on kubelet startup
    ru: Нет данных о запуске kubelet
  - en: kubelet service
    ru: Служба kubelet
  - en: Feature gates
    ru: Feature gates
  - en: The kubelet uses no removed feature gates
    ru: 'У kubelet не заданы feature gates, удалённые из Kubernetes'
  - en: The kubelet configuration or version is unknown
    ru: Конфигурация или версия kubelet неизвестна
  - en: Removed kubelet flags
    ru: Флаги, удалённые из kubelet
  - en: The kubelet uses no removed flags
    ru: 'У kubelet нет флагов, которые больше не поддерживаются'
  - en: The kubelet has no flags, or its version is unknown
    ru: У kubelet нет флагов или его версия неизвестна
  - en: kubelet version skew
    ru: Совместимость версии kubelet
  - en: >-
      Unsupported version skew: kubelet {kubelet.version} is newer than API server {other.apiserver.image-version} on
      {other.node}
    ru: >-
      Недопустимое расхождение версий: kubelet {kubelet.version} новее API-сервера {other.apiserver.image-version} на
      {other.node}
  - en: >-
      kubelet {kubelet.version} is more than three minor versions older than API server {other.apiserver.image-version}
      on {other.node}
    ru: >-
      kubelet {kubelet.version} отстаёт от API-сервера {other.apiserver.image-version} на {other.node} более чем на три
      минорные версии
  - en: kubelet {kubelet.version} is compatible with the API server
    ru: kubelet {kubelet.version} совместим с API-сервером
  - en: The kubelet or API server version is unknown
    ru: Версия kubelet или API-сервера неизвестна
  - en: kubelet version
    ru: версия kubelet
  - en: Reissue the kubelet client certificate with the CA on this node
    ru: Перевыпустить клиентский сертификат kubelet с помощью CA на этом узле
  - en: >-
      Issue a certificate for {kubelet.own-name} with kubeadm in a separate directory, then install the certificate and
      key for the kubelet; it rotates them automatically afterward.
    ru: >-
      Выпустите сертификат для {kubelet.own-name} через kubeadm в отдельном каталоге и установите сертификат и ключ для
      kubelet; дальше ротация выполняется автоматически.
  - en: 'the kubelet is running and authenticates to the API server with the node''s identity'
    ru: kubelet работает и аутентифицируется на API-сервере от имени узла
  - en: the kubelet is running and responding
    ru: kubelet работает и отвечает
  - en: 'This message is normal once per kubelet start, before disk stats and the container list are available'
    ru: kubelet выводит это сообщение один раз при каждом запуске, до получения статистики дисков и списка контейнеров
  - en: Resolvers use at most three DNS servers; pods get the first three and name resolution is unaffected
    ru: Резолверы используют не более трёх DNS-серверов; поды получают первые три, на разрешение имён это не влияет
  - en: A deprecated flag still works; remove it before a later release drops it
    ru: Устаревший флаг ещё работает; уберите его до перехода на версию, где он удалён
  - en: The kubelet queried a container that was just removed; this is expected
    ru: kubelet обратился к контейнеру, который только что был удалён; это нормально
  - en: The kubelet looks for legacy FlexVolume drivers, which are rarely used
    ru: kubelet ищет устаревшие драйверы FlexVolume, которые используются редко
  - en: Only CPU and memory stats for system services are missing; pods are unaffected
    ru: Нет только статистики CPU и памяти системных служб; на поды это не влияет
  - en: Client-side throttling; the API server did not reject any requests
    ru: Троттлинг на стороне клиента; API-сервер запросы не отклонял
  - en: kubeadm is still waiting; only the final result matters
    ru: kubeadm продолжает ждать; важен только итоговый результат
  - en: 'Any recent pause image works; a version mismatch matters only if images cannot be pulled'
    ru: 'Подходит любой свежий образ pause; расхождение версий важно, только если образы нельзя скачать'
  - en: kubeadm falls back to its own version when the latest Kubernetes version is unavailable or not needed
    ru: Если последняя версия Kubernetes недоступна или не нужна, kubeadm выбирает версию, совпадающую с его собственной
  - en: This warning only means that Docker is newer than the versions validated for this Kubernetes release
    ru: Предупреждение означает лишь, что Docker новее версий, проверенных с этим релизом Kubernetes
  - en: kubeadm could not read the kernel build config; this does not indicate a kernel problem
    ru: kubeadm не смог прочитать конфигурацию сборки ядра; это не признак проблемы с ядром
  - en: Connection to the API server refused
    ru: Соединение с API-сервером отклонено
  - en: API server requests time out
    ru: Таймаут запросов к API-серверу
  - en: The runtime expects a systemd slice but got a cgroupfs path
    ru: Runtime ожидает slice systemd, но получил путь cgroupfs
  - en: The runtime expects a cgroupfs path but got a systemd slice
    ru: Runtime ожидает путь cgroupfs, но получил slice systemd
  - en: The kubelet does not start on cgroup v1
    ru: kubelet не запускается с cgroup v1
  - en: cgroup v1 mount points not found
    ru: Точки монтирования cgroup v1 не найдены
  - en: kubelet client CA file not found
    ru: Файл клиентского CA kubelet не найден
  - en: The kubelet reports an expired client certificate
    ru: kubelet сообщает об истёкшем клиентском сертификате
  - en: kubelet configuration file not found
    ru: Файл конфигурации kubelet не найден
  - en: The runtime responds but does not serve the CRI API
    ru: Runtime отвечает, но не предоставляет CRI API
  - en: kubelet and Docker use different cgroup drivers
    ru: kubelet и Docker используют разные драйверы cgroup
  - en: The kubelet tries to use the dockershim socket
    ru: kubelet обращается к сокету dockershim
  - en: The kubelet uses the cgroup driver reported by the runtime
    ru: kubelet использует драйвер cgroup, о котором сообщил runtime
  - en: The kubelet runtime endpoint is not set
    ru: В kubelet не задан эндпоинт runtime
  - en: The kubelet runtime endpoint is invalid
    ru: В kubelet задан некорректный эндпоинт runtime
  - en: The kubelet exited with an error
    ru: kubelet завершился с ошибкой
  - en: Unrecognized kubelet feature gate
    ru: Неизвестный feature gate kubelet
  - en: A component rejects a feature gate
    ru: Компонент не принимает feature gate
  - en: kubeadm timed out waiting for the API server
    ru: kubeadm не дождался готовности API-сервера
  - en: The kubelet cannot parse its flags
    ru: kubelet не может разобрать флаги
  - en: Unknown fields in the kubelet configuration
    ru: Неизвестные поля в конфигурации kubelet
  - en: A static pod runs even if its mirror pod cannot be written to the API
    ru: Статический под работает, даже если его mirror pod не удаётся записать в API
  - en: The runtime reports that the pod network is not ready
    ru: Runtime сообщает, что сеть подов не готова
  - en: kubeadm timed out waiting for a healthy kubelet
    ru: kubeadm не дождался готовности kubelet
  - en: The kubelet has no bootstrap kubeconfig to request a certificate
    ru: У kubelet нет bootstrap kubeconfig для запроса сертификата
  - en: 'PLEG is not healthy: container status has not been updated for several minutes'
    ru: 'PLEG is not healthy: статус контейнеров не обновлялся несколько минут'
  - en: A sysctl differs from the value the kubelet requires
    ru: Значение sysctl не соответствует требованиям kubelet
  - en: The kubelet's resolv.conf does not exist
    ru: Файл resolv.conf для kubelet не существует
  - en: The kubelet cannot get root filesystem info
    ru: kubelet не может получить данные о корневой файловой системе
  - en: Cannot connect to the runtime socket
    ru: Не удаётся подключиться к сокету runtime
  - en: A pod sandbox died and is being recreated
    ru: Sandbox пода завершился и пересоздаётся
  - en: Sandbox image pull failed
    ru: Не удалось скачать образ sandbox
  - en: A kubelet runs in standalone mode, without an API server
    ru: kubelet работает в режиме standalone, без API-сервера
  - en: systemd started the kubelet
    ru: systemd запустил kubelet
  - en: The kubelet does not start with swap on
    ru: kubelet не запускается при включённом swap
  - en: The kubelet detected swap
    ru: kubelet обнаружил swap
  - en: The kubelet was run manually from a shell
    ru: kubelet запущен вручную из командной строки
  - en: Unknown kubelet flag
    ru: Неизвестный флаг kubelet
  - en: The kubelet registered the node
    ru: kubelet зарегистрировал узел
  - en: kubelet
    ru: kubelet
  - en: The kubelet starts every pod through the container runtime.
    ru: kubelet запускает все поды через runtime контейнеров.
  - en: The kubelet depends on the node's disk, memory and kernel settings.
    ru: kubelet зависит от диска, памяти и параметров ядра узла.
  - en: The kubelet authenticates to the API server with its client certificate.
    ru: kubelet аутентифицируется на API-сервере по клиентскому сертификату.
  - en: The kubelet registers its node with the API server. It starts and runs static pods without it.
    ru: kubelet регистрирует узел на API-сервере. Сам kubelet и статические поды запускаются и без него.
  - en: 'The kubelet needs the API to renew its certificate, but needs a valid certificate to access the API'
    ru: 'Для обновления сертификата kubelet нужен API, а для доступа к API — действующий сертификат'
  - en: >-
      This is a real circular dependency. The kubelet on {node} renews its client certificate through the API server,
      which requires a valid one. The certificate has expired, so the kubelet exits at startup; on a control plane node
      it does not even start the API server needed for signing. The certificate will not renew automatically.
    ru: >-
      Это реальная циклическая зависимость. kubelet на {node} обновляет клиентский сертификат через API-сервер, а тот
      требует действующий сертификат. Сертификат истёк, поэтому kubelet завершается при запуске; на узле control plane
      он даже не запускает API-сервер, нужный для подписи. Автоматически сертификат не обновится.
  - en: 'Real dependency: new certificates are signed only through the API. Break the cycle here'
    ru: 'Реальная зависимость: новые сертификаты подписываются только через API. Разорвите цикл здесь'
  - en: >-
      Issue a certificate without the API: on a control plane node, run kubeadm kubeconfig user --org system:nodes --client-name system:node:NAME to
      generate a kubelet.conf from the CA on disk. Then remove kubelet-client-current.pem, install the new file and restart the kubelet. For a worker,
      generate the file the same way, or rejoin with a new token.
    ru: >-
      Выпустите сертификат без API: на узле control plane команда kubeadm kubeconfig user --org system:nodes --client-name system:node:NAME создаст
      kubelet.conf с помощью CA на диске. Затем уберите kubelet-client-current.pem, установите новый файл и перезапустите kubelet. Для рабочего узла
      создайте файл так же или повторите join с новым токеном.
  - en: whether the API server is ready, the client's credentials are valid, and its user is bound to a role
    ru: готов ли API-сервер, действительны ли учётные данные клиента и назначена ли ему роль
  - en: whether a CSR is Pending (no serving certificate) or the request times out (firewall or wrong node IP)
    ru: >-
      не остался ли CSR в Pending (нет серверного сертификата) и не завершается ли запрос по таймауту (файрвол или
      неверный IP узла)
  - en: whether a kubelet has a higher minor version than any API server
    ru: не выше ли минорная версия kubelet, чем у какого-либо API-сервера
  - en: what the upgrade changes in the manifests, and whether the new pods start
    ru: что обновление меняет в манифестах и запускаются ли новые поды
  - en: the node's last reported status, its reachability and its kubelet log
    ru: последний статус узла, его доступность и лог kubelet
  - en: the kubelet's last log lines in full, and its startup arguments
    ru: последние строки лога kubelet целиком и аргументы запуска
  - en: why the kubelet is rejected, and whether an earlier attempt or a duplicate node name blocks the join
    ru: почему kubelet получает отказ и не мешает ли прошлая попытка join или узел с тем же именем
  - en: whether the runtime responds to the kubelet, and which versions of the runtime components are installed
    ru: отвечает ли runtime на запросы kubelet и каковы версии его компонентов
  - en: The API server rejects a client
    ru: API-сервер отклоняет запросы клиента
  - en: A request to the kubelet API fails
    ru: Ошибка запроса к API kubelet
  - en: kubeadm upgrade was run
    ru: Выполнялся kubeadm upgrade
  - en: A node is reported as NotReady
    ru: Во вставленном тексте упоминается узел в состоянии NotReady
  - en: A node is joining the cluster
    ru: Узел присоединяется к кластеру
  - en: The runtime cannot create a container
    ru: Runtime не может создать контейнер
  - en: 'systemd is too old to support the property {object}'
    ru: 'systemd устарел и не поддерживает свойство {object}'
  - en: 'Update the systemd package.'
    ru: 'Обновите пакет systemd.'
  - en: 'An entry in /proc/mounts has an unescaped space'
    ru: 'Запись в /proc/mounts содержит неэкранированный пробел'
  - en: 'Unmount that entry. On WSL, it usually belongs to Docker Desktop.'
    ru: 'Отмонтируйте эту запись. В WSL ее обычно создает Docker Desktop.'
  - en: 'cAdvisor does not recognize the filesystem of the kubelet directory (such as Btrfs, ZFS, NFS or a RAM disk)'
    ru: 'cAdvisor не распознает файловую систему каталога kubelet (например, Btrfs, ZFS, NFS или RAM-диск)'
  - en: 'Move the directory to ext4 or XFS. If the node is a container, expose the backing device to it.'
    ru: 'Перенесите каталог на ext4 или XFS. Если узел является контейнером, пробросьте в него устройство.'
  - en: 'The configured reserved or root cgroup does not exist or lacks a controller'
    ru: 'Заданная резервная или корневая cgroup не существует, либо в ней нет контроллера'
  - en: 'Create the cgroup before the kubelet starts, or correct kubeReservedCgroup, systemReservedCgroup or cgroupRoot.'
    ru: 'Создайте cgroup до запуска kubelet или исправьте kubeReservedCgroup, systemReservedCgroup или cgroupRoot.'
  - en: 'The CPU or memory manager state file is stale: the policy, reservation or hardware changed'
    ru: 'Файл состояния менеджера CPU или памяти устарел: изменились политика, резерв или оборудование'
  - en: 'Drain the node, move cpu_manager_state or memory_manager_state aside, and restart the kubelet.'
    ru: 'Освободите узел, уберите cpu_manager_state или memory_manager_state и перезапустите kubelet.'
  - en: 'The static CPU manager policy is set without reserved CPUs'
    ru: 'Политика static менеджера CPU задана без резерва CPU'
  - en: 'Set reservedSystemCPUs, or reserve CPU in kubeReserved.'
    ru: 'Задайте reservedSystemCPUs или зарезервируйте CPU в kubeReserved.'
  - en: 'The systemd cgroup driver is selected, but the host does not run systemd'
    ru: 'Выбран драйвер cgroup systemd, но systemd на хосте не запущен'
  - en: 'Use the cgroupfs driver in both the kubelet and the runtime.'
    ru: 'Используйте драйвер cgroupfs и в kubelet, и в среде выполнения.'
  - en: 'The {object} cgroup controller is disabled in the kernel or not delegated'
    ru: 'Контроллер cgroup {object} отключен в ядре или не делегирован'
  - en: 'Enable the controller. For a rootless or containerized node, delegate it with systemd.'
    ru: 'Включите контроллер. Для узла без root или в контейнере делегируйте его через systemd.'
  - en: 'The image credential provider is not installed at {object}'
    ru: 'Поставщик учетных данных для образов не установлен в {object}'
  - en: 'Install the binary, or correct --image-credential-provider-bin-dir.'
    ru: 'Установите программу или исправьте --image-credential-provider-bin-dir.'
  - en: 'which version, configuration and files kubeadm worked with'
    ru: 'с какой версией, конфигурацией и файлами работал kubeadm'
  - en: 'A kubeadm phase failed on its configuration or files'
    ru: 'Фаза kubeadm завершилась ошибкой при работе с конфигурацией или файлами'
  - en: '{subject} is not supported after Kubernetes {kubelet.flag-until}'
    ru: '{subject} не поддерживается после Kubernetes {kubelet.flag-until}'
  - en: '--pod-infra-container-image is not supported after Kubernetes 1.34'
    ru: '--pod-infra-container-image не поддерживается после Kubernetes 1.34'
  - en: 'Feature gate {subject} is not supported after Kubernetes {kubelet.gate-until}'
    ru: 'Feature gate {subject} не поддерживается после Kubernetes {kubelet.gate-until}'
  - en: 'The kubelet waits one second for a ConfigMap or Secret and then retries, so a single timeout is normal'
    ru: 'kubelet ждёт ConfigMap или Secret одну секунду и повторяет попытку, поэтому однократный тайм-аут нормален'
  - en: 'The Node has the IP address {kubelet.default-address}, where the control plane does not reach this kubelet: kubectl logs and exec fail'
    ru: 'У объекта Node IP-адрес {kubelet.default-address}, по которому control plane не попадает на этот kubelet: kubectl logs и exec не работают'
  - en: 'Node is registered with the IP address of the wrong interface'
    ru: 'Узел зарегистрирован с IP-адресом не того интерфейса'
  - en: '{node} is registered with {kubelet.default-address} instead of {kubelet.cluster-address}, its address in the cluster network'
    ru: '{node} зарегистрирован с адресом {kubelet.default-address} вместо {kubelet.cluster-address}, своего адреса в сети кластера'
  - en: 'Without --node-ip, the kubelet registers the address of the default route. On a NAT interface, as in Vagrant and VirtualBox, that address is the same on every node. The API server then connects to the wrong kubelet, or to none.'
    ru: 'Без --node-ip kubelet регистрирует адрес маршрута по умолчанию. На интерфейсе NAT, как в Vagrant и VirtualBox, этот адрес одинаков на всех узлах. Тогда API-сервер подключается не к тому kubelet или не подключается вовсе.'
  - en: 'The node is Ready, but kubectl logs, exec, port-forward and metrics fail for its pods.'
    ru: 'Узел в состоянии Ready, но kubectl logs, exec, port-forward и метрики для его подов не работают.'
  - en: 'The Node has the address of the default route, and not the one from which it reaches the API server. Another node has the same address, or the control plane cannot connect to it.'
    ru: 'У объекта Node адрес маршрута по умолчанию, а не тот, с которого узел обращается к API-серверу. Такой же адрес есть у другого узла, или control plane не может к нему подключиться.'
  - en: 'Compare the InternalIP of each Node with the addresses of its interfaces.'
    ru: 'Сравните InternalIP каждого узла с адресами его интерфейсов.'
  - en: Add --node-ip with the node's address in the cluster network to {path.kubelet-flags}, and restart the kubelet.
    ru: Добавьте в {path.kubelet-flags} флаг --node-ip с адресом узла в сети кластера и перезапустите kubelet.
  - en: 'Unique node IP addresses'
    ru: 'Уникальность IP-адресов узлов'
  - en: 'Several nodes have the IP address {apiserver.node-address}: kubectl logs and exec reach the wrong kubelet. Diagnose all nodes'
    ru: 'IP-адрес {apiserver.node-address} есть у нескольких узлов: kubectl logs и exec попадают не на тот kubelet. Проверьте все узлы'
  - en: 'No other node shares a registered IP address'
    ru: 'Зарегистрированные IP-адреса не повторяются на других узлах'
  - en: '{node} has not joined the cluster, which has no valid join token: a saved join command no longer works'
    ru: '{node} не присоединен к кластеру, а действующего токена в кластере нет: сохраненная команда join больше не работает'
  - en: 'Kubernetes is installed on {node}, but it has not joined the cluster with kubeadm join'
    ru: 'Kubernetes установлен на {node}, но узел не присоединен к кластеру через kubeadm join'
  - en: 'The kernel on {node} fails a preflight check of kubeadm. Name that check to join anyway.'
    ru: 'Ядро на {node} не проходит предварительную проверку kubeadm. Назовите эту проверку, чтобы все равно присоединить узел.'
  - en: 'For the next 24 hours, anyone with the token can join a node to the cluster'
    ru: 'В течение 24 часов любой, у кого есть токен, сможет присоединить узел к кластеру'
  - en: 'Only if this is the first node of a new cluster, initialize it.'
    ru: 'Только если это первый узел нового кластера, инициализируйте его.'
  - en: 'kubeadm init or join did not finish'
    ru: 'kubeadm init или join не завершился'
  - en: '{node} is not in the cluster: files left over from an unfinished kubeadm init or join in {path.kubernetes} block it'
    ru: '{node} не входит в кластер: мешают файлы в {path.kubernetes}, оставшиеся от незавершенного kubeadm init или join'
  - en: '{node} cannot join the control plane while the etcd member {subject} does not answer'
    ru: '{node} не может войти в control plane, пока не отвечает участник etcd {subject}'
  - en: 'kubeadm wrote the certificates of a control plane node and then stopped, so etcd and the API server never ran here. kubeadm join does not overwrite these files. A control plane join also stops if any etcd member is unreachable.'
    ru: 'kubeadm записал сертификаты узла control plane и остановился, поэтому etcd и API-сервер здесь не запускались. kubeadm join не перезаписывает эти файлы. Присоединение к control plane останавливается и тогда, когда недоступен любой участник etcd.'
  - en: 'The machine is not part of the cluster, and kubeadm join fails its preflight checks.'
    ru: 'Машина не входит в кластер, а kubeadm join не проходит предварительные проверки.'
  - en: 'The machine has an API server certificate, but no etcd data and no logs of a control plane. Another node serves a cluster that has no Node with its name or address.'
    ru: 'На машине есть сертификат API-сервера, но нет данных etcd и журналов control plane. Другой узел обслуживает кластер, в котором нет узла с ее именем или адресом.'
  - en: 'Is the machine of the etcd member {subject} gone for good? Name it to replace it with {node}.'
    ru: 'Машина участника etcd {subject} потеряна навсегда? Назовите его, чтобы заменить на {node}.'
  - en: 'Should {node} be reset and join as a worker? Its leftover files are kept in the backups. Name the node to confirm.'
    ru: 'Сбросить {node} и присоединить как рабочий узел? Оставшиеся файлы сохранятся в резервных копиях. Для подтверждения назовите узел.'
  - en: 'No pod can start or restart on {node}.'
    ru: 'На {node} невозможно запустить или перезапустить под.'
  - en: 'The kubelet on {node} exits at startup: it rejects {seen.field} in its configuration'
    ru: 'kubelet на {node} завершается при запуске: он отклоняет {seen.field} в своей конфигурации'
  - en: 'The kubelet rejects a value in its config file'
    ru: 'kubelet отклоняет значение в своём файле конфигурации'
  - en: 'If a control plane join stopped at check-etcd, first remove the missing member, as the runbook etcd-stale-member describes. Then join with --control-plane.'
    ru: 'Если присоединение узла control plane остановилось на check-etcd, сначала удалите недостающего участника, как описано в инструкции etcd-stale-member. Затем выполните join с --control-plane.'
  - en: 'kubelet-config ConfigMap'
    ru: 'ConfigMap kubelet-config'
  - en: Before it changes anything, kubeadm runs a pod with the pause image. The pod needs a schedulable node, the image and a working pod network, and a slow cluster can miss the deadline.
    ru: Прежде чем что-либо менять, kubeadm запускает под с образом pause. Поду нужны доступный для планирования узел, образ и работающая сеть подов, а медленный кластер может не уложиться в срок.
  - en: 'kubeadm refuses to upgrade: its health check Job did not complete in time'
    ru: 'kubeadm отказывается от обновления: его проверочный Job не завершился вовремя'
  - en: See whether the pod was scheduled, got its image and started.
    ru: Проверьте, был ли под назначен на узел, получил ли образ и запустился ли.
  - en: Fix what the events report and run kubeadm again. If the pod was only slow, add --ignore-preflight-errors=CreateJob.
    ru: Устраните причину из событий и снова запустите kubeadm. Если под просто запускался медленно, добавьте --ignore-preflight-errors=CreateJob.
  - en: The upgrade then proceeds without proof that the cluster can start pods.
    ru: Тогда обновление пойдёт без подтверждения, что кластер способен запускать поды.
  - en: Every Node with the control plane label must be Ready, including a leftover Node of a machine that was removed or renamed.
    ru: Каждый Node с меткой control plane должен быть Ready, в том числе оставшийся от удалённой или переименованной машины.
  - en: 'kubeadm refuses to upgrade while control plane nodes are NotReady: {object}'
    ru: 'kubeadm отказывается от обновления, пока узлы control plane в состоянии NotReady: {object}'
  - en: See why the nodes are NotReady.
    ru: Выясните, почему узлы в состоянии NotReady.
  - en: Fix the nodes. If a machine is gone for good, take an etcd snapshot, then remove its etcd member and its Node.
    ru: Восстановите узлы. Если машины больше нет, сделайте снимок etcd, затем удалите её участника etcd и её Node.
  - en: Removing the wrong etcd member can cause loss of quorum and data.
    ru: Удаление не того участника etcd может привести к потере кворума и данных.
  - en: kubeadm knows only the CoreDNS versions that were listed when it was built. The cluster runs a newer or custom version.
    ru: kubeadm знает только версии CoreDNS, известные на момент его сборки. В кластере работает более новая или нестандартная версия.
  - en: This kubeadm cannot migrate the Corefile from CoreDNS {object}
    ru: Этот kubeadm не может перенести Corefile с CoreDNS {object}
  - en: Compare the running CoreDNS image with the one that kubeadm installs.
    ru: Сравните работающий образ CoreDNS с тем, который устанавливает kubeadm.
  - en: Back up the CoreDNS Deployment and ConfigMap.
    ru: Сохраните копию Deployment и ConfigMap CoreDNS.
  - en: Run kubeadm again with --ignore-preflight-errors=CoreDNSUnsupportedPlugins,CoreDNSMigration.
    ru: Снова запустите kubeadm с --ignore-preflight-errors=CoreDNSUnsupportedPlugins,CoreDNSMigration.
  - en: kubeadm can replace the CoreDNS image and Corefile, which loses custom settings. Test DNS afterward.
    ru: kubeadm может заменить образ CoreDNS и Corefile, и собственные настройки будут потеряны. После этого проверьте DNS.
  - en: kubeadm rewrites the Corefile for the new CoreDNS version and stops at directives that it does not know. They can still be valid for CoreDNS.
    ru: kubeadm переписывает Corefile для новой версии CoreDNS и останавливается на незнакомых директивах. Для CoreDNS они при этом могут быть корректными.
  - en: The Corefile has plugins or options that kubeadm cannot migrate
    ru: В Corefile есть плагины или параметры, которые kubeadm не может перенести
  - en: Save the Corefile, and check that the new CoreDNS version supports its plugins.
    ru: Сохраните Corefile и убедитесь, что новая версия CoreDNS поддерживает его плагины.
  - en: If it does, run kubeadm again with --ignore-preflight-errors=CoreDNSUnsupportedPlugins.
    ru: Если поддерживает, снова запустите kubeadm с --ignore-preflight-errors=CoreDNSUnsupportedPlugins.
  - en: CoreDNS does not start with a directive that it no longer supports.
    ru: CoreDNS не запустится с директивой, которую он больше не поддерживает.
  - en: After the upgrade, these kubelets would be further behind the API server than kubeadm allows. Usually, they were skipped in earlier upgrades.
    ru: После обновления эти kubelet отстали бы от API-сервера сильнее, чем допускает kubeadm. Обычно их пропустили при прошлых обновлениях.
  - en: 'Some kubelets are too old for the target control plane version: {object}'
    ru: 'Некоторые kubelet слишком стары для целевой версии control plane: {object}'
  - en: Find the nodes with these versions.
    ru: Найдите узлы с этими версиями.
  - en: Drain those nodes and upgrade them to the current control plane version first.
    ru: Сначала освободите эти узлы (drain) и обновите их до текущей версии control plane.
  - en: Draining evicts the pods on the node. Do one node at a time.
    ru: При освобождении узла его поды вытесняются. Обрабатывайте узлы по одному.
  - en: kubeadm reads the address from an annotation on the mirror pod. The pod is absent on a worker, after a change of the node name, or when the kubelet cannot create mirror pods.
    ru: kubeadm читает адрес из аннотации зеркального пода. Пода нет на рабочем узле, после смены имени узла или когда kubelet не может создавать зеркальные поды.
  - en: kubeadm cannot get the API endpoint from a kube-apiserver pod for node {object}
    ru: kubeadm не может получить адрес API из пода kube-apiserver узла {object}
  - en: Check which nodes have a kube-apiserver pod.
    ru: Проверьте, на каких узлах есть под kube-apiserver.
  - en: On a worker, use kubeadm upgrade node instead of plan or apply. On a control plane node, check the annotation and the kubelet log.
    ru: На рабочем узле используйте kubeadm upgrade node вместо plan или apply. На узле control plane проверьте аннотацию и лог kubelet.
  - en: kubeadm join and kubeadm upgrade read the cluster configuration from it. kubeadm init stopped before it uploaded the ConfigMap, it was deleted, or kubeadm did not create this cluster.
    ru: kubeadm join и kubeadm upgrade читают из него конфигурацию кластера. kubeadm init остановился до его загрузки, ConfigMap удалили, либо кластер создан не через kubeadm.
  - en: The cluster has no kubeadm-config ConfigMap
    ru: В кластере нет ConfigMap kubeadm-config
  - en: Check which ConfigMaps exist. If kube-proxy and coredns are missing too, kubeadm init did not finish.
    ru: Проверьте, какие ConfigMap существуют. Если нет также kube-proxy и coredns, kubeadm init не завершился.
  - en: On a control plane node, upload the configuration that the cluster was created with.
    ru: На узле control plane загрузите конфигурацию, с которой был создан кластер.
  - en: Later joins and upgrades apply this file. Values that differ from the running cluster can break it.
    ru: Последующие присоединения и обновления применят этот файл. Значения, не совпадающие с работающим кластером, могут его сломать.
  - en: kubeadm init grants access to the group system:bootstrappers:kubeadm:default-node-token. The token is not in that group, or the Role or its binding is missing.
    ru: kubeadm init даёт доступ группе system:bootstrappers:kubeadm:default-node-token. Токен не входит в эту группу, либо нет Role или её привязки.
  - en: The join token is valid but is not allowed to read the kubeadm-config ConfigMap
    ru: Токен присоединения действителен, но ему не разрешено читать ConfigMap kubeadm-config
  - en: Check the groups of the token, the Role and its binding.
    ru: Проверьте группы токена, Role и её привязку.
  - en: If the group is missing, create a token with the default groups.
    ru: Если группы нет, создайте токен с группами по умолчанию.
  - en: Until the token expires, anyone who has it can join a node.
    ru: Пока токен не истёк, любой его обладатель может присоединить узел.
  - en: If the Role or binding is missing, upload the original configuration again; this recreates both.
    ru: 'Если нет Role или привязки, заново загрузите исходную конфигурацию: обе будут созданы снова.'
  - en: kubeadm splits the file at each --- line and needs both fields in every part. A part with only comments, such as a header before the first separator, also fails.
    ru: kubeadm делит файл по строкам --- и требует оба поля в каждой части. Часть из одних комментариев, например заголовок перед первым разделителем, тоже вызывает ошибку.
  - en: A YAML document in the kubeadm configuration has no kind or apiVersion
    ru: В одном из YAML-документов конфигурации kubeadm нет kind или apiVersion
  - en: Check that each part has both fields.
    ru: Убедитесь, что в каждой части есть оба поля.
  - en: Add the fields or remove the extra separator, then validate the file.
    ru: Добавьте поля или уберите лишний разделитель, затем проверьте файл.
  - en: kubeadm writes system files and controls the kubelet service. Skipping this check only moves the failure to a later step.
    ru: kubeadm изменяет системные файлы и управляет службой kubelet. Пропуск этой проверки лишь переносит ошибку на более поздний шаг.
  - en: kubeadm was started without root privileges
    ru: kubeadm запущен без прав root
  - en: Run the same command with sudo.
    ru: Выполните ту же команду через sudo.
  - en: kubeadm reads the file only to verify kernel options. It is often absent in LXC containers and with custom kernels, which does not mean that the kernel is unsuitable.
    ru: kubeadm читает этот файл только для проверки параметров ядра. Его часто нет в контейнерах LXC и с нестандартными ядрами, и это не значит, что ядро не подходит.
  - en: kubeadm cannot find the build configuration of the running kernel
    ru: kubeadm не может найти конфигурацию сборки работающего ядра
  - en: Look for the file.
    ru: Поищите файл.
  - en: Copy it to /boot from the host or the kernel package, or run kubeadm with --ignore-preflight-errors=SystemVerification.
    ru: Скопируйте его в /boot с хоста или из пакета ядра либо запустите kubeadm с --ignore-preflight-errors=SystemVerification.
  - en: The flag also skips the checks of the kernel version and cgroups.
    ru: Флаг также отключает проверки версии ядра и cgroups.
  - en: kubeadm checks the version of an external etcd but does not upgrade it.
    ru: kubeadm проверяет версию внешнего etcd, но не обновляет его.
  - en: The external etcd {object} is older than this kubeadm supports
    ru: Внешний etcd {object} старше версии, которую поддерживает этот kubeadm
  - en: Check the version of each member.
    ru: Проверьте версию каждого участника.
  - en: Take an etcd snapshot.
    ru: Сделайте снимок etcd.
  - en: Upgrade etcd to the version in the error, one minor version and one member at a time.
    ru: 'Обновите etcd до версии из ошибки: по одной минорной версии и по одному участнику.'
  - en: Each member restarts. A rollback can require the snapshot, which loses later changes.
    ru: Каждый участник перезапускается. Для отката может понадобиться снимок, и более поздние изменения будут потеряны.
  - en: kubeadm reuses the certificates that it finds. Usually, the whole pki directory was copied from another node, although only the CAs and the service account keys are shared.
    ru: kubeadm использует найденные сертификаты повторно. Обычно с другого узла скопировали весь каталог pki, хотя общими должны быть только CA и ключи сервисных аккаунтов.
  - en: The joining node already has a certificate {object} that was issued for other names
    ru: На присоединяемом узле уже есть сертификат {object}, выпущенный для других имён
  - en: List the certificates on the joining node.
    ru: Выведите список сертификатов на присоединяемом узле.
  - en: Back up the directory. Keep ca.*, sa.*, front-proxy-ca.* and etcd/ca.*, move the other files away, and join again. With external etcd, also keep apiserver-etcd-client.*.
    ru: Сохраните копию каталога. Оставьте ca.*, sa.*, front-proxy-ca.* и etcd/ca.*, уберите остальные файлы и повторите присоединение. С внешним etcd оставьте также apiserver-etcd-client.*.
  - en: Do this only on the joining node. A running control plane needs these files.
    ru: Делайте это только на присоединяемом узле. Работающему control plane эти файлы нужны.
  - en: The node needs the hash to verify the cluster CA. The flag is on the second line of the printed join command and is easily lost when copying.
    ru: Хеш нужен узлу для проверки CA кластера. Флаг стоит во второй строке выведенной команды join и легко теряется при копировании.
  - en: kubeadm join has a token but no --discovery-token-ca-cert-hash
    ru: У kubeadm join есть токен, но нет --discovery-token-ca-cert-hash
  - en: On a control plane node, print a complete join command, and run it on the new node.
    ru: На узле control plane выведите полную команду join и выполните её на новом узле.
  - en: The default directory is under /usr, which Flatcar and Fedora CoreOS mount read-only by design. On such systems, this is not a disk failure.
    ru: Каталог по умолчанию находится в /usr, который Flatcar и Fedora CoreOS намеренно монтируют только для чтения. В таких системах это не сбой диска.
  - en: The FlexVolume directory cannot be created because /usr is read-only
    ru: Каталог FlexVolume нельзя создать, потому что /usr доступен только для чтения
  - en: Check whether only /usr is read-only.
    ru: Проверьте, только ли /usr доступен лишь для чтения.
  - en: Set volumePluginDir for the kubelet and --flex-volume-plugin-dir for kube-controller-manager to a writable directory.
    ru: Укажите доступный для записи каталог в volumePluginDir для kubelet и в --flex-volume-plugin-dir для kube-controller-manager.
  - en: Both components restart. Existing FlexVolume drivers must move to the new directory.
    ru: Оба компонента перезапустятся. Имеющиеся драйверы FlexVolume нужно перенести в новый каталог.
  - en: With an external cloud provider, the cloud controller manager sets the node addresses. Until then, kube-proxy cannot learn its own address and can fall back to 127.0.0.1.
    ru: С внешним облачным провайдером адреса узла задаёт cloud controller manager. До этого kube-proxy не может узнать свой адрес и может использовать 127.0.0.1.
  - en: kube-proxy started before its Node had an IP address
    ru: kube-proxy запустился раньше, чем у его Node появился IP-адрес
  - en: Check the node addresses and the cloud controller manager.
    ru: Проверьте адреса узлов и cloud controller manager.
  - en: When the node has an address, restart its kube-proxy pod.
    ru: Когда у узла появится адрес, перезапустите его под kube-proxy.
  - en: Service rules on the node are not updated until the pod is back.
    ru: Пока под не запустится, правила Service на узле не обновляются.
  - en: The runtime works with this Kubernetes version; upgrade it before the release in the warning
    ru: Среда выполнения работает с этой версией Kubernetes; обновите её до выхода на выпуск из предупреждения
  - en: 'kubeadm-flags.env is empty or lacks the variable KUBELET_KUBEADM_ARGS'
    ru: 'Файл kubeadm-flags.env пуст, или в нем нет переменной KUBELET_KUBEADM_ARGS'
  - en: 'kubeadm rewrites the kubelet flags in this file during an upgrade, and expects the one line that it wrote there.'
    ru: 'При обновлении kubeadm переписывает флаги kubelet в этом файле и ожидает найти ту единственную строку, которую сам записал.'
  - en: 'Compare the file with that of another node.'
    ru: 'Сравните файл с файлом на другом узле.'
  - en: 'Back up the file, restore its line KUBELET_KUBEADM_ARGS="...", and run kubeadm again.'
    ru: 'Сохраните копию файла, восстановите в нем строку KUBELET_KUBEADM_ARGS="..." и снова запустите kubeadm.'
  - en: 'Do not copy flags that belong to one node, such as --node-ip.'
    ru: 'Не копируйте флаги, относящиеся к одному узлу, например --node-ip.'
  - en: At each start, the kubelet looks for every container runtime, also for those that are not installed
    ru: При каждом запуске kubelet ищет все runtime контейнеров, в том числе неустановленные
  - en: The addresses of the nodes are listed
    ru: Перечислены адреса узлов
  - en: "The client of kubectl exec or port-forward disconnected"
    ru: "Клиент kubectl exec или port-forward отключился"
  - en: 'whether swap is still on. If it is, run swapoff -a and remove it from /etc/fstab'
    ru: 'включён ли swap до сих пор. Если да, выполните swapoff -a и удалите его из /etc/fstab'
  - en: 'Make {path.kubelet-program} executable for its owner.'
    ru: 'Разрешить владельцу выполнять {path.kubelet-program}.'
  - en: 'The node stays on cgroup v1, which a future Kubernetes release will not support; migrate it to cgroup v2.'
    ru: 'Узел остаётся на cgroup v1, поддержку которой уберут в одном из будущих выпусков Kubernetes; переведите его на cgroup v2.'
  - en: 'The kubelet restarts; containers keep running. If the kubelet-config ConfigMap has the earlier value, change it there too before the next upgrade.'
    ru: 'kubelet перезапустится; контейнеры продолжат работать. Если прежнее значение есть и в ConfigMap kubelet-config, измените его там до следующего обновления.'
  - en: 'Set {object.name} to {option.value}.'
    ru: 'Задать для {object.name} значение {option.value}.'
