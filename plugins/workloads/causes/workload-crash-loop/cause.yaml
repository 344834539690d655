cause: workload-crash-loop
component: workloads
title: Workload container is in CrashLoopBackOff
sentence: A container on {node} keeps exiting on its own
object:
  - {apiObject: 'Pod {seen.namespace}/{seen.pod}', actual: CrashLoopBackOff}
  - {apiObject: Pod}
messages:
  - 'Back-off restarting failed container'
  - 'failed to "StartContainer" for ... with CrashLoopBackOff'
why: >-
  The application exits, and the kubelet restarts it with an increasing delay. The reason is in
  the container log.
impact: The pod is in CrashLoopBackOff and not Ready, so it receives no Service traffic.
diagnosis: >-
  This cause is likely when a workload pod is in CrashLoopBackOff, the API server is healthy and no system pods are
  crashing. There are no recent OOM, command, sandbox image or pod network errors.
excludedBy:
  all:
    - workloads.pod-count at least 1
    - not: workloads.crashing-namespace not in [kube-system, calico-system, calico-apiserver, tigera-operator, kube-flannel, kube-public, metallb-system, ingress-nginx, cert-manager]
supports:
  - strong:
      all:
        - seen workloads.log.row-crash
        - apiserver.livez is 200
        - not seen workloads.log.row-crash-system
        - not seen workloads.log.oom within 10 minutes
        - not seen workloads.log.bad-command within 10 minutes
        - not seen kubelet.log.sandbox-image within 3 minutes
        - not seen kubelet.log.network-not-ready within 3 minutes
  - moderate: seen workloads.log.back-off within 10 minutes
  - moderate: seen workloads.log.restarting
  - strong: seen workloads.log.row-crash
  - moderate: seen workloads.log.exit-code
  - moderate:
      all:
        - seen workloads.log.own-error
        - any: [seen workloads.log.restarting, seen workloads.log.row-crash, seen workloads.log.back-off]
contradicts:
  - strong: seen workloads.log.system-pod-described
  - strong: seen static-pods.log.stopped-again
  - moderate: seen apiserver.log.refused
  - moderate: seen kubelet.log.network-not-ready
  - strong:
      any:
        - seen kubelet.log.resolv-conf
        - seen kubelet.log.sandbox-image
        - seen kubelet.log.cgroup-path
        - seen kubelet.log.cgroup-slice-refused
  - strong: seen workloads.log.row-crash-system
  - strong: seen workloads.log.restarting-system
  - strong: seen workloads.log.oom
  - strong: seen workloads.log.bad-command
  - moderate: seen workloads.log.config-missing
  - strong: runtime.churning-pod-count at least 3
prior: 0.05
decidedBy: [workloads.log, workloads.pods, workloads.events, kubelet.journal]
steps:
  - text: Read the last log lines of the exited container.
    command: kubectl get pods -A --no-headers | grep -vE ' ([0-9]+)/\1 |Completed' | head -n 5 | while read -r ns pod _; do kubectl logs $pod -n $ns --previous --tail=50; done
  - text: >-
      Check the exit code: 1 or 2 means an application error, 127 means the command was not found, 137 means the process
      was killed, and 139 means a segmentation fault.
    command: kubectl get pods -A --no-headers | grep -vE ' ([0-9]+)/\1 |Completed' | head -n 5 | while read -r ns pod _; do kubectl describe pod $pod -n $ns; done | grep -A6 'Last State'
  - text: Fix the application or its configuration, or roll back the Deployment.
    command: kubectl -n {your.namespace} rollout undo deployment {your.name}
    risk: The workload's pods are recreated.
sources:
  - https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/
  - https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy

