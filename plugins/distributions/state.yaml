state:
  distribution-files:
    kind: file
    probe: distribution.settings
    perRole: true
    perNode: ['node-*', '*-address']
    readAtStart: true
    readBy: {kubelet: ['*']}
    keep: ['*token*', '*datastore*', '*data-dir', '*-cidr', '*cluster-init', '*cluster-reset*', '*encryption*']
    usual:
      '*': ['*token=*', 'node-name=*', 'node-*ip=*', 'tls-san=*', 'node-label=*', 'disable=*', 'cluster-init=*', 'write-kubeconfig-mode=*', 'debug=*', 'etcd-snapshot-*=*', 'etcd-expose-metrics=*', 'etcd-s3*=*', 'server=https://*:6443', 'server=https://*:9345', 'pause-image=*pause:3.*', 'cni=*']
