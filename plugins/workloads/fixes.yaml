# Nodes that are closed to pods. Only the operator knows whether that is still needed.
fixes:
  uncordon-nodes:
    causes: [derived.workloads.node-cordoned, derived.workloads.cordoned-node]
    if: workloads.cordoned-node exists
    title: Uncordon {list.subject}
    effect: New pods can be scheduled there. Running pods are not affected.
    risk: low
    ask: {id: intended, question: 'Should {list.subject} stay cordoned? Answer no if the maintenance is over.', candidates: ['no']}
    actions:
      - {text: Mark the node as schedulable., api: 'node/{list.subject}', changes: [remove: [spec, unschedulable]]}
    verify:
      says: the nodes stay schedulable
      command: |
        taints=$({use:kubectl} get nodes {list.subject} -o 'jsonpath={..spec.taints[*].key}') &&
        ! echo "$taints" | grep -wF node.kubernetes.io/unschedulable
      stable: 5
      within: 30

  remove-node-taint:
    causes: [derived.workloads.node-tainted, derived.workloads.tainted-node]
    if: workloads.custom-taint matches "."
    title: Remove a taint from {list.subject}
    effect: Pods without a toleration can be scheduled there. Running pods are not affected.
    risk: low
    ask:
      - id: intended
        question: 'Taints keep pods off {list.subject}: {list.workloads.custom-taint}. Is that intended? Answer no to remove one.'
        candidates: ['no']
      - {id: taint, value: '{workloads.custom-taint}', question: 'Which taint should be removed?', candidates: ['{list.workloads.custom-taint}']}
    actions:
      - text: Remove the taint {option.taint}.
        api: node/{list.subject}
        changes: [{removeItem: {key: '{option.taint}'}, in: [spec, taints]}]
    verify:
      says: the taint does not return
      command: |
        taints=$({use:kubectl} get nodes {list.subject} -o 'jsonpath={..spec.taints[*].key}') &&
        ! echo "$taints" | tr ' ' '\n' | grep -xF {option.taint}
      stable: 5
      within: 30

facts:
  workloads.cordoned-node: {type: text, from: [workloads.policies], pattern: '^- Node (?P<subject>\S+) (?P<value>cordoned)$'}
  # Empty for the taints that protect the control plane, and for those that Kubernetes, a network add-on or an autoscaler manages.
  workloads.custom-taint:
    type: text
    from: [workloads.policies]
    pattern: "^- Node (?P<subject>\\S+) taint=(?:(?:[\\w.-]+\\.)?(?:kubernetes\\.io|k8s\\.io|x-k8s\\.io|cilium\\.io|karpenter\\.sh)/|CriticalAddonsOnly=|\\w+ClusterAutoscaler=|\\S+/agent-not-ready=|(?P<value>[^=\\s]+)=\\S*:No\\w+$)"
