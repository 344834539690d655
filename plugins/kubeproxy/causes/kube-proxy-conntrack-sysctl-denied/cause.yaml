cause: kube-proxy-conntrack-sysctl-denied
component: kube-proxy
title: 'kube-proxy crashes: permission denied setting conntrack limits'
sentence: 'kube-proxy on {node} exits: no permission to write nf_conntrack settings'
object: {setting: conntrack.maxPerCore, in: ConfigMap kube-system/kube-proxy}
messages:
  - 'open /proc/sys/net/netfilter/nf_conntrack_max: permission denied'
  - '/sys/module/nf_conntrack/parameters/hashsize: permission denied'
why: >-
  kube-proxy raises nf_conntrack_max to 32768 per CPU. On a containerized node (LXC, kind), in a user namespace or on newer kernels, this sysctl is
  read-only, so kube-proxy exits.
impact: kube-proxy is in CrashLoopBackOff. Service rules on the node are not created or updated.
diagnosis: >-
  In the last 30 minutes, kube-proxy logged that it was not allowed to change an nf_conntrack setting, and its health port does not respond.
proof: seen kube-proxy.log.conntrack-refused within 30 minutes and kube-proxy.healthz-curl in [7, 28]
supports:
  - strong: seen kube-proxy.log.conntrack-refused
  - hint: seen kube-proxy.log.conntrack
prior: 0.2
decidedBy: [kube-proxy.log]
steps:
  - text: 'In the conntrack section of the kube-proxy ConfigMap, set maxPerCore: 0 and min: 0 so that kube-proxy does not change the limits.'
    command: kubectl -n kube-system edit configmap kube-proxy
    risk: Applies to kube-proxy on all nodes when its pods restart
  - text: Or raise net.netfilter.nf_conntrack_max on the host in advance.
    command: sysctl -w net.netfilter.nf_conntrack_max=524288
  - text: Restart the kube-proxy pods.
    command: kubectl -n kube-system delete pod -l k8s-app=kube-proxy
sources:
  - https://kubernetes.io/docs/reference/config-api/kube-proxy-config.v1alpha1/
  - https://github.com/kubernetes/minikube/issues/11418
