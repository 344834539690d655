cause: typha-has-no-replicas
component: typha
title: 'Typha is scaled to zero or not deployed'
sentence: 'calico-node is configured to use Typha, but Deployment calico-typha has 0 replicas or does not exist'
object:
  - {if: calico.typha-replicas is 0, apiField: spec.replicas, in: Deployment calico-typha, actual: '0'}
  - {apiObject: Deployment calico-typha, actual: missing, expected: present}
why: 'Felix does not fall back to the API server. Without Typha, it programs no routes or policies for new pods.'
impact: Routes are not updated, so new pods may be unreachable.
diagnosis: Calico is configured to use Typha, which has no replicas.
scope: cluster
proof: calico.typha-used exists and not calico.typha-replicas above 0
prior: 0.3
decidedBy: [calico.resources]
steps:
  - text: 'Scale Deployment calico-typha to at least one replica, or apply its manifest again.'
sources:
  - https://docs.tigera.io/calico/latest/reference/typha/overview
