commands:
  cluster-data-is-served:
    run: !file cluster-data-is-served.sh

  flag-is-unset:
    run: |
      flag_is_unset() {
          name=$1; shift
          ! grep -Eqs -e "^[^#]*--$name([^A-Za-z0-9_-]|\$)" "$@" || { echo "--$name is already set: choose one of the two values manually"; return 1; }
      }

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
