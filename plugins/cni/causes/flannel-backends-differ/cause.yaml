cause: flannel-backends-differ
component: cni
title: 'Nodes run different Flannel backends'
sentence: 'Nodes run different Flannel backends (Backend.Type in net-conf.json)'
object: {setting: Backend.Type, in: net-conf.json, actual: '{cni.flannel-backends}'}
why: 'Flannel ignores nodes with another backend. After a ConfigMap change, only restarted pods use the new one.'
impact: Traffic between pods on different nodes fails.
diagnosis: Nodes report different Flannel backends, and a route or tunnel is missing.
scope: cluster
proof: cni.flannel-backends exists and (connectivity.drop[no-route] exists or connectivity.drop[tunnel-missing] exists)
supports:
  - strong: seen cni.flannel.other-backend
prior: 0.4
explains: [cni, connectivity]
decidedBy: [cni.agent-log]
steps:
  - text: 'Check Backend.Type in net-conf.json, then restart Flannel on all nodes.'
    command: 'kubectl -n kube-flannel rollout restart daemonset kube-flannel-ds'
    risk: 'Flannel restarts; running pods keep their IP addresses.'
sources: ['https://github.com/flannel-io/flannel/blob/master/Documentation/troubleshooting.md']

checks:
  cni.flannel-backends:
    component: cni
    title: 'Flannel backend'
    outcomes:
      - if: cni.flannel-backends exists
        degraded: 'Flannel backends differ, so the routes between these nodes will not survive a reboot: {cni.flannel-backends}'
      - {if: cni.flannel-backend exists, healthy: 'All nodes use the {cni.flannel-backend} backend'}
    otherwise: {unknown: 'CNI plugin is not Flannel, or this is not a control plane node'}

signatures:
  cni.flannel.other-backend:
    component: cni
    title: 'Flannel ignores a node with another backend'
    pattern: '[Ii]gnoring non-(?:vxlan|host-gw|wireguard|ipip) .*type=\w'
