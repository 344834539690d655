cause: vxlan-port-dropped-by-hypervisor
component: network
title: Hypervisor or underlay network drops VXLAN UDP traffic
sentence: 'Overlay packets leave {node} but never reach the destination node'
object: {resource: VXLAN}
why: >-
  VMware NSX and some clouds use VXLAN themselves and drop guest traffic on UDP 8472 or 4789; port security can also
  drop it. tcpdump shows the packets on the sender but not on the receiver; other UDP ports work.
impact: Nodes stay Ready, but cross-node pod traffic is lost, causing DNS and Service timeouts.
diagnosis: >-
  tcpdump shows VXLAN packets on UDP 8472 or 4789 leaving one virtual machine and not arriving at the other, with no
  checksum errors.
supports:
  - moderate: seen network.log.receive-offload
  - hint: seen network.log.offload-named
  - moderate: seen network.log.vxlan-packet and seen network.log.one-way
  - moderate: {all: [seen network.log.hypervisor, seen network.log.vxlan-packet or seen network.log.vxlan-port-set]}
  - hint:
      all:
        - seen network.log.hypervisor
        - any: [seen firewall.log.service-timeout, seen firewall.log.dns-timeout, seen network.log.one-way]
  - hint: seen network.log.hypervisor
  - hint: seen network.log.vxlan-port-set
  - hint: seen network.log.vxlan-packet
contradicts:
  - strong: seen network.log.bad-checksum
  - hint: seen network.log.send-offload
excludedBy: connectivity.passed[node-to-node] exists and connectivity.passed[pod-to-pod] exists and not connectivity.failed exists on any node
prior: 0.15
explains: [cni, kube-proxy]
decidedBy: [network.addresses]
steps:
  - text: Capture VXLAN traffic on both nodes.
    command: tcpdump -n -i any udp port 8472 or udp port 4789
  - text: >-
      Change the overlay port (flannel: "Port" in net-conf.json; Calico: vxlanPort in FelixConfiguration; Cilium:
      tunnelPort).
    risk: >-
      Pod networking is interrupted while nodes switch ports; a port set by a DaemonSet environment variable overrides
      the one in the configuration resource
  - text: Or allow the VXLAN port in NSX, the security group or port security.
sources:
  - https://knowledge.broadcom.com/external/article/324199/vm-vxlan-traffic-fails-on-a-host-prepare.html
  - https://github.com/flannel-io/flannel/issues/2388

signatures:
  network.log.hypervisor:
    component: network
    health: degraded
    title: The node is a virtual machine
    in: [host.units]
    pattern: '(?i)\b(?:vmware|esxi?|vsphere|vcenter|nsx(?:-t|-v)?|vmxnet3|nutanix|hyper-?v|ovirt|rhev|openstack|proxmox)\b|port[-_]security'

  network.log.one-way:
    component: network
    health: degraded
    title: Packets are sent but not received
    in: ['*']
    pattern: '0 packets captured|0 packets received|100% packet loss'

  network.log.receive-offload:
    component: network
    health: degraded
    title: The pasted text mentions receive offload (GRO, LRO)
    in: ['*']
    pattern: '(?:generic|large)-receive-offload: '

  network.log.send-offload:
    component: network
    health: degraded
    title: The pasted text mentions transmit offload
    in: ['*']
    pattern: 'tx-checksum|\btx (?:off|on)\b|tx-udp_tnl'

  network.log.vxlan-packet:
    component: network
    health: degraded
    title: VXLAN traffic is observed
    in: [host.units]
    pattern: 'OTV, flags \[I\]|VXLAN, flags \[I\]|\.(?:8472|4789): |\budp[^\n]{0,30}ports?(?: |=|: ?|/)(?:8472|4789)|(?:8472|4789)/udp'

  network.log.vxlan-port-set:
    component: network
    health: degraded
    title: The pasted text mentions the VXLAN port
    in: [host.units]
    pattern: '\bvxlan(?:_)?[Pp]ort\b|VXLANPORT|tunnel-?[pP]ort|\"Port\": *(?:8472|4789|\d{4,5})|vxlanvni|dstport (?:8472|4789)'
