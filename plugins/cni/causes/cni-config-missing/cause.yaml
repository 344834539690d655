cause: cni-config-missing
component: cni
title: CNI configuration is missing
sentence: '{node} has no pod network: the CNI configuration directory is empty'
object:
  - if:
      all:
        - cni.waiting-node exists on any node
        - not node.ready-condition is True on any node
        - not cni.add-on exists on any node
        - not cni.agent exists on any node
        - not cni.config-count at least 1 on any node
    file: '{path.cni-config}/*.conflist'
    actual: missing
    expected: present
    sentence: 'No pod network add-on is installed, so {node} has no CNI configuration in {path.cni-config}'
  - {file: '{path.cni-config}/*.conflist', actual: missing, expected: present}
messages:
  - 'NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized'
  - 'network plugin is not ready: cni config uninitialized'
  - 'cni config load failed: no network config found in {path.cni-config}'
  - 'No CNI configuration file in {path.cni-config}/. Has your network provider started?'
why: >-
  The runtime reports that the network is not ready, so the kubelet marks the node NotReady and starts only hostNetwork
  pods. These include the control plane, which does not need CNI.
impact: The node is NotReady. Pods that need the pod network, including CoreDNS, stay in Pending or ContainerCreating.
diagnosis: >-
  The runtime or kubelet reports that the network is not ready, and either the CNI configuration directory is empty or
  the runtime reports "no network config found".
proof:
  any:
    - all:
        - cni.config-count is 0
        - any:
            - runtime.network-ready is false or seen kubelet.log.network-not-ready within 2 minutes
            - kubelet.client-name same as cni.waiting-node[*] of any node
    - all:
        - seen kubelet.log.network-not-ready within 2 minutes
        - runtime.network-ready is false
        - runtime.last-cni-load matches "no network config found in /etc/cni/net\.d:"
excludedBy:
  any:
    - check kubelet.installed is degraded
    - runtime.network-ready is true
    - cni.config-count at least 1
    - cni.agent exists and check apiserver.live is failed
    - cni.elsewhere matches /
    - seen cni.calico.pool-outside within 20 minutes
    - seen cni.cilium.api-by-service within 20 minutes
supports:
  - strong: cni.config-count is 0 and kubelet.unit-load is not not-found
  - hint: seen kubelet.log.network-not-ready and cni.config-count exists
  - hint: seen kubelet.log.network-not-ready or seen cni.log.no-config-in-dir
  - hint: seen cni.log.no-config-in-dir
  - moderate: seen cni.text.directory-empty
  - hint: seen cni.text.coredns-pending
contradicts:
  - hint: seen cni.log.no-valid-network
  - hint: seen cni.log.config-not-validated
  - hint: seen kubelet.log.api-refused within 5 minutes
  - hint: seen cni.text.conf-in-default-dir
prior: 0.2
decidedBy: [cni.config, cni.state, runtime.cri-info]
steps:
  - text: List the CNI configuration directory and check whether a network add-on is installed.
    command: ls -la {path.cni-config}; kubectl get pods -A -o wide | grep -Ei 'calico|tigera|flannel|cilium|weave'
  - text: Install the intended network add-on or restore its configuration file; agents write the file at startup.
    risk: 'Network add-ons conflict with each other: install only one.'
  - text: Verify that the node becomes Ready.
    command: kubectl get nodes
sources:
  - https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/
  - https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/

facts:
  cni.add-on:
    type: text
    from: [workloads.objects]
    pattern: ^\S+ (?:DaemonSet|Deployment) (?P<value>\S*(?:calico|tigera|canal|flannel|cilium|weave-net|antrea|kube-router|ovn|kindnet|aws-node)\S*)
  cni.waiting-node:
    type: text
    from: [workloads.objects]
    pattern: ^\S+ Node /(?P<subject>(?P<value>\S+)) ready=False .*NetworkPluginNotReady

signatures:
  cni.text.coredns-pending:
    component: network
    health: degraded
    title: CoreDNS is in Pending or ContainerCreating
    pattern: \bcoredns-\S+\s+0/1\s+(?:Pending|ContainerCreating)\b

  cni.text.directory-empty:
    component: network
    title: CNI configuration directory is missing
    pattern: '(?i)(?:ls|cd|cat): (?:cannot access )?[''\"]?/etc/cni(?:/net\.d)?/?\*?[''\"]?: No such file'
