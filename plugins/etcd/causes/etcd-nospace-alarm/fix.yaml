fixes:
  etcd-nospace:
    causes: [etcd-nospace-alarm]
    title: Reclaim etcd space and disarm the alarm
    effect: etcd members are defragmented one at a time; each is unavailable for a few seconds to a few minutes.
    risk: high
    downtime: 30
    interrupts: [etcd]
    snapshotsEtcd: true
    actions:
      - run: |
          {use:etcdctl}
          revision=$(etcdctl endpoint status -w json | sed 's/.*"revision":\([0-9]*\).*/\1/')
          output=$(etcdctl --command-timeout 100s compact --physical "$revision" 2>&1) ||
              case $output in *'has been compacted'*) ;; *) echo "$output"; exit 1 ;; esac
        check: |
          {use:etcdctl}
          {use:etcd-voters}
          find_voters
          # Disarming clears every alarm.
          ! etcdctl alarm list | grep -q CORRUPT || { echo 'etcd also has a CORRUPT alarm: resolve that first'; exit 1; }
        irreversible: true
        seconds: 120
        text: Compact etcd, keeping only the latest revision.
        risk: Old revisions can be restored only from the snapshot; Kubernetes does not need them.
      - targets: |
          {use:etcdctl}
          {use:etcd-voters}
          find_voters
          echo "$voters"
        run: |
          {use:etcdctl}
          {use:etcd-voters}
          find_voters
          for endpoint in $voters; do
              case " $TARGETS " in *" $endpoint "*) ;; *) echo "$endpoint joined after the preview"; exit 1 ;; esac
              etcdctl --command-timeout 300s defrag || exit 1
              # All members must be up before taking the next down.
              find_voters
          done
        irreversible: true
        seconds: 1800
        text: Defragment all voting members one at a time, leader last.
      - run: |
          {use:etcdctl}
          etcdctl alarm disarm
        irreversible: true
        seconds: 60
        text: Disarm the NOSPACE alarm.
    verify:
      command: |
        {use:etcdctl}
        {use:etcd-voters}
        find_voters
        # A member checks its size against its quota only on a write. A short lease is a write that leaves no data.
        for endpoint in $voters; do
            etcdctl lease grant 5 >/dev/null || { echo "$endpoint refuses writes: delete data or raise --quota-backend-bytes"; exit 1; }
        done
        alarms=$(etcdctl alarm list) && [ -z "$alarms" ]
      says: every voting member is below its quota and accepts writes
      stable: 30
      within: 180
