cause: firewall-blocks-ports
component: firewall
title: Firewall blocks a required cluster port
sentence: 'A firewall rule on {node} blocks connections to a cluster port'
object:
  - if: firewall.blocks[6443] exists and network.port-listening[6443] exists
    rule: '{firewall.blocks}'
    sentence: 'The firewall on {node} blocks connections to API server port 6443'
  - {rule: '{firewall.blocks}'}
  - {if: seen network.log.peer-port, rule: 2379-2380/tcp}
  - {rule: 6443/tcp}
messages:
  - 'dial tcp ...:6443: connect: no route to host'
  - 'dial tcp ...:6443: i/o timeout'
  - '[WARNING Firewalld]: firewalld is active, please ensure ports'
  - 'couldn''t validate the identity of the API Server'
why: >-
  The process is healthy and listening, but packets are dropped or rejected before they reach it. Drops appear as
  timeouts, rejects as "connection refused" or "no route to host".
impact: 'Clients of that port fail: kubectl and the kubelets for 6443, etcd for 2379 and 2380, logs and exec for 10250.'
diagnosis: >-
  A process listens on port 6443, 2379, 2380 or 10250, a firewall rule blocks that port, and a test connection to it
  fails.
proof:
  any:
    - all:
        - firewall.blocks[6443] exists
        - network.port-listening[6443] exists
        - fact: network.connection
          subject: own *
          in: [timed-out, refused, no-route, unreachable]
    - all:
        - firewall.blocks[6443] exists
        - network.port-listening[6443] exists
        - fact: network.connection
          subject: local *
          in: [timed-out, refused, no-route, unreachable]
    - all:
        - firewall.blocks[2379] exists
        - network.port-listening[2379] exists
        - fact: network.connection
          subject: etcd-client *
          in: [timed-out, refused, no-route, unreachable]
    - all:
        - firewall.blocks[2380] exists
        - network.port-listening[2380] exists
        - fact: network.connection
          subject: etcd-peer *
          in: [timed-out, refused, no-route, unreachable]
    - all:
        - firewall.blocks[10250] exists
        - network.port-listening[10250] exists
        - fact: network.connection
          subject: kubelet *
          in: [timed-out, refused, no-route, unreachable]
    - all:
        - firewall.blocks[6443] exists
        - network.port-listening[6443] exists
        - fact: network.connection
          subject: server *
          where: otherNode
          in: [timed-out, refused, no-route, unreachable]
    - all:
        - firewall.blocks[6443] exists
        - network.port-listening[6443] exists
        - network.upstream[*:6443] is silent on another node
excludedBy:
  all:
    - firewall.blocks[10250] exists
    - not firewall.blocks[6443] exists
    - not firewall.blocks[2379] exists
    - not firewall.blocks[2380] exists
supports:
  - moderate: seen network.log.discovery-fails
  - moderate: seen network.log.firewalld-preflight
  - strong: seen network.log.join-timeout within 60 minutes
  - strong: seen network.log.peer-port within 60 minutes
  - moderate: seen network.log.api-timeout and seen firewall.log.host-firewall-on
  - moderate: seen network.log.api-no-route within 60 minutes and seen firewall.log.host-firewall-on
  - moderate: seen network.log.api-no-route within 60 minutes
  - strong: seen network.log.port-closed
  - strong: firewall.blocks[6443] exists
  - strong: seen network.log.peer-port and seen etcd.log.election and seen firewall.log.host-firewall-on
  - moderate: seen network.log.api-timeout 2 times within 10 minutes and check apiserver.port is healthy
  - hint: seen network.log.api-timeout 3 times within 10 minutes
  - moderate:
      all:
        - fact: network.connection
          subject: server *
          in: [timed-out, no-route]
        - not:
            fact: network.connection
            subject: own *
            is: open
contradicts:
  - strong: seen network.text.host-down
  # Members that are down look the same.
  - strong: seen network.log.peer-port and seen etcd.log.election
  # A worker has no need for this port.
  - strong: firewall.blocks[6443] exists and seen request-from-pod-failed
  - strong: check firewall.ports is healthy
prior: 0.35
decidedBy: [firewall.rules, network.connect]
steps:
  - text: Check the blocking rule, its counters and the active firewall service.
    command: iptables -L INPUT -v -n --line-numbers; systemctl is-active firewalld ufw nftables
  - text: >-
      In the tool that manages the firewall, allow 6443/tcp and 10250/tcp from the nodes and the pod CIDR, and 2379-2380/tcp from the
      control plane nodes. Allow 6443/tcp also from the load balancer and from the administrators, if they use it.
    command: ufw allow proto tcp from {your.node_address} to any port 6443,10250
    risk: Repeat it for each source. Without one, the ports are open to everyone
  - text: Test port 6443 from another node.
    command: curl -k --max-time 5 https://{node}:6443/livez
