checks:
  kube-proxy.conntrack:
    component: kube-proxy
    title: Conntrack limits
    outcomes:
      - {if: seen kube-proxy.log.conntrack-refused within 30 minutes, failed: 'kube-proxy has no permission to change conntrack limits'}
    otherwise: {healthy: 'No errors setting conntrack limits'}

  kube-proxy.healthy:
    component: kube-proxy
    title: Health check (healthz)
    showsHealth: true
    state: true
    outcomes:
      - if: kube-proxy.slow-sync same as kube-proxy.mode and kube-proxy.pending-changes exists
        failed: kube-proxy reports that its Service rules are out of date
      - {if: kube-proxy.healthz is 200, healthy: 'kube-proxy rules are up to date'}
      - {if: kube-proxy.node-eligible is false, failed: kube-proxy reports that its Node is missing or being deleted}
      - {if: kube-proxy.healthz is 503, failed: kube-proxy reports that its Service rules are out of date}
      - if: kube-proxy.healthz-curl in [7, 28] and kube-proxy.pod is present
        failed: The kube-proxy health port does not respond
    otherwise: {unknown: kube-proxy health was not checked}

  kube-proxy.ipvs-left:
    component: kube-proxy
    title: Leftover IPVS configuration
    outcomes:
      - if: kube-proxy.mode in [iptables, nftables] and network.ipvs-link is present
        degraded: 'kube-ipvs0 is left over from IPVS mode and still holds Service IPs: run kube-proxy --cleanup or reboot'
      - {if: kube-proxy.mode exists, healthy: 'kube-proxy runs in {kube-proxy.mode} mode'}
    otherwise: {unknown: 'No data on leftover IPVS configuration'}

  kube-proxy.ipvs-services:
    component: kube-proxy
    title: IPVS virtual services
    outcomes:
      - if: kube-proxy.mode is ipvs and network.ipvs-services is 0
        failed: kube-proxy is in IPVS mode, but IPVS has no virtual services
      - if: kube-proxy.mode is ipvs and network.ipvs-link is absent
        failed: kube-proxy is in IPVS mode, but interface kube-ipvs0 is missing
      - {if: kube-proxy.mode is ipvs and network.ipvs-services above 0, healthy: '{network.ipvs-services} IPVS virtual services'}
      - {if: kube-proxy.mode is not ipvs, healthy: IPVS is not used}
    otherwise: {unknown: 'No data on IPVS virtual services'}

  kube-proxy.masquerade:
    component: kube-proxy
    title: Outbound masquerading
    outcomes:
      - if:
          all:
            - kube-proxy.mode in [iptables, ipvs]
            - kube-proxy.healthz is 200
            - firewall.service-rules exists
            - kube-proxy.masquerade is 0
        degraded: 'KUBE-POSTROUTING has no masquerade rule: NodePort and hairpin replies are lost'
      - {if: kube-proxy.mode exists, healthy: 'kube-proxy runs in {kube-proxy.mode} mode'}
    otherwise: {unknown: 'No data on outbound masquerading'}

  kube-proxy.rules:
    component: kube-proxy
    title: kube-proxy rule sync
    outcomes:
      - if: {any: [seen kube-proxy.log.conntrack within 10 minutes, seen kube-proxy.log.kernel within 10 minutes]}
        failed: The kube-proxy log shows errors applying Service rules
      - if: seen kube-proxy.log.ipvs within 10 minutes
        degraded: IPVS mode is set, but its kernel modules are missing
    otherwise: {healthy: 'No kube-proxy rule sync errors'}

  kube-proxy.rules-left:
    component: kube-proxy
    title: Leftover rules from another proxy mode
    outcomes:
      - if: kube-proxy.mode is nftables and firewall.service-rules above 0
        degraded: kube-proxy is in nftables mode, but {firewall.service-rules} rules remain from iptables mode
      - {if: kube-proxy.mode exists, healthy: 'kube-proxy runs in {kube-proxy.mode} mode'}
    otherwise: {unknown: 'No data on leftover rules from another proxy mode'}

  kube-proxy.rules-written:
    component: kube-proxy
    title: Service rules
    outcomes:
      - if:
          all:
            - kube-proxy.mode is iptables
            - kube-proxy.healthz is 200
            - firewall.service-rules exists
            - not firewall.service-rules above 0
        failed: >-
          kube-proxy is healthy, but iptables has no Service rules: they were flushed or are in the other iptables
          backend
      - if:
          # In cases of version 1.0.0, the list is cut at 3,000 lines.
          all: [kube-proxy.mode is nftables, kube-proxy.healthz is 200, firewall.nft-proxy-tables is 0, firewall.nft-lines is not 3000]
        failed: The kube-proxy nftables table is missing
      - {if: kube-proxy.mode exists, healthy: 'kube-proxy runs in {kube-proxy.mode} mode'}
    otherwise: {unknown: 'No data on Service rules'}

facts:
  kube-proxy.node-eligible: {type: bool, from: [kube-proxy.health], pattern: '"nodeEligible": ?(?P<value>true|false)'}
  kube-proxy.healthz: {type: int, from: [kube-proxy.health], pattern: '^# http (?P<value>\d+)$', section: healthz}
  kube-proxy.healthz-curl:
    type: int
    from: [kube-proxy.health]
    pattern: ^# curl (?P<value>\d+)$
    section: healthz
  kube-proxy.mode:
    type: text
    from: [kube-proxy.health]
    pattern: ^(?P<value>iptables|ipvs|nftables|userspace|kernelspace)$
    section: mode
  kube-proxy.slow-sync: {type: text, from: [kube-proxy.health], pattern: '^slow (?P<value>\w+): (?P<subject>\S+)$', section: sync}
  kube-proxy.pending-changes: {type: int, from: [kube-proxy.health], pattern: '^pending (?P<value>\d+)$', section: sync}
  kube-proxy.pod: {type: text, from: [kube-proxy.health], pattern: '^pod (?P<value>present|absent)$'}

probes:
  kube-proxy.health:
    component: kube-proxy
    suggest: false
    writer: control-plane
    title: kube-proxy health and mode
    ask: curl -s http://127.0.0.1:10256/healthz
    run: !file health.sh
    seconds: 12
    kilobytes: 16
    anyOf: [curl]
