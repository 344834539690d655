questions:
  dns-pods-unready:
    order: 7
    if: connectivity.failed[dns-service] exists and coredns.unready-pod exists on any node
    ask: 'kubectl -n kube-system describe deployment,pod -l k8s-app=kube-dns; kubectl -n kube-system logs -l k8s-app=kube-dns --tail 30'
    reason: 'why the CoreDNS pods are not Ready'
  dns-readiness:
    order: 18
    if: seen coredns.text.running-not-ready or (seen coredns.text.probe-503 and seen coredns.text.of-coredns)
    ask: kubectl -n kube-system logs -l k8s-app=kube-dns --tail 30; systemctl is-active firewalld ufw; iptables -S FORWARD
    reason: whether CoreDNS reaches the API server, and whether a firewall on its node is in the way
  dns-path:
    order: 19
    if: seen coredns.text.dns-path
    ask: 'kubectl -n kube-system get pods,services,endpoints -l k8s-app=kube-dns -o wide; kubectl get networkpolicies -A; kubectl exec POD -- sh -c "cat /etc/resolv.conf; nslookup kubernetes.default COREDNS_POD_IP"; kubectl logs -n kube-system -l k8s-app=kube-dns --tail 30'
    reason: 'whether CoreDNS, its Service or the pod network fails; with SSH access, Gordian tests each one'

  dns-delay:
    order: 15
    if: seen coredns.text.dns-delay
    ask: 'conntrack -S; dmesg | grep conntrack; kubectl exec POD -- cat /etc/resolv.conf; kubectl -n kube-system get pods -l k8s-app=kube-dns -o wide; dig @COREDNS_POD_IP kubernetes.default.svc.cluster.local'
    reason: 'whether conntrack drops queries (insert_failed), or one CoreDNS pod does not respond'

  dns-search:
    order: 15
    if: seen coredns.text.dns-search
    ask: 'kubectl exec POD -- sh -c "cat /etc/resolv.conf; nslookup NAME; nslookup NAME."; grep search /etc/resolv.conf'
    reason: 'whether a search domain with a wildcard record captures external names (ndots:5)'

signatures:
  coredns.text.running-not-ready: {component: coredns, health: healthy, title: CoreDNS is running but not ready, in: [host.units, workloads.pods], pattern: '\bcoredns-\S+ +0/1 +Running\b'}
  coredns.text.probe-503: {component: coredns, health: healthy, title: A readiness probe returns 503, in: [host.units], pattern: 'Readiness probe failed: .*statuscode: 503'}
  coredns.text.of-coredns: {component: coredns, health: healthy, title: The pasted text is about CoreDNS, in: [host.units], pattern: '\bcoredns\b'}
  coredns.text.dns-path:
    component: coredns
    health: healthy
    title: 'Cluster DNS does not respond'
    in: [host.units, workloads.*, cni.*-log, coredns.log, kube-proxy.log]
    pattern: 'no servers could be reached|communications error to \S+#53| on 10\.\d+\.0\.(?:10|3):53: |can.t (?:resolve|find) .?kubernetes\.default|kube-dns +<none>|kube-dns:dns has no endpoints'

  coredns.text.dns-delay:
    component: coredns
    health: healthy
    title: A DNS lookup takes 5 seconds or more
    in: [host.units, workloads.*, cni.*-log, coredns.log, kube-proxy.log]
    pattern: '\btime_namelookup\W+(?:5|10)\.\d'

  coredns.text.servfail:
    component: coredns
    health: degraded
    title: 'The DNS server got no usable answer for this name'
    in: [host.units]
    pattern: 'server can.t find \S+ SERVFAIL'

  coredns.text.dns-search:
    component: coredns
    health: healthy
    title: 'Names resolve to the wrong address'
    in: [host.units, workloads.*, cni.*-log, coredns.log, kube-proxy.log]
    pattern: '^Name:\s+\S+\.(?:com|org|io)\.[a-z]{3}'
