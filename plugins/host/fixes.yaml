fixes:
  restore-selinux-labels:
    causes: [selinux-denies-cni-install, selinux-denies-control-plane]
    if: host.selinux is enforcing
    title: Restore the default SELinux labels of the denied paths
    effect: Only the SELinux types of the listed paths change, and nothing is restarted. Labels that were set for containers are kept.
    risk: moderate
    actions:
      - text: Back up the current labels, and run restorecon on these paths.
        targets: |
          command -v restorecon >/dev/null || { echo 'restorecon is not installed'; exit 1; }
          {use:denied-paths}
          denied_paths | grep . || { echo 'restorecon would change none of the denied paths: follow the manual steps'; exit 1; }
        run: stat -c '%C %n' $TARGETS >"$KEEP/labels" && restorecon $TARGETS
        undo: while read -r label path; do [ ! -e "$path" ] || chcon -h "$label" "$path" || exit; done <"$KEEP/labels"
    verify:
      command: |
        {use:denied-paths}
        [ -z "$(denied_paths)" ] || exit 1
        {use:kubelet-is-up}
        {use:control-plane-runs}
        {use:cluster-data-is-served}
      says: the labels match the SELinux policy, the kubelet responds, and etcd and the API server work if this node has them
      stable: 30
      within: 420

commands:
  denied-paths:
    run: !file denied-paths.sh
