checks:
  certificates.operator-kubeconfig:
    component: certificates
    title: Kubeconfig of the login account
    outcomes:
      - if: certificates.operator-kubeconfig[login] is removed
        failed: 'kubectl has no kubeconfig: {certificates.operator-file} was removed after kubectl last worked'
      - if: certificates.operator-kubeconfig[login] is unreadable
        failed: 'kubectl has no kubeconfig: only root can read {certificates.operator-file}'
      - if: certificates.operator-kubeconfig[login] is other-ca and certificates.kubeconfig-ca[*/.kube/config] is differs
        failed: 'kubectl does not trust the API server: the kubeconfig of the login account has another CA'
      - if: certificates.operator-host exists
        failed: 'kubectl rejects the API server: its certificate is not valid for {certificates.operator-host}'
      # Without a sign that kubectl was used here, the operator may work from another machine. Only a new cluster is worth a warning.
      - if:
          all:
            - certificates.operator-kubeconfig[login] is absent
            - certificate.not-before[{path.ca-cert}] at least now-2h
            - not certificates.operator-kubeconfig is not absent on any node
        degraded: This cluster is new, and admin.conf has not been copied for kubectl yet
      - if: certificates.operator-kubeconfig[login] is absent
        healthy: 'kubectl is not set up on this node: {certificates.operator-file} does not exist'
      - {if: 'certificates.operator-kubeconfig[login] exists', healthy: The login account has a kubeconfig}
    otherwise: {healthy: This node has no admin.conf to copy}

facts:
  # The subject is "login" for the account that Gordian logged in with, and "sudo" for root if that is another one.
  certificates.operator: {type: text, from: [certificates.kubeconfigs], section: operator, pattern: '^(?P<subject>\w+) account (?P<value>\S+): '}
  certificates.operator-file: {type: text, from: [certificates.kubeconfigs], section: operator, pattern: '^(?P<subject>\w+) account \S+ (?P<value>\S+) '}
  certificates.operator-host:
    type: text
    from: [certificates.kubeconfigs]
    section: operator
    pattern: '^(?P<subject>\w+) client cannot verify (?P<value>\S+) '
  certificates.operator-kubeconfig:
    type: text
    from: [certificates.kubeconfigs]
    section: operator
    pattern: '^(?P<subject>\w+) account \S+ \S+ (?P<value>\S+)$'
  certificates.kubeconfig-ca: {type: text, from: [certificates.kubeconfigs]}
  certificates.kubeconfig-server: {type: text, from: [certificates.kubeconfigs]}

probes:
  certificates.kubeconfigs:
    component: certificates
    writer: root
    title: Certificates and server addresses in kubeconfigs
    ask: 'kubeadm certs check-expiration; grep server: {path.kubernetes}/*.conf'
    run: !file kubeconfigs.sh
    kilobytes: 512
    privilege: root
    syntax: yaml
    recognize: '^ *(certificate-authority-data|client-certificate-data):|^kubectl contexts: +\d'
