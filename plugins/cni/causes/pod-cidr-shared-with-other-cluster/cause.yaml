cause: pod-cidr-shared-with-other-cluster
component: cni
title: Pod CIDR overlaps with another cluster
sentence: '{node} and {other.node} belong to two clusters with the same pod CIDR'
object: {flag: --cluster-cidr, in: kube-controller-manager, actual: '{controller-manager.flag-cluster-cidr}'}
why: >-
  Both clusters allocate pod IP addresses from the same CIDR, and their nodes or a router between them have routes to both pod networks. Replies go to
  the wrong cluster, although each is configured correctly on its own.
impact: Pod connections time out because replies are routed to the other cluster.
diagnosis: >-
  Two nodes have different service account keys but the same --cluster-cidr, and API connections time out. Alternatively, Submariner reports
  overlapping cluster CIDRs.
supports:
  - strong: certificates.service-account-key-sha256 differs from certificates.service-account-key-sha256 of another node and controller-manager.flag-cluster-cidr same as controller-manager.flag-cluster-cidr of another node and seen network.log.api-timeout
  - strong: seen cni.log.clustermesh-overlap
prior: 0.2
decidedBy: [network.addresses, network.managers]
steps:
  - text: Check the route to a pod in this cluster.
    command: ip route get {your.pod_address}; ip route | grep -E 'bird|flannel|via'
  - text: Compare the pod CIDRs of both clusters.
    command: kubectl get nodes -o jsonpath='{.items[*].spec.podCIDR}'
  - text: >-
      Use a different pod CIDR for one cluster, or isolate routing between the clusters. The CIDR is hard to change in place, so recreate the smaller
      cluster.
sources:
  - https://kubernetes.io/docs/concepts/cluster-administration/networking/
  - https://docs.cilium.io/en/stable/network/clustermesh/clustermesh/

signatures:
  cni.log.clustermesh-overlap:
    component: cni
    title: Connected clusters have overlapping CIDRs
    in: ['*']
    pattern: 'CIDR \S+ in cluster \S+ overlaps with cluster '
