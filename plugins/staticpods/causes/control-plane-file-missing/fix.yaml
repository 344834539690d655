fixes:
  reissue-component-certificate:
    causes: [control-plane-file-missing]
    if: every static-pods.absent-file matches "^{path.pki}/(apiserver-etcd-client|apiserver-kubelet-client|front-proxy-client|etcd/server|etcd/peer)\.(crt|key)$"
    title: Reissue the missing certificate and key
    effect: The kubelet restarts the failing component; others are not affected.
    risk: high
    snapshotsEtcd: true
    actions:
      - run: !file reissue-component-certificate.sh
        touches: ['{path.pki}']
        check: !file component-certificate-again-check.sh
        seconds: 120
        text: >-
          Use kubeadm to reissue each incomplete certificate/key pair from its CA. Files left from the old pairs are
          moved to the backup directory.
    verify:
      command: |
        {use:control-plane-is-up}
        {use:cluster-data-is-served}
      says: all control plane containers on this node are running, and its API server serves cluster data
      stable: 30
      within: 420

commands:
  absent-pairs:
    run: !file absent-pairs.sh

  control-plane-is-up:
    run: !file control-plane-is-up.sh
