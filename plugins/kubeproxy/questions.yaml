questions:
  udp-flows:
    order: 15
    if: seen kube-proxy.text.udp-flows
    ask: 'conntrack -L -p udp | grep UNREPLIED; kubectl get endpointslices -A'
    reason: 'whether conntrack still sends the flow to a deleted pod'

  ipvs-addresses:
    order: 15
    if: seen kube-proxy.text.ipvs-addresses
    ask: 'ip address show kube-ipvs0; ipvsadm -Ln; kubectl get services,nodes -A -o wide; sysctl -a -r "arp_ignore|conn_reuse_mode"; kubectl logs -n kube-system -l k8s-app=kube-proxy --tail 30'
    reason: 'whether kube-ipvs0 holds the address of a node or the API server, and whether IPVS has current backends'

  node-port-settings:
    order: 18
    if: seen kube-proxy.text.node-ports
    ask: 'kubectl -n kube-system get configmap kube-proxy -o yaml | grep -A1 -E ''mode:|nodePortAddresses|clusterCIDR''; kubectl describe service SERVICE -n NAMESPACE; iptables -S FORWARD; sysctl net.ipv4.ip_forward'
    reason: 'whether externalTrafficPolicy or nodePortAddresses excludes the address; only iptables mode serves NodePorts on localhost'

  hairpin:
    order: 16
    if: seen kube-proxy.text.hairpin
    ask: 'grep -ri hairpin {path.cni-config} {path.kubelet-config}; bridge -d link; sysctl net.bridge.bridge-nf-call-iptables'
    reason: 'whether hairpin mode and bridge filtering are on'

signatures:
  kube-proxy.text.udp-flows:
    component: kube-proxy
    health: degraded
    title: 'UDP traffic stops after a pod restart'
    in: [host.units]
    pattern: '(?i)\budp (?:traffic|packets?|service|stream|client)s?\b.{0,80}(?:black.?hol|old (?:pod|ip|endpoint)|(?:lost|stop|drop).{0,50}(?:restart|recreat|delet))|^udp +17 .*\[UNREPLIED\]'

  kube-proxy.text.ipvs-addresses:
    component: kube-proxy
    health: degraded
    title: 'Connections fail in IPVS mode'
    in: [host.units]
    pattern: '(?i)\b(?:ipvs mode|(?:with|to|using|use) ipvs[ ,.]).{0,120}(?:(?:cannot|can.?t|can not|unable|n.t (?:work|reach|ping|respond|answer)|not (?:work|reach|able|ping|respond|answer|accessible)|fail|time[sd]? ?out|unreachable|hang|drop|broken)|NotReady|refused)'

  kube-proxy.text.node-ports:
    component: kube-proxy
    health: healthy
    title: 'A NodePort does not respond'
    in: [host.units, workloads.*, cni.*-log, coredns.log, kube-proxy.log]
    pattern:
      - '(?i)\bnodeports?\b[^:=].{0,60}(?:(?:cannot|can.?t|can not|unable|n.t (?:work|reach|ping|respond|answer)|not (?:work|reach|able|ping|respond|answer|accessible)|fail|time[sd]? ?out|unreachable|hang|drop|broken)|only|refused)'
      - '(?i)(?:cannot|can.?t|can not|unable|n.t (?:work|reach|ping|respond|answer)|not (?:work|reach|able|ping|respond|answer|accessible)|fail|time[sd]? ?out|unreachable|hang|drop|broken).{0,40}\bnodeport'
      - '(?i)(?:localhost|127\.0\.0\.1):3[0-2]\d{3} '

  kube-proxy.text.hairpin:
    component: kube-proxy
    health: healthy
    title: 'A pod cannot reach itself through its Service'
    in: [host.units, workloads.*, cni.*-log, coredns.log, kube-proxy.log]
    pattern: '(?i)(?:cannot|can.?t|can not|unable|n.t (?:work|reach|ping|respond|answer)|not (?:work|reach|able|ping|respond|answer|accessible)|fail|time[sd]? ?out|unreachable|hang|drop|broken).{0,30}(?:itself (?:via|through|using|by)|its own (?:service|cluster ?ip))'
