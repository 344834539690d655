signatures:
  workloads.log.bad-command:
    component: workloads
    health: degraded
    title: Container command cannot be executed
    in: [workloads.events, kubelet.journal*, runtime.journal, workloads.log]
    pattern:
      - 'exec: \\*\"(?P<command>(?:[^m\"\\]|m[^k\"\\]|mk[^f\"\\])[^\"\\]*)\\*\": (?:executable file not found in \$PATH|stat [^:]+: (?:no such file or directory|permission denied)|permission denied|no such file or directory|is a directory)'
      - 'exec (?P<file>/?\S+?): (?:no such file or directory|exec format error|permission denied)'
      - 'exec format error'
      - 'executable file [`''\"]?\S+?[`''\"]? not found'
      - 'exec user process caused[^\n]*(?:no such file|exec format|permission denied)'

  workloads.log.config-missing:
    component: workloads
    health: degraded
    title: ConfigMap or Secret referenced by a pod does not exist
    in: [workloads.events, kubelet.journal*]
    pattern:
      - '(?:[Ee]rror:|[Ff]ailed|CreateContainerConfigError)[^\n]*(?:configmap|secret)s? \\*\"(?P<name>[^\"\\]+)\\*\" not found'
      - 'couldn''t find key \S+ in (?:ConfigMap|Secret)'
      - 'references non-existent (?:secret|config) key'
      - '(?:configmap|secret)s? \\*\"[^\"\\]+\\*\" not found[^\n]*(?:MountVolume|CreateContainerConfigError)'

  workloads.log.image-pull:
    component: workloads
    health: degraded
    title: Image pull failed
    in: [kubelet.journal*]
    pattern: 'with (?:ErrImagePull|ImagePullBackOff): .*?image \\*"(?P<image>[^"\\]+)'

  workloads.log.oom:
    component: workloads
    health: degraded
    title: Container was OOMKilled at its memory limit
    in: [workloads.events, host.kernel-log, runtime.journal, runtime.exited]
    pattern: '\bOOMKilled\b|OOMKilling|container init was OOM-killed'

  workloads.log.row-crash:
    component: workloads
    health: degraded
    title: Pod is in CrashLoopBackOff
    in: [workloads.pods]
    pattern: (?:^|\s)\d+/\d+ +(?:Init:)?(?:CrashLoopBackOff)\b

  workloads.log.row-crash-system:
    component: workloads
    health: degraded
    title: System pod is crashing
    in: [workloads.pods]
    pattern:
      - '^\s*(?:kube-system|calico-system|calico-apiserver|tigera-operator|kube-flannel|kube-public|cilium\S*|metallb-system|ingress-nginx|cert-manager) +\S+ +\d+/\d+ +(?:Init:)?(?:CrashLoopBackOff|Error|Unknown)\b'
      - '^\s*(?:calico|coredns|kube-|etcd-|cilium|tigera|weave-net|canal|antrea|csi-node-driver|whisker|goldmane)\S* +\d+/\d+ +(?:Init:)?(?:CrashLoopBackOff|Error|Unknown)\b'

  workloads.log.row-pending-system:
    component: workloads
    health: degraded
    title: System pod does not start
    in: [workloads.pods]
    pattern:
      - '^(?:kube-system|calico-system|calico-apiserver|tigera-operator|kube-flannel|kube-public|cilium\S*|metallb-system|ingress-nginx|cert-manager) +\S+ +\d+/\d+ +(?:Init:0/\d+|(?:Init:)?(?:Pending|ContainerCreating|PodInitializing|Terminating))\b'
      - '^(?:calico|coredns|kube-|etcd-|cilium|tigera|weave-net|canal|antrea|csi-node-driver|whisker|goldmane)\S* +\d+/\d+ +(?:Init:0/\d+|(?:Init:)?(?:Pending|ContainerCreating|PodInitializing|Terminating))\b'
