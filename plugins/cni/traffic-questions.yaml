questions:
  cross-node:
    order: 22
    if: seen cni.text.cross-node
    ask: 'ip -d link show type vxlan; ip route; ip neigh show nud permanent; bridge fdb | grep dst; iptables -S | grep -v KUBE; ethtool -k TUNNEL | grep checksum; timeout 20 tcpdump -vvni any -c 20 udp port 8472 or udp port 4789'
    reason: 'on both nodes, whether tunnel addresses match and packets arrive intact; with SSH access, Gordian locates the drop'

  pod-egress:
    order: 18
    if: seen cni.text.pod-egress
    ask: 'iptables-save | grep -E ''MASQUERADE|FORWARD''; sysctl net.ipv4.ip_forward; ip route; ip link; cat /run/flannel/subnet.env; kubectl describe nodes | grep PodCIDR'
    reason: 'whether the node forwards and masquerades traffic from the pod CIDR'

  flannel-tunnel:
    order: 15
    if: seen cni.text.flannel-tunnel
    ask: 'ip -d address show flannel.1; ip route; ip neigh show dev flannel.1; bridge fdb show dev flannel.1; kubectl describe nodes | grep flannel.alpha; networkctl status flannel.1; nmcli device'
    reason: 'whether flannel.1 has the MAC and IP addresses that other nodes expect, and whether a network manager controls it'

  cilium-health:
    order: 16
    if: seen cni.text.cilium-health
    ask: 'kubectl -n kube-system exec ds/cilium -- sh -c ''cilium-dbg status --all-health; timeout 10 cilium-dbg monitor --type drop''; kubectl get networkpolicies,cnp,ccnp -A; ip route; iptables -S INPUT; timeout 20 tcpdump -ni any -c 20 udp port 8472'
    reason: 'whether a policy, a route or a blocked tunnel port drops the packets'

signatures:
  cni.text.cross-node:
    component: cni
    health: healthy
    title: A pod IP address is unreachable
    in: [host.units]
    pattern: '(?:curl: \(\d+\) Failed to connect to |nc: connect to |wget: can.t connect to remote host \()10\.(?:244|42)\.\d+\.\d+\b.*(?:timed out|Timeout was reached|No route to host)'

  cni.text.pod-egress:
    component: cni
    health: healthy
    title: 'Pods cannot reach external addresses'
    in: [host.units, workloads.*, cni.*-log, coredns.log, kube-proxy.log]
    pattern: 'plugin/errors: .*->(?:8\.8\.8\.8|8\.8\.4\.4|1\.1\.1\.1):53: (?:i/o timeout|read: no route to host)'

  cni.text.flannel-tunnel:
    component: cni
    health: healthy
    title: 'Flannel lost its tunnel or routes'
    in: [host.units, workloads.*, cni.*-log, coredns.log, kube-proxy.log]
    pattern: 'flannel\.1\b.{0,60}state DOWN|rollout restart .{0,60}flannel|(?:AddARP|AddFDB) failed'

  cni.text.cilium-health:
    component: cni
    health: healthy
    title: 'Cilium reports unreachable nodes or dropped packets'
    in: [host.units, workloads.*, cni.agent-log, cni.cilium-status, coredns.log, kube-proxy.log]
    pattern: 'reachable +unreachable|ICMP to stack: +Connection timed out|:4240/hello|xx drop \(| DROPPED \('
