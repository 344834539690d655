language: ru
texts:
  - en: Kubernetes distribution service was stopped
    ru: Служба дистрибутива Kubernetes остановлена
  - en: 'The {unit.kubelet} service on {node} was stopped: its unit is {kubelet.unit-active} and {kubelet.unit-enabled}'
    ru: 'Служба {unit.kubelet} на {node} остановлена; состояние юнита: {kubelet.unit-active}, {kubelet.unit-enabled}'
  - en: >-
      If the service had exited on its own, systemd would have restarted it, so it was stopped by a command. Older versions exit with an error when
      stopped and the unit shows as failed. Existing containers keep running, but they are not monitored, and no new ones start.
    ru: >-
      Если бы служба завершилась сама, systemd перезапустил бы её. Значит, её остановили командой. Старые версии при остановке завершаются с ошибкой и
      получают статус failed. Существующие контейнеры работают, но их состояние не отслеживается, а новые не запускаются.
  - en: 'The node becomes NotReady. Existing containers keep running, but new ones do not start and crashed ones are not restarted.'
    ru: >-
      Узел переходит в NotReady. Существующие контейнеры продолжают работать, но новые не запускаются, а упавшие не перезапускаются.
  - en: The unit is inactive or failed, and the journal shows systemd stopping it.
    ru: Юнит в состоянии inactive или failed, а в журнале видно, что systemd его останавливал.
  - en: Find out why the service was stopped, then start and enable it.
    ru: Выясните, почему службу остановили, затем запустите её и включите автозапуск.
  - en: systemd received a request to stop the service
    ru: systemd получил команду остановить службу
  - en: Loads kernel modules; nothing restarts.
    ru: Загружаются модули ядра; ничего не перезапускается.
  - en: The affected service starts or restarts.
    ru: Затронутый сервис запустится или перезапустится.
  - en: Takes effect when the component reloads its configuration.
    ru: Вступит в силу, когда компонент перечитает конфигурацию.
  - en: etcd member was permanently removed from the cluster
    ru: Участник etcd окончательно удалён из кластера
  - en: The etcd member on {node} was removed from the cluster but still has its old data
    ru: Участник etcd на {node} удалён из кластера, но его старые данные остались
  - en: >-
      Deleting the Node object of a k3s or RKE2 server removes its etcd member, just as etcdctl member remove does. The server cannot rejoin with its
      old data and must join as a new member.
    ru: >-
      При удалении объекта Node сервера k3s или RKE2 удаляется и участник etcd, как при etcdctl member remove. Со старыми данными сервер вернуться не
      может: его нужно добавить как нового участника.
  - en: etcd does not start on this node, and the node cannot rejoin the control plane.
    ru: etcd на этом узле не запускается, и узел не может вернуться в control plane.
  - en: A recent log entry states that the member was removed from the cluster and its data cannot be reused.
    ru: В свежей записи лога сказано, что участник удалён из кластера и его данные больше использовать нельзя.
  - en: On another server, verify that the remaining members have quorum.
    ru: На другом сервере убедитесь, что у оставшихся участников есть кворум.
  - en: >-
      Move the etcd data on this node to a backup directory and rejoin the node. For k3s and RKE2, the "server" key must be set in the config. Never
      do this on the last etcd member.
    ru: >-
      Перенесите данные etcd этого узла в резервный каталог и присоедините узел заново. В конфигурации k3s и RKE2 должен быть задан параметр "server".
      Никогда не делайте этого на последнем участнике etcd.
  - en: iptables is not installed
    ru: iptables не установлен
  - en: The pod network on {node} requires iptables but cannot find it
    ru: Для сети подов на {node} нужен iptables, но он не найден
  - en: >-
      Minimal OS images do not include iptables. The portmap plugin, which implements hostPort, runs iptables on the
      host. Each failed attempt to start a pod may also leak a pod IP address.
    ru: >-
      В минимальных образах ОС нет iptables. Плагин portmap, реализующий hostPort, вызывает iptables на хосте. К тому же
      после каждой неудачной попытки запустить под его IP-адрес может остаться занятым.
  - en: Pods that use hostPort are stuck in ContainerCreating, and retries can exhaust the pod IP addresses.
    ru: Поды с hostPort зависают в ContainerCreating, а повторные попытки могут исчерпать IP-адреса подов.
  - en: A recent log entry reports that the iptables binary was not found.
    ru: В свежей записи лога сказано, что бинарный файл iptables не найден.
  - en: Install iptables on every node.
    ru: Установите iptables на всех узлах.
  - en: Host blocks execution of the bundled k0s binaries
    ru: Хост запрещает запуск встроенных бинарных файлов k0s
  - en: Execution of {seen.program} is denied on {node}
    ru: Запрещён запуск {seen.program} на {node}
  - en: >-
      k0s extracts etcd, the kubelet, and its other binaries into its data directory. Hardened hosts mount /var with noexec or allow only binaries
      installed from packages to run.
    ru: >-
      k0s распаковывает etcd, kubelet и другие бинарные файлы в свой каталог данных. На хостах с усиленной защитой /var
      монтируется с noexec или разрешён запуск только файлов из пакетов.
  - en: >-
      k0s cannot start etcd, the kubelet, or its other components, so the controller is down or the worker is NotReady.
    ru: >-
      k0s не может запустить etcd, kubelet и другие компоненты, поэтому контроллер не работает или рабочий узел в
      NotReady.
  - en: A recent log entry shows that execution of a binary extracted by k0s was denied.
    ru: В свежей записи лога виден отказ в запуске бинарного файла, распакованного k0s.
  - en: Check whether the noexec mount option, fapolicyd, or SELinux blocks execution.
    ru: Проверьте, не мешает ли запуску опция монтирования noexec, fapolicyd или SELinux.
  - en: Remove noexec from the mount and from /etc/fstab, or point the k0s --data-dir to another filesystem.
    ru: >-
      Уберите noexec из опций монтирования и из /etc/fstab или укажите для k0s в --data-dir каталог на другой файловой
      системе.
  - en: k0s certificates have expired
    ru: Сертификаты k0s истекли
  - en: The k0s API server certificate on {node} has expired
    ru: Сертификат API-сервера k0s на {node} истёк
  - en: >-
      A k0s controller issues certificates only on startup, and they are valid for one year. After a year without a
      restart, all clients reject them.
    ru: >-
      Контроллер k0s выпускает сертификаты только при запуске, и действуют они один год. Через год без перезапуска все
      клиенты начинают их отклонять.
  - en: kubectl and cluster components fail with x509 errors when connecting to this controller.
    ru: kubectl и компоненты кластера получают ошибки x509 при подключении к этому контроллеру.
  - en: The expiration date of /var/lib/k0s/pki/server.crt is in the past.
    ru: Срок действия /var/lib/k0s/pki/server.crt истёк.
  - en: Verify the system time and back up /var/lib/k0s/pki.
    ru: Проверьте системное время и сделайте резервную копию /var/lib/k0s/pki.
  - en: 'Restart the controllers one at a time; at most 1 of 3 can be down at once. Each reissues its certificates on startup.'
    ru: 'Перезапустите контроллеры по одному: из 3 можно одновременно останавливать только 1. При запуске каждый перевыпустит свои сертификаты.'
  - en: The API on this node is unavailable for a minute.
    ru: API на этом узле будет недоступен около минуты.
  - en: Check the new expiration date, and replace kubeconfig copies with the output of k0s kubeconfig admin.
    ru: Проверьте новый срок действия и замените копии kubeconfig выводом k0s kubeconfig admin.
  - en: k0s components reject the expired API server certificate
    ru: Компоненты k0s отклоняют истёкший сертификат API-сервера
  - en: Restart k0s to reissue its certificates
    ru: Перезапустить k0s для перевыпуска сертификатов
  - en: >-
      The API and etcd on this controller are down for a minute; running pods are not affected. The expired certificates are not backed up. This fix
      is based on the k0s source code and has not been tested on a live node.
    ru: >-
      API и etcd на этом контроллере будут недоступны около минуты; работающие поды не затрагиваются. Резервная копия истёкших сертификатов не
      создаётся. Исправление подготовлено по исходному коду k0s и на реальном узле не проверялось.
  - en: Restart the k0s controller.
    ru: Перезапустите контроллер k0s.
  - en: the API is ready, and its certificate is accepted
    ru: API готов, и его сертификат принимается
  - en: Address is missing from the k0s API server certificate SANs
    ru: Адреса нет в SAN сертификата API-сервера k0s
  - en: 'k0s on {node} gets an API server certificate that is not valid for {seen.address}'
    ru: Сертификат API-сервера, к которому подключается k0s на {node}, недействителен для {seen.address}
  - en: >-
      On every start, a controller reissues the certificate for the node's current IP addresses and those in k0s.yaml.
      An address is omitted if it is assigned after the service starts or belongs to a load balancer. The issue
      typically appears after a reboot.
    ru: >-
      При каждом запуске контроллер перевыпускает сертификат на текущие IP-адреса узла и адреса из k0s.yaml. Адрес в
      него не попадает, если назначен после запуска службы или принадлежит балансировщику. Обычно проблема проявляется
      после перезагрузки.
  - en: Components that reach the API at this address fail with x509 errors, and affected workers become NotReady.
    ru: >-
      Компоненты, обращающиеся к API по этому адресу, получают ошибки x509, а затронутые рабочие узлы переходят в
      NotReady.
  - en: 'k0s logs "x509: certificate is valid for ..., not ..." for connections to port 6443.'
    ru: 'В логе k0s есть "x509: certificate is valid for ..., not ..." для подключений к порту 6443.'
  - en: 'On the controller, compare the certificate SANs with the node''s IP addresses.'
    ru: На контроллере сравните SAN сертификата с IP-адресами узла.
  - en: Add the missing address to spec.api.sans so that the certificate includes it no matter when k0s starts.
    ru: 'Добавьте недостающий адрес в spec.api.sans, чтобы он попадал в сертификат независимо от момента запуска k0s.'
  - en: Restart the k0scontroller service on the affected controller.
    ru: Перезапустите службу k0scontroller на проблемном контроллере.
  - en: k0s components report an address missing from the API server certificate SANs
    ru: Компоненты k0s сообщают, что адреса нет в SAN сертификата API-сервера
  - en: Incompatible containerd drop-in prevents k0s from starting
    ru: k0s не запускается из-за несовместимого drop-in-файла containerd
  - en: 'k0s fails to start on {node}: {seen.file} is not in the containerd 2 format'
    ru: 'k0s на {node} не запускается: {seen.file} не соответствует формату containerd 2'
  - en: >-
      Since 1.36, k0s bundles containerd 2 and exits if a drop-in sets version = 2, references
      io.containerd.grpc.v1.cri, or is not valid TOML. Such files predate the upgrade or are written by a runtime
      installer.
    ru: >-
      С версии 1.36 k0s поставляется с containerd 2 и завершается, если drop-in-файл содержит version = 2, ссылается на io.containerd.grpc.v1.cri или
      не является корректным TOML. Такие файлы остаются от прежней версии или создаются установщиком runtime.
  - en: k0s exits on startup, and the node is NotReady.
    ru: k0s завершается при запуске, узел в NotReady.
  - en: The k0s log or k0s sysinfo marks a containerd config snippet as rejected.
    ru: В логе k0s или выводе k0s sysinfo фрагмент конфигурации containerd помечен как rejected.
  - en: Back up the containerd drop-in outside its directory.
    ru: Сохраните резервную копию drop-in-файла containerd в другом каталоге.
  - en: >-
      In the drop-in, set version = 3, move runtimes under io.containerd.cri.v1.runtime, and move registries and images
      under io.containerd.cri.v1.images. Verify with k0s sysinfo.
    ru: >-
      В drop-in-файле задайте version = 3, перенесите настройки runtime в io.containerd.cri.v1.runtime, а реестров и
      образов — в io.containerd.cri.v1.images. Проверьте через k0s sysinfo.
  - en: Restart k0s.
    ru: Перезапустите k0s.
  - en: Running pods are not affected.
    ru: Работающие поды не затрагиваются.
  - en: k0s rejects a containerd drop-in
    ru: k0s отклоняет drop-in-файл containerd
  - en: k0s sysinfo rejects a containerd drop-in
    ru: k0s sysinfo отклоняет drop-in-файл containerd
  - en: k0s containerd fails to start
    ru: containerd в k0s не запускается
  - en: The k0s kubelet on {node} repeatedly fails to connect to the containerd socket
    ru: 'В k0s на {node} kubelet не может подключиться к сокету containerd: ошибка постоянно повторяется'
  - en: >-
      k0s runs containerd and the kubelet as child processes and stays active even if they fail. After a hard reboot, containerd may spend minutes
      cleaning up old shims before opening its socket. It may also crash on every start, logging the reason to the k0s journal.
    ru: >-
      k0s запускает containerd и kubelet как дочерние процессы и остаётся активным даже при их сбое. После жёсткой перезагрузки containerd может
      несколько минут удалять старые shim-процессы, прежде чем откроет сокет. Он также может падать при каждом запуске, записывая причину в журнал
      k0s.
  - en: The node is NotReady and starts no pods, although the k0s service is active.
    ru: Узел в NotReady и не запускает поды, хотя служба k0s активна.
  - en: The log repeatedly shows "no such file" or "connection refused" for the k0s containerd.sock.
    ru: В логе повторяется "no such file" или "connection refused" для containerd.sock в k0s.
  - en: Check the containerd log. If containerd is still cleaning up old shims, wait.
    ru: Проверьте лог containerd. Если он ещё удаляет старые shim-процессы, подождите.
  - en: 'If containerd logs a configuration error, fix /etc/k0s/containerd.toml or its drop-in in /etc/k0s/containerd.d. Then restart k0s.'
    ru: 'Если в логе containerd ошибка конфигурации, исправьте /etc/k0s/containerd.toml или drop-in в /etc/k0s/containerd.d. Затем перезапустите k0s.'
  - en: k0s kubelet cannot connect to the containerd socket
    ru: kubelet в k0s не может подключиться к сокету containerd
  - en: New k0s controller cannot join etcd
    ru: Новый контроллер k0s не может присоединиться к etcd
  - en: 'Controller {node} was not added to etcd: the cluster returned a server error'
    ru: 'Контроллер {node} не добавлен в etcd: кластер вернул ошибку сервера'
  - en: >-
      etcd rejects a new member in three cases: an existing member is down, an existing member has the same address, or
      another member is joining. After a rejection, k0s releases from before November 2024 bootstrap a separate cluster
      on the next start and appear healthy.
    ru: >-
      etcd отклоняет нового участника в трёх случаях: один из участников недоступен, адрес уже занят другим участником или в этот момент
      присоединяется ещё один. Версии k0s до ноября 2024 года, получив отказ, при следующем запуске создают отдельный кластер и выглядят исправными.
  - en: The new controller does not join the control plane. On older releases, it may start a separate cluster.
    ru: Новый контроллер не присоединяется к control plane. В старых версиях он может создать отдельный кластер.
  - en: The joining controller logs "failed to sync etcd config" with a server error.
    ru: В логе присоединяемого контроллера есть "failed to sync etcd config" с ошибкой сервера.
  - en: >-
      On a healthy controller, take a backup and list the etcd members. A controller that lists only itself has
      bootstrapped its own cluster.
    ru: >-
      На исправном контроллере сделайте резервную копию и выведите участников etcd. Если контроллер показывает только
      себя, он создал отдельный кластер.
  - en: >-
      On the healthy controller, remove the dead etcd member or this node's stale entry. This requires quorum: 2 working
      members in a cluster of 2 or 3, and 3 in a cluster of 4 or 5. Without quorum, k0s restore is the only option.
    ru: >-
      На исправном контроллере удалите неработающего участника etcd или старую запись этого узла. Нужен кворум: 2
      работающих участника в кластере из 2 или 3, и 3 — в кластере из 4 или 5. Без кворума остаётся только k0s restore.
  - en: 'If the peer address is wrong or omitted, the command removes a healthy etcd member.'
    ru: 'Если peer-адрес неверен или не указан, команда удалит исправного участника etcd.'
  - en: >-
      Reset k0s on the joining node only, reboot, and reinstall with a controller token and the node's own
      spec.storage.etcd.peerAddress. Join one controller at a time.
    ru: >-
      Сбросьте k0s (только на присоединяемом узле), перезагрузите узел и повторите установку с токеном роли controller и собственным
      spec.storage.etcd.peerAddress. Присоединяйте контроллеры по одному.
  - en: Deletes all k0s data on this node.
    ru: Все данные k0s на этом узле будут удалены.
  - en: The cluster refuses to add this controller to etcd
    ru: Кластер отказывается добавить этот контроллер в etcd
  - en: k0s EtcdMember objects are missing
    ru: Отсутствуют объекты EtcdMember в k0s
  - en: etcd on {node} has members, but the API has no EtcdMember objects for them
    ru: В etcd на {node} есть участники, но в API для них нет объектов EtcdMember
  - en: >-
      Each controller creates its EtcdMember object once, on startup. These objects have been reported to disappear with
      their CRD when another controller joins. etcd keeps working, but tools that remove a controller through its
      EtcdMember cannot find the object.
    ru: >-
      Каждый контроллер создаёт свой объект EtcdMember один раз, при запуске. Известны случаи, когда эти объекты
      пропадали вместе с CRD при присоединении другого контроллера. etcd работает, но инструменты, которые удаляют
      контроллер через EtcdMember, не находят нужный объект.
  - en: etcd keeps working, but controllers cannot be removed through their EtcdMember objects.
    ru: etcd продолжает работать, но контроллеры нельзя удалить через объекты EtcdMember.
  - en: k0s etcd member-list shows members, but kubectl get etcdmembers returns none.
    ru: k0s etcd member-list показывает участников, а kubectl get etcdmembers — нет.
  - en: Restart the controllers one at a time; each recreates its EtcdMember.
    ru: Перезапустите контроллеры по одному; каждый пересоздаст свой EtcdMember.
  - en: With fewer than three controllers, the API is down during the restart.
    ru: Если контроллеров меньше трёх, API будет недоступен на время перезапуска.
  - en: Compare the etcd member list with the EtcdMember objects.
    ru: Сравните список участников etcd с объектами EtcdMember.
  - en: k0s controller added an etcd member that never started
    ru: Контроллер k0s добавил участника etcd, который так и не запустился
  - en: etcd on {node} lists member {distribution.unstarted-peer}, which has never started
    ru: В etcd на {node} числится участник {distribution.unstarted-peer}, который ни разу не запускался
  - en: >-
      A joining controller is added to the etcd member list before it starts etcd. If it fails in between, the entry remains, and etcd rejects further
      joins, including retries by the same controller.
    ru: >-
      Присоединяемый контроллер сначала добавляется в список участников etcd, а затем запускает etcd. При сбое между этими шагами запись остаётся, и
      etcd больше не принимает новых участников, включая этот же контроллер.
  - en: No other controller can join, and the unstarted member counts toward the etcd quorum size.
    ru: Другие контроллеры не могут присоединиться, а незапущенный участник учитывается при расчёте кворума etcd.
  - en: The etcd member list contains an entry with a peer address but no name.
    ru: В списке участников etcd есть запись с peer-адресом, но без имени.
  - en: 'Remove the unstarted etcd member, unless its controller is still joining. This requires quorum.'
    ru: 'Удалите незапущенного участника etcd, если только его контроллер не присоединяется прямо сейчас. Для этого нужен кворум.'
  - en: The controller removed from etcd must be reset and rejoined.
    ru: Удалённый из etcd контроллер придётся сбросить и присоединить заново.
  - en: Remove {distribution.unstarted-peer} from etcd
    ru: Удалить {distribution.unstarted-peer} из etcd
  - en: No services are restarted. This fix is based on the k0s source code and has not been tested on a live node.
    ru: Службы не перезапускаются. Исправление подготовлено по исходному коду k0s и на реальном узле не проверялось.
  - en: 'Remove the etcd member if it still has no name, nothing listens at its address, and etcd has quorum.'
    ru: >-
      Удалите участника etcd, если у него по-прежнему нет имени, по его адресу никто не принимает подключения, а у etcd
      есть кворум.
  - en: etcd no longer lists the member
    ru: участника больше нет в списке etcd
  - en: k0s has no valid join token for its role
    ru: У k0s нет токена присоединения для своей роли
  - en: 'k0s on {node} cannot join: its token file is missing or holds a token of the wrong type'
    ru: 'k0s на {node} не может присоединиться: файл токена отсутствует или содержит токен другого типа'
  - en: >-
      The service reads the token from the file passed to k0s install, and workers and controllers need different
      tokens. k0s start reports only that the service is in a failed state.
    ru: >-
      Служба читает токен из файла, указанного в k0s install, причём рабочим узлам и контроллерам нужны разные токены.
      k0s start сообщает только, что служба в состоянии failed.
  - en: The k0s service fails, and the node does not join the cluster.
    ru: Служба k0s завершается с ошибкой, узел не присоединяется к кластеру.
  - en: k0s logs "wrong token type" or reports that the token file was not found.
    ru: k0s пишет в лог "wrong token type" или сообщает, что файл токена не найден.
  - en: Check the token file path in ExecStart; it must be absolute.
    ru: 'Проверьте путь к файлу токена в ExecStart: он должен быть абсолютным.'
  - en: >-
      On a controller, create a token for this node's role (worker or controller) and save it to the token file on this
      node.
    ru: >-
      На контроллере создайте токен для роли этого узла (worker или controller) и сохраните его в файл токена на этом
      узле.
  - en: 'For the next hour, anyone with the token can add a node to the cluster.'
    ru: 'В течение часа любой, у кого есть токен, сможет добавить узел в кластер.'
  - en: k0s token is missing or has the wrong role
    ru: Токен k0s отсутствует или выпущен для другой роли
  - en: No konnectivity agent is connected to the k0s controller
    ru: К контроллеру k0s не подключён ни один агент konnectivity
  - en: 'The API server has no tunnel to the workers: no konnectivity agent is connected'
    ru: 'У API-сервера нет туннеля к рабочим узлам: не подключён ни один агент konnectivity'
  - en: >-
      kubectl logs, kubectl exec, webhooks, and metrics use tunnels that konnectivity agents on the workers open to port 8132 on every controller.
      Either a firewall or load balancer blocks that port, or the agents are not running. The nodes stay Ready.
    ru: >-
      kubectl logs, kubectl exec, вебхуки и метрики идут через туннели, которые агенты konnectivity на рабочих узлах открывают к порту 8132 каждого
      контроллера. Либо порт закрыт на файрволе или балансировщике, либо агенты не запущены. Узлы остаются в Ready.
  - en: kubectl logs, kubectl exec, webhooks, and metrics fail, while the nodes stay Ready.
    ru: Не работают kubectl logs, kubectl exec, вебхуки и метрики, хотя узлы остаются в Ready.
  - en: >-
      Requests to nodes fail with "No agent available", or the konnectivity agent logs connection failures to port 8132.
    ru: >-
      Запросы к узлам завершаются с "No agent available", либо в логе агента konnectivity есть ошибки подключения к
      порту 8132.
  - en: On a worker, check the konnectivity-agent log for the target address and error.
    ru: На рабочем узле найдите в логе konnectivity-agent адрес подключения и ошибку.
  - en: Open port 8132 to the workers on every controller and on the load balancer.
    ru: Откройте порт 8132 для рабочих узлов на всех контроллерах и балансировщике.
  - en: >-
      With multiple controllers, set a load balancer in spec.api.externalAddress or enable spec.network.nodeLocalLoadBalancing. Then restart the
      konnectivity agents.
    ru: >-
      Если контроллеров несколько, укажите балансировщик в spec.api.externalAddress или включите spec.network.nodeLocalLoadBalancing. Затем
      перезапустите агенты konnectivity.
  - en: The API server has no konnectivity tunnel to reach a node
    ru: У API-сервера нет туннеля konnectivity для запроса к узлу
  - en: konnectivity agent expects multiple controllers but always reaches the same one
    ru: Агент konnectivity должен подключиться к нескольким контроллерам, но всегда попадает на один и тот же
  - en: konnectivity agent cannot reach port 8132
    ru: Агент konnectivity не может подключиться к порту 8132
  - en: k0s kubelet cannot find the mount command in PATH
    ru: kubelet в k0s не находит команду mount в PATH
  - en: '{seen.program} is not in the PATH of the k0s service on {node}, so pod volumes cannot be mounted'
    ru: '{seen.program} отсутствует в PATH службы k0s на {node}, поэтому тома подов не монтируются'
  - en: >-
      k0s bundles most of its dependencies, but not mount and umount. The kubelet calls them for almost every pod; on
      NixOS and minimal images, the service cannot find them.
    ru: >-
      В состав k0s входят почти все зависимости, кроме mount и umount. kubelet вызывает их почти для каждого пода; в NixOS и минимальных образах
      служба их не находит.
  - en: Volume mounts fail, and almost all new pods on the node are stuck in ContainerCreating.
    ru: Тома не монтируются, и почти все новые поды на узле зависают в ContainerCreating.
  - en: The kubelet logs "executable file not found in $PATH" for mount or umount.
    ru: В логе kubelet есть "executable file not found in $PATH" для mount или umount.
  - en: >-
      Install util-linux if the mount command is missing. Otherwise, add its directory to Environment=PATH= in the k0s
      unit (on NixOS, to the service's "path" option).
    ru: >-
      Если команды mount нет, установите util-linux. Иначе добавьте её каталог в Environment=PATH= в юните k0s (в NixOS
      — в параметр службы "path").
  - en: kubelet cannot run the mount command
    ru: kubelet не может выполнить команду mount
  - en: k0s cluster has no worker nodes
    ru: В кластере k0s нет рабочих узлов
  - en: Controller {node} does not run pods, and no worker has joined
    ru: Контроллер {node} не запускает поды, а рабочие узлы не присоединены
  - en: >-
      By default, a k0s controller runs no kubelet and does not register as a node. Until a worker joins, the node list
      is empty and all pods stay Pending.
    ru: >-
      По умолчанию контроллер k0s не запускает kubelet и не регистрируется как узел. Пока не присоединён рабочий узел,
      список узлов пуст, а все поды остаются в Pending.
  - en: The cluster has no nodes, and all pods stay Pending.
    ru: В кластере нет узлов, все поды остаются в Pending.
  - en: k0s reports that the controller runs no workloads, the node list is empty, and pods are Pending.
    ru: k0s сообщает, что контроллер не запускает рабочие нагрузки, список узлов пуст, а поды в Pending.
  - en: 'Create a token and join a worker: k0s install worker --token-file FILE.'
    ru: 'Создайте токен и присоедините рабочий узел: k0s install worker --token-file FILE.'
  - en: 'Alternatively, run pods on the controller: add --enable-worker --no-taints to ExecStart.'
    ru: 'Либо разрешите запуск подов на контроллере: добавьте --enable-worker --no-taints в ExecStart.'
  - en: API returns no resources
    ru: API возвращает пустой список ресурсов
  - en: k0s preflight checks failed
    ru: Не пройдены preflight-проверки k0s
  - en: 'k0s fails to start on {node}: preflight check {seen.check} failed'
    ru: 'k0s на {node} не запускается: узел не прошёл preflight-проверку {seen.check}'
  - en: >-
      k0s checks the kernel and cgroups on every start and exits if a requirement is not met. New releases reject cgroup
      v1; old releases require kernel options that a cgroup v2 host does not need.
    ru: >-
      При каждом запуске k0s проверяет ядро и cgroup и завершается, если требования не выполнены. Новые версии не
      принимают cgroup v1, а старые требуют опций ядра, не нужных хосту с cgroup v2.
  - en: k0s exits on startup, so the node does not join or is NotReady.
    ru: k0s завершается при запуске, поэтому узел не присоединяется или находится в NotReady.
  - en: The k0s log or k0s sysinfo marks a preflight check as rejected.
    ru: В логе k0s или выводе k0s sysinfo preflight-проверка помечена как rejected.
  - en: List the failed preflight checks with k0s sysinfo.
    ru: Выведите непройденные проверки через k0s sysinfo.
  - en: >-
      If k0s rejects cgroup v1, add systemd.unified_cgroup_hierarchy=1 to the kernel command line. If the memory cgroup
      controller is missing, add cgroup_enable=memory. If a kernel option is missing, install a kernel that has it. Then
      reboot.
    ru: >-
      Если k0s не принимает cgroup v1, добавьте в командную строку ядра systemd.unified_cgroup_hierarchy=1. Если нет
      контроллера cgroup memory, добавьте cgroup_enable=memory. Если не хватает опции ядра, установите ядро с ней. Затем
      перезагрузите узел.
  - en: Rebooting stops all pods on the node.
    ru: Перезагрузка остановит все поды на узле.
  - en: >-
      If only the CONFIG_CGROUP_* checks fail on a cgroup v2 host, upgrade k0s or add --ignore-pre-flight-checks to
      ExecStart.
    ru: >-
      Если на хосте с cgroup v2 не пройдены только проверки CONFIG_CGROUP_*, обновите k0s или добавьте
      --ignore-pre-flight-checks в ExecStart.
  - en: 'With this flag, k0s also ignores all other failed preflight checks.'
    ru: С этим флагом k0s игнорирует и все остальные preflight-проверки.
  - en: Node failed a k0s preflight check
    ru: Узел не прошёл preflight-проверку k0s
  - en: Node failed a k0s sysinfo check
    ru: Узел не прошёл проверку k0s sysinfo
  - en: k0s worker profile does not exist in the cluster
    ru: В кластере нет профиля рабочего узла k0s
  - en: 'k0s on {node} does not start the kubelet: it cannot fetch its configuration from {seen.map}'
    ru: 'k0s на {node} не запускает kubelet: не удаётся получить конфигурацию из {seen.map}'
  - en: >-
      A worker fetches its config by its --profile name and minor version. Controllers publish only the profiles in
      spec.workerProfiles, for their own version; any other name returns "forbidden".
    ru: >-
      Рабочий узел запрашивает конфигурацию по имени из --profile и своей минорной версии. Контроллеры публикуют только
      профили из spec.workerProfiles и только для своей версии; на другие имена возвращается "forbidden".
  - en: The kubelet does not start, so the worker does not register or is NotReady.
    ru: kubelet не запускается, поэтому рабочий узел не регистрируется или находится в NotReady.
  - en: >-
      k0s exits or keeps retrying because its request for the worker-config or kubelet-config ConfigMap returns
      "forbidden" or "not found".
    ru: >-
      k0s завершается или повторяет попытки, так как запрос ConfigMap worker-config или kubelet-config возвращает
      "forbidden" или "not found".
  - en: 'On a controller, list the available worker profiles and their versions.'
    ru: На контроллере выведите доступные профили рабочих узлов и их версии.
  - en: >-
      If the profile is missing, add it to spec.workerProfiles on all controllers and restart them one at a time, or fix --profile on this node. If it
      exists only for another version, install the controllers' k0s version on this node.
    ru: >-
      Если нет профиля, добавьте его в spec.workerProfiles на всех контроллерах и перезапустите их по одному либо исправьте --profile на этом узле.
      Если профиль есть только для другой версии, установите на узел ту же версию k0s, что на контроллерах.
  - en: Worker cannot fetch its profile
    ru: Рабочий узел не может получить свой профиль
  - en: Worker exits because its profile is unavailable
    ru: 'k0s на рабочем узле завершается: профиль недоступен'
  - en: Agent load balancer port 6444 is already in use
    ru: Порт 6444 балансировщика агента уже занят
  - en: >-
      The agent cannot start its load balancer on 127.0.0.1:6444: the port is in use, usually by a server on the same
      node
    ru: 'Агент не может запустить балансировщик на 127.0.0.1:6444: порт занят, обычно сервером на том же узле'
  - en: >-
      A k3s or RKE2 server has a built-in agent and uses port 6444 itself. A node listed in an inventory as both server and agent gets both services,
      and the second one cannot start.
    ru: >-
      Сервер k3s или RKE2 содержит встроенный агент и сам занимает порт 6444. Если узел указан в inventory и как сервер, и как агент, на него ставятся
      обе службы, и вторая не запускается.
  - en: The agent service fails to start.
    ru: Служба агента не запускается.
  - en: The agent logs that 127.0.0.1:6444 is already in use.
    ru: Агент пишет в лог, что 127.0.0.1:6444 уже занят.
  - en: Find the process listening on port 6444.
    ru: Найдите процесс, слушающий порт 6444.
  - en: >-
      If a k3s or RKE2 server is using the port, disable the redundant agent service and list the node only once in the
      inventory.
    ru: Если порт занят сервером k3s или RKE2, отключите лишнюю службу агента и оставьте в inventory одну запись узла.
  - en: If another process needs the port, set a different lb-server-port for the agent.
    ru: Если порт нужен другому процессу, задайте агенту другой lb-server-port.
  - en: k3s or RKE2 CA certificate has expired
    ru: Сертификат CA k3s или RKE2 истёк
  - en: 'A cluster CA on {node} has expired: no certificate it signed is trusted'
    ru: 'CA кластера на {node} истёк: подписанные им сертификаты не принимаются'
  - en: >-
      The default CAs are valid for 10 years; custom CAs have their own validity period. Neither a restart nor the
      "certificate rotate" command renews them.
    ru: >-
      Стандартные CA действуют 10 лет, у пользовательских CA свой срок. Ни перезапуск, ни команда "certificate rotate"
      их не обновляют.
  - en: >-
      All TLS connections that rely on this CA fail with x509 errors, which can take down the API and leave nodes
      NotReady.
    ru: >-
      Все TLS-подключения, зависящие от этого CA, завершаются ошибками x509; API может стать недоступен, а узлы —
      перейти в NotReady.
  - en: A CA certificate in server/tls is past its expiration date.
    ru: Истёк срок действия одного из сертификатов CA в server/tls.
  - en: Verify the system time and check the CA validity dates.
    ru: Проверьте системное время и срок действия CA.
  - en: >-
      Reissue the CA with the same key in a separate directory and load it with the "certificate rotate-ca" command, as
      described in the linked source. The server rejects files edited in place because they differ from the copies in
      the datastore.
    ru: >-
      Перевыпустите CA с тем же ключом в отдельном каталоге и загрузите его командой "certificate rotate-ca", как
      описано по ссылке. Если изменить файлы напрямую, сервер отклонит их, так как они не совпадут с копиями в хранилище
      данных.
  - en: k3s or RKE2 certificates are about to expire
    ru: Сертификаты k3s или RKE2 скоро истекут
  - en: Certificates on {node} expire in {certificate.days-left} days unless the service is restarted
    ru: Сертификаты на {node} истекут через {certificate.days-left} дн., если не перезапустить службу
  - en: >-
      The certificates are valid for one year. They are renewed only when the service starts within three months of
      expiration.
    ru: Сертификаты действуют год. Они обновляются только при запуске службы в последние три месяца срока.
  - en: Nothing is failing yet. Once the certificates expire, API connections fail and nodes become NotReady.
    ru: >-
      Пока всё работает. Когда сертификаты истекут, подключения к API перестанут проходить, а узлы перейдут в NotReady.
  - en: The service is running, and serving-kube-apiserver.crt or client-kubelet.crt expires in less than 21 days.
    ru: Служба работает, а serving-kube-apiserver.crt или client-kubelet.crt истекает менее чем через 21 день.
  - en: 'Restart k3s or RKE2 on the servers one at a time, then on the agents.'
    ru: 'Перезапустите k3s или RKE2 сначала на серверах по одному, затем на агентах.'
  - en: The service restarts; running pods are not affected.
    ru: Служба перезапустится; работающие поды не затрагиваются.
  - en: k3s or RKE2 certificates have expired
    ru: Сертификаты k3s или RKE2 истекли
  - en: A k3s or RKE2 certificate used by {node} has expired
    ru: Сертификат k3s или RKE2, который использует {node}, истёк
  - en: >-
      The certificates are valid for one year and are renewed only on service startup. If the service is not restarted in the last few months before
      they expire, it keeps using the expired certificates.
    ru: >-
      Сертификаты действуют год и обновляются только при запуске службы. Если не перезапустить её в последние месяцы их
      срока действия, она продолжит работать с истёкшими сертификатами.
  - en: kubectl and cluster components fail with x509 or Unauthorized errors, and nodes become NotReady.
    ru: kubectl и компоненты кластера получают ошибки x509 или Unauthorized, узлы переходят в NotReady.
  - en: >-
      serving-kube-apiserver.crt, client-kubelet.crt, or the certificate served on port 6443 has expired, or the service
      logs "certificate has expired". A clock that is ahead causes the same errors.
    ru: >-
      Истёк serving-kube-apiserver.crt, client-kubelet.crt или сертификат на порту 6443, либо в логе службы есть
      "certificate has expired". Те же ошибки возникают, если системное время спешит.
  - en: 'Verify the system time. Restart k3s or RKE2 on the servers one at a time, then on the agents.'
    ru: 'Проверьте системное время. Перезапустите k3s или RKE2 сначала на серверах по одному, затем на агентах.'
  - en: If the errors persist, reissue all certificates with k3s certificate rotate (on RKE2, use rke2).
    ru: Если ошибки остались, перевыпустите все сертификаты через k3s certificate rotate (в RKE2 используйте rke2).
  - en: Replace all copies of the kubeconfig with the updated file.
    ru: Замените все копии kubeconfig обновлённым файлом.
  - en: k3s rejects an expired client certificate
    ru: k3s отклоняет истёкший клиентский сертификат
  - en: cluster-cidr was changed after pod CIDRs were assigned to nodes
    ru: 'cluster-cidr изменён после того, как узлам выделили подсети подов'
  - en: A node still has pod CIDR {seen.range}, which is outside the cluster-cidr on {node}
    ru: 'У одного из узлов осталась подсеть подов {seen.range}, которая не входит в cluster-cidr на {node}'
  - en: >-
      A node's pod CIDR is immutable. The controller manager exits if it finds one outside cluster-cidr, and on k3s the
      whole server exits with it.
    ru: >-
      Выделенную узлу подсеть подов (podCIDR) изменить нельзя. Обнаружив подсеть вне cluster-cidr, controller manager завершается, а в k3s вместе с
      ним и весь сервер.
  - en: The controller manager crashes. On k3s, the whole server, including the API, restarts in a loop.
    ru: Controller manager падает. В k3s циклически перезапускается весь сервер, включая API.
  - en: A recent log entry reports that a node's pod CIDR is outside the cluster CIDR.
    ru: 'В свежей записи лога сказано, что podCIDR узла не входит в CIDR кластера.'
  - en: Restore the previous cluster-cidr in config.yaml (default 10.42.0.0/16) and restart the service.
    ru: Верните прежний cluster-cidr в config.yaml (по умолчанию 10.42.0.0/16) и перезапустите службу.
  - en: cluster-reset is still enabled after an etcd reset
    ru: cluster-reset остался включён после сброса etcd
  - en: cluster-reset is still set on {node}, and {seen.file} blocks a second reset
    ru: На {node} всё ещё задан cluster-reset, а {seen.file} блокирует повторный сброс
  - en: >-
      An etcd reset creates the reset-flag file so that it is not repeated by accident. A normal start removes the file,
      but while cluster-reset is set, the server exits instead.
    ru: >-
      При сбросе etcd создаётся файл reset-flag, защищающий от случайного повторного сброса. При обычном запуске файл
      удаляется, но пока задан cluster-reset, сервер сразу завершается.
  - en: The server exits on every start, and its API is down.
    ru: Сервер завершается при каждом запуске, его API недоступен.
  - en: The server logs that a cluster reset was already performed and refers to the reset-flag file.
    ru: Сервер пишет в лог, что сброс кластера уже выполнен, и ссылается на файл reset-flag.
  - en: Find where cluster-reset is set.
    ru: Найдите, где задан cluster-reset.
  - en: Remove the cluster-reset option and start the service normally.
    ru: Удалите параметр cluster-reset и запустите службу в обычном режиме.
  - en: 'If you really need to reset etcd again, delete the reset-flag file first.'
    ru: 'Если действительно нужно ещё раз сбросить etcd, сначала удалите файл reset-flag.'
  - en: A reset removes all other servers from etcd.
    ru: Сброс удалит из etcd все остальные серверы.
  - en: the server has started and keeps running
    ru: сервер запустился и работает стабильно
  - en: containerd crashes on incomplete sandbox metadata
    ru: containerd падает из-за неполных метаданных sandbox
  - en: containerd on {node} cannot load the stored sandbox {seen.sandbox}
    ru: containerd на {node} не может загрузить сохранённый sandbox {seen.sandbox}
  - en: >-
      A power loss or crash left a sandbox without metadata. containerd exits on every start, and k3s or RKE2 exits with it. Releases since March 2025
      bundle a containerd version with a fix.
    ru: >-
      После отключения питания или сбоя остался sandbox без метаданных. containerd завершается при каждом запуске, а с ним и k3s или RKE2. В релизы с
      марта 2025 года входит исправленный containerd.
  - en: containerd crashes on every start and takes k3s or RKE2 down with it. The node is NotReady.
    ru: containerd падает при каждом запуске, а с ним и k3s или RKE2. Узел в NotReady.
  - en: containerd logs that it cannot load the metadata of a stored sandbox.
    ru: containerd пишет в лог, что не может загрузить метаданные сохранённого sandbox.
  - en: Find the containerd data directory on this node.
    ru: Найдите каталог данных containerd на этом узле.
  - en: >-
      Upgrade containerd or the distribution that bundles it. If you cannot upgrade, stop the service and all containers (k3s-killall.sh,
      rke2-killall.sh), rename the containerd data directory, and start the service. Volumes and the datastore are stored elsewhere.
    ru: >-
      Обновите containerd или дистрибутив, в который он входит. Если это невозможно, остановите службу и все контейнеры (k3s-killall.sh,
      rke2-killall.sh), переименуйте каталог данных containerd и запустите службу. Тома и хранилище кластера находятся в другом месте.
  - en: All containers on this node are recreated, and all images are pulled again.
    ru: Все контейнеры на узле пересоздадутся, все образы будут загружены заново.
  - en: containerd config template is incompatible with this k3s or RKE2 release
    ru: Шаблон конфигурации containerd несовместим с этой версией k3s или RKE2
  - en: 'The service on {node} cannot render config.toml.tmpl: line {seen.line} has an error'
    ru: 'Служба на {node} не может обработать config.toml.tmpl: ошибка в строке {seen.line}'
  - en: >-
      k3s and RKE2 generate the containerd config on every start, using a template in the same directory if one exists.
      A template copied from another release references fields that this release lacks.
    ru: >-
      k3s и RKE2 генерируют конфигурацию containerd при каждом запуске, используя шаблон из того же каталога, если он
      есть. Шаблон от другой версии ссылается на поля, которых в этой версии нет.
  - en: The service cannot start containerd, and the node is NotReady.
    ru: Служба не может запустить containerd, узел в NotReady.
  - en: The service logs a template error with a line number while generating the containerd config.
    ru: При генерации конфигурации containerd служба пишет в лог ошибку шаблона с номером строки.
  - en: 'Fix the config.toml.tmpl line named in the error, or move the file to another directory to use the built-in template.'
    ru: 'Исправьте в config.toml.tmpl строку, указанную в ошибке, или перенесите файл в другой каталог, чтобы использовался встроенный шаблон.'
  - en: Server IP address or name does not match its etcd member entry
    ru: IP-адрес или имя сервера не совпадает с указанным в списке участников etcd
  - en: '{node} is not in the etcd member list under its current name and address'
    ru: '{node} не числится среди участников etcd под своим текущим именем и адресом'
  - en: >-
      A member's address is recorded when it joins. A server that cannot find its name and current address in the member
      list waits indefinitely. Typical triggers are DHCP, a changed node-ip, or a cloned node.
    ru: >-
      Адрес участника записывается при присоединении. Не найдя в списке участников своё имя с текущим адресом, сервер
      ждёт бесконечно. Типичные причины: DHCP, смена node-ip, клонирование узла.
  - en: The server never finishes starting. If it is the only server, the API is down.
    ru: Запуск сервера не завершается. Если сервер единственный, API недоступен.
  - en: >-
      The server logs that it is not a member of the etcd cluster, and its name and address do not match the member list.
    ru: 'Сервер пишет в лог, что не является участником кластера etcd, а его имя и адрес не совпадают с указанными в списке участников.'
  - en: 'Safest option: restore the server''s old IP address, set it as node-ip in the config, and restart the service.'
    ru: >-
      Самый безопасный вариант: верните серверу прежний IP-адрес, укажите его как node-ip в конфигурации и перезапустите
      службу.
  - en: >-
      If the other servers have quorum, run kubectl delete node on one of them to remove this node. Then move server/db on this node to a backup
      directory and rejoin the cluster.
    ru: >-
      Если у остальных серверов есть кворум, удалите этот узел, выполнив на одном из них kubectl delete node. Затем перенесите server/db этого узла в
      резервный каталог и заново присоедините узел.
  - en: 'Never move server/db in a single-server cluster: it holds all cluster data.'
    ru: 'Не переносите server/db, если сервер в кластере один: в этом каталоге все данные кластера.'
  - en: >-
      With a single server, back up the etcd data and reset the member list with k3s server --cluster-reset (on RKE2,
      use rke2).
    ru: >-
      Если сервер один, сделайте резервную копию данных etcd и сбросьте список участников командой k3s server
      --cluster-reset (в RKE2 используйте rke2).
  - en: Credentials on disk are newer than the datastore
    ru: Учётные данные на диске новее, чем в хранилище
  - en: 'Server {node} fails to start: its files changed after being saved to the datastore'
    ru: 'Сервер {node} не запускается: его файлы изменились после сохранения в хранилище'
  - en: >-
      On every start, the server compares its passwords, keys, and CAs with the datastore. If a file on disk is newer, the server exits rather than
      overwrite the file or propagate it to other servers. Missing files are restored from the datastore.
    ru: >-
      При каждом запуске сервер сверяет пароли, ключи и CA с хранилищем. Если файл на диске новее, сервер завершается, чтобы не перезаписать его и не
      передать другим серверам. Отсутствующие файлы восстанавливаются из хранилища.
  - en: The server exits on startup, and its API is down.
    ru: Сервер завершается при запуске, его API недоступен.
  - en: The server log lists files that are "newer than datastore".
    ru: В логе сервера перечислены файлы с пометкой "newer than datastore".
  - en: Move every file listed in the error to a backup directory.
    ru: Перенесите все файлы из сообщения об ошибке в резервный каталог.
  - en: Any changes you made to these files will be reverted.
    ru: 'Если эти файлы меняли намеренно, изменения будут отменены.'
  - en: Restart the service to recreate the files.
    ru: Перезапустите службу, чтобы пересоздать файлы.
  - en: Only the passwd file is newer than the datastore
    ru: Только файл passwd новее, чем в хранилище
  - en: Move {seen.file} to the backup directory
    ru: Перенести {seen.file} в резервный каталог
  - en: The service restarts and restores the file from the datastore.
    ru: Служба перезапустится и восстановит файл из хранилища.
  - en: Move server/cred/passwd to the backup directory.
    ru: Перенесите server/cred/passwd в резервный каталог.
  - en: >-
      Authentication changes: the join tokens in the datastore become valid again, and those only in this file stop
      working.
    ru: >-
      Изменится аутентификация: токены присоединения из хранилища снова станут действительны, а те, что есть только в
      этом файле, перестанут работать.
  - en: Interface specified in flannel-iface is missing or has no IP address
    ru: Интерфейс из flannel-iface отсутствует или не имеет IP-адреса
  - en: flannel-iface on {node} specifies an interface that is missing or has no IP address
    ru: В flannel-iface на {node} указан интерфейс, который отсутствует или не имеет IP-адреса
  - en: >-
      k3s takes the node IP address from the interface set in flannel-iface and cannot start without it. The name is mistyped or has changed, or it is
      a VPN interface that comes up after the service.
    ru: >-
      k3s берёт IP-адрес узла с интерфейса из flannel-iface и без него не запускается. Возможно, в имени опечатка, интерфейс переименован или это
      интерфейс VPN, который поднимается позже службы.
  - en: k3s does not start, so the node does not join or is NotReady.
    ru: k3s не запускается, поэтому узел не присоединяется или находится в NotReady.
  - en: k3s logs that it cannot find the flannel-iface interface or an IP address on it.
    ru: k3s пишет в лог, что не находит интерфейс из flannel-iface или IP-адрес на нём.
  - en: Compare flannel-iface with the node's interfaces.
    ru: Сравните flannel-iface с интерфейсами узла.
  - en: Bring the interface up or fix its name in flannel-iface, then restart the service.
    ru: Поднимите интерфейс или исправьте его имя в flannel-iface, затем перезапустите службу.
  - en: Air-gap image archive import failed
    ru: Не удалось импортировать архив образов для air-gap
  - en: 'Images are missing on {node}: the service failed to import an image archive'
    ru: 'Не хватает образов на {node}: служба не смогла импортировать архив с образами'
  - en: >-
      Without a registry, k3s and RKE2 import images from the archives in agent/images on every start. An archive
      truncated during copying is skipped with a single log line.
    ru: >-
      При работе без реестра k3s и RKE2 импортируют образы из архивов в agent/images при каждом запуске. Не до конца
      скопированный архив пропускается, и в логе об этом остаётся лишь одна строка.
  - en: Images from the archive are missing, so pods are stuck in ContainerCreating or ImagePullBackOff.
    ru: Образов из архива нет, поэтому поды зависают в ContainerCreating или ImagePullBackOff.
  - en: The log shows a failed archive import and recent failures to get the sandbox image.
    ru: В логе есть ошибка импорта архива и свежие ошибки получения образа sandbox.
  - en: Verify the archive against the release checksum.
    ru: Сверьте контрольную сумму архива с опубликованной для релиза.
  - en: Copy the archive again and restart the service.
    ru: Скопируйте архив заново и перезапустите службу.
  - en: k3s or RKE2 server rejects the join token
    ru: Сервер k3s или RKE2 отклоняет токен присоединения
  - en: The join token on {node} is wrong or no longer valid
    ru: Токен присоединения на {node} неверен или больше не действует
  - en: >-
      The server responds but does not accept the password in the token. The token is mistyped, rotated, or expired, or
      an agent token was used for a server.
    ru: >-
      Сервер отвечает, но не принимает пароль из токена. В токене опечатка, он заменён при ротации или истёк, либо для
      сервера указан токен агента.
  - en: 'The node cannot join or reconnect: it is missing from the node list or NotReady.'
    ru: 'Узел не может присоединиться или переподключиться: его нет в списке узлов или он в NotReady.'
  - en: A recent log entry shows that the server responds but rejects the token.
    ru: По свежей записи лога видно, что сервер отвечает, но отклоняет токен.
  - en: On a healthy server, read the cluster token from server/token.
    ru: На исправном сервере возьмите токен кластера из server/token.
  - en: Find where the token is configured on this node.
    ru: Найдите, где на этом узле задан токен.
  - en: 'Set the full join token in the node''s configuration and restart the service.'
    ru: Укажите в настройках узла полный токен присоединения и перезапустите службу.
  - en: Load balancer or proxy terminates TLS in front of the k3s or RKE2 server
    ru: Балансировщик или прокси терминирует TLS перед сервером k3s или RKE2
  - en: '{node} connects to the server address but gets a certificate that does not belong to the cluster'
    ru: '{node} при подключении к серверу получает сертификат, не принадлежащий кластеру'
  - en: >-
      The node fetched the cluster CA, but the same address presents a certificate that is not signed by it or lacks the
      standard server SANs. A load balancer or proxy terminates TLS; it must use TCP passthrough.
    ru: >-
      Узел получил CA кластера, но по тому же адресу отдаётся сертификат, не подписанный этим CA или без стандартных SAN
      сервера. Балансировщик или прокси терминирует TLS, а должен работать в режиме TCP passthrough.
  - en: The node fails with x509 errors and cannot join or reconnect through this address.
    ru: Узел получает ошибки x509 и не может присоединиться или переподключиться через этот адрес.
  - en: >-
      The log shows that the certificate at the server address is not signed by the cluster CA or lacks the standard
      server SANs.
    ru: По логу видно, что сертификат по адресу сервера не подписан CA кластера или не содержит стандартных SAN сервера.
  - en: Check the issuer of the certificate at the server address (port 9345 for RKE2).
    ru: Проверьте издателя сертификата по адресу сервера (для RKE2 — порт 9345).
  - en: >-
      Configure the load balancer for TCP (layer 4) passthrough to the servers of a single cluster, and add the load balancer hostname to tls-san on
      the servers.
    ru: >-
      Настройте на балансировщике TCP passthrough (L4) к серверам только одного кластера и добавьте имя балансировщика в tls-san на серверах.
  - en: k3s or RKE2 node name is not a valid Kubernetes name
    ru: Имя узла k3s или RKE2 недопустимо в Kubernetes
  - en: 'The server rejects the name {seen.name}: it may contain only lowercase letters, digits, hyphens, and dots.'
    ru: 'Сервер отклоняет имя {seen.name}: допустимы только строчные буквы, цифры, дефисы и точки.'
  - en: >-
      The server stores each node password in a Secret named after the node. If the name contains an underscore, the Secret cannot be created, and the
      node gets a "password rejected" error.
    ru: >-
      Сервер хранит пароль узла в Secret, названном по имени узла. Если в имени есть подчёркивание, Secret не создаётся, а узел получает ошибку
      "password rejected".
  - en: The node cannot join and does not appear in the node list.
    ru: Узел не может присоединиться и не появляется в списке узлов.
  - en: The node logs that its password was rejected, while the server logs that the name is invalid.
    ru: Узел пишет в лог, что его пароль отклонён, а сервер — что имя недопустимо.
  - en: Rename the node using node-name in the config, K3S_NODE_NAME, or the hostname, then restart the service.
    ru: Переименуйте узел через node-name в конфигурации, K3S_NODE_NAME или имя хоста, затем перезапустите службу.
  - en: 'Node password rejected: the name is registered with a different password'
    ru: 'Пароль узла отклонён: имя зарегистрировано с другим паролем'
  - en: The node password in {seen.file} on {node} does not match the one the cluster stores for this name
    ru: Пароль узла в {seen.file} на {node} не совпадает с сохранённым в кластере для этого имени
  - en: >-
      A node generates a password on first start, and the server stores its hash under the node name. A node that was reinstalled, lost its password
      file, or has a duplicate name is rejected.
    ru: >-
      При первом запуске узел генерирует пароль, а сервер сохраняет его хеш под именем узла. Узел отклоняется, если его переустановили, файл с паролем
      потерян или имя дублируется.
  - en: The node cannot register under its name, and its kubelet does not start.
    ru: Узел не может зарегистрироваться под своим именем, его kubelet не запускается.
  - en: A recent log entry reports that the node password was rejected.
    ru: В свежей записи лога сказано, что пароль узла отклонён.
  - en: >-
      On a server, check whether another node with this name is Ready. If so, set a unique node-name on this node.
    ru: >-
      На сервере проверьте, нет ли другого узла с таким же именем в состоянии Ready. Если есть, задайте этому узлу уникальный node-name.
  - en: If no other node has this name, log in to a server and delete the old node-password Secret.
    ru: Если другого узла с таким именем нет, удалите на сервере старый Secret node-password.
  - en: The first node to join with this name and a valid token takes over the name.
    ru: 'Имя освободится, и его сможет занять любой узел с токеном присоединения.'
  - en: Restart {unit.kubelet} on this node.
    ru: Перезапустите {unit.kubelet} на этом узле.
  - en: k3s or RKE2 server URL does not resolve or points to the node itself
    ru: Имя в URL сервера k3s или RKE2 не разрешается или указывает на сам узел
  - en: The server address {subject} on {node} does not resolve or points to the node itself
    ru: Адрес сервера {subject} на {node} не разрешается или указывает на сам узел
  - en: >-
      The server option or K3S_URL specifies the server to join. The name does not resolve, or /etc/hosts or DNS
      resolves it to the agent's own address. 127.0.0.1:6444 in the log is only the agent's local load balancer.
    ru: >-
      Параметр server или K3S_URL задаёт сервер для присоединения. Имя не разрешается, либо /etc/hosts или DNS
      возвращает адрес самого агента. 127.0.0.1:6444 в логе — лишь локальный балансировщик агента.
  - en: The service keeps waiting for a server, so the node does not join or is NotReady.
    ru: Служба продолжает ждать сервер, поэтому узел не присоединяется или находится в NotReady.
  - en: >-
      The configured server name does not resolve or points to the node itself, and the log shows that the service is
      waiting for a server.
    ru: Заданное имя сервера не разрешается или указывает на сам узел, а по логу видно, что служба ждёт сервер.
  - en: Check the configured server URL and how it resolves.
    ru: Проверьте, какой URL сервера задан и в какой адрес разрешается его имя.
  - en: Fix the server URL, /etc/hosts, or DNS, then restart the service. The first server needs no server URL.
    ru: Исправьте URL сервера, /etc/hosts или DNS и перезапустите службу. На первом сервере URL задавать не нужно.
  - en: 'Server token mismatch: bootstrap data is encrypted with a different token'
    ru: 'Токен сервера не совпадает: bootstrap-данные зашифрованы другим токеном'
  - en: 'Server {node} cannot decrypt the keys in the datastore with its current token'
    ru: Сервер {node} не может расшифровать своим токеном ключи в хранилище
  - en: >-
      k3s and RKE2 store the cluster CAs and keys in the datastore, encrypted with the original token. With a different
      token, or no token on a new node, the server cannot read them and exits. The data is intact.
    ru: >-
      k3s и RKE2 держат CA и ключи кластера в хранилище, зашифровав их исходным токеном. С другим токеном или без токена
      на новом узле сервер не может их прочитать и завершается. Данные целы.
  - en: The server exits on startup, and its API is down. The cluster data is intact.
    ru: Сервер завершается при запуске, его API недоступен. Данные кластера целы.
  - en: The server logs that the bootstrap data in the datastore is encrypted with a different token.
    ru: Сервер пишет в лог, что bootstrap-данные в хранилище зашифрованы другим токеном.
  - en: Get the original token from another server or a backup; server/token on this node may have been overwritten.
    ru: >-
      Возьмите исходный токен с другого сервера или из резервной копии: server/token на этом узле мог быть перезаписан.
  - en: Restore the original token and restart the service. To change it later, use the token rotate command.
    ru: Верните исходный токен и перезапустите службу. Чтобы сменить его позже, используйте команду token rotate.
  - en: 'Do not delete the datastore: it holds all cluster data.'
    ru: 'Не удаляйте хранилище: в нём все данные кластера.'
  - en: k3s or RKE2 server is unreachable from the joining node
    ru: Сервер k3s или RKE2 недоступен с присоединяемого узла
  - en: '{node} gets no response from {subject}, the address in its "server" option'
    ru: '{node} не получает ответа от {subject} — адреса из параметра server'
  - en: >-
      127.0.0.1:6444 is only the node's local load balancer, which forwards requests to the server. The server is down,
      its address is wrong, or a firewall or proxy blocks it. k3s needs port 6443; RKE2 also needs 9345.
    ru: >-
      127.0.0.1:6444 — лишь локальный балансировщик узла, пересылающий запросы серверу. Сервер не работает, его адрес
      неверен, либо доступ блокирует файрвол или прокси. Для k3s нужен порт 6443, для RKE2 — ещё и 9345.
  - en: The service is stuck in the "activating" state, and the node does not join or is NotReady.
    ru: Служба зависает в состоянии activating, узел не присоединяется или находится в NotReady.
  - en: >-
      The service is in the "activating" state, and connections to the configured server are refused or time out.
      Alternatively, the log shows repeated failures to reach the server.
    ru: >-
      Служба в состоянии activating, а подключения к заданному серверу отклоняются или завершаются по таймауту. Другой
      признак — повторяющиеся ошибки подключения к серверу в логе.
  - en: Check the server URL and proxy settings.
    ru: Проверьте URL сервера и настройки прокси.
  - en: From this node, request /cacerts on the server (port 9345 for RKE2). If the server is down, fix it first.
    ru: >-
      Отправьте с этого узла запрос /cacerts на сервер (для RKE2 — порт 9345). Если сервер не работает, сначала
      восстановите его.
  - en: 'Open port 6443 on the server (and 9345 for RKE2), fix the server address, or add it to NO_PROXY. Then restart the service.'
    ru: 'Откройте на сервере порт 6443 (для RKE2 ещё и 9345), исправьте адрес сервера или добавьте его в NO_PROXY. Затем перезапустите службу.'
  - en: Critical configuration mismatch between k3s or RKE2 servers
    ru: Критичные параметры серверов k3s или RKE2 не совпадают
  - en: A setting that must match on all servers differs on {node}
    ru: Параметр, который должен совпадать на всех серверах, отличается на {node}
  - en: >-
      The pod and Service CIDRs, DNS address and domain, Flannel backend, Secrets encryption, and some disable-* options must match on all servers. A
      server with different values exits before joining.
    ru: >-
      CIDR подов и Service, адрес и домен DNS, бэкенд Flannel, шифрование Secret и некоторые параметры disable-* должны совпадать на всех серверах.
      Сервер с другими значениями завершается до присоединения.
  - en: The server exits before joining the cluster.
    ru: Сервер завершается, не присоединившись к кластеру.
  - en: The joining server logs a critical configuration mismatch.
    ru: Присоединяемый сервер пишет в лог о несовпадении критичных параметров конфигурации.
  - en: 'Find the mismatched settings in the log; older releases log them only with debug: true.'
    ru: 'Найдите в логе несовпадающие параметры; старые версии выводят их только при debug: true.'
  - en: 'In config.yaml, change the mismatched settings to match the first server, then restart the service.'
    ru: 'Задайте несовпадающим параметрам в config.yaml те же значения, что на первом сервере, и перезапустите службу.'
  - en: k3s SQLite datastore is corrupted
    ru: Хранилище SQLite в k3s повреждено
  - en: state.db on {node} is corrupted
    ru: Файл state.db на {node} повреждён
  - en: >-
      A single k3s server stores all cluster data in one SQLite file. A power loss, full disk, or failing SD card can
      make it unreadable and take the API down. k3s does not snapshot this file.
    ru: >-
      Одиночный сервер k3s хранит все данные кластера в одном файле SQLite. Из-за отключения питания, заполненного диска
      или сбоя SD-карты файл может стать нечитаемым, и API откажет. k3s не делает снапшоты этого файла.
  - en: API requests fail or k3s does not start, so the cluster cannot be managed.
    ru: Запросы к API не проходят или k3s не запускается, и управлять кластером нельзя.
  - en: The k3s log shows a recent SQLite database corruption error.
    ru: В логе k3s есть свежая ошибка о повреждении базы SQLite.
  - en: Stop k3s, back up server/db, and check dmesg for disk errors.
    ru: Остановите k3s, сделайте резервную копию server/db и проверьте dmesg на ошибки диска.
  - en: The API is unavailable; running pods are not affected.
    ru: API будет недоступен; работающие поды не затрагиваются.
  - en: >-
      If you have no good backup, install sqlite3 and recover the readable data into new.db. The integrity check must
      return ok.
    ru: >-
      Если исправной резервной копии нет, установите sqlite3 и восстановите читаемые данные в new.db. Проверка
      целостности должна вернуть ok.
  - en: Replace state.db with new.db (the recovered file or your renamed backup).
    ru: Замените state.db на new.db (восстановленный файл или переименованную резервную копию).
  - en: After the restore, Kubernetes objects may be missing or outdated.
    ru: После восстановления часть объектов Kubernetes может пропасть или оказаться устаревшей.
  - en: k3s SQLite datastore is overloaded
    ru: Хранилище SQLite в k3s перегружено
  - en: The state.db database on {node} is locked or too slow for compaction to finish
    ru: База state.db на {node} заблокирована или работает так медленно, что compaction не успевает завершиться
  - en: >-
      Old revisions are deleted every 5 minutes, in transactions limited to 5 seconds. On a slow disk, compaction fails, state.db grows, and requests
      slow down until the API times out. Some releases also stopped compacting after a database lock error.
    ru: >-
      Старые ревизии удаляются каждые 5 минут транзакциями не дольше 5 секунд. На медленном диске compaction не проходит, state.db растёт, и запросы
      замедляются вплоть до таймаутов API. Некоторые версии также прекращали compaction после ошибки блокировки базы.
  - en: API requests slow down and eventually time out, while state.db keeps growing.
    ru: Запросы к API замедляются вплоть до таймаутов, а state.db продолжает расти.
  - en: k3s logs database lock or compaction errors at least 3 times in 20 minutes.
    ru: В логе k3s не менее 3 ошибок блокировки базы или compaction за 20 минут.
  - en: Check the file sizes in server/db and the disk I/O pressure.
    ru: Проверьте размер файлов в server/db и нагрузку на диск.
  - en: Stop k3s, back up server/db, and reclaim free space in state.db.
    ru: Остановите k3s, сделайте резервную копию server/db и освободите неиспользуемое место в state.db.
  - en: The API is down during this step. You need free disk space of up to three times the size of state.db.
    ru: 'API будет недоступен на время операции; свободного места может понадобиться втрое больше, чем занимает state.db.'
  - en: To prevent a recurrence, move server/db to a faster disk and upgrade k3s.
    ru: Чтобы проблема не повторилась, перенесите server/db на более быстрый диск и обновите k3s.
  - en: SQLite datastore is read-only
    ru: Хранилище SQLite доступно только для чтения
  - en: 'SQLite on {node} rejects all writes: the database is read-only'
    ru: 'SQLite на {node} отклоняет любую запись: база доступна только для чтения'
  - en: >-
      The server starts and serves reads, but writes fail. The filesystem containing server/db is mounted read-only,
      possibly after a disk error, or the files are not writable.
    ru: >-
      Сервер запускается и отвечает на запросы чтения, но запись не проходит. Файловая система с server/db смонтирована только для чтения, возможно
      после ошибки диска, или файлы недоступны для записи.
  - en: API reads work, but objects cannot be created, updated, or deleted.
    ru: Чтение через API работает, но создавать, изменять и удалять объекты нельзя.
  - en: The log shows a recent SQLite error about writing to a read-only database.
    ru: 'В логе есть свежая ошибка SQLite: попытка записи в базу, доступную только для чтения.'
  - en: Check the mount options for server/db, and check the kernel log for disk errors.
    ru: Проверьте параметры монтирования server/db и ошибки диска в логе ядра.
  - en: Once server/db is writable, restart the service.
    ru: Когда server/db станет доступен для записи, перезапустите службу.
  - en: 'Token CA hash mismatch: the token belongs to another cluster'
    ru: 'Хеш CA в токене не совпадает: токен от другого кластера'
  - en: The CA hash in the token on {node} does not match the server's CA
    ru: Хеш CA в токене на {node} не совпадает с CA сервера
  - en: >-
      A token starting with K10 contains the cluster CA hash. The responding server has a different CA: it was reinstalled, the address points to
      another cluster, or a proxy or load balancer terminates TLS.
    ru: >-
      Токен, начинающийся с K10, содержит хеш CA кластера. У отвечающего сервера другой CA: сервер переустановили, адрес указывает на другой кластер
      или TLS терминируется на прокси или балансировщике.
  - en: The node does not trust the server and cannot join the cluster.
    ru: Узел не доверяет серверу и не может присоединиться к кластеру.
  - en: The log reports that the CA hash in the token does not match the server's CA.
    ru: В логе сказано, что хеш CA в токене не совпадает с CA сервера.
  - en: Verify that the server URL points to the correct cluster.
    ru: Убедитесь, что URL сервера указывает на нужный кластер.
  - en: Kernel module for the Flannel tunnel (vxlan) is missing
    ru: Нет модуля ядра для туннеля Flannel (vxlan)
  - en: The kernel on {node} lacks the module for the Flannel tunnel (vxlan by default)
    ru: В ядре на {node} нет модуля для туннеля Flannel (по умолчанию vxlan)
  - en: >-
      Flannel runs inside k3s, so its failure stops the whole service. Ubuntu for Raspberry Pi shipped the vxlan module in a separate package. It is
      also missing after a kernel update without a reboot, and in minimal kernels for single-board computers and sandboxes.
    ru: >-
      Flannel работает внутри k3s, и его сбой останавливает всю службу. В Ubuntu для Raspberry Pi модуль vxlan поставлялся отдельным пакетом. Его
      также нет после обновления ядра без перезагрузки и в урезанных ядрах одноплатных компьютеров и изолированных сред.
  - en: Flannel fails and k3s restarts in a loop, leaving the node without a pod network.
    ru: Flannel падает, k3s циклически перезапускается, и узел остаётся без сети подов.
  - en: The k3s log shows that Flannel cannot create its tunnel because the kernel does not support it.
    ru: По логу k3s видно, что Flannel не может создать туннель, так как ядро его не поддерживает.
  - en: Load the vxlan module. If /lib/modules has no directory for the running kernel, reboot.
    ru: Загрузите модуль vxlan. Если в /lib/modules нет каталога текущего ядра, перезагрузите узел.
  - en: 'On Ubuntu, install linux-modules-extra (on Raspberry Pi: linux-modules-extra-raspi).'
    ru: В Ubuntu установите linux-modules-extra (на Raspberry Pi — linux-modules-extra-raspi).
  - en: 'Alternatively, avoid tunneling: set flannel-backend: host-gw on all servers.'
    ru: 'Либо откажитесь от туннеля: задайте flannel-backend: host-gw на всех серверах.'
  - en: All nodes must be on the same network segment.
    ru: Все узлы должны быть в одном сегменте сети.
  - en: Flannel VXLAN port or VNI is in use by another tunnel
    ru: Порт VXLAN или VNI Flannel занят другим туннелем
  - en: 'Flannel on {node} cannot create flannel.1: another VXLAN link uses port 8472 or VNI 1'
    ru: 'Flannel на {node} не может создать flannel.1: другой интерфейс VXLAN использует порт 8472 или VNI 1'
  - en: >-
      The kernel allows one VXLAN interface per combination of port and VNI. Flannel conflicts with a tunnel in your
      infrastructure, or with an interface left by Cilium or a previous cluster. On k3s, the whole service exits with
      Flannel.
    ru: >-
      Ядро допускает только один интерфейс VXLAN на каждую пару порта и VNI. С Flannel конфликтует туннель инфраструктуры либо интерфейс, оставшийся
      от Cilium или прежнего кластера. В k3s вместе с Flannel завершается вся служба.
  - en: Flannel fails, so the node has no pod network. On k3s, the whole service exits.
    ru: Flannel падает, и на узле нет сети подов. В k3s завершается вся служба.
  - en: Flannel logs that it cannot set up flannel.1 because the VXLAN port or ID is already in use.
    ru: Flannel пишет в лог, что не может настроить flannel.1, так как порт или идентификатор VXLAN уже занят.
  - en: Find the conflicting VXLAN interface.
    ru: Найдите конфликтующий интерфейс VXLAN.
  - en: >-
      Delete the conflicting VXLAN interface if it is unused. If the cluster should use another CNI plugin, set flannel-backend: none instead.
    ru: >-
      Удалите конфликтующий интерфейс VXLAN, если он не используется. Если в кластере должен быть другой плагин CNI, вместо этого задайте
      flannel-backend: none.
  - en: Kubespray playbook assertion failed
    ru: Не пройдена проверка (assertion) в плейбуке Kubespray
  - en: The Kubespray playbook stopped at a failed check
    ru: Плейбук Kubespray остановился на непройденной проверке
  - en: >-
      Before making changes, Kubespray validates the Ansible version, the inventory, and the nodes. The assertion shows
      the requirement, and the message shows what was found.
    ru: >-
      Перед изменениями Kubespray проверяет версию Ansible, inventory и узлы. В assertion указано требование, а в
      сообщении — фактическое состояние.
  - en: The playbook stops, and the installation or upgrade does not proceed.
    ru: Плейбук останавливается, установка или обновление не выполняется.
  - en: The Ansible output shows a failed assertion.
    ru: В выводе Ansible есть непройденная проверка (assertion).
  - en: >-
      Fix the issue reported by the failed Ansible assertion. The inventory variable "ip" must be a local address of the node; use access_ip for its
      external public address.
    ru: >-
      Устраните проблему, из-за которой не прошла проверка Ansible (assertion). Переменная ip в inventory должна содержать локальный адрес узла;
      внешний публичный адрес указывается в access_ip.
  - en: If the Ansible version check fails, install the version from requirements.txt in a virtual environment.
    ru: Если не пройдена проверка версии Ansible, установите версию из requirements.txt в виртуальное окружение.
  - en: Snap AppArmor profiles are not loaded
    ru: Профили AppArmor для snap не загружены
  - en: 'snapd cannot start MicroK8s on {node}: its AppArmor profiles are not loaded'
    ru: 'snapd не может запустить MicroK8s на {node}: не загружены его профили AppArmor'
  - en: >-
      Every snap process runs under an AppArmor profile. In an LXD container, or with AppArmor disabled, the profiles
      are not loaded after a reboot.
    ru: >-
      Каждому процессу snap нужен профиль AppArmor. В контейнере LXD или при отключённом AppArmor профили после
      перезагрузки не загружаются.
  - en: MicroK8s services and commands do not start on the node.
    ru: Службы и команды MicroK8s на узле не запускаются.
  - en: A recent log entry shows that the snap cannot start because its AppArmor profile is not loaded.
    ru: По свежей записи лога видно, что snap не запускается, так как его профиль AppArmor не загружен.
  - en: Load the snap-confine and MicroK8s AppArmor profiles.
    ru: Загрузите профили AppArmor для snap-confine и MicroK8s.
  - en: >-
      Enable apparmor and snapd.apparmor to load the profiles at boot; in an LXD container, add the apparmor_parser command from the previous step to
      /etc/rc.local.
    ru: >-
      Включите apparmor и snapd.apparmor, чтобы профили загружались при старте; в контейнере LXD добавьте команду apparmor_parser из предыдущего шага
      в /etc/rc.local.
  - en: MicroK8s certificate has expired
    ru: Сертификат MicroK8s истёк
  - en: A MicroK8s certificate on {node} has expired
    ru: Сертификат MicroK8s на {node} истёк
  - en: >-
      server.crt and front-proxy-client.crt are valid for one year. MicroK8s reissues them when the node's IP addresses change, not on expiration or
      restart. If server.crt expires, the API is unreachable; if front-proxy-client.crt expires, metrics and other aggregated APIs fail.
    ru: >-
      server.crt и front-proxy-client.crt действуют год. MicroK8s перевыпускает их при смене IP-адресов узла, но не по истечении срока и не при
      перезапуске. Если истёк server.crt, недоступен API; если front-proxy-client.crt — не работают метрики и другие агрегированные API.
  - en: >-
      If server.crt or the CA has expired, API clients fail with x509 errors. If front-proxy-client.crt has expired,
      metrics and other aggregated APIs fail.
    ru: >-
      Если истёк server.crt или CA, клиенты API получают ошибки x509. Если истёк front-proxy-client.crt, не работают
      метрики и другие агрегированные API.
  - en: >-
      server.crt, front-proxy-client.crt, or ca.crt has expired, or microk8s refresh-certs --check shows a negative
      number of days.
    ru: >-
      Истёк server.crt, front-proxy-client.crt или ca.crt, либо microk8s refresh-certs --check показывает отрицательное
      число дней.
  - en: Verify the system time and check which certificate has expired.
    ru: Проверьте системное время и определите, какой сертификат истёк.
  - en: Renew server.crt or front-proxy-client.crt on each node where it has expired.
    ru: Обновите server.crt или front-proxy-client.crt на каждом узле, где он истёк.
  - en: 'MicroK8s restarts. To roll back: microk8s refresh-certs --undo'
    ru: 'MicroK8s перезапустится. Для отката: microk8s refresh-certs --undo'
  - en: Renew ca.crt only if the CA itself has expired.
    ru: Обновляйте ca.crt, только если истёк сам CA.
  - en: >-
      All other nodes must leave and rejoin, pods must be restarted, and kubeconfigs must be replaced. To roll back:
      microk8s refresh-certs --undo
    ru: >-
      Придётся вывести из кластера и заново присоединить все остальные узлы, перезапустить поды и заменить файлы
      kubeconfig. Для отката: microk8s refresh-certs --undo
  - en: MicroK8s API server certificate has expired
    ru: Сертификат API-сервера MicroK8s истёк
  - en: microk8s refresh-certs lists an expired certificate
    ru: microk8s refresh-certs показывает истёкший сертификат
  - en: Renew server.crt with microk8s refresh-certs
    ru: Обновить server.crt через microk8s refresh-certs
  - en: >-
      kubelite restarts; running pods are not affected. This fix is based on the MicroK8s source code and has not been
      tested on a live node.
    ru: >-
      kubelite перезапустится; работающие поды не затрагиваются. Исправление подготовлено по исходному коду MicroK8s и на реальном узле не
      проверялось.
  - en: 'If the certificate has expired and the CA is still valid, back up the certificate and reissue it with microk8s refresh-certs.'
    ru: 'Если сертификат истёк, а CA ещё действует, сделайте резервную копию сертификата и перевыпустите его через microk8s refresh-certs.'
  - en: Rolling back restarts all of MicroK8s and restores the backup from the last certificate renewal.
    ru: >-
      Откат полностью перезапускает MicroK8s и восстанавливает резервную копию, сделанную при последнем обновлении
      сертификатов.
  - en: the certificate is valid, and the API is ready
    ru: сертификат действителен, и API готов
  - en: Renew front-proxy-client.crt with microk8s refresh-certs
    ru: Обновить front-proxy-client.crt через microk8s refresh-certs
  - en: A cgroup controller is not delegated to kubelite
    ru: Контроллер cgroup не делегирован службе kubelite
  - en: 'kubelite on {node} exits: the kubepods cgroup is missing a controller'
    ru: 'kubelite на {node} завершается: в cgroup kubepods не хватает контроллера'
  - en: >-
      The kubelet treats a cgroup as missing if one of its controllers is not enabled. This is usually cpuset, which
      systemd disables unless it is delegated to a service. The cpu controller can also be unavailable while a real-time
      process is running. The API server shares a process with the kubelet and also goes down.
    ru: >-
      kubelet считает, что cgroup нет, если в ней не включён один из контроллеров. Обычно это cpuset: systemd отключает
      его, если он не делегирован службе. Контроллер cpu тоже бывает недоступен, пока работает процесс реального
      времени. API-сервер работает в одном процессе с kubelet и падает вместе с ним.
  - en: kubelite crashes repeatedly, taking down both the kubelet and the API server on the node.
    ru: kubelite постоянно падает, и на узле не работают ни kubelet, ни API-сервер.
  - en: 'kubelite logs "failed to initialize top level QOS containers: root container [kubepods] doesn''t exist".'
    ru: 'В логе kubelite есть "failed to initialize top level QOS containers: root container [kubepods] doesn''t exist".'
  - en: Check which cgroup controllers are available and which are delegated.
    ru: Проверьте, какие контроллеры cgroup доступны и какие делегированы.
  - en: If cpuset is not delegated, set Delegate=yes for the kubelite service.
    ru: Если cpuset не делегирован, задайте Delegate=yes для службы kubelite.
  - en: 'MicroK8s restarts. To roll back: remove delegate.conf.'
    ru: MicroK8s перезапустится. Для отката удалите delegate.conf.
  - en: >-
      If the cpu cgroup controller is missing, stop the service that runs real-time threads (often rtkit-daemon) and
      restart MicroK8s.
    ru: >-
      Если нет контроллера cgroup cpu, остановите службу с потоками реального времени (часто это rtkit-daemon) и
      перезапустите MicroK8s.
  - en: kubelite cannot set up the kubepods cgroup
    ru: kubelite не может настроить cgroup kubepods
  - en: MicroK8s dqlite is bound to an IP address the node no longer has
    ru: dqlite в MicroK8s привязан к IP-адресу, которого у узла больше нет
  - en: dqlite on {node} tries to listen on {seen.address}, which is not assigned to any interface
    ru: dqlite на {node} пытается слушать адрес {seen.address}, не назначенный ни одному интерфейсу
  - en: >-
      dqlite permanently records node IP addresses at join time. When an address changes, MicroK8s updates its
      certificates but not its datastore.
    ru: >-
      dqlite запоминает IP-адреса узлов один раз, при присоединении. При смене адреса MicroK8s обновляет сертификаты, но в dqlite остаётся старый
      адрес.
  - en: dqlite does not start, and the API on the node is down.
    ru: dqlite не запускается, API на узле недоступен.
  - en: 'dqlite logs "bind: cannot assign requested address" for port 19001.'
    ru: 'В логе dqlite есть "bind: cannot assign requested address" для порта 19001.'
  - en: 'Safest option: restore the node''s old IP address and persist it in DHCP or the network configuration.'
    ru: 'Самый безопасный вариант: верните узлу прежний IP-адрес и закрепите его в DHCP или настройках сети.'
  - en: The IP address added by this command is lost on reboot. It must not be in use by another host.
    ru: IP-адрес, добавленный этой командой, пропадёт после перезагрузки. Он не должен быть занят другим хостом.
  - en: Stop MicroK8s on this node and back up the datastore.
    ru: Остановите MicroK8s на этом узле и сделайте резервную копию хранилища.
  - en: Pods on the node may stop. The backup contains all cluster Secrets.
    ru: Поды на узле могут остановиться. Резервная копия содержит все Secret кластера.
  - en: >-
      If the other nodes have quorum (2 of 3, 3 of 5), run microk8s remove-node on one of them to remove this node. Then, on this node, run microk8s
      leave and the join command printed by microk8s add-node.
    ru: >-
      Если у остальных узлов есть кворум (2 из 3, 3 из 5), удалите этот узел, выполнив на одном из них microk8s remove-node. Затем на этом узле
      выполните microk8s leave и команду присоединения из вывода microk8s add-node.
  - en: 'microk8s leave deletes this node''s copy of the data: never run it in a single-node cluster.'
    ru: 'microk8s leave удаляет копию данных на этом узле: не выполняйте эту команду в кластере из одного узла.'
  - en: 'In a single-node cluster, set the new address in info.yaml, cluster.yaml, and localnode.yaml, then reconfigure dqlite.'
    ru: >-
      В кластере из одного узла укажите новый адрес в info.yaml, cluster.yaml и localnode.yaml, затем переконфигурируйте dqlite.
  - en: 'Rewrites the dqlite member list. Nodes removed from the list must stay stopped until they rejoin. To roll back: restore the backup.'
    ru: >-
      Список участников dqlite будет перезаписан. Исключённые узлы нельзя запускать до повторного присоединения. Для отката восстановите резервную
      копию.
  - en: Verify that MicroK8s is running and take a backup.
    ru: Убедитесь, что MicroK8s работает, и сделайте резервную копию.
  - en: dqlite cannot bind to its configured IP address
    ru: dqlite не может открыть порт на IP-адресе из своей конфигурации
  - en: MicroK8s dqlite datastore is corrupted
    ru: Хранилище dqlite в MicroK8s повреждено
  - en: 'dqlite on {node} cannot load its data: the files are damaged'
    ru: 'dqlite на {node} не может загрузить данные: файлы повреждены'
  - en: >-
      A power loss or full disk left a partially written segment or snapshot. dqlite exits on every start and the API
      server keeps waiting for it, although microk8s inspect may still list all services as running.
    ru: >-
      Из-за отключения питания или заполненного диска сегмент или снапшот записан не полностью. dqlite завершается при
      каждом запуске, а API-сервер продолжает его ждать, хотя microk8s inspect может показывать, что все службы
      работают.
  - en: dqlite crashes on every start, and the API on the node is down.
    ru: dqlite падает при каждом запуске, API на узле недоступен.
  - en: dqlite logs a raft_start() error about a segment, LZ4F decompression, or corrupt data.
    ru: В логе dqlite есть ошибка raft_start(), связанная с сегментом, распаковкой LZ4F или повреждением данных.
  - en: >-
      In a single-node cluster, move the segment named in the error, all later segments, and the open-* files to another directory. For an LZ4F or
      snapshot error, move the latest snapshot and its .meta file instead. Then start MicroK8s.
    ru: >-
      В кластере из одного узла перенесите в другой каталог указанный в ошибке сегмент, все последующие сегменты и файлы open-*. При ошибке LZ4F или
      снапшота перенесите вместо них последний снапшот и его файл .meta. Затем запустите MicroK8s.
  - en: 'Data in the moved files and any later writes may be lost. To roll back: restore the backup.'
    ru: >-
      Данные из перенесённых файлов и более поздние записи могут быть потеряны. Для отката восстановите резервную копию.
  - en: 'If dqlite still does not start, reinstall MicroK8s and restore a backup.'
    ru: 'Если dqlite по-прежнему не запускается, переустановите MicroK8s и восстановите резервную копию.'
  - en: All changes since the backup are lost.
    ru: Все изменения после создания резервной копии будут потеряны.
  - en: dqlite cannot load its files
    ru: dqlite не может загрузить свои файлы
  - en: MicroK8s dqlite membership file or key pair is missing
    ru: У dqlite в MicroK8s нет файла с данными участников или пары ключей
  - en: 'dqlite on {node} exits on startup: its membership files or keys are missing or invalid'
    ru: 'dqlite на {node} завершается при запуске: файлы состава кластера или ключи отсутствуют либо некорректны'
  - en: >-
      dqlite stores info.yaml, cluster.yaml, cluster.crt, and cluster.key in its data directory. Emptying the directory
      deletes them, and the key pair is not regenerated.
    ru: >-
      dqlite хранит info.yaml, cluster.yaml, cluster.crt и cluster.key в каталоге данных. При очистке каталога они
      удаляются, а пара ключей заново не создаётся.
  - en: dqlite exits on startup, and the API on the node is down.
    ru: dqlite завершается при запуске, API на узле недоступен.
  - en: >-
      dqlite logs that info.yaml and cluster.yaml are inconsistent, or that it cannot load cluster.yaml or its key pair.
    ru: >-
      dqlite пишет в лог, что info.yaml и cluster.yaml не согласованы или что не удаётся загрузить cluster.yaml либо
      пару ключей.
  - en: >-
      Restore the missing files from a backup or an earlier snap revision. You can copy cluster.yaml, cluster.crt, and
      cluster.key from another member, but never info.yaml.
    ru: >-
      Восстановите недостающие файлы из резервной копии или предыдущей ревизии snap. С другого участника можно
      скопировать cluster.yaml, cluster.crt и cluster.key, но не info.yaml.
  - en: dqlite member list or key pair is missing
    ru: У dqlite нет списка участников или пары ключей
  - en: MicroK8s dqlite datastore has no leader
    ru: У хранилища dqlite в MicroK8s нет лидера
  - en: dqlite on {node} cannot find a leader among its known members
    ru: dqlite на {node} не находит лидера среди известных участников
  - en: >-
      Electing a leader requires a majority of the voters in cluster.yaml: 2 of 3, or 2 of 2. Voters may be down, unreachable on port 19001, or listed
      under an old name or address. A power loss can also leave cluster.yaml empty.
    ru: >-
      Для выбора лидера нужно большинство голосующих участников из cluster.yaml: 2 из 3 или 2 из 2. Возможно, участники не работают, недоступны по
      порту 19001 либо записаны под старым именем или адресом. Файл cluster.yaml также мог оказаться пустым после отключения питания.
  - en: API requests fail or time out, and no new pods are scheduled.
    ru: Запросы к API завершаются ошибкой или таймаутом, новые поды не планируются.
  - en: >-
      Too few dqlite voters are reachable for quorum, or the log repeatedly shows "no available dqlite leader server
      found".
    ru: >-
      Доступных голосующих участников dqlite не хватает для кворума, либо в логе повторяется "no available dqlite leader
      server found".
  - en: >-
      Find the voters (Role: 0) in cluster.yaml. Start any that are down, open port 19001 between them, and revert any
      name or address change. dqlite recovers automatically once it has quorum.
    ru: >-
      Найдите голосующих участников (Role: 0) в cluster.yaml. Запустите остановленные узлы, откройте порт 19001 между участниками и верните прежние
      имена и адреса, если они менялись. При наличии кворума dqlite восстановится автоматически.
  - en: 'If cluster.yaml is empty, copy it from another member or, in a single-node cluster, generate it from info.yaml.'
    ru: 'Если cluster.yaml пуст, скопируйте его с другого участника, а в кластере из одного узла создайте из info.yaml.'
  - en: >-
      If quorum is permanently lost, stop all nodes, keep only this node in cluster.yaml with its current address as in
      info.yaml, and reconfigure dqlite.
    ru: >-
      Если кворум потерян безвозвратно, остановите все узлы, оставьте в cluster.yaml только этот узел с текущим адресом,
      как в info.yaml, и переконфигурируйте dqlite.
  - en: dqlite cannot find a leader
    ru: dqlite не находит лидера
  - en: A dqlite member reports no known leader
    ru: Участник dqlite сообщает, что лидер неизвестен
  - en: A dqlite member is not responding
    ru: Участник dqlite не отвечает
  - en: MicroK8s datastore (dqlite) is overloaded
    ru: Хранилище MicroK8s (dqlite) перегружено
  - en: dqlite requests on {node} time out waiting for the database
    ru: Запросы dqlite на {node} завершаются по таймауту в ожидании базы данных
  - en: >-
      dqlite uses one CPU core on the leader and handles writes one at a time. With a slow disk or a write-heavy client,
      requests time out, and kubelite loses its leases and exits.
    ru: >-
      dqlite использует одно ядро CPU на узле-лидере и выполняет записи по очереди. Если диск медленный или клиент
      записывает слишком много, возникают таймауты, а kubelite теряет lease и завершается.
  - en: API requests time out. kubelite loses its leases and restarts.
    ru: Запросы к API завершаются по таймауту. kubelite теряет lease и перезапускается.
  - en: >-
      dqlite repeatedly logged "database is locked" or "context deadline exceeded" in the last 5 minutes. kubelite may
      also log "leaderelection lost".
    ru: >-
      В логе dqlite за последние 5 минут повторяется "database is locked" или "context deadline exceeded". В логе
      kubelite также может быть сообщение "leaderelection lost".
  - en: 'On each node, check whether dqlite saturates a CPU core or waits on disk I/O.'
    ru: Проверьте на каждом узле, упирается ли dqlite в ядро CPU или в диск.
  - en: Take a backup, find the resource type with the most objects, and stop the client that writes them.
    ru: >-
      Создайте резервную копию, выясните, объектов какого типа больше всего, и остановите клиент, который их записывает.
  - en: 'Restart dqlite and kubelite one node at a time: at most 1 of 3 voters can be down at once.'
    ru: 'Перезапустите dqlite и kubelite на узлах по очереди: из 3 голосующих узлов можно остановить только 1.'
  - en: >-
      For a permanent fix, move the datastore to an SSD and update MicroK8s to the latest revision in its snap channel.
    ru: >-
      Чтобы проблема не повторялась, перенесите хранилище на SSD и обновите MicroK8s до последней ревизии в его канале
      snap.
  - en: 'MicroK8s restarts. To roll back: snap revert microk8s'
    ru: 'MicroK8s перезапустится. Откат: snap revert microk8s'
  - en: dqlite request failed after retries
    ru: Запрос dqlite не выполнен после повторных попыток
  - en: 'kubelite exited: lease renewal timed out'
    ru: 'kubelite завершился: таймаут продления lease'
  - en: MicroK8s join token is invalid
    ru: Токен присоединения MicroK8s недействителен
  - en: The join token of {node} was already used, has expired, or was issued by another node
    ru: Токен присоединения {node} уже использован, истёк или выдан другим узлом
  - en: A token from microk8s add-node is valid for one join, and only on the node that issued it.
    ru: Токен из microk8s add-node одноразовый, и принимает его только тот узел, который его выдал.
  - en: microk8s join fails and the node is not added to the cluster.
    ru: microk8s join завершается ошибкой, узел не добавляется в кластер.
  - en: MicroK8s reported an invalid join token in the last 10 minutes.
    ru: За последние 10 минут MicroK8s сообщал о недействительном токене присоединения.
  - en: Create a new token on a cluster node, then run the printed command on the joining node.
    ru: Создайте новый токен на узле кластера и выполните выведенную команду на добавляемом узле.
  - en: MicroK8s cannot resolve the joining node's hostname
    ru: MicroK8s не может разрешить имя добавляемого узла
  - en: On the node that handles the join request, {seen.name} does not resolve to {seen.address}
    ru: На узле, принимающем запрос на присоединение, имя {seen.name} не разрешается в {seen.address}
  - en: >-
      The MicroK8s API server connects to nodes by hostname, so a node with an unresolvable name is rejected. The error appears on the joining node,
      but the /etc/hosts entry is missing on the existing nodes.
    ru: >-
      API-сервер MicroK8s обращается к узлам по имени, поэтому узел, чьё имя не разрешается, отклоняется. Ошибка выводится на добавляемом узле, хотя
      записи в /etc/hosts не хватает на остальных узлах.
  - en: The join request is rejected and the node is not added to the cluster.
    ru: Запрос на присоединение отклоняется, узел не добавляется в кластер.
  - en: In the last 10 minutes, MicroK8s reported that the joining node's hostname does not resolve to its IP address.
    ru: За последние 10 минут MicroK8s сообщал, что имя добавляемого узла не разрешается в его IP-адрес.
  - en: 'Add the joining node''s hostname to /etc/hosts on every control plane node, or to DNS.'
    ru: Добавьте имя нового узла в /etc/hosts на каждом узле control plane или в DNS.
  - en: The /etc/hosts entry affects all processes on the nodes where you add it.
    ru: 'Запись в /etc/hosts повлияет на все процессы узлов, где она добавлена.'
  - en: Create a new token on a control plane node and retry the join.
    ru: Создайте новый токен на узле control plane и повторите присоединение.
  - en: 'Node is uninitialized: cloud controller manager is not running'
    ru: 'Узел не инициализирован: cloud controller manager не запущен'
  - en: 'A node still has the "uninitialized" taint: no cloud controller has initialized it'
    ru: 'На узле остаётся taint uninitialized: cloud controller не инициализировал узел'
  - en: >-
      With an external cloud provider, each node is tainted until the cloud controller manager sets its addresses. In
      k3s and RKE2, setting a provider or disable-cloud-controller disables the built-in controller.
    ru: >-
      При внешнем облачном провайдере taint остаётся на узле, пока cloud controller manager не задаст его адреса. В k3s
      и RKE2 указание провайдера или disable-cloud-controller отключает встроенный контроллер.
  - en: Pods that do not tolerate the taint are not scheduled to the node and may stay Pending.
    ru: Поды без toleration к этому taint не планируются на узел и могут оставаться в Pending.
  - en: The node still has the node.cloudprovider.kubernetes.io/uninitialized taint.
    ru: На узле остаётся taint node.cloudprovider.kubernetes.io/uninitialized.
  - en: Check that a cloud controller pod is running and read its log.
    ru: Проверьте, запущен ли под cloud controller, и посмотрите его лог.
  - en: >-
      Install the cloud provider's controller or fix its credentials. Alternatively, remove the provider from the config
      and restart the service.
    ru: >-
      Установите контроллер облачного провайдера или исправьте его учётные данные. Другой вариант: удалите провайдера из
      конфигурации и перезапустите службу.
  - en: RKE2 passes an invalid flag to a component
    ru: RKE2 передаёт компоненту недопустимый флаг
  - en: A component started by RKE2 on {node} rejects {seen.flag} and exits immediately
    ru: Компонент, запускаемый RKE2 на {node}, отклоняет {seen.flag} и сразу завершается
  - en: >-
      RKE2 passes kubelet-arg, kube-apiserver-arg, and similar options through unchanged. A flag that is misspelled, was
      removed in an upgrade, or has an invalid value crashes the component on every start. The service may still look
      healthy.
    ru: >-
      RKE2 передаёт kubelet-arg, kube-apiserver-arg и подобные параметры как есть. Если флаг написан с опечаткой, удалён
      при обновлении или имеет неверное значение, компонент падает при каждом запуске. Служба при этом может выглядеть
      исправной.
  - en: >-
      The kubelet or a control plane component exits on every start. The node is NotReady, or the API, scheduling, or
      controllers are down.
    ru: >-
      kubelet или компонент control plane завершается при каждом запуске. Узел в NotReady либо не работают API,
      планировщик или контроллеры.
  - en: On an RKE2 node, the kubelet or a control plane component is down and logs "unknown flag" or "invalid argument".
    ru: >-
      На узле RKE2 kubelet или компонент control plane не работает и пишет в лог "unknown flag" или "invalid argument".
  - en: Find the invalid flag in the RKE2 config (search without the leading dashes).
    ru: 'Найдите ошибочный флаг в конфигурации RKE2: там он указан без начальных дефисов.'
  - en: >-
      Fix the flag in the config, or in Rancher if it manages the node, and restart RKE2. Do not edit the manifests:
      RKE2 regenerates them on every start.
    ru: >-
      Исправьте флаг в конфигурации или в Rancher, если он управляет узлом, и перезапустите RKE2. Не правьте манифесты:
      RKE2 пересоздаёт их при каждом запуске.
  - en: kubelet rejected a flag value
    ru: kubelet отклонил значение флага
  - en: Control plane component has an invalid flag
    ru: Недопустимый флаг компонента control plane
  - en: Execution of RKE2 or k3s binaries is denied
    ru: Запуск бинарных файлов RKE2 или k3s запрещён
  - en: >-
      containerd and the kubelet are extracted under /var/lib/rancher and are not installed from OS packages. They can be blocked by fapolicyd
      ("operation not permitted"), or by a noexec mount or SELinux ("permission denied").
    ru: >-
      containerd и kubelet распаковываются в /var/lib/rancher, а не ставятся из пакетов ОС. Их может блокировать fapolicyd ("operation not
      permitted"), а также монтирование с noexec или SELinux ("permission denied").
  - en: containerd or the kubelet cannot start. The node is NotReady or never registers.
    ru: containerd или kubelet не запускается. Узел в NotReady или не регистрируется.
  - en: The recent service log shows "operation not permitted" or "permission denied" when executing a bundled binary.
    ru: >-
      В свежем логе службы есть "operation not permitted" или "permission denied" при запуске бинарного файла
      дистрибутива.
  - en: Check fapolicyd, mount options, and SELinux denials.
    ru: 'Проверьте fapolicyd, опции монтирования и отказы в доступе от SELinux.'
  - en: If fapolicyd blocks the binaries, allow execution from the RKE2 or k3s directories.
    ru: Если запуск блокирует fapolicyd, разрешите выполнение файлов из каталогов RKE2 или k3s.
  - en: Any binary in these directories can run.
    ru: Из этих каталогов можно будет запустить любой файл.
  - en: >-
      If noexec is the cause, remove it from the mount options and /etc/fstab. If SELinux is the cause, install
      rke2-selinux or k3s-selinux.
    ru: >-
      Если причина в noexec, уберите его из опций монтирования и /etc/fstab. Если причина в SELinux, установите
      rke2-selinux или k3s-selinux.
  - en: etcd user required by the CIS profile is missing
    ru: Нет пользователя etcd, необходимого для профиля CIS
  - en: RKE2 on {node} uses the CIS profile, but the host has no etcd user or group
    ru: RKE2 на {node} использует профиль CIS, но на узле нет пользователя или группы etcd
  - en: >-
      With the CIS profile, etcd runs as non-root. RKE2 does not create the account and exits at startup if it is
      missing.
    ru: С профилем CIS etcd работает не от root. RKE2 не создаёт учётную запись и без неё завершается при запуске.
  - en: rke2-server exits on every start, so the control plane on this node does not come up.
    ru: rke2-server завершается при каждом запуске, control plane на узле не поднимается.
  - en: RKE2 logged a missing etcd user or group in the last 10 minutes.
    ru: За последние 10 минут RKE2 сообщал об отсутствии пользователя или группы etcd.
  - en: Create the etcd group and user, then restart rke2-server.
    ru: Создайте группу и пользователя etcd и перезапустите rke2-server.
  - en: Create the etcd account
    ru: Создать учётную запись etcd
  - en: Login is disabled for the account. The failing service is restarted.
    ru: Вход под этой учётной записью запрещён. Падающая служба будет перезапущена.
  - en: Create the etcd group if missing.
    ru: Создайте группу etcd, если её нет.
  - en: Create the etcd user if missing.
    ru: Создайте пользователя etcd, если его нет.
  - en: Join URL points to the API server instead of the supervisor
    ru: URL присоединения указывает на API-сервер вместо supervisor
  - en: The "server" setting on {node} points to an API server, but RKE2 registers nodes on port 9345
    ru: Параметр server на {node} указывает на API-сервер; RKE2 регистрирует узлы на порту 9345
  - en: >-
      The RKE2 supervisor serves /cacerts without authentication. A 401 means that another service responded, usually the API server on 6443, which is
      the right port only for k3s. The token is not checked at this stage.
    ru: >-
      RKE2 supervisor отдаёт /cacerts без аутентификации. Ответ 401 приходит от другого сервиса, обычно от API-сервера на порту 6443, который подходит
      только для k3s. Токен на этом этапе не проверяется.
  - en: The node cannot download the cluster CA and does not join.
    ru: Узел не может получить CA кластера и не присоединяется.
  - en: The service log shows a 401 response to a /cacerts request in the last 10 minutes.
    ru: В логе службы за последние 10 минут есть ответ 401 на запрос /cacerts.
  - en: >-
      Set "server: https://SERVER:9345" in config.yaml (for k3s, use port 6443 of a k3s server) and restart the service.
      If you use a load balancer, it must pass that port through.
    ru: >-
      Задайте server: https://SERVER:9345 в config.yaml (для k3s — порт 6443 сервера k3s) и перезапустите службу.
      Балансировщик должен пробрасывать этот порт без изменений.
  - en: Upgrade removed the containerd shim used by existing pods
    ru: 'При обновлении удалён containerd shim, нужный существующим подам'
  - en: Pods on {node} were started with a shim binary that no longer exists
    ru: Поды на {node} запущены через исполняемый файл shim, которого больше нет
  - en: >-
      containerd stores each pod's shim path, which is in the directory of the release that started the pod. Some 2026
      releases delete older release directories, so containers in those pods can no longer start.
    ru: >-
      containerd хранит для каждого пода путь к shim, а тот лежит в каталоге релиза, при котором под был запущен. Некоторые релизы 2026 года удаляют
      каталоги старых релизов, и контейнеры таких подов больше не запускаются.
  - en: Containers in pods created before the upgrade cannot start or restart.
    ru: Контейнеры подов, созданных до обновления, не запускаются и не перезапускаются.
  - en: In the last 10 minutes, the runtime reported a missing shim binary from an earlier release.
    ru: За последние 10 минут runtime сообщал об отсутствии бинарного файла shim прежней версии.
  - en: Recreate all pods on the node, then upgrade to the latest patch release.
    ru: Пересоздайте все поды узла, затем установите последнюю патч-версию.
  - en: All containers on this node are stopped and recreated.
    ru: Все контейнеры узла будут остановлены и пересозданы.
  - en: Rancher probes fail on expired certificates
    ru: Пробы Rancher не проходят из-за истёкших сертификатов
  - en: 'Rancher is waiting for the controller manager and scheduler on {node}: their certificates have likely expired'
    ru: 'Rancher ждёт controller manager и планировщик на {node}: вероятно, их сертификаты истекли'
  - en: >-
      In Rancher-provisioned clusters, the controller manager and scheduler use self-signed serving certificates valid
      for one year, and older releases never renew them. The cluster works, but Rancher keeps waiting for its probes to
      pass.
    ru: >-
      В кластерах, созданных Rancher, controller manager и планировщик используют самоподписанные серверные сертификаты
      сроком на год, и старые версии их не продлевают. Кластер работает, но Rancher бесконечно ждёт прохождения проб.
  - en: Rancher is stuck at "waiting for probes". The cluster itself keeps working.
    ru: Rancher зависает на "waiting for probes". Сам кластер продолжает работать.
  - en: >-
      Rancher is waiting for the kube-controller-manager or kube-scheduler probe, and a request fails with "certificate
      has expired".
    ru: >-
      Rancher ждёт пробу kube-controller-manager или kube-scheduler, а запрос завершается ошибкой "certificate has
      expired".
  - en: Check when the controller manager and scheduler certificates expire.
    ru: Проверьте срок действия сертификатов controller manager и планировщика.
  - en: >-
      On every server, move the controller manager and scheduler certificates and keys aside, then restart both
      containers to regenerate them.
    ru: >-
      На каждом сервере перенесите сертификаты и ключи controller manager и планировщика в другой каталог и
      перезапустите оба контейнера: они создадут новые.
  - en: The controller manager and scheduler restart; running pods are not affected.
    ru: Controller manager и планировщик перезапустятся; работающие поды не затрагиваются.
  - en: Rancher is waiting for the controller manager or scheduler probe
    ru: Rancher ждёт прохождения пробы controller manager или планировщика
  - en: Certificate rejected as expired
    ru: Сертификат отклонён как истёкший
  - en: nm-cloud-setup prevents RKE2 or k3s from starting
    ru: nm-cloud-setup мешает запуску RKE2 или k3s
  - en: '{unit.kubelet} on {node} does not start: nm-cloud-setup is enabled'
    ru: '{unit.kubelet} на {node} не запускается: включён nm-cloud-setup'
  - en: >-
      NetworkManager's nm-cloud-setup misroutes return traffic to pods. The RKE2 or k3s unit checks before every start whether nm-cloud-setup is
      enabled and, if so, fails without an error message.
    ru: >-
      nm-cloud-setup из NetworkManager нарушает маршрутизацию обратного трафика к подам. Юнит RKE2 или k3s перед каждым
      запуском проверяет, включён ли nm-cloud-setup, и если да, завершается без сообщения.
  - en: The service does not start. The node is NotReady or never registers.
    ru: Служба не запускается. Узел в NotReady или не регистрируется.
  - en: The unit is not active, and its ExecStartPre check for nm-cloud-setup.service exited with status 1.
    ru: Юнит неактивен, а его проверка nm-cloud-setup.service в ExecStartPre завершилась с кодом 1.
  - en: Disable nm-cloud-setup and its timer. RKE2 or k3s tries to start again automatically.
    ru: Отключите nm-cloud-setup и его таймер. RKE2 или k3s автоматически повторит попытку запуска.
  - en: Secondary cloud IP addresses are no longer configured automatically.
    ru: Дополнительные облачные IP-адреса перестанут настраиваться автоматически.
  - en: Pre-start check found nm-cloud-setup enabled
    ru: Проверка перед запуском обнаружила включённый nm-cloud-setup
  - en: SELinux policy for RKE2 or k3s is not installed
    ru: Не установлена политика SELinux для RKE2 или k3s
  - en: 'SELinux is enabled for RKE2 or k3s on {node}, but the required SELinux policy is not applied'
    ru: 'Для RKE2 или k3s на {node} включён SELinux, но нужная политика SELinux не применена'
  - en: >-
      The policy ships in the rke2-selinux and k3s-selinux packages, not in the tarball. Without it, containers cannot
      access their files and the control plane never responds.
    ru: >-
      Политика поставляется в пакетах rke2-selinux и k3s-selinux, а не в архиве. Без неё у контейнеров нет доступа к
      своим файлам и control plane не отвечает.
  - en: Containers cannot access their files, and the control plane does not come up.
    ru: У контейнеров нет доступа к своим файлам, control plane не поднимается.
  - en: >-
      The service warns that its SELinux policy is not applied and was still waiting for the datastore in the last 2
      minutes.
    ru: Служба предупреждает, что её политика SELinux не применена, и в последние 2 минуты всё ещё ждала хранилище.
  - en: Check the SELinux mode and denials.
    ru: Проверьте режим SELinux и записи об отказах в доступе.
  - en: Install rke2-selinux (k3s-selinux for k3s), relabel the files, and restart the service.
    ru: Установите rke2-selinux (для k3s — k3s-selinux), обновите метки файлов и перезапустите службу.
  - en: k3s or RKE2 is up and running
    ru: k3s или RKE2 запущен и работает
  - en: RKE2 control plane static pods do not start
    ru: Статические поды control plane в RKE2 не запускаются
  - en: RKE2 on {node} has been waiting several minutes for the {seen.pod} pod
    ru: RKE2 на {node} уже несколько минут ждёт запуска пода {seen.pod}
  - en: >-
      RKE2 only writes the static pod manifests and then waits indefinitely for the pods. Pod startup errors are in the kubelet and containerd log
      files, not in the journal.
    ru: >-
      RKE2 только записывает манифесты и бесконечно ждёт запуска подов. Ошибки их запуска пишутся в лог-файлы kubelet и containerd, а не в журнал
      systemd.
  - en: RKE2 startup hangs and the API on this node is unavailable.
    ru: Запуск RKE2 зависает, API на этом узле недоступен.
  - en: >-
      RKE2 logged at least 9 times that the etcd or kube-apiserver pod is not synced or not found, and is still waiting.
    ru: >-
      RKE2 не менее 9 раз сообщил, что под etcd или kube-apiserver не синхронизирован или не найден, и продолжает ждать.
  - en: Check the kubelet and containerd logs.
    ru: Проверьте логи kubelet и containerd.
  - en: If the logs show no errors, kill leftover processes and start RKE2 again.
    ru: Если ошибок в логах нет, завершите оставшиеся процессы и снова запустите RKE2.
  - en: All pods on this node are stopped.
    ru: Все поды узла будут остановлены.
  - en: RKE2 is waiting for a control plane pod
    ru: RKE2 ждёт запуска пода control plane
  - en: Firewall blocks RKE2 supervisor port 9345
    ru: Файрвол блокирует порт 9345 (RKE2 supervisor)
  - en: A firewall rule on {node} blocks port 9345 for other nodes
    ru: Правило файрвола на {node} блокирует порт 9345 для других узлов
  - en: >-
      Agents and other servers connect to port 9345 on every start and keep a tunnel open for kubectl logs and exec. Standard Kubernetes port lists do
      not include this port. The server itself is healthy.
    ru: >-
      Агенты и другие серверы подключаются к порту 9345 при каждом запуске и держат туннель для kubectl logs и exec. В стандартных списках портов
      Kubernetes этот порт не указан. Сам сервер исправен.
  - en: Other nodes cannot join or start through this server. kubectl logs and exec fail for their pods.
    ru: >-
      Другие узлы не могут присоединиться или запуститься через этот сервер. Для их подов не работают kubectl logs и
      exec.
  - en: The server listens on 9345, a firewall rule blocks the port, and a connection from another node fails.
    ru: Сервер слушает порт 9345, правило файрвола его блокирует, и соединение с другого узла не устанавливается.
  - en: Allow 9345/tcp from the other nodes in your firewall manager. The nodes reconnect automatically.
    ru: Откройте 9345/tcp для других узлов в настройках файрвола. Узлы переподключатся автоматически.
  - en: RKE2 supervisor port 9345
    ru: Порт 9345 (RKE2 supervisor)
  - en: 'A process is listening on the port, but a firewall rule blocks it: {firewall.blocks}'
    ru: 'Порт прослушивается, но заблокирован правилом файрвола: {firewall.blocks}'
  - en: No blocked connections to port 9345 detected
    ru: Блокировка соединений с портом 9345 не обнаружена
  - en: Nothing is listening on port 9345
    ru: Порт 9345 не прослушивается
  - en: kubelet child process exited
    ru: Дочерний процесс kubelet завершился
  - en: kubelet child process
    ru: Дочерний процесс kubelet
  - en: The kubelet keeps exiting, and its parent service keeps restarting it
    ru: kubelet постоянно завершается, и родительская служба запускает его заново
  - en: No child process exits detected
    ru: Падений дочернего процесса не обнаружено
  - en: Distribution-managed static pods
    ru: Статические поды дистрибутива
  - en: 'The distribution''s static pods are running'
    ru: Статические поды дистрибутива работают
  - en: 'None of the distribution''s static pods are running'
    ru: Ни один статический под дистрибутива не работает
  - en: No distribution-managed static pods on this node
    ru: 'На узле нет статических подов, которыми управляет дистрибутив'
  - en: dqlite members and reachability
    ru: Участники dqlite и их доступность
  - en: k0s etcd member list
    ru: Список участников etcd в k0s
  - en: k0s listed the etcd members
    ru: k0s вывел список участников etcd
  - en: EtcdMember objects were queried
    ru: Запрошены объекты EtcdMember
  - en: No resources found in the API
    ru: Ресурсы в API не найдены
  - en: microk8s inspect reports a stopped service
    ru: microk8s inspect сообщает об остановленной службе
  - en: microk8s inspect reports kubelite running
    ru: microk8s inspect сообщает, что kubelite работает
  - en: dqlite quorum
    ru: Кворум dqlite
  - en: 'No dqlite quorum: unreachable voters include {subject}'
    ru: 'Нет кворума dqlite: среди недоступных голосующих узлов — {subject}'
  - en: Voter {subject} is unreachable; dqlite still has quorum
    ru: Голосующий узел {subject} недоступен; кворум dqlite сохранён
  - en: All dqlite voters are reachable
    ru: Все голосующие узлы dqlite доступны
  - en: No dqlite on this node
    ru: На узле нет dqlite
  - en: k0s etcd membership
    ru: Состав кластера etcd в k0s
  - en: '{distribution.unstarted-peer} was added to etcd but never started'
    ru: '{distribution.unstarted-peer} добавлен в etcd, но ни разу не запускался'
  - en: etcd members have no EtcdMember objects in the API
    ru: Для участников etcd нет объектов EtcdMember в API
  - en: No issues in the k0s etcd member list
    ru: Список участников etcd в k0s в порядке
  - en: k0s etcd member list is not available
    ru: Не удалось получить список участников etcd в k0s
  - en: Services in microk8s inspect
    ru: Службы в microk8s inspect
  - en: '{seen.service} is not running'
    ru: Служба {seen.service} не запущена
  - en: kubelite is running
    ru: kubelite работает
  - en: No microk8s inspect output
    ru: Нет вывода microk8s inspect
  - en: Distribution config
    ru: Конфигурация дистрибутива
  - en: Datastore type and size
    ru: Тип и размер хранилища
  - en: Address of the server to join
    ru: Адрес сервера для присоединения
  - en: Other cluster nodes known to this node
    ru: 'Другие узлы кластера, известные этому узлу'
  - en: containerd child process exited
    ru: Дочерний процесс containerd завершился
  - en: containerd child process
    ru: Дочерний процесс containerd
  - en: 'containerd exits, causing its parent service to fail'
    ru: 'containerd завершается, из-за чего падает родительская служба'
  - en: Distribution datastore
    ru: Хранилище дистрибутива
  - en: Database hostname {subject} does not resolve
    ru: Имя сервера базы данных {subject} не разрешается
  - en: Database at {subject} is not accepting connections
    ru: База данных {subject} не принимает соединения
  - en: '{subject} has grown to {distribution.datastore-kb} kB: old revisions are not being compacted'
    ru: 'Размер {subject} вырос до {distribution.datastore-kb} кБ: compaction старых ревизий не выполняется'
  - en: 'dqlite has two voters: losing either one breaks quorum'
    ru: 'В dqlite два голосующих узла: при отказе любого теряется кворум'
  - en: '{subject}, {distribution.datastore-kb} kB'
    ru: '{subject}, {distribution.datastore-kb} кБ'
  - en: 'External datastore: {distribution.datastore}'
    ru: 'Внешнее хранилище: {distribution.datastore}'
  - en: No distribution-managed datastore
    ru: У дистрибутива нет собственного хранилища
  - en: Restart the server to renew its certificates
    ru: Перезапустить сервер для продления сертификатов
  - en: >-
      The API on this server will be briefly unavailable; running pods are not affected. Copies of its kubeconfig must be
      replaced. If the old certificates are restored, the next start renews them again.
    ru: >-
      API этого сервера будет временно недоступен; работающие поды не затрагиваются. Копии его kubeconfig нужно
      заменить. Если вернуть старые сертификаты, следующий запуск снова их продлит.
  - en: 'Back up the certificates, restart the service, and wait for new certificates to be issued.'
    ru: 'Создайте резервную копию сертификатов, перезапустите службу и дождитесь выпуска новых сертификатов.'
  - en: Reissue all server certificates
    ru: Перевыпустить все сертификаты сервера
  - en: >-
      The API on this server will be briefly unavailable; running pods are not affected. The CAs do not change. The old
      certificates are backed up next to the tls directory.
    ru: >-
      API этого сервера будет временно недоступен; работающие поды не затрагиваются. CA не меняются. Резервная копия
      старых сертификатов останется рядом с каталогом tls.
  - en: >-
      Back up the certificates, stop the service, run the "certificate rotate" subcommand of k3s or rke2, and start the
      service.
    ru: >-
      Создайте резервную копию сертификатов, остановите службу, выполните подкоманду certificate rotate в k3s или rke2 и
      запустите службу.
  - en: Restart the agent to get new certificates from the server
    ru: Перезапустить агент для получения новых сертификатов с сервера
  - en: 'Running pods are not affected. The old certificates cannot be restored: the agent replaces them on every start.'
    ru: 'Работающие поды не затрагиваются. Старые сертификаты вернуть нельзя: они заменяются при каждом запуске.'
  - en: Restart the agent service if its server presents a valid certificate.
    ru: Перезапустите службу агента, если сервер предъявляет действительный сертификат.
  - en: the agent has new certificates and its kubelet responds
    ru: у агента новые сертификаты и его kubelet отвечает
  - en: the certificates are renewed and the server is running or waiting for other etcd members
    ru: сертификаты обновлены, сервер работает или ждёт других участников etcd
  - en: >-
      OpenShift or OKD detected: Gordian checks the host, CRI-O, and the kubelet, but not the operators or the control
      plane they manage (oc get clusteroperators). Fixes are not available; make changes in a MachineConfig
    ru: >-
      Обнаружен OpenShift или OKD: Gordian проверяет узел, CRI-O и kubelet, но не операторы и управляемый ими control
      plane (oc get clusteroperators). Исправления недоступны; вносите изменения через MachineConfig
  - en: The token has no CA hash, so the CA is not verified; the node still joins
    ru: В токене нет хеша CA, поэтому CA не проверяется; узел всё равно присоединяется
  - en: >-
      k3s and RKE2 try to load every kernel module they might need; failures for built-in or unused modules are harmless
    ru: >-
      k3s и RKE2 пытаются загрузить все модули ядра, которые могут понадобиться; ошибки загрузки встроенных и
      неиспользуемых модулей можно игнорировать
  - en: RKE2 logs on every start that the optional CIS hardening profile is off
    ru: RKE2 при каждом запуске сообщает, что необязательный профиль CIS выключен
  - en: RKE2 searches each tarball for its runtime image and pulls it if not found
    ru: RKE2 ищет образ runtime в каждом архиве и скачивает его, если не находит
  - en: Pods survive a service restart by design; systemd logs their leftover processes
    ru: 'При перезапуске службы поды продолжают работать, поэтому systemd сообщает об оставшихся процессах; это нормально'
  - en: >-
      k3s or RKE2 ignores a config.yaml key that the current subcommand does not recognize; this does not block startup
    ru: k3s или RKE2 пропускает ключ config.yaml, неизвестный текущей подкоманде; запуску это не мешает
  - en: Cluster keys already exist in the datastore, which is normal after the first start
    ru: 'Ключи кластера уже есть в хранилище: это нормально при повторных запусках'
  - en: containerd started before the CNI config was written, which is expected
    ru: containerd запустился до записи конфигурации CNI, это нормально
  - en: >-
      dqlite is not supposed to run on MicroK8s workers or in clusters that use etcd; on other nodes, a stopped dqlite
      is a failure
    ru: >-
      dqlite не должен работать на рабочих узлах MicroK8s и в кластерах с etcd; на остальных узлах его остановка
      означает сбой
  - en: >-
      konnectivity logs "No agent available" after startup until the first agent connects; it matters only if it
      persists
    ru: >-
      После запуска konnectivity пишет "No agent available", пока не подключится первый агент; это проблема, только если
      сообщения не прекращаются
  - en: A k0s controller runs no kubelet by default, so it is not listed as a node
    ru: Контроллер k0s по умолчанию не запускает kubelet, поэтому его нет в списке узлов
  - en: >-
      Talos detected: it has no SSH, so Gordian cannot diagnose it directly or apply fixes. Pasted output (talosctl
      dmesg, services, logs) is checked for generic Kubernetes faults; make changes in the machine configuration
    ru: >-
      Обнаружен Talos: в нём нет SSH, поэтому прямая диагностика и исправления недоступны. Gordian ищет типовые сбои Kubernetes во вставленном выводе
      (talosctl dmesg, services, logs); вносите изменения через machine configuration
  - en: 'The service restarts; containers keep running.'
    ru: 'Служба перезапускается; контейнеры продолжают работать.'
  - en: A reset makes this node the only etcd member, while the server option tells it to join another node. k3s and RKE2 also read config.yaml and its drop-in files when you run them by hand.
    ru: Сброс делает этот узел единственным участником etcd, а параметр server велит ему присоединиться к другому узлу. k3s и RKE2 читают config.yaml и дополнительные файлы и при ручном запуске.
  - en: The cluster reset is refused because the server option is set
    ru: Сброс кластера отклонен, потому что задан параметр server
  - en: Find where the server option is set.
    ru: Найдите, где задан параметр server.
  - en: Back up the datastore and the token while the service is stopped.
    ru: Сохраните копию хранилища данных и токена, пока служба остановлена.
  - en: Comment out the option on this node and repeat the reset.
    ru: Закомментируйте параметр на этом узле и повторите сброс.
  - en: A reset removes all other etcd members and loses the data that only they have. A restore also discards every change made after the snapshot.
    ru: Сброс удаляет всех остальных участников etcd, и данные, которые есть только у них, теряются. При восстановлении также теряются все изменения после снимка.
  - en: The two options work only together. If the path stays in the configuration after a restore, the server exits on every start.
    ru: Эти два параметра работают только вместе. Если после восстановления путь остается в конфигурации, сервер завершается при каждом запуске.
  - en: cluster-reset-restore-path is set without cluster-reset
    ru: Параметр cluster-reset-restore-path задан без cluster-reset
  - en: Find where the restore path is set.
    ru: Найдите, где задан путь восстановления.
  - en: If the restore is finished, remove the option and start the service.
    ru: Если восстановление завершено, удалите параметр и запустите службу.
  - en: The service starts with the changed configuration.
    ru: Служба запустится с измененной конфигурацией.
  - en: If you still need to restore, pass both flags on the command line once.
    ru: Если восстановление еще нужно, один раз передайте оба флага в командной строке.
  - en: A restore discards every change made after the snapshot, and the other servers must rejoin.
    ru: При восстановлении теряются все изменения после снимка, а остальные серверы нужно присоединить заново.
  - en: A local restore needs the path of the snapshot file on this node. A name alone works only for a snapshot in S3.
    ru: Для локального восстановления нужен путь к файлу снимка на этом узле. Одного имени достаточно только для снимка в S3.
  - en: The restore path {object} is not a snapshot file
    ru: Путь восстановления {object} не указывает на файл снимка
  - en: List the local snapshots.
    ru: Выведите список локальных снимков.
  - en: Repeat the restore with the absolute path of the file.
    ru: Повторите восстановление, указав абсолютный путь к файлу.
  - en: The cluster CA keys in a snapshot are encrypted with the server token. A new token cannot decrypt them.
    ru: Ключи CA кластера в снимке зашифрованы токеном сервера. Новым токеном их не расшифровать.
  - en: The restore needs the original server token, and this node does not have it
    ru: Для восстановления нужен исходный токен сервера, а на этом узле его нет
  - en: Find the token file on a server of the original cluster or in its backup.
    ru: Найдите файл токена на сервере исходного кластера или в его резервной копии.
  - en: Repeat the restore with --token set to the token that was in use when the snapshot was taken.
    ru: Повторите восстановление, указав в --token токен, который действовал при создании снимка.
  - en: The API server is down during a restore, so the Secret is not available. While etcd-s3 is on, the snapshot is looked up in S3 even if you give a local path.
    ru: Во время восстановления API-сервер не работает, поэтому Secret недоступен. Пока включен etcd-s3, снимок ищется в S3, даже если указан локальный путь.
  - en: A restore cannot read its S3 settings from a Secret
    ru: При восстановлении нельзя прочитать настройки S3 из Secret
  - en: Check whether this node has a local copy of the snapshot.
    ru: Проверьте, есть ли на этом узле локальная копия снимка.
  - en: For a local file, repeat the restore with --etcd-s3=false. For S3, pass the endpoint, bucket and credentials as --etcd-s3-* flags.
    ru: Для локального файла повторите восстановление с --etcd-s3=false. Для S3 передайте адрес, бакет и учетные данные во флагах --etcd-s3-*.
  - en: k3s and RKE2 check the bucket before they use it. The key is wrong, belongs to another endpoint, or may not list the bucket. The cluster keeps running, but no snapshots reach S3.
    ru: k3s и RKE2 проверяют бакет перед использованием. Ключ неверен, относится к другому адресу или не дает права просматривать бакет. Кластер продолжает работать, но снимки не попадают в S3.
  - en: S3 denies access to the etcd snapshot bucket {object}
    ru: S3 запрещает доступ к бакету снимков etcd {object}
  - en: Check the S3 settings, here or in the Secret that etcd-s3-config-secret names.
    ru: Проверьте настройки S3 здесь или в Secret, указанном в etcd-s3-config-secret.
  - en: Test the bucket with the same key.
    ru: Проверьте бакет с тем же ключом.
  - en: Correct the key, or allow it to list the bucket and to read, write and delete its objects.
    ru: Исправьте ключ или разрешите ему просматривать бакет, а также читать, записывать и удалять объекты.
  - en: Snapshots contain the Secrets of the cluster, so limit who has this key. A change in config.yaml needs a service restart.
    ru: Снимки содержат Secret кластера, поэтому ограничьте доступ к ключу. После изменения config.yaml нужен перезапуск службы.
  - en: The etcd-snapshot command and the etcd member list exist only with embedded etcd. A first server that starts without cluster-init uses SQLite.
    ru: Команда etcd-snapshot и список участников etcd доступны только со встроенным etcd. Первый сервер, запущенный без cluster-init, использует SQLite.
  - en: This k3s server uses SQLite or an external database, not embedded etcd
    ru: Этот сервер k3s использует SQLite или внешнюю базу данных, а не встроенный etcd
  - en: 'On the first server, check the datastore: state.db means SQLite.'
    ru: 'Проверьте хранилище данных на первом сервере: state.db означает SQLite.'
  - en: To back up SQLite, copy the db directory and the token. Back up an external database with its own tools.
    ru: Для резервной копии SQLite скопируйте каталог db и токен. Внешнюю базу данных копируйте ее собственными средствами.
  - en: The API is down during the copy; pods keep running.
    ru: Во время копирования API недоступен; поды продолжают работать.
  - en: 'To move from SQLite to etcd, set cluster-init: true and restart k3s.'
    ru: 'Чтобы перейти с SQLite на etcd, задайте cluster-init: true и перезапустите k3s.'
  - en: There is no migration back to SQLite, and etcd needs a faster disk.
    ru: Обратной миграции на SQLite нет, а для etcd нужен более быстрый диск.
  - en: A node needs a token to join a cluster. The service does not see variables from your shell, and sudo drops them by default.
    ru: Для присоединения к кластеру узлу нужен токен. Служба не видит переменные вашей оболочки, а sudo по умолчанию их сбрасывает.
  - en: The node has no join token in its k3s or RKE2 configuration
    ru: В конфигурации k3s или RKE2 на узле нет токена присоединения
  - en: List the files that set a token.
    ru: Выведите файлы, в которых задан токен.
  - en: Set token in /etc/rancher/DISTRIBUTION/config.yaml to the value in /var/lib/rancher/DISTRIBUTION/server/token on a server, and start the service.
    ru: Задайте в /etc/rancher/DISTRIBUTION/config.yaml параметр token со значением из /var/lib/rancher/DISTRIBUTION/server/token на сервере и запустите службу.
  - en: The server token grants full access to the cluster. Make the file readable only by root.
    ru: Токен сервера дает полный доступ к кластеру. Разрешите чтение файла только пользователю root.
  - en: An agent, or a server with disable-etcd, cannot run alone and needs the address of an existing server.
    ru: Агент или сервер с disable-etcd не может работать сам по себе, и ему нужен адрес существующего сервера.
  - en: The node has no server address in its k3s or RKE2 configuration
    ru: В конфигурации k3s или RKE2 на узле нет адреса сервера
  - en: Check that the configuration file exists and sets server.
    ru: Проверьте, что файл конфигурации существует и в нем задан server.
  - en: Set server in config.yaml to https://SERVER:6443 for k3s or https://SERVER:9345 for RKE2, and start the service.
    ru: 'Задайте в config.yaml параметр server: https://SERVER:6443 для k3s или https://SERVER:9345 для RKE2 — и запустите службу.'
  - en: The node joins that cluster and can receive pods.
    ru: Узел присоединится к этому кластеру и сможет получать поды.
  - en: Separate etcd and control plane roles exist only with embedded etcd. With datastore-endpoint, every server runs the API server.
    ru: Отдельные роли etcd и control plane возможны только со встроенным etcd. С datastore-endpoint API-сервер работает на каждом сервере.
  - en: '{object} cannot be combined with an external datastore'
    ru: '{object} нельзя использовать вместе с внешним хранилищем данных'
  - en: Find where the role is set.
    ru: Найдите, где задана роль.
  - en: Remove that option and start the service.
    ru: Удалите этот параметр и запустите службу.
  - en: The kubelet and containerd manage mounts, cgroups and network devices, which requires root.
    ru: kubelet и containerd управляют точками монтирования, cgroup и сетевыми устройствами, а для этого нужны права root.
  - en: k3s or RKE2 was started without root privileges
    ru: k3s или RKE2 запущен без прав root
  - en: Check which user you are.
    ru: Проверьте, от какого пользователя вы работаете.
  - en: Start the service, or run the command with sudo.
    ru: Запустите службу или выполните команду через sudo.
  - en: Do not run the command by hand while the service runs; both use the same ports and data.
    ru: 'Не запускайте команду вручную, пока работает служба: у них общие порты и данные.'
  - en: The script installs k3s as a Linux service. This is not possible on macOS, in most containers, or in WSL without systemd.
    ru: Скрипт устанавливает k3s как службу Linux. Это невозможно в macOS, в большинстве контейнеров и в WSL без systemd.
  - en: The k3s install script finds neither systemd nor OpenRC
    ru: Скрипт установки k3s не находит ни systemd, ни OpenRC
  - en: Check the operating system and its init process.
    ru: Проверьте операционную систему и ее процесс init.
  - en: Use a Linux host or virtual machine with systemd or OpenRC. To run k3s in Docker, use k3d.
    ru: Используйте хост или виртуальную машину Linux с systemd или OpenRC. Для запуска k3s в Docker используйте k3d.
  - en: k3s and RKE2 name an AddOn object after each file in the manifests directory. Underscores and uppercase letters are not allowed in that name.
    ru: k3s и RKE2 называют объект AddOn по имени каждого файла в каталоге manifests. Подчеркивания и заглавные буквы в этом имени недопустимы.
  - en: The manifest {object} is not applied because its file name is not a valid object name
    ru: Манифест {object} не применяется, потому что имя его файла недопустимо как имя объекта
  - en: List the manifests.
    ru: Выведите список манифестов.
  - en: Rename the file, using only lowercase letters, digits and hyphens before the extension.
    ru: Переименуйте файл, оставив до расширения только строчные буквы, цифры и дефисы.
  - en: The manifest is applied to the cluster right away.
    ru: Манифест сразу применится к кластеру.
  - en: Servers join through the server option only with embedded etcd. SQLite supports a single server. With an external database, every server needs the same datastore-endpoint.
    ru: Серверы присоединяются через параметр server только при встроенном etcd. SQLite поддерживает один сервер. С внешней базой данных каждому серверу нужен одинаковый datastore-endpoint.
  - en: A second k3s server cannot join because the first one does not run embedded etcd
    ru: Второй сервер k3s не может присоединиться, потому что на первом не работает встроенный etcd
  - en: If you meant to add a worker, install this node as an agent. With an external database, set datastore-endpoint on this node.
    ru: Если вы хотели добавить рабочий узел, установите его как агент. При внешней базе данных задайте на этом узле datastore-endpoint.
  - en: RKE2 accepts one bundled network plugin or none. Multus must come first in the list, followed by one primary plugin.
    ru: RKE2 принимает один встроенный сетевой плагин или none. Multus должен стоять в списке первым, а за ним — один основной плагин.
  - en: The cni option of RKE2 has an invalid value
    ru: Параметр cni в RKE2 имеет недопустимое значение
  - en: Check the value.
    ru: Проверьте значение.
  - en: Set a valid value, such as canal or [multus, canal], on every server and start the service.
    ru: Задайте на каждом сервере допустимое значение, например canal или [multus, canal], и запустите службу.
  - en: In an existing cluster, keep the current primary plugin; changing it breaks pod networking.
    ru: 'В существующем кластере оставьте текущий основной плагин: его замена нарушит работу сети подов.'
  - en: A new cluster waits until you bootstrap one control plane node. The other control plane nodes print the same message until they join, which is normal for a short time.
    ru: Новый кластер ждет, пока вы выполните bootstrap на одном узле control plane. Остальные узлы control plane выводят то же сообщение до присоединения; недолгое время это нормально.
  - en: 'Talos waits for etcd: the cluster is not bootstrapped, or the node has not joined it yet'
    ru: 'Talos ждет etcd: bootstrap кластера не выполнен или узел еще не присоединился'
  - en: Check etcd on every control plane node.
    ru: Проверьте etcd на каждом узле control plane.
  - en: If etcd runs on another node, check that the nodes discover each other and that TCP port 2380 is open between them.
    ru: Если etcd работает на другом узле, проверьте, что узлы видят друг друга и между ними открыт TCP-порт 2380.
  - en: Only if the cluster is new, bootstrap exactly one control plane node.
    ru: Только если кластер новый, выполните bootstrap ровно на одном узле control plane.
  - en: If the cluster already exists, this creates a second, empty etcd cluster.
    ru: Если кластер уже существует, будет создан второй, пустой кластер etcd.
  - en: A cluster is bootstrapped only once. This node was already bootstrapped, has joined a cluster, or has data from an earlier installation.
    ru: Bootstrap кластера выполняется один раз. На этом узле он уже выполнен, либо узел присоединился к кластеру, либо на нем остались данные прежней установки.
  - en: Talos refuses to bootstrap because the node already has etcd data
    ru: Talos отклоняет bootstrap, потому что на узле уже есть данные etcd
  - en: If etcd is healthy, no bootstrap is needed. Otherwise, read its log.
    ru: Если etcd исправен, bootstrap не нужен. Иначе прочитайте его лог.
  - en: Each run of talosctl gen config without --with-secrets creates a new CA. Also, talosctl reads ~/.talos/config by default, not the talosconfig in the current directory.
    ru: Каждый запуск talosctl gen config без --with-secrets создает новый CA. Кроме того, по умолчанию talosctl читает ~/.talos/config, а не talosconfig в текущем каталоге.
  - en: The talosconfig and the Talos node have different certificate authorities
    ru: У talosconfig и узла Talos разные удостоверяющие центры
  - en: Check which context and endpoints talosctl uses.
    ru: Проверьте, какой контекст и какие эндпоинты использует talosctl.
  - en: Use the talosconfig that was generated together with the configuration of the node.
    ru: Используйте talosconfig, созданный вместе с конфигурацией узла.
  - en: If it is lost, generate a new one from the original secrets.
    ru: Если он утерян, создайте новый из исходных секретов.
  - en: The file grants administrator access to the nodes.
    ru: Этот файл дает права администратора на узлах.
  - en: A newly generated talosconfig lists no endpoints. The --nodes flag selects the target of a request, not the address that talosctl connects to.
    ru: В только что созданном talosconfig нет эндпоинтов. Флаг --nodes задает цель запроса, а не адрес, к которому подключается talosctl.
  - en: talosctl has no endpoints to connect to
    ru: У talosctl нет эндпоинтов для подключения
  - en: Set the control plane nodes as the endpoints. Do not use the virtual IP.
    ru: Укажите в качестве эндпоинтов узлы control plane. Не используйте виртуальный IP.
  - en: This replaces the endpoints of the current context.
    ru: Эндпоинты текущего контекста будут заменены.
  - en: Only control plane nodes forward Talos API requests to other nodes.
    ru: Запросы Talos API другим узлам пересылают только узлы control plane.
  - en: The talosctl endpoint is a worker node, which does not forward requests
    ru: Эндпоинт talosctl указывает на рабочий узел, а он не пересылает запросы
  - en: 'The datastore exists but has no bootstrap data, usually because the first start was interrupted'
    ru: 'Хранилище существует, но в нем нет начальных данных: обычно первый запуск был прерван'
  - en: 'The server creates its datastore before it stores the cluster keys there, and refuses to initialize a datastore that already exists.'
    ru: 'Сервер создает хранилище раньше, чем записывает в него ключи кластера, и отказывается инициализировать уже существующее хранилище.'
  - en: 'Check the size and age of the datastore, and whether there are snapshots.'
    ru: 'Проверьте размер и возраст хранилища и наличие снимков.'
  - en: 'If this cluster has ever worked, restore a snapshot. If it never has, stop the service, move the db directory away, and start the service.'
    ru: 'Если кластер когда-либо работал, восстановите снимок. Если нет, остановите службу, переместите каталог db и запустите службу.'
  - en: 'Without its db directory, the server starts an empty cluster. Keep the directory until you are sure that it had no data.'
    ru: 'Без каталога db сервер создаст пустой кластер. Храните каталог, пока не убедитесь, что в нем не было данных.'
  - en: A new server downloads the keys of the cluster, and only the server token allows that. An agent token or a bootstrap token is recognized, but the request is refused.
    ru: Новый сервер загружает ключи кластера, а это разрешено только с токеном сервера. Токен агента или bootstrap-токен распознаётся, но запрос отклоняется.
  - en: The joining server uses a token that is valid only for agents
    ru: Присоединяемый сервер использует токен, который действует только для агентов
  - en: On an existing server, find the server token. It is in the file token, not in agent-token.
    ru: Найдите токен сервера на действующем сервере. Он хранится в файле token, а не в agent-token.
  - en: Set it as token on the joining server, and restart the service. If the node is meant to be an agent, start the agent service instead.
    ru: Укажите его в параметре token на присоединяемом сервере и перезапустите службу. Если узел должен быть агентом, запустите вместо неё службу агента.
  - en: The server token gives full access to the cluster. A new server with embedded etcd changes the quorum.
    ru: Токен сервера даёт полный доступ к кластеру. Новый сервер со встроенным etcd меняет кворум.
  - en: A node joins only over HTTPS. The address is refused if it has no scheme, uses http://, or includes typographic quotation marks copied from a web page.
    ru: Узел присоединяется только по HTTPS. Адрес отклоняется, если в нём нет схемы, указан http:// или есть типографские кавычки, скопированные с веб-страницы.
  - en: The server address for k3s or RKE2 does not start with https://
    ru: Адрес сервера k3s или RKE2 не начинается с https://
  - en: Check the address that the error quotes.
    ru: Проверьте адрес, приведённый в ошибке.
  - en: Set K3S_URL or server to https://SERVER:6443 for k3s or https://SERVER:9345 for RKE2, and run the script or start the service again.
    ru: Задайте в K3S_URL или server значение https://SERVER:6443 для k3s или https://SERVER:9345 для RKE2 и снова запустите скрипт или службу.
  - en: With INSTALL_K3S_SKIP_DOWNLOAD, the script expects the binary to be in place already. A downloaded file is not executable, and on ARM it has a different name.
    ru: С INSTALL_K3S_SKIP_DOWNLOAD скрипт ожидает, что бинарный файл уже на месте. Загруженный файл не является исполняемым, а для ARM он называется иначе.
  - en: The k3s install script skips the download, but {object} is missing or not executable
    ru: Скрипт установки k3s пропускает загрузку, но файл {object} отсутствует или не является исполняемым
  - en: Check the name and the mode of the file.
    ru: Проверьте имя файла и права на него.
  - en: Install the binary at the path in the error, and run the script again with the same options.
    ru: Установите бинарный файл по пути из ошибки и снова запустите скрипт с теми же параметрами.
  - en: The script restarts k3s, and drops the arguments and K3S_ variables that you do not pass again.
    ru: Скрипт перезапустит k3s и удалит аргументы и переменные K3S_, которые вы не передадите повторно.
  - en: The upgrade job refuses to downgrade k3s. If the plan cordons nodes, they stay cordoned after the failure.
    ru: Задание обновления отказывается понижать версию k3s. Если план выполняет cordon, после сбоя узлы остаются закрытыми для планирования.
  - en: The upgrade plan targets k3s {target}, which is older than the installed {current}
    ru: План обновления указывает на k3s {target}, а это старее установленной версии {current}
  - en: Compare the version of the plan with the versions of the nodes.
    ru: Сравните версию в плане с версиями узлов.
  - en: Set the version or channel of the plan to the installed release or a newer one. Do not skip a minor version.
    ru: Укажите в version или channel плана установленный или более новый выпуск. Не пропускайте минорные версии.
  - en: The upgrade starts at once and restarts the service on each selected node.
    ru: Обновление начнётся сразу и перезапустит службу на каждом выбранном узле.
  - en: Alternatively, delete the plan and uncordon the nodes.
    ru: Либо удалите план и выполните uncordon для узлов.
  - en: The nodes are no longer upgraded automatically.
    ru: Узлы перестанут обновляться автоматически.
  - en: system-upgrade-controller limits the run time of each job, to 15 minutes with its standard manifest. Pulling images, waiting for the server plan, and draining the node all count. The node can stay cordoned.
    ru: 'system-upgrade-controller ограничивает время работы каждого задания: со стандартным манифестом это 15 минут. Сюда входят загрузка образов, ожидание плана серверов и drain узла. Узел может остаться закрытым для планирования.'
  - en: The upgrade job for {target} did not finish before its deadline
    ru: Задание обновления для {target} не завершилось в отведённое время
  - en: Check whether the server plan is complete, and look for failed image pulls.
    ru: Проверьте, завершён ли план серверов и нет ли ошибок загрузки образов.
  - en: If the plan drains nodes, look for a budget that allows no disruptions.
    ru: Если план выполняет drain узлов, найдите бюджет, который не допускает прерываний.
  - en: Remove the obstacle, then delete the failed job so that the controller creates it again.
    ru: Устраните препятствие и удалите неудавшееся задание, чтобы контроллер создал его заново.
  - en: 'Repeat it for each source. Without one, the ports are open to everyone'
    ru: 'Повторите для каждого источника. Без него порты будут открыты всем'
