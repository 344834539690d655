cause: cni-standard-plugins-missing
component: cni
title: Standard CNI plugins are missing
sentence: '{node} is missing standard CNI plugins: {cni.missing-programs}'
object:
  - {program: '{cni.missing-programs}', actual: missing, expected: present}
  - {program: '{seen.plugin}', actual: missing, expected: present}
  - {program: kubernetes-cni}
messages:
  - 'failed to find plugin "loopback" in path [{path.cni-programs}]'
  - 'failed to delegate add: failed to find plugin "bridge" in path'
  - 'failed to find plugin "portmap" in path'
why: >-
  The add-on's own binary is installed, but it calls standard plugins (loopback, host-local, portmap, bridge) from the
  containernetworking-plugins or kubernetes-cni package.
impact: Sandbox creation fails, and new pods are stuck in ContainerCreating.
diagnosis: The main CNI plugin is installed, but at least one other required plugin is missing.
proof: cni.main-missing is false and cni.missing-program-count at least 1
supports:
  - strong: seen cni.log.standard-plugin-missing
  - strong: seen cni.log.standard-plugin-not-run
  - hint: cni.main-missing is false
  - moderate: cni.loopback-missing is true
contradicts:
  - strong:
      any:
        - seen cni.log.loopback-not-in-foreign-dir and seen cni.text.loopback-listed
        - seen cni.log.bridge-not-in-foreign-dir and seen cni.text.bridge-listed
  - moderate: cni.missing-program-count is 0
  - hint: seen cni.log.plugin-not-in-foreign-dir
prior: 0.2
decidedBy: [cni.binaries]
steps:
  - text: List the installed CNI binaries.
    command: ls -l {path.cni-programs} /usr/lib/cni
  - text: >-
      Install kubernetes-cni (Kubernetes repositories) or containernetworking-plugins (Debian, Fedora), or extract the
      release archive to /opt/cni/bin.
    command: apt-get install kubernetes-cni || dnf install containernetworking-plugins
    risk: 'CNI binaries are installed; nothing else changes'
sources:
  - https://www.cni.dev/plugins/current/
  - https://github.com/containernetworking/plugins/releases
  - https://github.com/containernetworking/cni/blob/main/SPEC.md

signatures:
  cni.log.standard-plugin-not-run:
    component: runtime
    title: Cannot execute a standard CNI plugin
    pattern:
      - '(?:stat|exec|fork/exec|lstat|open) (?P<path>/\S*/(?:cni/bin|cni)/(?:loopback|portmap|host-local|bandwidth|tuning|firewall|static|dhcp|sbr|vlan|ipvlan|macvlan|ptp|vrf|dummy|host-device)): (?:no such file or directory|permission denied|exec format error|input/output error)'
      - 'exec: \\*["\'']/?(?:\S*/)?(?:loopback|portmap|host-local|bandwidth|tuning|firewall|static|dhcp|sbr|vlan|ipvlan|macvlan|ptp|vrf|dummy|host-device)\\*["\'']: (?:executable file not found|stat )'
