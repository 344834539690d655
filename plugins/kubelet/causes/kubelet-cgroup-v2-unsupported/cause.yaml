cause: kubelet-cgroup-v2-unsupported
component: kubelet
title: kubelet is too old for cgroup v2
sentence: The kubelet on {node} is older than 1.19 and does not support cgroup v2, which the node uses
object: {program: kubelet, actual: '{kubelet.version}', expected: '>= 1.19'}
messages:
  - 'mountpoint for cpu not found'
  - 'system validation failed - Following Cgroup subsystem not mounted'
  - 'cgroup mountpoint does not exist'
why: >-
  Since about 2021, Linux distributions have mounted only cgroup v2. A kubelet older than 1.19 exits if it finds no
  cgroup v1 controllers, as do old Docker versions.
impact: The kubelet exits at startup. The node is NotReady or never registers.
diagnosis: >-
  The node uses cgroup v2, and a kubelet older than 1.19 has failed or keeps restarting with cgroup or rootfs info
  errors.
proof:
  all:
    - host.cgroup is cgroup2
    - kubelet.version-minor below 19
    - any:
        - kubelet.unit-sub is auto-restart
        - check kubelet.child is failed
        - kubelet.restarts at least 3 and kubelet.started at least now-30s
        - kubelet.unit-active in [activating, failed]
    - seen kubelet.log.cgroup-v2 or seen kubelet.log.rootfs-info
excludedBy: kubelet.healthz is ok or host.cgroup is cgroup
supports:
  - strong: seen kubelet.log.cgroup-v2
  - strong: seen kubelet.log.rootfs-info
  - moderate:
      all:
        - seen kubelet.log.old-kubelet
        - seen kubelet.log.cgroup-v2 or seen kubelet.log.rootfs-info or seen kubelet.log.cgroup2fs
  - moderate: seen kubelet.log.cgroup2fs
  - hint: kubelet.version-minor below 19
contradicts:
  - strong: kubelet.version-minor at least 19
  - strong: kubelet.healthz is ok
prior: 0.2
decidedBy: [kubelet.version, host.cgroup, kubelet.journal]
steps:
  - text: Check the cgroup version (cgroup2fs means v2) and the kubelet version.
    command: stat -fc %T /sys/fs/cgroup; kubelet --version
  - text: 'Recommended: upgrade Kubernetes, one minor version at a time.'
  - text: >-
      As a workaround, boot with cgroup v1 (systemd.unified_cgroup_hierarchy=0 on the kernel command line; unsupported
      in systemd 258 and later).
    command: sed -i 's/^GRUB_CMDLINE_LINUX="/&systemd.unified_cgroup_hierarchy=0 /' /etc/default/grub && update-grub
    risk: Takes effect at the next boot. To roll back, remove the parameter.
sources:
  - https://kubernetes.io/docs/concepts/architecture/cgroups/
  - https://github.com/kubernetes/enhancements/tree/master/keps/sig-node/2254-cgroup-v2

signatures:
  kubelet.log.cgroup2fs:
    component: host
    health: healthy
    title: The node uses cgroup v2
    in: [kubelet.installed]
    pattern: '\bcgroup2fs\b|^cgroup2? on /sys/fs/cgroup type cgroup2|^\S+ /sys/fs/cgroup cgroup2 |CgroupVersion[:=] ?2|Cgroup Version: 2'

  kubelet.log.old-kubelet:
    component: kubelet
    health: healthy
    title: The kubelet is older than 1.19
    in: [kubelet.version, kubelet.journal*]
    pattern: '(?:Kubelet [Vv]ersion[:=]\W{1,4}v|^Kubernetes v|kube(?:let|adm)[ =:_-]+\(?v?|[Uu]sing Kubernetes version: v|KubernetesVersion: v|GitVersion:\"v|\s(?:Ready|NotReady)\s.*\sv)(?:1\.10\.|1\.11\.|1\.12\.|1\.13\.|1\.14\.|1\.15\.|1\.16\.|1\.17\.|1\.18\.)\d'
