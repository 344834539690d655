cause: leftover-cni-config
component: cni
title: Leftover CNI config takes precedence
sentence: '{cni.winner} on {node} belongs to {cni.network}, which is not the network plugin in use'
object:
  - {file: '{cni.winner}', actual: present, expected: missing}
  - {file: '{path.cni-config}'}
messages:
  - 'stat /var/lib/calico/nodename: no such file or directory'
  - 'plugin type="calico" failed (add): error getting ClusterInformation'
  - 'loadFlannelSubnetEnv failed: open /run/flannel/subnet.env: no such file or directory'
  - 'Failed to create pod sandbox: ... failed to setup network for sandbox'
why: >-
  The runtime uses the first CNI config file in alphabetical order. A file left by another CNI plugin or the runtime package overrides the current
  config: pod setup fails in the old plugin, or pods get unroutable IP addresses.
impact: New pods are stuck in ContainerCreating or get IP addresses that other nodes cannot reach.
diagnosis: >-
  The first CNI config in alphabetical order does not belong to the CNI agent running on the node. Alternatively, no agent is running, the plugin
  binary for the first config is missing, and another config exists.
proof:
  any:
    - all:
        - cni.network in [calico, flannel, cilium, weave, antrea]
        - cni.config-count at least 2
        - cni.main-missing is true
        - cni.agent-network does not exist
    - all:
        - cni.network in [calico, flannel, cilium, weave, antrea]
        - every cni.agent-network differs from cni.network
    - all:
        - cni.winner matches crio-bridge|podman|minikube|containerd-net|kindnet
        - cni.agent-network in [calico, flannel, cilium, weave, antrea]
supports:
  - strong: seen cni.log.default-is-tools-own
  - moderate:
      any:
        - all:
            - seen cni.text.file-calico
            - any:
                - seen cni.text.agent-flannel
                - seen cni.text.agent-cilium
                - seen cni.text.agent-weave
                - seen cni.text.agent-kube-router
        - all:
            - seen cni.text.file-flannel
            - any:
                - seen cni.text.agent-calico
                - seen cni.text.agent-cilium
                - seen cni.text.agent-weave
                - seen cni.text.agent-kube-router
        - all:
            - seen cni.text.file-cilium
            - any:
                - seen cni.text.agent-calico
                - seen cni.text.agent-flannel
                - seen cni.text.agent-weave
                - seen cni.text.agent-kube-router
        - all:
            - seen cni.text.file-weave
            - any:
                - seen cni.text.agent-calico
                - seen cni.text.agent-flannel
                - seen cni.text.agent-cilium
                - seen cni.text.agent-kube-router
  - strong:
      any:
        - seen cni.log.calico-program-fails and seen cni.text.agent-flannel
        - seen cni.log.calico-program-fails and seen cni.text.agent-cilium
        - seen cni.log.calico-program-fails and seen cni.text.agent-weave
        - seen cni.log.flannel-program-fails and seen cni.text.agent-calico
        - seen cni.log.flannel-program-fails and seen cni.text.agent-cilium
        - seen cni.log.flannel-program-fails and seen cni.text.agent-weave
        - seen cni.log.cilium-program-fails and seen cni.text.agent-calico
        - seen cni.log.cilium-program-fails and seen cni.text.agent-flannel
        - seen cni.log.cilium-program-fails and seen cni.text.agent-weave
        - seen cni.log.weave-program-fails and seen cni.text.agent-calico
        - seen cni.log.weave-program-fails and seen cni.text.agent-flannel
        - seen cni.log.weave-program-fails and seen cni.text.agent-cilium
  - strong:
      any:
        - seen cni.text.file-calico and seen cni.text.file-flannel
        - seen cni.text.file-calico and seen cni.text.file-cilium
        - seen cni.text.file-calico and seen cni.text.file-weave
        - seen cni.text.file-flannel and seen cni.text.file-cilium
        - seen cni.text.file-flannel and seen cni.text.file-weave
        - seen cni.text.file-cilium and seen cni.text.file-weave
  - moderate:
      all:
        - seen cni.text.other-file
        - any:
            - any:
                - seen cni.text.agent-calico
                - seen cni.text.agent-flannel
                - seen cni.text.agent-cilium
                - seen cni.text.agent-weave
            - any:
                - seen cni.text.file-calico
                - seen cni.text.file-flannel
                - seen cni.text.file-cilium
                - seen cni.text.file-weave
  - moderate:
      all:
        - seen cni.text.pod-in-runtime-range
        - any:
            - seen cni.text.agent-calico
            - seen cni.text.agent-flannel
            - seen cni.text.agent-cilium
            - seen cni.text.agent-weave
  - moderate: seen cni.text.pod-in-runtime-range
  - hint:
      any:
        - seen cni.log.calico-program-fails
        - seen cni.log.flannel-program-fails
        - seen cni.log.cilium-program-fails
        - seen cni.log.weave-program-fails
  - hint: seen cni.text.other-file
