cause: host-firewall-rejects-pod-to-apiserver
component: firewall
title: Host firewall rejects pod traffic to the API server
sentence: The firewall on {node} rejects packets from pods to the API server (Service IP, port 443)
object:
  - {if: 'firewall.unit[firewalld] is active', rule: 6443/tcp, in: firewalld}
  - {rule: 6443/tcp}
messages:
  - 'dial tcp 10.96.0.1:443: connect: no route to host'
  - 'dial tcp 10.96.0.1:443: i/o timeout'
why: >-
  Pod connections to 10.96.0.1:443 are forwarded to port 6443 on a node. The firewalld zone does not include the pod
  CIDR and returns icmp-host-prohibited, which clients report as "no route to host" even though a route exists.
impact: Pods that use the Kubernetes API, such as CoreDNS, get "no route to host" and stay unready or crash.
diagnosis: firewalld is active, and logs from the last 30 minutes show "no route to host" for a Service IP.
proof: seen firewall.log.service-rejected within 30 minutes and given firewall.unit[firewalld] is active
# If the host cannot reach the API server either, the error is not specific to pods.
excludedBy:
  any:
    - check network.api-server is failed
    - connectivity.passed[api-service] exists and not connectivity.failed[api-*] exists on any node
supports:
  - strong: seen firewall.log.service-rejected
  - moderate:
      all:
        - any: [seen firewall.log.service-rejected, seen firewall.log.service-timeout, seen network.log.no-route]
        - seen firewall.log.reject-rule
  - hint:
      all:
        - any: [seen firewall.log.service-rejected, seen firewall.log.service-timeout, seen network.log.no-route]
        - seen firewall.log.host-firewall-on
contradicts:
  - moderate: seen cni.cilium.api-by-service
  - moderate: seen apiserver.log.aggregated-down
  - strong: seen network.log.no-default-route
prior: 0.3
explains: [cni, kube-proxy]
decidedBy: [firewall.rules, firewall.services, coredns.log]
steps:
  - text: Check whether the REJECT rule counter is increasing.
    command: iptables -L INPUT -v -n --line-numbers | grep -i reject; firewall-cmd --list-all-zones 2>/dev/null | grep -B2 -A8 active
  - text: Add the pod and Service CIDRs to the firewalld trusted zone.
    command: firewall-cmd --permanent --zone=trusted --add-source=10.244.0.0/16 && firewall-cmd --permanent --zone=trusted --add-source=10.96.0.0/12 && firewall-cmd --reload
    risk: 'Use your cluster''s CIDRs in the command. All traffic from pods will be allowed'
  - text: Restart the failed pods, such as CoreDNS.
    command: kubectl -n kube-system delete pod -l k8s-app=kube-dns
sources:
  - https://kubernetes.io/docs/reference/networking/ports-and-protocols/
  - https://firewalld.org/documentation/zone/

signatures:
  firewall.log.reject-rule:
    component: firewall
    health: degraded
    title: A catch-all rule rejects unmatched traffic
    in: [host.units]
    pattern: '(?:REJECT|reject)[^\n]*(?:icmp-(?:host|admin)-prohibited|icmpx?(?: type)? (?:admin|host)-prohibited|reject-with)'
