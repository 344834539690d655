checks:
  runtime.sandbox-image:
    component: runtime
    title: Sandbox image
    outcomes:
      - if: runtime.pause-image-count at least 1 and not seen kubelet.log.sandbox-image within 1 minutes
        healthy: The sandbox image is on the node, with no recent errors
      # A control plane reports pod events for all nodes.
      - if: runtime.pause-image-count at least 1 and not seen kubelet.log.sandbox-image within 1 minutes in [kubelet.journal, kubelet.journal-errors, runtime.journal]
        healthy: The sandbox image is on the node
      - if: seen kubelet.log.sandbox-image within 30 minutes
        failed: The sandbox image {seen.image} cannot be pulled
      - {if: runtime.pause-image-count at least 1, healthy: The sandbox image is on the node}
    otherwise: {unknown: 'No sandbox image found on the node, and no related errors'}

facts:
  runtime.pause-image-count: {type: int, from: [runtime.images]}

probes:
  runtime.images:
    component: runtime
    suggest: false
    writer: tenant
    wave: 2
    title: Images on the node
    ask: crictl images
    run: if have crictl; then section crictl; cri images; else section ctr; ctr --connect-timeout 2s -n k8s.io images ls -q; fi
    anyOf: [crictl, ctr]
    syntax: crictl
    privilege: root
    seconds: 8
    kilobytes: 128
