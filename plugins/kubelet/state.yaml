state:
  kubelet-version: {kind: program, name: kubelet, fact: kubelet.version, upgradeChanges: ['*']}
  kubelet-config: {kind: file, name: kubelet, probe: kubelet.config, perRole: true, upgradeChanges: ['*/instance-config.yaml', containerRuntimeEndpoint]}
  kubelet-flags: {kind: file, name: kubelet, probe: kubelet.flags, perRole: true, perNode: [--node-ip], upgradeChanges: [--pod-infra-container-image, --container-runtime-endpoint]}
  kubelet-unit: {kind: file, probe: kubelet.unit-files}
  kubelet-at-boot: {kind: unit, name: kubelet.service, probe: kubelet.unit, pattern: '^(UnitFileState)=(\S+)'}
