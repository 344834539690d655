remedies:
  etcd-address-of-this-node:
    causes: [apiserver-etcd-address-wrong]
    if: etcd.host-listens-client contains https://127.0.0.1:2379
    title: Let the API server ask the etcd of this node
    effect: The kubelet starts the API server anew; on a single control plane the API is away meanwhile.
    risk: moderate
    downtime: 30
    interrupts: [apiserver]
    snapshotsEtcd: true
    affects: [--etcd-servers]
    actions:
      - edit: '{path.manifests}/kube-apiserver.yaml'
        format: yaml
        text: Set --etcd-servers to the address at which etcd's manifest has it listen.
        changes:
          - {setFlag: --etcd-servers, to: https://127.0.0.1:2379, in: [spec, containers, 0, command]}
    verify: api-answers
