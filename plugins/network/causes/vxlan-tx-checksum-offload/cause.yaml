cause: vxlan-tx-checksum-offload
component: network
title: TX checksum offload corrupts VXLAN packets
sentence: '{node} sends overlay packets with a bad UDP checksum'
object: {setting: tx-checksum-ip-generic, in: ethtool}
messages:
  - 'bad udp cksum'
  - 'connection timed out; no servers could be reached'
why: >-
  Some kernels and virtual NICs miscalculate the checksum of masqueraded VXLAN packets, and the receiver drops them.
  Node-to-Service connections take 1, 3, 7 ... 63 seconds or fail, while pod-to-pod traffic works.
impact: >-
  Connections from a node to a Service are delayed by up to 63 seconds or time out, while pod-to-pod traffic works.
diagnosis: >-
  VXLAN packets arrive with bad UDP checksums, InCsumErrors increases, or connections take 63 seconds. Disabling
  checksum offload on the overlay interface clears the symptom.
supports:
  - strong: seen network.log.checksum-errors-grow
  - strong: seen network.log.bad-checksum
  - strong: seen network.log.offload-cure
  - strong: seen network.log.delay-63
  - moderate: seen network.log.offload-named
  - moderate: seen network.log.no-cksum
  - hint: seen cni.text.cross-node
prior: 0.2
explains: [cni, kube-proxy]
decidedBy: [network.addresses]
steps:
  - text: Check for bad checksums on the receiving node.
    command: tcpdump -vv -n -i any udp port 8472 or udp port 4789 -c 20 | grep -i cksum
  - text: Disable tx-checksum-ip-generic on the overlay interface.
    command: ethtool -K flannel.1 tx-checksum-ip-generic off
    risk: >-
      The interface is vxlan.calico for Calico and cilium_vxlan for Cilium. CPU usage rises slightly. The change lasts
      until reboot
  - text: >-
      Persist the setting with a udev rule or a systemd unit. This bug is addressed in newer versions of the kernel
      (5.7), flannel and Calico (3.20, with ChecksumOffloadBroken).
sources:
  - https://github.com/projectcalico/calico/issues/3145
  - https://github.com/flannel-io/flannel/blob/master/Documentation/troubleshooting.md

signatures:
  network.log.checksum-errors-grow:
    component: network
    health: degraded
    title: Inbound checksum errors are increasing
    in: ['*']
    pattern: '(?:Tcp|Udp)?InCsumErrors:? +[1-9]\d\d+'

  network.log.delay-63:
    component: network
    health: degraded
    title: A connection takes 63 seconds to establish
    in: ['*']
    pattern: 'real\s+1m3\.\d|[Tt]otal(?:: ?| ?= ?| )63\.\d+ ?s'

  network.log.no-cksum:
    component: network
    health: degraded
    title: A packet capture shows VXLAN packet checksums
    in: ['*']
    pattern: \[(?:no|bad|udp sum \S+) (?:udp )?(?:cksum|checksum)[^\]]*\] *(?:VXLAN|OTV)|(?:VXLAN|OTV), flags[^\n]*cksum

  network.log.offload-cure:
    component: network
    health: degraded
    title: The output mentions the checksum offload setting of the overlay interface
    in: ['*']
    pattern: 'ethtool (?:-K|--offload) (?:flannel|vxlan|cilium|cni)\S* [^\n]*\boff\b|tx-checksum-ip-generic (?:on|off)'
