cause: calico-ipip-dropped-in-transit
component: connectivity
title: 'IP-in-IP packets (protocol 4) are dropped between nodes'
sentence: 'IP-in-IP packets (protocol 4) are dropped between nodes'
object: {rule: ip proto 4}
why: >-
  IP-in-IP is neither TCP nor UDP, so rules that open ports do not allow it. Some clouds, such as Azure, never carry it.
impact: Traffic between pods on different nodes fails.
diagnosis: Test packets are lost between nodes, and ipipMode is Always.
supports:
  - strong: connectivity.drop[in-transit] exists and check connectivity.pods is failed and calico.encapsulation is ipipMode=Always on any node
  - hint: connectivity.failed[pod-to-pod] exists and calico.encapsulation is ipipMode=Always on any node
prior: 0.3
decidedBy: [calico.resources]
steps:
  - text: 'Capture on both nodes to see whether the packets arrive.'
    command: 'tcpdump -c 20 -ni any ip proto 4'
  - text: 'Allow IP protocol 4 between all nodes, or switch the pool to VXLAN.'
sources:
  - https://docs.tigera.io/calico/latest/networking/configuring/vxlan-ipip
