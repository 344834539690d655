checks:
  host.host-name:
    component: host
    title: Hostname validity
    outcomes:
      - if: host.host-name matches "^localhost(?:\.|$)"
        failed: 'The hostname is {host.host-name}: all nodes with this hostname register as the same Node'
      - if: host.host-name matches "[^a-zA-Z0-9.-]|^[.-]|[.-]$"
        failed: '"{host.host-name}" is not a valid node name: use only letters, digits, hyphens and dots'
      - {if: host.host-name exists, healthy: 'Hostname: {host.host-name}'}
    otherwise: {unknown: 'No data on whether the hostname is valid'}

  host.kernel-supported:
    component: host
    title: Kernel version support
    outcomes:
      - if:
          all:
            - host.kernel matches "^(?:[23]|4\.(?:[0-9]|1[0-8]))\."
            - kubelet.version-minor at least 32
            - not host.kernel matches \.el8
        degraded: 'Kernel {host.kernel}: kubeadm 1.32 and later require at least 4.19'
      - if: host.kernel matches "^(?:2|3\.(?:\d|1[1-9]))\."
        degraded: Kernel {host.kernel} is older than any version tested with Kubernetes
      - {if: host.kernel exists, healthy: 'Kernel {host.kernel}'}
    otherwise: {unknown: 'No data on whether the kernel version is supported'}

  host.known:
    component: host
    title: System information
    showsHealth: true
    outcomes:
      - if: host.untrusted-tool exists
        degraded: 'Another account can change {host.untrusted-tool}, which root runs through PATH. Gordian used the system''s tools instead.'
      - {if: host.kernel exists, healthy: 'Kernel {host.kernel} on {host.machine}'}
    otherwise: {unknown: 'System information is not available'}

  host.own-identity:
    component: host
    title: Hostname uniqueness
    outcomes:
      - if: host.instance same as host.instance of another node
        degraded: 'This machine is also listed as {other.node}: specify it only once'
      - if: {all: [host.host-name same as host.host-name of another node, kubelet.hostname-override does not exist]}
        failed: 'Another node is also named {host.host-name}: they overwrite each other''s Node object'
      - {if: host.host-name exists, healthy: 'Hostname {host.host-name} is unique'}
    otherwise: {unknown: 'The node''s hostname is unknown'}

  host.cpu-level:
    component: host
    title: CPU microarchitecture level
    outcomes:
      - if: host.machine is x86_64 and host.cpu-level is 1
        degraded: 'The CPU lacks x86-64-v2 (typical of kvm64 and qemu64 VMs): images based on RHEL 9 do not start'
      - {if: host.cpu-level exists, healthy: 'The CPU supports x86-64-v2 or higher'}
      - {if: host.machine is not x86_64, healthy: 'The CPU architecture is {host.machine}'}
    otherwise: {unknown: 'No data on CPU microarchitecture level'}

facts:
  host.booted: {type: moment, from: [host.system], pattern: '^booted (?P<value>\S+)', section: age}
  host.host-name: {type: text, role: host-name, from: [host.system], pattern: '^host-name (?P<value>\S+)', section: name}
  host.kernel: {type: text, from: [host.system], pattern: '^kernel (?P<value>\S+)', section: kernel}
  host.machine: {type: text, from: [host.system], pattern: '^machine (?P<value>\S+)', section: kernel}
  host.os: {type: text, from: [host.system], pattern: '^PRETTY_NAME="?(?P<value>[^"\n]+)'}
  host.cpu-level: {type: int, from: [host.system], pattern: '^\w+-level (?P<value>\d)$'}
  host.untrusted-tool: {type: text, from: [host.system], pattern: '^untrusted (?P<value>.+)', section: tools}
  host.utc-offset: {type: int, role: utc-offset, from: [host.system], pattern: '^utc-offset (?P<value>-?\d+)', section: age}

probes:
  host.system:
    component: host
    writer: root
    title: OS, kernel, CPUs and uptime
    ask: uname -a; cat /etc/os-release; nproc; uptime
    run: !file system.sh
    kilobytes: 64
    recognize: ^(PRETTY_NAME|VERSION_ID|VERSION_CODENAME)=
