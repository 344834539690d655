cause: kubelet-node-ip-wrong-interface
component: kubelet
title: Node is registered with the IP address of the wrong interface
sentence: '{node} is registered with {kubelet.default-address} instead of {kubelet.cluster-address}, its address in the cluster network'
object:
  - {if: kubelet.default-address exists, flag: --node-ip, in: kubelet, actual: '{kubelet.default-address}', expected: '{kubelet.cluster-address}'}
  - {flag: --node-ip, in: kubelet}
messages:
  - 'the server could not find the requested resource ( pods/log ...)'
  - 'unable to upgrade connection: pod does not exist'
why: >-
  Without --node-ip, the kubelet registers the address of the default route. On a NAT interface, as in Vagrant and VirtualBox, that address
  is the same on every node. The API server then connects to the wrong kubelet, or to none.
impact: The node is Ready, but kubectl logs, exec, port-forward and metrics fail for its pods.
diagnosis: >-
  The Node has the address of the default route, and not the one from which it reaches the API server. Another node has the same address,
  or the control plane cannot connect to it.
proof:
  all:
    - kubelet.default-address differs from kubelet.cluster-address
    - kubelet.default-address same as apiserver.node-address[*] of any node
    - not kubelet.cluster-address same as apiserver.node-address[*] of any node
    - any:
        - kubelet.default-address same as kubelet.host-address[*] of another node
        - kubelet.client-name same as apiserver.unreachable-kubelet[*] of any node and not firewall.blocks[10250] exists
supports:
  - strong: seen request-to-other-kubelet
  - hint: seen cni.text.logs-not-found
  - strong: seen kubelet.text.kubelet-api and seen network.log.nat-address-table
contradicts:
  - moderate: seen kubelet.text.node-address
prior: 0.3
explains: [kubelet.node-ip, firewall.kubelets, apiserver.node-addresses, cni.text.logs-not-found]
decidedBy: [kubelet.node-ip, apiserver.objects]
# With two addresses, the other one would be lost.
repair: {if: 'not kubelet.node-ip contains ","', flag: --node-ip, in: '{path.kubelet-flags}', to: '{object.expected}'}
steps:
  - text: Compare the InternalIP of each Node with the addresses of its interfaces.
    command: kubectl get nodes -o wide; ip -4 -br address
  - text: Add --node-ip with the node's address in the cluster network to {path.kubelet-flags}, and restart the kubelet.
    command: systemctl restart {unit.kubelet}
    risk: The kubelet restarts; running pods are not affected.
sources:
  - https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/#non-public-ip-used-for-containers

checks:
  # For the nodes that are not part of the diagnosis.
  apiserver.node-addresses:
    component: apiserver
    title: Unique node IP addresses
    outcomes:
      - if:
          all:
            - any:
                - apiserver.node-address same as apiserver.node-address[*]
                - all:
                    - apiserver.node-address same as kubelet.default-address[*]
                    - kubelet.default-address differs from kubelet.cluster-address
                    - kubelet.cluster-address same as apiserver.node-address[*]
            - not check kubelet.node-ip is failed on any node
        failed: 'Several nodes have the IP address {apiserver.node-address}: kubectl logs and exec reach the wrong kubelet. Diagnose all nodes'
    otherwise: {healthy: No other node shares a registered IP address}

facts:
  apiserver.node-address: {type: text, from: [apiserver.objects], pattern: '^kubelet (?P<subject>\S+) (?P<value>[\d.]+):\d+ ready True '}
  # The advertise address, or the source of the route to the API server, if the kubelet answers there.
  kubelet.cluster-address: {type: text, from: [network.connect], pattern: '^connect kubelet (?P<value>[\d.]+):\d+ curl=0 '}
  kubelet.default-address: {type: text, from: [kubelet.node-ip], pattern: '^default-address (?P<value>[\d.]+)$'}
  kubelet.host-address: {type: text, from: [network.addresses], pattern: '^\d+: (?P<subject>\S+) +inet (?P<value>[\d.]+)/'}
