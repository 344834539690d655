cause: static-pod-refused-at-admission
component: static-pods
title: kubelet failed to admit a control plane pod and does not retry
sentence: >-
  The kubelet on {node} rejected a static pod at admission and does not retry although the manifest exists
object:
  - {apiObject: 'Pod kube-system/{seen.pod}'}
  - {program: kubelet}
messages:
  - 'Failed to admit pod, unexpected error while attempting to recover from admission failure'
why: >-
  The kubelet decides whether to admit a static pod when it reads the manifest. If the pod's resource requests do not
  fit at that moment, it stays rejected until the kubelet restarts or the manifest changes. This can happen when too
  many resources are reserved, or when a newly started kubelet has no disk stats yet and sees no ephemeral storage.
impact: The control plane component stays down on this node until the kubelet restarts or the manifest changes.
diagnosis: >-
  The kubelet logged "Failed to admit pod" for a control plane pod, and a component has a manifest but no running
  process.
proof: seen static-pods.log.refused-at-admission and check static-pods.started is failed
excludedBy: check static-pods.started is healthy
supports:
  - strong: seen static-pods.log.refused-at-admission
prior: 0.2
decidedBy: [kubelet.journal, static-pods.control-plane]
repair: {unit: '{unit.kubelet}', do: restart}
steps:
  - text: Check the kubelet log to see why the pod was rejected.
    command: journalctl -u {unit.kubelet} --no-pager | grep -i -E 'admit|admission|preempt' | tail -n 5
  - text: Restart the kubelet so that it retries the static pod with up-to-date node capacity data.
    command: systemctl restart {unit.kubelet}
    risk: Existing containers keep running.
  - text: >-
      If admission fails again, lower the pod's requests or the kubelet's reservations (systemReserved, kubeReserved).
    command: grep -n -E -A4 'systemReserved|kubeReserved' {path.kubelet-config}; grep -n -A4 'requests:' {path.manifests}/*.yaml
sources:
  - https://github.com/kubernetes/kubernetes/issues/99305
  - https://github.com/kubernetes/kubernetes/issues/138391

checks:
  static-pods.started:
    component: static-pods
    observes: [etcd, apiserver, controller-manager, scheduler]
    title: Static pod processes
    state: true
    outcomes:
      - if: static-pods.has-manifest[etcd] is true and static-pods.running[etcd] is false
        failed: etcd has a manifest but is not running
      - if:
          all: ['static-pods.has-manifest[kube-apiserver] is true', 'static-pods.running[kube-apiserver] is false']
        failed: kube-apiserver has a manifest but is not running
      - if:
          all:
            - static-pods.has-manifest[kube-controller-manager] is true
            - static-pods.running[kube-controller-manager] is false
        failed: kube-controller-manager has a manifest but is not running
      - if:
          all: ['static-pods.has-manifest[kube-scheduler] is true', 'static-pods.running[kube-scheduler] is false']
        failed: kube-scheduler has a manifest but is not running
      - if: {all: ['static-pods.has-manifest[kube-apiserver] is true', 'static-pods.running[kube-apiserver] is true']}
        healthy: All control plane static pods are running
    otherwise: {unknown: 'No manifests found, or no process data'}

signatures:
  static-pods.log.refused-at-admission:
    component: static-pods
    title: kubelet rejected a control plane pod at admission
    in: [kubelet.journal, kubelet.journal-errors]
    pattern:
      - '[Ff]ailed to admit pod (?P<pod>(?:etcd|kube-apiserver|kube-controller-manager|kube-scheduler)-\S+?)_kube-system\('
      - '[Ff]ailed to admit pod, unexpected error while attempting to recover from admission failure"? pod="?kube-system/(?:etcd|kube-apiserver|kube-controller-manager|kube-scheduler)-'
      - 'Pod admission denied"? .*(?:etcd|kube-apiserver|kube-controller-manager|kube-scheduler)-\S+.* reason='
