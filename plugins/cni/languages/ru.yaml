language: ru
texts:
  - en: 'All nodes use the {cni.flannel-backend} backend'
    ru: 'Все узлы используют бэкенд {cni.flannel-backend}'
  - en: 'Flannel backends differ, so the routes between these nodes will not survive a reboot: {cni.flannel-backends}'
    ru: 'Бэкенды Flannel различаются, поэтому маршруты между этими узлами пропадут после перезагрузки: {cni.flannel-backends}'
  - en: 'Flannel backend'
    ru: 'Бэкенд Flannel'
  - en: 'Make Calico use the InternalIP of each Node'
    ru: 'Настроить Calico на InternalIP каждого Node'
  - en: 'calico-node restarts on all nodes, and pod traffic moves to the InternalIP network. Make the same change in your manifest or Helm values.'
    ru: 'calico-node перезапустится на всех узлах, а трафик подов перейдёт в сеть InternalIP. Внесите то же изменение в свой манифест или values Helm.'
  - en: 'Set nodeAddressAutodetectionV4 in the Installation to NodeInternalIP.'
    ru: 'Задайте NodeInternalIP в nodeAddressAutodetectionV4 ресурса Installation.'
  - en: 'Set IP_AUTODETECTION_METHOD in the calico-node DaemonSet to kubernetes-internal-ip.'
    ru: 'Задайте IP_AUTODETECTION_METHOD=kubernetes-internal-ip в DaemonSet calico-node.'
  - en: 'calico-node is updated and ready on all nodes, and uses their InternalIPs'
    ru: 'calico-node обновлён, готов на всех узлах и использует их InternalIP'
  - en: 'Set the Calico MTU to {connectivity.fitting-mtu}'
    ru: 'Задать в Calico MTU {connectivity.fitting-mtu}'
  - en: 'calico-node restarts on all nodes. Existing pods keep their MTU until you recreate them. Make the same change in your manifest or Helm values.'
    ru: 'calico-node перезапустится на всех узлах. У существующих подов MTU не изменится, пока вы их не пересоздадите. Внесите то же изменение в свой манифест или values Helm.'
  - en: 'Set calicoNetwork.mtu in the Installation.'
    ru: 'Задайте calicoNetwork.mtu в ресурсе Installation.'
  - en: 'Set veth_mtu in the calico-config ConfigMap and restart calico-node.'
    ru: 'Задайте veth_mtu в ConfigMap calico-config и перезапустите calico-node.'
  - en: 'calico-node is updated and ready on all nodes, and the tunnel has the new MTU'
    ru: 'calico-node обновлён и готов на всех узлах, а у туннеля новый MTU'
  - en: 'The CNI plugin cannot find its agent'
    ru: 'CNI-плагин не находит своего агента'
  - en: 'why the CNI agent exits; if it has no pod, its configuration is a leftover'
    ru: 'почему завершается агент CNI; если его пода нет, конфигурация осталась от прежней установки'
  - en: 'Make root the owner of the directory. If it already is, look for SELinux denials.'
    ru: 'Сделайте root владельцем каталога. Если это уже так, поищите отказы SELinux.'
  - en: 'Cilium reports unreachable nodes or dropped packets'
    ru: 'Cilium сообщает о недоступных узлах или потерянных пакетах'
  - en: 'Flannel lost its tunnel or routes'
    ru: 'Flannel потерял туннель или маршруты'
  - en: 'Pods cannot reach external addresses'
    ru: 'Поды не достигают внешних адресов'
  - en: 'A pod IP address is unreachable'
    ru: 'IP-адрес пода недоступен'
  - en: 'whether a policy, a route or a blocked tunnel port drops the packets'
    ru: 'что отбрасывает пакеты: политика, маршрут или закрытый порт туннеля'
  - en: 'whether flannel.1 has the MAC and IP addresses that other nodes expect, and whether a network manager controls it'
    ru: 'имеет ли flannel.1 те MAC- и IP-адреса, которых ждут другие узлы, и не управляет ли им сетевой менеджер'
  - en: 'whether the node forwards and masquerades traffic from the pod CIDR'
    ru: 'пересылает ли узел трафик из CIDR подов и применяет ли masquerade'
  - en: 'on both nodes, whether tunnel addresses match and packets arrive intact; with SSH access, Gordian locates the drop'
    ru: 'на обоих узлах: совпадают ли адреса туннеля и доходят ли пакеты целыми; при доступе по SSH место потери найдёт Gordian'
  - en: 'Increase bpf.mapDynamicSizeRatio, or shorten conntrackGCInterval.'
    ru: 'Увеличьте bpf.mapDynamicSizeRatio или сократите conntrackGCInterval.'
  - en: 'The Cilium BPF conntrack map is full'
    ru: 'BPF-таблица conntrack в Cilium заполнена'
  - en: 'Look for leaked IP addresses, or run fewer pods on the node.'
    ru: 'Поищите утечку IP-адресов или уменьшите число подов на узле.'
  - en: 'The Cilium pod CIDR of the node is exhausted'
    ru: 'CIDR подов Cilium на узле исчерпан'
  - en: 'Set ipv4NativeRoutingCIDR or ipv6NativeRoutingCIDR to the pod CIDR.'
    ru: 'Задайте CIDR подов в ipv4NativeRoutingCIDR или ipv6NativeRoutingCIDR.'
  - en: 'Cilium uses native routing without a native routing CIDR'
    ru: 'Cilium использует native routing без заданного CIDR'
  - en: 'Correct the options that the error names in the Helm values.'
    ru: 'Исправьте в значениях Helm параметры, названные в ошибке.'
  - en: 'The Cilium setting for {object} conflicts with another option'
    ru: 'Настройка Cilium для {object} конфликтует с другим параметром'
  - en: 'Disable the previous network add-on and delete its interface, or change tunnelPort.'
    ru: 'Отключите прежний сетевой плагин и удалите его интерфейс или измените tunnelPort.'
  - en: 'Another VXLAN interface, such as flannel.1, uses the Cilium tunnel port'
    ru: 'Порт туннеля Cilium занят другим интерфейсом VXLAN, например flannel.1'
  - en: 'Make sure that cilium-operator runs with the same version and configuration as the agent.'
    ru: 'Убедитесь, что cilium-operator работает с той же версией и конфигурацией, что и агент.'
  - en: 'cilium-operator has not registered the CRDs that the agent needs'
    ru: 'cilium-operator не зарегистрировал CRD, нужные агенту'
  - en: 'Cilium reports no unreachable nodes'
    ru: 'Cilium не сообщает о недоступных узлах'
  - en: 'Node {cni.cilium-peer-down} responds to Cilium neither on ICMP nor on TCP port 4240'
    ru: 'Узел {cni.cilium-peer-down} не отвечает Cilium ни по ICMP, ни на TCP-порту 4240'
  - en: 'Cilium reaches node {cni.cilium-peer-without-pods}, but not its pod network'
    ru: 'Cilium видит узел {cni.cilium-peer-without-pods}, но не его сеть подов'
  - en: 'Cilium cluster health'
    ru: 'Связность кластера Cilium'
  - en: 'No Cilium status available'
    ru: 'Состояние Cilium недоступно'
  - en: 'The Cilium agent is healthy'
    ru: 'Агент Cilium исправен'
  - en: 'The Cilium agent reports: {cni.cilium-message}'
    ru: 'Агент Cilium сообщает: {cni.cilium-message}'
  - en: 'Cilium agent status'
    ru: 'Состояние агента Cilium'
  - en: 'Cilium agent status and cluster health'
    ru: 'Состояние агента Cilium и связность кластера'
  - en: 'No hostPort detected'
    ru: 'hostPort не обнаружен'
  - en: 'hostPort rules exist'
    ru: 'Правила hostPort есть'
  - en: 'hostPort rules'
    ru: 'Правила hostPort'
  - en: 'The pod restarts.'
    ru: 'Под перезапустится.'
  - en: 'Recreate the pods that use a hostPort, and stop the firewall from flushing the nat table.'
    ru: 'Пересоздайте поды с hostPort и запретите файрволу очищать таблицу nat.'
  - en: 'The portmap plugin writes its rules once, when the pod starts. Unlike Service rules, they are never restored.'
    ru: 'Плагин portmap записывает правила один раз при запуске пода. В отличие от правил Service, они не восстанавливаются.'
  - en: 'A pod on {node} uses hostPort {cni.host-port}, but the CNI-HOSTPORT-DNAT rules are missing'
    ru: 'Под на {node} использует hostPort {cni.host-port}, но правил CNI-HOSTPORT-DNAT нет'
  - en: 'hostPort rules were flushed, usually by a firewall reload'
    ru: 'Правила hostPort удалены, обычно при перезагрузке файрвола'
  - en: 'Make the nodeSelector, affinity and tolerations of the DaemonSet include the node.'
    ru: 'Измените nodeSelector, affinity и tolerations DaemonSet так, чтобы они включали узел.'
  - en: 'A nodeSelector, an affinity rule or a taint can exclude a node. Nothing then restores its routes and subnet.env after a reboot.'
    ru: 'nodeSelector, правило affinity или taint могут исключить узел. Тогда после перезагрузки его маршруты и subnet.env не восстанавливаются.'
  - en: 'The Flannel DaemonSet has no pod on {node}, although it runs on other nodes'
    ru: 'У DaemonSet Flannel нет пода на {node}, хотя на других узлах он работает'
  - en: 'The Flannel DaemonSet has no pod on the node'
    ru: 'У DaemonSet Flannel нет пода на узле'
  - en: 'Make sure that the DaemonSet mounts /run/flannel from the node, then delete the Flannel pod.'
    ru: 'Убедитесь, что DaemonSet монтирует /run/flannel с узла, и удалите под Flannel.'
  - en: 'Flannel writes the file once, at startup. The CNI plugin reads it for every new pod.'
    ru: 'Flannel записывает файл один раз при запуске. Плагин CNI читает его для каждого нового пода.'
  - en: '/run/flannel/subnet.env is missing on {node}, although Flannel has started: it was deleted or written elsewhere'
    ru: 'На {node} нет /run/flannel/subnet.env, хотя Flannel запустился: файл удалён или записан в другое место'
  - en: 'Flannel wrote subnet.env, but the node no longer has it'
    ru: 'Flannel записал subnet.env, но на узле его больше нет'
  - en: 'Correct or remove the annotation, then delete the Flannel pod on that node.'
    ru: 'Исправьте или удалите аннотацию и удалите под Flannel на этом узле.'
  - en: 'Other nodes use this address as the tunnel endpoint. It works only if NAT forwards the tunnel port to the node.'
    ru: 'Другие узлы используют этот адрес как конец туннеля. Он работает, только если NAT перенаправляет порт туннеля на узел.'
  - en: 'Flannel public-ip-overwrite sends traffic for {subject} to {cni.flannel-public-ip}, which is not an address of that node'
    ru: 'Аннотация public-ip-overwrite направляет трафик Flannel для {subject} на {cni.flannel-public-ip}, но это не адрес узла'
  - en: 'Flannel public-ip-overwrite is not an address of the node'
    ru: 'Flannel public-ip-overwrite не является адресом узла'
  - en: 'Flannel ignores a node with another backend'
    ru: 'Flannel игнорирует узел с другим бэкендом'
  - en: 'Check Backend.Type in net-conf.json, then restart Flannel on all nodes.'
    ru: 'Проверьте Backend.Type в net-conf.json и перезапустите Flannel на всех узлах.'
  - en: 'Flannel ignores nodes with another backend. After a ConfigMap change, only restarted pods use the new one.'
    ru: 'Flannel игнорирует узлы с другим бэкендом. После изменения ConfigMap новый бэкенд используют только перезапущенные поды.'
  - en: 'Nodes run different Flannel backends (Backend.Type in net-conf.json)'
    ru: 'Узлы используют разные бэкенды Flannel (Backend.Type в net-conf.json)'
  - en: 'Nodes run different Flannel backends'
    ru: 'Узлы используют разные бэкенды Flannel'
  - en: 'Flannel annotations of the nodes'
    ru: 'Аннотации Flannel на узлах'
  - en: 'Exclude flannel.1 from NetworkManager and systemd-networkd, then restart Flannel.'
    ru: 'Исключите flannel.1 из NetworkManager и systemd-networkd и перезапустите Flannel.'
  - en: 'Flannel cannot add routes because its VXLAN interface is down'
    ru: 'Flannel не может добавить маршруты: его интерфейс VXLAN выключен'
  - en: 'Restore the variables in the DaemonSet. Outside a pod, set NODE_NAME.'
    ru: 'Верните переменные в DaemonSet. Вне пода задайте NODE_NAME.'
  - en: 'Flannel has neither NODE_NAME nor POD_NAME and POD_NAMESPACE'
    ru: 'У Flannel не заданы ни NODE_NAME, ни POD_NAME и POD_NAMESPACE'
  - en: 'Use --kube-subnet-mgr, or write the configuration under --etcd-prefix with the etcd API version that Flannel uses.'
    ru: 'Используйте --kube-subnet-mgr или запишите конфигурацию в --etcd-prefix через ту версию API etcd, которую использует Flannel.'
  - en: 'Flannel finds no network configuration in etcd'
    ru: 'Flannel не находит конфигурацию сети в etcd'
  - en: 'Delete the interface and restart Flannel. Exclude the interface from DHCP clients.'
    ru: 'Удалите интерфейс и перезапустите Flannel. Исключите интерфейс из настроек DHCP-клиентов.'
  - en: '{object} has an extra or stale IP address'
    ru: 'У {object} лишний или устаревший IP-адрес'
  - en: 'Repeat --iface for each interface name, or use --iface-can-reach.'
    ru: 'Повторите --iface для каждого имени интерфейса или используйте --iface-can-reach.'
  - en: 'All nodes share the DaemonSet arguments, but their interface names can differ.'
    ru: 'Аргументы DaemonSet общие для всех узлов, а имена интерфейсов могут различаться.'
  - en: 'Flannel on {node} exits because --iface or --iface-regex matches no interface with an IP address'
    ru: 'Flannel на {node} завершается: --iface или --iface-regex не соответствует ни одному интерфейсу с IP-адресом'
  - en: 'Flannel --iface matches no interface on the node'
    ru: 'Flannel --iface не соответствует ни одному интерфейсу узла'
  - en: 'Restore the ClusterRole and ClusterRoleBinding from the manifest of the installed Flannel version.'
    ru: 'Восстановите ClusterRole и ClusterRoleBinding из манифеста установленной версии Flannel.'
  - en: 'Flannel reads its own pod and all nodes. Its manifest moved from kube-system to kube-flannel, so the binding may name the other namespace.'
    ru: 'Flannel читает свой под и все узлы. Его манифест перенесён из kube-system в kube-flannel, поэтому в привязке может быть другое пространство имён.'
  - en: 'Flannel on {node} exits: RBAC does not allow {seen.user} to {seen.verb} {seen.resource}'
    ru: 'Flannel на {node} завершается: у {seen.user} нет права {seen.verb} на {seen.resource}'
  - en: 'RBAC denies Flannel access to pods or nodes'
    ru: 'RBAC запрещает Flannel доступ к подам или узлам'
  - en: 'Restore NET_ADMIN and NET_RAW in the securityContext of the DaemonSet.'
    ru: 'Верните NET_ADMIN и NET_RAW в securityContext DaemonSet.'
  - en: 'Flannel must run as root with NET_ADMIN and NET_RAW to create its tunnel and routes.'
    ru: 'Для создания туннеля и маршрутов Flannel нужен root с NET_ADMIN и NET_RAW.'
  - en: 'Flannel on {node} is not permitted to configure interfaces: it has no effective NET_ADMIN capability'
    ru: 'Flannel на {node} не может настраивать интерфейсы: нет действующей capability NET_ADMIN'
  - en: 'Flannel runs without the NET_ADMIN capability'
    ru: 'Flannel работает без capability NET_ADMIN'
  - en: 'Flannel restarts; running pods keep their IP addresses.'
    ru: 'Flannel перезапустится; работающие поды сохранят IP-адреса.'
  - en: 'Correct net-conf.json, then delete the failing Flannel pods.'
    ru: 'Исправьте net-conf.json и удалите сбойные поды Flannel.'
  - en: 'Flannel reads the file only at startup, so a mistake can surface long after the edit.'
    ru: 'Flannel читает файл только при запуске, поэтому ошибка может проявиться намного позже правки.'
  - en: 'Flannel on {node} rejects net-conf.json in ConfigMap kube-flannel-cfg'
    ru: 'Flannel на {node} не принимает net-conf.json из ConfigMap kube-flannel-cfg'
  - en: 'Flannel rejects net-conf.json'
    ru: 'Flannel не принимает net-conf.json'
  - en: 'Cilium cannot write to {path.cni-programs}, usually because root is not its owner'
    ru: 'Cilium не может писать в {path.cni-programs}: обычно владелец каталога не root'
  - en: 'Tigera operator'
    ru: 'Оператор Tigera'
  - en: 'The operator reads the Installation resource from the API server.'
    ru: 'Оператор читает ресурс Installation из API-сервера.'
  - en: 'Available'
    ru: 'Доступен'
  - en: 'Typha'
    ru: 'Typha'
  - en: 'The operator deploys Typha and calico-node.'
    ru: 'Оператор разворачивает Typha и calico-node.'
  - en: 'Typha watches the API server for all nodes.'
    ru: 'Typha следит за API-сервером для всех узлов.'
  - en: 'Not ready'
    ru: 'Не готов'
  - en: 'Ready'
    ru: 'Готов'
  - en: 'calico-node'
    ru: 'calico-node'
  - en: 'calico-node gets routes and policies through Typha.'
    ru: 'calico-node получает маршруты и политики через Typha.'
  - en: 'calico-node registers the node through the API server.'
    ru: 'calico-node регистрирует узел через API-сервер.'
  - en: 'Init container failed'
    ru: 'Сбой init-контейнера'
  - en: 'Not running'
    ru: 'Не запущен'
  - en: 'Running'
    ru: 'Работает'
  - en: 'Felix'
    ru: 'Felix'
  - en: 'Felix runs in the calico-node container.'
    ru: 'Felix работает в контейнере calico-node.'
  - en: 'BIRD (BGP)'
    ru: 'BIRD (BGP)'
  - en: 'BIRD runs in the calico-node container.'
    ru: 'BIRD работает в контейнере calico-node.'
  - en: 'Session down'
    ru: 'Сессия не установлена'
  - en: 'Established: {calico.established}'
    ru: 'Сессий: {calico.established}'
  - en: 'Calico IP pools'
    ru: 'IP-пулы Calico'
  - en: 'IP pools and blocks are stored in the API server.'
    ru: 'IP-пулы и блоки хранятся в API-сервере.'
  - en: '{calico.pool-cidr}'
    ru: '{calico.pool-cidr}'
  - en: 'Felix programs the routes, tunnels, and policies for pods.'
    ru: 'Felix настраивает маршруты, туннели и политики для подов.'
  - en: 'BIRD exchanges pod routes with other nodes.'
    ru: 'BIRD обменивается маршрутами подов с другими узлами.'
  - en: 'The CNI plugin takes pod addresses from the IP pools.'
    ru: 'CNI-плагин берет адреса подов из IP-пулов.'
  - en: 'Felix, Typha, and BIRD status'
    ru: 'Состояние Felix, Typha и BIRD'
  - en: 'Calico resources'
    ru: 'Ресурсы Calico'
  - en: 'API access of the Calico CNI plugin'
    ru: 'Доступ CNI-плагина Calico к API'
  - en: 'calico-node log'
    ru: 'Лог calico-node'
  - en: 'Typha log'
    ru: 'Лог Typha'
  - en: 'Tigera operator log'
    ru: 'Лог оператора Tigera'
  - en: 'Installation and TigeraStatus'
    ru: 'Installation и TigeraStatus'
  - en: 'The Installation resource named default does not exist'
    ru: 'Ресурс Installation с именем default не существует'
  - en: 'The operator does not deploy calico-node: {calico.degraded}'
    ru: 'Оператор не разворачивает calico-node: {calico.degraded}'
  - en: 'TigeraStatus {subject} is Degraded: {calico.degraded}'
    ru: 'TigeraStatus {subject} в состоянии Degraded: {calico.degraded}'
  - en: 'TigeraStatus calico is Available'
    ru: 'TigeraStatus calico в состоянии Available'
  - en: 'No status is available'
    ru: 'Нет данных о состоянии'
  - en: 'Typha readiness'
    ru: 'Готовность Typha'
  - en: 'Typha on {node} is not ready'
    ru: 'Typha на {node} не готов'
  - en: 'No Typha pod is ready'
    ru: 'Нет готовых подов Typha'
  - en: 'Service calico-typha {calico.typha-service}'
    ru: 'Service calico-typha: {calico.typha-service}'
  - en: 'Typha is ready'
    ru: 'Typha готов'
  - en: 'calico-node init containers'
    ru: 'Init-контейнеры calico-node'
  - en: 'The init containers of calico-node have completed'
    ru: 'Init-контейнеры calico-node завершились'
  - en: 'Init container {subject} keeps restarting'
    ru: 'Init-контейнер {subject} постоянно перезапускается'
  - en: 'calico-node container'
    ru: 'Контейнер calico-node'
  - en: 'calico-node is running'
    ru: 'calico-node работает'
  - en: 'calico-node has not started Felix'
    ru: 'calico-node не запустил Felix'
  - en: 'Felix readiness'
    ru: 'Готовность Felix'
  - en: 'Felix reports that it is ready'
    ru: 'Felix сообщает о готовности'
  - en: 'Felix is not running'
    ru: 'Felix не работает'
  - en: 'Felix is not ready: it waits for {calico.waiting}'
    ru: 'Felix не готов: ожидает {calico.waiting}'
  - en: 'Felix does not answer on its health port 9099'
    ru: 'Felix не отвечает на порту проверки 9099'
  - en: 'calico-node is connected to Typha'
    ru: 'calico-node подключен к Typha'
  - en: 'No connection to Typha was found'
    ru: 'Соединение с Typha не найдено'
  - en: '{subject} is not running in calico-node'
    ru: '{subject} не работает в calico-node'
  - en: 'No BGP session is established: {calico.peer-error}'
    ru: 'Ни одна сессия BGP не установлена: {calico.peer-error}'
  - en: 'A BGP session is down: {calico.peer-error}'
    ru: 'Сессия BGP не установлена: {calico.peer-error}'
  - en: 'All BGP sessions are established'
    ru: 'Все сессии BGP установлены'
  - en: 'BIRD responds and has no peers'
    ru: 'BIRD отвечает, пиров нет'
  - en: 'Calico IP pools and blocks'
    ru: 'IP-пулы и блоки Calico'
  - en: 'No IP pool applies to {subject}: {calico.no-pool}'
    ru: 'Для {subject} нет подходящего IP-пула: {calico.no-pool}'
  - en: 'IPPool {calico.full-pool} has no free address'
    ru: 'В IPPool {calico.full-pool} нет свободных адресов'
  - en: 'Pods use block {calico.orphan-block}, which is in no IP pool'
    ru: 'Поды используют блок {calico.orphan-block} вне IP-пулов'
  - en: 'IP pool {calico.pool-cidr} is enabled'
    ru: 'IP-пул {calico.pool-cidr} включен'
  - en: 'A calico-node pod is ready'
    ru: 'Под calico-node готов'
  - en: 'A calico-node pod or BGP session is still not ready'
    ru: 'Под calico-node или сессия BGP все еще не готовы'
  - en: 'The API server accepts the Calico CNI token'
    ru: 'API-сервер принимает токен Calico CNI'
  - en: 'The API request of the Calico CNI plugin fails: {calico.access}'
    ru: 'Запрос CNI-плагина Calico к API не проходит: {calico.access}'
  - en: 'The Calico Installation resource is missing'
    ru: 'Нет ресурса Installation для Calico'
  - en: 'The operator deploys nothing until an Installation named default exists.'
    ru: 'Оператор ничего не разворачивает, пока нет Installation с именем default.'
  - en: 'The Calico datastore is locked: datastoreReady is false in ClusterInformation default'
    ru: 'Хранилище Calico заблокировано: в ClusterInformation default задано datastoreReady: false'
  - en: 'A datastore migration or IPAM cleanup sets this lock. Until it is released, the CNI plugin rejects new pods and Felix waits.'
    ru: 'Блокировку ставят при миграции хранилища или очистке IPAM. Пока она не снята, CNI-плагин отклоняет новые поды, а Felix ждет.'
  - en: 'Typha is scaled to zero or not deployed'
    ru: 'Typha масштабирован до нуля или не развернут'
  - en: 'calico-node is configured to use Typha, but Deployment calico-typha has 0 replicas or does not exist'
    ru: 'calico-node настроен на Typha, но у Deployment calico-typha 0 реплик или его нет'
  - en: 'Felix does not fall back to the API server. Without Typha, it programs no routes or policies for new pods.'
    ru: 'Felix не переключается на API-сервер. Без Typha он не настраивает маршруты и политики для новых подов.'
  - en: 'Scale Deployment calico-typha to at least one replica, or apply its manifest again.'
    ru: 'Задайте Deployment calico-typha хотя бы одну реплику или примените его манифест заново.'
  - en: 'Service calico-typha does not lead to the Typha pods'
    ru: 'Service calico-typha не ведет к подам Typha'
  - en: 'calico-node cannot discover Typha: Service calico-typha is missing or misconfigured'
    ru: 'calico-node не находит Typha: Service calico-typha отсутствует или настроен неверно'
  - en: 'Felix looks up the endpoints of this Service whenever it starts or reconnects.'
    ru: 'Felix ищет endpoints этого Service при каждом запуске и переподключении.'
  - en: 'If the selector of Service calico-typha is wrong, set it to the label of the Typha pods.'
    ru: 'Если селектор Service calico-typha неверен, задайте в нём метку подов Typha.'
  - en: 'The current selector is replaced.'
    ru: 'Текущий селектор будет заменён.'
  - en: 'Otherwise restore the Service from the manifest of your Calico release.'
    ru: 'Иначе восстановите Service из манифеста вашей версии Calico.'
  - en: 'Felix is stopped in the calico-node container'
    ru: 'Felix остановлен в контейнере calico-node'
  - en: 'The {subject} process of calico-node on {node} is {calico.process}'
    ru: 'Процесс {subject} в calico-node на {node} остановлен ({calico.process})'
  - en: 'The process was stopped with sv or a signal, so runit does not restart it. Existing routes stay, but are no longer updated.'
    ru: 'Процесс остановлен через sv или сигналом, поэтому runit его не перезапускает. Маршруты остаются, но не обновляются.'
  - en: 'Restart calico-node on this node.'
    ru: 'Перезапустите calico-node на этом узле.'
  - en: 'Route and policy updates on the node pause for a few seconds.'
    ru: 'Обновление маршрутов и политик на узле прервется на несколько секунд.'
  - en: 'BIRD or confd is stopped in the calico-node container'
    ru: 'BIRD или confd остановлен в контейнере calico-node'
  - en: 'The calico-node DaemonSet does not select the node'
    ru: 'DaemonSet calico-node не выбирает узел'
  - en: 'calico-node does not run on {node}: the nodeSelector, affinity or tolerations of the DaemonSet exclude the node'
    ru: 'calico-node не работает на {node}: nodeSelector, affinity или tolerations в DaemonSet исключают этот узел'
  - en: 'Every node that uses the Calico CNI plugin needs its own calico-node pod.'
    ru: 'Каждому узлу с CNI-плагином Calico нужен свой под calico-node.'
  - en: 'Compare the nodeSelector with the node labels.'
    ru: 'Сравните nodeSelector с метками узла.'
  - en: 'Label the node, or correct the nodeSelector, affinity or tolerations.'
    ru: 'Добавьте узлу метку или исправьте nodeSelector, affinity или tolerations.'
  - en: 'BGP port 179 is blocked'
    ru: 'Порт BGP 179 заблокирован'
  - en: 'A firewall rule on {node} blocks BGP on TCP port 179'
    ru: 'Правило файрвола на {node} блокирует BGP на TCP-порту 179'
  - en: 'BIRD exchanges pod routes over TCP 179. Without a session, calico-node is not Ready, and pools without VXLAN have no routes between nodes.'
    ru: 'BIRD обменивается маршрутами подов по TCP 179. Без сессии calico-node не готов, а у пулов без VXLAN нет маршрутов между узлами.'
  - en: 'Open 179/tcp between the nodes, using the tool that manages the firewall rules.'
    ru: 'Откройте 179/tcp между узлами в том инструменте, который управляет правилами файрвола.'
  - en: 'The Calico BGP mesh is disabled, and no BGPPeer applies'
    ru: 'BGP mesh в Calico выключен, и ни один BGPPeer не применяется'
  - en: 'Nodes learn no pod routes: nodeToNodeMeshEnabled is false, and no BGPPeer applies'
    ru: 'Узлы не получают маршруты подов: nodeToNodeMeshEnabled равен false, а подходящего BGPPeer нет'
  - en: 'Without the mesh, nodes need a route reflector or router as a peer. calico-node stays Ready when it has no peers.'
    ru: 'Без mesh узлам нужен пир: route reflector или маршрутизатор. Без пиров calico-node остается Ready.'
  - en: 'Restore the label of the route reflectors, correct the BGPPeer, or enable the mesh in BGPConfiguration default.'
    ru: 'Верните метку route reflector, исправьте BGPPeer или включите mesh в BGPConfiguration default.'
  - en: 'Review the IP pools.'
    ru: 'Проверьте IP-пулы.'
  - en: 'IP-in-IP packets (protocol 4) are dropped between nodes'
    ru: 'Пакеты IP-in-IP (протокол 4) теряются между узлами'
  - en: 'IP-in-IP is neither TCP nor UDP, so rules that open ports do not allow it. Some clouds, such as Azure, never carry it.'
    ru: 'IP-in-IP не является ни TCP, ни UDP, поэтому правила для портов его не разрешают. Некоторые облака, например Azure, его не передают.'
  - en: 'Capture on both nodes to see whether the packets arrive.'
    ru: 'Снимите трафик на обоих узлах и проверьте, доходят ли пакеты.'
  - en: 'Allow IP protocol 4 between all nodes, or switch the pool to VXLAN.'
    ru: 'Разрешите IP-протокол 4 между всеми узлами или переведите пул на VXLAN.'
  - en: 'The Calico IP pool does not use VXLAN, and BGP is disabled'
    ru: 'IP-пул Calico не использует VXLAN, а BGP выключен'
  - en: 'Nodes have no routes to remote pods: the IPPool is {calico.encapsulation}, and calico-node runs without BIRD'
    ru: 'На узлах нет маршрутов к удаленным подам: режим IPPool {calico.encapsulation}, а calico-node работает без BIRD'
  - en: 'By default, Felix programs routes between nodes only for VXLAN pools. Other pools depend on BGP.'
    ru: 'По умолчанию Felix настраивает маршруты между узлами только для пулов VXLAN. Остальным пулам нужен BGP.'
  - en: 'Pods have addresses from a deleted Calico IP pool'
    ru: 'У подов адреса из удаленного IP-пула Calico'
  - en: 'Pods still use block {calico.orphan-block}, which no IPPool contains'
    ru: 'Поды используют блок {calico.orphan-block}, которого нет ни в одном IPPool'
  - en: 'Calico encapsulates and masquerades only addresses in an IP pool. Pods keep their addresses when the pool is deleted.'
    ru: 'Calico инкапсулирует и маскирует только адреса из IP-пулов. При удалении пула поды сохраняют свои адреса.'
  - en: 'Restore the pool, or recreate these pods so that they get addresses from a current pool.'
    ru: 'Восстановите пул или пересоздайте эти поды, чтобы они получили адреса из действующего пула.'
  - en: 'The Calico CNI plugin does not trust the API server certificate'
    ru: 'CNI-плагин Calico не доверяет сертификату API-сервера'
  - en: 'The CA in calico-kubeconfig on {node} did not sign the certificate of {calico.server}'
    ru: 'CA из calico-kubeconfig на {node} не подписывал сертификат {calico.server}'
  - en: 'calico-kubeconfig keeps the old CA after kubeadm reset or a CA rotation, until calico-node rewrites it.'
    ru: 'После kubeadm reset или замены CA в calico-kubeconfig остается старый CA, пока calico-node не перезапишет файл.'
  - en: 'Calico has no IP pool for pods on {node}'
    ru: 'У Calico нет IP-пула для подов на {node}'
  - en: 'IPPool {calico.full-pool} is exhausted: pods on {node} get no address'
    ru: 'IPPool {calico.full-pool} исчерпан: поды на {node} не получают адрес'
  - en: 'Calico IP autodetection on {node} selected {calico.address}, which is not on the network of the other nodes'
    ru: 'Автоопределение IP в Calico на {node} выбрало {calico.address}: этот адрес не из сети остальных узлов'
  - en: 'A firewall rule on {node} blocks Typha on TCP port 5473'
    ru: 'Правило файрвола на {node} блокирует Typha на TCP-порту 5473'
  - en: 'An IPPool uses VXLAN, but vxlanEnabled is false in FelixConfiguration default'
    ru: 'IPPool использует VXLAN, но в FelixConfiguration default задано vxlanEnabled: false'
  - en: 'Another process uses the Calico health port {object}'
    ru: 'Порт проверки Calico {object} занят другим процессом'
  - en: 'Stop that process, which may be a leftover calico-node, or change healthPort.'
    ru: 'Остановите этот процесс (возможно, оставшийся calico-node) или измените healthPort.'
  - en: 'Another VXLAN interface or process uses the VNI or UDP port of vxlan.calico'
    ru: 'VNI или UDP-порт vxlan.calico занят другим интерфейсом VXLAN или процессом'
  - en: 'Remove the conflicting interface, or change vxlanVNI or vxlanPort in FelixConfiguration.'
    ru: 'Удалите конфликтующий интерфейс или измените vxlanVNI или vxlanPort в FelixConfiguration.'
  - en: 'The kernel lacks the vxlan or ipip module that the Calico IP pool needs'
    ru: 'В ядре нет модуля vxlan или ipip, нужного IP-пулу Calico'
  - en: 'The kernel does not support the Calico eBPF data plane'
    ru: 'Ядро не поддерживает eBPF data plane Calico'
  - en: 'Upgrade the kernel, or use the iptables data plane with kube-proxy.'
    ru: 'Обновите ядро или используйте data plane iptables с kube-proxy.'
  - en: 'The iptablesMarkMask of Felix has too few bits'
    ru: 'В iptablesMarkMask у Felix слишком мало битов'
  - en: 'Widen iptablesMarkMask in FelixConfiguration, or remove the field.'
    ru: 'Расширьте iptablesMarkMask в FelixConfiguration или удалите поле.'
  - en: 'Calico uses the node name {object}, but no Node has that name'
    ru: 'Calico использует имя узла {object}, но такого Node нет'
  - en: 'Make the Calico node name match the Node, then restart calico-node.'
    ru: 'Приведите имя узла в Calico к имени Node и перезапустите calico-node.'
  - en: 'The pod address {object} already has a route: it is assigned twice, or the route is stale'
    ru: 'Для адреса пода {object} уже есть маршрут: адрес выдан дважды или маршрут устарел'
  - en: 'Find the interface and pod that hold the address, and check the IPAM records.'
    ru: 'Найдите интерфейс и под с этим адресом и проверьте записи IPAM.'
  - en: 'The BGP address of the Calico node is not assigned to any interface'
    ru: 'BGP-адрес узла Calico не назначен ни одному интерфейсу'
  - en: 'Two BGP peers have the same router ID'
    ru: 'У двух пиров BGP одинаковый router ID'
  - en: 'Give each node its own IPv4 address or CALICO_ROUTER_ID.'
    ru: 'Задайте каждому узлу свой IPv4-адрес или CALICO_ROUTER_ID.'
  - en: 'The projectcalico.org/v3 API is not served: the Calico API server is missing or unavailable'
    ru: 'API projectcalico.org/v3 не обслуживается: API-сервер Calico не установлен или недоступен'
  - en: 'Install or fix the Calico API server, or apply the resource with calicoctl.'
    ru: 'Установите или восстановите API-сервер Calico либо примените ресурс через calicoctl.'
  - en: 'No valid ImageSet matches the Calico version of the Tigera operator'
    ru: 'Нет корректного ImageSet для версии Calico, которую ставит оператор Tigera'
  - en: 'Create or correct the ImageSet that the error names.'
    ru: 'Создайте или исправьте ImageSet, указанный в ошибке.'
  - en: 'The calicoctl version differs from the Calico version of the cluster'
    ru: 'Версия calicoctl отличается от версии Calico в кластере'
  - en: 'Install the calicoctl of the cluster version.'
    ru: 'Установите calicoctl той же версии, что и в кластере.'
  - en: 'Calico cannot add routes to the kernel'
    ru: 'Calico не может добавить маршруты в ядро'
  - en: 'whether IP autodetection selected the interface that leads to the other nodes, and whether the tunnel is up'
    ru: 'выбрало ли автоопределение IP интерфейс, ведущий к другим узлам, и поднят ли туннель'
  - en: 'Calico has a problem with a node address or route'
    ru: 'У Calico проблема с адресом узла или маршрутом'
  - en: 'whether kube-proxy, a route, or a firewall keeps Calico from the kubernetes Service'
    ru: 'мешает ли Calico обращаться к Service kubernetes kube-proxy, маршрут или файрвол'
  - en: 'Calico cannot reach the API server'
    ru: 'Calico не может подключиться к API-серверу'
  - en: 'whether the kernel supports the iptables backend, IP sets, and BPF features that Felix uses'
    ru: 'поддерживает ли ядро backend iptables, IP sets и возможности BPF, которые использует Felix'
  - en: 'where the Calico CNI plugin fails, and whether Calico is still installed'
    ru: 'на каком шаге отказывает CNI-плагин Calico и установлен ли еще Calico'
  - en: 'The Calico CNI plugin fails'
    ru: 'CNI-плагин Calico завершается с ошибкой'
  - en: 'whether encapsulation, natOutgoing, MTU, checksum offload, or a policy is at fault, and whether tunnel packets arrive'
    ru: 'виноваты ли инкапсуляция, natOutgoing, MTU, checksum offload или политика и доходят ли пакеты туннеля'
  - en: 'The pasted text mentions a Calico tunnel or IP pool setting'
    ru: 'В тексте упомянут туннель или настройка IP-пула Calico'
  - en: 'Felix warnings and errors'
    ru: 'Предупреждения и ошибки Felix'
  - en: 'calico-node fails its readiness probe'
    ru: 'calico-node не проходит readiness-пробу'
  - en: 'Calico lacks RBAC permissions or CRDs that its version requires'
    ru: 'У Calico нет прав RBAC или CRD, нужных его версии'
  - en: 'Ready · {cni.network}'
    ru: 'Готова · {cni.network}'
  - en: Not initialized
    ru: Не инициализирована
  - en: Agent exited
    ru: Агент завершился
  - en: Calico CNI plugin token has expired
    ru: Истёк токен CNI-плагина Calico
  - en: 'The API server rejects the token in /etc/cni/net.d/calico-kubeconfig on {node}: pod setup and teardown fail'
    ru: 'API-сервер отклоняет токен из /etc/cni/net.d/calico-kubeconfig на {node}: поды не запускаются и не удаляются'
  - en: >-
      calico-node writes a 24-hour token to calico-kubeconfig and refreshes it well before it expires. The refresh stops
      if CALICO_MANAGE_CNI is false, the API is unavailable, or the pod hangs. Force-deleting the pod also invalidates
      its bound token. The CNI plugin then keeps using an invalid token until calico-node restarts.
    ru: >-
      calico-node записывает в calico-kubeconfig токен сроком на 24 часа и заранее обновляет его. Обновление
      прекращается, если CALICO_MANAGE_CNI равен false, API недоступен или под завис. Кроме того, принудительное
      удаление пода аннулирует привязанный к нему токен. В этих случаях CNI-плагин использует недействительный токен до
      перезапуска calico-node.
  - en: New pods on the node are stuck in ContainerCreating, and deleted pods are stuck in Terminating.
    ru: Новые поды на узле зависают в ContainerCreating, а удаляемые — в Terminating.
  - en: Takes effect when the component reloads its configuration.
    ru: Вступит в силу, когда компонент перечитает конфигурацию.
  - en: >-
      The logs show that the API server rejects the Calico CNI plugin's token. An outdated calico-kubeconfig or an
      expired token message supports this.
    ru: >-
      Логи показывают, что API-сервер отклоняет токен CNI-плагина Calico. Дополнительные признаки — давно не
      обновлявшийся calico-kubeconfig или сообщение об истёкшем токене.
  - en: Check the modification time of calico-kubeconfig without printing its contents.
    ru: Проверьте время изменения calico-kubeconfig, не выводя его содержимое.
  - en: Restart calico-node on this node to refresh the token.
    ru: Перезапустите calico-node на этом узле, чтобы обновить токен.
  - en: >-
      Routes are preserved; network policy updates and BGP pause for a few seconds.
    ru: Маршруты сохранятся; обновление сетевых политик и работа BGP приостановятся на несколько секунд.
  - en: If the issue recurs daily, check that CALICO_MANAGE_CNI is not false.
    ru: Если сбой повторяется ежедневно, проверьте, что CALICO_MANAGE_CNI не равен false.
  - en: API server received an expired token
    ru: API-сервер получил истёкший токен
  - en: API server received a token signed with a different key
    ru: API-сервер получил токен, подписанный другим ключом
  - en: Calico IP autodetection selected the wrong interface
    ru: Calico выбрал не тот интерфейс при автоопределении IP-адреса
  - en: Calico on {node} advertises an IP address that other nodes cannot reach
    ru: Calico на {node} анонсирует IP-адрес, недоступный с других узлов
  - en: >-
      By default, Calico uses the first IP address it finds, which may belong to a bridge, VirtualBox NAT, or a second
      NIC. BGP sessions and tunnels to that address never come up.
    ru: >-
      По умолчанию Calico берёт первый найденный IP-адрес, а это может быть адрес моста, NAT VirtualBox или второго
      интерфейса. BGP-сессии и туннели к нему не поднимаются.
  - en: BGP sessions and tunnels to the node stay down, and cross-node pod traffic fails.
    ru: BGP-сессии и туннели к узлу не поднимаются, трафик между подами разных узлов не проходит.
  - en: >-
      Calico reports a bridge or NAT address for a node or BGP peer. Alternatively, its address differs from the node IP
      address, or IP autodetection failed.
    ru: >-
      Calico показывает адрес моста или NAT в качестве адреса узла или BGP-пира. Другие возможные признаки: адрес в
      Calico отличается от IP-адреса узла или автоопределение IP завершилось ошибкой.
  - en: Compare the address Calico advertises with the node IP address.
    ru: Сравните адрес, который анонсирует Calico, с IP-адресом узла.
  - en: >-
      Set the IP autodetection method. If Calico was installed with the operator, set nodeAddressAutodetectionV4 to
      "kubernetes: NodeInternalIP". Otherwise, set IP_AUTODETECTION_METHOD in the DaemonSet.
    ru: >-
      Задайте метод автоопределения IP. Если Calico установлен через оператор, укажите "kubernetes: NodeInternalIP" в
      nodeAddressAutodetectionV4. Иначе задайте IP_AUTODETECTION_METHOD в DaemonSet.
  - en: Triggers a rolling restart of calico-node; cross-node traffic is briefly interrupted
    ru: calico-node по очереди перезапустится на всех узлах; трафик между узлами ненадолго прервётся
  - en: Verify that the BGP sessions are Established.
    ru: Убедитесь, что BGP-сессии в состоянии Established.
  - en: A BGP peer uses a bridge IP address
    ru: BGP-пир использует IP-адрес моста
  - en: The pasted text mentions Calico IP autodetection
    ru: Во вставленном тексте упоминается автоопределение IP в Calico
  - en: Calico IP pool is outside the cluster pod CIDR
    ru: IP-пул Calico не входит в pod CIDR кластера
  - en: The Calico operator rejects the IP pool because it is outside the kubeadm pod CIDR
    ru: 'Оператор Calico отклоняет IP-пул: он не входит в pod CIDR, заданный в kubeadm'
  - en: >-
      The operator checks the IP pool in the Installation against podSubnet in kubeadm-config. If the pool is outside
      it, the operator deploys nothing: no calico-node and no CNI configuration.
    ru: >-
      Оператор сверяет IP-пул из Installation с podSubnet в kubeadm-config. Если пул не входит в эту подсеть, оператор
      ничего не разворачивает: нет ни calico-node, ни конфигурации CNI.
  - en: calico-node is not deployed, so nodes stay NotReady and pods stay Pending.
    ru: calico-node не разворачивается, узлы остаются в NotReady, а поды — в Pending.
  - en: The Calico operator reports that the IP pool is outside the cluster pod CIDR.
    ru: Оператор Calico сообщает, что IP-пул не входит в pod CIDR кластера.
  - en: Compare the network add-on's CIDR with the cluster pod CIDR.
    ru: Сравните CIDR сетевого плагина с pod CIDR кластера.
  - en: Set the IP pool in the Installation to the cluster pod CIDR.
    ru: В ресурсе Installation укажите CIDR подов кластера в качестве диапазона IP-пула.
  - en: Back up the Installation first; pods in an existing pool must be recreated
    ru: Сначала сохраните копию Installation; поды из существующего пула придётся пересоздать
  - en: 'Calico on {node} lacks the RBAC permissions that the installed version requires'
    ru: 'Calico на {node} не хватает прав RBAC, которые нужны установленной версии'
  - en: >-
      The images are from a different version than the ClusterRole and CRDs. The symptom is a 403 that names the service
      account; an expired token would return 401 Unauthorized.
    ru: >-
      Версия образов отличается от версии ClusterRole и CRD. Признак — ошибка 403 с именем сервисного аккаунта; истёкший
      токен дал бы 401 Unauthorized.
  - en: Calico cannot read its resources, and new pods may be stuck in ContainerCreating.
    ru: Calico не может прочитать свои ресурсы, новые поды могут зависать в ContainerCreating.
  - en: >-
      The logs show forbidden errors for a Calico service account, or the API server cannot find a Calico resource type.
    ru: В логах есть ошибки forbidden для сервисного аккаунта Calico, или API-сервер не находит тип ресурса Calico.
  - en: Check the permissions of the calico-node service account.
    ru: Проверьте права сервисного аккаунта calico-node.
  - en: Apply the full calico.yaml that exactly matches the image version.
    ru: Примените полный calico.yaml точно той же версии, что и образы.
  - en: calico-node restarts on every node; back up the old manifest
    ru: calico-node перезапустится на всех узлах; сохраните копию старого манифеста
  - en: Calico is denied access to required resources
    ru: У Calico нет доступа к нужным ресурсам
  - en: A Calico CRD is missing from the cluster
    ru: В кластере нет одного из CRD Calico
  - en: IP address conflict with a stale Calico node
    ru: Конфликт IP-адреса с устаревшей записью узла Calico
  - en: 'calico-node on {node} fails to start: its IP address is registered to a node with a different name'
    ru: 'calico-node на {node} не запускается: его IP-адрес закреплён за узлом с другим именем'
  - en: >-
      Calico tracks nodes by name. After a rename or reinstall, the IP address is still registered to the old name, and
      calico-node exits to avoid a conflict.
    ru: >-
      Calico учитывает узлы по имени. После переименования или переустановки IP-адрес остаётся за старым именем, и
      calico-node завершается во избежание конфликта.
  - en: calico-node is in CrashLoopBackOff, and pod networking on the node does not work.
    ru: calico-node в CrashLoopBackOff, сеть подов на узле не работает.
  - en: The calico-node log reports that another Calico node is already using the IP address.
    ru: В логе calico-node указано, что IP-адрес уже используется другим узлом Calico.
  - en: Look for another Calico node with the same IP address.
    ru: Найдите другой узел Calico с тем же IP-адресом.
  - en: Confirm that the stale Calico node is not in use, then back it up and delete it.
    ru: Убедитесь, что устаревшая запись узла Calico не используется, сохраните её копию и удалите запись.
  - en: Deleting an active node disconnects its pods
    ru: При удалении действующего узла его поды потеряют сеть
  - en: Cilium kube-proxy replacement has no API server address (k8sServiceHost)
    ru: Cilium заменяет kube-proxy, но адрес API-сервера (k8sServiceHost) не задан
  - en: 'Cilium on {node} connects to the API server through its Service IP, which works only after Cilium has started'
    ru: 'Cilium на {node} обращается к API-серверу по IP-адресу Service, который работает только после запуска Cilium'
  - en: >-
      The API's Service IP address requires address translation. Without kube-proxy, Cilium provides it, but Cilium
      cannot start until it reaches the API, so it needs the direct address.
    ru: >-
      Для доступа к API по IP-адресу Service нужна трансляция адресов. Без kube-proxy её выполняет Cilium, но он не
      запустится, пока не подключится к API, поэтому ему нужен прямой адрес.
  - en: Cilium agents fail to start, so pod networking and Services do not work.
    ru: Агенты Cilium не запускаются, сеть подов и Service не работают.
  - en: >-
      The Cilium log shows failed connections to the API's Service IP address, or API connection errors with kube-proxy
      replacement enabled.
    ru: >-
      В логе Cilium есть ошибки подключения к API по IP-адресу Service либо ошибки подключения к API при включённой
      замене kube-proxy.
  - en: Check whether kube-proxy is running, and review the Cilium Helm values.
    ru: Проверьте, работает ли kube-proxy, и просмотрите Helm values для Cilium.
  - en: Set k8sServiceHost to the direct API address (control plane node or load balancer).
    ru: Укажите в k8sServiceHost прямой адрес API (узла control plane или балансировщика).
  - en: 'The Cilium agents restart. To roll back: helm rollback'
    ru: 'Агенты Cilium перезапустятся. Для отката: helm rollback'
  - en: Cilium connected to the API server
    ru: Cilium подключился к API-серверу
  - en: Cilium connects to the API server through its Service IP address
    ru: Cilium подключается к API-серверу по IP-адресу Service
  - en: The pasted text mentions Cilium's API server address setting
    ru: Во вставленном тексте упоминается настройка адреса API-сервера в Cilium
  - en: Cilium replaces kube-proxy
    ru: Cilium заменяет kube-proxy
  - en: CNI binary directory mismatch (bin_dir)
    ru: Не совпадает каталог CNI-плагинов (bin_dir)
  - en: 'CNI binaries on {node} are outside the runtime''s search path'
    ru: 'CNI-плагины на {node} лежат не там, где их ищет runtime'
  - en: >-
      Network add-ons install their binaries in /opt/cni/bin. A distribution-packaged runtime may search only
      /usr/lib/cni or /usr/libexec/cni and not find them.
    ru: >-
      Сетевые плагины устанавливают бинарные файлы в /opt/cni/bin. Runtime из пакета дистрибутива может искать их только
      в /usr/lib/cni или /usr/libexec/cni и не находить.
  - en: New pods are stuck in ContainerCreating with "failed to find plugin".
    ru: Новые поды зависают в ContainerCreating с ошибкой "failed to find plugin".
  - en: The required CNI binaries exist on the node, but outside the directories the runtime searches.
    ru: Нужные CNI-плагины есть на узле, но вне каталогов, в которых их ищет runtime.
  - en: Compare the runtime's CNI search path with the location of the binaries.
    ru: 'Проверьте, лежат ли CNI-плагины в тех каталогах, где их ищет runtime.'
  - en: >-
      Add /opt/cni/bin to bin_dir (containerd; bin_dirs in 2.1 and later) or plugin_dirs (CRI-O), then restart the
      runtime.
    ru: Добавьте /opt/cni/bin в bin_dir (containerd; с 2.1 — bin_dirs) или plugin_dirs (CRI-O) и перезапустите runtime.
  - en: Containers keep running; back up the configuration first
    ru: Контейнеры продолжат работать; сначала сохраните копию конфигурации
  - en: Verify that new pods start.
    ru: Убедитесь, что новые поды запускаются.
  - en: Runtime uses a non-default CNI binary directory
    ru: В runtime задан нестандартный каталог CNI-плагинов
  - en: The output lists the binaries in /opt/cni/bin
    ru: В выводе есть список файлов из /opt/cni/bin
  - en: CNI configuration directory mismatch (conf_dir)
    ru: Не совпадает каталог конфигурации CNI (conf_dir)
  - en: 'The runtime on {node} reads {cni.conf-dir}, but the CNI configuration is elsewhere'
    ru: 'runtime на {node} читает {cni.conf-dir}, а конфигурация CNI находится в другом месте'
  - en: >-
      The network agent writes its configuration to the directory its DaemonSet mounts, while the runtime reads the
      directory in its own settings. If they differ, the runtime finds no CNI configuration.
    ru: >-
      Сетевой агент пишет конфигурацию в каталог, смонтированный в его DaemonSet, а runtime читает каталог из своих
      настроек. Если они различаются, runtime не находит конфигурацию CNI.
  - en: The node is NotReady, and only hostNetwork pods start.
    ru: Узел в NotReady, запускаются только поды с hostNetwork.
  - en: >-
      The runtime's CNI configuration directory is empty, a configuration exists in another directory, and the network
      is not ready.
    ru: Каталог конфигурации CNI, заданный в runtime, пуст, конфигурация есть в другом каталоге, и сеть не готова.
  - en: Compare the runtime's conf_dir with the location of the CNI configuration.
    ru: 'Сравните conf_dir в настройках runtime с каталогом, где лежит конфигурация CNI.'
  - en: >-
      Set the runtime's conf_dir (network_dir in CRI-O) to the directory the network add-on writes to, or fix the
      hostPath in the add-on's DaemonSet. Then restart the runtime.
    ru: >-
      В настройках runtime укажите в conf_dir (network_dir в CRI-O) каталог, в который пишет сетевой плагин, или
      исправьте hostPath в DaemonSet плагина. Затем перезапустите runtime.
  - en: Verify that the runtime reports NetworkReady as true.
    ru: Убедитесь, что NetworkReady у runtime равен true.
  - en: Invalid CNI configuration
    ru: Некорректная конфигурация CNI
  - en: '{cni.winner} on {node} is invalid'
    ru: 'Файл {cni.winner} на {node} некорректен'
  - en: >-
      The runtime loads the first CNI config file in alphabetical order and does not try the others if parsing fails. The node condition looks the
      same as for a missing file.
    ru: >-
      Runtime загружает первый по алфавиту файл конфигурации CNI и при ошибке разбора не читает остальные. Состояние узла выглядит так же, как при
      отсутствии файла.
  - en: The first CNI configuration file in alphabetical order fails parsing or validation.
    ru: В первом по алфавиту файле конфигурации CNI есть ошибка синтаксиса или валидации.
  - en: Back up the CNI configuration to a different directory.
    ru: Сохраните резервную копию конфигурации CNI в другом каталоге.
  - en: Fix the CNI configuration file, or restart the network agent to regenerate it.
    ru: Исправьте файл конфигурации CNI или перезапустите сетевой агент, чтобы он пересоздал файл.
  - en: CNI configuration was rejected
    ru: Конфигурация CNI отклонена
  - en: Cannot parse the CNI configuration
    ru: Не удаётся разобрать конфигурацию CNI
  - en: CNI configuration is missing cniVersion
    ru: В конфигурации CNI нет cniVersion
  - en: '{cni.winner} on {node} has no cniVersion: the plugin rejects an empty version'
    ru: 'В {cni.winner} на {node} нет cniVersion: плагин отклоняет пустую версию'
  - en: >-
      Since version 1.16, the kubelet (and CRI-O) checks cniVersion in the CNI configuration against the versions the
      plugins support. An empty version is not supported, so the node has no pod network.
    ru: >-
      Начиная с версии 1.16 kubelet (и CRI-O) сверяет cniVersion в конфигурации CNI с версиями, которые поддерживают
      плагины. Пустая версия не поддерживается, поэтому на узле нет сети подов.
  - en: The node has no pod network and may be NotReady; only hostNetwork pods start.
    ru: На узле нет сети подов, он может быть в NotReady; запускаются только поды с hostNetwork.
  - en: >-
      The active CNI configuration has no cniVersion, and a version or validation error was logged in the last 10
      minutes.
    ru: В активной конфигурации CNI нет cniVersion, и за последние 10 минут в логах есть ошибка версии или валидации.
  - en: Find the CNI configuration files without cniVersion.
    ru: Найдите файлы конфигурации CNI без cniVersion.
  - en: 'Add "cniVersion": "0.3.1" to the source ConfigMap (for example, kube-flannel-cfg) and recreate the agent pods.'
    ru: 'Добавьте "cniVersion": "0.3.1" в исходный ConfigMap (например, kube-flannel-cfg) и пересоздайте поды агента.'
  - en: The pod network configuration is rewritten on every node
    ru: Конфигурация сети подов перезапишется на всех узлах
  - en: Running workloads are not interrupted; pods waiting for the network start.
    ru: Запущенные поды продолжат работать; поды, ожидающие сеть, запустятся.
  - en: CNI configuration is missing
    ru: Отсутствует конфигурация CNI
  - en: '{node} has no pod network: the CNI configuration directory is empty'
    ru: 'Нет сети подов на {node}: каталог конфигурации CNI пуст'
  - en: >-
      The runtime reports that the network is not ready, so the kubelet marks the node NotReady and starts only
      hostNetwork pods. These include the control plane, which does not need CNI.
    ru: >-
      Runtime сообщает, что сеть не готова, поэтому kubelet переводит узел в NotReady и запускает только поды с
      hostNetwork. К ним относится и control plane: ему CNI не нужен.
  - en: The node is NotReady. Pods that need the pod network, including CoreDNS, stay in Pending or ContainerCreating.
    ru: Узел в NotReady. Поды без hostNetwork, включая CoreDNS, остаются в Pending или ContainerCreating.
  - en: >-
      The runtime or kubelet reports that the network is not ready, and either the CNI configuration directory is empty
      or the runtime reports "no network config found".
    ru: >-
      Runtime или kubelet сообщает, что сеть не готова, и при этом каталог конфигурации CNI пуст или runtime выдаёт "no
      network config found".
  - en: List the CNI configuration directory and check whether a network add-on is installed.
    ru: Просмотрите каталог конфигурации CNI и проверьте, установлен ли сетевой плагин.
  - en: Install the intended network add-on or restore its configuration file; agents write the file at startup.
    ru: >-
      Установите выбранный для кластера сетевой плагин или восстановите его файл конфигурации; агенты записывают файл
      при запуске.
  - en: 'Network add-ons conflict with each other: install only one.'
    ru: 'Сетевые плагины конфликтуют друг с другом: устанавливайте только один.'
  - en: Verify that the node becomes Ready.
    ru: Убедитесь, что узел перешёл в Ready.
  - en: CoreDNS is in Pending or ContainerCreating
    ru: CoreDNS в состоянии Pending или ContainerCreating
  - en: 'CNI configuration directory is missing'
    ru: 'Каталог конфигурации CNI отсутствует'
  - en: Network add-on's etcd certificates are missing on the node
    ru: На узле нет сертификатов etcd для сетевого плагина
  - en: The network add-on on {node} cannot find its etcd certificate
    ru: Сетевой плагин на {node} не находит свой сертификат для etcd
  - en: >-
      The add-on stores its state in etcd and needs a client certificate. Its configuration references files that exist
      only on control plane nodes, or an empty Secret, so pods on other nodes have no network.
    ru: >-
      Плагин хранит состояние в etcd, и ему нужен клиентский сертификат. Его конфигурация ссылается на файлы, которые
      есть только на узлах control plane, или на пустой Secret, поэтому у подов на других узлах нет сети.
  - en: Pods on the affected nodes get no network and are stuck in ContainerCreating.
    ru: Поды на затронутых узлах не получают сеть и зависают в ContainerCreating.
  - en: The logs show that the network add-on failed to open or load its etcd certificate in the last 30 minutes.
    ru: Логи показывают, что за последние 30 минут сетевой плагин не смог открыть или загрузить сертификат для etcd.
  - en: Check that the etcd certificate files in the CNI configuration exist on this node.
    ru: Проверьте, есть ли на узле файлы сертификатов etcd, указанные в конфигурации CNI.
  - en: 'Add the etcd certificates to the network add-on''s Secret to distribute them to all nodes.'
    ru: 'Добавьте сертификаты etcd в Secret сетевого плагина, чтобы они попали на все узлы.'
  - en: 'These certificates grant access to etcd: issue a separate certificate for the add-on.'
    ru: 'Эти сертификаты дают доступ к etcd: выпустите для плагина отдельный сертификат.'
  - en: Preferably, switch the add-on to the Kubernetes API datastore.
    ru: По возможности переведите плагин на хранение состояния в Kubernetes API.
  - en: An etcd client certificate is missing
    ru: Отсутствует клиентский сертификат etcd
  - en: Network add-on image pull failed (ImagePullBackOff)
    ru: Не загружается образ сетевого плагина (ImagePullBackOff)
  - en: The network add-on image cannot be pulled on {node}
    ru: Не удаётся загрузить образ сетевого плагина на {node}
  - en: >-
      The network agent writes the CNI configuration at startup, but it cannot start without its image, so all nodes
      stay NotReady with "no networks found". The registry may be blocked, may be rate-limiting pulls, or may have
      moved. The nodes may also lack outbound access.
    ru: >-
      Сетевой агент записывает конфигурацию CNI при запуске, но без образа он не запускается, и все узлы остаются в
      NotReady с ошибкой "no networks found". Возможно, реестр заблокирован, ограничивает запросы или сменил адрес.
      Также у узлов может не быть доступа во внешнюю сеть.
  - en: The network agent does not start, so nodes stay NotReady and pods stay Pending.
    ru: Сетевой агент не запускается, узлы остаются в NotReady, а поды — в Pending.
  - en: A network add-on pod is in ErrImagePull or ImagePullBackOff, or the logs show a failed pull of its image.
    ru: Под сетевого плагина в ErrImagePull или ImagePullBackOff, либо в логах есть ошибка загрузки его образа.
  - en: Check the pod events for the pull error.
    ru: Найдите ошибку загрузки образа в событиях пода.
  - en: Pull the image manually on a node.
    ru: Загрузите образ на узле вручную.
  - en: Set a reachable registry in the add-on manifest, or import the image on every node.
    ru: Укажите в манифесте плагина доступный реестр или импортируйте образ на всех узлах.
  - en: The command only imports an image on the node.
    ru: Команда только импортирует образ на узел.
  - en: A network add-on pod is waiting for an image pull
    ru: Под сетевого плагина ожидает загрузки образа
  - en: Failed to pull the network add-on image
    ru: Не удалось загрузить образ сетевого плагина
  - en: CNI plugin binary is missing
    ru: Отсутствует бинарный файл CNI-плагина
  - en: '{node} is missing CNI binaries referenced in its configuration: {cni.missing-programs}'
    ru: 'CNI-плагины, указанные в конфигурации, отсутствуют на {node}: {cni.missing-programs}'
  - en: >-
      The node stays Ready, but pods that use the pod network fail to start because the runtime cannot find the binary.
    ru: 'Узел остаётся в Ready, но поды без hostNetwork не запускаются: runtime не находит бинарный файл.'
  - en: The node stays Ready, but new pods that use the pod network are stuck in ContainerCreating.
    ru: Узел остаётся в Ready, но новые поды без hostNetwork зависают в ContainerCreating.
  - en: At least one plugin referenced in the CNI configuration is missing from the CNI binary directories.
    ru: Хотя бы одного плагина из конфигурации CNI нет в каталогах CNI-плагинов.
  - en: List the installed CNI binaries.
    ru: Выведите список установленных CNI-плагинов.
  - en: >-
      Install the containernetworking-plugins (kubernetes-cni) package, or restart the network agent so its init
      container reinstalls its binaries.
    ru: >-
      Установите пакет containernetworking-plugins (kubernetes-cni) или перезапустите сетевой агент, чтобы его
      init-контейнер переустановил свои бинарные файлы.
  - en: 'CNI binaries are installed; nothing else changes.'
    ru: 'Будут установлены бинарные файлы CNI; остальное не изменится.'
  - en: Network add-on's CNI binary is missing from /opt/cni/bin
    ru: В /opt/cni/bin нет бинарного файла сетевого плагина
  - en: CNI plugin not found
    ru: CNI-плагин не найден
  - en: Cannot execute a CNI plugin
    ru: Не удаётся запустить CNI-плагин
  - en: Standard CNI plugins are missing
    ru: Отсутствуют стандартные CNI-плагины
  - en: '{node} is missing standard CNI plugins: {cni.missing-programs}'
    ru: 'Нет стандартных CNI-плагинов на {node}: {cni.missing-programs}'
  - en: >-
      The add-on's own binary is installed, but it calls standard plugins (loopback, host-local, portmap, bridge) from
      the containernetworking-plugins or kubernetes-cni package.
    ru: >-
      Сам сетевой плагин установлен, но он вызывает стандартные плагины (loopback, host-local, portmap, bridge) из
      пакета containernetworking-plugins или kubernetes-cni.
  - en: Sandbox creation fails, and new pods are stuck in ContainerCreating.
    ru: 'Не удаётся создать sandbox, и новые поды зависают в ContainerCreating.'
  - en: The main CNI plugin is installed, but at least one other required plugin is missing.
    ru: Основной CNI-плагин установлен, но нет хотя бы одного из остальных нужных плагинов.
  - en: >-
      Install kubernetes-cni (Kubernetes repositories) or containernetworking-plugins (Debian, Fedora), or extract the
      release archive to /opt/cni/bin.
    ru: >-
      Установите kubernetes-cni (репозитории Kubernetes) или containernetworking-plugins (Debian, Fedora) либо
      распакуйте архив релиза в /opt/cni/bin.
  - en: 'CNI binaries are installed; nothing else changes'
    ru: 'Будут установлены бинарные файлы CNI; остальное не изменится'
  - en: Cannot execute a standard CNI plugin
    ru: Не удаётся запустить стандартный CNI-плагин
  - en: CNI plugin does not support the configured cniVersion
    ru: CNI-плагин не поддерживает заданную cniVersion
  - en: The configuration on {node} requires CNI {cni.version}, which one of its plugins does not support
    ru: Конфигурация на {node} требует CNI {cni.version}, но один из её плагинов не поддерживает эту версию
  - en: >-
      Each CNI plugin lists the spec versions it supports and rejects all others. With cniVersion 1.1.0 or later,
      containerd 2.x also calls the plugin's STATUS command, so the whole node becomes NotReady.
    ru: >-
      Каждый CNI-плагин объявляет поддерживаемые версии спецификации и отклоняет остальные. При cniVersion 1.1.0 и выше
      containerd 2.x вызывает у плагина ещё и команду STATUS, поэтому весь узел переходит в NotReady.
  - en: >-
      New pods are stuck in ContainerCreating. With containerd 2.x and cniVersion 1.1.0 or later, the node also becomes
      NotReady.
    ru: >-
      Новые поды зависают в ContainerCreating. С containerd 2.x и cniVersion 1.1.0 и выше узел также переходит в
      NotReady.
  - en: Recent logs show a plugin rejecting the cniVersion set in the active CNI configuration.
    ru: В свежих логах видно, что плагин отклоняет cniVersion из активной конфигурации CNI.
  - en: Check which CNI versions each plugin supports.
    ru: Проверьте, какие версии CNI поддерживает каждый плагин.
  - en: >-
      Upgrade the CNI plugins or lower cniVersion. Set cniVersion in the network add-on's ConfigMap, because the agent overwrites the file on the
      node.
    ru: >-
      Обновите CNI-плагины или понизьте cniVersion. Меняйте значение в ConfigMap сетевого плагина, так как файл на узле
      агент перезаписывает.
  - en: Requires restarting the agent pods
    ru: Потребуется перезапуск подов агента
  - en: containerd no longer detects changes in the CNI config directory
    ru: containerd перестал отслеживать каталог конфигурации CNI
  - en: '{cni.winner} on {node} exists and is valid, but containerd has not loaded it'
    ru: 'Файл {cni.winner} на {node} существует и корректен, но containerd его не загрузил'
  - en: >-
      containerd watches the CNI config directory for changes. If the directory is deleted and recreated, containerd
      keeps watching the deleted one and does not load the new config until it restarts.
    ru: >-
      containerd отслеживает изменения в каталоге конфигурации CNI. Если каталог удалить и создать заново, containerd
      продолжит следить за удалённым каталогом и не загрузит новую конфигурацию до перезапуска.
  - en: The node stays NotReady, and new pods on it get no network.
    ru: Узел остаётся в NotReady, новые поды на нём не получают сеть.
  - en: >-
      A valid CNI config exists, but the kubelet still reports that the network is not ready. containerd started before
      the config was written, or reports "no network config found".
    ru: >-
      Корректная конфигурация CNI есть, но kubelet по-прежнему сообщает, что сеть не готова. containerd запущен до
      записи конфигурации или сообщает "no network config found".
  - en: Compare the CNI config directory with lastCNILoadStatus in crictl info.
    ru: Сравните содержимое каталога конфигурации CNI с lastCNILoadStatus в crictl info.
  - en: Restart containerd.
    ru: Перезапустите containerd.
  - en: Running containers are not affected
    ru: Работающие контейнеры не затрагиваются
  - en: Verify that the node becomes Ready. In the future, empty the CNI config directory instead of deleting it.
    ru: Убедитесь, что узел перешёл в Ready. В дальнейшем очищайте каталог конфигурации CNI, а не удаляйте его.
  - en: CNI config age in seconds
    ru: Возраст конфигурации CNI в секундах
  - en: Whether containerd started before or after the CNI config was written
    ru: 'Когда запущен containerd: до или после записи конфигурации CNI'
  - en: Runtime ignored a change in the CNI config directory
    ru: Runtime проигнорировал изменение в каталоге конфигурации CNI
  - en: Runtime stopped watching the CNI config directory
    ru: Runtime перестал отслеживать каталог конфигурации CNI
  - en: CNI config directory was deleted
    ru: Каталог конфигурации CNI был удалён
  - en: Dual-stack CIDRs are not configured
    ru: Не настроены CIDR для dual-stack
  - en: Dual-stack is requested, but the cluster CIDRs cover only one IP family
    ru: 'Запрошен режим dual-stack, но CIDR кластера заданы только для IPv4 или только для IPv6'
  - en: >-
      Dual-stack requires one CIDR per IP family for Services (kube-apiserver) and pods (kube-controller-manager,
      kube-proxy, and the CNI plugin). kubeadm accepts them as a comma-separated pair.
    ru: >-
      Для dual-stack нужно по одному CIDR каждого семейства IP для Service (kube-apiserver) и подов
      (kube-controller-manager, kube-proxy и плагин CNI). В kubeadm они задаются парой через запятую.
  - en: Services that require the second IP family are rejected, and pods get addresses from only one family.
    ru: 'Не создаются Service, которым нужно второе семейство IP-адресов, а поды получают адреса только IPv4 или только IPv6.'
  - en: >-
      An error states that the cluster is not configured for dual-stack, or that the CIDRs do not cover both IP
      families.
    ru: 'В ошибке сказано, что кластер не настроен для dual-stack или что не задан CIDR для IPv4 либо IPv6.'
  - en: Check the CIDRs in kubeadm-config and the manifests.
    ru: Проверьте CIDR в kubeadm-config и манифестах.
  - en: >-
      Specify both IPv4 and IPv6 CIDRs, with the existing CIDR first: --service-cluster-ip-range for kube-apiserver and kube-controller-manager,
      --cluster-cidr for kube-controller-manager, and clusterCIDR for kube-proxy. Add a second IP pool to the CNI plugin.
    ru: >-
      Укажите CIDR для IPv4 и IPv6, начиная с уже используемого: --service-cluster-ip-range для kube-apiserver и kube-controller-manager,
      --cluster-cidr для kube-controller-manager, clusterCIDR для kube-proxy. Добавьте второй IP-пул в плагин CNI.
  - en: The control plane restarts; existing nodes keep a single pod CIDR until they rejoin
    ru: Control plane перезапустится; у существующих узлов останется по одному podCIDR, пока вы не добавите их в кластер заново
  - en: CIDRs are set for only one IP family (IPv4 or IPv6)
    ru: CIDR заданы только для IPv4 или только для IPv6
  - en: Cluster is single-stack
    ru: Кластер работает в режиме single-stack
  - en: Dual-stack is requested
    ru: Запрошен dual-stack
  - en: Calico drops VXLAN packets from unknown hosts
    ru: Calico отбрасывает пакеты VXLAN от неизвестных хостов
  - en: A Calico rule on {node} drops VXLAN packets whose source is not a known node IP address
    ru: 'Правило Calico на {node} отбрасывает пакеты VXLAN, если IP-адрес отправителя не принадлежит известному узлу'
  - en: >-
      Felix accepts UDP 4789 only from known node IP addresses. Traffic that a node sends from another address, or from
      another VXLAN on the same port, is silently dropped.
    ru: >-
      Felix принимает UDP 4789 только с известных IP-адресов узлов. Трафик с другого адреса узла или другой сети VXLAN
      на том же порту молча отбрасывается.
  - en: >-
      Cross-node pod traffic times out if it is sent from an address that Calico does not know. Other VXLAN traffic from
      unknown hosts on the same port is also dropped.
    ru: >-
      Трафик подов между узлами теряется, если он отправлен с адреса, которого Calico не знает. Другой трафик VXLAN от
      неизвестных хостов на том же порту тоже отбрасывается.
  - en: The cali-INPUT rule that drops VXLAN packets from non-allowed hosts has a nonzero packet counter.
    ru: У правила cali-INPUT, отбрасывающего пакеты VXLAN от неразрешённых хостов, ненулевой счётчик пакетов.
  - en: Check whether the cali-INPUT drop counter is increasing and which sources are allowed.
    ru: Проверьте, растёт ли счётчик отброшенных пакетов в cali-INPUT и какие источники разрешены.
  - en: >-
      Set each node's IP to the address it actually sends packets from (IP_AUTODETECTION_METHOD, --node-ip), or move the
      other VXLAN network to a different port.
    ru: >-
      Укажите для каждого узла IP-адрес, с которого он на самом деле отправляет пакеты (IP_AUTODETECTION_METHOD,
      --node-ip), или перенесите вторую сеть VXLAN на другой порт.
  - en: calico-node restarts
    ru: calico-node перезапустится
  - en: Calico dropped VXLAN packets from unknown hosts
    ru: Calico отбросил пакеты VXLAN от неизвестных хостов
  - en: Calico drops many VXLAN packets
    ru: Calico отбрасывает много пакетов VXLAN
  - en: Calico has a drop rule for VXLAN from unknown hosts
    ru: У Calico есть правило, отбрасывающее VXLAN от неизвестных хостов
  - en: Calico uses the VXLAN backend, but FelixConfiguration disables VXLAN
    ru: Calico использует бэкенд VXLAN, но VXLAN отключён в FelixConfiguration
  - en: Without BGP or the vxlan.calico device, there are no routes to pods on other nodes.
    ru: Без BGP или интерфейса vxlan.calico нет маршрутов к подам на других узлах.
  - en: Pods cannot reach pods on other nodes.
    ru: Нет связи между подами на разных узлах.
  - en: The log shows that Calico uses the VXLAN backend while VXLAN is disabled in Felix.
    ru: По логу видно, что Calico использует бэкенд VXLAN, а в Felix VXLAN отключён.
  - en: Set vxlanEnabled to true in the FelixConfiguration, or remove the field.
    ru: 'Задайте vxlanEnabled: true в FelixConfiguration или удалите это поле.'
  - en: Calico VXLAN
    ru: VXLAN в Calico
  - en: VXLAN is disabled in Felix
    ru: VXLAN отключён в Felix
  - en: Calico uses VXLAN instead of BGP
    ru: Calico использует VXLAN вместо BGP
  - en: The log does not mention the VXLAN backend
    ru: Бэкенд VXLAN в логе не упоминается
  - en: Typha port 5473 is blocked
    ru: Порт Typha 5473 заблокирован
  - en: Felix on {node} cannot reach Typha on port 5473 of another node
    ru: Felix на {node} не может подключиться к Typha на порту 5473 другого узла
  - en: >-
      Typha runs on the host network of some nodes, and Felix on the others connects to it on TCP 5473. If a firewall or
      cloud security group blocks the port, calico-node on those other nodes never becomes ready.
    ru: >-
      Typha работает в сети хоста на части узлов, а Felix с остальных подключается к нему по TCP 5473. Если порт закрыт
      файрволом или облачной группой безопасности, calico-node на остальных узлах не переходит в Ready.
  - en: calico-node is not Ready on nodes that cannot reach Typha, and Felix there receives no updates.
    ru: На узлах без доступа к Typha calico-node не переходит в Ready, а Felix не получает обновлений.
  - en: Felix logs a timeout or "no route to host" when connecting to Typha on port 5473.
    ru: В логе Felix таймаут или "no route to host" при подключении к порту Typha 5473.
  - en: Test port 5473 from this node.
    ru: Проверьте доступность порта 5473 с этого узла.
  - en: Open 5473/tcp between the nodes, using the tool that manages the firewall rules.
    ru: Откройте порт 5473/tcp между узлами в настройках используемого файрвола.
  - en: Felix is not ready
    ru: Felix не готов
  - en: Felix is connected to Typha
    ru: Felix подключён к Typha
  - en: 'Felix cannot reach Typha: no response'
    ru: 'Felix не может подключиться к Typha: нет ответа'
  - en: Flannel network and cluster pod CIDR mismatch
    ru: Сеть Flannel не совпадает с CIDR подов кластера
  - en: The Flannel network on {node} does not contain the cluster pod CIDR
    ru: Сеть Flannel на {node} не включает CIDR подов кластера
  - en: >-
      The Flannel manifest uses 10.244.0.0/16, but the cluster was created with a different CIDR. Flannel either exits,
      or masquerades and routes the wrong addresses, so pods cannot reach anything outside their node. This can look
      like a CoreDNS or kube-proxy issue.
    ru: >-
      В манифесте Flannel указан 10.244.0.0/16, а кластер создан с другим CIDR. Flannel либо завершается, либо применяет
      маскарадинг и маршруты не к тем адресам, и подам недоступно всё за пределами узла. Это легко принять за сбой
      CoreDNS или kube-proxy.
  - en: Flannel goes into CrashLoopBackOff, or pods cannot reach anything outside their node.
    ru: Flannel уходит в CrashLoopBackOff, либо поды не могут подключиться ни к чему за пределами своего узла.
  - en: >-
      Flannel logs that its network does not contain the node's pod CIDR, or the "Network" field in its config differs
      from --cluster-cidr.
    ru: >-
      Flannel пишет в лог, что его сеть не включает CIDR подов узла, либо поле Network в его конфигурации отличается от
      --cluster-cidr.
  - en: Set the "Network" field in kube-flannel-cfg to the cluster pod CIDR and restart Flannel.
    ru: Укажите CIDR подов кластера в поле Network в kube-flannel-cfg и перезапустите Flannel.
  - en: Pods lose connectivity for a few seconds.
    ru: Поды на несколько секунд потеряют сеть.
  - en: Node pod CIDR is outside the Flannel network
    ru: CIDR подов узла не входит в сеть Flannel
  - en: Flannel uses its default CIDR
    ru: Flannel использует CIDR по умолчанию
  - en: Cluster pod CIDR differs from the Flannel default
    ru: CIDR подов кластера отличается от стандартного для Flannel
  - en: Flannel uses the wrong network interface
    ru: Flannel использует не тот сетевой интерфейс
  - en: Flannel on {node} uses the non-unique source address {cni.overlay-local} instead of {cni.node-address}
    ru: Flannel на {node} использует неуникальный адрес источника {cni.overlay-local} вместо {cni.node-address}
  - en: >-
      Flannel picks the default route interface. On Vagrant and VirtualBox, that is the NAT interface, which is
      10.0.2.15 on every VM. The tunnels do not work, although each node looks healthy.
    ru: >-
      Flannel выбирает интерфейс маршрута по умолчанию. В Vagrant и VirtualBox это NAT-интерфейс с адресом 10.0.2.15 на
      каждой ВМ. Туннели не работают, хотя каждый узел выглядит исправным.
  - en: Nodes are Ready, but pod and Service traffic between nodes times out.
    ru: Узлы в Ready, но трафик подов и Service между узлами не проходит.
  - en: The local address of flannel.1 is 10.0.2.15, 172.17.0.1, or 192.168.122.1 and differs from the node IP address.
    ru: Локальный адрес flannel.1 — 10.0.2.15, 172.17.0.1 или 192.168.122.1, и он отличается от IP-адреса узла.
  - en: Compare each node IP address with its Flannel annotation.
    ru: Сравните IP-адрес каждого узла с его аннотацией Flannel.
  - en: 'Select the cluster network interface: set --iface in the DaemonSet and --node-ip for the kubelet.'
    ru: 'Выберите интерфейс сети кластера: задайте --iface в DaemonSet и --node-ip для kubelet.'
  - en: Flannel restarts on every node
    ru: Flannel перезапустится на всех узлах
  - en: Flannel uses a NAT network address
    ru: Flannel использует адрес сети NAT
  - en: The pasted text mentions the Flannel --iface flag
    ru: Во вставленном тексте упоминается флаг Flannel --iface
  - en: The pasted text mentions Flannel
    ru: Во вставленном тексте упоминается Flannel
  - en: 'API server sends kubectl logs requests to its own node instead of the pod''s node'
    ru: 'API-сервер отправляет запросы kubectl logs на свой узел, а не на узел пода'
  - en: The pasted text mentions the VirtualBox NAT address
    ru: Во вставленном тексте упоминается NAT-адрес VirtualBox
  - en: host-local IPAM leaks IP addresses of deleted pods
    ru: Утечка IP-адресов удалённых подов в IPAM host-local
  - en: '{cni.leaked-leases} IP addresses on {node} are allocated to pods that no longer exist'
    ru: 'Число IP-адресов на {node}, закреплённых за уже удалёнными подами: {cni.leaked-leases}'
  - en: >-
      host-local keeps one file per allocated IP address. If the runtime crashes or loses its state, the files for deleted pods remain, and the node's
      pod CIDR eventually runs out of addresses.
    ru: >-
      host-local хранит по файлу на каждый выделенный IP-адрес. После сбоя runtime или потери его данных файлы удалённых подов остаются, и со временем
      в CIDR подов узла заканчиваются адреса.
  - en: New pods on the node get no IP address and are stuck in ContainerCreating.
    ru: Новые поды на узле не получают IP-адрес и зависают в ContainerCreating.
  - en: The log reports that no IP addresses are available, and at least 50 host-local leases have no matching pod.
    ru: В логе сказано, что свободных IP-адресов нет, и не менее 50 адресов host-local выделены несуществующим подам.
  - en: Compare the file count in /var/lib/cni/networks with the pod count.
    ru: Сравните число файлов в /var/lib/cni/networks с числом подов.
  - en: >-
      Drain the node, back up /var/lib/cni/networks, delete the files whose container ID matches no pod, then uncordon
      the node.
    ru: >-
      Выполните drain узла, сделайте резервную копию /var/lib/cni/networks, удалите файлы с ID контейнеров несуществующих подов, затем выполните
      uncordon.
  - en: Deleting a running pod's file lets another pod get the same IP address
    ru: Если удалить файл работающего пода, его IP-адрес может получить другой под
  - en: Pod IP range is exhausted
    ru: Диапазон IP-адресов подов исчерпан
  - en: host-local IPAM is in use
    ru: Используется IPAM host-local
  - en: The pasted text mentions the host-local lease directory
    ru: 'Во вставленном тексте упоминается каталог, где host-local хранит выданные IP-адреса'
  - en: Release the IP addresses of deleted pods
    ru: Освободить IP-адреса удалённых подов
  - en: Leftover CNI config takes precedence
    ru: Старая конфигурация CNI используется вместо текущей
  - en: '{cni.winner} on {node} belongs to {cni.network}, which is not the network plugin in use'
    ru: '{cni.winner} на {node} относится к {cni.network}, а используется другой сетевой плагин'
  - en: >-
      The runtime uses the first CNI config file in alphabetical order. A file left by another CNI plugin or the runtime package overrides the current
      config: pod setup fails in the old plugin, or pods get unroutable IP addresses.
    ru: >-
      Runtime использует первый по алфавиту файл конфигурации CNI. Файл, оставшийся от другого плагина CNI или пакета runtime, применяется вместо
      текущего: старый плагин выдаёт ошибку, либо поды получают немаршрутизируемые IP-адреса.
  - en: New pods are stuck in ContainerCreating or get IP addresses that other nodes cannot reach.
    ru: Новые поды зависают в ContainerCreating или получают IP-адреса, недоступные с других узлов.
  - en: >-
      The first CNI config in alphabetical order does not belong to the CNI agent running on the node. Alternatively, no agent is running, the plugin
      binary for the first config is missing, and another config exists.
    ru: >-
      Первая по алфавиту конфигурация CNI не относится к агенту CNI, работающему на узле. Если агент не запущен, признак
      другой: для первой конфигурации нет бинарного файла плагина, а рядом есть ещё одна конфигурация.
  - en: List the CNI config files in order of precedence.
    ru: Выведите файлы конфигурации CNI в порядке приоритета.
  - en: Move the old plugin's file out of the CNI config directory.
    ru: Уберите файл старого плагина из каталога конфигурации CNI.
  - en: 'New pods will use the plugin from the next CNI config file; make sure that plugin is running'
    ru: 'Новые поды будут использовать плагин из следующего файла конфигурации CNI; убедитесь, что он работает'
  - en: Recreate the pods that have IP addresses from the old CIDR.
    ru: Пересоздайте поды с IP-адресами из старого CIDR.
  - en: Pods with old IP addresses restart
    ru: Поды со старыми IP-адресами перезапустятся
  - en: Calico CNI plugin failed
    ru: Ошибка CNI-плагина Calico
  - en: Cilium CNI plugin failed
    ru: Ошибка CNI-плагина Cilium
  - en: Pods are attached to the default network of a container tool such as Podman
    ru: Поды подключаются к стандартной сети Podman или другого инструмента для работы с контейнерами
  - en: Flannel CNI plugin failed
    ru: Ошибка CNI-плагина Flannel
  - en: Weave CNI plugin failed
    ru: Ошибка CNI-плагина Weave
  - en: The pasted text mentions the Cilium agent
    ru: Во вставленном тексте упоминается агент Cilium
  - en: The pasted text mentions the Flannel agent
    ru: Во вставленном тексте упоминается агент Flannel
  - en: kube-router is running
    ru: kube-router работает
  - en: The pasted text mentions the Weave agent
    ru: Во вставленном тексте упоминается агент Weave
  - en: The pasted text mentions a Calico config file
    ru: Во вставленном тексте упоминается файл конфигурации Calico
  - en: The pasted text mentions a Cilium config file
    ru: Во вставленном тексте упоминается файл конфигурации Cilium
  - en: The pasted text mentions a Flannel config file
    ru: Во вставленном тексте упоминается файл конфигурации Flannel
  - en: The pasted text mentions a Weave config file
    ru: Во вставленном тексте упоминается файл конфигурации Weave
  - en: The pasted text mentions a runtime's default bridge config
    ru: 'Во вставленном тексте упоминается конфигурация bridge-сети, поставляемая с runtime'
  - en: Pods have IP addresses from the runtime's default bridge
    ru: Поды получили IP-адреса из стандартной bridge-сети runtime
  - en: 'Move {cni.winner} to the backup directory'
    ru: 'Перенести {cni.winner} в каталог резервных копий'
  - en: 'New pods use the next CNI config in alphabetical order; running pods keep their network until they are recreated.'
    ru: 'Новые поды будут использовать следующую по алфавиту конфигурацию CNI; работающие останутся в прежней сети до пересоздания.'
  - en: >-
      Move the leftover file out of the CNI config directory. The next config will be used, and its plugin is already
      installed.
    ru: >-
      Уберите старый файл из каталога конфигурации CNI. Будет использоваться следующая конфигурация; её плагин уже
      установлен.
  - en: 'If the old network plugin enforced NetworkPolicies or encrypted traffic, new pods lose that protection.'
    ru: 'Если старый сетевой плагин применял NetworkPolicy или шифровал трафик, новые поды останутся без этой защиты.'
  - en: Multus is the primary CNI plugin, but the plugin it delegates to is missing
    ru: 'Отсутствует CNI-плагин, которому Multus передаёт настройку сети подов'
  - en: 'Multus on {node} is called for every pod, but one of its dependencies is missing: no pod gets a network'
    ru: 'Multus на {node} вызывается для каждого пода, но одна из его зависимостей отсутствует: поды не получают сеть'
  - en: >-
      00-multus.conf sorts before all other configs, so the runtime calls Multus for every pod that does not use hostNetwork. Multus hands network
      setup to the plugin set in its "clusterNetwork" or "delegates" field. In thick plugin mode, it does this through a daemon socket. If the network
      plugin was replaced, or Multus was deleted but its config remained, these references break. The daemon's own pod may then wait for the network
      it should provide.
    ru: >-
      00-multus.conf идёт первым по алфавиту, поэтому runtime вызывает Multus для каждого пода без hostNetwork. Multus передаёт настройку сети
      плагину, заданному в поле clusterNetwork или delegates. В режиме thick он делает это через сокет демона. Если сетевой плагин заменили или Multus
      удалили, оставив конфигурацию, эти ссылки перестают работать. Тогда под демона может ждать сеть, которую сам должен предоставить.
  - en: All new pods on the node that need the pod network are stuck in ContainerCreating.
    ru: Все новые поды без hostNetwork на узле зависают в ContainerCreating.
  - en: >-
      The Multus config depends on something that is missing from the node, such as the clusterNetwork file or the
      daemon socket.
    ru: 'На узле отсутствует одна из зависимостей Multus, например файл из поля clusterNetwork или сокет демона.'
  - en: Check that the files referenced by 00-multus.conf exist.
    ru: Проверьте, существуют ли файлы, на которые ссылается 00-multus.conf.
  - en: >-
      If you still need Multus, restart its pods after the cluster network plugin has written its config. They
      regenerate 00-multus.conf.
    ru: >-
      Если Multus нужен, перезапустите его поды после того, как сетевой плагин кластера запишет свою конфигурацию. Они
      пересоздадут 00-multus.conf.
  - en: New pods on this node cannot start until Multus has restarted.
    ru: 'Новые поды на этом узле не запустятся, пока Multus не перезапустится.'
  - en: If you do not need Multus, move 00-multus.conf out of the CNI config directory so that the next config is used.
    ru: >-
      Если Multus не нужен, уберите 00-multus.conf из каталога конфигурации CNI, чтобы использовалась следующая
      конфигурация.
  - en: Pods lose their secondary interfaces when recreated.
    ru: При пересоздании поды потеряют дополнительные интерфейсы.
  - en: Multus dependencies
    ru: Зависимости Multus
  - en: 'Multus config references a missing dependency: {subject}'
    ru: 'Конфигурация Multus ссылается на отсутствующую зависимость: {subject}'
  - en: Multus dependencies are present
    ru: Зависимости Multus на месте
  - en: Multus is not in use or has no missing dependencies
    ru: Multus не используется, или все его зависимости на месте
  - en: No data on Multus dependencies
    ru: Нет данных о зависимостях Multus
  - en: Plugins that Multus delegates to
    ru: Плагины, которые вызывает Multus
  - en: Multus shim cannot reach the Multus daemon
    ru: Multus shim не может подключиться к демону Multus
  - en: Multus NetworkAttachmentDefinition config is missing
    ru: Нет конфигурации NetworkAttachmentDefinition для Multus
  - en: Multus on {node} cannot find the configuration for a network in a pod annotation
    ru: Multus на {node} не находит конфигурацию сети, указанной в аннотации пода
  - en: >-
      A NetworkAttachmentDefinition without spec.config refers to a file of the same name in /etc/cni/multus/net.d on every node. If the file is
      missing, only pods that request this network in an annotation fail to start.
    ru: >-
      NetworkAttachmentDefinition без spec.config ссылается на одноимённый файл в /etc/cni/multus/net.d на каждом узле. Если файла нет, не запускаются
      только поды, в аннотации которых указана эта сеть.
  - en: Pods that request the network in their annotation are stuck in ContainerCreating. Other pods start normally.
    ru: Поды, запрашивающие эту сеть в аннотации, зависают в ContainerCreating. Остальные запускаются нормально.
  - en: Multus reports that it cannot find the NetworkAttachmentDefinition or its config file.
    ru: Multus сообщает, что не находит NetworkAttachmentDefinition или его файл конфигурации.
  - en: List the NetworkAttachmentDefinitions and config files.
    ru: Выведите объекты NetworkAttachmentDefinition и файлы конфигурации.
  - en: Set spec.config in the NetworkAttachmentDefinition (in the pod's namespace), or add the config file to the node.
    ru: Задайте spec.config в NetworkAttachmentDefinition (в namespace пода) или добавьте файл конфигурации на узел.
  - en: Affects only pods that request this network in an annotation
    ru: Затрагивает только поды, в аннотации которых указана эта сеть
  - en: Multus cannot load a network attachment
    ru: Multus не может загрузить конфигурацию дополнительной сети
  - en: NetworkAttachmentDefinition not found
    ru: NetworkAttachmentDefinition не найден
  - en: A NetworkPolicy blocks system pod traffic
    ru: NetworkPolicy блокирует трафик системных подов
  - en: >-
      A policy in kube-system that selects all pods denies any traffic it does not allow. CoreDNS and add-on controllers
      then cannot reach the API server. hostNetwork pods are unaffected, so this can look like a kube-proxy or Service
      IP issue.
    ru: >-
      Политика, действующая на все поды в kube-system, запрещает весь трафик, который не разрешён явно. CoreDNS и контроллеры аддонов теряют доступ к
      API-серверу. Поды с hostNetwork не затронуты, поэтому это легко принять за проблему с kube-proxy или IP-адресом Service.
  - en: CoreDNS is Running but not Ready, and cluster DNS fails. Add-on controllers cannot reach the API server.
    ru: 'CoreDNS в Running, но не Ready, DNS кластера не работает. Контроллеры аддонов не могут подключиться к API-серверу.'
  - en: >-
      A NetworkPolicy in kube-system selects all pods. In addition, either CoreDNS is not Ready or connections to the
      "kubernetes" Service IP time out.
    ru: >-
      NetworkPolicy в kube-system действует на все поды. При этом либо CoreDNS не готов, либо подключения к IP-адресу
      Service "kubernetes" завершаются по таймауту.
  - en: List the NetworkPolicies in kube-system.
    ru: Выведите NetworkPolicy в kube-system.
  - en: Back up and delete the overly broad NetworkPolicy.
    ru: Сохраните копию слишком строгой NetworkPolicy и удалите эту политику.
  - en: 'Traffic that the policy denied is allowed. To roll back: apply policy.yaml.'
    ru: 'Запрещённый политикой трафик будет разрешён. Для отката: примените policy.yaml.'
  - en: Allow egress from CoreDNS to the API server before reapplying the policy.
    ru: Перед повторным применением политики разрешите трафик от CoreDNS к API-серверу.
  - en: A NetworkPolicy in kube-system selects all pods
    ru: NetworkPolicy в kube-system действует на все поды
  - en: kube-system has a NetworkPolicy
    ru: В kube-system есть NetworkPolicy
  - en: CoreDNS is Running but not Ready
    ru: CoreDNS в Running, но не Ready
  - en: A network policy drops packets
    ru: Сетевая политика отбрасывает пакеты
  - en: Pod connections to the "kubernetes" Service IP time out
    ru: Таймаут подключения подов к IP-адресу Service "kubernetes"
  - en: Pod network MTU is too large for the underlying network
    ru: MTU сети подов слишком велик для сети между узлами
  - en: Tunnel packets on {node} exceed the underlying interface MTU by {cni.overlay-excess} bytes
    ru: 'Пакеты туннеля на {node} превышают MTU интерфейса узла на {cni.overlay-excess} байт'
  - en: >-
      Encapsulation adds 20 (IPIP) to 80 (WireGuard) bytes; VXLAN adds 50. Full-size packets then exceed the MTU and are
      silently lost if the ICMP errors are filtered: ping and small responses work, but TLS handshakes and large
      responses hang.
    ru: >-
      Инкапсуляция добавляет от 20 (IPIP) до 80 (WireGuard) байт, VXLAN — 50. Полноразмерные пакеты превышают MTU и
      молча теряются, если ошибки ICMP фильтруются: ping и короткие ответы проходят, а TLS handshake и большие ответы
      зависают.
  - en: TLS handshakes and large responses hang between pods on different nodes, while ping and small requests work.
    ru: Между подами на разных узлах зависают TLS handshake и большие ответы, хотя ping и небольшие запросы проходят.
  - en: The tunnel MTU plus the encapsulation overhead exceeds the MTU of the underlying interface.
    ru: 'MTU туннеля вместе с заголовками инкапсуляции превышает MTU интерфейса, поверх которого работает туннель.'
  - en: Measure the path MTU between nodes.
    ru: Измерьте path MTU между узлами.
  - en: >-
      Lower the pod network MTU (interface MTU minus 50 for VXLAN, 20 for IPIP, 60 to 80 for WireGuard) and recreate the
      pods.
    ru: >-
      Уменьшите MTU сети подов (MTU интерфейса минус 50 для VXLAN, 20 для IPIP, 60–80 для WireGuard) и пересоздайте
      поды.
  - en: Pods keep the old MTU until they are recreated
    ru: Поды сохранят старый MTU до пересоздания
  - en: Packets exceed the path MTU
    ru: Размер пакетов превышает path MTU
  - en: TLS handshakes stall
    ru: TLS handshake зависает
  - en: The pasted text mentions a packet size test
    ru: Во вставленном тексте упоминается проверка размера пакетов
  - en: The pasted text mentions MTU
    ru: Во вставленном тексте упоминается MTU
  - en: Tunnel MTU equals the interface MTU
    ru: MTU туннеля равен MTU интерфейса
  - en: Overlay MTU is above 1400
    ru: MTU оверлейной сети больше 1400
  - en: Interface MTU is below 1500
    ru: MTU интерфейса меньше 1500
  - en: Nodes are connected over a VPN with a lower MTU
    ru: Узлы соединены через VPN с меньшим MTU
  - en: Pod CIDR overlaps with another cluster
    ru: CIDR подов пересекается с CIDR другого кластера
  - en: '{node} and {other.node} belong to two clusters with the same pod CIDR'
    ru: '{node} и {other.node} относятся к двум кластерам с одинаковым CIDR подов'
  - en: >-
      Both clusters allocate pod IP addresses from the same CIDR, and their nodes or a router between them have routes to both pod networks. Replies
      go to the wrong cluster, although each is configured correctly on its own.
    ru: >-
      Оба кластера выделяют IP-адреса подов из одного CIDR, а у их узлов или маршрутизатора между ними есть маршруты в обе сети подов. Ответы уходят
      не в тот кластер, хотя по отдельности каждый настроен верно.
  - en: Pod connections time out because replies are routed to the other cluster.
    ru: Подключения подов завершаются по таймауту, так как ответы уходят в другой кластер.
  - en: 'Two nodes have different service account keys but the same --cluster-cidr, and API connections time out. Alternatively, Submariner reports overlapping cluster CIDRs.'
    ru: 'У двух узлов разные ключи сервисных аккаунтов, но одинаковый --cluster-cidr, а соединения с API завершаются по таймауту. Либо Submariner сообщает о пересечении CIDR кластеров.'
  - en: Check the route to a pod in this cluster.
    ru: Проверьте маршрут к поду этого кластера.
  - en: Compare the pod CIDRs of both clusters.
    ru: Сравните CIDR подов обоих кластеров.
  - en: >-
      Use a different pod CIDR for one cluster, or isolate routing between the clusters. The CIDR is hard to change in place, so recreate the smaller
      cluster.
    ru: >-
      Задайте одному из кластеров другой CIDR подов или разделите их маршрутизацию. Сменить CIDR на ходу сложно, поэтому пересоздайте меньший из
      кластеров.
  - en: Connected clusters have overlapping CIDRs
    ru: CIDR связанных кластеров пересекаются
  - en: Stale cni0 bridge has an IP address from a different CIDR
    ru: У старого моста cni0 IP-адрес из другого CIDR
  - en: cni0 on {node} does not have {cni.flannel-address}, the address for the node's assigned subnet
    ru: У cni0 на {node} нет адреса {cni.flannel-address} из выделенной узлу подсети
  - en: >-
      The old bridge keeps its IP address after kubeadm reset or a pod CIDR change. The bridge plugin refuses to add a
      second address, so pods cannot start.
    ru: >-
      После kubeadm reset или смены CIDR подов старый мост сохраняет свой IP-адрес. Плагин bridge отказывается добавлять
      второй адрес, и поды не запускаются.
  - en: Sandbox creation fails, and new pods on the node are stuck in ContainerCreating.
    ru: 'Не удаётся создать sandbox, и новые поды на узле зависают в ContainerCreating.'
  - en: >-
      The bridge IP address does not match its CNI config. With Flannel, cni0 lacks the node subnet address, and the log
      shows a bridge address error.
    ru: >-
      IP-адрес моста не соответствует конфигурации CNI. В случае Flannel на cni0 нет адреса подсети узла, а в логе есть
      ошибка адреса моста.
  - en: Compare the cni0 address with the node subnet.
    ru: Сравните адрес cni0 с подсетью узла.
  - en: Drain the node and delete cni0; it is recreated when the next pod starts.
    ru: Выполните drain узла и удалите cni0; мост пересоздастся при запуске следующего пода.
  - en: Pods still attached to the bridge lose connectivity
    ru: Поды, ещё подключённые к мосту, потеряют сеть
  - en: Uncordon the node.
    ru: Выполните uncordon узла.
  - en: Bridge has an IP address from a different CIDR
    ru: У моста IP-адрес из другого CIDR
  - en: Remove stale IP addresses from the cni0 bridge
    ru: Удалить старые IP-адреса с моста cni0
  - en: 'Calico CRD not installed: annotation too long for kubectl apply'
    ru: 'CRD Calico не установлен: слишком длинная аннотация kubectl apply'
  - en: 'kubectl apply failed for a Tigera operator CRD: the annotation is too long'
    ru: 'kubectl apply не применил CRD оператора Tigera: аннотация слишком длинная'
  - en: >-
      kubectl apply stores the whole object in an annotation, which is limited to 256 KiB. The Installation CRD is
      larger, so it requires kubectl create or server-side apply.
    ru: >-
      kubectl apply сохраняет весь объект в аннотации, размер которой ограничен 256 КиБ. CRD Installation больше,
      поэтому нужен kubectl create или server-side apply.
  - en: The Installation resource cannot be created, so Calico is not deployed and the nodes stay NotReady.
    ru: Ресурс Installation не создаётся, поэтому Calico не разворачивается, а узлы остаются в NotReady.
  - en: >-
      kubectl apply reports "metadata.annotations: Too long" for a Calico CRD, or "no matches for kind" for a Tigera
      operator resource.
    ru: >-
      kubectl apply выдаёт "metadata.annotations: Too long" для CRD Calico или "no matches for kind" для ресурса
      оператора Tigera.
  - en: Check whether the Installation CRD exists.
    ru: Проверьте, существует ли CRD Installation.
  - en: Install the CRD with kubectl create or server-side apply, then apply custom-resources.yaml.
    ru: Установите CRD через kubectl create или server-side apply, затем примените custom-resources.yaml.
  - en: Changes only the operator's own objects
    ru: Меняются только объекты самого оператора
  - en: An annotation is too long
    ru: Аннотация слишком длинная
  - en: A Calico CRD is too large for kubectl apply
    ru: CRD Calico слишком велик для kubectl apply
  - en: The "Installation" resource type is not registered
    ru: Тип ресурса Installation не зарегистрирован
  - en: Typha does not tolerate the network-unavailable taint
    ru: У Typha нет toleration для taint network-unavailable
  - en: calico-node cannot become ready without Typha, and the taint stays until calico-node is ready.
    ru: calico-node не переходит в Ready без Typha, а taint не снимается, пока calico-node не готов.
  - en: Typha stays Pending, calico-node never becomes Ready, and the taint blocks scheduling of other pods.
    ru: Typha остаётся в Pending, calico-node не переходит в Ready, а taint мешает планированию других подов.
  - en: calico-typha is Pending, and a node has the node.kubernetes.io/network-unavailable taint.
    ru: calico-typha в Pending, а на узле стоит taint node.kubernetes.io/network-unavailable.
  - en: >-
      Add a toleration for node.kubernetes.io/network-unavailable to the Typha pods. If the operator manages Typha, add
      it in the Installation resource.
    ru: >-
      Добавьте в поды Typha toleration для node.kubernetes.io/network-unavailable. Если Typha развёрнут оператором,
      сделайте это в ресурсе Installation.
  - en: Typha is Pending
    ru: Typha в Pending
  - en: A node has the network-unavailable taint
    ru: На узле стоит taint network-unavailable
  - en: CNI agent logs
    ru: Логи агентов CNI
  - en: CNI binary permissions
    ru: Права на бинарные файлы CNI
  - en: 'Empty or non-executable CNI binaries: {cni.unusable-programs}'
    ru: 'Пустые или неисполняемые бинарные файлы CNI: {cni.unusable-programs}'
  - en: CNI binaries are executable
    ru: У бинарных файлов CNI есть право на выполнение
  - en: No data on CNI binaries
    ru: Нет данных о бинарных файлах CNI
  - en: CNI loopback plugin
    ru: Плагин CNI loopback
  - en: The loopback plugin is not in the runtime's search path
    ru: 'Плагина loopback нет в каталогах, где его ищет runtime'
  - en: The loopback plugin is installed
    ru: Плагин loopback установлен
  - en: CNI binary directory
    ru: Каталог бинарных файлов CNI
  - en: 'CNI binaries outside the runtime''s search path: {cni.outside-programs}'
    ru: 'Бинарные файлы CNI лежат не там, где их ищет runtime: {cni.outside-programs}'
  - en: The runtime finds all configured CNI plugins
    ru: Runtime находит все плагины из конфигурации CNI
  - en: CNI binaries
    ru: Бинарные файлы CNI
  - en: 'CNI plugins not found: {cni.missing-programs}'
    ru: 'Не найдены плагины CNI: {cni.missing-programs}'
  - en: 'All configured CNI plugins are installed; no recent errors about missing plugins'
    ru: Все плагины из конфигурации CNI установлены, свежих ошибок об их отсутствии нет
  - en: The runtime cannot find {seen.plugin} in {seen.path}
    ru: Runtime не находит {seen.plugin} в {seen.path}
  - en: All configured CNI plugins are installed
    ru: Все плагины из конфигурации CNI установлены
  - en: No CNI binaries found on {node}
    ru: Не найдены бинарные файлы CNI на {node}
  - en: CNI plugin binaries
    ru: Бинарные файлы плагинов CNI
  - en: BGP port 179
    ru: Порт BGP 179
  - en: 'Port 179 is in use by {network.port-owner}: Calico BIRD cannot bind to it'
    ru: 'Порт 179 занят процессом {network.port-owner}: BIRD в Calico не может его открыть'
  - en: BIRD is listening on port 179
    ru: BIRD слушает порт 179
  - en: Calico does not use BGP on this node or was not detected
    ru: Calico не использует BGP на этом узле или не обнаружен
  - en: Flannel bridge subnet
    ru: Подсеть моста Flannel
  - en: cni0 does not have address {cni.flannel-address}
    ru: У cni0 нет адреса {cni.flannel-address}
  - en: cni0 has address {cni.flannel-address}
    ru: У cni0 адрес {cni.flannel-address}
  - en: No Flannel bridge found
    ru: Мост Flannel не найден
  - en: Calico node name
    ru: Имя узла в Calico
  - en: '/var/lib/calico/nodename is missing: calico-node has not started yet'
    ru: 'Нет файла /var/lib/calico/nodename: calico-node ещё не запускался'
  - en: 'Node name mismatch: Calico uses {cni.calico-node-name}, the kubelet uses {kubelet.client-name}'
    ru: 'Имя узла не совпадает: в Calico — {cni.calico-node-name}, в kubelet — {kubelet.client-name}'
  - en: Calico node name is {cni.calico-node-name}
    ru: Имя узла в Calico — {cni.calico-node-name}
  - en: CNI plugin is not Calico or was not detected
    ru: 'Calico не используется, или плагин CNI не удалось определить'
  - en: CNI config validity
    ru: Корректность конфигурации CNI
  - en: No CNI config in {cni.conf-dir}
    ru: В {cni.conf-dir} нет конфигурации CNI
  - en: '{cni.winner} is invalid: {cni.error}'
    ru: 'Файл {cni.winner} некорректен: {cni.error}'
  - en: '{cni.winner} is valid'
    ru: Файл {cni.winner} корректен
  - en: No data on the CNI config
    ru: Нет данных о конфигурации CNI
  - en: Flannel subnet.env
    ru: Файл subnet.env для Flannel
  - en: '/run/flannel/subnet.env is missing: pods cannot get IP addresses'
    ru: 'Нет файла /run/flannel/subnet.env: поды не получают IP-адреса'
  - en: /run/flannel/subnet.env exists
    ru: /run/flannel/subnet.env существует
  - en: CNI plugin is not Flannel or was not detected
    ru: 'Flannel не используется, или плагин CNI не удалось определить'
  - en: CNI config directory
    ru: Каталог конфигурации CNI
  - en: 'The runtime reads {cni.conf-dir}, but the CNI config is elsewhere: {cni.elsewhere}'
    ru: 'Runtime читает {cni.conf-dir}, а конфигурация CNI в другом месте: {cni.elsewhere}'
  - en: CNI config is in {cni.conf-dir}
    ru: Конфигурация CNI находится в {cni.conf-dir}
  - en: No data on the CNI config directory
    ru: Нет данных о каталоге конфигурации CNI
  - en: CNI spec version
    ru: Версия спецификации CNI
  - en: CNI config specifies nonexistent version {cni.version}
    ru: В конфигурации CNI указана несуществующая версия {cni.version}
  - en: 'CNI config has no cniVersion: defaulting to 0.1.0'
    ru: 'В конфигурации CNI нет cniVersion: используется 0.1.0'
  - en: CNI {cni.version}
    ru: CNI {cni.version}
  - en: No data on the CNI configuration
    ru: Нет данных о конфигурации CNI
  - en: Leftover CNI interfaces
    ru: Интерфейсы прежних плагинов CNI
  - en: 'The node uses {cni.network}, but interface {cni.link} from another CNI plugin still exists: both plugins'' routes are active'
    ru: 'Узел использует {cni.network}, но от другого плагина CNI остался интерфейс {cni.link}: действуют маршруты обоих плагинов'
  - en: No interfaces from another CNI plugin
    ru: Нет интерфейсов другого CNI-плагина
  - en: CNI plugin is unknown
    ru: Плагин CNI не определён
  - en: CNI plugin consistency across nodes
    ru: Одинаковый плагин CNI на всех узлах
  - en: This node uses {cni.network}; most nodes use {other.cni.network}
    ru: На этом узле {cni.network}, на большинстве узлов — {other.cni.network}
  - en: All nodes use {cni.network}
    ru: Все узлы используют {cni.network}
  - en: Not enough data to compare CNI plugins across nodes
    ru: Недостаточно данных, чтобы сравнить плагины CNI на узлах
  - en: Active CNI config
    ru: Активная конфигурация CNI
  - en: Network add-on with pods on this node
    ru: Сетевое дополнение с подами на этом узле
  - en: '{cni.winner} belongs to {cni.network}, but this node runs {cni.agent-network}'
    ru: '{cni.winner} относится к {cni.network}, но на узле работает {cni.agent-network}'
  - en: '{cni.network} is running and its config is active'
    ru: '{cni.network} работает, его конфигурация активна'
  - en: Cannot determine which CNI plugin is running
    ru: Не удалось определить, какой плагин CNI работает
  - en: Conflicting CNI configs
    ru: Конфликт конфигураций CNI
  - en: 'Two CNI plugins are configured: {cni.files}; {cni.winner} takes precedence'
    ru: 'Настроены два плагина CNI: {cni.files}; приоритет у {cni.winner}'
  - en: '{cni.winner} is the active config'
    ru: Активная конфигурация — {cni.winner}
  - en: CNI config is missing or was not collected
    ru: Конфигурация CNI отсутствует или не получена
  - en: Pod network
    ru: Сеть подов
  - en: CNI configuration
    ru: Конфигурация CNI
  - en: Pod network readiness
    ru: Готовность сети подов
  - en: The runtime reports that the network is ready
    ru: Runtime сообщает, что сеть готова
  - en: 'The network is not ready: {runtime.last-cni-load}'
    ru: 'Сеть не готова: {runtime.last-cni-load}'
  - en: The runtime reports that the network is not ready
    ru: Runtime сообщает, что сеть не готова
  - en: A CNI config exists, and the kubelet currently reports no network errors
    ru: Конфигурация CNI есть, и сейчас kubelet не сообщает об ошибках сети
  - en: The kubelet reports that the network is not ready
    ru: kubelet сообщает, что сеть не готова
  - en: containerd started before the CNI config was written, which is expected
    ru: containerd запустился до записи конфигурации CNI, это нормально
  - en: A CNI config exists, and the kubelet reports no network errors
    ru: Конфигурация CNI есть, и kubelet не сообщает об ошибках сети
  - en: No data on network readiness
    ru: Нет данных о готовности сети
  - en: 'Number of "network not ready" errors in the last 20 seconds'
    ru: 'Число ошибок "network not ready" за последние 20 секунд'
  - en: Errors about a missing CNI plugin in the last 40 seconds
    ru: Сообщения об отсутствии плагина CNI за последние 40 секунд
  - en: Recent network errors in the kubelet log
    ru: Свежие ошибки сети в логе kubelet
  - en: Calico IP autodetection
    ru: Автоопределение IP в Calico
  - en: calico-node cannot detect a usable IP address
    ru: calico-node не находит подходящий IP-адрес
  - en: No Calico IP autodetection errors logged
    ru: В логе нет ошибок автоопределения IP-адреса Calico
  - en: Calico BGP sessions
    ru: BGP-сессии Calico
  - en: 'BIRD is not ready: a BGP session is not established'
    ru: 'BIRD не готов: BGP-сессия не установлена'
  - en: No BGP session errors logged
    ru: В логе нет ошибок BGP-сессий
  - en: Calico IPPool
    ru: IPPool Calico
  - en: The IPPool is outside the cluster pod CIDR
    ru: IPPool не входит в CIDR подов кластера
  - en: No IPPool errors logged
    ru: В логе нет ошибок IPPool
  - en: Typha connectivity
    ru: Связь с Typha
  - en: calico-node cannot connect to Typha
    ru: calico-node не может подключиться к Typha
  - en: No Typha connection errors logged
    ru: В логе нет ошибок подключения к Typha
  - en: Cilium API server connectivity
    ru: Связь Cilium с API-сервером
  - en: cilium-agent cannot reach the API server
    ru: cilium-agent не может подключиться к API-серверу
  - en: No API server connection errors in the Cilium log
    ru: В логе Cilium нет ошибок подключения к API-серверу
  - en: Flannel interface
    ru: Интерфейс Flannel
  - en: Flannel cannot find a usable interface
    ru: Flannel не находит подходящий интерфейс
  - en: No Flannel interface errors logged
    ru: В логе нет ошибок выбора интерфейса Flannel
  - en: CNI version compatibility
    ru: Совместимость версий CNI
  - en: A CNI plugin rejects the configured cniVersion
    ru: Плагин CNI отклоняет cniVersion из конфигурации
  - en: CNI config does not specify a version
    ru: В конфигурации CNI не указана версия
  - en: CNI config version is {cni.version}
    ru: Версия конфигурации CNI — {cni.version}
  - en: CNI agent
    ru: Агент CNI
  - en: '{subject} is running'
    ru: '{subject} работает'
  - en: '{subject} has exited, and no instance is running'
    ru: '{subject} завершился, работающих экземпляров нет'
  - en: No known CNI agent detected
    ru: Известные агенты CNI не обнаружены
  - en: Pod IP address leaks
    ru: Утечка IP-адресов подов
  - en: '{cni.leaked-leases} allocated IP addresses do not belong to any pod'
    ru: 'Занятых IP-адресов, не принадлежащих ни одному поду: {cni.leaked-leases}'
  - en: 'Leaked pod IP addresses: at most {cni.leaked-leases}'
    ru: 'Занятых IP-адресов, не принадлежащих ни одному поду: не более {cni.leaked-leases}'
  - en: No data on host-local lease files
    ru: 'Нет данных об IP-адресах, выданных плагином host-local'
  - en: Bridge IP address
    ru: IP-адрес моста
  - en: 'The address of bridge {subject} does not match its config: pod network setup fails'
    ru: 'Адрес моста {subject} не соответствует конфигурации: поды не получают сеть'
  - en: 'The IP address of {subject} matches the CNI config'
    ru: 'IP-адрес {subject} соответствует конфигурации CNI'
  - en: No CNI bridge found to check
    ru: 'Мост CNI не найден, проверка пропущена'
  - en: Kernel version for Cilium
    ru: Версия ядра для Cilium
  - en: Kernel {host.kernel} is too old for Cilium 1.14 and later (minimum 4.19.57; 1.18 requires 5.10)
    ru: Ядро {host.kernel} слишком старое для Cilium 1.14 и новее (минимум 4.19.57; для 1.18 нужно 5.10)
  - en: Kernel {host.kernel} is older than 5.10, which Cilium 1.18 requires (Cilium versions up to 1.17 require 5.4)
    ru: >-
      Версия ядра {host.kernel} ниже 5.10, необходимой для Cilium 1.18 (для Cilium до 1.17 включительно достаточно 5.4)
  - en: Cilium is not in use
    ru: Cilium не используется
  - en: Kernel {host.kernel}
    ru: Ядро {host.kernel}
  - en: Not enough data to check the kernel version for Cilium
    ru: Недостаточно данных, чтобы проверить версию ядра для Cilium
  - en: Flannel network CIDR
    ru: CIDR сети Flannel
  - en: Flannel uses {cni.flannel-network}, but --cluster-cidr is {controller-manager.flag-cluster-cidr}
    ru: Flannel использует {cni.flannel-network}, а --cluster-cidr равен {controller-manager.flag-cluster-cidr}
  - en: Flannel network and --cluster-cidr are both {cni.flannel-network}
    ru: 'Сеть Flannel и --cluster-cidr совпадают: {cni.flannel-network}'
  - en: CNI plugin is not Flannel, or this is not a control plane node
    ru: 'Flannel не используется, или это не узел control plane'
  - en: Overlay MTU
    ru: MTU оверлейной сети
  - en: Packets from tunnel {subject} exceed the underlying interface MTU by {cni.overlay-excess} bytes
    ru: 'Пакеты туннеля {subject} превышают MTU интерфейса узла на {cni.overlay-excess} байт'
  - en: Packets from tunnel {cni.overlay-fits} fit within the underlying interface MTU
    ru: 'Пакеты туннеля {cni.overlay-fits} не превышают MTU интерфейса узла'
  - en: No Flannel or Calico tunnel found
    ru: Туннель Flannel или Calico не найден
  - en: Whether the bridge address matches the CNI config
    ru: Совпадает ли адрес моста с заданным в конфигурации CNI
  - en: CNI state on the node
    ru: Состояние CNI на узле
  - en: Calico CNI token
    ru: Токен Calico CNI
  - en: 'The API server rejects the Calico CNI token: pods cannot get IP addresses'
    ru: 'API-сервер отклоняет токен Calico CNI: поды не получают IP-адреса'
  - en: No Calico CNI token errors found
    ru: Ошибок токена Calico CNI не найдено
  - en: Calico is not in use
    ru: Calico не используется
  - en: No data on the Calico CNI token
    ru: Нет данных о токене Calico CNI
  - en: Calico CNI token age
    ru: Возраст токена Calico CNI
  - en: the pod network is ready, and no network errors are logged
    ru: сеть подов готова, и в логе нет ошибок сети
  - en: Another Calico node is already using this IP address
    ru: Этот IP-адрес уже занят другим узлом Calico
  - en: Calico autodetected an IP address that other nodes cannot reach
    ru: Calico выбрал IP-адрес, недоступный другим узлам
  - en: BGP sessions are not established
    ru: BGP-сессии не установлены
  - en: Two nodes picked the same bridge IP address
    ru: Два узла выбрали одинаковый IP-адрес моста
  - en: Calico IP autodetection failed
    ru: Calico не смог автоматически определить IP-адрес
  - en: Calico IPPool is not within the cluster pod CIDR
    ru: IPPool Calico не входит в CIDR подов кластера
  - en: Felix is not connected to Typha
    ru: Felix не подключён к Typha
  - en: Cilium cannot reach the API server at its Service IP
    ru: Cilium не может подключиться к API-серверу по IP-адресу Service
  - en: Cilium cannot reach the API server
    ru: Cilium не может подключиться к API-серверу
  - en: Flannel cannot find its interface
    ru: Flannel не находит свой интерфейс
  - en: Runtime status reports no CNI config
    ru: 'Статус runtime: конфигурация CNI не найдена'
  - en: A CNI agent cannot reach the API server
    ru: Агент CNI не может подключиться к API-серверу
  - en: Runtime looks for the bridge plugin outside /opt/cni/bin and cannot find it
    ru: Runtime ищет плагин bridge вне /opt/cni/bin и не находит его
  - en: CNI config failed validation
    ru: Конфигурация CNI не прошла проверку
  - en: Runtime looks for the loopback plugin outside /opt/cni/bin and cannot find it
    ru: Runtime ищет плагин loopback вне /opt/cni/bin и не находит его
  - en: Runtime looks for the main network plugin outside /opt/cni/bin and cannot find it
    ru: Runtime ищет основной сетевой плагин вне /opt/cni/bin и не находит его
  - en: No IP addresses available in the pod network
    ru: В сети подов нет свободных IP-адресов
  - en: Runtime cannot find a CNI config
    ru: Runtime не находит конфигурацию CNI
  - en: Runtime looks for CNI configs in a non-default directory
    ru: Runtime ищет конфигурации CNI в нестандартном каталоге
  - en: calico-node has not run on this node yet
    ru: calico-node ещё не запускался на этом узле
  - en: No valid CNI config found
    ru: Корректная конфигурация CNI не найдена
  - en: CNI config has no cniVersion
    ru: В конфигурации CNI нет cniVersion
  - en: Runtime looks for a CNI plugin outside /opt/cni/bin and cannot find it
    ru: Runtime ищет плагин CNI вне /opt/cni/bin и не находит его
  - en: No pod CIDR is assigned to the node
    ru: Узлу не назначен CIDR подов
  - en: A standard CNI plugin is missing
    ru: Отсутствует стандартный плагин CNI
  - en: API server rejects the Calico CNI token
    ru: API-сервер отклоняет токен Calico CNI
  - en: A CNI plugin is too old for the config
    ru: Плагин CNI слишком старый для этой конфигурации
  - en: A CNI plugin does not support the config version
    ru: Плагин CNI не поддерживает версию конфигурации
  - en: Multus cannot find the config file for a network attachment
    ru: Multus не находит файл конфигурации дополнительной сети
  - en: The pasted text mentions the Calico agent
    ru: Во вставленном тексте упоминается агент Calico
  - en: A CNI agent writes its config to a non-default directory
    ru: Агент CNI записывает конфигурацию в нестандартный каталог
  - en: 'File listing includes the "bridge" CNI plugin'
    ru: В списке файлов есть CNI-плагин bridge
  - en: The output shows which config directory the CNI agent uses
    ru: 'В выводе указан каталог конфигурации, который использует агент CNI'
  - en: A non-default CNI config directory is set
    ru: Задан нестандартный каталог конфигурации CNI
  - en: A CNI config exists in the default directory
    ru: В стандартном каталоге есть конфигурация CNI
  - en: File listing includes CNI configs
    ru: В списке файлов есть конфигурации CNI
  - en: 'File listing includes the "loopback" CNI plugin'
    ru: В списке файлов есть CNI-плагин loopback
  - en: 'The pasted text mentions Vagrant or VirtualBox'
    ru: 'Во вставленном тексте упоминается Vagrant или VirtualBox'
  - en: The pasted text mentions the Tigera operator
    ru: Во вставленном тексте упоминается оператор Tigera
  - en: Pod network (CNI)
    ru: Сеть подов (CNI)
  - en: The runtime reads the CNI config and invokes the plugins.
    ru: Runtime читает конфигурацию CNI и вызывает плагины.
  - en: The CNI agent is a pod started by the kubelet.
    ru: Агент CNI работает в поде, а за запуск подов отвечает kubelet.
  - en: CNI agents are installed through the API and query it for IP addresses.
    ru: Агенты CNI устанавливаются через API и запрашивают у него IP-адреса.
  - en: 'Not a deadlock: CNI needs the API server, but the API server does not need CNI'
    ru: 'Взаимной блокировки нет: CNI зависит от API-сервера, но не наоборот'
  - en: >-
      This is not a deadlock. The API server, etcd, the scheduler, and the controller manager are static pods: the
      kubelet starts them from manifests on the host network (hostNetwork: true). They do not need CNI, and 'cni plugin
      not initialized' does not block them. The reverse dependency is real: while the API is down, the network add-on
      (such as the Calico operator) cannot be installed. Both messages are symptoms. Instead of troubleshooting CNI,
      find what stops or restarts the API server and etcd.
    ru: >-
      Это не взаимная блокировка. API-сервер, etcd, планировщик и controller manager — статические поды: kubelet
      запускает их из манифестов в сети хоста (hostNetwork: true). CNI им не нужен, и 'cni plugin not initialized' не
      мешает их запуску. Обратная зависимость есть: пока API недоступен, сетевой плагин (например, оператор Calico)
      установить нельзя. Оба сообщения — симптомы. Вместо отладки CNI выясните, что останавливает или перезапускает
      API-сервер и etcd.
  - en: 'Not a dependency: the API server uses the host network and does not need CNI'
    ru: 'Зависимости нет: API-сервер работает в сети хоста, CNI ему не нужен'
  - en: 'Deadlock: the API server needs the pod network, which is installed through the API'
    ru: 'Взаимная блокировка: API-серверу нужна сеть подов, а она устанавливается через API'
  - en: >-
      Unlike in a standard kubeadm cluster, this is a real circular dependency: the API server manifest on {node} lacks
      hostNetwork: true. The API server therefore needs CNI like any other pod, and the CNI add-on needs the API first.
    ru: >-
      В отличие от стандартного кластера kubeadm, здесь есть циклическая зависимость: в манифесте API-сервера на {node}
      нет hostNetwork: true. Поэтому API-серверу, как любому поду, нужен CNI, а плагину CNI сначала нужен API.
  - en: 'Real dependency: the API server is not on the host network. Restore hostNetwork to break the cycle'
    ru: 'Зависимость есть: API-сервер работает не в сети хоста. Верните hostNetwork, чтобы разорвать цикл'
  - en: >-
      Restore hostNetwork: true under spec in {path.manifests}/kube-apiserver.yaml and the other control plane
      manifests; the kubelet restarts the pods automatically.
    ru: >-
      Верните hostNetwork: true в spec файла {path.manifests}/kube-apiserver.yaml и остальных манифестов control plane;
      kubelet перезапустит поды автоматически.
  - en: 'Not a deadlock: the pod network depends on the Tigera operator, but not vice versa'
    ru: 'Взаимной блокировки нет: сеть подов зависит от оператора Tigera, но не наоборот'
  - en: >-
      This is not a deadlock. The Tigera operator and calico-node use the host network and tolerate NotReady nodes, so
      neither needs the pod network. Other pods (CoreDNS, calico-kube-controllers) are expected to wait. Find out why
      the operator or calico-node does not start: check its image, permissions, and log.
    ru: >-
      Это не взаимная блокировка. Оператор Tigera и calico-node работают в сети хоста и запускаются на узлах NotReady, поэтому сеть подов им не нужна.
      Остальные поды (CoreDNS, calico-kube-controllers) ждут сеть, и это нормально. Выясните, почему не запускается оператор или calico-node:
      проверьте образ, права и лог.
  - en: 'Not a dependency: the operator that installs the pod network uses the host network'
    ru: 'Зависимости нет: оператор, который разворачивает сеть подов, работает в сети хоста'
  - en: whether the cluster, node, and CNI plugin CIDRs match and have free IP addresses
    ru: согласованы ли CIDR кластера, узлов и плагина CNI и есть ли в них свободные IP-адреса
  - en: >-
      whether autodetection took a BGP peer address from the wrong interface, or a firewall causes timeouts on port 179
    ru: верный ли интерфейс выбран при автоопределении адреса BGP-пира и не блокирует ли файрвол порт 179
  - en: which Calico component is not ready, and whether the IP pools and encapsulation suit the node network
    ru: какой компонент Calico не готов и подходят ли пулы IP и инкапсуляция к сети узлов
  - en: the Cilium status and configuration, and the kernel settings it depends on
    ru: состояние и конфигурацию Cilium, а также нужные ему параметры ядра
  - en: which interface Flannel uses, and whether checksum offload is on
    ru: какой интерфейс использует Flannel и включён ли checksum offload
  - en: Pod IP addresses cannot be allocated
    ru: Не удаётся выделить IP-адреса подам
  - en: A BGP session is down
    ru: BGP-сессия не работает
  - en: The pasted text is about Flannel
    ru: Вставленный текст относится к Flannel
  - en: The pasted text is about Cilium
    ru: Вставленный текст относится к Cilium
  - en: The pasted text is about Calico
    ru: Вставленный текст относится к Calico
  - en: 'CNI config {cni.winner} on {node} has an unusable setting: {cni.unusable-setting}'
    ru: 'В конфигурации CNI {cni.winner} на {node} недопустимая настройка: {cni.unusable-setting}'
  - en: 'CNI config {cni.winner} on {node} has an unusable setting'
    ru: 'В конфигурации CNI {cni.winner} на {node} недопустимая настройка'
  - en: 'CNI configuration has a setting that its plugin cannot apply'
    ru: 'В конфигурации CNI есть настройка, которую плагин не может применить'
  - en: 'The runtime loads the file, so the node stays Ready. A plugin reads its settings only when a pod is created.'
    ru: 'Среда выполнения загружает файл, поэтому узел остается Ready. Плагин читает свои настройки только при создании пода.'
  - en: 'New pods on the node get no working network.'
    ru: 'Новые поды на узле остаются без работающей сети.'
  - en: 'A type, number, address or route in the active CNI configuration is not valid for its plugin.'
    ru: 'Тип, число, адрес или маршрут в активной конфигурации CNI недопустимы для плагина.'
  - en: 'The CNI plugin configures IPv6, but IPv6 is disabled on the node'
    ru: 'Плагин CNI настраивает IPv6, но IPv6 на узле отключен'
  - en: 'Enable IPv6, or remove the IPv6 range from the CNI configuration.'
    ru: 'Включите IPv6 или удалите диапазон IPv6 из конфигурации CNI.'
  - en: 'The {object} kernel module is not available'
    ru: 'Модуль ядра {object} недоступен'
  - en: 'Install the modules for the running kernel. If the kernel was updated, reboot.'
    ru: 'Установите модули для работающего ядра. Если ядро обновлялось, перезагрузите узел.'
  - en: 'The bridge {object} has reached its limit of 1023 ports'
    ru: 'Мост {object} достиг предела в 1023 порта'
  - en: 'Remove leaked veth interfaces, or run fewer pods on the node.'
    ru: 'Удалите оставшиеся интерфейсы veth или уменьшите число подов на узле.'
  - en: 'The master interface {object} does not exist on the node'
    ru: 'Родительского интерфейса {object} нет на узле'
  - en: 'Correct master in the network definition.'
    ru: 'Исправьте master в описании сети.'
  - en: 'whether the CNI configuration fits the interfaces, routes and kernel of the node'
    ru: 'соответствует ли конфигурация CNI интерфейсам, маршрутам и ядру узла'
  - en: 'A CNI plugin could not configure an interface'
    ru: 'Плагину CNI не удалось настроить интерфейс'
  - en: 'The Calico Installation resource is invalid'
    ru: 'Ресурс Installation для Calico некорректен'
  - en: 'The Tigera operator rejects the Installation resource'
    ru: 'Оператор Tigera отклоняет ресурс Installation'
  - en: 'The API server checks only the schema. The operator also checks that the settings are compatible, and applies none of them until they are.'
    ru: 'API-сервер проверяет только схему. Оператор проверяет еще и совместимость настроек и не применяет их, пока есть ошибка.'
  - en: 'Calico is not installed, or keeps its previous configuration.'
    ru: 'Calico не устанавливается или сохраняет прежнюю конфигурацию.'
  - en: 'The operator log or TigeraStatus shows a validation error.'
    ru: 'Лог оператора или TigeraStatus содержит ошибку валидации.'
  - en: 'Read the message of the Degraded condition.'
    ru: 'Прочитайте сообщение условия Degraded.'
  - en: 'Correct the rejected field in the Installation resource or its Helm values.'
    ru: 'Исправьте отклоненное поле в ресурсе Installation или в его значениях Helm.'
  - en: 'Certificate verification fails between Typha and calico-node'
    ru: 'Ошибка проверки сертификата между Typha и calico-node'
  - en: 'Typha and calico-node cannot connect because a certificate is rejected'
    ru: 'Typha и calico-node не могут соединиться: сертификат отклонен'
  - en: 'Each side verifies the CA, validity period, and name of the other certificate. A pod that started before a CA change can still use the old files.'
    ru: 'Каждая сторона проверяет CA, срок действия и имя в сертификате другой. Под, запущенный до смены CA, может использовать старые файлы.'
  - en: 'calico-node is not Ready and receives no route or policy updates.'
    ru: 'calico-node не готов и не получает обновлений маршрутов и политик.'
  - en: 'Typha or its client logs a certificate error for their connection.'
    ru: 'Typha или его клиент сообщает об ошибке сертификата при соединении.'
  - en: 'Compare the issuers and validity periods, and check the node clocks.'
    ru: 'Сравните издателей и сроки действия и проверьте часы узлов.'
  - en: 'Replace any invalid certificate, then restart Typha and calico-node.'
    ru: 'Замените недействительный сертификат, затем перезапустите Typha и calico-node.'
  - en: 'Calico IP pools are exhausted'
    ru: 'Пулы IP-адресов Calico исчерпаны'
  - en: 'Calico has no free IP address for {node} in its IP pools'
    ru: 'В пулах Calico нет свободного IP-адреса для {node}'
  - en: 'Calico assigns blocks of a pool to nodes. The pool is too small, or deleted pods and nodes still hold addresses. With strict affinity, a node cannot borrow from the blocks of other nodes.'
    ru: 'Calico выдает узлам блоки из пула. Пул слишком мал, либо адреса заняты удаленными подами и узлами. При strict affinity узел не может брать адреса из блоков других узлов.'
  - en: 'New pods are stuck in ContainerCreating.'
    ru: 'Новые поды зависают в ContainerCreating.'
  - en: 'Calico IPAM reports that no address or block is free.'
    ru: 'Calico IPAM сообщает, что свободных адресов или блоков нет.'
  - en: 'Check block usage and look for leaked addresses.'
    ru: 'Проверьте заполнение блоков и наличие утечек адресов.'
  - en: 'Release leaked addresses, or add an IP pool within the cluster pod CIDR.'
    ru: 'Освободите утекшие адреса или добавьте пул внутри CIDR подов кластера.'
  - en: 'No Calico IP pool applies to the node'
    ru: 'Ни один пул Calico не подходит для узла'
  - en: 'Calico has no enabled IP pool that pods on {node} can use'
    ru: 'В Calico нет включенного пула, доступного подам на {node}'
  - en: 'Each IP family in the CNI configuration needs a pool that is enabled, selects the node, and allows workloads.'
    ru: 'Для каждого семейства IP в конфигурации CNI нужен включенный пул, который выбирает узел и разрешен для рабочих нагрузок.'
  - en: 'Calico IPAM reports that no pool matches.'
    ru: 'Calico IPAM сообщает, что подходящего пула нет.'
  - en: 'Check disabled, allowedUses, and the selectors of each pool.'
    ru: 'Проверьте disabled, allowedUses и селекторы каждого пула.'
  - en: 'Create or enable an IP pool, or label the node to match one.'
    ru: 'Создайте или включите пул либо добавьте узлу подходящую метку.'
  - en: 'The Tigera operator cannot take over the existing manifest-based Calico installation'
    ru: 'Оператор Tigera не может принять управление Calico, установленным из манифеста'
  - en: 'Revert the customization that the error names, or keep using the manifest.'
    ru: 'Отмените изменение, указанное в ошибке, или продолжайте использовать манифест.'
  - en: 'The Installation resource lists an IP pool that the operator does not manage'
    ru: 'В ресурсе Installation указан пул, которым оператор не управляет'
  - en: 'Make the entry in the Installation resource match the existing pool.'
    ru: 'Приведите запись в ресурсе Installation в соответствие с существующим пулом.'
  - en: 'The Calico install-cni container cannot write to the CNI binary directory'
    ru: 'Контейнер install-cni в Calico не может писать в каталог плагинов CNI'
  - en: 'Check for a read-only mount, a wrong owner, or SELinux denials.'
    ru: 'Проверьте режим монтирования, владельца и отказы SELinux.'
  - en: 'The API server rejects the service account token of the calico-node pod'
    ru: 'API-сервер отклоняет токен сервисного аккаунта пода calico-node'
  - en: 'Check the clocks of the control plane nodes, then delete the pod to get a new token.'
    ru: 'Проверьте часы узлов control plane, затем удалите под, чтобы получить новый токен.'
  - en: 'An environment variable of calico-node has an invalid value'
    ru: 'Переменная окружения calico-node имеет недопустимое значение'
  - en: 'Correct the value that the error names in the calico-node DaemonSet.'
    ru: 'Исправьте в DaemonSet calico-node значение, указанное в ошибке.'
  - en: 'The requested Calico IP pool {object} is missing or disabled'
    ru: 'Запрошенный пул Calico {object} отсутствует или отключен'
  - en: 'Enable the pool, or correct the CNI configuration or the pod or namespace annotation that requests it.'
    ru: 'Включите пул либо исправьте конфигурацию CNI или аннотацию пода или пространства имен, где он указан.'
  - en: 'The node has reached its limit of Calico IPAM blocks'
    ru: 'Узел достиг лимита блоков Calico IPAM'
  - en: 'Release leaked addresses, or raise maxBlocksPerHost.'
    ru: 'Освободите утекшие адреса или увеличьте maxBlocksPerHost.'
  - en: 'The Calico datastore is locked'
    ru: 'Хранилище данных Calico заблокировано'
  - en: 'Finish the migration or IPAM cleanup, then unlock the datastore.'
    ru: 'Завершите миграцию или очистку IPAM, затем разблокируйте хранилище данных.'
  - en: 'The Calico node address {object} is not assigned to any interface'
    ru: 'Адрес узла Calico {object} не назначен ни одному интерфейсу'
  - en: 'Restore the address, or correct IP autodetection and restart calico-node.'
    ru: 'Верните адрес либо исправьте автоопределение IP и перезапустите calico-node.'
  - en: 'BGP peers disagree on an AS number'
    ru: 'У BGP-пиров не совпадает номер AS'
  - en: 'Make asNumber in BGPPeer and BGPConfiguration match the configuration of the peer.'
    ru: 'Согласуйте asNumber в BGPPeer и BGPConfiguration с настройками пира.'
  - en: 'The Flannel host-gw backend has no direct layer 2 path between the nodes'
    ru: 'У бэкенда host-gw во Flannel нет прямой связи L2 между узлами'
  - en: 'Select an interface in a shared subnet with --iface, or use the vxlan backend.'
    ru: 'Выберите через --iface интерфейс в общей подсети или используйте бэкенд vxlan.'
  - en: 'TigeraStatus reports a degraded Calico component'
    ru: 'TigeraStatus сообщает о деградации компонента Calico'
  - en: 'calico-node finds no ready Typha instance'
    ru: 'calico-node не находит готового экземпляра Typha'
  - en: 'Felix cannot configure its tunnel interface'
    ru: 'Felix не может настроить туннельный интерфейс'
  - en: 'whether the Installation resource exists, and what the operator rejects or waits for'
    ru: 'существует ли ресурс Installation и что оператор отклоняет или ожидает'
  - en: 'The Tigera operator has not finished installing Calico'
    ru: 'Оператор Tigera не завершил установку Calico'
  - en: 'The Installation resource is missing, so the Tigera operator does not install Calico'
    ru: 'Ресурс Installation отсутствует, поэтому оператор Tigera не устанавливает Calico'
  - en: 'Set the pod CIDR in custom-resources.yaml of your Calico release, and create its resources.'
    ru: 'Укажите CIDR подов в custom-resources.yaml вашего выпуска Calico и создайте его ресурсы.'
  - en: 'whether Typha is scheduled, has an IP address, and is ready'
    ru: 'назначен ли Typha на узел, есть ли у него IP-адрес и готов ли он'
  - en: 'why an init container, Felix, or BIRD does not start'
    ru: 'почему не запускается init-контейнер, Felix или BIRD'
  - en: 'A process in calico-node is not ready'
    ru: 'Процесс в calico-node не готов'
  - en: 'whether another interface uses the same VNI and port, or a kernel module is missing'
    ru: 'не использует ли другой интерфейс те же VNI и порт и есть ли модуль ядра'
  - en: 'The vxlan kernel module is not available'
    ru: 'Модуль ядра vxlan недоступен'
  - en: 'Cilium uses direct node routes, but {object} is behind a gateway'
    ru: 'Cilium использует прямые маршруты к узлам, но {object} находится за шлюзом'
  - en: 'Use tunnel routing, or disable autoDirectNodeRoutes and route the pod CIDRs in the network.'
    ru: 'Используйте туннельный режим либо отключите autoDirectNodeRoutes и настройте маршруты к CIDR подов в сети.'
  - en: 'Cilium cannot select an interface for direct routing'
    ru: 'Cilium не может выбрать интерфейс для прямой маршрутизации'
  - en: 'Make sure that devices includes the interface with the node IP address, or set direct-routing-device.'
    ru: 'Убедитесь, что devices включает интерфейс с IP-адресом узла, или задайте direct-routing-device.'
  - en: 'Felix and BIRD get routes and policies through Typha.'
    ru: 'Felix и BIRD получают маршруты и политики через Typha.'
  - en: 'Find out why the Typha pods are not ready.'
    ru: 'Выясните, почему поды Typha не готовы.'
  - en: 'Felix cannot program the data plane'
    ru: 'Felix не может настроить плоскость данных'
  - en: 'Pod traffic depends on the tunnel interface and IP sets that Felix maintains.'
    ru: 'Трафик подов зависит от туннельного интерфейса и наборов ipset, которые настраивает Felix.'
  - en: 'Check the kernel modules, and look for a conflicting tunnel interface.'
    ru: 'Проверьте модули ядра и наличие конфликтующего туннельного интерфейса.'
  - en: 'If ipset is incompatible with the kernel, upgrade Calico.'
    ru: 'Если ipset несовместим с ядром, обновите Calico.'
  - en: 'Routes are not updated, so new pods may be unreachable.'
    ru: 'Маршруты не обновляются, поэтому новые поды могут быть недоступны.'
  - en: 'The BIRD or confd process is stopped or suspended.'
    ru: 'Процесс BIRD или confd остановлен или приостановлен.'
  - en: 'Traffic between pods on different nodes fails.'
    ru: 'Трафик между подами на разных узлах не проходит.'
  - en: 'Calico has no BGP peers and no routes to other nodes.'
    ru: 'У Calico нет BGP-пиров и маршрутов к другим узлам.'
  - en: 'New pods on affected nodes get no network and cannot start.'
    ru: 'Новые поды на затронутых узлах не получают сеть и не запускаются.'
  - en: 'The CA in calico-kubeconfig does not validate the API server.'
    ru: 'CA из calico-kubeconfig не подтверждает подлинность API-сервера.'
  - en: 'The Calico datastoreReady setting is false.'
    ru: 'Параметр Calico datastoreReady равен false.'
  - en: 'The operator has no Installation named default, and no calico-node pod is Ready.'
    ru: 'У оператора нет Installation с именем default, и ни один под calico-node не готов.'
  - en: 'Test packets are lost between nodes, and ipipMode is Always.'
    ru: 'Тестовые пакеты теряются между узлами, а ipipMode равен Always.'
  - en: 'Pods on the node may fail to start or to reach other nodes.'
    ru: 'Поды на узле могут не запускаться или не иметь связи с другими узлами.'
  - en: 'The calico-node DaemonSet excludes the node, and Felix is not running on it.'
    ru: 'DaemonSet calico-node исключает узел, и Felix на нем не запущен.'
  - en: 'Pod connections that use the affected path fail.'
    ru: 'Соединения подов по затронутому пути не работают.'
  - en: 'An address block belongs to no IP pool, and test packets have no route.'
    ru: 'Блок адресов не входит ни в один IP-пул, а для тестовых пакетов нет маршрута.'
  - en: 'The pool uses IP-in-IP, but BIRD is not running and routes to other nodes are missing.'
    ru: 'Пул использует IP-in-IP, но BIRD не запущен и маршрутов к другим узлам нет.'
  - en: 'The Felix process is stopped or suspended.'
    ru: 'Процесс Felix остановлен или приостановлен.'
  - en: 'The firewall blocks TCP 179, and a BGP peer cannot reach the node.'
    ru: 'Межсетевой экран блокирует TCP 179, и узел недоступен для BGP-пира.'
  - en: 'Nodes report different Flannel backends, and a route or tunnel is missing.'
    ru: 'На узлах разные бэкенды Flannel, а маршрут или туннель отсутствует.'
  - en: 'Flannel cannot start, so pod networking on the node may fail.'
    ru: 'Flannel не запускается, поэтому сеть подов на узле может не работать.'
  - en: 'Flannel has exited and recently logged a configuration error.'
    ru: 'Flannel завершился, а в журнале есть недавняя запись об ошибке конфигурации.'
  - en: 'Flannel has exited and recently logged that it cannot find its interface.'
    ru: 'Flannel завершился, а в журнале есть недавняя запись о том, что интерфейс не найден.'
  - en: 'Flannel has exited and recently logged that it lacks privileges on the node.'
    ru: 'Flannel завершился, а в журнале есть недавняя запись о нехватке привилегий на узле.'
  - en: 'Flannel has exited and recently logged that API access was denied.'
    ru: 'Flannel завершился, а в журнале есть недавняя запись об отказе в доступе к API.'
  - en: 'The node has no Flannel pod, and subnet.env, a route, or the tunnel is missing.'
    ru: 'На узле нет пода Flannel, и отсутствует subnet.env, маршрут или туннель.'
  - en: 'Test packets are lost between nodes, and the Flannel public IP is not the node''s address.'
    ru: 'Тестовые пакеты теряются между узлами, а публичный IP Flannel не является адресом узла.'
  - en: 'The subnet.env check fails although Flannel has started.'
    ru: 'Проверка subnet.env не проходит, хотя Flannel запущен.'
  - en: 'Pods are unreachable on their host ports.'
    ru: 'Поды недоступны через свои hostPort.'
  - en: 'The NAT rules for a pod''s hostPort are missing.'
    ru: 'Правила NAT для hostPort пода отсутствуют.'
  - en: 'Calico is configured to use Typha, which has no replicas.'
    ru: 'Calico настроен на Typha, у которого нет реплик.'
  - en: 'Typha has replicas, but its Service is missing or unusable.'
    ru: 'У Typha есть реплики, но его Service отсутствует или неработоспособен.'
  - en: 'The interface given to ethtool does not exist'
    ru: 'Интерфейс, указанный для ethtool, не существует'
  - en: 'calico-node is configured with an API server endpoint that does not respond: {object}'
    ru: 'В calico-node настроен адрес API-сервера, который не отвечает: {object}'
  - en: 'Correct KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT, or restore that endpoint.'
    ru: 'Исправьте KUBERNETES_SERVICE_HOST и KUBERNETES_SERVICE_PORT или восстановите работу этого адреса.'
  - en: 'The Calico CNI plugin uses a wrong API server address'
    ru: 'Плагин Calico CNI использует неверный адрес API-сервера'
  - en: 'calico-kubeconfig on {node} points to {calico.server}, which does not respond'
    ru: 'calico-kubeconfig на {node} указывает на {calico.server}, который не отвечает'
  - en: 'calico-kubeconfig keeps its server address until calico-node rewrites it.'
    ru: 'calico-kubeconfig хранит адрес сервера, пока calico-node не перезапишет файл.'
  - en: 'The server in calico-kubeconfig is unreachable, and most nodes use a different one.'
    ru: 'Сервер из calico-kubeconfig недоступен, а большинство узлов используют другой.'
  - en: 'Set vxlanMode to Always and ipipMode to Never in the IPPool. With the operator, set encapsulation to VXLAN in the Installation.'
    ru: 'Задайте в IPPool vxlanMode: Always и ipipMode: Never. При установке оператором задайте encapsulation: VXLAN в Installation.'
  - en: 'No pod network add-on is installed, so {node} has no CNI configuration in {path.cni-config}'
    ru: 'Сетевое дополнение не установлено, поэтому на {node} нет конфигурации CNI в {path.cni-config}'
  - en: 'Install the pod network add-on of your choice'
    ru: 'Установить выбранное вами сетевое дополнение'
  - en: 'The add-on starts on all nodes, usually with full privileges. Its pod range must match the pod subnet of the cluster.'
    ru: 'Дополнение запустится на всех узлах, обычно с полными привилегиями. Его диапазон адресов должен совпадать с подсетью подов кластера.'
  - en: 'Which file on this computer has the manifest of your pod network, such as Calico or Flannel?'
    ru: 'В каком файле на этом компьютере находится манифест вашей сети подов, например Calico или Flannel?'
  - en: 'a DNS pod is ready on the pod network'
    ru: 'под DNS готов и работает в сети подов'
  - en: 'Check that {path.cni-config} has no configuration. A rollback moves what the add-on writes there into the backups.'
    ru: 'Проверить, что в {path.cni-config} нет конфигурации. При откате то, что запишет туда дополнение, переносится в резервные копии.'
  - en: 'New pods on {node} may get no network.'
    ru: 'Новые поды на {node} могут остаться без сети.'
  - en: 'The pods on the node restart with new addresses, and the bridge gets the correct one.'
    ru: 'Поды на узле перезапустятся с новыми адресами, а мост получит правильный адрес.'
  - en: 'The bridge {subject} on {node} has an address outside the subnet of its CNI configuration'
    ru: 'Адрес моста {subject} на {node} не входит в подсеть из его конфигурации CNI'
  - en: The agent tests the kernel at startup and exits at the first test that fails. A kernel that is new enough also fails if it was built without the feature, or if the agent is not allowed to load eBPF programs.
    ru: При запуске агент проверяет ядро и завершается на первой неудачной проверке. Достаточно новое ядро тоже не проходит ее, если собрано без этой функции или агенту запрещено загружать программы eBPF.
  - en: 'Cilium''s kernel check fails: the kernel lacks an eBPF feature, or hardening or a bug blocks the check'
    ru: 'Проверка ядра в Cilium не проходит: в ядре нет функции eBPF либо проверке мешает усиление защиты или ошибка'
  - en: Compare the kernel version and build options with those that the error names.
    ru: Сравните версию ядра и параметры его сборки с указанными в ошибке.
  - en: If they match, check whether the node is itself a container that restricts eBPF.
    ru: Если они подходят, проверьте, не является ли сам узел контейнером, который ограничивает eBPF.
  - en: Otherwise, install a kernel that your Cilium version supports.
    ru: Иначе установите ядро, которое поддерживает ваша версия Cilium.
  - en: A new kernel requires a reboot, which stops the pods on the node. Drain the node first.
    ru: Новое ядро требует перезагрузки, которая останавливает поды на узле. Сначала выполните drain узла.
  - en: The agent exits if it is configured for IPv6 and /proc/net/if_inet6 does not exist. The usual reason is ipv6.disable=1 on the kernel command line.
    ru: Агент завершается, если настроен на IPv6, а файла /proc/net/if_inet6 нет. Обычная причина — ipv6.disable=1 в командной строке ядра.
  - en: IPv6 is enabled in Cilium but disabled in the kernel of the node
    ru: IPv6 включен в Cilium, но отключен в ядре узла
  - en: Find where IPv6 is disabled.
    ru: Найдите, где отключен IPv6.
  - en: Remove that setting and reboot. If the cluster does not use IPv6, set the Helm value ipv6.enabled to false instead.
    ru: Удалите эту настройку и перезагрузите узел. Если кластер не использует IPv6, вместо этого задайте значение Helm ipv6.enabled равным false.
  - en: A reboot stops the pods on the node. Disabling IPv6 in Cilium breaks IPv6 pod traffic on all nodes.
    ru: Перезагрузка останавливает поды на узле. Отключение IPv6 в Cilium нарушает IPv6-трафик подов на всех узлах.
  - en: Some Cilium and Calico releases open XFRM and netfilter netlink sockets even when IPsec is off. Minimal kernels often omit these modules.
    ru: Некоторые выпуски Cilium и Calico открывают netlink-сокеты XFRM и netfilter, даже когда IPsec выключен. В минимальных ядрах этих модулей часто нет.
  - en: The kernel lacks a netlink family that the network add-on opens, usually XFRM
    ru: В ядре нет семейства netlink, которое открывает сетевой плагин, обычно XFRM
  - en: Check whether the running kernel has the modules.
    ru: Проверьте, есть ли эти модули у работающего ядра.
  - en: Load them. If they do not exist, install the extra modules package for this kernel, or a kernel with CONFIG_XFRM_USER.
    ru: Загрузите их. Если их нет, установите пакет дополнительных модулей для этого ядра или ядро с CONFIG_XFRM_USER.
  - en: The network agent cannot create its WireGuard interface, so it does not start. WireGuard is part of Linux 5.6 and later, if the kernel was built with it.
    ru: Сетевой агент не может создать интерфейс WireGuard и не запускается. WireGuard входит в Linux 5.6 и новее, если ядро собрано с ним.
  - en: WireGuard encryption is enabled, but the kernel has no WireGuard support
    ru: Шифрование WireGuard включено, но ядро не поддерживает WireGuard
  - en: Check whether the running kernel has the module.
    ru: Проверьте, есть ли этот модуль у работающего ядра.
  - en: Load the module. If it does not exist, install it or a kernel that includes it.
    ru: Загрузите модуль. Если его нет, установите его или ядро, в которое он входит.
  - en: Cilium and other eBPF tools use BTF to adapt their programs to the running kernel. Some vendor kernels, such as those for single-board computers, are built without it.
    ru: Cilium и другие инструменты eBPF используют BTF, чтобы приспособить свои программы к работающему ядру. Некоторые ядра производителей, например для одноплатных компьютеров, собраны без него.
  - en: The kernel has no BTF type information, and an eBPF program needs it
    ru: В ядре нет информации о типах BTF, а она нужна программе eBPF
  - en: Check on the node whether the kernel provides BTF.
    ru: Проверьте на узле, предоставляет ли ядро BTF.
  - en: If the file is missing, install a kernel built with CONFIG_DEBUG_INFO_BTF=y.
    ru: Если файла нет, установите ядро, собранное с CONFIG_DEBUG_INFO_BTF=y.
  - en: runc can grant only the capabilities that it has. Talos withholds SYS_MODULE, which the Cilium chart requests by default, and a node that is itself a container can lack others.
    ru: runc может выдать только те capabilities, которые есть у него самого. Talos не дает SYS_MODULE, которую чарт Cilium запрашивает по умолчанию, а у узла, который сам является контейнером, может не быть и других.
  - en: The container requests a capability that the runtime is not allowed to grant
    ru: Контейнер запрашивает capability, которую среда выполнения не может выдать
  - en: List what the containers of the pod request.
    ru: Посмотрите, что запрашивают контейнеры пода.
  - en: Remove the unavailable capability. For Cilium on Talos, set securityContext.capabilities.ciliumAgent and cleanCiliumState to lists without SYS_MODULE.
    ru: Уберите недоступную capability. Для Cilium на Talos задайте в securityContext.capabilities.ciliumAgent и cleanCiliumState списки без SYS_MODULE.
  - en: The pods are recreated. Without SYS_MODULE, they cannot load kernel modules.
    ru: Поды пересоздаются. Без SYS_MODULE они не могут загружать модули ядра.
  - en: The Cilium chart does not include the Gateway API CRDs. cilium-operator looks for them at startup, and does not handle Gateways if a required CRD or version is missing.
    ru: Чарт Cilium не содержит CRD Gateway API. cilium-operator ищет их при запуске и не обрабатывает Gateway, если нужного CRD или его версии нет.
  - en: Gateway API is enabled in Cilium, but the CRDs that it requires are not installed
    ru: В Cilium включен Gateway API, но нужные ему CRD не установлены
  - en: Compare the installed CRDs with those that the error names.
    ru: Сравните установленные CRD с указанными в ошибке.
  - en: Apply the Gateway API release that the documentation of your Cilium version names, then restart the operator.
    ru: Примените выпуск Gateway API, указанный в документации вашей версии Cilium, затем перезапустите оператор.
  - en: Other Gateway controllers share these CRDs. Do not delete a CRD, because that deletes its objects.
    ru: 'Эти CRD используют и другие контроллеры Gateway. Не удаляйте CRD: вместе с ним удаляются его объекты.'
  - en: Older releases accepted strict, partial and disabled. The chart rejects these values before it changes anything in the cluster.
    ru: Старые выпуски принимали strict, partial и disabled. Чарт отклоняет эти значения до того, как что-либо изменит в кластере.
  - en: The Cilium chart accepts only true or false for kubeProxyReplacement
    ru: Чарт Cilium принимает для kubeProxyReplacement только true или false
  - en: Show the Helm values of the installed release, and check the values that you pass.
    ru: Выведите значения Helm установленного релиза и проверьте значения, которые передаете.
  - en: Replace strict with true, and disabled with false. For partial, follow the upgrade notes of your version.
    ru: Замените strict на true, а disabled на false. Для partial следуйте примечаниям по обновлению вашей версии.
  - en: With false, Services stop working unless kube-proxy runs.
    ru: При false сервисы перестают работать, если не запущен kube-proxy.
  - en: The chart refuses to render while a removed value is set. helm upgrade --reuse-values carries such values over from the previous release.
    ru: Чарт не рендерится, пока задано удаленное значение. helm upgrade --reuse-values переносит такие значения из предыдущего релиза.
  - en: The Helm value {object} was removed from the Cilium chart
    ru: Значение Helm {object} удалено из чарта Cilium
  - en: Replace the value as the upgrade notes describe; for example, tunnel became routingMode and tunnelProtocol. Then upgrade with a values file, without --reuse-values.
    ru: Замените значение, как описано в примечаниях по обновлению; например, вместо tunnel теперь routingMode и tunnelProtocol. Затем обновите релиз с файлом значений, без --reuse-values.
  - en: Values that the file omits return to their defaults. A different routing mode interrupts pod traffic.
    ru: Значения, которых нет в файле, сбрасываются к умолчаниям. Смена режима маршрутизации прерывает трафик подов.
  - en: The agent limits how many endpoints it creates at a time. After a burst of new pods, the error clears by itself. If it persists, the agent lacks CPU or cannot load its datapath.
    ru: Агент ограничивает число одновременно создаваемых эндпоинтов. После всплеска новых подов ошибка проходит сама. Если она остается, агенту не хватает CPU или он не может загрузить datapath.
  - en: The Cilium agent rejects new pods because it cannot create endpoints fast enough
    ru: Агент Cilium отклоняет новые поды, потому что не успевает создавать эндпоинты
  - en: Look for an earlier error in the log of the agent on that node.
    ru: Поищите более раннюю ошибку в логе агента на этом узле.
  - en: If there is none, start fewer pods at a time, give the agent more CPU, or raise the endpoint-create limit in api-rate-limit.
    ru: Если ее нет, запускайте меньше подов одновременно, дайте агенту больше CPU или поднимите лимит endpoint-create в api-rate-limit.
  - en: The Cilium agents restart, which briefly interrupts connections that pass through their proxies.
    ru: Агенты Cilium перезапускаются, и соединения через их прокси ненадолго прерываются.
  - en: The map has an entry for each allowed identity and port, 16,384 at most by default. Broad selectors in a cluster with many identities fill it, and traffic whose entry does not fit can be dropped.
    ru: В карте есть запись для каждой разрешенной идентичности и порта, по умолчанию не более 16 384. Широкие селекторы в кластере с множеством идентичностей заполняют ее, и трафик, запись для которого не поместилась, может отбрасываться.
  - en: The Cilium BPF policy map of a pod is full
    ru: BPF-карта политик Cilium для пода заполнена
  - en: Count the identities.
    ru: Подсчитайте идентичности.
  - en: Narrow the policies that select the pod, or increase the Helm value bpf.policyMapMax and restart the agents.
    ru: Сузьте политики, выбирающие под, или увеличьте значение Helm bpf.policyMapMax и перезапустите агенты.
  - en: A narrower policy can block traffic. Larger maps use more memory, and resizing them can interrupt connections.
    ru: Более узкая политика может заблокировать трафик. Большие карты занимают больше памяти, а изменение их размера может прервать соединения.
  - en: Each distinct set of pod labels takes one of about 65,000 identities. Labels that are unique to each pod or job use them up, and pods that need a new identity cannot start.
    ru: Каждый уникальный набор меток пода занимает одну из примерно 65 000 идентичностей. Метки, уникальные для каждого пода или задания, исчерпывают их, и поды, которым нужна новая идентичность, не запускаются.
  - en: Cilium has run out of security identities
    ru: У Cilium закончились идентичности безопасности
  - en: Find the namespaces with the most identities, and check that cilium-operator, which deletes unused ones, is running.
    ru: Найдите пространства имен с наибольшим числом идентичностей и проверьте, что работает cilium-operator, который удаляет неиспользуемые.
  - en: Exclude the unique labels with the labels option of Cilium.
    ru: Исключите уникальные метки с помощью параметра Cilium labels.
  - en: Pods get new identities when the agents restart. Policies that select an excluded label stop matching.
    ru: После перезапуска агентов поды получают новые идентичности. Политики, выбирающие исключенную метку, перестают срабатывать.
  - en: whether the kernel is too old, hardened or shared with a container host
    ru: не слишком ли старое ядро, не усилена ли его защита и не делит ли его узел с хостом контейнеров
  - en: The chart checks for the API before it renders. A new cluster does not have it yet, and helm template does not ask the cluster.
    ru: Чарт проверяет наличие этого API перед рендерингом. В новом кластере его ещё нет, а helm template не обращается к кластеру.
  - en: The Cilium chart enables a ServiceMonitor, but Helm does not see the Prometheus Operator CRDs
    ru: В чарте Cilium включён ServiceMonitor, но Helm не видит CRD Prometheus Operator
  - en: Check whether the CRD exists.
    ru: Проверьте, существует ли CRD.
  - en: If it is missing, install it first, or turn off the serviceMonitor values. If it exists, set prometheus.serviceMonitor.trustCRDsExist to true.
    ru: Если его нет, сначала установите его или отключите значения serviceMonitor. Если он есть, задайте для prometheus.serviceMonitor.trustCRDsExist значение true.
  - en: Without a ServiceMonitor, Prometheus Operator does not set up scraping for Cilium.
    ru: Без ServiceMonitor Prometheus Operator не настроит сбор метрик Cilium.
  - en: The preflight check validates every policy against the new schema, and stays unready while one fails. After an upgrade, such a policy might not be enforced.
    ru: Предварительная проверка сверяет каждую политику с новой схемой и остаётся неготовой, пока хотя бы одна не проходит. После обновления такая политика может не применяться.
  - en: A Cilium network policy is not valid for the version that you are upgrading to
    ru: Сетевая политика Cilium недопустима для версии, на которую вы обновляетесь
  - en: Find the policy and the field in the log of the validator.
    ru: Найдите политику и поле в логе валидатора.
  - en: Correct the policy, and run the check again. Upgrade only after it passes.
    ru: Исправьте политику и повторите проверку. Обновляйтесь только после её успешного завершения.
  - en: The corrected policy applies at once and can block traffic.
    ru: Исправленная политика применяется сразу и может заблокировать трафик.
  - en: Once a policy selects a pod, traffic in that direction needs an allow rule, including DNS queries. A deny rule overrides every allow rule. The drop can be intended.
    ru: Если политика выбирает под, трафику в этом направлении нужно разрешающее правило, в том числе запросам DNS. Запрещающее правило важнее любого разрешающего. Отбрасывание может быть намеренным.
  - en: Cilium drops this traffic because of a network policy
    ru: Cilium отбрасывает этот трафик из-за сетевой политики
  - en: Find the policies that select the source pod or the destination pod.
    ru: Найдите политики, которые выбирают под-источник или под-получатель.
  - en: If the traffic is needed, allow it as egress at the source and as ingress at the destination, wherever a policy already applies.
    ru: Если трафик нужен, разрешите его как исходящий у источника и как входящий у получателя там, где политика уже действует.
  - en: The first policy that selects a pod blocks all its other traffic in that direction.
    ru: Первая политика, выбравшая под, блокирует весь остальной его трафик в этом направлении.
  - en: Certificates that Helm generates are not renewed automatically, and since Cilium 1.17 they last one year by default. Pod traffic is not affected.
    ru: Сертификаты, созданные Helm, не обновляются автоматически, а начиная с Cilium 1.17 по умолчанию действуют один год. На трафик подов это не влияет.
  - en: A Hubble certificate has expired, so Hubble Relay cannot connect to the Cilium agents
    ru: Срок действия сертификата Hubble истёк, поэтому Hubble Relay не может подключиться к агентам Cilium
  - en: Check the expiration date. Do the same for hubble-relay-client-certs.
    ru: Проверьте срок действия. Сделайте то же для hubble-relay-client-certs.
  - en: If Helm generated them, save and delete both Secrets, because some chart versions reuse them. Then run helm upgrade with the installed chart version and the same values.
    ru: 'Если их создал Helm, сохраните и удалите оба Secret: некоторые версии чарта используют их повторно. Затем выполните helm upgrade с установленной версией чарта и теми же значениями.'
  - en: A different chart version or different values restart the Cilium agents.
    ru: Другая версия чарта или другие значения приведут к перезапуску агентов Cilium.
  - en: Each agent serves Hubble on TCP port 4244 of its node. An agent stays ready even if Hubble fails to start, and a host firewall can block the port.
    ru: Каждый агент обслуживает Hubble на TCP-порту 4244 своего узла. Агент остаётся готовым, даже если Hubble не запустился, а порт может блокировать межсетевой экран узла.
  - en: Hubble Relay cannot reach the Cilium agents through the Service hubble-peer
    ru: Hubble Relay не может подключиться к агентам Cilium через Service hubble-peer
  - en: Check the Hubble line in the status of an agent.
    ru: Проверьте строку Hubble в состоянии агента.
  - en: If Hubble is running, allow TCP port 4244 from the pod network and the other nodes.
    ru: Если Hubble работает, разрешите TCP-порт 4244 из сети подов и с других узлов.
  - en: The port serves flow data; do not open it outside the cluster.
    ru: Порт отдаёт данные о потоках; не открывайте его за пределы кластера.
  - en: on the NotReady node, whether a network add-on is installed and has written its configuration
    ru: 'на узле в состоянии NotReady: установлен ли сетевой плагин и записал ли он свою конфигурацию'
  - en: 'Move the lease files that are older than 10 minutes and have no sandbox to the backup directory.'
    ru: 'Перенести в каталог резервных копий файлы аренды старше 10 минут, у которых нет sandbox.'
  - en: 'Repeat it for each source. Without one, the ports are open to everyone'
    ru: 'Повторите для каждого источника. Без него порты будут открыты всем'
  - en: 'New pods use the new configuration; running pods keep theirs. An add-on that wrote the file writes it again when it restarts.'
    ru: 'Новые поды получат новую конфигурацию; у работающих она не изменится. Дополнение, которое создало этот файл, перезапишет его при перезапуске.'
  - en: 'The Flannel pods are recreated.'
    ru: 'Поды Flannel пересоздаются.'
  - en: 'the Flannel pods are ready'
    ru: 'поды Flannel готовы'
