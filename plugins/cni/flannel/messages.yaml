signatures:
  flannel-stale-address:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: 'interface (?P<object>flannel\S+): link has incompatible addresses'
    title: '{object} has an extra or stale IP address'
    object: {link: '{object}'}
    steps:
      - text: 'Delete the interface and restart Flannel. Exclude the interface from DHCP clients.'
    sources: ['https://github.com/flannel-io/flannel/blob/master/Documentation/troubleshooting.md']

  flannel-etcd-config-missing:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: 'fetch network config: (?:100: Key not found|client: response is invalid json)|flannel config not found in etcd'
    title: 'Flannel finds no network configuration in etcd'
    object: {flag: --etcd-prefix, in: flanneld}
    steps:
      - text: 'Use --kube-subnet-mgr, or write the configuration under --etcd-prefix with the etcd API version that Flannel uses.'
    sources: ['https://github.com/flannel-io/flannel/blob/master/Documentation/troubleshooting.md']

  flannel-pod-identity-missing:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: 'SubnetManager: env variables POD_NAME and POD_NAMESPACE must be set'
    title: 'Flannel has neither NODE_NAME nor POD_NAME and POD_NAMESPACE'
    object: {setting: 'POD_NAME, POD_NAMESPACE', in: DaemonSet kube-flannel-ds, actual: missing}
    steps:
      - text: 'Restore the variables in the DaemonSet. Outside a pod, set NODE_NAME.'
    sources: ['https://github.com/flannel-io/flannel/blob/master/Documentation/troubleshooting.md']

  flannel-tunnel-down:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: 'failed to add vxlanRoute .*: network is down'
    title: 'Flannel cannot add routes because its VXLAN interface is down'
    object: {link: flannel.1, actual: DOWN}
    steps:
      - text: 'Exclude flannel.1 from NetworkManager and systemd-networkd, then restart Flannel.'
    sources: ['https://github.com/flannel-io/flannel/blob/master/Documentation/troubleshooting.md']
