language: ru
texts:
  - en: The API server's certificate has expired
    ru: Срок сертификата сервера API истёк
  - en: The system does not trust the certificate that the client got
    ru: Система не доверяет сертификату, который получил клиент
  - en: The certificate that kube-apiserver on {node} serves has expired
    ru: Сертификат, который предъявляет kube-apiserver на узле {node}, истёк
  - en: >-
      Every client refuses a server whose certificate has expired: kubelets cannot report, controllers and schedulers
      lose their leases, kubectl says x509. kube-apiserver itself looks healthy when asked without checking.
    ru: >-
      Клиенты отвергают сервер с истёкшим сертификатом: kubelet не может отчитаться, контроллеры и планировщик теряют
      аренду, kubectl сообщает x509. Сам kube-apiserver при запросе без проверки выглядит исправным.
  - en: Keep a copy of {path.pki}.
    ru: Сохраните копию {path.pki}.
  - en: 'No risk: a copy beside the original'
    ru: 'Без риска: копия рядом с оригиналом'
  - en: Renew the certificate.
    ru: Обновите сертификат.
  - en: Writes apiserver.crt and apiserver.key anew
    ru: Перезаписывает apiserver.crt и apiserver.key
  - en: >-
      Restart the static pod kube-apiserver: move its manifest out of the folder, wait until the container is gone,
      move it back.
    ru: >-
      Перезапустите статический под kube-apiserver: уберите манифест из папки, дождитесь остановки контейнера и
      верните его.
  - en: The API is away for some seconds
    ru: API недоступен несколько секунд
  - en: See that the port serves the new date.
    ru: Убедитесь, что порт предъявляет новую дату.
  - en: The API server's certificate is not valid yet
    ru: Сертификат сервера API ещё не действителен
  - en: >-
      The certificate of kube-apiserver on {node} is not valid yet, although the clock is kept: it was made by a clock
      that ran ahead
    ru: 'Сертификат kube-apiserver на узле {node} ещё не действителен, хотя часы верны: он выпущен по спешившим часам'
  - en: >-
      Every client refuses it until that moment. The clock of the node is kept by a time server, so it is the
      certificate that is wrong.
    ru: До этого момента его отвергают все клиенты. Часы узла ведёт сервер времени, значит неверен именно сертификат.
  - en: Make sure that the clock is right on every node.
    ru: Убедитесь, что часы верны на всех узлах.
  - en: The certificate with which kube-apiserver signs in to etcd has expired
    ru: Истёк сертификат, с которым kube-apiserver обращается к etcd
  - en: apiserver-etcd-client.crt on {node} expired on {certificate.not-after}
    ru: apiserver-etcd-client.crt на узле {node} истёк {certificate.not-after}
  - en: etcd is well and rejects the connection, so kube-apiserver can neither start nor serve.
    ru: etcd исправен и отклоняет соединение, поэтому kube-apiserver не может ни запуститься, ни работать.
  - en: "Renew it. Those that Kubespray made are unknown to kubeadm: sign them again with etcd's own CA."
    ru: "Обновите его. Созданные Kubespray неизвестны kubeadm: подпишите их заново собственным CA etcd."
  - en: Writes apiserver-etcd-client.crt anew
    ru: Перезаписывает apiserver-etcd-client.crt
  - en: The API server's certificate is not made out to its address
    ru: В сертификате сервера API нет его адреса
  - en: The certificate of kube-apiserver on {node} does not name the address that clients dial
    ru: Сертификат kube-apiserver на узле {node} не содержит адреса, по которому обращаются клиенты
  - en: >-
      A client compares the address it dials with the names in the certificate. Those that dial a name in the list
      still work, which makes the fault look erratic.
    ru: >-
      Клиент сверяет адрес обращения с именами в сертификате. Те, кто обращается по имени из списка, продолжают
      работать, и сбой кажется случайным.
  - en: Add the address to certSANs of the ClusterConfiguration.
    ru: Добавьте адрес в certSANs в ClusterConfiguration.
  - en: Changes what later kubeadm runs use
    ru: Меняет настройки последующих запусков kubeadm
  - en: Move the certificate aside and make a new one.
    ru: Уберите сертификат и выпустите новый.
  - en: The cluster's CA was replaced
    ru: Центр сертификации кластера заменён
  - en: >-
      {path.ca-cert} on {node} is not the CA that the kubeconfigs trust and that signed their certificates
    ru: >-
      {path.ca-cert} на узле {node} — не тот центр, которому доверяют файлы kubeconfig и которым подписаны
      их сертификаты
  - en: >-
      With a new CA, servers and clients no longer trust each other: "certificate signed by unknown authority" for
      everyone who still has the old one.
    ru: >-
      С новым центром серверы и клиенты перестают доверять друг другу: «certificate signed by unknown authority» у
      всех, у кого остался прежний.
  - en: See which CA the kubelets and kubeconfigs still trust, and which one lies on the disk.
    ru: Посмотрите, какому CA ещё доверяют kubelet и kubeconfig и какой лежит на диске.
  - en: None
    ru: Нет
  - en: Keep a copy of {path.kubernetes}.
    ru: Сохраните копию {path.kubernetes}.
  - en: >-
      Look for the old CA (ca.crt and ca.key) in a backup or on another control-plane node. If it is found, put both
      back here: that ends it, and nothing else changes.
    ru: >-
      Найдите прежний CA (ca.crt и ca.key) в резервной копии или на другом узле control plane. Если он нашёлся,
      верните оба файла: на этом всё, больше ничего не меняется.
  - en: Only if its fingerprint is the one that the kubeconfigs trust; to go back, take the copy
    ru: Только если его отпечаток тот, которому доверяют kubeconfig; чтобы вернуться, возьмите копию
  - en: >-
      Only if it is lost: issue every certificate and kubeconfig of this node anew from the CA in use; kubeadm leaves
      what is there, so move it away first.
    ru: >-
      Только если он потерян: выпустите все сертификаты и kubeconfig этого узла заново от действующего CA; kubeadm не
      трогает имеющиеся файлы, поэтому сначала уберите их.
  - en: >-
      Every client needs a new kubeconfig, and every service account token is to be renewed; to go back, take the copy
    ru: >-
      Каждому клиенту нужен новый kubeconfig, а все токены служебных учётных записей надо обновить; чтобы вернуться,
      возьмите копию
  - en: >-
      Restart the static pod kube-apiserver: move its manifest out of the folder, wait until the process is gone, move
      it back.
    ru: >-
      Перезапустите статический под kube-apiserver: уберите манифест из папки, дождитесь завершения процесса, верните.
  - en: >-
      Restart the static pod kube-controller-manager: move its manifest out of the folder, wait until the process is
      gone, move it back.
    ru: >-
      Перезапустите статический под kube-controller-manager: уберите манифест из папки, дождитесь завершения процесса,
      верните.
  - en: Nothing of the workload stops
    ru: Нагрузка не останавливается
  - en: >-
      Restart the static pod kube-scheduler: move its manifest out of the folder, wait until the process is gone, move
      it back.
    ru: >-
      Перезапустите статический под kube-scheduler: уберите манифест из папки, дождитесь завершения процесса, верните.
  - en: Restart the kubelet; on every other node join again with a new token.
    ru: Перезапустите kubelet; каждый другой узел присоедините заново с новым токеном.
  - en: Pods of the other nodes are started again
    ru: Поды других узлов запускаются снова
  - en: See that the API answers and the nodes are Ready.
    ru: Убедитесь, что API отвечает, а узлы в состоянии Ready.
  - en: A control-plane component's kubeconfig is of an earlier cluster
    ru: kubeconfig компонента управления остался от прежнего кластера
  - en: >-
      On {node} the kubeconfig of the scheduler or the controller manager holds another CA than the cluster's, while
      admin.conf holds the right one
    ru: >-
      На узле {node} в kubeconfig планировщика или менеджера контроллеров лежит не тот центр сертификации, что у
      кластера, а в admin.conf — тот
  - en: >-
      Each component checks the apiserver by the CA that its own kubeconfig carries. With another one it refuses every
      answer, and keeps running all the same: its health port says ok, nothing is scheduled or reconciled.
    ru: >-
      Каждый компонент проверяет apiserver по центру из своего kubeconfig. С чужим центром он отвергает все ответы и
      при этом продолжает работать: порт здоровья отвечает ok, но поды не планируются, а объекты не обрабатываются.
  - en: See whose CA differs from the cluster's.
    ru: Посмотрите, чей центр отличается от центра кластера.
  - en: >-
      Move that file away and have kubeadm write it anew (scheduler or controller-manager), then restart the
      component.
    ru: >-
      Уберите этот файл и дайте kubeadm записать его заново (scheduler или controller-manager), затем перезапустите
      компонент.
  - en: 'Give --config or --control-plane-endpoint if the cluster was made with them: the new file names the server.'
    ru: 'Укажите --config или --control-plane-endpoint, если кластер создан с ними: новый файл называет сервер.'
  - en: Certificates were renewed, but the processes still use the old ones
    ru: Сертификаты обновлены, но процессы используют прежние
  - en: On {node} apiserver.crt on disk is valid, but port 6443 still serves one that has expired
    ru: На узле {node} файл apiserver.crt действителен, но порт 6443 предъявляет истёкший сертификат
  - en: >-
      A static pod goes on with what it had loaded unless it is restarted (old releases never load a certificate
      again).
    ru: >-
      Статический под продолжает работать с загруженным, пока его не перезапустят (старые версии не перечитывают
      сертификаты).
  - en: 'Restart the static pod etcd: move its manifest out of the folder, wait until the process is gone, move it back.'
    ru: 'Перезапустите статический под etcd: уберите манифест из папки, дождитесь завершения процесса, верните.'
  - en: See that the ports serve the new dates.
    ru: Убедитесь, что порты отдают новые даты.
  - en: etcd's certificate is from a CA that is not trusted
    ru: Сертификат etcd подписан чужим центром
  - en: The serving certificate of etcd on {node} is not signed by {path.etcd-ca-cert}
    ru: Серверный сертификат etcd на узле {node} подписан не {path.etcd-ca-cert}
  - en: kube-apiserver trusts only that CA for etcd and breaks the connection off. etcd itself runs.
    ru: kube-apiserver доверяет для etcd только этому центру и разрывает соединение. Сам etcd работает.
  - en: Keep a copy of {path.etcd-pki}.
    ru: Сохраните копию {path.etcd-pki}.
  - en: Move the certificate aside and issue it again from the CA in use.
    ru: Уберите сертификат и выпустите его от нынешнего центра.
  - en: Writes etcd/server.crt and its key anew
    ru: Перезаписывает etcd/server.crt и его ключ
  - en: >-
      Restart the static pod etcd: move its manifest out of the folder, wait until the container is gone, move it
      back.
    ru: 'Перезапустите статический под etcd: уберите манифест из папки, дождитесь остановки контейнера и верните его.'
  - en: A certificate of etcd has expired
    ru: Срок сертификата etcd истёк
  - en: A certificate of etcd on {node} has expired
    ru: Сертификат etcd на узле {node} истёк
  - en: >-
      kube-apiserver and the other members refuse etcd, so nothing can be read or written and kube-apiserver goes
      down.
    ru: 'kube-apiserver и другие участники отвергают etcd: чтение и запись невозможны, kube-apiserver останавливается.'
  - en: "Renew the certificates of etcd. Those that Kubespray made are unknown to kubeadm: sign them again with etcd's own CA."
    ru: "Обновите сертификаты etcd. Созданные Kubespray неизвестны kubeadm: подпишите их заново собственным CA etcd."
  - en: Writes the certificates of etcd anew
    ru: Перезаписывает сертификаты etcd
  - en: etcd's certificate is not made out to its address
    ru: В сертификате etcd нет его адреса
  - en: The serving certificate of etcd on {node} does not name the address that is dialled
    ru: Серверный сертификат etcd на узле {node} не содержит адреса обращения
  - en: kube-apiserver or the other members dial that address and refuse the certificate.
    ru: kube-apiserver или другие участники обращаются по этому адресу и отвергают сертификат.
  - en: Issue it again with the address in serverCertSANs.
    ru: Выпустите заново, указав адрес в serverCertSANs.
  - en: The kubelet still trusts the old CA
    ru: kubelet всё ещё доверяет прежнему центру
  - en: kubelet.conf on {node} trusts another CA than {path.ca-cert}
    ru: kubelet.conf на узле {node} доверяет не {path.ca-cert}, а другому центру
  - en: >-
      After a rotation the CA data in kubelet.conf has to be replaced too; the kubelet refuses the API server until
      then.
    ru: После смены центра его данные нужно заменить и в kubelet.conf; до тех пор kubelet отвергает сервер API.
  - en: See that the API server's certificate is from the CA on the disk.
    ru: Убедитесь, что сертификат API-сервера выпущен CA с диска.
  - en: Keep a copy of kubelet.conf.
    ru: Сохраните копию kubelet.conf.
  - en: Put the CA in use into it.
    ru: Запишите в него действующий CA.
  - en: To go back, take the copy
    ru: Чтобы вернуться, возьмите копию
  - en: Restart the kubelet, and see that the node becomes Ready.
    ru: Перезапустите kubelet и убедитесь, что узел становится Ready.
  - en: Running pods are not touched
    ru: Работающие поды не затрагиваются
  - en: The certificate folder was replaced under running pods
    ru: Папка сертификатов заменена под работающими подами
  - en: >-
      A control-plane process on {node} cannot open {seen.file}, although the file exists: its container still holds
      the folder that was removed
    ru: >-
      Процесс управляющего узла {node} не может открыть {seen.file}, хотя файл существует: его контейнер держит
      удалённую папку
  - en: >-
      A mount into a container keeps pointing at the removed folder, however exactly a new one of the same name was
      filled.
    ru: Монтирование в контейнере указывает на удалённую папку, сколь бы точно ни была заполнена новая с тем же именем.
  - en: See that the API answers.
    ru: Убедитесь, что API отвечает.
  - en: The service account keys do not belong together
    ru: Ключи служебных учётных записей не соответствуют друг другу
  - en: sa.pub on {node} is not the public half of sa.key
    ru: sa.pub на узле {node} — не открытая половина sa.key
  - en: >-
      kube-controller-manager or kube-apiserver signs tokens with sa.key and kube-apiserver checks them with sa.pub:
      every pod that speaks to the API is refused as Unauthorized.
    ru: >-
      Токены подписываются ключом sa.key и проверяются по sa.pub: любой под, обращающийся к API, получает
      Unauthorized.
  - en: Take the pair from a backup or another control-plane node, or derive sa.pub from sa.key.
    ru: Возьмите пару из резервной копии или с другого управляющего узла либо получите sa.pub из sa.key.
  - en: All control-plane nodes must hold the same pair
    ru: На всех управляющих узлах должна быть одна пара
  - en: The kubeconfig of kubectl is of an earlier time
    ru: kubeconfig для kubectl устарел
  - en: On {node} the user's kubeconfig is not of this cluster any more, while {path.admin-kubeconfig} is
    ru: На узле {node} файл kubeconfig пользователя уже не от этого кластера, а {path.admin-kubeconfig} — от него
  - en: >-
      ~/.kube/config is a copy. kubeadm reset and init make a new CA, kubeadm certs renew a new client certificate;
      the copy keeps the old ones, so kubectl says unknown authority or Unauthorized while the cluster is well.
    ru: >-
      ~/.kube/config — это копия. kubeadm reset и init создают новый центр, kubeadm certs renew — новый клиентский
      сертификат; в копии остаются прежние, и kubectl сообщает unknown authority или Unauthorized при исправном
      кластере.
  - en: See whether admin.conf works.
    ru: Проверьте, работает ли admin.conf.
  - en: Keep the old file.
    ru: Сохраните прежний файл.
  - en: If it is yours and you administer the cluster, put admin.conf in its place, signed in as yourself.
    ru: Если файл ваш и вы администрируете кластер, поставьте на его место admin.conf, войдя под своей учётной записью.
  - en: 'It gives all rights in the cluster: mode 600, your account only'
    ru: 'Он даёт все права в кластере: режим 600, только ваша учётная запись'
  - en: Anybody else gets a kubeconfig of their own, with the rights that their name has.
    ru: Всем остальным нужен собственный kubeconfig с правами, которые есть у их имени.
  - en: Certificates
    ru: Сертификаты
  - en: whether a certificate is valid is read off the clock
    ru: действительность сертификата определяется по часам
  - en: Put the cluster's CA into the component's kubeconfig
    ru: Записать CA кластера в kubeconfig компонента
  - en: That component restarts; the API goes on answering.
    ru: Этот компонент перезапускается; API продолжает отвечать.
  - en: Put the cluster's CA into scheduler.conf; first is looked that the API server's certificate is from it.
    ru: Записать CA кластера в scheduler.conf; сначала проверяется, что сертификат API-сервера выпущен им.
  - en: Renew the client certificate in scheduler.conf, which is of another CA.
    ru: 'Обновить клиентский сертификат в scheduler.conf: он от другого CA.'
  - en: Restart kube-scheduler.
    ru: Перезапустить kube-scheduler.
  - en: >-
      Put the cluster's CA into controller-manager.conf; first is looked that the API server's certificate is from it.
    ru: Записать CA кластера в controller-manager.conf; сначала проверяется, что сертификат API-сервера выпущен им.
  - en: Renew the client certificate in controller-manager.conf, which is of another CA.
    ru: 'Обновить клиентский сертификат в controller-manager.conf: он от другого CA.'
  - en: Restart kube-controller-manager.
    ru: Перезапустить kube-controller-manager.
  - en: the components run, and the API server answers to their kubeconfigs
    ru: компоненты работают, API-сервер отвечает на их kubeconfig
  - en: Make sa.pub the public half of sa.key again
    ru: Снова сделать sa.pub открытой половиной sa.key
  - en: The API server restarts. Tokens that another key has signed are not accepted any more.
    ru: API-сервер перезапускается. Токены, подписанные другим ключом, больше не принимаются.
  - en: Derive sa.pub from sa.key; first is looked that no other control-plane node holds a pair of its own.
    ru: Вычислить sa.pub из sa.key; сначала проверяется, что нет других узлов control plane со своей парой.
  - en: the API server answers, and the keys belong together
    ru: API-сервер отвечает, ключи соответствуют друг другу
  - en: Put the CA in use into kubelet.conf
    ru: Записать действующий CA в kubelet.conf
  - en: The kubelet restarts; containers go on running.
    ru: kubelet перезапускается; контейнеры продолжают работать.
  - en: Put {path.ca-cert} into kubelet.conf; first is looked that the API server's certificate is from it.
    ru: Записать {path.ca-cert} в kubelet.conf; сначала проверяется, что сертификат API-сервера выпущен им.
  - en: the kubelet runs, and the API server answers to its kubeconfig
    ru: kubelet работает, API-сервер отвечает на его kubeconfig
  - en: Issue the API server's certificate again, with the names that are missing
    ru: Выпустить сертификат API-сервера заново с недостающими именами
  - en: The API server of this node restarts; on a single control plane the API is away meanwhile.
    ru: API-сервер этого узла перезапускается; при единственном control plane API на это время недоступен.
  - en: >-
      Let kubeadm make it in a folder of its own, with all names that the old one has, the node's own and those that
      the kubeconfigs dial; then put it in place.
    ru: >-
      Выпустить его с помощью kubeadm в отдельной папке: все имена прежнего, собственные имена узла и те, к которым
      обращаются kubeconfig; затем поставить на место.
  - en: the API server answers by every name that the kubeconfigs dial
    ru: API-сервер отвечает по каждому имени, к которому обращаются kubeconfig
  - en: Issue etcd's serving certificate again from the CA that the members trust
    ru: Выпустить серверный сертификат etcd заново от CA, которому доверяют участники
  - en: etcd and the API server of this node restart; on a single control plane the API is away meanwhile.
    ru: etcd и API-сервер этого узла перезапускаются; при единственном control plane API на это время недоступен.
  - en: >-
      Let kubeadm make it in a folder of its own, for the name and addresses in etcd's manifest; then put it in place.
    ru: Выпустить его с помощью kubeadm в отдельной папке, на имя и адреса из манифеста etcd; затем поставить на место.
  - en: Renew the certificates that have expired
    ru: Обновить истёкшие сертификаты
  - en: Renew the certificates that have expired, etcd's among them
    ru: Обновить истёкшие сертификаты, в том числе etcd
  - en: Restart what still uses the old certificates
    ru: Перезапустить то, что использует старые сертификаты
  - en: Restart etcd and the control plane, which still use the old certificates
    ru: Перезапустить etcd и control plane, которые используют старые сертификаты
  - en: Restart the control plane, so that it sees the files that are there
    ru: Перезапустить control plane, чтобы он увидел имеющиеся файлы
  - en: Put admin.conf in the place of root's kubeconfig
    ru: Поставить admin.conf на место kubeconfig пользователя root
  - en: Nothing that runs is interrupted.
    ru: Ничего работающего не прерывается.
  - en: Copy admin.conf over /root/.kube/config, which names one cluster only; it belongs to root alone.
    ru: Записать admin.conf поверх /root/.kube/config, в котором один кластер; файл принадлежит только root.
  - en: the API server answers to that kubeconfig
    ru: API-сервер отвечает на этот kubeconfig
  - en: Renew the client certificate in admin.conf.
    ru: Обновить клиентский сертификат в admin.conf.
  - en: Renew the API server's certificate; names and addresses stay.
    ru: Обновить сертификат API-сервера; имена и адреса сохраняются.
  - en: Renew the certificate with which the API server signs in to etcd.
    ru: Обновить сертификат, с которым API-сервер входит в etcd.
  - en: Renew the certificate with which the API server signs in to kubelets.
    ru: Обновить сертификат, с которым API-сервер входит на kubelet.
  - en: Renew the client certificate in controller-manager.conf.
    ru: Обновить клиентский сертификат в controller-manager.conf.
  - en: Renew the certificate of etcd's health check.
    ru: Обновить сертификат проверки состояния etcd.
  - en: Renew the certificate that etcd's members show each other.
    ru: Обновить сертификат, который участники etcd показывают друг другу.
  - en: Renew etcd's serving certificate; names and addresses stay.
    ru: Обновить серверный сертификат etcd; имена и адреса сохраняются.
  - en: Renew the front proxy's certificate.
    ru: Обновить сертификат front proxy.
  - en: Renew the client certificate in scheduler.conf.
    ru: Обновить клиентский сертификат в scheduler.conf.
  - en: Renew the client certificate in super-admin.conf.
    ru: Обновить клиентский сертификат в super-admin.conf.
  - en: Restart etcd.
    ru: Перезапустить etcd.
  - en: 'Restart the API server: its container ends, the kubelet starts it again.'
    ru: 'Перезапустить API-сервер: его контейнер завершается, kubelet запускает его снова.'
  - en: Restart the controller manager.
    ru: Перезапустить controller manager.
  - en: Restart the scheduler.
    ru: Перезапустить планировщик.
  - en: The administrator's certificate (admin.conf)
    ru: Сертификат администратора (admin.conf)
  - en: 'admin.conf''s certificate expired on {certificate.not-after}: kubectl is refused on this node'
    ru: 'сертификат admin.conf: срок истёк {certificate.not-after}; kubectl на этом узле получает отказ'
  - en: 'admin.conf''s certificate is valid only from {certificate.not-before}: kubectl is refused on this node'
    ru: 'сертификат admin.conf: действителен лишь с {certificate.not-before}; kubectl на этом узле получает отказ'
  - en: 'admin.conf''s certificate is not signed by {certificate.expected-signer}: kubectl is refused on this node'
    ru: 'сертификат admin.conf: подписан не {certificate.expected-signer}; kubectl на этом узле получает отказ'
  - en: 'admin.conf''s certificate does not allow use by a client: kubectl is refused on this node'
    ru: сертификат admin.conf не разрешает работу клиента; kubectl на этом узле получает отказ
  - en: 'admin.conf''s certificate is made out to {certificate.subject}: kubectl is refused on this node'
    ru: сертификат admin.conf выписан на {certificate.subject}; kubectl на этом узле получает отказ
  - en: admin.conf's certificate expires on {certificate.not-after}; then kubectl is refused on this node
    ru: 'сертификат admin.conf: истекает {certificate.not-after}; тогда kubectl на этом узле получает отказ'
  - en: It is valid until {certificate.not-after}
    ru: Действителен до {certificate.not-after}
  - en: It is not on this node, or could not be read
    ru: Его нет на этом узле, или прочитать его не удалось
  - en: All are valid already
    ru: Все уже действительны
  - en: '{subject} is valid only from {certificate.not-before}'
    ru: '{subject} действителен лишь с {certificate.not-before}'
  - en: By the clock of the node, all are
    ru: По часам узла — все
  - en: The API server's certificate (apiserver)
    ru: Сертификат сервера API (apiserver)
  - en: 'apiserver.crt expired on {certificate.not-after}: every client refuses the API server'
    ru: 'apiserver.crt: срок истёк {certificate.not-after}; все клиенты отвергают сервер API'
  - en: 'apiserver.crt is valid only from {certificate.not-before}: every client refuses the API server'
    ru: 'apiserver.crt: действителен лишь с {certificate.not-before}; все клиенты отвергают сервер API'
  - en: 'apiserver.crt is not signed by {certificate.expected-signer}: every client refuses the API server'
    ru: 'apiserver.crt: подписан не {certificate.expected-signer}; все клиенты отвергают сервер API'
  - en: 'apiserver.crt does not allow use by a server: every client refuses the API server'
    ru: apiserver.crt не разрешает работу сервера; все клиенты отвергают сервер API
  - en: apiserver.crt expires on {certificate.not-after}; then every client refuses the API server
    ru: 'apiserver.crt: истекает {certificate.not-after}; тогда все клиенты отвергают сервер API'
  - en: The API server's certificate for etcd (apiserver-etcd-client)
    ru: Сертификат сервера API для etcd (apiserver-etcd-client)
  - en: 'apiserver-etcd-client.crt expired on {certificate.not-after}: etcd refuses the API server'
    ru: 'apiserver-etcd-client.crt: срок истёк {certificate.not-after}; etcd отвергает сервер API'
  - en: 'apiserver-etcd-client.crt is valid only from {certificate.not-before}: etcd refuses the API server'
    ru: 'apiserver-etcd-client.crt: действителен лишь с {certificate.not-before}; etcd отвергает сервер API'
  - en: 'apiserver-etcd-client.crt is not signed by {certificate.expected-signer}: etcd refuses the API server'
    ru: 'apiserver-etcd-client.crt: подписан не {certificate.expected-signer}; etcd отвергает сервер API'
  - en: 'apiserver-etcd-client.crt does not allow use by a client: etcd refuses the API server'
    ru: apiserver-etcd-client.crt не разрешает работу клиента; etcd отвергает сервер API
  - en: apiserver-etcd-client.crt expires on {certificate.not-after}; then etcd refuses the API server
    ru: 'apiserver-etcd-client.crt: истекает {certificate.not-after}; тогда etcd отвергает сервер API'
  - en: The API server's certificate for kubelets (apiserver-kubelet-client)
    ru: Сертификат сервера API для kubelet (apiserver-kubelet-client)
  - en: 'apiserver-kubelet-client.crt expired on {certificate.not-after}: kubelets refuse logs, exec and port-forward'
    ru: 'apiserver-kubelet-client.crt: срок истёк {certificate.not-after}; kubelet отвергает logs, exec и port-forward'
  - en: >-
      apiserver-kubelet-client.crt is valid only from {certificate.not-before}: kubelets refuse logs, exec and
      port-forward
    ru: >-
      apiserver-kubelet-client.crt: действителен лишь с {certificate.not-before}; kubelet отвергает logs, exec и
      port-forward
  - en: >-
      apiserver-kubelet-client.crt is not signed by {certificate.expected-signer}: kubelets refuse logs, exec and
      port-forward
    ru: >-
      apiserver-kubelet-client.crt: подписан не {certificate.expected-signer}; kubelet отвергает logs, exec и
      port-forward
  - en: 'apiserver-kubelet-client.crt does not allow use by a client: kubelets refuse logs, exec and port-forward'
    ru: apiserver-kubelet-client.crt не разрешает работу клиента; kubelet отвергает logs, exec и port-forward
  - en: >-
      apiserver-kubelet-client.crt expires on {certificate.not-after}; then kubelets refuse logs, exec and
      port-forward
    ru: >-
      apiserver-kubelet-client.crt: истекает {certificate.not-after}; тогда kubelet отвергает logs, exec и
      port-forward
  - en: The cluster's CA (ca)
    ru: Центр сертификации кластера (ca)
  - en: 'ca.crt expired on {certificate.not-after}: nobody in the cluster trusts anybody'
    ru: 'ca.crt: срок истёк {certificate.not-after}; в кластере никто никому не доверяет'
  - en: 'ca.crt is not a CA certificate: nobody in the cluster trusts anybody'
    ru: ca.crt не является сертификатом центра; в кластере никто никому не доверяет
  - en: 'The key beside ca.crt is another one''s: nothing that it signs is trusted'
    ru: 'Ключ рядом с ca.crt от другого центра: подписанному им никто не поверит'
  - en: 'ca.crt expires on {certificate.not-after}: plan its rotation'
    ru: 'ca.crt истекает {certificate.not-after}: запланируйте смену'
  - en: The controller manager's certificate (controller-manager.conf)
    ru: Сертификат controller-manager (controller-manager.conf)
  - en: >-
      controller-manager.conf's certificate expired on {certificate.not-after}: kube-controller-manager is refused by
      the API
    ru: 'сертификат controller-manager.conf: срок истёк {certificate.not-after}; API отвергает kube-controller-manager'
  - en: >-
      controller-manager.conf's certificate is valid only from {certificate.not-before}: kube-controller-manager is
      refused by the API
    ru: >-
      сертификат controller-manager.conf: действителен лишь с {certificate.not-before}; API отвергает
      kube-controller-manager
  - en: >-
      controller-manager.conf's certificate is not signed by {certificate.expected-signer}: kube-controller-manager is
      refused by the API
    ru: >-
      сертификат controller-manager.conf: подписан не {certificate.expected-signer}; API отвергает
      kube-controller-manager
  - en: >-
      controller-manager.conf's certificate does not allow use by a client: kube-controller-manager is refused by the
      API
    ru: сертификат controller-manager.conf не разрешает работу клиента; API отвергает kube-controller-manager
  - en: >-
      controller-manager.conf's certificate is made out to {certificate.subject}: kube-controller-manager is refused
      by the API
    ru: сертификат controller-manager.conf выписан на {certificate.subject}; API отвергает kube-controller-manager
  - en: >-
      controller-manager.conf's certificate expires on {certificate.not-after}; then kube-controller-manager is
      refused by the API
    ru: >-
      сертификат controller-manager.conf: истекает {certificate.not-after}; тогда API отвергает
      kube-controller-manager
  - en: etcd's CA (etcd-ca)
    ru: Центр сертификации etcd (etcd-ca)
  - en: 'etcd/ca.crt expired on {certificate.not-after}: the API server and etcd refuse each other'
    ru: 'etcd/ca.crt: срок истёк {certificate.not-after}; сервер API и etcd отвергают друг друга'
  - en: 'etcd/ca.crt is not a CA certificate: the API server and etcd refuse each other'
    ru: etcd/ca.crt не является сертификатом центра; сервер API и etcd отвергают друг друга
  - en: 'The key beside etcd/ca.crt is another one''s: nothing that it signs is trusted'
    ru: 'Ключ рядом с etcd/ca.crt от другого центра: подписанному им никто не поверит'
  - en: 'etcd/ca.crt expires on {certificate.not-after}: plan its rotation'
    ru: 'etcd/ca.crt истекает {certificate.not-after}: запланируйте смену'
  - en: The certificate of etcd's health check (etcd-healthcheck-client)
    ru: Сертификат проверки здоровья etcd (etcd-healthcheck-client)
  - en: 'etcd/healthcheck-client.crt expired on {certificate.not-after}: kubeadm''s older probes and etcdctl calls fail'
    ru: >-
      etcd/healthcheck-client.crt: срок истёк {certificate.not-after}; старые проверки kubeadm и вызовы etcdctl не
      проходят
  - en: >-
      etcd/healthcheck-client.crt is valid only from {certificate.not-before}: kubeadm's older probes and etcdctl
      calls fail
    ru: >-
      etcd/healthcheck-client.crt: действителен лишь с {certificate.not-before}; старые проверки kubeadm и вызовы
      etcdctl не проходят
  - en: >-
      etcd/healthcheck-client.crt is not signed by {certificate.expected-signer}: kubeadm's older probes and etcdctl
      calls fail
    ru: >-
      etcd/healthcheck-client.crt: подписан не {certificate.expected-signer}; старые проверки kubeadm и вызовы etcdctl
      не проходят
  - en: 'etcd/healthcheck-client.crt does not allow use by a client: kubeadm''s older probes and etcdctl calls fail'
    ru: etcd/healthcheck-client.crt не разрешает работу клиента; старые проверки kubeadm и вызовы etcdctl не проходят
  - en: >-
      etcd/healthcheck-client.crt expires on {certificate.not-after}; then kubeadm's older probes and etcdctl calls
      fail
    ru: >-
      etcd/healthcheck-client.crt: истекает {certificate.not-after}; тогда старые проверки kubeadm и вызовы etcdctl не
      проходят
  - en: etcd's certificates name its addresses
    ru: Сертификаты etcd содержат её адреса
  - en: etcd/server.crt does not name 127.0.0.1, where the API server of this node dials it
    ru: В etcd/server.crt нет 127.0.0.1, по которому обращается сервер API этого узла
  - en: etcd/peer.crt does not name the address that this member gives to its peers
    ru: В etcd/peer.crt нет адреса, который участник сообщает соседям
  - en: They name 127.0.0.1 and the address for peers
    ru: В них есть 127.0.0.1 и адрес для соседей
  - en: There is no etcd on this node
    ru: На этом узле нет etcd
  - en: etcd's certificate for its peers (etcd-peer)
    ru: Сертификат etcd для соседей (etcd-peer)
  - en: 'etcd/peer.crt expired on {certificate.not-after}: the members of etcd refuse each other'
    ru: 'etcd/peer.crt: срок истёк {certificate.not-after}; участники etcd отвергают друг друга'
  - en: 'etcd/peer.crt is valid only from {certificate.not-before}: the members of etcd refuse each other'
    ru: 'etcd/peer.crt: действителен лишь с {certificate.not-before}; участники etcd отвергают друг друга'
  - en: 'etcd/peer.crt is not signed by {certificate.expected-signer}: the members of etcd refuse each other'
    ru: 'etcd/peer.crt: подписан не {certificate.expected-signer}; участники etcd отвергают друг друга'
  - en: 'etcd/peer.crt does not allow use by a server: the members of etcd refuse each other'
    ru: etcd/peer.crt не разрешает работу сервера; участники etcd отвергают друг друга
  - en: 'etcd/peer.crt does not allow use by a client: the members of etcd refuse each other'
    ru: etcd/peer.crt не разрешает работу клиента; участники etcd отвергают друг друга
  - en: etcd/peer.crt expires on {certificate.not-after}; then the members of etcd refuse each other
    ru: 'etcd/peer.crt: истекает {certificate.not-after}; тогда участники etcd отвергают друг друга'
  - en: etcd's server certificate (etcd-server)
    ru: Серверный сертификат etcd (etcd-server)
  - en: 'etcd/server.crt expired on {certificate.not-after}: the API server refuses etcd'
    ru: 'etcd/server.crt: срок истёк {certificate.not-after}; сервер API отвергает etcd'
  - en: 'etcd/server.crt is valid only from {certificate.not-before}: the API server refuses etcd'
    ru: 'etcd/server.crt: действителен лишь с {certificate.not-before}; сервер API отвергает etcd'
  - en: 'etcd/server.crt is not signed by {certificate.expected-signer}: the API server refuses etcd'
    ru: 'etcd/server.crt: подписан не {certificate.expected-signer}; сервер API отвергает etcd'
  - en: 'etcd/server.crt does not allow use by a server: the API server refuses etcd'
    ru: etcd/server.crt не разрешает работу сервера; сервер API отвергает etcd
  - en: etcd/server.crt expires on {certificate.not-after}; then the API server refuses etcd
    ru: 'etcd/server.crt: истекает {certificate.not-after}; тогда сервер API отвергает etcd'
  - en: None expires soon
    ru: Ни один не истекает скоро
  - en: '{subject} expires in {certificate.days-left} days'
    ru: '{subject}: осталось дней до истечения: {certificate.days-left}'
  - en: Three weeks and more are left
    ru: Осталось три недели и больше
  - en: The CA of aggregated APIs (front-proxy-ca)
    ru: Центр сертификации агрегированных API (front-proxy-ca)
  - en: 'front-proxy-ca.crt expired on {certificate.not-after}: aggregated APIs refuse the API server'
    ru: 'front-proxy-ca.crt: срок истёк {certificate.not-after}; агрегированные API отвергают сервер API'
  - en: 'front-proxy-ca.crt is not a CA certificate: aggregated APIs refuse the API server'
    ru: front-proxy-ca.crt не является сертификатом центра; агрегированные API отвергают сервер API
  - en: 'The key beside front-proxy-ca.crt is another one''s: nothing that it signs is trusted'
    ru: 'Ключ рядом с front-proxy-ca.crt от другого центра: подписанному им никто не поверит'
  - en: 'front-proxy-ca.crt expires on {certificate.not-after}: plan its rotation'
    ru: 'front-proxy-ca.crt истекает {certificate.not-after}: запланируйте смену'
  - en: the API server serves the cluster's data
    ru: API-сервер отдаёт данные кластера
  - en: every control plane container on this node runs, and its API server serves the cluster's data
    ru: все контейнеры управляющего слоя на этом узле работают, и его API-сервер отдаёт данные кластера
  - en: The certificate for aggregated APIs (front-proxy-client)
    ru: Сертификат для агрегированных API (front-proxy-client)
  - en: >-
      front-proxy-client.crt expired on {certificate.not-after}: aggregated APIs such as metrics refuse the API server
    ru: >-
      front-proxy-client.crt: срок истёк {certificate.not-after}; агрегированные API, например метрики, отвергают
      сервер API
  - en: >-
      front-proxy-client.crt is valid only from {certificate.not-before}: aggregated APIs such as metrics refuse the
      API server
    ru: >-
      front-proxy-client.crt: действителен лишь с {certificate.not-before}; агрегированные API, например метрики,
      отвергают сервер API
  - en: >-
      front-proxy-client.crt is not signed by {certificate.expected-signer}: aggregated APIs such as metrics refuse
      the API server
    ru: >-
      front-proxy-client.crt: подписан не {certificate.expected-signer}; агрегированные API, например метрики,
      отвергают сервер API
  - en: 'front-proxy-client.crt does not allow use by a client: aggregated APIs such as metrics refuse the API server'
    ru: front-proxy-client.crt не разрешает работу клиента; агрегированные API, например метрики, отвергают сервер API
  - en: >-
      front-proxy-client.crt expires on {certificate.not-after}; then aggregated APIs such as metrics refuse the API
      server
    ru: >-
      front-proxy-client.crt: истекает {certificate.not-after}; тогда агрегированные API, например метрики, отвергают
      сервер API
  - en: Keys fit their certificates
    ru: Ключи соответствуют сертификатам
  - en: "The key of {subject} is another one's: the private key does not match the certificate"
    ru: 'Ключ у {subject} чужой: закрытый ключ не соответствует сертификату'
  - en: Every key fits its certificate, or was written together with it
    ru: Каждый ключ соответствует своему сертификату или записан вместе с ним
  - en: Kubeconfigs trust the cluster's CA
    ru: Файлы kubeconfig доверяют центру кластера
  - en: '{subject} trusts another CA than {path.ca-cert}'
    ru: '{subject} доверяет не {path.ca-cert}, а другому центру'
  - en: Every kubeconfig trusts the cluster's CA
    ru: Каждый kubeconfig доверяет центру кластера
  - en: The kubelet's own certificate (kubelet-client-current.pem)
    ru: Сертификат самого kubelet (kubelet-client-current.pem)
  - en: 'The kubelet''s client certificate expired on {certificate.not-after}: the kubelet is refused by the API'
    ru: 'Клиентский сертификат kubelet: срок истёк {certificate.not-after}; API отвергает kubelet'
  - en: 'The kubelet''s client certificate is valid only from {certificate.not-before}: the kubelet is refused by the API'
    ru: 'Клиентский сертификат kubelet: действителен лишь с {certificate.not-before}; API отвергает kubelet'
  - en: >-
      The kubelet's client certificate is not signed by {certificate.expected-signer}: the kubelet is refused by the
      API
    ru: 'Клиентский сертификат kubelet: подписан не {certificate.expected-signer}; API отвергает kubelet'
  - en: 'The kubelet''s client certificate does not allow use by a client: the kubelet is refused by the API'
    ru: Клиентский сертификат kubelet не разрешает работу клиента; API отвергает kubelet
  - en: 'The kubelet''s client certificate is made out to {certificate.subject}: the kubelet is refused by the API'
    ru: Клиентский сертификат kubelet выписан на {certificate.subject}; API отвергает kubelet
  - en: The kubelet's client certificate expires on {certificate.not-after}; then the kubelet is refused by the API
    ru: 'Клиентский сертификат kubelet: истекает {certificate.not-after}; тогда API отвергает kubelet'
  - en: The kubelet's serving certificate (port 10250)
    ru: Серверный сертификат kubelet (порт 10250)
  - en: 'Port 10250 serves a certificate that expired on {certificate.not-after}: metrics and logs may be refused'
    ru: 'Порт 10250 предъявляет сертификат, истёкший {certificate.not-after}: метрики и журналы могут не читаться'
  - en: Port 10250 serves a certificate that does not allow use by a server
    ru: Порт 10250 предъявляет сертификат, не разрешающий работу сервера
  - en: The certificate that port 10250 serves expires on {certificate.not-after}
    ru: Сертификат, который предъявляет порт 10250, истекает {certificate.not-after}
  - en: Port 10250 serves a certificate that is valid until {certificate.not-after}
    ru: Порт 10250 предъявляет сертификат, действительный до {certificate.not-after}
  - en: Port 10250 served no certificate
    ru: Порт 10250 сертификата не предъявил
  - en: None has expired
    ru: Ни один не истёк
  - en: '{subject} expired on {certificate.not-after}'
    ru: '{subject}: срок истёк {certificate.not-after}'
  - en: None of the certificates that were read has expired
    ru: Срок ни одного из прочитанных сертификатов не истёк
  - en: No certificate could be read
    ru: Ни одного сертификата прочитать не удалось
  - en: All nodes trust one CA
    ru: Все узлы доверяют одному центру
  - en: 'ca.crt differs from that on {other.node}: one of them is of another cluster'
    ru: 'ca.crt не такой, как на {other.node}: один из них из другого кластера'
  - en: ca.crt is the same everywhere
    ru: ca.crt везде один и тот же
  - en: There is nothing to compare it with
    ru: Сравнить не с чем
  - en: All members of etcd trust one CA
    ru: Все участники etcd доверяют одному центру
  - en: etcd/ca.crt differs from that on {other.node}
    ru: etcd/ca.crt не такой, как на {other.node}
  - en: etcd/ca.crt is the same everywhere
    ru: etcd/ca.crt везде один и тот же
  - en: All API servers sign tokens with one key
    ru: Все серверы API подписывают токены одним ключом
  - en: 'sa.key differs from that on {other.node}: each API server refuses the other''s tokens'
    ru: 'sa.key не такой, как на {other.node}: серверы API отвергают токены друг друга'
  - en: sa.key is the same everywhere
    ru: sa.key везде один и тот же
  - en: The scheduler's certificate (scheduler.conf)
    ru: Сертификат scheduler (scheduler.conf)
  - en: 'scheduler.conf''s certificate expired on {certificate.not-after}: kube-scheduler is refused by the API'
    ru: 'сертификат scheduler.conf: срок истёк {certificate.not-after}; API отвергает kube-scheduler'
  - en: 'scheduler.conf''s certificate is valid only from {certificate.not-before}: kube-scheduler is refused by the API'
    ru: 'сертификат scheduler.conf: действителен лишь с {certificate.not-before}; API отвергает kube-scheduler'
  - en: >-
      scheduler.conf's certificate is not signed by {certificate.expected-signer}: kube-scheduler is refused by the
      API
    ru: 'сертификат scheduler.conf: подписан не {certificate.expected-signer}; API отвергает kube-scheduler'
  - en: 'scheduler.conf''s certificate does not allow use by a client: kube-scheduler is refused by the API'
    ru: сертификат scheduler.conf не разрешает работу клиента; API отвергает kube-scheduler
  - en: 'scheduler.conf''s certificate is made out to {certificate.subject}: kube-scheduler is refused by the API'
    ru: сертификат scheduler.conf выписан на {certificate.subject}; API отвергает kube-scheduler
  - en: scheduler.conf's certificate expires on {certificate.not-after}; then kube-scheduler is refused by the API
    ru: 'сертификат scheduler.conf: истекает {certificate.not-after}; тогда API отвергает kube-scheduler'
  - en: The ports serve what is on disk
    ru: Порты предъявляют то, что на диске
  - en: Port 6443 serves another certificate than apiserver.crt
    ru: Порт 6443 предъявляет не apiserver.crt, а другой сертификат
  - en: Port 2379 serves another certificate than etcd/server.crt
    ru: Порт 2379 предъявляет не etcd/server.crt, а другой сертификат
  - en: They do
    ru: Да
  - en: The pair of service account keys
    ru: Пара ключей служебных учётных записей
  - en: 'sa.pub is not the public half of sa.key: every token is refused'
    ru: 'sa.pub не соответствует sa.key: все токены отвергаются'
  - en: sa.pub belongs to sa.key
    ru: sa.pub соответствует sa.key
  - en: The API server's certificate names the service's address
    ru: Сертификат сервера API содержит адрес сервиса
  - en: 'apiserver.crt does not name the first address of the service network: pods that dial it refuse the API server'
    ru: 'В apiserver.crt нет первого адреса сети сервисов: поды, которые по нему обращаются, отвергают сервер API'
  - en: It names the first address of the service network
    ru: В нём есть первый адрес сети сервисов
  - en: The service network or the certificate is not known
    ru: Сеть сервисов или сертификат неизвестны
  - en: The API server's certificate names the service
    ru: Сертификат сервера API содержит имена сервиса
  - en: 'apiserver.crt does not name kubernetes.default.svc and its short forms: clients in pods refuse the API server'
    ru: 'В apiserver.crt нет kubernetes.default.svc и его коротких форм: клиенты в подах отвергают сервер API'
  - en: It names kubernetes, kubernetes.default and kubernetes.default.svc
    ru: В нём есть kubernetes, kubernetes.default и kubernetes.default.svc
  - en: It was not read
    ru: Прочитать его не удалось
  - en: Each is signed by the CA on disk
    ru: Каждый подписан центром с диска
  - en: '{subject} is not signed by {certificate.expected-signer}'
    ru: '{subject} подписан не {certificate.expected-signer}'
  - en: The CA on disk signed every certificate
    ru: Все сертификаты подписаны центром с диска
  - en: The emergency certificate (super-admin.conf)
    ru: Аварийный сертификат (super-admin.conf)
  - en: 'super-admin.conf''s certificate expired on {certificate.not-after}: there is no way around RBAC in an emergency'
    ru: 'сертификат super-admin.conf: срок истёк {certificate.not-after}; в аварийном случае обойти RBAC не удастся'
  - en: >-
      super-admin.conf's certificate is valid only from {certificate.not-before}: there is no way around RBAC in an
      emergency
    ru: >-
      сертификат super-admin.conf: действителен лишь с {certificate.not-before}; в аварийном случае обойти RBAC не
      удастся
  - en: >-
      super-admin.conf's certificate is not signed by {certificate.expected-signer}: there is no way around RBAC in an
      emergency
    ru: >-
      сертификат super-admin.conf: подписан не {certificate.expected-signer}; в аварийном случае обойти RBAC не
      удастся
  - en: 'super-admin.conf''s certificate does not allow use by a client: there is no way around RBAC in an emergency'
    ru: сертификат super-admin.conf не разрешает работу клиента; в аварийном случае обойти RBAC не удастся
  - en: >-
      super-admin.conf's certificate is made out to {certificate.subject}: there is no way around RBAC in an emergency
    ru: сертификат super-admin.conf выписан на {certificate.subject}; в аварийном случае обойти RBAC не удастся
  - en: >-
      super-admin.conf's certificate expires on {certificate.not-after}; then there is no way around RBAC in an
      emergency
    ru: 'сертификат super-admin.conf: истекает {certificate.not-after}; тогда в аварийном случае обойти RBAC не удастся'
  - en: Certificates on disk, and whether their keys fit
    ru: Сертификаты на диске и соответствие их ключей
  - en: Certificates and servers named in kubeconfigs
    ru: Сертификаты и серверы из файлов kubeconfig
  - en: Certificates that the ports really serve
    ru: Сертификаты, которые порты предъявляют на деле
  - en: kubectl says that the server's certificate has expired
    ru: kubectl сообщает, что сертификат сервера истёк
  - en: kubectl has no kubeconfig
    ru: у kubectl нет kubeconfig
  - en: kubectl is not accepted
    ru: kubectl не принят сервером
  - en: kubectl does not trust the server
    ru: kubectl не доверяет серверу
  - en: The API server's certificate has expired, its clients say
    ru: Клиенты сообщают, что сертификат сервера API истёк
  - en: A service account token is refused
    ru: Токен служебной учётной записи отвергнут
  - en: kube-apiserver refuses a client whose certificate has expired
    ru: kube-apiserver отвергает клиента с истёкшим сертификатом
  - en: 'etcd refused a client: its certificate has expired, or is not valid yet'
    ru: 'etcd отклонил клиента: его сертификат истёк или ещё не действует'
  - en: etcd refuses a client whose certificate has expired
    ru: etcd отвергает клиента с истёкшим сертификатом
  - en: etcd refuses kube-apiserver's certificate
    ru: etcd отвергает сертификат kube-apiserver
  - en: The certificate that etcd serves has expired
    ru: Сертификат, который предъявляет etcd, истёк
  - en: etcd and its clients do not trust each other
    ru: etcd и его клиенты не доверяют друг другу
  - en: etcd's certificate does not name the address that is dialled
    ru: В сертификате etcd нет адреса, к которому обращаются
  - en: A certificate has expired
    ru: Срок действия сертификата истёк
  - en: A process cannot open a certificate file
    ru: Процесс не может открыть файл сертификата
  - en: etcd ended because it could not open a certificate file
    ru: etcd завершился, не сумев открыть файл сертификата
  - en: A certificate and its key do not belong together
    ru: Сертификат и ключ не соответствуют друг другу
  - en: The certificate names the address of a virtual machine's NAT
    ru: Сертификат выписан на адрес NAT виртуальной машины
  - en: Another server's certificate does not name its address
    ru: В сертификате другого сервера нет его адреса
  - en: The signature of a service account token does not fit the key
    ru: Подпись токена служебной учётной записи не подходит к ключу
  - en: A certificate is signed by a CA that the other side does not trust
    ru: Сертификат подписан центром, которому другая сторона не доверяет
  - en: The control plane's parts do not trust each other
    ru: Части управляющего узла не доверяют друг другу
  - en: The kubelet does not trust the API server
    ru: kubelet не доверяет серверу API
  - en: A certificate is not made out to the address that is dialled
    ru: Сертификат выписан не на тот адрес, к которому обращаются
  - en: 'kubeadm: the API server''s certificate has expired'
    ru: 'kubeadm: сертификат сервера API истёк'
  - en: 'kubeadm: the API server''s certificate on disk is valid'
    ru: 'kubeadm: сертификат сервера API на диске действителен'
  - en: 'kubeadm: a client''s certificate has expired'
    ru: 'kubeadm: сертификат клиента истёк'
  - en: 'kubeadm: the certificate for etcd has expired'
    ru: 'kubeadm: сертификат для доступа к etcd истёк'
  - en: 'kubeadm: etcd''s certificate has expired'
    ru: 'kubeadm: сертификат etcd истёк'
  - en: 'kubeadm: the certificates on disk are quite new'
    ru: 'kubeadm: сертификаты на диске совсем новые'
  - en: kubeadm renewed the certificates
    ru: kubeadm продлил сертификаты
  - en: etcd refuses connections
    ru: etcd отклоняет соединения
  - en: The installer's short-lived certificates ran out first
    ru: Кратковременные сертификаты установщика истекли раньше
  - en: >-
      OpenShift's ignition files and similar bootstrap material are good for 24 hours. Machines that are started
      later, or a bootstrap that took too long, are refused, and the clock is blamed.
    ru: >-
      Файлы ignition OpenShift и подобные материалы начальной установки годны сутки. Машины, запущенные позже, или
      затянувшаяся установка получают отказ, а винят часы.
  - en: Compare the certificate's dates with the clock.
    ru: Сравните срок сертификата с часами.
  - en: Make new ignition files, and start the installation anew.
    ru: Создайте новые файлы ignition и начните установку заново.
  - en: Machines made with the old ones have to be made again.
    ru: Машины, созданные со старыми, придётся создать снова.
  - en: 'A cluster that was shut down within its first day: approve the waiting requests.'
    ru: 'Кластер, выключенный в первые сутки: одобрите ожидающие запросы.'
  - en: Look first whose requests they are.
    ru: Сначала посмотрите, чьи это запросы.
  - en: A bootstrap certificate has expired
    ru: Сертификат начальной установки просрочен
  - en: Installation files of an earlier day
    ru: Файлы установки вчерашнего дня
  - en: A program on the way replaces the cluster's certificate
    ru: Программа на пути подменяет сертификат кластера
  - en: >-
      A security agent on the workstation or the company's proxy opens TLS connections and signs them with its own CA.
      kubectl and the runtime do not know it and say "unknown authority"; the cluster's certificates are right.
    ru: >-
      Агент безопасности на рабочей станции или прокси компании вскрывает соединения TLS и подписывает их своим CA.
      kubectl и среда выполнения его не знают и сообщают «unknown authority»; сертификаты кластера верны.
  - en: See who signed what is really served.
    ru: Посмотрите, кем подписано то, что отдаётся на деле.
  - en: Have the cluster's address taken out of the inspection.
    ru: Попросите исключить адрес кластера из проверки.
  - en: 'For registries: give the node the company''s CA, and restart the runtime.'
    ru: 'Для реестров: установите на узел CA компании и перезапустите среду выполнения.'
  - en: The node then trusts whatever that CA signs.
    ru: Узел станет доверять всему, что подпишет этот CA.
  - en: The certificate was signed by a security product
    ru: Сертификат подписан средством безопасности
  - en: A security product is spoken of
    ru: Речь о средстве безопасности
  - en: kubectl has no kubeconfig and asks localhost:8080
    ru: У kubectl нет kubeconfig, и он спрашивает localhost:8080
  - en: >-
      This account has no ~/.kube/config and no KUBECONFIG, or may not read it; with sudo it is root's that counts.
      kubectl then tries localhost:8080, where nothing has listened since 1.20. The cluster may be well.
    ru: >-
      У этой учётной записи нет ни ~/.kube/config, ни KUBECONFIG, или нет права его читать; с sudo важен файл root.
      Тогда kubectl обращается к localhost:8080, где с версии 1.20 никто не слушает. Сам кластер может быть исправен.
  - en: See which one is used by this account.
    ru: Посмотрите, какой используется этой учётной записью.
  - en: Try with the cluster's own.
    ru: Попробуйте с собственным файлом кластера.
  - en: Give this account a copy.
    ru: Дайте этой учётной записи копию.
  - en: Whoever has it rules the cluster.
    ru: Владелец файла управляет кластером.
  - en: kubectl asks localhost:8080
    ru: kubectl обращается к localhost:8080
  - en: This account may not read the kubeconfig
    ru: Этой учётной записи нельзя читать kubeconfig
  - en: "Sign etcd's expired certificates again, with its own CA"
    ru: "Заново подписать истёкшие сертификаты etcd его собственным CA"
  - en: "Sign those of this node that have expired for ten years; keys, names and addresses stay."
    ru: "Подписать истёкшие сертификаты этого узла на десять лет; ключи, имена и адреса остаются."
  - en: "On k3s and RKE2: add the address under tls-san in the settings of every server, and restart them one by one."
    ru: "На k3s и RKE2: добавьте адрес в tls-san в настройках каждого сервера и перезапустите их по одному."
