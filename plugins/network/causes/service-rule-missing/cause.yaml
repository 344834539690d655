cause: service-rule-missing
component: connectivity
title: 'The kube-proxy rule for a Service IP is missing or bypassed'
sentence: 'No kube-proxy rule on {node} translates the Service address {connectivity.drop-evidence}'
object: {rule: '{connectivity.drop-evidence}', in: nat, actual: missing, expected: present, component: kube-proxy}
why: >-
  The backends respond, but the packet passes the NAT rules unchanged. Either the rules are incomplete, or no Service
  has this address.
impact: Connections to the affected Services fail.
diagnosis: Test packets are lost, and no NAT rule translates the Service address.
supports:
  - strong: connectivity.drop-evidence[service-untranslated] exists
excludedBy: check workloads.cluster-dns is failed or check kube-proxy.healthy is failed
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Compare the failed address with the Services and their endpoints.'
    command: 'kubectl get services,endpointslices -A'
  - text: 'If they are correct, restart the kube-proxy pod on {node}, so that it rewrites its rules.'
    command: 'kubectl -n kube-system delete pod -l k8s-app=kube-proxy --field-selector spec.nodeName={node}'
    risk: 'Service rules on the node are not updated for a few seconds.'
sources: ['https://kubernetes.io/docs/reference/networking/virtual-ips/']
