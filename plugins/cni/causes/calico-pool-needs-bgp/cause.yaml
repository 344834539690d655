cause: calico-pool-needs-bgp
component: calico-ipam
title: 'The Calico IP pool does not use VXLAN, and BGP is disabled'
sentence: 'Nodes have no routes to remote pods: the IPPool is {calico.encapsulation}, and calico-node runs without BIRD'
object: {apiField: spec.vxlanMode, in: IPPool, actual: Never, expected: Always}
why: 'By default, Felix programs routes between nodes only for VXLAN pools. Other pools depend on BGP.'
impact: Traffic between pods on different nodes fails.
diagnosis: The pool uses IP-in-IP, but BIRD is not running and routes to other nodes are missing.
scope: cluster
proof:
  all:
    - calico.encapsulation matches ^ipip and calico.remote-routes is 0
    - given calico.process[felix] is running and not calico.process[bird] exists
    - given connectivity.failed[pod-to-pod] exists
prior: 0.3
decidedBy: [calico.resources]
steps:
  - text: 'Review the IP pools.'
    command: 'kubectl get ippools.crd.projectcalico.org -o yaml'
  - text: 'Set vxlanMode to Always and ipipMode to Never in the IPPool. With the operator, set encapsulation to VXLAN in the Installation.'
sources:
  - https://docs.tigera.io/calico/latest/networking/configuring/vxlan-ipip
