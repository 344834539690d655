# Reconstructed from the containerd source and report fragments; no full line was seen.
cause: rke2-old-shim-removed
component: runtime
title: Upgrade removed the containerd shim used by existing pods
sentence: Pods on {node} were started with a shim binary that no longer exists
object: {file: '{seen.program}', actual: missing}
messages:
  - 'failed to start shim: failed to resolve runtime path: invalid custom binary path'
why: >-
  containerd stores each pod's shim path, which is in the directory of the release that started the pod. Some 2026
  releases delete older release directories, so containers in those pods can no longer start.
impact: Containers in pods created before the upgrade cannot start or restart.
diagnosis: In the last 10 minutes, the runtime reported a missing shim binary from an earlier release.
proof: seen runtime.log.rke2-shim-gone and seen runtime.log.rke2-shim-gone within 10 minutes
supports:
  - strong: seen runtime.log.rke2-shim-gone within 10 minutes
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: Recreate all pods on the node, then upgrade to the latest patch release.
    command: rke2-killall.sh; systemctl start {unit.kubelet}
    risk: All containers on this node are stopped and recreated.
sources:
  - https://github.com/rancher/rke2/issues/10613

signatures:
  runtime.log.rke2-shim-gone:
    component: runtime
    title: Upgrade removed the containerd shim used by existing pods
    in: ['*']
    pattern: 'invalid custom binary path: stat (?P<program>/\S*/(?:rke2|k3s)/data/[^\s:]+): no such file'
