fixes:
  correct-cni-conf-dir:
    causes: [cni-conf-dir-mismatch]
    if:
      all: [runtime.file-present is true, 'runtime.file-version in [2, 3]', cni.elsewhere matches ^/etc/cni/net\.d/]
    title: Point containerd to the actual CNI configuration directory
    effect: containerd restarts; containers keep running. Pods waiting for the network start.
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
