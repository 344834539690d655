state:
  runtime-release: {kind: program, name: CRI runtime, fact: runtime.version, readBy: {runtime: ['*']}, keep: ['*']}
  runc-version: {kind: program, name: runc, fact: runtime.runc-version, readBy: {runtime: ['*']}, keep: ['*']}
  runtime-cgroup-driver: {kind: setting, name: CRI cgroup driver, fact: runtime.cgroup-driver}
  sandbox-image: {kind: setting, name: CRI sandbox image, fact: runtime.sandbox-image}
  snapshotter: {kind: setting, name: containerd snapshotter, fact: runtime.snapshotter}
  runtime-files:
    kind: file
    probe: runtime.config-file
    readAtStart: true
    readBy: {runtime: ['*containerd*', '/etc/crio/*'], cni: ['*.cni.*']}
    minor: ['* debug.*', '*_log_line_size', '*.max_concurrent_*', '*.log_level']
    keep: ['* root', '* state']
  runtime-unit: {kind: file, probe: runtime.unit-files, readAtStart: true, readBy: {runtime: ['*']}, keep: ['*--root*', '*--state*']}
