fixes:
  copy-kubeconfig:
    causes: [kubectl-without-kubeconfig]
    if:
      all:
        - certificates.operator-kubeconfig[login] in [absent, removed, unreadable]
        - any: ['certificates.operator-kubeconfig[sudo] is removed', true] # adds root to the list
    title: Copy admin.conf to ~/.kube/config for {list.certificates.operator}
    effect: Running workloads and services are not interrupted.
    risk: low
    actions:
      - {use: write-kubeconfig-copies, with: {call: 'create_copies {list.certificates.operator}'}}
    verify:
      command: |
        for account in {list.certificates.operator}; do
          setpriv --reuid "$(id -u "$account")" --regid "$(id -g "$account")" --clear-groups \
            env HOME="$(getent passwd "$account" | cut -d : -f 6)" kubectl --cache-dir=/dev/null --request-timeout 5s get --raw /api >/dev/null || exit
        done
      says: kubectl works for {list.certificates.operator}
      stable: 2
      within: 20
