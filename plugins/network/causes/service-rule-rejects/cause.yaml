cause: service-rule-rejects
component: connectivity
title: 'kube-proxy has no endpoints for a Service whose backends respond'
sentence: 'A kube-proxy rule on {node} rejects traffic to a Service'
object: {rule: '{connectivity.drop-evidence}', in: '{connectivity.drop-location}', component: kube-proxy}
why: >-
  The selector may match no ready pod, or internalTrafficPolicy may limit the Service to pods on the same node.
impact: Connections to the affected Services fail.
diagnosis: A Service rule on the node rejects or drops the test packets.
supports:
  - strong: connectivity.drop-evidence[service-rejected] exists
excludedBy:
  any:
    - check kube-proxy.healthy is failed
    # Pods that are not ready are rightly left out, even if they respond.
    - all:
        - connectivity.drop-evidence[service-rejected] contains dns
        - check coredns.api is failed on any node or coredns.unready-pod exists on any node
    - all:
        - connectivity.failed[api-service] exists
        - check apiserver.live is failed on any node or check apiserver.ready is failed on any node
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
