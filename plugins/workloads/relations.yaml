# Faults between objects that each look healthy, and controllers that are kept from their work.
errors:
  service-unreachable:
    order: 74
    kind: stuck
    in: [workloads.objects]
    quotes: false
    line: '^\d\S+ Service (?P<object>\S+) \S+ unusable (?P<detail>.+)'
    title: 'Service {object} does not route to its pods'
    object: {apiObject: 'Service {object}'}
    steps:
      - text: 'Compare the Service''s selector, ports and EndpointSlices with the labels, ports and addresses of its pods.'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/']

  # It also matches the Service's own symptom, so that the Service and its clients have one cause.
  service-broken:
    order: 34
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^\d\S+ Service (?P<object>(?P<namespace>[^/ ]+)/(?P<service>\S+)) (?P<address>\S+) unusable (?P<detail>.+)'
    error: ' Service {object} |[(/ ]{address}[:)]|\b{service}\.{namespace}\b| {namespace}/.*(?:(?://|address \W|lookup |resolve \W){service}[:/ \x27]|initContainer=|probe failed: +(?:$|\(x|wget|curl|nc:))'
    title: 'Service {object} does not route to its pods: {detail}'
    object: {apiObject: 'Service {object}'}
    steps:
      - text: 'Compare the Service''s selector, ports and EndpointSlices with the labels, ports and addresses of its pods.'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/']

  service-unusable:
    order: 34
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Service (?P<object>(?P<namespace>[^/ ]+)/(?P<service>\S+)) (?P<address>\S+) unusable (?P<detail>.+)'
    error: '[(/ ]{address}[:)]|\b{service}\.{namespace}\b| {namespace}/.*(?:(?://|address \W|lookup |resolve \W){service}[:/ \x27])'
    title: 'Service {object} does not route to its pods: {detail}'
    object: {apiObject: 'Service {object}'}
    steps:
      - text: 'Compare the Service''s selector, ports and EndpointSlices with the labels, ports and addresses of its pods.'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/']

  service-port-closed:
    order: 40
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Service (?P<object>(?P<namespace>[^/ ]+)/(?P<service>\S+)) (?P<address>\S+) forwards (?P<detail>.+)'
    error: '[(/ ]{address}[:)].*[Cc]onnection refused'
    title: 'The pods of Service {object} are Ready but refuse connections: {detail}'
    object: {apiField: spec.ports.targetPort, in: 'Service {object}'}
    steps:
      - text: 'Compare the Service''s selector, ports and EndpointSlices with the labels, ports and addresses of its pods.'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/']

  service-in-other-namespace:
    order: 40
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Service (?P<object>[^/ ]+/(?P<service>\S+)) \S+ outside (?P<namespace>\S+)'
    error: ' {namespace}/.*(?:bad address|lookup|resolve(?: host:)?) \W?{service}(?:[: \x27]|\.{namespace}\b)'
    title: 'A pod looks up {service} in namespace {namespace}, but the Service is {object}'
    object: {apiObject: 'Service {namespace}/{service}', actual: missing}
    steps:
      - text: 'Use the name SERVICE.NAMESPACE in the client.'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/']

  headless-service-missing:
    order: 35
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- StatefulSet (?P<object>(?P<namespace>[^/ ]+)/(?P<set>\S+)) (?P<detail>serviceName=\S+)'
    error: ' {namespace}/.*(?:bad address|lookup|find|resolve(?: host:)?) \W?{set}-\d+\.'
    title: 'Pods of StatefulSet {object} have no DNS names: {detail} is not a headless Service'
    object: {apiField: spec.serviceName, in: 'StatefulSet {object}', actual: '{detail}'}
    steps:
      - text: 'Create the Service with clusterIP: None, or correct serviceName.'
    sources: ['https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/']

  node-name-unknown:
    order: 71
    kind: stuck
    in: [workloads.objects]
    quotes: false
    line: '^\d\S+ (?:Deployment|StatefulSet) (?P<object>\S+) (?P<detail>nodeName=\S+)'
    title: 'Pods of {object} are assigned to a node that does not exist'
    object: {apiField: spec.template.spec.nodeName, in: '{object}', actual: '{detail}'}
    steps:
      - text: Correct nodeSelector or node affinity in the pod template.
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/']

  drain-blocked:
    order: 74
    kind: stuck
    in: [workloads.objects]
    quotes: false
    line: '^\S+ PodDisruptionBudget (?P<object>\S+) holds=(?P<host>\S+) (?P<detail>.+)'
    title: 'PodDisruptionBudget {object} allows no eviction, so cordoned node {host} cannot be drained'
    object: {apiObject: 'PodDisruptionBudget {object}', actual: '{detail}'}
    steps:
      - text: 'Add replicas or relax the PodDisruptionBudget.'
    sources: ['https://kubernetes.io/docs/tasks/run-application/configure-pdb/']

  rollout-paused:
    order: 74
    kind: stuck
    in: [workloads.objects]
    quotes: false
    line: '^\S+ Deployment (?P<object>\S+) (?P<detail>paused=true updatedReplicas=0)'
    title: 'Deployment {object} is paused, so its new pod template is not rolled out'
    object: {apiField: spec.paused, in: 'Deployment {object}', actual: 'true'}
    steps:
      - text: 'Resume the Deployment rollout.'
    sources: ['https://kubernetes.io/docs/concepts/workloads/controllers/deployment/']

  rollout-partitioned:
    order: 77
    kind: stuck
    in: [workloads.objects]
    quotes: false
    line: '^\S+ StatefulSet (?P<object>\S+) (?P<detail>partition=\d+ updatedReplicas=0)'
    title: 'The partition of StatefulSet {object} excludes all its pods from the rollout'
    object: {apiField: spec.updateStrategy.rollingUpdate.partition, in: 'StatefulSet {object}', actual: '{detail}'}
    steps:
      - text: 'Lower spec.updateStrategy.rollingUpdate.partition.'
    sources: ['https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#partitions']

  external-ip-takes-node-port:
    order: 30
    kind: stuck
    in: [workloads.objects]
    quotes: false
    afterSeconds: 1
    line: '^\S+ ExternalIP (?P<object>\S+) (?P<detail>.+)'
    title: 'The externalIPs of Service {object} capture a Kubernetes port of a node'
    object: {apiField: spec.externalIPs, in: 'Service {object}', actual: '{detail}'}
    steps:
      - text: 'Remove the node''s address from spec.externalIPs, or use another port.'
    sources: ['https://kubernetes.io/docs/concepts/services-networking/service/#external-ips']

  autoscaler-inactive:
    order: 77
    kind: stuck
    in: [workloads.objects]
    quotes: false
    unless: 'no metrics returned|did not receive metrics|no pods returned|currently unable'
    line: '^\S+ HorizontalPodAutoscaler (?P<object>\S+) (?P<detail>scaleTargetRef=.+)'
    title: 'HorizontalPodAutoscaler {object} cannot scale its target'
    object: {apiObject: 'HorizontalPodAutoscaler {object}'}
    steps:
      - text: 'Check scaleTargetRef, the pods'' resource requests and the metrics API.'
    sources: ['https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/']

  job-deadline:
    order: 74
    kind: stuck
    in: [workloads.objects]
    quotes: false
    line: '^\S+ Job (?P<object>\S+) (?P<detail>activeDeadlineSeconds=\d+)'
    title: 'Job {object} was terminated at its deadline'
    object: {apiField: spec.activeDeadlineSeconds, in: 'Job {object}', actual: '{detail}'}
    steps:
      - text: 'Raise activeDeadlineSeconds, or find out why the Job is slow.'
    sources: ['https://kubernetes.io/docs/concepts/workloads/controllers/job/']

  job-failing:
    order: 77
    kind: stuck
    in: [workloads.objects]
    line: '^\S+ Container (?P<object>\S+) ended=(?P<status>\w+ exit=\d+) .* (?P<detail>jobContainer=.+)'
    title: 'Job pod {object} failed ({status})'
    steps:
      - text: 'Check the pod''s status, events and previous log.'
    sources: ['https://kubernetes.io/docs/concepts/workloads/controllers/job/']

  command-completes:
    order: 77
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    unless: '^- Spec (?:kube|calico|tigera|cilium)'
    line: '^- Spec (?P<pod>\S+) (?P<object>restartPolicy=Always)'
    error: ' {workload} .*ended=Completed exit=0 restarts=(?:[2-9]|\d\d)'
    title: 'The command of pod {pod} completes with exit code 0, and {object} restarts it'
    object: {apiField: spec.restartPolicy, in: 'Pod {pod}', actual: 'Always'}
    steps:
      - text: 'Keep the process in the foreground, or run it as a Job.'
    sources: ['https://kubernetes.io/docs/concepts/workloads/controllers/job/']

  policy-parameters:
    order: 24
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Binding (?P<binding>\S+) (?P<name>\S+) (?P<object>paramRef=.+)'
    error: 'with binding \W{binding}\W denied'
    title: 'ValidatingAdmissionPolicy {name} denies the request, with parameters from {object}'
    object: {apiField: spec.paramRef, in: 'ValidatingAdmissionPolicyBinding {binding}', actual: '{object}'}
    steps:
      - text: 'Edit the object that the binding''s paramRef points to, or change the request to comply with the policy.'
    sources: ['https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/']

  corefile-unusable:
    order: 71
    kind: stuck
    fact: coredns.corefile-mistake
    quotes: false
    ends: true
    component: coredns
    title: 'The Corefile in ConfigMap kube-system/coredns does not serve cluster names'
    object: {apiField: data.Corefile, in: 'ConfigMap kube-system/coredns'}
    steps:
      - text: 'Correct the server block in the Corefile.'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/']

  account-missing:
    order: 22
    kind: dependency
    fact: workloads.missing-account
    scope: cluster
    suspected: true
    error: ' {detail} .*(?:Unauthorized|provide credentials|failed to fetch token)'
    title: '{object} does not exist, so the API server rejects the token of {detail}'
    object: {apiObject: '{object}', actual: missing}
    steps:
      - text: 'Recreate the ServiceAccount, then restart its pods.'
    sources: ['https://kubernetes.io/docs/concepts/security/service-accounts/']

  approval-binding-missing:
    order: 19
    kind: dependency
    fact: workloads.unbound-user
    scope: cluster
    suspected: true
    line: ' kubeadm:node-autoapprove-'
    error: 'client-kubelet state= '
    title: '{object} is missing or no longer includes {detail}'
    object: {apiObject: '{object}'}
    steps:
      - text: 'Restore the bindings with kubeadm init phase bootstrap-token.'
    sources: ['https://kubernetes.io/docs/reference/access-authn-authz/kubelet-tls-bootstrapping/']

  node-name-rejects:
    order: 34
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- (?:Deployment|StatefulSet) (?P<object>\S+ nodeName=\S+)'
    error: ' {workload} .*(?:OutOf\w+|NodeAffinity|NodePorts)'
    title: '{object} bypasses the scheduler, and that kubelet rejects the pod'
    object: {apiField: spec.template.spec.nodeName, actual: '{object}'}
    steps:
      - text: Correct nodeSelector or node affinity in the pod template.
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/']

  add-on-setting-removed:
    order: 89
    kind: dependency
    in: [workloads.policies]
    scope: cluster
    suspected: true
    line: '^- (?P<object>(?:DaemonSet|Deployment) (?P<name>kube-system/\S+) without (?P<detail>.+))'
    error: '[ "]{name}[ -]'
    title: 'A kubeadm default was removed from an add-on: {object}'
    object: {apiField: '{detail}', in: '{name}', actual: missing}
    steps:
      - text: 'Compare the object with its previous version and roll back the change.'
    sources: ['https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-init-phase/']

  policy-denies:
    order: 79
    kind: dependency
    in: [workloads.events]
    scope: cluster
    suspected: true
    line: '^\S+ (?P<owner>\S+) FailedCreate .*(?P<object>ValidatingAdmissionPolicy ''(?P<name>[^'']+)'' with binding ''[^'']+'') denied request: (?P<detail>.{1,200}?)(?: \(x\d+\))?$'
    error: ' {owner} .*lacks-pods'
    title: '{object} denies the pods of {owner}: {detail}'
    object: {apiObject: 'ValidatingAdmissionPolicy {name}'}
    steps:
      - text: 'Narrow the policy or webhook match rules, or change the request so that it is allowed.'
    sources: ['https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/']

  pod-sub-path:
    order: 32
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    line: '^\S+ Container (?P<pod>\S+) .*/volume-subpaths/(?P<volume>[\w-]+)/\S+ to rootfs at \W*?(?P<object>/[\w./-]+).*not a directory'
    error: ' {workload} .*/volume-subpaths/{volume}/'
    title: 'Pod {pod} cannot mount a subPath of volume {volume} at {object}: one is a directory and the other is a file'
    object: {apiField: spec.containers.volumeMounts.subPath, in: 'Pod {pod}'}
    why: If the volume has no such key or file, the kubelet creates a directory with that name.
    steps:
      - text: Check that subPath names an existing key or file, and that mountPath includes the file name.
    sources: ['https://kubernetes.io/docs/concepts/storage/volumes/#using-subpath']
