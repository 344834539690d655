cause: calico-bgp-has-no-peers
component: bird
title: 'The Calico BGP mesh is disabled, and no BGPPeer applies'
sentence: 'Nodes learn no pod routes: nodeToNodeMeshEnabled is false, and no BGPPeer applies'
object:
  - {if: calico.no-peers contains selector, apiObject: BGPPeer, actual: '{calico.no-peers}'}
  - {apiField: spec.nodeToNodeMeshEnabled, in: BGPConfiguration default, actual: 'false'}
why: 'Without the mesh, nodes need a route reflector or router as a peer. calico-node stays Ready when it has no peers.'
impact: Traffic between pods on different nodes fails.
diagnosis: Calico has no BGP peers and no routes to other nodes.
scope: cluster
proof:
  all:
    - calico.no-peers exists
    - given calico.sessions[bird] exists
    - given calico.encapsulation matches "^(?:ipip|unencapsulated)"
    - calico.remote-routes is 0
    - given connectivity.failed[pod-to-pod] exists
prior: 0.3
decidedBy: [calico.resources]
steps:
  - text: 'Restore the label of the route reflectors, correct the BGPPeer, or enable the mesh in BGPConfiguration default.'
sources:
  - https://docs.tigera.io/calico/latest/networking/configuring/bgp
