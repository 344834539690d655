cause: underlay-drops-pod-addresses
component: connectivity
title: 'The network between nodes drops unencapsulated packets with pod addresses'
sentence: 'Pod packets are routed directly, without a tunnel, and are lost in the network between nodes'
object: {resource: '{connectivity.drop-location}', actual: '{connectivity.drop-evidence}'}
why: 'The nodes reach each other. Cloud networks and hypervisors drop packets whose source is not the address of the machine.'
impact: Traffic between pods on different nodes fails.
diagnosis: Unencapsulated test packets between pods leave the sender but do not arrive, while packets between the nodes do.
supports:
  - strong:
      all:
        - connectivity.drop-evidence[in-transit] exists and connectivity.drop-location[in-transit] exists
        - connectivity.unencapsulated-loss exists
        - connectivity.passed[node-to-node] exists and not connectivity.failed[node-to-node] exists
  - strong: connectivity.drop[in-transit] exists and check connectivity.pods is failed and calico.direct-routes above 0
  - hint: connectivity.drop[in-transit] exists and calico.direct-routes above 0 and calico.direct-routes same as calico.remote-routes
prior: 0.35
explains: [connectivity]
decidedBy: [connectivity.results, calico.resources]
steps:
  - text: 'Capture on both nodes while you repeat the tests. If the packets arrive, check nftables and tc on the receiver.'
    command: 'tcpdump -c 20 -ni any icmp'
  - text: 'Turn off the source/destination check or port security for the nodes, or use encapsulation.'
  - text: 'On Calico, set vxlanMode to Always and ipipMode to Never in the IPPool. With the operator, set encapsulation to VXLAN in the Installation.'
    command: 'kubectl get ippools.crd.projectcalico.org -o yaml'
sources:
  - https://docs.tigera.io/calico/latest/reference/public-cloud/aws
  - https://docs.tigera.io/calico/latest/networking/configuring/vxlan-ipip

facts:
  connectivity.unencapsulated-loss:
    type: text
    from: [connectivity.results]
    pattern: '^drop in-transit [^|\n]+ icmp\) \| (?P<value>(?:eth|en|bond|vlan)[\w.]*) \|'
