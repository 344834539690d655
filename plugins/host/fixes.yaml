fixes:
  restore-selinux-labels:
    causes: [selinux-denies-cni-install, selinux-denies-control-plane]
    if: host.selinux is enforcing
    title: Restore the default SELinux labels on Kubernetes directories
    effect: Only SELinux labels change; running processes are not interrupted.
    risk: moderate
    actions:
      - run: |
          directories=$(ls -d {path.kubernetes} /etc/cni /opt/cni /var/lib/cni {path.etcd-data} {path.kubelet-pki} 2>/dev/null)
          find $directories -exec stat -c '%C %n' {} + >"$KEEP/labels" && restorecon -RF $directories
        text: Back up the current labels and run restorecon.
        check: |
          command -v restorecon >/dev/null || exit 1
          directories=$(ls -d {path.kubernetes} /etc/cni /opt/cni /var/lib/cni {path.etcd-data} {path.kubelet-pki} 2>/dev/null)
          restorecon -RFnv $directories | grep -q .
        undo: while read -r label path; do [ ! -e "$path" ] || chcon -h "$label" "$path" || exit; done <"$KEEP/labels"
        seconds: 300
    verify:
      command: |
        directories=$(ls -d {path.kubernetes} /etc/cni /opt/cni /var/lib/cni {path.etcd-data} {path.kubelet-pki} 2>/dev/null)
        [ -z "$(restorecon -RFnv $directories)" ] || exit 1
        {use:kubelet-is-up}
      says: the labels match the SELinux policy, and the kubelet responds
      stable: 20
      within: 120
