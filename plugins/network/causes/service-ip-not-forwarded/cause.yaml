cause: service-ip-not-forwarded
component: connectivity
title: 'A Service IP does not respond, although its backends do'
sentence: 'A Service IP does not respond, although its backends do'
object: {program: kube-proxy, component: kube-proxy}
why: >-
  A pod reaches the backends directly, but not through the Service. The Service rules on the node, the endpoints or the
  kubelet clusterDNS address may be wrong.
impact: Connections to the affected Services fail.
diagnosis: API or DNS tests pass directly but fail through the Service address.
supports:
  - strong:
      all:
        - any:
            - all:
                - connectivity.failed[api-service] exists
                - connectivity.passed[api-server] exists
                - connectivity.failed[api-server] does not exist
            - all:
                - connectivity.failed[dns-service] exists
                - connectivity.passed[dns-pod] exists
                - connectivity.failed[dns-pod] does not exist
        - not connectivity.located is not policy on any node
excludedBy: check workloads.cluster-dns is failed or check kube-proxy.healthy is failed
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Compare the failed address with the Services and their endpoints.'
    command: 'kubectl get services,endpointslices -A'
  - text: 'Check the NAT rules and bridge filtering on {node}.'
    command: 'iptables-save -t nat; sysctl net.bridge.bridge-nf-call-iptables'
sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/']
