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
        use: set-kubeconfig-ca
        with: {file: '{path.scheduler-kubeconfig}'}
      - if: {fact: certificate.signer, subject: '{path.scheduler-kubeconfig} (client)', is: foreign}
        use: renew-kubeconfig
        with: {file: '{path.scheduler-kubeconfig}', name: scheduler.conf}
      - if: certificates.kubeconfig-ca[{path.scheduler-kubeconfig}] is differs
        use: restart-kube-scheduler
      - if: certificates.kubeconfig-ca[{path.controller-manager-kubeconfig}] is differs
        use: set-kubeconfig-ca
        with: {file: '{path.controller-manager-kubeconfig}'}
      - if: {fact: certificate.signer, subject: '{path.controller-manager-kubeconfig} (client)', is: foreign}
        use: renew-kubeconfig
        with: {file: '{path.controller-manager-kubeconfig}', name: controller-manager.conf}
      - if: certificates.kubeconfig-ca[{path.controller-manager-kubeconfig}] is differs
        use: restart-kube-controller-manager
    verify:
      command: !file update-component-kubeconfig-ca.sh
      says: the components are running, and API requests with their kubeconfigs succeed
      stable: 30
      within: 240
