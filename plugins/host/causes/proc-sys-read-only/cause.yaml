cause: proc-sys-read-only
component: host
title: '/proc/sys is read-only, as in an unprivileged container'
sentence: /proc/sys on {node} is read-only
object: {mount: /proc/sys, actual: ro, expected: rw}
messages:
  - 'open /proc/sys/vm/overcommit_memory: read-only file system'
  - 'open /proc/sys/kernel/panic: permission denied'
  - 'Failed to start ContainerManager'
why: >-
  The node is a container (LXC, LXD, Docker) that is not allowed to change host kernel settings. The kubelet, kube-proxy, and CNI plugin fail to set
  sysctls and exit. The disks are still writable.
impact: >-
  The kubelet, kube-proxy, or the CNI plugin exits when setting sysctls. The node is NotReady or pod networking fails.
diagnosis: /proc/sys is not writable on the node.
proof: host.sysctl-writable is no
# A node in a container works if nothing has to change a sysctl.
excludedBy: kubelet.healthz is ok and not seen host.log.proc-sys-read-only ever
supports:
  - strong: seen host.log.proc-sys-read-only
  - moderate: seen host.text.in-lxc and seen host.log.proc-sys-read-only
prior: 0.4
decidedBy: [host.kernel-settings, kubelet.journal]
steps:
  - text: Check the /proc mount options and whether the node is a container.
    command: grep ' /proc' /proc/mounts; systemd-detect-virt -c
  - text: 'LXD or Incus: enable security.privileged and security.nesting, then restart the container.'
    command: lxc config set {your.name} security.privileged=true security.nesting=true
    risk: A privileged container can access its host.
  - text: 'Proxmox: add these lines to /etc/pve/lxc/ID.conf and restart the container.'
    command: 'printf ''lxc.apparmor.profile: unconfined\nlxc.mount.auto: proc:rw sys:rw\n'' >> /etc/pve/lxc/ID.conf'
    risk: A privileged container can access its host.
  - text: 'If possible, run the node in a VM instead of a container.'
sources:
  - https://microk8s.io/docs/install-lxd
  - https://documentation.ubuntu.com/lxd/latest/reference/instance_options/
  - https://github.com/k3s-io/k3s/issues/4249

facts:
  host.sysctl-writable: {type: text, from: [host.kernel-settings], pattern: '^sysctl-writable (?P<value>yes|no)$'}

signatures:
  host.log.proc-sys-read-only:
    component: host
    title: Failed to write a sysctl
    in: ['*']
    pattern: '(?:open|write|writing)[^\n]{0,40}/proc/sys/(?P<file>\S+?):? [^\n]{0,40}read-only file sys|open /proc/sys/(?:vm|kernel)/\S+: permission denied|sysctl: (?:setting|permission denied on) key[^\n]*[Rr]ead-only file system'

  host.text.in-lxc:
    component: host
    health: healthy
    title: Node is a container
    in: [host.units]
    pattern: '\b(?:LXC|LXD|lxc|lxd|Incus|incus|systemd-nspawn)\b'
