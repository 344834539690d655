# Dependencies on API objects. Each line of current state is a fault only if `error` matches a current symptom.
signatures:
  limit-range:
    order: 22
    kind: dependency
    in: [workloads.policies]
    scope: cluster
    pattern: '^- (?P<object>LimitRange (?P<namespace>[\w-]+)/\S+) (?P<detail>.*)'
    error: ' {namespace}/.*(?:(?:m..imum \S+ usage|ratio) per (?:Container|Pod)|must be less than or equal to \S+ limit|(?:OOM|memory|exit=137).* limits=LimitRanger)'
    title: '{object} sets resource limits that prevent the pod from running: {detail}'
    object: {apiObject: '{object}', actual: '{detail}'}
    why: LimitRange defaults are added at admission, so they are not in the pod template.
    steps:
      - text: Edit or delete the LimitRange, then recreate the pods.
        command: 'kubectl describe limitrange -A'
    sources: ['https://kubernetes.io/docs/concepts/policy/limit-range/']

  webhook-failing:
    order: 23
    kind: dependency
    in: [workloads.policies]
    scope: cluster
    pattern: '^- (?P<object>\w+WebhookConfiguration \S+) webhook=(?P<name>\S+) Fail'
    error: 'failed calling webhook \W*{name}\W'
    title: '{object} blocks requests: calls to webhook {name} fail'
    object: {apiObject: '{object}'}
    steps:
      - text: Restore the webhook backend, or delete the webhook configuration if it is stale.
    sources: ['https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/']

  namespace-selector:
    order: 24
    kind: dependency
    in: [workloads.policies]
    scope: cluster
    pattern: '^- (?P<object>Namespace (?P<namespace>\S+) node-selector=.*)'
    error: ' {namespace}/.*(?:node affinity/selector|node label selector)'
    title: 'Namespace annotation restricts pods to unsuitable nodes: {object}'
    object: {apiField: metadata.annotations.scheduler.alpha.kubernetes.io/node-selector, in: 'Namespace {namespace}'}
    steps:
      - text: Correct the scheduler.alpha.kubernetes.io/node-selector annotation on the namespace.
    sources: ['https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/']

  node-cordoned:
    order: 29
    kind: dependency
    suspected: true
    in: [workloads.policies]
    scope: cluster
    pattern: '^- (?P<object>Node \S+) cordoned'
    error: 'node\(s\) were unschedulable'
    title: '{object} is cordoned (spec.unschedulable), and the pod fits no other node'
    object: {apiField: spec.unschedulable, in: '{object}', actual: 'true'}
    steps:
      - text: Run kubectl uncordon if maintenance is complete.
    sources: ['https://kubernetes.io/docs/concepts/architecture/nodes/']

  node-tainted:
    order: 29
    kind: dependency
    suspected: true
    in: [workloads.policies]
    scope: cluster
    pattern: '^- (?P<object>Node \S+ taint=(?P<key>[^=]+)=\S*:No\w+)'
    unless: 'taint=node(?:-role\.kubernetes\.io/|\.kubernetes\.io/(?:not-ready|unreachable|unschedulable|\w+-pressure))'
    error: 'taint .{key}:|untolerated taint\(s\)'
    title: 'Node taint prevents pod scheduling: {object}'
    object: {apiField: spec.taints, in: Node, actual: '{object}'}
    steps:
      - text: 'Remove the taint, or add a toleration.'
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/']

  node-pod-limit:
    order: 25
    kind: dependency
    in: [kubelet.config]
    scope: cluster
    component: workloads
    pattern: '^(?P<object>(?:maxPods|podsPerCore): [1-9]\d?)$'
    error: 'Too many pods|OutOfpods'
    title: 'kubelet pod limit on {node} is too low: {object}'
    object: {setting: '{object}', in: '{path.kubelet-config}'}
    steps:
      - text: Raise maxPods or podsPerCore and restart the kubelet.
    sources: ['https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/']

  scheduler-profile:
    order: 30
    kind: dependency
    in: [scheduler.manifest]
    scope: cluster
    component: workloads
    suspected: true
    pattern: '^- (?P<object>--config=\S+)'
    error: 'scheduler-enforced'
    title: 'The scheduler profile in {object} rejects the pod'
    object: {flag: '{object}', in: kube-scheduler}
    steps:
      - text: Correct the profile in the file passed to kube-scheduler with --config, then restart the scheduler.
    sources: ['https://kubernetes.io/docs/reference/scheduling/config/']

  config-key-missing:
    order: 25
    kind: dependency
    in: [workloads.policies]
    scope: cluster
    pattern: '^- (?P<object>ConfigMap kube-system/kube-proxy keys=\S*)'
    unless: '[=,]config\.conf,.*kubeconfig\.conf,'
    error: '/var/lib/kube-proxy/\S+ no such file'
    title: 'A key that the pod reads is missing from {object}'
    object: {apiField: data, in: ConfigMap kube-system/kube-proxy}
    steps:
      - text: Restore the config.conf and kubeconfig.conf keys in the kube-proxy ConfigMap.
    sources: ['https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-init-phase/#cmd-phase-addon']

problems:
  binding-missing:
    order: 20
    kind: dependency
    fact: workloads.unbound-user
    scope: cluster
    error: 'User \W*{detail}\W* cannot'
    title: '{object} is missing or no longer includes {detail}'
    object: {apiObject: '{object}'}
    why: The API server authenticates the client, but RBAC grants it no permissions.
    steps:
      - text: >-
          Recreate the role binding, using super-admin.conf if admin.conf is rejected. Restarting the API server restores the bindings named system:*.
    sources: ['https://kubernetes.io/docs/reference/access-authn-authz/rbac/']

  role-incomplete:
    order: 21
    kind: dependency
    fact: workloads.altered-role
    scope: cluster
    error: 'User \W*{detail}\W* cannot'
    title: '{object} was edited or deleted and no longer grants a permission that {detail} needs'
    object: {apiObject: '{object}'}
    steps:
      - text: >-
          Restore the ClusterRole rules. The API server does this at startup, unless the role has the annotation
          rbac.authorization.kubernetes.io/autoupdate=false.
    sources: ['https://kubernetes.io/docs/reference/access-authn-authz/rbac/']

  corefile-plugin-missing:
    order: 25
    kind: dependency
    fact: coredns.missing-plugin
    scope: cluster
    error: 'coredns.*:{detail}: connect: connection refused'
    title: The Corefile in ConfigMap kube-system/coredns has no {object} plugin on probe port {detail}
    object: {apiField: 'data.Corefile.{object}', in: 'ConfigMap kube-system/coredns', actual: missing}
    steps:
      - text: Add the missing plugin to the Corefile.
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-custom-nameservers/']
