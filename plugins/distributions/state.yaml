state:
  distribution-files:
    kind: file
    probe: distribution.settings
    perRole: true
    perNode: ['node-*', '*-address']
    readAtStart: true
    readBy: {kubelet: ['*']}
    keep: ['*token*', '*datastore*', '*data-dir', '*-cidr', '*cluster-init', '*cluster-reset*', '*encryption*']
