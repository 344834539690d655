fixes:
  correct-cni-bin-dir:
    causes: [cni-bin-dir-mismatch]
    if: runtime.file-present is true and runtime.file-version in [2, 3]
    title: Point containerd to the CNI binaries in {cni.outside-directory}
    effect: containerd restarts; containers keep running. Pods waiting for the network start.
    risk: moderate
    interrupts: [runtime]
    paths: [/opt/cni/bin, /usr/lib/cni, /usr/libexec/cni]
    actions:
      - edit: '{path.runtime-settings}'
        format: toml
        check: '[ -x {cni.outside-directory}/loopback ]'
        if: runtime.file-version is 2
        changes:
          - {set: [plugins, io.containerd.grpc.v1.cri, cni, bin_dir], to: '{cni.outside-directory}'}
        text: Set bin_dir in the containerd configuration.
      - edit: '{path.runtime-settings}'
        format: toml
        check: '[ -x {cni.outside-directory}/loopback ]'
        if: runtime.file-version is 3 and runtime.version older than 2.1
        changes:
          - {set: [plugins, io.containerd.cri.v1.runtime, cni, bin_dir], to: '{cni.outside-directory}'}
        text: Set bin_dir in the containerd configuration.
      - edit: '{path.runtime-settings}'
        format: toml
        check: '[ -x {cni.outside-directory}/loopback ]'
        if: runtime.file-version is 3 and not runtime.version older than 2.1
        changes:
          - {set: [plugins, io.containerd.cri.v1.runtime, cni, bin_dirs], to: ['{cni.outside-directory}']}
        text: Set bin_dirs in the containerd configuration.
      - restart-containerd
    verify: network-serves
