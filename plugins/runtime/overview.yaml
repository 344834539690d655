overview:
  runtime-name: {shows: runtime, fact: runtime.name}
  runtime-version: {shows: runtime-version, fact: runtime.version}
  pods: {shows: pods, fact: sandbox.state, value: ready}
  runtime-release: {shows: setting, name: CRI runtime, fact: runtime.version}
  runc-version: {shows: setting, name: runc, fact: runtime.runc-version}
  runtime-cgroup-driver: {shows: setting, name: CRI cgroup driver, fact: runtime.cgroup-driver}
  sandbox-image: {shows: setting, name: CRI sandbox image, fact: runtime.sandbox-image}
  snapshotter: {shows: setting, name: containerd snapshotter, fact: runtime.snapshotter}
