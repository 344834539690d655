state:
  runtime-release: {kind: program, name: CRI runtime, fact: runtime.version}
  runc-version: {kind: program, name: runc, fact: runtime.runc-version}
  runtime-cgroup-driver: {kind: setting, name: CRI cgroup driver, fact: runtime.cgroup-driver}
  sandbox-image: {kind: setting, name: CRI sandbox image, fact: runtime.sandbox-image}
  snapshotter: {kind: setting, name: containerd snapshotter, fact: runtime.snapshotter}
  runtime-files: {kind: file, probe: runtime.config-file}
  runtime-unit: {kind: file, probe: runtime.unit-files}
