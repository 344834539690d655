cause: network-policy-denies-dns
component: connectivity
scope: cluster
title: A NetworkPolicy denies cluster DNS
sentence: 'A NetworkPolicy denies DNS queries'
object: {apiObject: NetworkPolicy, actual: '{connectivity.dns-policy}'}
why: A policy denies all traffic that it does not allow. Its ports are TCP by default, but resolvers use UDP.
impact: DNS lookups from the affected pods time out.
diagnosis: A policy allows other traffic but not DNS over UDP, or a policy in kube-system denies the queries of all tested pods.
# Never confirmed, because only its author knows what a policy is meant to do.
supports:
  - strong: connectivity.dns-policy exists and check connectivity.dns is failed and not connectivity.failed[dns-*] exists
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: Allow port 53 over both UDP and TCP in the policy.
    command: kubectl get networkpolicy -A -o yaml
sources: ['https://kubernetes.io/docs/concepts/services-networking/network-policies/']
