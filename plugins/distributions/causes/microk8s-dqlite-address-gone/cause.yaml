cause: microk8s-dqlite-address-gone
component: apiserver
title: MicroK8s dqlite is bound to an IP address the node no longer has
sentence: dqlite on {node} tries to listen on {seen.address}, which is not assigned to any interface
object: {resource: '{seen.address}', actual: missing, expected: present}
messages:
  - 'listen tcp ...:19001: bind: cannot assign requested address'
  - 'microk8s is not running'
why: >-
  dqlite permanently records node IP addresses at join time. When an address changes, MicroK8s updates its certificates
  but not its datastore.
impact: dqlite does not start, and the API on the node is down.
diagnosis: 'dqlite logs "bind: cannot assign requested address" for port 19001.'
proof:
  any:
    - seen etcd.log.dqlite-address within 5 minutes
supports:
  - strong: seen etcd.log.dqlite-address within 10 minutes
prior: 0.3
decidedBy: [kubelet.journal]
steps:
  - text: 'Safest option: restore the node''s old IP address and persist it in DHCP or the network configuration.'
    command: ip address add {seen.address}/{your.prefix} dev {your.interface} && snap restart microk8s
    risk: The IP address added by this command is lost on reboot. It must not be in use by another host.
  - text: Stop MicroK8s on this node and back up the datastore.
    command: microk8s stop; cp -a /var/snap/microk8s/current/var/kubernetes/backend /root/dqlite-$(date +%Y%m%d%H%M%S)
    risk: Pods on the node may stop. The backup contains all cluster Secrets.
  - text: >-
      If the other nodes have quorum (2 of 3, 3 of 5), run microk8s remove-node on one of them to remove this node. Then, on this node, run microk8s
      leave and the join command printed by microk8s add-node.
    command: microk8s remove-node {node} --force; microk8s add-node
    risk: 'microk8s leave deletes this node''s copy of the data: never run it in a single-node cluster.'
  - text: 'In a single-node cluster, set the new address in info.yaml, cluster.yaml, and localnode.yaml, then reconfigure dqlite.'
    command: >-
      cd /var/snap/microk8s/current/var/kubernetes/backend && /snap/microk8s/current/bin/dqlite -s 127.0.0.1:19001 -c
      cluster.crt -k cluster.key k8s ".reconfigure $PWD/ $PWD/cluster.yaml" && microk8s start
    risk: 'Rewrites the dqlite member list. Nodes removed from the list must stay stopped until they rejoin. To roll back: restore the backup.'
  - text: Verify that MicroK8s is running and take a backup.
    command: microk8s status --wait-ready --timeout 120 && microk8s dbctl backup
sources:
  - https://github.com/canonical/microk8s/issues/1955
  - https://github.com/canonical/microk8s/issues/2511
  - https://microk8s.io/docs/restore-quorum
  - https://github.com/canonical/go-dqlite/blob/master/app/app.go

signatures:
  etcd.log.dqlite-address:
    component: etcd
    title: dqlite cannot bind to its configured IP address
    in: ['*']
    pattern: 'listen tcp \[?(?P<address>[0-9a-fA-F.:]+?)\]?:19001: bind: cannot assign requested address'
