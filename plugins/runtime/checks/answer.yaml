facts:
  runtime.answer:
    type: text
    from: [runtime.answer]
    pattern: ^answer (?P<value>\S+)
    title: containerd socket response

probes:
  runtime.answer:
    component: runtime
    writer: root
    title: containerd socket connectivity
    ask: ctr version; crictl version
    run: !file answer.sh
    anyOf: [ctr]
    privilege: root
    seconds: 8
    kilobytes: 8
    syntax: text
