cause: typha-service-unusable
component: typha
title: 'Service calico-typha does not lead to the Typha pods'
sentence: 'calico-node cannot discover Typha: Service calico-typha is missing or misconfigured'
object:
  - {if: calico.typha-service matches ^does, apiObject: Service calico-typha, actual: missing, expected: present}
  - {apiObject: Service calico-typha, actual: '{calico.typha-service}'}
why: 'Felix looks up the endpoints of this Service whenever it starts or reconnects.'
impact: Routes are not updated, so new pods may be unreachable.
diagnosis: Typha has replicas, but its Service is missing or unusable.
scope: cluster
proof: calico.typha-service exists and given calico.typha-replicas above 0
prior: 0.3
decidedBy: [calico.resources]
steps:
  - text: 'If the selector of Service calico-typha is wrong, set it to the label of the Typha pods.'
    command: kubectl -n {calico.typha-namespace} set selector service calico-typha k8s-app=calico-typha
    risk: 'The current selector is replaced.'
  - text: 'Otherwise restore the Service from the manifest of your Calico release.'
sources:
  - https://docs.tigera.io/calico/latest/reference/typha/overview

facts:
  calico.typha-namespace: {type: text, from: [calico.resources], pattern: '^typha \d+ of \d+ (?P<value>\S+)'}
