facts:
  container.attempt: {type: int, from: [runtime.containers, runtime.ctr, runtime.exited]}
  container.exit-code: {type: int, from: [runtime.containers, runtime.ctr, runtime.exited]}
  container.finished: {type: moment, from: [runtime.containers, runtime.ctr, runtime.exited]}
  container.reason: {type: text, from: [runtime.containers, runtime.ctr, runtime.exited]}
  container.started: {type: moment, from: [runtime.containers, runtime.ctr, runtime.exited]}
  container.state: {type: text, from: [runtime.containers, runtime.ctr, runtime.exited]}

probes:
  runtime.containers:
    component: runtime
    writer: tenant
    title: Containers
    ask: crictl ps -a
    run: cri ps -a -o json
    anyOf: [crictl]
    syntax: json
    privilege: root
    seconds: 8
    kilobytes: 1024
    recognize: ^CONTAINER( ID)?\s+IMAGE\s+|^[0-9a-f]{13}\s.*\s(Running|Exited|Created|Unknown)\s+\S+\s+\d+\s+[0-9a-f]{13}
