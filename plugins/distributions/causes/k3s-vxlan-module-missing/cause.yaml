cause: k3s-vxlan-module-missing
component: host
title: Kernel module for the Flannel tunnel (vxlan) is missing
sentence: The kernel on {node} lacks the module for the Flannel tunnel (vxlan by default)
object: {module: vxlan, actual: missing}
messages:
  - 'flannel exited: operation not supported'
  - 'failed to register flannel network: operation not supported'
why: >-
  Flannel runs inside k3s, so its failure stops the whole service. Ubuntu for Raspberry Pi shipped the vxlan module in a separate package. It is also
  missing after a kernel update without a reboot, and in minimal kernels for single-board computers and sandboxes.
impact: Flannel fails and k3s restarts in a loop, leaving the node without a pod network.
diagnosis: The k3s log shows that Flannel cannot create its tunnel because the kernel does not support it.
proof: seen host.log.k3s-no-tunnel and seen host.log.k3s-no-tunnel within 10 minutes
supports:
  - strong: seen host.log.k3s-no-tunnel within 10 minutes
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: Load the vxlan module. If /lib/modules has no directory for the running kernel, reboot.
    command: modprobe vxlan; uname -r; ls /lib/modules
    risk: Loads kernel modules; nothing restarts.
  - text: 'On Ubuntu, install linux-modules-extra (on Raspberry Pi: linux-modules-extra-raspi).'
    command: apt-get install linux-modules-extra-$(uname -r) && modprobe vxlan && systemctl restart {unit.kubelet}
    risk: The service restarts; running pods are not affected.
  - text: 'Alternatively, avoid tunneling: set flannel-backend: host-gw on all servers.'
    command: vi /etc/rancher/*/config.yaml && systemctl restart {unit.kubelet}
    risk: All nodes must be on the same network segment.
sources:
  - https://github.com/k3s-io/k3s/issues/4234
  - https://github.com/k3s-io/k3s/issues/3852

signatures:
  host.log.k3s-no-tunnel:
    component: host
    title: Kernel module for the Flannel tunnel (vxlan) is missing
    in: ['*']
    pattern: '(?:flannel exited|register flannel network|[Rr]egistering network): operation not supported'
