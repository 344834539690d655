checks:
  cni.ready:
    component: cni
    title: The runtime has a pod network
    state: true
    outcomes:
      - {if: runtime.network-ready is true, healthy: The runtime says that its network is ready}
      - if: runtime.network-ready is false and runtime.last-cni-load exists
        failed: 'The network is not ready: {runtime.last-cni-load}'
      - {if: runtime.network-ready is false, failed: The runtime says that its network is not ready}
      - if: cni.not-ready-now is 0 and cni.valid is true and kubelet.healthz is ok
        healthy: There is a configuration, and the kubelet has no complaint of the network now
      - if: seen kubelet.log.network-not-ready 2 times within 2 minutes
        failed: The kubelet says that the network is not ready
      - if: seen cni.log.k0s-first-start within 2 minutes
        unknown: containerd has started before the network's configuration was written, as it always does
      - if: seen kubelet.log.network-not-ready within 2 minutes
        failed: The kubelet says that the network is not ready
      - if: kubelet.excerpt is true and seen kubelet.log.network-not-ready
        failed: The kubelet says that the network is not ready
      - if: {all: [cni.valid is true, kubelet.healthz is ok, not seen kubelet.log.network-not-ready within 2 minutes]}
        healthy: There is a configuration, and the kubelet has no complaint of the network
    otherwise: {unknown: Nobody says whether the network is ready}

facts:
  cni.not-ready-now:
    type: int
    from: [cni.complaints]
    pattern: ^not-ready (?P<value>\d+)$
    title: Complaints of the last 20 seconds that the network is not ready
  cni.program-missing-now:
    type: int
    from: [cni.complaints]
    pattern: ^program-missing (?P<value>\d+)$
    title: Complaints of the last 40 seconds of a missing CNI program

probes:
  cni.complaints:
    component: cni
    writer: root
    title: What the kubelet says of the network at this moment
    ask: journalctl -u {unit.kubelet} -n 50 --no-pager | grep -i cni
    run: !file complaints.sh
    anyOf: [journalctl]
    rights: root
    kilobytes: 16
    syntax: text
