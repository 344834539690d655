cause: etcd-nospace-alarm
component: etcd
title: etcd database quota exceeded (NOSPACE alarm)
sentence: 'etcd on {node} raised NOSPACE: its database reached the quota and all writes are rejected'
object: {file: '{path.etcd-data}/member/snap/db', actual: full}
messages:
  - 'etcdserver: mvcc: database space exceeded'
  - 'etcdserver: no space'
why: >-
  The quota limits etcd database growth. The etcd /health endpoint fails unless it is called with exclude=NOSPACE. Reads still work and nodes may show
  Ready, but nothing can be created or updated, including leases.
impact: API writes fail with "database space exceeded", including lease renewals. Nodes may still show Ready.
diagnosis: etcdctl alarm list shows NOSPACE.
proof: etcd.alarms contains NOSPACE or etcd.health-reason contains NOSPACE or etcd.errors matches NOSPACE
supports:
  - strong: seen etcd.log.no-space-alarm within 10 minutes
  - strong: etcd.quota-used-percent at least 95
contradicts:
  - strong: check etcd.alarms is healthy
prior: 0.3
decidedBy: [etcd.status]
steps:
  - text: For the next steps, define a shell function that runs etcdctl in the etcd container.
    command: etcdctl() { crictl exec $(crictl ps --name '^etcd$' -q | head -n 1) etcdctl --endpoints https://127.0.0.1:2379 --cacert {path.etcd-ca-cert} --cert {path.etcd-server-cert} --key {path.etcd-server-key} "$@"; }
  - text: Take a snapshot; the etcd container writes it to the data directory.
    command: etcdctl snapshot save {path.etcd-data}/before.db && mv {path.etcd-data}/before.db /root/etcd-before.db
  - text: Compact the etcd history up to the latest revision.
    command: 'etcdctl compact $(etcdctl endpoint status -w fields | sed -n ''s/^"Revision" : //p'')'
    risk: Revision history is lost; Kubernetes does not need it
  - text: Defragment etcd on each control plane node, one at a time, leader last.
    command: etcdctl --command-timeout 120s defrag
    risk: The member is unavailable during defragmentation
  - text: Disarm the NOSPACE alarm.
    command: etcdctl alarm disarm
  - text: Verify that all etcd members are healthy and there are no alarms.
    command: etcdctl endpoint health --cluster && etcdctl alarm list
  - text: Find what filled the database (events, a custom resource) and raise --quota-backend-bytes if it is too low.
    command: etcdctl get /registry --prefix --keys-only | awk -F/ 'NF {print $3}' | sort | uniq -c | sort -n | tail
sources: [https://etcd.io/docs/v3.5/op-guide/maintenance/, https://etcd.io/docs/v3.5/faq/]

checks:
  etcd.alarms:
    component: etcd
    title: etcd alarms
    showsHealth: true
    outcomes:
      - if: etcd.alarms contains NOSPACE or etcd.health-reason contains NOSPACE or etcd.errors matches NOSPACE
        failed: 'NOSPACE alarm: database quota reached, all writes are rejected'
      - if: etcd.alarms contains CORRUPT or etcd.health-reason contains CORRUPT or etcd.errors matches CORRUPT
        failed: 'CORRUPT alarm: member data is inconsistent'
      - {if: etcd.alarms exists, healthy: 'No etcd alarms detected'}
    otherwise: {healthy: 'No etcd alarms detected'}
