cause: k0s-containerd-dropin-refused
component: runtime
title: Incompatible containerd drop-in prevents k0s from starting
sentence: 'k0s fails to start on {node}: {seen.file} is not in the containerd 2 format'
object: {file: '{seen.file}', actual: invalid}
messages:
  - 'Rejected: unsupported configuration version: expected 3, got 2'
  - 'pre-flight checks failed, check out `k0s sysinfo`'
why: >-
  Since 1.36, k0s bundles containerd 2 and exits if a drop-in sets version = 2, references io.containerd.grpc.v1.cri, or
  is not valid TOML. Such files predate the upgrade or are written by a runtime installer.
impact: k0s exits on startup, and the node is NotReady.
diagnosis: The k0s log or k0s sysinfo marks a containerd config snippet as rejected.
proof:
  any:
    - seen runtime.log.k0s-dropin within 5 minutes
    - seen runtime.text.k0s-dropin within 5 minutes
supports:
  - strong: seen runtime.log.k0s-dropin within 10 minutes
  - strong: seen runtime.text.k0s-dropin within 10 minutes
prior: 0.3
decidedBy: [kubelet.journal]
steps:
  - text: Back up the containerd drop-in outside its directory.
    command: cp -a {seen.file} /root/
  - text: >-
      In the drop-in, set version = 3, move runtimes under io.containerd.cri.v1.runtime, and move registries and images
      under io.containerd.cri.v1.images. Verify with k0s sysinfo.
    command: vi {seen.file}; k0s sysinfo | grep -i containerd
    risk: Takes effect when the component reloads its configuration.
  - text: Restart k0s.
    command: k0s stop; k0s start
    risk: Running pods are not affected.
sources:
  - https://docs.k0sproject.io/stable/runtime/
  - https://github.com/k0sproject/k0s/blob/main/pkg/component/worker/containerd/configurer.go

signatures:
  # Reconstructed from the source; no thread shows a full line.
  runtime.log.k0s-dropin:
    component: runtime
    title: k0s rejects a containerd drop-in
    in: ['*']
    pattern: 'level=error msg="Rejected: (?:unsupported configuration version: expected 3|configuration contains a \[plugins|failed to parse TOML|unexpected type for version field)[^\n]* property="?(?P<file>/[^\s"]+\.toml)'

  runtime.text.k0s-dropin:
    component: runtime
    title: k0s sysinfo rejects a containerd drop-in
    in: ['*']
    pattern: 'Containerd config snippet: \S+ (?P<file>/\S+\.toml) \(rejected'
