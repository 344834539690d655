cause: k3s-cluster-cidr-changed
component: kubelet
title: cluster-cidr was changed after pod CIDRs were assigned to nodes
sentence: A node still has pod CIDR {seen.range}, which is outside the cluster-cidr on {node}
object: {setting: cluster-cidr, in: '{path.config}'}
messages:
  - 'cidr ... is out the range of cluster cidr'
  - 'error starting controllers: failed to mark cidr'
why: >-
  A node's pod CIDR is immutable. The controller manager exits if it finds one outside cluster-cidr, and on k3s the
  whole server exits with it.
impact: The controller manager crashes. On k3s, the whole server, including the API, restarts in a loop.
diagnosis: A recent log entry reports that a node's pod CIDR is outside the cluster CIDR.
proof: seen kubelet.log.k3s-cidr-outside and seen kubelet.log.k3s-cidr-outside within 10 minutes
supports:
  - strong: seen kubelet.log.k3s-cidr-outside within 10 minutes
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: Restore the previous cluster-cidr in config.yaml (default 10.42.0.0/16) and restart the service.
    command: vi /etc/rancher/*/config.yaml && systemctl restart {unit.kubelet}
    risk: The service restarts; running pods are not affected.
sources:
  - https://github.com/k3s-io/k3s/issues/2603

signatures:
  kubelet.log.k3s-cidr-outside:
    component: kubelet
    title: cluster-cidr was changed after pod CIDRs were assigned to nodes
    in: ['*']
    pattern: '\bk3s(?:\[\d+\])?: [^\n]*failed to mark cidr[^\n]*cidr (?P<range>[0-9a-f.:]+/\d+) is out the range'
