checks:
  network.port-10248:
    component: network
    title: 'Port 10248: kubelet (healthz)'
    outcomes:
      - if:
          all:
            - network.port-owner[10248] exists
            - not: network.port-owner[10248] matches "^(?:kubelet|k3s-server|k3s|k0s|rke2|hyperkube|microk8s|kubelite|k8s-dqlite)"
        failed: '{network.port-owner} holds port {subject}: the kubelet''s health port is taken'
      - {if: 'network.port-owner[10248] exists', healthy: '{network.port-owner} listens'}
      - {if: 'network.port-listening[10248] exists', unknown: 'Somebody listens; who, may not be seen'}
      - {if: network.port-listening exists, healthy: Nobody holds it}
    otherwise: {unknown: Not known}

  network.port-10249:
    component: network
    title: 'Port 10249: kube-proxy (metrics)'
    outcomes:
      - if:
          all:
            - network.port-owner[10249] exists
            - not: network.port-owner[10249] matches "^(?:kube-proxy|k3s-server|k3s|k0s|rke2|hyperkube|microk8s|kubelite|k8s-dqlite)"
        degraded: '{network.port-owner} holds port {subject}: kube-proxy cannot show its metrics'
      - {if: 'network.port-owner[10249] exists', healthy: '{network.port-owner} listens'}
      - {if: 'network.port-listening[10249] exists', unknown: 'Somebody listens; who, may not be seen'}
      - {if: network.port-listening exists, healthy: Nobody holds it}
    otherwise: {unknown: Not known}

  network.port-10250:
    component: network
    title: 'Port 10250: kubelet'
    outcomes:
      - if:
          all:
            - network.port-owner[10250] exists
            - not: network.port-owner[10250] matches "^(?:kubelet|k3s-server|k3s|k0s|rke2|hyperkube|microk8s|kubelite|k8s-dqlite)"
        failed: '{network.port-owner} holds port {subject}: the kubelet cannot listen there, logs and exec fail'
      - {if: 'network.port-owner[10250] exists', healthy: '{network.port-owner} listens'}
      - {if: 'network.port-listening[10250] exists', unknown: 'Somebody listens; who, may not be seen'}
      - {if: network.port-listening exists, healthy: Nobody holds it}
    otherwise: {unknown: Not known}

  network.port-10256:
    component: network
    title: 'Port 10256: kube-proxy (healthz)'
    outcomes:
      - if:
          all:
            - network.port-owner[10256] exists
            - not: network.port-owner[10256] matches "^(?:kube-proxy|cilium-agent|kube-router|antrea|calico-node|ovnkube|k3s-server|k3s|k0s|rke2|hyperkube|microk8s|kubelite|k8s-dqlite)"
        degraded: '{network.port-owner} holds port {subject}: load balancers ask there whether services work'
      - {if: 'network.port-owner[10256] exists', healthy: '{network.port-owner} listens'}
      - {if: 'network.port-listening[10256] exists', unknown: 'Somebody listens; who, may not be seen'}
      - {if: network.port-listening exists, healthy: Nobody holds it}
    otherwise: {unknown: Not known}

  network.port-10257:
    component: network
    title: 'Port 10257: kube-controller-manager'
    outcomes:
      - if:
          all:
            - network.port-owner[10257] exists
            - not: network.port-owner[10257] matches "^(?:kube-controller|cloud-controller|k3s-server|k3s|k0s|rke2|hyperkube|microk8s|kubelite|k8s-dqlite)"
        failed: '{network.port-owner} holds port {subject}: kube-controller-manager cannot listen there'
      - {if: 'network.port-owner[10257] exists', healthy: '{network.port-owner} listens'}
      - {if: 'network.port-listening[10257] exists', unknown: 'Somebody listens; who, may not be seen'}
      - {if: network.port-listening exists, healthy: Nobody holds it}
    otherwise: {unknown: Not known}

  network.port-10259:
    component: network
    title: 'Port 10259: kube-scheduler'
    outcomes:
      - if:
          all:
            - network.port-owner[10259] exists
            - not: network.port-owner[10259] matches "^(?:kube-scheduler|k3s-server|k3s|k0s|rke2|hyperkube|microk8s|kubelite|k8s-dqlite)"
        failed: '{network.port-owner} holds port {subject}: kube-scheduler cannot listen there'
      - {if: 'network.port-owner[10259] exists', healthy: '{network.port-owner} listens'}
      - {if: 'network.port-listening[10259] exists', unknown: 'Somebody listens; who, may not be seen'}
      - {if: network.port-listening exists, healthy: Nobody holds it}
    otherwise: {unknown: Not known}

  network.port-2379:
    component: network
    title: 'Port 2379: etcd'
    outcomes:
      - if:
          all:
            - network.port-owner[2379] exists
            - not: network.port-owner[2379] matches "^(?:etcd|kine|haproxy|k3s-server|k3s|k0s|rke2|hyperkube|microk8s|kubelite|k8s-dqlite)"
        failed: '{network.port-owner} holds port {subject}: etcd cannot listen there'
      - {if: 'network.port-owner[2379] exists', healthy: '{network.port-owner} listens'}
      - {if: 'network.port-listening[2379] exists', unknown: 'Somebody listens; who, may not be seen'}
      - {if: network.port-listening exists, healthy: Nobody holds it}
    otherwise: {unknown: Not known}

  network.port-2380:
    component: network
    title: 'Port 2380: etcd (peers)'
    outcomes:
      - if:
          all:
            - network.port-owner[2380] exists
            - not: network.port-owner[2380] matches "^(?:etcd|k3s-server|k3s|k0s|rke2|hyperkube|microk8s|kubelite|k8s-dqlite)"
        failed: '{network.port-owner} holds port {subject}: etcd''s members cannot reach this one'
      - {if: 'network.port-owner[2380] exists', healthy: '{network.port-owner} listens'}
      - {if: 'network.port-listening[2380] exists', unknown: 'Somebody listens; who, may not be seen'}
      - {if: network.port-listening exists, healthy: Nobody holds it}
    otherwise: {unknown: Not known}

  network.port-6443:
    component: network
    title: 'Port 6443: kube-apiserver'
    outcomes:
      - if:
          all:
            - network.port-owner[6443] exists
            - not: network.port-owner[6443] matches "^(?:kube-apiserver|haproxy|nginx|envoy|kube-vip|traefik|keepalived|gobetween|sshd|k3s-server|k3s|k0s|rke2|hyperkube|microk8s|kubelite|k8s-dqlite)"
        failed: '{network.port-owner} holds port {subject}: kube-apiserver cannot listen there'
      - {if: 'network.port-owner[6443] exists', healthy: '{network.port-owner} listens'}
      - {if: 'network.port-listening[6443] exists', unknown: 'Somebody listens; who, may not be seen'}
      - {if: network.port-listening exists, healthy: Nobody holds it}
    otherwise: {unknown: Not known}

facts:
  network.port-listening: {type: list, from: [network.listeners]}
  network.port-owner: {type: text, from: [network.listeners]}

probes:
  network.listeners:
    component: network
    writer: root
    title: Listening ports and whose they are
    ask: ss -lntp
    run: |
      if have ss; then ss -lntup
      elif have netstat; then netstat -lntup 2>/dev/null
      else show "$ROOT/proc/net/tcp" "$ROOT/proc/net/tcp6"; fi
    kilobytes: 128
    rights: root
    recognise: ^(tcp|udp) +(LISTEN|UNCONN) |^LISTEN +\d+ +\d+ |^tcp6? +\d+ +\d+ \S+:\d+ +\S+ +LISTEN
