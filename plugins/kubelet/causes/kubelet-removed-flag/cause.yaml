cause: kubelet-removed-flag
component: kubelet
title: 'kubelet fails to start: unknown flag'
sentence: 'The kubelet on {node} exits at startup: unknown flag {seen.flag}'
object:
  - {flag: '{seen.flag}', in: kubelet, actual: present}
  - {file: '{path.kubelet-flags}'}
messages:
  - 'failed to parse kubelet flag: unknown flag'
  - 'unknown flag: --container-runtime'
  - 'unknown flag: --network-plugin'
  - 'unknown flag: --pod-infra-container-image'
why: >-
  The flag is misspelled or was removed (--network-plugin in 1.24, --logtostderr and related flags in 1.26,
  --container-runtime in 1.27, --keep-terminated-pod-volumes in 1.31, --register-schedulable in 1.34,
  --pod-infra-container-image in 1.35). The kubelet does not start with an unknown flag.
impact: The kubelet exits at startup. The node is NotReady and starts no pods.
diagnosis: The kubelet logs "unknown flag", and its unit has failed or keeps restarting.
proof:
  all:
    - seen kubelet.log.unknown-flag
    - any:
        - any: [kubelet.unit-sub is auto-restart, kubelet.restarts at least 3 and kubelet.started at least now-30s]
        - kubelet.unit-active in [activating, failed]
        - all: [kubelet.excerpt is true, seen kubelet.log.kubelet-flag or seen kubelet.log.removed-flag]
excludedBy: kubelet.healthz is ok or distribution.service matches ^rke2
supports:
  - strong: seen kubelet.log.unknown-flag
  - moderate: seen kubelet.log.removed-flag
  - moderate: seen kubelet.log.kubelet-flag
contradicts:
  - strong: seen host.text.client-usage
  - moderate: seen static-pods.log.server-named
  - strong: seen static-pods.log.server-flag
  - strong: kubelet.healthz is ok
prior: 0.3
decidedBy: [kubelet.journal, kubelet.flags, kubelet.unit-files]
repair: {if: seen kubelet.log.unknown-flag, flag: '{seen.flag}', in: kubelet, do: correct}
steps:
  - text: Find the file that sets the unknown kubelet flag.
    command: grep -rsn -- {seen.flag} {path.kubelet-flags} /etc/default/kubelet /etc/sysconfig/kubelet /etc/systemd/system/kubelet.service.d /usr/lib/systemd/system/kubelet.service.d
  - text: 'Back up the file that sets the unknown flag, then remove the flag or correct its name.'
    command: cp -a {path.kubelet-flags} /root/kubeadm-flags.env.before
    risk: Changes one line in the kubelet config.
  - text: Restart the kubelet.
    command: systemctl daemon-reload && systemctl restart {unit.kubelet}
    risk: The kubelet restarts; running pods are not affected.
  - text: Verify that kubelet /healthz returns ok.
    command: curl -s http://127.0.0.1:10248/healthz
sources:
  - https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.35.md
  - https://kubernetes.io/blog/2022/11/18/upcoming-changes-in-kubernetes-1-26/
  - https://kubernetes.io/docs/reference/command-line-tools-reference/kubelet/
  - https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/

signatures:
  kubelet.log.removed-flag:
    component: kubelet
    title: A removed kubelet flag is in use
    in: [kubelet.journal*, apiserver.log]
    pattern: 'unknown flag: (?P<flag>--{term.removed-kubelet-flag})\b'

  static-pods.log.server-named:
    component: static-pods
    health: healthy
    title: The output mentions a control plane component
    in: [kubelet.installed]
    pattern: \bkube-(?:scheduler|controller-manager|apiserver)\b

terms:
  removed-kubelet-flag:
    - 'network-plugin'
    - 'network-plugin-mtu'
    - 'cni-conf-dir'
    - 'cni-bin-dir'
    - 'cni-cache-dir'
    - 'container-runtime'
    - 'docker'
    - 'docker-endpoint'
    - 'docker-root'
    - 'docker-only'
    - 'image-pull-progress-deadline'
    - 'pod-infra-container-image'
    - 'experimental-[a-z-]+'
    - 'dynamic-config-dir'
    - 'register-schedulable'
    - 'non-masquerade-cidr'
    - 'seccomp-profile-root'
    - 'cadvisor-port'
    - 'allow-privileged'
    - 'bootstrap-checkpoint-path'
    - 'chaos-chance'
    - 'really-crash-for-testing'
    - 'enable-cadvisor-json-endpoints'
    - 'redirect-container-streaming'
    - 'keep-terminated-pod-volumes'
    - 'iptables-masquerade-bit'
    - 'iptables-drop-bit'
    - 'add-dir-header'
    - 'alsologtostderr'
    - 'log-backtrace-at'
    - 'log-dir'
    - 'log-file'
    - 'log-file-max-size'
    - 'logtostderr'
    - 'one-output'
    - 'skip-headers'
    - 'skip-log-headers'
    - 'stderrthreshold'
    - 'azure-container-registry-config'
    - 'exit-on-lock-contention'
    - 'lock-file'
    - 'master-service-namespace'
    - 'runonce'
    - 'require-kubeconfig'
    - 'api-servers'
    - 'enable-custom-metrics'
    - 'containerized'
