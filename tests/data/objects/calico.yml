# A healthy installation, and changes to it, for tst_addons.
- kind: Node
  metadata: {name: cp1, labels: {rack: a}, annotations: {projectcalico.org/IPv4Address: 192.0.2.1/24}}
  status: {addresses: [{type: InternalIP, address: 192.0.2.1}]}
- kind: Node
  metadata: {name: w1, labels: {}, annotations: {projectcalico.org/IPv4Address: 192.0.2.2/24}}
  status: {addresses: [{type: InternalIP, address: 192.0.2.2}]}
- {kind: IPPool, metadata: {name: default}, spec: {cidr: 10.244.0.0/26, natOutgoing: false}}
- {kind: IPAMBlock, metadata: {name: a}, spec: {cidr: 10.244.0.0/26, unallocated: [63]}}
- {kind: DaemonSet, metadata: {name: calico-node, namespace: kube-system}, status: {numberReady: 2, desiredNumberScheduled: 2}}
- {kind: Pod, metadata: {name: calico-node-a, namespace: kube-system}, spec: {nodeName: cp1}}
- {kind: Deployment, metadata: {name: calico-typha, namespace: kube-system}, spec: {replicas: 1, template: {metadata: {labels: {app: typha}}}}}
- {kind: Service, metadata: {name: calico-typha, namespace: kube-system}, spec: {selector: {app: typha}, ports: [name: calico-typha]}}
# adds: calico.full-pool cp1,w1 default (10.244.0.0/26)
# the last address is taken
- {kind: IPAMBlock, metadata: {name: a}, spec: {cidr: 10.244.0.0/26, unallocated: []}}
# adds: calico.no-pool w1 IPPool default has nodeSelector rack == "a"
# the pool is for one rack
- {kind: IPPool, metadata: {name: default}, spec: {cidr: 10.244.0.0/26, nodeSelector: 'rack == "a"'}}
# adds: calico.no-pool cp1 IPPool default has nodeSelector !has(rack) && zone != 'b'
# the pool excludes a rack
- {kind: IPPool, metadata: {name: default}, spec: {cidr: 10.244.0.0/26, nodeSelector: "!has(rack) && zone != 'b'"}}
# adds:
# a selector that is not understood
- {kind: IPPool, metadata: {name: default}, spec: {cidr: 10.244.0.0/26, nodeSelector: 'rack in {"b"}'}}
# adds: calico.no-pool cp1,w1 IPPool default is reserved by IPReservation all
# the pool is reserved
- {kind: IPReservation, metadata: {name: all}, spec: {reservedCIDRs: [10.244.0.0/16, 10.244.0.1]}}
# adds: calico.orphan-block 10.9.0.0/26
# pods have addresses of a deleted pool
- {kind: IPAMBlock, metadata: {name: b}, spec: {cidr: 10.9.0.0/26, attributes: [secondary: {pod: web}]}}
- {kind: IPAMBlock, metadata: {name: c}, spec: {cidr: 10.9.1.0/26, attributes: [secondary: {node: w1}]}}
# adds: calico.unselected w1 w1
# the DaemonSet wants no pod on a node
- {kind: DaemonSet, metadata: {name: calico-node, namespace: kube-system}, status: {numberReady: 2, desiredNumberScheduled: 1}}
# adds: calico.stray-address 10.0.2.15 10.0.2.15
# one node chooses another interface
- kind: Node
  metadata: {name: w1, labels: {}, annotations: {projectcalico.org/IPv4Address: 10.0.2.15/24}}
  status: {addresses: [{type: InternalIP, address: 192.0.2.2}]}
# adds:
# all nodes are on a second network
- kind: Node
  metadata: {name: cp1, labels: {}, annotations: {projectcalico.org/IPv4Address: 10.0.2.1/24}}
  status: {addresses: [{type: InternalIP, address: 192.0.2.1}]}
- kind: Node
  metadata: {name: w1, labels: {}, annotations: {projectcalico.org/IPv4Address: 10.0.2.2/24}}
  status: {addresses: [{type: InternalIP, address: 192.0.2.2}]}
# adds: calico.setting nodeToNodeMeshEnabled false | calico.no-peers the selector has(reflector) of BGPPeer up matches no node
# no node is a route reflector
- {kind: BGPConfiguration, metadata: {name: default}, spec: {nodeToNodeMeshEnabled: false}}
- {kind: BGPPeer, metadata: {name: up}, spec: {peerSelector: has(reflector)}}
# adds: calico.setting nodeToNodeMeshEnabled false
# all nodes peer with a router
- {kind: BGPConfiguration, metadata: {name: default}, spec: {nodeToNodeMeshEnabled: false}}
- {kind: BGPPeer, metadata: {name: up}, spec: {}}
# adds: calico.typha-service has selector app=tipha, which matches no Typha pod
# the Service of Typha has a typo
- {kind: Service, metadata: {name: calico-typha, namespace: kube-system}, spec: {selector: {app: tipha}}}
