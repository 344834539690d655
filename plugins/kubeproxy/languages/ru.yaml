language: ru
texts:
  - en: 'Delete the stale UDP conntrack entries for {kube-proxy.stale-flow}'
    ru: 'Удалить устаревшие UDP-записи conntrack для {kube-proxy.stale-flow}'
  - en: 'The next packet of each flow goes to a current endpoint. Other flows are not affected.'
    ru: 'Следующий пакет каждого потока уйдёт на действующий endpoint. Другие потоки не затрагиваются.'
  - en: 'the stale entries do not return'
    ru: 'устаревшие записи не появляются снова'
  - en: Running
    ru: Работает
  - en: 'Running · {container.attempt} restarts'
    ru: 'Работает · рестартов: {container.attempt}'
  - en: Health check fails
    ru: Health check не проходит
  - en: 'A NodePort does not respond'
    ru: 'NodePort не отвечает'
  - en: 'A UDP flow gets no reply'
    ru: 'UDP-поток не получает ответа'
  - en: 'whether externalTrafficPolicy or nodePortAddresses excludes the address; only iptables mode serves NodePorts on localhost'
    ru: 'не исключают ли адрес externalTrafficPolicy или nodePortAddresses; на localhost NodePort работает только в режиме iptables'
  - en: 'whether kube-ipvs0 holds the address of a node or the API server, and whether IPVS has current backends'
    ru: 'нет ли на kube-ipvs0 адреса узла или API-сервера и актуальны ли бэкенды IPVS'
  - en: 'whether conntrack still sends the flow to a deleted pod'
    ru: 'направляет ли conntrack поток на удалённый под'
  - en: 'kube-ipvs0 has no address of another diagnosed node'
    ru: 'На kube-ipvs0 нет адресов других проверенных узлов'
  - en: 'Addresses on kube-ipvs0'
    ru: 'Адреса на kube-ipvs0'
  - en: 'The Service is no longer reachable at this address.'
    ru: 'Service больше не будет доступен по этому адресу.'
  - en: 'Remove the address from externalIPs or the load balancer pool, then from kube-ipvs0.'
    ru: 'Удалите адрес из externalIPs или пула балансировщика, затем с kube-ipvs0.'
  - en: 'In IPVS mode, every node assigns all external and load balancer IPs to kube-ipvs0 and treats them as local.'
    ru: 'В режиме IPVS каждый узел назначает все внешние IP и адреса балансировщиков на kube-ipvs0 и считает их локальными.'
  - en: 'A Service uses {kube-proxy.ipvs-address}, the address of {other.node}, so kube-ipvs0 on {node} captures all traffic to that node'
    ru: 'Service использует {kube-proxy.ipvs-address}, адрес {other.node}, поэтому kube-ipvs0 на {node} перехватывает трафик к этому узлу'
  - en: 'IPVS: a Service external IP is the address of a node'
    ru: 'IPVS: внешний IP Service совпадает с адресом узла'
  - en: 'No data on UDP flows'
    ru: 'Нет данных о потоках UDP'
  - en: 'No stale UDP flows detected'
    ru: 'Устаревшие потоки UDP не обнаружены'
  - en: 'UDP flows to Services'
    ru: 'Потоки UDP к Service'
  - en: 'Active UDP flows may move to another endpoint.'
    ru: 'Активные потоки UDP могут перейти на другой эндпоинт.'
  - en: 'Delete the UDP conntrack entries of the Service. If they return, upgrade kube-proxy.'
    ru: 'Удалите записи conntrack UDP для Service. Если они появятся снова, обновите kube-proxy.'
  - en: 'A client that keeps its source port refreshes the entry with every packet. New connections work.'
    ru: 'Клиент с постоянным исходным портом продлевает запись каждым пакетом. Новые соединения работают.'
  - en: 'A stale conntrack entry on {node} sends UDP traffic for Service {subject} to {kube-proxy.stale-flow}, which is not an endpoint'
    ru: 'Устаревшая запись conntrack на {node} направляет UDP-трафик Service {subject} на {kube-proxy.stale-flow}, но такого эндпоинта нет'
  - en: 'A stale conntrack entry on {node} sends UDP traffic for Service {subject} to a former endpoint'
    ru: 'Устаревшая запись conntrack на {node} направляет UDP-трафик Service {subject} на бывший эндпоинт'
  - en: 'Stale conntrack entry blackholes UDP traffic to a Service'
    ru: 'Устаревшая запись conntrack теряет UDP-трафик к Service'
  - en: 'Make the nodeSelector, affinity and tolerations of the DaemonSet include the node.'
    ru: 'Измените nodeSelector, affinity и tolerations DaemonSet так, чтобы они включали узел.'
  - en: 'A nodeSelector, an affinity rule or a taint can exclude a node. Its old rules work until endpoints change or it reboots.'
    ru: 'nodeSelector, правило affinity или taint могут исключить узел. Старые правила работают до смены эндпоинтов или перезагрузки.'
  - en: 'The kube-proxy DaemonSet has no pod on {node}, so Service rules there are missing or stale'
    ru: 'У DaemonSet kube-proxy нет пода на {node}, поэтому правила Service там отсутствуют или устарели'
  - en: 'The kube-proxy DaemonSet has no pod on the node'
    ru: 'У DaemonSet kube-proxy нет пода на узле'
  - en: 'Service rules are not updated for a few seconds.'
    ru: 'Правила Service не обновляются несколько секунд.'
  - en: 'Restart kube-proxy on the node so that it rewrites all rules.'
    ru: 'Перезапустите kube-proxy на узле, чтобы он переписал все правила.'
  - en: 'kube-proxy passes its health check even if it receives no updates, and it rewrites only the Services that change.'
    ru: 'kube-proxy проходит проверку состояния, даже если не получает обновлений, и переписывает только изменившиеся Service.'
  - en: 'Stale kube-proxy iptables rules on {node} send DNS queries to different endpoints than on {other.node}'
    ru: 'Устаревшие правила iptables от kube-proxy на {node} направляют DNS-запросы не на те эндпоинты, что на {other.node}'
  - en: 'kube-proxy has stale endpoints for the DNS Service'
    ru: 'У kube-proxy устаревшие эндпоинты Service DNS'
  - en: 'kube-proxy Service rules are missing on {node}: they were flushed and have not been restored'
    ru: 'На {node} нет правил Service от kube-proxy: они удалены и не восстановлены'
  - en: 'Install the conntrack package.'
    ru: 'Установите пакет conntrack.'
  - en: 'kube-proxy cannot clear stale UDP flows because conntrack is not installed'
    ru: 'kube-proxy не может удалить устаревшие потоки UDP: conntrack не установлен'
  - en: 'The kernel does not support the nftables mode of kube-proxy'
    ru: 'Ядро не поддерживает режим nftables в kube-proxy'
  - en: 'Upgrade the kernel, or use iptables mode.'
    ru: 'Обновите ядро или используйте режим iptables.'
  - en: 'The kernel is too old for the IPVS mode of this kube-proxy version'
    ru: 'Ядро слишком старое для режима IPVS этой версии kube-proxy'
  - en: Stale rules
    ru: Правила устарели
  - en: Exited
    ru: Завершился
  - en: 'CrashLoopBackOff · {container.attempt} restarts'
    ru: 'CrashLoopBackOff · рестартов: {container.attempt}'
  - en: kube-proxy is in IPVS mode, but IPVS kernel modules are missing
    ru: kube-proxy в режиме IPVS, но нет модулей ядра IPVS
  - en: Restarting
    ru: Перезапускается
  - en: Loads kernel modules; nothing restarts.
    ru: Загружаются модули ядра; ничего не перезапускается.
  - en: 'kube-proxy on {node} is configured for IPVS, but the IPVS kernel modules are not loaded'
    ru: 'kube-proxy на {node} настроен на режим IPVS, но нужные модули ядра не загружены'
  - en: >-
      IPVS requires ip_vs, ip_vs_rr, ip_vs_wrr, ip_vs_sh, nf_conntrack and ipset. Older kube-proxy versions log one
      warning and fall back to iptables; newer ones exit.
    ru: >-
      Для IPVS нужны ip_vs, ip_vs_rr, ip_vs_wrr, ip_vs_sh, nf_conntrack и ipset. Старые версии kube-proxy выводят одно
      предупреждение и переходят на iptables, новые завершаются.
  - en: >-
      Newer kube-proxy versions exit (CrashLoopBackOff), so Service rules on the node are not updated. Older versions
      fall back to iptables mode.
    ru: >-
      Новые версии kube-proxy завершаются (CrashLoopBackOff), и правила Service на узле не обновляются. Старые версии
      переходят в режим iptables.
  - en: kube-proxy logged in the last 3 hours that it cannot use IPVS, and the ip_vs module is not loaded.
    ru: За последние 3 часа kube-proxy сообщал в логе, что не может использовать IPVS, и модуль ip_vs не загружен.
  - en: Check that the ip_vs and nf_conntrack modules and the ipset tool are available.
    ru: Проверьте наличие модулей ip_vs и nf_conntrack и утилиты ipset.
  - en: Add the IPVS and nf_conntrack modules to /etc/modules-load.d/ipvs.conf and load them.
    ru: Добавьте модули IPVS и nf_conntrack в /etc/modules-load.d/ipvs.conf и загрузите их.
  - en: Restart the kube-proxy pods.
    ru: Перезапустите поды kube-proxy.
  - en: Service rules are not updated for a few seconds
    ru: Несколько секунд правила Service не будут обновляться
  - en: 'Or set mode: iptables in the kube-proxy ConfigMap.'
    ru: 'Либо задайте mode: iptables в ConfigMap kube-proxy.'
  - en: IPVS kernel modules
    ru: Модули ядра IPVS
  - en: kube-proxy is configured for IPVS, but ip_vs is not loaded
    ru: kube-proxy настроен на IPVS, но ip_vs не загружен
  - en: No missing IPVS modules reported
    ru: Сообщений о недостающих модулях IPVS нет
  - en: kube-proxy fell back to iptables
    ru: kube-proxy перешёл на iptables
  - en: kube-proxy cannot use IPVS with this kernel
    ru: kube-proxy не может использовать IPVS с этим ядром
  - en: kube-proxy is configured for IPVS
    ru: kube-proxy настроен на IPVS
  - en: kubeadm warns that IPVS modules are not loaded
    ru: kubeadm предупреждает, что модули IPVS не загружены
  - en: Load the IPVS and nf_conntrack kernel modules.
    ru: Загрузите модули ядра IPVS и nf_conntrack.
  - en: Load the IPVS modules at boot.
    ru: Добавьте модули IPVS в автозагрузку.
  - en: 'kube-proxy crashes: permission denied setting conntrack limits'
    ru: 'kube-proxy падает: нет прав на изменение лимитов conntrack'
  - en: 'kube-proxy on {node} exits: no permission to write nf_conntrack settings'
    ru: 'kube-proxy на {node} завершается: нет прав на запись параметров nf_conntrack'
  - en: >-
      kube-proxy raises nf_conntrack_max to 32768 per CPU. On a containerized node (LXC, kind), in a user namespace or on newer kernels, this sysctl
      is read-only, so kube-proxy exits.
    ru: >-
      kube-proxy повышает nf_conntrack_max до 32768 на каждый CPU. На узле в контейнере (LXC, kind), в user namespace или на новых ядрах этот параметр
      доступен ему только для чтения, и kube-proxy завершается.
  - en: kube-proxy is in CrashLoopBackOff. Service rules on the node are not created or updated.
    ru: kube-proxy находится в CrashLoopBackOff. Правила Service на узле не создаются и не обновляются.
  - en: >-
      In the last 30 minutes, kube-proxy logged that it was not allowed to change an nf_conntrack setting, and its health port does not respond.
    ru: >-
      За последние 30 минут в логе kube-proxy есть ошибка доступа при записи параметра nf_conntrack, а его порт healthz не отвечает.
  - en: 'In the conntrack section of the kube-proxy ConfigMap, set maxPerCore: 0 and min: 0 so that kube-proxy does not change the limits.'
    ru: 'В ConfigMap kube-proxy задайте maxPerCore: 0 и min: 0 в разделе conntrack, чтобы kube-proxy не менял лимиты.'
  - en: Applies to kube-proxy on all nodes when its pods restart
    ru: Применится к kube-proxy на всех узлах после перезапуска его подов
  - en: Or raise net.netfilter.nf_conntrack_max on the host in advance.
    ru: Либо заранее увеличьте net.netfilter.nf_conntrack_max на хосте.
  - en: kube-proxy kubeconfig is missing or incorrect
    ru: Файл kubeconfig для kube-proxy отсутствует или содержит ошибку
  - en: kube-proxy on {node} has no valid API server address
    ru: 'В настройках kube-proxy на {node} адрес API-сервера не задан или неверен'
  - en: >-
      Without a kubeconfig, kube-proxy tries the Service IP 10.96.0.1, which works only after kube-proxy has created its
      rules. It may also be using a stale API server address. No KUBE-SERVICES rules are created, and all Services fail.
    ru: >-
      Без kubeconfig kube-proxy обращается к адресу Service 10.96.0.1, который работает только после создания правил
      самим kube-proxy. Он также может использовать устаревший адрес API-сервера. Правила KUBE-SERVICES не создаются, и
      все Service недоступны.
  - en: >-
      kube-proxy cannot get Services from the API server and creates no rules. ClusterIP and NodePort connections fail
      on the node.
    ru: >-
      kube-proxy не получает Service от API-сервера и не создаёт правила. Подключения к ClusterIP и NodePort на узле не
      работают.
  - en: >-
      The kube-proxy log shows one of three problems: the kubeconfig is missing or invalid; API requests go to the
      Service IP; or connections keep failing while the kubelet logs no such errors.
    ru: >-
      В логе kube-proxy видна одна из трёх проблем: kubeconfig отсутствует или некорректен; запросы к API идут на
      IP-адрес Service; повторяются ошибки соединения, которых нет у kubelet.
  - en: Check the "server:" field in the kube-proxy ConfigMap.
    ru: Проверьте поле "server:" в ConfigMap kube-proxy.
  - en: 'If the address is wrong, correct the "server:" field and keep the other settings.'
    ru: 'Если адрес неверен, исправьте поле "server:", остальные настройки не меняйте.'
  - en: Takes effect when kube-proxy restarts.
    ru: Вступит в силу после перезапуска kube-proxy.
  - en: Only if the ConfigMap or its kubeconfig is missing, redeploy kube-proxy.
    ru: Переустановите kube-proxy, только если нет ConfigMap или kubeconfig в нём.
  - en: Replaces the ConfigMap and DaemonSet; back up custom settings first
    ru: ConfigMap и DaemonSet будут заменены; сначала сохраните свои настройки
  - en: Restart the kube-proxy DaemonSet.
    ru: Перезапустите DaemonSet kube-proxy.
  - en: kube-proxy API server address
    ru: Адрес API-сервера в kube-proxy
  - en: '{kube-proxy.asked} matches the address in a kubeconfig on this node'
    ru: '{kube-proxy.asked} совпадает с адресом в kubeconfig на этом узле'
  - en: kube-proxy uses {kube-proxy.asked}, which does not respond and is not in any kubeconfig on this node
    ru: kube-proxy использует адрес {kube-proxy.asked}, который не отвечает и не указан ни в одном kubeconfig узла
  - en: kube-proxy logs no API server connection errors
    ru: В логе kube-proxy нет ошибок соединения с API-сервером
  - en: The API server address used by kube-proxy is unknown
    ru: Адрес API-сервера в kube-proxy неизвестен
  - en: 'kube-proxy connects to the API server through its Service IP, which works only after kube-proxy has created its rules'
    ru: 'kube-proxy обращается к API-серверу по IP-адресу Service, который не работает без правил самого kube-proxy'
  - en: kube-proxy gets a DNS or TLS error for the configured API server
    ru: Ошибка DNS или TLS при обращении kube-proxy к заданному API-серверу
  - en: kube-proxy cannot load its kubeconfig
    ru: kube-proxy не может загрузить kubeconfig
  - en: kube-proxy started without a kubeconfig
    ru: kube-proxy запущен без kubeconfig
  - en: Service rules are missing
    ru: Правила Service отсутствуют
  - en: kube-proxy cannot retrieve its Node object
    ru: kube-proxy не может получить свой объект Node
  - en: kube-proxy cannot connect to the API server
    ru: kube-proxy не может подключиться к API-серверу
  - en: kube-proxy Service rules were flushed
    ru: Правила kube-proxy для Service сброшены
  - en: >-
      A firewall reload, such as "flush ruleset" in nftables.conf, deletes the rules. kube-proxy stays healthy, but no
      Service works until its next full sync.
    ru: >-
      Перезагрузка файрвола, например с "flush ruleset" в nftables.conf, удаляет правила. kube-proxy остаётся исправным,
      но Service не работают до следующей полной синхронизации.
  - en: >-
      Services are unreachable from the node and its pods until the next full sync, although kube-proxy stays Running
      and healthy.
    ru: >-
      Service недоступны с узла и из его подов до следующей полной синхронизации, хотя kube-proxy остаётся в Running и
      проходит проверку состояния.
  - en: >-
      kube-proxy /healthz returns 200, but iptables has no Service rules (in nftables mode, the kube-proxy table is
      missing).
    ru: >-
      kube-proxy отвечает на /healthz кодом 200, но в iptables нет правил Service (в режиме nftables — нет таблицы
      kube-proxy).
  - en: Configure the firewall (/etc/nftables.conf) to flush only its own tables, then restart kube-proxy.
    ru: 'Настройте файрвол (/etc/nftables.conf) так, чтобы он очищал только свои таблицы, и перезапустите kube-proxy.'
  - en: kube-proxy ConfigMap
    ru: ConfigMap kube-proxy
  - en: Service rule count
    ru: Число правил Service
  - en: '{firewall.service-rules} iptables Service rules: updates are slow; IPVS or nftables scales better'
    ru: >-
      Правил Service в iptables: {firewall.service-rules}; обновления идут медленно, IPVS и nftables масштабируются
      лучше
  - en: '{firewall.service-rules} Service rules'
    ru: 'Правил Service: {firewall.service-rules}'
  - en: No data on the number of Service rules
    ru: Нет данных о числе правил Service
  - en: Conntrack limits
    ru: Лимиты conntrack
  - en: kube-proxy has no permission to change conntrack limits
    ru: У kube-proxy нет прав на изменение лимитов conntrack
  - en: No errors setting conntrack limits
    ru: Ошибок настройки лимитов conntrack нет
  - en: Health check (healthz)
    ru: Проверка состояния (healthz)
  - en: kube-proxy rules are up to date
    ru: Правила kube-proxy актуальны
  - en: kube-proxy reports that its Service rules are out of date
    ru: 'kube-proxy сообщает, что правила Service устарели'
  - en: The kube-proxy health port does not respond
    ru: kube-proxy не отвечает на порту healthz
  - en: kube-proxy health was not checked
    ru: Состояние kube-proxy не проверялось
  - en: Leftover IPVS configuration
    ru: Старые настройки IPVS
  - en: 'kube-ipvs0 is left over from IPVS mode and still holds Service IPs: run kube-proxy --cleanup or reboot'
    ru: >-
      От режима IPVS остался интерфейс kube-ipvs0 с IP-адресами Service: выполните kube-proxy --cleanup или перезагрузите узел
  - en: kube-proxy runs in {kube-proxy.mode} mode
    ru: kube-proxy работает в режиме {kube-proxy.mode}
  - en: No data on leftover IPVS configuration
    ru: Нет данных о том, остались ли старые настройки IPVS
  - en: IPVS virtual services
    ru: Виртуальные сервисы IPVS
  - en: kube-proxy is in IPVS mode, but IPVS has no virtual services
    ru: kube-proxy в режиме IPVS, но в IPVS нет виртуальных сервисов
  - en: kube-proxy is in IPVS mode, but interface kube-ipvs0 is missing
    ru: kube-proxy в режиме IPVS, но нет интерфейса kube-ipvs0
  - en: '{network.ipvs-services} IPVS virtual services'
    ru: 'Виртуальных сервисов IPVS: {network.ipvs-services}'
  - en: IPVS is not used
    ru: IPVS не используется
  - en: No data on IPVS virtual services
    ru: Нет данных о виртуальных сервисах IPVS
  - en: Outbound masquerading
    ru: Маскарадинг исходящего трафика
  - en: 'KUBE-POSTROUTING has no masquerade rule: NodePort and hairpin replies are lost'
    ru: 'В KUBE-POSTROUTING нет правила маскарадинга: ответы NodePort и hairpin-соединений теряются'
  - en: No data on outbound masquerading
    ru: Нет данных о маскарадинге исходящего трафика
  - en: kube-proxy rule sync
    ru: Синхронизация правил kube-proxy
  - en: The kube-proxy log shows errors applying Service rules
    ru: В логе kube-proxy есть ошибки применения правил Service
  - en: IPVS mode is set, but its kernel modules are missing
    ru: Задан режим IPVS, но нет нужных для него модулей ядра
  - en: No kube-proxy rule sync errors
    ru: Ошибок синхронизации правил kube-proxy нет
  - en: Leftover rules from another proxy mode
    ru: Правила, оставшиеся от другого режима kube-proxy
  - en: kube-proxy is in nftables mode, but {firewall.service-rules} rules remain from iptables mode
    ru: 'kube-proxy в режиме nftables, но остались правила режима iptables: {firewall.service-rules}'
  - en: No data on leftover rules from another proxy mode
    ru: Нет данных о правилах, оставшихся от другого режима kube-proxy
  - en: Service rules
    ru: Правила Service
  - en: 'kube-proxy is healthy, but iptables has no Service rules: they were flushed or are in the other iptables backend'
    ru: 'kube-proxy исправен, но в iptables нет правил Service: они сброшены или находятся в другом бэкенде iptables'
  - en: The kube-proxy nftables table is missing
    ru: В nftables нет таблицы kube-proxy
  - en: No data on Service rules
    ru: Нет данных о правилах Service
  - en: kube-proxy health and mode
    ru: Состояние и режим kube-proxy
  - en: Latest kube-proxy log
    ru: Последний лог kube-proxy
  - en: kube-proxy cannot get Services from the API server
    ru: kube-proxy не может получить список Service от API-сервера
  - en: Permission denied setting the conntrack table size
    ru: Нет прав на изменение размера таблицы conntrack
  - en: kube-proxy was denied write access to conntrack limits
    ru: kube-proxy не хватило прав для изменения лимитов conntrack
  - en: IPVS kernel modules are missing
    ru: Нет модулей ядра IPVS
  - en: A netfilter kernel module is missing
    ru: Нет модуля ядра netfilter
  - en: kube-proxy has no kubeconfig
    ru: У kube-proxy нет kubeconfig
  - en: kube-proxy
    ru: kube-proxy
  - en: kube-proxy gets Services from the API server
    ru: kube-proxy получает список Service от API-сервера
  - en: kube-proxy runs as a pod
    ru: kube-proxy работает в поде
  - en: kube-proxy writes firewall rules
    ru: kube-proxy создаёт правила файрвола
  - en: 'The nft binary of kube-proxy crashes'
    ru: 'Утилита nft в kube-proxy аварийно завершается'
  - en: 'kube-proxy on {node} cannot update Service rules because nft crashes'
    ru: 'kube-proxy на {node} не может обновить правила Service: nft аварийно завершается'
  - en: 'The image includes its own nft. Older versions crash when they read sets that nft 1.1.3 or later created on the node.'
    ru: 'Образ содержит собственный nft. Старые версии аварийно завершаются при чтении наборов, созданных на узле nft 1.1.3 или новее.'
  - en: 'Service rules on the node are missing or stale.'
    ru: 'Правила Service на узле отсутствуют или устарели.'
  - en: 'kube-proxy logs a segmentation fault of nft.'
    ru: 'kube-proxy сообщает об ошибке сегментации в nft.'
  - en: 'Compare the nft versions on the node and in the image.'
    ru: 'Сравните версии nft на узле и в образе.'
  - en: 'Upgrade kube-proxy to the latest patch release, or switch it to iptables mode.'
    ru: 'Обновите kube-proxy до последнего патч-выпуска или переведите его в режим iptables.'
  - en: 'Other nodes cannot reach the node whose address the Service uses.'
    ru: 'Узел, адрес которого занят Service, недоступен с других узлов.'
  - en: 'An address on kube-ipvs0 is the primary address of another node.'
    ru: 'Адрес на kube-ipvs0 совпадает с основным адресом другого узла.'
  - en: 'Connections to the affected Services fail.'
    ru: 'Соединения с затронутыми Service не работают.'
  - en: 'Service tests fail on a node without a kube-proxy pod, while another node has one.'
    ru: 'Тесты Service не проходят на узле без пода kube-proxy, хотя на другом узле такой под есть.'
  - en: 'The DNS Service fails on this node, and its backends differ from those on another node.'
    ru: 'Service DNS не работает на этом узле, а его бэкенды не такие, как на другом узле.'
  - en: 'UDP clients that keep their source port get no replies.'
    ru: 'UDP-клиенты, не меняющие порт источника, не получают ответов.'
  - en: 'A UDP conntrack entry does not lead to a current Service endpoint.'
    ru: 'Запись conntrack для UDP не ведет к действующей конечной точке Service.'
  - en: 'kube-proxy cannot find its Node'
    ru: 'kube-proxy не находит свой объект Node'
  - en: 'kube-proxy on {node} uses a node name that no Node has: check --hostname-override'
    ru: 'kube-proxy на {node} использует имя узла, которого нет ни у одного объекта Node: проверьте --hostname-override'
  - en: 'kube-proxy finds its Node and its local endpoints by name, which must be the name that the kubelet registered.'
    ru: 'kube-proxy находит свой Node и локальные эндпоинты по имени, которое должно совпадать с именем, зарегистрированным kubelet.'
  - en: 'Services with a Local traffic policy have no endpoints on this node.'
    ru: 'У Service с политикой трафика Local нет эндпоинтов на этом узле.'
  - en: 'The running kube-proxy did not find its Node, and it fails its health check.'
    ru: 'Работающий kube-proxy не нашёл свой Node и не проходит проверку работоспособности.'
  - en: 'Set --hostname-override=$(NODE_NAME) in the kube-proxy DaemonSet, with NODE_NAME from spec.nodeName.'
    ru: 'Задайте --hostname-override=$(NODE_NAME) в DaemonSet kube-proxy, взяв NODE_NAME из spec.nodeName.'
  - en: 'kube-proxy reports that its Node is missing or being deleted'
    ru: 'kube-proxy сообщает, что его объект Node отсутствует или удаляется'
  - en: 'The minSyncPeriod of kube-proxy is too long'
    ru: 'Слишком большой minSyncPeriod у kube-proxy'
  - en: 'kube-proxy on {node} has not applied the latest Service changes, because its minSyncPeriod is {subject}'
    ru: 'kube-proxy на {node} не применил последние изменения Service, потому что minSyncPeriod равен {subject}'
  - en: 'kube-proxy waits this long between two updates of its rules. Until then, they lead to pods that no longer exist.'
    ru: 'Столько kube-proxy ждёт между обновлениями правил. До обновления они ведут к подам, которых уже нет.'
  - en: 'Connections to a Service fail after its pods are replaced.'
    ru: 'После замены подов соединения с их Service не устанавливаются.'
  - en: 'minSyncPeriod is a minute or more, and kube-proxy has pending changes.'
    ru: 'minSyncPeriod не меньше минуты, и у kube-proxy есть неприменённые изменения.'
  - en: 'Set minSyncPeriod to 1s and syncPeriod to 30s, then restart kube-proxy.'
    ru: 'Задайте minSyncPeriod 1s и syncPeriod 30s, затем перезапустите kube-proxy.'
  - en: 'The jump from PREROUTING to KUBE-SERVICES is missing'
    ru: 'Нет перехода из PREROUTING в KUBE-SERVICES'
  - en: 'Service rules on {node} are not applied to pods: the jump from nat PREROUTING to KUBE-SERVICES is missing'
    ru: 'Правила Service от kube-proxy на {node} не применяются к подам: нет перехода из nat PREROUTING в KUBE-SERVICES'
  - en: 'Packets from pods reach the Service rules only through this jump. kube-proxy restores it at its next full sync.'
    ru: 'Пакеты подов попадают в правила Service только через этот переход. kube-proxy восстановит его при следующей полной синхронизации.'
  - en: 'Service tests fail, and KUBE-SERVICES has rules that PREROUTING does not lead to.'
    ru: 'Тесты Service не проходят, а в KUBE-SERVICES есть правила, к которым не ведёт PREROUTING.'
  - en: 'Restart the kube-proxy pod on {node}, and correct the script or tool that removed the rule.'
    ru: 'Перезапустите под kube-proxy на {node} и исправьте скрипт или инструмент, удаливший правило.'
  - en: 'Changes to Services do not reach {node}.'
    ru: 'Изменения Service не применяются на {node}.'
  - en: 'Restart kube-proxy, so that it writes its rules again'
    ru: 'Перезапустить kube-proxy, чтобы он заново записал свои правила'
  - en: 'Whatever removed the rules may remove them again, such as "flush ruleset" in /etc/nftables.conf.'
    ru: 'То, что удалило правила, может удалить их снова, например «flush ruleset» в /etc/nftables.conf.'
  - en: 'the Service rules are back'
    ru: 'правила Service восстановлены'
  - en: 'The kube-proxy pods are recreated. Their rules stay in place meanwhile.'
    ru: 'Поды kube-proxy будут пересозданы. Их правила в это время продолжают действовать.'
  - en: 'all kube-proxy pods are ready, and do not restart'
    ru: 'все поды kube-proxy готовы и не перезапускаются'
  - en: 'Only the first {kube-proxy.flows-read} conntrack entries were searched for stale UDP flows'
    ru: 'Устаревшие UDP-потоки искались только в первых {kube-proxy.flows-read} записях conntrack'
  - en: 'Save and delete the UDP conntrack entries that lead from {kube-proxy.stale-flow-service} to {kube-proxy.stale-flow}.'
    ru: 'Сохранить и удалить UDP-записи conntrack, ведущие с {kube-proxy.stale-flow-service} на {kube-proxy.stale-flow}.'
  - en: 'Stop the kube-proxy process of the node; the kubelet restarts it.'
    ru: 'Остановить процесс kube-proxy на узле; kubelet запустит его снова.'
