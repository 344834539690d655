language: ru
texts:
  - en: 'kubeadm join does not find the shared certificates'
    ru: 'kubeadm join не находит общие сертификаты'
  - en: '{certificate.days-left} days left'
    ru: 'Ещё {certificate.days-left} дн.'
  - en: Expired
    ru: Срок истёк
  - en: API server certificate has expired
    ru: Истёк сертификат API-сервера
  - en: API server, front proxy
    ru: 'API-сервер, front proxy'
  - en: etcd server, peer, client
    ru: 'etcd: сервер, peer, клиент'
  - en: Control plane kubeconfigs
    ru: 'kubeconfig для control plane'
  - en: kubelet client
    ru: 'kubelet, клиентский'
  - en: kubelet serving
    ru: 'kubelet, серверный'
  - en: Certificate authorities
    ru: 'Центры сертификации'
  - en: The kube-apiserver serving certificate on {node} has expired
    ru: Серверный сертификат kube-apiserver на {node} истёк
  - en: >-
      All clients reject an expired server certificate: kubelets cannot report status, controllers and schedulers lose
      their leases, and kubectl fails with x509 errors. kube-apiserver itself appears healthy if TLS verification is
      skipped.
    ru: >-
      Все клиенты отклоняют истёкший сертификат сервера: kubelet не может передать статус, контроллеры и планировщики
      теряют lease, kubectl выдаёт ошибки x509. Без проверки TLS сам kube-apiserver выглядит исправным.
  - en: >-
      kubectl fails with x509 errors, kubelets cannot report status, and the scheduler and controllers lose their
      leases.
    ru: kubectl выдаёт ошибки x509, kubelet не может передать статус, планировщик и контроллеры теряют lease.
  - en: >-
      The certificate on port 6443 has expired. If the port serves no certificate, apiserver.crt on disk is checked
      instead.
    ru: Сертификат на порту 6443 истёк. Если порт не отдаёт сертификат, проверяется apiserver.crt на диске.
  - en: Back up {path.pki}.
    ru: Создайте резервную копию {path.pki}.
  - en: 'No risk: only creates a backup'
    ru: 'Без риска: только создаётся резервная копия'
  - en: Renew apiserver.crt. If the other certificates have expired too, use "renew all", and restart every control plane pod.
    ru: Обновите apiserver.crt. Если истекли и остальные сертификаты, выполните «renew all» и перезапустите все поды control plane.
  - en: Overwrites apiserver.crt and apiserver.key
    ru: Перезаписывает apiserver.crt и apiserver.key
  - en: >-
      Restart the kube-apiserver static pod: move its manifest out of the directory, wait for the container to stop,
      then move it back.
    ru: >-
      Перезапустите статический под kube-apiserver: уберите манифест из каталога, дождитесь остановки контейнера и
      верните манифест.
  - en: The API is unavailable for a few seconds
    ru: API будет недоступен несколько секунд
  - en: Verify that port 6443 serves the renewed certificate.
    ru: Убедитесь, что порт 6443 отдаёт обновлённый сертификат.
  - en: Clients report an expired API server certificate
    ru: Клиенты сообщают об истёкшем сертификате API-сервера
  - en: API server certificate is not yet valid
    ru: Сертификат API-сервера ещё не действует
  - en: 'The kube-apiserver certificate on {node} is not yet valid: the clock was ahead when it was issued'
    ru: 'Сертификат kube-apiserver на {node} ещё не действует: при его выпуске часы спешили'
  - en: >-
      All clients reject the certificate until its start date. The node clock is synchronized with a time server, so the
      certificate dates are wrong.
    ru: >-
      До начала срока действия все клиенты отклоняют сертификат. Время узла синхронизировано с сервером времени, значит,
      неверны даты сертификата.
  - en: kubectl, kubelets, and controllers fail with x509 errors until the certificate's start date.
    ru: До начала действия сертификата kubectl, kubelet и контроллеры получают ошибки x509.
  - en: >-
      The node clock is synchronized, but the certificate on port 6443 has a start date in the future. If the port serves no certificate,
      apiserver.crt is checked instead.
    ru: >-
      Время узла синхронизировано, но срок действия сертификата на порту 6443 ещё не начался. Если порт не отдаёт сертификат, проверяется
      apiserver.crt.
  - en: Verify that the time is correct on every node.
    ru: Убедитесь, что на всех узлах верное время.
  - en: kube-apiserver etcd client certificate has expired
    ru: Истёк клиентский сертификат kube-apiserver для etcd
  - en: apiserver-etcd-client.crt on {node} expired on {certificate.not-after}
    ru: apiserver-etcd-client.crt на {node} истёк {certificate.not-after}
  - en: etcd is healthy but rejects the connection, so kube-apiserver cannot start or serve requests.
    ru: etcd исправен, но отклоняет соединение, поэтому kube-apiserver не может запуститься и обслуживать запросы.
  - en: kube-apiserver cannot connect to etcd, and the API on this node is unavailable.
    ru: kube-apiserver не может подключиться к etcd, API на этом узле недоступен.
  - en: apiserver-etcd-client.crt has expired, but the etcd serving certificate has not.
    ru: apiserver-etcd-client.crt истёк, а серверный сертификат etcd — нет.
  - en: >-
      Renew apiserver-etcd-client.crt. kubeadm does not manage certificates created by Kubespray; re-sign those with the
      etcd CA. If the other certificates have expired too, use "renew all", and restart every control plane pod.
    ru: >-
      Обновите apiserver-etcd-client.crt. Сертификатами, созданными Kubespray, kubeadm не управляет: переподпишите их с
      помощью CA etcd. Если истекли и остальные сертификаты, выполните «renew all» и перезапустите все поды control plane.
  - en: Overwrites apiserver-etcd-client.crt
    ru: Перезаписывает apiserver-etcd-client.crt
  - en: 'kubeadm: apiserver-etcd-client certificate has expired'
    ru: 'kubeadm: сертификат apiserver-etcd-client истёк'
  - en: API server address is missing from the certificate SANs
    ru: Адреса API-сервера нет в SAN сертификата
  - en: The kube-apiserver certificate on {node} has no SAN for the address that clients connect to
    ru: В SAN сертификата kube-apiserver на {node} нет адреса, к которому подключаются клиенты
  - en: >-
      Clients verify the server address against the certificate SANs. Clients that use a listed name still work, so the
      failure can look intermittent.
    ru: >-
      Клиенты сверяют адрес сервера с SAN сертификата. Подключения по именам из SAN продолжают работать, поэтому сбой кажется плавающим.
  - en: >-
      Clients that use an address missing from the certificate SANs fail with x509 errors. Clients that use a listed
      name are not affected.
    ru: >-
      При подключении по адресу, которого нет в SAN сертификата, клиенты получают ошибки x509. Подключения по именам из
      SAN работают.
  - en: >-
      The certificate on port 6443 (or apiserver.crt, if the port serves none) lacks a required SAN. Nothing points to a CA mismatch or an advertise
      address that the node does not have.
    ru: >-
      В сертификате на порту 6443 (или в apiserver.crt, если порт не отдаёт сертификат) нет нужного SAN. Ничто не указывает на несовпадение CA или на
      то, что у узла нет адреса из --advertise-address.
  - en: Affects future kubeadm runs
    ru: Влияет на последующие запуски kubeadm
  - en: 'On k3s and RKE2, add the missing address to tls-san on every server and restart the servers one at a time.'
    ru: В k3s и RKE2 добавьте недостающий адрес в tls-san на всех серверах и перезапустите их по очереди.
  - en: SAN mismatch in the certificate of a server other than the API server
    ru: Несоответствие SAN в сертификате другого сервера (не API-сервера)
  - en: Reissue the API server certificate to add the missing SANs
    ru: Перевыпустить сертификат API-сервера, добавив недостающие SAN
  - en: the API server responds at every address used in the kubeconfigs
    ru: API-сервер отвечает по всем адресам из файлов kubeconfig
  - en: Cluster CA was replaced
    ru: CA кластера заменён
  - en: ca.crt on {node} does not match the CA in the kubeconfigs and did not sign their client certificates
    ru: ca.crt на {node} не совпадает с CA, который указан в файлах kubeconfig и которым подписаны их сертификаты
  - en: >-
      After a CA change, servers and clients no longer trust each other. Anything still using the old CA fails with
      "certificate signed by unknown authority".
    ru: >-
      После замены CA серверы и клиенты не доверяют друг другу. Все, кто использует старый CA, получают ошибку
      "certificate signed by unknown authority".
  - en: >-
      kubectl, kubelets, and control plane components fail with "certificate signed by unknown authority" or
      Unauthorized.
    ru: >-
      kubectl, kubelet и компоненты control plane получают ошибку "certificate signed by unknown authority" или
      Unauthorized.
  - en: >-
      ca.crt differs from the CA in all cluster kubeconfigs, and a client certificate is signed by a different CA.
      Alternatively, neither apiserver.crt nor apiserver-kubelet-client.crt is signed by ca.crt.
    ru: >-
      ca.crt отличается от CA во всех kubeconfig кластера, и клиентский сертификат подписан другим CA. Другой признак: и apiserver.crt, и
      apiserver-kubelet-client.crt не проходят проверку по ca.crt.
  - en: Compare the CA trusted by the kubelets and kubeconfigs with ca.crt on disk.
    ru: Сравните CA в настройках kubelet и файлах kubeconfig с ca.crt на диске.
  - en: Back up {path.kubernetes}.
    ru: Создайте резервную копию {path.kubernetes}.
  - en: >-
      Look for the old CA (ca.crt and ca.key) in a backup or on another control plane node. If you find it, restore both
      files; no other changes are needed.
    ru: >-
      Поищите старый CA (ca.crt и ca.key) в резервной копии или на другом узле control plane. Если он найден,
      восстановите оба файла; других изменений не нужно.
  - en: The fingerprint of the restored CA must match the CA in the kubeconfigs. To roll back, restore the backup
    ru: >-
      Отпечаток восстановленного CA должен совпадать с отпечатком CA в файлах kubeconfig. Для отката восстановите
      резервную копию
  - en: >-
      Only if the old CA is lost: reissue all certificates and kubeconfigs on this node using the current CA. Move the existing files aside first;
      kubeadm does not overwrite them.
    ru: >-
      Только если старый CA утерян: перевыпустите все сертификаты и kubeconfig этого узла с текущим CA. Сначала перенесите существующие файлы в другой
      каталог: kubeadm их не перезаписывает.
  - en: >-
      Every client needs a new kubeconfig, and all service account tokens must be renewed. To roll back, restore the
      backup
    ru: >-
      Всем клиентам понадобится новый kubeconfig, а все токены сервисных аккаунтов придётся обновить. Для отката
      восстановите резервную копию
  - en: >-
      Restart the kube-apiserver static pod: move its manifest out of the directory, wait for the process to exit, then
      move it back.
    ru: >-
      Перезапустите статический под kube-apiserver: уберите манифест из каталога, дождитесь завершения процесса и
      верните манифест.
  - en: >-
      Restart the kube-controller-manager static pod: move its manifest out of the directory, wait for the process to
      exit, then move it back.
    ru: >-
      Перезапустите статический под kube-controller-manager: уберите манифест из каталога, дождитесь завершения процесса
      и верните манифест.
  - en: Workloads keep running
    ru: Рабочие нагрузки не останавливаются
  - en: >-
      Restart the kube-scheduler static pod: move its manifest out of the directory, wait for the process to exit, then
      move it back.
    ru: >-
      Перезапустите статический под kube-scheduler: уберите манифест из каталога, дождитесь завершения процесса и
      верните манифест.
  - en: Restart the kubelet, then rejoin all other nodes with a new token.
    ru: Перезапустите kubelet и заново присоедините остальные узлы с новым токеном.
  - en: Pods on the other nodes restart
    ru: Поды на остальных узлах перезапустятся
  - en: Verify that the API server responds and the nodes are Ready.
    ru: Убедитесь, что API-сервер отвечает, а узлы в состоянии Ready.
  - en: Stale CA in a control plane component's kubeconfig
    ru: Устаревший CA в kubeconfig компонента control plane
  - en: The CA in the scheduler or controller manager kubeconfig on {node} does not match the cluster CA
    ru: CA в kubeconfig планировщика или controller manager на {node} не совпадает с CA кластера
  - en: >-
      Each component verifies the API server against the CA in its own kubeconfig. With the wrong CA, every request
      fails but the component keeps running: its health endpoint returns ok while nothing is scheduled or reconciled.
    ru: >-
      Каждый компонент проверяет сертификат API-сервера по CA из своего kubeconfig. С неверным CA все запросы завершаются ошибкой, но компонент не
      падает: health check возвращает ok, хотя поды не планируются или контроллеры не обрабатывают объекты.
  - en: >-
      If the scheduler is affected, new pods stay Pending. If the controller manager is affected, objects are not
      reconciled. The component itself still shows as Running.
    ru: >-
      Если затронут планировщик, новые поды остаются в Pending. Если затронут controller manager, объекты не приводятся
      к желаемому состоянию. Сам компонент остаётся в состоянии Running.
  - en: >-
      The CA in scheduler.conf or controller-manager.conf differs from the cluster CA, while the CA in admin.conf
      matches.
    ru: CA в scheduler.conf или controller-manager.conf отличается от CA кластера, а в admin.conf совпадает с ним.
  - en: Find the kubeconfig whose CA differs from the cluster CA.
    ru: Найдите kubeconfig, в котором CA отличается от CA кластера.
  - en: >-
      Move the stale kubeconfig aside, regenerate it with kubeadm (scheduler or controller-manager), then restart the component.
    ru: >-
      Перенесите устаревший kubeconfig в другой каталог, пересоздайте его через kubeadm (scheduler или controller-manager) и перезапустите компонент.
  - en: >-
      Pass --config or --control-plane-endpoint to kubeadm if the cluster was created with them: the new file includes
      the server address.
    ru: >-
      Передайте kubeadm флаг --config или --control-plane-endpoint, если кластер создавался с ними: в новый файл
      записывается адрес сервера.
  - en: Restart kube-scheduler.
    ru: Перезапустите kube-scheduler.
  - en: Restart kube-controller-manager.
    ru: Перезапустите kube-controller-manager.
  - en: Control plane was not restarted after certificate renewal
    ru: Control plane не перезапущен после обновления сертификатов
  - en: The API server or etcd on {node} still serves an expired certificate, although its certificate file is valid
    ru: API-сервер или etcd на {node} всё ещё отдаёт истёкший сертификат, хотя файл сертификата действителен
  - en: A static pod keeps using the certificates it loaded until it is restarted (older releases never reload them).
    ru: Статический под использует загруженные сертификаты до перезапуска (старые версии их не перечитывают).
  - en: 'Clients keep failing with "x509: certificate has expired" after the certificates were renewed.'
    ru: 'После обновления сертификатов клиенты продолжают получать ошибку "x509: certificate has expired".'
  - en: Port 6443 or 2379 serves an expired certificate, while the corresponding file on disk is valid.
    ru: Порт 6443 или 2379 отдаёт истёкший сертификат, а соответствующий файл на диске действителен.
  - en: >-
      Restart the etcd static pod: move its manifest out of the directory, wait for the process to exit, then move it
      back.
    ru: >-
      Перезапустите статический под etcd: уберите манифест из каталога, дождитесь завершения процесса и верните
      манифест.
  - en: Verify that ports 6443 and 2379 serve the renewed certificates.
    ru: Убедитесь, что порты 6443 и 2379 отдают обновлённые сертификаты.
  - en: Served vs. on-disk certificates
    ru: Совпадение сертификатов на TLS-портах и на диске
  - en: The certificate on port 6443 differs from apiserver.crt
    ru: Сертификат на порту 6443 отличается от apiserver.crt
  - en: The certificate on port 2379 differs from etcd/server.crt
    ru: Сертификат на порту 2379 отличается от etcd/server.crt
  - en: No mismatch found between served and on-disk certificates
    ru: Расхождений между сертификатами на портах и на диске не найдено
  - en: 'kubeadm: certificates on disk were issued recently'
    ru: 'kubeadm: сертификаты на диске выпущены недавно'
  - en: >-
      etcd and the API server on this node restart. With a single control plane node, the API is unavailable during the
      restart.
    ru: etcd и API-сервер на этом узле перезапустятся. Если узел control plane один, API на это время будет недоступен.
  - en: etcd certificate is signed by an untrusted CA
    ru: Сертификат etcd подписан недоверенным CA
  - en: The etcd serving certificate on {node} is not signed by {path.etcd-ca-cert}
    ru: Серверный сертификат etcd на {node} не подписан {path.etcd-ca-cert}
  - en: >-
      kube-apiserver trusts only the etcd CA when connecting to etcd, so it rejects the certificate and closes the
      connection. etcd itself keeps running.
    ru: >-
      Подключаясь к etcd, kube-apiserver доверяет только CA etcd, поэтому отклоняет сертификат и разрывает соединение.
      Сам etcd работает.
  - en: >-
      kube-apiserver cannot connect to this etcd member and fails to serve requests through it, although etcd is
      running.
    ru: >-
      kube-apiserver не может подключиться к этому участнику etcd и обслуживать через него запросы, хотя etcd работает.
  - en: The certificate on port 2379 or in etcd/server.crt is not signed by the etcd CA on disk.
    ru: Сертификат на порту 2379 или в etcd/server.crt подписан не тем CA etcd, который хранится на диске.
  - en: Back up {path.etcd-pki}.
    ru: Создайте резервную копию {path.etcd-pki}.
  - en: Move etcd/server.crt and its key aside, then reissue the certificate from the current CA.
    ru: 'Перенесите etcd/server.crt и его ключ в другой каталог и перевыпустите сертификат, подписав его текущим CA.'
  - en: Replaces etcd/server.crt and its key
    ru: Заменяет etcd/server.crt и его ключ
  - en: >-
      Restart the etcd static pod: move its manifest out of the directory, wait for the container to stop, then move it
      back.
    ru: >-
      Перезапустите статический под etcd: уберите манифест из каталога, дождитесь остановки контейнера и верните
      манифест.
  - en: etcd certificate has expired
    ru: Истёк сертификат etcd
  - en: An etcd certificate on {node} has expired
    ru: Сертификат etcd на {node} истёк
  - en: >-
      kube-apiserver and the other etcd members reject the certificate, so reads and writes fail and kube-apiserver goes
      down.
    ru: >-
      kube-apiserver и другие участники etcd отклоняют сертификат, поэтому чтение и запись невозможны и kube-apiserver
      перестаёт работать.
  - en: >-
      Client or peer connections to etcd fail. Cluster data cannot be read or written through this member, and
      kube-apiserver goes down.
    ru: >-
      Клиентские или peer-соединения с etcd не устанавливаются. Чтение и запись через этого участника невозможны,
      kube-apiserver перестаёт работать.
  - en: >-
      An etcd certificate has expired: either one served on port 2379 or 2380, or one on disk (etcd/server.crt or
      etcd/peer.crt).
    ru: 'Истёк один из сертификатов etcd: на порту (2379 или 2380) либо на диске (etcd/server.crt или etcd/peer.crt).'
  - en: >-
      Renew the etcd certificates. kubeadm does not manage certificates created by Kubespray; re-sign those with the
      etcd CA. If the other certificates have expired too, use "renew all", and restart every control plane pod.
    ru: >-
      Обновите сертификаты etcd. Сертификатами, созданными Kubespray, kubeadm не управляет: переподпишите их с помощью
      CA etcd. Если истекли и остальные сертификаты, выполните «renew all» и перезапустите все поды control plane.
  - en: Overwrites the etcd certificates
    ru: Перезаписывает сертификаты etcd
  - en: 'kubeadm: etcd certificate has expired'
    ru: 'kubeadm: сертификат etcd истёк'
  - en: etcd rejects connections
    ru: etcd отклоняет соединения
  - en: etcd address is missing from the certificate SANs
    ru: Адреса etcd нет в SAN сертификата
  - en: The etcd serving certificate on {node} has no SAN for the address that clients connect to
    ru: В SAN серверного сертификата etcd на {node} нет адреса, к которому подключаются клиенты
  - en: kube-apiserver or other etcd members connect to an address missing from the SANs and reject the certificate.
    ru: kube-apiserver или другие участники etcd подключаются по адресу, которого нет в SAN, и отклоняют сертификат.
  - en: >-
      Connections to etcd at the address missing from the SANs fail with x509 errors, which can make the API
      unavailable.
    ru: >-
      Подключения к etcd по адресу, которого нет в SAN, завершаются ошибками x509, из-за чего API может быть недоступен.
  - en: The certificate on port 2379 or in etcd/server.crt lacks a required SAN, and no CA mismatch is detected.
    ru: В сертификате на порту 2379 или в etcd/server.crt нет нужного SAN; несовпадение CA не обнаружено.
  - en: Add the missing address to serverCertSANs in the kubeadm config and reissue etcd/server.crt.
    ru: Добавьте недостающий адрес в serverCertSANs в конфигурации kubeadm и перевыпустите etcd/server.crt.
  - en: Installer bootstrap certificates have expired
    ru: Истекли bootstrap-сертификаты установщика
  - en: >-
      OpenShift Ignition configs and similar bootstrap data are valid for 24 hours. Nodes that boot later or take too
      long to bootstrap are rejected, which can look like a clock problem.
    ru: >-
      Файлы Ignition в OpenShift и подобные bootstrap-данные действуют 24 часа. Узлы, запущенные позже или не успевшие
      пройти bootstrap, отклоняются, что легко принять за проблему со временем.
  - en: Nodes cannot bootstrap or join, and the installation does not complete.
    ru: Узлы не проходят bootstrap и не присоединяются, установка не завершается.
  - en: >-
      The error "x509: certificate has expired" is reported by Ignition or occurs in requests to api-int or port 22623.
    ru: 'Ошибка "x509: certificate has expired" возникает в Ignition либо при запросах к api-int или порту 22623.'
  - en: Compare the certificate dates with the current time.
    ru: Сравните даты сертификата с текущим временем.
  - en: Regenerate the Ignition configs and restart the installation.
    ru: Пересоздайте файлы Ignition и начните установку заново.
  - en: Nodes provisioned with the old configs must be recreated.
    ru: 'Узлы, развёрнутые со старыми файлами Ignition, придётся пересоздать.'
  - en: If the cluster was shut down within its first 24 hours, approve the Pending CSRs.
    ru: Если кластер выключили в первые сутки после установки, одобрите CSR в состоянии Pending.
  - en: Check the requestor of each CSR first.
    ru: Сначала проверьте, кто создал каждый CSR.
  - en: Bootstrap certificate has expired
    ru: Истёк bootstrap-сертификат
  - en: kubectl has no kubeconfig and falls back to localhost:8080
    ru: kubectl не находит kubeconfig и обращается к localhost:8080
  - en: >-
      This user has no ~/.kube/config or KUBECONFIG, or cannot read the file; with sudo, root's kubeconfig is used.
      kubectl falls back to localhost:8080, which the API server has not listened on since Kubernetes 1.20. The cluster
      may be healthy.
    ru: >-
      У пользователя нет ни ~/.kube/config, ни KUBECONFIG либо нет прав на чтение файла; при sudo используется
      kubeconfig пользователя root. kubectl обращается к localhost:8080, но начиная с Kubernetes 1.20 API-сервер этот
      адрес не слушает. Кластер при этом может быть исправен.
  - en: kubectl commands fail for this user. The cluster itself is not affected.
    ru: У этого пользователя не работают команды kubectl. На сам кластер это не влияет.
  - en: Check which kubeconfig kubectl uses for this user.
    ru: 'Проверьте, какой kubeconfig использует kubectl у этого пользователя.'
  - en: Run kubectl with the admin kubeconfig.
    ru: Запустите kubectl с kubeconfig администратора.
  - en: Copy the admin kubeconfig to ~/.kube/config.
    ru: Скопируйте kubeconfig администратора в ~/.kube/config.
  - en: The admin kubeconfig grants full access to the cluster.
    ru: kubeconfig администратора даёт полный доступ к кластеру.
  - en: kubectl falls back to localhost:8080
    ru: kubectl обращается к localhost:8080
  - en: User lacks permission to read the kubeconfig
    ru: У пользователя нет прав на чтение kubeconfig
  - en: kubelet still trusts the old CA
    ru: kubelet всё ещё доверяет старому CA
  - en: The CA in kubelet.conf on {node} does not match {path.ca-cert}
    ru: CA в kubelet.conf на {node} не совпадает с {path.ca-cert}
  - en: >-
      After a CA rotation, the CA data in kubelet.conf must also be updated. Until then, the kubelet rejects the API
      server certificate.
    ru: После ротации CA нужно обновить и данные CA в kubelet.conf. До этого kubelet отклоняет сертификат API-сервера.
  - en: The kubelet cannot connect to the API server, and the node becomes NotReady.
    ru: kubelet не может подключиться к API-серверу, узел переходит в NotReady.
  - en: 'The CA in kubelet.conf differs from ca.crt. If admin.conf exists, its CA matches ca.crt.'
    ru: 'CA в kubelet.conf отличается от ca.crt. Если на узле есть admin.conf, CA в нём совпадает с ca.crt.'
  - en: Verify that the API server certificate is signed by the CA on disk.
    ru: Убедитесь, что сертификат API-сервера подписан тем CA, который хранится на диске.
  - en: Back up kubelet.conf.
    ru: Создайте резервную копию kubelet.conf.
  - en: Set the current CA in kubelet.conf.
    ru: Запишите текущий CA в kubelet.conf.
  - en: To roll back, restore the backup
    ru: Для отката восстановите резервную копию
  - en: Restart the kubelet and verify that the node becomes Ready.
    ru: Перезапустите kubelet и убедитесь, что узел перешёл в Ready.
  - en: Running pods are not affected
    ru: Работающие поды не затрагиваются
  - en: The kubelet restarts; containers keep running.
    ru: kubelet перезапустится; контейнеры продолжат работать.
  - en: PKI directory was replaced while pods were running
    ru: Каталог PKI заменён во время работы подов
  - en: 'A control plane container on {node} cannot open its certificates: it still mounts the deleted directory'
    ru: 'Контейнер control plane на {node} не может открыть сертификаты: в него смонтирован уже удалённый каталог'
  - en: 'If a mounted directory is deleted, the container keeps seeing the deleted directory, even after a copy is created at the same path.'
    ru: >-
      Если смонтированный каталог удалить и создать заново по тому же пути, работающий контейнер не увидит новый каталог.
  - en: >-
      Running control plane containers cannot read their certificates, and the API server may fail its readiness check.
    ru: >-
      Работающие контейнеры control plane не могут прочитать сертификаты, API-сервер может не проходить проверку
      готовности.
  - en: >-
      A control plane process recently logged "no such file or directory" for a PKI file, although the API server and
      etcd certificates on the host are present and valid.
    ru: >-
      В логе процесса control plane есть недавняя ошибка "no such file or directory" для файла PKI, хотя сертификаты
      API-сервера и etcd есть на хосте и действительны.
  - en: Verify that the API server responds.
    ru: Убедитесь, что API-сервер отвечает.
  - en: Certificate/key pairs
    ru: Соответствие ключей сертификатам
  - en: The private key does not match the certificate {subject}
    ru: Закрытый ключ не соответствует сертификату {subject}
  - en: 'No key mismatch found: each key either matches its certificate or was saved at the same time'
    ru: 'Несовпадений не найдено: каждый ключ подходит к своему сертификату или сохранён одновременно с ним'
  - en: A process cannot open a certificate file
    ru: Процесс не может открыть файл сертификата
  - en: etcd exited because it could not open a certificate file
    ru: 'etcd завершился: не удалось открыть файл сертификата'
  - en: Service account key pair mismatch
    ru: Открытый ключ для токенов сервисных аккаунтов не соответствует закрытому
  - en: The public key sa.pub on {node} does not match sa.key
    ru: Открытый ключ sa.pub на {node} не соответствует sa.key
  - en: >-
      kube-controller-manager or kube-apiserver signs tokens with sa.key, and kube-apiserver verifies them with sa.pub.
      With mismatched keys, every pod that calls the API gets Unauthorized.
    ru: >-
      kube-controller-manager или kube-apiserver подписывает токены ключом sa.key, а kube-apiserver проверяет их по
      sa.pub. При несоответствии ключей все поды получают от API ответ Unauthorized.
  - en: Pods that call the API with a service account token get 401 Unauthorized.
    ru: Поды, обращающиеся к API с токеном сервисного аккаунта, получают 401 Unauthorized.
  - en: The public key derived from sa.key differs from sa.pub.
    ru: Открытый ключ, полученный из sa.key, отличается от sa.pub.
  - en: Restore the key pair from a backup or another control plane node, or derive sa.pub from sa.key.
    ru: Восстановите пару ключей из резервной копии или с другого узла control plane либо получите sa.pub из sa.key.
  - en: All control plane nodes must use the same key pair
    ru: На всех узлах control plane должна быть одна и та же пара ключей
  - en: Regenerate sa.pub from sa.key
    ru: Пересоздать sa.pub из sa.key
  - en: The API server restarts. Tokens signed with a different key are no longer accepted.
    ru: API-сервер перезапустится. Токены, подписанные другим ключом, перестанут приниматься.
  - en: 'Verify that this is the only control plane node, then regenerate sa.pub from sa.key.'
    ru: 'Убедитесь, что это единственный узел control plane, и пересоздайте sa.pub из sa.key.'
  - en: 'the API server responds, and sa.pub matches sa.key'
    ru: 'API-сервер отвечает, и sa.pub соответствует sa.key'
  - en: kubectl uses a stale kubeconfig
    ru: kubectl использует устаревший kubeconfig
  - en: 'The user''s kubeconfig on {node} is no longer valid for this cluster; {path.admin-kubeconfig} is up to date'
    ru: kubeconfig пользователя на {node} больше не подходит к кластеру, а {path.admin-kubeconfig} актуален
  - en: >-
      ~/.kube/config is a copy. kubeadm reset and init create a new CA, and kubeadm certs renew issues a new client
      certificate. The copy is not updated, so kubectl fails with "unknown authority" or Unauthorized although the
      cluster is healthy.
    ru: >-
      ~/.kube/config — это копия. kubeadm reset и init создают новый CA, а kubeadm certs renew — новый клиентский
      сертификат. Копия не обновляется, поэтому kubectl выдаёт "unknown authority" или Unauthorized, хотя кластер
      исправен.
  - en: kubectl fails with "unknown authority" or Unauthorized for this user. The cluster itself is not affected.
    ru: У этого пользователя kubectl выдаёт "unknown authority" или Unauthorized. На сам кластер это не влияет.
  - en: >-
      admin.conf is current, but a kubeconfig under /root or /home is not. Either it has the wrong CA, or its client
      certificate has expired or is signed by another CA.
    ru: >-
      admin.conf актуален, а kubeconfig в /root или /home устарел. Либо в нём указан неверный CA, либо его клиентский
      сертификат истёк или подписан другим CA.
  - en: Check that admin.conf works.
    ru: Проверьте, работает ли admin.conf.
  - en: Rename ~/.kube/config to keep it as a backup.
    ru: Переименуйте ~/.kube/config, оставив его как резервную копию.
  - en: >-
      If the kubeconfig is yours and you are a cluster administrator, replace it with admin.conf. Run the command as your own user.
    ru: 'Если это ваш kubeconfig и вы администратор кластера, замените его на admin.conf. Выполняйте команду от своего пользователя.'
  - en: 'Grants full cluster access: keep the file private (mode 600)'
    ru: 'Даёт полный доступ к кластеру: файл должен быть доступен только вам (права 600)'
  - en: For other users, generate individual kubeconfigs with their own permissions.
    ru: Для остальных пользователей создайте отдельные kubeconfig с их собственными правами.
  - en: CA in kubeconfigs
    ru: CA в файлах kubeconfig
  - en: The CA in {subject} does not match {path.ca-cert}
    ru: CA в {subject} не совпадает с {path.ca-cert}
  - en: All kubeconfigs trust the cluster CA
    ru: Во всех kubeconfig указан CA кластера
  - en: kubectl has no kubeconfig
    ru: kubectl не находит kubeconfig
  - en: kubectl authentication failed
    ru: Ошибка аутентификации kubectl
  - en: Running workloads and services are not interrupted.
    ru: Рабочие нагрузки и службы не останавливаются.
  - en: TLS inspection replaces the cluster certificate
    ru: TLS-инспекция подменяет сертификат кластера
  - en: >-
      A security agent on the workstation or a corporate proxy intercepts TLS connections and presents certificates from
      its own CA. kubectl and the runtime do not trust that CA and report "unknown authority". The cluster certificates
      are valid.
    ru: >-
      Агент безопасности на рабочей станции или корпоративный прокси перехватывает TLS-соединения и предъявляет
      сертификаты своего CA. kubectl и runtime не доверяют ему и выдают "unknown authority". Сертификаты кластера в
      порядке.
  - en: kubectl commands or image pulls fail with "certificate signed by unknown authority".
    ru: Команды kubectl или загрузка образов завершаются ошибкой "certificate signed by unknown authority".
  - en: >-
      The presented certificate was issued by a security product. Alternatively, there are certificate trust errors and
      the pasted text mentions such a product.
    ru: >-
      Полученный сертификат выпущен защитным ПО. Другой признак: есть ошибки о недоверенном сертификате, а во вставленном тексте упоминается такое ПО.
  - en: Check the issuer of the certificate the client receives.
    ru: Проверьте издателя сертификата, который получает клиент.
  - en: Request a TLS inspection exemption for the cluster address.
    ru: Попросите исключить адрес кластера из TLS-инспекции.
  - en: To access image registries, install the corporate CA on the node and restart the runtime.
    ru: Для доступа к реестрам образов установите на узел корпоративный CA и перезапустите runtime.
  - en: The node will trust any certificate signed by the corporate CA.
    ru: 'Узел будет доверять любому сертификату, подписанному корпоративным CA.'
  - en: The client OS does not trust the presented certificate
    ru: ОС клиента не доверяет предъявленному сертификату
  - en: Certificate was issued by a security product
    ru: Сертификат выпущен защитным ПО
  - en: The pasted text mentions a security product
    ru: Во вставленном тексте упоминается защитное ПО
  - en: Admin certificate (admin.conf)
    ru: Сертификат администратора (admin.conf)
  - en: 'The certificate in admin.conf expired on {certificate.not-after}: the API server rejects kubectl on this node'
    ru: 'Сертификат в admin.conf истёк {certificate.not-after}: API-сервер отклоняет запросы kubectl с этого узла'
  - en: >-
      The certificate in admin.conf is not valid before {certificate.not-before}: the API server rejects kubectl on this
      node
    ru: >-
      Сертификат в admin.conf начнёт действовать только {certificate.not-before}: API-сервер отклоняет запросы kubectl с
      этого узла
  - en: >-
      The certificate in admin.conf is not signed by {certificate.expected-signer}: the API server rejects kubectl on
      this node
    ru: >-
      Сертификат в admin.conf не подписан {certificate.expected-signer}: API-сервер отклоняет запросы kubectl с этого
      узла
  - en: >-
      The certificate in admin.conf lacks the clientAuth extended key usage: the API server rejects kubectl on this node
    ru: >-
      Сертификат в admin.conf не содержит clientAuth в Extended Key Usage: API-сервер отклоняет запросы kubectl с этого
      узла
  - en: >-
      The certificate in admin.conf has the unexpected subject {certificate.subject}: the API server rejects kubectl on
      this node
    ru: >-
      Сертификат в admin.conf содержит неожиданный subject {certificate.subject}: API-сервер отклоняет запросы kubectl с
      этого узла
  - en: >-
      The certificate in admin.conf expires on {certificate.not-after}; after that, the API server will reject kubectl
      on this node
    ru: >-
      Сертификат в admin.conf истекает {certificate.not-after}; после этого API-сервер будет отклонять запросы kubectl с
      этого узла
  - en: The admin.conf certificate is valid until {certificate.not-after}
    ru: Сертификат admin.conf действителен до {certificate.not-after}
  - en: The admin.conf certificate is not on this node or could not be read
    ru: Сертификат admin.conf отсутствует на узле или не прочитан
  - en: Certificate start dates
    ru: Начало действия сертификатов
  - en: '{subject} is not valid before {certificate.not-before}'
    ru: '{subject} начнёт действовать только {certificate.not-before}'
  - en: No certificate has a start date in the future
    ru: 'Нет сертификатов, срок действия которых ещё не начался'
  - en: API server certificate (apiserver)
    ru: Сертификат API-сервера (apiserver)
  - en: 'apiserver.crt expired on {certificate.not-after}: clients cannot connect to the API server'
    ru: 'apiserver.crt истёк {certificate.not-after}: клиенты не могут подключиться к API-серверу'
  - en: 'apiserver.crt is not valid before {certificate.not-before}: clients cannot connect to the API server'
    ru: 'apiserver.crt начнёт действовать только {certificate.not-before}: клиенты не могут подключиться к API-серверу'
  - en: 'apiserver.crt is not signed by {certificate.expected-signer}: clients cannot connect to the API server'
    ru: 'apiserver.crt не подписан {certificate.expected-signer}: клиенты не могут подключиться к API-серверу'
  - en: 'apiserver.crt lacks the serverAuth extended key usage: clients cannot connect to the API server'
    ru: 'apiserver.crt не содержит serverAuth в Extended Key Usage: клиенты не могут подключиться к API-серверу'
  - en: apiserver.crt expires on {certificate.not-after}; after that, clients will fail to connect to the API server
    ru: apiserver.crt истекает {certificate.not-after}; после этого клиенты не смогут подключиться к API-серверу
  - en: The apiserver certificate is valid until {certificate.not-after}
    ru: Сертификат apiserver действителен до {certificate.not-after}
  - en: The apiserver certificate is not on this node or could not be read
    ru: Сертификат apiserver отсутствует на узле или не прочитан
  - en: API server client certificate for etcd (apiserver-etcd-client)
    ru: Клиентский сертификат API-сервера для etcd (apiserver-etcd-client)
  - en: 'apiserver-etcd-client.crt expired on {certificate.not-after}: etcd rejects API server connections'
    ru: 'apiserver-etcd-client.crt истёк {certificate.not-after}: etcd отклоняет соединения API-сервера'
  - en: 'apiserver-etcd-client.crt is not valid before {certificate.not-before}: etcd rejects API server connections'
    ru: >-
      apiserver-etcd-client.crt начнёт действовать только {certificate.not-before}: etcd отклоняет соединения
      API-сервера
  - en: 'apiserver-etcd-client.crt is not signed by {certificate.expected-signer}: etcd rejects API server connections'
    ru: 'apiserver-etcd-client.crt не подписан {certificate.expected-signer}: etcd отклоняет соединения API-сервера'
  - en: 'apiserver-etcd-client.crt lacks the clientAuth extended key usage: etcd rejects API server connections'
    ru: 'apiserver-etcd-client.crt не содержит clientAuth в Extended Key Usage: etcd отклоняет соединения API-сервера'
  - en: >-
      apiserver-etcd-client.crt expires on {certificate.not-after}; after that, etcd will reject API server connections
    ru: >-
      apiserver-etcd-client.crt истекает {certificate.not-after}; после этого etcd будет отклонять соединения
      API-сервера
  - en: The apiserver-etcd-client certificate is valid until {certificate.not-after}
    ru: Сертификат apiserver-etcd-client действителен до {certificate.not-after}
  - en: The apiserver-etcd-client certificate is not on this node or could not be read
    ru: Сертификат apiserver-etcd-client отсутствует на узле или не прочитан
  - en: API server client certificate for kubelets (apiserver-kubelet-client)
    ru: Клиентский сертификат API-сервера для kubelet (apiserver-kubelet-client)
  - en: >-
      apiserver-kubelet-client.crt expired on {certificate.not-after}: kubelets reject kubectl logs, exec, and
      port-forward requests
    ru: >-
      apiserver-kubelet-client.crt истёк {certificate.not-after}: kubelet отклоняет запросы kubectl logs, exec и
      port-forward
  - en: >-
      apiserver-kubelet-client.crt is not valid before {certificate.not-before}: kubelets reject kubectl logs, exec, and
      port-forward requests
    ru: >-
      apiserver-kubelet-client.crt начнёт действовать только {certificate.not-before}: kubelet отклоняет запросы kubectl
      logs, exec и port-forward
  - en: >-
      apiserver-kubelet-client.crt is not signed by {certificate.expected-signer}: kubelets reject kubectl logs, exec,
      and port-forward requests
    ru: >-
      apiserver-kubelet-client.crt не подписан {certificate.expected-signer}: kubelet отклоняет запросы kubectl logs,
      exec и port-forward
  - en: >-
      apiserver-kubelet-client.crt lacks the clientAuth extended key usage: kubelets reject kubectl logs, exec, and
      port-forward requests
    ru: >-
      apiserver-kubelet-client.crt не содержит clientAuth в Extended Key Usage: kubelet отклоняет запросы kubectl logs,
      exec и port-forward
  - en: >-
      apiserver-kubelet-client.crt expires on {certificate.not-after}; after that, kubelets will reject kubectl logs,
      exec, and port-forward requests
    ru: >-
      apiserver-kubelet-client.crt истекает {certificate.not-after}; после этого kubelet будет отклонять запросы kubectl
      logs, exec и port-forward
  - en: The apiserver-kubelet-client certificate is valid until {certificate.not-after}
    ru: Сертификат apiserver-kubelet-client действителен до {certificate.not-after}
  - en: The apiserver-kubelet-client certificate is not on this node or could not be read
    ru: Сертификат apiserver-kubelet-client отсутствует на узле или не прочитан
  - en: Cluster CA (ca)
    ru: CA кластера (ca)
  - en: 'ca.crt expired on {certificate.not-after}: TLS verification fails across the cluster'
    ru: 'ca.crt истёк {certificate.not-after}: проверка TLS не проходит во всём кластере'
  - en: 'ca.crt is not a CA certificate: TLS verification fails across the cluster'
    ru: 'ca.crt не является сертификатом CA: проверка TLS не проходит во всём кластере'
  - en: 'The CA key does not match ca.crt: certificates signed with this key are not trusted'
    ru: 'Ключ CA не соответствует ca.crt: сертификаты, подписанные этим ключом, не принимаются'
  - en: 'ca.crt expires on {certificate.not-after}: plan a CA rotation'
    ru: 'ca.crt истекает {certificate.not-after}: запланируйте ротацию CA'
  - en: The cluster CA certificate (ca) is valid until {certificate.not-after}
    ru: Сертификат CA кластера (ca) действителен до {certificate.not-after}
  - en: The cluster CA certificate (ca) is not on this node or could not be read
    ru: Сертификат CA кластера (ca) отсутствует на узле или не прочитан
  - en: Controller manager certificate (controller-manager.conf)
    ru: Сертификат controller manager (controller-manager.conf)
  - en: >-
      The certificate in controller-manager.conf expired on {certificate.not-after}: the API server rejects
      kube-controller-manager
    ru: >-
      Сертификат в controller-manager.conf истёк {certificate.not-after}: API-сервер отклоняет запросы
      kube-controller-manager
  - en: >-
      The certificate in controller-manager.conf is not valid before {certificate.not-before}: the API server rejects
      kube-controller-manager
    ru: >-
      Сертификат в controller-manager.conf начнёт действовать только {certificate.not-before}: API-сервер отклоняет
      запросы kube-controller-manager
  - en: >-
      The certificate in controller-manager.conf is not signed by {certificate.expected-signer}: the API server rejects
      kube-controller-manager
    ru: >-
      Сертификат в controller-manager.conf не подписан {certificate.expected-signer}: API-сервер отклоняет запросы
      kube-controller-manager
  - en: >-
      The certificate in controller-manager.conf lacks the clientAuth extended key usage: the API server rejects
      kube-controller-manager
    ru: >-
      Сертификат в controller-manager.conf не содержит clientAuth в Extended Key Usage: API-сервер отклоняет запросы
      kube-controller-manager
  - en: >-
      The certificate in controller-manager.conf has the unexpected subject {certificate.subject}: the API server
      rejects kube-controller-manager
    ru: >-
      Сертификат в controller-manager.conf содержит неожиданный subject {certificate.subject}: API-сервер отклоняет
      запросы kube-controller-manager
  - en: >-
      The certificate in controller-manager.conf expires on {certificate.not-after}; after that, the API server will
      reject kube-controller-manager
    ru: >-
      Сертификат в controller-manager.conf истекает {certificate.not-after}; после этого API-сервер будет отклонять
      запросы kube-controller-manager
  - en: The controller-manager.conf certificate is valid until {certificate.not-after}
    ru: Сертификат controller-manager.conf действителен до {certificate.not-after}
  - en: The controller-manager.conf certificate is not on this node or could not be read
    ru: Сертификат controller-manager.conf отсутствует на узле или не прочитан
  - en: etcd CA (etcd-ca)
    ru: CA etcd (etcd-ca)
  - en: 'etcd/ca.crt expired on {certificate.not-after}: TLS between the API server and etcd fails'
    ru: 'etcd/ca.crt истёк {certificate.not-after}: TLS между API-сервером и etcd не работает'
  - en: 'etcd/ca.crt is not a CA certificate: TLS between the API server and etcd fails'
    ru: 'etcd/ca.crt не является сертификатом CA: TLS между API-сервером и etcd не работает'
  - en: 'The CA key does not match etcd/ca.crt: certificates signed with this key are not trusted'
    ru: 'Ключ CA не соответствует etcd/ca.crt: сертификаты, подписанные этим ключом, не принимаются'
  - en: 'etcd/ca.crt expires on {certificate.not-after}: plan a CA rotation'
    ru: 'etcd/ca.crt истекает {certificate.not-after}: запланируйте ротацию CA'
  - en: The etcd-ca certificate is valid until {certificate.not-after}
    ru: Сертификат etcd-ca действителен до {certificate.not-after}
  - en: The etcd-ca certificate is not on this node or could not be read
    ru: Сертификат etcd-ca отсутствует на узле или не прочитан
  - en: etcd health check certificate (etcd-healthcheck-client)
    ru: Сертификат для health check etcd (etcd-healthcheck-client)
  - en: >-
      etcd/healthcheck-client.crt expired on {certificate.not-after}: etcdctl fails, as do etcd probes in older kubeadm clusters
    ru: >-
      etcd/healthcheck-client.crt истёк {certificate.not-after}: не работает etcdctl, а в старых кластерах kubeadm — и пробы etcd
  - en: >-
      etcd/healthcheck-client.crt is not valid before {certificate.not-before}: etcdctl fails, as do etcd probes in older kubeadm clusters
    ru: >-
      etcd/healthcheck-client.crt начнёт действовать только {certificate.not-before}: не работает etcdctl, а в старых кластерах kubeadm — и пробы etcd
  - en: >-
      etcd/healthcheck-client.crt is not signed by {certificate.expected-signer}: etcdctl fails, as do etcd probes in older kubeadm clusters
    ru: >-
      etcd/healthcheck-client.crt не подписан {certificate.expected-signer}: не работает etcdctl, а в старых кластерах kubeadm — и пробы etcd
  - en: >-
      etcd/healthcheck-client.crt lacks the clientAuth extended key usage: etcdctl fails, as do etcd probes in older kubeadm clusters
    ru: >-
      etcd/healthcheck-client.crt не содержит clientAuth в Extended Key Usage: не работает etcdctl, а в старых кластерах kubeadm — и пробы etcd
  - en: >-
      etcd/healthcheck-client.crt expires on {certificate.not-after}; after that, etcdctl will fail, as will etcd probes in older kubeadm clusters
    ru: >-
      etcd/healthcheck-client.crt истекает {certificate.not-after}; после этого перестанет работать etcdctl, а в старых кластерах kubeadm — и пробы
      etcd
  - en: The etcd-healthcheck-client certificate is valid until {certificate.not-after}
    ru: Сертификат etcd-healthcheck-client действителен до {certificate.not-after}
  - en: The etcd-healthcheck-client certificate is not on this node or could not be read
    ru: Сертификат etcd-healthcheck-client отсутствует на узле или не прочитан
  - en: etcd certificate SANs
    ru: SAN сертификатов etcd
  - en: etcd/server.crt has no SAN for 127.0.0.1, which the local API server connects to
    ru: В SAN etcd/server.crt нет адреса 127.0.0.1, к которому подключается локальный API-сервер
  - en: etcd/peer.crt has no SAN for this member's advertised peer address
    ru: В SAN etcd/peer.crt нет анонсируемого peer-адреса этого участника
  - en: The etcd SANs include 127.0.0.1 and the peer address
    ru: SAN сертификатов etcd содержат 127.0.0.1 и peer-адрес
  - en: etcd is not present on this node
    ru: На этом узле нет etcd
  - en: etcd peer certificate (etcd-peer)
    ru: Peer-сертификат etcd (etcd-peer)
  - en: 'etcd/peer.crt expired on {certificate.not-after}: etcd peer connections fail'
    ru: 'etcd/peer.crt истёк {certificate.not-after}: участники etcd не могут соединиться друг с другом'
  - en: 'etcd/peer.crt is not valid before {certificate.not-before}: etcd peer connections fail'
    ru: >-
      etcd/peer.crt начнёт действовать только {certificate.not-before}: участники etcd не могут соединиться друг с
      другом
  - en: 'etcd/peer.crt is not signed by {certificate.expected-signer}: etcd peer connections fail'
    ru: 'etcd/peer.crt не подписан {certificate.expected-signer}: участники etcd не могут соединиться друг с другом'
  - en: 'etcd/peer.crt lacks the serverAuth extended key usage: etcd peer connections fail'
    ru: 'etcd/peer.crt не содержит serverAuth в Extended Key Usage: участники etcd не могут соединиться друг с другом'
  - en: 'etcd/peer.crt lacks the clientAuth extended key usage: etcd peer connections fail'
    ru: 'etcd/peer.crt не содержит clientAuth в Extended Key Usage: участники etcd не могут соединиться друг с другом'
  - en: etcd/peer.crt expires on {certificate.not-after}; after that, etcd peer connections will fail
    ru: etcd/peer.crt истекает {certificate.not-after}; после этого участники etcd не смогут соединиться друг с другом
  - en: The etcd-peer certificate is valid until {certificate.not-after}
    ru: Сертификат etcd-peer действителен до {certificate.not-after}
  - en: The etcd-peer certificate is not on this node or could not be read
    ru: Сертификат etcd-peer отсутствует на узле или не прочитан
  - en: etcd serving certificate (etcd-server)
    ru: Серверный сертификат etcd (etcd-server)
  - en: 'etcd/server.crt expired on {certificate.not-after}: the API server cannot connect to etcd'
    ru: 'etcd/server.crt истёк {certificate.not-after}: API-сервер не может подключиться к etcd'
  - en: 'etcd/server.crt is not valid before {certificate.not-before}: the API server cannot connect to etcd'
    ru: 'etcd/server.crt начнёт действовать только {certificate.not-before}: API-сервер не может подключиться к etcd'
  - en: 'etcd/server.crt is not signed by {certificate.expected-signer}: the API server cannot connect to etcd'
    ru: 'etcd/server.crt не подписан {certificate.expected-signer}: API-сервер не может подключиться к etcd'
  - en: 'etcd/server.crt lacks the serverAuth extended key usage: the API server cannot connect to etcd'
    ru: 'etcd/server.crt не содержит serverAuth в Extended Key Usage: API-сервер не может подключиться к etcd'
  - en: etcd/server.crt expires on {certificate.not-after}; after that, the API server will fail to connect to etcd
    ru: etcd/server.crt истекает {certificate.not-after}; после этого API-сервер не сможет подключиться к etcd
  - en: The etcd-server certificate is valid until {certificate.not-after}
    ru: Сертификат etcd-server действителен до {certificate.not-after}
  - en: The etcd-server certificate is not on this node or could not be read
    ru: Сертификат etcd-server отсутствует на узле или не прочитан
  - en: Certificates expiring soon
    ru: Истекающие сертификаты
  - en: '{subject} expires in {certificate.days-left} days'
    ru: '{subject} истекает через {certificate.days-left} дн.'
  - en: No certificate expires within three weeks
    ru: В ближайшие три недели сертификаты не истекают
  - en: Front proxy CA (front-proxy-ca)
    ru: CA для front proxy (front-proxy-ca)
  - en: 'front-proxy-ca.crt expired on {certificate.not-after}: aggregated APIs reject requests from the API server'
    ru: 'front-proxy-ca.crt истёк {certificate.not-after}: агрегированные API отклоняют запросы API-сервера'
  - en: 'front-proxy-ca.crt is not a CA certificate: aggregated APIs reject requests from the API server'
    ru: 'front-proxy-ca.crt не является сертификатом CA: агрегированные API отклоняют запросы API-сервера'
  - en: 'The CA key does not match front-proxy-ca.crt: certificates signed with this key are not trusted'
    ru: 'Ключ CA не соответствует front-proxy-ca.crt: сертификаты, подписанные этим ключом, не принимаются'
  - en: 'front-proxy-ca.crt expires on {certificate.not-after}: plan a CA rotation'
    ru: 'front-proxy-ca.crt истекает {certificate.not-after}: запланируйте ротацию CA'
  - en: The front-proxy-ca certificate is valid until {certificate.not-after}
    ru: Сертификат front-proxy-ca действителен до {certificate.not-after}
  - en: The front-proxy-ca certificate is not on this node or could not be read
    ru: Сертификат front-proxy-ca отсутствует на узле или не прочитан
  - en: Front proxy client certificate (front-proxy-client)
    ru: Клиентский сертификат front proxy (front-proxy-client)
  - en: >-
      front-proxy-client.crt expired on {certificate.not-after}: aggregated APIs such as the metrics API reject requests
      from the API server
    ru: >-
      front-proxy-client.crt истёк {certificate.not-after}: агрегированные API, например API метрик, отклоняют запросы
      API-сервера
  - en: >-
      front-proxy-client.crt is not valid before {certificate.not-before}: aggregated APIs such as the metrics API
      reject requests from the API server
    ru: >-
      front-proxy-client.crt начнёт действовать только {certificate.not-before}: агрегированные API, например API
      метрик, отклоняют запросы API-сервера
  - en: >-
      front-proxy-client.crt is not signed by {certificate.expected-signer}: aggregated APIs such as the metrics API
      reject requests from the API server
    ru: >-
      front-proxy-client.crt не подписан {certificate.expected-signer}: агрегированные API, например API метрик,
      отклоняют запросы API-сервера
  - en: >-
      front-proxy-client.crt lacks the clientAuth extended key usage: aggregated APIs such as the metrics API reject
      requests from the API server
    ru: >-
      front-proxy-client.crt не содержит clientAuth в Extended Key Usage: агрегированные API, например API метрик,
      отклоняют запросы API-сервера
  - en: >-
      front-proxy-client.crt expires on {certificate.not-after}; after that, aggregated APIs such as the metrics API
      will reject requests from the API server
    ru: >-
      front-proxy-client.crt истекает {certificate.not-after}; после этого агрегированные API, например API метрик,
      будут отклонять запросы API-сервера
  - en: The front-proxy-client certificate is valid until {certificate.not-after}
    ru: Сертификат front-proxy-client действителен до {certificate.not-after}
  - en: The front-proxy-client certificate is not on this node or could not be read
    ru: Сертификат front-proxy-client отсутствует на узле или не прочитан
  - en: kubelet client certificate (kubelet-client-current.pem)
    ru: Клиентский сертификат kubelet (kubelet-client-current.pem)
  - en: 'The kubelet client certificate expired on {certificate.not-after}: the API server rejects the kubelet'
    ru: 'Клиентский сертификат kubelet истёк {certificate.not-after}: API-сервер отклоняет запросы kubelet'
  - en: 'The kubelet client certificate is not valid before {certificate.not-before}: the API server rejects the kubelet'
    ru: >-
      Клиентский сертификат kubelet начнёт действовать только {certificate.not-before}: API-сервер отклоняет запросы
      kubelet
  - en: >-
      The kubelet client certificate is not signed by {certificate.expected-signer}: the API server rejects the kubelet
    ru: 'Клиентский сертификат kubelet не подписан {certificate.expected-signer}: API-сервер отклоняет запросы kubelet'
  - en: 'The kubelet client certificate lacks the clientAuth extended key usage: the API server rejects the kubelet'
    ru: 'Клиентский сертификат kubelet не содержит clientAuth в Extended Key Usage: API-сервер отклоняет запросы kubelet'
  - en: >-
      The kubelet client certificate has the unexpected subject {certificate.subject}: the API server rejects the
      kubelet
    ru: >-
      Клиентский сертификат kubelet содержит неожиданный subject {certificate.subject}: API-сервер отклоняет запросы
      kubelet
  - en: >-
      The kubelet client certificate expires on {certificate.not-after}; after that, the API server will reject the
      kubelet
    ru: >-
      Клиентский сертификат kubelet истекает {certificate.not-after}; после этого API-сервер будет отклонять запросы
      kubelet
  - en: The kubelet-client-current.pem certificate is valid until {certificate.not-after}
    ru: Сертификат kubelet-client-current.pem действителен до {certificate.not-after}
  - en: The kubelet-client-current.pem certificate is not on this node or could not be read
    ru: Сертификат kubelet-client-current.pem отсутствует на узле или не прочитан
  - en: kubelet serving certificate (port 10250)
    ru: Серверный сертификат kubelet (порт 10250)
  - en: 'The certificate on port 10250 expired on {certificate.not-after}: metrics and log requests may fail'
    ru: 'Сертификат на порту 10250 истёк {certificate.not-after}: метрики и логи могут быть недоступны'
  - en: The certificate on port 10250 lacks the serverAuth extended key usage
    ru: Сертификат на порту 10250 не содержит serverAuth в Extended Key Usage
  - en: The certificate on port 10250 expires on {certificate.not-after}
    ru: Сертификат на порту 10250 истекает {certificate.not-after}
  - en: The certificate on port 10250 is valid until {certificate.not-after}
    ru: Сертификат на порту 10250 действителен до {certificate.not-after}
  - en: No certificate was received from port 10250
    ru: Сертификат с порта 10250 не получен
  - en: Certificate expiration
    ru: Срок действия сертификатов
  - en: '{subject} expired on {certificate.not-after}'
    ru: '{subject} истёк {certificate.not-after}'
  - en: None of the checked certificates has expired
    ru: Среди проверенных сертификатов нет истёкших
  - en: No certificates could be read
    ru: Не удалось прочитать ни один сертификат
  - en: Cluster CA across nodes
    ru: CA кластера на всех узлах
  - en: 'ca.crt differs between this node and {other.node}: one of the files is from another cluster'
    ru: 'Файлы ca.crt на этом узле и на {other.node} различаются: один из них от другого кластера'
  - en: ca.crt matches across nodes
    ru: ca.crt на узлах совпадает
  - en: Not enough data to compare the cluster CA across nodes
    ru: Недостаточно данных, чтобы сравнить CA кластера на разных узлах
  - en: etcd CA across members
    ru: CA etcd у всех участников
  - en: etcd/ca.crt differs from the one on {other.node}
    ru: etcd/ca.crt отличается от файла на {other.node}
  - en: etcd/ca.crt matches across nodes
    ru: etcd/ca.crt на узлах совпадает
  - en: Not enough data to compare the etcd CA across members
    ru: Недостаточно данных, чтобы сравнить CA у участников etcd
  - en: Token signing key across API servers
    ru: Ключ подписи токенов на всех API-серверах
  - en: 'sa.key differs from the one on {other.node}: the API servers reject each other''s tokens'
    ru: 'sa.key отличается от файла на {other.node}: API-серверы отклоняют токены друг друга'
  - en: sa.key matches across nodes
    ru: sa.key на узлах совпадает
  - en: Not enough data to compare the token signing key across API servers
    ru: Недостаточно данных, чтобы сравнить ключи подписи токенов на API-серверах
  - en: Scheduler certificate (scheduler.conf)
    ru: Сертификат планировщика (scheduler.conf)
  - en: 'The certificate in scheduler.conf expired on {certificate.not-after}: the API server rejects kube-scheduler'
    ru: 'Сертификат в scheduler.conf истёк {certificate.not-after}: API-сервер отклоняет запросы kube-scheduler'
  - en: >-
      The certificate in scheduler.conf is not valid before {certificate.not-before}: the API server rejects
      kube-scheduler
    ru: >-
      Сертификат в scheduler.conf начнёт действовать только {certificate.not-before}: API-сервер отклоняет запросы
      kube-scheduler
  - en: >-
      The certificate in scheduler.conf is not signed by {certificate.expected-signer}: the API server rejects
      kube-scheduler
    ru: >-
      Сертификат в scheduler.conf не подписан {certificate.expected-signer}: API-сервер отклоняет запросы kube-scheduler
  - en: 'The certificate in scheduler.conf lacks the clientAuth extended key usage: the API server rejects kube-scheduler'
    ru: >-
      Сертификат в scheduler.conf не содержит clientAuth в Extended Key Usage: API-сервер отклоняет запросы
      kube-scheduler
  - en: >-
      The certificate in scheduler.conf has the unexpected subject {certificate.subject}: the API server rejects
      kube-scheduler
    ru: >-
      Сертификат в scheduler.conf содержит неожиданный subject {certificate.subject}: API-сервер отклоняет запросы
      kube-scheduler
  - en: >-
      The certificate in scheduler.conf expires on {certificate.not-after}; after that, the API server will reject
      kube-scheduler
    ru: >-
      Сертификат в scheduler.conf истекает {certificate.not-after}; после этого API-сервер будет отклонять запросы
      kube-scheduler
  - en: The scheduler.conf certificate is valid until {certificate.not-after}
    ru: Сертификат scheduler.conf действителен до {certificate.not-after}
  - en: The scheduler.conf certificate is not on this node or could not be read
    ru: Сертификат scheduler.conf отсутствует на узле или не прочитан
  - en: Service account key pair
    ru: Пара ключей сервисных аккаунтов
  - en: 'sa.pub does not match sa.key: all service account tokens are rejected'
    ru: 'sa.pub не соответствует sa.key: все токены сервисных аккаунтов отклоняются'
  - en: sa.pub matches sa.key
    ru: sa.pub соответствует sa.key
  - en: kubernetes Service IP in API server SANs
    ru: IP-адрес Service kubernetes в SAN API-сервера
  - en: >-
      apiserver.crt has no SAN for the first IP address of the Service CIDR: pods that connect to that address reject
      the certificate
    ru: >-
      В SAN apiserver.crt нет первого IP-адреса Service CIDR: при подключении по этому адресу поды отклоняют сертификат
  - en: The SANs include the first IP address of the Service CIDR
    ru: SAN содержат первый IP-адрес Service CIDR
  - en: No data on the Service CIDR or the API server certificate
    ru: Нет данных о Service CIDR или сертификате API-сервера
  - en: In-cluster DNS names in API server SANs
    ru: Внутрикластерные DNS-имена в SAN API-сервера
  - en: >-
      apiserver.crt is missing SANs for kubernetes.default.svc or its short forms: in-cluster clients reject the
      certificate
    ru: 'В SAN apiserver.crt нет kubernetes.default.svc или его коротких форм: клиенты в подах отклоняют сертификат'
  - en: The SANs include kubernetes, kubernetes.default, and kubernetes.default.svc
    ru: SAN содержат kubernetes, kubernetes.default и kubernetes.default.svc
  - en: apiserver.crt was not read
    ru: apiserver.crt не прочитан
  - en: Certificate issuers
    ru: Издатели сертификатов
  - en: '{subject} is not signed by {certificate.expected-signer}'
    ru: '{subject} не подписан {certificate.expected-signer}'
  - en: All certificates are signed by the CA on disk
    ru: Все сертификаты подписаны тем CA, который хранится на диске
  - en: Emergency access certificate (super-admin.conf)
    ru: Сертификат аварийного доступа (super-admin.conf)
  - en: >-
      The certificate in super-admin.conf expired on {certificate.not-after}: emergency access that bypasses RBAC is
      unavailable
    ru: 'Сертификат в super-admin.conf истёк {certificate.not-after}: аварийный доступ в обход RBAC невозможен'
  - en: >-
      The certificate in super-admin.conf is not valid before {certificate.not-before}: emergency access that bypasses
      RBAC is unavailable
    ru: >-
      Сертификат в super-admin.conf начнёт действовать только {certificate.not-before}: аварийный доступ в обход RBAC
      невозможен
  - en: >-
      The certificate in super-admin.conf is not signed by {certificate.expected-signer}: emergency access that bypasses
      RBAC is unavailable
    ru: >-
      Сертификат в super-admin.conf не подписан {certificate.expected-signer}: аварийный доступ в обход RBAC невозможен
  - en: >-
      The certificate in super-admin.conf lacks the clientAuth extended key usage: emergency access that bypasses RBAC
      is unavailable
    ru: >-
      Сертификат в super-admin.conf не содержит clientAuth в Extended Key Usage: аварийный доступ в обход RBAC
      невозможен
  - en: >-
      The certificate in super-admin.conf has the unexpected subject {certificate.subject}: emergency access that
      bypasses RBAC is unavailable
    ru: >-
      Сертификат в super-admin.conf содержит неожиданный subject {certificate.subject}: аварийный доступ в обход RBAC
      невозможен
  - en: >-
      The certificate in super-admin.conf expires on {certificate.not-after}; after that, emergency access that bypasses
      RBAC will be unavailable
    ru: >-
      Сертификат в super-admin.conf истекает {certificate.not-after}; после этого аварийный доступ в обход RBAC будет
      невозможен
  - en: The super-admin.conf certificate is valid until {certificate.not-after}
    ru: Сертификат super-admin.conf действителен до {certificate.not-after}
  - en: The super-admin.conf certificate is not on this node or could not be read
    ru: Сертификат super-admin.conf отсутствует на узле или не прочитан
  - en: Certificates on disk and whether their keys match
    ru: Сертификаты на диске и их соответствие ключам
  - en: Certificates and server addresses in kubeconfigs
    ru: Сертификаты и адреса серверов в kubeconfig
  - en: Certificates served on TLS ports
    ru: Сертификаты на TLS-портах
  - en: Re-sign the expired etcd certificates with the etcd CA
    ru: Переподписать истёкшие сертификаты etcd с помощью CA etcd
  - en: Restart etcd.
    ru: Перезапустите etcd.
  - en: Stop the API server container so the kubelet restarts it.
    ru: Остановите контейнер API-сервера, чтобы kubelet перезапустил его.
  - en: Restart the controller manager.
    ru: Перезапустите controller manager.
  - en: Restart the scheduler.
    ru: Перезапустите планировщик.
  - en: the API server serves cluster data
    ru: API-сервер отдаёт данные кластера
  - en: all control plane containers on this node are running, and its API server serves cluster data
    ru: 'на этом узле работают все контейнеры control plane, а API-сервер отдаёт данные кластера'
  - en: kubectl reports an expired server certificate
    ru: kubectl сообщает об истёкшем сертификате сервера
  - en: kubectl does not trust the server certificate
    ru: kubectl не доверяет сертификату сервера
  - en: Service account token was rejected
    ru: Токен сервисного аккаунта отклонён
  - en: kube-apiserver rejects an expired client certificate
    ru: kube-apiserver отклоняет истёкший клиентский сертификат
  - en: etcd rejected a client certificate that has expired or is not yet valid
    ru: 'etcd отклонил клиентский сертификат: он истёк или ещё не действует'
  - en: etcd rejects an expired client certificate
    ru: etcd отклоняет истёкший клиентский сертификат
  - en: etcd rejects the kube-apiserver client certificate
    ru: etcd отклоняет клиентский сертификат kube-apiserver
  - en: etcd serves an expired certificate
    ru: etcd отдаёт истёкший сертификат
  - en: Untrusted certificate in connections between etcd and its clients
    ru: Недоверенный сертификат при подключении клиентов к etcd
  - en: The address the client connects to is missing from the etcd certificate SANs
    ru: В SAN сертификата etcd нет адреса, к которому подключается клиент
  - en: A certificate has expired
    ru: Сертификат истёк
  - en: Private key does not match the certificate
    ru: Закрытый ключ не соответствует сертификату
  - en: Certificate was issued for the VM's NAT address
    ru: Сертификат выпущен на NAT-адрес виртуальной машины
  - en: Service account token signature does not match the key
    ru: Подпись токена сервисного аккаунта не соответствует ключу
  - en: Certificate is signed by an untrusted CA
    ru: Сертификат подписан недоверенным CA
  - en: Untrusted certificate in connections between control plane components
    ru: Недоверенный сертификат в соединениях между компонентами control plane
  - en: kubelet does not trust the API server certificate
    ru: kubelet не доверяет сертификату API-сервера
  - en: The address the client connects to is missing from the certificate SANs
    ru: В SAN сертификата нет адреса, к которому подключается клиент
  - en: 'kubeadm: API server certificate has expired'
    ru: 'kubeadm: сертификат API-сервера истёк'
  - en: 'kubeadm: API server certificate on disk is valid'
    ru: 'kubeadm: сертификат API-сервера на диске действителен'
  - en: 'kubeadm: a client certificate has expired'
    ru: 'kubeadm: клиентский сертификат истёк'
  - en: kubeadm renewed the certificates
    ru: kubeadm обновил сертификаты
  - en: Certificates
    ru: Сертификаты
  - en: certificate validity is checked against the system time
    ru: срок действия сертификата проверяется по системному времени
  - en: 'metrics-server is not ready, so kubectl top and autoscaling fail.'
    ru: 'metrics-server не готов, поэтому не работают kubectl top и автомасштабирование.'
  - en: The x509 error occurs when connecting to a kubelet (port 10250).
    ru: Ошибка x509 возникает при подключении к kubelet (порт 10250).
  - en: 'kubelet serving certificate has no IP SANs'
    ru: 'В серверном сертификате kubelet нет IP-адресов в SAN'
  - en: 'By default, the kubelet uses a self-signed serving certificate that lists only its hostname. TLS verification fails for clients that connect by IP address, such as metrics-server.'
    ru: 'По умолчанию kubelet использует самоподписанный серверный сертификат, в котором указано только имя хоста. У клиентов, которые подключаются по IP-адресу (например, metrics-server), не проходит проверка TLS.'
  - en: 'Set serverTLSBootstrap: true in {path.kubelet-config} and in the kubelet-config ConfigMap, then restart the kubelet.'
    ru: 'Задайте serverTLSBootstrap: true в {path.kubelet-config} и в ConfigMap kubelet-config, затем перезапустите kubelet.'
  - en: 'Review and approve the node''s CSR. You must also approve a new CSR at each certificate renewal.'
    ru: Проверьте и одобрите CSR узла. Это придётся делать при каждом обновлении сертификата.
  - en: 'A client rejects the kubelet serving certificate: no IP SANs'
    ru: 'Клиент отклонил серверный сертификат kubelet: в SAN нет IP-адресов'
  - en: PKI mounts of the control plane containers
    ru: Каталоги PKI, смонтированные в контейнеры control plane
  - en: The certificate of an image registry is outside its validity period
    ru: Срок действия сертификата реестра образов истёк или ещё не начался
  - en: 'Administrator: kubeadm certs renew, or an upgrade'
    ru: 'Администратор: kubeadm certs renew или обновление'
  - en: 'kubelet, if rotateCertificates is on'
    ru: 'kubelet, если включен rotateCertificates'
  - en: 'Administrator, or kubelet with serverTLSBootstrap'
    ru: 'Администратор или kubelet с serverTLSBootstrap'
  - en: 'Administrator: kubeadm never renews a CA'
    ru: 'Администратор: kubeadm не обновляет CA'
  - en: 'Instead of these steps, you can use the guided recovery certificates.'
    ru: 'Вместо этих шагов можно запустить пошаговое восстановление certificates.'
  - en: 'The control plane certificates on {node} expired on {certificate.not-after}'
    ru: 'Сертификаты control plane на {node} истекли {certificate.not-after}'
  - en: 'A control plane certificate on disk has expired'
    ru: 'Истёк сертификат control plane на диске'
  - en: 'Kubeconfig of the login account'
    ru: 'Kubeconfig учётной записи для входа'
  - en: 'kubectl has no kubeconfig: {certificates.operator-file} was removed after kubectl last worked'
    ru: 'У kubectl нет kubeconfig: {certificates.operator-file} удалён после последнего успешного запуска kubectl'
  - en: 'kubectl has no kubeconfig: only root can read {certificates.operator-file}'
    ru: 'У kubectl нет kubeconfig: {certificates.operator-file} может читать только root'
  - en: 'kubectl does not trust the API server: the kubeconfig of the login account has another CA'
    ru: 'kubectl не доверяет API-серверу: в kubeconfig учётной записи для входа другой CA'
  - en: 'kubectl rejects the API server: its certificate is not valid for {certificates.operator-host}'
    ru: 'kubectl отклоняет API-сервер: его сертификат недействителен для {certificates.operator-host}'
  - en: 'This cluster is new, and admin.conf has not been copied for kubectl yet'
    ru: 'Кластер новый, и admin.conf ещё не скопирован для kubectl'
  - en: 'kubectl is not set up on this node: {certificates.operator-file} does not exist'
    ru: 'kubectl на этом узле не настроен: файла {certificates.operator-file} нет'
  - en: 'The login account has a kubeconfig'
    ru: 'У учётной записи для входа есть kubeconfig'
  - en: 'This node has no admin.conf to copy'
    ru: 'На этом узле нет admin.conf для копирования'
  - en: 'As the account itself, write ~/.kube/config from admin.conf. An existing file is kept next to it.'
    ru: 'От имени самой учётной записи записать ~/.kube/config из admin.conf. Прежний файл сохраняется рядом.'
  - en: 'kubectl works for {list.certificates.operator}'
    ru: 'kubectl работает у {list.certificates.operator}'
  - en: 'Update the kubeconfig of {list.certificates.operator} from admin.conf'
    ru: 'Обновить kubeconfig у {list.certificates.operator} из admin.conf'
  - en: 'Copy admin.conf to ~/.kube/config for {list.certificates.operator}'
    ru: 'Скопировать admin.conf в ~/.kube/config для {list.certificates.operator}'
  - en: '{certificates.operator-file} is missing on {node}, so kubectl falls back to localhost:8080'
    ru: 'На {node} нет {certificates.operator-file}, поэтому kubectl обращается к localhost:8080'
  - en: 'Only root can read {certificates.operator-file} on {node}, so kubectl fails for {certificates.operator}'
    ru: '{certificates.operator-file} на {node} может читать только root, поэтому kubectl не работает у {certificates.operator}'
  - en: 'The kubeconfig of the login account was removed after kubectl last worked, only root can read it, or it was never copied in a new cluster. Or kubectl reports a refused connection to localhost:8080.'
    ru: 'Kubeconfig учётной записи для входа удалён после последнего успешного запуска kubectl, доступен только root или не был скопирован в новом кластере. Либо kubectl сообщает об отказе в соединении с localhost:8080.'
  - en: '{certificates.operator-file} on {node} has the CA of an earlier cluster; admin.conf is up to date'
    ru: 'В {certificates.operator-file} на {node} CA прежнего кластера; admin.conf актуален'
  - en: '{certificates.operator-file} on {node} has an outdated client certificate; admin.conf is up to date'
    ru: 'В {certificates.operator-file} на {node} устаревший клиентский сертификат; admin.conf актуален'
  - en: 'A copy of admin.conf has another client certificate'
    ru: 'В копии admin.conf другой клиентский сертификат'
  - en: 'The API server certificate on {node} has no SAN for {certificates.operator-host}, which kubectl connects to'
    ru: 'В сертификате API-сервера на {node} нет SAN для {certificates.operator-host}, к которому подключается kubectl'
  - en: 'Add {object.expected} to the API server certificate'
    ru: 'Добавить {object.expected} в сертификат API-сервера'
  - en: 'the API server is ready, and its certificate is valid for {object.expected}'
    ru: 'API-сервер готов, и его сертификат действителен для {object.expected}'
  - en: 'Save the ClusterConfiguration as kubeadm.yaml.'
    ru: 'Сохраните ClusterConfiguration в файл kubeadm.yaml.'
  - en: 'Add the missing API server address to certSANs in the ClusterConfiguration. Point kubectl at an address that the certificate has.'
    ru: 'Добавьте недостающий адрес API-сервера в список certSANs в ClusterConfiguration. Направьте kubectl на адрес, который есть в сертификате.'
  - en: 'Issue the certificate in a new directory, and install it only if that succeeds.'
    ru: 'Выпустите сертификат в новом каталоге и установите его, только если это удалось.'
  - en: 'Overwrites apiserver.crt and apiserver.key. To roll back: copy both from the backup'
    ru: 'Перезаписывает apiserver.crt и apiserver.key. Для отката скопируйте оба файла из резервной копии'
  - en: 'The kubelet has no serving certificate, because its CSR is not approved'
    ru: 'У kubelet нет серверного сертификата, потому что его CSR не одобрен'
  - en: 'The kubelet on {node} has no serving certificate: its CSR is not approved'
    ru: 'У kubelet на {node} нет серверного сертификата: его CSR не одобрен'
  - en: 'With serverTLSBootstrap, the kubelet requests its serving certificate from the cluster. Nothing approves such a request by default.'
    ru: 'При serverTLSBootstrap kubelet запрашивает серверный сертификат у кластера. По умолчанию такие запросы никто не одобряет.'
  - en: 'kubectl logs, kubectl exec and metrics fail for the pods on this node.'
    ru: 'Для подов на этом узле не работают kubectl logs, kubectl exec и метрики.'
  - en: 'serverTLSBootstrap is enabled, the API server''s TLS handshake with the kubelet fails, and a CSR is pending.'
    ru: 'serverTLSBootstrap включён, TLS-соединение API-сервера с kubelet не устанавливается, а CSR ожидает одобрения.'
  - en: 'Approve the serving certificate of {kubelet.client-name}'
    ru: 'Одобрить серверный сертификат узла {kubelet.client-name}'
  - en: 'Nothing is interrupted. Each renewal needs another approval, unless the cluster runs a CSR approver.'
    ru: 'Ничего не прерывается. Каждое продление снова потребует одобрения, если в кластере нет контроллера, одобряющего CSR.'
  - en: 'An issued certificate cannot be revoked.'
    ru: 'Выпущенный сертификат нельзя отозвать.'
  - en: 'the API server reaches the kubelet'
    ru: 'API-сервер обращается к kubelet'
  - en: 'Verify that {path.ca-cert} signed the API server certificate, then set that CA in {with.file}.'
    ru: 'Убедитесь, что сертификат API-сервера подписан {path.ca-cert}, и запишите этот CA в {with.file}.'
  - en: 'On a control plane node, check that the newest CSR of {kubelet.client-name} has only that node''s name and addresses.'
    ru: 'На узле control plane убедитесь, что в последнем CSR узла {kubelet.client-name} указаны только его имя и адреса.'
  - en: 'Approve that CSR.'
    ru: 'Одобрите этот CSR.'
  - en: Renew apiserver.crt.
    ru: Обновите apiserver.crt.
  - en: 'on each control plane node, whether the certificate has expired, and whether the clock is right'
    ru: 'на каждом узле control plane: истёк ли сертификат и верны ли часы'
  - en: 'whether kubectl has any kubeconfig. If you use sudo kubectl, do so here too'
    ru: 'есть ли у kubectl хоть один kubeconfig. Если вы используете sudo kubectl, добавьте sudo и здесь'
  - en: 'Add {object.expected} to certSANs in the kubeadm-config ConfigMap.'
    ru: 'Добавить {object.expected} в certSANs в ConfigMap kubeadm-config.'
  - en: 'Approve the newest pending CSR of {kubelet.client-name}, which has only the node''s own name and addresses.'
    ru: 'Одобрить последний ожидающий CSR узла {kubelet.client-name}, в котором только имя и адреса самого узла.'
  - en: 'Generate the certificate with kubeadm in a separate directory. Include all existing SANs, the node''s names, and {with.names}. Then install the certificate.'
    ru: 'Выпустить сертификат через kubeadm в отдельном каталоге, включив все прежние SAN, имена узла и {with.names}. Затем установить сертификат.'
  - en: 'If {with.file} has expired, re-sign it with a 10-year validity, keeping its key, SANs and usages.'
    ru: 'Если срок действия {with.file} истёк, переподписать его на 10 лет, сохранив ключ, SAN и назначение.'
  - en: 'Renew the client certificate in {with.name}.'
    ru: 'Обновить клиентский сертификат в {with.name}.'
  - en: 'Renew {with.pair}.crt, keeping its SANs.'
    ru: 'Обновить {with.pair}.crt, сохранив его SAN.'
  - en: 'The API server loads the new certificate without a restart. Control plane nodes that join later get the name too.'
    ru: 'API-сервер загрузит новый сертификат без перезапуска. Узлы control plane, добавленные позже, тоже получат это имя.'
  - en: 'The API server loads the new certificate without a restart. The addresses are those that this node uses, so they are not added to the kubeadm-config ConfigMap.'
    ru: 'API-сервер загрузит новый сертификат без перезапуска. Это адреса, которые использует этот узел, поэтому в ConfigMap kubeadm-config они не добавляются.'
