facts:
  runtime.answer:
    type: text
    from: [runtime.answer]
    pattern: ^answer (?P<value>\S+)$
    title: What containerd's socket answers

probes:
  runtime.answer:
    component: runtime
    writer: root
    title: Whether containerd answers at its socket
    ask: ctr version; crictl version
    run: !file answer.sh
    anyOf: [ctr]
    rights: root
    seconds: 8
    kilobytes: 8
    syntax: text
