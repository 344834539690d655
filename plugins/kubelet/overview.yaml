overview:
  kubelet: {shows: component, component: kubelet, order: 30}
  node-version: {shows: version, fact: kubelet.version}
  node-ip: {shows: address, fact: kubelet.node-ip}
  kubelet-version: {shows: setting, name: kubelet, fact: kubelet.version, upgradeChanges: [kubelet]}
  cluster-dns: {shows: setting, name: clusterDNS, fact: kubelet.cluster-dns}
  kubelet-settings: {shows: settings, name: kubelet, fact: kubelet.tunable, perRole: true, complete: true}

facts:
  # Numbers, quantities and keywords only: addresses and paths belong to one node. "0s" selects the default.
  kubelet.tunable:
    type: text
    from: [kubelet.config]
    pattern: '^(?P<subject>[a-z]\w{4,}|port): +["\x27]?(?P<value>0|-?(?:[1-9]\d*|\d+\.\d+)[\dhmsKMGi]{0,8}|[A-Za-z-]{1,20})["\x27]? *(?:#.*)?$'
