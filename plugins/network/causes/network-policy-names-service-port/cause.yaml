cause: network-policy-names-service-port
component: connectivity
scope: cluster
title: 'A NetworkPolicy allows the wrong port'
sentence: 'NetworkPolicy {connectivity.denying-policy} allows the port of a Service instead of its targetPort'
object: {apiObject: 'NetworkPolicy {connectivity.denying-policy}', actual: '{other.subject}'}
why: 'Policies apply after kube-proxy has replaced the port of the Service with the port of the pod.'
impact: 'Connections to the Service time out.'
diagnosis: 'Policies are enforced, and those that select the pods allow the port but not the targetPort.'
# Never confirmed, because a policy of the CNI plugin's own kind may allow the port.
supports:
  - strong: connectivity.denying-policy same as connectivity.policy-port[*] of any node and not connectivity.failed exists
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Allow the targetPort in the policy.'
    command: kubectl get networkpolicy -A -o yaml
sources: ['https://kubernetes.io/docs/concepts/services-networking/network-policies/']
