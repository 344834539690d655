cause: stale-hosts-entry
component: network
title: Stale /etc/hosts entry for the API server
sentence: '{network.server-name} resolves to {network.lookup} on {node}, but to {other.network.lookup} on {other.node}'
object:
  - if: 'network.lookup[*.*] differs from network.lookup of most nodes'
    file: /etc/hosts
    actual: '{network.lookup}'
    expected: '{other.network.lookup}'
    from: '{other.node}'
  - {file: /etc/hosts}
messages:
  - 'dial tcp ...:6443: connect: no route to host'
  - 'dial tcp ...:6443: i/o timeout'
why: >-
  /etc/hosts takes precedence over DNS. An entry left over from an old cluster or IP address makes this host connect to an address with no API server.
  Other hosts work and DNS is correct, so it looks like a firewall issue.
impact: 'The API server is unreachable from this host only: kubectl fails here, and if the host is a cluster node, it goes NotReady.'
diagnosis: >-
  The API server hostname resolves differently than on most nodes, and logs from the last 30 minutes show connection
  failures.
proof:
  all:
    - network.server-name exists
    - network.lookup[*.*] differs from network.lookup of most nodes
    - any: [seen network.log.no-route within 30 minutes, seen network.log.api-timeout within 30 minutes, seen kubelet.log.api-refused within 30 minutes]

supports:
  - if: seen network.text.hosts-shown and seen network.log.api-no-route
    weight: 1.3
prior: 0.35
explains: [network, kubelet]
decidedBy: [network.names, network.connect]
steps:
  - text: Check whether the API server hostname resolves to the same address locally and in DNS.
    command: getent hosts {your.api_name}; nslookup {your.api_name}; grep -n {your.api_name} /etc/hosts
  - text: Update or remove the /etc/hosts entry. On WSL, it comes from the Windows hosts file.
    command: sed -i.bak '/{your.api_name}/d' /etc/hosts
    risk: Other processes on this host also use /etc/hosts.
sources:
  - https://man7.org/linux/man-pages/man5/hosts.5.html
  - https://learn.microsoft.com/en-us/windows/wsl/wsl-config#network-settings

signatures:
  network.text.hosts-shown:
    component: network
    health: healthy
    title: The output includes /etc/hosts
    in: [host.units]
    pattern: '(?:cat|grep \S+) /etc/hosts\b'
