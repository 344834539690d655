language: ru
texts:
  - en: "Unreachable; not changed"
    ru: "Недоступен; не изменяется"
  - en: "{node} runs {distribution}. This recovery supports only kubeadm and Kubespray."
    ru: "На {node} работает {distribution}. Это восстановление поддерживает только kubeadm и Kubespray."
  - en: "Install {lacks} on {node}."
    ru: "Установите {lacks} на {node}."
  - en: "{node} has a different cluster CA. Specify the nodes of one cluster only."
    ru: "У {node} другой CA кластера. Укажите узлы только одного кластера."
  - en: "{node} has several manifests for {duplicate}. Move the copies out of {path.manifests}."
    ru: "На {node} несколько манифестов {duplicate}. Уберите копии из {path.manifests}."
  - en: "{node} needs either ctr and the etcd image, or etcd, etcdctl and etcdutl in PATH."
    ru: "На {node} нужны либо ctr и образ etcd, либо etcd, etcdctl и etcdutl в PATH."
  - en: "Free up disk space on {node}: five times the size of the etcd data plus 400 MB is required."
    ru: "Освободите место на {node}: нужен пятикратный объём данных etcd и ещё 400 МБ."
  - en: "None of these nodes is an etcd member. Specify the control plane and etcd nodes."
    ru: "Среди этих узлов нет участников etcd. Укажите узлы control plane и etcd."
  - en: "An etcd certificate on {node} has expired or is unreadable. Run the recovery \"certificates\" first."
    ru: "Сертификат etcd на {node} истёк или не читается. Сначала выполните восстановление certificates."
  - en: "Take and verify an etcd snapshot on {node}."
    ru: "Сделать и проверить снимок etcd на {node}."
  - en: "Healthy member; changes the membership"
    ru: "Исправный участник; изменяет состав кластера"
  - en: "These nodes form separate etcd clusters. Stop etcd on the outdated members first."
    ru: "Эти узлы образуют разные кластеры etcd. Сначала остановите etcd на устаревших участниках."
  - en: "The other members are not a healthy majority. Specify all etcd nodes; if the quorum is lost, use etcd-quorum."
    ru: "Остальные участники не составляют исправного большинства. Укажите все узлы etcd; если кворум потерян, используйте etcd-quorum."
  - en: "Rejoins with an empty data directory; raft index {index}"
    ru: "Присоединится с пустым каталогом данных; индекс raft {index}"
  - en: "Its control plane is restarted"
    ru: "Его control plane будет перезапущен"
  - en: "{node} is unreachable and will not be changed."
    ru: "Узел {node} недоступен и не будет изменён."
  - en: "On {node}, check the etcd version and that the missing members are down."
    ru: "Проверить на {node} версию etcd и то, что отсутствующие участники выключены."
  - en: "Stop etcd and the control plane on {node}."
    ru: "Остановить etcd и control plane на {node}."
  - en: "Member to rebuild from (default: the most recent one that responds)"
    ru: "Участник, из которого восстанавливать (по умолчанию самый свежий из отвечающих)"
  - en: "An unfinished recovery has moved the etcd data on {node} aside. Rename the latest member.before-* to member first."
    ru: "Незавершённое восстановление переместило данные etcd на {node}. Сначала переименуйте последний каталог member.before-* в member."
  - en: "No matching member has etcd data. The members are {all.name}. If all data is lost, use etcd-restore."
    ru: "Ни у одного подходящего участника нет данных etcd. Участники: {all.name}. Если все данные потеряны, используйте etcd-restore."
  - en: "etcd is rebuilt from {node}. Writes that it had not seen committed will be lost, even if another member acknowledged them. If it was lagging, these can be many."
    ru: "etcd будет восстановлен из {node}. Записи, о фиксации которых он не узнал, будут потеряны, даже если их подтвердил другой участник. Если он отставал, их может быть много."
  - en: "Open a copy of the etcd data on {node} and read its revision."
    ru: "Открыть копию данных etcd на {node} и прочитать ревизию."
  - en: "Check that {node} has the most recent data, and prepare a one-member cluster from it."
    ru: "Убедиться, что на {node} самые свежие данные, и подготовить из них кластер из одного участника."
  - en: "From here on, etcd accepts writes with its new membership. A rollback would lose them."
    ru: "Дальше etcd принимает записи в новом составе. При откате они были бы потеряны."
  - en: "On {node}, check that no old member has started again."
    ru: "Убедиться на {node}, что старые участники не запустились снова."
  - en: "Move the old etcd data aside on {node}."
    ru: "Переместить старые данные etcd на {node}."
  - en: "Start the new etcd cluster and the control plane on {node}."
    ru: "Запустить новый кластер etcd и control plane на {node}."
  - en: "Add {node} as a learner, promote it, and start its control plane."
    ru: "Добавить {node} как learner, повысить его и запустить его control plane."
  - en: "Start the control plane on {node}."
    ru: "Запустить control plane на {node}."
  - en: "Wait for the control plane on {node}."
    ru: "Дождаться готовности control plane на {node}."
  - en: "Preflight checks that kubeadm may ignore, separated by commas"
    ru: "Предварительные проверки, которые kubeadm может пропустить, через запятую"
  - en: "Take an etcd snapshot"
    ru: "Сделать снимок etcd"
  - en: "Saves a snapshot under /var/lib/gordian/fixes on the node and verifies it with a test restore, or by its checksum if etcdutl is missing. It contains every Secret. Nothing is interrupted."
    ru: "Сохраняет снимок в /var/lib/gordian/fixes на узле и проверяет его пробным восстановлением, а без etcdutl — по контрольной сумме. В нём есть все Secret. Ничего не прерывается."
  - en: "New file on this computer to copy the snapshot to"
    ru: "Новый файл на этом компьютере, в который скопировать снимок"
  - en: "Source; raft index {index}"
    ru: "Источник; индекс raft {index}"
  - en: "k3s has its own procedure. On {node}, run:\nk3s etcd-snapshot save --data-dir {path.data}"
    ru: "У k3s своя процедура. Выполните на {node}:\nk3s etcd-snapshot save --data-dir {path.data}"
  - en: "RKE2 has its own procedure. On {node}, run:\nrke2 etcd-snapshot save --data-dir {path.data}"
    ru: "У RKE2 своя процедура. Выполните на {node}:\nrke2 etcd-snapshot save --data-dir {path.data}"
  - en: "etcd does not respond on any of these nodes. Diagnose the cluster first."
    ru: "etcd не отвечает ни на одном из этих узлов. Сначала выполните диагностику кластера."
  - en: "These nodes form separate etcd clusters. Specify only the node to back up."
    ru: "Эти узлы образуют разные кластеры etcd. Укажите только узел, с которого нужен снимок."
  - en: "{node} has no quorum, so its snapshot may lack recent writes."
    ru: "У {node} нет кворума, поэтому в снимке может не быть последних записей."
  - en: "{option.download} will contain every Secret of the cluster. It is not redacted."
    ru: "Файл {option.download} будет содержать все Secret кластера без маскирования."
  - en: "etcd still responds"
    ru: "etcd по-прежнему отвечает"
  - en: "Recover etcd quorum"
    ru: "Восстановить кворум etcd"
  - en: "Rebuilds etcd from a surviving member. Use it only if the other members cannot be started again. Workloads keep running."
    ru: "Восстанавливает etcd из уцелевшего участника. Используйте, только если остальных участников запустить невозможно. Рабочие нагрузки продолжают работать."
  - en: "Survivor; raft index {index}"
    ru: "Уцелевший участник; индекс raft {index}"
  - en: "k3s has its own procedure. Stop {unit.kubelet} on all servers. On the most recent one, remove \"server:\" from {path.kubelet-settings} and run:\ncp -a {path.etcd-data} /root/etcd.backup\nk3s server --cluster-reset\nsystemctl start {unit.kubelet}\nThen, on each other server:\nmv {path.data}/server/db {path.data}/server/db.old\nsystemctl start {unit.kubelet}"
    ru: "У k3s своя процедура. Остановите {unit.kubelet} на всех серверах. На самом свежем уберите server: из {path.kubelet-settings} и выполните:\ncp -a {path.etcd-data} /root/etcd.backup\nk3s server --cluster-reset\nsystemctl start {unit.kubelet}\nЗатем на каждом из остальных серверов:\nmv {path.data}/server/db {path.data}/server/db.old\nsystemctl start {unit.kubelet}"
  - en: "RKE2 has its own procedure. Stop {unit.kubelet} on all servers. On the most recent one, remove \"server:\" from {path.kubelet-settings} and run:\ncp -a {path.etcd-data} /root/etcd.backup\nrke2 server --cluster-reset\nsystemctl start {unit.kubelet}\nThen, on each other server:\nmv {path.data}/server/db {path.data}/server/db.old\nsystemctl start {unit.kubelet}"
    ru: "У RKE2 своя процедура. Остановите {unit.kubelet} на всех серверах. На самом свежем уберите server: из {path.kubelet-settings} и выполните:\ncp -a {path.etcd-data} /root/etcd.backup\nrke2 server --cluster-reset\nsystemctl start {unit.kubelet}\nЗатем на каждом из остальных серверов:\nmv {path.data}/server/db {path.data}/server/db.old\nsystemctl start {unit.kubelet}"
  - en: "etcd on {node} has a quorum. To replace a single member, use etcd-member. If {node} has formed an empty cluster, name the survivor with the option source."
    ru: "У etcd на {node} есть кворум. Для одного участника используйте etcd-member. Если {node} образовал пустой кластер, укажите уцелевшего участника в параметре source."
  - en: "etcd on {node} has a quorum. It will be stopped, and its data replaced."
    ru: "У etcd на {node} есть кворум. Он будет остановлен, а его данные заменены."
  - en: "Check that {node} still has no quorum."
    ru: "Убедиться, что у {node} по-прежнему нет кворума."
  - en: "etcd and the API server are healthy"
    ru: "etcd и API-сервер исправны"
  - en: "Restore etcd from a snapshot"
    ru: "Восстановить etcd из снимка"
  - en: "Returns all Kubernetes objects to their state in the snapshot. The current data is moved aside. The API is down meanwhile, and newer pods are then stopped."
    ru: "Возвращает все объекты Kubernetes к состоянию из снимка. Текущие данные сохраняются рядом. API в это время недоступен, а более новые поды затем останавливаются."
  - en: "Absolute path of the snapshot on one of the etcd nodes"
    ru: "Абсолютный путь к снимку на одном из узлов etcd"
  - en: "Restores the snapshot"
    ru: "Восстанавливает снимок"
  - en: "k3s has its own procedure. Stop {unit.kubelet} on all servers. On the one with the snapshot, run:\ncp -a {path.etcd-data} /root/etcd.backup\nk3s server --cluster-reset --cluster-reset-restore-path={option.snapshot}\nsystemctl start {unit.kubelet}\nThen, on each other server:\nmv {path.data}/server/db {path.data}/server/db.old\nsystemctl start {unit.kubelet}"
    ru: "У k3s своя процедура. Остановите {unit.kubelet} на всех серверах. На сервере со снимком выполните:\ncp -a {path.etcd-data} /root/etcd.backup\nk3s server --cluster-reset --cluster-reset-restore-path={option.snapshot}\nsystemctl start {unit.kubelet}\nЗатем на каждом из остальных серверов:\nmv {path.data}/server/db {path.data}/server/db.old\nsystemctl start {unit.kubelet}"
  - en: "RKE2 has its own procedure. Stop {unit.kubelet} on all servers. On the one with the snapshot, run:\ncp -a {path.etcd-data} /root/etcd.backup\nrke2 server --cluster-reset --cluster-reset-restore-path={option.snapshot}\nsystemctl start {unit.kubelet}\nThen, on each other server:\nmv {path.data}/server/db {path.data}/server/db.old\nsystemctl start {unit.kubelet}"
    ru: "У RKE2 своя процедура. Остановите {unit.kubelet} на всех серверах. На сервере со снимком выполните:\ncp -a {path.etcd-data} /root/etcd.backup\nrke2 server --cluster-reset --cluster-reset-restore-path={option.snapshot}\nsystemctl start {unit.kubelet}\nЗатем на каждом из остальных серверов:\nmv {path.data}/server/db {path.data}/server/db.old\nsystemctl start {unit.kubelet}"
  - en: "No etcd node has {option.snapshot}. Upload the snapshot to one of them, and specify its absolute path."
    ru: "Ни на одном узле etcd нет {option.snapshot}. Загрузите снимок на один из них и укажите абсолютный путь."
  - en: "Upload an etcd snapshot"
    ru: "Загрузить снимок etcd на узел"
  - en: "Copies a snapshot from this computer to /var/lib/gordian/fixes on an etcd node, from where you can restore it. Nothing is interrupted."
    ru: "Копирует снимок с этого компьютера в /var/lib/gordian/fixes на узле etcd, откуда его можно восстановить. Работа не прерывается."
  - en: "Snapshot file on this computer"
    ru: "Файл снимка на этом компьютере"
  - en: "Hostname of the etcd node that gets it"
    ru: "Имя узла etcd, на который его скопировать"
  - en: "Gets the snapshot"
    ru: "Получает снимок"
  - en: "The snapshot must go to an etcd node. Add one to the nodes, or check the hostname."
    ru: "Снимок нужно загрузить на узел etcd. Добавьте такой узел или проверьте имя."
  - en: "Copy {option.upload} to {node}, and verify its checksum."
    ru: "Скопировать {option.upload} на {node} и проверить контрольную сумму."
  - en: "{option.snapshot} fails its checksum: it is damaged, or was not made by etcdctl snapshot save."
    ru: "Контрольная сумма {option.snapshot} не совпадает: файл повреждён или создан не командой etcdctl snapshot save."
  - en: "{option.snapshot} contains no Kubernetes data."
    ru: "В {option.snapshot} нет данных Kubernetes."
  - en: "The CA of this cluster was not found in the snapshot. Make sure that it is not from another cluster."
    ru: "CA этого кластера не найден в снимке. Убедитесь, что снимок не от другого кластера."
  - en: "All writes after the snapshot will be lost. Its file is dated {modified}. Encrypted resources need the encryption keys of that time."
    ru: "Все записи после снимка будут потеряны. Дата файла: {modified}. Для зашифрованных ресурсов нужны ключи шифрования того времени."
  - en: "Restore the snapshot into a new directory on {node}, with a revision bump."
    ru: "Восстановить снимок в новый каталог на {node} с увеличением ревизии."
  - en: "Replace an etcd member"
    ru: "Заменить участника etcd"
  - en: "Removes a member with lost, damaged or outdated data, and adds it again on the same node. The other members keep serving."
    ru: "Удаляет участника с потерянными, повреждёнными или устаревшими данными и добавляет его снова на том же узле. Остальные участники продолжают работать."
  - en: "Member name or hostname"
    ru: "Имя участника или хоста"
  - en: "{distribution} has its own procedure. Stop {unit.kubelet} on {option.member}. On a healthy server, run:\nkubectl delete node {option.member}\nThen, on {option.member}, set \"server:\" in {path.kubelet-settings} and run:\nmv {path.data}/server/db {path.data}/server/db.old\nsystemctl start {unit.kubelet}"
    ru: "У {distribution} своя процедура. Остановите {unit.kubelet} на {option.member}. На исправном сервере выполните:\nkubectl delete node {option.member}\nЗатем на {option.member} задайте server: в {path.kubelet-settings} и выполните:\nmv {path.data}/server/db {path.data}/server/db.old\nsystemctl start {unit.kubelet}"
  - en: "{option.member} is not among the reachable members ({all.name}). If its node is gone, use control-plane-node."
    ru: "{option.member} нет среди доступных участников ({all.name}). Если его узел потерян, используйте control-plane-node."
  - en: "etcd on {node} has a leader. If it has formed a separate cluster, the writes to that cluster will be lost."
    ru: "У etcd на {node} есть лидер. Если он образовал отдельный кластер, записи в этот кластер будут потеряны."
  - en: "Check that {node} has no data that is newer than the cluster."
    ru: "Убедиться, что на {node} нет данных новее, чем в кластере."
  - en: "A removed member cannot return with its old data."
    ru: "Удалённый участник не может вернуться со старыми данными."
  - en: "Replace a control plane node"
    ru: "Заменить узел control plane"
  - en: "Removes a dead node from etcd and Kubernetes, and joins a prepared machine in its place. The other nodes keep serving."
    ru: "Удаляет отказавший узел из etcd и Kubernetes и присоединяет вместо него подготовленную машину. Остальные узлы продолжают работать."
  - en: "Name of the dead node"
    ru: "Имя отказавшего узла"
  - en: "Hostname of the new machine, with kubeadm, the kubelet and a runtime installed (default: only remove)"
    ru: "Имя хоста новой машины с установленными kubeadm, kubelet и средой выполнения (по умолчанию только удалить)"
  - en: "Joins as a control plane node"
    ru: "Присоединится как узел control plane"
  - en: "{distribution} has its own procedure. On {node}, run:\nkubectl delete node {option.member}\nThen install the new server with the same {path.kubelet-settings}, with \"server:\" pointing to {node}."
    ru: "У {distribution} своя процедура. Выполните на {node}:\nkubectl delete node {option.member}\nЗатем установите новый сервер с тем же {path.kubelet-settings}, указав {node} в server:."
  - en: "Kubespray provisions its nodes. Run:\nansible-playbook -b -i INVENTORY remove-node.yml -e node={option.member} -e reset_nodes=false -e allow_ungraceful_removal=true\nThen replace the node in the inventory, and run cluster.yml."
    ru: "Узлы настраивает Kubespray. Выполните:\nansible-playbook -b -i INVENTORY remove-node.yml -e node={option.member} -e reset_nodes=false -e allow_ungraceful_removal=true\nЗатем замените узел в inventory и запустите cluster.yml."
  - en: "{node} cannot reach the API through {path.admin-kubeconfig}. Fix that first."
    ru: "{node} не может обратиться к API через {path.admin-kubeconfig}. Сначала исправьте это."
  - en: "{option.member} is neither an etcd member nor a control plane node that is NotReady."
    ru: "{option.member} не является ни участником etcd, ни узлом control plane в состоянии NotReady."
  - en: "{option.member} is still running. Power it off, or fix it with etcd-member."
    ru: "{option.member} ещё работает. Выключите его или восстановите через etcd-member."
  - en: "No reachable node has the hostname {option.replacement}. Add the new machine to the nodes."
    ru: "Ни у одного доступного узла нет имени {option.replacement}. Добавьте новую машину к узлам."
  - en: "Several nodes claim the hostname {option.replacement}."
    ru: "Несколько узлов называют себя {option.replacement}."
  - en: "Install kubeadm {primary.minor} on {node}."
    ru: "Установите kubeadm {primary.minor} на {node}."
  - en: "The nodes have different Kubernetes versions: {all.minor}."
    ru: "На узлах разные версии Kubernetes: {all.minor}."
  - en: "kubeadm needs a controlPlaneEndpoint to join a control plane node."
    ru: "Для присоединения узла control plane kubeadm нужен controlPlaneEndpoint."
  - en: "By continuing, you confirm that {option.member} is powered off. Its pods will be deleted. Update your load balancer afterward."
    ru: "Продолжая, вы подтверждаете, что {option.member} выключен. Его поды будут удалены. После этого обновите балансировщик нагрузки."
  - en: "Create a key on {node} to receive the join credentials."
    ru: "Создать на {node} ключ для получения данных присоединения."
  - en: "Remove {option.member} from etcd and Kubernetes."
    ru: "Удалить {option.member} из etcd и Kubernetes."
  - en: "Create join credentials on {node}, encrypted for the new machine."
    ru: "Создать на {node} данные присоединения, зашифрованные для новой машины."
  - en: "Run kubeadm join on {node}."
    ru: "Выполнить kubeadm join на {node}."
  - en: "Revoke the join credentials."
    ru: "Отозвать данные присоединения."
  - en: "Recover from an IP address change"
    ru: "Восстановить кластер после смены IP-адреса"
  - en: "Updates manifests, certificates, kubeconfigs, etcd and ConfigMaps. If etcd has lost its quorum, it is rebuilt. If you can, restore the old address instead."
    ru: "Обновляет манифесты, сертификаты, kubeconfig, etcd и ConfigMap. Если etcd потерял кворум, он пересоздаётся. По возможности лучше вернуть старый адрес."
  - en: "IPv4 addresses as OLD=NEW, separated by commas"
    ru: "Адреса IPv4 в виде СТАРЫЙ=НОВЫЙ, через запятую"
  - en: "Moves to {address}"
    ru: "Переходит на {address}"
  - en: "References to the old addresses are updated"
    ru: "Ссылки на старые адреса будут обновлены"
  - en: "On {distribution}, update node-ip, tls-san and server in {path.kubelet-settings}. Then follow the procedure that etcd-member shows, or etcd-quorum if most servers have moved."
    ru: "В {distribution} обновите node-ip, tls-san и server в {path.kubelet-settings}. Затем выполните процедуру из etcd-member или, если адреса сменило большинство серверов, из etcd-quorum."
  - en: "Specify IPv4 addresses as OLD=NEW, separated by commas. Each address may appear only once."
    ru: "Укажите адреса IPv4 в виде СТАРЫЙ=НОВЫЙ через запятую. Каждый адрес может встречаться только один раз."
  - en: "No control plane node is configured with one of the old addresses."
    ru: "Ни один узел control plane не настроен на один из старых адресов."
  - en: "{node} does not have the address {unassigned}."
    ru: "У {node} нет адреса {unassigned}."
  - en: "No reachable node has the address {unknown-address}."
    ru: "Ни у одного доступного узла нет адреса {unknown-address}."
  - en: "{node} has no key for {external}. Issue the certificates with your external CA."
    ru: "На {node} нет ключа для {external}. Выпустите сертификаты во внешнем CA."
  - en: "This recovery requires etcd on the control plane nodes."
    ru: "Для этого восстановления etcd должен работать на узлах control plane."
  - en: "etcd has a quorum without {node}. Remove the option source."
    ru: "У etcd есть кворум без {node}. Уберите параметр source."
  - en: "Update these yourself: load balancers (also nginx-proxy), DNS, CNI settings, your inventory, other copies of the kubeconfig, and nodes that are not listed."
    ru: "Обновите самостоятельно: балансировщики нагрузки (включая nginx-proxy), DNS, настройки CNI, inventory, другие копии kubeconfig и не перечисленные узлы."
  - en: "Update the peer URL of {node} in etcd."
    ru: "Обновить peer URL узла {node} в etcd."
  - en: "Restart the kubelet and the controllers on {node} if files have changed."
    ru: "Перезапустить kubelet и контроллеры на {node}, если файлы изменились."
  - en: "Update the ConfigMaps kubeadm-config, kube-proxy and cluster-info."
    ru: "Обновить ConfigMap kubeadm-config, kube-proxy и cluster-info."
  - en: "Renew certificates"
    ru: "Обновить сертификаты"
  - en: "Signs the CA and kubelet certificates"
    ru: "Подписывает сертификаты CA и kubelet"
  - en: "Gets new certificates"
    ru: "Получит новые сертификаты"
  - en: "k3s has its own procedure. On each server in turn, starting with {node}, run:\nsystemctl stop {unit.kubelet}\nk3s certificate rotate --data-dir {path.data}\nsystemctl start {unit.kubelet}\nThen restart the agents."
    ru: "У k3s своя процедура. Выполните по очереди на каждом сервере, начиная с {node}:\nsystemctl stop {unit.kubelet}\nk3s certificate rotate --data-dir {path.data}\nsystemctl start {unit.kubelet}\nЗатем перезапустите агенты."
  - en: "RKE2 has its own procedure. On each server in turn, starting with {node}, run:\nsystemctl stop {unit.kubelet}\nrke2 certificate rotate --data-dir {path.data}\nsystemctl start {unit.kubelet}\nThen restart the agents."
    ru: "У RKE2 своя процедура. Выполните по очереди на каждом сервере, начиная с {node}:\nsystemctl stop {unit.kubelet}\nrke2 certificate rotate --data-dir {path.data}\nsystemctl start {unit.kubelet}\nЗатем перезапустите агенты."
  - en: "Specify all control plane nodes."
    ru: "Укажите все узлы control plane."
  - en: "kubeadm does not manage the etcd certificates on {node}. Renew them with the tool that installed etcd."
    ru: "kubeadm не управляет сертификатами etcd на {node}. Обновите их инструментом, которым установлен etcd."
  - en: "No certificate on these nodes expires within 30 days."
    ru: "На этих узлах нет сертификатов, истекающих в ближайшие 30 дней."
  - en: "{chained} on {node} is a bundle or an intermediate CA. Renew it with its issuer."
    ru: "{chained} на {node} содержит несколько сертификатов или промежуточный CA. Обновите его у издателя."
  - en: "Install kubeadm on {node}."
    ru: "Установите kubeadm на {node}."
  - en: "The kubelet on {node} does not use {path.kubelet-client-cert}. Correct {path.kubelet-kubeconfig} first."
    ru: "kubelet на {node} не использует {path.kubelet-client-cert}. Сначала исправьте {path.kubelet-kubeconfig}."
  - en: "Make sure that the clocks of the nodes are correct. Nodes that are not listed, and other copies of the kubeconfig, keep their old certificates."
    ru: "Убедитесь, что часы на узлах верны. На не перечисленных узлах и в других копиях kubeconfig останутся старые сертификаты."
  - en: "Back up the certificates and kubeconfigs on {node}."
    ru: "Сохранить сертификаты и kubeconfig на {node}."
  - en: "Sign the expiring CA and kubelet certificates on {node}."
    ru: "Подписать истекающие сертификаты CA и kubelet на {node}."
  - en: "From here on, the cluster runs with the new certificates and distributes them."
    ru: "Дальше кластер работает с новыми сертификатами и распространяет их."
  - en: "Restart the kubelet on {node}."
    ru: "Перезапустить kubelet на {node}."
  - en: "Check that the kubelet on {node} can authenticate."
    ru: "Проверить, что kubelet на {node} проходит аутентификацию."
  - en: "Has {versions}; the target is {target}"
    ru: "Сейчас {versions}; цель — {target}"
  - en: "kubeadm is still running on {node}. Wait for it to exit."
    ru: "На {node} ещё работает kubeadm. Дождитесь его завершения."
  - en: "Back up the manifests, certificates and kubeconfigs on {node}."
    ru: "Сохранить манифесты, сертификаты и kubeconfig на {node}."
  - en: "From here on, the control plane runs {target} and may rewrite stored objects."
    ru: "Дальше control plane работает в версии {target} и может перезаписать сохранённые объекты."
  - en: "Finish an interrupted upgrade"
    ru: "Завершить прерванное обновление"
  - en: "Runs kubeadm upgrade on one control plane node at a time, up to the newest version in their manifests."
    ru: "Выполняет kubeadm upgrade по очереди на узлах control plane до самой новой версии в их манифестах."
  - en: "Set to false to keep the etcd version"
    ru: "Укажите false, чтобы не менять версию etcd"
  - en: "Kubespray upgrades more than kubeadm does. Run upgrade-cluster.yml again for {target}."
    ru: "Kubespray обновляет больше, чем kubeadm. Снова запустите upgrade-cluster.yml для {target}."
  - en: "etcd-upgrade must be true or false."
    ru: "etcd-upgrade должен быть true или false."
  - en: "kubeadm needs a working API server. Use upgrade-rollback first."
    ru: "Для kubeadm нужен работающий API-сервер. Сначала используйте upgrade-rollback."
  - en: "{node} has no manifest for {lost}. Use upgrade-rollback first."
    ru: "На {node} нет манифеста {lost}. Сначала используйте upgrade-rollback."
  - en: "The whole control plane is already at {target}."
    ru: "Весь control plane уже в версии {target}."
  - en: "Install kubeadm {target} on {node}."
    ru: "Установите kubeadm {target} на {node}."
  - en: "Run kubeadm upgrade apply on {node}."
    ru: "Выполнить kubeadm upgrade apply на {node}."
  - en: "Run kubeadm upgrade node on {node}."
    ru: "Выполнить kubeadm upgrade node на {node}."
  - en: "Roll back an interrupted upgrade"
    ru: "Откатить прерванное обновление"
  - en: "Restores the control plane manifests that kubeadm saved. etcd keeps its version and its data."
    ru: "Восстанавливает манифесты control plane, сохранённые kubeadm. Версия и данные etcd не меняются."
  - en: "Previous version, such as v1.33.4; used only if the API is down"
    ru: "Предыдущая версия, например v1.33.4; используется, только если API недоступен"
  - en: "The API is down, so the previous version is unknown. Set the option version. The manifests have {all.versions}."
    ru: "API недоступен, поэтому предыдущая версия неизвестна. Задайте параметр version. В манифестах: {all.versions}."
  - en: "{node} has no saved manifest of {unsaved} for {target}. If kubeadm has already recorded the new version, use upgrade-finish."
    ru: "На {node} нет сохранённого манифеста {unsaved} для {target}. Если kubeadm уже записал новую версию, используйте upgrade-finish."
  - en: "The kubelet on {node} is newer than {target}. Downgrade it, or use upgrade-finish."
    ru: "kubelet на {node} новее {target}. Понизьте его версию или используйте upgrade-finish."
  - en: "Objects and fields that only the newer API server knows may be lost."
    ru: "Объекты и поля, известные только новому API-серверу, могут быть потеряны."
  - en: 'Several members have a quorum. To replace the other one, use etcd-member. If their data is wrong, stop etcd on them first.'
    ru: 'У нескольких участников есть кворум. Чтобы заменить оставшегося, используйте etcd-member. Если их данные неверны, сначала остановите на них etcd.'
  - en: 'etcd on {node} has a separate WAL directory, a remapped data directory or a nonstandard peer URL. Recover it manually.'
    ru: 'У etcd на {node} отдельный каталог WAL, переназначенный каталог данных или нестандартный peer URL. Восстановите его вручную.'
  - en: "The missing etcd member is {silent}, not {option.member}."
    ru: "Отсутствует участник etcd {silent}, а не {option.member}."
  - en: "{node} has already joined a cluster, or has etcd data. Use a clean machine."
    ru: "Узел {node} уже присоединён к кластеру или содержит данные etcd. Используйте чистую машину."
  - en: "The control plane needs files that kubeadm does not copy. Copy them from {primary.node} to {node} first: {uncopied}"
    ru: "Для control plane нужны файлы, которые kubeadm не копирует. Сначала скопируйте их с {primary.node} на {node}: {uncopied}"
  - en: "{node} will not run these static pods of {primary.node} unless you add them: {other-pods}"
    ru: "На {node} не будет этих статических подов узла {primary.node}, пока вы их не добавите: {other-pods}"
  - en: "Renews the control plane and kubelet certificates on all nodes, and re-signs an expired CA with its key. The control plane restarts, one node at a time."
    ru: "Обновляет сертификаты control plane и kubelet на всех узлах и заново подписывает истёкший CA его ключом. Control plane перезапускается по одному узлу."
  - en: "The etcd member {running} is running, and its certificates must be renewed together with those of {node}. Specify all control plane nodes."
    ru: "Участник etcd {running} работает, и его сертификаты нужно обновлять вместе с сертификатами {node}. Укажите все узлы control plane."
  - en: "Restart etcd and the control plane on {node}."
    ru: "Перезапустить etcd и control plane на {node}."
  - en: "Restart etcd and the control plane on {node}, and wait until it serves again."
    ru: "Перезапустить etcd и control plane на {node} и дождаться, пока узел снова начнёт обслуживать запросы."
  - en: "The snapshot has resources that are encrypted with a key that no API server here has. They will be unreadable until you add that key to the encryption configuration."
    ru: "В снимке есть ресурсы, зашифрованные ключом, которого нет ни у одного из этих API-серверов. Их нельзя будет прочитать, пока вы не добавите этот ключ в конфигурацию шифрования."
  - en: "Check that the etcd tools run on {node}."
    ru: "Проверить, что утилиты etcd запускаются на {node}."
  - en: "Remove {option.member} from etcd."
    ru: "Удалить {option.member} из etcd."
  - en: "etcd, etcdctl and etcdutl in PATH on {node} must have the same minor version as its etcd member."
    ru: "У etcd, etcdctl и etcdutl в PATH на {node} должна быть та же минорная версия, что и у участника etcd."
  - en: "Missing members that you have powered off or disconnected for good, separated by commas"
    ru: "Отсутствующие участники, которых вы выключили или окончательно отключили от сети, через запятую"
  - en: "etcd on {node} belongs to a different cluster than on {primary.node}. Specify the nodes of one etcd cluster only."
    ru: "etcd на {node} относится к другому кластеру, чем на {primary.node}. Укажите узлы только одного кластера etcd."
  - en: "The API serves data, so etcd has a quorum on nodes that could not be inspected. Add them, and use etcd-member for a single member."
    ru: "API отдаёт данные, значит, у etcd есть кворум на узлах, которые не удалось проверить. Добавьте их, а для одного участника используйте etcd-member."
  - en: "You have declared these members fenced: {absent-names}. Writes that only they hold will be lost. Bring them back one at a time with etcd-member: together they could form a second cluster."
    ru: "Вы объявили этих участников изолированными: {absent-names}. Записи, которые есть только у них, будут потеряны. Возвращайте их по одному через etcd-member: вместе они могут образовать второй кластер."
  - en: "Check on {node} that no other etcd serves the API."
    ru: "Убедиться на {node}, что API не обслуживается другим etcd."
  - en: "kubeadm overwrites manual edits to the manifests and to the kubelet configuration. Upgrade the kubelets yourself afterward."
    ru: "kubeadm перезапишет ручные правки манифестов и конфигурации kubelet. После этого обновите kubelet самостоятельно."
  - en: "Back up and update the kubelet configuration on {node}."
    ru: "Сохранить и обновить конфигурацию kubelet на {node}."
  - en: "These etcd members are down or not listed: {all.silent}. Without them, etcd may lose its quorum, and the API is down, while each node restarts."
    ru: "Эти участники etcd не работают или не указаны: {all.silent}. Без них etcd может терять кворум, а API будет недоступен на время перезапуска каждого узла."
  - en: 'On {node}, update the copies of admin.conf that root and the login account have.'
    ru: 'Обновить на {node} копии admin.conf у root и учётной записи для входа.'
  - en: 'On {node}, update the server in the kubeconfig of the login account.'
    ru: 'Обновить на {node} адрес сервера в kubeconfig учётной записи для входа.'
  - en: 'Join a worker node'
    ru: 'Присоединить рабочий узел'
  - en: 'Joins a prepared machine with a new token, which is revoked afterward. The other nodes keep serving.'
    ru: 'Присоединяет подготовленную машину с новым токеном, который затем отзывается. Остальные узлы продолжают работать.'
  - en: 'Hostname of the new machine, with kubeadm, the kubelet and a runtime installed'
    ru: 'Имя новой машины, на которой установлены kubeadm, kubelet и среда выполнения'
  - en: 'The same hostname, to set aside the files of an unfinished kubeadm init or join'
    ru: 'То же имя, чтобы убрать файлы незавершенного kubeadm init или join'
  - en: 'Creates and revokes the token'
    ru: 'Создает и отзывает токен'
  - en: 'Joins as a worker node'
    ru: 'Присоединяется как рабочий узел'
  - en: '{node} runs {distribution}. Add the node with its installer.'
    ru: 'На {node} работает {distribution}. Добавьте узел его установщиком.'
  - en: 'No reachable node has the hostname {option.node}. Add the new machine to the nodes.'
    ru: 'Среди доступных узлов нет узла с именем {option.node}. Добавьте новую машину в список узлов.'
  - en: 'Several nodes claim the hostname {option.node}.'
    ru: 'Имя {option.node} указано у нескольких узлов.'
  - en: 'Add a control plane node whose API server responds.'
    ru: 'Добавьте узел control plane, API-сервер которого отвечает.'
  - en: 'The cluster already has a running node named {option.node}.'
    ru: 'В кластере уже есть работающий узел с именем {option.node}.'
  - en: 'kubeadm needs the ConfigMap cluster-info in kube-public to join a node.'
    ru: 'Чтобы присоединить узел, kubeadm нужен ConfigMap cluster-info в kube-public.'
  - en: '{node} has etcd data, and may be the control plane of another cluster. Use a clean machine.'
    ru: 'На {node} есть данные etcd: возможно, это control plane другого кластера. Используйте чистую машину.'
  - en: '{node} has pods, and joining would delete their local data. Save what you need, and run kubeadm reset there.'
    ru: 'На {node} есть поды, и при присоединении их локальные данные будут удалены. Сохраните нужное и выполните там kubeadm reset.'
  - en: '{node} has files from an earlier kubeadm init or join. To set them aside, set the option reset={option.node}.'
    ru: 'На {node} остались файлы прежнего kubeadm init или join. Чтобы убрать их, задайте параметр reset={option.node}.'
  - en: 'Install kubeadm and the kubelet {primary.minor} on {node}.'
    ru: 'Установите на {node} kubeadm и kubelet {primary.minor}.'
  - en: 'Create a token on {node} that lasts one hour, encrypted for the new machine.'
    ru: 'Создать на {node} токен на один час, зашифрованный для новой машины.'
  - en: 'Run the preflight checks of kubeadm join on {node}.'
    ru: 'Выполнить на {node} предварительные проверки kubeadm join.'
  - en: 'From here on, the cluster schedules pods on the new node. To remove it, drain it and run kubeadm reset.'
    ru: 'С этого момента кластер назначает поды на новый узел. Чтобы удалить узел, выполните drain и kubeadm reset.'
  - en: 'the new node is registered and reports its status'
    ru: 'новый узел зарегистрирован и сообщает свое состояние'
  - en: '"yes" to delete the Nodes of the missing members, so that their pods start elsewhere'
    ru: '"yes", чтобы удалить объекты Node недостающих участников: их поды запустятся на других узлах'
  - en: 'Save and delete the Nodes {absent-names}, so that their pods start elsewhere.'
    ru: 'Сохранить и удалить объекты Node {absent-names}, чтобы их поды запустились на других узлах.'
  - en: 'The Nodes {absent-names} are deleted, and writes that only they hold will be lost. Their machines must stay powered off: their pods start elsewhere, and they would register again without their taints. Replace them with control-plane-node.'
    ru: 'Объекты Node {absent-names} будут удалены, а записи, которые есть только на этих узлах, будут потеряны. Эти машины должны оставаться выключенными: их поды запустятся на других узлах, а сами они зарегистрировались бы заново без taint. Замените их с помощью control-plane-node.'
  - en: 'etcd has its quorum'
    ru: 'у etcd есть кворум'
  - en: 'no member is failing'
    ru: 'все участники исправны'
  - en: 'all checked nodes respond'
    ru: 'все проверенные узлы отвечают'
  - en: 'the addresses match the configuration'
    ru: 'адреса совпадают с конфигурацией'
  - en: 'no upgrade was interrupted'
    ru: 'прерванных обновлений нет'
  - en: 'Download an etcd snapshot'
    ru: 'Скачать снимок etcd'
  - en: 'Copies a snapshot from a node to this computer, if its checksum is valid. It contains every Secret. Nothing is interrupted.'
    ru: 'Копирует снимок с узла на этот компьютер, если его контрольная сумма верна. Он содержит все объекты Secret. Работа не прерывается.'
  - en: 'Hostname of that node, if several have a file with this path'
    ru: 'Имя этого узла, если файл с таким путём есть на нескольких'
  - en: 'Has the snapshot'
    ru: 'Хранит снимок'
  - en: '{option.snapshot} differs between the nodes. Name the node whose file you mean.'
    ru: 'Файл {option.snapshot} различается на разных узлах. Укажите узел, файл с которого вам нужен.'
  - en: 'Offer {option.snapshot} on {node} for download.'
    ru: 'Подготовить {option.snapshot} на {node} к скачиванию.'
  - en: 'The snapshot on the node is still intact'
    ru: 'Снимок на узле не повреждён'
  - en: 'All etcd members, separated by commas; needed only if no node has a record of them'
    ru: 'Все участники etcd через запятую; нужно, только если ни на одном узле нет их списка'
  - en: 'Back up and update these files on {node}: {files}'
    ru: 'Сохранить резервные копии и обновить эти файлы на {node}: {files}'
  - en: 'No node has a complete record of the etcd members, so others may be running. Add the other control plane and etcd nodes; if they are a healthy majority, use etcd-member. If there are no others, set the option members={all.name}.'
    ru: 'Ни на одном узле нет полного списка участников etcd, поэтому другие могут работать. Добавьте остальные узлы control plane и etcd; если это исправное большинство, используйте etcd-member. Если других нет, задайте параметр members={all.name}.'
  - en: 'Other members have a quorum without {node}. If their data is right, use etcd-member instead, which loses no writes.'
    ru: 'У остальных участников есть кворум без {node}. Если их данные верны, используйте etcd-member: записи при этом не теряются.'
  - en: 'Publish the CA in cluster-info.'
    ru: 'Опубликовать CA в cluster-info.'
  - en: 'Replace the expiring certificates in these files on {node}: {due}'
    ru: 'Заменить истекающие сертификаты в этих файлах на {node}: {due}'
  - en: 'Restart these workloads in kube-system: {all.restarts}'
    ru: 'Перезапустить эти нагрузки в kube-system: {all.restarts}'
  - en: 'Restore these manifests of {target} on {node}: {outdated}'
    ru: 'Восстановить эти манифесты версии {target} на {node}: {outdated}'
  - en: 'Run kubeadm certs renew on {node} for {renewals}.'
    ru: 'Выполнить kubeadm certs renew на {node} для {renewals}.'
  - en: 'Stop the kubelet on {node}, and move these into the backups: {leftovers}'
    ru: 'Остановить kubelet на {node} и перенести в резервные копии: {leftovers}'
  - en: 'The CA is re-signed for 10 years. Restart the pods that use the API yourself, except those of the workloads that the last step names.'
    ru: 'CA переподписывается на 10 лет. Поды, которые обращаются к API, перезапустите сами, кроме нагрузок, названных в последнем шаге.'
  - en: 'The machines of these etcd members are running, but could not be inspected: {running}. Add them to the nodes. If they are a healthy majority, use etcd-member for the failed member.'
    ru: 'Машины этих участников etcd работают, но проверить их не удалось: {running}. Добавьте их в список узлов. Если это исправное большинство, восстановите отказавшего участника через etcd-member.'
  - en: 'These etcd members answer this computer, but not {node}: {answered}. Fix the network between them, and add them to the nodes. If they are a healthy majority, use etcd-member for the failed member.'
    ru: 'Эти участники etcd отвечают этому компьютеру, но не {node}: {answered}. Восстановите сеть между ними и добавьте их в список узлов. Если это исправное большинство, восстановите отказавшего участника через etcd-member.'
  - en: 'These etcd members are neither among the nodes nor fenced: {unlisted}. Add them to the nodes.'
    ru: 'Этих участников etcd нет ни среди узлов, ни в fenced: {unlisted}. Добавьте их в список узлов.'
  - en: 'These etcd members do not answer: {unknown}. They may be cut off by a network fault and still accept writes: then fix the network, add them to the nodes, and use etcd-member. Only if their machines are lost and stay down, set the option fenced={absent-names}.'
    ru: 'Эти участники etcd не отвечают: {unknown}. Возможно, они отрезаны сбоем сети и принимают записи: тогда восстановите сеть, добавьте их в список узлов и используйте etcd-member. Только если их машины потеряны и не включатся, задайте параметр fenced={absent-names}.'
  - en: 'You have declared that etcd has no other members than {option.members}. If another one is running, you will have two clusters.'
    ru: 'Вы указали, что в etcd нет других участников, кроме {option.members}. Если работает ещё один, получатся два кластера.'
  - en: '{node} answers, but could not be inspected, and may be an etcd member. Fix the login, then connect again. If it is part of a healthy majority, use etcd-member.'
    ru: '{node} отвечает, но проверить его не удалось, а он может быть участником etcd. Исправьте вход и подключитесь снова. Если он входит в исправное большинство, используйте etcd-member.'
