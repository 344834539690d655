fixes:
  update-kubelet-kubeconfig-ca:
    causes: [kubelet-stale-ca-after-rotation]
    title: Set the current CA in kubelet.conf
    effect: The kubelet restarts; containers keep running.
    risk: moderate
    interrupts: [kubelet]
    actions:
      - {use: set-kubeconfig-ca, with: {file: '{path.kubelet-kubeconfig}'}}
      - restart-kubelet
    verify:
      command: |
        {use:kubelet-is-up}
        kubectl --cache-dir=/dev/null --kubeconfig {path.kubelet-kubeconfig} --request-timeout 5s get --raw /livez >/dev/null || exit 1
      says: the kubelet is running, and API requests with its kubeconfig succeed
      stable: 20
      within: 120
