# The programs that read these files, and what follows a change to one.
readers:
  static-pod-files:
    reads: ['{path.manifests}/*']
    effect: The kubelet recreates the static pod. If the kubeadm-config ConfigMap has the earlier value, change it there too before the next upgrade.
    risk: high
    downtime: 60
    snapshotsEtcd: true
    verify:
      says: all control plane containers on this node are running, and its API server serves cluster data
      command: |
        {use:control-plane-is-up}
        ( {use:cluster-data-is-served}
        ) || exit 9
      stable: 30
      within: 240
