remedies:
  component-certificate-again:
    causes: [control-plane-file-missing]
    if: every static-pods.absent-file matches "^{path.pki}/(apiserver-etcd-client|apiserver-kubelet-client|front-proxy-client|etcd/server|etcd/peer)\.(crt|key)$"
    title: Make the missing certificate and its key anew
    effect: The kubelet starts the waiting component again; no other is touched.
    risk: high
    snapshotsEtcd: true
    actions:
      - run: !file component-certificate-again.sh
        touches: ['{path.pki}']
        check: !file component-certificate-again-check.sh
        seconds: 120
        text: >-
          Let kubeadm make each pair of which a half is missing, signed by its CA; what is left of it goes to the
          backups.
    verify:
      command: |
        {use:control-plane-is-up}
        {use:cluster-data-is-served}
      says: every control plane container on this node runs, and its API server serves the cluster's data
      stable: 30
      within: 420

commands:
  absent-pairs:
    run: !file absent-pairs.sh

  control-plane-is-up:
    run: !file control-plane-is-up.sh
