cause: selinux-denies-cni-install
component: host
title: SELinux blocks CNI plugin installation
sentence: SELinux on {node} denies the network plugin installer access to /etc/cni/net.d or /opt/cni/bin
object: {file: '{path.cni-config}, {path.cni-programs}'}
messages:
  - 'cannot create regular file ''/host{path.cni-programs}/...'': Permission denied'
  - 'cannot create regular file ''/host{path.cni-config}/...'': Permission denied'
why: >-
  The installer is a container that copies binaries and config to the node. If the directory labels do not allow
  container writes, it gets "permission denied" even as root, and the node stays NotReady.
impact: The CNI installer container fails and the node stays NotReady.
diagnosis: >-
  SELinux is enforcing, a CNI-related AVC denial was logged in the last 24 hours, and the installer got "permission
  denied" in the last hour.
proof:
  all:
    - given host.selinux is enforcing
    - seen host.log.avc-cni within 1440 minutes
    - seen host.log.cni-install-denied within 60 minutes
supports:
  - strong: seen host.log.avc-cni
  - strong: seen host.log.cni-install-denied
  - hint:
      all:
        - seen host.log.cni-install-denied
        - any: [seen host.log.selinux-enforcing, seen host.log.selinux-named, seen host.log.avc-container]
prior: 0.15
decidedBy: [host.security, cni.agent-log]
steps:
  - text: Check the audit log for SELinux denials on CNI files.
    command: ausearch -m avc -ts recent | grep -E 'cni|net.d'
  - text: Install container-selinux and relabel the CNI directories.
    command: yum install -y container-selinux && restorecon -Rv /etc/cni /opt/cni /var/lib/cni
    risk: 'Changes the directories'' SELinux labels'
  - text: As a test only, set SELinux to permissive for a few minutes.
    command: setenforce 0
    risk: SELinux is not enforced on the node; roll back with setenforce 1
sources:
  - https://github.com/containers/container-selinux
  - https://docs.tigera.io/calico/latest/getting-started/kubernetes/requirements

signatures:
  host.log.cni-install-denied:
    component: host
    title: CNI installer is denied write access to the node
    in: ['*']
    pattern:
      - '(?:/host)?/(?:opt/cni/bin|etc/cni/net\.d|opt/cni)\b[^\n]*[Pp]ermission denied'
      - '(?:/host)?/(?:opt/cni/bin|etc/cni/net\.d)[^\n]{0,40}(?:non-writeable|is not writ(?:e)?able)'
      - 'disabled selinux on your host'
      - '(?:cp|mv|install|touch|mkdir): (?:cannot|can''t)[^\n]*/host/\S*[^\n]{0,20}[Pp]ermission denied'
      - '[Ff]ailed to mv files\. +This may be caused by selinux'
