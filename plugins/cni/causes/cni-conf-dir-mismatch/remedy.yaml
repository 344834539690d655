remedies:
  cni-conf-dir-back:
    causes: [cni-conf-dir-mismatch]
    if:
      all: [runtime.file-present is true, 'runtime.file-version in [2, 3]', cni.elsewhere matches ^/etc/cni/net\.d/]
    title: Let containerd read CNI configurations where they lie
    effect: containerd restarts; containers go on running. Pods that waited for the network start.
    risk: moderate
    interrupts: [runtime]
    actions:
      - edit: '{path.runtime-settings}'
        format: toml
        if: runtime.file-version is 2
        changes:
          - {set: [plugins, io.containerd.grpc.v1.cri, cni, conf_dir], to: /etc/cni/net.d}
        text: Set conf_dir = "/etc/cni/net.d".
      - edit: '{path.runtime-settings}'
        format: toml
        if: runtime.file-version is 3
        changes:
          - {set: [plugins, io.containerd.cri.v1.runtime, cni, conf_dir], to: /etc/cni/net.d}
        text: Set conf_dir = "/etc/cni/net.d".
      - restart-containerd
    verify: network-serves
