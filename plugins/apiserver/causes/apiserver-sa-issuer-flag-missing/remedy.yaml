remedies:
  service-account-flags:
    causes: [apiserver-sa-issuer-flag-missing]
    if:
      all: [kubelet.cluster-domain exists, controller-manager.flag-service-account-private-key-file exists]
    title: Add the flags for service account tokens as kubeadm writes them
    effect: The kubelet starts the API server anew; on a single control plane the API is away meanwhile.
    risk: moderate
    downtime: 30
    interrupts: [apiserver]
    snapshotsEtcd: true
    paths: ['{path.kubernetes}/**']
    affects: [--service-account-issuer, --service-account-signing-key-file]
    actions:
      - edit: '{path.manifests}/kube-apiserver.yaml'
        format: yaml
        text: Name the issuer, for the cluster's domain.
        changes:
          - setFlag: --service-account-issuer
            to: https://kubernetes.default.svc.{kubelet.cluster-domain}
            in: [spec, containers, 0, command]
        if: apiserver.flag-service-account-issuer does not exist
      - edit: '{path.manifests}/kube-apiserver.yaml'
        format: yaml
        text: Name the key that signs them.
        changes:
          - setFlag: --service-account-signing-key-file
            to: '{controller-manager.flag-service-account-private-key-file}'
            in: [spec, containers, 0, command]
        check: '[ -s {controller-manager.flag-service-account-private-key-file} ]'
        if: apiserver.flag-service-account-signing-key-file does not exist
    verify: api-answers
