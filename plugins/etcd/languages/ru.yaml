language: ru
texts:
  - en: 'Return to etcd 3.5, back it up, and migrate the v2 data before you upgrade.'
    ru: 'Вернитесь на etcd 3.5, сделайте резервную копию и перенесите данные v2 до обновления.'
  - en: 'etcd 3.6 does not start with data in the v2 store'
    ru: 'etcd 3.6 не запускается с данными в хранилище v2'
  - en: 'Run the newer etcd version again. A downgrade must first be enabled on a running cluster.'
    ru: 'Снова запустите более новую версию etcd. Понижение версии нужно сначала включить в работающем кластере.'
  - en: 'The etcd version is older than the version of its data'
    ru: 'Версия etcd старее версии его данных'
  - en: Running
    ru: Работает
  - en: 'Running · {container.attempt} restarts'
    ru: 'Работает · рестартов: {container.attempt}'
  - en: Health check fails
    ru: Health check не проходит
  - en: No leader
    ru: Нет лидера
  - en: Not running
    ru: Не запущен
  - en: Exited
    ru: Завершился
  - en: 'CrashLoopBackOff · {container.attempt} restarts'
    ru: 'CrashLoopBackOff · рестартов: {container.attempt}'
  - en: Restarting
    ru: Перезапускается
  - en: 'etcd crashes on WAL write: no space left on device'
    ru: 'etcd падает при записи WAL: no space left on device'
  - en: 'etcd on {node} cannot write its write-ahead log: no space left on its file system'
    ru: 'etcd на {node} не может записать WAL: в файловой системе нет места'
  - en: >-
      Other files have filled the disk that etcd uses. No alarm is raised: etcd logs "no space left on device" and
      exits, followed by kube-apiserver. This is not a quota issue, and compaction does not help.
    ru: >-
      Диск etcd заполнен посторонними файлами. Alarm не срабатывает: etcd падает с ошибкой "no space left on device", затем падает kube-apiserver.
      Причина не в квоте, поэтому compaction не поможет.
  - en: etcd exits, followed by kube-apiserver. The API on this node is unavailable.
    ru: 'Падает etcd, а затем и kube-apiserver. API на этом узле недоступен.'
  - en: >-
      etcd logged "no space left on device" in the last 30 minutes, its disk is at least 90% full, and there is no
      NOSPACE alarm.
    ru: >-
      В логе etcd за последние 30 минут есть "no space left on device", диск заполнен минимум на 90%, alarm NOSPACE нет.
  - en: Find what is using the disk space.
    ru: Найдите, что занимает место на диске.
  - en: Images are pulled again when needed; deleted journals cannot be recovered
    ru: Образы скачаются заново при необходимости; удалённые журналы не восстановить
  - en: Restart the kubelet to start etcd immediately.
    ru: Перезапустите kubelet, чтобы сразу запустить etcd.
  - en: Running pods are not affected
    ru: Работающие поды не затрагиваются
  - en: For the next steps, define a shell function that runs etcdctl in the etcd container.
    ru: 'Для следующих шагов создайте shell-функцию, которая запускает etcdctl в контейнере etcd.'
  - en: Verify that all etcd members are healthy and there are no alarms.
    ru: Убедитесь, что все участники etcd исправны и активных alarm нет.
  - en: etcd-arg prevents k3s or RKE2 from restarting
    ru: etcd-arg мешает перезапуску k3s или RKE2
  - en: 'etcd-arg on {node} overrides settings needed by the temporary etcd that k3s runs at startup'
    ru: 'etcd-arg на {node} переопределяет настройки временного etcd, который k3s запускает при старте'
  - en: >-
      On every start, k3s and RKE2 run a temporary etcd without TLS to read the cluster certificates. Any https URLs in
      etcd-arg apply to it too, so it exits with "KeyFile and CertFile are not presented". No certificates are missing.
    ru: >-
      При каждом старте k3s и RKE2 запускают временный etcd без TLS, чтобы прочитать сертификаты кластера. Адреса https
      из etcd-arg применяются и к нему, и он падает с ошибкой "KeyFile and CertFile are not presented". Все сертификаты
      при этом на месте.
  - en: The k3s or RKE2 server does not come back after a restart, and its API is unavailable.
    ru: Сервер k3s или RKE2 не поднимается после перезапуска, его API недоступен.
  - en: >-
      The service logged "KeyFile and CertFile are not presented" or "Failed to reconcile with temporary etcd" in the
      last 30 minutes.
    ru: >-
      В логе службы за последние 30 минут есть "KeyFile and CertFile are not presented" или "Failed to reconcile with
      temporary etcd".
  - en: Find the etcd-arg entries in the k3s or RKE2 configuration.
    ru: Найдите параметры etcd-arg в конфигурации k3s или RKE2.
  - en: Remove the etcd-arg entries that set URLs or certificates, then start the server.
    ru: Удалите записи etcd-arg с адресами или сертификатами и запустите сервер.
  - en: Running pods are not affected.
    ru: Работающие поды не затрагиваются.
  - en: etcd is configured for TLS without certificates
    ru: 'В etcd включён TLS, но не заданы сертификаты'
  - en: Custom etcd listen addresses are set
    ru: Для etcd вручную заданы listen-адреса
  - en: etcd cluster ID mismatch
    ru: Несовпадение cluster ID в etcd
  - en: 'etcd on {node} and its peers have different cluster IDs: its data directory is left over from another cluster'
    ru: 'У etcd на {node} и остальных участников разные cluster ID: каталог данных остался от другого кластера'
  - en: A joining member must start with no data. With stale data it keeps the old cluster ID, and its peers reject it.
    ru: >-
      Новый участник должен запускаться без данных. Со старыми данными он сохраняет прежний cluster ID, и остальные его
      отклоняют.
  - en: Peers reject the member, so it cannot join the etcd cluster or contribute to quorum.
    ru: 'Остальные участники отклоняют этот etcd: он не входит в кластер и не участвует в кворуме.'
  - en: >-
      etcd logged "cluster ID mismatch" in the last 10 minutes. A log message saying the member was removed may also point to this cause.
    ru: >-
      В логе etcd за последние 10 минут есть "cluster ID mismatch". Косвенный признак — сообщение об удалении участника.
  - en: >-
      List the etcd members from the healthy nodes. Confirm that the failing member is the new one and does not hold the cluster's data.
    ru: >-
      Выведите список участников etcd на исправных узлах. Убедитесь, что сбойный участник — новый и данных кластера на нём нет.
  - en: Stop etcd on this node and move (do not delete) its data directory.
    ru: Остановите etcd на этом узле и переместите (не удаляйте) его каталог данных.
  - en: 'To roll back: move the data directory and manifest back'
    ru: 'Откат: верните каталог данных и манифест'
  - en: Rejoin the node as a new etcd member.
    ru: Добавьте узел в etcd как нового участника.
  - en: The other members must have quorum
    ru: У остальных участников должен быть кворум
  - en: Verify that all etcd members are up.
    ru: Убедитесь, что все участники etcd работают.
  - en: This member was removed from the etcd cluster
    ru: Этот участник удалён из кластера etcd
  - en: Permission denied on the etcd data directory
    ru: Нет прав доступа к каталогу данных etcd
  - en: etcd on {node} is denied access to {seen.path}
    ru: У etcd на {node} нет доступа к {seen.path}
  - en: The directory has the wrong owner or mode, for example after a restore as root.
    ru: У каталога неверный владелец или права, например после восстановления данных от имени root.
  - en: etcd cannot start, and the API server that depends on it is unavailable.
    ru: etcd не запускается, зависящий от него API-сервер недоступен.
  - en: >-
      etcd is not healthy and logged a data directory access error in the last 30 minutes. SELinux is disabled or
      permissive.
    ru: >-
      etcd неисправен, в его логе за последние 30 минут есть ошибка доступа к каталогу данных. SELinux выключен или в
      режиме permissive.
  - en: >-
      Check the owner and mode of the data directory, and which user etcd runs as (runAsUser in the manifest, otherwise
      root).
    ru: >-
      Проверьте владельца и права каталога данных. Выясните, от какого пользователя работает etcd (runAsUser в
      манифесте, иначе root).
  - en: Change the data directory owner to the user that etcd runs as and set mode 700.
    ru: Назначьте владельцем каталога данных пользователя, от которого работает etcd, и задайте права 700.
  - en: 'Change the owner of the etcd data directory only; if runAsUser is set, use that user''s UID:GID instead of 0:0'
    ru: 'Меняйте только каталог данных etcd; если задан runAsUser, укажите UID:GID этого пользователя вместо 0:0'
  - en: etcd cannot access its data directory
    ru: etcd не может получить доступ к каталогу данных
  - en: Make root the data directory owner again (etcd runs as root)
    ru: Снова сделать root владельцем каталога данных (etcd работает от root)
  - en: etcd starts, followed by the API server.
    ru: Запустится etcd, затем API-сервер.
  - en: etcd data is corrupted
    ru: Данные etcd повреждены
  - en: >-
      A power loss, a full or failing disk, or copying a live database can corrupt etcd data files. kube-apiserver cannot start without etcd.
    ru: >-
      Файлы etcd могут повредиться при сбое питания, переполнении или отказе диска либо при копировании работающей базы. Без etcd kube-apiserver не
      запускается.
  - en: etcd crashes on every start (CrashLoopBackOff), and the kube-apiserver that depends on it cannot start.
    ru: etcd падает при каждом запуске (CrashLoopBackOff), зависящий от него kube-apiserver не запускается.
  - en: etcd is not healthy and logged a database or WAL corruption error in the last hour.
    ru: etcd неисправен, в его логе за последний час есть ошибка о повреждении базы или WAL.
  - en: 'Stop etcd: move etcd.yaml out of the manifests directory and wait for the process to exit.'
    ru: 'Остановите etcd: переместите etcd.yaml из каталога манифестов и дождитесь завершения процесса.'
  - en: kube-apiserver goes down if still running; to roll back, move the manifest back
    ru: kube-apiserver остановится, если ещё работает; для отката верните манифест
  - en: Back up the entire data directory first.
    ru: Сначала создайте резервную копию всего каталога данных.
  - en: Requires free space equal to the data size
    ru: Нужно свободное место, равное объёму данных
  - en: >-
      If other members are healthy, connect to one and remove the failed member (crictl exec into etcd, etcdctl member list, member remove MEMBER_ID).
      Then move the failed member's data aside and rejoin the node.
    ru: >-
      Если другие участники исправны, подключитесь к одному из них и удалите сбойного участника (crictl exec в etcd,
      etcdctl member list, member remove MEMBER_ID). Затем перенесите локальные данные в другой каталог и присоедините
      узел заново.
  - en: Requires a healthy quorum; use the backup to roll back
    ru: Нужен кворум исправных участников; откат — из резервной копии
  - en: All changes since the snapshot are lost. If an image of etcd 3.6 has no etcdutl, run the one from the etcd release on the node
    ru: Все изменения после создания снапшота будут потеряны. Если в образе etcd 3.6 нет etcdutl, запустите на узле etcdutl из выпуска etcd
  - en: Move etcd.yaml back to the manifests directory.
    ru: Верните etcd.yaml в каталог манифестов.
  - en: etcd and kube-apiserver start
    ru: Запустятся etcd и kube-apiserver
  - en: Verify that etcd and the API respond.
    ru: Убедитесь, что etcd и API отвечают.
  - en: etcd disk is full
    ru: Диск etcd заполнен
  - en: The etcd data file system on {node} is full
    ru: Файловая система с данными etcd на {node} заполнена
  - en: etcd writes each change to its WAL before responding. With no free space it stops, and so does kube-apiserver.
    ru: >-
      Прежде чем ответить клиенту, etcd записывает каждое изменение в WAL. Когда место заканчивается, etcd останавливается, а с ним и kube-apiserver.
  - en: etcd cannot persist changes and stops, taking kube-apiserver down.
    ru: etcd не может сохранять изменения и останавливается вместе с kube-apiserver.
  - en: Space or inode usage on the etcd data file system is at least 99%.
    ru: В файловой системе с данными etcd занято не менее 99% места или inode.
  - en: If etcd raised a NOSPACE alarm, disarm it.
    ru: Если в etcd сработал alarm NOSPACE, сбросьте его.
  - en: 'Write failed: no space left on device'
    ru: 'Ошибка записи: no space left on device'
  - en: Liveness probe kills etcd before leader election
    ru: Liveness-проба перезапускает etcd до выбора лидера
  - en: The kubelet on {node} restarts a healthy etcd member because its probe checks cluster-wide health
    ru: kubelet на {node} перезапускает исправного участника etcd, так как проба проверяет состояние всего кластера
  - en: >-
      Older manifests probe /health, which fails when there is no leader, an alarm is active, or the disk is slow. If all members restart at once, the
      kubelet keeps killing them before they elect a leader, which delays recovery.
    ru: >-
      В старых манифестах проба обращается к /health и не проходит, если нет лидера, активен alarm или медленно работает диск. После перезапуска всех
      участников kubelet завершает их раньше, чем они выберут лидера, и восстановление затягивается.
  - en: etcd members keep restarting before they elect a leader, and the API stays unavailable.
    ru: Участники etcd перезапускаются, не успев выбрать лидера; API остаётся недоступен.
  - en: >-
      etcd was restarted at least twice in 15 minutes because of failed probes. /health passes only with serializable=true, and there is no NOSPACE
      alarm.
    ru: >-
      За 15 минут etcd минимум дважды перезапускался из-за неудачных проб. Проверка /health проходит только с serializable=true; alarm NOSPACE нет.
  - en: Verify that the etcd member on this node is healthy.
    ru: 'Убедитесь, что участник etcd на этом узле исправен.'
  - en: Back up etcd.yaml outside the manifests directory.
    ru: Создайте резервную копию etcd.yaml вне каталога манифестов.
  - en: >-
      In etcd.yaml, set the liveness probe path to /health?serializable=true (etcd 3.5.3+) or /livez (3.6). Configure a startupProbe that gives etcd
      enough time to start.
    ru: >-
      В etcd.yaml задайте путь liveness-пробы: /health?serializable=true (etcd 3.5.3+) или /livez (3.6). Настройте startupProbe так, чтобы etcd
      успевал запуститься.
  - en: Saving the manifest restarts etcd
    ru: При сохранении манифеста etcd перезапустится
  - en: kubectl describe output for etcd
    ru: Вывод kubectl describe для etcd
  - en: etcd health endpoint reports no leader
    ru: Эндпоинт health в etcd сообщает об отсутствии лидера
  - en: etcd probe checks cluster-wide health
    ru: Проба etcd проверяет состояние всего кластера
  - en: etcd probe failed
    ru: Проба etcd не прошла
  - en: etcd member lost its data
    ru: Участник etcd потерял данные
  - en: 'etcd on {node} lost Raft entries it had acknowledged: its data was wiped or restored from an older copy'
    ru: 'etcd на {node} потерял подтверждённые записи Raft: каталог данных очищен или восстановлен из старой копии'
  - en: >-
      The cluster expects a member to keep every Raft entry it has acknowledged. A member that lost its data cannot resync under its old ID. It must
      be removed and added as a new member, which then syncs from its peers.
    ru: >-
      Кластер ожидает, что участник хранит все подтверждённые им записи Raft. Потеряв данные, участник не может синхронизироваться под прежним ID. Его
      нужно удалить и добавить заново, тогда он получит данные от остальных.
  - en: The member crashes on every start, leaving the etcd cluster one member short.
    ru: Участник падает при каждом запуске, в кластере etcd работает на одного участника меньше.
  - en: etcd is not healthy and logs that tocommit is out of range or that the member "has already been bootstrapped".
    ru: etcd неисправен, в его логе есть ошибка tocommit "is out of range" или "has already been bootstrapped".
  - en: 'List the etcd members on a healthy node: they must have quorum without the failed member.'
    ru: 'Выведите список участников etcd на исправном узле: кворум должен сохраняться и без сбойного участника.'
  - en: On the healthy node, remove the failed member by ID.
    ru: На исправном узле удалите сбойного участника по ID.
  - en: The other members must have quorum. Take a snapshot first (etcdctl snapshot save).
    ru: У остальных участников должен быть кворум. Сначала сделайте снапшот (etcdctl snapshot save).
  - en: 'On the failed node, move the etcd data aside, then rejoin the node as a new member.'
    ru: Перенесите данные etcd на сбойном узле в другой каталог и добавьте узел как нового участника.
  - en: If the data was restored from an old backup, keep that backup until the member is healthy.
    ru: Если данные взяты из старой резервной копии, храните её до восстановления участника.
  - en: etcd member was already bootstrapped but has no data
    ru: 'Участник etcd уже был инициализирован, но данных у него нет'
  - en: etcd Raft log is missing entries that this member acknowledged
    ru: В Raft-логе etcd нет записей, подтверждённых этим участником
  - en: etcd database quota exceeded (NOSPACE alarm)
    ru: Превышена квота базы etcd (alarm NOSPACE)
  - en: 'etcd on {node} raised NOSPACE: its database reached the quota and all writes are rejected'
    ru: 'В etcd на {node} сработал NOSPACE: база достигла квоты, любая запись отклоняется'
  - en: >-
      The quota limits etcd database growth. The etcd /health endpoint fails unless it is called with exclude=NOSPACE. Reads still work and nodes may
      show Ready, but nothing can be created or updated, including leases.
    ru: >-
      Квота ограничивает рост базы etcd. Запрос /health к etcd возвращает ошибку, если не указан exclude=NOSPACE. Чтение работает, узлы могут
      оставаться в Ready, но ничего нельзя создать или изменить, включая lease.
  - en: API writes fail with "database space exceeded", including lease renewals. Nodes may still show Ready.
    ru: >-
      Запись в API, включая продление lease, завершается ошибкой "database space exceeded". Узлы могут оставаться в
      Ready.
  - en: etcdctl alarm list shows NOSPACE.
    ru: etcdctl alarm list показывает NOSPACE.
  - en: Take a snapshot; the etcd container writes it to the data directory.
    ru: 'Сделайте снапшот: контейнер etcd запишет его в каталог данных.'
  - en: Compact the etcd history up to the latest revision.
    ru: Выполните compaction в etcd до последней ревизии.
  - en: Revision history is lost; Kubernetes does not need it
    ru: История ревизий будет потеряна; Kubernetes она не нужна
  - en: Defragment etcd on each control plane node, one at a time, leader last.
    ru: Дефрагментируйте etcd на всех узлах control plane по очереди, лидера — последним.
  - en: The member is unavailable during defragmentation
    ru: Во время дефрагментации участник недоступен
  - en: Disarm the NOSPACE alarm.
    ru: Сбросьте alarm NOSPACE.
  - en: Find what filled the database (events, a custom resource) and raise --quota-backend-bytes if it is too low.
    ru: Найдите, что заполнило базу (события, custom resource), и увеличьте --quota-backend-bytes, если квота мала.
  - en: etcd alarms
    ru: Активные alarm в etcd
  - en: 'NOSPACE alarm: database quota reached, all writes are rejected'
    ru: 'Alarm NOSPACE: квота базы исчерпана, любая запись отклоняется'
  - en: 'CORRUPT alarm: member data is inconsistent'
    ru: 'Alarm CORRUPT: данные участников не согласованы'
  - en: No etcd alarms detected
    ru: Активных alarm в etcd не обнаружено
  - en: Reclaim etcd space and disarm the alarm
    ru: Освободить место в etcd и сбросить alarm
  - en: etcd members are defragmented one at a time; each is unavailable for a few seconds to a few minutes.
    ru: Участники etcd дефрагментируются по очереди; каждый будет недоступен от нескольких секунд до нескольких минут.
  - en: Compact etcd, keeping only the latest revision.
    ru: Сожмите историю etcd (compaction), оставив только последнюю ревизию.
  - en: Old revisions can be restored only from the snapshot; Kubernetes does not need them.
    ru: Старые ревизии можно вернуть только из снапшота; Kubernetes они не нужны.
  - en: Defragment all voting members one at a time, leader last.
    ru: 'Выполните дефрагментацию на всех голосующих участниках etcd по очереди, на лидере — в конце.'
  - en: every voting member is below its quota and accepts writes
    ru: 'у всех голосующих участников etcd размер базы меньше квоты, и запись работает'
  - en: etcd quorum lost
    ru: Потерян кворум etcd
  - en: 'The etcd cluster that {node} belongs to has no quorum: too few members respond'
    ru: 'В кластере etcd, в который входит {node}, нет кворума: отвечает слишком мало участников'
  - en: Every write requires a majority of members. The remaining members have no leader and reject requests.
    ru: Каждую запись должно подтвердить большинство участников. У оставшихся нет лидера, и они отклоняют запросы.
  - en: API requests fail or time out. Existing pods keep running, but nothing can be scheduled or changed.
    ru: >-
      Запросы к API завершаются ошибкой или по таймауту. Запущенные поды работают, но планирование и изменения
      невозможны.
  - en: The etcd cluster has multiple members, and no more than half of them respond.
    ru: В кластере etcd несколько участников, и отвечает не более половины.
  - en: >-
      Recover the missing members first: check why etcd is down on each of their nodes. The cluster recovers once a
      majority is up.
    ru: >-
      Сначала восстановите недоступных участников: выясните, почему на их узлах не работает etcd. Кластер восстановится,
      когда запустится большинство.
  - en: None. No data is lost.
    ru: Нет. Данные не теряются.
  - en: kube-apiserver goes down
    ru: kube-apiserver станет недоступен
  - en: >-
      On k3s and RKE2, only if the other servers are permanently lost: back up the data and remove the "server:" key
      from the config. Then run k3s server or rke2 server with --cluster-reset and the flags from the systemd unit.
    ru: >-
      В k3s и RKE2, только если остальные серверы потеряны безвозвратно: создайте резервную копию данных и уберите ключ
      "server:" из конфигурации. Затем выполните k3s server или rke2 server с --cluster-reset и флагами из юнита
      systemd.
  - en: 'On each of the other servers, you must move the server/db directory aside and rejoin the cluster.'
    ru: На остальных серверах придётся перенести каталог server/db в другое место и заново присоединить их к кластеру.
  - en: 'etcd member fails its probe: no leader'
    ru: 'Участник etcd не проходит пробу: нет лидера'
  - en: 'etcd failed to announce this member to the cluster: no quorum'
    ru: 'etcd не смог передать кластеру сведения об этом участнике: нет кворума'
  - en: An etcd member does not respond to etcdctl
    ru: Участник etcd не отвечает на запрос etcdctl
  - en: ComponentStatus shows an etcd member as Unhealthy
    ru: В ComponentStatus участник etcd отмечен как Unhealthy
  - en: etcd service is stopped
    ru: Служба etcd остановлена
  - en: 'etcd.service on {node} was stopped: {etcd.unit-active}, {etcd.unit-enabled}'
    ru: 'Служба etcd.service на {node} остановлена: {etcd.unit-active}, {etcd.unit-enabled}'
  - en: >-
      On this node, etcd is a systemd service, not a static pod, so the kubelet does not start it. The service was stopped; after a crash, systemd
      would have restarted it. Without etcd, the API server cannot read or write.
    ru: >-
      На этом узле etcd — служба systemd, а не статический под, поэтому kubelet его не запускает. Службу остановили: после падения systemd
      перезапустил бы её. Без etcd API-сервер не может читать и записывать данные.
  - en: This etcd member is down. If it is the only member or quorum is lost, the API server cannot read or write.
    ru: >-
      Этот участник etcd не работает. Если он единственный или потерян кворум, API-сервер не может читать и записывать
      данные.
  - en: >-
      etcd.service is loaded and configured but inactive. There is no etcd static pod manifest, and the health endpoint
      does not respond.
    ru: >-
      etcd.service загружен и настроен, но неактивен. Манифеста статического пода etcd нет, эндпоинт health не отвечает.
  - en: 'Find out when and why etcd was stopped: a restore may be in progress.'
    ru: 'Выясните, когда и зачем остановили etcd: возможно, идёт восстановление.'
  - en: Start etcd and enable it at boot.
    ru: Запустите etcd и включите автозапуск.
  - en: A member that was intentionally removed from the cluster must stay stopped.
    ru: Участника, намеренно выведенного из кластера, запускать нельзя.
  - en: etcd service
    ru: Служба etcd
  - en: etcd.service is active
    ru: Служба etcd.service активна
  - en: etcd.service is {etcd.unit-active} ({etcd.unit-sub})
    ru: etcd.service в состоянии {etcd.unit-active} ({etcd.unit-sub})
  - en: etcd is not a standalone service on this node
    ru: На этом узле нет отдельной службы etcd
  - en: Running workloads and services are not interrupted.
    ru: Рабочие нагрузки и службы не останавливаются.
  - en: etcd service configuration is invalid
    ru: Неверная конфигурация службы etcd
  - en: etcd on {node} exits because of an invalid service setting
    ru: etcd на {node} завершается из-за неверного параметра службы
  - en: >-
      The service reads its settings from an environment file. etcd exits on the first invalid or conflicting value, and
      systemd keeps restarting it.
    ru: >-
      Служба читает параметры из файла переменных окружения. etcd завершается на первом неверном или конфликтующем
      значении, и systemd постоянно его перезапускает.
  - en: etcd.service exits on every start. If it is the only member or quorum is lost, the API is unavailable.
    ru: etcd.service завершается при каждом запуске. Если участник единственный или потерян кворум, API недоступен.
  - en: 'etcd.service is in the "activating" or "failed" state, and its log reports an invalid or conflicting setting.'
    ru: etcd.service в состоянии activating или failed, в логе указан неверный или конфликтующий параметр.
  - en: >-
      Fix the reported variable in the etcd environment file. With Kubespray, also update the inventory, or the next run
      reverts the fix.
    ru: >-
      Исправьте указанную в ошибке переменную в файле окружения etcd. Если используете Kubespray, обновите и inventory,
      иначе его следующий запуск отменит исправление.
  - en: Restart etcd.
    ru: Перезапустите etcd.
  - en: Invalid etcd setting
    ru: Неверный параметр etcd
  - en: Slow etcd disk (high fsync latency)
    ru: Медленный диск etcd (высокая задержка fsync)
  - en: The etcd disk on {node} is too slow for the write load
    ru: Диск etcd на {node} не справляется с записью
  - en: >-
      A leader with a slow disk misses heartbeats, causing leader elections, request timeouts, and control plane
      restarts.
    ru: >-
      Из-за медленного диска лидер не успевает отправлять heartbeat. Это приводит к смене лидера, таймаутам запросов и перезапускам control plane.
  - en: API requests are slow or time out, the etcd leader changes often, and control plane pods restart.
    ru: >-
      Запросы к API выполняются медленно или с таймаутами, лидер etcd часто меняется, поды control plane
      перезапускаются.
  - en: >-
      WAL fsync stalls under high I/O pressure, or takes over 120 ms with repeated slow disk warnings. CPU contention
      does not explain the latency.
    ru: >-
      Вызов fsync для WAL зависает при высокой нагрузке на диск. Другой признак: fsync длится более 120 мс, и в логе
      повторяются предупреждения о медленном диске. Нехваткой CPU задержка не объясняется.
  - en: Check for other I/O load on the disk.
    ru: Проверьте, что ещё нагружает диск.
  - en: 'Measure fdatasync latency with fio: the 99th percentile should be below 10 ms.'
    ru: 'Измерьте задержку fdatasync через fio: 99-й процентиль должен быть ниже 10 мс.'
  - en: Adds a few seconds of load to an already slow disk
    ru: Тест на несколько секунд нагрузит и без того медленный диск
  - en: 'Move etcd to a dedicated SSD: stop etcd, copy its data to the SSD, mount the SSD at the data directory path, and start etcd.'
    ru: >-
      Перенесите etcd на отдельный SSD: остановите etcd, скопируйте данные на SSD, смонтируйте его в каталог данных и запустите etcd.
  - en: 'The API is down during the move; to roll back, unmount the new disk: the old data is under the mount point'
    ru: >-
      На время переноса API недоступен; для отката размонтируйте новый диск: старые данные остаются под точкой
      монтирования
  - en: Add the new etcd disk to /etc/fstab.
    ru: Добавьте новый диск etcd в /etc/fstab.
  - en: I/O pressure
    ru: Ожидание I/O
  - en: Processes stall on I/O {host.pressure-io}% of the time
    ru: Процессы ждут I/O {host.pressure-io}% времени
  - en: I/O pressure is {host.pressure-io}%, CPU pressure is {host.pressure-cpu}%
    ru: 'Ожидание I/O: {host.pressure-io}%, ожидание CPU: {host.pressure-cpu}%'
  - en: etcd request took a second or more
    ru: Запрос к etcd занял секунду или больше
  - en: etcd fsync took longer than the election timeout
    ru: fsync в etcd длился дольше таймаута выборов лидера
  - en: k3s or RKE2 exited after losing its leader lease
    ru: k3s или RKE2 завершился из-за потери lease лидера
  - en: Stale etcd member
    ru: В списке участников etcd остался выбывший узел
  - en: The etcd member list on {node} includes a member that is unreachable or has not started
    ru: В списке участников etcd на {node} есть недоступный или не запущенный участник
  - en: >-
      A control plane node was removed without kubeadm reset, or the reset could not reach etcd. etcd keeps contacting
      the member, counts it toward quorum, and rejects new members; kubeadm join fails at check-etcd.
    ru: >-
      Узел control plane удалили без kubeadm reset, либо reset не смог подключиться к etcd. etcd продолжает обращаться к
      участнику, учитывает его в кворуме и не принимает новых; kubeadm join останавливается на check-etcd.
  - en: New control plane nodes cannot join. The stale member still counts toward quorum, which reduces fault tolerance.
    ru: >-
      Новые узлы control plane не присоединяются. Выбывший участник учитывается в кворуме, что снижает отказоустойчивость.
  - en: 'Find the stale member: compare member names and peer addresses with the node list.'
    ru: 'Найдите выбывшего участника etcd: сравните имена и peer-адреса участников со списком узлов.'
  - en: Remove the stale etcd member by ID.
    ru: Удалите выбывшего участника etcd по ID.
  - en: >-
      A wrong ID removes a healthy member: double-check the name and address. To roll back: etcdctl member add NAME
      --peer-urls=https://ADDRESS:2380
    ru: >-
      При неверном ID будет удалён исправный участник: перепроверьте имя и адрес. Откат: etcdctl member add NAME
      --peer-urls=https://ADDRESS:2380
  - en: Run kubeadm reset on the joining node and join again.
    ru: На добавляемом узле выполните kubeadm reset и повторите присоединение.
  - en: Deletes the node's local etcd data and certificates
    ru: Удаляет локальные данные etcd и сертификаты узла
  - en: On k3s and RKE2, delete the old server's Node object instead; this also removes its etcd member.
    ru: 'В k3s и RKE2 вместо этого удалите объект Node выбывшего сервера: участник etcd удалится вместе с ним.'
  - en: The removed server can rejoin only with an empty datastore.
    ru: Вернуть сервер в кластер можно будет только после очистки его хранилища данных.
  - en: etcd rejects new servers while a member is unreachable
    ru: etcd не принимает новые серверы, пока один из участников недоступен
  - en: etcd rejected a membership change
    ru: etcd отклонил изменение состава кластера
  - en: etcd version has a known data corruption bug
    ru: В этой версии etcd есть известная ошибка, повреждающая данные
  - en: etcd on {node} fails with a data error caused by a known bug in its version
    ru: 'etcd на {node} падает с ошибкой целостности данных из-за известного бага этой версии'
  - en: >-
      etcd 3.3.21 and 3.4.8 misread the WAL after old files are purged (crc mismatch, fixed in 3.3.22 and 3.4.9). In
      3.5.0 to 3.5.2, data can become inconsistent if etcd is killed under load (fixed in 3.5.3). The disk is not at
      fault.
    ru: >-
      etcd 3.3.21 и 3.4.8 неверно читают WAL после удаления старых файлов (crc mismatch, исправлено в 3.3.22 и 3.4.9). В
      версиях 3.5.0–3.5.2 аварийное завершение под нагрузкой может нарушить согласованность данных (исправлено в 3.5.3).
      Причина не в диске.
  - en: etcd crashes or stops serving data, and the API server that depends on it is unavailable.
    ru: etcd падает или перестаёт отдавать данные, зависящий от него API-сервер недоступен.
  - en: >-
      etcd is not healthy and shows symptoms of a known bug: a "crc mismatch" error (3.3.21 and 3.4.8), or inconsistent data or a CORRUPT alarm (3.5.0
      to 3.5.2).
    ru: >-
      etcd неисправен, и есть признаки известного бага: ошибка "crc mismatch" (3.3.21 и 3.4.8) либо несогласованные данные или alarm CORRUPT
      (3.5.0–3.5.2).
  - en: Back up the entire data directory.
    ru: Создайте резервную копию всего каталога данных.
  - en: In /root/etcd.yaml, set the image to the latest patch of the same minor version.
    ru: Укажите в /root/etcd.yaml образ с последним патчем той же минорной версии.
  - en: Do not skip a minor version
    ru: Не пропускайте минорные версии
  - en: Verify that etcd stays up. If the data error persists, restore a snapshot or resync from another member.
    ru: >-
      Убедитесь, что etcd не падает. Если ошибка данных осталась, восстановите снапшот или синхронизируйте данные с
      другого участника.
  - en: etcd version with a known data inconsistency bug
    ru: Версия etcd с известной ошибкой согласованности данных
  - en: Data is inconsistent between etcd members
    ru: Данные участников etcd не согласованы
  - en: k3s cannot connect to the external datastore
    ru: k3s не может подключиться к внешнему хранилищу
  - en: k3s on {node} cannot connect to its external database at {subject}
    ru: k3s на {node} не может подключиться к внешней базе данных {subject}
  - en: >-
      k3s stores cluster state in MySQL, PostgreSQL, or a separate etcd. If the database is unreachable, rejects the
      credentials, or cannot create the table, k3s keeps restarting and Kubernetes never starts.
    ru: >-
      k3s хранит состояние кластера в MySQL, PostgreSQL или отдельном etcd. Если база недоступна, отклоняет учётные
      данные или не может создать таблицу, k3s постоянно перезапускается и Kubernetes не стартует.
  - en: k3s keeps restarting and the API does not come up.
    ru: k3s постоянно перезапускается, API не поднимается.
  - en: >-
      k3s logged a datastore (kine) error in the last 30 minutes. Alternatively, the datastore endpoint refuses
      connections, times out, or does not resolve.
    ru: >-
      В логе k3s за последние 30 минут есть ошибка хранилища (kine). Другие признаки: хранилище отклоняет соединения, не
      отвечает или его имя не разрешается.
  - en: Find the database error in the k3s log.
    ru: Найдите ошибку базы данных в логе k3s.
  - en: Log in to the database from this node with the credentials that k3s uses.
    ru: 'Подключитесь к базе с этого узла с учётными данными, которые использует k3s.'
  - en: >-
      Start the database, open its port, or fix the address and password in the "datastore-endpoint" setting (in the
      config or the unit's environment).
    ru: >-
      Запустите базу, откройте её порт или исправьте адрес и пароль в параметре datastore-endpoint (в конфигурации или
      окружении юнита).
  - en: The service restarts; running pods are not affected.
    ru: Служба перезапустится; работающие поды не затрагиваются.
  - en: 'If the error is "Specified key was too long", configure MySQL to allow index keys over 767 bytes.'
    ru: 'При ошибке "Specified key was too long" разрешите в MySQL ключи индекса длиннее 767 байт.'
  - en: The setting applies to all databases on that MySQL server.
    ru: Настройка действует на все базы этого сервера MySQL.
  - en: k3s reports a datastore error
    ru: k3s сообщает об ошибке при работе с базой данных
  - en: k3s cannot open its local database file
    ru: k3s не может открыть локальный файл базы данных
  - en: etcd health
    ru: Состояние etcd
  - en: etcd member is healthy
    ru: Участник etcd исправен
  - en: etcd member is unhealthy
    ru: Участник etcd неисправен
  - en: 'No response on the etcd health port: {etcd.health-error}'
    ru: 'Порт проверки состояния etcd не отвечает: {etcd.health-error}'
  - en: etcd was not queried
    ru: etcd не опрашивался
  - en: Cluster ID
    ru: ID кластера
  - en: 'Cluster ID mismatch with a peer: one of the members was reinitialized'
    ru: 'ID кластера у участников не совпадает: один из них инициализирован заново'
  - en: No cluster ID mismatch logged
    ru: В логе нет сообщений о несовпадении ID кластера
  - en: Raft consensus
    ru: Консенсус Raft
  - en: etcd serves local reads but cannot reach consensus on writes
    ru: 'В etcd работает локальное чтение, но запись не проходит: нет консенсуса'
  - en: Linearizable (quorum) reads from etcd succeed
    ru: Чтение из etcd с подтверждением кворума (linearizable) работает
  - en: Data integrity
    ru: Целостность данных
  - en: 'etcd is healthy; any earlier errors in the log are resolved'
    ru: etcd исправен; прежние ошибки в логе неактуальны
  - en: etcd exits because it cannot read its data
    ru: etcd завершается, так как не может прочитать данные
  - en: No data integrity errors in the etcd log
    ru: В логе etcd нет ошибок целостности данных
  - en: Database fragmentation
    ru: Фрагментация базы
  - en: '{etcd.db-free-percent}% of the database file is unused: defragment one member at a time'
    ru: 'Не используется {etcd.db-free-percent}% файла базы: выполните дефрагментацию на каждом участнике по очереди'
  - en: '{etcd.db-free-percent}% of the database file is unused'
    ru: Не используется {etcd.db-free-percent}% файла базы
  - en: Database size is unknown
    ru: Размер базы неизвестен
  - en: etcd leader
    ru: Лидер etcd
  - en: 'etcd member has no leader: writes fail'
    ru: 'У участника etcd нет лидера: запись невозможна'
  - en: The etcd member has a leader
    ru: У участника etcd есть лидер
  - en: Could not query the etcd member
    ru: Не удалось опросить участника etcd
  - en: etcd log errors
    ru: Ошибки в логе etcd
  - en: etcd log shows a fatal error
    ru: В логе etcd есть критическая ошибка
  - en: No fatal errors in the etcd log
    ru: В логе etcd нет критических ошибок
  - en: etcd memory usage
    ru: Потребление памяти etcd
  - en: 'etcd uses {etcd.memory-mb} MB of memory: unusually high even for a very large database'
    ru: 'etcd потребляет {etcd.memory-mb} МБ памяти: это много даже для очень большой базы'
  - en: 'etcd uses {etcd.memory-mb} MB of memory'
    ru: 'etcd потребляет {etcd.memory-mb} МБ памяти'
  - en: etcd file descriptors
    ru: Файловые дескрипторы etcd
  - en: 'etcd file descriptor usage is high: {etcd.files-open-percent}%'
    ru: 'etcd близок к лимиту файловых дескрипторов: {etcd.files-open-percent}%'
  - en: etcd file descriptor usage is {etcd.files-open-percent}%
    ru: etcd использует {etcd.files-open-percent}% файловых дескрипторов
  - en: Peer latency
    ru: Задержка между участниками
  - en: 'p99 RTT to member {subject} is {etcd.peer-rtt-p99-ms} ms or more: above the heartbeat interval'
    ru: 'p99 RTT до участника {subject} не менее {etcd.peer-rtt-p99-ms} мс: больше интервала heartbeat'
  - en: Peer RTT is within the heartbeat interval
    ru: RTT между участниками в пределах интервала heartbeat
  - en: This etcd member has no peers or was not queried
    ru: Этот участник etcd единственный в кластере или не был опрошен
  - en: Pending Raft proposals
    ru: Очередь запросов Raft (proposals)
  - en: 'Pending Raft proposals: {etcd.proposals-pending}; etcd is committing them too slowly'
    ru: 'Запросов Raft в очереди: {etcd.proposals-pending}; etcd не успевает их обрабатывать'
  - en: 'Pending Raft proposals: {etcd.proposals-pending}'
    ru: 'Запросов Raft в очереди: {etcd.proposals-pending}'
  - en: Database quota
    ru: Квота базы
  - en: Database is at {etcd.quota-used-percent}% of its quota
    ru: База занимает {etcd.quota-used-percent}% квоты
  - en: No sign that the database is near its quota
    ru: Признаков исчерпания квоты базы нет
  - en: etcd member health and metrics
    ru: Состояние и метрики участника etcd
  - en: Latest etcd log
    ru: Последний лог etcd
  - en: Client certificate authentication
    ru: Аутентификация по сертификатам
  - en: '--client-cert-auth is off: anyone who can reach port 2379 has full read and write access'
    ru: '--client-cert-auth выключен: любой, кому доступен порт 2379, может читать и менять все данные'
  - en: '--peer-client-cert-auth is off: anyone can impersonate a member'
    ru: '--peer-client-cert-auth выключен: любой может выдать себя за участника'
  - en: Clients and peers must present a certificate
    ru: etcd требует сертификат от клиентов и других участников
  - en: No etcd manifest on this node
    ru: На узле нет манифеста etcd
  - en: Client listen address
    ru: Адрес для клиентских подключений
  - en: The API server connects to 127.0.0.1:2379, but etcd listens on {etcd.host-listens-client}
    ru: API-сервер подключается к 127.0.0.1:2379, а etcd слушает {etcd.host-listens-client}
  - en: etcd listens on {etcd.host-listens-client}
    ru: etcd слушает {etcd.host-listens-client}
  - en: etcd or API server manifest not found on this node
    ru: На узле нет манифеста etcd или API-сервера
  - en: Data directory
    ru: Каталог данных
  - en: etcd is running, but its data is not at the path in the manifest
    ru: etcd работает, но по пути из манифеста данных нет
  - en: '{subject} is accessible to other users ({etcd.data-mode}) and contains all Secrets'
    ru: Каталог {subject} доступен другим пользователям ({etcd.data-mode}) и содержит все Secret
  - en: Data directory exists with owner-only access
    ru: Каталог данных существует и доступен только владельцу
  - en: No etcd data on this node
    ru: На узле нет данных etcd
  - en: Flag compatibility
    ru: Совместимость флагов
  - en: '{etcd.flag-gone} was removed in etcd 3.6'
    ru: Флаг {etcd.flag-gone} удалён в etcd 3.6
  - en: '{etcd.flag-gone} was removed in etcd 3.7'
    ru: Флаг {etcd.flag-gone} удалён в etcd 3.7
  - en: etcd uses no flags that were removed in its version
    ru: 'etcd не использует флаги, удалённые в его версии'
  - en: No data on the etcd manifest or version
    ru: Нет данных о манифесте или версии etcd
  - en: Mounts for files referenced by flags
    ru: Монтирование файлов, указанных во флагах
  - en: 'The manifest references {etcd.unmounted-file}, but the file is not mounted in the pod'
    ru: 'Файл {etcd.unmounted-file} указан в манифесте, но не смонтирован в под'
  - en: Files referenced by etcd are mounted
    ru: Файлы, на которые ссылается etcd, смонтированы
  - en: The etcd manifest was not read
    ru: Манифест etcd не прочитан
  - en: Peer address
    ru: Peer-адрес
  - en: etcd listens for peers on {etcd.host-listens-peer} but advertises {etcd.host-announced-peer}
    ru: etcd слушает peer-адрес {etcd.host-listens-peer}, а анонсирует {etcd.host-announced-peer}
  - en: etcd listens for peers on {etcd.host-listens-peer}
    ru: etcd слушает peer-адрес {etcd.host-listens-peer}
  - en: Duplicate etcd instances
    ru: Лишние экземпляры etcd
  - en: 'etcd.service runs alongside the static pod: their ports conflict'
    ru: 'etcd.service работает одновременно со статическим подом: конфликт портов'
  - en: No duplicate etcd instance
    ru: Второго экземпляра etcd нет
  - en: etcd instances were not checked
    ru: Экземпляры etcd не проверялись
  - en: etcd manifest, files, and unit
    ru: Манифест, файлы и юнит etcd
  - en: Client port 2379
    ru: Клиентский порт 2379
  - en: etcd is listening on port 2379
    ru: etcd слушает порт 2379
  - en: 'Port 2379 is in use by {network.port-owner}: etcd cannot bind'
    ru: 'Порт 2379 занят процессом {network.port-owner}: etcd не может его открыть'
  - en: No process was found listening on port 2379
    ru: Не найден процесс, слушающий порт 2379
  - en: Peer port 2380
    ru: Peer-порт 2380
  - en: etcd is listening on port 2380
    ru: etcd слушает порт 2380
  - en: 'Port 2380 is in use by {network.port-owner}: etcd cannot bind'
    ru: 'Порт 2380 занят процессом {network.port-owner}: etcd не может его открыть'
  - en: No process was found listening on port 2380
    ru: Не найден процесс, слушающий порт 2380
  - en: Learner members
    ru: Участники в роли learner
  - en: '{etcd.learners} is a non-voting learner that was never promoted'
    ru: '{etcd.learners} остаётся в роли learner: его не перевели в голосующие участники'
  - en: All etcd members are voting members (no learners)
    ru: В etcd нет участников в роли learner
  - en: Could not query the etcd members
    ru: Не удалось опросить участников etcd
  - en: Member count
    ru: Число участников
  - en: 'etcd has an even number of members ({etcd.members}): fault tolerance is the same as with one member fewer'
    ru: 'Чётное число участников ({etcd.members}): отказоустойчивость та же, что без одного из них'
  - en: 'Members: {etcd.members}'
    ru: 'Участников: {etcd.members}'
  - en: Member versions
    ru: Версии участников
  - en: 'Members run mixed versions ({etcd.member-versions}): finish the upgrade'
    ru: 'Версии участников различаются ({etcd.member-versions}): завершите обновление'
  - en: All members run {etcd.member-versions}
    ru: 'Версия всех участников: {etcd.member-versions}'
  - en: Member availability
    ru: Доступность участников
  - en: A member was added but never started; it counts toward quorum
    ru: Участник добавлен, но не запускался; он учитывается в кворуме
  - en: '{etcd.members-answering} of {etcd.members} members respond'
    ru: 'Доступно участников: {etcd.members-answering} из {etcd.members}'
  - en: All members respond ({etcd.members})
    ru: Все участники отвечают ({etcd.members})
  - en: Same leader on all etcd members
    ru: Совпадение лидера у участников etcd
  - en: 'Members report different leaders: they cannot reach each other'
    ru: 'Участники сообщают о разных лидерах: между ними нет связи'
  - en: etcd members report the same leader
    ru: Участники etcd видят одного и того же лидера
  - en: This node's etcd membership
    ru: Участие узла в кластере etcd
  - en: 'Name {etcd.flag-name} from the manifest is not in the member list: {etcd.member-names}'
    ru: 'Имени {etcd.flag-name} из манифеста нет в списке участников: {etcd.member-names}'
  - en: '{etcd.flag-name} is in the member list'
    ru: '{etcd.flag-name} есть в списке участников'
  - en: Member list or local member name is unknown
    ru: Неизвестен список участников или имя локального участника
  - en: Quorum
    ru: Кворум
  - en: 'No quorum: only {etcd.members-answering} of {etcd.members} members respond'
    ru: 'Нет кворума, доступно участников: {etcd.members-answering} из {etcd.members}'
  - en: No unreachable etcd members detected
    ru: Недоступных участников не обнаружено
  - en: Replication lag
    ru: Отставание репликации
  - en: One etcd member is {etcd.raft-gap} Raft entries behind the others
    ru: 'Один из участников etcd отстаёт от остальных; разница в записях Raft: {etcd.raft-gap}'
  - en: 'Maximum lag between etcd members: {etcd.raft-gap} Raft entries'
    ru: 'Наибольшее отставание участника etcd (в записях Raft): {etcd.raft-gap}'
  - en: Known etcd data corruption bugs
    ru: Известные ошибки etcd, повреждающие данные
  - en: 'etcd {etcd.version} can corrupt data when killed: upgrade to 3.5.3 or later'
    ru: 'etcd {etcd.version} может повредить данные при аварийном завершении: обновите до 3.5.3 или новее'
  - en: etcd {etcd.version} is no longer maintained
    ru: etcd {etcd.version} больше не поддерживается
  - en: etcd {etcd.version}
    ru: etcd {etcd.version}
  - en: etcd version is unknown
    ru: Версия etcd неизвестна
  - en: etcd status, alarms, and members (etcdctl)
    ru: Статус, alarm и участники etcd (etcdctl)
  - en: Current etcd write latency
    ru: Текущая задержка записи etcd
  - en: etcd has quorum and serves data
    ru: 'у etcd есть кворум, и он отдаёт данные'
  - en: etcd cannot bind to an address in its manifest
    ru: etcd не может слушать адрес из манифеста
  - en: Liveness or startup probe failed
    ru: Liveness- или startup-проба не прошла
  - en: Unknown etcd flag
    ru: Неизвестный флаг etcd
  - en: etcd member has a different cluster ID
    ru: У участника etcd другой cluster ID
  - en: etcd cannot read its data
    ru: etcd не может прочитать свои данные
  - en: etcd WAL checksum mismatch
    ru: Несовпадение контрольной суммы WAL etcd
  - en: etcd version with a known WAL checksum bug
    ru: Версия etcd с известной ошибкой контрольных сумм WAL
  - en: etcd cannot list its data directory
    ru: etcd не может прочитать содержимое каталога данных
  - en: 'etcd write failed: disk is full'
    ru: 'Ошибка записи etcd: диск заполнен'
  - en: etcd leader election in progress
    ru: Идут выборы лидера etcd
  - en: Harmless etcd port check, such as from monitoring or Gordian itself
    ru: 'Штатная проверка порта etcd, например со стороны мониторинга или самого Gordian'
  - en: etcd has no leader or cannot reach its peers
    ru: У etcd нет лидера или связи с другими участниками
  - en: etcd exceeded its quota and rejects writes
    ru: etcd превысил квоту и отклоняет запись
  - en: etcd peer is unreachable
    ru: Другой участник etcd недоступен
  - en: kubelet killed etcd after a failed probe
    ru: kubelet завершил etcd из-за неудачной пробы
  - en: This member is not in the etcd member list
    ru: Этого узла нет в списке участников etcd
  - en: etcd reports a slow disk
    ru: etcd сообщает о медленном диске
  - en: etcd is waiting on disk I/O
    ru: etcd ждёт завершения дисковых операций
  - en: The etcd member list still includes a node that no longer exists
    ru: В кластере etcd всё ещё числится выбывший участник
  - en: etcd received a shutdown signal
    ru: etcd получил сигнал завершения
  - en: systemd is starting etcd
    ru: systemd запускает etcd
  - en: 'etcd write failed: no space left'
    ru: 'Ошибка записи etcd: нет места'
  - en: etcd
    ru: etcd
  - en: the kubelet runs etcd as a static pod
    ru: kubelet запускает etcd как статический под
  - en: etcd writes every change to disk
    ru: etcd записывает каждое изменение на диск
  - en: etcd members and clients authenticate with certificates
    ru: участники и клиенты etcd аутентифицируются по сертификатам
  - en: members communicate on port 2380
    ru: участники взаимодействуют через порт 2380
  - en: whether the member list matches the nodes and their IP addresses
    ru: соответствует ли список участников узлам и их IP-адресам
  - en: The pasted text mentions etcd
    ru: Во вставленном тексте упоминается etcd
  - en: 'This etcd version does not support the CPU architecture'
    ru: 'Эта версия etcd не поддерживает архитектуру процессора'
  - en: 'Use a release that supports it, or set ETCD_UNSUPPORTED_ARCH.'
    ru: 'Используйте версию с ее поддержкой или задайте ETCD_UNSUPPORTED_ARCH.'
  - en: 'The object exceeds the etcd request size limit'
    ru: 'Объект превышает лимит размера запроса etcd'
  - en: 'Split the object, or move its data to a volume.'
    ru: 'Разделите объект или перенесите его данные в том.'
  - en: 'The snapshot has no hash: it is truncated or was copied from a data directory'
    ru: 'У снимка нет хеша: он обрезан или скопирован из каталога данных'
  - en: 'Use a complete snapshot. Add --skip-hash-check only for a copy of the database file.'
    ru: 'Используйте полный снимок. Добавляйте --skip-hash-check только для копии файла базы.'
  - en: 'Instead of these steps, you can use the guided recovery etcd-member.'
    ru: 'Вместо этих шагов можно запустить пошаговое восстановление etcd-member.'
  - en: 'Instead of these steps, you can use the guided recovery etcd-member or etcd-restore.'
    ru: 'Вместо этих шагов можно запустить пошаговое восстановление etcd-member или etcd-restore.'
  - en: 'Only if the missing members are permanently lost: use the guided recovery etcd-quorum. Do not restart the survivor first.'
    ru: 'Только если отсутствующие участники потеряны навсегда: запустите пошаговое восстановление etcd-quorum. Не перезапускайте до этого уцелевшего участника.'
  - en: 'Writes that only the lost members hold are lost.'
    ru: 'Записи, которые есть только у потерянных участников, пропадут.'
  - en: 'Check the state of this member. This works without a quorum.'
    ru: 'Проверьте состояние этого участника. Кворум для этого не нужен.'
  - en: 'etcd on {node} crashes on every start: its database or write-ahead log in {path.etcd-data} is damaged'
    ru: 'etcd на {node} падает при каждом запуске: повреждена база данных или журнал WAL в {path.etcd-data}'
  - en: 'Which snapshot on {node} should be restored? Everything written after it is lost.'
    ru: 'Какой снимок на {node} восстановить? Всё, что записано после него, будет потеряно.'
  - en: 'etcd snapshots on the node'
    ru: 'Снимки etcd на узле'
  - en: 'etcd on {node} has no quorum: only {etcd.members-answering} of {etcd.members} members respond'
    ru: 'У etcd на {node} нет кворума: отвечают только {etcd.members-answering} из {etcd.members} участников'
  - en: 'Which of the members {etcd.member-names} are powered off for good? Separate the names with commas.'
    ru: 'Какие из участников {etcd.member-names} выключены навсегда? Перечислите имена через запятую.'
  - en: 'The machine of an etcd member is running, but refuses connections'
    ru: 'Машина участника etcd работает, но отклоняет соединения'
  - en: 'etcd has quorum but lists a member as "unstarted", or one that does not answer and has no Node. Alternatively, a k3s or RKE2 server failed to join with an "unhealthy cluster" error in the last 10 minutes.'
    ru: 'У etcd есть кворум, но в списке есть участник «unstarted» или участник, который не отвечает и не имеет объекта Node. Либо за последние 10 минут сервер k3s или RKE2 не смог присоединиться из-за ошибки «unhealthy cluster».'
  - en: 'The etcd member {subject} does not answer, and {etcd.member-name} is no longer a Node of the cluster'
    ru: 'Участник etcd {subject} не отвечает, а узла {etcd.member-name} в кластере больше нет'
  - en: 'Is the machine of the etcd member {subject} gone for good? Name it to remove it.'
    ru: 'Машина участника etcd {subject} потеряна навсегда? Назовите его, чтобы удалить.'
  - en: 'Nothing in the cluster can be changed through {node}.'
    ru: 'Через {node} в кластере ничего нельзя изменить.'
  - en: 'Delete old journals and unused images. Move audit logs to another disk instead of deleting them. Never delete anything under {path.etcd-data}, including wal and snap files.'
    ru: 'Удалите старые журналы journald и неиспользуемые образы. Логи аудита не удаляйте, а перенесите на другой диск. Ничего не удаляйте в {path.etcd-data}, включая файлы wal и snap.'
  - en: 'Diagnose this node together with the other control plane and etcd nodes. If they are healthy, replace only this member, which loses no data.'
    ru: 'Проверьте этот узел вместе с остальными узлами control plane и etcd. Если они исправны, замените только этого участника etcd: данные при этом не теряются.'
  - en: 'Only if no other node has ever joined etcd, which --initial-cluster does not show, restore the latest snapshot to an empty directory using the tools in the etcd image.'
    ru: 'Только если к etcd не присоединялся ни один другой узел (по --initial-cluster этого не видно), восстановите последний снимок в пустой каталог утилитами из образа etcd.'
  - en: 'Record the owners and modes, then make root the owner and the only writer of these paths.'
    ru: 'Сохраните владельцев и права, затем сделайте root владельцем и единственным, кто может писать в эти пути.'
  - en: 'The component is healthy, so its image has the files that are not mounted'
    ru: 'Компонент исправен, значит, несмонтированные файлы есть в его образе'
  - en: 'etcd members in the database and the WAL'
    ru: 'Участники etcd в базе данных и WAL'
  - en: 'etcd restarts. With a single member, the API is unavailable meanwhile.'
    ru: 'etcd перезапускается. Если член кластера один, API в это время недоступен.'
  - en: 'Restart etcd.'
    ru: 'Перезапустить etcd.'
