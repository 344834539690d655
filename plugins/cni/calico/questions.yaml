questions:
  tigera-operator:
    order: 25
    if: seen cni.text.tigera-operator
    ask: 'kubectl describe tigerastatus; kubectl get installation default; kubectl logs -n tigera-operator deployment/tigera-operator --tail 30'
    reason: 'whether the Installation resource exists, and what the operator rejects or waits for'

  typha-state:
    order: 11
    if: seen cni.text.typha-state
    ask: 'kubectl get pods -A -l k8s-app=calico-typha -o wide; kubectl get events -A | grep calico-typha; for ns in calico-system kube-system; do kubectl logs -n $ns -l k8s-app=calico-typha --tail 30; done'
    reason: 'whether Typha is scheduled, has an IP address, and is ready'

  calico-node-log:
    order: 12
    if: seen cni.text.calico-node-log
    ask: 'for ns in calico-system kube-system; do kubectl logs -n $ns -l k8s-app=calico-node --all-containers --ignore-errors --tail 50; done; ls -l /var/run/calico /var/lib/cni/networks'
    reason: 'why an init container, Felix, or BIRD does not start'

  calico-tunnel:
    order: 11
    if: seen cni.text.calico-tunnel
    ask: 'ip -d link show type vxlan; ip -br address; modprobe -n -v -a vxlan ipip'
    reason: 'whether another interface uses the same VNI and port, or a kernel module is missing'

  calico-addresses:
    order: 12
    if: seen cni.text.calico-addresses
    ask: 'kubectl get nodes -o yaml | grep -E ''projectcalico.org/IPv|address:''; ip -br address; ip route'
    reason: 'whether IP autodetection selected the interface that leads to the other nodes, and whether the tunnel is up'

  calico-datastore:
    order: 14
    if: seen cni.text.calico-datastore
    ask: 'kubectl get endpoints kubernetes; kubectl logs -n kube-system -l k8s-app=kube-proxy --tail 20; curl -k -m 3 https://SERVICE_IP/livez; iptables-save | grep -E "default/kubernetes|REJECT"; ip route; kubectl get configmaps -A | grep kubernetes-services-endpoint'
    reason: 'whether kube-proxy, a route, or a firewall keeps Calico from the kubernetes Service'

  felix-dataplane:
    order: 12
    if: seen cni.text.felix-dataplane
    ask: 'uname -r; dmesg | tail -n 20; lsmod | grep -E "ip_set|ip_tables|nf_tables|xt_"; iptables --version; ipset --version; mount | grep -E "bpf|cgroup2"; kubectl get felixconfigurations.crd.projectcalico.org -o yaml'
    reason: 'whether the kernel supports the iptables backend, IP sets, and BPF features that Felix uses'

  calico-plugin-log:
    order: 25
    if: seen cni.text.calico-plugin-log
    ask: 'tail -n 50 /var/log/calico/cni/cni.log; ls -l {path.cni-config}; kubectl get pods -A -o wide | grep calico'
    reason: 'where the Calico CNI plugin fails, and whether Calico is still installed'

  calico-traffic:
    order: 16
    if: seen cni.text.calico-traffic or (seen cni.text.of-calico and seen workloads.text.no-traffic)
    ask: 'kubectl get ippools.crd.projectcalico.org,felixconfigurations.crd.projectcalico.org,globalnetworkpolicies.crd.projectcalico.org -o yaml; ip route; ip -d link; ethtool -k vxlan.calico | grep checksum; timeout 10 tcpdump -c 20 -ni any ip proto 4 or udp port 4789'
    reason: 'whether encapsulation, natOutgoing, MTU, checksum offload, or a policy is at fault, and whether tunnel packets arrive'

