cause: k0s-etcd-member-objects-missing
component: etcd
title: k0s EtcdMember objects are missing
sentence: etcd on {node} has members, but the API has no EtcdMember objects for them
object: {apiObject: EtcdMember, actual: missing, expected: present}
why: >-
  Each controller creates its EtcdMember object once, on startup. These objects have been reported to disappear with
  their CRD when another controller joins. etcd keeps working, but tools that remove a controller through its EtcdMember
  cannot find the object.
impact: etcd keeps working, but controllers cannot be removed through their EtcdMember objects.
diagnosis: k0s etcd member-list shows members, but kubectl get etcdmembers returns none.
proof: seen etcd.text.k0s-members and seen etcd.text.k0s-objects-asked and seen etcd.text.k0s-no-objects
prior: 0.1
decidedBy: [distribution.k0s-members]
steps:
  - text: Restart the controllers one at a time; each recreates its EtcdMember.
    command: systemctl restart k0scontroller
    risk: With fewer than three controllers, the API is down during the restart.
  - text: Compare the etcd member list with the EtcdMember objects.
    command: k0s etcd member-list; k0s kubectl get etcdmembers
sources:
  - https://github.com/k0sproject/k0s/issues/8103
  - https://github.com/k0sproject/k0s/blob/main/pkg/component/controller/etcd_member_reconciler.go
