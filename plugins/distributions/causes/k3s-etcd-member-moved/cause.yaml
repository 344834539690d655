# For live nodes. In pasted text the same line supports node-ip-changed.
cause: k3s-etcd-member-moved
component: etcd
title: Server IP address or name does not match its etcd member entry
sentence: '{node} is not in the etcd member list under its current name and address'
object: {apiObject: 'member {node}', actual: '{seen.found}', expected: '{seen.expected}'}
messages:
  - 'this server is a not a member of the etcd cluster'
  - 'Failed to test data store connection'
why: >-
  A member's address is recorded when it joins. A server that cannot find its name and current address in the member
  list waits indefinitely. Typical triggers are DHCP, a changed node-ip, or a cloned node.
impact: The server never finishes starting. If it is the only server, the API is down.
diagnosis: >-
  The server logs that it is not a member of the etcd cluster, and its name and address do not match the member list.
proof: seen etcd.log.k3s-not-a-member within 2 minutes and given distribution.datastore is etcd
prior: 0.5
decidedBy: [kubelet.journal, distribution.datastore]
steps:
  - text: 'Safest option: restore the server''s old IP address, set it as node-ip in the config, and restart the service.'
    command: systemctl restart {unit.kubelet}
    risk: The service restarts; running pods are not affected.
  - text: >-
      If the other servers have quorum, run kubectl delete node on one of them to remove this node. Then move server/db on this node to a backup
      directory and rejoin the cluster.
    command: kubectl delete node {your.name}
    risk: 'Never move server/db in a single-server cluster: it holds all cluster data.'
  - text: >-
      With a single server, back up the etcd data and reset the member list with k3s server --cluster-reset (on RKE2,
      use rke2).
    command: systemctl stop {unit.kubelet} && cp -a {path.etcd-data} /root/etcd.before && k3s server --cluster-reset; systemctl start {unit.kubelet}
    risk: A reset removes all other servers from etcd.
sources:
  - https://github.com/k3s-io/k3s/issues/4296
  - https://github.com/rancher/rke2/issues/5651

signatures:
  etcd.log.k3s-not-a-member:
    component: etcd
    title: Server IP address or name does not match its etcd member entry
    in: [kubelet.journal]
    pattern: 'this server is (?:a )?not a member of the etcd cluster\. Found \[(?P<found>(?:[^\[\]]|\[[^\]]*\])*)\], expect:? (?P<expected>[^\s"]+)'