signatures:
  cni.text.tigera-operator:
    component: cni
    health: healthy
    title: 'The Tigera operator has not finished installing Calico'
    in: [host.units, kubelet.journal, workloads.*, cni.agent-log]
    pattern: '^(?:calico|ippools) +(?:(?:True|False) +(?:True|False) +| {18,})True\b|Installation config not found|"error".*"controller_(?:installation|ippool)"|tigera-operator-\S+ +0/1 |No resources found in calico-system|^tigerastatus \S+ Degraded '

  cni.text.typha-state:
    component: cni
    health: healthy
    title: 'calico-node finds no ready Typha instance'
    in: [host.units, kubelet.journal, workloads.*, cni.agent-log]
    pattern: 'Didn.t find any ready Typha instances|Typha discovery enabled but discovery failed|:5473: connect: connection refused'

  cni.text.calico-node-log:
    component: cni
    health: healthy
    title: 'A process in calico-node is not ready'
    in: [host.units, kubelet.journal, workloads.*, cni.agent-log]
    pattern:
      - '[Ff]elix is not (?:ready|live)'
      - 'unable to connect to BIRDv[46] socket'
      - 'confd is not live'
      - 'calico-node-\S+ has crash looping container'
      - 'calico-node-\w+ +0/1 +(?:Running|Init:(?:Crash|Error|\d)|Crash|Error|Completed)'
      - 'Unable to open configuration file \S+bird'
      - 'bird6?: (?:Cannot|Unable to) '
      - 'Calico node failed to start'
      - 'datastore is unauthorized'

  cni.text.calico-tunnel:
    component: cni
    health: healthy
    title: 'Felix cannot configure its tunnel interface'
    in: [host.units, kubelet.journal, workloads.*, cni.agent-log]
    pattern: 'Failed (?:to )?(?:configure|add) (?:VXLAN |IPIP )?tunnel device'

  cni.text.calico-addresses:
    component: cni
    health: healthy
    title: 'Calico has a problem with a node address or route'
    in: [host.units, kubelet.journal, runtime.journal, workloads.*, cni.agent-log]
    pattern: 'bird6?: (?:Netlink: |KRT: Received route .* strange next-hop|BGP: Unexpected connect from unknown)|route_table\.go \d+: Failed to|IPv[46] address has changed'

  cni.text.calico-datastore:
    component: cni
    health: healthy
    title: 'Calico cannot reach the API server'
    in: [host.units, kubelet.journal, runtime.journal, workloads.*, cni.agent-log]
    pattern: '(?:ClusterInformation|clusterinformations|token for CNI kubeconfig|connecting to datastore|kubeadm.s config map).*(?:dial tcp|deadline exceeded|request canceled|handshake timeout)'

  cni.text.felix-dataplane:
    component: cni
    health: healthy
    title: 'Felix cannot program the data plane'
    in: [host.units, kubelet.journal, runtime.journal, workloads.*, cni.agent-log]
    pattern: '(?:WARNING|ERROR|PANIC|FATAL)\]\[\d+\] \S*(?:table|ipsets|bpf\w*|xdp\w*|int_dataplane|calico-init\w*)\.go \d+: .*(?:[Ff]ail|Bad return)|(?:PANIC|FATAL)\]\[\d+\] felix/'

  cni.text.calico-plugin-log:
    component: cni
    health: healthy
    title: 'The Calico CNI plugin fails'
    in: [host.units, kubelet.journal, runtime.journal, workloads.*, cni.agent-log]
    pattern: 'type=\W+calico\W.* failed \('

  cni.text.no-device:
    component: cni
    health: degraded
    title: 'The interface given to ethtool does not exist'
    in: [host.units]
    pattern: '^(?:Cannot get device feature names|netlink error): No such device'

  cni.text.calico-traffic:
    component: cni
    health: healthy
    title: 'The pasted text mentions a Calico tunnel or IP pool setting'
    in: [host.units, kubelet.journal, runtime.journal, workloads.*, cni.agent-log]
    pattern: 'vxlan\.calico|\btunl0\b|CrossSubnet|(?:vxlan|ipip)Mode|natOutgoing'
