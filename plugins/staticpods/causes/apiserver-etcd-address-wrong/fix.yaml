fixes:
  use-local-etcd:
    causes: [apiserver-etcd-address-wrong]
    if: etcd.host-listens-client contains https://127.0.0.1:2379
    title: Point the API server to the local etcd
    effect: >-
      The kubelet restarts the API server. With a single control plane node, the API is unavailable during the restart.
    risk: moderate
    downtime: 30
    interrupts: [apiserver]
    snapshotsEtcd: true
    affects: [--etcd-servers]
    actions:
      - edit: '{path.manifests}/kube-apiserver.yaml'
        format: yaml
        text: Set --etcd-servers to the listen address from the etcd manifest.
        changes:
          - {setFlag: --etcd-servers, to: https://127.0.0.1:2379, in: [spec, containers, 0, command]}
    verify: api-answers
