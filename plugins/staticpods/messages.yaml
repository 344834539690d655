# Errors in pasted text that state their own cause, whichever log, event or command output carries them.
signatures:
  kubeadm-version-skew:
    order: 20
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern:
      - 'kubeadm only supports deploying clusters with the control plane version'
      - 'Specified version to (?:up|down)grade to \S+ is (?:too (?:high|low)|.*higher than the kubeadm)'
      - 'Kubeadm version \S+ can only be used to upgrade to Kubernetes version'
    title: 'Version skew: this kubeadm does not support the cluster or target version'
    object: {program: kubeadm}
    steps:
      - text: 'Install the kubeadm that matches the target version, and upgrade one minor version at a time.'
        command: 'kubeadm version; kubectl version'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/']

  endpoint-not-set:
    order: 19
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: 'cluster that doesn.t have a stable controlPlaneEndpoint'
    title: 'The cluster was created without controlPlaneEndpoint'
    object: {apiField: controlPlaneEndpoint, in: ConfigMap kube-system/kubeadm-config, actual: missing}
    steps:
      - text: 'Set controlPlaneEndpoint in the kubeadm-config ConfigMap, and add that address to the API server certificate and the kubeconfigs.'
    sources: ['https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/']

  shared-certificates-missing:
    order: 20
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: 'failure loading (?:certificate|key) for (?:CA|service account|front-proxy CA|etcd CA): .*no such file'
    title: 'The shared certificates were not copied to the joining control plane node'
    object: {file: '{path.pki}'}
    steps:
      - text: 'Run kubeadm init phase upload-certs --upload-certs on a working control plane node, then join with the --certificate-key that it prints.'
    sources: ['https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/']

  certificate-key-wrong:
    order: 20
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: 'error decoding (?:secret data with provided key|certificate key)'
    title: '--certificate-key does not match the uploaded certificates'
    object: {flag: --certificate-key, in: kubeadm, actual: invalid}
    steps:
      - text: 'Run kubeadm init phase upload-certs --upload-certs on a working control plane node, then join with the --certificate-key that it prints.'
    sources: ['https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/']

  config-mixed-with-flags:
    order: 20
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: 'can not mix .--config. with arguments \[(?P<object>[^\]]+)'
    title: 'kubeadm does not accept {object} together with --config'
    object: {flag: '--{object}', in: kubeadm}
    steps:
      - text: 'Move these settings into the configuration file.'
    sources: ['https://kubernetes.io/docs/reference/config-api/kubeadm-config.v1beta4/']

  extra-args-format:
    order: 20
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: 'cannot unmarshal (?:object|array) into Go struct field (?P<object>\S*[eE]xtraArgs) '
    title: 'The format of {object} does not match the kubeadm API version'
    object: {setting: '{object}', in: kubeadm --config}
    steps:
      - text: 'Use a list of name and value pairs in v1beta4, and a map in v1beta3.'
    sources: ['https://kubernetes.io/docs/reference/config-api/kubeadm-config.v1beta4/']

  cluster-info-forbidden:
    order: 20
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: 'cluster-info\W+ is forbidden: User \W+system:anonymous'
    title: 'Token discovery fails: anonymous access to cluster-info is not granted'
    object: {apiObject: 'RoleBinding kube-public/kubeadm:bootstrap-signer-clusterinfo'}
    steps:
      - text: 'Verify that kubeadm init finished. Run kubeadm init phase bootstrap-token to recreate the RoleBinding.'
        command: 'kubectl -n kube-public get rolebindings,configmaps'
    sources: ['https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/']

  kubeadm-extra-arguments:
    order: 20
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: '^(?:error: )?accepts at most 1 arg\(s\), received|unknown command \S+ for .kubeadm (?:init|join)'
    title: 'The command line has a stray argument'
    object: {program: kubeadm}
    steps:
      - text: 'Retype the command on one line. Look for a pasted backslash, a typographic dash or a misplaced space.'
    sources: ['https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-join/']

  kubeadm-field-invalid:
    order: 20
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: '^(?:error: )?\[?(?P<object>(?:networking|discovery|nodeRegistration|apiServer|localAPIEndpoint|etcd)(?:\.[\w.]+)?): (?:Invalid|Required) value'
    title: 'kubeadm rejects the value of {object}'
    object: {setting: '{object}', in: kubeadm --config}
    steps:
      - text: 'Correct {object} in the kubeadm --config file, or the kubeadm flag that sets it.'
    sources: ['https://kubernetes.io/docs/reference/config-api/kubeadm-config.v1beta4/']

  cri-annotation-missing:
    order: 20
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: 'node (?P<object>\S+) doesn.t have kubeadm\S+/cri-socket annotation'
    title: 'Node {object} has no cri-socket annotation'
    object: {apiField: metadata.annotations.kubeadm.alpha.kubernetes.io/cri-socket, in: 'Node {object}', actual: missing}
    steps:
      - text: 'Set the annotation that the error names to the runtime socket of the node.'
    sources: ['https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/']

  kubelet-flags-empty:
    order: 20
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: 'no flags found in file \S*kubeadm-flags\.env'
    title: 'This kubeadm version rejects an empty KUBELET_KUBEADM_ARGS in kubeadm-flags.env'
    object: {setting: KUBELET_KUBEADM_ARGS, in: '{path.kubelet-flags}'}
    steps:
      - text: 'Use the latest kubeadm patch release, or add a harmless flag such as --v=0, and retry.'
    sources: ['https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/kubelet-integration/']

  kubeconfig-left-over:
    order: 20
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: 'kubeconfig file \S+ exists already but has got the wrong (?P<object>CA cert|API Server URL)'
    title: 'A leftover kubeconfig has a different {object}'
    object: {file: '{path.kubernetes}/*.conf'}
    steps:
      - text: 'Move that kubeconfig aside, and rerun the phase to regenerate it.'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/']

  advertise-address-unusable:
    order: 20
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: 'cannot use \W*(?P<object>[\da-f.:]+)\W* as the bind address for the API Server'
    title: 'The advertise address {object} is not a routable node address'
    object: {flag: --apiserver-advertise-address, in: kubeadm, actual: '{object}'}
    steps:
      - text: 'Set --apiserver-advertise-address to an IP address of the node, and verify that it has a default route.'
    sources: ['https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/']
