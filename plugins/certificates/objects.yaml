# Changes to certificates, and to the operator's copies of admin.conf.
commands:
  kubeconfig-copies:
    run: !file kubeconfig-copies.sh

actions:
  # `call` is a function of kubeconfig-copies.sh with its arguments.
  write-kubeconfig-copies:
    text: As the account itself, write ~/.kube/config from admin.conf. An existing file is kept next to it.
    risk: The admin kubeconfig grants full access to the cluster.
    check: command -v setpriv openssl >/dev/null
    run: |
      {use:kubeconfig-copies}
      {with.call}
    undo: |
      {use:kubeconfig-copies}
      restore_copies

  # `names` are added to the SANs, separated by commas.
  reissue-apiserver-certificate:
    text: >-
      Generate the certificate with kubeadm in a separate directory. Include all existing SANs, the node's names,
      and the kubeconfig server addresses. Then install the certificate.
    check: '[ -s {path.ca-key} ] && command -v kubeadm openssl >/dev/null && grep -q -e ''--service-cluster-ip-range=[^,]*$'' {path.manifests}/kube-apiserver.yaml'
    run: !file reissue-apiserver-certificate.sh
    touches: ['{path.apiserver-cert}', '{path.apiserver-key}']
    seconds: 120
