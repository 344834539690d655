cause: control-plane-file-missing
component: static-pods
title: File referenced in a control plane manifest is missing
sentence: 'A control plane component on {node} cannot start: {static-pods.absent-file} is missing'
object:
  - {file: '{static-pods.absent-file}', actual: missing, expected: present}
  - {file: '{seen.file}', actual: missing, expected: present, sentence: 'A control plane component on {node} cannot start: {seen.file} is missing'}
  - {file: '{path.kubernetes}'}
messages:
  - 'open {path.kubernetes}/...: no such file or directory'
why: etcd and the API server exit immediately if a certificate, key or configuration file set in their flags is missing.
impact: >-
  The affected component goes into CrashLoopBackOff. If it is etcd or kube-apiserver, the API on this node is
  unavailable.
diagnosis: >-
  A file referenced in a manifest does not exist. In addition, a control plane component is unhealthy or has logged "no
  such file or directory" in the last 30 minutes.
proof:
  any:
    - all:
        - static-pods.absent-file exists or static-pods.unmounted-file exists
        - seen static-pods.log.file-missing within 30 minutes
    - static-pods.absent-file[kube-apiserver] exists and check apiserver.live is failed
    - static-pods.absent-file[etcd] exists and check etcd.answering is failed
    - static-pods.absent-file[kube-scheduler] exists and check scheduler.healthy is failed
    - static-pods.absent-file[kube-controller-manager] exists and check controller-manager.healthy is failed
supports:
  - moderate: static-pods.absent-file exists
  - moderate: seen static-pods.log.file-missing
contradicts:
  - moderate: static-pods.absent-file does not exist
  - moderate: seen apiserver.log.encryption-file-missing
prior: 0.25
decidedBy: [static-pods.named, etcd.log, apiserver.log]
repair:
  if: every static-pods.absent-file matches "^{path.pki}/(apiserver-etcd-client|apiserver-kubelet-client|front-proxy-client|etcd/server|etcd/peer)\.(crt|key)$"
  changes:
    - {if: 'static-pods.absent-file contains "/apiserver-etcd-client."', file: '{path.pki}/apiserver-etcd-client.crt', do: regenerate}
    - {if: 'static-pods.absent-file contains "/apiserver-kubelet-client."', file: '{path.pki}/apiserver-kubelet-client.crt', do: regenerate}
    - {if: 'static-pods.absent-file contains "/front-proxy-client."', file: '{path.pki}/front-proxy-client.crt', do: regenerate}
    - {if: 'static-pods.absent-file contains "/etcd/server."', file: '{path.pki}/etcd/server.crt', do: regenerate}
    - {if: 'static-pods.absent-file contains "/etcd/peer."', file: '{path.pki}/etcd/peer.crt', do: regenerate}
steps:
  - text: Find the missing file's path in the pod logs.
    command: grep -h 'no such file' /var/log/pods/kube-system_*/*/*.log | tail -n 5
  - text: Restore the file from a backup. kubeadm can reissue a certificate and its key if the CA key is present.
    command: kubeadm init phase certs all
    risk: >-
      Generates only missing files. Move any incomplete pair (a certificate without its key) out of the directory first.
  - text: Check the API server's /readyz endpoint; the kubelet restarts the pod automatically.
    command: kubectl get --raw '/readyz?verbose' --kubeconfig {path.admin-kubeconfig}
sources: [https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-init-phase/#cmd-phase-certs]

checks:
  controller-manager.healthy:
    component: controller-manager
    title: Health check (healthz)
    showsHealth: true
    state: true
    outcomes:
      - {if: 'controller-manager.healthz in [200, 401, 403]', healthy: 'kube-controller-manager responds on /healthz'}
      - {if: controller-manager.healthz-failing exists, failed: 'healthz check failed: {subject}'}
      - if:
          all:
            - controller-manager.healthz-curl in [7, 28]
            - any: [controller-manager.manifest-file is present, controller-manager.kubeconfig-file is present, controller-manager.written exists]
        failed: The kube-controller-manager health port does not respond
      - {if: controller-manager.healthz at least 500, failed: 'healthz reports kube-controller-manager as unhealthy'}
    otherwise: {unknown: 'kube-controller-manager was not queried'}

  scheduler.healthy:
    component: scheduler
    title: Health check (healthz)
    showsHealth: true
    state: true
    outcomes:
      - {if: 'scheduler.healthz in [200, 401, 403]', healthy: 'kube-scheduler responds on /healthz'}
      - {if: scheduler.healthz-failing exists, failed: 'healthz check failed: {subject}'}
      - if:
          all:
            - scheduler.healthz-curl in [7, 28]
            - scheduler.manifest-file is present or scheduler.kubeconfig-file is present or scheduler.written exists
        failed: The kube-scheduler health port does not respond
      - {if: scheduler.healthz at least 500, failed: 'healthz reports kube-scheduler as unhealthy'}
    otherwise: {unknown: 'kube-scheduler was not queried'}

facts:
  controller-manager.healthz:
    type: int
    from: [controller-manager.health]
    pattern: ^# http (?P<value>\d+)$
    section: healthz
  controller-manager.healthz-curl:
    type: int
    from: [controller-manager.health]
    pattern: ^# curl (?P<value>\d+)$
    section: healthz
  controller-manager.healthz-failing:
    type: text
    from: [controller-manager.health]
    pattern: ^\[-\](?P<subject>\S+) (?P<value>.*)$
    section: healthz
  scheduler.healthz: {type: int, from: [scheduler.health], pattern: '^# http (?P<value>\d+)$', section: healthz}
  scheduler.healthz-curl: {type: int, from: [scheduler.health], pattern: '^# curl (?P<value>\d+)$', section: healthz}
  scheduler.healthz-failing:
    type: text
    from: [scheduler.health]
    pattern: ^\[-\](?P<subject>\S+) (?P<value>.*)$
    section: healthz

probes:
  controller-manager.health:
    component: controller-manager
    writer: control-plane
    title: kube-controller-manager health endpoint
    ask: curl -sk https://127.0.0.1:10257/healthz
    run: !file health.sh
    seconds: 6
    kilobytes: 16
    anyOf: [curl]

  scheduler.health:
    component: scheduler
    writer: control-plane
    title: kube-scheduler health endpoint
    ask: curl -sk https://127.0.0.1:10259/healthz
    run: !file health-2.sh
    seconds: 6
    kilobytes: 16
    anyOf: [curl]

signatures:
  static-pods.log.file-missing:
    component: static-pods
    title: Control plane component cannot find a file
    in: [apiserver.log, etcd.log, controller-manager.log, scheduler.log]
    pattern: '(?:open|stat|loading|read) (?P<file>/etc/[^\s:"\\]+)\\*"?: no such file or directory'
