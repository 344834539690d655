cause: cluster-dns-answers-with-error
component: connectivity
title: 'CoreDNS responds, but does not resolve cluster names'
sentence: 'CoreDNS responds, but does not resolve cluster names'
object: {apiObject: ConfigMap kube-system/coredns}
why: >-
  A CoreDNS pod returns an error for the kubernetes Service. Its zone may differ from the kubelet clusterDomain, or it
  may be unable to read Services from the API.
impact: Some or all Service names do not resolve.
diagnosis: A test query sent directly to a CoreDNS pod gets a bad answer.
supports:
  - strong:
      all:
        - connectivity.failed[dns-pod] contains bad-answer
excludedBy:
  any:
    - connectivity.system-api-policy exists on any node
    # CoreDNS reads Services through the API server, so that path comes first.
    - connectivity.failed[api-service] exists on any node
    # It answers SERVFAIL until it has read them.
    - coredns.unready-pod exists on any node and connectivity.failed[dns-pod] contains SERVFAIL
    - coredns.restriction exists on any node
    - coredns.corefile-mistake exists on any node or check workloads.cluster-domain is failed or apiserver.livez is 0 on any node
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Compare the zone of the kubernetes plugin in the Corefile with the kubelet clusterDomain.'
    command: 'kubectl -n kube-system get configmap coredns -o yaml'
sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/']
