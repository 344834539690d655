cause: swap-enabled
component: kubelet
title: 'kubelet fails to start: swap is enabled'
sentence: 'The kubelet on {node} exits at startup: swap is on'
object: {mount: swap, actual: present, expected: missing}
messages:
  - 'running with swap on is not supported, please disable swap'
  - '[kubelet-check] The kubelet is not healthy after'
  - 'It seems like the kubelet isn''t running or healthy'
  - 'The connection to the server ... was refused - did you specify the right host or port?'
why: >-
  The kubelet does not start with swap on unless failSwapOn is false. /etc/fstab or a systemd unit often re-enables swap
  after a reboot.
impact: >-
  The kubelet does not start, and the node is NotReady. After a reboot, its pods stay down, including control plane
  static pods.
diagnosis: The kubelet logs that running with swap on is not supported, and its unit has failed or keeps restarting.
proof:
  all:
    - seen kubelet.log.swap
    - any:
        - any: [kubelet.unit-sub is auto-restart, kubelet.restarts at least 3 and kubelet.started at least now-30s]
        - kubelet.unit-active in [activating, failed]
        - host.swap-count above 0
excludedBy: kubelet.healthz is ok or host.swap-count is 0
supports:
  - hint: seen kubelet.log.never-healthy
  - moderate: seen host.log.swap-listed and seen host.log.kubelet-exits
  - hint: seen host.log.swap-listed
  - strong: seen kubelet.log.swap
  - strong: seen host.log.swap and not seen kubelet.log.swap
  - moderate: seen host.log.swap-in-use
  - moderate: host.swap-count above 0
  - hint: seen host.log.swap-warning
  - strong: seen host.log.swap-warning and (seen kubelet.log.check-failed or seen kubelet.log.kubeadm-gave-up or seen kubelet.log.exited)
contradicts:
  - strong: kubelet.healthz is ok
prior: 0.3
decidedBy: [kubelet.journal, host.memory]
steps:
  - text: List the swap devices and check that the node has enough memory without them.
    command: cat /proc/swaps; free -m
  - text: Disable swap.
    command: swapoff -a
    risk: Requires enough free memory to hold the swapped-out data.
  - text: Remove the swap entry from /etc/fstab so that swap stays off after a reboot.
    command: grep swap /etc/fstab; systemctl list-units --type=swap
sources:
  - https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/install-kubeadm/
  - https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/

questions:
  swap-count:
    confirms: [swap-enabled]
    if: seen kubelet.log.swap
    # The kubelet reads this file. In a container, /proc/meminfo may show no swap.
    ask: 'echo "Swap devices: $(grep -c ^/ /proc/swaps)"'
    reason: whether swap is still on. If it is, run swapoff -a and remove it from /etc/fstab

facts:
  host.swap-count: {type: int, from: [host.memory], pattern: '^Swap devices: (?P<value>\d+)$'}

signatures:
  host.log.swap-warning:
    component: host
    health: degraded
    title: kubeadm warns that swap is on
    in: ['*']
    pattern: 'WARNING Swap\]: '

  host.log.kubelet-exits:
    component: kubelet
    health: degraded
    title: The kubelet exited
    in: ['*']
    pattern: 'kubelet\.service: (?:Main process exited|Failed with result)'

  host.log.swap-in-use:
    component: host
    health: degraded
    title: Swap is on
    in: ['*']
    pattern: '^Swap: +(?:[1-9]\S*)|^SwapTotal: +[1-9]|^/\S+ +(?:partition|file) +[1-9]|^[^#\s]\S* +\S+ +swap +(?:sw|defaults)'

  host.log.swap-listed:
    component: host
    health: degraded
    title: The kubelet detected that swap is on
    in: ['*']
    pattern: \"Swap is on\" /proc/swaps contents|swap_util\.go:\d+\] \"Swap is on
