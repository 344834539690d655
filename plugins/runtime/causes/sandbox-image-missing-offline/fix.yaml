fixes:
  use-local-sandbox-image:
    causes: [sandbox-image-missing-offline]
    if:
      all:
        - runtime.name is containerd
        - runtime.file-present is true
        - runtime.file-version in [2, 3]
        - runtime.local-sandbox-image exists
    title: 'Use the local sandbox image: {runtime.local-sandbox-image}'
    effect: >-
      containerd and the kubelet restart. Containers keep running meanwhile; the kubelet recreates sandboxes whose
      settings changed.
    risk: moderate
    downtime: 30
    interrupts: [runtime, kubelet]
    actions:
      - edit: '{path.runtime-settings}'
        format: toml
        check: ctr -n k8s.io images ls -q | grep -qxF {runtime.local-sandbox-image}
        if: runtime.file-version is 2
        changes:
          - {set: [plugins, io.containerd.grpc.v1.cri, sandbox_image], to: '{runtime.local-sandbox-image}'}
        text: Set the sandbox image to the local pause image.
      - edit: '{path.runtime-settings}'
        format: toml
        check: ctr -n k8s.io images ls -q | grep -qxF {runtime.local-sandbox-image}
        if: runtime.file-version is 3
        changes:
          - {set: [plugins, io.containerd.cri.v1.images, pinned_images, sandbox], to: '{runtime.local-sandbox-image}'}
        text: Set the sandbox image to the local pause image.
      - restart-containerd
      - restart-kubelet
    verify:
      command: |
        {use:containerd-is-up}
        {use:kubelet-is-up}
        ! journalctl -q --no-pager --since -5s -u {unit.kubelet} -u containerd | grep -q 'sandbox image' || exit 1
      says: containerd and the kubelet respond and log no sandbox image errors
      stable: 30
      within: 240
