cause: hosts-file-missing
component: network
title: /etc/hosts is missing
sentence: '/etc/hosts is missing on {node}: localhost does not resolve, and pod sandbox creation fails'
object: {file: /etc/hosts, actual: missing, expected: present}
messages:
  - 'open /etc/hosts: no such file or directory'
why: The runtime copies the node's /etc/hosts into every sandbox and fails if it is missing.
impact: Sandbox creation fails, so new pods on the node stay in ContainerCreating. localhost does not resolve.
diagnosis: /etc/hosts does not exist on the node.
proof: network.absent-file is /etc/hosts
prior: 0.1
explains: [network, kubelet]
decidedBy: [network.names]
repair:
  file: /etc/hosts
  to: |
    127.0.0.1 localhost
    ::1 localhost
steps:
  - text: Restore /etc/hosts from a backup if there is one, or recreate it.
    command: ls -l /etc/hosts*; [ -e /etc/hosts ] || printf '127.0.0.1 localhost\n::1 localhost\n' > /etc/hosts
sources: [https://man7.org/linux/man-pages/man5/hosts.5.html]

facts:
  network.absent-file: {type: text, from: [network.names], pattern: '^absent (?P<value>/\S+)$', section: lookups}
