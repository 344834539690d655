cause: kubectl-without-kubeconfig
component: certificates
title: kubectl has no kubeconfig and falls back to localhost:8080
sentence: kubectl has no kubeconfig and falls back to localhost:8080
object:
  - if: certificates.operator-kubeconfig[login] in [absent, removed]
    file: '{certificates.operator-file}'
    actual: missing
    expected: present
    from: '{path.admin-kubeconfig}'
    sentence: '{certificates.operator-file} is missing on {node}, so kubectl falls back to localhost:8080'
  - if: certificates.operator-kubeconfig[login] is unreadable
    file: '{certificates.operator-file}'
    sentence: Only root can read {certificates.operator-file} on {node}, so kubectl fails for {certificates.operator}
  - {file: '~/.kube/config'}
messages:
  - 'The connection to the server localhost:8080 was refused - did you specify the right host or port?'
  - 'couldn''t get current server API group list: Get "http://localhost:8080/api?timeout=32s"'
  - 'no configuration has been provided, try setting KUBERNETES_MASTER environment variable'
  - 'error loading config file ... permission denied'
why: >-
  This user has no ~/.kube/config or KUBECONFIG, or cannot read the file; with sudo, root's kubeconfig is used. kubectl
  falls back to localhost:8080, which the API server has not listened on since Kubernetes 1.20. The cluster may be
  healthy.
impact: kubectl commands fail for this user. The cluster itself is not affected.
diagnosis: >-
  The kubeconfig of the login account was removed after kubectl last worked, only root can read it, or it was never copied in a new cluster. Or kubectl
  reports a refused connection to localhost:8080.
proof:
  any:
    - certificates.operator-kubeconfig[login] in [removed, unreadable]
    - certificates.operator-kubeconfig[login] is absent and check certificates.operator-kubeconfig is degraded
    - seen certificates.client.falls-back and certificates.kubectl-contexts is 0
excludedBy: certificates.kubectl-contexts above 0
supports:
  - {if: seen certificates.client.falls-back, weight: 2.2}
  - moderate: seen certificates.client.unreadable
  - moderate: certificates.kubectl-contexts is 0
contradicts:
  - moderate: seen kubelet.log.kubeadm-gave-up
  - moderate: seen kubelet.log.api-refused
  - moderate: seen apiserver.log.refused and not seen certificates.client.falls-back
  - moderate: seen apiserver.text.no-control-plane
prior: 0.05
explains: [certificates.kubeconfigs, certificates.operator-kubeconfig]
decidedBy: [certificates.kubeconfigs, apiserver.health]
steps:
  - text: Check which kubeconfig kubectl uses for this user.
    command: echo KUBECONFIG=$KUBECONFIG; ls -l ~/.kube/config {path.admin-kubeconfig} /etc/rancher/k3s/k3s.yaml
  - text: Run kubectl with the admin kubeconfig.
    command: sudo kubectl --kubeconfig {path.admin-kubeconfig} get nodes
  - text: Copy the admin kubeconfig to ~/.kube/config.
    command: mkdir -p ~/.kube && sudo install -b -m 600 -o $(id -u) {path.admin-kubeconfig} ~/.kube/config
    risk: The admin kubeconfig grants full access to the cluster.
sources:
  - https://kubernetes.io/docs/concepts/configuration/organize-cluster-access-kubeconfig/
  - https://docs.k3s.io/cluster-access

questions:
  kubectl-contexts:
    confirms: [kubectl-without-kubeconfig]
    if: true
    ask: 'echo "kubectl contexts: $(kubectl config get-contexts -o name | wc -l)"'
    reason: whether kubectl has any kubeconfig. If you use sudo kubectl, do so here too

facts:
  certificates.kubectl-contexts: {type: int, from: [certificates.kubeconfigs], pattern: '^kubectl contexts: +(?P<value>\d+)$'}

signatures:
  certificates.client.falls-back:
    component: certificates
    title: kubectl falls back to localhost:8080
    in: ['*']
    pattern: 'connection to the server (?:localhost|127\.0\.0\.1):8080 was refused|[Gg]et \\*"?http://(?:localhost|127\.0\.0\.1):8080/(?:api|openapi|version)|(?:^|\s)[Ee]rror: (?:[\w ]+: )*no configuration has been provided, try setting KUBERNETES_MASTER'

  certificates.client.unreadable:
    component: certificates
    health: degraded
    title: User lacks permission to read the kubeconfig
    in: ['*']
    pattern: 'error loading config file \\*"[^"\\]+\\*": open [^\n]*permission denied|Unable to read /etc/rancher/k3s/k3s\.yaml'
