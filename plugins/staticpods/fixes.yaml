commands:
  cluster-data-is-served:
    run: !file cluster-data-is-served.sh

  control-plane-is-up:
    run: !file control-plane-is-up.sh

  kube:
    run: !file kube.sh

verifications:
  control-plane-runs:
    says: all control plane containers on this node are running, and its API server serves cluster data
    command: |
      {use:control-plane-is-up}
      {use:cluster-data-is-served}
    stable: 30
    within: 240
