cause: k0s-etcd-join-refused
component: etcd
title: New k0s controller cannot join etcd
sentence: 'Controller {node} was not added to etcd: the cluster returned a server error'
object: {apiObject: 'member {node}', actual: '{seen.status}'}
messages:
  - 'failed to sync etcd config: unexpected response status when trying to join etcd cluster'
  - 'failed to start controller node components'
why: >-
  etcd rejects a new member in three cases: an existing member is down, an existing member has the same address, or
  another member is joining. After a rejection, k0s releases from before November 2024 bootstrap a separate cluster on
  the next start and appear healthy.
impact: The new controller does not join the control plane. On older releases, it may start a separate cluster.
diagnosis: The joining controller logs "failed to sync etcd config" with a server error.
proof: seen etcd.log.k0s-join-refused within 5 minutes
supports:
  - strong: seen etcd.log.k0s-join-refused within 10 minutes
prior: 0.3
decidedBy: [kubelet.journal]
steps:
  - text: >-
      On a healthy controller, take a backup and list the etcd members. A controller that lists only itself has
      bootstrapped its own cluster.
    command: k0s backup --save-path /root; k0s etcd member-list
  - text: >-
      On the healthy controller, remove the dead etcd member or this node's stale entry. This requires quorum: 2 working
      members in a cluster of 2 or 3, and 3 in a cluster of 4 or 5. Without quorum, k0s restore is the only option.
    command: k0s etcd leave --peer-address {your.peer_address}
    risk: 'If the peer address is wrong or omitted, the command removes a healthy etcd member.'
  - text: >-
      Reset k0s on the joining node only, reboot, and reinstall with a controller token and the node's own
      spec.storage.etcd.peerAddress. Join one controller at a time.
    command: k0s stop; k0s reset
    risk: Deletes all k0s data on this node.
sources:
  - https://github.com/k0sproject/k0s/issues/5149
  - https://github.com/k0sproject/k0s/issues/4415
  - https://github.com/k0sproject/k0sctl/issues/603
  - https://docs.k0sproject.io/stable/remove_controller/

signatures:
  # The first message is from thread 5149. The second is how client-go reports a 500: not confirmed in a thread. A controller that
  # bootstrapped its own cluster logs no errors afterward.
  etcd.log.k0s-join-refused:
    component: etcd
    title: The cluster refuses to add this controller to etcd
    in: ['*']
    pattern: 'failed to sync etcd config: [^\n]*?(?P<status>500 Internal Server Error|an error on the server)'
