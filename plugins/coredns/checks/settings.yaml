facts:
  coredns.traffic-policy: {type: text, from: [workloads.add-ons, workloads.policies], pattern: '^- Service kube-system/kube-dns internalTrafficPolicy=(?P<value>\w+)'}
  coredns.unready-pod: {type: text, from: [workloads.objects], pattern: '^\S+ Pod (?P<value>kube-system/coredns-\S+) (?:Pending|Running) unready'}
  coredns.forward: {type: text, from: [workloads.add-ons, workloads.policies], pattern: '^- ConfigMap kube-system/coredns forward=(?P<subject>(?P<value>\S+?))(?::53)?$'}
  coredns.restriction: {type: text, from: [workloads.add-ons, workloads.policies], pattern: '^- ConfigMap kube-system/coredns hides=(?P<value>.+)'}
  coredns.bind: {type: text, from: [workloads.add-ons, workloads.policies], pattern: '^- ConfigMap kube-system/coredns binds=(?P<value>.+)'}
  coredns.service-mistake: {type: text, from: [workloads.add-ons, workloads.policies], pattern: '^\S+ Service kube-system/kube-dns unusable (?P<value>.+)'}
  coredns.corefile-mistake: {type: text, from: [workloads.add-ons, workloads.policies], pattern: '^\S+ ConfigMap kube-system/coredns unusable (?P<value>.+)'}
  coredns.missing-plugin: {type: text, from: [workloads.add-ons, workloads.policies], pattern: '^- ConfigMap kube-system/coredns lacks (?P<subject>\w+) (?P<value>\d+)'}
  coredns.dns-policy-removed: {type: text, from: [workloads.policies], pattern: '^- Deployment kube-system/coredns without.* (?P<value>dnsPolicy=Default)'}
