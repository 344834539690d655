cause: stale-kubeconfig
component: certificates
title: kubectl uses a stale kubeconfig
sentence: 'The user''s kubeconfig on {node} is no longer valid for this cluster; {path.admin-kubeconfig} is up to date'
object:
  - if: certificates.operator-kubeconfig[login] is other-ca
    certificate: '{certificates.operator-file}'
    actual: invalid
    expected: valid
    from: '{path.admin-kubeconfig}'
    sentence: '{certificates.operator-file} on {node} has the CA of an earlier cluster; admin.conf is up to date'
  - if: certificates.operator-kubeconfig[login] is other-certificate
    certificate: '{certificates.operator-file}'
    actual: invalid
    expected: valid
    from: '{path.admin-kubeconfig}'
    sentence: '{certificates.operator-file} on {node} has an outdated client certificate; admin.conf is up to date'
  - if: 'certificates.kubeconfig-ca[/root/*] is differs or certificate.validity[/root/*] is expired or certificate.signer[/root/*] is foreign'
    certificate: /root/.kube/config
    actual: invalid
    expected: valid
    from: '{path.admin-kubeconfig}'
  - {certificate: '~/.kube/config', actual: invalid, expected: valid, from: '{path.admin-kubeconfig}'}
messages:
  - 'You must be logged in to the server (Unauthorized)'
  - 'Unable to connect to the server: ... x509: certificate signed by unknown authority'
  - 'the server has asked for the client to provide credentials'
why: >-
  ~/.kube/config is a copy. kubeadm reset and init create a new CA, and kubeadm certs renew issues a new client
  certificate. The copy is not updated, so kubectl fails with "unknown authority" or Unauthorized although the cluster
  is healthy.
impact: kubectl fails with "unknown authority" or Unauthorized for this user. The cluster itself is not affected.
diagnosis: >-
  admin.conf is current, but a kubeconfig under /root or /home is not. Either it has the wrong CA, or its client
  certificate has expired or is signed by another CA.
proof:
  all:
    - any: ['certificates.operator-kubeconfig in [other-ca, other-certificate]', true] # only quoted
    - any:
        - all:
            - any: ['certificates.kubeconfig-ca[/root/*] is differs', 'certificates.kubeconfig-ca[/home/*] is differs']
            - certificates.kubeconfig-ca[{path.admin-kubeconfig}] is same
        - all:
            - any:
                - certificate.validity[/root/*] is expired
                - certificate.validity[/home/*] is expired
                - certificate.signer[/root/*] is foreign
                - certificate.signer[/home/*] is foreign
            - fact: certificate.validity
              subject: '{path.admin-kubeconfig} (client)'
              is: valid
            - not:
                fact: certificate.signer
                subject: '{path.admin-kubeconfig} (client)'
                is: foreign
supports:
  - strong: seen certificates.client.unknown-authority
  - strong: seen certificates.client.unauthorized
  - moderate: seen certificates.client.no-kubeconfig
contradicts:
  - moderate: seen certificates.log.unknown-authority-node
  - moderate: seen certificates.log.token-signature
  - moderate: seen certificates.log.unknown-authority-control-plane
  - moderate: seen certificates.log.expired and not seen certificates.copy.outdated
  - strong: certificates.kubeconfig-ca[{path.kubernetes}/*] is differs
prior: 0.25
explains: [certificates.kubeconfigs, certificates.operator-kubeconfig]
decidedBy: [certificates.kubeconfigs, certificates.files]
steps:
  - text: Check that admin.conf works.
    command: kubectl --kubeconfig {path.admin-kubeconfig} get nodes
  - text: Rename ~/.kube/config to keep it as a backup.
    command: mv ~/.kube/config ~/.kube/config.old
    risk: 'No risk: only creates a backup'
  - text: >-
      If the kubeconfig is yours and you are a cluster administrator, replace it with admin.conf. Run the command as your own user.
    command: sudo cat {path.admin-kubeconfig} | install -D -m 600 /dev/stdin ~/.kube/config
    risk: 'Grants full cluster access: keep the file private (mode 600)'
  - text: For other users, generate individual kubeconfigs with their own permissions.
    command: kubeadm kubeconfig user --client-name {your.name}
sources:
  - https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/
  - https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/

checks:
  certificates.kubeconfigs:
    component: certificates
    title: CA in kubeconfigs
    showsHealth: true
    outcomes:
      - if: certificates.kubeconfig-ca[{path.kubernetes}/*] is differs
        failed: The CA in {subject} does not match {path.ca-cert}
      # Root's kubectl cannot work. Other accounts could fake this, so theirs is a warning.
      - if:
          all:
            - every certificates.kubeconfig-ca[/root/*] is differs
            - certificates.kubeconfig-server[/root/*] same as kubelet.server
        failed: The CA in {subject} does not match {path.ca-cert}
      - if: certificates.kubeconfig-ca is differs
        degraded: The CA in {subject} does not match {path.ca-cert}
    otherwise: {healthy: 'All kubeconfigs trust the cluster CA'}

signatures:
  certificates.copy.outdated:
    component: certificates
    health: healthy
    title: A copy of admin.conf has another client certificate
    in: ['*']
    pattern: /\.kube/config other-certificate$

  certificates.client.no-kubeconfig:
    component: certificates
    health: degraded
    title: kubectl has no kubeconfig
    pattern: 'connection to the server (?:localhost|127\.0\.0\.1):8080 was refused|http://localhost:8080/\S* ?\\*"?: dial tcp|error loading config file[^\n]*permission denied|stat /root/\.kube/config: no such file|(?:^|\s)[Ee]rror: (?:[\w ]+: )*no configuration has been provided'

  certificates.client.unauthorized:
    component: certificates
    title: kubectl authentication failed
    pattern: 'You must be logged in to the server|couldn.t get current server API group list: (?:Unauthorized|the server has asked for the client to provide credentials)|the server has asked for the client to provide credentials'
