state:
  etcd-version: {kind: program, name: etcd, fact: etcd.version, upgradeChanges: ['*']}
