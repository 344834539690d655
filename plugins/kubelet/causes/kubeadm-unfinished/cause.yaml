cause: kubeadm-unfinished
component: kubelet
title: kubeadm init or join did not finish
sentence: '{node} is not in the cluster: files left over from an unfinished kubeadm init or join in {path.kubernetes} block it'
object:
  # kubeadm init writes kubelet.conf before the manifests, and kubeadm join after its check of etcd.
  - if:
      all:
        - etcd.member-url same as etcd.silent-url[*] on another node
        - {fact: kubelet.part, subject: 'file {path.kubelet-kubeconfig}', is: missing}
        - {fact: kubelet.part, subject: static pods, is: present}
    apiObject: 'member {subject}'
    in: etcd
    actual: unreachable
    sentence: '{node} cannot join the control plane while the etcd member {subject} does not answer'
  - {file: '{path.kubernetes}', actual: present}
why: >-
  kubeadm wrote the certificates of a control plane node and then stopped, so etcd and the API server never ran here. kubeadm join does not
  overwrite these files. A control plane join also stops if any etcd member is unreachable.
impact: The machine is not part of the cluster, and kubeadm join fails its preflight checks.
diagnosis: >-
  The machine has an API server certificate, but no etcd data and no logs of a control plane. Another node serves a cluster that has
  no Node with its name or address.
proof:
  all:
    - kubelet.setup-trace is "present {path.apiserver-cert}"
    - not kubelet.setup-trace matches "^r|/member$"
    - given apiserver.node-name exists on another node
    - not host.host-name same as apiserver.node-name[*] of another node
    - not kubelet.client-name exists
    - not kubelet.host-address same as apiserver.node-address[*] of another node
    - not kubelet.other-distribution exists
settles: ['*']
prior: 0.3
explains: [kubelet, static-pods, certificates, etcd, apiserver]
decidedBy: [static-pods.control-plane, apiserver.objects]
recovery:
  - if:
      all:
        - etcd.member-url same as etcd.silent-url[*] on another node
        - {fact: kubelet.part, subject: 'file {path.kubelet-kubeconfig}', is: missing}
        - {fact: kubelet.part, subject: static pods, is: present}
    use: control-plane-node
    ask:
      - {id: member, question: 'Is the machine of the etcd member {subject} gone for good? Name it to replace it with {node}.', candidates: ['{list.subject}']}
      - {id: replacement, value: '{host.host-name}'}
  - if:
      all:
        - any:
            - {fact: kubelet.part, subject: 'file {path.kubelet-kubeconfig}', is: present}
            - {fact: kubelet.part, subject: static pods, is: missing}
        - any:
            - check host.kernel-cgroups-more is degraded
            - host.kernel-option does not exist and host.modules-directory is missing
    use: worker-node
    ask:
      - {id: node, value: '{host.host-name}'}
      - id: reset
        question: 'Should {node} be reset and join as a worker? Its leftover files are kept in the backups. Name the node to confirm.'
        candidates: ['{host.host-name}']
      - id: ignore-preflight-errors
        question: 'The kernel on {node} fails a preflight check of kubeadm. Name that check to join anyway.'
        candidates: [SystemVerification]
  - if:
      any:
        - {fact: kubelet.part, subject: 'file {path.kubelet-kubeconfig}', is: present}
        - {fact: kubelet.part, subject: static pods, is: missing}
    use: worker-node
    ask:
      - {id: node, value: '{host.host-name}'}
      - id: reset
        question: 'Should {node} be reset and join as a worker? Its leftover files are kept in the backups. Name the node to confirm.'
        candidates: ['{host.host-name}']
steps:
  - text: List the leftover files and their timestamps.
    command: ls -lR --time-style=long-iso {path.kubernetes}
  - text: If a control plane join stopped at check-etcd, first remove the missing member, as the runbook etcd-stale-member describes. Then join with --control-plane.
  - text: 'If none of the leftover files are needed, run kubeadm reset.'
    command: kubeadm reset
    risk: Deletes all Kubernetes state on this node, including etcd data. Never run this on a node of a live cluster.
  - text: 'To add this node to a cluster, print the join command on a control plane node and run it on this one.'
    command: kubeadm token create --print-join-command
    risk: 'For the next 24 hours, anyone with the token can join a node to the cluster'
sources:
  - https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-reset/
  - https://github.com/kubernetes/kubeadm/issues/3013

facts:
  apiserver.node-name: {type: text, from: [apiserver.objects], pattern: '^node (?P<subject>(?P<value>\S+)) podcidr '}
  kubelet.setup-trace: {type: text, from: [static-pods.control-plane], pattern: '^(?P<value>(?:present|ran|runs) \S+)$'}
