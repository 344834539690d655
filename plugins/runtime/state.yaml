state:
  runtime-release: {kind: program, name: CRI runtime, fact: runtime.version, readBy: {runtime: ['*']}, keep: ['*']}
  runc-version: {kind: program, name: runc, fact: runtime.runc-version, readBy: {runtime: ['*']}, keep: ['*']}
  runtime-cgroup-driver: {kind: setting, name: CRI cgroup driver, fact: runtime.cgroup-driver}
  sandbox-image: {kind: setting, name: CRI sandbox image, fact: runtime.sandbox-image}
  snapshotter: {kind: setting, name: containerd snapshotter, fact: runtime.snapshotter}
  runtime-files:
    kind: file
    probe: runtime.config-file
    readAtStart: true
    readBy: {runtime: ['*containerd*', '/etc/crio/*'], cni: ['*.cni.*']}
    minor: ['* debug.*', '*_log_line_size', '*.max_concurrent_*', '*.log_level']
    keep: ['* root', '* state']
    unusualIn: runtime.differences
    usual:
      '*.toml':
        - 'version=?'
        - '*.SystemdCgroup=true'
        - '*.restrict_oom_score_adj=true'
        - '*.sandbox*=*k8s*/pause:3.*'
        - '*.config_path=/etc/containerd/certs.d'
        - '*.conf_dir=/etc/cni/net.d'
        - '*.bin_dir*=*/opt/cni/bin*'
        - '*.bin_dir*=*/usr/lib/cni*'
  runtime-unit:
    kind: file
    probe: runtime.unit-files
    readAtStart: true
    readBy: {runtime: ['*']}
    keep: ['*--root*', '*--state*']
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
        - 'Service.ExecStart=*bin/containerd'
        - 'Service.ExecStart=*bin/crio*'
        - 'Service.Environment=GOTRACEBACK=*'
