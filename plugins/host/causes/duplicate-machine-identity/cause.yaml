cause: duplicate-machine-identity
component: host
title: Duplicate machine-id, product UUID, MAC address, or hostname
sentence: '{node} has the same machine-id, product UUID, MAC address, or name as another node'
object:
  - {if: 'host.identity[/etc/machine-id] same as host.identity of another node', file: /etc/machine-id}
  - {if: 'host.identity[/sys/class/dmi/id/product_uuid] same as host.identity of another node', resource: product_uuid}
  - {if: host.host-name same as host.host-name of another node and kubelet.hostname-override does not exist, resource: hostname, actual: '{host.host-name}'}
  - {resource: machine-id/UUID/MAC}
messages:
  - 'local ... and remote ... peer names collision'
why: >-
  Nodes cloned from one image keep its machine-id, product UUID, or MAC address. DHCP then assigns both the same IP
  address, CNI plugins treat them as one peer, and one Node object overwrites the other.
impact: Nodes may get the same IP address, lose pod connectivity to each other, or overwrite each other's Node object.
diagnosis: >-
  Two nodes have the same identifier, such as /etc/machine-id or product_uuid, or logs report a peer name or address
  collision.
supports:
  - hint: seen host.log.identities-compared and seen host.log.system-uuid 2 times
  - moderate: seen host.log.identities-compared
  - strong: seen host.log.same-identity
  - strong: host.identity-shared exists
  - strong: host.identity[/etc/machine-id] same as host.identity of another node
  - strong: host.identity[/sys/class/dmi/id/product_uuid] same as host.identity of another node
  - strong: {all: [host.host-name same as host.host-name of another node, kubelet.hostname-override does not exist]}
excludedBy: host.instance same as host.instance of another node
prior: 0.15
explains: [kubelet]
decidedBy: [host.identity, network.addresses]
steps:
  - text: Compare machine-id, product_uuid, MAC, and hostname across nodes.
    command: cat /etc/machine-id /sys/class/dmi/id/product_uuid; ip link; hostname
  - text: Regenerate /etc/machine-id on the clone and reboot it.
    command: cp /etc/machine-id /root/machine-id.old && rm -f /etc/machine-id /var/lib/dbus/machine-id && systemd-machine-id-setup
    risk: Requires a reboot; the DHCP address may change
  - text: >-
      Change the MAC address and UUID in the hypervisor. If the hostname is a duplicate, change it with hostnamectl
      before joining the node.
sources:
  - https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/install-kubeadm/#verify-mac-address
  - https://www.freedesktop.org/software/systemd/man/latest/machine-id.html

signatures:
  host.log.identities-compared:
    component: host
    health: degraded
    title: Node IDs were compared
    in: ['*']
    pattern: 'grep (?:-\w+ )*"?(?:system ?UUID|UUID|machineID|product_uuid)\b'

  host.log.same-identity:
    component: host
    title: Two nodes have the same identifier
    in: ['*']
    pattern:
      - 'peer names? collision'
      - 'Multiple connections to \S+ added to \S+'
      - 'cannot connect to ourself'
      - 'received packet on \S+ with own address as source address'
      - 'IP allocation was seeded by different peers'
      - 'DAD: [^\n]*duplicate address'
      - 'machine id [0-9a-f-]+ is not unique'
      - 'hostname is not unique'

  host.log.system-uuid:
    component: host
    health: healthy
    title: Node system UUID
    in: ['*']
    pattern: '^\s*-? ?systemUUID: \S+|^\s*System UUID: +\S+'
