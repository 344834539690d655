cause: node-resolver-unusable
component: network
title: The node has no working DNS server
sentence: 'The DNS server {network.nameserver} in /etc/resolv.conf on {node} does not answer'
object:
  - if: network.nameserver-count is 0
    setting: nameserver
    in: /etc/resolv.conf
    actual: missing
    sentence: '/etc/resolv.conf on {node} lists no DNS server, so the node cannot resolve names'
  - {setting: nameserver, in: /etc/resolv.conf, actual: '{network.nameserver}'}
messages:
  - 'dial tcp: lookup ... on ...:53: read udp ...: i/o timeout'
  - 'dial tcp: lookup ... on [::1]:53: read udp ...: read: connection refused'
why: >-
  The container runtime resolves registry names with the DNS servers of the node. Running pods keep working, so the fault shows only at the next
  image pull.
impact: Image pulls fail. CoreDNS pods that start on the node cannot resolve external names.
diagnosis: Lookups by the runtime or the kubelet get no answer, and /etc/resolv.conf lists no server, or only servers that do not answer a test query.
proof:
  all:
    - any:
        - network.nameserver-count is 0 and given not network.name-order matches \bresolve\b
        # A node without DNS is normal in an isolated network, so the test alone shows no fault.
        - all:
            - given network.nameserver same as network.silent-resolver[*]
            - given not network.answering-resolver exists
            - given not connectivity.drop exists
    # A node logs nothing until it pulls an image.
    - seen network.log.resolver-silent within 10 minutes on any node
excludedBy: network.answering-resolver exists
supports:
  - moderate: seen network.log.resolver-silent within 10 minutes and network.nameserver-count exists
prior: 0.3
explains: [network.nameservers, runtime, workloads, connectivity.upstream, coredns.upstream]
decidedBy: [network.names, connectivity.results]
steps:
  - text: Find out which service writes /etc/resolv.conf.
    command: ls -l /etc/resolv.conf; cat /etc/resolv.conf; systemctl is-active systemd-resolved NetworkManager
  - text: Set a working DNS server in that service, or in the file if none manages it. If the server is the right one, restore the access to it.
sources: ['https://man7.org/linux/man-pages/man5/resolv.conf.5.html']

facts:
  network.answering-resolver: {type: text, from: [connectivity.results], pattern: '^passed dns-upstream \S+ → (?P<value>[\d.]+) udp/53$'}
  network.silent-resolver:
    type: text
    from: [connectivity.results]
    pattern: '^(?:failed|not-checked) dns-upstream \S+ → (?P<subject>(?P<value>[\d.]+)) udp/53: (?:no-upstream|timeout|refused|unreachable)'

signatures:
  network.log.resolver-silent:
    component: network
    health: degraded
    title: The DNS server of the node does not answer
    in: [runtime.journal, kubelet.journal]
    pattern: 'lookup \S+ on \S+:53: (?:(?:read|dial|write) udp \S+ (?:\w+: )?(?:i/o timeout|connection refused|no route to host)|server misbehaving)'
