cause: calico-pool-deleted-in-use
component: calico-ipam
title: 'Pods have addresses from a deleted Calico IP pool'
sentence: 'Pods still use block {calico.orphan-block}, which no IPPool contains'
object: {apiObject: 'IPPool {calico.orphan-block}', actual: missing, expected: present}
why: >-
  Calico encapsulates and masquerades only addresses in an IP pool. Pods keep their addresses when the pool is deleted.
impact: Pod connections that use the affected path fail.
diagnosis: An address block belongs to no IP pool, and test packets have no route.
scope: cluster
proof: calico.orphan-block exists and given connectivity.drop[no-route] exists
prior: 0.3
decidedBy: [calico.resources]
steps:
  - text: 'Restore the pool, or recreate these pods so that they get addresses from a current pool.'
sources:
  - https://docs.tigera.io/calico/latest/networking/ipam/migrate-pools
