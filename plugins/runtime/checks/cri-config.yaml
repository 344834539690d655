facts:
  runtime.answers-runtime-config: {type: bool, from: [runtime.cri-config]}

probes:
  runtime.cri-config:
    component: runtime
    writer: root
    title: cgroup driver reported by the runtime (CRI)
    ask: crictl runtime-config
    suggest: false
    run: cri runtime-config
    anyOf: [crictl]
    privilege: root
    seconds: 6
    kilobytes: 16
    recognize: '^cgroup driver: +(SYSTEMD|CGROUPFS)\b'
