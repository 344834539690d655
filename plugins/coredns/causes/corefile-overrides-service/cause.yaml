cause: corefile-overrides-service
component: coredns
title: 'A Corefile directive overrides the DNS name of a Service'
sentence: 'CoreDNS does not resolve a Service to its cluster IP because a Corefile directive overrides its name'
object: {apiField: data.Corefile, in: ConfigMap kube-system/coredns, actual: '{coredns.override}'}
why: 'The acl, rewrite, template and hosts plugins run before the kubernetes plugin, whose namespaces and labels options hide all other Services.'
impact: Some or all Service names do not resolve.
diagnosis: The Corefile restricts answers, and a test query gets a bad answer.
scope: cluster
supports:
  - strong:
      any:
        - coredns.overridden-namespace same as coredns.unresolved-namespace[*] of any node and coredns.override exists
        - coredns.override[ALL] exists and connectivity.failed[service-name] contains NXDOMAIN
excludedBy: check coredns.api is failed
prior: 0.4
explains: [connectivity.service-names]
decidedBy: [coredns.log]
steps:
  - text: 'Remove the directive, or narrow its scope.'
    command: 'kubectl -n kube-system edit configmap coredns'
    risk: 'Affects DNS for all pods.'
sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/']

facts:
  coredns.override: {type: text, from: [workloads.add-ons, workloads.policies], pattern: '^- ConfigMap kube-system/coredns overrides=(?P<subject>\S+) (?P<value>.+)'}
  coredns.overridden-namespace: {type: text, from: [workloads.add-ons, workloads.policies], pattern: '^- ConfigMap kube-system/coredns overrides=(?P<subject>(?P<value>\S+))'}
  coredns.unresolved-namespace: {type: text, from: [connectivity.results], pattern: '^failed service-name .* → (?P<subject>(?P<value>[-a-z0-9]+))/.*bad-answer'}
