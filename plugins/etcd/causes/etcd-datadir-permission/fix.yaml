fixes:
  restore-etcd-data-owner:
    causes: [etcd-datadir-permission]
    if: etcd.data-owner exists and etcd.flag-data-dir is {path.etcd-data}
    title: Make root the data directory owner again (etcd runs as root)
    effect: etcd starts, followed by the API server.
    risk: moderate
    downtime: 30
    interrupts: [etcd]
    snapshotsEtcd: true
    actions:
      - run: !file restore-etcd-data-owner.sh
        targets: |
          find -H {path.etcd-data} -maxdepth 0 ! -perm 700
          find -H {path.etcd-data} ! -user 0 -o ! -group 0 -o ! -type l \( -perm /022 -o ! -perm -600 \) -o -type d ! -perm -700
        text: Record the owners and modes, then make root the owner and the only writer of these paths.
        check: '[ -d {path.etcd-data} ] && ! grep -q -E ''runAsUser|runAsGroup'' {path.manifests}/etcd.yaml'
        undo: cd {path.etcd-data} && tac "$KEEP/owners" | while read -r owner mode path; do [ ! -e "$path" ] && [ ! -h "$path" ] || { chown -h "$owner" "$path" && { [ -h "$path" ] || chmod "$mode" "$path"; }; } || exit; done
        seconds: 120
      - restart-etcd
    verify: etcd-serves-data
