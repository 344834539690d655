cause: network-policy-blocks-system-pods
component: coredns
title: A NetworkPolicy blocks system pod traffic
sentence: A NetworkPolicy blocks system pod traffic
object: {apiObject: NetworkPolicy}
messages:
  - 'dial tcp 10.96.0.1:443: i/o timeout'
  - 'plugin/ready: Still waiting on: "kubernetes"'
why: >-
  A policy in kube-system that selects all pods denies any traffic it does not allow. CoreDNS and add-on controllers
  then cannot reach the API server. hostNetwork pods are unaffected, so this can look like a kube-proxy or Service IP
  issue.
impact: CoreDNS is Running but not Ready, and cluster DNS fails. Add-on controllers cannot reach the API server.
diagnosis: >-
  A NetworkPolicy in kube-system selects all pods. In addition, either CoreDNS is not Ready or connections to the
  "kubernetes" Service IP time out.
supports:
  - strong: seen coredns.log.policy-selects-all and (seen coredns.log.api-away or seen coredns.log.not-ready-row)
  - moderate: seen coredns.log.policy-of-system
  - moderate: seen coredns.log.policy-drop
  - moderate: seen coredns.log.policy-of-system and seen coredns.log.api-away
prior: 0.4
decidedBy: [workloads.pods, coredns.log, firewall.rules]
steps:
  - text: List the NetworkPolicies in kube-system.
    command: kubectl get networkpolicy -n kube-system -o yaml; kubectl get networkpolicy -A
  - text: Back up and delete the overly broad NetworkPolicy.
    command: kubectl -n kube-system get networkpolicy {your.name} -o yaml > policy.yaml && kubectl -n kube-system delete networkpolicy {your.name}
    risk: 'Traffic that the policy denied is allowed. To roll back: apply policy.yaml.'
  - text: Allow egress from CoreDNS to the API server before reapplying the policy.
    command: kubectl get endpoints kubernetes
sources:
  - https://kubernetes.io/docs/concepts/services-networking/network-policies/#default-policies
  - https://docs.tigera.io/calico/latest/network-policy/get-started/kubernetes-default-deny

signatures:
  coredns.log.policy-selects-all:
    component: coredns
    title: A NetworkPolicy in kube-system selects all pods
    in: ['*']
    pattern: '^kube-system +\S+ +<none> +\d+[smhdy]\S*\s*$'

  coredns.log.policy-of-system:
    component: coredns
    health: degraded
    title: kube-system has a NetworkPolicy
    in: ['*']
    pattern: '^kube-system +\S+ +(?:<none>|[\w./-]+(?:=[\w.-]*| in \([^)]*\))\S*) +\d+[smhdy]\S*\s*$|networkpolicy\.networking\.k8s\.io/\S+'

  coredns.log.not-ready-row:
    component: coredns
    health: degraded
    title: CoreDNS is Running but not Ready
    in: ['*']
    pattern: '\bcoredns-\S+\s+0/1\s+Running\b'

  coredns.log.policy-drop:
    component: coredns
    health: degraded
    title: A network policy drops packets
    in: ['*']
    pattern: '[Pp]olicy denied(?: \(L3\))?|\bverdict[ :=]+DROPPED|calico-packet: |cali-(?:pi|po|tw|fw)-\S+[^\n]* DROP '

  coredns.log.api-away:
    component: coredns
    health: degraded
    title: Pod connections to the "kubernetes" Service IP time out
    in: ['*']
    pattern: 'dial tcp 10\.\d+\.\d+\.1:443: i/o timeout'
