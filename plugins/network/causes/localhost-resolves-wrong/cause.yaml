cause: localhost-resolves-wrong
component: network
title: localhost resolves to the wrong address
sentence: localhost does not resolve to the loopback address on {node}
object: {file: /etc/hosts, expected: 127.0.0.1 localhost}
messages:
  - 'dial tcp: lookup localhost on ... no such host'
why: Health checks and etcd connect to localhost; a wrong lookup result sends them to another host.
impact: Health checks and etcd connections that use localhost fail. The API server may not become ready.
diagnosis: A lookup of localhost on the node returns nothing, or an address other than 127.0.0.1 or ::1.
proof: check network.localhost is failed
excludedBy: network.absent-file is /etc/hosts
supports:
  - strong: seen network.log.localhost-lookup
  - strong: seen network.log.localhost-elsewhere
  - strong: check network.localhost is failed
prior: 0.1
explains: [network, kubelet]
decidedBy: [network.names]
steps:
  - text: Check what localhost resolves to, and review /etc/hosts and /etc/nsswitch.conf.
    command: getent ahosts localhost; grep -n localhost /etc/hosts; grep '^hosts' /etc/nsswitch.conf
  - text: Back up /etc/hosts.
    command: cp -a /etc/hosts /etc/hosts.bak-$(date +%Y%m%d%H%M%S)
  - text: Add "127.0.0.1 localhost" and "::1 localhost" at the top of /etc/hosts, and remove localhost from other lines.
    command: sed -i -E 's/([[:space:]])localhost([[:space:]]|$)/\1/g; 1i 127.0.0.1 localhost\n::1 localhost' /etc/hosts
    risk: To roll back, restore the backup
  - text: >-
      Restart the kube-apiserver static pod: move its manifest out of the directory, wait for the process to exit, then
      move it back.
    command: mv {path.manifests}/kube-apiserver.yaml /root/ && while pidof kube-apiserver; do sleep 1; done; mv /root/kube-apiserver.yaml {path.manifests}/
    risk: The API is unavailable for a few seconds
  - text: Verify that localhost resolves to 127.0.0.1 and the API server responds.
    command: getent ahosts localhost; kubectl --kubeconfig {path.admin-kubeconfig} get --raw /readyz
sources: [https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/]

checks:
  network.localhost:
    component: network
    title: localhost resolution
    outcomes:
      - {if: 'network.lookup[localhost] in [127.0.0.1, ::1]', healthy: 'localhost resolves to loopback ({network.lookup})'}
      - {if: 'network.lookup[localhost] exists', failed: 'localhost resolves to {network.lookup}'}
      - {if: network.lookup-empty is localhost, failed: localhost does not resolve}
    otherwise: {unknown: 'localhost resolution was not checked'}

facts:
  network.lookup: {type: text, from: [network.names], pattern: '^lookup (?P<subject>\S+) = (?P<value>\S+)'}

signatures:
  network.log.localhost-elsewhere:
    component: network
    title: localhost resolves to another host
    in: ['*']
    pattern:
      - '//localhost:\d+[^\n]*dial tcp (?:[2-9]\d{0,2}|1|1[013-9]\d?|12[0-689])\.\d+\.\d+\.\d+:\d+'
      - '(?:PING|Trying|Connecting to) localhost[^\n]{0,20}\(?(?:[2-9]\d{0,2}|1[013-9]\d?|12[0-689])\.\d+\.\d+\.\d+'
      - '^(?:[2-9]\d{0,2}|1[013-9]\d?|12[0-689])\.\d+\.\d+\.\d+\s+(?:\S+\s+)*localhost\b'
      - '\bHost localhost(?:\.\S+)? not found: '
      - '^\*\* server can''t find localhost'
      - '^localhost(?:\.\S+)? has address (?:[2-9]\d{0,2}|1[013-9]\d?|12[0-689])\.\d+'
      - '^Name:\s+localhost\.[\w-]+\.\S+'

  network.log.localhost-lookup:
    component: network
    title: localhost does not resolve
    in: ['*']
    pattern: 'lookup localhost\.?(?:\S*)? on \S+: |lookup localhost\S*: (?:no such host|Temporary failure|server misbehaving)|dial tcp: lookup localhost|error detecting local IP: lookup localhost|ping: localhost|[Cc]ould not resolve host: localhost'
