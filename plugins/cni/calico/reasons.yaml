# Messages that state their own cause, in pasted text and on live nodes.
signatures:
  calico-directory-not-writable:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: &directory-not-writable-line 'found no writeable directory, exiting'
    title: &directory-not-writable-title 'The Calico install-cni container cannot write to the CNI binary directory'
    object: &directory-not-writable-object {file: '{path.cni-programs}'}
    steps: &directory-not-writable-steps
      - text: 'Check for a read-only mount, a wrong owner, or SELinux denials.'
        command: 'findmnt -T {path.cni-programs}; ls -ldZ {path.cni-programs}'
    sources: &directory-not-writable-sources ['https://docs.tigera.io/calico/latest/reference/configure-calico-node']

  calico-setting-invalid:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: &setting-invalid-line '(?:Invalid CIDR|Unrecognized \w+ mode) specified in CALICO_|Invalid (?:CIDR \S+ for )?IP autodetection method|Invalid (?:blocksize \d+|node selector .*) for version [46]|Invalid configuration with NO_DEFAULT_POOLS|AS number specified in the environment \S+ is not valid'
    title: &setting-invalid-title 'An environment variable of calico-node has an invalid value'
    object: &setting-invalid-object {apiField: spec.template.spec.containers.env, in: DaemonSet calico-node, actual: invalid}
    steps: &setting-invalid-steps
      - text: 'Correct the value that the error names in the calico-node DaemonSet.'
    sources: &setting-invalid-sources ['https://docs.tigera.io/calico/latest/reference/configure-calico-node']

  calico-requested-pool-missing:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: &requested-pool-missing-line '(?:the given|error parsing) pool \W+(?P<object>[\w.:/-]+)\W+(?:does not exist, or is not enabled|invalid CIDR)'
    title: &requested-pool-missing-title 'The requested Calico IP pool {object} is missing or disabled'
    object: &requested-pool-missing-object {apiObject: 'IPPool {object}'}
    steps: &requested-pool-missing-steps
      - text: 'Enable the pool, or correct the CNI configuration or the pod or namespace annotation that requests it.'
        command: 'kubectl get ippools.crd.projectcalico.org -o yaml'
    sources: &requested-pool-missing-sources ['https://docs.tigera.io/calico/latest/reference/configure-cni-plugins']

  calico-block-limit:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: &block-limit-line 'cannot allocate new block due to per host block limit|limit of \d+ blocks reached for this node'
    title: &block-limit-title 'The node has reached its limit of Calico IPAM blocks'
    object: &block-limit-object {apiField: spec.maxBlocksPerHost, in: IPAMConfig default}
    steps: &block-limit-steps
      - text: 'Release leaked addresses, or raise maxBlocksPerHost.'
        command: 'calicoctl ipam check'
    sources: &block-limit-sources ['https://docs.tigera.io/calico/latest/reference/resources/ipamconfig']

  calico-tunnel-parent-missing:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: &tunnel-parent-missing-line '[Uu]nable to find parent interface with address (?P<object>[\da-f.:]+)'
    title: &tunnel-parent-missing-title 'The Calico node address {object} is not assigned to any interface'
    object: &tunnel-parent-missing-object {resource: '{object}', actual: missing}
    steps: &tunnel-parent-missing-steps
      - text: 'Restore the address, or correct IP autodetection and restart calico-node.'
        command: 'ip -br address'
    sources: &tunnel-parent-missing-sources ['https://docs.tigera.io/calico/latest/networking/ipam/ip-autodetection']

  felix-vxlan-conflict:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: &vxlan-conflict-line 'Failed (?:to )?(?:configure|set) (?:VXLAN )?tunnel device.*(?:file exists|address already in use)'
    title: &vxlan-conflict-title 'Another VXLAN interface or process uses the VNI or UDP port of vxlan.calico'
    object: &vxlan-conflict-object {link: vxlan.calico}
    steps: &vxlan-conflict-steps
      - text: 'Remove the conflicting interface, or change vxlanVNI or vxlanPort in FelixConfiguration.'
        command: 'ip -d link show type vxlan; ss -lnup'
    sources: &vxlan-conflict-sources ['https://docs.tigera.io/calico/latest/reference/felix/configuration']

  felix-tunnel-unsupported:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: &tunnel-unsupported-line 'Failed (?:to )?(?:configure|add) (?:VXLAN |IPIP )?tunnel device.*(?:operation not supported|[Uu]nknown device type)'
    title: &tunnel-unsupported-title 'The kernel lacks the vxlan or ipip module that the Calico IP pool needs'
    object: &tunnel-unsupported-object {module: 'vxlan, ipip', actual: missing}
    steps: &tunnel-unsupported-steps
      - text: 'Install the modules for the running kernel. If the kernel was updated, reboot.'
        command: 'modprobe -n -v -a vxlan ipip'
    sources: &tunnel-unsupported-sources ['https://docs.tigera.io/calico/latest/getting-started/kubernetes/requirements']

  felix-mark-bits:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: &mark-bits-line 'Not enough mark bits available'
    title: &mark-bits-title 'The iptablesMarkMask of Felix has too few bits'
    object: &mark-bits-object {apiField: spec.iptablesMarkMask, in: FelixConfiguration default}
    steps: &mark-bits-steps
      - text: 'Widen iptablesMarkMask in FelixConfiguration, or remove the field.'
    sources: &mark-bits-sources ['https://docs.tigera.io/calico/latest/reference/felix/configuration']

  calico-node-name-unknown:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: &node-name-unknown-line 'resource does not exist: Node\((?P<object>[^)]+)\)'
    title: &node-name-unknown-title 'Calico uses the node name {object}, but no Node has that name'
    object: &node-name-unknown-object {file: /var/lib/calico/nodename, actual: '{object}'}
    steps: &node-name-unknown-steps
      - text: 'Make the Calico node name match the Node, then restart calico-node.'
        command: 'cat /var/lib/calico/nodename; kubectl get nodes'
    sources: &node-name-unknown-sources ['https://docs.tigera.io/calico/latest/reference/configure-calico-node']

  calico-route-taken:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: &route-taken-line 'Dst: (?P<object>[\da-f.:]+)/.*already exists for an interface other than'
    title: &route-taken-title 'The pod address {object} already has a route: it is assigned twice, or the route is stale'
    object: &route-taken-object {route: '{object}'}
    steps: &route-taken-steps
      - text: 'Find the interface and pod that hold the address, and check the IPAM records.'
        command: 'ip route; calicoctl ipam check'
    sources: &route-taken-sources ['https://docs.tigera.io/calico/latest/reference/calicoctl/ipam/check']

  # The same messages as the reason for a failure on a live node.
  calico-directory-not-writable-live:
    order: 15
    kind: reason
    pattern: *directory-not-writable-line
    title: *directory-not-writable-title
    object: *directory-not-writable-object
    steps: *directory-not-writable-steps
    sources: *directory-not-writable-sources

  calico-setting-invalid-live:
    order: 15
    kind: reason
    pattern: *setting-invalid-line
    title: *setting-invalid-title
    object: *setting-invalid-object
    steps: *setting-invalid-steps
    sources: *setting-invalid-sources

  calico-requested-pool-missing-live:
    order: 15
    kind: reason
    pattern: *requested-pool-missing-line
    title: *requested-pool-missing-title
    object: *requested-pool-missing-object
    steps: *requested-pool-missing-steps
    sources: *requested-pool-missing-sources

  calico-block-limit-live:
    order: 15
    kind: reason
    pattern: *block-limit-line
    title: *block-limit-title
    object: *block-limit-object
    steps: *block-limit-steps
    sources: *block-limit-sources

  calico-node-name-unknown-live:
    order: 15
    kind: reason
    pattern: *node-name-unknown-line
    title: *node-name-unknown-title
    object: *node-name-unknown-object
    steps: *node-name-unknown-steps
    sources: *node-name-unknown-sources

  calico-route-taken-live:
    order: 15
    kind: reason
    pattern: *route-taken-line
    title: *route-taken-title
    object: *route-taken-object
    steps: *route-taken-steps
    sources: *route-taken-sources

  calico-tunnel-parent-missing-live:
    order: 15
    kind: reason
    pattern: *tunnel-parent-missing-line
    title: *tunnel-parent-missing-title
    object: *tunnel-parent-missing-object
    steps: *tunnel-parent-missing-steps
    sources: *tunnel-parent-missing-sources

  felix-vxlan-conflict-live:
    order: 15
    kind: reason
    pattern: *vxlan-conflict-line
    title: *vxlan-conflict-title
    object: *vxlan-conflict-object
    steps: *vxlan-conflict-steps
    sources: *vxlan-conflict-sources

  felix-tunnel-unsupported-live:
    order: 15
    kind: reason
    pattern: *tunnel-unsupported-line
    title: *tunnel-unsupported-title
    object: *tunnel-unsupported-object
    steps: *tunnel-unsupported-steps
    sources: *tunnel-unsupported-sources

  felix-mark-bits-live:
    order: 15
    kind: reason
    pattern: *mark-bits-line
    title: *mark-bits-title
    object: *mark-bits-object
    steps: *mark-bits-steps
    sources: *mark-bits-sources

  # On the usual ports, this error is a symptom of the API server or of kube-proxy.
  calico-api-endpoint-overridden:
    order: 15
    kind: reason
    component: calico-node
    pattern: '"https://(?P<object>[^/"]+)/apis?/.*dial tcp'
    unless: ':6?443/api'
    title: 'calico-node is configured with an API server endpoint that does not respond: {object}'
    object: {setting: 'KUBERNETES_SERVICE_HOST, KUBERNETES_SERVICE_PORT', in: DaemonSet calico-node, actual: '{object}'}
    steps:
      - text: 'Correct KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT, or restore that endpoint.'
        command: 'kubectl get configmaps -A --field-selector metadata.name=kubernetes-services-endpoint -o yaml'
    sources: ['https://docs.tigera.io/calico/latest/operations/ebpf/enabling-ebpf']
