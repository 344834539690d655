state:
  # Not those of the kubelet, which it rotates by itself. kubeadm upgrade renews all but the CAs.
  certificate-expiry:
    kind: certificate
    name: notAfter
    fact: certificate.not-after
    subjects: ['{path.pki}/*']
    perNode: ['*']
    upgradeChanges: ['*server.crt', '*client.crt', '*peer.crt']
    readBy: {certificates: ['*/ca.crt', '*-ca.crt']}
    keep: ['*']
  kubeconfig-servers:
    kind: file
    probe: certificates.kubeconfigs
    unless: '(?m)^(?:\S| {1,3}\S| +(?:- )?(?:certificate-|client-|user:|name:)).*'
    perRole: true
    perNode: ['*']
    readBy:
      kubelet: ['*/kubelet.conf *']
      controller-manager: ['*/controller-manager.conf *']
      scheduler: ['*/scheduler.conf *']
    keep: ['added *', 'removed *', '* tls-server-name:', '* proxy-url:', '* command:', '* as:']
    usual:
      '*': ['server:=https://*:6443']
