# Log lines in which a running process reports that it cannot do its job, for any reason.
signatures:
  cannot-list-containers:
    order: 60
    kind: duty
    pattern: '(?:ListPodSandbox|ListContainers|Status) .*from runtime service failed|GenericPLEG: Unable to retrieve pods'
    unless: 'NotFound|not found|No such container'
    title: '{component} cannot list containers from the runtime'
    why: >-
      The kubelet lists all containers every second. Without a response, it cannot start or restart them, and marks the
      node NotReady after three minutes.
    steps:
      - text: 'Check that the runtime responds to crictl ps and that the kubelet''s containerRuntimeEndpoint points to its socket.'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-cluster/']

  cannot-report:
    order: 61
    kind: duty
    pattern: '(?i)Unable to register node|failed to ensure (?:node )?lease exists|Error updating node status|Failed to update (?:node )?lease|cannot create certificate signing request'
    unless: 'already exists'
    proof: {line: '--(?:runtime-config|authorization-mode)='}
    title: '{component} cannot post node status to the API'
    why: A node that stops posting status becomes NotReady within a minute, and its pods are evicted five minutes later.
    steps:
      - text: Check the role bindings of the user named in the error.
        command: 'kubectl get clusterrolebindings,rolebindings -A -o wide'
      - text: 'For a Forbidden error, restore the role or its binding. Otherwise, check the server address and credentials in the component''s kubeconfig.'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-cluster/']

  cannot-lead:
    order: 62
    kind: duty
    pattern: '(?i)error retrieving (?:resource|lease) lock|error initially creating le|Failed to update lock:'
    unless: 'already exists'
    proof: {line: '--leader-elect'}
    title: '{component} is running but cannot acquire its leader lease'
    why: 'The component is active only while it holds the leader lease. Without the lease, it passes its probes but stays idle.'
    steps:
      - text: Check the role bindings of the user named in the error.
        command: 'kubectl get clusterrolebindings,rolebindings -A -o wide'
      - text: 'For a Forbidden error, restore the role or its binding. Otherwise, check the server address and credentials in the component''s kubeconfig.'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-cluster/']

  cannot-watch:
    order: 63
    kind: duty
    pattern: '(?i)failed to list \*v1\w*\.(?:Node|Pod|Service|Endpoints|EndpointSlice|Namespace)\b|Failed to retrieve node info.*(?:forbidden|Unauthorized)'
    title: '{component} cannot list or watch API resources'
    why: The component watches nodes, pods and Services. It cannot act on resources it cannot list.
    steps:
      - text: Check the role bindings of the user named in the error.
        command: 'kubectl get clusterrolebindings,rolebindings -A -o wide'
      - text: 'For a Forbidden error, restore the role or its binding. Otherwise, check the server address and credentials in the component''s kubeconfig.'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-cluster/']

  cannot-read-store:
    order: 64
    kind: duty
    pattern: 'unexpected ListAndWatch error|unable to transform key'
    proof: {line: '--encryption|--storage|--etcd'}
    title: '{component} cannot read objects from etcd'
    why: A single object that cannot be decoded or decrypted breaks all list requests for that resource type.
    steps:
      - text: 'Compare the kube-apiserver --etcd-* and --storage-* flags and the --encryption-provider-config file with their last working versions.'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-cluster/']

  cannot-write-rules:
    order: 65
    kind: duty
    pattern: 'Failed to (?:execute iptables-restore|ensure (?:that \w+ )?chain)|nftables sync failed'
    title: '{component} cannot sync Service rules'
    why: 'The node keeps stale rules: new Services and new backend pods are unreachable from it.'
    steps:
      - text: 'Check that the node has the kernel modules for the failing rule, and check mode in the kube-proxy ConfigMap.'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-cluster/']

  cannot-serve:
    order: 65
    kind: duty
    quotes: false
    pattern: 'no serving certificate available for the kubelet'
    proof: {line: 'serverTLSBootstrap'}
    title: '{component} has no serving certificate'
    object: {certificate: '{path.kubelet-pki}/kubelet-server-current.pem', actual: missing}
    why: >-
      With serverTLSBootstrap, the kubelet submits a CSR, which is not auto-approved by default. Logs, exec and metrics fail for this node until the
      CSR is approved.
    steps:
      - text: Find the kubelet CSR, verify its names and approve it.
        command: 'kubectl get csr'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/#kubelet-serving-certs']

  cannot-make-sandbox:
    order: 66
    kind: duty
    in: [workloads.events]
    pattern: 'RunPodSandbox .*failed|FailedCreatePodSandBox|Failed to create sandbox for pod'
    unless: 'NotFound|no running task|container not running|is reserved for|not initialized|uninitialized|has been deleted'
    title: Pod sandbox creation fails
    why: >-
      The runtime must create the sandbox (namespaces, cgroup, network) before any container. The pod stays in
      ContainerCreating.
    steps:
      - text: 'Depending on the error, check the CNI configuration, or the sandbox image and OCI runtime in the container runtime configuration.'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-cluster/']

  cannot-clear-sandbox:
    order: 66
    kind: duty
    pattern: 'Error syncing pod.*KillPodSandbox.*failed to destroy network'
    unless: 'NotFound|[Dd]eadline|canceled|not initialized|uninitialized'
    title: 'A pod is stuck: network teardown fails'
    why: >-
      The kubelet tears down the old sandbox before creating a new one, and the CNI plugin fails at that step. The pod
      stays in ContainerCreating or Terminating.
    steps:
      - text: 'Check the binary, configuration file and agent pod of the CNI plugin named in the error.'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-cluster/']

  cannot-make-container:
    order: 67
    kind: duty
    pattern: '(?:Create|Start)Container (?:in |within |for |from |").*failed|^Failed: (?:\S+ )?Error: \S+ \S'
    unless: 'NotFound|no running task|container not running|is reserved for|not initialized|uninitialized|has been deleted|BackOff|ErrImage'
    title: Container creation fails
    why: The image is present, but the kubelet or runtime rejects the pod's settings. The container process never ran.
    steps:
      - text: 'Compare the error with the container''s image, command, env, volumeMounts and securityContext. If they are correct, check the runtime log.'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-cluster/']

  probe-refused:
    order: 68
    kind: duty
    quotes: false
    pattern: '^Unhealthy: .*(?P<object>(?:Liveness|Startup|Readiness) probe) failed: .*(?:statuscode: 4\d\d|HTTP response to HTTPS|malformed HTTP|executable file not found)'
    proof: {line: '^(?:scheme|path|port): |anonymous-auth'}
    title: 'A pod''s probe is misconfigured: the application rejects it'
    object: {apiField: '{object}', in: Pod}
    why: >-
      The application is running but rejects the request: the probe has the wrong path, scheme or permissions. The
      kubelet counts this as a failure.
    steps:
      - text: 'Correct the probe''s path, port, scheme or command in the pod template.'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-cluster/']

  keeps-failing:
    order: 69
    kind: duty
    pattern: '^(?:FailedMount|FailedAttachVolume|ProvisioningFailed|FailedBinding|FailedScheduling|FailedCreate|FailedKillPod|FailedCreatePodContainer|FailedPostStartHook|InspectFailed|FailedMapVolume|OutOf\w+|NodeAffinity|NodePorts|SysctlForbidden|AppArmor|Failed): '
    unless: 'not-ready|unreachable|not registered|no nodes available|BackOff|Error: \w+$'
    title: An operation keeps failing with a Warning event
    why: >-
      A repeated warning means that a controller or the kubelet is retrying an operation that cannot currently succeed.
    steps:
      - text: 'Run kubectl describe on the affected object, and check the volume, path or other resource that its Warning events name.'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-cluster/']

  lacks-a-right:
    order: 64
    kind: duty
    pattern: 'is forbidden: User "(?P<object>system:(?:kube-[a-z-]+|serviceaccount:kube-system:[a-z-]+))" cannot'
    unless: 'events|extension-apiserver-authentication|metrics|PartialObjectMetadata'
    proof: {line: '--authorization-mode=|--use-service-account'}
    title: '{component} is denied access: {object} lacks an RBAC permission'
    why: >-
      The API server creates the system component roles at startup. This role or its binding has since been changed or
      deleted.
    steps:
      - text: Check the role bindings of the user named in the error.
        command: 'kubectl get clusterrolebindings,rolebindings -A -o wide'
      - text: Restart the API server to restore the default roles.
    sources: ['https://kubernetes.io/docs/reference/access-authn-authz/rbac/#auto-reconciliation']

  cannot-run-pod:
    order: 68
    kind: duty
    pattern: 'Error syncing pod|Unable to make pod data directories|Failed to create log directory'
    unless: 'BackOff|ErrImage|NotFound|not found|network is not ready|not initialized|uninitialized|is reserved for|has been deleted|unmounted volumes|[Dd]eadline|KillPodSandbox|KillContainer|canceled'
    title: '{component} cannot start a pod'
    why: Pod startup is retried every few seconds and fails before any process in the pod runs.
    steps:
      - text: 'Run kubectl describe on the affected object, and check the volume, path or other resource that its Warning events name.'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-cluster/']
