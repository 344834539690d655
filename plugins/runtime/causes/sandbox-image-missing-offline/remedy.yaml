remedies:
  sandbox-image-here:
    causes: [sandbox-image-missing-offline]
    if:
      all:
        - runtime.name is containerd
        - runtime.file-present is true
        - runtime.file-version in [2, 3]
        - runtime.pause-image-count is 1
    title: 'Use the sandbox image that is on the node: {runtime.pause-images}'
    effect: >-
      containerd and the kubelet restart; containers go on running meanwhile, and the kubelet makes new sandboxes
      where the settings changed.
    risk: moderate
    downtime: 30
    interrupts: [runtime, kubelet]
    actions:
      - edit: '{path.runtime-settings}'
        format: toml
        check: ctr -n k8s.io images ls -q | grep -qxF {runtime.pause-images}
        if: runtime.file-version is 2
        changes:
          - {set: [plugins, io.containerd.grpc.v1.cri, sandbox_image], to: '{runtime.pause-images}'}
        text: Name the sandbox image that is on the node.
      - edit: '{path.runtime-settings}'
        format: toml
        check: ctr -n k8s.io images ls -q | grep -qxF {runtime.pause-images}
        if: runtime.file-version is 3
        changes:
          - {set: [plugins, io.containerd.cri.v1.images, pinned_images, sandbox], to: '{runtime.pause-images}'}
        text: Name the sandbox image that is on the node.
      - restart-containerd
      - restart-kubelet
    verify:
      command: |
        {use:containerd-is-up}
        {use:kubelet-is-up}
        ! journalctl -q --no-pager --since -20s -u {unit.kubelet} -u containerd | grep -q 'sandbox image' || exit 1
      says: containerd and the kubelet answer, and nothing asks for another sandbox image
      stable: 30
      within: 240
