state:
  manifests:
    kind: file
    probe: static-pods.manifests
    perRole: true
    perNode: ['--initial-cluster*']
    upgradeChanges: ['*.image', '*initial-corrupt-check', '*watch-progress-notify-interval']
    readBy:
      etcd: ['*/etcd.yaml', '*/etcd.yaml *']
      apiserver: ['*/kube-apiserver.yaml', '*/kube-apiserver.yaml *']
      controller-manager: ['*/kube-controller-manager.yaml', '*/kube-controller-manager.yaml *']
      scheduler: ['*/kube-scheduler.yaml', '*/kube-scheduler.yaml *']
      static-pods: ['added *', 'removed *', '*=invalid', '*/kube-vip*', '*/nginx*', '*/haproxy*']
    minor: ['* --v', '* --vmodule', '* --log-*', '* --logging-format', '* --*profiling', '* --enable-pprof', '* --audit-log-max*', '* --event-ttl']
    # The cluster's data may already depend on the new value.
    keep:
      - 'changed *.image=*'
      - 'removed */etcd.yaml=*'
      - '*/etcd.yaml --name'
      - '*[etcd-data]*'
      - '* --data-dir'
      - '* --wal-dir'
      - '* --initial-*'
      - '* --force-new-cluster'
      - '* --etcd-prefix'
      - '* --etcd-servers*'
      - '* --encryption-*'
      - '* --service-account-*key*'
      - '* --service-account-issuer'
      - '* --service-cluster-ip-range'
      - '* --cluster-cidr'
