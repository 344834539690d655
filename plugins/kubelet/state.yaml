state:
  kubelet-version: {kind: program, name: kubelet, fact: kubelet.version, upgradeChanges: ['*'], readBy: {kubelet: ['*']}, keep: ['*']}
  kubelet-config:
    kind: file
    name: kubelet
    probe: kubelet.config
    perRole: true
    upgradeChanges: ['*/instance-config.yaml', containerRuntimeEndpoint]
    readAtStart: true
    readBy: {kubelet: ['*'], static-pods: ['* staticPodPath'], coredns: ['* clusterDNS', '* clusterDomain', '* resolvConf']}
    minor: ['* logging.*', '* containerLog*', '* enableProfilingHandler', '* serializeImagePulls', '* maxParallelImagePulls']
  kubelet-flags:
    kind: file
    name: kubelet
    probe: kubelet.flags
    perRole: true
    perNode: [--node-ip]
    upgradeChanges: [--pod-infra-container-image, --container-runtime-endpoint]
    readAtStart: true
    readBy: {kubelet: ['*']}
    minor: ['* --v', '* --vmodule']
    # The upgrade to 1.35 removes the first. Volumes are under the second.
    keep: ['* --pod-infra-container-image=', '* --root-dir']
  kubelet-unit: {kind: file, probe: kubelet.unit-files, readAtStart: true, readBy: {kubelet: ['*']}, keep: ['*--root-dir*']}
  kubelet-at-boot: {kind: unit, name: kubelet.service, probe: kubelet.unit, pattern: '^(UnitFileState)=(\S+)', readBy: {kubelet: ['*=disabled', '*=masked']}}
  kubelet-config-map: {kind: file, probe: kubelet.cluster-config, clusterWide: true, copies: {'/kubelet-config$': '{path.kubelet-config}'}}
