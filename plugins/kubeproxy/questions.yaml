questions:
  udp-flows:
    order: 15
    if: seen kube-proxy.text.udp-flows
    ask: 'conntrack -L -p udp | grep UNREPLIED; kubectl get endpointslices -A'
    reason: 'whether conntrack still sends the flow to a deleted pod'

  ipvs-addresses:
    order: 15
    if: seen kube-proxy.log.ipvs-mode and seen workloads.text.no-traffic
    ask: 'ip address show kube-ipvs0; ipvsadm -Ln; kubectl get services,nodes -A -o wide; sysctl -a -r "arp_ignore|conn_reuse_mode"; kubectl logs -n kube-system -l k8s-app=kube-proxy --tail 30'
    reason: 'whether kube-ipvs0 holds the address of a node or the API server, and whether IPVS has current backends'

  node-port-settings:
    order: 18
    if: seen kube-proxy.text.node-ports
    ask: 'kubectl -n kube-system get configmap kube-proxy -o yaml | grep -A1 -E ''mode:|nodePortAddresses|clusterCIDR''; kubectl describe service SERVICE -n NAMESPACE; iptables -S FORWARD; sysctl net.ipv4.ip_forward'
    reason: 'whether externalTrafficPolicy or nodePortAddresses excludes the address; only iptables mode serves NodePorts on localhost'

signatures:
  kube-proxy.text.udp-flows:
    component: kube-proxy
    health: degraded
    title: A UDP flow gets no reply
    in: [host.units]
    pattern: '^udp +17 .*\[UNREPLIED\]'

  kube-proxy.text.node-ports:
    component: kube-proxy
    health: healthy
    title: 'A NodePort does not respond'
    in: [host.units, workloads.*, cni.*-log, coredns.log, kube-proxy.log]
    pattern:
      - 'curl: \((?:7|28)\) Failed to connect to \S+ port 3[0-2]\d{3}\b'
      - '(?i)(?:localhost|127\.0\.0\.1):3[0-2]\d{3} '