prior: 0.2
explains: [cni, cni.rivals]
decidedBy: [cni.config, cni.state]
steps:
  - text: List the CNI config files in order of precedence.
    command: ls -la {path.cni-config}; kubectl get pods -A -o wide | grep -Ei 'calico|flannel|cilium|weave|antrea|kube-router'
  - text: Move the old plugin's file out of the CNI config directory.
    command: mkdir -p /root/cni-old && mv {cni.winner} /root/cni-old/
    risk: 'New pods will use the plugin from the next CNI config file; make sure that plugin is running'
  - text: Recreate the pods that have IP addresses from the old CIDR.
    command: kubectl get pods -A -o wide
    risk: Pods with old IP addresses restart
sources:
  - https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/
  - https://github.com/cri-o/cri-o/blob/main/contrib/cni/README.md

signatures:
  cni.log.calico-program-fails:
    component: runtime
    title: Calico CNI plugin failed
    pattern: 'stat /var/lib/calico/nodename: no such file|type=\\*"calico\\*" (?:name=\S+ )?failed|networkPlugin cni failed.{0,200}(?:calico|ClusterInformation)|error getting ClusterInformation|open /etc/cni/net\.d/calico-kubeconfig: no such file|plugin \\*"calico\\*" in path'

  cni.log.cilium-program-fails:
    component: runtime
    title: Cilium CNI plugin failed
    pattern: unable to (?:connect to|create) Cilium (?:daemon|agent|client)|type=\\*"cilium-cni\\*" (?:name=\S+ )?failed|dial unix /(?:var/)?run/cilium/cilium\.sock|plugin \\*"cilium-cni\\*" in path

  cni.log.default-is-tools-own:
    component: cni
    health: degraded
    title: Pods are attached to the default network of a container tool such as Podman
    in: ['*']
    pattern: '[Uu]pdated default CNI network name to \\*"?(?:podman|containerd-net|mynet|nerdctl)\b|Adding pod \S+ to CNI network \\*"(?:podman|containerd-net|mynet|nerdctl)\\*"'

  cni.log.flannel-program-fails:
    component: runtime
    title: Flannel CNI plugin failed
    pattern: 'open /run/flannel/subnet\.env: no such file|type=\\*"flannel\\*" (?:name=\S+ )?failed|loadFlannelSubnetEnv failed|plugin \\*"flannel\\*" in path'

  cni.log.weave-program-fails:
    component: runtime
    title: Weave CNI plugin failed
    pattern: '127\.0\.0\.1:6784|type=\\*"weave-net\\*" (?:name=\S+ )?failed|[Uu]nable to allocate IP address: Post|plugin \\*"weave-net\\*" in path'

  cni.text.agent-cilium:
    component: network
    health: healthy
    title: The pasted text mentions the Cilium agent
    pattern: \bcilium-(?:operator-)?[a-z0-9]{5,10}(?:-[a-z0-9]{5})?\b|cilium install|cilium-agent\b

  cni.text.agent-flannel:
    component: network
    health: healthy
    title: The pasted text mentions the Flannel agent
    pattern: \bkube-flannel(?:-ds)?(?:-\w+)?-[a-z0-9]{5}\b|apply .{0,90}kube-flannel\S*\.ya?ml

  cni.text.agent-kube-router:
    component: cni
    health: healthy
    title: kube-router is running
    pattern: \bkube-router-[a-z0-9]{5}\b

  cni.text.agent-weave:
    component: network
    health: healthy
    title: The pasted text mentions the Weave agent
    pattern: \bweave-net-[a-z0-9]{5}\b|apply .{0,90}(?:cloud\.weave\.works|weave-daemonset)

  cni.text.file-calico:
    component: cni
    health: healthy
    title: The pasted text mentions a Calico config file
    in: [cni.agent-log, cni.config, kubelet.journal*]
    pattern: \b\d+-(?:calico|canal)\.conf(?:list)?\b

  cni.text.file-cilium:
    component: cni
    health: healthy
    title: The pasted text mentions a Cilium config file
    in: [cni.agent-log, cni.config, kubelet.journal*]
    pattern: \b\d+-cilium\.conf(?:list)?\b

  cni.text.file-flannel:
    component: cni
    health: healthy
    title: The pasted text mentions a Flannel config file
    in: [cni.agent-log, cni.config, kubelet.journal*]
    pattern: \b\d+-flannel\.conf(?:list)?\b

  cni.text.file-weave:
    component: cni
    health: healthy
    title: The pasted text mentions a Weave config file
    in: [cni.agent-log, cni.config, kubelet.journal*]
    pattern: \b\d+-weave\.conf(?:list)?\b

  cni.text.other-file:
    component: cni
    health: healthy
    title: The pasted text mentions a runtime's default bridge config
    in: [cni.agent-log, cni.config]
    pattern: (?:^|[^/\w]|net\.d/)\d+-(?:crio-bridge|podman\w*|containerd-net|kindnet|bridge|mynet|kuberouter|default|docker)\.conf(?:list)?\b|\bk8s\.conf(?:list)?\b

  cni.text.pod-in-runtime-range:
    component: network
    health: degraded
    title: Pods have IP addresses from the runtime's default bridge
    pattern: \b10\.85\.0\.\d+\b|\b(?:10\.88\.0|172\.17\.0|10\.4\.0)\.\d+ +\S+ +<none>|"?10\.85\.0\.0/16|"cniName"|crio0?-bridge