sources: [https://kubernetes.io/docs/reference/networking/ports-and-protocols/]

checks:
  apiserver.port:
    component: apiserver
    title: API server port 6443
    outcomes:
      - {if: 'network.port-owner[6443] matches "^(?:kube-apiserver|hyperkube|k3s|k0s|rke2|microk8s|kubelite)"', healthy: 'kube-apiserver is listening on 6443'}
      - {if: 'network.port-owner[6443] exists', degraded: 'Port 6443 is in use by {network.port-owner}'}
    otherwise: {unknown: 'No process was found listening on port 6443'}

  firewall.ports:
    component: firewall
    title: Firewall rules for cluster ports
    showsHealth: true
    outcomes:
      - if:
          any:
            - all:
                - firewall.blocks[6443] exists
                - network.port-listening[6443] exists
                - fact: network.connection
                  subject: own *
                  in: [timed-out, refused, no-route, unreachable]
            - all:
                - firewall.blocks[6443] exists
                - network.port-listening[6443] exists
                - fact: network.connection
                  subject: local *
                  in: [timed-out, refused, no-route, unreachable]
            - all:
                - firewall.blocks[2379] exists
                - network.port-listening[2379] exists
                - fact: network.connection
                  subject: etcd-client *
                  in: [timed-out, refused, no-route, unreachable]
            - all:
                - firewall.blocks[2380] exists
                - network.port-listening[2380] exists
                - fact: network.connection
                  subject: etcd-peer *
                  in: [timed-out, refused, no-route, unreachable]
            - all:
                - firewall.blocks[10250] exists
                - network.port-listening[10250] exists
                - fact: network.connection
                  subject: kubelet *
                  in: [timed-out, refused, no-route, unreachable]
            - all:
                - firewall.blocks[6443] exists
                - network.port-listening[6443] exists
                - fact: network.connection
                  subject: server *
                  where: otherNode
                  in: [timed-out, refused, no-route, unreachable]
            - all:
                - firewall.blocks[6443] exists
                - network.port-listening[6443] exists
                - network.upstream[*:6443] is silent on another node
        failed: 'A process is listening on the port, but a firewall rule blocks it: {firewall.blocks}'
      # A firewall that admits the nodes by their addresses blocks the port only for strangers.
      - if:
          all:
            - firewall.blocks[6443] exists and network.port-listening[6443] exists
            - not:
                all:
                  - firewall.trusted-source exists
                  - {fact: network.connection, subject: server *, where: otherNode, in: [open]}
        degraded: 'A firewall rule blocks port {subject}: {firewall.blocks}'
    otherwise: {healthy: No firewall rule blocks the cluster ports}

signatures:
  network.log.api-no-route:
    component: network
    title: API server connections fail with "no route to host"
    in: ['*']
    pattern: 'dial tcp \S+:6443: (?:connect|getsockopt): (?:no route to host|host is unreachable)|https://\S+:6443[^\n]*no route to host|\S+ port 6443: No route to host'

  network.log.discovery-fails:
    component: network
    title: 'Node join fails: cannot fetch cluster-info'
    in: ['*']
    pattern: '[Ff]ailed to request cluster[- ]info, will try again'

  network.log.firewalld-preflight:
    component: firewall
    health: degraded
    title: kubeadm warns that firewalld is active
    in: ['*']
    pattern: WARNING Firewalld\]|firewalld is active, please ensure ports

  network.log.join-timeout:
    component: network
    title: 'Node join fails: the API server does not respond'
    in: ['*']
    pattern:
      - 'error execution phase (?:preflight|discovery|check-etcd|control-plane-(?:join|prepare))[^\n]*(?:i/o timeout|Client\.Timeout exceeded|context deadline exceeded|no route to host|connection timed out|request canceled)'
      - 'couldn''t validate the identity[^\n]*(?:i/o timeout|Client\.Timeout exceeded|context deadline exceeded|no route to host|connection timed out|request canceled)'
      - '[Ff]ailed to request cluster[- ]info[^\n]*(?:i/o timeout|Client\.Timeout exceeded|context deadline exceeded|no route to host|connection timed out|request canceled)'
      - '[Uu]nable to fetch the kubeadm-config[^\n]*(?:i/o timeout|Client\.Timeout exceeded|context deadline exceeded|no route to host|connection timed out|request canceled)'
      - '\[discovery\][^\n]*(?:i/o timeout|Client\.Timeout exceeded|context deadline exceeded|no route to host|connection timed out|request canceled)'

  network.log.peer-port:
    component: network
    title: etcd ports are unreachable
    in: ['*']
    pattern: (?:dial tcp|remote-peer\S*|rafthttp|health check for peer)[^\n]*\S+:(?:2380|2379)\S*[^\n]*(?:i/o timeout|no route to host|connection timed out)

  network.log.port-closed:
    component: firewall
    title: A cluster port is unreachable from outside
    in: ['*']
    # A blocked packet from a public address is usually a port scan.
    pattern:
      - '(?:nc|ncat|telnet|Ncat)\b[^\n]*(?:6443|2379|2380|10250|5473|179|8472)[^\n]*(?:timed out|No route|[Ff]iltered|TIMEOUT)'
      - 'connect to \S+ port (?:6443|2379|2380)[^\n]*(?:timed out|No route to host)'
      - '^(?:6443|2379|2380|10250)/tcp +filtered'
      - '[Ff]ailed to connect to \S+ port (?:6443|2380|2379)[^\n]*(?:[Tt]imed out|[Tt]imeout|No route)'
      - '-A INPUT[^\n]*--dports? [\d,:]*(?:6443|2379|2380)[^\n]*-j (?:DROP|REJECT)'
      - '(?:DROP|REJECT) +tcp [^\n]*dpts?:(?:6443|2379|2380)'
      - '\[UFW BLOCK\][^\n]*SRC=(?:10\.|192\.168\.|172\.(?:1[6-9]|2\d|3[01])\.|f[cd])[^\n]*DPT=(?:6443|2379|2380)\b'
