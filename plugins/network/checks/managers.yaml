checks:
  network.pod-links:
    component: network
    title: Links of pods are left to the network plugin
    outcomes:
      - if: network.networkd-setup in [configured, configuring, failed, pending]
        degraded: systemd-networkd manages {subject} ({network.networkd-setup})
      - if: network.nm-state in [connected, "connecting (getting IP configuration)", disconnected]
        degraded: NetworkManager manages {subject} ({network.nm-state})
    otherwise: {healthy: Nobody else manages them}

  network.pod-range:
    component: network
    title: Pod and service networks do not overlap with the node's
    outcomes:
      - if: network.pod-range-overlap exists
        degraded: '{subject} overlaps with the node''s network {network.pod-range-overlap}'
    otherwise: {healthy: They are apart}

  network.reverse-path:
    component: network
    title: Return paths of pods are not filtered
    outcomes:
      - if: network.pod-rp-filter is 1
        degraded: 'rp_filter is 1 on {subject}: Cilium''s packets are dropped there'
      - {if: network.rp-filter exists, healthy: They are not}
    otherwise: {unknown: Not known}

facts:
  network.networkd-setup:
    type: text
    from: [network.managers]
    pattern: ^networkd (?P<subject>\S+) (?P<value>\S+)$
  network.nm-state:
    type: text
    from: [network.managers]
    pattern: ^network-manager (?P<subject>\S+) (?P<value>\S.*)$
  network.pod-range-overlap: {type: text, from: [network.managers]}
  network.pod-rp-filter:
    type: int
    from: [network.managers]
    pattern: ^pod-link (?P<subject>\S+) rp-filter (?P<value>\d)

probes:
  network.managers:
    component: network
    writer: root
    title: Who manages the links of pods, and the ranges of the pod network
    ask: nmcli device status; ip rule
    run: !file managers.sh
    kilobytes: 32
