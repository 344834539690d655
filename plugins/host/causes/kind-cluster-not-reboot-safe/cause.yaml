cause: kind-cluster-not-reboot-safe
component: host
title: kind cluster is broken after a Docker restart
sentence: kind cluster is broken after a Docker restart
object: {program: kind}
messages:
  - 'The connection to the server 127.0.0.1:... was refused'
why: >-
  kind nodes are containers. When Docker restarts them, they may swap IP addresses while etcd and the certificates keep the old ones. kind supports
  restarts only since 0.8, for single-node clusters.
impact: After Docker or the host restarts, the kind cluster's API is unreachable or its nodes are NotReady.
diagnosis: >-
  docker ps shows that the kind node containers were stopped or recently restarted, and there are errors: connection refused, no route, or a
  certificate name mismatch.
supports:
  - strong: seen host.text.kind-node and seen host.text.restarted and (seen apiserver.log.client-refused or seen apiserver.log.refused or seen network.log.no-route or seen certificates.log.wrong-name)
  - hint: seen host.text.kind-node and seen host.text.restarted
prior: 0.45
decidedBy: [network.addresses]
steps:
  - text: Check whether the node IP addresses changed.
    command: docker network inspect kind | grep -E '"(Name|IPv4Address)"'
  - text: Start the node containers in their original IP address order.
    command: docker start kind-control-plane kind-worker
    risk: The affected service starts or restarts.
  - text: 'If the kind cluster still does not work, recreate it.'
    command: kind delete cluster && kind create cluster
    risk: All data in this cluster is lost.
sources:
  - https://github.com/kubernetes-sigs/kind/issues/148
  - https://github.com/kubernetes-sigs/kind/issues/2045
  - https://github.com/kubernetes-sigs/kind/issues/1689

signatures:
  host.text.kind-node:
    component: host
    health: healthy
    title: Nodes are containers created by the kind tool
    in: [host.units]
    pattern: 'kindest/node|\bkind-(?:control-plane|worker)\d*\b|\bkind-kind\b|\bkind (?:cluster|create|get|v0\.)'

  host.text.restarted:
    component: host
    health: healthy
    title: A kind node container was stopped or recently restarted
    in: [host.units]
    pattern: 'kindest/node.* (?:hours|days|weeks|months) ago +(?:Up (?:\d+ (?:seconds|minutes)|About a minute)|Exited \()'
