fixes:
  refresh-kubeconfig:
    causes: [stale-kubeconfig]
    if: certificates.operator-kubeconfig in [other-ca, other-certificate]
    title: Update the kubeconfig of {list.certificates.operator} from admin.conf
    effect: Running workloads and services are not interrupted.
    risk: low
    actions:
      - {use: write-kubeconfig-copies, with: {call: 'refresh_copies {list.certificates.operator}'}}
    verify:
      command: |
        for account in {list.certificates.operator}; do
          setpriv --reuid "$(id -u "$account")" --regid "$(id -g "$account")" --clear-groups \
            env HOME="$(getent passwd "$account" | cut -d : -f 6)" kubectl --cache-dir=/dev/null --request-timeout 5s get --raw /api >/dev/null || exit
        done
      says: kubectl works for {list.certificates.operator}
      stable: 5
      within: 20
