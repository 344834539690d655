cause: rke2-etcd-user-missing
component: kubelet
title: etcd user required by the CIS profile is missing
sentence: RKE2 on {node} uses the CIS profile, but the host has no etcd user or group
object: {setting: etcd, in: '/etc/passwd, /etc/group', actual: missing}
messages:
  - 'missing required: user: unknown user etcd'
  - 'missing required: group: unknown group etcd'
why: >-
  With the CIS profile, etcd runs as non-root. RKE2 does not create the account and exits at startup if it is missing.
impact: rke2-server exits on every start, so the control plane on this node does not come up.
diagnosis: RKE2 logged a missing etcd user or group in the last 10 minutes.
proof: seen kubelet.log.rke2-no-etcd-user and seen kubelet.log.rke2-no-etcd-user within 10 minutes
supports:
  - strong: seen kubelet.log.rke2-no-etcd-user within 10 minutes
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: Create the etcd group and user, then restart rke2-server.
    command: groupadd -rf etcd; id etcd || useradd -r -M -g etcd -s /sbin/nologin etcd; systemctl restart rke2-server
    risk: The service restarts; running pods are not affected.
sources:
  - https://docs.rke2.io/security/hardening_guide
  - https://github.com/rancher/rke2/issues/851

signatures:
  kubelet.log.rke2-no-etcd-user:
    component: kubelet
    title: etcd user required by the CIS profile is missing
    in: ['*']
    pattern: 'missing required:? (?:user: unknown user|group: unknown group) etcd'
