fixes:
  mount-encryption-config:
    causes: [apiserver-encryption-config-not-mounted]
    if: apiserver.flag-encryption-provider-config exists
    title: Mount {apiserver.flag-encryption-provider-config} in the API server pod
    effect: >-
      The kubelet restarts the API server. With a single control plane node, the API is unavailable during the restart.
    risk: moderate
    downtime: 30
    interrupts: [apiserver]
    snapshotsEtcd: true
    paths: ['{path.kubernetes}/**']
    affects: ['*.encryption-configuration.*']
    actions:
      - edit: '{path.manifests}/kube-apiserver.yaml'
        format: yaml
        text: Add a volume for the encryption configuration file and mount it read-only at the same path.
        changes:
          - addItem:
              mountPath: '{apiserver.flag-encryption-provider-config}'
              name: encryption-configuration
              readOnly: true
            in: [spec, containers, 0, volumeMounts]
          - addItem:
              hostPath:
                path: '{apiserver.flag-encryption-provider-config}'
                type: File
              name: encryption-configuration
            in: [spec, volumes]
        check: '[ -s {apiserver.flag-encryption-provider-config} ] && ! grep -q ''name: encryption-configuration$'' {path.manifests}/kube-apiserver.yaml'
    verify: api-answers
