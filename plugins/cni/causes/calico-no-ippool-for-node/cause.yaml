cause: calico-no-ippool-for-node
component: cni
title: 'No Calico IP pool applies to the node'
sentence: 'Calico has no IP pool for pods on {node}'
object: {apiObject: IPPool, actual: '{calico.no-pool}'}
messages:
  - 'no configured Calico pools for node'
  - 'cannot find a qualified ippool'
why: 'Each IP family in the CNI configuration needs a pool that is enabled, selects the node, and allows workloads.'
impact: 'New pods are stuck in ContainerCreating.'
diagnosis: 'Calico IPAM reports that no pool matches.'
excludedBy: cni.program-count exists and not seen cni.calico.no-pool within 5 minutes and not seen cni.calico.pool-exhausted within 5 minutes
proof:
  any:
    - (seen cni.calico.no-pool or seen cni.calico.pool-exhausted) and calico.no-pool exists on any node
    - seen cni.calico.no-pool and given calico.pod exists
supports:
  - strong: seen cni.calico.no-pool
prior: 0.3
explains: [calico-ipam, cni]
decidedBy: [kubelet.journal]
steps:
  - text: 'Check disabled, allowedUses, and the selectors of each pool.'
    command: 'kubectl get ippools.crd.projectcalico.org -o yaml'
  - text: 'Create or enable an IP pool, or label the node to match one.'
sources:
  - https://docs.tigera.io/calico/latest/reference/resources/ippool

signatures:
  cni.calico.no-pool:
    component: cni
    title: 'No Calico IP pool applies to the node'
    pattern: '[Nn]o configured Calico pools|cannot find a qualified ippool'
