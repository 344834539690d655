cause: node-hostname-unresolvable
component: network
title: Node hostname does not resolve on the connecting host
sentence: The hostname {seen.name} does not resolve on the host that is trying to connect to it
object:
  - {resource: 'DNS {seen.name}'}
  - {resource: DNS}
messages:
  - 'dial tcp: lookup ... no such host'
  - '[WARNING Hostname]: hostname ... could not be reached'
why: >-
  kube-apiserver, metrics-server and etcd may connect to a node by hostname. If the name is in neither DNS nor their /etc/hosts, kubectl logs, exec
  and metrics fail for that node only. The entry is needed on the connecting host, not on the node named in the error.
impact: kubectl logs, exec and metrics fail for this node only. etcd connections that use its hostname also fail.
diagnosis: Logs from the last 30 minutes show a failed hostname lookup for a request to port 10250, 2379 or 2380.
proof: seen network.log.node-name-unknown and seen network.log.node-name-unknown within 30 minutes
supports:
  - strong: seen network.log.node-name-unknown
  - if: seen network.log.server-name-unknown
    weight: 2
contradicts:
  - strong: seen network.log.localhost-lookup
prior: 0.35
explains: [network, kubelet]
decidedBy: [network.names]
steps:
  - text: Look up the hostname on the host that logged the error.
    command: getent hosts {your.node}
  - text: Add the hostname to DNS, or to /etc/hosts on every control plane node.
    command: echo '10.0.0.12 {your.node}' >> /etc/hosts
    risk: Update the entry whenever the IP address changes.
  - text: 'Or put InternalIP or ExternalIP first in the API server''s --kubelet-preferred-address-types.'
    command: grep kubelet-preferred-address-types {path.manifests}/kube-apiserver.yaml
sources:
  - https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/
  - https://github.com/kubernetes-sigs/metrics-server/blob/master/FAQ.md

signatures:
  network.log.server-name-unknown:
    component: network
    title: The hostname of the API server or a node does not resolve
    in: ['*']
    pattern: 'https://[\w-]+(?:\.(?:local|lan|home|internal|localdomain))?:(?:6443|9345|9443)[^\n]*lookup [^\n]*(?:no such host|server misbehaving|Temporary failure)|error dialing backend: dial tcp: lookup '

  network.log.node-name-unknown:
    component: network
    title: Node hostname lookup failed
    in: ['*']
    pattern: 'https?://(?P<name>[^/\s"\\:\[]+):(?:10250|2380|2379)/?[^\n]*(?:lookup \S+|name resolution)[^\n]*(?:no such host|server misbehaving|i/o timeout|Temporary failure)'
