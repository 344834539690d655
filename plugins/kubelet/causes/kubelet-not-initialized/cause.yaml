cause: kubelet-not-initialized
component: kubelet
title: kubeadm init or join has not been run yet
sentence: Kubernetes is installed on {node}, but has not been set up with kubeadm init or kubeadm join
object:
  - if: controller-manager.join-tokens is 0 on another node
    file: '{path.kubelet-config}'
    actual: missing
    expected: present
    sentence: '{node} has not joined the cluster, which has no valid join token: a saved join command no longer works'
  - if: controller-manager.join-tokens exists on another node
    file: '{path.kubelet-config}'
    actual: missing
    expected: present
    sentence: Kubernetes is installed on {node}, but it has not joined the cluster with kubeadm join
  - {file: '{path.kubelet-config}', actual: missing, expected: present}
messages:
  - 'open {path.kubelet}/config.yaml: no such file or directory'
  - 'failed to load kubelet config file'
  - 'kubelet.service: Main process exited, code=exited, status=1/FAILURE'
why: >-
  Until kubeadm writes {path.kubelet-config}, the kubelet exits every few seconds. This is expected and stops once the
  file exists. kubeadm reset, or an init or join that failed preflight checks, leaves the same state.
impact: The node is not part of a cluster, and the kubelet restarts every few seconds.
diagnosis: >-
  The kubelet is installed, but none of these files were found: the kubelet config, kubelet.conf, the bootstrap
  kubeconfig.
proof:
  all:
    - any:
        - fact: kubelet.part
          subject: program kubelet
          is: present
        - fact: kubelet.part
          subject: service kubelet
          is: present
    - fact: kubelet.part
      subject: file {path.kubelet-config}
      in: [missing, hidden]
    - fact: kubelet.part
      subject: file {path.kubelet-kubeconfig}
      is: missing
    - fact: kubelet.part
      subject: file {path.bootstrap-kubeconfig}
      is: missing
    - fact: kubelet.part
      subject: file {path.admin-kubeconfig}
      is: missing
    - fact: kubelet.part
      subject: static pods
      in: [missing, hidden]
    - not kubelet.other-distribution exists
excludedBy:
  any:
    - kubelet.healthz is ok
    - fact: kubelet.part
      subject: file {path.kubelet-kubeconfig}
      is: present
supports:
  - moderate: seen kubelet.log.config-unread-cut
  - hint: seen kubelet.log.ends-with-traces
  - strong: seen kubelet.log.config-absent
contradicts:
  - strong: seen kubelet.log.registered
  - strong: kubelet.config-present is true
  - strong: kubelet.server exists
  - moderate: seen kubelet.log.network-not-ready
  - hint: runtime.churning-pod-count at least 0
prior: 0.3
decidedBy: [kubelet.installed, kubelet.kubeconfig]
recovery:
  - if:
      all:
        - controller-manager.join-tokens exists on another node
        - any:
            - check host.kernel-cgroups-more is degraded
            - host.kernel-option does not exist and host.modules-directory is missing
    use: worker-node
    ask:
      - {id: node, value: '{host.host-name}'}
      - id: ignore-preflight-errors
        question: 'The kernel on {node} fails a preflight check of kubeadm. Name that check to join anyway.'
        candidates: [SystemVerification]
  - if: controller-manager.join-tokens exists on another node
    use: worker-node
    ask: {id: node, value: '{host.host-name}'}
steps:
  - text: 'To add this node to a cluster, print the join command on a control plane node and run it on this one.'
    command: kubeadm token create --print-join-command
    risk: 'For the next 24 hours, anyone with the token can join a node to the cluster'
  - text: Only if this is the first node of a new cluster, initialize it.
    command: kubeadm init --pod-network-cidr=10.244.0.0/16
    risk: Creates a new cluster; use your pod network's CIDR
sources:
  - https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/
  - https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/install-kubeadm/#installing-kubeadm-kubelet-and-kubectl

signatures:
  kubelet.log.config-unread-cut:
    component: kubelet
    title: The kubelet could not read its config (truncated log line)
    in: [kubelet.journal*, apiserver.log]
    pattern:
      - '(?i)failed to read kubelet config file[ \\]*"/?[^\s"\\]*(?:…|\.{3}|>)?\s*$'
      - '(?i)failed to load kubelet config file(?:, path:)? \S*{path.kubelet-config}, e(?:r(?:r(?:o(?:r(?: f\w*)?)?)?)?)?(?:…|\.{3}|>)?\s*$'
      - '(?i)failed to load kubelet config file \S*{path.kubelet-config}, er\d'
      - '(?i)open {path.kubelet}/c[\w.]*(?:…|\.{3}|>)\s*$'

  kubelet.log.ends-with-traces:
    component: kubelet
    title: The kubelet exits at startup with a stack trace
    in: [kubelet.journal*]
    pattern: created by k8s\.io/(?:kubernetes/vendor/k8s\.io/)?component-base/logs\.InitLogs
