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
