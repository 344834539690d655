probes:
  workloads.policies:
    component: workloads
    suggest: false
    writer: tenant
    wave: 2
    title: 'Admission and scheduling objects'
    ask: kubectl get limitranges,validatingwebhookconfigurations -A
    run: !file policies.sh
    anyOf: [kubectl]
    privilege: root
    seconds: 10
    kilobytes: 128
    syntax: text
    when: kubelet.unit-active is active and not apiserver.livez is 0 and not apiserver.livez-failing[etcd] exists and not apiserver.readyz-failing[etcd*] exists

  workloads.add-ons:
    component: workloads
    suggest: false
    writer: control-plane
    wave: 2
    title: Default roles and the objects of cluster DNS
    lane: api-cluster
    ask: kubectl -n kube-system get clusterrolebindings,serviceaccounts,services,deployments,daemonsets
    run: |
      {use:api-reader}
      {use:add-on-lists}
    anyOf: [kubectl]
    privilege: root
    seconds: 10
    kilobytes: 2048
    syntax: text
    when: kubelet.unit-active is active and not apiserver.livez is 0 and not apiserver.livez-failing[etcd] exists and not apiserver.readyz-failing[etcd*] exists

# The patterns of the facts from workloads.add-ons read older cases, such as those of format 1, which lack the objects.
facts:
  workloads.unbound-user: {type: text, from: [workloads.add-ons, workloads.policies], pattern: '^- (?P<subject>ClusterRoleBinding \S+) unbound (?P<value>\S+)'}
  workloads.altered-role: {type: text, from: [workloads.add-ons, workloads.policies], pattern: '^- (?P<subject>ClusterRole \S+) altered (?P<value>\S+)'}
  workloads.missing-account: {type: text, from: [workloads.add-ons, workloads.policies], pattern: '^- (?P<subject>ServiceAccount \S+) missing (?P<value>\S+)'}
