cause: leftover-kubeadm-state
component: kubelet
title: Leftover files from a previous cluster on the node
sentence: '{node} still has files from a previous cluster or a failed installation'
object:
  - {file: '{seen.file}', actual: present}
  - {file: '{path.kubernetes}'}
messages:
  - '[ERROR DirAvailable--var-lib-etcd]: {path.etcd-data} is not empty'
  - '{path.kubernetes}/manifests/kube-apiserver.yaml already exists'
  - '[ERROR FileAvailable--etc-kubernetes-kubelet.conf]: {path.kubernetes}/kubelet.conf already exists'
  - '[ERROR Port-10250]: Port 10250 is in use'
why: >-
  kubeadm found existing manifests, certificates or a kubelet.conf. The kubelet authenticates with the old credentials
  and never registers in the new cluster, which shows up as "node not found" or a crisocket timeout.
impact: kubeadm init or join fails, and the node does not register in the new cluster.
diagnosis: >-
  kubeadm reports an existing file or a non-empty directory under {path.kubernetes}, {path.etcd-data} or {path.kubelet}.
proof: seen kubelet.log.not-empty
supports:
  - strong: seen kubelet.log.not-empty
  - moderate: seen kubelet.log.crisocket-timeout and not seen kubelet.log.kubeadm-gave-up
  - moderate: seen kubelet.text.joined-before and seen kubelet.log.crisocket-timeout
prior: 0.3
decidedBy: [kubelet.installed, kubelet.kubeconfig, kubelet.client-certificate]
steps:
  - text: List the leftover files and their timestamps.
    command: ls -lR --time-style=long-iso {path.kubernetes} {path.kubelet-pki} {path.etcd-data}
  - text: 'If none of the leftover files are needed, run kubeadm reset.'
    command: kubeadm reset
    risk: Deletes all Kubernetes state on this node, including etcd data. Never run this on a node of a live cluster.
  - text: Remove the CNI configuration that kubeadm leaves behind, then rejoin.
    command: rm -rf {path.cni-config}; ip link delete cni0; kubeadm token create --print-join-command
    risk: Only do this when no pods are running on the node.
sources:
  - https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-reset/
  - https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/

signatures:
  kubelet.log.not-empty:
    component: kubelet
    title: kubeadm found pre-existing files
    in: ['*']
    pattern: '(?:ERROR (?:Dir|File)Available-[^\]]*\]: |^\s*)(?P<file>/(?:etc/kubernetes|var/lib/etcd|var/lib/kubelet)\S*) (?:already exists|is not empty)\s*$'

  kubelet.log.crisocket-timeout:
    component: kubelet
    title: The joining node does not appear in the cluster
    in: ['*']
    pattern: 'error uploading crisocket: (?:timed out|nodes \\*"|context deadline|Get )|error writing CRISocket information|could not (?:find|patch) (?:a |the )?[Nn]ode \\*"'

  kubelet.text.joined-before:
    component: kubelet
    health: degraded
    title: kubeadm reset was run
    in: [host.units]
    pattern: '\bkubeadm reset\b'
