cause: selinux-denies-control-plane
component: host
title: SELinux denies access to control plane files
sentence: SELinux on {node} denies etcd, the control plane, or the kubelet access to required files
object: {resource: SELinux}
messages:
  - 'cannot access data directory: open {path.etcd-data}/.touch: permission denied'
  - 'avc: denied ... comm="etcd"'
  - 'open {path.kubernetes}/pki/...: permission denied'
why: >-
  Manually copied or created files have an SELinux label that blocks reads or writes by containers (container_t) or services. Even root gets
  "permission denied" despite correct file permissions.
impact: etcd, control plane pods, or the kubelet fail to start. The API is unavailable or the node is NotReady.
diagnosis: >-
  SELinux is enforcing, and logs from the last hour show both an AVC denial for a component and "permission denied" on a
  control plane file.
proof:
  all:
    - given host.selinux is enforcing
    - seen host.log.avc-control-plane within 60 minutes
    - seen host.log.control-plane-file-denied within 60 minutes
supports:
  - moderate: seen host.text.selinux-enforcing
  - strong: seen host.log.avc-control-plane
  - moderate: seen host.log.avc-container
  - strong:
      all: [seen host.log.control-plane-file-denied, seen host.log.selinux-enforcing or seen host.log.selinux-named]
  - strong: seen host.log.exec-denied and (seen host.log.selinux-enforcing or seen host.log.selinux-named)
  - hint: seen host.log.control-plane-file-denied
  - hint: seen host.log.exec-denied
contradicts:
  - strong: seen host.log.avc-cni
prior: 0.15
decidedBy: [host.security]
steps:
  - text: Check the AVC denials and directory labels.
    command: ausearch -m avc -ts recent; ls -ldZ {path.kubernetes} {path.etcd-data} {path.kubelet}
  - text: Install container-selinux if it is missing.
    command: yum install -y container-selinux
    risk: Adds the SELinux policy for containers
  - text: >-
      List the labels that differ from the policy, and run restorecon -v on the denied paths only. Do not add -F: it resets
      container_file_t, without which a confined etcd cannot write its data.
    command: restorecon -Rnv {path.kubernetes} {path.etcd-data} {path.kubelet-pki} /usr/bin/kubelet
  - text: Only if etcd is denied its data directory, add a rule for it. The default policy has none.
    command: semanage fcontext -a -t container_file_t {path.etcd-data}'(/.*)?' && restorecon -Rv {path.etcd-data}
    risk: SELinux no longer keeps containers that mount this directory from writing to it
  - text: As a test only, set SELinux to permissive for a few minutes.
    command: setenforce 0
    risk: SELinux is not enforced on the node; roll back with setenforce 1
sources: [https://github.com/kubernetes/kubeadm/issues/279, https://github.com/containers/container-selinux]

signatures:
  host.log.avc-control-plane:
    component: host
    title: SELinux blocked the control plane or kubelet from accessing a file
    in: ['*']
    pattern:
      - 'avc: +denied [^\n]*comm=\"(?:etcd|kube-[^\"]*|kubelet|kubeadm|kubectl|\(kubelet\)|containerd[^\"]*|\(ntainerd\)|crio|conmon[^\"]*|runc[^\"]*|dockerd|pause)\"'
      - 'avc: +denied [^\n]*name=\"(?:etcd|\.touch|member|pki|manifests|kubernetes|ca\.crt|kubelet|kubelet\.conf|containerd[^\"]*|config\.toml|crio)\"'
      - 'avc: +denied [^\n]*path=\"/(?:etc/kubernetes|var/lib/(?:etcd|kubelet|containerd|containers|docker)|usr/(?:local/)?bin/(?:kube|containerd|crio|runc))[^\"]*\"'
      - 'SELinux is preventing \S*(?:kube|etcd|containerd|crio|runc|dockerd|conmon)'

  host.log.control-plane-file-denied:
    component: host
    title: 'Cannot open a control plane file: permission denied'
    in: ['*']
    pattern: '(?:open|stat|mkdir|read|cannot access data directory:?(?: directory)?)[^\n]{0,20} ?\"?/(?:etc/kubernetes|var/lib/etcd|var/lib/kubelet|etc/ssl/certs|etc/pki|usr/local/bin)\S*[^\n]*permission denied'

  host.log.exec-denied:
    component: host
    title: systemd is not permitted to execute the binary
    in: ['*']
    pattern: '(?:kubelet|containerd|crio|kube-\w+)\.service: (?:Failed at step EXEC spawning|Failed to execute|[Uu]nable to locate executable)[^\n]*[Pp]ermission denied|Failed to execute (?:command|/\S*(?:kubelet|containerd|crio))[^\n]*[Pp]ermission denied|(?:status=203/EXEC)'
