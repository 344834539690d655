cause: coredns-loop-systemd-resolved
component: coredns
title: 'CoreDNS forwarding loop: resolv.conf points to the local resolver'
sentence: CoreDNS on {node} forwards queries to a loopback address, creating a loop
object: {setting: resolvConf, in: '{path.kubelet-config}', actual: '{kubelet.resolv-conf}'}
messages:
  - '[FATAL] plugin/loop: Loop (...) detected for zone "."'
  - 'plugin/loop: Forwarding loop detected in "." zone'
  - 'Back-off restarting failed container coredns'
why: >-
  systemd-resolved puts 127.0.0.53 in /etc/resolv.conf. Inside the CoreDNS pod, that address is CoreDNS itself. The loop plugin detects this and stops
  CoreDNS immediately, so the pod goes into CrashLoopBackOff even though it has an IP address.
impact: CoreDNS is in CrashLoopBackOff, and DNS lookups from pods fail.
diagnosis: The CoreDNS loop plugin reports a loop, and the node's resolv.conf lists a loopback nameserver.
proof:
  all:
    # CoreDNS gets the file that the kubelet's resolvConf names.
    - any:
        - given network.nameserver matches ^127\.
        - given kubelet.resolv-conf is not /etc/resolv.conf and given coredns.forward is /etc/resolv.conf on any node
    - any:
        - seen coredns.log.loop-found within 180 minutes
        # Confirmed only while CoreDNS is down and pods get the file that names the local resolver.
        - all:
            - seen coredns.log.loop-found within 10 minutes
            - every container.state[*/coredns-*/coredns] is exited
            - given not kubelet.resolv-conf not in [/etc/resolv.conf, /run/systemd/resolve/stub-resolv.conf]
excludedBy: kubelet.resolv-conf is /run/systemd/resolve/resolv.conf
supports:
  - hint: seen coredns.log.looping
  - strong: seen coredns.log.loop-found
  - moderate: seen coredns.log.stub-resolver
  - moderate: seen coredns.log.looping and seen coredns.log.stub-resolver
prior: 0.2
decidedBy: [coredns.log, network.names, kubelet.config]
steps:
  - text: Check which resolv.conf the kubelet passes to pods.
    command: grep resolvConf {path.kubelet-config}; cat /etc/resolv.conf /run/systemd/resolve/resolv.conf
  - text: 'Set resolvConf: /run/systemd/resolve/resolv.conf in {path.kubelet-config} and restart the kubelet.'
    command: systemctl restart {unit.kubelet}
    risk: Running pods keep their old resolv.conf
  - text: Delete the CoreDNS pods to recreate them.
    command: kubectl -n kube-system delete pod -l k8s-app=kube-dns
    risk: DNS is unavailable for a few seconds
sources:
  - https://coredns.io/plugins/loop/
  - https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/

signatures:
  coredns.log.loop-found:
    component: coredns
    title: CoreDNS detected a forwarding loop
    in: ['*']
    pattern: 'plugin/loop: (?:Loop|Seen|Forwarding)|Loop \([^)]*\) detected for zone|Forwarding loop detected in|loop detected for zone|HINFO[^\n]*more than twice, loop detected|coredns\.io/plugins/loop|coredns\.io/explugins/loop'

  coredns.log.looping:
    component: coredns
    title: CoreDNS keeps restarting
    in: ['*']
    pattern: coredns-\S+ +\d/\d +(?:CrashLoopBackOff|Error)|restarting failed container=coredns|container \\*\"?coredns\\*\"? [^\n]*(?:CrashLoopBackOff|failed)

  coredns.log.stub-resolver:
    component: coredns
    health: degraded
    title: resolv.conf points to a local resolver
    in: ['*']
    pattern: nameserver +127\.0\.(?:0|1)\.\d+|127\.0\.0\.53|options edns0 trust-ad|stub-resolv\.conf
