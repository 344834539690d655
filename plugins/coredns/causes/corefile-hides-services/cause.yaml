cause: corefile-hides-services
component: coredns
title: 'A Corefile directive blocks queries for cluster names'
sentence: 'CoreDNS does not resolve kubernetes.default because the Corefile has "{coredns.restriction}"'
object: {apiField: data.Corefile, in: ConfigMap kube-system/coredns, actual: '{coredns.restriction}'}
why: 'The acl, rewrite, template and hosts plugins run before the kubernetes plugin, whose namespaces and labels options hide all other Services.'
impact: Some or all Service names do not resolve.
diagnosis: The Corefile restricts answers, and a test query gets a bad answer.
scope: cluster
proof:
  all:
    - coredns.restriction exists
    - connectivity.failed[dns-pod] contains bad-answer
excludedBy: kubelet.dns-domain differs from coredns.zone of any node or check coredns.api is failed
prior: 0.4
explains: [connectivity.dns, connectivity.upstream]
decidedBy: [coredns.log]
steps:
  - text: 'Remove the directive, or narrow its scope.'
    command: 'kubectl -n kube-system edit configmap coredns'
    risk: 'Affects DNS for all pods.'
sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/']
