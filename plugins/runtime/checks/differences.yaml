probes:
  runtime.differences:
    component: runtime
    suggest: false
    writer: root
    wave: 2
    title: Non-default containerd settings
    ask: containerd config default | diff - {path.runtime-settings}
    run: !file differences.sh
    anyOf: [containerd]
    privilege: root
    seconds: 8
    kilobytes: 32
    when: runtime.name is containerd
