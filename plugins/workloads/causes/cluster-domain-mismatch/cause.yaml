cause: cluster-domain-mismatch
component: workloads
title: 'kubelet clusterDomain is not the zone that CoreDNS serves'
sentence: 'kubelet clusterDomain on {node} is {kubelet.dns-domain}, but CoreDNS serves the zone {other.coredns.zone}'
object: {setting: clusterDomain, in: '{path.kubelet-config}', actual: '{kubelet.dns-domain}'}
why: 'The kubelet writes this value to resolv.conf in each new pod. The pod starts, but cannot resolve Service names.'
impact: 'Pods cannot resolve Service names.'
diagnosis: 'The kubelet configuration differs from the DNS objects in kube-system.'
# No proof: another resolver may serve these pods.
supports:
  - strong: &differs kubelet.dns-domain differs from coredns.zone of any node and not kubelet.dns-domain same as coredns.zone of any node and not kubelet.dns-flag exists
explains: [workloads.cluster-domain, connectivity.dns]
decidedBy: [kubelet.config]
steps:
  - text: 'Make the two values match. If you change the kubelet, restart it and recreate the pods on its node.'
    command: grep -A1 clusterDomain {path.kubelet-config}
sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-custom-nameservers/']

facts:
  kubelet.dns-domain: {type: text, from: [kubelet.config], pattern: '^clusterDomain: *["\x27]?(?P<value>[\w.-]*\w)'}
  coredns.zone: {type: text, from: [workloads.add-ons, workloads.policies], pattern: '^- ConfigMap kube-system/coredns zone=(?P<value>\S+)$'}

checks:
  workloads.cluster-domain:
    component: workloads
    title: 'kubelet clusterDomain'
    outcomes:
      - if: *differs
        failed: 'kubelet clusterDomain on {node} is {kubelet.dns-domain}, but the kubernetes plugin in the Corefile serves the zone {other.coredns.zone}'
      - if: kubelet.dns-domain same as coredns.zone of any node
        healthy: 'clusterDomain is the zone that CoreDNS serves'
    otherwise: {unknown: 'Not enough data to compare the kubelet with cluster DNS'}
