commands:
  etcdctl:
    run: !file etcdctl.sh

  etcd-metrics:
    run: !file etcd-metrics.sh

  etcd-records:
    run: !file etcd-records.sh

  etcd-voters:
    run: !file etcd-voters.sh

verifications:
  etcd-serves-data:
    says: etcd has quorum and serves data
    command: |
      {use:etcdctl}
      keys=$(etcdctl get / --prefix --keys-only --limit 1) || exit 1
      [ -n "$keys" ] || ! grep -qs /registry/ {path.etcd-data}/member/snap/db || { echo 'etcd is running without its data'; exit 1; }
    stable: 30
    within: 300
