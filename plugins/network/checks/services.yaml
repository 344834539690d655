checks:
  firewall.single-manager:
    component: firewall
    title: Firewall service conflicts
    outcomes:
      - if:
          any:
            - firewall.unit[firewalld] is active and firewall.ufw is active
            - firewall.unit[firewalld] is active and firewall.unit[nftables] is active
            - firewall.unit[firewalld] is active and firewall.unit[iptables] is active
            - firewall.ufw is active and firewall.unit[nftables] is active
        degraded: 'Two firewall services are active: reloading either overwrites the other''s rules and the cluster rules'
      - {if: firewall.unit exists, healthy: 'At most one firewall service is active'}
    otherwise: {unknown: 'No data on firewall service conflicts'}

facts:
  firewall.ufw: {type: text, from: [firewall.services], pattern: '^Status: (?P<value>\S+)'}
  firewall.unit: {type: text, from: [firewall.services], pattern: '^firewall-unit (?P<subject>\S+) (?P<value>\S+)'}

probes:
  firewall.services:
    component: firewall
    writer: root
    wave: 2
    title: 'Firewall services: firewalld, ufw, nftables'
    ask: systemctl status firewalld ufw nftables --no-pager
    run: !file services.sh
    seconds: 8
    kilobytes: 64
    privilege: root
    recognize: '^Status: (active|inactive)|^  (ports|services|target): '
