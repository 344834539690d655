cause: k0s-preflight-refused
component: kubelet
title: k0s preflight checks failed
sentence: 'k0s fails to start on {node}: preflight check {seen.check} failed'
object: {resource: '{seen.check}'}
messages:
  - 'pre-flight checks failed, check out `k0s sysinfo`'
  - 'Rejected: cgroup v1 is not supported'
  - 'Error: sysinfo failed'
why: >-
  k0s checks the kernel and cgroups on every start and exits if a requirement is not met. New releases reject cgroup v1;
  old releases require kernel options that a cgroup v2 host does not need.
impact: k0s exits on startup, so the node does not join or is NotReady.
diagnosis: The k0s log or k0s sysinfo marks a preflight check as rejected.
excludedBy: seen runtime.log.k0s-dropin within 5 minutes or seen runtime.text.k0s-dropin
proof:
  any:
    - seen kubelet.log.k0s-rejected within 5 minutes
    - seen kubelet.text.k0s-rejected within 5 minutes
supports:
  - strong: seen kubelet.log.k0s-rejected within 10 minutes
  - strong: seen kubelet.text.k0s-rejected within 10 minutes
prior: 0.3
decidedBy: [kubelet.journal]
steps:
  - text: List the failed preflight checks with k0s sysinfo.
    command: k0s sysinfo | grep -E 'rejected|error'
  - text: >-
      If k0s rejects cgroup v1, add systemd.unified_cgroup_hierarchy=1 to the kernel command line. If the memory cgroup
      controller is missing, add cgroup_enable=memory. If a kernel option is missing, install a kernel that has it. Then
      reboot.
    risk: Rebooting stops all pods on the node.
  - text: >-
      If only the CONFIG_CGROUP_* checks fail on a cgroup v2 host, upgrade k0s or add --ignore-pre-flight-checks to
      ExecStart.
    command: systemctl edit --full {unit.kubelet}
    risk: 'With this flag, k0s also ignores all other failed preflight checks.'
  - text: Restart k0s.
    command: k0s stop; k0s start
    risk: Running pods are not affected.
sources:
  - https://github.com/k0sproject/k0s/issues/7398
  - https://github.com/k0sproject/k0s/issues/5823
  - https://github.com/k0sproject/k0s/issues/3069
  - https://github.com/k0sproject/k0s/blob/main/internal/pkg/sysinfo/sysinfo.go

signatures:
  # With --ignore-pre-flight-checks the line is a warning, and does not count.
  kubelet.log.k0s-rejected:
    component: kubelet
    title: Node failed a k0s preflight check
    in: ['*']
    pattern: 'level=error msg="?Rejected\b[^\n]* pre-flight-check="?(?P<check>[^\s"]+)'

  kubelet.text.k0s-rejected:
    component: kubelet
    title: Node failed a k0s sysinfo check
    in: ['*']
    pattern: '^\s*(?P<check>Control Groups|cgroup controller "\w+"|CONFIG_\w+|Linux kernel release|Operating system|/proc file system): [^\n]*\(rejected[:)]'
