cause: calico-policy-lacks-allow
component: connectivity
scope: cluster
title: 'A Calico policy has no Allow or Pass rule'
sentence: 'Policy {other.subject} has only Deny rules, so Calico also drops the traffic that they do not match'
object:
  - {if: 'connectivity.only-policy contains "/"', apiObject: 'NetworkPolicy {other.subject}'}
  - {apiObject: 'GlobalNetworkPolicy {other.subject}'}
why: 'Once a policy selects a pod, its tier drops all traffic that no rule allows or passes on.'
impact: Pod connections that use the affected path fail.
diagnosis: 'The only policy on a denied path lists specific traffic to deny, and allows nothing.'
supports:
  - strong: connectivity.only-policy same as connectivity.denylist[*] of any node and not connectivity.failed exists
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'End the policy with a Pass or Allow rule, unless it is meant to isolate the pods.'
    command: kubectl get globalnetworkpolicies.crd.projectcalico.org,networkpolicies.crd.projectcalico.org -A -o yaml
sources: ['https://docs.tigera.io/calico/latest/network-policy/policy-tiers/tiered-policy']
