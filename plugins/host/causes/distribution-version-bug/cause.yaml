cause: distribution-version-bug
component: host
title: Known bug in this Kubernetes distribution version
sentence: Known bug in this Kubernetes distribution version
object:
  - {if: seen host.text.distribution-known-bad, program: k3s}
  - {program: Kubernetes}
why: >-
  k3s, RKE2, MicroK8s, and k0s bundle their own networking, datastore, and binaries. Some releases have known
  regressions that adjacent releases do not, which can look like a configuration problem.
impact: Depending on the bug, the service crashes or its bundled networking or datastore fails.
diagnosis: The Kubernetes distribution's process panics, or an affected k3s release runs with an old iptables version.
supports:
  - strong: seen host.text.distribution-known-bad and seen host.text.old-iptables
  - strong: seen host.log.distribution-panics
contradicts:
  - strong: seen etcd.log.corrupt
prior: 0.2
decidedBy: [kubelet.installed, kubelet.version]
steps:
  - text: Look up the installed version in the release notes and issue tracker.
    command: k3s --version || rke2 --version || snap list microk8s || k0s version
  - text: Install the next patch release of the same minor version.
    command: curl -sfL https://get.k3s.io | INSTALL_K3S_CHANNEL=v1.30 sh -
    risk: k3s restarts; running pods are not affected.
  - text: 'MicroK8s: roll back to the previous revision and hold refreshes until the bug is fixed.'
    command: snap revert microk8s && snap refresh --hold microk8s
    risk: MicroK8s restarts with its data from before the refresh.
sources:
  - https://github.com/k3s-io/k3s/issues/7096
  - https://docs.k3s.io/release-notes/v1.30.X
  - https://docs.k3s.io/known-issues

signatures:
  host.log.distribution-panics:
    component: host
    title: 'A k3s, RKE2, k0s, or MicroK8s process panicked'
    in: ['*']
    pattern: '(?:k3s|rke2|k0s|kubelite)(?:\[\d+\])?: (?:panic: runtime error|fatal error: concurrent map|E\d{4} [^\n]*"Observed a panic" panic="runtime error)'

  host.text.distribution-known-bad:
    component: host
    health: degraded
    title: This k3s release is incompatible with older iptables versions
    in: [host.units]
    pattern: '\bv?1\.(?:24\.11|25\.7|26\.2)\+k3s1\b'

  host.text.old-iptables:
    component: host
    health: degraded
    title: Old iptables version
    in: [host.units]
    pattern: '\biptables v1\.(?:[0-7]|8\.[0-4])\b'
