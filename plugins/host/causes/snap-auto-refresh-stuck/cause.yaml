cause: snap-auto-refresh-stuck
component: host
title: Snap auto-refresh is stuck
sentence: Snap auto-refresh is stuck
object: {program: snapd}
messages:
  - 'snap "microk8s" has "auto-refresh" change in progress'
why: >-
  snapd auto-refreshes snaps four times a day. If a refresh cannot finish because old processes do not stop or the
  download hangs, the snap stays disabled and MicroK8s stays down.
impact: The snap stays disabled and MicroK8s is down on the node.
diagnosis: '"snap changes" shows an unfinished refresh, or "snap list" shows the snap as disabled.'
supports:
  - strong: seen host.log.snap-change
  - strong: seen host.log.snap-disabled
prior: 0.35
decidedBy: [host.units]
steps:
  - text: 'Find the stuck operation in "snap changes".'
    command: snap changes; snap tasks --last=auto-refresh
  - text: Abort the stuck snap operation and start MicroK8s.
    command: snap abort ID && snap start microk8s
    risk: snapd rolls back to the previous revision.
  - text: 'Pause snap auto-refresh and update manually, one node at a time.'
    command: snap refresh --hold microk8s
    risk: Security updates are also paused.
sources:
  - https://microk8s.io/docs/snap-refreshes
  - https://github.com/canonical/microk8s/issues/1022
  - https://github.com/canonical/microk8s/issues/2891

signatures:
  host.log.snap-change:
    component: host
    title: Snap refresh is in progress
    in: ['*']
    pattern: 'snap \\*"\S+\\*" has \\*"(?:auto-)?refresh\S*\\*" change in progress|^\d+ +(?:Doing|Abort|Undoing|Hold) +\S.*(?:[Aa]uto-refresh|[Rr]efresh) snaps? |(?:Copy|Remove|Stop|Start) snap \\*"microk8s\\*"[^\n]*timeout'

  host.log.snap-disabled:
    component: host
    title: Snap is disabled
    in: ['*']
    pattern: '^(?:microk8s|k8s|kubelet|kube-apiserver|etcd) +v?\d\S* +\d+ +\S+ +\S+ +\S*disabled\b'
