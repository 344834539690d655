# Stuck objects, from the lines of workloads.objects. Without a "detail" group, an event must give the reason.
signatures:
  node-not-ready:
    order: 70
    kind: stuck
    in: [workloads.objects]
    pattern: '^\S+ Node /(?P<object>\S+) ready=(?:False|Unknown) (?P<detail>.+)'
    ends: true
    title: Node {object} is NotReady
    why: The node's kubelet stopped posting status or reports a problem. The root cause is on that node.
    steps:
      - text: Diagnose the NotReady node.
        command: 'gordianctl diagnose {object}'
    sources: ['https://kubernetes.io/docs/reference/node/node-status/']

  agent-on-no-node:
    order: 71
    scope: cluster
    kind: stuck
    quotes: false
    in: [workloads.objects]
    pattern: '^\S+ DaemonSet (?P<object>\S+/(?:kube-proxy|calico-node|cilium|kube-flannel-ds|weave-net|canal)) nodes=0 (?P<detail>nodeSelector=.*)'
    unless: 'non-calico|non-existing|disabled'
    ends: true
    title: DaemonSet {object} matches no nodes
    object: {apiField: spec.template.spec.nodeSelector, in: 'DaemonSet {object}', actual: '{detail}'}
    why: >-
      The DaemonSet's node selector, affinity or tolerations match no node, so it removed its pods and reports a complete rollout.
    steps:
      - text: Compare the DaemonSet nodeSelector with the node labels.
        command: 'kubectl get nodes --show-labels'
    sources: ['https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/']

  pods-refused:
    order: 72
    kind: stuck
    in: [workloads.objects]
    pattern: '^\S+ Deployment (?P<object>\S+) .* refused=(?P<detail>.+)'
    proof: {in: [apiserver.manifest], line: '--(?:enable|disable)-admission-plugins=.*,|--admission-control'}
    title: API server rejects pods for {object}
    why: >-
      An admission rule rejects the controller's requests. The pods are never created, so they do not appear in pod
      lists.
    steps:
      - text: 'Check the FailedCreate events to see which rule rejects the pods, and in which namespace.'
        command: 'kubectl get events -A --field-selector reason=FailedCreate'
    sources: ['https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/']

  pods-not-made:
    order: 73
    kind: stuck
    in: [workloads.objects]
    pattern: '^\S+ Deployment (?P<detail>\S+) wanted=[1-9]\d* made=0 paused=false refused=$'
    proof: {in: [controller-manager.manifest, apiserver.manifest, etcd.manifest], line: '--controllers=|--leader-elect-'}
    title: Deployment pods are not being created
    why: >-
      Nothing is trying to create the pods, so there are no rejection errors. The Deployment and ReplicaSet controllers in kube-controller-manager are
      responsible for creating them.
    steps:
      - text: Check the kube-controller-manager leader lease and --controllers flag.
        command: 'kubectl -n kube-system get lease kube-controller-manager; grep -e --controllers {path.manifests}/kube-controller-manager.yaml'
    sources: ['https://kubernetes.io/docs/concepts/workloads/controllers/deployment/']

  certificate-not-issued:
    order: 74
    kind: stuck
    in: [workloads.objects]
    pattern: '^\S+ CertificateSigningRequest /(?P<detail>\S+ signer=kubernetes.io/kube-apiserver-client-kubelet(?: state=Approved)?)(?: state=)?$'
    proof: {in: [controller-manager.manifest, apiserver.manifest, etcd.manifest], line: '--controllers=|--cluster-signing'}
    title: kubelet CSR is Pending, or its certificate has not been issued
    why: >-
      kube-controller-manager approves the CSR if a role binding allows it, then signs it. Without the certificate, the node cannot join, or loses
      access when its current certificate expires.
    steps:
      - text: Check the kube-controller-manager leader lease and --controllers flag.
        command: 'kubectl -n kube-system get lease kube-controller-manager; grep -e --controllers {path.manifests}/kube-controller-manager.yaml'
    sources: ['https://kubernetes.io/docs/reference/access-authn-authz/kubelet-tls-bootstrapping/']

  pod-not-ready:
    order: 76
    kind: stuck
    afterSeconds: 30
    in: [workloads.objects]
    pattern: '^\S+ Pod (?P<object>\S+) (?:Pending|Running) unready'
    proof: {in: [workloads.events], line: ' {object} (?:Unhealthy|Failed|Err|Inspect)'}
    title: '{object} does not become Ready'
    why: >-
      The pod is scheduled, and the kubelet has repeatedly tried to start it. The latest Warning event shows what is
      blocking the pod.
    steps:
      - text: 'Check the pod''s Warning events:'
        command: 'kubectl get events -A --field-selector type=Warning'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/']

  client-refused:
    order: 69
    kind: stuck
    checks: [certificates.admin-conf, certificates.apiserver]
    in: [workloads.duties]
    pattern: '^\S+ Client (?P<object>\S+) (?P<detail>.+)'
    unless: '(?i)time-?out|timed out|deadline|canceled|EOF|currently unable|reset by peer|:6443 was refused|template'
    ends: true
    title: kubectl cannot access the API with {object}
    why: >-
      The API server is running. The admin kubeconfig points to another server, fails authentication, or has lost read
      permissions.
    steps:
      - text: Test the kubeconfig with kubectl; super-admin.conf, if present, bypasses RBAC.
        command: 'kubectl --kubeconfig {object} get nodes -v 6'
    sources: ['https://kubernetes.io/docs/concepts/configuration/organize-cluster-access-kubeconfig/']

  lease-not-renewed:
    order: 79
    kind: stuck
    in: [workloads.duties]
    pattern: '^\S+ Lease (?P<detail>\S+ not renewed .*)'
    ends: true
    proof: {line: '--leader-elect|--kubeconfig'}
    title: 'Control plane component has no leader: its lease is not renewed'
    why: >-
      The leader renews the lease every 2 seconds. Without the lease, a component does no work even if it passes its
      probes.
    steps:
      - text: Check who last held the leader lease and when it was renewed.
        command: 'kubectl -n kube-system get leases -o yaml'
    sources: ['https://kubernetes.io/docs/concepts/architecture/leases/']

  node-under-pressure:
    order: 71
    kind: stuck
    in: [workloads.objects]
    pattern: '^\S+ Node /(?P<object>\S+) under=(?P<detail>.+)'
    ends: true
    proof: {in: [kubelet.config], line: '^eviction|Reserved:|\.(?:available|inodesFree):'}
    title: '{object} reports resource pressure or another unhealthy node condition'
    why: A pressure condition means that the node is low on resources or a kubelet eviction threshold is too high.
    steps:
      - text: Compare free memory and disk space with the eviction thresholds.
        command: 'free -m; df -h; grep -A5 -i eviction {path.kubelet-config}'
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/']

  kubelet-not-served:
    order: 72
    kind: stuck
    in: [workloads.duties]
    pattern: '^\S+ Node /(?P<object>\S+) unserved (?P<detail>.+)'
    unless: '(?i)time-?out|timed out|deadline|canceled|EOF|currently unable|reset by peer|address not allowed|User "kubernetes-admin"'
    ends: true
    proof: {in: [apiserver.manifest], line: '--kubelet-|--egress|^(?:clientCAFile|address|port|enable(?:Server|DebuggingHandlers)|mode|tls\w+):'}
    title: 'API server cannot reach the kubelet on {object}: kubectl logs and kubectl exec fail'
    why: >-
      The node posts status and its pods are running. Connections from the API server to the kubelet fail because of a problem with the node address,
      the kubelet port, or a client or serving certificate.
    steps:
      - text: Request the logs of a nonexistent pod through the API server. A healthy kubelet returns NotFound.
        command: 'kubectl get --raw /api/v1/nodes/{object}/proxy/containerLogs/-/-/-'
    sources: ['https://kubernetes.io/docs/concepts/architecture/control-plane-node-communication/']

  work-refused:
    order: 72
    kind: stuck
    afterSeconds: 40
    in: [workloads.objects]
    pattern: '^\S+ (?:Job|StatefulSet|DaemonSet) (?P<object>\S+) .*lacks-pods'
    unless: ' unseen'
    proof: {in: [workloads.events], line: ' {object} FailedCreate '}
    title: API server rejects pods for {object}
    why: >-
      An admission rule rejects the controller's requests. The pods are never created, so they do not appear in pod
      lists.
    steps:
      - text: 'Check the FailedCreate events to see which rule rejects the pods, and in which namespace.'
        command: 'kubectl get events -A --field-selector reason=FailedCreate'
    sources: ['https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/']

  deployment-paused:
    order: 73
    scope: cluster
    kind: stuck
    quotes: false
    in: [workloads.objects]
    pattern: '^\S+ Deployment (?P<object>\S+) (?P<detail>wanted=[1-9]\d* made=0 paused=true)'
    title: Deployment {object} is paused and has no pods
    object: {apiField: spec.paused, in: 'Deployment {object}', actual: 'true'}
    why: A paused Deployment creates no new ReplicaSet, even if its spec changes.
    steps:
      - text: Resume the Deployment rollout.
    sources: ['https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#pausing-and-resuming-a-deployment']

  work-unseen:
    order: 73
    kind: stuck
    in: [workloads.objects]
    pattern: '^\S+ (?P<detail>(?:Job|StatefulSet|DaemonSet) \S+) .*\bunseen\b'
    proof: {in: [controller-manager.manifest, apiserver.manifest, etcd.manifest], line: '--controllers=|--leader-elect-|--concurrent-'}
    title: Workload has not been reconciled by its controller
    why: >-
      The workload's status was never set. Its controller in kube-controller-manager is disabled, lacks permissions, or
      is not the leader.
    steps:
      - text: Check the kube-controller-manager leader lease and --controllers flag.
        command: 'kubectl -n kube-system get lease kube-controller-manager; grep -e --controllers {path.manifests}/kube-controller-manager.yaml'
    sources: ['https://kubernetes.io/docs/concepts/architecture/controller/']

  pod-unseen:
    order: 73
    kind: stuck
    in: [workloads.objects]
    pattern: '^\S+ Pod (?P<detail>\S+ unseen-by=\S+)'
    proof: {in: [scheduler.manifest, apiserver.manifest, etcd.manifest], line: '--config=|--scheduler-name|--leader-elect-|--policy'}
    title: Pod has not been processed by any scheduler
    why: >-
      When a scheduler finds no suitable node, it records this in the pod status. This pod has no such record: its scheduler is not running, is not
      the leader, or cannot see the pod.
    steps:
      - text: Check the kube-scheduler leader lease and scheduler name.
        command: 'kubectl -n kube-system get lease kube-scheduler; grep -e --config -e --scheduler-name {path.manifests}/kube-scheduler.yaml'
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/']

  pod-unplaced:
    order: 78
    kind: stuck
    in: [workloads.objects]
    pattern: '^\S+ Pod (?P<object>\S+) unplaced (?P<detail>.+)'
    unless: 'not-ready|unreachable|no nodes available|SchedulingGated|scheduling gates'
    title: '{object} cannot be scheduled on any node'
    why: The scheduler evaluated every node and reports why each was rejected.
    steps:
      - text: Check for cordoned or tainted nodes.
        command: 'kubectl get nodes -o custom-columns=NAME:.metadata.name,CORDONED:.spec.unschedulable,TAINTS:.spec.taints'
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/']

  not-deleted:
    order: 77
    kind: stuck
    quotes: false
    in: [workloads.objects, workloads.duties]
    pattern: '^\S+ (?:Pod|Namespace) /?(?P<object>\S+) undeleted (?P<detail>finalizers=\[.*|.*finalizers remaining.*|.*(?:[Ff]ail|unable).*)'
    title: '{object} is stuck in Terminating'
    object: {apiField: metadata.finalizers, in: '{object}'}
    why: >-
      An object is not deleted until controllers remove all its finalizers; a namespace must also be empty. The responsible controller is missing or
      failing.
    steps:
      - text: >-
          Restore the controller that owns the finalizer. If it was permanently removed, remove the finalizer manually.
    sources: ['https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/']

  keeps-ending:
    order: 75
    kind: stuck
    in: [workloads.objects]
    pattern: '^\S+ Container (?P<object>kube-system/(?:etcd|kube-[a-z-]+?)-\S+) (?P<detail>ended=\S+ exit=(?:\d+ restarts=(?:[2-9]|\d\d+)|[12] restarts=1)) brief=true'
    ends: true
    title: '{object} keeps exiting before it becomes Ready'
    why: >-
      The container responds for a few seconds after each start, so a single check can show it as healthy. Its previous
      log shows why it exits.
    steps:
      - text: Check the previous container log for errors.
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/determine-reason-pod-failure/']

  # It may pass its health check while it waits for the lease, and exit once it has it.
  exited-again:
    order: 76
    kind: stuck
    afterSeconds: 0
    in: [workloads.pods]
    pattern: '^kube-system +(?P<object>(?:etcd|kube-(?:apiserver|controller-manager|scheduler))-\S+) +0/1 +(?P<detail>Error) +[1-9]\d* \(\d\d?s ago\)'
    ends: true
    title: '{object} keeps exiting before it becomes Ready'
    steps:
      - text: Check the previous container log for errors.
        command: 'kubectl -n kube-system logs --previous {object}'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/determine-reason-pod-failure/']

  pod-gated:
    order: 71
    scope: cluster
    kind: stuck
    afterSeconds: 40
    in: [workloads.objects]
    quotes: false
    pattern: '^\S+ Pod (?P<object>\S+) (?:unplaced )?(?P<detail>(?:scheduling|readiness)Gates=.+|"Scheduling is blocked .* gates")'
    title: Pod {object} is blocked by a scheduling or readiness gate that no controller has cleared
    object: {apiObject: 'Pod {object}'}
    steps:
      - text: 'Start the controller responsible for the scheduling or readiness gate, or remove the gate from the pod template.'
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/pod-scheduling-readiness/']

  init-container-running:
    order: 75
    kind: stuck
    afterSeconds: 40
    in: [workloads.objects]
    quotes: false
    pattern: '^\S+ Pod (?P<object>\S+) (?P<detail>initContainer=.+)'
    title: >-
      Pod {object} is stuck in Init: an init container without "restartPolicy: Always" never exits
    object: {apiField: spec.initContainers, in: 'Pod {object}', actual: '{detail}'}
    steps:
      - text: 'Read the init container log. If it is a sidecar, set restartPolicy: Always.'
    sources: ['https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/']

  add-on-scaled-to-zero:
    order: 70
    scope: cluster
    kind: stuck
    in: [workloads.objects]
    quotes: false
    ends: true
    pattern: '^\S+ Deployment (?P<object>\S+/(?:coredns|calico-kube-controllers)) (?P<detail>wanted=0) '
    title: 'Deployment {object} is scaled to 0 replicas'
    object: {apiField: spec.replicas, in: 'Deployment {object}', actual: '0'}
    steps:
      - text: Scale the Deployment back up.
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/']

  container-waiting:
    order: 75
    kind: stuck
    in: [workloads.objects]
    pattern: '^\S+ Container (?P<object>\S+) (?:waits=(?:\w+Error|InvalidImageName|ErrImage\w+|ImagePullBackOff)|ended=StartError .*?) said=(?P<detail>.+)'
    title: A container in pod {object} cannot start
    steps:
      - text: Check the pod's status, events and previous log.
        command: kubectl get pods -A --no-headers | grep -vE ' ([0-9]+)/\1 |Completed' | head -n 5 | while read -r ns pod _; do kubectl describe pod $pod -n $ns; done
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/determine-reason-pod-failure/']

  container-crashing:
    order: 76
    kind: stuck
    in: [workloads.objects]
    pattern: '^\S+ Container (?P<object>\S+) ended=(?P<detail>(?:Error|OOMKilled|Completed) exit=(?P<exit>\d+)) restarts=[1-9]\d* brief=true'
    unless: ' kube-system/(?:etcd|kube-)'
    title: A container in pod {object} keeps exiting
    steps:
      - text: Check the pod's status, events and previous log.
        command: kubectl get pods -A --no-headers | grep -vE ' ([0-9]+)/\1 |Completed' | head -n 5 | while read -r ns pod _; do kubectl describe pod $pod -n $ns; done
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/determine-reason-pod-failure/']

  pod-failed:
    order: 76
    kind: stuck
    in: [workloads.objects]
    afterSeconds: 0
    pattern: '^\S+ Pod (?P<object>\S+) failed=(?P<detail>Evicted .*exceed.*limit.*|DeadlineExceeded.*)'
    title: 'The kubelet terminated pod {object}'
    steps:
      - text: Check the pod's status, events and previous log.
        command: kubectl get pods -A --no-headers | grep -vE ' ([0-9]+)/\1 |Completed' | head -n 5 | while read -r ns pod _; do kubectl describe pod $pod -n $ns; done
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/determine-reason-pod-failure/']

problems:
  dns-service-broken:
    order: 71
    scope: cluster
    kind: stuck
    fact: coredns.service-mistake
    quotes: false
    ends: true
    component: coredns
    title: Service kube-system/kube-dns does not route to the DNS pods
    object: {apiObject: 'Service kube-system/kube-dns'}
    why: CoreDNS can be Ready and still receive no queries.
    steps:
      - text: Compare the Service's selector and ports with the labels and ports of the CoreDNS pods.
        command: 'kubectl -n kube-system describe service kube-dns'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/']
