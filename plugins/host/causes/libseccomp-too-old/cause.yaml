cause: libseccomp-too-old
component: host
title: libseccomp is too old for runc
sentence: 'runc on {node} does not start: libseccomp is missing the symbol {host.runc-symbol-missing}'
object: {program: libseccomp}
messages:
  - 'runc: symbol lookup error: runc: undefined symbol: seccomp_notify_respond'
  - 'undefined symbol: seccomp_api_get'
  - 'OCI runtime create failed: unable to retrieve OCI runtime error'
why: >-
  The runc shipped with newer containerd is linked against libseccomp 2.4 or 2.5. With the distribution's older library
  it exits immediately (exit status 127), and every sandbox fails with no clear error.
impact: Sandbox creation fails, and new pods are stuck in ContainerCreating.
diagnosis: runc fails to start with an undefined libseccomp symbol.
proof: host.runc-symbol-missing exists
supports:
  - strong: seen host.log.seccomp-rule-refused
  - strong: seen host.log.libseccomp
  - strong: seen host.log.runc-127
  - strong: host.runc-symbol-missing exists
  - hint: seen host.log.libseccomp-old-version
prior: 0.1
decidedBy: [host.runtime-base, runtime.journal]
steps:
  - text: Run runc manually to see the error.
    command: runc --version
  - text: Upgrade libseccomp or use the distribution's runc package.
    command: yum update libseccomp || apt-get install --only-upgrade libseccomp2
  - text: Restart the runtime.
    command: systemctl restart containerd
sources:
  - https://github.com/opencontainers/runc/blob/main/README.md
  - https://github.com/containerd/containerd/blob/main/docs/getting-started.md

signatures:
  host.log.libseccomp:
    component: host
    title: runc has an unmet libseccomp dependency
    in: ['*']
    pattern: 'undefined symbol: seccomp_\w+|symbol lookup error: \S*(?:runc|crun).*seccomp|libseccomp\.so\.2: (?:version|cannot open)|[Rr]equires:? libseccomp ?\(?>= ?2\.[3-9]|libseccomp version[^\n]{0,40}(?:required|at least)'

  host.log.libseccomp-old-version:
    component: host
    health: degraded
    title: Old libseccomp version
    in: [host.units]
    pattern: '\blibseccomp(?:: +|-)2\.[0-3]\.'

  host.log.runc-127:
    component: host
    title: runc failed to start (exit status 127)
    in: ['*']
    pattern: 'runc did not terminate success?fully: exit status 127|[Uu]nable to retrieve OCI runtime error[^\n]*exit status 127|runc: exit status 127'

  host.log.seccomp-rule-refused:
    component: host
    title: runc cannot build the seccomp filter
    in: ['*']
    pattern: 'error adding seccomp (?:filter )?rule for (?:unknown arch|syscall \w+): [^\n]*(?:matches default action of filter|not supported|operation canceled)'
