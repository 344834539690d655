cause: cluster-dns-mismatch
component: workloads
title: 'kubelet clusterDNS is not the address of the DNS Service'
sentence: 'kubelet clusterDNS on {node} is {kubelet.dns-address}, but the clusterIP of the DNS Service (kube-dns) is {other.coredns.address}'
object: {setting: clusterDNS, in: '{path.kubelet-config}', actual: '{kubelet.dns-address}'}
why: 'The kubelet writes this value to resolv.conf in each new pod. The pod starts, but cannot resolve Service names.'
impact: 'Pods cannot resolve Service names.'
diagnosis: 'The kubelet configuration differs from the DNS objects in kube-system.'
# No proof: another resolver may serve these pods.
supports:
  - strong: &differs kubelet.dns-address differs from coredns.address of any node and not kubelet.dns-address same as coredns.address of any node and network.dns-listeners is 0 and not kubelet.dns-flag exists
explains: [workloads.cluster-dns, connectivity.dns]
decidedBy: [kubelet.config]
steps:
  - text: 'Make the two values match. If you change the kubelet, restart it and recreate the pods on its node.'
    command: grep -A1 clusterDNS {path.kubelet-config}
sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-custom-nameservers/']

facts:
  kubelet.dns-address: {type: text, from: [kubelet.config], pattern: '^clusterDNS:[\s\["\x27-]+(?P<value>\d+\.[\d.]+)'}
  coredns.address: {type: text, from: [workloads.add-ons, workloads.policies], pattern: '^- Service kube-system/\S+ clusterIP=(?P<value>[\d.]+)$'}
  kubelet.dns-flag: {type: text, from: [kubelet.flags, kubelet.process], pattern: '(?P<value>--cluster-(?:dns|domain))\b'}
  workloads.pod-resolver: {type: text, from: [connectivity.endpoints], pattern: '^pod-resolver (?P<value>\S+) (?P<subject>\S+)'}
  # A node-local cache. The stub of systemd-resolved is out of the reach of pods.
  network.dns-listeners: {type: int, from: [network.listeners], pattern: '\s(?:\*|\[::\]|(?:\d\d?|1[013-9]\d|2\d\d)\.\S+):53\s', count: true}

checks:
  workloads.cluster-dns:
    component: workloads
    title: 'kubelet clusterDNS'
    outcomes:
      - if: *differs
        failed: 'kubelet clusterDNS on {node} is {kubelet.dns-address}, but the clusterIP of the DNS Service (kube-dns) is {other.coredns.address}'
      - if: kubelet.dns-address same as coredns.address of any node
        healthy: 'clusterDNS is the address of the DNS Service'
    otherwise: {unknown: 'Not enough data to compare the kubelet with cluster DNS'}

  workloads.pod-resolvers:
    component: workloads
    title: 'Resolvers of running pods'
    state: true
    outcomes:
      - if: workloads.pod-resolver differs from kubelet.dns-address and not kubelet.dns-flag exists and kubelet.dns-address same as coredns.address of any node
        degraded: 'A pod in the namespace {subject} has nameserver {workloads.pod-resolver} in its resolv.conf instead of the cluster DNS address, and that server was not tested. Unless its dnsConfig sets this, recreate the pod'
      - if: every workloads.pod-resolver same as kubelet.dns-address
        healthy: 'Pods with cluster search domains use the cluster DNS address'
    otherwise: {unknown: 'Not enough data to compare the kubelet with cluster DNS'}
