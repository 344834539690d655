cause: kubelet-not-initialized
component: kubelet
title: kubeadm init or join has not been run yet
sentence: Kubernetes is installed on {node}, but has not been set up with kubeadm init or kubeadm join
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
steps:
  - text: Run the kubeadm preflight checks.
    command: kubeadm init phase preflight
    risk: Pulls the control plane images
  - text: On the first node, initialize the cluster.
    command: kubeadm init --pod-network-cidr=10.244.0.0/16
    risk: Creates a new cluster; use your pod network's CIDR
  - text: 'To add this node to a cluster, print the join command on a control plane node and run it on this one.'
    command: kubeadm token create --print-join-command
sources:
  - https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/
  - https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/install-kubeadm/#installing-kubeadm-kubelet-and-kubectl

signatures:
  kubelet.log.config-unread-cut:
    component: kubelet
    title: The kubelet could not read its config (truncated log line)
    in: [kubelet.journal*, apiserver.log]
    pattern: '(?i)failed to read kubelet config file[ \\]*"/?[^\s"\\]*(?:…|\.{3}|>)?\s*$|failed to load kubelet config file(?:, path:)? \S*{path.kubelet-config}, e(?:r(?:r(?:o(?:r(?: f\w*)?)?)?)?)?(?:…|\.{3}|>)?\s*$|failed to load kubelet config file \S*{path.kubelet-config}, er\d|open {path.kubelet}/c[\w.]*(?:…|\.{3}|>)\s*$'

  kubelet.log.ends-with-traces:
    component: kubelet
    title: The kubelet exits at startup with a stack trace
    in: [kubelet.journal*]
    pattern: created by k8s\.io/(?:kubernetes/vendor/k8s\.io/)?component-base/logs\.InitLogs
