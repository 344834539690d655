checks:
  network.balancer-address:
    component: network
    title: Load balancer bind address
    outcomes:
      - if: network.balancer-bind-address is elsewhere and network.nonlocal-bind is 0
        failed: >-
          haproxy cannot start: bind address {subject} is not currently on this node, and net.ipv4.ip_nonlocal_bind is 0
      - {if: network.nonlocal-bind exists, healthy: 'The load balancer can bind its address'}
      - {if: network.nonlocal-bind does not exist, healthy: 'No load balancer on this node'}
    otherwise: {unknown: 'No data on the load balancer bind address'}

  network.balancer-port:
    component: network
    title: Load balancer port
    outcomes:
      - if:
          all:
            - network.balancer-bind matches "^(?:\*|0\.0\.0\.0|\[?::\]?)?:6443$"
            - apiserver.manifest-file is present
        failed: 'Port conflict: haproxy binds {network.balancer-bind}, and the API server on this node also uses 6443'
      - {if: network.nonlocal-bind exists, healthy: 'No port conflict between the load balancer and the API server'}
      - {if: network.nonlocal-bind does not exist, healthy: 'No load balancer on this node'}
    otherwise: {unknown: 'No data on the load balancer port'}

  network.balancer-running:
    component: network
    title: Load balancer services
    state: true
    outcomes:
      - if: network.balancer-state is failed
        failed: '{subject} has failed: the control plane endpoint may be down'
      - if:
          any:
            - all: ['network.balancer-state[haproxy] is inactive', 'network.balancer-enabled[haproxy] is enabled']
            - all:
                - network.balancer-state[keepalived] is inactive
                - network.balancer-enabled[keepalived] is enabled
        failed: '{subject} is enabled but not running'
      - {if: network.nonlocal-bind exists, healthy: 'None of the enabled load balancer services has stopped or failed'}
      - {if: network.nonlocal-bind does not exist, healthy: 'No load balancer on this node'}
    otherwise: {unknown: 'No data on load balancer services'}

  network.balancer-servers:
    component: network
    title: Load balancer backends
    outcomes:
      - if: network.balancer-servers is 0 and network.balancer-bind exists
        failed: haproxy is listening but has no backend servers configured
      - {if: network.nonlocal-bind exists, healthy: 'haproxy has backends configured, or haproxy is not used'}
      - {if: network.nonlocal-bind does not exist, healthy: 'No load balancer on this node'}
    otherwise: {unknown: 'No data on load balancer backends'}

  network.vip-interface:
    component: network
    title: Virtual IP interface
    outcomes:
      - if: network.vip-interface is missing
        failed: Virtual IP interface {subject} does not exist on this node
      - {if: network.nonlocal-bind exists, healthy: 'The virtual IP interface exists, or none is configured'}
      - {if: network.nonlocal-bind does not exist, healthy: 'No load balancer on this node'}
    otherwise: {unknown: 'No data on the virtual IP interface'}

  network.vip-served:
    component: network
    title: Load balancer on the virtual IP
    outcomes:
      - if:
          all:
            - network.vip is here
            # Without a listener it is only installed: the API server may answer on the virtual IP itself.
            - network.balancer-bind exists
            - network.balancer-state[haproxy] exists
            - not network.balancer-state[haproxy] is active
        failed: 'This node holds {subject}, but haproxy is not running: connections to that address are refused'
      - {if: network.nonlocal-bind exists, healthy: 'Either haproxy is running or not used, or this node does not hold the virtual IP'}
      - {if: network.nonlocal-bind does not exist, healthy: 'No load balancer on this node'}
    otherwise: {unknown: 'No data on whether a load balancer serves the virtual IP'}

facts:
  network.balancer-bind: {type: text, from: [network.balancer], pattern: '^balancer-bind (?P<value>\S+)$'}
  network.balancer-bind-address:
    type: text
    from: [network.balancer]
    pattern: ^balancer-bind-address (?P<subject>\S+) (?P<value>\S+)$
  network.balancer-enabled:
    type: text
    from: [network.balancer]
    pattern: ^balancer-unit (?P<subject>\S+) \S+ (?P<value>\S+)$
  network.balancer-servers: {type: int, from: [network.balancer], pattern: '^balancer-servers (?P<value>\d+)$'}
  network.balancer-state:
    type: text
    from: [network.balancer]
    pattern: ^balancer-unit (?P<subject>\S+) (?P<value>\S+)
  network.nonlocal-bind: {type: int, from: [network.balancer], pattern: '^nonlocal-bind (?P<value>\d)$'}
  network.vip: {type: text, from: [network.balancer], pattern: '^vip (?P<subject>\S+) (?P<value>\S+)$'}
  network.vip-address: {type: text, from: [network.balancer], pattern: '^vip (?P<value>\S+) elsewhere$'}
  network.vip-interface:
    type: text
    from: [network.balancer]
    pattern: ^vip-interface (?P<subject>\S+) (?P<value>\S+)$
  network.vip-pod: {type: text, from: [network.balancer], pattern: '^vip-pod (?P<value>\S+)$'}
  network.vip-subnet-interface: {type: text, from: [network.balancer], pattern: '^vip-subnet-interface (?P<value>\S+)$'}

probes:
  network.balancer:
    component: network
    writer: root
    title: API server load balancer and virtual IP
    ask: systemctl status haproxy keepalived --no-pager; cat /etc/haproxy/haproxy.cfg
    run: !file balancer.sh
    kilobytes: 16
    privilege: root
