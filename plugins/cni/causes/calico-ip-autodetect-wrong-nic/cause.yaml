cause: calico-ip-autodetect-wrong-nic
component: cni
title: Calico IP autodetection selected the wrong interface
sentence: 'Calico IP autodetection on {node} selected {calico.address}, which is not on the network of the other nodes'
object: {setting: IP_AUTODETECTION_METHOD, in: DaemonSet calico-node}
messages:
  - 'calico/node is not ready: BIRD is not ready: BGP not established with'
  - 'Unable to auto-detect an IPv4 address'
  - 'is already using the IPv4 address 10.0.2.15'
why: >-
  By default, Calico uses the first IP address it finds, which may belong to a bridge, VirtualBox NAT, or a second NIC.
  BGP sessions and tunnels to that address never come up.
impact: BGP sessions and tunnels to the node stay down, and cross-node pod traffic fails.
diagnosis: >-
  Calico reports a bridge or NAT address for a node or BGP peer. Alternatively, its address differs from the node IP
  address, or IP autodetection failed.
excludedBy:
  all:
    - cni.program-count exists
    - not calico.stray-address exists on any node
    - not seen cni.calico.autodetected-wrong within 20 minutes
    - not seen cni.calico.bgp-to-wrong within 20 minutes
    - not seen cni.calico.bgp-down within 20 minutes
    - not seen cni.calico.not-autodetected within 20 minutes
    - not seen cni.calico.nat-address-in-use within 20 minutes
proof:
  any:
    - all:
        - calico.address same as calico.stray-address of any node
        - calico.peer-down exists and calico.established is 0
    - all:
        - given calico.pod exists
        - seen cni.calico.not-autodetected or seen cni.calico.nat-address-in-use
    - all:
        - calico.address same as calico.stray-address of any node
        - given connectivity.failed[pod-to-pod] exists and not connectivity.drop[firewall] exists on any node
supports:
  - strong: seen cni.calico.autodetected-wrong
  - strong: seen cni.calico.bgp-to-wrong
  - strong: seen cni.calico.nat-address-in-use
  - strong: seen cni.calico.not-autodetected
  - strong: seen cni.calico.bgp-down and seen cni.text.calico-autodetection
  - moderate: seen cni.calico.bgp-down and seen cni.text.several-nics
  - moderate: seen cni.calico.bgp-down and check calico.bgp is failed
  - moderate: seen cni.calico.address-in-use and seen cni.text.several-nics
  - hint: seen cni.text.calico-autodetection
prior: 0.3
explains: [calico-node, cni]
decidedBy: [cni.agent-log]
steps:
  - text: Compare the address Calico advertises with the node IP address.
    command: kubectl get nodes -o custom-columns='NAME:.metadata.name,NODE:.status.addresses[0].address,CALICO:.metadata.annotations.projectcalico\.org/IPv4Address'
  - text: >-
      Set the IP autodetection method. If Calico was installed with the operator, set nodeAddressAutodetectionV4 to
      "kubernetes: NodeInternalIP". Otherwise, set IP_AUTODETECTION_METHOD in the DaemonSet.
    command: kubectl -n kube-system set env daemonset/calico-node IP_AUTODETECTION_METHOD=kubernetes-internal-ip
    risk: Triggers a rolling restart of calico-node; cross-node traffic is briefly interrupted
  - text: Verify that the BGP sessions are Established.
    command: calicoctl node status
sources:
  - https://docs.tigera.io/calico/latest/networking/ipam/ip-autodetection
  - https://github.com/projectcalico/calico/issues/2561

signatures:
  cni.calico.bgp-to-wrong:
    component: network
    title: A BGP peer uses a bridge IP address
    pattern:
      - 'BGP not established with (?:[\d.,]+,)?(?P<peer>(?:10\.0\.2\.15|172\.(?:1[7-9]|2\d|3[01])\.0\.1|192\.168\.122\.1|192\.168\.(?:99|65)\.1|10\.8[58]\.0\.1|10\.32\.0\.1|169\.254\.\d+\.\d+|10\.244\.\d+\.[01]))(?:[^\d.]|$)'
      - '^\|?\s*(?P<mesh>(?:10\.0\.2\.15|172\.(?:1[7-9]|2\d|3[01])\.0\.1|192\.168\.122\.1|192\.168\.(?:99|65)\.1|10\.8[58]\.0\.1|10\.32\.0\.1|169\.254\.\d+\.\d+|10\.244\.\d+\.[01]))\s*\|\s*node-to-node mesh'

  cni.text.calico-autodetection:
    component: network
    health: healthy
    title: The pasted text mentions Calico IP autodetection
    pattern: IP6?_AUTODETECTION_METHOD|nodeAddressAutodetection
