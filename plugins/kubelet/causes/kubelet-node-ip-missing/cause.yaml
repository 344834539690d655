cause: kubelet-node-ip-missing
component: kubelet
title: kubelet --node-ip is not assigned to the node
sentence: The kubelet --node-ip on {node} is not assigned to any interface
object:
  - {if: kubelet.node-ip is missing, flag: --node-ip, in: kubelet, actual: '{subject}'}
  - {flag: --node-ip, in: kubelet}
messages:
  - 'failed to validate nodeIP: node IP: ... not found in the host''s network interfaces'
why: >-
  With --node-ip, the kubelet skips address detection and checks on every status update that an interface has this IP
  address. The check fails after a network change or if the flag was copied from another node: the node keeps its old
  address or gets none, and is NotReady.
impact: The Node has a stale IP address or none, and can be NotReady.
diagnosis: The IP address in --node-ip is not assigned to any interface on the node.
proof: kubelet.node-ip is missing
supports:
  - strong: kubelet.node-ip is missing
  - strong: seen network.log.node-ip-missing
contradicts:
  - hint: network.advertise-address is missing
prior: 0.2
explains: [cni]
decidedBy: [kubelet.node-ip, network.addresses]
steps:
  - text: Find where --node-ip is set, and list the node's IP addresses.
    command: grep -rn -- --node-ip {path.kubelet-flags} /etc/default/kubelet /etc/sysconfig/kubelet; ip -o addr show
  - text: >-
      Back up the kubelet flags file, then set --node-ip to the node's IP address. Or remove the flag if the default route's interface has the correct
      address.
    command: cp -a {path.kubelet-flags} /root/kubeadm-flags.env.before
    risk: The command only creates a backup.
  - text: Restart the kubelet.
    command: systemctl restart {unit.kubelet}
    risk: The kubelet restarts; running pods are not affected.
sources:
  - https://kubernetes.io/docs/reference/command-line-tools-reference/kubelet/
  - https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/nodestatus/setters.go

checks:
  kubelet.node-ip:
    component: kubelet
    title: kubelet node IP
    outcomes:
      - if: kubelet.node-ip is missing
        failed: '--node-ip {subject} is not on any interface: the node is not registered with this address'
      - if:
          all:
            - kubelet.default-address differs from kubelet.cluster-address
            - kubelet.default-address same as apiserver.node-address[*] of any node
            - not kubelet.cluster-address same as apiserver.node-address[*] of any node
            - any:
                - kubelet.default-address same as kubelet.host-address[*] of another node
                - kubelet.client-name same as apiserver.unreachable-kubelet[*] of any node and not firewall.blocks[10250] exists
        failed: 'The Node has the IP address {kubelet.default-address}, where the control plane does not reach this kubelet: kubectl logs and exec fail'
      - {if: kubelet.node-ip is here, healthy: '--node-ip {subject} is assigned to the node'}
      - {if: kubelet.node-ip does not exist, healthy: 'The kubelet detects the node IP automatically'}
    otherwise: {unknown: 'No data on the node IP used by the kubelet'}

facts:
  kubelet.node-ip:
    type: text
    from: [kubelet.node-ip]
    pattern: ^node-ip (?P<subject>\S+) (?P<value>here|missing)$

probes:
  kubelet.node-ip:
    component: kubelet
    suggest: false
    writer: root
    title: kubelet --node-ip setting
    ask: systemctl cat {unit.kubelet}; ip -brief address
    run: !file node-ip.sh
    anyOf: [ip]
    privilege: root
    seconds: 4
    kilobytes: 8
