cause: cni-bin-dir-mismatch
component: runtime
title: CNI binary directory mismatch (bin_dir)
sentence: 'CNI binaries on {node} are outside the runtime''s search path'
object:
  - {if: 'runtime.name matches ^cri-?o', setting: plugin_dirs, in: /etc/crio, from: '{cni.outside-programs}'}
  - {if: runtime.file-version is 3 and not runtime.version older than 2.1, setting: bin_dirs, in: '{path.runtime-settings}', from: '{cni.outside-programs}'}
  - {setting: bin_dir, in: '{path.runtime-settings}', from: '{cni.outside-programs}'}
messages:
  - 'failed to find plugin ... in path [/usr/lib/cni]'
  - 'failed to find plugin "loopback" in path'
why: >-
  Network add-ons install their binaries in /opt/cni/bin. A distribution-packaged runtime may search only /usr/lib/cni
  or /usr/libexec/cni and not find them.
impact: New pods are stuck in ContainerCreating with "failed to find plugin".
diagnosis: The required CNI binaries exist on the node, but outside the directories the runtime searches.
proof: cni.outside-programs matches /
# k3s and RKE2 write the containerd config at startup: until then it is left over from an earlier run.
excludedBy:
  any:
    - runtime.name in [docker, cri-docker]
    - distribution.service exists and check kubelet.healthz is failed
supports:
  - moderate:
      any:
        - seen cni.log.loopback-not-in-foreign-dir and seen cni.text.loopback-listed
        - seen cni.log.bridge-not-in-foreign-dir and seen cni.text.bridge-listed
  - strong: cni.outside-programs matches /
  - moderate: seen cni.log.network-program-not-in-foreign-dir
  - moderate: seen cni.log.plugin-not-in-foreign-dir
  - moderate: seen cni.log.plugin-not-in-foreign-dir and seen cni.text.opt-listing
  - hint: seen cni.log.network-program-not-in-foreign-dir and seen cni.text.bin-dir-setting
  - hint: seen cni.text.bin-dir-setting
prior: 0.25
explains: [cni, cni.loopback]
decidedBy: [cni.binaries, runtime.config]
repair:
  if: 'cni.outside-directory in [/opt/cni/bin, /usr/lib/cni, /usr/libexec/cni] and runtime.file-present is true'
  changes:
    - if: runtime.file-version is 2
      setting: plugins."io.containerd.grpc.v1.cri".cni.bin_dir
      in: '{path.runtime-settings}'
      to: '{cni.outside-directory}'
    - if: runtime.file-version is 3 and runtime.version older than 2.1
      setting: plugins."io.containerd.cri.v1.runtime".cni.bin_dir
      in: '{path.runtime-settings}'
      to: '{cni.outside-directory}'
    - if: 'runtime.file-version in [3, 4] and not runtime.version older than 2.1'
      setting: plugins."io.containerd.cri.v1.runtime".cni.bin_dirs
      in: '{path.runtime-settings}'
      to: '["{cni.outside-directory}"]'
steps:
  - text: Compare the runtime's CNI search path with the location of the binaries.
    command: containerd config dump | grep -E 'bin_dirs?'; grep -rhs -A3 plugin_dir /etc/crio; ls {path.cni-programs} /usr/lib/cni /usr/libexec/cni
  - text: >-
      Add /opt/cni/bin to bin_dir (containerd; bin_dirs in 2.1 and later) or plugin_dirs (CRI-O), then restart the
      runtime.
    command: systemctl restart containerd
    risk: Containers keep running; back up the configuration first
  - text: Verify that new pods start.
    command: kubectl get pods -A -o wide
sources:
  - https://github.com/containerd/containerd/blob/main/docs/cri/config.md
  - https://github.com/cri-o/cri-o/blob/main/docs/crio.conf.5.md
  - https://github.com/cri-o/cri-o/issues/3823

facts:
  cni.outside-directory: {type: list, from: [cni.binaries]}

signatures:
  cni.text.bin-dir-setting:
    component: cni
    health: healthy
    title: Runtime uses a non-default CNI binary directory
    in: [runtime.config*, runtime.crio-config, kubelet.flags, kubelet.unit-files]
    pattern: ^\s*(?:bin_dirs?|plugin_dirs?|plugin_dir)\s*=\s*\[?\s*['"](?:/(?:[a-np-z]|o[a-oq-z]|opt/(?:[abd-z]|c[a-mo-z]))[^ '"\]]*)['"]|--cni-bin-dir[= ]"?/(?:[a-np-z]|o[a-oq-z]|opt/(?:[abd-z]|c[a-mo-z]))[^ \]]*

  cni.text.opt-listing:
    component: network
    health: healthy
    title: The output lists the binaries in /opt/cni/bin
    pattern: (?:ls|ll|tree|find)\b.{0,20} /opt/cni/bin|/opt/cni/bin/(?:calico|flannel|loopback|bridge|cilium-cni|weave-net|portmap)\b
