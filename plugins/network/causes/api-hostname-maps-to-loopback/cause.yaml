cause: api-hostname-maps-to-loopback
component: network
title: /etc/hosts maps the API server hostname to a loopback address
sentence: '/etc/hosts on {node} maps {network.listed-server}, the hostname of another node, to a loopback address'
object: {setting: '{network.listed-server}', in: /etc/hosts, actual: '127.0.1.1'}
messages:
  - 'dial tcp 127.0.1.1:6443: connect: connection refused'
why: >-
  Debian and Ubuntu map a host's own name to 127.0.1.1. If the file is copied to another node, the kubelet there connects to its own node
  instead of the API server.
impact: The kubelet cannot reach the API server, and the node becomes NotReady.
diagnosis: The kubelet kubeconfig names another node, but that name resolves to 127.0.1.1 and connections are refused.
proof:
  all:
    - network.lookup-loopback same as network.listed-server
    - network.listed-server differs from host.host-name
    - network.listed-server same as host.host-name of another node
    - seen kubelet.log.api-refused
prior: 0.2
explains: [network, kubelet]
decidedBy: [network.names]
steps:
  - text: In /etc/hosts, map the API server hostname to the IP address of the control plane node.
  - text: Check the address that the hostname resolves to.
    command: getent hosts {network.listed-server}
sources: [https://man7.org/linux/man-pages/man5/hosts.5.html]

facts:
  # Not 127.0.0.1, which is how a name is pointed at a local load balancer.
  network.lookup-loopback: {type: text, from: [network.names], pattern: '^lookup (?P<value>\S+) = 127\.0\.1\.1\b'}
