probes:
  cni.flannel-leases:
    component: cni
    suggest: false
    writer: control-plane
    wave: 2
    title: 'Flannel annotations of the nodes'
    ask: kubectl describe nodes | grep -E '^Name:|flannel'
    run: !file leases.sh
    anyOf: [kubectl]
    privilege: root
    seconds: 8
    when: cni.flannel-address exists and not apiserver.livez is 0

facts:
  cni.flannel-backends: {type: text, from: [cni.flannel-leases], pattern: '^mixed (?P<value>.+)'}
  cni.flannel-public-ip: {type: text, from: [cni.flannel-leases], pattern: '^overwrite (?P<subject>\S+) (?P<value>\S+) foreign$'}
  cni.flannel-backend: {type: text, from: [cni.flannel-leases], pattern: '\Abackend \S+ (?P<value>\S+)'}
