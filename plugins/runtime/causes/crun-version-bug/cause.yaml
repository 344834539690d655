cause: crun-version-bug
component: runtime
title: crun is too old for the container runtime
sentence: crun {runtime.crun-version} on {node} does not support the container format (OCI spec version) in use
object: {program: crun, actual: '{runtime.crun-version}', expected: '>= 1.14.3'}
messages:
  - 'container create failed: unknown version specified'
why: >-
  CRI-O and containerd pass container configs to crun in a specific OCI spec version. crun before 1.14.3 rejects unknown versions, so no container
  starts if the runtime is upgraded but crun is not.
impact: No new containers start on the node; pods stay in ContainerCreating or CreateContainerError.
diagnosis: crun is older than 1.14.3, and container creation fails with "unknown version specified".
proof: check runtime.crun-known-bad is failed
supports:
  - strong: seen runtime.log.crun-version
prior: 0.3
decidedBy: [runtime.version, runtime.journal]
steps:
  - text: Check the crun version.
    command: crun --version
  - text: Install crun 1.14.3 or newer, or switch the runtime to runc.
    command: apt-get install --only-upgrade crun; systemctl restart crio
    risk: Existing containers keep running.
sources:
  - https://github.com/containers/crun/issues/1620
  - https://github.com/cri-o/cri-o/issues/8833
  - https://github.com/cri-o/cri-o/pull/7998

facts:
  runtime.crun-version: {type: text, from: [runtime.version], pattern: '^crun version (?P<value>\d\S*)'}

signatures:
  runtime.log.crun-version:
    component: runtime
    title: crun does not support the OCI spec version
    in: ['*']
    pattern: '(?:container create failed|OCI runtime (?:create failed|error)|crun)[^\n]{0,40}: unknown version specified'
