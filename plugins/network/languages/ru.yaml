language: ru
texts:
  - en: 'on which interface the packets stop while you repeat the failed request from the pod'
    ru: 'на каком интерфейсе теряются пакеты, когда вы повторяете неудачный запрос из пода'
  - en: 'the failed pod-to-pod pings succeed, except to nodes that need a fix too'
    ru: 'неудавшиеся ping между подами проходят, кроме узлов, которым тоже нужно исправление'
  - en: 'Correct the neighbor and FDB entries for the other nodes'
    ru: 'Исправить записи neighbor и FDB для других узлов'
  - en: 'Not persistent: the CNI agent can overwrite the entries. If the fault returns, restart the agent on both nodes.'
    ru: 'Изменение временное: агент CNI может перезаписать записи. Если сбой повторится, перезапустите агент на обоих узлах.'
  - en: 'Back up the entries, and replace them with the addresses that the other nodes have now.'
    ru: 'Сохраните записи и замените их текущими адресами других узлов.'
  - en: 'Set rp_filter to loose mode on {connectivity.receiving-tunnel}'
    ru: 'Перевести rp_filter на {connectivity.receiving-tunnel} в нестрогий режим'
  - en: 'Set rp_filter to 2 on the tunnel only.'
    ru: 'Задайте rp_filter = 2 только для туннеля.'
  - en: 'Packets from the tunnel are accepted with any routable source address.'
    ru: 'Пакеты из туннеля будут приниматься с любым маршрутизируемым адресом источника.'
  - en: 'Enable forwarding on {connectivity.links-not-forwarding}'
    ru: 'Включить пересылку на {connectivity.links-not-forwarding}'
  - en: 'Not persistent: also change the sysctl file or the network manager that set the current value.'
    ru: 'Изменение временное: исправьте также файл sysctl или настройки менеджера сети, задавшие текущее значение.'
  - en: 'Back up the current values and enable IPv4 forwarding on these interfaces.'
    ru: 'Сохраните текущие значения и включите пересылку IPv4 на этих интерфейсах.'
  - en: 'Remove the routes that discard traffic to pods on other nodes'
    ru: 'Удалить маршруты, отбрасывающие трафик к подам на других узлах'
  - en: 'Make sure that nobody added the routes to isolate these pods. They return if a network configuration or a routing daemon sets them.'
    ru: 'Убедитесь, что маршруты не добавлены для изоляции этих подов. Они появятся снова, если их задаёт конфигурация сети или демон маршрутизации.'
  - en: 'Back up and remove the blackhole, unreachable or prohibit routes for {connectivity.discarded-ranges}.'
    ru: 'Сохраните и удалите маршруты blackhole, unreachable или prohibit для {connectivity.discarded-ranges}.'
  - en: 'A rule on the node blocks port 10250, and a connection to its kubelet fails.'
    ru: 'Правило на узле блокирует порт 10250, и подключиться к его kubelet не удаётся.'
  - en: 'A port is closed or already in use'
    ru: 'Порт закрыт или уже занят'
  - en: 'which process holds the port, and whether it listens only on 127.0.0.1'
    ru: 'какой процесс занимает порт и слушает ли он только 127.0.0.1'
  - en: 'A netfilter tool lacks privileges'
    ru: 'Утилите netfilter не хватает прав'
  - en: 'whether the pod MTU plus encapsulation fits the path between the nodes'
    ru: 'помещается ли MTU подов вместе с инкапсуляцией в путь между узлами'
  - en: 'The pasted text is about a LoadBalancer Service'
    ru: 'Вставленный текст относится к Service типа LoadBalancer'
  - en: 'whether a load balancer controller is installed, has an address pool, and can announce from a node'
    ru: 'установлен ли контроллер балансировщика, есть ли у него пул адресов и узел для анонса'
  - en: 'Upgrade the component that logs the error, usually the CNI plugin, to a release with a newer ipset.'
    ru: 'Обновите компонент, который пишет ошибку (обычно CNI-плагин), до выпуска с более новым ipset.'
  - en: 'ipset is too old for a set that a newer ipset created'
    ru: 'ipset слишком стар для набора, созданного более новой версией'
  - en: 'On a host, use sudo. In a pod, run as root with privileged: true, or with NET_ADMIN and NET_RAW.'
    ru: 'На хосте используйте sudo. В поде нужен root с privileged: true либо с NET_ADMIN и NET_RAW.'
  - en: 'Permission denied for netfilter: the process is not root or lacks NET_ADMIN'
    ru: 'Нет доступа к netfilter: процесс запущен не от root или без NET_ADMIN'
  - en: Ports allowed
    ru: Порты открыты
  - en: Ports blocked
    ru: Порты закрыты
  - en: API unreachable
    ru: API недоступен
  - en: Workstation OS blocks kubectl from accessing the local network
    ru: ОС рабочей станции запрещает kubectl доступ к локальной сети
  - en: >-
      macOS 15 and later require a per-app Local Network permission. A terminal without it, and anything started from
      that terminal, gets "no route to host". The built-in curl and ping are exempt; the cluster is reachable and
      healthy.
    ru: >-
      В macOS 15 и новее каждому приложению нужно разрешение на доступ к локальной сети. Терминал без него и всё, что в
      нём запущено, получают "no route to host". На встроенные curl и ping это не распространяется; кластер доступен и
      исправен.
  - en: kubectl on the workstation fails with "no route to host". The cluster is unaffected.
    ru: kubectl на рабочей станции выдаёт "no route to host". Кластер не затронут.
  - en: On macOS, kubectl reports "no route to host" while the built-in curl gets a response from the same API server.
    ru: В macOS kubectl выдаёт "no route to host", а встроенный curl получает ответ от того же API-сервера.
  - en: Loads kernel modules; nothing restarts.
    ru: Загружаются модули ядра; ничего не перезапускается.
  - en: Node traffic may be interrupted.
    ru: Возможен перерыв в сетевом трафике узла.
  - en: Takes effect when the component reloads its configuration.
    ru: Вступит в силу, когда компонент перечитает конфигурацию.
  - en: Compare the output of /usr/bin/curl and kubectl.
    ru: Сравните вывод /usr/bin/curl и kubectl.
  - en: >-
      Allow access for your terminal app in System Settings > Privacy & Security > Local Network, then restart the
      terminal.
    ru: Разрешите доступ терминалу в System Settings > Privacy & Security > Local Network и перезапустите терминал.
  - en: Anything started from that terminal can access the local network.
    ru: Всё, что запущено из этого терминала, получит доступ к локальной сети.
  - en: curl gets a response from the API server
    ru: curl получает ответ от API-сервера
  - en: The workstation runs macOS
    ru: На рабочей станции macOS
  - en: Firewall blocks API server access to kubelet port 10250
    ru: Файрвол блокирует доступ API-сервера к порту kubelet 10250
  - en: 'A firewall rule on {node} blocks connections to kubelet port 10250'
    ru: 'Правило файрвола на {node} блокирует подключения к порту kubelet 10250'
  - en: >-
      The kubelet still reports to the API server, so the node is Ready. But the API server and metrics-server connect
      to port 10250 on the node, so logs, exec, port-forward and metrics hang or fail.
    ru: >-
      kubelet по-прежнему отправляет статус API-серверу, поэтому узел в Ready. Но API-сервер и metrics-server
      подключаются к порту 10250 узла, поэтому logs, exec, port-forward и метрики зависают или не работают.
  - en: The node stays Ready, but kubectl logs, exec, port-forward and metrics hang or fail for its pods.
    ru: >-
      Узел остаётся Ready, но kubectl logs, exec, port-forward и сбор метрик для его подов зависают или завершаются
      ошибкой.
  - en: Test port 10250 from a control plane node.
    ru: Проверьте порт 10250 с узла control plane.
  - en: Check the blocking rule, its counters and the active firewall service.
    ru: Проверьте блокирующее правило, его счётчики и активную службу файрвола.
  - en: Verify that kubectl logs works.
    ru: Убедитесь, что kubectl logs работает.
  - en: Control plane to kubelet connectivity
    ru: Доступность kubelet с control plane
  - en: 'Node {subject} is Ready, but its kubelet is unreachable from this node: kubectl logs and exec time out'
    ru: >-
      Узел {subject} в состоянии Ready, но его kubelet недоступен с этого узла: kubectl logs и exec завершаются по
      таймауту
  - en: The kubelet responds on all Ready nodes
    ru: kubelet отвечает на всех узлах в состоянии Ready
  - en: No kubelets were probed from this node
    ru: Доступность kubelet с этого узла не проверялась
  - en: 'curl exit code for a request to the kubelet on a Ready node (28: timeout)'
    ru: 'код завершения curl при запросе к kubelet на узле в состоянии Ready (28: таймаут)'
  - en: kubelet port 10250 is unreachable
    ru: Порт kubelet 10250 недоступен
  - en: The API server cannot connect to a kubelet
    ru: API-сервер не может подключиться к kubelet
  - en: Firewall blocks a required cluster port
    ru: Файрвол блокирует необходимый порт кластера
  - en: 'A firewall rule on {node} blocks connections to a cluster port'
    ru: 'Правило файрвола на {node} блокирует подключения к порту кластера'
  - en: >-
      The process is healthy and listening, but packets are dropped or rejected before they reach it. Drops appear as
      timeouts, rejects as "connection refused" or "no route to host".
    ru: >-
      Процесс исправен и слушает порт, но пакеты до него не доходят. При DROP клиент получает таймаут, при REJECT — "connection refused" или "no route
      to host".
  - en: >-
      A process listens on port 6443, 2379, 2380 or 10250, a firewall rule blocks that port, and a test connection to it
      fails.
    ru: >-
      Процесс слушает порт 6443, 2379, 2380 или 10250, правило файрвола блокирует этот порт, и тестовое соединение не
      проходит.
  - en: Test port 6443 from another node.
    ru: Проверьте порт 6443 с другого узла.
  - en: API server port 6443
    ru: Порт API-сервера 6443
  - en: kube-apiserver is listening on 6443
    ru: kube-apiserver слушает порт 6443
  - en: Port 6443 is in use by {network.port-owner}
    ru: Порт 6443 занят процессом {network.port-owner}
  - en: No process was found listening on port 6443
    ru: Не найден процесс, который слушает порт 6443
  - en: Firewall rules for cluster ports
    ru: Правила файрвола для портов кластера
  - en: 'A process is listening on the port, but a firewall rule blocks it: {firewall.blocks}'
    ru: 'Процесс слушает порт, но подключения блокирует правило файрвола: {firewall.blocks}'
  - en: 'A firewall rule blocks port {subject}: {firewall.blocks}'
    ru: 'Правило файрвола блокирует порт {subject}: {firewall.blocks}'
  - en: No firewall rule blocks the cluster ports
    ru: Файрвол не блокирует порты кластера
  - en: API server connections fail with "no route to host"
    ru: Ошибка "no route to host" при подключении к API-серверу
  - en: 'Node join fails: cannot fetch cluster-info'
    ru: 'Узел не присоединяется: не удаётся получить cluster-info'
  - en: kubeadm warns that firewalld is active
    ru: kubeadm предупреждает, что firewalld активен
  - en: 'Node join fails: the API server does not respond'
    ru: 'Узел не присоединяется: API-сервер не отвечает'
  - en: etcd ports are unreachable
    ru: Порты etcd недоступны
  - en: A cluster port is unreachable from outside
    ru: Порт кластера недоступен извне
  - en: Firewall drops loopback traffic
    ru: Файрвол отбрасывает loopback-трафик
  - en: 'Connections to 127.0.0.1 time out on {node}: no firewall rule allows loopback traffic'
    ru: 'Таймаут подключений к 127.0.0.1 на {node}: в файрволе нет правила, разрешающего loopback-трафик'
  - en: >-
      Node components communicate over 127.0.0.1, using ports that are not in the Kubernetes list of required ports. If nothing listens on a loopback
      port, the connection is refused immediately, so a timeout points to the firewall.
    ru: >-
      Компоненты узла обращаются друг к другу через 127.0.0.1 по портам, которых нет в списке обязательных для Kubernetes. Если loopback-порт никто не
      слушает, соединение отклоняется сразу, поэтому таймаут указывает на файрвол.
  - en: Connections between components over 127.0.0.1 time out, including local health checks.
    ru: Соединения между компонентами через 127.0.0.1, включая локальные проверки состояния, завершаются по таймауту.
  - en: >-
      The connection to the kubelet health endpoint on 127.0.0.1 times out, and the firewall has a catch-all DROP rule
      or policy.
    ru: >-
      Подключение к healthz kubelet на 127.0.0.1 завершается по таймауту, а в файрволе есть правило или политика DROP для всего неразрешённого
      трафика.
  - en: Check the DROP rule and its counter.
    ru: Проверьте правило DROP и его счётчик.
  - en: >-
      Allow loopback (lo) traffic at the top of the INPUT chain, and persist this in the tool that manages the rules. To
      roll back: delete the rule with iptables -D.
    ru: >-
      Разрешите трафик интерфейса lo в начале цепочки INPUT и сохраните изменение в программе, управляющей правилами.
      Для отката: удалите правило командой iptables -D.
  - en: Catch-all DROP rule
    ru: Правило DROP для всего неразрешённого трафика
  - en: Firewall drops forwarded DNS queries (port 53)
    ru: Файрвол отбрасывает транзитные DNS-запросы (порт 53)
  - en: 'Queries from pods to CoreDNS go through the node''s forward chain. A rule in that chain blocks port 53, and its counter shows dropped packets.'
    ru: 'Запросы подов к CoreDNS проходят через цепочку forward узла. Правило в ней блокирует порт 53, и его счётчик показывает отброшенные пакеты.'
  - en: DNS lookups from pods time out when they are forwarded through this node.
    ru: DNS-запросы подов, проходящие через этот узел, завершаются по таймауту.
  - en: A rule in the forward chain drops traffic to port 53, and its packet counter is above zero.
    ru: Правило в цепочке forward отбрасывает трафик на порт 53, и его счётчик пакетов больше нуля.
  - en: Before the drop rule, add a rule that allows traffic to the pod CIDR on port 53.
    ru: Перед блокирующим правилом добавьте правило, разрешающее трафик в CIDR подов на порт 53.
  - en: Firewall rules for pod DNS
    ru: Правила файрвола для DNS подов
  - en: 'DNS queries are dropped: {firewall.dns-drop}'
    ru: 'DNS-запросы отбрасываются: {firewall.dns-drop}'
  - en: No firewall rule has dropped DNS queries
    ru: Файрвол не отбрасывал DNS-запросы
  - en: FORWARD chain drops pod traffic
    ru: Цепочка FORWARD отбрасывает трафик подов
  - en: 'Forwarded packets are dropped on {node}, and no rule allows pod traffic'
    ru: 'Транзитные пакеты на {node} отбрасываются, и нет правила, разрешающего трафик подов'
  - en: >-
      Docker 1.13 and later, ufw and firewalld set FORWARD to DROP. Same-node pod traffic still works, but cross-node
      and Service traffic fails even though ip_forward is 1.
    ru: >-
      Docker 1.13 и новее, ufw и firewalld задают для FORWARD политику DROP. Трафик подов внутри узла проходит, а между
      узлами и к Service — нет, хотя ip_forward равен 1.
  - en: Pods cannot reach Services or pods on other nodes, and DNS lookups time out. Nodes stay Ready.
    ru: Подам недоступны Service и поды на других узлах, DNS-запросы завершаются по таймауту. Узлы остаются Ready.
  - en: >-
      ip_forward is 1, but the FORWARD chain drops packets with no exception for pods. In addition, logs show recent
      Service or DNS failures, or the node uses a basic CNI plugin such as bridge, ptp or flannel.
    ru: >-
      ip_forward равен 1, но цепочка FORWARD отбрасывает пакеты без исключения для подов. При этом в логах есть свежие
      ошибки Service или DNS либо на узле простой плагин CNI, например bridge, ptp или flannel.
  - en: Check the FORWARD policy, its counters and the pod CIDR.
    ru: Проверьте политику FORWARD, её счётчики и CIDR подов.
  - en: 'Persist the rules in the tool that sets the FORWARD policy: ufw, firewalld or Docker (which sets DROP at startup).'
    ru: 'Сохраните правила в настройках программы, которая задаёт политику FORWARD: ufw, firewalld или Docker (он задаёт DROP при запуске).'
  - en: 'Allows all traffic from pods. To roll back: use "ufw route delete" or "firewall-cmd --remove-source"'
    ru: 'Разрешает весь трафик от подов. Для отката: используйте "ufw route delete" или "firewall-cmd --remove-source"'
  - en: The CNI plugin has its own forwarding chain
    ru: У плагина CNI есть своя цепочка правил для транзитного трафика
  - en: Forwarded packets are dropped by default
    ru: Транзитные пакеты по умолчанию отбрасываются
  - en: Packet forwarding was allowed manually
    ru: Пересылка пакетов разрешена вручную
  - en: A firewall rule allows packet forwarding for an IP range
    ru: Правило файрвола разрешает пересылку пакетов для диапазона IP-адресов
  - en: Forwarded packets are rejected
    ru: Транзитные пакеты отклоняются
  - en: Host firewall rejects pod traffic to the API server
    ru: Файрвол узла отклоняет трафик подов к API-серверу
  - en: The firewall on {node} rejects packets from pods to the API server (Service IP, port 443)
    ru: Файрвол на {node} отклоняет пакеты подов к API-серверу (IP-адрес Service, порт 443)
  - en: >-
      Pod connections to 10.96.0.1:443 are forwarded to port 6443 on a node. The firewalld zone does not include the pod
      CIDR and returns icmp-host-prohibited, which clients report as "no route to host" even though a route exists.
    ru: >-
      Соединения подов с 10.96.0.1:443 направляются на порт 6443 узла. Зона firewalld не включает CIDR подов и
      возвращает icmp-host-prohibited; клиенты показывают это как "no route to host", хотя маршрут есть.
  - en: Pods that use the Kubernetes API, such as CoreDNS, get "no route to host" and stay unready or crash.
    ru: >-
      Поды, использующие API Kubernetes, например CoreDNS, получают "no route to host" и не переходят в Ready или
      падают.
  - en: firewalld is active, and logs from the last 30 minutes show "no route to host" for a Service IP.
    ru: firewalld активен, а в логах за последние 30 минут есть "no route to host" для IP-адреса Service.
  - en: Check whether the REJECT rule counter is increasing.
    ru: Проверьте, растёт ли счётчик правила REJECT.
  - en: Add the pod and Service CIDRs to the firewalld trusted zone.
    ru: Добавьте CIDR подов и Service в зону trusted в firewalld.
  - en: 'Use your cluster''s CIDRs in the command. All traffic from pods will be allowed'
    ru: Подставьте в команду CIDR своего кластера. Будет разрешён весь трафик от подов
  - en: Restart the failed pods, such as CoreDNS.
    ru: Перезапустите сбойные поды, например CoreDNS.
  - en: A catch-all rule rejects unmatched traffic
    ru: 'Файрвол отклоняет весь трафик, который не разрешён явно'
  - en: /etc/hosts is missing
    ru: Отсутствует /etc/hosts
  - en: '/etc/hosts is missing on {node}: localhost does not resolve, and pod sandbox creation fails'
    ru: 'На {node} нет /etc/hosts: имя localhost не разрешается, не удаётся создать sandbox для подов'
  - en: The runtime copies the node's /etc/hosts into every sandbox and fails if it is missing.
    ru: Runtime копирует /etc/hosts узла в каждый sandbox и выдаёт ошибку, если файла нет.
  - en: Sandbox creation fails, so new pods on the node stay in ContainerCreating. localhost does not resolve.
    ru: 'Не удаётся создать sandbox, и новые поды на узле остаются в ContainerCreating. Имя localhost не разрешается.'
  - en: /etc/hosts does not exist on the node.
    ru: На узле нет файла /etc/hosts.
  - en: Restore /etc/hosts from a backup if there is one, or recreate it.
    ru: Восстановите /etc/hosts из резервной копии, а если её нет, создайте заново.
  - en: In-cluster requests go through an HTTP proxy (NO_PROXY)
    ru: Внутрикластерные запросы идут через HTTP-прокси (NO_PROXY)
  - en: Processes on {node} use the proxy {network.proxy} even for in-cluster requests
    ru: Процессы на {node} используют прокси {network.proxy} даже для внутрикластерных запросов
  - en: >-
      Processes with HTTPS_PROXY set (the runtime, the kubelet, static pods generated while it was set) send all
      requests to the proxy unless NO_PROXY lists the nodes, pod and Service CIDRs, .svc and .cluster.local. The proxy
      then returns 403, 503 or 504.
    ru: >-
      Процессы с HTTPS_PROXY (runtime, kubelet, статические поды, созданные при заданной переменной) отправляют все
      запросы в прокси, если в NO_PROXY нет узлов, CIDR подов и Service, .svc и .cluster.local. Прокси возвращает 403,
      503 или 504.
  - en: >-
      Requests to the API server, kubelets or webhooks fail with proxy errors such as 403, 503 or 504. Nodes may fail to
      join or go NotReady.
    ru: >-
      Запросы к API-серверу, kubelet или вебхукам завершаются ошибками прокси, например 403, 503 или 504. Узлы могут не
      присоединяться или переходить в NotReady.
  - en: >-
      A proxy is configured on the node, and logs from the last 10 minutes show proxy responses or proxy connection
      errors for cluster requests.
    ru: >-
      На узле настроен прокси, а в логах за последние 10 минут есть ответы прокси или ошибки подключения к нему при
      запросах к кластеру.
  - en: 'Find proxy variables in the systemd units, /etc/environment and the static pod manifests.'
    ru: 'Найдите переменные прокси в юнитах systemd, /etc/environment и манифестах статических подов.'
  - en: >-
      Add the cluster addresses to NO_PROXY in the unit drop-ins and manifests, or remove the proxy from the manifests.
    ru: Добавьте адреса кластера в NO_PROXY в drop-in-файлах systemd и манифестах либо уберите прокси из манифестов.
  - en: 'Example: NO_PROXY=127.0.0.1,localhost,<node addresses>,10.96.0.0/12,10.244.0.0/16,.svc,.cluster.local'
    ru: 'Пример: NO_PROXY=127.0.0.1,localhost,<адреса узлов>,10.96.0.0/12,10.244.0.0/16,.svc,.cluster.local'
  - en: Reload systemd, then restart containerd and the kubelet.
    ru: Перечитайте конфигурацию systemd и перезапустите containerd и kubelet.
  - en: Containers keep running
    ru: Контейнеры продолжат работать
  - en: kubelet proxy settings
    ru: Настройки прокси для kubelet
  - en: 'The kubelet unit sets a proxy without NO_PROXY: API server requests go through the proxy'
    ru: 'В юните kubelet задан прокси без NO_PROXY: запросы к API-серверу идут через прокси'
  - en: The kubelet's NO_PROXY does not include {network.proxy-uncovered}
    ru: 'В переменной NO_PROXY у kubelet нет {network.proxy-uncovered}'
  - en: Cluster traffic bypasses the proxy, or no proxy is set
    ru: Прокси не задан или не используется для трафика кластера
  - en: No data on kubelet proxy settings
    ru: Нет данных о настройках прокси для kubelet
  - en: Control plane proxy settings
    ru: Настройки прокси для control plane
  - en: 'The {subject} manifest sets a proxy without NO_PROXY: webhook and API calls go through the proxy'
    ru: 'В манифесте {subject} задан прокси без NO_PROXY: вызовы вебхуков и API идут через прокси'
  - en: No data on control plane proxy settings
    ru: Нет данных о настройках прокси для control plane
  - en: Cluster CIDRs in NO_PROXY
    ru: CIDR кластера в NO_PROXY
  - en: 'Control plane NO_PROXY does not include the Service CIDR: webhook calls go through the proxy'
    ru: 'У компонентов control plane в NO_PROXY не указан CIDR для Service: вызовы вебхуков идут через прокси'
  - en: 'Control plane NO_PROXY does not include the pod CIDR: API server requests to pods go through the proxy'
    ru: 'У компонентов control plane в NO_PROXY не указан CIDR подов: запросы API-сервера к подам идут через прокси'
  - en: NO_PROXY does not include this node's IP address
    ru: В NO_PROXY нет IP-адреса этого узла
  - en: No data on whether NO_PROXY includes the cluster CIDRs
    ru: Нет данных о том, указаны ли CIDR кластера в NO_PROXY
  - en: Shell proxy settings
    ru: Настройки прокси в командной оболочке
  - en: '{subject} sets a proxy without NO_PROXY: kubeadm and kubectl on this node use the proxy'
    ru: 'В {subject} задан прокси без NO_PROXY: kubeadm и kubectl на этом узле работают через прокси'
  - en: No data on shell proxy settings
    ru: Нет данных о настройках прокси в командной оболочке
  - en: The pasted text mentions NO_PROXY
    ru: Во вставленном тексте упоминается NO_PROXY
  - en: A proxy responds instead of the cluster
    ru: Вместо кластера отвечает прокси
  - en: A connection to the cluster goes through a proxy
    ru: Подключение к кластеру идёт через прокси
  - en: A proxy is configured
    ru: Настроен прокси
  - en: kubeadm warns about a proxy
    ru: kubeadm предупреждает о прокси
  - en: 'iptables backend mismatch: rules in both legacy and nf_tables'
    ru: 'Несовпадение бэкендов iptables: правила и в legacy, и в nf_tables'
  - en: '{node} has Kubernetes rules in both the legacy and nf_tables backends'
    ru: 'Правила Kubernetes на {node} есть в обоих бэкендах: legacy и nf_tables'
  - en: >-
      Since 1.8, iptables has two backends that cannot see each other's rules. The kernel applies both: one may drop
      what the other accepts, and stale Service rules in one override those in the other.
    ru: >-
      С версии 1.8 у iptables два бэкенда, которые не видят правил друг друга. Ядро применяет оба: один может отбросить
      то, что разрешил другой, а устаревшие правила Service в одном перекрывают правила в другом.
  - en: Pod and Service traffic on the node may be dropped or sent to stale endpoints.
    ru: Трафик подов и Service на узле может отбрасываться или уходить на устаревшие эндпоинты.
  - en: Both iptables-legacy-save and iptables-nft-save list Kubernetes rules.
    ru: Правила Kubernetes есть в выводе и iptables-legacy-save, и iptables-nft-save.
  - en: Compare the legacy and nf_tables rule sets.
    ru: Сравните наборы правил legacy и nf_tables.
  - en: Switch the node to the iptables backend that kube-proxy and the CNI plugin use.
    ru: Переключите узел на бэкенд iptables, который используют kube-proxy и плагин CNI.
  - en: Drain and reboot the node to clear the rules in the unused iptables backend.
    ru: 'Выполните drain и перезагрузите узел, чтобы очистить правила неиспользуемого бэкенда iptables.'
  - en: The node is down for a few minutes
    ru: Узел будет недоступен несколько минут
  - en: iptables backend
    ru: Бэкенд iptables
  - en: Kubernetes rules exist in both legacy and nf_tables
    ru: Правила Kubernetes есть и в legacy, и в nf_tables
  - en: All Kubernetes rules are in one iptables backend
    ru: Все правила Kubernetes находятся в одном бэкенде iptables
  - en: The pasted text mentions an iptables backend
    ru: Во вставленном тексте упоминается бэкенд iptables
  - en: iptables 1.8.0 to 1.8.3 uses nf_tables, which older kube-proxy and CNI plugin releases do not support
    ru: iptables 1.8.0–1.8.3 использует nf_tables, а старые версии kube-proxy и плагинов CNI его не поддерживают
  - en: The pasted text mentions the iptables legacy backend
    ru: Во вставленном тексте упоминается legacy-бэкенд iptables
  - en: iptables uses the legacy backend
    ru: iptables использует бэкенд legacy
  - en: The pasted text mentions the iptables nf_tables backend
    ru: Во вставленном тексте упоминается iptables с бэкендом nf_tables
  - en: The iptables nf_tables backend rejects a rule
    ru: Бэкенд iptables nf_tables не принимает правило
  - en: iptables uses the nf_tables backend
    ru: iptables использует бэкенд nf_tables
  - en: Worker's local load balancer points to the wrong API server address
    ru: В локальном балансировщике рабочего узла неверный адрес API-сервера
  - en: The load balancer on {node} forwards to {network.upstream-address}, where no API server responds
    ru: Балансировщик на {node} направляет запросы на {network.upstream-address}, где API-сервер не отвечает
  - en: >-
      With Kubespray, the kubelet and kube-proxy on a worker connect to localhost:6443, where a static pod proxies to
      the control plane nodes listed in its configuration. The list is written once and goes stale when a control plane
      node is replaced or moved, although the API server is healthy.
    ru: >-
      В Kubespray kubelet и kube-proxy рабочего узла подключаются к localhost:6443, откуда статический под проксирует
      запросы на узлы control plane из своей конфигурации. Список создаётся один раз и устаревает при замене или
      переносе узла control plane, хотя API-сервер исправен.
  - en: The kubelet and kube-proxy on the worker cannot reach the API server, and the node goes NotReady.
    ru: kubelet и kube-proxy на рабочем узле не могут подключиться к API-серверу, и узел переходит в NotReady.
  - en: >-
      No upstream of the local load balancer responds, while a healthy API server on another node advertises a different
      address.
    ru: >-
      Ни один upstream локального балансировщика не отвечает, а исправный API-сервер на другом узле анонсирует другой
      адрес.
  - en: Set the control plane addresses in the "server" lines of the load balancer configuration.
    ru: В конфигурации балансировщика укажите адреса control plane в строках "server".
  - en: Stop the nginx-proxy or haproxy container; the kubelet restarts it.
    ru: Остановите контейнер nginx-proxy или haproxy; kubelet запустит его снова.
  - en: Local API load balancer
    ru: Локальный балансировщик API
  - en: Upstream {subject} responds
    ru: Upstream {subject} отвечает
  - en: The load balancer forwards to {network.upstream-address}, but the API server is at another address
    ru: Балансировщик направляет запросы на {network.upstream-address}, но у API-сервера другой адрес
  - en: No local load balancer, or no responding API server found
    ru: Локального балансировщика нет или не найден отвечающий API-сервер
  - en: Local load balancer upstreams
    ru: Upstream-серверы локального балансировщика
  - en: The load balancer restarts; containers keep running.
    ru: Балансировщик перезапустится; контейнеры продолжат работать.
  - en: Restart the load balancer.
    ru: Перезапустите балансировщик.
  - en: the API server responds through the load balancer
    ru: API-сервер отвечает через балансировщик
  - en: localhost resolves to the wrong address
    ru: localhost разрешается в неверный адрес
  - en: localhost does not resolve to the loopback address on {node}
    ru: localhost на {node} не разрешается в loopback-адрес
  - en: Health checks and etcd connect to localhost; a wrong lookup result sends them to another host.
    ru: Проверки состояния и etcd обращаются к localhost; неверный ответ резолвера направляет их на другой хост.
  - en: Health checks and etcd connections that use localhost fail. The API server may not become ready.
    ru: >-
      Проверки состояния и подключения к etcd через localhost не работают. API-сервер может не перейти в состояние
      готовности.
  - en: A lookup of localhost on the node returns nothing, or an address other than 127.0.0.1 or ::1.
    ru: localhost на узле не разрешается или разрешается в адрес, отличный от 127.0.0.1 и ::1.
  - en: Check what localhost resolves to, and review /etc/hosts and /etc/nsswitch.conf.
    ru: Проверьте, во что разрешается localhost, и просмотрите /etc/hosts и /etc/nsswitch.conf.
  - en: Back up /etc/hosts.
    ru: Создайте резервную копию /etc/hosts.
  - en: Add "127.0.0.1 localhost" and "::1 localhost" at the top of /etc/hosts, and remove localhost from other lines.
    ru: Добавьте "127.0.0.1 localhost" и "::1 localhost" в начало /etc/hosts и уберите localhost из остальных строк.
  - en: To roll back, restore the backup
    ru: Для отката восстановите резервную копию
  - en: >-
      Restart the kube-apiserver static pod: move its manifest out of the directory, wait for the process to exit, then
      move it back.
    ru: >-
      Перезапустите статический под kube-apiserver: уберите манифест из каталога, дождитесь завершения процесса и
      верните манифест.
  - en: The API is unavailable for a few seconds
    ru: API будет недоступен несколько секунд
  - en: Verify that localhost resolves to 127.0.0.1 and the API server responds.
    ru: Убедитесь, что localhost разрешается в 127.0.0.1 и API-сервер отвечает.
  - en: localhost resolution
    ru: Разрешение имени localhost
  - en: localhost resolves to loopback ({network.lookup})
    ru: localhost разрешается в loopback-адрес ({network.lookup})
  - en: localhost resolves to {network.lookup}
    ru: localhost разрешается в {network.lookup}
  - en: localhost does not resolve
    ru: Имя localhost не разрешается в IP-адрес
  - en: localhost resolution was not checked
    ru: Разрешение имени localhost не проверялось
  - en: localhost resolves to another host
    ru: localhost разрешается в адрес другого хоста
  - en: Fix the localhost entry in /etc/hosts
    ru: Исправить запись localhost в /etc/hosts
  - en: The API server restarts if it runs as a static pod on this node.
    ru: 'API-сервер перезапустится, если он работает на этом узле как статический под.'
  - en: Map localhost to 127.0.0.1 instead of {network.lookup} in /etc/hosts.
    ru: Укажите для localhost в /etc/hosts адрес 127.0.0.1 вместо {network.lookup}.
  - en: Restart the API server; it reads /etc/hosts at startup.
    ru: 'Перезапустите API-сервер: он читает /etc/hosts при запуске.'
  - en: localhost resolves to loopback and the API server responds
    ru: localhost разрешается в loopback-адрес и API-сервер отвечает
  - en: Incompatible nft rules in tables managed by iptables
    ru: Несовместимые правила nft в таблицах iptables
  - en: 'iptables on {node} cannot read table {firewall.incompatible-table}: it contains native nft rules'
    ru: 'iptables на {node} не может прочитать таблицу {firewall.incompatible-table}: в ней есть нативные правила nft'
  - en: >-
      iptables (nf_tables) stores its rules in the filter, nat and mangle tables. If something else (a VPN,
      nftables.conf, a newer iptables release) adds rules there that it cannot parse, iptables rejects the whole table,
      and Felix or kube-proxy can no longer write rules.
    ru: >-
      iptables (nf_tables) хранит правила в таблицах filter, nat и mangle. Если что-то ещё (VPN, nftables.conf, более
      новая версия iptables) добавляет туда правила, которые он не может разобрать, iptables перестаёт работать со всей
      таблицей, и Felix или kube-proxy не могут записывать правила.
  - en: kube-proxy or Felix cannot update rules, so Service or NetworkPolicy changes do not take effect on the node.
    ru: >-
      kube-proxy или Felix не могут обновить правила, поэтому изменения Service или NetworkPolicy на узле не
      применяются.
  - en: iptables reports that a table is incompatible and cannot list its rules.
    ru: iptables сообщает, что таблица несовместима, и не может вывести её правила.
  - en: Find the nft rules that iptables cannot read, and note their handles.
    ru: Найдите правила nft, которые iptables не может прочитать, и запишите их handle.
  - en: Back up the nft ruleset.
    ru: Создайте резервную копию правил nft.
  - en: 'Move the native nft rules to a separate table (for example, "table inet mine") by editing the file or tool that creates them.'
    ru: 'Перенесите нативные правила nft в отдельную таблицу (например, "table inet mine"): измените файл или настройки программы, которая их создаёт.'
  - en: Saving the file does not change the active rules
    ru: Сохранение файла не меняет действующие правила
  - en: Delete each native nft rule by its handle.
    ru: Удалите каждое нативное правило nft по его номеру (handle).
  - en: 'Do not run "nft flush": it also removes the cluster rules. To roll back: re-add the rules from the backup'
    ru: 'Не выполняйте "nft flush": команда удалит и правила кластера. Для отката: верните правила из резервной копии'
  - en: Verify that iptables can read its tables; kube-proxy then syncs the remaining rules within 30 seconds.
    ru: Убедитесь, что iptables читает свои таблицы; kube-proxy допишет остальные правила в течение 30 секунд.
  - en: Required netfilter kernel modules are missing
    ru: Отсутствуют необходимые модули ядра netfilter
  - en: The kernel on {node} lacks a module required by kube-proxy or network plugin rules
    ru: В ядре на {node} нет модуля, нужного для правил kube-proxy или сетевого плагина
  - en: >-
      Minimal or very new kernels omit ip_tables, xt_comment, nf_conntrack or nft_fib. The modules are also missing if
      their package (linux-modules-extra) is not installed or an upgrade removed the running kernel. Rules then fail
      with "table does not exist" or "no such file or directory".
    ru: >-
      В урезанных или очень новых ядрах нет ip_tables, xt_comment, nf_conntrack или nft_fib. Модулей также не будет, если не установлен их пакет
      (linux-modules-extra) или обновление удалило работающее ядро. Правила не применяются: возникает ошибка "table does not exist" или "no such file
      or directory".
  - en: kube-proxy or the CNI plugin cannot create rules and may crash. Services or pod networking fail on the node.
    ru: kube-proxy или плагин CNI не могут создать правила и могут падать. На узле не работают Service или сеть подов.
  - en: Logs show that an iptables table cannot be initialized, or that a match, target or expression cannot be loaded.
    ru: В логах видно, что не удаётся инициализировать таблицу iptables либо загрузить match, target или выражение.
  - en: Try loading the netfilter modules for the running kernel.
    ru: Попробуйте загрузить модули netfilter для текущего ядра.
  - en: If nf_conntrack is available but not loaded, as with MicroK8s, load it now and at boot.
    ru: Если nf_conntrack есть, но не загружен, как в MicroK8s, загрузите его и добавьте в автозагрузку.
  - en: If an upgrade removed the running kernel's directory from /lib/modules, drain and reboot the node.
    ru: Если обновление удалило каталог текущего ядра из /lib/modules, выполните drain и перезагрузите узел.
  - en: Otherwise, install linux-modules-extra or kernel-modules-extra.
    ru: Иначе установите linux-modules-extra или kernel-modules-extra.
  - en: >-
      If the kernel supports only nf_tables, set "mode: nftables" in the kube-proxy configuration (Kubernetes 1.31 and
      later).
    ru: >-
      Если ядро поддерживает только nf_tables, задайте "mode: nftables" в конфигурации kube-proxy (Kubernetes 1.31 и
      новее).
  - en: Services are briefly interrupted; to roll back, remove the mode setting
    ru: Service будут кратковременно недоступны; для отката уберите параметр mode
  - en: Verify in the kube-proxy log that rules are synced.
    ru: Убедитесь по логу kube-proxy, что правила синхронизированы.
  - en: The pasted text mentions netfilter modules
    ru: Во вставленном тексте упоминаются модули netfilter
  - en: 'The kernel does not support a match, target or expression used in a firewall rule'
    ru: 'Ядро не поддерживает match, target или выражение из правила файрвола'
  - en: systemd-networkd manages CNI interfaces
    ru: systemd-networkd управляет интерфейсами CNI
  - en: systemd-networkd on {node} manages {subject}, which belongs to the network plugin
    ru: systemd-networkd на {node} управляет интерфейсом сетевого плагина {subject}
  - en: >-
      A .network file with an overly broad [Match] also matches pod interfaces: networkd removes routes and rules it did
      not create, or runs DHCP on the interfaces. Pods lose connectivity for a minute, or whenever networkd restarts.
    ru: >-
      Файл .network со слишком широким [Match] захватывает и интерфейсы подов: networkd удаляет чужие маршруты и правила
      или запускает на интерфейсах DHCP. Поды теряют сеть на минуту или при каждом перезапуске networkd.
  - en: Pods on the node lose connectivity intermittently or whenever systemd-networkd restarts.
    ru: Поды на узле теряют сеть периодически или при каждом перезапуске systemd-networkd.
  - en: networkctl shows a CNI interface as configured, configuring, failed or pending instead of unmanaged.
    ru: networkctl показывает интерфейс CNI как configured, configuring, failed или pending вместо unmanaged.
  - en: Find the .network file that matches the pod interfaces.
    ru: Найдите файл .network, который применяется к интерфейсам подов.
  - en: >-
      Narrow the [Match] section of the .network file (by interface name or driver), and set ManageForeignRoutes=no and
      ManageForeignRoutingPolicyRules=no for networkd.
    ru: >-
      Уточните секцию [Match] в файле .network (по имени интерфейса или драйверу) и задайте для networkd ManageForeignRoutes=no и
      ManageForeignRoutingPolicyRules=no.
  - en: Restarting networkd may briefly interrupt node networking
    ru: При перезапуске networkd на узле может ненадолго пропасть сеть
  - en: A systemd-networkd .network file applies to an interface
    ru: systemd-networkd применяет к интерфейсу файл .network
  - en: A pod network interface is managed by systemd-networkd
    ru: Интерфейсом сети подов управляет systemd-networkd
  - en: The pasted text mentions systemd-networkd or udev
    ru: Во вставленном тексте упоминается systemd-networkd или udev
  - en: NetworkManager manages CNI interfaces
    ru: NetworkManager управляет интерфейсами CNI
  - en: NetworkManager on {node} manages {subject}, which belongs to the network plugin
    ru: NetworkManager на {node} управляет интерфейсом сетевого плагина {subject}
  - en: >-
      NetworkManager changes addresses and routes on the interfaces it manages; nm-cloud-setup adds rules that bypass
      pod routes. Pod traffic fails intermittently or after every restart.
    ru: >-
      NetworkManager меняет адреса и маршруты на управляемых интерфейсах, а nm-cloud-setup добавляет правила в обход
      маршрутов подов. Трафик подов пропадает периодически или после каждого перезапуска.
  - en: Pod traffic on the node fails intermittently or after every restart.
    ru: Трафик подов на узле пропадает периодически или после каждого перезапуска.
  - en: >-
      nmcli shows a CNI interface as connected, connecting or disconnected instead of unmanaged, or logs show
      nm-cloud-setup activity.
    ru: >-
      nmcli показывает интерфейс CNI как connected, connecting или disconnected вместо unmanaged либо в логах видна
      работа nm-cloud-setup.
  - en: Check the state of the CNI interfaces in NetworkManager.
    ru: Проверьте состояние интерфейсов CNI в NetworkManager.
  - en: Add the CNI interfaces to unmanaged-devices in NetworkManager.
    ru: Добавьте интерфейсы CNI в unmanaged-devices в NetworkManager.
  - en: On cloud nodes, also disable nm-cloud-setup.
    ru: На облачных узлах также отключите nm-cloud-setup.
  - en: Reboot the node to clear the nm-cloud-setup rules
    ru: Перезагрузите узел, чтобы сбросить правила nm-cloud-setup
  - en: nm-cloud-setup modifies routes
    ru: nm-cloud-setup изменяет маршруты
  - en: A pod network interface is managed by NetworkManager
    ru: Интерфейсом сети подов управляет NetworkManager
  - en: The pasted text mentions NetworkManager
    ru: Во вставленном тексте упоминается NetworkManager
  - en: NetworkManager reloads its configuration; node interfaces stay up.
    ru: NetworkManager перечитает конфигурацию; интерфейсы узла продолжат работать.
  - en: Reload NetworkManager.
    ru: Перечитайте конфигурацию NetworkManager.
  - en: nm-cloud-setup policy routing misroutes replies to pods
    ru: Из-за правил маршрутизации nm-cloud-setup ответы не доходят до подов
  - en: 'nm-cloud-setup added a policy routing rule on {node} that misroutes replies to pods'
    ru: 'nm-cloud-setup добавил на {node} правило маршрутизации, из-за которого ответы не доходят до подов'
  - en: >-
      nm-cloud-setup, enabled by default in RHEL cloud images, adds a routing table for the node IP. Replies from the
      node to its pods use that table and are lost, which looks like an SELinux or firewalld issue. Some k3s and RKE2
      releases do not start while nm-cloud-setup is enabled.
    ru: >-
      nm-cloud-setup, включённый по умолчанию в облачных образах RHEL, добавляет таблицу маршрутизации для IP узла.
      Ответы узла своим подам идут по ней и теряются, что похоже на проблему SELinux или firewalld. Некоторые версии k3s
      и RKE2 не запускаются, пока nm-cloud-setup включён.
  - en: Connections from pods to their node time out. Some k3s and RKE2 releases fail to start.
    ru: Подключения подов к своему узлу завершаются по таймауту. Некоторые версии k3s и RKE2 не запускаются.
  - en: ip rule shows a lookup in a routing table numbered 30000 to 30999, as created by nm-cloud-setup.
    ru: В выводе ip rule есть ссылка на таблицу маршрутизации с номером от 30000 до 30999; такие создаёт nm-cloud-setup.
  - en: Review the "ip rule" output and check whether nm-cloud-setup is enabled.
    ru: Просмотрите вывод "ip rule" и проверьте, включён ли nm-cloud-setup.
  - en: Disable nm-cloud-setup and reboot.
    ru: Отключите nm-cloud-setup и перезагрузите узел.
  - en: Secondary cloud IP addresses are no longer configured automatically; the node reboots.
    ru: Дополнительные облачные IP-адреса перестанут настраиваться автоматически; узел перезагрузится.
  - en: A k3s or RKE2 pre-start check failed
    ru: Не пройдена проверка перед запуском k3s или RKE2
  - en: A systemd unit checks whether nm-cloud-setup is enabled
    ru: Юнит systemd проверяет, включён ли nm-cloud-setup
  - en: nm-cloud-setup is active
    ru: nm-cloud-setup активен
  - en: No default route
    ru: Нет маршрута по умолчанию
  - en: '{node} has no default route: packets to Service IPs are rejected before NAT rules apply'
    ru: 'На {node} нет маршрута по умолчанию: пакеты к IP-адресам Service отклоняются ещё до правил NAT'
  - en: The kernel looks up a route before translating Service IPs; without a route, the packet is never sent.
    ru: Ядро ищет маршрут до трансляции IP-адресов Service; без маршрута пакет не отправляется.
  - en: Connections from the node to Service IPs fail with "network is unreachable". k3s and RKE2 may exit at startup.
    ru: >-
      Подключения с узла к IP-адресам Service завершаются ошибкой "network is unreachable". k3s и RKE2 могут завершаться
      при запуске.
  - en: >-
      The node has IP addresses, but "ip route" shows no default route. Alternatively, recent logs report a missing
      default route.
    ru: >-
      У узла есть IP-адреса, но "ip route" не показывает маршрут по умолчанию. Другой признак: об отсутствии этого
      маршрута сообщают свежие логи.
  - en: 'List the interfaces and routes; find the gateway address in your network documentation or the DHCP lease.'
    ru: 'Выведите интерфейсы и маршруты; найдите адрес шлюза в схеме сети или в настройках, полученных по DHCP.'
  - en: Add the default route.
    ru: Добавьте маршрут по умолчанию.
  - en: 'The route lasts until reboot. To roll back: ip route del default'
    ru: 'Маршрут действует до перезагрузки. Для отката: ip route del default'
  - en: If the node has no gateway, add at least a route to the Service CIDR through any interface.
    ru: 'Если у узла нет шлюза, добавьте хотя бы маршрут к Service CIDR через любой интерфейс.'
  - en: Use your cluster's CIDR (--service-cluster-ip-range)
    ru: Укажите CIDR своего кластера (--service-cluster-ip-range)
  - en: Persist the route in the network configuration.
    ru: Сохраните маршрут в конфигурации сети.
  - en: Verify that Service IPs are reachable.
    ru: Убедитесь, что IP-адреса Service доступны.
  - en: 'k3s or RKE2 exits: no default route'
    ru: 'k3s или RKE2 завершается: нет маршрута по умолчанию'
  - en: The kernel has no route to an IPv4 address
    ru: В ядре нет маршрута к IPv4-адресу
  - en: No route from the node to a Service IP
    ru: С узла нет маршрута к IP-адресу Service
  - en: Node hostname does not resolve on the connecting host
    ru: Имя узла не разрешается на хосте, который к нему подключается
  - en: The hostname {seen.name} does not resolve on the host that is trying to connect to it
    ru: Имя {seen.name} не разрешается на хосте, который пытается по нему подключиться
  - en: >-
      kube-apiserver, metrics-server and etcd may connect to a node by hostname. If the name is in neither DNS nor their /etc/hosts, kubectl logs,
      exec and metrics fail for that node only. The entry is needed on the connecting host, not on the node named in the error.
    ru: >-
      kube-apiserver, metrics-server и etcd могут обращаться к узлу по имени. Если имени нет ни в DNS, ни в их /etc/hosts, то kubectl logs, exec и
      метрики не работают только для этого узла. Запись нужна на хосте, который подключается, а не на узле, указанном в ошибке.
  - en: kubectl logs, exec and metrics fail for this node only. etcd connections that use its hostname also fail.
    ru: >-
      kubectl logs, exec и метрики не работают только для этого узла. Подключения к etcd по его имени тоже не проходят.
  - en: Logs from the last 30 minutes show a failed hostname lookup for a request to port 10250, 2379 or 2380.
    ru: В логах за последние 30 минут есть ошибка разрешения имени при запросе на порт 10250, 2379 или 2380.
  - en: Look up the hostname on the host that logged the error.
    ru: Проверьте разрешение имени на хосте, выдавшем ошибку.
  - en: Add the hostname to DNS, or to /etc/hosts on every control plane node.
    ru: Добавьте имя в DNS или в /etc/hosts на каждом узле control plane.
  - en: Update the entry whenever the IP address changes.
    ru: Запись нужно обновлять при смене IP-адреса.
  - en: 'Or put InternalIP or ExternalIP first in the API server''s --kubelet-preferred-address-types.'
    ru: Либо поставьте InternalIP или ExternalIP на первое место во флаге API-сервера --kubelet-preferred-address-types.
  - en: The hostname of the API server or a node does not resolve
    ru: Имя API-сервера или узла не разрешается в IP-адрес
  - en: Node hostname lookup failed
    ru: Не удалось разрешить имя узла
  - en: Node IP address changed
    ru: IP-адрес узла изменился
  - en: Manifests, certificates and kubeconfigs on {node} use an IP address that is no longer on any interface
    ru: В манифестах, сертификатах и kubeconfig на {node} указан IP-адрес, которого больше нет ни на одном интерфейсе
  - en: >-
      etcd cannot bind the old address, and clients cannot connect to it. This happens with DHCP, a new NIC or a cloned
      node.
    ru: >-
      etcd не может открыть порт на старом адресе, а клиенты — подключиться по нему. Адрес может смениться из-за DHCP, замены сетевой карты или
      клонирования узла.
  - en: >-
      etcd and the API server on the node fail to start. With a single control plane node, kubectl and all kubelets lose
      API access.
    ru: >-
      etcd и API-сервер на узле не запускаются. Если узел control plane один, kubectl и все kubelet теряют доступ к API.
  - en: >-
      The API server advertise address is not on any interface of the node, but is still in the API server certificate
      SANs.
    ru: >-
      Анонсируемого адреса API-сервера нет ни на одном интерфейсе узла, но он по-прежнему есть в SAN сертификата
      API-сервера.
  - en: Compare the node's IP addresses with the one in the manifests and kubeconfigs.
    ru: Сравните IP-адреса узла с адресом в манифестах и kubeconfig.
  - en: >-
      If possible, restore the old IP address (DHCP reservation or static configuration). This is the safest option and
      needs no other changes.
    ru: >-
      По возможности верните старый IP-адрес (резервирование в DHCP или статическая настройка). Это самый безопасный
      вариант, других изменений не нужно.
  - en: 'The address is lost on reboot unless you add it to the network configuration. To roll back: ip address del'
    ru: 'Адрес пропадёт после перезагрузки, если не сохранить его в конфигурации сети. Для отката: ip address del'
  - en: >-
      If the old IP cannot be restored and this is the only control plane node, stop the static pods and back up the Kubernetes configuration and etcd
      data.
    ru: >-
      Если старый IP не вернуть, а узел control plane один, остановите статические поды и создайте резервную копию конфигурации Kubernetes и данных
      etcd.
  - en: 'The control plane stops; to roll back: restore the full backup and the old IP address'
    ru: 'Control plane остановится; для отката: восстановите всё из резервной копии и верните старый IP-адрес'
  - en: Replace the old IP address in the manifests, and reissue the certificates and kubeconfigs that contain it.
    ru: Замените старый IP-адрес в манифестах и перевыпустите сертификаты и kubeconfig, в которых он указан.
  - en: 'This is a long procedure: test it on a clone of the node first. Names added with certSANs must be specified again'
    ru: 'Процедура долгая: сначала проверьте её на копии узла. Имена из certSANs нужно указать заново'
  - en: Start etcd, update its peer URL, then start the rest of the control plane.
    ru: Запустите etcd, обновите его peer URL и запустите остальные компоненты control plane.
  - en: 'Workers still have the old address in kubelet.conf: update it there too'
    ru: 'На рабочих узлах в kubelet.conf остаётся старый адрес: обновите и его'
  - en: >-
      Verify that the API server responds and nodes are Ready; update the address in the kube-proxy, kubeadm-config and
      cluster-info ConfigMaps.
    ru: >-
      Убедитесь, что API-сервер отвечает и узлы в Ready; обновите адрес в ConfigMap kube-proxy, kubeadm-config и
      cluster-info.
  - en: >-
      On a single k3s or RKE2 server, update node-ip and reset etcd to use the new address instead. For RKE2, replace
      k3s with rke2 in the command.
    ru: >-
      На одиночном сервере k3s или RKE2 вместо этого исправьте node-ip и выполните сброс etcd, чтобы он перешёл на новый
      адрес. Для RKE2 замените в команде k3s на rke2.
  - en: Data is preserved; all other servers are removed from etcd.
    ru: Данные сохранятся; все остальные серверы будут удалены из etcd.
  - en: The API server address is unreachable
    ru: Адрес API-сервера недоступен
  - en: This server is registered in etcd under another address
    ru: Этот сервер зарегистрирован в etcd с другим адресом
  - en: 'kubectl fails with "connection refused"'
    ru: 'kubectl выдаёт ошибку "connection refused"'
  - en: API server connection refused on loopback
    ru: Соединение с API-сервером через loopback отклонено
  - en: etcd is serving clients
    ru: etcd принимает запросы клиентов
  - en: >-
      The kubelet logs "node not found" until the node registers; if this persists, look for the cause in other log
      lines
    ru: >-
      kubelet пишет "node not found", пока узел не зарегистрирован; если сообщение не исчезает, ищите причину в других
      строках лога
  - en: A configured IP address is not assigned to this node
    ru: IP-адрес из конфигурации не назначен этому узлу
  - en: Firewall blocks the overlay network UDP port (VXLAN)
    ru: Файрвол блокирует UDP-порт оверлейной сети (VXLAN)
  - en: 'The firewall on {node} blocks pod network UDP port {subject}'
    ru: 'Файрвол на {node} блокирует UDP-порт сети подов {subject}'
  - en: >-
      Cross-node pod traffic is encapsulated in UDP. Nodes stay Ready and pods keep running, but pods on this node
      receive nothing from other nodes: DNS fails and Services respond intermittently.
    ru: >-
      Трафик подов между узлами инкапсулируется в UDP. Узлы остаются Ready и поды работают, но поды этого узла ничего не
      получают с других: DNS не работает, Service отвечают с перебоями.
  - en: >-
      Nodes stay Ready and pods stay Running, but cross-node pod traffic to this node is lost. DNS lookups fail and
      Services respond intermittently.
    ru: >-
      Узлы остаются Ready, поды — Running, но трафик подов с других узлов до этого узла не доходит. DNS не работает,
      Service отвечают с перебоями.
  - en: The node uses VXLAN on UDP port 8472 or 4789, and a firewall rule blocks that port.
    ru: Узел использует VXLAN на UDP-порту 8472 или 4789, и правило файрвола блокирует этот порт.
  - en: >-
      Allow the UDP port from other nodes at the top of the INPUT chain, and persist this in the tool that created the
      blocking rule.
    ru: >-
      В начале цепочки INPUT разрешите трафик с других узлов на этот UDP-порт и сохраните изменение в настройках
      программы, создавшей блокирующее правило.
  - en: 'Lasts until reboot. Never expose the port publicly: VXLAN has no authentication'
    ru: 'Действует до перезагрузки. Не открывайте порт для всех: в VXLAN нет аутентификации'
  - en: Firewall rules for the overlay port
    ru: Правила файрвола для порта оверлейной сети
  - en: 'Pod traffic from other nodes is blocked: {firewall.blocks}'
    ru: 'Трафик подов с других узлов блокируется: {firewall.blocks}'
  - en: 'The overlay network port is open, or no other nodes were detected on the overlay'
    ru: 'Порт оверлейной сети открыт, или другие узлы в ней не обнаружены'
  - en: No VXLAN detected
    ru: VXLAN не обнаружен
  - en: Pod or Service CIDR overlaps the node network
    ru: CIDR подов или Service пересекается с сетью узла
  - en: CIDR {subject} overlaps the node network {network.pod-range-overlap} on {node}
    ru: CIDR {subject} на {node} пересекается с сетью узла {network.pod-range-overlap}
  - en: >-
      When the ranges overlap, every node treats host IPs as pod IPs: packets to them go into the overlay, and pods may get the address of a router or
      node. Calico's default, 192.168.0.0/16, is also the typical home network range.
    ru: >-
      При пересечении диапазонов узлы принимают адреса хостов за адреса подов: пакеты к ним уходят в оверлей, а поды могут получить адрес
      маршрутизатора или узла. Диапазон Calico по умолчанию, 192.168.0.0/16, типичен и для домашних сетей.
  - en: >-
      Traffic to hosts in the overlapping range is misrouted, causing DNS, Service or API server timeouts. Pods may get
      the IP address of a node or router.
    ru: >-
      Трафик к хостам из пересекающегося диапазона идёт по неверному маршруту, вызывая таймауты DNS, Service или
      API-сервера. Поды могут получить IP-адрес узла или маршрутизатора.
  - en: >-
      The pod or Service CIDR overlaps one of the node's subnets. Other signs: a log reports an overlap, or the pod CIDR
      is inside the default Service CIDR.
    ru: >-
      CIDR подов или Service пересекается с подсетью узла. Другие признаки: в логе есть сообщение о пересечении или CIDR
      подов входит в стандартный CIDR для Service.
  - en: Compare the node's routes with --cluster-cidr and --service-cluster-ip-range.
    ru: Сравните маршруты узла с --cluster-cidr и --service-cluster-ip-range.
  - en: If the cluster is new, reset it and reinitialize it with an unused range in --pod-network-cidr.
    ru: Если кластер новый, сбросьте его и создайте заново, указав в --pod-network-cidr свободный диапазон.
  - en: kubeadm reset destroys the cluster
    ru: kubeadm reset уничтожает кластер
  - en: For a live Calico cluster, add a non-overlapping IPPool and disable the old one; new pods use the new pool.
    ru: >-
      В рабочем кластере с Calico добавьте непересекающийся IPPool и отключите старый; новые поды получат адреса из
      нового пула.
  - en: 'Running pods are unaffected; to roll back: set "disabled" to false in the old pool and delete the new pool'
    ru: >-
      Работающие поды не затрагиваются; для отката: задайте в старом пуле полю "disabled" значение false и удалите новый
      пул
  - en: Drain the nodes one at a time to migrate the pods, then delete the old pool.
    ru: По очереди выполните drain узлов, чтобы перенести поды, и удалите старый пул.
  - en: Pods are rescheduled to other nodes
    ru: Поды будут перенесены на другие узлы
  - en: If the interface's subnet can be changed (secondary NIC, Docker bridge), change it instead of the cluster CIDR.
    ru: Если можно изменить подсеть интерфейса (вторая сетевая карта, мост Docker), измените её вместо CIDR кластера.
  - en: Traffic on the subnet being changed is interrupted
    ru: Связь в изменяемой подсети прервётся
  - en: The pod CIDR is inside the default Service CIDR, 10.96.0.0/12
    ru: CIDR подов входит в стандартный Service CIDR (10.96.0.0/12)
  - en: The pod CIDR overlaps another network
    ru: CIDR подов пересекается с другой сетью
  - en: The Service CIDR is set explicitly
    ru: Service CIDR задан явно
  - en: BGP port 179 is in use by another process
    ru: Порт BGP 179 занят другим процессом
  - en: '{network.port-owner} on {node} is using port 179, which Calico''s BGP daemon (bird) needs'
    ru: '{network.port-owner} на {node} занимает порт 179, который нужен BGP-демону Calico (bird)'
  - en: >-
      bird uses the host network and listens on TCP 179. If another routing daemon (FRR, MetalLB speaker, kube-router)
      binds the port first, sessions stay down even though no traffic is blocked.
    ru: >-
      bird работает в сети хоста и слушает TCP 179. Если порт раньше занял другой демон маршрутизации (FRR, MetalLB
      speaker, kube-router), сессии не устанавливаются, хотя трафик не блокируется.
  - en: Calico BGP sessions stay down, calico-node does not become Ready, and cross-node pod traffic fails.
    ru: BGP-сессии Calico не устанавливаются, calico-node не переходит в Ready, трафик подов между узлами не проходит.
  - en: >-
      The node runs Calico, but port 179 is held by a process other than bird, such as FRR, the MetalLB speaker or
      kube-router.
    ru: >-
      На узле работает Calico, но порт 179 занят не bird, а другим процессом, например FRR, MetalLB speaker или
      kube-router.
  - en: Find the process listening on port 179.
    ru: Найдите процесс, слушающий порт 179.
  - en: >-
      Stop the daemon that uses port 179, bind it to another address, or change the Calico port (listenPort in BGPConfiguration) on all nodes.
    ru: >-
      Остановите демон, занявший порт 179, переведите его на другой адрес или смените порт Calico (listenPort в BGPConfiguration) на всех узлах.
  - en: BGP sessions are re-established; routes are briefly withdrawn
    ru: BGP-сессии установятся заново; маршруты ненадолго пропадут
  - en: Verify that the BGP sessions are Established.
    ru: Убедитесь, что BGP-сессии в состоянии Established.
  - en: Another process is listening on port 179
    ru: Порт 179 слушает другой процесс
  - en: BGP port 179 is already in use
    ru: Порт BGP 179 уже занят
  - en: Calico Felix fails to start with loose rp_filter
    ru: Calico Felix не запускается с rp_filter в режиме loose
  - en: Felix on {node} exits because rp_filter is 2 (loose)
    ru: Felix на {node} завершается, так как rp_filter равен 2 (loose)
  - en: >-
      Calico requires net.ipv4.conf.all.rp_filter to be 0 or 1 to prevent IP spoofing by pods. Newer systemd versions set it to 2, which makes older
      Calico releases exit with a FATAL error.
    ru: >-
      Для защиты от подмены IP-адресов подами Calico требует, чтобы net.ipv4.conf.all.rp_filter был равен 0 или 1. Новые версии systemd задают
      значение 2, и старые версии Calico завершаются с ошибкой FATAL.
  - en: Felix exits, so calico-node does not become Ready and pod networking on the node is not configured.
    ru: Felix завершается, поэтому calico-node не переходит в Ready и сеть подов на узле не настраивается.
  - en: net.ipv4.conf.all.rp_filter is 2, and Felix logged in the last 30 minutes that the RPF check is set to loose.
    ru: net.ipv4.conf.all.rp_filter равен 2, и за последние 30 минут Felix сообщал в логе о проверке RPF в режиме loose.
  - en: Set rp_filter to 1 in /etc/sysctl.d/99-calico.conf and apply it.
    ru: Задайте rp_filter = 1 в /etc/sysctl.d/99-calico.conf и примените настройку.
  - en: May break asymmetric routing on the node
    ru: Может нарушить асимметричную маршрутизацию на узле
  - en: Or upgrade Calico (3.20 and later do not require changing rp_filter).
    ru: Либо обновите Calico (начиная с версии 3.20 менять rp_filter не нужно).
  - en: systemd enables rp_filter on pod interfaces
    ru: systemd включает rp_filter на интерфейсах подов
  - en: systemd set rp_filter to {network.pod-rp-filter} on interface {subject} on {node}
    ru: systemd на {node} задал rp_filter {network.pod-rp-filter} для интерфейса {subject}
  - en: >-
      systemd 245 and later apply net.ipv4.conf.*.rp_filter to every new interface. Cilium routes pod packets
      asymmetrically, so the kernel silently drops them.
    ru: >-
      systemd 245 и новее применяет net.ipv4.conf.*.rp_filter к каждому новому интерфейсу. Cilium маршрутизирует пакеты
      подов асимметрично, и ядро отбрасывает их без записи в лог.
  - en: With Cilium, pod connections on the node time out because the kernel silently drops their packets.
    ru: >-
      При использовании Cilium соединения подов на узле завершаются по таймауту: ядро отбрасывает их пакеты без записи в
      лог.
  - en: sysctl shows rp_filter set to 1 or 2 on Cilium's lxc interfaces.
    ru: sysctl показывает rp_filter 1 или 2 на lxc-интерфейсах Cilium.
  - en: Compare the rp_filter value for "all" with the values on the lxc and cilium interfaces.
    ru: Сравните значение rp_filter для "all" со значениями на интерфейсах lxc и cilium.
  - en: Set rp_filter to 0 for lxc interfaces in /etc/sysctl.d/90-override.conf and restart systemd-sysctl.
    ru: 'Задайте rp_filter = 0 для интерфейсов lxc в /etc/sysctl.d/90-override.conf и перезапустите systemd-sysctl.'
  - en: The kernel no longer checks pod interfaces for IP spoofing; Cilium does this itself
    ru: 'Ядро перестанет защищать от подмены IP-адресов на интерфейсах подов; это делает сам Cilium'
  - en: rp_filter is set on a pod interface
    ru: На интерфейсе пода задан rp_filter
  - en: systemd sets sysctls on every interface
    ru: systemd задаёт sysctl для каждого интерфейса
  - en: The pasted text mentions reverse path filtering
    ru: Во вставленном тексте упоминается фильтрация по обратному пути (rp_filter)
  - en: Disable rp_filter on pod interfaces now and at boot
    ru: Отключить rp_filter на интерфейсах подов и сохранить настройку
  - en: No workloads are interrupted; Cilium checks for IP spoofing itself.
    ru: 'Поды продолжат работать; от подмены IP-адресов защищает сам Cilium.'
  - en: Override the systemd rp_filter default for new interfaces.
    ru: 'Переопределите значение rp_filter, которое systemd задаёт новым интерфейсам.'
  - en: rp_filter is off on all pod interfaces
    ru: rp_filter отключён на всех интерфейсах подов
  - en: Stale /etc/hosts entry for the API server
    ru: Устаревшая запись API-сервера в /etc/hosts
  - en: '{network.server-name} resolves to {network.lookup} on {node}, but to {other.network.lookup} on {other.node}'
    ru: '{network.server-name} разрешается в {network.lookup} на {node}, но в {other.network.lookup} на {other.node}'
  - en: >-
      /etc/hosts takes precedence over DNS. An entry left over from an old cluster or IP address makes this host connect to an address with no API
      server. Other hosts work and DNS is correct, so it looks like a firewall issue.
    ru: >-
      /etc/hosts имеет приоритет над DNS. Из-за записи, оставшейся от прежнего кластера или IP, этот хост обращается по адресу, где нет API-сервера.
      Другие хосты работают, и DNS отвечает верно, поэтому сбой похож на проблему файрвола.
  - en: 'The API server is unreachable from this host only: kubectl fails here, and if the host is a cluster node, it goes NotReady.'
    ru: >-
      API-сервер недоступен только с этого хоста: на нём не работает kubectl, а если это узел, он переходит в NotReady.
  - en: >-
      The API server hostname resolves differently than on most nodes, and logs from the last 30 minutes show connection
      failures.
    ru: >-
      Имя API-сервера разрешается иначе, чем на большинстве узлов, а в логах за последние 30 минут есть ошибки
      соединения.
  - en: Check whether the API server hostname resolves to the same address locally and in DNS.
    ru: Сравните адрес, в который имя API-сервера разрешается на этом хосте, с ответом DNS.
  - en: Update or remove the /etc/hosts entry. On WSL, it comes from the Windows hosts file.
    ru: Исправьте или удалите запись в /etc/hosts. В WSL она берётся из файла hosts Windows.
  - en: Other processes on this host also use /etc/hosts.
    ru: /etc/hosts используют и другие процессы этого хоста.
  - en: The output includes /etc/hosts
    ru: В выводе есть /etc/hosts
  - en: Node behind NAT is registered with an unreachable IP address
    ru: Узел за NAT зарегистрирован с недоступным IP-адресом
  - en: >-
      The node is behind NAT, with a private IP address and a different external one. It registers with the private
      address, so it joins, but its kubelet, etcd and pods are unreachable. This is often mistaken for a DNS issue.
    ru: >-
      Узел находится за NAT: у него частный IP-адрес, а внешний адрес другой. Он регистрируется с частным адресом и
      присоединяется, но его kubelet, etcd и поды недоступны. Это часто принимают за проблему DNS.
  - en: >-
      The node joins, but its kubelet, etcd member and pods are unreachable from other nodes. kubectl logs and exec
      fail.
    ru: Узел присоединяется, но его kubelet, etcd и поды недоступны с других узлов. kubectl logs и exec не работают.
  - en: 'One node is registered with a public IP address, and connections to the private address of another fail. Alternatively, etcd or the API server cannot bind a public address because it is not on any interface.'
    ru: 'Один узел зарегистрирован с публичным IP-адресом, а соединения с частным адресом другого не проходят. Либо etcd или API-сервер не может занять публичный адрес, потому что его нет ни на одном интерфейсе.'
  - en: Compare the registered node IP with the interface addresses and the public IP.
    ru: Сравните зарегистрированный IP узла с адресами интерфейсов и публичным IP.
  - en: 'Put the nodes on one network (VPN, WireGuard, bridged NICs), and set each kubelet''s --node-ip to the node''s address on that network.'
    ru: 'Объедините узлы в одну сеть (VPN, WireGuard, сетевой мост) и укажите адрес узла в этой сети во флаге kubelet --node-ip.'
  - en: 'On k3s, set --node-external-ip to the node''s external IP address.'
    ru: В k3s укажите внешний IP-адрес узла в --node-external-ip.
  - en: Pods lose connectivity for a few seconds.
    ru: Поды на несколько секунд потеряют сеть.
  - en: An advertise address was passed to kubeadm init
    ru: При запуске kubeadm init указан адрес API-сервера (advertise address)
  - en: 'A node is registered with a public IP address'
    ru: 'Узел зарегистрирован с публичным IP-адресом'
  - en: A kubelet is unreachable at its private IP address
    ru: kubelet недоступен по частному IP-адресу
  - en: A process tries to bind an external IP address that is not on the node
    ru: 'Процесс пытается открыть порт на внешнем IP-адресе, которого нет на узле'
  - en: Hypervisor or underlay network drops VXLAN UDP traffic
    ru: Гипервизор или underlay-сеть отбрасывает UDP-трафик VXLAN
  - en: 'Overlay packets leave {node} but never reach the destination node'
    ru: 'Пакеты оверлейной сети уходят с {node}, но не доходят до узла назначения'
  - en: >-
      VMware NSX and some clouds use VXLAN themselves and drop guest traffic on UDP 8472 or 4789; port security can also
      drop it. tcpdump shows the packets on the sender but not on the receiver; other UDP ports work.
    ru: >-
      VMware NSX и некоторые облака сами используют VXLAN и отбрасывают трафик ВМ на UDP 8472 или 4789; его может
      блокировать и port security. tcpdump видит пакеты у отправителя, но не у получателя; другие UDP-порты работают.
  - en: Nodes stay Ready, but cross-node pod traffic is lost, causing DNS and Service timeouts.
    ru: Узлы остаются Ready, но трафик подов между узлами теряется, вызывая таймауты DNS и Service.
  - en: >-
      tcpdump shows VXLAN packets on UDP 8472 or 4789 leaving one virtual machine and not arriving at the other, with no
      checksum errors.
    ru: >-
      tcpdump показывает, что пакеты VXLAN на UDP 8472 или 4789 уходят с одной виртуальной машины и не приходят на
      другую; ошибок контрольных сумм нет.
  - en: Capture VXLAN traffic on both nodes.
    ru: Снимите дамп трафика VXLAN на обоих узлах.
  - en: >-
      Change the overlay port (flannel: "Port" in net-conf.json; Calico: vxlanPort in FelixConfiguration; Cilium:
      tunnelPort).
    ru: >-
      Смените порт оверлея (flannel: "Port" в net-conf.json; Calico: vxlanPort в FelixConfiguration; Cilium:
      tunnelPort).
  - en: >-
      Pod networking is interrupted while nodes switch ports; a port set by a DaemonSet environment variable overrides
      the one in the configuration resource
    ru: >-
      Сеть подов будет недоступна, пока узлы переходят на новый порт; порт из переменной окружения в DaemonSet имеет
      приоритет над портом из ресурса конфигурации
  - en: Or allow the VXLAN port in NSX, the security group or port security.
    ru: Либо разрешите порт VXLAN в NSX, группе безопасности или port security.
  - en: The node is a virtual machine
    ru: Узел — виртуальная машина
  - en: Packets are sent but not received
    ru: Пакеты отправляются, но не доходят
  - en: The pasted text mentions receive offload (GRO, LRO)
    ru: Во вставленном тексте упоминается offload входящих пакетов (GRO, LRO)
  - en: The pasted text mentions transmit offload
    ru: Во вставленном тексте упоминается offload исходящих пакетов
  - en: VXLAN traffic is observed
    ru: Обнаружен трафик VXLAN
  - en: The pasted text mentions the VXLAN port
    ru: Во вставленном тексте упоминается порт VXLAN
  - en: TX checksum offload corrupts VXLAN packets
    ru: TX checksum offload повреждает пакеты VXLAN
  - en: '{node} sends overlay packets with a bad UDP checksum'
    ru: '{node} отправляет пакеты оверлея с неверной контрольной суммой UDP'
  - en: >-
      Some kernels and virtual NICs miscalculate the checksum of masqueraded VXLAN packets, and the receiver drops them.
      Node-to-Service connections take 1, 3, 7 ... 63 seconds or fail, while pod-to-pod traffic works.
    ru: >-
      Некоторые ядра и виртуальные сетевые карты неверно считают контрольную сумму пакетов VXLAN после маскарадинга, и
      получатель их отбрасывает. Подключение с узла к Service занимает 1, 3, 7 ... 63 секунды или не проходит, хотя
      связь между подами есть.
  - en: >-
      Connections from a node to a Service are delayed by up to 63 seconds or time out, while pod-to-pod traffic works.
    ru: >-
      Подключения с узла к Service задерживаются на время до 63 секунд или завершаются по таймауту, хотя трафик между
      подами проходит.
  - en: >-
      VXLAN packets arrive with bad UDP checksums, InCsumErrors increases, or connections take 63 seconds. Disabling
      checksum offload on the overlay interface clears the symptom.
    ru: >-
      Пакеты VXLAN приходят с неверной контрольной суммой UDP, растёт InCsumErrors или подключение занимает 63 секунды.
      Отключение checksum offload на интерфейсе оверлея устраняет симптом.
  - en: Check for bad checksums on the receiving node.
    ru: Проверьте контрольные суммы на принимающем узле.
  - en: Disable tx-checksum-ip-generic on the overlay interface.
    ru: Отключите tx-checksum-ip-generic на интерфейсе оверлея.
  - en: >-
      The interface is vxlan.calico for Calico and cilium_vxlan for Cilium. CPU usage rises slightly. The change lasts
      until reboot
    ru: >-
      Для Calico укажите интерфейс vxlan.calico, для Cilium — cilium_vxlan. Нагрузка на CPU немного вырастет. Изменение
      действует до перезагрузки
  - en: >-
      Persist the setting with a udev rule or a systemd unit. This bug is addressed in newer versions of the kernel
      (5.7), flannel and Calico (3.20, with ChecksumOffloadBroken).
    ru: >-
      Закрепите настройку правилом udev или юнитом systemd. Проблема решена в новых версиях ядра (5.7), flannel и Calico
      (3.20, параметр ChecksumOffloadBroken).
  - en: Inbound checksum errors are increasing
    ru: Растёт число ошибок контрольных сумм во входящих пакетах
  - en: A connection takes 63 seconds to establish
    ru: Установка соединения занимает 63 секунды
  - en: A packet capture shows VXLAN packet checksums
    ru: В дампе трафика видны контрольные суммы пакетов VXLAN
  - en: The output mentions the checksum offload setting of the overlay interface
    ru: В выводе упоминается настройка checksum offload на оверлейном интерфейсе
  - en: 'CPU usage rises slightly; traffic is not interrupted.'
    ru: 'Немного вырастет нагрузка на CPU; трафик не прервётся.'
  - en: Disable TX checksum offload.
    ru: Отключите TX checksum offload.
  - en: Disable checksum offload whenever the interface is created.
    ru: Настройте отключение checksum offload при создании интерфейса.
  - en: checksum offload remains off
    ru: checksum offload остаётся отключённым
  - en: kube-apiserver advertises the wrong IP address
    ru: kube-apiserver анонсирует неверный IP-адрес
  - en: 'kube-apiserver on {node} advertises an address that no interface has, or that etcd and the certificate do not use'
    ru: 'kube-apiserver на {node} анонсирует адрес, которого нет на интерфейсах либо в настройках etcd и сертификате'
  - en: >-
      Other nodes and kubelet probes cannot connect to the advertised address. After a few minutes the kubelet kills the kube-apiserver pod, even
      though it responds on the correct address.
    ru: >-
      Другие узлы и пробы kubelet не могут подключиться по анонсируемому адресу. Через несколько минут kubelet завершает под kube-apiserver, хотя по
      верному адресу тот отвечает.
  - en: >-
      Other nodes cannot connect to the API server at its advertised address. Its probes fail, and the kubelet restarts
      it every few minutes.
    ru: >-
      Другие узлы не могут подключиться к API-серверу по анонсируемому адресу. Его пробы не проходят, и kubelet
      перезапускает его каждые несколько минут.
  - en: >-
      The advertise address is not on any interface or differs from the address where etcd listens for peers. In
      addition, the API server certificate is missing a required SAN.
    ru: >-
      Анонсируемого адреса нет ни на одном интерфейсе или он отличается от peer-адреса etcd. Кроме того, в сертификате
      API-сервера нет нужного SAN.
  - en: Back up kube-apiserver.yaml outside the manifests directory.
    ru: Создайте резервную копию kube-apiserver.yaml вне каталога манифестов.
  - en: Compare the node's IP addresses, the etcd listen URLs and the certificate SANs.
    ru: Сравните IP-адреса узла с URL, которые слушает etcd, и с SAN сертификата.
  - en: >-
      In kube-apiserver.yaml, set the node IP in --advertise-address, the advertise-address.endpoint annotation and the
      "host" field of each probe.
    ru: >-
      В kube-apiserver.yaml укажите IP узла в --advertise-address, аннотации advertise-address.endpoint и поле host всех
      проб.
  - en: Saving the file restarts kube-apiserver
    ru: После сохранения файла kube-apiserver перезапустится
  - en: Verify that the API server responds.
    ru: Убедитесь, что API-сервер отвечает.
  - en: 'Verify that the endpoints of the "kubernetes" Service list the node IP.'
    ru: 'Убедитесь, что IP узла есть в эндпоинтах Service "kubernetes".'
  - en: Server certificate SANs
    ru: SAN серверных сертификатов
  - en: '{subject} has no SAN for {certificate.names-missing}'
    ru: В списке SAN сертификата {subject} нет {certificate.names-missing}
  - en: Server certificate SANs cover all addresses in use
    ru: SAN серверных сертификатов содержат все используемые адреса
  - en: advertiseAddress is still the placeholder from kubeadm config print
    ru: В advertiseAddress осталась заглушка из kubeadm config print
  - en: The join address is 10.0.2.15, a NAT address that is the same on every VM
    ru: Для join указан 10.0.2.15 — адрес за NAT, одинаковый у всех ВМ
  - en: The joining node could not validate the API server's identity
    ru: Присоединяемый узел не смог проверить подлинность API-сервера
  - en: The cluster uses the VirtualBox NAT address
    ru: Кластер использует NAT-адрес VirtualBox
  - en: An interface has the VirtualBox NAT address
    ru: Интерфейсу назначен NAT-адрес VirtualBox
  - en: >-
      The kubelet restarts the API server. With a single control plane node, the API is unavailable during the restart.
    ru: kubelet перезапустит API-сервер. Если узел control plane один, API на это время будет недоступен.
  - en: API server advertise address
    ru: Адрес API-сервера (--advertise-address)
  - en: kube-apiserver advertises {subject}, which is not on any interface of this node
    ru: kube-apiserver анонсирует адрес {subject}, которого нет на интерфейсах узла
  - en: The advertise address is on this node, or is not set
    ru: 'Адрес из --advertise-address есть на узле, или флаг не задан'
  - en: Link-local IP address
    ru: Link-local-адрес
  - en: '{subject} has self-assigned address {network.address}: no DHCP response'
    ru: 'Интерфейс {subject} сам назначил себе адрес {network.address}: DHCP-сервер не ответил'
  - en: The node IP is not link-local
    ru: IP-адрес узла не из диапазона link-local
  - en: No data on whether the node IP is link-local
    ru: Нет данных о том, использует ли узел адрес link-local
  - en: Conntrack table usage
    ru: Заполнение таблицы conntrack
  - en: 'The conntrack table is full: new connections are dropped'
    ru: 'Таблица conntrack заполнена: новые соединения отбрасываются'
  - en: The conntrack table is not full
    ru: Таблица conntrack не переполнена
  - en: Conntrack table size
    ru: Размер таблицы conntrack
  - en: 'The conntrack limit is only {network.conntrack-max}: kube-proxy expects at least 131072'
    ru: 'Лимит conntrack всего {network.conntrack-max}: kube-proxy ожидает не менее 131072'
  - en: The conntrack limit is {network.conntrack-max}
    ru: 'Лимит conntrack: {network.conntrack-max}'
  - en: No data on conntrack table size
    ru: Нет данных о размере таблицы conntrack
  - en: Default route interface
    ru: Интерфейс маршрута по умолчанию
  - en: Default route interface {subject} is down
    ru: 'Не работает интерфейс {subject}, через который идёт маршрут по умолчанию'
  - en: The default route rejects all traffic ({network.default-refused})
    ru: Маршрут по умолчанию отклоняет весь трафик ({network.default-refused})
  - en: The default route interface is up, or there is no default route
    ru: Интерфейс маршрута по умолчанию поднят или такого маршрута нет
  - en: No data on the default route interface
    ru: Нет данных об интерфейсе маршрута по умолчанию
  - en: Default route
    ru: Маршрут по умолчанию
  - en: Default route via {network.default-route}
    ru: Маршрут по умолчанию через {network.default-route}
  - en: 'No default route: Service IPs are unreachable from the node'
    ru: 'Нет маршрута по умолчанию: IP-адреса Service недоступны с узла'
  - en: The default route is unknown
    ru: Маршрут по умолчанию неизвестен
  - en: IP address conflicts
    ru: Конфликты IP-адресов
  - en: Another host on the network uses {network.duplicate-address} ({subject})
    ru: Другой хост в сети использует {network.duplicate-address} ({subject})
  - en: No IP address conflict detected
    ru: Конфликт IP-адресов не обнаружен
  - en: No data on IP address conflicts
    ru: Нет данных о конфликтах IP-адресов
  - en: Loopback interface
    ru: Интерфейс loopback
  - en: 'Loopback interface lo is down: all local connections fail'
    ru: 'Интерфейс lo выключен: локальные соединения не работают'
  - en: The loopback interface is up and has address 127.0.0.1
    ru: 'Интерфейс loopback поднят, адрес 127.0.0.1 назначен'
  - en: '127.0.0.1 is missing from lo: probes fail, and etcd and the kubelet health port are unreachable'
    ru: 'На lo нет 127.0.0.1: пробы не проходят, etcd и порт healthz kubelet недоступны'
  - en: No data on the loopback interface
    ru: Нет данных об интерфейсе loopback
  - en: Uplink MTU
    ru: MTU внешнего интерфейса
  - en: '{subject} has MTU {network.mtu}: too low for overlay networks'
    ru: 'MTU {subject} равен {network.mtu}: слишком мало для оверлейных сетей'
  - en: The uplink MTU is large enough for overlay networks
    ru: MTU внешнего интерфейса достаточно для overlay-сетей
  - en: No data on uplink MTU
    ru: Нет данных об MTU внешнего интерфейса
  - en: IP addresses, interfaces, routes and MTU
    ru: IP-адреса, интерфейсы, маршруты и MTU
  - en: Load balancer bind address
    ru: 'Адрес, который слушает балансировщик'
  - en: 'haproxy cannot start: bind address {subject} is not currently on this node, and net.ipv4.ip_nonlocal_bind is 0'
    ru: 'haproxy не может запуститься: адреса {subject} из директивы bind сейчас нет на узле, а net.ipv4.ip_nonlocal_bind равен 0'
  - en: The load balancer can bind its address
    ru: Балансировщик может открыть порт на заданном адресе
  - en: No load balancer on this node
    ru: На этом узле нет балансировщика
  - en: No data on the load balancer bind address
    ru: Нет данных об адресе, который слушает балансировщик
  - en: Load balancer port
    ru: Порт балансировщика
  - en: 'Port conflict: haproxy binds {network.balancer-bind}, and the API server on this node also uses 6443'
    ru: 'Конфликт портов: в haproxy задан bind {network.balancer-bind}, а API-сервер на этом узле тоже использует 6443'
  - en: No port conflict between the load balancer and the API server
    ru: Конфликта портов балансировщика и API-сервера нет
  - en: No data on the load balancer port
    ru: Нет данных о порте балансировщика
  - en: Load balancer services
    ru: Службы балансировщика
  - en: '{subject} has failed: the control plane endpoint may be down'
    ru: 'Сбой {subject}: общий адрес control plane может быть недоступен'
  - en: '{subject} is enabled but not running'
    ru: 'Служба {subject} добавлена в автозапуск, но не запущена'
  - en: None of the enabled load balancer services has stopped or failed
    ru: Среди включённых служб балансировщика нет остановленных или упавших
  - en: No data on load balancer services
    ru: Нет данных о службах балансировщика
  - en: Load balancer backends
    ru: Бэкенды балансировщика
  - en: haproxy is listening but has no backend servers configured
    ru: haproxy слушает порт, но бэкенды не настроены
  - en: haproxy has backends configured, or haproxy is not used
    ru: В haproxy настроены бэкенды, либо haproxy не используется
  - en: No data on load balancer backends
    ru: Нет данных о бэкендах балансировщика
  - en: Virtual IP interface
    ru: Интерфейс виртуального IP
  - en: Virtual IP interface {subject} does not exist on this node
    ru: На узле нет интерфейса {subject}, заданного для виртуального IP
  - en: The virtual IP interface exists, or none is configured
    ru: Интерфейс виртуального IP существует или не задан
  - en: No data on the virtual IP interface
    ru: Нет данных об интерфейсе для виртуального IP
  - en: Load balancer on the virtual IP
    ru: Балансировщик на виртуальном IP
  - en: 'This node holds {subject}, but haproxy is not running: connections to that address are refused'
    ru: 'Адрес {subject} находится на этом узле, но haproxy не запущен: подключения к адресу отклоняются'
  - en: 'Either haproxy is running or not used, or this node does not hold the virtual IP'
    ru: 'haproxy работает или не используется, либо на узле нет виртуального IP'
  - en: No data on whether a load balancer serves the virtual IP
    ru: Нет данных о том, работает ли балансировщик на виртуальном IP
  - en: API server load balancer and virtual IP
    ru: Балансировщик и виртуальный IP API-сервера
  - en: API server connectivity
    ru: Связь с API-сервером
  - en: A route on this node discards traffic to the API server
    ru: Трафик к API-серверу отбрасывается из-за маршрута на этом узле
  - en: 'Connection failed: {network.connection} ({subject})'
    ru: 'Ошибка соединения: {network.connection} ({subject})'
  - en: '{subject} accepts connections'
    ru: '{subject} принимает соединения'
  - en: '{subject} is reachable, but nothing is listening on the port'
    ru: '{subject} доступен, но порт не слушает ни один процесс'
  - en: API server connectivity was not tested
    ru: Связь с API-сервером не проверялась
  - en: Connectivity to cluster ports from this node
    ru: Доступность портов кластера с этого узла
  - en: HTTP proxies
    ru: HTTP-прокси
  - en: Requests to the cluster go through a proxy
    ru: Запросы к кластеру идут через прокси
  - en: No proxied cluster requests detected
    ru: Запросов к кластеру через прокси не обнаружено
  - en: 'Port 10248: kubelet (healthz)'
    ru: 'Порт 10248: kubelet (healthz)'
  - en: kubelet health port {subject} is in use by {network.port-owner}
    ru: 'Порт {subject}, нужный kubelet для healthz, занят процессом {network.port-owner}'
  - en: '{network.port-owner} is listening on port 10248'
    ru: '{network.port-owner} слушает порт 10248'
  - en: Port 10248 is in use; no permission to identify the process
    ru: Порт 10248 занят; нет прав, чтобы определить процесс
  - en: Port 10248 is not in use
    ru: Порт 10248 свободен
  - en: No data on port 10248
    ru: Нет данных о порте 10248
  - en: 'Port 10249: kube-proxy (metrics)'
    ru: 'Порт 10249: kube-proxy (метрики)'
  - en: 'Port {subject} is in use by {network.port-owner}: kube-proxy cannot serve metrics'
    ru: 'Порт {subject} занят процессом {network.port-owner}: kube-proxy не может отдавать метрики'
  - en: '{network.port-owner} is listening on port 10249'
    ru: '{network.port-owner} слушает порт 10249'
  - en: Port 10249 is in use; no permission to identify the process
    ru: Порт 10249 занят; нет прав, чтобы определить процесс
  - en: Port 10249 is not in use
    ru: Порт 10249 свободен
  - en: No data on port 10249
    ru: Нет данных о порте 10249
  - en: 'Port 10250: kubelet'
    ru: 'Порт 10250: kubelet'
  - en: 'Port {subject} is in use by {network.port-owner}: the kubelet cannot bind it, so kubectl logs and exec fail'
    ru: >-
      Порт {subject} занят процессом {network.port-owner}: kubelet не может его открыть, поэтому kubectl logs и exec не
      работают
  - en: '{network.port-owner} is listening on port 10250'
    ru: '{network.port-owner} слушает порт 10250'
  - en: Port 10250 is in use; no permission to identify the process
    ru: Порт 10250 занят; нет прав, чтобы определить процесс
  - en: Port 10250 is not in use
    ru: Порт 10250 свободен
  - en: No data on port 10250
    ru: Нет данных о порте 10250
  - en: 'Port 10256: kube-proxy (healthz)'
    ru: 'Порт 10256: kube-proxy (healthz)'
  - en: 'Port {subject} is in use by {network.port-owner}: load balancers need this port for Service health checks'
    ru: >-
      Порт {subject} занят процессом {network.port-owner}: этот порт нужен балансировщикам для проверки состояния
      Service
  - en: '{network.port-owner} is listening on port 10256'
    ru: '{network.port-owner} слушает порт 10256'
  - en: Port 10256 is in use; no permission to identify the process
    ru: Порт 10256 занят; нет прав, чтобы определить процесс
  - en: Port 10256 is not in use
    ru: Порт 10256 свободен
  - en: No data on port 10256
    ru: Нет данных о порте 10256
  - en: 'Port 10257: kube-controller-manager'
    ru: 'Порт 10257: kube-controller-manager'
  - en: 'Port {subject} is in use by {network.port-owner}: kube-controller-manager cannot bind it'
    ru: 'Порт {subject} занят процессом {network.port-owner}: kube-controller-manager не может его открыть'
  - en: '{network.port-owner} is listening on port 10257'
    ru: '{network.port-owner} слушает порт 10257'
  - en: Port 10257 is in use; no permission to identify the process
    ru: Порт 10257 занят; нет прав, чтобы определить процесс
  - en: Port 10257 is not in use
    ru: Порт 10257 свободен
  - en: No data on port 10257
    ru: Нет данных о порте 10257
  - en: 'Port 10259: kube-scheduler'
    ru: 'Порт 10259: kube-scheduler'
  - en: 'Port {subject} is in use by {network.port-owner}: kube-scheduler cannot bind it'
    ru: 'Порт {subject} занят процессом {network.port-owner}: kube-scheduler не может его открыть'
  - en: '{network.port-owner} is listening on port 10259'
    ru: '{network.port-owner} слушает порт 10259'
  - en: Port 10259 is in use; no permission to identify the process
    ru: Порт 10259 занят; нет прав, чтобы определить процесс
  - en: Port 10259 is not in use
    ru: Порт 10259 свободен
  - en: No data on port 10259
    ru: Нет данных о порте 10259
  - en: 'Port 2379: etcd'
    ru: 'Порт 2379: etcd'
  - en: 'Port {subject} is in use by {network.port-owner}: etcd cannot bind it'
    ru: 'Порт {subject} занят процессом {network.port-owner}: etcd не может его открыть'
  - en: '{network.port-owner} is listening on port 2379'
    ru: '{network.port-owner} слушает порт 2379'
  - en: Port 2379 is in use; no permission to identify the process
    ru: Порт 2379 занят; нет прав, чтобы определить процесс
  - en: Port 2379 is not in use
    ru: Порт 2379 свободен
  - en: No data on port 2379
    ru: Нет данных о порте 2379
  - en: 'Port 2380: etcd (peers)'
    ru: 'Порт 2380: etcd (peer)'
  - en: 'Port {subject} is in use by {network.port-owner}: etcd peers cannot reach this member'
    ru: 'Порт {subject} занят процессом {network.port-owner}: этот участник etcd недоступен остальным'
  - en: '{network.port-owner} is listening on port 2380'
    ru: '{network.port-owner} слушает порт 2380'
  - en: Port 2380 is in use; no permission to identify the process
    ru: Порт 2380 занят; нет прав, чтобы определить процесс
  - en: Port 2380 is not in use
    ru: Порт 2380 свободен
  - en: No data on port 2380
    ru: Нет данных о порте 2380
  - en: 'Port 6443: kube-apiserver'
    ru: 'Порт 6443: kube-apiserver'
  - en: 'Port {subject} is in use by {network.port-owner}: kube-apiserver cannot bind it'
    ru: 'Порт {subject} занят процессом {network.port-owner}: kube-apiserver не может его открыть'
  - en: '{network.port-owner} is listening on port 6443'
    ru: '{network.port-owner} слушает порт 6443'
  - en: Port 6443 is in use; no permission to identify the process
    ru: Порт 6443 занят; нет прав, чтобы определить процесс
  - en: Port 6443 is not in use
    ru: Порт 6443 свободен
  - en: No data on port 6443
    ru: Нет данных о порте 6443
  - en: Listening ports and processes
    ru: Открытые порты и процессы, которые их слушают
  - en: Network managers controlling pod interfaces
    ru: 'Службы, управляющие интерфейсами подов'
  - en: systemd-networkd manages {subject} ({network.networkd-setup})
    ru: systemd-networkd управляет {subject} ({network.networkd-setup})
  - en: NetworkManager manages {subject} ({network.nm-state})
    ru: NetworkManager управляет {subject} ({network.nm-state})
  - en: Only the CNI plugin manages pod interfaces
    ru: Интерфейсами подов управляет только плагин CNI
  - en: CIDR overlap with the node network
    ru: Пересечение CIDR с сетью узла
  - en: '{subject} overlaps the node network {network.pod-range-overlap}'
    ru: '{subject} пересекается с сетью узла {network.pod-range-overlap}'
  - en: Pod and Service CIDRs do not overlap the node network
    ru: CIDR подов и Service не пересекаются с сетью узла
  - en: rp_filter on pod interfaces
    ru: rp_filter на интерфейсах подов
  - en: 'rp_filter is 1 on {subject}: Cilium packets are dropped'
    ru: 'rp_filter на {subject} равен 1: пакеты Cilium отбрасываются'
  - en: No strict rp_filter on pod interfaces
    ru: Строгий режим rp_filter на интерфейсах подов не включён
  - en: No data on the rp_filter setting of pod interfaces
    ru: Нет данных о значении rp_filter на интерфейсах подов
  - en: Pod CIDRs and services that manage pod interfaces
    ru: CIDR подов и службы, управляющие интерфейсами подов
  - en: Local DNS resolver
    ru: Локальный DNS-резолвер
  - en: '/etc/resolv.conf points to {network.nameserver}, but nothing is listening on port 53: DNS lookups fail'
    ru: 'В /etc/resolv.conf указан {network.nameserver}, но порт 53 не слушает ни один процесс: имена не разрешаются'
  - en: The local resolver is listening, or none is used
    ru: Локальный резолвер слушает порт или не используется
  - en: No data on the local DNS resolver
    ru: Нет данных о локальном DNS-резолвере
  - en: Host lookup sources (nsswitch.conf)
    ru: Порядок разрешения имён (nsswitch.conf)
  - en: 'API server hostname {network.listed-server} is in /etc/hosts, but lookups in that file are disabled in /etc/nsswitch.conf'
    ru: 'Имя API-сервера {network.listed-server} есть в /etc/hosts, но поиск по этому файлу отключён в /etc/nsswitch.conf'
  - en: '/etc/hosts lookups are disabled in /etc/nsswitch.conf: {network.name-order}'
    ru: 'В /etc/nsswitch.conf отключён поиск имён в /etc/hosts: {network.name-order}'
  - en: 'DNS lookups are disabled in /etc/nsswitch.conf: {network.name-order}'
    ru: 'В /etc/nsswitch.conf отключён поиск имён через DNS: {network.name-order}'
  - en: No host lookup problems in /etc/nsswitch.conf
    ru: В /etc/nsswitch.conf нет проблем с разрешением имён
  - en: No data on host lookup sources (nsswitch.conf)
    ru: Нет данных о порядке разрешения имён (nsswitch.conf)
  - en: Node DNS servers
    ru: DNS-серверы узла
  - en: '/etc/resolv.conf lists no DNS server: image pulls fail, and CoreDNS has no upstream'
    ru: 'В /etc/resolv.conf нет DNS-серверов: образы не скачиваются, у CoreDNS нет upstream'
  - en: 'No DNS server in /etc/resolv.conf answers: the next image pull is likely to fail'
    ru: 'Ни один DNS-сервер из /etc/resolv.conf не отвечает: следующий образ, скорее всего, не скачается'
  - en: '/etc/resolv.conf lists {network.nameserver-count} DNS servers: the kubelet passes only three to pods'
    ru: 'DNS-серверов в /etc/resolv.conf: {network.nameserver-count}; kubelet передаёт подам только три'
  - en: 'DNS servers configured: {network.nameserver-count}'
    ru: 'Настроено DNS-серверов: {network.nameserver-count}'
  - en: No data on node DNS servers
    ru: Нет данных о DNS-серверах узла
  - en: Node hostname resolution
    ru: Разрешение имени узла
  - en: 'The node hostname resolves to {subject}, which is not this node''s IP address: check /etc/hosts'
    ru: 'Имя узла разрешается в чужой IP-адрес {subject}: проверьте /etc/hosts'
  - en: 'The node hostname does not resolve: kubeadm warns about this, and some agents need a resolvable hostname'
    ru: 'Имя узла не разрешается: kubeadm предупреждает об этом, а некоторым агентам нужно, чтобы оно разрешалось'
  - en: The node hostname resolves to {subject}
    ru: Имя узла разрешается в {subject}
  - en: No data on node hostname resolution
    ru: Нет данных о том, разрешается ли имя узла
  - en: DNS search domains
    ru: Домены поиска DNS
  - en: 'Too many search domains in /etc/resolv.conf: the kubelet drops some (the limit is 32, including three cluster domains)'
    ru: >-
      В /etc/resolv.conf слишком много доменов поиска: kubelet отбрасывает лишние (лимит — 32, включая три домена кластера)
  - en: 'The node has more than three DNS search domains: this kubelet version allows six in total and adds three itself'
    ru: 'На узле больше трёх доменов поиска DNS: эта версия kubelet допускает всего шесть, а три добавляет сама'
  - en: DNS search domains are within the limit
    ru: Число доменов поиска DNS не превышает лимит
  - en: No data on DNS search domains
    ru: Нет данных о доменах поиска DNS
  - en: API server hostname resolution
    ru: Разрешение имени API-сервера
  - en: '{network.server-name} from the kubelet kubeconfig does not resolve on this node'
    ru: Имя {network.server-name} из kubeconfig kubelet не разрешается на этом узле
  - en: '{network.server-name} resolves'
    ru: Имя {network.server-name} разрешается
  - en: The API server is specified by IP address
    ru: 'Для подключения к API-серверу указан IP-адрес, а не имя'
  - en: No data on API server hostname resolution
    ru: Нет данных о том, разрешается ли имя API-сервера
  - en: Name resolution on the node
    ru: Разрешение имён на узле
  - en: Bonded network interfaces
    ru: Интерфейсы в bond
  - en: Bond member {subject} is {network.bond-member}
    ru: Интерфейс {subject} в bond имеет состояние {network.bond-member}
  - en: All bond members are up, or no bond is used
    ru: Все интерфейсы в bond подняты или bond не используется
  - en: No data on bonded network interfaces
    ru: Нет данных об интерфейсах, объединённых в bond
  - en: Pod interfaces attached to the cni0 bridge
    ru: Подключение подов к мосту cni0
  - en: 'Pod interfaces detached from bridge cni0: {network.unbridged}'
    ru: 'Интерфейсов подов, отключённых от моста cni0: {network.unbridged}'
  - en: Pod interfaces are attached to the bridge, or no bridge is used
    ru: Интерфейсы подов подключены к мосту или мост не используется
  - en: No data on whether pods are attached to the network bridge
    ru: Нет данных о подключении подов к сетевому мосту
  - en: Pod network bridge state
    ru: Состояние моста в сети подов
  - en: 'Bridge {subject} is down: pods on this node have no connectivity'
    ru: 'Мост {subject} выключен: у подов этого узла нет сети'
  - en: 'Pod network bridges are up, or none are used'
    ru: Мосты в сети подов подняты или не используются
  - en: No data on the state of the pod network bridge
    ru: Нет данных о состоянии сетевого моста подов
  - en: NIC duplex mode
    ru: Режим дуплекса сетевых карт
  - en: '{subject} runs at half duplex: mismatch between the NIC and the switch port'
    ru: '{subject} работает в полудуплексе: режимы сетевой карты и порта коммутатора не совпадают'
  - en: No NIC runs at half duplex
    ru: Нет интерфейсов в полудуплексном режиме
  - en: No data on NIC duplex mode
    ru: Нет данных о режиме дуплекса сетевых карт
  - en: Ephemeral port range
    ru: Диапазон эфемерных портов
  - en: >-
      Ephemeral ports start at {network.local-ports} and overlap NodePorts 30000-32767. A range starting below 10251 can
      also include 6443 and 10250. Reserve these ports in net.ipv4.ip_local_reserved_ports
    ru: >-
      Эфемерные порты начинаются с {network.local-ports} и пересекаются с NodePort 30000-32767. Если диапазон начинается
      ниже 10251, в него могут попасть и 6443 и 10250. Зарезервируйте эти порты в net.ipv4.ip_local_reserved_ports
  - en: Ephemeral ports start at {network.local-ports}
    ru: Эфемерные порты начинаются с {network.local-ports}
  - en: No data on the ephemeral port range
    ru: Нет данных о диапазоне эфемерных портов
  - en: Neighbor (ARP) table usage
    ru: Заполнение таблицы соседей (ARP)
  - en: 'The neighbor table is {network.neighbors-percent}% full (gc_thresh3): new pods are unreachable'
    ru: 'Таблица соседей заполнена на {network.neighbors-percent}% (gc_thresh3): новые поды недоступны'
  - en: The neighbor table is {network.neighbors-percent}% full (gc_thresh3)
    ru: Таблица соседей заполнена на {network.neighbors-percent}% (gc_thresh3)
  - en: Neighbor table usage is {network.neighbors-percent}%
    ru: Занято {network.neighbors-percent}% таблицы соседей
  - en: No data on neighbor (ARP) table usage
    ru: Нет данных о заполнении таблицы соседей (ARP)
  - en: Overlay interfaces
    ru: Интерфейсы оверлейной сети
  - en: '{subject} is down: pods cannot reach other nodes'
    ru: '{subject} выключен: подам недоступны другие узлы'
  - en: Overlay interfaces are up, or none are used
    ru: Overlay-интерфейсы включены или не используются
  - en: No data on overlay interfaces
    ru: Нет данных об интерфейсах оверлейной сети
  - en: Overlay neighbor (ARP) entries
    ru: ARP-записи оверлейной сети
  - en: '{subject} has routes to other nodes but no neighbor entries: the CNI agent did not create them'
    ru: 'У {subject} есть маршруты к другим узлам, но нет ARP-записей для них: агент CNI не создал эти записи'
  - en: '{subject} has routes to other nodes but no forwarding (FDB) entries'
    ru: У {subject} есть маршруты к другим узлам, но нет записей FDB
  - en: Overlay neighbor entries exist, or none are needed
    ru: ARP-записи оверлейной сети созданы или не требуются
  - en: No data on overlay neighbor entries
    ru: Нет данных об ARP-записях оверлейной сети
  - en: IP forwarding on pod interfaces
    ru: IP-форвардинг на интерфейсах подов
  - en: 'IP forwarding is off on {subject}: packets from this interface are dropped even if net.ipv4.ip_forward is on'
    ru: >-
      На {subject} выключен IP-форвардинг: пакеты с этого интерфейса отбрасываются, даже если net.ipv4.ip_forward
      включён
  - en: No pod interface has IP forwarding disabled
    ru: IP-форвардинг не отключён ни на одном интерфейсе подов
  - en: No data on IP forwarding for pod interfaces
    ru: Нет данных об IP-форвардинге на интерфейсах подов
  - en: Policy routing rules
    ru: Правила маршрутизации (ip rule)
  - en: Rule {subject} ({network.rule}) routes all traffic through a VPN, including pod and Service traffic
    ru: Правило {subject} ({network.rule}) направляет в VPN весь трафик, включая трафик подов и Service
  - en: 'Rule {subject} rejects packets: {network.rule}'
    ru: 'Правило {subject} отклоняет пакеты: {network.rule}'
  - en: No conflicting policy routing rules
    ru: Нет конфликтующих правил маршрутизации
  - en: No data on policy routing rules
    ru: Нет данных о правилах маршрутизации (ip rule)
  - en: Packet receive errors
    ru: Ошибки приёма пакетов
  - en: The receive error rate on {subject} is above 1% ({network.receive-errors} per million packets)
    ru: Доля ошибок приёма на {subject} выше 1% ({network.receive-errors} на миллион пакетов)
  - en: No interface has a high receive error rate
    ru: Нет интерфейсов с высокой долей ошибок приёма
  - en: No data on packet receive errors
    ru: Нет данных об ошибках приёма пакетов
  - en: Default routing rules
    ru: Стандартные правила маршрутизации
  - en: 'No routing rule (ip rule) for the "local" table: the node does not respond on its own addresses'
    ru: 'Нет правила маршрутизации (ip rule) для таблицы "local": узел не отвечает по своим адресам'
  - en: 'No routing rule (ip rule) for the "main" table: its routes, including pod routes, are ignored'
    ru: 'Нет правила маршрутизации (ip rule) для таблицы "main": её маршруты, включая маршруты подов, не действуют'
  - en: Routing rules exist for the "local" and "main" tables
    ru: Правила маршрутизации для таблиц "local" и "main" заданы
  - en: No data on default routing rules
    ru: Нет данных о стандартных правилах маршрутизации
  - en: Routing rules, interfaces, ARP table and network limits
    ru: Правила маршрутизации, интерфейсы, таблица ARP и сетевые лимиты
  - en: HTTP proxy settings of systemd units and static pods
    ru: Настройки HTTP-прокси в юнитах systemd и статических подах
  - en: Pod traffic forwarding
    ru: Форвардинг трафика подов
  - en: 'Forwarded packets are dropped, and no CNI rule allows pod traffic: {firewall.forward-drops}'
    ru: 'Транзитные пакеты отбрасываются, и нет правила CNI, разрешающего трафик подов: {firewall.forward-drops}'
  - en: No firewall rule drops forwarded pod traffic
    ru: Файрвол не отбрасывает транзитный трафик подов
  - en: iptables table compatibility
    ru: Совместимость таблиц iptables
  - en: 'Table {firewall.incompatible-table} contains native nft rules: iptables cannot read it'
    ru: 'В таблице {firewall.incompatible-table} есть нативные правила nft: iptables не может её прочитать'
  - en: No tables incompatible with iptables detected
    ru: Несовместимых с iptables таблиц не обнаружено
  - en: Firewall rules
    ru: Правила файрвола
  - en: Firewall service conflicts
    ru: Конфликты служб файрвола
  - en: 'Two firewall services are active: reloading either overwrites the other''s rules and the cluster rules'
    ru: 'Активны две службы файрвола: перезагрузка любой из них затирает правила другой и правила кластера'
  - en: At most one firewall service is active
    ru: Активно не более одной службы файрвола
  - en: No data on firewall service conflicts
    ru: Нет данных о конфликтах между службами файрвола
  - en: 'Firewall services: firewalld, ufw, nftables'
    ru: 'Службы файрвола: firewalld, ufw, nftables'
  - en: Route and ARP entry for the API server
    ru: Маршрут и ARP-запись для API-сервера
  - en: 'A route discards all traffic to the API server: {network.discarding-route}'
    ru: 'Маршрут отбрасывает весь трафик к API-серверу: {network.discarding-route}'
  - en: 'The API server does not respond, and its address has a static ARP entry: {network.pinned-neighbor}'
    ru: 'API-сервер не отвечает, а для его адреса задана статическая ARP-запись: {network.pinned-neighbor}'
  - en: No route or static ARP entry blocks the API server
    ru: Маршруты и статические ARP-записи не мешают доступу к API-серверу
  - en: Cluster ports in the firewalld zone
    ru: Порты кластера в зоне firewalld
  - en: 'Listening port {subject} is not open in firewalld zone {firewall.zone}: other nodes cannot reach it'
    ru: 'Порт {subject} используется, но не открыт в зоне firewalld {firewall.zone}: он недоступен другим узлам'
  - en: 'Listening port {subject} is not open in firewalld zone {firewall.zone}: other etcd members cannot reach it'
    ru: 'Порт {subject} используется, но не открыт в зоне firewalld {firewall.zone}: он недоступен другим участникам etcd'
  - en: 'The cluster ports in use are open in firewalld zone {firewall.zone}'
    ru: 'Используемые порты кластера открыты в зоне firewalld {firewall.zone}'
  - en: firewalld is not running
    ru: firewalld не запущен
  - en: No data on cluster ports in the firewalld zone
    ru: Нет данных о том, открыты ли порты кластера в зоне firewalld
  - en: firewalld zone configuration
    ru: Конфигурация зоны firewalld
  - en: DNS lookups fail in pods
    ru: В подах не разрешаются DNS-имена
  - en: A host firewall is active
    ru: Файрвол узла активен
  - en: iptables cannot read a table that contains native nft rules
    ru: iptables не может прочитать таблицу с нативными правилами nft
  - en: Rules also exist in iptables-legacy
    ru: Правила есть и в iptables-legacy
  - en: A firewall rejects traffic to a Service IP ("no route to host")
    ru: Файрвол отклоняет трафик к IP-адресу Service ("no route to host")
  - en: 'The IP address of the "kubernetes" Service does not respond'
    ru: 'Service "kubernetes" не отвечает по своему IP-адресу'
  - en: A netfilter module is not available in the kernel
    ru: Модуль netfilter недоступен в ядре
  - en: bird is listening on port 179
    ru: bird слушает порт 179
  - en: Connections to the API server time out
    ru: Таймаут подключений к API-серверу
  - en: Encapsulated packets have a bad checksum
    ru: У инкапсулированных пакетов неверная контрольная сумма
  - en: 'curl, nc or wget cannot connect'
    ru: 'Ошибка подключения в curl, nc или wget'
  - en: Pod network routes disappear
    ru: Маршруты сети подов пропадают
  - en: No route to host
    ru: Нет маршрута к хосту
  - en: The kubelet node IP is not on any interface
    ru: 'IP-адрес узла, заданный в kubelet, не назначен ни одному интерфейсу'
  - en: The output mentions checksum offload
    ru: В выводе упоминается checksum offload
  - en: A request to the cluster went through an HTTP proxy
    ru: Запрос к кластеру прошёл через HTTP-прокси
  - en: Calico Felix does not accept rp_filter in loose mode
    ru: Calico Felix не работает с rp_filter в режиме loose
  - en: Firewall
    ru: Файрвол
  - en: the firewall filters network traffic
    ru: файрвол фильтрует сетевой трафик
  - en: Network
    ru: Сеть
  - en: the kernel manages IP addresses and routes
    ru: IP-адресами и маршрутами управляет ядро
  - en: >-
      whether connections time out (blocked by a firewall or security group) or are "refused" (nothing is listening on
      the port)
    ru: >-
      завершаются ли подключения таймаутом (их блокирует файрвол или группа безопасности) или ошибкой "refused" (порт не
      слушает ни один процесс)
  - en: whether a node holds the virtual IP, and whether an API server responds on it
    ru: назначен ли виртуальный IP какому-либо узлу и отвечает ли по нему API-сервер
  - en: which DNS servers the node and CoreDNS use
    ru: какие DNS-серверы используют узел и CoreDNS
  - en: whether the Service has endpoints, and where the NAT rules send its traffic
    ru: есть ли у Service эндпоинты и куда правила NAT направляют его трафик
  - en: >-
      whether the kernel has the netfilter modules, and whether the netfilter tools on the host and in the container are
      compatible
    ru: есть ли в ядре модули netfilter и совместимы ли утилиты netfilter на хосте и в контейнере
  - en: A connection between nodes may be blocked
    ru: 'Возможно, соединение между узлами заблокировано'
  - en: The API server is behind a load balancer or a virtual IP
    ru: API-сервер находится за балансировщиком или виртуальным IP
  - en: A DNS lookup fails
    ru: Ошибка DNS-запроса
  - en: The pasted text mentions a Service or a host port
    ru: Во вставленном тексте упоминается Service или порт хоста
  - en: A netfilter tool or the kernel reports an error
    ru: Утилита netfilter или ядро сообщает об ошибке
  - en: 'The node IP and the cluster CIDRs use different IP families (IPv4, IPv6 or dual-stack)'
    ru: 'IP-адрес узла и CIDR кластера относятся к разным семействам (IPv4, IPv6 или dual-stack)'
  - en: 'List the same families, in the same order, for the node IP, pod CIDR and Service CIDR.'
    ru: 'Укажите одни и те же семейства в одном порядке для IP-адреса узла, CIDR подов и CIDR сервисов.'
  - en: >-
      /etc/hosts maps the API server hostname to a loopback address
    ru: >-
      В /etc/hosts имени API-сервера сопоставлен loopback-адрес
  - en: >-
      /etc/hosts on {node} maps {network.listed-server}, the hostname of another node, to a loopback address
    ru: >-
      В /etc/hosts на {node} имени другого узла, {network.listed-server}, сопоставлен loopback-адрес
  - en: >-
      Debian and Ubuntu map a host's own name to 127.0.1.1. If the file is copied to another node, the kubelet there connects to its own node instead of the API server.
    ru: >-
      Debian и Ubuntu сопоставляют имени хоста адрес 127.0.1.1. Если скопировать файл на другой узел, kubelet на нем подключается к своему узлу, а не к API-серверу.
  - en: >-
      The kubelet cannot reach the API server, and the node becomes NotReady.
    ru: >-
      kubelet не может подключиться к API-серверу, и узел переходит в NotReady.
  - en: >-
      The kubelet kubeconfig names another node, but that name resolves to 127.0.1.1 and connections are refused.
    ru: >-
      В kubeconfig kubelet указан другой узел, но его имя разрешается в 127.0.1.1, и соединения отклоняются.
  - en: >-
      In /etc/hosts, map the API server hostname to the IP address of the control plane node.
    ru: >-
      Укажите в /etc/hosts для имени API-сервера IP-адрес узла control plane.
  - en: >-
      Check the address that the hostname resolves to.
    ru: >-
      Проверьте, в какой адрес разрешается имя.
  - en: 'Pod traffic'
    ru: 'Трафик подов'
  - en: 'The CNI plugin sets up the routes and tunnels between pods.'
    ru: 'CNI-плагин настраивает маршруты и туннели между подами.'
  - en: 'Tests failed'
    ru: 'Тесты не пройдены'
  - en: 'Tests passed'
    ru: 'Тесты пройдены'
  - en: 'Pods, tunnels and addresses for the network tests'
    ru: 'Поды, туннели и адреса для сетевых тестов'
  - en: 'State of the tested pods after a failure'
    ru: 'Состояние проверенных подов после сбоя'
  - en: 'The tunnel between two nodes loses packets: {connectivity.failed}'
    ru: 'Туннель между двумя узлами теряет пакеты: {connectivity.failed}'
  - en: 'Webhook access from the API server'
    ru: 'Доступ к вебхукам с API-сервера'
  - en: 'The API server cannot reach a webhook pod: {connectivity.failed}'
    ru: 'Под вебхука недоступен с API-сервера: {connectivity.failed}'
  - en: 'A NetworkPolicy denies calls to a webhook: {connectivity.denied}'
    ru: 'NetworkPolicy запрещает вызовы вебхука: {connectivity.denied}'
  - en: 'The network path to the webhook pod works'
    ru: 'Сетевой путь до пода вебхука работает'
  - en: 'Small packets are lost too'
    ru: 'Маленькие пакеты тоже теряются'
  - en: 'Network tests'
    ru: 'Сетевые тесты'
  - en: 'Additional network tests for nodes with failures'
    ru: 'Дополнительные сетевые тесты для узлов со сбоями'
  - en: 'Packet counters before the failed tests are repeated'
    ru: 'Счетчики пакетов до повтора непройденных тестов'
  - en: 'Links, routes and rules of the node and the tested pods'
    ru: 'Интерфейсы, маршруты и правила узла и проверяемых подов'
  - en: 'Repeated network tests'
    ru: 'Повторные сетевые тесты'
  - en: 'Packet counters after the failed tests are repeated'
    ru: 'Счетчики пакетов после повтора непройденных тестов'
  - en: 'Network test results'
    ru: 'Результаты сетевых тестов'
  - en: 'Pod-to-pod traffic'
    ru: 'Трафик между подами'
  - en: 'A pod cannot reach another pod: {connectivity.failed}'
    ru: 'Под не может связаться с другим подом: {connectivity.failed}'
  - en: 'A NetworkPolicy denies the test traffic, which is not a fault: {connectivity.denied}'
    ru: 'NetworkPolicy запрещает тестовый трафик; это не сбой: {connectivity.denied}'
  - en: 'Pods reach the tested pods'
    ru: 'Проверенные поды доступны из подов'
  - en: 'No pod or address to test'
    ru: 'Нет пода или адреса для проверки'
  - en: 'Full-size packets'
    ru: 'Пакеты максимального размера'
  - en: 'Full-size packets between pods are lost: {connectivity.failed}'
    ru: 'Пакеты максимального размера между подами теряются: {connectivity.failed}'
  - en: 'Full-size packets reach the tested pods'
    ru: 'Пакеты максимального размера доходят до проверенных подов'
  - en: 'API server access from pods'
    ru: 'Доступ к API-серверу из подов'
  - en: 'A pod cannot connect to the API server: {connectivity.failed}'
    ru: 'Под не может подключиться к API-серверу: {connectivity.failed}'
  - en: 'Pods can connect to the API server'
    ru: 'Поды могут подключиться к API-серверу'
  - en: 'Cluster DNS queries from pods'
    ru: 'Запросы к DNS кластера из подов'
  - en: 'A pod cannot resolve a cluster name: {connectivity.failed}'
    ru: 'Под не может разрешить имя в кластере: {connectivity.failed}'
  - en: 'Pods resolve cluster names'
    ru: 'Поды разрешают имена в кластере'
  - en: 'Upstream DNS queries'
    ru: 'Запросы к вышестоящему DNS'
  - en: 'A DNS query for an external name fails: {connectivity.failed}'
    ru: 'DNS-запрос внешнего имени не выполняется: {connectivity.failed}'
  - en: 'Upstream DNS responds'
    ru: 'Вышестоящий DNS отвечает'
  - en: 'On Calico, set vxlanMode to Always and ipipMode to Never in the IPPool. With the operator, set encapsulation to VXLAN in the Installation.'
    ru: 'Для Calico задайте в IPPool vxlanMode: Always и ipipMode: Never. При установке оператором задайте encapsulation: VXLAN в Installation.'
  - en: 'Traffic from a pod to its own Service'
    ru: 'Трафик от пода к его собственному сервису'
  - en: 'No bridge stops packets that return to their pod'
    ru: 'Мосты не задерживают пакеты, которые возвращаются в свой под'
  - en: 'Hairpin mode is off on {subject}, so its pod cannot reach itself through a Service. Set hairpinMode to true in the CNI configuration, then recreate the pod'
    ru: 'На {subject} выключен режим hairpin, поэтому под не может обратиться к себе через сервис. Задайте hairpinMode: true в конфигурации CNI и пересоздайте под'
  - en: 'Traffic to node addresses'
    ru: 'Трафик на адреса узлов'
  - en: 'A node responds neither to ping nor on the kubelet port: {connectivity.failed}'
    ru: 'Узел не отвечает ни на ping, ни на порту kubelet: {connectivity.failed}'
  - en: 'The tested node addresses respond'
    ru: 'Проверенные адреса узлов отвечают'
  - en: 'A firewall rule drops traffic between pods, Services or DNS servers'
    ru: 'Правило файрвола отбрасывает трафик подов, Service или DNS'
  - en: 'A firewall rule on {node} drops cluster traffic'
    ru: 'Правило файрвола на {node} отбрасывает трафик кластера'
  - en: 'Test packets between two pods are lost, and the route lookup on this node fails or selects an interface that does not lead to the pod.'
    ru: 'Тестовые пакеты между двумя подами теряются, а поиск маршрута на этом узле завершается ошибкой или выбирает интерфейс, который не ведет к поду.'
  - en: 'Look for an interface that is down, and for routes or rules that override those of the CNI plugin.'
    ru: 'Найдите выключенный интерфейс, а также маршруты или правила, перекрывающие маршруты CNI-плагина.'
  - en: 'Restart the CNI agent pod on {node}, so that it recreates its routes and tunnel entries.'
    ru: 'Перезапустите под CNI-агента на {node}, чтобы он заново создал маршруты и записи туннеля.'
  - en: 'Pod traffic on the node can be interrupted briefly.'
    ru: 'Трафик подов на узле может ненадолго прерваться.'
  - en: 'The kernel forwards a packet only if forwarding is enabled on the interface that received it.'
    ru: 'Ядро пересылает пакет, только если на принявшем его интерфейсе включен forwarding.'
  - en: 'IP forwarding is off on an interface that carries pod traffic'
    ru: 'IP forwarding выключен на интерфейсе с трафиком подов'
  - en: '{node} does not forward pod traffic: {connectivity.drop-evidence}'
    ru: '{node} не пересылает трафик подов: {connectivity.drop-evidence}'
  - en: 'Set this sysctl to 1, and correct the file in /etc/sysctl.d or the network manager setting that turns it off.'
    ru: 'Установите этот sysctl в 1 и исправьте файл в /etc/sysctl.d или настройку сетевого менеджера, которая его выключает.'
  - en: 'The IPReversePathFilter counter grew with the test packets: they arrive on an interface that the node would not use for the reply.'
    ru: 'Счетчик IPReversePathFilter вырос вместе с тестовыми пакетами: они приходят на интерфейс, через который узел не стал бы отвечать.'
  - en: 'Reverse path filtering (rp_filter) drops pod traffic'
    ru: 'Фильтрация обратного пути (rp_filter) отбрасывает трафик подов'
  - en: 'Correct the routes so that both directions use the same interface.'
    ru: 'Исправьте маршруты так, чтобы оба направления использовали один интерфейс.'
  - en: 'A node needs the tunnel MAC address and the IP address of each peer. With a wrong entry, packets are lost without an error.'
    ru: 'Узлу нужны MAC-адрес туннеля и IP-адрес каждого соседа. При неверной записи пакеты теряются без ошибок.'
  - en: 'A VXLAN neighbor or FDB entry is stale or missing'
    ru: 'Запись соседа или FDB для VXLAN устарела или отсутствует'
  - en: '{connectivity.drop-location} on {node} has a stale or missing entry for another node'
    ru: 'У {connectivity.drop-location} на {node} устарела или отсутствует запись для другого узла'
  - en: 'If the entry is still wrong, restart the agent on the other node, so that it publishes its current addresses.'
    ru: 'Если запись по-прежнему неверна, перезапустите агент на другом узле, чтобы он опубликовал текущие адреса.'
  - en: 'A VXLAN device accepts only packets with its own UDP port and VNI.'
    ru: 'Устройство VXLAN принимает только пакеты со своим UDP-портом и VNI.'
  - en: 'Nodes use different VXLAN ports or VNIs'
    ru: 'Узлы используют разные порты или VNI для VXLAN'
  - en: 'The VXLAN port or VNI of {connectivity.drop-location} on {node} differs from that of another node'
    ru: 'Порт или VNI у {connectivity.drop-location} на {node} не такой, как на другом узле'
  - en: 'Configure the same VXLAN port and VNI for the CNI plugin on all nodes.'
    ru: 'Задайте в CNI-плагине одинаковые порт и VNI для VXLAN на всех узлах.'
  - en: 'Small packets pass, but full-size packets are lost. Connections open and then hang on large responses.'
    ru: 'Маленькие пакеты проходят, а пакеты максимального размера теряются. Соединения открываются и зависают на больших ответах.'
  - en: 'The path MTU between pods is lower than the pod MTU'
    ru: 'MTU пути между подами меньше MTU пода'
  - en: 'Measure the path MTU to the other node.'
    ru: 'Измерьте MTU пути до другого узла.'
  - en: 'Raise the MTU of that path, or lower the CNI MTU and recreate the pods. VXLAN needs 50 bytes over IPv4.'
    ru: 'Увеличьте MTU этого пути либо уменьшите MTU в CNI и пересоздайте поды. Для VXLAN поверх IPv4 нужно 50 байт.'
  - en: 'Capture on both nodes while you repeat the tests. If the packets arrive, check nftables and tc on the receiver.'
    ru: 'Запустите захват на обоих узлах и повторите тесты. Если пакеты приходят, проверьте nftables и tc на получателе.'
  - en: 'Allow the VXLAN UDP port between all nodes, in both directions.'
    ru: 'Разрешите UDP-порт VXLAN между всеми узлами в обоих направлениях.'
  - en: 'A pod reaches the backends directly, but not through the Service. The Service rules on the node, the endpoints or the kubelet clusterDNS address may be wrong.'
    ru: 'Бэкенды доступны из пода напрямую, но не через Service. Возможно, неверны правила Service на узле, эндпоинты или адрес clusterDNS в kubelet.'
  - en: 'A Service IP does not respond, although its backends do'
    ru: 'IP-адрес Service не отвечает, хотя его бэкенды доступны'
  - en: 'Compare the failed address with the Services and their endpoints.'
    ru: 'Сравните недоступный адрес с Service и их эндпоинтами.'
  - en: 'The interface {connectivity.drop-location} on {node} is down'
    ru: 'Интерфейс {connectivity.drop-location} на {node} выключен'
  - en: 'An interface that carries pod traffic is down'
    ru: 'Интерфейс, через который идет трафик подов, выключен'
  - en: 'An interface that is administratively down passes no packets, and the kernel removes its routes.'
    ru: 'Выключенный интерфейс не передает пакеты, а ядро удаляет его маршруты.'
  - en: 'Set the interface up and restore its routes. Exclude CNI interfaces from the network manager.'
    ru: 'Включите интерфейс и восстановите его маршруты. Исключите интерфейсы CNI из управления сетевого менеджера.'
  - en: '{node} has no {connectivity.drop-location} device, which other nodes use to reach its pods'
    ru: 'На {node} нет устройства {connectivity.drop-location}, через которое другие узлы обращаются к его подам'
  - en: 'The VXLAN device is missing on a node'
    ru: 'На узле нет устройства VXLAN'
  - en: 'Without the device, the node can neither send nor receive encapsulated pod traffic.'
    ru: 'Без этого устройства узел не может отправлять и принимать инкапсулированный трафик подов.'
  - en: 'The MAC address of {connectivity.drop-location} on {node} is not the one that the other nodes have recorded'
    ru: 'MAC-адрес {connectivity.drop-location} на {node} отличается от записанного на других узлах'
  - en: 'The MAC address of a VXLAN device has changed'
    ru: 'MAC-адрес устройства VXLAN изменился'
  - en: 'The device discards frames for its former address. systemd-udevd can replace the address after the device is created.'
    ru: 'Устройство отбрасывает кадры для прежнего адреса. systemd-udevd может заменить адрес после создания устройства.'
  - en: 'Restore the recorded address, and set MACAddressPolicy=none for the device in a systemd .link file.'
    ru: 'Верните записанный адрес и задайте для устройства MACAddressPolicy=none в файле .link systemd.'
  - en: '{connectivity.drop-location} on {node} sends from an address or interface that cannot reach the other nodes'
    ru: '{connectivity.drop-location} на {node} отправляет пакеты с адреса или интерфейса, с которого другие узлы недоступны'
  - en: 'A VXLAN device is bound to the wrong address or interface'
    ru: 'Устройство VXLAN привязано к неверному адресу или интерфейсу'
  - en: 'The device keeps the source address and the parent interface that it was created with.'
    ru: 'Устройство сохраняет адрес источника и родительский интерфейс, с которыми было создано.'
  - en: 'Correct the node address or interface in the CNI configuration.'
    ru: 'Исправьте адрес или интерфейс узла в конфигурации CNI.'
  - en: 'The MTU of {connectivity.drop-location} on {node} is too small for full-size pod packets'
    ru: 'MTU {connectivity.drop-location} на {node} слишком мал для полноразмерных пакетов подов'
  - en: 'An MTU on the node is too small for full-size pod packets'
    ru: 'MTU на узле слишком мал для полноразмерных пакетов подов'
  - en: 'If the network between the nodes carries larger packets, raise this MTU, also in the network configuration of {node}.'
    ru: 'Если сеть между узлами пропускает пакеты большего размера, увеличьте этот MTU, в том числе в сетевых настройках {node}.'
  - en: 'Packets that the network cannot carry are lost. To undo it, set the previous MTU.'
    ru: 'Пакеты, которые сеть не пропускает, будут теряться. Для отмены верните прежний MTU.'
  - en: 'Otherwise lower the MTU in the CNI configuration, and recreate the pods.'
    ru: 'Иначе уменьшите MTU в конфигурации CNI и пересоздайте поды.'
  - en: 'The veth interface {connectivity.drop-location} on {node} is not attached to the bridge {connectivity.drop-evidence}'
    ru: 'Интерфейс veth {connectivity.drop-location} на {node} не подключен к мосту {connectivity.drop-evidence}'
  - en: 'The veth interface of a pod is detached from the bridge'
    ru: 'Интерфейс veth пода отключен от моста'
  - en: 'The CNI plugin attaches the interface only when the pod is created. Without the bridge, the pod cannot reach its gateway.'
    ru: 'Плагин CNI подключает интерфейс только при создании пода. Без моста поду недоступен его шлюз.'
  - en: 'Recreate the pod, so that the CNI plugin sets up its network again.'
    ru: 'Пересоздайте под, чтобы плагин CNI заново настроил его сеть.'
  - en: 'The pod is unavailable until its controller replaces it.'
    ru: 'Под недоступен, пока контроллер не создаст новый.'
  - en: 'The bridge port {connectivity.drop-location} on {node} does not pass pod traffic: {connectivity.drop-evidence}'
    ru: 'Порт моста {connectivity.drop-location} на {node} не пропускает трафик подов: {connectivity.drop-evidence}'
  - en: 'A bridge port setting blocks pod traffic'
    ru: 'Настройка порта моста блокирует трафик подов'
  - en: 'A bridge delivers a frame only if the state, isolation, VLAN and FDB entries of its ports allow it.'
    ru: 'Мост доставляет кадр, только если это допускают состояние, изоляция, VLAN и записи FDB его портов.'
  - en: 'Compare the port with those of working pods.'
    ru: 'Сравните порт с портами работающих подов.'
  - en: 'Revert this setting with the bridge command, and in the CNI configuration if it is set there.'
    ru: 'Отмените эту настройку командой bridge и в конфигурации CNI, если она задана там.'
  - en: 'The bridge {connectivity.drop-location} on {node} lacks the gateway address of its pods: {connectivity.drop-evidence}'
    ru: 'У моста {connectivity.drop-location} на {node} нет адреса шлюза его подов: {connectivity.drop-evidence}'
  - en: 'The pod gateway address is missing from the bridge'
    ru: 'На мосту нет адреса шлюза подов'
  - en: 'Pods send everything beyond their subnet to this address, and nothing answers for it.'
    ru: 'Поды отправляют на этот адрес все пакеты за пределы своей подсети, но он не отвечает.'
  - en: 'Add the address to the bridge, with the prefix length of the pod subnet.'
    ru: 'Добавьте адрес мосту, указав длину префикса подсети подов.'
  - en: 'Replies between pods on {connectivity.drop-location} on {node} bypass the Service rules: {connectivity.drop-evidence}'
    ru: 'Ответы между подами на {connectivity.drop-location} узла {node} обходят правила Service: {connectivity.drop-evidence}'
  - en: 'Bridged replies bypass the Service rules'
    ru: 'Ответы через мост обходят правила Service'
  - en: 'Without br_netfilter, a reply from a backend on the same bridge keeps the pod address, and the client discards it.'
    ru: 'Без br_netfilter ответ пода на том же мосту сохраняет адрес пода, и клиент его отбрасывает.'
  - en: 'Load br_netfilter and set this sysctl to 1, also in /etc/modules-load.d and /etc/sysctl.d.'
    ru: 'Загрузите br_netfilter и установите этот sysctl в 1, в том числе в /etc/modules-load.d и /etc/sysctl.d.'
  - en: 'The address {connectivity.drop-evidence} is in use elsewhere in the cluster, but is also assigned to {connectivity.drop-location} on {node}'
    ru: 'Адрес {connectivity.drop-evidence} уже используется в кластере, но назначен также интерфейсу {connectivity.drop-location} на {node}'
  - en: 'A duplicate IP address captures cluster traffic'
    ru: 'Дублирующийся IP-адрес перехватывает трафик кластера'
  - en: 'The kernel keeps packets for a local address, and discards packets that arrive from it.'
    ru: 'Ядро не пересылает пакеты для локального адреса и отбрасывает пакеты, пришедшие с него.'
  - en: 'Remove the address from this interface and from the configuration that assigns it.'
    ru: 'Удалите адрес с этого интерфейса и из конфигурации, которая его назначает.'
  - en: 'A neighbor entry of {connectivity.drop-location} on {node} has the wrong MAC address'
    ru: 'В записи соседа для {connectivity.drop-location} на {node} неверный MAC-адрес'
  - en: 'A neighbor (ARP) entry has the wrong MAC address'
    ru: 'В записи соседа (ARP) неверный MAC-адрес'
  - en: 'Frames go to an address that the next hop does not have. The kernel never updates a permanent entry.'
    ru: 'Кадры уходят на адрес, которого нет у следующего узла пути. Постоянную запись ядро не обновляет.'
  - en: 'Delete the entry with ip neighbor del, and remove it from the configuration that adds it.'
    ru: 'Удалите запись командой ip neighbor del и из конфигурации, которая ее добавляет.'
  - en: '{connectivity.drop-location} on {node} does not answer ARP requests: {connectivity.drop-evidence}'
    ru: '{connectivity.drop-location} на {node} не отвечает на запросы ARP: {connectivity.drop-evidence}'
  - en: 'ARP is disabled on an interface that carries pod traffic'
    ru: 'На интерфейсе с трафиком подов отключен ARP'
  - en: 'The MAC address of the next hop stays unresolved, so no packet is sent to it.'
    ru: 'MAC-адрес следующего узла пути не определяется, поэтому пакеты ему не отправляются.'
  - en: 'Revert this setting, also in /etc/sysctl.d or the network manager.'
    ru: 'Отмените эту настройку, в том числе в /etc/sysctl.d или сетевом менеджере.'
  - en: 'On {node}, the network namespace of {connectivity.drop-location} has no default route'
    ru: 'В сетевом пространстве имен {connectivity.drop-location} на {node} нет маршрута по умолчанию'
  - en: 'The pod {connectivity.no-address} on {node} has no IP address: the address of eth0, or the veth pair, is missing'
    ru: 'У пода {connectivity.no-address} на {node} нет IP-адреса: отсутствует адрес eth0 или пара veth'
  - en: 'A running pod has no IP address'
    ru: 'У работающего пода нет IP-адреса'
  - en: 'The CNI plugin sets up the interface only when the pod is created. The API still shows the address that it assigned.'
    ru: 'Плагин CNI настраивает интерфейс только при создании пода. API по-прежнему показывает назначенный адрес.'
  - en: 'A pod has no default route'
    ru: 'У пода нет маршрута по умолчанию'
  - en: 'The pod can reach only its own subnet. The CNI plugin adds routes only when the pod is created.'
    ru: 'Поду доступна только его подсеть. Плагин CNI добавляет маршруты только при создании пода.'
  - en: 'If the fault returns, check the containers of the pod that have NET_ADMIN.'
    ru: 'Если сбой повторится, проверьте контейнеры пода с правом NET_ADMIN.'
  - en: 'A route in {connectivity.drop-location} on {node} has a wrong gateway, prefix or type'
    ru: 'У маршрута в {connectivity.drop-location} на {node} неверный шлюз, префикс или тип'
  - en: 'A route inside a pod is wrong'
    ru: 'Неверный маршрут внутри пода'
  - en: 'The route discards the packets, or sends them to a next hop other than the node.'
    ru: 'Маршрут отбрасывает пакеты или отправляет их не через узел.'
  - en: 'A firewall rule in the network namespace of a pod on {node} drops its traffic'
    ru: 'Правило файрвола в сетевом пространстве имен пода на {node} отбрасывает его трафик'
  - en: 'A firewall rule inside a pod drops its traffic'
    ru: 'Правило файрвола внутри пода отбрасывает его трафик'
  - en: 'Each pod has its own rules, which the firewall tools on the node do not list.'
    ru: 'У каждого пода свои правила, и инструменты файрвола на узле их не показывают.'
  - en: 'A routing rule on {node} diverts or discards cluster traffic to {connectivity.drop-location}'
    ru: 'Правило маршрутизации на {node} уводит или отбрасывает трафик кластера к {connectivity.drop-location}'
  - en: 'A policy routing rule diverts pod traffic'
    ru: 'Правило маршрутизации уводит трафик подов'
  - en: 'The rule applies before the main table, which has the routes of the CNI plugin.'
    ru: 'Правило применяется раньше таблицы main, в которой находятся маршруты плагина CNI.'
  - en: 'Remove the rule or exempt cluster traffic from it, also in the script or tool that adds it.'
    ru: 'Удалите правило или исключите из него трафик кластера, в том числе в скрипте или инструменте, который его добавляет.'
  - en: 'A NAT rule on {node} rewrites cluster traffic to the wrong address or port'
    ru: 'Правило NAT на {node} подставляет в трафик кластера неверный адрес или порт'
  - en: 'A NAT rule misdirects cluster traffic'
    ru: 'Правило NAT неверно направляет трафик кластера'
  - en: 'The rule does not belong to kube-proxy. It applies to the test packets that were lost, and to none that passed.'
    ru: 'Правило создано не kube-proxy. Оно применяется к потерянным тестовым пакетам и ни к одному из прошедших.'
  - en: 'A rule on {node} exempts traffic that needs NAT from connection tracking'
    ru: 'Правило на {node} исключает из conntrack трафик, которому нужен NAT'
  - en: 'A NOTRACK rule prevents address translation'
    ru: 'Правило NOTRACK мешает трансляции адресов'
  - en: 'Untracked packets skip NAT, on which Services depend. A removed node-local DNS cache can leave such rules behind.'
    ru: 'Неотслеживаемые пакеты минуют NAT, от которого зависят Service. Такие правила может оставить удаленный локальный кеш DNS.'
  - en: 'A rule on {node} diverts or alters cluster traffic, which is then dropped'
    ru: 'Правило на {node} уводит или изменяет трафик кластера, после чего он теряется'
  - en: 'A netfilter rule diverts or alters pod traffic'
    ru: 'Правило netfilter уводит или изменяет трафик подов'
  - en: 'The rule changes the packets, or passes them to a queue, a proxy or another interface. No test packet that it applies to arrived.'
    ru: 'Правило изменяет пакеты или передает их в очередь, прокси или на другой интерфейс. Ни один тестовый пакет, к которому оно применяется, не дошел.'
  - en: 'A setting on {node} gives packets a TTL that is too low'
    ru: 'Настройка на {node} задает пакетам слишком малый TTL'
  - en: 'The TTL of pod packets expires in the cluster'
    ru: 'TTL пакетов подов истекает внутри кластера'
  - en: 'Each node on the path lowers the TTL by one and drops the packet at zero.'
    ru: 'Каждый узел на пути уменьшает TTL на единицу и при нуле отбрасывает пакет.'
  - en: 'Remove the rule, or restore the default TTL of 64.'
    ru: 'Удалите правило или верните TTL по умолчанию, 64.'
  - en: 'An IPsec policy on {node} drops cluster traffic'
    ru: 'Политика IPsec на {node} отбрасывает трафик кластера'
  - en: 'An IPsec (xfrm) policy drops pod traffic'
    ru: 'Политика IPsec (xfrm) отбрасывает трафик подов'
  - en: 'The policy blocks the packets or requires encryption for them, and the xfrm error counters grew while they were sent.'
    ru: 'Политика блокирует пакеты или требует их шифрования, и при их отправке выросли счетчики ошибок xfrm.'
  - en: 'Restore the IPsec connection, or delete the policy if it is no longer needed.'
    ru: 'Восстановите соединение IPsec или удалите политику, если она больше не нужна.'
  - en: 'A tc qdisc or filter on {connectivity.drop-location} on {node} drops cluster traffic'
    ru: 'Очередь или фильтр tc на {connectivity.drop-location} узла {node} отбрасывает трафик кластера'
  - en: 'Traffic control (tc) drops pod traffic'
    ru: 'Управление трафиком (tc) отбрасывает трафик подов'
  - en: 'Its counter of dropped, queued or redirected packets grew with the test packets.'
    ru: 'Счетчик отброшенных, задержанных или перенаправленных пакетов вырос вместе с тестовыми пакетами.'
  - en: 'Delete the qdisc or filter with tc, or raise its limit. Check for bandwidth annotations and unfinished chaos experiments.'
    ru: 'Удалите очередь или фильтр командой tc либо увеличьте лимит. Проверьте аннотации пропускной способности и незавершенные хаос-эксперименты.'
  - en: 'No MASQUERADE rule on {node} applies to pod traffic that leaves through {connectivity.drop-location}'
    ru: 'Ни одно правило MASQUERADE на {node} не применяется к трафику подов, уходящему через {connectivity.drop-location}'
  - en: 'Pod traffic leaves the cluster without masquerading (SNAT)'
    ru: 'Трафик подов покидает кластер без маскарадинга (SNAT)'
  - en: 'The resolver answers the node but not the pod. The network probably has no route back to pod addresses.'
    ru: 'DNS-сервер отвечает узлу, но не поду. Вероятно, в сети нет обратного маршрута к адресам подов.'
  - en: 'Enable outgoing NAT in the CNI plugin (natOutgoing, --ip-masq or ipMasq), and remove rules that bypass it.'
    ru: 'Включите исходящий NAT в плагине CNI (natOutgoing, --ip-masq или ipMasq) и удалите правила, которые его обходят.'
  - en: 'No kube-proxy rule on {node} translates the Service address {connectivity.drop-evidence}'
    ru: 'Ни одно правило kube-proxy на {node} не транслирует адрес Service {connectivity.drop-evidence}'
  - en: 'The kube-proxy rule for a Service IP is missing or bypassed'
    ru: 'Правило kube-proxy для IP Service отсутствует или обходится'
  - en: 'The backends respond, but the packet passes the NAT rules unchanged. Either the rules are incomplete, or no Service has this address.'
    ru: 'Поды отвечают, но пакет проходит правила NAT без изменений. Либо правила неполны, либо Service с таким адресом нет.'
  - en: 'If they are correct, restart the kube-proxy pod on {node}, so that it rewrites its rules.'
    ru: 'Если они верны, перезапустите под kube-proxy на {node}, чтобы он заново записал правила.'
  - en: 'Service rules on the node are not updated for a few seconds.'
    ru: 'Правила Service на узле несколько секунд не обновляются.'
  - en: 'A kube-proxy rule on {node} sends Service traffic to an address or port that no tested backend has'
    ru: 'Правило kube-proxy на {node} отправляет трафик Service на адрес или порт, которого нет у проверенных подов'
  - en: 'A Service rule points to a stale endpoint or the wrong port'
    ru: 'Правило Service ведет на устаревший эндпоинт или неверный порт'
  - en: 'The selector or targetPort of the Service may be wrong, or kube-proxy may have stopped updating its rules.'
    ru: 'Возможно, у Service неверный selector или targetPort, либо kube-proxy перестал обновлять правила.'
  - en: 'A kube-proxy rule on {node} rejects traffic to a Service'
    ru: 'Правило kube-proxy на {node} отклоняет трафик к Service'
  - en: 'kube-proxy has no endpoints for a Service whose backends respond'
    ru: 'У kube-proxy нет эндпоинтов для Service, поды которого отвечают'
  - en: 'The selector may match no ready pod, or internalTrafficPolicy may limit the Service to pods on the same node.'
    ru: 'Возможно, selector не выбирает ни одного готового пода, либо internalTrafficPolicy ограничивает Service подами того же узла.'
  - en: 'Cluster traffic is probably dropped on {node}'
    ru: 'Вероятно, трафик кластера отбрасывается на {node}'
  - en: 'A rule or setting on the path may drop pod traffic'
    ru: 'Правило или настройка на пути может отбрасывать трафик подов'
  - en: 'This is on the path of the lost packets, and nothing else there explains the loss. Its effect on them is not proven.'
    ru: 'Это находится на пути потерянных пакетов, и ничто другое на нем не объясняет потерю. Влияние на эти пакеты не доказано.'
  - en: 'Capture on {node} while you repeat the tests, to see the last interface that the packets reach.'
    ru: 'Запишите трафик на {node} при повторе тестов, чтобы увидеть последний интерфейс, до которого доходят пакеты.'
  - en: 'Compare the rule or setting with a working node, and revert the difference.'
    ru: 'Сравните правило или настройку с работающим узлом и устраните отличие.'
  - en: 'Cluster traffic is lost in the network between nodes'
    ru: 'Трафик кластера теряется в сети между узлами'
  - en: 'The sender counted the test packets as sent, and no route, rule or setting on the nodes stops them. A security group, a switch or a hypervisor may drop them.'
    ru: 'Отправитель учел тестовые пакеты как отправленные, и на узлах их не задерживает ни маршрут, ни правило, ни настройка. Их может отбрасывать группа безопасности, коммутатор или гипервизор.'
  - en: 'Full-size packets are lost in the network between nodes'
    ru: 'Полноразмерные пакеты теряются в сети между узлами'
  - en: 'A route for pod traffic is missing or wrong'
    ru: 'Маршрут для трафика подов отсутствует или неверен'
  - en: '{node} has no usable route for pod traffic'
    ru: 'На {node} нет пригодного маршрута для трафика подов'
  - en: 'rp_filter on {node} drops pod traffic that arrives on {connectivity.drop-location}'
    ru: 'rp_filter на {node} отбрасывает трафик подов, приходящий на {connectivity.drop-location}'
  - en: 'The rule applies to the test packets that were lost. If it has a counter, the counter grew while they were sent.'
    ru: 'Правило применяется к потерянным тестовым пакетам. Если у него есть счетчик, он вырос при их отправке.'
  - en: 'Check the NAT rules and bridge filtering on {node}.'
    ru: 'Проверьте правила NAT и фильтрацию на мосту на {node}.'
  - en: 'A CoreDNS pod returns an error for the kubernetes Service. Its zone may differ from the kubelet clusterDomain, or it may be unable to read Services from the API.'
    ru: 'Под CoreDNS возвращает ошибку для Service kubernetes. Возможно, его зона отличается от clusterDomain в kubelet или он не может читать Service из API.'
  - en: 'CoreDNS responds, but does not resolve cluster names'
    ru: 'CoreDNS отвечает, но не разрешает имена кластера'
  - en: 'Compare the zone of the kubernetes plugin in the Corefile with the kubelet clusterDomain.'
    ru: 'Сравните зону плагина kubernetes в Corefile с clusterDomain в kubelet.'
  - en: 'A NAT rule bypasses the Service rules'
    ru: 'Правило NAT обходит правила Service'
  - en: 'A rule on {node} ends NAT processing before the rules of kube-proxy'
    ru: 'Правило на {node} завершает обработку NAT раньше правил kube-proxy'
  - en: 'Service addresses are therefore never translated. NAT exemptions for a VPN often include the Service range.'
    ru: 'Поэтому адреса Service не транслируются. Исключения NAT для VPN часто захватывают диапазон Service.'
  - en: 'Pod connections that use the affected path fail.'
    ru: 'Соединения подов по затронутому пути не работают.'
  - en: 'Test packets are lost, and a setting on their path prevents ARP resolution.'
    ru: 'Тестовые пакеты теряются, при этом настройка на их пути мешает работе ARP.'
  - en: 'Connections to the affected Services fail.'
    ru: 'Соединения с затронутыми Service не работают.'
  - en: 'Test packets are lost, and bridged traffic bypasses netfilter.'
    ru: 'Тестовые пакеты теряются, при этом трафик моста обходит netfilter.'
  - en: 'Test packets are lost, and the bridge lacks the pod gateway address.'
    ru: 'Тестовые пакеты теряются, при этом у моста нет адреса шлюза подов.'
  - en: 'The affected pod loses some or all network connectivity.'
    ru: 'Затронутый под частично или полностью теряет сетевую связность.'
  - en: 'Test packets are lost, and a bridge port setting blocks their path.'
    ru: 'Тестовые пакеты теряются, при этом настройка порта моста блокирует их путь.'
  - en: 'Test packets are lost, and their source or destination address is also assigned to a node.'
    ru: 'Тестовые пакеты теряются, при этом адрес их источника или получателя назначен также узлу.'
  - en: 'Some or all Service names do not resolve.'
    ru: 'Некоторые или все имена Service не разрешаются.'
  - en: 'A test query sent directly to a CoreDNS pod gets a bad answer.'
    ru: 'Прямой тестовый запрос к поду CoreDNS получает неверный ответ.'
  - en: 'Test packets are lost, and a firewall rule inside the pod matches them.'
    ru: 'Тестовые пакеты теряются, при этом к ним применяется правило межсетевого экрана внутри пода.'
  - en: 'Test packets are lost, and a blocking firewall rule on the node matches them.'
    ru: 'Тестовые пакеты теряются, при этом к ним применяется запрещающее правило межсетевого экрана узла.'
  - en: 'Test packets are lost, and an IPsec policy matches them while xfrm error counters grow.'
    ru: 'Тестовые пакеты теряются, при этом к ним применяется политика IPsec, и счетчики ошибок xfrm растут.'
  - en: 'Test packets are lost, and a NAT rule that kube-proxy does not own matches them.'
    ru: 'Тестовые пакеты теряются, при этом к ним применяется правило NAT, не принадлежащее kube-proxy.'
  - en: 'Test packets are lost, and a rule ends NAT processing before the kube-proxy rules.'
    ru: 'Тестовые пакеты теряются, при этом правило завершает обработку NAT раньше правил kube-proxy.'
  - en: 'Test packets are lost, and the neighbor entry for the next hop has the wrong MAC address.'
    ru: 'Тестовые пакеты теряются, при этом в таблице соседей неверный MAC-адрес следующего перехода.'
  - en: 'Test packets are lost, and a rule exempts them from connection tracking.'
    ru: 'Тестовые пакеты теряются, при этом правило исключает их из отслеживания соединений.'
  - en: 'Traffic between pods on different nodes fails.'
    ru: 'Трафик между подами на разных узлах не проходит.'
  - en: 'Test packets leave the sender but do not arrive, and nothing on the nodes explains it.'
    ru: 'Тестовые пакеты отправлены, но не доходят, и причина на узлах не найдена.'
  - en: 'The pod''s network namespace lacks its IP address.'
    ru: 'В сетевом пространстве имен пода нет его IP-адреса.'
  - en: 'Test packets are lost, and the pod has no default route.'
    ru: 'Тестовые пакеты теряются, при этом у пода нет маршрута по умолчанию.'
  - en: 'Test packets are lost, and the pod''s interface is not attached to the bridge.'
    ru: 'Тестовые пакеты теряются, при этом интерфейс пода не подключен к мосту.'
  - en: 'Pods cannot reach hosts outside the cluster.'
    ru: 'Подам недоступны хосты вне кластера.'
  - en: 'The resolver answers the node but not the pod, whose packets are not masqueraded.'
    ru: 'DNS-сервер отвечает узлу, но не поду, к пакетам которого не применяется маскарадинг.'
  - en: 'Test packets are lost, and their TTL is too low for the path.'
    ru: 'Тестовые пакеты теряются, при этом их TTL слишком мал для этого пути.'
  - en: 'Test packets are lost, and forwarding is disabled on the receiving interface.'
    ru: 'Тестовые пакеты теряются, при этом на принимающем интерфейсе отключена пересылка.'
  - en: 'Test packets are lost, and an interface on their path is down.'
    ru: 'Тестовые пакеты теряются, при этом интерфейс на их пути выключен.'
  - en: 'Large transfers between pods hang.'
    ru: 'Передача больших объемов данных между подами зависает.'
  - en: 'Only large test packets are lost, and an MTU on their path is too small.'
    ru: 'Теряются только большие тестовые пакеты, а MTU на их пути слишком мал.'
  - en: 'Small test packets arrive, but full-size ones do not.'
    ru: 'Малые тестовые пакеты доходят, а полноразмерные — нет.'
  - en: 'Test packets are lost, and a rule or setting on their path is a possible but unproven cause.'
    ru: 'Тестовые пакеты теряются, при этом правило или настройка на их пути — возможная, но не доказанная причина.'
  - en: 'Test packets are lost, and the node''s route lookup fails or selects the wrong interface.'
    ru: 'Тестовые пакеты теряются, при этом узел не находит маршрут или выбирает не тот интерфейс.'
  - en: 'Test packets are lost, and a route inside the pod discards or misdirects them.'
    ru: 'Тестовые пакеты теряются, при этом маршрут внутри пода отбрасывает или неверно направляет их.'
  - en: 'Test packets are lost, and a routing rule matches them before the main table.'
    ru: 'Тестовые пакеты теряются, при этом правило маршрутизации применяется к ним раньше таблицы main.'
  - en: 'Test packets are lost, and the IPReversePathFilter counter grows.'
    ru: 'Тестовые пакеты теряются, при этом счетчик IPReversePathFilter растет.'
  - en: 'Test packets are lost, and a rule changes or diverts them.'
    ru: 'Тестовые пакеты теряются, при этом правило изменяет или перенаправляет их.'
  - en: 'API or DNS tests pass directly but fail through the Service address.'
    ru: 'Тесты API или DNS проходят напрямую, но не через адрес Service.'
  - en: 'Test packets are lost, and no NAT rule translates the Service address.'
    ru: 'Тестовые пакеты теряются, при этом ни одно правило NAT не транслирует адрес Service.'
  - en: 'A Service rule on the node rejects or drops the test packets.'
    ru: 'Правило Service на узле отклоняет или отбрасывает тестовые пакеты.'
  - en: 'Test packets are lost, and a Service rule sends them to the wrong address or port.'
    ru: 'Тестовые пакеты теряются, при этом правило Service направляет их на неверный адрес или порт.'
  - en: 'Test packets are lost, and a tc counter of dropped, queued, or redirected packets grows.'
    ru: 'Тестовые пакеты теряются, при этом счетчик отброшенных, задержанных или перенаправленных пакетов tc растет.'
  - en: 'Test packets are lost, and the node has no VXLAN device.'
    ru: 'Тестовые пакеты теряются, при этом на узле нет устройства VXLAN.'
  - en: 'Test packets are lost, and the VXLAN device''s MAC address differs from the one its peers use.'
    ru: 'Тестовые пакеты теряются, при этом MAC-адрес устройства VXLAN отличается от известного другим узлам.'
  - en: 'Test packets are lost, and the VXLAN entry for the peer is missing or wrong.'
    ru: 'Тестовые пакеты теряются, при этом запись VXLAN для другого узла отсутствует или неверна.'
  - en: 'Test packets are lost, and the VXLAN port or VNI differs between nodes.'
    ru: 'Тестовые пакеты теряются, при этом порт VXLAN или VNI на узлах различается.'
  - en: 'Test packets are lost, and the VXLAN device has the wrong source address or parent interface.'
    ru: 'Тестовые пакеты теряются, при этом у устройства VXLAN неверный адрес источника или родительский интерфейс.'
  - en: 'A NetworkPolicy denies cluster DNS'
    ru: 'A NetworkPolicy запрещает запросы к DNS кластера'
  - en: 'A NetworkPolicy denies DNS queries: {connectivity.dns-policy}'
    ru: 'NetworkPolicy запрещает DNS-запросы: {connectivity.dns-policy}'
  - en: 'A NetworkPolicy denies DNS queries'
    ru: 'NetworkPolicy запрещает DNS-запросы'
  - en: 'A policy denies all traffic that it does not allow. Its ports are TCP by default, but resolvers use UDP.'
    ru: 'Политика запрещает весь трафик, который не разрешает явно. Её порты по умолчанию относятся к TCP, а резолверы используют UDP.'
  - en: 'DNS lookups from the affected pods time out.'
    ru: 'DNS-запросы из затронутых подов завершаются по тайм-ауту.'
  - en: 'A policy allows other traffic but not DNS over UDP, or a policy in kube-system denies the queries of all tested pods.'
    ru: 'Политика разрешает другой трафик, но не DNS по UDP, либо политика в kube-system запрещает запросы всех проверенных подов.'
  - en: 'Allow port 53 over both UDP and TCP in the policy.'
    ru: 'Разрешите в политике порт 53 и по UDP, и по TCP.'
  - en: 'Full-size packets do not fit. Unless path MTU discovery compensates, connections hang on large responses. A pod keeps the MTU it was created with.'
    ru: 'Пакеты максимального размера не проходят. Если не помогает определение MTU пути, соединения зависают на больших ответах. Под сохраняет MTU, с которым был создан.'
  - en: 'Another VXLAN device uses the VNI and port of the pod network'
    ru: 'Другое устройство VXLAN занимает VNI и порт сети подов'
  - en: '{connectivity.drop-location} cannot be created on {node}, because {connectivity.drop-evidence} uses its VNI and port'
    ru: '{connectivity.drop-location} не удаётся создать на {node}: его VNI и порт занимает {connectivity.drop-evidence}'
  - en: 'The kernel allows only one VXLAN device for each VNI and UDP port.'
    ru: 'Ядро допускает только одно устройство VXLAN для каждой пары VNI и порта UDP.'
  - en: 'Pods on the node have no connectivity to other nodes.'
    ru: 'У подов на узле нет связи с другими узлами.'
  - en: 'The tunnel device of the other nodes is missing, and a different device has its VNI and port.'
    ru: 'Устройства туннеля, которое есть на других узлах, нет, а его VNI и порт занимает другое устройство.'
  - en: 'Delete the other device if it is unused, or move it to another VNI.'
    ru: 'Удалите другое устройство, если оно не используется, или назначьте ему другой VNI.'
  - en: 'Allow the node and pod networks before the rule, in the tool that manages the firewall on {node}. Remove the rule only if nothing else needs it.'
    ru: 'Разрешите сети узлов и подов перед этим правилом в средстве управления файрволом на {node}. Удаляйте правило, только если оно больше ни для чего не нужно.'
  - en: 'Packets leave a node and are lost in the network between nodes'
    ru: 'Пакеты покидают узел и теряются в сети между узлами'
  - en: 'A NetworkPolicy cuts CoreDNS off from the API server'
    ru: 'NetworkPolicy отрезает CoreDNS от API-сервера'
  - en: 'NetworkPolicy {connectivity.system-api-policy} denies the connection from CoreDNS to the API server'
    ru: 'NetworkPolicy {connectivity.system-api-policy} запрещает соединение CoreDNS с API-сервером'
  - en: 'CoreDNS reads Services from the API. An egress policy applies to the address of the API server, not to its Service IP.'
    ru: 'CoreDNS читает сервисы из API. Политика egress применяется к адресу API-сервера, а не к IP его сервиса.'
  - en: 'CoreDNS answers with errors, and a policy in kube-system denies the API test.'
    ru: 'CoreDNS отвечает ошибками, а политика в kube-system запрещает тест API.'
  - en: 'Allow egress to the addresses and port of the API servers.'
    ru: 'Разрешите исходящий трафик на адреса и порт API-серверов.'
  - en: 'Felix cannot set its tunnel interface up'
    ru: 'Felix не может поднять туннельный интерфейс'
  - en: 'Instead of these steps, you can use the guided recovery address-change.'
    ru: 'Вместо этих шагов можно запустить пошаговое восстановление address-change.'
  - en: 'The kubelet is listening, but new connections to its port are rejected: kubectl exec fails'
    ru: 'kubelet слушает порт, но новые подключения к нему отклоняются: kubectl exec не работает'
  - en: 'The kubelet on {subject} did not accept a connection'
    ru: 'kubelet на {subject} не принял подключение'
  - en: 'Another process uses the VXLAN port'
    ru: 'Порт VXLAN занят другим процессом'
  - en: 'The overlay interface on {node} cannot come up: process {network.overlay-port-holder} is using the VXLAN port'
    ru: 'Оверлейный интерфейс на {node} не поднимается: порт VXLAN занят процессом {network.overlay-port-holder}'
  - en: 'The kernel binds the UDP port when a VXLAN interface comes up, and cannot share it with a process.'
    ru: 'Ядро занимает UDP-порт при включении интерфейса VXLAN и не может делить его с процессом.'
  - en: 'Pods on the node cannot reach other nodes.'
    ru: 'Поды узла не могут связаться с другими узлами.'
  - en: 'The overlay interface is down, and a process has a socket on its UDP port.'
    ru: 'Оверлейный интерфейс выключен, а на его UDP-порту открыт сокет процесса.'
  - en: 'Find the process. If it is systemd, the port belongs to a socket unit.'
    ru: 'Найдите процесс. Если это systemd, порт принадлежит socket-юниту.'
  - en: 'Stop that service, or move it to another port.'
    ru: 'Остановите эту службу или перенесите её на другой порт.'
  - en: 'A NetworkPolicy allows the port of a Service instead of its targetPort: {other.subject}'
    ru: 'NetworkPolicy разрешает port сервиса вместо его targetPort: {other.subject}'
  - en: 'NetworkPolicy {connectivity.denying-policy} allows the port of a Service instead of its targetPort'
    ru: 'NetworkPolicy {connectivity.denying-policy} разрешает port сервиса вместо его targetPort'
  - en: 'The resolver of the node is an external IP of Service {other.subject}, which does not answer'
    ru: 'Адрес DNS-сервера узла указан как внешний IP сервиса {other.subject}, который не отвечает'
  - en: 'A NetworkPolicy allows the wrong port'
    ru: 'NetworkPolicy разрешает не тот порт'
  - en: 'Policies apply after kube-proxy has replaced the port of the Service with the port of the pod.'
    ru: 'Политики применяются после того, как kube-proxy заменил порт сервиса портом пода.'
  - en: 'Connections to the Service time out.'
    ru: 'Подключения к сервису завершаются по тайм-ауту.'
  - en: 'Policies are enforced, and those that select the pods allow the port but not the targetPort.'
    ru: 'Политики действуют, и те из них, что выбирают эти поды, разрешают port, но не targetPort.'
  - en: 'Allow the targetPort in the policy.'
    ru: 'Разрешите targetPort в политике.'
  - en: 'A Service captures the address of the DNS resolver'
    ru: 'Сервис перехватывает адрес DNS-сервера'
  - en: 'kube-proxy sends all traffic for an external IP to the pods of the Service, even if another machine has that address.'
    ru: 'kube-proxy направляет весь трафик внешнего IP в поды сервиса, даже если этот адрес принадлежит другой машине.'
  - en: 'Nodes and pods cannot resolve external names.'
    ru: 'Узлы и поды не могут разрешать внешние имена.'
  - en: 'A Service has UDP port 53 on a nameserver address of the node, and upstream queries fail.'
    ru: 'Сервис занимает UDP-порт 53 на адресе DNS-сервера узла, и внешние запросы не выполняются.'
  - en: 'Remove the address from externalIPs. If the Service is meant to be the resolver, check its pods.'
    ru: 'Удалите адрес из externalIPs. Если сервис должен быть DNS-сервером, проверьте его поды.'
  - en: 'Policy {other.subject} has only Deny rules, so Calico also drops the traffic that they do not match'
    ru: 'В политике {other.subject} есть только правила Deny, поэтому Calico отбрасывает и трафик, который им не соответствует'
  - en: 'A Calico policy has no Allow or Pass rule'
    ru: 'В политике Calico нет правила Allow или Pass'
  - en: 'Once a policy selects a pod, its tier drops all traffic that no rule allows or passes on.'
    ru: 'Если политика выбирает под, её уровень (tier) отбрасывает весь трафик, который не разрешён и не передан дальше.'
  - en: 'The only policy on a denied path lists specific traffic to deny, and allows nothing.'
    ru: 'Единственная политика на заблокированном пути запрещает отдельные виды трафика и ничего не разрешает.'
  - en: 'End the policy with a Pass or Allow rule, unless it is meant to isolate the pods.'
    ru: 'Добавьте в конец политики правило Pass или Allow, если она не должна изолировать поды.'
  - en: 'A Calico host endpoint policy drops cluster traffic'
    ru: 'Политика Calico для HostEndpoint отбрасывает трафик кластера'
  - en: 'The policies of the Calico HostEndpoint on {node} do not allow cluster traffic'
    ru: 'Политики HostEndpoint Calico на {node} не разрешают трафик кластера'
  - en: 'A HostEndpoint drops what its policies do not allow. With applyOnForward, this includes the traffic of pods.'
    ru: 'HostEndpoint отбрасывает всё, что не разрешено его политиками. С applyOnForward это относится и к трафику подов.'
  - en: 'Test packets are dropped at the end of a tier in the chain of a host endpoint.'
    ru: 'Тестовые пакеты отбрасываются в конце уровня (tier) в цепочке HostEndpoint.'
  - en: 'Allow the node and pod networks in the policy. Felix restores any rule that is changed on the node.'
    ru: 'Разрешите сети узлов и подов в политике. Felix восстанавливает правила, изменённые на узле.'
  - en: 'A pod stopped during the network tests, so they are incomplete. Run the diagnosis again'
    ru: 'Под остановился во время сетевых тестов, поэтому они неполны. Запустите диагностику ещё раз'
  - en: 'Several nodes have the same VXLAN MAC address'
    ru: 'У нескольких узлов одинаковый MAC-адрес VXLAN'
  - en: 'Several nodes have the same MAC address on the VXLAN device {connectivity.drop-location}'
    ru: 'У нескольких узлов одинаковый MAC-адрес на устройстве VXLAN {connectivity.drop-location}'
  - en: 'The FDB maps a MAC address to only one node. systemd derives the address from /etc/machine-id, which cloned machines share.'
    ru: 'FDB сопоставляет MAC-адрес только одному узлу. systemd вычисляет адрес из /etc/machine-id, который у клонированных машин совпадает.'
  - en: 'Test packets are lost, and the VXLAN devices of several nodes have one MAC address.'
    ru: 'Тестовые пакеты теряются, а у устройств VXLAN нескольких узлов один MAC-адрес.'
  - en: 'Give each cloned node its own /etc/machine-id, and recreate its VXLAN device with a unique MAC address.'
    ru: 'Задайте каждому клонированному узлу свой /etc/machine-id и пересоздайте его устройство VXLAN с уникальным MAC-адресом.'
  - en: 'The network between nodes drops unencapsulated packets with pod addresses'
    ru: 'Сеть между узлами отбрасывает неинкапсулированные пакеты с адресами подов'
  - en: 'Pod packets are routed directly, without a tunnel, and are lost in the network between nodes'
    ru: 'Пакеты подов маршрутизируются напрямую, без туннеля, и теряются в сети между узлами'
  - en: 'The nodes reach each other. Cloud networks and hypervisors drop packets whose source is not the address of the machine.'
    ru: 'Узлы доступны друг другу. Облачные сети и гипервизоры отбрасывают пакеты, адрес источника которых не принадлежит машине.'
  - en: 'Unencapsulated test packets between pods leave the sender but do not arrive, while packets between the nodes do.'
    ru: 'Тестовые пакеты между подами уходят без инкапсуляции и не доходят, а пакеты между узлами доходят.'
  - en: 'Turn off the source/destination check or port security for the nodes, or use encapsulation.'
    ru: 'Отключите для узлов проверку source/destination или port security либо используйте инкапсуляцию.'
  - en: 'Two pods have the same IP address'
    ru: 'У двух подов одинаковый IP-адрес'
  - en: 'Two pods have the same IP address: {other.subject}'
    ru: 'У двух подов одинаковый IP-адрес: {other.subject}'
  - en: 'The IPAM plugin assigns an address again after its reservations were deleted, or if the ranges of two nodes overlap.'
    ru: 'Плагин IPAM выдаёт адрес повторно, если его резервирования удалены или диапазоны двух узлов пересекаются.'
  - en: 'Two Ready pods on the pod network report one address.'
    ru: 'Два пода в состоянии Ready сообщают один адрес в сети подов.'
  - en: 'Recreate both pods. If the IPAM reservations of the node were deleted, drain the node and recreate all its pods.'
    ru: 'Пересоздайте оба пода. Если резервирования IPAM на узле удалены, выполните drain узла и пересоздайте все его поды.'
  - en: 'Pods have addresses outside the pod CIDR'
    ru: 'Адреса подов вне CIDR подов'
  - en: 'The CNI plugin on {node} gave a pod the address {connectivity.drop-location}, which is outside the pod CIDR {connectivity.drop-evidence}'
    ru: 'Плагин CNI на {node} выдал поду адрес {connectivity.drop-location}, который не входит в CIDR подов {connectivity.drop-evidence}'
  - en: 'The other nodes have routes only to the pod CIDR. A sample CNI configuration from the container runtime has a subnet of its own.'
    ru: 'У других узлов есть маршруты только в CIDR подов. В примере конфигурации CNI из среды выполнения контейнеров указана своя подсеть.'
  - en: 'Test packets are lost, and the address of the pod is in no range that is routed to its node.'
    ru: 'Тестовые пакеты теряются, а адрес пода не входит ни в один диапазон, маршрутизируемый на его узел.'
  - en: 'Set the subnet in the CNI configuration to the node''s podCIDR, or remove the unintended file. Then recreate the pods on the node.'
    ru: 'Укажите в конфигурации CNI подсеть, равную podCIDR узла, или удалите лишний файл. Затем пересоздайте поды на узле.'
  - en: 'If new pods lack it too, check the routes and isDefaultGateway in the CNI configuration.'
    ru: 'Если его нет и у новых подов, проверьте routes и isDefaultGateway в конфигурации CNI.'
  - en: 'Two pods on a bridge have the same MAC address'
    ru: 'У двух подов на одном мосту одинаковый MAC-адрес'
  - en: 'Several pods on the bridge {connectivity.drop-location} of {node} have the same MAC address'
    ru: 'У нескольких подов на мосту {connectivity.drop-location} узла {node} одинаковый MAC-адрес'
  - en: 'The bridge delivers frames only to the pod that used the address last, so both lose packets.'
    ru: 'Мост доставляет кадры только поду, который использовал адрес последним, поэтому пакеты теряют оба.'
  - en: 'Test packets are lost, and the tested pods on one bridge have one MAC address.'
    ru: 'Тестовые пакеты теряются, а у проверенных подов на одном мосту один MAC-адрес.'
  - en: 'Remove the static MAC address from the pod annotations or the CNI configuration, then recreate the pods.'
    ru: 'Удалите статический MAC-адрес из аннотаций подов или конфигурации CNI, затем пересоздайте поды.'
  - en: 'A Service captures the VXLAN port of a node'
    ru: 'Сервис перехватывает порт VXLAN узла'
  - en: 'kube-proxy rejects or redirects all packets for the external address and port of a Service, including those of the pod network tunnel.'
    ru: 'kube-proxy отклоняет или перенаправляет все пакеты на внешний адрес и порт сервиса, включая пакеты туннеля сети подов.'
  - en: 'Test packets are lost, and their VXLAN packets match the rule of a Service.'
    ru: 'Тестовые пакеты теряются, а их пакеты VXLAN попадают под правило сервиса.'
  - en: 'Change the port of the Service that the rule names, or remove the node address from its externalIPs or load balancer pool.'
    ru: 'Измените порт сервиса, указанного в правиле, или удалите адрес узла из его externalIPs или пула балансировщика.'
  - en: 'The pod bridge is missing'
    ru: 'Нет моста подов'
  - en: 'The pod bridge on {node} is missing: no interface has the gateway address {connectivity.drop-evidence}'
    ru: 'На {node} нет моста подов: адреса шлюза {connectivity.drop-evidence} нет ни на одном интерфейсе'
  - en: 'The CNI plugin creates the bridge with the next pod, but does not attach the pods that are already running.'
    ru: 'CNI-плагин создаст мост вместе со следующим подом, но уже работающие поды к нему не подключит.'
  - en: 'The pods of the node lose all network connectivity.'
    ru: 'Поды узла полностью теряют сеть.'
  - en: 'Test packets are lost, and the node has neither the bridge nor the gateway of a pod.'
    ru: 'Тестовые пакеты теряются, а на узле нет ни моста, ни шлюза пода.'
  - en: 'Recreate all pods on {node} that do not use the host network.'
    ru: 'Пересоздайте на {node} все поды, которые не используют сеть хоста.'
  - en: 'A pod no longer has its assigned IP address'
    ru: 'У пода больше нет назначенного ему IP-адреса'
  - en: 'The pod {subject} on {node} has the IP address {connectivity.actual-address} instead of the assigned {connectivity.assigned-address}'
    ru: 'У пода {subject} на {node} IP-адрес {connectivity.actual-address} вместо назначенного {connectivity.assigned-address}'
  - en: 'Connections to application Services'
    ru: 'Подключения к Service приложений'
  - en: 'A pod cannot connect to a Service: {connectivity.failed}'
    ru: 'Под не может подключиться к Service: {connectivity.failed}'
  - en: 'Pods connect to the tested Services'
    ru: 'Поды подключаются к проверенным Service'
  - en: 'DNS names of application Services'
    ru: 'DNS-имена Service приложений'
  - en: 'The name of a Service does not resolve to its cluster IP: {connectivity.failed}'
    ru: 'Имя Service не разрешается в его ClusterIP: {connectivity.failed}'
  - en: 'The tested Service names resolve to their cluster IPs'
    ru: 'Имена проверенных Service разрешаются в их ClusterIP'
  - en: 'whether the Corefile overrides the name, and whether CoreDNS still receives updates from the API server'
    ru: 'не переопределено ли имя в Corefile и получает ли CoreDNS обновления от API-сервера'
  - en: 'A firewall rule clears the masquerade mark of kube-proxy'
    ru: 'Правило файрвола стирает метку маскарадинга kube-proxy'
  - en: 'A rule on {node} clears the masquerade mark, so a pod cannot reach itself through its Service'
    ru: 'Правило на {node} стирает метку маскарадинга, поэтому под не может обратиться к себе через свой Service'
  - en: 'kube-proxy marks the packets that need source NAT, by default with 0x4000. A rule that sets the mark without a mask replaces all of its bits.'
    ru: 'kube-proxy помечает пакеты, которым нужен SNAT, по умолчанию меткой 0x4000. Правило, задающее метку без маски, заменяет все её биты.'
  - en: 'A test packet loses its mark and returns to its pod without source NAT.'
    ru: 'Тестовый пакет теряет метку и возвращается в свой под без SNAT.'
  - en: 'Give the rule a mask that leaves out the bit of kube-proxy, as in --set-xmark 0x10/0xff.'
    ru: 'Задайте в правиле маску без бита kube-proxy, например --set-xmark 0x10/0xff.'
  - en: 'A pod has the IP address of its own gateway'
    ru: 'У пода IP-адрес его собственного шлюза'
  - en: 'A pod on {node} holds {connectivity.gateway}, the gateway address of the pod bridge'
    ru: 'Под на {node} занял {connectivity.gateway}, адрес шлюза на мосту подов'
  - en: 'The pod and the bridge both answer ARP requests for that address, so connections fail intermittently.'
    ru: 'На ARP-запросы этого адреса отвечают и под, и мост, поэтому соединения периодически не проходят.'
  - en: 'The same address is assigned to the bridge and to eth0 of a pod.'
    ru: 'Один и тот же адрес назначен мосту и eth0 пода.'
  - en: 'Service {connectivity.refusing-service} refuses connections. Compare its targetPort with the ports on which its pods listen'
    ru: 'Service {connectivity.refusing-service} отклоняет подключения. Сравните его targetPort с портами, которые слушают его поды'
  - en: 'The IP address of {node} changed from {subject} to {network.new-address}, but Kubernetes still uses the old one'
    ru: 'IP-адрес {node} изменился с {subject} на {network.new-address}, но Kubernetes использует прежний'
  - en: 'Which address has replaced {subject}? Answer with OLD=NEW, and separate several nodes with commas.'
    ru: 'Какой адрес заменил {subject}? Ответьте в виде СТАРЫЙ=НОВЫЙ; несколько узлов перечислите через запятую.'
  - en: 'keepalived is not running, and no node holds the virtual IP'
    ru: 'keepalived не работает, и виртуального IP нет ни на одном узле'
  - en: 'keepalived is not running on {node}, and no node holds the virtual IP {network.vip-address}'
    ru: 'keepalived на {node} не работает, и виртуального IP {network.vip-address} нет ни на одном узле'
  - en: 'keepalived assigns the address of the control plane endpoint to one node. Without it, nothing answers at that address.'
    ru: 'keepalived назначает адрес control plane одному из узлов. Без него по этому адресу никто не отвечает.'
  - en: 'kubectl, the kubelets and kube-proxy cannot reach the API, although the API servers are running.'
    ru: 'kubectl, kubelet и kube-proxy не могут подключиться к API, хотя API-серверы работают.'
  - en: 'keepalived is configured but not running, no node has its virtual IP, and the control plane endpoint is unreachable.'
    ru: 'keepalived настроен, но не работает, его виртуального IP нет ни на одном узле, а адрес control plane недоступен.'
  - en: 'Find out why keepalived stopped.'
    ru: 'Выясните, почему keepalived остановился.'
  - en: 'Enable and start keepalived on every control plane node.'
    ru: 'Включите и запустите keepalived на каждом узле control plane.'
  - en: 'One node takes the virtual IP.'
    ru: 'Один из узлов получит виртуальный IP.'
  - en: 'the API server answers at the control plane endpoint'
    ru: 'API-сервер отвечает по адресу control plane'
  - en: 'The interface for the virtual IP does not exist'
    ru: 'Интерфейса для виртуального IP не существует'
  - en: 'The virtual IP {network.vip-address} is configured on {subject}, but that interface does not exist on {node}'
    ru: 'Виртуальный IP {network.vip-address} настроен на {subject}, но на {node} нет такого интерфейса'
  - en: 'keepalived and kube-vip add the address to the interface that their configuration names. An upgrade or a new NIC can rename it.'
    ru: 'keepalived и kube-vip добавляют адрес на интерфейс, указанный в их конфигурации. После обновления или замены сетевой карты его имя может измениться.'
  - en: 'The configured interface does not exist, no node has the virtual IP, and the control plane endpoint is unreachable.'
    ru: 'Указанного интерфейса не существует, виртуального IP нет ни на одном узле, а адрес control plane недоступен.'
  - en: 'Find the interface in the subnet of the virtual IP.'
    ru: 'Найдите интерфейс в подсети виртуального IP.'
  - en: 'Set that interface in keepalived.conf and restart keepalived, or set vip_interface in the kube-vip manifest.'
    ru: 'Укажите этот интерфейс в keepalived.conf и перезапустите keepalived либо задайте vip_interface в манифесте kube-vip.'
  - en: 'Move the virtual IP to the interface in its subnet'
    ru: 'Перенести виртуальный IP на интерфейс в его подсети'
  - en: 'Replace the interface {object.actual} with {object.expected}.'
    ru: 'Заменить интерфейс {object.actual} на {object.expected}.'
  - en: 'Restart keepalived.'
    ru: 'Перезапустить keepalived.'
  - en: 'Allow cluster traffic in the host firewall, now and at boot'
    ru: 'Разрешить трафик кластера в файрволе хоста: сейчас и при загрузке'
  - en: 'Allow cluster traffic in the host firewall until reboot'
    ru: 'Разрешить трафик кластера в файрволе хоста до перезагрузки'
  - en: 'cluster ports accept connections, and the failed pod-to-pod pings succeed'
    ru: 'порты кластера принимают соединения, а неудавшиеся ping между подами проходят'
  - en: 'Pods with restartPolicy Never do not start again.'
    ru: 'Поды с restartPolicy Never больше не запустятся.'
  - en: 'firewalld on {node} rejects cluster traffic ({connectivity.drop-location})'
    ru: 'firewalld на {node} отклоняет трафик кластера ({connectivity.drop-location})'
  - en: 'The firewall on {node} blocks connections to API server port 6443'
    ru: 'Файрвол на {node} блокирует подключения к порту 6443 API-сервера'
  - en: 'Set the subnet in the CNI configuration to the pod CIDR of the node'
    ru: 'Указать в конфигурации CNI подсеть, равную CIDR подов узла'
  - en: 'The pods on the node restart with new addresses, except those in the host network. Their volumes are kept.'
    ru: 'Поды на узле, кроме подов в сети хоста, перезапустятся с новыми адресами. Их тома сохранятся.'
  - en: 'Stop the kubelet, so that it starts no pod with the old subnet.'
    ru: 'Остановите kubelet, чтобы он не запускал поды со старой подсетью.'
  - en: 'Replace the subnet {network.bridge-subnet} with {other.subject}.'
    ru: 'Замените подсеть {network.bridge-subnet} на {other.subject}.'
  - en: 'Start the kubelet.'
    ru: 'Запустите kubelet.'
  - en: 'the kubelet responds, and {network.bridge-name} has an address in {other.subject}'
    ru: 'kubelet отвечает, а у {network.bridge-name} есть адрес из {other.subject}'
  - en: 'The CNI configuration on {node} has the subnet {network.bridge-subnet}, but the pod CIDR of the node is {other.subject}'
    ru: 'В конфигурации CNI на {node} указана подсеть {network.bridge-subnet}, а CIDR подов узла — {other.subject}'
  - en: 'The node has no working DNS server'
    ru: 'У узла нет работающего DNS-сервера'
  - en: 'The DNS server {network.nameserver} in /etc/resolv.conf on {node} does not answer'
    ru: 'DNS-сервер {network.nameserver} из /etc/resolv.conf на {node} не отвечает'
  - en: '/etc/resolv.conf on {node} lists no DNS server, so the node cannot resolve names'
    ru: 'В /etc/resolv.conf на {node} нет DNS-серверов, поэтому узел не может разрешать имена'
  - en: 'The container runtime resolves registry names with the DNS servers of the node. Running pods keep working, so the fault shows only at the next image pull.'
    ru: 'Среда выполнения контейнеров разрешает имена реестров через DNS-серверы узла. Запущенные поды продолжают работать, поэтому сбой проявляется только при следующей загрузке образа.'
  - en: 'Image pulls fail. CoreDNS pods that start on the node cannot resolve external names.'
    ru: 'Образы не загружаются. Поды CoreDNS, запущенные на узле после сбоя, не разрешают внешние имена.'
  - en: 'Lookups by the runtime or the kubelet get no answer, and /etc/resolv.conf lists no server, or only servers that do not answer a test query.'
    ru: 'Запросы среды выполнения или kubelet остаются без ответа, а в /etc/resolv.conf нет серверов или есть только те, что не отвечают на тестовый запрос.'
  - en: 'Find out which service writes /etc/resolv.conf.'
    ru: 'Выясните, какая служба записывает /etc/resolv.conf.'
  - en: 'Set a working DNS server in that service, or in the file if none manages it. If the server is the right one, restore the access to it.'
    ru: 'Укажите работающий DNS-сервер в этой службе или в самом файле, если им ничто не управляет. Если сервер указан верно, восстановите доступ к нему.'
  - en: 'The DNS server of the node does not answer'
    ru: 'DNS-сервер узла не отвечает'
  - en: 'Set a working DNS server on the node'
    ru: 'Указать на узле работающий DNS-сервер'
  - en: 'The kubelet restarts and retries the image pulls at once. Containers keep running.'
    ru: 'kubelet перезапустится и сразу повторит загрузку образов. Контейнеры продолжат работать.'
  - en: 'Which DNS server should the nodes use?'
    ru: 'Какой DNS-сервер должны использовать узлы?'
  - en: 'Make {option.resolver} the DNS server in /etc/resolv.conf.'
    ru: 'Укажите {option.resolver} как DNS-сервер в /etc/resolv.conf.'
  - en: 'If NetworkManager or a DHCP client writes this file, set the server there too.'
    ru: 'Если этот файл записывает NetworkManager или DHCP-клиент, укажите сервер и там.'
  - en: 'Add {option.resolver} to the DNS servers of systemd-resolved.'
    ru: 'Добавьте {option.resolver} к DNS-серверам systemd-resolved.'
  - en: 'Restart systemd-resolved.'
    ru: 'Перезапустите systemd-resolved.'
  - en: 'the DNS server of the node answers'
    ru: 'DNS-сервер узла отвечает'
  - en: 'Bypass the proxy for cluster traffic'
    ru: 'Направить трафик кластера в обход прокси'
  - en: 'The services and control plane components that use the proxy restart. Other containers keep running.'
    ru: 'Службы и компоненты control plane, использующие прокси, перезапустятся. Остальные контейнеры продолжат работать.'
  - en: 'the kubelet and the API server respond'
    ru: 'kubelet и API-сервер отвечают'
  - en: 'Append the cluster addresses to NO_PROXY for {with.unit}.'
    ru: 'Добавьте адреса кластера в NO_PROXY для {with.unit}.'
  - en: 'Append the cluster addresses to NO_PROXY for {with.name}.'
    ru: 'Добавьте адреса кластера в NO_PROXY для {with.name}.'
  - en: 'Restart {with.unit}.'
    ru: 'Перезапустите {with.unit}.'
  - en: 'The kubelet on {node} sends API requests to a proxy: its NO_PROXY lacks {network.proxy-uncovered}'
    ru: 'kubelet на {node} отправляет запросы к API через прокси: в его NO_PROXY нет {network.proxy-uncovered}'
  - en: 'The API server on {node} sends requests for kubelets and pods to a proxy: its NO_PROXY lacks their addresses'
    ru: 'API-сервер на {node} обращается к kubelet и подам через прокси: в его NO_PROXY нет их адресов'
  - en: 'The proxy refuses API server requests to kubelets: kubectl logs and exec fail'
    ru: 'Прокси отклоняет запросы API-сервера к kubelet: kubectl logs и exec не работают'
  - en: 'Lower the pod MTU to {connectivity.fitting-mtu}'
    ru: 'Уменьшить MTU подов до {connectivity.fitting-mtu}'
  - en: 'No pod restarts. Connections that already hang may have to be opened again.'
    ru: 'Поды не перезапускаются. Уже зависшие соединения, возможно, придётся открыть заново.'
  - en: 'Set the MTU for new pods.'
    ru: 'Задать MTU для новых подов.'
  - en: 'a full-size packet reaches a pod on another node'
    ru: 'пакет полного размера доходит до пода на другом узле'
  - en: 'Disable checksum offload on the VXLAN interface, now and at boot'
    ru: 'Отключить аппаратный расчёт контрольных сумм на интерфейсе VXLAN сейчас и при загрузке'
  - en: 'Find the CNI pod of the node and delete it (most plugins add their own FORWARD rules), then test DNS from a pod.'
    ru: 'Найдите под CNI этого узла и удалите его (большинство плагинов сами добавляют правила в FORWARD), затем проверьте DNS из пода.'
  - en: 'Clients of that port fail: kubectl and the kubelets for 6443, etcd for 2379 and 2380, logs and exec for 10250.'
    ru: 'Клиенты этого порта не работают: kubectl и kubelet для 6443, etcd для 2379 и 2380, logs и exec для 10250.'
  - en: "Every address of {subject} is also in the node network {network.pod-range-inside}"
    ru: "Каждый адрес {subject} входит и в сеть узла {network.pod-range-inside}"
  - en: 'Running pods keep their own copies of the file.'
    ru: 'У работающих подов остаются их собственные копии файла.'
  - en: 'Set the MTU.'
    ru: 'Задать MTU.'
  - en: kube-vip cannot add or announce an address without a prefix length. Version 0.9 renamed vip_cidr to vip_subnet, and some 0.8 releases have no default for vip_cidr.
    ru: kube-vip не может добавить или анонсировать адрес без длины префикса. В версии 0.9 vip_cidr переименована в vip_subnet, а в некоторых выпусках 0.8 у vip_cidr нет значения по умолчанию.
  - en: kube-vip has no prefix length for the virtual IP
    ru: У kube-vip не задана длина префикса для виртуального IP
  - en: Check the version and the variables in the static pod manifest, or in the DaemonSet if you use one.
    ru: Проверьте версию и переменные в манифесте статического пода или в DaemonSet, если используете его.
  - en: Set vip_subnet (vip_cidr before version 0.9) to 32 for IPv4, or 128 for IPv6.
    ru: Задайте vip_subnet (vip_cidr до версии 0.9) равной 32 для IPv4 или 128 для IPv6.
  - en: kube-vip restarts, and its virtual IPs are briefly unreachable.
    ru: kube-vip перезапускается, и его виртуальные IP ненадолго становятся недоступны.
  - en: With lb_enable, kube-vip needs the IPVS kernel modules and permission to configure them. The next log line has the error from the kernel.
    ru: При lb_enable kube-vip нужны модули ядра IPVS и право их настраивать. Ошибка ядра указана в следующей строке лога.
  - en: kube-vip cannot use IPVS for control plane load balancing
    ru: kube-vip не может использовать IPVS для балансировки control plane
  - en: Check whether the modules are loaded. If they are, check that the container has NET_ADMIN.
    ru: Проверьте, загружены ли модули. Если да, проверьте, что у контейнера есть NET_ADMIN.
  - en: Load the modules, and list them in /etc/modules-load.d so that they load at boot.
    ru: Загрузите модули и перечислите их в /etc/modules-load.d, чтобы они загружались при старте системы.
  - en: Loading a module does not interrupt workloads.
    ru: Загрузка модуля не прерывает работу нагрузок.
  - en: kube-vip checks for these modules before it writes egress rules. Without the rules, pod traffic does not leave from the address of the Service.
    ru: kube-vip проверяет эти модули, прежде чем записать правила egress. Без правил трафик подов не уходит с адреса сервиса.
  - en: The iptables kernel modules that kube-vip egress needs are not loaded
    ru: Модули ядра iptables, нужные для egress в kube-vip, не загружены
  - en: Check which of the modules are loaded.
    ru: Проверьте, какие из модулей загружены.
  - en: kube-vip uses an interface that reports no link state, which is normal for lo and tunnels
    ru: kube-vip использует интерфейс, не сообщающий состояние линка, что нормально для lo и туннелей
  - en: 'The Service stays pending if no IPAddressPool exists or all are used up. MetalLB also skips pools with autoAssign: false, another IP family, or a serviceAllocation that excludes the Service.'
    ru: 'Сервис остается в состоянии pending, если IPAddressPool нет или все они исчерпаны. MetalLB также пропускает пулы с autoAssign: false, другим семейством IP или serviceAllocation, исключающим сервис.'
  - en: MetalLB has no pool with a free address for the Service
    ru: У MetalLB нет пула со свободным адресом для сервиса
  - en: List the pools and the addresses that Services use.
    ru: Выведите пулы и адреса, которые используют сервисы.
  - en: Create or extend an IPAddressPool in the namespace of MetalLB, and announce it with an L2Advertisement or BGPAdvertisement. Since version 0.13, MetalLB ignores its ConfigMap.
    ru: Создайте или расширьте IPAddressPool в пространстве имен MetalLB и анонсируйте его через L2Advertisement или BGPAdvertisement. Начиная с версии 0.13 MetalLB игнорирует свой ConfigMap.
  - en: An address that another host or a DHCP server uses causes an address conflict.
    ru: Адрес, который использует другой хост или DHCP-сервер, вызывает конфликт адресов.
  - en: An address in spec.loadBalancerIP or the loadBalancerIPs annotation must belong to an IPAddressPool. With avoidBuggyIPs, a pool excludes addresses that end in .0 or .255.
    ru: Адрес в spec.loadBalancerIP или аннотации loadBalancerIPs должен входить в IPAddressPool. При avoidBuggyIPs пул исключает адреса, оканчивающиеся на .0 или .255.
  - en: The Service requests {object}, which no MetalLB pool provides
    ru: Сервис запрашивает адрес {object}, который не предоставляет ни один пул MetalLB
  - en: Add the address to a pool, or request one that is in a pool.
    ru: Добавьте адрес в пул или запросите адрес из пула.
  - en: The address-pool annotation must name an IPAddressPool in the namespace of MetalLB. MetalLB does not fall back to another pool.
    ru: Аннотация address-pool должна указывать на IPAddressPool в пространстве имен MetalLB. MetalLB не переключается на другой пул.
  - en: The Service requests the MetalLB pool {object}, which does not exist
    ru: Сервис запрашивает пул MetalLB {object}, которого не существует
  - en: Correct the address-pool annotation of the Service, or create the pool.
    ru: Исправьте аннотацию address-pool сервиса или создайте пул.
  - en: 'Services share an address only if they have the same allow-shared-ip annotation and different ports. They must also both use externalTrafficPolicy: Cluster, or select the same pods.'
    ru: 'Сервисы делят адрес, только если у них одинаковая аннотация allow-shared-ip и разные порты. Кроме того, оба должны использовать externalTrafficPolicy: Cluster или выбирать одни и те же поды.'
  - en: Another Service has the requested MetalLB address, and the two cannot share it
    ru: Запрошенный адрес MetalLB занят другим сервисом, и разделить его они не могут
  - en: Request another address, or make both Services meet the conditions for sharing.
    ru: Запросите другой адрес или приведите оба сервиса к условиям совместного использования.
  - en: If the address of a Service changes, its clients and DNS records must follow.
    ru: Если адрес сервиса изменится, потребуется обновить его клиентов и записи DNS.
  - en: MetalLB validates all pools together and rejects a configuration that lists an address twice. This often happens when a pool is applied again under a new name.
    ru: MetalLB проверяет все пулы вместе и отклоняет конфигурацию, в которой адрес указан дважды. Часто так бывает, когда пул повторно применяют под новым именем.
  - en: The MetalLB pool {object} overlaps an address range that is already defined
    ru: Пул MetalLB {object} пересекается с уже заданным диапазоном адресов
  - en: Edit the existing pool, or give the new one a separate range.
    ru: Измените существующий пул или задайте новому отдельный диапазон.
  - en: MetalLB reads pools, advertisements and peers only from the namespace in which it runs, and its webhook rejects them elsewhere.
    ru: MetalLB читает пулы, анонсы и пиры только из пространства имен, в котором работает, а в остальных его вебхук их отклоняет.
  - en: MetalLB accepts its resources only in the namespace {object}
    ru: MetalLB принимает свои ресурсы только в пространстве имен {object}
  - en: Set metadata.namespace to the namespace in the error, and apply the manifest again.
    ru: Укажите в metadata.namespace пространство имен из ошибки и примените манифест снова.
  - en: MetalLB starts to use the configuration immediately.
    ru: MetalLB сразу начинает использовать эту конфигурацию.
  - en: kubeadm puts this label on control plane nodes. That is harmless while another node can announce the Service; otherwise, the Service gets an address that nobody answers on.
    ru: kubeadm ставит эту метку на узлы control plane. Это безвредно, пока сервис может анонсировать другой узел; иначе сервис получает адрес, на котором никто не отвечает.
  - en: MetalLB does not announce from a node labeled exclude-from-external-load-balancers
    ru: MetalLB не анонсирует адреса с узла с меткой exclude-from-external-load-balancers
  - en: List the nodes without the label.
    ru: Выведите узлы без этой метки.
  - en: If none of them can announce the Service, remove the label, or run the speakers with --ignore-exclude-lb.
    ru: Если ни один из них не может анонсировать сервис, удалите метку или запустите speaker с --ignore-exclude-lb.
  - en: The node starts to receive load balancer traffic.
    ru: Узел начинает получать трафик балансировщика.
  - en: MetalLB elects the announcing node without regard to the interface list. If that node has none of the interfaces, the address is not announced.
    ru: MetalLB выбирает анонсирующий узел без учета списка интерфейсов. Если на нем нет ни одного из них, адрес не анонсируется.
  - en: '{object} has none of the interfaces that the MetalLB L2Advertisement lists'
    ru: На узле {object} нет ни одного интерфейса из списка в L2Advertisement MetalLB
  - en: Compare the list with the interfaces of that node.
    ru: Сравните список с интерфейсами этого узла.
  - en: Correct spec.interfaces, or add nodeSelectors that select only nodes with those interfaces.
    ru: Исправьте spec.interfaces или добавьте nodeSelectors, выбирающие только узлы с этими интерфейсами.
  - en: Addresses can move to another node, which interrupts their connections.
    ru: Адреса могут перейти на другой узел, и их соединения прервутся.
  - en: Speakers read the key at startup, so they disagree if the Secret was recreated and only some restarted. The peer can also be another MetalLB version or installation. Speakers that cannot talk to each other can announce the same address.
    ru: Speaker читает ключ при запуске, поэтому ключи расходятся, если Secret пересоздан, а перезапущена только часть подов. Пиром может быть и другая версия или установка MetalLB. Поды speaker без связи друг с другом могут анонсировать один и тот же адрес.
  - en: A MetalLB speaker and its peer use different memberlist keys
    ru: MetalLB speaker и его пир используют разные ключи memberlist
  - en: Check that the sender is a speaker of this installation, and compare the ages of the pods and the Secret.
    ru: Убедитесь, что отправитель — speaker этой установки, и сравните возраст подов и Secret.
  - en: Restart the speakers.
    ru: Перезапустите поды speaker.
  - en: Load balancer addresses are briefly unreachable.
    ru: Адреса балансировщика ненадолго становятся недоступны.
  - en: Speakers use TCP and UDP port 7946 to learn which nodes are alive. The other node is down, or a firewall blocks the port. With a blocked port, several nodes can announce the same address in layer 2 mode.
    ru: Поды speaker узнают, какие узлы живы, через TCP- и UDP-порт 7946. Другой узел выключен, или порт блокирует межсетевой экран. При заблокированном порте в режиме layer 2 один адрес могут анонсировать несколько узлов.
  - en: A MetalLB speaker cannot reach its peer at {object}
    ru: MetalLB speaker не может связаться с пиром по адресу {object}
  - en: Check that the other node is ready, and test the port from this node.
    ru: Убедитесь, что другой узел готов, и проверьте порт с этого узла.
  - en: Allow TCP and UDP port 7946 between all nodes.
    ru: Разрешите TCP- и UDP-порт 7946 между всеми узлами.
  - en: The port becomes reachable, so allow only the addresses of the nodes.
    ru: Порт становится доступен, поэтому разрешите только адреса узлов.
  - en: The speaker uses the host network. Docker Swarm and a second MetalLB installation listen on the same port.
    ru: Speaker использует сеть хоста. Docker Swarm и вторая установка MetalLB слушают тот же порт.
  - en: Another process uses port 7946, which the MetalLB speaker needs
    ru: Порт 7946, нужный MetalLB speaker, занят другим процессом
  - en: Find the process that holds the port.
    ru: Найдите процесс, который занимает порт.
  - en: Remove the duplicate installation, or set METALLB_ML_BIND_PORT to the same free port on all speakers.
    ru: Удалите лишнюю установку или задайте в METALLB_ML_BIND_PORT один и тот же свободный порт для всех подов speaker.
  - en: The speaker closes the session if the router reports an AS number other than peerASN, so no routes are announced to that router.
    ru: Speaker закрывает сессию, если маршрутизатор сообщает номер AS, отличный от peerASN, и маршруты ему не анонсируются.
  - en: The BGP router has AS number {actual}, but MetalLB expects {wanted}
    ru: У BGP-маршрутизатора номер AS {actual}, а MetalLB ожидает {wanted}
  - en: Compare peerAddress, peerASN and myASN with the configuration of the router.
    ru: Сравните peerAddress, peerASN и myASN с конфигурацией маршрутизатора.
  - en: Correct the BGPPeer.
    ru: Исправьте BGPPeer.
  - en: The router starts to send Service traffic to the nodes.
    ru: Маршрутизатор начинает направлять трафик сервисов на узлы.
  - en: 'A component uses the address ::1, but IPv6 is disabled on the loopback interface'
    ru: 'Компонент использует адрес ::1, но IPv6 отключен на интерфейсе loopback'
  - en: 'In a cluster that prefers IPv6, or if localhost resolves to ::1, local connections need that address.'
    ru: 'В кластере с основным протоколом IPv6, а также если localhost разрешается в ::1, этот адрес нужен для локальных соединений.'
  - en: 'Check the address and the settings that remove it.'
    ru: 'Проверьте адрес и параметры, которые его убирают.'
  - en: 'Enable IPv6 on the loopback interface, and remove the setting from the file that has it.'
    ru: 'Включите IPv6 на интерфейсе loopback и удалите параметр из файла, в котором он задан.'
  - en: 'Local programs can then connect over IPv6.'
    ru: 'После этого локальные программы смогут соединяться по IPv6.'
  - en: "on the node of the pod, whether it forwards pod traffic, and whether its pods get addresses from its pod CIDR"
    ru: "на узле пода: пересылает ли он трафик подов и получают ли поды адреса из его pod CIDR"
  - en: "on the nodes of both pods, whether a firewall rule drops forwarded packets or blocks the port of the overlay network"
    ru: "на узлах обоих подов: не отбрасывает ли файрвол пересылаемые пакеты и не блокирует ли порт оверлейной сети"
  - en: "The CNI configuration on {node} has the subnet {network.bridge-subnet}, which is not the pod CIDR of any node"
    ru: "В конфигурации CNI на {node} указана подсеть {network.bridge-subnet}, которая не совпадает с pod CIDR ни одного узла"
  - en: A node has a pod CIDR
    ru: У узла есть pod CIDR
  - en: 'A reboot or a firewall reload removes these rules; the repair is to add them to the configuration or script that sets up the firewall.'
    ru: 'Перезагрузка узла или файрвола удалит эти правила; исправление — добавить их в конфигурацию или скрипт, который настраивает файрвол.'
  - en: 'Add these entries to the zones of firewalld.'
    ru: 'Добавить эти записи в зоны firewalld.'
  - en: 'Add these iptables rules, each just before the rule or policy that drops its traffic.'
    ru: 'Добавить эти правила iptables, каждое — прямо перед правилом или политикой, которые отбрасывают его трафик.'
  - en: 'Add these nftables rules, each just before the rule or policy that drops its traffic.'
    ru: 'Добавить эти правила nftables, каждое — прямо перед правилом или политикой, которые отбрасывают его трафик.'
  - en: 'Add these rules to ufw.'
    ru: 'Добавить эти правила в ufw.'
  - en: 'Allow forwarding from the pod CIDR, after the chains that enforce NetworkPolicies and before a final REJECT rule.'
    ru: 'Разрешите пересылку из CIDR подов — после цепочек, применяющих NetworkPolicy, и перед завершающим правилом REJECT.'
  - en: 'Any host that can use one of these addresses gets the same access.'
    ru: 'Любой хост, способный использовать один из этих адресов, получит тот же доступ.'
  - en: 'Any host that can use one of these addresses gets the same access. A source in the trusted zone can reach every port of the node.'
    ru: 'Любой хост, способный использовать один из этих адресов, получит тот же доступ. Источнику в зоне trusted доступны все порты узла.'
  - en: 'Disable rp_filter on the existing pod interfaces.'
    ru: 'Отключить rp_filter на существующих интерфейсах подов.'
  - en: 'In the tool that manages the firewall, allow 10250/tcp from the nodes and the pod CIDR.'
    ru: 'В инструменте, который управляет файрволом, разрешите 10250/tcp с узлов и из CIDR подов.'
  - en: 'In the tool that manages the firewall, allow 6443/tcp and 10250/tcp from the nodes and the pod CIDR, and 2379-2380/tcp from the control plane nodes. Allow 6443/tcp also from the load balancer and from the administrators, if they use it.'
    ru: 'В инструменте, который управляет файрволом, разрешите 6443/tcp и 10250/tcp с узлов и из CIDR подов, а 2379-2380/tcp — с узлов control plane. Разрешите 6443/tcp также с балансировщика и для администраторов, если они им пользуются.'
  - en: 'Nothing restarts. The setting lasts until the interface is created again.'
    ru: 'Ничего не перезапускается. Настройка действует, пока интерфейс не будет создан заново.'
  - en: 'Only the nodes and pod ranges get access, and only for the cluster traffic that is dropped now. The firewall is not reloaded.'
    ru: 'Доступ получают только узлы и диапазоны подов, и только для трафика кластера, который сейчас отбрасывается. Файрвол не перезагружается.'
  - en: 'Remove these addresses from {with.bridge}, and stop these pods.'
    ru: 'Удалить эти адреса с {with.bridge} и остановить эти поды.'
  - en: 'Repeat it for each source. Without one, the ports are open to everyone'
    ru: 'Повторите для каждого источника. Без него порты будут открыты всем'
  - en: 'Set the MTU to {with.mtu} on these interfaces, and in the pods behind them.'
    ru: 'Установить MTU {with.mtu} на этих интерфейсах и в подах за ними.'
  - en: 'The kernel or driver still computes wrong checksums; the repair is to update it.'
    ru: 'Ядро или драйвер по-прежнему неверно вычисляет контрольные суммы; исправление — обновить его.'
  - en: 'The name of a Service is overridden with an address that accepts connections: {connectivity.passed}'
    ru: 'Имя Service переопределено на адрес, который принимает соединения: {connectivity.passed}'
  - en: 'The routes stay asymmetric and the check of source addresses is weaker; the repair is to correct the route to the other node''s pods.'
    ru: 'Маршруты остаются асимметричными, а проверка адресов отправителя ослаблена; исправление — поправить маршрут к подам другого узла.'
  - en: 'Use your cluster''s pod CIDR. The rule lasts until reboot. To roll back: rerun the command with -D instead of -A'
    ru: 'Укажите CIDR подов своего кластера. Правило действует до перезагрузки. Для отката повторите команду с -D вместо -A'
  - en: 'keepalived restarts, so the virtual IP may move to another node.'
    ru: 'keepalived перезапускается, поэтому виртуальный IP может перейти на другой узел.'
  - en: 'keepalived keeps running'
    ru: 'keepalived продолжает работать'
