fixes:
  update-kubelet-kubeconfig-ca:
    causes: [kubelet-stale-ca-after-rotation]
    title: Set the current CA in kubelet.conf
    effect: The kubelet restarts; containers keep running.
    risk: moderate
    interrupts: [kubelet]
    actions:
      - run: kubectl --cache-dir=/dev/null --kubeconfig {path.kubelet-kubeconfig} config set-cluster "$(kubectl --cache-dir=/dev/null --kubeconfig {path.kubelet-kubeconfig} config view --minify -o 'jsonpath={.clusters[0].name}')" --certificate-authority {path.ca-cert} --embed-certs=true
        text: Verify that {path.ca-cert} signed the API server certificate, then set that CA in kubelet.conf.
        check: 'command -v curl >/dev/null && s=$(sed -n ''s/^ *server: *"\{0,1\}\(https:[^" ]*\).*/\1/p'' {path.kubelet-kubeconfig} | head -n 1) && curl -s -o /dev/null --max-time 5 --noproxy ''*'' --cacert {path.ca-cert} "$s/version"'
        touches: ['{path.kubelet-kubeconfig}']
      - restart-kubelet
    verify:
      command: |
        {use:kubelet-is-up}
        kubectl --cache-dir=/dev/null --kubeconfig {path.kubelet-kubeconfig} --request-timeout 5s get --raw /livez >/dev/null || exit 1
      says: the kubelet is running, and API requests with its kubeconfig succeed
      stable: 20
      within: 120
