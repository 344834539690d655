cause: containerd-cri-disabled
component: runtime
title: containerd CRI plugin is disabled
sentence: containerd on {node} runs with the CRI plugin disabled in disabled_plugins
object: {setting: disabled_plugins, in: '{path.runtime-settings}', actual: cri}
messages:
  - 'unknown service runtime.v1.RuntimeService'
  - '[ERROR CRI]: container runtime is not running'
  - 'unknown service runtime.v1alpha2.RuntimeService'
  - 'CRI v1 runtime API is not implemented for endpoint'
why: >-
  The configuration shipped with containerd.io (Docker repository) disables CRI. The kubelet exits with 'unknown service
  runtime.v1.RuntimeService'.
impact: The kubelet exits at startup, the node is NotReady, and no pods can start.
diagnosis: >-
  The effective containerd configuration lists "cri" in disabled_plugins. Alternatively, the CRI plugin is disabled in
  config.toml and is not loaded.
proof:
  any: [runtime.cri-disabled is true, runtime.file-cri-disabled is true and runtime.cri-plugin is absent]
excludedBy: runtime.name in [crio, docker, cri-docker] or runtime.cri-plugin in [ok, error]
supports:
  - hint: seen runtime.log.neither-cri
  - strong: runtime.file-cri-disabled is true
  - moderate: seen kubelet.log.cri-unimplemented
contradicts:
  - moderate: seen runtime.log.crio-without-v1alpha2
  - strong: runtime.cri-plugin is ok
  - strong: seen runtime.log.other-endpoint
  - strong: seen runtime.log.cri-plugin-failed or seen runtime.log.cri-config-rejected
prior: 0.3
decidedBy: [runtime.config-file, runtime.plugins]
steps:
  - text: Back up the containerd configuration.
    command: cp -a {path.runtime-settings} /root/config.toml.before
  - text: Remove "cri" from disabled_plugins in config.toml. If the list spans several lines, edit it by hand.
    command: |-
      sed -i -E "/^ *disabled_plugins/ s/[\"'](io.containerd.(grpc.v1.)?)?cri(.v1.[a-z]+)?[\"'] *,? *//g" {path.runtime-settings}
    risk: 'The command changes only one setting; diff config.toml against the backup to verify.'
  - text: If the kubelet uses the systemd cgroup driver, set SystemdCgroup = true in the runc options.
  - text: Restart containerd and the kubelet.
    command: systemctl restart containerd {unit.kubelet}
    risk: Containers keep running; pods whose settings changed are recreated. Do one node at a time.
sources:
  - https://kubernetes.io/docs/setup/production-environment/container-runtimes/
  - https://github.com/containerd/containerd/blob/main/docs/cri/config.md
