checks:
  firewall.zone:
    component: firewall
    title: Cluster ports in the firewalld zone
    outcomes:
      - if:
          any:
            - firewall.zone-port[6443] is closed and network.port-listening[6443] exists
            - firewall.zone-port[10250] is closed and network.port-listening[10250] exists
        degraded: 'Listening port {subject} is not open in firewalld zone {firewall.zone}: other nodes cannot reach it'
      - if:
          all:
            - any:
                - firewall.zone-port[2379] is closed and network.port-listening[2379] exists
                - firewall.zone-port[2380] is closed and network.port-listening[2380] exists
            - etcd.members at least 2
        degraded: >-
          Listening port {subject} is not open in firewalld zone {firewall.zone}: other etcd members cannot reach it
      - {if: firewall.zone exists, healthy: 'The cluster ports in use are open in firewalld zone {firewall.zone}'}
      - {if: firewall.zone does not exist, healthy: 'firewalld is not running'}
    otherwise: {unknown: 'No data on cluster ports in the firewalld zone'}

facts:
  firewall.zone: {type: text, from: [firewall.zone], pattern: '^zone (?P<value>\S+) target'}
  firewall.zone-port:
    type: text
    from: [firewall.zone]
    pattern: '^zone-port (?P<subject>\d+) (?P<value>open|closed|perhaps) '

probes:
  firewall.zone:
    component: firewall
    suggest: false
    writer: root
    wave: 2
    title: firewalld zone configuration
    ask: firewall-cmd --list-all
    run: !file zone.sh
    privilege: root
    seconds: 10
    kilobytes: 8
