cause: cni-conf-dir-mismatch
component: cni
title: CNI configuration directory mismatch (conf_dir)
sentence: 'The runtime on {node} reads {cni.conf-dir}, but the CNI configuration is elsewhere'
object:
  - {if: 'runtime.name matches ^cri-?o', setting: network_dir, in: /etc/crio, actual: '{cni.conf-dir}', from: '{cni.elsewhere}'}
  - {setting: conf_dir, in: '{path.runtime-settings}', actual: '{cni.conf-dir}', from: '{cni.elsewhere}'}
messages:
  - 'cni config load failed: no network config found in'
  - 'NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized'
why: >-
  The network agent writes its configuration to the directory its DaemonSet mounts, while the runtime reads the
  directory in its own settings. If they differ, the runtime finds no CNI configuration.
impact: The node is NotReady, and only hostNetwork pods start.
diagnosis: >-
  The runtime's CNI configuration directory is empty, a configuration exists in another directory, and the network is
  not ready.
proof:
  all:
    - cni.config-count is 0
    - cni.elsewhere matches /
    - not runtime.network-ready is true or cni.not-ready-now at least 1
# k3s and RKE2 write the containerd config at startup: until then it is left over from an earlier run.
excludedBy:
  any:
    - runtime.network-ready is true
    - distribution.service exists and check kubelet.healthz is failed
supports:
  - strong: cni.config-count is 0 and cni.elsewhere matches /
  - strong: seen cni.log.no-config-in-other-dir
  - strong: seen cni.text.conf-dir-setting
  - moderate:
      all:
        - seen cni.text.conf-dir-setting
        - any: [seen cni.log.no-config-in-dir or seen cni.info.no-config, seen kubelet.log.network-not-ready]
  - moderate: seen cni.log.no-config-in-other-dir and seen cni.text.conf-in-default-dir
  - strong:
      all:
        - seen cni.text.agent-writes-elsewhere
        - any: [seen cni.log.no-config-in-dir or seen cni.info.no-config, seen kubelet.log.network-not-ready]
  - hint: seen cni.text.agent-writes-elsewhere
contradicts:
  - strong: seen cni.multus.no-file
prior: 0.25
decidedBy: [cni.config, runtime.cri-info, runtime.config]
repair: {if: 'cni.elsewhere matches ^/etc/cni/net\.d/', setting: '*.cni.conf_dir', in: '{path.runtime-settings}', to: /etc/cni/net.d}
steps:
  - text: Compare the runtime's conf_dir with the location of the CNI configuration.
    command: containerd config dump | grep conf_dir; ls -la {path.cni-config} {cni.conf-dir}
  - text: >-
      Set the runtime's conf_dir (network_dir in CRI-O) to the directory the network add-on writes to, or fix the
      hostPath in the add-on's DaemonSet. Then restart the runtime.
    command: systemctl restart containerd
    risk: Containers keep running; back up the configuration first
  - text: Verify that the runtime reports NetworkReady as true.
    command: crictl info | grep -C3 NetworkReady
sources:
  - https://github.com/containerd/containerd/blob/main/docs/cri/config.md
  - https://github.com/cri-o/cri-o/blob/main/docs/crio.conf.5.md
