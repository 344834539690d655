probes:
  preflight.replacements:
    component: host
    writer: root
    wave: 4
    when: preflight.change in [upgrade]
    title: 'Replacements for drained pods'
    ask: kubectl create --dry-run=server -f pod.yaml
    suggest: false
    run: !file replacements.sh
    privilege: root
    seconds: 30

facts:
  preflight.replacements-read: {type: text, from: [preflight.replacements], pattern: '^(?P<value>done)$'}
  preflight.pod-denied: {type: text, from: [preflight.replacements], pattern: '^pod-denied (?P<value>.+)'}
  preflight.last-attempt: {type: text, from: [preflight.api-objects]}
  preflight.pending-revision: {type: text, from: [preflight.api-objects]}
  preflight.waits-for-pod: {type: text, from: [preflight.api-objects]}
  preflight.git-volume: {type: text, from: [preflight.api-objects]}

checks:
  upgrade.replacements:
    component: apiserver
    before: [upgrade]
    title: 'Replacements for drained pods'
    outcomes:
      - if: 'preflight.pod-denied exists'
        failed: 'Admission rejects the replacement of a running pod: {preflight.pod-denied}'
      - if: 'preflight.last-attempt exists'
        failed: 'The drain fails a running Job that has no retries left: {preflight.last-attempt}'
      - if: 'preflight.pending-revision exists'
        failed: 'The drain rolls out a StatefulSet revision that has never run: {preflight.pending-revision}'
      - if: 'preflight.waits-for-pod exists'
        failed: 'A StatefulSet does not replace drained pods until this pod is Ready: {preflight.waits-for-pod}'
      - if: 'preflight.git-volume exists and preflight.target newer than 1.32'
        failed: 'gitRepo volumes are disabled by default from Kubernetes 1.33: {preflight.git-volume}'
      - if: 'preflight.replacements-read exists and preflight.node exists on any node'
        healthy: 'The tested pods can be created again'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Let the Job finish. For other workloads, correct the policy or the pod template, and replace one pod as a test.'
    sources:
      - https://kubernetes.io/docs/reference/using-api/api-concepts/#dry-run
      - https://kubernetes.io/docs/concepts/storage/volumes/#gitrepo

  preflight.placement:
    component: kubelet
    before: [upgrade, reboot]
    title: 'Scheduling of drained pods'
    outcomes:
      - if: 'preflight.node-name same as preflight.irreplaceable[*] of any node'
        failed: 'The replacement of a running pod cannot be created or scheduled: {other.subject}'
      - if: 'preflight.node-name same as preflight.left-behind[*] of any node'
        failed: 'The replacement of a pod lacks a manual edit, its IP address or the data on its node: {other.subject}'
      - if: 'preflight.node-name same as preflight.local-service[*] of any node'
        degraded: 'Clients that move to another node may lose a Service with internalTrafficPolicy Local, which has no pod there: {other.subject}'
      - if: 'preflight.node-name same as preflight.unverified[*] of any node'
        degraded: 'Moving a pod depends on a file on the other nodes, a finalizer or an operator, which was not checked: {other.subject}'
      - if: 'preflight.node-name same as preflight.node[*] of any node and preflight.cluster-read exists on any node'
        healthy: 'Each pod has a node that meets its constraints, possibly only its current one'
    otherwise: {unknown: 'This node was not found through the API server: include a control plane node'}
    steps:
      - text: 'Correct the pod template or the named object. Pin a pod that needs its node with a nodeSelector.'
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/']

  preflight.capacity:
    component: kubelet
    before: [upgrade, reboot]
    title: 'Capacity of the other nodes'
    outcomes:
      - if: 'preflight.node-name same as preflight.no-capacity[*] of any node'
        degraded: 'These pods fit on no other node, and stay Pending until this one returns: {other.subject}'
      - if: 'preflight.node-name same as preflight.node[*] of any node and preflight.cluster-read exists on any node'
        healthy: 'They have room for the pods that can move'
    otherwise: {unknown: 'This node was not found through the API server: include a control plane node'}
    steps:
      - text: 'Add a node, relax the requests or constraints, or plan for the downtime.'
    sources: ['https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/']
