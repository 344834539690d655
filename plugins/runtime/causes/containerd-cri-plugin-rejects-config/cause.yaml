cause: containerd-cri-plugin-rejects-config
component: runtime
title: Invalid containerd CRI plugin configuration
sentence: containerd on {node} is running, but the CRI plugin failed to load due to invalid configuration
object: {file: '{path.runtime-settings}', actual: invalid, expected: valid}
messages:
  - 'failed to load plugin io.containerd.grpc.v1.cri'
  - '`mirrors` cannot be set when `config_path` is provided'
  - 'invalid cri image config'
  - 'unknown service runtime.v1.RuntimeService'
why: >-
  A setting is invalid or conflicts with another (for example, mirrors with config_path). containerd only logs a warning
  and continues without CRI.
impact: containerd is active but does not serve CRI. The node is NotReady and no pods can start.
diagnosis: ctr plugins ls shows the CRI plugin in the error state, and containerd logs that its configuration is invalid.
proof: runtime.cri-plugin is error and seen runtime.log.cri-config-rejected
excludedBy:
  any:
    - runtime.cri-disabled is true
    - seen runtime.log.legacy-systemd-cgroup
    # The log gives another reason.
    - seen runtime.log.cri-plugin-failed and not seen runtime.log.cri-config-rejected
supports:
  - moderate: seen kubelet.log.cri-unimplemented and seen runtime.log.registry-host-files
  - moderate: runtime.cri-plugin is error
  - strong: seen runtime.log.cri-config-rejected
  - hint: seen kubelet.log.cri-unimplemented
contradicts:
  - strong: runtime.cri-plugin is ok
prior: 0.2
decidedBy: [runtime.plugins, runtime.journal]
steps:
  - text: Find the rejected setting in the containerd log.
    command: journalctl -u containerd --no-pager | grep 'failed to load plugin' | tail -n 3
  - text: 'Back up config.toml, correct or remove the rejected setting, and restart containerd.'
    command: systemctl restart containerd
    risk: Containers keep running; pods whose settings changed are recreated. Do one node at a time.
  - text: Verify that the CRI plugin status is ok.
    command: ctr plugins ls | grep cri
sources: [https://github.com/containerd/containerd/blob/main/docs/cri/config.md]

signatures:
  runtime.log.registry-host-files:
    component: runtime
    health: healthy
    title: containerd reads registry settings from certs.d
    in: [runtime.journal, runtime.config, runtime.config-file]
    pattern: /etc/containerd/certs\.d/\S*|^\s*config_path = "/|^\[host\."https?://
