checks:
  runtime.socket-kind:
    component: runtime
    title: The runtime's socket is a socket
    outcomes:
      - if: runtime.socket is other
        failed: >-
          {subject} is no socket but a file or a folder (a container that mounts it can make one): the runtime cannot
          listen
      - {if: runtime.program exists, healthy: It is}
    otherwise: {unknown: Not known}

facts:
  runtime.program: {type: text, from: [runtime.sockets], pattern: '^program (?P<value>\S+)$'}
  runtime.socket: {type: text, from: [runtime.sockets], pattern: '^(?P<value>socket|other) (?P<subject>/\S+)$'}

probes:
  runtime.sockets:
    component: runtime
    writer: root
    title: Runtime sockets
    ask: ls -l /run/containerd/containerd.sock /run/crio/crio.sock
    run: !file sockets.sh
    kilobytes: 16
    seconds: 3
