cause: calico-installation-invalid
component: cni
title: 'The Calico Installation resource is invalid'
sentence: 'The Tigera operator rejects the Installation resource'
object: {apiObject: Installation default, actual: invalid, expected: valid}
messages:
  - 'Invalid Installation provided'
  - 'error validating IP pool configuration'
why: >-
  The API server checks only the schema. The operator also checks that the settings are compatible, and applies none of
  them until they are.
impact: 'Calico is not installed, or keeps its previous configuration.'
diagnosis: 'The operator log or TigeraStatus shows a validation error.'
excludedBy: cni.program-count exists and not seen cni.calico.installation-invalid within 5 minutes and not seen cni.calico.degraded
proof:
  any:
    - calico.degraded matches "Invalid Installation|Invalid computed|validating IP pool" and calico.agents-ready does not exist
    - seen cni.calico.installation-invalid and given calico.pod exists
supports:
  - strong: seen cni.calico.installation-invalid
contradicts:
  - strong: seen cni.calico.pool-outside
prior: 0.3
explains: [tigera-operator, cni]
decidedBy: [cni.agent-log]
steps:
  - text: 'Read the message of the Degraded condition.'
    command: 'kubectl describe tigerastatus'
  - text: 'Correct the rejected field in the Installation resource or its Helm values.'
sources:
  - https://docs.tigera.io/calico/latest/reference/installation/api

signatures:
  cni.calico.installation-invalid:
    component: cni
    title: 'The Calico Installation resource is invalid'
    pattern: 'Invalid (?:Installation provided|computed config)|error validating IP pool configuration'
