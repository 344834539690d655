# The programs that read these files, and what follows a change to one.
readers:
  etcd-service-files:
    reads: [/etc/etcd.env, /etc/etcd/*, /etc/default/etcd, /etc/systemd/system/etcd.service, /etc/systemd/system/etcd.service.d/*.conf]
    effect: etcd restarts. With a single member, the API is unavailable meanwhile.
    risk: high
    downtime: 30
    interrupts: [etcd]
    snapshotsEtcd: true
    actions: [{text: Restart etcd., unit: etcd, do: restart}]
    verify:
      says: etcd has quorum and serves data
      command: |
        {use:etcdctl}
        keys=$(etcdctl get / --prefix --keys-only --limit 1) || exit 1
        [ -n "$keys" ] || ! grep -qs /registry/ {path.etcd-data}/member/snap/db || { echo 'etcd is running without its data'; exit 9; }
      stable: 30
      within: 300
