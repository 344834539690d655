fixes:
  update-component-kubeconfig-ca:
    causes: [component-kubeconfig-stale]
    if: certificate.validity[{path.ca-cert}] is valid
    title: Set the cluster CA in the component's kubeconfig
    effect: The component restarts; the API stays available.
    risk: moderate
    interrupts: [scheduler, controller-manager]
    snapshotsEtcd: true
    actions:
      - if: certificates.kubeconfig-ca[{path.scheduler-kubeconfig}] is differs
        run: kubectl --cache-dir=/dev/null --kubeconfig {path.scheduler-kubeconfig} config set-cluster "$(kubectl --cache-dir=/dev/null --kubeconfig {path.scheduler-kubeconfig} config view --minify -o 'jsonpath={.clusters[0].name}')" --certificate-authority {path.ca-cert} --embed-certs=true
        text: Verify that the cluster CA signed the API server certificate, then set that CA in scheduler.conf.
        check: 'command -v curl >/dev/null && s=$(sed -n ''s/^ *server: *"\{0,1\}\(https:[^" ]*\).*/\1/p'' {path.scheduler-kubeconfig} | head -n 1) && curl -s -o /dev/null --max-time 5 --noproxy ''*'' --cacert {path.ca-cert} "$s/version"'
        touches: ['{path.scheduler-kubeconfig}']
      - if:
          fact: certificate.signer
          subject: '{path.scheduler-kubeconfig} (client)'
          is: foreign
        run: |
          {use:kubeadm-renew}
          renew scheduler.conf
        text: Renew the client certificate in scheduler.conf, which is signed by a different CA.
        check: '[ -s {path.ca-key} ]'
        touches: ['{path.scheduler-kubeconfig}']
        seconds: 120
      - if: certificates.kubeconfig-ca[{path.scheduler-kubeconfig}] is differs
        unit: static-pod:kube-scheduler
        do: restart
        text: Restart kube-scheduler.
      - if: certificates.kubeconfig-ca[{path.controller-manager-kubeconfig}] is differs
        run: kubectl --cache-dir=/dev/null --kubeconfig {path.controller-manager-kubeconfig} config set-cluster "$(kubectl --cache-dir=/dev/null --kubeconfig {path.controller-manager-kubeconfig} config view --minify -o 'jsonpath={.clusters[0].name}')" --certificate-authority {path.ca-cert} --embed-certs=true
        text: Verify that the cluster CA signed the API server certificate, then set that CA in controller-manager.conf.
        check: 'command -v curl >/dev/null && s=$(sed -n ''s/^ *server: *"\{0,1\}\(https:[^" ]*\).*/\1/p'' {path.controller-manager-kubeconfig} | head -n 1) && curl -s -o /dev/null --max-time 5 --noproxy ''*'' --cacert {path.ca-cert} "$s/version"'
        touches: ['{path.controller-manager-kubeconfig}']
      - if:
          fact: certificate.signer
          subject: '{path.controller-manager-kubeconfig} (client)'
          is: foreign
        run: |
          {use:kubeadm-renew}
          renew controller-manager.conf
        text: Renew the client certificate in controller-manager.conf, which is signed by a different CA.
        check: '[ -s {path.ca-key} ]'
        touches: ['{path.controller-manager-kubeconfig}']
        seconds: 120
      - if: certificates.kubeconfig-ca[{path.controller-manager-kubeconfig}] is differs
        unit: static-pod:kube-controller-manager
        do: restart
        text: Restart kube-controller-manager.
    verify:
      command: !file update-component-kubeconfig-ca.sh
      says: the components are running, and API requests with their kubeconfigs succeed
      stable: 30
      within: 240