probes:
  workloads.log:
    component: workloads
    writer: tenant
    wave: 2
    title: Logs of restarting pods
    ask: kubectl get pods -A --no-headers | grep -vE ' ([0-9]+)/\1 |Completed' | head -n 5 | while read -r ns pod _; do kubectl logs --previous --tail 50 $pod -n $ns; done
    run: !file log.sh
    privilege: root
    syntax: klog
    seconds: 8
    kilobytes: 128
    # Pod logs in a bundle, except those of the system namespaces.
    paths:
      - /var/log/pods/*
      - /var/log/containers/*
      - /*/podlogs/*
      - '!/var/log/pods/kube-system_*'
      - '!/var/log/containers/*_kube-system_*'
      - '!/*/podlogs/kube-system-*'
      - '!/var/log/pods/kube-flannel_*'
      - '!/var/log/containers/*_kube-flannel_*'
      - '!/*/podlogs/kube-flannel-*'
      - '!/var/log/pods/calico-system_*'
      - '!/var/log/containers/*_calico-system_*'
      - '!/*/podlogs/calico-system-*'
      - '!/var/log/pods/tigera-operator_*'
      - '!/var/log/containers/*_tigera-operator_*'
      - '!/*/podlogs/tigera-operator-*'
      - '!/var/log/pods/cilium_*'
      - '!/var/log/containers/*_cilium_*'
      - '!/*/podlogs/cilium-*'

signatures:
  workloads.log.back-off:
    component: workloads
    health: degraded
    title: Container is in CrashLoopBackOff
    in: [kubelet.journal*]
    pattern: 'with CrashLoopBackOff: .*?restarting failed container=(?P<container>\S+) pod=(?P<pod>[^\s_]+)_(?P<namespace>[^\s(]+)'

  workloads.log.exit-code:
    component: workloads
    health: degraded
    title: Container exited with an application error
    in: [workloads.events]
    pattern: '^\s*Exit Code: +(?:[1-9]\d?|1[013-9]\d|2\d\d)\s*$|\"exitCode\": ?(?:[1-9]\d?),'

  workloads.log.own-error:
    component: workloads
    health: degraded
    title: Application logged why it exited
    in: [workloads.log]
    pattern: '^(?:Error: Cannot find module|Traceback \(most recent call last\)|Exception in thread \"main\"|panic: |\S*Error: |npm ERR!|Segmentation fault|FATAL: |\[emerg\] )'

  workloads.log.restarting:
    component: workloads
    health: degraded
    title: Container is in restart back-off
    in: [workloads.events]
    pattern: 'Back-off restarting failed container(?:[^_\n]*$|[^_\n]*_(?:[^k\s]|k[^u\s]|ku[^b\s]|kub[^e\s]|kube[^\-\s]))|Back-?off \S+ restarting failed container(?:[^_\n]*$|[^_\n]*_(?:[^k\s]|k[^u\s]|ku[^b\s]|kub[^e\s]|kube[^\-\s]))|[Rr]eason:? +CrashLoopBackOff|\"reason\": ?\"CrashLoopBackOff\"'

  workloads.log.restarting-system:
    component: workloads
    health: degraded
    title: System container is in restart back-off
    in: [kubelet.journal*, workloads.events]
    pattern:
      - 'restarting failed container[^\n]*_(?:kube-system|calico-system|calico-apiserver|tigera-operator|kube-flannel|kube-public|cilium\S*|metallb-system|ingress-nginx|cert-manager)\('
      - 'restarting failed container[= ]\S+ (?:in )?pod[= ](?:calico|coredns|kube-|etcd-|cilium|tigera|weave-net|canal|antrea|csi-node-driver|whisker|goldmane)'

  workloads.log.system-pod-described:
    component: workloads
    health: healthy
    title: kubectl describe output is for a system pod
    in: [kubelet.installed]
    pattern: '^Name: +(?:kube-(?:apiserver|controller-manager|scheduler|proxy|flannel)|etcd-|coredns-|calico-|cilium|weave-net|canal)|^Namespace: +(?:kube-system|calico-system|tigera-operator|kube-flannel)\s*$'
