cause: workload-unschedulable
component: workloads
title: 'Pod is Pending: no node meets its requirements (FailedScheduling)'
sentence: 'A pod is Pending: no node meets its requests or constraints'
object: {apiObject: Pod, actual: Pending}
messages:
  - 'nodes are available: ... Insufficient cpu'
  - 'nodes are available: ... Insufficient memory'
  - 'node(s) didn''t match Pod''s node affinity/selector'
  - 'pod has unbound immediate PersistentVolumeClaims'
  - 'node(s) had untolerated taint'
  - 'persistentvolumeclaim ... not found'
why: >-
  The scheduler is running and reports the reason in an event: insufficient CPU or memory; a selector, affinity or taint
  that excludes every node; or a missing volume.
impact: The pod stays Pending, and the workload runs fewer replicas than desired.
diagnosis: >-
  A pod is Pending, and the scheduler reported insufficient resources or unmet constraints in the last 10 minutes. No
  node condition taints, such as not-ready, are reported.
proof:
  all:
    - seen workloads.log.row-pending
    - seen workloads.log.no-room within 10 minutes
    - not seen workloads.log.node-conditions
excludedBy: workloads.pod-count at least 1 and not workloads.unplaced exists
supports:
  - strong: seen workloads.log.row-unplaced
  - moderate: seen workloads.log.unschedulable-condition
  - strong: seen workloads.log.no-room
  - strong: seen workloads.log.tainted
  - hint: seen workloads.log.row-pending
  - hint: seen workloads.log.no-room and seen workloads.log.no-volume
contradicts:
  - strong: seen scheduler.text.no-answer
  - moderate: seen apiserver.log.refused
  - moderate: seen kubelet.log.network-not-ready
  - strong:
      any:
        - seen kubelet.log.resolv-conf
        - seen kubelet.log.sandbox-image
        - seen kubelet.log.cgroup-path
        - seen kubelet.log.cgroup-slice-refused
  - strong: seen workloads.log.node-conditions
  - hint: seen workloads.log.row-pending-system
  - strong: seen workloads.text.node-not-ready and seen workloads.log.node-conditions
prior: 0.1
decidedBy: [workloads.events, scheduler.log, workloads.pods]
steps:
  - text: Read the pod's FailedScheduling event.
    command: kubectl get pods -A --no-headers | grep -vE ' ([0-9]+)/\1 |Completed' | head -n 5 | while read -r ns pod _; do kubectl describe pod $pod -n $ns; done | grep FailedScheduling
  - text: Compare the pod spec with the nodes' free resources, taints and labels.
    command: kubectl describe nodes | grep -E -A8 'Taints|Allocated resources'
  - text: >-
      Lower the requests, correct the selector or toleration, or add a node. On a single-node cluster, you can remove
      the control plane taint.
    command: kubectl taint nodes --all node-role.kubernetes.io/control-plane-
    risk: Workloads can then run on control plane nodes. To roll back, add the taint again.
sources:
  - https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/#my-pod-stays-pending
  - https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/

facts:
  workloads.unplaced:
    type: text
    from: [workloads.pods]
    pattern: ^(?P<subject>\S+ +\S+) +\d+/\d+ +(?P<value>(?:Init:)?(?:Pending))\b

signatures:
  workloads.log.no-room:
    component: workloads
    health: degraded
    title: No node meets the pod's requirements
    in: [workloads.events, scheduler.log]
    pattern:
      - 'nodes? (?:are|is) available[^\n]*{term.unschedulable-reason}'
      - 'persistentvolumeclaim \\*\"[^\"\\]+\\*\" not found'

  workloads.log.no-volume:
    component: workloads
    health: degraded
    title: PVC provisioning or binding failed
    in: [workloads.events]
    pattern: \b(?:ProvisioningFailed|FailedBinding)\b

  workloads.log.node-conditions:
    component: workloads
    health: degraded
    title: Node conditions prevent scheduling
    in: [workloads.events, scheduler.log]
    pattern: (?:nodes? (?:are|is) available|[Tt]aints?)[^\n]*node\.(?:cloudprovider\.)?kubernetes\.io/(?:not-ready|unreachable|disk-pressure|memory-pressure|pid-pressure|network-unavailable|uninitialized)

  workloads.log.row-pending:
    component: workloads
    health: degraded
    title: Pod is not scheduled
    in: [workloads.pods]
    pattern: (?:^|\s)\d+/\d+ +(?:Init:)?(?:Pending)\b

  workloads.log.row-unplaced:
    component: workloads
    health: degraded
    title: Workload pod has no node assigned yet
    in: [workloads.pods]
    pattern: ^(?:[abd-jl-su-z0-9][a-z0-9-]*) +\S+ +0/\d+ +Pending +0 +\S+ +<none> +<none>

  workloads.log.tainted:
    component: workloads
    health: degraded
    title: Pod does not tolerate the node taints
    in: [workloads.events, scheduler.log]
    pattern: nodes? (?:are|is) available[^\n]*(?:untolerated taint|didn'{1,2}t tolerate|were unschedulable)

  workloads.log.unschedulable-condition:
    component: workloads
    health: degraded
    title: Scheduler marked a pod Unschedulable
    in: [workloads.events, scheduler.log, workloads.pods]
    pattern: '^\s*reason: Unschedulable\b|\"reason\": ?\"Unschedulable\"|PodScheduled +False +Unschedulable|No nodes are available that match all of the (?:following )?predicates|pod \([^)]+\) failed to fit in any node'

terms:
  unschedulable-reason:
    - 'Insufficient [a-z]\S*'
    - 'didn''{1,2}t match (?:[Pp]od''s )?(?:node affinity|node selector|pod (?:anti-)?affinity|pod topology|node affinity/selector)'
    - 'didn''{1,2}t (?:find available persistent|satisfy)'
    - 'unbound immediate PersistentVolumeClaims'
    - 'volume node affinity conflict'
    - 'Too many pods'
    - 'free ports'
    - 'exceed max volume count'
    - 'No preemption victims found'
