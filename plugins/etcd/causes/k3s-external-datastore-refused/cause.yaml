cause: k3s-external-datastore-refused
component: apiserver
title: k3s cannot connect to the external datastore
sentence: k3s on {node} cannot connect to its external database at {subject}
object:
  - {if: 'distribution.datastore-endpoint in [closed, silent, unresolved]', resource: '{subject}', actual: unreachable}
  - {setting: datastore-endpoint, in: '{path.config}'}
messages:
  - 'preparing server: creating storage endpoint: building kine'
  - 'Failed to ping database connection'
why: >-
  k3s stores cluster state in MySQL, PostgreSQL, or a separate etcd. If the database is unreachable, rejects the
  credentials, or cannot create the table, k3s keeps restarting and Kubernetes never starts.
impact: k3s keeps restarting and the API does not come up.
diagnosis: >-
  k3s logged a datastore (kine) error in the last 30 minutes. Alternatively, the datastore endpoint refuses connections,
  times out, or does not resolve.
proof:
  any:
    - seen etcd.log.kine and seen etcd.log.kine within 30 minutes
    - distribution.datastore-endpoint in [closed, silent, unresolved]
excludedBy:
  any:
    - distribution.service exists and not distribution.datastore in [MySQL, PostgreSQL, etcd, other]
    - seen etcd.log.kine-of-a-file within 10 minutes
    - seen etcd.log.k3s-sqlite-damaged within 10 minutes
    - seen etcd.log.k3s-sqlite-busy within 10 minutes
    - seen kubelet.log.k3s-reset-again within 10 minutes
supports:
  - strong: seen etcd.log.kine
prior: 0.35
decidedBy: [network.connect, kubelet.installed]
steps:
  - text: Find the database error in the k3s log.
    command: journalctl -u k3s --no-pager | grep -E 'level=(fatal|error)' | tail -n 5
  - text: Log in to the database from this node with the credentials that k3s uses.
    command: mysql -h {your.host} -u {your.user} -p k3s || psql -h {your.host} -U {your.user} k3s
  - text: >-
      Start the database, open its port, or fix the address and password in the "datastore-endpoint" setting (in the
      config or the unit's environment).
    command: grep -rsil 'datastore.endpoint' {path.kubernetes} /etc/systemd/system/k3s*; systemctl restart {unit.kubelet}
    risk: The service restarts; running pods are not affected.
  - text: 'If the error is "Specified key was too long", configure MySQL to allow index keys over 767 bytes.'
    command: mysql -e "SET GLOBAL innodb_large_prefix=ON; SET GLOBAL innodb_file_format=Barracuda"
    risk: The setting applies to all databases on that MySQL server.
sources:
  - https://docs.k3s.io/datastore
  - https://github.com/k3s-io/k3s/issues/1805
  - https://github.com/k3s-io/kine

signatures:
  etcd.log.kine:
    component: etcd
    title: k3s reports a datastore error
    in: ['*']
    pattern:
      - '(?:building kine|creating storage endpoint|starting kine backend|[Ff]ailed to create driver for \w+|[Ff]ailed to ping (?:database )?connection|Migration failed).*(?:dial |pq: |Error \d{4}|SQLSTATE|x509|tls|TLS|SSL|DSN|parse |connect|mysql|postgres|network|EOF)'
      - 'invalid datastore endpoint'
      - 'level=(?:fatal|error)[^\n]*(?:pq: |Error 1\d{3}\b|password authentication failed|dial tcp \S+:(?:3306|5432): )'

  etcd.log.kine-of-a-file:
    component: etcd
    health: degraded
    title: k3s cannot open its local database file
    in: ['*']
    pattern: 'building kine: [^\n]*(?:mkdir |unable to open database file|disk I/O error|readonly database)'
