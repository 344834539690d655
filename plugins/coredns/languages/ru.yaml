language: ru
texts:
  - en: 'CoreDNS asks itself: its resolv.conf names the node''s own resolver'
    ru: 'CoreDNS спрашивает сам себя: в его resolv.conf резолвер узла'
  - en: The Corefile takes in files of your own if there are any, and there are none
    ru: Corefile подключает ваши собственные файлы, если они есть, а их нет
  - en: CoreDNS on {node} forwards questions to a loopback address and gets them back
    ru: CoreDNS на узле {node} пересылает запросы на loopback-адрес и получает их обратно
  - en: >-
      systemd-resolved puts 127.0.0.53 into /etc/resolv.conf. In CoreDNS' pod that address is CoreDNS itself; its loop
      plugin stops it at once, so it ends in CrashLoopBackOff although it has an address.
    ru: >-
      systemd-resolved пишет в /etc/resolv.conf адрес 127.0.0.53. В поде CoreDNS это сам CoreDNS; плагин loop сразу
      его останавливает, и под уходит в CrashLoopBackOff, хотя адрес у него есть.
  - en: See which resolv.conf the kubelet gives to pods.
    ru: Посмотрите, какой resolv.conf kubelet даёт подам.
  - en: 'Set resolvConf: /run/systemd/resolve/resolv.conf in {path.kubelet-config} and restart the kubelet.'
    ru: 'Поставьте resolvConf: /run/systemd/resolve/resolv.conf в {path.kubelet-config} и перезапустите kubelet.'
  - en: Running pods keep their old resolv.conf
    ru: Работающие поды сохранят прежний resolv.conf
  - en: Delete CoreDNS' pods, so that they are made anew.
    ru: Удалите поды CoreDNS, чтобы они создались заново.
  - en: No names resolve for some seconds
    ru: Несколько секунд имена не разрешаются
  - en: Cluster DNS
    ru: DNS кластера
  - en: CoreDNS pods need an address from the pod network.
    ru: Подам CoreDNS нужен адрес из сети подов.
  - en: CoreDNS reads services from the API.
    ru: CoreDNS читает сервисы из API.
  - en: Give pods the resolv.conf that names the real servers
    ru: Давать подам resolv.conf с настоящими серверами
  - en: 'The kubelet restarts, and CoreDNS'' pods of this node are made anew: names may not resolve for some seconds.'
    ru: 'kubelet перезапускается, поды CoreDNS этого узла создаются заново: имена могут не разрешаться несколько секунд.'
  - en: 'Set resolvConf: /run/systemd/resolve/resolv.conf.'
    ru: 'Задать resolvConf: /run/systemd/resolve/resolv.conf.'
  - en: Delete CoreDNS' pods of this node; their Deployment makes new ones.
    ru: Удалить поды CoreDNS этого узла; их Deployment создаст новые.
  - en: It reaches the API
    ru: Достигает API
  - en: It cannot read services from the API
    ru: Не может прочитать сервисы из API
  - en: Its log has no complaint of that
    ru: Жалоб на это в журнале нет
  - en: Its Corefile is valid
    ru: Его Corefile верен
  - en: the DNS server that pods use resolves cluster names
    ru: DNS-сервер, которым пользуются поды, разрешает имена кластера
  - en: It cannot read its Corefile
    ru: Не может прочитать Corefile
  - en: It does not ask itself
    ru: Не спрашивает сам себя
  - en: 'Its upstream is itself: it stops'
    ru: 'Вышестоящий сервер — он сам: останавливается'
  - en: CoreDNS is running
    ru: CoreDNS работает
  - en: CoreDNS asks itself and stops
    ru: CoreDNS спрашивает сам себя и останавливается
  - en: CoreDNS has exited
    ru: CoreDNS завершился
  - en: No CoreDNS was seen on {node}
    ru: На {node} CoreDNS не замечен
  - en: The upstream name servers answer
    ru: Вышестоящие серверы имён отвечают
  - en: Upstream name servers do not answer
    ru: Вышестоящие серверы имён не отвечают
  - en: CoreDNS log
    ru: Журнал CoreDNS
  - en: CoreDNS cannot read its Corefile
    ru: CoreDNS не может прочитать Corefile
  - en: CoreDNS asks itself
    ru: CoreDNS спрашивает сам себя
  - en: CoreDNS found that its questions come back to it
    ru: CoreDNS обнаружил, что его запросы возвращаются к нему
  - en: CoreDNS keeps restarting
    ru: CoreDNS постоянно перезапускается
  - en: CoreDNS cannot reach the API
    ru: CoreDNS не достигает API
  - en: resolv.conf names a resolver of the node itself
    ru: В resolv.conf указан резолвер самого узла
  - en: An upstream name server does not answer
    ru: Вышестоящий сервер имён не отвечает
