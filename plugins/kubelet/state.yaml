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
    tuning: ['* maxPods', '* podsPerCore', '* maxOpenFiles', '* kubeAPI*', '* *Reserved.*', '* evictionHard.*', '* evictionSoft.*']
    defaults:
      '{path.kubelet-config}':
        - 'authentication.webhook.enabled=true'
        - 'authentication.x509.clientCAFile={path.pki}/ca.crt'
        - 'authorization.mode=Webhook'
        - 'clusterDNS=*'
        - 'clusterDomain=cluster.loca?'
        - 'staticPodPath={path.manifests}'
    usual:
      '{path.kubelet-config}':
        - '*=0s'
        - '*={}'
        - 'apiVersion=kubelet.config.k8s.io/v1beta1'
        - 'kind=KubeletConfiguration'
        - 'logging.*=*'
        - 'authentication.anonymous.enabled=*'
        - 'cgroupDriver=systemd'
        - 'cgroupDriver=cgroupfs'
        - 'failCgroupV1=false'
        - 'containerRuntimeEndpoint=""'
        - 'containerRuntimeEndpoint=unix://*/run/containerd/containerd.sock'
        - 'containerRuntimeEndpoint=unix://*/run/cri*.sock'
        - 'healthzBindAddress=127.0.0.1'
        - 'healthzPort=10248'
        - 'imageGC*Percent=8?'
        - 'imageGC*Percent=9?'
        - 'resolvConf=/run/systemd/resolve/resolv.conf'
        - 'rotateCertificates=true'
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
    usual:
      '*': ['KUBELET_*_ARGS=""', '--container-runtime=remote', '--container-runtime-endpoint=*/run/containerd/containerd.sock', '--container-runtime-endpoint=*/run/cri*.sock', '--node-ip=*', '--pod-infra-container-image=*', '--network-plugin=*']
  kubelet-unit:
    kind: file
    probe: kubelet.unit-files
    readAtStart: true
    readBy: {kubelet: ['*']}
    keep: ['*--root-dir*']
    tuning: ['/etc/*.d/* Service.Limit*', '/etc/*.d/* Service.TasksMax', '/etc/*.d/* Service.Memory???', '/etc/*.d/* Service.MemoryHigh', '/etc/*.d/* Service.CPUQuota']
    usual:
      '*':
        - 'Unit.Description=*'
        - 'Unit.Documentation=*'
        - 'Unit.Wants=*'
        - 'Unit.After=*'
        - 'Unit.Before=*'
        - 'Install.*=*'
        - '*.StartLimit*=*'
        - 'Service.ExecReload=*'
        - 'Service.RestartSec=*'
        - 'Service.OOMScoreAdjust=*'
        - 'Service.*Accounting=*'
        - 'Service.Restart=always'
        - 'Service.Restart=on-*'
        - 'Service.Exec*=-/*'
        - 'Service.EnvironmentFile=-/*'
        - 'Service.*=infinity'
        - 'Service.*=1048576'
        - 'Service.Type=notify'
        - 'Service.Delegate=yes'
        - 'Service.KillMode=process'
        - 'Service.ExecStart=*bin/kubelet*'
        - 'Service.Environment=KUBELET_*_ARGS='
        - '--bootstrap-kubeconfig={path.bootstrap-kubeconfig}'
        - '--kubeconfig={path.kubelet-kubeconfig}'
        - '--config={path.kubelet-config}'
  kubelet-at-boot: {kind: unit, name: kubelet.service, probe: kubelet.unit, pattern: '^(UnitFileState)=(\S+)', readBy: {kubelet: ['*=disabled', '*=masked']}}
  kubelet-config-map: {kind: file, probe: kubelet.cluster-config, clusterWide: true, copies: {'/kubelet-config$': '{path.kubelet-config}'}}
