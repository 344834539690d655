cause: node-out-of-memory
component: host
title: Node is out of memory
sentence: '{node} is out of memory, and the kernel is killing processes'
object: {resource: RAM, actual: full}
messages:
  - 'System OOM encountered, victim process: ...'
  - 'Out of memory: Killed process ...'
why: >-
  Pods without a memory limit can use all memory of the node, faster than the kubelet evicts them. The kernel then kills processes,
  and the kubelet and SSH respond slowly or not at all.
impact: Containers exit with code 137, and the node may become NotReady.
diagnosis: The kernel has killed processes for lack of memory on the whole node, and little is available now or it happens repeatedly.
proof: check host.out-of-memory is failed
supports:
  - strong: seen workloads.log.oom-node within 10 minutes
excludedBy:
  any:
    - seen host.log.oom-control-plane within 10 minutes
    - check host.out-of-memory is healthy and host.memory-available-kb above 102400
prior: 0.3
explains: [host.out-of-memory, host.memory, workloads, firewall.kubelets]
decidedBy: [host.kernel-log, host.memory]
steps:
  - text: Find the top memory consumers.
    command: ps -eo rss,comm --sort=-rss | head
  - text: Scale down the workload that uses the memory, or give it a memory request and limit that fit the node.
    command: kubectl -n {your.namespace} set resources deployment {your.name} --requests=memory={your.size} --limits=memory={your.size}
    risk: The pods of the workload are replaced.
sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/#node-out-of-memory-behavior']

checks:
  host.out-of-memory:
    component: host
    title: OOM kills on the node
    state: true
    outcomes:
      - if:
          any:
            - seen host.log.oom-machine within 5 minutes and host.memory-available-kb below 102400
            - seen host.log.oom-machine 3 times within 2 minutes and host.memory-available-kb exists
        failed: The kernel is killing processes because the node is out of memory
    otherwise: {healthy: The kernel is not killing processes for lack of memory}

questions:
  node-memory:
    order: 15
    if: seen workloads.log.exit-137
    ask: kubectl get events -A --field-selector reason=SystemOOM; kubectl describe nodes | grep MemoryPressure
    reason: whether the node ran out of memory
