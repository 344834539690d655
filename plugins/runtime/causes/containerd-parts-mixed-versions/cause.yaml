cause: containerd-parts-mixed-versions
component: runtime
title: Version mismatch between containerd and its shim
sentence: Version mismatch between containerd and its shim
object: {program: containerd-shim-runc-v2}
messages:
  - 'unsupported shim version (3): not implemented'
why: >-
  containerd starts every container through containerd-shim-runc-v2. They become incompatible if an upgrade replaces
  only one of them, or another installation comes first in PATH.
impact: containerd cannot start containers. New pods on the node stay in ContainerCreating.
diagnosis: >-
  Log errors such as "unsupported shim version" point to this cause. To confirm, compare the containerd and
  containerd-shim-runc-v2 versions.
supports:
  - strong: seen runtime.log.shim-version
prior: 0.2
decidedBy: [runtime.version, host.packages, runtime.journal]
steps:
  - text: Compare the containerd and shim versions, and check which binaries come first in PATH.
    command: containerd --version; containerd-shim-runc-v2 -v; ctr version; type -a containerd containerd-shim-runc-v2 runc
  - text: Reinstall containerd and the shim from one package, then restart containerd.
    command: apt-get install --reinstall containerd.io && systemctl restart {unit.runtime}
    risk: Existing containers keep running; new ones use the new shim.
sources:
  - https://github.com/containerd/containerd/blob/main/core/runtime/v2/README.md
  - https://github.com/containerd/containerd/blob/main/docs/getting-started.md

signatures:
  runtime.log.shim-version:
    component: runtime
    title: containerd and the shim are incompatible
    in: ['*']
    pattern:
      - 'unsupported shim version \(\d+\)'
      - '[Uu]nable to downgrade because shim version'
      - 'unsupported shim client type'
      - 'containerd-shim\S*[^\n]*flag provided but not defined'
      - 'flag provided but not defined: -(?:bundle|publish-binary|address|workdir)\b'
      - 'unknown service containerd\.(?:task|runtime|services)\.\S+'
      - '[Ff]ailed to start shim: [^\n]*unknown (?:command|flag)'
      - '[Ff]ailed to create TTRPC connection: (?:unsupported protocol|dial unix \S*\{\\*"version)'
