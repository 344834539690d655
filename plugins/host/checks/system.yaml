checks:
  host.host-name:
    component: host
    title: Host name that a node may have
    outcomes:
      - if: host.host-name matches "^localhost(?:\.|$)"
        failed: 'The host is called {host.host-name}: every such node registers under the same name'
      - if: host.host-name matches "[^a-zA-Z0-9.-]|^[.-]|[.-]$"
        failed: '"{host.host-name}" is no valid node name: letters, digits, hyphens and dots only'
      - {if: host.host-name exists, healthy: '{host.host-name}'}
    otherwise: {unknown: Not known}

  host.kernel-supported:
    component: host
    title: Kernel of a supported line
    outcomes:
      - if:
          all:
            - host.kernel matches "^(?:[23]|4\.(?:[0-9]|1[0-8]))\."
            - kubelet.version-minor at least 32
            - not host.kernel matches \.el8
        degraded: 'Kernel {host.kernel}: kubeadm since 1.32 wants 4.19 at least'
      - if: host.kernel matches "^(?:2|3\.(?:\d|1[1-9]))\."
        degraded: Kernel {host.kernel} is older than any that Kubernetes is tried with
      - {if: host.kernel exists, healthy: '{host.kernel}'}
    otherwise: {unknown: Not known}

  host.known:
    component: host
    title: The machine
    alibi: true
    outcomes:
      - {if: host.kernel exists, healthy: 'Kernel {host.kernel} on {host.machine}'}
    otherwise: {unknown: The machine could not be described}

  host.own-identity:
    component: host
    title: No other node is called so
    outcomes:
      - if: {all: [host.host-name same as host.host-name of another node, kubelet.hostname-override does not exist]}
        failed: 'Another node is called {host.host-name} too: one node''s object overwrites the other''s'
      - {if: host.host-name exists, healthy: '{host.host-name} is the only one'}
    otherwise: {unknown: Its name is not known}

  host.processor-level:
    component: host
    title: Processor for images of today
    outcomes:
      - if: host.machine is x86_64 and host.processor-level is 1
        degraded: >-
          The processor lacks x86-64-v2, as virtual machines of type kvm64 and qemu64 do: images made of RHEL 9 do not
          start
      - {if: host.processor-level exists, healthy: x86-64-v2 or better}
      - {if: host.machine is not x86_64, healthy: 'It is {host.machine}'}
    otherwise: {unknown: Not known}

facts:
  host.booted: {type: moment, from: [host.system], pattern: '^booted (?P<value>\S+)', section: age}
  host.host-name: {type: text, from: [host.system], pattern: '^host-name (?P<value>\S+)', section: name}
  host.kernel: {type: text, from: [host.system], pattern: '^kernel (?P<value>\S+)', section: kernel}
  host.machine: {type: text, from: [host.system], pattern: '^machine (?P<value>\S+)', section: kernel}
  host.os: {type: text, from: [host.system], pattern: '^PRETTY_NAME="?(?P<value>[^"\n]+)'}
  host.processor-level: {type: int, from: [host.system], pattern: '^processor-level (?P<value>\d)$'}
  host.utc-offset: {type: int, from: [host.system], pattern: '^utc-offset (?P<value>-?\d+)', section: age}

probes:
  host.system:
    component: host
    writer: root
    title: Operating system, kernel, processors and age of the node
    ask: uname -a; cat /etc/os-release; nproc; uptime
    run: !file system.sh
    kilobytes: 64
    recognise: ^(PRETTY_NAME|VERSION_ID|VERSION_CODENAME)=
