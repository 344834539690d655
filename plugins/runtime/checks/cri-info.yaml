facts:
  runtime.last-cni-load: {type: text, from: [runtime.cri-info]}
  runtime.network-ready: {type: bool, from: [runtime.cri-info]}
  runtime.ready: {type: bool, from: [runtime.cri-info]}

probes:
  runtime.cri-info:
    component: runtime
    writer: root
    title: Runtime status (crictl info)
    ask: crictl info
    run: cri info
    anyOf: [crictl]
    syntax: json
    privilege: root
    seconds: 6
    recognize: ^\s*"lastCNILoadStatus
