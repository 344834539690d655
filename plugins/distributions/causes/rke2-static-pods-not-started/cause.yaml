# Not conclusive: every start logs this for a while, the first one until images are pulled. The lines are from reports.
cause: rke2-static-pods-not-started
component: kubelet
title: RKE2 control plane static pods do not start
sentence: RKE2 on {node} has been waiting several minutes for the {seen.pod} pod
object:
  - {apiObject: 'Pod kube-system/{seen.pod}-{node}'}
  - {unit: '{unit.kubelet}'}
messages:
  - 'Pod for etcd not synced (pod sandbox not found), retrying'
  - 'Waiting for API server to become available'
  - 'Failed to test data store connection: context deadline exceeded'
why: >-
  RKE2 only writes the static pod manifests and then waits indefinitely for the pods. Pod startup errors are in the kubelet and containerd log files,
  not in the journal.
impact: RKE2 startup hangs and the API on this node is unavailable.
diagnosis: >-
  RKE2 logged at least 9 times that the etcd or kube-apiserver pod is not synced or not found, and is still waiting.
excludedBy: kubelet.unit-active is active
supports:
  - moderate: seen kubelet.log.rke2-pod-awaited 9 times and seen kubelet.log.rke2-pod-awaited within 1 minutes
  - moderate: seen kubelet.log.rke2-pod-awaited 9 times and kubelet.unit-active is activating and kubelet.started below now-10m
prior: 0.05
decidedBy: [kubelet.journal, kubelet.unit]
steps:
  - text: Check the kubelet and containerd logs.
    command: tail -n 50 {path.kubelet-log} {path.runtime-log}
  - text: If the logs show no errors, kill leftover processes and start RKE2 again.
    command: rke2-killall.sh; systemctl start --no-block {unit.kubelet}
    risk: All pods on this node are stopped.
sources:
  - https://github.com/rancher/rke2/issues/4775
  - https://github.com/rancher/rke2/issues/4907

signatures:
  kubelet.log.rke2-pod-awaited:
    component: kubelet
    health: degraded
    title: RKE2 is waiting for a control plane pod
    in: [kubelet.journal]
    pattern: '(?:Pod|Container) for (?P<pod>etcd|kube-apiserver) not (?:synced|found) \([^)]*\), retrying'
