fixes:
  reissue-component-certificate:
    causes: [control-plane-file-missing]
    if: every static-pods.absent-file matches "^{path.pki}/(apiserver-etcd-client|apiserver-kubelet-client|front-proxy-client|etcd/server|etcd/peer)\.(crt|key)$"
    title: Reissue the missing certificate and key
    effect: The kubelet restarts the failing component; others are not affected.
    risk: high
    snapshotsEtcd: true
    actions:
      - if: static-pods.absent-file contains "/apiserver-etcd-client."
        use: reissue-missing-pair
        with: {name: apiserver-etcd-client, ca: etcd/ca}
      - if: static-pods.absent-file contains "/apiserver-kubelet-client."
        use: reissue-missing-pair
        with: {name: apiserver-kubelet-client, ca: ca}
      - if: static-pods.absent-file contains "/front-proxy-client."
        use: reissue-missing-pair
        with: {name: front-proxy-client, ca: front-proxy-ca}
      - if: static-pods.absent-file contains "/etcd/server."
        use: reissue-missing-pair
        with: {name: etcd/server, ca: etcd/ca}
      - if: static-pods.absent-file contains "/etcd/peer."
        use: reissue-missing-pair
        with: {name: etcd/peer, ca: etcd/ca}
    verify:
      command: |
        {use:control-plane-is-up}
        {use:cluster-data-is-served}
      says: all control plane containers on this node are running, and its API server serves cluster data
      stable: 30
      within: 420

actions:
  # `name` and `ca` are paths in the PKI directory, without the suffix.
  reissue-missing-pair:
    text: Use kubeadm to reissue {with.name}.crt and {with.name}.key from their CA. What is left of the old pair is backed up.
    check: |
      command -v kubeadm >/dev/null && [ -s {path.pki}/{with.ca}.key ] && [ -s {path.pki}/{with.ca}.crt ] || exit 1
      [ ! -e {path.pki}/{with.name}.crt ] || [ ! -e {path.pki}/{with.name}.key ]
    run: !file reissue-component-certificate.sh
    touches: ['{path.pki}/{with.name}.crt', '{path.pki}/{with.name}.key']
    seconds: 120

commands:
  control-plane-is-up:
    run: !file control-plane-is-up.sh
