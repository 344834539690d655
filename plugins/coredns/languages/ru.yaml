language: ru
texts:
  - en: 'Add NET_BIND_SERVICE to the container. If it is already there, set the pod sysctl net.ipv4.ip_unprivileged_port_start to 53.'
    ru: 'Добавьте контейнеру NET_BIND_SERVICE. Если она уже есть, задайте поду sysctl net.ipv4.ip_unprivileged_port_start равным 53.'
  - en: 'CoreDNS runs without an effective NET_BIND_SERVICE capability'
    ru: 'CoreDNS работает без действующей capability NET_BIND_SERVICE'
  - en: 'Configure a DNS server on the node, then restart the CoreDNS pods.'
    ru: 'Настройте DNS-сервер на узле и перезапустите поды CoreDNS.'
  - en: 'Make the selector and ports of the Service match the CoreDNS pods.'
    ru: 'Приведите селектор и порты Service в соответствие с подами CoreDNS.'
  - en: 'CoreDNS stays Ready, but receives no queries.'
    ru: 'CoreDNS остаётся Ready, но не получает запросов.'
  - en: 'Service kube-system/kube-dns does not route to the DNS pods'
    ru: 'Service kube-system/kube-dns не направляет запросы подам DNS'
  - en: 'The DNS Service does not match the CoreDNS pods'
    ru: 'Service DNS не соответствует подам CoreDNS'
  - en: 'Names resolve to the wrong address'
    ru: 'Имена разрешаются в неверный адрес'
  - en: 'A DNS lookup takes 5 seconds or more'
    ru: 'DNS-запрос занимает 5 секунд или больше'
  - en: 'Cluster DNS does not respond'
    ru: 'DNS кластера не отвечает'
  - en: 'whether a search domain with a wildcard record captures external names (ndots:5)'
    ru: 'не перехватывает ли внешние имена домен поиска с wildcard-записью (ndots:5)'
  - en: 'whether conntrack drops queries (insert_failed), or one CoreDNS pod does not respond'
    ru: 'теряет ли conntrack запросы (insert_failed) или не отвечает один из подов CoreDNS'
  - en: 'whether CoreDNS, its Service or the pod network fails; with SSH access, Gordian tests each one'
    ru: 'что не работает: CoreDNS, его Service или сеть подов; при доступе по SSH всё это проверит Gordian'
  - en: 'Set forward to a reachable server or to /etc/resolv.conf.'
    ru: 'Укажите в forward доступный сервер или /etc/resolv.conf.'
  - en: 'Cluster names still resolve. The server may be retired, or blocked for this network.'
    ru: 'Имена кластера разрешаются. Сервер может быть выведен из работы или закрыт для этой сети.'
  - en: 'CoreDNS gets no valid response from {coredns.forward}, set by forward in the Corefile, although DNS works on the node'
    ru: 'CoreDNS не получает корректного ответа от {coredns.forward} (forward в Corefile), хотя DNS на узле работает'
  - en: 'The upstream DNS server in the Corefile does not work'
    ru: 'Вышестоящий DNS-сервер из Corefile не работает'
  - en: 'Add "forward . /etc/resolv.conf" to the root zone.'
    ru: 'Добавьте "forward . /etc/resolv.conf" в корневую зону.'
  - en: 'CoreDNS is not a recursive resolver. It needs an upstream server for names outside the cluster.'
    ru: 'CoreDNS не выполняет рекурсию. Для имён вне кластера ему нужен вышестоящий сервер.'
  - en: 'CoreDNS cannot resolve external names because the Corefile has no forward plugin'
    ru: 'CoreDNS не разрешает внешние имена: в Corefile нет плагина forward'
  - en: 'The Corefile has no forward plugin'
    ru: 'В Corefile нет плагина forward'
  - en: 'Set internalTrafficPolicy to Cluster.'
    ru: 'Задайте internalTrafficPolicy: Cluster.'
  - en: 'With this policy, kube-proxy drops the traffic if the node has no endpoint of its own.'
    ru: 'При такой политике kube-proxy отбрасывает трафик, если на узле нет своего эндпоинта.'
  - en: 'Service kube-system/kube-dns has internalTrafficPolicy: Local, so DNS fails on nodes without a CoreDNS pod'
    ru: 'У Service kube-system/kube-dns задан internalTrafficPolicy: Local, поэтому DNS не работает на узлах без пода CoreDNS'
  - en: 'The DNS Service has internalTrafficPolicy: Local'
    ru: 'У Service DNS задан internalTrafficPolicy: Local'
  - en: 'Remove the bind directive.'
    ru: 'Удалите директиву bind.'
  - en: 'The health and ready plugins have their own listeners, so the pods stay Ready.'
    ru: 'У плагинов health и ready свои сокеты, поэтому поды остаются Ready.'
  - en: 'CoreDNS refuses queries from pods because the Corefile has "bind {coredns.bind}"'
    ru: 'CoreDNS отклоняет запросы подов из-за "bind {coredns.bind}" в Corefile'
  - en: 'CoreDNS listens only on loopback'
    ru: 'CoreDNS слушает только loopback'
  - en: 'Affects DNS for all pods.'
    ru: 'Влияет на DNS всех подов.'
  - en: 'Remove the directive, or narrow its scope.'
    ru: 'Удалите директиву или сузьте её действие.'
  - en: 'The acl, rewrite, template and hosts plugins run before the kubernetes plugin, whose namespaces and labels options hide all other Services.'
    ru: 'Плагины acl, rewrite, template и hosts выполняются раньше плагина kubernetes, а его параметры namespaces и labels скрывают остальные Service.'
  - en: 'CoreDNS does not resolve kubernetes.default because the Corefile has "{coredns.restriction}"'
    ru: 'CoreDNS не разрешает kubernetes.default из-за "{coredns.restriction}" в Corefile'
  - en: 'A Corefile directive blocks queries for cluster names'
    ru: 'Директива Corefile блокирует запросы имён кластера'
  - en: 'Set clusterDNS to the IP address of the DNS Service, restart the kubelet and recreate the pods.'
    ru: 'Задайте в clusterDNS IP-адрес Service DNS, перезапустите kubelet и пересоздайте поды.'
  - en: 'kubelet clusterDNS is not set'
    ru: 'В kubelet не задан clusterDNS'
  - en: 'Use IP addresses in the forward directive.'
    ru: 'Укажите IP-адреса в директиве forward.'
  - en: 'The Corefile forwards to {object}, which is neither an IP address nor a file'
    ru: 'Corefile пересылает запросы на {object}, но это не IP-адрес и не файл'
  - en: 'Check the latency of the upstream servers, then raise max_concurrent or add replicas.'
    ru: 'Проверьте задержку вышестоящих серверов, затем увеличьте max_concurrent или число реплик.'
  - en: 'CoreDNS has reached max_concurrent of the forward plugin'
    ru: 'CoreDNS достиг max_concurrent плагина forward'
  - en: 'Add force_tcp to the forward plugin, or upgrade CoreDNS.'
    ru: 'Добавьте force_tcp в плагин forward или обновите CoreDNS.'
  - en: 'The upstream DNS server sends oversized UDP responses'
    ru: 'Вышестоящий DNS-сервер отправляет слишком большие ответы UDP'
  - en: 'Upgrade CoreDNS.'
    ru: 'Обновите CoreDNS.'
  - en: 'This CoreDNS version needs an EndpointSlice API that was removed'
    ru: 'Этой версии CoreDNS нужен удалённый API EndpointSlice'
  - en: 'Grant list and watch on {object} in the ClusterRole system:coredns, and check its binding.'
    ru: 'Разрешите list и watch для {object} в ClusterRole system:coredns и проверьте её привязку.'
  - en: 'RBAC does not allow CoreDNS to read {object}'
    ru: 'RBAC не разрешает CoreDNS читать {object}'
  - en: 'The resolv.conf that CoreDNS gets from the node has no nameserver'
    ru: 'В resolv.conf, который CoreDNS получает от узла, нет nameserver'
  - en: 'Correct the directive at {object} in the coredns ConfigMap. It may have been removed in this CoreDNS version.'
    ru: 'Исправьте директиву в строке {object} в ConfigMap coredns. Возможно, в этой версии CoreDNS она удалена.'
  - en: 'CoreDNS rejects the directive at {object}'
    ru: 'CoreDNS отклоняет директиву в {object}'
  - en: Running
    ru: Работает
  - en: Exited
    ru: Завершился
  - en: 'CrashLoopBackOff · {container.attempt} restarts'
    ru: 'CrashLoopBackOff · рестартов: {container.attempt}'
  - en: 'CoreDNS forwarding loop: resolv.conf points to the local resolver'
    ru: 'Петля пересылки CoreDNS: resolv.conf указывает на локальный резолвер'
  - en: CoreDNS on {node} forwards queries to a loopback address, creating a loop
    ru: CoreDNS на {node} пересылает запросы на loopback-адрес, образуя петлю
  - en: >-
      systemd-resolved puts 127.0.0.53 in /etc/resolv.conf. Inside the CoreDNS pod, that address is CoreDNS itself. The loop plugin detects this and
      stops CoreDNS immediately, so the pod goes into CrashLoopBackOff even though it has an IP address.
    ru: >-
      systemd-resolved записывает 127.0.0.53 в /etc/resolv.conf. Внутри пода CoreDNS это адрес самого CoreDNS. Плагин loop обнаруживает петлю и сразу
      останавливает CoreDNS, поэтому под уходит в CrashLoopBackOff, хотя IP-адрес у него есть.
  - en: CoreDNS is in CrashLoopBackOff, and DNS lookups from pods fail.
    ru: CoreDNS в CrashLoopBackOff, DNS-запросы из подов не проходят.
  - en: The CoreDNS loop plugin reports a loop, and the node's resolv.conf lists a loopback nameserver.
    ru: Плагин loop в CoreDNS сообщает о петле, а в resolv.conf узла указан nameserver с loopback-адресом.
  - en: Check which resolv.conf the kubelet passes to pods.
    ru: Проверьте, какой resolv.conf kubelet передаёт подам.
  - en: 'Set resolvConf: /run/systemd/resolve/resolv.conf in {path.kubelet-config} and restart the kubelet.'
    ru: 'Задайте resolvConf: /run/systemd/resolve/resolv.conf в {path.kubelet-config} и перезапустите kubelet.'
  - en: Running pods keep their old resolv.conf
    ru: У работающих подов останется старый resolv.conf
  - en: Delete the CoreDNS pods to recreate them.
    ru: Удалите поды CoreDNS, чтобы они пересоздались.
  - en: DNS is unavailable for a few seconds
    ru: DNS будет недоступен несколько секунд
  - en: CoreDNS detected a forwarding loop
    ru: CoreDNS обнаружил петлю пересылки
  - en: CoreDNS keeps restarting
    ru: CoreDNS постоянно перезапускается
  - en: resolv.conf points to a local resolver
    ru: resolv.conf указывает на локальный резолвер
  - en: Switch pods to the resolv.conf with the upstream DNS servers
    ru: Переключить поды на resolv.conf с вышестоящими DNS-серверами
  - en: 'Set resolvConf: /run/systemd/resolve/resolv.conf.'
    ru: 'Задайте resolvConf: /run/systemd/resolve/resolv.conf.'
  - en: the DNS server that pods use resolves in-cluster names
    ru: 'DNS-сервер, который используют поды, разрешает внутрикластерные имена'
  - en: CoreDNS API server connectivity
    ru: Связь CoreDNS с API-сервером
  - en: CoreDNS cannot read Services from the API
    ru: CoreDNS не может получить объекты Service из API
  - en: No API errors in the CoreDNS log
    ru: В логе CoreDNS нет ошибок API
  - en: Corefile
    ru: Corefile
  - en: The Corefile cannot be parsed
    ru: Не удаётся разобрать Corefile
  - en: No Corefile parse errors logged
    ru: В логе нет ошибок разбора Corefile
  - en: DNS forwarding loop
    ru: Петля пересылки DNS
  - en: CoreDNS uses itself as its upstream and exits
    ru: CoreDNS пересылает запросы самому себе и завершается
  - en: No DNS forwarding loop logged
    ru: В логе нет сообщений о петле DNS
  - en: Upstream DNS servers
    ru: Вышестоящие DNS-серверы
  - en: Upstream DNS servers are not responding
    ru: Вышестоящие DNS-серверы не отвечают
  - en: No upstream DNS errors logged
    ru: В логе нет ошибок вышестоящих DNS-серверов
  - en: CoreDNS log
    ru: Лог CoreDNS
  - en: CoreDNS is running
    ru: CoreDNS работает
  - en: CoreDNS exits because of a forwarding loop
    ru: CoreDNS завершается из-за петли пересылки
  - en: CoreDNS has exited
    ru: CoreDNS завершился
  - en: CoreDNS was not detected on {node}
    ru: CoreDNS на {node} не обнаружен
  - en: 'An optional "import" directive in the Corefile matches no files'
    ru: Не найдены файлы для необязательной директивы import в Corefile
  - en: CoreDNS cannot parse its Corefile
    ru: CoreDNS не может разобрать Corefile
  - en: CoreDNS forwarding loop
    ru: Петля пересылки CoreDNS
  - en: CoreDNS cannot reach the API server
    ru: CoreDNS не может подключиться к API-серверу
  - en: Cluster DNS
    ru: DNS кластера
  - en: CoreDNS pods need an IP address from the pod network.
    ru: Подам CoreDNS нужен IP-адрес из сети подов.
  - en: CoreDNS reads Services from the API.
    ru: CoreDNS получает объекты Service из API.
  - en: 'Affected pods cannot resolve names through cluster DNS.'
    ru: 'Затронутые поды не могут разрешать имена через DNS кластера.'
  - en: 'The Corefile binds to loopback, and a CoreDNS pod refuses test queries.'
    ru: 'В Corefile задана привязка к loopback, и под CoreDNS отклоняет тестовые запросы.'
  - en: 'Some or all Service names do not resolve.'
    ru: 'Некоторые или все имена Service не разрешаются.'
  - en: 'The Corefile restricts answers, and a test query gets a bad answer.'
    ru: 'Corefile ограничивает ответы, и тестовый запрос получает неверный ответ.'
  - en: 'Pods cannot resolve external names.'
    ru: 'Поды не могут разрешать внешние имена.'
  - en: 'The Corefile forwards to a server that the node does not use, and external lookups fail.'
    ru: 'Corefile пересылает запросы серверу, который узел не использует, и внешние имена не разрешаются.'
  - en: 'The Corefile has no upstream server, and external lookups fail.'
    ru: 'В Corefile нет вышестоящего сервера, и внешние имена не разрешаются.'
  - en: 'The DNS Service has internalTrafficPolicy set to Local, and queries through it fail.'
    ru: 'У Service DNS internalTrafficPolicy равен Local, и запросы через него не проходят.'
  - en: 'The DNS Service spec has an error, and queries through it fail.'
    ru: 'В спецификации Service DNS есть ошибка, и запросы через него не проходят.'
  - en: 'The DNS server got no usable answer for this name'
    ru: 'DNS-сервер не получил пригодного ответа для этого имени'
  - en: 'The Corefile forwards queries to CoreDNS itself'
    ru: 'Corefile перенаправляет запросы самому CoreDNS'
  - en: 'CoreDNS exits with a forwarding loop because the Corefile has "forward . {coredns.forward}"'
    ru: 'CoreDNS завершается из-за петли перенаправления: в Corefile указано "forward . {coredns.forward}"'
  - en: 'A loopback address in a pod is the pod itself, not the resolver of its node.'
    ru: 'Адрес loopback в поде указывает на сам под, а не на резолвер узла.'
  - en: 'The Corefile forwards to a loopback address, and CoreDNS reports a loop.'
    ru: 'Corefile перенаправляет запросы на адрес loopback, и CoreDNS сообщает о петле.'
  - en: 'Forward to /etc/resolv.conf or to the upstream DNS servers.'
    ru: 'Перенаправляйте запросы в /etc/resolv.conf или на вышестоящие DNS-серверы.'
  - en: 'The dnsPolicy of CoreDNS is not Default, so it does not use the resolvers of its node'
    ru: 'dnsPolicy у CoreDNS не Default, поэтому он не использует DNS-серверы своего узла'
  - en: 'CoreDNS cannot resolve external names, because its Deployment no longer has dnsPolicy: Default'
    ru: 'CoreDNS не может разрешать внешние имена, потому что в его Deployment больше нет dnsPolicy: Default'
  - en: 'The dnsPolicy sets the /etc/resolv.conf that CoreDNS forwards to. With ClusterFirst, it names CoreDNS itself.'
    ru: 'dnsPolicy определяет /etc/resolv.conf, по которому CoreDNS пересылает запросы. При ClusterFirst в нём указан сам CoreDNS.'
  - en: 'The dnsPolicy was changed, and CoreDNS fails queries that its node resolves.'
    ru: 'dnsPolicy изменена, и CoreDNS не отвечает на запросы, которые разрешает его узел.'
  - en: 'Set dnsPolicy: Default in the pod template.'
    ru: 'Укажите dnsPolicy: Default в шаблоне пода.'
  - en: 'CoreDNS has reloaded its Corefile'
    ru: 'CoreDNS перечитал Corefile'
  - en: 'CoreDNS is waiting for the API server'
    ru: 'CoreDNS ожидает API-сервер'
  - en: 'CoreDNS uses a resolver that its node no longer has'
    ru: 'CoreDNS использует DNS-сервер, которого уже нет в настройках узла'
  - en: 'CoreDNS on {node} forwards to {coredns.failing-upstream}, which does not respond and is not in the resolv.conf of the node'
    ru: 'CoreDNS на {node} пересылает запросы на {coredns.failing-upstream}, который не отвечает и не указан в resolv.conf узла'
  - en: 'A pod gets a copy of resolv.conf when it is created, and does not see later changes.'
    ru: 'Под получает копию resolv.conf при создании и не видит последующих изменений.'
  - en: 'External lookups fail only through CoreDNS, which logs timeouts for a server that the node does not use.'
    ru: 'Внешние имена не разрешаются только через CoreDNS, а в его журнале есть тайм-ауты сервера, который узел не использует.'
  - en: 'Restart CoreDNS, so that its pods get the current resolv.conf.'
    ru: 'Перезапустите CoreDNS, чтобы его поды получили текущий resolv.conf.'
  - en: 'A Corefile directive overrides the DNS name of a Service'
    ru: 'Директива в Corefile переопределяет DNS-имя Service'
  - en: 'CoreDNS does not resolve a Service to its cluster IP because a Corefile directive overrides its name'
    ru: 'CoreDNS не разрешает Service в его ClusterIP, потому что директива в Corefile переопределяет это имя'
  - en: 'why the CoreDNS pods are not Ready'
    ru: 'почему поды CoreDNS не в состоянии Ready'
  - en: 'The kubelet restarts, and the CoreDNS pods are recreated. DNS may be unavailable for a few seconds.'
    ru: 'kubelet перезапустится, а поды CoreDNS будут пересозданы. DNS может быть недоступен несколько секунд.'
  - en: 'Forward external DNS queries to a working server'
    ru: 'Пересылать внешние DNS-запросы на работающий сервер'
  - en: 'The CoreDNS pods are recreated, so DNS is unavailable for a few seconds.'
    ru: 'Поды CoreDNS будут пересозданы, поэтому DNS будет недоступен несколько секунд.'
  - en: 'To which DNS server should CoreDNS forward?'
    ru: 'На какой DNS-сервер CoreDNS должен пересылать запросы?'
  - en: 'Forward to {option.resolver} in the Corefile.'
    ru: 'Укажите в Corefile пересылку на {option.resolver}.'
  - en: 'cluster DNS resolves external names'
    ru: 'DNS кластера разрешает внешние имена'
  - en: 'DNS queries from pods may fail.'
    ru: 'DNS-запросы из подов могут завершаться ошибкой.'
  - en: 'The Corefile names a plugin that this CoreDNS does not have'
    ru: 'В Corefile указан плагин, которого нет в этом CoreDNS'
  - en: 'CoreDNS exits at startup: the Corefile names the unknown plugin {seen.plugin}'
    ru: 'CoreDNS завершается при запуске: в Corefile указан неизвестный плагин {seen.plugin}'
  - en: 'The name is misspelled, or the plugin is not part of this version. CoreDNS 1.5 replaced proxy with forward.'
    ru: 'В имени опечатка, или плагина нет в этой версии. В CoreDNS 1.5 плагин proxy заменён на forward.'
  - en: 'Pods cannot resolve names through cluster DNS once no CoreDNS pod with the previous Corefile is left.'
    ru: 'Поды не смогут разрешать имена через DNS кластера, как только не останется подов CoreDNS с прежним Corefile.'
  - en: 'CoreDNS logs an unknown directive and exits.'
    ru: 'CoreDNS сообщает о неизвестной директиве и завершается.'
  - en: 'Correct or remove {seen.plugin} in the Corefile, then recreate the CoreDNS pods.'
    ru: 'Исправьте или удалите {seen.plugin} в Corefile, затем пересоздайте поды CoreDNS.'
  - en: 'The Corefile names an unknown plugin'
    ru: 'В Corefile указан неизвестный плагин'
  - en: 'the CoreDNS pods are ready'
    ru: 'поды CoreDNS готовы'
  - en: 'CoreDNS waited for the API when it started, and now resolves cluster names'
    ru: 'CoreDNS ждал API при запуске, а теперь разрешает имена кластера'
  - en: whether CoreDNS reaches the API server, and whether a firewall on its node is in the way
    ru: доступен ли API-сервер для CoreDNS и не мешает ли файрвол на его узле
  - en: CoreDNS is running but not ready
    ru: CoreDNS работает, но не готов
  - en: A readiness probe returns 503
    ru: Проба готовности возвращает 503
  - en: The pasted text is about CoreDNS
    ru: Вставленный текст относится к CoreDNS
  - en: 'An upstream DNS server is unreachable'
    ru: 'Вышестоящий DNS-сервер недоступен'
  - en: 'Lookups of some names time out: either their domain or the upstream DNS server does not respond'
    ru: 'Запросы отдельных имён завершаются таймаутом: не отвечает либо их домен, либо вышестоящий DNS-сервер'
  - en: 'Upstream DNS servers respond; only lookups of some names time out'
    ru: 'Вышестоящие DNS-серверы отвечают; таймаут только у запросов отдельных имён'
  - en: 'A lookup through an upstream DNS server failed'
    ru: 'Запрос через вышестоящий DNS-сервер не удался'
