cause: calico-ippool-exhausted
component: cni
title: 'Calico IP pools are exhausted'
sentence: 'IPPool {calico.full-pool} is exhausted: pods on {node} get no address'
object:
  - {apiObject: 'IPPool {calico.full-pool}', actual: full}
  - {apiObject: IPPool, actual: full}
messages:
  - 'No IPs available in pools'
  - 'No more free affine blocks and strict affinity enabled'
why: >-
  Calico assigns blocks of a pool to nodes. The pool is too small, or deleted pods and nodes still hold addresses. With
  strict affinity, a node cannot borrow from the blocks of other nodes.
impact: 'New pods are stuck in ContainerCreating.'
diagnosis: 'Calico IPAM reports that no address or block is free.'
excludedBy: cni.program-count exists and not seen cni.calico.pool-exhausted within 5 minutes
proof:
  any:
    - seen cni.calico.pool-exhausted and calico.full-pool exists on any node
    - seen cni.calico.pool-exhausted and given calico.pod exists
supports:
  - strong: seen cni.calico.pool-exhausted
prior: 0.3
explains: [calico-ipam, cni]
decidedBy: [kubelet.journal]
steps:
  - text: 'Check block usage and look for leaked addresses.'
    command: 'calicoctl ipam show --show-blocks; calicoctl ipam check'
  - text: 'Release leaked addresses, or add an IP pool within the cluster pod CIDR.'
sources:
  - https://docs.tigera.io/calico/latest/reference/calicoctl/ipam/check

signatures:
  cni.calico.pool-exhausted:
    component: cni
    title: 'Calico IP pools are exhausted'
    pattern: 'No IPs available in pools|No more free affine blocks and strict affinity enabled|pools are likely exhausted'
