checks:
  cni.ready:
    component: cni
    title: Pod network readiness
    state: true
    outcomes:
      - {if: runtime.network-ready is true, healthy: 'The runtime reports that the network is ready'}
      - if: runtime.network-ready is false and runtime.last-cni-load exists
        failed: 'The network is not ready: {runtime.last-cni-load}'
      - {if: runtime.network-ready is false, failed: 'The runtime reports that the network is not ready'}
      - if: cni.not-ready-now is 0 and cni.valid is true and kubelet.healthz is ok
        healthy: A CNI config exists, and the kubelet currently reports no network errors
      - if: seen kubelet.log.network-not-ready 2 times within 2 minutes
        failed: The kubelet reports that the network is not ready
      - if: seen cni.log.k0s-first-start within 2 minutes
        unknown: containerd started before the CNI config was written, which is expected
      - if: seen kubelet.log.network-not-ready within 2 minutes
        failed: The kubelet reports that the network is not ready
      - if: kubelet.excerpt is true and seen kubelet.log.network-not-ready
        failed: The kubelet reports that the network is not ready
      - if: {all: [cni.valid is true, kubelet.healthz is ok, not seen kubelet.log.network-not-ready within 2 minutes]}
        healthy: A CNI config exists, and the kubelet reports no network errors
    otherwise: {unknown: 'No data on network readiness'}

facts:
  cni.not-ready-now:
    type: int
    from: [cni.errors]
    pattern: ^not-ready (?P<value>\d+)$
    title: 'Number of "network not ready" errors in the last 20 seconds'
  cni.program-missing-now:
    type: int
    from: [cni.errors]
    pattern: ^program-missing (?P<value>\d+)$
    title: Errors about a missing CNI plugin in the last 40 seconds

probes:
  cni.errors:
    component: cni
    writer: root
    title: Recent network errors in the kubelet log
    ask: journalctl -u {unit.kubelet} -n 50 --no-pager | grep -i cni
    run: !file errors.sh
    anyOf: [journalctl]
    privilege: root
    kilobytes: 16
    syntax: text
