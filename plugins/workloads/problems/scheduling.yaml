# Nodes that run no pods, and pods that get no node.
problems:
  unready-node:
    problem: node-not-ready
    quotes: true
    ends: true
    title: 'Node {machine} is NotReady'
    steps:
      - text: "why this happens on {machine}"
        command: 'gordianctl diagnose {match.address}'
    sources: ['https://kubernetes.io/docs/reference/node/node-status/']

  pressured-node:
    problem: node-pressure
    quotes: true
    ends: true
    title: 'Node {machine} takes no pods: {detail}'
    steps:
      - text: "why this happens on {machine}"
        command: 'gordianctl diagnose {match.address}'
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/']

  failing-static-pod:
    problem: static-pod-failing
    quotes: true
    ends: true
    title: 'The static pod {pod} is failing'
    steps:
      - text: "why this happens on {machine}"
        command: 'gordianctl diagnose {match.address}'
    sources: ['https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/']

  scheduling-gate:
    problem: scheduling-gated
    suspected: true
    title: 'No controller has removed the scheduling gate {actual} of {object}'
    steps:
      - text: 'Start the controller that owns the gate, or remove the gate from the pod template.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/pod-scheduling-readiness/']

  scheduler-absent:
    problem: scheduler-unknown
    title: '{object} names the scheduler {actual}, which does not respond'
    steps:
      - text: 'Start that scheduler, or remove schedulerName from the pod template.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/tasks/extend-kubernetes/configure-multiple-schedulers/']

  scheduler-silent:
    problem: not-scheduled
    quotes: true
    title: 'kube-scheduler has not looked at the pods of {object}'
    steps:
      - text: "whether kube-scheduler renews its lease"
        command: kubectl -n kube-system get lease kube-scheduler -o yaml
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/']

  no-matching-node:
    problem: node-label-missing
    title: 'No node matches {actual}, which {object} requires'
    steps:
      - text: 'Correct the selector in the pod template, or label the nodes that are meant.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/']

  cordoned-node:
    problem: node-cordoned
    title: '{object} is cordoned, and {workload} fits no other node'
    steps:
      - text: Uncordon the node if its maintenance is over.
        command: 'kubectl uncordon {match.name}'
        risk: New pods can be scheduled there. Running pods are not affected.
      - text: 'Only if you need to undo that:'
        command: 'kubectl cordon {match.name}'
        risk: The failure returns.
    sources: ['https://kubernetes.io/docs/concepts/architecture/nodes/']

  tainted-node:
    problem: node-tainted
    title: '{workload} does not tolerate the taint {detail} of {object}'
    steps:
      - text: 'Add a toleration to the pod template, or remove the taint if it is not intended.'
        command: 'kubectl taint node {match.name} {match.actual}-'
        risk: New pods can be scheduled there. Running pods are not affected.
      - text: 'Only if you need to undo that:'
        command: 'kubectl taint node {match.name} {match.actual}'
        risk: The failure returns. With the effect NoExecute, pods without a toleration are evicted.
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/']

  # The scheduler gives a second reason, so there are other nodes, and the taint must stay.
  selects-control-plane:
    problem: control-plane-only
    order: 10
    pattern: 'available: .*, \d+ (?:node|Insufficient|Too many)'
    title: 'Only control plane nodes fit {workload}, and their taint keeps it off'
    steps:
      - text: 'Let the pod template select a worker, or add a toleration if it belongs on the control plane.'
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/']

  only-control-plane:
    problem: control-plane-only
    title: 'Only control plane nodes fit {workload}, and their taint keeps it off'
    steps:
      - text: 'Join a worker node. In a cluster without workers, remove the taint instead.'
        command: 'kubectl taint node {match.name} {match.actual}-'
        risk: 'Any pod can then run next to etcd and the cluster''s keys.'
      - text: 'Only if you need to undo that:'
        command: 'kubectl taint node {match.name} {match.actual}'
        risk: The failure returns. With the effect NoExecute, pods without a toleration are evicted.
    sources: ['https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/#control-plane-node-isolation']

  oversized-request:
    problem: request-too-large
    title: '{object} requests {amount} of {detail}, but the largest node has {limit}'
    steps:
      - text: 'Lower the request in the pod template, or add a node with enough room.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/']

  nodes-out-of-room:
    problem: nodes-full
    title: '{object} requests {amount} of {detail}, but {machine} has only {limit} left'
    why: 'The scheduler counts what pods request, not what they use. No other suitable node has more room.'
    steps:
      - text: See which pods hold the requests on that node.
        command: 'kubectl describe node {match.machine}'
      - text: 'Lower the request in the pod template, or add a node with enough room.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/']

  pod-limit:
    problem: pod-limit-reached
    title: '{object} has reached its limit of {actual} pods'
    steps:
      - text: 'Add a node, or raise maxPods in the configuration of the kubelet.'
    sources: ['https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/']

  host-port-in-use:
    problem: host-port-taken
    title: '{related} holds the host port {actual} that {object} needs'
    steps:
      - text: 'Change or remove hostPort in the pod template, or run fewer replicas.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/configuration/overview/#services']

  volume-out-of-reach:
    problem: volume-on-other-node
    title: '{object} is tied to nodes on which {workload} cannot run'
    steps:
      - text: 'Compare the volume''s node affinity with the nodes and the pod''s own constraints.'
        command: 'kubectl describe {match.target}'
    sources: ['https://kubernetes.io/docs/concepts/storage/persistent-volumes/#node-affinity']

  claim-has-one-pod:
    problem: unschedulable
    order: 9
    pattern: ReadWriteOncePod
    suspected: true
    object: {apiField: persistentVolumeClaim, in: '{object}'}
    title: 'Another pod uses the ReadWriteOncePod claim of {object}'
    steps:
      - text: 'Stop the other pod. A Deployment with such a claim needs the strategy Recreate.'
        command: 'kubectl -n {match.namespace} describe persistentvolumeclaims'
    sources: ['https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes']

  anti-affinity:
    problem: unschedulable
    order: 10
    pattern: anti-affinity rules
    suspected: true
    title: 'Pod anti-affinity leaves no node for {object}'
    object: {apiField: podAntiAffinity, in: '{object}'}
    steps:
      - text: 'Relax the constraint in the pod template, run fewer replicas, or add nodes.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/']

  pod-affinity:
    problem: unschedulable
    order: 11
    pattern: match pod affinity
    suspected: true
    title: 'No node runs the pods that the pod affinity of {object} requires'
    object: {apiField: podAffinity, in: '{object}'}
    steps:
      - text: 'Relax the constraint in the pod template, run fewer replicas, or add nodes.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/']

  topology-spread:
    problem: unschedulable
    order: 12
    pattern: topology spread
    suspected: true
    title: 'No node satisfies the topology spread constraints of {object}'
    object: {apiField: topologySpreadConstraints, in: '{object}'}
    steps:
      - text: 'Relax the constraint in the pod template, run fewer replicas, or add nodes.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/']

  insufficient-resource:
    problem: unschedulable
    order: 13
    pattern: 'Insufficient (?P<resource>[\w./-]*\w)'
    suspected: true
    title: 'No suitable node has enough {resource} left for {object}'
    object: {apiField: 'resources.requests.{resource}', in: '{object}'}
    steps:
      - text: 'Lower the request in the pod template, or add a node with enough room.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/']

  no-free-host-port:
    problem: unschedulable
    order: 14
    pattern: free ports
    suspected: true
    title: 'No suitable node has the host ports of {object} free'
    object: {apiField: hostPort, in: '{object}'}
    steps:
      - text: 'Relax the constraint in the pod template, run fewer replicas, or add nodes.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/configuration/overview/#services']

  selector-unmatched:
    problem: unschedulable
    order: 15
    pattern: 'Pod.s node affinity|match node selector'
    unless: 'unschedulable|taint \{(?:[^n]|node\.kubernetes)'
    suspected: true
    title: 'No schedulable node matches the node selector or affinity of {object}'
    object: {apiField: nodeSelector, in: '{object}'}
    steps:
      - text: 'Relax the constraint in the pod template, run fewer replicas, or add nodes.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/']

  fits-no-node:
    problem: unschedulable
    quotes: true
    title: '{object} cannot be scheduled'
    steps:
      - text: "the nodes that the pod was compared with"
        command: 'kubectl get nodes,pods -A -o json'
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/']
