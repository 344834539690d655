remedies:
  etcd-start:
    causes: [etcd-service-stopped]
    # Without its data it would begin a new, empty cluster.
    if: etcd.data is present
    title: Enable and start etcd
    effect: Nothing that runs is interrupted.
    risk: moderate
    snapshotsEtcd: true
    actions:
      - {unit: etcd, do: enable, text: Let it start at boot.}
      - {unit: etcd, do: start, text: Start it.}
    verify: etcd-serves-data
