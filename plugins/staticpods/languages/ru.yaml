language: ru
texts:
  - en: 'Set the annotation that the error names to the runtime socket of the node.'
    ru: 'Запишите в аннотацию из ошибки сокет среды выполнения узла.'
  - en: 'Node {object} has no cri-socket annotation'
    ru: 'У узла {object} нет аннотации cri-socket'
  - en: 'Correct {object} in the kubeadm --config file, or the kubeadm flag that sets it.'
    ru: 'Исправьте {object} в файле --config для kubeadm или флаг kubeadm, который задаёт это поле.'
  - en: 'kubeadm rejects the value of {object}'
    ru: 'kubeadm отклоняет значение {object}'
  - en: 'Retype the command on one line. Look for a pasted backslash, a typographic dash or a misplaced space.'
    ru: 'Наберите команду заново в одну строку. Поищите лишнюю обратную косую черту, тире или пробел.'
  - en: 'The command line has a stray argument'
    ru: 'В командной строке есть лишний аргумент'
  - en: 'Verify that kubeadm init finished. Run kubeadm init phase bootstrap-token to recreate the RoleBinding.'
    ru: 'Убедитесь, что kubeadm init завершился. Выполните kubeadm init phase bootstrap-token, чтобы пересоздать RoleBinding.'
  - en: 'Token discovery fails: anonymous access to cluster-info is not granted'
    ru: 'Обнаружение по токену не работает: нет анонимного доступа к cluster-info'
  - en: 'Use a list of name and value pairs in v1beta4, and a map in v1beta3.'
    ru: 'В v1beta4 используйте список пар name и value, в v1beta3 — словарь.'
  - en: 'The format of {object} does not match the kubeadm API version'
    ru: 'Формат {object} не соответствует версии API kubeadm'
  - en: 'Move these settings into the configuration file.'
    ru: 'Перенесите эти параметры в файл конфигурации.'
  - en: 'kubeadm does not accept {object} together with --config'
    ru: 'kubeadm не принимает {object} вместе с --config'
  - en: '--certificate-key does not match the uploaded certificates'
    ru: '--certificate-key не подходит к загруженным сертификатам'
  - en: 'Run kubeadm init phase upload-certs --upload-certs on a working control plane node, then join with the --certificate-key that it prints.'
    ru: 'Выполните kubeadm init phase upload-certs --upload-certs на работающем узле control plane и присоедините узел с полученным --certificate-key.'
  - en: 'The shared certificates were not copied to the joining control plane node'
    ru: 'Общие сертификаты не скопированы на присоединяемый узел control plane'
  - en: 'Set controlPlaneEndpoint in the kubeadm-config ConfigMap, and add that address to the API server certificate and the kubeconfigs.'
    ru: 'Задайте controlPlaneEndpoint в ConfigMap kubeadm-config и добавьте этот адрес в сертификат API-сервера и в файлы kubeconfig.'
  - en: 'The cluster was created without controlPlaneEndpoint'
    ru: 'Кластер создан без controlPlaneEndpoint'
  - en: 'Install the kubeadm that matches the target version, and upgrade one minor version at a time.'
    ru: 'Установите kubeadm целевой версии и обновляйтесь на одну минорную версию за раз.'
  - en: 'Version skew: this kubeadm does not support the cluster or target version'
    ru: 'Расхождение версий: этот kubeadm не поддерживает текущую или целевую версию кластера'
  - en: Manifests valid
    ru: Манифесты корректны
  - en: Not all running
    ru: Запущены не все
  - en: Restarting
    ru: Перезапускаются
  - en: Wrong etcd address in kube-apiserver --etcd-servers
    ru: Неверный адрес etcd в --etcd-servers у kube-apiserver
  - en: kube-apiserver on {node} points to etcd at {static-pods.other-etcd}, but etcd listens on a different address
    ru: kube-apiserver на {node} обращается к etcd по адресу {static-pods.other-etcd}, но etcd слушает другой адрес
  - en: >-
      The API server's --etcd-servers must be among etcd's --listen-client-urls. Otherwise, the API server times out
      waiting for etcd and exits.
    ru: >-
      Адрес из --etcd-servers API-сервера должен входить в --listen-client-urls etcd. Иначе API-сервер завершается, не
      дождавшись etcd.
  - en: kube-apiserver goes into CrashLoopBackOff, and API requests to this node fail.
    ru: kube-apiserver переходит в CrashLoopBackOff, запросы к API на этом узле не проходят.
  - en: >-
      etcd is running, the API server fails its liveness check, and --etcd-servers has an address that the local etcd
      does not listen on.
    ru: >-
      etcd работает, API-сервер не проходит проверку liveness, а в --etcd-servers указан адрес, который локальный etcd
      не слушает.
  - en: Compare --etcd-servers with --listen-client-urls.
    ru: Сравните --etcd-servers и --listen-client-urls.
  - en: Back up kube-apiserver.yaml outside the manifests directory, then correct --etcd-servers.
    ru: Сохраните резервную копию kube-apiserver.yaml вне каталога манифестов и исправьте --etcd-servers.
  - en: The kubelet restarts the API server immediately.
    ru: kubelet сразу перезапустит API-сервер.
  - en: --etcd-servers address that the local etcd does not listen on
    ru: Адрес из --etcd-servers, который локальный etcd не слушает
  - en: >-
      The kubelet restarts the API server. With a single control plane node, the API is unavailable during the restart.
    ru: kubelet перезапустит API-сервер. Если узел control plane один, API на это время будет недоступен.
  - en: File referenced in a control plane manifest is missing
    ru: Отсутствует файл, указанный в манифесте control plane
  - en: 'A control plane component on {node} cannot start: {static-pods.absent-file} is missing'
    ru: 'Компонент control plane на {node} не запускается: отсутствует {static-pods.absent-file}'
  - en: >-
      etcd and the API server exit immediately if a certificate, key or configuration file set in their flags is
      missing.
    ru: etcd и API-сервер сразу завершаются, если нет сертификата, ключа или файла конфигурации, указанного в их флагах.
  - en: >-
      The affected component goes into CrashLoopBackOff. If it is etcd or kube-apiserver, the API on this node is
      unavailable.
    ru: >-
      Затронутый компонент переходит в CrashLoopBackOff. Если это etcd или kube-apiserver, API на этом узле недоступен.
  - en: >-
      A file referenced in a manifest does not exist. In addition, a control plane component is unhealthy or has logged
      "no such file or directory" in the last 30 minutes.
    ru: >-
      Указанный в манифесте файл не существует. При этом компонент control plane неисправен или за последние 30 минут
      писал в лог "no such file or directory".
  - en: Find the missing file's path in the pod logs.
    ru: Найдите путь к отсутствующему файлу в логах подов.
  - en: Restore the file from a backup. kubeadm can reissue a certificate and its key if the CA key is present.
    ru: Восстановите файл из резервной копии. Сертификат с ключом можно перевыпустить через kubeadm, если есть ключ CA.
  - en: >-
      Generates only missing files. Move any incomplete pair (a certificate without its key) out of the directory first.
    ru: Создаются только недостающие файлы. Неполную пару (сертификат без ключа) сначала уберите из каталога.
  - en: Check the API server's /readyz endpoint; the kubelet restarts the pod automatically.
    ru: Проверьте эндпоинт /readyz API-сервера; kubelet перезапустит под автоматически.
  - en: Health check (healthz)
    ru: Проверка состояния (healthz)
  - en: kube-controller-manager responds on /healthz
    ru: kube-controller-manager отвечает на /healthz
  - en: 'healthz check failed: {subject}'
    ru: 'Проверка healthz не пройдена: {subject}'
  - en: The kube-controller-manager health port does not respond
    ru: Порт healthz kube-controller-manager не отвечает
  - en: healthz reports kube-controller-manager as unhealthy
    ru: healthz сообщает о неисправности kube-controller-manager
  - en: kube-controller-manager was not queried
    ru: kube-controller-manager не опрашивался
  - en: kube-scheduler responds on /healthz
    ru: kube-scheduler отвечает на /healthz
  - en: The kube-scheduler health port does not respond
    ru: Порт healthz kube-scheduler не отвечает
  - en: healthz reports kube-scheduler as unhealthy
    ru: healthz сообщает о неисправности kube-scheduler
  - en: kube-scheduler was not queried
    ru: kube-scheduler не опрашивался
  - en: kube-controller-manager health endpoint
    ru: Эндпоинт healthz kube-controller-manager
  - en: kube-scheduler health endpoint
    ru: Эндпоинт healthz kube-scheduler
  - en: Control plane component cannot find a file
    ru: Компонент control plane не находит файл
  - en: all control plane containers on this node are running, and its API server serves cluster data
    ru: 'на этом узле работают все контейнеры control plane, а API-сервер отдаёт данные кластера'
  - en: kubeadm upgrade is incomplete
    ru: kubeadm upgrade не завершён
  - en: >-
      kubeadm replaces the static pod manifests one at a time. Some have the new version, and the others are still in
      its temporary directory.
    ru: >-
      kubeadm заменяет манифесты статических подов по одному. Часть уже обновлена, остальные ещё находятся в его
      временном каталоге.
  - en: Control plane components on the node run different Kubernetes versions until the upgrade is completed.
    ru: Пока обновление не завершено, компоненты control plane на узле работают на разных версиях Kubernetes.
  - en: >-
      The static pod manifests specify different Kubernetes versions, and a kubeadm-upgraded-manifests directory is left
      on the node.
    ru: >-
      В манифестах статических подов указаны разные версии Kubernetes, а на узле остался каталог
      kubeadm-upgraded-manifests.
  - en: Check that kubeadm is no longer running.
    ru: Убедитесь, что kubeadm уже не выполняется.
  - en: Run the same kubeadm upgrade command again. It is idempotent.
    ru: 'Повторите ту же команду kubeadm upgrade: повторный запуск безопасен.'
  - en: Unknown or invalid flag in a control plane manifest
    ru: Неизвестный или некорректный флаг в манифесте control plane
  - en: kube-apiserver on {node} rejects {seen.flag} and exits immediately
    ru: kube-apiserver на {node} отклоняет {seen.flag} и сразу завершается
  - en: kube-controller-manager on {node} rejects {seen.flag} and exits immediately
    ru: kube-controller-manager на {node} отклоняет {seen.flag} и сразу завершается
  - en: kube-scheduler on {node} rejects {seen.flag} and exits immediately
    ru: kube-scheduler на {node} отклоняет {seen.flag} и сразу завершается
  - en: etcd on {node} rejects {seen.flag} and exits immediately
    ru: etcd на {node} отклоняет {seen.flag} и сразу завершается
  - en: A control plane container on {node} rejects {seen.flag} and exits immediately
    ru: Контейнер control plane на {node} отклоняет {seen.flag} и сразу завершается
  - en: The process exits at startup, and the kubelet restarts it with an increasing delay (CrashLoopBackOff).
    ru: Процесс завершается при запуске, а kubelet перезапускает его с растущей задержкой (CrashLoopBackOff).
  - en: >-
      The component exits at startup and goes into CrashLoopBackOff. If it is etcd or kube-apiserver, the API on this
      node is unavailable.
    ru: >-
      Компонент завершается при запуске и переходит в CrashLoopBackOff. Если это etcd или kube-apiserver, API на этом
      узле недоступен.
  - en: >-
      A control plane component is down, and logs report an unknown flag, an invalid flag value or an unknown admission
      plugin.
    ru: >-
      Компонент control plane не работает, а в логах есть ошибка о неизвестном флаге, недопустимом значении флага или
      неизвестном admission-плагине.
  - en: Find the rejected flag in the static pod manifests.
    ru: Найдите в манифестах статических подов флаг из сообщения об ошибке.
  - en: Back up the manifests to another directory.
    ru: Сохраните копию манифестов в другом каталоге.
  - en: Correct the rejected flag in its manifest. The kubelet restarts the pod automatically.
    ru: Исправьте отклонённый флаг в его манифесте. kubelet перезапустит под автоматически.
  - en: The component restarts.
    ru: Компонент перезапустится.
  - en: Unknown flag in a control plane manifest
    ru: Неизвестный флаг в манифесте control plane
  - en: Control plane component has an invalid flag
    ru: Недопустимый флаг компонента control plane
  - en: Unknown admission plugin or API group in kube-apiserver flags
    ru: Неизвестный admission-плагин или группа API во флагах kube-apiserver
  - en: 'The kubelet recreates the modified static pod; other pods are not affected.'
    ru: 'kubelet пересоздаст изменённый статический под; остальные поды не затрагиваются.'
  - en: Static pod hostPath does not exist
    ru: Путь hostPath статического пода не существует
  - en: '{subject} on {node} cannot start: a host path that it mounts is missing or has the wrong type'
    ru: '{subject} на {node} не запускается: монтируемый путь хоста отсутствует или имеет другой тип'
  - en: >-
      A hostPath of type Directory, File or Socket must exist before the pod starts. The kubelet waits indefinitely, and the container logs nothing
      because it never runs. Typically, the manifest references an audit policy, encryption configuration or log directory that exists only on another
      node.
    ru: >-
      hostPath типа Directory, File или Socket должен существовать до запуска пода. kubelet ждёт бесконечно, а логов контейнера нет, так как он не
      запускался. Типичный случай: в манифесте указан путь к политике аудита, конфигурации шифрования или каталогу логов, который есть только на
      другом узле.
  - en: The static pod never starts (FailedMount), so its component is down on this node.
    ru: Статический под не запускается (FailedMount), и его компонент на этом узле не работает.
  - en: A hostPath in a static pod manifest does not exist on the node or does not match its declared type.
    ru: Путь hostPath из манифеста статического пода не существует на узле или не соответствует указанному типу.
  - en: Find the failing hostPath.
    ru: Найдите проблемный hostPath.
  - en: 'Copy the missing file from another control plane node, or create the missing directory. The kubelet retries the mount within 2 minutes.'
    ru: Скопируйте недостающий файл с другого узла control plane или создайте нужный каталог. kubelet повторит монтирование в течение 2 минут.
  - en: >-
      Or back up the manifest to another directory, then remove the hostPath volume, its mount and the flag that uses
      the path.
    ru: >-
      Либо сохраните резервную копию манифеста в другом каталоге и удалите том hostPath, его точку монтирования и флаг с
      этим путём.
  - en: Only creates a backup.
    ru: Только создаёт резервную копию.
  - en: hostPath type check failed
    ru: Проверка типа hostPath не пройдена
  - en: Image in a control plane manifest cannot be pulled (ImagePullBackOff)
    ru: Образ из манифеста control plane не скачивается (ImagePullBackOff)
  - en: 'A control plane pod on {node} cannot start: its image is not on the node and cannot be pulled'
    ru: 'Под control plane на {node} не запускается: его образа нет на узле, и скачать его не удаётся'
  - en: >-
      A static pod's image must be on the node or available from the registry. With a mistyped tag or no outbound
      access, the pod cannot start.
    ru: >-
      Образ статического пода должен быть на узле или доступен в реестре. При опечатке в теге или без доступа к внешней
      сети под не запустится.
  - en: The static pod stays in ErrImagePull or ImagePullBackOff, so its component is down on this node.
    ru: Статический под остаётся в ErrImagePull или ImagePullBackOff, и его компонент на этом узле не работает.
  - en: >-
      An image specified in a manifest is not on the node. In addition, a control plane component is not running or had
      an image pull error in the last 10 minutes.
    ru: >-
      На узле нет образа, указанного в манифесте. При этом компонент control plane не запущен или за последние 10 минут
      была ошибка скачивания его образа.
  - en: Compare the images on the node with those in the manifests.
    ru: Сравните образы на узле с указанными в манифестах.
  - en: Correct the image name in the manifest, or pull the images for this kubeadm version.
    ru: Исправьте имя образа в манифесте или скачайте образы для этой версии kubeadm.
  - en: If the registry is unreachable, import the image from a file with ctr -n k8s.io images import.
    ru: Если реестр недоступен, импортируйте образ из файла командой ctr -n k8s.io images import.
  - en: Image specified in a manifest but missing from the node
    ru: Образ из манифеста, отсутствующий на узле
  - en: Control plane pod is waiting for an image pull
    ru: Под control plane ждёт скачивания образа
  - en: Duplicate static pod manifest in the manifests directory
    ru: Дубликат манифеста статического пода в каталоге манифестов
  - en: Multiple files in the manifests directory on {node} define the same pod
    ru: Несколько файлов в каталоге манифестов на {node} описывают один под
  - en: >-
      The kubelet reads every file in the directory except dotfiles, so it also reads backups. The manifests override
      each other, and the pod keeps restarting.
    ru: >-
      kubelet читает все файлы каталога, имена которых не начинаются с точки, в том числе резервные копии. Манифесты
      перекрывают друг друга, и под постоянно перезапускается.
  - en: >-
      The static pod restarts repeatedly or runs with an outdated spec. Manifest edits and kubeadm upgrade may not take
      effect.
    ru: >-
      Статический под постоянно перезапускается или работает со старой спецификацией. Правки манифеста и kubeadm upgrade
      могут не применяться.
  - en: Two or more files in the kubelet's manifests directory define the same pod.
    ru: Два или более файла в каталоге манифестов kubelet описывают один и тот же под.
  - en: List the manifests directory, including hidden files.
    ru: Выведите содержимое каталога манифестов, включая скрытые файлы.
  - en: Move the duplicate out of the manifests directory; keep the intended file.
    ru: Уберите дубликат из каталога манифестов, оставив нужный файл.
  - en: 'Make sure you keep the correct file: the kubelet runs the one that remains.'
    ru: 'Не перепутайте файлы: kubelet будет использовать тот манифест, который останется в каталоге.'
  - en: Restart the kubelet to clear the duplicate manifest from its cache.
    ru: Перезапустите kubelet, чтобы убрать дубликат манифеста из его кеша.
  - en: kubelet still runs the old pod after a manifest change
    ru: После замены манифеста kubelet не пересоздал под
  - en: Move the duplicate {static-pods.copy} out of the manifests directory
    ru: Убрать дубликат {static-pods.copy} из каталога манифестов
  - en: 'The kubelet restarts and uses the remaining manifest; the static pod may also restart.'
    ru: 'kubelet перезапустится и применит оставшийся манифест; статический под тоже может перезапуститься.'
  - en: Move the duplicate manifest to the backup directory.
    ru: Перенесите дубликат манифеста в каталог резервных копий.
  - en: Static pod manifest cannot be parsed
    ru: Ошибка разбора манифеста статического пода
  - en: A manifest on {node} cannot be parsed
    ru: Не удаётся разобрать манифест на {node}
  - en: The kubelet skips files it cannot parse; after the next kubelet restart, the component no longer runs.
    ru: >-
      kubelet пропускает файлы, которые не может разобрать; после следующего перезапуска kubelet компонент работать не
      будет.
  - en: The kubelet ignores the manifest. The component stops on this node no later than the next kubelet restart.
    ru: kubelet игнорирует манифест. Компонент на этом узле остановится не позднее следующего перезапуска kubelet.
  - en: >-
      A file in the manifests directory fails to parse, or the kubelet logged a manifest parse error in the last minute.
    ru: >-
      Файл в каталоге манифестов не удаётся разобрать, либо в логе kubelet за последнюю минуту есть ошибка разбора
      манифеста.
  - en: Find the parse error in the kubelet log.
    ru: Найдите ошибку разбора в логе kubelet.
  - en: 'Copy the manifest out of {path.manifests}, fix the parse error in the copy, and move it back.'
    ru: 'Скопируйте манифест из {path.manifests} в другой каталог, исправьте в копии ошибку разбора и верните её на место.'
  - en: The kubelet starts the pod immediately.
    ru: kubelet сразу запустит под.
  - en: kubelet failed to parse a manifest when the file changed
    ru: kubelet не смог разобрать манифест в момент изменения файла
  - en: Control plane static pod manifest is missing
    ru: Отсутствует манифест статического пода control plane
  - en: '{node} has no manifest for {static-pods.no-manifest} in {static-pods.directory}'
    ru: Нет манифеста {static-pods.no-manifest} в {static-pods.directory} на {node}
  - en: >-
      The kubelet runs static pods only from its manifests directory. Moving a manifest out (as a backup, or in an aborted upgrade) stops the
      component and everything that depends on it.
    ru: >-
      kubelet запускает статические поды только из каталога манифестов. Если убрать оттуда манифест (при резервном копировании или прерванном
      обновлении), остановится компонент и всё, что от него зависит.
  - en: >-
      The component does not run on this node. With a single control plane node, the API is down, new pods stay Pending,
      or workloads are not reconciled, depending on the component.
    ru: >-
      Компонент на этом узле не работает. Если узел control plane один, то в зависимости от компонента недоступен API,
      новые поды остаются в Pending или не работают контроллеры.
  - en: A component expected on this control plane node has no manifest in the static pod directory and is not running.
    ru: >-
      У компонента, который должен работать на этом узле control plane, нет манифеста в каталоге статических подов, и он
      не запущен.
  - en: 'Search for the manifest: kubeadm keeps backups in {path.kubernetes}/tmp.'
    ru: 'Найдите манифест: kubeadm хранит резервные копии в {path.kubernetes}/tmp.'
  - en: >-
      Restore the manifest. If there is no backup, regenerate it: kubeadm init phase etcd local, or kubeadm init phase
      control-plane NAME.
    ru: >-
      Восстановите манифест. Если резервной копии нет, сгенерируйте его: kubeadm init phase etcd local или kubeadm init
      phase control-plane NAME.
  - en: >-
      Pass the cluster's configuration to kubeadm, or the manifest will differ from the original. Data in
      {path.etcd-data} is preserved.
    ru: >-
      Передайте kubeadm конфигурацию кластера, иначе манифест будет отличаться от прежнего. Данные в {path.etcd-data}
      сохранятся.
  - en: Verify that the container starts within 2 minutes.
    ru: Убедитесь, что контейнер запустился в течение 2 минут.
  - en: Control plane manifests
    ru: Манифесты control plane
  - en: The manifests directory {static-pods.directory} does not exist
    ru: Каталог манифестов {static-pods.directory} не существует
  - en: No etcd manifest in {static-pods.directory}
    ru: В {static-pods.directory} нет манифеста etcd
  - en: No kube-apiserver manifest in {static-pods.directory}
    ru: В {static-pods.directory} нет манифеста kube-apiserver
  - en: No kube-controller-manager manifest in {static-pods.directory}
    ru: В {static-pods.directory} нет манифеста kube-controller-manager
  - en: No kube-scheduler manifest in {static-pods.directory}
    ru: В {static-pods.directory} нет манифеста kube-scheduler
  - en: All expected manifests are present
    ru: Все нужные манифесты на месте
  - en: Could not determine which manifests this node should have
    ru: 'Не удалось определить, какие манифесты должны быть на узле'
  - en: kube-apiserver cannot reach etcd
    ru: kube-apiserver не может подключиться к etcd
  - en: kube-controller-manager is not responding on its port
    ru: kube-controller-manager не отвечает на своём порту
  - en: kubelet is deleting a control plane pod whose manifest was removed
    ru: kubelet удаляет под control plane, манифеста которого больше нет
  - en: kubelet staticPodPath differs from the kubeadm manifests directory
    ru: staticPodPath у kubelet не совпадает с каталогом манифестов kubeadm
  - en: 'Manual edits to the lost manifest are not restored, including authentication, authorization and TLS settings.'
    ru: 'Ручные правки потерянного манифеста не восстановятся, включая настройки аутентификации, авторизации и TLS.'
  - en: kubelet failed to admit a control plane pod and does not retry
    ru: kubelet отклонил под control plane и больше не пытается его запустить
  - en: >-
      The kubelet on {node} rejected a static pod at admission and does not retry although the manifest exists
    ru: >-
      kubelet на {node} отклонил статический под и больше не пытается его запустить, хотя манифест на месте
  - en: >-
      The kubelet decides whether to admit a static pod when it reads the manifest. If the pod's resource requests do
      not fit at that moment, it stays rejected until the kubelet restarts or the manifest changes. This can happen when
      too many resources are reserved, or when a newly started kubelet has no disk stats yet and sees no ephemeral
      storage.
    ru: >-
      kubelet решает, допустить ли статический под к запуску, при чтении манифеста. Если в этот момент ресурсов для
      requests пода не хватает, он не запустится до перезапуска kubelet или изменения манифеста. Так бывает, если
      зарезервировано слишком много ресурсов или если только что запущенный kubelet ещё не получил данные о диске и
      считает объём ephemeral storage нулевым.
  - en: The control plane component stays down on this node until the kubelet restarts or the manifest changes.
    ru: Компонент control plane на этом узле не работает до перезапуска kubelet или изменения манифеста.
  - en: >-
      The kubelet logged "Failed to admit pod" for a control plane pod, and a component has a manifest but no running
      process.
    ru: >-
      В логе kubelet есть "Failed to admit pod" для пода control plane, а у компонента есть манифест, но нет запущенного
      процесса.
  - en: Check the kubelet log to see why the pod was rejected.
    ru: Найдите в логе kubelet, почему под отклонен.
  - en: Restart the kubelet so that it retries the static pod with up-to-date node capacity data.
    ru: 'Перезапустите kubelet, чтобы он повторил запуск пода с актуальными данными о ресурсах узла.'
  - en: Existing containers keep running.
    ru: Запущенные контейнеры продолжат работать.
  - en: If admission fails again, lower the pod's requests or the kubelet's reservations (systemReserved, kubeReserved).
    ru: 'Если под снова отклонён, уменьшите его requests или объём зарезервированных ресурсов в настройках kubelet (systemReserved, kubeReserved).'
  - en: Static pod processes
    ru: Процессы статических подов
  - en: etcd has a manifest but is not running
    ru: Манифест etcd есть, но процесс не запущен
  - en: kube-apiserver has a manifest but is not running
    ru: Манифест kube-apiserver есть, но процесс не запущен
  - en: kube-controller-manager has a manifest but is not running
    ru: Манифест kube-controller-manager есть, но процесс не запущен
  - en: kube-scheduler has a manifest but is not running
    ru: Манифест kube-scheduler есть, но процесс не запущен
  - en: All control plane static pods are running
    ru: Все статические поды control plane работают
  - en: No manifests found, or no process data
    ru: Манифесты не найдены или нет данных о процессах
  - en: kubelet rejected a control plane pod at admission
    ru: kubelet отклонил под control plane на этапе admission
  - en: The kubelet restarts; containers keep running.
    ru: kubelet перезапустится; контейнеры продолжат работать.
  - en: Control plane role detection
    ru: 'Проверка, входит ли узел в control plane'
  - en: Static pod directory listing
    ru: Содержимое каталога статических подов
  - en: Static pod hostPath volumes
    ru: Тома hostPath статических подов
  - en: '{subject} mounts a hostPath that does not match its declared type: {static-pods.bad-host-path}'
    ru: '{subject} монтирует hostPath, не соответствующий указанному типу: {static-pods.bad-host-path}'
  - en: Static pod hostPath volumes match their declared types
    ru: Тома hostPath статических подов соответствуют указанным типам
  - en: Manifests are missing or were not read
    ru: Манифесты отсутствуют или не прочитаны
  - en: hostPath mounts in the manifests
    ru: Пути hostPath в манифестах
  - en: Stray manifest files
    ru: Лишние файлы манифестов
  - en: One of the manifests ({static-pods.files}) is a backup file, and the kubelet loads it too
    ru: 'Среди манифестов ({static-pods.files}) есть резервная копия: kubelet загружает и её'
  - en: No backup files in the manifests directory
    ru: В каталоге манифестов нет резервных копий
  - en: The manifests directory was not read
    ru: Каталог манифестов не прочитан
  - en: Control plane hostNetwork
    ru: hostNetwork у control plane
  - en: '{subject} does not use hostNetwork, so it waits for the pod network, which cannot start without this component'
    ru: '{subject} не использует hostNetwork и ждёт сеть подов, а она не запустится без этого компонента'
  - en: 'Control plane pods have hostNetwork: true and need no pod network'
    ru: 'У подов control plane задано hostNetwork: true, сеть подов им не нужна'
  - en: Manifests were not collected
    ru: Данные о манифестах не собраны
  - en: Control plane pod priority
    ru: Приоритет подов control plane
  - en: 'kube-apiserver has no PriorityClass: a graceful node shutdown may stop it together with regular pods'
    ru: 'У kube-apiserver нет PriorityClass: при штатном выключении узла он может быть остановлен вместе с обычными подами'
  - en: Control plane pods have a system PriorityClass
    ru: У подов control plane системный PriorityClass
  - en: No kubeadm manifests found
    ru: Манифесты kubeadm не найдены
  - en: Manifest syntax
    ru: Синтаксис манифестов
  - en: 'A manifest cannot be parsed: {static-pods.invalid}'
    ru: 'Не удаётся разобрать манифест: {static-pods.invalid}'
  - en: 'Multiple files define the same pod: {static-pods.duplicate}'
    ru: 'Несколько файлов описывают один под: {static-pods.duplicate}'
  - en: All manifests parse successfully
    ru: Все манифесты разобраны без ошибок
  - en: No manifests found
    ru: Манифесты не найдены
  - en: Kubernetes versions in manifests
    ru: Версии Kubernetes в манифестах
  - en: 'The manifests specify different Kubernetes versions: an upgrade is incomplete'
    ru: 'В манифестах указаны разные версии Kubernetes: обновление не завершено'
  - en: All manifests use {static-pods.apiserver-version}
    ru: Во всех манифестах версия {static-pods.apiserver-version}
  - en: Static pod manifests
    ru: Манифесты статических подов
  - en: Missing file referenced in a manifest
    ru: Отсутствующий файл, указанный в манифесте
  - en: Files, images and etcd address in the manifests
    ru: Файлы, образы и адрес etcd в манифестах
  - en: Control plane component rejects a flag value
    ru: Компонент control plane отклоняет значение флага
  - en: Control plane component reports an unknown flag
    ru: Компонент control plane сообщает о неизвестном флаге
  - en: Control plane component does not recognize a configured flag
    ru: Компонент control plane не распознаёт заданный флаг
  - en: kubelet repeatedly stops a control plane container
    ru: kubelet постоянно останавливает контейнер control plane
  - en: Static pods
    ru: Статические поды
  - en: The kubelet starts static pods directly, without the API server.
    ru: kubelet запускает статические поды напрямую, без API-сервера.
  - en: audit
    ru: аудит
  - en: admission
    ru: admission
  - en: authorization
    ru: авторизация
  - en: encryption
    ru: шифрование
  - en: authentication
    ru: аутентификация
  - en: storage
    ru: хранилище
  - en: isolation
    ru: изоляция
  - en: cluster
    ru: кластер
  - en: 'This kubeadm version rejects an empty KUBELET_KUBEADM_ARGS in kubeadm-flags.env'
    ru: 'Эта версия kubeadm не принимает пустой KUBELET_KUBEADM_ARGS в kubeadm-flags.env'
  - en: 'Use the latest kubeadm patch release, or add a harmless flag such as --v=0, and retry.'
    ru: 'Установите последний патч kubeadm или добавьте безвредный флаг, например --v=0, и повторите.'
  - en: 'A leftover kubeconfig has a different {object}'
    ru: 'В оставшемся kubeconfig другое значение: {object}'
  - en: 'Move that kubeconfig aside, and rerun the phase to regenerate it.'
    ru: 'Уберите этот kubeconfig и повторите фазу, чтобы создать его заново.'
  - en: 'The advertise address {object} is not a routable node address'
    ru: 'Объявляемый адрес {object} не является маршрутизируемым адресом узла'
  - en: 'Set --apiserver-advertise-address to an IP address of the node, and verify that it has a default route.'
    ru: 'Укажите в --apiserver-advertise-address IP-адрес узла и проверьте маршрут по умолчанию.'
  - en: 'Instead of these steps, you can use the guided recovery upgrade-finish or upgrade-rollback.'
    ru: 'Вместо этих шагов можно запустить пошаговое восстановление upgrade-finish или upgrade-rollback.'
  - en: 'Generate the kube-{with.name} manifest.'
    ru: 'Создать манифест kube-{with.name}.'
  - en: 'kube-apiserver log after a manifest edit'
    ru: 'Лог kube-apiserver после правки манифеста'
  - en: 'Invalid YAML in {subject} on {node}: {static-pods.misaligned-flag} is misaligned'
    ru: 'Ошибка YAML в {subject} на {node}: неверный отступ у {static-pods.misaligned-flag}'
  - en: '{subject} on {node} cannot be parsed'
    ru: 'Не удаётся разобрать {subject} на {node}'
  - en: 'Correct the indentation of {static-pods.misaligned-flag} in {subject}'
    ru: 'Исправить отступ у {static-pods.misaligned-flag} в {subject}'
  - en: 'Align the flags with the name of the program. Their names and values do not change.'
    ru: 'Выровнять флаги по имени программы. Их имена и значения не меняются.'
  - en: 'Flags that a duplicate manifest overrides'
    ru: 'Флаги, которые переопределяет дубликат манифеста'
  - en: '{subject} runs with other flags than its manifest has: {static-pods.overridden}'
    ru: '{subject} запущен не с теми флагами, что указаны в его манифесте: {static-pods.overridden}'
  - en: 'The kubelet on {node} runs the copy {static-pods.copy}'
    ru: 'kubelet на {node} запускает копию {static-pods.copy}'
  - en: 'Duplicate manifests'
    ru: 'Дубликаты манифестов'
  - en: 'No manifest is overridden by a copy'
    ru: 'Ни один манифест не переопределён копией'
  - en: 'A control plane component on {node} cannot start: {seen.file} is missing'
    ru: 'Компонент control plane на {node} не запускается: нет файла {seen.file}'
  - en: 'The kubelet recreates the static pod. If the kubeadm-config ConfigMap has the earlier value, change it there too before the next upgrade.'
    ru: 'kubelet пересоздаст статический под. Если прежнее значение есть и в ConfigMap kubeadm-config, измените его там до следующего обновления.'
