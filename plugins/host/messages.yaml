# Errors in pasted text that state their own cause, whichever log, event or command output carries them.
signatures:
  repository-retired:
    order: 20
    kind: failure
    in: ['*']
    component: host
    quotes: false
    pattern: 'kubernetes-(?:xenial|el7).*(?:not have a Release file|no longer has a Release file|Error 404)|^Err:\d+ \S+ kubernetes-xenial Release'
    title: 'The legacy Kubernetes package repository no longer exists'
    object: {resource: 'apt.kubernetes.io, yum.kubernetes.io'}
    steps:
      - text: 'Switch to the community-owned repository for your minor version.'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/change-package-repository/']

  repository-key:
    order: 20
    kind: failure
    in: ['*']
    component: host
    quotes: false
    pattern: '(?:kubernetes|k8s|cri-o).*(?:EXPKEYSIG|NO_PUBKEY)|EXPKEYSIG \w+ isv:'
    title: 'The signing key of the package repository is expired or missing'
    object: {resource: GPG key}
    steps:
      - text: 'Download Release.key from the repository again, into the keyring that signed-by names.'
    sources: ['https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/install-kubeadm/']

  package-not-offered:
    order: 20
    kind: failure
    in: ['*']
    component: host
    quotes: false
    pattern: '^E: (?:Version \S+ for .|Unable to locate package )kube(?:adm|let|ctl)|^No match for argument: kube(?:adm|let|ctl)'
    title: 'No configured repository offers this Kubernetes package version'
    object: {program: kubeadm/kubelet/kubectl, actual: missing}
    steps:
      - text: 'Each minor version has its own repository. Configure it, refresh the package index, and check for excluded packages.'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/change-package-repository/']

  library-too-old:
    order: 20
    kind: failure
    in: ['*']
    component: host
    quotes: false
    pattern: 'version .(?P<object>GLIBC_[\d.]+). not found'
    title: 'The binary needs {object}, which is newer than the installed glibc'
    object: {program: glibc}
    steps:
      - text: 'Install a static build or the package for this OS release.'
        command: 'ldd --version'
    sources: ['https://github.com/containerd/containerd/blob/main/docs/getting-started.md']

  mount-not-shared:
    order: 20
    kind: failure
    in: ['*']
    component: host
    quotes: false
    pattern: 'is mounted on \W*?(?P<object>/[\w/.-]*)\W+but it is not a shared (?:or slave )?mount'
    title: 'Mount propagation fails because {object} is not a shared mount'
    object: {mount: '{object}'}
    steps:
      - text: 'Run mount --make-rshared on that mount point, and repeat it at every boot.'
        command: 'findmnt -o TARGET,PROPAGATION'
    sources: ['https://kubernetes.io/docs/concepts/storage/volumes/#mount-propagation']

  kubeconfig-unreadable:
    order: 20
    kind: failure
    in: ['*']
    component: host
    quotes: false
    pattern: 'error loading config file .*open (?P<object>/\S+): permission denied'
    title: 'The current user has no permission to read the kubeconfig {object}'
    object: {file: '{object}'}
    steps:
      - text: 'Use sudo, or make a copy that only your user can read and set KUBECONFIG to it.'
    sources: ['https://kubernetes.io/docs/concepts/configuration/organize-cluster-access-kubeconfig/']

  web-server-answers:
    order: 20
    kind: failure
    in: ['*']
    component: host
    quotes: false
    pattern: '(?:server API group list|Error from server \(\w+\)): <(?:html|!DOCTYPE)'
    title: 'kubectl reaches a web server or proxy instead of the API server'
    object: {setting: clusters.cluster.server, in: kubeconfig}
    steps:
      - text: 'Check the kubeconfig and proxy settings of this user. Without a kubeconfig, kubectl uses localhost:8080.'
        command: 'kubectl config view --minify'
    sources: ['https://kubernetes.io/docs/concepts/configuration/organize-cluster-access-kubeconfig/']

  library-missing:
    order: 20
    kind: failure
    in: ['*']
    component: host
    quotes: false
    pattern: 'bin/(?:containerd|crio|conmon|runc|crun|kubelet)\S*: error while loading shared libraries: (?P<object>[^\s:]+)|(?:runc|crun): undefined symbol: (?P<symbol>\w+)'
    title: 'A shared library is missing or too old: {object}'
    object: {program: '{object}'}
    steps:
      - text: 'Install a static build or the package for this OS release.'
    sources: ['https://man7.org/linux/man-pages/man8/ld.so.8.html']

  download-not-executable:
    order: 20
    kind: failure
    in: ['*']
    component: host
    quotes: false
    pattern: '/(?P<object>kube(?:ctl|adm)|crictl|k3s): (?:cannot execute binary file|line 1: syntax error)'
    title: '{object} is not a binary for this architecture'
    object: {program: '{object}', actual: invalid}
    steps:
      - text: 'Download it again for this architecture and verify its checksum.'
        command: 'uname -m'
    sources: ['https://kubernetes.io/docs/tasks/tools/install-kubectl-linux/']
