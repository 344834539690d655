probes:
  runtime.ctr:
    component: runtime
    suggest: false
    writer: tenant
    title: containerd container list
    ask: ctr -n k8s.io containers ls
    run: !file ctr.sh
    anyOf: [ctr]
    syntax: crictl
    privilege: root
    seconds: 15
    recognize: ^TASK\s+PID\s+STATUS|^[0-9a-f]{64}\s+\d+\s+(RUNNING|STOPPED|PAUSED|UNKNOWN)
