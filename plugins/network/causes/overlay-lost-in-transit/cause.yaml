cause: overlay-lost-in-transit
component: connectivity
title: 'Cluster traffic is lost in the network between nodes'
sentence: 'Packets leave a node and are lost in the network between nodes'
object: {resource: '{connectivity.drop-location}', actual: '{connectivity.drop-evidence}'}
why: >-
  The sender counted the test packets as sent, and no route, rule or setting on the nodes stops them. A security group,
  a switch or a hypervisor may drop them.
impact: Traffic between pods on different nodes fails.
diagnosis: Test packets leave the sender but do not arrive, and nothing on the nodes explains it.
supports:
  - strong:
      all:
        - connectivity.drop-evidence[in-transit] exists
        - connectivity.drop-location[in-transit] exists
excludedBy: connectivity.unencapsulated-loss exists and connectivity.passed[node-to-node] exists and not connectivity.failed[node-to-node] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Capture on both nodes while you repeat the tests. If the packets arrive, check nftables and tc on the receiver.'
    command: 'tcpdump -c 20 -ni any udp port 4789 or udp port 8472'
  - text: 'Allow the VXLAN UDP port between all nodes, in both directions.'
sources: ['https://docs.kernel.org/networking/vxlan.html']
