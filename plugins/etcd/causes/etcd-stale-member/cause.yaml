cause: etcd-stale-member
component: etcd
title: Stale etcd member
sentence: The etcd member list on {node} includes a member that is unreachable or has not started
object:
  - {if: 'etcd.member-names contains "(unstarted)"', apiObject: 'member (unstarted)', actual: '{etcd.member-names}'}
  - if: etcd.member-url same as etcd.silent-url[*]
    apiObject: 'member {subject}'
    in: etcd
    actual: unreachable
    sentence: The etcd member {subject} does not answer, and {etcd.member-name} is no longer a Node of the cluster
  - {apiObject: member, actual: '{etcd.member-names}'}
messages:
  - 'error execution phase check-etcd: etcd cluster is not healthy'
  - 'failed to dial endpoint ... with maintenance client: context deadline exceeded'
  - 'etcdserver: unhealthy cluster'
  - 're-configuration failed due to not enough started members'
why: >-
  A control plane node was removed without kubeadm reset, or the reset could not reach etcd. etcd keeps contacting the
  member, counts it toward quorum, and rejects new members; kubeadm join fails at check-etcd.
impact: New control plane nodes cannot join. The stale member still counts toward quorum, which reduces fault tolerance.
diagnosis: >-
  etcd has quorum but lists a member as "unstarted", or one that does not answer and has no Node. Alternatively, a k3s or
  RKE2 server failed to join with an "unhealthy cluster" error in the last 10 minutes.
proof:
  any:
    - etcd.member-names contains "(unstarted)" and etcd.quorum is true
    - all:
        - etcd.member-url same as etcd.silent-url[*]
        - etcd.quorum is true
        # kubeadm names each member after its Node.
        - kubelet.own-name same as apiserver.node-name[*]
        - not every etcd.member-name same as apiserver.node-name[*]
    - seen etcd.log.k3s-join-unhealthy within 10 minutes and given distribution.data-dir exists
supports:
  - strong: seen etcd.log.stale-member
  - moderate: seen etcd.log.stale-member within 1 minutes
  - hint: seen etcd.log.member-refused
  - hint: seen etcd.log.member-refused within 1 minutes
  - hint: seen etcd.log.peer-gone and seen etcd.log.stale-member
  - strong: etcd.member-names contains "(unstarted)"
  - strong: seen etcd.log.k3s-join-unhealthy within 10 minutes
  # Once is normal: etcd adds a member only after all have been connected for five seconds.
  - moderate: seen etcd.log.k3s-join-waits 2 times within 1 minutes
contradicts:
  - moderate: seen etcd.log.cluster-id
  - moderate: seen etcd.log.member-refused and seen certificates.log.expired
prior: 0.2
explains: [etcd, etcd.members]
decidedBy: [etcd.status]
recovery:
  if: etcd.member-url same as etcd.silent-url[*]
  use: control-plane-node
  ask: {id: member, question: 'Is the machine of the etcd member {subject} gone for good? Name it to remove it.', candidates: ['{list.subject}']}
steps:
  - text: For the next steps, define a shell function that runs etcdctl in the etcd container.
    command: etcdctl() { crictl exec $(crictl ps --name '^etcd$' -q | head -n 1) etcdctl --endpoints https://127.0.0.1:2379 --cacert {path.etcd-ca-cert} --cert {path.etcd-server-cert} --key {path.etcd-server-key} "$@"; }
  - text: Take a snapshot; the etcd container writes it to the data directory.
    command: etcdctl snapshot save {path.etcd-data}/before.db && mv {path.etcd-data}/before.db /root/etcd-before.db
  - text: 'Find the stale member: compare member names and peer addresses with the node list.'
    command: etcdctl member list -w table; kubectl --kubeconfig {path.admin-kubeconfig} get nodes -o wide
  - text: Remove the stale etcd member by ID.
    command: etcdctl member remove {your.member_id}
    risk: >-
      A wrong ID removes a healthy member: double-check the name and address. To roll back: etcdctl member add NAME
      --peer-urls=https://ADDRESS:2380
  - text: Run kubeadm reset on the joining node and join again.
    command: kubeadm reset
    risk: Deletes the node's local etcd data and certificates
  - text: Verify that all etcd members are healthy and there are no alarms.
    command: etcdctl endpoint health --cluster && etcdctl alarm list
  - text: On k3s and RKE2, delete the old server's Node object instead; this also removes its etcd member.
    command: "kubectl delete node {your.old_name}"
    risk: The removed server can rejoin only with an empty datastore.
sources:
  - https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#replacing-a-failed-etcd-member
  - https://github.com/kubernetes/kubeadm/issues/1300

facts:
  etcd.member-name: {type: text, from: [etcd.status], section: members, pattern: '"name":"(?P<value>[^"]+)"'}
  etcd.member-url:
    type: text
    from: [etcd.status]
    section: members
    pattern: '"name":"(?P<subject>[^"]+)","peerURLs":\[[^\]]*\],"clientURLs":\["(?P<value>[^"]+)"'
  etcd.silent-url: {type: text, from: [etcd.status], section: cluster, pattern: '^Failed to get the status of endpoint (?P<value>\S+) '}

signatures:
  etcd.log.k3s-join-unhealthy:
    component: etcd
    title: etcd rejects new servers while a member is unreachable
    in: ['*']
    pattern: '(?i)(?:etcd (?:cluster )?join failed|start managed database: joining etcd cluster): etcdserver: unhealthy cluster'

  etcd.log.k3s-join-waits:
    component: etcd
    title: etcd rejects new servers while a member is unreachable
    in: ['*']
    pattern: 'Waiting for other members to finish joining etcd cluster: etcdserver: unhealthy cluster'

  etcd.log.member-refused:
    component: etcd
    title: etcd rejected a membership change
    pattern: 'etcdserver: unhealthy cluster|re-configuration failed due to not enough started members|can only promote a learner member|too many learner members|error syncing (?:etcd )?endpoints with etcd|[Ff]ailed to remove etcd member|timeout waiting for etcd cluster to be available'
