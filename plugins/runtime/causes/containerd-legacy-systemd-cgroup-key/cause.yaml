cause: containerd-legacy-systemd-cgroup-key
component: runtime
title: containerd rejects the legacy systemd_cgroup key
sentence: 'containerd on {node} runs without the CRI plugin: systemd_cgroup = true is not valid for runc'
object: {setting: systemd_cgroup, in: '{path.runtime-settings}', actual: 'true'}
messages:
  - '`systemd_cgroup` only works for runtime io.containerd.runtime.v1.linux'
  - 'unknown service runtime.v1.RuntimeService'
why: >-
  systemd_cgroup applies only to io.containerd.runtime.v1.linux, which was removed in containerd 2.0. If it is set with
  any other runtime, containerd 1.x starts without the CRI plugin and the kubelet gets 'unknown service runtime'. For
  runc, use SystemdCgroup in the runc options.
impact: The kubelet fails with "unknown service runtime". The node is NotReady and no pods can start.
diagnosis: >-
  containerd logs an error about systemd_cgroup. In addition, the CRI plugin is in the error state or config.toml sets
  systemd_cgroup = true.
proof:
  all:
    - runtime.cri-plugin is error or runtime.file-legacy-systemd-cgroup is true
    - seen runtime.log.legacy-systemd-cgroup
excludedBy: runtime.cri-plugin is ok
supports:
  - hint: seen kubelet.log.cri-unimplemented
  - strong: seen runtime.log.legacy-key-on and seen kubelet.log.cri-unimplemented
  - strong: seen runtime.log.legacy-systemd-cgroup
  - strong:
      all:
        - runtime.file-legacy-systemd-cgroup is true
        - seen kubelet.log.cri-unimplemented or seen runtime.log.cri-plugin-failed or seen runtime.log.cri-config-rejected
  - moderate: runtime.file-legacy-systemd-cgroup is true
contradicts:
  - strong: runtime.cri-plugin is ok
  - moderate: runtime.version-major at least 2
prior: 0.3
decidedBy: [runtime.plugin-errors, runtime.journal, runtime.config-file]
repair:
  if: runtime.file-version is 2 and runtime.file-legacy-systemd-cgroup is true
  changes:
    - {setting: 'plugins."io.containerd.grpc.v1.cri".systemd_cgroup', in: '{path.runtime-settings}', to: 'false'}
    # A table for runc replaces the built-in one.
    - if: kubelet.cgroup-driver is systemd
      setting: plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.runtime_type
      in: '{path.runtime-settings}'
      to: io.containerd.runc.v2
    - if: kubelet.cgroup-driver is systemd
      setting: plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options.SystemdCgroup
      in: '{path.runtime-settings}'
      to: 'true'
steps:
  - text: Check the status of the containerd CRI plugin.
    command: ctr plugins ls -d id==cri
  - text: Back up the containerd configuration.
    command: cp -a {path.runtime-settings} /root/config.toml.before
  - text: Set systemd_cgroup = false. If the kubelet uses systemd, set SystemdCgroup = true in the runc options.
    command: sed -i 's/systemd_cgroup = true/systemd_cgroup = false/' {path.runtime-settings}
    risk: 'The command changes only one setting; diff config.toml against the backup to verify.'
  - text: Restart containerd and verify that CRI responds.
    command: systemctl restart containerd && crictl info -q
    risk: Containers keep running; pods whose settings changed are recreated. Do one node at a time.
sources:
  - https://github.com/containerd/containerd/blob/main/docs/cri/config.md
  - https://kubernetes.io/docs/setup/production-environment/container-runtimes/

facts:
  runtime.file-legacy-systemd-cgroup: {type: bool, from: [runtime.config-file, runtime.config]}

probes:
  runtime.plugin-errors:
    component: runtime
    writer: root
    wave: 2
    title: containerd plugin load errors
    ask: ctr plugins ls -d
    run: !file plugin-errors.sh
    anyOf: [ctr]
    syntax: crictl
    privilege: root
    seconds: 8
    kilobytes: 32
    when: runtime.cri-plugin is not ok

signatures:
  runtime.log.legacy-key-on:
    component: runtime
    health: healthy
    title: Legacy systemd_cgroup key is set to true
    in: ['*']
    pattern: (?:^|[^#\w])systemd_cgroup ?= ?true\b
