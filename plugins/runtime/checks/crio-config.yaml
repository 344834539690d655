checks:
  runtime.crio-conmon:
    component: runtime
    title: CRI-O cgroup settings
    outcomes:
      - if: runtime.crio-cgroup-driver is cgroupfs and runtime.crio-conmon-group not in [pod, ""]
        failed: >-
          CRI-O uses cgroupfs with conmon_cgroup "{runtime.crio-conmon-group}"; it must be "pod" for CRI-O to start
      - {if: runtime.crio-cgroup-driver exists, healthy: 'conmon_cgroup is compatible with the CRI-O cgroup driver'}
      - {if: runtime.crio-cgroup-driver does not exist or runtime.name is not crio, healthy: CRI-O is not used}
    otherwise: {unknown: 'No data on CRI-O cgroup settings'}

facts:
  runtime.crio-cgroup-driver:
    type: text
    from: [runtime.crio-config]
    pattern: ^\s*cgroup_manager\s*=\s*\"(?P<value>\w+)\"
  runtime.crio-conmon-group:
    type: text
    from: [runtime.crio-config]
    pattern: ^\s*conmon_cgroup\s*=\s*"(?P<value>[^"]*)"

probes:
  runtime.crio-config:
    component: runtime
    writer: root
    title: Effective CRI-O configuration
    ask: crio status config
    run: crio status config 2>/dev/null || crio config 2>/dev/null
    anyOf: [crio]
    paths: ['*/etc/crio/crio.conf', '*/etc/crio/crio.conf.d/*']
    syntax: toml
    privilege: root
    seconds: 6
    kilobytes: 128
    recognize: ^\s*cgroup_manager\s*=
