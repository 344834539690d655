cause: k0s-etcd-member-unstarted
component: etcd
title: k0s controller added an etcd member that never started
sentence: etcd on {node} lists member {distribution.unstarted-peer}, which has never started
object: {apiObject: 'member {distribution.unstarted-peer}'}
why: >-
  A joining controller is added to the etcd member list before it starts etcd. If it fails in between, the entry remains, and etcd rejects further
  joins, including retries by the same controller.
impact: No other controller can join, and the unstarted member counts toward the etcd quorum size.
diagnosis: The etcd member list contains an entry with a peer address but no name.
proof: distribution.unstarted-peer exists
prior: 0.2
explains: [etcd.k0s-members]
decidedBy: [distribution.k0s-members]
steps:
  - text: 'Remove the unstarted etcd member, unless its controller is still joining. This requires quorum.'
    command: k0s etcd leave --peer-address {distribution.unstarted-peer}
    risk: The controller removed from etcd must be reset and rejoined.
sources:
  - https://github.com/k0sproject/k0sctl/issues/603
  - https://docs.k0sproject.io/stable/remove_controller/
