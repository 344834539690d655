cause: calico-datastore-locked
component: calico-ipam
title: 'The Calico datastore is locked'
sentence: 'The Calico datastore is locked: datastoreReady is false in ClusterInformation default'
object: {apiField: spec.datastoreReady, in: ClusterInformation default, actual: 'false', expected: 'true'}
why: >-
  A datastore migration or IPAM cleanup sets this lock. Until it is released, the CNI plugin rejects new pods and Felix
  waits.
impact: New pods on affected nodes get no network and cannot start.
diagnosis: The Calico datastoreReady setting is false.
scope: cluster
proof: calico.setting[datastoreReady] is false
supports:
  - strong: seen cni.calico.locked
explains: [calico-ipam, typha]
prior: 0.3
decidedBy: [calico.resources]
steps:
  - text: 'Finish the migration or IPAM cleanup, then unlock the datastore.'
    command: calicoctl datastore migrate unlock
sources:
  - https://docs.tigera.io/calico/latest/reference/calicoctl/datastore/migrate/unlock

signatures:
  cni.calico.locked:
    component: cni
    title: 'The Calico datastore is locked'
    in: ['*']
    pattern: 'Calico is currently not ready to process requests'
