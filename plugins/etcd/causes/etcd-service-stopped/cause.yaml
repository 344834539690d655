cause: etcd-service-stopped
component: etcd
title: etcd service is stopped
sentence: 'etcd.service on {node} was stopped: {etcd.unit-active}, {etcd.unit-enabled}'
object: {unit: etcd, actual: not running, expected: running}
messages:
  - 'dial tcp ...:2379: connect: connection refused'
why: >-
  On this node, etcd is a systemd service, not a static pod, so the kubelet does not start it. The service was stopped; after a crash, systemd would
  have restarted it. Without etcd, the API server cannot read or write.
impact: This etcd member is down. If it is the only member or quorum is lost, the API server cannot read or write.
diagnosis: >-
  etcd.service is loaded and configured but inactive. There is no etcd static pod manifest, and the health endpoint does
  not respond.
proof:
  all:
    - etcd.unit-active is inactive
    - etcd.unit-load is loaded
    - etcd.setting[DATA_DIR] exists
    - etcd.manifest-file is absent
    - not etcd.health-value exists
prior: 0.2
decidedBy: [etcd.manifest]
# Without its data it would start a new, empty cluster.
repair: {if: etcd.data is present, unit: etcd, to: running}
steps:
  - text: 'Find out when and why etcd was stopped: a restore may be in progress.'
    command: journalctl -u etcd -n 30 --no-pager
  - text: Start etcd and enable it at boot.
    command: systemctl enable --now etcd
    risk: A member that was intentionally removed from the cluster must stay stopped.
sources:
  - https://github.com/kubernetes-sigs/kubespray/blob/master/roles/etcd/templates/etcd-host.service.j2

checks:
  etcd.service:
    component: etcd
    title: etcd service
    state: true
    outcomes:
      - if: etcd.setting[DATA_DIR] exists and etcd.unit-active is active
        healthy: etcd.service is active
      - if: etcd.setting[DATA_DIR] exists and etcd.manifest-file is absent and etcd.unit-load is loaded
        failed: 'etcd.service is {etcd.unit-active} ({etcd.unit-sub})'
    otherwise: {unknown: 'etcd is not a standalone service on this node'}
