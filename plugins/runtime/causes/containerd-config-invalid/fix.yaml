fixes:
  # Registry tables only say where images come from. Without any other table, containerd could start with another
  # data directory, snapshotter or cgroup driver, and a backup of the file may be just as different.
  disable-invalid-registry-tables:
    causes: [containerd-config-invalid]
    if: runtime.invalid-tables-from[{path.runtime-settings}] exists and runtime.invalid-tables-to[{path.runtime-settings}] exists
    title: Comment out the invalid registry settings in lines {runtime.invalid-tables-from}-{runtime.invalid-tables-to} of {path.runtime-settings}
    effect: containerd starts, and the kubelet restarts.
    workaround: Images are pulled without the mirrors or credentials in the lines that are commented out; correct those lines and enable them again.
    risk: moderate
    interrupts: [runtime, kubelet]
    actions:
      - {use: comment-out-containerd-lines, with: {from: '{runtime.invalid-tables-from}', to: '{runtime.invalid-tables-to}'}}
      - restart-containerd
      - restart-kubelet
    verify: containerd-and-kubelet-answer
