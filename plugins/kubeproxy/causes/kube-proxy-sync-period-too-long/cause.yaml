cause: kube-proxy-sync-period-too-long
component: kube-proxy
title: The minSyncPeriod of kube-proxy is too long
sentence: 'kube-proxy on {node} has not applied the latest Service changes, because its minSyncPeriod is {subject}'
object: {setting: '{kube-proxy.slow-sync}.minSyncPeriod', in: ConfigMap kube-system/kube-proxy, actual: '{subject}'}
why: 'kube-proxy waits this long between two updates of its rules. Until then, they lead to pods that no longer exist.'
impact: Connections to a Service fail after its pods are replaced.
diagnosis: minSyncPeriod is a minute or more, and kube-proxy has pending changes.
proof: kube-proxy.slow-sync same as kube-proxy.mode and kube-proxy.pending-changes exists
prior: 0.1
explains: [kube-proxy.healthy, connectivity.api, connectivity.dns, connectivity.services]
decidedBy: [kube-proxy.health]
steps:
  - text: 'Set minSyncPeriod to 1s and syncPeriod to 30s, then restart kube-proxy.'
    command: kubectl -n kube-system edit configmap kube-proxy && kubectl -n kube-system rollout restart daemonset kube-proxy
    risk: 'Service rules are not updated for a few seconds.'
sources: ['https://kubernetes.io/docs/reference/networking/virtual-ips/#minsyncperiod']
